//! Payments of an approved claim: the amount due, the entry by the paying office, and the confirmation by the village.

use super::{Claim, ClaimRefusal, ClaimState, PAYMENTS_MAX, PaymentKind, PaymentState, TEXT_MAX, line_of};
use crate::build::award::{Known, Others, instalments};
use crate::id::{AccountId, ClaimId, MatterId, PaymentId, ProjectId};
use crate::money::Fen;
use crate::people::standing::Post;
use crate::persons::{Mention, Persons};
use crate::public::{Listing, Public};
use crate::record::{Noun, Recorded, Sheet, Shown};
use crate::refusal::{Faults, TextFault};
use crate::rules::award::{AwardScheme, Trigger};
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::{Parent, Wait, Waits, WorkKind};
use uuid::Uuid;

/// An entry about money that was paid. What it says never changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Payment {
    pub id: PaymentId,
    pub claim: ClaimId,
    pub project: ProjectId,
    pub matter: MatterId,
    /// Its place among the entries of its claim, from 1.
    pub position: i64,
    /// What it says.
    pub kind: PaymentKind,
    /// How much; above zero.
    pub amount: Fen,
    /// The day on which it was paid or went back.
    pub paid_on: Day,
    pub office: String,
    /// The number of the voucher.
    pub voucher: String,
    /// Which entry it puts right, by its place; of money that is taken back only.
    pub corrects: Option<i64>,
    /// Why; of money that is taken back only.
    pub reason: Option<String>,
    pub state: PaymentState,
    /// The account that entered it.
    pub entered_by: Option<AccountId>,
    /// The account and post that confirmed or refused it.
    pub judged_by: Option<(AccountId, Post)>,
    pub judged_on: Option<Day>,
    /// Why it was not found so.
    pub refused_because: Option<String>,
    /// When it was entered.
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl Persons for Payment {
    fn persons() -> Vec<Mention> {
        vec![Mention::office("payment.entered_by, judged_by", "to make sure that a second person confirms")]
    }
}

/// What entries add up to: what was paid less what went back, of those in a state that `counts`.
fn sum(payments: &[Payment], counts: impl Fn(&Payment) -> bool) -> Fen {
    let signed = payments.iter().filter(|one| counts(one)).map(|one| match one.kind {
        PaymentKind::Paid => one.amount.fen(),
        PaymentKind::Back => one.amount.fen().saturating_neg(),
    });
    Fen::new(signed.fold(0_i64, i64::saturating_add))
}

/// What was paid and confirmed: this much of a project's money is there.
pub fn paid(payments: &[Payment]) -> Fen {
    sum(payments, |one| one.state == PaymentState::Confirmed)
}

/// What was paid by the entries, those that wait for a second person too.
pub fn entered(payments: &[Payment]) -> Fen {
    sum(payments, |one| one.state != PaymentState::Refused)
}

/// The part of an award that no further payment may take. A return frees its part only once it is confirmed, because the village
/// may still dispute it.
pub fn used(payments: &[Payment]) -> Fen {
    sum(payments, |one| match one.kind {
        PaymentKind::Paid => one.state != PaymentState::Refused,
        PaymentKind::Back => one.state == PaymentState::Confirmed,
    })
}

/// The part of a project's cost that neither other money nor a paid award covers. `payments` are the entries of all its claims.
/// `None` if `now` has no figure for other money.
pub fn uncovered(now: &Known, payments: &[Payment]) -> Option<Fen> {
    let others = now.others.map(|others| Others { awards: used(payments), ..others });
    Known { others, ..now.clone() }.room()
}

