//! The page of a person in the household register (roll), with forms for correcting their data, recording a departure,
//! moving household, setting a sign-in phone, and erasing on request.

use super::approval::{ApprovedStep, require_phone_approval};
use super::parse_coming_of_age_day;
use crate::scheduled::NamedPeriod;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{HouseholdId, PlaceId, ResidentId};
use civic::people::account::{Account, AccountKind, AccountStep, create_account_for_phone};
use civic::people::card::{Card, CardStep};
use civic::people::departure::{Departure, DepartureKind, DepartureReason};
use civic::people::household::{LABEL_CHARS_MAX, create as create_household};
use civic::people::membership::{
    Membership, MembershipKind, MembershipRefusal, find_earliest_membership, validate_new_membership,
};
use civic::people::notification;
use civic::people::place::{Place, find_village, format_full_place_name};
use civic::people::resident::{Resident, check_min_age, placeholder_adulthood_date};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use store::people::{account, card, departure, first_day, household, membership, place};
use store::{Tx, UnitOfWork};
use web::ListItemLinkView;
use web::parts::notification::notify_resident;
use web::pattern::Record;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// A resident with all data that the committee stores about them.
pub(super) struct PersonData {
    pub(super) resident: Resident,
    pub(super) memberships: Vec<Membership>,
    pub(super) ancestors: Vec<Place>,
    hamlets: Vec<Place>,
    homes: Vec<Option<String>>,
    accounts: Vec<Account>,
    pub(super) cards: Vec<Card>,
    departure: Option<Departure>,
}

impl PersonData {
    pub(super) fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|p| p.id).collect()
    }
    /// The person's place names from outermost to innermost, without the county.
    pub(super) fn full_place_name(&self) -> String {
        format_full_place_name(&self.ancestors)
    }
    fn current_membership(&self, today: Day) -> Option<&Membership> {
        self.memberships.iter().find(|m| m.is_valid_on(today) || m.until.is_none())
    }
}

/// Loads a person and authorises the request at the place of their latest membership.
pub(super) async fn load_authorised_person(ctx: &RequestContext, id: &str) -> Result<(PersonData, Option<StaffRole>)> {
    ctx.account()?;
    let id = ResidentId::parse(id).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let person = ctx
        .read_transaction(move |tx| {
            let resident = tx.get(id)?;
            let memberships = membership::list_by_resident(tx, id)?;
            let last = memberships.first().ok_or(Error::NotFound)?;
            let ancestors = place::ancestors(tx, last.place)?;
            let village = find_village(&ancestors).map_or(last.place, |p| p.id);
            let mut homes = Vec::new();
            for one in &memberships {
                homes.push(one.household.map(|h| tx.get(h)).transpose()?.map(|h| h.label));
            }
            Ok(PersonData {
                hamlets: place::list_children(tx, village, today, "", super::HAMLETS_MAX)?,
                accounts: account::list_by_resident(tx, id, today)?,
                cards: card::list_by_resident(tx, id)?,
                departure: departure::find(tx, id)?,
                resident,
                memberships,
                ancestors,
                homes,
            })
        })
        .await?;
    let role = ctx.authorise(&person.place_path(), Visibility::Draft)?;
    Ok((person, role))
}

/// Formats whether the person is an adult: for a long time, since a given day, or not yet.
pub(super) fn format_adult_status(w: &Locale, resident: &Resident, today: Day) -> String {
    if Some(resident.adult_from) == placeholder_adulthood_date() {
        w.t("roll-adult")
    } else if resident.is_adult_on(today) {
        w.t1("roll-adult-since", "day", w.format_full_day(&resident.adult_from))
    } else {
        w.t1("roll-adult-from", "day", w.format_full_day(&resident.adult_from))
    }
}

#[derive(Template)]
#[template(path = "people/roll/person.html")]
struct PersonPage {
    record: Record,
    layout: PageLayout,
    form: FormState,
    id: String,
    memberships: Vec<ListItemLinkView>,
    phone: Option<String>,
    card: Option<String>,
    /// Whether an issued card is still valid.
    card_open: bool,
    keeps: bool,
    is_dead: bool,
    departure: Option<Departure>,
    reasons: Vec<(String, String)>,
    current: bool,
    /// Whether the person is or was registered as a villager or resident, and not only as a home owner.
    listed: bool,
    places: Vec<(String, String)>,
    done: Option<String>,
    periods: Vec<NamedPeriod>,
    today: Day,
}

