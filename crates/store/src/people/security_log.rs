//! The security log of staff sign-ins. No page shows or counts it (limit AF1).

use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::people::opening::ACCESS_LOG_RETENTION_DAYS;
use civic::time::Timestamp;
use uuid::Uuid;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SignInResult {
    SignedIn,
    WrongPassword,
    WrongFactor,
    LockedOut,
    OtherNetwork,
    PasswordSet,
    OwnPhoneEnded,
}

impl SignInResult {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::SignedIn => "signed_in",
            Self::WrongPassword => "wrong_password",
            Self::WrongFactor => "wrong_factor",
            Self::LockedOut => "locked_out",
            Self::OtherNetwork => "other_network",
            Self::PasswordSet => "password_set",
            Self::OwnPhoneEnded => "own_phone_ended",
        }
    }
}

#[derive(Clone, Debug)]
pub struct SecurityEvent {
    pub at: Timestamp,
    pub id: Uuid,
    pub login: String,
    pub address: String,
    pub result: String,
}

impl FromRow for SecurityEvent {
    const TABLE: &'static str = "security_event";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { at: row.get()?, id: row.get()?, login: row.get()?, address: row.get()?, result: row.get()? })
    }
}

pub fn insert(tx: &mut Tx<'_>, event: &SecurityEvent) -> Result<()> {
    tx.execute_deferred(
        sql!(
            "INSERT INTO security_event (county_id, at, id, login, address, kind) VALUES ($1, $2, $3, $4, $5, $6)
            ON CONFLICT (county_id, at, id) DO NOTHING"
        ),
        args![event.at, event.id, &event.login, &event.address, &event.result],
    )
}

/// Passes the whole log to `take`, a page at a time and the oldest first.
pub fn read_pages<E: From<crate::Error>>(
    db: &crate::Db,
    county: civic::id::CountyId,
    mut take: impl FnMut(Vec<SecurityEvent>) -> std::result::Result<(), E>,
) -> std::result::Result<(), E> {
    let mut next = Some((Timestamp::from_millis(0), Uuid::nil()));

    while let Some((at, id)) = next {
        let page: Vec<SecurityEvent> = db.read_blocking(county, move |tx| {
            tx.fetch_all(
                sql!("SELECT at, id, login, address, kind FROM security_event WHERE county_id = $1 AND (at, id) > ($2, $3) ORDER BY at, id LIMIT 1000"),
                args![at, id],
            )
        })?;
        next = page.last().map(|last| (last.at, last.id));
        take(page)?;
    }
    Ok(())
}

pub fn delete_expired(tx: &mut Tx<'_>, now: Timestamp) -> Result<u64> {
    let before = now.plus_seconds(-86_400 * i64::from(ACCESS_LOG_RETENTION_DAYS));
    tx.execute(sql!("DELETE FROM security_event WHERE county_id = $1 AND at < $2"), args![before])
}
