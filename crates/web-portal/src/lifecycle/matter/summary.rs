//! A small matter in five sentences, each with the fact behind its stage.

use app::decide::promise::responsible_body_name;
use app::lifecycle::matter::page_data::MatterPageData;
use app::manage::keeper::format_keeper;
use app::{Locale, Result};
use civic::build::doorstep::HouseholdWorksState;
use civic::build::final_account::{FinalAccount, FinalAccountState};
use civic::build::job::sum_spent;
use civic::build::project::{Project, ProjectState};
use civic::decide::promise::{Promise, PromiseState, PromiseStep};
use civic::intake::need::NeedOutcome;
use civic::lifecycle::matter::Matter;
use civic::manage::facility::FacilityState;
use civic::money::{Fen, sum_amounts};
use civic::people::standing::Action;
use civic::stage::{Stage, StageState};
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use web::RequestContext;
use web::parts::job_result::describe_sums;

pub struct StageSummary {
    pub stage: Stage,
    pub name: String,
    pub text: String,
    pub href: String,
}

/// Empty for a matter with gates.
pub fn summarise_stages(ctx: &RequestContext, loaded: &MatterPageData) -> Vec<StageSummary> {
    let matter = &loaded.matter;
    let Some(number) = matter.number.as_ref().filter(|_| matter.is_small) else { return Vec::new() };
    let w = ctx.locale();

    let work = loaded.after.promises.iter().filter(|one| one.is_work_of(matter, &loaded.needs));
    let work = work.max_by_key(|one| (one.is_open(), one.is_fulfilled(), one.ended, one.state));
    let facility = loaded.managed.facilities.iter().rfind(|one| one.state != FacilityState::Removed);
    let keeper = facility.map(|facility| format_keeper(&loaded.managed.keepers, facility, ctx.today, &w));
    let project = loaded.built.projects.iter().rfind(|one| one.is_public());

    let promise_href = work.map(|one| format!("/promises/{}", one.id));
    let project_href = project.map(|one| format!("/projects/{}", one.id));
    let job = loaded.built.jobs.iter().find(|one| work.is_some_and(|own| own.source.id() == Some(one.id.uuid())));
    let job_href = job.map(|one| format!("/doorstep/{}", one.id));
    let doubt =
        job.filter(|one| one.is_doubted()).and_then(|one| Some(w.t1("summary-doubt", "text", one.opinion.as_ref()?)));
    let counts_benefit = matter.stages.share != StageState::Done
        && ctx.is_allowed(Action::WriteCase, &Vec::from_iter(loaded.ancestors.iter().map(|one| one.id)));

    let rows = [
        (describe_mandate(loaded, &w, ctx.today), job.and_then(|one| one.talk).map(|talk| format!("/talks/{talk}"))),
        (
            describe_work(ctx, work, project) + &doubt.unwrap_or_default(),
            project_href.or(job_href).or(promise_href.clone()),
        ),
        (
            keeper.map_or_else(|| w.t("summary-no-keeper"), |name| w.t1("summary-keeper", "who", name)),
            facility.map(|one| format!("/f/{}", one.number)),
        ),
        (w.t(choose_verdict_key(matter, work, ctx.today)), promise_href),
        (describe_sharing(matter, &w), counts_benefit.then(|| format!("/m/{number}/benefit"))),
    ];

    let reached = Stage::ALL.iter().zip(rows).filter(|(stage, _)| matter.is_work_done() || **stage <= Stage::Build);
    reached
        .map(|(stage, (text, href))| StageSummary {
            stage: *stage,
            name: w.enum_label(*stage),
            text,
            href: href.unwrap_or_else(|| format!("/m/{number}/stages/{}", stage.as_str())),
        })
        .collect()
}

/// The day of the last talk that agreed.
pub(super) fn find_agreement_day(loaded: &MatterPageData) -> Option<Day> {
    loaded.meetings.iter().filter(|one| one.agreed).filter_map(|one| one.held_on).max()
}

