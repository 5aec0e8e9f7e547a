//! A complaint is a need (a resident's request) about somebody who works for the village or the township. The next
//! higher office handles it, and it never reaches the person concerned (Regulations on Petition Work art. 30). Reasons
//! and limits: `docs/reference/complaints.md`.

use crate::id::{AccountId, ResidentId};
use crate::intake::answer::ReplyChannel;
use crate::intake::need::{
    self, AnswerForm, NameDisclosure, Need, NeedRefusal, NeedState, OFFICE_NAME_CHARS_MAX, ReplyDeadline,
    SubmissionChannel, TriageDecision,
};
use crate::lifecycle::matter::Matter;
use crate::people::place::PlaceLevel;
use crate::people::standing::StaffRole;
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::time::Day;
use crate::{str_enum, text};

str_enum! {
    /// The level of government that reads and answers a need: village, township or county.
    pub enum GovernmentLevel = "desk" {
        /// The village: an ordinary need.
        Village = "village",
        /// The township: a complaint about village staff.
        Township = "township",
        /// The county: a complaint about township staff.
        County = "county",
    }

    /// What a resident says that their words are about. It decides who reads them and how soon, and no word list does.
    pub enum Concern = "concern" {
        Ordinary = "ordinary",
        /// Somebody may get hurt.
        Danger = "danger",
        /// It concerns those who run the village.
        Staff = "staff",
        TownshipStaff = "township_staff",
    }
}

impl Concern {
    pub const fn lowest_desk(self) -> GovernmentLevel {
        match self {
            Self::Ordinary | Self::Danger => GovernmentLevel::Village,
            Self::Staff => GovernmentLevel::Township,
            Self::TownshipStaff => GovernmentLevel::County,
        }
    }
}

impl GovernmentLevel {
    /// The staff role that answers needs at this level.
    pub const fn staff_role(self) -> StaffRole {
        match self {
            Self::Village => StaffRole::Committee,
            Self::Township => StaffRole::Township,
            Self::County => StaffRole::County,
        }
    }

    pub const fn place_level(self) -> PlaceLevel {
        match self {
            Self::Village => PlaceLevel::Village,
            Self::Township => PlaceLevel::Township,
            Self::County => PlaceLevel::County,
        }
    }
}

impl Need {
    /// Whether the need is a complaint, that is, handled by an office above the village.
    pub fn is_complaint(&self) -> bool {
        self.desk != GovernmentLevel::Village
    }

    /// Whether the need is a complaint, or a case for mediation or legal proceedings. It never becomes public, and has
    /// no referral, follow-up or climbing: its raiser can pass it up instead.
    pub fn is_confidential(&self) -> bool {
        self.is_complaint() || self.sorting.is_some_and(TriageDecision::is_confidential)
    }

    /// Whether the committee can still hand the need to mediation or legal proceedings. `own` is its matter.
    pub fn can_become_confidential(&self, own: &Matter) -> bool {
        self.is_open() && !self.is_public() && self.comeback.is_none() && own.private_number.is_none()
    }

    /// Whether the complaint's receipt (slip) code only proves submission and cannot be used to read it. This is so if
    /// a helper entered it, because the helper saw the code and works for the village.
    pub fn is_hidden_from_receipt_holder(&self) -> bool {
        self.is_complaint() && (self.helper.is_some() || self.via != SubmissionChannel::Site)
    }

    /// The offices (desks) to which the need can be escalated, nearest first. Empty for a public need, which cannot be
    /// hidden again, and for an erased one.
    pub fn escalation_targets(&self) -> &'static [GovernmentLevel] {
        let said = self.what.is_some() || self.audio.is_some() || self.photo.is_some();
        match self.desk {
            _ if !said || self.is_public() => &[],
            GovernmentLevel::Village => &[GovernmentLevel::Township, GovernmentLevel::County],
            GovernmentLevel::Township => &[GovernmentLevel::County],
            GovernmentLevel::County => &[],
        }
    }

    /// The higher office (desk) that may take the case over on its own initiative. A dispute between neighbours cannot
    /// be taken over.
    pub fn overseeing_level(&self) -> Option<GovernmentLevel> {
        let reported = self.is_complaint() || self.sorting == Some(TriageDecision::LegalChannel);
        self.escalation_targets().first().copied().filter(|_| reported)
    }
}

/// The reply channel for a complaint. Falls back to lookup by receipt code if village staff would deliver the answer,
/// or if there is no phone number.
fn choose_complaint_reply_channel(need: &Need) -> ReplyChannel {
    match need.reply_channel {
        ReplyChannel::PrintedList => ReplyChannel::Slip,
        ReplyChannel::Sms | ReplyChannel::Phone if need.phone.is_none() => ReplyChannel::Slip,
        chosen => chosen,
    }
}

