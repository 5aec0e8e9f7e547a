//! Decides whether a resident's sign-in (card or phone) can have written a row of their data. The committee issues cards
//! and attaches phones, so any other sign-in may be in the committee's hands.

use crate::{RequestContext, SignedInUser};
use app::error::RefusalMessage;
use app::{Error, Result};
use civic::id::ResidentId;
use civic::intake::need::Need;
use civic::people::account::AccountKind;
use civic::record::EntityKind;
use civic::refusal::RefusalKind;
use civic::time::{Day, Timestamp};
use store::Tx;
use store::people::{account, card};
use store::record::entry;
use uuid::Uuid;

/// Since when a sign-in has acted for its resident.
pub struct SignInMethodLinkedSince {
    /// The day on which the phone was linked or the last card was used. `None` if a newer card has been used since this
    /// session began, because all of a resident's cards open the same account.
    day: Option<Day>,
    /// The id of that event's audit log entry. Ids sort by creation time, which breaks ties within a day.
    entry: Option<Uuid>,
    /// For a card: the day since which the resident has a phone.
    phone_since: Option<Day>,
}

impl SignInMethodLinkedSince {
    pub fn load(tx: &mut Tx<'_>, signed: &SignedInUser, who: ResidentId) -> Result<Self> {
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

/// Refuses to change a resident's row through a sign-in that cannot have written it. A helper passes, because the resident
/// consented and is told. That is also the way for somebody who has lost their phone or card.
pub fn check_sign_in_may_change(tx: &mut Tx<'_>, ctx: &RequestContext, row: Uuid) -> Result<()> {
    let signed = ctx.signed.as_deref().ok_or(Error::SignIn)?;
    let Some(resident) = signed.resident.as_ref().filter(|one| one.own) else { return Ok(()) };
    if SignInMethodLinkedSince::load(tx, signed, resident.id)?.may_have_written_row(row, read_creation_day(row, ctx)) {
        return Ok(());
    }
    refuse_other_sign_in()
}

/// Like `check_sign_in_may_change`, for a setting that has no date: it refuses the card of somebody who has a phone.
pub fn check_sign_in_may_change_setting(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<()> {
    let card = ctx.signed.as_deref().filter(|signed| signed.account_kind == AccountKind::Card);
    match card.and_then(|signed| signed.resident.as_ref()) {
        Some(resident) if account::find_first_day_with_phone(tx, resident.id)?.is_some() => refuse_other_sign_in(),
        _ => Ok(()),
    }
}

fn refuse_other_sign_in() -> Result<()> {
    let key = "refusal-other-sign-in";
    Err(Error::Refused(Box::new(RefusalMessage {
        kind: RefusalKind::Invalid,
        key,
        values: Vec::new(),
        field: None,
        rule: None,
    })))
}

/// An id begins with its day (decision 0155). One of the first release is a UUIDv7, and begins with its millisecond.
fn read_creation_day(id: Uuid, ctx: &RequestContext) -> Day {
    let high = id.as_u64_pair().0;
    let millis = if id.get_version_num() == 7 { high >> 16 } else { (high >> 48) * 86_400_000 };
    ctx.zone.local_day_of(Timestamp::from_millis(i64::try_from(millis).unwrap_or_default()))
}
