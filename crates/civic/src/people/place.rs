//! Places: the county, townships, villages, communities and hamlets, with their division codes.

use crate::id::{MatterId, PlaceId};
use crate::people::standing::StaffRole;
use crate::public::{Public, SearchListing};
use crate::record::public_parts::PublicPartKind;
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::TextFieldError;
use crate::refusals;
use crate::str_enum;
use crate::text;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use std::fmt;
use uuid::Uuid;

/// Maximum length of a place's name, in characters.
pub const NAME_CHARS_MAX: usize = 40;
/// Maximum number of hamlets per village, set by the code format.
pub const HAMLETS_PER_VILLAGE_MAX: u8 = 99;

/// 东莞, 中山 and 儋州 have townships and no counties, so each stands for a county.
const CITIES_WITHOUT_COUNTIES: [u32; 3] = [441_900, 442_000, 460_400];

/// The official list names a village after its committee. People say 梁堰村 for 梁堰村委会 and for 梁堰村村民委员会.
pub fn shorten_place_name(name: &str) -> String {
    let endings = [
        ("村民委员会", "村"),
        ("村委员会", "村"),
        ("村委会", "村"),
        ("村委", "村"),
        ("居民委员会", "社区"),
        ("居委会", "社区"),
        ("居委", "社区"),
        ("牧民委员会", "村"),
        ("牧委会", "村"),
        ("委员会", ""),
        ("办事处", ""),
    ];
    match endings.iter().find_map(|(ending, kind)| Some((name.strip_suffix(ending)?, *kind))) {
        Some((stem, _)) if ["村", "社区", "嘎查", "街道"].iter().any(|kind| stem.ends_with(kind)) => {
            stem.to_owned()
        }
        Some((stem, kind)) if !stem.is_empty() && !kind.is_empty() => format!("{stem}{kind}"),
        _ => name.to_owned(),
    }
}

str_enum! {
    pub enum PlaceKind = "place-kind" {
        /// A county, a county-level city or a district: the root of one county's installation.
        County = "county",
        /// A township, a town or a subdistrict.
        Township = "township",
        /// An administrative village, with a villagers' committee.
        Village = "village",
        /// A community, with a residents' committee.
        Community = "community",
        /// A natural village, villagers' group or courtyard: not an official unit, but where people meet.
        Hamlet = "hamlet",
    }
    /// The depth of a place in the hierarchy, which its code also shows.
    pub enum PlaceLevel = "level" {
        County = "county",
        /// Township, town, subdistrict.
        Township = "township",
        /// Village or community.
        Village = "village",
        Hamlet = "hamlet",
    }
}

impl PlaceKind {
    pub const fn level(self) -> PlaceLevel {
        match self {
            Self::County => PlaceLevel::County,
            Self::Township => PlaceLevel::Township,
            Self::Village | Self::Community => PlaceLevel::Village,
            Self::Hamlet => PlaceLevel::Hamlet,
        }
    }
}

/// The letters that start a place's public matter numbers (`ZX` in `ZX-2026-017`): 2 to 6 letters from A to Z.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PlaceAbbreviation(String);

impl PlaceAbbreviation {
    /// Parses the letters in upper or lower case, including full-width forms.
    pub fn parse(typed: &str) -> Option<Self> {
        let letters = text::to_half_width(typed).trim().to_ascii_uppercase();
        ((2..=6).contains(&letters.len()) && letters.bytes().all(|b| b.is_ascii_uppercase())).then_some(Self(letters))
    }
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for PlaceAbbreviation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A place's 12-digit statistical division code (R-K-1: digits 1-2 province, 3-4 prefecture, 5-6 county by GB/T 2260,
/// 7-9 township, 10-12 village). A hamlet has no official code, so it gets its village's code plus our own suffix
/// `-H01` to `-H99` (R-K-3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PlaceCode {
    county: u32,
    township: u16,
    village: u16,
    hamlet: u8,
}

