//! The page of a claim, on which an office reviews, approves or refuses it.

use super::known::{Figures, figures, scheme_of};
use super::settle::settle;
use super::sources::{SourcesView, sources};
use super::words::{formula, settled_formula, state_words};
use crate::build::project::{Loaded, load};
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, W, once};
use crate::record::rule_href;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::{left, reckon};
use civic::build::claim::{
    self as law, Claim, ClaimRefusal, ClaimState, Payment, PaymentKind, PaymentState, Settlement,
};
use civic::build::project::{Project, ProjectState};
use civic::id::{AccountId, ClaimId};
use civic::money::Fen;
use civic::people::standing::{Action, Post};
use civic::record::Verb;
use civic::rules::Rules;
use civic::rules::award::AwardScheme;
use civic::time::Day;
use std::sync::Arc;
use store::build::{claim, settlement};

/// A claim with its project and what was paid of it.
pub(super) struct Found {
    pub(super) claim: Claim,
    pub(super) payments: Vec<Payment>,
    pub(super) loaded: Loaded,
    /// The scheme as it was when it was claimed; `None` where that version is no longer part of the program.
    pub(super) scheme: Option<AwardScheme>,
    pub(super) rules: Arc<Rules>,
    /// The part of the project's cost that a further payment may still cover.
    pub(super) uncovered: Option<Fen>,
    figures: Figures,
    settlements: Vec<Settlement>,
}

/// The part of an award that may be paid by today in all. Without its scheme nothing holds money back.
pub(super) fn due(scheme: Option<&AwardScheme>, award: Fen, project: &Project, today: Day) -> Fen {
    let accepted = project.ended_on.filter(|_| project.state == ProjectState::Accepted);
    scheme.map_or(award, |scheme| law::due(scheme, award, project.begun_on, accepted, today))
}

impl Found {
    /// The award by today's figures. A payment settles the claim first, so this is its limit.
    pub(super) fn award(&self) -> Fen {
        self.figures.of(self.claim.id).map_or(self.claim.current(), |now| now.award)
    }
}

/// The claim of an address, for its guard.
pub(super) async fn found(visit: &Visit, id: &str) -> Result<Found> {
    let id = ClaimId::parse(id).ok_or(Error::Hidden)?;
    let rules = visit.app.rules(visit.county.id).await?;
    visit
        .read(move |tx| {
            let one = tx.get(id)?;
            let loaded = load(tx, one.project)?;
            let figures = figures(tx, &loaded, &rules, None)?;
            let all = claim::payments_of_project(tx, one.project)?;
            Ok(Found {
                scheme: scheme_of(&rules, &one),
                uncovered: law::uncovered(&figures.known, &all),
                figures,
                settlements: settlement::of_claim(tx, id)?,
                payments: all.into_iter().filter(|payment| payment.claim == id).collect(),
                rules: rules.clone(),
                loaded,
                claim: one,
            })
        })
        .await
}

struct PaymentView {
    n: i64,
    when: String,
    what: String,
    under: String,
    amount: String,
    state: String,
    confirm: bool,
    /// Why it is taken back, or why it was not found so.
    because: Option<String>,
}

#[derive(Template)]
#[template(path = "build/award/one.html")]
struct ShowPage {
    v: View,
    f: Fields,
    id: String,
    number: String,
    title: String,
    award: String,
    state: String,
    facts: Vec<(String, String)>,
    lines: Vec<String>,
    amount: String,
    scheme: String,
    scheme_href: String,
    reason: Option<String>,
    /// Sentences above the formula: it is an advance, or money must go back.
    alerts: Vec<String>,
    /// Heading and formula by today's figures, if they differ from the last settlement.
    afresh: Option<(String, Vec<String>)>,
    settles: bool,
    /// Heading and formula of each settlement, newest first.
    settlements: Vec<(String, Vec<String>)>,
    cut: bool,
    sources: Option<SourcesView>,
    /// Whether the township hands it to the county.
    review: bool,
    decide: bool,
    refuse: bool,
    payments: Vec<PaymentView>,
    paid: String,
    rest: String,
    pay: bool,
    dispute: Vec<(String, String)>,
    open: (bool, bool),
}

