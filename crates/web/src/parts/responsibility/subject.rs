//! This module loads the subject of a responsibility matrix (a matter, project or facility) with its matrix.

use crate::parts::project;
use app::{Error, Result};
use civic::id::{FacilityId, MatterId, PlaceId, ProgrammeId};
use civic::lifecycle::code::PublicNumber;
use civic::people::organisation::Organisation;
use civic::people::place::{Place, find_village};
use civic::people::responsibility::{ResponsibilitySubject, ResponsibilitySubjectKind};
use civic::people::standing::Visibility;
use civic::title::{Title, Titled};
use civic::token::StrEnum;
use store::Tx;
use store::lifecycle::matter;
use store::manage::facility;
use store::people::place;
use store::people::responsibility::{self, ResponsibilityWithOrganisation};
use uuid::Uuid;

/// A public matter, project or facility with its responsibility matrix.
pub struct SubjectWithResponsibilities {
    pub subject: ResponsibilitySubject,
    /// The subject's place and its ancestors, innermost first.
    pub ancestors: Vec<Place>,
    pub title: Title,
    /// The subject itself, if it is a matter.
    pub matter: Option<civic::lifecycle::matter::Matter>,
    /// The subject's public number, or a project's id.
    pub key: String,
    pub matrix: Vec<ResponsibilityWithOrganisation>,
}

pub fn matrix_url(kind: ResponsibilitySubjectKind, key: &str) -> String {
    format!("/matrix/{}/{key}", kind.as_str())
}

impl SubjectWithResponsibilities {
    pub fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }

    pub fn url(&self) -> String {
        matrix_url(self.subject.kind, &self.key)
    }

    /// Lists the organisations that can be assigned a role in the responsibility matrix.
    pub fn list_candidate_organisations(&self, tx: &mut Tx<'_>) -> Result<Vec<Organisation>> {
        Ok(responsibility::list_candidate_organisations(
            tx,
            &self.place_path(),
            find_village(&self.ancestors).map(|village| village.id),
        )?)
    }
}

/// Loads the subject named by the URL's kind and key.
pub fn load_subject_by_key(tx: &mut Tx<'_>, kind: &str, key: &str) -> Result<SubjectWithResponsibilities> {
    let kind = ResponsibilitySubjectKind::parse(kind).ok_or(Error::NotFound)?;
    let number = || PublicNumber::parse(key).map_err(|_| Error::NotFound);
    let id = match kind {
        ResponsibilitySubjectKind::Matter => matter::get_by_number(tx, &number()?)?.id.uuid(),
        ResponsibilitySubjectKind::Project => project::parse_project_id(key)?.uuid(),
        ResponsibilitySubjectKind::Programme => Uuid::try_parse(key).map_err(|_| Error::NotFound)?,
        ResponsibilitySubjectKind::Facility => facility::get_by_number(tx, &number()?)?.id.uuid(),
    };
    load_subject(tx, kind, id)
}

/// Loads a subject by id. A draft has no matrix and gives 404.
pub fn load_subject(tx: &mut Tx<'_>, kind: ResponsibilitySubjectKind, id: Uuid) -> Result<SubjectWithResponsibilities> {
    let mut own_matter = None;
    let (place, matter, title, key) = match kind {
        ResponsibilitySubjectKind::Matter => {
            let one = tx.get(MatterId::from(id))?;
            own_matter = Some(one.clone());
            (one.place, Some(one.id), one.to_title(), one.number.ok_or(Error::NotFound)?.to_string())
        }
        ResponsibilitySubjectKind::Project => {
            let loaded = project::load_project_data(tx, id.into())?;
            if loaded.visibility() != Visibility::Public {
                return Err(Error::NotFound);
            }
            (loaded.project.place, Some(loaded.project.matter), loaded.project.to_title(), id.to_string())
        }
        ResponsibilitySubjectKind::Programme => {
            let one = tx.get(ProgrammeId::from(id))?;
            (one.place, None, Title::without_ground(one.name), id.to_string())
        }
        ResponsibilitySubjectKind::Facility => {
            let one = tx.get(FacilityId::from(id))?;
            (one.place, one.matter, Title::without_ground(one.sheet.name), one.number.to_string())
        }
    };
    let (ancestors, matrix) = (place::ancestors(tx, place)?, responsibility::list_with_organisations(tx, id)?);
    Ok(SubjectWithResponsibilities {
        subject: ResponsibilitySubject { kind, id, place, matter },
        ancestors,
        title,
        matter: own_matter,
        key,
        matrix,
    })
}
