//! The box on a project's budget form that shows, before anything is published, which approval steps the entered total
//! would require.

use super::labels::describe_cost_limit;
use super::load::load_procurement_thresholds;
use app::build::procedure::labels::describe_cost_thresholds;
use app::record::rules::labels::rule_href;
use app::{Locale, Result};
use askama::Template;
use civic::build::procedure::{ProcedureRefusal, ProjectProcedureContext};
use civic::build::project::Project;
use civic::id::PlaceId;
use civic::lifecycle::matter::Matter;
use civic::money::Fen;
use civic::people::place::Place;
use civic::rules::thresholds::ProjectCostThresholds;
use civic::time::Day;
use web::RequestContext;

#[derive(Template)]
#[template(path = "build/procedure/outlook.html")]
struct ProcedurePreview {
    w: Locale,
    /// Sentences on the approval steps that the entered budget total requires.
    verdict: Vec<String>,
    /// The error that publishing would cause, and the URL for preparing a new decision.
    above: Option<(String, String)>,
    /// URL of the form for requesting the offices' approval first.
    ask: Option<String>,
    limit: Vec<String>,
    ladder: Vec<String>,
    rule: Option<String>,
    doorstep: String,
}

fn describe_required_steps(
    procedure: &ProjectProcedureContext,
    sum: Fen,
    on: Day,
    rule: Option<&ProjectCostThresholds>,
    w: &Locale,
) -> Vec<String> {
    let together = rule.map_or(sum, |rule| procedure.sum_with_projects_near_date(sum, on, rule));
    let steps = rule.map(|rule| rule.required_steps_for_amount(together)).unwrap_or_default();
    let key = match (steps.county, steps.township, steps.tender) {
        (true, ..) => "outlook-county",
        (_, true, _) => "outlook-township",
        (_, _, true) => "outlook-no-office",
        _ => "outlook-plain",
    };
    let mut said = vec![w.t1(key, "money", w.format_money(&sum))];
    said.extend(rule.filter(|_| steps.tender).map(|rule| w.t1("outlook-tender", "n", rule.offers)));
    said.extend((together > sum).then(|| w.t1("outlook-together", "money", w.format_money(&together))));
    said.extend(rule.and_then(|rule| rule.doorstep).filter(|cap| together <= *cap).map(|_| w.t("outlook-small")));
    said
}

/// Renders the procedure preview for a budget of `sum`. `matter` is the surviving matter after merges; `own` is the
/// project, if already saved.
pub(crate) async fn render_procedure_preview(
    ctx: &RequestContext,
    (matter, ancestors): (&Matter, &[Place]),
    own: Option<&Project>,
    sum: Option<Fen>,
) -> Result<String> {
    let (w, living, id) = (ctx.locale(), matter.id, own.map(|one| one.id));
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let rule = load_procurement_thresholds(ctx, &path).await?;
    let procedure =
        ctx.read_transaction(move |tx| Ok(store::build::procedure::load_project_procedure(tx, living, id)?)).await?;
    let (value, sum) = (rule.as_ref().map(|rule| &rule.value), sum.filter(|sum| *sum > Fen::default()));
    let published = own.filter(|one| one.is_public());
    let on = published.and_then(|one| one.published_on).unwrap_or(ctx.today);
    let raised = sum.filter(|sum| published.is_none_or(|one| *sum > one.budget.total_money()));
    let number = matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let refusal: Option<ProcedureRefusal> = raised.and_then(|sum| procedure.check_within_limit(sum).err());
    let page = ProcedurePreview {
        verdict: raised.map(|sum| describe_required_steps(&procedure, sum, on, value, &w)).unwrap_or_default(),
        above: refusal.map(|refusal| (w.refusal_message(&refusal, &ctx.today), format!("/m/{number}/prepare"))),
        ask: published
            .filter(|one| {
                one.begun_on.is_some() && value.is_some() && procedure.can_request_appraisal(one, value, ctx.today)
            })
            .map(|one| format!("/projects/{}/procedure#ask", one.id)),
        limit: describe_cost_limit(&procedure, &w),
        ladder: value.map(|rule| describe_cost_thresholds(&w, rule)).unwrap_or_default(),
        rule: rule.as_ref().map(|rule| rule_href(&rule.rule)),
        doorstep: format!("/doorstep?at={}", ancestors.first().map(|place| place.code.to_string()).unwrap_or_default()),
        w,
    };
    Ok(page.render()?)
}
