//! Triages several ordinary needs with one form. Dangers, referrals and private cases go through the need's own page.

use super::suggestions::{load_suggested_title, suggest_category};
use app::intake::need::{allocate_public_number, check_handler_is_not_named, find_danger_words, refusals_to_error};
use app::intake::proposal::check_triage_keeps_proposal;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::AccountId;
use civic::intake::need::{Need, NeedEntryPoint, NeedOutcome, TriageDecision, TriageForm, triage_need};
use civic::lifecycle::matter::{Category, MATTER_TITLE_CHARS_MAX};
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::stage::MatterKind;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::intake::need;
use store::people::place;
use web::parts::named_staff::StaffNames;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const NEEDS_PER_FORM: usize = 10;
/// The form chooses among this many of the oldest needs.
const CANDIDATES_MAX: u32 = 50;

/// One need. Its fields end in its id, so that a colleague's work cannot shift them to another need.
struct BatchRow {
    need: Need,
    sorting_field: String,
    title_field: String,
    category_field: String,
}

#[derive(Template)]
#[template(path = "intake/need/batch.html")]
struct BatchPage {
    layout: PageLayout,
    form: FormState,
    saved: bool,
    rows: Vec<BatchRow>,
    sortings: Vec<(String, String)>,
    categories: Vec<(String, String)>,
}

/// The ways that the form offers, each with the outcome that names it.
const OFFERED_WAYS: [(TriageDecision, NeedOutcome); 2] =
    [(TriageDecision::AtOnce, NeedOutcome::WillDo), (TriageDecision::SelfGovernance, NeedOutcome::Discuss)];

/// Loads the untriaged needs of the village on whose committee the user sits.
async fn load_rows(ctx: &RequestContext) -> Result<(Vec<Place>, Vec<BatchRow>)> {
    ctx.authorise_at_any_place()?;
    let seat = ctx.principal().standings.into_iter().find(|one| one.role == StaffRole::Committee);
    let (village, today) = (seat.ok_or(Error::Forbidden)?.place, ctx.today);
    ctx.authorise(&[village], Visibility::Draft)?;
    let read = ctx.read_transaction(move |tx| {
        let ancestors = place::ancestors(tx, village)?;
        Ok((StaffNames::load(tx, &ancestors, today)?, need::list_untriaged(tx, village, CANDIDATES_MAX)?, ancestors))
    });
    let (staff, needs, ancestors) = read.await?;
    let is_ordinary = |need: &Need| {
        let is_plain = |words: &str| staff.find_named_post(words).is_none() && find_danger_words(words).is_none();
        need.door != NeedEntryPoint::Danger && need.audio.is_none() && need.what.as_deref().is_some_and(is_plain)
    };
    let build_row = |need: Need| {
        let [sorting_field, title_field, category_field] =
            ["sorting", "title", "category"].map(|name| format!("{name}-{}", need.id.uuid().as_u128()));
        BatchRow { need, sorting_field, title_field, category_field }
    };
    let rows: Vec<BatchRow> = needs.into_iter().filter(is_ordinary).take(NEEDS_PER_FORM).map(build_row).collect();
    ctx.set_access_log_subjects(rows.iter().map(|row| row.need.id.uuid()));
    Ok((ancestors, rows))
}

fn build_page(
    ctx: &RequestContext,
    ancestors: &[Place],
    rows: Vec<BatchRow>,
    form: FormState,
    saved: bool,
) -> Page<BatchPage> {
    let w = ctx.locale();
    let sortings = std::iter::once((String::new(), w.t("needs-batch-later")))
        .chain(OFFERED_WAYS.map(|(way, outcome)| (way.as_str().to_owned(), w.enum_label(outcome))))
        .collect();
    let categories =
        std::iter::once((String::new(), w.t("choose"))).chain(w.enum_select_options(Category::ALL)).collect();
    Page(BatchPage { layout: PageLayout::for_place(ctx, ancestors), form, saved, rows, sortings, categories })
}

pub(super) async fn show_batch_form(ctx: RequestContext, query: FormState) -> Result<Response> {
    let (ancestors, rows) = load_rows(&ctx).await?;
    let mut form = FormState::empty(&ctx.app);
    for row in &rows {
        form = form
            .with_value(&row.title_field, load_suggested_title(&ctx, &row.need).await?)
            .with_value(&row.category_field, suggest_category(&row.need).map_or("", StrEnum::as_str));
    }
    build_page(&ctx, &ancestors, rows, form, query.has_value("done", "1")).render_ok()
}

fn save_triage(
    uow: &mut UnitOfWork<'_, '_>,
    (need, sorting, title, category): &(Need, TriageDecision, String, Category),
    owner: AccountId,
) -> Result<()> {
    let need = need::get_excluding_complaints(uow.tx, need.id)?;
    check_handler_is_not_named(uow, &need)?;
    let matter = uow.get(need.matter)?.with_place_and_kind(need.place, MatterKind::Works);
    let ancestors = place::ancestors(uow.tx, need.place)?;
    let number = allocate_public_number(uow.tx, &ancestors, uow.today)?;
    let form = TriageForm {
        sorting: *sorting,
        title,
        public_text: title,
        categories: &[*category],
        pressing: &need.pressing,
        owner,
        referred_to: "",
        handed: None,
    };
    let (need, matter) =
        triage_need(&need, &matter, &form, number, uow.today).map_err(|faults| refusals_to_error(&faults))?;
    check_triage_keeps_proposal(uow.tx, &need, &matter)?;
    uow.update(&matter, AuditVerb::Sort)?;
    uow.update(&need, AuditVerb::Sort)?;
    Ok(())
}

pub(super) async fn triage_needs(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let ((ancestors, rows), w, owner) = (load_rows(&ctx).await?, ctx.locale(), ctx.account()?);
    let mut chosen = Vec::new();
    for row in &rows {
        let Some((sorting, _)) =
            OFFERED_WAYS.into_iter().find(|(way, _)| form.has_value(&row.sorting_field, way.as_str()))
        else {
            continue;
        };
        let title = form.parse_single_line_text(&row.title_field, MATTER_TITLE_CHARS_MAX, &w);
        let category = form.parse_enum::<Category>(&row.category_field, &w);
        chosen.extend(title.zip(category).map(|(title, category)| (row.need.clone(), sorting, title, category)));
    }
    if !form.is_valid() {
        return build_page(&ctx, &ancestors, rows, form, false).render_unprocessable();
    }
    let written = idempotent_write(&ctx, Some(StaffRole::Committee), &form, move |uow| {
        if chosen.is_empty() {
            return Err(Error::invalid("needs-batch-none-chosen", None));
        }
        chosen.iter().try_for_each(|one| save_triage(uow, one, owner))?;
        Ok("/needs/sort?done=1".to_owned())
    })
    .await;
    let first = rows.first().map_or_else(|| "form".to_owned(), |row| row.sorting_field.clone());
    form.respond_or_redisplay_form(written, &first, &ctx, async |form| {
        Ok(build_page(&ctx, &ancestors, rows, form, false))
    })
    .await
}
