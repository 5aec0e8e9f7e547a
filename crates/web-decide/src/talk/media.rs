//! The voice recording and the photo of a discussion point. Only the meeting's organisers can download them, and the
//! worker deletes them when they expire.

use app::Result;
use app::decide::talk::commands::DiscussionPointInput;
use store::UnitOfWork;
use store::files::FileKind;
use web::parts::voice_note::{self, StoredVoiceNote};
use web::{FormState, RequestContext, StoredPhoto, save_photo_bytes, save_photos};

/// Files that are sanitised and on disk, but have no database rows yet.
#[derive(Clone, Debug, Default)]
pub struct DiscussionPointMedia {
    voice: Option<StoredVoiceNote>,
    photo: Option<StoredPhoto>,
}

/// Validated files, or the translation key of the reason why they are permanently rejected.
pub type MediaValidationResult = std::result::Result<DiscussionPointMedia, &'static str>;

impl DiscussionPointMedia {
    /// Reads the fields rendered by the template macro `point::media`. Errors are attached to their fields.
    pub async fn from_form(ctx: &RequestContext, form: &mut FormState) -> Result<Self> {
        Ok(Self {
            photo: save_photos(ctx, form, "photo", (0, 1)).await?.pop(),
            voice: voice_note::store_voice_note_from_form(ctx, form).await?,
        })
    }

    /// Validates and stores a recording. The caller applies the rate limit.
    pub async fn from_voice_bytes(ctx: &RequestContext, bytes: Vec<u8>) -> Result<MediaValidationResult> {
        Ok(voice_note::store_voice_note_from_bytes(ctx, bytes)
            .await?
            .map(|kept| Self { voice: Some(kept), photo: None }))
    }

    /// Validates and stores a photo, without its metadata. The caller applies the rate limit.
    pub async fn from_photo_bytes(ctx: &RequestContext, bytes: Vec<u8>) -> Result<MediaValidationResult> {
        Ok(save_photo_bytes(ctx, bytes).await?.map(|photo| Self { voice: None, photo: Some(photo) }))
    }

    pub const fn has_voice(&self) -> bool {
        self.voice.is_some()
    }

    /// Inserts the database rows for the recording and the photo, and returns the point `said` with their ids in
    /// `voice` and `photo`.
    pub fn attach_to_point_input(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        said: DiscussionPointInput,
    ) -> store::Result<DiscussionPointInput> {
        let voice = self.voice.as_ref().map(|kept| kept.insert_row(uow)).transpose()?;
        let photo = self.photo.as_ref().map(|one| one.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance));
        Ok(DiscussionPointInput { voice: voice.or(said.voice), photo: photo.transpose()?.or(said.photo), ..said })
    }
}
