//! Stores award claims and their payments.

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, Tx, args, sql, wait};
use civic::build::award::{AwardInputs, NonAwardFunding};
use civic::build::claim::{Claim, Payment, PaymentState, TownshipClaimReview};
use civic::build::workday::Workdays;
use civic::id::{AccountId, ClaimId, MatterId, PaymentId, PlaceId, ProjectId};
use civic::money::Fen;
use civic::rules::RuleRef;
use civic::time::Timestamp;
use civic::token::StrEnum;

entity_table! {
    Claim in "claim", |row, one| {
        id: fixed,
        project: fixed "project_id",
        matter: fixed "matter_id",
        village: fixed "village_id",
        scheme: fixed as rule,
        claimed_on: fixed,
        known: {
            cash: fixed "cash_fen" = one.known.cash,
            quarters: fixed = one.known.labour.to_quarter_days(),
            cost: fixed "cost_fen" = one.known.cost,
            planned: fixed "planned_fen" = one.known.planned,
            people: fixed as int_or_none = one.known.people.map(i64::from),
            came: fixed -> Option<i64> = one.known.came.map(|(came, _)| came),
            roll: fixed = one.known.came.map(|(_, roll)| roll),
            content: fixed as int_or_none = one.known.content.map(|(content, _)| i64::from(content)),
            asked: fixed as int_or_none = one.known.content.map(|(_, asked)| i64::from(asked)),
            there: fixed as award_requirements = one.known.encode_requirements(),
            village_has: fixed "village_has_fen" = one.known.village_has,
            all_have: fixed "all_have_fen" = one.known.all_have,
            households: fixed as int_or_none = one.known.households.map(i64::from),
            levy_fen: fixed -> Option<Fen> = one.known.levy.map(|(money, _)| money),
            levy_quarters: fixed as int_or_none = one.known.levy.map(|(_, days)| days.to_quarter_days()),
            other_money_fen: fixed -> Option<Fen> = one.known.others.map(|others| others.money),
            other_awards_fen: fixed = one.known.others.map(|others| others.awards),
        } => AwardInputs {
            cash,
            labour: Workdays::from_quarter_days(quarters),
            cost, planned, people,
            came: came.zip(roll),
            content: content.zip(asked),
            there, village_has, all_have, households,
            levy: levy_fen.zip(levy_quarters.map(Workdays::from_quarter_days)),
            others: other_money_fen.zip(other_awards_fen).map(|(money, awards)| NonAwardFunding { money, awards }),
        },
        base: fixed "base_fen",
        award: fixed "award_fen",
        settled: mutable "settled_fen",
        provisional: mutable,
        account: fixed "account_kind" as token,
        account_name: fixed,
        state: mutable as token,
        entered_by: fixed,
        township_first: fixed,
        review: {
            reviewed_by: mutable = one.review.as_ref().map(|review| review.by),
            reviewed_on: mutable = one.review.as_ref().map(|review| review.on),
            review: mutable = one.review.as_ref().and_then(|review| review.opinion.as_deref()),
        } => match (reviewed_by, reviewed_on, review) {
            (Some(by), Some(on), opinion) => Some(TownshipClaimReview { by, on, opinion }),
            _ => None,
        },
        decided_by: {
            decided_by: mutable -> Option<AccountId> = one.decided_by.map(|(by, _)| by),
            decided_post: mutable as token_or_none = one.decided_by.map(|(_, role)| role.as_str()),
        } => decided_by.zip(decided_post),
        decided_on: mutable,
        reason: mutable,
        recorded_at: fixed,
        version: fixed,
    }
}

impl Entity for Claim {
    type Id = ClaimId;
    const BESIDE: &[&str] = &["scheme_pack", "scheme_rule"];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, args![self.scheme.pack.as_str(), self.scheme.id.as_str()])
    }

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, _: civic::record::AuditVerb) -> Result<()> {
        self.settled.map_or(Ok(()), |_| crate::cash::rest::refresh_wind_up_by_id(uow.tx, self.project))
    }
}

entity_table! {
    Payment in "payment", |row, one| {
        id: fixed,
        claim: fixed "claim_id",
        project: fixed "project_id",
        matter: fixed "matter_id",
        position: fixed,
        kind: fixed as token,
        amount: fixed "amount_fen",
        paid_on: fixed,
        office: fixed,
        voucher: fixed,
        corrects: fixed,
        reason: fixed,
        state: mutable as token,
        entered_by: fixed,
        judged_by: {
            judged_by: mutable -> Option<AccountId> = one.judged_by.map(|(by, _)| by),
            judged_post: mutable as token_or_none = one.judged_by.map(|(_, role)| role.as_str()),
        } => judged_by.zip(judged_post),
        judged_on: mutable,
        refused_because: mutable,
        recorded_at: fixed,
        version: fixed,
    }
}