fn describe_mandate(loaded: &MatterPageData, w: &Locale, today: Day) -> String {
    let after = &loaded.after;
    let valid = civic::decide::resolution::filter_valid_resolutions(&after.resolutions);

    match (valid.last(), find_agreement_day(loaded)) {
        (Some(one), _) => {
            w.t2("summary-voted", "day", w.format_day(&one.resolved_on, &today), "text", w.format_title(one))
        }
        (None, _) if loaded.has.resolutions => w.t("matter-now-overturned"),
        (None, Some(day)) => w.t1("summary-talked", "day", w.format_day(&day, &today)),
        (None, None) if loaded.built.jobs.iter().any(|job| job.talk.is_none()) => w.t("summary-committees"),
        (None, None) => {
            let reply = loaded.needs.iter().filter(|need| need.is_public()).rev().find_map(|need| need.reply.as_ref());
            let was_to_be_discussed = loaded.needs.iter().any(|need| need.outcome() == Some(NeedOutcome::Discuss));

            let mandate = w.t(if was_to_be_discussed { "summary-no-talk" } else { "summary-no-meeting" });
            mandate + &reply.map(|text| w.t1("summary-answer", "text", text)).unwrap_or_default()
        }
    }
}

fn describe_work(ctx: &RequestContext, work: Option<&Promise>, project: Option<&Project>) -> String {
    let w = ctx.locale();
    let Some(work) = work else { return String::new() };
    let on = |key, day: Day| w.t1("promise-progress", "state", w.t1(key, "day", w.format_day(&day, &ctx.today)));

    // The head gives the status and the deadline.
    let news = match (project.and_then(|one| one.built_on).or(work.ended), work.disputed) {
        (_, Some(day)) if work.is_open() => on("promise-disputed", day),
        (Some(day), _) if work.is_open() || work.is_fulfilled() => on("summary-done-on", day),
        _ => String::new(),
    };
    let what = project.map_or_else(|| w.format_title(work), |one| w.format_title(one));
    let who = project.map_or_else(|| responsible_body_name(work, &w), |one| one.plan.lead.clone());

    let facts = w.join_list(&[&w.t1("promise-doer", "who", who), &news]);
    w.t2("summary-work", "what", what.trim_end_matches(['。', '.']), "facts", facts)
}

fn choose_verdict_key(matter: &Matter, work: Option<&Promise>, today: Day) -> &'static str {
    match (matter.stages.evaluate, work) {
        (_, Some(promise)) if promise.is_disputed() => "caveat-cause-residents_no",
        (StageState::Open, _) => "matter-next-evaluate",
        (_, Some(one)) if one.state == PromiseState::Confirmed => "summary-confirmed",
        (StageState::Done, _) => "summary-surveyed",
        (_, Some(one)) if one.on(today).allows(PromiseStep::Judge) => "summary-ask",
        _ => "summary-unjudged",
    }
}

fn describe_sharing(matter: &Matter, w: &Locale) -> String {
    match (matter.stages.share, &matter.beneficiaries) {
        (StageState::Done, Some(who)) => w.t1("summary-shared", "who", who),
        (StageState::Done, None) => w.t("summary-shared-counted"),
        (_, Some(who)) => w.t1("summary-no-photo", "who", who),
        (_, None) => w.t("summary-unshared"),
    }
}

/// The budget and the cost of a matter's jobs and projects, if it has any.
pub(super) async fn load_sums(ctx: &RequestContext, loaded: &MatterPageData) -> Result<Option<String>> {
    let built = &loaded.built;
    let jobs = || built.jobs.iter().filter(|one| one.state != HouseholdWorksState::Dropped);

    // Stopped works count by their cost, so that budget and cost cover the same works.
    let budgets = built.projects.iter().filter(|one| one.is_public()).map(|one| match one.state {
        ProjectState::Stopped => {
            let checked =
                |account: &&FinalAccount| account.project == one.id && account.state == FinalAccountState::Checked;
            built.accounts.iter().find(checked).map(FinalAccount::total_spent).unwrap_or_default()
        }
        _ => one.budget.total_money(),
    });
    let budget = sum_amounts(budgets.chain(jobs().map(|one| one.estimate)));
    if budget == Fen::default() {
        return Ok(None);
    }

    // Behind gates, only a checked account states the cost.
    let bills = if loaded.matter.is_small {
        let works = built.clone();
        ctx.read_transaction(move |tx| Ok(store::cash::bill::list_by_works(tx, &works.jobs, &works.projects)?)).await?
    } else {
        Vec::new()
    };

    Ok(Some(describe_sums(budget, sum_spent(&built.accounts, &built.jobs, &bills), &ctx.locale())))
}
