//! Signed score sheets: a panel on finished works, a third party's report, and a selection round.

use crate::import::SHOW_WORDS;
use crate::import::compile;
use crate::refusal::SurveyRefusal;
use crate::survey::{Subject, SubjectState, Survey, SurveyStep, SurveyTemplate, parse_short_line, to_file};
use civic::build::project::Project;
use civic::decide::objection::{Objection, ObjectionOutcome, ObjectionTarget, ObjectionWindow};
use civic::id::{AccountId, Entropy, OrganisationId, PanelId};
use civic::time::Day;
use count::survey::scores::{self, EntryOutcome, SHEETS_MIN, ScoreSheet, ScoresInput, ScoresResult};
use regex::Regex;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::LazyLock;

const CRITERIA_MAX: usize = 10;
const JUDGES_MAX: usize = 60;
const ENTRIES_MAX: u16 = 400;
/// As long as a village's own postings hang.
const POSTING_DAYS: u16 = 15;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum JudgeIdentity {
    Account(AccountId),
    Organisation(OrganisationId),
    /// A drawn member, by the public number of a volunteer.
    PanelMember(i64),
    /// Has no account, and signs on paper.
    Paper,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Judge {
    pub identity: JudgeIdentity,
    pub name: String,
    /// Their random name in the recount file.
    pub letters: String,
    /// By the subject's position.
    pub sheets: BTreeMap<usize, ScoreSheet>,
    /// Whether somebody else typed the sheets from paper.
    pub is_typed: bool,
    /// The place of a judge's post. Their desk lists nothing from above it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub desk: Option<civic::id::PlaceId>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Jury {
    /// Each with its weight.
    pub criteria: Vec<(String, u32)>,
    pub bar: u32,
    pub places: Option<usize>,
    pub judges: Vec<Judge>,
    /// Of a selection: whether villages enter or townships, and their last day.
    pub is_for_villages: bool,
    pub entries_until: Option<Day>,
    pub posted_on: Option<Day>,
    /// Of works: the panel, and the builder if it has an account to answer with.
    pub panel: Option<PanelId>,
    pub builder: Option<OrganisationId>,
}

/// Reads a criterion and its weight from each line: `群众受益 40`, `1、群众受益（40分）`.
pub fn parse_criteria(typed: &str) -> Result<Vec<(String, u32)>, SurveyRefusal> {
    let mut criteria: Vec<(String, u32)> = Vec::new();
    for (line, text) in (1..).zip(typed.lines()).filter(|(_, text)| !text.trim().is_empty()) {
        let text = text.trim_end_matches(|c: char| c.is_whitespace() || "分%％)）;；。".contains(c));
        let name = text.trim_end_matches(|c: char| c.is_numeric() || ".-".contains(c));
        let weight =
            text.strip_prefix(name).and_then(|digits| civic::text::parse_count(digits, 100)).filter(|n| *n > 0);
        let name =
            parse_short_line(name.trim_end_matches(|c: char| c.is_whitespace() || "(（:：,，".contains(c)), "criteria")
                .ok();
        let is_new = |name: &String| criteria.len() < CRITERIA_MAX && criteria.iter().all(|(other, _)| other != name);
        criteria.push(name.filter(is_new).zip(weight).ok_or(SurveyRefusal::Criterion { line })?);
        if SHOW_WORDS.split(' ').any(|word| text.to_lowercase().replace(' ', "").contains(word)) {
            return Err(SurveyRefusal::ShowCriterion { line });
        }
    }
    match criteria.iter().map(|(_, weight)| i64::from(*weight)).sum() {
        100 => Ok(criteria),
        sum => Err(SurveyRefusal::Weights { sum }),
    }
}

/// Whether a public reason gives a score or a place in an order (limit AF7).
pub fn names_score_or_place(text: &str) -> bool {
    static PATTERN: LazyLock<Regex> = LazyLock::new(|| {
        compile(
            "第[一二三四五六七八九十0-9０-９]+[名位]|[县镇乡列居]第[一二三1-3]|全[县镇乡]最|落选|次之|排名|名次|倒数|垫底|榜首|得分|总分|最[高低]分|[0-9０-９] ?分([^钟地]|$)",
        )
    });
    PATTERN.is_match(text)
}

/// Two random letters that are not taken.
fn draw_letters<'t>(taken: impl Iterator<Item = &'t String> + Clone, chance: &mut dyn Entropy) -> String {
    let all = ('A'..='Z').flat_map(|first| ('A'..='Z').map(move |second| format!("{first}{second}")));
    all.filter(|letters| taken.clone().all(|own| own != letters)).min_by_key(|_| chance.salt()).unwrap_or_default()
}

