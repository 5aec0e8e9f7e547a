//! Parses a PostgreSQL URL, connects to it, and checks that the server suits this program.

use super::session::DriverResult;
use super::{commit, limits};
use crate::{Error, Result};
use percent_encoding::percent_decode_str;
use postgres::config::{Host, SslMode, TargetSessionAttrs};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_postgres::{AsyncMessage, Client, Connection};
use tokio_postgres_rustls::MakeRustlsConnect;

/// The parsed connection settings of a PostgreSQL URL.
#[derive(Clone)]
pub(crate) struct PostgresAddress {
    pub(super) config: tokio_postgres::Config,
    pub(super) tls: Option<MakeRustlsConnect>,
}

impl PostgresAddress {
    /// Every host that the driver may connect to over the network.
    pub(crate) fn hosts(&self) -> Vec<String> {
        let named = self.config.get_hosts().iter().filter_map(|host| match host {
            postgres::config::Host::Tcp(name) => Some(name.clone()),
            #[cfg(unix)]
            postgres::config::Host::Unix(_) => None,
        });
        named.chain(self.config.get_hostaddrs().iter().map(ToString::to_string)).collect()
    }

    /// Parses a `postgres://` URL. `sslmode` and `sslrootcert` are handled here, because the driver supports neither
    /// the verifying modes nor a root certificate file.
    pub(crate) fn parse(url: &str) -> Result<Self> {
        let (base, query) = url.split_once('?').unwrap_or((url, ""));
        let (mut mode, mut root, mut rest) = ("disable", None, Vec::new());
        for pair in query.split('&').filter(|pair| !pair.is_empty()) {
            match pair.split_once('=') {
                Some(("sslmode", value)) => mode = value,
                Some(("sslrootcert", value)) => root = Some(percent_decode_str(value).decode_utf8_lossy().into_owned()),
                _ => rest.push(pair),
            }
        }
        let bare = if rest.is_empty() { base.to_owned() } else { format!("{base}?{}", rest.join("&")) };
        let mut config: tokio_postgres::Config = bare.parse().map_err(|e| Error::from_postgres(&e))?;
        apply_connection_settings(&mut config);
        let tls = match mode {
            "disable" => {
                if config.get_hosts().iter().any(is_remote_host) {
                    tracing::warn!("the way to the database is not encrypted; add sslmode=verify-full to its address");
                }
                config.ssl_mode(SslMode::Disable);
                None
            }
            "require" | "verify-full" => {
                config.ssl_mode(SslMode::Require);
                Some(build_tls_connector(root.as_deref())?)
            }
            other => {
                return Err(address_error(&format!(
                    "sslmode={other} is not known here: disable, require or verify-full"
                )));
            }
        };
        Ok(Self { config, tls })
    }

    pub(crate) fn connect(&self) -> Result<postgres::Client> {
        let mut config = postgres::Config::from(self.config.clone());
        config.notice_callback(commit::record_notice);
        let connected = match &self.tls {
            None => config.connect(postgres::NoTls),
            Some(tls) => config.connect(tls.clone()),
        };
        let mut client = connected.map_err(|e| Error::from_postgres(&e))?;
        client.batch_execute(limits::SESSION_SETTINGS_SQL).map_err(|e| Error::from_postgres(&e))?;
        if let Err(error) = client.batch_execute(limits::CLIENT_CONNECTION_CHECK_SQL) {
            tracing::debug!(%error, "the database cannot watch its clients during a statement");
        }
        Ok(client)
    }

    /// Like `connect`. The current runtime drives the connection.
    pub(super) async fn connect_async(&self) -> DriverResult<Client> {
        let client = match &self.tls {
            None => spawn_connection(self.config.connect(postgres::NoTls).await?),
            Some(tls) => spawn_connection(self.config.connect(tls.clone()).await?),
        };
        client.batch_execute(limits::SESSION_SETTINGS_SQL).await?;
        let _ = client.batch_execute(limits::CLIENT_CONNECTION_CHECK_SQL).await;
        Ok(client)
    }
}

fn spawn_connection<T>((client, mut connection): (Client, Connection<tokio_postgres::Socket, T>)) -> Client
where
    T: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    tokio::spawn(async move {
        while let Some(Ok(message)) = std::future::poll_fn(|cx| connection.poll_message(cx)).await {
            if let AsyncMessage::Notice(notice) = message {
                commit::record_notice(notice);
            }
        }
    });
    client
}

pub(super) fn apply_connection_settings(config: &mut tokio_postgres::Config) {
    config
        .connect_timeout(Duration::from_secs(5))
        // Detect a silently vanished server in seconds, not after the system's default of a quarter of an hour.
        .tcp_user_timeout(Duration::from_secs(10))
        .keepalives_idle(Duration::from_secs(5))
        .keepalives_interval(Duration::from_secs(2))
        .keepalives_retries(3)
        // Of several hosts, use the one that accepts writes; a standby is of no use.
        .target_session_attrs(TargetSessionAttrs::ReadWrite)
        // Include the version: a migration takes the bare name `wugong` to mean that the old release (commit
        // 673d950) is connected.
        .application_name(concat!("wugong ", env!("CARGO_PKG_VERSION")));
}

