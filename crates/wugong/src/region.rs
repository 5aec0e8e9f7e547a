//! Where data may lie (limit E15; Personal Information Protection Law art. 36).
//!
//! A program cannot measure where a machine stands. This check compares the settings with what the operator stated. It resolves no name and
//! opens no connection.

use crate::doctor::{Finding, Grade};
use crate::installation;
use crate::settings::{Messages, Settings};
use std::net::IpAddr;
use store::Engine;

/// Where the operator says that a machine is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Region {
    /// In mainland China.
    Mainland,
    /// Anywhere else.
    Elsewhere,
}

const UNKNOWN: &str =
    "Not checked: where any machine really is, and where backups, replicas, proxies or the gateway pass data on";

/// The finding of `wugong doctor`. It is never "wrong" for an installation that has not set `data_region`.
pub fn examine(settings: &Settings) -> Finding {
    let unlisted: Vec<String> = receivers(settings)
        .into_iter()
        .map(|(what, host)| (what, host.trim_matches(['[', ']']).to_lowercase()))
        .filter(|(_, host)| !may_receive(settings, host))
        .map(|(what, host)| format!("; the {what} at {host} gets personal data and is not in data_hosts"))
        .collect();
    let stated = "the operator states mainland China";
    let (grade, found, do_this) = match settings.data_region {
        None => {
            (Grade::Look, "nobody has stated where the data lies", "set data_region, and data_hosts for other machines")
        }
        Some(Region::Elsewhere) => (
            Grade::Wrong,
            "the operator states that the data lies outside mainland China",
            "move it: a state body keeps personal data in mainland China",
        ),
        Some(Region::Mainland) if unlisted.is_empty() => (Grade::Good, stated, ""),
        Some(Region::Mainland) => (Grade::Wrong, stated, "find out where that host is, then list it or use another"),
    };
    Finding {
        what: "data region",
        grade,
        found: format!("{found}{}. {UNKNOWN}", unlisted.concat()),
        do_this: do_this.to_owned(),
    }
}

/// Every host to which the settings send personal data.
fn receivers(settings: &Settings) -> Vec<(&'static str, String)> {
    let unreadable = || "an unreadable address".to_owned();
    let mut found = Vec::new();
    if installation::engine_of(settings) == Engine::Postgres {
        let hosts = store::about::hosts(&settings.database).unwrap_or_else(|_| vec![unreadable()]);
        found.extend(hosts.into_iter().map(|host| ("database", host)));
    }
    if let Messages::Gateway { url, .. } = &settings.messages {
        let host = url.parse::<axum::http::Uri>().ok().and_then(|uri| uri.host().map(str::to_owned));
        found.push(("gateway", host.unwrap_or_else(unreadable)));
    }
    found
}

/// Whether a host is this machine, or stands in `data_hosts`. The name is in lower case and has no brackets.
pub(crate) fn may_receive(settings: &Settings, host: &str) -> bool {
    this_machine(host) || settings.data_hosts.iter().any(|listed| listed == host)
}

/// A private address is another machine too: a tunnel can lead anywhere.
fn this_machine(host: &str) -> bool {
    host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}
