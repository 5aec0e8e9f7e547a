//! Accounts: a login within one county, by phone, village-issued card or staff user name. Accounts are optional: a
//! resident can do everything on paper, by phone or through a helper.

use crate::id::{AccountId, MatterId, PlaceId, ResidentId};
use crate::people::resident::NAME_CHARS_MAX;
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::steps::Steps;
use crate::str_enum;
use crate::text;
use crate::time::Day;
use crate::token::StrEnum;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskVisibility, Waits};
use uuid::Uuid;

/// Maximum length of a staff user name, in characters.
pub const LOGIN_CHARS_MAX: usize = 30;
/// Minimum length of a staff user name, in characters.
pub const LOGIN_CHARS_MIN: usize = 2;
/// Maximum number of residents linked to one account, enough for a large family with one phone.
pub const LINKED_RESIDENTS_MAX: usize = 10;

str_enum! {
    /// The sign-in method.
    pub enum AccountKind = "account-kind" {
        /// Signs in with a code sent to a phone, which several residents of a family may share.
        Phone = "phone",
        /// Signs in with a one-time code on a card that the village hands out.
        Card = "card",
        /// Signs in with user name and password; for staff.
        Staff = "staff",
    }
    pub enum AccountState = "account-state" {
        /// Self-registered and not yet identified by the village. Can only read and raise needs.
        Waiting = "waiting",
        Active = "active",
        /// Closed. Actions taken with the account remain valid.
        Closed = "closed",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    pub id: AccountId,
    pub kind: AccountKind,
    /// The staff user name, in lower case. Unique within a county.
    pub login: Option<String>,
    /// The name that a registrant entered, or a staff member's display name. Kept until the account is closed.
    pub name: Option<String>,
    /// The phone number, unique within a county. Stored until the account is closed.
    pub phone: Option<String>,
    /// The password as an argon2 string with its salt and costs.
    pub password: Option<String>,
    /// The place that a registrant claims to live in, or that a staff member comes from.
    pub place: PlaceId,
    pub state: AccountState,
    pub created: Day,
    pub closed: Option<Day>,
    pub version: i64,
}

impl HasPersonalData for Account {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(PersonalDataKind::SignIn, "account.id", RetentionPeriod::Closed, "to sign in")
                .with_erasure_policy(ErasurePolicy::Emptied)
                .visible_to_any_sign_in(),
            PersonalDataColumns::new(
                PersonalDataKind::SignIn,
                "account_resident.account_id, resident_id",
                RetentionPeriod::Closed,
                "to know which residents a phone serves",
            )
            .with_erasure_policy(ErasurePolicy::Emptied)
            .visible_to_any_sign_in(),
            PersonalDataColumns::new(
                PersonalDataKind::SignIn,
                "held_access.holder_id, key_id",
                RetentionPeriod::Closed,
                "to keep a card or an account out after a restore, until the level above has checked it",
            )
            .with_erasure_policy(ErasurePolicy::Emptied)
            .visible_to_any_sign_in(),
        ]
    }
}

/// Links an account to a resident for a range of days.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccountResidentLink {
    pub account: AccountId,
    pub resident: ResidentId,
    pub from: Day,
    /// The last day, or `None` if open-ended.
    pub until: Option<Day>,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum AccountRefusal {
        /// Families share phones, so a WeChat account may be linked to a relative's account.
        WechatTaken => Conflict("wechat-taken"),
        /// A restore lost the step that ended this access.
        AccessHeld => Forbidden("refusal-access-held"),
        /// The card or phone cannot have written the row, and may be in the committee's hands.
        OtherSignIn => Forbidden("refusal-other-sign-in"),
        FollowsTooMany => Conflict("follow-too-many"),
        /// The input is not a mobile number.
        Phone => Invalid("refusal-account-phone").field("phone"),
        /// The user name is too short, or has characters other than letters, digits, `.`, `-` and `_`.
        Login { min: usize } => Invalid("refusal-account-login").field("login").values(min, max = LOGIN_CHARS_MAX),
        Closed => Conflict("refusal-account-closed"),
        /// The village has not yet identified the registrant.
        Waiting => Forbidden("refusal-account-waiting"),
        /// The account's state does not allow this action.
        State { at: AccountState } => Conflict("refusal-account-state").values(at),
        /// The account is not linked to this resident.
        NotServed => Forbidden("refusal-account-not-served").field("resident"),
        /// The account is already linked to this resident.
        Served => Conflict("refusal-account-served"),
        /// The account has reached its limit of linked residents.
        TooMany { max: usize } => Conflict("refusal-account-too-many").values(max),
        OtherPhone => Invalid("follow-own-phone"),
    } wraps {
        Text(TextFieldError),
    }
}

