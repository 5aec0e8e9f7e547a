//! Stores the routing history (referral steps) of needs and faults.

mod steps;

use crate::entity::{Entity, entity_table};
use crate::intake::need;
use crate::lifecycle::matter;
use crate::wait::{self, LoadWaitContext};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::ReferralId;
use civic::intake::need::Need;
use civic::intake::referral::{HandlingParty, ReferralStep, Ticket};
use civic::manage::inspection::Inspection;
use civic::record::EntityKind;
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

pub use civic::intake::referral::TicketId;
pub use steps::{
    AnswerOutcome, answer_need_as_handler, escalate_ticket, find_next_escalation_level, forward_ticket,
    merge_and_transfer_referral, record_answering_handler, return_ticket_if_office_dissolved, route_to_office,
};
pub(crate) use steps::{erase_private_reasons, return_office_tickets_to_committees};

entity_table! {
    ReferralStep in "referral", |row, one| {
        id: fixed,
        subject: fixed "about_id",
        nth: fixed,
        place: fixed "place_id",
        step: fixed as token,
        from: {
            from_desk: fixed as token_or_none = one.from.government_level().map(StrEnum::as_str),
            from_organisation_id: fixed = one.from.organisation(),
        } => match (from_desk, from_organisation_id) {
            (Some(desk), None) => HandlingParty::Desk(desk),
            (None, Some(id)) => HandlingParty::Organisation(id),
            _ => return Err(row.corrupt_error()),
        },
        organisation: fixed "organisation_id",
        rung: fixed as token,
        rung_until: fixed,
        rule: fixed as rule_or_none,
        reason: mutable,
        photo: fixed "photo_id",
        public: fixed "published",
        day: fixed,
    }
}

impl Entity for ReferralStep {
    type Id = ReferralId;

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        for need in need::list_by_matter(uow.tx, self.subject.into())? {
            wait::replace_pending_tasks(uow.tx, &need)?;
            uow.stale_statuses.insert(need.matter);
        }
        wait::refresh_child_pending_tasks::<Inspection>(
            uow.tx,
            sql!("SELECT id FROM inspection WHERE county_id = $1 AND id = $2"),
            self.subject,
        )?;

        super::open311::sync_partners_after_referral_step(uow, self, verb)?;
        super::danger::sync_dangers_after_referral(uow, self)
    }
}

impl LoadWaitContext<Need> for Option<ReferralStep> {
    /// A new need comes with a new matter.
    fn load_for_new(_: &mut Tx<'_>, _: &Need) -> Result<Self> {
        Ok(None)
    }

    fn load(tx: &mut Tx<'_>, one: &Need) -> Result<Self> {
        if !one.is_open() || one.is_confidential() {
            return Ok(None);
        }
        // Read the matter only for a merged need. If a new need read it, needs submitted concurrently would conflict
        // on PostgreSQL.
        let merged = one.state == civic::intake::need::NeedState::Merged;
        let living = if merged { tx.get(one.matter)?.merge_target_or_own_id() } else { one.matter };
        find_last_step(tx, living.uuid())
    }
}

impl LoadWaitContext<Inspection> for Option<ReferralStep> {
    fn load(tx: &mut Tx<'_>, one: &Inspection) -> Result<Self> {
        find_last_step(tx, one.id.uuid())
    }
}

impl FromRow for TicketId {
    const TABLE: &'static str = "wait";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(make_ticket_id(row.get_enum()?, row.get()?))
    }
}

/// Builds the id of a need or fault report from its two columns, entity type and UUID.
pub(crate) fn make_ticket_id(noun: EntityKind, id: Uuid) -> TicketId {
    if noun == EntityKind::Need { TicketId::Need(id.into()) } else { TicketId::Fault(id.into()) }
}

/// The need or the fault with this id; [`crate::Error::Missing`] if there is neither.
pub fn resolve_ticket_id(tx: &mut Tx<'_>, id: Uuid) -> Result<TicketId> {
    tx.fetch_one(
        sql!(
            "SELECT CAST('need' AS TEXT), id FROM need WHERE county_id = $1 AND id = $2
             UNION ALL SELECT CAST('inspection' AS TEXT), id FROM inspection WHERE county_id = $1 AND id = $2"
        ),
        args![id],
    )
}

pub(crate) fn find_last_step(tx: &mut Tx<'_>, subject: Uuid) -> Result<Option<ReferralStep>> {
    tx.fetch_optional(
        sql!(ReferralStep, "SELECT {} FROM referral WHERE county_id = $1 AND about_id = $2 ORDER BY nth DESC LIMIT 1"),
        args![subject],
    )
}

/// Lists the last 50 referral steps of a matter (after merges) or a fault, oldest first.
pub fn list_steps(tx: &mut Tx<'_>, subject: Uuid) -> Result<Vec<ReferralStep>> {
    let mut steps: Vec<ReferralStep> = tx.fetch_all(
        sql!(ReferralStep, "SELECT {} FROM referral WHERE county_id = $1 AND about_id = $2 ORDER BY nth DESC LIMIT 50"),
        args![subject],
    )?;
    steps.reverse();
    Ok(steps)
}

/// Loads the current routing state of a need or a fault.
pub fn load_ticket(tx: &mut Tx<'_>, about: TicketId) -> Result<Ticket> {
    Ok(match about {
        TicketId::Need(id) => {
            let need = tx.get(id)?;
            let living = matter::get_following_merge(tx, need.matter)?;
            Ticket::from_need(&need, &living, find_last_step(tx, living.id.uuid())?)
        }
        TicketId::Fault(id) => Ticket {
            danger: super::danger::find_by_need_or_fault(tx, id.uuid())?.is_some_and(|danger| danger.is_open()),
            ..Ticket::from_fault(&tx.get(id)?, find_last_step(tx, id.uuid())?)
        },
    })
}

/// Lists up to 50 late needs and faults not yet escalated to the county, ordered by id, starting after `after`.
pub fn list_overdue_tickets(tx: &mut Tx<'_>, today: Day, after: Uuid) -> Result<Vec<TicketId>> {
    tx.fetch_all(
        sql!("SELECT w.noun, w.noun_id FROM wait w WHERE w.county_id = $1 AND w.noun_id > $3 AND w.nth = 0 AND w.noun IN ('need', 'inspection')
                 AND w.audience IN ('public', 'staff') AND w.due_on < $2
                 AND NOT EXISTS (SELECT 1 FROM wait o WHERE o.county_id = $1 AND o.noun_id = w.noun_id AND o.kind = 'step_in' AND o.post = 'county')
             ORDER BY w.noun_id LIMIT 50"),
        args![today, after],
    )
}

/// Lists a resident's needs and faults that are assigned to an office, as id and office name. Covers only needs whose
/// id is `since` or later.
pub fn list_resident_tickets_at_offices(
    tx: &mut Tx<'_>,
    resident: civic::id::ResidentId,
    since: civic::id::NeedId,
) -> Result<Vec<(Uuid, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT w.noun_id, g.name FROM wait w CROSS JOIN organisation g
             WHERE w.county_id = $1 AND g.county_id = $1 AND g.id = w.whom_id AND w.noun_id IN (SELECT id FROM need WHERE county_id = $1 AND resident_id = $2
                 AND id >= $3 UNION ALL SELECT id FROM inspection WHERE county_id = $1 AND resident_id = $2) LIMIT 200"
        ),
        args![resident, since],
    )
}