impl Jury {
    pub(crate) fn describe_plan(&self) -> serde_json::Value {
        let judges: Vec<&String> = self.judges.iter().map(|one| &one.name).collect();
        serde_json::json!({ "criteria": self.criteria, "bar": self.bar, "places": self.places, "judges": judges, "entries_until": self.entries_until })
    }

    /// The complete sheets on a subject, sorted so that their order names no judge.
    pub fn list_marks(&self, subject: usize) -> Vec<Vec<u8>> {
        let mut all: Vec<Vec<u8>> =
            self.judges.iter().filter_map(|one| one.sheets.get(&subject)?.complete_marks()).collect();
        all.sort_unstable();
        all
    }
}

impl Survey {
    pub fn jury(&self) -> Result<&Jury, SurveyRefusal> {
        self.details.jury.as_ref().ok_or(SurveyRefusal::WrongStep)
    }

    /// Fixes criteria, bar and judges, and opens the survey.
    pub fn open_with_jury(
        mut self,
        mut jury: Jury,
        judges: &[(JudgeIdentity, String)],
        lot_method: &str,
        chance: &mut dyn Entropy,
    ) -> Result<Self, SurveyRefusal> {
        let allowed = if self.template == SurveyTemplate::ThirdParty { 1..=1 } else { SHEETS_MIN..=JUDGES_MAX };
        for (identity, name) in judges.iter().take(JUDGES_MAX) {
            if jury.judges.iter().all(|other| {
                if *identity == JudgeIdentity::Paper { other.name != *name } else { other.identity != *identity }
            }) {
                let letters = draw_letters(jury.judges.iter().map(|one| &one.letters), chance);
                jury.judges.push(Judge {
                    identity: *identity,
                    name: name.clone(),
                    desk: None,
                    letters,
                    sheets: BTreeMap::new(),
                    is_typed: false,
                });
            }
        }
        if !allowed.contains(&judges.len()) || jury.judges.len() < judges.len() {
            return Err(SurveyRefusal::Judges);
        }
        if jury.entries_until.is_some_and(|last| last <= self.from || last >= self.until) {
            return Err(SurveyRefusal::EntryDays);
        }
        if jury.places.is_some() {
            self.details.lot_method = parse_short_line(lot_method, "lot_method")?;
        }
        self.details.jury = Some(jury);
        self.open()
    }

    /// Adds a place's one entry, or replaces it.
    pub fn enter(mut self, entry: Subject, today: Day, chance: &mut dyn Entropy) -> Result<Self, SurveyRefusal> {
        self.on(today).check_step(SurveyStep::Enter)?;
        self.subjects.retain(|other| other.place != entry.place);
        if self.subjects.len() >= ENTRIES_MAX.into() {
            return Err(SurveyRefusal::Full { max: ENTRIES_MAX.into() });
        }
        let letters = draw_letters(self.subjects.iter().map(|one| &one.letters), chance);
        self.subjects.push(Subject { state: SubjectState::Entered, letters, ..entry });
        Ok(self)
    }

    /// Judging begins when the entries are complete.
    pub fn first_judging_day(&self) -> Day {
        self.details.jury.as_ref().and_then(|it| it.entries_until).map_or(self.from, |last| last.plus_days(1))
    }

    /// Paper is accepted until the count.
    pub fn check_accepts_marks(&self, is_typed: bool, today: Day) -> Result<(), SurveyRefusal> {
        self.on(today).check_step(if is_typed { SurveyStep::TypeMarks } else { SurveyStep::Mark })
    }

    /// Each subject has one note, which nobody rewrites.
    pub fn record_site_visit(
        mut self,
        subject: usize,
        visit: (Day, String),
        today: Day,
    ) -> Result<Self, SurveyRefusal> {
        self.check_accepts_marks(true, today)?;
        self.subjects.get_mut(subject).filter(|one| one.visit.is_none()).ok_or(SurveyRefusal::WrongStep)?.visit =
            Some(visit);
        Ok(self)
    }

