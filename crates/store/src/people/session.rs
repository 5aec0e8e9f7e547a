//! Storage of sessions. The table holds only the hash of the token.

use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{AccountId, ResidentId};
use civic::people::sign_in::{Session, SessionLifetime};
use civic::time::Timestamp;
use civic::token::StrEnum;

impl FromRow for Session {
    const TABLE: &'static str = "session";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            hash: row.get_byte_array()?,
            account: row.get()?,
            resident: row.get()?,
            helping: row.get()?,
            lasting: row.get_enum()?,
            began: row.get()?,
            noted: row.get()?,
        })
    }
}

pub fn insert(tx: &mut Tx<'_>, session: &Session) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO session (county_id, hash, account_id, resident_id, helping_id, lasting, began_at, noted_at)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8)"
        ),
        args![
            session.hash,
            session.account,
            session.resident,
            session.helping,
            session.lasting.as_str(),
            session.began,
            session.noted
        ],
    )?;
    Ok(())
}

pub fn find_by_hash(tx: &mut Tx<'_>, hash: [u8; 32]) -> Result<Option<Session>> {
    tx.fetch_optional(
        sql!(
            "SELECT hash, account_id, resident_id, helping_id, lasting, began_at, noted_at FROM session
             WHERE county_id = $1 AND hash = $2"
        ),
        args![hash],
    )
}

pub fn update_last_use(tx: &mut Tx<'_>, session: &Session) -> Result<()> {
    tx.execute(
        sql!("UPDATE session SET noted_at = $3 WHERE county_id = $1 AND hash = $2"),
        args![session.hash, session.noted],
    )?;
    Ok(())
}

/// Sets the resident that the user acts as, and the resident being helped.
pub fn set_acting_resident(
    tx: &mut Tx<'_>,
    hash: [u8; 32],
    resident: Option<ResidentId>,
    helping: Option<ResidentId>,
) -> Result<()> {
    tx.execute_one(
        sql!("UPDATE session SET resident_id = $3, helping_id = $4 WHERE county_id = $1 AND hash = $2"),
        args![hash, resident, helping],
    )
}

/// Sets the resident on all of an account's sessions that lack one, once the village has identified the user.
pub fn set_resident_on_unlinked_sessions(tx: &mut Tx<'_>, account: AccountId, resident: ResidentId) -> Result<()> {
    tx.execute(
        sql!("UPDATE session SET resident_id = $3 WHERE county_id = $1 AND account_id = $2 AND resident_id IS NULL"),
        args![account, resident],
    )?;
    Ok(())
}

pub fn delete(tx: &mut Tx<'_>, hash: [u8; 32]) -> Result<()> {
    tx.execute(sql!("DELETE FROM session WHERE county_id = $1 AND hash = $2"), args![hash])?;
    Ok(())
}

/// Deletes all sessions of an account but `except`, as when it is closed or its password changes.
pub fn delete_by_account(tx: &mut Tx<'_>, account: AccountId, except: Option<[u8; 32]>) -> Result<u64> {
    // A thief with a stolen session could link their own WeChat account and sign in again.
    super::wechat_link::delete(tx, account)?;
    tx.execute(
        sql!("DELETE FROM session WHERE county_id = $1 AND account_id = $2 AND hash <> $3"),
        args![account, except.map(Vec::from).unwrap_or_default()],
    )
}

/// Ends the account's sign-ins that stay on a phone, also those that still open everything.
pub fn delete_on_own_phones(tx: &mut Tx<'_>, account: AccountId) -> Result<u64> {
    tx.execute(
        sql!("DELETE FROM session WHERE county_id = $1 AND account_id = $2 AND lasting = $3"),
        args![account, SessionLifetime::OwnPhone.as_str()],
    )
}

/// Makes a sign-in that would stay on a phone an ordinary short one.
pub fn shorten(tx: &mut Tx<'_>, hash: [u8; 32]) -> Result<()> {
    tx.execute(
        sql!("UPDATE session SET lasting = $3 WHERE county_id = $1 AND hash = $2 AND lasting = $4"),
        args![hash, SessionLifetime::Short.as_str(), SessionLifetime::OwnPhone.as_str()],
    )
    .map(drop)
}

/// Counts the phones on which the account is still signed in.
pub fn count_own_phones(tx: &mut Tx<'_>, account: AccountId, now: Timestamp) -> Result<i64> {
    let lasting = SessionLifetime::OwnPhone;
    tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM session WHERE county_id = $1 AND account_id = $2 AND lasting = $3 AND began_at > $4"
        ),
        args![account, lasting.as_str(), now.plus_seconds(-lasting.absolute_timeout_seconds())],
    )
}

pub fn delete_expired(tx: &mut Tx<'_>, now: Timestamp) -> Result<u64> {
    let mut gone = 0;
    for lasting in SessionLifetime::ALL {
        gone += tx.execute(
            sql!("DELETE FROM session WHERE county_id = $1 AND lasting = $2 AND (noted_at <= $3 OR began_at <= $4)"),
            args![
                lasting.as_str(),
                now.plus_seconds(-lasting.idle_timeout_seconds()),
                now.plus_seconds(-lasting.absolute_timeout_seconds())
            ],
        )?;
    }
    Ok(gone)
}
