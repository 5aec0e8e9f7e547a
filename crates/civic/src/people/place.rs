//! Places: county, townships, villages and communities, hamlets, with the codes by which everybody else knows them.

use crate::id::{MatterId, PlaceId};
use crate::record::{Noun, Recorded, Sheet};
use crate::refusal::TextFault;
use crate::refusals;
use crate::text;
use crate::time::Day;
use crate::tokens;
use crate::wait::{Audience, Wait, Waits, WorkKind};
use std::fmt;
use uuid::Uuid;

/// The longest name of a place, in characters.
pub const NAME_MAX: usize = 40;
/// The most hamlets that a village has codes for.
pub const HAMLETS_MAX: u8 = 99;

tokens! {
    /// What kind of place it is.
    pub enum PlaceKind = "place-kind" {
        /// A county, a county-level city or a district: the root of one county's installation.
        County = "county",
        /// A township, a town or a subdistrict.
        Township = "township",
        /// An administrative village, with a villagers' committee.
        Village = "village",
        /// A community, with a residents' committee.
        Community = "community",
        /// A natural village, a group, a courtyard: no official unit, but where people meet.
        Hamlet = "hamlet",
    }
    /// How deep a place lies; its code says so by its form.
    pub enum Level = "level" {
        /// County.
        County = "county",
        /// Township, town, subdistrict.
        Township = "township",
        /// Village or community.
        Village = "village",
        /// Hamlet.
        Hamlet = "hamlet",
    }
}

impl PlaceKind {
    /// The level of this kind.
    pub const fn level(self) -> Level {
        match self {
            Self::County => Level::County,
            Self::Township => Level::Township,
            Self::Village | Self::Community => Level::Village,
            Self::Hamlet => Level::Hamlet,
        }
    }
}

/// The letters that begin every public number of a place: 2 to 6 of A to Z.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Abbreviation(String);

impl Abbreviation {
    /// Reads letters in any case, also full-width.
    pub fn parse(typed: &str) -> Option<Self> {
        let letters = text::plain_digits(typed).trim().to_ascii_uppercase();
        ((2..=6).contains(&letters.len()) && letters.bytes().all(|b| b.is_ascii_uppercase())).then_some(Self(letters))
    }
    /// The letters.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Abbreviation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The code of a place: the 12-digit statistical division code (R-K-1: 1-2 province, 3-4 prefecture, 5-6 county by GB/T 2260,
/// 7-9 township, 10-12 village), and behind it for a hamlet, which has no official code, our own `-H01` to `-H99` (R-K-3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PlaceCode {
    county: u32,
    township: u16,
    village: u16,
    hamlet: u8,
}

impl PlaceCode {
    /// Reads `421221101201` or `421221101201-H02`; spaces and full-width digits are taken.
    ///
    /// A code whose parts leave a level out, or whose township digits lie outside 001-599 (R-K-1: 001-099 subdistrict, 100-199 town,
    /// 200-399 township, 400-599 quasi), is none.
    pub fn parse(typed: &str) -> Option<Self> {
        let bare: String = text::plain_digits(typed).chars().filter(|c| !c.is_whitespace()).collect();
        let (division, hamlet) = match bare.split_once(['-', '–', '—']) {
            Some((division, hamlet)) => (division, number(hamlet.strip_prefix(['H', 'h'])?, 2)?),
            None => (bare.as_str(), 0),
        };
        if division.len() != 12 || !division.bytes().all(|b| b.is_ascii_digit()) {
            return None;
        }
        let (county, rest) = division.split_at(6);
        let (township, village) = rest.split_at(3);
        let code = Self {
            county: number(county, 6)?,
            township: u16::try_from(number(township, 3)?).ok()?,
            village: u16::try_from(number(village, 3)?).ok()?,
            hamlet: u8::try_from(hamlet).ok()?,
        };
        // GB/T 2260 begins with the large regions 1 to 8; a code that ends in 00 is a prefecture's or a province's.
        let county_ok = (110_000..830_000).contains(&code.county) && !code.county.is_multiple_of(100);
        let whole = (code.village == 0 || code.township != 0) && (hamlet == 0 || code.village != 0);
        let named = bare.len() == 12 || hamlet != 0;
        (county_ok && code.township < 600 && whole && named).then_some(code)
    }

