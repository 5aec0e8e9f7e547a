//! Who sits on a drawn panel, for its advice and its score sheets.

use crate::RequestContext;
use crate::parts::sign_in_age::{SignInMethodLinkedSince, check_sign_in_may_change_setting};
use app::OrRefuse;
use app::decide::panel::lottery::CandidateLists;
use app::{Error, Result};
use civic::decide::panel::Panel;
use store::Tx;
use store::decide::panel;

/// Lists the volunteer numbers of today's members; none before the draw.
pub fn list_panel_members(tx: &mut Tx<'_>, one: &Panel) -> Result<Vec<i64>> {
    let Some(((ticket, _), [.., book])) = one.drawn.zip(panel::find_published_files(tx, one.id)?) else {
        return Ok(Vec::new());
    };
    Ok(one.current_members(&CandidateLists::parse(&book)?.volunteer_numbers_on_list(ticket)))
}

/// Finds the signed-in resident's volunteer number, if they are a member.
pub fn find_own_panel_number(tx: &mut Tx<'_>, ctx: &RequestContext, one: &Panel) -> Result<Option<i64>> {
    let Ok(Some(who)) = ctx.signed_in_resident_id() else { return Ok(None) };
    let Some(number) = panel::find_volunteer(tx, one.id, who)?.and_then(|own| own.number) else { return Ok(None) };
    Ok(list_panel_members(tx, one)?.contains(&number).then_some(number))
}

/// The committee learns who was drawn, and could then print a card for one of them.
pub fn check_sign_in_predates_draw(tx: &mut Tx<'_>, ctx: &RequestContext, one: &Panel) -> Result<()> {
    check_sign_in_may_change_setting(tx, ctx)?;
    let age = SignInMethodLinkedSince::load(
        tx,
        ctx.signed.as_ref().ok_or(Error::SignIn)?,
        ctx.require_acting_resident_id()?,
    )?;
    one.check_sign_in_day(age.day).refuse()
}
