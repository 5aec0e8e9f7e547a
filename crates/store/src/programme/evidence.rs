//! Resolves evidence links in batches, with few SQL statements.

use crate::search::SearchHit;
use crate::{FromRow, Result, RowReader, Tx, Value, args, sql};
use civic::decide::meeting::InformalMeetingFormat;
use civic::ground::Ground;
use civic::id::PostingId;
use civic::lifecycle::status::MatterStatus;
use civic::people::deed::Deed;
use civic::programme::evidence::EvidenceLink;
use civic::public::SearchListingKind;
use civic::time::Day;
use civic::title::Title;
use civic::token::StrEnum;
use surveys::survey::SurveyTemplate;
use uuid::Uuid;

/// Number of links per SQL statement. Unused parameters are padded with the nil id.
const LINKS_PER_STATEMENT: usize = 40;

/// The target of an evidence link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolvedEvidence {
    pub to: EvidenceLink,
    /// The target's title. A meeting without one uses its first matter's.
    pub title: Title,
    /// For a matter: its public number and status.
    pub matter: Option<(String, MatterStatus)>,
    /// The day of the record, or that on which a matter ended.
    pub day: Option<Day>,
    /// Set for `EvidenceLink::Listed`.
    pub hit: Option<SearchHit>,
    /// Set for `EvidenceLink::Deed`.
    pub deed: Option<Deed>,
    /// The translation key of a talk's form or a survey's template.
    pub kind_key: Option<String>,
}

struct MatterEvidenceRow(ResolvedEvidence);
impl FromRow for MatterEvidenceRow {
    const TABLE: &'static str = "matter";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (to, title) = (EvidenceLink::Matter(row.get()?), row.get::<Option<String>>()?.unwrap_or_default());
        Ok(Self(ResolvedEvidence {
            to,
            title: Title::without_ground(title),
            matter: Some((row.get()?, crate::lifecycle::status::read_status(row)?)),
            day: row.get()?,
            hit: None,
            deed: None,
            kind_key: None,
        }))
    }
}

/// Resolves each distinct link. A merged matter resolves to its successor, and matters without a public number are
/// omitted.
pub fn resolve_links(tx: &mut Tx<'_>, links: &[EvidenceLink]) -> Result<Vec<ResolvedEvidence>> {
    let mut found = Vec::new();
    let (mut matters, mut meetings, mut postings) = (Vec::new(), Vec::new(), Vec::new());
    let mut others = Vec::new();
    let mut listed = Vec::new();
    let mut deeds = Vec::new();
    for link in links {
        match link {
            EvidenceLink::Matter(id) => matters.push(id.uuid()),
            EvidenceLink::Meeting(id) => meetings.push(id.uuid()),
            EvidenceLink::Posting(id) => postings.push(id.uuid()),
            EvidenceLink::Activity(id) => others.push(id.uuid()),
            EvidenceLink::Base(id) => others.push(id.uuid()),
            EvidenceLink::Case(id) => others.push(id.uuid()),
            EvidenceLink::Listed(_, id) => listed.push(*id),
            EvidenceLink::Deed(_, id) => deeds.push(*id),
        }
    }
    for ids in split_into_padded_batches(&mut matters) {
        let rows: Vec<MatterEvidenceRow> = tx.fetch_all(
            sql!(
                "SELECT m.id, s.title, s.number, s.phase, s.caveat, s.open_stage, s.ended_on
                 FROM matter m JOIN matter s ON s.county_id = m.county_id AND s.id = COALESCE(m.merged_into, m.id)
                 WHERE m.county_id = $1 AND s.number IS NOT NULL AND m.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10,
                     $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26, $27, $28, $29, $30, $31, $32, $33, $34, $35,
                     $36, $37, $38, $39, $40, $41) LIMIT 40"
            ),
            &ids,
        )?;
        found.extend(rows.into_iter().map(|row| row.0));
    }
    for ids in split_into_padded_batches(&mut meetings) {
        let rows: Vec<(_, _, _, Option<String>)> = tx.fetch_all(
            sql!(
                "SELECT n.id, COALESCE(n.title, (SELECT m.title FROM meeting_matter l
                     JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                     WHERE l.county_id = $1 AND l.meeting_id = n.id ORDER BY m.id LIMIT 1)), n.held_on, n.form
                 FROM meeting n WHERE n.county_id = $1 AND n.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10,
                     $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26, $27, $28, $29, $30, $31, $32, $33, $34, $35,
                     $36, $37, $38, $39, $40, $41) LIMIT 40"
            ),
            &ids,
        )?;
        found.extend(rows.into_iter().map(|(id, title, day, form)| ResolvedEvidence {
            kind_key: form.as_deref().and_then(InformalMeetingFormat::parse).map(StrEnum::key),
            ..build_dated_evidence(EvidenceLink::Meeting(id), title, day)
        }));
    }
    for ids in split_into_padded_batches(&mut postings) {
        let rows: Vec<(PostingId, Option<String>, Option<Day>)> = tx.fetch_all(
            sql!(
                "SELECT p.id, m.title, p.posted_on
                 FROM posting p JOIN resolution r ON r.county_id = p.county_id AND r.id = p.resolution_id
                     JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
                 WHERE p.county_id = $1 AND p.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10,
                     $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26, $27, $28, $29, $30, $31, $32, $33, $34, $35,
                     $36, $37, $38, $39, $40, $41) LIMIT 40"
            ),
            &ids,
        )?;
        found.extend(
            rows.into_iter().map(|(id, title, day)| build_dated_evidence(EvidenceLink::Posting(id), title, day)),
        );
    }
    for ids in split_into_padded_batches(&mut others) {
        let rows: Vec<(String, Uuid, Option<String>, Option<Day>)> = tx.fetch_all(
            sql!(
                "SELECT r.kind, r.id, r.title, r.dated FROM (
                   SELECT 'activity' AS kind, id, purpose AS title, held_on AS dated FROM activity WHERE county_id = $1 AND state = 'held'
                   UNION ALL SELECT 'base', id, name, since FROM practice_base WHERE county_id = $1
                   UNION ALL SELECT 'case', id, title, published_on FROM matter_case WHERE county_id = $1 AND state <> 'draft') r
                 WHERE r.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24,
                   $25, $26, $27, $28, $29, $30, $31, $32, $33, $34, $35, $36, $37, $38, $39, $40, $41) LIMIT 40"
            ),
            &ids,
        )?;
        found.extend(rows.into_iter().filter_map(|(kind, id, title, day)| {
            Some(build_dated_evidence(EvidenceLink::parse(&format!("{kind}:{id}"))?, title, day))
        }));
    }

    found.extend(resolve_listed(tx, listed)?);
    found.extend(resolve_deeds(tx, &deeds)?);
    Ok(found)
}

