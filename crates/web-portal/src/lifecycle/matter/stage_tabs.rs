//! The five seals of a matter. Each is a tab that opens its stage's page.

use super::timeline::{EventGroup, group_events};
use crate::lifecycle::matter::summary::find_agreement_day;
use crate::stage::timeline as stages;
use app::Result;
use app::cash::sharing_timeline::describe_payout;
use app::decide::meeting::timeline::TimelineFormatContext;
use app::lifecycle::matter::page_data::{MatterPageData, StageSelection};
use app::lifecycle::matter::timeline::build_stage_events;
use civic::decide::resolution::Resolution;
use civic::lifecycle::matter::DecisionStageState;
use civic::stage::{Stage, StageState};
use civic::token::StrEnum;
use web::RequestContext;

/// One of the five stages of a matter, with what happened in it.
pub struct StageView {
    pub key: &'static str,
    pub name: String,
    pub text: String,
    /// The stage's CSS class in the progress bar: `todo`, `now` or `done`.
    pub state: &'static str,
    pub href: String,
    pub span: String,
    pub groups: Vec<EventGroup>,
}

/// The whole history collapses nothing. A stage's own tab keeps its last events in view even if it is finished.
pub async fn build_stage_views(
    ctx: &RequestContext,
    loaded: &MatterPageData,
    selection: StageSelection,
) -> Result<Vec<StageView>> {
    let (w, rules) = (ctx.locale(), ctx.app.rules(ctx.county.id).await?);
    let said = TimelineFormatContext { w: &w, rules: &rules, today: ctx.today, zone: &ctx.zone };
    let number = loaded.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    Ok(Stage::ALL.iter().map(|stage| build_stage_view(loaded, *stage, selection, &number, said)).collect())
}

fn build_stage_view(
    loaded: &MatterPageData,
    stage: Stage,
    selection: StageSelection,
    number: &str,
    said: TimelineFormatContext<'_>,
) -> StageView {
    let w = said.w;
    let events = build_stage_events(loaded, stage, said);
    let span = match (events.first(), events.last()) {
        (Some(first), Some(last)) if first.day != last.day => {
            w.t2("matter-span", "from", &first.when, "until", &last.when)
        }
        (Some(first), _) => first.when.clone(),
        _ => String::new(),
    };
    let (own, present) = (loaded.matter.stages.get(stage), loaded.matter.stages.current_stage());
    let is_small = loaded.matter.is_small;
    let (text, state) = match (stage, loaded.matter.plan) {
        (Stage::Decide, _) if is_small && !loaded.has.resolutions => match find_agreement_day(loaded) {
            Some(_) => (w.t("stage-agreed"), "done"),
            None => (w.t("stage-not-needed"), "todo"),
        },
        (Stage::Manage, _) if is_small && own == StageState::Open => (w.t("stage-kept"), "done"),
        _ if is_small && loaded.matter.is_work_done() && own == StageState::Ahead => {
            let key = match stage {
                Stage::Manage => "stage-not-needed",
                Stage::Evaluate => "stage-to-evaluate",
                _ => "stage-to-do",
            };
            (w.t(key), "todo")
        }
        (Stage::Decide, DecisionStageState::Disclosed) if present.is_some() => {
            (w.enum_label(DecisionStageState::Decided), "done")
        }
        (Stage::Decide, plan @ (DecisionStageState::Disclosed | DecisionStageState::Closed)) => {
            (w.enum_label(plan), "done")
        }
        (Stage::Decide, plan) => (w.enum_label(plan), "now"),
        // Members get their money before the evaluation that opens this stage.
        _ if own == StageState::Ahead => match loaded
            .built
            .distribution
            .as_ref()
            .filter(|one| stage == Stage::Share && describe_payout(one, w).is_some())
        {
            Some(one) => (w.enum_label(one.state), "now"),
            None => (w.t("stage-later"), "todo"),
        },
        (Stage::Build, _) if own == StageState::Open && !loaded.matter.ground.holds() => {
            (w.enum_label(loaded.matter.ground), stages::state_css_class(own))
        }
        _ => (w.enum_label(own), stages::state_css_class(own)),
    };
    let key = stage.as_str();
    let href = stages::entry_conditions_href(number, stage);
    let latest = match selection {
        StageSelection::All => usize::MAX,
        StageSelection::Current(_) if present.is_some_and(|present| present != stage) => 0,
        _ => 2,
    };
    let groups = group_events(events, latest, |events, is_first| match events.last() {
        Some(last) if latest == 0 && stage != Stage::Decide => last.say.clone(),
        _ => w.t1(if is_first { "matter-fold-earlier" } else { "matter-fold-further" }, "n", events.len()),
    });
    StageView { key, name: w.enum_label(stage), text, state, href, span, groups }
}

/// The words of the resolutions in force.
pub fn describe_decision(valid: &[Resolution], w: &app::Locale) -> Option<String> {
    let texts: Vec<&str> = valid.iter().map(|one| one.bare_text.as_str()).collect();
    (!texts.is_empty()).then(|| w.t1("matter-outcome-decided", "text", texts.join("\n")))
}
