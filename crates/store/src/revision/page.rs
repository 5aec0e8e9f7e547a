//! Loads the correctable texts and photos of a page.

use super::write::{self, RevisionChange};
use crate::decide::{motion, option, point, resolution, topic};
use crate::intake::need;
use crate::{Entity, Result, Tx, UnitOfWork};
use civic::decide::topic::Topic;
use civic::id::{AnnouncementId, FacilityId, FileId, MatterId, NeedId, PlaceId, ProjectId, PromiseId, WorksId};
use civic::record::{Auditable, DossierTextVisibility, EntityKind};
use civic::revision::{self as law, Revisable, RevisableField, RevisablePageKind};
use uuid::Uuid;

/// The page on which a correction is made.
#[derive(Clone, Copy, Debug)]
pub struct RevisedPageRef {
    /// Id of the page's main entity.
    pub page: Uuid,
    pub place: PlaceId,
    pub matter: Option<MatterId>,
}

/// The current content of a text or photo.
#[derive(Clone, Debug)]
pub enum RevisableItemContent {
    /// A text with its limits.
    Text(RevisableField, String),
    /// A photo with its position, from 1.
    Photo(FileId, usize),
}

type ApplyRevisionFn = fn(&mut UnitOfWork<'_, '_>, RevisedPageRef, Uuid, &RevisionChange, &str) -> Result<()>;

/// One correctable text or photo on a page.
#[derive(Clone, Debug)]
pub struct RevisableItem {
    pub noun: EntityKind,
    pub content: RevisableItemContent,
    /// Whether a vote has locked the wording.
    pub fixed: bool,
    pub subject: Uuid,
    write: ApplyRevisionFn,
}

impl RevisableItem {
    /// Applies the change to the entity and writes the revision.
    pub fn apply_revision(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        origin: RevisedPageRef,
        change: &RevisionChange,
        reason: &str,
    ) -> Result<()> {
        (self.write)(uow, origin, self.subject, change, reason)
    }
}

fn collect_entity_items<K: Entity + Revisable>(mut one: K, fixed: bool) -> Vec<RevisableItem> {
    let subject = one.noun_id();
    let mut all: Vec<RevisableItemContent> = one
        .texts()
        .into_iter()
        .filter_map(|(part, text)| Some(RevisableItemContent::Text(part, text?.clone())))
        .collect();
    all.extend(one.photos().into_iter().zip(1..).filter_map(|(file, n)| Some(RevisableItemContent::Photo(file?, n))));
    all.into_iter()
        .map(|content| RevisableItem { noun: K::NOUN, content, fixed, subject, write: write::apply_change::<K> })
        .collect()
}

/// Lists the correctable texts and photos of a public page.
pub fn list_revisable_items(tx: &mut Tx<'_>, kind: RevisablePageKind, page: Uuid) -> Result<Vec<RevisableItem>> {
    Ok(match kind {
        RevisablePageKind::Matter => list_matter_items(tx, page.into())?,
        RevisablePageKind::Need => list_need_items(tx, page.into())?,
        RevisablePageKind::Talk => point::list_by_meeting(tx, page.into())?
            .into_iter()
            .filter(|one| !one.text.is_empty())
            .flat_map(|one| collect_entity_items(one, false))
            .collect(),
        RevisablePageKind::Project => collect_entity_items(tx.get(ProjectId::from(page))?, false),
        RevisablePageKind::Doorstep => collect_entity_items(tx.get(civic::id::DoorstepId::from(page))?, false),
        RevisablePageKind::Promise => collect_entity_items(tx.get(PromiseId::from(page))?, false),
        RevisablePageKind::Works => collect_entity_items(tx.get(WorksId::from(page))?, false),
        RevisablePageKind::Announcement => collect_entity_items(tx.get(AnnouncementId::from(page))?, false),
        RevisablePageKind::Facility => collect_entity_items(tx.get(FacilityId::from(page))?, false),
        _ => Vec::new(),
    })
}

/// A need's page shows its matter's title too.
fn list_need_items(tx: &mut Tx<'_>, id: NeedId) -> Result<Vec<RevisableItem>> {
    let need = tx.get(id)?;
    if need.shown() == DossierTextVisibility::Nothing {
        return Ok(Vec::new());
    }

    let mut items = collect_entity_items(crate::lifecycle::matter::get_following_merge(tx, need.matter)?, false);
    items.retain(|item| matches!(item.content, RevisableItemContent::Text(..)));
    items.extend(collect_entity_items(need, false));
    Ok(items)
}

fn list_matter_items(tx: &mut Tx<'_>, id: MatterId) -> Result<Vec<RevisableItem>> {
    let mut all = collect_entity_items(tx.get(id)?, false);
    all.extend(
        need::list_by_matter(tx, id)?
            .into_iter()
            .filter(|one| one.shown() != DossierTextVisibility::Nothing)
            .flat_map(|one| collect_entity_items(one, false)),
    );
    let (motions, resolutions, options) = (
        motion::list_by_matter_without_recusals(tx, id)?,
        resolution::list_by_matter(tx, id)?,
        option::list_by_matter(tx, id)?,
    );
    for one in topic::list_by_matter(tx, id)?.into_iter().filter(Topic::is_public) {
        all.extend(collect_entity_items(one.clone(), law::is_topic_locked(&one, &motions, &resolutions)));
        let own = options.iter().filter(|option| option.topic == one.id);
        all.extend(
            own.flat_map(|option| collect_entity_items(option.clone(), law::are_options_locked(&one, &motions))),
        );
    }
    Ok(all)
}

/// Whether a vote locks the topic's wording. `matter` is the surviving matter, in case of a merge.
pub fn is_topic_locked(tx: &mut Tx<'_>, matter: MatterId, one: &Topic) -> Result<bool> {
    Ok(law::is_topic_locked(
        one,
        &motion::list_by_matter_without_recusals(tx, matter)?,
        &resolution::list_by_matter(tx, matter)?,
    ))
}
