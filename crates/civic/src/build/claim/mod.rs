//! Claims of an award and what was paid of it.
//!
//! A claim freezes the scheme and every number that the award was reckoned from, so that anybody can reckon it again. The claimant does
//! not approve. A payment is written down by the office that paid and confirmed by somebody of the village who saw it on the organisation's
//! account; only then it counts. **The program never moves money.** A wrong entry is put right by a further one and never overwritten.
//!
//! States and what is left out: `docs/states/claim.md`.

mod payment;
mod settlement;

pub use payment::{Payment, PaymentForm, due, entered, paid, pay, uncovered, used};
pub use settlement::{Afresh, Settlement, afresh, settle};

use crate::build::award::{Gap, Known, Reckoned, left};
use crate::build::contribution::{FundAccount, is_long_number};
use crate::build::project::{Project, ProjectState};
use crate::id::{AccountId, ClaimId, MatterId, PlaceId, ProjectId};
use crate::money::Fen;
use crate::people::standing::Post;
use crate::persons::{Mention, Persons};
use crate::public::{Heading, Kind, Listing, Public};
use crate::record::{Noun, Recorded, Sheet, Shown};
use crate::refusal::{Faults, TextFault};
use crate::refusals;
use crate::rules::award::{AwardScheme, Requirement, combine};
use crate::rules::{RuleRef, Ruled};
use crate::text;
use crate::time::{Day, Timestamp};
use crate::tokens;
use crate::wait::{Parent, Wait, Waits, WorkKind};
use uuid::Uuid;

/// The longest text of one line (name of an account, office, voucher), in characters.
pub const LINE_MAX: usize = 60;
/// The longest reason, in characters.
pub const TEXT_MAX: usize = 300;
/// The most payments of one claim.
pub const PAYMENTS_MAX: usize = 30;

tokens! {
    /// Where a claim stands.
    pub enum ClaimState = "claim-state" {
        /// The village claims it.
        Claimed = "claimed",
        /// The township found it right; the county decides.
        Reviewed = "reviewed",
        /// An office approved it.
        Approved = "approved",
        /// An office did not, and said why.
        Refused = "refused",
    }
    /// What an entry about money says.
    pub enum PaymentKind = "payment" {
        /// So much was paid.
        Paid = "paid",
        /// So much less was paid than an earlier entry says, or went back.
        Back = "back",
    }
    /// Where an entry about money stands.
    pub enum PaymentState = "payment-state" {
        /// An office wrote it down.
        Entered = "entered",
        /// Somebody of the village saw it on the account.
        Confirmed = "confirmed",
        /// Somebody of the village did not find it so.
        Refused = "refused",
    }
}

/// What the township said of a claim before the county decides on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Review {
    pub by: AccountId,
    pub on: Day,
    /// What they said.
    pub opinion: Option<String>,
}

/// A claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    pub id: ClaimId,
    pub project: ProjectId,
    pub matter: MatterId,
    /// The village whose year it counts in.
    pub village: PlaceId,
    /// By which scheme, with the digest of its pack.
    pub scheme: RuleRef,
    /// On which day it was claimed; its calendar year is the one that caps count.
    pub claimed_on: Day,
    /// What it was reckoned from, as the books stood on that day.
    pub known: Known,
    pub base: Fen,
    /// The award as it was claimed. It never changes, and no settlement exceeds it.
    pub award: Fen,
    /// The award by its latest [`Settlement`].
    pub settled: Option<Fen>,
    /// Whether it rests on the budget and must still be settled by the cost.
    pub provisional: bool,
    /// On whose account it is to come; there is none in a person's name (Rural Collective Economic Organisations Law art. 44).
    pub account: FundAccount,
    pub account_name: String,
    pub state: ClaimState,
    /// The claimant.
    pub entered_by: Option<AccountId>,
    /// Whether the township looks at it before the county decides, as its scheme says.
    pub township_first: bool,
    /// What the township said.
    pub review: Option<Review>,
    /// The account and post that decided the claim.
    pub decided_by: Option<(AccountId, Post)>,
    pub decided_on: Option<Day>,
    pub reason: Option<String>,
    /// When it was entered.
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl Persons for Claim {
    fn persons() -> Vec<Mention> {
        vec![Mention::office("claim.entered_by, reviewed_by, decided_by", "to keep claim, review and decision apart")]
    }
}

