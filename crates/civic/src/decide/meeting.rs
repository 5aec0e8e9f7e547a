//! Meetings: informal ones (talks), which only collect discussion points, and formal ones of a body with legal power to
//! decide.

use super::attendance::QuorumHeadcount;
use super::talk::InformalMeetingHostKind;
use crate::decide::panel::PanelSitting;
use crate::decide::steps::MeetingStep;
use crate::id::{MatterId, MeetingId, OrganisationId, PlaceId, RollId};
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusals;
use crate::rules::{DecisionBody, VoteCountingMode};
use crate::steps::Steps;
use crate::str_enum;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use uuid::Uuid;

str_enum! {
    /// The format of an informal meeting. No format has a quorum or a vote.
    pub enum InformalMeetingFormat = "talk-form" {
        /// Yard meeting of a hamlet (屋场会).
        Yard = "yard",
        /// Evening talk (村湾夜话).
        Evening = "evening",
        /// Talk hall (说事厅).
        TalkHall = "talk_hall",
        /// Bench or courtyard meeting (板凳会、院坝会).
        Bench = "bench",
        /// Deliberation council (议事会).
        Council = "council",
        /// Hearing (听证会).
        Hearing = "hearing",
        /// Open forum (恳谈会).
        Forum = "forum",
    }
    pub enum MeetingState = "meeting-state" {
        /// Being prepared; not announced.
        Draft = "draft",
        /// The date is set and notice has been given.
        Convened = "convened",
        /// In progress.
        Open = "open",
        Closed = "closed",
        /// Postponed. Setting a new date requires a new notice.
        Postponed = "postponed",
        Cancelled = "cancelled",
        /// Too few people came for a quorum, so the meeting decided nothing.
        FailedQuorum = "failed_quorum",
        /// The meeting was not announced as required, so it decided nothing.
        FailedNotice = "failed_notice",
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MeetingKind {
    /// An informal talk.
    Talk(InformalMeetingFormat),
    /// A meeting of a decision-making body.
    Formal {
        body: DecisionBody,
        /// How attendance and votes are counted.
        mode: VoteCountingMode,
    },
}

impl MeetingKind {
    /// The decision-making body; `None` for an informal meeting (talk).
    pub const fn deciding_body(self) -> Option<DecisionBody> {
        match self {
            Self::Talk(_) => None,
            Self::Formal { body, .. } => Some(body),
        }
    }
    /// The vote counting mode; `None` for an informal meeting (talk).
    pub const fn counting_mode(self) -> Option<VoteCountingMode> {
        match self {
            Self::Talk(_) => None,
            Self::Formal { mode, .. } => Some(mode),
        }
    }
    /// The format of an informal meeting; `None` for a formal meeting.
    pub const fn informal_format(self) -> Option<InformalMeetingFormat> {
        match self {
            Self::Talk(form) => Some(form),
            Self::Formal { .. } => None,
        }
    }
    /// Builds the kind from its three database columns; `None` for an invalid combination.
    pub const fn from_parts(
        body: Option<DecisionBody>,
        mode: Option<VoteCountingMode>,
        form: Option<InformalMeetingFormat>,
    ) -> Option<Self> {
        match (body, mode, form) {
            (None, None, Some(form)) => Some(Self::Talk(form)),
            (Some(body), Some(mode), None) => Some(Self::Formal { body, mode }),
            _ => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Meeting {
    pub id: MeetingId,
    pub place: PlaceId,
    /// The matters on the agenda.
    pub matters: Vec<MatterId>,
    pub sort: MeetingKind,
    pub state: MeetingState,
    /// The title, at most `MEETING_TITLE_CHARS_MAX` characters. Optional for an informal meeting (talk).
    pub title: Option<String>,
    /// The date of the meeting.
    pub held_on: Option<Day>,
    /// Start time in minutes after midnight, 0 to 1439.
    pub minute: Option<u16>,
    /// Where the meeting is held; at most `VENUE_CHARS_MAX` characters.
    pub venue: Option<String>,
    /// The name of the chair, or of the person who ran the talk; at most `OFFICER_NAME_CHARS_MAX` characters.
    pub kept_by: Option<String>,
    /// The name of the person who writes the minutes.
    pub recorder: Option<String>,
    /// Whether the meeting was recorded on paper and entered afterwards with its true dates.
    pub on_paper: bool,
    /// The current list of eligible voters (roll).
    pub roll: Option<RollId>,
    /// The failed meeting that this one reconvenes.
    pub reconvened_from: Option<MeetingId>,
    /// Why the meeting was postponed, cancelled or failed; at most `MEETING_REASON_CHARS_MAX` characters.
    pub reason: Option<String>,
    /// When the meeting was opened; unknown if it was recorded on paper.
    pub opened_at: Option<Timestamp>,
    /// When the meeting was closed; unknown if it was recorded on paper.
    pub closed_at: Option<Timestamp>,
    /// Who called an informal meeting (talk), if no officer did.
    pub caller: Option<InformalMeetingHostKind>,
    /// Whether the participants of an informal meeting approved its discussion points when they were read back.
    pub agreed: bool,
    pub created_at: Timestamp,
    /// The organisation that called the talk.
    pub organisation: Option<OrganisationId>,
    /// The village's own name for this form of talk, such as 井台会.
    pub form_name: Option<String>,
    pub panel: Option<PanelSitting>,
    pub version: i64,
}

impl MeetingState {
    /// Whether the meeting is still to be held or ended.
    pub const fn is_ahead(self) -> bool {
        matches!(self, Self::Draft | Self::Convened | Self::Open | Self::Postponed)
    }
}

impl Meeting {
    /// Whether the meeting is convened or open.
    pub fn is_convened_or_open(&self) -> bool {
        matches!(self.state, MeetingState::Convened | MeetingState::Open)
    }

    /// Whether the meeting is open or over, with or without a quorum.
    pub fn has_begun(&self) -> bool {
        matches!(self.state, MeetingState::Open | MeetingState::Closed | MeetingState::FailedQuorum)
    }

    /// `unvoted` counts the backed proposals without a vote, among the matters that it decided.
    pub fn check_proposals_had_vote(&self, unvoted: usize) -> Result<(), MeetingRefusal> {
        if self.state == MeetingState::Closed && unvoted > 0 { Err(MeetingRefusal::ProposalUnvoted) } else { Ok(()) }
    }
}

impl HasPersonalData for Meeting {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_names_in_public_documents(
            "meeting.kept_by, recorder",
            "who answers for the minutes",
        )]
    }
}

/// Maximum length of a title, in characters.
pub const MEETING_TITLE_CHARS_MAX: usize = 60;
/// Maximum length of a venue, in characters.
pub const VENUE_CHARS_MAX: usize = 60;
/// Maximum length of the name of a chair, recorder or teller, in characters.
pub const OFFICER_NAME_CHARS_MAX: usize = 40;
/// Maximum length of a reason, in characters.
pub const MEETING_REASON_CHARS_MAX: usize = 300;

refusals! {
    #[derive(Copy)]
    pub enum MeetingRefusal {
        /// The body does not use this counting mode.
        Mode { body: DecisionBody } => Invalid("refusal-meeting-mode").field("mode").values(body),
        /// The agenda is empty.
        NoMatter => Invalid("refusal-meeting-no-matter").field("matter"),
        /// The meeting's state does not allow this.
        State { state: MeetingState } => Conflict("refusal-meeting-state").values(state),
        /// The action needs a formal meeting, but this is an informal one (talk).
        Talk => Conflict("refusal-meeting-talk"),
        /// The action needs an informal meeting (talk), but this is a formal one.
        Formal => Conflict("refusal-meeting-formal"),
        /// A meeting cannot be opened before its date.
        TooEarly { held_on: Day } => Conflict("refusal-meeting-too-early").values(day = held_on),
        /// The date is in the past for an announcement, or in the future for a talk that was held.
        Day { day: Day } => Invalid("refusal-meeting-day").field("held_on").values(day),
        /// No voter list (roll) has been frozen, so attendance cannot be counted.
        NoRoll => Conflict("refusal-meeting-no-roll"),
        /// Some motions are neither counted nor withdrawn.
        MotionsOpen { motions: i64 } => Conflict("refusal-meeting-motions-open").values(motions),
        /// An informal meeting needs at least one discussion point before it can be recorded.
        NoPoint => Invalid("refusal-meeting-no-point").field("point"),
        NoReason => Invalid("refusal-meeting-no-reason").field("reason"),
        ProposalUnvoted => Conflict("proposal-vote-first"),
    }
}

/// Creates a draft formal meeting. `on_paper` means that it was already held and is entered with its true dates.
pub fn draft_formal_meeting(
    id: MeetingId,
    place: PlaceId,
    matters: Vec<MatterId>,
    (body, mode): (DecisionBody, VoteCountingMode),
    title: String,
    on_paper: bool,
    now: Timestamp,
) -> Result<Meeting, MeetingRefusal> {
    if !body.allowed_counting_modes().contains(&mode) {
        return Err(MeetingRefusal::Mode { body });
    }
    if matters.is_empty() {
        return Err(MeetingRefusal::NoMatter);
    }
    Ok(Meeting {
        title: Some(title),
        on_paper,
        ..new_draft_meeting(id, place, matters, MeetingKind::Formal { body, mode }, now)
    })
}

/// Creates a draft informal meeting (talk). `matters` may be empty.
pub fn draft_informal_meeting(
    id: MeetingId,
    place: PlaceId,
    matters: Vec<MatterId>,
    form: InformalMeetingFormat,
    now: Timestamp,
) -> Meeting {
    new_draft_meeting(id, place, matters, MeetingKind::Talk(form), now)
}

fn new_draft_meeting(
    id: MeetingId,
    place: PlaceId,
    matters: Vec<MatterId>,
    sort: MeetingKind,
    now: Timestamp,
) -> Meeting {
    Meeting {
        id,
        place,
        matters,
        sort,
        state: MeetingState::Draft,
        title: None,
        held_on: None,
        minute: None,
        venue: None,
        kept_by: None,
        recorder: None,
        on_paper: false,
        roll: None,
        reconvened_from: None,
        reason: None,
        opened_at: None,
        closed_at: None,
        caller: None,
        agreed: false,
        created_at: now,
        version: 1,
        form_name: None,
        organisation: None,
        panel: None,
    }
}

/// Announces an upcoming informal meeting (talk). No notice period applies.
pub fn announce_informal_meeting(
    meeting: &Meeting,
    day: Day,
    minute: Option<u16>,
    venue: Option<String>,
    today: Day,
) -> Result<Meeting, MeetingRefusal> {
    check_is_informal(meeting)?;
    meeting.check_step(MeetingStep::Call)?;
    if day < today {
        return Err(MeetingRefusal::Day { day });
    }
    let minute = minute.filter(|m| *m < 1440);
    Ok(Meeting { state: MeetingState::Convened, held_on: Some(day), minute, venue, reason: None, ..meeting.clone() })
}

/// Records an informal meeting (talk) that was held. Besides place and format, it only needs a date, the name of the
/// person who ran it, and at least one point.
pub fn record_held_informal_meeting(
    meeting: &Meeting,
    day: Day,
    kept_by: String,
    venue: Option<String>,
    points: usize,
    today: Day,
) -> Result<Meeting, MeetingRefusal> {
    check_is_informal(meeting)?;
    meeting.check_step(MeetingStep::RecordTalk)?;
    if day > today {
        return Err(MeetingRefusal::Day { day });
    }
    if points == 0 {
        return Err(MeetingRefusal::NoPoint);
    }
    let venue = venue.or_else(|| meeting.venue.clone());
    let on_paper = day < today;
    Ok(Meeting {
        state: MeetingState::Closed,
        held_on: Some(day),
        kept_by: Some(kept_by),
        venue,
        on_paper,
        reason: None,
        opened_at: meeting.opened_at.filter(|_| !on_paper),
        ..meeting.clone()
    })
}

/// Postpones an announced meeting. A new date needs a new notice from `convocation::convene_meeting`.
pub fn postpone_meeting(meeting: &Meeting, reason: String) -> Result<Meeting, MeetingRefusal> {
    meeting.check_step(MeetingStep::Postpone)?;
    transition_with_reason(meeting, MeetingState::Postponed, reason)
}

/// Cancels a meeting that has not been opened.
pub fn cancel_meeting(meeting: &Meeting, reason: String) -> Result<Meeting, MeetingRefusal> {
    meeting.check_step(MeetingStep::Cancel)?;
    transition_with_reason(meeting, MeetingState::Cancelled, reason)
}

/// Marks the meeting as improperly announced. The points raised are kept, but nothing can be decided.
pub fn mark_improperly_announced(meeting: &Meeting, reason: String) -> Result<Meeting, MeetingRefusal> {
    check_is_formal(meeting)?;
    meeting.check_step(MeetingStep::FailNotice)?;
    transition_with_reason(meeting, MeetingState::FailedNotice, reason)
}

/// Returns the meeting's day, if it can be opened today.
pub fn check_can_open(meeting: &Meeting, today: Day) -> Result<Day, MeetingRefusal> {
    check_is_formal(meeting)?;
    meeting.check_step(MeetingStep::Open)?;

    let held_on = meeting.held_on.ok_or(MeetingRefusal::State { state: meeting.state })?;
    if today < held_on {
        return Err(MeetingRefusal::TooEarly { held_on });
    }
    if meeting.roll.is_none() { Err(MeetingRefusal::NoRoll) } else { Ok(held_on) }
}

/// Opens a formal meeting. If opened after its date, it counts as recorded on paper and keeps that date.
pub fn open_meeting(
    meeting: &Meeting,
    chair: String,
    recorder: String,
    today: Day,
    now: Timestamp,
) -> Result<Meeting, MeetingRefusal> {
    let held_on = check_can_open(meeting, today)?;
    let on_paper = meeting.on_paper || today > held_on;
    Ok(Meeting {
        state: MeetingState::Open,
        kept_by: Some(chair),
        recorder: Some(recorder),
        on_paper,
        opened_at: (!on_paper).then_some(now),
        ..meeting.clone()
    })
}

/// Closes a formal meeting. Without a quorum it fails, decides nothing and can be reconvened. With a quorum it is
/// refused while `motions_open` motions are neither counted nor withdrawn.
pub fn close_meeting(
    meeting: &Meeting,
    room: &QuorumHeadcount,
    motions_open: usize,
    now: Timestamp,
) -> Result<Meeting, MeetingRefusal> {
    check_is_formal(meeting)?;
    meeting.check_step(MeetingStep::Close)?;
    let closed_at = (!meeting.on_paper).then_some(now);
    if !room.has_quorum_with_early_leavers() {
        return Ok(Meeting { state: MeetingState::FailedQuorum, closed_at, ..meeting.clone() });
    }
    if motions_open > 0 {
        return Err(MeetingRefusal::MotionsOpen { motions: i64::try_from(motions_open).unwrap_or(i64::MAX) });
    }
    Ok(Meeting { state: MeetingState::Closed, closed_at, ..meeting.clone() })
}

/// Creates a new draft with the agenda of a failed meeting. It needs its own notice and voter list.
pub fn reconvene_meeting(failed: &Meeting, id: MeetingId, now: Timestamp) -> Result<Meeting, MeetingRefusal> {
    check_is_formal(failed)?;
    failed.check_step(MeetingStep::Reconvene)?;
    Ok(Meeting {
        title: failed.title.clone(),
        reconvened_from: Some(failed.id),
        ..new_draft_meeting(id, failed.place, failed.matters.clone(), failed.sort, now)
    })
}

fn check_is_informal(meeting: &Meeting) -> Result<(), MeetingRefusal> {
    if matches!(meeting.sort, MeetingKind::Talk(_)) { Ok(()) } else { Err(MeetingRefusal::Formal) }
}

fn check_is_formal(meeting: &Meeting) -> Result<(), MeetingRefusal> {
    if matches!(meeting.sort, MeetingKind::Formal { .. }) { Ok(()) } else { Err(MeetingRefusal::Talk) }
}

fn transition_with_reason(meeting: &Meeting, state: MeetingState, reason: String) -> Result<Meeting, MeetingRefusal> {
    if reason.trim().is_empty() {
        return Err(MeetingRefusal::NoReason);
    }
    Ok(Meeting { state, reason: Some(reason), ..meeting.clone() })
}

/// Formats minutes after midnight as `19:30`.
pub fn format_time_of_day(minute: u16) -> String {
    format!("{}:{:02}", minute / 60, minute % 60)
}

impl Waits for Meeting {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        let matter = self.matters.iter().min().copied();
        let duty = |kind| PendingTask::new_staff_task(kind, self.place).with_matter(matter).with_title(&self.title);
        // An informal meeting called by residents or an organisation creates no pending task for the committee.
        let owed = self.caller.is_none();
        match self.state {
            _ if self.allows(MeetingStep::Open) || self.allows(MeetingStep::Close) => {
                let hour_and_venue = self
                    .minute
                    .map(format_time_of_day)
                    .into_iter()
                    .chain(self.venue.clone())
                    .reduce(|hour, venue| format!("{hour} {venue}"));
                let come = self.held_on.map(|day| {
                    PendingTask::new_participation_opportunity(
                        PendingTaskKind::MeetingCome,
                        PendingTaskAddressee::Everybody,
                        self.place,
                        day,
                    )
                    .with_matter(matter)
                    .with_title(&self.title)
                    .with_detail(&hour_and_venue)
                });
                come.into_iter()
                    .chain(
                        duty(PendingTaskKind::MeetingKeep)
                            .with_detail(&hour_and_venue)
                            .with_due_day(self.held_on)
                            .with_pending_since_day(self.held_on)
                            .into_vec_if(owed),
                    )
                    .collect()
            }
            _ if !self.allows(MeetingStep::Call) => Vec::new(),
            MeetingState::Draft => {
                vec![duty(PendingTaskKind::MeetingCall).with_visibility(PendingTaskVisibility::Committee)]
            }
            _ => duty(PendingTaskKind::MeetingCall).into_vec_if(owed),
        }
    }
}

impl Auditable for Meeting {
    const NOUN: EntityKind = EntityKind::Meeting;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matters.clone()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        // Log the agenda's matters as a field too, so that moving a meeting to another matter is detectable.
        let matters: Vec<String> = self.matters.iter().map(ToString::to_string).collect();
        sheet.write_unsalted_str("matters", &matters.join(","));
        sheet.write_optional_enum("body", self.sort.deciding_body());
        sheet.write_optional_enum("mode", self.sort.counting_mode());
        sheet.write_optional_enum("form", self.sort.informal_format());
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("title", self.title.as_deref());
        sheet.write_optional_day("held_on", self.held_on);
        sheet.write_optional_int("minute", self.minute);
        sheet.write_optional_text_digest("venue", self.venue.as_deref());
        sheet.write_optional_text_digest("kept_by", self.kept_by.as_deref());
        sheet.write_optional_text_digest("recorder", self.recorder.as_deref());
        sheet.write_bool("on_paper", self.on_paper);
        sheet.write_optional_id("roll", self.roll);
        sheet.write_optional_id("reconvened_from", self.reconvened_from);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_optional_timestamp("opened_at", self.opened_at);
        sheet.write_optional_timestamp("closed_at", self.closed_at);
        sheet.write_timestamp("created_at", self.created_at);
        if let Some(caller) = self.caller {
            sheet.write_enum("caller", caller);
        }
        if self.agreed {
            sheet.write_bool("agreed", true);
        }
        if let Some(organisation) = self.organisation {
            sheet.write_id("organisation", organisation);
        }
        if let Some(name) = &self.form_name {
            sheet.write_text_digest("form_name", name);
        }
        if let Some(sitting) = self.panel {
            sheet.write_id("panel", sitting.panel);
            sheet.write_int("villagers", sitting.villagers);
            sheet.write_int("delegates", sitting.delegates);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        // Leave the names of the chair and the recorder out of the archive; they are on the signed paper.
        match self.state {
            MeetingState::Draft => DossierTextVisibility::Draft,
            _ => DossierTextVisibility::Texts(&["title", "venue", "reason"]),
        }
    }
}

impl Public for Meeting {
    fn public(&self) -> Option<SearchListing> {
        let kind = if matches!(self.sort, MeetingKind::Talk(_)) {
            SearchListingKind::Talk
        } else {
            SearchListingKind::Meeting
        };
        // Drafts are not listed. A cancelled draft has no date, so it is not listed either.
        let day = self.held_on.filter(|_| self.state != MeetingState::Draft)?;
        let heading = SearchResultHeading { title: self.title.clone(), ..SearchResultHeading::new(kind, day) }
            .with_place(self.place);
        Some(
            heading
                .into_listing_with_optional_parent(self.matters.iter().min().copied())
                .with_searchable_texts(&self.venue),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::super::trial::{self, draft_formal_meeting as formal_meeting, fixed_now, parse_day, test_id};
    use super::*;
    use crate::states;
    use crate::token::StrEnum;

    fn convened() -> Meeting {
        Meeting {
            state: MeetingState::Convened,
            held_on: Some(parse_day("2026-04-12")),
            roll: Some(test_id(5)),
            ..formal_meeting(DecisionBody::GroupMeeting, VoteCountingMode::Household)
        }
    }

    fn opened() -> Meeting {
        open_meeting(&convened(), "葛".into(), "龙".into(), parse_day("2026-04-12"), fixed_now()).unwrap()
    }

    #[test]
    fn a_body_is_drafted_only_in_a_mode_in_which_it_is_counted() {
        let make = |mode| {
            draft_formal_meeting(
                test_id(1),
                test_id(2),
                vec![test_id(3)],
                (DecisionBody::VillagersReps, mode),
                "题".into(),
                false,
                fixed_now(),
            )
        };
        assert_eq!(make(VoteCountingMode::Household), Err(MeetingRefusal::Mode { body: DecisionBody::VillagersReps }));
        assert_eq!(make(VoteCountingMode::Person).unwrap().state, MeetingState::Draft);
        let none = draft_formal_meeting(
            test_id(1),
            test_id(2),
            vec![],
            (DecisionBody::VillagersReps, VoteCountingMode::Person),
            "题".into(),
            false,
            fixed_now(),
        );
        assert_eq!(none, Err(MeetingRefusal::NoMatter));
    }

    #[test]
    fn a_meeting_opens_on_its_day_and_not_before() {
        let early = open_meeting(&convened(), "葛".into(), "龙".into(), parse_day("2026-04-11"), fixed_now());
        assert_eq!(early, Err(MeetingRefusal::TooEarly { held_on: parse_day("2026-04-12") }));
        assert_eq!(opened().opened_at, Some(fixed_now()));
        assert!(!opened().on_paper);
        let without_roll = Meeting { roll: None, ..convened() };
        let refusal = open_meeting(&without_roll, "葛".into(), "龙".into(), parse_day("2026-04-12"), fixed_now());
        assert_eq!(refusal, Err(MeetingRefusal::NoRoll));
    }

    #[test]
    fn a_meeting_entered_after_its_day_was_held_on_paper_and_keeps_its_true_day() {
        let late = open_meeting(&convened(), "葛".into(), "龙".into(), parse_day("2026-04-19"), fixed_now()).unwrap();
        assert!(late.on_paper);
        assert_eq!((late.held_on, late.opened_at), (Some(parse_day("2026-04-12")), None));
    }

    #[test]
    fn a_meeting_to_which_too_few_came_decides_nothing_and_can_be_taken_up_again() {
        let failed =
            close_meeting(&opened(), &trial::sample_group_meeting_headcount(48, 31, 31), 1, fixed_now()).unwrap();
        assert_eq!(failed.state, MeetingState::FailedQuorum);
        let again = reconvene_meeting(&failed, test_id(77), fixed_now()).unwrap();
        assert_eq!((again.state, again.reconvened_from), (MeetingState::Draft, Some(failed.id)));
        assert_eq!((again.held_on, again.roll), (None, None));
        assert_eq!(
            reconvene_meeting(&opened(), test_id(78), fixed_now()),
            Err(MeetingRefusal::State { state: MeetingState::Open })
        );
    }

    #[test]
    fn a_quorate_meeting_is_not_closed_over_an_open_motion_nor_twice() {
        let room = trial::sample_group_meeting_headcount(48, 32, 32);
        assert_eq!(close_meeting(&opened(), &room, 1, fixed_now()), Err(MeetingRefusal::MotionsOpen { motions: 1 }));
        let closed = close_meeting(&opened(), &room, 0, fixed_now()).unwrap();
        assert_eq!(closed.state, MeetingState::Closed);
        assert_eq!(
            close_meeting(&closed, &room, 0, fixed_now()),
            Err(MeetingRefusal::State { state: MeetingState::Closed })
        );
    }

    #[test]
    fn who_left_early_came_all_the_same_and_the_meeting_was_held() {
        assert_eq!(
            close_meeting(&opened(), &trial::sample_group_meeting_headcount(48, 32, 20), 0, fixed_now()).unwrap().state,
            MeetingState::Closed
        );
    }

    #[test]
    fn putting_off_calling_off_and_failing_need_a_reason_and_a_meeting_not_yet_over() {
        assert_eq!(postpone_meeting(&convened(), " ".into()), Err(MeetingRefusal::NoReason));
        let later = postpone_meeting(&convened(), "下雨".into()).unwrap();
        assert_eq!((later.state, later.reason.as_deref()), (MeetingState::Postponed, Some("下雨")));
        assert!(postpone_meeting(&opened(), "下雨".into()).is_err());
        assert!(cancel_meeting(&opened(), "下雨".into()).is_err());
        assert_eq!(cancel_meeting(&later, "不开了".into()).unwrap().state, MeetingState::Cancelled);
        assert_eq!(mark_improperly_announced(&opened(), "没贴通知".into()).unwrap().state, MeetingState::FailedNotice);
    }

    #[test]
    fn no_state_leads_out_of_a_meeting_that_is_over() {
        use MeetingState::{Cancelled, Closed, FailedNotice, FailedQuorum};
        for state in [Closed, Cancelled, FailedNotice, FailedQuorum] {
            let meeting = Meeting { state, ..convened() };
            assert!(postpone_meeting(&meeting, "x".into()).is_err());
            assert!(cancel_meeting(&meeting, "x".into()).is_err());
            assert!(mark_improperly_announced(&meeting, "x".into()).is_err());
            assert!(open_meeting(&meeting, "x".into(), "y".into(), parse_day("2026-04-12"), fixed_now()).is_err());
            assert!(
                close_meeting(&meeting, &trial::sample_group_meeting_headcount(48, 40, 40), 0, fixed_now()).is_err()
            );
        }
    }

    #[test]
    fn a_talk_needs_place_day_form_keeper_and_one_point_and_nothing_else() {
        let talk = trial::draft_informal_yard_meeting();
        let kept =
            record_held_informal_meeting(&talk, parse_day("2026-03-20"), "熊".into(), None, 1, parse_day("2026-03-20"))
                .unwrap();
        assert_eq!((kept.state, kept.title, kept.venue), (MeetingState::Closed, None, None));
        assert_eq!(
            record_held_informal_meeting(&talk, parse_day("2026-03-20"), "熊".into(), None, 0, parse_day("2026-03-20")),
            Err(MeetingRefusal::NoPoint)
        );
        let tomorrow =
            record_held_informal_meeting(&talk, parse_day("2026-03-21"), "熊".into(), None, 1, parse_day("2026-03-20"));
        assert_eq!(tomorrow, Err(MeetingRefusal::Day { day: parse_day("2026-03-21") }));
        assert!(
            record_held_informal_meeting(&talk, parse_day("2026-03-19"), "熊".into(), None, 1, parse_day("2026-03-20"))
                .unwrap()
                .on_paper
        );
    }

    #[test]
    fn a_talk_may_be_announced_without_notice_days_and_a_formal_meeting_may_not() {
        let talk = announce_informal_meeting(
            &trial::draft_informal_yard_meeting(),
            parse_day("2026-03-20"),
            Some(1170),
            None,
            parse_day("2026-03-20"),
        )
        .unwrap();
        assert_eq!((talk.state, talk.minute), (MeetingState::Convened, Some(1170)));
        let formal =
            announce_informal_meeting(&convened(), parse_day("2026-05-20"), None, None, parse_day("2026-03-20"));
        assert_eq!(formal, Err(MeetingRefusal::Formal));
        let past = announce_informal_meeting(
            &trial::draft_informal_yard_meeting(),
            parse_day("2026-03-19"),
            None,
            None,
            parse_day("2026-03-20"),
        );
        assert_eq!(past, Err(MeetingRefusal::Day { day: parse_day("2026-03-19") }));
        assert_eq!(
            close_meeting(&talk, &trial::sample_group_meeting_headcount(1, 1, 1), 0, fixed_now()),
            Err(MeetingRefusal::Talk)
        );
    }

    #[test]
    fn a_meeting_is_either_a_talk_or_a_body_in_a_mode() {
        let formal = MeetingKind::Formal { body: DecisionBody::GroupMeeting, mode: VoteCountingMode::Person };
        assert_eq!(
            MeetingKind::from_parts(formal.deciding_body(), formal.counting_mode(), formal.informal_format()),
            Some(formal)
        );
        let yard = MeetingKind::Talk(InformalMeetingFormat::Yard);
        assert_eq!(
            MeetingKind::from_parts(yard.deciding_body(), yard.counting_mode(), yard.informal_format()),
            Some(yard)
        );
        assert_eq!(MeetingKind::from_parts(formal.deciding_body(), None, None), None);
        assert_eq!(
            MeetingKind::from_parts(formal.deciding_body(), formal.counting_mode(), yard.informal_format()),
            None
        );
    }

    /// The same meeting in another state.
    fn at(meeting: &Meeting, state: MeetingState) -> Meeting {
        Meeting { state, ..meeting.clone() }
    }

    #[test]
    fn the_diagram_draws_what_a_formal_meeting_can_do() {
        use crate::decide::convocation::{self, MeetingNoticeInput, NoticeChannel};
        use crate::rules::Convener;
        let (rules, today) = (trial::demo_rules_on("2026-04-01"), parse_day("2026-04-12"));
        let call = |held_on: &str| MeetingNoticeInput {
            convener: Convener::GroupHead,
            petition: None,
            notice_on: parse_day("2026-04-01"),
            channels: vec![NoticeChannel::Board],
            ad_hoc_reason: None,
            also_told: false,
            accounts_on: None,
            held_on: parse_day(held_on),
            minute: 1170,
            venue: "葛家院子".into(),
            agenda: "表决".into(),
        };
        let why = || "下雨".to_owned();
        let close = |came, state| {
            close_meeting(
                &at(&convened(), state),
                &trial::sample_group_meeting_headcount(48, came, came),
                0,
                fixed_now(),
            )
        };
        let fail = |state| {
            let paper = Meeting { on_paper: true, ..at(&convened(), state) };
            convocation::record_meeting_with_short_notice(
                &paper,
                call("2026-04-02"),
                &rules,
                today,
                test_id(30),
                fixed_now(),
            )
            .map(|(meeting, _)| meeting.state)
        };
        let steps = states::collect_transitions(
            MeetingState::ALL,
            &[
                &|s| {
                    convocation::convene_meeting(
                        &at(&convened(), s),
                        call("2026-04-12"),
                        &rules,
                        today,
                        test_id(30),
                        fixed_now(),
                    )
                    .map(|(meeting, _)| meeting.state)
                    .map_err(drop)
                },
                &|s| fail(s).map_err(drop),
                &|s| postpone_meeting(&at(&convened(), s), why()).map(|m| m.state).map_err(drop),
                &|s| cancel_meeting(&at(&convened(), s), why()).map(|m| m.state).map_err(drop),
                &|s| mark_improperly_announced(&at(&convened(), s), why()).map(|m| m.state).map_err(drop),
                &|s| {
                    open_meeting(&at(&convened(), s), "葛".into(), "杜".into(), today, fixed_now())
                        .map(|m| m.state)
                        .map_err(drop)
                },
                &|s| close(39, s).map(|m| m.state).map_err(drop),
                &|s| close(3, s).map(|m| m.state).map_err(drop),
            ],
        );
        let page = include_str!("../../../../docs/reference/meetings.md");
        states::assert_matches_diagram(page, "meeting", MeetingState::ALL, &[MeetingState::Draft], steps);
    }

    #[test]
    fn the_diagram_draws_what_a_talk_can_do() {
        use crate::decide::talk::{open_meeting_on_first_point, revert_to_convened};
        use MeetingState::{Cancelled, Closed, Convened, Draft, Open, Postponed};
        let (talk, today) = (trial::draft_informal_yard_meeting(), parse_day("2026-04-12"));
        let called = Meeting { held_on: Some(today), ..talk.clone() };
        let steps = states::collect_transitions(
            MeetingState::ALL,
            &[
                &|s| announce_informal_meeting(&at(&talk, s), today, None, None, today).map(|m| m.state).map_err(drop),
                &|s| {
                    record_held_informal_meeting(&at(&talk, s), today, "葛".into(), None, 1, today)
                        .map(|m| m.state)
                        .map_err(drop)
                },
                &|s| open_meeting_on_first_point(&at(&called, s), today, fixed_now()).map(|m| m.state).ok_or(()),
                &|s| revert_to_convened(&at(&called, s)).map(|m| m.state).ok_or(()),
                &|s| postpone_meeting(&at(&talk, s), "下雨".into()).map(|m| m.state).map_err(drop),
                &|s| cancel_meeting(&at(&talk, s), "下雨".into()).map(|m| m.state).map_err(drop),
            ],
        );
        let all = [Draft, Convened, Open, Postponed, Cancelled, Closed];
        states::assert_matches_diagram(
            include_str!("../../../../docs/reference/talks.md"),
            "meeting-2",
            &all,
            &[Draft],
            steps,
        );
    }
}
