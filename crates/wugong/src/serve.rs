//! The server: start-up, serving until a stop signal, and graceful shutdown.

use crate::days::DemoClock;
use crate::messages::{build_demo_transport, build_transport};
use crate::metrics;
use crate::work::Worker;
use anyhow::{Context, Result};
use app::state::DemoTimeSkip;
use app::{App, AppDependencies};
use civic::id::Entropy;
use civic::time::CountyTimeZone;
use hyper_util::rt::{TokioExecutor, TokioTimer};
use hyper_util::server::conn::auto::Builder;
use installation::packs;
use installation::sentence;
use installation::settings::{MessageDeliveryTarget, Settings};
use installation::{CommandFailure, machine};
use std::convert::Infallible;
use std::io::Write;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use store::Db;
use store::files::FileStore;
use web::CacheLayer;

/// Opens the database and checks that its schema is current. With `migrate` it creates or upgrades the schema instead
/// of failing.
pub fn open_database_with_current_schema(
    settings: &Settings,
    migrate: bool,
) -> std::result::Result<Db, CommandFailure> {
    let db =
        if migrate { installation::open_database(settings)? } else { installation::open_existing_database(settings)? };
    let waiting = store::migrate::list_pending(&db).with_context(|| sentence!("command-schema-unreadable"))?;
    if !waiting.is_empty() {
        if !migrate {
            return Err(CommandFailure::pending_migrations(&waiting));
        }
        crate::migrate::apply_migrations(settings, &db, installation::read_secret(&settings.secret_file))
            .context("the database cannot be brought up to date")?;
        store::refresh_planner_statistics(&db);
    }
    installation::unlock_database(&db, &settings.secret_file);
    Ok(db)
}

/// Builds the message printed once the server is listening, from its base URL.
pub type StartupMessageBuilder<'g> = &'g dyn Fn(&str) -> String;

/// Builds the application state that the handlers and the worker share.
pub fn build_app(settings: &Settings, db: &Db, days: Option<Arc<DemoClock>>, base_url: String) -> Result<App> {
    installation::create_private_folder(&settings.data)?;
    let files = FileStore::open(&settings.data.join("files")).with_context(|| sentence!("command-no-file-folder"))?;
    let today = CountyTimeZone::china().local_day_of(installation::now());
    let packs = packs::load_all_rule_packs(settings.rules.as_deref(), today)?;
    // The first call fails if the secret is lost, before a new one could take its place.
    installation::unlock_database(db, &settings.secret_file);
    installation::encrypt_older_rows(db)
        .map_err(|error| installation::explain_secret_error(error, &settings.secret_file))?;
    let is_secret_new = !settings.secret_file.exists();
    let is_node_away = installation::has_unreachable_county(db)?;
    anyhow::ensure!(
        !(is_secret_new && is_node_away),
        "the secret {} is missing, and no new one is made while a node is away. Name the servers' secret with --secret-file",
        settings.secret_file.display()
    );
    let secret = installation::load_or_create_secret(&settings.secret_file)?;
    if is_secret_new && days.is_none() {
        tracing::warn!(
            "a new secret was made in {}; keep it, because this database opens with no other from now on",
            settings.secret_file.display()
        );
    }
    if is_node_away {
        tracing::warn!("a node is away, so the secret was not checked for its counties");
    }
    db.set_secret(secret);
    installation::encrypt_older_rows(db)?;
    crate::keys::create_signing_key(settings)?;
    if settings.messages == MessageDeliveryTarget::Log && days.is_none() {
        tracing::warn!(
            "no text message or sign-in code is sent until `messages` names a gateway, or a county connects a carrier"
        );
    }
    let app = App::new(AppDependencies {
        program: std::env::current_exe()?,
        serial: &store::serial::PROCESS_ID_COUNTER,
        db: db.clone(),
        files,
        clock: match days.clone() {
            Some(days) => Arc::new(move || days.now()),
            None => Arc::new(installation::now),
        },
        chance: Arc::new(|bytes| installation::OsEntropy.fill(bytes)),
        base_url,
        demo: days.is_some(),
        passage: days.map(|days| -> Arc<dyn DemoTimeSkip> { days }),
        behind_proxy: settings.behind_proxy,
        has_gateway: settings.messages != MessageDeliveryTarget::Log,
        provider: settings.provider.clone(),
        services: Arc::new(installation::connection_client::HttpServiceClient::new(&settings.service_origins)),
        footer_links: settings.footer_links.clone(),
        staff_access: settings.staff_access.clone(),
        log: crate::public_log::build_log_settings(settings),
        open311: Arc::new(crate::open311::Open311Client::new(settings.open311_origins.clone())),
        secret,
        packs,
        data: settings.data.clone(),
        fonts: settings.font_folders(),
    });
    for node in db.list_cluster_nodes().iter().filter(|node| node.access == store::NodeAccess::Away) {
        tracing::warn!("the node {} is away; `wugong doctor` names its counties", node.name);
    }
    check_activated_rule_packs(&app, db)?;
    Ok(app)
}

