//! A sounding is an informal straw poll, tallied from a sign-up list pasted from a group chat. It says how many
//! households will come to a meeting, or how they lean on a matter, an option or a motion. It names nobody and decides
//! nothing. See `docs/reference/meetings.md`.

use crate::id::{MatterId, MeetingId, MotionId, OptionId, SoundingId};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::small_counts::{self, PublishedCountKind};
use crate::time::Day;
use crate::wait::never_waits;
use uuid::Uuid;

/// What a straw poll (sounding) is about: a meeting, a motion, a matter or an option. For a motion the meeting is set
/// too, and for an option the matter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StrawPollSubject {
    pub meeting: Option<MeetingId>,
    pub motion: Option<MotionId>,
    pub matter: Option<MatterId>,
    pub option: Option<OptionId>,
}

impl StrawPollSubject {
    /// Whether the question is who will attend the meeting.
    pub const fn is_about_attendance(&self) -> bool {
        self.meeting.is_some() && self.motion.is_none()
    }
}

/// The latest totals of an informal straw poll on one question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StrawPoll {
    pub id: SoundingId,
    pub about: StrawPollSubject,
    /// Households in favour (or coming), against and abstaining. All are zero if too few answered to show them.
    pub sums: [i64; 3],
    pub taken_on: Day,
    pub version: i64,
}

impl StrawPoll {
    /// Builds a straw poll that replaces `before`, because a chat list grows and is pasted in full each time.
    pub fn from_totals(
        before: Option<&Self>,
        id: SoundingId,
        about: StrawPollSubject,
        sums: [i64; 3],
        today: Day,
    ) -> Self {
        let figure = if about.is_about_attendance() { PublishedCountKind::Group } else { PublishedCountKind::Answers };
        let sums = if small_counts::is_large_enough_to_publish(figure, sums.iter().sum()) { sums } else { [0; 3] };
        let (id, version) = before.map_or((id, 1), |before| (before.id, before.version));
        Self { id, about, sums, taken_on: today, version }
    }

    /// The totals; `None` if too few answered to show them.
    pub fn publishable_totals(&self) -> Option<[i64; 3]> {
        (self.sums != [0; 3]).then_some(self.sums)
    }
}

never_waits!(StrawPoll);

impl Auditable for StrawPoll {
    const NOUN: EntityKind = EntityKind::Sounding;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.about.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        let [in_favour, against, abstained] = self.sums;
        sheet.write_optional_id("meeting", self.about.meeting);
        sheet.write_optional_id("motion", self.about.motion);
        sheet.write_optional_id("matter", self.about.matter);
        sheet.write_optional_id("option", self.about.option);
        sheet.write_int("in_favour", in_favour);
        sheet.write_int("against", against);
        sheet.write_int("abstained", abstained);
        sheet.write_day("taken_on", self.taken_on);
    }
}
