//! The signed-in user of a session, loaded once per request in one transaction.

use super::{consent, factor_rule, standing, term};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{AccountId, HouseholdId, PlaceId, ResidentId};
use civic::people::account::{Account, AccountKind, AccountState};
use civic::people::consent::Consent;
use civic::people::organisation::Organisation;
use civic::people::place::PlaceCode;
use civic::people::sign_in::{Session, can_stay_signed_in};
use civic::people::standing::{AccessDecision, Action, Appointment, Principal, StaffRole, Visibility, decide_access};
use civic::time::{CountyTimeZone, Day, Timestamp};

/// The identity and permissions of the signed-in user.
#[derive(Clone, Debug)]
pub struct SignedInUser {
    pub session: Session,
    pub account: AccountId,
    pub account_kind: AccountKind,
    pub account_state: AccountState,
    /// The display name of a staff member, or the name that a registrant gave.
    pub shown_name: Option<String>,
    /// A staff member's user name.
    pub login: Option<String>,
    /// The resident that the account acts as. For a helper, set only on the routes that the resident's consent covers.
    pub resident: Option<ActingResident>,
    /// The resident whom a helper is helping now.
    pub helped: Option<HelpedResident>,
    /// The appointments valid today.
    pub standings: Vec<Appointment>,
    /// The organisation that the account acts for today. Such an account has no staff appointments.
    pub organisation: Option<Organisation>,
    /// Whether the account lacks a second factor that the county requires. Until it sets one up, it is treated as
    /// having no appointments and no organisation.
    pub owes_factor: bool,
    /// Where the user helps a resident, or else works, or else lives. The menu opens this place's lists.
    pub own_place: PlaceCode,
}

impl SignedInUser {
    /// The places of the resident who is signed in or being helped, innermost first.
    pub fn home_place_ids(&self) -> &[PlaceId] {
        let resident = self.resident.as_ref().or(self.helped.as_ref().map(|helped| &helped.resident));
        resident.map(|resident| resident.home.as_slice()).unwrap_or_default()
    }
}

/// The resident being helped, with the helper's valid consents.
#[derive(Clone, Debug)]
pub struct HelpedResident {
    pub resident: ActingResident,
    /// The helper's valid consents; never empty.
    pub consents: Vec<Consent>,
}

/// The resident in whose name an account acts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActingResident {
    pub id: ResidentId,
    /// The resident's name; `None` once erased.
    pub name: Option<String>,
    /// The resident's current home places and their ancestors, innermost first.
    pub home: Vec<PlaceId>,
    pub has_household: bool,
    /// Whether the account is linked to this resident. False when a helper acts for the resident.
    pub own: bool,
}

/// A resident's name with one of the places where the person belongs.
struct ResidentRow {
    name: Option<String>,
    /// From the hamlet upwards.
    places: [Option<PlaceId>; 4],
    /// That of the first place.
    code: Option<String>,
    household: Option<HouseholdId>,
}

impl FromRow for ResidentRow {
    const TABLE: &'static str = "resident";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            name: row.get()?,
            places: [row.get()?, row.get()?, row.get()?, row.get()?],
            code: row.get()?,
            household: row.get()?,
        })
    }
}

/// A session and its account. The flags spare a request the statements that would find nothing.
struct SessionRow {
    account: Account,
    session: Session,
    account_place: PlaceCode,
    has_appointments: bool,
    is_linked_to_resident: bool,
    has_factor_rule: bool,
}

impl FromRow for SessionRow {
    const TABLE: &'static str = "account";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            account: Account::from_row(row)?,
            session: Session::from_row(row)?,
            account_place: PlaceCode::parse(&row.get::<String>()?).ok_or_else(|| row.corrupt_error())?,
            has_appointments: row.get()?,
            is_linked_to_resident: row.get()?,
            has_factor_rule: row.get()?,
        })
    }
}