/// Runs jobs and extends the audit log's hash chain without serving pages, until a stop signal. Any number of workers
/// and servers may share one database: each job is claimed by one of them.
pub fn run_worker(settings: &Settings, db: &Db) -> Result<()> {
    let _running = store::migrate::acquire_server_presence_lock(db)?;
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
    let mut stop = runtime.block_on(async { StopSignal::listen() })?;
    let app = build_app(settings, db, None, settings.base_url.clone().unwrap_or_default())?;
    if let Some(address) = settings.metrics_listen {
        runtime.block_on(metrics::serve_metrics(address, app.clone()))?;
    }
    spawn_watchers(&runtime, settings, &app, true);
    let running = Worker::new(app).start(build_transport(settings));
    tracing::info!(engine = installation::engine_name(db.engine()), "working");
    let mut out = std::io::stdout();
    let _ = out.write_all(b"Wugong does jobs and seals the record.\n").and_then(|()| out.flush());
    runtime.block_on(stop.wait());
    runtime.shutdown_timeout(Duration::from_secs(1));
    running.stop();
    if let Err(error) = db.checkpoint_sqlite_wal() {
        tracing::warn!(%error, "the write-ahead log stays for the next start");
    }
    tracing::info!("stopped");
    Ok(())
}

/// Serves until SIGTERM or SIGINT. `days` is a demo's clock; `None` means a real county. Without `worker`, jobs are
/// left to `run_worker`.
pub fn run_server(
    settings: &Settings,
    db: Db,
    days: Option<Arc<DemoClock>>,
    worker: bool,
    greeting: StartupMessageBuilder<'_>,
) -> Result<()> {
    let _running = store::migrate::acquire_server_presence_lock(&db)?;
    let demo = days.is_some();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    let listener = std::net::TcpListener::bind(settings.listen)
        .with_context(|| format!("nobody can listen on {}; is another server there?", settings.listen))?;
    listener.set_nonblocking(true)?;
    let address = listener.local_addr()?;
    // Install the signal handlers before announcing readiness, so that an immediate stop is not missed.
    let stop = runtime.block_on(async { StopSignal::listen() })?;
    let base_url = settings.base_url.clone().unwrap_or_else(|| format!("http://{address}"));
    let app = build_app(settings, &db, days, base_url.clone())?;
    if demo {
        crate::witness::set_up_demo_witness(&app, &base_url, address)?;
    }
    if !demo && base_url.starts_with("http://") && !address.ip().is_loopback() {
        tracing::warn!(
            "browsers keep a sign-in over https only; set `base_url` to the https address of the server before this one"
        );
    }
    if let Some(address) = settings.metrics_listen {
        runtime.block_on(metrics::serve_metrics(address, app.clone()))?;
    }
    runtime.spawn(run_housekeeping(app.clone()));
    if !demo {
        crate::watch::note_server_start(settings, address);
    }
    spawn_watchers(&runtime, settings, &app, worker);
    let transport = if demo { build_demo_transport(settings) } else { build_transport(settings) };
    let running = worker.then(|| Worker::new(app.clone()).start(transport));
    let patience = Duration::from_secs(settings.shutdown_seconds);
    let front =
        CacheLayer::new(app.clone(), site::build_router(app.clone()).merge(crate::setup::build_router(settings, &app)));
    let invitation = crate::setup::invite_if_empty(settings, &db, &base_url)?.unwrap_or_default();
    tracing::info!(%address, base_url, engine = installation::engine_name(db.engine()), "serving");
    let mut out = std::io::stdout();
    let _ = out.write_all((greeting(&base_url) + &invitation).as_bytes()).and_then(|()| out.flush());
    let served = runtime.block_on(async {
        let served = serve_until_stopped(listener, front, patience, stop).await;
        app::access_log::flush_access_log(&app).await;
        served
    });
    // Shut down in order: stop all writes, let the worker finish, hash-chain the last audit log entries, checkpoint
    // the database.
    runtime.shutdown_timeout(Duration::from_secs(1));
    if let Some(running) = running {
        running.stop();
    }
    if let Err(error) = Worker::new(app).seal_all_pending_audit_entries() {
        tracing::warn!(%error, "the last entries wait for their seal until the next start");
    }
    if let Err(error) = db.checkpoint_sqlite_wal() {
        tracing::warn!(%error, "the write-ahead log stays for the next start");
    }
    tracing::info!("stopped");
    crate::log::flush_log_buffer();
    served
}

fn spawn_watchers(runtime: &tokio::runtime::Runtime, settings: &Settings, app: &App, has_worker: bool) {
    let alarm = Arc::new(crate::alarm::Alarm::load(settings));
    runtime.spawn(crate::watch::follow_contacts(app.clone(), Arc::clone(&alarm)));
    runtime.spawn(crate::watch::watch_writes(settings.clone(), app.clone(), Arc::clone(&alarm)));
    runtime.spawn(crate::health::keep_checking(settings.clone(), app.clone(), alarm));

    if has_worker {
        runtime.spawn(crate::nightly::follow_logs(settings.data.clone()));
    }
}

