//! "We will do it": the sum and the county's thresholds choose a job's checks. See `docs/reference/procedure.md`.

use super::acceptance::{
    ACCEPTANCE_TEXT_CHARS_MAX, Acceptance, AcceptanceLevel, AcceptanceState, AcceptanceVerdict, BudgetLineWithActuals,
};
use super::doorstep::{HouseholdWorksJob, JOB_LINE_CHARS_MAX};
use super::procedure::split::are_within_cost_merge_window;
use super::project::{
    Budget, BudgetLine, BudgetResourceKind, ConstructionType, FundingSource, FundingSourceKind, Project, ProjectPlan,
    ProjectPurpose,
};
use crate::build::final_account::{FinalAccount, FinalAccountState};
use crate::build::project::ProjectState;
use crate::cash::bill::{Bill, BillSubjectKind};
use crate::decide::promise::{PromiseRefusal, validate_promised_day};
use crate::decide::resolution::Resolution;
use crate::id::{AcceptanceId, AccountId};
use crate::lifecycle::matter::Matter;
use crate::money::{Fen, sum_amounts};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::rules::thresholds::ProjectCostThresholds;
use crate::time::{Day, Timestamp};
use crate::{refusals, text};

refusals! {
    pub enum JobRefusal {
        CommitteeOnly => Forbidden("job-committee-only"),
        Amount { field: &'static str } => Invalid("refusal-doorstep-amount").field(*field),
        NoDay => Invalid("field-day-empty").field("due"),
        /// A job that costs nothing passes this and the next two.
        NeedsThresholds => Invalid("refusal-doorstep-closed").field("estimate"),
        NeedsTalk => Invalid("refusal-job-needs-talk").field("estimate"),
        NeedsVote { sum: Fen, cap: Fen } => Invalid("refusal-job-needs-vote").field("estimate").values(sum, cap),
        /// That the notes are right does not say that people want the job.
        Unconfirmed => Invalid("refusal-job-unconfirmed").field("is_agreed"),
        /// The resolution is not yet disclosed, or not yet in force.
        NeedsNotice => Conflict("refusal-job-needs-notice").field("estimate"),
        /// Calling voted works free would skip their acceptance.
        VotedSum { most: Fen } => Invalid("refusal-job-voted-sum").field("estimate").values(most),
        AboveVote { most: Fen } => Invalid("refusal-job-above-vote").field("amount").values(most),
    }
    wraps {
        Text(TextFieldError),
        Promise(PromiseRefusal),
    }
}

#[derive(Clone, Copy, Debug)]
pub struct JobForm<'a> {
    pub title: &'a str,
    pub doer: &'a str,
    pub due: Option<Day>,
    pub estimate: &'a str,
}

/// What, who, by when and how much. It is stored as a promise, a doorstep job or a project.
#[derive(Clone, Debug)]
pub struct Job {
    pub title: String,
    pub doer: String,
    pub due: Day,
    pub estimate: Fen,
}

impl JobForm<'_> {
    pub fn parse(&self, today: Day) -> Result<Job, Vec<JobRefusal>> {
        let mut faults = ValidationErrors::<JobRefusal>::default();
        let parse_line =
            |field, typed| text::parse_line(typed, JOB_LINE_CHARS_MAX).map_err(TextFieldError::for_field(field));

        let title = faults.take_value_or_add_error(parse_line("title", self.title));
        let doer = faults.take_value_or_add_error(parse_line("doer", self.doer));
        let due = faults.take_value_or_add_error(self.due.ok_or(JobRefusal::NoDay));
        let due = due.and_then(|due| faults.take_value_or_add_error(validate_promised_day(due, today)));
        let estimate = faults
            .take_value_or_add_error(Fen::parse_yuan(self.estimate).ok_or(JobRefusal::Amount { field: "estimate" }));

        faults.into_result((|| Some(Job { title: title?, doer: doer?, due: due?, estimate: estimate? }))())
    }
}

/// How far the residents have agreed to spend on a matter.
#[derive(Clone, Copy, Debug)]
pub enum Mandate {
    None,
    /// The two committees decided it, which the county allows up to a total for each quarter.
    Committees,
    Talk,
    /// `most` is the voted limit, if the resolution has one.
    Resolution {
        most: Option<Fen>,
        is_final: bool,
    },
}

