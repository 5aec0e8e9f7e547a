//! SQL, migrations, jobs, search index, files: loads and saves whole facts, never decides.
//!
//! A unit of work is one closure that runs whole on a connection thread ([`Db::read`], [`Db::write`]). It belongs to one
//! county, whose id is bound as `$1` of every statement; the closure's own arguments begin at `$2`. A write goes through a [`Deed`],
//! which makes the record entries. [`Quiet`] is the closed list of writes without an entry.
//!
//! Every statement is one literal inside `sql!`, runs unchanged on both engines and says `county_id = $1`. To add a noun, follow
//! `docs/adding-a-noun.md`.

pub mod agenda;
pub mod attic;
pub mod backup;
pub mod build;
pub mod cash;
pub mod custody;
mod db;
pub mod decide;
mod deed;
pub mod effect;
mod error;
pub mod evaluate;
pub mod files;
pub mod form_key;
pub mod jobs;
pub mod kept;
pub mod limit;
pub mod manage;
pub mod map;
pub mod messages;
pub mod metrics;
pub mod migrate;
mod occasion;
pub mod overview;
pub mod people;
pub mod persons;
pub mod pile;
pub mod programme;
mod public;
pub mod record;
pub mod retirement;
pub mod revision;
mod row;
pub mod rules;
pub mod search;
pub mod serial;
pub mod share;
mod sizes;
pub mod stage;
mod tx;
mod value;
pub mod wait;
pub mod wording;

pub use db::analysis::analyse;
pub use db::hints::{Bell, Heard, Listener};
pub use db::{Db, Engine, Options, Stamp, about, copy};
pub use deed::Deed;
pub use error::Error;
pub use kept::{Kept, Key};
pub use occasion::Occasion;
pub use row::{Beside, Column, FromRow, Reader};
pub use tx::{Done, Quiet, Tx};
pub use value::Value;

/// The result of everything in this room.
pub type Result<T> = std::result::Result<T, Error>;

/// Marks a statement, so that the test that reads every statement finds it.
///
/// `sql!("..")` is the literal itself. In `sql!(Honour, "SELECT {h} FROM honour h ..")` the compiler writes the columns of that [`Kept`] noun
/// in place of `{}`, or of `{h}` with an alias.
#[macro_export]
macro_rules! sql {
    ($text:literal) => {
        $text
    };
    ($noun:ty, $text:literal) => {{
        use $crate::kept::text::{Text, filled};
        const TEXT: &Text<{ filled::<$noun, 0>($text).len }> = &filled::<$noun, _>($text);
        const { TEXT.as_str() }
    }};
}

/// The arguments of a statement after the county: `args![id, name.as_str(), None::<i64>]`.
#[macro_export]
macro_rules! args {
    ($($value:expr),* $(,)?) => { &[$($crate::Value::from($value)),*] };
}
