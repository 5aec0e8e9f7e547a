//! Sign-in: phone codes, one-time links, passwords and sessions. The limits here are the program's own choice and come
//! from no law.

use crate::id::{AccountId, Entropy, ResidentId};
use crate::people::place::PlaceLevel;
use crate::refusals;
use crate::str_enum;
use crate::text::{self, TextError};
use crate::time::Timestamp;
use hmac::{Hmac, KeyInit, Mac};
use sha2::{Digest, Sha256};

/// Validity of a phone code.
pub const PHONE_CODE_VALID_SECONDS: i64 = 10 * 60;
/// Maximum number of wrong attempts per code.
pub const CODE_ATTEMPTS_MAX: u8 = 5;
/// How soon another code may be sent to the same phone.
pub const CODE_RESEND_COOLDOWN_SECONDS: i64 = 60;
/// Validity of a one-time link for setting a password.
pub const PASSWORD_LINK_VALID_SECONDS: i64 = 7 * SECONDS_PER_DAY;
/// Minimum password length, in characters.
pub const PASSWORD_CHARS_MIN: usize = 10;
/// Maximum password length, in characters, to bound the cost of hashing.
pub const PASSWORD_CHARS_MAX: usize = 128;

/// How long a village post stays signed in on its holder's phone after the password was given. Use does not extend it.
pub const OWN_PHONE_DAYS: i64 = 30;

const SECONDS_PER_HOUR: i64 = 60 * 60;
const SECONDS_PER_DAY: i64 = 24 * SECONDS_PER_HOUR;

/// The county's key for hashing codes. An unkeyed hash of six digits is trivial to reverse. The key is stored outside
/// the database, so a stolen copy reveals no codes.
#[derive(Clone)]
pub struct CodeHashingKey(pub [u8; 32]);

impl std::fmt::Debug for CodeHashingKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Secret(..)")
    }
}

/// Computes HMAC-SHA-256 (RFC 2104) over length-prefixed parts, so that different lists never give the same bytes.
pub fn hmac_length_prefixed_parts(secret: &CodeHashingKey, tag: &str, parts: &[&[u8]]) -> [u8; 32] {
    // HMAC pads a short key with zeros to one block. Padding it here selects the constructor that cannot fail.
    let mut key = [0; 64];
    key.iter_mut().zip(secret.0).for_each(|(byte, from)| *byte = from);
    let mut mac = Hmac::<Sha256>::new(&key.into());
    for part in std::iter::once(tag.as_bytes()).chain(parts.iter().copied()) {
        mac.update(&u64::try_from(part.len()).unwrap_or(u64::MAX).to_be_bytes());
        mac.update(part);
    }
    mac.finalize().into_bytes().into()
}

refusals! {
    #[derive(Copy)]
    pub enum SignInRefusal {
        /// No code was sent, or the code is used or expired.
        CodeGone => Invalid("refusal-sign-in-code-gone").field("code"),
        CodeWrong { left: u8 } => Invalid("refusal-sign-in-code-wrong").field("code").values(left),
        /// Too many wrong attempts. A new code is needed.
        TooManyTries => Invalid("refusal-sign-in-too-many-tries").field("code"),
        /// A code was just sent. Another can be sent in `seconds`.
        TooSoon { seconds: i64 } => Conflict("refusal-sign-in-too-soon").field("phone").values(seconds),
        /// The input is not six digits.
        CodeFormat => Invalid("refusal-sign-in-code-format").field("code"),
        /// The link was used or is too old.
        LinkGone => Conflict("refusal-sign-in-link-gone"),
        /// The name or the password is wrong. Does not reveal which.
        NameOrPassword => Invalid("refusal-sign-in-name-or-password"),
        SessionOver => Conflict("refusal-sign-in-session-over"),
        PasswordShort { min: usize } => Invalid("refusal-password-short").field("password").values(min),
        PasswordLong { max: usize } => Invalid("refusal-password-long").field("password").values(max),
        /// The password contains the name or the phone number.
        PasswordIsName => Invalid("refusal-password-is-name").field("password"),
        /// The password is one repeated character, or a sequence of digits or letters.
        PasswordSimple => Invalid("refusal-password-simple").field("password"),
        PasswordCommon => Invalid("refusal-password-common").field("password"),
        /// The password contains a character that could not be typed in at sign-in.
        PasswordCharacters => Invalid("refusal-password-characters").field("password"),
    }
}

