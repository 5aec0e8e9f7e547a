//! Doorstep jobs (门口小事): small works approved at an informal meeting (talk) and finished within days, without a
//! formal meeting or a public notice.
//!
//! This shortcut exists only if the county has set a cost cap. A job is public at once, and the supervision committee
//! inspects it afterwards. States: `docs/reference/procedure.md`.

use super::procedure::limit::add_allowed_overrun;
use super::procedure::split::SplitDetectionFields;
use crate::cash::Month;
use crate::cash::bill::{ApprovalPath, Bill, BillState, BillSubjectKind, NewBillContext};
use crate::cash::cashbook::{Cashbook, LegalBody, SigningWay};
use crate::cash::movement::CashCategory;
use crate::decide::meeting::{Meeting, MeetingState};
use crate::id::{DoorstepId, FileId, MatterId, MeetingId, OrganisationId, PlaceId};
use crate::money::{Fen, sum_amounts};
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::rules::thresholds::ProjectCostThresholds;
use crate::rules::{RuleRef, ValueWithRuleRef};
use crate::steps::Steps;
use crate::time::Day;
use crate::title::Title;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// The maximum length of a job's `title`, `spot` and `doer`, in characters.
pub const JOB_LINE_CHARS_MAX: usize = 60;
/// The maximum length of a report, reason or opinion, in characters.
pub const JOB_TEXT_CHARS_MAX: usize = 300;
/// The maximum number of days that an informal meeting's approval stays valid, and also that a job may take.
pub const APPROVAL_AND_JOB_DAYS_MAX: i32 = 60;
/// The maximum number of jobs that one informal meeting (talk) can approve.
pub const JOBS_PER_INFORMAL_MEETING_MAX: usize = 5;

str_enum! {
    pub enum HouseholdWorksState = "doorstep-state" {
        /// Approved at the informal meeting and in progress.
        Agreed = "agreed",
        /// Finished, awaiting inspection.
        Done = "done",
        /// The inspection found something to fix.
        Queried = "queried",
        /// The job passed the inspection.
        Checked = "checked",
        /// The job was abandoned, with a stated reason.
        Dropped = "dropped",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HouseholdWorksJob {
    pub id: DoorstepId,
    /// The place where the approving meeting was held.
    pub place: PlaceId,
    /// The informal meeting (talk) that approved the job. `None` if the two committees decided it.
    pub talk: Option<MeetingId>,
    /// The matter, discussed at the approving meeting, that the job resolves.
    pub matter: Option<MatterId>,
    pub title: String,
    pub spot: String,
    /// The team or people who carry out the job.
    pub doer: String,
    /// The organisation that `doer` names, which owes the job and may report it.
    pub organisation: Option<OrganisationId>,
    /// The estimated cost announced at the meeting; zero for a job that costs no money.
    pub estimate: Fen,
    /// The county's cost cap in force on `opened_on`.
    pub cap: Fen,
    pub rule: RuleRef,
    pub opened_on: Day,
    pub due: Day,
    pub state: HouseholdWorksState,
    /// Photos of the site before and after the job. A correction may withdraw either.
    pub before: Option<FileId>,
    pub after: Option<FileId>,
    /// The day on which the job was last reported as done, or was abandoned.
    pub ended_on: Option<Day>,
    /// The manually entered cost, in a village without a cash book. Otherwise the job's bill gives the cost.
    pub cost: Option<Fen>,
    /// The text of the completion report, or the reason for abandoning the job.
    pub note: Option<String>,
    /// The day of the last inspection.
    pub looked_on: Option<Day>,
    pub opinion: Option<String>,
    pub version: i64,
}

impl HasPersonalData for HouseholdWorksJob {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_names_in_public_documents("doorstep.doer", "who does a doorstep job; public")]
    }
}

