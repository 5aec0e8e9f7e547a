//! Decides which sign-in may see and change a household's online signature on a levy.

use crate::RequestContext;
use crate::parts::caster::compute_login_fingerprint;
use crate::parts::sign_in_age::SignInMethodLinkedSince;
use app::{Error, Result};
use civic::cash::levy::{HouseholdLevyDue, SignatureSource};
use civic::id::{LevyId, ResidentId};
use civic::people::account::AccountKind;
use civic::record::EntityKind;
use store::Tx;
use store::record::entry;

/// The start of a card's fingerprint in `HouseholdLevyDue::signer`.
const CARD_SIGNER_PREFIX: &str = "card-";

pub fn compute_signer(ctx: &RequestContext, levy: LevyId) -> Result<String> {
    let by_card = ctx.signed.as_ref().is_some_and(|signed| signed.account_kind == AccountKind::Card);
    let digest = civic::hex::encode_hex(&compute_login_fingerprint(ctx, levy.uuid())?);
    Ok(format!("{}{digest}", if by_card { CARD_SIGNER_PREFIX } else { "" }))
}

pub fn is_signed_by_card(due: &HouseholdLevyDue) -> bool {
    due.signer.as_ref().is_some_and(|signer| signer.starts_with(CARD_SIGNER_PREFIX))
}

/// Whether this sign-in may see and change the household's signature. The sign-in that gave it may. So may a phone that is
/// older than a card's signature, because the committee prints the cards.
pub fn may_open_signature(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    due: &HouseholdLevyDue,
    who: ResidentId,
) -> Result<bool> {
    let Some(given) = due.signature.as_ref().filter(|one| one.how == SignatureSource::Own) else { return Ok(true) };
    let signed = ctx.signed.as_deref().ok_or(Error::SignIn)?;
    if due.signer == Some(compute_signer(ctx, due.levy)?) {
        return Ok(true);
    }
    if signed.account_kind != AccountKind::Phone || (due.signer.is_some() && !is_signed_by_card(due)) {
        return Ok(false);
    }
    // The row is older than its signature, so its last record entry dates the signature within the day.
    let written =
        entry::find_last_entry(tx, EntityKind::Due, due.id.uuid())?.map_or(due.id.uuid(), |last| last.entry.id.uuid());
    Ok(SignInMethodLinkedSince::load(tx, signed, who)?.may_have_written_row(written, given.on))
}
