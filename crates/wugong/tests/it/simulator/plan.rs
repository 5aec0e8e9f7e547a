//! A run is a start and a list of steps. Each step has a seed of its own, so it does the same when others are left out.

use super::index::Start;
use sha2::{Digest, Sha256};
use std::fmt::{self, Display};

/// A lot for one question. It does not depend on earlier lots, so a new link or field moves no other choice.
pub fn draw(seed: u64, question: &str) -> u64 {
    let digest = Sha256::new().chain_update(seed.to_le_bytes()).chain_update(question).finalize();
    u32::from_le_bytes(digest[..4].try_into().unwrap()).into()
}

/// Picks by position, because ids differ from one replay of a story to the next.
pub fn pick<T>(seed: u64, choices: impl IntoIterator<Item = T>) -> Option<T> {
    choices.into_iter().enumerate().min_by_key(|(nth, _)| draw(seed, &nth.to_string())).map(|(_, choice)| choice)
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The name of one of `acts::ACTS`, or a kind of duty.
    pub act: String,
    pub seed: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    pub start: Start,
    pub steps: Vec<Step>,
}

impl Plan {
    /// Reads what `Display` wrote.
    pub fn parse(line: &str) -> Option<Self> {
        let mut words = line.split_whitespace();
        let story = words.next()?.to_owned();
        let (route, step) = words.next()?.split_once('#')?;
        let parse_step = |word: &str| {
            let (act, seed) = word.split_once('#')?;
            Some(Step { act: act.to_owned(), seed: seed.parse().ok()? })
        };

        let start = Start { route: route.to_owned(), story, step: step.parse().ok()? };
        Some(Self { start, steps: words.map(parse_step).collect::<Option<_>>()? })
    }
}

impl Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}#{}", self.start.story, self.start.route, self.start.step)?;
        self.steps.iter().try_for_each(|step| write!(f, " {}#{}", step.act, step.seed))
    }
}