impl PlaceCode {
    /// Parses `421221101201` or `421221101201-H02`. Accepts spaces and full-width digits.
    ///
    /// Returns `None` if the code skips a level, or if its township digits are outside 001-599 (R-K-1: 001-099
    /// subdistrict, 100-199 town, 200-399 township, 400-599 quasi).
    pub fn parse(typed: &str) -> Option<Self> {
        let bare: String = text::to_half_width(typed).chars().filter(|c| !c.is_whitespace()).collect();
        let (division, hamlet) = match bare.split_once(['-', '–', '—']) {
            Some((division, hamlet)) => (division, parse_digits(hamlet.strip_prefix(['H', 'h'])?, 2)?),
            None => (bare.as_str(), 0),
        };
        if division.len() != 12 || !division.bytes().all(|b| b.is_ascii_digit()) {
            return None;
        }
        let (county, rest) = division.split_at(6);
        let (township, village) = rest.split_at(3);
        let code = Self {
            county: parse_digits(county, 6)?,
            township: u16::try_from(parse_digits(township, 3)?).ok()?,
            village: u16::try_from(parse_digits(village, 3)?).ok()?,
            hamlet: u8::try_from(hamlet).ok()?,
        };
        // In GB/T 2260 the first digit is a region from 1 to 8, and a code ending in 00 is a prefecture or province,
        // not a county.
        let county_ok = (110_000..830_000).contains(&code.county)
            && (!code.county.is_multiple_of(100) || CITIES_WITHOUT_COUNTIES.contains(&code.county));
        let whole = (code.village == 0 || code.township != 0) && (hamlet == 0 || code.village != 0);
        let named = bare.len() == 12 || hamlet != 0;
        (county_ok && code.township < 600 && whole && named).then_some(code)
    }

    pub const fn level(self) -> PlaceLevel {
        match (self.township, self.village, self.hamlet) {
            (0, _, _) => PlaceLevel::County,
            (_, 0, _) => PlaceLevel::Township,
            (_, _, 0) => PlaceLevel::Village,
            _ => PlaceLevel::Hamlet,
        }
    }

    pub const fn is_in_county_of(self, other: Self) -> bool {
        self.county == other.county
    }

    /// The statistical codes 001 to 099 belong to subdistricts (街道).
    pub const fn is_in_subdistrict(self) -> bool {
        matches!(self.township, 1..=99)
    }

    /// The village in which the place was set up. A merger changes no code, so this names its collective and its books.
    #[must_use]
    pub const fn village(self) -> Self {
        Self { hamlet: 0, ..self }
    }

    /// The code of the place's first parent; `None` for a county.
    pub const fn parent(self) -> Option<Self> {
        match self.level() {
            PlaceLevel::County => None,
            PlaceLevel::Township => Some(Self { township: 0, ..self }),
            PlaceLevel::Village => Some(Self { village: 0, ..self }),
            PlaceLevel::Hamlet => Some(Self { hamlet: 0, ..self }),
        }
    }

    /// Infers the kind from the code. In the statistical code lists, the last three digits of a residents' committee
    /// are below 200 or within 400-499. The `kind` column can override this.
    pub const fn inferred_kind(self) -> PlaceKind {
        match (self.level(), self.village) {
            (PlaceLevel::County, _) => PlaceKind::County,
            (PlaceLevel::Township, _) => PlaceKind::Township,
            (PlaceLevel::Village, 1..=199 | 400..=499) => PlaceKind::Community,
            (PlaceLevel::Village, _) => PlaceKind::Village,
            (PlaceLevel::Hamlet, _) => PlaceKind::Hamlet,
        }
    }
}

/// Parses a number of at most `digits` digits.
fn parse_digits(text: &str, digits: usize) -> Option<u32> {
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
    /// The name that pages show.
    pub name: String,
    /// The stored name, where `name` is shortened from it.
    pub listed_name: Option<String>,
    /// The letters that start the place's public matter numbers (`ZX` in `ZX-2026-017`). If `None`, the parent's are
    /// used.
    pub abbreviation: Option<PlaceAbbreviation>,
    /// The parent place; `None` for the county.
    pub parent: Option<PlaceId>,
    pub valid_from: Day,
    /// The last valid day, or `None` if open-ended.
    pub valid_until: Option<Day>,
    /// The successor, if the place ended through a merger, renaming or change of code.
    pub became: Option<PlaceId>,
    /// The public telephone number of a village's office. Its hamlets show it too.
    pub phone: Option<String>,
    /// The village has said that it keeps no cash book here, so its desk does not ask for one. It can still open one.
    pub declines_cashbook: bool,
    pub version: i64,
}

