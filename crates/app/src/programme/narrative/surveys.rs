//! What a field survey found, and what became of its themes.

use super::{Paragraph, Phrase, Writer};
use crate::Result;
use crate::evaluate::survey::localise_questionnaire;
use civic::id::SurveyId;
use civic::lifecycle::matter::DecisionStageState;
use civic::lifecycle::result::Outcome;
use civic::programme::annual_report::Measure;
use civic::small_counts::{publishable_group_size, publishable_ratio};
use count::survey::shares::{QuestionResult, add_options};
use store::people::place;
use surveys::questionnaire::{Question, QuestionKind};
use surveys::survey::Survey;
use surveys::themes::Theme;

const SURVEYS_TOLD_MAX: u32 = 5;
const QUESTIONS_TOLD_MAX: usize = 3;
const THEMES_NAMED_MAX: usize = 4;
const THEMES_LISTED_MAX: usize = 20;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fate {
    Done,
    TakenUp,
    Explained,
    Failed,
    Untouched,
}

impl Fate {
    const fn token(self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::TakenUp => "taken_up",
            Self::Explained => "explained",
            Self::Failed => "failed",
            Self::Untouched => "untouched",
        }
    }
}

struct FollowedTheme {
    summary: String,
    fate: Fate,
    /// Empty if it reached no village, in a survey of several.
    village: String,
}

impl Writer<'_, '_> {
    fn follow_theme(&mut self, survey: &Survey, theme: &Theme) -> Result<FollowedTheme> {
        let matter = theme.matter.map(|id| store::lifecycle::matter::get_following_merge(self.tx, id)).transpose()?;
        let ancestors = place::ancestors(self.tx, matter.as_ref().map_or(survey.place, |matter| matter.place))?;

        let fate = match matter {
            None => Fate::Explained,
            Some(matter) if matter.plan == DecisionStageState::Raised => Fate::Untouched,
            Some(matter) => {
                let result = store::lifecycle::result::load_by_ids(self.tx, &[matter.id])?.pop();
                match result.filter(|result| result.ended_on <= self.report.until).map(|result| result.outcome) {
                    Some(Outcome::Done) => Fate::Done,
                    Some(Outcome::Failed) => Fate::Failed,
                    None => Fate::TakenUp,
                }
            }
        };
        let village = civic::people::place::find_village(&ancestors).map(|village| village.name.clone());
        Ok(FollowedTheme { summary: theme.summary.clone(), fate, village: village.unwrap_or_default() })
    }

    fn tell_themes(&mut self, survey: &Survey) -> Result<String> {
        let mut themes: Vec<_> =
            survey.themes.iter().map(|theme| self.follow_theme(survey, theme)).collect::<Result<_>>()?;
        if themes.is_empty() {
            return Ok(String::new());
        }
        themes.sort_by_key(|theme| theme.fate);

        let mut clauses = vec![self.w.t1("annual-themes", "n", themes.len())];
        for alike in themes.chunk_by(|theme, next| theme.fate == next.fate) {
            let mut summaries: Vec<&str> = Vec::new();
            for theme in alike {
                if summaries.len() < THEMES_NAMED_MAX && !summaries.contains(&theme.summary.as_str()) {
                    summaries.push(&theme.summary);
                }
            }

            let quotes: Vec<_> = summaries.iter().map(|summary| self.quote(survey.place, summary)).collect();
            let mut list = self.join_quoted(&quotes);
            if quotes.len() < alike.len() {
                list = self.w.t2("annual-themes-among", "list", list, "n", alike.len());
            }
            clauses.extend(
                alike.first().map(|theme| self.w.t1(&format!("annual-themes-{}", theme.fate.token()), "list", list)),
            );
        }
        Ok(self.sentence(&clauses))
    }

