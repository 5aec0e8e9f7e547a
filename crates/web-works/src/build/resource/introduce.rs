//! The page of a want or an offer with what the matching proposes, and the introduction.

use super::{describe_party, find_area};
use app::build::resource::{describe_resource, format_units, propose_matches};
use app::{App, Error, Lang, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::resource::{IntroductionStep, Resource, ResourceRefusal, ResourceSide};
use civic::id::{ResidentId, ResourceId};
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::build::resource;
use store::build::resource::ListedResource;
use store::{Tx, UnitOfWork};
use web::parts::matrix_permissions::find_organiser;
use web::parts::place::EntityWithPlace;
use web::pattern::{Link, Record, TagKind};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const CANDIDATES_SHOWN_MAX: usize = 20;

struct AgreementView {
    offer: ResourceId,
    text: String,
    awaits_delivery: bool,
}

#[derive(Template)]
#[template(path = "build/resource/resource.html")]
struct ResourcePage {
    record: Record,
    layout: PageLayout,
    form: FormState,
    one: Resource,
    proposal: Vec<String>,
    agreements: Vec<AgreementView>,
    /// The offers that the user can introduce. One that was declined is missing like one that is used up.
    candidates: Vec<(String, String)>,
    may_withdraw: bool,
}

fn load_resource(tx: &mut Tx<'_>, id: ResourceId) -> Result<EntityWithPlace<Resource>> {
    let one = tx.get(id)?;
    let at = one.place;
    EntityWithPlace::load(tx, one, at)
}

fn owns_want(ctx: &RequestContext, loaded: &EntityWithPlace<Resource>) -> bool {
    loaded.noun.side == ResourceSide::Want
        && (ctx.is_allowed(Action::PlanProject, &loaded.place_path())
            || loaded.noun.organisation.is_some_and(|id| ctx.is_acting_for_organisation(id)))
}

/// Only the receiving committee reads the name of a resident who said yes, and that is logged.
fn list_agreements(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    loaded: &EntityWithPlace<Resource>,
    all: &[ListedResource],
) -> Result<Vec<AgreementView>> {
    let (want, path, w, mut views, mut named) =
        (&loaded.noun, loaded.place_path(), ctx.locale(), Vec::new(), Vec::new());
    for offer in all {
        for agreed in offer.one.introductions.iter().filter(|one| one.want == want.id && one.is_agreed()) {
            let who = offer.one.resident.filter(|_| ctx.is_allowed(Action::PlanProject, &path));
            let name = who.map(|id| tx.get(id)).transpose()?.map_or_else(|| describe_party(offer, &w), |one| one.name);
            named.extend(who.map(ResidentId::uuid));
            let text = w.join_list(&[&name, &format_units(want.trade, agreed.units, &w), &w.enum_label(agreed.state)]);
            views.push(AgreementView {
                offer: offer.one.id,
                text,
                awaits_delivery: want.project.is_none()
                    && agreed.allows(IntroductionStep::Deliver)
                    && owns_want(ctx, loaded),
            });
        }
    }
    if !named.is_empty() {
        ctx.log_staff_access_to_names(Action::PlanProject, &path, named);
    }
    Ok(views)
}

/// Says what fits, what remains, and why not more.
fn describe_proposal(one: &Resource, all: &[ListedResource], ctx: &RequestContext) -> Vec<String> {
    let w = ctx.locale();
    let mut proposed = propose_matches(all, one.trade, ctx.today, &w);
    let questions = all
        .iter()
        .flat_map(|offer| offer.one.list_publicly_open_questions(ctx.today))
        .filter(|asked| asked.want == one.id);
    let mut covered: i64 = questions.map(|asked| asked.units).sum();
    let mut lines =
        Vec::from_iter((covered > 0).then(|| w.t1("resource-asked", "units", format_units(one.trade, covered, &w))));
    // The person asked may have other offers, so give no reason until they answer.
    proposed.reasons.retain(|_, _| covered == 0);
    for (offer, _, units) in proposed.flows.iter().filter(|(_, want, _)| *want == one.id) {
        covered += units;
        lines.extend(all.iter().find(|it| it.one.id == *offer).map(|it| {
            w.t2("resource-fits", "who", describe_party(it, &w), "units", format_units(one.trade, *units, &w))
        }));
    }
    lines.extend(proposed.reasons.remove(&one.id).map(|why| match one.side {
        ResourceSide::Want => w.t2(
            "resource-remains",
            "units",
            format_units(one.trade, one.count_units_left(ctx.today) - covered, &w),
            "why",
            why,
        ),
        ResourceSide::Offer => why,
    }));
    lines
}

fn build_page(tx: &mut Tx<'_>, ctx: &RequestContext, id: ResourceId, form: FormState) -> Result<Page<ResourcePage>> {
    let (loaded, w, today) = (load_resource(tx, id)?, ctx.locale(), ctx.today);
    let (one, path) = (&loaded.noun, loaded.place_path());
    // One that is withdrawn on its first day ends the day before.
    let all = resource::list_in_area(
        tx,
        find_area(&loaded.ancestors)?.id,
        (one.posted.plus_days(-1), one.until.plus_days(1)),
    )?;
    let listed = all.iter().find(|it| it.one.id == id).ok_or(Error::NotFound)?;
    let is_open = listed.is_live && today <= one.until;
    let introduces = is_open && (owns_want(ctx, &loaded) || find_organiser(ctx, &path).is_some());
    let candidates = all
        .iter()
        .filter(|it| introduces && it.is_live && it.one.introduce(one, &path, 1, today).is_ok())
        .take(CANDIDATES_SHOWN_MAX);
    let describe = |it: &ListedResource| {
        w.t2(
            "resource-has-left",
            "who",
            describe_party(it, &w),
            "units",
            format_units(one.trade, it.one.count_units_left(today), &w),
        )
    };

    let what = describe_resource(one.trade, one.units, one.description.as_deref(), &w);
    let party = describe_party(listed, &w);
    let party_link = match (one.project, one.base, one.matter) {
        (Some(id), ..) => Some(Link::new(format!("/projects/{id}"), &party)),
        (_, Some(id), _) => Some(Link::new(format!("/bases/{id}"), &party)),
        (.., Some(id)) => {
            web::parts::matter_link::link_matter(&store::lifecycle::matter::get_following_merge(tx, id)?, &w)
        }
        _ => one.organisation.map(|id| Link::new(format!("/organisations/{id}"), &party)),
    };

    let mut record = Record::new(w.t2("resource-title", "side", w.enum_label(one.side), "what", what), &w);
    let state = match (one.is_met(), is_open) {
        (true, _) => "resource-met",
        (false, true) => "resource-running",
        (false, false) => "resource-ended",
    };
    record.set_state(w.t(state), TagKind::open_if(is_open && !one.is_met()));
    record.related.extend(party_link);
    record.add_fact("column-party", party);
    record.add_fact("column-agreed", (one.agreed > 0).then(|| format_units(one.trade, one.agreed, &w)));
    record.add_fact("column-until", is_open.then(|| w.format_day(&one.until, &today)));

    Ok(Page(ResourcePage {
        record,
        layout: loaded.page_layout(ctx),
        form,
        proposal: if is_open { describe_proposal(one, &all, ctx) } else { Vec::new() },
        agreements: list_agreements(tx, ctx, &loaded, &all)?,
        candidates: candidates.map(|it| (it.one.id.to_string(), describe(it))).collect(),
        may_withdraw: is_open && owns_want(ctx, &loaded),
        one: one.clone(),
    }))
}

async fn load_page(ctx: &RequestContext, id: ResourceId, form: FormState) -> Result<Page<ResourcePage>> {
    let reader = ctx.clone();
    ctx.read_transaction(move |tx| build_page(tx, &reader, id, form.clone())).await
}

pub(super) async fn show_resource(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    load_page(
        &ctx,
        ResourceId::parse(&id).ok_or(Error::NotFound)?,
        FormState::empty(&ctx.app).with_value("done", asked.value("done")),
    )
    .await?
    .render_ok()
}

/// Sends the question to a resident's phones. There is no printed note, because its bearer would learn the name.
fn queue_question_message(uow: &mut UnitOfWork<'_, '_>, app: &App, offer: &Resource) -> Result<()> {
    let Some(who) = offer.resident else { return Ok(()) };
    let (zh, to) = (app.locale(Lang::Zh), app.absolute_url_for_tx_county(uow.tx, "/offers/own")?);
    for phone in
        store::people::account::list_by_resident(uow.tx, who, uow.today)?.into_iter().filter_map(|one| one.phone)
    {
        store::messages::enqueue(
            uow.tx,
            &app::message::OFFER_QUESTION.build_message(&zh, &phone, [&to]),
            uow.now,
            uow.chance,
        )?;
    }
    Ok(())
}

/// Introduces an offer. The want's owner can also confirm a delivery or withdraw the want.
pub(super) async fn act_on_want(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let id = ResourceId::parse(&id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_resource(tx, id)).await?;
    let (path, owns, typed, app) = (loaded.place_path(), owns_want(&ctx, &loaded), form.clone(), ctx.app.clone());
    let role = ctx.authorise_with_owning_organisation(
        find_organiser(&ctx, &path).map(|own| own.id).or(loaded.noun.organisation),
        &path,
        Visibility::Public,
    )?;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let (want, today) = (uow.get(id)?, uow.today);
        let offer = ResourceId::parse(typed.value("offer")).map(|offer| uow.get(offer)).transpose()?;
        match (typed.value("step"), offer) {
            ("withdraw" | "delivered", _) if !owns => return Err(Error::Forbidden),
            ("withdraw", _) => uow.update(&want.end_and_erase(today), AuditVerb::End)?,
            ("delivered", Some(offer)) => uow.update(&offer.confirm_delivery(&want).refuse()?, AuditVerb::Confirm)?,
            (_, Some(offer)) => {
                if want.project.map(|id| uow.get(id)).transpose()?.is_some_and(|one| !one.takes_help()) {
                    return Err(ResourceRefusal::Project).refuse();
                }
                let units = civic::text::parse_count(typed.value("units"), u32::MAX).unwrap_or(0);
                let asked = offer.introduce(&want, &path, units.into(), today).refuse()?;
                queue_question_message(uow, &app, &asked)?;
                uow.update(&asked, AuditVerb::Change)?
            }
            (_, None) => return Err(Error::invalid("field-choose", None)),
        };
        Ok(format!("/offers/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "offer", &ctx, |form| load_page(&ctx, id, form)).await
}
