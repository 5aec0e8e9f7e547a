//! The running sums of a secret survey, and what remains of them after the count.
//!
//! No sheet is kept, because four harmless answers single out many households.

use crate::answer::{Answer, AnswerState, REMARK_CHARS_MAX};
use crate::questionnaire::{Question, QuestionKind, Questionnaire};
use crate::refusal::SurveyRefusal;
use crate::survey::{Survey, SurveyOutcome, SurveyState, SurveyStep, SurveyTemplate, digest_file, to_file};
use civic::id::{Entropy, PlaceId};
use civic::time::Day;
use count::survey::shares::{self, ANSWERS_MIN, AreaResponse, Coverage, QuestionSums, SurveyInput, SurveyResult};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Remarks wait among this many, and a random half leaves. A row of their own would share its transaction with who took part.
const REMARK_POOL_SIZE: usize = 60;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoxCounts {
    pub valid: u32,
    pub boxes: Vec<u32>,
}

/// A free answer with the position of its question.
pub type Remark = (usize, String);

/// The sums of some sheets of one area.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerSums {
    pub sheets: u32,
    /// By `make_counter_key`.
    pub counters: BTreeMap<String, BoxCounts>,
    /// By the question's position.
    pub not_asked: BTreeMap<usize, u32>,
    pub invalid: BTreeMap<usize, u32>,
    pub remarks: Vec<Remark>,
}

/// How visits ended. No household's own outcome is kept.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Fieldwork {
    pub handed_out: u32,
    pub refused: u32,
    pub absent: u32,
    pub vanished: u32,
    /// Sheets from paper, and from a visitor's phone.
    pub paper: u32,
    pub at_door: u32,
    /// Households that a visitor without a network reached after they were done, or that answered after a dispute.
    pub twice: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AreaTally {
    pub sums: AnswerSums,
    pub fieldwork: Fieldwork,
}

/// One row holds all of it, so that no transaction id tells which counter an answer raised.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub areas: BTreeMap<usize, AreaTally>,
    /// The part of the sums that came from paper, in a survey without a frozen roll. No household stands behind those sheets.
    #[serde(default)]
    pub loose_paper: AnswerSums,
    /// Sorted, so that their order tells nothing.
    pub remarks: Vec<PooledRemark>,
    #[serde(default)]
    pub villages: BTreeMap<PlaceId, VillageReturns>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PooledRemark {
    pub question: usize,
    pub words: String,
    /// A tally from before schema 0474 holds only the first two, as an array.
    #[serde(default)]
    pub village: Option<PlaceId>,
    #[serde(default)]
    pub by_phone: bool,
}

/// No page shows these, and the count deletes them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct VillageReturns {
    pub sheets: u32,
    pub by_phone: u32,
    pub handed_out: u32,
    pub paper: u32,
}

/// Where some sheets come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    pub area: usize,
    /// Set if all are from one village, in a survey of several.
    pub village: Option<PlaceId>,
}

impl From<usize> for Origin {
    fn from(area: usize) -> Self {
        Self { area, village: None }
    }
}

/// All that remains after the count.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublishedSums {
    pub input: SurveyInput,
    /// For each published area, the codes of the planned ones from which its sheets came.
    pub areas: Vec<Vec<String>>,
    /// Not asked, blank and invalid, by the position of each question that is shown in full.
    pub unanswered: BTreeMap<usize, [u32; 3]>,
    pub fieldwork: Fieldwork,
}

/// A filtered question counts as one question for each set of options that it offered: `fix:1:2`.
fn make_counter_key(question: &Question, offered: &[usize]) -> String {
    offered
        .iter()
        .filter(|_| question.filter.is_some())
        .fold(question.name.clone(), |key, at| format!("{key}:{}", at + 1))
}

impl Questionnaire {
    /// Finds the question of a counter with its position, and the numbers (from 1) of the boxes that it offered.
    pub fn find_by_counter_key(&self, key: &str) -> Option<(usize, &Question, Vec<usize>)> {
        let mut parts = key.split(':');
        let name = parts.next()?;
        let (at, one) = self.questions.iter().enumerate().find(|(_, one)| one.name == name)?;
        let offered: Vec<usize> = parts
            .map(|n| n.parse().ok().filter(|n| (1..=one.count_boxes()).contains(n) && one.filter.is_some()))
            .collect::<Option<_>>()?;
        Some((at, one, if offered.is_empty() { (1..=one.count_boxes()).collect() } else { offered }))
    }
}

