//! Staff appointments: listing them by place, beginning and ending them with dates and a document, replacing a whole
//! committee, and managing staff accounts.

mod account;
mod import;
mod links;
mod list;
mod namesake;
mod reschedule;
mod seats;

use app::error::RefusalMessage;
use app::{Error, Lang, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AccountId, PlaceId, StandingId};
use civic::people::account::{Account, AccountStep, LOGIN_CHARS_MAX, create_staff_account, parse_staff_user_name};
use civic::people::hand_over::HandOverPapers;
use civic::people::place::{Place, PlaceCode};
use civic::people::resident::NAME_CHARS_MAX;
use civic::people::standing::{
    self as law, Action, Appointment, AppointmentRefusal, DOCUMENT_NAME_CHARS_MAX, StaffRole, Visibility,
};
use civic::record::AuditVerb;
use civic::refusal::RefusalKind;
use civic::rules::DutyTopic;
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use namesake::Identity;
use store::people::standing::{self as rows, AppointmentWithHolder};
use store::people::{account as accounts, place};
use store::{Tx, UnitOfWork};
use web::parts::duty::{LegalDutyView, build_legal_duty_views};
use web::{FormState, MenuEntry, RequestContext, Route, idempotent_write};

/// A place's appointments are read whole, including past ones.
const LISTED_APPOINTMENTS_MAX: u32 = web::export::EXPORT_ROWS_MAX;
/// Maximum number of child places shown.
const CHILD_PLACES_MAX: u32 = 500;
/// Maximum committee size. The law provides for three to seven members, and the form allows more for large communities.
const COMMITTEE_MEMBERS_MAX: usize = 15;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/standings", Action::GrantStanding, MenuEntry::Appointments, list::list_appointments),
        Route::post("/standings", Action::GrantStanding, create_appointment).no_public_text(),
        Route::post("/standings/change", Action::GrantStanding, replace_committee).no_public_text(),
        Route::post("/standings/scheduled", Action::GrantStanding, reschedule::reschedule_appointments)
            .no_public_text(),
        Route::get("/standings/import", Action::GrantStanding, MenuEntry::Appointments, import::show_import_form),
        Route::post("/standings/import", Action::GrantStanding, import::import_staff)
            .no_public_text()
            .with_table_upload(),
        Route::get("/standings/links", Action::GrantStanding, MenuEntry::Appointments, links::show_password_links_form),
        Route::post("/standings/links", Action::GrantStanding, links::print_password_links).no_public_text(),
        Route::post("/standings/{standing}/end", Action::GrantStanding, end_appointment).no_public_text(),
        Route::get(
            "/standings/account/{account}",
            Action::GrantStanding,
            MenuEntry::Appointments,
            account::show_staff_account,
        ),
        Route::post("/standings/account/{account}/link", Action::GrantStanding, account::issue_password_link)
            .no_public_text(),
        Route::post("/standings/account/{account}/name", Action::GrantStanding, account::correct_staff_name)
            .no_public_text(),
        Route::post("/standings/account/{account}/reset", Action::GrantStanding, account::reset_staff_factors)
            .no_public_text(),
        Route::post("/standings/account/{account}/own-phone", Action::GrantStanding, account::sign_out_staff_phones)
            .no_public_text(),
        Route::post("/standings/account/{account}/close", Action::GrantStanding, account::close_staff_account)
            .no_public_text(),
    ]
}

/// A place at which the user may appoint staff, with its appointments and child places.
struct PlaceAppointmentsContext {
    ancestors: Vec<Place>,
    own: Place,
    giver: StaffRole,
    held: Vec<AppointmentWithHolder>,
    below: Vec<Place>,
    duties: Vec<LegalDutyView>,
}

async fn load_authorised_place(ctx: &RequestContext, code: &str) -> Result<PlaceAppointmentsContext> {
    ctx.account()?;
    let (code, today) = (PlaceCode::parse(code).ok_or(Error::NotFound)?, ctx.today);
    let (ancestors, held, below) = ctx
        .read_transaction(move |tx| {
            let (own, ancestors) = place::get_place_and_ancestors(tx, code, today)?;
            let held = rows::list_with_holders(tx, own.id, today, LISTED_APPOINTMENTS_MAX)?;
            let below = place::list_children(tx, own.id, today, "", CHILD_PLACES_MAX)?;
            Ok((ancestors, held, below))
        })
        .await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
    let giver = ctx.authorise(&path, Visibility::Draft)?.ok_or(Error::Forbidden)?;
    let own = ancestors.first().cloned().ok_or(Error::NotFound)?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let duties =
        build_legal_duty_views(&ctx.locale(), &rules, &rules.rules_in_force_at(&path, today), DutyTopic::Office, None);
    Ok(PlaceAppointmentsContext { ancestors, own, giver, held, below, duties })
}

