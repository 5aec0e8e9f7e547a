//! Households in the register. Where a village votes or counts by household, each counts once.

use crate::id::{HouseholdId, MatterId, PlaceId};
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::TextFieldError;
use crate::refusals;
use crate::text;
use crate::time::Day;
use crate::wait::never_waits;
use uuid::Uuid;

/// Maximum length of a household's label, in characters.
pub const LABEL_CHARS_MAX: usize = 40;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Household {
    pub id: HouseholdId,
    /// The hamlet, or the village where there are no hamlets.
    pub place: PlaceId,
    /// The village's name for the household, such as a house number. Unique within a place, and stored while the
    /// household exists.
    pub label: String,
    pub from: Day,
    /// The last day, or `None` if open-ended.
    pub until: Option<Day>,
    pub version: i64,
}

/// Whether a household's label is a number, as 013 or 第7户, which tells a roll call nothing.
pub fn is_bare_number(label: &str) -> bool {
    label.chars().any(char::is_numeric)
        && label.chars().all(|c| !crate::text::is_chinese_char(c) || "第号户".contains(c))
}

impl HasPersonalData for Household {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Membership,
                "household.id",
                RetentionPeriod::Files,
                "to count a household once",
            )
            .with_erasure_policy(ErasurePolicy::Stays)
            .visible_to_any_sign_in()
            .with_access_log(),
        ]
    }
}

refusals! {
    #[derive(Copy)]
    pub enum HouseholdRefusal {
        /// Another household of the place has this label.
        LabelTaken => Invalid("refusal-household-label-taken").field("label"),
        Ended { until: Day } => Conflict("refusal-household-ended").values(until),
        EndsBeforeItBegins { from: Day } => Invalid("refusal-household-ends-before-it-begins").field("until").values(from),
        /// The household still has members.
        NotEmpty { people: usize } => Conflict("refusal-household-not-empty").values(people),
    } wraps {
        Text(TextFieldError),
    }
}

/// Creates a household. `others` are the households of the same place.
pub fn create(
    id: HouseholdId,
    place: PlaceId,
    label: &str,
    from: Day,
    others: &[Household],
) -> Result<Household, HouseholdRefusal> {
    let label = text::parse_line(label, LABEL_CHARS_MAX).map_err(TextFieldError::for_field("label"))?;
    if others
        .iter()
        .any(|other| other.place == place && other.until.is_none() && text::looks_same(&other.label, &label))
    {
        return Err(HouseholdRefusal::LabelTaken);
    }
    Ok(Household { id, place, label, from, until: None, version: 1 })
}

impl Household {
    pub fn is_valid_on(&self, day: Day) -> bool {
        self.from <= day && self.until.is_none_or(|until| day <= until)
    }

    /// Moves the start back to `from`. Returns `None` if the household already existed on that day.
    pub fn backdate_start(&self, from: Day) -> Option<Self> {
        (from < self.from).then(|| Self { from, ..self.clone() })
    }

    /// Changes the label. `others` are the households of the same place.
    pub fn relabel(&self, label: &str, others: &[Household]) -> Result<Self, HouseholdRefusal> {
        if let Some(until) = self.until {
            return Err(HouseholdRefusal::Ended { until });
        }
        let others: Vec<Self> = others.iter().filter(|other| other.id != self.id).cloned().collect();
        let renamed = create(self.id, self.place, label, self.from, &others)?;
        Ok(Self { version: self.version, ..renamed })
    }

    /// Ends the household on `until`. Fails if it has members after that day.
    pub fn end(&self, until: Day, people: usize) -> Result<Self, HouseholdRefusal> {
        if let Some(until) = self.until {
            return Err(HouseholdRefusal::Ended { until });
        }
        if until < self.from {
            return Err(HouseholdRefusal::EndsBeforeItBegins { from: self.from });
        }
        if people > 0 {
            return Err(HouseholdRefusal::NotEmpty { people });
        }
        Ok(Self { until: Some(until), ..self.clone() })
    }
}

/// The placeholder that replaces a household's label when its last member is erased.
pub const ERASED_HOUSEHOLD_LABEL: &str = "-";

impl Household {
    /// Erases the label and ends the household, when its last member is erased.
    #[must_use]
    pub fn erase_label_and_end(&self, until: Day) -> Self {
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        let kept = self.clone();
        Self {
            label: ERASED_HOUSEHOLD_LABEL.to_owned(),
            until: Some(self.until.unwrap_or(until.max(self.from))),
            id: kept.id,
            place: kept.place,
            from: kept.from,
            version: kept.version,
        }
    }
}

never_waits!(Household);

impl Auditable for Household {
    const NOUN: EntityKind = EntityKind::Household;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_text_digest("label", &self.label);
        sheet.write_day("from", self.from);
        sheet.write_optional_day("until", self.until);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn id(n: u128) -> HouseholdId {
        HouseholdId::from(Uuid::from_u128(n))
    }

    #[test]
    fn a_label_stands_once_in_a_place_while_the_household_exists() {
        let place = PlaceId::from(Uuid::from_u128(9));
        let first = create(id(1), place, " 西巷3号 ", day("2026-01-01"), &[]).unwrap();
        let others = [first.clone()];
        assert_eq!(create(id(2), place, "西巷3号", day("2026-01-01"), &others), Err(HouseholdRefusal::LabelTaken));
        assert!(create(id(2), PlaceId::from(Uuid::from_u128(8)), "西巷3号", day("2026-01-01"), &others).is_ok());
        assert_eq!(first.relabel("西巷3号", &others).unwrap(), first);
        let gone = [first.end(day("2026-03-31"), 0).unwrap()];
        assert!(create(id(2), place, "西巷3号", day("2026-04-01"), &gone).is_ok());
    }

    #[test]
    fn a_household_with_people_does_not_end() {
        let place = PlaceId::from(Uuid::from_u128(9));
        let household = create(id(1), place, "葛家", day("2026-01-01"), &[]).unwrap();
        assert_eq!(household.end(day("2026-02-01"), 2), Err(HouseholdRefusal::NotEmpty { people: 2 }));
        let ended = household.end(day("2026-02-01"), 0).unwrap();
        assert!(ended.is_valid_on(day("2026-02-01")) && !ended.is_valid_on(day("2026-02-02")));
        assert!(ended.end(day("2026-02-03"), 0).is_err());
    }
}
