//! JSON API for projects and their contributions, construction diary, acceptance inspections, award claims and final
//! accounts.

use super::decide::objections_to_json;
use super::responsibility::responsibility_matrix_url;
use super::{
    PAGE_ITEMS_MAX, api_url, format_day, innermost_place_id, parse_enum_param, parse_query_param,
    read_rows_for_requested_place, render_public_rows_as_json_page, render_unpaged_list,
};
use crate::answer::json_response;
use crate::shape::build::{
    Acceptance, ActualLine, BudgetLine, Claim, Defect, FinalAccount, Gift, Income, Ledgers, Opinion, Payment, Project,
    ProjectLine, Source, WorksNote,
};
use crate::shape::{List, Problem};
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::contribution::{ContributionContent, ContributionKind, ContributionState};
use civic::build::project::{self as law, FundingSource as Found, ProjectState};
use civic::build::workday::Workdays;
use civic::build::works::WorksDiaryNote;
use civic::build::{acceptance as acceptance_law, claim as claim_law, final_account as final_account_law};
use civic::decide::objection::{Objection, ObjectionTarget};
use civic::id::{ContributionId, ProjectId, WorksId};
use civic::money::Fen;
use civic::people::place::find_village;
use civic::people::responsibility::ResponsibilitySubjectKind;
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::build::contribution::{self, ContributionWithDonorName};
use store::build::{acceptance, claim, final_account, project, works};
use store::decide::objection;
use store::people::place;
use web::parts::project::{ProjectData, load_project_data, parse_project_id};
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/projects", Action::ReadPublic, MenuEntry::Record, projects).with_page_caching(),
        Route::get("/api/v1/projects/{id}", Action::ReadPublic, MenuEntry::Record, one_project).with_page_caching(),
        Route::get("/api/v1/projects/{id}/book", Action::ReadPublic, MenuEntry::Record, book).with_page_caching(),
        Route::get("/api/v1/projects/{id}/works", Action::ReadPublic, MenuEntry::Record, diary).with_page_caching(),
        Route::get("/api/v1/projects/{id}/acceptances", Action::ReadPublic, MenuEntry::Record, acceptances)
            .with_page_caching(),
        Route::get("/api/v1/projects/{id}/claims", Action::ReadPublic, MenuEntry::Record, claims).with_page_caching(),
        Route::get("/api/v1/projects/{id}/accounts", Action::ReadPublic, MenuEntry::Record, accounts)
            .with_page_caching(),
    ]
}

fn project_summary_to_json(row: project::ListedProject) -> ProjectLine {
    let (one, plan) = (row.project.id, row.project.plan);
    ProjectLine {
        id: one.to_string(),
        matter: row.number,
        title: plan.bare_title,
        place: row.official_place_name,
        state: row.project.state.as_str().to_owned(),
        ground: row.project.ground.as_str().to_owned(),
        lead: plan.lead,
        from: plan.from.to_string(),
        until: plan.until.to_string(),
        money_fen: row.money.map(Fen::as_i64),
        href: api_url("projects", one),
    }
}

/// The projects of a place and what lies below it, the latest first.
#[utoipa::path(get, path = "/api/v1/projects", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("state" = Option<String>, Query, description = "Where they stand"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<ProjectLine>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn projects(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let state = parse_enum_param::<ProjectState>(&asked, "state")?;
    let after = parse_query_param(&asked, "after", ProjectId::parse)?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let village = find_village(ancestors).map(|village| village.id);
        Ok(project::list_by_place(tx, innermost_place_id(ancestors)?, village, state, after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &project::ListedProject| last.project.id.to_string();
    render_public_rows_as_json_page((&ctx, &asked, &["at", "state"]), rows, mark, project_summary_to_json)
}

fn budget_line_to_json(line: &law::BudgetLine) -> BudgetLine {
    BudgetLine {
        name: line.name.clone(),
        quantity: line.quantity.clone(),
        cover: line.cover.as_str().to_owned(),
        fen: line.amount.map(Fen::as_i64),
        quarter_days: line.days.map(Workdays::to_quarter_days),
    }
}

fn funding_source_to_json(source: &Found) -> Source {
    Source {
        kind: source.kind.as_str().to_owned(),
        whose: source.whose.clone(),
        fen: source.amount.map(Fen::as_i64),
        quarter_days: source.days.map(Workdays::to_quarter_days),
        things: source.things.clone(),
        document: source.document.clone(),
    }
}

/// A project with its budget and what came in.
#[utoipa::path(get, path = "/api/v1/projects/{id}", params(("id" = String, Path, description = "The id of a project")),
    responses((status = 200, body = Project), (status = 404, body = Problem)))]
