//! Words a matter's status, and holds its timeline and what its page loads.

pub mod followers;
pub mod page_data;
pub mod timeline;

use crate::Locale;
use civic::lifecycle::status::MatterStatus;

/// The only wording of a status. Every page, file and message that names a matter or a need prints this.
pub fn format_status(status: MatterStatus, w: &Locale) -> String {
    let word = w.enum_label(status.phase.word());
    let word = match status.find_stage_in_hand() {
        Some(stage) => w.t2("status-with-stage", "status", word, "stage", w.enum_label(stage)),
        None => word,
    };

    w.join_list(&[&word, &status.caveat.map(|caveat| w.enum_label(caveat.word())).unwrap_or_default()])
}
