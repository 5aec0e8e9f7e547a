//! Questions that a need's own words raise: whether it is about the village's staff, and whether it is a danger. Each
//! stops the form once. A sender who cannot be asked, such as the outbox or an older client, gets the safest answer.

use app::intake::need::find_danger_words;
use civic::intake::answer::ReplyChannel;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{NameDisclosure, SubmissionChannel};
use civic::token::StrEnum;
use web::parts::named_staff::StaffNames;
use web::{FormState, RequestContext};

/// Adds the open questions to the form as errors, or fills in the safest answers.
pub(super) fn ask_about_staff_and_danger(ctx: &RequestContext, mut form: FormState, staff: &StaffNames) -> FormState {
    let (w, text) = (ctx.locale(), format!("{}\n{}", form.value("what"), form.value("where")));
    let can_ask = form.has_value("asks", "prompts") && !ctx.is_sent_by_outbox();
    if ctx.is_sent_by_outbox() && form.value("who").is_empty() {
        form = form.with_replaced_value("who", NameDisclosure::Anonymous.as_str());
    }
    let desk = GovernmentLevel::parse(form.value("desk")).unwrap_or(GovernmentLevel::Village);
    let is_too_low = |safe: GovernmentLevel| desk != safe && desk != GovernmentLevel::County;
    let named = if form.has_value("asked", "staff") { None } else { staff.find_named_post(form.value("what")) };
    if let Some((post, safe)) = named.filter(|(_, safe)| is_too_low(*safe)) {
        if !can_ask {
            return form
                .with_replaced_value("desk", safe.as_str())
                .with_replaced_value("who", NameDisclosure::Anonymous.as_str())
                .with_replaced_value("name", "")
                .with_replaced_value("reply", ReplyChannel::Slip.as_str());
        }
        form = form.with_replaced_value("desk", "");
        form.push_value("asked", "staff");
        form.add_error(
            "desk",
            w.t1(
                if safe == GovernmentLevel::County { "need-names-township-post" } else { "need-names-post" },
                "post",
                post,
            ),
        );
    }
    if can_ask && form.has_value("via", SubmissionChannel::Paper.as_str()) && form.value("raised").trim().is_empty() {
        form.add_error("raised", w.t("need-raised-paper"));
    }
    let danger =
        find_danger_words(&text).filter(|_| desk == GovernmentLevel::Village && form.value("danger").is_empty());
    if danger.is_some() && ctx.is_sent_by_outbox() {
        return form.with_replaced_value("danger", "yes");
    }
    if let Some(words) = danger.filter(|_| can_ask) {
        if !form.has_value("asked", "danger") {
            form.push_value("asked", "danger");
        }
        form.add_error("danger", w.t1("need-names-danger", "words", words));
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
