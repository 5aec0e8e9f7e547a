//! The public register of all waived conditions.

use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::WaiverId;
use civic::people::place::PlaceCode;
use civic::people::standing::{Action, Visibility};
use civic::stage::StageCondition;
use civic::token::StrEnum;
use store::people::place;
use store::stage::{self, WaiverFilter, WaiverListRow};
use web::parts::place::build_place_header;
use web::{ExportFormat, FormState, MenuEntry, Page, PageLayout, RequestContext, Route, export_list, query_row_limit};

const WAIVERS_PER_PAGE: u32 = 30;
/// Maximum number of child places in the place filter.
const CHILD_PLACES_MAX: u32 = 200;

pub fn routes() -> Vec<Route> {
    vec![Route::get("/waivers", Action::ReadPublic, MenuEntry::Matters, list_waivers).with_page_caching()]
}

struct WaiverRowView {
    id: String,
    day: String,
    when: String,
    href: String,
    what: String,
    matter: String,
    who: String,
    reason: String,
}

#[derive(Template)]
#[template(path = "stage/waivers.html")]
struct WaiverRegisterPage {
    layout: PageLayout,
    form: FormState,
    places: Vec<(String, String)>,
    at: String,
    conditions: Vec<(String, String)>,
    condition: String,
    here: String,
    lines: Vec<WaiverRowView>,
    after: Option<String>,
    first: Option<String>,
}

/// Lists the waivers at a place and below, latest first.
async fn list_waivers(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let w = ctx.locale();
    let asked = match form.value("at") {
        "" => None,
        code => Some(PlaceCode::parse(code).ok_or(Error::NotFound)?),
    };
    let condition = StageCondition::parse(form.value("condition"));
    // An invalid date shows an error beside its field, and the list ignores that filter.
    let (from, until) = (form.parse_optional_day("from", &w).flatten(), form.parse_optional_day("until", &w).flatten());
    let before = WaiverId::parse(form.value("before"));
    let (today, file) = (ctx.today, ExportFormat::from_query(&form));
    let rows_max = query_row_limit(file, WAIVERS_PER_PAGE);
    let (ancestors, below, mut rows) = ctx
        .read_transaction(move |tx| {
            let own = match asked {
                Some(code) => place::get_by_code(tx, code, today)?,
                None => place::get_root(tx)?,
            };
            let ancestors = place::ancestors(tx, own.id)?;
            let below = place::list_children(tx, own.id, today, "", CHILD_PLACES_MAX)?;
            let rows =
                stage::list_waivers(tx, &WaiverFilter { place: own.id, condition, from, until, before }, rows_max)?;
            Ok((ancestors, below, rows))
        })
        .await?;
    if let Some(file) = file {
        return export_waivers(&ctx, &w, file, rows).await;
    }
    let more = truncate_to_page(&mut rows, WAIVERS_PER_PAGE);
    let brand = build_place_header(&ancestors);
    let at = brand.href.trim_start_matches("/p/").to_owned();
    let condition = condition.map(StrEnum::as_str).unwrap_or_default().to_owned();
    let day = |day: Option<civic::time::Day>| day.map(|day| day.to_string()).unwrap_or_default();
    let here = format!("/waivers?at={at}&from={}&until={}&condition={condition}", day(from), day(until));
    let page = WaiverRegisterPage {
        after: rows.last().filter(|_| more).map(|last| format!("{here}&before={}", last.waiver.id)),
        first: before.map(|_| here.clone()),
        // The ancestors from the county down, then the child places.
        places: ancestors.iter().rev().chain(&below).map(|one| (one.code.to_string(), one.name.clone())).collect(),
        conditions: StageCondition::ALL
            .iter()
            .filter(|one| one.is_opening_condition())
            .map(|one| (one.as_str().to_owned(), w.enum_label(*one)))
            .collect(),
        lines: rows.into_iter().map(|line| build_waiver_row(line, &ctx, &w)).collect(),
        at,
        condition,
        here,
        form,
        layout: PageLayout::new(&ctx).with_place_header_and_phone(&brand),
    };
    if page.form.is_valid() { Page(page).render_ok() } else { Page(page).render_unprocessable() }
}

fn build_waiver_row(line: WaiverListRow, ctx: &RequestContext, w: &Locale) -> WaiverRowView {
    WaiverRowView {
        id: format!("w-{}", line.waiver.id),
        day: line.waiver.waived_on.to_string(),
        when: w.format_day(&line.waiver.waived_on, &ctx.today),
        href: format!("/m/{}", line.number),
        what: w.t2(
            "waiver-what",
            "stage",
            w.enum_label(line.waiver.stage),
            "condition",
            w.enum_label(line.waiver.condition),
        ),
        matter: w.join_list(&[
            &w.t3("waiver-matter", "number", line.number, "title", line.title, "place", line.place_name),
            &app::lifecycle::matter::format_status(line.status, w),
        ]),
        who: w.t2("waiver-who", "name", line.waiver.name, "post", w.enum_label(line.waiver.role)),
        reason: line.waiver.reason,
    }
}

/// Exports the register as a file with all columns.
async fn export_waivers(
    ctx: &RequestContext,
    w: &Locale,
    file: ExportFormat,
    rows: Vec<WaiverListRow>,
) -> Result<Response> {
    let head = [
        "waivers-col-day",
        "waivers-col-condition",
        "waivers-col-stage",
        "waivers-col-name",
        "waivers-col-post",
        "waivers-col-reason",
        "waivers-col-number",
        "waivers-col-title",
        "waivers-col-place",
        "waivers-col-link",
    ];
    let rows = rows.into_iter().map(|line| {
        let (one, link) = (line.waiver, ctx.absolute_url_for(&format!("/m/{}", line.number)));
        cells![
            one.waived_on,
            w.enum_label(one.condition),
            w.enum_label(one.stage),
            one.name,
            w.enum_label(one.role),
            one.reason,
            line.number,
            line.title,
            line.place_name,
            link,
        ]
    });
    export_list(w, file, "waivers", head, rows).await
}