    /// An answer that few gave is not named, and neither is a question that few answered.
    fn tell_answers(&mut self, survey: &Survey, question: &Question, result: &QuestionResult) -> Option<String> {
        let count_ticks =
            |options: &[usize]| result.sums.iter().map(|row| i64::from(add_options(row, options))).sum::<i64>();
        let (_, valid) = publishable_ratio((0, result.valid.iter().copied().map(i64::from).sum::<i64>()))?;

        let mut answers: Vec<_> = (1..).zip(&question.choices).map(|(n, choice)| (count_ticks(&[n]), choice)).collect();
        answers.retain(|(ticks, choice)| *ticks > 0 && !choice.opens_words && publishable_group_size(*ticks).is_some());
        answers.sort_by_key(|(ticks, _)| std::cmp::Reverse(*ticks));

        let leading = answers.chunk_by(|(ticks, _), (next, _)| ticks == next).take(if question.choices.len() > 2 {
            2
        } else {
            1
        });
        let mut clauses = Vec::new();
        for (equals, key) in leading.zip(["annual-answers-first", "annual-answers-second"]) {
            let labels: Vec<_> =
                equals.iter().map(|(_, choice)| self.quote(survey.place, choice.label.as_str())).collect();
            let (ticks, _) = equals.first()?;
            let values =
                [("list", self.join_quoted(&labels).into()), ("n", (*ticks).into()), ("equals", labels.len().into())];
            clauses.push(self.w.translate_with_args(key, &values));
        }
        clauses.first()?;

        let heading = self.quote(survey.place, question.heading.as_str());
        let label = self.quote(survey.place, question.label.as_str());
        clauses.insert(0, self.w.t2("annual-answers", "question", self.w.join_list(&[&heading, &label]), "all", valid));
        Some(self.sentence(&clauses))
    }

    fn tell_findings(&mut self, survey: &Survey) -> String {
        let Some(counted) = survey.compute_result() else { return String::new() };
        let mut questions = localise_questionnaire(survey, self.w).questions;
        questions.retain(|question| {
            !question.is_conditional()
                && matches!(question.kind, QuestionKind::Several | QuestionKind::One | QuestionKind::Scale)
        });

        // Wishes are asked with several ticks, and they are what a survey is for.
        questions
            .sort_by_key(|question| (question.kind != QuestionKind::Several, question.kind == QuestionKind::Scale));
        let tell = |question: &Question| self.tell_answers(survey, question, counted.questions.get(&question.name)?);
        questions.iter().filter_map(tell).take(QUESTIONS_TOLD_MAX).collect()
    }

    pub(super) fn tell_surveys(&mut self) -> Result<Vec<Paragraph>> {
        let mut paragraphs = Vec::new();
        for record in self.list_records(Measure::SurveySheets, SURVEYS_TOLD_MAX)? {
            let survey = self.tx.get(SurveyId::from(record.id))?;
            let title = self.quote(survey.place, survey.title.as_deref().unwrap_or_default());
            let host = self.quote(survey.place, &survey.agreed_by);

            let month = self.name_month(survey.from);
            let opening = self.say("annual-survey", &[("month", &month), ("who", &host), ("title", &title)]);
            let first = self.sentence(&[opening, self.w.t1("annual-survey-sheets", "n", record.amount)]);
            let rest = self.tell_findings(&survey) + &self.tell_themes(&survey)?;

            let phrases = vec![Phrase { text: first, href: Some(format!("/surveys/{}", survey.id)) }, rest.into()];
            paragraphs.push(Paragraph { phrases, ..Paragraph::default() });
        }
        Ok(paragraphs)
    }

    /// The first rows of the list of needs.
    pub(super) fn list_theme_rows(&mut self) -> Result<Vec<Vec<String>>> {
        let mut rows = Vec::new();
        for record in self.list_records(Measure::SurveyThemes, SURVEYS_TOLD_MAX)? {
            let survey = self.tx.get(SurveyId::from(record.id))?;

            for theme in survey.themes.iter().take(THEMES_LISTED_MAX) {
                let followed = self.follow_theme(&survey, theme)?;
                let fate = self.w.t(&format!("annual-fate-{}", followed.fate.token()));
                rows.push(vec![self.quote(survey.place, &followed.summary), followed.village, fate]);
            }
        }
        Ok(rows)
    }
}