    /// How deep the place lies.
    pub const fn level(self) -> Level {
        match (self.township, self.village, self.hamlet) {
            (0, _, _) => Level::County,
            (_, 0, _) => Level::Township,
            (_, _, 0) => Level::Village,
            _ => Level::Hamlet,
        }
    }

    /// The code of the place above; `None` for a county.
    pub const fn parent(self) -> Option<Self> {
        match self.level() {
            Level::County => None,
            Level::Township => Some(Self { township: 0, ..self }),
            Level::Village => Some(Self { village: 0, ..self }),
            Level::Hamlet => Some(Self { hamlet: 0, ..self }),
        }
    }

    /// The kind that the code suggests. The last three digits of a residents' committee lie below 200, or below 500 from 400 (the
    /// practice of the statistical code lists); whoever knows better says so in the column `kind`.
    pub const fn usual_kind(self) -> PlaceKind {
        match (self.level(), self.village) {
            (Level::County, _) => PlaceKind::County,
            (Level::Township, _) => PlaceKind::Township,
            (Level::Village, 1..=199 | 400..=499) => PlaceKind::Community,
            (Level::Village, _) => PlaceKind::Village,
            (Level::Hamlet, _) => PlaceKind::Hamlet,
        }
    }
}

/// A number of exactly or (for hamlets) at most `digits` digits.
fn number(text: &str, digits: usize) -> Option<u32> {
    let fits = !text.is_empty() && text.len() <= digits && text.bytes().all(|b| b.is_ascii_digit());
    fits.then(|| text.parse().ok()).flatten()
}

impl fmt::Display for PlaceCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:06}{:03}{:03}", self.county, self.township, self.village)?;
        if self.hamlet > 0 {
            write!(f, "-H{:02}", self.hamlet)?;
        }
        Ok(())
    }
}

/// A place. Its code may change, its id never does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    pub id: PlaceId,
    pub kind: PlaceKind,
    pub code: PlaceCode,
    /// Its name, as people say it.
    pub name: String,
    /// The letters of its public numbers. Where there are none, those of the place above are used.
    pub abbreviation: Option<Abbreviation>,
    /// The place above; `None` for the county.
    pub parent: Option<PlaceId>,
    /// The first day on which it is this place.
    pub valid_from: Day,
    /// The last such day; open when `None`.
    pub valid_until: Option<Day>,
    /// What it became when it ended: merged, renamed, given another code.
    pub became: Option<PlaceId>,
    /// The public telephone number of a village's office. Its hamlets show it too.
    pub phone: Option<String>,
    pub version: i64,
}

refusals! {
    /// Why something is not done with a place.
    pub enum PlaceRefusal {
        /// A place beside it is called so.
        NameTaken => Invalid("refusal-place-name-taken").field("name"),
        /// These are no two to six letters.
        NoLetters => Invalid("refusal-place-no-letters").field("letters"),
        /// The public numbers of another place begin with these letters.
        LettersTaken => Invalid("refusal-place-letters-taken").field("letters"),
        /// This is no telephone number.
        NoPhone => Invalid("refusal-place-no-phone").field("office"),
        /// This is no code.
        NoCode => Invalid("refusal-place-no-code").field("code"),
        /// The code belongs elsewhere.
        CodeElsewhere => Invalid("refusal-place-code-elsewhere").field("code"),
        /// Another place has or had the code.
        CodeTaken => Invalid("refusal-place-code-taken").field("code"),
        /// There are as many hamlets as there are codes.
        Full => Conflict("refusal-place-full").field("name").values(max = HAMLETS_MAX),
        /// Nothing lies below a hamlet.
        Lowest => Invalid("refusal-place-lowest").field("name"),
        /// Something still stands there.
        InUse(left: Left) => Conflict("refusal-place-in-use").field("became")
            .values(places = left.places, households = left.households, posts = left.posts),
        /// It has ended already.
        Ended { until: Day } => Conflict("refusal-place-ended").values(until),
        /// It would end before it began.
        EndsBeforeItBegins { from: Day } => Invalid("refusal-place-ends-before-it-begins").field("until").values(from),
        /// It would become itself.
        BecomesItself => Invalid("refusal-place-becomes-itself").field("became"),
    } wraps {
        /// A text is not taken.
        Text(TextFault),
    }
}

