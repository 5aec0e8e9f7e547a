//! The files of an announcement. The check of public texts cannot read them, so a second person does.

use super::announcement::{Announcement, AnnouncementRefusal};
use crate::id::{AccountId, FileId};
use crate::people::place::PlaceLevel;
use crate::people::second_party::took_part;
use crate::people::standing::StaffRole;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility};

pub const ATTACHMENTS_MAX: usize = 4;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attachments {
    pub files: Vec<FileId>,
    pub uploaded_by: Option<AccountId>,
    /// The post whose desk shows them. They are not public until it, or one above, has read them.
    pub awaited_post: Option<StaffRole>,
}

impl Attachments {
    pub fn new(files: Vec<FileId>, uploaded_by: Option<AccountId>, level: PlaceLevel) -> Self {
        let post = match level {
            PlaceLevel::County => StaffRole::County,
            PlaceLevel::Township => StaffRole::Township,
            PlaceLevel::Village | PlaceLevel::Hamlet => StaffRole::Supervision,
        };

        if files.is_empty() { Self::default() } else { Self { files, uploaded_by, awaited_post: Some(post) } }
    }

    pub fn publish(&self, reader: Option<AccountId>) -> Result<Self, AnnouncementRefusal> {
        match self.awaited_post {
            None => Err(AnnouncementRefusal::NoFileWaits),
            Some(_) if took_part(reader, [self.uploaded_by]) => Err(AnnouncementRefusal::OwnFile),
            Some(_) => Ok(Self { awaited_post: None, ..self.clone() }),
        }
    }
}

impl Announcement {
    pub(super) fn ask_second_reader(&self) -> Option<PendingTask> {
        Some(
            PendingTask::new_staff_task(PendingTaskKind::AttachmentRead, self.place)
                .with_addressee(PendingTaskAddressee::Post(self.attachments.awaited_post?))
                .with_visibility(PendingTaskVisibility::Staff)
                .with_excluded_account(self.attachments.uploaded_by)
                .with_title(&self.title)
                .with_pending_since_day(self.published)
                .with_last_shown_day(self.ended.unwrap_or(self.until)),
        )
    }
}

impl HasPersonalData for Announcement {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts(
            "announcement.uploaded_by",
            "so that another person reads a file before it is public",
        )]
    }
}
