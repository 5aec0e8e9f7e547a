//! Counts a list with the statement that reads it, so that a total cannot disagree with its rows.

use crate::{FromRow, Result, RowReader, Tx, Value};
use db::Query;

pub(crate) struct CountedList {
    row_type: &'static str,
    queries: Vec<Query>,
}

struct Counts(Vec<i64>);

impl FromRow for Counts {
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self(std::iter::from_fn(|| row.get().ok()).collect()))
    }
}

impl Tx<'_> {
    /// Whether the statement reads the rows that are being counted. It is then noted, and must not run.
    pub(crate) fn notes_for_count(&mut self, row_type: &'static str, sql: &'static str, args: &[Value]) -> bool {
        let Some(list) = self.counted.as_mut().filter(|list| list.row_type == row_type) else { return false };
        list.queries.push((sql, args.to_vec()));
        true
    }

    /// Counts the rows that `list` gives for each view, in one statement and without reading them.
    ///
    /// `list` sees no rows of type `T`, so its statements must filter them. Its other statements run as usual.
    pub fn count_lists<V, T>(
        &mut self,
        views: &[V],
        list: impl Fn(&mut Self, &V) -> Result<Vec<T>>,
    ) -> Result<Vec<i64>> {
        let mut queries_by_view = Vec::new();
        for view in views {
            self.counted = Some(CountedList { row_type: std::any::type_name::<T>(), queries: Vec::new() });
            let listed = list(self, view);
            queries_by_view.extend(self.counted.take().map(|list| list.queries));
            listed?;
        }

        self.count_queries(&queries_by_view)
    }

    fn count_queries(&mut self, queries_by_view: &[Vec<Query>]) -> Result<Vec<i64>> {
        // The view "all" often repeats the statements of the others.
        let mut distinct: Vec<Query> = Vec::new();
        for query in queries_by_view.iter().flatten() {
            if !distinct.contains(query) {
                distinct.push(query.clone());
            }
        }
        if distinct.is_empty() {
            return Ok(vec![0; queries_by_view.len()]);
        }

        let (sql, args) = db::build_count_query(&distinct);
        let Counts(counts) = self.fetch_one(sql, &args)?;

        let sum_of = |queries: &Vec<Query>| {
            distinct.iter().zip(&counts).filter(|(query, _)| queries.contains(query)).map(|(_, count)| count).sum()
        };
        Ok(queries_by_view.iter().map(sum_of).collect())
    }
}
