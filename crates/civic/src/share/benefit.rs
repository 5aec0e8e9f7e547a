//! The beneficiaries of a matter: counts of households and persons, including those that contributed nothing. Counts
//! only: no names, no lists. A published edition is corrected by a new one; earlier editions stay.

use crate::id::{BenefitId, MatterId};
use crate::lifecycle::matter::Matter;
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::stage::StageRefusal;
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use crate::{refusals, small_counts, text};
use uuid::Uuid;

/// The maximum length of the description of how beneficiaries were counted, in characters.
pub const COUNTING_BASIS_CHARS_MAX: usize = 300;
/// Placeholder stored instead of a count that may not be published. It is itself too small to be shown.
const WITHHELD_COUNT_PLACEHOLDER: i64 = 1;

/// One edition of a matter's beneficiary counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BeneficiaryCounts {
    pub id: BenefitId,
    pub matter: MatterId,
    /// The edition number: 1 for the first, incremented by each correction.
    pub edition: i64,
    pub households: i64,
    pub persons: i64,
    /// Elderly persons among the beneficiaries, if counted.
    pub elderly: Option<i64>,
    /// Children among the beneficiaries.
    pub children: Option<i64>,
    /// Disabled persons among the beneficiaries.
    pub disabled: Option<i64>,
    /// The number of benefiting households that gave no money, labour or goods.
    pub gave_nothing: i64,
    /// How the beneficiaries were counted.
    pub basis: String,
    /// The reason for the correction; `None` in the first edition.
    pub reason: Option<String>,
    pub published_on: Day,
    pub recorded_at: Timestamp,
    /// The reached places, and how many of the village's households are not reached. `None` if no roll was there to count.
    pub coverage: Option<(String, i64)>,
    pub industry: Option<IndustryFigures>,
}

/// What a village industry yields, as the committee states it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IndustryFigures {
    pub jobs: Option<i64>,
    /// The collective's income in a year.
    pub income: Option<crate::money::Fen>,
    pub source: String,
}

refusals! {
    /// Why publishing beneficiary counts is refused.
    pub enum BeneficiaryCountsRefusal {
        /// A subgroup's count exceeds its total.
        MoreThanAll { field: &'static str } => Invalid("refusal-benefit-more-than-all").field(*field),
        /// A report of finished work names more households than the village has.
        AboveRoll { roll: i64 } => Invalid("refusal-benefit-above-roll").field("beneficiaries").values(n = *roll),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// The matter's "share" stage is not open.
        Stage(StageRefusal) where _ => field(None),
    }
}

/// Form input for beneficiary counts.
#[derive(Clone, Copy, Debug)]
pub struct BeneficiaryCountsForm<'a> {
    pub households: i64,
    pub persons: i64,
    /// Elderly persons among the beneficiaries.
    pub elderly: Option<i64>,
    /// Children among the beneficiaries.
    pub children: Option<i64>,
    /// Disabled persons among the beneficiaries.
    pub disabled: Option<i64>,
    /// Benefiting households that contributed nothing.
    pub gave_nothing: i64,
    /// How the beneficiaries were counted.
    pub basis: &'a str,
    /// The reason for the correction; required from the second edition on.
    pub reason: &'a str,
}

/// Publishes the next edition of a matter's beneficiary counts.
pub fn publish_beneficiary_counts(
    matter: &Matter,
    before: Option<&BeneficiaryCounts>,
    form: &BeneficiaryCountsForm<'_>,
    (id, now, today): (BenefitId, Timestamp, Day),
) -> Result<BeneficiaryCounts, Vec<BeneficiaryCountsRefusal>> {
    let mut faults = ValidationErrors::<BeneficiaryCountsRefusal>::default();
    faults.take_value_or_add_error(super::case::check_share_stage_open_or_done(matter));
    let basis = faults.take_value_or_add_error(
        text::parse_multiline_text(form.basis, COUNTING_BASIS_CHARS_MAX).map_err(TextFieldError::for_field("basis")),
    );
    let reason = match before {
        None => Some(None),
        Some(_) => faults
            .take_value_or_add_error(
                text::parse_multiline_text(form.reason, COUNTING_BASIS_CHARS_MAX)
                    .map_err(TextFieldError::for_field("reason")),
            )
            .map(Some),
    };
    let parts = [("elderly", form.elderly), ("children", form.children), ("disabled", form.disabled)];
    for (field, part) in parts {
        if part.is_some_and(|part| part > form.persons) {
            faults.add(BeneficiaryCountsRefusal::MoreThanAll { field });
        }
    }
    if form
        .elderly
        .zip(form.children)
        .is_some_and(|(old, young)| old.max(young) <= form.persons && old + young > form.persons)
    {
        faults.add(BeneficiaryCountsRefusal::MoreThanAll { field: "children" });
    }
    if form.gave_nothing > form.households {
        faults.add(BeneficiaryCountsRefusal::MoreThanAll { field: "gave_nothing" });
    }
    if form.households > form.persons {
        faults.add(BeneficiaryCountsRefusal::MoreThanAll { field: "households" });
    }
    let benefit = (|| {
        Some(BeneficiaryCounts {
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
            coverage: None,
            industry: None,
        })
    })();
    faults.into_result(benefit.map(BeneficiaryCounts::suppress_small_counts))
}

