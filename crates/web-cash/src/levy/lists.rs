//! The household lists of a levy: labourers, signatures, and the printed signature sheet. No list shows who has paid or
//! who is exempt.

use super::labels::describe_signature;
use super::{LevyPageHeader, load_authorised_levy};
use app::cash::levy::{LevyWithMatterAndPlace, operations};
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::levy::{
    HouseholdLevyDue, HouseholdLevyOpinion, HouseholdMember, HouseholdSignature, LEVY_LINE_CHARS_MAX, Levy, LevyState,
    SignatureSource,
};
use civic::id::{HouseholdId, LevyId};
use civic::people::membership::MembershipKind;
use civic::people::standing::Action;
use civic::token::StrEnum;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use store::Tx;
use store::cash::levy::due;
use store::decide::roll::{self, NamedVoterRow};
use uuid::Uuid;
use web::parts::levy::describe_rate;
use web::parts::meeting::sort_register_entries_by_name;
use web::parts::pile::print::{self, ScannableSheetHeader as SheetHead};
use web::parts::pile::{LevyHouseholdList, ScanBatchKind, ScanBatchTarget};
use web::parts::place::format_letterhead;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

/// Households per page. Equal to the rows on one printed sheet, so that staff can type in one sheet per page.
const HOUSEHOLDS_PER_PAGE: usize = scan::ScannablePageLayout::SIGN_IN_ROWS_MAX;

/// Lists a levy's households with their names, sorted so that residents can easily find their own.
pub(super) fn list_household_names(tx: &mut Tx<'_>, levy: LevyId) -> Result<Vec<(HouseholdId, String)>> {
    let rows = due::list_household_labels(tx, levy)?.into_iter();
    let rows =
        rows.map(|(id, label, home)| NamedVoterRow { unit: id.uuid(), weight: 1, name: Some(label), home: Some(home) });
    Ok(sort_register_entries_by_name(rows.collect())
        .into_iter()
        .map(|one| (one.unit.into(), one.name.unwrap_or_default()))
        .collect())
}

/// Loads what each household owes, with the household's name, in the order of `list_household_names`. Skips households
/// without members.
pub(super) async fn load_dues_with_household_names(
    ctx: &RequestContext,
    levy: LevyId,
) -> Result<Vec<(HouseholdLevyDue, String)>> {
    let (all, names) =
        ctx.read_transaction(move |tx| Ok((due::list_by_levy(tx, levy)?, list_household_names(tx, levy)?))).await?;
    let mut all: BTreeMap<_, _> =
        all.into_iter().filter(|due| !due.heads.is_empty()).map(|due| (due.household, due)).collect();
    Ok(names.into_iter().filter_map(|(id, name)| Some((all.remove(&id)?, name))).collect())
}

struct PaginationView {
    page: usize,
    of: String,
    before: Option<String>,
    after: Option<String>,
}

/// Keeps only the `rows` on the page whose number is in the form field `page`.
fn paginate<T>(ctx: &RequestContext, rows: &mut Vec<T>, form: &FormState) -> PaginationView {
    let pages = rows.len().div_ceil(HOUSEHOLDS_PER_PAGE).max(1);
    let page = form.value("page").parse::<usize>().unwrap_or(1).clamp(1, pages);
    *rows = rows.drain(..).skip((page - 1) * HOUSEHOLDS_PER_PAGE).take(HOUSEHOLDS_PER_PAGE).collect();
    let href = |page: usize| format!("{}?page={page}", ctx.path);
    let of = ctx.locale().t2("pile-page-of", "n", page, "all", pages);
    PaginationView {
        page,
        of,
        before: (page > 1).then(|| href(page - 1)),
        after: (page < pages).then(|| href(page + 1)),
    }
}

/// Returns the URL of the current page with the "saved" flag.
fn build_url_with_saved_flag(ctx: &RequestContext, form: &FormState) -> String {
    format!("{}?page={}&saved=1", ctx.path, form.value("page").parse::<u16>().unwrap_or(1))
}

struct HouseholdAdultsView {
    id: String,
    name: String,
    /// Id, name and labourer flag of each adult.
    people: Vec<(String, String, bool)>,
}

#[derive(Template)]
#[template(path = "cash/levy/labourers.html")]
struct LabourersPage {
    layout: PageLayout,
    frame: LevyPageHeader,
    form: FormState,
    ages: String,
    count: String,
    homes: Vec<HouseholdAdultsView>,
    paging: PaginationView,
}

