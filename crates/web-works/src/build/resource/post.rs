//! The forms for an offer and for a want.

use super::{find_area, load_offerer, write_as_offerer};
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::build::project::BudgetResourceKind;
use civic::build::resource::{Resource, ResourceSide, Trade};
use civic::ground::Grounded;
use civic::id::{BaseId, MatterId, PlaceId, ProjectId};
use civic::intake::we_too::accepts_supporters;
use civic::people::place::Place;
use civic::people::practice_base::PracticeBaseState;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::build::resource;
use store::lifecycle::matter;
use store::lifecycle::matter::{PlaceListScope, ProgressFilter};
use store::people::{place, practice_base};
use uuid::Uuid;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const OPTIONS_MAX: u32 = 100;

type Options = Vec<(String, String)>;

#[derive(Template)]
#[template(path = "build/resource/post.html")]
struct PostPage {
    layout: PageLayout,
    form: FormState,
    is_offer: bool,
    is_resident: bool,
    trades: Options,
    /// The places of an offer, or what a want can be for.
    options: Options,
}

fn build_page(ctx: &RequestContext, is_offer: bool, options: Options, form: FormState) -> Page<PostPage> {
    let w = ctx.locale();
    let with_blank = |options: Options| [vec![(String::new(), w.t("referral-choose"))], options].concat();
    let is_resident = is_offer && ctx.acting_organisation().is_none();
    let trades = Trade::ALL.iter().filter(|one| !(is_resident && one.is_contact())).map(|one| {
        (
            one.as_str().to_owned(),
            w.t2("trade-option", "trade", w.enum_label(*one), "unit", w.t(&format!("trade-unit-{}", one.as_str()))),
        )
    });
    Page(PostPage {
        layout: PageLayout::new(ctx),
        form,
        is_offer,
        is_resident,
        trades: with_blank(trades.collect()),
        options: with_blank(options),
    })
}

/// Parses trade, units and last day, and checks that `choice` holds one of `options`.
fn parse_terms(form: &mut FormState, choice: &str, options: &Options, w: &Locale) -> Option<(Trade, i64, Day)> {
    if options.iter().all(|(value, _)| value != form.value(choice)) {
        form.add_error(choice, w.t("field-choose"));
    }
    let (trade, units, until) =
        (form.parse_enum("trade", w), form.parse_count("units", 5000, w), form.parse_day("until", w));
    form.is_valid().then_some((trade?, units?.into(), until?))
}

fn insert_within_limit(uow: &mut UnitOfWork<'_, '_>, made: &Resource) -> Result<()> {
    let area = find_area(&place::ancestors(uow.tx, made.place)?)?.id;
    let open = resource::list_in_area(uow.tx, area, (uow.today, uow.today))?;
    made.check_room_beside(open.iter().map(|other| &other.one)).refuse()?;
    Ok(uow.insert(made, AuditVerb::Create)?)
}

async fn list_place_options(ctx: &RequestContext, area: &Place) -> Result<Options> {
    let (id, today) = (area.id, ctx.today);
    let below = ctx.read_transaction(move |tx| Ok(place::list_children(tx, id, today, "", OPTIONS_MAX)?)).await?;
    Ok([(id.to_string(), ctx.locale().t1("offer-anywhere", "place", &area.name))]
        .into_iter()
        .chain(below.into_iter().map(|one| (one.id.to_string(), one.name)))
        .collect())
}

pub(super) async fn show_offer_form(ctx: RequestContext) -> Result<Response> {
    let (ancestors, _) = load_offerer(&ctx).await?;
    build_page(&ctx, true, list_place_options(&ctx, find_area(&ancestors)?).await?, FormState::empty(&ctx.app))
        .render_ok()
}

pub(super) async fn post_offer(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let (ancestors, resident) = load_offerer(&ctx).await?;
    let (area, options) = (find_area(&ancestors)?.id, list_place_options(&ctx, find_area(&ancestors)?).await?);
    let Some(terms) = parse_terms(&mut form, "first", &options, &ctx.locale()) else {
        return build_page(&ctx, true, options, form).render_unprocessable();
    };
    let places: Vec<_> = ["first", "second"]
        .iter()
        .map(|name| form.value(name))
        .filter(|id| options.iter().any(|(value, _)| value == id))
        .filter_map(PlaceId::parse)
        .collect();
    let (organisation, by_helper) = (ctx.acting_organisation().map(|own| own.id), ctx.signed_in_resident_id().is_err());
    let writer = ctx.clone();
    let description = form.value("description").to_owned();
    let written = write_as_offerer(&ctx, &form, move |uow| {
        let made = Resource::new(uow.new_id(), ResourceSide::Offer, area, terms, uow.today).refuse()?;
        insert_within_limit(
            uow,
            &Resource {
                places: places.clone(),
                organisation,
                resident,
                helper_digest: super::compute_helper_digest(&writer, made.id),
                ..made
            }
            .with_description(&description)
            .refuse()?,
        )?;
        Ok(if by_helper { format!("/offers/{}?done=1", made.id) } else { "/offers/own".to_owned() })
    })
    .await;
    form.respond_or_redisplay_form(written, "units", &ctx, async |form| Ok(build_page(&ctx, true, options, form))).await
}

