//! The table `wait` (pending tasks): derived from `civic::wait::Waits` by every unit of work, and read by home pages,
//! matter pages, work lists and the worker.

mod check;
mod delay;
mod derive;
pub mod digest;
mod known;
mod read;
pub(crate) mod text;

pub use check::rebuild_pending_tasks;
pub(crate) use check::{list_counties_to_rebuild, list_inconsistent_ids, refresh_tasks_of_place};
pub(crate) use delay::count_delays;
pub use delay::{LateMatter, list_delays, list_late_matters};
pub(crate) use derive::{
    delete_pending_tasks, insert_pending_tasks, refresh_child_pending_tasks, refresh_pending_tasks,
    replace_pending_tasks,
};
pub use known::LoadWaitContext;
pub(crate) use read::count_pending_staff_tasks;
pub use read::{
    ListedPendingTask, list_by_matter, list_by_organisation, list_by_place, list_by_thing,
    list_due_for_background_worker, list_for_home_page,
};
pub use text::list_all_sql_statements;
pub use text::tracks_participation;

/// Sentinel date for "immediately" in the column `from_on`.
pub(crate) const MIN_DATE_SENTINEL: &str = "0001-01-01";
/// Sentinel for "no day" in `due_on` and `until_on`.
pub(crate) const MAX_DATE_SENTINEL: &str = "9999-12-31";