pub(crate) async fn one_project(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = parse_project_id(&id)?;
    let (one, about, path, sums) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let about = tx.get(one.matter)?;
            let path = place::ancestor_ids(tx, one.place)?;
            let sums = contribution::sum_by_project(tx, id)?;
            Ok((one, about, path, sums))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    if !one.is_public() || !about.is_public() {
        return Err(Error::NotFound);
    }
    let of = |kind| sums.sum_for(kind, ContributionState::Confirmed);
    let own = api_url("projects", id);
    json_response(&Project {
        id: id.to_string(),
        matter: about.number.as_ref().map(ToString::to_string).unwrap_or_default(),
        title: one.plan.bare_title.clone(),
        state: one.state.as_str().to_owned(),
        ground: one.ground.as_str().to_owned(),
        edition: one.edition,
        lines: one.budget.lines.iter().map(budget_line_to_json).collect(),
        sources: one.budget.sources.iter().map(funding_source_to_json).collect(),
        confirmed: Ledgers {
            money_fen: of(ContributionKind::Cash).money.as_i64(),
            labour_quarter_days: of(ContributionKind::Labour).days.to_quarter_days(),
            things_entries: of(ContributionKind::Thing).entries,
        },
        published_on: format_day(one.published_on),
        begun_on: format_day(one.begun_on),
        built_on: format_day(one.built_on),
        resolution: one.resolution.map(|resolution| api_url("resolutions", resolution)),
        book: format!("{own}/book"),
        works: format!("{own}/works"),
        milestones: format!("{own}/milestones"),
        acceptances: format!("{own}/acceptances"),
        claims: format!("{own}/claims"),
        procedure: format!("{own}/procedure"),
        accounts: format!("{own}/accounts"),
        matrix: responsibility_matrix_url(ResponsibilitySubjectKind::Project, &id.to_string()),
    })
}

