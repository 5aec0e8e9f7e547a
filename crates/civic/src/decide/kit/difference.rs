//! Differences (出入): conflicts and gaps in the offline events from a meeting's phones, which a person must resolve.

use super::jotting::OfflineAttendanceEntry;
use crate::decide::motion::VoteCountInput;
use crate::id::KitId;
use crate::str_enum;
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use std::collections::BTreeMap;
use uuid::Uuid;

str_enum! {
    /// A way to resolve a merge conflict between phones that needs no further data.
    pub enum SimpleConflictResolution = "kit-ruling" {
        /// Do not wait for the missing uploads; record the offline events received so far.
        GoOn = "go_on",
        /// Record the questionable offline events anyway.
        Take = "take",
        /// Record the offline events in the name of the person resolving the conflict.
        Vouch = "vouch",
        /// Discard the events. Requires a reason.
        LeaveOut = "leave_out",
        /// Record the meeting with its times marked as unknown.
        Unknown = "unknown",
        /// The meeting was held on the scheduled day and recorded later.
        OnItsDay = "on_its_day",
        /// Keep only the points raised, as an informal talk.
        AsTalk = "as_talk",
        /// Of two conflicting check-ins, use the earlier one.
        Earlier = "earlier",
        /// Record the household as present without naming a person.
        Somebody = "somebody",
        Stayed = "stayed",
        Left = "left",
        /// The two texts are duplicates; keep the first.
        Same = "same",
        /// The two motions are one; keep the second wording.
        SameLater = "same_later",
        Both = "both",
        Withdrawn = "withdrawn",
        /// The voters checked in after the vote were in fact already present for it.
        CameEarlier = "came_earlier",
        /// Of the voters checked in after the vote, only the earliest were present, as many as the vote needs.
        SomeEarlier = "some_earlier",
        /// The voters really did arrive after the vote.
        CameLater = "came_later",
        /// Leave the meeting open, to be finished on the website.
        StayOpen = "stay_open",
        Close = "close",
        /// All points were read back, and the yard agreed.
        Agreed = "agreed",
        NotAgreed = "not_agreed",
    }
}

/// The kind of conflict or gap found while merging the phones' offline events. `n` is always a number of events or
/// voters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MergeConflictKind {
    /// A phone's upload is incomplete: `arrived` of `last` events were received, and `files` files are missing.
    Unsent {
        kit: KitId,
        arrived: u32,
        last: u32,
        files: usize,
    },
    /// A phone downloaded the voter list (roll) but has uploaded nothing.
    Silent {
        kit: KitId,
    },
    /// Offline events arrived after the phone was reported lost.
    AfterLoss {
        kit: KitId,
        n: usize,
    },
    /// The organiser's appointment ended before the meeting.
    PostEnded {
        kit: KitId,
        until: Day,
    },
    /// The same offline events were uploaded twice with different content.
    Twice {
        kit: KitId,
        n: usize,
    },
    Unreadable {
        kit: KitId,
        n: usize,
    },
    /// The phone's clock was changed between downloading the offline meeting data and uploading its events.
    Clock {
        kit: KitId,
    },
    /// The meeting was cancelled or postponed on the website.
    CalledOff,
    OtherDay {
        called: Day,
        noted: Day,
    },
    Opened,
    Closed,
    /// The voter list (roll) was redrawn after the phones downloaded it. `gone` holds checked-in voters who are no
    /// longer on it, and `new` counts voters that no phone had.
    Roll {
        gone: Vec<Uuid>,
        new: usize,
    },
    /// The phones recorded different attendees for these voters.
    Who {
        units: Vec<Uuid>,
    },
    /// One phone says that these voters left, while another phone checked them in at about the same time.
    Left {
        units: Vec<Uuid>,
    },
    Alike {
        one: String,
        other: String,
    },
    /// Two phones noted similar motions. Each comes with its phone's votes in favour, if it counted them.
    AlikeMotions {
        one: (String, Option<i64>),
        other: (String, Option<i64>),
    },
    /// One phone says that the yard agreed to all points, and another phone with points of its own does not.
    ReadBack,
    Count {
        motion: String,
        pile: Option<char>,
    },
    /// A count has more votes than checked-in voters, or too few voters were checked in. `later` voters were checked in
    /// after the vote, and `least` of them would suffice.
    Hands {
        motion: String,
        votes: i64,
        marked: i64,
        later: usize,
        least: Option<usize>,
    },
    /// No phone closed the meeting.
    NotClosed,
    /// Closing would make the meeting fail its quorum.
    TooFew {
        came: i64,
        needed: i64,
    },
}

