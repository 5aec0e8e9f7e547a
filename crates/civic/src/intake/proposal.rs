//! A proposal is an idea in its author's own public words. A village can show it, but only the township or the county
//! can decline it. States and limits: `docs/reference/proposals.md`.

use crate::decide::conversation::{StatementDeclineReason, StatementState};
use crate::decide::option::OPTION_TITLE_CHARS_MAX;
use crate::id::{IdeaId, MatterId, MeetingId, PlaceId};
use crate::intake::complaint::GovernmentLevel;
use crate::intake::need::NeedState;
use crate::moderation::removal::REMOVED_SENTENCE_PLACEHOLDER;
use crate::moderation::speaker::Speaker;
use crate::moderation::{ModerationFinding, mask_harmful_content};
use crate::people::standing::StaffRole;
use crate::record::AuditFieldWriter;
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility};
use crate::{refusals, str_enum, text};

pub const PROPOSAL_WORDS_CHARS_MAX: usize = 300;
/// The title of a proposal's matter until the review.
pub const UNREVIEWED_PROPOSAL_TITLE: &str = "一条村民提议";
pub const PROPOSALS_PER_DAY_MAX: i64 = 2;
/// After this many days without a review, the next level gets the task too.
const REVIEW_DAYS: i32 = 5;
/// How long the committee has to act on a backed proposal.
const TAKE_UP_DAYS: i32 = 15;
/// How long a shown proposal takes support. Then the rows are deleted, and the number stays.
pub const PROPOSAL_SUPPORT_DAYS: i32 = 180;

