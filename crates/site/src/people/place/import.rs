//! Adds many places from a table: the county officer sees the new ones first, then saves all or none.

use crate::frame::{Error, Fields, Page, Result, View, Visit, offload, once, table_faults, table_upload};
use askama::Template;
use axum::response::Response;
use civic::people::place::Place;
use civic::people::place_import::{self as law, COLUMNS, PlaceRow};
use civic::people::standing::{Post, Visibility};
use civic::record::Verb;
use store::people::place;

/// New places that the preview lists; the rest is counted.
const SHOWN_MAX: usize = 200;

#[derive(Template)]
#[template(path = "people/place/import.html")]
struct ImportPage {
    v: View,
    f: Fields,
    faults: Vec<String>,
    /// Whether the table was read without a fault.
    read: bool,
    notes: Vec<String>,
    /// Name and code.
    added: Vec<(String, String)>,
    count: usize,
}

impl ImportPage {
    fn form(visit: &Visit, county: &Place, f: Fields) -> Self {
        let v = View::of(visit, std::slice::from_ref(county));
        Self { v, f, faults: Vec::new(), read: false, notes: Vec::new(), added: Vec::new(), count: 0 }
    }
}

/// The county, for its officer only.
async fn county(visit: &Visit) -> Result<Place> {
    visit.may_anywhere()?;
    let root: Place = visit.read(|tx| Ok(place::root(tx)?)).await?;
    let post = visit.may(&[root.id], Visibility::Public)?;
    if post == Some(Post::County) { Ok(root) } else { Err(Error::Forbidden) }
}

/// The names that become public. The form sends them back, so the check of public text reads them and a stale preview saves nothing.
fn names(rows: &[PlaceRow]) -> String {
    rows.iter().map(|row| row.name.as_str()).collect::<Vec<_>>().join("。")
}

pub(super) async fn ask(visit: Visit) -> Result<Response> {
    let county = county(&visit).await?;
    Page(ImportPage::form(&visit, &county, Fields::empty(&visit.app))).ok()
}

pub(super) async fn preview(visit: Visit, mut fields: Fields) -> Result<Response> {
    let county = county(&visit).await?;
    let Some(source) = table_upload(&visit, &mut fields, COLUMNS).await? else {
        return Page(ImportPage::form(&visit, &county, fields)).again();
    };
    let today = visit.today;
    let there: Vec<Place> = visit.read(|tx| Ok(place::ever(tx)?)).await?;
    let planned = offload(move || Ok::<_, Error>(law::additions(&source, &there, today))).await?;
    let mut page = ImportPage::form(&visit, &county, fields);
    match planned {
        Err(faults) => page.faults = table_faults(&visit.w(), &faults, &today),
        Ok((rows, notes)) => {
            page.f = page.f.with_text("names", names(&rows)).fresh_key(&visit.app);
            page.notes = table_faults(&visit.w(), &notes, &today);
            page.added = rows.iter().take(SHOWN_MAX).map(|row| (row.name.clone(), row.code.to_string())).collect();
            (page.read, page.count) = (true, rows.len());
        }
    }
    if page.read && page.f.ok() { Page(page).ok() } else { Page(page).again() }
}

pub(super) async fn take(visit: Visit, mut fields: Fields) -> Result<Response> {
    let to = format!("/places?at={}&done=1", county(&visit).await?.code);
    let (source, shown) = (fields.value("table").to_owned(), fields.value("names").to_owned());
    let done = once(&visit, Some(Post::County), &fields, move |deed| {
        let (there, today) = (place::ever(deed.tx)?, deed.today);
        let (rows, _) = law::additions(&source, &there, today).unwrap_or_default();
        if rows.is_empty() || names(&rows) != shown {
            return Err(Error::refused(&civic::people::table::RowError::new(0, 0, CHANGED, "")));
        }
        let places = law::places(&rows, &there, today, || deed.id());
        for new in &places {
            deed.put(new, Verb::Create)?;
        }
        Ok(to.clone())
    })
    .await;
    match fields.accepted(done, "table", &visit)? {
        Some(done) => Ok(done),
        None => preview(visit, fields).await,
    }
}

/// The key of the sentence for a preview that is out of date.
const CHANGED: &str = "places-import-changed";
