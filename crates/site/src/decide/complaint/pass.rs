//! Choosing a desk, and passing a need up to it.

use super::office;
use crate::decide::need::due;
use crate::frame::{Error, Fields, OrRefuse, Result, W};
use civic::decide::complaint::{Desk, pass};
use civic::decide::need::{Need, NeedRefusal};
use civic::people::place::Place;
use civic::record::Verb;
use civic::rules::Rules;
use civic::token::Token;
use store::Deed;
use store::people::place;

/// One answer to "is it about somebody who works for the village?".
pub(crate) struct DeskView {
    pub(crate) value: &'static str,
    pub(crate) label: String,
    /// The sentence that names the readers.
    pub(crate) readers: String,
    /// Whether it lies above the village.
    pub(crate) above: bool,
}

/// The desks to choose from, each with its readers.
pub(crate) fn choices(desks: &[Desk], line: &[Place], w: &W) -> Vec<DeskView> {
    let view = |desk: &Desk| DeskView {
        value: desk.as_str(),
        label: w.t(&format!("complaint-about-{}", desk.as_str())),
        readers: w.t1(&format!("complaint-readers-{}", desk.as_str()), "office", office(*desk, line, w)),
        above: *desk != Desk::Village,
    };
    desks.iter().map(view).collect()
}

/// The desk that a form names.
pub(crate) fn chosen(fields: &Fields) -> Result<Desk> {
    Desk::parse(fields.value("desk")).ok_or_else(|| Error::refused(&NeedRefusal::DeskMissing))
}

/// Passes a need up.
pub(crate) fn write(deed: &mut Deed<'_, '_>, rules: &Rules, old: &Need, to: Desk) -> Result<()> {
    let path = place::path(deed.tx, old.place)?;
    let new = pass(old, to, due(rules, &path, deed.today), deed.today).refuse()?;
    deed.change(&new, Verb::Change)?;
    Ok(())
}
