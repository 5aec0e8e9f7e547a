//! What a person said about the columns and words of a file, kept for the next file with the same header.

use crate::{Result, Tx, args, sql};
use std::collections::BTreeMap;

pub fn find_answers(tx: &mut Tx<'_>, digest: [u8; 32]) -> Result<BTreeMap<String, String>> {
    let row: Option<(String,)> = tx.fetch_optional(
        sql!("SELECT answers FROM upload_choice WHERE county_id = $1 AND digest = $2 LIMIT 1"),
        args![digest],
    )?;
    Ok(row.and_then(|(json,)| serde_json::from_str(&json).ok()).unwrap_or_default())
}

pub fn save_answers(tx: &mut Tx<'_>, digest: [u8; 32], answers: &BTreeMap<String, String>) -> Result<()> {
    tx.execute_one(
        sql!(
            "INSERT INTO upload_choice (county_id, digest, answers) VALUES ($1, $2, $3)
             ON CONFLICT (county_id, digest) DO UPDATE SET answers = excluded.answers"
        ),
        args![digest, serde_json::json!(answers).to_string()],
    )
}

/// Call it in the transaction of the import. Taking that step back forgets everything about this kind of file.
pub fn save_with_import(tx: &mut Tx<'_>, digest: [u8; 32], answers: &BTreeMap<String, String>) -> Result<()> {
    tx.note_upload_kind(digest);
    if answers.is_empty() { delete_answers(tx, digest) } else { save_answers(tx, digest, answers) }
}

pub(crate) fn delete_answers(tx: &mut Tx<'_>, digest: [u8; 32]) -> Result<()> {
    tx.execute(sql!("DELETE FROM upload_choice WHERE county_id = $1 AND digest = $2"), args![digest]).map(drop)
}
