//! Free answers are grouped after the count. Each group ends in a need, a matter or a reason.

use crate::refusal::SurveyRefusal;
use crate::survey::{Survey, SurveyState};
use civic::id::MatterId;
use civic::lifecycle::matter::Category;
use civic::people::standing::StaffRole;
use civic::time::Day;

/// Days after the count to deal with every remark, or to reply to a judgement.
const FOLLOW_UP_DAYS: u16 = 15;
const THEMES_MAX: u16 = 1000;
/// A shorter remark has no wording of its own.
const VERBATIM_CHARS_MIN: usize = 12;

/// A group of remarks in a reader's words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Theme {
    pub summary: String,
    pub category: Category,
    /// How many remarks; zero below five.
    pub remarks: i64,
    /// The matter that it joined, or that of its new need.
    pub matter: Option<MatterId>,
    /// Why it became neither.
    pub reason: Option<String>,
}

/// Refuses a reader's text that holds a whole remark, because its wording can give its author away.
pub fn check_own_words<'r>(text: &str, remarks: impl IntoIterator<Item = &'r String>) -> Result<(), SurveyRefusal> {
    let strip = |text: &str| -> String { text.chars().filter(|c| c.is_alphanumeric()).collect() };
    let text = strip(text);

    let is_repeated = |words: String| words.chars().count() >= VERBATIM_CHARS_MIN && text.contains(&words);
    if remarks.into_iter().map(|words| strip(words)).any(is_repeated) { Err(SurveyRefusal::Verbatim) } else { Ok(()) }
}

impl Survey {
    pub fn follow_up_deadline(&self) -> Option<Day> {
        self.outcome.as_ref().map(|it| it.closed_on.period_end(FOLLOW_UP_DAYS))
    }

    /// Who reads remarks about staff in place of the host.
    pub const fn overseer(&self) -> StaffRole {
        if self.details.is_above_village { StaffRole::County } else { StaffRole::Supervision }
    }

    /// Adds the theme of the remarks `raw`.
    pub fn add_theme(mut self, theme: Theme, raw: &[String]) -> Result<Self, SurveyRefusal> {
        if self.state != SurveyState::Closed {
            return Err(SurveyRefusal::WrongStep);
        }
        check_own_words(&[theme.reason.as_deref().unwrap_or_default(), &theme.summary].concat(), raw)?;
        if self.themes.len() >= THEMES_MAX.into() {
            return Err(SurveyRefusal::Full { max: THEMES_MAX.into() });
        }
        let remarks = i64::try_from(raw.len()).ok().and_then(civic::small_counts::publishable_group_size).unwrap_or(0);
        self.themes.push(Theme { remarks, ..theme });
        Ok(self)
    }
}
