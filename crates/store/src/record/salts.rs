//! The salts of audit log entries: one row per salt for a live entry, and packed into one column in the archive.

use crate::{Error, Result, Tx, args, sql};
use civic::id::EntryId;
use civic::people::sign_in::{CodeHashingKey, hmac_length_prefixed_parts};
use civic::record::EntityKind;
use civic::token::StrEnum;
use uuid::Uuid;

/// The salts of one entry by field.
pub type EntrySalts = Vec<(String, [u8; 16])>;

/// The field name under which the salt for the acting account's hash is stored. It belongs to no text field.
pub(super) const ACTOR_SALT_FIELD: &str = "actor";

/// The entities whose entries hold digests of slip codes or private numbers. With its salt, such a short value is found by
/// trying all, so the salt is stored under a mask.
pub(crate) const MASKED_NOUNS: [EntityKind; 7] = [
    EntityKind::Need,
    EntityKind::Question,
    EntityKind::Inspection,
    EntityKind::Removal,
    EntityKind::FollowUp,
    EntityKind::Account,
    EntityKind::DutyPhone,
];
/// Ends the field name of a masked salt.
const MASK_SUFFIX: char = '*';

/// Its own inverse. Each mask is used for one random salt, and the attic has room for exactly 16 bytes.
fn apply_mask(key: &CodeHashingKey, entry: EntryId, field: &str, mut salt: [u8; 16]) -> [u8; 16] {
    let mask = hmac_length_prefixed_parts(key, "wugong.salt-mask.1", &[entry.uuid().as_bytes(), field.as_bytes()]);
    salt.iter_mut().zip(mask).for_each(|(byte, mask)| *byte ^= mask);
    salt
}

/// The field name and the salt as they are stored.
pub(super) fn mask_salt(
    tx: &Tx<'_>,
    noun: EntityKind,
    entry: EntryId,
    field: &str,
    salt: [u8; 16],
) -> (String, [u8; 16]) {
    match &tx.key {
        Some(key) if matches!(field, "code" | "phone") && MASKED_NOUNS.contains(&noun) => {
            (format!("{field}{MASK_SUFFIX}"), apply_mask(key, entry, field, salt))
        }
        _ => (field.to_owned(), salt),
    }
}

pub(super) fn unmask_salts(tx: &Tx<'_>, entry: EntryId, mut salts: EntrySalts) -> Result<EntrySalts> {
    for (field, salt) in salts.iter_mut().filter(|(field, _)| field.ends_with(MASK_SUFFIX)) {
        field.pop();
        *salt = apply_mask(tx.key.as_ref().ok_or_else(crate::encrypted::missing_secret_error)?, entry, field, *salt);
    }
    Ok(salts)
}

/// Masks the salts of a page of entities, from the id `from` on. Returns the last id, and whether anything changed.
pub(crate) fn mask_older_salts(tx: &mut Tx<'_>, noun: EntityKind, from: Uuid) -> Result<(Uuid, bool)> {
    type PackedSalts = Option<Vec<u8>>;
    let page: Vec<(Uuid, EntryId, Option<i64>, PackedSalts)> = tx.fetch_all(
        sql!(
            "SELECT noun_id, id, seq, NULL FROM (
                 SELECT noun_id, id, seq FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id >= $3 ORDER BY noun_id LIMIT 5000) h
             UNION ALL SELECT noun_id, id, seq, salts FROM (
                 SELECT noun_id, id, seq, salts FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id >= $3 ORDER BY noun_id LIMIT 5000) a
             ORDER BY noun_id LIMIT 5000"
        ),
        args![noun.as_str(), from],
    )?;
    let (mut last, mut has_changed) = (from, false);
    for (id, entry, seq, packed) in page {
        last = id;
        let salts = packed
            .as_ref()
            .map_or_else(|| load_unarchived_salts(tx, entry), |packed| Ok(unpack_salts(packed).unwrap_or_default()))?;
        let (mut repacked, mut is_masked) = (Vec::new(), false);
        for (field, salt) in salts {
            let (name, masked) = mask_salt(tx, noun, entry, &field, salt);
            pack_salt(&mut repacked, &name, &masked);
            is_masked |= name != field;
            if name != field && packed.is_none() {
                tx.execute_one(
                    sql!("UPDATE entry_salt SET field = $4, salt = $5 WHERE county_id = $1 AND entry_id = $2 AND field = $3"),
                    args![entry, field, name, masked],
                )?;
            }
        }
        if is_masked && packed.is_some() {
            tx.execute_one(
                sql!("UPDATE attic_entry SET salts = $3 WHERE county_id = $1 AND seq = $2"),
                args![seq, repacked],
            )?;
        }
        has_changed |= is_masked;
    }
    Ok((last, has_changed))
}