/// The id prefix of the form that creates one appointment. The other forms use their role or appointment id.
const CREATE_FORM_ID_PREFIX: &str = "f";

fn format_period(w: &Locale, standing: &Appointment) -> String {
    let from = w.format_full_day(&standing.from);
    match standing.until {
        None => w.t1("data-since", "from", from),
        Some(until) => w.t2("data-from-until", "from", from, "until", w.format_full_day(&until)),
    }
}

/// The entered name and user name of a person to appoint.
#[derive(Clone)]
struct AppointeeInput {
    name: String,
    login: Option<String>,
}

/// Derives a user name from the person's name, adding a number if it is taken.
fn find_unused_login_name(tx: &mut Tx<'_>, name: &str) -> Result<String> {
    let base: String = name
        .split(|c: char| !c.is_alphanumeric() && !matches!(c, '-' | '_'))
        .filter(|part| !part.is_empty())
        .collect::<Vec<_>>()
        .join(".");
    let base: String = base.chars().take(LOGIN_CHARS_MAX.saturating_sub(3)).collect();
    for n in 1..1000 {
        let typed = if n == 1 && base.chars().count() > 1 { base.clone() } else { format!("{base}{n}") };
        let login = parse_staff_user_name(&typed).map_err(|refusal| Error::refused(&refusal))?;
        if accounts::find_by_login(tx, &login)?.is_none() {
            return Ok(login);
        }
    }
    Err(Error::Store(store::Error::Clash))
}

fn find_or_create_account(uow: &mut UnitOfWork<'_, '_>, newcomer: &AppointeeInput, place: PlaceId) -> Result<Account> {
    if let Some(login) = &newcomer.login {
        let login = parse_staff_user_name(login).refuse()?;
        if let Some(known) = accounts::find_by_login(uow.tx, &login)? {
            // Reuse an existing account only if both user name and real name match; otherwise the user name is taken.
            // An organisation's account cannot be appointed, because the staff who manage that organisation can reset
            // its password.
            let same = known.name.as_deref() == Some(newcomer.name.as_str())
                && store::people::term::find_by_account(uow.tx, known.id)?.is_none();
            if same && known.allows(AccountStep::UsePassword) {
                return Ok(known);
            }
            return Err(field_error(RefusalKind::Invalid, "standing-login-taken", "login"));
        }
    }
    let login = match &newcomer.login {
        Some(login) => login.clone(),
        None => find_unused_login_name(uow.tx, &newcomer.name)?,
    };
    let new = create_staff_account(uow.new_id(), &login, &newcomer.name, place, uow.today);
    let new = new.map_err(|refusals| refusals.first().map_or(Error::Malformed, |r| Error::refused(r)))?;
    uow.insert(&new, AuditVerb::Create)?;
    Ok(new)
}

fn field_error(kind: RefusalKind, key: &'static str, field: &'static str) -> Error {
    Error::Refused(Box::new(RefusalMessage { kind, key, values: Vec::new(), field: Some(field), rule: None }))
}

/// The details of a new appointment, apart from the person.
struct NewAppointmentDetails {
    place: Place,
    giver: StaffRole,
    role: StaffRole,
    from: Day,
    until: Option<Day>,
    document: Option<String>,
    /// Whether the appointee is the namesake who is in office, once the office has answered.
    is_same_person: Option<bool>,
    /// The language of that question.
    words: Locale,
}

fn insert_appointment(
    uow: &mut UnitOfWork<'_, '_>,
    newcomer: &AppointeeInput,
    what: &NewAppointmentDetails,
) -> Result<AccountId> {
    let identity = namesake::identify(uow.tx, newcomer, what)?;
    let account = match identity {
        Identity::Known(id) => uow.get(id)?,
        Identity::Namesake | Identity::Unknown => find_or_create_account(uow, newcomer, what.place.id)?,
    };

    let others = rows::list_all_by_account(uow.tx, account.id)?;
    let standing = Appointment {
        id: uow.new_id(),
        account: account.id,
        place: what.place.id,
        organisation: None,
        role: what.role,
        from: what.from,
        until: what.until,
        document: what.document.clone(),
        namesake_on: (identity == Identity::Namesake).then_some(uow.today),
    };
    let level = what.place.kind.level();
    let standing = law::validate_new_appointment(standing, &newcomer.name, level, what.giver, &others).refuse()?;
    uow.insert(&standing, AuditVerb::Create)?;
    Ok(account.id)
}