/// What still stands at a place on its last day.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Left {
    /// Places below it.
    pub places: i64,
    /// Households on its roll.
    pub households: i64,
    /// Posts that somebody holds there.
    pub posts: i64,
}

/// What a place is called, as typed.
#[derive(Clone, Copy, Debug, Default)]
pub struct Naming<'t> {
    pub name: &'t str,
    /// The letters of its public numbers; nothing where it uses those of the place above.
    pub letters: &'t str,
    /// The place that has these letters already.
    pub lettered: Option<PlaceId>,
}

impl Naming<'_> {
    /// Name and letters of the place `own` (none while it is new) among `there`, the places beside it.
    fn read(
        &self,
        own: Option<PlaceId>,
        there: &[Place],
        today: Day,
        refusals: &mut Vec<PlaceRefusal>,
    ) -> (String, Option<Abbreviation>) {
        let name = text::line(self.name, NAME_MAX).map_err(TextFault::at("name"));
        let taken = |name: &String| {
            there.iter().any(|place| Some(place.id) != own && place.holds_on(today) && text::same(&place.name, name))
        };
        match &name {
            Err(fault) => refusals.push((*fault).into()),
            Ok(name) if taken(name) => refusals.push(PlaceRefusal::NameTaken),
            Ok(_) => {}
        }
        let letters = Abbreviation::parse(self.letters);
        if letters.is_none() && !self.letters.trim().is_empty() {
            refusals.push(PlaceRefusal::NoLetters);
        }
        if letters.is_some() && self.lettered.is_some_and(|other| Some(other) != own) {
            refusals.push(PlaceRefusal::LettersTaken);
        }
        (name.unwrap_or_default(), letters)
    }
}

impl Place {
    /// Whether it is a place on that day.
    pub fn holds_on(&self, day: Day) -> bool {
        self.valid_from <= day && self.valid_until.is_none_or(|until| day <= until)
    }

    /// A place that is new directly under this one from `today` on. A hamlet gets the next code of its village; every other place has an
    /// official `code`, from which its kind follows. `there` are all that ever lay directly under this one.
    ///
    /// # Errors
    /// Everything that is wrong with what was typed.
    pub fn founded_below(
        &self,
        id: PlaceId,
        naming: Naming<'_>,
        code: &str,
        there: &[Self],
        today: Day,
    ) -> Result<Self, Vec<PlaceRefusal>> {
        let mut refusals = Vec::new();
        let (name, abbreviation) = naming.read(None, there, today, &mut refusals);
        let code = match self.kind.level() {
            Level::Hamlet => Err(PlaceRefusal::Lowest),
            Level::Village => (1..=HAMLETS_MAX)
                .map(|hamlet| PlaceCode { hamlet, ..self.code })
                .find(|code| there.iter().all(|place| place.code != *code))
                .ok_or(PlaceRefusal::Full),
            _ => match PlaceCode::parse(code) {
                None => Err(PlaceRefusal::NoCode),
                Some(code) if code.parent() != Some(self.code) => Err(PlaceRefusal::CodeElsewhere),
                Some(code) if there.iter().any(|place| place.code == code) => Err(PlaceRefusal::CodeTaken),
                Some(code) => Ok(code),
            },
        };
        if let Some(until) = self.valid_until {
            refusals.push(PlaceRefusal::Ended { until });
        }
        match code {
            Ok(code) if refusals.is_empty() => Ok(Self {
                id,
                kind: code.usual_kind(),
                code,
                name,
                abbreviation,
                parent: Some(self.id),
                valid_from: today,
                valid_until: None,
                became: None,
                phone: None,
                version: 1,
            }),
            Ok(_) => Err(refusals),
            Err(refusal) => {
                refusals.push(refusal);
                Err(refusals)
            }
        }
    }

