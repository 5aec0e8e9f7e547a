//! What a new card or phone sees of a resident's earlier needs: the status and the answer, but neither her words nor her slip.

use app::intake::need::is_shown_to_any_sign_in;
use app::{Locale, Result};
use civic::intake::need::Need;
use civic::time::Day;
use store::Tx;
use store::lifecycle::matter;
use web::pattern::Link;

/// Names the need by its public title. `None` if only its slip opens it.
pub(crate) fn link_earlier_need(tx: &mut Tx<'_>, need: &Need, today: Day, w: &Locale) -> Result<Option<Link>> {
    if !is_shown_to_any_sign_in(tx, need, today)? {
        return Ok(None);
    }

    let living = matter::get_following_merge(tx, need.matter)?;
    Ok(Some(match living.number.zip(living.title).filter(|_| need.is_public()) {
        Some((number, title)) => Link::new(format!("/m/{number}"), title),
        None => Link::new("/look-up", w.t1("mine-need-earlier", "day", w.format_day(&need.raised, &today))),
    }))
}
