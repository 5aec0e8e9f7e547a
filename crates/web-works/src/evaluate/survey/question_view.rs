//! A question as pages and paper word it, and its form fields.

use app::Locale;
use app::evaluate::survey::localise_questionnaire;
use surveys::answer::RawAnswer;
use surveys::condition::{Comparison, Condition, Operand, format_number};
use surveys::questionnaire::{Question, QuestionKind, Questionnaire};
use surveys::survey::{Survey, SurveyTemplate};
use web::FormState;

pub(super) struct QuestionView {
    pub at: usize,
    kind: QuestionKind,
    /// Empty where it would repeat the one above.
    pub heading: String,
    pub legend: String,
    /// The condition, the hint and the limits.
    pub remarks: String,
    /// The options in one line.
    pub outline: String,
    /// Box numbers from 1, with their labels.
    pub options: Vec<(String, String)>,
    pub pick_field: String,
    pub text_field: String,
    pub takes_words: bool,
}

/// Says a condition in words, for paper and previews.
fn describe_condition(
    condition: &Condition,
    all: &Questionnaire,
    option: Option<&surveys::questionnaire::Choice>,
    w: &Locale,
) -> String {
    let describe_part = |part: &Condition| match part {
        Condition::All(_) | Condition::Any(_) => format!("({})", describe_condition(part, all, option, w)),
        _ => describe_condition(part, all, option, w),
    };
    let join = |parts: &[Condition], key| {
        parts.iter().map(describe_part).reduce(|one, other| w.t2(key, "one", one, "other", other)).unwrap_or_default()
    };
    let (left, comparison, right) = match condition {
        Condition::All(parts) => return join(parts, "survey-if-and"),
        Condition::Any(parts) => return join(parts, "survey-if-or"),
        Condition::Compare(left, comparison, right) => (left, *comparison, right),
        Condition::Selected(left, right) => (left, Comparison::Equal, right),
        Condition::Not(inner) => match &**inner {
            Condition::Selected(left, right) | Condition::Compare(left, Comparison::Equal, right) => {
                (left, Comparison::Unequal, right)
            }
            other => return w.t1("survey-if-not", "what", describe_condition(other, all, option, w)),
        },
    };
    let find_source = |operand: &Operand| operand.question().and_then(|at| all.questions.get(at));
    let [name, value] = [left, right].map(|operand| match (operand, find_source(operand)) {
        (Operand::TickCount(_), Some(source)) => w.t1("survey-if-ticks", "n", &source.number),
        (Operand::Length(_), Some(source)) => w.t1("survey-if-length", "n", &source.number),
        (_, Some(source)) => w.t1("survey-if-question", "n", &source.number),
        _ => operand.evaluate(&[], option),
    });
    let chosen = find_source(left)
        .filter(|_| matches!(left, Operand::Answer(_)))
        .and_then(|source| source.choices.iter().find(|one| one.name == value));
    match (comparison, chosen) {
        (Comparison::Equal, Some(one)) => w.t2("survey-if-chosen", "question", name, "option", one.label.as_str()),
        (Comparison::Unequal, Some(one)) => {
            w.t2("survey-if-not-chosen", "question", name, "option", one.label.as_str())
        }
        (Comparison::Equal, _) if value.is_empty() => w.t1("survey-if-blank", "question", name),
        (Comparison::Unequal, _) if value.is_empty() => w.t1("survey-if-filled", "question", name),
        _ => {
            let key = match comparison {
                Comparison::Equal => "survey-if-equal",
                Comparison::Unequal => "survey-if-unequal",
                Comparison::AtMost => "survey-if-at-most",
                Comparison::AtLeast => "survey-if-at-least",
                Comparison::Below => "survey-if-below",
                Comparison::Above => "survey-if-above",
            };
            w.t2(key, "question", name, "value", value)
        }
    }
}

pub(super) fn describe_relevance(one: &Question, all: &Questionnaire, w: &Locale) -> String {
    one.relevant
        .as_ref()
        .map(|it| w.t1("survey-only-if", "condition", describe_condition(it, all, None, w)))
        .unwrap_or_default()
}

