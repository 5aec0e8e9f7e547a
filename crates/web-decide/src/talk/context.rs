//! Loads what is needed to start an informal meeting (talk): its place, the matters it may discuss, and who may start
//! it.

use crate::meeting::format_meeting_time;
use app::{Error, Locale, OrRefuse, Result};
use civic::decide::meeting::Meeting;
use civic::decide::talk::{
    InformalMeetingHost, InformalMeetingRefusal, MATTERS_PER_INFORMAL_MEETING_MAX, MEETING_ANNOUNCEMENTS_PER_DAY_MAX,
    MEETINGS_HOSTED_PER_RESIDENT_MAX,
};
use civic::id::{OrganisationId, PlaceId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{DISCUSSION_STATES, Matter};
use civic::people::organisation::OrganisationKind;
use civic::people::place::{Place, PlaceCode, PlaceLevel, find_village};
use civic::people::standing::{Action, StaffRole, Visibility};
use store::decide::meeting::{self, UpcomingOrPastFilter};
use store::decide::talk;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::people::place;
use store::{Tx, UnitOfWork, limit};
use web::parts::matrix_permissions::{MAINTENANCE_RESPONSIBILITY_ROLES, find_organiser, has_responsibility_role};
use web::{FormState, RequestContext};

const FORM_NAME_CHARS_MAX: usize = 12;
const DAY_MS: i64 = 24 * 3_600_000;
/// Maximum number of child places that a page lists.
pub(super) const LISTED_CHILD_PLACES_MAX: u32 = 200;
/// Maximum number of matters that the form offers.
const SELECTABLE_MATTERS_MAX: u32 = 12;

/// The place of a new talk, and who starts it.
pub(super) struct NewInformalMeetingContext {
    pub ancestors: Vec<Place>,
    /// The matter whose page the user came from to start the talk, if any.
    pub matter: Option<Matter>,
    /// The matters that the form offers, including those already selected.
    pub matters: Vec<Matter>,
    /// Talks at this place or about this matter that have not ended.
    running: Vec<Meeting>,
    pub role: Option<StaffRole>,
    pub host: Option<InformalMeetingHost>,
    /// The village's own names for forms of talk, as options.
    pub own_forms: Vec<(String, String)>,
}

/// Whether the first place of `ancestors` is a village or a hamlet.
pub(super) fn is_village_or_hamlet(ancestors: &[Place]) -> bool {
    ancestors.first().is_some_and(|place| matches!(place.kind.level(), PlaceLevel::Village | PlaceLevel::Hamlet))
}

/// The council or association that the current user acts for, if it may call talks at this place.
fn find_hosting_organisation(ctx: &RequestContext, ancestors: &[Place]) -> Option<OrganisationId> {
    if let Some(own) = find_organiser(ctx, &ancestors.iter().map(|place| place.id).collect::<Vec<_>>()) {
        return Some(own.id);
    }
    // A council that is still being set up needs talks to get started.
    let own = ctx.acting_organisation().filter(|own| own.kind == OrganisationKind::VillagersCouncil)?;
    let at = ancestors.iter().position(|place| place.id == own.place)?;
    is_village_or_hamlet(ancestors.get(at..)?).then_some(own.id)
}

/// The links to start a talk at a place; empty if the current user may not. `query` selects the place or the matter.
pub fn build_new_meeting_links(ctx: &RequestContext, ancestors: &[Place], query: &str) -> Vec<(String, String)> {
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    // A helper calls no talk in a resident's name.
    let may_call = ctx.is_allowed(Action::CallTalk, &path) && ctx.signed_in_resident_id().is_ok();
    let lives = is_village_or_hamlet(ancestors) && (may_call || find_hosting_organisation(ctx, ancestors).is_some());
    if !lives && !ctx.is_allowed(Action::HoldTalk, &path) {
        return Vec::new();
    }
    let w = ctx.locale();
    vec![(format!("/talks/call?{query}"), w.t("talk-call")), (format!("/talks/new?{query}"), w.t("talk-new"))]
}

/// Reads the fields `at`, `matter` and `about`, and authorises the request. The place defaults to the current user's
/// own.
pub(super) async fn load_new_meeting_context(
    ctx: &RequestContext,
    form: &FormState,
) -> Result<NewInformalMeetingContext> {
    let (number, code) = (PublicNumber::parse(form.value("matter")).ok(), PlaceCode::parse(form.value("at")));
    let named: Vec<PublicNumber> = form
        .all_values("about")
        .filter_map(|one| PublicNumber::parse(one).ok())
        .take(MATTERS_PER_INFORMAL_MEETING_MAX)
        .collect();
    let own = ctx.signed.as_ref().and_then(|signed| {
        let post = signed.standings.first().map(|one| one.place);
        post.or(signed.organisation.as_ref().map(|one| one.place)).or(signed.home_place_ids().first().copied())
    });
    if number.is_none() && code.is_none() && own.is_none() {
        ctx.authorise(&[], Visibility::Public)?;
    }
    let today = ctx.today;
    let read = ctx.read_transaction(move |tx| {
        let from = number.as_ref().map(|number| matter::get_by_number(tx, number)).transpose()?;
        let from = from.map(|one| matter::get_following_merge(tx, one.id)).transpose()?;
        let place = match (&from, code) {
            // A talk about the village's matter can be held in one of its hamlets.
            (Some(one), Some(code)) => Some(place::get_by_code(tx, code, today)?)
                .filter(|at| at.parent == Some(one.place))
                .map_or(one.place, |at| at.id),
            (Some(one), None) => one.place,
            (None, Some(code)) => place::get_by_code(tx, code, today)?.id,
            (None, None) => own.ok_or(Error::NotFound)?,
        };
        let ancestors = place::ancestors(tx, place)?;
        let (within, village) =
            (PlaceListScope::from_ancestors(&ancestors), find_village(&ancestors).map(|one| one.id));
        let listed = matter::list_public(
            tx,
            within,
            ProgressFilter::Plans(&DISCUSSION_STATES),
            None,
            None,
            SELECTABLE_MATTERS_MAX,
        )?;
        let others =
            listed.into_iter().map(|one| one.matter).filter(|one| from.as_ref().is_none_or(|m| m.id != one.id));
        let mut matters: Vec<Matter> = from.iter().cloned().chain(others).collect();
        // The list of offered matters may have changed since the form was shown.
        for number in &named {
            if matters.iter().all(|one| one.number.as_ref() != Some(number)) {
                match matter::get_by_number(tx, number) {
                    Ok(one) if matter::get_township_and_village(tx, one.place)?.1 == village => matters.push(one),
                    Ok(_) | Err(store::Error::Missing) => {}
                    Err(error) => return Err(error.into()),
                }
            }
        }
        let mut running = match &from {
            Some(one) => meeting::list_by_matter(tx, one.id)?,
            None => meeting::list_announced(tx, within, UpcomingOrPastFilter::ToCome(today), None, 10)?
                .into_iter()
                .map(|one| one.meeting)
                .collect(),
        };
        running.retain(|one| one.sort.informal_format().is_some() && one.is_convened_or_open());
        let names = village.map(|id| talk::list_form_names(tx, id)).transpose()?.unwrap_or_default();
        Ok((ancestors, from, matters, running, names))
    });
    let (ancestors, matter, mut matters, running, names) = read.await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let mut organisation = find_hosting_organisation(ctx, &ancestors);
    if let (None, Some(own)) = (organisation, &matter)
        && has_responsibility_role(ctx, own.id.uuid(), MAINTENANCE_RESPONSIBILITY_ROLES).await?
    {
        organisation = ctx.acting_organisation().map(|one| one.id);
        matters.truncate(1);
    }
    let role = ctx.authorise_with_owning_organisation(organisation, &path, Visibility::Public)?;
    let host = match role {
        Some(_) => organisation.map(InformalMeetingHost::Organisation),
        None if is_village_or_hamlet(&ancestors) => {
            Some(InformalMeetingHost::Resident(ctx.signed_in_resident_id()?.ok_or(Error::Forbidden)?))
        }
        None => return Err(Error::Forbidden),
    };
    let own_forms = [(String::new(), ctx.locale().t("talk-own-form-none"))]
        .into_iter()
        .chain(names.into_iter().map(|name| (name.clone(), name)))
        .collect();
    Ok(NewInformalMeetingContext { own_forms, ancestors, matter, matters, running, role, host })
}

impl NewInformalMeetingContext {
    pub fn asks_for_keeper(&self, ctx: &RequestContext) -> bool {
        self.role.is_some() && ctx.acting_organisation().is_none_or(|own| own.kind.can_store_contact_person())
    }

    pub fn place(&self) -> Result<&Place> {
        self.ancestors.first().ok_or(Error::NotFound)
    }

    /// Links to the talks that are already scheduled or running, so that nobody creates a duplicate by mistake.
    pub fn already_scheduled_meeting_links(&self, ctx: &RequestContext) -> Vec<(String, String)> {
        let w = ctx.locale();
        let link = |one: &Meeting| {
            let when = format_meeting_time(&w, one, &ctx.today).unwrap_or_default();
            (format!("/talks/{}", one.id), w.join_list(&[&when, one.venue.as_deref().unwrap_or_default()]))
        };
        self.running.iter().map(link).collect()
    }
}

/// The rate limit key for calling informal meetings at a place. It identifies no person.
pub(super) fn new_meeting_rate_limit_key(ctx: &RequestContext, place: PlaceId) -> String {
    ctx.hashed_rate_limit_key("talk", &place.to_string())
}

/// Counts one meeting called by a non-staff user against the place's daily limit.
pub(super) fn consume_daily_meeting_quota(uow: &mut UnitOfWork<'_, '_>, subject: &str) -> Result<()> {
    let within = limit::try_consume_attempt(uow.tx, subject, uow.now, DAY_MS, MEETING_ANNOUNCEMENTS_PER_DAY_MAX)?;
    within.then_some(()).ok_or(InformalMeetingRefusal::Often).refuse()
}

/// Records the host of a new talk, after checking the limits per host and per place.
pub(super) fn register_host(
    uow: &mut UnitOfWork<'_, '_>,
    new: &Meeting,
    host: InformalMeetingHost,
    subject: &str,
) -> Result<()> {
    if let InformalMeetingHost::Resident(who) = host
        && talk::count_hosted_meetings(uow.tx, who, uow.today)? >= MEETINGS_HOSTED_PER_RESIDENT_MAX
    {
        return Err(Error::refused(&InformalMeetingRefusal::Hosted { max: MEETINGS_HOSTED_PER_RESIDENT_MAX }));
    }
    consume_daily_meeting_quota(uow, subject)?;
    Ok(talk::insert_host(uow.tx, new.id, host, new.held_on.unwrap_or(uow.today).max(uow.today))?)
}

/// Marks a new talk as its host's. An association keeps it under its own name, because a person's would show membership (E1).
pub(super) fn assign_host(tx: &mut Tx<'_>, draft: Meeting, host: Option<InformalMeetingHost>) -> Result<Meeting> {
    let draft = Meeting { caller: host.map(InformalMeetingHost::host_kind), ..draft };
    let Some(InformalMeetingHost::Organisation(id)) = host else { return Ok(draft) };
    let own = tx.get(id)?;
    Ok(Meeting { organisation: Some(id), kept_by: (!own.kind.can_store_contact_person()).then_some(own.name), ..draft })
}

/// A talk decides nothing, so it must not pass for a body that does.
pub(super) fn reject_formal_name(form: &mut FormState, field: &'static str, w: &Locale) {
    const FORMAL_WORDS: [&str; 7] = ["会议", "大会", "代表", "代会", "村民会", "居民会", "表决"];
    let letters = civic::moderation::normalise_for_matching(form.value(field));
    if FORMAL_WORDS.iter().any(|word| letters.contains(word)) {
        form.add_error(field, w.t("talk-name-is-formal"));
    }
}

/// Parses the village's own name for the form of talk. A typed name overrides a ticked one.
pub(super) fn parse_form_name(form: &mut FormState, w: &Locale) -> Option<String> {
    let field = if form.value("form_name").trim().is_empty() { "own_form" } else { "form_name" };
    reject_formal_name(form, field, w);
    form.parse_optional_single_line_text(field, FORM_NAME_CHARS_MAX, w).flatten()
}
