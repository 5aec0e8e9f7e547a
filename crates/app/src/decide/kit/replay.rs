//! Saves a merged offline meeting by replaying each step through the same writes as the web pages, in one transaction.

use super::load::{MeetingOfflineKits, load_meeting_offline_kits};
use super::texts;
use crate::decide::meeting::writes::{self, AttendanceInput};
use crate::decide::talk::commands::DiscussionPointInput;
use crate::decide::talk::conversion::convert_discussion_point;
use crate::error::RefusalMessage;
use crate::{Error, Result};
use civic::decide::annex::AnnexKind;
use civic::decide::attendance::AttendanceMode;
use civic::decide::kit::difference::MergeConflictAnswers;
use civic::decide::kit::jotting::{self, OfflineEventPayload};
use civic::decide::kit::merge::{MergedOfflineEvents, ReplayAction, ReplayStep, merge_offline_events};
use civic::decide::kit::{OfflineKit, OfflineKitRefusal};
use civic::decide::meeting::{self as law, InformalMeetingFormat, Meeting, MeetingKind, MeetingState};
use civic::decide::motion::{MotionInput, VoteCountInput};
use civic::id::{FileId, KitId, MeetingId, MotionId};
use civic::intake::need::ReplyDeadline;
use civic::people::place::PlaceLevel;
use civic::record::{Actor, AuditVerb};
use civic::rules::{Rules, RulesInForce};
use civic::time::{CountyTimeZone, Day, Timestamp};
use std::collections::{BTreeMap, BTreeSet};
use store::UnitOfWork;
use store::decide::kit;
use store::files::{self, FileKind, FileRow};
use uuid::Uuid;

/// The user's choices on the page that merges a meeting's offline events.
#[derive(Clone, Debug, Default)]
pub struct MergeDecisions {
    pub answers: MergeConflictAnswers,
    /// The corrected or confirmed texts, by form field.
    pub texts: BTreeMap<String, String>,
    /// The keys of the groups of refused steps that the user chose to discard.
    pub left_out: BTreeSet<String>,
    /// Why steps or offline events are discarded.
    pub reason: Option<String>,
    /// The reason to record for a recount when one phone's vote count replaces another's.
    pub recount: String,
}

/// A group of steps of one kind that were refused for the same reason.
#[derive(Clone, Debug)]
pub struct RefusedReplaySteps {
    pub key: String,
    /// The refusal of the first step.
    pub why: RefusalMessage,
    pub acts: Vec<ReplayAction>,
}

#[derive(Clone, Debug)]
pub enum ReplayOutcome {
    /// The events were applied. Holds the meeting's URL.
    Entered(String),
    /// Some refused steps were not marked for discarding, or the reason is missing. The caller must roll back.
    Refused(Vec<RefusedReplaySteps>),
}

struct OfflineMeetingReplayer<'r> {
    loaded: &'r MeetingOfflineKits,
    merged: &'r MergedOfflineEvents,
    said: &'r MergeDecisions,
    withheld: BTreeSet<String>,
    rules: RulesInForce<'r>,
    meeting: Meeting,
    /// The deadline of a need that was raised at this meeting.
    answer_due: Option<ReplyDeadline>,
    /// The date to use for an informal meeting (talk).
    day: Day,
    /// Maps the motion keys used in steps to motion ids.
    motions: BTreeMap<Uuid, MotionId>,
}

/// Returns the organiser who recorded on this phone (kit) as the audit log actor, unless somebody else vouches for the
/// phone's events.
fn find_kit_organiser_actor(loaded: &MeetingOfflineKits, merged: &MergedOfflineEvents, kit: KitId) -> Option<Actor> {
    let own = &loaded.phones.iter().find(|phone| phone.kit.id == kit && !merged.vouched.contains(&kit))?.kit;
    Some(Actor { account: Some(own.keeper), role: Some(own.role) })
}

