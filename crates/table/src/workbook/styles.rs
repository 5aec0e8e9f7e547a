//! The parts of Excel's cell styles that carry meaning.

use std::collections::{BTreeMap, BTreeSet};

/// Excel's own limit on the styles of a workbook.
pub(super) const STYLES_MAX: usize = 1 << 16;

#[derive(Clone, Copy, Default)]
pub(super) enum NumberFormat {
    #[default]
    General,
    /// Household `007`, with its width.
    LeadingZeros(usize),
    /// Born `1975.10`.
    TwoPlaces,
    /// A date or a time of day.
    Date,
}

impl NumberFormat {
    pub fn parse(code: &str) -> Self {
        match code.split(['_', ';']).next().unwrap_or_default() {
            "0.00" | "Fixed" => Self::TwoPlaces,
            code if code.len() <= 20 && code.bytes().all(|byte| byte == b'0') => Self::LeadingZeros(code.len()),
            _ if is_date_format(code) => Self::Date,
            _ => Self::General,
        }
    }

    fn from_built_in_id(id: usize) -> Self {
        match id {
            2 => Self::TwoPlaces,
            // 27 to 36 and 50 to 58 are the East Asian dates.
            14..=22 | 27..=36 | 45 | 47 | 50..=58 => Self::Date,
            _ => Self::General,
        }
    }
}

/// Whether a format has a letter of a date outside its literal text. `[h]:mm` is a duration.
fn is_date_format(code: &str) -> bool {
    let mut rest = code.chars().map(|letter| letter.to_ascii_lowercase());
    while let Some(letter) = rest.next() {
        match letter {
            'y' | 'm' | 'd' | 'h' | 's' => return true,
            ';' => break,
            '"' => _ = rest.find(|next| *next == '"'),
            '\\' | '_' | '*' => _ = rest.next(),
            '[' => {
                let inside: String = rest.by_ref().take_while(|next| *next != ']').collect();
                if inside.trim_matches(['h', 'm', 's']).is_empty() {
                    break;
                }
            }
            _ => {}
        }
    }
    false
}

#[derive(Clone, Copy, Default)]
pub(super) struct Style {
    pub format: NumberFormat,
    pub is_struck: bool,
}

/// The numbered fonts, formats and styles of a workbook.
#[derive(Default)]
pub(super) struct Styles {
    pub struck_fonts: Vec<bool>,
    coloured_styles: BTreeSet<usize>,
    formats: BTreeMap<usize, NumberFormat>,
    fonts_and_formats: Vec<(usize, usize)>,
}

impl Styles {
    pub fn add_format(&mut self, id: usize, code: &str) {
        if self.formats.len() < STYLES_MAX {
            self.formats.insert(id, NumberFormat::parse(code));
        }
    }

    pub fn add_style(&mut self, font: usize, format: usize) {
        if self.fonts_and_formats.len() < STYLES_MAX {
            self.fonts_and_formats.push((font, format));
        }
    }

    /// Notes that the style which was added last has a coloured font or ground.
    pub fn colour_last_style(&mut self) {
        self.coloured_styles.extend(self.fonts_and_formats.len().checked_sub(1));
    }

    pub fn is_coloured(&self, index: usize) -> bool {
        self.coloured_styles.contains(&index)
    }

    pub fn is_struck_font(&self, font: usize) -> bool {
        self.struck_fonts.get(font) == Some(&true)
    }

    pub fn get(&self, index: usize) -> Style {
        self.fonts_and_formats.get(index).map_or_else(Style::default, |(font, id)| Style {
            format: self.formats.get(id).copied().unwrap_or(NumberFormat::from_built_in_id(*id)),
            is_struck: self.is_struck_font(*font),
        })
    }
}
