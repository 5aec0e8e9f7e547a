//! Merges the discussion points from all phones at a meeting, removing duplicates and attaching voice notes and photos.

use super::difference::{MergeConflictCollector, MergeConflictKind, SimpleConflictResolution};
use super::jotting::{AttachmentKind, OfflineDiscussionPoint, OfflineEventPayload};
use super::merge::{PhoneUpload, ReplayAction, ReplayStep, ServerMeetingState, TimedOfflineEvent, is_file_uploaded};
use crate::text::is_chinese_char;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// How many earlier discussion points each one is compared with to find duplicates. A few suffice, because two people
/// who note the same speech do so at about the same time.
const EARLIER_TEXTS_COMPARED_MAX: usize = 12;
/// Maximum number of times that the user is asked whether two similar texts are duplicates. Beyond it, both texts are
/// kept.
const SIMILAR_TEXT_PROMPTS_MAX: usize = 30;
/// The Dice coefficient (over characters or words) at or above which two texts count as similar.
const SIMILARITY_MIN_PERCENT: usize = 45;

/// Whether two texts share enough Chinese characters, or words in other scripts, to record the same speech.
pub(super) fn is_similar_text(one: &str, other: &str) -> bool {
    fn parts(text: &str) -> BTreeSet<String> {
        let words = text.split(|c: char| is_chinese_char(c) || !c.is_alphanumeric()).filter(|word| !word.is_empty());
        text.chars().filter(|c| is_chinese_char(*c)).map(String::from).chain(words.map(str::to_lowercase)).collect()
    }
    let (one, other) = (parts(one), parts(other));
    let common = one.intersection(&other).count();
    common > 0 && common * 200 >= (one.len() + other.len()) * SIMILARITY_MIN_PERCENT
}

#[derive(Clone)]
struct DiscussionPointDraft<'a> {
    first: TimedOfflineEvent<'a>,
    said: OfflineDiscussionPoint,
    voice: Option<[u8; 32]>,
    photo: Option<[u8; 32]>,
}

impl DiscussionPointDraft<'_> {
    /// Whether the two points can be merged without a conflict in owner, due date or files.
    fn can_merge_with(&self, other: &Self) -> bool {
        fn fit<T: PartialEq>(one: &Option<T>, other: &Option<T>) -> bool {
            one.is_none() || other.is_none() || one == other
        }
        fit(&self.said.by, &other.said.by)
            && fit(&self.said.due, &other.said.due)
            && fit(&self.said.became, &other.said.became)
            && fit(&self.voice, &other.voice)
            && fit(&self.photo, &other.photo)
    }

    fn merge_with(&mut self, other: Self) {
        self.said.by = self.said.by.take().or(other.said.by);
        self.said.became = self.said.became.or(other.said.became);
        self.said.due = self.said.due.or(other.said.due);
        self.said.matter = self.said.matter.or(other.said.matter);
        (self.voice, self.photo) = (self.voice.or(other.voice), self.photo.or(other.photo));
    }

    fn summary_text(&self) -> String {
        let (by, due) = (self.said.by.clone(), self.said.due.map(|day| day.to_string()));
        [Some(self.said.text.clone()), by, due].into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}

/// Collects the latest wording of each point that was not struck out, in order of first appearance.
fn collect_discussion_points<'a>(
    all: &[TimedOfflineEvent<'a>],
    phones: &[PhoneUpload],
) -> Vec<DiscussionPointDraft<'a>> {
    let mut points: BTreeMap<Uuid, (usize, bool, DiscussionPointDraft<'a>)> = BTreeMap::new();
    let mut files = BTreeMap::new();
    for (position, one) in all.iter().enumerate() {
        match one.what {
            OfflineEventPayload::Point(said) => {
                let new = DiscussionPointDraft { first: *one, said: said.clone(), voice: None, photo: None };
                let (_, stands, known) = points.entry(said.key).or_insert((position, true, new));
                (*stands, known.said) = (true, said.clone());
            }
            OfflineEventPayload::Strike(key) => {
                points.entry(*key).and_modify(|(_, stands, _)| *stands = false);
            }
            OfflineEventPayload::File { kind, sha256, of: Some(key) } if is_file_uploaded(phones, sha256) => {
                files.insert((*key, *kind), *sha256);
            }
            _ => {}
        }
    }
    let mut standing: Vec<_> = points.into_values().filter(|(_, stands, _)| *stands).collect();
    standing.sort_by_key(|(position, ..)| *position);
    let with_files = standing.into_iter().map(|(.., one)| {
        let file = |kind| files.get(&(one.said.key, kind)).copied();
        DiscussionPointDraft { voice: file(AttachmentKind::Voice), photo: file(AttachmentKind::Photo), ..one }
    });
    with_files.filter(|one| !one.said.text.is_empty() || one.voice.is_some() || one.photo.is_some()).collect()
}

/// Builds the replay steps that save the discussion points. A point can belong to a motion only at a `formal` meeting.
pub(super) fn build_discussion_point_steps(
    all: &[TimedOfflineEvent<'_>],
    phones: &[PhoneUpload],
    ground: &ServerMeetingState,
    (formal, aliases): (bool, &BTreeMap<Uuid, Uuid>),
    desk: &mut MergeConflictCollector<'_>,
) -> Vec<ReplayStep> {
    let mut kept: Vec<DiscussionPointDraft<'_>> = Vec::new();
    let mut by_text: BTreeMap<String, usize> = BTreeMap::new();
    let mut asked = 0;
    for one in collect_discussion_points(all, phones) {
        let text = one.said.text.clone();
        if ground.points.contains(&text) && one.voice.is_none() && one.photo.is_none() && one.said.by.is_none() {
            continue;
        }
        let others = |at: &usize| !text.is_empty() && kept.get(*at).is_some_and(|k| k.first.kit != one.first.kit);
        let same = by_text.get(&text).copied().filter(others);
        let mut twin = same.filter(|at| kept.get(*at).is_some_and(|known| known.can_merge_with(&one)));
        if twin.is_none() && asked < SIMILAR_TEXT_PROMPTS_MAX {
            let mut near = (0..kept.len()).rev().take(EARLIER_TEXTS_COMPARED_MAX).filter(others);
            let found =
                same.or_else(|| near.find(|at| kept.get(*at).is_some_and(|k| is_similar_text(&k.said.text, &text))));
            if let Some(known) = found.and_then(|at| kept.get(at)) {
                asked += 1;
                let about = MergeConflictKind::Alike { one: known.summary_text(), other: one.summary_text() };
                let ruling = desk.register_and_get_resolution(
                    &format!("alike-{}", one.said.key),
                    about,
                    &[SimpleConflictResolution::Both, SimpleConflictResolution::Same],
                );
                twin = found.filter(|_| ruling == SimpleConflictResolution::Same);
            }
        }
        if let Some(known) = twin.and_then(|at| kept.get_mut(at)) {
            known.merge_with(one);
        } else {
            by_text.entry(text).or_insert(kept.len());
            kept.push(one);
        }
    }
    let step = |DiscussionPointDraft { first, said, voice, photo }: DiscussionPointDraft<'_>| {
        let motion = said.motion.filter(|_| formal).map(|key| aliases.get(&key).copied().unwrap_or(key));
        first.build_replay_step(ReplayAction::Point { said: OfflineDiscussionPoint { motion, ..said }, voice, photo })
    };
    kept.into_iter().map(step).collect()
}
