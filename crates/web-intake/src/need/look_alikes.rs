//! Finds public matters that may be the same as a need.

use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::intake::look_alike::DuplicateMatterQuery;
use civic::intake::need::{NEED_TEXT_MAX, Need};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::people::place::{Place, PlaceCode, find_village};
use civic::people::standing::Visibility;
use civic::point::GeoPoint;
use store::Tx;
use store::lifecycle::matter;
use store::people::place;
use store::search::{self, MapPointScope};
use web::parts::need::is_village_or_hamlet_code;
use web::{FormState, Page, RequestContext};

#[derive(Clone, Debug)]
pub(super) struct SimilarMatterView {
    pub(super) number: String,
    pub(super) title: String,
    pub(super) state: String,
    pub(super) on: bool,
}

impl SimilarMatterView {
    pub(super) fn new(matter: &Matter, w: &Locale, on: bool) -> Option<Self> {
        Some(Self {
            number: matter.number.as_ref()?.to_string(),
            title: matter.title.clone().unwrap_or_default(),
            state: app::lifecycle::matter::format_status(matter.status, w),
            on,
        })
    }
}

#[derive(Default)]
pub(super) struct LookAlikes {
    pub matters: Vec<Matter>,
    /// A handler gets the nearest if none is likely.
    pub are_only_near: bool,
}

/// The text, location and map point used to find possible duplicates of a need.
#[derive(Clone, Debug)]
pub(super) struct SimilarMatterSearch {
    text: String,
    point: Option<GeoPoint>,
    points: MapPointScope,
}

impl SimilarMatterSearch {
    /// Builds the search from a public form, so only public map points are compared.
    pub(super) fn from_form(fields: &FormState) -> Self {
        let [what, spot] =
            ["what", "where"].map(|name| fields.value(name).chars().take(NEED_TEXT_MAX).collect::<String>());
        Self {
            text: format!("{what}\n{spot}"),
            point: GeoPoint::parse(fields.value("map_point")),
            points: MapPointScope::Public,
        }
    }

    /// Builds the search from a stored need, for its handlers. `own` is the matter created with the need.
    pub(super) fn from_need(need: &Need, own: &Matter) -> Self {
        let [what, spot] =
            [own.title.as_ref().or(need.what.as_ref()), need.spot.as_ref()].map(|text| text.map_or("", String::as_str));
        Self { text: format!("{what}\n{spot}"), point: need.point, points: MapPointScope::OfNeeds }
    }

    /// Finds the village's public matters that may be the same, best first. `ancestors` is the report's place and its
    /// ancestors.
    pub(super) fn find_matches(&self, tx: &mut Tx<'_>, ancestors: &[Place]) -> Result<LookAlikes> {
        let Some(village) = find_village(ancestors) else { return Ok(LookAlikes::default()) };
        let hamlet = ancestors.first().map(|place| place.id).filter(|id| *id != village.id);
        // Remove the names of the report's hamlet and its ancestors from the search text. Matter titles often omit
        // these names, which would look like a different location.
        let text = ancestors.iter().fold(self.text.clone(), |text, place| text.replace(&place.name, ""));
        let sought = DuplicateMatterQuery::new(&text, hamlet, self.point);
        let candidates = search::list_candidates(tx, village.id, &sought, self.points)?;

        let likely = sought.select_likely_duplicates(&candidates);
        let are_only_near = likely.is_empty() && self.points == MapPointScope::OfNeeds;
        let ids = if are_only_near { sought.select_nearest(&candidates) } else { likely };

        Ok(LookAlikes { matters: matter::list_by_ids(tx, &ids)?, are_only_near })
    }
}

/// Finds a public matter by its number, following a merge.
pub(super) fn find_matter_following_merge(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<Option<Matter>> {
    match matter::get_by_number(tx, number) {
        Ok(Matter { merged_into: Some(survivor), .. }) => Ok(Some(tx.get(survivor)?)),
        Ok(matter) => Ok(Some(matter)),
        Err(store::Error::Missing) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

#[derive(Template)]
#[template(path = "intake/need/alike.html")]
struct SimilarMattersPartial {
    w: Locale,
    alikes: Vec<SimilarMatterView>,
}

/// Returns an HTML fragment with public matters similar to the text being typed. It uses POST to keep the text out of
/// URLs and logs.
pub(super) async fn suggest_similar_matters(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(fields.value("at")).filter(is_village_or_hamlet_code).ok_or(Error::Malformed)?;
    let (reported, today) = (SimilarMatterSearch::from_form(&fields), ctx.today);
    let found = ctx
        .read_transaction(move |tx| {
            let ancestors = place::get_with_ancestors_by_code(tx, code, today)?;
            reported.find_matches(tx, &ancestors)
        })
        .await?;
    let w = ctx.locale();
    let alikes = found.matters.iter().filter_map(|matter| SimilarMatterView::new(matter, &w, false)).collect();
    Page(SimilarMattersPartial { w, alikes }).render_ok()
}
