//! Merges the motions and vote counts of all phones, and orders them among the arrivals and departures.

use super::difference::{MergeConflictChoice, MergeConflictCollector, MergeConflictKind, SimpleConflictResolution};
use super::jotting::{OfflineEventPayload, OfflineMotion};
use super::merge::{PhoneUpload, ReplayAction, ReplayStep, ServerMeetingState, TimedOfflineEvent};
use super::points::is_similar_text;
use super::room::compute_attendance;
use crate::decide::attendance::AttendanceState;
use crate::decide::meeting::Meeting;
use crate::decide::motion::{CastVoteTotals, MotionState, VoteCountInput};
use crate::decide::roll::VoteWeight;
use crate::id::KitId;
use crate::time::Timestamp;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// How many earlier motions each motion is compared with to find duplicates.
const EARLIER_MOTIONS_COMPARED_MAX: usize = 50;

type DuplicateMotionAliases = BTreeMap<Uuid, Uuid>;

fn resolve_motion_alias(aliases: &DuplicateMotionAliases, key: Uuid) -> Uuid {
    aliases.get(&key).copied().unwrap_or(key)
}

/// Collects the new motions. Duplicates of a motion from another phone or the website are added to `aliases` instead.
fn collect_motions(
    all: &[TimedOfflineEvent<'_>],
    ground: &ServerMeetingState,
    aliases: &mut DuplicateMotionAliases,
    desk: &mut MergeConflictCollector<'_>,
) -> Vec<(ReplayStep, OfflineMotion)> {
    let moved = || {
        all.iter()
            .filter_map(|one| if let OfflineEventPayload::Motion(moved) = one.what { Some((one, moved)) } else { None })
    };
    let last: BTreeMap<Uuid, &OfflineMotion> = moved().map(|(_, moved)| (moved.key, moved)).collect();
    let mut kept: Vec<(ReplayStep, OfflineMotion)> = Vec::new();
    let mut seen = BTreeSet::new();
    for (one, first) in moved().filter(|(_, moved)| seen.insert(moved.key)) {
        let own = last.get(&first.key).copied().unwrap_or(first);
        if aliases.contains_key(&own.key) {
            continue;
        }
        let own = OfflineMotion { amends: own.amends.map(|key| resolve_motion_alias(aliases, key)), ..own.clone() };
        let on_pages = ground.motions.iter().map(|(motion, _)| motion).find(|motion| {
            motion.state != MotionState::Withdrawn && motion.matter == own.matter && motion.text == own.text
        });
        let near = || {
            let others = kept.iter().rev().take(EARLIER_MOTIONS_COMPARED_MAX).filter(|(step, _)| step.kit != one.kit);
            others.map(|(_, known)| known).filter(|known| known.matter == own.matter && known.amends == own.amends)
        };
        let same = near().find(|known| {
            (&known.text, known.affair, known.item, known.mode) == (&own.text, own.affair, own.item, own.mode)
        });
        let mut rewords = false;
        let twin = on_pages.map(|motion| motion.id.uuid()).or(same.map(|known| known.key)).or_else(|| {
            // Any motion that only the other phone holds may be this one, however it is worded.
            let is_shared = |known: &OfflineMotion| {
                let mut noted = moved().filter(|(other, _)| other.kit == one.kit);
                noted.any(|(_, other)| other.text == known.text || aliases.get(&other.key) == Some(&known.key))
            };
            let known = near()
                .find(|known| is_similar_text(&known.text, &own.text))
                .or_else(|| near().find(|known| !is_shared(known)))?;
            let with_count = |moved: &OfflineMotion| {
                let in_favour = all.iter().rev().find_map(|one| match one.what {
                    OfflineEventPayload::Count { motion, counting, pile: None } if *motion == moved.key => {
                        Some(counting.tally.in_favour.units)
                    }
                    _ => None,
                });
                (moved.text.clone(), in_favour)
            };
            let about = MergeConflictKind::AlikeMotions { one: with_count(known), other: with_count(&own) };
            let ruling = desk.register_and_get_resolution(
                &format!("alike-{}", own.key),
                about,
                &[SimpleConflictResolution::Both, SimpleConflictResolution::Same, SimpleConflictResolution::SameLater],
            );
            rewords = ruling == SimpleConflictResolution::SameLater;
            (ruling != SimpleConflictResolution::Both).then_some(known.key)
        });
        if let Some((step, known)) = kept.iter_mut().find(|(_, known)| rewords && Some(known.key) == twin) {
            known.text.clone_from(&own.text);
            step.act = ReplayAction::Put(known.clone());
        }
        match twin {
            Some(twin) => drop(aliases.insert(own.key, twin)),
            None => kept.push((one.build_replay_step(ReplayAction::Put(own.clone())), own)),
        }
    }
    kept
}

/// Each phone's latest report on one motion: its vote counts per ballot stack, or the motion's withdrawal.
#[derive(Default)]
struct MotionReportsByPhone<'a> {
    counts: BTreeMap<(Option<char>, KitId), (TimedOfflineEvent<'a>, &'a VoteCountInput)>,
    withdrawn: BTreeMap<KitId, TimedOfflineEvent<'a>>,
}

