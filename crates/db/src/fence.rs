//! The write fence: refuses writes to a county that is paused, moved or closed. The driver checks the fence under the
//! county's write lock, and the command that sets the fence takes the same lock. So a write either commits before that
//! command, or is refused.

#![expect(clippy::disallowed_types, reason = "the driver asks outside of any unit of work")]

use crate::custody::CountyHostingState;
use crate::{Error, Result};
use rusqlite::OptionalExtension;
use uuid::Uuid;

/// Marks a statement like `store::sql!`, so that the test that checks every statement finds it.
macro_rules! sql {
    ($text:literal) => {
        $text
    };
}
pub(crate) use sql;

pub(super) const COUNTY_HOSTING_STATE_SQL: &str = sql!("SELECT state FROM custody WHERE county_id = $1");

/// Whether this hosting state of a county blocks writes. An unknown state, written by a newer release, blocks them too.
pub(super) fn state_blocks_writes(state: Option<String>) -> bool {
    state.is_some_and(|word| {
        !matches!(CountyHostingState::parse(&word), Some(CountyHostingState::Open | CountyHostingState::Pausing))
    })
}

/// Whether writes to the county are blocked. They never are if the schema has no `custody` table.
pub(super) fn are_writes_blocked_on_sqlite(conn: &rusqlite::Connection, county: Uuid) -> Result<bool> {
    let mut statement = match conn.prepare_cached(COUNTY_HOSTING_STATE_SQL) {
        Ok(statement) => statement,
        Err(error) if error.to_string().contains("no such table") => return Ok(false),
        Err(error) => return Err(Error::from_sqlite(&error)),
    };
    let state = statement.query_row([crate::Value::Id(county)], |row| row.get::<_, String>(0)).optional();
    state.map(state_blocks_writes).map_err(|error| Error::from_sqlite(&error))
}
