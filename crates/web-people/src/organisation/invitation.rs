//! An activity's hour, venue, guests and files: their form fields and their page.

use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::{VENUE_CHARS_MAX, format_time_of_day};
use civic::id::{ActivityId, FileId, OrganisationId};
use civic::people::activity::{Activity, ActivityDetails, INVITED_ORGANISATIONS_MAX};
use civic::people::organisation::Organisation;
use civic::people::standing::{Action, Visibility};
use store::people::{organisation, responsibility};
use web::parts::matrix_permissions::find_activity_keeper;
use web::parts::meeting::parse_time_of_day;
use web::parts::organisation::parse_ticked_organisations;
use web::parts::place::EntityWithPlace;
use web::{FormState, Page, PageLayout, RequestContext};

const GUEST_OPTIONS_MAX: u32 = 300;

/// Lists the organisations above and below the host's place, as options.
pub(super) async fn list_possible_guests(ctx: &RequestContext, host: &Organisation) -> Result<Vec<(String, String)>> {
    let (id, at) = (host.id, host.place);
    ctx.read_transaction(move |tx| {
        let mut all = responsibility::list_register_at(tx, at)?;
        all.extend(
            organisation::list(tx, at, None, None, None, GUEST_OPTIONS_MAX)?.into_iter().map(|one| one.organisation),
        );
        all.sort_by_key(|one| (one.parent != Some(id), one.name.clone(), one.id));
        all.dedup();
        Ok(all.into_iter().filter(|one| one.id != id).map(|one| (one.id.to_string(), one.name)).collect())
    })
    .await
}

pub(super) fn parse_activity_details(form: &mut FormState, guests: &[(String, String)], w: &Locale) -> ActivityDetails {
    let minute = parse_time_of_day(form.value("time"));
    if minute.is_none() && !form.value("time").trim().is_empty() {
        form.add_error("time", w.t("talk-time-wrong"));
    }
    let invited = parse_ticked_organisations(form, "invited", guests, w);
    if invited.len() > INVITED_ORGANISATIONS_MAX {
        form.add_error("invited", w.t1("activity-invited-too-many", "max", INVITED_ORGANISATIONS_MAX));
    }
    let venue = form.parse_optional_single_line_text("venue", VENUE_CHARS_MAX, w).flatten();
    ActivityDetails { minute, venue, invited, files: Vec::new() }
}

async fn load_activity(ctx: &RequestContext, id: &str) -> Result<(Activity, EntityWithPlace<Organisation>)> {
    let id = ActivityId::parse(id).ok_or(Error::NotFound)?;
    ctx.read_transaction(move |tx| {
        let one = tx.get(id)?;
        let host = super::pages::load_organisation(tx, one.organisation)?;
        Ok((one, host))
    })
    .await
}

fn find_host_or_guest(ctx: &RequestContext, one: &Activity, host: &Organisation) -> Option<OrganisationId> {
    find_activity_keeper(ctx, host).or(one
        .details
        .invited
        .iter()
        .copied()
        .find(|id| ctx.is_acting_for_organisation(*id)))
}

#[derive(Template)]
#[template(path = "people/organisation/invitation.html")]
struct ActivityPage {
    layout: PageLayout,
    one: Activity,
    host: String,
    facts: Vec<(&'static str, String)>,
    reads_files: bool,
}

pub(super) async fn show_activity(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let ((one, host), w) = (load_activity(&ctx, &id).await?, ctx.locale());
    ctx.authorise(&host.place_path(), Visibility::Public)?;
    let (at, invited) = (one.place, one.details.invited.clone());
    let (at, guests) =
        ctx.read_transaction(move |tx| Ok((tx.get(at)?.name, organisation::list_names(tx, &invited)?))).await?;
    let came = one
        .people
        .zip(one.organisations)
        .map(|(people, all)| w.t2("activity-came", "people", people, "organisations", all));
    let mut facts = vec![
        ("list-kind", w.join_list(&[&w.enum_label(one.kind), &w.enum_label(one.open_to)])),
        (
            "meeting-when-label",
            w.join_list(&[
                &w.format_day(&one.held, &ctx.today),
                &one.details.minute.map(format_time_of_day).unwrap_or_default(),
            ]),
        ),
        ("meeting-where", w.join_list(&[&at, one.details.venue.as_deref().unwrap_or_default()])),
        ("activity-invited", w.join_names(&guests.iter().map(|(_, name)| name.as_str()).collect::<Vec<_>>())),
        ("column-state", w.join_list(&[&w.enum_label(one.state), &one.reason.clone().or(came).unwrap_or_default()])),
    ];
    facts.retain(|(_, text)| !text.is_empty());
    let reads_files = find_host_or_guest(&ctx, &one, &host.noun).is_some()
        || ctx.is_allowed(Action::KeepOrganisation, &host.place_path());
    Page(ActivityPage { layout: host.page_layout(&ctx), one, host: host.noun.name, facts, reads_files }).render_ok()
}

pub(super) async fn download_file(ctx: RequestContext, Path((id, file)): Path<(String, String)>) -> Result<Response> {
    let (one, host) = load_activity(&ctx, &id).await?;
    ctx.authorise_with_owning_organisation(
        find_host_or_guest(&ctx, &one, &host.noun),
        &host.place_path(),
        Visibility::Public,
    )?;
    let file = FileId::parse(&file).filter(|file| one.details.files.contains(file)).ok_or(Error::NotFound)?;
    web::download_handout(&ctx, file, &one.purpose).await
}
