//! Forms to post a resolution publicly, and to correct the posted notice.

use super::pages::{load_posting, parse_posting_id};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::posting::{
    self as law, DISPLAY_LOCATIONS_CHARS_MAX, NOTICE_TEXT_CHARS_MAX, PublicNotice, PublicNoticeInput,
};
use civic::id::ResolutionId;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use store::decide::correction;
use store::lifecycle::matter;
use store::{Tx, UnitOfWork};
use web::parts::resolution::{ResolutionData, load_resolution_data};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

/// Maximum length of the reason for a correction, in characters.
const CORRECTION_REASON_CHARS_MAX: usize = 300;

#[derive(Template)]
#[template(path = "decide/posting/post.html")]
struct PostResolutionPage {
    layout: PageLayout,
    about: String,
    form: FormState,
    action: String,
    back: String,
    days: String,
}

async fn load_authorised_resolution(
    ctx: &RequestContext,
    id: &str,
) -> Result<(ResolutionId, ResolutionData, Option<StaffRole>)> {
    let id = ResolutionId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_resolution_data(tx, id)).await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    Ok((id, loaded, role))
}

async fn build_post_resolution_page(
    ctx: &RequestContext,
    id: ResolutionId,
    loaded: &ResolutionData,
    form: FormState,
) -> Result<Page<PostResolutionPage>> {
    let rules = ctx.app.rules(ctx.county.id).await?;
    let days = rules.rules_in_force_at(&loaded.place_path(), ctx.today).decision_posting_days().refuse()?.value;
    let w = ctx.locale();
    Ok(Page(PostResolutionPage {
        about: loaded.matter_caption(&ctx.locale()),
        action: format!("/r/{id}/post"),
        back: format!("/r/{id}"),
        days: w.t2("post-days", "n", days, "down", w.format_day(&ctx.today.period_end(days).plus_days(1), &ctx.today)),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

/// Shows the form, prefilled with the resolution's text.
pub(super) async fn show_post_resolution_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (id, loaded, _) = load_authorised_resolution(&ctx, &id).await?;
    if let Some(hung) = &loaded.posting {
        return Ok(redirect_see_other(&format!("/postings/{}", hung.id)));
    }
    let form = FormState::empty(&ctx.app)
        .with_value("text", &loaded.resolution.bare_text)
        .with_value("posted_on", ctx.today.to_string());
    build_post_resolution_page(&ctx, id, &loaded, form).await?.render_ok()
}

pub(super) async fn create_posting(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (id, loaded, role) = load_authorised_resolution(&ctx, &id).await?;
    let w = ctx.locale();
    let text = form.parse_multiline_text("text", NOTICE_TEXT_CHARS_MAX, &w);
    let hangs_at = parse_hangs_at(&mut form, &w);
    let posted_on = form.parse_day("posted_on", &w);
    if let (Some(text), Some(hangs_at), Some(posted_on), true) = (text, hangs_at, posted_on, form.is_valid()) {
        let hung = PublicNoticeInput { text, hangs_at, posted_on };
        let rules = ctx.app.rules(ctx.county.id).await?;
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let made = uow.get(id)?;
            // Marks count too: a comma can turn the sense, and a point a sum.
            if !hung.text.split_whitespace().eq(made.bare_text.split_whitespace()) {
                return Err(Error::refused(&law::PublicNoticeRefusal::OtherSense));
            }
            Ok(format!("/postings/{}", save_posting(uow, &rules, &made, hung.clone())?))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "text", &ctx)? {
            return Ok(done);
        }
    }
    build_post_resolution_page(&ctx, id, &loaded, form).await?.render_unprocessable()
}

pub(crate) fn parse_hangs_at(form: &mut FormState, w: &app::Locale) -> Option<String> {
    let hangs_at = form.parse_single_line_text("hangs_at", DISPLAY_LOCATIONS_CHARS_MAX, w);
    if importers::cues::names_sum_or_duty(form.value("hangs_at")) {
        form.add_error("hangs_at", w.t("post-hangs-at-only"));
    }
    hangs_at
}

pub(crate) fn save_posting(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &civic::rules::Rules,
    resolution: &civic::decide::resolution::Resolution,
    input: PublicNoticeInput,
) -> Result<civic::id::PostingId> {
    let path = store::people::place::ancestor_ids(uow.tx, resolution.place)?;
    let (in_force, id) = (rules.rules_in_force_at(&path, input.posted_on), uow.new_id());
    let posting = law::post_resolution_notice(resolution, input, &in_force, uow.today, id, uow.now).refuse()?;
    let living = matter::get_following_merge(uow.tx, posting.matter)?;
    law::mark_matter_posted(&living).refuse()?;

    uow.insert(&posting, AuditVerb::Post)?;
    uow.touch_matter_last_activity(living.id)?;
    Ok(id)
}

async fn load_authorised_posting(
    ctx: &RequestContext,
    id: &str,
) -> Result<(PublicNotice, ResolutionData, Option<StaffRole>)> {
    let id = parse_posting_id(id)?;
    let (hung, loaded) = ctx.read_transaction(move |tx| load_posting(tx, id)).await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    Ok((hung, loaded, role))
}

#[derive(Template)]
#[template(path = "decide/posting/correct.html")]
struct CorrectionFormPage {
    layout: PageLayout,
    about: String,
    form: FormState,
    action: String,
    back: String,
    now_says: String,
    /// Whether the correction must be marked as substantial, which is the case after a recount.
    forced: bool,
    substance: Vec<(String, String)>,
}

/// Whether the vote was recounted since the notice was posted or last substantially corrected. If so, the next
/// correction always counts as substantial (docs/reference/postings.md).
fn is_outdated_by_recount(tx: &mut Tx<'_>, hung: &PublicNotice, loaded: &ResolutionData) -> Result<bool> {
    if loaded.count.corrects.is_none() {
        return Ok(false);
    }
    let corrections = correction::list_by_posting(tx, hung.id)?;
    let said = corrections.iter().filter(|c| c.substantial).map(|c| c.recorded_at).max().unwrap_or(hung.created_at);
    Ok(loaded.count.recorded_at > said)
}

async fn build_correction_page(
    ctx: &RequestContext,
    hung: &PublicNotice,
    loaded: &ResolutionData,
    form: FormState,
) -> Result<Page<CorrectionFormPage>> {
    let id = hung.id;
    let forced = ctx
        .read_transaction(move |tx| {
            let (hung, loaded) = load_posting(tx, id)?;
            is_outdated_by_recount(tx, &hung, &loaded)
        })
        .await?;
    let w = ctx.locale();
    Ok(Page(CorrectionFormPage {
        about: loaded.matter_caption(&ctx.locale()),
        action: format!("/postings/{id}/correct"),
        back: format!("/postings/{id}"),
        now_says: w.format_title(&civic::title::Title::new(&hung.text, loaded.resolution.ground)),
        forced,
        substance: vec![
            ("yes".to_owned(), w.t("correct-substantial-yes")),
            ("no".to_owned(), w.t("correct-substantial-no")),
        ],
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

/// Shows the form, prefilled with the current text.
pub(super) async fn show_correction_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (hung, loaded, _) = load_authorised_posting(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).showing(&list_posting_values(&hung));
    build_correction_page(&ctx, &hung, &loaded, form).await?.render_ok()
}

/// Corrects a posting, keeping the old text. The correction is always dated today, because the web page showed the old
/// text until then.
pub(super) async fn submit_correction(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (hung, loaded, role) = load_authorised_posting(&ctx, &id).await?;
    let w = ctx.locale();
    let id = hung.id;
    let recounted = ctx.read_transaction(move |tx| {
        load_posting(tx, id).and_then(|(hung, loaded)| is_outdated_by_recount(tx, &hung, &loaded))
    });
    // After a recount the program writes the text, so that the correction cannot add what nobody voted on.
    let text = if recounted.await? {
        Some(String::new())
    } else {
        form.parse_multiline_text("text", NOTICE_TEXT_CHARS_MAX, &w)
    };
    let stored = ctx.app.locale(app::Lang::default());
    let reason = form.parse_single_line_text("reason", CORRECTION_REASON_CHARS_MAX, &w);
    let said = match form.value("substantial") {
        "yes" => Some(true),
        "no" => Some(false),
        _ => None,
    };
    if let (Some(text), Some(reason)) = (text, reason) {
        let rules = ctx.app.rules(ctx.county.id).await?;
        let (id, path) = (hung.id, loaded.place_path());
        let missing = w.t("field-choose");
        let shown = form.read_shown();
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let (hung, loaded) = load_posting(uow.tx, id)?;
            let recounted = is_outdated_by_recount(uow.tx, &hung, &loaded)?;
            loaded.resolution.check_posting_correctable(recounted).refuse()?;
            let voted = &loaded.resolution.bare_text;
            let stands = loaded.resolution.state != civic::decide::resolution::ResolutionState::Void;
            let earlier_note = hung.text.strip_prefix(voted.as_str()).unwrap_or_default();
            // Postings of earlier releases have words of their own around the voted ones.
            let first_posted = correction::list_by_posting(uow.tx, id)?
                .into_iter()
                .min_by_key(|one| one.turn)
                .map_or_else(|| hung.text.clone(), |one| one.before);
            let only_respells = |old: &str, new: &str| {
                importers::cues::is_spelling_correction(old, new) && store::people::sound::sounds_same(old, new)
            };
            let text = if recounted {
                let key = if stands { "correct-recounted" } else { "correct-recounted-void" };
                format!("{voted}\n{}", stored.t1(key, "n", i64::from(hung.corrections) + 1))
            } else if only_respells(voted, text.strip_suffix(earlier_note).unwrap_or(&text))
                || (loaded.count.corrects.is_none() && only_respells(&first_posted, &text))
            {
                text.clone()
            } else {
                return Err(Error::refused(&law::PublicNoticeRefusal::OtherSense));
            };
            let substantial = if recounted { Some(true) } else { said };
            // The user did not choose whether the correction is substantial. This error is turned into a field error
            // below.
            let Some(substantial) = substantial else { return Err(Error::Malformed) };
            if substantial && !recounted {
                loaded.resolution.check_posting_may_restart(hung.until, uow.today).refuse()?;
            }

            let new = uow.new_id();
            let in_force = rules.rules_in_force_at(&path, uow.today);
            let (next, made) = law::correct_public_notice(
                &hung,
                text,
                reason.clone(),
                substantial,
                uow.today,
                &in_force,
                new,
                uow.now,
            )
            .refuse()?;
            shown.check(&list_posting_values(&hung))?;

            uow.update(&next, AuditVerb::Correct)?;
            uow.insert(&made, AuditVerb::Create)?;
            uow.touch_matter_last_activity(loaded.matter.id)?;
            Ok(format!("/postings/{id}#c-{}", made.turn))
        })
        .await;
        match written {
            Err(Error::Malformed) if said.is_none() => form.add_error("substantial", missing),
            Err(error) => form.attach_refusal_or_propagate(error, "text", &w, &ctx.today)?,
            done => return done,
        }
    }
    build_correction_page(&ctx, &hung, &loaded, form).await?.render_unprocessable()
}

fn list_posting_values(posting: &PublicNotice) -> FormState {
    FormState::default().with_value("text", &posting.text)
}
