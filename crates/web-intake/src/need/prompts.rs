//! Questions that a need's own words raise: whether it is about the village's staff, and whether it is a danger. Each
//! stops the form once. A sender who cannot be asked, such as the outbox or an older client, gets the safest answer.

use app::intake::need::{find_danger_words, find_named_post};
use civic::intake::answer::ReplyChannel;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::NameDisclosure;
use civic::token::StrEnum;
use web::{FormState, RequestContext};

/// Adds the open questions to the form as errors, or fills in the safest answers. `staff` are the names of the
/// village's staff.
pub(super) fn ask_about_staff_and_danger(ctx: &RequestContext, mut f: FormState, staff: &[String]) -> FormState {
    let (w, text) = (ctx.locale(), format!("{}\n{}", f.value("what"), f.value("where")));
    let can_ask = f.has_value("asks", "prompts") && !ctx.is_sent_by_outbox();
    if ctx.is_sent_by_outbox() && f.value("who").is_empty() {
        f = f.with_replaced_value("who", NameDisclosure::Anonymous.as_str());
    }
    if GovernmentLevel::parse(f.value("desk")).is_some_and(|desk| desk != GovernmentLevel::Village) {
        return f;
    }
    if let Some(post) = find_named_post(f.value("what"), staff).filter(|_| !f.has_value("asked", "staff")) {
        if !can_ask {
            return f
                .with_replaced_value("desk", GovernmentLevel::Township.as_str())
                .with_replaced_value("who", NameDisclosure::Anonymous.as_str())
                .with_replaced_value("name", "")
                .with_replaced_value("reply", ReplyChannel::Slip.as_str());
        }
        f = f.with_replaced_value("desk", "");
        f.push_value("asked", "staff");
        f.add_error("desk", w.t1("need-names-post", "post", post));
    }
    if let Some(words) = find_danger_words(&text).filter(|_| can_ask && f.value("danger").is_empty()) {
        if !f.has_value("asked", "danger") {
            f.push_value("asked", "danger");
        }
        f.add_error("danger", w.t1("need-names-danger", "words", words));
    }
    f
}