impl PersonPage {
    fn render_scheduled_changes(&self) -> askama::Result<String> {
        let action = format!("/roll/person/{}/scheduled", self.id);
        crate::scheduled::render_scheduled_changes(&self.layout, (&action, &[]), &self.periods, &self.form, self.today)
    }
}

fn build_person_page(ctx: &RequestContext, person: &PersonData, form: FormState, done: Option<String>) -> PersonPage {
    let w = ctx.locale();
    let memberships: Vec<_> = person
        .memberships
        .iter()
        .zip(&person.homes)
        .map(|(m, home)| {
            let from = w.format_full_day(&m.from);
            let time = match m.until {
                None => w.t1("data-since", "from", from),
                Some(until) => w.t2("data-from-until", "from", from, "until", w.format_full_day(&until)),
            };
            let household = m.household.zip(home.clone());
            let kind = w.enum_label(m.kind);
            ListItemLinkView {
                href: household.as_ref().map(|(id, _)| format!("/roll/household/{id}")).unwrap_or_default(),
                text: w.join_list(&[if household.is_some() { &kind } else { "" }, &w.enum_label(m.basis), &time]),
                name: household.map_or(kind, |(_, label)| label),
            }
        })
        .collect();
    let places = if person.hamlets.is_empty() {
        person.ancestors.first().map(|p| vec![(p.id.to_string(), p.name.clone())]).unwrap_or_default()
    } else {
        person.hamlets.iter().map(|p| (p.id.to_string(), p.name.clone())).collect()
    };
    let card = person.cards.first().map(|c| {
        w.t3(
            "roll-card-state",
            "day",
            w.format_full_day(&c.issued),
            "state",
            w.enum_label(c.state),
            "until",
            w.format_full_day(&c.until),
        )
    });

    let name = if person.resident.name.is_empty() { w.t("roll-erased") } else { person.resident.name.clone() };
    let mut record = Record::new(name, &w);
    record.add_fact("roll-age", format_adult_status(&w, &person.resident, ctx.today));

    PersonPage {
        record,
        layout: PageLayout::for_place(ctx, &person.ancestors),
        form,
        id: person.resident.id.to_string(),
        periods: memberships
            .iter()
            .zip(&person.memberships)
            .map(|(row, held)| NamedPeriod {
                name: w.t1("scheduled-entry", "name", &row.name),
                period: (held.from, held.until),
                id: None,
            })
            .collect(),
        today: ctx.today,
        memberships,
        phone: person.accounts.iter().find_map(|a| a.phone.as_deref().map(crate::sign_in::mask_phone)),
        card,
        card_open: person.cards.iter().any(|card| card.on(ctx.today).allows(CardStep::Redeem)),
        keeps: ctx.is_allowed(Action::KeepRoll, &person.place_path()) && !person.resident.name.is_empty(),
        is_dead: person.departure.as_ref().is_some_and(Departure::is_confirmed_death),
        departure: person.departure.clone(),
        reasons: w.enum_select_options(DepartureReason::ALL),
        listed: find_earliest_membership(&person.memberships).is_some(),
        current: person.current_membership(ctx.today).is_some(),
        places,
        done,
    }
}

fn list_person_values(resident: &Resident) -> FormState {
    let is_long_adult = Some(resident.adult_from) == placeholder_adulthood_date();

    FormState::default()
        .with_value("name", &resident.name)
        .with_value("adult", if is_long_adult { "yes" } else { "from" })
        .with_value("adult_from", if is_long_adult { String::new() } else { resident.adult_from.to_string() })
}

fn list_first_day_values(memberships: &[Membership]) -> FormState {
    let first_day = find_earliest_membership(memberships).map(|first| first.from.to_string());
    FormState::default().with_value("since", first_day.unwrap_or_default())
}

fn default_form_state(ctx: &RequestContext, person: &PersonData) -> FormState {
    FormState::empty(&ctx.app)
        .showing(&list_person_values(&person.resident))
        .showing(&list_first_day_values(&person.memberships))
        .with_value("until", ctx.today.to_string())
        .with_value("day", ctx.today.to_string())
}

