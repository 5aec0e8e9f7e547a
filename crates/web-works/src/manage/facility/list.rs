//! The facility register of a place: each facility with its state and its maintainer.

use app::Result;
use app::list_limits::truncate_to_page;
use askama::Template;
use axum::response::Response;
use civic::id::FacilityId;
use civic::manage::facility::{FacilityKind, FacilityState};
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::manage::facility;
use web::parts::place::{build_place_header, read_at_requested_place};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

/// Maximum number of facilities on one page.
const FACILITIES_PER_PAGE: u32 = 30;

struct FacilityRowView {
    href: String,
    name: String,
    note: String,
    wait: bool,
}

#[derive(Template)]
#[template(path = "manage/facility/list.html")]
struct FacilityListPage {
    layout: PageLayout,
    at: String,
    kind: String,
    kinds: Vec<(String, String)>,
    state: String,
    states: Vec<(String, String)>,
    here: String,
    lines: Vec<FacilityRowView>,
    enter: Option<String>,
    after: Option<String>,
    first: Option<String>,
}

/// Lists the facilities of a place and its descendants.
pub(super) async fn list_facilities(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let kind = FacilityKind::parse(fields.value("kind"));
    let state = FacilityState::parse(fields.value("state"));
    let after = FacilityId::parse(fields.value("after"));
    let file = ExportFormat::from_query(&fields);
    let (ancestors, mut rows) = read_at_requested_place(&ctx, &fields, move |tx, own, _| {
        Ok(facility::list_by_place(tx, own.id, kind, state, after, query_row_limit(file, FACILITIES_PER_PAGE))?)
    })
    .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = ["list-number", "list-name", "list-kind", "list-state", "list-place", "list-kept"];
        let rows = rows.into_iter().map(|line| {
            let one = line.facility;
            let (kind, state) = (w.enum_label(one.sheet.kind), w.enum_label(one.state));
            [one.number.to_string(), one.sheet.name, kind, state, line.place_name, one.sheet.manager]
        });
        return export_list(&w, file, "facilities", head, rows).await;
    }
    let brand = build_place_header(&ancestors);
    let path: Vec<_> = ancestors.iter().map(|place| place.id).collect();
    let at = brand.href.trim_start_matches("/p/").to_owned();
    let more = truncate_to_page(&mut rows, FACILITIES_PER_PAGE);
    let kind = kind.map(StrEnum::as_str).unwrap_or_default().to_owned();
    let state = state.map(StrEnum::as_str).unwrap_or_default().to_owned();
    let here = format!("/facilities?at={at}&kind={kind}&state={state}");
    let page = FacilityListPage {
        here: here.clone(),
        kinds: FacilityKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        states: FacilityState::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        after: rows.last().filter(|_| more).map(|last| format!("{here}&after={}", last.facility.id)),
        first: after.map(|_| here.clone()),
        lines: rows
            .iter()
            .map(|line| {
                let one = &line.facility;
                let state = w.enum_label(one.state);
                let kept = w.t1("facility-kept-by", "who", &one.sheet.manager);
                let number = one.number.to_string();
                FacilityRowView {
                    href: format!("/f/{number}"),
                    name: one.sheet.name.clone(),
                    note: w.join_list(&[&number, &state, &line.place_name, &kept]),
                    wait: one.state == FacilityState::Faulty,
                }
            })
            .collect(),
        enter: ctx
            .is_allowed(Action::KeepFacility, &path)
            .then(|| format!("{}/facility", brand.href))
            .filter(|href| ctx.is_link_target_active(href)),
        kind,
        state,
        at,
        layout: PageLayout::new(&ctx).with_place_header_and_phone(&brand),
    };
    Page(page).render_ok()
}
