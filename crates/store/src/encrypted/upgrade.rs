//! Encrypts what was stored in clear. SQL migrations cannot, because they have no secret.

use super::{Binding, check_secret, compute_key_check, find_key_check, is_encrypted};
use crate::record::salts::{MASKED_NOUNS, mask_older_salts};
use crate::{Db, Error, Result, Tx, UnauditedWriteReason, args, sql};
use civic::id::CountyId;
use uuid::Uuid;

struct PrivateColumn {
    table: &'static str,
    name: &'static str,
    binding: Binding,
    /// Selects ids and values from the id `$2` on. An id may repeat, so pages overlap.
    select: &'static str,
    update: &'static str,
}

macro_rules! private_columns {
    ($($table:literal $id:literal $column:literal $binding:ident $($only:literal)?;)*) => {
        [$(PrivateColumn {
            table: $table,
            name: $column,
            binding: Binding::$binding,
            select: concat!(
                "SELECT ", $id, ", ", $column, " FROM ", $table, " WHERE county_id = $1 AND ", $id, " >= $2 AND ", $column, " <> ''",
                $(" AND ", $only,)? " ORDER BY ", $id, " LIMIT 1000"
            ),
            update: concat!("UPDATE ", $table, " SET ", $column, " = $4 WHERE county_id = $1 AND ", $id, " = $2 AND ", $column, " = $3"),
        }),*]
    };
}

const PRIVATE_COLUMNS: &[PrivateColumn] = &private_columns! {
    "need" "id" "code" Table;
    "need" "id" "phone" Row;
    "need" "id" "what" Row;
    "need" "id" "spot" Row;
    "need" "id" "reply" Row "(desk <> 'village' OR sorting IN ('mediation', 'legal_channel'))";
    "need" "id" "reason" Row "(desk <> 'village' OR sorting IN ('mediation', 'legal_channel'))";
    "question" "id" "code" Table;
    "question" "id" "phone" Row;
    "inspection" "id" "code" Table;
    "removal" "id" "code" Table;
    "promise_doubt" "id" "code" Table;
    "follow_up" "id" "phone" Row;
    "account" "id" "phone" Table;
    "duty_phone" "id" "phone" Table;
    "digest_phone" "account_id" "phone" Table;
    "subscription" "household_id" "phone" Table;
    "matter_follower" "account_id" "phone" Table;
    "job" "id" "payload" Row "kind = 'message.send' AND state = 'waiting'";
};

/// Returns the last id of the page, and whether anything changed.
fn encrypt_page(tx: &mut Tx<'_>, column: &PrivateColumn, from: Uuid) -> Result<(Uuid, bool)> {
    let (mut last, mut has_changed) = (from, false);
    for (id, stored) in tx.fetch_all::<(Uuid, String)>(column.select, args![from])? {
        let row = (column.binding == Binding::Row).then_some(id);
        last = id;
        if is_encrypted(&stored) {
            // Two secrets must never share a county.
            tx.decrypt(column.table, row, stored).map_err(|_| super::missing_secret_error())?;
        } else {
            let encrypted = tx.encrypt(column.table, row, &stored)?;
            has_changed |= tx.execute(column.update, args![id, stored, encrypted])? > 0;
        }
    }
    Ok((last, has_changed))
}

fn write_in_pages(
    db: &Db,
    county: CountyId,
    page: impl Fn(&mut Tx<'_>, Uuid) -> Result<(Uuid, bool)> + Copy + Send + 'static,
) -> Result<bool> {
    let (mut from, mut has_changed) = (Uuid::nil(), false);
    loop {
        let (last, changed) = db.write_blocking(county, move |tx| {
            page(tx, from).map(|done| tx.commit_unaudited(UnauditedWriteReason::Encryption, done))
        })?;
        has_changed |= changed;
        if std::mem::replace(&mut from, last) == last {
            return Ok(has_changed);
        }
    }
}

/// Returns whether anything was in clear. Does nothing for a county that is done, or without a secret. An interrupted run can be repeated.
pub fn encrypt_older_rows(db: &Db, county: CountyId) -> Result<bool> {
    let db = &db.to_operator_handle();
    let due = db.read_blocking(county, |tx| {
        check_secret(tx)?;
        Ok::<_, Error>(if find_key_check(tx)?.is_some() { None } else { tx.key.as_ref().map(compute_key_check) })
    })?;
    let Some(check) = due else { return Ok(false) };
    let mut has_changed = false;
    for column in PRIVATE_COLUMNS {
        has_changed |= write_in_pages(db, county, move |tx, from| encrypt_page(tx, column, from))?;
    }
    for noun in MASKED_NOUNS {
        has_changed |= write_in_pages(db, county, move |tx, after| mask_older_salts(tx, noun, after))?;
    }
    db.write_blocking(county, move |tx| {
        // A sign-in code lasts minutes. Its number is in clear if it is short.
        tx.execute(sql!("DELETE FROM phone_code WHERE county_id = $1 AND LENGTH(phone) < 30"), &[])?;
        tx.execute(
            sql!("INSERT INTO key_check (county_id, digest) VALUES ($1, $2) ON CONFLICT (county_id) DO NOTHING"),
            args![check],
        )?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Encryption, ()))
    })?;
    Ok(has_changed)
}

/// Rewrites the files that still hold the values in clear. It locks the tables, so it belongs to an upgrade or a restore.
pub fn purge_clear_values(db: &Db) -> Result<()> {
    if db.engine() == crate::Engine::Sqlite {
        return db.vacuum_sqlite_file().map(drop);
    }
    let others = [["phone_code", "phone", "TEXT"], ["entry_salt", "salt", "BYTEA"], ["attic_entry", "salts", "BYTEA"]];
    db::purge_old_values(
        db.url(),
        &PRIVATE_COLUMNS.iter().map(|one| [one.table, one.name, "TEXT"]).chain(others).collect::<Vec<_>>(),
    )
}
