//! SQL, migrations, jobs, search index and files. This crate loads and saves whole entities; the rules are in `civic`.
//! The drivers and their threads are in `db`.
//!
//! A transaction is one closure that runs on a connection thread (`Db::read`, `Db::write`). It belongs to one county,
//! whose id is bound as `$1` of every statement; the closure's own arguments begin at `$2`. A write goes through a
//! `UnitOfWork`, which writes the audit entries. `UnauditedWriteReason` is the closed list of writes without an entry.
//!
//! Every statement is one literal inside `sql!`, runs unchanged on both engines and says `county_id = $1`. To add an
//! entity, follow `docs/developing/adding-a-noun.md`.

pub mod agenda;
pub mod attic;
pub mod backup;
pub mod build;
pub mod cash;
pub mod cipher;
pub mod copy;
pub mod custody;
mod database;
pub mod decide;
pub mod effect;
pub mod encrypted;
pub mod entity;
pub mod evaluate;
pub mod files;
pub mod form_key;
mod ground;
pub mod health;
pub mod intake;
pub mod jobs;
pub mod lifecycle;
pub mod limit;
mod list_count;
pub mod manage;
pub mod map;
pub mod messages;
pub mod metrics;
pub mod migrate;
pub mod moderation;
pub mod operating;
pub mod overview;
pub mod people;
pub mod persons;
pub mod pile;
pub mod programme;
mod public;
pub mod record;
pub mod references;
pub mod restore;
pub mod retirement;
pub mod revision;
pub mod revocation;
mod row;
pub mod rules;
pub mod search;
pub mod send_failure;
pub mod serial;
pub mod share;
mod sizes;
pub mod stage;
pub mod step;
mod tx;
mod unit_of_work;
pub mod upload_choice;
pub mod wait;
mod write_context;

pub use database::{Db, refresh_planner_statistics};
pub use db::{
    ClusterNode, DataVersion, DbOptions, Engine, Error, NodeAccess, ReceivedWakeUpHints, Value, WakeUpHintListener,
    WorkerSignal, about, share_read_transaction,
};
pub use entity::{Entity, EntityKey};
pub use row::{Column, FromRow, RowReader, RowWithExtraColumn};
pub use tx::{Tx, UnauditedWriteReason, WriteOutcome};
pub use unit_of_work::UnitOfWork;
pub use write_context::WriteContext;

/// The result type of this crate.
pub type Result<T> = std::result::Result<T, Error>;

/// Marks an SQL statement, so that the test that checks every statement finds it.
///
/// `sql!("..")` expands to the literal itself. In `sql!(Honour, "SELECT {h} FROM honour h ..")`, `{}` is replaced at
/// compile time with that `Entity`'s columns, and `{h}` with the columns prefixed by the alias.
#[macro_export]
macro_rules! sql {
    ($text:literal) => {
        $text
    };
    ($noun:ty, $text:literal) => {{
        use $crate::entity::text::{ConstString, expand_column_placeholders};
        const TEXT: &ConstString<{ expand_column_placeholders::<$noun, 0>($text).len }> =
            &expand_column_placeholders::<$noun, _>($text);
        const { TEXT.as_str() }
    }};
}

/// Builds a statement's arguments from `$2` on (`$1` is always the county): `args![id, name.as_str(), None::<i64>]`.
#[macro_export]
macro_rules! args {
    ($($value:expr),* $(,)?) => { &[$($crate::Value::from($value)),*] };
}

/// The arguments of an `IN` list of fixed length. Spare places repeat the last id, because with `NULL` in them PostgreSQL
/// finds its kept plan too costly, and plans the statement anew for every run.
fn pad_id_list<const N: usize>(ids: &[impl Copy + Into<Value>]) -> [Value; N] {
    std::array::from_fn(|at| ids.get(at).or(ids.last()).copied().into())
}