impl Entity for Payment {
    type Id = PaymentId;

    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, _: civic::record::AuditVerb) -> Result<()> {
        wait::refresh_pending_tasks(uow.tx, self.claim)?;
        crate::cash::rest::refresh_wind_up_by_id(uow.tx, self.project)?;

        crate::cash::follow::convert_refusal_to_error(crate::cash::follow::book_award_payment(uow, self))?;
        crate::cash::follow::convert_refusal_to_error(crate::cash::bridge::repay_financing_on_award_payment(uow, self))
    }
}

/// The claims of a project, oldest first.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Claim>> {
    tx.fetch_all(
        sql!(Claim, "SELECT {} FROM claim WHERE county_id = $1 AND project_id = $2 ORDER BY id LIMIT 60"),
        args![project],
    )
}

/// Lists the claims of a matter and of the matters merged into it, oldest first, for the timeline.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Claim>> {
    tx.fetch_by_matter(
        matter_sql!(Claim, "SELECT {} FROM claim WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 100"),
        matter,
        |has| has.projects,
    )
}

/// Lists a claim's payments by position.
pub fn list_payments(tx: &mut Tx<'_>, claim: ClaimId) -> Result<Vec<Payment>> {
    tx.fetch_all(
        sql!(Payment, "SELECT {} FROM payment WHERE county_id = $1 AND claim_id = $2 ORDER BY position LIMIT 30"),
        args![claim],
    )
}

/// Lists a project's payments by claim and position.
pub fn list_project_payments(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Payment>> {
    tx.fetch_whole(
        sql!(
            Payment,
            "SELECT {} FROM payment WHERE county_id = $1 AND project_id = $2 ORDER BY claim_id, position LIMIT 10000"
        ),
        args![project],
    )
}

/// Lists the confirmed payments of a matter and of the matters merged into it, by day, for the timeline and the stage
/// conditions.
pub fn list_matter_payments(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Payment>> {
    let mut found: Vec<Payment> = tx.fetch_by_matter(
        matter_sql!(
            Payment,
            "SELECT {} FROM payment WHERE county_id = $1 AND matter_id = $2 ORDER BY paid_on, id LIMIT 600"
        ),
        matter,
        |has| has.projects,
    )?;
    // Filter by state in Rust: with the state in the query, SQLite would scan the confirmed payments of the whole
    // county.
    found.retain(|one| one.state == PaymentState::Confirmed);
    Ok(found)
}

/// Sums a scheme's awards in a calendar year, for one village and for all. Pending claims count too, so that two of
/// them cannot exceed a cap.
pub fn sum_yearly_awards(tx: &mut Tx<'_>, scheme: &RuleRef, village: PlaceId, year: i16) -> Result<(Fen, Fen)> {
    let (from, until) = (format!("{year:04}-01-01"), format!("{year:04}-12-31"));
    tx.fetch_one(
        sql!(
            "SELECT COALESCE(CAST(SUM(CASE WHEN village_id = $2 THEN award_fen ELSE 0 END) AS BIGINT), 0),
                 COALESCE(CAST(SUM(award_fen) AS BIGINT), 0)
             FROM claim WHERE county_id = $1 AND scheme_pack = $3 AND scheme_rule = $4 AND claimed_on >= $5 AND claimed_on <= $6
                 AND state IN ('claimed', 'reviewed', 'approved')"
        ),
        args![village, scheme.pack.as_str(), scheme.id.as_str(), from, until],
    )
}

/// What schemes ask of a project: whether it has a diary, and how many of the roll came to the vote on its resolution.
pub fn load_diary_and_turnout(tx: &mut Tx<'_>, project: ProjectId) -> Result<(bool, Option<(i64, i64)>)> {
    let (has_diary, came, roll): (bool, Option<i64>, Option<i64>) = tx.fetch_one(
        sql!(
            "SELECT EXISTS (SELECT 1 FROM works w WHERE w.county_id = $1 AND w.project_id = $2), c.came_units, c.roll_units
             FROM project p LEFT JOIN resolution r ON r.county_id = p.county_id AND r.id = p.resolution_id
             LEFT JOIN motion_count c ON c.county_id = r.county_id AND c.id = r.count_id WHERE p.county_id = $1 AND p.id = $2"
        ),
        args![project],
    )?;
    Ok((has_diary, came.zip(roll)))
}
