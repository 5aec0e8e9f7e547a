//! Writes the list of what a county's restore takes back, for its offices.

use anyhow::Result;
use app::Locale;
use app::export::{IntoCell, format_csv_line};
use civic::record::EntityKind;
use std::path::{Path, PathBuf};
use store::Db;
use store::custody::taken_back;
use store::people::county::County;

/// Writes it beside the safety archive, and returns what the command says about it.
pub(super) fn write_list(live: &Db, staged: &Db, county: &County, safety: &Path) -> Result<String> {
    // The offices read Chinese, whatever the operator's terminal speaks.
    let w = Locale::new(app::locale::Translations::load(), app::Lang::default());
    let mut rows = taken_back::list_rows(live, staged, county.id)?;
    rows.sort_by(|a, b| a.place_name.cmp(&b.place_name));
    let needs = rows.iter().filter(|row| row.kind == EntityKind::Need && row.is_gone).count();
    let (complaints, others) = (taken_back::count_lost_complaints(live, staged, county.id)?, rows.len() - needs);
    let counts = format!("Taken back: needs {needs}, complaints {complaints}, other listed records {others}.\n");
    if rows.is_empty() {
        return Ok(counts);
    }
    let header = ["noun-place", "taken-back-kind", "taken-back-day", "taken-back-number", "taken-back-step"]
        .map(|key| w.t(key).into_cell());
    let mut text = format!("\u{feff}{}\n", format_csv_line(&header));
    for row in rows {
        let step = w.t(if row.is_gone { "taken-back-gone" } else { "taken-back-older" });
        text += &format_csv_line(&[
            row.place_name.into_cell(),
            w.enum_label(row.kind).into_cell(),
            row.day.into_cell(),
            row.number.into_cell(),
            step.into_cell(),
        ]);
        text.push('\n');
    }
    let path = PathBuf::from(format!("{}.taken-back.csv", safety.display()));
    crate::restore::write_private_file(&path, text.as_bytes())?;
    Ok(format!(
        "{counts}Give {} to the offices. It leaves out the complaints; tell only the county's office their number.\n",
        path.display()
    ))
}