/// Appends one salt: the field, a zero byte, the salt.
pub(crate) fn pack_salt(packed: &mut Vec<u8>, field: &str, salt: &[u8; 16]) {
    packed.extend_from_slice(field.as_bytes());
    packed.push(0);
    packed.extend_from_slice(salt);
}

/// Inverse of `pack_salt`. Returns `None` for invalid bytes.
pub(super) fn unpack_salts(mut packed: &[u8]) -> Option<EntrySalts> {
    let mut salts = EntrySalts::new();
    while !packed.is_empty() {
        let (field, rest) = packed.split_at(packed.iter().position(|byte| *byte == 0)?);
        let (salt, rest) = rest.get(1..)?.split_first_chunk::<16>()?;
        salts.push((std::str::from_utf8(field).ok()?.to_owned(), *salt));
        packed = rest;
    }
    Some(salts)
}

/// Loads the salts of an entry that is not archived.
pub(super) fn load_unarchived_salts(tx: &mut Tx<'_>, entry: EntryId) -> Result<EntrySalts> {
    let rows: Vec<(String, Vec<u8>)> = tx.fetch_all(
        sql!("SELECT field, salt FROM entry_salt WHERE county_id = $1 AND entry_id = $2 ORDER BY field LIMIT 100"),
        args![entry],
    )?;
    let corrupt = || Error::Corrupt { table: "entry_salt", column: "salt".to_owned(), id: entry.to_string() };
    rows.into_iter().map(|(field, salt)| Ok((field, <[u8; 16]>::try_from(salt).map_err(|_| corrupt())?))).collect()
}

/// Deletes the salts of all texts of an entity, so that its digests reveal nothing, and returns their number. The
/// caller deletes the texts and logs the erasure.
pub fn erase_salts(tx: &mut Tx<'_>, noun: EntityKind, noun_id: Uuid) -> Result<u64> {
    let hot = tx.execute(
        sql!(
            "DELETE FROM entry_salt WHERE county_id = $1 AND field <> 'actor' AND entry_id IN
             (SELECT id FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3) RETURNING entry_id"
        ),
        args![noun.as_str(), noun_id],
    )?;
    Ok(hot + erase_archived_salts(tx, noun, noun_id, |field| field != ACTOR_SALT_FIELD)?)
}

/// Like `erase_salts` for one field, such as a phone number that is not needed any more.
pub fn erase_field_salt(tx: &mut Tx<'_>, noun: EntityKind, noun_id: Uuid, field: &str) -> Result<u64> {
    let hot = tx.execute(
        sql!(
            "DELETE FROM entry_salt WHERE county_id = $1 AND field IN ($4, $5) AND entry_id IN
             (SELECT id FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3) RETURNING entry_id"
        ),
        args![noun.as_str(), noun_id, field, format!("{field}{MASK_SUFFIX}")],
    )?;
    Ok(hot + erase_archived_salts(tx, noun, noun_id, |known| known.trim_end_matches(MASK_SUFFIX) == field)?)
}

/// Repacks the salts of an entity's archived entries, without the fields for which `goes` is true.
fn erase_archived_salts(tx: &mut Tx<'_>, noun: EntityKind, noun_id: Uuid, goes: impl Fn(&str) -> bool) -> Result<u64> {
    const PAGE: u16 = 500;
    let (mut after, mut erased) = (i64::MIN, 0);
    loop {
        let page: Vec<(i64, i64, Vec<u8>)> = tx.fetch_all(
            sql!("SELECT turn, seq, salts FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND turn > $4 ORDER BY turn LIMIT $5"),
            args![noun.as_str(), noun_id, after, PAGE],
        )?;
        for (turn, seq, packed) in &page {
            after = *turn;
            let mut left = Vec::new();
            // If the packed bytes cannot be parsed, drop them all, because they may contain the salt to erase.
            for (field, salt) in unpack_salts(packed).unwrap_or_default() {
                if goes(&field) {
                    erased += 1;
                } else {
                    pack_salt(&mut left, &field, &salt);
                }
            }
            if left != *packed {
                tx.execute_one(
                    sql!("UPDATE attic_entry SET salts = $3 WHERE county_id = $1 AND seq = $2"),
                    args![*seq, left],
                )?;
            }
        }
        if page.len() < usize::from(PAGE) {
            return Ok(erased);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn packed_salts_are_read_as_written_and_a_cut_one_is_refused() {
        let salts = vec![("actor".to_owned(), [0; 16]), ("what".to_owned(), [7; 16])];
        let mut packed = Vec::new();
        for (field, salt) in &salts {
            pack_salt(&mut packed, field, salt);
        }
        assert_eq!(unpack_salts(&packed), Some(salts));
        assert_eq!(unpack_salts(&[]), Some(Vec::new()));
        assert_eq!((unpack_salts(&packed[..packed.len() - 1]), unpack_salts(b"what")), (None, None));
    }
}
