//! Privacy rules for small counts on pages: the text that replaces a suppressed number, and the notice that a place has
//! too few people for a result to be shown.

use crate::{FormState, RequestContext};
use app::evaluate::MatterWithPlace;
use app::{Error, Locale, Result};
use civic::evaluate::survey::SamplingFrame;
use civic::id::PlaceId;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::small_counts::{self, PublishedCountKind};
use store::evaluate::survey;

/// Formats a number of people, or says that they are too few to show.
pub fn format_people_count(n: i64, w: &Locale) -> String {
    small_counts::publishable_group_size(n).map_or_else(
        || w.t1("few-people", "least", PublishedCountKind::Group.min_group_size()),
        |n| w.t1("units-person", "n", n),
    )
}

/// Loads a matter by public number for a form that polls people. The form field `circle` may name a wider place than
/// the matter's own. The returned ancestors then start at that place, and the user must be authorised there.
pub async fn load_matter_with_audience(
    ctx: &RequestContext,
    number: &str,
    form: &FormState,
) -> Result<(MatterWithPlace, Option<StaffRole>)> {
    let (mut about, role) = crate::parts::matter::load_authorised_matter(ctx, number).await?;
    let circle = about.ancestors.iter().position(|place| form.has_value("circle", &place.code.to_string()));
    let Some(wider) = circle.filter(|at| *at > 0) else { return Ok((about, role)) };
    about.ancestors.drain(..wider);
    let role = ctx.authorise(&about.place_and_ancestor_ids(), Visibility::Public)?;
    Ok((about, role))
}

/// The place whose residents are polled.
pub fn polled_place_id(about: &MatterWithPlace) -> PlaceId {
    about.ancestors.first().map_or(about.matter.place, |place| place.id)
}

/// The notice on a survey, vote or conversation form that says who will be polled.
#[derive(Default)]
pub struct PolledAudienceNotice {
    /// The code of the wider place that was chosen instead of the matter's own, if any.
    pub code: Option<String>,
    /// The sentences of the notice; empty if the matter's own place is large enough.
    pub said: Vec<String>,
    /// Links to alternatives if the place has too few people, as (URL, label).
    pub ways: Vec<(String, String)>,
}

impl PolledAudienceNotice {
    /// Builds the notice for the current URL's form, which performs `action`.
    pub async fn load(ctx: &RequestContext, about: &MatterWithPlace, action: Action) -> Result<Self> {
        let (w, today, path) = (ctx.locale(), ctx.today, about.place_and_ancestor_ids());
        let own = about.ancestors.first().ok_or(Error::NotFound)?;
        let frame = if action == Action::KeepConversation { SamplingFrame::Person } else { SamplingFrame::Household };
        let (id, places) = (own.id, path.clone());
        // Walk up the ancestors until a place is large enough.
        let read = ctx.read_transaction(move |tx| {
            let mut large = None;
            for (at, place) in places.iter().enumerate() {
                if small_counts::is_large_enough_to_publish(
                    PublishedCountKind::Answers,
                    survey::count_eligible_respondents(tx, *place, frame, today)?,
                ) {
                    large = Some(at);
                    break;
                }
            }
            let by_person = large != Some(0)
                && frame == SamplingFrame::Household
                && small_counts::is_large_enough_to_publish(
                    PublishedCountKind::Answers,
                    survey::count_eligible_respondents(tx, id, SamplingFrame::Person, today)?,
                );
            Ok((large, by_person))
        });
        let (large, by_person) = read.await?;
        let mut circle = Self::default();
        if own.id != about.matter.place {
            circle.code = Some(own.code.to_string());
            circle.said.push(w.t1("few-circle", "place", &own.name));
        }
        if large == Some(0) {
            return Ok(circle);
        }
        let key = if frame == SamplingFrame::Person { "few-adults" } else { "few-households" };
        circle.said.push(w.t2(key, "place", &own.name, "least", PublishedCountKind::Answers.min_group_size()));
        if by_person {
            circle.said.push(w.t("few-by-person"));
        }
        if let Some((wider, above)) = large.and_then(|at| about.ancestors.get(at).zip(path.get(at..))) {
            if ctx.is_allowed(action, above) {
                circle
                    .ways
                    .push((format!("{}?circle={}", ctx.path, wider.code), w.t1("few-wider", "place", &wider.name)));
            } else {
                circle.said.push(w.t1("few-wider-ask", "place", &wider.name));
            }
        }
        if ctx.is_allowed(Action::HoldTalk, &path) {
            circle.ways.push((format!("/talks/new?matter={}", about.number()), w.t("few-talk")));
        }
        Ok(circle)
    }
}
