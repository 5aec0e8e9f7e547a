//! Decides where the user collects a survey, and lets an office appoint an organisation for one area.

use super::load::{SurveyData, load_survey};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::organisation::Organisation;
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::{Action, StaffRole, Visibility, roles_permitted_for_action};
use civic::record::AuditVerb;
use store::evaluate::survey;
use store::people::{organisation, place};
use surveys::collectors::Collector;
use surveys::survey::{Survey, SurveyState};
use surveys::tally::Origin;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const REGISTER_ROWS_MAX: u32 = 2000;

/// The part of a survey in which the user collects.
#[derive(Clone)]
pub(super) struct Round {
    pub areas: Vec<RoundArea>,
    pub is_host: bool,
    pub role: Option<StaffRole>,
}

/// An area of the survey. For a helper it is that area's part in one village.
#[derive(Clone)]
pub(super) struct RoundArea {
    /// The value of the field `area`.
    pub key: String,
    pub name: String,
    pub within: PlaceId,
    pub origin: Origin,
}

impl Round {
    /// The field `area`, which a round with one area does not need.
    pub fn parse_area(&self, form: &FormState) -> Option<RoundArea> {
        self.areas.iter().find(|one| self.areas.len() == 1 || form.has_value("area", &one.key)).cloned()
    }

    pub fn list_options(&self) -> Vec<(String, String)> {
        self.areas.iter().map(|one| (one.key.clone(), one.name.clone())).collect()
    }
}

fn list_whole_areas(data: &SurveyData) -> Vec<RoundArea> {
    let options = data.list_area_options();
    let build = |at: usize| RoundArea {
        key: at.to_string(),
        name: options.get(at).map(|(_, name)| name.clone()).unwrap_or_default(),
        within: data.survey.place,
        origin: at.into(),
    };

    (0..options.len().max(1)).map(build).collect()
}

/// An area that lies in one village gives its sheets that village, as if the village had typed them.
async fn list_host_areas(ctx: &RequestContext, data: &SurveyData) -> Result<Vec<RoundArea>> {
    let mut areas = list_whole_areas(data);
    if data.survey.details.villages.is_empty() {
        return Ok(areas);
    }

    let id = data.survey.id;
    let within = data.survey.place;
    let asked = ctx.read_transaction(move |tx| Ok(survey::list_asked_places(tx, id, within)?)).await?;
    for parts in asked.chunk_by(|part, next| part.area == next.area) {
        if let [only] = parts
            && let Some(area) = areas.get_mut(only.area)
        {
            area.origin.village = data.survey.find_invited_village(only.village.as_slice());
        }
    }
    Ok(areas)
}

/// `path` begins with the helper's place.
async fn list_own_areas(ctx: &RequestContext, data: &SurveyData, path: &[PlaceId]) -> Result<Vec<RoundArea>> {
    let id = data.survey.id;
    let own = *path.first().ok_or(Error::NotFound)?;
    let today = ctx.today;
    let (asked, villages) = ctx
        .read_transaction(move |tx| {
            Ok((
                survey::list_asked_places(tx, id, own)?,
                [place::ancestors(tx, own)?, place::list_places_below(tx, own, today)?].concat(),
            ))
        })
        .await?;

    let whole = list_whole_areas(data);
    let narrow = |part: &survey::AskedPlace| {
        let area = RoundArea { within: own, ..whole.get(part.area)?.clone() };
        let invited = data.survey.find_invited_village(part.village.as_slice());
        let Some(village) = villages.iter().find(|one| Some(one.id) == invited) else { return Some(area) };

        Some(RoundArea {
            key: format!("{}.{}", area.key, village.id),
            name: if area.name == village.name {
                area.name
            } else {
                ctx.locale().join_list(&[&area.name, &village.name])
            },
            within: if path.contains(&village.id) { own } else { village.id },
            origin: Origin { area: part.area, village: invited },
        })
    };
    Ok(asked.iter().filter_map(narrow).collect())
}

