//! Visit notes: the form used during a visit, and the lists for the author and the resident.

use app::list_limits::truncate_to_page;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::VisitNoteId;
use civic::people::standing::{Action, Visibility};
use civic::people::visit_note::{DEFAULT_RETENTION_DAYS, NOTE_CHARS_MAX, RETENTION_DAYS_MAX, VisitNote};
use civic::persons::PersonalDataKind;
use store::people::signed::ActingResident;
use store::people::{place, visit_note};
use store::{RowWithExtraColumn, Tx, UnauditedWriteReason};
use web::parts::own_data::list_own_visible_row_ids;
use web::{
    FormState, MenuEntry, Page, PageLayout, RequestContext, Route, idempotent_unaudited_write, redirect_see_other,
};

/// Number of visit notes per page.
const NOTES_PER_PAGE: u32 = 20;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/visits", Action::ReadNeeds, MenuEntry::Needs, list_authored_notes),
        Route::post("/visits", Action::ReadNeeds, delete_note_as_author).no_public_text(),
        Route::get("/visits/new", Action::NoteVisit, MenuEntry::Needs, show_note_form),
        Route::post("/visits/new", Action::NoteVisit, create_note).no_public_text(),
        Route::post("/mine/visits", Action::OwnThings, delete_note_as_resident).no_public_text(),
    ]
}

pub struct NoteView {
    pub id: VisitNoteId,
    pub words: String,
    /// A line with the note's date and expiry, and the name of the visited resident (for the author) or of the author
    /// (for the resident).
    pub facts: String,
    /// The idempotency key of the delete form.
    pub form: String,
}

fn build_note_view(
    ctx: &RequestContext,
    RowWithExtraColumn(note, name): RowWithExtraColumn<VisitNote, Option<String>>,
) -> NoteView {
    let w = ctx.locale();
    let days = w.t2(
        "visit-note-days",
        "day",
        w.format_day(&note.noted, &ctx.today),
        "until",
        w.format_day(&note.until, &ctx.today),
    );
    NoteView {
        id: note.id,
        words: note.words,
        facts: w.join_list(&[&name.unwrap_or_default(), &days]),
        form: ctx.new_idempotency_key(),
    }
}

