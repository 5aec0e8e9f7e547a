//! The next steps of a matter, from its waits.

use crate::agenda::{self, WaitView};
use crate::frame::{Result, Visit};
use crate::wait;
use civic::id::MatterId;
use civic::wait::{Audience, WorkKind};
use store::Tx;
use store::wait::ListedWait;

/// The public waits of the matter with that number, and those of its waits that are for the reader alone.
pub(super) fn load(tx: &mut Tx<'_>, visit: &Visit, matter: MatterId, number: &str) -> Result<Vec<ListedWait>> {
    let mut waits = store::wait::of_matter(tx, matter, visit.today)?;
    let Some(home) = visit.signed.as_ref().and_then(|signed| signed.home().first()) else { return Ok(waits) };
    for own in agenda::load(tx, visit, *home)? {
        if let Some(public) = waits.iter_mut().find(|one| (one.id, one.kind) == (own.id, own.kind)) {
            public.took_part = own.took_part;
        } else if own.audience == Audience::Addressee && own.number.as_deref() == Some(number) {
            waits.insert(0, own);
        }
    }
    Ok(waits)
}

/// The steps as the page of the matter shows them.
pub(super) struct Steps {
    /// The step with the button: the reader's own duty, else a chance to take part, else any step that has a page.
    pub(super) first: Option<WaitView>,
    pub(super) others: Vec<WaitView>,
    /// Whether residents can take part now.
    pub(super) invites: bool,
}

impl Steps {
    pub(super) fn of(waits: &[ListedWait], number: &str, visit: &Visit) -> Self {
        let (w, here) = (visit.w(), format!("/m/{number}"));
        let mut waits = agenda::distinct(waits, visit.today);
        // The page shows an owed answer under a stamp of its own.
        waits.retain(|one| one.kind != WorkKind::NeedAnswer || wait::may_act(one, visit));
        waits.sort_by_key(|one| match one.post {
            Some(_) if wait::may_act(one, visit) => 0,
            None if !one.took_part => 1,
            _ => 2,
        });
        let view = |one: &&ListedWait| {
            let mut view = WaitView::of(one, visit);
            if view.href == here {
                view.href.clear();
            }
            // The matter's title is the heading of the page, so the line does not repeat it.
            if one.matter_title.as_ref() == Some(&view.title) {
                view.title = wait::what(one, &w);
                view.text = agenda::facts(one, "", &w, visit.today);
            }
            view
        };
        let mut others: Vec<WaitView> = waits.iter().map(view).collect();
        let first = others.iter().position(|one| !one.href.is_empty()).map(|at| others.remove(at));
        Self { first, others, invites: waits.iter().any(|one| one.post.is_none()) }
    }
}