async fn build_labourers_page(
    ctx: &RequestContext,
    loaded: &LevyWithMatterAndPlace,
    form: FormState,
) -> Result<Page<LabourersPage>> {
    let (w, at, today) = (ctx.locale(), loaded.levy.place, ctx.today);
    let people =
        ctx.read_transaction(move |tx| Ok(roll::list_members(tx, at, MembershipKind::Villager, today)?)).await?;
    let grown: BTreeMap<_, _> =
        people.into_iter().filter(|one| one.adult_from <= today).map(|one| (one.resident, one.name)).collect();
    let mut rows = load_dues_with_household_names(ctx, loaded.levy.id).await?;
    let paging = paginate(ctx, &mut rows, &form);
    ctx.set_access_log_subjects(rows.iter().map(|(due, _)| due.household.uuid()));
    let terms = ctx
        .app
        .rules(ctx.county.id)
        .await?
        .rules_in_force_at(&loaded.place_and_ancestor_ids(), today)
        .levy_terms()
        .map(|one| one.value)
        .unwrap_or_default();

    let stored = list_labourer_values(rows.iter().flat_map(|(due, _)| &due.heads));
    let form = if form.is_valid() { form.replacing(&stored) } else { form };

    let person = |head: &HouseholdMember| {
        let id = head.resident.to_string();
        let on = if form.is_valid() { head.labourer } else { form.all_values("labourer").any(|ticked| ticked == id) };
        Some((id, grown.get(&head.resident)?.clone()?, on))
    };
    let home = |(due, name): (HouseholdLevyDue, String)| HouseholdAdultsView {
        id: due.household.to_string(),
        name,
        people: due.heads.iter().filter_map(person).collect(),
    };
    let (homes, (layout, frame)) = (rows.into_iter().map(home).collect(), super::build_levy_header(loaded, ctx));
    Ok(Page(LabourersPage {
        ages: w.t2("levy-labourers-text", "men", terms.men_until, "women", terms.women_until),
        count: w.t1("levy-labourers-count", "n", loaded.levy.sums.labourers),
        homes,
        paging,
        form,
        layout,
        frame,
    }))
}

pub(super) async fn show_labourers(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_levy(&ctx, &id).await?;
    if loaded.levy.state != LevyState::Draft {
        return Ok(redirect_see_other(&format!("{}/keep", loaded.href())));
    }
    build_labourers_page(&ctx, &loaded, asked.with_new_idempotency_key(&ctx.app)).await?.render_ok()
}

/// Marks the labourers of the households on one page.
pub(super) async fn mark_labourers(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_levy(&ctx, &id).await?;
    let (id, rules, typed, to) =
        (loaded.levy.id, ctx.app.rules(ctx.county.id).await?, form.clone(), build_url_with_saved_flag(&ctx, &form));
    let written = ctx.write_transaction(role, store::UnauditedWriteReason::Nothing, move |uow| {
        uow.get(id)?.check_state(&[LevyState::Draft]).refuse()?;
        let shown: Vec<HouseholdId> = typed.all_values("household").filter_map(HouseholdId::parse).collect();
        let dues = due::list_by_levy(uow.tx, id)?;
        let members = dues.iter().filter(|due| shown.contains(&due.household)).flat_map(|due| &due.heads);
        let stored = list_labourer_values(members);

        let ticked: Vec<_> = typed.all_values("labourer").filter_map(civic::id::ResidentId::parse).collect();
        operations::set_labourers_and_exemptions(uow, &rules, id, |household, head| {
            if shown.contains(&household) {
                HouseholdMember { labourer: ticked.contains(&head.resident), ..head }
            } else {
                head
            }
        })?;

        // The form has no idempotency key, and a second tap saves nothing.
        if !uow.written_audit_entries().is_empty() {
            typed.read_shown().check(&stored)?;
        }
        Ok(redirect_see_other(&to))
    });
    form.respond_or_redisplay_form(written.await, "step", &ctx, |form| build_labourers_page(&ctx, &loaded, form)).await
}

struct HouseholdRowView {
    name: String,
    href: Option<String>,
    signed: String,
    /// Name of the form field for the household's opinion, if staff may enter one.
    field: Option<String>,
}

#[derive(Template)]
#[template(path = "cash/levy/households.html")]
struct HouseholdsPage {
    layout: PageLayout,
    frame: LevyPageHeader,
    form: FormState,
    signing: bool,
    count: String,
    rows: Vec<HouseholdRowView>,
    opinions: Vec<(String, String)>,
    paging: PaginationView,
    /// Whether the search results were truncated to one page.
    cut: bool,
}

