//! Decides whether a resident's sign-in (card or phone) can have written a row of their data. The committee issues cards
//! and attaches phones, so any other sign-in may be in the committee's hands.

use crate::RequestContext;
use app::{Error, Result};
use civic::build::contribution::{Contribution, ContributionChannel};
use civic::people::account::{AccountKind, AccountRefusal};
use civic::time::{Day, Timestamp};
use civic::title::Title;
use store::people::account;
use store::{RowWithExtraColumn, Tx};
use uuid::Uuid;

pub use store::people::sign_in_age::SignInMethodLinkedSince;

/// Refuses to change a resident's row through a sign-in that cannot have written it. Staff who help pass, as the resident
/// consented and is told. That is also the way for somebody who has lost their phone or card.
pub fn check_sign_in_may_change(tx: &mut Tx<'_>, ctx: &RequestContext, row: Uuid) -> Result<()> {
    let mut rows = vec![row];
    retain_rows_of_sign_in(tx, ctx, &mut rows, |id| Some(*id))?;
    if rows.is_empty() { refuse_other_sign_in() } else { Ok(()) }
}

/// Drops the resident's rows that another sign-in wrote. `find_id` returns `None` for a row that every sign-in may see.
pub fn retain_rows_of_sign_in<T>(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    rows: &mut Vec<T>,
    find_id: impl Fn(&T) -> Option<Uuid>,
) -> Result<()> {
    if rows.iter().all(|row| find_id(row).is_none()) {
        return Ok(());
    }
    let signed = ctx.signed.as_deref().ok_or(Error::SignIn)?;
    // Staff who help read these rows anyway. A relative does not.
    if signed.helped.is_some() && signed.standings.is_empty() {
        rows.retain(|row| find_id(row).is_none());
    }
    let Some(resident) = signed.resident.as_ref().filter(|one| one.own) else { return Ok(()) };
    let age = SignInMethodLinkedSince::load(tx, signed, resident.id)?;
    rows.retain(|row| find_id(row).is_none_or(|id| age.may_have_written_row(id, read_creation_day(id, ctx))));
    Ok(())
}

/// What staff or a helper entered in a resident's name stays visible, so that the resident can check it.
pub fn retain_contributions_of_sign_in(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    rows: &mut Vec<RowWithExtraColumn<Contribution, Title>>,
) -> Result<()> {
    retain_rows_of_sign_in(tx, ctx, rows, |row| (row.0.channel == ContributionChannel::Web).then(|| row.0.id.uuid()))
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
    Err(Error::from_refusals(&[AccountRefusal::OtherSignIn]))
}

/// An id begins with its day (docs/reference/privacy.md). One of the first release is a UUIDv7, and begins with its millisecond.
pub(super) fn read_creation_day(id: Uuid, ctx: &RequestContext) -> Day {
    let high = id.as_u64_pair().0;
    let millis = if id.get_version_num() == 7 { high >> 16 } else { (high >> 48) * 86_400_000 };
    ctx.zone.local_day_of(Timestamp::from_millis(i64::try_from(millis).unwrap_or_default()))
}
