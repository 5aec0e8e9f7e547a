//! Queries for follow-ups, which ask a resident whether a problem was really fixed: the needs and faults that may be
//! due for one, and those that the committee must ask itself.

use crate::decide::promise;
use crate::encrypted::Binding;
use crate::entity::{Entity, entity_table};
use crate::intake::need;
use crate::intake::referral::make_ticket_id;
use crate::lifecycle::matter;
use crate::people::place::read_short_name;
use crate::wait::LoadWaitContext;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::{FollowUpId, PlaceId, ResidentId};
use civic::intake::follow_up::{FOLLOW_UP_DELAY_DAYS, FOLLOW_UP_START_CUTOFF_DAYS, FollowUp, FollowUpContext};
use civic::intake::referral::TicketId;
use civic::record::{AuditVerb, EntityKind};
use civic::time::Day;
use civic::token::StrEnum;

entity_table! {
    FollowUp in "follow_up", |row, one| {
        id: fixed,
        subject: {
            noun: fixed as token =
                if matches!(one.subject, TicketId::Fault(_)) { EntityKind::Inspection } else { EntityKind::Need }.as_str(),
            id: fixed "subject_id" = one.subject.uuid(),
        } => make_ticket_id(noun, id),
        place: fixed "place_id",
        state: mutable as token,
        carried: mutable,
        phone: mutable as private,
        promise: mutable "promise_id",
        until: mutable "until_on",
        version: fixed,
    }
}

impl Entity for FollowUp {
    type Id = FollowUpId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn private_binding(&self, column: &str) -> Option<Binding> {
        (column == "phone").then_some(Binding::Row)
    }
}

impl LoadWaitContext<FollowUp> for Option<ResidentId> {
    fn load(tx: &mut Tx<'_>, one: &FollowUp) -> Result<Self> {
        Ok(match one.subject {
            TicketId::Need(id) => tx.get(id)?.resident,
            TicketId::Fault(id) => tx.get(id)?.resident,
        })
    }
}

pub fn find_by_need_or_fault(tx: &mut Tx<'_>, subject: TicketId) -> Result<Option<FollowUp>> {
    tx.fetch_optional(
        sql!(FollowUp, "SELECT {} FROM follow_up WHERE county_id = $1 AND subject_id = $2"),
        args![subject.uuid()],
    )
}

/// Inserts the follow-up if `new`, and updates it otherwise.
pub fn save(uow: &mut UnitOfWork<'_, '_>, one: &FollowUp, new: bool) -> Result<()> {
    if new { uow.insert(one, AuditVerb::Create) } else { uow.update(one, AuditVerb::Change).map(drop) }
}

/// Loads the current data that decides whether a need or fault report gets a follow-up question.
pub fn load_follow_up_context(tx: &mut Tx<'_>, subject: TicketId) -> Result<FollowUpContext> {
    Ok(match subject {
        TicketId::Need(id) => {
            let one = tx.get(id)?;
            let living = matter::get_following_merge(tx, one.matter)?;
            FollowUpContext::from_need(
                &one,
                &living,
                &need::list_by_matter(tx, living.id)?,
                &promise::list_by_matter(tx, living.id)?,
            )
        }
        TicketId::Fault(id) => {
            let one = tx.get(id)?;
            FollowUpContext::from_fault(&one, &tx.get(one.facility)?)
        }
    })
}

