//! JSON API for programmes with their tasks and reports, announcements with their questions, and village disclosures.

use super::{
    PAGE_ITEMS_MAX, api_url, format_day, parse_day_cursor, parse_enum_param, parse_flag_param, parse_query_param,
    read_rows_for_requested_place, render_json_page, render_public_rows_as_json_page, resolve_evidence_links,
};
use crate::answer::json_response;
use crate::shape::decide::Change;
use crate::shape::programme::{
    Announcement, AnnouncementLine, Disclosure, LocalBrand, Programme, ProgrammeLine, Question, Report, ReportFigure,
    ReportLine, Task,
};
use crate::shape::{Link, List, Problem};
use app::programme::report;
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AnnouncementId, AnnualReportId, DisclosureId, PlaceId, ProgrammeId, QuestionId};
use civic::people::standing::{Action, Visibility};
use civic::programme::announcement::{Announcement as Told, AnnouncementCorrection};
use civic::programme::annual_report::AnnualReport;
use civic::programme::measure::Unit;
use civic::programme::programme::{Programme as Running, ProgrammeState};
use civic::programme::question::Question as Asked;
use civic::programme::work_plan::Task as Planned;
use civic::programme::work_plan::TaskOwner;
use civic::token::StrEnum;
use store::lifecycle::matter::PlaceListScope;
use store::programme::announcement::{self, CurrentOrPastFilter};
use store::programme::evidence::{self, ResolvedEvidence};
use store::programme::work_plan::TaskNames;
use store::programme::{disclosure, programme, question, work_plan};
use web::parts::place::EntityWithPlace;
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/programmes", Action::ReadPublic, MenuEntry::Record, programmes).with_page_caching(),
        Route::get("/api/v1/programmes/{id}", Action::ReadPublic, MenuEntry::Record, one_programme).with_page_caching(),
        Route::get("/api/v1/annual-reports", Action::ReadPublic, MenuEntry::Record, reports).with_page_caching(),
        Route::get("/api/v1/annual-reports/{id}", Action::ReadPublic, MenuEntry::Record, one_report)
            .with_page_caching(),
        Route::get("/api/v1/announcements", Action::ReadPublic, MenuEntry::Record, announcements).with_page_caching(),
        Route::get("/api/v1/announcements/{id}", Action::ReadPublic, MenuEntry::Record, one_announcement)
            .with_page_caching(),
        Route::get("/api/v1/announcements/{id}/questions", Action::ReadPublic, MenuEntry::Record, questions)
            .with_page_caching(),
        Route::get("/api/v1/disclosures", Action::ReadPublic, MenuEntry::Record, disclosures).with_page_caching(),
    ]
}

fn programme_summary_to_json(one: &Running, place: String) -> ProgrammeLine {
    ProgrammeLine {
        id: one.id.to_string(),
        name: one.name.clone(),
        brand: one.brand.clone(),
        place,
        from: one.from.to_string(),
        until: one.until.to_string(),
        state: one.state.as_str().to_owned(),
        href: api_url("programmes", one.id),
    }
}

/// The programmes of the county and its townships, the newest first: those that go on, or those in the state that is asked for.
#[utoipa::path(get, path = "/api/v1/programmes", params(
        ("state" = Option<String>, Query, description = "Where they stand; `open` without it"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<ProgrammeLine>), (status = 400, body = Problem)))]
pub(crate) async fn programmes(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let state = parse_enum_param(&asked, "state")?.unwrap_or(ProgrammeState::Open);
    let after = parse_query_param(&asked, "after", |text| parse_day_cursor(text, ProgrammeId::parse))?;
    let rows = ctx.read_transaction(move |tx| Ok(programme::list(tx, state, after, PAGE_ITEMS_MAX + 1)?)).await?;
    let mark = |last: &programme::ListedProgramme| format!("{}.{}", last.programme.from, last.programme.id);
    render_public_rows_as_json_page((&ctx, &asked, &["state"]), rows, mark, |row| {
        programme_summary_to_json(&row.programme, row.official_place_name)
    })
}

fn task_to_json(one: Planned, names: &TaskNames, known: &[ResolvedEvidence]) -> Task {
    let link = |owner: TaskOwner| Link {
        title: names.name(owner),
        href: names
            .find_office(owner)
            .map_or_else(|| api_url("organisations", owner.doer.uuid()), |place| api_url("places", place.code)),
    };

    Task {
        owner: link(one.owner),
        standing: one.is_standing,
        helpers: one.helpers.iter().map(|id| link((*id).into())).collect(),
        evidence: resolve_evidence_links(known, &one.evidence),
        goal: one.goal,
        state: one.state.as_str().to_owned(),
        due_on: one.due.to_string(),
        ended_on: format_day(one.ended),
        reason: one.reason,
        document: one.document,
        funding: one.funding,
    }
}

