//! The facility register of a place: each facility with its state and its maintainer.

use app::Result;
use app::manage::keeper::format_keeper;
use axum::response::Response;
use civic::id::FacilityId;
use civic::manage::facility::{FacilityKind, FacilityState};
use civic::people::place::list_place_ids;
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::manage::facility::{self, ListedFacility};
use store::manage::keeper::Keepers;
use web::parts::place::{build_list_address, read_at_requested_place};
use web::pattern::{Cell, Column, Head, Link, List, ListQuery, ListWords, TagKind, Views, move_to_place};
use web::{FormState, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-title-or-number", empty: "facility-list-none" };
const VIEWS: [Option<FacilityState>; 5] = [
    None,
    Some(FacilityState::InService),
    Some(FacilityState::Faulty),
    Some(FacilityState::Closed),
    Some(FacilityState::Removed),
];

pub(super) const fn choose_tag_kind(state: FacilityState) -> TagKind {
    match state {
        FacilityState::InService => TagKind::Ended,
        FacilityState::Faulty => TagKind::Late,
        FacilityState::Closed | FacilityState::Removed => TagKind::Idle,
    }
}

/// Lists the facilities of a place and its descendants.
pub(super) async fn list_facilities(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let kind = FacilityKind::parse(asked.value("kind"));
    let state = FacilityState::parse(asked.value("state"));
    let after = FacilityId::parse(asked.value("after"));
    let query = ListQuery::parse(&asked);
    let (ancestors, (found, keepers)) = read_at_requested_place(&ctx, &asked, move |tx, own, _| {
        let searched = |row: &ListedFacility| format!("{} {}", row.facility.number, row.facility.sheet.name);
        let found =
            query.load(tx, Views { all: &VIEWS, open: state }, after, &searched, |tx, state, after, rows_max| {
                facility::list_by_place(tx, own.id, kind, state, after, rows_max)
            })?;
        let keepers = Keepers::load(tx, found.rows.iter().map(|row| &row.facility))?;
        Ok((found, keepers))
    })
    .await?;

    let w = ctx.locale();
    let layout = PageLayout::for_place(&ctx, &ancestors);
    let enter = Link::new(format!("{}/facility", layout.home), w.t("facility-enter-old"));
    let may_enter =
        ctx.is_allowed(Action::KeepFacility, &list_place_ids(&ancestors)) && ctx.is_link_target_active(&enter.href);
    let head =
        Head { action: may_enter.then_some(enter), ..Head::new(w.t1("facility-list-of", "name", &layout.place)) };

    let here = build_list_address("/facilities", &ancestors).with_token("kind", kind).with_token("state", state);
    let mut list = List::new(&ctx, head, &here, WORDS, found);
    list.set_token_views("state", &VIEWS);
    list.page.rename_view("", "facility-view-standing");
    list.set_cursor(|here, last| here.with("after", last.facility.id));
    list.page.file_name = Some("facilities".to_owned());
    list.page.add_places(&ancestors, move_to_place).await?;
    list.page.add_filter("kind", "column-kind", w.enum_select_options(FacilityKind::ALL));

    list.add_column(Column::SUBTITLE.exported_as("list-number"), |row| row.facility.number.to_string());
    list.add_column(Column::title("column-title").exported_as("list-name"), |row| {
        Cell::new(&row.facility.sheet.name).linked(format!("/f/{}", row.facility.number))
    });
    list.add_column(Column::SUBTITLE.exported_as("list-kind"), |row| w.enum_label(row.facility.sheet.kind));
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        Cell::new(w.enum_label(row.facility.state)).tagged(choose_tag_kind(row.facility.state))
    });
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::fact("column-keeper").exported_as("list-kept"), |row| {
        format_keeper(&keepers, &row.facility, ctx.today, &w)
    });
    list.respond(layout).await
}