/// Where the user collects for somebody else: a place, followed by those above it.
pub(super) async fn find_own_path(ctx: &RequestContext, one: &Survey) -> Result<Option<Vec<PlaceId>>> {
    if !one.is_collected_by_many() {
        return Ok(None);
    }

    let appointed =
        one.details.collectors.iter().filter(|it| ctx.is_acting_for_organisation(it.organisation)).map(|it| it.place);
    let posts = ctx
        .principal()
        .standings
        .into_iter()
        .filter(|post| roles_permitted_for_action(Action::CollectSurvey).contains(&post.role));

    for at in appointed.chain(posts.map(|post| post.place)).collect::<Vec<_>>() {
        let path = ctx.read_transaction(move |tx| Ok(place::ancestor_ids(tx, at)?)).await?;
        if path.contains(&one.place) {
            return Ok(Some(path));
        }
    }
    Ok(None)
}

pub(super) async fn load_for_collector(ctx: &RequestContext, id: &str) -> Result<(SurveyData, Round)> {
    let data = load_survey(ctx, id).await?;
    let one = &data.survey;

    let path = if data.is_hosted_by(ctx) { None } else { find_own_path(ctx, one).await? };
    let Some(path) = path.as_deref() else {
        let role = data.authorise_only(ctx, one.host, one.organisation)?;
        let round = Round { areas: list_host_areas(ctx, &data).await?, is_host: true, role };
        return Ok((data, round));
    };

    let own = ctx.acting_organisation().map(|own| own.id);
    let role = ctx.with_checked_action(Action::CollectSurvey).authorise_with_owning_organisation(
        own,
        path,
        Visibility::Public,
    )?;

    let round = Round { areas: list_own_areas(ctx, &data, path).await?, is_host: false, role };
    Ok((data, round))
}

/// Says of each appointed organisation where it collects and why.
pub(super) async fn describe_collectors(ctx: &RequestContext, all: &[Collector]) -> Result<Vec<(String, String)>> {
    if all.is_empty() {
        return Ok(Vec::new());
    }

    let ids: Vec<_> = all.iter().map(|one| one.organisation).collect();
    let (names, places) = ctx
        .read_transaction(move |tx| Ok((organisation::list_names(tx, &ids)?, place::list_all_including_ended(tx)?)))
        .await?;

    let describe = |one: &Collector| {
        let (id, name) = names.iter().find(|(id, _)| *id == one.organisation)?;
        let area = places.iter().find(|place| place.id == one.place)?;
        Some((
            id.to_string(),
            ctx.locale().t3("survey-collector-is", "name", name, "place", &area.name, "basis", &one.basis),
        ))
    };
    Ok(all.iter().filter_map(describe).collect())
}

/// The office at which the user may appoint: one that covers the survey, or one that it invited.
pub(super) fn find_appointing_place(ctx: &RequestContext, data: &SurveyData) -> Option<PlaceId> {
    let details = &data.survey.details;
    let mut invited = details.townships.iter().chain(&details.villages).copied();

    ctx.is_allowed(Action::KeepOrganisation, &data.place_path())
        .then_some(data.survey.place)
        .or_else(|| invited.find(|at| ctx.is_allowed(Action::KeepOrganisation, &[*at])))
}

/// What an office can choose from.
struct Choices {
    data: SurveyData,
    role: Option<StaffRole>,
    areas: Vec<Place>,
    register: Vec<Organisation>,
    appointed: Vec<Collector>,
}

