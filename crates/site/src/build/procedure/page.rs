//! The page of a project's procedure. Each office finds its form beside the step that waits for it.

use super::load::{Known, known};
use super::words::{ladder, limit, split_warning, standing};
use crate::build::project::id_of;
use crate::frame::{Fields, ItemView, ListFile, Page, Result, View, Visit, W, cells, list_file};
use crate::record::rule_href;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::procedure::appraisal::Appraisal;
use civic::build::procedure::tender::{Contract, Tender, TenderState};
use civic::build::project::{Project, ProjectState};
use civic::money::Fen;
use civic::people::standing::{Action, Post};
use civic::time::Day;

struct AppraisalView {
    head: String,
    /// The request and each answer: a label and its words.
    facts: Vec<(String, String)>,
}

struct OfferView {
    bidder: String,
    price: String,
    days: u32,
    warranty: u32,
    /// Whether it was chosen or struck, the day of its arrival, and its note.
    remarks: String,
}

struct TenderView {
    /// Empty for a reader who may not see them yet.
    offers: Vec<OfferView>,
    sealed: bool,
    fewer: Option<String>,
    choice: Vec<(String, String)>,
    contract: Vec<(String, String)>,
    /// The standing offers as choices of a form.
    options: Vec<(String, String)>,
    /// The offers that may be struck.
    strikable: Vec<(String, String)>,
    collects: bool,
    chooses: bool,
    signs: bool,
    allows: bool,
}

#[derive(Template)]
#[template(path = "build/procedure/procedure.html")]
pub(super) struct ProcedurePage {
    v: View,
    f: Fields,
    number: String,
    title: String,
    project: String,
    here: String,
    budget: String,
    standing: Vec<String>,
    limit: Vec<String>,
    /// The matter's other projects.
    others: Vec<ItemView>,
    split: Option<String>,
    parts: Vec<ItemView>,
    ladder: Vec<String>,
    rule: Option<String>,
    appraisals: Vec<AppraisalView>,
    /// The address of the reader's answer, and the appraisal that waits for it.
    answer: Option<(String, String)>,
    asks: bool,
    tender: Option<TenderView>,
}

fn appraisal_view(one: &Appraisal, w: &W, today: Day) -> AppraisalView {
    let asked = w.t(if one.needs_county { "appraisal-both" } else { "appraisal-township-only" });
    let mut facts =
        vec![(w.t1("appraisal-asked", "day", w.day(&one.asked_on, &today)), one.reason.clone().unwrap_or(asked))];
    for (key, said) in [("appraisal-of-township", &one.township), ("appraisal-of-county", &one.county)] {
        if let Some(said) = said {
            facts.push((
                w.t1(key, "day", w.day(&said.on, &today)),
                said.text.clone().unwrap_or_else(|| w.t("appraisal-agree")),
            ));
        }
    }
    AppraisalView { head: w.t2("appraisal-say", "money", w.money(&one.sum), "state", w.token(one.state)), facts }
}

fn offer_views(one: &Tender, w: &W, today: Day) -> Vec<OfferView> {
    let chosen = one.choice.as_ref().map(|choice| choice.offer);
    let views = (1..).zip(&one.offers).map(|(n, offer)| {
        let mark = match &offer.struck {
            Some(reason) => w.t1("tender-struck", "reason", reason),
            None if chosen == Some(n) => w.t("tender-winner"),
            None => String::new(),
        };
        let received = w.t1("tender-received", "day", w.day(&offer.received_on, &today));
        OfferView {
            bidder: offer.bidder.clone(),
            price: offer.price.to_string(),
            days: offer.days,
            warranty: offer.warranty,
            remarks: w.list(&[&mark, &received, offer.note.as_deref().unwrap_or_default()]),
        }
    });
    views.collect()
}

fn choice_facts(one: &Tender, w: &W, today: Day) -> Vec<(String, String)> {
    let Some((choice, winner)) = one.choice.as_ref().zip(one.winner()) else { return Vec::new() };
    let lowest = one.standing().map(|(_, offer)| offer.price).min().unwrap_or(winner.price);
    let price = match winner.price.fen() - lowest.fen() {
        0 => w.t("tender-lowest"),
        more => w.t1("tender-dearer", "money", w.money(&Fen::new(more))),
    };
    vec![
        (w.t("tender-winner"), w.list(&[&winner.bidder, &price])),
        (w.t("tender-chosen-by"), w.list(&[&choice.by, &w.day(&choice.on, &today)])),
        (w.t("tender-why"), choice.reason.clone()),
    ]
}

fn contract_facts(one: &Contract, project: &Project, w: &W, today: Day) -> Vec<(String, String)> {
    let held = w.money(&one.retention);
    let retention = match project.ended_on.filter(|_| project.state == ProjectState::Accepted) {
        _ if one.retention == Fen::default() => w.t("contract-no-retention"),
        Some(accepted) => {
            w.t2("contract-retention-due", "money", held, "day", w.full_day(&one.retention_due(accepted)))
        }
        None => w.t2("contract-retention-held", "money", held, "n", one.months),
    };
    vec![
        (w.t("contract-sum"), w.money(&one.sum)),
        (w.t("contract-signed"), w.day(&one.signed_on, &today)),
        (
            w.t("project-time"),
            w.t2("project-span", "from", w.day(&one.from, &today), "until", w.day(&one.until, &today)),
        ),
        (w.t("contract-retention"), retention),
    ]
}

/// Before the choice only the committee, its supervision and the township read the offers.
fn reads_offers(visit: &Visit, known: &Known, one: &Tender) -> bool {
    let path = known.loaded.path();
    one.disclosed
        || [Action::PlanProject, Action::CheckAccount, Action::ReviewProject]
            .into_iter()
            .any(|action| visit.could(action, &path))
}