/// A programme with the places that take part and its tasks.
#[utoipa::path(get, path = "/api/v1/programmes/{id}", params(("id" = String, Path, description = "The id of a programme")),
    responses((status = 200, body = Programme), (status = 404, body = Problem)))]
pub(crate) async fn one_programme(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = ProgrammeId::parse(&id).ok_or(Error::NotFound)?;
    let (placed, brands, tasks, names, known) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let place = one.place;
            let tasks = work_plan::list_by_programme(tx, id)?;
            let wanted: Vec<_> = tasks.iter().flat_map(|task| task.evidence.iter().copied()).collect();
            let names = TaskNames::load(tx, &tasks)?;
            let known = evidence::resolve_links(tx, &wanted)?;
            Ok((EntityWithPlace::load(tx, one, place)?, programme::list_brands(tx, id)?, tasks, names, known))
        })
        .await?;
    ctx.authorise(&placed.place_path(), Visibility::Public)?;
    let one = &placed.noun;
    let brand = |line: programme::ListedLocalBrand| LocalBrand {
        code: line.place_code,
        place: line.official_place_name,
        text: line.brand.text,
    };
    json_response(&Programme {
        line: programme_summary_to_json(one, placed.official_place_name()),
        goals: one.goals.clone(),
        plan: one.plan.clone(),
        outcome: one.outcome.clone(),
        closed_on: format_day(one.closed),
        places: brands.into_iter().map(brand).collect(),
        tasks: tasks.into_iter().map(|task| task_to_json(task, &names, &known)).collect(),
    })
}

fn announcement_summary_to_json(one: &Told, place: String) -> AnnouncementLine {
    AnnouncementLine {
        id: one.id.to_string(),
        title: one.title.clone(),
        place,
        published_on: one.published.to_string(),
        happens_on: format_day(one.happens),
        until: one.until.to_string(),
        state: one.state.as_str().to_owned(),
        href: api_url("announcements", one.id),
    }
}

/// What is announced to a place, by itself and by the places above it, the newest first: what holds today, or with `over` what held before.
#[utoipa::path(get, path = "/api/v1/announcements", params(
        ("at" = Option<String>, Query, description = "The code of a place; the county's own without it"),
        ("over" = Option<String>, Query, description = "`1` for those that are over"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<AnnouncementLine>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn announcements(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let holding = if parse_flag_param(&asked, "over")? { CurrentOrPastFilter::Past } else { CurrentOrPastFilter::Now };
    let after = parse_query_param(&asked, "after", |text| parse_day_cursor(text, AnnouncementId::parse))?;
    let today = ctx.today;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
        Ok(announcement::list_by_place_and_ancestors(tx, &path, holding, today, after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark =
        |last: &announcement::ListedAnnouncement| format!("{}.{}", last.announcement.published, last.announcement.id);
    render_public_rows_as_json_page((&ctx, &asked, &["at", "over"]), rows, mark, |row| {
        announcement_summary_to_json(&row.announcement, row.official_place_name)
    })
}

fn correction_to_json(one: AnnouncementCorrection) -> Change {
    Change {
        day: one.corrected.to_string(),
        reason: one.reason,
        before: one.before,
        after: one.after,
        until_before: one.until_before.to_string(),
        until_after: one.until_after.to_string(),
    }
}

/// An announcement with what was corrected.
#[utoipa::path(get, path = "/api/v1/announcements/{id}",
    params(("id" = String, Path, description = "The id of an announcement")),
    responses((status = 200, body = Announcement), (status = 404, body = Problem)))]
pub(crate) async fn one_announcement(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = AnnouncementId::parse(&id).ok_or(Error::NotFound)?;
    let (placed, changes) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let (place, changes) = (one.place, announcement::list_corrections(tx, id)?);
            Ok((EntityWithPlace::load(tx, one, place)?, changes))
        })
        .await?;
    ctx.authorise(&placed.place_path(), Visibility::Public)?;
    let one = &placed.noun;
    json_response(&Announcement {
        line: announcement_summary_to_json(one, placed.official_place_name()),
        text: one.plain.clone(),
        original: one.original.clone(),
        document: one.document.clone(),
        ended_on: format_day(one.ended),
        reason: one.reason.clone(),
        changes: changes.into_iter().map(correction_to_json).collect(),
        questions: format!("{}/questions", api_url("announcements", id)),
    })
}

/// Converts a question, using only the text published with the answer, because the original wording may identify the
/// asker.
pub(super) fn question_to_json(one: Asked) -> Question {
    Question {
        id: one.id.public_alias().to_string(),
        received_on: one.received.to_string(),
        state: one.state.as_str().to_owned(),
        due_on: format_day(one.due),
        text: one.public_text,
        answer: one.answer,
        answered_on: format_day(one.answered),
    }
}

