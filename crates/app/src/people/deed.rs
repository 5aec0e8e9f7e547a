//! The words and the page of a deed.

use crate::Locale;
use civic::build::resource::Trade;
use civic::decide::meeting::InformalMeetingFormat;
use civic::people::deed::{Deed, DeedKind};
use civic::time::Day;
use civic::token::StrEnum;

pub fn format_href(deed: &Deed) -> String {
    let page = deed.page;

    match deed.kind {
        DeedKind::Talk => format!("/talks/{page}"),
        DeedKind::Activity => format!("/activities/{page}/details"),
        DeedKind::Promise => format!("/promises/{page}"),
        DeedKind::Base => format!("/bases/{page}"),
        DeedKind::Match => format!("/offers/{page}"),
        DeedKind::Gift => format!("/projects/{page}"),
        DeedKind::Survey => format!("/surveys/{page}"),
        DeedKind::Announcement => format!("/announcements/{page}"),
        DeedKind::Report => format!("/annual-reports/{page}"),
        DeedKind::Advice | DeedKind::Result | DeedKind::Failure => {
            format!("/m/{}", deed.matter.as_ref().map_or("", |matter| &matter.number))
        }
    }
}

/// The record's own words, or else what sort of thing it was.
pub fn format_title(deed: &Deed, w: &Locale) -> String {
    let title = match deed.kind {
        DeedKind::Match => Trade::parse(&deed.detail).map(|trade| w.join_list(&[&w.enum_label(trade), &deed.title])),
        DeedKind::Report => Day::parse(&deed.detail)
            .map(|until| w.t2("annual-title", "name", &deed.doer_name, "year", until.year().to_string())),
        _ if !deed.title.is_empty() => Some(w.format_title(deed)),
        DeedKind::Talk => InformalMeetingFormat::parse(&deed.detail).map(|form| w.enum_label(form)),
        _ => None,
    };

    title.unwrap_or_else(|| w.enum_label(deed.kind))
}
