//! Loads a public text by id for a share card (link preview image). The search index holds nothing private, so neither
//! does the card.

use super::SearchDocument;
use crate::{Result, Tx, args, sql};
use civic::id::PlaceId;
use civic::public::SearchListingKind;
use civic::token::StrEnum;
use uuid::Uuid;

/// The title, the first 200 characters and the place of a search document. `None` for a draft or a withdrawn text.
pub fn find_excerpt(tx: &mut Tx<'_>, kind: SearchListingKind, id: Uuid) -> Result<Option<(String, String, PlaceId)>> {
    tx.fetch_optional(
        sql!("SELECT title, SUBSTR(text, 1, 200), place_id FROM search_text WHERE county_id = $1 AND kind = $2 AND row_id = $3"),
        args![kind.as_str(), id],
    )
}

/// The public document of an entity, or of the one on whose page it stands.
pub fn find_document(tx: &mut Tx<'_>, id: Uuid) -> Result<Option<SearchDocument>> {
    Ok(super::compose::compose_document(tx, id)?.and_then(|(.., document)| document))
}
