//! A kit (随身包) is one phone's offline copy of a meeting. See `docs/reference/kit.md`.
//!
//! A phone uploads the events that it recorded offline (`jotting`). They take effect only when a person confirms the
//! result of merging all phones' events (`merge`).

pub mod difference;
pub mod jotting;
pub mod merge;
mod phones;
mod points;
mod room;
#[cfg(test)]
mod tests;
mod votes;

use super::meeting::{Meeting, MeetingKind, MeetingState};
use crate::id::{AccountId, KitId, MatterId, MeetingId, PlaceId, RollId};
use crate::people::standing::StaffRole;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusals;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskVisibility, Waits};
use uuid::Uuid;

/// The highest serial number allowed for an offline event (jotting) from one phone.
pub const OFFLINE_EVENTS_PER_KIT_MAX: u32 = 10_000;
/// Maximum number of voice notes and photos that one phone can upload for a meeting.
pub const FILES_PER_OFFLINE_KIT_MAX: usize = 60;
/// Maximum number of voters on a voter list that a phone can download.
pub const DOWNLOADABLE_VOTERS_MAX: usize = 2_000;
/// Maximum number of offline copies (kits) of one meeting.
pub const OFFLINE_KITS_PER_MEETING_MAX: usize = 30;
/// For how many days after the meeting a phone's upload token (pass) is valid. For an informal meeting started on the
/// phone: twice as long, counted from the download.
pub const UPLOAD_TOKEN_VALID_DAYS: i32 = 30;
/// How long after the meeting the phone keeps residents' names.
pub const NAMES_ON_PHONE_RETENTION_DAYS: i32 = 3;
/// How long the text of an offline event is kept after the event was applied to the meeting.
pub const APPLIED_EVENT_RETENTION_DAYS: i32 = 30;
/// How long an offline event is kept if nobody applies it to the meeting.
pub const PENDING_EVENT_RETENTION_DAYS: i32 = 366;

/// One phone's offline copy of one meeting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfflineKit {
    pub id: KitId,
    /// The meeting's id. For an informal meeting started on the phone, this is the id that it will get on the server.
    pub meeting: MeetingId,
    pub place: PlaceId,
    pub keeper: AccountId,
    /// The staff role in which the organiser downloaded this offline copy.
    pub role: StaffRole,
    /// The hash of the pass (upload token).
    pub pass: [u8; 32],
    /// The last day on which the upload token is valid.
    pub until: Day,
    /// The voter list (roll) that the phone downloaded.
    pub roll: Option<RollId>,
    /// Server time minus phone time at download, in milliseconds.
    pub offset_taken: i64,
    /// Server time minus phone time at upload, in milliseconds.
    pub offset_sent: i64,
    /// The highest event serial number that the phone reported having recorded.
    pub last: u32,
    /// All offline events with serial numbers from 1 to this value have arrived.
    pub upto: u32,
    /// Number of offline events that the server has received.
    pub arrived: u32,
    /// Number of offline events that were applied to the meeting or discarded.
    pub entered: u32,
    /// Whether the phone no longer needs its offline events, because the meeting is over or the events were not applied
    /// to it.
    pub over: bool,
    /// If the phone was reported lost: the serial number up to which all its events had arrived by then (`upto`).
    pub lost_after: Option<u32>,
    /// The informal meeting (talk) that received this phone's discussion points, if the planned meeting did not take
    /// place.
    pub kept_as: Option<MeetingId>,
    /// Why offline events were discarded.
    pub reason: Option<String>,
    pub taken_on: Day,
}