/// Returns `noted`, the name entered on the phone, or else the name of the acting account.
fn noted_name_or_current_actor(uow: &mut UnitOfWork<'_, '_>, noted: Option<&String>) -> Result<String> {
    if let Some(name) = noted {
        return Ok(name.clone());
    }
    let account = uow.get(uow.actor.account.ok_or(Error::NotFound)?)?;
    Ok(account.name.unwrap_or_default())
}

/// Returns the meeting that receives the replayed steps, opening a formal meeting or creating an informal one as
/// needed.
fn open_or_create_meeting(
    uow: &mut UnitOfWork<'_, '_>,
    loaded: &MeetingOfflineKits,
    merged: &MergedOfflineEvents,
    (day, at): (Day, Timestamp),
) -> Result<Meeting> {
    let opening = &merged.opening;
    match &loaded.ground.meeting {
        // Its points become promises of the day on which it was held.
        Some(talk)
            if !merged.as_talk
                && talk.state == MeetingState::Convened
                && talk.sort.informal_format().is_some()
                && talk.held_on > Some(day)
                && day <= uow.today =>
        {
            Ok(uow.update(&Meeting { held_on: Some(day), ..talk.clone() }, AuditVerb::Change)?)
        }
        Some(held) if !merged.as_talk => {
            let called =
                held.held_on.filter(|_| held.state == MeetingState::Convened && held.sort.deciding_body().is_some());
            let Some(called) = called else { return Ok(held.clone()) };
            let names = (
                noted_name_or_current_actor(uow, opening.chair.as_ref())?,
                noted_name_or_current_actor(uow, opening.recorder.as_ref())?,
            );
            // To mark the meeting as recorded on paper, open it with the day after its scheduled date.
            let day = if merged.on_paper && uow.today >= called { called.plus_days(1) } else { day };
            writes::start_meeting(uow, held.id, names, day, at)
        }
        other => {
            let id = if other.is_some() { uow.new_id() } else { loaded.id };
            let place = loaded.ancestors.first().ok_or(Error::NotFound)?.id;
            let matters = other.as_ref().map(|one| one.matters.clone()).unwrap_or_default();
            let form = opening
                .form
                .or(other.as_ref().and_then(|one| one.sort.informal_format()))
                .unwrap_or(InformalMeetingFormat::Yard);
            let venue = opening.venue.clone().or(other.as_ref().and_then(|one| one.venue.clone()));
            let draft = law::draft_informal_meeting(id, place, matters, form, uow.now);
            let talk = Meeting { state: MeetingState::Open, held_on: Some(day), venue, ..draft };
            uow.insert(&talk, AuditVerb::Create)?;
            Ok(talk)
        }
    }
}

