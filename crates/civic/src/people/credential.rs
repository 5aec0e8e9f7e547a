//! Staff credentials other than the password. Key material is not part of `Credential` and never reaches the audit log.
//! See `docs/operating/sign-in.md`.

use crate::id::{AccountId, CredentialId, MatterId};
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::time::Day;
use crate::wait::never_waits;
use crate::{refusals, str_enum};
use uuid::Uuid;

/// Maximum number of authenticator apps and passkeys per account.
pub const SECOND_FACTORS_PER_ACCOUNT_MAX: usize = 10;
/// Maximum length of the name that an owner gives a second factor, in characters.
pub const FACTOR_LABEL_CHARS_MAX: usize = 30;

str_enum! {
    pub enum CredentialKind = "credential-kind" {
        /// An app that shows one-time codes (TOTP).
        App = "app",
        /// A passkey or a security key (WebAuthn).
        Passkey = "passkey",
        /// One sheet of recovery codes.
        Recovery = "recovery",
        /// The link to an account at the county's identity provider.
        Provider = "provider",
    }
}

impl CredentialKind {
    /// Whether this kind is a second factor. Recovery codes are only a substitute for one.
    pub const fn is_second_factor(self) -> bool {
        matches!(self, Self::App | Self::Passkey)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Credential {
    pub id: CredentialId,
    pub account: AccountId,
    pub kind: CredentialKind,
    pub created: Day,
    pub ended: Option<Day>,
    /// Whether the credential was revoked by an officer or the operator instead of its owner. Shown on the owner's
    /// page.
    pub reset: bool,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum CredentialRefusal {
        /// The input has the format of neither an app code nor a recovery code.
        CodeFormat => Invalid("refusal-credential-code-format").field("code"),
        CodeWrong => Invalid("refusal-credential-code-wrong").field("code"),
        /// This app code, or a later one, was already accepted.
        CodeUsed => Invalid("refusal-credential-code-used").field("code"),
        /// Too many wrong codes were entered.
        TooManyTries => Invalid("refusal-credential-too-many-tries").field("code"),
        /// The passkey's response fails verification.
        Passkey => Invalid("refusal-credential-passkey").field("answer"),
        /// The form has expired or was already submitted.
        Expired => Invalid("refusal-credential-expired"),
        /// The owner has not re-authenticated with password or factor in the last few minutes.
        Unconfirmed => Invalid("refusal-credential-unconfirmed"),
        /// The account has reached its limit of second factors.
        TooMany { max: usize } => Conflict("refusal-credential-too-many").values(max),
        /// The passkey or the provider's account belongs to an account already.
        Taken => Conflict("refusal-credential-taken"),
        /// The account is linked to the provider already.
        Linked => Conflict("refusal-credential-linked"),
        /// Recovery codes require a second factor.
        NoFactor => Conflict("refusal-credential-no-factor"),
        /// The county requires a factor, and this is the last one.
        LastFactor => Conflict("refusal-credential-last-factor"),
        /// Removing the credential would leave the account with no way to sign in.
        LastWayIn => Conflict("refusal-credential-last-way-in"),
        /// An officer cannot reset their own factors, because that would bypass re-authentication.
        OwnReset => Conflict("refusal-credential-own-reset"),
        /// The account must set up a second factor before it does anything else.
        Owed => Forbidden("refusal-credential-owed"),
    }
}

pub fn count_second_factors(held: &[Credential]) -> usize {
    held.iter().filter(|one| one.kind.is_second_factor()).count()
}

/// Creates a credential. `held` are the account's active credentials.
pub fn add_credential(
    id: CredentialId,
    account: AccountId,
    kind: CredentialKind,
    held: &[Credential],
    today: Day,
) -> Result<Credential, CredentialRefusal> {
    match kind {
        CredentialKind::App | CredentialKind::Passkey
            if count_second_factors(held) >= SECOND_FACTORS_PER_ACCOUNT_MAX =>
        {
            Err(CredentialRefusal::TooMany { max: SECOND_FACTORS_PER_ACCOUNT_MAX })
        }
        CredentialKind::Recovery if count_second_factors(held) == 0 => Err(CredentialRefusal::NoFactor),
        CredentialKind::Provider if held.iter().any(|one| one.kind == kind) => Err(CredentialRefusal::Linked),
        _ => Ok(Credential { id, account, kind, created: today, ended: None, reset: false, version: 1 }),
    }
}

impl Credential {
    /// Returns the credentials that end when the owner removes this one. Removing the last second factor also ends the
    /// recovery codes.
    pub fn credentials_ended_by_removal(
        &self,
        held: &[Self],
        factor_required: bool,
        has_password: bool,
    ) -> Result<Vec<Self>, CredentialRefusal> {
        let last = self.kind.is_second_factor() && count_second_factors(held) == 1;
        if last && factor_required {
            return Err(CredentialRefusal::LastFactor);
        }
        if self.kind == CredentialKind::Provider && !has_password {
            return Err(CredentialRefusal::LastWayIn);
        }
        let goes = |one: &&Self| one.id == self.id || (last && one.kind == CredentialKind::Recovery);
        Ok(held.iter().filter(goes).cloned().collect())
    }

    /// Ends the credential. `reset` is true if someone other than the owner did so.
    pub fn end(&self, today: Day, reset: bool) -> Self {
        Self { ended: Some(today), reset, ..self.clone() }
    }
}

never_waits!(Credential);

impl HasPersonalData for Credential {
    fn persons() -> Vec<PersonalDataColumns> {
        let purpose = "to sign in at work with a second factor or through the county's identity provider";
        let mention = PersonalDataColumns::new(
            PersonalDataKind::Credential,
            "credential.account_id",
            RetentionPeriod::Closed,
            purpose,
        );
        vec![mention.shown_as_description_only().with_erasure_policy(ErasurePolicy::Emptied)]
    }
}

impl Auditable for Credential {
    const NOUN: EntityKind = EntityKind::Credential;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("account", &self.account.to_string());
        sheet.write_enum("kind", self.kind);
        sheet.write_day("created", self.created);
        sheet.write_optional_day("ended", self.ended);
        sheet.write_bool("reset", self.reset);
    }
}
