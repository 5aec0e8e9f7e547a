//! Encrypts our key for another server, so that a copy of the database alone does not give it away.

use civic::hex::{hex, unhex};
use civic::id::Chance;
use civic::people::sign_in::{Secret, keyed};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};

/// A kind of key that the database holds encrypted. A key of one kind does not open as another.
#[derive(Clone, Copy, Debug)]
pub struct Sealed(&'static str);

impl Sealed {
    /// The key for a partner's Open311 server.
    pub const PARTNER: Self = Self("wugong.open311-endpoint.1");
    /// The secret for a county's message gateway.
    pub const GATEWAY: Self = Self("wugong.gateway.1");

    fn cipher(self, secret: &Secret) -> Option<LessSafeKey> {
        UnboundKey::new(&CHACHA20_POLY1305, &keyed(secret, self.0, &[])).ok().map(LessSafeKey::new)
    }

    /// Nonce and ciphertext in hexadecimal. It opens for this address only.
    pub fn seal(self, secret: &Secret, address: &str, key: &str, chance: &mut dyn Chance) -> Option<String> {
        let (mut nonce, mut bytes) = ([0; NONCE_LEN], key.as_bytes().to_vec());
        chance.fill(&mut nonce);
        self.cipher(secret)?
            .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::from(address), &mut bytes)
            .ok()?;
        Some(hex(&nonce) + &hex(&bytes))
    }

    /// `None` if the secret or the address is another one.
    pub fn open(self, secret: &Secret, address: &str, sealed: &str) -> Option<String> {
        let mut bytes = unhex(sealed)?;
        let (nonce, rest) = bytes.split_first_chunk_mut::<NONCE_LEN>()?;
        let key =
            self.cipher(secret)?.open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::from(address), rest).ok()?;
        String::from_utf8(key.to_vec()).ok()
    }
}
