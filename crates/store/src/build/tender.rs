//! Stores tenders with their offers.

use super::procedure::load_pending_task_parent;
use crate::entity::{self, Entity, entity_table};
use crate::wait::LoadWaitContext;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql, wait};
use civic::build::procedure::tender::{Contract, Offer, OfferChoice, Tender};
use civic::id::{ProjectId, TenderId};
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use civic::wait::PendingTaskParent;

entity_table! {
    Tender in "tender", |row, one| {
        id: fixed,
        project: fixed "project_id",
        matter: fixed "matter_id",
        least: fixed "least_offers" as int,
        rule: fixed as rule,
        opened_on: fixed,
        state: mutable as token,
        // Offers have their own table and are loaded separately.
        offers: {} => Vec::new(),
        fewer: mutable,
        disclosed: mutable,
        choice: {
            offer: mutable "chosen" as int_or_none = one.choice.as_ref().map(|choice| choice.offer),
            by: mutable "chosen_by" = one.choice.as_ref().map(|choice| choice.by.as_str()),
            on: mutable "chosen_on" -> Option<Day> = one.choice.as_ref().map(|choice| choice.on),
            reason: mutable = one.choice.as_ref().map(|choice| choice.reason.as_str()),
        } => offer.zip(by).zip(on.zip(reason)).map(|((offer, by), (on, reason))| OfferChoice { offer, by, on, reason }),
        contract: {
            sum: mutable "sum_fen" = one.contract.map(|contract| contract.sum),
            signed_on: mutable = one.contract.map(|contract| contract.signed_on),
            from_on: mutable = one.contract.map(|contract| contract.from),
            until_on: mutable = one.contract.map(|contract| contract.until),
            retention: mutable "retention_fen" = one.contract.map(|contract| contract.retention),
            months: mutable as int_or_none = one.contract.map(|contract| contract.months),
        } => match (sum, [signed_on, from_on, until_on], retention, months) {
            (Some(sum), [Some(signed_on), Some(from), Some(until)], Some(retention), Some(months)) => {
                Some(Contract { sum, signed_on, from, until, retention, months })
            }
            _ => None,
        },
        version: fixed,
    }
}

impl FromRow for Offer {
    const TABLE: &'static str = "tender_offer";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            bidder: row.get()?,
            price: row.get()?,
            days: row.get_int()?,
            warranty: row.get_int()?,
            received_on: row.get()?,
            note: row.get()?,
            struck: row.get()?,
            settled: Option::zip(row.get()?, row.get()?),
        })
    }
}

impl Entity for Tender {
    type Id = TenderId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        insert_offers(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::update(tx, self)?;
        tx.execute(sql!("DELETE FROM tender_offer WHERE county_id = $1 AND tender_id = $2"), args![self.id])?;
        insert_offers(tx, self)
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        let offers = tx.fetch_all(
            sql!(
                "SELECT bidder, price_fen, days, warranty_months, received_on, note, struck_because, settled_on, settled_fen FROM tender_offer
                 WHERE county_id = $1 AND tender_id = $2 ORDER BY position LIMIT 20"
            ),
            args![self.id],
        )?;
        Ok(Self { offers, ..self })
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        wait::refresh_pending_tasks(uow.tx, self.project)
    }
}

impl LoadWaitContext<Tender> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Tender) -> Result<Self> {
        load_pending_task_parent(tx, one.project)
    }
}

impl LoadWaitContext<Tender> for bool {
    fn load(tx: &mut Tx<'_>, tender: &Tender) -> Result<Self> {
        Ok(super::appraisal::list_by_project(tx, tender.project)?
            .iter()
            .any(|appraisal| appraisal.pending_office().is_some()))
    }
}

fn insert_offers(tx: &mut Tx<'_>, tender: &Tender) -> Result<()> {
    for (position, one) in (1_i64..).zip(&tender.offers) {
        let (settled_on, earned) = one.settled.unzip();
        let (note, struck) = (one.note.as_deref(), one.struck.as_deref());
        tx.execute(
            sql!(
                "INSERT INTO tender_offer
                     (county_id, tender_id, position, bidder, price_fen, days, warranty_months, received_on, note, struck_because, settled_on, settled_fen)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)"
            ),
            args![tender.id, position, &one.bidder, one.price, one.days, one.warranty, one.received_on, note, struck, settled_on, earned],
        )?;
    }
    Ok(())
}

/// The tender of a project, with its offers.
pub fn find_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Option<Tender>> {
    let read: Option<Tender> = tx.fetch_optional(
        sql!(Tender, "SELECT {} FROM tender WHERE county_id = $1 AND project_id = $2"),
        args![project],
    )?;
    read.map(|one| one.load_children(tx)).transpose()
}
