//! Loads a survey, and decides who hosts it.

use app::{Error, Locale, Result};
use civic::id::{OrganisationId, PlaceId, SurveyId};
use civic::lifecycle::matter::Matter;
use civic::people::organisation::OrganisationState;
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility, role_representing_place_level};
use store::evaluate::survey;
use store::lifecycle::matter;
use store::people::place;
use surveys::survey::{Subject, Survey, SurveyState, SurveyTemplate};
use web::{FormState, PageLayout, RequestContext};
#[derive(Clone)]
pub(super) struct SurveyData {
    /// The office of its place, once the organisation that hosted it is dissolved.
    pub successor: Option<StaffRole>,
    /// Whether the hosting organisation is of a kind that an office may show the asked households to.
    pub can_host_get_roll: bool,
    pub survey: Survey,
    /// After merges.
    pub matter: Option<Matter>,
    /// The survey's place and its ancestors.
    pub ancestors: Vec<Place>,
    /// The places of its subjects, in code order.
    pub places: Vec<Place>,
}

impl SurveyData {
    pub fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }

    pub fn url(&self) -> String {
        format!("/surveys/{}", self.survey.id)
    }

    pub fn title(&self) -> String {
        self.survey.title.clone().or_else(|| self.matter.as_ref()?.title.clone()).unwrap_or_default()
    }

    pub fn matter_number(&self) -> Option<String> {
        self.matter.as_ref()?.number.as_ref().map(ToString::to_string)
    }

    pub fn layout(&self, ctx: &RequestContext) -> PageLayout {
        PageLayout::for_place(ctx, &self.ancestors)
    }

    /// Lists the subjects in the code order of their places (limit AF7), each with its position and its full name.
    pub fn list_subjects(&self, w: &Locale) -> Vec<(usize, &Subject, String)> {
        let mut all = Vec::new();
        for place in &self.places {
            for (at, one) in self.survey.subjects.iter().enumerate().filter(|(_, one)| one.place == place.id) {
                let is_entry = self.survey.template == SurveyTemplate::Selection;
                all.push((
                    at,
                    one,
                    if is_entry {
                        w.t2("survey-labelled", "label", &place.name, "text", &one.name)
                    } else {
                        one.name.clone()
                    },
                ));
            }
        }
        all
    }

    /// The areas of a frozen roll, by position.
    pub fn list_area_options(&self) -> Vec<(String, String)> {
        let areas = self.survey.details.sampling.iter().flat_map(|it| &it.areas).enumerate();
        areas.map(|(at, one)| (at.to_string(), self.survey.name_areas(std::slice::from_ref(&one.area)))).collect()
    }

    /// The field `area`, which a survey with one area does not need.
    pub fn parse_area(&self, form: &FormState) -> Option<usize> {
        let areas = self.survey.list_areas().len();
        if areas == 1 { Some(0) } else { form.value("area").parse().ok().filter(|at| *at < areas) }
    }

    pub fn is_held_by(&self, ctx: &RequestContext, role: StaffRole) -> bool {
        ctx.principal().standings.iter().any(|one| one.role == role && self.place_path().contains(&one.place))
    }

    pub fn is_hosted_by(&self, ctx: &RequestContext) -> bool {
        self.successor.is_some_and(|office| self.is_held_by(ctx, office))
            || self
                .survey
                .organisation
                .map_or_else(|| self.is_held_by(ctx, self.survey.host), |id| ctx.is_acting_for_organisation(id))
    }

    /// Lets in one post, or one organisation. The other posts with the route's permission run surveys of their own.
    pub fn authorise_only(
        &self,
        ctx: &RequestContext,
        role: StaffRole,
        organisation: Option<OrganisationId>,
    ) -> Result<Option<StaffRole>> {
        let role = organisation.and(self.successor).unwrap_or(role);
        let seen = if self.survey.state == SurveyState::Draft { Visibility::Draft } else { Visibility::Public };
        let post = ctx.authorise_with_owning_organisation(organisation, &self.place_path(), seen)?;
        if post == Some(role) || self.is_held_by(ctx, role) { Ok(Some(role)) } else { Err(Error::Forbidden) }
    }
}

/// The caller authorises.
pub(super) async fn load_survey(ctx: &RequestContext, id: &str) -> Result<SurveyData> {
    let id = SurveyId::parse(id).ok_or(Error::NotFound)?;
    ctx.read_transaction(move |tx| {
        let survey = tx.get(id)?;
        let places = if survey.subjects.is_empty() { Vec::new() } else { survey::list_subject_places(tx, id)? };
        let ancestors = place::ancestors(tx, survey.place)?;
        let host = survey.organisation.map(|id| tx.get(id)).transpose()?;
        let is_orphaned = host.as_ref().is_some_and(|host| host.state == OrganisationState::Dissolved);
        let office = ancestors
            .first()
            .and_then(|own| role_representing_place_level(own.kind.level()))
            .unwrap_or(StaffRole::Committee);

        Ok(SurveyData {
            successor: is_orphaned.then_some(office),
            can_host_get_roll: is_orphaned || host.is_some_and(|host| host.kind.can_host_surveys()),
            matter: survey.matter.map(|about| matter::get_following_merge(tx, about)).transpose()?,
            ancestors,
            survey,
            places,
        })
    })
    .await
}

/// Only its host finds a draft.
pub(super) async fn load_public_survey(ctx: &RequestContext, id: &str) -> Result<SurveyData> {
    let data = Some(load_survey(ctx, id).await?)
        .filter(|it| it.survey.state != SurveyState::Draft || it.is_hosted_by(ctx))
        .ok_or(Error::NotFound)?;
    ctx.authorise(&data.place_path(), Visibility::Public).map(|_| data)
}

pub(super) async fn load_for_host(ctx: &RequestContext, id: &str) -> Result<(SurveyData, Option<StaffRole>)> {
    let data = load_survey(ctx, id).await?;
    data.authorise_only(ctx, data.survey.host, data.survey.organisation).map(|role| (data, role))
}
