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
    /// Whether it is in progress on a resolution that no longer holds.
    pub is_overturned: bool,
}

pub fn load_levy_with_matter_and_place(tx: &mut Tx<'_>, id: LevyId) -> Result<LevyWithMatterAndPlace> {
    let levy = tx.get(id)?;
    let adopted = levy.adopted.filter(|_| levy.is_in_progress());
    Ok(LevyWithMatterAndPlace {
        is_overturned: adopted.map_or(Ok(false), |(id, _)| store::decide::resolution::is_overturned(tx, id))?,
        matter: matter::get_following_merge(tx, levy.matter)?,
        ancestors: place::ancestors(tx, levy.place)?,
        levy,
    })
}

/// The stored state would still say that an overturned levy is being collected.
pub fn format_levy_state(levy: &Levy, is_overturned: bool, w: &crate::Locale) -> String {
    if is_overturned { w.t("resolution-overturned") } else { w.enum_label(levy.state) }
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
