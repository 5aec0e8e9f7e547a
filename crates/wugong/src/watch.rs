//! Watches for the faults that stop everything: a server that can save nothing, and a server that has stopped.

use crate::alarm::Alarm;
use crate::copies::CopyRun;
use crate::write_probe::WriteProbe;
use anyhow::anyhow;
use app::App;
use installation::settings::Settings;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, UNIX_EPOCH};
use tokio::task::spawn_blocking;

const PROBE_INTERVAL: Duration = Duration::from_secs(15);
const CONTACTS_INTERVAL: Duration = Duration::from_secs(60);
/// It holds the address of the last server of this data folder, and was written at that server's start.
const SERVER_FILE_NAME: &str = "last-server";
/// The supervisor restarts a server after two seconds.
const RESTART_PATIENCE: Duration = Duration::from_secs(2);

pub(crate) async fn watch_writes(settings: Settings, app: App, alarm: Arc<Alarm>) {
    let watch = &app.metrics().machine_watch;
    let write_probe = Arc::new(WriteProbe::new(settings, app.clone()));
    let mut unanswered = None;

    loop {
        // A probe that hangs is awaited again, so that threads do not pile up.
        let write_probe = Arc::clone(&write_probe);
        let mut probe = unanswered.take().unwrap_or_else(|| spawn_blocking(move || write_probe.run()));
        let outcome = match tokio::time::timeout(PROBE_INTERVAL, &mut probe).await {
            Ok(ended) => ended.unwrap_or_else(|panic| Err(panic.into())),
            Err(_) => {
                unanswered = Some(probe);
                Err(anyhow!("a write gets no answer"))
            }
        };

        let met_full_disk = watch.met_full_disk.load(Ordering::Relaxed);
        let is_failing = met_full_disk || outcome.is_err();
        let was_failing = watch.is_unwritable.swap(is_failing, Ordering::Relaxed);
        watch.met_full_disk.store(false, Ordering::Relaxed);

        // One failed probe can be a database that restarts.
        if met_full_disk || (was_failing && is_failing) || watch.are_forms_failing(app.now()) {
            let cause = outcome.err().unwrap_or_else(|| anyhow!("forms fail; the log names their errors above"));
            tracing::error!("nothing can be saved: {cause:#}");
            let alarm = Arc::clone(&alarm);
            let now = app.now();
            let _ = spawn_blocking(move || alarm.raise_for_every_county(now)).await;
        }

        tokio::time::sleep(PROBE_INTERVAL).await;
    }
}

/// It has a task of its own, because a database that hangs must not hold up the alarm.
pub(crate) async fn follow_contacts(app: App, alarm: Arc<Alarm>) {
    loop {
        let app = app.clone();
        let alarm = Arc::clone(&alarm);
        let _ = spawn_blocking(move || alarm.refresh_contacts(app.db(), app.now())).await;

        tokio::time::sleep(CONTACTS_INTERVAL).await;
    }
}

/// Keeps the age of the newest copy current for the operator's page and the metrics.
pub(crate) fn note_newest_copy(app: &App) {
    let mirrored_at = CopyRun::read(&app.setup().data).and_then(|run| run.mirrored_at);
    app.metrics().machine_watch.mirrored_at.store(mirrored_at.unwrap_or_default(), Ordering::Relaxed);
}

pub(crate) fn note_server_start(settings: &Settings, address: SocketAddr) {
    let path = settings.data.join(SERVER_FILE_NAME);
    if let Err(error) = app::record::witness::replace_private_file(&path, address.to_string().as_bytes()) {
        tracing::warn!(%error, "the timer may not notice when this server stops");
    }
}

/// In milliseconds.
pub(crate) fn find_server_start(settings: &Settings) -> Option<i64> {
    let written = settings.data.join(SERVER_FILE_NAME).metadata().ok()?.modified().ok()?;
    i64::try_from(written.duration_since(UNIX_EPOCH).ok()?.as_millis()).ok()
}

/// The address of this data folder's server, if it no longer answers. A machine that only makes backups has none.
pub(crate) fn find_stopped_server(settings: &Settings) -> Option<SocketAddr> {
    let client = installation::http_client::build_client_without_proxy(Duration::from_secs(10));
    let find_silent = || {
        let address: SocketAddr = std::fs::read_to_string(settings.data.join(SERVER_FILE_NAME)).ok()?.parse().ok()?;
        client.get(format!("http://{address}/healthz")).call().is_err().then_some(address)
    };

    for _ in 0..2 {
        find_silent()?;
        std::thread::sleep(RESTART_PATIENCE);
    }
    find_silent()
}