/// A code sent to a phone. Each phone has at most one. Deleted once used or expired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhoneCode {
    pub phone: String,
    /// The keyed hash of phone and code.
    pub hash: [u8; 32],
    pub sent: Timestamp,
    /// Number of wrong attempts.
    pub wrong: u8,
    pub used: bool,
}

/// Generates a code. Returns its six digits for the message, and the value to store. `before` is the phone's current
/// code.
pub fn generate_phone_code(
    phone: &str,
    before: Option<&PhoneCode>,
    secret: &CodeHashingKey,
    now: Timestamp,
    chance: &mut (impl Entropy + ?Sized),
) -> Result<(String, PhoneCode), SignInRefusal> {
    if let Some(before) = before {
        let wait = before.sent.plus_seconds(CODE_RESEND_COOLDOWN_SECONDS).millis().saturating_sub(now.millis());
        if wait > 0 {
            return Err(SignInRefusal::TooSoon { seconds: wait.saturating_add(999) / 1000 });
        }
    }
    let code = format!("{:06}", chance.below(1_000_000));
    let hash = hash_phone_code(secret, phone, &code);
    Ok((code, PhoneCode { phone: phone.to_owned(), hash, sent: now, wrong: 0, used: false }))
}

fn hash_phone_code(secret: &CodeHashingKey, phone: &str, code: &str) -> [u8; 32] {
    hmac_length_prefixed_parts(secret, "wugong.phone-code.1", &[phone.as_bytes(), code.as_bytes()])
}

impl PhoneCode {
    /// Verifies a typed code. The caller must store the returned value whatever the result, as it counts the attempt or
    /// marks the code as used.
    pub fn verify(&self, typed: &str, secret: &CodeHashingKey, now: Timestamp) -> (Self, Result<(), SignInRefusal>) {
        let digits: String = text::to_half_width(typed).chars().filter(|c| !c.is_whitespace() && *c != '-').collect();
        if digits.len() != 6 || !digits.bytes().all(|b| b.is_ascii_digit()) {
            // Malformed input is not a guess, so it does not count as an attempt.
            return (self.clone(), Err(SignInRefusal::CodeFormat));
        }
        if self.used || now < self.sent || now >= self.sent.plus_seconds(PHONE_CODE_VALID_SECONDS) {
            return (self.clone(), Err(SignInRefusal::CodeGone));
        }
        if self.wrong >= CODE_ATTEMPTS_MAX {
            return (self.clone(), Err(SignInRefusal::TooManyTries));
        }
        // Both sides are keyed hashes, so how long the comparison takes says nothing about the code.
        if hash_phone_code(secret, &self.phone, &digits) == self.hash {
            return (Self { used: true, ..self.clone() }, Ok(()));
        }
        let wrong = self.wrong.saturating_add(1);
        let refusal = match CODE_ATTEMPTS_MAX.saturating_sub(wrong) {
            0 => SignInRefusal::TooManyTries,
            left => SignInRefusal::CodeWrong { left },
        };
        (Self { wrong, ..self.clone() }, Err(refusal))
    }
}

/// A one-time link for setting a password: for a county's first officer, new staff, or a forgotten password.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PasswordLink {
    /// The hash of the link's token.
    pub hash: [u8; 32],
    pub account: AccountId,
    /// Expiry time.
    pub until: Timestamp,
    pub used: bool,
}

/// Creates a one-time link. Returns the token for the URL, and the value to store.
pub fn create_password_link(
    account: AccountId,
    now: Timestamp,
    chance: &mut (impl Entropy + ?Sized),
) -> ([u8; 32], PasswordLink) {
    let token = chance.token();
    let until = now.plus_seconds(PASSWORD_LINK_VALID_SECONDS);
    (token, PasswordLink { hash: hash_token(&token), account, until, used: false })
}

