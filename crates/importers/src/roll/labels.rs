//! Gives the households of an import their labels. No two in a place may look the same.

use civic::id::PlaceId;
use civic::people::household::{Household, LABEL_CHARS_MAX};
use civic::people::roll_import::{CurrentResidentRegister, ResidentRegisterImportPlan};
use civic::text::plain;
use std::collections::{BTreeMap, BTreeSet};

/// Room for a number in brackets.
const SUFFIX_CHARS: usize = 8;

/// Adds the changes of label that can be made, and numbers a new household whose label stays with another.
/// Two households that would swap their labels keep them.
pub(super) fn assign_labels(
    plan: &mut ResidentRegisterImportPlan,
    roll: &CurrentResidentRegister<'_>,
    wishes: Vec<(&Household, String)>,
) {
    let stays = |home: &&Household| home.until.is_none() && plan.emptied.binary_search(&home.id).is_err();
    let mut taken: BTreeSet<(PlaceId, String)> =
        roll.households.iter().filter(stays).map(|home| (home.place, plain(&home.label))).collect();

    let wishes = wishes.into_iter().filter(|(home, label)| stays(home) && plain(&home.label) != plain(label));
    let mut waiting: BTreeMap<_, _> =
        wishes.map(|(home, label)| ((home.place, plain(&label)), (home, label))).collect();
    let mut free: Vec<_> = waiting.keys().filter(|wished| !taken.contains(*wished)).cloned().collect();

    // Each change frees a label, for which another household may wait.
    while let Some(wished) = free.pop() {
        let Some((home, label)) = waiting.remove(&wished) else { continue };
        let old = (home.place, plain(&home.label));

        taken.remove(&old);
        taken.insert(wished);
        free.push(old);
        plan.relabelled.push((home.id, label));
    }

    for new in &mut plan.households {
        let short: String = new.label.chars().take(LABEL_CHARS_MAX - SUFFIX_CHARS).collect();
        let numbered = (2..usize::MAX).map(|n| format!("{short}（{n}）"));
        let mut choices = [new.label.clone()].into_iter().chain(numbered);
        new.label = choices.find(|label| taken.insert((new.place, plain(label)))).unwrap_or_default();
    }
}
