//! Checks that each county is reachable at its address, and that its own gateway can take messages.

use super::{DoctorFindings, NETWORK_TIMEOUT};
use crate::county::{address, setting};
use crate::region;
use installation::http_client;
use installation::settings::Settings;
use std::collections::HashMap;
use store::cipher::StoredSecretCipher;
use store::people::county::County;
use store::people::county_setting::{self, SmsGateway};
use store::{Db, NodeAccess};

/// How many counties are checked in parallel. One at a time, a hundred counties behind a closed firewall would take
/// minutes.
const COUNTIES_CHECKED_IN_PARALLEL: usize = 32;

pub(super) fn check_counties(f: &mut DoctorFindings, settings: &Settings, db: &Db) {
    let counties = installation::list_counties(db).unwrap_or_default();
    check_cluster_nodes(f, db, &counties);
    // A server assigns a shared host name to the oldest county that has it.
    let mut first: HashMap<String, &County> = HashMap::new();
    let mut work = Vec::new();
    for county in counties.iter().filter(|county| db.is_county_reachable(county.id)) {
        let (name, mut named) = (&county.name, false);
        let todo = format!("wugong county address ADDRESS --county {}", county.division_code);
        match county.host.as_deref() {
            None if counties.len() == 1 => {}
            None => f.add_error("address", format!("{name} cannot be reached: it has no address"), &todo),
            Some(host) if address::parse_host(host).is_err() => {
                f.add_error("address", format!("{name} cannot be reached: `{host}` is no host name"), &todo);
            }
            Some(host) => {
                let other = *first.entry(host.to_ascii_lowercase()).or_insert(county);
                named = other.id == county.id;
                if !named {
                    f.add_error(
                        "address",
                        format!("{name} cannot be reached: {} answers at {host}", other.name),
                        &todo,
                    );
                }
            }
        }
        let gateway = db.read_blocking(county.id, county_setting::find_sms_gateway).unwrap_or_else(|error| {
            f.add_error("county", format!("{name}: {error}"), "see what the database says");
            None
        });
        if named || gateway.is_some() {
            work.push((county, named, gateway));
        }
    }
    for some in work.chunks(COUNTIES_CHECKED_IN_PARALLEL) {
        std::thread::scope(|scope| {
            let mut threads = Vec::new();
            for (county, named, own) in some {
                threads.push(scope.spawn(move || {
                    let mut found = DoctorFindings::default();
                    if *named {
                        check_county_url_reachable(&mut found, settings, county);
                    }
                    if let Some(own) = own {
                        check_gateway(&mut found, settings, db, county, own);
                    }
                    found
                }));
            }
            for thread in threads {
                f.0.extend(thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)).0);
            }
        });
    }
}

fn check_cluster_nodes(f: &mut DoctorFindings, db: &Db, counties: &[County]) {
    for node in db.list_cluster_nodes() {
        let own: Vec<String> = counties
            .iter()
            .filter(|one| node.counties.contains(&one.id))
            .map(|one| format!("{} {}", one.division_code, one.name))
            .collect();
        let (name, held) = (node.name, if own.is_empty() { "no county".to_owned() } else { own.join(", ") });
        match node.access {
            NodeAccess::Direct => f.add_ok("node", format!("{name} holds {held}")),
            NodeAccess::ThroughCoordinator => f.add_warning(
                "node",
                format!("{name} is reached only through the coordinator, which is slower; it holds {held}"),
                "let this machine connect to it under that name, with the same user, password and root certificate",
            ),
            NodeAccess::Away => f.add_error(
                "node",
                format!("{name} is away; it holds {held}"),
                "start it or promote its standby (docs/operating/growing.md); its counties were not checked",
            ),
        }
    }
}

/// Requests the county's public URL, which tests DNS, certificate and proxy. Failure is only a warning: many networks
/// do not let a server reach its own public address.
fn check_county_url_reachable(f: &mut DoctorFindings, settings: &Settings, county: &County) {
    let (name, address) = (&county.name, address::build_url_for_host(settings, county.host.as_deref()));
    let problem =
        match http_client::build_client_without_proxy(NETWORK_TIMEOUT).get(format!("{address}/healthz")).call() {
            Ok(mut response) if response.status().is_success() => {
                if response.body_mut().read_to_string().is_ok_and(|body| body.trim() == "ok") {
                    return f.add_ok("address", format!("{name}: {address} answers"));
                }
                "another site answers".to_owned()
            }
            Ok(response) => format!("it answers {}", response.status().as_u16()),
            Err(error) => error.to_string(),
        };
    let todo = "open it on a phone; if that fails too, look at the name's DNS record, the certificate and the proxy";
    f.add_warning("address", format!("{name} cannot be reached from this machine at {address}: {problem}"), todo);
}

fn check_gateway(f: &mut DoctorFindings, settings: &Settings, db: &Db, county: &County, own: &SmsGateway) {
    let name = &county.name;
    let again = format!("wugong county gateway URL --secret-from FILE --county {}", county.division_code);
    let key = crate::custody::load_county_key(settings, db, county.id).ok();
    let secret = key.and_then(|key| StoredSecretCipher::GATEWAY_SECRET.decrypt(&key, &own.url, &own.sealed_secret));
    match secret.as_deref() {
        None => f.add_error("messages", format!("{name}: the secret of its gateway cannot be decrypted"), &again),
        Some("") => f.add_warning("messages", format!("{name}: its gateway has no secret"), &again),
        Some(_) => {}
    }
    let Some((host, port)) = setting::parse_host_and_port(&own.url) else {
        return f.add_error("messages", format!("{name}: the address of its gateway cannot be read"), &again);
    };
    if !region::is_approved_host(settings, &host) {
        let found = format!("{name}: the gateway at {host} gets personal data and is not in data_hosts");
        let todo = "find out where that host is, then list it or use another";
        match settings.data_region {
            Some(_) => f.add_error("data region", found, todo),
            None => f.add_warning("data region", found, todo),
        }
    }
    match super::connections::try_gateway(&own.url) {
        Ok(()) => f.add_ok("messages", format!("{name}: {host}:{port} answers")),
        Err(error) => {
            let todo = "nobody there gets a code: ask the gateway, look at the firewall";
            f.add_error("messages", format!("{name}: {host}:{port}: {error}"), todo);
        }
    }
}