/// What of an approved award may be paid by `today`: the instalments whose event has come, and what is held back once its months after
/// the acceptance are over. `began` and `accepted` are the days of the project.
pub fn due(scheme: &AwardScheme, award: Fen, began: Option<Day>, accepted: Option<Day>, today: Day) -> Fen {
    let (parts, held) = instalments(scheme, award);
    let come = |trigger: Trigger| match trigger {
        Trigger::Approval => true,
        Trigger::Begin => began.is_some(),
        Trigger::Acceptance => accepted.is_some(),
    };
    // A scheme without instalments is paid at once, but for what is held back.
    let triggers = scheme.instalments.iter().map(|one| one.trigger).chain(std::iter::repeat(Trigger::Approval));
    let now: i64 = parts.iter().zip(triggers).filter(|(_, trigger)| come(*trigger)).map(|(one, _)| one.fen()).sum();
    let over = match (scheme.retention, accepted) {
        (None, _) => true,
        (Some(held), Some(day)) => day.plus_months(held.months) <= today,
        (Some(_), None) => false,
    };
    Fen::new(if over { now.saturating_add(held.fen()) } else { now })
}

/// What the form of a payment says.
#[derive(Clone, Copy, Debug)]
pub struct PaymentForm<'a> {
    /// What it says.
    pub kind: PaymentKind,
    /// Yuan.
    pub amount: &'a str,
    pub day: Option<Day>,
    pub office: &'a str,
    /// The number of the voucher.
    pub voucher: &'a str,
    /// Which entry it puts right.
    pub corrects: Option<i64>,
    pub reason: &'a str,
}

/// Writes down what was paid, or that less was paid than an entry says. `due` is what may be paid by now in all ([`due`]), `before` are
/// the entries of the claim so far.
pub fn pay(
    claim: &Claim,
    form: &PaymentForm<'_>,
    before: &[Payment],
    due: Fen,
    (id, by, now, today): (PaymentId, Option<AccountId>, Timestamp, Day),
) -> Result<Payment, Vec<ClaimRefusal>> {
    let mut faults = Faults::<ClaimRefusal>::default();
    if claim.state != ClaimState::Approved {
        faults.add(ClaimRefusal::State { state: claim.state });
    }
    if before.len() >= PAYMENTS_MAX {
        faults.add(ClaimRefusal::TooMany { max: i64::try_from(PAYMENTS_MAX).unwrap_or(i64::MAX) });
    }
    let amount = Fen::parse_positive(form.amount);
    let amount = faults.take(amount.ok_or(ClaimRefusal::Amount));
    let has = used(before);
    if let Some(amount) = amount {
        match form.kind {
            PaymentKind::Paid => {
                let left = |of: Fen| Fen::new(of.fen().saturating_sub(has.fen()).max(0));
                if amount > left(claim.current()) {
                    faults.add(ClaimRefusal::TooMuch { left: left(claim.current()) });
                } else if amount > left(due) {
                    faults.add(ClaimRefusal::NotDue { due: left(due) });
                }
            }
            PaymentKind::Back => {
                let of = |one: &&Payment| {
                    Some(one.position) == form.corrects
                        && one.kind == PaymentKind::Paid
                        && one.state == PaymentState::Confirmed
                };
                match before.iter().find(of) {
                    None => faults.add(ClaimRefusal::NoEntry),
                    Some(one) => {
                        let back = sum(before, |other| {
                            other.corrects == Some(one.position) && other.state != PaymentState::Refused
                        });
                        // What went back is negative.
                        let paid = Fen::new(one.amount.fen().saturating_add(back.fen()));
                        if amount > paid {
                            faults.add(ClaimRefusal::NotPaid { paid });
                        }
                    }
                }
            }
        }
    }
    let paid_on = faults.take(form.day.ok_or(ClaimRefusal::DayMissing));
    if let Some(on) = paid_on {
        if on > today {
            faults.add(ClaimRefusal::DayToCome);
        }
        if let Some(day) = claim.decided_on.filter(|day| on < *day) {
            faults.add(ClaimRefusal::TooEarly { day });
        }
    }
    let office = faults.take(line_of(form.office, "office"));
    let voucher = faults.take(line_of(form.voucher, "voucher"));
    let (corrects, reason) = match form.kind {
        PaymentKind::Paid => (None, Some(None)),
        PaymentKind::Back => {
            (form.corrects, faults.take(text::block(form.reason, TEXT_MAX).map_err(TextFault::at("reason"))).map(Some))
        }
    };
    let made = (|| {
        Some(Payment {
            id,
            claim: claim.id,
            project: claim.project,
            matter: claim.matter,
            position: before.iter().map(|one| one.position).max().unwrap_or(0).saturating_add(1),
            kind: form.kind,
            amount: amount?,
            paid_on: paid_on?,
            office: office?,
            voucher: voucher?,
            corrects,
            reason: reason?,
            state: PaymentState::Entered,
            entered_by: by,
            judged_by: None,
            judged_on: None,
            refused_because: None,
            recorded_at: now,
            version: 1,
        })
    })();
    faults.finish(made)
}

