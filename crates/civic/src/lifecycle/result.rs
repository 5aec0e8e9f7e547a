//! The result of a finished matter, whichever road it took. Boards, galleries, cases and reports all read it.
//! `docs/reference/results.md` says where each fact comes from.

use super::matter::{DecisionStageState, Matter};
use super::status::{CaveatWord, MatterStatus, StatusFacts};
use crate::build::doorstep::HouseholdWorksState;
use crate::build::project::{Project, ProjectState};
use crate::build::workday::Workdays;
use crate::decide::promise::source::PromiseSource;
use crate::decide::promise::{Promise, PromiseState};
use crate::id::{CaseId, OrganisationId};
use crate::intake::need::NeedOutcome;
use crate::money::Fen;
use crate::people::standing::StaffRole;
use crate::str_enum;
use crate::time::Day;

/// A facility takes the same name, and its limit is higher.
pub const RESULT_NAME_CHARS_MAX: usize = 30;

str_enum! {
    pub enum Outcome = "result-outcome" {
        Done = "done",
        /// All planned or promised work was stopped or given up, or the office said no in public.
        Failed = "failed",
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    pub outcome: Outcome,
    pub on: Day,
    /// Whether the office said no before any work was planned.
    pub is_refusal: bool,
}

impl StatusFacts {
    /// `None` while the matter is open. A private matter has no result.
    pub fn derive_ending(&self, matter: &Matter) -> Option<Ending> {
        if !matter.is_public() || matter.merged_into.is_some() {
            return None;
        }

        let work: Vec<&Promise> =
            self.promises.iter().filter(|promise| promise.is_work_of(matter, &self.needs)).collect();
        if matter.is_work_done() {
            let on = self.find_last_day_of_work(matter, &work);
            return Some(Ending { outcome: Outcome::Done, on, is_refusal: false });
        }

        let is_untouched = work.is_empty() && !self.projects.iter().any(Project::is_public);
        let day = if is_untouched { self.find_day_of_refusal(matter) } else { self.find_day_of_failure(&work) };
        day.map(|on| Ending { outcome: Outcome::Failed, on, is_refusal: is_untouched })
    }

    /// Whether somebody besides the doers said that the work is done, and nobody disputes it.
    pub fn is_confirmed(&self, matter: &Matter, ending: Ending, status: MatterStatus) -> bool {
        // Praise for an earlier job says nothing about a later one.
        let is_last = |ended: Option<Day>| ended >= Some(ending.on);
        let mut work = self.promises.iter().filter(|promise| promise.is_work_of(matter, &self.needs));

        let by_resident = work.any(|promise| promise.state == PromiseState::Confirmed && is_last(promise.ended));
        let by_supervision =
            self.jobs.iter().any(|job| job.state == HouseholdWorksState::Checked && is_last(job.ended_on));
        // Only works behind gates need an acceptance, which supervision or an office above confirms.
        let by_acceptance = !matter.is_small && self.list_projects_in(ProjectState::Accepted).next().is_some();
        let is_disputed = status.caveat.is_some_and(|caveat| caveat.word() == CaveatWord::Disputed);

        ending.outcome == Outcome::Done && !is_disputed && (by_resident || by_supervision || by_acceptance)
    }

    fn list_projects_in(&self, state: ProjectState) -> impl Iterator<Item = &Project> {
        self.projects.iter().filter(move |project| project.is_public() && project.state == state)
    }

    fn find_last_day_of_work(&self, matter: &Matter, work: &[&Promise]) -> Day {
        let accepted = self.list_projects_in(ProjectState::Accepted).filter_map(|project| project.ended_on).max();
        let kept = work.iter().filter(|promise| promise.is_fulfilled()).filter_map(|promise| promise.ended).max();

        // Behind gates the acceptance ends the work, even if the resolution's promise is ticked off later.
        let last_day = if matter.is_small { accepted.max(kept) } else { accepted.or(kept) };
        last_day.unwrap_or(matter.created)
    }

    /// A matter that people took up after the no is open.
    fn find_day_of_refusal(&self, matter: &Matter) -> Option<Day> {
        let is_at_rest = matches!(matter.plan, DecisionStageState::Answered | DecisionStageState::Closed);
        let is_refused = self.needs.iter().all(|need| need.is_public() && need.outcome() == Some(NeedOutcome::Refused));
        self.needs.iter().filter_map(|need| need.answered).max().filter(|_| is_at_rest && is_refused)
    }

    fn find_day_of_failure(&self, work: &[&Promise]) -> Option<Day> {
        let stopped = || self.list_projects_in(ProjectState::Stopped);
        let fell_with_project = |promise: &Promise| {
            stopped()
                .any(|project| project.resolution.is_some_and(|id| promise.source == PromiseSource::Resolution(id)))
        };

        let has_project =
            self.projects.iter().any(|project| project.is_public() && project.state != ProjectState::Stopped);
        let has_promise =
            work.iter().any(|promise| promise.is_fulfilled() || (promise.is_open() && !fell_with_project(promise)));
        if has_project || has_promise {
            return None;
        }

        let given_up =
            work.iter().filter(|promise| promise.state == PromiseState::GivenUp).filter_map(|promise| promise.ended);
        stopped().filter_map(|project| project.ended_on).chain(given_up).max()
    }
}

impl Matter {
    /// The name is asked once, and later changed only by a correction.
    #[must_use]
    pub fn with_result_name(&self, name: Option<String>) -> Self {
        Self { result_name: self.result_name.clone().or(name), ..self.clone() }
    }
}

/// Short names, as pages show them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResultPlace {
    pub township: Option<String>,
    pub village: Option<String>,
    /// The matter's own place, which can be one of the two above.
    pub own: String,
}

