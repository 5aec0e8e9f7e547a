//! Merges the offline events (jottings) from all phones at a meeting. The result does not depend on upload order, and
//! conflicts are left for a person to resolve.

use super::difference::{
    MergeConflictAnswers, MergeConflictChoice, MergeConflictCollector, MergeConflictKind, OfflineMergeConflict,
    SimpleConflictResolution,
};
use super::jotting::{
    AttachmentKind, MeetingOpeningDetails, OfflineAttendanceEntry, OfflineDiscussionPoint, OfflineEventPayload,
    OfflineMotion, ReceivedOfflineEvent,
};
use super::{OfflineKit, phones, points, room, votes};
use crate::decide::attendance::AttendanceState;
use crate::decide::meeting::{Meeting, MeetingKind, MeetingState};
use crate::decide::motion::{Motion, VoteCountInput};
use crate::decide::roll::VoteWeight;
use crate::id::KitId;
use crate::time::{CountyTimeZone, Day, Timestamp};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// How far apart the phones' opening or closing times may be before the user is asked to choose.
const PHONE_TIME_GAP_TOLERANCE_MS: i64 = 30 * 60_000;

/// Everything that one phone has uploaded.
#[derive(Clone, Debug)]
pub struct PhoneUpload {
    pub kit: OfflineKit,
    /// The last day of the organiser's staff appointment; `None` if it is open-ended.
    pub post_until: Option<Day>,
    /// The phone's offline events, in any order.
    pub jottings: Vec<ReceivedOfflineEvent>,
    /// The SHA-256 of each file that has arrived.
    pub files: BTreeSet<[u8; 32]>,
}

/// The meeting's current state on the server.
#[derive(Clone, Debug, Default)]
pub struct ServerMeetingState {
    /// `None` for an informal meeting (talk) that was started on the phone and does not exist on the server yet.
    pub meeting: Option<Meeting>,
    /// The voting weight of each household or resident on the meeting's voter list.
    pub units: BTreeMap<Uuid, VoteWeight>,
    /// How many voters on the current voter list were missing from every phone's offline copy.
    pub new_units: usize,
    /// The voting weight needed for the quorum.
    pub needed: VoteWeight,
    pub came: BTreeMap<Uuid, AttendanceState>,
    /// Each motion with its last count.
    pub motions: Vec<(Motion, Option<VoteCountInput>)>,
    /// The texts of the discussion points already saved on the server.
    pub points: BTreeSet<String>,
    /// Whether some of the saved points came from no phone.
    pub has_online_points: bool,
    /// The names of the observers already recorded.
    pub observers: BTreeSet<String>,
}

impl ServerMeetingState {
    pub(super) fn is_formal(&self) -> bool {
        self.meeting.as_ref().is_some_and(|one| matches!(one.sort, MeetingKind::Formal { .. }))
    }

    pub(super) fn meets_quorum(&self, there: VoteWeight) -> bool {
        there.units >= self.needed.units && there.area_cm2 >= self.needed.area_cm2
    }
}

/// One database write to replay from the offline events. A motion is identified by its server id, or by the key of an
/// earlier `Put`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplayAction {
    Came(OfflineAttendanceEntry),
    Left(Uuid),
    Mistaken(Uuid),
    Observer(String),
    Put(OfflineMotion),
    Withdraw(Uuid),
    Back {
        motion: Uuid,
        unit: Uuid,
    },
    /// Records a vote count. `others` holds the conflicting counts that were not chosen, which are stored as earlier
    /// counts.
    Count {
        motion: Uuid,
        counting: VoteCountInput,
        others: Vec<VoteCountInput>,
    },
    /// Records a discussion point. Its files are identified by the SHA-256 that the phone sent.
    Point {
        said: OfflineDiscussionPoint,
        voice: Option<[u8; 32]>,
        photo: Option<[u8; 32]>,
    },
    Sheet([u8; 32]),
    Close {
        agreed: bool,
    },
}

/// An action, with the phone that recorded it and its time on the server's clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplayStep {
    pub kit: KitId,
    pub at: Timestamp,
    pub act: ReplayAction,
}