pub(super) async fn show_person(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let (person, _) = load_authorised_person(&ctx, &id).await?;
    let known = ["correct", "asked", "leave", "move", "phone", "card"];
    let done =
        known.into_iter().find(|d| *d == fields.value("done")).map(|d| ctx.locale().t(&format!("roll-done-{d}")));
    let form = default_form_state(&ctx, &person);
    Page(build_person_page(&ctx, &person, form, done)).render_ok()
}

/// Runs the write `f`, and renders the person's page again with the errors if it is refused.
pub(super) async fn write_or_rerender<F>(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    person: &PersonData,
    mut fields: FormState,
    fallback: &str,
    f: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>) -> Result<String> + Send + 'static,
{
    let written = idempotent_write(ctx, role, &fields, f).await;
    if let Some(done) = fields.catch_refusal_as_field_error(written, fallback, ctx)? {
        return Ok(done);
    }
    render_person_page_with_errors(ctx, person, fields)
}

/// Shows the page again after one of its small forms, with the other forms at their defaults.
pub(super) fn render_person_page_with_errors(
    ctx: &RequestContext,
    person: &PersonData,
    form: FormState,
) -> Result<Response> {
    let form = form.completed_from(&default_form_state(ctx, person));
    Page(build_person_page(ctx, person, form, None)).render_unprocessable()
}

pub(super) fn success_url(id: ResidentId, done: &str) -> String {
    format!("/roll/person/{id}?done={done}")
}

pub(super) async fn correct_person(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let (person, role) = load_authorised_person(&ctx, &id).await?;
    let w = ctx.locale();
    if let Some(day) = parse_coming_of_age_day(&mut fields, &ctx) {
        if let Err(refusals) = person.resident.correct_name_and_adulthood_date(fields.value("name"), day, ctx.today) {
            for refusal in refusals {
                fields.add_refusal_error(&refusal, "name", &w, &ctx.today);
            }
        }
        if let Err(refusal) = check_min_age(day, ctx.today) {
            fields.add_refusal_error(&refusal, "adult_from", &w, &ctx.today);
        }
    }
    if !fields.is_valid() {
        return render_person_page_with_errors(&ctx, &person, fields);
    }
    let (id, name) = (person.resident.id, fields.value("name").to_owned());
    let day = parse_coming_of_age_day(&mut fields, &ctx).ok_or(Error::Malformed)?;
    let shown = fields.read_shown().only(&["name", "adult", "adult_from"]);

    write_or_rerender(&ctx, role, &person, fields, "name", move |uow| {
        let before = uow.get(id)?;
        let right = before.correct_name_and_adulthood_date(&name, day, uow.today);
        let right = right.map_err(|refusals| refusals.first().map_or(Error::Malformed, |r| Error::refused(r)))?;
        shown.check(&list_person_values(&before))?;

        departure::correct_resident(uow, &right)?.refuse()?;
        Ok(success_url(id, "correct"))
    })
    .await
}

/// Corrects the day since which the person is in the household register.
pub(super) async fn correct_membership_start_day(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let (person, role) = load_authorised_person(&ctx, &id).await?;
    let Some(day) = fields.parse_day("since", &ctx.locale()) else {
        return render_person_page_with_errors(&ctx, &person, fields);
    };
    let (id, shown) = (person.resident.id, fields.read_shown().only(&["since"]));
    write_or_rerender(&ctx, role, &person, fields, "since", move |uow| {
        if uow.get(id)?.name.is_empty() {
            return Err(Error::NotFound);
        }

        let memberships = membership::list_by_resident(uow.tx, id)?;
        first_day::set_or_request(uow, id, day)?.refuse()?;
        shown.check(&list_first_day_values(&memberships))?;

        let waits = departure::find(uow.tx, id)?.is_some_and(|entry| entry.kind == DepartureKind::EarlierStart);
        Ok(success_url(id, if waits { "asked" } else { "correct" }))
    })
    .await
}

