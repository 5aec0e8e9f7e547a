//! The page of a household, with forms for adding a member, changing the label and ending the household.

use super::list::build_household_list_page;
use super::{VillageContext, load_authorised_village, parse_coming_of_age_day};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{HouseholdId, PlaceId, ResidentId};
use civic::people::household::{Household, create};
use civic::people::membership::{Membership, MembershipBasis, MembershipKind, validate_new_membership};
use civic::people::place::{Place, PlaceKind, find_village};
use civic::people::resident;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use store::UnitOfWork;
use store::people::resident::{self as people, ResidentWithMembership};
use store::people::{first_day, household as rows, membership, place};
use web::ListItemLinkView;
use web::pattern::{Link, Record, TagKind};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Creates a household in a village or one of its hamlets.
pub(super) async fn create_household(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (village, role) = load_authorised_village(&ctx, fields.value("village")).await?;
    let w = ctx.locale();
    let chosen = PlaceId::parse(fields.value("place"));
    let chosen = chosen.filter(|id| *id == village.own.id || village.hamlets.iter().any(|h| h.id == *id));
    let label = fields.parse_single_line_text("label", civic::people::household::LABEL_CHARS_MAX, &w);
    if chosen.is_none() {
        fields.add_error("place", w.t("field-choose"));
    }
    let from = fields.parse_day("from", &w);
    let (Some(place), Some(label), Some(from)) = (chosen, label, from) else {
        return rerender_household_list(&ctx, &village, fields).await;
    };
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        let others = rows::list_by_label(uow.tx, place, &label)?;
        let new = create(uow.new_id(), place, &label, from, &others).refuse()?;
        uow.insert(&new, AuditVerb::Create)?;
        Ok(format!("/roll/household/{}", new.id))
    })
    .await;
    if let Some(done) = fields.catch_refusal_as_field_error(done, "label", &ctx)? {
        return Ok(done);
    }
    rerender_household_list(&ctx, &village, fields).await
}

async fn rerender_household_list(
    ctx: &RequestContext,
    village: &VillageContext,
    fields: FormState,
) -> Result<Response> {
    build_household_list_page(ctx, village, fields, &FormState::default()).await?.render_unprocessable()
}

/// A household with its place and its people.
pub(super) struct HouseholdData {
    pub(super) household: Household,
    pub(super) ancestors: Vec<Place>,
    pub(super) members: Vec<ResidentWithMembership>,
}

impl HouseholdData {
    fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|p| p.id).collect()
    }
    /// The membership kind of this household's people.
    pub(super) fn membership_kind(&self) -> MembershipKind {
        match find_village(&self.ancestors).map(|p| p.kind) {
            Some(PlaceKind::Community) => MembershipKind::Resident,
            _ => MembershipKind::Villager,
        }
    }
}

async fn load_authorised_household(ctx: &RequestContext, id: &str) -> Result<(HouseholdData, Option<StaffRole>)> {
    ctx.account()?;
    let id = HouseholdId::parse(id).ok_or(Error::NotFound)?;
    let home = ctx
        .read_transaction(move |tx| {
            let household = tx.get(id)?;
            let ancestors = place::ancestors(tx, household.place)?;
            let members = people::list_by_household(tx, id)?;
            Ok(HouseholdData { household, ancestors, members })
        })
        .await?;
    let role = ctx.authorise(&home.place_path(), Visibility::Draft)?;
    Ok((home, role))
}

