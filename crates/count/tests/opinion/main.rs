//! Maps of opinions, as a stranger would check them: against what other programs drew, against what was measured before, in meetings that are held many
//! times over, and as somebody would who wants to know how a neighbour voted. Real conversations lie outside the project and are never part of it; where
//! they are absent, this says so.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test may stop anywhere")]

mod command;
mod conversations;
mod meetings;
mod model;
mod privacy;
mod properties;
mod replay;
#[path = "../table/mod.rs"]
mod table;

use count::opinion::polis::Export;
use count::opinion::{Vote, Votes, hash};
use std::path::{Path, PathBuf};

fn folder() -> Option<PathBuf> {
    table::folder("opinion")
}

/// A conversation of openData, with its votes.
fn open(folder: &Path, name: &str) -> Export {
    let mut export = Export::default();
    let file = |file: &str| std::fs::read(folder.join(name).join(file));
    export.read_comments(&file("comments.csv").unwrap()).unwrap();
    match file("votes.csv") {
        Ok(votes) => export.read_votes(&votes).unwrap(),
        Err(_) => assert_eq!(export.read_matrix(&file("participants-votes.csv").unwrap()).unwrap(), []),
    }
    export
}

/// The votes on statements that were not moderated out, of a conversation in the reference data.
fn inside(name: &str) -> Option<Votes> {
    Some(open(&folder()?, name).votes().moderated())
}

fn small(n: usize) -> u32 {
    u32::try_from(n).unwrap()
}

fn real(n: usize) -> f64 {
    f64::from(small(n))
}

/// Numbers that look like chance, the same in every run.
struct Dice {
    seed: u32,
    at: u32,
}

impl Dice {
    fn new(seed: u32) -> Self {
        Self { seed, at: 0 }
    }

    /// From 0 to below 1.
    fn part(&mut self) -> f64 {
        self.at += 1;
        f64::from(u32::try_from(hash(self.seed, self.at) >> 32).unwrap()) / 4_294_967_296.0
    }

    fn below(&mut self, n: usize) -> usize {
        self.at += 1;
        usize::try_from(hash(self.seed, self.at) % u64::try_from(n).unwrap()).unwrap()
    }

    /// Of a normal distribution with mean 0 and variance 1, nearly.
    fn normal(&mut self) -> f64 {
        (0..12).map(|_| self.part()).sum::<f64>() - 6.0
    }
}

/// People of two minds on 20 statements, of whom one in three stands apart; on 10 more they agree.
fn two_minds(people: u32) -> Votes {
    let mut chance = 5_u32;
    let mut below = |n: u32| {
        chance = chance.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (chance >> 8) % n
    };
    let mut cast = Vec::new();
    for person in 0..people {
        for statement in 0..30 {
            let yes = statement >= 20 || (person % 3 == 0) == (statement % 2 == 0);
            match below(10) {
                0..3 => {}
                3 => cast.push((person, statement, Vote::Pass)),
                4 => cast.push((person, statement, if yes { Vote::Disagree } else { Vote::Agree })),
                _ => cast.push((person, statement, if yes { Vote::Agree } else { Vote::Disagree })),
            }
        }
    }
    Votes::new(cast, &Default::default())
}
