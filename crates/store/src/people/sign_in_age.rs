//! Dates a resident's card or phone, to tell which of their rows it can have written.

use super::signed::SignedInUser;
use super::{account, card};
use crate::record::entry;
use crate::{Result, Tx};
use civic::id::ResidentId;
use civic::intake::need::Need;
use civic::people::account::AccountKind;
use civic::record::EntityKind;
use civic::time::Day;
use uuid::Uuid;

/// Since when a sign-in has acted for its resident.
#[derive(Clone, Copy, Debug)]
pub struct SignInMethodLinkedSince {
    /// The day on which the phone was linked or the last card was used. `None` if a newer card has been used since this
    /// session began, because all of a resident's cards open the same account.
    pub day: Option<Day>,
    /// The id of that event's audit log entry. Ids sort by creation time, which breaks ties within a day.
    entry: Option<Uuid>,
    /// For a card: the day since which the resident has a phone.
    phone_since: Option<Day>,
}

impl SignInMethodLinkedSince {
    /// Reads the database once per unit of work.
    pub fn load(tx: &mut Tx<'_>, signed: &SignedInUser, who: ResidentId) -> Result<Self> {
        if let Some((_, known)) = tx.memos.sign_in_age.filter(|(of, _)| *of == (signed.account, who)) {
            return Ok(known);
        }
        let age = Self::query(tx, signed, who)?;
        tx.memos.sign_in_age = Some(((signed.account, who), age));
        Ok(age)
    }

    fn query(tx: &mut Tx<'_>, signed: &SignedInUser, who: ResidentId) -> Result<Self> {
        if signed.account_kind != AccountKind::Card {
            let links = account::list_links_by_account(tx, signed.account)?;
            let last = entry::find_last_entry(tx, EntityKind::Account, signed.account.uuid())?;
            let day = links.iter().find(|link| link.resident == who).map(|link| link.from);
            return Ok(Self { day, entry: last.map(|last| last.entry.id.uuid()), phone_since: None });
        }
        let phone_since = account::find_first_day_with_phone(tx, who)?;
        let cards = card::list_by_resident(tx, who)?;
        let newest = cards.iter().filter(|card| card.used.is_some()).max_by_key(|card| (card.used, card.id));
        let used =
            newest.map(|card| entry::find_last_entry(tx, EntityKind::Card, card.id.uuid())).transpose()?.flatten();
        // A session's start is rounded down to the day. A newer card ends older sessions, but an earlier release did not.
        let used = used.map(|used| used.entry).filter(|used| used.at.floor_to_day() <= signed.session.began);
        Ok(Self {
            day: used.as_ref().and(newest).and_then(|card| card.used),
            entry: used.map(|used| used.id.uuid()),
            phone_since,
        })
    }

    /// Whether this is a card of somebody who had a phone on `day`. Such a card opens nothing of that day.
    fn is_card_beside_phone(&self, day: Day) -> bool {
        self.phone_since.is_some_and(|since| since <= day)
    }

    /// Whether this sign-in began after `day`.
    pub fn is_newer_than(&self, day: Day) -> bool {
        self.day.is_none_or(|since| day < since)
    }

    /// Whether this sign-in can have written the row `id`, created on `day`.
    pub fn may_have_written_row(&self, id: Uuid, day: Day) -> bool {
        let older = self.day.is_some_and(|since| since < day) || self.entry.is_some_and(|entry| entry < id);
        older && !self.is_card_beside_phone(day)
    }

    /// Whether this sign-in sees one of its resident's needs. A public need is no exception, because its slip shows the
    /// author's own words and answers in the author's name.
    pub fn may_open_need(&self, need: &Need) -> bool {
        self.may_have_written_row(need.id.uuid(), need.raised)
    }
}