/// One person can belong to a household in several ways, such as a villager and a member of the collective.
fn describe_member(
    memberships: &[&ResidentWithMembership],
    w: &app::Locale,
    today: civic::time::Day,
) -> Option<ListItemLinkView> {
    let resident = &memberships.first()?.resident;
    let describe = |member: &&ResidentWithMembership| {
        let from = w.format_full_day(&member.membership.from);
        let period = match member.membership.until {
            None => w.t1("data-since", "from", from),
            Some(until) => w.t2("data-from-until", "from", from, "until", w.format_full_day(&until)),
        };
        format!("{} {period}", w.enum_label(member.membership.kind))
    };

    let mut facts = vec![super::person::format_adult_status(w, resident, today)];
    facts.extend(memberships.iter().map(describe));
    if !memberships.iter().any(|member| member.membership.is_valid_on(today)) {
        facts.push(w.t("roll-gone"));
    }

    Some(ListItemLinkView {
        href: format!("/roll/person/{}", resident.id),
        name: if resident.name.is_empty() { w.t("roll-erased") } else { resident.name.clone() },
        text: w.join_list(&facts.iter().map(String::as_str).collect::<Vec<_>>()),
    })
}

#[derive(Template)]
#[template(path = "people/roll/household.html")]
struct HouseholdPage {
    record: Record,
    layout: PageLayout,
    form: FormState,
    id: String,
    keeps: bool,
    people: Vec<ListItemLinkView>,
}

fn build_household_page(ctx: &RequestContext, home: &HouseholdData, form: FormState) -> HouseholdPage {
    let w = ctx.locale();
    let village = find_village(&home.ancestors);
    let by_person = table::group(&home.members, |member| member.resident.id);
    let people = by_person.iter().filter_map(|memberships| describe_member(memberships, &w, ctx.today)).collect();
    let person_count = by_person
        .iter()
        .filter(|memberships| memberships.iter().any(|member| member.membership.is_valid_on(ctx.today)))
        .count();

    let staying = by_person
        .iter()
        .filter(|memberships| memberships.iter().any(|member| member.membership.until.is_none()))
        .count();
    let ended = home.household.end(ctx.today.max(home.household.from), staying);

    let code = village.map(|village| village.code.to_string()).unwrap_or_default();
    let mut record = Record::new(&home.household.label, &w);
    record.head.crumbs = vec![Link::new(format!("/roll?village={code}"), w.t("roll-title"))];
    record.add_fact("roll-hamlet", home.ancestors.first().map(|place| place.name.clone()));
    record.add_fact("roll-people-n", person_count.to_string());
    record.add_fact("fact-since", w.format_full_day(&home.household.from));
    if let Some(day) = home.household.until {
        record.set_state(w.t1("roll-ended", "day", w.format_full_day(&day)), TagKind::Idle);
    }

    HouseholdPage {
        layout: PageLayout::for_place(ctx, &home.ancestors).barring("end", &ended.err().filter(|_| staying > 0)),
        record,
        form: form.completed_from(&default_form_state(ctx).showing(&list_label_values(&home.household.label))),
        id: home.household.id.to_string(),
        keeps: ctx.is_allowed(Action::KeepRoll, &home.place_path()) && home.household.until.is_none(),
        people,
    }
}

/// The initial form state, with dates set to today.
fn default_form_state(ctx: &RequestContext) -> FormState {
    let today = ctx.today.to_string();
    FormState::empty(&ctx.app).with_value("from", today.clone()).with_value("until", today).with_value("adult", "yes")
}

pub(super) async fn show_household(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (home, _) = load_authorised_household(&ctx, &id).await?;
    Page(build_household_page(&ctx, &home, FormState::empty(&ctx.app))).render_ok()
}

/// Runs the write `f`, and renders the household page again with the errors if it is refused.
async fn write_or_rerender<F>(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    home: &HouseholdData,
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
    Page(build_household_page(ctx, home, fields)).render_unprocessable()
}

pub(super) async fn relabel_household(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let (home, role) = load_authorised_household(&ctx, &id).await?;
    // Validate the label before using it in a lookup. An invalid label cannot match another household's.
    let Some(label) = fields.parse_single_line_text("label", civic::people::household::LABEL_CHARS_MAX, &ctx.locale())
    else {
        return Page(build_household_page(&ctx, &home, fields)).render_unprocessable();
    };
    let (id, shown) = (home.household.id, fields.read_shown());
    write_or_rerender(&ctx, role, &home, fields, "label", move |uow| {
        let before = uow.get(id)?;
        let others = rows::list_by_label(uow.tx, before.place, &label)?;
        let after = before.relabel(&label, &others).refuse()?;
        shown.check(&list_label_values(&before.label))?;

        uow.update(&after, AuditVerb::Correct)?;
        Ok(format!("/roll/household/{id}"))
    })
    .await
}

