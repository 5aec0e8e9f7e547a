//! Private columns are encrypted under the county's key, so a dump or a standby reveals none of them (decision 0535).
//!
//! The nonce is a keyed digest of the text and its place. A column that is searched leaves the row out of that place, so
//! equal texts give equal values there, and its index keeps working.

mod upgrade;

use crate::cipher::{StoredSecretCipher, county_key};
use crate::{Error, Result, Tx, sql};
use civic::id::CountyId;
use civic::people::sign_in::{CodeHashingKey, hmac_length_prefixed_parts};
use std::collections::HashMap;
use std::sync::{PoisonError, RwLock};
pub use upgrade::{encrypt_older_rows, purge_clear_values};
use uuid::Uuid;

/// Begins every encrypted value. No form accepts this character, and the check of public texts joins columns with another.
const MARK: char = '\u{2}';
const ERROR_CODE: &str = "secret";

/// What an encrypted value is bound to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Binding {
    Row,
    /// For columns that are searched, or that have no row id beside them.
    Table,
}

/// The installation's secret, and the keys that were derived from it.
#[derive(Default)]
pub(crate) struct CountyKeys(RwLock<(Option<Key>, HashMap<CountyId, Key>)>);
type Key = [u8; 32];

impl CountyKeys {
    pub(crate) fn set_secret(&self, secret: [u8; 32]) {
        let mut keys = self.0.write().unwrap_or_else(PoisonError::into_inner);
        if keys.0 != Some(secret) {
            *keys = (Some(secret), HashMap::new());
        }
    }

    fn has_any_key(&self) -> bool {
        !self.0.read().unwrap_or_else(PoisonError::into_inner).1.is_empty()
    }

    /// `None` without a secret, or with one that does not fit. A county's key never changes, so it is read once.
    pub(crate) fn load(&self, tx: &mut Tx<'_>) -> Result<Option<CodeHashingKey>> {
        let county = tx.county();
        let secret = match &*self.0.read().unwrap_or_else(PoisonError::into_inner) {
            (None, _) => return Ok(None),
            (Some(secret), known) => match known.get(&county) {
                Some(key) => return Ok(Some(CodeHashingKey(*key))),
                None => *secret,
            },
        };
        let key = county_key(&secret, county, crate::custody::get_hosting_status(tx)?.wrapped_key);
        match find_key_check(tx)? {
            Some(check) if check != compute_key_check(&key) => return Ok(None),
            // A county that is not here yet may bring a key of its own.
            None if crate::people::county::get_current(tx).is_err() => {}
            _ => drop(self.0.write().unwrap_or_else(PoisonError::into_inner).1.insert(county, key.0)),
        }
        Ok(Some(key))
    }
}

fn compute_key_check(key: &CodeHashingKey) -> [u8; 32] {
    hmac_length_prefixed_parts(key, "wugong.key-check.1", &[])
}

fn find_key_check(tx: &mut Tx<'_>) -> Result<Option<Vec<u8>>> {
    let row: Option<(Vec<u8>,)> = tx.fetch_optional(sql!("SELECT digest FROM key_check WHERE county_id = $1"), &[])?;
    Ok(row.map(|(digest,)| digest))
}

/// Fails if the county is encrypted under another secret than this process has.
pub fn check_secret(tx: &mut Tx<'_>) -> Result<()> {
    if tx.key.is_none() && find_key_check(tx)?.is_some() { Err(missing_secret_error()) } else { Ok(()) }
}

/// Whether a county refuses this process's secret and none accepts it. A server can start so while all counties' nodes are away.
///
/// Once a county has accepted the secret, this asks no node.
pub async fn is_secret_wrong(db: &crate::Db, counties: &[CountyId]) -> bool {
    if db.1.has_any_key() {
        return false;
    }
    let mut is_refused = false;
    for county in counties {
        match db.read(*county, check_secret).await {
            Ok(()) => return false,
            Err(error) => is_refused |= is_missing_secret(&error),
        }
    }
    is_refused
}

pub const SECRET_ADVICE: &str =
    "Name the servers' secret with --secret-file; if it is lost, a backup holds it as the part `beside/secret`";

pub(crate) fn missing_secret_error() -> Error {
    let message = format!("private columns are encrypted, and the secret is missing or does not fit. {SECRET_ADVICE}");
    Error::Engine { code: ERROR_CODE.to_owned(), message }
}

pub fn is_missing_secret(error: &Error) -> bool {
    matches!(error, Error::Engine { code, .. } if code == ERROR_CODE)
}

pub(crate) fn is_encrypted(stored: &str) -> bool {
    stored.starts_with(MARK)
}

fn format_address(table: &str, row: Option<Uuid>) -> String {
    format!("{table} {}", row.unwrap_or_default())
}

impl Tx<'_> {
    /// The value to store or to search for. Until a county has met its secret, that is the text itself.
    pub fn encrypt(&mut self, table: &str, row: Option<Uuid>, text: &str) -> Result<String> {
        let Some(key) = &self.key else { return check_secret(self).map(|()| text.to_owned()) };
        let address = format_address(table, row);
        let digest = hmac_length_prefixed_parts(key, "wugong.column-nonce.1", &[address.as_bytes(), text.as_bytes()]);
        let encrypt =
            |nonce: &[u8; 12]| StoredSecretCipher::PRIVATE_COLUMN.encrypt_with_nonce(key, &address, text, *nonce);
        Ok(format!("{MARK}{}", digest.first_chunk().and_then(encrypt).ok_or_else(missing_secret_error)?))
    }

    pub fn decrypt(&self, table: &'static str, row: Option<Uuid>, stored: String) -> Result<String> {
        decrypt(self.key.as_ref(), table, row, stored)
    }
}

pub(crate) fn decrypt(
    key: Option<&CodeHashingKey>,
    table: &'static str,
    row: Option<Uuid>,
    stored: String,
) -> Result<String> {
    let Some(encrypted) = stored.strip_prefix(MARK) else { return Ok(stored) };
    StoredSecretCipher::PRIVATE_COLUMN
        .decrypt(key.ok_or_else(missing_secret_error)?, &format_address(table, row), encrypted)
        .ok_or_else(|| Error::Corrupt {
            table,
            column: "(encrypted)".to_owned(),
            id: row.unwrap_or_default().to_string(),
        })
}
