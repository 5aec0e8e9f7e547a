//! Terms: the periods in which an account acts in the name of an organisation.
//!
//! A term is not a staff appointment and grants no staff permissions. Each term has its own account, which is closed
//! when the term ends. See `docs/reference/offices.md`.

use crate::id::{AccountId, MatterId, OrganisationId, PlaceId, TermId};
use crate::people::organisation::{Organisation, OrganisationState};
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusals;
use crate::time::Day;
use crate::wait::{
    PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, Waits,
};
use uuid::Uuid;

/// Maximum number of years from today until a term ends.
pub const TERM_YEARS_MAX: i16 = 5;
/// Maximum number of current and future terms per organisation.
pub const TERMS_PER_ORGANISATION_MAX: usize = 20;
/// The organisation and the responsible staff are reminded this many days before the organisation's last term ends.
pub const REMIND_BEFORE_EXPIRY_DAYS: i32 = 30;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TermOfOffice {
    pub id: TermId,
    pub organisation: OrganisationId,
    /// The organisation's place.
    pub place: PlaceId,
    pub account: AccountId,
    pub from: Day,
    /// The last day. It lies before `from` if the term ended before it had a whole day.
    pub until: Day,
    /// Whether the term has ended and its account is closed.
    pub closed: bool,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum TermOfOfficeRefusal {
        /// The organisation is dissolved.
        Dissolved => Conflict("refusal-term-dissolved"),
        /// The first day is past or more than a year ahead.
        FirstDay { from: Day, until: Day } => Invalid("refusal-term-day").field("from").values(from, until),
        /// The last day is too early or too far ahead.
        LastDay { from: Day, until: Day } => Invalid("refusal-term-day").field("until").values(from, until),
        /// The organisation has reached its limit of terms.
        TooMany { max: usize } => Conflict("refusal-term-too-many").values(max),
        /// The term has ended.
        Over => Conflict("refusal-term-over"),
    }
}

fn validate_term_end_day(day: Day, from: Day, today: Day) -> Result<Day, TermOfOfficeRefusal> {
    let until = today.plus_years(TERM_YEARS_MAX);
    if (from..=until).contains(&day) { Ok(day) } else { Err(TermOfOfficeRefusal::LastDay { from, until }) }
}

/// Creates a term. `others` are the organisation's existing terms.
pub fn create_term_of_office(
    id: TermId,
    organisation: &Organisation,
    account: AccountId,
    (from, until): (Day, Day),
    others: &[TermOfOffice],
    today: Day,
) -> Result<TermOfOffice, TermOfOfficeRefusal> {
    if organisation.state == OrganisationState::Dissolved {
        return Err(TermOfOfficeRefusal::Dissolved);
    }
    let latest = today.plus_years(1);
    if !(today..=latest).contains(&from) {
        return Err(TermOfOfficeRefusal::FirstDay { from: today, until: latest });
    }
    if others.iter().filter(|other| !other.is_over(today)).count() >= TERMS_PER_ORGANISATION_MAX {
        return Err(TermOfOfficeRefusal::TooMany { max: TERMS_PER_ORGANISATION_MAX });
    }
    let until = validate_term_end_day(until, from, today)?;
    Ok(TermOfOffice {
        id,
        organisation: organisation.id,
        place: organisation.place,
        account,
        from,
        until,
        closed: false,
        version: 1,
    })
}

impl TermOfOffice {
    /// Whether the term is valid neither today nor later.
    pub fn is_over(&self, today: Day) -> bool {
        self.closed || self.until < today
    }

    /// Extends or shortens the term.
    pub fn change_last_day(&self, until: Day, today: Day) -> Result<Self, TermOfOfficeRefusal> {
        if self.is_over(today) {
            return Err(TermOfOfficeRefusal::Over);
        }
        Ok(Self { until: validate_term_end_day(until, self.from.max(today), today)?, ..self.clone() })
    }

    /// Ends the term before `day`, on which a successor may begin. Closes it if no day is left.
    pub fn end_before_day(&self, day: Day, today: Day) -> Result<Self, TermOfOfficeRefusal> {
        if self.closed {
            return Err(TermOfOfficeRefusal::Over);
        }
        let until = self.until.min(day.plus_days(-1));
        Ok(Self { until, closed: until < self.from.max(today), ..self.clone() })
    }
}

impl HasPersonalData for TermOfOffice {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts("term.account_id", "which account acts for an organisation")]
    }
}

impl Public for TermOfOffice {
    fn public(&self) -> Option<SearchListing> {
        None
    }
}

impl Waits for TermOfOffice {
    /// The data needed to list an expiring term as a pending task: the organisation's name, and whether this is its
    /// last term to end.
    type Known = PendingTaskParent;
    fn waits(&self, organisation: &PendingTaskParent) -> Vec<PendingTask> {
        let reminder = PendingTask::new_staff_task(PendingTaskKind::TermRenew, self.place)
            .with_addressee(PendingTaskAddressee::Organisation(self.organisation))
            .with_visibility(PendingTaskVisibility::Staff)
            .with_page(self.organisation)
            .with_title(&organisation.title)
            .with_first_shown_day(self.until.plus_days(-REMIND_BEFORE_EXPIRY_DAYS))
            .with_due_day(self.until)
            .with_last_shown_day(self.until);
        let mut waits =
            PendingTask::new_background_worker_task(self.place, self.until.plus_days(1)).into_vec_if(!self.closed);
        waits.extend(reminder.into_vec_if(!self.closed && organisation.open));
        waits
    }
}

impl Auditable for TermOfOffice {
    const NOUN: EntityKind = EntityKind::Term;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("account", &self.account.to_string());
        sheet.write_id("organisation", self.organisation);
        sheet.write_id("place", self.place);
        sheet.write_day("from", self.from);
        sheet.write_day("until", self.until);
        sheet.write_bool("closed", self.closed);
    }
}
