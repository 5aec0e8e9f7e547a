//! State transitions of a levy, from the draft to the use of its surplus.

use super::{
    DueTotals, HouseholdLevyDue, HouseholdLevyOpinion, HouseholdMember, LEVIES_PER_MATTER_MAX, LEVY_LINE_CHARS_MAX,
    LEVY_TEXT_CHARS_MAX, Levy, LevyPlan, LevyRate, LevyRefusal, LevyState, LevyStep, MoneyAndDays, SurplusDecision,
    SurplusUse, check_yearly_caps_per_person,
};
use crate::build::project::{Budget, FundingSource, FundingSourceKind, Project};
use crate::build::workday::Workdays;
use crate::decide::objection::{Objection, ObjectionState};
use crate::decide::resolution::Resolution;
use crate::ground::{Ground, InForce};
use crate::id::{HouseholdId, LevyId, PlaceId, ResolutionId};
use crate::lifecycle::matter::Matter;
use crate::money::{Fen, sum_amounts};
use crate::refusal::TextFieldError;
use crate::rules::levy::{LevyTerms, to_fraction};
use crate::rules::{RulesInForce, ValueWithRuleRef};
use crate::stage::MatterKind;
use crate::time::{Day, Timestamp};
use crate::{small_counts, text};
use std::collections::BTreeSet;

/// Returns the county's levy terms, or `LevyRefusal::NoCaps` if the county has confirmed none.
pub fn require_levy_terms(rules: &RulesInForce<'_>) -> Result<ValueWithRuleRef<LevyTerms>, LevyRefusal> {
    rules.levy_terms().ok_or(LevyRefusal::NoCaps)
}

fn find_end_of_works(project: &Project) -> Option<Day> {
    project.built_on.or(project.ended_on).filter(|_| !project.is_planned_or_under_way())
}

/// The vote on a levy, with the facts that decide whether it counts.
#[derive(Clone, Copy, Debug)]
pub struct AdoptionVote<'a> {
    pub resolution: &'a Resolution,
    /// The levy's place and its ancestors.
    pub path: &'a [PlaceId],
    /// The households that the attending representatives speak for; `None` for an assembly or a group meeting.
    pub represented: Option<&'a BTreeSet<HouseholdId>>,
    pub objections: &'a [Objection],
}

/// The households of a levy, and how they had signed by the day of its vote.
#[derive(Clone, Copy, Debug, Default)]
struct SignatureCount {
    all: i64,
    /// Those that the meeting spoke for.
    counted: i64,
    agreed: i64,
    online: i64,
    online_not_agreed: i64,
}

impl SignatureCount {
    fn new(vote: &AdoptionVote<'_>, dues: &[HouseholdLevyDue]) -> Self {
        let mut count = Self::default();
        for due in dues.iter().filter(|due| !due.heads.is_empty()) {
            let counts = vote.represented.is_none_or(|those| those.contains(&due.household));
            let signed = due.signature.as_ref().filter(|one| counts && one.on <= vote.resolution.resolved_on);
            let online = signed.is_some_and(|one| one.how == super::SignatureSource::Own);
            let agreed = signed.is_some_and(|one| one.opinion == HouseholdLevyOpinion::Agree);
            count.all += 1;
            count.counted += i64::from(counts);
            count.agreed += i64::from(agreed);
            count.online += i64::from(online);
            count.online_not_agreed += i64::from(online && !agreed);
        }
        count
    }

    fn check_majority(self, rules: &RulesInForce<'_>) -> Result<(), LevyRefusal> {
        let terms = require_levy_terms(rules)?;
        let (source, rule) = (rules.legal_source(&terms.rule), terms.rule);
        let needed = to_fraction(terms.value.represented, false).min_count_needed(self.all);
        if self.counted < needed {
            return Err(LevyRefusal::Represented { have: self.counted, needed, source, rule: rule.into() });
        }
        let needed = to_fraction(terms.value.agree, true).min_count_needed(self.counted);
        if self.agreed < needed {
            return Err(LevyRefusal::Signatures { needed, source, rule: rule.into() });
        }
        Ok(())
    }
}

impl Levy {
    /// Creates a draft. `others` are the matter's existing levies.
    pub fn new_draft(
        matter: &Matter,
        (place, others): (PlaceId, &[Self]),
        plan: LevyPlan,
        rules: &RulesInForce<'_>,
        (id, now): (LevyId, Timestamp),
    ) -> Result<Self, LevyRefusal> {
        if matter.merged_into.is_some() || !matter.is_public() || matter.kind != MatterKind::Works {
            return Err(LevyRefusal::NotHere);
        }
        if others.len() >= LEVIES_PER_MATTER_MAX || others.iter().any(Self::is_in_progress) {
            return Err(LevyRefusal::Another);
        }
        Ok(Self {
            id,
            matter: matter.id,
            place,
            plan,
            sums: DueTotals::default(),
            changes: Vec::new(),
            state: LevyState::Draft,
            rule: require_levy_terms(rules)?.rule,
            posted: None,
            adopted: None,
            agreed: (0, 0),
            reviewed: None,
            approved: None,
            project: None,
            started_on: None,
            ended_on: None,
            reason: None,
            rest: None,
            created_at: now,
            version: 1,
            ground: Ground::Holds,
        })
    }

