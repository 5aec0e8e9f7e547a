//! A deed is something that an organisation or an office did, as another public record shows it. Nobody enters one (AF2).

use crate::ground::Ground;
use crate::id::{MatterId, OrganisationId, PlaceId};
use crate::people::doer::Doer;
use crate::programme::evidence::EvidenceLink;
use crate::public::SearchListingKind;
use crate::str_enum;
use crate::time::Day;
use crate::title::{Title, Titled};
use crate::token::StrEnum;
use std::collections::BTreeSet;
use uuid::Uuid;

str_enum! {
    pub enum DeedKind = "deed-kind" {
        /// A talk that it called, or at which it took on a job.
        Talk = "talk",
        Activity = "activity",
        /// A promise that it kept.
        Promise = "promise",
        /// A running base of which it is host or partner.
        Base = "base",
        /// An offer that met a want (牵线搭桥).
        Match = "match",
        /// Money, labour or things that it gave under its name.
        Gift = "gift",
        /// Its opinion on an option.
        Advice = "advice",
        Survey = "survey",
        Announcement = "announcement",
        /// A published annual report.
        Report = "report",
        /// A matter that was done, in which it had a part.
        Result = "result",
        /// The same for a matter that failed.
        Failure = "failure",
    }
}

/// The public matter that a deed served.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServedMatter {
    pub id: MatterId,
    pub number: String,
    pub is_answered: bool,
}

/// One doer's part in one record. A record with several doers gives several deeds with the same `kind` and `id`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deed {
    pub kind: DeedKind,
    pub id: Uuid,
    /// The record whose page shows it: the project of a gift, the matter of an opinion, and otherwise `id`.
    pub page: Uuid,
    pub doer: Doer,
    pub doer_name: String,
    pub place: PlaceId,
    pub place_name: String,
    /// The day on which it was done. A base counts from this day on.
    pub day: Day,
    /// Empty if the record has no words of its own.
    pub title: String,
    /// The token of a talk's form, an activity's kind, a match's trade or a gift's ground, or the last day of a report's period.
    pub detail: String,
    pub matter: Option<ServedMatter>,
}

impl Titled for Deed {
    fn to_title(&self) -> Title {
        let ground = Ground::parse(&self.detail).filter(|_| self.kind == DeedKind::Gift);
        Title::new(&self.title, ground.unwrap_or(Ground::Holds))
    }
}

impl Deed {
    pub fn falls_in(&self, from: Day, until: Day) -> bool {
        self.day <= until && (self.day >= from || self.kind == DeedKind::Base)
    }

    pub fn to_evidence(&self) -> EvidenceLink {
        EvidenceLink::from_deed(self.kind, self.page)
    }
}

impl EvidenceLink {
    pub fn from_deed(kind: DeedKind, page: Uuid) -> Self {
        match kind {
            DeedKind::Talk => Self::Meeting(page.into()),
            DeedKind::Activity => Self::Activity(page.into()),
            DeedKind::Base => Self::Base(page.into()),
            DeedKind::Advice | DeedKind::Result | DeedKind::Failure => Self::Matter(page.into()),
            DeedKind::Gift => Self::Listed(SearchListingKind::Project, page),
            DeedKind::Survey => Self::Listed(SearchListingKind::Survey, page),
            DeedKind::Announcement => Self::Listed(SearchListingKind::Announcement, page),
            DeedKind::Promise | DeedKind::Match | DeedKind::Report => Self::Deed(kind, page),
        }
    }
}

/// Groups the deeds of each record, which must stand side by side. Figures and lists count these groups.
pub fn group_by_record(deeds: &[Deed]) -> impl Iterator<Item = &[Deed]> {
    deeds.chunk_by(|deed, next| deed.kind == next.kind && deed.id == next.id)
}

pub fn count_records(deeds: &[Deed], kind: DeedKind) -> usize {
    group_by_record(deeds).filter(|parts| parts.iter().any(|deed| deed.kind == kind)).count()
}

/// What an association did in a period, as effective coverage counts it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WorkDone {
    pub activities: u32,
    /// Those of them that kept a promise, or served a public matter that has been answered.
    pub handled: u32,
}

impl WorkDone {
    /// Announcements and reports only tell of work. The end of a matter counts unless another deed for that matter does.
    pub fn tally(deeds: &[Deed], of: OrganisationId, from: Day, until: Day) -> Self {
        let (endings, acts): (Vec<_>, Vec<_>) = deeds
            .iter()
            .filter(|deed| deed.doer == Doer::Organisation(of) && deed.falls_in(from, until))
            .filter(|deed| !matches!(deed.kind, DeedKind::Announcement | DeedKind::Report))
            .partition(|deed| matches!(deed.kind, DeedKind::Result | DeedKind::Failure));
        let served: BTreeSet<_> = acts.iter().filter_map(|deed| Some(deed.matter.as_ref()?.id.uuid())).collect();

        let mut done = Self::default();
        for deed in acts.into_iter().chain(endings.into_iter().filter(|deed| !served.contains(&deed.id))) {
            let is_handled =
                deed.kind == DeedKind::Promise || deed.matter.as_ref().is_some_and(|matter| matter.is_answered);
            done.activities += 1;
            done.handled += u32::from(is_handled);
        }
        done
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::token::StrEnum;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }

    fn deed(kind: DeedKind, id: u128, on: &str, matter: Option<u128>) -> Deed {
        Deed {
            kind,
            id: Uuid::from_u128(id),
            page: Uuid::from_u128(id),
            doer: Doer::Organisation(Uuid::from_u128(1).into()),
            doer_name: String::new(),
            place: Uuid::nil().into(),
            place_name: String::new(),
            day: day(on),
            title: String::new(),
            detail: String::new(),
            matter: matter.map(|id| ServedMatter {
                id: Uuid::from_u128(id).into(),
                number: String::new(),
                is_answered: true,
            }),
        }
    }

    #[test]
    fn work_counts_once_and_telling_of_it_does_not() {
        let deeds = [
            deed(DeedKind::Talk, 2, "2026-03-01", None),
            deed(DeedKind::Talk, 3, "2025-12-31", None),
            deed(DeedKind::Base, 4, "2024-05-01", None),
            deed(DeedKind::Promise, 5, "2026-04-01", Some(6)),
            deed(DeedKind::Result, 6, "2026-04-02", Some(6)),
            deed(DeedKind::Result, 7, "2026-04-02", Some(7)),
            deed(DeedKind::Announcement, 8, "2026-04-02", None),
        ];
        let tally = |of| WorkDone::tally(&deeds, Uuid::from_u128(of).into(), day("2026-01-01"), day("2026-12-31"));

        assert_eq!(tally(1), WorkDone { activities: 4, handled: 2 });
        assert_eq!(tally(9), WorkDone::default());
    }

    #[test]
    fn every_deed_is_evidence_that_can_be_stored() {
        for kind in DeedKind::ALL {
            let link = deed(*kind, 2, "2026-03-01", None).to_evidence();
            assert_eq!(EvidenceLink::parse(&link.to_storage_string()), Some(link));
        }
    }
}
