//! The form for a final account, and the supervision committee's approval or rejection.

use super::pages::{
    describe_income_origin, income_label, load_final_account_with_project, render_final_accounts, spending_label,
};
use crate::build::comparison::{BudgetLineQuantity, planned_line_quantity};
use app::build::final_account::describe_rest;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::acceptance::{Acceptance, AcceptanceState};
use civic::build::closing::ProjectClosingRefusal;
use civic::build::final_account::{
    self as law, ConfirmedProjectTotals, FinalAccountForm, SpendingLineForm, build_income_lines,
};
use civic::build::project::{BudgetResourceKind, ProjectState, ProjectStep};
use civic::decide::resolution::Resolution;
use civic::id::ResolutionId;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::build::{acceptance, final_account};

use web::parts::project::{ProjectData, load_project_data, parse_project_id};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// The choice of the field `resolution` that gives a surplus back.
const RETURN_CHOICE: &str = "back";

struct SpendingFormRow {
    name: String,
    planned: String,
    quantity: String,
    amount: String,
    label: String,
    voucher: String,
    /// Whether the budget line has an amount of money or days; gifts in kind have none.
    counts: bool,
    /// Whether the budget line is paid with money, and so has a field for voucher numbers.
    money: bool,
    /// The amount from the cash book, shown instead of an input field.
    booked: Option<String>,
}

struct IncomeFormRow {
    name: String,
    planned: String,
    /// The income amount already recorded in the system, shown instead of an input field.
    came: Option<String>,
    origin: Option<String>,
    field: String,
}

#[derive(Template)]
#[template(path = "build/final_account/new.html")]
pub(super) struct NewFinalAccountPage {
    /// What the tick for the givers' consent leads to.
    consent_note: String,
    number: String,
    has_spent_nothing: bool,
    layout: PageLayout,
    form: FormState,
    about: String,
    title: String,
    back: String,
    action: String,
    unconfirmed: Option<String>,
    income: Vec<IncomeFormRow>,
    lines: Vec<SpendingFormRow>,
    /// Sentences about the cash book's figures; empty if the account is entered by hand.
    cash: Vec<String>,
    /// The surplus or deficit, if the cash book gives every figure.
    rest: Option<String>,
    resolutions: Vec<(String, String)>,
}

pub(super) struct FinalAccountFormData {
    pub(super) loaded: ProjectData,
    pub(super) books: ConfirmedProjectTotals,
    unconfirmed: i64,
    obstacle: Option<ProjectClosingRefusal>,
    passed: Option<Acceptance>,
    resolutions: Vec<Resolution>,
}

pub(super) async fn load_form_data(
    ctx: &RequestContext,
    id: &str,
) -> Result<(FinalAccountFormData, Option<StaffRole>)> {
    let id = parse_project_id(id)?;
    let known = ctx
        .read_transaction(move |tx| {
            let loaded = load_project_data(tx, id)?;
            let books = final_account::load_confirmed_project_totals(tx, id)?;
            let passed = acceptance::list_by_project(tx, id)?
                .into_iter()
                .rev()
                .find(|one| one.state == AcceptanceState::Confirmed && one.passed_on.is_some());
            let resolutions = store::effect::list_valid_resolutions(tx, loaded.matter.id)?;
            Ok(FinalAccountFormData {
                obstacle: store::cash::rest::find_account_obstacle(tx, &loaded.project)?,
                loaded,
                books,
                unconfirmed: final_account::count_unconfirmed_income_entries(tx, id)?,
                passed,
                resolutions,
            })
        })
        .await?;
    let role = ctx.authorise(&known.loaded.place_path(), known.loaded.visibility())?;
    Ok((known, role))
}