refusals! {
    pub enum PlaceRefusal {
        /// A sibling place has this name.
        NameTaken => Invalid("refusal-place-name-taken").field("name"),
        /// The abbreviation is not two to six letters.
        NoLetters => Invalid("refusal-place-no-letters").field("letters"),
        /// Another place uses this abbreviation.
        LettersTaken => Invalid("refusal-place-letters-taken").field("letters"),
        /// The telephone number is invalid.
        NoPhone => Invalid("refusal-place-no-phone").field("office"),
        /// The division code is invalid.
        NoCode => Invalid("refusal-place-no-code").field("code"),
        /// The division code belongs to a place under a different parent.
        CodeElsewhere => Invalid("refusal-place-code-elsewhere").field("code"),
        /// Another place has or had the code.
        CodeTaken => Invalid("refusal-place-code-taken").field("code"),
        /// All hamlet codes of the village are taken.
        Full => Conflict("refusal-place-full").field("name").values(max = HAMLETS_PER_VILLAGE_MAX),
        /// A hamlet cannot have child places.
        Lowest => Invalid("refusal-place-lowest").field("name"),
        /// The place still has child places, households or appointments.
        InUse(left: PlaceDependentCounts) => Conflict("refusal-place-in-use").field("became")
            .values(places = left.places, households = left.households, posts = left.posts),
        Ended { until: Day } => Conflict("refusal-place-ended").values(until),
        EndsBeforeItBegins { from: Day } => Invalid("refusal-place-ends-before-it-begins").field("until").values(from),
        /// The place would be its own successor.
        BecomesItself => Invalid("refusal-place-becomes-itself").field("became"),
    } wraps {
        Text(TextFieldError),
    }
}

/// Counts of the records that still depend on a place on its last day.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PlaceDependentCounts {
    /// Child places.
    pub places: i64,
    /// Households in the place's register.
    pub households: i64,
    /// Active staff appointments at the place.
    pub posts: i64,
}

/// The unvalidated name and abbreviation of a place.
#[derive(Clone, Copy, Debug, Default)]
pub struct PlaceNameInput<'t> {
    pub name: &'t str,
    /// The abbreviation that starts the place's public matter numbers. Empty to use the parent's.
    pub letters: &'t str,
    /// The place that already has this abbreviation, if any.
    pub lettered: Option<PlaceId>,
}

