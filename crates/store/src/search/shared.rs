//! Loads a public text by id for a share card (link preview image). The search index holds nothing private, so neither
//! does the card.

use super::{SearchDocument, SearchHit};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::ground::Ground;
use civic::id::PlaceId;
use civic::public::SearchListingKind;
use civic::title::Title;
use civic::token::StrEnum;
use uuid::Uuid;

const HITS_PER_STATEMENT: usize = 25;

pub struct Excerpt {
    pub title: Title,
    /// The first 200 characters.
    pub text: String,
    pub place: PlaceId,
}

impl FromRow for Excerpt {
    const TABLE: &'static str = "search_text";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { title: row.get_title()?, text: row.get()?, place: row.get()? })
    }
}

/// `None` for a draft or a withdrawn text. An overturned resolution has no card, so its ground is not read.
pub fn find_excerpt(tx: &mut Tx<'_>, kind: SearchListingKind, id: Uuid) -> Result<Option<Excerpt>> {
    tx.fetch_optional(
        sql!("SELECT t.title, COALESCE((SELECT j.ground FROM project j WHERE j.county_id = $1 AND j.id IN (t.row_id, t.parent_id) LIMIT 1),
                (SELECT m.ground FROM matter m WHERE m.county_id = $1 AND m.id = t.row_id), 'holds'), SUBSTR(t.text, 1, 200), t.place_id
            FROM search_text t WHERE t.county_id = $1 AND t.kind = $2 AND t.row_id = $3"),
        args![kind.as_str(), id],
    )
}

/// Lists the title of each hit with its ground, which the index does not hold.
pub fn list_titles(tx: &mut Tx<'_>, hits: &[SearchHit]) -> Result<Vec<Title>> {
    let ids: Vec<Uuid> = hits.iter().map(|hit| hit.id).collect();
    let mut grounds: Vec<(Uuid, Option<String>)> = Vec::new();

    for batch in ids.chunks(HITS_PER_STATEMENT) {
        grounds.extend(tx.fetch_all::<(Uuid, Option<String>)>(
            sql!("SELECT l.noun_id, COALESCE((SELECT j.ground FROM project j WHERE j.county_id = $1 AND j.id IN (l.noun_id, l.parent_id) LIMIT 1),
                    (SELECT m.ground FROM matter m WHERE m.county_id = $1 AND m.id = l.noun_id),
                    (SELECT r.ground FROM resolution r WHERE r.county_id = $1
                        AND r.id = COALESCE((SELECT p.resolution_id FROM posting p WHERE p.county_id = $1 AND p.id = l.noun_id), l.noun_id)))
                FROM listing l WHERE l.county_id = $1 AND l.noun_id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
                    $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26) LIMIT 25"),
            &crate::pad_id_list::<HITS_PER_STATEMENT>(batch),
        )?);
    }

    let find_ground = |hit: &SearchHit| Ground::parse(grounds.iter().find(|(id, _)| *id == hit.id)?.1.as_deref()?);
    Ok(hits.iter().map(|hit| Title::new(&hit.title, find_ground(hit).unwrap_or(Ground::Holds))).collect())
}

/// The public document of an entity, or of the one on whose page it stands.
pub fn find_document(tx: &mut Tx<'_>, id: Uuid) -> Result<Option<SearchDocument>> {
    Ok(super::compose::compose_document(tx, id)?.and_then(|(.., document)| document))
}
