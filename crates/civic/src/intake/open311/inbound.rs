//! An inbound request links a ticket from a partner's Open311 system to the need (resident's request) that it became.
//! It holds nothing about the caller.

use super::{EXTERNAL_ID_CHARS_MAX, Open311Refusal, REQUEST_DESCRIPTION_CHARS_MAX};
use crate::id::{InboundRequestId, MatterId, NeedId, OrganisationId, RequestNoteId};
use crate::intake::follow_up::FOLLOW_UP_START_CUTOFF_DAYS;
use crate::intake::need::{LOCATION_TEXT_CHARS_MAX, NEED_TEXT_MAX, Need};
use crate::lifecycle::matter::Category;
use crate::point::GeoPoint;
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::TextFieldError;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

pub const NOTES_PER_REQUEST_MAX: usize = 30;
const ADDRESS_CHARS_MAX: usize = 300;

/// A ticket received from a partner's Open311 system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboundRequest {
    /// The Open311 `service_request_id`.
    pub id: InboundRequestId,
    pub organisation: OrganisationId,
    pub need: NeedId,
    /// The partner's own id of the ticket.
    pub external_id: Option<String>,
    pub category: Category,
    /// Whether the ticket's place was found. If not, the partner's fallback village was used.
    pub located: bool,
    pub at: Timestamp,
}

/// Further text from the partner about its ticket: an update, or the overflow of a long ticket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestNote {
    pub id: RequestNoteId,
    pub request: InboundRequestId,
    /// The partner's own id of the update.
    pub external_id: Option<String>,
    /// The note's text, visible only to the staff who handle the need, and erased with the need's own text.
    pub text: Option<String>,
    pub day: Day,
}

/// The parameters of a new Open311 request that the program uses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TicketSubmission {
    pub category: Category,
    pub description: String,
    pub address: String,
    /// The Open311 attribute `place`: a place code, which must exist.
    pub place: String,
    /// The Open311 `address_id`; used only if it is a place code.
    pub address_id: String,
    pub point: Option<GeoPoint>,
    pub external_id: Option<String>,
}

impl TicketSubmission {
    /// Returns a copy with its texts validated and trimmed.
    pub fn validate(&self) -> Result<Self, Open311Refusal> {
        let external_id = self.external_id.as_deref().unwrap_or_default();
        Ok(Self {
            description: text::parse_multiline_text(&self.description, REQUEST_DESCRIPTION_CHARS_MAX)
                .map_err(TextFieldError::for_field("description"))?,
            address: text::parse_optional_line(&self.address, ADDRESS_CHARS_MAX)
                .map_err(TextFieldError::for_field("address_string"))?
                .unwrap_or_default(),
            external_id: text::parse_optional_reference(external_id, EXTERNAL_ID_CHARS_MAX)
                .map_err(TextFieldError::for_field("attribute[external_id]"))?,
            ..self.clone()
        })
    }

    /// Splits the ticket into the need's text, its location, and a note with the overflow.
    pub fn split_into_text_location_note(&self) -> (String, String, Option<String>) {
        let rest: String = self.description.chars().skip(NEED_TEXT_MAX).collect();
        let address = if self.address.chars().count() > LOCATION_TEXT_CHARS_MAX { self.address.as_str() } else { "" };
        let note = format!("{rest}\n{address}").trim().to_owned();
        (
            self.description.chars().take(NEED_TEXT_MAX).collect(),
            self.address.chars().take(LOCATION_TEXT_CHARS_MAX).collect(),
            Some(note).filter(|note| !note.is_empty()),
        )
    }
}

/// Whether the partner may reopen an answered need. The period is the same as for a resident who reports that the
/// problem is not fixed.
pub fn can_partner_reopen(need: &Need, today: Day) -> bool {
    !need.is_confidential() && need.answered.is_some_and(|day| today <= day.plus_days(FOLLOW_UP_START_CUTOFF_DAYS))
}

never_waits!(InboundRequest);
never_waits!(RequestNote);

impl Auditable for InboundRequest {
    const NOUN: EntityKind = EntityKind::InboundRequest;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("organisation", self.organisation);
        sheet.write_text_digest("need", &self.need.to_string());
        sheet.write_optional_text_digest("external_id", self.external_id.as_deref());
        sheet.write_enum("category", self.category);
        sheet.write_bool("located", self.located);
        sheet.write_timestamp("at", self.at);
    }
}

impl Auditable for RequestNote {
    const NOUN: EntityKind = EntityKind::RequestNote;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("request", self.request);
        sheet.write_optional_text_digest("external_id", self.external_id.as_deref());
        sheet.write_optional_text_digest("text", self.text.as_deref());
        sheet.write_day("day", self.day);
    }
}