impl OfflineMeetingReplayer<'_> {
    fn motion_id(&self, key: Uuid) -> Result<MotionId> {
        self.motions.get(&key).copied().ok_or_else(|| Error::refused(&OfflineKitRefusal::NoMotion))
    }

    /// Copies the database row of an uploaded file, so that the copy and the original can be deleted independently.
    fn copy_uploaded_file_row(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        sha256: Option<[u8; 32]>,
        kind: FileKind,
    ) -> Result<Option<FileId>> {
        let Some(stored) = sha256.and_then(|sha256| self.loaded.files.get(&sha256)) else { return Ok(None) };
        let copy = FileRow { id: uow.new_id(), kind, ..files::get(uow.tx, *stored)? };
        files::insert(uow.tx, &copy)?;
        Ok(Some(copy.id))
    }

    fn replay_discussion_point(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        at: Timestamp,
        said: &jotting::OfflineDiscussionPoint,
        own: [Option<FileId>; 2],
    ) -> Result<()> {
        let ([voice, photo], became) = (own, said.became);
        let said = DiscussionPointInput {
            is_aside: false,
            text: said.text.clone(),
            // Keep the discussion point even if its matter left the agenda or its motion was discarded.
            matter: said.matter.filter(|matter| self.meeting.matters.contains(matter)),
            motion: said.motion.and_then(|key| self.motion_id(key).ok()),
            taken_by: said.by.clone(),
            due_on: said.due.filter(|due| self.meeting.held_on.is_none_or(|day| *due >= day)),
            voice,
            photo,
            at: Some(at),
            withhold_text: self.withheld.contains(&said.text),
            withhold_by: said.by.as_ref().is_some_and(|by| self.withheld.contains(by)),
        };
        let point = crate::decide::talk::commands::add_discussion_point(uow, &self.meeting, said)?;
        let takes_needs = matches!(uow.get(self.meeting.place)?.kind.level(), PlaceLevel::Village | PlaceLevel::Hamlet);
        let Some(became) = became.filter(|_| takes_needs) else { return Ok(()) };
        match convert_discussion_point(uow, point.id, became, self.answer_due.clone()) {
            // A withheld point stays a point. Its page offers the conversion after the review.
            Ok(_) | Err(Error::Refused(_)) => Ok(()),
            Err(error) => Err(error),
        }
    }

    fn replay_vote_count(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        motion: MotionId,
        counting: &VoteCountInput,
        others: &[VoteCountInput],
    ) -> Result<()> {
        let reason = || Some(self.said.recount.clone());
        // Record the other phones' vote counts only if no count was discarded, so that none of them replaces a
        // discarded one.
        if !self.said.left_out.iter().any(|key| key.starts_with("count ")) {
            for other in others {
                match writes::record_vote_count(uow, &self.rules, motion, other.clone(), reason()) {
                    Ok(_) | Err(Error::Refused(_)) => {}
                    Err(error) => return Err(error),
                }
            }
        }
        writes::record_vote_count(uow, &self.rules, motion, counting.clone(), reason()).map(drop)
    }

    /// Runs `write` with copies of these files' rows, and deletes the copies if it is refused.
    fn with_file_copies(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        named: [(Option<[u8; 32]>, FileKind); 2],
        write: impl FnOnce(&mut UnitOfWork<'_, '_>, [Option<FileId>; 2]) -> Result<()>,
    ) -> Result<()> {
        let [(first, first_kind), (second, second_kind)] = named;
        let own = [
            self.copy_uploaded_file_row(uow, first, first_kind)?,
            self.copy_uploaded_file_row(uow, second, second_kind)?,
        ];
        let written = write(uow, own);
        if matches!(written, Err(Error::Refused(_))) {
            own.into_iter().flatten().try_for_each(|file| files::delete(uow.tx, file))?;
        }
        written
    }

    fn replay_step(&mut self, uow: &mut UnitOfWork<'_, '_>, ReplayStep { at, act, .. }: &ReplayStep) -> Result<()> {
        let (id, at) = (self.meeting.id, *at);
        match act {
            ReplayAction::Came(mark) => {
                let presence = if mark.online { AttendanceMode::Online } else { AttendanceMode::There };
                let came = AttendanceInput { unit: mark.unit, who: mark.who, mandate: mark.mandate, presence };
                writes::record_arrival(uow, &self.rules, id, came, at).map(drop)
            }
            ReplayAction::Left(unit) => writes::record_departure(uow, id, *unit, Some(at)).map(drop),
            ReplayAction::Mistaken(unit) => writes::record_departure(uow, id, *unit, None).map(drop),
            ReplayAction::Observer(text) => writes::add_observer(uow, id, text.clone()).map(drop),
            ReplayAction::Put(moved) => {
                let wording = MotionInput {
                    matter: moved.matter,
                    topic: None,
                    option: None,
                    affair: moved.affair,
                    item: moved.item,
                    ballot_mode: moved.mode,
                    text: moved.text.clone(),
                    mover: moved.mover.clone(),
                    seconder: moved.seconder.clone(),
                    amends: moved.amends.map(|key| self.motion_id(key)).transpose()?,
                };
                self.motions.insert(moved.key, writes::propose_motion(uow, &self.rules, id, wording, at)?.id);
                Ok(())
            }
            ReplayAction::Withdraw(key) => writes::withdraw_motion(uow, self.motion_id(*key)?).map(drop),
            ReplayAction::Back { motion, unit } => writes::recuse_voter(uow, self.motion_id(*motion)?, *unit).map(drop),
            ReplayAction::Count { motion, counting, others } => {
                self.replay_vote_count(uow, self.motion_id(*motion)?, counting, others)
            }
            ReplayAction::Point { said, voice, photo } => {
                let named = [(*voice, FileKind::Voice), (*photo, FileKind::Photo)];
                self.with_file_copies(uow, named, |uow, own| self.replay_discussion_point(uow, at, said, own))
            }
            ReplayAction::Sheet(sha256) => self.with_file_copies(
                uow,
                [(Some(*sha256), FileKind::Scan), (None, FileKind::Scan)],
                |uow, [file, _]| {
                    file.map_or(Ok(()), |file| writes::attach_signed_document_photo(uow, id, AnnexKind::SignIn, file))
                },
            ),
            ReplayAction::Close { .. } if self.meeting.sort.deciding_body().is_some() => {
                writes::close_meeting(uow, &self.rules, id, at).map(drop)
            }
            ReplayAction::Close { agreed } => {
                let kept_by = noted_name_or_current_actor(uow, self.merged.opening.chair.as_ref())?;
                let ended = crate::decide::talk::commands::end_informal_meeting(uow, id, self.day, kept_by, *agreed)?;
                // The merge has weighed the answers of all phones, also of those that were entered before.
                if ended.agreed && !agreed {
                    uow.update(&Meeting { agreed: false, ..ended }, AuditVerb::Correct)?;
                }
                Ok(())
            }
        }
    }

    /// Runs every step. A refused step writes nothing, so the replay continues and collects all refusals at once.
    fn replay_all_steps(&mut self, uow: &mut UnitOfWork<'_, '_>, desk: Actor) -> Result<Vec<RefusedReplaySteps>> {
        let mut refused: Vec<RefusedReplaySteps> = Vec::new();
        for step in &self.merged.steps {
            // Skip closing the meeting if a check-in was refused: it might now miss its quorum, which nobody has
            // confirmed.
            let unmarked = || refused.iter().flat_map(|one| &one.acts).any(|act| matches!(act, ReplayAction::Came(_)));
            if matches!(step.act, ReplayAction::Close { .. }) && unmarked() {
                continue;
            }
            uow.actor = find_kit_organiser_actor(self.loaded, self.merged, step.kit).unwrap_or(desk);
            let error = match self.replay_step(uow, step) {
                Ok(()) => continue,
                Err(Error::NotFound) => Error::refused(&OfflineKitRefusal::NoPerson),
                Err(error) => error,
            };
            let Error::Refused(why) = error else { return Err(error) };
            let key = format!(
                "{} {}",
                if matches!(step.act, ReplayAction::Count { .. }) { "count" } else { "step" },
                why.key
            );
            match refused.iter_mut().find(|one| one.key == key) {
                Some(known) => known.acts.push(step.act.clone()),
                None => refused.push(RefusedReplaySteps { key, why: *why, acts: vec![step.act.clone()] }),
            }
        }
        Ok(refused)
    }

    fn link_created_motions(&self, uow: &mut UnitOfWork<'_, '_>) -> Result<()> {
        for phone in &self.loaded.phones {
            for one in phone.jottings.iter().filter(|one| !one.entered) {
                if let Some((_, _, OfflineEventPayload::Motion(moved))) = &one.read
                    && let Ok(motion) = self.motion_id(*self.merged.aliases.get(&moved.key).unwrap_or(&moved.key))
                {
                    kit::link_offline_event_to_motion(uow.tx, phone.kit.id, one.n, motion)?;
                }
            }
        }
        Ok(())
    }
}