fn find_session_row(tx: &mut Tx<'_>, hash: [u8; 32], today: Day) -> Result<Option<SessionRow>> {
    tx.fetch_optional(
        sql!(Account, "SELECT {a}, s.hash, s.account_id, s.resident_id, s.helping_id, s.lasting, s.began_at, s.noted_at, p.code,
                 EXISTS (SELECT 1 FROM standing t WHERE t.county_id = $1 AND t.account_id = a.id),
                 EXISTS (SELECT 1 FROM account_resident l WHERE l.county_id = $1 AND l.account_id = a.id AND l.resident_id = s.resident_id
                     AND l.from_day <= $3 AND COALESCE(l.until_day, $3) >= $3),
                 EXISTS (SELECT 1 FROM factor_rule r WHERE r.county_id = $1)
             FROM session s JOIN account a ON a.county_id = s.county_id AND a.id = s.account_id
                 JOIN place p ON p.county_id = a.county_id AND p.id = a.place_id
             WHERE s.county_id = $1 AND s.hash = $2 LIMIT 1"),
        args![hash, today],
    )
}

/// Loads the helped resident if a consent is valid and the helper's appointment covers the resident's place. The
/// helper's authority ends with either the consent or the appointment. A relative needs no appointment.
fn load_helped_resident(
    tx: &mut Tx<'_>,
    (helper, standings): (AccountId, &[Appointment]),
    id: ResidentId,
    today: Day,
    now: Timestamp,
) -> Result<Option<HelpedResident>> {
    let mut consents = consent::list_delegated_task_consents(tx, helper, id)?;
    consents.retain(|one| one.is_valid_at(now));
    let Some(resident) = build_resident(id, &list_resident_rows(tx, id, today)?, false) else { return Ok(None) };

    let helper = Principal { signed_in: true, standings: standings.to_vec(), ..Principal::default() };
    let reaches = matches!(
        decide_access(&helper, Action::HelpRaise, &resident.home, Visibility::Draft, today),
        AccessDecision::Yes(_)
    );
    consents.retain(|one| reaches || one.names_relative());
    Ok((!consents.is_empty()).then_some(HelpedResident { resident, consents }))
}

/// Returns a resident's name and home places on `day` with their ancestors, innermost first. `None` if the resident is
/// unknown or erased.
pub fn find_name_and_home(tx: &mut Tx<'_>, id: ResidentId, day: Day) -> Result<Option<(Option<String>, Vec<PlaceId>)>> {
    Ok(build_resident(id, &list_resident_rows(tx, id, day)?, false).map(|resident| (resident.name, resident.home)))
}

fn list_resident_rows(tx: &mut Tx<'_>, id: ResidentId, day: Day) -> Result<Vec<ResidentRow>> {
    tx.fetch_all(
        sql!(
            "SELECT r.name, p.id, p.village_id, p.township_id, p.root_id, p.code, m.household_id FROM resident r
             LEFT JOIN membership m ON m.county_id = r.county_id AND m.resident_id = r.id
                 AND m.from_day <= $3 AND (m.until_day IS NULL OR m.until_day >= $3)
             LEFT JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE r.county_id = $1 AND r.id = $2 AND r.erased_at IS NULL
             ORDER BY CASE WHEN m.kind IN ('villager', 'resident') THEN 0 ELSE 1 END, m.from_day, m.id LIMIT 20"
        ),
        args![id, day],
    )
}

fn build_resident(id: ResidentId, rows: &[ResidentRow], own: bool) -> Option<ActingResident> {
    let mut home: Vec<PlaceId> = Vec::new();
    for place in rows.iter().flat_map(|row| row.places).flatten() {
        if !home.contains(&place) {
            home.push(place);
        }
    }

    let has_household = rows.iter().any(|row| row.household.is_some());
    Some(ActingResident { id, name: rows.first()?.name.clone(), home, has_household, own })
}

/// Keeps the posts that may stay signed in on a phone.
pub fn filter_village_posts(tx: &mut Tx<'_>, posts: Vec<Appointment>) -> Result<Vec<Appointment>> {
    let mut kept = Vec::new();
    for post in posts {
        if can_stay_signed_in(tx.get(post.place)?.kind.level()) {
            kept.push(post);
        }
    }
    Ok(kept)
}

/// Loads the user of a session. Returns `None` if the session is unknown or expired, or the account is closed.
/// A session that opens only the desk has only the village posts with which it began, and ends with the last of them.
pub fn load_by_session(tx: &mut Tx<'_>, hash: [u8; 32], today: Day, now: Timestamp) -> Result<Option<SignedInUser>> {
    let Some(row) = find_session_row(tx, hash, today)? else { return Ok(None) };
    let (mut session, account) = (row.session, row.account);
    if !session.is_valid_at(now) || account.state == AccountState::Closed {
        return Ok(None);
    }
    let mut standings =
        if row.has_appointments { standing::list_valid_by_account(tx, account.id, today)? } else { Vec::new() };

    let is_desk_only = session.is_desk_only_at(now);
    if is_desk_only {
        standings.retain(|post| post.from <= CountyTimeZone::china().local_day_of(session.began));
        standings = filter_village_posts(tx, standings)?;
        // End the helper's role, so that a lost phone cannot act for a resident.
        session.helping = None;
    }

    let may_have_term = account.kind == AccountKind::Staff && standings.is_empty();
    let organisation = if may_have_term { term::find_organisation_of_account(tx, account.id, today)? } else { None };
    let posts = standings.iter().map(|one| one.role).chain(organisation.as_ref().map(|_| StaffRole::Organisation));
    let owes_factor = account.kind == AccountKind::Staff
        && row.has_factor_rule
        && factor_rule::get_unmet_second_factor_requirement(tx, account.id)?.applies_to_roles(posts);
    if is_desk_only && (owes_factor || standings.is_empty()) {
        return Ok(None);
    }

    let (standings, organisation) = if owes_factor { (Vec::new(), None) } else { (standings, organisation) };
    let mut homes = Vec::new();
    let (resident, helped) = match (session.helping, session.resident) {
        (Some(id), _) => (None, load_helped_resident(tx, (session.account, &standings), id, today, now)?),
        (None, Some(id)) if row.is_linked_to_resident => {
            homes = list_resident_rows(tx, id, today)?;
            (build_resident(id, &homes, true), None)
        }
        (None, _) => (None, None),
    };
    let workplace = standings.first().map(|one| one.place).or(organisation.as_ref().map(|one| one.place));
    let home = |one: &ActingResident| one.home.first().copied();
    let helped_home = helped.as_ref().and_then(|one| home(&one.resident));
    let own_place = helped_home.or(workplace).or(resident.as_ref().and_then(home)).unwrap_or(account.place);
    let home_code = homes
        .iter()
        .find(|row| row.places[0] == Some(own_place))
        .and_then(|row| PlaceCode::parse(row.code.as_deref()?));
    Ok(Some(SignedInUser {
        own_place: match home_code {
            Some(code) => code,
            None if own_place == account.place => row.account_place,
            None => tx.get(own_place)?.code,
        },
        account: session.account,
        session,
        account_kind: account.kind,
        account_state: account.state,
        shown_name: account.name,
        login: account.login,
        resident,
        helped,
        standings,
        organisation,
        owes_factor,
    }))
}