/// What was asked about an announcement and answered, in the order in which it came.
#[utoipa::path(get, path = "/api/v1/announcements/{id}/questions", params(
        ("id" = String, Path, description = "The id of an announcement"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Question>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn questions(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = AnnouncementId::parse(&id).ok_or(Error::NotFound)?;
    let after = parse_query_param(&asked, "after", QuestionId::parse)?;
    let rows = ctx
        .read_transaction(move |tx| {
            // One that is not there has no empty list either.
            tx.get(id)?;
            Ok(question::list_by_announcement(tx, id, after, PAGE_ITEMS_MAX + 1)?)
        })
        .await?;
    render_public_rows_as_json_page(
        (&ctx, &asked, &[]),
        rows,
        |last| last.id.public_alias().to_string(),
        question_to_json,
    )
}

fn disclosure_to_json(row: disclosure::ListedDisclosure) -> Disclosure {
    let one = row.disclosure;
    Disclosure {
        id: one.id.to_string(),
        village: row.official_place_name,
        kind: one.kind.as_str().to_owned(),
        from: one.period.from.to_string(),
        until: one.period.until.to_string(),
        due_on: one.period.due.to_string(),
        state: one.state.as_str().to_owned(),
        disclosed_on: format_day(one.disclosed),
        hangs_until: format_day(one.hangs_until),
        announcement: one.announcement.map(|by| api_url("announcements", by)),
    }
}

/// What villages disclosed of their affairs and what they still owe, the latest period first.
#[utoipa::path(get, path = "/api/v1/disclosures", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Disclosure>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn disclosures(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after = parse_query_param(&asked, "after", |text| parse_day_cursor(text, DisclosureId::parse))?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        Ok(disclosure::list(tx, PlaceListScope::from_ancestors(ancestors), after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &disclosure::ListedDisclosure| format!("{}.{}", last.disclosure.period.until, last.disclosure.id);
    render_public_rows_as_json_page((&ctx, &asked, &["at"]), rows, mark, disclosure_to_json)
}

fn report_summary_to_json(one: &AnnualReport, organisation: Option<String>) -> ReportLine {
    ReportLine {
        id: one.id.to_string(),
        organisation,
        until: one.until.to_string(),
        state: one.state.as_str().to_owned(),
        href: api_url("annual-reports", one.id),
    }
}

/// The published reports of a place and of the organisations seated there, the newest first.
#[utoipa::path(get, path = "/api/v1/annual-reports", params(
    ("at" = Option<String>, Query, description = "The code of a place; the county's own without it"),
    ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<ReportLine>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn reports(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after = parse_query_param(&asked, "after", AnnualReportId::parse)?;

    let mut rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        Ok(store::programme::annual_report::list_by_place(tx, ancestors.first().ok_or(Error::NotFound)?.id)?)
    })
    .await?;
    rows.retain(|row| row.0.is_public() && after.is_none_or(|id| row.0.id < id));

    render_json_page(
        (&ctx, &asked, &["at"]),
        rows,
        |last| last.0.id.to_string(),
        |row| Some(report_summary_to_json(&row.0, row.1)),
    )
}

/// The figures of a published report with their definitions.
#[utoipa::path(get, path = "/api/v1/annual-reports/{id}", params(("id" = String, Path, description = "The id of a report")),
    responses((status = 200, body = Report), (status = 404, body = Problem)))]
pub(crate) async fn one_report(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = AnnualReportId::parse(&id).ok_or(Error::NotFound)?;
    let zh = ctx.app.locale(app::Lang::Zh);

    let words = zh.clone();
    let (file, one) = ctx
        .read_transaction(move |tx| {
            let one = Some(tx.get(id)?).filter(AnnualReport::is_public).ok_or(Error::NotFound)?;
            Ok((report::load_report_file(tx, &one, &words)?, one))
        })
        .await?;

    let figures = file.figures.into_iter().map(|counted| ReportFigure {
        measure: counted.figure.as_str().to_owned(),
        definition: report::describe_method(&one, counted.figure, &zh),
        unit: match counted.figure.unit() {
            Unit::Count => "count",
            Unit::Fen => "fen",
            Unit::QuarterDays => "quarter_days",
        }
        .to_owned(),
        value: counted.n,
        before: counted.before,
        part_of: counted.figure.whole().map(|whole| whole.as_str().to_owned()),
        kinds: counted.kinds,
    });
    json_response(&Report {
        format: report::FORMAT.to_owned(),
        line: report_summary_to_json(&one, file.organisation),
        place: file.place,
        code: file.code.to_string(),
        figures: figures.collect(),
        cases: file.cases,
        brands: file.brands,
    })
}