refusals! {
    pub enum HouseholdWorksRefusal {
        /// The county has set no cost cap, so doorstep jobs are not allowed.
        Closed => Conflict("refusal-doorstep-closed"),
        /// The informal meeting (talk) has not ended, or its attendees did not approve.
        NoYes => Conflict("refusal-doorstep-no-yes"),
        /// The approval is more than `APPROVAL_AND_JOB_DAYS_MAX` days old.
        Stale => Conflict("refusal-doorstep-stale").values(max = APPROVAL_AND_JOB_DAYS_MAX),
        /// The meeting already has `JOBS_PER_INFORMAL_MEETING_MAX` jobs.
        Full => Conflict("refusal-doorstep-full").values(max = JOBS_PER_INFORMAL_MEETING_MAX),
        /// The meeting already has a job with the same title and location.
        Twice => Invalid("refusal-doorstep-twice").field("title"),
        /// The matter was not discussed at the approving meeting.
        OtherMatter => Invalid("field-choose").field("matter"),
        /// The field is not a valid amount.
        Amount { field: &'static str } => Invalid("refusal-doorstep-amount").field(*field),
        /// The estimated cost is above the county's cap for doorstep jobs.
        AboveCap { cap: Fen, rule: RuleRef } => Invalid("refusal-doorstep-above-cap").field("estimate").values(cap).rule(rule),
        /// The jobs of one matter together are above the cap.
        AboveCapTogether { sum: Fen, cap: Fen } => Invalid("refusal-job-needs-vote").field("estimate").values(sum, cap),
        /// The talk's jobs together are above the sums in its notes.
        AboveNotes { heard: Fen, sum: Fen } => Invalid("refusal-doorstep-above-notes").field("estimate").values(heard, sum),
        AboveQuarter { left: Fen } => Invalid("refusal-doorstep-above-quarter").field("estimate").values(left),
        /// The two committees have no say over the collective's money.
        NoCommitteeBook => Invalid("refusal-doorstep-no-committee-book").field("estimate"),
        /// The cost exceeds the amount that the meeting approved.
        AboveYes { most: Fen } => Invalid("refusal-doorstep-above-yes").field("cost").values(most),
        /// The day is missing, or not between `from` and `until`.
        Days { field: &'static str, from: Day, until: Day } => Invalid("refusal-doorstep-days").field(*field).values(from, until),
        /// A completion report needs a photo of the finished work.
        NoPhoto => Invalid("refusal-doorstep-no-photo").field("after"),
        NoBillOwed => Conflict("refusal-doorstep-not-owed"),
        /// The job's state does not allow this action.
        State { state: HouseholdWorksState } => Conflict("refusal-doorstep-state").values(state),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

#[derive(Clone, Copy, Debug)]
pub struct NewHouseholdWorksForm<'a> {
    pub title: &'a str,
    pub spot: &'a str,
    pub doer: &'a str,
    /// The estimated cost in yuan, as typed.
    pub estimate: &'a str,
    pub due: Option<Day>,
    pub matter: Option<MatterId>,
    pub before: Option<FileId>,
}

#[derive(Clone, Copy, Debug)]
pub struct WorksCompletionForm<'a> {
    pub on: Option<Day>,
    /// The cost in yuan, as typed; `None` if a bill gives the cost.
    pub cost: Option<&'a str>,
    pub note: &'a str,
    /// Ignored if the job already has a "before" photo.
    pub before: Option<FileId>,
    pub after: Option<FileId>,
}

/// The county's cap for doorstep jobs; an error if it has set none.
pub fn require_cost_cap(
    rule: Option<&ValueWithRuleRef<ProjectCostThresholds>>,
) -> Result<ValueWithRuleRef<Fen>, HouseholdWorksRefusal> {
    let capped = rule.and_then(|rule| Some(ValueWithRuleRef { value: rule.value.doorstep?, rule: rule.rule.clone() }));
    capped.ok_or(HouseholdWorksRefusal::Closed)
}

/// Checks that an informal meeting (talk), whose existing jobs are `made`, can open another job today.
pub fn check_meeting_can_approve_job(
    talk: &Meeting,
    made: &[HouseholdWorksJob],
    today: Day,
) -> Result<(), HouseholdWorksRefusal> {
    let said_yes = talk.sort.informal_format().is_some() && talk.state == MeetingState::Closed && talk.agreed;
    match talk.held_on.filter(|_| said_yes) {
        None => Err(HouseholdWorksRefusal::NoYes),
        Some(day) if day.plus_days(APPROVAL_AND_JOB_DAYS_MAX) < today => Err(HouseholdWorksRefusal::Stale),
        Some(_) if made.len() >= JOBS_PER_INFORMAL_MEETING_MAX => Err(HouseholdWorksRefusal::Full),
        Some(_) => Ok(()),
    }
}

fn require_day_between(
    field: &'static str,
    day: Option<Day>,
    from: Day,
    until: Day,
) -> Result<Day, HouseholdWorksRefusal> {
    day.filter(|day| (from..=until).contains(day)).ok_or(HouseholdWorksRefusal::Days { field, from, until })
}

/// Opens a job approved at the informal meeting `talk`. `made` lists that meeting's earlier jobs.
pub fn create_household_works_job(
    (talk, made): (&Meeting, &[HouseholdWorksJob]),
    form: &NewHouseholdWorksForm<'_>,
    rule: Option<&ValueWithRuleRef<ProjectCostThresholds>>,
    (id, today): (DoorstepId, Day),
) -> Result<HouseholdWorksJob, Vec<HouseholdWorksRefusal>> {
    require_cost_cap(rule).map_err(|refusal| vec![refusal])?;
    check_meeting_can_approve_job(talk, made, today).map_err(|refusal| vec![refusal])?;

    open_job((talk.place, Some(talk), made), form, rule, (id, today))
}

/// Opens a job that the two committees decided. `left` is what `sum_left_for_committees` gives.
pub fn create_committees_job(
    (place, left): (PlaceId, Fen),
    form: &NewHouseholdWorksForm<'_>,
    rule: Option<&ValueWithRuleRef<ProjectCostThresholds>>,
    stamp: (DoorstepId, Day),
) -> Result<HouseholdWorksJob, Vec<HouseholdWorksRefusal>> {
    let job = open_job((place, None, &[]), form, rule, stamp)?;
    if job.estimate > left { Err(vec![HouseholdWorksRefusal::AboveQuarter { left }]) } else { Ok(job) }
}

/// What is left of a village's `total`. `jobs` are those that its two committees opened this quarter, and `bills` those
/// of the dropped ones.
pub fn sum_left_for_committees(total: Fen, jobs: &[HouseholdWorksJob], bills: &[Bill]) -> Fen {
    let used = sum_amounts(jobs.iter().map(|job| job.sum_bills_if_dropped(bills).unwrap_or(job.estimate)));
    Fen::new((total.as_i64() - used.as_i64()).max(0))
}

fn open_job(
    (place, talk, made): (PlaceId, Option<&Meeting>, &[HouseholdWorksJob]),
    form: &NewHouseholdWorksForm<'_>,
    rule: Option<&ValueWithRuleRef<ProjectCostThresholds>>,
    (id, today): (DoorstepId, Day),
) -> Result<HouseholdWorksJob, Vec<HouseholdWorksRefusal>> {
    let ValueWithRuleRef { value: cap, rule } = require_cost_cap(rule).map_err(|refusal| vec![refusal])?;
    let mut faults = ValidationErrors::<HouseholdWorksRefusal>::default();
    let [title, spot, doer] =
        [("title", form.title), ("spot", form.spot), ("doer", form.doer)].map(|(field, typed)| {
            faults.take_value_or_add_error(
                text::parse_line(typed, JOB_LINE_CHARS_MAX).map_err(TextFieldError::for_field(field)),
            )
        });
    let same = |one: &HouseholdWorksJob| title.as_ref() == Some(&one.title) && spot.as_ref() == Some(&one.spot);
    if made.iter().any(|one| one.state != HouseholdWorksState::Dropped && same(one)) {
        faults.add(HouseholdWorksRefusal::Twice);
    }
    let estimate = faults.take_value_or_add_error(
        Fen::parse_yuan(form.estimate).ok_or(HouseholdWorksRefusal::Amount { field: "estimate" }),
    );
    if estimate.is_some_and(|estimate| estimate > cap) {
        faults.add(HouseholdWorksRefusal::AboveCap { cap, rule: rule.clone() });
    }
    if form.matter.zip(talk).is_some_and(|(matter, talk)| !talk.matters.contains(&matter)) {
        faults.add(HouseholdWorksRefusal::OtherMatter);
    }
    let due = faults.take_value_or_add_error(require_day_between(
        "due",
        form.due,
        today,
        today.plus_days(APPROVAL_AND_JOB_DAYS_MAX),
    ));
    let job = (|| {
        Some(HouseholdWorksJob {
            id,
            place,
            talk: talk.map(|talk| talk.id),
            matter: form.matter,
            title: title?,
            spot: spot?,
            doer: doer?,
            organisation: None,
            estimate: estimate?,
            cap,
            rule,
            opened_on: today,
            due: due?,
            state: HouseholdWorksState::Agreed,
            before: form.before,
            after: None,
            ended_on: None,
            cost: None,
            note: None,
            looked_on: None,
            opinion: None,
            version: 1,
        })
    })();
    faults.into_result(job)
}

crate::steps! {
    DoorstepStep for HouseholdWorksJob(job) -> HouseholdWorksRefusal;
    Report(KeepWorks): if !matches!(job.state, HouseholdWorksState::Agreed | HouseholdWorksState::Queried) => State { state: job.state };
    Inspect(CheckAccount): if job.state != HouseholdWorksState::Done => State { state: job.state };
    Abandon(KeepWorks): if job.state != HouseholdWorksState::Agreed => State { state: job.state };
}

impl HouseholdWorksJob {
    /// Refuses a job that takes its matter past the cap. `others` is what `sum_recent_jobs` gives for that matter.
    pub fn check_cap_with(&self, others: Fen) -> Result<(), HouseholdWorksRefusal> {
        let sum = sum_amounts([self.estimate, others]);
        if sum > self.cap && self.estimate > Fen::default() {
            Err(HouseholdWorksRefusal::AboveCapTogether { sum, cap: self.cap })
        } else {
            Ok(())
        }
    }

    /// What a dropped job has cost all the same, by those of `bills` that are its own. `None` for any other job.
    pub fn sum_bills_if_dropped(&self, bills: &[Bill]) -> Option<Fen> {
        let own = bills.iter().filter(|bill| bill.subject == Some((BillSubjectKind::Job, self.id.uuid())));
        (self.state == HouseholdWorksState::Dropped).then(|| sum_amounts(own.map(Bill::paid_or_requested_amount)))
    }

    /// `heard` are the sums in the talk's notes, `made` its earlier jobs, and `bills` those of the dropped ones. Notes
    /// without a sum leave only the cap.
    pub fn check_against_notes(
        &self,
        heard: &[Fen],
        made: &[Self],
        bills: &[Bill],
    ) -> Result<(), HouseholdWorksRefusal> {
        if heard.is_empty() || self.estimate == Fen::default() {
            return Ok(());
        }

        let heard = sum_amounts(heard.iter().copied());
        let sum =
            sum_amounts(made.iter().chain([self]).map(|job| job.sum_bills_if_dropped(bills).unwrap_or(job.estimate)));
        if sum > heard { Err(HouseholdWorksRefusal::AboveNotes { heard, sum }) } else { Ok(()) }
    }

    /// Whether supervision found a fault and has not yet seen it mended.
    pub const fn is_doubted(&self) -> bool {
        self.looked_on.is_some() && matches!(self.state, HouseholdWorksState::Queried | HouseholdWorksState::Done)
    }

    /// The most that the job may cost: its estimate plus 10%, but never more than the county's cap. The two committees
    /// get no 10%, because their quarter's total counts estimates.
    pub fn cost_limit(&self) -> Fen {
        if self.talk.is_some() { add_allowed_overrun(self.estimate).min(self.cap) } else { self.estimate }
    }

    /// Whether a bill can be added, given the existing `bills`. A job has one bill; a withdrawn one can be replaced.
    pub fn can_add_bill(&self, bills: &[Bill], book: &Cashbook) -> bool {
        let is_unbilled = bills.iter().all(|bill| bill.state == BillState::Withdrawn);

        // A cost was typed while the village had no book. The book may have been opened from an earlier day since.
        let belongs_in_book = match self.cost {
            Some(typed) => typed > Fen::default() && self.ended_on >= Some(book.opened_on),
            None => self.estimate > Fen::default(),
        };

        let may_pay = self.talk.is_some() || book.body == LegalBody::Committee;

        is_unbilled && belongs_in_book && may_pay && self.state != HouseholdWorksState::Dropped
    }

    /// The duty lasts as long as the bill is missing, whatever supervision says of the work.
    pub fn owes_bill(&self, bills: &[Bill], book: &Cashbook) -> bool {
        let is_signed_here = |day| book.signing_in(Month::from_day(book.clamp_to_open_period(day))) == SigningWay::Here;
        self.ended_on.is_some_and(is_signed_here) && self.can_add_bill(bills, book)
    }

    pub fn declare_free(&self, bills: &[Bill], book: &Cashbook) -> Result<Self, HouseholdWorksRefusal> {
        if !self.owes_bill(bills, book) {
            return Err(HouseholdWorksRefusal::NoBillOwed);
        }
        Ok(Self { cost: Some(Fen::default()), ..self.clone() })
    }

    /// The approval context for the job's bill: it may not exceed `cost_limit`, and a talk's yes shortens its way.
    pub fn bill_approval_context(&self, bills: &[Bill], book: &Cashbook, base: NewBillContext) -> NewBillContext {
        let left = Fen::new(
            self.cost_limit().as_i64() - sum_amounts(bills.iter().map(Bill::paid_or_requested_amount)).as_i64(),
        );
        let (title, open) = (Some(Title::without_ground(&self.title)), self.can_add_bill(bills, book));
        NewBillContext {
            title,
            open,
            matter: self.matter,
            item: Some(CashCategory::Works),
            way: if self.talk.is_some() { ApprovalPath::Short } else { ApprovalPath::Full },
            left: Some(left),
            ..base
        }
    }

    /// The job's data for detecting a larger job that was split into small ones.
    pub fn to_split_detection_fields(&self) -> SplitDetectionFields<'_> {
        SplitDetectionFields { title: &self.title, spot: &self.spot, on: self.opened_on }
    }

    /// Reports the job as done or fixed. The date must be between the approval date `agreed` and today. An existing
    /// photo is kept; only a correction replaces it.
    pub fn report_done(
        &self,
        form: &WorksCompletionForm<'_>,
        agreed: Day,
        today: Day,
    ) -> Result<Self, Vec<HouseholdWorksRefusal>> {
        self.check_step(DoorstepStep::Report).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<HouseholdWorksRefusal>::default();
        let ended_on = faults.take_value_or_add_error(require_day_between(
            "day",
            form.on,
            self.looked_on.unwrap_or(agreed),
            today,
        ));
        let typed =
            form.cost.map(|typed| Fen::parse_yuan(typed).ok_or(HouseholdWorksRefusal::Amount { field: "cost" }));
        let cost = faults.take_value_or_add_error(typed.transpose()).flatten();
        if cost.is_some_and(|cost| cost > self.cost_limit()) {
            faults.add(HouseholdWorksRefusal::AboveYes { most: self.cost_limit() });
        }
        // If the inspection found a problem, the report must answer it in writing.
        let note = match self.state {
            HouseholdWorksState::Queried => text::parse_multiline_text(form.note, JOB_TEXT_CHARS_MAX).map(Some),
            _ => text::parse_optional_multiline_text(form.note, JOB_TEXT_CHARS_MAX),
        };
        let note = faults.take_value_or_add_error(note.map_err(TextFieldError::for_field("note"))).flatten();
        let after = faults.take_value_or_add_error(self.after.or(form.after).ok_or(HouseholdWorksRefusal::NoPhoto));
        let before = self.before.or(form.before);
        faults.into_result(Some(Self {
            state: HouseholdWorksState::Done,
            before,
            after,
            ended_on,
            cost,
            note,
            ..self.clone()
        }))
    }

    /// Records the supervision committee's inspection. A failed inspection requires a text.
    pub fn record_inspection(&self, in_order: bool, typed: &str, today: Day) -> Result<Self, HouseholdWorksRefusal> {
        self.check_step(DoorstepStep::Inspect)?;
        let (state, opinion) = if in_order {
            (HouseholdWorksState::Checked, text::parse_optional_multiline_text(typed, JOB_TEXT_CHARS_MAX))
        } else {
            (HouseholdWorksState::Queried, text::parse_multiline_text(typed, JOB_TEXT_CHARS_MAX).map(Some))
        };
        Ok(Self {
            state,
            looked_on: Some(today),
            opinion: opinion.map_err(TextFieldError::for_field("opinion"))?,
            ..self.clone()
        })
    }

    /// Abandons an unfinished job.
    pub fn abandon(&self, reason: &str, today: Day) -> Result<Self, HouseholdWorksRefusal> {
        self.check_step(DoorstepStep::Abandon)?;
        let note =
            Some(text::parse_multiline_text(reason, JOB_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?);
        Ok(Self { state: HouseholdWorksState::Dropped, ended_on: Some(today), note, ..self.clone() })
    }
}

impl Waits for HouseholdWorksJob {
    /// What `owes_bill` says.
    type Known = bool;

    fn waits(&self, owes_bill: &bool) -> Vec<PendingTask> {
        let duty =
            |kind| PendingTask::new_staff_task(kind, self.place).with_matter(self.matter).with_title(&self.title);
        let work = match self.organisation {
            Some(id) => duty(PendingTaskKind::DoorstepDo).with_addressee(PendingTaskAddressee::Organisation(id)),
            None => duty(PendingTaskKind::DoorstepDo),
        };

        let work = match self.state {
            HouseholdWorksState::Queried => work.with_pending_since_day(self.looked_on),
            _ => work.with_due_day(self.due).with_pending_since_day(self.opened_on),
        };
        let look = duty(PendingTaskKind::DoorstepLook).with_pending_since_day(self.ended_on);

        let step = self.find_first_allowed([(DoorstepStep::Report, work), (DoorstepStep::Inspect, look)]);
        let bill = owes_bill.then(|| duty(PendingTaskKind::DoorstepBill).with_pending_since_day(self.ended_on));

        step.into_iter().chain(bill).collect()
    }
}

impl Auditable for HouseholdWorksJob {
    const NOUN: EntityKind = EntityKind::Doorstep;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_optional_id("talk", self.talk);
        sheet.write_optional_id("matter", self.matter);
        sheet.write_text_digest("title", &self.title);
        sheet.write_text_digest("spot", &self.spot);
        sheet.write_text_digest("doer", &self.doer);
        sheet.write_money("estimate", self.estimate);
        sheet.write_money("cap", self.cap);
        sheet.write_unsalted_str("rule", &self.rule.to_string());
        sheet.write_day("opened_on", self.opened_on);
        sheet.write_day("due", self.due);
        sheet.write_enum("state", self.state);
        sheet.write_optional_id("before", self.before);
        sheet.write_optional_id("after", self.after);
        sheet.write_optional_day("ended_on", self.ended_on);
        sheet.write_optional_money("cost", self.cost);
        sheet.write_optional_text_digest("note", self.note.as_deref());
        sheet.write_optional_day("looked_on", self.looked_on);
        sheet.write_optional_text_digest("opinion", self.opinion.as_deref());
        if let Some(organisation) = self.organisation {
            sheet.write_id("organisation", organisation);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["title", "spot", "doer", "note", "opinion"])
    }
}

impl Public for HouseholdWorksJob {
    fn public(&self) -> Option<SearchListing> {
        let listing = SearchResultHeading::new(SearchListingKind::Doorstep, self.opened_on)
            .with_title(&self.title)
            .with_place(self.place)
            .into_root_listing();
        Some(
            listing
                .with_searchable_texts([&self.spot])
                .with_searchable_texts(&self.note)
                .with_searchable_texts(&self.opinion),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::build::procedure::tests::{rule, yuan};
    use crate::decide::meeting::{InformalMeetingFormat, draft_informal_meeting};
    use crate::decide::trial::{fixed_now, parse_day, test_id};
    use crate::refusal::Refuse;
    use crate::states;
    use crate::token::StrEnum;

    fn today() -> Day {
        parse_day("2026-04-13")
    }
    fn talk() -> Meeting {
        let draft =
            draft_informal_meeting(test_id(1), test_id(2), Vec::new(), InformalMeetingFormat::Evening, fixed_now());
        Meeting { state: MeetingState::Closed, held_on: Some(parse_day("2026-04-12")), agreed: true, ..draft }
    }
    fn opened(
        talk: &Meeting,
        made: &[HouseholdWorksJob],
        estimate: &str,
    ) -> Result<HouseholdWorksJob, Vec<HouseholdWorksRefusal>> {
        let form = NewHouseholdWorksForm {
            title: "补台阶",
            spot: "塘边",
            doer: "理事会",
            estimate,
            due: Some(today()),
            matter: None,
            before: None,
        };
        create_household_works_job((talk, made), &form, Some(&rule()), (test_id(3), today()))
    }
    fn report(cost: &str) -> WorksCompletionForm<'_> {
        WorksCompletionForm {
            on: Some(today()),
            cost: Some(cost),
            note: "补好了",
            before: None,
            after: Some(test_id(4)),
        }
    }

    #[test]
    fn the_short_way_needs_a_cap_a_fresh_yes_and_a_small_sum() {
        let key = |talk: Meeting, estimate| opened(&talk, &[], estimate).err().map(|faults| faults[0].key());
        assert_eq!([key(talk(), "3000"), key(talk(), "0")], [None, None]);
        assert_eq!(key(talk(), "3000.01"), Some("refusal-doorstep-above-cap"));
        assert_eq!(key(Meeting { agreed: false, ..talk() }, "1"), Some("refusal-doorstep-no-yes"));
        let held = |days: i32| Meeting { held_on: Some(today().plus_days(-days)), ..talk() };
        assert_eq!([key(held(60), "1"), key(held(61), "1")], [None, Some("refusal-doorstep-stale")]);
        let uncapped = ValueWithRuleRef { value: ProjectCostThresholds { doorstep: None, ..rule().value }, ..rule() };
        assert_eq!(
            [require_cost_cap(None), require_cost_cap(Some(&uncapped))],
            [Err(HouseholdWorksRefusal::Closed), Err(HouseholdWorksRefusal::Closed)]
        );
        let first = opened(&talk(), &[], "1200").unwrap();
        assert_eq!(opened(&talk(), std::slice::from_ref(&first), "1200"), Err(vec![HouseholdWorksRefusal::Twice]));
        assert_eq!(
            opened(&talk(), &vec![first; JOBS_PER_INFORMAL_MEETING_MAX], "1"),
            Err(vec![HouseholdWorksRefusal::Full])
        );
    }

    #[test]
    fn a_report_needs_a_photo_and_a_cost_that_the_yes_covers() {
        let job = opened(&talk(), &[], "1200").unwrap();
        assert!(job.report_done(&report("1320"), today(), today()).is_ok());
        assert_eq!(
            job.report_done(&report("1320.01"), today(), today()),
            Err(vec![HouseholdWorksRefusal::AboveYes { most: yuan("1320") }])
        );
        assert_eq!(
            job.report_done(&WorksCompletionForm { after: None, ..report("1") }, today(), today()),
            Err(vec![HouseholdWorksRefusal::NoPhoto])
        );
        assert_eq!(opened(&talk(), &[], "2900").unwrap().cost_limit(), yuan("3000"));
    }

    #[test]
    fn the_diagram_draws_what_a_doorstep_job_can_do() {
        let at = |state| HouseholdWorksJob { state, ..opened(&talk(), &[], "1200").unwrap() };
        let state = |one: Option<HouseholdWorksJob>| one.map(|one| one.state).ok_or(());
        let steps = states::collect_transitions(
            HouseholdWorksState::ALL,
            &[
                &|s| state(at(s).report_done(&report("1"), today(), today()).ok()),
                &|s| state(at(s).record_inspection(true, "", today()).ok()),
                &|s| state(at(s).record_inspection(false, "还松", today()).ok()),
                &|s| state(at(s).abandon("不修了", today()).ok()),
            ],
        );
        states::assert_matches_diagram(
            include_str!("../../../../docs/reference/procedure.md"),
            "doorstep",
            HouseholdWorksState::ALL,
            &[HouseholdWorksState::Agreed],
            steps,
        );
    }
}
