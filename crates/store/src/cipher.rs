//! Encrypts stored secrets, such as the API keys of other servers, so that a copy of the database alone does not
//! reveal them.

use civic::hex::{decode_hex, encode_hex};
use civic::id::{CountyId, Entropy};
use civic::people::sign_in::{CodeHashingKey, hmac_length_prefixed_parts};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};

/// The cipher for one kind of key that the database stores encrypted. A key of one kind does not decrypt as another.
#[derive(Clone, Copy, Debug)]
pub struct StoredSecretCipher(&'static str);

impl StoredSecretCipher {
    /// The cipher for the API key of a partner's Open311 server.
    pub const PARTNER_API_KEY: Self = Self("wugong.open311-endpoint.1");
    /// The cipher for the secret of a county's message gateway.
    pub const GATEWAY_SECRET: Self = Self("wugong.gateway.1");
    /// The cipher for a county's accounts with outside services, and for the ids that WeChat gives its residents.
    pub const SERVICES: Self = Self("wugong.services.1");
    /// The cipher for the file that says how to reach a county's duty phone without the database.
    pub const ALARM_CONTACT: Self = Self("wugong.alarm-contact.1");
    /// The cipher for the redirect URL that is stored under a submitted form's idempotency key.
    pub const FORM_REDIRECT_TARGET: Self = Self("wugong.form-answer.2");

    /// The cipher for a slip's code in an address.
    pub const SLIP_ADDRESS: Self = Self("wugong.slip-address.1");
    /// The cipher for private columns; see `crate::encrypted`.
    pub(crate) const PRIVATE_COLUMN: Self = Self("wugong.column.1");

    fn derive_encryption_key(self, secret: &CodeHashingKey) -> Option<LessSafeKey> {
        UnboundKey::new(&CHACHA20_POLY1305, &hmac_length_prefixed_parts(secret, self.0, &[])).ok().map(LessSafeKey::new)
    }

    /// Encrypts `key`, bound to `address`. Returns nonce and ciphertext in hexadecimal.
    pub fn encrypt(
        self,
        secret: &CodeHashingKey,
        address: &str,
        key: &str,
        chance: &mut dyn Entropy,
    ) -> Option<String> {
        let mut nonce = [0; NONCE_LEN];
        chance.fill(&mut nonce);
        self.encrypt_with_nonce(secret, address, key, nonce)
    }

    /// Encrypts `text` with the given nonce. The caller must never use one nonce for two different texts under the same
    /// secret.
    pub fn encrypt_with_nonce(
        self,
        secret: &CodeHashingKey,
        address: &str,
        text: &str,
        nonce: [u8; NONCE_LEN],
    ) -> Option<String> {
        let mut bytes = text.as_bytes().to_vec();
        self.derive_encryption_key(secret)?
            .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::from(address), &mut bytes)
            .ok()?;
        Some(encode_hex(&nonce) + &encode_hex(&bytes))
    }

    /// Decrypts a key; `None` if the secret or the address differs.
    pub fn decrypt(self, secret: &CodeHashingKey, address: &str, sealed: &str) -> Option<String> {
        let mut bytes = decode_hex(sealed)?;
        let (nonce, rest) = bytes.split_first_chunk_mut::<NONCE_LEN>()?;
        let key = self
            .derive_encryption_key(secret)?
            .open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::from(address), rest)
            .ok()?;
        String::from_utf8(key.to_vec()).ok()
    }
}

/// Encrypts or decrypts a county's key with the installation's secret. The operation is its own inverse.
pub fn wrap_or_unwrap_county_key(secret: &[u8; 32], county: CountyId, mut key: [u8; 32]) -> [u8; 32] {
    let mask =
        hmac_length_prefixed_parts(&CodeHashingKey(*secret), "wugong.county-wrap.1", &[county.uuid().as_bytes()]);
    for (byte, mask) in key.iter_mut().zip(mask) {
        *byte ^= mask;
    }
    key
}

/// Returns a county's key: the imported one, or else the one derived from the installation's secret.
pub fn county_key(secret: &[u8; 32], county: CountyId, wrapped: Option<[u8; 32]>) -> CodeHashingKey {
    wrapped.map_or_else(
        || derive_county_secret(secret, county),
        |wrapped| CodeHashingKey(wrap_or_unwrap_county_key(secret, county, wrapped)),
    )
}

/// Derives a county's secret from the installation's.
pub fn derive_county_secret(secret: &[u8; 32], county: CountyId) -> CodeHashingKey {
    CodeHashingKey(hmac_length_prefixed_parts(&CodeHashingKey(*secret), "wugong.county.1", &[county.uuid().as_bytes()]))
}

/// Encrypts a file under a key that is used for nothing else, so a fixed nonce is safe.
pub fn encrypt_once(key: &[u8; 32], context: &str, mut bytes: Vec<u8>) -> Option<Vec<u8>> {
    let key = LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, key).ok()?);
    key.seal_in_place_append_tag(Nonce::assume_unique_for_key([0; NONCE_LEN]), Aad::from(context), &mut bytes).ok()?;
    Some(bytes)
}

pub fn decrypt_once(key: &[u8; 32], context: &str, mut bytes: Vec<u8>) -> Option<Vec<u8>> {
    let key = LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, key).ok()?);
    let length =
        key.open_in_place(Nonce::assume_unique_for_key([0; NONCE_LEN]), Aad::from(context), &mut bytes).ok()?.len();
    bytes.truncate(length);
    Some(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wrapped_key_opens_only_with_its_secret_and_county() {
        let [one, other] = [1, 2].map(|n| CountyId::from(uuid::Uuid::from_u128(n)));
        let key = county_key(&[1; 32], one, None).0;
        let wrapped = wrap_or_unwrap_county_key(&[2; 32], one, key);
        assert_ne!(wrapped, key);
        assert_eq!(county_key(&[2; 32], one, Some(wrapped)).0, key);
        assert_ne!(county_key(&[3; 32], one, Some(wrapped)).0, key);
        assert_ne!(county_key(&[2; 32], other, Some(wrapped)).0, key);
    }
}
