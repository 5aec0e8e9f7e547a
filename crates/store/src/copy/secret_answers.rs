//! Says which rows a copy between nights must not show as they are: those that hang on an open vote, survey or conversation.

use super::TableSchema;

/// Gives the county and the id of each.
pub const OPEN_SUBJECTS_SQL: &str = "SELECT county_id, id FROM poll WHERE state = 'open'
    UNION ALL SELECT county_id, id FROM survey WHERE state = 'open'
    UNION ALL SELECT county_id, id FROM conversation WHERE state = 'open'";

const SUBJECT_COLUMNS: [&str; 5] = ["poll_id", "survey_id", "conversation_id", "subject_id", "about_id"];

/// Tables with such a column that a copy takes as they are, each with the reason.
const CURRENT_TABLES: [(&str, &str); 5] = [
    ("opening", "it logs who read personal data"),
    ("poll_option", "the options are part of the vote"),
    ("statement", "others read it, and it says nothing of answers"),
    ("survey_household", "it is the sample, which is drawn before anybody answers"),
    ("survey_subject", "the subjects are part of the survey"),
];

/// The column by which this table's rows hang on a vote, survey or conversation. A new table is guarded unless it opts out.
pub fn find_subject_column(table: &TableSchema) -> Option<usize> {
    let find = |wanted: &str| table.columns.iter().position(|(name, _)| name == wanted);

    // The record vouches for each version of a noun, and dates it.
    let is_noun = find("id").is_some() && find("version").is_some();
    if is_noun || CURRENT_TABLES.iter().any(|(name, _)| *name == table.name) {
        return None;
    }

    SUBJECT_COLUMNS.into_iter().find_map(find)
}
