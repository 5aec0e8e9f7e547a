//! This module identifies the current user as a data subject and loads the personal rows that this sign-in may see.

use crate::RequestContext;
use crate::parts::caster;
use crate::parts::levy_signer::may_open_signature;
use crate::parts::sign_in_age::{SignInMethodLinkedSince, retain_contributions_of_sign_in};
use app::{Error, Result};
use civic::id::{AccountId, ResidentId};
use civic::people::notification::ActionOnBehalfKind;
use civic::persons::{MyDataPageVisibility, PersonalDataColumns, PersonalDataKind};
use store::Tx;
use store::people::notification::NotificationRow;
use store::persons::{PersonalDataRows, distinct_data_kinds};

/// How many of a resident's newest needs are searched for complaints.
const NEEDS_CHECKED_MAX: u32 = 1000;

/// Lists the ids of the user's rows of one kind that this sign-in may see.
pub fn list_own_visible_row_ids(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    holding: PersonalDataKind,
) -> Result<Vec<uuid::Uuid>> {
    let mut kinds = distinct_data_kinds();
    kinds.retain(|kind| kind.holding == holding);
    Ok(load_own_visible_rows(tx, ctx, &kinds)?.found.into_iter().map(|(_, row)| row.id).collect())
}

/// Loads the user's rows of these kinds of personal data that this sign-in may see. Hidden rows leave no trace in the
/// result, not even a count.
pub fn load_own_visible_rows(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    kinds: &[PersonalDataColumns],
) -> Result<PersonalDataRows> {
    let (account, who) = current_account_and_resident(ctx)?;
    let mut rows = tx.pipeline_reads(|tx| PersonalDataRows::load(tx, kinds, account, who))?;
    let Some(who) = who else { return Ok(rows) };
    let age = SignInMethodLinkedSince::load(tx, ctx.signed.as_deref().ok_or(Error::SignIn)?, who)?;

    let hidden: Vec<_> = rows.needs.iter().filter(|need| !age.may_open_need(need)).map(|need| need.id).collect();
    rows.needs.retain(|need| !hidden.contains(&need.id));
    rows.notes.retain(|note| age.may_have_written_row(note.id.uuid(), note.noted_on));
    retain_contributions_of_sign_in(tx, ctx, &mut rows.contributions)?;
    rows.consents.retain(|given| given.consent.need.is_none_or(|need| !hidden.contains(&need)));

    rows.found.retain(|(_, row)| !hidden.iter().any(|need| need.uuid() == row.id));
    hide_notices_of_hidden_complaints(tx, &age, who, &mut rows.told)?;
    if rows.found.iter().any(|(kind, _)| kind.holding == PersonalDataKind::HouseholdLevy) {
        let mut visible = Vec::new();
        for due in store::cash::levy::due::list_signed_without_members(tx, who)? {
            visible.extend(may_open_signature(tx, ctx, &due, who)?.then_some(due.id.uuid()));
        }
        rows.found.retain(|(kind, row)| kind.holding != PersonalDataKind::HouseholdLevy || visible.contains(&row.id));
    }
    let mut cast_here = Vec::new();
    for (subject, mark) in &rows.cast {
        if caster::compute_login_fingerprint(ctx, *subject)?.as_slice() == mark.as_slice() {
            cast_here.push(*subject);
        }
    }
    rows.found.retain(|(kind, row)| {
        // A booking begins after it was made.
        let is_booking = kind.holding == PersonalDataKind::Booking;
        let written =
            if is_booking { super::sign_in_age::read_creation_day(row.id, ctx) } else { row.begun.day(&ctx.zone) };
        kind.sight == MyDataPageVisibility::AnySignIn
            || age.may_have_written_row(row.id, written)
            || (matches!(kind.holding, PersonalDataKind::Ballot | PersonalDataKind::Answers)
                && cast_here.contains(&row.id))
    });
    Ok(rows)
}

/// Returns the account and resident whose data is shown.
pub fn current_account_and_resident(ctx: &RequestContext) -> Result<(AccountId, Option<ResidentId>)> {
    let who = ctx.signed_in_resident_id()?;
    Ok((ctx.signed.as_ref().ok_or(Error::SignIn)?.account, who))
}

/// Drops the notices that a helper spoke for the resident on the day of a complaint that this sign-in may not open. A
/// notice without its need would betray the complaint.
pub fn hide_notices_of_hidden_complaints(
    tx: &mut Tx<'_>,
    age: &SignInMethodLinkedSince,
    who: ResidentId,
    told: &mut Vec<NotificationRow>,
) -> Result<()> {
    if told.iter().any(|one| one.deed == ActionOnBehalfKind::Speak) {
        let needs = store::intake::need::list_by_resident(tx, who, None, NEEDS_CHECKED_MAX)?;
        let days: Vec<_> =
            needs.iter().filter(|one| one.is_complaint() && !age.may_open_need(one)).map(|one| one.raised).collect();
        // An unnamed complaint is not among the resident's needs, so a newer sign-in sees only notices that a need explains.
        let is_explained = |day| !age.is_newer_than(day) || needs.iter().any(|one| one.raised == day);
        told.retain(|one| {
            one.deed != ActionOnBehalfKind::Speak || (!days.contains(&one.done_on) && is_explained(one.done_on))
        });
    }
    Ok(())
}
