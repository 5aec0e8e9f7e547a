//! A household's own pages: what it owes and paid, its signature, and its requests.

use super::household::{HouseholdLevyData, HouseholdLevyStatusView, create_relief_request};
use super::labels::describe_signature;
use super::pages::{LevySummaryView, load_summary_view};
use super::{LevyPageHeader, MultiFormState};
use app::cash::levy::{LevyWithMatterAndPlace, format_levy_state, load_levy_with_matter_and_place};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::levy::HouseholdLevyDue;
use civic::cash::levy::{
    HouseholdLevyOpinion, HouseholdSignature, Levy, LevyRefusal, LevyReliefKind, LevyState, SignatureSource,
};
use civic::id::{HouseholdId, LevyId, ResidentId};

use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::RowWithExtraColumn;
use store::cash::levy::due;
use web::parts::levy_signer::{compute_signer, may_open_signature};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

/// Loads the current user's resident id and the levies that include them. A helper acting for a resident gets no
/// levies.
async fn load_own_levies(
    ctx: &RequestContext,
) -> Result<(Option<ResidentId>, Vec<RowWithExtraColumn<Levy, HouseholdId>>)> {
    ctx.authorise(&[], Visibility::Public)?;
    let Some(who) = ctx.signed_in_resident_id()? else { return Ok((None, Vec::new())) };
    Ok((Some(who), ctx.read_transaction(move |tx| Ok(due::list_levies_by_resident(tx, who)?)).await?))
}

#[derive(Template)]
#[template(path = "cash/levy/mine.html")]
struct OwnLeviesPage {
    layout: PageLayout,
    lines: Vec<ListItemLinkView>,
    /// Whether the user came from a levy that does not include their household.
    outside: bool,
}

async fn render_list_page(
    ctx: &RequestContext,
    levies: Vec<RowWithExtraColumn<Levy, HouseholdId>>,
    outside: bool,
) -> Result<Response> {
    let w = ctx.locale();
    let line = |RowWithExtraColumn(one, _): RowWithExtraColumn<Levy, HouseholdId>| ListItemLinkView {
        href: format!("/mine/levies/{}", one.id),
        text: format_levy_state(&one, &w),
        name: w.format_title(&one),
    };
    Page(OwnLeviesPage { layout: PageLayout::new(ctx), lines: levies.into_iter().map(line).collect(), outside })
        .render_ok()
}

pub(super) async fn list_own_levies(ctx: RequestContext) -> Result<Response> {
    render_list_page(&ctx, load_own_levies(&ctx).await?.1, false).await
}

#[derive(Template)]
#[template(path = "cash/levy/own.html")]
struct OwnLevyPage {
    layout: PageLayout,
    frame: LevyPageHeader,
    forms: MultiFormState,
    saved: bool,
    contents: LevySummaryView,
    standing: HouseholdLevyStatusView,
    /// The current user's own exemption. Other members' exemptions stay hidden.
    exemption: Option<String>,
    signed: String,
    /// The opinions to choose from; empty unless the user can currently sign.
    opinions: Vec<(String, String)>,
    grown: bool,
}

async fn build_own_page(
    ctx: &RequestContext,
    (id, household, who): (LevyId, HouseholdId, ResidentId),
    form: FormState,
) -> Result<Page<OwnLevyPage>> {
    let own = ctx.clone();
    let (opens, loaded, papers): (bool, LevyWithMatterAndPlace, HouseholdLevyData) = ctx
        .read_transaction(move |tx| {
            let loaded = load_levy_with_matter_and_place(tx, id)?;
            let mut papers = HouseholdLevyData::load(tx, &loaded.levy, household)?;
            // A request on paper has a photo, and was entered by staff.
            web::parts::sign_in_age::retain_rows_of_sign_in(tx, &own, &mut papers.reliefs, |one| {
                one.photo.is_none().then(|| one.id.uuid())
            })?;
            Ok((may_open_signature(tx, &own, &papers.due, who)?, loaded, papers))
        })
        .await?;
    let (w, (layout, frame), grown) =
        (ctx.locale(), super::build_levy_header(&loaded, ctx), is_adult(&papers, who, ctx.today));
    let contents = load_summary_view(ctx, &loaded).await?;
    let is_frozen = contents.has_passed && papers.due.signature.is_some() && form.is_valid();
    Ok(Page(OwnLevyPage {
        contents,
        standing: papers.status_view(&w, &loaded, ctx.today),
        exemption: papers
            .due
            .heads
            .iter()
            .find(|head| head.resident == who)
            .and_then(|head| head.exemption)
            .map(|code| w.enum_label(code)),
        signed: if opens {
            describe_signature(&w, papers.due.signature.as_ref(), ctx.today)
        } else {
            w.t("levy-signed-elsewhere")
        },
        opinions: if opens && grown && !is_frozen && loaded.levy.state == LevyState::Posted {
            w.enum_select_options(HouseholdLevyOpinion::ALL)
        } else {
            Vec::new()
        },
        saved: form.has_value("saved", "1"),
        forms: MultiFormState::new(ctx, form),
        grown,
        layout,
        frame,
    }))
}

