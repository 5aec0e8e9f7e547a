//! Erases one resident from each kind of personal data.

use crate::build::contribution;
use crate::decide::{caster, objection};
use crate::intake::need;
use crate::manage::{inspection, roster};
use crate::moderation::clearance;
use crate::people::{name_request, notification};
use crate::share::{honour, honour_pause};
use crate::{Result, RowWithExtraColumn, UnitOfWork, args, sql};
use civic::id::ResidentId;
use civic::persons::{ErasurePolicy, PersonalDataKind};

/// Row limit per kind of data when erasing. It is more than a person creates in a lifetime.
pub(crate) const ERASED_ROWS_PER_KIND_MAX: u32 = 10_000;

/// Erases all kinds of data whose policy is `erasure`. Writes nothing if nothing is left.
pub(crate) fn erase_by_policy(uow: &mut UnitOfWork<'_, '_>, who: ResidentId, erasure: ErasurePolicy) -> Result<()> {
    super::distinct_data_kinds()
        .iter()
        .filter(|one| one.erasure == erasure)
        .try_for_each(|one| erase_data_kind(uow, one.holding, who))
}

fn erase_data_kind(uow: &mut UnitOfWork<'_, '_>, holding: PersonalDataKind, who: ResidentId) -> Result<()> {
    match holding {
        PersonalDataKind::Departure => crate::people::departure::delete(uow.tx, who),
        PersonalDataKind::NameRequest => name_request::delete(uow.tx, who),
        PersonalDataKind::Notification => notification::delete_by_resident(uow.tx, who),
        PersonalDataKind::Caster => caster::delete_by_resident(uow.tx, who),
        PersonalDataKind::Subscription => crate::people::subscription::delete_by_resident(uow.tx, who),
        PersonalDataKind::Turn => roster::erase_by_resident(uow.tx, who),
        PersonalDataKind::Booking => crate::manage::booking::erase_by_resident(uow.tx, who),
        PersonalDataKind::HonourPause => honour_pause::delete(uow.tx, who),
        PersonalDataKind::Clearance => clearance::erase_texts_naming_resident(uow, who),
        PersonalDataKind::Need => need::list_by_resident(uow.tx, who, None, ERASED_ROWS_PER_KIND_MAX)?
            .iter()
            .try_for_each(|one| need::erase_personal_data(uow, one)),
        PersonalDataKind::Objection => objection::list_by_resident(uow.tx, who, None, ERASED_ROWS_PER_KIND_MAX)?
            .iter()
            .try_for_each(|one| objection::erase_personal_data(uow, one).map(drop)),
        PersonalDataKind::Contribution => contribution::list_by_resident(uow.tx, who, None, ERASED_ROWS_PER_KIND_MAX)?
            .iter()
            .try_for_each(|RowWithExtraColumn(one, _)| contribution::erase_donor_and_conditions(uow, one).map(drop)),
        PersonalDataKind::Inspection => inspection::list_by_resident(uow.tx, who)?
            .iter()
            .try_for_each(|one| inspection::erase_personal_data(uow, one).map(drop)),
        PersonalDataKind::Honour => honour::list_by_resident(uow.tx, who)?
            .iter()
            .filter_map(|one| one.honour.withdraw_and_erase().ok())
            .try_for_each(|gone| uow.save_erased_entity(&gone).map(drop)),
        PersonalDataKind::Support => execute_sql_for_resident(
            uow,
            sql!("DELETE FROM idea_support WHERE county_id = $1 AND resident_id = $2"),
            who,
        ),
        PersonalDataKind::Offer => crate::build::resource::list_by_resident(uow.tx, who)?
            .iter()
            .try_for_each(|one| uow.save_erased_entity(&one.end_and_erase(uow.today)).map(drop)),
        PersonalDataKind::WeToo => {
            execute_sql_for_resident(uow, sql!("DELETE FROM we_too WHERE county_id = $1 AND resident_id = $2"), who)
        }
        PersonalDataKind::TalkHost => {
            execute_sql_for_resident(uow, sql!("DELETE FROM talk_host WHERE county_id = $1 AND resident_id = $2"), who)
        }
        PersonalDataKind::VisitNote => {
            execute_sql_for_resident(uow, sql!("DELETE FROM visit_note WHERE county_id = $1 AND resident_id = $2"), who)
        }
        PersonalDataKind::Statement => execute_sql_for_resident(
            uow,
            sql!("UPDATE statement SET writer_id = NULL WHERE county_id = $1 AND writer_id = $2"),
            who,
        ),
        PersonalDataKind::Volunteer => execute_sql_for_resident(
            uow,
            sql!("DELETE FROM panel_volunteer WHERE county_id = $1 AND resident_id = $2 AND number IS NULL"),
            who,
        ),
        PersonalDataKind::Session => execute_sql_for_resident(
            uow,
            sql!(
                "DELETE FROM session WHERE county_id = $1 AND resident_id = $2 AND account_id IN
                 (SELECT account_id FROM account_resident WHERE county_id = $1 AND resident_id = $2 LIMIT 200)"
            ),
            who,
        ),
        // Pending tasks need no separate erasure: the unit of work recomputes them for each erased entity.
        PersonalDataKind::Wait => Ok(()),
        other => Err(super::missing_query_error(other)),
    }
}

fn execute_sql_for_resident(uow: &mut UnitOfWork<'_, '_>, statement: &'static str, who: ResidentId) -> Result<()> {
    uow.tx.execute(statement, args![who]).map(drop)
}
