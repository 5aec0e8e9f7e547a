//! The operator's status page: jobs, backups, disk space and slow routes. Shows no personal data and no figures of
//! other counties.

mod connections;
pub(crate) mod finding;
mod messages;

use app::clock_gate::read_machine_day;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::health::{Finding, Severity};
use civic::id::JobId;
use civic::operating::{OperatedPart, OperatingFault};
use civic::people::standing::{Action, StaffRole};
use civic::time::Day;
use civic::token::StrEnum;
use store::people::county_setting;
use store::{UnauditedWriteReason, backup, jobs, record};
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, Texts, idempotent_write, redirect_see_other};

/// Maximum number of failed jobs listed. The others are only counted.
const LISTED_JOBS_MAX: u32 = 50;
/// Maximum number of backups listed.
const LISTED_BACKUPS_MAX: u32 = 10;
/// Maximum number of routes listed.
const LISTED_ROUTES_MAX: usize = 12;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/operator", Action::Operate, MenuEntry::Operator, show_operator_page),
        Route::post("/operator/again", Action::Operate, retry_job).no_public_text(),
        Route::post("/operator/mended", Action::Operate, clear_fault).no_public_text(),
        Route::post("/operator/name", Action::Operate, name_operator)
            .texts(Texts::public("").signed("operator contact").in_templates("operator/operator")),
        Route::get("/operator/services", Action::Operate, MenuEntry::Operator, connections::show_services),
        Route::post("/operator/services", Action::Operate, connections::update_service).no_public_text(),
    ]
}

struct FailedJobView {
    id: String,
    kind: String,
    when: String,
    problem: String,
}

struct BackupView {
    when: String,
    size: String,
    missing: i64,
}

struct RouteStatisticsView {
    name: String,
    count: u64,
    slow: u64,
    mean: u64,
    broken: u64,
}

#[derive(Template)]
#[template(path = "operator/operator.html")]
struct OperatorPage {
    layout: PageLayout,
    form: FormState,
    done: Option<String>,
    faults: Vec<OperatingFault>,
    checked_at: Option<String>,
    problems: Vec<Finding>,
    good: Vec<Finding>,
    version: String,
    unused: usize,
    waiting: i64,
    failed: i64,
    late: Option<String>,
    unsealed: Option<String>,
    jobs: Vec<FailedJobView>,
    delayed: i64,
    unsent: Vec<messages::FailedMessageGroup>,
    backups: Vec<BackupView>,
    room: Option<(u64, u64)>,
    /// The age of the newest copy at the mirror.
    copy_minutes: Option<i64>,
    memory: Option<u64>,
    kept: u64,
    fresh: u64,
    slow_ms: u64,
    routes: Vec<RouteStatisticsView>,
}

/// Formats a timestamp as date and time in the county's time zone.
fn format_local_time(ctx: &RequestContext, at: civic::time::Timestamp) -> String {
    let (hour, minute) = ctx.zone.hour_minute(at);
    format!("{} {hour:02}:{minute:02}", ctx.locale().format_full_day(&ctx.zone.local_day_of(at)))
}

async fn show_operator_page(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    build_operator_page(&ctx, FormState::empty(&ctx.app).with_value("done", fields.value("done"))).await?.render_ok()
}

