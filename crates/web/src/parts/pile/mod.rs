//! Defines `ScanBatchTarget`: the meeting, poll, levy or survey that a batch of scanned sheets (pile) belongs to, so that
//! they can all share the same scanning pages (`docs/reference/paper.md`).

pub mod print;
pub mod review;
pub mod signatures;

use app::{Error, Result};
use civic::id::{HouseholdId, LevyId, MeetingId, MotionId, PollId, RollId, SurveyId};
use civic::people::place::Place;
use civic::people::standing::StaffRole;
use civic::pile::ScannedBatchRefusal;
use civic::time::Day;
use store::{Tx, pile};
use uuid::Uuid;

/// The meeting, vote, levy or survey that a batch of scanned sheets belongs to.
pub struct ScanBatchTarget {
    /// The id of what the sheets were printed for: an attendance roll, motion, poll or survey.
    pub about: Uuid,
    /// The meeting's id if `about` is an attendance roll; otherwise the same as `about`.
    pub within: Uuid,
    pub title: String,
    /// URLs of the batch page, the printable sheet and the page for manual entry.
    pub here: String,
    pub sheet: String,
    pub by_hand: String,
    /// The place and its ancestors.
    pub ancestors: Vec<Place>,
    pub role: Option<StaffRole>,
    /// The reason why uploads are closed, or `None` if photos are accepted.
    pub shut: Option<String>,
    pub kind: ScanBatchKind,
}

pub enum ScanBatchKind {
    SignIn(EligibleAttendeeList),
    Signatures(LevyHouseholdList),
    Payout(PayoutList),
    Ballots(BallotScanTarget),
    Questionnaires(QuestionnaireScanTarget),
}

impl ScanBatchKind {
    /// The marks that a reviewer can choose for a row of this kind of sheet, each with its form value. `None` for
    /// sheets without rows.
    pub const fn allowed_row_marks(&self) -> Option<&'static [(&'static str, civic::pile::TickBoxMark)]> {
        match self {
            Self::SignIn(_) | Self::Payout(_) => Some(&review::MARK_FORM_VALUES),
            Self::Signatures(_) => Some(&signatures::LEVY_MARK_FORM_VALUES),
            _ => None,
        }
    }
}

/// The lines of a distribution, each as its number, holder and amount.
pub struct PayoutList {
    pub distribution: civic::id::DistributionId,
    pub names: Vec<String>,
}

/// The households of a levy with their names, in the order of their ids.
#[derive(Clone)]
pub struct LevyHouseholdList {
    pub levy: LevyId,
    pub units: Vec<(HouseholdId, String)>,
}

/// The list of those eligible to attend a meeting, for matching scanned sign-in sheets.
#[derive(Clone)]
pub struct EligibleAttendeeList {
    pub meeting: MeetingId,
    pub roll: Option<RollId>,
    /// The eligible persons or households with their names, in id order.
    pub units: Vec<(Uuid, String)>,
    /// The day whose rules apply.
    pub day: Day,
}

#[derive(Clone, Copy)]
pub enum MotionOrPollId {
    Motion(MotionId),
    Poll(PollId),
}

/// A vote and its manual count.
pub struct BallotScanTarget {
    pub vote: MotionOrPollId,
    /// The label of each answer. For a motion, the last answer is "invalid".
    pub answers: Vec<String>,
    /// The manually counted number of ballots and their totals, once available.
    pub sheets: Option<i64>,
    pub sums: Option<Vec<i64>>,
    /// The number of paper ballots that a poll's organiser handed out.
    pub handed: Option<i64>,
}

pub struct QuestionnaireScanTarget {
    pub survey: SurveyId,
    /// In the reader's language.
    pub questionnaire: surveys::questionnaire::Questionnaire,
}

/// Fails if scanned sheets for `about` still await confirmation. Call it before a step after which they could no longer
/// be counted.
pub fn check_no_pending_scans(tx: &mut Tx<'_>, about: Uuid) -> Result<()> {
    if pile::list_pending_photos(tx, about)?.is_empty() {
        Ok(())
    } else {
        Err(Error::refused(&ScannedBatchRefusal::Waiting))
    }
}
