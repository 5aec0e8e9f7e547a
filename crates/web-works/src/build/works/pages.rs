//! The diary page and the form for a note.

use crate::build::project::load_authorised_project;
use app::list_limits::truncate_to_page;
use app::{Error, Locale, OrRefuse, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::closing;
use civic::build::milestone::{MilestoneRefusal, MilestoneStep};
use civic::build::works::{self as law, DiaryNoteForm, NOTE_PHOTOS_MAX, WorksDiaryNote};
use civic::id::{FileId, MilestoneId, WorksId};
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::revision::RevisablePageKind;
use civic::steps::Steps;
use civic::time::Day;
use store::build::{final_account, milestone, works};
use store::files::{self, FileKind};
use web::parts::project::{ProjectData, load_project_data, parse_project_id};
use web::parts::revision::{self, HistoryLink};
use web::parts::{matrix_permissions, voice_note};
use web::{
    ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, idempotent_write, query_row_limit,
    save_photos, serve_photo,
};

const NOTES_PER_PAGE: u32 = 20;

struct DiaryNoteView {
    history: HistoryLink,
    /// The organisation that wrote the note.
    author: Option<String>,
    id: String,
    day: Day,
    when: String,
    line: Option<String>,
    progress: String,
    /// URL of the transcription page, while the note has a recording.
    spoken: Option<String>,
    more: Vec<(String, String)>,
    photos: Vec<(String, String)>,
}

#[derive(Template)]
#[template(path = "build/works/list.html")]
struct ConstructionDiaryPage {
    layout: PageLayout,
    title: String,
    project: String,
    here: String,
    notes: Vec<DiaryNoteView>,
    write: Option<String>,
    hears: bool,
    first: Option<String>,
    after: Option<String>,
}

/// The name of the budget line that a note is about, if any.
fn find_budget_line_name(note: &WorksDiaryNote, loaded: &ProjectData) -> Option<String> {
    let at = usize::try_from(note.line?).ok()?.checked_sub(1)?;
    loaded.project.budget.lines.get(at).map(|line| line.name.clone())
}

fn build_note_view(
    note: &WorksDiaryNote,
    loaded: &ProjectData,
    w: &Locale,
    today: Day,
    history: HistoryLink,
) -> DiaryNoteView {
    let when = w.format_day(&note.on, &today);
    let more = [
        ("works-quality", &note.quality),
        ("works-safety", &note.safety),
        ("works-material", &note.material),
        ("works-seen", &note.seen),
    ];
    DiaryNoteView {
        history,
        author: None,
        id: format!("note-{}", note.id),
        day: note.on,
        line: find_budget_line_name(note, loaded),
        progress: note.progress.clone(),
        spoken: note.audio.map(|_| format!("/works/{}", note.id)),
        more: more.into_iter().filter_map(|(key, text)| Some((w.t(key), text.clone()?))).collect(),
        photos: (1..=note.photos.len())
            .map(|n| (format!("/works/{}/photo/{n}", note.id), w.t2("works-photo-alt", "day", &when, "n", n)))
            .collect(),
        when,
    }
}

/// Lists the diary notes, latest first.
pub(super) async fn list_diary_notes(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let id = parse_project_id(&id)?;
    let (before, file) = (WorksId::parse(asked.value("before")), ExportFormat::from_query(&asked));
    let (loaded, mut notes, revised, open) = ctx
        .read_transaction(move |tx| {
            let loaded = load_project_data(tx, id)?;
            let revised = store::revision::list_revised_pages(tx, loaded.project.matter)?;
            let open = closing::check_no_final_account_published(&final_account::list_by_project(tx, id)?).is_ok();
            Ok((loaded, works::list_by_project(tx, id, before, query_row_limit(file, NOTES_PER_PAGE))?, revised, open))
        })
        .await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = [
            "list-day",
            "works-line",
            "heading-works-progress",
            "heading-works-quality",
            "heading-works-safety",
            "heading-works-material",
            "heading-works-seen",
        ];
        let rows = notes.into_iter().map(|note| {
            let line = find_budget_line_name(&note, &loaded);
            cells![note.on, line, note.progress, note.quality, note.safety, note.material, note.seen]
        });
        return export_list(&w, file, "works", head, rows).await;
    }
    let more = truncate_to_page(&mut notes, NOTES_PER_PAGE);
    let here = format!("/projects/{id}/works");
    let builds = open && law::has_works_diary(&loaded.project);
    let writes = ctx.is_allowed(Action::KeepWorks, &loaded.place_path())
        || matrix_permissions::has_responsibility_role(&ctx, id.uuid(), matrix_permissions::DIARY_WRITER_ROLES).await?;
    let ids = || notes.iter().map(|note| note.id);
    let authors = match ids().min().zip(ids().max()) {
        Some(range) => {
            ctx.read_transaction(move |tx| Ok(store::record::author::map_diary_notes_to_organisations(tx, id, range)?))
                .await?
        }
        None => std::collections::BTreeMap::new(),
    };
    let history = |id: WorksId| {
        revision::build_history_link(
            &ctx,
            RevisablePageKind::Works,
            id,
            &loaded.place_path(),
            revised.contains(&id.uuid()),
        )
    };
    let page = ConstructionDiaryPage {
        title: w.format_title(&loaded.project),
        project: format!("/projects/{id}"),
        write: (builds && writes).then(|| format!("{here}/new")),
        hears: writes,
        after: notes.last().filter(|_| more).map(|last| format!("{here}?before={}", last.id)),
        first: before.map(|_| here.clone()),
        here,
        notes: notes
            .iter()
            .map(|note| DiaryNoteView {
                author: authors.get(&note.id).cloned(),
                ..build_note_view(note, &loaded, &w, ctx.today, history(note.id))
            })
            .collect(),
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_matter(&loaded.matter),
    };
    Page(page).render_ok()
}

