//! One form that turns all passed motions of a meeting into resolutions, attaches the signed sheets and posts them.

use super::forms::{
    ResolutionTerms, SIGNED_SHEET_PHOTOS_MAX, attach_signed_sheets, parse_sum, parse_who_acts, save_resolution,
};
use crate::posting::forms::{parse_hangs_at, save_posting};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::motion::Motion;
use civic::decide::posting::PublicNoticeInput;
use civic::id::MeetingId;
use store::Tx;
use store::decide::{motion, posting, resolution};
use web::parts::place::{EntityWithPlace, load_authorised_entity};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, save_photos};

struct PassedMotion {
    motion: Motion,
    /// The names of the motion's fields end in its position among all of the meeting's motions, which never changes.
    who_field: String,
    deadline_field: String,
    /// Only for a motion that names an amount, because no other sum was voted.
    sum_field: Option<String>,
    /// Once the resolution exists: the URL of its next step, and that link's translation key.
    next_step: Option<(String, &'static str)>,
    /// The form for this motion alone, which also takes a later start.
    single_form: String,
    steps_form: String,
}

fn load_passed_motions(tx: &mut Tx<'_>, id: MeetingId) -> Result<EntityWithPlace<Vec<PassedMotion>>> {
    let (place, mut passed) = (tx.get(id)?.place, Vec::new());
    for (position, motion) in motion::list_by_meeting(tx, id)?.into_iter().enumerate() {
        if !motion.needs_resolution() {
            continue;
        }
        let matter = store::lifecycle::matter::get_following_merge(tx, motion.matter)?;
        let next_step = match resolution::list_by_matter(tx, matter.id)?.iter().find(|one| one.motion == motion.id) {
            None => None,
            Some(made) => Some(match posting::find_by_resolution(tx, made.id)? {
                Some(posted) => (format!("/postings/{}/print", posted.id), "posting-print"),
                None => (format!("/r/{}/post", made.id), "work-kind-post"),
            }),
        };
        let number = matter.number.ok_or(Error::NotFound)?;
        passed.push(PassedMotion {
            who_field: format!("who_acts{position}"),
            deadline_field: format!("deadline{position}"),
            sum_field: importers::cues::list_possible_sums(motion.current_wording())
                .first()
                .map(|_| format!("sum{position}")),
            single_form: format!("/m/{number}/resolve?motion={}", motion.id),
            steps_form: format!("/m/{number}/prepare#steps"),
            next_step,
            motion,
        });
    }
    EntityWithPlace::load(tx, passed, place)
}

#[derive(Template)]
#[template(path = "decide/resolution/batch.html")]
struct BatchPage {
    layout: PageLayout,
    form: FormState,
    id: MeetingId,
    resolved: Vec<PassedMotion>,
    open: Vec<PassedMotion>,
}

fn build_page(
    ctx: &RequestContext,
    id: MeetingId,
    loaded: EntityWithPlace<Vec<PassedMotion>>,
    form: FormState,
) -> Page<BatchPage> {
    let layout = loaded.page_layout(ctx);
    let (resolved, open) = loaded.noun.into_iter().partition(|one| one.next_step.is_some());
    Page(BatchPage { layout, form, id, resolved, open })
}

pub(super) async fn show_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = MeetingId::parse(&id).ok_or(Error::NotFound)?;
    let (loaded, _) = load_authorised_entity(&ctx, id, load_passed_motions).await?;
    build_page(&ctx, id, loaded, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn resolve_and_post_motions(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (id, w) = (MeetingId::parse(&id).ok_or(Error::NotFound)?, ctx.locale());
    let (loaded, role) = load_authorised_entity(&ctx, id, load_passed_motions).await?;
    let mut chosen = Vec::new();
    // A motion whose fields stay empty waits, so that one refused motion does not hold back the others.
    for one in &loaded.noun {
        if [&one.who_field, &one.deadline_field]
            .into_iter()
            .chain(&one.sum_field)
            .any(|name| !form.value(name).trim().is_empty())
        {
            let who_acts = parse_who_acts(&mut form, &one.who_field, &w).unwrap_or_default();
            let deadline = form.parse_optional_day(&one.deadline_field, &w).flatten();
            let sum = one.sum_field.as_ref().and_then(|name| parse_sum(&mut form, name, &w));
            chosen.push((one.motion.id, ResolutionTerms { who_acts, sum, deadline, ..ResolutionTerms::default() }));
        }
    }
    if chosen.is_empty() {
        form.add_error("motions", w.t("resolve-all-empty"));
    }
    let hangs_at = if form.value("hangs_at").trim().is_empty() { None } else { parse_hangs_at(&mut form, &w) };
    let photos = save_photos(&ctx, &mut form, "photo", (0, SIGNED_SHEET_PHOTOS_MAX)).await?;
    if form.is_valid() {
        let rules = ctx.app.rules(ctx.county.id).await?;
        // The transaction returns only the refusal, so it notes here which motion it had reached.
        let reached = std::sync::Arc::new(std::sync::Mutex::new(None));
        let noted = reached.clone();
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            for (motion, terms) in &chosen {
                if let Ok(mut noted) = noted.lock() {
                    *noted = Some(*motion);
                }
                let motion = uow.get(*motion)?;
                let made = save_resolution(uow, &rules, &motion, terms.clone())?;
                if !photos.is_empty() {
                    attach_signed_sheets(uow, made, &photos)?;
                }
                if let Some(hangs_at) = hangs_at.clone() {
                    let made = uow.get(made)?;
                    let input = PublicNoticeInput { text: made.bare_text.clone(), hangs_at, posted_on: uow.today };
                    save_posting(uow, &rules, &made, input)?;
                }
            }
            Ok(format!("/meetings/{id}/resolve"))
        })
        .await;
        let reached = reached.lock().ok().and_then(|reached| *reached);
        match (written, loaded.noun.iter().find(|one| Some(one.motion.id) == reached && one.next_step.is_none())) {
            (Err(Error::Refused(refusal)), Some(one)) => {
                let field = match (refusal.field, &one.sum_field) {
                    (Some("deadline"), _) => &one.deadline_field,
                    (Some("sum"), Some(field)) => field,
                    _ => &one.who_field,
                };
                form.add_error(field, w.refusal_message(&*refusal, &ctx.today));
            }
            (written, _) => return written,
        }
    }
    build_page(&ctx, id, loaded, form).render_unprocessable()
}
