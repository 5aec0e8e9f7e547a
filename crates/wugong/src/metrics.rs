//! Prometheus metrics in text format, on a separate listener. There are few families and no personal data: routes
//! appear as templates. Format: <https://prometheus.io/docs/instrumenting/exposition_formats/>.

mod county;

use anyhow::{Context, Result};
use app::App;
use app::metrics::{LATENCY_BUCKET_BOUNDS_MS, RouteMetrics};
use axum::extract::State;
use axum::http::header;
use axum::response::IntoResponse;
use installation::machine;
use std::fmt::Write as _;
use std::net::SocketAddr;

/// Serves `/metrics` at `address` on the current runtime. Returns the bound address.
pub async fn serve_metrics(address: SocketAddr, app: App) -> Result<SocketAddr> {
    let listener = tokio::net::TcpListener::bind(address)
        .await
        .with_context(|| format!("nobody can listen on {address} for metrics; is another server there?"))?;
    let address = listener.local_addr()?;
    let began = installation::now().millis() / 1000;
    let router = axum::Router::new()
        .route(
            "/metrics",
            axum::routing::get(async move |State(app): State<App>| {
                let text = render_metrics(&app, began).await;
                ([(header::CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8")], text).into_response()
            }),
        )
        .with_state(app);
    tokio::spawn(async move {
        if let Err(error) = axum::serve(listener, router).await {
            tracing::error!(%error, "metrics are served no more");
        }
    });
    tracing::info!(%address, "metrics");
    Ok(address)
}

/// Renders one scrape. `began` is the process's start time in Unix seconds.
pub async fn render_metrics(app: &App, began: i64) -> String {
    let mut out = String::new();
    let mut family = |name: &str, kind: &str, help: &str, lines: &[(String, String)]| {
        let _ = writeln!(out, "# HELP {name} {help}\n# TYPE {name} {kind}");
        for (labels, value) in lines {
            let _ = writeln!(out, "{name}{labels} {value}");
        }
    };
    let one = |value: String| vec![(String::new(), value)];
    let engine = installation::engine_name(app.db().engine());
    let build = format!("{{version=\"{}\",engine=\"{engine}\"}}", env!("CARGO_PKG_VERSION"));
    family("wugong_build_info", "gauge", "Version and engine.", &[(build, "1".to_owned())]);
    let routes = app.metrics().routes();
    family("wugong_requests_total", "counter", "Answers by route and status.", &build_status_series(&routes));
    family("wugong_request_seconds", "histogram", "How long answers took.", &[]);
    write_latency_histogram(&mut out, &routes);
    let mut family = |name: &str, kind: &str, help: &str, lines: &[(String, String)]| {
        let _ = writeln!(out, "# HELP {name} {help}\n# TYPE {name} {kind}");
        for (labels, value) in lines {
            let _ = writeln!(out, "{name}{labels} {value}");
        }
    };
    let (kept, fresh) = app.metrics().cache_hits_and_misses();
    let pages = [("{from=\"kept\"}", kept), ("{from=\"fresh\"}", fresh)].map(|(l, n)| (l.to_owned(), n.to_string()));
    family("wugong_pages_total", "counter", "Public pages given out as kept, and made anew.", &pages);
    let (reads, writes) = app.db().queue_lengths();
    let waiting = [("{of=\"read\"}", reads), ("{of=\"write\"}", writes)].map(|(l, n)| (l.to_owned(), n.to_string()));
    family("wugong_database_waiting", "gauge", "Units of work that wait for a connection.", &waiting);
    family("wugong_statements_total", "counter", "Statements run.", &one(app.db().statement_count().to_string()));
    family(
        "wugong_round_trips_total",
        "counter",
        "Waits for an answer of PostgreSQL.",
        &one(app.db().round_trip_count().to_string()),
    );
    family("wugong_commits_total", "counter", "Commits of writes.", &one(app.db().commit_count().to_string()));
    let is_up = |node: store::ClusterNode| {
        (format!("{{node=\"{}\"}}", node.name), u8::from(node.access != store::NodeAccess::Away).to_string())
    };
    let nodes: Vec<_> = app.db().list_cluster_nodes().into_iter().map(is_up).collect();
    if !nodes.is_empty() {
        family("wugong_database_node_up", "gauge", "Whether a Citus worker answers.", &nodes);
    }
    let now = app.now();
    let asked = app.db().read_shared_tables(move |tx| store::metrics::load_county_metrics(tx, now)).await;
    match &asked {
        Ok(counties) => {
            family("wugong_database_up", "gauge", "Whether the database answers.", &one("1".to_owned()));
            let waiting: i64 = counties.values().map(|of| of.jobs.waiting).sum();
            let failed: i64 = counties.values().map(|of| of.jobs.failed).sum();
            let jobs = [("{state=\"waiting\"}", waiting), ("{state=\"failed\"}", failed)];
            let jobs = jobs.map(|(labels, n)| (labels.to_owned(), n.to_string()));
            family("wugong_jobs", "gauge", "Jobs that wait and jobs that were given up.", &jobs);
            // Report the oldest of the counties' last backups; no value while any county has none.
            let backup = counties.values().map(|of| of.backup).min().flatten();
            let backup = backup.map(|at| one((at.millis() / 1000).to_string())).unwrap_or_default();
            family("wugong_backup_timestamp_seconds", "gauge", "When the last backup was made.", &backup);
        }
        Err(_) => family("wugong_database_up", "gauge", "Whether the database answers.", &one("0".to_owned())),
    }
    let free = machine::read_disk_space(&app.setup().data).map(|room| one(room.free.to_string())).unwrap_or_default();
    family("wugong_disk_free_bytes", "gauge", "Room left on the disk of the folder of data.", &free);
    let mirrored = app.metrics().machine_watch.find_mirrored_time();
    let mirrored = mirrored.map(|at| one((at.millis() / 1000).to_string())).unwrap_or_default();
    family("wugong_copy_timestamp_seconds", "gauge", "The time of the newest state that the mirror holds.", &mirrored);
    let memory = machine::own_resident_memory().map(|bytes| one(bytes.to_string())).unwrap_or_default();
    family("process_resident_memory_bytes", "gauge", "Memory that the process holds.", &memory);
    family("process_start_time_seconds", "gauge", "When the process began.", &one(began.to_string()));
    if let Ok(counties) = &asked {
        county::write_county_metrics(&mut out, counties, &app.metrics().status_counts_by_county(), now);
    }
    out
}

fn format_route_labels(of: &RouteMetrics) -> String {
    format!("method=\"{}\",route=\"{}\"", of.method, of.route.replace('\\', "\\\\").replace('"', "\\\""))
}

fn build_status_series(routes: &[RouteMetrics]) -> Vec<(String, String)> {
    let mut lines = Vec::new();
    for of in routes {
        for (digit, n) in (1..).zip(of.classes).filter(|(_, n)| *n > 0) {
            lines.push((format!("{{{},status=\"{digit}xx\"}}", format_route_labels(of)), n.to_string()));
        }
    }
    lines
}

fn write_latency_histogram(out: &mut String, routes: &[RouteMetrics]) {
    for of in routes {
        let (labels, mut so_far) = (format_route_labels(of), 0);
        let bounds = LATENCY_BUCKET_BOUNDS_MS
            .iter()
            .map(|ms| format!("{}.{:03}", ms / 1000, ms % 1000))
            .chain(["+Inf".to_owned()]);
        for (bound, n) in bounds.zip(of.times) {
            so_far += n;
            let _ = writeln!(out, "wugong_request_seconds_bucket{{{labels},le=\"{bound}\"}} {so_far}");
        }
        let seconds = format!("{}.{:06}", of.micros / 1_000_000, of.micros % 1_000_000);
        let _ = writeln!(out, "wugong_request_seconds_sum{{{labels}}} {seconds}");
        let _ = writeln!(out, "wugong_request_seconds_count{{{labels}}} {so_far}");
    }
}