async fn create_appointment(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let seat = load_authorised_place(&ctx, fields.value("at")).await?;
    let w = ctx.locale();
    let role = fields.parse_enum::<StaffRole>("post", &w);
    let name = fields.parse_single_line_text("name", NAME_CHARS_MAX, &w);
    let login = fields.parse_optional_reference("login", LOGIN_CHARS_MAX, &w);
    let from = fields.parse_day("from", &w);
    let until = fields.parse_optional_day("last", &w);
    let document = fields.parse_single_line_text("document", DOCUMENT_NAME_CHARS_MAX, &w);
    let (Some(role), Some(name), Some(login), Some(from), Some(until), Some(document)) =
        (role, name, login, from, until, document)
    else {
        return rerender_with_errors(&ctx, &seat, CREATE_FORM_ID_PREFIX, fields);
    };
    let newcomer = AppointeeInput { name, login };
    let what = NewAppointmentDetails {
        place: seat.own.clone(),
        giver: seat.giver,
        role,
        from,
        until,
        document: Some(document),
        is_same_person: namesake::read_answer(&fields),
        words: ctx.locale(),
    };
    let done = idempotent_write(&ctx, Some(seat.giver), &fields, move |uow| {
        let account = insert_appointment(uow, &newcomer, &what)?;
        Ok(format!("/standings/account/{account}"))
    })
    .await;
    respond_or_rerender(&ctx, &seat, CREATE_FORM_ID_PREFIX, fields, done, "name")
}

/// Renders the page again with the errors of the rejected form.
fn rerender_with_errors(
    ctx: &RequestContext,
    seat: &PlaceAppointmentsContext,
    form: &str,
    fields: FormState,
) -> Result<Response> {
    list::show_refused_form(ctx, seat, form, fields)
}

fn respond_or_rerender(
    ctx: &RequestContext,
    seat: &PlaceAppointmentsContext,
    form: &str,
    mut fields: FormState,
    done: Result<Response>,
    fallback: &str,
) -> Result<Response> {
    match done {
        Ok(done) => Ok(done),
        Err(error) => {
            fields.attach_refusal_or_propagate(error, fallback, &ctx.locale(), &ctx.today)?;
            rerender_with_errors(ctx, seat, form, fields)
        }
    }
}

async fn end_appointment(ctx: RequestContext, Path(id): Path<String>, mut fields: FormState) -> Result<Response> {
    let account = ctx.account()?;
    let id = StandingId::parse(&id).ok_or(Error::NotFound)?;
    let code = ctx
        .read_transaction(move |tx| {
            let standing = tx.get(id)?;
            Ok(tx.get(standing.place)?.code.to_string())
        })
        .await?;
    let seat = load_authorised_place(&ctx, &code).await?;
    let Some(until) = fields.parse_day("until", &ctx.locale()) else {
        return rerender_with_errors(&ctx, &seat, &id.to_string(), fields);
    };
    let giver = seat.giver;
    let done = idempotent_write(&ctx, Some(seat.giver), &fields, move |uow| {
        let before = uow.get(id)?;
        let after = before.end(until, (account, giver)).refuse()?;
        uow.update(&after, AuditVerb::End)?;

        if after.role == StaffRole::Committee
            && let Some(name) = uow.get(after.account)?.name
        {
            seats::end_seats_without_post(uow, after.place, until, Some(&name))?;
        }
        Ok(format!("/standings?at={code}&done=1"))
    })
    .await;
    respond_or_rerender(&ctx, &seat, &id.to_string(), fields, done, "until")
}

