//! The committee's four choices for a need, and which of them are public.

use super::{
    AdoptionDecision, Need, NeedEntryPoint, NeedRefusal, NeedState, OFFICE_NAME_CHARS_MAX, SubmissionChannel,
    TriageDecision,
};
use crate::id::AccountId;
use crate::intake::complaint::GovernmentLevel;
use crate::intake::referral::triage_privately_if_untriaged;
use crate::lifecycle::matter::{Category, DecisionStageState, Matter};
use crate::refusal::TextFieldError;
use crate::time::Day;
use crate::token::StrEnum;
use crate::{str_enum, text};

str_enum! {
    pub enum NeedOutcome = "need-outcome" {
        /// The answer ends the need. It promises nothing.
        Answered = "answered",
        WillDo = "do",
        Discuss = "discuss",
        Refused = "refused",
    }
}

impl NeedOutcome {
    pub const fn adoption(self) -> Option<AdoptionDecision> {
        match self {
            Self::Answered => None,
            Self::WillDo | Self::Discuss => Some(AdoptionDecision::Adopted),
            Self::Refused => Some(AdoptionDecision::NotAdopted),
        }
    }
}

impl Need {
    /// What became of an answered need. A confidential case has no outcome in the village.
    pub fn outcome(&self) -> Option<NeedOutcome> {
        let is_discussed = matches!(self.sorting, Some(TriageDecision::SelfGovernance | TriageDecision::Project));

        match self.adoption {
            _ if self.answered.is_none() || self.is_confidential() => None,
            None => Some(NeedOutcome::Answered),
            Some(AdoptionDecision::NotAdopted) => Some(NeedOutcome::Refused),
            Some(AdoptionDecision::Adopted) if is_discussed => Some(NeedOutcome::Discuss),
            Some(AdoptionDecision::Adopted) => Some(NeedOutcome::WillDo),
        }
    }

    /// The outcome that a page may name. A merged need has no way of its own, and a matter loses its way when it leaves
    /// public view, so their yes may have meant work or a discussion.
    pub fn stated_outcome(&self) -> Option<NeedOutcome> {
        let has_way = self.sorting.is_some() && !self.is_household_affair();
        self.outcome().filter(|outcome| has_way || *outcome != NeedOutcome::WillDo)
    }

    /// The answer in one text. A refusal's reply alone only says no.
    pub fn answer_with_reason(&self) -> Option<String> {
        self.reply.as_ref().map(|reply| format!("{reply}{}", self.reason.as_deref().unwrap_or_default()))
    }

    /// Whether it came by the form for feedback, which is answered in public (limit AF13). Only that form gives a matter
    /// a category before it is public.
    pub fn is_feedback(&self, living: &Matter) -> bool {
        let was_public = living.is_public() || living.private_number.is_some();
        !was_public && self.comeback.is_none() && living.categories.contains(&Category::Affairs)
    }

    /// The choices that the committee has now. `living` is the need's matter after merges.
    pub fn list_outcomes(&self, living: &Matter) -> Vec<NeedOutcome> {
        let is_possible = |outcome: &NeedOutcome| {
            [false, true].into_iter().any(|is_own_affair| self.choose_sorting(living, *outcome, is_own_affair).is_ok())
        };
        NeedOutcome::ALL.iter().copied().filter(is_possible).collect()
    }