async fn build_households_page(
    ctx: &RequestContext,
    loaded: &LevyWithMatterAndPlace,
    form: FormState,
) -> Result<Page<HouseholdsPage>> {
    let (w, signing, today) = (ctx.locale(), loaded.levy.state == LevyState::Posted, ctx.today);
    let keeps = ctx.is_allowed(Action::KeepLevy, &loaded.place_and_ancestor_ids());
    // A facilitator sees the household list only while signatures are being collected.
    let mut rows =
        if signing || keeps { load_dues_with_household_names(ctx, loaded.levy.id).await? } else { Vec::new() };
    // Online opinions stay out of the totals too, because two looks at a total would reveal one of them.
    let given = || rows.iter().filter_map(|(due, _)| due.signature.as_ref());
    let of = |opinion| given().filter(|one| one.how != SignatureSource::Own && one.opinion == opinion).count();
    let online = given().filter(|one| one.how == SignatureSource::Own).count();
    let (agree, disagree, other) =
        (of(HouseholdLevyOpinion::Agree), of(HouseholdLevyOpinion::Disagree), of(HouseholdLevyOpinion::Other));
    let count = w.translate_with_args(
        "levy-signed-totals",
        &[
            ("online", online.into()),
            ("all", rows.len().into()),
            ("agree", agree.into()),
            ("disagree", disagree.into()),
            ("other", other.into()),
        ],
    );
    let (asked, at) = (form.value("q").trim().to_owned(), loaded.levy.place);
    if !asked.is_empty() {
        let people =
            ctx.read_transaction(move |tx| Ok(roll::list_members(tx, at, MembershipKind::Villager, today)?)).await?;
        let homes: Vec<_> = people
            .into_iter()
            .filter(|one| one.name.as_ref() == Some(&asked))
            .filter_map(|one| one.household)
            .collect();
        rows.retain(|(due, name)| name.contains(&asked) || homes.contains(&due.household));
    }
    let (cut, mut paging) = (!asked.is_empty() && rows.len() > HOUSEHOLDS_PER_PAGE, paginate(ctx, &mut rows, &form));
    if !asked.is_empty() {
        (paging.before, paging.after) = (None, None);
    }
    ctx.set_access_log_subjects(rows.iter().map(|(due, _)| due.household.uuid()));
    let row = |(due, name): (HouseholdLevyDue, String)| HouseholdRowView {
        name,
        href: keeps.then(|| format!("{}/households/{}", loaded.href(), due.household)),
        // Hide the signatures after the vote, so that those who collect the levy cannot see who disagreed.
        signed: match &due.signature {
            _ if !signing => String::new(),
            Some(one) if one.how == SignatureSource::Own => w.enum_label(one.how),
            paper => describe_signature(&w, paper.as_ref(), today),
        },
        field: (signing && due.signature.is_none_or(|one| one.how != SignatureSource::Own))
            .then(|| format!("opinion-{}", due.household)),
    };
    let mut opinions = vec![(String::new(), w.t("levy-opinion-keep"))];
    opinions.extend(w.enum_select_options(HouseholdLevyOpinion::ALL));
    opinions.push(("strike".to_owned(), w.t("levy-opinion-strike")));
    let (rows, (layout, frame)) = (rows.into_iter().map(row).collect(), super::build_levy_header(loaded, ctx));
    Ok(Page(HouseholdsPage { layout, frame, form, signing, count, rows, opinions, paging, cut }))
}

pub(super) async fn list_households(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let form = asked.with_new_idempotency_key(&ctx.app).with_value("day", ctx.today.to_string());
    build_households_page(&ctx, &load_authorised_levy(&ctx, &id).await?.0, form).await?.render_ok()
}

