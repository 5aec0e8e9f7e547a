//! Finds what a restore has brought back into public view, by comparing two states of a thing part by part.

use super::sha256_concat;
use crate::public::Public;
use crate::str_enum;
use crate::token::StrEnum;
use std::collections::BTreeSet;

str_enum! {
    pub enum PublicPartKind = "public-part" {
        /// The thing itself, as public or as still in force.
        Whole = "whole",
        Words = "words",
        Contact = "contact",
        Point = "point",
        Photo = "photo",
    }
}

/// What everybody sees of a thing. Each part is a 16-bit tag, which tells two values apart and gives neither away.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PublicParts(BTreeSet<(PublicPartKind, u16)>);

fn tag_part(kind: PublicPartKind, value: &str) -> (PublicPartKind, u16) {
    let digest = sha256_concat(&[value.as_bytes()]).to_hex();
    (kind, digest.get(..4).and_then(|start| u16::from_str_radix(start, 16).ok()).unwrap_or_default())
}

impl PublicParts {
    pub fn of_thing(thing: &impl Public) -> Self {
        let shown = thing.list_unindexed_parts();
        let mut parts: BTreeSet<_> = shown.iter().map(|(kind, value)| tag_part(*kind, value)).collect();

        if let Some(listing) = thing.public() {
            parts.insert(tag_part(PublicPartKind::Whole, "public"));
            parts.extend(listing.searched.then(|| tag_part(PublicPartKind::Whole, "current")));

            let title = listing.heading.as_ref().and_then(|heading| heading.title.as_deref());
            let lines = title.into_iter().chain(listing.text.lines());
            parts.extend(lines.map(|line| tag_part(PublicPartKind::Words, line)));
        }
        Self(parts)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The parts that a later state no longer showed.
    #[must_use]
    pub fn without(&self, later: &Self) -> Self {
        Self(&self.0 - &later.0)
    }

    /// The kinds of those parts that are still `shown`. The whole thing stands for its parts.
    pub fn list_kinds_still_in(&self, shown: &Self) -> Vec<PublicPartKind> {
        let kinds: BTreeSet<_> = self.0.intersection(&shown.0).map(|(kind, _)| *kind).collect();
        if kinds.contains(&PublicPartKind::Whole) { vec![PublicPartKind::Whole] } else { kinds.into_iter().collect() }
    }

    /// Such as `contact:4711 point:815`.
    pub fn to_column(&self) -> String {
        self.0.iter().map(|(kind, tag)| format!("{}:{tag}", kind.as_str())).collect::<Vec<_>>().join(" ")
    }

    pub fn parse_column(column: &str) -> Option<Self> {
        let parse_part = |part: &str| {
            let (kind, tag) = part.split_once(':')?;
            Some((PublicPartKind::parse(kind)?, tag.parse().ok()?))
        };

        column.split_whitespace().map(parse_part).collect::<Option<_>>().map(Self)
    }
}
