//! Matches a boundary outline in a map file to a place.

use crate::people::place::{Place, PlaceCode, PlaceLevel};
use std::collections::BTreeMap;

/// The places of a county by code and by name.
pub struct PlaceIndex<'p> {
    by_code: BTreeMap<PlaceCode, &'p Place>,
    by_name: BTreeMap<String, Vec<&'p Place>>,
}

/// Strips the committee and village suffixes from a place name, because map files name a village after its committee
/// and the list of places does not.
fn strip_village_name_suffixes(name: &str) -> String {
    let name: String = name.split_whitespace().collect();
    let endings = ["村民委员会", "居民委员会", "村委会", "居委会", "办事处"];
    let name = endings.iter().find_map(|end| name.strip_suffix(end)).unwrap_or(&name);
    ["村", "社区"].iter().find_map(|end| name.strip_suffix(end)).unwrap_or(name).to_owned()
}

/// Parses a division code from a map file: 6 digits for a county, 9 for a township, and 12, 14 or 19 for a village.
fn parse_place_code(written: &str) -> Option<PlaceCode> {
    let digits = written.split('.').next()?;
    match digits.split_at_checked(12) {
        Some((code, rest)) if rest.bytes().all(|b| b == b'0') => PlaceCode::parse(code),
        None if matches!(digits.len(), 6 | 9) => PlaceCode::parse(&format!("{digits:0<12}")),
        _ => PlaceCode::parse(digits),
    }
}

fn is_descendant_of(place: &Place, above: &Place) -> bool {
    std::iter::successors(place.code.parent(), |code| code.parent()).any(|code| code == above.code)
}

impl<'p> PlaceIndex<'p> {
    /// Builds the index. Pass the places that are valid today.
    pub fn new(places: &'p [Place]) -> Self {
        let mut by_name: BTreeMap<String, Vec<&Place>> = BTreeMap::new();
        for place in places {
            by_name.entry(strip_village_name_suffixes(&place.name)).or_default().push(place);
        }
        Self { by_code: places.iter().map(|place| (place.code, place)).collect(), by_name }
    }

    fn places_named(&self, name: &str) -> &[&'p Place] {
        self.by_name.get(&strip_village_name_suffixes(name)).map_or(&[], Vec::as_slice)
    }

    /// Finds the place of an outline; `None` if there is none, or more than one. The first name is the outline's own,
    /// and further ones name its ancestors.
    pub fn find_by_codes_or_names(&self, codes: &[String], names: &[&str]) -> Option<&'p Place> {
        // A feature often carries its ancestors' codes too. The most specific code is the highest number.
        let code = codes.iter().filter_map(|one| parse_place_code(one)).max();
        // A namesake in another county.
        if code.zip(self.by_code.keys().next()).is_some_and(|(its, own)| !its.is_in_county_of(*own)) {
            return None;
        }
        let coded = code.and_then(|code| self.by_code.get(&code)).copied();
        let Some((own, above)) = names.split_first() else { return coded };
        let mut found = self.places_named(own).to_vec();
        if let Some(coded) = coded {
            if strip_village_name_suffixes(&coded.name) == strip_village_name_suffixes(own) {
                return Some(coded);
            }
            // The name is one place's and the code another's.
            if found.iter().any(|one| one.code.level() == coded.code.level())
                && !found.iter().any(|one| is_descendant_of(one, coded))
            {
                return None;
            }
            found.retain(|one| is_descendant_of(one, coded));
            if found.is_empty() {
                // No place has this name, perhaps after a renaming. Match by code alone for a village or hamlet, but
                // not for a township, whose code could stand for any village in it.
                return matches!(coded.code.level(), PlaceLevel::Village | PlaceLevel::Hamlet).then_some(coded);
            }
        }
        for places in above
            .iter()
            .filter(|name| strip_village_name_suffixes(name) != strip_village_name_suffixes(own))
            .map(|name| self.places_named(name))
        {
            found.retain(|one| places.is_empty() || places.iter().any(|place| is_descendant_of(one, place)));
        }
        if found.len() > 1 {
            found.retain(|one| one.name == *own);
        }
        if let [one] = found.as_slice() { Some(*one) } else { None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::Day;

    #[test]
    fn an_outline_finds_its_place_by_code_or_name_and_never_guesses() {
        let place = |(code, name): (&str, &str)| {
            let code = PlaceCode::parse(code).unwrap();
            Place {
                id: uuid::Uuid::nil().into(),
                kind: code.inferred_kind(),
                code,
                name: name.to_owned(),
                abbreviation: None,
                parent: None,
                valid_from: Day::parse("2026-01-01").unwrap(),
                valid_until: None,
                became: None,
                listed_name: None,
                phone: None,
                declines_cashbook: false,
                version: 1,
            }
        };
        let places = [
            ("429990101000", "官桥镇"),
            ("429990101201", "竹溪村"),
            ("429990101201-H01", "柳塆"),
            ("429990101202", "新河村"),
            ("429990102000", "石门镇"),
            ("429990102201", "新河村"),
        ]
        .map(place);
        let cases: [(&[&str], &[&str], Option<usize>); 10] = [
            (&["429990101"], &[], Some(0)),
            (&["429990101", "4299901012010000000"], &["老名字"], Some(1)),
            (&["429990101201.000"], &["柳塆"], Some(2)),
            (&["429990101201-H01"], &[], Some(2)),
            (&[], &["竹溪村民委员会"], Some(1)),
            (&[], &["新河村"], None),
            (&[], &["新河村", "石门镇"], Some(5)),
            (&["429990101"], &["新河村"], Some(3)),
            (&["429990101"], &["别的村"], None),
            (&["429990101", "429990101299"], &[], None),
        ];
        for (codes, names, at) in cases {
            let codes: Vec<String> = codes.iter().map(|one| (*one).to_owned()).collect();
            assert_eq!(
                PlaceIndex::new(&places).find_by_codes_or_names(&codes, names),
                at.map(|at| &places[at]),
                "{codes:?} {names:?}"
            );
        }
    }
}