impl PasswordLink {
    /// Marks the link as used. Fails if it is already used or has expired.
    pub fn redeem(&self, now: Timestamp) -> Result<Self, SignInRefusal> {
        if self.used || now >= self.until {
            return Err(SignInRefusal::LinkGone);
        }
        Ok(Self { used: true, ..self.clone() })
    }
}

/// Hashes a link or session token for storage. The hash needs no secret key, because 32 random bytes cannot be guessed.
pub fn hash_token(token: &[u8; 32]) -> [u8; 32] {
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.token.1\0");
    hasher.update(token);
    hasher.finalize().into()
}

/// Validates a new password and returns it in Unicode NFC, ready for hashing. It must not contain any of `names` (user
/// name, name, phone). There are no composition rules, because length matters most.
pub fn validate_new_password(typed: &str, names: &[&str]) -> Result<String, SignInRefusal> {
    let length = typed.chars().count();
    if length < PASSWORD_CHARS_MIN {
        return Err(SignInRefusal::PasswordShort { min: PASSWORD_CHARS_MIN });
    }
    if length > PASSWORD_CHARS_MAX {
        return Err(SignInRefusal::PasswordLong { max: PASSWORD_CHARS_MAX });
    }
    let password = normalise_password(typed).ok_or(SignInRefusal::PasswordCharacters)?;
    let low = password.to_lowercase();
    let named = |name: &&&str| name.chars().count() >= 2 && low.contains(&name.to_lowercase());
    if names.iter().find(named).is_some() {
        return Err(SignInRefusal::PasswordIsName);
    }
    let points: Vec<i64> = low.chars().map(|c| i64::from(u32::from(c))).collect();
    let steps: std::collections::BTreeSet<i64> =
        points.iter().zip(points.iter().skip(1)).map(|(a, b)| b.saturating_sub(*a)).collect();
    // Detect sequences such as `aaaa`, `1234` or `4321`: neighbouring characters differ by a constant step. Digits may
    // also wrap from 9 to 0, as on a keyboard.
    let row = steps.len() == 1 || low.chars().all(|c| c.is_ascii_digit()) && "01234567890123456789".contains(&low);
    if row { Err(SignInRefusal::PasswordSimple) } else { Ok(password) }
}

/// Normalises a sign-in password to the form that was hashed. Returns `None` if it cannot be valid.
pub fn parse_entered_password(typed: &str) -> Option<String> {
    (typed.chars().count() <= PASSWORD_CHARS_MAX).then(|| normalise_password(typed)).flatten()
}

fn normalise_password(typed: &str) -> Option<String> {
    // Leading and trailing spaces are part of a password, so wrap it in `|` to keep `parse_line` from trimming them.
    match text::parse_line(&format!("|{typed}|"), PASSWORD_CHARS_MAX.saturating_add(2)) {
        Ok(line) => line.strip_prefix('|').and_then(|line| line.strip_suffix('|')).map(ToOwned::to_owned),
        Err(TextError::Empty | TextError::TooLong { .. } | TextError::Control | TextError::Direction) => None,
    }
}

str_enum! {
    /// How long a session lasts.
    pub enum SessionLifetime = "session-lasting" {
        /// For residents, since signing in again is hard for those who need a card or a helper.
        Long = "long",
        /// For staff, and for anyone on a shared device.
        Short = "short",
        /// For a village post on its holder's own phone. It begins as a short session, and then opens only the desk and
        /// ordinary needs.
        OwnPhone = "own_phone",
    }
}

/// Whether a post at this level may stay signed in on a phone. A higher post reads the needs of many villages.
pub const fn can_stay_signed_in(level: PlaceLevel) -> bool {
    matches!(level, PlaceLevel::Village | PlaceLevel::Hamlet)
}

