//! The sentence that follows a matter's status: how its works stand, or why it ended.

use app::Locale;
use app::build::timeline::BuildStageRecords;
use app::lifecycle::matter::format_status;
use civic::build::claim::{Payment, confirmed_total};
use civic::build::project::{Project, ProjectState};
use civic::decide::promise::{Promise, PromiseState, are_promises_abandoned};
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::lifecycle::status::Phase;
use civic::stage::{MatterKind, Stage, StageState};
use civic::time::Day;

/// The status as a sentence, and then the details.
pub fn describe_matter(
    matter: &Matter,
    built: &BuildStageRecords,
    promises: &[Promise],
    w: &Locale,
    today: Day,
) -> String {
    let details = describe_details(matter, built, promises, w, today).unwrap_or_default();
    w.t2("status-with-details", "status", format_status(matter.status, w), "details", details).trim_end().to_owned()
}

pub fn describe_details(
    matter: &Matter,
    built: &BuildStageRecords,
    promises: &[Promise],
    w: &Locale,
    today: Day,
) -> Option<String> {
    let is_past_building = matter.stages.current_stage().is_some_and(|stage| stage != Stage::Build);
    let payout = built.distribution.as_ref().filter(|_| !is_past_building);
    if let Some(text) = payout.and_then(|distribution| app::cash::sharing_timeline::describe_payout(distribution, w)) {
        return Some(text);
    }
    if built.projects.iter().any(|project| project.is_public() && project.ground.is_overturned()) {
        return Some(w.t("matter-now-overturned"));
    }

    if matter.kind != MatterKind::Works && are_promises_abandoned(promises) {
        return Some(w.t(if matter.is_work_done() { "matter-given-up-waived" } else { "matter-given-up" }));
    }
    if matter.status.phase == Phase::Stopped {
        return find_reason_for_stop(built, promises).map(|reason| w.t1("matter-reason", "text", reason));
    }

    let in_state =
        |state| built.projects.iter().filter(|project| project.state == state).max_by_key(|project| project.plan.until);
    let running = [ProjectState::Building, ProjectState::Built, ProjectState::Planned].into_iter().find_map(in_state);
    let has_begun = matter.plan == DecisionStageState::Disclosed || matter.stages.build != StageState::Ahead;
    let promised = promises.iter().filter(|promise| promise.is_open() && !promise.source.is_errand());
    let promised_day = promised.filter_map(|promise| promise.due).min();
    if let Some(project) = running.filter(|_| has_begun) {
        let deadline = promised_day.map_or(project.plan.until, |day| day.min(project.plan.until));
        return Some(describe_project(project, deadline, built, w, today));
    }

    // A waiver can open a later stage before the works are accepted.
    let is_accepted = matter.is_work_done() || in_state(ProjectState::Accepted).is_some();
    if is_past_building && matter.kind == MatterKind::Works && !is_accepted {
        return Some(w.t("matter-now-not-accepted"));
    }
    promised_day.map(|day| w.t1("matter-deadline", "day", w.format_day(&day, &today)))
}

fn find_reason_for_stop<'a>(built: &'a BuildStageRecords, promises: &'a [Promise]) -> Option<&'a str> {
    let given_up =
        promises.iter().rfind(|promise| promise.state == PromiseState::GivenUp && !promise.source.is_errand());
    let job = given_up.and_then(|promise| built.jobs.iter().find(|job| promise.source.id() == Some(job.id.uuid())));

    job.map_or_else(|| given_up?.note.as_deref(), |job| job.note.as_deref()).or(built.reason_for_no_work.as_deref())
}

fn describe_project(project: &Project, deadline: Day, built: &BuildStageRecords, w: &Locale, today: Day) -> String {
    let (key, day) = match project.state {
        ProjectState::Built => return w.t("matter-works-built"),
        ProjectState::Building if deadline < today => ("matter-works-late", deadline),
        ProjectState::Building => ("matter-works-building", deadline),
        _ if project.plan.from < today => ("matter-works-not-begun", project.plan.from),
        _ => ("matter-works-planned", project.plan.from),
    };
    let day = w.format_day(&day, &today);

    let payments: Vec<Payment> =
        built.payments.iter().filter(|payment| payment.project == project.id).cloned().collect();
    let funding = project.budget.funding_status().with_award_payments(&project.budget, confirmed_total(&payments));
    let money =
        w.t(if funding.money_there >= funding.money_needed { "matter-money-whole" } else { "matter-money-short" });

    let headway = civic::build::milestone::compute_progress(&built.milestones, project.id)
        .filter(|_| project.state == ProjectState::Building);
    match headway.map(|headway| web::parts::milestone::describe_progress(&headway, w)) {
        Some(steps) => {
            let key = if deadline < today { "milestone-matter-late" } else { "milestone-matter" };
            w.t3(key, "steps", steps, "day", day, "money", money)
        }
        None => w.t2(key, "day", day, "money", money),
    }
}