    /// Recomputes the totals from `dues`. Refuses if any person would exceed a yearly cap.
    pub fn recompute_totals_and_check_caps(
        &self,
        dues: &[HouseholdLevyDue],
        elsewhere: &[(HouseholdMember, LevyRate)],
        rules: &RulesInForce<'_>,
    ) -> Result<Self, LevyRefusal> {
        check_yearly_caps_per_person(self.plan.rate, dues, elsewhere, rules)?;
        Ok(Self { sums: DueTotals::from_dues(dues, self.plan.rate), ..self.clone() })
    }

    /// Posts the plan for public notice today. Call `recompute_totals_and_check_caps` first.
    pub fn publish_plan(&self, rules: &RulesInForce<'_>) -> Result<Self, LevyRefusal> {
        self.check_state(&[LevyState::Draft])?;
        let (terms, today) = (require_levy_terms(rules)?, rules.day());
        let until = today.period_end(terms.value.posting_days);
        if self.plan.until <= until {
            return Err(LevyRefusal::Over);
        }
        if self.plan.rate.days > Workdays::default() && self.sums.labourers == 0 {
            return Err(LevyRefusal::NoLabourers);
        }
        if self.sums.owed == MoneyAndDays::default() {
            return Err(LevyRefusal::NobodyOwes);
        }
        Ok(Self { state: LevyState::Posted, posted: Some((today, until)), rule: terms.rule, ..self.clone() })
    }

    /// Returns a posted plan to draft. The posting period and the signatures start over, because people signed a
    /// different plan.
    pub fn return_to_draft(&self, reason: &str) -> Result<Self, LevyRefusal> {
        self.check_step(LevyStep::Amend)?;
        let reason =
            text::parse_multiline_text(reason, LEVY_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { state: LevyState::Draft, reason: Some(reason), ..self.clone() })
    }

    /// Links the resolution that adopts the plan. `rules` are the rules in force on the meeting's day.
    pub fn adopt_by_resolution(
        &self,
        vote: &AdoptionVote<'_>,
        dues: &[HouseholdLevyDue],
        rules: &RulesInForce<'_>,
    ) -> Result<Self, LevyRefusal> {
        self.check_step(LevyStep::Adopt)?;
        let resolution = vote.resolution;
        if !resolution.ground.holds() || !vote.path.contains(&resolution.place) {
            return Err(LevyRefusal::Resolution);
        }
        if let Some((_, until)) = self.posted.filter(|(_, until)| resolution.resolved_on <= *until) {
            return Err(LevyRefusal::VotedEarly { until });
        }
        let n = vote.objections.iter().filter(|one| one.state == ObjectionState::Waiting).count();
        if n > 0 {
            return Err(LevyRefusal::Unanswered { n });
        }
        let count = SignatureCount::new(vote, dues);
        // Staff know the paper signatures. They could subtract them from the total, or hold some back until a refusal
        // shows how few online opinions went. So those count as agreeing here, and the township gets the true count.
        let hides_online_opinions = small_counts::zero_if_too_few(count.online) == count.online;
        let assumed = if hides_online_opinions { 0 } else { count.online_not_agreed };
        SignatureCount { agreed: count.agreed + assumed, ..count }.check_majority(rules)?;
        Ok(Self {
            state: LevyState::Adopted,
            adopted: Some((resolution.id, resolution.resolved_on)),
            agreed: small_counts::publishable_ratio((count.agreed, count.counted))
                .filter(|_| hides_online_opinions)
                .unwrap_or_default(),
            ..self.clone()
        })
    }

    /// Counts the signatures exactly, unless the adoption did so and published the result. `rules` are those of the vote.
    pub fn check_withheld_signatures(
        &self,
        vote: &AdoptionVote<'_>,
        dues: &[HouseholdLevyDue],
        rules: &RulesInForce<'_>,
    ) -> Result<(), LevyRefusal> {
        if self.agreed == (0, 0) { SignatureCount::new(vote, dues).check_majority(rules) } else { Ok(()) }
    }

    /// Records the township's review, which starts the county's deadline (R-L-15).
    pub fn record_township_review(&self, rules: &RulesInForce<'_>) -> Result<Self, LevyRefusal> {
        self.check_step(LevyStep::Review)?;
        let due = rules.period_end(rules.day(), require_levy_terms(rules)?.value.county_answer_period());
        Ok(Self { state: LevyState::Reviewed, reviewed: Some((rules.day(), due)), ..self.clone() })
    }

    /// Records the county's approval. It is accepted after the deadline too, because a missed deadline does not count
    /// as approval.
    pub fn approve(&self, document: &str, today: Day) -> Result<Self, LevyRefusal> {
        self.check_step(LevyStep::Approve)?;
        let document =
            text::parse_line(document, LEVY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("document"))?;
        Ok(Self { state: LevyState::Approved, approved: Some((today, document)), ..self.clone() })
    }

