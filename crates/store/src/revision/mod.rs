//! Revisions: the history of corrected texts and photos.

mod page;
mod write;

pub use page::{RevisableItem, RevisableItemContent, RevisedPageRef, is_topic_locked, list_revisable_items};
pub(crate) use write::record_photo_revision;
pub use write::{RevisionChange, quote_in_history, record_text_revisions, withdraw_photo_after_backup_restore};

use crate::encrypted::{Binding, is_encrypted};
use crate::entity::{Entity, entity_table};
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::id::{MatterId, PlaceId, RevisionId, StepId};
use civic::revision::{RevisablePageKind, Revision};
use uuid::Uuid;

entity_table! {
    Revision in "revision", |row, one| {
        id: fixed,
        place: fixed "place_id",
        matter: fixed "matter_id",
        page: fixed "page_id",
        noun: fixed as token,
        subject: fixed "noun_id",
        field: fixed,
        kind: mutable as token,
        before: mutable "before_text" as private,
        after: mutable "after_text" as private,
        reason: mutable as private,
        on: fixed "revised_on",
        role: fixed "post" as token_or_none,
        asked_by: fixed,
    }
}

impl Entity for Revision {
    type Id = RevisionId;

    fn private_binding(&self, column: &str) -> Option<Binding> {
        // A text that looks encrypted is encrypted, so that it reads back as typed.
        let has_mark = [&self.before, &self.after, &self.reason].into_iter().flatten().any(|text| is_encrypted(text));
        let has_words = ["before_text", "after_text", "reason"].contains(&column);

        (has_words && (!self.is_public() || has_mark)).then_some(Binding::Row)
    }
}

/// Lists a page's revisions, latest first, older than the cursor `before`. A matter's history covers all its pages and
/// the matters merged into it.
pub fn list_by_page(
    tx: &mut Tx<'_>,
    kind: RevisablePageKind,
    page: Uuid,
    before: Option<RevisionId>,
    rows_max: u32,
) -> Result<Vec<Revision>> {
    let statement = if kind == RevisablePageKind::Matter {
        sql!(
            Revision,
            "SELECT {r} FROM matter m JOIN revision r ON r.county_id = m.county_id AND r.matter_id = m.id
             WHERE m.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) AND r.id < $3 ORDER BY r.id DESC LIMIT $4"
        )
    } else {
        sql!(
            Revision,
            "SELECT {} FROM revision WHERE county_id = $1 AND page_id = $2 AND id < $3 ORDER BY id DESC LIMIT $4"
        )
    };
    tx.fetch_all(statement, args![page, before.map_or_else(Uuid::max, |id| id.uuid()), rows_max])
}

pub fn has_history(tx: &mut Tx<'_>, kind: RevisablePageKind, page: Uuid) -> Result<bool> {
    let latest = list_by_page(tx, kind, page, None, 100)?;
    Ok(latest.iter().any(Revision::has_changed_something))
}

/// Ids of a matter's pages that have a history.
pub fn list_revised_pages(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Uuid>> {
    let rows: Vec<(Uuid,)> = tx.fetch_all(
        sql!("SELECT page_id FROM revision WHERE county_id = $1 AND matter_id = $2 ORDER BY id DESC LIMIT 5000"),
        args![matter],
    )?;
    Ok(rows.into_iter().map(|(page,)| page).collect())
}

/// Erases the texts in the revision history of one entity.
pub(crate) fn erase_history(uow: &mut UnitOfWork<'_, '_>, subject: Uuid) -> Result<()> {
    let all: Vec<Revision> = uow.tx.fetch_all(
        sql!(Revision, "SELECT {} FROM revision WHERE county_id = $1 AND noun_id = $2 AND before_text IS NOT NULL ORDER BY id LIMIT 5000"),
        args![subject],
    )?;
    all.iter().try_for_each(|one| uow.save_erased_entity(&one.erase_texts()).map(drop))
}

/// Lists the corrections of a page that wait for their second post.
pub fn list_asked(tx: &mut Tx<'_>, page: Uuid) -> Result<Vec<Revision>> {
    tx.fetch_all(
        sql!(
            Revision,
            "SELECT {} FROM revision WHERE county_id = $1 AND page_id = $2 AND kind = 'asked' ORDER BY id LIMIT 1000"
        ),
        args![page],
    )
}

/// Lists the steps that were taken back at a place, the latest first.
pub fn list_taken_back(tx: &mut Tx<'_>, place: PlaceId, rows_max: u32) -> Result<Vec<Revision>> {
    tx.fetch_all(
        sql!(
            Revision,
            "SELECT {} FROM revision WHERE county_id = $1 AND place_id = $2 AND field LIKE 'step%' AND asked_by IS NULL
                 AND post IN ('committee', 'facilitator', 'organisation') ORDER BY id DESC LIMIT $3"
        ),
        args![place, rows_max],
    )
}

pub fn is_step_taken_back(tx: &mut Tx<'_>, step: StepId) -> Result<bool> {
    let sql = sql!("SELECT COUNT(*) FROM revision WHERE county_id = $1 AND page_id = $2 AND kind = 'corrected'");
    Ok(tx.fetch_number(sql, args![step])? > 0)
}
