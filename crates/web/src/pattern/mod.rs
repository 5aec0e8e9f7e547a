//! The typed parts from which pages are built. A page hands them data, and they write the markup.
//!
//! Every page is a `List`, a `Record`, a form (`parts/field.html`), a `Board` or a `Gallery`, under one `Head`.
//! A template prints a part with `{{ part }}`.

mod address;
mod board;
mod column;
mod finder;
mod gallery;
mod head;
mod history;
mod leaflets;
mod list;
mod list_query;
mod obstacle;
mod pager;
mod period_view;
mod record;
mod register;
mod rows;

pub use address::Address;
pub use board::{Board, BoardPage, Figure, Part, PartWidth};
pub use column::{Cell, Column, Face};
pub use finder::{Chip, Finder, fold_for_search, parse_search_words};
pub use gallery::{Card, CardFace, Diptych, Gallery, GallerySize};
pub use head::{Fold, Head, Link, Tag, TagKind};
pub use history::HistoryLine;
pub use leaflets::{Leaflet, LeafletFace, Leaflets, WholeList, WholeListPage};
pub use list::{List, ListPage, ListWords, move_to_place};
pub use list_query::{FoundRows, ListQuery, RowCount, Views};
pub use obstacle::Obstacle;
pub use pager::Pager;
pub use period_view::PeriodView;
pub use record::{NextStep, Record, RecordSubject};
pub use rows::{Ledger, LedgerRow, Row};

/// Their templates escape every text that they are given.
macro_rules! html_safe {
    ($($part:ty),+) => { $(impl askama::filters::HtmlSafe for $part {})+ };
}
html_safe!(Board, Diptych, Figure, Finder, Gallery, Head, Ledger, LedgerRow<'_>, Obstacle, Pager, Row, Tag);
