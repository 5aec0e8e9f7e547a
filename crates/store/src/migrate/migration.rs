//! One migration, and what its text says about itself.

use civic::hex::hex;
use sha2::{Digest, Sha256};

/// The first line of a migration that older programs can work beside. `schema/README.md` says what it may hold.
pub const ONLY_ADDS: &str = "-- Only adds.";
/// The beginning of the first line of every other new migration. The reason follows.
pub const STOP: &str = "-- Stop all servers: ";

/// A migration for one engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Migration {
    pub number: i64,
    pub name: &'static str,
    /// Statements that end with semicolons, and `--` comments.
    pub text: &'static str,
}

impl Migration {
    pub(crate) fn digest(&self) -> String {
        hex(&Sha256::digest(self.text.as_bytes()))
    }

    /// Whether older programs may use the database during and after it.
    pub fn only_adds(&self) -> bool {
        self.text.lines().next() == Some(ONLY_ADDS)
    }

    /// Its statements, without comments and semicolons.
    pub fn statements(&self) -> Vec<String> {
        let (mut found, mut open) = (Vec::new(), String::new());
        let (mut quoted, mut chars) = (false, self.text.chars().peekable());
        while let Some(c) = chars.next() {
            quoted ^= c == '\'';
            match c {
                '-' if !quoted && chars.peek() == Some(&'-') => while chars.next_if(|next| *next != '\n').is_some() {},
                ';' if !quoted => found.push(std::mem::take(&mut open)),
                _ => open.push(c),
            }
        }
        found.push(open);
        found.iter().map(|one| one.trim().to_owned()).filter(|one| !one.is_empty()).collect()
    }

    /// If it only adds indexes: the name of each and the rest of its statement. PostgreSQL builds these beside the writers.
    pub(crate) fn indexes(&self) -> Option<Vec<(String, String)>> {
        let index = |statement: &String| {
            let (name, rest) = statement.strip_prefix("CREATE INDEX ")?.split_once(char::is_whitespace)?;
            Some((name.to_owned(), rest.to_owned()))
        };
        self.statements().iter().map(index).collect::<Option<Vec<_>>>().filter(|_| self.only_adds())
    }
}
