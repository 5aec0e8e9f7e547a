//! Whether a sign-in is older than a row. The committee issues cards and attaches phones, so a newer sign-in may be the committee's own.

use crate::frame::{Result, Signed};
use civic::id::ResidentId;
use civic::people::account::AccountKind;
use civic::people::card::Card;
use civic::record::Noun;
use civic::time::Day;
use store::Tx;
use store::people::{account, card};
use store::record::entry;
use uuid::Uuid;

/// Since when a sign-in serves its resident. Ids sort in the order of their making, which decides within one day.
pub(crate) enum SignInAge {
    /// All cards of a resident open one account, so every used card counts.
    Cards(Vec<Card>),
    /// The day on which the account was attached, and the id of its last record entry.
    Attached(Option<Day>, Option<Uuid>),
}

impl SignInAge {
    pub(crate) fn of(tx: &mut Tx<'_>, signed: &Signed, who: ResidentId) -> Result<Self> {
        if signed.account_kind == AccountKind::Card {
            return Ok(Self::Cards(card::of_resident(tx, who)?));
        }
        let from = account::links(tx, signed.account)?.iter().find(|link| link.resident == who).map(|link| link.from);
        let last = entry::last_of(tx, Noun::Account, signed.account.uuid())?;
        Ok(Self::Attached(from, last.map(|last| last.entry.id.uuid())))
    }

    /// Whether it was issued before the row `id` of `day`.
    pub(crate) fn issued_before(&self, id: Uuid, day: Day) -> bool {
        match self {
            Self::Cards(cards) => cards.iter().all(|card| card.used.is_none() || card.id.uuid() < id),
            Self::Attached(from, last) => from.is_some_and(|from| from < day) || last.is_some_and(|last| last < id),
        }
    }

    /// Whether it was also in use by that day. An old card may have lain in the committee's drawer.
    pub(crate) fn used_before(&self, id: Uuid, day: Day) -> bool {
        let later = matches!(self, Self::Cards(cards) if cards.iter().any(|card| card.used > Some(day)));
        !later && self.issued_before(id, day)
    }
}
