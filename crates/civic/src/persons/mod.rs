//! The inventory of personal data: which columns refer to a person, why, and for how long. It drives "my data", its
//! export, erasure, the access log and `docs/reference/retention.md`.
//!
//! The inventory describes columns, never people. The store queries each table when a person asks
//! (docs/reference/privacy.md).

mod holding;
mod nobody;
mod private;

pub use holding::{PersonalDataKind, RetentionPeriod};
pub use private::non_entity_personal_data_columns;

/// Every entity type declares which of its columns refer to a person. Types without any are listed in `nobody.rs`.
pub trait HasPersonalData {
    /// Returns one `PersonalDataColumns` for each kind of personal data in the entity's rows.
    fn persons() -> Vec<PersonalDataColumns>;
}

/// What happens to a group of personal data columns (`PersonalDataColumns`) when the person is erased.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErasurePolicy {
    /// Erased on request.
    OnRequest,
    /// Erased together with the name: on request, or after the person leaves the household register.
    WithName,
    /// The rows are deleted when the account is closed.
    WithAccount,
    /// The name, label or number is erased. The bare id stays, because other rows refer to it.
    Emptied,
    /// Not erased before the retention period ends.
    Stays,
}

/// How the "my data" page shows a group of personal data columns (`PersonalDataColumns`). A helper sees none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MyDataPageVisibility {
    /// Shown row by row, but only if the user's sign-in method is older than the row, because staff could issue a new
    /// sign-in method for the resident and use it themselves.
    OlderSignIn,
    /// Shown row by row, to every sign-in method of the person.
    AnySignIn,
    /// Shown as one generic sentence that is the same for everybody. No row is looked up.
    Described,
}

/// A group of columns that refer to a person for one purpose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PersonalDataColumns {
    pub holding: PersonalDataKind,
    /// The columns, as `table.column`, or as `table.column, other` for several columns of one table.
    pub fields: &'static str,
    /// Why the data is stored (a service to the person, or a legal duty), for `docs/reference/retention.md`.
    pub purpose: &'static str,
    pub until: RetentionPeriod,
    pub erasure: ErasurePolicy,
    pub sight: MyDataPageVisibility,
    /// Whether the access log covers these rows.
    pub opened: bool,
}

impl PersonalDataColumns {
    /// Describes a group of personal data columns with the strictest settings: erased on request, and each row visible
    /// only to sign-in methods older than that row.
    pub const fn new(
        holding: PersonalDataKind,
        fields: &'static str,
        until: RetentionPeriod,
        purpose: &'static str,
    ) -> Self {
        Self {
            holding,
            fields,
            purpose,
            until,
            erasure: ErasurePolicy::OnRequest,
            sight: MyDataPageVisibility::OlderSignIn,
            opened: false,
        }
    }

    /// Declares columns that hold the staff accounts responsible for a row. Nobody can list rows by officer.
    pub const fn for_staff_accounts(fields: &'static str, purpose: &'static str) -> Self {
        Self::new(PersonalDataKind::Office, fields, RetentionPeriod::Row, purpose).shown_as_description_only()
    }

    /// Declares columns that hold names typed into minutes or a public document.
    pub const fn for_names_in_public_documents(fields: &'static str, purpose: &'static str) -> Self {
        Self::new(PersonalDataKind::Minutes, fields, RetentionPeriod::Files, purpose).shown_as_description_only()
    }

    pub const fn with_erasure_policy(self, erasure: ErasurePolicy) -> Self {
        Self { erasure, ..self }
    }

    pub const fn visible_to_any_sign_in(self) -> Self {
        Self { sight: MyDataPageVisibility::AnySignIn, ..self }
    }

    /// Shows only a general description instead of rows. The rows are not erased, unless `with_erasure_policy` follows.
    pub const fn shown_as_description_only(self) -> Self {
        Self { sight: MyDataPageVisibility::Described, erasure: ErasurePolicy::Stays, ..self }
    }

    pub const fn with_access_log(self) -> Self {
        Self { opened: true, ..self }
    }
}
