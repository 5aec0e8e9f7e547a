//! Sign-in cards: printed one-time codes for residents without a phone. The village issues them and replaces lost ones.

use crate::id::{AccountId, CardId, Entropy, MatterId, ResidentId};
use crate::people::sign_in::{CodeHashingKey, hmac_length_prefixed_parts};
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusals;
use crate::str_enum;
use crate::text;
use crate::time::Day;
use crate::wait::never_waits;
use std::fmt;
use uuid::Uuid;

/// Number of days that a card is valid after issue.
pub const CARD_VALID_DAYS: u16 = 180;

/// The characters of a card code: digits and capital letters, except the easily confused 0, 1, I, L and O. The check
/// character relies on their number, 31, being prime.
const CARD_CODE_ALPHABET: &[u8; 31] = b"23456789ABCDEFGHJKMNPQRSTUVWXYZ";

/// The code on a card: 9 random characters and a check character, shown as `K7M2P-9XQ4R`.
///
/// Each character is weighted by its position, and the sum is 0 modulo 31. As 31 is prime and all weights differ, this
/// detects every single wrong character and every swap of two.
#[derive(Clone, PartialEq, Eq)]
pub struct SignInCardCode([u8; SignInCardCode::LENGTH]);

impl SignInCardCode {
    pub const LENGTH: usize = 10;

    /// Generates a random card code. There are 31^9 possible codes, which is more than 2^44.
    pub fn generate(chance: &mut (impl Entropy + ?Sized)) -> Self {
        let mut code = [0; Self::LENGTH];
        let mut sum: u64 = 0;
        for (place, slot) in (1_u64..).zip(code.iter_mut().take(Self::LENGTH - 1)) {
            let draw = chance.below(31);
            sum += place * draw;
            *slot = code_alphabet_char(draw);
        }
        // Choose the check character so that 10 * check + sum = 0 modulo 31 (its weight is 10). 28 is the inverse of
        // 10 modulo 31.
        let check = (31 - sum % 31) * 28 % 31;
        if let Some(last) = code.last_mut() {
            *last = code_alphabet_char(check);
        }
        Self(code)
    }

    /// Reads a code as people type it: lower case, full-width, with or without dash or spaces.
    pub fn parse(typed: &str) -> Result<Self, SignInCardRefusal> {
        let bare: Vec<u8> = text::to_half_width(typed)
            .chars()
            .filter(|c| !c.is_whitespace() && !matches!(c, '-' | '\u{2010}'..='\u{2015}' | '−'))
            .map(|c| u8::try_from(c.to_ascii_uppercase()).map_err(|_| SignInCardRefusal::Characters))
            .collect::<Result<_, _>>()?;
        let mut sum: u64 = 0;
        for (place, byte) in (1_u64..).zip(&bare) {
            let value = (0_u64..).zip(CARD_CODE_ALPHABET).find(|(_, c)| *c == byte).map(|(value, _)| value);
            sum += place * value.ok_or(SignInCardRefusal::Characters)?;
        }
        let code =
            <[u8; Self::LENGTH]>::try_from(bare).map_err(|bare| SignInCardRefusal::Length { typed: bare.len() })?;
        if sum.is_multiple_of(31) { Ok(Self(code)) } else { Err(SignInCardRefusal::Check) }
    }

    /// Returns the keyed hash that is stored instead of the code.
    pub fn hash(&self, secret: &CodeHashingKey) -> [u8; 32] {
        hmac_length_prefixed_parts(secret, "wugong.card.1", &[&self.0])
    }
}

fn code_alphabet_char(value: u64) -> u8 {
    usize::try_from(value).ok().and_then(|value| CARD_CODE_ALPHABET.get(value)).copied().unwrap_or(b'2')
}

impl fmt::Display for SignInCardCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, byte) in self.0.iter().enumerate() {
            if place == Self::LENGTH / 2 {
                f.write_str("-")?;
            }
            write!(f, "{}", char::from(*byte))?;
        }
        Ok(())
    }
}

impl fmt::Debug for SignInCardCode {
    /// Redacts the code, because a logged code would allow signing in.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("CardCode(..)")
    }
}