impl SessionLifetime {
    /// Idle timeout, counted from the last recorded use.
    pub const fn idle_timeout_seconds(self) -> i64 {
        match self {
            Self::Long => 60 * SECONDS_PER_DAY,
            Self::Short => 2 * SECONDS_PER_HOUR,
            Self::OwnPhone => self.absolute_timeout_seconds(),
        }
    }
    /// Absolute timeout, regardless of use.
    pub const fn absolute_timeout_seconds(self) -> i64 {
        match self {
            Self::Long => 365 * SECONDS_PER_DAY,
            Self::Short => 12 * SECONDS_PER_HOUR,
            Self::OwnPhone => OWN_PHONE_DAYS * SECONDS_PER_DAY,
        }
    }
    /// How often the last use is recorded. Only as precise as expiry needs, so that nobody's time online is tracked
    /// (limit AF1).
    pub const fn refresh_interval_seconds(self) -> i64 {
        match self {
            Self::Long => 7 * SECONDS_PER_DAY,
            Self::Short | Self::OwnPhone => SECONDS_PER_HOUR,
        }
    }
    /// Rounds a timestamp for storage. The exact time could be correlated with an anonymous submission.
    const fn round_timestamp(self, now: Timestamp) -> Timestamp {
        match self {
            Self::Long => now.floor_to_day(),
            Self::Short | Self::OwnPhone => now.floor_to_hour(),
        }
    }
}

/// A session. Deleted when it ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    /// The hash of the cookie's token.
    pub hash: [u8; 32],
    pub account: AccountId,
    /// The linked resident that the user chose to act as.
    pub resident: Option<ResidentId>,
    /// The resident for whom a helper is currently acting.
    pub helping: Option<ResidentId>,
    pub lasting: SessionLifetime,
    /// The start, rounded to the day (long sessions) or the hour (short ones).
    pub began: Timestamp,
    /// The last recorded use. Lags the real one by at most `refresh_interval_seconds`.
    pub noted: Timestamp,
}

/// Starts a session. Returns the token for the cookie, and the value to store. Each sign-in gets a new token, which
/// prevents session fixation.
pub fn begin_session(
    account: AccountId,
    lasting: SessionLifetime,
    now: Timestamp,
    chance: &mut (impl Entropy + ?Sized),
) -> ([u8; 32], Session) {
    let token = chance.token();
    let hash = hash_token(&token);
    let began = lasting.round_timestamp(now);
    (token, Session { hash, account, resident: None, helping: None, lasting, began, noted: began })
}

impl Session {
    pub fn is_valid_at(&self, now: Timestamp) -> bool {
        self.is_within(self.lasting, now)
    }

    /// Whether a sign-in on the holder's own phone has outlived an ordinary session. Its use must not be noted from then
    /// on, because that would open everything again.
    pub fn is_desk_only_at(&self, now: Timestamp) -> bool {
        self.lasting == SessionLifetime::OwnPhone && !self.is_within(SessionLifetime::Short, now)
    }

    fn is_within(&self, lifetime: SessionLifetime, now: Timestamp) -> bool {
        now < self.noted.plus_seconds(lifetime.idle_timeout_seconds())
            && now < self.began.plus_seconds(lifetime.absolute_timeout_seconds())
    }

    pub fn is_idle_for(&self, minutes: i64, now: Timestamp) -> bool {
        now >= self.noted.plus_seconds(minutes * 60)
    }

    /// A limit in minutes needs the last use to the minute.
    pub fn refresh_each_minute(&self, now: Timestamp) -> Option<Self> {
        (self.is_idle_for(1, now) && !self.is_desk_only_at(now)).then(|| Self { noted: now, ..self.clone() })
    }

