//! What `count opinion` makes of the answers: sums of each statement, groups only where there are any.

use crate::frame::{Error, Result};
use civic::decide::conversation::{Say, Statement, Sums};
use civic::few::{self, Figure};
use civic::hex::hex;
use count::command::Command;
use count::said::Lang;
use serde::Deserialize;
use sha2::{Digest, Sha256};
use std::fmt::Write;

/// What the count says, as far as a page tells it (docs/formats/opinion.md).
#[derive(Clone, Debug, Default, Deserialize)]
pub(super) struct Answer {
    #[serde(default)]
    pub groups: Vec<Group>,
    #[serde(default)]
    pub common_ground: Vec<Named>,
    #[serde(default)]
    pub common_rejection: Vec<Named>,
    #[serde(default)]
    pub divisive: Vec<Named>,
    #[serde(default)]
    pub representative: Vec<Own>,
}

/// What a group is called: a number or a word.
#[derive(Clone, Debug, Deserialize, PartialEq, Eq)]
#[serde(untagged)]
pub(super) enum Name {
    /// In its order.
    Number(i64),
    /// As it was given.
    Word(String),
}

impl std::fmt::Display for Name {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Number(n) => n.fmt(f),
            Self::Word(word) => word.fmt(f),
        }
    }
}

/// A group of like answers.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct Group {
    pub id: Name,
    pub size: i64,
}

/// A statement by its place.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct Named {
    pub statement: i64,
}

/// What a group says more than others.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct Own {
    pub group: Name,
    pub statement: i64,
    pub direction: String,
}

/// What is kept of the answers once they are gone.
#[derive(Clone, Debug)]
pub(super) struct Reckoned {
    pub people: i64,
    pub sums: Vec<(i64, Sums)>,
    /// The result and its picture; empty where fewer took part than a map is drawn of.
    pub result: String,
    pub picture: String,
    pub digest: String,
}

fn sums(statements: &[Statement], answers: &[Vec<(i64, Say)>]) -> Vec<(i64, Sums)> {
    let of = |position: i64| {
        let said = |say: Say| answers.iter().flatten().filter(|one| **one == (position, say)).count();
        [Say::Agree, Say::Disagree, Say::Pass].map(|say| i64::try_from(said(say)).unwrap_or(i64::MAX))
    };
    statements.iter().filter_map(|one| Some((one.position, few::sums(of(one.position))?))).collect()
}

/// Reckons with the answers. A statement that too few people answered keeps no sums.
pub(super) fn reckon(statements: &[Statement], answers: &[Vec<(i64, Say)>]) -> Result<Reckoned> {
    let people = i64::try_from(answers.len()).unwrap_or(i64::MAX);
    let kept = sums(statements, answers);
    // The map names a digest of the votes, so it must not see the votes on a withheld statement.
    let shown = |(position, _): &(i64, Say)| kept.iter().any(|(known, _)| known == position);
    let mut answers: Vec<Vec<_>> = answers.iter().map(|said| said.iter().copied().filter(shown).collect()).collect();
    answers.retain(|said| !said.is_empty());
    answers.sort_unstable();
    let mapped = few::enough(Figure::Map, i64::try_from(answers.len()).unwrap_or(i64::MAX));
    let (result, picture) = if mapped { map(statements, &answers)? } else { Default::default() };
    let digest = hex(&Sha256::digest(result.as_bytes()));
    Ok(Reckoned { people, sums: kept, result, picture, digest })
}

/// The files that the field's tools exchange, and what the count says of them: nothing of fewer than ten people.
fn map(statements: &[Statement], answers: &[Vec<(i64, Say)>]) -> Result<(String, String)> {
    let mut votes = String::from("timestamp,comment-id,voter-id,vote\n");
    for (person, said) in answers.iter().enumerate() {
        for (position, say) in said {
            let vote = match say {
                Say::Agree => 1,
                Say::Pass => 0,
                Say::Disagree => -1,
            };
            // Writing to a string cannot fail.
            let _ = writeln!(votes, "0,{position},{person},{vote}");
        }
    }
    let mut comments = String::from("timestamp,comment-id,author-id,agrees,disagrees,moderated,comment-body\n");
    for one in statements {
        let _ = writeln!(comments, "0,{},0,0,0,1,{}", one.position, one.position);
    }
    let least = format!("--k-anonymity={}", Figure::Answers.least());
    let words = ["opinion", ".", "--json", "--picture=map.svg", &least];
    let command = Command::typed(words).map_err(|error| Error::Broken(error.to_string()))?;
    let read = |path: &str| match path {
        "votes.csv" => Ok(votes.clone().into_bytes()),
        "comments.csv" => Ok(comments.clone().into_bytes()),
        _ => Err("no such file".to_owned()),
    };
    let ended = command.run(Lang::Zh, &read);
    if ended.code != 0 {
        return Err(Error::Broken(ended.err));
    }
    // Where everybody thinks much the same, or most said little, there is no picture.
    let picture = ended.files.into_iter().next().map(|(_, svg)| svg).unwrap_or_default();
    Ok((ended.out, picture))
}

/// Reads a result.
pub(super) fn told(result: &str) -> Result<Answer> {
    serde_json::from_str(result).map_err(|error| Error::Broken(error.to_string()))
}
