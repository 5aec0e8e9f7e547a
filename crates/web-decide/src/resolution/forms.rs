//! Forms to create a resolution from a passed motion and to attach the signed paper.

use super::pages::parse_resolution_id;
use crate::competence;
use crate::topic::describe_missing_step;
use app::record::rules::labels::rule_href;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::Meeting;
use civic::decide::motion::Motion;
use civic::decide::prior_step::MissingPriorStep;
use civic::decide::resolution::ResolutionRefusal;
use civic::decide::resolution::{self as law, RESPONSIBLE_NAME_CHARS_MAX, ResolutionInput};
use civic::id::{FileId, MotionId, PlaceId, ResolutionId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::money::Fen;
use civic::people::place::Place;
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::rules::Rules;
use civic::time::Day;
use importers::cues;
use store::decide::{motion, resolution};
use store::files::FileKind;
use store::lifecycle::matter;
use store::people::place;
use store::{Tx, UnitOfWork};
use web::parts::resolution::load_resolution_data;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, save_photos};

/// Maximum number of photos of one signed sheet. A village of eighty households fills four pages.
pub const SIGNED_SHEET_PHOTOS_MAX: usize = 6;

/// A motion that passed but has no resolution yet, with the required preparatory steps that are still missing.
struct MotionAwaitingResolution {
    motion: Motion,
    meeting: Meeting,
    counted_on: Day,
    gaps: Vec<MissingPriorStep>,
}

/// Lists the prior steps still missing for a decision by the meeting `held` on the day `on`.
fn list_missing_prior_steps(
    tx: &mut Tx<'_>,
    rules: &Rules,
    matter: &Matter,
    held: &Meeting,
    on: Day,
) -> Result<Vec<MissingPriorStep>> {
    let Some(body) = held.sort.deciding_body() else { return Ok(Vec::new()) };
    let path = place::ancestor_ids(tx, held.place)?;
    Ok(store::decide::competence::load_context(tx, matter.id)?
        .missing_prior_steps(&rules.rules_in_force_at(&path, on), body))
}

struct NewResolutionData {
    matter: Matter,
    ancestors: Vec<Place>,
    ready: Vec<MotionAwaitingResolution>,
    /// Why the only passed motion can get no resolution.
    obstacle: Option<app::error::RefusalMessage>,
    has_open_yes: bool,
}

fn load_passed_motions(tx: &mut Tx<'_>, rules: &Rules, number: &PublicNumber) -> Result<NewResolutionData> {
    let matter = matter::get_by_number(tx, number)?;
    let ancestors = place::ancestors(tx, matter.place)?;
    let made = resolution::list_by_matter(tx, matter.id)?;
    let mut ready = Vec::new();
    for put in motion::list_by_matter_without_recusals(tx, matter.id)? {
        let Some(last) = put.count.filter(|_| put.needs_resolution()) else { continue };
        if made.iter().any(|resolution| resolution.motion == put.id) {
            continue;
        }
        let held = tx.get(put.meeting)?;
        let counted_on = tx.get(last)?.counted_on;
        let gaps = list_missing_prior_steps(tx, rules, &matter, &held, counted_on)?;
        ready.push(MotionAwaitingResolution { motion: put, meeting: held, counted_on, gaps });
    }

    let obstacle = match ready.as_slice() {
        [only] => app::error::find_refusal(check_body_could_decide(
            tx,
            rules,
            &matter,
            (&only.meeting, &only.motion),
            only.counted_on,
        ))?,
        _ => None,
    };
    let has_open_yes = !store::decide::promise::source::list_open_yeses(tx, matter.id)?.is_empty();

    Ok(NewResolutionData { matter, ancestors, ready, obstacle, has_open_yes })
}

struct MissingPriorStepView {
    text: String,
    rule: String,
    href: String,
}

#[derive(Template)]
#[template(path = "decide/resolution/resolve.html")]
struct NewResolutionPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    action: String,
    motions: Vec<(String, String)>,
    gaps: Vec<MissingPriorStepView>,
    prepare: String,
    has_open_yes: bool,
}

fn build_missing_step_view(gap: &MissingPriorStep, w: &Locale) -> MissingPriorStepView {
    MissingPriorStepView { text: describe_missing_step(w, gap), rule: gap.rule.id.clone(), href: rule_href(&gap.rule) }
}

