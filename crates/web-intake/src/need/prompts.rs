//! Turns the author's choice into a desk and a deadline.
//!
//! A form that has waited on a phone may lack that choice. Nobody can be asked then, so it gets the safest answer.

use app::intake::need::find_danger_words;
use civic::intake::answer::ReplyChannel;
use civic::intake::complaint::{Concern, GovernmentLevel};
use civic::intake::need::{NameDisclosure, SubmissionChannel};
use civic::people::presence::Presence;
use civic::token::StrEnum;
use web::parts::named_staff::StaffNames;
use web::{FormState, RequestContext};

/// Sets the fields `desk` and `danger` from the field `concern`, or adds the question as an error.
pub(super) fn route_by_concern(
    ctx: &RequestContext,
    mut form: FormState,
    staff: &StaffNames,
    presence: &Presence,
) -> FormState {
    let w = ctx.locale();
    let can_ask = form.has_value("asks", "prompts") && !ctx.is_sent_by_outbox();
    // A danger must not wait for the question about the name.
    if (ctx.is_sent_by_outbox() || form.has_value("concern", Concern::Danger.as_str())) && form.value("who").is_empty()
    {
        form = form.with_replaced_value("who", NameDisclosure::Anonymous.as_str());
    }
    if can_ask && form.has_value("via", SubmissionChannel::Paper.as_str()) && form.value("raised").trim().is_empty() {
        form.add_error("raised", w.t("need-raised-paper"));
    }

    let village = GovernmentLevel::Village.as_str();
    match Concern::parse(form.value("concern")) {
        Some(Concern::Ordinary) => form.with_replaced_value("desk", village),
        Some(Concern::Danger) => form.with_replaced_value("desk", village).with_replaced_value("danger", "yes"),
        Some(complaint) => {
            let lowest = complaint.lowest_desk();
            let desk = presence.find_complaint_desk(lowest);
            if desk.is_none() {
                form.add_error("concern", w.t("complaint-nobody"));
            }
            form.with_replaced_value("desk", desk.unwrap_or(lowest).as_str())
        }
        None if can_ask && form.value("forward").is_empty() => {
            form.add_error("concern", w.t("field-choose"));
            form
        }
        None => {
            let form = fill_safest_answers(ctx, form, staff);
            let above = GovernmentLevel::parse(form.value("desk")).filter(|desk| *desk != GovernmentLevel::Village);
            match above.and_then(|desk| presence.find_complaint_desk(desk)) {
                Some(desk) => form.with_replaced_value("desk", desk.as_str()),
                None => form,
            }
        }
    }
}

fn fill_safest_answers(ctx: &RequestContext, form: FormState, staff: &StaffNames) -> FormState {
    let desk = GovernmentLevel::parse(form.value("desk")).unwrap_or(GovernmentLevel::Village);
    let is_too_low = |safe: &GovernmentLevel| desk != *safe && desk != GovernmentLevel::County;
    let named = if form.has_value("asked", "staff") { None } else { staff.find_named_post(form.value("what")) };
    if let Some(safe) = named.map(|(_, safe)| safe).filter(is_too_low) {
        return form
            .with_replaced_value("desk", safe.as_str())
            .with_replaced_value("who", NameDisclosure::Anonymous.as_str())
            .with_replaced_value("name", "")
            .with_replaced_value("reply", ReplyChannel::Slip.as_str());
    }

    let text = format!("{}\n{}", form.value("what"), form.value("where"));
    let is_undecided = desk == GovernmentLevel::Village && form.value("danger").is_empty();
    if is_undecided && ctx.is_sent_by_outbox() && find_danger_words(&text).is_some() {
        return form.with_replaced_value("danger", "yes");
    }
    form
}

/// Completes a form that was sent by a button which stands for some answers. Both such buttons send it unnamed.
pub(super) fn apply_shortcut_button(form: FormState) -> FormState {
    let unnamed = NameDisclosure::Anonymous.as_str();
    match form.value("forward") {
        "" if form.has_value("recorded", "1") && form.value("who").is_empty() => {
            form.with_replaced_value("who", unnamed)
        }
        "" => form,
        // A stopped fault report, objection or question. The button names the field with its words.
        field => {
            let what = form.value(field).to_owned();
            let answers = [
                ("what", what.as_str()),
                ("who", unnamed),
                ("phone", ""),
                ("reply", ReplyChannel::Slip.as_str()),
                ("via", SubmissionChannel::Visit.as_str()),
            ];
            answers.into_iter().fold(form, |form, (name, value)| form.with_replaced_value(name, value))
        }
    }
}
