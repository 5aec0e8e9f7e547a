//! The committee sorts a need and answers it.

use super::{Adoption, Need, NeedRefusal, NeedState, PUBLIC_TEXT_MAX, Pressing, REFERRED_TO_MAX, REPLY_MAX, Sorting};
use crate::decide::code::PublicNumber;
use crate::decide::complaint::handed_on;
use crate::decide::matter::{Category, Matter};
use crate::id::AccountId;
use crate::refusal::{Faults, TextFault};
use crate::text;
use crate::time::Day;

/// How the committee sorts a need.
#[derive(Clone, Debug)]
pub struct SortForm<'a> {
    /// Which way it goes.
    pub sorting: Sorting,
    /// The matter's public title. Not used where the need is never public.
    pub title: &'a str,
    /// What everybody may read of it. Not used where the need is never public.
    pub public_text: &'a str,
    /// What it is about.
    pub categories: &'a [Category],
    /// Why it presses.
    pub pressing: &'a [Pressing],
    /// The account that handles the need.
    pub owner: AccountId,
    /// The office that it is handed on to.
    pub referred_to: &'a str,
    /// The day of that hand-over, for mediation and the legal channel; `None` is today.
    pub handed: Option<Day>,
}

/// Sorts a need, and its matter with it. `number` is the fresh public number; a need that is never public gets none even if one is
/// given.
pub fn sort(
    need: &Need,
    matter: &Matter,
    form: &SortForm<'_>,
    number: Option<PublicNumber>,
    today: Day,
) -> Result<(Need, Matter), Vec<NeedRefusal>> {
    let mut faults = Faults::<NeedRefusal>::default();
    if need.matter != matter.id {
        faults.add(NeedRefusal::OtherMatter);
    }
    if need.state != NeedState::Raised {
        faults.add(NeedRefusal::State { at: need.state });
    }
    let referred_to =
        faults.take(text::line_or_none(form.referred_to, REFERRED_TO_MAX).map_err(TextFault::at("referred_to")));
    let private = !form.sorting.is_public();
    if need.is_complaint() && !private {
        faults.add(NeedRefusal::NeverPublic);
    }
    let handed = if private { faults.take(handed_on(need, form.handed.unwrap_or(today), today)) } else { None };
    if (private || form.sorting == Sorting::Government) && referred_to == Some(None) {
        faults.add(NeedRefusal::ReferredToMissing);
    }
    let (matter, public_text) = if form.sorting.is_public() {
        let public_text =
            faults.take(text::block(form.public_text, PUBLIC_TEXT_MAX).map_err(TextFault::at("public_text")));
        let matter = match number {
            None => {
                faults.add(NeedRefusal::NumberMissing);
                None
            }
            Some(number) => match matter.sorted(form.title, form.categories, number) {
                Ok(matter) => Some(matter),
                Err(refusals) => {
                    refusals.into_iter().for_each(|refusal| faults.add(refusal));
                    None
                }
            },
        };
        (matter, public_text.map(Some))
    } else {
        (faults.take(matter.sorted_privately(form.categories)), Some(None))
    };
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
            ..need.clone()
        };
        Some((need, matter?))
    })();
    faults.finish(both)
}

/// How the committee answers a need.
#[derive(Clone, Debug)]
pub struct AnswerForm<'a> {
    /// The answer, in words for who raised it.
    pub reply: &'a str,
    /// Whether it is done; not asked of a private dispute or a complaint.
    pub adoption: Option<Adoption>,
    /// Why not.
    pub reason: &'a str,
}

/// Answers a need. `matter` is the living matter ([`Matter::living`]): a merged need gets its answer with the surviving one, each
/// raiser on the channel chosen.
pub fn answer(
    need: &Need,
    matter: &Matter,
    form: &AnswerForm<'_>,
    today: Day,
) -> Result<(Need, Matter), Vec<NeedRefusal>> {
    let mut faults = Faults::<NeedRefusal>::default();
    match need.state {
        NeedState::Sorted | NeedState::Merged => {}
        NeedState::Raised => faults.add(NeedRefusal::NotSorted),
        NeedState::Answered => faults.add(NeedRefusal::AlreadyAnswered),
        NeedState::Withdrawn => faults.add(NeedRefusal::State { at: need.state }),
    }
    if need.state != NeedState::Merged && need.matter != matter.id {
        faults.add(NeedRefusal::OtherMatter);
    }
    let reply = faults.take(text::block(form.reply, REPLY_MAX).map_err(TextFault::at("reply")));
    let reason = faults.take(text::block_or_none(form.reason, REPLY_MAX).map_err(TextFault::at("reason")));
    let asked = !need.is_private();
    let adoption = form.adoption.filter(|_| asked);
    match (asked, adoption, &reason) {
        (true, None, _) => faults.add(NeedRefusal::AdoptionMissing),
        (true, Some(Adoption::NotAdopted), Some(None)) => faults.add(NeedRefusal::ReasonMissing),
        _ => {}
    }
    let matter = faults.take(matter.answered());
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
    faults.finish(both)
}