/// The merged offline events of all phones, ready to be replayed once `is_fully_resolved` returns true.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergedOfflineEvents {
    /// The phone that began the meeting, and the start time; `None` if there are no events to apply.
    pub began: Option<(KitId, Timestamp)>,
    pub opening: MeetingOpeningDetails,
    /// The steps to apply, in replay order.
    pub steps: Vec<ReplayStep>,
    pub differences: Vec<OfflineMergeConflict>,
    /// Whether the event times are unknown, so that the meeting counts as recorded on paper.
    pub on_paper: bool,
    /// Whether the discussion points go into a new informal meeting (talk), because the planned meeting did not take
    /// place.
    pub as_talk: bool,
    /// The phones whose offline events are attributed to the person applying the merge instead of to the phone's
    /// organiser.
    pub vouched: BTreeSet<KitId>,
    /// For a motion that two phones recorded, maps the duplicate's key to the key used for both.
    pub aliases: BTreeMap<Uuid, Uuid>,
}

impl MergedOfflineEvents {
    /// Whether every merge conflict has been resolved.
    pub fn is_fully_resolved(&self) -> bool {
        self.differences.iter().all(|one| one.chosen.is_some())
    }

    /// Whether any chosen conflict resolution discards offline events.
    pub fn discards_offline_events(&self) -> bool {
        self.has_conflict_resolution(SimpleConflictResolution::LeaveOut)
    }

    fn has_conflict_resolution(&self, ruling: SimpleConflictResolution) -> bool {
        self.differences
            .iter()
            .any(|one| one.chosen.and_then(|at| one.choices.get(at)) == Some(&MergeConflictChoice::Ruling(ruling)))
    }
}

/// An accepted offline event (jotting), with its time converted to the server's clock.
#[derive(Clone, Copy, Debug)]
pub(super) struct TimedOfflineEvent<'a> {
    pub kit: KitId,
    pub at: Timestamp,
    pub what: &'a OfflineEventPayload,
}

impl TimedOfflineEvent<'_> {
    pub(super) fn build_replay_step(&self, act: ReplayAction) -> ReplayStep {
        ReplayStep { kit: self.kit, at: self.at, act }
    }
}

/// Merges the phones' offline events that have not been applied yet. No step is dated after `now`.
pub fn merge_offline_events(
    phones: &[PhoneUpload],
    ground: &ServerMeetingState,
    answers: &MergeConflictAnswers,
    zone: &CountyTimeZone,
    now: Timestamp,
) -> MergedOfflineEvents {
    let desk = &mut MergeConflictCollector { answers, asked: Vec::new() };
    let heard = phones::collect_offline_events(phones, ground, desk, zone, now);
    let all = &heard.all;
    let opens = |one: &&TimedOfflineEvent<'_>| matches!(one.what, OfflineEventPayload::Open(_));
    let first = pick_opening_or_closing_event(all.iter().filter(opens), false, desk);
    let mut merged = MergedOfflineEvents {
        began: first
            .or_else(|| all.iter().find(|one| *one.what != OfflineEventPayload::Done))
            .map(|one| (one.kit, one.at)),
        opening: match first.map(|one| one.what) {
            Some(OfflineEventPayload::Open(opening)) => opening.clone(),
            _ => MeetingOpeningDetails::default(),
        },
        steps: Vec::new(),
        differences: Vec::new(),
        on_paper: heard.on_paper,
        as_talk: false,
        vouched: heard.vouched.clone(),
        aliases: BTreeMap::new(),
    };
    resolve_schedule_conflict(&mut merged, ground, desk, zone);
    if merged.began.is_some() {
        let formal = ground.is_formal() && !merged.as_talk;
        if formal {
            merged.steps = room::build_attendance_steps(all, ground, desk);
            merged.aliases = votes::add_vote_steps(&mut merged.steps, all, phones, ground, desk);
            merged.steps.extend(build_observer_and_photo_steps(all, phones, ground));
        }
        merged.steps.extend(points::build_discussion_point_steps(all, phones, ground, (formal, &merged.aliases), desk));
        merged.differences.append(&mut desk.asked);
        let close = build_close_step(&merged, all, phones, ground, formal, desk);
        merged.steps.extend(close);
    }
    merged.differences.append(&mut desk.asked);
    merged
}

