//! Lets an organiser type in a signed paper sign-in sheet page by page. Its rows start ticked, so the organiser must
//! also count the signatures: a preset alone makes no quorum.

use super::load::{MeetingData, load_authorised_meeting};
use app::decide::meeting::writes::{self, AttendanceInput};
use app::record::rules::labels::format_count_in_voting_units;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::attendance::{AttendanceMode, AttendanceState};
use civic::decide::steps::MeetingStep;
use civic::steps::Steps;
use std::collections::BTreeSet;
use store::decide::{attendance, roll};
use uuid::Uuid;
use web::parts::meeting::sort_register_entries_by_name;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Rows on one page of the printed sheet.
const SIGN_IN_ROWS_PER_PAGE: usize = scan::ScannablePageLayout::SIGN_IN_ROWS_MAX;

/// One row of the printed page.
struct SignInRow {
    unit: Uuid,
    label: String,
    /// Whether this household or resident is already checked in.
    came: bool,
    on: bool,
}

#[derive(Template)]
#[template(path = "decide/meeting/signed-page.html")]
struct SignInEntryPage {
    layout: PageLayout,
    form: FormState,
    id: String,
    title: String,
    tally: String,
    open: bool,
    page: usize,
    pages: usize,
    rows: Vec<SignInRow>,
    /// Whether every row is already checked in.
    done: bool,
}

/// Returns the rows of the requested page, its number (from 1), and the number of pages.
async fn load_page_rows(
    ctx: &RequestContext,
    loaded: &MeetingData,
    form: &FormState,
) -> Result<(Vec<SignInRow>, usize, usize)> {
    let (id, mode) = loaded.roll.as_ref().map(|roll| (roll.id, roll.mode)).ok_or(Error::NotFound)?;
    let (named, marks) = ctx
        .read_transaction(move |tx| {
            Ok((
                sort_register_entries_by_name(roll::list_roll_call_rows(tx, id, mode)?),
                attendance::list_by_voter_list(tx, id)?,
            ))
        })
        .await?;
    let came: BTreeSet<Uuid> = marks.iter().filter(|a| a.state != AttendanceState::Mistaken).map(|a| a.unit).collect();
    let pages = named.len().div_ceil(SIGN_IN_ROWS_PER_PAGE).max(1);
    let asked = civic::text::parse_count(form.value("page"), u32::MAX).and_then(|n| usize::try_from(n).ok());
    let page = asked.unwrap_or(1).clamp(1, pages);
    let nameless = ctx.locale().t("meeting-name-erased");
    let rows =
        named.into_iter().zip(1_usize..).skip((page - 1) * SIGN_IN_ROWS_PER_PAGE).take(SIGN_IN_ROWS_PER_PAGE).map(
            |(one, n)| SignInRow {
                label: format!("{n} {}", one.name.as_deref().unwrap_or(&nameless)),
                came: came.contains(&one.unit),
                on: true,
                unit: one.unit,
            },
        );
    Ok((rows.collect(), page, pages))
}

fn build_sign_in_entry_page(
    ctx: &RequestContext,
    loaded: &MeetingData,
    (rows, page, pages): (Vec<SignInRow>, usize, usize),
    form: FormState,
) -> Result<Page<SignInEntryPage>> {
    let (w, (_, mode)) = (ctx.locale(), loaded.body_and_mode()?);
    Ok(Page(SignInEntryPage {
        id: loaded.meeting.id.to_string(),
        title: loaded.title(),
        tally: w.t1("room-tally", "units", format_count_in_voting_units(&w, mode, loaded.sums.there.units)),
        open: loaded.meeting.allows(MeetingStep::Attend),
        done: rows.iter().all(|row| row.came),
        page,
        pages,
        rows,
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

/// Shows one page of the sheet, with every row ticked.
pub(super) async fn show_sign_in_entry_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    let rows = load_page_rows(&ctx, &loaded, &asked).await?;
    build_sign_in_entry_page(&ctx, &loaded, rows, FormState::empty(&ctx.app))?.render_ok()
}

/// Checks in the ticked rows and redirects to the next page. A row that was already checked in is unchanged, even if
/// the attendee has left.
pub(super) async fn record_sign_in_sheet_page(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let (mut rows, n, pages) = load_page_rows(&ctx, &loaded, &form).await?;
    for row in &mut rows {
        row.on = form.all_values("unit").any(|ticked| Uuid::try_parse(ticked) == Ok(row.unit));
    }
    let id = loaded.meeting.id;
    let next =
        if n < pages { format!("/meetings/{id}/signed-page?page={}", n + 1) } else { format!("/meetings/{id}/roll") };
    let ticked: Vec<Uuid> = rows.iter().filter(|row| row.on && !row.came).map(|row| row.unit).collect();
    if ticked.is_empty() {
        return Ok(web::redirect_see_other(&next));
    }

    let counted = civic::text::parse_count(form.value("signatures"), u32::MAX);
    if counted != u32::try_from(rows.iter().filter(|row| row.on).count()).ok() {
        let key = if counted.is_some() { "signed-page-differs" } else { "signed-page-uncounted" };
        form.add_error("signatures", ctx.locale().t(key));
        return build_sign_in_entry_page(&ctx, &loaded, (rows, n, pages), form)?.render_unprocessable();
    }

    let rules = ctx.app.rules(ctx.county.id).await?;
    let (path, day) = (loaded.place_path(), loaded.rules_effective_day(ctx.today));
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let force = rules.rules_in_force_at(&path, day);
        for unit in &ticked {
            let came = AttendanceInput { unit: *unit, who: None, mandate: false, presence: AttendanceMode::There };
            writes::record_arrival(uow, &force, id, came, uow.now)?;
        }
        Ok(next.clone())
    })
    .await;
    match form.catch_refusal_as_field_error(written, "unit", &ctx)? {
        Some(done) => Ok(done),
        None => build_sign_in_entry_page(&ctx, &loaded, (rows, n, pages), form)?.render_unprocessable(),
    }
}