#[derive(Template)]
#[template(path = "build/works/new.html")]
struct NewNotePage {
    layout: PageLayout,
    form: FormState,
    about: String,
    title: String,
    back: String,
    action: String,
    lines: Vec<(String, String)>,
    milestones: Vec<(String, String)>,
}

/// Lists, as select options, the milestones that the current user can mark as reached with a diary note. Empty for the
/// monitoring group, which may only write notes.
async fn list_completable_milestones(ctx: &RequestContext, loaded: &ProjectData) -> Result<Vec<(String, String)>> {
    let id = loaded.project.id;
    if !ctx.is_allowed(Action::KeepWorks, &loaded.place_path())
        && !matrix_permissions::has_responsibility_role(
            ctx,
            id.uuid(),
            matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES,
        )
        .await?
    {
        return Ok(Vec::new());
    }
    let all = ctx.read_transaction(move |tx| Ok(milestone::list_by_project(tx, id)?)).await?;
    Ok(all
        .into_iter()
        .filter(|one| one.allows(MilestoneStep::Reach))
        .map(|one| (one.id.to_string(), one.what))
        .collect())
}

fn build_form_page(
    ctx: &RequestContext,
    loaded: &ProjectData,
    mut milestones: Vec<(String, String)>,
    form: FormState,
) -> Page<NewNotePage> {
    let w = ctx.locale();
    if !milestones.is_empty() {
        milestones.insert(0, (String::new(), w.t("works-milestone-none")));
    }
    let mut lines = vec![(String::new(), w.t("works-line-none"))];
    lines.extend((1..).zip(&loaded.project.budget.lines).map(|(n, line): (i64, _)| (n.to_string(), line.name.clone())));
    Page(NewNotePage {
        about: loaded.matter_caption(&w),
        title: w.format_title(&loaded.project),
        back: format!("/projects/{}/works", loaded.project.id),
        action: format!("/projects/{}/works/new", loaded.project.id),
        lines,
        milestones,
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_matter(&loaded.matter),
    })
}

pub(super) async fn show_note_form(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app)
        .with_value("day", ctx.today.to_string())
        .with_value("milestone", asked.value("milestone"));
    build_form_page(&ctx, &loaded, list_completable_milestones(&ctx, &loaded).await?, form).render_ok()
}