/// Saves the household signatures that staff typed in from one page of the paper signature sheet.
pub(super) async fn enter_signatures(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let ((loaded, role), w) = (load_authorised_levy(&ctx, &id).await?, ctx.locale());
    let said = |(name, value): &(String, String)| {
        let household = HouseholdId::parse(name.strip_prefix("opinion-")?)?;
        let opinion = HouseholdLevyOpinion::parse(value);
        (opinion.is_some() || value == "strike").then_some((household, opinion))
    };
    let chosen: Vec<(HouseholdId, Option<HouseholdLevyOpinion>)> = form.pairs().iter().filter_map(said).collect();
    if chosen.is_empty() {
        form.add_error("step", w.t("levy-opinion-none"));
    }
    let (Some(on), Some(asked_by), true) = (
        form.parse_day("day", &w),
        form.parse_optional_single_line_text("asked_by", LEVY_LINE_CHARS_MAX, &w),
        form.is_valid(),
    ) else {
        return build_households_page(&ctx, &loaded, form).await?.render_unprocessable();
    };
    let (id, to, own) = (loaded.levy.id, build_url_with_saved_flag(&ctx, &form), ctx.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let one = uow.get(id)?;
        for (household, opinion) in &chosen {
            let signature = opinion.map(|opinion| HouseholdSignature {
                opinion,
                how: SignatureSource::Typed,
                on,
                asked_by: asked_by.clone(),
            });
            let due = operations::save_signature(uow, &one, *household, signature)?;
            web::parts::notification::notify_paper_signature(uow.tx, &own, &due)?;
        }
        Ok(to.clone())
    })
    .await;
    form.respond_or_redisplay_form(written, "step", &ctx, |form| build_households_page(&ctx, &loaded, form)).await
}

/// Derives an id that changes each time the levy's plan is posted, so that a sheet signed for an earlier plan is not
/// accepted.
fn derive_plan_posting_id(one: &Levy) -> Uuid {
    let (plan, posted) = (&one.plan, one.posted.map(|(on, _)| on.to_string()).unwrap_or_default());
    let (fen, quarters) = (plan.rate.each.as_i64(), plan.rate.days.to_quarter_days());
    let digest = Sha256::digest(format!(
        "{} {posted} {fen} {quarters} {} {} {}",
        one.id, plan.from, plan.until, one.sums.households
    ));
    Uuid::from_bytes(digest.first_chunk().copied().unwrap_or_default())
}

/// Prints the sheet on which households sign for or against a levy (paper form F11).
pub(super) async fn print_signature_sheet(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let ((loaded, _), w) = (load_authorised_levy(&ctx, &id).await?, ctx.locale());
    let one = &loaded.levy;
    if one.state != LevyState::Posted {
        return Ok(redirect_see_other(&loaded.href()));
    }
    let names = load_dues_with_household_names(&ctx, one.id).await?;
    let mut ids: Vec<HouseholdId> = names.iter().map(|(due, _)| due.household).collect();
    ids.sort_unstable();
    let rows: Vec<_> =
        names.into_iter().map(|(due, name)| (ids.partition_point(|id| *id < due.household), name)).collect();
    let head = SheetHead {
        about: derive_plan_posting_id(one),
        within: one.id.uuid(),
        file: "signatures",
        back: format!("{}/households", loaded.href()),
        sheet: w.t("levy-signature-sheet"),
        organ: format_letterhead(&loaded.ancestors),
        title: ctx.locale().format_title(one),
        note: format!("{} {}", describe_rate(&w, one.plan.rate), w.t("levy-not-secret")),
        foot: format!("{} ____________________  {} ______________", w.t("levy-asked-by"), w.t("levy-signed-day")),
    };
    print::render_scannable_sheet(&ctx, &asked, head, crate::tick_sheet::layout_levy_signatures(&w, &rows)).await
}

/// Loads the levy to which a batch of scanned signature sheets belongs.
pub async fn load_scan_target(ctx: &RequestContext, id: &str) -> Result<ScanBatchTarget> {
    let (loaded, role) = load_authorised_levy(ctx, id).await?;
    let (one, href) = (&loaded.levy, loaded.href());
    let open = one.state == LevyState::Posted;
    let mut units: Vec<_> = load_dues_with_household_names(ctx, one.id)
        .await?
        .into_iter()
        .map(|(due, name)| (due.household, name))
        .collect();
    units.sort_unstable();
    Ok(ScanBatchTarget {
        about: derive_plan_posting_id(one),
        within: one.id.uuid(),
        title: ctx.locale().format_title(one),
        here: format!("{href}/photos"),
        sheet: format!("{href}/signatures"),
        by_hand: format!("{href}/households"),
        shut: (!open).then(|| ctx.locale().t("levy-signing-over")),
        kind: ScanBatchKind::Signatures(LevyHouseholdList { levy: one.id, units }),
        ancestors: loaded.ancestors.clone(),
        role,
    })
}

pub(super) fn list_labourer_values<'m>(members: impl IntoIterator<Item = &'m HouseholdMember>) -> FormState {
    let labourers = members.into_iter().filter(|member| member.labourer);
    labourers.fold(FormState::default(), |form, member| form.with_value("labourer", member.resident.to_string()))
}