/// Interval between flushes of the access log.
const HOUSEKEEPING_INTERVAL: Duration = Duration::from_millis(500);
/// Disk and memory are sampled once per this many housekeeping intervals.
const TICKS_PER_DISK_AND_MEMORY_SAMPLE: u32 = 60;

/// Background loop: writes the access log, flushes the application log, and samples disk and memory for the operator's
/// page.
async fn run_housekeeping(app: App) {
    let mut was_one_address = None;

    for turn in 0..=u32::MAX {
        let is_one_address = app.metrics().client_spread.is_one_address();
        if was_one_address.replace(is_one_address) != Some(is_one_address) {
            let path = app.setup().data.join(crate::health::ONE_ADDRESS_FILE_NAME);
            let _ = if is_one_address { std::fs::write(path, "") } else { std::fs::remove_file(path) };
        }

        if turn % TICKS_PER_DISK_AND_MEMORY_SAMPLE == 0 {
            let room = machine::read_disk_space(&app.setup().data).ok().map(|room| (room.free, room.whole));
            app.metrics().record_machine_stats(room, machine::own_resident_memory());
            crate::watch::note_newest_copy(&app);
        }
        crate::log::flush_log_buffer();
        app::access_log::flush_access_log(&app).await;
        tokio::time::sleep(HOUSEKEEPING_INTERVAL).await;
    }
}

/// Fails at start-up, rather than at the first meeting, if a pack that a county activated is missing.
fn check_activated_rule_packs(app: &App, db: &Db) -> Result<()> {
    for county in installation::list_reachable_counties(db)? {
        let activations = db.read_blocking(county.id, store::rules::list_activations)?;
        let own = db.read_blocking(county.id, store::rules::overlay::list_all)?;
        let packs =
            civic::rules::overlay::merge_installed_and_local_packs(&app.setup().packs, &own).with_context(|| {
                format!("a rule pack in the database of {} is damaged; run `wugong verify`", county.name)
            })?;
        civic::rules::Rules::new(packs, activations)
            .with_context(|| format!("the rules of {} do not fit together", county.name))?;
    }
    Ok(())
}

/// Timeout for reading a request's headers, and for an idle connection. A phone on a bad network sends the headers in
/// one or two packets; a client that trickles them only ties up a connection.
pub const HEADER_READ_TIMEOUT: Duration = Duration::from_secs(10);

async fn serve_until_stopped(
    listener: std::net::TcpListener,
    front: CacheLayer,
    patience: Duration,
    mut stop: StopSignal,
) -> Result<()> {
    let handle = axum_server::Handle::new();
    let mut server = axum_server::from_tcp(listener)?.handle(handle.clone());
    // Serve HTTP/1 only and leave HTTP/2 to the reverse proxy, which terminates TLS. HTTP/2 here would bypass the
    // limits set for HTTP/1.
    *server.http_builder() = Builder::new(TokioExecutor::new()).http1_only();
    server.http_builder().http1().timer(TokioTimer::new()).header_read_timeout(HEADER_READ_TIMEOUT);
    let served = server.serve(tower::service_fn(move |peer: SocketAddr| {
        std::future::ready(Ok::<_, Infallible>(front.clone_for_connection(peer)))
    }));
    let mut server = tokio::spawn(served);
    tokio::select! {
        ended = &mut server => return Ok(ended??),
        () = stop.wait() => {}
    }
    tracing::info!("told to stop: requests that have begun may end");
    handle.graceful_shutdown(Some(patience));
    tokio::select! {
        ended = server => Ok(ended??),
        // A second signal skips the graceful wait.
        () = stop.wait() => Ok(()),
    }
}

/// Listens for SIGTERM and SIGINT from the moment it is created.
#[cfg(unix)]
struct StopSignal {
    term: tokio::signal::unix::Signal,
    int: tokio::signal::unix::Signal,
}

#[cfg(unix)]
impl StopSignal {
    /// Installs the signal handlers. Must be called inside the Tokio runtime.
    fn listen() -> Result<Self> {
        use tokio::signal::unix::{SignalKind, signal};
        Ok(Self { term: signal(SignalKind::terminate())?, int: signal(SignalKind::interrupt())? })
    }
    async fn wait(&mut self) {
        tokio::select! {
            _ = self.term.recv() => {}
            _ = self.int.recv() => {}
        }
    }
}

/// Listens for Ctrl-C.
#[cfg(not(unix))]
struct StopSignal;

#[cfg(not(unix))]
impl StopSignal {
    fn listen() -> Result<Self> {
        Ok(Self)
    }
    async fn wait(&mut self) {
        let _ = tokio::signal::ctrl_c().await;
    }
}
