//! Cells of the tables that people fill in.

use super::plain::Fault;
use crate::input::no_number;
use crate::said::{Said, said};
use serde::{Deserialize, Serialize};
use std::fmt;

/// What somebody or something is called: a number where a file has no names.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Name {
    /// A place in a list, from 0.
    Number(usize),
    /// A name.
    Text(String),
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Text(text) => f.write_str(text),
        }
    }
}

/// A row whose columns may be missing.
#[derive(Clone, Copy, Debug)]
pub(super) struct Row<'t>(pub &'t table::Row);

impl<'t> Row<'t> {
    /// A cell without the space around it; empty where the row is short or the table has no such column.
    pub(super) fn cell(&self, column: Option<usize>) -> &'t str {
        column.map_or("", |column| self.0.get(column))
    }

    pub(super) fn wrong(&self, column: Option<usize>, what: Said) -> Fault {
        Fault { line: self.0.line, column: column.map_or(0, |column| column + 1), what }
    }

    /// A whole number, or what stands for an empty cell.
    pub(super) fn number(&self, column: Option<usize>, empty: usize) -> Result<usize, Fault> {
        let cell = self.cell(column);
        let number = if cell.is_empty() {
            Some(empty)
        } else {
            table::whole(cell)
                .ok()
                .and_then(|number| usize::try_from(number).ok())
                .filter(|number| *number <= 1_000_000)
        };
        number.ok_or_else(|| {
            self.wrong(column, no_number(cell, said!("`{cell}` 不是整数", "`{cell}` is no whole number")))
        })
    }

    /// The words of a cell in their plain form. They may stand between spaces, commas or the like.
    pub(super) fn words(&self, column: Option<usize>) -> Vec<String> {
        let between = |c: char| c.is_whitespace() || ",;/|、，；".contains(c);
        self.cell(column).split(between).filter(|word| !word.is_empty()).map(table::plain).collect()
    }
}
