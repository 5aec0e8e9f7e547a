//! The list of programmes, and the loading of one.

use app::{Error, Locale, Result};
use axum::response::Response;
use civic::id::{PlaceId, ProgrammeId};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::programme::programme::{Programme, ProgrammeState};
use civic::time::Day;
use store::Tx;
use store::programme::programme;
use web::parts::matrix_permissions::authorise_by_responsibility_role;
use web::parts::place::EntityWithPlace;
use web::pattern::{Address, Cell, Column, Head, Link, List, ListQuery, ListWords, PeriodView, TagKind, Views};
use web::{FormState, PageLayout, RequestContext, redirect_see_other};

pub(super) fn format_period(one: &Programme, w: &Locale, today: Day) -> String {
    w.t2(
        "programme-span",
        "from",
        w.format_day(&one.from, &today),
        "until",
        w.format_last_day(&one.from, &one.until, &today),
    )
}

/// Parses the cursor. That of an open programme begins with `open.`.
fn parse_cursor(text: &str) -> Option<(bool, (Day, ProgrammeId))> {
    let open = text.strip_prefix("open.");
    let (day, id) = open.unwrap_or(text).split_once('.')?;
    Some((open.is_some(), (Day::parse(day)?, ProgrammeId::parse(id)?)))
}

pub(super) async fn list_programmes(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let view = PeriodView::parse(&asked);
    let after = parse_cursor(asked.value("after"));
    let query = ListQuery::parse(&asked);
    let found = ctx
        .read_transaction(move |tx| {
            let searched = |row: &programme::ListedProgramme| row.programme.name.clone();
            query.load(
                tx,
                Views { all: &PeriodView::ALL, open: view },
                after,
                &searched,
                |tx, view, after, rows_max| {
                    view.list_rows(after, rows_max, |is_open, after, rows_max| {
                        programme::list(
                            tx,
                            if is_open { ProgrammeState::Open } else { ProgrammeState::Closed },
                            after,
                            rows_max,
                        )
                    })
                },
            )
        })
        .await?;

    // Only the menu skips a list of one.
    if let ([only], true) = (found.rows.as_slice(), asked.has_value("skip", "1") && !found.is_export()) {
        return Ok(redirect_see_other(&format!("/programmes/{}", only.programme.id)));
    }

    let w = ctx.locale();
    let own_places: Vec<PlaceId> = ctx.principal().standings.iter().map(|post| post.place).collect();
    let new = Link::new("/programmes/new", w.t("programme-new"));
    let may_keep = ctx.is_allowed(Action::KeepProgramme, &own_places) && ctx.is_link_target_active(&new.href);
    let head = Head { action: may_keep.then_some(new), ..Head::new(w.t("programmes-title")) };

    let words = ListWords { search_hint: "finder-by-title", empty: "programmes-none" };
    let mut list = List::new(&ctx, head, &view.add_to(&Address::new("/programmes")), words, found);
    list.set_views(PeriodView::FIELD, PeriodView::list_labels("programmes-open", "programmes-closed", &w));
    list.set_cursor(|here, last| {
        let mark = if last.programme.state == ProgrammeState::Open { "open." } else { "" };
        here.with("after", format!("{mark}{}.{}", last.programme.from, last.programme.id))
    });
    list.page.file_name = Some("programmes".to_owned());

    list.add_column(Column::title("column-title").exported_as("list-name"), |row| {
        Cell::new(&row.programme.name).linked(format!("/programmes/{}", row.programme.id))
    });
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::fact("column-period").exported_as("list-from"), |row| {
        Cell::new(row.programme.from).shown_as(format_period(&row.programme, &w, ctx.today))
    });
    list.add_column(Column::exported("list-until"), |row| row.programme.until);
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        Cell::new(w.enum_label(row.programme.state))
            .tagged(TagKind::open_if(row.programme.state == ProgrammeState::Open))
    });
    list.respond(PageLayout::new(&ctx)).await
}

pub(super) type ProgrammeWithPlace = EntityWithPlace<Programme>;

/// Parses the id from the URL. An invalid id gives 404.
pub(super) fn parse_programme_id(text: &str) -> Result<ProgrammeId> {
    ProgrammeId::parse(text).ok_or(Error::NotFound)
}

pub(super) fn load_programme(tx: &mut Tx<'_>, id: ProgrammeId) -> Result<ProgrammeWithPlace> {
    let one = tx.get(id)?;
    let place = one.place;
    EntityWithPlace::load(tx, one, place)
}

/// Admits the leading group too, on the routes of its work plan.
pub(super) async fn load_authorised_programme(
    ctx: &RequestContext,
    id: &str,
) -> Result<(ProgrammeWithPlace, Option<StaffRole>)> {
    let id = parse_programme_id(id)?;
    let loaded = ctx.read_transaction(move |tx| load_programme(tx, id)).await?;
    let role = authorise_by_responsibility_role(ctx, id.uuid(), &loaded.place_path(), Visibility::Public).await?;
    Ok((loaded, role))
}
