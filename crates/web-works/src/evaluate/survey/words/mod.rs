//! After the count, a reader turns each group of remarks into a need, joins it to a matter, or gives a reason. One form takes all groups.

mod page;
mod save;

pub(super) use page::show_remarks;
pub(super) use save::record_groups;

use super::load::{SurveyData, load_survey};
use app::Result;
use civic::id::PlaceId;
use civic::people::place::{Place, find_village};
use civic::people::standing::StaffRole;
use store::evaluate::survey::{self, RemarkRow};
use store::people::place;
use web::RequestContext;

const REMARKS_READ_MAX: u32 = 380;
const GROUPS_PER_PAGE: usize = 40;

/// The names of one group's fields. The first group has them without a number, as the released form of one group had.
#[derive(Clone, Copy, PartialEq, Eq)]
struct GroupFields(usize);

impl GroupFields {
    fn name(self, field: &str) -> String {
        if self.0 == 0 { field.to_owned() } else { format!("{field}-{}", self.0) }
    }

    /// Each village gets a need and a spot of its own. `None` stands for the remarks that kept no village.
    fn name_spot(self, village: Option<PlaceId>) -> String {
        village.map_or_else(|| self.name("spot"), |id| format!("{}-{}", self.name("spot"), id.uuid().as_u128()))
    }

    /// The outcome with which another group joins this one.
    fn as_outcome(self) -> String {
        format!("group-{}", self.0)
    }
}

/// Whether the user reads the remarks for the host, and those about staff. The overseer reads both, and so sees what a host waved away.
pub(super) fn find_readable(ctx: &RequestContext, data: &SurveyData) -> [bool; 2] {
    let oversees = data.is_held_by(ctx, data.survey.overseer()) && !data.is_held_by(ctx, StaffRole::Committee);
    [oversees || data.is_hosted_by(ctx), oversees]
}

/// No list of words finds every accusation, so the overseer can take a remark from a host who has dealt with it.
fn can_take_up_again(ctx: &RequestContext, data: &SurveyData, one: &RemarkRow) -> bool {
    one.theme.is_some() && !one.about_staff && find_readable(ctx, data)[1] && !data.is_hosted_by(ctx)
}

async fn load_for_reader(ctx: &RequestContext, id: &str) -> Result<(SurveyData, Option<StaffRole>, Vec<RemarkRow>)> {
    let data = load_survey(ctx, id).await?;
    let (one, id, readable @ [_, oversees]) = (&data.survey, data.survey.id, find_readable(ctx, &data));
    let role = if oversees {
        data.authorise_only(ctx, one.overseer(), None)?
    } else {
        data.authorise_only(ctx, one.host, one.organisation)?
    };
    let rows_max = if one.public_outcome().is_some() { REMARKS_READ_MAX } else { 0 };
    Ok((data, role, ctx.read_transaction(move |tx| Ok(survey::list_remarks(tx, id, readable, rows_max)?)).await?))
}

/// The places among which the reader chooses for remarks without a village.
async fn list_need_places(ctx: &RequestContext, data: &SurveyData) -> Result<Vec<(String, String)>> {
    let (own, today) = (data.survey.place, ctx.today);
    let mut places: Vec<Place> = match find_village(&data.ancestors) {
        Some(_) => data.ancestors.iter().take(1).cloned().collect(),
        None => ctx.read_transaction(move |tx| Ok(place::list_villages(tx, own, today, "", 1000)?)).await?,
    };
    let asked = &data.survey.details.villages;
    places.retain(|one| asked.is_empty() || asked.contains(&one.id));

    let unchosen = (places.len() > 1).then(|| (String::new(), ctx.locale().t("survey-own-villages")));
    Ok(unchosen.into_iter().chain(places.into_iter().map(|one: Place| (one.id.to_string(), one.name))).collect())
}