fn build_new_resolution_page(ctx: &RequestContext, passed: &NewResolutionData, form: FormState) -> NewResolutionPage {
    let w = ctx.locale();
    let number = passed.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let chosen = passed.ready.iter().find(|one| form.value("motion") == one.motion.id.to_string());
    let motions = passed
        .ready
        .iter()
        .map(|one| {
            let body = one.meeting.sort.deciding_body().map(|body| w.enum_label(body)).unwrap_or_default();
            let day = w.format_day(&one.counted_on, &ctx.today);
            let label = w.t3("resolution-motion", "day", day, "body", body, "text", one.motion.current_wording());
            (one.motion.id.to_string(), label)
        })
        .collect();
    NewResolutionPage {
        layout: PageLayout::for_place(ctx, &passed.ancestors)
            .with_matter(&passed.matter)
            .barring("resolve", passed.obstacle.as_ref().filter(|_| form.is_valid())),
        action: format!("/m/{number}/resolve"),
        has_open_yes: passed.has_open_yes,
        // A refused form stays, with what was typed.
        prepare: format!("/m/{number}/prepare"),
        motions,
        gaps: chosen
            .map(|one| one.gaps.iter().map(|gap| build_missing_step_view(gap, &w)).collect())
            .unwrap_or_default(),
        number,
        form,
    }
}

async fn load_authorised_motions(ctx: &RequestContext, number: &str) -> Result<NewResolutionData> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let passed = ctx.read_transaction(move |tx| load_passed_motions(tx, &rules, &number)).await?;
    let path: Vec<PlaceId> = passed.ancestors.iter().map(|place| place.id).collect();
    ctx.authorise(&path, Visibility::Public)?;
    Ok(passed)
}

pub(super) async fn show_new_resolution_form(
    ctx: RequestContext,
    Path(number): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let passed = load_authorised_motions(&ctx, &number).await?;
    let chosen = passed.ready.iter().find(|one| asked.value("motion") == one.motion.id.to_string());
    let mut form = FormState::empty(&ctx.app);
    if let Some(one) = chosen.or_else(|| passed.ready.first()) {
        form = form.with_value("motion", one.motion.id.to_string());
    }
    Page(build_new_resolution_page(&ctx, &passed, form)).render_ok()
}

/// Returns the resolution's sum, and refuses a sum that nobody voted on. A motion names its sum in its own
/// words, so leaving the field empty does not lift it.
fn match_sum_to_vote(voted: &str, sum: Option<Fen>) -> std::result::Result<Option<Fen>, ResolutionRefusal> {
    match (sum, cues::list_total_costs(voted).as_slice()) {
        (Some(sum), _) if !cues::list_possible_sums(voted).contains(&sum) => Err(ResolutionRefusal::OtherSum),
        (Some(_), _) | (None, []) => Ok(sum),
        // Of several totals, such as one for each phase, the lowest binds until somebody types another.
        (None, totals) => Ok(totals.iter().copied().min()),
    }
}

/// What staff add to a passed motion.
#[derive(Clone, Default)]
pub(super) struct ResolutionTerms {
    pub(super) who_acts: String,
    pub(super) sum: Option<Fen>,
    pub(super) deadline: Option<Day>,
    pub(super) effective_on: Option<Day>,
}

fn check_body_could_decide(
    tx: &mut Tx<'_>,
    rules: &Rules,
    matter: &Matter,
    (held, put): (&Meeting, &Motion),
    counted_on: Day,
) -> Result<()> {
    let force = rules.rules_in_force_at(&place::ancestor_ids(tx, held.place)?, counted_on);

    // A merger moves the matter to the successor, and does not undo the vote.
    let place = if held.place == matter.place { held.place } else { place::get_answering(tx, held.place)? };
    let inherited = Meeting { place, ..held.clone() };

    let case = app::decide::competence::load_decidable_case(tx, &force, &inherited, matter.id)?;
    case.map_or(Ok(()), |case| case.check_counted_category(put.item)).map_err(|refusal| Error::refused(&*refusal))
}

pub(super) fn save_resolution(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    put: &Motion,
    terms: ResolutionTerms,
) -> Result<ResolutionId> {
    let ResolutionTerms { who_acts, sum, deadline, effective_on } = terms;
    let living = uow.get(put.matter)?.merge_target_or_own_id();
    let matter = uow.get(living)?;
    let held = uow.get(put.meeting)?;
    let last = uow.get(put.count.ok_or(store::Error::Clash)?)?;

    check_body_could_decide(uow.tx, rules, &matter, (&held, put), last.counted_on)?;
    let gaps = list_missing_prior_steps(uow.tx, rules, &matter, &held, last.counted_on)?;
    let voted = put.current_wording().to_owned();
    let sum = match_sum_to_vote(&voted, sum).refuse()?;
    let resolved = ResolutionInput { text: voted, who_acts, sum, deadline, effective_on };
    let id = uow.new_id();
    let made = law::create_resolution_from_motion(&held, put, &last, &gaps, resolved, id, uow.now).refuse()?;
    competence::record_authorisations_as_steps(uow, held.sort.deciding_body(), living, last.counted_on)?;
    law::mark_matter_decided(&matter).refuse()?;

    uow.insert(&made, AuditVerb::Resolve)?;
    if matter.is_small {
        uow.leave_short_way_after_vote(living)?;
    }
    uow.touch_matter_last_activity(living)?;
    Ok(id)
}

