//! The public page of a facility's upkeep.

use crate::manage::facility::load_authorised_facility;
use app::list_limits::truncate_to_page;
use app::{Locale, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::movement::Movement;
use civic::manage::facility::FacilityStep;
use civic::manage::inspection_plan::InspectionPlan;
use civic::manage::upkeep_account::YearlyUpkeepStatement;
use civic::manage::work_order::{WorkOrder, WorkOrderState, WorkOrderStep};
use civic::money::Fen;
use civic::people::standing::Action;
use civic::steps::Steps;
use civic::time::Day;
use store::RowWithExtraColumn;
use store::manage::{inspection_plan, upkeep_account, work_order};
use web::parts::matrix_permissions;
use web::parts::upkeep::{AccountingYear, ENDED_WORK_ORDERS_MAX};
use web::{ExportFormat, FormState, ListItemLinkView, Page, PageLayout, RequestContext, export_list, query_row_limit};

/// A list item for an inspection plan line or a work order.
pub(super) struct UpkeepItemView {
    pub(super) id: String,
    pub(super) what: String,
    pub(super) facts: String,
    /// The text for the days left or overdue, and whether the item is overdue.
    pub(super) left: Option<(String, bool)>,
    pub(super) notes: Vec<String>,
    /// URL of the page on which the maintainer handles this item, and the label of its button.
    pub(super) handle: Option<(String, String)>,
}

fn describe_days_left(due: Day, w: &Locale, today: Day) -> (String, bool) {
    (w.format_days_left(today.days_until(due)), due < today)
}

pub(super) fn build_inspection_plan_view(one: &InspectionPlan, w: &Locale, today: Day) -> UpkeepItemView {
    let said =
        |key: &str, day: Option<Day>| day.map(|day| w.t1(key, "day", w.format_day(&day, &today))).unwrap_or_default();
    UpkeepItemView {
        id: format!("plan-{}", one.id),
        what: one.what.clone(),
        facts: w.join_list(&[
            &one.doer,
            &w.enum_label(one.interval),
            &said("inspection-plan-last", one.last_on),
            &said("inspection-plan-next", one.due_on),
        ]),
        left: one.due_on.map(|due| describe_days_left(due, w, today)),
        notes: Vec::new(),
        handle: None,
    }
}

pub(super) fn build_work_order_view(one: &WorkOrder, w: &Locale, today: Day) -> UpkeepItemView {
    let when = match one.ended_on {
        Some(day) => w.join_list(&[&w.format_day(&day, &today), &w.enum_label(one.state)]),
        None => w.t1("milestone-due", "day", w.format_day(&one.due_on, &today)),
    };
    let cost = one.cost.map(|cost| w.t1("work-order-cost-is", "money", w.format_money(&cost))).unwrap_or_default();
    UpkeepItemView {
        id: format!("order-{}", one.id),
        what: one.what.clone(),
        facts: w.join_list(&[&one.doer, &when, &cost]),
        left: (one.state == WorkOrderState::Open).then(|| describe_days_left(one.due_on, w, today)),
        notes: one.result.iter().cloned().collect(),
        handle: None,
    }
}

fn build_upkeep_account_rows(account: &YearlyUpkeepStatement, w: &Locale) -> Vec<(String, String)> {
    let rows = [
        ("upkeep-carried", account.carried),
        ("upkeep-came", account.came),
        ("upkeep-spent", account.spent),
        ("upkeep-left", account.left),
    ];
    let elsewhere =
        (account.spent_elsewhere != Fen::default()).then_some(("upkeep-spent-elsewhere", account.spent_elsewhere));
    rows.into_iter().chain(elsewhere).map(|(key, amount)| (w.t(key), w.format_money(&amount))).collect()
}

fn build_transaction_list_item(one: &Movement, to_upkeep: bool, w: &Locale, today: Day) -> ListItemLinkView {
    let (name, way) = match (one.from, one.to) {
        (None, _) => (app::cash::names::movement_title(w, one), "upkeep-in"),
        (_, None) => (app::cash::names::movement_title(w, one), "upkeep-out"),
        _ if to_upkeep => (w.t("upkeep-money-aside"), "upkeep-in"),
        _ => (w.t("upkeep-moved"), "upkeep-moved-amount"),
    };
    ListItemLinkView {
        href: web::parts::cashbook::fund_movement_href(one.id),
        name,
        text: w.join_list(&[&w.format_day(&one.day, &today), &w.t1(way, "money", w.format_money(&one.amount))]),
    }
}

#[derive(Template)]
#[template(path = "manage/upkeep/upkeep.html")]
struct UpkeepPage {
    layout: PageLayout,
    about: String,
    href: String,
    here: String,
    keeps: bool,
    plans: Vec<UpkeepItemView>,
    running: Vec<UpkeepItemView>,
    year: String,
    account: Vec<(String, String)>,
    /// URL of the cash book, if the village keeps one.
    book: Option<String>,
    funds: bool,
    movements: Vec<ListItemLinkView>,
    ended: Vec<UpkeepItemView>,
    cut: Option<String>,
    years: Vec<(String, String)>,
}

pub(super) async fn show_upkeep(ctx: RequestContext, Path(number): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    let (w, today, one, file) = (ctx.locale(), ctx.today, &loaded.facility, ExportFormat::from_query(&asked));
    let (first, last) = (AccountingYear::containing_day(one.entered_on), AccountingYear::containing_day(today));
    let (id, year) = (one.id, AccountingYear::parse(asked.value("year")).unwrap_or(last).max(first).min(last));
    let read = ctx.read_transaction(move |tx| {
        let ended = work_order::list_ended(tx, id, year.day_range(), query_row_limit(file, ENDED_WORK_ORDERS_MAX))?;
        Ok((
            inspection_plan::list_active(tx, id)?,
            work_order::list_open(tx, id)?,
            ended,
            work_order::sum_cost(tx, id, year.day_range())?,
        ))
    });
    let (plans, running, mut ended, cost) = read.await?;
    if let Some(file) = file {
        let head = [
            "list-day",
            "list-what",
            "work-order-doer",
            "list-state",
            "heading-work-order-cost",
            "heading-work-order-result",
        ];
        let rows = ended.into_iter().map(|RowWithExtraColumn(one, _)| {
            cells![one.ended_on, one.what, one.doer, w.enum_label(one.state), one.cost, one.result]
        });
        return export_list(&w, file, "upkeep", head, rows).await;
    }
    let read = ctx.read_transaction(move |tx| {
        let Some((book, account)) = upkeep_account::find_by_facility(tx, id, year.day_range())? else {
            return Ok(None);
        };
        let purse = store::cash::purse::find_fund_by_earmark(tx, book, civic::cash::purse::FundPurpose::Upkeep(id))?
            .map(|purse| purse.id);
        Ok(Some((
            book,
            account,
            purse,
            upkeep_account::list_movements(tx, id, year.day_range(), ENDED_WORK_ORDERS_MAX + 1)?,
        )))
    });
    let mut money = read.await?;
    let more_money = money.as_mut().is_some_and(|(.., movements)| truncate_to_page(movements, ENDED_WORK_ORDERS_MAX));
    let more = truncate_to_page(&mut ended, ENDED_WORK_ORDERS_MAX);
    let gone = !one.allows(FacilityStep::Arrange);
    let keeps = ctx.is_allowed(Action::KeepFacility, &loaded.place_path())
        || matrix_permissions::has_responsibility_role(
            &ctx,
            id.uuid(),
            matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES,
        )
        .await?;
    let handle = |href: String, key: &str| keeps.then(|| (href, w.t(key)));
    let plan = |one: &InspectionPlan| UpkeepItemView {
        handle: handle(format!("/inspection-plans/{}", one.id), "inspection-plan-do"),
        ..build_inspection_plan_view(one, &w, today)
    };
    let order = |one: &WorkOrder| UpkeepItemView {
        handle: handle(format!("/work-orders/{}", one.id), "work-order-handle"),
        ..build_work_order_view(one, &w, today)
    };
    let done = |RowWithExtraColumn(one, back): &RowWithExtraColumn<WorkOrder, bool>| {
        let mut view = build_work_order_view(one, &w, today);
        view.notes.extend(back.then(|| w.t("work-order-back")));
        let billed = money.is_some() && one.allows(WorkOrderStep::Bill);
        view.handle = billed.then(|| (format!("/work-orders/{}", one.id), w.t("work-order-bills")));
        view
    };
    let mut account = Vec::new();
    // Only the current estimate of the yearly cost is stored, so show it for the current year only.
    if let Some(planned) = one.sheet.yearly_cost.filter(|_| year == last) {
        account.push((
            w.t("upkeep-planned"),
            w.join_list(&[&w.format_money(&planned), one.sheet.cost_source.as_deref().unwrap_or_default()]),
        ));
    }
    account.push((w.t("upkeep-orders-cost"), w.format_money(&cost)));
    let mut movements = Vec::new();
    if let Some((_, sums, purse, all)) = &money {
        account.extend(build_upkeep_account_rows(sums, &w));
        let inward =
            |one: &Movement| one.to.map(|cell| cell.purse) == *purse && one.from.map(|cell| cell.purse) != *purse;
        movements.extend(all.iter().map(|one| build_transaction_list_item(one, inward(one), &w, today)));
    }
    let href = loaded.href();
    let other = |n: i16| (format!("{href}/upkeep?year={n}#account"), w.t1("upkeep-year", "year", n.to_string()));
    let near =
        [year.number() - 1, year.number() + 1].into_iter().filter(|n| (first.number()..=last.number()).contains(n));
    let page = UpkeepPage {
        about: loaded.caption(&w),
        here: format!("{href}/upkeep?year={}", year.number()),
        keeps: keeps && !gone,
        plans: plans.iter().filter(|_| !gone).map(plan).collect(),
        running: running.iter().map(order).collect(),
        year: w.t1("upkeep-year", "year", year.number().to_string()),
        account,
        book: money.as_ref().map(|(book, ..)| app::cash::names::cashbook_href(*book)),
        funds: money.is_some() && ctx.is_allowed(Action::KeepCash, &loaded.place_path()),
        movements,
        ended: ended.iter().map(done).collect(),
        cut: (more || more_money).then(|| w.t1("upkeep-cut", "n", ENDED_WORK_ORDERS_MAX)),
        years: near.map(other).collect(),
        href,
        layout: loaded.page_layout(&ctx),
    };
    Page(page).render_ok()
}