    /// The way that an outcome takes. `is_own_affair` keeps a refusal, or the answer to feedback, private.
    pub fn choose_sorting(
        &self,
        living: &Matter,
        outcome: NeedOutcome,
        is_own_affair: bool,
    ) -> Result<TriageDecision, NeedRefusal> {
        if !self.is_open() || self.is_confidential() {
            return Err(NeedRefusal::State { at: self.state });
        }
        if self.lowest_desk() != GovernmentLevel::Village {
            return Err(NeedRefusal::TownshipsDuty);
        }

        let sorting = match outcome {
            NeedOutcome::WillDo | NeedOutcome::Discuss if is_own_affair => return Err(NeedRefusal::OwnAffair),
            NeedOutcome::WillDo => TriageDecision::AtOnce,
            NeedOutcome::Discuss => TriageDecision::SelfGovernance,
            NeedOutcome::Answered if self.is_feedback(living) && !is_own_affair => TriageDecision::Explained,
            NeedOutcome::Refused if !is_own_affair => TriageDecision::Explained,
            NeedOutcome::Answered | NeedOutcome::Refused => TriageDecision::Household,
        };

        let is_public = sorting.is_public();
        match self.must_become_public() {
            false if is_public && living.private_number.is_some() => Err(NeedRefusal::StaysPrivate),
            _ if is_public => Ok(sorting),
            true => Err(NeedRefusal::MustBePublic),
            false if self.is_public() => Err(NeedRefusal::AlreadyPublic),
            false => Ok(sorting),
        }
    }

    /// Gives a sorted need the way of its outcome. A released way that means the same stays.
    #[must_use]
    pub fn with_sorting(&self, sorting: TriageDecision) -> Self {
        let stays = matches!(
            (self.sorting, sorting),
            (Some(TriageDecision::Project), TriageDecision::SelfGovernance)
                | (Some(TriageDecision::Government), TriageDecision::AtOnce)
        );
        Self { sorting: if stays { self.sorting } else { Some(sorting) }, ..self.clone() }
    }

    /// Takes an open household's affair back to before its triage, so that it can become public or be merged. Its private
    /// answer goes, or the public would read it. Any other need stays as it is.
    pub fn undo_household_triage(&self, own: &Matter) -> (Self, Matter) {
        if !self.is_open() || !self.is_household_affair() {
            return (self.clone(), own.clone());
        }

        let need = Self {
            state: NeedState::Raised,
            sorting: None,
            sorted: None,
            referred_to: None,
            reply: None,
            adoption: None,
            reason: None,
            ..self.clone()
        };
        (need, Matter { plan: DecisionStageState::Raised, ..own.clone() })
    }

    /// A survey's theme has no raiser who waits for an answer of her own. Once merged, it shares the matter's.
    pub fn share_answer(&self, siblings: &[Self], today: Day) -> Option<Self> {
        let has_raiser = self.via != SubmissionChannel::Paper || self.helper.is_some() || self.resident.is_some();
        let answered = siblings.iter().rfind(|sibling| sibling.state == NeedState::Answered && sibling.is_public())?;

        (self.state == NeedState::Merged && !has_raiser).then(|| Self {
            state: NeedState::Answered,
            answered: Some(today),
            reply: answered.reply.clone(),
            adoption: answered.adoption,
            reason: answered.reason.clone(),
            ..self.clone()
        })
    }

    /// Notes that the committee asked a body without an account. Nothing is published, and the answer stays owed.
    ///
    /// The committee is not late for that body. A danger keeps its deadline, and so does a need whose raiser came back.
    pub fn pass_on(&self, own: &Matter, body: &str, by: AccountId, today: Day) -> Result<(Self, Matter), NeedRefusal> {
        if self.is_public() || self.list_outcomes(own).is_empty() {
            return Err(NeedRefusal::State { at: self.state });
        }
        let body = text::parse_line(body, OFFICE_NAME_CHARS_MAX).map_err(TextFieldError::for_field("referred_to"))?;

        let (need, own) =
            triage_privately_if_untriaged(self, own, today).unwrap_or_else(|_| (self.clone(), own.clone()));
        let stays_due = self.door == NeedEntryPoint::Danger || self.needs_own_answer();
        let due = need.due.clone().filter(|_| stays_due);

        Ok((Self { referred_to: Some(body), owner: Some(by), due, ..need }, own))
    }

    /// Whether it came before its county adopted a deadline. One that was passed on has none on purpose.
    pub fn lacks_deadline(&self) -> bool {
        let is_passed_on = self.referred_to.is_some() && !self.is_public() && !self.is_confidential();
        self.is_open() && self.due.is_none() && !is_passed_on
    }
}
