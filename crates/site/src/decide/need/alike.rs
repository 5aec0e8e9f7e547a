//! Finds public matters that may be the same as a need.

use super::ground::PLACES_MAX;
use super::ground::fits;
use crate::decide::matter::present;
use crate::frame::{Error, Fields, Page, Result, Visit, W};
use askama::Template;
use axum::response::Response;
use civic::decide::code::PublicNumber;
use civic::decide::matter::Matter;
use civic::decide::need::WHAT_MAX;
use civic::id::PlaceId;
use civic::people::place::{Place, PlaceCode, village_of};
use civic::people::standing::Visibility;
use civic::time::Day;
use store::decide::matter;
use store::people::place;
use store::{Tx, search};

/// Look-alikes shown at most.
const ALIKE_MAX: usize = 3;

/// The village of a place and every place in it.
fn near(tx: &mut Tx<'_>, line: &[Place], today: Day) -> Result<Vec<PlaceId>> {
    let Some(village) = village_of(line) else { return Ok(Vec::new()) };
    let hamlets = place::children(tx, village.id, today, "", PLACES_MAX)?;
    Ok(std::iter::once(village.id).chain(hamlets.iter().map(|place| place.id)).collect())
}

/// A public matter that may be the same.
#[derive(Clone, Debug)]
pub(super) struct Alike {
    pub(super) number: String,
    pub(super) title: String,
    pub(super) state: String,
    pub(super) on: bool,
}

impl Alike {
    pub(super) fn new(matter: &Matter, w: &W, on: bool) -> Option<Self> {
        Some(Self {
            number: matter.number.as_ref()?.to_string(),
            title: matter.title.clone().unwrap_or_default(),
            state: present::word(matter.plan, matter.stages, w),
            on,
        })
    }
}

/// The public matters near a place that are most like a text, best first, each once.
pub(super) fn look_alikes(tx: &mut Tx<'_>, line: &[Place], text: &str, today: Day) -> Result<Vec<Matter>> {
    let mut found: Vec<Matter> = Vec::new();
    let near = near(tx, line, today)?;
    for (id, _) in search::alike(tx, &near, text, ALIKE_MAX)? {
        let mut one = tx.get(id)?;
        if let Some(survivor) = one.merged_into {
            one = tx.get(survivor)?;
        }
        if one.is_public() && !found.contains(&one) {
            found.push(one);
        }
    }
    Ok(found)
}

/// A public matter by what was typed as its number, or the one that goes on in its place.
pub(super) fn living_by_number(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<Option<Matter>> {
    match matter::by_number(tx, number) {
        Ok(Matter { merged_into: Some(survivor), .. }) => Ok(Some(tx.get(survivor)?)),
        Ok(matter) => Ok(Some(matter)),
        Err(store::Error::Missing) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

#[derive(Template)]
#[template(path = "decide/need/alike.html")]
struct AlikePart {
    w: W,
    alikes: Vec<Alike>,
}

/// The piece of a page that shows public matters like what is being typed. It is asked for by POST, so that the text stands in no
/// address and no log.
pub(super) async fn alike(visit: Visit, fields: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let code = PlaceCode::parse(fields.value("at")).filter(fits).ok_or(Error::Malformed)?;
    let (text, today) = (clipped(fields.value("what")), visit.today);
    let found = visit
        .read(move |tx| {
            let own = place::by_code(tx, code, today)?;
            let line = place::line(tx, own.id)?;
            look_alikes(tx, &line, &text, today)
        })
        .await?;
    let w = visit.w();
    let alikes = found.iter().filter_map(|matter| Alike::new(matter, &w, false)).collect();
    Page(AlikePart { w, alikes }).ok()
}

/// As much of a text as is looked at for look-alikes.
pub(super) fn clipped(text: &str) -> String {
    text.chars().take(WHAT_MAX).collect()
}
