//! The page of a project's final accounts, and the printable sheet for posting.

use crate::build::comparison::{
    BudgetLineQuantity, ComparisonTableView, PlannedVersusActualLine, build_comparison_table, planned_line_quantity,
};
use app::build::final_account::describe_surplus_or_deficit;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::closing::ProjectClosingRefusal;
use civic::build::final_account::{FinalAccount, FinalAccountState, FinalAccountStep, IncomeLine};
use civic::build::project::{BudgetResourceKind, FundingSourceKind, ProjectStep};
use civic::cash::levy::LevyTotals;
use civic::decide::objection::{Objection, ObjectionState, ObjectionTarget};
use civic::id::{FinalAccountId, ProjectId};
use civic::money::Fen;
use civic::people::standing::Action;
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use pdf::document::{DocumentPart, PrintableDocument};
use store::build::final_account;
use store::cash::levy;
use store::decide::objection;
use web::parts::objection::{ObjectionView, build_objection_views, format_objection_confirmation};
use web::parts::place::format_letterhead;
use web::parts::project::{ProjectData, load_project_data, parse_project_id};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, render_pdf, wants_pdf};

/// The localised name of an income source.
pub fn income_label(row: &IncomeLine, w: &Locale) -> String {
    match &row.whose {
        Some(whose) => w.t2("project-source-of", "kind", w.enum_label(row.kind), "whose", whose),
        None => w.enum_label(row.kind),
    }
}

/// A levy's line leaves the surplus out, so it shows how it follows from the receipts on the levy's page.
pub(super) fn describe_income_origin(row: &IncomeLine, levy: &LevyTotals, w: &Locale) -> Option<String> {
    let surplus = levy.returned.plus(levy.left_to_village);
    // An account that was written before the surplus left has another figure.
    if row.kind != FundingSourceKind::Levy || row.amount != Some(levy.paid) || surplus == Fen::default() {
        return row.from_books.then(|| w.t("final-account-from-books"));
    }

    let name_sum = |key: &str, sum: Fen| {
        if sum > Fen::default() { w.t1(key, "money", w.format_money(&sum)) } else { String::new() }
    };
    Some(w.join_list(&[
        &name_sum("final-account-levy-came", levy.paid.plus(surplus)),
        &name_sum("final-account-levy-returned", levy.returned),
        &name_sum("final-account-levy-to-village", levy.left_to_village),
    ]))
}

/// The localised name of a spending line.
pub(super) fn spending_label(name: &str, w: &Locale) -> String {
    if name == civic::build::spending::OTHER_SPENDING_LINE_NAME {
        w.t("final-account-unassigned")
    } else {
        name.to_owned()
    }
}

/// Describes how the project's leftover money is used, and the givers' consent to that use.
fn describe_surplus_use(one: &FinalAccount, w: &Locale) -> Option<String> {
    let givers = one.givers.as_ref().map(|text| w.t1("final-account-givers-say", "text", text));
    [one.returns_rest().then(|| w.t("rest-goes-back")), one.rest_use.clone(), givers]
        .into_iter()
        .flatten()
        .reduce(|first, second| format!("{first}\n{second}"))
}

struct FinalAccountView {
    id: String,
    state: String,
    when: Option<String>,
    gaps: Vec<String>,
    tables: Vec<ComparisonTableView>,
    rest: String,
    rest_use: Option<String>,
    resolution: Option<String>,
    opinion: Option<String>,
    print: String,
    judge: Option<String>,
    /// URL of the objection form, and the sentence about its deadline.
    object: Option<(String, String)>,
    object_for: Option<String>,
    objections: Vec<ObjectionView>,
    answers: Option<String>,
}