/// Picks the first opening or the last closing. If the phones' times are far apart, a person chooses.
fn pick_opening_or_closing_event<'t, 'a>(
    all: impl Iterator<Item = &'t TimedOfflineEvent<'a>>,
    last: bool,
    desk: &mut MergeConflictCollector<'_>,
) -> Option<&'t TimedOfflineEvent<'a>> {
    // If a phone recorded several openings or closings, use its last one.
    let by_phone: BTreeMap<KitId, &TimedOfflineEvent<'_>> = all.map(|one| (one.kit, one)).collect();
    let mut own: Vec<&TimedOfflineEvent<'_>> = by_phone.into_values().collect();
    own.sort_by_key(|one| one.at);
    if last {
        own.reverse();
    }
    let usual = *own.first()?;
    if own.iter().all(|one| (one.at.millis() - usual.at.millis()).abs() <= PHONE_TIME_GAP_TOLERANCE_MS) {
        return Some(usual);
    }
    let choices = own.iter().map(|one| MergeConflictChoice::Moment { kit: one.kit, at: one.at }).collect();
    let (key, about) = if last { ("closed", MergeConflictKind::Closed) } else { ("opened", MergeConflictKind::Opened) };
    let chosen = desk.register_and_get_choice(key, about, choices).form_value();
    own.into_iter().find(|one| one.kit.to_string() == chosen)
}

/// Reports a conflict if the meeting was called off, or was recorded on a day other than the scheduled one.
fn resolve_schedule_conflict(
    merged: &mut MergedOfflineEvents,
    ground: &ServerMeetingState,
    desk: &mut MergeConflictCollector<'_>,
    zone: &CountyTimeZone,
) {
    use MeetingState as S;
    let (Some(meeting), Some((_, at))) = (&ground.meeting, merged.began) else { return };
    let noted = zone.local_day_of(at);
    let ruling = match (meeting.state, meeting.held_on) {
        (S::Cancelled | S::Postponed | S::FailedNotice | S::Draft, _) => desk.register_and_get_resolution(
            "off",
            MergeConflictKind::CalledOff,
            &[SimpleConflictResolution::AsTalk, SimpleConflictResolution::LeaveOut],
        ),
        (S::Convened, Some(called)) if ground.is_formal() && !merged.on_paper && noted != called => {
            let rulings = [
                SimpleConflictResolution::OnItsDay,
                SimpleConflictResolution::AsTalk,
                SimpleConflictResolution::LeaveOut,
            ];
            desk.register_and_get_resolution("day", MergeConflictKind::OtherDay { called, noted }, &rulings)
        }
        _ => return,
    };
    merged.on_paper |= ruling == SimpleConflictResolution::OnItsDay;
    merged.as_talk = ruling == SimpleConflictResolution::AsTalk;
    if ruling == SimpleConflictResolution::LeaveOut {
        merged.began = None;
    }
}

/// Builds the steps for observers and photos of signed sheets, without duplicates.
fn build_observer_and_photo_steps(
    all: &[TimedOfflineEvent<'_>],
    phones: &[PhoneUpload],
    ground: &ServerMeetingState,
) -> Vec<ReplayStep> {
    let (mut observers, mut sheets) = (ground.observers.clone(), BTreeSet::new());
    let act = |one: &TimedOfflineEvent<'_>| match one.what {
        OfflineEventPayload::Observer(text) if observers.insert(text.clone()) => {
            Some(one.build_replay_step(ReplayAction::Observer(text.clone())))
        }
        OfflineEventPayload::File { kind: AttachmentKind::Sheet, sha256, .. }
            if is_file_uploaded(phones, sha256) && sheets.insert(*sha256) =>
        {
            Some(one.build_replay_step(ReplayAction::Sheet(*sha256)))
        }
        _ => None,
    };
    all.iter().filter_map(act).collect()
}

