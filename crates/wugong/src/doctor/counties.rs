//! Checks that each county is reachable at its address, and that its own gateway can take messages.

use super::{DoctorFindings, NETWORK_TIMEOUT};
use crate::county::{address, setting};
use crate::health::text;
use crate::region;
use civic::health::Check;
use installation::http_client;
use installation::sentence;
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
        f.county = Some(county.id);
        let (name, mut named) = (&county.name, false);
        let todo = format!("wugong county address ADDRESS --county {}", county.division_code);
        match county.host.as_deref() {
            None if counties.len() == 1 => {}
            None => f.add_error(Check::Address, text!("health-no-address", name), &todo),
            Some(host) if address::parse_host(host).is_err() => {
                f.add_error(Check::Address, text!("health-bad-host", name, host), &todo);
            }
            Some(host) => {
                let other = *first.entry(host.to_ascii_lowercase()).or_insert(county);
                named = other.id == county.id;
                if !named {
                    f.add_error(Check::Address, text!("health-host-taken", name, host, other = other.name), &todo);
                }
            }
        }
        let gateway = db.read_blocking(county.id, county_setting::find_sms_gateway).unwrap_or_else(|error| {
            f.add_error(Check::County, format!("{name}: {error}"), &text!("health-see-database"));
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
                    let mut found = DoctorFindings { county: Some(county.id), ..DoctorFindings::default() };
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
                f.list.extend(thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)).list);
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
            NodeAccess::Direct => f.add_ok(Check::Node, text!("health-node-holds", name, held)),
            NodeAccess::ThroughCoordinator => {
                f.add_warning(Check::Node, text!("health-node-indirect", name, held), &text!("health-connect-node"))
            }
            NodeAccess::Away => {
                f.add_error(Check::Node, text!("health-node-away", name, held), &text!("health-start-node"))
            }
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
                    return f.add_ok(Check::Address, text!("health-address-answers", name, address));
                }
                sentence!("command-other-site")
            }
            Ok(response) => sentence!("command-http-status", status = response.status().as_u16()),
            Err(error) => sentence::Sentence::of_error(&error),
        };
    let todo = text!("health-try-phone");
    f.add_warning(Check::Address, text!("health-address-fails", name, address, problem), &todo);
}

fn check_gateway(f: &mut DoctorFindings, settings: &Settings, db: &Db, county: &County, own: &SmsGateway) {
    let name = &county.name;
    let again = format!("wugong county gateway URL --secret-from FILE --county {}", county.division_code);
    let key = crate::custody::load_county_key(settings, db, county.id).ok();
    let secret = key.and_then(|key| StoredSecretCipher::GATEWAY_SECRET.decrypt(&key, &own.url, &own.sealed_secret));
    match secret.as_deref() {
        None => f.add_error(Check::Messages, text!("health-own-secret-unreadable", name), &again),
        Some("") => f.add_warning(Check::Messages, text!("health-own-secret-empty", name), &again),
        Some(_) => {}
    }
    let Some((host, port)) = setting::parse_host_and_port(&own.url) else {
        return f.add_error(Check::Messages, text!("health-own-gateway-unreadable", name), &again);
    };
    if !region::is_approved_host(settings, &host) {
        let found = text!("health-own-gateway-unlisted", name, host);
        let todo = text!("health-locate-host");
        match settings.data_region {
            Some(_) => f.add_error(Check::DataRegion, found, &todo),
            None => f.add_warning(Check::DataRegion, found, &todo),
        }
    }
    match super::connections::try_gateway(&own.url) {
        Ok(()) => f.add_ok(Check::Messages, text!("health-own-gateway-answers", name, host, port)),
        Err(error) => {
            let todo = text!("health-ask-own-gateway");
            f.add_error(Check::Messages, format!("{name}: {host}:{port}: {error}"), &todo);
        }
    }
}