/// Refuses a pooler in transaction mode, which breaks session locks, `LISTEN` and prepared statements. There, two
/// clients meet the same server process, or one client meets two.
pub(super) fn check_own_session(client: &mut postgres::Client, address: &PostgresAddress) -> Result<()> {
    let find_process = |client: &mut postgres::Client| {
        let answer = client.simple_query("SELECT pg_backend_pid() || ' ' || pg_postmaster_start_time()").ok()?;
        answer.iter().find_map(|part| {
            if let postgres::SimpleQueryMessage::Row(row) = part { row.get(0).map(str::to_owned) } else { None }
        })
    };
    let Ok(mut other) = address.connect() else { return Ok(()) };
    match [find_process(client), find_process(&mut other), find_process(client), find_process(client)] {
        [Some(own), Some(its), Some(second), Some(third)] if own == its || own != second || own != third => {
            Err(address_error(
                "the database lies behind a pooler in transaction mode; connect directly, or set PgBouncer's pool_mode to session",
            ))
        }
        _ => Ok(()),
    }
}

/// Checks the server's version, and that the database compares text byte by byte, as SQLite does. Pagination uses text
/// cursors, so both engines must sort alike, and a system collation can change under an index when the system is
/// updated.
pub(super) fn check_server_compatibility(client: &mut postgres::Client) -> Result<()> {
    // Check the version first and separately: an older server cannot run the next query.
    let version: i64 = client
        .query_one("SELECT current_setting('server_version_num')::BIGINT", &[])
        .and_then(|row| row.try_get(0))
        .map_err(|e| Error::from_postgres(&e))?;
    if version < 150_000 {
        return Err(address_error(&format!("PostgreSQL 15 or newer is needed, this is {}", version / 10_000)));
    }
    let row = client
        .query_one(
            "SELECT pg_encoding_to_char(encoding)::TEXT, datlocprovider::TEXT, datcollate::TEXT, datname::TEXT
             FROM pg_database WHERE datname = current_database()",
            &[],
        )
        .map_err(|e| Error::from_postgres(&e))?;
    let text = |at: usize| row.try_get::<_, String>(at).map_err(|e| Error::from_postgres(&e));
    let (encoding, provider, collation, name) = (text(0)?, text(1)?, text(2)?, text(3)?);
    let bytewise = match provider.as_str() {
        "c" => matches!(collation.as_str(), "C" | "POSIX" | "C.UTF-8" | "C.utf8"),
        // `b` is the built-in collation provider of PostgreSQL 17; all its collations compare byte by byte.
        "b" => true,
        _ => false,
    };
    if encoding != "UTF8" || !bytewise {
        return Err(address_error(&format!(
            "the database {name} is {encoding} and sorts by {collation}. Make it anew: CREATE DATABASE {name} \
             TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C.UTF-8'"
        )));
    }
    Ok(())
}

fn is_remote_host(host: &Host) -> bool {
    match host {
        Host::Tcp(name) => {
            name != "localhost" && !name.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback())
        }
        Host::Unix(_) => false,
    }
}

/// Builds a TLS connector that verifies the server's certificate against the given root file, or else against the
/// public roots.
fn build_tls_connector(root: Option<&str>) -> Result<MakeRustlsConnect> {
    use rustls::pki_types::pem::PemObject;
    let mut roots = rustls::RootCertStore::empty();
    match root {
        None => roots.extend(webpki_roots::TLS_SERVER_ROOTS.iter().cloned()),
        Some(file) => {
            let unreadable = |e: &dyn std::fmt::Display| address_error(&format!("sslrootcert {file}: {e}"));
            let found =
                rustls::pki_types::CertificateDer::pem_file_iter(Path::new(file)).map_err(|e| unreadable(&e))?;
            for certificate in found {
                roots.add(certificate.map_err(|e| unreadable(&e))?).map_err(|e| unreadable(&e))?;
            }
            if roots.is_empty() {
                return Err(unreadable(&"no certificate stands in it"));
            }
        }
    }
    // Choose the crypto provider explicitly, because a process-wide default would be a hidden setting.
    #[expect(deprecated, reason = "post-quantum key exchange would need a second library of cryptography")]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let config = rustls::ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(|e| address_error(&e.to_string()))?
        .with_root_certificates(roots)
        .with_no_client_auth();
    Ok(MakeRustlsConnect::new(config))
}

fn address_error(message: &str) -> Error {
    Error::Engine { code: "address".to_owned(), message: format!("the database's address: {message}") }
}
