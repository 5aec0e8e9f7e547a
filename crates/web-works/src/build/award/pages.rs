//! Two pages: all award schemes with a calculator, and a project's possible award under each scheme.

use super::bridge::{BridgeLoanView, load_bridge_loan_status};
use super::labels::{describe_claim_state, describe_formula, describe_recalculated_formula, describe_unmet_condition};
use super::settle::{calculate_amount_to_raise, format_funding_outlook};
use super::sources::{FundingSourcesView, build_sources_view};
use app::build::award::labels::{describe_award_conditions, describe_award_scheme};
use app::record::rules::labels::rule_href;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::{
    AwardInputs, NonAwardFunding, calculate_award, calculate_funding_forecast, remaining_amount, split_into_instalments,
};
use civic::build::claim::check_schemes_combinable;
use civic::build::workday::Workdays;
use civic::money::{Fen, sum_amounts};
use civic::people::standing::{Action, Visibility};
use civic::rules::award::{AwardRequirement, AwardScheme};
use civic::rules::{RuleRef, Rules, SourceReliability, ValueWithRuleRef};
use civic::token::StrEnum;
use store::Tx;
use store::people::place;
use web::parts::award::figures::{
    applicable_schemes as schemes_of, load_award_calculation_data, uses_recorded_contributions,
};
use web::parts::project::{load_project_data, parse_project_id};
use web::{FormState, Page, PageLayout, RequestContext};

/// The upper limit for any head count typed into the calculator.
const CALCULATOR_HEAD_COUNT_MAX: u32 = 1_000_000;

/// An award scheme's identifier in URLs: rule pack, version and id, without the digest.
pub(super) fn scheme_url_key(rule: &RuleRef) -> String {
    format!("{}/{}/{}", rule.pack, rule.version, rule.id)
}

/// A scheme and the award it yields for the page's figures.
pub(super) struct SchemeView {
    id: String,
    href: String,
    source: String,
    evidence: String,
    note: String,
    document: String,
    /// The scheme's terms, one per entry.
    says: Vec<String>,
    asks: Vec<String>,
    pub(super) formula: Vec<String>,
    pub(super) would: String,
    award: String,
    pub(super) gaps: Vec<String>,
    /// The conditions that must still be met after an award is paid in advance.
    pub(super) later: Vec<String>,
    parts: Vec<(String, String)>,
    claim: Option<String>,
    /// Shown instead of the conditions if the scheme was already claimed or cannot be combined.
    closed: Vec<String>,
}

pub(super) fn build_scheme_view(
    w: &Locale,
    rules: &Rules,
    ruled: &ValueWithRuleRef<AwardScheme>,
    known: &AwardInputs,
) -> SchemeView {
    build_scheme_view_for_claim(w, rules, ruled, known, None)
}

/// Builds a scheme's view. If `claimed` is set, the view shows that claim recalculated with today's figures.
fn build_scheme_view_for_claim(
    w: &Locale,
    rules: &Rules,
    ruled: &ValueWithRuleRef<AwardScheme>,
    known: &AwardInputs,
    claimed: Option<Fen>,
) -> SchemeView {
    let scheme = &ruled.value;
    let mut reckoned = calculate_award(scheme, known);
    let lines = match claimed {
        Some(claimed) => {
            reckoned.award = reckoned.award_capped_at_claimed_amount(claimed);
            describe_recalculated_formula(w, scheme, known, claimed)
        }
        None => describe_formula(w, scheme, known, &reckoned),
    };
    let (parts, held) = split_into_instalments(scheme, reckoned.award);
    let mut shown: Vec<(String, String)> = scheme
        .instalments
        .iter()
        .zip(&parts)
        .map(|(one, part)| (w.enum_label(one.trigger), w.format_money(part)))
        .collect();
    if let Some(one) = scheme.retention {
        shown.push((w.t1("award-held", "months", one.months), w.format_money(&held)));
    }
    let found = rules.find_rule(&ruled.rule);
    let (source, note, evidence) = found.map_or_else(Default::default, |(_, rule)| {
        let note = rule.note.as_ref().map(|note| w.bilingual_label_text(note).to_owned()).unwrap_or_default();
        (w.bilingual_label_text(&rule.source).to_owned(), note, rule.evidence.key())
    });
    SchemeView {
        id: format!("{}-{}", ruled.rule.pack, ruled.rule.id),
        href: rule_href(&ruled.rule),
        source,
        evidence: if evidence.is_empty() { w.enum_label(SourceReliability::Design) } else { w.t(&evidence) },
        note,
        document: scheme.document.clone(),
        says: describe_award_scheme(w, scheme),
        asks: describe_award_conditions(w, scheme),
        formula: lines,
        would: w.t1("award-would", "money", w.format_money(&reckoned.award)),
        award: w.format_money(&reckoned.award),
        gaps: reckoned.gaps.iter().map(|one| describe_unmet_condition(w, scheme, *one)).collect(),
        parts: shown,
        later: reckoned.later.iter().map(|one| describe_unmet_condition(w, scheme, *one)).collect(),
        claim: None,
        closed: Vec::new(),
    }
}

