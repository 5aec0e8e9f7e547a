//! The forms of a month on paper: the agency's list, the township's confirmation, and the clerk's ties.

mod lines;
mod ties;
mod upload;
mod view;
mod warnings;

pub(super) use ties::tie_lines;
pub(super) use upload::{show_upload_form, upload_list};
pub(super) use view::{AgencyData, AgencyView};

use super::page::{build_month_page, load_workings};
use super::{MonthEndData, month_end_href};
use accounting::month_end::MonthEnd;
use app::cash::month_end::agency::save_list;
use app::{Lang, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::agency_list::{AgencyList, ListSource};
use civic::id::MonthEndId;
use civic::money::Fen;
use civic::people::standing::{Action, StaffRole};
use civic::record::AuditVerb;
use civic::time::Day;
use store::cash::month_end;
use web::{FormState, RequestContext, idempotent_write};

impl<T> MonthEndData<T> {
    fn is_read_by_office(&self, ctx: &RequestContext) -> bool {
        ctx.is_allowed(Action::OverseeCash, &self.loaded.place_and_ancestor_ids())
    }

    /// Whose file it is if this reader uploads one.
    fn name_source(&self, ctx: &RequestContext) -> ListSource {
        if self.is_read_by_office(ctx) { ListSource::Township } else { ListSource::Village }
    }
}

async fn change_list(
    ctx: &RequestContext,
    (id, role): (MonthEndId, Option<StaffRole>),
    (form, verb): (&FormState, AuditVerb),
    change: impl Fn(AgencyList, Day) -> Result<AgencyList> + Send + 'static,
) -> Result<Response> {
    let rules = ctx.app.rules(ctx.county.id).await?;
    let zh = ctx.app.locale(Lang::Zh);
    let seen = form.value("list").to_owned();

    idempotent_write(ctx, role, form, move |uow| {
        let end: MonthEnd = uow.get(id)?;
        end.check_takes_list(&uow.get(end.cashbook)?, uow.today).refuse()?;

        let list = end.get_seen_list(month_end::load_opening(uow.tx, &end)?, &seen).refuse()?;
        let list = change(list, uow.today)?;
        save_list(uow, &rules, &zh, (end, verb), list)?;
        Ok(month_end_href(id))
    })
    .await
}

pub(super) async fn confirm_totals(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (found, role) = load_workings(&ctx, &id).await?;

    let [went, closing] = ["went", "closing"].map(|name| Fen::parse_yuan(form.value(name)));
    let confirm = move |list: AgencyList, today| Ok(list.confirm(went, closing, today)?);
    let written = change_list(&ctx, (found.end.id, role), (&form, AuditVerb::Confirm), confirm).await;

    form.respond_or_redisplay_form(written, "closing", &ctx, async |form| Ok(build_month_page(&ctx, &found, form)))
        .await
}
