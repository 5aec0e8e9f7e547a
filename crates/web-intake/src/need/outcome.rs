//! The fields on which the committee says what becomes of a need. Its page and the form for the spot share them.

use app::Locale;
use app::intake::outcome::{Filing, OutcomeForm};
use civic::id::PlaceId;
use civic::intake::need::{NeedOutcome, PriorityReason};
use civic::lifecycle::matter::Category;
use civic::token::StrEnum;
use web::FormState;

/// A radio button with a note under its label.
pub(super) struct NotedOption {
    pub(super) value: &'static str,
    pub(super) label: String,
    /// Says what follows from the choice, and whether it is public.
    pub(super) note: String,
}

/// What `intake/need/outcome.html` asks.
pub(super) struct OutcomeFields {
    pub(super) options: Vec<NotedOption>,
    /// Whether a choice can make the need public.
    pub(super) asks_title: bool,
    pub(super) asks_own_affair: bool,
    pub(super) asks_work: bool,
    /// Words of danger in a need that is not filed as one.
    pub(super) danger_words: Option<String>,
    /// Empty where the form has its own field for the place.
    pub(super) places: Vec<(String, String)>,
    pub(super) categories: Vec<(&'static str, String)>,
    pub(super) pressings: Vec<(&'static str, String)>,
}

fn list_checkbox_options<T: StrEnum>(w: &Locale) -> Vec<(&'static str, String)> {
    T::ALL.iter().map(|token| (token.as_str(), w.enum_label(*token))).collect()
}

impl OutcomeFields {
    /// The fields for a need that is not public yet.
    pub(super) fn new(outcomes: &[NeedOutcome], is_feedback: bool, w: &Locale) -> Self {
        let is_barred = !outcomes.contains(&NeedOutcome::WillDo);
        let build_option = |outcome: &NeedOutcome| {
            let note = match outcome {
                _ if is_barred => "answered",
                NeedOutcome::Answered if is_feedback => "feedback",
                _ => outcome.as_str(),
            };
            NotedOption {
                value: outcome.as_str(),
                label: w.enum_label(*outcome),
                note: w.t(&format!("needs-outcome-note-{note}")),
            }
        };

        Self {
            options: outcomes.iter().map(build_option).collect(),
            asks_title: !is_barred,
            asks_own_affair: !is_barred && outcomes.contains(&NeedOutcome::Answered),
            asks_work: !is_barred,
            danger_words: None,
            places: Vec::new(),
            categories: list_checkbox_options::<Category>(w),
            pressings: list_checkbox_options::<PriorityReason>(w),
        }
    }
}

fn parse_checkboxes<T: StrEnum>(form: &FormState, name: &str) -> Vec<T> {
    form.all_values(name).filter_map(T::parse).collect()
}

/// Puts the faults of these fields on the form. `place` is that of the matter, if it differs from the need's.
pub(super) fn parse_outcome(form: &mut FormState, place: Option<PlaceId>, w: &Locale) -> Option<OutcomeForm> {
    let outcome = form.parse_enum::<NeedOutcome>("outcome", w);
    let due = form.parse_optional_day("due", w);

    Some(OutcomeForm {
        outcome: outcome?,
        is_own_affair: (!form.value("own_affair").is_empty()).then(|| form.has_value("own_affair", "1")),
        reply: form.value("reply").to_owned(),
        filing: Filing {
            title: form.value("title").to_owned(),
            public_text: form.value("public_text").to_owned(),
            place,
            categories: parse_checkboxes(form, "category"),
            pressing: parse_checkboxes(form, "pressing"),
        },
        doer: form.value("doer").to_owned(),
        due: due?,
        is_done: form.has_value("is_done", "1"),
        result_name: form.value("result_name").to_owned(),
        is_safe: form.has_value("safe", "1"),
    })
}