crate::steps! {
    AccountStep for Account(account) -> AccountRefusal;
    Confirm(KeepRoll): if account.state != AccountState::Waiting => State { at: account.state };
    Link(KeepRoll) | Close(OwnThings): if account.state == AccountState::Closed => Closed;
    Act(OwnThings) needs Link: if account.state == AccountState::Waiting => Waiting;
    UsePassword(EnterSite):
        if account.kind != AccountKind::Staff || account.state != AccountState::Active => State { at: account.state };
}

fn new_blank_account(id: AccountId, kind: AccountKind, place: PlaceId, today: Day) -> Account {
    Account {
        id,
        kind,
        login: None,
        name: None,
        phone: None,
        password: None,
        place,
        state: AccountState::Active,
        created: today,
        closed: None,
        version: 1,
    }
}

/// Creates a self-registered account from a verified phone number, a name and a place. The account waits for the
/// village's confirmation.
pub fn create_self_registered_account(
    id: AccountId,
    phone: &str,
    name: &str,
    place: PlaceId,
    today: Day,
) -> Result<Account, Vec<AccountRefusal>> {
    let mut faults = ValidationErrors::<AccountRefusal>::default();
    let phone = faults.take_value_or_add_error(text::parse_phone(phone).ok_or(AccountRefusal::Phone));
    let name = faults
        .take_value_or_add_error(text::parse_line(name, NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")));
    let account = (|| {
        Some(Account {
            phone: Some(phone?),
            name: Some(name?),
            state: AccountState::Waiting,
            ..new_blank_account(id, AccountKind::Phone, place, today)
        })
    })();
    faults.into_result(account)
}

/// Creates the account for a phone number entered by the village. It is active at once, because the village knows the
/// resident.
pub fn create_account_for_phone(
    id: AccountId,
    phone: &str,
    place: PlaceId,
    today: Day,
) -> Result<Account, AccountRefusal> {
    let phone = text::parse_phone(phone).ok_or(AccountRefusal::Phone)?;
    Ok(Account { phone: Some(phone), ..new_blank_account(id, AccountKind::Phone, place, today) })
}

/// Creates the account on the first use of a sign-in card.
pub fn create_account_for_sign_in_card(id: AccountId, place: PlaceId, today: Day) -> Account {
    new_blank_account(id, AccountKind::Card, place, today)
}

/// Creates a staff account. It has no password until the owner sets one through a one-time link. All its permissions
/// come from appointments.
pub fn create_staff_account(
    id: AccountId,
    login: &str,
    name: &str,
    place: PlaceId,
    today: Day,
) -> Result<Account, Vec<AccountRefusal>> {
    let mut faults = ValidationErrors::<AccountRefusal>::default();
    let login = faults.take_value_or_add_error(parse_staff_user_name(login));
    let name = faults
        .take_value_or_add_error(text::parse_line(name, NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")));
    let account = (|| {
        Some(Account {
            login: Some(login?),
            name: Some(name?),
            ..new_blank_account(id, AccountKind::Staff, place, today)
        })
    })();
    faults.into_result(account)
}

/// Normalises a staff user name for storage and lookup: lower-case letters of any script, digits, `.`, `-` and `_`.
pub fn parse_staff_user_name(typed: &str) -> Result<String, AccountRefusal> {
    let login = text::parse_reference(&text::to_half_width(typed).to_lowercase(), LOGIN_CHARS_MAX)
        .map_err(TextFieldError::for_field("login"))?;
    let fits = login.chars().count() >= LOGIN_CHARS_MIN
        && login.chars().all(|c| c.is_alphanumeric() || matches!(c, '.' | '-' | '_'));
    if fits { Ok(login) } else { Err(AccountRefusal::Login { min: LOGIN_CHARS_MIN }) }
}

impl Account {
    /// Activates a self-registered account once the village has identified the registrant.
    pub fn confirm_registration(&self) -> Result<Self, AccountRefusal> {
        self.check_step(AccountStep::Confirm)?;

        // The household register holds the name, so the self-reported name is dropped.
        Ok(Self { state: AccountState::Active, name: None, ..self.clone() })
    }

    /// Closes the account and erases its phone, name and password. Done by the owner, or by the village if the
    /// registrant is unknown there.
    pub fn close(&self, today: Day) -> Result<Self, AccountRefusal> {
        self.check_step(AccountStep::Close)?;

        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        Ok(Self {
            state: AccountState::Closed,
            closed: Some(today),
            name: None,
            phone: None,
            login: None,
            password: None,
            id: self.id,
            kind: self.kind,
            place: self.place,
            created: self.created,
            version: self.version,
        })
    }

    /// Sets the password hash (an argon2 string). [`crate::people::sign_in::validate_new_password`] checks the password
    /// before it is hashed.
    pub fn with_password(&self, hash: String) -> Result<Self, AccountRefusal> {
        self.check_step(AccountStep::UsePassword)?;
        Ok(Self { password: Some(hash), ..self.clone() })
    }

    /// Links a resident to the account. `links` are the account's existing links.
    pub fn link_resident(
        &self,
        resident: ResidentId,
        links: &[AccountResidentLink],
        from: Day,
    ) -> Result<AccountResidentLink, AccountRefusal> {
        self.check_step(AccountStep::Link)?;
        let now: Vec<&AccountResidentLink> =
            links.iter().filter(|l| l.account == self.id && l.is_valid_on(from)).collect();
        if now.iter().any(|link| link.resident == resident) {
            return Err(AccountRefusal::Served);
        }
        // An account that signs in with a printed card belongs to one person only.
        let max = if self.kind == AccountKind::Card { 1 } else { LINKED_RESIDENTS_MAX };
        if now.len() >= max {
            return Err(AccountRefusal::TooMany { max });
        }
        Ok(AccountResidentLink { account: self.id, resident, from, until: None, version: 1 })
    }

    /// Selects which linked resident the user acts as after sign-in.
    pub fn select_acting_resident(
        &self,
        resident: ResidentId,
        links: &[AccountResidentLink],
        today: Day,
    ) -> Result<ResidentId, AccountRefusal> {
        self.check_step(AccountStep::Act)?;
        let serves = |l: &AccountResidentLink| l.account == self.id && l.resident == resident && l.is_valid_on(today);
        if links.iter().any(serves) { Ok(resident) } else { Err(AccountRefusal::NotServed) }
    }

    /// Nobody sends news to another's phone.
    pub fn check_own_phone(&self, phone: &str) -> Result<(), AccountRefusal> {
        if self.phone.as_ref().is_some_and(|own| own != phone) { Err(AccountRefusal::OtherPhone) } else { Ok(()) }
    }
}

impl AccountResidentLink {
    pub fn is_valid_on(&self, day: Day) -> bool {
        self.from <= day && self.until.is_none_or(|until| day <= until)
    }

    /// Ends the link with immediate effect: its last day is the day before `today`.
    pub fn end_immediately(&self, today: Day) -> Self {
        Self { until: Some(today.plus_days(-1)), ..self.clone() }
    }
}

impl Waits for Account {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        PendingTask::new_staff_task(PendingTaskKind::RegistrationConfirm, self.place)
            .with_visibility(PendingTaskVisibility::Committee)
            .with_pending_since_day(self.created)
            .into_vec_if(self.allows(AccountStep::Confirm))
    }
}

impl Auditable for Account {
    const NOUN: EntityKind = EntityKind::Account;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("kind", self.kind);
        sheet.write_optional_text_digest("login", self.login.as_deref());
        sheet.write_optional_text_digest("name", self.name.as_deref());
        sheet.write_optional_text_digest("phone", self.phone.as_deref());
        // Log only whether a password is set. The hash is stored nowhere but in its column.
        sheet.write_bool("password_set", self.password.is_some());
        sheet.write_id("place", self.place);
        sheet.write_unsalted_str("state", self.state.as_str());
        sheet.write_day("created", self.created);
        sheet.write_optional_day("closed", self.closed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::refusal::Refuse;
    use crate::states;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn id() -> AccountId {
        AccountId::from(Uuid::from_u128(1))
    }
    fn place() -> PlaceId {
        PlaceId::from(Uuid::from_u128(2))
    }
    fn resident(n: u128) -> ResidentId {
        ResidentId::from(Uuid::from_u128(n))
    }

    #[test]
    fn who_registers_alone_waits_for_the_villages_word() {
        let account =
            create_self_registered_account(id(), "139 0000 1234", "葛小满", place(), day("2026-04-01")).unwrap();
        assert_eq!(account.state, AccountState::Waiting);
        let link = account.link_resident(resident(5), &[], day("2026-04-01")).unwrap();
        let links = [link];
        assert_eq!(
            account.select_acting_resident(resident(5), &links, day("2026-04-01")),
            Err(AccountRefusal::Waiting)
        );
        let known = account.confirm_registration().unwrap();
        assert_eq!(known.name, None);
        assert_eq!(known.select_acting_resident(resident(5), &links, day("2026-04-01")), Ok(resident(5)));
        assert!(known.confirm_registration().is_err());
        let faults = create_self_registered_account(id(), "12345", "", place(), day("2026-04-01")).unwrap_err();
        assert_eq!(faults.iter().filter_map(Refuse::field).collect::<Vec<_>>(), ["phone", "name"]);
    }

    #[test]
    fn a_phone_serves_a_family_and_nobody_else() {
        let account = create_account_for_phone(id(), "13900001234", place(), day("2026-04-01")).unwrap();
        let mut links = Vec::new();
        for n in 0..u128::try_from(LINKED_RESIDENTS_MAX).unwrap() {
            links.push(account.link_resident(resident(n), &links, day("2026-04-01")).unwrap());
        }
        assert_eq!(account.link_resident(resident(3), &links, day("2026-04-01")), Err(AccountRefusal::Served));
        assert!(matches!(
            account.link_resident(resident(99), &links, day("2026-04-01")),
            Err(AccountRefusal::TooMany { .. })
        ));
        assert_eq!(
            account.select_acting_resident(resident(99), &links, day("2026-04-01")),
            Err(AccountRefusal::NotServed)
        );
        links[3] = links[3].end_immediately(day("2026-04-02"));
        assert_eq!(
            account.select_acting_resident(resident(3), &links, day("2026-04-02")),
            Err(AccountRefusal::NotServed)
        );
        let other = Account { id: AccountId::from(Uuid::from_u128(8)), ..account };
        assert_eq!(
            other.select_acting_resident(resident(0), &links, day("2026-04-01")),
            Err(AccountRefusal::NotServed)
        );
    }

    #[test]
    fn a_card_serves_one_person() {
        let account = create_account_for_sign_in_card(id(), place(), day("2026-04-01"));
        let links = [account.link_resident(resident(1), &[], day("2026-04-01")).unwrap()];
        assert_eq!(
            account.link_resident(resident(2), &links, day("2026-04-01")),
            Err(AccountRefusal::TooMany { max: 1 })
        );
    }

    #[test]
    fn closing_an_account_leaves_no_name_phone_or_password_in_it() {
        let account = create_staff_account(id(), "Wang.Fang", "王芳", place(), day("2026-04-01")).unwrap();
        assert_eq!(account.login.as_deref(), Some("wang.fang"));
        let account = account.with_password("hash".into()).unwrap();
        let closed = account.close(day("2026-05-01")).unwrap();
        assert_eq!((&closed.login, &closed.name, &closed.phone, &closed.password), (&None, &None, &None, &None));
        assert_eq!(closed.close(day("2026-05-02")), Err(AccountRefusal::Closed));
        assert!(
            closed.with_password("hash".into()).is_err()
                && closed.link_resident(resident(1), &[], day("2026-05-01")).is_err()
        );
    }

    #[test]
    fn a_staff_name_is_found_however_it_is_typed() {
        assert_eq!(parse_staff_user_name(" ＷＡＮＧ_fang "), Ok("wang_fang".to_owned()));
        assert_eq!(parse_staff_user_name("王芳"), Ok("王芳".to_owned()));
        for wrong in ["a", "wang fang", "a@b", "a/b"] {
            assert!(matches!(parse_staff_user_name(wrong), Err(AccountRefusal::Login { .. })), "{wrong}");
        }
        assert!(matches!(parse_staff_user_name(""), Err(AccountRefusal::Text(_))));
    }

    #[test]
    fn only_staff_has_a_password() {
        assert!(
            create_account_for_sign_in_card(id(), place(), day("2026-04-01")).with_password("hash".into()).is_err()
        );
    }

    #[test]
    fn the_diagram_draws_what_an_account_can_do() {
        let today = day("2026-04-01");
        let at = |state| Account { state, ..create_account_for_sign_in_card(id(), place(), today) };
        let steps = states::collect_transitions(
            AccountState::ALL,
            &[&|s| at(s).confirm_registration().map(|one| one.state), &|s| at(s).close(today).map(|one| one.state)],
        );
        let begins = [
            create_self_registered_account(id(), "13900001234", "葛小满", place(), today).unwrap().state,
            create_account_for_phone(id(), "13900001234", place(), today).unwrap().state,
            create_account_for_sign_in_card(id(), place(), today).state,
            create_staff_account(id(), "ge", "葛", place(), today).unwrap().state,
        ];
        states::assert_matches_diagram(
            include_str!("../../../../docs/reference/accounts.md"),
            "account",
            AccountState::ALL,
            &begins,
            steps,
        );
    }
}