impl PlaceNameInput<'_> {
    /// Validates a place's name and abbreviation. `own` is the place's id (`None` for a new place), and `there` are its
    /// sibling places.
    fn validate(
        &self,
        own: Option<PlaceId>,
        there: &[Place],
        today: Day,
        refusals: &mut Vec<PlaceRefusal>,
    ) -> (String, Option<PlaceAbbreviation>) {
        let name = text::parse_line(self.name, NAME_CHARS_MAX).map_err(TextFieldError::for_field("name"));
        let taken = |name: &String| {
            there.iter().any(|place| {
                Some(place.id) != own
                    && place.is_valid_on(today)
                    && text::looks_same(&shorten_place_name(&place.name), &shorten_place_name(name))
            })
        };
        match &name {
            Err(fault) => refusals.push((*fault).into()),
            Ok(name) if taken(name) => refusals.push(PlaceRefusal::NameTaken),
            Ok(_) => {}
        }
        let letters = PlaceAbbreviation::parse(self.letters);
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
    pub fn with_short_name(self) -> Self {
        let name = shorten_place_name(&self.name);
        Self { listed_name: Some(self.name).filter(|own| *own != name), name, ..self }
    }

    /// The name that is stored, recorded and given to programs.
    pub fn official_name(&self) -> &str {
        self.listed_name.as_deref().unwrap_or(&self.name)
    }

    pub fn is_valid_on(&self, day: Day) -> bool {
        self.valid_from <= day && self.valid_until.is_none_or(|until| day <= until)
    }

    /// Creates a child place, valid from `today`. A hamlet gets its village's next free code. Any other place needs an
    /// official `code`, which determines its kind. `there` are all past and present children.
    ///
    /// # Errors
    /// Returns all validation errors.
    pub fn create_child(
        &self,
        id: PlaceId,
        naming: PlaceNameInput<'_>,
        code: &str,
        there: &[Self],
        today: Day,
    ) -> Result<Self, Vec<PlaceRefusal>> {
        let mut refusals = Vec::new();
        let (name, abbreviation) = naming.validate(None, there, today, &mut refusals);
        let code = match self.kind.level() {
            PlaceLevel::Hamlet => Err(PlaceRefusal::Lowest),
            PlaceLevel::Village => (1..=HAMLETS_PER_VILLAGE_MAX)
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
                kind: code.inferred_kind(),
                code,
                name,
                abbreviation,
                parent: Some(self.id),
                valid_from: today,
                valid_until: None,
                became: None,
                listed_name: None,
                phone: None,
                declines_cashbook: false,
                version: 1,
            }),
            Ok(_) => Err(refusals),
            Err(refusal) => {
                refusals.push(refusal);
                Err(refusals)
            }
        }
    }

    /// Changes the name or abbreviation. Existing public numbers stay. `there` are the sibling places.
    ///
    /// # Errors
    /// Returns all validation errors.
    pub fn rename(&self, naming: PlaceNameInput<'_>, there: &[Self], today: Day) -> Result<Self, Vec<PlaceRefusal>> {
        let mut refusals = Vec::new();
        let (name, abbreviation) = naming.validate(Some(self.id), there, today, &mut refusals);
        if let Some(until) = self.valid_until {
            refusals.push(PlaceRefusal::Ended { until });
        }
        if refusals.is_empty() {
            Ok(Self {
                listed_name: self.listed_name.clone().filter(|_| name == self.name),
                name,
                abbreviation,
                ..self.clone()
            })
        } else {
            Err(refusals)
        }
    }

    /// Returns the place with this telephone number, or without one if `typed` is empty.
    ///
    /// A number has 5 to 15 digits and may begin with `+`. Spaces, brackets and dashes between digits become one
    /// hyphen.
    pub fn with_phone(&self, typed: &str) -> Result<Self, PlaceRefusal> {
        let plain = text::to_half_width(typed);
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

    /// Ends the place on `until`, with `became` as its successor. Fails if `left` counts any dependents. Old matters
    /// keep their place and number.
    pub fn end(&self, until: Day, became: Option<PlaceId>, left: PlaceDependentCounts) -> Result<Self, PlaceRefusal> {
        if let Some(until) = self.valid_until {
            return Err(PlaceRefusal::Ended { until });
        }
        if until < self.valid_from {
            return Err(PlaceRefusal::EndsBeforeItBegins { from: self.valid_from });
        }
        if became == Some(self.id) {
            return Err(PlaceRefusal::BecomesItself);
        }
        if left != PlaceDependentCounts::default() {
            return Err(PlaceRefusal::InUse(left));
        }
        Ok(Self { valid_until: Some(until), became, ..self.clone() })
    }
}

pub fn list_place_ids(places: &[Place]) -> Vec<PlaceId> {
    places.iter().map(|place| place.id).collect()
}

/// Finds the village that answers for a place today. `ancestors` are innermost first, and a merged village is followed by its successor.
pub fn find_village(ancestors: &[Place]) -> Option<&Place> {
    ancestors.iter().rfind(|place| place.kind.level() == PlaceLevel::Village)
}

/// Joins the names from outermost to innermost, without the county: 官桥镇竹溪村柳塆. Empty for the county itself.
pub fn format_full_place_name(ancestors: &[Place]) -> String {
    ancestors.iter().rev().skip(1).map(|place| place.name.as_str()).collect()
}

/// Since when something of each kind waits at a place. One task covers all of a kind, so that it names no resident.
#[derive(Clone, Copy, Debug, Default)]
pub struct PlaceBacklog {
    pub printed_note: Option<Day>,
    pub departure: Option<Day>,
    pub has_disputed_departure: bool,
    pub operating_fault: Option<Day>,
    /// The last day on which all the posts that the place ever had are held.
    pub staffed_until: Option<Day>,
}

impl Waits for Place {
    type Known = PlaceBacklog;

