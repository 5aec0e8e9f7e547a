//! Gives the households of an import their labels. No two in a place may look the same.

use civic::id::PlaceId;
use civic::people::household::{Household, LABEL_CHARS_MAX};
use civic::people::roll_import::{CurrentResidentRegister, ResidentRegisterImportPlan};
use civic::text::plain;
use std::collections::{BTreeMap, BTreeSet};

/// Room for a number in brackets.
const SUFFIX_CHARS: usize = 8;

/// The plain labels that are in use, each with its place.
type TakenLabels = BTreeSet<(PlaceId, String)>;

/// Takes `label` in a place, with a number in brackets if another household has it.
fn take_free_label(taken: &mut TakenLabels, place: PlaceId, label: &str) -> String {
    let short: String = label.chars().take(LABEL_CHARS_MAX - SUFFIX_CHARS).collect();
    let numbered = (2..usize::MAX).map(|n| format!("{short}（{n}）"));
    let mut choices = [label.to_owned()].into_iter().chain(numbered);
    choices.find(|label| taken.insert((place, plain(label)))).unwrap_or_default()
}

/// Adds the changes of label that can be made, and numbers a new or relocated household whose label stays with another.
/// Two households of a hamlet that would swap their labels keep them.
pub(super) fn assign_labels(
    plan: &mut ResidentRegisterImportPlan,
    roll: &CurrentResidentRegister<'_>,
    wishes: Vec<(&Household, String)>,
) {
    let stays = |home: &&Household| home.until.is_none() && plan.emptied.binary_search(&home.id).is_err();
    let to_key = |home: &Household| (home.place, plain(&home.label));
    let mut taken: TakenLabels = roll.households.iter().filter(stays).map(to_key).collect();

    let mut waiting = BTreeMap::new();
    let mut relocated = Vec::new();
    for (home, label) in wishes.into_iter().filter(|(home, _)| stays(home)) {
        let wished = (*plan.relocated.get(&home.id).unwrap_or(&home.place), plain(&label));
        if wished.0 != home.place {
            relocated.push((home, wished.0, label.clone()));
        }
        if wished != to_key(home) {
            waiting.insert(wished, (home, label));
        }
    }

    let mut free: Vec<_> = waiting.keys().filter(|wished| !taken.contains(*wished)).cloned().collect();
    let mut settled = BTreeSet::new();
    loop {
        // A relocated household cannot stay behind, so it takes a number when no wished label is free any more.
        let (home, place, label) = match free.pop() {
            Some(wished) => match waiting.remove(&wished) {
                Some((home, label)) => (home, wished.0, label),
                None => continue,
            },
            None => match relocated.pop() {
                Some(blocked) => blocked,
                None => break,
            },
        };

        // Each change frees a label, for which another household may wait.
        if settled.insert(home.id) {
            taken.remove(&to_key(home));
            free.push(to_key(home));
            plan.relabelled.push((home.id, take_free_label(&mut taken, place, &label)));
        }
    }

    for new in &mut plan.households {
        new.label = take_free_label(&mut taken, new.place, &new.label);
    }
}
