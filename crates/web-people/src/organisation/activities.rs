//! Forms for an organisation's activities. Attendance is entered as a count, never by name.

use super::pages::{OrganisationWithPlace, load_organisation, parse_organisation_id};
use crate::organisation::invitation::{list_possible_guests, parse_activity_details};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{ActivityId, MatterId};
use civic::lifecycle::code::PublicNumber;
use civic::people::activity::{
    self as law, Activity, ActivityAudience, ActivityForm, ActivityKind, ActivityStep, ActivityTurnout,
    PARTICIPANTS_MAX,
};
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::Tx;
use store::files::FileKind;
use store::lifecycle::matter;
use store::people::place;
use web::parts::matrix_permissions::find_activity_keeper;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum number of places offered in the form.
const PLACE_OPTIONS_MAX: u32 = 200;

#[derive(Template)]
#[template(path = "people/organisation/activity.html")]
struct ActivityFormPage {
    layout: PageLayout,
    form: FormState,
    name: String,
    action: String,
    back: String,
    kinds: Vec<(String, String)>,
    open_to: Vec<(String, String)>,
    places: Vec<(String, String)>,
    guests: Vec<(String, String)>,
}

async fn load_authorised_organisation(
    ctx: &RequestContext,
    id: &str,
) -> Result<(OrganisationWithPlace, Vec<Place>, Option<StaffRole>)> {
    let id = parse_organisation_id(id)?;
    let today = ctx.today;
    let (loaded, places) = ctx
        .read_transaction(move |tx| {
            let loaded = load_organisation(tx, id)?;
            let mut places: Vec<Place> = loaded.ancestors.first().cloned().into_iter().collect();
            places.extend(place::list_children(tx, loaded.noun.place, today, "", PLACE_OPTIONS_MAX)?);
            Ok((loaded, places))
        })
        .await?;
    let role = ctx.authorise_with_owning_organisation(
        find_activity_keeper(ctx, &loaded.noun),
        loaded.noun.list_keeping_places(&loaded.place_path()),
        Visibility::Public,
    )?;
    Ok((loaded, places, role))
}

fn build_activity_page(
    ctx: &RequestContext,
    loaded: &OrganisationWithPlace,
    places: &[Place],
    guests: Vec<(String, String)>,
    form: FormState,
) -> Page<ActivityFormPage> {
    let w = ctx.locale();
    let id = loaded.noun.id;
    Page(ActivityFormPage {
        guests,
        name: loaded.noun.name.clone(),
        action: format!("/organisations/{id}/activity"),
        back: format!("/organisations/{id}"),
        kinds: ActivityKind::ALL.iter().map(|k| (k.as_str().to_owned(), w.enum_label(*k))).collect(),
        open_to: ActivityAudience::ALL.iter().map(|o| (o.as_str().to_owned(), w.enum_label(*o))).collect(),
        places: places.iter().map(|p| (p.code.to_string(), p.name.clone())).collect(),
        form,
        layout: loaded.page_layout(ctx),
    })
}

pub(super) async fn show_activity_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, places, _) = load_authorised_organisation(&ctx, &id).await?;
    let form =
        FormState::empty(&ctx.app).with_value("held", ctx.today.to_string()).with_value("at", loaded.place_code());
    build_activity_page(&ctx, &loaded, &places, list_possible_guests(&ctx, &loaded.noun).await?, form).render_ok()
}

