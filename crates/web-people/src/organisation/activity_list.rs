//! All activities of an organisation, the cancelled ones too, on screen and as a table.

use super::pages::OrganisationWithPlace;
use app::list_limits::truncate_to_page;
use app::{Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::{ActivityId, OrganisationId};
use civic::people::activity::{ActivityState, ActivityStep};
use civic::people::standing::Action;
use civic::steps::Steps;
use civic::time::Day;
use store::people::activity;
use web::parts::matrix_permissions::find_activity_keeper;
use web::pattern::WholeList;
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

const ACTIVITIES_PER_PAGE: u32 = 20;
/// Its name among the lists behind the organisation's board.
pub(super) const LIST: &str = "activities";

pub(super) fn format_href(id: OrganisationId) -> String {
    WholeList::format_href(&format!("/organisations/{id}"), LIST)
}

struct ActivityView {
    day: Day,
    when: String,
    kind: String,
    purpose: String,
    text: String,
    matter: Option<(String, String)>,
    struck: Option<String>,
    keep: Option<String>,
    id: ActivityId,
}

fn build_activity_view(line: &activity::ListedActivity, w: &Locale, today: Day, keeps: bool) -> ActivityView {
    let one = &line.activity;
    let came = one
        .people
        .map(|people| w.t2("activity-came", "people", people, "organisations", one.organisations.unwrap_or(1)));
    let open = w.enum_label(one.open_to);
    let status = line.matter_status.map(|status| app::lifecycle::matter::format_status(status, w)).unwrap_or_default();

    ActivityView {
        id: one.id,
        day: one.held,
        when: w.format_day(&one.held, &today),
        kind: w.enum_label(one.kind),
        purpose: one.purpose.clone(),
        text: w.join_list(&[line.place_name.as_str(), open.as_str(), came.as_deref().unwrap_or_default()]),
        matter: line.matter.as_ref().map(|(title, number)| (format!("/m/{number}"), w.join_list(&[title, &status]))),
        struck: (one.state == ActivityState::Struck)
            .then(|| w.t1("activity-struck", "reason", one.reason.as_deref().unwrap_or_default())),
        keep: (keeps && one.on(today).allows(ActivityStep::Strike)).then(|| format!("/activities/{}", one.id)),
    }
}

#[derive(Template)]
#[template(path = "people/organisation/activities.html")]
struct ActivityListPage {
    layout: PageLayout,
    name: String,
    planned: Vec<ActivityView>,
    held: Vec<ActivityView>,
    here: String,
    first: Option<String>,
    next: Option<String>,
    new: Option<String>,
}

pub(super) async fn show_activities(
    ctx: &RequestContext,
    loaded: &OrganisationWithPlace,
    asked: &FormState,
) -> Result<Response> {
    let own = &loaded.noun;
    let id = own.id;
    let w = ctx.locale();
    let after =
        asked.value("after").split_once('.').and_then(|(day, id)| Some((Day::parse(day)?, ActivityId::parse(id)?)));
    let file = ExportFormat::from_query(asked);
    let rows_max = query_row_limit(file, ACTIVITIES_PER_PAGE);
    let mut activities =
        ctx.read_transaction(move |tx| Ok(activity::list_by_organisation(tx, id, after, rows_max)?)).await?;

    if let Some(file) = file {
        let head = [
            "list-day",
            "list-kind",
            "list-what",
            "list-place",
            "list-state",
            "heading-activity-people",
            "list-number",
        ];
        let rows = activities.into_iter().map(|line| {
            let one = line.activity;
            let number = line.matter.map(|(_, number)| number.to_string());
            cells![
                one.held,
                w.enum_label(one.kind),
                one.purpose,
                line.place_name,
                w.enum_label(one.state),
                one.people,
                number
            ]
        });
        return export_list(&w, file, "activities", head, rows).await;
    }

    let keeps = ctx.is_allowed(Action::KeepOrganisation, own.list_keeping_places(&loaded.place_path()))
        || find_activity_keeper(ctx, own).is_some();
    let has_more = truncate_to_page(&mut activities, ACTIVITIES_PER_PAGE);
    let (planned, held): (Vec<_>, Vec<_>) =
        activities.iter().partition(|line| line.activity.state == ActivityState::Planned);
    let build = |line| build_activity_view(line, &w, ctx.today, keeps);

    let page = ActivityListPage {
        name: own.name.clone(),
        planned: planned.into_iter().map(build).collect(),
        held: held.into_iter().map(build).collect(),
        here: format!("/organisations/{id}"),
        first: after.map(|_| format_href(id)),
        next: activities
            .last()
            .filter(|_| has_more)
            .map(|last| format!("/organisations/{id}?after={}.{}", last.activity.held, last.activity.id)),
        new: (keeps && own.can_hold_activities())
            .then(|| format!("/organisations/{id}/activity"))
            .filter(|href| ctx.is_link_target_active(href)),
        layout: loaded.page_layout(ctx),
    };
    Page(page).render_ok()
}
