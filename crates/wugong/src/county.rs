//! Creates a county, with its places from a file and the first officer, who appoints everybody else.

pub(crate) mod address;
pub(crate) mod carrier;
mod commands;
mod create_all;
pub(crate) mod places;
pub(crate) mod setting;
mod table_of_counties;

use anyhow::{Context, anyhow, bail};
use app::Locale;
use civic::id::AccountId;
use civic::id::PlaceId;
use civic::people::account::Account;
use civic::people::account::{self, AccountKind, AccountState};
use civic::people::standing::{Appointment, StaffRole};
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use clap::Args;
use importers::places::PlaceImportRow;
use installation::new_county::{
    NewCounty, PreparedCounty, format_refusal, normalise_division_code, operator_locale, prepare_county,
};
use installation::sentence;
use installation::settings::Settings;
use installation::{CommandFailure, OsEntropy};
use places::{PlacesTable, add_county_row, parse_places_table};
use std::path::PathBuf;
use store::UnitOfWork;
use store::people::county::County;
use store::{Db, Engine};

pub use commands::Many;

/// What `wugong county create` asks for.
#[derive(Args, Debug)]
pub struct Create {
    /// The name of the county
    #[arg(long)]
    pub name: String,
    /// Its division code, 6 or 12 digits
    #[arg(long)]
    pub code: String,
    /// A workbook or CSV file of its places with the columns code, name, abbreviation (and, where wanted, parent, kind)
    #[arg(long, value_name = "FILE")]
    pub places: PathBuf,
    /// The sheet to read, if several sheets of the workbook hold places
    #[arg(long, value_name = "NAME")]
    pub sheet: Option<String>,
    /// Read the places even if the workbook has hidden rows (which are included) or hidden sheets (which are not)
    #[arg(long)]
    pub accept_hidden: bool,
    /// The name of the first officer, as shown
    #[arg(long, value_name = "NAME")]
    pub officer: String,
    /// What the officer types to sign in
    #[arg(long, default_value = "officer")]
    pub login: String,
    /// The telephone number that stands on every page
    #[arg(long)]
    pub phone: Option<String>,
    /// The host name under which it is reached, when there are several counties
    #[arg(long)]
    pub host: Option<String>,
    /// The time zone in which its days begin and end
    #[arg(long, default_value = "Asia/Shanghai")]
    pub zone: String,
}

/// Creates a real (non-demo) county and returns instructions for the operator.
pub fn create_county(settings: &Settings, create: &Create) -> Result<String, CommandFailure> {
    let code = normalise_division_code(&create.code);
    let host = create.host.as_deref().map(address::parse_host).transpose().map_err(CommandFailure::from_usage_error)?;
    let w = operator_locale();
    let refuse = |key: &str, name: &str| Err(CommandFailure::from_usage_error(anyhow!(w.t1(key, "name", name))));
    let rows = read_places(create, &code, &w).map_err(CommandFailure::from_usage_error)?;
    let db = installation::open_database(settings)?;
    // A fresh database is migrated here without backup or confirmation; one in use is migrated only by `wugong
    // migrate`.
    let waiting = store::migrate::list_pending(&db)?;
    let there = if waiting.is_empty() { installation::list_counties(&db)? } else { Vec::new() };
    if !waiting.is_empty() {
        if waiting.len() < store::migrate::migration_count() {
            return Err(CommandFailure::pending_migrations(&waiting));
        }
        store::migrate::migrate(&db, None, installation::now())?;
    }
    if let Some(known) = there.iter().find(|county| county.division_code == code) {
        return refuse("county-create-exists", &known.name);
    }
    if !there.is_empty() && db.engine() == Engine::Sqlite {
        return refuse("county-create-sqlite", "");
    }
    if !there.is_empty() && create.host.is_none() {
        return refuse("county-create-needs-host", "");
    }
    if let Some(nameless) = there.iter().find(|county| county.host.is_none()) {
        return refuse("county-create-other-lacks-host", &nameless.name);
    }
    if let Some(other) = there.iter().find(|county| address::has_host(county, host.as_deref())) {
        return refuse("county-create-host-taken", &other.name);
    }
    wait_for_county_cache_expiry(&there);
    let now = installation::now();
    let new = NewCounty {
        name: &create.name,
        code: &code,
        zone: &create.zone,
        phone: create.phone.as_deref(),
        host: host.as_deref(),
        demo: false,
    };
    let founding = prepare_county(&new, &rows, now, &mut OsEntropy).map_err(CommandFailure::from_usage_error)?;
    let name = founding.county.name.clone();
    let token = insert_county_with_officer(&db, founding, create, now)?;
    store::refresh_planner_statistics(&db);
    let made = w.t2("county-create-made", "name", name, "n", rows.len().to_string());
    let link = build_password_link_url(settings, host.as_deref(), &token);
    let steps = w.t3("county-create-steps", "officer", &create.officer, "login", &create.login, "link", link);
    Ok(format!("{made}\n\n{steps}\n\n{}\n", w.t("county-create-next")))
}