impl Mandate {
    /// Only somebody who may plan projects carries out a resolution, or speaks for the two committees.
    pub const fn check_can_be_used(self, may_plan: bool) -> Result<(), JobRefusal> {
        if matches!(self, Self::Resolution { .. } | Self::Committees) && !may_plan {
            Err(JobRefusal::CommitteeOnly)
        } else {
            Ok(())
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JobRoad {
    Promise,
    Doorstep,
    SmallProject,
    /// A project with a full plan and all gates.
    LargeProject,
}

/// What a matter's doorstep jobs count towards its thresholds today. `bills` are those of the dropped ones.
pub fn sum_recent_jobs(jobs: &[HouseholdWorksJob], bills: &[Bill], rule: &ProjectCostThresholds, today: Day) -> Fen {
    let recent = jobs.iter().filter(|job| are_within_cost_merge_window(job.opened_on, today, rule));
    sum_amounts(recent.map(|job| job.sum_bills_if_dropped(bills).or(job.cost).unwrap_or(job.estimate)))
}

/// What a matter has cost so far. A checked account stands for its bills, and a bill for its job's typed cost.
pub fn sum_spent(accounts: &[FinalAccount], jobs: &[HouseholdWorksJob], bills: &[Bill]) -> Option<Fen> {
    let checked = || accounts.iter().filter(|account| account.state == FinalAccountState::Checked);

    let paid = bills
        .iter()
        .filter(|bill| checked().all(|account| Some(account.project) != bill.project))
        .filter_map(|bill| Some(bill.paid.as_ref()?.amount));

    let is_paid = |job: &HouseholdWorksJob| {
        bills.iter().any(|bill| bill.paid.is_some() && bill.subject == Some((BillSubjectKind::Job, job.id.uuid())))
    };
    let typed = jobs.iter().filter(|job| !is_paid(job)).filter_map(|job| job.cost);

    let costs: Vec<Fen> = checked().map(FinalAccount::total_spent).chain(paid).chain(typed).collect();
    (!costs.is_empty()).then(|| sum_amounts(costs))
}

/// `related` is the sum of the matter's other jobs.
pub fn choose_job_road(
    estimate: Fen,
    related: Fen,
    mandate: Mandate,
    rule: Option<&ProjectCostThresholds>,
) -> Result<JobRoad, JobRefusal> {
    let is_free = estimate == Fen::default();

    if let Mandate::Resolution { most, is_final } = mandate {
        // The voted sum sets the band, so a low estimate opens no shorter way.
        let sum = sum_amounts([estimate.max(most.unwrap_or_default()), related]);
        let ceiling = rule.and_then(|rule| [rule.township, rule.tender, rule.county].into_iter().flatten().min());
        return match most.filter(|most| *most > Fen::default()) {
            Some(most) if is_free => Err(JobRefusal::VotedSum { most }),
            _ if !is_free && ceiling.is_none_or(|ceiling| sum >= ceiling) => Ok(JobRoad::LargeProject),
            _ if !is_final => Err(JobRefusal::NeedsNotice),
            _ if is_free => Ok(JobRoad::Promise),
            _ => Ok(JobRoad::SmallProject),
        };
    }
    if is_free {
        return Ok(JobRoad::Promise);
    }

    let cap = rule.and_then(|rule| rule.doorstep).ok_or(JobRefusal::NeedsThresholds)?;
    let sum = sum_amounts([estimate, related]);
    match mandate {
        _ if sum > cap => Err(JobRefusal::NeedsVote { sum, cap }),
        Mandate::Talk | Mandate::Committees => Ok(JobRoad::Doorstep),
        _ => Err(JobRefusal::NeedsTalk),
    }
}

impl Job {
    pub fn to_plan(&self, resolution: &Resolution, spot: &str, nature: ConstructionType, today: Day) -> ProjectPlan {
        ProjectPlan {
            bare_title: self.title.clone(),
            what: resolution.bare_text.clone(),
            spot: spot.to_owned(),
            lead: self.doer.clone(),
            partners: None,
            nature,
            purpose: ProjectPurpose::Public,
            scale: self.title.clone(),
            from: today,
            until: self.due,
            upkeep: None,
            safety: None,
            result: None,
        }
    }

    pub fn to_budget(&self, source: FundingSourceKind) -> Budget {
        let amount = Some(self.estimate);
        Budget {
            lines: vec![BudgetLine {
                name: self.title.clone(),
                quantity: None,
                cover: BudgetResourceKind::Money,
                amount,
                days: None,
            }],
            sources: vec![FundingSource {
                kind: source,
                whose: None,
                amount,
                days: None,
                things: None,
                document: None,
            }],
        }
    }
}

/// What the report "done" says about a small project.
#[derive(Clone, Copy, Debug)]
pub struct SmallProjectReport<'a> {
    pub cost: &'a str,
    pub note: &'a str,
    /// Who looked at the finished work.
    pub members: &'a str,
    pub by: Option<AccountId>,
    pub on: Day,
}

impl Project {
    /// Publishes and begins a small project. Its keeper is named when it is done.
    #[must_use]
    pub fn begin_as_small_job(self, today: Day) -> Self {
        Self { state: ProjectState::Building, published_on: Some(today), begun_on: Some(today), ..self }
    }

    /// Whether one report can finish it. After a change order it may have several lines to measure.
    pub fn takes_small_report(&self, matter: &Matter) -> bool {
        let has_one_sum = matches!(self.budget.lines.as_slice(), [line] if line.cover == BudgetResourceKind::Money);
        matter.is_small && has_one_sum && matches!(self.state, ProjectState::Building | ProjectState::Built)
    }

    /// The acceptance that a second person must still confirm. `most` is the limit of the cost.
    pub fn prepare_acceptance(
        &self,
        report: &SmallProjectReport<'_>,
        most: Fen,
        id: AcceptanceId,
        now: Timestamp,
    ) -> Result<Acceptance, Vec<JobRefusal>> {
        let mut faults = ValidationErrors::<JobRefusal>::default();
        let parse_text = |field, typed| {
            text::parse_multiline_text(typed, ACCEPTANCE_TEXT_CHARS_MAX).map_err(TextFieldError::for_field(field))
        };

        let quality = faults.take_value_or_add_error(parse_text("note", report.note));
        let members = faults.take_value_or_add_error(parse_text("members", report.members));
        let amount =
            faults.take_value_or_add_error(Fen::parse_yuan(report.cost).ok_or(JobRefusal::Amount { field: "amount" }));
        if amount > Some(most) {
            faults.add(JobRefusal::AboveVote { most });
        }

        let measure = |planned: &BudgetLine| BudgetLineWithActuals {
            planned: planned.clone(),
            quantity: None,
            amount,
            days: None,
        };
        faults.into_result(quality.zip(members).map(|(quality, members)| Acceptance {
            id,
            project: self.id,
            matter: self.matter,
            level: AcceptanceLevel::Village,
            held_on: report.on,
            lines: self.budget.lines.iter().map(measure).collect(),
            quality,
            members,
            opinion: None,
            opinion_source: None,
            verdict: AcceptanceVerdict::Pass,
            papers: Vec::new(),
            state: AcceptanceState::Entered,
            entered_by: report.by,
            refused_because: None,
            passed_on: None,
            recorded_at: now,
            version: 1,
        }))
    }
}

/// Suggests a title: the first clause of what was agreed, since the rest usually gives the sum.
pub fn name_job(agreed: &str) -> &str {
    let clause = agreed.split(['，', '。', '；', ';']).next().unwrap_or(agreed);
    clause.split(", ").next().unwrap_or(clause).trim()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sum_and_the_mandate_choose_the_road() {
        let fen = Fen::new;
        let rule = ProjectCostThresholds {
            doorstep: Some(fen(30)),
            township: Some(fen(500)),
            county: None,
            tender: None,
            offers: 3,
            retention: None,
            together_days: 365,
            committee_quarter: None,
        };
        let voted = |most, is_final| Mandate::Resolution { most: Some(fen(most)), is_final };

        for (estimate, related, mandate, road) in [
            (0, 99, Mandate::None, Ok(JobRoad::Promise)),
            (1, 0, Mandate::None, Err(JobRefusal::NeedsTalk)),
            (30, 0, Mandate::Talk, Ok(JobRoad::Doorstep)),
            (20, 11, Mandate::Talk, Err(JobRefusal::NeedsVote { sum: fen(31), cap: fen(30) })),
            (50, 0, voted(50, false), Err(JobRefusal::NeedsNotice)),
            (499, 0, voted(499, true), Ok(JobRoad::SmallProject)),
            (480, 20, voted(480, true), Ok(JobRoad::LargeProject)),
            (10, 0, voted(500, true), Ok(JobRoad::LargeProject)),
            (0, 0, voted(500, true), Err(JobRefusal::VotedSum { most: fen(500) })),
        ] {
            assert_eq!(
                choose_job_road(fen(estimate), fen(related), mandate, Some(&rule)),
                road,
                "{estimate} {mandate:?}"
            );
        }
        assert_eq!(choose_job_road(fen(1), fen(0), Mandate::Talk, None), Err(JobRefusal::NeedsThresholds));
        assert_eq!(choose_job_road(fen(1), fen(0), voted(1, true), None), Ok(JobRoad::LargeProject));
    }
}
