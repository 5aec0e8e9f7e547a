//! Finds a post or its holder in a resident's words, before the village gets to read them.

use crate::{FormState, RequestContext};
use app::Result;
use app::intake::need::{find_named_post, find_named_township_post, respell_names};
use civic::intake::complaint::GovernmentLevel;
use civic::people::place::{Place, PlaceLevel, find_village};
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::people::standing;

/// The names of those who work for a village and for its township.
#[derive(Default)]
pub struct StaffNames {
    village: Vec<String>,
    township: Vec<String>,
}

impl StaffNames {
    /// `ancestors` is a place and its ancestors.
    pub fn load(tx: &mut Tx<'_>, ancestors: &[Place], today: Day) -> Result<Self> {
        let township = ancestors.iter().find(|place| place.kind.level() == PlaceLevel::Township).map(|place| place.id);
        let (village, township) =
            standing::list_staff_names(tx, find_village(ancestors).map(|place| place.id), township, today)?;
        Ok(Self { village, township })
    }

    /// Returns the post or holder that `text` names, and the lowest office that they cannot read at.
    pub fn find_named_post(&self, text: &str) -> Option<(String, GovernmentLevel)> {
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
        let (post, desk) = township
            .map(|post| (post, GovernmentLevel::County))
            .or(village.map(|post| (post, GovernmentLevel::Township)))?;
        // The question quotes what was typed, and not the full name behind 柳主任.
        Some((if text.contains(&post) { post } else { find_named_post(&text, &[]).unwrap_or(post) }, desk))
    }
}

/// Stops a fault report, an objection or a question once if its `field` names staff. `parts/named_staff.html` then offers
/// the office above. Returns whether the author's name must be dropped, because the sender cannot be asked.
pub async fn ask_about_named_staff(
    ctx: &RequestContext,
    form: &mut FormState,
    field: &str,
    ancestors: &[Place],
) -> Result<bool> {
    let Some(village) = find_village(ancestors).filter(|_| !form.has_value("asked", "staff")) else { return Ok(false) };
    let (ancestors, today) = (ancestors.to_vec(), ctx.today);
    let staff = ctx.read_transaction(move |tx| StaffNames::load(tx, &ancestors, today)).await?;
    let Some((post, desk)) = staff.find_named_post(form.value(field)) else { return Ok(false) };
    if !form.has_value("asks", "prompts") || ctx.is_sent_by_outbox() {
        return Ok(true);
    }
    form.push_value("asked", "staff");
    form.push_value("desk", desk.as_str());
    form.push_value("at", &village.code.to_string());
    form.push_value("for", &ctx.require_acting_resident_id().map(|id| id.to_string()).unwrap_or_default());
    let key = if desk == GovernmentLevel::County { "need-names-township-post" } else { "need-names-post" };
    form.add_error(field, ctx.locale().t1(key, "post", post));
    Ok(false)
}