impl Fieldwork {
    pub const fn add(&mut self, more: &Self) {
        self.handed_out += more.handed_out;
        self.refused += more.refused;
        self.absent += more.absent;
        self.vanished += more.vanished;
        self.paper += more.paper;
        self.at_door += more.at_door;
        self.twice += more.twice;
    }
}

impl AnswerSums {
    pub fn add_sheet(&mut self, questionnaire: &Questionnaire, answers: &[Answer]) {
        self.sheets += 1;
        self.add_answers(questionnaire, answers, |_| true);
    }

    pub(crate) fn add_answers(
        &mut self,
        questionnaire: &Questionnaire,
        answers: &[Answer],
        counts: impl Fn(usize) -> bool,
    ) {
        for (at, (question, answer)) in
            questionnaire.questions.iter().zip(answers).enumerate().filter(|(at, _)| counts(*at))
        {
            if let AnswerState::Valid { words: Some(words), .. } = &answer.state {
                self.remarks.push((at, words.clone()));
            }
            match &answer.state {
                _ if question.count_boxes() == 0 => {}
                AnswerState::Blank => {}
                AnswerState::NotAsked => *self.not_asked.entry(at).or_default() += 1,
                AnswerState::Invalid(_) => *self.invalid.entry(at).or_default() += 1,
                AnswerState::Valid { boxes, .. } => {
                    let boxes = (0..question.count_boxes()).map(|n| boxes.contains(&n).into()).collect();
                    self.raise_counter(make_counter_key(question, &answer.offered), &BoxCounts { valid: 1, boxes });
                }
            }
        }
    }

    fn raise_counter(&mut self, key: String, more: &BoxCounts) {
        let own = self.counters.entry(key).or_default();
        own.valid += more.valid;
        own.boxes.resize(more.boxes.len(), 0);
        own.boxes.iter_mut().zip(&more.boxes).for_each(|(own, more)| *own += more);
    }

    /// Adds everything but the remarks.
    pub fn add_counts(&mut self, more: &Self) {
        self.sheets += more.sheets;
        more.counters.iter().for_each(|(key, counts)| self.raise_counter(key.clone(), counts));
        for (own, more) in [(&mut self.not_asked, &more.not_asked), (&mut self.invalid, &more.invalid)] {
            more.iter().for_each(|(at, n)| *own.entry(*at).or_default() += n);
        }
    }

    pub(crate) fn subtract_counts(&mut self, less: &Self) {
        let lower = |own: &mut u32, by: u32| *own = own.saturating_sub(by);
        lower(&mut self.sheets, less.sheets);

        for (key, counts) in &less.counters {
            let Some(own) = self.counters.get_mut(key) else { continue };
            lower(&mut own.valid, counts.valid);
            own.boxes.iter_mut().zip(&counts.boxes).for_each(|(own, by)| lower(own, *by));
        }
        self.counters.retain(|_, counts| counts.valid > 0);

        for (own, less) in [(&mut self.not_asked, &less.not_asked), (&mut self.invalid, &less.invalid)] {
            less.iter().for_each(|(at, by)| lower(own.entry(*at).or_default(), *by));
        }
    }

