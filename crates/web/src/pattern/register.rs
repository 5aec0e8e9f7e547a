//! The table of a list. On a phone each row is a card.

use super::column::{CellLook, Face, Placement};
use askama::Template;
use civic::stage::StageState;
use civic::token::StrEnum;

#[derive(Debug)]
pub(super) struct ShownColumn {
    pub(super) placement: Placement,
    pub(super) heading: String,
    pub(super) cells: Vec<CellLook>,
}

impl ShownColumn {
    const fn class(&self) -> &'static str {
        match self.placement {
            Placement::Title | Placement::Subtitle | Placement::Fact => "c-fact",
            Placement::Detail => "c-wide",
            Placement::Figure => "c-fact num",
            Placement::State => "c-due",
            Placement::Buttons => "c-acts",
        }
    }

    /// A card has no headings, so it labels its facts. States and buttons speak for themselves.
    fn is_labelled_on_cards(&self) -> bool {
        self.placement < Placement::State
    }
}

#[derive(Debug, Template)]
#[template(path = "pattern/register.html")]
pub(super) struct Register {
    caption: String,
    title: ShownColumn,
    subtitles: Vec<ShownColumn>,
    columns: Vec<ShownColumn>,
}

impl Register {
    /// `None` without rows. A column that is empty in every row is left out.
    pub(super) fn new(caption: String, mut columns: Vec<ShownColumn>) -> Option<Self> {
        columns.retain(|column| match column.placement {
            Placement::Title => !column.cells.is_empty(),
            _ => !column.cells.iter().all(CellLook::is_empty),
        });
        columns.sort_by_key(|column| column.placement);

        let mut columns = columns.into_iter();
        let title = columns.next()?;
        let (subtitles, columns) = columns.partition(|column| column.placement == Placement::Subtitle);
        Some(Self { caption, title, subtitles, columns })
    }

    pub(super) fn has_faces(&self) -> bool {
        self.title.cells.iter().any(|cell| cell.face.is_some())
    }

    fn list_subtitles(&self, row: &usize) -> Vec<&str> {
        let cells = self.subtitles.iter().filter_map(|column| column.cells.get(*row));
        cells.map(|cell| cell.text.as_str()).filter(|text| !text.is_empty()).collect()
    }

    fn list_cells(&self, row: &usize) -> impl Iterator<Item = (&ShownColumn, &CellLook)> {
        self.columns.iter().filter_map(move |column| Some((column, column.cells.get(*row)?)))
    }

    const fn seal_class(state: &StageState) -> &'static str {
        match state {
            StageState::Ahead => "todo",
            StageState::Open => "now",
            StageState::Done => "",
        }
    }
}
