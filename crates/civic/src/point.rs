//! A point on the map, in whole millionths of a degree (CGCS2000, which for this purpose is WGS 84).

use crate::str_enum;
use std::fmt;

str_enum! {
    /// The coordinate system (geodetic datum) of a position. Chinese map services apply an offset to every point.
    pub enum GeodeticDatum = "datum" {
        /// Unshifted, as used by GPS, Beidou and the national map.
        Wgs84 = "wgs84",
        /// Shifted once, as used by most Chinese map apps.
        Gcj02 = "gcj02",
        /// Shifted twice, as used by Baidu's maps.
        Bd09 = "bd09",
    }
}

const MICRODEGREES_PER_DEGREE: i64 = 1_000_000;

/// A geographic position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GeoPoint {
    /// Longitude east, in millionths of a degree.
    pub lon: i64,
    /// Latitude north, in millionths of a degree.
    pub lat: i64,
}

impl GeoPoint {
    /// Rounds to a thousandth of a degree, about 100 metres, so that a public point marks no single house.
    #[must_use]
    pub const fn rounded_for_public(self) -> Self {
        Self { lon: (self.lon + 500) / 1000 * 1000, lat: (self.lat + 500) / 1000 * 1000 }
    }

    /// Parses "longitude, latitude" like `113.9123, 29.97`. Accepts any comma or space as separator, full-width digits
    /// and degree signs.
    ///
    /// Swapped order is detected, because China's ranges of longitude and latitude do not overlap. Returns `None`
    /// outside China (73 to 136 degrees east, 3 to 54 north).
    pub fn parse(text: &str) -> Option<Self> {
        let text = crate::text::to_half_width(text.trim()).replace(['，', '、', ';', '；', ' ', '\u{3000}'], ",");
        let mut parts = text.split(',').filter(|part| !part.is_empty());
        let (one, two) = (parse_microdegrees(parts.next()?)?, parse_microdegrees(parts.next()?)?);
        if parts.next().is_some() {
            return None;
        }
        let (lon, lat) = if one < two { (two, one) } else { (one, two) };
        let there = (73 * MICRODEGREES_PER_DEGREE..=136 * MICRODEGREES_PER_DEGREE).contains(&lon)
            && (3 * MICRODEGREES_PER_DEGREE..=54 * MICRODEGREES_PER_DEGREE).contains(&lat);
        there.then_some(Self { lon, lat })
    }
}

fn parse_microdegrees(text: &str) -> Option<i64> {
    let text = text.trim_end_matches('°');
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    let digits = |text: &str| text.bytes().all(|b| b.is_ascii_digit());
    if whole.is_empty() || whole.len() > 3 || part.len() > 12 || !digits(whole) || !digits(part) {
        return None;
    }
    // Six decimals are a tenth of a metre, so further digits are dropped.
    let part: String = part.chars().chain("000000".chars()).take(6).collect();
    let (whole, part): (i64, i64) = (whole.parse().ok()?, part.parse().ok()?);
    Some(whole * MICRODEGREES_PER_DEGREE + part)
}

/// Formats millionths as decimal degrees: `113.912300`.
pub fn format_degrees(millionths: i64) -> String {
    format!("{}.{:06}", millionths / MICRODEGREES_PER_DEGREE, millionths % MICRODEGREES_PER_DEGREE)
}

impl fmt::Display for GeoPoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, {}", format_degrees(self.lon), format_degrees(self.lat))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_point_is_read_as_people_type_it() {
        let point = Some(GeoPoint { lon: 113_912_300, lat: 29_970_000 });
        for text in [
            "113.9123, 29.97",
            "113.9123 29.970",
            "113.9123°，29.97°",
            "１１３．９１２３、29.97",
            "29.97,113.9123",
            "113.91230000001,29.97",
        ] {
            assert_eq!(GeoPoint::parse(text), point, "{text}");
        }
        assert_eq!(point.map(|p| p.to_string()).as_deref(), Some("113.912300, 29.970000"));
        assert_eq!(point.and_then(|p| GeoPoint::parse(&p.to_string())), point);
        for text in [
            "",
            "113.9",
            "113.9,29.9,1",
            "13.9,29.9",
            "113.9,-29.9",
            "abc,29.9",
            "2.35,48.85",
            "113..9,29.9",
            "999999,29.9",
        ] {
            assert_eq!(GeoPoint::parse(text), None, "{text}");
        }
    }
}