pub(super) fn build_form_page(
    ctx: &RequestContext,
    known: &FinalAccountFormData,
    form: FormState,
) -> Page<NewFinalAccountPage> {
    let w = ctx.locale();
    let loaded = &known.loaded;
    let budget = &loaded.project.budget;
    let rows = (1_usize..)
        .zip(build_income_lines(budget, &known.books))
        .map(|(n, row)| {
            let before = BudgetLineQuantity { quantity: None, amount: row.planned, days: row.planned_days };
            let came = BudgetLineQuantity { quantity: row.things.as_ref(), amount: row.amount, days: row.days };
            IncomeFormRow {
                name: income_label(&row, &w),
                planned: w.t1("acceptance-planned-was", "what", before.format_with_unit(&w)),
                came: row.from_books.then(|| came.format_with_unit(&w)),
                origin: describe_income_origin(&row, &known.books.levy, &w)
                    .filter(|_| known.books.cash.is_none() || known.unconfirmed == 0),
                field: format!("income-{n}"),
            }
        })
        .collect();
    let (booked, unassigned) =
        known.books.cash.as_ref().map(|cash| cash.spending_per_budget_line(budget)).unwrap_or_default();
    let mut cash = Vec::new();
    if let Some(spent) = known.books.cash.as_ref().map(|cash| civic::money::sum_amounts([cash.spent, cash.owed])) {
        cash.push(w.t1("final-account-by-cash", "money", w.format_money(&spent)));
        let found = known.passed.as_ref().map(Acceptance::actual_cost).filter(|cost| *cost > spent);
        cash.extend(found.map(|cost| w.t1("final-account-below-acceptance", "money", w.format_money(&cost))));
    }
    if loaded.project.state == ProjectState::Stopped && known.books.cash.is_some() {
        cash.push(w.t("final-account-stopped-hint"));
    }
    cash.extend(unassigned.into_iter().map(|line| {
        w.t2(
            "award-base-is",
            "base",
            spending_label(&line.planned.name, &w),
            "money",
            w.format_money(&line.amount.unwrap_or_default()),
        )
    }));
    let lines = (1_usize..)
        .zip(&budget.lines)
        .map(|(n, line)| SpendingFormRow {
            name: line.name.clone(),
            planned: w.t1("acceptance-planned-was", "what", planned_line_quantity(line).format_with_unit(&w)),
            quantity: format!("quantity-{n}"),
            amount: format!("amount-{n}"),
            label: w.t(if line.cover == BudgetResourceKind::Labour { "acceptance-days" } else { "acceptance-yuan" }),
            voucher: format!("voucher-{n}"),
            counts: line.cover != BudgetResourceKind::Things,
            money: line.cover == BudgetResourceKind::Money,
            booked: booked.get(n - 1).copied().flatten().map(|amount| w.format_money(&amount)),
        })
        .collect();
    let mut resolutions = vec![
        (String::new(), w.t("final-account-no-resolution")),
        (RETURN_CHOICE.to_owned(), w.t("final-account-return-rest")),
    ];
    resolutions.extend(known.resolutions.iter().map(|one| (one.id.to_string(), w.format_title(one))));
    Page(NewFinalAccountPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors)
            .barring_with_reasons("write", describe_obstacle(ctx, known)),
        consent_note: if loaded.project.state == ProjectState::Stopped {
            w.t("final-account-givers-wait")
        } else {
            String::new()
        },
        number: loaded.matter_number(),
        has_spent_nothing: known.books.lacks_spending_of(&loaded.project),
        about: loaded.matter_caption(&w),
        title: w.format_title(&loaded.project),
        back: format!("/projects/{}/account", loaded.project.id),
        action: format!("/projects/{}/account/new", loaded.project.id),
        income: rows,
        unconfirmed: (known.unconfirmed > 0).then(|| w.t1("final-account-confirm-first", "n", known.unconfirmed)),
        lines,
        cash,
        rest: known.books.find_booked_rest(budget).map(|rest| describe_rest(rest, &w)),
        resolutions,
        form,
    })
}

fn describe_obstacle(ctx: &RequestContext, known: &FinalAccountFormData) -> Option<String> {
    let w = ctx.locale();
    let project = &known.loaded.project;
    if !project.allows(ProjectStep::Account) {
        return Some(w.refusal_message(&law::FinalAccountRefusal::Project { state: project.state }, &ctx.today));
    }

    known.obstacle.map(|refusal| w.refusal_message(&refusal, &ctx.today))
}

/// Shows the form, prefilled with the figures of the acceptance.
pub(super) async fn show_final_account_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (known, _) = load_form_data(&ctx, &id).await?;
    let mut form = FormState::empty(&ctx.app);
    for (n, line) in (1_usize..).zip(known.passed.iter().flat_map(|one| &one.lines)) {
        form = form.with_replaced_value(&format!("quantity-{n}"), line.quantity.clone().unwrap_or_default());
        let typed = line.amount.map(|n| n.to_string()).or(line.days.map(|n| n.to_string()));
        form = form.with_replaced_value(&format!("amount-{n}"), typed.unwrap_or_default());
    }
    if let Some(bridged) = known.books.cash.as_ref().map(|cash| cash.bridged).filter(|owed| owed.as_i64() > 0)
        && known.loaded.project.state != ProjectState::Stopped
    {
        let w = ctx.locale();
        form = form.with_replaced_value("rest_use", w.t1("bridge-owed", "money", w.format_money(&bridged)));
    }
    build_form_page(&ctx, &known, form).render_ok()
}