/// Lists the needs and faults for the worker to check: those reported done in the last weeks, and those with an open
/// follow-up question or a stored phone number. It has no pages, because each page would compute the whole union again.
pub fn list_tickets_to_check(tx: &mut Tx<'_>, today: Day) -> Result<Vec<TicketId>> {
    tx.fetch_all(
        sql!(
            "SELECT c.noun, c.id FROM (
                 SELECT id, CAST('need' AS TEXT) AS noun FROM need WHERE county_id = $1 AND answered_on >= $2 AND answered_on <= $3
                 UNION SELECT id, 'inspection' FROM inspection WHERE county_id = $1 AND settled_on >= $2 AND settled_on <= $4
                 UNION SELECT n.id, 'need' FROM promise p CROSS JOIN matter o CROSS JOIN matter m CROSS JOIN need n
                     WHERE p.county_id = $1 AND p.shelf = 'kept' AND p.shelf_on >= $2 AND p.shelf_on <= $4 AND o.county_id = $1 AND o.id = p.matter_id
                         AND m.county_id = $1 AND (m.id = COALESCE(o.merged_into, o.id) OR m.merged_into = COALESCE(o.merged_into, o.id))
                         AND n.county_id = $1 AND n.matter_id = m.id
                 UNION SELECT subject_id, noun FROM follow_up WHERE county_id = $1 AND state = 'asked'
                 UNION SELECT subject_id, noun FROM follow_up WHERE county_id = $1 AND state = 'waiting' AND phone IS NOT NULL
                 LIMIT 1000000
             ) c ORDER BY c.id LIMIT 1000000"
        ),
        args![today.plus_days(-FOLLOW_UP_START_CUTOFF_DAYS), today.plus_days(-FOLLOW_UP_DELAY_DAYS), today],
    )
}

/// Lists the follow-ups of a resident's fault reports and needs. Covers only needs whose id is `since` or later. Show
/// them to that resident only.
pub fn list_by_resident(tx: &mut Tx<'_>, resident: ResidentId, since: civic::id::NeedId) -> Result<Vec<FollowUp>> {
    tx.fetch_all(
        sql!(
            FollowUp,
            "SELECT {} FROM follow_up WHERE county_id = $1 AND subject_id IN (SELECT id FROM need WHERE county_id = $1 AND resident_id = $2
                 AND id >= $3 UNION ALL SELECT id FROM inspection WHERE county_id = $1 AND resident_id = $2) ORDER BY until_on DESC LIMIT 200"
        ),
        args![resident, since],
    )
}

/// A follow-up that the committee must ask by phone or in person.
pub struct ManualFollowUp {
    pub follow_up: FollowUp,
    /// The name that the resident gave.
    pub name: Option<String>,
    pub place_name: String,
    /// The public title of the matter or facility.
    pub title: Option<String>,
    pub raised: Day,
}

impl FromRow for ManualFollowUp {
    const TABLE: &'static str = "follow_up";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            follow_up: FollowUp::from_row(row)?,
            name: row.get_name()?.into(),
            place_name: read_short_name(row)?,
            title: row.get()?,
            raised: row.get()?,
        })
    }
}

/// Lists the 50 oldest questions that the committee must ask in a village or hamlet.
pub fn list_manual_follow_ups(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<Vec<ManualFollowUp>> {
    tx.fetch_all(
        sql!(
            FollowUp,
            "SELECT {u}, COALESCE(n.name, r.name), p.name, COALESCE(l.title, f.name), COALESCE(n.raised_on, i.noted_on)
             FROM follow_up u JOIN place p ON p.county_id = $1 AND p.id = u.place_id
                 LEFT JOIN need n ON n.county_id = $1 AND n.id = u.subject_id LEFT JOIN matter m ON m.county_id = $1 AND m.id = n.matter_id
                 LEFT JOIN matter l ON l.county_id = $1 AND l.id = COALESCE(m.merged_into, m.id)
                 LEFT JOIN inspection i ON i.county_id = $1 AND i.id = u.subject_id LEFT JOIN facility f ON f.county_id = $1 AND f.id = i.facility_id
                 LEFT JOIN resident r ON r.county_id = $1 AND r.id = i.resident_id
             WHERE u.county_id = $1 AND u.state = 'asked' AND u.carried AND u.until_on >= $3 AND $2 IN (p.id, p.village_id, p.became_id)
                 AND COALESCE(n.desk, 'village') = 'village'
             ORDER BY u.until_on, u.id LIMIT 50"
        ),
        args![place, today],
    )
}

/// Deletes a follow-up's phone number and ends the committee's task of asking. Call it after the need or fault was
/// anonymised, so that the resident's pending task is removed too.
pub fn erase_contact(uow: &mut UnitOfWork<'_, '_>, subject: TicketId) -> Result<()> {
    match find_by_need_or_fault(uow.tx, subject)? {
        Some(one) if one.without_contact() != one => uow.update(&one.without_contact(), AuditVerb::Erase).map(drop),
        Some(one) => crate::wait::refresh_pending_tasks(uow.tx, one.id),
        None => Ok(()),
    }
}
