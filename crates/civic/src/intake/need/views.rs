//! The views of a need (a resident's request) for the holder of its receipt (slip) and for the public.

use super::{AdoptionDecision, AffectedHouseholds, Need, NeedState, SubmissionChannel, TriageDecision};
use crate::lifecycle::matter::Matter;
use crate::people::resident::extract_surname;
use crate::time::Day;

/// The status of the reply deadline, as shown to resident and staff.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyDeadlineStatus {
    /// No rule sets a deadline.
    None,
    /// Days left; 0 is the last day.
    Left(i32),
    /// Days overdue. Shown in amber to the committee, with no consequence for the resident (limit AF9).
    Overdue(i32),
    /// The need was answered on this day.
    Answered(Day),
    Withdrawn,
}

/// How many characters of the resident's text a printed receipt repeats: enough to tell receipts apart, but little for
/// a stranger who finds one.
const RECEIPT_EXCERPT_CHARS_MAX: usize = 14;

/// The view of a need for the holder of its receipt (slip). A private need shows only its state, deadline and answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReceiptHolderNeedView<'a> {
    pub state: NeedState,
    pub clock: ReplyDeadlineStatus,
    pub reply: Option<&'a str>,
    pub adoption: Option<AdoptionDecision>,
    /// Why the request was not adopted.
    pub reason: Option<&'a str>,
    /// The public matter that the need became or was merged into.
    pub matter: Option<&'a Matter>,
}

/// The public view of a need. It omits the resident's text, voice, location, name and phone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublicNeedView<'a> {
    pub raised: Day,
    /// The surname, if the resident consented.
    pub surname: Option<String>,
    /// The committee's summary; `None` if the need was merged before triage.
    pub text: Option<&'a str>,
    pub sorting: Option<TriageDecision>,
    /// The office to which the need was referred.
    pub referred_to: Option<&'a str>,
    /// How many households are affected. Like `via` and `helped`, it is shown only if the author's surname is public,
    /// because in a small hamlet it could identify them.
    pub affected: Option<AffectedHouseholds>,
    pub via: Option<SubmissionChannel>,
    /// Whether the page may say that a helper entered it.
    pub helped: bool,
    pub clock: ReplyDeadlineStatus,
    pub reply: Option<&'a str>,
    pub adoption: Option<AdoptionDecision>,
    /// Why the request was not adopted.
    pub reason: Option<&'a str>,
}

pub(super) fn cut_excerpt(line: &str) -> String {
    // Allow twice as many ASCII characters, because two are as wide as one Chinese character.
    let max = if line.is_ascii() { 2 * RECEIPT_EXCERPT_CHARS_MAX } else { RECEIPT_EXCERPT_CHARS_MAX };
    crate::text::truncate(line, max)
}

impl Need {
    pub fn reply_deadline_status(&self, today: Day) -> ReplyDeadlineStatus {
        if self.state == NeedState::Withdrawn {
            return ReplyDeadlineStatus::Withdrawn;
        }
        match (self.answered, &self.due) {
            (Some(day), _) => ReplyDeadlineStatus::Answered(day),
            (None, None) => ReplyDeadlineStatus::None,
            (None, Some(due)) if today <= due.day => ReplyDeadlineStatus::Left(today.days_until(due.day)),
            (None, Some(due)) => ReplyDeadlineStatus::Overdue(due.day.days_until(today)),
        }
    }

    /// The start of the resident's text, for the printed receipt. `None` for a complaint, a dispute or a recording.
    pub fn text_excerpt(&self) -> Option<String> {
        self.what.as_deref().filter(|_| !self.is_confidential())?.lines().next().map(cut_excerpt)
    }

    /// Builds the view for the holder of the need's receipt. `matter` is the need's matter after merges.
    pub fn receipt_holder_view<'a>(&'a self, matter: &'a Matter, today: Day) -> ReceiptHolderNeedView<'a> {
        ReceiptHolderNeedView {
            state: self.state,
            clock: self.reply_deadline_status(today),
            reply: self.reply.as_deref(),
            adoption: self.adoption,
            reason: self.reason.as_deref(),
            matter: (self.is_public() && matter.is_public()).then_some(matter),
        }
    }

    /// Builds the public view; `None` unless the need and `matter` (its matter after merges) are public.
    pub fn public_view<'a>(&'a self, matter: &Matter, today: Day) -> Option<PublicNeedView<'a>> {
        (self.is_public() && matter.is_public()).then(|| PublicNeedView {
            raised: self.raised,
            surname: self.name.as_deref().filter(|_| self.show_surname).map(extract_surname),
            text: self.public_text.as_deref(),
            sorting: self.sorting,
            referred_to: self.referred_to.as_deref(),
            affected: self.affected.filter(|_| self.show_surname),
            via: self.show_surname.then_some(self.via),
            helped: self.show_surname && self.helper.is_some(),
            clock: self.reply_deadline_status(today),
            reply: self.reply.as_deref(),
            adoption: self.adoption,
            reason: self.reason.as_deref(),
        })
    }
}
