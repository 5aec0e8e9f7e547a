//! In which fields a person stands, why, and until when. "My data", its export, erasure, openings and `docs/retention.md` follow from it.
//!
//! The list describes fields, never people. The store asks each table when a person wants to know (docs/decisions/0180-persons.md).

mod holding;
mod nobody;
mod private;

pub use holding::{Holding, Until};
pub use private::private;

/// Every kept noun says where it names a person. A noun that names nobody stands in `nobody.rs`.
pub trait Persons {
    /// One mention for each kind of personal data in its rows.
    fn persons() -> Vec<Mention>;
}

/// The effect of an erasure on a mention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Erasure {
    /// The person leaves the fields on request.
    OnRequest,
    /// The person leaves the fields together with the name: on request, or after leaving the roll.
    WithName,
    /// The rows go when the account is closed.
    WithAccount,
    /// Name, label or number go. The bare id stays, because other rows point to it.
    Emptied,
    /// The fields stay until their time is up.
    Stays,
}

/// How "my data" shows a mention. A helper sees none of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sight {
    /// Row by row, but only to a sign-in that is older than the row. Staff can issue a newer one to themselves.
    OlderSignIn,
    /// Row by row, to every sign-in of the person.
    AnySignIn,
    /// As one sentence that is the same for everybody. No row is looked up.
    Described,
}

/// Fields in which a person stands for one purpose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mention {
    pub holding: Holding,
    /// `table.column`, or `table.column, other` for several of one table.
    pub fields: &'static str,
    /// For `docs/retention.md`: a service to the person, or a legal duty.
    pub purpose: &'static str,
    pub until: Until,
    pub erasure: Erasure,
    pub sight: Sight,
    /// Whether the log of openings names these rows.
    pub opened: bool,
}

impl Mention {
    /// A mention with the strictest settings: it is erased on request, and only an older sign-in sees it.
    pub const fn new(holding: Holding, fields: &'static str, until: Until, purpose: &'static str) -> Self {
        Self { holding, fields, purpose, until, erasure: Erasure::OnRequest, sight: Sight::OlderSignIn, opened: false }
    }

    /// Accounts of staff who answer for a row. Nobody gets a list by officer.
    pub const fn office(fields: &'static str, purpose: &'static str) -> Self {
        Self::new(Holding::Office, fields, Until::Row, purpose).described()
    }

    /// Names typed into minutes or a public paper.
    pub const fn minutes(fields: &'static str, purpose: &'static str) -> Self {
        Self::new(Holding::Minutes, fields, Until::Files, purpose).described()
    }

    /// With another effect of an erasure.
    pub const fn erasure(self, erasure: Erasure) -> Self {
        Self { erasure, ..self }
    }

    /// With [`Sight::AnySignIn`].
    pub const fn any_sign_in(self) -> Self {
        Self { sight: Sight::AnySignIn, ..self }
    }

    /// With [`Sight::Described`]. Its rows stay, unless [`Mention::erasure`] follows.
    pub const fn described(self) -> Self {
        Self { sight: Sight::Described, erasure: Erasure::Stays, ..self }
    }

    /// The log of openings names these rows.
    pub const fn opened(self) -> Self {
        Self { opened: true, ..self }
    }
}
