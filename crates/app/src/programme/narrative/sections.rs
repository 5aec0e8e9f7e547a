//! The sentences that stand around the ticked paragraphs. Figures without a sentence stand only in the table.

use super::{Paragraph, Phrase, Writer};
use crate::Result;
use crate::programme::report::{format_amount, format_clause, name_kind, tell_sentence};
use AnnualReportSection as S;
use Measure as M;
use civic::id::{PlaceId, ProgrammeId};
use civic::lifecycle::result::Outcome;
use civic::money::Fen;
use civic::programme::annual_report::{AnnualReportSection, Measure};
use civic::programme::narrative::ReportItem;
use civic::programme::work_plan::Task;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use store::RowWithExtraColumn;
use store::programme::annual_report::list_ledger;
use store::programme::report_choices::ReportChoices;

const PROGRAMMES_NAMED_MAX: u32 = 3;
const KINDS_NAMED_MAX: usize = 3;
const SUBJECTS_NAMED_MAX: usize = 5;
/// Tasks and brands are named all or not at all, because the first few would say nothing about the rest.
const TASKS_NAMED_MAX: usize = 8;
const BRANDS_NAMED_MAX: usize = 30;
const LEDGER_ROWS_READ_MAX: u32 = 1000;

/// The heads under which problems are told. A problem that is added to the measures stands under the second.
const PROBLEM_HEADS: [&str; 5] = ["answers", "delivery", "upkeep", "consensus", "coverage"];

const fn find_problem_head(measure: Measure) -> &'static str {
    match measure {
        M::UnansweredNeeds | M::UnsortedNeeds | M::WaitingProposals | M::UnansweredAdvice => "answers",
        M::UnmendedFaults => "upkeep",
        M::SplitConversations | M::PanelDifferences => "consensus",
        M::CoverageGaps => "coverage",
        _ => "delivery",
    }
}

impl Writer<'_, '_> {
    /// The most frequent first.
    fn list_kinds(&self, measure: Measure) -> Vec<(String, i64)> {
        let counted =
            self.report.figures.iter().filter(|counted| counted.figure == measure).flat_map(|counted| &counted.kinds);
        let name = |kind: &str| {
            let in_prose =
                self.w.try_translate(&format!("annual-activity-{kind}")).filter(|_| measure == M::Activities);
            in_prose.or_else(|| name_kind(measure, kind, self.w))
        };

        let mut kinds: Vec<_> = counted.filter_map(|(kind, n)| Some((name(kind)?, *n))).collect();
        kinds.sort_by_key(|(_, n)| std::cmp::Reverse(*n));
        kinds
    }

    /// Empty for a zero, unless it is a part of something that is told.
    fn clause(&self, measure: Measure) -> String {
        let n = self.report.count(measure);
        if n == 0 {
            let has_whole = measure.whole().is_some_and(|whole| self.report.count(whole) > 0);
            return if has_whole { format_clause(measure, 0, self.w) } else { String::new() };
        }

        let key = format!("annual-tell-{}", measure.as_str());
        if !self.w.words.has_key(self.w.lang, &key) {
            return format_clause(measure, n, self.w);
        }
        let kinds: Vec<_> = self.list_kinds(measure).into_iter().map(|(name, _)| name).take(KINDS_NAMED_MAX).collect();
        self.say(&key, &[("n", &format_amount(measure, n, self.w)), ("kinds", &self.w.join_names(&kinds))])
    }

    /// A sentence that begins with `lead`, or nothing if none of its figures has anything to tell.
    fn tell(&self, lead: &str, measures: &[Measure]) -> String {
        let clauses: Vec<_> = measures.iter().map(|measure| self.clause(*measure)).collect();
        if clauses.iter().all(String::is_empty) {
            return String::new();
        }
        self.sentence(&[vec![self.w.t(lead)], clauses].concat())
    }

    pub(super) fn tell_summary(&mut self, name: &str) -> Result<String> {
        let mut programmes = Vec::new();
        for record in self.list_records(M::Programmes, PROGRAMMES_NAMED_MAX)? {
            let programme = self.tx.get(ProgrammeId::from(record.id))?;
            programmes.push(self.quote(programme.place, &programme.name));
        }
        programmes.dedup();

        let effects = match self.report.count(M::Results) {
            n if n > 0 && self.report.organisation.is_some() => {
                let spent = Fen::new(self.report.count(M::Spent));
                [
                    self.w.t1("annual-deed-result", "n", n),
                    self.clause(M::ConfirmedResults),
                    self.tell_money("annual-spent-by-all", spent),
                ]
            }
            _ => [M::Results, M::ConfirmedResults, M::Spent].map(|measure| self.clause(measure)),
        };
        if programmes.is_empty() && effects.iter().all(String::is_empty) {
            return Ok(String::new());
        }

        let until = self.report.until;
        let year = until.year().to_string();
        let period = match until.month() {
            12 => self.w.t1("annual-whole-year", "year", year),
            month => self.w.t2("annual-first-months", "year", year, "month", i64::from(month)),
        };
        let key = if programmes.is_empty() { "annual-summary" } else { "annual-summary-programme" };
        let lead = self.say(key, &[("period", &period), ("name", name), ("list", &self.join_quoted(&programmes))]);
        Ok(self.sentence(&[&[lead], effects.as_slice()].concat()))
    }

