//! The columns of a list and their cells. One cell feeds the table, the phone's card and the file.

use super::head::{Tag, TagKind};
use app::Locale;
use app::export::IntoCell;
use civic::money::Fen;
use civic::stage::{Stage, StageState};
use civic::time::Day;
use paper::sheet::SheetCell;

/// Where a page shows a column. The page orders them so; a file keeps the order in which they were given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Placement {
    Title,
    Subtitle,
    Fact,
    /// Left out on a phone and a small desk.
    Detail,
    Figure,
    State,
    Buttons,
}

/// Headings are keys of words. Programs read those of the file, so the page has its own.
#[derive(Clone, Copy, Debug)]
pub struct Column {
    pub(super) shown: Option<(Placement, &'static str)>,
    pub(super) exported: Option<&'static str>,
}

impl Column {
    /// A short fact in the line under the title.
    pub const SUBTITLE: Self = Self::shown(Placement::Subtitle, "");
    pub(super) const BUTTONS: Self = Self::shown(Placement::Buttons, "column-buttons");

    const fn shown(placement: Placement, heading: &'static str) -> Self {
        Self { shown: Some((placement, heading)), exported: None }
    }

    pub const fn title(heading: &'static str) -> Self {
        Self::shown(Placement::Title, heading)
    }

    pub const fn fact(heading: &'static str) -> Self {
        Self::shown(Placement::Fact, heading)
    }

    pub const fn detail(heading: &'static str) -> Self {
        Self::shown(Placement::Detail, heading)
    }

    pub const fn figure(heading: &'static str) -> Self {
        Self::shown(Placement::Figure, heading)
    }

    pub const fn state(heading: &'static str) -> Self {
        Self::shown(Placement::State, heading)
    }

    /// Only the file has this column.
    pub const fn exported(heading: &'static str) -> Self {
        Self { shown: None, exported: Some(heading) }
    }

    /// The file has this column too.
    #[must_use]
    pub const fn exported_as(self, heading: &'static str) -> Self {
        Self { exported: Some(heading), ..self }
    }
}

#[derive(Clone, Debug, Default)]
enum CellValue {
    #[default]
    Empty,
    Text(String),
    Day(Day),
    Money(Fen),
    Number(i64),
}

/// The small picture before a title.
#[derive(Clone, Debug)]
pub enum Face {
    /// The address of a public photograph.
    Photo(String),
    Seal(Stage),
}

/// How a page displays a cell. An export uses only the value.
#[derive(Clone, Debug, Default)]
pub(super) struct CellLook {
    pub(super) text: String,
    pub(super) href: Option<String>,
    pub(super) tag: Option<TagKind>,
    pub(super) note: String,
    pub(super) face: Option<Face>,
    pub(super) track: Vec<(Stage, StageState)>,
    pub(super) html: String,
    /// How many rows of the total this one stands for, if more than one.
    pub(super) folded_rows: Option<usize>,
}

impl CellLook {
    pub(super) fn as_tag(&self) -> Option<Tag> {
        self.tag.filter(|_| !self.text.is_empty()).map(|kind| Tag::new(&self.text, kind))
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.text.is_empty() && self.note.is_empty() && self.html.is_empty()
    }
}

#[derive(Clone, Debug, Default)]
pub struct Cell {
    value: CellValue,
    shown_text: Option<String>,
    look: CellLook,
}

impl Cell {
    pub fn new(value: impl Into<Self>) -> Self {
        value.into()
    }

    /// `html` comes from a template.
    pub(super) fn buttons(html: &str) -> Self {
        Self { look: CellLook { html: html.trim().to_owned(), ..CellLook::default() }, ..Self::default() }
    }

    /// The page says this instead of the value.
    #[must_use]
    pub fn shown_as(self, text: impl Into<String>) -> Self {
        Self { shown_text: Some(text.into()), ..self }
    }

    /// The days that are left until a deadline, or that it is over.
    pub fn deadline(due: Day, w: &Locale, today: Day) -> Self {
        let left = today.days_until(due);
        let cell = Self::new(due).with_note(w.format_day(&due, &today));
        if left < 0 {
            cell.shown_as(w.t1("days-over", "n", -left)).tagged(TagKind::Late)
        } else {
            cell.shown_as(w.format_days_left(left)).tagged(TagKind::Ended)
        }
    }

    #[must_use]
    pub fn linked(mut self, href: impl Into<Option<String>>) -> Self {
        self.look.href = href.into();
        self
    }

    #[must_use]
    pub const fn tagged(mut self, kind: TagKind) -> Self {
        self.look.tag = Some(kind);
        self
    }

    #[must_use]
    pub fn with_note(mut self, note: impl Into<String>) -> Self {
        self.look.note = note.into();
        self
    }

    #[must_use]
    pub fn with_face(mut self, face: Face) -> Self {
        self.look.face = Some(face);
        self
    }

    #[must_use]
    pub fn with_track(mut self, track: Vec<(Stage, StageState)>) -> Self {
        self.look.track = track;
        self
    }

    #[must_use]
    pub const fn standing_for(mut self, rows: usize) -> Self {
        self.look.folded_rows = Some(rows);
        self
    }

    pub(super) fn into_look(self, w: &Locale, today: Day) -> CellLook {
        let text = self.shown_text.unwrap_or_else(|| match self.value {
            CellValue::Empty => String::new(),
            CellValue::Text(text) => text,
            CellValue::Day(day) => w.format_day(&day, &today),
            CellValue::Money(money) => money.to_string(),
            CellValue::Number(number) => number.to_string(),
        });
        CellLook { text, ..self.look }
    }
}

impl IntoCell for Cell {
    fn into_cell(self) -> SheetCell {
        match self.value {
            CellValue::Empty => String::new().into_cell(),
            CellValue::Text(text) => text.into_cell(),
            CellValue::Day(day) => day.into_cell(),
            CellValue::Money(money) => money.into_cell(),
            CellValue::Number(number) => number.into_cell(),
        }
    }
}

impl<T: Into<Self>> From<Option<T>> for Cell {
    fn from(value: Option<T>) -> Self {
        value.map(Into::into).unwrap_or_default()
    }
}

macro_rules! cell_from {
    ($($type:ty => $variant:ident),+) => {$(
        impl From<$type> for Cell {
            fn from(value: $type) -> Self {
                Self { value: CellValue::$variant(value.into()), ..Self::default() }
            }
        }
    )+};
}
cell_from!(String => Text, &String => Text, &str => Text, Day => Day, Fen => Money, i64 => Number, i32 => Number);
