//! What links lead to, for many links in a few statements.

use crate::decide::matter::stages;
use crate::{FromRow, Reader, Result, Tx, Value, sql};
use civic::decide::matter::PlanState;
use civic::id::{MeetingId, PostingId};
use civic::programme::evidence::Evidence;
use civic::stage::Stages;
use civic::time::Day;
use uuid::Uuid;

/// Links that one statement looks up. The rest of its places hold the id that nothing has.
const TOGETHER: usize = 40;

/// What stands behind a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Linked {
    /// The link.
    pub to: Evidence,
    /// The title of the matter, or of the first matter of a meeting without one.
    pub title: String,
    /// The public number of a matter and how far it is.
    pub matter: Option<(String, PlanState, Stages)>,
    /// The day of a meeting or a posting.
    pub day: Option<Day>,
}

struct OfMatter(Linked);
impl FromRow for OfMatter {
    const TABLE: &'static str = "matter";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (to, title) = (Evidence::Matter(row.get()?), row.get::<Option<String>>()?.unwrap_or_default());
        Ok(Self(Linked { to, title, matter: Some((row.get()?, row.token()?, stages(row)?)), day: None }))
    }
}

/// What stands behind the links, each once. What was merged leads to what it was merged into; what has no public number is left out.
pub fn behind(tx: &mut Tx<'_>, links: &[Evidence]) -> Result<Vec<Linked>> {
    let mut found = Vec::new();
    let (mut matters, mut meetings, mut postings) = (Vec::new(), Vec::new(), Vec::new());
    for link in links {
        match link {
            Evidence::Matter(id) => matters.push(id.uuid()),
            Evidence::Meeting(id) => meetings.push(id.uuid()),
            Evidence::Posting(id) => postings.push(id.uuid()),
        }
    }
    for ids in together(&mut matters) {
        let rows: Vec<OfMatter> = tx.all(
            sql!(
                "SELECT m.id, s.title, s.number, s.plan, s.build, s.manage, s.evaluate, s.share
                 FROM matter m JOIN matter s ON s.county_id = m.county_id AND s.id = COALESCE(m.merged_into, m.id)
                 WHERE m.county_id = $1 AND s.number IS NOT NULL AND m.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10,
                     $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26, $27, $28, $29, $30, $31, $32, $33, $34, $35,
                     $36, $37, $38, $39, $40, $41) LIMIT 40"
            ),
            &ids,
        )?;
        found.extend(rows.into_iter().map(|row| row.0));
    }
    for ids in together(&mut meetings) {
        let rows: Vec<(MeetingId, Option<String>, Option<Day>)> = tx.all(
            sql!(
                "SELECT n.id, COALESCE(n.title, (SELECT m.title FROM meeting_matter l
                     JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                     WHERE l.county_id = $1 AND l.meeting_id = n.id ORDER BY m.id LIMIT 1)), n.held_on
                 FROM meeting n WHERE n.county_id = $1 AND n.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10,
                     $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26, $27, $28, $29, $30, $31, $32, $33, $34, $35,
                     $36, $37, $38, $39, $40, $41) LIMIT 40"
            ),
            &ids,
        )?;
        found.extend(rows.into_iter().map(|(id, title, day)| dated(Evidence::Meeting(id), title, day)));
    }
    for ids in together(&mut postings) {
        let rows: Vec<(PostingId, Option<String>, Option<Day>)> = tx.all(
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
        found.extend(rows.into_iter().map(|(id, title, day)| dated(Evidence::Posting(id), title, day)));
    }
    Ok(found)
}

fn dated(to: Evidence, title: Option<String>, day: Option<Day>) -> Linked {
    Linked { to, title: title.unwrap_or_default(), matter: None, day }
}

/// The ids, each once, in rounds that are all equally long.
fn together(ids: &mut Vec<Uuid>) -> Vec<Vec<Value>> {
    ids.sort_unstable();
    ids.dedup();
    let round = |ids: &[Uuid]| {
        let nobody = std::iter::repeat(Uuid::nil());
        ids.iter().copied().chain(nobody).take(TOGETHER).map(Value::from).collect()
    };
    ids.chunks(TOGETHER).map(round).collect()
}
