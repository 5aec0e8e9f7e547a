//! PostgreSQL's planner guesses how many rows pass a filter. A wrong guess must not make one page read a whole table.

use crate::found::{asked, corpus};
use crate::ground::Ground;
use civic::token::StrEnum;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::{Error, Result, Tx, search};

/// Copies the row with that title. `changes` has pairs of a column and its value for copy `n`.
fn copy_row(ground: &Ground, table: &str, title: &str, copies: u32, changes: &str) {
    let mut client = crate::ground::postgres(ground.postgres.as_ref().unwrap());
    let sql = format!(
        "INSERT INTO {table} SELECT c.* FROM {table} t, generate_series(1, {copies}) n,
         jsonb_populate_record(t, jsonb_build_object({changes})) c WHERE t.title = '{title}'"
    );
    client.batch_execute(&sql).unwrap();
    client.batch_execute(&format!("VACUUM ANALYZE {table}")).unwrap();
}

/// The length of the list, and the rows of `table` that the worse kind of plan reads for it.
fn count_rows_read<T>(
    ground: &Ground,
    table: &'static str,
    list: impl Fn(&mut Tx<'_>) -> Result<Vec<T>> + Copy + Send + 'static,
) -> (usize, i64) {
    const SET_MODE: &str = "SELECT set_config('plan_cache_mode', $2, TRUE) WHERE CAST($1 AS UUID) IS NOT NULL";
    const ROWS_READ: &str = "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relid = to_regclass($2) AND CAST($1 AS UUID) IS NOT NULL";
    let [custom, generic] = ["force_custom_plan", "force_generic_plan"].map(|mode| {
        let read = ground.db.read_blocking(ground.county, move |tx| {
            tx.fetch_one::<(String,)>(SET_MODE, &[mode.into()])?;
            let before = tx.fetch_number(ROWS_READ, &[table.into()])?;
            Ok::<_, Error>((list(tx)?.len(), tx.fetch_number(ROWS_READ, &[table.into()])? - before))
        });
        read.unwrap()
    });
    assert_eq!(custom.0, generic.0);
    (custom.0, custom.1.max(generic.1))
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn a_search_reads_few_texts_for_a_rare_word_and_for_a_common_one() {
    for ground in corpus().iter().filter(|ground| ground.postgres.is_some()) {
        // The first copies become the newest texts, and the second the oldest.
        copy_row(
            ground,
            "search_text",
            "栏杆加固",
            5000,
            "'row_id', gen_random_uuid(), 'seat', (SELECT MAX(seat) FROM search_text) + n",
        );
        copy_row(ground, "search_text", "西巷口积水", 1100, "'row_id', gen_random_uuid(), 'seat', n");
        for (question, hits, rows_max) in
            [("路灯", 5, 20), ("栏杆", 20, 1100), ("万元", 20, 1400), ("西巷", 20, 2500), ("路灯 栏杆", 20, 1300)]
        {
            let (found, rows) = count_rows_read(ground, "search_text", move |tx| {
                Ok(search::find_hits(tx, &asked(question), None, 20)?.rows)
            });
            assert!(found == hits && (1..=rows_max).contains(&rows), "{question}: {found} hits from {rows} rows");
        }
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn a_list_of_one_category_stops_at_its_page() {
    for ground in corpus().iter().filter(|ground| ground.postgres.is_some()) {
        let changes = "'id', gen_random_uuid(), 'number', 'ZX-2025-' || 1000 + n, 'moved_at', n,
            'categories', CASE n % 4 WHEN 0 THEN 'light' ELSE 'water' END";
        copy_row(ground, "matter", "桥栏杆断了", 5000, changes);
        let [township, village] = [2, 3].map(|n| uuid::Uuid::from_u128(n).into());
        for within in [PlaceListScope::County, PlaceListScope::Township(township), PlaceListScope::Village(village)] {
            let (found, rows) = count_rows_read(ground, "matter", move |tx| {
                matter::list_public(tx, within, ProgressFilter::Anywhere, StrEnum::parse("light"), None, 20)
            });
            assert!(found == 20 && (77..100).contains(&rows), "{within:?}: {found} matters from {rows} rows");
        }
    }
}
