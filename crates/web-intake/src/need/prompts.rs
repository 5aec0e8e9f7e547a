//! Questions that a need's own words raise: whether it is about the village's staff, and whether it is a danger. Each
//! stops the form once. A sender who cannot be asked, such as the outbox or an older client, gets the safest answer.

use app::intake::need::{find_danger_words, find_named_post, find_named_township_post, respell_names};
use civic::intake::answer::ReplyChannel;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{NameDisclosure, SubmissionChannel};
use civic::token::StrEnum;
use web::{FormState, RequestContext};

/// The names of those who work for the need's village and for its township.
#[derive(Default)]
pub(super) struct StaffNames {
    pub(super) village: Vec<String>,
    pub(super) township: Vec<String>,
}

impl StaffNames {
    /// Returns the post or holder that `text` names, and the lowest office that they cannot read at.
    fn find_named_post(&self, text: &str) -> Option<(String, GovernmentLevel)> {
        // The length is refused later. Until then it must not make the search slow.
        let text: String = text.chars().take(civic::intake::need::NEED_TEXT_MAX).collect();
        let text = respell_names(&text, &[self.village.as_slice(), &self.township].concat());
        // A full name wins over a surname or a given name, which a colleague may share.
        let in_full = self
            .township
            .iter()
            .find(|name| name.chars().count() > 1 && text.contains(name.as_str()) && !self.village.contains(name));
        let village = find_named_post(&text, &self.village);
        let is_villager = village.as_ref().is_some_and(|post| self.village.contains(post));
        let township = in_full
            .cloned()
            .or_else(|| find_named_township_post(&text, if is_villager { &[] } else { &self.township }));
        township.map(|post| (post, GovernmentLevel::County)).or(village.map(|post| (post, GovernmentLevel::Township)))
    }
}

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
