//! Support for a database URL with several hosts: a primary and its standbys.

use super::PostgresAddress;
use postgres::config::Host;

/// What a pooled connection knows about its server.
#[derive(Default)]
pub(super) struct ServerStatus {
    /// The pool's failover count at the time this connection was opened.
    pub moves: u64,
    /// Whether the server had a synchronous standby when the write lock was taken.
    pub mirrored: bool,
    /// Whether the server has just refused the write lock because it is read-only.
    pub read_only: bool,
}

impl PostgresAddress {
    /// The driver cannot remove a host from its settings, so this builds them anew.
    fn copy_settings_without_hosts(&self) -> tokio_postgres::Config {
        let (all, mut config) = (&self.config, tokio_postgres::Config::new());
        config
            .ssl_mode(all.get_ssl_mode())
            .ssl_negotiation(all.get_ssl_negotiation())
            .channel_binding(all.get_channel_binding());
        if let Some(user) = all.get_user() {
            config.user(user);
        }
        if let Some(password) = all.get_password() {
            config.password(password);
        }
        if let Some(name) = all.get_dbname() {
            config.dbname(name);
        }
        if let Some(options) = all.get_options() {
            config.options(options);
        }
        if let Some(patience) = all.get_connect_timeout() {
            config.connect_timeout(*patience);
        }
        config
    }

    /// The same account, database and encryption on a Citus worker; this address itself for `None`.
    pub(crate) fn with_node(&self, node: Option<&super::cluster::NodeAddress>) -> Self {
        let Some((host, port)) = node else { return self.clone() };
        let mut config = self.copy_settings_without_hosts();
        super::address::apply_connection_settings(config.host(host).port(u16::try_from(*port).unwrap_or_default()));
        Self { config, tls: self.tls.clone() }
    }

    /// Returns one address per host, with its `host:port`; each also accepts a read-only server. This is needed because
    /// the driver reports only why the last host failed.
    pub(crate) fn split_by_host(&self) -> Vec<(String, Self)> {
        let all = &self.config;
        let (hosts, numbers, ports) = (all.get_hosts(), all.get_hostaddrs(), all.get_ports());
        let single = |at: usize| {
            let mut config = self.copy_settings_without_hosts();
            let port = ports.get(at).or(ports.first()).copied().unwrap_or(5432);
            config.port(port);
            if let Some(number) = numbers.get(at) {
                config.hostaddr(*number);
            }
            let name = match hosts.get(at) {
                Some(Host::Tcp(name)) => {
                    config.host(name);
                    name.clone()
                }
                #[cfg(unix)]
                Some(Host::Unix(folder)) => {
                    config.host_path(folder);
                    folder.display().to_string()
                }
                None => numbers.get(at).map(ToString::to_string).unwrap_or_default(),
            };
            (format!("{name}:{port}"), Self { config, tls: self.tls.clone() })
        };
        (0..hosts.len().max(numbers.len())).map(single).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use postgres::config::{SslMode, TargetSessionAttrs};

    /// Nothing connects here.
    #[test]
    fn each_host_keeps_the_account_and_the_encryption_of_the_whole_address() {
        let url =
            "postgres://w:hush@one.invalid:6432,two.invalid/name?sslmode=verify-full&target_session_attrs=read-write";
        let each = PostgresAddress::parse(url).unwrap().split_by_host();
        let names: Vec<&str> = each.iter().map(|(name, _)| name.as_str()).collect();
        assert_eq!(names, ["one.invalid:6432", "two.invalid:5432"]);
        for (_, PostgresAddress { config, tls }) in &each {
            assert_eq!((config.get_user(), config.get_dbname()), (Some("w"), Some("name")));
            assert_eq!(config.get_password(), Some(b"hush".as_slice()));
            assert_eq!((config.get_hosts().len(), config.get_ssl_mode(), tls.is_some()), (1, SslMode::Require, true));
            assert_eq!(config.get_target_session_attrs(), TargetSessionAttrs::Any);
        }
    }
}