pub(super) fn parse_who_acts(form: &mut FormState, name: &str, w: &Locale) -> Option<String> {
    if cues::names_sum_or_duty(form.value(name)) {
        form.add_error(name, w.t("resolve-who-no-sum"));
    }
    form.parse_single_line_text(name, RESPONSIBLE_NAME_CHARS_MAX, w)
}

pub(super) async fn create_resolution(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let passed = load_authorised_motions(&ctx, &number).await?;
    let path: Vec<PlaceId> = passed.ancestors.iter().map(|place| place.id).collect();
    let role = ctx.authorise(&path, Visibility::Public)?;
    let w = ctx.locale();
    let who_acts = parse_who_acts(&mut form, "who_acts", &w);
    let sum = parse_sum(&mut form, "sum", &w);
    let deadline = form.parse_optional_day("deadline", &w);
    let effective_on = form.parse_optional_day("effective_on", &w);
    let motion = MotionId::parse(form.value("motion"));
    if motion.is_none() {
        form.add_error("motion", w.t("field-choose"));
    }
    if let (Some(who_acts), Some(deadline), Some(effective_on), Some(motion), true) =
        (who_acts, deadline, effective_on, motion, form.is_valid())
    {
        let rules = ctx.app.rules(ctx.county.id).await?;
        let living = passed.matter.id;
        let is_part = form.has_value("is_part", "1");
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let put = uow.get(motion)?;
            let of = uow.get(put.matter)?;
            if of.merge_target_or_own_id() != living {
                return Err(Error::NotFound);
            }
            let terms = ResolutionTerms { who_acts: who_acts.clone(), sum, deadline, effective_on };
            uow.is_partial_work = is_part;
            let id = save_resolution(uow, &rules, &put, terms)?;
            Ok(format!("/r/{id}?made=1"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "motion", &ctx)? {
            return Ok(done);
        }
    }
    Page(build_new_resolution_page(&ctx, &passed, form)).render_unprocessable()
}

#[derive(Template)]
#[template(path = "decide/resolution/certify.html")]
struct CertifyResolutionPage {
    layout: PageLayout,
    about: String,
    form: FormState,
    text: String,
    back: String,
    action: String,
    again: bool,
}

pub(super) async fn show_certify_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let form = FormState::empty(&ctx.app);
    build_certify_page(&ctx, parse_resolution_id(&id)?, form).await?.render_ok()
}

async fn build_certify_page(
    ctx: &RequestContext,
    id: ResolutionId,
    form: FormState,
) -> Result<Page<CertifyResolutionPage>> {
    let loaded = ctx.read_transaction(move |tx| load_resolution_data(tx, id)).await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    Ok(Page(CertifyResolutionPage {
        about: loaded.matter_caption(&ctx.locale()),
        text: ctx.locale().format_title(&loaded.resolution),
        back: format!("/r/{id}"),
        action: format!("/r/{id}/certify"),
        again: !loaded.resolution.scans.is_empty(),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

/// Certifies a resolution by attaching photos of the signed paper sheet.
pub(super) async fn upload_signed_sheet_photos(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let id = parse_resolution_id(&id)?;
    let (path, visibility) = ctx
        .read_transaction(move |tx| {
            let loaded = load_resolution_data(tx, id)?;
            Ok((loaded.place_path(), loaded.visibility()))
        })
        .await?;
    let role = ctx.authorise(&path, visibility)?;
    let photos = save_photos(&ctx, &mut form, "photo", (1, SIGNED_SHEET_PHOTOS_MAX)).await?;
    if form.is_valid() {
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            attach_signed_sheets(uow, id, &photos)?;
            Ok(format!("/r/{id}"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "photo", &ctx)? {
            return Ok(done);
        }
    }
    build_certify_page(&ctx, id, form).await?.render_unprocessable()
}

pub(super) fn attach_signed_sheets(
    uow: &mut UnitOfWork<'_, '_>,
    id: ResolutionId,
    photos: &[web::StoredPhoto],
) -> Result<()> {
    let made = uow.get(id)?;
    let mut ids: Vec<FileId> = Vec::new();
    for photo in photos {
        ids.push(photo.insert_row(uow.tx, FileKind::Scan, uow.now, uow.chance)?);
    }
    let certified = law::certify_with_scans(&made, ids.clone()).refuse()?;
    resolution::insert_scans(uow.tx, id, made.version, &ids)?;
    uow.update(&certified, AuditVerb::Certify)?;
    uow.touch_matter_last_activity(made.matter)?;
    Ok(())
}

pub(super) fn parse_sum(form: &mut FormState, name: &str, w: &app::Locale) -> Option<Fen> {
    let sum = Fen::parse_yuan(Some(form.value(name).trim()).filter(|typed| !typed.is_empty())?);
    if sum.is_none() {
        form.add_error(name, w.t("resolve-sum-wrong"));
    }
    sum
}