    /// The place under another name or with other letters. What has a number keeps it. `there` are the places beside it.
    ///
    /// # Errors
    /// Everything that is wrong with what was typed.
    pub fn renamed(&self, naming: Naming<'_>, there: &[Self], today: Day) -> Result<Self, Vec<PlaceRefusal>> {
        let mut refusals = Vec::new();
        let (name, abbreviation) = naming.read(Some(self.id), there, today, &mut refusals);
        if let Some(until) = self.valid_until {
            refusals.push(PlaceRefusal::Ended { until });
        }
        if refusals.is_empty() { Ok(Self { name, abbreviation, ..self.clone() }) } else { Err(refusals) }
    }

    /// The place with that telephone number, or with none if `typed` is empty.
    ///
    /// A number has 5 to 15 digits and may begin with `+`. Spaces, brackets and dashes between digits become one hyphen.
    pub fn with_phone(&self, typed: &str) -> Result<Self, PlaceRefusal> {
        let plain = text::plain_digits(typed);
        let plain = plain.trim();
        let (plus, rest) = plain.strip_prefix('+').map_or(("", plain), |rest| ("+", rest));
        let groups: Vec<&str> = rest.split([' ', '(', ')', '-', '–', '—']).filter(|group| !group.is_empty()).collect();
        let digits = groups.concat();
        let fits = (5..=15).contains(&digits.len()) && digits.bytes().all(|b| b.is_ascii_digit());
        if !fits && !plain.is_empty() {
            return Err(PlaceRefusal::NoPhone);
        }
        Ok(Self { phone: fits.then(|| format!("{plus}{}", groups.join("-"))), ..self.clone() })
    }

    /// Ends it on the day `until`, with what it became, once nothing is `left` there. Nothing that happened there moves: old matters keep
    /// their place and number.
    pub fn end(&self, until: Day, became: Option<PlaceId>, left: Left) -> Result<Self, PlaceRefusal> {
        if let Some(until) = self.valid_until {
            return Err(PlaceRefusal::Ended { until });
        }
        if until < self.valid_from {
            return Err(PlaceRefusal::EndsBeforeItBegins { from: self.valid_from });
        }
        if became == Some(self.id) {
            return Err(PlaceRefusal::BecomesItself);
        }
        if left != Left::default() {
            return Err(PlaceRefusal::InUse(left));
        }
        Ok(Self { valid_until: Some(until), became, ..self.clone() })
    }
}

/// The village in a line of places: a place and those above it, innermost first.
pub fn village_of(line: &[Place]) -> Option<&Place> {
    line.iter().find(|place| place.kind.level() == Level::Village)
}

/// A place as people name it, from the outside in and without the county: 官桥镇竹溪村柳塆. Nothing for the county itself.
pub fn whole_name(line: &[Place]) -> String {
    line.iter().rev().skip(1).map(|place| place.name.as_str()).collect()
}

impl Waits for Place {
    /// The day of the oldest printed note that waits here. One wait stands for all notes, so none names a resident.
    type Known = Option<Day>;
    fn waits(&self, oldest_note: &Option<Day>) -> Vec<Wait> {
        Wait::duty(WorkKind::NotificationDeliver, self.id)
            .seen_by(Audience::Staff)
            .since(*oldest_note)
            .when(oldest_note.is_some())
    }
}

