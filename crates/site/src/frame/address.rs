//! The address of a county. Every link that leaves the site begins with it: on paper, in a QR code, a message, a feed or an archive.

use super::{App, Visit};
use store::Tx;
use store::people::county::{self, County};

/// The address of a county, without a slash at the end: its host name with the scheme and port of `base_url` (decision 0445).
/// A county without a host name has `base_url` itself.
pub fn county_address(base_url: &str, host: Option<&str>) -> String {
    let Some(host) = host else { return base_url.to_owned() };
    let (scheme, usual) = if base_url.starts_with("http://") { ("http", 80) } else { ("https", 443) };
    let port = base_url.rsplit_once(':').and_then(|(_, port)| port.parse::<u16>().ok());
    let port = port.filter(|port| *port != usual).map(|port| format!(":{port}")).unwrap_or_default();
    format!("{scheme}://{}{port}", host.to_ascii_lowercase())
}

impl App {
    /// The whole address of a page of a county. `path` begins with a slash, or is empty.
    pub fn address(&self, county: &County, path: &str) -> String {
        format!("{}{path}", county_address(&self.setup().base_url, county.host.as_deref()))
    }

    /// As [`Self::address`], for the county of a unit of work. It costs one statement.
    pub fn address_in(&self, tx: &mut Tx<'_>, path: &str) -> store::Result<String> {
        Ok(self.address(&county::own(tx)?, path))
    }
}

impl Visit {
    /// The whole address of a page of the county that was asked for. It never comes from the request's own headers.
    pub fn address(&self, path: &str) -> String {
        self.app.address(&self.county, path)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_county_has_its_own_host_with_the_scheme_and_port_of_the_installation() {
        for (base, expected) in [
            ("https://a.test", "https://b.test"),
            ("https://a.test:443", "https://b.test"),
            ("https://a.test:8443", "https://b.test:8443"),
            ("http://127.0.0.1:8080", "http://b.test:8080"),
            ("http://[::1]", "http://b.test"),
            ("", "https://b.test"),
        ] {
            assert_eq!(county_address(base, Some("B.test")), expected);
            assert_eq!(county_address(base, None), base);
        }
    }
}
