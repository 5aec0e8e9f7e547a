//! `count match` and `count roster`: offers to needs, and turns of duty.

mod offers;
mod turns;

use super::Ended;
use crate::budget::certificate::digest;
use crate::matching::{Fault, Name};
use crate::said::{Lang, said};
pub use offers::Match;
pub use turns::Roster;

/// The version of what `--json` prints.
pub const SCHEMA: &str = "wugong.matching/1";

fn unreadable(file: &str, fault: &Fault, lang: Lang) -> Ended {
    Ended::unreadable(format!("{file}:{}", fault.text(lang)))
}

/// The first filled line of a file. It tells numbers and JSON from a table with names.
fn first_line(input: &[u8]) -> String {
    let text = table::decode(input).unwrap_or_default();
    text.trim_start().chars().take_while(|c| !matches!(c, '\r' | '\n')).take(200).collect()
}

/// The place of a name that was typed, or a sentence that there is none.
fn place(names: &[Name], typed: &str, lang: Lang) -> Result<usize, Ended> {
    let found = names.iter().position(|name| name.to_string() == typed);
    found.ok_or_else(|| Ended::unreadable(said!("没有叫 {typed} 的", "there is no {typed}").text(lang)))
}

fn name(names: &[Name], at: usize) -> Name {
    names.get(at).cloned().unwrap_or(Name::Number(at))
}