/// Finds a public matter by number, following a merge.
fn find_public_matter(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<Option<MatterId>> {
    match matter::get_by_number(tx, number) {
        Ok(found) => Ok(Some(found.merge_target_or_own_id())),
        Err(store::Error::Missing) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

/// Parses the turnout. Returns `None` unless both counts are valid.
fn parse_turnout(form: &mut FormState, ctx: &RequestContext) -> Option<ActivityTurnout> {
    let w = ctx.locale();
    let organisations = form.parse_count("organisations", PARTICIPANTS_MAX, &w);
    let people = form.parse_count("people", PARTICIPANTS_MAX, &w);
    Some(ActivityTurnout { organisations: organisations?, people: people? })
}

/// Creates an activity.
pub(super) async fn new(ctx: RequestContext, Path(id): Path<String>, mut f: FormState) -> Result<Response> {
    let (loaded, places, role) = load_authorised_organisation(&ctx, &id).await?;
    let w = ctx.locale();
    let kind = f.parse_enum::<ActivityKind>("kind", &w);
    let open_to = f.parse_enum::<ActivityAudience>("open_to", &w);
    let held = f.parse_day("held", &w);
    let at = PlaceCode::parse(f.value("at")).and_then(|code| places.iter().find(|p| p.code == code)).map(|p| p.id);
    if at.is_none() {
        f.add_error("at", w.t("field-choose"));
    }
    let guests = list_possible_guests(&ctx, &loaded.noun).await?;
    let details = parse_activity_details(&mut f, &guests, &w);
    let files = web::save_handouts(&ctx, &mut f, "files", law::ACTIVITY_FILES_MAX).await?;
    // A future activity needs no turnout.
    let asks = held.is_some_and(|held| held <= ctx.today) || !f.value("people").trim().is_empty();
    let came = if asks { parse_turnout(&mut f, &ctx) } else { None };
    let matter = match f.value("matter").trim().to_owned() {
        typed if typed.is_empty() => None,
        typed => {
            let found = match PublicNumber::parse(&typed) {
                Ok(number) => ctx.read_transaction(move |tx| find_public_matter(tx, &number)).await?,
                Err(_) => None,
            };
            if found.is_none() {
                f.add_error("matter", w.t("activity-matter-unknown"));
            }
            found
        }
    };
    if let (Some(kind), Some(open_to), Some(held), Some(place), true) = (kind, open_to, held, at, f.is_valid()) {
        let form = ActivityForm { kind, held, place, purpose: f.value("purpose").to_owned(), open_to, matter, came };
        let id = loaded.noun.id;
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let organisation = uow.get(id)?;
            if let Some(id) = matter {
                form.check_follows(&uow.get(id)?).refuse()?;
            }
            let made = law::create_activity(uow.new_id(), &organisation, &form, uow.today, uow.now)?;
            let mut details = details.clone();
            for file in &files {
                details.files.push(file.insert_row(uow.tx, FileKind::Scan, uow.now, uow.chance)?);
            }
            uow.insert(&Activity { details, ..made }, AuditVerb::Create)?;
            Ok(super::activity_list::format_href(id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "purpose", &ctx)? {
            return Ok(done);
        }
    }
    build_activity_page(&ctx, &loaded, &places, guests, f).render_unprocessable()
}

#[derive(Template)]
#[template(path = "people/organisation/activity-keep.html")]
struct ManageActivityPage {
    layout: PageLayout,
    form: FormState,
    g: FormState,
    id: String,
    purpose: String,
    when: String,
    back: String,
    /// Whether the date has come, so that the turnout can be entered.
    due: bool,
    struck: bool,
}

async fn load_authorised_activity(
    ctx: &RequestContext,
    id: &str,
) -> Result<(Activity, OrganisationWithPlace, Option<StaffRole>)> {
    let id = ActivityId::parse(id).ok_or(Error::NotFound)?;
    let (activity, loaded) = ctx
        .read_transaction(move |tx| {
            let activity = tx.get(id)?;
            let loaded = load_organisation(tx, activity.organisation)?;
            Ok((activity, loaded))
        })
        .await?;
    let role = ctx.authorise_with_owning_organisation(
        find_activity_keeper(ctx, &loaded.noun),
        loaded.noun.list_keeping_places(&loaded.place_path()),
        Visibility::Public,
    )?;
    Ok((activity, loaded, role))
}

fn build_manage_activity_page(
    ctx: &RequestContext,
    activity: &Activity,
    loaded: &OrganisationWithPlace,
    form: FormState,
    g: FormState,
) -> Page<ManageActivityPage> {
    let w = ctx.locale();
    Page(ManageActivityPage {
        id: activity.id.to_string(),
        purpose: activity.purpose.clone(),
        when: w.join_list(&[
            &w.format_day(&activity.held, &ctx.today),
            &w.enum_label(activity.kind),
            &w.enum_label(activity.state),
        ]),
        back: format!("/organisations/{}", activity.organisation),
        due: activity.on(ctx.today).allows(ActivityStep::Report),
        struck: !activity.on(ctx.today).allows(ActivityStep::Strike),
        form,
        g,
        layout: loaded.page_layout(ctx),
    })
}

/// Shows the forms for recording an activity's turnout and for cancelling it.
pub(super) async fn show_manage_activity_page(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (activity, loaded, _) = load_authorised_activity(&ctx, &id).await?;
    let (form, g) = (FormState::empty(&ctx.app), FormState::empty(&ctx.app));
    build_manage_activity_page(&ctx, &activity, &loaded, form, g).render_ok()
}

/// Marks a planned activity as held, with its turnout.
pub(super) async fn record_turnout(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (activity, loaded, role) = load_authorised_activity(&ctx, &id).await?;
    if let Some(came) = parse_turnout(&mut form, &ctx) {
        let (id, back) = (activity.id, activity.organisation);
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let new = uow.get(id)?.mark_held(came, uow.today).refuse()?;
            uow.update(&new, AuditVerb::Change)?;
            Ok(super::activity_list::format_href(back))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "people", &ctx)? {
            return Ok(done);
        }
    }
    let g = FormState::empty(&ctx.app);
    build_manage_activity_page(&ctx, &activity, &loaded, form, g).render_unprocessable()
}

pub(super) async fn cancel_activity(ctx: RequestContext, Path(id): Path<String>, mut g: FormState) -> Result<Response> {
    let (activity, loaded, role) = load_authorised_activity(&ctx, &id).await?;
    let (id, back, reason) = (activity.id, activity.organisation, g.value("reason").to_owned());
    let written = idempotent_write(&ctx, role, &g, move |uow| {
        let old = uow.get(id)?;
        uow.update(&old.cancel(&reason).refuse()?, AuditVerb::Cancel)?;
        old.details.files.iter().try_for_each(|file| store::files::delete(uow.tx, *file))?;
        Ok(super::activity_list::format_href(back))
    })
    .await;
    if let Some(done) = g.catch_refusal_as_field_error(written, "reason", &ctx)? {
        return Ok(done);
    }
    let form = FormState::empty(&ctx.app);
    build_manage_activity_page(&ctx, &activity, &loaded, form, g).render_unprocessable()
}
