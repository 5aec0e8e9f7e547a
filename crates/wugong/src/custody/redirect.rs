//! `wugong county redirect`: where the links of a county lead after its move, also once its rows are deleted.

use super::{change, changes, lock};
use crate::cli::say;
use crate::settings::Settings;
use crate::{Failure, installation, serve};
use anyhow::anyhow;
use axum::http::Uri;
use store::Db;
use store::custody::{Custody, State};

/// Scheme, host and port of an address that has nothing else, and the host alone.
fn origin(address: &str) -> Option<(String, String)> {
    let address = address.trim().trim_end_matches('/').to_ascii_lowercase();
    let uri: Uri = address.parse().ok()?;
    let scheme = uri.scheme_str().filter(|scheme| ["https", "http"].contains(scheme))?;
    let host = uri.host().filter(|host| !host.is_empty())?;
    let port = uri.port_u16().map(|port| format!(":{port}")).unwrap_or_default();
    (address == format!("{scheme}://{host}{port}")).then(|| (address.clone(), host.to_owned()))
}

/// Host and port of an address, in one spelling. A proxy leads both usual ports to the same server.
fn place(address: &str) -> Option<(String, Option<u16>)> {
    let uri: Uri = address.to_ascii_lowercase().parse().ok()?;
    let host = match uri.host()?.trim_end_matches('.') {
        "localhost" | "0.0.0.0" | "[::]" | "[::1]" => "127.0.0.1",
        host => host,
    };
    Some((host.to_owned(), uri.port_u16().filter(|port| ![80, 443].contains(port))))
}

/// The name of a forgotten county in commands: its host name, or else its id.
pub(super) fn label(custody: &Custody) -> String {
    custody.host.clone().unwrap_or_else(|| custody.county.to_string())
}

/// The custody of the forgotten county that is meant, when no county with rows is. `unfound` says why none is.
fn forgotten(db: &Db, named: Option<&str>, unfound: anyhow::Error) -> Result<Custody, Failure> {
    let here = db.shared_now(false, store::people::county::ids)?;
    let mut all = db.shared_now(false, store::custody::all)?;
    all.retain(|one| one.state == State::Moved && !here.contains(&one.county));
    if all.is_empty() {
        return Err(unfound.into());
    }
    let meant = |one: &&Custody| {
        named.map_or(here.is_empty(), |word| word.eq_ignore_ascii_case(&label(one)) || word == one.county.to_string())
    };
    let mut found = all.iter().filter(meant);
    if let (Some(one), None) = (found.next(), found.next()) {
        return Ok(one.clone());
    }
    let list: Vec<String> = all.iter().map(|one| format!("{} ({})", label(one), one.county)).collect();
    let first = if here.is_empty() { String::new() } else { format!("{unfound}. ") };
    Err(Failure::usage(anyhow!(
        "{first}A forgotten county has no code; give --county its host name or id: {}",
        list.join(", ")
    )))
}

/// Sets or corrects the address.
pub(super) fn run(settings: &Settings, named: Option<&str>, address: &str) -> Result<(), Failure> {
    let db = serve::ready(settings, false)?.unfenced();
    let (id, name, own) = match installation::county(&db, named) {
        Ok(county) => (county.id, county.name, county.host),
        Err(unfound) => {
            let custody = forgotten(&db, named, unfound)?;
            (custody.county, label(&custody), custody.host)
        }
    };
    let _lock = lock(settings, id)?;
    let (address, host) = origin(address).ok_or_else(|| {
        Failure::usage(anyhow!("`{address}` is no address of a site; write it as https://wugong.example.cn"))
    })?;
    let before = db.read_now(id, store::custody::get)?;
    if before.state != State::Moved {
        return Err(Failure::usage(anyhow!("{name} has not moved out; run `wugong county move-out` first")));
    }
    let listen = format!("http://{}", settings.listen);
    if own.is_some_and(|own| own.eq_ignore_ascii_case(&host))
        || settings.base_url.iter().chain([&listen]).any(|here| place(here) == place(&address))
    {
        return Err(Failure::usage(anyhow!(
            "{address} is an address of this installation, so the link would lead to itself. To keep the name, point it at the new \
             servers, and redirect to another name of theirs"
        )));
    }
    let said = format!("Every link of {name} now leads to {address}.\n");
    let redirected = move |old: Custody| Custody { address: Some(address.clone()), ..old };
    if db.shared_now(false, store::people::county::ids)?.contains(&id) {
        let stopped = changes::stopped(settings, &before)?;
        change(&db, id, redirected)?;
        changes::note_left(settings, &db, id, stopped)?;
    } else {
        // A whole restore repeats only the last line, so this one must say again that the rows are gone.
        changes::note_forgotten(settings, redirected(before))?;
        change(&db, id, redirected)?;
    }
    say(&said)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_a_site_and_nothing_else() {
        assert_eq!(
            origin(" https://New.example.cn/ "),
            Some(("https://new.example.cn".into(), "new.example.cn".into()))
        );
        assert_eq!(origin("http://127.0.0.1:8081").unwrap().0, "http://127.0.0.1:8081");
        for bad in [
            "",
            "new.example.cn",
            "ftp://a.cn",
            "https://a.cn/x",
            "https://a.cn?x",
            "https://u@a.cn",
            "https://a.cn:x",
            "https://a b",
        ] {
            assert_eq!(origin(bad), None, "{bad}");
        }
    }
}
