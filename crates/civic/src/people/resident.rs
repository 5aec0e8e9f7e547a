//! Residents. Only the name and the day of coming of age are stored: no birthday, id number or other attribute (limits
//! E1, E8).

use crate::id::{MatterId, ResidentId};
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

/// Maximum name length, in characters. Some ethnic groups have long names.
pub const NAME_CHARS_MAX: usize = 40;

/// The age of majority (Civil Code art. 17).
pub const ADULT_AGE_YEARS: i16 = 18;
/// Minimum age for the household register. Personal data of children under 14 needs separate rules (Personal
/// Information Protection Law art. 28, 31).
pub const MIN_AGE_YEARS: i16 = 14;

/// Retention of a name after the person's last membership ends, and of the label of an ended household. Leaves time to
/// notice a removal made by mistake.
pub const NAME_RETENTION_DAYS: i32 = 30;

/// Staff type the day of a departure, and can date it back. So its retention also runs from the moment of entry.
pub fn is_departure_recent(entered_at: Timestamp, now: Timestamp) -> bool {
    now < entered_at.plus_seconds(i64::from(NAME_RETENTION_DAYS).saturating_mul(86_400))
}

/// A person. Places are recorded in memberships, and sign-in details in the account.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resident {
    pub id: ResidentId,
    /// The name as the village writes it. Erased `NAME_RETENTION_DAYS` after the last membership ends.
    pub name: String,
    /// The first day of adulthood, or a placeholder date once that is over a year ago (`coarsen_adulthood_date`). Erased
    /// together with the name.
    pub adult_from: Day,
    pub version: i64,
}

impl HasPersonalData for Resident {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Name,
                "resident.id",
                RetentionPeriod::AfterLeaving(NAME_RETENTION_DAYS),
                "to know who is on the roll",
            )
            .with_erasure_policy(ErasurePolicy::Emptied)
            .visible_to_any_sign_in(),
        ]
    }
}

refusals! {
    #[derive(Copy)]
    pub enum ResidentRefusal {
        /// The day of coming of age is impossibly far in the future.
        AdultTooLate { latest: Day } => Invalid("refusal-resident-adult-too-late").field("adult_from").values(latest),
        /// The household already has somebody of that name, and the user has not confirmed that this is a different
        /// person.
        Namesake => Invalid("refusal-resident-namesake").field("namesake"),
        /// The same for another household of the village.
        NamesakeElsewhere => Invalid("refusal-resident-namesake-elsewhere").field("namesake"),
        /// The person is below the minimum age.
        Child { years: i16 } => Invalid("refusal-resident-child").field("adult_from").values(years),
        /// The township has not yet ruled on an earlier entry about this person.
        EntryWaits => Invalid("refusal-resident-entry-waits").field("adult_from"),
    } wraps {
        Text(TextFieldError),
    }
}

/// The placeholder date that is stored as the day of coming of age for everybody who has long been an adult.
pub fn placeholder_adulthood_date() -> Option<Day> {
    Day::new(1900, 1, 1)
}

/// Replaces a day of coming of age more than a year ago with a common placeholder. Meetings only need to know who is an
/// adult, so this hides all birthdays that are not needed.
pub fn coarsen_adulthood_date(adult_from: Day, today: Day) -> Day {
    if adult_from < today.plus_years(-1) { placeholder_adulthood_date().unwrap_or(adult_from) } else { adult_from }
}

/// Checks that a person with this day of coming of age is old enough for the household register.
pub fn check_min_age(adult_from: Day, today: Day) -> Result<(), ResidentRefusal> {
    if adult_from > today.plus_years(ADULT_AGE_YEARS - MIN_AGE_YEARS) {
        return Err(ResidentRefusal::Child { years: MIN_AGE_YEARS });
    }
    Ok(())
}

pub fn create_resident(
    id: ResidentId,
    name: &str,
    adult_from: Day,
    today: Day,
) -> Result<Resident, Vec<ResidentRefusal>> {
    validate_and_build_resident(name, adult_from, today, |name, adult_from| Resident {
        id,
        name,
        adult_from,
        version: 1,
    })
}

impl Resident {
    /// Corrects the name or the day of coming of age.
    pub fn correct_name_and_adulthood_date(
        &self,
        name: &str,
        adult_from: Day,
        today: Day,
    ) -> Result<Self, Vec<ResidentRefusal>> {
        validate_and_build_resident(name, adult_from, today, |name, adult_from| Self {
            name,
            adult_from,
            ..self.clone()
        })
    }

    /// Drops the exact day of coming of age once it is more than a year past.
    #[must_use]
    pub fn with_coarsened_adulthood_date(&self, today: Day) -> Self {
        Self { adult_from: coarsen_adulthood_date(self.adult_from, today), ..self.clone() }
    }