/// One way to resolve a conflict found while merging the phones' offline events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MergeConflictChoice {
    Ruling(SimpleConflictResolution),
    Mark {
        mark: OfflineAttendanceEntry,
        kit: KitId,
        at: Timestamp,
    },
    /// Use this vote count. `kit` is the phone that recorded it, or `None` for the count already recorded on the
    /// website.
    Count {
        counting: VoteCountInput,
        kit: Option<KitId>,
    },
    /// The times of a phone's first and last event, corrected by its clock offset at upload (`sent`) or at download.
    Span {
        sent: bool,
        from: Timestamp,
        until: Timestamp,
    },
    Moment {
        kit: KitId,
        at: Timestamp,
    },
}

impl MergeConflictChoice {
    /// The HTML form value of this choice. It does not depend on the other choices, so a saved answer keeps its meaning
    /// when they change.
    pub fn form_value(&self) -> String {
        match self {
            Self::Ruling(ruling) => ruling.as_str().to_owned(),
            Self::Mark { mark, .. } => {
                format!("{}-{}-{}", mark.who.map(|who| who.to_string()).unwrap_or_default(), mark.mandate, mark.online)
            }
            Self::Count { counting: VoteCountInput { tally, .. }, .. } => {
                let parts = [tally.in_favour, tally.against, tally.abstained, tally.invalid];
                parts.map(|part| format!("{}.{}", part.units, part.area_cm2)).join("-")
            }
            Self::Span { sent, .. } => if *sent { "sent" } else { "taken" }.to_owned(),
            Self::Moment { kit, .. } => kit.to_string(),
        }
    }
}

/// A conflict or gap that a person must resolve.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfflineMergeConflict {
    /// The name of the form field.
    pub key: String,
    pub about: MergeConflictKind,
    pub choices: Vec<MergeConflictChoice>,
    /// The index of the chosen answer in `choices`.
    pub chosen: Option<usize>,
}

/// The answers given so far: maps `Difference::key` to the chosen form value.
pub type MergeConflictAnswers = BTreeMap<String, String>;

/// Collects the conflicts (differences) found while merging the phones' offline events.
pub(super) struct MergeConflictCollector<'a> {
    pub answers: &'a MergeConflictAnswers,
    pub asked: Vec<OfflineMergeConflict>,
}

impl MergeConflictCollector<'_> {
    /// Registers a merge conflict (difference) and returns the user's answer. If unanswered, returns the first choice,
    /// so that the merge can go on to find the other conflicts.
    pub fn register_and_get_choice(
        &mut self,
        key: &str,
        about: MergeConflictKind,
        choices: Vec<MergeConflictChoice>,
    ) -> MergeConflictChoice {
        let key = format!("d-{key}");
        let chosen = choices.iter().position(|choice| self.answers.get(&key) == Some(&choice.form_value()));
        let answer = choices
            .get(chosen.unwrap_or_default())
            .cloned()
            .unwrap_or(MergeConflictChoice::Ruling(SimpleConflictResolution::GoOn));
        self.asked.push(OfflineMergeConflict { key, about, choices, chosen });
        answer
    }

    /// Like `resolve`, for a conflict whose choices are all `SimpleConflictResolution`s.
    pub fn register_and_get_resolution(
        &mut self,
        key: &str,
        about: MergeConflictKind,
        rulings: &[SimpleConflictResolution],
    ) -> SimpleConflictResolution {
        match self.register_and_get_choice(
            key,
            about,
            rulings.iter().copied().map(MergeConflictChoice::Ruling).collect(),
        ) {
            MergeConflictChoice::Ruling(ruling) => ruling,
            _ => SimpleConflictResolution::GoOn,
        }
    }
}
