//! Moderates the texts of a meeting recorded offline. Phones cannot run the moderation check, so a flagged discussion
//! point enters withheld. The merge page shows every other flagged text in a form field, which is moderated like any other.

use super::load::MeetingOfflineKits;
use crate::Result;
use civic::decide::annex::OBSERVER_NAME_CHARS_MAX;
use civic::decide::kit::merge::{MergedOfflineEvents, ReplayAction};
use civic::decide::meeting::{OFFICER_NAME_CHARS_MAX, VENUE_CHARS_MAX};
use civic::decide::motion::{DISSENT_TEXT_CHARS_MAX, MOTION_TEXT_CHARS_MAX};
use civic::decide::point::POINT_TEXT_CHARS_MAX;
use civic::moderation::{HarmKind, KnownResidents, ModerationFinding, find_harmful_content, mask_harmful_content};
use civic::people::place::find_village;
use civic::text;
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use store::Tx;
use store::moderation::known;

/// Maximum number of flagged texts on one page. Further ones are masked and truncated automatically.
const FLAGGED_TEXTS_MAX: usize = 100;

/// A text's audience and maximum length. The audience is a field name from the route's `Texts`.
type TextModerationRule = (&'static str, usize);
const SIGNER_NAME_MODERATION_RULE: TextModerationRule = ("signed", OFFICER_NAME_CHARS_MAX);

/// A text that a person must correct or confirm before it can be saved.
#[derive(Clone, Debug)]
pub struct FlaggedText {
    pub field: String,
    pub text: String,
    pub max: usize,
}

fn collect_texts_to_moderate(merged: &mut MergedOfflineEvents, formal: bool) -> Vec<(&mut String, TextModerationRule)> {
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
            // The minutes of a formal meeting have no form in which a volunteer could be reviewed later.
            ReplayAction::Point { said, .. } if formal => {
                all.extend(said.by.as_mut().map(|by| (by, ("host", OFFICER_NAME_CHARS_MAX))));
            }
            _ => {}
        }
    }
    all.retain(|(text, _)| !text.is_empty());
    all
}

/// The texts of a meeting that a person must review.
#[derive(Clone, Debug, Default)]
pub struct ModerationOutcome {
    /// These hold back the meeting.
    pub flagged: Vec<FlaggedText>,
    /// The texts and volunteers of discussion points, which wait alone.
    pub withheld: BTreeSet<String>,
}

/// Normalises `text`. Returns whether it is fit to be published.
fn normalise_if_harmless(text: &mut String, (reach, max): TextModerationRule, known: &KnownResidents) -> bool {
    match parse_text(text, max).filter(|good| find_alarms(good, reach, known).is_empty()) {
        Some(good) => *text = good,
        None => {
            text.retain(|c| c == '\n' || !c.is_control());
            return false;
        }
    }
    true
}

fn parse_text(text: &str, max: usize) -> Option<String> {
    if max > VENUE_CHARS_MAX { text::parse_multiline_text(text, max) } else { text::parse_line(text, max) }.ok()
}

fn find_alarms(text: &str, reach: &str, known: &KnownResidents) -> Vec<ModerationFinding> {
    let found = if reach == "private" { Vec::new() } else { find_harmful_content(text, known) };
    found.into_iter().filter(|alarm| reach != "signed" || alarm.harm != HarmKind::Name).collect()
}

fn collect_point_texts(merged: &mut MergedOfflineEvents, formal: bool) -> Vec<(&mut String, TextModerationRule)> {
    let mut all = Vec::new();
    for step in &mut merged.steps {
        if let ReplayAction::Point { said, .. } = &mut step.act {
            all.push((&mut said.text, ("said", POINT_TEXT_CHARS_MAX)));
            all.extend(said.by.as_mut().filter(|_| !formal).map(|by| (by, ("host", OFFICER_NAME_CHARS_MAX))));
        }
    }
    all.retain(|(text, _)| !text.is_empty());
    all
}

/// Normalises every text of `merged`, and returns those that a person must review. `mended` holds their corrections, by
/// form field.
pub fn moderate_texts(
    tx: &mut Tx<'_>,
    loaded: &MeetingOfflineKits,
    merged: &mut MergedOfflineEvents,
    mended: &BTreeMap<String, String>,
) -> Result<ModerationOutcome> {
    let formal =
        !merged.as_talk && loaded.ground.meeting.as_ref().is_some_and(|one| one.sort.deciding_body().is_some());
    let mut whole = String::new();
    for collect in [collect_texts_to_moderate, collect_point_texts] {
        whole.extend(collect(merged, formal).into_iter().map(|(text, _)| text.replace('\0', "") + "\n"));
    }
    let at = find_village(&loaded.ancestors).or(loaded.ancestors.first()).filter(|_| !whole.is_empty());
    let known = at.map(|at| known::load_known_residents(tx, at, &whole)).transpose()?.unwrap_or_default();
    let mut outcome = ModerationOutcome::default();
    for (text, rule) in collect_point_texts(merged, formal) {
        if !normalise_if_harmless(text, rule, &known) && !text.is_empty() {
            outcome.withheld.insert(text.clone());
        }
    }
    for (text, (reach, max)) in collect_texts_to_moderate(merged, formal) {
        let digest = Sha256::digest(format!("{max} {text}"));
        if normalise_if_harmless(text, (reach, max), &known) {
            continue;
        }
        let field = format!("{reach}-{}", u64::from_be_bytes(digest.first_chunk().copied().unwrap_or_default()));
        let listed = outcome.flagged.iter().any(|one| one.field == field);
        if !listed && outcome.flagged.len() >= FLAGGED_TEXTS_MAX {
            let cut: String = mask_harmful_content(text, &find_alarms(text, reach, &known)).chars().take(max).collect();
            *text = parse_text(&cut, max).unwrap_or_else(|| "…".to_owned());
            continue;
        }
        let typed = mended.get(&field).cloned();
        if !listed {
            outcome.flagged.push(FlaggedText { field, text: text.clone(), max });
        }
        if let Some(typed) = typed {
            *text = typed;
        }
    }
    Ok(outcome)
}
