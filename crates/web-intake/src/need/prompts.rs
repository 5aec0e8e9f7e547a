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
pub(super) fn ask_about_staff_and_danger(ctx: &RequestContext, mut f: FormState, staff: &StaffNames) -> FormState {
    let (w, text) = (ctx.locale(), format!("{}\n{}", f.value("what"), f.value("where")));
    let can_ask = f.has_value("asks", "prompts") && !ctx.is_sent_by_outbox();
    if ctx.is_sent_by_outbox() && f.value("who").is_empty() {
        f = f.with_replaced_value("who", NameDisclosure::Anonymous.as_str());
    }
    let desk = GovernmentLevel::parse(f.value("desk")).unwrap_or(GovernmentLevel::Village);
    let is_too_low = |safe: GovernmentLevel| desk != safe && desk != GovernmentLevel::County;
    let named = if f.has_value("asked", "staff") { None } else { staff.find_named_post(f.value("what")) };
    if let Some((post, safe)) = named.filter(|(_, safe)| is_too_low(*safe)) {
        if !can_ask {
            return f
                .with_replaced_value("desk", safe.as_str())
                .with_replaced_value("who", NameDisclosure::Anonymous.as_str())
                .with_replaced_value("name", "")
                .with_replaced_value("reply", ReplyChannel::Slip.as_str());
        }
        f = f.with_replaced_value("desk", "");
        f.push_value("asked", "staff");
        f.add_error(
            "desk",
            w.t1(
                if safe == GovernmentLevel::County { "need-names-township-post" } else { "need-names-post" },
                "post",
                post,
            ),
        );
    }
    if can_ask && f.has_value("via", SubmissionChannel::Paper.as_str()) && f.value("raised").trim().is_empty() {
        f.add_error("raised", w.t("need-raised-paper"));
    }
    let danger = find_danger_words(&text).filter(|_| desk == GovernmentLevel::Village && f.value("danger").is_empty());
    if danger.is_some() && ctx.is_sent_by_outbox() {
        return f.with_replaced_value("danger", "yes");
    }
    if let Some(words) = danger.filter(|_| can_ask) {
        if !f.has_value("asked", "danger") {
            f.push_value("asked", "danger");
        }
        f.add_error("danger", w.t1("need-names-danger", "words", words));
    }
    f
}

/// Completes a form that was sent by a button which stands for some answers. Both such buttons send it unnamed.
pub(super) fn apply_shortcut_button(f: FormState) -> FormState {
    let unnamed = NameDisclosure::Anonymous.as_str();
    match f.value("forward") {
        "" if f.has_value("recorded", "1") && f.value("who").is_empty() => f.with_replaced_value("who", unnamed),
        "" => f,
        // A stopped fault report, objection or question. The button names the field with its words.
        field => {
            let what = f.value(field).to_owned();
            let answers = [
                ("what", what.as_str()),
                ("who", unnamed),
                ("phone", ""),
                ("reply", ReplyChannel::Slip.as_str()),
                ("via", SubmissionChannel::Visit.as_str()),
            ];
            answers.into_iter().fold(f, |f, (name, value)| f.with_replaced_value(name, value))
        }
    }
}
