//! Hashing of staff passwords with argon2id, off the request threads.

use app::blocking::run_blocking;
use app::{Error, Result};
use argon2::{Algorithm, Argon2, Params, Version};
use civic::hex::{decode_hex, encode_hex};
use subtle::ConstantTimeEq;
use tokio::sync::{Semaphore, SemaphorePermit};

/// Argon2 parameters: memory in KiB, iterations, and parallel lanes.
type Argon2Costs = (u32, u32, u32);
/// The costs for new hashes. Each stored hash includes its own costs, so these can be raised.
const CURRENT_ARGON2_COSTS: Argon2Costs = (19 * 1024, 2, 1);
const SALT_BYTES: usize = 16;
const HASH_BYTES: usize = 32;

/// Limits concurrent hashing, since each hash takes 19 MiB and anybody can trigger one.
static HASHING_SEMAPHORE: Semaphore = Semaphore::const_new(4);

async fn acquire_hash_permit() -> Result<SemaphorePermit<'static>> {
    HASHING_SEMAPHORE.acquire().await.map_err(|error| Error::Internal(error.to_string()))
}

fn derive_hash(password: &str, salt: &[u8], (memory, rounds, lanes): Argon2Costs) -> Option<[u8; HASH_BYTES]> {
    let params = Params::new(memory, rounds, lanes, Some(HASH_BYTES)).ok()?;
    let mut hash = [0; HASH_BYTES];
    Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
        .hash_password_into(password.as_bytes(), salt, &mut hash)
        .ok()?;
    Some(hash)
}

/// Hashes a password for storage as `argon2id$v=19$m=..,t=..,p=..$salt$hash`, with salt and hash in hexadecimal.
pub(super) async fn hash_password(password: String, salt: [u8; SALT_BYTES]) -> Result<String> {
    let _turn = acquire_hash_permit().await?;
    let broken = || Error::Internal("a password could not be hashed".to_owned());
    let hash = run_blocking(move || derive_hash(&password, &salt, CURRENT_ARGON2_COSTS).ok_or_else(broken)).await?;
    let (m, t, p) = CURRENT_ARGON2_COSTS;
    Ok(format!("argon2id$v=19$m={m},t={t},p={p}${}${}", encode_hex(&salt), encode_hex(&hash)))
}

/// The costs, salt and hash of a stored password.
type StoredHash = (Argon2Costs, Vec<u8>, Vec<u8>);

fn parse_stored_hash(kept: &str) -> Option<StoredHash> {
    let mut parts = kept.split('$');
    let (name, version, costs) = (parts.next()?, parts.next()?, parts.next()?);
    if name != "argon2id" || version != "v=19" {
        return None;
    }
    let mut costs = costs.split(',').map(|part| part.split_once('=').and_then(|(_, n)| n.parse().ok()));
    let costs = (costs.next()??, costs.next()??, costs.next()??);
    Some((costs, decode_hex(parts.next()?)?, decode_hex(parts.next()?)?))
}

/// Verifies a password against the stored hash `kept`. Without a stored hash it takes just as long and returns false,
/// so that timing does not reveal which user names exist.
pub(super) async fn verify_password(password: String, kept: Option<String>) -> Result<bool> {
    let _turn = acquire_hash_permit().await?;
    run_blocking(move || {
        let known = kept.as_deref().and_then(parse_stored_hash);
        let (costs, salt, hash) = known.unwrap_or((CURRENT_ARGON2_COSTS, vec![0; SALT_BYTES], Vec::new()));
        let fits = |found: [u8; HASH_BYTES]| bool::from(found.as_slice().ct_eq(hash.as_slice()));
        Ok::<_, Error>(derive_hash(&password, &salt, costs).is_some_and(fits))
    })
    .await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_password_fits_its_own_hash_alone() {
        let kept = hash_password("竹溪村的水很清".to_owned(), [5; 16]).await.unwrap();
        assert!(kept.starts_with("argon2id$v=19$m=19456,t=2,p=1$0505"), "{kept}");
        assert!(verify_password("竹溪村的水很清".to_owned(), Some(kept.clone())).await.unwrap());
        assert!(!verify_password("竹溪村的水很请".to_owned(), Some(kept)).await.unwrap());
        for none in [None, Some(String::new()), Some("argon2id$v=19$m=1,t=2$00$00".to_owned()), Some("é$é".to_owned())]
        {
            assert!(!verify_password("竹溪村的水很清".to_owned(), none).await.unwrap());
        }
    }
}
