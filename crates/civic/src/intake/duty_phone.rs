//! A duty phone is the mobile number at which an office, a committee, a township or the county is alerted to dangers.

use crate::id::{DutyPhoneId, MatterId};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::time::Day;
use crate::wait::never_waits;
use crate::{refusals, text};
use uuid::Uuid;

/// The mobile number at which a body receives danger alerts. A body has at most one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DutyPhone {
    pub id: DutyPhoneId,
    /// The id of the phone's owner: an organisation, or a village, township or county.
    pub body: Uuid,
    /// The mobile number; `None` if it was removed.
    pub phone: Option<String>,
    /// Whether the danger page shows the number for calls. Otherwise it only receives alerts.
    pub public: bool,
    /// The day of the last change.
    pub since: Day,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum DutyPhoneRefusal {
        /// Not a mobile number, so it cannot receive SMS.
        Phone => Invalid("refusal-duty-phone").field("phone"),
        NotNamed => Invalid("refusal-duty-phone-not-named").field("phone"),
    }
}

/// Parses a duty phone number. An empty field gives `None`, which removes the number.
pub fn parse_duty_phone(typed: &str) -> Result<Option<String>, DutyPhoneRefusal> {
    if typed.trim().is_empty() { Ok(None) } else { text::parse_phone(typed).map(Some).ok_or(DutyPhoneRefusal::Phone) }
}

/// A new committee types its number, even an unchanged one, so that none stays by oversight.
pub fn parse_new_committees_phone(typed: &str, former: Option<&str>) -> Result<Option<String>, DutyPhoneRefusal> {
    let phone = parse_duty_phone(typed)?;
    if phone.is_none() && former.is_some() { Err(DutyPhoneRefusal::NotNamed) } else { Ok(phone) }
}

never_waits!(DutyPhone);

impl Auditable for DutyPhone {
    const NOUN: EntityKind = EntityKind::DutyPhone;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_unsalted_str("body", &self.body.to_string());
        sheet.write_optional_text_digest("phone", self.phone.as_deref());
        sheet.write_bool("public", self.public);
        sheet.write_day("since", self.since);
    }
}