/// Loads the visit notes about the current user. Notes written before the current sign-in method was set up are left
/// out.
pub fn load_notes_about_current_user(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Vec<NoteView>> {
    let Some(who) = ctx.signed_in_resident_id()? else { return Ok(Vec::new()) };
    let notes = visit_note::list_by_resident(tx, who, ctx.today)?;
    let seen =
        if notes.is_empty() { Vec::new() } else { list_own_visible_row_ids(tx, ctx, PersonalDataKind::VisitNote)? };
    Ok(notes.into_iter().filter(|one| seen.contains(&one.0.id.uuid())).map(|one| build_note_view(ctx, one)).collect())
}

#[derive(Template)]
#[template(path = "people/visit_note/list.html")]
struct NoteListPage {
    layout: PageLayout,
    done: Option<String>,
    notes: Vec<NoteView>,
    writes: bool,
    first: Option<String>,
    next: Option<String>,
}

async fn list_authored_notes(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (reader, author, after) = (ctx.clone(), ctx.account()?, VisitNoteId::parse(fields.value("after")));
    let (notes, last) = ctx
        .read_transaction(move |tx| {
            let mut notes = visit_note::list_by_author(tx, author, reader.today, after, NOTES_PER_PAGE + 1)?;
            let more = truncate_to_page(&mut notes, NOTES_PER_PAGE);
            let last = notes.last().filter(|_| more).map(|one| one.0.id);
            let places: std::collections::BTreeSet<_> = notes.iter().map(|one| one.0.place).collect();
            for place in places {
                if !reader.is_allowed(Action::NoteVisit, &place::ancestor_ids(tx, place)?) {
                    notes.retain(|one| one.0.place != place);
                }
            }
            Ok((notes, last))
        })
        .await?;
    ctx.set_access_log_subjects(notes.iter().map(|one| one.0.resident.uuid()));
    let done = [("kept", "visit-note-done"), ("gone", "visit-note-gone")]
        .into_iter()
        .find(|(word, _)| fields.has_value("done", word));
    let page = NoteListPage {
        layout: PageLayout::new(&ctx),
        done: done.map(|(_, key)| ctx.locale().t(key)),
        notes: notes.into_iter().map(|one| build_note_view(&ctx, one)).collect(),
        writes: ctx.principal().standings.iter().any(|one| ctx.is_allowed(Action::NoteVisit, &[one.place])),
        first: after.map(|_| "/visits".to_owned()),
        next: last.map(|id| format!("/visits?after={id}")),
    };
    Page(page).render_ok()
}

async fn delete_note_as_author(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (id, author) = (VisitNoteId::parse(fields.value("id")).ok_or(Error::Malformed)?, ctx.account()?);
    idempotent_unaudited_write(&ctx.to_anonymous(), &fields, UnauditedWriteReason::VisitNote, move |tx| {
        visit_note::delete(tx, id, author.uuid())?;
        Ok("/visits?done=gone".to_owned())
    })
    .await
}

async fn delete_note_as_resident(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = VisitNoteId::parse(fields.value("id")).ok_or(Error::Malformed)?;
    let who = ctx.signed_in_resident_id()?.ok_or(Error::Forbidden)?;
    idempotent_unaudited_write(&ctx.to_anonymous(), &fields, UnauditedWriteReason::VisitNote, move |tx| {
        visit_note::delete(tx, id, who.uuid())?;
        Ok("/mine?done=note".to_owned())
    })
    .await
}

#[derive(Template)]
#[template(path = "people/visit_note/new.html")]
struct NoteFormPage {
    layout: PageLayout,
    form: FormState,
    name: String,
    words_max: usize,
    days_max: i32,
}

/// Returns the resident who consented to the visit note. The request has such a resident only in helper mode.
fn authorise_visited_resident(ctx: &RequestContext) -> Result<Option<ActingResident>> {
    ctx.authorise_at_any_place()?;
    let resident = ctx.signed.as_ref().and_then(|signed| signed.resident.clone()).filter(|one| !one.own);
    if let Some(one) = &resident {
        ctx.authorise(&one.home, Visibility::Draft)?;
    }
    ctx.set_access_log_subjects([]);
    Ok(resident)
}

fn build_form_page(ctx: &RequestContext, resident: ActingResident, form: FormState) -> Page<NoteFormPage> {
    let name = resident.name.unwrap_or_default();
    Page(NoteFormPage {
        layout: PageLayout::new(ctx),
        form,
        name,
        words_max: NOTE_CHARS_MAX,
        days_max: RETENTION_DAYS_MAX,
    })
}

async fn show_note_form(ctx: RequestContext) -> Result<Response> {
    let Some(resident) = authorise_visited_resident(&ctx)? else { return Ok(redirect_see_other("/helper")) };
    let form = FormState::empty(&ctx.app).with_value("for", resident.id.to_string());
    build_form_page(&ctx, resident, form.with_value("until", ctx.today.plus_days(DEFAULT_RETENTION_DAYS).to_string()))
        .render_ok()
}

async fn create_note(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let resident = authorise_visited_resident(&ctx)?.ok_or(Error::Malformed)?;
    let w = ctx.locale();
    // The helper may have switched to another resident in another window.
    if !form.has_value("for", &resident.id.to_string()) {
        form = form.with_replaced_value("for", resident.id.to_string());
        form.add_error("words", w.t1("need-for-changed", "name", resident.name.clone().unwrap_or_default()));
    }
    let typed = VisitNote {
        id: VisitNoteId::generate(ctx.now, &mut ctx.app.entropy()),
        resident: resident.id,
        place: *resident.home.first().ok_or(Error::NotFound)?,
        author: ctx.account()?,
        words: form.value("words").to_owned(),
        noted: ctx.today,
        until: form.parse_day("until", &w).unwrap_or(ctx.today),
    };
    let note = match typed.validate(form.has_value("agreed", "1")) {
        Ok(note) if form.is_valid() => note,
        refused => {
            form.add_refusal_errors(&refused.err().unwrap_or_default(), "words", &w, &ctx.today);
            return build_form_page(&ctx, resident, form).render_unprocessable();
        }
    };
    idempotent_unaudited_write(&ctx.to_anonymous(), &form, UnauditedWriteReason::VisitNote, move |tx| {
        visit_note::insert(tx, &note)?;
        Ok("/visits?done=kept".to_owned())
    })
    .await
}
