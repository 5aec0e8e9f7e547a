//! Storage of programmes, announcements, questions and disclosures.

pub mod announcement;
pub mod annual_report;
pub mod disclosure;
pub mod evidence;
pub mod figure_list;
pub mod involvement;
pub mod measures;
pub mod narrative;
#[expect(clippy::module_inception, reason = "a noun has one name in every room, and its stage is called like it")]
pub mod programme;
pub mod question;
pub mod report_choices;
pub mod stage_households;
pub mod work_plan;
