//! The next steps shown on a matter's page, derived from its pending tasks.

use app::Result;
use civic::id::MatterId;
use civic::wait::{PendingTaskKind, PendingTaskVisibility};
use store::Tx;
use store::lifecycle::matter_parts::find_parts;
use store::wait::ListedPendingTask;
use web::agenda::{self, PendingTaskView};
use web::{RequestContext, pending_task};

/// Loads a matter's public pending tasks, and those addressed only to the current user.
pub(super) fn load_pending_tasks(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    matter: MatterId,
    number: &str,
) -> Result<Vec<ListedPendingTask>> {
    let mut waits = store::wait::list_by_matter(tx, matter, ctx.today)?;
    let Some(home) = ctx.signed.as_ref().and_then(|signed| signed.home_place_ids().first()) else { return Ok(waits) };
    // The resident's own list is the dearest statement of the page, and mostly adds nothing.
    if !find_parts(tx, matter)?.personal_tasks && !waits.iter().any(|one| store::wait::tracks_participation(one.kind)) {
        return Ok(waits);
    }
    for own in agenda::load_place_pending_tasks(tx, ctx, *home)? {
        if let Some(public) = waits.iter_mut().find(|one| (one.id, one.kind) == (own.id, own.kind)) {
            public.took_part = own.took_part;
        } else if own.audience == PendingTaskVisibility::Addressee && own.number.as_deref() == Some(number) {
            waits.insert(0, own);
        }
    }
    Ok(waits)
}

pub(super) struct NextStepsView {
    /// The step shown as a button: the user's own task, else an opportunity to take part, else any step that has a
    /// page.
    pub(super) first: Option<PendingTaskView>,
    pub(super) others: Vec<PendingTaskView>,
    /// Whether residents can take part now.
    pub(super) invites: bool,
}

impl NextStepsView {
    pub(super) fn from_pending_tasks(waits: &[ListedPendingTask], number: &str, ctx: &RequestContext) -> Self {
        let here = format!("/m/{number}");
        let mut waits = app::agenda::drop_redundant_pending_tasks(waits, ctx.today);
        // Hide the task "answer the need" from users who cannot do it, because the page already shows an outstanding
        // answer as a badge.
        waits.retain(|one| one.kind != PendingTaskKind::NeedAnswer || pending_task::can_user_act_on_task(one, ctx));
        waits.sort_by_key(|one| match one.role {
            Some(_) if pending_task::can_user_act_on_task(one, ctx) => 0,
            None if !one.took_part => 1,
            _ => 2,
        });
        let view = |one: &&ListedPendingTask| {
            let mut view = PendingTaskView::from_pending_task(one, ctx);
            if view.href == here {
                view.href.clear();
            }
            // Do not repeat the matter's title in a step, because it is already the page's heading.
            if one.matter_title.as_ref().is_some_and(|title| ctx.locale().format_title(title) == view.title) {
                view.title = std::mem::take(&mut view.text);
            }
            view
        };
        let mut others: Vec<PendingTaskView> = waits.iter().map(view).collect();
        let first = others.iter().position(|one| !one.href.is_empty()).map(|at| others.remove(at));
        Self { first, others, invites: waits.iter().any(|one| one.role.is_none()) }
    }
}
