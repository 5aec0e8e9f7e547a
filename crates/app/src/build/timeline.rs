//! This module loads a matter's projects and builds their events for the matter's timeline.

use crate::Locale;
use crate::build::final_account::describe_surplus_or_deficit;
use crate::cash::sharing::find_distribution;
use crate::decide::objection::build_objection_events as objection_events;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent};
use civic::build::acceptance::{Acceptance, AcceptanceState};
use civic::build::claim::{Claim, ClaimState, Payment, PaymentKind};
use civic::build::contribution::ContributionKind;
use civic::build::final_account::{FinalAccount, FinalAccountState};
use civic::build::project::{ChangeOrder, Project, ProjectState};
use civic::decide::objection::{Objection, ObjectionTarget};
use civic::decide::topic::TopicState;
use civic::id::ProjectId;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::status::Phase;
use civic::public::Public;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::build::contribution::{self, ProjectLedgerSum};
use store::build::{acceptance, change_order, claim, final_account, milestone, project, works};
use store::decide::topic;
use store::lifecycle::matter_parts::{MatterParts, load_if};

/// The build-stage data of a matter: its projects and their related records.
#[derive(Clone, Debug, Default)]
pub struct BuildStageRecords {
    /// The matter's projects, including drafts.
    pub projects: Vec<Project>,
    /// Small jobs (门口小事) that are done without a project.
    pub jobs: Vec<civic::build::doorstep::HouseholdWorksJob>,
    pub orders: Vec<ChangeOrder>,
    /// The confirmed contributions, one total per ledger.
    pub given: Vec<ProjectLedgerSum>,
    /// The financial figures of the projects that use a cash book.
    pub money: Vec<crate::cash::cashbook::project::ProjectFinances>,
    /// For each project: the number of construction diary entries and the date of the last one.
    pub works: Vec<(ProjectId, i64, Day)>,
    pub milestones: Vec<civic::build::milestone::Milestone>,
    /// The projects' acceptance inspections, loaded without their budget lines.
    pub acceptances: Vec<Acceptance>,
    pub claims: Vec<Claim>,
    /// The confirmed award payments.
    pub payments: Vec<Payment>,
    pub accounts: Vec<FinalAccount>,
    /// An allocation is carried out by this instead of a project.
    pub distribution: Option<accounting::sharing::distribution::Distribution>,
    /// Why the committee ended the discussion of a stopped matter.
    pub reason_for_no_work: Option<String>,
}

fn find_reason_for_no_work(tx: &mut Tx<'_>, about: &Matter) -> store::Result<Option<String>> {
    let topics = load_if(about.status.phase == Phase::Stopped, || topic::list_by_matter(tx, about.id))?;
    let dropped = topics.into_iter().filter(|topic| topic.state == TopicState::Dropped);
    Ok(dropped.max_by_key(|topic| topic.ended).and_then(|topic| topic.reason))
}

/// Loads only what the sentence about a matter's state needs.
pub fn load_build_stage_summary(tx: &mut Tx<'_>, about: &Matter) -> store::Result<BuildStageRecords> {
    let projects = project::list_by_matter(tx, about.id)?;
    let is_running = projects.iter().any(|one| matches!(one.state, ProjectState::Planned | ProjectState::Building));
    Ok(BuildStageRecords {
        distribution: find_distribution(tx, about)?,
        reason_for_no_work: find_reason_for_no_work(tx, about)?,
        payments: load_if(is_running, || claim::list_matter_payments(tx, about.id))?,
        milestones: load_if(is_running, || milestone::list_by_matter(tx, about.id))?,
        projects,
        ..BuildStageRecords::default()
    })
}

/// Loads the build-stage data of a matter and of the matters merged into it.
pub fn load_build_stage_records(tx: &mut Tx<'_>, about: &Matter, has: MatterParts) -> store::Result<BuildStageRecords> {
    let (matter, distribution) = (about.id, find_distribution(tx, about)?);
    let projects = load_if(has.projects, || project::list_by_matter(tx, matter))?;
    let jobs = load_if(has.jobs, || store::build::doorstep::list_by_matter(tx, matter))?;
    if projects.is_empty() {
        let reason_for_no_work = find_reason_for_no_work(tx, about)?;
        return Ok(BuildStageRecords { jobs, distribution, reason_for_no_work, ..BuildStageRecords::default() });
    }
    let (claims, mut money) = (claim::list_by_matter(tx, matter)?, Vec::new());
    for one in projects.iter().filter(|one| one.is_public()) {
        money.extend(crate::cash::cashbook::project::load_project_finances(tx, one)?);
    }
    Ok(BuildStageRecords {
        money,
        jobs,
        orders: change_order::list_by_matter(tx, matter)?,
        given: contribution::sum_by_matter(tx, matter)?,
        works: load_if(has.diary_notes, || works::count_by_matter(tx, matter))?,
        milestones: milestone::list_by_matter(tx, matter)?,
        acceptances: acceptance::list_by_matter(tx, matter)?,
        payments: load_if(!claims.is_empty(), || claim::list_matter_payments(tx, matter))?,
        claims,
        accounts: final_account::list_by_matter(tx, matter)?,
        distribution,
        projects,
        reason_for_no_work: None,
    })
}

