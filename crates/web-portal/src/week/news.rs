//! This module loads a place's weekly news and its newest before/after pictures for a request.

use app::week::news::WeeklyNews;
use app::{Error, Result};
use civic::people::place::PlaceCode;
use civic::people::standing::Visibility;
use store::people::place;
use web::RequestContext;
use web::parts::photo_pair::{PhotoPair, load_photo_pairs};

/// Loads the weekly news of the place with `code`, and its newest before/after pictures.
pub(crate) async fn load_weekly_news(ctx: &RequestContext, code: &str) -> Result<(WeeklyNews, Option<PhotoPair>)> {
    ctx.authorise(&[], Visibility::Public)?;
    let (code, own) = (PlaceCode::parse(code).ok_or(Error::NotFound)?, ctx.clone());
    ctx.read_transaction(move |tx| {
        let id = place::get_by_code(tx, code, own.today)?.id;
        let week = WeeklyNews::load(tx, id, &own.locale(), &own.zone, own.today)?;
        let pair = load_photo_pairs(tx, &week.matters)?.into_iter().next();
        Ok((week, pair))
    })
    .await
}
