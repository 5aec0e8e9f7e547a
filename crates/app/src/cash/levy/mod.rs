//! This module loads a levy of money and labour (`docs/reference/levies.md`) and holds its shared writes and texts.

pub mod labels;
pub mod operations;

use crate::Result;
use civic::cash::levy::Levy;
use civic::id::{LevyId, PlaceId};
use civic::lifecycle::matter::Matter;
use civic::people::place::{Place, find_village};
use civic::people::standing::Visibility;
use store::Tx;
use store::lifecycle::matter;
use store::people::place;

#[derive(Clone)]
pub struct LevyWithMatterAndPlace {
    pub levy: Levy,
    /// The levy's matter or, after a merge, the surviving matter.
    pub matter: Matter,
    /// The levy's place and its ancestors, innermost first.
    pub ancestors: Vec<Place>,
}

pub fn load_levy_with_matter_and_place(tx: &mut Tx<'_>, id: LevyId) -> Result<LevyWithMatterAndPlace> {
    let levy = tx.get(id)?;

    Ok(LevyWithMatterAndPlace {
        matter: matter::get_following_merge(tx, levy.matter)?,
        ancestors: place::ancestors(tx, levy.place)?,
        levy,
    })
}

pub fn format_levy_state(levy: &Levy, w: &crate::Locale) -> String {
    if levy.is_halted() { w.t("levy-halted") } else { w.enum_label(levy.state) }
}

impl LevyWithMatterAndPlace {
    /// Ids of the levy's place and its ancestors, for authorisation and rule lookup.
    pub fn place_and_ancestor_ids(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }

    /// Public only if both the matter and the levy are public.
    pub fn visibility(&self) -> Visibility {
        if self.matter.is_public() && self.levy.is_public() { Visibility::Public } else { Visibility::Draft }
    }

    pub fn village_id(&self) -> PlaceId {
        find_village(&self.ancestors).map_or(self.levy.place, |place| place.id)
    }

    pub fn number(&self) -> String {
        self.matter.number.as_ref().map(ToString::to_string).unwrap_or_default()
    }

    pub fn href(&self) -> String {
        format!("/levies/{}", self.levy.id)
    }
}

pub fn describe_halt(levy: &Levy, w: &crate::Locale) -> Option<String> {
    levy.is_halted().then(|| w.t1("levy-now-halted", "why", w.enum_label(levy.ground)))
}
