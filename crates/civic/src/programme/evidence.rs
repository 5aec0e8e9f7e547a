//! Evidence of work done: links to records that are already public on the site. Staff fill in no
//! separate report, since those pages show the work (limits AF2, AF3).

use crate::id::{ActivityId, BaseId, CaseId, Id, MatterId, MeetingId, PlaceId, PostingId, ProgrammeId};
use crate::people::deed::DeedKind;
use crate::people::doer::Doer;
use crate::programme::programme::Programme;
use crate::programme::work_plan::TaskRefusal;
use crate::public::SearchListingKind;
use crate::time::Day;
use crate::token::StrEnum;
use uuid::Uuid;

/// Maximum number of evidence links per entity.
pub const EVIDENCE_LINKS_MAX: usize = 100;

/// A link to a public record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EvidenceLink {
    Matter(MatterId),
    Meeting(MeetingId),
    Posting(PostingId),
    Activity(ActivityId),
    Base(BaseId),
    Case(CaseId),
    /// Any other record that the search knows.
    Listed(SearchListingKind, Uuid),
    /// A deed that the search does not know, such as a report.
    Deed(DeedKind, Uuid),
}

impl EvidenceLink {
    fn split(self) -> (&'static str, Uuid) {
        match self {
            Self::Matter(id) => ("matter", id.uuid()),
            Self::Meeting(id) => ("meeting", id.uuid()),
            Self::Posting(id) => ("posting", id.uuid()),
            Self::Activity(id) => ("activity", id.uuid()),
            Self::Base(id) => ("base", id.uuid()),
            Self::Case(id) => ("case", id.uuid()),
            Self::Listed(kind, id) => (kind.as_str(), id),
            Self::Deed(kind, id) => (kind.as_str(), id),
        }
    }

    pub fn record_id(self) -> Uuid {
        self.split().1
    }

    /// Serialises the link for database columns and the audit log, such as `matter:` followed by the id.
    pub fn to_storage_string(self) -> String {
        let (kind, id) = self.split();
        format!("{kind}:{id}")
    }

    /// Inverse of `to_storage_string`.
    pub fn parse(word: &str) -> Option<Self> {
        let (kind, id) = word.split_once(':')?;
        match kind {
            "matter" => Id::parse(id).map(Self::Matter),
            "meeting" | "talk" => Id::parse(id).map(Self::Meeting),
            "posting" => Id::parse(id).map(Self::Posting),
            "activity" => Id::parse(id).map(Self::Activity),
            "base" | "practice_base" => Id::parse(id).map(Self::Base),
            "case" => Id::parse(id).map(Self::Case),
            // A plan is no evidence of itself.
            "programme" | "local_brand" | "task" | "retirement" => None,
            _ => {
                let id = Uuid::try_parse(id).ok()?;
                let listed = SearchListingKind::parse(kind).map(|kind| Self::Listed(kind, id));
                listed.or_else(|| DeedKind::parse(kind).map(|kind| Self::from_deed(kind, id)))
            }
        }
    }

    pub fn from_listing(kind: SearchListingKind, id: Uuid) -> Option<Self> {
        Self::parse(&format!("{}:{id}", kind.as_str()))
    }

    pub const fn matter_id(self) -> Option<MatterId> {
        match self {
            Self::Matter(id) => Some(id),
            _ => None,
        }
    }
}

/// Joins links with commas, for one database column or audit log field.
pub fn join_evidence_links(links: &[EvidenceLink]) -> String {
    links.iter().map(|link| link.to_storage_string()).collect::<Vec<_>>().join(",")
}

/// Inverse of `join_evidence_links`.
pub fn parse_evidence_links(words: &str) -> Option<Vec<EvidenceLink>> {
    words.split(',').filter(|word| !word.is_empty()).map(EvidenceLink::parse).collect()
}

/// Joins ids with commas, for one database column or audit log field.
pub fn join_ids_with_commas<T>(ids: &[Id<T>]) -> String {
    ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
}

/// Inverse of `join_ids_with_commas`.
pub fn parse_comma_separated_ids<T>(words: &str) -> Option<Vec<Id<T>>> {
    words.split(',').filter(|word| !word.is_empty()).map(Id::parse).collect()
}

/// Removes duplicates, keeping the order and at most `EVIDENCE_LINKS_MAX` links.
pub fn dedup_evidence_links(links: &[EvidenceLink]) -> Vec<EvidenceLink> {
    let mut once: Vec<EvidenceLink> = Vec::new();
    for link in links {
        if !once.contains(link) && once.len() < EVIDENCE_LINKS_MAX {
            once.push(*link);
        }
    }
    once
}

/// The doers, place and date of a record.
#[derive(Clone, Debug, Default)]
pub struct RecordedWork {
    pub doers: Vec<Doer>,
    /// Its place and those above.
    pub path: Vec<PlaceId>,
    /// The programmes that its matters belong to.
    pub programmes: Vec<ProgrammeId>,
    /// The day on which it was done. A matter that is still open has none.
    pub day: Option<Day>,
    /// Whether it goes on after that day, as a base does.
    pub is_lasting: bool,
    pub is_pending: bool,
}