/// A payment in one line.
fn payment_words(one: &Payment, w: &W) -> String {
    match one.corrects {
        Some(n) => w.t2("payment-corrects", "kind", w.token(one.kind), "n", n),
        None => w.token(one.kind),
    }
}

fn facts(found: &Found, w: &W, today: Day) -> Vec<(String, String)> {
    let one = &found.claim;
    let known = &one.known;
    let mut facts = vec![
        (w.t("claim-on"), w.day(&one.claimed_on, &today)),
        (w.t("claim-account"), w.list(&[&w.token(one.account), &one.account_name])),
        (w.t("claim-cash"), w.money(&known.cash)),
        (w.t("claim-days"), w.t1("project-days", "days", known.labour.to_string())),
        (w.t("claim-planned"), w.money(&known.planned)),
    ];
    let mut add = |key: &str, text: Option<String>| {
        if let Some(text) = text {
            facts.push((w.t(key), text));
        }
    };
    add("claim-cost", known.cost.map(|cost| w.money(&cost)));
    add("award-people", known.people.map(|n| n.to_string()));
    add("award-households", known.households.map(|n| n.to_string()));
    add("claim-other", known.others.map(|others| w.money(&others.money)));
    add("claim-came", known.came.map(|(came, roll)| format!("{came}/{roll}")));
    let shown = known.content.and_then(civic::few::share);
    add("claim-content", shown.map(|(content, asked)| format!("{content}/{asked}")));
    facts
}

pub(super) fn show_page(visit: &Visit, found: &Found, f: Fields) -> Result<Response> {
    let (w, today, path) = (visit.w(), visit.today, found.loaded.path());
    let one = &found.claim;
    let could = |action: Action| visit.could(action, &path);
    let (decides, confirms) = (could(Action::DecideAward), could(Action::ConfirmAward));
    let (review, decide) = match one.state {
        ClaimState::Claimed if one.township_first => (could(Action::ReviewAward), false),
        ClaimState::Claimed => (false, decides),
        ClaimState::Reviewed => (false, could(Action::ApproveAward)),
        _ => (false, false),
    };
    let approved = one.state == ClaimState::Approved;
    let lines = found.scheme.as_ref().map(|scheme| formula(&w, scheme, &one.known, &reckon(scheme, &one.known)));
    let (paid, has) = (law::paid(&found.payments), law::entered(&found.payments));
    let mut all = facts(found, &w, today);
    if let Some(seen) = &one.review {
        let said = seen.opinion.as_deref().unwrap_or_default();
        all.push((w.t("claim-reviewed"), w.list(&[&w.day(&seen.on, &today), &w.token(Post::Township), said])));
    }
    if let (Some(day), Some((_, post))) = (one.decided_on, one.decided_by) {
        all.push((w.t("claim-decided"), w.list(&[&w.day(&day, &today), &w.token(post)])));
    }
    let waits = |payment: &&Payment| confirms && payment.state == PaymentState::Entered;
    let again = |known: &civic::build::award::Known| {
        found.scheme.as_ref().map(|scheme| settled_formula(&w, scheme, known, one.award)).unwrap_or_default()
    };
    let (now, over) = (found.figures.of(one.id), left(has, one.current()));
    let mut alerts = Vec::new();
    alerts.extend((over > Fen::default()).then(|| w.t1("claim-over", "money", w.money(&over))));
    alerts.extend((one.provisional && now.is_some()).then(|| w.t("claim-provisional")));
    let settled = |each: &Settlement| {
        (
            w.t2("settlement-head", "day", w.day(&each.settled_on, &today), "money", w.money(&each.award)),
            again(&each.known),
        )
    };
    let page = ShowPage {
        alerts,
        afresh: now
            .filter(|now| now.changes(one))
            .map(|now| (w.t1("claim-afresh", "money", w.money(&now.award)), again(&now.known))),
        settles: decides && approved,
        settlements: found.settlements.iter().map(settled).collect(),
        cut: u32::try_from(found.settlements.len()) == Ok(settlement::SHOWN_MAX),
        sources: now.map(|_| sources(&w, &found.loaded, &found.figures, Some(one.id))),
        id: one.id.to_string(),
        number: found.loaded.number(),
        title: found.loaded.project.plan.title.clone(),
        award: format!("/projects/{}/award", one.project),
        state: state_words(&w, one),
        facts: all,
        lines: lines.unwrap_or_default(),
        amount: w.money(&one.award),
        scheme: format!("{}/{}", one.scheme.pack, one.scheme.id),
        scheme_href: rule_href(&one.scheme),
        reason: one.reason.clone(),
        review,
        decide,
        refuse: review || decide || (decides && one.state == ClaimState::Claimed),
        payments: found
            .payments
            .iter()
            .map(|payment| PaymentView {
                n: payment.position,
                when: w.day(&payment.paid_on, &today),
                what: payment_words(payment, &w),
                under: w.list(&[&payment.office, &payment.voucher]),
                amount: match payment.kind {
                    PaymentKind::Paid => payment.amount.to_string(),
                    PaymentKind::Back => Fen::new(payment.amount.fen().saturating_neg()).to_string(),
                },
                state: w.token(payment.state),
                confirm: waits(&payment),
                because: payment.refused_because.clone().or_else(|| payment.reason.clone()),
            })
            .collect(),
        paid: w.money(&paid),
        rest: w.money(&left(found.award(), law::used(&found.payments))),
        pay: decides && approved,
        dispute: found
            .payments
            .iter()
            .filter(waits)
            .map(|payment| (payment.position.to_string(), w.t1("payment-n", "n", payment.position)))
            .collect(),
        open: (f.err("reason").is_some(), f.err("because").is_some() || f.err("position").is_some()),
        v: View::of(visit, &found.loaded.line),
        f,
    };
    if page.f.errors().is_empty() { Page(page).ok() } else { Page(page).again() }
}