/// Merges and applies all pending offline events of the meeting `id`. The unit of work's actor is the person applying
/// them.
pub fn apply_offline_events(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    zone: &CountyTimeZone,
    id: MeetingId,
    said: &MergeDecisions,
) -> Result<ReplayOutcome> {
    let loaded = load_meeting_offline_kits(uow.tx, id, rules)?;
    if !loaded.has_pending_offline_events() {
        return Err(Error::refused(&OfflineKitRefusal::Changed));
    }
    let mut merged = merge_offline_events(&loaded.phones, &loaded.ground, &said.answers, zone, uow.now);
    let texts::ModerationOutcome { flagged, withheld } =
        texts::moderate_texts(uow.tx, &loaded, &mut merged, &said.texts)?;
    if !merged.is_fully_resolved() || flagged.iter().any(|one| !said.texts.contains_key(&one.field)) {
        return Err(Error::refused(&OfflineKitRefusal::Unsettled));
    }
    let (desk, mut meeting, mut refused) = (uow.actor, loaded.ground.meeting.clone(), Vec::new());
    // Do not create an informal meeting that has no discussion points.
    let made = merged.as_talk || meeting.is_none();
    let empty = made && !merged.steps.iter().any(|step| matches!(step.act, ReplayAction::Point { .. }));
    if let Some((kit, at)) = merged.began.filter(|_| !empty) {
        uow.actor = find_kit_organiser_actor(&loaded, &merged, kit).unwrap_or(desk);
        let called = meeting.as_ref().and_then(|one| one.held_on).filter(|day| merged.on_paper && *day <= uow.today);
        let day = called.unwrap_or_else(|| zone.local_day_of(at));
        let held = open_or_create_meeting(uow, &loaded, &merged, (day, at))?;
        let path = loaded.place_and_ancestor_ids();
        let mut replay = OfflineMeetingReplayer {
            rules: rules.rules_in_force_at(&path, held.held_on.unwrap_or(day)),
            motions: loaded.ground.motions.iter().map(|(one, _)| (one.id.uuid(), one.id)).collect(),
            answer_due: ReplyDeadline::from_rules(rules, &path, day),
            loaded: &loaded,
            merged: &merged,
            meeting: held,
            said,
            withheld,
            day,
        };
        refused = replay.replay_all_steps(uow, desk)?;
        replay.link_created_motions(uow)?;
        meeting = Some(uow.get(replay.meeting.id)?);
    }
    let leaves_out = merged.discards_offline_events() || !refused.is_empty();
    if refused.iter().any(|one| !said.left_out.contains(&one.key)) || (leaves_out && said.reason.is_none()) {
        return Ok(ReplayOutcome::Refused(refused));
    }
    uow.actor = desk;
    // Offline events that were not applied to their meeting, such as those of a rehearsal, must not remain on the
    // phone as check-ins.
    let aside = loaded.ground.meeting.as_ref().is_some_and(Meeting::is_convened_or_open)
        && (merged.as_talk || merged.began.is_none());
    let kept_as = meeting.as_ref().map(|one| one.id).filter(|target| *target != id);
    for own in loaded.phones.iter().map(|phone| &phone.kit) {
        let reason =
            said.reason.clone().filter(|_| leaves_out && own.has_pending_offline_events()).or(own.reason.clone());
        let over = own.over
            || if aside {
                own.has_pending_offline_events()
            } else {
                !meeting.as_ref().is_some_and(Meeting::is_convened_or_open)
            };
        let after = OfflineKit { entered: own.arrived, over, kept_as, reason, ..own.clone() };
        if after != *own {
            kit::mark_offline_events_applied(uow.tx, own.id, uow.today)?;
            uow.update(&after, AuditVerb::Confirm)?;
        }
    }
    Ok(ReplayOutcome::Entered(match meeting {
        Some(Meeting { id, sort: MeetingKind::Talk(_), .. }) => format!("/talks/{id}"),
        Some(Meeting { id, state: MeetingState::Open, .. }) => format!("/meetings/{id}/roll"),
        Some(_) => format!("/meetings/{id}"),
        None => format!("/meetings/{id}/join"),
    }))
}
