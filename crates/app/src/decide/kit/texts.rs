//! Moderates the texts of a meeting recorded offline. Phones cannot run the moderation check, so the merge page shows
//! each flagged text in a form field, which is then moderated like any other.

use crate::Result;
use civic::decide::annex::OBSERVER_NAME_CHARS_MAX;
use civic::decide::kit::merge::{MergedOfflineEvents, ReplayAction};
use civic::decide::meeting::{OFFICER_NAME_CHARS_MAX, VENUE_CHARS_MAX};
use civic::decide::motion::{DISSENT_TEXT_CHARS_MAX, MOTION_TEXT_CHARS_MAX};
use civic::decide::point::POINT_TEXT_CHARS_MAX;
use civic::moderation::{HarmKind, find_harmful_content, mask_harmful_content};
use civic::people::place::{Place, find_village};
use civic::text;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use store::Tx;
use store::moderation::known;

/// Maximum number of flagged texts on one page. Further ones are masked and truncated automatically.
const FLAGGED_TEXTS_MAX: usize = 100;

/// A text's audience and maximum length. The audience is a field name from `moderation::forms`.
type TextModerationRule = (&'static str, usize);
const SIGNER_NAME_MODERATION_RULE: TextModerationRule = ("signed", OFFICER_NAME_CHARS_MAX);

/// A text that a person must correct or confirm before it can be saved.
#[derive(Clone, Debug)]
pub struct FlaggedText {
    pub field: String,
    pub text: String,
    pub max: usize,
}

fn collect_texts_to_moderate(merged: &mut MergedOfflineEvents) -> Vec<(&mut String, TextModerationRule)> {
    let opening = &mut merged.opening;
    let mut all: Vec<_> =
        opening.chair.iter_mut().chain(&mut opening.recorder).map(|name| (name, SIGNER_NAME_MODERATION_RULE)).collect();
    all.extend(opening.venue.as_mut().map(|venue| (venue, ("host", VENUE_CHARS_MAX))));
    for step in &mut merged.steps {
        match &mut step.act {
            ReplayAction::Observer(text) => all.push((text, ("private", OBSERVER_NAME_CHARS_MAX))),
            ReplayAction::Put(moved) => {
                all.push((&mut moved.text, ("said", MOTION_TEXT_CHARS_MAX)));
                all.extend(
                    moved.mover.iter_mut().chain(&mut moved.seconder).map(|name| (name, SIGNER_NAME_MODERATION_RULE)),
                );
            }
            ReplayAction::Count { counting, others, .. } => {
                for one in others.iter_mut().chain([counting]) {
                    all.extend([
                        (&mut one.teller, SIGNER_NAME_MODERATION_RULE),
                        (&mut one.scrutineer, SIGNER_NAME_MODERATION_RULE),
                    ]);
                    all.extend(one.dissent.as_mut().map(|text| (text, ("said", DISSENT_TEXT_CHARS_MAX))));
                }
            }
            ReplayAction::Point { said, .. } => {
                all.push((&mut said.text, ("said", POINT_TEXT_CHARS_MAX)));
                all.extend(said.by.as_mut().map(|by| (by, ("host", OFFICER_NAME_CHARS_MAX))));
            }
            _ => {}
        }
    }
    all.retain(|(text, _)| !text.is_empty());
    all
}

/// Normalises every text of `merged`, and returns those that a person must review. `mended` holds their corrections, by
/// form field.
pub fn moderate_texts(
    tx: &mut Tx<'_>,
    line: &[Place],
    merged: &mut MergedOfflineEvents,
    mended: &BTreeMap<String, String>,
) -> Result<Vec<FlaggedText>> {
    let all = collect_texts_to_moderate(merged);
    let whole = all.iter().map(|(text, _)| text.replace('\0', "")).collect::<Vec<_>>().join("\n");
    let at = find_village(line).or(line.first()).filter(|_| !whole.is_empty());
    let known = at.map(|at| known::load_known_residents(tx, at, &whole)).transpose()?.unwrap_or_default();
    let mut doubted: Vec<FlaggedText> = Vec::new();
    for (text, (reach, max)) in all {
        let alarms = |text: &str| {
            let found = if reach == "private" { Vec::new() } else { find_harmful_content(text, &known) };
            found.into_iter().filter(|alarm| reach != "signed" || alarm.harm != HarmKind::Name).collect::<Vec<_>>()
        };
        let cleaned = |text: &str| {
            if max > VENUE_CHARS_MAX { text::parse_multiline_text(text, max) } else { text::parse_line(text, max) }.ok()
        };
        if let Some(good) = cleaned(text).filter(|good| alarms(good).is_empty()) {
            *text = good;
            continue;
        }
        let digest = Sha256::digest(format!("{max} {text}"));
        let field = format!("{reach}-{}", u64::from_be_bytes(digest.first_chunk().copied().unwrap_or_default()));
        let readable: String = text.chars().filter(|c| *c == '\n' || !c.is_control()).collect();
        let listed = doubted.iter().any(|one| one.field == field);
        if !listed && doubted.len() >= FLAGGED_TEXTS_MAX {
            let cut: String = mask_harmful_content(&readable, &alarms(&readable)).chars().take(max).collect();
            *text = cleaned(&cut).unwrap_or_else(|| "…".to_owned());
            continue;
        }
        if let Some(typed) = mended.get(&field) {
            text.clone_from(typed);
        }
        if !listed {
            doubted.push(FlaggedText { field, text: readable, max });
        }
    }
    Ok(doubted)
}