impl Recorded for Place {
    const NOUN: Noun = Noun::Place;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.token("kind", self.kind);
        sheet.word("code", &self.code.to_string());
        sheet.text("name", &self.name);
        sheet.word_or_none("abbreviation", self.abbreviation.as_ref().map(Abbreviation::as_str));
        sheet.id_or_none("parent", self.parent);
        sheet.day("valid_from", self.valid_from);
        sheet.day_or_none("valid_until", self.valid_until);
        sheet.id_or_none("became", self.became);
        // Absent without a number, so that older entries still match.
        if let Some(phone) = &self.phone {
            sheet.text("phone", phone);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_code_says_how_deep_the_place_lies() {
        for (code, level, parent) in [
            ("421221000000", Level::County, None),
            ("421221101000", Level::Township, Some("421221000000")),
            ("421221101201", Level::Village, Some("421221101000")),
            ("421221101201-H02", Level::Hamlet, Some("421221101201")),
        ] {
            let read = PlaceCode::parse(code).unwrap();
            assert_eq!(read.to_string(), code);
            assert_eq!(read.level(), level, "{code}");
            assert_eq!(read.parent().map(|p| p.to_string()).as_deref(), parent);
        }
        assert_eq!(PlaceCode::parse("４２１２２１ 101 201—h2").unwrap().to_string(), "421221101201-H02");
    }

    #[test]
    fn a_code_that_is_none_is_not_taken() {
        for code in [
            "",
            "42122110120",
            "4212211012011",
            "421221000201",     // a village without a township
            "421221601201",     // no township has 601
            "421200101201",     // a prefecture
            "001221101201",     // no region begins with 0
            "421221101000-H01", // a hamlet without a village
            "421221101201-H00",
            "421221101201-H100",
            "421221101201-X01",
            "421221101201-",
            "42122110120a",
        ] {
            assert_eq!(PlaceCode::parse(code), None, "{code}");
        }
    }

    #[test]
    fn a_new_hamlet_gets_the_next_code_and_everything_else_its_official_one() {
        let (village, today) = (village(), day("2026-04-12"));
        let id = |n| PlaceId::from(Uuid::from_u128(n));
        let named = |name| Naming { name, ..Naming::default() };
        let first = village.founded_below(id(3), named("柳塆"), "", &[], today).unwrap();
        assert_eq!((first.code.to_string().as_str(), first.parent), ("421221101201-H01", Some(village.id)));
        let second = village.founded_below(id(4), named("石埠"), "", std::slice::from_ref(&first), today).unwrap();
        assert_eq!(second.code.to_string(), "421221101201-H02");
        // The code of one that is gone stands on old slips still.
        let gone = first.end(today, Some(second.id), Left::default()).unwrap();
        let there = [gone, second];
        let again = village.founded_below(id(5), named("柳塆"), "", &there, today.plus(1)).unwrap();
        assert_eq!(again.code.to_string(), "421221101201-H03");
        let refused = |place: &Place, naming, code, there: &[Place]| {
            place.founded_below(id(6), naming, code, there, today.plus(1)).unwrap_err()
        };
        assert_eq!(refused(&village, named("石埠"), "", &there), [PlaceRefusal::NameTaken]);
        assert_eq!(refused(&again, named("角落"), "", &[]), [PlaceRefusal::Lowest]);

        let township =
            Place { code: PlaceCode::parse("421221101000").unwrap(), kind: PlaceKind::Township, ..village.clone() };
        let lettered = Naming { name: "桥头社区", letters: "qt", lettered: None };
        let made = township.founded_below(id(7), lettered, "421221101002", &[], today).unwrap();
        assert_eq!((made.kind, made.abbreviation), (PlaceKind::Community, Abbreviation::parse("QT")));
        let beside = std::slice::from_ref(&village);
        for (code, refusal) in [
            ("", PlaceRefusal::NoCode),
            ("421221102201", PlaceRefusal::CodeElsewhere),
            ("421221101201", PlaceRefusal::CodeTaken),
        ] {
            assert_eq!(refused(&township, lettered, code, beside), [refusal]);
        }
        let wrong = Naming { name: "", letters: "1", lettered: None };
        assert_eq!(refused(&township, wrong, "x", beside).len(), 3);
        let taken = Naming { lettered: Some(id(1)), ..lettered };
        assert_eq!(refused(&township, taken, "421221101002", beside), [PlaceRefusal::LettersTaken]);
    }

    #[test]
    fn there_are_as_many_hamlets_as_codes() {
        let (village, today) = (village(), day("2026-04-12"));
        let mut there = Vec::new();
        for n in 1..=u128::from(HAMLETS_MAX) {
            let name = format!("{n}组");
            let naming = Naming { name: &name, ..Naming::default() };
            there
                .push(village.founded_below(PlaceId::from(Uuid::from_u128(n + 9)), naming, "", &there, today).unwrap());
        }
        let one_more = Naming { name: "再一组", ..Naming::default() };
        let refused = village.founded_below(PlaceId::from(Uuid::from_u128(1)), one_more, "", &there, today);
        assert_eq!(refused, Err(vec![PlaceRefusal::Full]));
    }

    #[test]
    fn a_place_is_renamed_and_keeps_everything_else() {
        let place = village();
        let to = |name, lettered| Naming { name, letters: "ZX", lettered };
        let renamed =
            place.renamed(to("竹溪口村", Some(place.id)), std::slice::from_ref(&place), day("2026-04-12")).unwrap();
        assert_eq!(
            renamed,
            Place { name: "竹溪口村".into(), abbreviation: Abbreviation::parse("ZX"), ..place.clone() }
        );
        let other = Place { id: PlaceId::from(Uuid::from_u128(2)), name: "梨园村".into(), ..place.clone() };
        assert_eq!(place.renamed(to("梨园村", None), &[other], day("2026-04-12")), Err(vec![PlaceRefusal::NameTaken]));
    }

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }

    fn village() -> Place {
        Place {
            id: PlaceId::from(Uuid::from_u128(1)),
            kind: PlaceKind::Village,
            code: PlaceCode::parse("421221101201").unwrap(),
            name: "竹溪村".into(),
            abbreviation: None,
            parent: None,
            valid_from: day("2020-01-01"),
            valid_until: None,
            became: None,
            phone: None,
            version: 1,
        }
    }

    #[test]
    fn a_place_ends_once_and_points_to_what_it_became() {
        let place = village();
        let other = PlaceId::from(Uuid::from_u128(2));
        let nothing = Left::default();
        assert_eq!(place.end(day("2026-06-30"), Some(place.id), nothing), Err(PlaceRefusal::BecomesItself));
        assert!(place.end(day("2019-12-31"), None, nothing).is_err());
        let lived = Left { households: 1, ..nothing };
        assert_eq!(place.end(day("2026-06-30"), Some(other), lived), Err(PlaceRefusal::InUse(lived)));
        let ended = place.end(day("2026-06-30"), Some(other), nothing).unwrap();
        assert!(ended.holds_on(day("2026-06-30")) && !ended.holds_on(day("2026-07-01")));
        assert!(matches!(ended.end(day("2026-07-30"), None, nothing), Err(PlaceRefusal::Ended { .. })));
    }

    proptest! {
        #[test]
        fn a_place_code_is_read_back(county in 110_101_u32..110_200, township in 1_u16..600, village in 1_u16..1000, hamlet in 1_u8..100) {
            let code = PlaceCode { county, township, village, hamlet };
            for code in [Some(code), code.parent(), code.parent().and_then(PlaceCode::parent)].into_iter().flatten() {
                prop_assert_eq!(PlaceCode::parse(&code.to_string()), (county % 100 != 0).then_some(code));
            }
        }
    }
}