pub(super) fn is_file_uploaded(phones: &[PhoneUpload], sha256: &[u8; 32]) -> bool {
    phones.iter().any(|phone| phone.files.contains(sha256))
}

/// Whether the yard agreed to all points of a talk. If the phones differ on that, a person is asked. `earlier` is
/// the answer for the points that other phones have entered already.
fn confirm_read_back(
    all: &[TimedOfflineEvent<'_>],
    earlier: Option<bool>,
    desk: &mut MergeConflictCollector<'_>,
) -> bool {
    let mut by_phone: BTreeMap<KitId, bool> = BTreeMap::new();
    for one in all {
        match one.what {
            OfflineEventPayload::Close { agreed } => drop(by_phone.insert(one.kit, *agreed)),
            OfflineEventPayload::Point(_) => drop(by_phone.entry(one.kit).or_default()),
            _ => {}
        }
    }
    let answers = || by_phone.values().copied().chain(earlier);
    let (some, every) = (answers().any(|agreed| agreed), answers().all(|agreed| agreed));
    let ways = [SimpleConflictResolution::NotAgreed, SimpleConflictResolution::Agreed];
    some && (every
        || desk.register_and_get_resolution("agreed", MergeConflictKind::ReadBack, &ways)
            == SimpleConflictResolution::Agreed)
}

/// Builds the step that closes the meeting. If the quorum is not met, the user must confirm, because closing cannot be
/// undone.
fn build_close_step(
    merged: &MergedOfflineEvents,
    all: &[TimedOfflineEvent<'_>],
    phones: &[PhoneUpload],
    ground: &ServerMeetingState,
    formal: bool,
    desk: &mut MergeConflictCollector<'_>,
) -> Option<ReplayStep> {
    let called = ground.meeting.as_ref().filter(|_| !merged.as_talk);
    if merged.has_conflict_resolution(SimpleConflictResolution::StayOpen) {
        return None;
    }
    // A phone reads back only its own points, and not those that were noted online.
    let has_online_points = called.is_some() && ground.has_online_points;
    if !called.is_none_or(Meeting::is_convened_or_open) {
        // A late phone can bring the approval after a background job has closed the talk, or contradict an earlier phone.
        let speaks = |one: &&TimedOfflineEvent<'_>| {
            matches!(one.what, OfflineEventPayload::Close { .. } | OfflineEventPayload::Point(_))
        };
        let last = all.iter().rfind(speaks).filter(|_| !formal)?;
        let stands = called.is_some_and(|talk| talk.agreed);
        let others = phones.iter().any(|phone| phone.kit.entered > 0 && phone.kit.id != last.kit);
        let agreed = confirm_read_back(all, (stands || others || has_online_points).then_some(stands), desk);
        return (agreed != stands).then(|| last.build_replay_step(ReplayAction::Close { agreed }));
    }
    let closing = pick_opening_or_closing_event(
        all.iter().filter(|one| matches!(one.what, OfflineEventPayload::Close { .. })),
        true,
        desk,
    );
    let ways = [SimpleConflictResolution::Close, SimpleConflictResolution::StayOpen];
    if closing.is_none()
        && called.is_some()
        && desk.register_and_get_resolution("unclosed", MergeConflictKind::NotClosed, &ways)
            == SimpleConflictResolution::StayOpen
    {
        return None;
    }
    let came = room::compute_attendance(&merged.steps, ground).came;
    if formal && !ground.meets_quorum(came) {
        let about = MergeConflictKind::TooFew { came: came.units, needed: ground.needed.units };
        if desk.register_and_get_resolution("few", about, &ways) == SimpleConflictResolution::StayOpen {
            return None;
        }
    }
    let says_agreed = |one: &TimedOfflineEvent<'_>| *one.what == OfflineEventPayload::Close { agreed: true };
    let agreed = if formal {
        closing.is_some_and(says_agreed)
    } else {
        confirm_read_back(all, has_online_points.then_some(false), desk)
    };
    Some(closing.or(all.last())?.build_replay_step(ReplayAction::Close { agreed }))
}