str_enum! {
    pub enum SignInCardState = "card-state" {
        Issued = "issued",
        Used = "used",
        /// Invalidated by a newer card.
        Replaced = "replaced",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    pub id: CardId,
    pub resident: ResidentId,
    /// The account that the card signed in to.
    pub account: Option<AccountId>,
    /// The keyed hash of the card's code.
    pub hash: [u8; 32],
    pub state: SignInCardState,
    pub issued: Day,
    /// The last day of validity.
    pub until: Day,
    pub used: Option<Day>,
    pub version: i64,
}

impl HasPersonalData for Card {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Card,
                "card.resident_id, account_id",
                RetentionPeriod::Files,
                "to sign the holder in once",
            )
            .with_erasure_policy(ErasurePolicy::Stays)
            .visible_to_any_sign_in(),
        ]
    }
}

refusals! {
    /// Why signing in with a card fails.
    #[derive(Copy)]
    pub enum SignInCardRefusal {
        /// Too few or too many characters.
        Length { typed: usize } => Invalid("refusal-card-length").field("card").values(typed, needed = SignInCardCode::LENGTH),
        /// The code has a character outside the alphabet.
        Characters => Invalid("refusal-card-characters").field("card"),
        /// A character is wrong, or two are swapped.
        Check => Invalid("refusal-card-check").field("card"),
        /// There is no such card.
        Unknown => Invalid("refusal-card-unknown").field("card"),
        /// The card was already used. The village can issue another.
        Used => Conflict("refusal-card-used").field("card"),
        /// A newer card has replaced this one.
        Replaced => Conflict("refusal-card-replaced").field("card"),
        /// Its holder's access had ended when an older backup was restored.
        Held => Conflict("refusal-access-held").field("card"),
        Expired { until: Day } => Conflict("refusal-card-expired").field("card").values(until),
    }
}

crate::steps! {
    CardStep for CardOnDay = Card::on(card, today: Day) -> SignInCardRefusal;
    Redeem(EnterSite):
        if card.state == SignInCardState::Used => Used,
        if card.state == SignInCardState::Replaced => Replaced,
        if today > card.until => Expired { until: card.until };
}

/// Issues a sign-in card. Also returns the resident's earlier unused cards, marked as replaced, so that a lost card
/// stops working.
pub fn issue_sign_in_card(
    id: CardId,
    resident: ResidentId,
    code: &SignInCardCode,
    secret: &CodeHashingKey,
    before: &[Card],
    today: Day,
) -> (Card, Vec<Card>) {
    let card = Card {
        id,
        resident,
        account: None,
        hash: code.hash(secret),
        state: SignInCardState::Issued,
        issued: today,
        until: today.period_end(CARD_VALID_DAYS),
        used: None,
        version: 1,
    };
    let replaced = before
        .iter()
        .filter(|old| old.resident == resident && old.state == SignInCardState::Issued)
        .map(|old| Card { state: SignInCardState::Replaced, ..old.clone() })
        .collect();
    (card, replaced)
}

impl Card {
    /// Marks the card as used, to sign its resident in to `account` (created by this or an earlier card). Needs no
    /// helper and no consent.
    pub fn redeem(&self, account: AccountId, today: Day) -> Result<Self, SignInCardRefusal> {
        self.on(today).check_step(CardStep::Redeem)?;
        Ok(Self { state: SignInCardState::Used, account: Some(account), used: Some(today), ..self.clone() })
    }
}

never_waits!(Card);

impl Auditable for Card {
    const NOUN: EntityKind = EntityKind::Card;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("resident", &self.resident.to_string());
        sheet.write_optional_text_digest("account", self.account.map(|id| id.to_string()).as_deref());
        sheet.write_enum("state", self.state);
        sheet.write_day("issued", self.issued);
        sheet.write_day("until", self.until);
        sheet.write_optional_day("used", self.used);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::states;
    use crate::token::StrEnum;
    use proptest::prelude::*;

    struct Source(Vec<u8>, usize);
    impl Entropy for Source {
        fn fill(&mut self, bytes: &mut [u8]) {
            for byte in bytes {
                *byte = self.0[self.1 % self.0.len()];
                self.1 += 1;
            }
        }
    }
    const SECRET: CodeHashingKey = CodeHashingKey([3; 32]);
    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn code() -> SignInCardCode {
        SignInCardCode::generate(&mut Source((1..=72).collect(), 0))
    }
    fn resident() -> ResidentId {
        ResidentId::from(Uuid::from_u128(1))
    }
    fn id(n: u128) -> CardId {
        CardId::from(Uuid::from_u128(n))
    }
    fn account() -> AccountId {
        AccountId::from(Uuid::from_u128(2))
    }
    fn card() -> Card {
        issue_sign_in_card(id(1), resident(), &code(), &SECRET, &[], day("2026-04-01")).0
    }