refusals! {
    /// Why a claim or a payment is not taken or does not move.
    pub enum ClaimRefusal {
        /// The project is not published, or was given up.
        Project { state: ProjectState } => Conflict("refusal-claim-project").values(state),
        /// A condition of the scheme does not hold.
        Gap(gap: Gap) => Conflict(gap_key(gap)).values(base = if let Gap::Base(base) = gap { Some(*base) } else { None }),
        /// There is nothing to award.
        Nothing => Conflict("refusal-claim-nothing"),
        /// Other money covers the whole cost.
        NoRoom => Conflict("refusal-claim-no-room"),
        /// The project has an award by a scheme that does not combine with this one.
        Apart { document: String } => Conflict("refusal-claim-apart").values(document),
        /// A settlement would change nothing.
        Settled => Conflict("refusal-claim-settled"),
        /// By this scheme it was claimed before.
        Before { on: Day } => Conflict("refusal-claim-before").values(day = on),
        /// Nothing was chosen.
        Choose { field: &'static str } => Invalid("field-choose").field(*field),
        /// A long number is no name; numbers of accounts and of identity cards stand nowhere here.
        Number { field: &'static str } => Invalid("refusal-contribution-number").field(*field),
        /// It is not in a state for this.
        State { state: ClaimState } => Conflict("refusal-claim-state").values(state),
        /// The claimant cannot approve the claim.
        ClaimedByYou => Forbidden("refusal-claim-claimed-by-you"),
        /// The township reviewer cannot also decide for the county.
        ReviewedByYou => Forbidden("refusal-claim-reviewed-by-you"),
        /// The township looks at it first.
        TownshipFirst => Conflict("refusal-claim-township-first"),
        /// After the township the county decides, and nobody else.
        CountyDecides => Forbidden("refusal-claim-county-decides"),
        /// The input is not an amount above zero.
        Amount => Invalid("refusal-project-amount").field("amount"),
        /// More than is left of the award.
        TooMuch { left: Fen } => Invalid("refusal-claim-too-much").field("amount").values(left),
        /// Together with the project's other paid awards, it exceeds the cost minus other money.
        OverCost { left: Fen } => Invalid("refusal-claim-over-cost").field("amount").values(left),
        /// More than may be paid by now.
        /// `due`: what may be paid by now and is not.
        NotDue { due: Fen } => Invalid("refusal-claim-not-due").field("amount").values(due),
        /// More than was paid goes back.
        NotPaid { paid: Fen } => Invalid("refusal-claim-not-paid").field("amount").values(paid),
        /// There is no such entry.
        NoEntry => Invalid("refusal-claim-no-entry").field("corrects"),
        /// The day is missing.
        DayMissing => Invalid("field-day-empty").field("day"),
        /// The day lies ahead.
        DayToCome => Invalid("refusal-project-day-to-come").field("day"),
        /// The day lies before the approval.
        TooEarly { day: Day } => Invalid("refusal-project-too-early").field("day").values(day),
        /// Too many entries.
        TooMany { max: i64 } => Invalid("refusal-project-too-many").field("amount").values(max),
        /// The entry was confirmed or refused before.
        Payment { state: PaymentState } => Conflict("refusal-claim-payment").values(state),
        /// The account that entered the payment cannot confirm it.
        EnteredByYou => Forbidden("refusal-claim-entered-by-you"),
    } wraps {
        /// A text is not taken.
        Text(TextFault),
    }
}

fn gap_key(gap: &Gap) -> &'static str {
    match gap {
        Gap::Requirement(Requirement::Resolution) => "refusal-claim-resolution",
        Gap::Requirement(Requirement::Acceptance) => "refusal-claim-acceptance",
        Gap::Requirement(Requirement::Upkeep) => "refusal-claim-upkeep",
        Gap::Requirement(Requirement::Diary) => "refusal-claim-diary",
        Gap::Base(_) => "refusal-claim-base",
        Gap::SelfRaised => "refusal-claim-self-raised",
        Gap::Participation => "refusal-claim-participation",
        Gap::Satisfaction => "refusal-claim-satisfaction",
        Gap::Threshold => "refusal-claim-threshold",
    }
}

fn line_of(raw: &str, field: &'static str) -> Result<String, ClaimRefusal> {
    let line = text::line(raw, LINE_MAX).map_err(TextFault::at(field))?;
    if is_long_number(&line) { Err(ClaimRefusal::Number { field }) } else { Ok(line) }
}

/// What the form of a claim says. Everything that the books know is not asked for.
#[derive(Clone, Copy, Debug)]
pub struct ClaimForm<'a> {
    pub account: Option<FundAccount>,
    pub account_name: &'a str,
}