pub(super) async fn create_final_account(
    ctx: RequestContext,
    Path(id): Path<String>,
    f: FormState,
) -> Result<Response> {
    let (known, role) = load_form_data(&ctx, &id).await?;
    let (of, typed) = (known.loaded.project.id, f.clone());
    let chosen = ResolutionId::parse(f.value("resolution"));
    let decided = known.resolutions.iter().find(|one| Some(one.id) == chosen).cloned();
    let written = idempotent_write(&ctx, role, &f, move |uow| {
        let built = uow.get(of)?;
        store::cash::rest::find_account_obstacle(uow.tx, &built)?.map_or(Ok(()), Err).refuse()?;

        let books = final_account::load_confirmed_project_totals(uow.tx, of)?;
        let before = final_account::list_by_project(uow.tx, of)?;
        let value = |name: String| typed.value(&name);
        let rows = build_income_lines(&built.budget, &books).len();
        let form = FinalAccountForm {
            income: (1..=rows).map(|n| value(format!("income-{n}"))).collect(),
            lines: (1..=built.budget.lines.len())
                .map(|n| SpendingLineForm {
                    quantity: value(format!("quantity-{n}")),
                    amount: value(format!("amount-{n}")),
                    voucher: value(format!("voucher-{n}")),
                })
                .collect(),
            rest_use: typed.value("rest_use"),
            returns_rest: typed.has_value("resolution", RETURN_CHOICE),
        };
        let with = (uow.new_id(), uow.actor.account, uow.now);
        let one = law::create_account(&built, &books, &form, decided.as_ref(), &before, with)?;
        let one = one.with_givers_consent(typed.value("givers"), &books).refuse()?;
        one.check_givers_agreed(typed.has_value("givers_agreed", "1")).refuse()?;

        uow.insert(&one, AuditVerb::Create)?;
        uow.touch_matter_last_activity(one.matter)?;
        Ok(format!("/projects/{of}/account#a-{}", one.id))
    })
    .await;
    f.respond_or_redisplay_form(written, "lines", &ctx, async |f| Ok(build_form_page(&ctx, &known, f))).await
}

/// Records the supervision committee's approval of a final account. The account is then posted publicly and replaces
/// any earlier one.
pub(super) async fn approve_final_account(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (one, loaded) = load_final_account_with_project(&ctx, &id).await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let by = (ctx.account()?, role.ok_or(Error::Forbidden)?);
    // Validate the note here. The account stores it in `opinion`, so an error would otherwise appear on the `opinion`
    // field of the rejection form.
    if form.parse_optional_multiline_text("note", law::ACCOUNT_TEXT_CHARS_MAX, &ctx.locale()).is_none() {
        return render_final_accounts(&ctx, one.project, form, &FormState::default()).await;
    }
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (id, of, path, opinion) = (one.id, one.project, loaded.place_path(), form.value("note").to_owned());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let force = rules.rules_in_force_at(&path, uow.today);
        let after = uow.get(id)?.approve_and_publish(by, &opinion, &force, uow.today).refuse()?;
        let built = uow.get(of)?;
        let gaps = final_account::list_mismatches_with_books(uow.tx, &after, &built)?;
        if !gaps.is_empty() {
            return Err(Error::from_refusals(&gaps));
        }
        for replaced in
            final_account::list_by_project(uow.tx, of)?.iter().filter_map(|before| before.mark_replaced().ok())
        {
            uow.update(&replaced, AuditVerb::End)?;
        }
        uow.update(&after, AuditVerb::Certify)?;
        web::parts::award::settle::recalculate_project_claims(uow, &rules, of)?;
        uow.touch_matter_last_activity(after.matter)?;
        Ok(format!("/projects/{of}/account#a-{id}"))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "note", &ctx)? {
        Some(done) => Ok(done),
        None => render_final_accounts(&ctx, of, form, &FormState::default()).await,
    }
}

pub(super) async fn reject_final_account(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (one, loaded) = load_final_account_with_project(&ctx, &id).await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let by = (ctx.account()?, role.ok_or(Error::Forbidden)?);
    let (id, of, reason) = (one.id, one.project, form.value("opinion").to_owned());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let after = uow.get(id)?.reject(by, &reason).refuse()?;
        uow.update(&after, AuditVerb::End)?;
        uow.touch_matter_last_activity(after.matter)?;
        Ok(format!("/projects/{of}/account#a-{id}"))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "opinion", &ctx)? {
        Some(done) => Ok(done),
        None => render_final_accounts(&ctx, of, form, &FormState::default()).await,
    }
}