    /// Returns the session with its last use updated, or `None` if no write is due.
    pub fn refresh_if_due(&self, now: Timestamp) -> Option<Self> {
        (now >= self.noted.plus_seconds(self.lasting.refresh_interval_seconds()) && !self.is_desk_only_at(now))
            .then(|| Self { noted: self.lasting.round_timestamp(now), ..self.clone() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::hex::encode_hex;
    use uuid::Uuid;

    struct Counter(u8);
    impl Entropy for Counter {
        fn fill(&mut self, bytes: &mut [u8]) {
            for byte in bytes {
                self.0 = self.0.wrapping_add(1);
                *byte = self.0;
            }
        }
    }

    const SECRET: CodeHashingKey = CodeHashingKey([7; 32]);
    fn at(seconds: i64) -> Timestamp {
        Timestamp::from_millis(1_775_000_000_000).plus_seconds(seconds)
    }
    fn account() -> AccountId {
        AccountId::from(Uuid::from_u128(1))
    }
    fn sent() -> (String, PhoneCode) {
        generate_phone_code("13900001234", None, &SECRET, at(0), &mut Counter(0)).unwrap()
    }

    #[test]
    fn the_keyed_hash_is_hmac_sha256() {
        // The value comes from Python's hmac module: key 32 x 0x07, message 0^7 01 "a" 0^7 02 "bc".
        let hash: String = encode_hex(&hmac_length_prefixed_parts(&SECRET, "a", &[b"bc"]));
        assert_eq!(hash, "430e46797a396e1f14f7243eb7cf5ecf52e33e21022b9fd7fd03663cbea8b9c6");
    }

    #[test]
    fn a_code_is_good_once_and_for_ten_minutes() {
        let (code, kept) = sent();
        assert_eq!(code.len(), 6);
        let wide: String = code.chars().map(|c| char::from_u32(u32::from(c) + 0xfee0).unwrap()).collect();
        for typed in [&code, &wide, &format!("{} {}", &code[..3], &code[3..])] {
            let (used, result) = kept.verify(typed, &SECRET, at(PHONE_CODE_VALID_SECONDS - 1));
            assert_eq!(result, Ok(()));
            assert_eq!(used.verify(typed, &SECRET, at(30)).1, Err(SignInRefusal::CodeGone));
        }
        assert_eq!(kept.verify(&code, &SECRET, at(PHONE_CODE_VALID_SECONDS)).1, Err(SignInRefusal::CodeGone));
        assert_eq!(kept.verify("abc", &SECRET, at(1)), (kept, Err(SignInRefusal::CodeFormat)));
    }

    #[test]
    fn after_five_wrong_tries_the_right_code_is_of_no_use() {
        let (code, mut kept) = sent();
        let wrong = if code == "000000" { "000001" } else { "000000" };
        for left in (1..CODE_ATTEMPTS_MAX).rev() {
            let (next, result) = kept.verify(wrong, &SECRET, at(1));
            assert_eq!(result, Err(SignInRefusal::CodeWrong { left }));
            kept = next;
        }
        let (kept, result) = kept.verify(wrong, &SECRET, at(1));
        assert_eq!(result, Err(SignInRefusal::TooManyTries));
        assert_eq!(kept.verify(&code, &SECRET, at(2)).1, Err(SignInRefusal::TooManyTries));
    }

    #[test]
    fn a_code_is_for_its_phone_and_its_county_alone() {
        let (code, kept) = sent();
        let other_phone = PhoneCode { phone: "13900009999".into(), ..kept.clone() };
        assert!(other_phone.verify(&code, &SECRET, at(1)).1.is_err());
        assert!(kept.verify(&code, &CodeHashingKey([8; 32]), at(1)).1.is_err());
    }

    #[test]
    fn another_code_is_sent_after_a_minute() {
        let (_, kept) = sent();
        let again = |now| generate_phone_code("13900001234", Some(&kept), &SECRET, now, &mut Counter(9));
        assert_eq!(again(at(18)).unwrap_err(), SignInRefusal::TooSoon { seconds: 42 });
        assert!(again(at(60)).is_ok());
    }

    #[test]
    fn a_link_is_good_once_and_for_a_week() {
        let (token, link) = create_password_link(account(), at(0), &mut Counter(0));
        assert_eq!(hash_token(&token), link.hash);
        assert_eq!(link.redeem(at(PASSWORD_LINK_VALID_SECONDS)), Err(SignInRefusal::LinkGone));
        let used = link.redeem(at(PASSWORD_LINK_VALID_SECONDS - 1)).unwrap();
        assert_eq!(used.redeem(at(1)), Err(SignInRefusal::LinkGone));
    }

    #[test]
    fn a_password_is_long_and_not_the_name() {
        let names = ["wangfang", "王芳", "13900001234", ""];
        for good in ["一二三四五六七八九十不", "correct horse battery", " mit Leerzeichen ", "竹溪村的水很清很甜呀"]
        {
            assert_eq!(validate_new_password(good, &names).as_deref(), Ok(good));
            assert_eq!(parse_entered_password(good).as_deref(), Some(good));
        }
        assert_eq!(validate_new_password("kurz", &names), Err(SignInRefusal::PasswordShort { min: 10 }));
        assert_eq!(validate_new_password(&"长".repeat(129), &names), Err(SignInRefusal::PasswordLong { max: 128 }));
        for named in ["WangFang2026", "我是王芳我在竹溪村呢", "x13900001234"] {
            assert_eq!(validate_new_password(named, &names), Err(SignInRefusal::PasswordIsName), "{named}");
        }
        for simple in ["aaaaaaaaaaaa", "1234567890", "0123456789", "abcdefghijkl", "9876543210"] {
            assert_eq!(validate_new_password(simple, &names), Err(SignInRefusal::PasswordSimple), "{simple}");
        }
        assert_eq!(validate_new_password("abcdefghij\u{0}k", &names), Err(SignInRefusal::PasswordCharacters));
        // Typed on two devices that spell an accent differently.
        assert_eq!(validate_new_password("cafe\u{301} au lait", &[]), validate_new_password("café au lait", &[]));
    }

    #[test]
    fn an_own_phone_narrows_when_a_short_session_would_end_and_use_does_not_widen_it() {
        let hour = |n| at(0).floor_to_day().plus_seconds(n * SECONDS_PER_HOUR);
        let (_, idle) = begin_session(account(), SessionLifetime::OwnPhone, hour(0), &mut Counter(0));
        assert!(!idle.is_desk_only_at(hour(1)) && idle.is_desk_only_at(hour(2)));
        assert_eq!((idle.refresh_if_due(hour(2)), idle.refresh_each_minute(hour(2))), (None, None));

        let busy = (1..12).fold(idle, |session, n| session.refresh_if_due(hour(n)).unwrap());
        assert!(!busy.is_desk_only_at(hour(11)) && busy.is_desk_only_at(hour(12)));
        assert!(busy.is_valid_at(hour(OWN_PHONE_DAYS * 24 - 1)) && !busy.is_valid_at(hour(OWN_PHONE_DAYS * 24)));
    }

    #[test]
    fn a_session_ends_when_idle_and_in_any_case() {
        let at = |seconds| at(0).floor_to_day().plus_seconds(seconds);
        let (token, session) = begin_session(account(), SessionLifetime::Short, at(61), &mut Counter(0));
        assert_eq!(hash_token(&token), session.hash);
        assert!(session.is_valid_at(at(2 * SECONDS_PER_HOUR - 1)) && !session.is_valid_at(at(2 * SECONDS_PER_HOUR)));
        assert_eq!(session.refresh_if_due(at(9 * 60)), None, "use is noted coarsely");
        let mut busy = session;
        for hour in 1..12 {
            busy = busy.refresh_if_due(at(hour * SECONDS_PER_HOUR)).unwrap();
            assert!(busy.is_valid_at(at(hour * SECONDS_PER_HOUR)));
        }
        assert!(!busy.is_valid_at(at(12 * SECONDS_PER_HOUR)));
        let (_, resident) = begin_session(account(), SessionLifetime::Long, at(9 * SECONDS_PER_HOUR), &mut Counter(0));
        assert!(resident.is_valid_at(at(59 * SECONDS_PER_DAY)) && !resident.is_valid_at(at(60 * SECONDS_PER_DAY)));
    }
}
