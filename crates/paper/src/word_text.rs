//! Collects the text of a Word file, and masks it where it stands. Word cuts a sentence into runs wherever it likes.

use std::ops::Range;

/// The check of public texts reads it all while it holds up the county's writes.
const TEXT_CHARS_MAX: usize = 100_000;

/// Returns a text with the same count of characters, in which stars stand for what must not be stored.
pub type Mask<'a> = &'a dyn Fn(&str) -> String;

/// Where a character is stored: a part or stream, and its bytes there.
pub(crate) type Source = (usize, Range<usize>);

#[derive(Default)]
pub(crate) struct WordText {
    pub(crate) text: String,
    /// One for each character. The marks between paragraphs and cells have none.
    sources: Vec<Option<Source>>,
}

impl WordText {
    /// `None` if the text has grown too long.
    pub(crate) fn push(&mut self, character: char, source: Option<Source>) -> Option<()> {
        self.text.push(character);
        self.sources.push(source);

        (self.sources.len() <= TEXT_CHARS_MAX).then_some(())
    }

    pub(crate) fn end_line(&mut self) -> Option<()> {
        if self.text.is_empty() || self.text.ends_with('\n') { Some(()) } else { self.push('\n', None) }
    }

    /// The cells of a row are one sentence, as in a list of names and debts.
    pub(crate) fn end_cell(&mut self) -> Option<()> {
        if self.text.is_empty() || self.text.ends_with(['\n', '，']) { Some(()) } else { self.push('，', None) }
    }

    /// Masks the text, and returns the places in the file that need a star.
    pub(crate) fn mask(&mut self, mask: Mask<'_>) -> Vec<Source> {
        let masked = mask(&self.text);
        let changed = self.text.chars().zip(masked.chars()).zip(&self.sources).filter(|((old, new), _)| old != new);
        let sources = changed.filter_map(|(_, source)| source.clone()).collect();

        self.text = masked;
        sources
    }
}