    /// A judge may change marks until the last day, but cannot take back a declared interest. Paper never replaces their own sheet.
    pub fn record_sheet(
        mut self,
        (judge, subject): (usize, usize),
        sheet: ScoreSheet,
        is_typed: bool,
        today: Day,
    ) -> Result<Self, SurveyRefusal> {
        self.check_accepts_marks(is_typed, today)?;
        let is_unseen = self.subjects.get(subject).ok_or(SurveyRefusal::WrongStep)?.visit.is_none();
        let own = self.details.jury.as_mut().and_then(|it| it.judges.get_mut(judge)).ok_or(SurveyRefusal::WrongStep)?;
        if sheet != ScoreSheet::StandsBack && own.sheets.get(&subject) == Some(&ScoreSheet::StandsBack) && !own.is_typed
        {
            return Err(SurveyRefusal::StandsBack);
        }
        if sheet != ScoreSheet::StandsBack && is_unseen && self.template == SurveyTemplate::Selection {
            return Err(SurveyRefusal::NotVisited);
        }
        if is_typed && !own.is_typed && !own.sheets.is_empty() {
            return Err(SurveyRefusal::Answered);
        }
        let keeps = |old: &[Option<_>]| match &sheet {
            ScoreSheet::Marks(new) => {
                old.contains(&None) && old.iter().zip(new).all(|(old, new)| old.is_none() || old == new)
            }
            ScoreSheet::StandsBack => false,
        };
        if is_typed && matches!(own.sheets.get(&subject), Some(ScoreSheet::Marks(old)) if !keeps(old)) {
            return Err(SurveyRefusal::Typed);
        }
        own.is_typed = is_typed;
        own.sheets.insert(subject, sheet);
        Ok(self)
    }

    fn build_scores_input(&self) -> Result<ScoresInput, SurveyRefusal> {
        let jury = self.jury()?;
        // Who stood back from which entry would tell the names behind both letters, so it looks like any missing sheet.
        let list_sheets = |at: usize| {
            jury.judges.iter().map(move |one| {
                (one.letters.clone(), one.sheets.get(&at).filter(|it| it.complete_marks().is_some()).cloned())
            })
        };
        Ok(ScoresInput {
            weights: jury.criteria.iter().map(|(_, weight)| *weight).collect(),
            bar: jury.bar,
            places: jury.places,
            book: self.details.plan_digest.clone(),
            text: self.details.lot_text.clone(),
            sheets: self
                .subjects
                .iter()
                .enumerate()
                .map(|(at, one)| (one.letters.clone(), list_sheets(at).collect()))
                .collect(),
        })
    }

    /// What `count scores` reads. `None` before the count, and where one or two panel members would stand alone.
    pub fn find_scores_input(&self) -> Option<ScoresInput> {
        let is_public =
            self.template == SurveyTemplate::Selection || self.jury().ok()?.list_marks(0).len() >= SHEETS_MIN;
        self.outcome.as_ref().filter(|_| is_public).and_then(|_| self.build_scores_input().ok())
    }

    /// Judges and chosen entries have public names. So one missing sheet, or a lone chosen entry, tells whose the letters are.
    pub fn would_marks_name_an_entry(&self) -> bool {
        let (Ok(jury), Some(result), SurveyTemplate::Selection) = (self.jury(), self.compute_scores(), self.template)
        else {
            return false;
        };
        let is_uneven = jury.judges.iter().any(|one| {
            (1..self.subjects.len()).contains(&one.sheets.values().filter_map(ScoreSheet::complete_marks).count())
        });
        is_uneven || result.entries.values().filter(|one| one.outcome == EntryOutcome::Chosen).count() == 1
    }

    pub fn compute_scores(&self) -> Option<ScoresResult> {
        scores::count_scores(&self.find_scores_input()?).ok()
    }

    /// Counts after the last day. Only a tie needs `lot_text`.
    pub fn count_sheets(mut self, lot_text: &str, today: Day) -> Result<Self, SurveyRefusal> {
        self.on(today).check_step(SurveyStep::Count)?;
        if self.template == SurveyTemplate::ThirdParty {
            return Err(SurveyRefusal::WrongStep);
        }
        if !lot_text.trim().is_empty() {
            self.details.lot_text = parse_short_line(lot_text, "lot_text")?;
        }
        let input = self.build_scores_input()?;
        scores::count_scores(&input).map_err(|_| SurveyRefusal::Tie)?;
        Ok(self.close_with_file(&to_file(&input), today))
    }