struct ClaimListItem {
    href: String,
    text: String,
    when: String,
}

#[derive(Template)]
#[template(path = "build/award/show.html")]
struct ProjectAwardsPage {
    layout: PageLayout,
    title: String,
    project: String,
    basis: String,
    schemes: Vec<SchemeView>,
    claims: Vec<ClaimListItem>,
    raise: Option<(String, String)>,
    sources: FundingSourcesView,
    bridge: Option<BridgeLoanView>,
    /// Whether the current user may record bridge financing.
    bridges: bool,
}

/// Shows what each applicable scheme would pay for the project, and its claims.
pub(super) async fn show_project_awards(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = parse_project_id(&id)?;
    let (rules, today) = (ctx.app.refresh_rules(ctx.county.id).await?, ctx.today);
    let force = rules.clone();
    let (loaded, schemes, figures, raise, bridge) = ctx
        .read_transaction(move |tx| {
            let loaded = load_project_data(tx, id)?;
            let figures = load_award_calculation_data(tx, &loaded, &force, None)?;
            let mut schemes = Vec::new();
            for ruled in schemes_of(&force, &loaded, today) {
                let known = figures.inputs_for_scheme(tx, &loaded, &ruled, today)?;
                schemes.push((ruled, known));
            }
            let (raise, bridge) = (
                calculate_amount_to_raise(tx, &loaded, (&force, &figures), today)?,
                load_bridge_loan_status(tx, &loaded, &figures)?,
            );
            Ok((loaded, schemes, figures, raise, bridge))
        })
        .await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let w = ctx.locale();
    let claims_it = ctx.is_allowed(Action::ClaimAward, &loaded.place_path());
    let view = |(ruled, known): &(ValueWithRuleRef<AwardScheme>, AwardInputs)| {
        let same = |rule: &RuleRef| rule.pack == ruled.rule.pack && rule.id == ruled.rule.id;
        if let Some((one, _, now)) = figures.active_claims().find(|(one, ..)| same(&one.scheme)) {
            let rest = ruled.value.cap_village_year.map(|cap| remaining_amount(cap, known.village_has));
            let mut closed = vec![describe_claim_state(&w, one)];
            closed.extend(rest.map(|rest| w.t1("award-left-village", "money", w.format_money(&rest))));
            return SchemeView {
                closed,
                ..build_scheme_view_for_claim(&w, &rules, ruled, &now.known, Some(one.award))
            };
        }
        let closed = Vec::from_iter(
            check_schemes_combinable(ruled, &figures.claims).err().map(|apart| w.refusal_message(&apart, &today)),
        );
        let href = format!("/projects/{id}/award/claim?scheme={}", scheme_url_key(&ruled.rule));
        let is_claimable =
            closed.is_empty() && loaded.project.ground.holds() && calculate_award(&ruled.value, known).is_claimable();
        SchemeView {
            claim: (claims_it && is_claimable).then_some(href),
            closed,
            ..build_scheme_view(&w, &rules, ruled, known)
        }
    };
    let is_repayable = bridge.as_ref().is_some_and(|one| one.repayable > Fen::default());
    let page = ProjectAwardsPage {
        title: w.format_title(&loaded.project),
        project: format!("/projects/{id}"),
        basis: w.t(if uses_recorded_contributions(loaded.project.state) { "award-by-books" } else { "award-by-plan" }),
        raise: raise.filter(|_| loaded.project.ground.holds()).map(|one| format_funding_outlook(&w, &one)),
        sources: build_sources_view(&w, &loaded, &figures, None),
        bridge: bridge.map(|one| one.to_view(&w, today)),
        bridges: loaded.project.is_public()
            && (loaded.project.ground.holds() || is_repayable)
            && ctx.is_allowed(Action::KeepCash, &loaded.place_path()),
        schemes: schemes.iter().map(view).collect(),
        claims: figures
            .claims
            .iter()
            .map(|(one, _)| ClaimListItem {
                href: format!("/claims/{}", one.id),
                text: describe_claim_state(&w, one),
                when: w.format_day(&one.claimed_on, &today),
            })
            .collect(),
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_matter(&loaded.matter),
    };
    Page(page).render_ok()
}