/// Parses the committee's members: one per line, with an optional user name after the name.
fn parse_appointees(fields: &mut FormState, w: &Locale, ctx: &RequestContext) -> Option<Vec<AppointeeInput>> {
    let columns = [table::Column::needed(&["姓名", "name"]), table::Column::optional(&["登录名", "用户名", "login"])];
    let typed = web::read_pasted_people(ctx, fields, &columns)?;
    fields.parse_optional_multiline_text(
        "people",
        COMMITTEE_MEMBERS_MAX * 2 * (NAME_CHARS_MAX + LOGIN_CHARS_MAX),
        w,
    )?;
    let mut found = Vec::new();
    for (at, line) in typed.lines().map(str::trim).enumerate().filter(|(_, line)| !line.is_empty()) {
        let parts: Vec<&str> = line.split(table::SEPARATORS).map(str::trim).collect();
        let (name, login) = match parts.as_slice() {
            [name] => (*name, None),
            [name, login] => (*name, Some((*login).to_owned()).filter(|l| !l.is_empty())),
            _ => ("", None),
        };
        let login_fits = login.as_ref().is_none_or(|l| parse_staff_user_name(l).is_ok());
        if civic::text::parse_line(name, NAME_CHARS_MAX).is_err() || !login_fits {
            fields.add_error("people", w.t1("standing-line", "row", at + 1));
            return None;
        }
        found.push(AppointeeInput { name: name.to_owned(), login });
    }
    if found.len() > COMMITTEE_MEMBERS_MAX {
        fields.add_error("people", w.t1("standing-too-many", "max", COMMITTEE_MEMBERS_MAX));
        return None;
    }
    Some(found)
}

/// Replaces a committee's members, citing one supporting document. The newly listed people's appointments begin on the
/// given day, and those of unticked members end on the day before.
async fn replace_committee(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let seat = load_authorised_place(&ctx, fields.value("at")).await?;
    let account = ctx.account()?;
    let w = ctx.locale();
    let role = fields
        .parse_enum::<StaffRole>("post", &w)
        .filter(|p| matches!(p, StaffRole::Committee | StaffRole::Supervision));
    let from = fields.parse_day("from", &w);
    let document = fields.parse_single_line_text("document", DOCUMENT_NAME_CHARS_MAX, &w);
    let people = parse_appointees(&mut fields, &w, &ctx);
    let stays: Vec<String> = fields.all_values("stays").map(str::to_owned).collect();
    if people.as_ref().is_some_and(|p| p.is_empty() && stays.is_empty()) {
        fields.add_error("people", w.t("standing-nobody"));
    }
    let (Some(role), Some(from), Some(document), Some(people), true) =
        (role, from, document, people, fields.is_valid())
    else {
        let form = role.map_or(CREATE_FORM_ID_PREFIX, |role| role.as_str());
        return rerender_with_errors(&ctx, &seat, form, fields);
    };
    let what = NewAppointmentDetails {
        place: seat.own.clone(),
        giver: seat.giver,
        role,
        from,
        until: None,
        document: Some(document),
        is_same_person: namesake::read_answer(&fields),
        words: ctx.locale(),
    };
    let to = format!("/standings?at={}&done=1", seat.own.code);
    let zh = ctx.app.locale(Lang::Zh);
    let done = idempotent_write(&ctx, Some(seat.giver), &fields, move |uow| {
        let last = what.from.plus_days(-1);
        let former = rows::list_village_staff_names(uow.tx, what.place.id, uow.today)?;
        for held in rows::list_with_holders(uow.tx, what.place.id, uow.today, LISTED_APPOINTMENTS_MAX)? {
            let before = held.standing;
            let over = before.until.is_some_and(|until| until <= last);
            if before.role != what.role || over || stays.contains(&before.id.to_string()) {
                continue;
            }
            let after = before.end(last, (account, what.giver)).map_err(|refusal| match refusal {
                // Report the error on the date field, where it can be fixed.
                AppointmentRefusal::EndsBeforeItBegins { .. } => {
                    field_error(RefusalKind::Invalid, "standing-too-early", "from")
                }
                other => Error::refused(&other),
            })?;
            uow.update(&after, AuditVerb::End)?;
        }
        namesake::ask_about_all(uow.tx, &people, &what)?;
        for newcomer in &people {
            insert_appointment(uow, newcomer, &what)?;
        }
        if uow.written_audit_entries().is_empty() {
            return Err(field_error(RefusalKind::Invalid, "standing-no-change", "people"));
        }

        if what.role == StaffRole::Committee {
            seats::end_seats_without_post(uow, what.place.id, last, None)?;
            crate::hand_over::open_for_committee(
                uow,
                &zh,
                &what.place,
                &former,
                HandOverPapers { day: what.from, document: what.document.clone().unwrap_or_default(), consent: None },
            )?;
        }
        Ok(to.clone())
    })
    .await;
    respond_or_rerender(&ctx, &seat, role.as_str(), fields, done, "people")
}
