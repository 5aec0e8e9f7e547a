//! This module builds the URL of the matter, project or facility that a responsibility matrix belongs to.

use civic::people::responsibility::ResponsibilitySubjectKind;

pub(super) fn subject_url(kind: ResponsibilitySubjectKind, key: &str) -> String {
    match kind {
        ResponsibilitySubjectKind::Matter => format!("/m/{key}"),
        ResponsibilitySubjectKind::Project => format!("/projects/{key}"),
        ResponsibilitySubjectKind::Programme => format!("/programmes/{key}"),
        ResponsibilitySubjectKind::Facility => format!("/f/{key}"),
    }
}