/// Builds the income and spending tables for money, work and things. The three are never added together.
fn build_comparison_tables(one: &FinalAccount, levy: &LevyTotals, w: &Locale) -> Vec<ComparisonTableView> {
    let income = |cover: BudgetResourceKind| {
        let own = one.income.iter().filter(move |row| row.kind.provided_resource_kind() == cover);
        own.map(|row| PlannedVersusActualLine {
            name: income_label(row, w),
            under: describe_income_origin(row, levy, w),
            planned: BudgetLineQuantity { quantity: None, amount: row.planned, days: row.planned_days },
            actual: BudgetLineQuantity { quantity: row.things.as_ref(), amount: row.amount, days: row.days },
        })
        .collect::<Vec<_>>()
    };
    let spent = |cover: BudgetResourceKind| {
        let own = one.lines.iter().filter(move |line| line.planned.cover == cover);
        own.map(|line| PlannedVersusActualLine {
            name: spending_label(&line.planned.name, w),
            under: line.voucher.as_ref().map(|n| w.t1("final-account-voucher-n", "n", n)),
            planned: planned_line_quantity(&line.planned),
            actual: BudgetLineQuantity { quantity: line.quantity.as_ref(), amount: line.amount, days: line.days },
        })
        .collect::<Vec<_>>()
    };
    let (came, went) = (w.t("final-account-income"), w.t("final-account-spent"));
    BudgetResourceKind::ALL
        .iter()
        .flat_map(|&cover| {
            [
                build_comparison_table(w, cover, Some(&came), &income(cover)),
                build_comparison_table(w, cover, Some(&went), &spent(cover)),
            ]
        })
        .flatten()
        .collect()
}

fn describe_public_notice_period(one: &FinalAccount, w: &Locale, today: Day) -> Option<String> {
    let (from, until) = one.posted_on.zip(one.posted_until)?;
    let key = if today <= until { "final-account-hangs" } else { "final-account-hung" };
    Some(w.t2(key, "from", w.format_day(&from, &today), "until", w.format_last_day(&from, &until, &today)))
}

#[derive(Template)]
#[template(path = "build/final_account/show.html")]
struct FinalAccountsPage {
    layout: PageLayout,
    form: FormState,
    note: Option<String>,
    here: String,
    title: String,
    project: String,
    list: Vec<FinalAccountView>,
    /// The government awards whose amount the latest final account changes, each as a sentence and a URL.
    awards: Vec<(String, String)>,
    enter: Option<String>,
    returns_rest: bool,
    open: bool,
}

/// Whether the current user may see the final account. An unchecked one is visible only to the staff concerned.
fn is_visible_to_current_user(ctx: &RequestContext, one: &FinalAccount, loaded: &ProjectData) -> bool {
    let posts = [Action::KeepAccount, Action::CheckAccount, Action::DecideAward];
    one.state != FinalAccountState::Entered || posts.iter().any(|action| ctx.is_allowed(*action, &loaded.place_path()))
}