str_enum! {
    pub enum ProposalKind = "proposal-kind" {
        /// It asks to stand beside the committee's options. Households support it in secret.
        Option = "option",
        /// It demands an assembly (R-VA-1). Adults sign it, and the township checks their names.
        Petition = "petition",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposal {
    pub place: PlaceId,
    pub kind: ProposalKind,
    pub title: String,
    pub words: String,
    pub varies: Option<IdeaId>,
    pub state: StatementState,
    /// The level that must review it, or that did.
    pub desk: GovernmentLevel,
    /// The day on which it reached this state and desk.
    pub since: Day,
    /// Why it was declined. It stays during an appeal, and is `None` if the author withdrew the proposal.
    pub fault: Option<StatementDeclineReason>,
    /// The proposal that this one repeats.
    pub twin: Option<IdeaId>,
    /// Last night's count, rounded down to fives. A checked petition has its exact count.
    pub support: i64,
    pub backed: Option<Day>,
    /// The day on which the township confirmed a petition, and how many were entitled to sign.
    pub checked: Option<(Day, i64)>,
    /// How many signatures the township struck.
    pub struck: i64,
    /// The assembly that was called for a petition.
    pub meeting: Option<MeetingId>,
}

refusals! {
    #[derive(Copy)]
    pub enum ProposalRefusal {
        /// Residents propose only for their own hamlet or village.
        NotOwnPlace => Forbidden("proposal-other-place"),
        EnoughToday => Forbidden("proposal-enough-today"),
        NamesStaff => Invalid("proposal-names-staff").field("named"),
        AboutStaff => Invalid("proposal-about-staff").field("anyway"),
        /// A merge would quote the proposer with another's words, and a complaint leaves the village.
        Stays => Conflict("proposal-stays"),
        NotCorrectable => Conflict("proposal-not-correctable"),
        KeepWords => Invalid("proposal-keep-words").field("title"),
        Unreviewed => Invalid("proposal-unreviewed").field("title"),
        Reviewed => Conflict("refusal-proposal-reviewed"),
        /// This level may not decline it, or not decide its appeal.
        Level => Forbidden("refusal-proposal-level"),
        NoTwin => Invalid("refusal-proposal-no-twin").field("twin"),
        NoAppeal => Conflict("refusal-proposal-no-appeal"),
        Closed => Conflict("refusal-proposal-closed"),
        /// Its need cannot be sorted as a private one.
        Public => Invalid("refusal-proposal-public").field("sorting"),
        /// Only a meeting can set its option aside.
        Backed => Conflict("refusal-proposal-backed"),
        AdultsThemselves => Invalid("petition-adults-themselves"),
        Unchanged => Invalid("proposal-unchanged").field("words"),
    } wraps {
        Text(TextFieldError),
    }
}

crate::steps! {
    ProposalStep for ProposalOnDay = Proposal::on(proposal, today: Day) -> ProposalRefusal;
    Review(ClearText): if proposal.state != StatementState::Waiting => Reviewed;
    Appeal(RaiseNeed):
        if proposal.state != StatementState::Declined || proposal.desk != GovernmentLevel::Township => NoAppeal,
        if proposal.words.is_empty() => NoAppeal;
    Support(SayWeToo): if !proposal.is_shown() || proposal.checked.is_some() || today > proposal.last_support_day() => Closed;
    CheckNames(HandleComplaints): if !proposal.awaits_name_check() => Reviewed;
}

/// A text about staff goes without a name, and only after its author was offered the township instead.
pub const fn check_text_about_staff(is_named: bool, insists: bool) -> Result<(), ProposalRefusal> {
    match (is_named, insists) {
        (true, _) => Err(ProposalRefusal::NamesStaff),
        (false, false) => Err(ProposalRefusal::AboutStaff),
        (false, true) => Ok(()),
    }
}

pub const fn round_down_to_fives(n: i64) -> i64 {
    n - n % 5
}

/// A tenth of the households, rounded up to fives. Reaching it then shows no more than the rounded number does.
pub fn count_households_needed(households: i64) -> i64 {
    ((households + 49) / 50).max(1) * 5
}

/// Cutting a sentence can silence a critic, so the village masks only names and numbers.
pub const fn choose_widest_mask(reviewer: GovernmentLevel) -> Speaker {
    match reviewer {
        GovernmentLevel::Village => Speaker::ReviewedResident,
        GovernmentLevel::Township | GovernmentLevel::County => Speaker::Resident,
    }
}

impl Proposal {
    /// Takes the findings of the title and of the words. It masks what `speaker` is bound by.
    pub fn mask_private_persons(&self, [in_title, in_words]: &[Vec<ModerationFinding>; 2], speaker: Speaker) -> Self {
        let mask = |text: &str, findings: &[ModerationFinding]| {
            let private: Vec<_> = findings.iter().filter(|one| speaker.is_bound_by(one.harm)).cloned().collect();
            let masked = mask_harmful_content(text, &private);
            if masked.is_empty() { REMOVED_SENTENCE_PLACEHOLDER.to_owned() } else { masked }
        };

        Self { title: mask(&self.title, in_title), words: mask(&self.words, in_words), ..self.clone() }
    }

    pub fn new(
        place: PlaceId,
        kind: ProposalKind,
        (title, words): (&str, &str),
        today: Day,
    ) -> Result<Self, Vec<ProposalRefusal>> {
        let mut faults = ValidationErrors::<ProposalRefusal>::default();
        let title = faults.take_value_or_add_error(
            text::parse_line(title, OPTION_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
        );
        let words = faults.take_value_or_add_error(
            text::parse_multiline_text(words, PROPOSAL_WORDS_CHARS_MAX).map_err(TextFieldError::for_field("words")),
        );
        faults.into_result(title.zip(words).map(|(title, words)| Self {
            place,
            kind,
            title,
            words,
            varies: None,
            state: StatementState::Waiting,
            desk: GovernmentLevel::Village,
            since: today,
            fault: None,
            twin: None,
            support: 0,
            backed: None,
            checked: None,
            struck: 0,
            meeting: None,
        }))
    }

    pub fn is_shown(&self) -> bool {
        self.state == StatementState::Shown
    }

    pub fn check_can_be_reviewed_by(&self, level: GovernmentLevel) -> Result<(), ProposalRefusal> {
        self.on(self.since).check_step(ProposalStep::Review)?;
        if level < self.desk { Err(ProposalRefusal::Level) } else { Ok(()) }
    }

    pub fn show(&self, by: GovernmentLevel, today: Day) -> Result<Self, ProposalRefusal> {
        self.check_can_be_reviewed_by(by)?;
        Ok(Self { state: StatementState::Shown, desk: by, since: today, fault: None, twin: None, ..self.clone() })
    }

    pub fn pass_to_township(&self, today: Day) -> Result<Self, ProposalRefusal> {
        self.check_can_be_reviewed_by(GovernmentLevel::Village)?;
        Ok(Self { desk: GovernmentLevel::Township, since: today, ..self.clone() })
    }

    pub fn decline(
        &self,
        by: GovernmentLevel,
        fault: StatementDeclineReason,
        twin: Option<IdeaId>,
        today: Day,
    ) -> Result<Self, ProposalRefusal> {
        self.check_can_be_reviewed_by(by)?;
        if by == GovernmentLevel::Village {
            return Err(ProposalRefusal::Level);
        }
        let twin = (fault == StatementDeclineReason::Twice).then(|| twin.ok_or(ProposalRefusal::NoTwin)).transpose()?;
        Ok(Self { state: StatementState::Declined, desk: by, since: today, fault: Some(fault), twin, ..self.clone() })
    }

    /// Takes a township's refusal to the county, whose word is the last.
    pub fn appeal(&self, today: Day) -> Result<Self, ProposalRefusal> {
        self.on(today).check_step(ProposalStep::Appeal)?;
        Ok(Self { state: StatementState::Waiting, desk: GovernmentLevel::County, since: today, ..self.clone() })
    }

    /// The words go with their need's personal data. Shown ones stay once the committee has taken the need in hand.
    pub fn erase_with_need(&self, need: NeedState) -> Option<Self> {
        (!self.is_shown() || need == NeedState::Withdrawn).then(|| Self {
            title: String::new(),
            words: String::new(),
            state: StatementState::Declined,
            support: 0,
            backed: None,
            checked: None,
            meeting: None,
            ..self.clone()
        })
    }

    pub fn last_support_day(&self) -> Day {
        self.since.plus_days(PROPOSAL_SUPPORT_DAYS - 1)
    }

    /// Takes the night's count. Once backed, a proposal stays so.
    pub fn record_support(&self, count: i64, needed: i64, today: Day) -> Self {
        Self {
            support: round_down_to_fives(count),
            backed: self.backed.or((count >= needed).then_some(today)),
            ..self.clone()
        }
    }

    pub fn awaits_name_check(&self) -> bool {
        self.kind == ProposalKind::Petition && self.backed.is_some() && self.checked.is_none()
    }

    /// Records the township's check. With too few valid signatures, the collection goes on.
    pub fn record_name_check(
        &self,
        (valid, struck): (i64, i64),
        (needed, entitled): (i64, i64),
        today: Day,
    ) -> Result<Self, ProposalRefusal> {
        self.on(today).check_step(ProposalStep::CheckNames)?;
        let after = Self { struck: self.struck + struck, ..self.clone() };
        Ok(if valid < needed {
            Self { support: round_down_to_fives(valid), backed: None, ..after }
        } else {
            Self { support: valid, checked: Some((today, entitled)), ..after }
        })
    }

    /// The day by which the committee must make it an option, or call the assembly.
    pub fn take_up_deadline(&self) -> Option<Day> {
        let since = if self.kind == ProposalKind::Petition { self.checked.map(|(day, _)| day) } else { self.backed };
        since.map(|day| day.plus_days(TAKE_UP_DAYS))
    }

    /// The highest level that the review has reached by `today`.
    pub fn find_reviewing_level(&self, today: Day) -> GovernmentLevel {
        match (self.desk, self.since.days_until(today) / (REVIEW_DAYS + 1)) {
            (desk, ..=0) => desk,
            (GovernmentLevel::Village, 1) => GovernmentLevel::Township,
            _ => GovernmentLevel::County,
        }
    }

    /// Gives a task to each level from `first` upwards, one after the other.
    fn build_climbing_tasks(&self, kind: PendingTaskKind, first: GovernmentLevel, since: Day) -> Vec<PendingTask> {
        let posts = [
            (GovernmentLevel::Village, StaffRole::Supervision),
            (GovernmentLevel::Township, StaffRole::Township),
            (GovernmentLevel::County, StaffRole::County),
        ];
        let build = |((_, role), step): ((GovernmentLevel, StaffRole), i32)| {
            let from = since.plus_days(step * (REVIEW_DAYS + 1));
            PendingTask::new_staff_task(kind, self.place)
                .with_addressee(PendingTaskAddressee::Post(role))
                .with_visibility(PendingTaskVisibility::Staff)
                .with_first_shown_day(from)
                .with_due_day(from.plus_days(REVIEW_DAYS))
        };
        posts.into_iter().filter(|(level, _)| *level >= first).zip(0..).map(build).collect()
    }

    pub(super) fn list_pending_tasks(&self, matter: Option<MatterId>, is_taken_up: bool) -> Vec<PendingTask> {
        if self.on(self.since).allows(ProposalStep::Review) {
            return self.build_climbing_tasks(PendingTaskKind::ProposalReview, self.desk, self.since);
        }
        if let Some(day) = self.backed.filter(|day| self.on(*day).allows(ProposalStep::CheckNames)) {
            return self.build_climbing_tasks(PendingTaskKind::PetitionCheck, GovernmentLevel::Township, day);
        }
        let kind = if self.kind == ProposalKind::Petition {
            PendingTaskKind::PetitionConvene
        } else {
            PendingTaskKind::ProposalTakeUp
        };
        let Some(due) = self.take_up_deadline().filter(|_| !is_taken_up) else { return Vec::new() };
        let task =
            PendingTask::new_staff_task(kind, self.place).with_matter(matter).with_title(&self.title).with_due_day(due);
        let late = task.escalate_to_township(PendingTaskKind::ProposalLate, 0);
        [task].into_iter().chain(late).collect()
    }

    pub(super) fn write_facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_enum("kind", self.kind);
        sheet.write_text_digest("title", &self.title);
        sheet.write_text_digest("words", &self.words);
        sheet.write_optional_id("varies", self.varies);
        sheet.write_enum("state", self.state);
        sheet.write_enum("desk", self.desk);
        sheet.write_day("since", self.since);
        sheet.write_optional_enum("fault", self.fault);
        sheet.write_optional_id("twin", self.twin);
        sheet.write_int("support", self.support);
        sheet.write_optional_day("backed", self.backed);
        sheet.write_optional_day("checked", self.checked.map(|(day, _)| day));
        sheet.write_optional_int("entitled", self.checked.map(|(_, all)| all));
        sheet.write_int("struck", self.struck);
        sheet.write_optional_id("meeting", self.meeting);
    }

    /// A helper may belong to the committee, which must see only the number of those who sign a petition.
    pub fn check_supporter(&self, is_adult: bool, is_helped: bool) -> Result<(), ProposalRefusal> {
        if self.kind == ProposalKind::Petition && (!is_adult || is_helped) {
            Err(ProposalRefusal::AdultsThemselves)
        } else {
            Ok(())
        }
    }

    pub fn check_differs_from(&self, original: &Self) -> Result<(), ProposalRefusal> {
        if self.words == original.words { Err(ProposalRefusal::Unchanged) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_diagram_shows_every_step() {
        let (today, township) = (Day::parse("2026-04-12").unwrap(), GovernmentLevel::Township);
        let new = Proposal::new(uuid::Uuid::nil().into(), ProposalKind::Option, ("修路", "先修西巷"), today).unwrap();
        let (at, all) = (|state| Proposal { state, ..new.clone() }, <StatementState as crate::token::StrEnum>::ALL);
        let steps = crate::states::collect_transitions(
            all,
            &[
                &|state| at(state).show(township, today).map(|one| one.state),
                &|state| at(state).pass_to_township(today).map(|one| one.state),
                &|state| at(state).decline(township, StatementDeclineReason::Person, None, today).map(|one| one.state),
                &|state| Proposal { desk: township, ..at(state) }.appeal(today).map(|one| one.state),
            ],
        );
        crate::states::assert_matches_diagram(
            include_str!("../../../../docs/reference/proposals.md"),
            "proposal",
            all,
            &[new.state],
            steps,
        );
    }

    #[test]
    fn a_tenth_of_the_households_backs_a_proposal_for_good() {
        assert_eq!([0, 50, 51, 200, 204].map(count_households_needed), [5, 5, 10, 20, 25]);
        let today = Day::parse("2026-04-12").unwrap();
        let one = Proposal::new(uuid::Uuid::nil().into(), ProposalKind::Option, ("修路", "先修西巷"), today).unwrap();
        assert_eq!(one.record_support(4, 25, today), one);
        assert_eq!(one.record_support(24, 25, today), Proposal { support: 20, ..one.clone() });
        assert_eq!(one.record_support(25, 25, today).record_support(0, 25, today.plus_days(1)).backed, Some(today));
    }
}
