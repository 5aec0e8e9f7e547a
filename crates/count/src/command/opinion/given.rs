//! Groups that are handed in instead of found.

use super::super::{Ended, Read, json_bytes};
use crate::opinion::{Group, Votes};
use crate::said::{Lang, said};
use rustc_hash::FxHashMap;
use serde::{Deserialize, Serialize};

/// What a group is called: it comes out as it came in.
#[derive(Clone, Debug, Deserialize, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub(super) enum Name {
    Number(i64),
    Text(String),
}

impl std::fmt::Display for Name {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Text(text) => f.write_str(text),
        }
    }
}

#[derive(Deserialize)]
struct One {
    id: Name,
    members: Vec<u32>,
}

/// A result of this program, the list of groups in it, an object from names to people, or lists of people.
#[derive(Deserialize)]
#[serde(untagged)]
enum Given {
    Result { groups: Vec<One> },
    List(Vec<One>),
    Members(Vec<Vec<u32>>),
    Named(std::collections::BTreeMap<String, Vec<u32>>),
}

/// Reads groups; each has the place of its name in the second list.
pub(super) fn groups(path: &str, votes: &Votes, lang: Lang, read: Read<'_>) -> Result<(Vec<Group>, Vec<Name>), Ended> {
    let text = json_bytes(path, lang, read)?;
    let given: Given = serde_json::from_slice(&text).map_err(|e| {
        let (line, column) = (e.line(), e.column());
        let what = said!("这里没有分组：{e}", "there are no groups in it: {e}");
        Ended::unreadable(format!("{path}:{line}:{column}: {}", what.text(lang)))
    })?;
    let text = |at: usize| Name::Text(crate::opinion::letter(at));
    let all: Vec<(Name, Vec<u32>)> = match given {
        Given::Result { groups } | Given::List(groups) => groups.into_iter().map(|one| (one.id, one.members)).collect(),
        Given::Members(all) => all.into_iter().enumerate().map(|(at, members)| (text(at), members)).collect(),
        Given::Named(all) => all.into_iter().map(|(name, members)| (Name::Text(name), members)).collect(),
    };
    let mut places: FxHashMap<u32, u32> = votes.people().iter().copied().zip(0_u32..).collect();
    let mut groups = Vec::new();
    let mut names = Vec::new();
    for (name, people) in all {
        let mut members = Vec::with_capacity(people.len());
        for person in people {
            // Taken out of the list, nobody stands in two groups.
            let Some(at) = places.remove(&person) else {
                let what =
                    said!("{person} 没有表过态，或者在两个组里", "{person} has not voted, or stands in two groups");
                return Err(Ended::unreadable(format!("{path}: {}", what.text(lang))));
            };
            members.push(at);
        }
        members.sort_unstable();
        groups.push(Group { name: String::new(), members });
        names.push(name);
    }
    Ok((groups, names))
}