/// Ends the memberships that a move or a death ends, and a household in which nobody is left.
pub(super) async fn record_departure(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let (person, role) = load_authorised_person(&ctx, &id).await?;
    let reason = fields.parse_enum::<DepartureReason>("why", &ctx.locale());
    let Some((until, reason)) = fields.parse_day("until", &ctx.locale()).zip(reason) else {
        return render_person_page_with_errors(&ctx, &person, fields);
    };

    let id = person.resident.id;
    write_or_rerender(&ctx, role, &person, fields, "until", move |uow| {
        reason.check_can_be_entered(departure::find(uow.tx, id)?.as_ref(), until, uow.today).refuse()?;

        let ended = reason.end_memberships(&membership::list_by_resident(uow.tx, id)?, until).refuse()?;
        for one in &ended {
            uow.update(one, AuditVerb::End)?;
            if let Some(home) = one.household
                && let Some(older) = uow.get(home)?.backdate_start(one.from)
            {
                uow.update(&older, AuditVerb::Correct)?;
            }
        }
        for home in BTreeSet::from_iter(ended.iter().filter_map(|membership| membership.household)) {
            let staying = membership::count_household_members_after_day(uow.tx, home, until)?;
            if let Ok(emptied) = uow.get(home)?.end(until, staying) {
                uow.update(&emptied, AuditVerb::End)?;
            }
        }

        if let Some(last) = ended.first().filter(|_| reason == DepartureReason::Died) {
            departure::open(uow, last, DepartureKind::Died, until)?;
        }
        Ok(success_url(id, "leave"))
    })
    .await
}

pub(super) fn check_is_not_dead(tx: &mut Tx<'_>, id: ResidentId) -> Result<()> {
    if departure::find(tx, id)?.is_some_and(|entry| entry.is_confirmed_death()) {
        return Err(MembershipRefusal::DeathConfirmed).refuse();
    }
    Ok(())
}

/// Takes back a departure or a request for erasure that was entered by mistake.
pub(super) async fn cancel_departure(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let (person, role) = load_authorised_person(&ctx, &id).await?;
    let id = person.resident.id;

    write_or_rerender(&ctx, role, &person, fields, "form", move |uow| {
        check_is_not_dead(uow.tx, id)?;
        let one = departure::find(uow.tx, id)?.filter(|one| !one.is_disputed).ok_or(store::Error::Clash)?;
        departure::cancel(uow, &one)?;
        Ok(success_url(id, "correct"))
    })
    .await
}

fn insert_household(uow: &mut UnitOfWork<'_, '_>, place: PlaceId, label: &str, from: Day) -> Result<HouseholdId> {
    let namesakes = household::list_by_label(uow.tx, place, label)?;
    let created = create_household(uow.new_id(), place, label, from, &namesakes).refuse()?;

    uow.insert(&created, AuditVerb::Create)?;
    Ok(created.id)
}

/// Moves the person to another household of the village, from the given day.
pub(super) async fn move_to_household(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let (person, role) = load_authorised_person(&ctx, &id).await?;
    let w = ctx.locale();
    let day = fields.parse_day("day", &w);
    let label = fields.parse_single_line_text("to", LABEL_CHARS_MAX, &w);
    let places: Vec<PlaceId> = person.hamlets.iter().chain(&person.ancestors).map(|p| p.id).collect();
    let to = PlaceId::parse(fields.value("place")).filter(|id| places.contains(id));
    if to.is_none() {
        fields.add_error("place", w.t("field-choose"));
    }
    let (Some(day), Some(label), Some(place)) = (day, label, to) else {
        return render_person_page_with_errors(&ctx, &person, fields);
    };

    let typed = label.clone();
    let found = ctx.read_transaction(move |tx| Ok(household::list_by_label(tx, place, &typed)?)).await?;
    let known = found.first().map(|home| home.id);
    if known.is_none() && !fields.has_value("new_household", "1") {
        fields.add_error("to", w.t("roll-move-none"));
        return render_person_page_with_errors(&ctx, &person, fields);
    }

    let id = person.resident.id;
    write_or_rerender(&ctx, role, &person, fields, "day", move |uow| {
        let home = known.map_or_else(|| insert_household(uow, place, &label, day), Ok)?;
        let memberships = membership::list_by_resident(uow.tx, id)?;
        // An owner's membership stays: moving household does not change who owns a home.
        let goes = |m: &&Membership| m.until.is_none() && m.household.is_some() && m.kind != MembershipKind::Owner;
        if !memberships.iter().any(|membership| goes(&membership)) {
            return Err(Error::Store(store::Error::Clash));
        }

        for before in memberships.iter().filter(goes) {
            if before.is_corrected_by_move_on(day, &memberships, uow.today) {
                uow.update(&Membership { place, household: Some(home), ..before.clone() }, AuditVerb::Correct)?;
                continue;
            }

            let ended = before.end(day.plus_days(-1)).refuse()?;
            let others: Vec<Membership> = memberships.iter().filter(|m| m.id != before.id).cloned().collect();
            let next = Membership {
                id: uow.new_id(),
                place,
                household: Some(home),
                from: day,
                until: None,
                version: 1,
                ..before.clone()
            };
            let next = validate_new_membership(next, &others).refuse()?;
            uow.update(&ended, AuditVerb::End)?;
            uow.insert(&next, AuditVerb::Create)?;
        }
        Ok(success_url(id, "move"))
    })
    .await
}