impl ResultPlace {
    /// The township and the village. Above the village, a hamlet's name says nothing.
    pub fn list_names(&self) -> Vec<&str> {
        let names: Vec<&str> = self.township.iter().chain(&self.village).map(String::as_str).collect();
        if names.is_empty() { vec![&self.own] } else { names }
    }
}

/// An organisation of the register. A typed name of a doer can be a person's, so results leave it out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedOrganisation {
    pub id: OrganisationId,
    pub name: String,
}

/// An organisation that let its name be shown, with its confirmed gifts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedGiver {
    pub name: String,
    pub money: Fen,
    /// Things and services, in the words of the gifts' book.
    pub in_kind: Vec<String>,
}

/// Confirmed sums only.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Funding {
    /// Gifts and levy payments.
    pub from_residents: Fen,
    pub from_organisations: Fen,
    pub awards: Fen,
    pub labour: Workdays,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Unjudged,
    /// A resident who raised the matter said that it is done.
    Confirmed,
    /// The latest survey that is large enough to publish.
    Surveyed {
        satisfied: i64,
        answers: i64,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublishedCase {
    pub id: CaseId,
    pub title: String,
    pub result: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatterResult {
    pub matter: Matter,
    pub outcome: Outcome,
    /// Whether it failed because the office said no, before any work was planned.
    pub is_refusal: bool,
    pub ended_on: Day,
    pub place: ResultPlace,
    /// The name that was typed for the thing, or else that of its project, facility or job. `None` if all repeat the title.
    pub thing: Option<String>,
    /// The size of the works or the report of the work. For a failure, the reason.
    pub account: Option<String>,
    /// They led or did the work, and stand in the order of their names.
    pub doers: Vec<NamedOrganisation>,
    pub advisers: Vec<NamedOrganisation>,
    /// The post that answered for the work.
    pub responsible_role: StaffRole,
    /// They keep the result up.
    pub keepers: Vec<NamedOrganisation>,
    /// In the order of their names, never by amount (limit E12).
    pub givers: Vec<NamedGiver>,
    /// The names under which public thanks are shown today. Their owners consented, and can withdraw.
    pub thanked: Vec<String>,
    pub cost: Option<Fen>,
    pub funding: Funding,
    /// The households that benefit.
    pub households: Option<i64>,
    pub verdict: Verdict,
    pub case: Option<PublishedCase>,
}

impl MatterResult {
    pub fn number(&self) -> String {
        self.matter.number.as_ref().map(ToString::to_string).unwrap_or_default()
    }

    /// The public title, which names the problem as it was first put.
    pub fn title(&self) -> &str {
        self.matter.title.as_deref().unwrap_or_default()
    }

    pub fn name(&self) -> &str {
        self.thing.as_deref().unwrap_or_else(|| self.title())
    }
}

/// Reads the count from a line such as 塘边12户. A line that says anything after its only number gives none.
pub fn parse_household_count(beneficiaries: &str) -> Option<i64> {
    let line = beneficiaries.trim_end_matches(['。', '.']);
    let counted = ["户", "户人家", "户村民", "户居民"].into_iter().find_map(|unit| line.strip_suffix(unit))?;
    let place = counted.trim_end_matches(|c: char| c.is_ascii_digit());

    // 3栋12户 has a count, but 3户和12户, 10-12户 and 约12户 have none.
    let is_plain =
        !place.contains('户') && !place.ends_with(['-', '~', '～', '—', '到', '至', '约', '近', '.', ',', '，', '、']);
    counted.strip_prefix(place).filter(|_| is_plain)?.parse().ok().filter(|count| *count > 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_count_of_households_is_read_only_from_a_plain_line() {
        for (line, count) in [("塘边12户", 12), ("42户人家。", 42), ("3栋24户居民", 24)] {
            assert_eq!(parse_household_count(line), Some(count), "{line}");
        }
        for line in ["王奶奶家", "3户和12户", "10-12户", "约12户", "12户和上学的孩子", "十二户", "0户", "1,200户"]
        {
            assert_eq!(parse_household_count(line), None, "{line}");
        }
    }
}