/// Loads a public project and runs `read` in the same transaction. Returns 404 if the project is not public.
pub(super) async fn read_public_project<T, F>(ctx: &RequestContext, id: &str, read: F) -> Result<(ProjectData, T)>
where
    T: Send + 'static,
    F: Fn(&mut Tx<'_>, &ProjectData) -> store::Result<T> + Send + 'static,
{
    let id = parse_project_id(id)?;
    let (loaded, found) = ctx
        .read_transaction(move |tx| {
            let loaded = load_project_data(tx, id)?;
            let found = read(tx, &loaded)?;
            Ok((loaded, found))
        })
        .await?;
    ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    if loaded.visibility() != Visibility::Public {
        return Err(Error::NotFound);
    }
    Ok((loaded, found))
}

/// Pagination cursor of the contribution book: ledger, day and id of the last entry.
type ContributionPageCursor = (ContributionKind, Day, ContributionId);

fn parse_contribution_cursor(text: &str) -> Option<ContributionPageCursor> {
    let mut parts = text.splitn(3, '.');
    Some((ContributionKind::parse(parts.next()?)?, Day::parse(parts.next()?)?, ContributionId::parse(parts.next()?)?))
}

/// Lists the entries of a project's three contribution ledgers (money, labour, goods), ordered by ledger and day,
/// starting after the cursor `after`.
fn list_contribution_page(
    tx: &mut Tx<'_>,
    project: ProjectId,
    only: Option<ContributionKind>,
    after: Option<ContributionPageCursor>,
) -> store::Result<Vec<ContributionWithDonorName>> {
    let mut found = Vec::new();
    let kinds = ContributionKind::ALL.iter().copied().filter(|kind| only.is_none_or(|only| only == *kind));
    for kind in kinds.skip_while(|kind| after.is_some_and(|(last, ..)| last != *kind)) {
        let left = (PAGE_ITEMS_MAX + 1).saturating_sub(u32::try_from(found.len()).unwrap_or(u32::MAX));
        if left > 0 {
            let after = after.filter(|(last, ..)| *last == kind).map(|(_, day, id)| (day, id));
            found.extend(contribution::list_ledger_page(tx, project, kind, after, left)?);
        }
    }
    Ok(found)
}

fn contribution_to_json(shown: ContributionWithDonorName) -> Gift {
    let one = shown.contribution;
    let bare = Gift {
        ledger: one.contributed.kind().as_str().to_owned(),
        day: format_day(one.day_for_sorting()),
        giver: one.giver.kind().as_str().to_owned(),
        name: shown.name.filter(|_| one.named),
        what: None,
        fen: None,
        quarter_days: None,
        people: None,
        quantity: None,
        tenure: None,
        state: one.state.as_str().to_owned(),
    };
    match one.contributed {
        ContributionContent::Cash(amount) => Gift { fen: Some(amount.as_i64()), ..bare },
        ContributionContent::Labour { task, people, days } => {
            Gift { what: Some(task), people: Some(people), quarter_days: Some(days.to_quarter_days()), ..bare }
        }
        ContributionContent::Thing { item, quantity, tenure, .. } => {
            Gift { what: Some(item), quantity: Some(quantity), tenure: Some(tenure.as_str().to_owned()), ..bare }
        }
    }
}

/// A project's book: what arrived, ledger by ledger and day by day. A giver is named only where that person wants it.
#[utoipa::path(get, path = "/api/v1/projects/{id}/book", params(
        ("id" = String, Path, description = "The id of a project"),
        ("ledger" = Option<String>, Query, description = "Only this ledger: `cash`, `labour`, `thing`"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Gift>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn book(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let only = parse_enum_param::<ContributionKind>(&asked, "ledger")?;
    let after = parse_query_param(&asked, "after", parse_contribution_cursor)?;
    let (_, rows) =
        read_public_project(&ctx, &id, move |tx, loaded| list_contribution_page(tx, loaded.project.id, only, after))
            .await?;
    let mark = |last: &ContributionWithDonorName| {
        let one = &last.contribution;
        format!("{}.{}.{}", one.contributed.kind().as_str(), format_day(one.given_on).unwrap_or_default(), one.id)
    };
    render_public_rows_as_json_page((&ctx, &asked, &["ledger"]), rows, mark, contribution_to_json)
}

fn construction_log_entry_to_json(one: WorksDiaryNote, lines: &[law::BudgetLine]) -> WorksNote {
    let at = one.line.and_then(|line| usize::try_from(line).ok()?.checked_sub(1));
    WorksNote {
        id: one.id.to_string(),
        day: one.on.to_string(),
        line: at.and_then(|at| lines.get(at)).map(|line| line.name.clone()),
        progress: one.progress,
        quality: one.quality,
        safety: one.safety,
        material: one.material,
        seen: one.seen,
        photos: (1..=one.photos.len()).map(|n| format!("/works/{}/photo/{n}", one.id)).collect(),
    }
}

/// The works diary of a project, the latest day first.
#[utoipa::path(get, path = "/api/v1/projects/{id}/works", params(
        ("id" = String, Path, description = "The id of a project"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<WorksNote>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn diary(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let after = parse_query_param(&asked, "after", WorksId::parse)?;
    let (loaded, rows) = read_public_project(&ctx, &id, move |tx, loaded| {
        works::list_by_project(tx, loaded.project.id, after, PAGE_ITEMS_MAX + 1)
    })
    .await?;
    let lines = &loaded.project.budget.lines;
    render_public_rows_as_json_page(
        (&ctx, &asked, &[]),
        rows,
        |last| last.id.to_string(),
        |one| construction_log_entry_to_json(one, lines),
    )
}

fn defect_to_json(one: &acceptance_law::Defect) -> Defect {
    Defect {
        what: one.what.clone(),
        owner: one.owner.clone(),
        due_on: one.due_on.to_string(),
        state: one.state.as_str().to_owned(),
    }
}

fn acceptance_to_json(one: acceptance_law::Acceptance, defects: &[acceptance_law::Defect]) -> Acceptance {
    let opinion = one.public_satisfaction_counts();
    let line = |line: &acceptance_law::BudgetLineWithActuals| ActualLine {
        planned: budget_line_to_json(&line.planned),
        quantity: line.quantity.clone(),
        fen: line.amount.map(Fen::as_i64),
        quarter_days: line.days.map(Workdays::to_quarter_days),
        voucher: None,
    };
    Acceptance {
        id: one.id.to_string(),
        level: one.level.as_str().to_owned(),
        day: one.held_on.to_string(),
        verdict: one.verdict.as_str().to_owned(),
        state: one.state.as_str().to_owned(),
        lines: one.lines.iter().map(line).collect(),
        opinion: opinion.map(|(content, asked)| Opinion { content: content.into(), asked: asked.into() }),
        defects: defects.iter().filter(|defect| defect.acceptance == one.id).map(defect_to_json).collect(),
        passed_on: format_day(one.passed_on),
        quality: one.quality,
        members: one.members,
        refused_because: one.refused_because,
    }
}

/// The acceptances of a project, the latest first. What only one person found is not among them yet.
#[utoipa::path(get, path = "/api/v1/projects/{id}/acceptances",
    params(("id" = String, Path, description = "The id of a project")),
    responses((status = 200, body = List<Acceptance>), (status = 404, body = Problem)))]
pub(crate) async fn acceptances(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (_, (all, defects)) = read_public_project(&ctx, &id, |tx, loaded| {
        let id = loaded.project.id;
        Ok((acceptance::list_by_project(tx, id)?, acceptance::list_defects(tx, id)?))
    })
    .await?;
    render_unpaged_list(all.into_iter().rev().collect(), |one| acceptance_to_json(one, &defects))
}

fn payment_to_json(one: &claim_law::Payment) -> Payment {
    Payment {
        n: one.position,
        kind: one.kind.as_str().to_owned(),
        fen: one.amount.as_i64(),
        day: one.paid_on.to_string(),
        office: one.office.clone(),
        voucher: one.voucher.clone(),
        state: one.state.as_str().to_owned(),
        reason: one.refused_because.clone().or_else(|| one.reason.clone()),
    }
}

fn payment_claim_to_json(one: claim_law::Claim, payments: &[claim_law::Payment]) -> Claim {
    Claim {
        id: one.id.to_string(),
        scheme: one.scheme.to_string(),
        claimed_on: one.claimed_on.to_string(),
        state: one.state.as_str().to_owned(),
        cash_fen: one.known.cash.as_i64(),
        quarter_days: one.known.labour.to_quarter_days(),
        planned_fen: one.known.planned.as_i64(),
        cost_fen: one.known.cost.map(Fen::as_i64),
        people: one.known.people,
        base_fen: one.base.as_i64(),
        award_fen: one.award.as_i64(),
        settled_fen: one.settled.map(Fen::as_i64),
        other_fen: one.known.others.map(|others| others.money.as_i64().saturating_add(others.awards.as_i64())),
        households: one.known.households,
        decided_on: format_day(one.decided_on),
        payments: payments.iter().filter(|payment| payment.claim == one.id).map(payment_to_json).collect(),
        account: one.account_name,
        reason: one.reason,
    }
}

/// The awards that were claimed for a project, the oldest first, with what was paid of them.
#[utoipa::path(get, path = "/api/v1/projects/{id}/claims",
    params(("id" = String, Path, description = "The id of a project")),
    responses((status = 200, body = List<Claim>), (status = 404, body = Problem)))]
