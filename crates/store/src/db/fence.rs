//! Refuses writes to a county that is paused, moved or closed. The driver checks the fence under the county's write lock.
//! The command that raises the fence takes the same lock. So a write either commits before that command, or is refused.

#![expect(clippy::disallowed_types, reason = "the driver asks outside of any unit of work")]

use crate::custody::State;
use crate::{Error, Result, sql};
use rusqlite::OptionalExtension;
use std::collections::HashMap;
use uuid::Uuid;

const STATE: &str = sql!("SELECT state FROM custody WHERE county_id = $1");

/// A word of a newer program counts as a fence.
fn stands(state: Option<String>) -> bool {
    state.is_some_and(|word| !matches!(State::parse(&word), Some(State::Open | State::Pausing)))
}

/// Whether the fence stands. A schema without the table has none.
pub(super) fn on_sqlite(conn: &rusqlite::Connection, county: Uuid) -> Result<bool> {
    let mut statement = match conn.prepare_cached(STATE) {
        Ok(statement) => statement,
        Err(error) if error.to_string().contains("no such table") => return Ok(false),
        Err(error) => return Err(Error::sqlite(&error)),
    };
    let state = statement.query_row([crate::Value::Id(county)], |row| row.get::<_, String>(0)).optional();
    state.map(stands).map_err(|error| Error::sqlite(&error))
}

/// As [`on_sqlite`]. Call it before the transaction begins, because a missing table would end one.
pub(super) fn on_postgres(
    client: &mut postgres::Client,
    statements: &mut HashMap<&'static str, postgres::Statement>,
    county: Uuid,
) -> std::result::Result<bool, postgres::Error> {
    let row = crate::tx::prepared(client, statements, STATE).and_then(|asked| client.query_opt(&asked, &[&county]));
    match row {
        Ok(row) => Ok(stands(row.map(|row| row.try_get::<_, String>(0)).transpose()?)),
        Err(error) if error.code().is_some_and(|state| state.code() == "42P01") => Ok(false),
        Err(error) => Err(error),
    }
}