/// Escalates a need to a higher office; the deadline of an open need is unchanged. An answered need is reopened with
/// the deadline `due`, because the person complained about may have written the answer. The old answer is kept for the
/// new office to read.
pub fn escalate_need(
    need: &Need,
    to: GovernmentLevel,
    due: Option<ReplyDeadline>,
    today: Day,
) -> Result<Need, NeedRefusal> {
    if !need.escalation_targets().contains(&to) {
        return Err(NeedRefusal::NotPassed);
    }
    let (state, due) = if need.is_open() { (need.state, need.due.clone()) } else { (NeedState::Sorted, due) };
    Ok(Need {
        desk: to,
        passed: Some(today),
        state,
        due,
        answered: None,
        owner: None,
        same_as: None,
        reply_channel: choose_complaint_reply_channel(need),
        ..need.clone()
    })
}

/// Form input for handing a private case to a body that mediates or investigates.
#[derive(Clone, Copy, Debug)]
pub struct CaseHandOverInput<'a> {
    /// The kind of hand-over: mediation or legal proceedings.
    pub sorting: TriageDecision,
    /// The name of the receiving body, as typed.
    pub body: &'a str,
    /// The day on which the body received the case.
    pub day: Day,
    /// The staff account that handles the case.
    pub by: AccountId,
}

/// Checks that the hand-over date is between the day the need was raised and today.
pub(super) fn validate_hand_over_day(need: &Need, day: Day, today: Day) -> Result<Day, NeedRefusal> {
    if day < need.raised || day > today {
        return Err(NeedRefusal::HandedDay { from: need.raised, until: today });
    }
    Ok(day)
}

/// Assigns the case to `by`. A complaint has no separate triage step, so the handler's first action also marks it as
/// triaged.
fn assign_case_handler(need: &Need, matter: &Matter, by: AccountId, today: Day) -> Result<(Need, Matter), NeedRefusal> {
    let owned = Need { owner: Some(by), ..need.clone() };
    match need.state {
        _ if need.matter != matter.id => Err(NeedRefusal::OtherMatter),
        _ if need.comeback.is_some() && !need.is_confidential() => Err(NeedRefusal::CameBack),
        at if !need.is_confidential() && !need.can_become_confidential(matter) => Err(NeedRefusal::State { at }),
        NeedState::Withdrawn => Err(NeedRefusal::State { at: need.state }),
        NeedState::Raised => Ok((
            Need { state: NeedState::Sorted, sorted: Some(today), ..owned },
            matter.triage_as_private(&matter.categories)?,
        )),
        _ => Ok((owned, matter.clone())),
    }
}

/// Records to which body a private case was handed, and when. A later hand-over replaces an earlier one.
pub fn record_hand_over(
    need: &Need,
    matter: &Matter,
    form: &CaseHandOverInput<'_>,
    today: Day,
) -> Result<(Need, Matter), Vec<NeedRefusal>> {
    let mut faults = ValidationErrors::<NeedRefusal>::default();
    if !form.sorting.is_confidential() {
        faults.add(NeedRefusal::NeverPublic);
    }
    let body = faults.take_value_or_add_error(
        text::parse_line(form.body, OFFICE_NAME_CHARS_MAX).map_err(TextFieldError::for_field("referred_to")),
    );
    let handed = faults.take_value_or_add_error(validate_hand_over_day(need, form.day, today));
    let both = faults.take_value_or_add_error(assign_case_handler(need, matter, form.by, today));
    let sorting = Some(form.sorting);
    faults.into_result(both.map(|(need, matter)| (Need { sorting, referred_to: body, handed, ..need }, matter)))
}

pub fn answer_complaint(
    need: &Need,
    matter: &Matter,
    reply: &str,
    by: AccountId,
    today: Day,
) -> Result<(Need, Matter), Vec<NeedRefusal>> {
    let (need, matter) = assign_case_handler(need, matter, by, today).map_err(|refusal| vec![refusal])?;
    let need = Need { reply_channel: choose_complaint_reply_channel(&need), ..need };
    need::answer_need(&need, &matter, &AnswerForm { reply, adoption: None, reason: "" }, today)
}

impl Need {
    /// Whether its words speak of a dividend. That only chooses which links its reader is offered.
    pub fn mentions_dividend(&self) -> bool {
        let words = crate::spelling::fold_spelling(self.what.as_deref().unwrap_or_default());
        ["收益分配", "分红", "股金", "distribution", "dividend"].iter().any(|term| words.contains(term))
    }

    /// The author, unless she kept back her full name. Her household would then reveal her.
    pub fn find_named_author(&self) -> Option<ResidentId> {
        self.resident.filter(|_| self.who == NameDisclosure::Named)
    }
}