    /// Whether so many sheets can give these sums. A visitor's phone sends them ready made.
    pub fn is_possible(&self, questionnaire: &Questionnaire) -> bool {
        let (mut used, mut written) = (BTreeMap::<usize, u64>::new(), BTreeMap::<usize, u64>::new());
        self.not_asked.iter().chain(&self.invalid).for_each(|(at, n)| *used.entry(*at).or_default() += u64::from(*n));
        let counters_fit = self.counters.iter().all(|(key, BoxCounts { valid, boxes })| {
            let Some((at, one, offered)) = questionnaire.find_by_counter_key(key) else { return false };
            *used.entry(at).or_default() += u64::from(*valid);
            let (ticks, answers) = (boxes.iter().copied().map(u64::from).sum::<u64>(), u64::from(*valid));
            answers > 0
                && boxes.len() == one.count_boxes()
                && (1..).zip(boxes).all(|(n, count)| *count == 0 || (count <= valid && offered.contains(&n)))
                && (ticks == answers || (one.kind == QuestionKind::Several && ticks > answers))
        });
        let remarks_fit = self.remarks.iter().all(|(at, words)| {
            *written.entry(*at).or_default() += 1;
            questionnaire.questions.get(*at).is_some_and(Question::takes_words)
                && words.chars().count() <= REMARK_CHARS_MAX
                && !words.contains('\0')
        });
        counters_fit
            && remarks_fit
            && used
                .iter()
                .chain(&written)
                .all(|(at, n)| *at < questionnaire.questions.len() && *n <= self.sheets.into())
    }
}

impl Tally {
    /// A remark keeps its village only if as many answered there as a village's own survey needs.
    /// Collectors know the sheets that they entered, so only other phones hide a remark from a phone.
    pub fn hides_authors_in(&self, village: PlaceId, by_phone: bool) -> bool {
        self.villages.get(&village).is_some_and(|one| ANSWERS_MIN <= if by_phone { one.by_phone } else { one.sheets })
    }

    /// How many more paper sheets came back than were handed out.
    pub fn count_surplus_paper(&self, from: Origin) -> u32 {
        let of_area =
            self.areas.get(&from.area).map(|one| one.fieldwork.paper.saturating_sub(one.fieldwork.handed_out));
        let of_village =
            from.village.and_then(|id| self.villages.get(&id)).map(|one| one.paper.saturating_sub(one.handed_out));

        of_area.max(of_village).unwrap_or(0)
    }

    pub fn add(&mut self, from: impl Into<Origin>, sums: &AnswerSums, fieldwork: &Fieldwork) {
        let Origin { area, village } = from.into();
        let by_phone = fieldwork.paper + fieldwork.at_door == 0;

        self.remarks.extend(sums.remarks.iter().cloned().map(|(question, words)| PooledRemark {
            question,
            words,
            village,
            by_phone: by_phone && village.is_some(),
        }));
        self.remarks.sort_unstable();

        if let Some(own) = village.map(|id| self.villages.entry(id).or_default()) {
            own.sheets += sums.sheets;
            own.by_phone += if by_phone { sums.sheets } else { 0 };
            own.handed_out += fieldwork.handed_out;
            own.paper += fieldwork.paper;
        }

        let own = self.areas.entry(area).or_default();
        own.sums.add_counts(sums);
        own.fieldwork.add(fieldwork);
    }

    /// Takes random remarks out of a full pool, so that the row stays small.
    pub fn take_surplus_remarks(&mut self, chance: &mut dyn Entropy) -> Vec<PooledRemark> {
        if self.remarks.len() < REMARK_POOL_SIZE {
            return Vec::new();
        }
        self.remarks.sort_by_cached_key(|_| chance.salt());
        let surplus = self.remarks.split_off(REMARK_POOL_SIZE / 2);
        self.remarks.sort_unstable();
        surplus
    }
}

