//! The beneficiaries of a matter: counts of households and persons, also of those that gave nothing. Counts only:
//! no names, no lists. What was published is corrected by another edition; the ones before stay.

use crate::decide::matter::Matter;
use crate::few;
use crate::id::{BenefitId, MatterId};
use crate::public::{Listing, Public};
use crate::record::{Noun, Recorded, Sheet, Shown};
use crate::refusal::{Faults, TextFault};
use crate::refusals;
use crate::stage::StageRefusal;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

/// The longest basis, in characters.
pub const BASIS_MAX: usize = 300;
/// Stored in the place of a count that may not be shown. It is too small to be shown itself.
const WITHHELD: i64 = 1;

/// Who has something of a matter, as one edition says it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Benefit {
    pub id: BenefitId,
    pub matter: MatterId,
    /// 1 for the first, one more with each correction.
    pub edition: i64,
    pub households: i64,
    pub persons: i64,
    /// Elderly persons among them, where they were counted.
    pub elderly: Option<i64>,
    /// Children among them.
    pub children: Option<i64>,
    /// Disabled persons among them.
    pub disabled: Option<i64>,
    /// Households among them that gave neither money nor work nor things: they have their part all the same.
    pub gave_nothing: i64,
    /// How it was counted.
    pub basis: String,
    /// Why it was corrected; `None` in the first edition.
    pub reason: Option<String>,
    pub published_on: Day,
    pub recorded_at: Timestamp,
}

refusals! {
    /// Why it is not published.
    pub enum BenefitRefusal {
        /// A part is more than the whole.
        MoreThanAll { field: &'static str } => Invalid("refusal-benefit-more-than-all").field(*field),
    } wraps {
        /// A text is not taken.
        Text(TextFault),
        /// The stage is not open.
        Stage(StageRefusal) where _ => field(None),
    }
}

/// What the form says.
#[derive(Clone, Copy, Debug)]
pub struct BenefitForm<'a> {
    pub households: i64,
    pub persons: i64,
    /// Elderly persons among them.
    pub elderly: Option<i64>,
    /// Children among them.
    pub children: Option<i64>,
    /// Disabled persons among them.
    pub disabled: Option<i64>,
    /// Households among them that gave nothing.
    pub gave_nothing: i64,
    /// How it was counted.
    pub basis: &'a str,
    /// Why it is corrected; needed from the second edition on.
    pub reason: &'a str,
}

/// Publishes the next edition.
pub fn publish(
    matter: &Matter,
    before: Option<&Benefit>,
    form: &BenefitForm<'_>,
    (id, now, today): (BenefitId, Timestamp, Day),
) -> Result<Benefit, Vec<BenefitRefusal>> {
    let mut faults = Faults::<BenefitRefusal>::default();
    faults.take(super::case::at_share(matter));
    let basis = faults.take(text::block(form.basis, BASIS_MAX).map_err(TextFault::at("basis")));
    let reason = match before {
        None => Some(None),
        Some(_) => faults.take(text::block(form.reason, BASIS_MAX).map_err(TextFault::at("reason"))).map(Some),
    };
    let parts = [("elderly", form.elderly), ("children", form.children), ("disabled", form.disabled)];
    for (field, part) in parts {
        if part.is_some_and(|part| part > form.persons) {
            faults.add(BenefitRefusal::MoreThanAll { field });
        }
    }
    if form.gave_nothing > form.households {
        faults.add(BenefitRefusal::MoreThanAll { field: "gave_nothing" });
    }
    if form.households > form.persons {
        faults.add(BenefitRefusal::MoreThanAll { field: "households" });
    }
    let benefit = (|| {
        Some(Benefit {
            id,
            matter: matter.id,
            edition: before.map_or(1, |one| one.edition + 1),
            households: form.households,
            persons: form.persons,
            elderly: form.elderly,
            children: form.children,
            disabled: form.disabled,
            gave_nothing: form.gave_nothing,
            basis: basis?,
            reason: reason?,
            published_on: today,
            recorded_at: now,
        })
    })();
    faults.finish(benefit.map(Benefit::without_few))
}

