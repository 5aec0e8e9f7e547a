//! The village committee's triage of a need (a resident's request), and its answer.

use super::{
    AdoptionDecision, Need, NeedRefusal, NeedState, OFFICE_NAME_CHARS_MAX, PUBLIC_TEXT_CHARS_MAX, PriorityReason,
    REPLY_CHARS_MAX, TriageDecision,
};
use crate::id::AccountId;
use crate::intake::complaint::validate_hand_over_day;
use crate::intake::need::NeedStep;
use crate::lifecycle::code::PublicNumber;
use crate::lifecycle::matter::{Category, Matter};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::text;
use crate::time::Day;

/// The committee's input when it triages (sorts) a need.
#[derive(Clone, Debug)]
pub struct TriageForm<'a> {
    pub sorting: TriageDecision,
    /// The matter's public title. Ignored for a private need.
    pub title: &'a str,
    /// The public summary. Ignored for a private need.
    pub public_text: &'a str,
    pub categories: &'a [Category],
    /// Why the need is a priority.
    pub pressing: &'a [PriorityReason],
    /// The account that handles the need.
    pub owner: AccountId,
    /// The office to which the need is referred.
    pub referred_to: &'a str,
    /// The date of the hand-over to mediation or legal proceedings; `None` means today.
    pub handed: Option<Day>,
}

/// Triages a need and updates its matter. `number` is the new public number, which a private need ignores.
pub fn triage_need(
    need: &Need,
    matter: &Matter,
    form: &TriageForm<'_>,
    number: Option<PublicNumber>,
    today: Day,
) -> Result<(Need, Matter), Vec<NeedRefusal>> {
    let mut faults = ValidationErrors::<NeedRefusal>::default();
    if need.matter != matter.id {
        faults.add(NeedRefusal::OtherMatter);
    }
    faults.take_value_or_add_error(need.check_step(NeedStep::Sort));
    let referred_to = faults.take_value_or_add_error(
        text::parse_optional_line(form.referred_to, OFFICE_NAME_CHARS_MAX)
            .map_err(TextFieldError::for_field("referred_to")),
    );
    let is_confidential = form.sorting.is_confidential();
    if need.is_complaint() && !is_confidential {
        faults.add(NeedRefusal::NeverPublic);
    }
    let handed = if is_confidential {
        faults.take_value_or_add_error(validate_hand_over_day(need, form.handed.unwrap_or(today), today))
    } else {
        None
    };
    if (is_confidential || form.sorting == TriageDecision::Government) && referred_to == Some(None) {
        faults.add(NeedRefusal::ReferredToMissing);
    }
    let (matter, public_text) = if form.sorting.is_public() {
        let public_text = faults.take_value_or_add_error(
            text::parse_multiline_text(form.public_text, PUBLIC_TEXT_CHARS_MAX)
                .map_err(TextFieldError::for_field("public_text")),
        );
        let matter = match number {
            None => {
                faults.add(NeedRefusal::NumberMissing);
                None
            }
            Some(number) => match matter.triage_as_public(form.title, form.categories, number) {
                Ok(matter) => Some(matter),
                Err(refusals) => {
                    refusals.into_iter().for_each(|refusal| faults.add(refusal));
                    None
                }
            },
        };
        (matter, public_text.map(Some))
    } else {
        // A household's affair keeps its category on the need, so that its matter does not look like feedback.
        let categories = if is_confidential { form.categories } else { &matter.categories };
        (faults.take_value_or_add_error(matter.triage_as_private(categories)), Some(None))
    };
    let chosen = form.categories.first().copied().filter(|_| form.sorting == TriageDecision::Household);
    let mut pressing = form.pressing.to_vec();
    pressing.sort_unstable();
    pressing.dedup();
    let both = (|| {
        let need = Need {
            state: NeedState::Sorted,
            sorting: Some(form.sorting),
            sorted: Some(today),
            pressing,
            owner: Some(form.owner),
            referred_to: referred_to?,
            handed,
            public_text: public_text?,
            category: chosen.or(need.category),
            ..need.clone()
        };
        Some((need, matter?))
    })();
    faults.into_result(both)
}

/// The committee's input when it answers a need.
#[derive(Clone, Debug)]
pub struct AnswerForm<'a> {
    /// The answer to the resident.
    pub reply: &'a str,
    /// Whether the request is adopted. Only public work must say so.
    pub adoption: Option<AdoptionDecision>,
    /// Why the request is not adopted.
    pub reason: &'a str,
}

/// Answers a need. `matter` is its matter after merges (`Matter::merge_target_or_own_id`). Each resident gets the answer on their
/// chosen channel.
pub fn answer_need(
    need: &Need,
    matter: &Matter,
    form: &AnswerForm<'_>,
    today: Day,
) -> Result<(Need, Matter), Vec<NeedRefusal>> {
    let mut faults = ValidationErrors::<NeedRefusal>::default();
    faults.take_value_or_add_error(need.check_step(NeedStep::Answer));
    if need.state != NeedState::Merged && need.matter != matter.id {
        faults.add(NeedRefusal::OtherMatter);
    }
    let reply = faults.take_value_or_add_error(
        text::parse_multiline_text(form.reply, REPLY_CHARS_MAX).map_err(TextFieldError::for_field("reply")),
    );
    let reason = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(form.reason, REPLY_CHARS_MAX).map_err(TextFieldError::for_field("reason")),
    );
    let adoption = form.adoption.filter(|_| !need.is_confidential());
    let needs_adoption = need.is_public() && need.sorting != Some(TriageDecision::Explained);
    match (adoption, &reason) {
        (None, _) if needs_adoption => faults.add(NeedRefusal::AdoptionMissing),
        (Some(AdoptionDecision::NotAdopted), Some(None)) => faults.add(NeedRefusal::ReasonMissing),
        _ => {}
    }
    let matter = faults.take_value_or_add_error(matter.mark_answered());
    let both = (|| {
        let need = Need {
            state: NeedState::Answered,
            answered: Some(today),
            reply: Some(reply?),
            adoption,
            reason: reason?,
            ..need.clone()
        };
        Some((need, matter?))
    })();
    faults.into_result(both)
}