fn tender_view(visit: &Visit, known: &Known, one: &Tender) -> TenderView {
    let (w, today, path, project) = (visit.w(), visit.today, known.loaded.path(), &known.loaded.project);
    let planned = project.state == ProjectState::Planned;
    let (plans, open) = (planned && visit.could(Action::PlanProject, &path), one.state == TenderState::Open);
    let options: Vec<(String, String)> =
        one.standing().map(|(n, offer)| (n.to_string(), w.list(&[&offer.bidder, &w.money(&offer.price)]))).collect();
    let chosen = one.choice.as_ref().map(|choice| choice.offer.to_string());
    let may_strike = |n: &String| plans && one.contract.is_none() && chosen.as_ref().is_none_or(|chosen| chosen == n);
    TenderView {
        offers: if reads_offers(visit, known, one) { offer_views(one, &w, today) } else { Vec::new() },
        sealed: !one.disclosed,
        fewer: one.fewer.clone(),
        choice: choice_facts(one, &w, today),
        contract: one.contract.map(|contract| contract_facts(&contract, project, &w, today)).unwrap_or_default(),
        strikable: options.iter().filter(|(n, _)| may_strike(n)).cloned().collect(),
        collects: plans && open,
        chooses: plans && open && !one.lacks_offers() && !options.is_empty(),
        signs: plans && one.state == TenderState::Chosen && known.procedure.approved(project).is_ok(),
        allows: planned && open && one.lacks_offers() && visit.could(Action::ReviewProject, &path),
        options,
    }
}

fn item(one: &Project, money: Fen, w: &W) -> ItemView {
    let text = w.list(&[&w.money(&money), &w.token(one.state), &one.plan.spot]);
    ItemView { href: format!("/projects/{}/procedure", one.id), name: one.plan.title.clone(), text }
}

/// Fills the fields that nobody typed into with what the program knows.
fn filled(mut f: Fields, known: &Known, today: Day) -> Fields {
    let plan = &known.loaded.project.plan;
    let offered = known.procedure.tender.as_ref().and_then(Tender::winner).map(|offer| offer.price.to_string());
    let values = [
        ("received_on", today.to_string()),
        ("chosen_on", today.to_string()),
        ("signed_on", today.to_string()),
        ("from", plan.from.max(today).to_string()),
        ("until", plan.until.max(today).to_string()),
        ("contract_sum", offered.unwrap_or_default()),
        ("sum", known.loaded.project.budget.total().to_string()),
    ];
    for (name, value) in values {
        if f.pairs().iter().all(|(sent, _)| sent != name) {
            f = f.with(name, value);
        }
    }
    f
}

pub(super) fn page(visit: &Visit, known: &Known, f: Fields) -> Page<ProcedurePage> {
    let (w, today, path) = (visit.w(), visit.today, known.loaded.path());
    let (one, procedure) = (&known.loaded.project, &known.procedure);
    let project = format!("/projects/{}", one.id);
    let answer = procedure.appraisals.last().filter(|_| one.is_at_work()).and_then(|last| {
        let (action, end) = match last.waits_for()? {
            Post::Township => (Action::ReviewProject, "review"),
            _ => (Action::ApproveProject, "approve"),
        };
        visit.could(action, &path).then(|| (format!("{project}/{end}"), last.id.to_string()))
    });
    let may_ask = procedure.may_ask(one, known.rule.as_ref().map(|rule| &rule.value), today);
    let parts = known.split.iter().flat_map(|split| &split.parts);
    Page(ProcedurePage {
        number: known.loaded.number(),
        title: one.plan.title.clone(),
        here: format!("{project}/procedure"),
        budget: w.money(&one.budget.total()),
        standing: standing(procedure, &w),
        limit: limit(procedure, &w),
        others: procedure.others.iter().map(|other| item(other, other.budget.total(), &w)).collect(),
        split: split_warning(known, &w),
        parts: parts.map(|part| item(&part.project, part.money.unwrap_or_default(), &w)).collect(),
        ladder: known.rule.as_ref().map(|rule| ladder(&w, &rule.value)).unwrap_or_default(),
        rule: known.rule.as_ref().map(|rule| rule_href(&rule.rule)),
        appraisals: procedure.appraisals.iter().map(|one| appraisal_view(one, &w, today)).collect(),
        answer,
        asks: may_ask && visit.could(Action::PlanProject, &path),
        tender: procedure.tender.as_ref().map(|tender| tender_view(visit, known, tender)),
        project,
        f: filled(f, known, today),
        v: View::of(visit, &known.loaded.line),
    })
}

pub(super) async fn show(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let known = known(&visit, id_of(&id)?).await?;
    visit.may(&known.loaded.path(), known.loaded.visibility())?;
    if let Some(file) = ListFile::asked(&asked) {
        let tender = known.procedure.tender.as_ref().filter(|one| reads_offers(&visit, &known, one));
        let head = [
            "tender-bidder",
            "tender-price",
            "tender-days",
            "tender-warranty",
            "tender-received-on",
            "tender-note",
            "tender-struck-because",
        ];
        let rows = tender.map(|one| one.offers.clone()).unwrap_or_default().into_iter().map(|one| {
            cells![
                one.bidder,
                one.price,
                i64::from(one.days),
                i64::from(one.warranty),
                one.received_on,
                one.note,
                one.struck
            ]
        });
        return list_file(&visit.w(), file, "offers", head, rows).await;
    }
    page(&visit, &known, Fields::empty(&visit.app)).ok()
}
