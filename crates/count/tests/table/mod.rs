//! The tables of reference results in `docs/reference/counting.md`. One command counts all that other programs have counted, and writes them anew:
//! `WUGONG_TEST_TABLE=1 cargo test -p count --release references -- --ignored`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

/// The tables by the name that stands in the document, with the heads of their columns.
const TABLES: [(&str, &[&str]); 4] = [
    (
        "budget",
        &["election", "one run", "Add1", "greedy", "Phragmén", "maximin support", "equalshares.net", "the town"],
    ),
    ("opinion", &["conversation", "map of Polis", "its counts and lists", "groups", "red-dwarf", "votes foretold"]),
    ("panels", &["pool", "chances"]),
    ("matching", &["input", "fair", "most units", "roster"]),
];

/// By table and row: of each column how many results there are, and how many are the same.
type Found = BTreeMap<(String, String), Vec<(usize, usize)>>;

static FOUND: Mutex<Found> = Mutex::new(BTreeMap::new());

#[expect(clippy::disallowed_methods, reason = "tables and slow cases are made only when they are asked for")]
fn asked(name: &str) -> bool {
    std::env::var_os(name).is_some()
}

/// One part of the reference data, which are not in this repository. `None` where `WUGONG_TEST_REFERENCES` names no folder.
///
/// The command above picks the comparisons by their names. Any other test that asks here fails.
#[expect(clippy::disallowed_methods, reason = "only the caller of the tests knows where the data lie")]
pub fn folder(part: &str) -> Option<PathBuf> {
    let test = std::thread::current().name().unwrap_or_default().to_owned();
    assert!(test.contains("the_references"), "{test} reads reference data: put `the_references` into its name");
    let folder = std::env::var_os("WUGONG_TEST_REFERENCES").map(|all| Path::new(&all).join(part));
    if folder.is_none() {
        eprintln!("SKIPPED: WUGONG_TEST_REFERENCES is not set");
    }
    folder
}

/// Whether slow cases run too: with `COUNT_ALL=1`, and for the tables.
#[allow(dead_code, reason = "some tests have no slow cases")]
pub fn all() -> bool {
    asked("COUNT_ALL") || asked("WUGONG_TEST_TABLE")
}

/// Takes down whether a result is the same as the reference's. The table is written each time, so that no test has to know which result is the last.
pub fn found(table: &str, row: &str, column: &str, same: bool) {
    let (_, columns) = TABLES.iter().find(|(name, _)| *name == table).unwrap();
    let at = columns.iter().skip(1).position(|name| *name == column).unwrap();
    let mut found = FOUND.lock().unwrap();
    let row = found.entry((table.to_owned(), row.to_owned())).or_insert_with(|| vec![(0, 0); columns.len() - 1]);
    row[at] = (row[at].0 + 1, row[at].1 + usize::from(same));
    if asked("WUGONG_TEST_TABLE") {
        write(table, columns, &found);
    }
}

fn write(table: &str, columns: &[&str], found: &Found) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/reference/counting.md");
    let text = std::fs::read_to_string(&path).unwrap();
    let (begin, end) = (format!("<!-- {table}: begin -->\n"), format!("<!-- {table}: end -->"));
    let (before, rest) = text.split_once(&begin).unwrap();
    let after = rest.split_once(&end).unwrap().1;
    let line = |name: &str, row: &[(usize, usize)]| {
        let cell = |(all, same): &(usize, usize)| match all {
            0 => "-".to_owned(),
            _ => format!("{same} of {all}"),
        };
        format!("| {name} | {} |\n", row.iter().map(cell).collect::<Vec<_>>().join(" | "))
    };
    let mut lines = format!("| {} |\n{}|\n", columns.join(" | "), "|---".repeat(columns.len()));
    let mut sums = vec![(0, 0); columns.len() - 1];
    for ((_, name), row) in found.iter().filter(|((of, _), _)| of == table) {
        lines += &line(name, row);
        sums.iter_mut().zip(row).for_each(|(sum, one)| *sum = (sum.0 + one.0, sum.1 + one.1));
    }
    lines += &line("**all**", &sums);
    std::fs::write(&path, format!("{before}{begin}{lines}{end}{after}")).unwrap();
}