pub(super) fn find_committee_place(ctx: &RequestContext) -> Option<PlaceId> {
    ctx.principal().standings.iter().map(|post| post.place).find(|at| ctx.is_allowed(Action::PlanProject, &[*at]))
}

/// Lists what the user can want something for: a host's bases, or a committee's projects and matters. A value is `kind:id`, and
/// for a budget line `project:id:line`.
async fn list_targets(ctx: &RequestContext, form: &FormState) -> Result<(Options, Option<StaffRole>)> {
    let (host, village, w) = (ctx.acting_organisation().map(|own| own.id), find_committee_place(ctx), ctx.locale());
    let (role, project) = (
        ctx.authorise_with_owning_organisation(host, village.as_slice(), Visibility::Public)?,
        ProjectId::parse(form.value("project")),
    );
    let read = ctx.read_transaction(move |tx| {
        let Some(village) = village else {
            let bases =
                practice_base::list_by_organisation(tx, host.ok_or(Error::Forbidden)?)?.into_iter().map(|one| one.base);
            return Ok(bases
                .filter(|one| Some(one.host) == host && one.state != PracticeBaseState::Ended)
                .map(|one| (format!("base:{}", one.id), one.name))
                .collect());
        };
        if let Some(one) = project.map(|id| tx.get(id)).transpose()? {
            if !place::ancestor_ids(tx, one.place)?.contains(&village) {
                return Err(Error::NotFound);
            }
            let lines = one.budget.lines.iter().zip(1..).filter(|(line, _)| line.cover != BudgetResourceKind::Money);
            let lines =
                lines.map(|(line, n)| (format!("project:{}:{n}", one.id), w.t1("want-for-line", "title", &line.name)));
            return Ok([(format!("project:{}", one.id), w.t1("want-for-project", "title", w.format_title(&one)))]
                .into_iter()
                .chain(lines)
                .collect());
        }
        let projects = resource::list_running_projects(tx, village)?
            .into_iter()
            .map(|(id, title, _)| (format!("project:{id}"), w.t1("want-for-project", "title", title)));
        let matters = matter::list_public(
            tx,
            PlaceListScope::Village(village),
            ProgressFilter::Anywhere,
            None,
            None,
            OPTIONS_MAX,
        )?
        .into_iter()
        .map(|one| one.matter);
        Ok(projects
            .chain(
                matters.filter(|matter| accepts_supporters(matter) && matter.ground.holds()).filter_map(|one| {
                    Some((format!("matter:{}", one.id), w.t1("want-for-matter", "title", one.title?)))
                }),
            )
            .collect())
    });
    Ok((read.await?, role))
}

fn create_want(uow: &mut UnitOfWork<'_, '_>, target: &str, terms: (Trade, i64, Day)) -> Result<Resource> {
    let (mut parts, new_id, today) = (target.split(':'), uow.new_id(), uow.today);
    let (kind, id) = (parts.next(), parts.next().and_then(|id| Uuid::try_parse(id).ok()).ok_or(Error::Malformed)?);
    let create = |at: PlaceId| Resource::new(new_id, ResourceSide::Want, at, terms, today).refuse();
    match kind {
        Some("project") => {
            let one = uow.get(ProjectId::from(id))?;
            create(one.place)?
                .attach_to_project(&one.in_force().refuse()?, parts.next().and_then(|line| line.parse().ok()))
                .refuse()
        }
        Some("base") => {
            let one = uow.get(BaseId::from(id))?;
            Ok(Resource { base: Some(one.id), organisation: Some(one.host), ..create(one.place)? })
        }
        _ => {
            let matter = uow.get(MatterId::from(id))?;
            matter.ground.check_holds().refuse()?;
            Ok(Resource { matter: Some(matter.id), ..create(matter.place)? })
        }
    }
}

pub(super) async fn show_want_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    build_page(
        &ctx,
        false,
        list_targets(&ctx, &asked).await?.0,
        FormState::empty(&ctx.app).with_value("project", asked.value("project")),
    )
    .render_ok()
}

pub(super) async fn post_want(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let ((options, role), target) = (list_targets(&ctx, &form).await?, form.value("target").to_owned());
    let Some(terms) = parse_terms(&mut form, "target", &options, &ctx.locale()) else {
        return build_page(&ctx, false, options, form).render_unprocessable();
    };
    let description = form.value("description").to_owned();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let made = create_want(uow, &target, terms)?.with_description(&description).refuse()?;
        insert_within_limit(uow, &made).map(|()| format!("/offers/{}", made.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "units", &ctx, async |form| Ok(build_page(&ctx, false, options, form)))
        .await
}