fn is_adult(papers: &HouseholdLevyData, who: ResidentId, today: civic::time::Day) -> bool {
    papers.people.iter().any(|person| person.id == who && person.is_adult_on(today))
}

fn find_own_levy_ids(
    levies: &[RowWithExtraColumn<Levy, HouseholdId>],
    id: &str,
    who: Option<ResidentId>,
) -> Option<(LevyId, HouseholdId, ResidentId)> {
    let RowWithExtraColumn(one, household) =
        levies.iter().find(|RowWithExtraColumn(one, _)| Some(one.id) == LevyId::parse(id))?;
    Some((one.id, *household, who?))
}

pub(super) async fn show_own_levy(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (who, levies) = load_own_levies(&ctx).await?;
    LevyId::parse(&id).ok_or(Error::NotFound)?;
    let Some(ids) = find_own_levy_ids(&levies, &id, who) else { return render_list_page(&ctx, levies, true).await };
    build_own_page(&ctx, ids, FormState::default().with_value("saved", asked.value("saved"))).await?.render_ok()
}

/// Handles a household's own forms: signs for the levy, requests relief, or withdraws the relief request whose id is in
/// the form field `step`.
pub(super) async fn sign_or_request_relief(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let ((who, levies), w) = (load_own_levies(&ctx).await?, ctx.locale());
    let ids @ (id, household, who) = find_own_levy_ids(&levies, &id, who).ok_or(Error::NotFound)?;
    let opinion =
        if form.has_value("step", "sign") { form.parse_enum::<HouseholdLevyOpinion>("opinion", &w) } else { None };
    let kind = if form.has_value("step", "relief") { form.parse_enum::<LevyReliefKind>("kind", &w) } else { None };
    if !form.is_valid() {
        return build_own_page(&ctx, ids, form).await?.render_unprocessable();
    }
    let (rules, typed, own) = (ctx.app.rules(ctx.county.id).await?, form.clone(), ctx.clone());
    let written = idempotent_write(&ctx, None, &form, move |uow| {
        let one = uow.get(id)?;
        let papers = HouseholdLevyData::load(uow.tx, &one, household)?;
        if !is_adult(&papers, who, uow.today) {
            return Err(Error::refused(&LevyRefusal::NotAsked));
        }
        if let Some(opinion) = opinion {
            if !may_open_signature(uow.tx, &own, &papers.due, who)? {
                return Err(Error::refused(&LevyRefusal::SignedOwn));
            }
            // Re-signing with the same opinion keeps the original date, so that a click after the vote cannot make the
            // signature too late to count.
            let before = papers.due.signature.as_ref().filter(|before| before.opinion == opinion);
            if before.is_none() {
                app::cash::levy::operations::check_signature_is_not_frozen(uow.tx, &one, &papers.due)?;
            }
            let on = before.map_or(uow.today, |before| before.on);
            let signature = HouseholdSignature { opinion, how: SignatureSource::Own, on, asked_by: None };
            let signed = papers.due.set_signature(&one, Some(signature), uow.today).refuse()?;
            let signed =
                uow.update(&HouseholdLevyDue { signer: Some(compute_signer(&own, id)?), ..signed }, AuditVerb::Change)?;
            web::parts::notification::notify_online_signature(uow.tx, &own, &signed, who)?;
        } else if let Some(kind) = kind {
            create_relief_request(uow, &rules, (id, household), (kind, typed.value("amount")), (true, None))?;
        } else {
            let named = papers.reliefs.iter().find(|one| typed.has_value("step", &one.id.to_string()));
            if let Some(request) = named {
                web::parts::sign_in_age::check_sign_in_may_change(uow.tx, &own, request.id.uuid())?;
            }
            uow.update(&named.ok_or(LevyRefusal::Settled).and_then(|one| one.withdraw()).refuse()?, AuditVerb::Cancel)?;
        }
        Ok(format!("/mine/levies/{id}?saved=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "step", &ctx, |form| build_own_page(&ctx, ids, form)).await
}
