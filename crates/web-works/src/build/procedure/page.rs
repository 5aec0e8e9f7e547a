//! The page of a project's approval procedure. Each pending step shows its form to the responsible office.

use super::labels::{describe_cost_limit, describe_step_states, format_project_splitting_warning};
use app::build::procedure::labels::describe_cost_thresholds;
use app::record::rules::labels::rule_href;
use app::{Locale, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::procedure::appraisal::{Appraisal, AppraisalStep};
use civic::build::procedure::tender::{Contract, Tender, TenderStep};
use civic::build::project::{Project, ProjectState};
use civic::money::Fen;
use civic::people::standing::Action;
use civic::steps::Steps;
use civic::time::Day;
use web::parts::procedure::{ApprovalProcedureData, load_procedure_data};
use web::parts::project::parse_project_id;
use web::{ExportFormat, FormState, ListItemLinkView, Page, PageLayout, RequestContext, export_list};

struct AppraisalView {
    head: String,
    /// The appraisal request and each office's answer, as (label, text).
    facts: Vec<(String, String)>,
}

struct BidView {
    bidder: String,
    price: String,
    days: u32,
    warranty: u32,
    /// Remarks on the offer: whether it was chosen or cancelled, its date of receipt, and its note.
    remarks: String,
}

struct TenderView {
    /// The tender's offers; empty if the current user may not see them yet.
    offers: Vec<BidView>,
    sealed: bool,
    fewer: Option<String>,
    choice: Vec<(String, String)>,
    contract: Vec<(String, String)>,
    /// The valid offers as select options.
    options: Vec<(String, String)>,
    /// The offers that can be cancelled.
    strikable: Vec<(String, String)>,
    collects: bool,
    ends: bool,
    chooses: bool,
    signs: bool,
    allows: bool,
}

#[derive(Template)]
#[template(path = "build/procedure/procedure.html")]
pub(super) struct ProcedurePage {
    layout: PageLayout,
    form: FormState,
    title: String,
    project: String,
    here: String,
    budget: String,
    standing: Vec<String>,
    limit: Vec<String>,
    /// The matter's other projects.
    others: Vec<ListItemLinkView>,
    split: Option<String>,
    parts: Vec<ListItemLinkView>,
    ladder: Vec<String>,
    rule: Option<String>,
    appraisals: Vec<AppraisalView>,
    /// The action URL for the current user's answer, and the id of the pending appraisal.
    answer: Option<(String, String)>,
    asks: bool,
    tender: Option<TenderView>,
}

fn build_appraisal_view(one: &Appraisal, w: &Locale, today: Day) -> AppraisalView {
    let asked = w.t(if one.needs_county { "appraisal-both" } else { "appraisal-township-only" });
    let mut facts = vec![(
        w.t1("appraisal-asked", "day", w.format_day(&one.asked_on, &today)),
        one.reason.clone().unwrap_or(asked),
    )];
    for (key, said) in [("appraisal-of-township", &one.township), ("appraisal-of-county", &one.county)] {
        if let Some(said) = said {
            facts.push((
                w.t1(key, "day", w.format_day(&said.on, &today)),
                said.text.clone().unwrap_or_else(|| w.t("appraisal-agree")),
            ));
        }
    }
    AppraisalView {
        head: w.t2("appraisal-say", "money", w.format_money(&one.sum), "state", w.enum_label(one.state)),
        facts,
    }
}

fn build_bid_views(one: &Tender, w: &Locale, today: Day) -> Vec<BidView> {
    let chosen = one.choice.as_ref().map(|choice| choice.offer);
    let views = (1..).zip(&one.offers).map(|(n, offer)| {
        let mark = match &offer.struck {
            Some(reason) => match offer.settled {
                Some((_, sum)) => w.t2("contract-ended", "money", w.format_money(&sum), "reason", reason),
                None => w.t1("tender-struck", "reason", reason),
            },
            None if chosen == Some(n) => w.t("tender-winner"),
            None => String::new(),
        };
        let received = w.t1("tender-received", "day", w.format_day(&offer.received_on, &today));
        BidView {
            bidder: offer.bidder.clone(),
            price: offer.price.to_string(),
            days: offer.days,
            warranty: offer.warranty,
            remarks: w.join_list(&[&mark, &received, offer.note.as_deref().unwrap_or_default()]),
        }
    });
    views.collect()
}

fn build_winning_bid_rows(one: &Tender, w: &Locale, today: Day) -> Vec<(String, String)> {
    let Some((choice, winner)) = one.choice.as_ref().zip(one.chosen_offer()) else { return Vec::new() };
    let lowest = one.valid_offers().map(|(_, offer)| offer.price).min().unwrap_or(winner.price);
    let price = match winner.price.as_i64() - lowest.as_i64() {
        0 => w.t("tender-lowest"),
        more => w.t1("tender-dearer", "money", w.format_money(&Fen::new(more))),
    };
    vec![
        (w.t("tender-winner"), w.join_list(&[&winner.bidder, &price])),
        (w.t("tender-chosen-by"), w.join_list(&[&choice.by, &w.format_day(&choice.on, &today)])),
        (w.t("tender-why"), choice.reason.clone()),
    ]
}

fn build_contract_rows(one: &Contract, project: &Project, w: &Locale, today: Day) -> Vec<(String, String)> {
    let held = w.format_money(&one.retention);
    let retention = match project.ended_on.filter(|_| project.state == ProjectState::Accepted) {
        _ if one.retention == Fen::default() => w.t("contract-no-retention"),
        Some(accepted) => {
            w.t2("contract-retention-due", "money", held, "day", w.format_full_day(&one.retention_due_day(accepted)))
        }
        None => w.t2("contract-retention-held", "money", held, "n", one.months),
    };
    vec![
        (w.t("contract-sum"), w.format_money(&one.sum)),
        (w.t("contract-signed"), w.format_day(&one.signed_on, &today)),
        (
            w.t("project-time"),
            w.t2(
                "project-span",
                "from",
                w.format_day(&one.from, &today),
                "until",
                w.format_last_day(&one.from, &one.until, &today),
            ),
        ),
        (w.t("contract-retention"), retention),
    ]
}

/// Whether the user may see a tender's offers. Until one is chosen, only the committee, the supervision committee and
/// the township may.
fn can_see_bids(ctx: &RequestContext, known: &ApprovalProcedureData, one: &Tender) -> bool {
    let path = known.loaded.place_path();
    one.disclosed
        || [Action::PlanProject, Action::CheckAccount, Action::ReviewProject]
            .into_iter()
            .any(|action| ctx.is_allowed(action, &path))
}

fn build_tender_view(ctx: &RequestContext, known: &ApprovalProcedureData, one: &Tender) -> TenderView {
    let (w, today, path, project) = (ctx.locale(), ctx.today, known.loaded.place_path(), &known.loaded.project);
    let steps = one.of_project(project).list_steps(|action| ctx.is_allowed(action, &path));
    let options: Vec<(String, String)> = one
        .valid_offers()
        .map(|(n, offer)| (n.to_string(), w.join_list(&[&offer.bidder, &w.format_money(&offer.price)])))
        .collect();
    let chosen = one.choice.as_ref().map(|choice| choice.offer.to_string());
    let may_strike =
        |n: &String| steps.contains(&TenderStep::Strike) && chosen.as_ref().is_none_or(|chosen| chosen == n);
    TenderView {
        offers: if can_see_bids(ctx, known, one) { build_bid_views(one, &w, today) } else { Vec::new() },
        sealed: !one.disclosed,
        fewer: one.fewer.clone(),
        choice: build_winning_bid_rows(one, &w, today),
        contract: one.contract.map(|contract| build_contract_rows(&contract, project, &w, today)).unwrap_or_default(),
        strikable: options.iter().filter(|(n, _)| may_strike(n)).cloned().collect(),
        collects: steps.contains(&TenderStep::Offer),
        ends: steps.contains(&TenderStep::End),
        chooses: steps.contains(&TenderStep::Choose),
        signs: steps.contains(&TenderStep::Sign) && known.procedure.require_approval(project).is_ok(),
        allows: steps.contains(&TenderStep::AllowFewer),
        options,
    }
}

fn build_project_item(one: &Project, money: Fen, w: &Locale) -> ListItemLinkView {
    let text = w.join_list(&[&w.format_money(&money), &w.enum_label(one.state), &one.plan.spot]);
    ListItemLinkView { href: format!("/projects/{}/procedure", one.id), name: w.format_title(one), text }
}

/// Sets defaults for the fields that were not submitted.
fn fill_defaults(mut form: FormState, known: &ApprovalProcedureData, today: Day) -> FormState {
    let plan = &known.loaded.project.plan;
    let offered = known.procedure.tender.as_ref().and_then(Tender::chosen_offer).map(|offer| offer.price.to_string());
    let values = [
        ("received_on", today.to_string()),
        ("chosen_on", today.to_string()),
        ("signed_on", today.to_string()),
        ("from", plan.from.max(today).to_string()),
        ("until", plan.until.max(today).to_string()),
        ("contract_sum", offered.unwrap_or_default()),
        ("sum", known.loaded.project.budget.total_money().to_string()),
    ];
    for (name, value) in values {
        if form.pairs().iter().all(|(sent, _)| sent != name) {
            form = form.with_value(name, value);
        }
    }
    form
}

pub(super) fn build_procedure_page(
    ctx: &RequestContext,
    known: &ApprovalProcedureData,
    form: FormState,
) -> Page<ProcedurePage> {
    let (w, today, path) = (ctx.locale(), ctx.today, known.loaded.place_path());
    let (one, procedure) = (&known.loaded.project, &known.procedure);
    let project = format!("/projects/{}", one.id);
    let answer = procedure.appraisals.iter().find_map(|appraisal| {
        let steps = appraisal.in_works(one.ground, one.takes_help()).list_steps(|action| ctx.is_allowed(action, &path));
        let end = if *steps.first()? == AppraisalStep::Review { "review" } else { "approve" };
        Some((format!("{project}/{end}"), appraisal.id.to_string()))
    });
    let may_ask = procedure.can_request_appraisal(one, known.rule.as_ref().map(|rule| &rule.value), today);
    let parts = known.split.iter().flat_map(|split| &split.parts);
    Page(ProcedurePage {
        title: w.format_title(one),
        here: format!("{project}/procedure"),
        budget: w.format_money(&one.budget.total_money()),
        standing: one
            .ground
            .is_overturned()
            .then(|| w.t("project-overturned"))
            .into_iter()
            .chain(describe_step_states(procedure, &w))
            .collect(),
        limit: describe_cost_limit(procedure, &w),
        others: procedure
            .others
            .iter()
            .map(|other| build_project_item(other, other.budget.total_money(), &w))
            .collect(),
        split: known.split.as_ref().map(|split| format_project_splitting_warning(split, &w)),
        parts: parts.map(|part| build_project_item(&part.project, part.money.unwrap_or_default(), &w)).collect(),
        ladder: known.rule.as_ref().map(|rule| describe_cost_thresholds(&w, &rule.value)).unwrap_or_default(),
        rule: known.rule.as_ref().map(|rule| rule_href(&rule.rule)),
        appraisals: procedure.appraisals.iter().map(|one| build_appraisal_view(one, &w, today)).collect(),
        answer,
        asks: may_ask && ctx.is_allowed(Action::PlanProject, &path),
        tender: procedure.tender.as_ref().map(|tender| build_tender_view(ctx, known, tender)),
        project,
        form: fill_defaults(form, known, today),
        layout: PageLayout::for_place(ctx, &known.loaded.ancestors).with_matter(&known.loaded.matter),
    })
}

pub(super) async fn show_procedure(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let known = load_procedure_data(&ctx, parse_project_id(&id)?).await?;
    ctx.authorise(&known.loaded.place_path(), known.loaded.visibility())?;
    if let Some(file) = ExportFormat::from_query(&asked) {
        let tender = known.procedure.tender.as_ref().filter(|one| can_see_bids(&ctx, &known, one));
        let head = [
            "heading-tender-bidder",
            "tender-price",
            "tender-days",
            "tender-warranty",
            "heading-tender-received-on",
            "tender-note",
            "heading-tender-struck-because",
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
        return export_list(&ctx.locale(), file, "offers", head, rows).await;
    }
    build_procedure_page(&ctx, &known, FormState::empty(&ctx.app)).render_ok()
}