    #[test]
    fn a_code_is_read_as_people_type_it() {
        let code = code();
        let shown = code.to_string();
        assert_eq!(shown.len(), 11);
        for typed in
            [shown.clone(), shown.to_lowercase(), shown.replace('-', " "), format!(" {} ", shown.replace('-', "－"))]
        {
            assert_eq!(SignInCardCode::parse(&typed), Ok(code.clone()), "{typed}");
        }
        assert_eq!(SignInCardCode::parse("K7M2P"), Err(SignInCardRefusal::Length { typed: 5 }));
        assert_eq!(SignInCardCode::parse("O0I1LABCDE"), Err(SignInCardRefusal::Characters));
        assert_eq!(SignInCardCode::parse("一二三四五六七八九十"), Err(SignInCardRefusal::Characters));
        assert_eq!(format!("{code:?}"), "CardCode(..)");
    }

    proptest! {
        #[test]
        fn every_wrong_character_and_every_swap_is_found(bytes in prop::collection::vec(any::<u8>(), 72)) {
            prop_assume!(bytes.iter().any(|b| *b != 0xff));
            let code = SignInCardCode::generate(&mut Source(bytes, 0));
            let shown = code.to_string().replace('-', "").into_bytes();
            for place in 0..shown.len() {
                for other in CARD_CODE_ALPHABET {
                    let mut wrong = shown.clone();
                    wrong[place] = *other;
                    let read = SignInCardCode::parse(std::str::from_utf8(&wrong).unwrap());
                    prop_assert_eq!(read.is_ok(), *other == shown[place]);
                }
                for other in 0..place {
                    let mut wrong = shown.clone();
                    wrong.swap(place, other);
                    let read = SignInCardCode::parse(std::str::from_utf8(&wrong).unwrap());
                    prop_assert_eq!(read.is_ok(), shown[place] == shown[other]);
                }
            }
        }

        #[test]
        fn nothing_that_is_typed_breaks_the_reading(typed in ".*") {
            let _ = SignInCardCode::parse(&typed);
        }
    }

    #[test]
    fn a_card_opens_once_and_in_time() {
        let card = card();
        assert_eq!(card.until, day("2026-09-28"));
        assert!(matches!(card.redeem(account(), day("2026-09-29")), Err(SignInCardRefusal::Expired { .. })));
        let used = card.redeem(account(), day("2026-09-28")).unwrap();
        assert_eq!(used.account, Some(account()));
        assert_eq!(used.redeem(account(), day("2026-09-28")), Err(SignInCardRefusal::Used));
    }

    #[test]
    fn a_lost_card_opens_nothing_once_another_is_handed_out() {
        let lost = card();
        let other = Card { resident: ResidentId::from(Uuid::from_u128(9)), ..lost.clone() };
        let (new, replaced) =
            issue_sign_in_card(id(2), resident(), &code(), &SECRET, &[lost, other], day("2026-05-01"));
        assert_eq!(replaced.len(), 1);
        assert_eq!(replaced[0].redeem(account(), day("2026-05-02")), Err(SignInCardRefusal::Replaced));
        assert!(new.redeem(account(), day("2026-05-02")).is_ok());
    }

    #[test]
    fn a_card_is_known_by_a_keyed_hash_alone() {
        assert_eq!(card().hash, code().hash(&SECRET));
        assert_ne!(card().hash, code().hash(&CodeHashingKey([4; 32])));
    }

    #[test]
    fn the_diagram_draws_what_a_card_can_do() {
        let today = day("2026-04-02");
        let at = |state| Card { state, ..card() };
        let replaced = |state| {
            let (_, replaced) = issue_sign_in_card(id(2), resident(), &code(), &SECRET, &[at(state)], today);
            replaced.first().map(|old| old.state).ok_or(SignInCardRefusal::Used)
        };
        let steps = states::collect_transitions(
            SignInCardState::ALL,
            &[&|s| at(s).redeem(account(), today).map(|one| one.state), &replaced],
        );
        states::assert_matches_diagram(
            include_str!("../../../../docs/reference/accounts.md"),
            "card",
            SignInCardState::ALL,
            &[card().state],
            steps,
        );
    }
}
