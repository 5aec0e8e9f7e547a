//! A row of a list is as public as its noun. Feeds and the API accept only rows that implement [`Public`].

use crate::{Beside, build, decide, manage, people, programme, share, stage};
use civic::public::{Listing, Public};

macro_rules! as_its_noun {
    ($($row:ty => $noun:ident,)*) => {$(
        impl Public for $row {
            fn public(&self) -> Option<Listing> {
                self.$noun.public()
            }
        }
    )*};
}

as_its_noun! {
    build::contribution::Shown => contribution,
    build::project::Listed => project,
    decide::matter::ListedMatter => matter,
    decide::meeting::ListedMeeting => meeting,
    decide::posting::ListedPosting => posting,
    decide::promise::list::ListedPromise => promise,
    decide::resolution::Listed => resolution,
    manage::facility::ListedFacility => facility,
    people::activity::ListedActivity => activity,
    people::organisation::ListedOrganisation => organisation,
    people::practice_base::ListedPracticeBase => base,
    programme::announcement::ListedAnnouncement => announcement,
    programme::disclosure::ListedDisclosure => disclosure,
    programme::programme::ListedProgramme => programme,
    share::case::ListedCase => case,
    stage::ListedStage => waiver,
}

impl<N: Public, T> Public for Beside<N, T> {
    fn public(&self) -> Option<Listing> {
        self.0.public()
    }
}
