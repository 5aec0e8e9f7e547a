//! Texts that explain which body may decide a matter, for the matter's page and the form that calls a meeting.

use app::Locale;
use app::decide::competence::describe_competence_answers;
use civic::decide::competence::{DecidingBodyContext, DecidingBodyRefusal, find_meeting_place};
use civic::rules::{DecisionBody, RulesInForce};
use civic::time::Day;

/// Explains why a body may (`Ok`) or may not (`Err`) decide the matter, citing the clause.
pub(crate) fn explain_whether_body_may_decide(
    w: &Locale,
    case: &DecidingBodyContext,
    rules: &RulesInForce<'_>,
    body: DecisionBody,
    today: Day,
) -> Result<String, String> {
    let at = find_meeting_place(body, &case.ancestors).map_or(case.matter.place, |place| place.id);
    case.check_body_may_decide(rules, body, at).map_err(|refusal| w.refusal_message(&*refusal, &today))?;
    if case.memberless.contains(&body) {
        let matter = case.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
        return Err(w.refusal_message(&DecidingBodyRefusal::NoMembers { matter, body }, &today));
    }
    let say = |rule| {
        w.t2(
            if case.rounds.is_empty() { "competence-may-presumed" } else { "competence-may" },
            "what",
            describe_competence_answers(w, case.current_answers()),
            "source",
            w.bilingual_label_text(&rules.legal_source(&rule)),
        )
    };
    Ok(case.rule_allowing_body_to_decide(rules, body).map(say).unwrap_or_default())
}

/// Names each step that an important matter needs before `body` decides, and says whether somebody entered it.
pub(crate) fn describe_steps_if_important(
    w: &Locale,
    case: &DecidingBodyContext,
    rules: &RulesInForce<'_>,
    body: DecisionBody,
) -> Vec<String> {
    let steps = case.list_steps_if_important(rules, body).into_iter();
    steps
        .map(|(asked, entered)| match entered {
            Some(step) => {
                let day = w.format_day(&step.taken.on, &rules.day());
                w.t2("step-important-entered", "body", w.enum_label(step.taken.body), "day", day)
            }
            None => {
                let source = rules.legal_source(&asked.rule);
                w.t2(
                    "step-important",
                    "body",
                    w.enum_label(asked.value.body),
                    "source",
                    w.bilingual_label_text(&source),
                )
            }
        })
        .collect()
}