    fn waits(&self, backlog: &PlaceBacklog) -> Vec<PendingTask> {
        let task = |kind, since: Option<Day>| {
            since.map(|since| {
                PendingTask::new_staff_task(kind, self.id)
                    .with_visibility(PendingTaskVisibility::Staff)
                    .with_pending_since_day(since)
            })
        };

        let above = if self.kind == PlaceKind::Township { StaffRole::County } else { StaffRole::Township };
        let vacant_from = backlog.staffed_until.filter(|_| self.valid_until.is_none()).map(|day| day.plus_days(1));

        let tasks = [
            task(PendingTaskKind::PostFill, vacant_from).map(|task| PendingTask {
                from: vacant_from,
                ..task.with_title(&self.name).with_addressee(PendingTaskAddressee::Post(above))
            }),
            task(PendingTaskKind::NotificationDeliver, backlog.printed_note),
            task(PendingTaskKind::DepartureConfirm, backlog.departure).map(|task| PendingTask {
                urgent: backlog.has_disputed_departure,
                ..task.with_due_day(backlog.departure.map(|day| day.period_end(super::departure::CONFIRMATION_DAYS)))
            }),
            task(PendingTaskKind::OperatingMend, backlog.operating_fault)
                .map(|task| PendingTask { urgent: true, ..task }),
        ];
        tasks.into_iter().flatten().collect()
    }
}

impl Public for Place {
    /// Places have their own directory pages.
    const LISTED: bool = false;

    fn public(&self) -> Option<SearchListing> {
        None
    }

    fn list_unindexed_parts(&self) -> Vec<(PublicPartKind, String)> {
        self.phone.iter().map(|phone| (PublicPartKind::Contact, phone.clone())).collect()
    }
}