    /// The tasks that a figure counts, by deadline, each with its programme's place. Empty if they are too many to name.
    fn list_tasks(&mut self, measure: Measure) -> Result<Vec<(Task, PlaceId)>> {
        let mut ledger = list_ledger(self.tx, self.report.id, LEDGER_ROWS_READ_MAX)?;
        ledger.retain(|RowWithExtraColumn(_, figure)| figure == measure.as_str());
        if ledger.len() > TASKS_NAMED_MAX {
            return Ok(Vec::new());
        }

        let mut tasks = Vec::new();
        for RowWithExtraColumn(task, _) in ledger {
            let place = self.tx.get(task.programme)?.place;
            tasks.push((task, place));
        }
        Ok(tasks)
    }

    fn quote_goals(&mut self, measure: Measure) -> Result<Vec<String>> {
        let tasks = self.list_tasks(measure)?;
        Ok(tasks.iter().map(|(task, place)| self.quote(*place, &task.goal)).collect())
    }

    fn tell_dropped_tasks(&mut self) -> Result<String> {
        let mut text = String::new();
        for (task, place) in self.list_tasks(M::DroppedTasks)? {
            let goal = self.quote(place, &task.goal);
            let reason = self.quote(place, task.reason.as_deref().unwrap_or_default());
            text += &self.sentence(&[self.say("annual-task-dropped", &[("goal", &goal), ("reason", &reason)])]);
        }
        Ok(text)
    }

    fn tell_tasks(&mut self) -> Result<String> {
        let done = self.report.count(M::TasksDone);
        if done == 0 {
            return Ok(String::new());
        }

        let all = done + self.report.count(M::DroppedTasks) + self.report.count(M::OpenTasks);
        let goals = self.quote_goals(M::TasksDone)?;
        let named = goals.first().map(|_| self.w.t1("annual-tasks-named", "list", self.join_quoted(&goals)));
        Ok(self.sentence(&[self.w.t2("annual-tasks", "all", all, "n", done), named.unwrap_or_default()]))
    }

    fn tell_organisation(&mut self, choices: &ReportChoices) -> Result<Vec<Paragraph>> {
        let deeds = self.list_deeds()?;
        let network =
            self.tell("annual-lead-network", &[M::Branches, M::ActiveBranches, M::CoverageNeeded, M::CoverageMet]);
        let own_work = self.tell_tasks()? + &network;

        // An organisation's sentence counts its activities.
        let activities = if self.report.organisation.is_some() {
            String::new()
        } else {
            self.tell("annual-lead-activities", &[M::Activities])
        };
        let mut paragraphs: Vec<Paragraph> =
            vec![own_work.into(), (activities + &self.tell_associations(&deeds)).into()];
        paragraphs.extend(self.tell_kept_promises(&deeds).into_iter().map(Paragraph::from));

        for listed in &choices.bases {
            if self.is_ticked(ReportItem::Base(listed.base.id)) {
                paragraphs.push(self.tell_base(listed));
            }
        }
        Ok(paragraphs)
    }

    fn tell_needs(&self) -> String {
        // A subject that came up once is not among those raised most.
        let frequent = self.list_kinds(M::Matters).into_iter().filter(|(_, n)| *n > 1).take(SUBJECTS_NAMED_MAX);
        let subjects: Vec<_> =
            frequent.map(|(name, n)| self.w.t2("annual-subject-count", "name", name, "n", n)).collect();
        let most = subjects.first().map(|_| self.w.t1("annual-subjects-most", "list", self.w.join_names(&subjects)));

        self.tell("annual-lead-needs", &[M::Needs, M::Matters, M::MattersAnswered]) + &self.sentence(most.as_slice())
    }

    fn tell_deciding(&mut self) -> Result<Vec<Paragraph>> {
        let talks = self.tell("annual-lead-talks", &[M::Talks, M::Resolutions, M::DecideHouseholds]);
        let advice = self.tell("annual-lead-advice", &[M::Proposals, M::PanelAdvice, M::AdvisedOptions]);

        let mut paragraphs = vec![[self.tell_needs(), talks, advice].concat().into()];
        paragraphs.extend(self.tell_surveys()?);
        Ok(paragraphs)
    }

    /// Where the results lie, and what most are about.
    fn tell_spread(&self, choices: &ReportChoices) -> String {
        let done: Vec<_> = choices.results.iter().filter(|choice| choice.outcome == Outcome::Done).collect();
        let places: BTreeSet<_> = done.iter().filter_map(|choice| choice.village).collect();
        if places.len() < 2 || usize::try_from(self.report.count(M::Results)) != Ok(done.len()) {
            return String::new();
        }

        let mut counts = BTreeMap::new();
        for category in done.iter().filter_map(|choice| choice.category) {
            *counts.entry(category).or_insert(0_usize) += 1;
        }
        let mut frequent: Vec<_> = counts.into_iter().filter(|(_, n)| *n > 1).collect();
        frequent.sort_by_key(|(_, n)| std::cmp::Reverse(*n));

        let names: Vec<_> =
            frequent.iter().take(KINDS_NAMED_MAX).map(|(category, _)| self.w.enum_label(*category)).collect();
        let most = names.first().map(|_| self.w.t1("annual-spread-categories", "list", self.join_quoted(&names)));
        self.sentence(&[
            self.w.t2("annual-spread", "n", done.len(), "villages", places.len()),
            most.unwrap_or_default(),
        ])
    }

