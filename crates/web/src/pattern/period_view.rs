//! The views of a list whose things run for a time and then are over. "All" has the running ones first.

use super::address::Address;
use crate::FormState;
use app::Locale;
use app::list_limits::to_length;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PeriodView {
    All,
    Running,
    Over,
}

impl PeriodView {
    pub const ALL: [Self; 3] = [Self::All, Self::Running, Self::Over];
    pub const FIELD: &'static str = "view";

    const fn as_str(self) -> &'static str {
        match self {
            Self::All => "",
            Self::Running => "running",
            Self::Over => "over",
        }
    }

    pub fn parse(asked: &FormState) -> Self {
        Self::ALL.into_iter().find(|view| asked.has_value(Self::FIELD, view.as_str())).unwrap_or(Self::All)
    }

    pub fn add_to(self, address: &Address) -> Address {
        address.with(Self::FIELD, self.as_str())
    }

    pub fn list_labels(running_key: &str, over_key: &str, w: &Locale) -> Vec<(String, String)> {
        let keys = ["filter-all", running_key, over_key];
        Self::ALL.iter().zip(keys).map(|(view, key)| (view.as_str().to_owned(), w.t(key))).collect()
    }

    /// Reads this view with `list`, which takes whether it reads the running rows, a cursor and a number of rows.
    /// A cursor comes with whether its row was running.
    pub fn list_rows<C, R>(
        self,
        after: Option<(bool, C)>,
        rows_max: u32,
        mut list: impl FnMut(bool, Option<C>, u32) -> store::Result<Vec<R>>,
    ) -> store::Result<Vec<R>> {
        let (mut rows, after_over) = match after {
            Some((false, cursor)) => (Vec::new(), Some(cursor)),
            _ if self == Self::Over => (Vec::new(), None),
            after => (list(true, after.map(|(_, cursor)| cursor), rows_max)?, None),
        };

        if self != Self::Running && rows.len() < to_length(rows_max) {
            rows.extend(list(false, after_over, rows_max)?);
        }
        rows.truncate(to_length(rows_max));
        Ok(rows)
    }
}