/// Builds one option for the user for each distinct vote count that was reported.
fn list_distinct_vote_count_choices(
    counts: impl Iterator<Item = (Option<KitId>, VoteCountInput)>,
) -> Vec<MergeConflictChoice> {
    let mut seen = BTreeSet::new();
    counts
        .map(|(kit, counting)| MergeConflictChoice::Count { counting, kit })
        .filter(|one| seen.insert(one.form_value()))
        .collect()
}

/// Adds up the vote counts of the ballot stacks, which are labelled with letters.
fn sum_ballot_stacks(
    key: Uuid,
    text: &str,
    words: &MotionReportsByPhone<'_>,
    desk: &mut MergeConflictCollector<'_>,
) -> Option<(Option<KitId>, VoteCountInput)> {
    let letters: BTreeSet<char> = words.counts.keys().filter_map(|(pile, _)| *pile).collect();
    let piles = letters.into_iter().filter_map(|letter| {
        let own = words.counts.iter().filter(|((pile, _), _)| *pile == Some(letter));
        let choices =
            list_distinct_vote_count_choices(own.map(|((_, kit), (_, counting))| (Some(*kit), (*counting).clone())));
        let about = MergeConflictKind::Count { motion: text.to_owned(), pile: Some(letter) };
        let chosen = if choices.len() > 1 {
            desk.register_and_get_choice(&format!("pile-{key}-{letter}"), about, choices)
        } else {
            choices.into_iter().next()?
        };
        if let MergeConflictChoice::Count { counting, kit } = chosen { Some((kit, counting)) } else { None }
    });
    piles.reduce(|(kit, sum), (_, more)| {
        let (a, b) = (sum.tally, more.tally);
        let tally = CastVoteTotals {
            in_favour: a.in_favour.plus(b.in_favour),
            against: a.against.plus(b.against),
            abstained: a.abstained.plus(b.abstained),
            invalid: a.invalid.plus(b.invalid),
        };
        (kit, VoteCountInput { tally, dissent: sum.dissent.clone().or(more.dissent), ..sum })
    })
}

/// Builds the step that counts or withdraws one motion; `None` if the server already has it.
fn build_motion_outcome_step(
    key: Uuid,
    text: &str,
    words: &MotionReportsByPhone<'_>,
    ground: &ServerMeetingState,
    desk: &mut MergeConflictCollector<'_>,
) -> Option<ReplayStep> {
    let known = ground.motions.iter().find(|(motion, _)| motion.id.uuid() == key);
    let on_pages = known.and_then(|(_, counting)| counting.clone());
    let whole = words.counts.iter().filter(|((pile, _), _)| pile.is_none());
    let whole = whole.map(|((_, kit), (_, counting))| (Some(*kit), (*counting).clone()));
    let all = on_pages.clone().map(|counting| (None, counting)).into_iter().chain(whole);
    let mut choices = list_distinct_vote_count_choices(all.chain(sum_ballot_stacks(key, text, words, desk)));
    if !words.withdrawn.is_empty() {
        choices.push(MergeConflictChoice::Ruling(SimpleConflictResolution::Withdrawn));
    }
    let about = MergeConflictKind::Count { motion: text.to_owned(), pile: None };
    let chosen = if choices.len() > 1 {
        desk.register_and_get_choice(&format!("count-{key}"), about, choices.clone())
    } else {
        choices.first()?.clone()
    };
    match chosen {
        MergeConflictChoice::Count { kit: None, .. } => None,
        MergeConflictChoice::Count { counting, kit: Some(kit) } => {
            let at = words.counts.values().map(|(one, _)| one.at).min()?;
            let others = choices.into_iter().filter_map(|one| match one {
                MergeConflictChoice::Count { counting: other, .. }
                    if other.tally != counting.tally && on_pages.is_none() =>
                {
                    Some(other)
                }
                _ => None,
            });
            Some(ReplayStep { kit, at, act: ReplayAction::Count { motion: key, others: others.collect(), counting } })
        }
        _ if known.is_some_and(|(motion, _)| motion.state == MotionState::Withdrawn) => None,
        _ => Some(words.withdrawn.values().next()?.build_replay_step(ReplayAction::Withdraw(key))),
    }
}

