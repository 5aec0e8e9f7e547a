//! A hand-over (移交): a place, an organisation or a committee passes its open work to a successor.
//!
//! The clauses are those of the Villagers' Committees Law as amended in 2025.

use super::place::{Place, PlaceKind, PlaceLevel};
use super::standing::StaffRole;
use crate::id::{HandOverId, MatterId, PlaceId};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::TextFieldError;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

pub const PAPER_CHARS_MAX: usize = 120;
const REMARK_CHARS_MAX: usize = 1000;
/// Article 24.
const COMMITTEE_HAND_OVER_DAYS: u16 = 10;

/// While one of these is open, those entitled to take part must stay the same.
pub const RUNNING_VOTES: [PendingTaskKind; 9] = [
    PendingTaskKind::MeetingKeep,
    PendingTaskKind::PollVote,
    PendingTaskKind::PollCount,
    PendingTaskKind::SurveyAnswer,
    PendingTaskKind::QuestionnaireAnswer,
    PendingTaskKind::ConversationJoin,
    PendingTaskKind::PanelJoin,
    PendingTaskKind::PanelDraw,
    PendingTaskKind::LevyAdopt,
];

str_enum! {
    pub enum HandOverKind = "succession" {
        /// A hamlet or a village joins its neighbour.
        Merger = "merger",
        /// A village goes to another township.
        Township = "township",
        /// A village becomes a 社区.
        Community = "community",
        Organisation = "organisation",
        Committee = "committee",
    }

    /// Only that of a committee passes through the first two.
    pub enum HandOverProgress = "succession-progress" {
        Listed = "listed",
        Confirmed = "confirmed",
        Done = "done",
    }
}

/// The papers on which a hand-over rests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandOverPapers {
    pub day: Day,
    pub document: String,
    /// The assembly's resolution, which a village needs besides the county's approval (article 3).
    pub consent: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandOver {
    pub id: HandOverId,
    pub kind: HandOverKind,
    /// Whose staff read it.
    pub place: PlaceId,
    /// The names that the two sides had on the day.
    pub giver: String,
    pub successor: String,
    pub papers: HandOverPapers,
    /// The open items, one per line. The list names no person.
    pub list: String,
    /// What the new committee found to differ.
    pub remark: Option<String>,
    pub progress: HandOverProgress,
}

refusals! {
    pub enum HandOverRefusal {
        Successor => Invalid("field-choose").field("became"),
        Day { from: Day, until: Day } => Invalid("refusal-milestone-day").field("day").values(from, until),
        RunningVote { task: PendingTaskKind, matter: String } => Invalid("refusal-succession-vote").field("became").values(task, matter),
        NeedsOffice => Conflict("refusal-succession-needs-office"),
        NotNow => Conflict("refusal-succession-not-now"),
    }
    wraps {
        Text(TextFieldError),
    }
}

/// A merger cannot be undone and changes who meets with whom, so a committee leaves it to the office above.
pub fn check_may_merge(role: StaffRole, households: i64, office: Option<StaffRole>) -> Result<(), HandOverRefusal> {
    let needs_office = role == StaffRole::Committee && households > 0 && office.is_some();
    if needs_office { Err(HandOverRefusal::NeedsOffice) } else { Ok(()) }
}

impl HandOverPapers {
    /// A hand-over takes effect when it is saved, so its day cannot lie ahead.
    pub fn check_day(&self, from: Day, today: Day) -> Result<(), HandOverRefusal> {
        if (from..=today).contains(&self.day) { Ok(()) } else { Err(HandOverRefusal::Day { from, until: today }) }
    }
}

impl Place {
    /// What it means to hand this place over to `to`. A village that becomes a 社区 is its own successor.
    pub fn find_hand_over_kind(&self, to: &Self) -> Option<HandOverKind> {
        let is_neighbour = self.id != to.id && self.parent == to.parent;

        match (self.kind.level(), to.kind.level()) {
            _ if self.valid_until.or(to.valid_until).is_some() => None,
            // Hamlets that came from two villages belong to two collectives.
            (PlaceLevel::Hamlet, _) if is_neighbour && self.code.village() == to.code.village() => {
                Some(HandOverKind::Merger)
            }
            (PlaceLevel::Village, _) if is_neighbour => Some(HandOverKind::Merger),
            (PlaceLevel::Village, PlaceLevel::Township) if self.parent != Some(to.id) => Some(HandOverKind::Township),
            _ if self.id == to.id && self.kind == PlaceKind::Village => Some(HandOverKind::Community),
            _ => None,
        }
    }
}

/// Puts the name of where it came from before a name that is taken, as two villages both have a 一组.
pub fn make_name_distinct(name: &str, origin: &str, taken: &[String]) -> String {
    let mut distinct = name.to_owned();
    while taken.iter().any(|other| text::looks_same(other, &distinct)) {
        distinct.insert_str(0, origin);
    }

    distinct
}

impl HandOver {
    pub const fn awaited_post(&self) -> Option<StaffRole> {
        match self.progress {
            HandOverProgress::Listed => Some(StaffRole::Committee),
            HandOverProgress::Confirmed => Some(StaffRole::Township),
            HandOverProgress::Done => None,
        }
    }

    /// Before its day the old committee is still in office.
    pub fn find_signer(&self, today: Day) -> Option<StaffRole> {
        self.awaited_post().filter(|_| self.papers.day <= today)
    }

    /// Until the new committee has named its duty phone, an older number may be that of somebody who left.
    pub fn puts_phone_in_doubt(&self, phone_since: Day, today: Day) -> bool {
        self.find_signer(today) == Some(StaffRole::Committee) && phone_since <= self.papers.day
    }

    /// The new committee confirms `list`, and then the township signs that it supervised.
    pub fn sign(&self, post: StaffRole, list: String, remark: &str, today: Day) -> Result<Self, HandOverRefusal> {
        if self.find_signer(today) != Some(post) {
            return Err(HandOverRefusal::NotNow);
        }
        if self.progress == HandOverProgress::Confirmed {
            return Ok(Self { progress: HandOverProgress::Done, ..self.clone() });
        }

        let remark = text::parse_optional_multiline_text(remark, REMARK_CHARS_MAX)
            .map_err(TextFieldError::for_field("remark"))?;
        Ok(Self { progress: HandOverProgress::Confirmed, list, remark, ..self.clone() })
    }
}

impl Waits for HandOver {
    type Known = ();

    fn waits(&self, (): &()) -> Vec<PendingTask> {
        let duty = |post| {
            PendingTask::new_staff_task(PendingTaskKind::HandOverSign, self.place)
                .with_addressee(PendingTaskAddressee::Post(post))
                .with_visibility(PendingTaskVisibility::Staff)
                .with_title(&self.successor)
                .with_first_shown_day(self.papers.day)
                .with_due_day(self.papers.day.period_end(COMMITTEE_HAND_OVER_DAYS))
        };

        self.awaited_post().map(duty).into_iter().collect()
    }
}

impl Auditable for HandOver {
    const NOUN: EntityKind = EntityKind::HandOver;

    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }

    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }

    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("kind", self.kind);
        sheet.write_id("place", self.place);
        sheet.write_text_digest("giver", &self.giver);
        sheet.write_text_digest("successor", &self.successor);
        sheet.write_day("day", self.papers.day);
        sheet.write_text_digest("document", &self.papers.document);
        sheet.write_optional_text_digest("consent", self.papers.consent.as_deref());
        sheet.write_text_digest("list", &self.list);
        sheet.write_optional_text_digest("remark", self.remark.as_deref());
        sheet.write_enum("progress", self.progress);
    }
}
