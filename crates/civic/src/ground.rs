//! Whether that on which a thing rests still holds. The value is derived, stored with the thing, and not in its record.

use crate::build::project::{Project, ProjectState};
use crate::cash::levy::Levy;
use crate::decide::objection::{Objection, ObjectionOutcome, ObjectionTarget};
use crate::decide::posting::PublicNotice;
use crate::decide::resolution::{Resolution, ResolutionState};
use crate::id::{ProjectId, ResolutionId};
use crate::{refusals, str_enum};

str_enum! {
    pub enum Ground = "ground" {
        Holds = "holds",
        /// Suspended until a new vote: a recount or an objection overturned the resolution.
        Overturned = "overturned",
        /// Ended, because the works were stopped.
        Stopped = "stopped",
    }
}

refusals! {
    pub enum GroundRefusal {
        Fallen { state: Ground } => Conflict("refusal-ground-fallen").values(state),
    }
}

impl Ground {
    pub const fn holds(self) -> bool {
        matches!(self, Self::Holds)
    }

    pub const fn check_holds(self) -> Result<(), GroundRefusal> {
        if self.holds() { Ok(()) } else { Err(GroundRefusal::Fallen { state: self }) }
    }

    pub const fn is_overturned(self) -> bool {
        matches!(self, Self::Overturned)
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Basis {
    pub resolution: Option<ResolutionId>,
    pub project: Option<ProjectId>,
}

/// A thing whose ground holds. The rules that commit money or labour take nothing else.
#[derive(Debug)]
pub struct InForce<'a, T>(&'a T);

impl<T> std::ops::Deref for InForce<'_, T> {
    type Target = T;

    fn deref(&self) -> &T {
        self.0
    }
}

pub trait Grounded: Sized {
    fn rests_on(&self) -> Basis;

    /// The stored value.
    fn ground(&self) -> Ground;

    fn in_force(&self) -> Result<InForce<'_, Self>, GroundRefusal> {
        self.ground().check_holds().map(|()| InForce(self))
    }
}

impl Grounded for Resolution {
    fn rests_on(&self) -> Basis {
        Basis { resolution: Some(self.id), project: None }
    }

    fn ground(&self) -> Ground {
        self.ground
    }
}

impl Grounded for Project {
    fn rests_on(&self) -> Basis {
        Basis { resolution: self.resolution, project: Some(self.id) }
    }

    fn ground(&self) -> Ground {
        self.ground
    }
}

impl Grounded for Levy {
    fn rests_on(&self) -> Basis {
        Basis { resolution: self.adopted.map(|(id, _)| id), project: self.project }
    }

    fn ground(&self) -> Ground {
        self.ground
    }
}

/// A meeting's decision has fallen once all its resolutions have. A talk has none.
pub fn derive_for_meeting(resolutions: &[Resolution]) -> Ground {
    resolutions.iter().map(|resolution| resolution.ground).min().unwrap_or(Ground::Holds)
}

/// The facts of one matter from which its grounds follow.
pub struct GroundFacts {
    pub resolutions: Vec<Resolution>,
    pub postings: Vec<PublicNotice>,
    pub objections: Vec<Objection>,
    pub projects: Vec<Project>,
}

impl GroundFacts {
    fn is_overturned(&self, id: ResolutionId) -> bool {
        let is_sent_back = |posting: &PublicNotice| {
            self.objections.iter().any(|one| {
                one.against == ObjectionTarget::Posting(posting.id) && one.outcome == Some(ObjectionOutcome::ToMeeting)
            })
        };
        self.resolutions.iter().any(|one| one.id == id && one.state == ResolutionState::Void)
            || self.postings.iter().filter(|one| one.resolution == id).any(is_sent_back)
    }

    pub fn derive(&self, basis: Basis) -> Ground {
        let project = self.projects.iter().find(|one| Some(one.id) == basis.project);
        let mut cited = basis.resolution.into_iter().chain(project.and_then(|one| one.resolution));

        match project {
            Some(one) if one.state == ProjectState::Stopped => Ground::Stopped,
            _ if cited.any(|id| self.is_overturned(id)) => Ground::Overturned,
            _ => Ground::Holds,
        }
    }

    /// A matter stands as well as the best of its published projects.
    pub fn derive_for_matter(&self) -> Ground {
        self.projects
            .iter()
            .filter(|one| one.is_public())
            .map(|one| self.derive(one.rests_on()))
            .min()
            .unwrap_or(Ground::Holds)
    }
}