impl Payment {
    /// Refuses a new payment above what is [`uncovered`]. The settled awards fit the cost together, but another claim may hold more
    /// than its own until that money is back.
    pub fn within_cost(&self, now: &Known, payments: &[Payment]) -> Result<(), ClaimRefusal> {
        match uncovered(now, payments) {
            Some(left) if self.kind == PaymentKind::Paid && self.amount > left => Err(ClaimRefusal::OverCost { left }),
            _ => Ok(()),
        }
    }
    fn judged(
        &self,
        state: PaymentState,
        (by, post): (AccountId, Post),
        refused_because: Option<String>,
        today: Day,
    ) -> Result<Self, ClaimRefusal> {
        if self.state != PaymentState::Entered {
            return Err(ClaimRefusal::Payment { state: self.state });
        }
        if self.entered_by == Some(by) {
            return Err(ClaimRefusal::EnteredByYou);
        }
        Ok(Self { state, judged_by: Some((by, post)), judged_on: Some(today), refused_because, ..self.clone() })
    }
    /// Somebody of the village saw it on the account.
    pub fn confirmed(&self, by: (AccountId, Post), today: Day) -> Result<Self, ClaimRefusal> {
        self.judged(PaymentState::Confirmed, by, None, today)
    }
    /// Somebody of the village did not find it so.
    pub fn refused(&self, by: (AccountId, Post), reason: &str, today: Day) -> Result<Self, ClaimRefusal> {
        let reason = text::block(reason, TEXT_MAX).map_err(TextFault::at("because"))?;
        self.judged(PaymentState::Refused, by, Some(reason), today)
    }
}

impl Waits for Payment {
    type Known = Parent;
    fn waits(&self, project: &Parent) -> Vec<Wait> {
        let duty = Wait::duty(WorkKind::PaymentConfirm, project.place)
            .of(self.matter)
            .on_page(self.claim)
            .since(self.paid_on)
            .not_by(self.entered_by);
        Wait { amount: Some(self.amount), ..duty }.when(self.state == PaymentState::Entered)
    }
}

impl Recorded for Payment {
    const NOUN: Noun = Noun::Payment;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.id("claim", self.claim);
        sheet.id("project", self.project);
        sheet.id("matter", self.matter);
        sheet.int("position", self.position);
        sheet.token("kind", self.kind);
        sheet.money("amount", self.amount);
        sheet.day("paid_on", self.paid_on);
        sheet.text("office", &self.office);
        sheet.text("voucher", &self.voucher);
        sheet.int_or_none("corrects", self.corrects);
        sheet.text_or_none("reason", self.reason.as_deref());
        sheet.token("state", self.state);
        sheet.token_or_none("judged_post", self.judged_by.map(|(_, post)| post));
        sheet.day_or_none("judged_on", self.judged_on);
        sheet.text_or_none("refused_because", self.refused_because.as_deref());
        sheet.at("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> Shown {
        Shown::Texts(&["office", "voucher", "reason", "refused_because"])
    }
}

impl Public for Payment {
    fn public(&self) -> Option<Listing> {
        (self.state == PaymentState::Confirmed)
            .then(|| Listing::part_of(self.claim).says([&self.office]).says(&self.reason))
    }
}
