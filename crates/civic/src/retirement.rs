//! Retiring a feature or closing a county's installation, with public notice (limit AF10).
//!
//! After the last day nothing new can begin. Work under way is finished, and everything published stays readable.
//! Complaints, objections and access to one's own data are not a `RetirableFeature`, so they cannot be retired. See
//! `docs/operating/operations.md`.

use crate::id::{MatterId, PlaceId, RetirementId};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::time::Day;
use crate::wait::never_waits;
use crate::{str_enum, text};
use uuid::Uuid;

/// Maximum length of a notice's texts, in characters.
pub const NOTICE_TEXT_CHARS_MAX: usize = 300;

str_enum! {
    /// A feature that a county can retire. No stage of a matter depends on any single feature.
    pub enum RetirableFeature = "function" {
        Poll = "poll",
        Conversation = "conversation",
        /// Panels drawn by lot.
        Panel = "panel",
        Roster = "roster",
        /// Public thanks.
        Honour = "honour",
        PracticeBase = "practice_base",
        /// Programmes with their work plans.
        Programme = "programme",
        /// The county's whole installation.
        Installation = "installation",
    }
}

impl RetirableFeature {
    /// The minimum notice period, in days.
    pub fn notice_days(self) -> u16 {
        if self == Self::Installation { 60 } else { 30 }
    }

    /// The entity types whose audit log entries show that the feature is in use.
    pub const fn entity_kinds(self) -> &'static [EntityKind] {
        match self {
            Self::Poll => &[EntityKind::Poll],
            Self::Conversation => &[EntityKind::Conversation],
            Self::Panel => &[EntityKind::Panel],
            Self::Roster => &[EntityKind::Roster, EntityKind::Slot],
            Self::Honour => &[EntityKind::Honour],
            Self::PracticeBase => &[EntityKind::PracticeBase],
            Self::Programme => &[EntityKind::Programme, EntityKind::LocalBrand, EntityKind::Task],
            Self::Installation => &[],
        }
    }

    /// Whether to propose retiring the feature because it has been unused for a year. Closing the installation is never
    /// proposed.
    pub fn should_propose_retirement(self, unused_since: Day, today: Day) -> bool {
        self != Self::Installation && unused_since.plus_years(1) < today
    }
}

/// A public notice that a feature or the whole installation is being retired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RetirementNotice {
    pub id: RetirementId,
    /// The place of the office that gave notice.
    pub place: PlaceId,
    pub function: RetirableFeature,
    pub reason: String,
    /// The alternative that residents can use instead.
    pub alternative: String,
    pub announced_on: Day,
    /// The last day on which new items can be started with the feature.
    pub until: Day,
    /// The day on which the county cancelled the retirement.
    pub called_off_on: Option<Day>,
    pub version: i64,
}

refusals! {
    /// Why a retirement notice is rejected, or why one blocks an action.
    pub enum RetirementRefusal {
        /// The last day of use must be between `first` and `last`.
        Notice(first: Day, last: Day) => Invalid("refusal-retirement-notice").field("until").values(first, last),
        /// This feature already has an active retirement notice.
        Twice => Invalid("refusal-retirement-twice").field("function"),
        /// The notice is already cancelled.
        CalledOff => Conflict("refusal-retirement-called-off"),
        /// The feature has been retired by the given notice.
        Retired(one: Box<RetirementNotice>) => Conflict("refusal-retirement-retired").values(what = one.function, alternative = one.alternative),
    } wraps {
        Text(TextFieldError),
    }
}

/// Creates a notice. `standing` holds the county's notices that are not cancelled.
pub fn announce_retirement(
    (id, place): (RetirementId, PlaceId),
    function: RetirableFeature,
    until: Day,
    (reason, alternative): (&str, &str),
    standing: &[RetirementNotice],
    today: Day,
) -> Result<RetirementNotice, Vec<RetirementRefusal>> {
    let mut faults = ValidationErrors::<RetirementRefusal>::default();
    if standing.iter().any(|one| one.function == function) {
        faults.add(RetirementRefusal::Twice);
    }
    let (first, last) = (today.period_end(function.notice_days()), today.plus_years(1));
    if !(first..=last).contains(&until) {
        faults.add(RetirementRefusal::Notice(first, last));
    }
    let reason = faults.take_value_or_add_error(
        text::parse_multiline_text(reason, NOTICE_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason")),
    );
    let alternative = faults.take_value_or_add_error(
        text::parse_multiline_text(alternative, NOTICE_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("alternative")),
    );
    faults.into_result(reason.zip(alternative).map(|(reason, alternative)| RetirementNotice {
        id,
        place,
        function,
        reason,
        alternative,
        announced_on: today,
        until,
        called_off_on: None,
        version: 1,
    }))
}

/// Fails if the feature is retired or the installation is closed, so that nothing new can be started.
pub fn check_not_retired(
    function: RetirableFeature,
    notices: &[RetirementNotice],
    today: Day,
) -> Result<(), RetirementRefusal> {
    match notices
        .iter()
        .find(|one| one.is_in_effect(today) && [function, RetirableFeature::Installation].contains(&one.function))
    {
        Some(one) => Err(RetirementRefusal::Retired(Box::new(one.clone()))),
        None => Ok(()),
    }
}

impl RetirementNotice {
    /// Whether the notice is not cancelled and its last day has passed.
    pub fn is_in_effect(&self, today: Day) -> bool {
        self.called_off_on.is_none() && self.until < today
    }

    /// Cancels the retirement, before or after its last day.
    pub fn cancel_retirement(&self, today: Day) -> Result<Self, RetirementRefusal> {
        match self.called_off_on {
            Some(_) => Err(RetirementRefusal::CalledOff),
            None => Ok(Self { called_off_on: Some(today), ..self.clone() }),
        }
    }
}

never_waits!(RetirementNotice);

impl Auditable for RetirementNotice {
    const NOUN: EntityKind = EntityKind::Retirement;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("function", self.function);
        sheet.write_id("place", self.place);
        sheet.write_text_digest("reason", &self.reason);
        sheet.write_text_digest("alternative", &self.alternative);
        sheet.write_day("announced_on", self.announced_on);
        sheet.write_day("until", self.until);
        sheet.write_optional_day("called_off_on", self.called_off_on);
    }
}

impl Public for RetirementNotice {
    fn public(&self) -> Option<SearchListing> {
        let heading = SearchResultHeading::new(SearchListingKind::Retirement, self.announced_on).with_place(self.place);
        self.called_off_on
            .is_none()
            .then(|| heading.into_root_listing().with_searchable_texts([&self.reason, &self.alternative]))
    }
}