async fn build_operator_page(ctx: &RequestContext, form: FormState) -> Result<Page<OperatorPage>> {
    let (now, today, county) = (ctx.now, ctx.today, ctx.county.clone());
    let (open, given_up, backups, unsealed, unused) = ctx
        .read_transaction(move |tx| {
            Ok((
                jobs::get_backlog(tx, now)?,
                jobs::list_failed(tx, false, LISTED_JOBS_MAX)?,
                backup::list_latest(tx, LISTED_BACKUPS_MAX)?,
                record::entry::find_oldest_unsealed_time(tx)?,
                app::retirement::list_unused_features(tx, &county, today)?.len(),
            ))
        })
        .await?;
    let (delayed, unsent) = messages::load_failed_messages(ctx).await?;
    let w = ctx.locale();
    let measures = ctx.app.metrics();
    let mut routes = measures.county_route_metrics(ctx.county.id);
    // Slowest routes first: by number of slow responses, then by mean time.
    routes.sort_by_key(|(_, of)| std::cmp::Reverse((of.slow, of.mean_latency_ms())));
    let engine = match ctx.app.db().engine() {
        store::Engine::Sqlite => "SQLite",
        store::Engine::Postgres => "PostgreSQL",
    };
    // Report a job as late only if it is more than a minute overdue.
    let late = |at: Option<civic::time::Timestamp>| {
        at.filter(|at| now.millis().saturating_sub(at.millis()) > 60_000).map(|at| format_local_time(ctx, at))
    };
    let (kept, fresh) = measures.county_cache_hits_and_misses(ctx.county.id);

    let mut faults = ctx.read_transaction(|tx| Ok(store::operating::list_faults(tx)?)).await?;
    faults.retain(|fault| fault.part != OperatedPart::Health);

    let health = ctx.read_transaction(|tx| Ok(store::health::find_report(tx)?)).await?;
    let checked_at =
        health.as_ref().map(|report| format_local_time(ctx, civic::time::Timestamp::from_millis(report.checked_at)));
    let (good, mut problems): (Vec<_>, Vec<_>) =
        health.unwrap_or_default().findings.into_iter().partition(|one| one.grade == Severity::Good);
    problems.sort_by_key(|one| std::cmp::Reverse(one.grade));

    let operator = ctx.read_transaction(|tx| Ok(county_setting::find_operator(tx)?)).await?.unwrap_or_default();
    let form =
        form.completed_from(&FormState::default().showing(&list_operator_values(&operator.name, &operator.contact)));

    let page = OperatorPage {
        faults,
        checked_at,
        problems,
        good,
        done: ["again", "gone", "mended", "named"]
            .into_iter()
            .find(|word| *word == form.value("done"))
            .map(|word| w.t(&format!("operator-done-{word}"))),
        version: format!("Wugong {}, {engine}", env!("CARGO_PKG_VERSION")),
        unused,
        delayed,
        unsent,
        waiting: open.waiting,
        failed: open.failed,
        late: late(open.late),
        unsealed: late(unsealed),
        jobs: given_up
            .into_iter()
            .map(|job| FailedJobView {
                id: job.id.to_string(),
                when: format_local_time(ctx, job.created_at),
                kind: job.kind,
                problem: job.problem.unwrap_or_default(),
            })
            .collect(),
        backups: backups
            .into_iter()
            .map(|one| BackupView {
                when: format_local_time(ctx, one.at),
                size: (one.bytes_len / 1024).to_string(),
                missing: one.files_missing,
            })
            .collect(),
        copy_minutes: measures
            .machine_watch
            .find_mirrored_time()
            .map(|at| (now.millis() - at.millis()).max(0) / 60_000),
        room: measures.disk_space().map(|(free, whole)| (free >> 20, whole >> 20)),
        memory: measures.memory_bytes().map(|bytes| bytes >> 20),
        kept,
        fresh,
        slow_ms: app::metrics::SLOW_REQUEST_MS,
        routes: routes
            .into_iter()
            .take(LISTED_ROUTES_MAX)
            .map(|(name, of)| RouteStatisticsView {
                name,
                count: of.count,
                slow: of.slow,
                mean: of.mean_latency_ms(),
                broken: of.broken,
            })
            .collect(),
        form,
        layout: PageLayout::new(ctx).with_compact_table_style(),
    };
    Ok(Page(page))
}

/// Retries a background job that was abandoned after failing. Idempotent, because a job in any other state is not
/// restarted.
async fn retry_job(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let job = JobId::parse(fields.value("job")).ok_or(Error::NotFound)?;
    let now = ctx.now;
    let begun = ctx
        .app
        .db()
        .write(ctx.county.id, move |tx| {
            let begun = jobs::retry_failed(tx, job, now)?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, begun))
        })
        .await?;
    Ok(redirect_see_other(if begun { "/operator?done=again" } else { "/operator?done=gone" }))
}

/// The operator confirms the date, or says that an account works again. Its failures are then counted anew.
async fn clear_fault(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let part =
        OperatedPart::parse(form.value("part")).filter(|part| *part != OperatedPart::Health).ok_or(Error::Malformed)?;
    let template = form.value("template").replace('\0', "");
    let typed_day = Day::parse(form.value("day"));
    let machine_day = read_machine_day(&ctx.app, &ctx.county);
    let county = ctx.county.id;

    let written = idempotent_write(&ctx, Some(StaffRole::County), &form, move |uow| {
        match part {
            OperatedPart::Clock if typed_day != Some(uow.today) => {
                return Err(Error::invalid("operator-day-differs", Some("day")));
            }
            OperatedPart::Clock => store::operating::trust_day(uow.tx, machine_day)?,
            _ => store::send_failure::reset_failures(uow.tx, part, &template)?,
        }
        store::people::county::record_settings_change(uow, county)?;
        Ok("/operator?done=mended".to_owned())
    })
    .await;
    form.respond_or_redisplay_form(written, "day", &ctx, |form| build_operator_page(&ctx, form)).await
}

async fn name_operator(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let role = ctx.authorise_at_any_place()?;
    let Some(operator) = web::parts::operator::parse_operator(&mut form, &ctx.locale()) else {
        return build_operator_page(&ctx, form).await?.render_unprocessable();
    };

    let (county, shown) = (ctx.county.id, form.read_shown());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let before = county_setting::find_operator(uow.tx)?.unwrap_or_default();
        shown.check(&list_operator_values(&before.name, &before.contact))?;

        county_setting::set_operator(uow.tx, &operator)?;
        store::people::county::record_settings_change(uow, county)?;
        Ok("/operator?done=named".to_owned())
    })
    .await;
    form.respond_or_redisplay_form(written, "operator", &ctx, |form| build_operator_page(&ctx, form)).await
}

fn list_operator_values(name: &str, contact: &str) -> FormState {
    FormState::default().with_value("operator", name).with_value("contact", contact)
}
