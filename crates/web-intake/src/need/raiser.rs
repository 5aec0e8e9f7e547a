//! The resident who reports a need (the raiser), and the helper who may type it in for them.

use super::opinion::NeedFormVariant;
use app::Result;
use civic::id::AccountId;
use store::people::signed::ActingResident;
use web::RequestContext;

/// The person on whose behalf a need is raised.
#[derive(Clone, Debug)]
pub(super) enum NeedReporter {
    /// An unidentified visitor.
    Visitor,
    /// A resident who is signed in.
    Own(ActingResident),
    /// A resident for whom a helper acts.
    Helped(ActingResident, AccountId),
    /// An unidentified person for whom a helper fills in this one form.
    Anybody(AccountId),
}

impl NeedReporter {
    pub(super) fn from_request(ctx: &RequestContext, help: bool) -> Result<Self> {
        let resident = ctx.signed.as_ref().and_then(|s| s.resident.clone());
        Ok(match (resident, help) {
            (Some(resident), _) if !resident.own => Self::Helped(resident, ctx.account()?),
            (_, true) => Self::Anybody(ctx.account()?),
            (Some(resident), false) => Self::Own(resident),
            (None, false) => Self::Visitor,
        })
    }
    pub(super) fn resident(&self) -> Option<&ActingResident> {
        match self {
            Self::Own(resident) | Self::Helped(resident, _) => Some(resident),
            Self::Visitor | Self::Anybody(_) => None,
        }
    }
    pub(super) fn helper_account_id(&self) -> Option<AccountId> {
        match self {
            Self::Helped(_, helper) | Self::Anybody(helper) => Some(*helper),
            Self::Visitor | Self::Own(_) => None,
        }
    }
    /// The resident's id, for a hidden form field. On submit it reveals whether a helper switched to another resident
    /// in another window, so that the need is not reported in the wrong name.
    pub(super) fn resident_id_field_value(&self) -> String {
        self.resident().map(|resident| resident.id.to_string()).unwrap_or_default()
    }
    /// The resident's name in the household register.
    pub(super) fn name(&self) -> Option<&str> {
        self.resident().and_then(|resident| resident.name.as_deref())
    }
    pub(super) const fn form_path(&self) -> &'static str {
        match self {
            Self::Helped(..) | Self::Anybody(_) => "/need/help",
            Self::Visitor | Self::Own(_) => "/need",
        }
    }
}

pub(super) fn choose_form_title_key(raiser: &NeedReporter, kind: &NeedFormVariant) -> &'static str {
    match (raiser.helper_account_id().is_some(), kind.opinion) {
        (_, false) if kind.staff => "need-door-staff",
        (true, false) if kind.idea => "need-help-suggest-title",
        (false, false) if kind.idea => "need-suggest-title",
        (true, true) => "need-help-opinion-title",
        (true, false) => "need-help-title",
        (false, true) => "need-opinion-title",
        (false, false) => "need-title",
    }
}
