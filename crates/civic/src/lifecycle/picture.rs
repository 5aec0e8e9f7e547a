//! The public photos of a matter: the place before and after (docs/reference/photos-and-maps.md).

use crate::id::{FileId, NeedId};
use crate::intake::need::Need;
use crate::lifecycle::matter::{Matter, MatterRefusal};
use crate::str_enum;
use crate::time::Day;

str_enum! {
    pub enum BeforeOrAfter = "picture-side" {
        /// A photo of the place before the work.
        Before = "before",
        /// A photo of the place after the work.
        After = "after",
    }
}

/// A published photo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Picture {
    pub file: FileId,
    /// The day on which the photo was submitted.
    pub on: Day,
    /// The need (resident's request) from which this photo was copied; only for a "before" photo. Erasing that need
    /// removes the picture.
    pub need: Option<NeedId>,
}

impl Picture {
    pub(crate) fn to_audit_text(self) -> String {
        format!("{} {} {}", self.file, self.on, self.need.map(|id| id.to_string()).unwrap_or_default())
    }
}

impl Matter {
    pub fn picture(&self, side: BeforeOrAfter) -> Option<Picture> {
        match side {
            BeforeOrAfter::Before => self.before,
            BeforeOrAfter::After => self.after,
        }
    }

    /// Sets the "before" or "after" picture. Refused unless the matter is public and not merged.
    pub fn set_picture(&self, side: BeforeOrAfter, picture: Picture) -> Result<Self, MatterRefusal> {
        match side {
            _ if self.merged_into.is_some() => Err(MatterRefusal::Merged),
            _ if !self.is_public() => Err(MatterRefusal::NotPublic),
            BeforeOrAfter::Before => Ok(Self { before: Some(picture), ..self.clone() }),
            BeforeOrAfter::After => Ok(Self { after: Some(Picture { need: None, ..picture }), ..self.clone() }),
        }
    }

    /// Whether a handler may publish this need's photo and map point on the matter. Never for a complaint or a private
    /// dispute.
    pub fn can_publish_media_of_need(&self, need: &Need) -> bool {
        self.is_public() && self.merged_into.is_none() && need.is_public()
    }

    /// Whether the matter's point came from `need`. Older releases published it unrounded.
    pub fn shows_point_of_need(&self, need: &Need) -> bool {
        need.point.is_some_and(|own| [Some(own), Some(own.rounded_for_public())].contains(&self.point))
    }

    /// Returns the matter without the picture and the map point that were copied from `need`.
    #[must_use]
    pub fn without_media_from_need(&self, need: &Need) -> Self {
        // List every field instead of using `..`, so that a new field does not compile until it is explicitly erased
        // or kept.
        Self {
            before: self.before.filter(|picture| picture.need != Some(need.id)),
            point: self.point.filter(|_| !self.shows_point_of_need(need)),
            id: self.id,
            place: self.place,
            title: self.title.clone(),
            number: self.number.clone(),
            private_number: self.private_number.clone(),
            categories: self.categories.clone(),
            kind: self.kind,
            plan: self.plan,
            stages: self.stages,
            is_small: self.is_small,
            ground: self.ground,
            status: self.status,
            beneficiaries: self.beneficiaries.clone(),
            result_name: self.result_name.clone(),
            merged_into: self.merged_into,
            created: self.created,
            after: self.after,
            version: self.version,
            programme: self.programme,
        }
    }
}
