//! Reads spreadsheets, pasted texts and dossiers into the input of domain functions, or into errors that name their cell
//! or line. It also drafts the vouchers that go back to the township's accountants. Pure, like `civic`.

pub mod audit_bundle;
pub mod chat_list;
pub mod cues;
pub mod days_off;
pub mod dossier;
pub mod ledger;
pub mod places;
pub mod report_file;
pub mod roll;
pub mod setup;
mod task_doers;
pub mod tasks;
pub mod work_plan;

#[expect(clippy::expect_used, reason = "the patterns are constants, and the tests use each of them")]
fn compile_pattern(source: &str) -> regex::Regex {
    regex::Regex::new(source).expect("a valid pattern")
}
