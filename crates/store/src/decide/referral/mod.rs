//! The trails of needs and faults.

mod steps;

pub use civic::decide::referral::About;
pub use steps::{Answered, above, across_merge, answer_as, answered, climb, dispatch, refer, rescue};
pub(crate) use steps::{erase, take_back};

use crate::decide::convocation::rule_or_none;
use crate::decide::{matter, need};
use crate::kept::{Field, Kept, fixed, open};
use crate::wait::{self, Load};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::need::Need;
use civic::decide::referral::{Party, Referral, Ticket};
use civic::id::{OrganisationId, ReferralId};
use civic::manage::inspection::Inspection;
use civic::record::Noun;
use civic::time::Day;
use civic::token::Token;
use uuid::Uuid;

impl FromRow for Referral {
    const TABLE: &'static str = "referral";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            subject: row.get()?,
            nth: row.get()?,
            place: row.get()?,
            step: row.token()?,
            from: match (row.token_or_none()?, row.get::<Option<OrganisationId>>()?) {
                (Some(desk), None) => Party::Desk(desk),
                (None, Some(id)) => Party::Organisation(id),
                _ => return Err(row.corrupt()),
            },
            organisation: row.get()?,
            rung: row.token()?,
            rung_until: row.get()?,
            rule: rule_or_none(row)?,
            reason: row.get()?,
            public: row.get()?,
            day: row.get()?,
        })
    }
}

impl Kept for Referral {
    type Id = ReferralId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("about_id", |one| one.subject.into()),
        fixed("nth", |one| one.nth.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("step", |one| one.step.as_str().into()),
        fixed("from_desk", |one| one.from.desk().map(Token::as_str).into()),
        fixed("from_organisation_id", |one| one.from.organisation().into()),
        fixed("organisation_id", |one| one.organisation.into()),
        fixed("rung", |one| one.rung.as_str().into()),
        fixed("rung_until", |one| one.rung_until.into()),
        fixed("rule", |one| one.rule.as_ref().map(ToString::to_string).into()),
        open("reason", |one| one.reason.as_deref().into()),
        fixed("published", |one| one.public.into()),
        fixed("day", |one| one.day.into()),
    ];

    fn entail(&self, deed: &mut crate::Deed<'_, '_>, verb: civic::record::Verb) -> Result<()> {
        super::open311::follow_step(deed, self, verb)?;
        super::danger::follow_trail(deed, self)
    }

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        need::of_matter(tx, self.subject.into())?.iter().try_for_each(|one| wait::replace(tx, one))?;
        wait::again_all::<Inspection>(
            tx,
            sql!("SELECT id FROM inspection WHERE county_id = $1 AND id = $2"),
            self.subject,
        )
    }
}

impl Load<Need> for Option<Referral> {
    fn load(tx: &mut Tx<'_>, one: &Need) -> Result<Self> {
        if !one.is_open() || one.is_private() {
            return Ok(None);
        }
        // A new need must not read its matter: on PostgreSQL, concurrent raisers would conflict.
        let merged = one.state == civic::decide::need::NeedState::Merged;
        let living = if merged { tx.get(one.matter)?.living() } else { one.matter };
        last(tx, living.uuid())
    }
}

impl Load<Inspection> for Option<Referral> {
    fn load(tx: &mut Tx<'_>, one: &Inspection) -> Result<Self> {
        last(tx, one.id.uuid())
    }
}

impl FromRow for About {
    const TABLE: &'static str = "wait";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(if row.token::<Noun>()? == Noun::Need { Self::Need(row.get()?) } else { Self::Fault(row.get()?) })
    }
}

/// The need or the fault with this id; [`crate::Error::Missing`] if there is neither.
pub fn about(tx: &mut Tx<'_>, id: Uuid) -> Result<About> {
    tx.one(
        sql!(
            "SELECT CAST('need' AS TEXT), id FROM need WHERE county_id = $1 AND id = $2
             UNION ALL SELECT CAST('inspection' AS TEXT), id FROM inspection WHERE county_id = $1 AND id = $2"
        ),
        args![id],
    )
}

fn last(tx: &mut Tx<'_>, subject: Uuid) -> Result<Option<Referral>> {
    tx.optional(
        sql!(Referral, "SELECT {} FROM referral WHERE county_id = $1 AND about_id = $2 ORDER BY nth DESC LIMIT 1"),
        args![subject],
    )
}

/// The last 50 steps of a living matter or a fault, oldest first.
pub fn trail(tx: &mut Tx<'_>, subject: Uuid) -> Result<Vec<Referral>> {
    let mut steps: Vec<Referral> = tx.all(
        sql!(Referral, "SELECT {} FROM referral WHERE county_id = $1 AND about_id = $2 ORDER BY nth DESC LIMIT 50"),
        args![subject],
    )?;
    steps.reverse();
    Ok(steps)
}

/// Where a need or a fault lies now.
pub fn ticket(tx: &mut Tx<'_>, about: About) -> Result<Ticket> {
    Ok(match about {
        About::Need(id) => {
            let need = tx.get(id)?;
            let living = matter::living(tx, need.matter)?;
            Ticket::of_need(&need, &living, last(tx, living.id.uuid())?)
        }
        About::Fault(id) => Ticket {
            danger: super::danger::of_subject(tx, id.uuid())?.is_some_and(|danger| danger.is_open()),
            ..Ticket::of_fault(&tx.get(id)?, last(tx, id.uuid())?)
        },
    })
}

/// Up to 50 late needs and faults that have not reached the county, by id, from behind `after`.
pub fn late(tx: &mut Tx<'_>, today: Day, after: Uuid) -> Result<Vec<About>> {
    tx.all(
        sql!("SELECT w.noun, w.noun_id FROM wait w WHERE w.county_id = $1 AND w.noun_id > $3 AND w.nth = 0 AND w.noun IN ('need', 'inspection')
                 AND w.audience IN ('public', 'staff') AND w.due_on < $2
                 AND NOT EXISTS (SELECT 1 FROM wait o WHERE o.county_id = $1 AND o.noun_id = w.noun_id AND o.kind = 'step_in' AND o.post = 'county')
             ORDER BY w.noun_id LIMIT 50"),
        args![today, after],
    )
}

/// The id of each need and fault of a resident that lies with an office, and that office's name. Needs count from `since` on.
pub fn offices_of(
    tx: &mut Tx<'_>,
    resident: civic::id::ResidentId,
    since: civic::id::NeedId,
) -> Result<Vec<(Uuid, String)>> {
    tx.all(
        sql!(
            "SELECT w.noun_id, g.name FROM wait w CROSS JOIN organisation g
             WHERE w.county_id = $1 AND g.county_id = $1 AND g.id = w.whom_id AND w.noun_id IN (SELECT id FROM need WHERE county_id = $1 AND resident_id = $2
                 AND id >= $3 UNION ALL SELECT id FROM inspection WHERE county_id = $1 AND resident_id = $2) LIMIT 200"
        ),
        args![resident, since],
    )
}
