//! Communication from county and township to their villages: programmes with work plans, announcements with questions,
//! and villages' periodic disclosures.

pub mod announcement;
pub mod annual_report;
pub mod attachment;
pub mod disclosure;
pub mod evidence;
pub mod measure;
pub mod narrative;
#[expect(clippy::module_inception, reason = "a noun has one name in every room, and its stage is called like it")]
pub mod programme;
pub mod question;
pub mod work_plan;
