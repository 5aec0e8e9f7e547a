//! The databases on which this run tests.

#![expect(clippy::disallowed_methods, reason = "`./x test` speaks to the tests through the environment")]

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    Sqlite,
    Postgres,
}

/// SQLite, and PostgreSQL if a server is named. `./x test --ci` leaves out SQLite where `./x test` has covered it.
pub fn list_engines() -> &'static [Engine] {
    let is_set = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());

    match (is_set("WUGONG_TEST_POSTGRES"), is_set("WUGONG_TEST_SKIP_SQLITE")) {
        (false, _) => &[Engine::Sqlite],
        (true, false) => &[Engine::Sqlite, Engine::Postgres],
        (true, true) => &[Engine::Postgres],
    }
}

/// The address of a role that may create databases.
#[expect(clippy::expect_used, reason = "a test that lacks its server must fail, not pass")]
pub fn postgres_server() -> String {
    std::env::var("WUGONG_TEST_POSTGRES")
        .ok()
        .filter(|url| !url.is_empty())
        .expect("this test needs PostgreSQL: give it a group (docs/developing/testing.md), and run ./x test --all WORD")
}
