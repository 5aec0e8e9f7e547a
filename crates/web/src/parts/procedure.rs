//! This module loads a project with its procedure, and detects other projects that look like parts of the same job.

use crate::RequestContext;
use crate::parts::project::{ProjectData, load_project_data};
use app::Result;
use civic::build::procedure::ProjectProcedureContext;
use civic::build::procedure::split::SplitDetectionFields;
use civic::build::project::{Project, ProjectState};
use civic::id::ProjectId;
use civic::money::{Fen, sum_amounts};
use civic::people::place::find_village;
use civic::rules::ValueWithRuleRef;
use civic::rules::thresholds::ProjectCostThresholds;
use civic::time::Day;
use store::Tx;
use store::build::procedure;
use store::build::project::{self, ListedProject};

/// How many of a village's latest projects are checked for being parts of one job.
const SPLIT_CHECK_RECENT_PROJECTS_MAX: u32 = 200;

/// Projects of other matters that look like parts of one split job, and whose combined cost reaches a stricter approval
/// threshold.
pub struct SuspectedProjectSplitting {
    pub parts: Vec<ListedProject>,
    pub total: Fen,
}

pub struct ApprovalProcedureData {
    pub loaded: ProjectData,
    pub procedure: ProjectProcedureContext,
    pub rule: Option<ValueWithRuleRef<ProjectCostThresholds>>,
    pub split: Option<SuspectedProjectSplitting>,
}

fn as_split_candidate(one: &Project, today: Day) -> SplitDetectionFields<'_> {
    SplitDetectionFields { title: &one.plan.bare_title, spot: &one.plan.spot, on: one.published_on.unwrap_or(today) }
}

fn detect_project_splitting(
    tx: &mut Tx<'_>,
    loaded: &ProjectData,
    rule: &ProjectCostThresholds,
    today: Day,
) -> Result<Option<SuspectedProjectSplitting>> {
    let (own, village) =
        (&loaded.project, find_village(&loaded.ancestors).map_or(loaded.project.place, |village| village.id));
    let (number, mine) = (loaded.matter_number(), as_split_candidate(own, today));
    let mut parts = project::list_by_place(tx, village, None, None, None, SPLIT_CHECK_RECENT_PROJECTS_MAX)?;
    parts.retain(|one| {
        one.number != number
            && one.project.state != ProjectState::Stopped
            && mine.is_similar_to(&as_split_candidate(&one.project, today), rule)
    });
    if parts.is_empty() {
        return Ok(None);
    }
    let mut others = project::list_by_matter(tx, loaded.matter.id)?;
    others.retain(|one| one.is_public() && one.id != own.id);
    let procedure = ProjectProcedureContext { others, ..ProjectProcedureContext::default() };
    let alone = procedure.sum_with_projects_near_date(own.budget.total_money(), mine.on, rule);
    let all = sum_amounts(parts.iter().filter_map(|one| one.money).chain([alone]));
    Ok((rule.required_steps_for_amount(all) != rule.required_steps_for_amount(alone)
        && own.state != ProjectState::Stopped)
        .then_some(SuspectedProjectSplitting { parts, total: all }))
}

/// Loads a project with its approval procedure. The caller must authorise the request.
pub async fn load_procedure_data(ctx: &RequestContext, id: ProjectId) -> Result<ApprovalProcedureData> {
    let (rules, today) = (ctx.app.rules(ctx.county.id).await?, ctx.today);
    ctx.read_pipelined(move |tx| {
        let loaded = load_project_data(tx, id)?;
        let procedure = procedure::load_project_procedure(tx, loaded.matter.id, Some(id))?;
        let rule = rules.rules_in_force_at(&loaded.place_path(), today).works_thresholds();
        let split =
            rule.as_ref().map(|rule| detect_project_splitting(tx, &loaded, &rule.value, today)).transpose()?.flatten();
        Ok(ApprovalProcedureData { loaded, procedure, rule, split })
    })
    .await
}

/// What a project's page tells of its procedure. It leaves out the cost limit, which takes five statements.
pub async fn load_steps_and_splitting(
    ctx: &RequestContext,
    id: ProjectId,
) -> Result<(ProjectProcedureContext, Option<SuspectedProjectSplitting>)> {
    let (rules, today) = (ctx.app.rules(ctx.county.id).await?, ctx.today);
    ctx.read_pipelined(move |tx| {
        let (loaded, steps) = (load_project_data(tx, id)?, procedure::load_appraisals_and_tender(tx, id)?);
        let Some(rule) = rules.rules_in_force_at(&loaded.place_path(), today).works_thresholds() else {
            return Ok((steps, None));
        };
        let split = detect_project_splitting(tx, &loaded, &rule.value, today)?;
        Ok((steps, split))
    })
    .await
}