/// Sets the phone that a person signs in with. A phone used by other family members is linked to this person too.
pub(super) async fn set_sign_in_phone(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let (person, role) = load_authorised_person(&ctx, &id).await?;
    if let Some(phone) = civic::text::parse_phone(fields.value("phone")) {
        let who = (person.resident.id, person.resident.name.clone());
        require_phone_approval(&ctx, &mut fields, who, ApprovedStep::AttachPhone(phone)).await?;
        if !fields.is_valid() {
            return render_person_page_with_errors(&ctx, &person, fields);
        }
    }
    let (own, id, typed) = (ctx.clone(), person.resident.id, fields.value("phone").to_owned());
    let place = person.ancestors.first().map(|p| p.id).ok_or(Error::NotFound)?;
    write_or_rerender(&ctx, role, &person, fields, "phone", move |uow| {
        check_is_not_dead(uow.tx, id)?;

        let new = create_account_for_phone(uow.new_id(), &typed, place, uow.today).refuse()?;
        let phone = new.phone.clone().unwrap_or_default();
        let account = match account::find_by_phone(uow.tx, &phone)? {
            // This form also confirms a pending self-registration.
            Some(known) if known.allows(AccountStep::Confirm) => {
                uow.update(&known.confirm_registration().refuse()?, AuditVerb::Change)?
            }
            Some(known) => uow.update(&known, AuditVerb::Change)?,
            None => {
                uow.insert(&new, AuditVerb::Create)?;
                new
            }
        };
        // Notify first, so that the message goes to the old number.
        notify_resident(uow.tx, &own, id, notification::ActionOnBehalfKind::Phone)?;
        // Unlink the person from their old phone number. Other family members who use that number can still sign in
        // with it.
        for old in account::list_by_resident(uow.tx, id, uow.today)? {
            if old.kind == AccountKind::Phone && old.id != account.id {
                for link in account::list_links_by_account(uow.tx, old.id)?
                    .iter()
                    .filter(|l| l.resident == id && l.is_valid_on(uow.today))
                {
                    account::update_resident_link(uow.tx, &link.end_immediately(uow.today))?;
                }
            }
        }
        let links = account::list_links_by_account(uow.tx, account.id)?;
        let link = account.link_resident(id, &links, uow.today).refuse()?;
        account::upsert_resident_link(uow.tx, &link)?;

        Ok(success_url(id, "phone"))
    })
    .await
}

/// Erases a person who asked on paper or orally. Without their own phone's yes, the township confirms it first.
pub(super) async fn erase_person(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let (person, role) = load_authorised_person(&ctx, &id).await?;
    if !fields.has_value("wished", "1") {
        fields.add_error("wished", ctx.locale().t("roll-erase-wish-missing"));
    } else {
        require_phone_approval(
            &ctx,
            &mut fields,
            (person.resident.id, person.resident.name.clone()),
            ApprovedStep::Erase,
        )
        .await?;
    }
    if !fields.is_valid() {
        return render_person_page_with_errors(&ctx, &person, fields);
    }
    let code = find_village(&person.ancestors).map(|p| p.code.to_string());
    let (own, id) = (ctx.clone(), person.resident.id);
    idempotent_write(&ctx, role, &fields, move |uow| {
        if !departure::has_own_phone(uow.tx, id, uow.today)? {
            departure::ask_township(uow, id, DepartureKind::Erasure)?;
            return Ok(success_url(id, "leave"));
        }

        notify_resident(uow.tx, &own, id, notification::ActionOnBehalfKind::Erased)?;
        departure::erase_for_staff(uow, id)?;
        if uow.written_audit_entries().is_empty() {
            return Err(Error::Store(store::Error::Clash));
        }
        Ok(format!("/roll?village={}", code.clone().unwrap_or_default()))
    })
    .await
}
