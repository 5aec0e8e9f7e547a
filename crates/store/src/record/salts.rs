//! The salts of entries: one row each beside a hot entry, and packed into one column in the attic.

use crate::{Error, Result, Tx, args, sql};
use civic::id::EntryId;
use civic::record::Noun;
use civic::token::Token;
use uuid::Uuid;

/// The salts of one entry by field.
pub type Salts = Vec<(String, [u8; 16])>;

/// The field of the salt that hides who acted. It salts no text.
pub(super) const ACTOR: &str = "actor";

/// Appends one salt: the field, a zero byte, the salt.
pub(crate) fn pack(packed: &mut Vec<u8>, field: &str, salt: &[u8; 16]) {
    packed.extend_from_slice(field.as_bytes());
    packed.push(0);
    packed.extend_from_slice(salt);
}

/// Reads what [`pack`] wrote; `None` for other bytes.
pub(super) fn unpack(mut packed: &[u8]) -> Option<Salts> {
    let mut salts = Salts::new();
    while !packed.is_empty() {
        let (field, rest) = packed.split_at(packed.iter().position(|byte| *byte == 0)?);
        let (salt, rest) = rest.get(1..)?.split_first_chunk::<16>()?;
        salts.push((std::str::from_utf8(field).ok()?.to_owned(), *salt));
        packed = rest;
    }
    Some(salts)
}

/// The salts of an entry that is not in the attic.
pub(super) fn of_hot(tx: &mut Tx<'_>, entry: EntryId) -> Result<Salts> {
    let rows: Vec<(String, Vec<u8>)> = tx.all(
        sql!("SELECT field, salt FROM entry_salt WHERE county_id = $1 AND entry_id = $2 ORDER BY field LIMIT 100"),
        args![entry],
    )?;
    let corrupt = || Error::Corrupt { table: "entry_salt", column: "salt".to_owned(), id: entry.to_string() };
    rows.into_iter().map(|(field, salt)| Ok((field, <[u8; 16]>::try_from(salt).map_err(|_| corrupt())?))).collect()
}

/// Deletes the salts of every text of a noun, so that its digests say nothing any more, and answers their number.
/// The caller deletes the texts and writes the entry that says so.
pub fn erase_salts(tx: &mut Tx<'_>, noun: Noun, noun_id: Uuid) -> Result<u64> {
    let hot = tx.run(
        sql!(
            "DELETE FROM entry_salt WHERE county_id = $1 AND field <> 'actor' AND entry_id IN
             (SELECT id FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3)"
        ),
        args![noun.as_str(), noun_id],
    )?;
    Ok(hot + erase_packed(tx, noun, noun_id, |field| field != ACTOR)?)
}

/// As [`erase_salts`] for one field: a phone number that has done its service.
pub fn erase_salt(tx: &mut Tx<'_>, noun: Noun, noun_id: Uuid, field: &str) -> Result<u64> {
    let hot = tx.run(
        sql!(
            "DELETE FROM entry_salt WHERE county_id = $1 AND field = $4 AND entry_id IN
             (SELECT id FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3)"
        ),
        args![noun.as_str(), noun_id, field],
    )?;
    Ok(hot + erase_packed(tx, noun, noun_id, |known| known == field)?)
}

/// Packs the salts of a noun's entries in the attic anew, without those whose field `goes`.
fn erase_packed(tx: &mut Tx<'_>, noun: Noun, noun_id: Uuid, goes: impl Fn(&str) -> bool) -> Result<u64> {
    const PAGE: u16 = 500;
    let (mut after, mut erased) = (i64::MIN, 0);
    loop {
        let page: Vec<(i64, i64, Vec<u8>)> = tx.all(
            sql!("SELECT turn, seq, salts FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND turn > $4 ORDER BY turn LIMIT $5"),
            args![noun.as_str(), noun_id, after, PAGE],
        )?;
        for (turn, seq, packed) in &page {
            after = *turn;
            let mut left = Vec::new();
            // Bytes that cannot be read may hold the salt, so they all go.
            for (field, salt) in unpack(packed).unwrap_or_default() {
                if goes(&field) {
                    erased += 1;
                } else {
                    pack(&mut left, &field, &salt);
                }
            }
            if left != *packed {
                tx.change(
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
            pack(&mut packed, field, salt);
        }
        assert_eq!(unpack(&packed), Some(salts));
        assert_eq!(unpack(&[]), Some(Vec::new()));
        assert_eq!((unpack(&packed[..packed.len() - 1]), unpack(b"what")), (None, None));
    }
}
