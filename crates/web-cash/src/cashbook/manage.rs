//! The settings page of a cash book: its cash and bank accounts, its reporter (报账员, the village's bookkeeping
//! clerk), and adding older projects.

use super::open::{list_eligible_reporters, parse_reporter_field};
use app::cash::load::CashbookWithPlace;
use app::cash::names::{account_display_name, cashbook_href};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::{Project, ProjectState};
use civic::cash::CashRefusal;
use civic::cash::cashbook::Cashbook;
use civic::cash::till::{self as law, CashOrBankKind};
use civic::id::{ProjectId, TillId};
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::build::project;
use store::cash::{balance, cashbook, purse, till};
use store::{Tx, UnitOfWork};
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// The maximum number of projects loaded for one village.
const VILLAGE_PROJECTS_MAX: u32 = 200;

/// The running projects of the village that are in no book.
pub(crate) fn list_projects_without_cashbook(tx: &mut Tx<'_>, book: &Cashbook) -> Result<Vec<Project>> {
    let (books, mut inside) = (cashbook::list_by_village(tx, book.village)?, Vec::new());
    for one in &books {
        inside.extend(purse::list_by_book(tx, one.id)?.iter().filter_map(|named| named.purse.earmark.project()));
    }
    let planned = project::list_by_place(tx, book.village, None, None, None, VILLAGE_PROJECTS_MAX)?;
    let planned = planned
        .into_iter()
        .map(|row| row.project)
        .filter(|one| matches!(one.state, ProjectState::Planned | ProjectState::Building | ProjectState::Built));
    Ok(planned
        .filter(|one| !inside.contains(&one.id) && !books.iter().any(|book| book.was_created_before_project(one)))
        .collect())
}

struct TillView {
    id: String,
    name: String,
    text: String,
    closes: bool,
}

#[derive(Template)]
#[template(path = "cash/cashbook/keep.html")]
struct SettingsPage {
    v: PageLayout,
    f: FormState,
    name: String,
    book: String,
    tills: Vec<TillView>,
    kinds: Vec<(String, String)>,
    reporters: Vec<(String, String)>,
    projects: Vec<(String, String)>,
    /// URL of the form that opens the village's second cash book (the committee's or the collective's).
    other: Option<String>,
    done: bool,
}

async fn build_settings_page(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    f: FormState,
    done: bool,
) -> Result<Page<SettingsPage>> {
    let (book, today, w) = (loaded.book.clone(), ctx.today, ctx.locale());
    let (tills, balances, reporters, projects, books) = ctx
        .read_transaction(move |tx| {
            let (tills, balances) = (till::list_by_book(tx, book.id)?, balance::load_current_balances(tx, book.id)?);
            let books = cashbook::list_by_village(tx, book.village)?.len();
            Ok((
                tills,
                balances,
                list_eligible_reporters(tx, book.village, today)?,
                list_projects_without_cashbook(tx, &book)?,
                books,
            ))
        })
        .await?;
    let view = |one: &law::Till| TillView {
        id: one.id.to_string(),
        name: account_display_name(&w, one),
        text: match one.closed_on {
            Some(day) => w.t1("cash-till-closed-on", "day", w.format_day(&day, &today)),
            None => w.join_list(&[&w.enum_label(one.kind), &w.format_money(&balances.account_balance(one.id))]),
        },
        closes: one.close(balances.account_balance(one.id), &tills, today).is_ok(),
    };
    Ok(Page(SettingsPage {
        // A submitted `reporter` value takes precedence over this default.
        f: f.with_value("reporter", loaded.book.reporter.to_string()),
        name: loaded.name(&w),
        book: cashbook_href(loaded.book.id),
        tills: tills.iter().map(view).collect(),
        kinds: CashOrBankKind::ALL.iter().map(|kind| (kind.as_str().to_owned(), w.enum_label(*kind))).collect(),
        reporters,
        projects: projects.into_iter().map(|one| (one.id.to_string(), one.plan.title)).collect(),
        other: loaded.line.first().filter(|_| books < 2).map(|own| format!("/p/{}/cashbook", own.code)),
        done,
        v: PageLayout::for_place(ctx, &loaded.line),
    }))
}