pub(super) async fn render_final_accounts(
    ctx: &RequestContext,
    id: ProjectId,
    form: FormState,
    asked: &FormState,
) -> Result<Response> {
    let (loaded, list, objections, gaps, levy) = ctx
        .read_transaction(move |tx| {
            let (loaded, list) = (load_project_data(tx, id)?, final_account::list_by_project(tx, id)?);
            let all = objection::list_by_project_final_accounts(tx, id)?;
            let own = |one: &FinalAccount| {
                all.iter()
                    .filter(|o| o.against == ObjectionTarget::FinalAccount(one.id))
                    .cloned()
                    .collect::<Vec<Objection>>()
            };
            let objections: Vec<Vec<Objection>> = list.iter().map(own).collect();
            let gaps = list
                .iter()
                .map(|one| final_account::list_mismatches_with_books(tx, one, &loaded.project))
                .collect::<store::Result<Vec<_>>>()?;
            Ok((loaded, list, objections, gaps, levy::sum_by_project(tx, id)?))
        })
        .await?;
    let (w, today, path) = (ctx.locale(), ctx.today, loaded.place_path());
    if let Some(file) = ExportFormat::from_query(asked) {
        let editions = (1_i64..).zip(&list).filter(|(_, one)| is_visible_to_current_user(ctx, one, &loaded));
        let rows: Vec<_> = editions.flat_map(|(n, one)| super::export::build_rows(one, n, &levy, &w)).collect();
        return export_list(&w, file, "final-account", super::export::COLUMN_HEADER_KEYS, rows).await;
    }
    let checker = ctx.account().ok().filter(|_| ctx.is_allowed(Action::CheckAccount, &path));
    let (records, handles) =
        (ctx.is_allowed(Action::RecordObjection, &path), ctx.is_allowed(Action::AnswerObjection, &path));
    let view =
        |(one, (objections, gaps)): (&FinalAccount, (&Vec<Objection>, &Vec<ProjectClosingRefusal>))| FinalAccountView {
            gaps: gaps.iter().map(|gap| w.refusal_message(gap, &today)).collect(),
            id: format!("a-{}", one.id),
            state: w.enum_label(one.state),
            when: describe_public_notice_period(one, &w, today),
            tables: build_comparison_tables(one, &levy, &w),
            rest: describe_surplus_or_deficit(one, &w),
            rest_use: describe_surplus_use(one, &w),
            resolution: one.resolution.map(|id| format!("/r/{id}")),
            opinion: one.opinion.clone(),
            print: format!("/final-accounts/{}/print", one.id),
            judge: checker
                .filter(|by| one.check_reviewable_by(*by).is_ok())
                .map(|_| format!("/final-accounts/{}", one.id)),
            object: one
                .objection_period()
                .filter(|hanging| one.allows(FinalAccountStep::Object) && hanging.accepts_objections_on(today))
                .map(|hanging| {
                    let until = w.t1("posting-object-until", "day", w.format_day(&hanging.until, &today));
                    (format!("/final-accounts/{}/object", one.id), until)
                }),
            object_for: one
                .objection_period()
                .filter(|_| records)
                .map(|_| format!("/final-accounts/{}/object-for", one.id)),
            objections: build_objection_views(objections, &w, today, handles),
            answers: objections
                .iter()
                .any(|one| one.state == ObjectionState::Answered)
                .then(|| format!("/final-accounts/{}/answers", one.id)),
        };
    let again = !form.errors().is_empty();
    let waits = list.iter().any(|one| one.allows(FinalAccountStep::CheckOrRefuse));
    let ready = loaded.list_steps(ctx).contains(&ProjectStep::Account) && !waits;
    let counts =
        |one: &&FinalAccount| one.state != FinalAccountState::Refused && is_visible_to_current_user(ctx, one, &loaded);
    let awards = match list.iter().rfind(counts) {
        Some(latest) => crate::build::award::describe_award_changes(ctx, latest).await?,
        None => Vec::new(),
    };
    let page = FinalAccountsPage {
        returns_rest: loaded.project.has_ended() && ctx.is_allowed(Action::KeepCash, &path),
        awards,
        title: w.format_title(&loaded.project),
        project: format!("/projects/{id}"),
        here: format!("/projects/{id}/account"),
        note: objections.iter().find_map(|own| format_objection_confirmation(asked, own, &w, today)),
        list: list
            .iter()
            .zip(objections.iter().zip(&gaps))
            .rev()
            .filter(|(one, _)| is_visible_to_current_user(ctx, one, &loaded))
            .map(view)
            .collect(),
        enter: ready.then(|| format!("/projects/{id}/account/new")),
        open: form.error_for("opinion").is_some(),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_matter(&loaded.matter),
    };
    if again { Page(page).render_unprocessable() } else { Page(page).render_ok() }
}

pub(super) async fn list_final_accounts(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let id = parse_project_id(&id)?;
    let loaded = ctx.read_transaction(move |tx| load_project_data(tx, id)).await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let form = FormState::empty(&ctx.app);
    render_final_accounts(&ctx, id, form, &asked).await
}

/// Loads the final account with the id from the URL, and its project. The caller must authorise the request.
pub(super) async fn load_final_account_with_project(
    ctx: &RequestContext,
    id: &str,
) -> Result<(FinalAccount, ProjectData)> {
    let id = FinalAccountId::parse(id).ok_or(Error::NotFound)?;
    ctx.read_transaction(move |tx| {
        let one = tx.get(id)?;
        let loaded = load_project_data(tx, one.project)?;
        Ok((one, loaded))
    })
    .await
}