impl Survey {
    /// `None` if too few answered.
    fn publish_sums(&self, tally: &Tally) -> Result<Option<PublishedSums>, SurveyRefusal> {
        let (questionnaire, mut whole, empty) = (self.questionnaire(), AreaTally::default(), AreaTally::default());
        let mut areas = Vec::new();
        for (at, planned) in self.list_areas().into_iter().enumerate() {
            let own = tally.areas.get(&at).unwrap_or(&empty);
            whole.sums.add_counts(&own.sums);
            whole.fieldwork.add(&own.fieldwork);
            // People move in while a survey without a frozen roll runs, and a visit can repeat an answer.
            let (sheets, asked) = (own.sums.sheets, planned.size.max(own.sums.sheets));
            let ineligible = own.fieldwork.vanished.min(asked - sheets);
            areas.push((
                AreaResponse {
                    area: planned.area,
                    households: planned.households.max(asked),
                    asked,
                    ineligible,
                    sheets,
                },
                &own.sums,
            ));
        }
        if whole.sums.sheets < ANSWERS_MIN {
            return Ok(None);
        }
        let (mut questions, mut unanswered) = (Vec::new(), BTreeMap::new());
        for (at, one) in questionnaire.questions.iter().enumerate().filter(|(_, one)| one.count_boxes() > 0) {
            let own = || whole.sums.counters.iter().filter(|(key, _)| key.split(':').next() == Some(&one.name));
            // A rare set of options would itself tell an answer, so it loses its key.
            let mut keys: BTreeSet<&String> =
                own().filter(|(_, counts)| counts.valid >= ANSWERS_MIN).map(|(key, _)| key).collect();
            if keys.is_empty() {
                keys.insert(&one.name);
            } else if keys.len() == own().count() {
                let [not_asked, invalid] =
                    [&whole.sums.not_asked, &whole.sums.invalid].map(|all| all.get(&at).copied().unwrap_or(0));
                let blank = whole
                    .sums
                    .sheets
                    .saturating_sub(not_asked + invalid + own().map(|(_, counts)| counts.valid).sum::<u32>());
                unanswered.insert(at, [not_asked, blank, invalid]);
            }
            for key in keys {
                let read = |sums: &AnswerSums| {
                    sums.counters
                        .get(key)
                        .map_or_else(|| (0, vec![0; one.count_boxes()]), |it| (it.valid, it.boxes.clone()))
                };
                let (valid, sums) = areas.iter().map(|(_, sums)| read(sums)).unzip();
                questions.push(QuestionSums {
                    name: key.clone(),
                    favourable: one.list_favourable(),
                    conditional: one.is_conditional(),
                    joined: false,
                    valid: Some(valid),
                    sums,
                });
            }
        }
        let asked = if self.is_sample() { Coverage::Sample } else { Coverage::All };
        let input = SurveyInput { asked, areas: areas.into_iter().map(|(area, _)| area).collect(), questions };
        let (mut joined, mut areas) = shares::join_small_areas(&input).map_err(|_| SurveyRefusal::ImpossibleSums)?;

        let has_answered =
            |code: &String| input.areas.iter().any(|planned| planned.area == *code && planned.sheets > 0);
        for (published, codes) in joined.areas.iter_mut().zip(&mut areas) {
            codes.retain(has_answered);
            published.area = codes.first().unwrap_or(&published.area).clone();
        }
        Ok(Some(PublishedSums { input: joined, areas, unanswered, fieldwork: whole.fieldwork }))
    }

    /// Counts a secret survey after its last day. The caller deletes the tally.
    pub fn count_and_close(&self, tally: &Tally, today: Day) -> Result<Self, SurveyRefusal> {
        self.on(today).check_step(SurveyStep::Count)?;
        let published = self.publish_sums(tally)?;
        let input = published.as_ref().map(|it| &it.input);
        let add_step = |question: usize, step: usize| {
            let rows = input.and_then(|it| it.questions.get(question)).into_iter().flat_map(|one| &one.sums);
            rows.filter_map(|row| row.get(step)).copied().map(i64::from).sum()
        };
        let rated = (0..self.count_rated_items()).filter(|_| self.template == SurveyTemplate::Satisfaction);
        let outcome = SurveyOutcome {
            answered: input.iter().flat_map(|it| &it.areas).map(|one| i64::from(one.sheets)).sum(),
            items: rated.map(|question| std::array::from_fn(|step| add_step(question, step))).collect(),
            root: input.map(|it| digest_file(&to_file(it))).unwrap_or_default(),
            closed_on: today,
        };
        let mut closed = Self { state: SurveyState::Closed, outcome: Some(outcome), ..self.clone() };
        closed.details.published = published;
        Ok(closed.suppress_small_counts())
    }

    /// The published sums, as `count survey` reads them.
    pub fn find_count_input(&self) -> Option<SurveyInput> {
        self.details.published.as_ref().map(|it| it.input.clone()).or_else(|| self.convert_rating_counts())
    }

    /// Every figure of the result follows from the published sums alone.
    pub fn compute_result(&self) -> Option<SurveyResult> {
        shares::count_survey(&self.find_count_input()?).ok()
    }
}