pub(super) async fn show_settings(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    build_settings_page(&ctx, &loaded, FormState::empty(&ctx.app), asked.has_value("done", "1")).await?.render_ok()
}

type SettingsChangeFn = fn(&mut UnitOfWork<'_, '_>, &Cashbook, &FormState) -> Result<()>;

async fn apply_settings_change(
    ctx: RequestContext,
    id: &str,
    f: FormState,
    fallback: &str,
    change: SettingsChangeFn,
) -> Result<Response> {
    let (loaded, post) = load_authorised_cashbook(&ctx, id).await?;
    let (id, typed) = (loaded.book.id, f.clone());
    let written = idempotent_write(&ctx, post, &f, move |uow| {
        let book = uow.get(id)?;
        change(uow, &book, &typed)?;
        Ok(format!("{}/keep?done=1", cashbook_href(id)))
    })
    .await;
    f.respond_or_redisplay_form(written, fallback, &ctx, |f| build_settings_page(&ctx, &loaded, f, false)).await
}

/// Adds a bank account or a cash box.
pub(super) async fn add_till(ctx: RequestContext, Path(id): Path<String>, f: FormState) -> Result<Response> {
    apply_settings_change(ctx, &id, f, "name", |uow, book, f| {
        let kind = CashOrBankKind::parse(f.value("kind")).ok_or(CashRefusal::Choose { field: "kind" }).refuse()?;
        let others = till::list_by_book(uow.tx, book.id)?;
        let made =
            law::open_till((uow.new_id(), book.id), kind, (f.value("name"), f.value("digits")), &others).refuse()?;
        Ok(uow.insert(&made, AuditVerb::Create)?)
    })
    .await
}

/// Closes a cash or bank account that holds no money.
pub(super) async fn close_till(ctx: RequestContext, Path(id): Path<String>, f: FormState) -> Result<Response> {
    apply_settings_change(ctx, &id, f, "till", |uow, book, f| {
        let (all, id) = (till::list_by_book(uow.tx, book.id)?, TillId::parse(f.value("till")));
        let one = all.iter().find(|one| Some(one.id) == id).ok_or(CashRefusal::Foreign).refuse()?;
        let closed = one
            .close(balance::load_current_balances(uow.tx, book.id)?.account_balance(one.id), &all, uow.today)
            .refuse()?;
        uow.update(&closed, AuditVerb::End)?;
        Ok(())
    })
    .await
}

pub(super) async fn set_reporter(ctx: RequestContext, Path(id): Path<String>, f: FormState) -> Result<Response> {
    apply_settings_change(ctx, &id, f, "reporter", |uow, book, f| {
        let reporter = parse_reporter_field(uow.tx, book.village, uow.today, f)?;
        uow.update(&Cashbook { reporter, ..book.clone() }, AuditVerb::Change)?;
        Ok(())
    })
    .await
}

/// Adds an older project to the book.
pub(super) async fn add_project_to_cashbook(
    ctx: RequestContext,
    Path(id): Path<String>,
    f: FormState,
) -> Result<Response> {
    apply_settings_change(ctx, &id, f, "project", |uow, book, f| {
        let id = ProjectId::parse(f.value("project"));
        let found = list_projects_without_cashbook(uow.tx, book)?.into_iter().find(|one| Some(one.id) == id);
        // The list has no budgets.
        let one = uow.get(found.ok_or(CashRefusal::TakenIn).refuse()?.id)?;
        let typed = if one.begun_on.is_none() && f.value("amount").trim().is_empty() { "0" } else { f.value("amount") };
        let spent = Fen::parse_yuan(typed)
            .filter(|sum| *sum <= one.begun_on.map_or(Fen::default(), |_| one.budget.total_money()));
        cashbook::add_begun_project_to_book(
            uow,
            book,
            &one,
            spent.ok_or_else(|| Error::invalid("cash-take-in-amount", Some("amount")))?,
            f.has_value("apart", "1"),
        )?
        .map_err(|refusal| match refusal {
            CashRefusal::PurseShort { .. } | CashRefusal::CellShort { .. } => {
                Error::refused(&CashRefusal::NotInOpening)
            }
            other => Error::refused(&other),
        })
    })
    .await
}