/// A claim: what it was reckoned from, what an office said, and what was paid.
pub(super) async fn show(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let found = found(&visit, &id).await?;
    visit.may(&found.loaded.path(), found.loaded.visibility())?;
    let f = Fields::empty(&visit.app);
    show_page(&visit, &found, f)
}

async fn decided<F>(visit: &Visit, id: &str, mut f: Fields, verb: Verb, step: F) -> Result<Response>
where
    F: Fn(&Claim, (AccountId, Post), Day) -> std::result::Result<Claim, ClaimRefusal> + Send + 'static,
{
    let found = found(visit, id).await?;
    let post = visit.may(&found.loaded.path(), found.loaded.visibility())?;
    let by = (visit.account()?, post.ok_or(Error::Forbidden)?);
    let (id, rules) = (found.claim.id, found.rules.clone());
    let written = once(visit, post, &f, move |deed| {
        let after = step(&deed.get(id)?, by, deed.today).refuse()?;
        deed.change(&after, verb)?;
        settle(deed, &rules, after.project)?;
        deed.moved(after.matter)?;
        Ok(format!("/claims/{id}"))
    })
    .await;
    match f.accepted(written, "reason", visit)? {
        Some(done) => Ok(done),
        None => show_page(visit, &found, f),
    }
}

/// The township found it right, and hands it to the county.
pub(super) async fn review(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let note = f.value("note").to_owned();
    decided(&visit, &id, f, Verb::Confirm, move |one, (by, _), today| one.reviewed(by, &note, today)).await
}

/// An office approves it.
pub(super) async fn approve(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    // Read here already: the claim keeps the note as its reason, and would say what is wrong beside the reason of a refusal.
    if f.block_or_none("note", law::TEXT_MAX, &visit.w()).is_none() {
        let found = found(&visit, &id).await?;
        visit.may(&found.loaded.path(), found.loaded.visibility())?;
        return show_page(&visit, &found, f);
    }
    let note = f.value("note").to_owned();
    decided(&visit, &id, f, Verb::Certify, move |one, by, today| one.approved(by, &note, today)).await
}

/// An office does not, and says why.
pub(super) async fn refuse(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let reason = f.value("reason").to_owned();
    decided(&visit, &id, f, Verb::End, move |one, by, today| one.refused(by, &reason, today)).await
}