pub(super) async fn create_diary_note(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let w = ctx.locale();
    let on = f.parse_optional_day("day", &w).flatten();
    // Map a non-numeric value to budget line 0, so that validation reports an unknown line.
    let line = Some(f.value("line")).filter(|typed| !typed.is_empty()).map(|typed| typed.parse().unwrap_or(0));
    let spoken = voice_note::store_voice_note_from_form(&ctx, &mut f).await?;
    let (milestones, reached) =
        (list_completable_milestones(&ctx, &loaded).await?, MilestoneId::parse(f.value("milestone")));
    // The milestone's state is checked inside the transaction, because on a resubmitted form it is already `Reached`.
    let builds = ctx.is_allowed(Action::KeepWorks, &loaded.place_path())
        || matrix_permissions::has_responsibility_role(
            &ctx,
            loaded.project.id.uuid(),
            matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES,
        )
        .await?;
    if !f.value("milestone").is_empty() && (reached.is_none() || !builds) {
        f.add_error("milestone", w.t("field-choose"));
    }
    let said = f.clone();
    let form = DiaryNoteForm {
        on,
        line,
        progress: said.value("progress"),
        quality: said.value("quality"),
        safety: said.value("safety"),
        material: said.value("material"),
        seen: said.value("seen"),
        // The number of photos is validated below, when they are re-encoded.
        photos: 0,
    };
    // Validate the texts before re-encoding the photos.
    let fresh = || WorksId::generate(ctx.now, &mut ctx.app.entropy());
    let stand_in = spoken.as_ref().map(|_| FileId::from(uuid::Uuid::nil()));
    if let Err(faults) =
        law::create_diary_note_with_audio(&loaded.project, &form, (Vec::new(), stand_in), (fresh(), ctx.now, ctx.today))
    {
        for fault in faults {
            let field = civic::refusal::Refuse::field(&fault).unwrap_or("progress");
            // An unparsable date already has an error message, so do not add a second one.
            if f.error_for(field).is_none() {
                f.add_refusal_error(&fault, "progress", &w, &ctx.today);
            }
        }
    }
    let photos = save_photos(&ctx, &mut f, "photo", (0, NOTE_PHOTOS_MAX)).await?;
    if f.is_valid() {
        let id = loaded.project.id;
        let typed = f.clone();
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let built = uow.get(id)?;
            closing::check_no_final_account_published(&final_account::list_by_project(uow.tx, id)?)
                .map_err(|late| vec![late])?;
            let mut files = Vec::new();
            for photo in &photos {
                files.push(photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)?);
            }
            let form = DiaryNoteForm {
                on,
                line,
                progress: typed.value("progress"),
                quality: typed.value("quality"),
                safety: typed.value("safety"),
                material: typed.value("material"),
                seen: typed.value("seen"),
                photos: files.len(),
            };
            let with = (uow.new_id(), uow.now, uow.today);
            let audio = spoken.as_ref().map(|kept| kept.insert_row(uow)).transpose()?;
            let note = law::create_diary_note_with_audio(&built, &form, (files, audio), with)?;
            uow.insert(&note, AuditVerb::Create)?;
            if let Some(step) = reached {
                let step =
                    uow.tx.find(step)?.ok_or(MilestoneRefusal::Elsewhere).and_then(|one| one.mark_reached(&note));
                uow.update(&step.refuse()?, AuditVerb::Change)?;
            }
            uow.touch_matter_last_activity(note.matter)?;
            Ok(format!("/projects/{id}/works#note-{}", note.id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "progress", &ctx)? {
            return Ok(done);
        }
    }
    build_form_page(&ctx, &loaded, milestones, f).render_unprocessable()
}

/// Serves a photo of the work, which is as public as its project. `size=small` requests a smaller copy.
pub(super) async fn download_photo(
    ctx: RequestContext,
    Path((id, n)): Path<(String, usize)>,
    asked: FormState,
) -> Result<Response> {
    let id = WorksId::parse(&id).ok_or(Error::NotFound)?;
    let (loaded, file) = ctx
        .read_transaction(move |tx| {
            let note = tx.get(id)?;
            let loaded = load_project_data(tx, note.project)?;
            let file = match n.checked_sub(1).and_then(|at| note.photos.get(at)) {
                Some(file) => Some(files::get(tx, *file)?),
                None => None,
            };
            Ok((loaded, file))
        })
        .await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let file = file.ok_or(Error::NotFound)?;
    serve_photo(&ctx, file, &asked).await
}