    /// Erases the personal data. Only the fact that a person existed remains.
    #[must_use]
    pub fn erase_personal_data(&self) -> Self {
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        let kept = self.clone();
        Self {
            name: String::new(),
            adult_from: placeholder_adulthood_date().unwrap_or(self.adult_from),
            id: kept.id,
            version: kept.version,
        }
    }

    pub fn is_adult_on(&self, day: Day) -> bool {
        self.adult_from <= day
    }
}

fn validate_and_build_resident(
    name: &str,
    adult_from: Day,
    today: Day,
    make: impl FnOnce(String, Day) -> Resident,
) -> Result<Resident, Vec<ResidentRefusal>> {
    let mut faults = ValidationErrors::<ResidentRefusal>::default();
    let name = faults
        .take_value_or_add_error(text::parse_line(name, NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")));
    let latest = today.plus_years(ADULT_AGE_YEARS);
    if adult_from > latest {
        faults.add(ResidentRefusal::AdultTooLate { latest });
    }
    faults
        .into_result(name.map(|name| make(text::strip_name_padding(&name), coarsen_adulthood_date(adult_from, today))))
}

/// Two-character surnames in use. Any other name has a one-character surname.
const COMPOUND_SURNAMES: &[&str] = &[
    "欧阳", "上官", "司马", "司徒", "诸葛", "夏侯", "皇甫", "尉迟", "公孙", "慕容", "令狐", "东方", "西门", "南宫",
    "长孙", "宇文", "轩辕", "端木", "澹台", "百里", "呼延", "闻人", "钟离", "宗政", "太史", "申屠", "仲孙", "独孤",
    "赫连", "鲜于",
];

/// Returns the surname, the only part of a name that may be published, and only with consent. A non-Chinese name gives
/// its first letter and a dot, since its order is unknown.
pub fn extract_surname(name: &str) -> String {
    let name = name.trim();
    // A compound surname is normally followed by a given name, but a bare 欧阳 is returned whole too.
    if let Some(double) = COMPOUND_SURNAMES.iter().find(|double| name.starts_with(**double)) {
        return (*double).to_owned();
    }
    match name.chars().next() {
        Some(first) if text::is_chinese_char(first) => first.to_string(),
        Some(first) => format!("{first}."),
        None => String::new(),
    }
}

never_waits!(Resident);

impl Auditable for Resident {
    const NOUN: EntityKind = EntityKind::Resident;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("name", &self.name);
        // The day of coming of age reveals the birthday, so the audit log stores it as a salted hash that can be
        // erased with the person.
        sheet.write_text_digest("adult_from", &self.adult_from.to_string());
    }
}

/// An adult in the household register, against whom chat list names are matched.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegisteredAdult {
    pub resident: ResidentId,
    pub name: String,
    pub household: Option<crate::id::HouseholdId>,
    /// The household's label; empty if the person has no household.
    pub label: String,
    /// The name of the hamlet or village.
    pub home: String,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::refusal::Refuse;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn id() -> ResidentId {
        ResidentId::from(Uuid::from_u128(1))
    }

    #[test]
    fn somebody_is_of_age_from_the_very_day() {
        let resident = create_resident(id(), " 葛小满 ", day("2026-04-12"), day("2026-04-01")).unwrap();
        assert_eq!(resident.name, "葛小满");
        assert!(!resident.is_adult_on(day("2026-04-11")));
        assert!(resident.is_adult_on(day("2026-04-12")));
    }

    #[test]
    fn whoever_is_of_age_for_more_than_a_year_leaves_no_birthday_behind() {
        let today = day("2026-04-01");
        let old = create_resident(id(), "葛长山", day("1973-05-06"), today).unwrap();
        assert_eq!(old.adult_from, day("1900-01-01"));
        assert_eq!(coarsen_adulthood_date(day("2025-04-01"), today), day("2025-04-01"));
        assert_eq!(coarsen_adulthood_date(day("2025-03-31"), today), day("1900-01-01"));
    }

    #[test]
    fn a_day_that_cannot_be_is_refused_beside_the_name_that_is_missing() {
        let faults = create_resident(id(), "", day("2045-01-01"), day("2026-04-01")).unwrap_err();
        let fields: Vec<_> = faults.iter().filter_map(Refuse::field).collect();
        assert_eq!(fields, ["name", "adult_from"]);
    }

    #[test]
    fn a_child_is_taken_in_from_fourteen_years_on() {
        let today = day("2026-04-01");
        assert_eq!(check_min_age(day("2030-04-01"), today), Ok(()));
        assert_eq!(check_min_age(day("2030-04-02"), today), Err(ResidentRefusal::Child { years: 14 }));
    }

    #[test]
    fn only_the_surname_may_stand_in_public() {
        for (name, shown) in [("葛长山", "葛"), ("欧阳兰", "欧阳"), ("𠮷田", "𠮷"), ("Anna Li", "A."), ("", "")]
        {
            assert_eq!(extract_surname(name), shown);
        }
    }
}