#[derive(Template)]
#[template(path = "build/final_account/print.html")]
struct FinalAccountPrintPage {
    layout: PageLayout,
    back: String,
    organ: String,
    title: String,
    number: String,
    state: String,
    when: Option<String>,
    gaps: Vec<String>,
    tables: Vec<ComparisonTableView>,
    rest: String,
    rest_use: Option<String>,
    opinion: Option<String>,
    /// The instructions and deadline for objections.
    object: Vec<String>,
    signs: Vec<String>,
}

impl FinalAccountPrintPage {
    fn to_printable_sheet(&self) -> PrintableDocument {
        let t = |key: &str| self.layout.t(key);
        let head = [self.number.as_str(), &self.state, self.when.as_deref().unwrap_or_default()];
        let mut parts = vec![DocumentPart::bold_paragraph(self.layout.w.join_list(&head))];
        parts.extend(self.gaps.iter().map(DocumentPart::bold_paragraph));
        parts.extend(self.tables.iter().map(|one| one.to_printable_part(&self.layout.w)));
        parts.push(DocumentPart::paragraph(t("project-three-apart")));
        parts.push(DocumentPart::bold_paragraph(&self.rest));
        parts.extend(self.rest_use.clone().map(DocumentPart::paragraph));
        parts.extend(
            self.opinion.clone().map(|text| DocumentPart::labelled_values([(t("final-account-opinion"), text)])),
        );
        parts.extend(self.object.iter().map(DocumentPart::paragraph));
        parts.push(DocumentPart::Signs { words: self.signs.clone() });
        let title = t("final-account-sheet");
        PrintableDocument {
            name: format!("{title} {}", self.number),
            organ: self.organ.clone(),
            title,
            about: vec![self.title.clone()],
            parts,
            ..PrintableDocument::default()
        }
    }
}

/// Builds the sheet's footer with the deadline and instructions for objections.
fn describe_how_to_object(w: &Locale, until: String) -> Vec<String> {
    let ways = w.join_list(&[&w.t("sheet-object-said"), &w.t("sheet-object-paper")]);
    vec![w.t1("sheet-object", "day", until), ways]
}

/// Prints a final account as an A4 sheet for the notice board.
pub(super) async fn print_final_account(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (one, loaded) = load_final_account_with_project(&ctx, &id).await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    if !is_visible_to_current_user(&ctx, &one, &loaded) {
        return Err(Error::NotFound);
    }
    let (account, project) = (one.clone(), loaded.project.clone());
    let read = ctx.read_transaction(move |tx| {
        Ok((final_account::list_mismatches_with_books(tx, &account, &project)?, levy::sum_by_project(tx, project.id)?))
    });
    let (gaps, levy) = read.await?;

    let w = ctx.locale();
    let page = FinalAccountPrintPage {
        gaps: gaps.iter().map(|gap| w.refusal_message(gap, &ctx.today)).collect(),
        back: format!("/projects/{}/account", one.project),
        organ: format_letterhead(&loaded.ancestors),
        title: w.format_title(&loaded.project),
        number: loaded.matter_number(),
        state: w.enum_label(one.state),
        when: one.posted_on.zip(one.posted_until).map(|(from, until)| {
            w.t2("final-account-hangs", "from", w.format_full_day(&from), "until", w.format_full_day(&until))
        }),
        tables: build_comparison_tables(&one, &levy, &w),
        rest: describe_surplus_or_deficit(&one, &w),
        rest_use: describe_surplus_use(&one, &w),
        opinion: one.opinion.clone(),
        object: one
            .objection_period()
            .map(|hanging| describe_how_to_object(&w, w.format_full_day(&hanging.until)))
            .unwrap_or_default(),
        signs: ["final-account-sign-writer", "acceptance-sign-committee", "final-account-sign-supervision"]
            .map(|key| w.t(key))
            .to_vec(),
        layout: PageLayout::new(&ctx).with_print_style("sheet"),
    };
    if wants_pdf(&asked) {
        render_pdf(&ctx, "final-account", page.to_printable_sheet()).await
    } else {
        Page(page).render_ok()
    }
}