    /// Starts collection for a project of the levy's matter.
    pub fn start_collection(&self, project: &InForce<'_, Project>, today: Day) -> Result<Self, LevyRefusal> {
        self.check_step(LevyStep::Start)?;
        if !project.is_planned_or_under_way() {
            return Err(LevyRefusal::Project);
        }
        if self.plan.until < today {
            return Err(LevyRefusal::Over);
        }
        Ok(Self { state: LevyState::Collecting, project: Some(project.id), started_on: Some(today), ..self.clone() })
    }

    /// Ends collection. `waiting` counts unconfirmed receipts and undecided requests.
    pub fn close_collection(&self, waiting: i64, today: Day) -> Result<Self, LevyRefusal> {
        self.check_step(LevyStep::Close)?;
        if waiting > 0 {
            return Err(LevyRefusal::Waiting { n: waiting });
        }
        Ok(Self { state: LevyState::Closed, ended_on: Some(today), ..self.clone() })
    }

    /// Withdraws or rejects the levy before collection starts.
    pub fn end_before_collection(&self, reason: &str, today: Day) -> Result<Self, LevyRefusal> {
        self.check_step(LevyStep::End)?;
        let reason =
            text::parse_multiline_text(reason, LEVY_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { state: LevyState::Ended, ended_on: Some(today), reason: Some(reason), ..self.clone() })
    }

    /// Whether it is in progress on a ground that has fallen, so that nobody need pay or work.
    pub fn is_halted(&self) -> bool {
        self.is_in_progress() && !self.ground.holds()
    }

    /// The rest of stopped works goes back without a new vote, under the resolution that raised it.
    pub fn find_refund_basis(&self, use_of: SurplusUse) -> Option<ResolutionId> {
        self.adopted.map(|(id, _)| id).filter(|_| self.ground == Ground::Stopped && use_of == SurplusUse::Back)
    }

    /// Whether a resolution of the levy's matter can have decided on the surplus. `path` holds the places that speak for
    /// every paying household.
    pub fn may_decide_surplus(&self, project: &Project, resolution: &Resolution, path: &[PlaceId]) -> bool {
        // Ids follow the order of entry, which tells two resolutions of one day apart.
        let follows_adoption = self.adopted.is_none_or(|(id, on)| (resolution.resolved_on, resolution.id) > (on, id));
        let follows_works = find_end_of_works(project).is_some_and(|day| resolution.resolved_on >= day);

        follows_adoption && follows_works && resolution.ground.holds() && path.contains(&resolution.place)
    }

    /// Records the decision on the surplus in the levy's fund (purse). `resolutions` are those of the levy's matter, and
    /// of the matters merged with it.
    pub fn settle_surplus(
        &self,
        project: &Project,
        decision: SurplusDecision,
        resolutions: &[Resolution],
        path: &[PlaceId],
    ) -> Result<Self, LevyRefusal> {
        self.check_step(LevyStep::Settle)?;
        let day = find_end_of_works(project).ok_or(LevyRefusal::Building)?;
        if decision.amount <= Fen::default() || self.rest.is_some_and(|rest| rest.use_of != decision.use_of) {
            return Err(LevyRefusal::NoRest);
        }

        let cited = resolutions.iter().find(|resolution| resolution.id == decision.resolution);
        let is_decided = cited.is_some_and(|resolution| self.may_decide_surplus(project, resolution, path));
        if !is_decided && self.find_refund_basis(decision.use_of) != Some(decision.resolution) {
            return Err(LevyRefusal::RestResolution { day });
        }
        Ok(self.add_to_surplus(decision))
    }

    /// Adds to an earlier decision's amount, because a supplier's refund can create a new surplus after it.
    #[must_use]
    pub fn add_to_surplus(&self, decision: SurplusDecision) -> Self {
        let amount = sum_amounts(self.rest.map(|rest| rest.amount).into_iter().chain([decision.amount]));
        Self { rest: Some(SurplusDecision { amount, ..decision }), ..self.clone() }
    }

    /// Returns `budget` with the hand-entered levy sources replaced by those of `levies`.
    pub fn replace_levy_sources_in_budget(levies: &[Self], budget: &Budget) -> Budget {
        let mut budget = budget.clone();
        budget.sources.retain(|one| !matches!(one.kind, FundingSourceKind::Levy | FundingSourceKind::LevyLabour));
        for levy in levies {
            let (document, MoneyAndDays { money, days }) =
                (levy.approved.clone().map(|(_, text)| text), levy.sums.owed);
            let blank = FundingSource {
                kind: FundingSourceKind::Levy,
                whose: None,
                amount: None,
                days: None,
                things: None,
                document,
            };
            if money > Fen::default() {
                budget.sources.push(FundingSource { amount: Some(money), ..blank.clone() });
            }
            if days > Workdays::default() {
                budget.sources.push(FundingSource { kind: FundingSourceKind::LevyLabour, days: Some(days), ..blank });
            }
        }
        budget
    }
}
