//! What stands at a place: a programme, an organisation, a base, an announcement.

use super::brand;
use crate::frame::{Result, View, Visit};
use civic::id::PlaceId;
use civic::people::place::Place;
use civic::people::standing::{Post, Visibility};
use store::Tx;
use store::people::place;

/// Something that everybody may read, with its place and those above it, innermost first.
pub struct Placed<T> {
    /// What stands there.
    pub noun: T,
    /// Its place and those above it.
    pub line: Vec<Place>,
}

impl<T> Placed<T> {
    /// Reads the places of what stands at `place`.
    pub fn at(tx: &mut Tx<'_>, noun: T, place: PlaceId) -> Result<Self> {
        Ok(Self { noun, line: place::line(tx, place)? })
    }
    /// Its place and those above, for the guard.
    pub fn path(&self) -> Vec<PlaceId> {
        self.line.iter().map(|place| place.id).collect()
    }
    /// The code of its place.
    pub fn code(&self) -> String {
        self.line.first().map(|place| place.code.to_string()).unwrap_or_default()
    }
    /// The name of its place.
    pub fn place(&self) -> String {
        self.line.first().map(|place| place.name.clone()).unwrap_or_default()
    }
    /// The frame of a page about it.
    pub fn view(&self, visit: &Visit) -> View {
        let brand = brand(&self.line);
        View::new(visit).under(&brand)
    }
}

/// Loads what an address names and asks whether the visit may do there what its route declared.
pub async fn entered<T, I>(
    visit: &Visit,
    id: I,
    load: fn(&mut Tx<'_>, I) -> Result<Placed<T>>,
) -> Result<(Placed<T>, Option<Post>)>
where
    T: Send + 'static,
    I: Copy + Send + 'static,
{
    let placed = visit.read(move |tx| load(tx, id)).await?;
    let post = visit.may(&placed.path(), Visibility::Public)?;
    Ok((placed, post))
}