/// Waits for running servers' county caches to expire. For a moment after the first county's host name is set, they
/// still assume that it is the only county.
fn wait_for_county_cache_expiry(there: &[County]) {
    if there.len() == 1 {
        let moment = u64::try_from(app::state::COUNTY_CACHE_TTL_MS).unwrap_or_default() + 500;
        std::thread::sleep(std::time::Duration::from_millis(moment));
    }
}

/// The URL of a one-time password link for the county with that host name.
fn build_password_link_url(settings: &Settings, host: Option<&str>, token: &str) -> String {
    format!("{}/staff-link/{token}", address::build_url_for_host(settings, host))
}

/// Issues a one-time link with which a staff member sets a password. The audit log records that.
pub fn issue_password_link(
    settings: &Settings,
    db: &Db,
    county: &County,
    login: &str,
) -> Result<String, CommandFailure> {
    let login = login.trim();
    let typed = login.to_owned();
    let token = installation::write_as_operator(db, county, move |uow| {
        let known = store::people::account::find_by_login(uow.tx, &typed)?;
        let Some(account) = known.filter(|one| one.kind == AccountKind::Staff && one.state == AccountState::Active)
        else {
            return Ok(None);
        };
        uow.update(&account, AuditVerb::Change)?;
        store::people::password_link::issue_link(uow.tx, account.id, uow.now, uow.chance).map(Some)
    })?;
    let token =
        token.ok_or_else(|| CommandFailure::from_usage_error(anyhow!(sentence!("command-unknown-login", login))))?;
    let link = build_password_link_url(settings, county.host.as_deref(), &token);

    Ok(format!("{}\n\n{}\n", sentence!("command-link", login, link), sentence!("command-link-lasts")))
}

/// Revokes a staff account's second-factor credentials and sessions. The audit log gets an entry for each credential.
pub fn reset_second_factors(db: &Db, county: &County, login: &str) -> Result<String, CommandFailure> {
    let typed = account::parse_staff_user_name(login).unwrap_or_default();
    let found = installation::write_as_operator(db, county, move |uow| {
        let known = store::people::account::find_by_login(uow.tx, &typed)?.filter(|one| one.kind == AccountKind::Staff);
        known
            .map(|one| Ok((store::people::credential::reset_all_credentials(uow, one.id)?, one.password.is_some())))
            .transpose()
    })?;
    let (ended, has_password) =
        found.ok_or_else(|| CommandFailure::from_usage_error(anyhow!(sentence!("command-unknown-login", login))))?;
    let done = match ended {
        0 => sentence!("command-factors-none", login),
        _ => sentence!("command-factors-reset", login),
    };
    let next = if has_password { sentence!("command-password-stays") } else { sentence!("command-password-none") };
    Ok(format!("{done}\n{next}\n"))
}

/// Validates and normalises a county's telephone number; `None` for an empty text.
fn parse_phone(typed: &str) -> anyhow::Result<Option<String>> {
    let number = table::narrow(typed);
    if number.chars().count() > 40 || !number.chars().all(|c| c.is_ascii_digit() || " +-/()".contains(c)) {
        bail!("`{number}` is no telephone number: digits, spaces and dashes");
    }
    Ok(Some(number).filter(|number| !number.is_empty()))
}

/// Sets the telephone number shown on every page and printed receipt (slip) of a county.
pub fn set_phone(db: &Db, county: &County, number: Option<&str>) -> Result<String, CommandFailure> {
    let phone = parse_phone(number.unwrap_or_default()).map_err(CommandFailure::from_usage_error)?;
    let (id, new) = (county.id, phone.clone());
    installation::write_as_operator(db, county, move |uow| {
        store::people::county::set_phone(uow.tx, new.as_deref())?;
        store::people::county::record_settings_change(uow, id)
    })?;
    let said = phone.map_or_else(|| "no telephone number".to_owned(), |number| format!("the number {number}"));
    Ok(format!("{} shows {said}. Running servers follow within a few seconds.\n", county.name))
}

/// Writes the county with its first officer's account and appointment. Returns the token of the officer's password
/// link.
fn insert_county_with_officer(
    db: &Db,
    founding: PreparedCounty,
    create: &Create,
    now: Timestamp,
) -> Result<String, CommandFailure> {
    let today = app::App::county_time_zone(&founding.county).local_day_of(now);
    let officer = build_officer(&create.login, &create.officer, founding.root, today)?;

    insert_county(db, founding, officer, |_| Ok(()))
}

fn build_officer(login: &str, name: &str, root: PlaceId, today: Day) -> Result<Account, CommandFailure> {
    account::create_staff_account(AccountId::generate(installation::now(), &mut OsEntropy), login, name, root, today)
        .map_err(|refusals| {
            CommandFailure::from_usage_error(anyhow!(
                "{}",
                refusals.iter().map(format_refusal).collect::<Vec<_>>().join("; ")
            ))
        })
}

