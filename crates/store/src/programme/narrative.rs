//! Stores what a report tells, and erases the quotes whose source is no longer public.

use crate::record::entry::erase_salts;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::build::contribution::{Contribution, Giver};
use civic::id::{AnnualReportId, MatterId, PlaceId};
use civic::programme::narrative::{Narrative, Quote};
use civic::record::{AuditVerb, EntityKind};

pub(super) fn load(tx: &mut Tx<'_>, report: AnnualReportId) -> Result<Narrative> {
    let wording: Option<(String,)> = tx.fetch_optional(
        sql!("SELECT wording FROM annual_report_wording WHERE county_id = $1 AND report_id = $2"),
        args![report],
    )?;
    let quotes: Vec<(i64, PlaceId, Option<MatterId>, String)> = tx.fetch_whole(
        sql!("SELECT position, place_id, matter_id, quote FROM annual_report_quote WHERE county_id = $1 AND report_id = $2 ORDER BY position LIMIT 10000"),
        args![report],
    )?;

    Ok(Narrative {
        wording: wording.map(|(wording,)| wording).unwrap_or_default(),
        quotes: quotes.into_iter().map(|(at, place, matter, text)| (at, Quote { place, matter, text })).collect(),
    })
}

pub(super) fn replace(tx: &mut Tx<'_>, report: AnnualReportId, narrative: &Narrative) -> Result<()> {
    tx.execute(sql!("DELETE FROM annual_report_quote WHERE county_id = $1 AND report_id = $2"), args![report])?;
    tx.execute(sql!("DELETE FROM annual_report_wording WHERE county_id = $1 AND report_id = $2"), args![report])?;

    tx.execute_one(
        sql!("INSERT INTO annual_report_wording (county_id, report_id, wording) VALUES ($1, $2, $3)"),
        args![report, narrative.wording.as_str()],
    )?;
    for (position, quote) in &narrative.quotes {
        tx.execute_one(
            sql!("INSERT INTO annual_report_quote (county_id, report_id, position, place_id, matter_id, quote) VALUES ($1, $2, $3, $4, $5, $6)"),
            args![report, *position, quote.place, quote.matter, quote.text.as_str()],
        )?;
    }
    Ok(())
}

/// Erases the quotes of a matter: all of them, or only a giver's name.
fn erase_quotes(uow: &mut UnitOfWork<'_, '_>, matter: MatterId, giver: Option<&str>) -> Result<()> {
    let mut quoted: Vec<(AnnualReportId, String)> = uow.tx.fetch_whole(
        sql!("SELECT report_id, quote FROM annual_report_quote WHERE county_id = $1 AND matter_id = $2 ORDER BY report_id LIMIT 10000"),
        args![matter],
    )?;
    quoted.retain(|(_, quote)| giver.is_none_or(|name| name == quote));
    quoted.dedup_by_key(|(report, _)| *report);

    for (id, _) in quoted {
        match giver {
            Some(name) => uow.tx.execute(
                sql!("UPDATE annual_report_quote SET quote = '' WHERE county_id = $1 AND report_id = $2 AND matter_id = $3 AND quote = $4"),
                args![id, matter, name],
            )?,
            None => uow.tx.execute(
                sql!("DELETE FROM annual_report_quote WHERE county_id = $1 AND report_id = $2 AND matter_id = $3"),
                args![id, matter],
            )?,
        };

        erase_salts(uow.tx, EntityKind::AnnualReport, id.uuid())?;
        let report = uow.get(id)?;
        uow.audit_and_cascade_update(&report, AuditVerb::Erase)?;
    }
    Ok(())
}

/// Takes the matter's paragraph and rows out of every report.
pub(crate) fn erase_matter(uow: &mut UnitOfWork<'_, '_>, matter: MatterId) -> Result<()> {
    erase_quotes(uow, matter, None)
}

/// A gift stays in every report, but without a name that may no longer be shown. Reports never name a resident.
pub(crate) fn erase_withdrawn_name(uow: &mut UnitOfWork<'_, '_>, gift: &Contribution) -> Result<()> {
    match &gift.giver {
        Giver::Organisation(name) if !gift.named => erase_quotes(uow, gift.matter, Some(name)),
        _ => Ok(()),
    }
}