    /// A third party's report is public as soon as it is signed, so the host cannot hold it back.
    pub fn sign_report(
        self,
        sheet: ScoreSheet,
        visit: (Day, String),
        finding: &str,
        today: Day,
    ) -> Result<Self, SurveyRefusal> {
        let mut signed = self.record_sheet((0, 0), sheet, false, today)?.record_site_visit(0, visit, today)?;
        signed.subjects.iter_mut().for_each(|one| finding.clone_into(&mut one.description));
        let file = to_file(&signed.build_scores_input()?);
        Ok(signed.close_with_file(&file, today))
    }

    /// The positions of the chosen entries that are not posted yet.
    pub fn list_entries_to_post(&self) -> Vec<usize> {
        let result = self.compute_scores().map(|it| it.entries).unwrap_or_default();
        let is_chosen = |one: &Subject| {
            one.state == SubjectState::Entered
                && result.get(&one.letters).is_some_and(|it| it.outcome == EntryOutcome::Chosen)
        };
        self.subjects.iter().enumerate().filter(|(_, one)| is_chosen(one)).map(|(at, _)| at).collect()
    }

    /// Posts all chosen entries, each with its reason.
    pub fn post_chosen(mut self, reasons: &BTreeMap<usize, String>, today: Day) -> Result<Self, SurveyRefusal> {
        let is_complete = !reasons.is_empty() && reasons.keys().copied().eq(self.list_entries_to_post());
        self.details.jury.as_mut().filter(|_| is_complete).ok_or(SurveyRefusal::WrongStep)?.posted_on = Some(today);
        for (at, one) in self.subjects.iter_mut().enumerate().filter(|(at, _)| reasons.contains_key(at)) {
            (one.state, one.reply) = (SubjectState::Chosen, reasons.get(&at).cloned());
        }
        Ok(self)
    }

    pub fn objection_period(&self) -> Option<ObjectionWindow> {
        let posted_on = self.details.jury.as_ref()?.posted_on?;
        Some(ObjectionWindow {
            what: ObjectionTarget::Selection(self.id),
            matter: None,
            posted_on,
            until: posted_on.period_end(POSTING_DAYS),
        })
    }

    pub fn awaits_confirmation(&self) -> bool {
        self.subjects.iter().any(|one| one.state == SubjectState::Chosen)
    }

    /// Makes the posted entries their places' brands, except those in `struck`. Nobody moves up.
    pub fn confirm_brands(
        mut self,
        struck: &[usize],
        objections: &[Objection],
        today: Day,
    ) -> Result<Self, SurveyRefusal> {
        let until =
            self.objection_period().filter(|_| self.awaits_confirmation()).ok_or(SurveyRefusal::WrongStep)?.until;
        if today <= until {
            return Err(SurveyRefusal::Posted { until });
        }
        if objections.iter().any(|one| one.outcome.is_none()) {
            return Err(SurveyRefusal::ObjectionsOpen);
        }
        for (at, one) in self.subjects.iter_mut().enumerate().filter(|(_, one)| one.state == SubjectState::Chosen) {
            one.state = if struck.contains(&at) { SubjectState::Struck } else { SubjectState::Brand };
        }
        let upheld: i64 = objections.iter().map(|one| i64::from(one.outcome == Some(ObjectionOutcome::Changed))).sum();
        let struck: i64 = self.subjects.iter().map(|one| i64::from(one.state == SubjectState::Struck)).sum();
        if (upheld.min(1)..=upheld).contains(&struck) { Ok(self) } else { Err(SurveyRefusal::Struck { upheld }) }
    }
}

/// Finds why a matter cannot be judged yet. A third party may judge works that still run.
pub fn find_obstacle_to_judging(
    template: SurveyTemplate,
    projects: &[Project],
    has_judges: bool,
) -> Option<SurveyRefusal> {
    if template == SurveyTemplate::ThirdParty {
        return (!has_judges).then_some(SurveyRefusal::NoThirdParty);
    }
    if projects.iter().all(|project| project.built_on.is_none()) {
        return Some(SurveyRefusal::WorksUnfinished);
    }
    (!has_judges).then_some(SurveyRefusal::NoPanel)
}