/// A count of people as everybody may see it: zero and from five up, otherwise `None`.
pub fn shown(n: i64) -> Option<i64> {
    few::group(n)
}

impl Benefit {
    /// The edition without the counts that point at few people. "45 of 46 gave nothing" does that as much as "1 of 46".
    pub fn without_few(self) -> Self {
        let kept =
            |n: i64, all: i64| if n == 0 { 0 } else { few::group(all - n).and(few::group(n)).unwrap_or(WITHHELD) };
        let [elderly, children, disabled] =
            [self.elderly, self.children, self.disabled].map(|n| n.map(|n| kept(n, self.persons)));
        Self { elderly, children, disabled, gave_nothing: kept(self.gave_nothing, self.households), ..self }
    }

    /// Whether one of its counts may not be shown.
    pub fn has_few(&self) -> bool {
        let kept = self.clone().without_few();
        [kept.elderly, kept.children, kept.disabled, Some(kept.gave_nothing)].contains(&Some(WITHHELD))
    }
}

never_waits!(Benefit);

impl Recorded for Benefit {
    const NOUN: Noun = Noun::Benefit;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.int("edition", self.edition);
        sheet.int("households", self.households);
        sheet.int("persons", self.persons);
        // The record is open to everybody: what the page does not show stands there by its digest.
        let hidden = |n: Option<i64>| n.map(|n| n.to_string());
        sheet.text_or_none("elderly", hidden(self.elderly).as_deref());
        sheet.text_or_none("children", hidden(self.children).as_deref());
        sheet.text_or_none("disabled", hidden(self.disabled).as_deref());
        sheet.text("gave_nothing", &self.gave_nothing.to_string());
        sheet.text("basis", &self.basis);
        sheet.text_or_none("reason", self.reason.as_deref());
        sheet.day("published_on", self.published_on);
    }
    fn shown(&self) -> Shown {
        // Small counts are on no page either.
        Shown::Texts(&["basis", "reason"])
    }
}

impl Public for Benefit {
    fn public(&self) -> Option<Listing> {
        Some(Listing::part_of(self.matter).says([&self.basis]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decide::matter::tests::{day, public};
    use crate::refusal::Refuse;
    use crate::stage::{Condition, Stage};

    fn form() -> BenefitForm<'static> {
        BenefitForm {
            households: 46,
            persons: 171,
            elderly: Some(38),
            children: Some(24),
            disabled: Some(3),
            gave_nothing: 9,
            basis: "按塆里户册数的",
            reason: "",
        }
    }
    fn with() -> (BenefitId, Timestamp, Day) {
        (BenefitId::from(Uuid::from_u128(1)), Timestamp::from_millis(0), day("2026-08-01"))
    }
    fn shared() -> Matter {
        public(1).opened(Stage::Share, &[Condition::Acceptance, Condition::Account], &[]).unwrap()
    }

    #[test]
    fn a_part_is_never_more_than_the_whole_and_a_correction_says_why() {
        let first = publish(&shared(), None, &form(), with()).unwrap();
        assert_eq!((first.edition, first.reason.clone()), (1, None));
        let silent = publish(&shared(), Some(&first), &form(), with()).unwrap_err();
        assert_eq!(silent.iter().filter_map(Refuse::field).collect::<Vec<_>>(), ["reason"]);
        let second = publish(&shared(), Some(&first), &BenefitForm { reason: "漏了两户", ..form() }, with()).unwrap();
        assert_eq!(second.edition, 2);
        let odd = BenefitForm { elderly: Some(172), gave_nothing: 47, ..form() };
        let fields: Vec<_> =
            publish(&shared(), None, &odd, with()).unwrap_err().iter().filter_map(Refuse::field).collect();
        assert_eq!(fields, ["elderly", "gave_nothing"]);
        assert!(publish(&public(1), None, &form(), with()).is_err(), "the stage is not open");
    }

    #[test]
    fn few_people_are_not_shown() {
        assert_eq!([0, 1, 4, 5].map(shown), [Some(0), None, None, Some(5)]);
    }
}