fn insert_officer(uow: &mut UnitOfWork<'_, '_>, officer: &Account) -> store::Result<()> {
    let standing = Appointment {
        id: uow.new_id(),
        account: officer.id,
        place: officer.place,
        organisation: None,
        role: StaffRole::County,
        from: uow.today,
        until: None,
        namesake_on: None,
        document: None,
    };

    uow.insert(officer, AuditVerb::Create)?;
    uow.insert(&standing, AuditVerb::Create)
}

/// Whether a county post lasts beyond today.
pub(crate) fn has_officer(db: &Db, county: &County) -> store::Result<bool> {
    let tomorrow = app::App::county_time_zone(county).local_day_of(installation::now()).plus_days(1);

    db.read_blocking(county.id, move |tx| {
        let root = store::people::place::get_root(tx)?.id;
        Ok(!store::people::standing::list_places_with_role(tx, &[root], StaffRole::County, tomorrow)?.is_empty())
    })
}

pub(crate) fn appoint_missing_officer(db: &Db, county: &County, login: &str, name: &str) -> Result<(), CommandFailure> {
    let refuse = |why: sentence::Sentence| CommandFailure::from_usage_error(why.into());
    if has_officer(db, county)? {
        return Err(refuse(sentence!("command-has-officer", name = county.name)));
    }

    let root = db.read_blocking(county.id, store::people::place::get_root)?.id;
    let officer =
        build_officer(login, name, root, app::App::county_time_zone(county).local_day_of(installation::now()))?;

    match installation::write_as_operator(db, county, move |uow| insert_officer(uow, &officer)) {
        Err(store::Error::Clash) => Err(refuse(sentence!("command-login-taken", login))),
        written => Ok(written?),
    }
}

/// `complete` runs in the same transaction. Returns the token of the officer's password link.
pub(crate) fn insert_county(
    db: &Db,
    founding: PreparedCounty,
    officer: Account,
    complete: impl Fn(&mut UnitOfWork<'_, '_>) -> store::Result<()> + Send + 'static,
) -> Result<String, CommandFailure> {
    let PreparedCounty { county, places, .. } = founding;
    let row = county.clone();
    let token = installation::write_as_operator(db, &county, move |uow| {
        if store::people::county::is_code_or_host_taken(uow.tx, &row.division_code, row.host.as_deref())? {
            return Ok(None);
        }
        store::people::county::insert(uow, &row)?;
        for place in &places {
            uow.insert(place, AuditVerb::Create)?;
        }
        insert_officer(uow, &officer)?;
        complete(uow)?;

        store::people::password_link::issue_link(uow.tx, officer.id, uow.now, uow.chance).map(Some)
    });
    let token = token.context("the county could not be written")?;
    Ok(token.with_context(|| format!("another command took the code or the host name of {} just now", county.name))?)
}

/// Sets the host name under which a county is reached.
pub fn set_host(db: &Db, county: &County, host: &str) -> Result<String, CommandFailure> {
    let bare = address::parse_host(host).map_err(CommandFailure::from_usage_error)?;
    if let Some(other) =
        installation::list_counties(db)?.iter().find(|c| c.id != county.id && address::has_host(c, Some(&bare)))
    {
        return Err(CommandFailure::from_usage_error(anyhow!("{} is reached as {bare} already", other.name)));
    }
    let (id, name) = (county.id, bare.clone());
    installation::write_as_operator(db, county, move |uow| {
        store::people::county::set_host(uow.tx, Some(&name))?;
        store::people::county::record_settings_change(uow, id)
    })?;
    Ok(format!("{} is reached as {bare}.\n", county.name))
}

/// Reads the places from the operator's file, the county first.
fn read_places(create: &Create, code: &str, w: &Locale) -> anyhow::Result<Vec<PlaceImportRow>> {
    let bytes = std::fs::read(&create.places)
        .with_context(|| w.t1("county-create-file-unreadable", "name", create.places.display().to_string()))?;
    let table = PlacesTable {
        bytes: &bytes,
        sheet: create.sheet.as_deref(),
        accepts_hidden: create.accept_hidden,
        sheet_advice: "(--sheet NAME)",
        hidden_advice: &w.t("county-create-hidden"),
    };

    Ok(add_county_row(parse_places_table(&table, code, w)?, &create.name, code))
}

/// Lets the work go on that a jump of the clock has stopped.
pub fn confirm_date(db: &Db, county: &County, typed: &str) -> Result<String, CommandFailure> {
    let today = app::App::county_time_zone(county).local_day_of(installation::now());
    if Day::parse(typed) != Some(today) {
        return Err(CommandFailure::from_usage_error(anyhow::anyhow!(sentence!("command-other-date", today, typed))));
    }

    let id = county.id;
    installation::write_as_operator(db, county, move |uow| {
        store::operating::trust_day(uow.tx, today)?;
        store::people::county::record_settings_change(uow, id)
    })?;
    Ok(sentence!("command-date-confirmed", name = county.name, today).to_line())
}