/// Only the current edition's budget is loaded, so the event of an earlier edition names no sum.
fn build_budget_figure(project: &Project, edition: i64, w: &Locale) -> EventHighlightNumber {
    if edition != project.edition {
        return EventHighlightNumber::default();
    }
    EventHighlightNumber { n: project.budget.total_money().to_string(), unit: w.t("project-yuan") }
}

/// Builds the timeline events. Draft projects are omitted.
pub fn build_events(built: &BuildStageRecords, w: &Locale, today: Day) -> Vec<TimelineEvent> {
    let mut events = Vec::new();
    for one in &built.jobs {
        let day = one.ended_on.unwrap_or(one.opened_on);
        events.push(TimelineEvent {
            id: format!("doorstep-{}", one.id),
            say: w.t2("doorstep-say", "title", &one.title, "state", w.enum_label(one.state)),
            details: vec![EventDetail::Link { href: format!("/doorstep/{}", one.id), text: w.t("doorstep-read") }],
            ..TimelineEvent::on_day(day, w, today)
        });
    }
    for one in built.projects.iter().filter(|one| one.public().is_some()) {
        let href = format!("/projects/{}", one.id);
        let link = || EventDetail::Link { href: href.clone(), text: w.t("project-read") };
        let mut say =
            |name: &str, day: Option<Day>, key: &str, figure: EventHighlightNumber, details: Vec<EventDetail>| {
                if let Some(day) = day {
                    events.push(TimelineEvent {
                        id: format!("project-{name}-{}", one.id),
                        // The sentence of a stop says so itself.
                        say: w.t1(
                            key,
                            "title",
                            if name == "stop" { one.plan.bare_title.clone() } else { w.format_title(one) },
                        ),
                        figure,
                        details,
                        ..TimelineEvent::on_day(day, w, today)
                    });
                }
            };

        say(
            "plan",
            one.published_on,
            "project-say-published",
            build_budget_figure(one, 1, w),
            vec![EventDetail::Text(one.plan.what.clone()), link()],
        );
        say("begin", one.begun_on, "project-say-begun", EventHighlightNumber::default(), Vec::new());
        say("end", one.built_on, "project-say-built", EventHighlightNumber::default(), Vec::new());
        if let Some(reason) = &one.stopped_because {
            let because = vec![EventDetail::Text(w.t1("project-stopped-because", "reason", reason)), link()];
            say("stop", one.ended_on, "project-say-stopped", EventHighlightNumber::default(), because);
        }
    }
    for (one, day) in built.money.iter().filter_map(|one| Some((one, one.moved_on?))) {
        events.push(TimelineEvent {
            id: format!("money-{}", one.project),
            say: one.summary_sentence(w),
            details: vec![EventDetail::Link { href: one.journal_url(), text: w.t("cash-project-read") }],
            ..TimelineEvent::on_day(day, w, today)
        });
    }
    for (of, n, last) in &built.works {
        events.push(TimelineEvent {
            id: format!("works-{of}"),
            figure: EventHighlightNumber { n: n.to_string(), unit: w.t("works-notes") },
            say: w.t("works-say"),
            details: vec![EventDetail::Link { href: format!("/projects/{of}/works"), text: w.t("works-read") }],
            ..TimelineEvent::on_day(*last, w, today)
        });
    }
    for one in &built.milestones {
        let Some(day) = one.reached_on else { continue };
        let href = format!("/projects/{}/milestones#milestone-{}", one.project, one.id);
        events.push(TimelineEvent {
            id: format!("milestone-{}", one.id),
            say: w.t2("milestone-say", "what", &one.what, "state", w.enum_label(one.state)),
            details: vec![EventDetail::Link { href, text: w.t("milestone-title") }],
            ..TimelineEvent::on_day(day, w, today)
        });
    }
    for one in built.acceptances.iter().filter(|one| one.state == AcceptanceState::Confirmed) {
        events.push(TimelineEvent {
            id: format!("acceptance-{}", one.id),
            say: w.t2("acceptance-say", "level", w.enum_label(one.level), "verdict", w.enum_label(one.verdict)),
            details: vec![
                EventDetail::Text(one.quality.clone()),
                EventDetail::Link {
                    href: format!("/projects/{}/acceptance", one.project),
                    text: w.t("acceptance-read"),
                },
            ],
            ..TimelineEvent::on_day(one.held_on, w, today)
        });
        if let Some(day) = one.passed_on.filter(|day| *day > one.held_on) {
            events.push(TimelineEvent {
                id: format!("acceptance-passed-{}", one.id),
                say: w.t("acceptance-say-passed"),
                opt: true,
                ..TimelineEvent::on_day(day, w, today)
            });
        }
    }
    for one in &built.claims {
        let link = || EventDetail::Link { href: format!("/claims/{}", one.id), text: w.t("claim-read") };
        let figure = EventHighlightNumber { n: one.award.to_string(), unit: w.t("project-yuan") };
        let mut say = |name: &str, day: Day, key: &str, figure: EventHighlightNumber, details: Vec<EventDetail>| {
            events.push(TimelineEvent {
                id: format!("claim-{name}-{}", one.id),
                say: w.t(key),
                figure,
                opt: name == "made",
                details,
                ..TimelineEvent::on_day(day, w, today)
            });
        };
        say("made", one.claimed_on, "claim-say", figure.clone(), vec![link()]);
        if let Some(seen) = &one.review {
            let said = seen.opinion.clone().map(EventDetail::Text);
            say(
                "reviewed",
                seen.on,
                "claim-say-reviewed",
                EventHighlightNumber::default(),
                said.into_iter().chain([link()]).collect(),
            );
        }
        let because = one.reason.clone().map(EventDetail::Text);
        match (one.state, one.decided_on) {
            (ClaimState::Approved, Some(day)) => {
                say("approved", day, "claim-say-approved", figure, because.into_iter().chain([link()]).collect());
            }
            (ClaimState::Refused, Some(day)) => {
                let details = because.into_iter().chain([link()]).collect();
                say("refused", day, "claim-say-refused", EventHighlightNumber::default(), details);
            }
            _ => {}
        }
    }
    for one in &built.payments {
        let back = one.kind == PaymentKind::Back;
        events.push(TimelineEvent {
            id: format!("payment-{}", one.id),
            say: w.t(if back { "payment-say-back" } else { "payment-say" }),
            figure: EventHighlightNumber { n: one.amount.to_string(), unit: w.t("project-yuan") },
            details: one
                .reason
                .clone()
                .map(EventDetail::Text)
                .into_iter()
                .chain([EventDetail::Link { href: format!("/claims/{}#paid", one.claim), text: w.t("claim-read") }])
                .collect(),
            ..TimelineEvent::on_day(one.paid_on, w, today)
        });
    }
    for one in built.accounts.iter().filter(|one| one.state == FinalAccountState::Checked) {
        let Some(day) = one.posted_on else { continue };
        events.push(TimelineEvent {
            id: format!("account-{}", one.id),
            say: w.t1("final-account-say", "rest", describe_surplus_or_deficit(one, w)),
            figure: EventHighlightNumber { n: one.total_spent().to_string(), unit: w.t("project-yuan") },
            details: vec![EventDetail::Link {
                href: format!("/projects/{}/account", one.project),
                text: w.t("final-account-read"),
            }],
            ..TimelineEvent::on_day(day, w, today)
        });
    }
    for order in &built.orders {
        let Some(of) = built.projects.iter().find(|one| one.id == order.project) else { continue };
        events.push(TimelineEvent {
            id: format!("order-{}", order.id),
            say: w.t1("project-say-changed", "title", w.format_title(of)),
            figure: build_budget_figure(of, order.edition, w),
            details: vec![
                EventDetail::Text(order.reason.clone()),
                EventDetail::Text(w.t1("project-order-by", "who", &order.approved_by)),
                EventDetail::Link {
                    href: format!("/projects/{}#order-{}", of.id, order.edition),
                    text: w.t("project-order-read"),
                },
            ],
            ..TimelineEvent::on_day(order.approved_on, w, today)
        });
    }
    for one in built.given.iter().filter(|one| built.projects.iter().any(|project| project.id == one.project)) {
        // Each contribution ledger (money, labour, goods) gets its own event, in its own unit.
        let figure = match one.kind {
            ContributionKind::Cash => EventHighlightNumber { n: one.sum.money.to_string(), unit: w.t("project-yuan") },
            ContributionKind::Labour => {
                EventHighlightNumber { n: one.sum.days.to_string(), unit: w.t("gift-unit-days") }
            }
            ContributionKind::Thing => {
                EventHighlightNumber { n: one.sum.entries.to_string(), unit: w.t("gift-unit-things") }
            }
        };
        events.push(TimelineEvent {
            id: format!("given-{}-{}", one.kind.as_str(), one.project),
            say: w.t(&format!("gift-say-{}", one.kind.as_str())),
            figure,
            details: vec![
                EventDetail::Text(w.t2(
                    "gift-say-entries",
                    "n",
                    one.sum.entries,
                    "from",
                    w.format_day(&one.from, &today),
                )),
                EventDetail::Link { href: format!("/projects/{}/book", one.project), text: w.t("book-read") },
            ],
            ..TimelineEvent::on_day(one.until, w, today)
        });
    }
    events
}

/// Builds the events for those `objections` that are against a final account.
pub fn build_objection_events(
    built: &BuildStageRecords,
    objections: &[Objection],
    w: &Locale,
    today: Day,
) -> Vec<TimelineEvent> {
    let to_accounts = objections.iter().filter_map(|one| {
        let account = built.accounts.iter().find(|account| one.against == ObjectionTarget::FinalAccount(account.id))?;
        Some(objection_events(one, &format!("/projects/{}/account", account.project), w, today))
    });
    to_accounts.flatten().collect()
}