/// Those whose work counts for a task.
#[derive(Clone, Debug)]
pub struct TaskCircle {
    pub programme: Programme,
    /// Owner, helpers, their branches, and the programme's lead and office.
    pub doers: Vec<Doer>,
    /// The places that an owner or helper runs, and those that joined the programme. All work there counts.
    pub places: Vec<PlaceId>,
}

impl TaskCircle {
    pub fn check_counts(&self, work: &RecordedWork) -> Result<(), TaskRefusal> {
        let is_related = work.doers.iter().any(|doer| self.doers.contains(doer))
            || work.path.iter().any(|place| self.places.contains(place))
            || work.programmes.contains(&self.programme.id);

        if !is_related {
            Err(TaskRefusal::Unrelated)
        } else if work.is_pending {
            Err(TaskRefusal::Unfinished)
        } else if !work.is_lasting && work.day.is_some_and(|day| day < self.programme.from) {
            Err(TaskRefusal::NotDuringProgramme)
        } else {
            Ok(())
        }
    }
}

/// The day on which a task was done, from the days of its evidence: the last of them, however late somebody linked it.
pub fn find_day_done(days: &[Option<Day>], programme: &Programme, today: Day) -> Day {
    let last = days.iter().map(|day| day.unwrap_or(today)).max();
    last.unwrap_or(today).max(programme.from).min(today)
}

/// The words by which a work plan asks for a kind of record. They only order the suggestions.
const KIND_WORDS: [(&str, &str); 13] = [
    ("survey", "调研 调查 问卷 评选 评议"),
    ("meeting", "屋场会 夜话 议事 说事 恳谈 商量"),
    ("activity", "培训 动员 部署 联谊 学习 帮办"),
    ("organisation", "分会 商会 联谊会 成立 组建"),
    ("base", "基地"),
    ("case", "案例"),
    ("claim", "奖补 以奖代补"),
    ("final_account", "账目 决算 的账"),
    ("announcement", "账目 的账 公开 通知 宣传"),
    ("matter", "小事 实事"),
    ("match", "牵线 搭桥 对接 结对"),
    ("report", "总结 报告 年报"),
    ("promise", "承诺 兑现"),
];

/// How well a record with this text shows a task: 0 if not at all, 1 by its kind alone, and more by shared words.
pub fn measure_fit(goal: &str, link: EvidenceLink, text: &str) -> usize {
    let (kind, _) = link.split();
    let named = KIND_WORDS.iter().filter(|(_, words)| words.split(' ').any(|word| goal.contains(word)));
    let wanted: Vec<_> = named.map(|(kind, _)| *kind).collect();
    let can_be_anything = matches!(kind, "activity" | "survey" | "announcement" | "organisation");

    match crate::synonyms::count_shared_terms(goal, text) {
        _ if !wanted.is_empty() && !wanted.contains(&kind) => 0,
        0 => usize::from(!wanted.is_empty() && !can_be_anything),
        shared => shared + 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;

    #[test]
    fn links_are_read_back_and_anything_else_is_none() {
        let links = [
            EvidenceLink::Matter(Id::from(Uuid::from_u128(1))),
            EvidenceLink::Meeting(Id::from(Uuid::from_u128(2))),
            EvidenceLink::Posting(Id::from(Uuid::from_u128(3))),
        ];
        assert_eq!(parse_evidence_links(&join_evidence_links(&links)).as_deref(), Some(links.as_slice()));
        assert_eq!(parse_evidence_links(""), Some(Vec::new()));
        for wrong in ["need:00000000-0000-0000-0000-000000000001", "matter:1", "matter", "matter:,x"] {
            assert_eq!(parse_evidence_links(wrong), None, "{wrong}");
        }
        assert_eq!(dedup_evidence_links(&[links[0], links[1], links[0]]), links[..2]);
    }

    #[test]
    fn a_record_fits_by_the_kind_that_the_task_names_or_by_its_subject() {
        for (goal, kind, text, fits) in [
            ("开展大调研", "survey", "赶集 大调研", true),
            ("开展大调研", "survey", "一镇一品 综合评选", false),
            ("建成实践基地", "base", "孙家", true),
            ("开展大调研", "activity", "调研后的聚餐", false),
            ("举办骨干培训", "activity", "春季联谊", false),
            ("建好18个分会", "organisation", "第一分会", true),
            ("开好动员会", "organisation", "监督委员会", false),
            ("修好路灯", "matter", "巷子里该装照明了", true),
            ("修好路灯", "matter", "鼓坏了两面", false),
            ("牵线搭桥", "match", "挖掘机", true),
            ("牵线搭桥", "organisation", "官桥镇新联会分会", false),
        ] {
            let link = EvidenceLink::parse(&format!("{kind}:0197a0b0-0000-7000-8000-000000000001")).unwrap();
            assert_eq!(measure_fit(goal, link, text) > 0, fits, "{goal} {text}");
        }
    }
}