pub(super) fn describe_constraint(at: usize, one: &Question, all: &Questionnaire, w: &Locale) -> String {
    let (least, most) = one.find_limits(at);
    let keys = if one.kind == QuestionKind::Several {
        ["survey-ticks-least", "survey-ticks-most"]
    } else {
        ["survey-number-least", "survey-number-most"]
    };
    let limits: Vec<String> =
        keys.into_iter().zip([least, most]).filter_map(|(key, n)| Some(w.t1(key, "n", format_number(n?)))).collect();
    match &one.constraint {
        Some(check) if one.kind == QuestionKind::Words || check.conjuncts().len() > limits.len() => {
            describe_condition(check, all, None, w)
        }
        _ => w.join_list(&limits.iter().map(String::as_str).collect::<Vec<_>>()),
    }
}

pub(super) fn format_legend(one: &Question) -> String {
    if one.number.is_empty() { one.label.to_string() } else { format!("{}. {}", one.number, one.label) }
}

impl QuestionView {
    /// On a screen the program follows the conditions, and a number is typed.
    pub fn list_for_screen(survey: &Survey, w: &Locale) -> Vec<Self> {
        Self::list(survey, false, w)
    }

    /// On paper a sentence states each condition, and a number has a box for each band.
    pub fn list_as_printed(survey: &Survey, w: &Locale) -> Vec<Self> {
        Self::list(survey, true, w)
    }

    fn list(survey: &Survey, is_printed: bool, w: &Locale) -> Vec<Self> {
        let (all, is_satisfaction) =
            (localise_questionnaire(survey, w), survey.template == SurveyTemplate::Satisfaction);
        let build = |(at, one): (usize, &Question)| {
            let mut labels =
                if is_printed || one.kind != QuestionKind::Number { one.list_box_labels(at) } else { Vec::new() };
            if let Some(filter) = one.filter.as_ref().filter(|_| is_printed) {
                for (label, option) in labels.iter_mut().zip(&one.choices) {
                    *label = w.t2(
                        "survey-option-if",
                        "option",
                        label.as_str(),
                        "condition",
                        describe_condition(filter, &all, Some(option), w),
                    );
                }
            }
            let mark = |(n, label): (usize, &String)| {
                if one.choices.get(n).is_some_and(|it| it.favourable) {
                    w.t1("survey-option-favourable", "option", label)
                } else {
                    label.clone()
                }
            };
            let several = if one.kind == QuestionKind::Several { w.t("survey-kind-several") } else { String::new() };
            let relevance = if is_printed { describe_relevance(one, &all, w) } else { String::new() };
            let above = at.checked_sub(1).and_then(|n| all.questions.get(n));
            Self {
                at,
                kind: one.kind,
                heading: if above.is_some_and(|it| it.heading == one.heading) {
                    String::new()
                } else {
                    one.heading.to_string()
                },
                legend: format_legend(one),
                remarks: w.join_list(&[
                    &relevance,
                    one.hint.as_str(),
                    &several,
                    &describe_constraint(at, one, &all, w),
                ]),
                outline: labels.iter().enumerate().map(mark).collect::<Vec<_>>().join(" / "),
                options: (1_usize..).map(|n| n.to_string()).zip(labels).collect(),
                pick_field: format!("pick-{}", at + 1),
                text_field: if is_satisfaction && one.takes_words() {
                    "words".to_owned()
                } else {
                    format!("text-{}", at + 1)
                },
                takes_words: one.takes_words(),
            }
        };
        all.questions.iter().enumerate().map(build).collect()
    }

    pub fn input_type(&self) -> &'static str {
        if self.kind == QuestionKind::Several { "checkbox" } else { "radio" }
    }

    pub fn is_number(&self) -> bool {
        self.kind == QuestionKind::Number
    }

    pub fn describe_kind(&self, w: &Locale) -> String {
        w.t(match self.kind {
            QuestionKind::One => "survey-kind-one",
            // The remarks say so.
            QuestionKind::Several => return String::new(),
            QuestionKind::Scale => "survey-kind-scale",
            QuestionKind::Number => "survey-kind-number",
            QuestionKind::Words => "survey-kind-words",
            QuestionKind::Note => "survey-kind-note",
        })
    }

    /// `0` means no tick. Anything else that is no box number makes the answer invalid.
    pub fn read_answer(&self, form: &FormState) -> RawAnswer {
        let picks = form.all_values(&self.pick_field).filter(|value| !matches!(*value, "" | "0"));
        RawAnswer {
            ticks: picks.map(|value| value.parse::<usize>().unwrap_or(0).wrapping_sub(1)).collect(),
            text: form.value(&self.text_field).to_owned(),
        }
    }
}