    fn tell_building(&mut self, choices: &ReportChoices) -> Result<Vec<Paragraph>> {
        let deeds = self.list_deeds()?;
        let sums = [
            self.tell_spread(choices),
            self.tell("annual-lead-projects", &[M::Projects, M::ProjectsAccepted]),
            self.tell(
                "annual-lead-funding",
                &[M::GivenMoney, M::GivenLabour, M::LeviedMoney, M::LeviedLabour, M::Awards],
            ),
            self.tell_other_gifts(&deeds)?,
            self.tell("annual-lead-matches", &[M::Agreements]),
        ];

        let mut paragraphs = vec![sums.concat().into()];
        paragraphs.extend(self.tell_results(choices, Outcome::Done)?);
        Ok(paragraphs)
    }

    fn tell_evaluating(&mut self, choices: &ReportChoices) -> Result<Vec<Paragraph>> {
        let mut text = self.tell("annual-lead-evaluate", &[M::Satisfaction, M::SatisfactionAnswers]);

        // Every brand is named, so that a tick sets no place above another (limit AF7).
        if choices.brands.iter().any(|brand| !self.is_ticked(brand.told())) {
            let named = choices.brands.iter().filter(|_| choices.brands.len() <= BRANDS_NAMED_MAX);
            let names: Vec<_> = named.map(|brand| self.name_brand(brand)).collect();
            let list = names.first().map(|_| self.w.t1("annual-brands-named", "list", self.w.join_names(&names)));
            text += &self.sentence(&[self.w.t1("annual-brands", "n", choices.brands.len()), list.unwrap_or_default()]);
        }

        let mut paragraphs = vec![text.into()];
        for brand in &choices.brands {
            if self.is_ticked(brand.told()) {
                paragraphs.push(self.tell_brand(brand)?);
            }
        }
        Ok(paragraphs)
    }

    /// No tick reaches these sentences.
    fn tell_problems(&mut self, choices: &ReportChoices) -> Result<Vec<Paragraph>> {
        let mut paragraphs = Vec::new();
        let mut nth = 0_usize;

        for head in PROBLEM_HEADS {
            let problems = Measure::list_reported().filter(|measure| S::Problems.tells(*measure));
            let measures: Vec<_> = problems.filter(|measure| find_problem_head(*measure) == head).collect();
            let mut figures = self.report.figures.clone();
            figures.retain(|counted| counted.n != 0);
            let spans = tell_sentence(&measures, &figures, "", self.w);
            if spans.is_empty() {
                continue;
            }

            nth += 1;
            let lead = self.w.t2("annual-point", "n", nth, "text", self.w.t(&format!("annual-problem-{head}")));
            let phrases = spans.into_iter().map(|span| Phrase::link_figure(self.report, span));
            paragraphs.push(Paragraph {
                phrases: [self.sentence(&[lead]).into()].into_iter().chain(phrases).collect(),
                ..Paragraph::default()
            });

            if measures.contains(&M::Failures) {
                paragraphs.push(self.tell_dropped_tasks()?.into());
                paragraphs.extend(self.tell_results(choices, Outcome::Failed)?);
            }
        }
        Ok(paragraphs)
    }

    fn tell_next_steps(&mut self) -> Result<String> {
        let goals = self.quote_goals(M::OpenTasks)?;
        if goals.is_empty() {
            return Ok(self.sentence(&[self.clause(M::OpenTasks)]));
        }
        Ok(self.sentence(&[self.w.t2(
            "annual-open-tasks",
            "n",
            goals.len(),
            "list",
            goals.join(&self.w.t("annual-semicolon")),
        )]))
    }

    pub(super) fn tell_section(
        &mut self,
        section: AnnualReportSection,
        choices: &ReportChoices,
    ) -> Result<Vec<Paragraph>> {
        let text = match section {
            S::Organisation => return self.tell_organisation(choices),
            S::Decide => return self.tell_deciding(),
            S::Build => return self.tell_building(choices),
            S::Evaluate => return self.tell_evaluating(choices),
            S::Problems => return self.tell_problems(choices),
            S::Manage => {
                self.tell("annual-lead-upkeep", &[M::Facilities, M::ManageHouseholds])
                    + &self.tell("annual-lead-faults", &[M::Faults, M::FaultsMended])
            }
            S::Share => {
                self.tell("annual-lead-share", &[M::ShareHouseholds, M::Jobs])
                    + &self.tell("annual-lead-cases", &[M::Cases])
            }
            S::NextSteps => self.tell_next_steps()?,
        };
        Ok(vec![text.into()])
    }
}