pub(super) async fn end_household(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let (home, role) = load_authorised_household(&ctx, &id).await?;
    let Some(until) = fields.parse_day("until", &ctx.locale()) else {
        return Page(build_household_page(&ctx, &home, fields)).render_unprocessable();
    };
    let id = home.household.id;
    write_or_rerender(&ctx, role, &home, fields, "until", move |uow| {
        let people = membership::count_household_members_after_day(uow.tx, id, until)?;
        let after = uow.get(id)?.end(until, people).refuse()?;
        uow.update(&after, AuditVerb::End)?;
        Ok(format!("/roll/household/{id}"))
    })
    .await
}

pub(super) async fn add_person(ctx: RequestContext, Path(id): Path<String>, mut fields: FormState) -> Result<Response> {
    let (home, role) = load_authorised_household(&ctx, &id).await?;
    let w = ctx.locale();
    let adult = parse_coming_of_age_day(&mut fields, &ctx);
    let from = fields.parse_day("from", &w);
    let noted = adult.map(|day| {
        let id = ResidentId::generate(ctx.now, &mut ctx.app.entropy());
        (resident::create_resident(id, fields.value("name"), day, ctx.today), resident::check_min_age(day, ctx.today))
    });
    match &noted {
        None => {
            fields.parse_single_line_text("name", resident::NAME_CHARS_MAX, &w);
        }
        Some((noted, old_enough)) => {
            for refusal in noted.as_ref().err().into_iter().flatten() {
                fields.add_refusal_error(refusal, "name", &w, &ctx.today);
            }
            if let Err(refusal) = old_enough {
                fields.add_refusal_error(refusal, "adult_from", &w, &ctx.today);
            }
        }
    }
    let (Some((Ok(new), _)), Some(from), true) = (noted, from, fields.is_valid()) else {
        return Page(build_household_page(&ctx, &home, fields)).render_unprocessable();
    };
    let (household, place, kind) = (home.household.id, home.household.place, home.membership_kind());
    let village = find_village(&home.ancestors).map_or(place, |village| village.id);
    let another = fields.has_value("namesake", "1");
    write_or_rerender(&ctx, role, &home, fields, "name", move |uow| {
        let same = |one: &ResidentWithMembership| {
            one.membership.until.is_none() && civic::text::looks_same(&one.resident.name, &new.name)
        };
        if !another && people::list_by_household(uow.tx, household)?.iter().any(same) {
            return Err(Error::refused(&resident::ResidentRefusal::Namesake));
        }
        if !another && !people::list_by_name(uow.tx, village, uow.today, &new.name, 1)?.is_empty() {
            return Err(Error::refused(&resident::ResidentRefusal::NamesakeElsewhere));
        }

        let is_request = from < uow.today && first_day::needs_second_party(uow.tx, place, uow.today)?;
        let membership = Membership {
            id: uow.new_id(),
            resident: new.id,
            kind,
            place,
            household: Some(household),
            area_cm2: None,
            from: if is_request { uow.today } else { from },
            until: None,
            basis: MembershipBasis::Register,
            represents: Vec::new(),
            version: 1,
        };
        let membership = validate_new_membership(membership, &[]).refuse()?;
        if uow.get(household)?.until.is_some() {
            return Err(Error::Store(store::Error::Clash));
        }
        uow.insert(&new, AuditVerb::Create)?;
        uow.insert(&membership, AuditVerb::Create)?;

        if is_request {
            first_day::set_or_request(uow, new.id, from)?.refuse()?;
            return Ok(format!("/roll/person/{}?done=asked", new.id));
        }
        Ok(format!("/roll/household/{household}"))
    })
    .await
}

fn list_label_values(label: &str) -> FormState {
    FormState::default().with_value("label", label)
}