#[derive(Template)]
#[template(path = "build/award/schemes.html")]
struct SchemesPage {
    layout: PageLayout,
    form: FormState,
    schemes: Vec<SchemeView>,
    reckoned: bool,
    raise: Option<(String, String)>,
}

/// Lists the schemes in force in the county, with a calculator. Its input is only in the URL and is never stored.
pub(super) async fn list_award_schemes(ctx: RequestContext, mut asked: FormState) -> Result<Response> {
    let read = |tx: &mut Tx<'_>| {
        let root = place::get_root(tx)?;
        Ok(place::ancestors(tx, root.id)?)
    };
    let ancestors = ctx.read_transaction(read).await?;
    let path: Vec<_> = ancestors.iter().map(|place| place.id).collect();
    ctx.authorise(&path, Visibility::Public)?;
    let rules = ctx.app.refresh_rules(ctx.county.id).await?;
    let w = ctx.locale();
    let mut money = |name: &'static str| {
        let typed = asked.value(name).trim().to_owned();
        let read = Fen::parse_yuan(&typed);
        if !typed.is_empty() && read.is_none() {
            asked.add_error(name, w.t("award-no-money"));
        }
        read
    };
    let (cash, cost, planned, other) = (money("cash"), money("cost"), money("planned"), money("other"));
    let there = sum_amounts([cash, other].into_iter().flatten());
    let labour = Workdays::parse_total(asked.value("days"));
    if labour.is_none() && !asked.value("days").trim().is_empty() {
        asked.add_error("days", w.t("award-no-days"));
    }
    let [people, households] =
        ["people", "households"].map(|name| asked.parse_optional_count(name, CALCULATOR_HEAD_COUNT_MAX, &w).flatten());
    let [came, content] =
        [["came", "roll"], ["content", "asked"]].map(|names| parse_part_of_whole(&mut asked, names, &w));
    let known = AwardInputs {
        cash: cash.unwrap_or_default(),
        labour: labour.unwrap_or_default(),
        cost: cost.or(planned),
        // Spending above the budget earns no award. If no budget was entered, use the cost as the budget.
        planned: planned.or(cost).unwrap_or_default(),
        people: people.filter(|n| *n > 0),
        households: households.filter(|n| *n > 0),
        levy: None,
        // The cap "cost minus other funding" applies only if a cost or a budget was entered.
        others: cost.or(planned).map(|_| NonAwardFunding { money: there, awards: Fen::default() }),
        came: came.map(|(came, roll)| (came.into(), roll.into())),
        content,
        // The calculator cannot check requirements, so it assumes them met; the page lists them.
        there: AwardRequirement::ALL.to_vec(),
        village_has: Fen::default(),
        all_have: Fen::default(),
    };
    let reckoned = asked.errors().is_empty()
        && (cash.is_some()
            || cost.is_some()
            || planned.is_some()
            || labour.is_some()
            || known.people.or(known.households).is_some());
    let schemes = rules.rules_in_force_at(&path, ctx.today).award_schemes();
    let offers: Vec<_> = schemes.iter().map(|one| (one.clone(), known.clone())).collect();
    let budget = known.cost.filter(|_| reckoned);
    let page = SchemesPage {
        raise: budget.map(|budget| {
            format_funding_outlook(&w, &calculate_funding_forecast(budget, there, Fen::default(), &offers))
        }),
        schemes: schemes.iter().map(|one| build_scheme_view(&w, &rules, one, &known)).collect(),
        reckoned,
        form: asked,
        layout: PageLayout::for_place(&ctx, &ancestors).with_money_entries(None).await?,
    };
    Page(page).render_ok()
}

/// Reads "so many of so many". Both fields are filled, or neither.
fn parse_part_of_whole(form: &mut FormState, names: [&str; 2], w: &Locale) -> Option<(u32, u32)> {
    let [part, whole] = names.map(|name| form.parse_optional_count(name, CALCULATOR_HEAD_COUNT_MAX, w));
    let pair = part?.zip(whole?).filter(|(part, whole)| part <= whole && *whole > 0);
    if pair.is_none() && part?.or(whole?).is_some() {
        form.add_error(names[0], w.t("award-no-share"));
    }
    pair
}
