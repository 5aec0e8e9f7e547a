//! This module loads a cash book with its place. The caller must check authorisation.

use crate::{Locale, Result};
use civic::cash::cashbook::Cashbook;
use civic::id::{CashbookId, PlaceId};
use civic::people::place::Place;
use civic::token::StrEnum;
use store::Tx;
use store::people::place;

#[derive(Clone, Debug)]
pub struct CashbookWithPlace {
    pub book: Cashbook,
    /// The book's village and its ancestors, innermost first.
    pub ancestors: Vec<Place>,
}

impl CashbookWithPlace {
    /// Ids of the book's village and its ancestors, for authorisation.
    pub fn place_and_ancestor_ids(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
    /// The book's display name, from its village and legal body.
    pub fn name(&self, w: &Locale) -> String {
        let village = self.ancestors.first().map(|place| place.name.clone()).unwrap_or_default();
        w.t2("cash-book-name", "village", village, "body", w.t(&self.book.body.key()))
    }
}

pub fn load_cashbook_with_place(tx: &mut Tx<'_>, id: CashbookId) -> Result<CashbookWithPlace> {
    let book = tx.get(id)?;
    let ancestors = place::ancestors(tx, book.village)?;
    Ok(CashbookWithPlace { book, ancestors })
}
