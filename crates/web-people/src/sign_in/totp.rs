//! Time-based one-time passwords (RFC 6238) with the parameters that all apps support: HMAC-SHA-1, six digits, thirty
//! seconds.

use app::percent::percent_encode;
use civic::people::sign_in::{CodeHashingKey, hmac_length_prefixed_parts};
use civic::time::Timestamp;
use data_encoding::BASE32_NOPAD;
use ring::hmac;
use subtle::ConstantTimeEq;

pub(super) const CODE_DIGITS: usize = 6;
const TIME_STEP_MS: i64 = 30_000;
/// The key length: 160 bits, as RFC 4226 recommends.
const KEY_BYTES: usize = 20;

/// The key that the app and the site share.
pub(super) struct TotpKey(Vec<u8>);

impl TotpKey {
    /// Derives the key from a stored seed. The database holds only the seed, so a database copy yields no codes without
    /// the installation's secret.
    pub(super) fn from_seed(secret: &CodeHashingKey, seed: &[u8]) -> Self {
        Self(hmac_length_prefixed_parts(secret, "wugong.totp-key.1", &[seed]).into_iter().take(KEY_BYTES).collect())
    }

    /// The code of a time step (RFC 4226, 5.3).
    fn code_at_step(&self, step: i64) -> Option<String> {
        let mac = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, &self.0), &step.to_be_bytes());
        let offset = usize::from(mac.as_ref().last()? & 0xf);
        let number = u32::from_be_bytes(*mac.as_ref().get(offset..)?.first_chunk()?) & 0x7fff_ffff;
        Some(format!("{:06}", number % 1_000_000))
    }

    /// The latest time step that has this code. The phone's clock may be one step ahead or behind.
    pub(super) fn find_matching_step(&self, digits: &str, now: Timestamp) -> Option<i64> {
        let step = now.millis().div_euclid(TIME_STEP_MS);
        let fits =
            |step: &i64| self.code_at_step(*step).is_some_and(|code| code.as_bytes().ct_eq(digits.as_bytes()).into());
        [step + 1, step, step - 1].into_iter().find(fits)
    }

    /// The key in the form that is typed into an app.
    pub(super) fn to_base32(&self) -> String {
        BASE32_NOPAD.encode(&self.0)
    }

    /// Builds the `otpauth` URI for apps. Long names are truncated to fit a QR code.
    pub(super) fn otpauth_uri(&self, issuer: &str, login: &str) -> String {
        let (issuer, login) = (percent_encode_truncated(issuer, 63), percent_encode_truncated(login, 108));
        format!("otpauth://totp/{issuer}:{login}?secret={}&issuer={issuer}", self.to_base32())
    }
}

/// Percent-encodes as many whole characters as fit into `bytes_max`.
fn percent_encode_truncated(text: &str, bytes_max: usize) -> String {
    let mut encoded = String::new();
    for piece in text.chars().filter(|c| *c != ':').map(|c| percent_encode(&c.to_string())) {
        if encoded.len() + piece.len() > bytes_max {
            break;
        }
        encoded.push_str(&piece);
    }
    encoded
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of_the_rfc() -> TotpKey {
        TotpKey(b"12345678901234567890".to_vec())
    }

    /// Appendix B gives eight digits. A code of six is their end.
    #[test]
    fn the_test_vectors_of_rfc_6238_give_their_codes() {
        for (seconds, code) in [
            (59, "94287082"),
            (1_111_111_109, "07081804"),
            (1_111_111_111, "14050471"),
            (1_234_567_890, "89005924"),
            (2_000_000_000, "69279037"),
            (20_000_000_000_i64, "65353130"),
        ] {
            assert_eq!(
                of_the_rfc().find_matching_step(&code[2..], Timestamp::from_millis(seconds * 1000)),
                Some(seconds / 30)
            );
        }
    }

    #[test]
    fn a_code_holds_one_step_before_and_after_its_own() {
        let fits =
            |seconds: i64| of_the_rfc().find_matching_step("005924", Timestamp::from_millis(seconds * 1000)).is_some();
        assert_eq!([-31, -30, 59, 60].map(|off| fits(1_234_567_890 + off)), [false, true, true, false]);
    }

    #[test]
    fn the_longest_names_fit_a_qr_code() {
        let address = of_the_rfc().otpauth_uri(&"县".repeat(40), &"𠮷".repeat(30));
        assert!(address.len() <= paper::qr::QR_TEXT_BYTES_MAX, "{address}");
        assert!(of_the_rfc().otpauth_uri("A: B", "li").starts_with("otpauth://totp/A%20B:li?secret=GEZDGNBVGY3TQOJQ"));
    }
}
