//! Idempotency keys (form keys): every write request carries one, so that a double click, a lost response or a failover
//! has a single effect.

use crate::{Result, Tx, args, sql};
use civic::time::Timestamp;
use uuid::Uuid;

/// The result of looking up an idempotency key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IdempotencyKeyStatus {
    /// The key is new: proceed, and `insert` the response in the same transaction.
    Fresh,
    /// The same content was already processed under this key: repeat the first response.
    Same(String),
    /// The key was used with other content: show what was saved, and keep the new input visible to the user.
    Other(String),
}

/// Looks up a key. `owner` identifies the account or the anonymous visitor, so that nobody can guess another's key.
pub fn get_idempotency_key_status(
    tx: &mut Tx<'_>,
    owner: &str,
    form: Uuid,
    digest: [u8; 32],
) -> Result<IdempotencyKeyStatus> {
    let row: Option<(Vec<u8>, String)> = tx.fetch_optional(
        sql!("SELECT digest, answer FROM form_key WHERE county_id = $1 AND owner = $2 AND form = $3"),
        args![owner, form],
    )?;
    Ok(match row {
        None => IdempotencyKeyStatus::Fresh,
        Some((known, answer)) if known == digest => IdempotencyKeyStatus::Same(answer),
        Some((_, answer)) => IdempotencyKeyStatus::Other(answer),
    })
}

/// Finds the response to a form submitted under this key, whatever its content.
pub fn find_stored_response(tx: &mut Tx<'_>, owner: &str, form: Uuid) -> Result<Option<String>> {
    Ok(match get_idempotency_key_status(tx, owner, form, [0; 32])? {
        IdempotencyKeyStatus::Fresh => None,
        IdempotencyKeyStatus::Same(answer) | IdempotencyKeyStatus::Other(answer) => Some(answer),
    })
}

/// Stores the response to a form. The row keeps only the day: exact times would be a log of its owner's visits.
pub fn insert_response(
    tx: &mut Tx<'_>,
    owner: &str,
    form: Uuid,
    digest: [u8; 32],
    answer: &str,
    now: Timestamp,
) -> Result<()> {
    tx.execute(
        sql!("INSERT INTO form_key (county_id, owner, form, digest, answer, at) VALUES ($1, $2, $3, $4, $5, $6)"),
        args![owner, form, digest, answer, now.floor_to_day()],
    )?;
    Ok(())
}

/// The placeholder in the owner column of the rows that detect a text sent twice (`find_response_to_duplicate_text`). Such a row is
/// found by a value derived from the text and the sender's cookie.
const DUPLICATE_TEXT_PLACEHOLDER_OWNER: &str = "told";

/// Finds the response to the same text sent after `since` from the same session in another form (the user went back and
/// resubmitted).
pub fn find_response_to_duplicate_text(
    tx: &mut Tx<'_>,
    mark: Uuid,
    digest: [u8; 32],
    since: Timestamp,
) -> Result<Option<String>> {
    let row: Option<(String,)> = tx.fetch_optional(
        sql!(
            "SELECT answer FROM form_key WHERE county_id = $1 AND owner = $2 AND form = $3 AND digest = $4 AND at > $5"
        ),
        args![DUPLICATE_TEXT_PLACEHOLDER_OWNER, mark, digest, since],
    )?;
    Ok(row.map(|(answer,)| answer))
}

/// Stores the response to a submitted text, for short-term duplicate detection. The same text sent later counts as new.
pub fn upsert_response_to_sent_text(
    tx: &mut Tx<'_>,
    mark: Uuid,
    digest: [u8; 32],
    answer: &str,
    now: Timestamp,
) -> Result<()> {
    tx.note_text_mark(mark);
    tx.execute_deferred(
        sql!(
            "INSERT INTO form_key (county_id, owner, form, digest, answer, at) VALUES ($1, $2, $3, $4, $5, $6)
             ON CONFLICT (county_id, owner, form) DO UPDATE SET digest = $4, answer = $5, at = $6"
        ),
        args![DUPLICATE_TEXT_PLACEHOLDER_OWNER, mark, digest, answer, now],
    )?;
    Ok(())
}

pub(crate) fn delete_sent_text(tx: &mut Tx<'_>, mark: Uuid) -> Result<()> {
    tx.execute_deferred(
        sql!("DELETE FROM form_key WHERE county_id = $1 AND owner = $2 AND form = $3"),
        args![DUPLICATE_TEXT_PLACEHOLDER_OWNER, mark],
    )
}

/// Deletes up to `rows_max` sent-text rows older than `before`.
pub fn delete_old_sent_texts(tx: &mut Tx<'_>, before: Timestamp, rows_max: u32) -> Result<u64> {
    // SQLite looks up a pair by its key only if the list itself has no LIMIT.
    tx.execute(
        sql!(
            "DELETE FROM form_key WHERE county_id = $1 AND (owner, form) IN
             (SELECT owner, form FROM
              (SELECT owner, form FROM form_key WHERE county_id = $1 AND at < $2 AND owner = $4 ORDER BY at LIMIT $3) oldest)"
        ),
        args![before, rows_max, DUPLICATE_TEXT_PLACEHOLDER_OWNER],
    )
}

/// Deletes up to `rows_max` keys older than `before`.
pub fn delete_old_idempotency_keys(tx: &mut Tx<'_>, before: Timestamp, rows_max: u32) -> Result<u64> {
    tx.execute(
        sql!(
            "DELETE FROM form_key WHERE county_id = $1 AND (owner, form) IN
             (SELECT owner, form FROM
              (SELECT owner, form FROM form_key WHERE county_id = $1 AND at < $2 ORDER BY at LIMIT $3) oldest)"
        ),
        args![before, rows_max],
    )
}