/// Claims an award as it was reckoned. `before` are the claims of the project so far: a scheme gives once.
pub fn claim(
    (project, village): (&Project, PlaceId),
    (scheme, reckoned, known): (&RuleRef, &Reckoned, &Known),
    form: &ClaimForm<'_>,
    before: &[Claim],
    (id, by, now, today): (ClaimId, Option<AccountId>, Timestamp, Day),
) -> Result<Claim, Vec<ClaimRefusal>> {
    let mut faults = Faults::<ClaimRefusal>::default();
    if !project.is_public() || project.state == ProjectState::Stopped {
        faults.add(ClaimRefusal::Project { state: project.state });
    }
    let same = |one: &&Claim| one.scheme.pack == scheme.pack && one.scheme.id == scheme.id;
    if let Some(one) = before.iter().filter(same).find(|one| one.state != ClaimState::Refused) {
        faults.add(ClaimRefusal::Before { on: one.claimed_on });
    }
    for gap in &reckoned.gaps {
        faults.add(ClaimRefusal::Gap(*gap));
    }
    if reckoned.gaps.is_empty() && reckoned.award <= Fen::default() {
        faults.add(if known.room() == Some(Fen::default()) { ClaimRefusal::NoRoom } else { ClaimRefusal::Nothing });
    }
    let account = faults.take(form.account.ok_or(ClaimRefusal::Choose { field: "account" }));
    let account_name = faults.take(line_of(form.account_name, "account_name"));
    let made = (|| {
        Some(Claim {
            id,
            project: project.id,
            matter: project.matter,
            village,
            scheme: scheme.clone(),
            claimed_on: today,
            known: known.clone(),
            base: reckoned.base,
            award: reckoned.award,
            settled: None,
            provisional: known.cost.is_none(),
            account: account?,
            account_name: account_name?,
            state: ClaimState::Claimed,
            entered_by: by,
            township_first: reckoned.township_first,
            review: None,
            decided_by: None,
            decided_on: None,
            reason: None,
            recorded_at: now,
            version: 1,
        })
    })();
    faults.finish(made)
}

/// Refuses a scheme beside a claim whose scheme does not combine with it. `before` are the project's claims with their schemes.
pub fn beside(scheme: &Ruled<AwardScheme>, before: &[(Claim, Ruled<AwardScheme>)]) -> Result<(), ClaimRefusal> {
    // A second claim by one scheme has a refusal of its own.
    let other = |one: &RuleRef| one.pack != scheme.rule.pack || one.id != scheme.rule.id;
    let apart = before
        .iter()
        .find(|(one, its)| one.state != ClaimState::Refused && other(&one.scheme) && !combine(scheme, its));
    apart.map_or(Ok(()), |(_, its)| Err(ClaimRefusal::Apart { document: its.value.document.clone() }))
}

