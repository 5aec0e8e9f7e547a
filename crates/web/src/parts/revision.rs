//! This module builds the link from a page to its history of corrections.

use crate::RequestContext;
use civic::id::PlaceId;
use civic::people::standing::{Action, roles_permitted_for_action};
use civic::record::EntityKind;
use civic::revision::RevisablePageKind;
use civic::token::StrEnum;
use std::fmt::Display;

/// URL and label of a page's link to its history.
pub type HistoryLink = Option<(String, String)>;

/// Builds the link to a page's revision history. Everybody sees it once the page was corrected (`revised`).
/// Staff have 记错了 in the frame, but a note of a diary has no page of its own.
pub fn build_history_link(
    ctx: &RequestContext,
    kind: RevisablePageKind,
    key: impl Display,
    path: &[PlaceId],
    revised: bool,
) -> HistoryLink {
    let words = match (revised, kind == RevisablePageKind::Works && ctx.is_allowed(kind.required_action(), path)) {
        (true, _) => "revision-link-read",
        (false, true) => "revision-link-write",
        (false, false) => return None,
    };
    Some((format!("/history/{}/{key}", kind.as_str()), ctx.locale().t(words)))
}

/// `None` unless the page shows one thing with a history, which a post of the reader corrects.
pub(crate) fn find_way_back_href(ctx: &RequestContext) -> Option<String> {
    let mut segments = ctx.route.split('/').skip(1);
    let kind = RevisablePageKind::from_address_start(segments.next()?)?;
    let shows_thing = segments.next()?.starts_with('{');

    let may = |action, role| roles_permitted_for_action(action).contains(&role);
    let mut roles = ctx.signed.as_ref()?.standings.iter().map(|post| post.role);
    let corrects =
        roles.any(|role| may(Action::Revise, role) && kind.list_correcting_actions().any(|action| may(action, role)));

    (shows_thing && corrects).then(|| build_corrections_href(&ctx.path))
}

/// The page that corrects the thing at `path`.
pub fn build_corrections_href(path: &str) -> String {
    format!("/history?from={}", form_urlencoded::byte_serialize(path.as_bytes()).collect::<String>())
}

/// A row that was made, changed and put back has at least this version.
const UNDONE_VERSION_MIN: i64 = 3;

/// The sentence for a resident's slip. She may have read an answer that has gone since, and nothing records whether she did.
pub async fn describe_undo(
    ctx: &RequestContext,
    noun: EntityKind,
    id: uuid::Uuid,
    version: i64,
) -> app::Result<Option<String>> {
    if version < UNDONE_VERSION_MIN {
        return Ok(None);
    }

    let at = ctx.read_transaction(move |tx| Ok(store::record::entry::find_last_undo(tx, noun, id)?)).await?;
    let w = ctx.locale();
    Ok(at.map(|at| w.t1("step-slip-notice", "day", w.format_day(&ctx.zone.local_day_of(at), &ctx.today))))
}

impl crate::PageLayout {
    /// Tells every reader if the thing on this page was corrected.
    pub async fn with_history(
        mut self,
        ctx: &RequestContext,
        kind: RevisablePageKind,
        id: uuid::Uuid,
    ) -> app::Result<Self> {
        let is_revised = ctx.read_transaction(move |tx| Ok(store::revision::has_history(tx, kind, id)?)).await?;
        self.history = is_revised.then(|| format!("/history/{}/{id}", kind.as_str()));
        Ok(self)
    }
}
