//! The forms of a month on paper: the agency's list, the township's confirmation, and the clerk's ties.

mod view;

pub(super) use view::{AgencyData, AgencyView};

use super::page::{build_month_page, load_workings};
use super::{MonthEndData, load_authorised_month, month_end_href};
use accounting::month_end::MonthEnd;
use app::cash::month_end::agency::{TieChoice, save_list};
use app::cash::names::month_name;
use app::{Lang, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::agency_list::{AgencyLine, AgencyList, Tie};
use civic::cash::bill::BILL_LINE_CHARS_MAX;
use civic::cash::movement::validate_public_text_line;
use civic::id::MonthEndId;
use civic::money::Fen;
use civic::people::standing::{Action, StaffRole};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use importers::ledger::agency_list::{AGENCY_COLUMNS, read_journal};
use store::cash::month_end;
use web::parts::import_upload::{ImportPageConfig, parse_upload};
use web::{FormState, RequestContext, idempotent_write, read_table_upload, redirect_see_other};

impl<T> MonthEndData<T> {
    fn is_read_by_office(&self, ctx: &RequestContext) -> bool {
        ctx.is_allowed(Action::OverseeCash, &self.loaded.place_and_ancestor_ids())
    }

    fn build_upload_pages(&self, w: &Locale) -> ImportPageConfig<'_> {
        let title = w.join_list(&[&self.loaded.name(w), &month_name(w, self.end.month)]);
        let words = ["agency-upload", "agency-upload-text", "agency-upload-hint"];

        ImportPageConfig::new(words, (month_end_href(self.end.id), title), &self.loaded.ancestors)
    }
}

pub(super) async fn show_upload_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (found, _) = load_authorised_month(&ctx, &id, |_, _| Ok(())).await?;
    if found.end.check_may_upload(&found.loaded.book, found.is_read_by_office(&ctx), ctx.today).is_err() {
        return Ok(redirect_see_other(&month_end_href(found.end.id)));
    }

    found.build_upload_pages(&ctx.locale()).show_form(&ctx, FormState::empty(&ctx.app))
}

/// Needs no preview: the month's page shows the list, and another upload replaces it.
pub(super) async fn upload_list(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (found, role) = load_authorised_month(&ctx, &id, |_, _| Ok(())).await?;
    let pages = found.build_upload_pages(&ctx.locale());
    let year = found.end.month.year();

    let text = read_table_upload(&ctx, &mut form, AGENCY_COLUMNS).await?;
    let journal =
        match parse_upload(&ctx, text, AGENCY_COLUMNS, move |table, words| read_journal(table, words, year)).await? {
            Ok(journal) => journal,
            Err(faults) => return pages.show_errors(&ctx, form, faults),
        };

    let id = found.end.id;
    let is_office = found.is_read_by_office(&ctx);
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let end = uow.get(id)?;
        let book = uow.get(end.cashbook)?;
        end.check_may_upload(&book, is_office, uow.today).refuse()?;

        let list =
            AgencyList::cut_from_journal(journal.opening, journal.lines.clone(), book.first_open_day()).refuse()?;
        let opening = month_end::load_opening(uow.tx, &end)?;
        uow.update(&end.with_uploaded_list(list, opening, is_office, uow.today), AuditVerb::Import)?;
        Ok(month_end_href(id))
    })
    .await;
    crate::export::respond_or_show_errors(written, pages, &ctx, form)
}

async fn change_list(
    ctx: &RequestContext,
    (id, role): (MonthEndId, Option<StaffRole>),
    form: &FormState,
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
        save_list(uow, &rules, &zh, end, list)?;
        Ok(month_end_href(id))
    })
    .await
}

pub(super) async fn confirm_totals(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (found, role) = load_workings(&ctx, &id).await?;

    let [went, closing] = ["went", "closing"].map(|name| Fen::parse_yuan(form.value(name)));
    let confirm = move |list: AgencyList, today| Ok(list.confirm(went, closing, today)?);
    let written = change_list(&ctx, (found.end.id, role), &form, confirm).await;

    form.respond_or_redisplay_form(written, "closing", &ctx, async |form| Ok(build_month_page(&ctx, &found, form)))
        .await
}

/// A field that the form lacks leaves its part of the line as it is.
fn parse_line(
    ctx: &RequestContext,
    form: &mut FormState,
    n: usize,
    line: &AgencyLine,
    choices: &[TieChoice],
) -> AgencyLine {
    let [item_field, tie_field, words_field] = ["item", "tie", "words"].map(|name| format!("{name}-{n}"));
    let item = line.list_categories().into_iter().find(|item| form.has_value(&item_field, item.as_str()));
    let item = item.unwrap_or(line.item);

    let tie = Tie::parse(form.value(&tie_field));
    let can_be_tied = line.can_be_tied() && !item.has_own_list();
    if tie.is_some_and(|tie| !can_be_tied || choices.iter().all(|choice| choice.tie != tie)) {
        form.add_error(&tie_field, ctx.locale().t("agency-tie-unfit"));
    }

    let public_words = match form.value(&words_field).trim() {
        typed if typed.is_empty() || item.is_public_as_sum() => Ok(String::new()),
        typed => validate_public_text_line(typed, BILL_LINE_CHARS_MAX, "words"),
    };
    let public_words = public_words.unwrap_or_else(|refusal| {
        form.add_error(&words_field, ctx.locale().refusal_message(&refusal, &ctx.today));
        String::new()
    });

    AgencyLine { item, tie, public_words, ..line.clone() }
}

pub(super) async fn tie_lines(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (found, role) = load_workings(&ctx, &id).await?;
    let choices = found.compared.agency.as_ref().map(|data| data.choices.as_slice()).unwrap_or_default();
    let listed = found.end.agency.iter().flat_map(|list| &list.lines);

    let lines: Vec<AgencyLine> =
        (1..).zip(listed).map(|(n, line)| parse_line(&ctx, &mut form, n, line, choices)).collect();
    if !form.is_valid() {
        return build_month_page(&ctx, &found, form).render_unprocessable();
    }

    let loaded = found.end.agency.as_ref().map(AgencyList::fingerprint);
    let tie = move |list: AgencyList, today| match loaded {
        Some(ref loaded) if *loaded == list.fingerprint() => {
            Ok(AgencyList { lines: lines.clone(), tied_on: Some(today), ..list })
        }
        _ => Err(civic::cash::agency_list::AgencyListRefusal::Changed).refuse(),
    };
    let written = change_list(&ctx, (found.end.id, role), &form, tie).await;

    form.respond_or_redisplay_form(written, "list", &ctx, async |form| Ok(build_month_page(&ctx, &found, form))).await
}
