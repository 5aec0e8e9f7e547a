//! For the acts that a restore repeats: says when a change is one, and how an older state of the row follows (docs/operating/moving-a-county.md).

use crate::build::contribution::Contribution;
use crate::build::resource::Resource;
use crate::cash::levy::{HouseholdLevyDue, HouseholdLevyOpinion};
use crate::decide::annex::MinutesAnnex;
use crate::decide::kit::OfflineKit;
use crate::decide::point::DiscussionPoint;
use crate::intake::duty_phone::DutyPhone;
use crate::intake::follow_up::FollowUp;
use crate::intake::open311::partner::Partner;
use crate::map::layer::Layer;
use crate::people::account::Account;
use crate::people::card::{Card, SignInCardState};
use crate::people::consent::Consent;
use crate::people::credential::Credential;
use crate::people::standing::Appointment;
use crate::people::term::TermOfOffice;
use crate::programme::announcement::Announcement;
use crate::programme::attachment::Attachments;
use crate::share::honour::Honour;
use crate::time::{Day, Timestamp};

#[derive(Clone, Copy, Debug)]
pub struct Revocation {
    /// The day of the act, or the last day that it set.
    pub on: Day,
    pub now: Timestamp,
}

/// A row that lets somebody in, lets somebody act for another, or shows something.
pub trait Granting: Sized + PartialEq {
    /// The row without its grant. A row that has none comes back equal.
    #[must_use]
    fn revoke(&self, by: Revocation) -> Self;

    /// Whether the change to `after` ends the grant.
    fn is_revoked_in(&self, after: &Self, by: Revocation) -> bool {
        self.revoke(by) != *self && after.revoke(by) == *after
    }

    /// The last day of a grant that ends by date.
    fn last_day(&self) -> Option<Day> {
        None
    }
}

impl Granting for Account {
    fn revoke(&self, _: Revocation) -> Self {
        Self { password: None, ..self.clone() }
    }

    /// The log must not hold the new password, so neither works after a restore.
    fn is_revoked_in(&self, after: &Self, _: Revocation) -> bool {
        self.password.is_some() && self.password != after.password
    }
}

impl Granting for HouseholdLevyDue {
    fn revoke(&self, _: Revocation) -> Self {
        match &self.signature {
            Some(given) if given.opinion == HouseholdLevyOpinion::Agree => {
                Self { signature: None, signer: None, ..self.clone() }
            }
            _ => self.clone(),
        }
    }

    /// Every change of mind counts, so that the log does not tell who said no.
    fn is_revoked_in(&self, after: &Self, _: Revocation) -> bool {
        let opinion = |due: &Self| due.signature.as_ref().map(|given| given.opinion);
        self.signature.is_some() && opinion(self) != opinion(after)
    }
}

impl Granting for Partner {
    fn revoke(&self, _: Revocation) -> Self {
        Self { key: None, endpoint: None, ..self.clone() }
    }

    fn is_revoked_in(&self, after: &Self, _: Revocation) -> bool {
        (self.key.is_some() && self.key != after.key) || (self.endpoint.is_some() && self.endpoint != after.endpoint)
    }
}

impl Granting for DutyPhone {
    /// The number stays, because an alert at an old number is better than none.
    fn revoke(&self, _: Revocation) -> Self {
        Self { public: false, ..self.clone() }
    }

    fn is_revoked_in(&self, after: &Self, _: Revocation) -> bool {
        self.public && (!after.public || self.phone != after.phone)
    }
}

impl Granting for Appointment {
    fn revoke(&self, by: Revocation) -> Self {
        Self { until: Some(self.until.unwrap_or(by.on).min(by.on)), ..self.clone() }
    }

    fn last_day(&self) -> Option<Day> {
        self.until
    }
}

impl Granting for TermOfOffice {
    fn revoke(&self, by: Revocation) -> Self {
        Self { until: self.until.min(by.on), ..self.clone() }
    }

    fn last_day(&self) -> Option<Day> {
        Some(self.until)
    }
}

impl Granting for OfflineKit {
    fn revoke(&self, by: Revocation) -> Self {
        Self { until: self.until.min(by.on), ..self.clone() }
    }

    fn last_day(&self) -> Option<Day> {
        Some(self.until)
    }
}

impl Granting for Card {
    fn revoke(&self, _: Revocation) -> Self {
        match self.state {
            SignInCardState::Issued => Self { state: SignInCardState::Replaced, ..self.clone() },
            _ => self.clone(),
        }
    }
}

impl Granting for Credential {
    fn revoke(&self, by: Revocation) -> Self {
        if self.ended.is_some() { self.clone() } else { self.end(by.on, true) }
    }
}

impl Granting for Consent {
    fn revoke(&self, by: Revocation) -> Self {
        self.withdraw(by.now).unwrap_or_else(|_| self.clone())
    }
}

impl Granting for Contribution {
    fn revoke(&self, _: Revocation) -> Self {
        Self { named: false, ..self.clone() }
    }
}

impl Granting for Honour {
    fn revoke(&self, _: Revocation) -> Self {
        self.withdraw_and_erase().unwrap_or_else(|_| self.clone())
    }
}

impl Granting for Resource {
    fn revoke(&self, by: Revocation) -> Self {
        self.end_and_erase(by.on)
    }
}

impl Granting for MinutesAnnex {
    fn revoke(&self, _: Revocation) -> Self {
        self.erase_name_and_photo()
    }
}

impl Granting for DiscussionPoint {
    fn revoke(&self, _: Revocation) -> Self {
        self.clear_content()
    }
}

impl Granting for FollowUp {
    fn revoke(&self, _: Revocation) -> Self {
        self.without_phone().unwrap_or_else(|_| self.clone())
    }
}

impl Granting for Announcement {
    fn revoke(&self, _: Revocation) -> Self {
        Self { attachments: Attachments::default(), ..self.clone() }
    }
}

impl Granting for Layer {
    fn revoke(&self, _: Revocation) -> Self {
        Self { ended: true, ..self.clone() }
    }
}
