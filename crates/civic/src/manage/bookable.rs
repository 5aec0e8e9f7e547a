//! A bookable is a room or tool of a facility that residents can book, with its opening hours and the person who holds
//! its key.

use super::booking::BOOKING_RETENTION_DAYS;
use super::facility::{Facility, FacilityRefusal, FacilityState};
use crate::id::{BookableId, FacilityId, MatterId, PlaceId};
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::public::{Public, SearchListing};
use crate::record::public_parts::PublicPartKind;
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::wait::never_waits;
use crate::{refusals, text};
use uuid::Uuid;

/// Maximum length of the name, keeper and contact, in characters.
pub const BOOKABLE_LINE_CHARS_MAX: usize = 60;
/// Maximum length of the house rules, in characters.
pub const HOUSE_RULES_CHARS_MAX: usize = 300;
/// The maximum number of bookable rooms and tools per facility.
pub const BOOKABLES_PER_FACILITY_MAX: usize = 30;

/// The public description of a bookable room or tool.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BookableDetails {
    pub name: String,
    /// The office or person that holds the key.
    pub keeper: String,
    /// Instructions for collecting the key.
    pub contact: String,
    pub rules: Option<String>,
    /// The first minute of the day at which a booking may begin or end.
    pub opens: u16,
    /// The last minute of the day at which a booking may begin or end; after `opens`.
    pub closes: u16,
}

/// A room or tool that residents can book.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BookableResource {
    pub id: BookableId,
    pub facility: FacilityId,
    /// The matter from which the facility resulted, if any.
    pub matter: Option<MatterId>,
    /// The facility's place.
    pub place: PlaceId,
    pub offer: BookableDetails,
    /// Whether new bookings are accepted. Existing bookings stay valid either way.
    pub open: bool,
    /// The row version. Every new booking increments it too, so that concurrent bookings conflict.
    pub version: i64,
}

refusals! {
    /// Why creating or changing a bookable room or tool is refused.
    pub enum BookableRefusal {
        /// The closing time is not after the opening time.
        Hours => Invalid("refusal-bookable-hours").field("closes"),
        /// The facility already has a bookable of that name. Two calendars for one room would allow double bookings.
        Twice => Invalid("refusal-bookable-twice").field("name"),
        /// The facility has the maximum number of bookables.
        TooMany { max: usize } => Conflict("refusal-bookable-too-many").values(max),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// The facility was removed.
        Facility(FacilityRefusal),
    }
}

/// Form input that describes a bookable room or tool. `opens` and `closes` are minutes after midnight.
#[derive(Clone, Copy, Debug)]
pub struct BookableDetailsForm<'a> {
    pub name: &'a str,
    pub keeper: &'a str,
    pub contact: &'a str,
    pub rules: &'a str,
    pub opens: u16,
    pub closes: u16,
}

/// Validates the form. `others` are the facility's other bookables.
pub fn parse_bookable_details(
    form: &BookableDetailsForm<'_>,
    others: &[BookableResource],
) -> Result<BookableDetails, Vec<BookableRefusal>> {
    let mut faults = ValidationErrors::<BookableRefusal>::default();
    let name = faults.take_value_or_add_error(
        text::parse_line(form.name, BOOKABLE_LINE_CHARS_MAX).map_err(TextFieldError::for_field("name")),
    );
    let keeper = faults.take_value_or_add_error(
        text::parse_line(form.keeper, BOOKABLE_LINE_CHARS_MAX).map_err(TextFieldError::for_field("keeper")),
    );
    let contact = faults.take_value_or_add_error(
        text::parse_line(form.contact, BOOKABLE_LINE_CHARS_MAX).map_err(TextFieldError::for_field("contact")),
    );
    let rules = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(form.rules, HOUSE_RULES_CHARS_MAX)
            .map_err(TextFieldError::for_field("rules")),
    );
    if form.closes <= form.opens {
        faults.add(BookableRefusal::Hours);
    }
    if others.iter().any(|one| text::looks_same(&one.offer.name, form.name)) {
        faults.add(BookableRefusal::Twice);
    }
    if others.len() >= BOOKABLES_PER_FACILITY_MAX {
        faults.add(BookableRefusal::TooMany { max: BOOKABLES_PER_FACILITY_MAX });
    }
    let (opens, closes) = (form.opens, form.closes);
    faults.into_result((|| {
        Some(BookableDetails { name: name?, keeper: keeper?, contact: contact?, rules: rules?, opens, closes })
    })())
}

/// Creates a bookable at a facility that has not been removed.
pub fn create_bookable(
    facility: &Facility,
    offer: BookableDetails,
    id: BookableId,
) -> Result<BookableResource, BookableRefusal> {
    if facility.state == FacilityState::Removed {
        return Err(FacilityRefusal::State { state: facility.state }.into());
    }
    Ok(BookableResource {
        id,
        facility: facility.id,
        matter: facility.matter,
        place: facility.place,
        offer,
        open: true,
        version: 1,
    })
}

never_waits!(BookableResource);

impl HasPersonalData for BookableResource {
    fn persons() -> Vec<PersonalDataColumns> {
        let purpose = "to know who gets the key of a room or a tool";
        vec![
            PersonalDataColumns::for_names_in_public_documents("bookable.keeper", "who holds a key; public"),
            PersonalDataColumns::new(
                PersonalDataKind::Booking,
                "booking.resident_id, purpose",
                RetentionPeriod::AfterEnd(BOOKING_RETENTION_DAYS),
                purpose,
            ),
            PersonalDataColumns::for_staff_accounts("booking.helper_id", "which helper entered a booking"),
        ]
    }
}

impl Auditable for BookableResource {
    const NOUN: EntityKind = EntityKind::Bookable;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("facility", self.facility);
        sheet.write_id("place", self.place);
        sheet.write_text_digest("name", &self.offer.name);
        sheet.write_text_digest("keeper", &self.offer.keeper);
        sheet.write_text_digest("contact", &self.offer.contact);
        sheet.write_optional_text_digest("rules", self.offer.rules.as_deref());
        sheet.write_int("opens", self.offer.opens);
        sheet.write_int("closes", self.offer.closes);
        sheet.write_bool("open", self.open);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["name", "keeper", "contact", "rules"])
    }
}

impl Public for BookableResource {
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::new_part_of_parent(self.facility).with_searchable_texts([&self.offer.name]))
    }

    fn list_unindexed_parts(&self) -> Vec<(PublicPartKind, String)> {
        vec![(PublicPartKind::Contact, self.offer.contact.clone())]
    }
}
