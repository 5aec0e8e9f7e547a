//! Compares who can get in after a restore with who could get in before it (docs/operating/moving-a-county.md). It knows no cause.

use crate::id::PlaceId;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// A card or an account, and the resident for whom it signs in. An account is also its own holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AccessKey {
    pub holder: Uuid,
    pub key: Uuid,
}

/// What lets a holder act at a place: a line of the roll, a post or a term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccessGrant {
    pub id: Uuid,
    pub place: PlaceId,
    /// `None` for the roll.
    pub post: Option<String>,
    pub is_open: bool,
}

/// All keys and grants of a county, also those that have ended.
#[derive(Clone, Debug, Default)]
pub struct CountyAccess {
    /// Whether each key opens.
    pub keys: BTreeMap<AccessKey, bool>,
    pub grants_by_holder: BTreeMap<Uuid, Vec<AccessGrant>>,
    pub successors: BTreeMap<PlaceId, PlaceId>,
    pub villages: BTreeMap<PlaceId, PlaceId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldAccess {
    pub key: AccessKey,
    /// `None` if the holder belongs nowhere.
    pub place: Option<PlaceId>,
}

impl CountyAccess {
    /// The keys that open more in this restored county than in the `later` one.
    ///
    /// A key or a grant that `later` never knew has not ended. That happens when an operator undoes a restore.
    pub fn list_ended_since(&self, later: &Self) -> Vec<HeldAccess> {
        let open_keys = self.keys.iter().filter(|(_, is_open)| **is_open).map(|(key, _)| *key);

        let judge = |key: AccessKey| {
            let still_opens = *later.keys.get(&key)?;
            let mut open_grants = self.list_grants(key.holder).iter().filter(|grant| grant.is_open);
            let lost = open_grants.clone().find(|grant| later.has_ended(key.holder, grant));

            (lost.is_some() || !still_opens)
                .then(|| HeldAccess { key, place: lost.or_else(|| open_grants.next()).map(|grant| grant.place) })
        };
        open_keys.filter_map(judge).collect()
    }

    fn list_grants(&self, holder: Uuid) -> &[AccessGrant] {
        self.grants_by_holder.get(&holder).map(Vec::as_slice).unwrap_or_default()
    }

    fn has_ended(&self, holder: Uuid, old: &AccessGrant) -> bool {
        let grants = self.list_grants(holder);
        let is_replaced =
            |new: &AccessGrant| new.is_open && new.post == old.post && self.find_reach(new) == self.find_reach(old);

        grants.iter().any(|known| known.id == old.id) && !grants.iter().any(is_replaced)
    }

    /// Nobody loses access by a merger of places, or by a move within the village.
    fn find_reach(&self, grant: &AccessGrant) -> PlaceId {
        let follow = |mut place: PlaceId| {
            let mut seen = BTreeSet::new();
            while let Some(next) = self.successors.get(&place).filter(|_| seen.insert(place)) {
                place = *next;
            }
            place
        };

        let place = follow(grant.place);
        self.villages.get(&place).filter(|_| grant.post.is_none()).map_or(place, |village| follow(*village))
    }
}
