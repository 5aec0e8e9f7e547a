//! The visitor's sign-in at a vote or a conversation, beside the one that gave the choice that stands.

use crate::frame::{Error, OrRefuse, Result, Visit};
use crate::people::notification::tell;
use civic::decide::caster::{Caster, CasterWay};
use civic::people::account::AccountKind;
use civic::people::notification::Occasion;
use civic::people::sign_in::keyed;
use civic::time::Day;
use store::Tx;
use store::decide::caster;
use store::people::account;
use uuid::Uuid;

/// Recognises the visitor's sign-in in the vote or conversation `subject`.
pub(crate) fn mark(visit: &Visit, subject: Uuid) -> Result<[u8; 32]> {
    let (resident, signed) = (visit.resident()?, visit.signed.as_ref().ok_or(Error::SignIn)?);
    let key = if signed.helped.is_some() {
        format!("helper {}", signed.account)
    } else if signed.account_kind == AccountKind::Phone {
        signed.account.to_string()
    } else {
        // Every card of a resident opens the same account, so only the session tells a new card from the old one.
        visit.session_token().ok_or(Error::SignIn)?.to_owned()
    };
    let text = format!("{subject} {resident} {key}");
    Ok(keyed(&visit.app.code_secret(visit.county.id), "wugong.caster.1", &[text.as_bytes()]))
}

/// The two sign-ins.
pub(super) struct Casting {
    subject: Uuid,
    voter: Uuid,
    own: Caster,
    before: Option<Caster>,
}

impl Casting {
    /// For a voter in the vote or conversation `subject`, which began on `from`.
    pub fn of(tx: &mut Tx<'_>, visit: &Visit, (subject, from): (Uuid, Day), voter: Uuid) -> Result<Self> {
        let (resident, signed) = (visit.resident()?, visit.signed.as_ref().ok_or(Error::SignIn)?);
        let since = |day: Day| if day < from { CasterWay::Settled } else { CasterWay::Recent };
        let (way, phone) = if signed.helped.is_some() {
            (CasterWay::Helper, None)
        } else if signed.account_kind == AccountKind::Phone {
            let link = account::links(tx, signed.account)?.into_iter().find(|link| link.resident == resident);
            (since(link.ok_or(Error::Forbidden)?.from), Some(signed.account))
        } else {
            // A session's beginning is rounded down by up to a day, which must not make it look older.
            let began = visit.zone.day(signed.session.began.plus_seconds(24 * 3_600 - 1));
            (since(began), None)
        };
        let mark = mark(visit, subject)?;
        Ok(Self {
            subject,
            voter,
            own: Caster { resident, mark, way, phone },
            before: caster::get(tx, subject, voter)?,
        })
    }

    /// Whether the visitor may see the choice that stands.
    pub fn reads(&self) -> bool {
        self.own.reads(self.before.as_ref())
    }

    /// Whether the visitor may change it.
    pub fn replaces(&self) -> bool {
        self.own.replaces(self.before.as_ref()).is_ok()
    }

    /// Whether the visitor's sign-in gave it.
    pub fn same(&self) -> bool {
        self.before.is_some_and(|before| before.mark == self.own.mark)
    }

    /// Makes the choice the visitor's, or refuses. `stands` says whether there is an earlier one; its resident is told of another sign-in.
    pub fn take(&self, tx: &mut Tx<'_>, visit: &Visit, stands: bool) -> Result<()> {
        if stands {
            self.own.replaces(self.before.as_ref()).refuse()?;
        }
        if let Some(before) = self.before.filter(|_| !self.same()) {
            tell(tx, visit, before.resident, Occasion::Replaced)?;
        }
        Ok(caster::put(tx, self.subject, self.voter, &self.own)?)
    }
}
