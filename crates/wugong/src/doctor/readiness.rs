//! Reports what keeps a county from doing what its pages promise: operating faults, and posts that nobody holds.

use super::{DoctorFindings, Severity};
use crate::health::text;
use anyhow::Result;
use civic::health::Check;
use civic::operating::OperatedPart;
use civic::time::Day;
use store::Db;
use store::people::county::County;
use store::record::restore::{self, RestoreKind};

pub(super) fn check_faults(f: &mut DoctorFindings, db: &Db, county: &County) -> Result<()> {
    let name = &county.name;
    let mut faults = db.read_blocking(county.id, store::operating::list_faults)?;
    // The account's fault comes first, and covers those of its templates.
    faults.dedup_by(|template, account| template.part == account.part && account.template.is_empty());

    for fault in faults {
        let todo = text!("health-mend-account");
        let template = if fault.template.is_empty() { String::new() } else { format!("({})", fault.template) };
        let refusal = text!("health-refused", name, day = fault.since, why = fault.problem, template);
        match fault.part {
            OperatedPart::Messages => f.add_error(Check::Carrier, refusal, &todo),
            OperatedPart::Wechat => f.add_error(Check::Wechat, refusal, &todo),
            OperatedPart::Health => {}
            OperatedPart::Clock => {
                f.list.retain(|finding| finding.check != Check::Clock || finding.grade != Severity::Good);
                f.add_error(
                    Check::Clock,
                    text!("health-clock-jumped", name, why = fault.problem),
                    &text!("health-confirm-date"),
                );
            }
        }
    }
    Ok(())
}

pub(super) fn check_complaint_readers(f: &mut DoctorFindings, db: &Db, county: &County, today: Day) -> Result<()> {
    let unread = db.read_blocking(county.id, move |tx| {
        store::people::presence::list_villages_without_complaint_reader(tx, today)
    })?;
    if !unread.is_empty() {
        f.add_warning(
            Check::Posts,
            text!("health-no-reader", name = county.name, list = unread.join(", ")),
            &text!("health-appoint-reader"),
        );
    }
    Ok(())
}

pub(super) fn check_operator(f: &mut DoctorFindings, db: &Db, county: &County, today: Day) -> Result<()> {
    let name = &county.name;

    let restore = db.read_blocking(county.id, move |tx| restore::find_recent(tx, today))?;
    if let Some(restore) = restore.filter(|one| one.kind == RestoreKind::RestoreInDoubt) {
        f.add_warning(
            Check::Restore,
            text!("health-restore-doubt", name, day = restore.on),
            &text!("health-erase-again"),
        );
    }

    if county.demo {
        return Ok(());
    }
    if db.read_blocking(county.id, move |tx| store::operating::find_phone_for_faults(tx, today))?.is_none() {
        f.add_warning(Check::Posts, text!("health-nobody-told", name), &text!("health-set-duty-phone"));
    }
    if db.read_blocking(county.id, store::people::county_setting::find_operator)?.is_none() {
        f.add_warning(Check::Privacy, text!("health-no-operator", name), &text!("health-name-operator"));
    }
    Ok(())
}