pub(crate) async fn claims(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (_, (all, payments)) = read_public_project(&ctx, &id, |tx, loaded| {
        let id = loaded.project.id;
        Ok((claim::list_by_project(tx, id)?, claim::list_project_payments(tx, id)?))
    })
    .await?;
    render_unpaged_list(all, |one| payment_claim_to_json(one, &payments))
}

fn income_to_json(one: &final_account_law::IncomeLine) -> Income {
    Income {
        kind: one.kind.as_str().to_owned(),
        whose: one.whose.clone(),
        planned_fen: one.planned.map(Fen::as_i64),
        planned_quarter_days: one.planned_days.map(Workdays::to_quarter_days),
        fen: one.amount.map(Fen::as_i64),
        quarter_days: one.days.map(Workdays::to_quarter_days),
        things: one.things.clone(),
        from_books: one.from_books,
    }
}

fn final_account_to_json(one: final_account_law::FinalAccount, objections: &[Objection]) -> FinalAccount {
    let line = |line: &final_account_law::SpendingLine| ActualLine {
        planned: budget_line_to_json(&line.planned),
        quantity: line.quantity.clone(),
        fen: line.amount.map(Fen::as_i64),
        quarter_days: line.days.map(Workdays::to_quarter_days),
        voucher: line.voucher.clone(),
    };
    let to = ObjectionTarget::FinalAccount(one.id);
    FinalAccount {
        id: one.id.to_string(),
        state: one.state.as_str().to_owned(),
        income: one.income.iter().map(income_to_json).collect(),
        lines: one.lines.iter().map(line).collect(),
        rest_fen: one.surplus_or_deficit().as_i64(),
        resolution: one.resolution.map(|resolution| api_url("resolutions", resolution)),
        posted_on: format_day(one.posted_on),
        until: format_day(one.posted_until),
        objections_until: format_day(one.objections_until),
        objections: objections_to_json(objections.iter().filter(|objection| objection.against == to)),
        rest_use: one.rest_use,
        opinion: one.opinion,
    }
}

/// The final accounts of a project, the latest first. What only one person wrote down is not among them yet.
#[utoipa::path(get, path = "/api/v1/projects/{id}/accounts",
    params(("id" = String, Path, description = "The id of a project")),
    responses((status = 200, body = List<FinalAccount>), (status = 404, body = Problem)))]
pub(crate) async fn accounts(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (_, (all, objections)) = read_public_project(&ctx, &id, |tx, loaded| {
        Ok((final_account::list_by_project(tx, loaded.project.id)?, objection::list_by_matter(tx, loaded.matter.id)?))
    })
    .await?;
    render_unpaged_list(all.into_iter().rev().collect(), |one| final_account_to_json(one, &objections))
}
