//! The form for a proposal, a variant of one, or a petition.

use app::intake::proposal::{load_support_threshold, send_proposal};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{IdeaId, MatterId, PlaceId};
use civic::intake::proposal::{PROPOSALS_PER_DAY_MAX, Proposal, ProposalKind, ProposalRefusal};
use civic::lifecycle::code::PublicNumber;
use civic::people::place::{Place, find_village};
use civic::people::standing::Visibility;
use civic::token::StrEnum;
use store::Tx;
use store::lifecycle::matter;
use store::people::place;
use web::parts::need::compute_reply_deadline;
use web::parts::place::EntityWithPlace;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const DAY_MS: i64 = 24 * 3_600_000;

/// What the form's link and the resident's home allow.
struct ProposalTarget {
    kind: ProposalKind,
    matter: Option<MatterId>,
    varies: Option<IdeaId>,
    /// The title of that matter or proposal.
    about: Option<String>,
    /// The resident's home and its ancestors.
    ancestors: Vec<Place>,
    places: Vec<Place>,
}

async fn load_target(ctx: &RequestContext, form: &FormState) -> Result<ProposalTarget> {
    let home = ctx.principal().home;
    ctx.authorise(&home, Visibility::Public)?;
    let (varies, number) = (IdeaId::parse(form.value("varies")), PublicNumber::parse(form.value("about")).ok());
    let kind = ProposalKind::parse(form.value("kind")).unwrap_or(ProposalKind::Option);
    ctx.read_transaction(move |tx| {
        let ancestors = place::ancestors(tx, *home.first().ok_or(Error::Forbidden)?)?;
        let village = find_village(&ancestors).ok_or(Error::Forbidden)?.id;
        let (kind, matter, about, only) = match (varies, &number) {
            (Some(id), _) => {
                super::load_shown_proposal(tx, id).map(|EntityWithPlace { noun: (idea, one), .. }| {
                    (one.kind, idea.given_for, Some(one.title), Some(one.place))
                })?
            }
            (None, Some(number)) => {
                let one = matter::get_by_number(tx, number).and_then(|one| matter::get_following_merge(tx, one.id))?;
                (ProposalKind::Option, Some(one.id), one.title, Some(one.place))
            }
            (None, None) => (kind, None, None, (kind == ProposalKind::Petition).then_some(village)),
        };
        let places: Vec<_> = ancestors
            .iter()
            .filter(|one| (one.id == village || one.parent == Some(village)) && only.is_none_or(|id| id == one.id))
            .cloned()
            .collect();
        if places.is_empty() {
            return Err(ProposalRefusal::NotOwnPlace).refuse();
        }
        Ok(ProposalTarget { kind, matter, varies, about, ancestors, places })
    })
    .await
}

#[derive(Template)]
#[template(path = "intake/proposal/new.html")]
struct NewProposalPage {
    layout: PageLayout,
    form: FormState,
    heading: &'static str,
    is_petition: bool,
    about: Option<String>,
    places: Vec<(String, String)>,
}

/// A counter for each account would identify the author, so it counts for the session.
fn build_limit_key(ctx: &RequestContext) -> String {
    ctx.hashed_rate_limit_key("proposal", ctx.session_token().unwrap_or_default())
}

fn build_page(ctx: &RequestContext, target: &ProposalTarget, form: FormState) -> Page<NewProposalPage> {
    let is_petition = target.kind == ProposalKind::Petition;
    Page(NewProposalPage {
        layout: PageLayout::for_place(ctx, &target.ancestors),
        form,
        heading: if is_petition { "petition-new" } else { "proposal-new" },
        is_petition,
        about: target.about.clone(),
        places: target.places.iter().map(|one| (one.code.to_string(), one.name.clone())).collect(),
    })
}

pub(super) async fn show_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let form = ["varies", "about", "kind"]
        .iter()
        .fold(FormState::empty(&ctx.app), |form, name| form.with_value(name, asked.value(name)));
    let target = load_target(&ctx, &form).await?;
    let form = match target.varies {
        Some(id) => form.with_value(
            "words",
            ctx.read_transaction(move |tx| super::load_shown_proposal(tx, id)).await?.noun.1.words,
        ),
        None => form,
    };

    let (key, now) = (build_limit_key(&ctx), ctx.now);
    let sent = ctx.read_transaction(move |tx| Ok(store::limit::count_attempts(tx, &key, now, DAY_MS)?)).await?;
    let Page(page) = build_page(&ctx, &target, form);
    let layout = page.layout.barring("send", (sent >= PROPOSALS_PER_DAY_MAX).then_some(&ProposalRefusal::EnoughToday));
    Page(NewProposalPage { layout, ..page }).render_ok()
}

fn check_text_about_staff(tx: &mut Tx<'_>, village: PlaceId, one: &Proposal, form: &FormState) -> Result<()> {
    let staff = store::people::standing::list_village_staff_names(tx, village, one.since)?;
    match app::intake::need::find_named_post(&format!("{}\n{}", one.title, one.words), &staff) {
        Some(_) => {
            civic::intake::proposal::check_text_about_staff(form.has_value("named", "1"), form.has_value("anyway", "1"))
                .refuse()
        }
        None => Ok(()),
    }
}

pub(super) async fn submit_proposal(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let target = load_target(&ctx, &form).await?;
    let Some(at) = target.places.iter().find(|one| form.has_value("at", &one.code.to_string())).map(|one| one.id)
    else {
        form.add_error("at", ctx.locale().t("field-choose"));
        return build_page(&ctx, &target, form).render_unprocessable();
    };
    let (rules, typed, ProposalTarget { kind, matter, varies, .. }) =
        (ctx.app.rules(ctx.county.id).await?, form.clone(), &target);
    let (kind, matter, varies, village) =
        (*kind, *matter, *varies, find_village(&target.ancestors).map_or(at, |one| one.id));
    let due = compute_reply_deadline(&rules, &ctx.principal().home, ctx.today);
    let proposer = ctx.require_acting_resident_id()?;
    let named = form.has_value("named", "1").then_some(proposer);
    let limited = build_limit_key(&ctx);
    let written = idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let one =
            Proposal { varies, ..Proposal::new(at, kind, (typed.value("title"), typed.value("words")), uow.today)? };
        load_support_threshold(uow.tx, &rules, &one, uow.today)?;
        if let Some(id) = varies {
            one.check_differs_from(&super::load_shown_proposal(uow.tx, id)?.noun.1).refuse()?;
        }
        if !store::limit::try_consume_attempt(uow.tx, &limited, uow.now, DAY_MS, PROPOSALS_PER_DAY_MAX)? {
            return Err(ProposalRefusal::EnoughToday).refuse();
        }
        check_text_about_staff(uow.tx, village, &one, &typed)?;
        let name = named.map(|who| uow.get(who)).transpose()?.map(|who| who.name);
        let (need, _) = send_proposal(uow, one, matter, named.zip(name.as_deref()), due.clone())?;
        Ok(format!("/s/{}?sent=1", need.code.to_digit_string()))
    })
    .await;
    form.respond_or_redisplay_form(written, "words", &ctx, async |form| Ok(build_page(&ctx, &target, form))).await
}