/// Returns a count of people if it may be published (zero, or five and more), otherwise `None`.
pub fn publishable_count(n: i64) -> Option<i64> {
    small_counts::publishable_group_size(n)
}

impl BeneficiaryCounts {
    /// Withholds the counts that could identify a few people. "45 of 46 gave nothing" reveals as much as "1 of 46".
    pub fn suppress_small_counts(self) -> Self {
        let kept = |n: i64, all: i64| {
            if n == 0 {
                0
            } else {
                small_counts::publishable_group_size(all - n)
                    .and(small_counts::publishable_group_size(n))
                    .unwrap_or(WITHHELD_COUNT_PLACEHOLDER)
            }
        };
        let [elderly, children, disabled] =
            [self.elderly, self.children, self.disabled].map(|n| n.map(|n| kept(n, self.persons)));
        Self { elderly, children, disabled, gave_nothing: kept(self.gave_nothing, self.households), ..self }
    }

    /// Whether any count is too small to publish.
    pub fn has_small_count(&self) -> bool {
        let kept = self.clone().suppress_small_counts();
        [kept.elderly, kept.children, kept.disabled, Some(kept.gave_nothing)]
            .contains(&Some(WITHHELD_COUNT_PLACEHOLDER))
    }
}

never_waits!(BeneficiaryCounts);

impl Auditable for BeneficiaryCounts {
    const NOUN: EntityKind = EntityKind::Benefit;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_int("edition", self.edition);
        sheet.write_int("households", self.households);
        sheet.write_int("persons", self.persons);
        // The audit log is public, so counts that the page may hide are stored there only as digests.
        let hidden = |n: Option<i64>| n.map(|n| n.to_string());
        sheet.write_optional_text_digest("elderly", hidden(self.elderly).as_deref());
        sheet.write_optional_text_digest("children", hidden(self.children).as_deref());
        sheet.write_optional_text_digest("disabled", hidden(self.disabled).as_deref());
        sheet.write_text_digest("gave_nothing", &self.gave_nothing.to_string());
        sheet.write_text_digest("basis", &self.basis);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_day("published_on", self.published_on);
        if let Some((places, unreached)) = &self.coverage {
            sheet.write_text_digest("places", places);
            sheet.write_int("unreached", *unreached);
        }
        if let Some(one) = &self.industry {
            sheet.write_optional_int("jobs", one.jobs);
            sheet.write_optional_money("income", one.income);
            sheet.write_text_digest("source", &one.source);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        // The counts of elderly, children and disabled persons are left out of dossiers, since pages hide small ones
        // too.
        DossierTextVisibility::Texts(&["basis", "reason", "places", "source"])
    }
}

impl Public for BeneficiaryCounts {
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::new_part_of_parent(self.matter).with_searchable_texts([&self.basis]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::matter::tests::{day, public};
    use crate::refusal::Refuse;
    use crate::stage::{Stage, StageCondition};

    fn form() -> BeneficiaryCountsForm<'static> {
        BeneficiaryCountsForm {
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
        public(1).open_stage(Stage::Share, &[StageCondition::Acceptance, StageCondition::Account], &[]).unwrap()
    }

    #[test]
    fn a_part_is_never_more_than_the_whole_and_a_correction_says_why() {
        let first = publish_beneficiary_counts(&shared(), None, &form(), with()).unwrap();
        assert_eq!((first.edition, first.reason.clone()), (1, None));
        let silent = publish_beneficiary_counts(&shared(), Some(&first), &form(), with()).unwrap_err();
        assert_eq!(silent.iter().filter_map(Refuse::field).collect::<Vec<_>>(), ["reason"]);
        let second = publish_beneficiary_counts(
            &shared(),
            Some(&first),
            &BeneficiaryCountsForm { reason: "漏了两户", ..form() },
            with(),
        )
        .unwrap();
        assert_eq!(second.edition, 2);
        let odd = BeneficiaryCountsForm { elderly: Some(172), gave_nothing: 47, ..form() };
        let fields: Vec<_> = publish_beneficiary_counts(&shared(), None, &odd, with())
            .unwrap_err()
            .iter()
            .filter_map(Refuse::field)
            .collect();
        assert_eq!(fields, ["elderly", "gave_nothing"]);
        assert!(publish_beneficiary_counts(&public(1), None, &form(), with()).is_err(), "the stage is not open");
    }

    #[test]
    fn few_people_are_not_shown() {
        assert_eq!([0, 1, 4, 5].map(publishable_count), [Some(0), None, None, Some(5)]);
    }
}