/// Adds motions, recusals and counts to the attendance `steps`. Returns the aliases of duplicate motions.
pub(super) fn add_vote_steps(
    steps: &mut Vec<ReplayStep>,
    all: &[TimedOfflineEvent<'_>],
    phones: &[PhoneUpload],
    ground: &ServerMeetingState,
    desk: &mut MergeConflictCollector<'_>,
) -> DuplicateMotionAliases {
    let earlier = phones.iter().flat_map(|phone| &phone.jottings).filter_map(|one| match &one.read {
        Some((_, _, OfflineEventPayload::Motion(moved))) => Some((moved.key, one.became?.uuid())),
        _ => None,
    });
    let mut aliases: DuplicateMotionAliases = earlier.collect();
    let motions = collect_motions(all, ground, &mut aliases, desk);
    let mut texts: BTreeMap<Uuid, &str> =
        ground.motions.iter().map(|(one, _)| (one.id.uuid(), one.text.as_str())).collect();
    texts.extend(motions.iter().map(|(_, moved)| (moved.key, moved.text.as_str())));
    let put_at: BTreeMap<Uuid, Timestamp> = motions.iter().map(|(step, moved)| (moved.key, step.at)).collect();
    let mut words: BTreeMap<Uuid, MotionReportsByPhone<'_>> = BTreeMap::new();
    let mut back = BTreeMap::new();
    for one in all {
        match one.what {
            OfflineEventPayload::Count { motion, counting, pile } => {
                let own = words.entry(resolve_motion_alias(&aliases, *motion)).or_default();
                own.withdrawn.remove(&one.kit);
                // A corrected count keeps the time of the original vote.
                own.counts.entry((*pile, one.kit)).or_insert((*one, counting)).1 = counting;
            }
            OfflineEventPayload::Withdraw(motion) => {
                let own = words.entry(resolve_motion_alias(&aliases, *motion)).or_default();
                own.counts.retain(|(_, kit), _| *kit != one.kit);
                own.withdrawn.insert(one.kit, *one);
            }
            OfflineEventPayload::Back { motion, unit } => {
                back.entry((resolve_motion_alias(&aliases, *motion), *unit)).or_insert(*one);
            }
            _ => {}
        }
    }
    let text = |key: &Uuid| texts.get(key).copied().unwrap_or_default();
    let not_before = |key: &Uuid, step: ReplayStep| ReplayStep {
        at: step.at.max(put_at.get(key).copied().unwrap_or(step.at)),
        ..step
    };
    let ends: BTreeMap<Uuid, ReplayStep> = words
        .iter()
        .filter_map(|(key, own)| {
            Some((*key, not_before(key, build_motion_outcome_step(*key, text(key), own, ground, desk)?)))
        })
        .collect();
    steps.extend(motions.iter().map(|(step, _)| step.clone()));
    for ((motion, unit), one) in back {
        if !ground.motions.iter().any(|(known, _)| known.id.uuid() == motion && known.recused.contains(&unit)) {
            // Date the recusal just before the vote, so that it comes after any check-in recorded on another phone.
            let at = ends.get(&motion).map_or(one.at, |end| end.at);
            let left = steps.iter().find(|step| step.act == ReplayAction::Left(unit) && step.at >= one.at);
            let at = left.map_or(at, |left| at.min(left.at.plus_millis(-1)));
            steps.push(not_before(
                &motion,
                ReplayStep { at, ..one.build_replay_step(ReplayAction::Back { motion, unit }) },
            ));
        }
    }
    // Order simultaneous votes with the later motion first, because it is the amendment, which is voted on first.
    let order: BTreeMap<Uuid, usize> = motions.iter().zip(1..).map(|((_, moved), n)| (moved.key, n)).collect();
    let mut ends: Vec<(Uuid, ReplayStep)> = ends.into_iter().collect();
    ends.sort_by_key(|(key, _)| std::cmp::Reverse(order.get(key).copied()));
    steps.extend(ends.into_iter().map(|(_, step)| step));
    steps.sort_by_key(|step| step.at);
    if ground.meeting.as_ref().is_some_and(Meeting::is_convened_or_open) {
        for key in words.keys() {
            resolve_late_arrival_conflicts(steps, *key, text(key), ground, desk);
        }
    }
    aliases
}

/// Reports a conflict if a motion's first count has more votes than checked-in voters, or lacks a quorum that later
/// check-ins would give it.
fn resolve_late_arrival_conflicts(
    steps: &mut Vec<ReplayStep>,
    key: Uuid,
    text: &str,
    ground: &ServerMeetingState,
    desk: &mut MergeConflictCollector<'_>,
) {
    let found = steps.iter().enumerate().find_map(|(at, step)| match &step.act {
        ReplayAction::Count { motion, counting, .. } if *motion == key => Some((at, counting.tally.total_cast().units)),
        _ => None,
    });
    let counted = ground.motions.iter().any(|(motion, counting)| motion.id.uuid() == key && counting.is_some());
    let Some((at, votes)) = found.filter(|_| !counted) else { return };
    let (before, after) = steps.split_at(at);
    let room = compute_attendance(before, ground);
    let there = |unit: &Uuid| room.units.get(unit) == Some(&AttendanceState::There);
    let noted = before
        .iter()
        .filter(|step| matches!(step.act, ReplayAction::Back { motion, unit } if motion == key && there(&unit)));
    let known =
        ground.motions.iter().filter(|(motion, _)| motion.id.uuid() == key).flat_map(|(motion, _)| &motion.recused);
    let back = noted.count() + known.filter(|unit| there(unit)).count();
    let needed = votes.saturating_add(i64::try_from(back).unwrap_or(i64::MAX));
    // For each voter first checked in after the vote: the step's position, and the running attendance total up to it.
    let (mut seen, mut sum) = (BTreeSet::new(), room.there);
    let mut late: Vec<(usize, VoteWeight)> = Vec::new();
    for (position, step) in after.iter().enumerate() {
        if let ReplayAction::Came(mark) = step.act
            && !room.units.contains_key(&mark.unit)
            && seen.insert(mark.unit)
        {
            sum = sum.plus(ground.units.get(&mark.unit).copied().unwrap_or_default());
            late.push((position, sum));
        }
    }
    let suffices =
        |there: VoteWeight| there.units >= needed && (ground.meets_quorum(there) || !ground.meets_quorum(sum));
    if suffices(room.there) {
        return;
    }
    // Find the fewest late check-ins that make the vote count valid. The number matters, because the majority is
    // computed from those present.
    let least = late.iter().position(|(_, there)| suffices(*there)).map(|last| last + 1);
    let mut rulings = Vec::new();
    rulings.extend(least.map(|_| SimpleConflictResolution::CameEarlier));
    rulings.extend(least.filter(|least| *least < late.len()).map(|_| SimpleConflictResolution::SomeEarlier));
    rulings.push(if needed > room.there.units {
        SimpleConflictResolution::StayOpen
    } else {
        SimpleConflictResolution::CameLater
    });
    let about =
        MergeConflictKind::Hands { motion: text.to_owned(), votes, marked: room.there.units, later: late.len(), least };
    match desk.register_and_get_resolution(&format!("hands-{key}"), about, &rulings) {
        ruling @ (SimpleConflictResolution::CameEarlier | SimpleConflictResolution::SomeEarlier) => {
            let moved = least.filter(|_| ruling == SimpleConflictResolution::SomeEarlier).unwrap_or(late.len());
            let moved: BTreeSet<usize> = late.iter().take(moved).map(|(position, _)| *position).collect();
            let part = |early: bool| {
                let own = after.iter().enumerate().filter(|(position, _)| moved.contains(position) == early);
                own.map(|(_, step)| step.clone()).collect::<Vec<ReplayStep>>()
            };
            // Insert the late check-ins after the earlier votes, which must not change, and before this vote's
            // recusals.
            let (voted, open) = before.split_at(
                before
                    .iter()
                    .rposition(|step| matches!(step.act, ReplayAction::Count { .. }))
                    .map_or(0, |last| last + 1),
            );
            *steps = [voted.to_vec(), part(true), open.to_vec(), part(false)].concat();
        }
        SimpleConflictResolution::StayOpen => drop(steps.remove(at)),
        _ => {}
    }
}