/// Finds these records among the deeds.
pub fn resolve_deeds(tx: &mut Tx<'_>, ids: &[Uuid]) -> Result<Vec<ResolvedEvidence>> {
    let resolve = |deed: Deed| {
        let dated = build_dated_evidence(deed.to_evidence(), Some(deed.title.clone()), Some(deed.day));
        ResolvedEvidence { deed: Some(deed), ..dated }
    };

    Ok(crate::people::deed::list_by_records(tx, ids)?.into_iter().map(resolve).collect())
}

struct ListedEvidenceRow {
    hit: SearchHit,
    template: Option<SurveyTemplate>,
    ground: Option<Ground>,
}

impl FromRow for ListedEvidenceRow {
    const TABLE: &'static str = SearchHit::TABLE;
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { hit: SearchHit::from_row(row)?, template: row.get_enum_or_none()?, ground: row.get_enum_or_none()? })
    }
}

/// Finds these records in the search index.
pub fn resolve_listed(tx: &mut Tx<'_>, mut ids: Vec<Uuid>) -> Result<Vec<ResolvedEvidence>> {
    let mut rows = Vec::new();
    for batch in split_into_padded_batches(&mut ids) {
        rows.extend(tx.fetch_all::<ListedEvidenceRow>(sql!(
                "SELECT t.kind, t.row_id, t.seat, t.number, t.stage,
                 COALESCE((SELECT s.closed_on FROM survey s WHERE s.county_id = $1 AND s.id = t.row_id), t.on_day),
                 t.title, t.text, p.name, p.code, t.parent_id,
                 (SELECT s.template FROM survey s WHERE s.county_id = $1 AND s.id = t.row_id),
                 COALESCE((SELECT j.ground FROM project j WHERE j.county_id = $1 AND j.id IN (t.row_id, t.parent_id) LIMIT 1),
                     (SELECT r.ground FROM resolution r WHERE r.county_id = $1 AND r.id = t.row_id))
                 FROM listing l CROSS JOIN search_text t CROSS JOIN place p
                 WHERE l.county_id = $1 AND t.county_id = $1 AND t.kind = l.kind AND t.row_id = l.noun_id AND p.county_id = $1 AND p.id = t.place_id
                     AND l.noun_id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21,
                         $22, $23, $24, $25, $26, $27, $28, $29, $30, $31, $32, $33, $34, $35, $36, $37, $38, $39, $40, $41) LIMIT 40"
), &batch)?);
    }

    let resolve = |ListedEvidenceRow { hit, template, ground }| {
        Some(ResolvedEvidence {
            to: EvidenceLink::from_listing(hit.kind, hit.id)?,
            title: Title::new(&hit.title, ground.unwrap_or(Ground::Holds)),
            matter: None,
            day: Some(hit.day),
            hit: Some(hit),
            deed: None,
            kind_key: template.map(StrEnum::key),
        })
    };
    Ok(rows.into_iter().filter_map(resolve).collect())
}

fn build_dated_evidence(to: EvidenceLink, title: Option<String>, day: Option<Day>) -> ResolvedEvidence {
    ResolvedEvidence {
        to,
        title: Title::without_ground(title.unwrap_or_default()),
        matter: None,
        day,
        hit: None,
        deed: None,
        kind_key: None,
    }
}

/// Splits the distinct ids into batches padded to equal length.
fn split_into_padded_batches(ids: &mut Vec<Uuid>) -> Vec<[Value; LINKS_PER_STATEMENT]> {
    ids.sort_unstable();
    ids.dedup();
    ids.chunks(LINKS_PER_STATEMENT).map(crate::pad_id_list).collect()
}

pub fn get_facility_link(tx: &mut Tx<'_>, number: &str) -> Result<EvidenceLink> {
    let row: Option<(Uuid,)> =
        tx.fetch_optional(sql!("SELECT id FROM facility WHERE county_id = $1 AND number = $2 LIMIT 1"), args![number])?;
    row.map(|(id,)| EvidenceLink::Listed(SearchListingKind::Facility, id)).ok_or(crate::Error::Missing)
}