async fn load_choices(ctx: &RequestContext, id: &str) -> Result<Choices> {
    let data = load_survey(ctx, id).await?;
    let at = find_appointing_place(ctx, &data).unwrap_or(data.survey.place);
    let role = ctx.authorise(&[vec![at], data.place_path()].concat(), Visibility::Public)?;
    if data.survey.state == SurveyState::Draft {
        return Err(Error::NotFound);
    }

    let today = ctx.today;
    let (mut areas, mut register) = ctx
        .read_transaction(move |tx| {
            let mut register = store::people::responsibility::list_register_at(tx, at)?;
            register.extend(
                organisation::list(tx, at, None, None, None, REGISTER_ROWS_MAX)?
                    .into_iter()
                    .map(|one| one.organisation),
            );

            Ok(([vec![tx.get(at)?], place::list_places_below(tx, at, today)?].concat(), register))
        })
        .await?;
    areas.retain(|one| one.kind.level() != PlaceLevel::County);

    // An office cannot move an organisation that another office appointed.
    let (appointed, elsewhere): (Vec<_>, Vec<_>) = data
        .survey
        .details
        .collectors
        .iter()
        .cloned()
        .partition(|one| at == data.survey.place || areas.iter().any(|area| area.id == one.place));
    register.retain(|one| {
        one.organises_residents_at(&[one.place])
            && Some(one.id) != data.survey.organisation
            && elsewhere.iter().all(|other| other.organisation != one.id)
    });
    register.sort_by_key(|one| (one.name.clone(), one.id));
    register.dedup();
    Ok(Choices { data, role, areas, register, appointed })
}

#[derive(Template)]
#[template(path = "evaluate/survey/collectors.html")]
struct CollectorsPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    organisations: Vec<(String, String)>,
    areas: Vec<(String, String)>,
    appointed: Vec<(String, String)>,
}

async fn build_page(ctx: &RequestContext, choices: &Choices, form: FormState) -> Result<Page<CollectorsPage>> {
    let unchosen = [
        (String::new(), ctx.locale().t("referral-choose")),
        ("seat".to_owned(), ctx.locale().t("survey-collector-seat")),
    ];

    Ok(Page(CollectorsPage {
        layout: choices.data.layout(ctx),
        form,
        data: choices.data.clone(),
        organisations: choices.register.iter().map(|one| (one.id.to_string(), one.name.clone())).collect(),
        areas: unchosen
            .into_iter()
            .chain(choices.areas.iter().map(|one| (one.id.to_string(), one.name.clone())))
            .collect(),
        appointed: describe_collectors(ctx, &choices.appointed).await?,
    }))
}

pub(super) async fn show_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    build_page(&ctx, &load_choices(&ctx, &id).await?, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn appoint_or_dismiss(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let choices = load_choices(&ctx, &id).await?;
    let w = ctx.locale();
    let dismissed =
        choices.appointed.iter().map(|one| one.organisation).find(|id| form.has_value("dismiss", &id.to_string()));

    let mut appointments = Vec::new();
    for one in &choices.register {
        let is_seat = form.has_value("place", "seat");
        let wanted = if is_seat { Some(one.place) } else { PlaceId::parse(form.value("place")) };

        match choices.areas.iter().find(|area| Some(area.id) == wanted) {
            _ if dismissed.is_some() || !form.has_value("organisations", &one.id.to_string()) => {}
            Some(area) => appointments.push((one.id, area.id)),
            None if is_seat => form.add_error("place", w.t1("survey-collector-no-seat", "name", &one.name)),
            None => form.add_error("place", w.t("field-choose")),
        }
    }
    if form.is_valid() && appointments.is_empty() && dismissed.is_none() {
        form.add_error("organisations", w.t("field-choose"));
    }
    if !form.is_valid() {
        return build_page(&ctx, &choices, form).await?.render_unprocessable();
    }

    let id = choices.data.survey.id;
    let basis = form.value("basis").to_owned();
    let written = idempotent_write(&ctx, choices.role, &form, move |uow| {
        let one = dismissed.into_iter().try_fold(uow.get(id)?, Survey::dismiss_collector).refuse()?;
        let one =
            appointments.iter().try_fold(one, |one, (who, at)| one.appoint_collector(*who, *at, &basis)).refuse()?;

        uow.update(&one, AuditVerb::Change)?;
        Ok(format!("/surveys/{id}/collectors"))
    })
    .await;
    form.respond_or_redisplay_form(written, "basis", &ctx, |form| build_page(&ctx, &choices, form)).await
}
