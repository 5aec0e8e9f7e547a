//! Which cash book serves a thing, also after villages have merged.

use super::cashbook::{Cashbook, LegalBody};
use crate::build::doorstep::HouseholdWorksJob;
use crate::build::project::Project;
use crate::id::PlaceId;
use crate::manage::facility::Facility;
use crate::money::Fen;
use uuid::Uuid;

/// Something whose money belongs in a cash book. Gifts, awards, levies and work orders go with their project or facility.
#[derive(Clone, Copy, Debug)]
pub struct BookSubject<'a> {
    pub place: PlaceId,
    /// The project or facility. It stays in the book that first holds its money.
    pub holder: Option<Uuid>,
    project: Option<&'a Project>,
    /// Whether the successor's committee steps in for a village that ended without a book.
    follows_merger: bool,
    preferred: LegalBody,
}

impl BookSubject<'_> {
    /// One collective never distributes for another.
    pub fn dividend(place: PlaceId) -> Self {
        Self { follows_merger: false, ..place.into() }
    }

    /// Decides between a village's two books, unless one of them holds the subject's money already.
    #[must_use]
    pub const fn preferring(self, body: LegalBody) -> Self {
        Self { preferred: body, ..self }
    }

    /// `own` are the books of the village in which the place was set up, and `successors` those of the village that it joined.
    pub fn choose_book(&self, mut own: Vec<Cashbook>, successors: Vec<Cashbook>) -> Option<Cashbook> {
        own.retain(|book| book.ended_on.is_none());
        if own.is_empty() && self.follows_merger {
            return successors.into_iter().find(|book| book.body == LegalBody::Committee && book.ended_on.is_none());
        }

        own.retain(|book| self.project.is_none_or(|project| book.was_created_before_project(project)));
        own.into_iter().min_by_key(|book| book.body != self.preferred)
    }
}

impl From<PlaceId> for BookSubject<'_> {
    fn from(place: PlaceId) -> Self {
        Self { place, holder: None, project: None, follows_merger: true, preferred: LegalBody::Committee }
    }
}

impl From<&Facility> for BookSubject<'_> {
    fn from(facility: &Facility) -> Self {
        Self { holder: Some(facility.id.uuid()), ..facility.place.into() }
    }
}

/// A project may have money from before a merger, so the successor's book must take it in.
impl<'a> From<&'a Project> for BookSubject<'a> {
    fn from(project: &'a Project) -> Self {
        Self { holder: Some(project.id.uuid()), project: Some(project), follows_merger: false, ..project.place.into() }
    }
}

/// A typed cost was paid before any book served the job, and so not by the successor.
impl From<&HouseholdWorksJob> for BookSubject<'_> {
    fn from(job: &HouseholdWorksJob) -> Self {
        Self { follows_merger: job.cost <= Some(Fen::default()), ..job.place.into() }
    }
}
