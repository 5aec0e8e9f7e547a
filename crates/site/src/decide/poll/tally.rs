//! Counting: the ballots as a file that everybody can count again, and what `count budget` says of it.

use crate::frame::{Error, Result};
use civic::hex::hex;
use civic::money::Fen;
use count::budget::pabulib::read;
use count::command::Command;
use count::said::Lang;
use serde::Deserialize;
use serde_json::Number;
use serde_json::value::RawValue;
use sha2::{Digest, Sha256};

/// The name under which the file of ballots is given out; the result names it.
pub(super) const FILE: &str = "ballots.pb";
/// What decides between equals before a lot does.
const TIES: &str = "min-cost,max-votes";

/// What `count budget --json` says, as far as a page tells it (docs/formats/budget.md).
#[derive(Clone, Debug, Deserialize)]
pub(super) struct Answer {
    #[serde(default)]
    pub selected: Vec<String>,
    /// Things that stand equal and that nothing told apart.
    #[serde(default)]
    pub undecided: Vec<String>,
    pub total_cost: Option<Number>,
    pub endowment: Option<String>,
    #[serde(default)]
    pub rounds: Vec<Bought>,
    #[serde(default)]
    pub losers: Vec<Lost>,
    pub beside_most_votes: Option<Beside>,
}

/// A thing that was bought.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct Bought {
    pub project: String,
    /// Missing for what was added afterwards.
    pub price: Option<String>,
    #[serde(default)]
    pub payers: i64,
}

/// A thing that was not.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct Lost {
    pub project: String,
    pub why: String,
    pub votes: i64,
    pub held: Option<Number>,
    pub more_votes: Option<i64>,
}

/// The result beside the usual one, most votes first.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct Beside {
    pub any: i64,
    pub any_usual: i64,
}

/// SHA-256 of a file, as the record and the certificate name it.
pub(super) fn digest(file: &str) -> String {
    hex(&Sha256::digest(file.as_bytes()))
}

/// Counts a file of ballots. What comes back is what a stranger gets who types the same.
pub(super) fn count(file: &str, lot: Option<&str>) -> Result<String> {
    count_with(file, lot, "--unvoted=skip")
}

/// Counts a reworded file as the stored result was counted. A result from before `--unvoted` could buy things without votes.
pub(super) fn count_again(file: &str, lot: Option<&str>, stored: &str) -> Result<String> {
    count_with(file, lot, if stored.contains("\"--unvoted=skip\"") { "--unvoted=skip" } else { "--unvoted=buy" })
}

fn count_with(file: &str, lot: Option<&str>, unvoted: &str) -> Result<String> {
    let last = lot.map_or_else(|| "refuse".to_owned(), |lot| format!("lot:{lot}"));
    let ties = format!("--ties={TIES},{last}");
    let broken = |what: String| Error::Broken(what);
    let command =
        Command::typed(["budget", FILE, "--json", &ties, unvoted]).map_err(|error| broken(error.to_string()))?;
    let ended = command.run(Lang::En, &|_| Ok(file.as_bytes().to_vec()));
    match ended.code {
        0 | 3 => Ok(ended.out),
        _ => Err(broken(ended.err)),
    }
}

/// Reads a result.
pub(super) fn told(result: &str) -> Result<Answer> {
    serde_json::from_str(result).map_err(|error| Error::Broken(error.to_string()))
}

/// The certificate in a result, letter for letter: its digest is over its text. None where things stand equal.
pub(super) fn certificate(result: &str) -> Option<String> {
    #[derive(Deserialize)]
    struct Carries {
        certificate: Box<RawValue>,
    }
    let carries: Carries = serde_json::from_str(result).ok()?;
    Some(carries.certificate.get().to_owned()).filter(|text| text != "null")
}

/// Places on the ballot of ids in a result.
pub(super) fn places(ids: &[String]) -> Vec<usize> {
    ids.iter().filter_map(|id| id.parse().ok()).collect()
}

/// How many ticked each thing, in the order of the ballot.
pub(super) fn votes(file: &str) -> Result<Vec<i64>> {
    let read = read(file.as_bytes()).map_err(|fault| Error::Broken(fault.text(Lang::En)))?;
    let mut votes = vec![0; read.election.projects.len()];
    for ballot in &read.election.ballots {
        for mark in &ballot.marks {
            if let Some(n) = votes.get_mut(mark.project()) {
                *n += ballot.many;
            }
        }
    }
    Ok(votes)
}

/// An amount of a result; what is less than a fen is left out.
pub(super) fn money(n: &Number) -> Fen {
    whole(&n.to_string())
}

fn whole(text: &str) -> Fen {
    let (yuan, fen) = text.split_once('.').unwrap_or((text, ""));
    let fen: String = fen.chars().take(2).collect();
    Fen::parse_yuan(&format!("{yuan}.{fen}")).unwrap_or_default()
}

/// A fraction of a result in yuan, rounded down to whole ones; `None` where it has more digits than a page shows.
pub(super) fn part(fraction: &str) -> Option<Fen> {
    let (num, den) = fraction.split_once('/').unwrap_or((fraction, "1"));
    let (num, den): (i128, i128) = (num.parse().ok()?, den.parse().ok()?);
    let yuan = i64::try_from(num.checked_div(den)?).ok()?;
    yuan.checked_mul(100).map(Fen::new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_of_a_result_are_read_to_the_fen() {
        for (text, fen) in [("57000", 5_700_000), ("19500.0", 1_950_000), ("7333.3333333", 733_333), ("0.5", 50)] {
            assert_eq!(whole(text).fen(), fen, "{text}");
        }
        assert_eq!(part("7850").map(Fen::fen), Some(785_000));
        assert_eq!(part("22/3").map(Fen::fen), Some(700));
        assert_eq!(part(&"9".repeat(60)), None);
        assert_eq!(part("1/0"), None);
    }
}