refusals! {
    /// Why an offline meeting kit cannot be downloaded, or its events cannot be applied.
    #[derive(Copy)]
    pub enum OfflineKitRefusal {
        /// The meeting has not been convened, or is over.
        State { state: MeetingState } => Conflict("refusal-kit-state").values(state),
        /// The formal meeting has no voter list (roll) yet.
        NoRoll => Conflict("refusal-kit-no-roll"),
        /// The voter list has more than `DOWNLOADABLE_VOTERS_MAX` entries.
        TooLarge { max: i64 } => Conflict("refusal-kit-too-large").values(max),
        /// The meeting already has `OFFLINE_KITS_PER_MEETING_MAX` offline copies.
        TooMany => Conflict("refusal-kit-too-many"),
        /// The phone was reported lost.
        Lost => Conflict("refusal-kit-lost"),
        /// The phone has reached its limit of offline events or files.
        Full => Invalid("refusal-kit-full"),
        /// An offline event refers to a discarded motion.
        NoMotion => Invalid("refusal-kit-no-motion"),
        /// An offline event names a person who is no longer on the voter list.
        NoPerson => Invalid("refusal-kit-no-person"),
        /// Offline events were uploaded or applied after the page was loaded.
        Changed => Conflict("refusal-kit-changed"),
        /// A merge conflict, a flagged text or a refused step is still unresolved.
        Unsettled => Invalid("refusal-kit-unsettled"),
    }
}

/// Checks that a phone may download an offline copy (kit) of this meeting. `units` is the size of its voter list.
pub fn check_can_download_kit(meeting: &Meeting, units: i64) -> Result<(), OfflineKitRefusal> {
    if !meeting.is_convened_or_open() {
        return Err(OfflineKitRefusal::State { state: meeting.state });
    }
    if matches!(meeting.sort, MeetingKind::Formal { .. }) && meeting.roll.is_none() {
        return Err(OfflineKitRefusal::NoRoll);
    }
    let max = i64::try_from(DOWNLOADABLE_VOTERS_MAX).unwrap_or(i64::MAX);
    if units > max { Err(OfflineKitRefusal::TooLarge { max }) } else { Ok(()) }
}

/// Server time minus phone time, in milliseconds.
pub const fn compute_clock_offset(now: Timestamp, phone_ms: i64) -> i64 {
    now.millis().saturating_sub(phone_ms)
}

impl OfflineKit {
    /// Creates an offline copy downloaded `today`, with no voter list, no uploads, no clock offset, and an upload token
    /// valid for `UPLOAD_TOKEN_VALID_DAYS`.
    pub fn issue(
        id: KitId,
        (meeting, place): (MeetingId, PlaceId),
        (keeper, role): (AccountId, StaffRole),
        pass: [u8; 32],
        today: Day,
    ) -> Self {
        Self {
            id,
            meeting,
            place,
            keeper,
            role,
            pass,
            until: today.plus_days(UPLOAD_TOKEN_VALID_DAYS),
            roll: None,
            offset_taken: 0,
            offset_sent: 0,
            last: 0,
            upto: 0,
            arrived: 0,
            entered: 0,
            over: false,
            lost_after: None,
            kept_as: None,
            reason: None,
            taken_on: today,
        }
    }

    /// Whether uploaded offline events are still waiting to be applied.
    pub const fn has_pending_offline_events(&self) -> bool {
        self.arrived > self.entered
    }
}

impl HasPersonalData for OfflineKit {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts("kit.account_id", "who kept a meeting on a phone")]
    }
}

impl Waits for OfflineKit {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        PendingTask::new_staff_task(PendingTaskKind::KitEnter, self.place)
            .with_visibility(PendingTaskVisibility::Staff)
            .with_page(self.meeting)
            .into_vec_if(self.has_pending_offline_events())
    }
}

impl Auditable for OfflineKit {
    const NOUN: EntityKind = EntityKind::Kit;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    // Fields that change with each upload are not recorded in the audit log.
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("meeting", self.meeting);
        sheet.write_id("place", self.place);
        sheet.write_salted_str("keeper", &self.keeper.to_string());
        sheet.write_enum("post", self.role);
        sheet.write_day("until", self.until);
        sheet.write_optional_id("roll", self.roll);
        sheet.write_int("entered", self.entered);
        sheet.write_bool("over", self.over);
        sheet.write_optional_int("lost_after", self.lost_after);
        sheet.write_optional_id("kept_as", self.kept_as);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_day("taken_on", self.taken_on);
    }
}

impl Public for OfflineKit {
    fn public(&self) -> Option<SearchListing> {
        None
    }
}