impl Auditable for Place {
    const NOUN: EntityKind = EntityKind::Place;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("kind", self.kind);
        sheet.write_unsalted_str("code", &self.code.to_string());
        sheet.write_text_digest("name", self.official_name());
        sheet.write_optional_unsalted_str("abbreviation", self.abbreviation.as_ref().map(PlaceAbbreviation::as_str));
        sheet.write_optional_id("parent", self.parent);
        sheet.write_day("valid_from", self.valid_from);
        sheet.write_optional_day("valid_until", self.valid_until);
        sheet.write_optional_id("became", self.became);
        // Omit the field if there is no phone number, so that older audit log entries still match the row.
        if let Some(phone) = &self.phone {
            sheet.write_text_digest("phone", phone);
        }
        if self.declines_cashbook {
            sheet.write_bool("declines_cashbook", true);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn invisible_characters_never_spoil_a_number_or_a_code() {
        use crate::text::{parse_count, parse_phone};
        for mark in ['\u{202d}', '\u{202c}', '\u{202a}', '\u{200e}', '\u{200b}', '\u{feff}', '\u{2068}', '\u{a0}'] {
            let marked = |text: &str| format!("{mark} {text}{mark}");
            assert_eq!(parse_phone(&marked("+86 139\u{a0}0000\u{2011}1234")).as_deref(), Some("13900001234"));
            assert_eq!(parse_count(&marked("7"), 9), Some(7));
            assert!(PlaceCode::parse(&marked("429990101201")).is_some());
            assert!(PlaceAbbreviation::parse(&marked("ZX")).is_some());
            assert!(crate::time::Day::parse(&marked("2026-04-12")).is_some());
            assert_eq!(crate::people::account::parse_staff_user_name(&marked("wang")).unwrap(), "wang");
        }
    }

    #[test]
    fn a_code_says_how_deep_the_place_lies() {
        for (code, level, parent) in [
            ("421221000000", PlaceLevel::County, None),
            ("421221101000", PlaceLevel::Township, Some("421221000000")),
            ("421221101201", PlaceLevel::Village, Some("421221101000")),
            ("421221101201-H02", PlaceLevel::Hamlet, Some("421221101201")),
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
        let named = |name| PlaceNameInput { name, ..PlaceNameInput::default() };
        let first = village.create_child(id(3), named("柳塆"), "", &[], today).unwrap();
        assert_eq!((first.code.to_string().as_str(), first.parent), ("421221101201-H01", Some(village.id)));
        let second = village.create_child(id(4), named("石埠"), "", std::slice::from_ref(&first), today).unwrap();
        assert_eq!(second.code.to_string(), "421221101201-H02");
        // The code of one that is gone stands on old slips still.
        let gone = first.end(today, Some(second.id), PlaceDependentCounts::default()).unwrap();
        let there = [gone, second];
        let again = village.create_child(id(5), named("柳塆"), "", &there, today.plus_days(1)).unwrap();
        assert_eq!(again.code.to_string(), "421221101201-H03");
        let refused = |place: &Place, naming, code, there: &[Place]| {
            place.create_child(id(6), naming, code, there, today.plus_days(1)).unwrap_err()
        };
        assert_eq!(refused(&village, named("石埠"), "", &there), [PlaceRefusal::NameTaken]);
        assert_eq!(refused(&again, named("角落"), "", &[]), [PlaceRefusal::Lowest]);

        let township =
            Place { code: PlaceCode::parse("421221101000").unwrap(), kind: PlaceKind::Township, ..village.clone() };
        let lettered = PlaceNameInput { name: "桥头社区", letters: "qt", lettered: None };
        let made = township.create_child(id(7), lettered, "421221101002", &[], today).unwrap();
        assert_eq!((made.kind, made.abbreviation), (PlaceKind::Community, PlaceAbbreviation::parse("QT")));
        let beside = std::slice::from_ref(&village);
        for (code, refusal) in [
            ("", PlaceRefusal::NoCode),
            ("421221102201", PlaceRefusal::CodeElsewhere),
            ("421221101201", PlaceRefusal::CodeTaken),
        ] {
            assert_eq!(refused(&township, lettered, code, beside), [refusal]);
        }
        let wrong = PlaceNameInput { name: "", letters: "1", lettered: None };
        assert_eq!(refused(&township, wrong, "x", beside).len(), 3);
        let taken = PlaceNameInput { lettered: Some(id(1)), ..lettered };
        assert_eq!(refused(&township, taken, "421221101002", beside), [PlaceRefusal::LettersTaken]);
    }

    #[test]
    fn there_are_as_many_hamlets_as_codes() {
        let (village, today) = (village(), day("2026-04-12"));
        let mut there = Vec::new();
        for n in 1..=u128::from(HAMLETS_PER_VILLAGE_MAX) {
            let name = format!("{n}组");
            let naming = PlaceNameInput { name: &name, ..PlaceNameInput::default() };
            there.push(village.create_child(PlaceId::from(Uuid::from_u128(n + 9)), naming, "", &there, today).unwrap());
        }
        let one_more = PlaceNameInput { name: "再一组", ..PlaceNameInput::default() };
        let refused = village.create_child(PlaceId::from(Uuid::from_u128(1)), one_more, "", &there, today);
        assert_eq!(refused, Err(vec![PlaceRefusal::Full]));
    }

    #[test]
    fn a_place_is_renamed_and_keeps_everything_else() {
        let place = village();
        let to = |name, lettered| PlaceNameInput { name, letters: "ZX", lettered };
        let renamed =
            place.rename(to("竹溪口村", Some(place.id)), std::slice::from_ref(&place), day("2026-04-12")).unwrap();
        assert_eq!(
            renamed,
            Place { name: "竹溪口村".into(), abbreviation: PlaceAbbreviation::parse("ZX"), ..place.clone() }
        );
        let other = Place { id: PlaceId::from(Uuid::from_u128(2)), name: "梨园村".into(), ..place.clone() };
        assert_eq!(place.rename(to("梨园村", None), &[other], day("2026-04-12")), Err(vec![PlaceRefusal::NameTaken]));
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
            listed_name: None,
            phone: None,
            declines_cashbook: false,
            version: 1,
        }
    }

    #[test]
    fn a_place_ends_once_and_points_to_what_it_became() {
        let place = village();
        let other = PlaceId::from(Uuid::from_u128(2));
        let nothing = PlaceDependentCounts::default();
        assert_eq!(place.end(day("2026-06-30"), Some(place.id), nothing), Err(PlaceRefusal::BecomesItself));
        assert!(place.end(day("2019-12-31"), None, nothing).is_err());
        let lived = PlaceDependentCounts { households: 1, ..nothing };
        assert_eq!(place.end(day("2026-06-30"), Some(other), lived), Err(PlaceRefusal::InUse(lived)));
        let ended = place.end(day("2026-06-30"), Some(other), nothing).unwrap();
        assert!(ended.is_valid_on(day("2026-06-30")) && !ended.is_valid_on(day("2026-07-01")));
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