impl Claim {
    /// The most that may be paid in all: the settled award, or else the claimed one.
    pub fn current(&self) -> Fen {
        self.settled.unwrap_or(self.award)
    }
    fn decided(
        &self,
        state: ClaimState,
        (by, post): (AccountId, Post),
        reason: Option<String>,
        today: Day,
    ) -> Result<Self, ClaimRefusal> {
        match self.state {
            ClaimState::Reviewed if post != Post::County => return Err(ClaimRefusal::CountyDecides),
            // Either office refuses what is wrong at first sight.
            ClaimState::Claimed if self.township_first && state == ClaimState::Approved => {
                return Err(ClaimRefusal::TownshipFirst);
            }
            ClaimState::Claimed | ClaimState::Reviewed => {}
            state => return Err(ClaimRefusal::State { state }),
        }
        if self.entered_by == Some(by) {
            return Err(ClaimRefusal::ClaimedByYou);
        }
        // Somebody who holds both posts still looks with one pair of eyes.
        if self.review.as_ref().is_some_and(|review| review.by == by) {
            return Err(ClaimRefusal::ReviewedByYou);
        }
        Ok(Self { state, decided_by: Some((by, post)), decided_on: Some(today), reason, ..self.clone() })
    }
    /// The township found it right and hands it to the county, where the scheme asks for both.
    pub fn reviewed(&self, by: AccountId, opinion: &str, today: Day) -> Result<Self, ClaimRefusal> {
        let opinion = text::block_or_none(opinion, TEXT_MAX).map_err(TextFault::at("note"))?;
        if self.state != ClaimState::Claimed || !self.township_first {
            return Err(ClaimRefusal::State { state: self.state });
        }
        if self.entered_by == Some(by) {
            return Err(ClaimRefusal::ClaimedByYou);
        }
        let review = Some(Review { by, on: today, opinion });
        Ok(Self { state: ClaimState::Reviewed, review, ..self.clone() })
    }
    /// An office approves it as it was reckoned, by somebody who did not claim.
    pub fn approved(&self, by: (AccountId, Post), reason: &str, today: Day) -> Result<Self, ClaimRefusal> {
        let reason = text::block_or_none(reason, TEXT_MAX).map_err(TextFault::at("reason"))?;
        self.decided(ClaimState::Approved, by, reason, today)
    }
    /// An office does not, and says why. It can be claimed again.
    pub fn refused(&self, by: (AccountId, Post), reason: &str, today: Day) -> Result<Self, ClaimRefusal> {
        let reason = text::block(reason, TEXT_MAX).map_err(TextFault::at("reason"))?;
        self.decided(ClaimState::Refused, by, Some(reason), today)
    }
}

impl Waits for Claim {
    /// Its project, and the sum of its payments that were not refused.
    type Known = (Parent, Fen);
    fn waits(&self, (project, entered): &(Parent, Fen)) -> Vec<Wait> {
        let kind = match self.state {
            ClaimState::Claimed if self.township_first => WorkKind::ClaimReview,
            ClaimState::Claimed => WorkKind::ClaimDecide,
            ClaimState::Reviewed => WorkKind::ClaimApprove,
            ClaimState::Approved => {
                let duty = |kind| Wait::duty(kind, project.place).of(self.matter);
                let over = left(*entered, self.current());
                let mut waits = duty(WorkKind::ClaimSettle).when(self.provisional && project.day.is_some());
                waits.extend(Wait { amount: Some(over), ..duty(WorkKind::AwardReturn) }.when(over > Fen::default()));
                return waits;
            }
            ClaimState::Refused => return Vec::new(),
        };
        let (since, by) =
            self.review.as_ref().map_or((self.claimed_on, self.entered_by), |review| (review.on, Some(review.by)));
        vec![Wait {
            amount: Some(self.current()),
            ..Wait::duty(kind, project.place).of(self.matter).since(since).not_by(by)
        }]
    }
}

impl Recorded for Claim {
    const NOUN: Noun = Noun::Claim;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.id("project", self.project);
        sheet.id("matter", self.matter);
        sheet.id("village", self.village);
        sheet.word("scheme", &self.scheme.to_string());
        sheet.day("claimed_on", self.claimed_on);
        self.known.facts(sheet);
        sheet.money("base", self.base);
        sheet.money("award", self.award);
        if let Some(settled) = self.settled {
            sheet.money("settled", settled);
        }
        if self.provisional {
            sheet.word("rests_on", "budget");
        }
        sheet.token("account", self.account);
        sheet.text("account_name", &self.account_name);
        sheet.token("state", self.state);
        // Where one office decides nothing is said of a second one, as before there were two.
        if self.township_first {
            sheet.word("offices", "township_first");
            sheet.day_or_none("reviewed_on", self.review.as_ref().map(|review| review.on));
            sheet.text_or_none("review", self.review.as_ref().and_then(|review| review.opinion.as_deref()));
        }
        sheet.token_or_none("decided_post", self.decided_by.map(|(_, post)| post));
        sheet.day_or_none("decided_on", self.decided_on);
        sheet.text_or_none("reason", self.reason.as_deref());
        sheet.at("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> Shown {
        Shown::Texts(&["account_name", "reason"])
    }
}

impl Public for Claim {
    fn public(&self) -> Option<Listing> {
        Some(Heading::new(Kind::Claim, self.claimed_on).under(self.project).says(&self.reason))
    }
}

#[cfg(test)]
mod tests;
