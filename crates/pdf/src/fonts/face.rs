//! One face of a font file: the metadata kept by the font search, and the font itself, which is loaded on first use.

use std::fs;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use az::SaturatingAs;
use harfrust::{Buffer, ShapeOptions, ShaperFont};
use skrifa::instance::{Location, Size};
use skrifa::outline::{DrawSettings, OutlinePen};
use skrifa::string::StringId;
use skrifa::{FontRef, GlyphId, MetadataProvider, Tag};

use super::metadata::{list_face_offsets, read_metadata_font};

pub(super) const REGULAR_WEIGHT: u16 = 400;
pub(super) const BOLD_WEIGHT: u16 = 700;
/// The printers' sign for a missing character.
const GETA_MARK: char = '〓';
const WEIGHT_AXIS: &[u8; 4] = b"wght";

/// A lazily loaded font file, whose bytes all faces of a collection share.
pub(super) struct FontFile {
    pub path: PathBuf,
    bytes: OnceLock<Option<Arc<Vec<u8>>>>,
}

pub(super) struct FontFace {
    pub file: Arc<FontFile>,
    pub family: String,
    pub weight: u16,
    pub italic: bool,
    pub index: u32,
    /// The sorted ranges of covered code points, used to choose a fallback font without loading every file.
    coverage: Vec<RangeInclusive<u32>>,
    font: OnceLock<Option<Arc<Font>>>,
}

impl FontFace {
    /// Reads all faces of a file; empty if it is not a font. A variable font gives a regular and a bold face.
    pub fn read_faces_from_file(path: &Path) -> Vec<Self> {
        let Ok(opened) = fs::File::open(path) else { return Vec::new() };
        let file = Arc::new(FontFile { path: path.to_owned(), bytes: OnceLock::new() });
        let mut faces = Vec::new();
        for (index, offset) in (0..).zip(list_face_offsets(&opened)) {
            let bytes = read_metadata_font(&opened, offset).unwrap_or_default();
            let Ok(font) = FontRef::new(&bytes) else { continue };
            let names = [StringId::TYPOGRAPHIC_FAMILY_NAME, StringId::FAMILY_NAME];
            let Some(family) = names.iter().find_map(|id| font.localized_strings(*id).english_or_first()) else {
                continue;
            };
            let attributes = font.attributes();
            let variable = font.axes().get_by_tag(Tag::new(WEIGHT_AXIS)).is_some();
            let weights = if variable {
                vec![REGULAR_WEIGHT, BOLD_WEIGHT]
            } else {
                vec![attributes.weight.value().saturating_as()]
            };
            faces.extend(weights.into_iter().map(|weight| Self {
                file: file.clone(),
                family: family.to_string(),
                weight,
                italic: attributes.style != skrifa::attribute::Style::Normal,
                index,
                coverage: read_supported_char_ranges(&font),
                font: OnceLock::new(),
            }));
        }
        faces
    }

    pub fn has_char(&self, c: char) -> bool {
        let at = self.coverage.partition_point(|range| *range.end() < u32::from(c));
        self.coverage.get(at).is_some_and(|range| range.contains(&u32::from(c)))
    }

    pub fn load_font_cached(&self) -> Option<&Arc<Font>> {
        self.font.get_or_init(|| self.read_font().map(Arc::new)).as_ref()
    }

    fn read_font(&self) -> Option<Font> {
        let bytes = self.file.bytes.get_or_init(|| fs::read(&self.file.path).ok().map(Arc::new)).clone()?;
        let font = FontRef::from_index(&bytes, self.index).ok()?;
        let weight = f32::from(self.weight);
        let location = font.axes().location([(Tag::new(WEIGHT_AXIS), weight)]);
        let metrics = font.metrics(Size::new(1.0), &location);
        let axes = Vec::from_iter((!font.axes().is_empty()).then(|| (krilla::text::Tag::new(WEIGHT_AXIS), weight)));

        let shared: Arc<dyn AsRef<[u8]> + Send + Sync> = bytes.clone();
        let instance = harfrust::Font::new(shared, self.index)?.instance_builder();

        Some(Font {
            stand_in: if self.has_char(GETA_MARK) { GETA_MARK } else { '?' },
            embedded: krilla::text::Font::new_variable(bytes.clone().into(), self.index, &axes)?,
            cap_height: metrics.cap_height.filter(|height| *height > 0.0).unwrap_or(metrics.ascent),
            instance: instance.normalized_coords(location.coords().iter().copied()).build(),
            location,
            index: self.index,
            bytes,
        })
    }
}

fn read_supported_char_ranges(font: &FontRef<'_>) -> Vec<RangeInclusive<u32>> {
    let mapped = font.charmap().mappings().filter(|(_, glyph)| *glyph != GlyphId::NOTDEF);
    let mut codes: Vec<u32> = mapped.map(|(code, _)| code).collect();
    codes.sort_unstable();
    codes.chunk_by(|a, b| b - a <= 1).filter_map(|run| Some(*run.first()?..=*run.last()?)).collect()
}

pub(crate) struct Font {
    /// What is drawn for a character that no font has.
    pub stand_in: char,
    pub embedded: krilla::text::Font,
    /// The height of capital letters, as a fraction of the font size.
    pub cap_height: f32,
    bytes: Arc<Vec<u8>>,
    index: u32,
    location: Location,
    instance: harfrust::Font,
}

impl Font {
    /// Shapes a text buffer into glyphs, with positions in the font's own units.
    pub fn shape_buffer(&self, mut buffer: Buffer) -> Option<Buffer> {
        harfrust::shape(&ShaperFont::new(&self.instance), &mut buffer, ShapeOptions::new()).ok()?;
        Some(buffer)
    }

    /// Draws a glyph's outline with `pen`. The y axis points up.
    pub fn draw_glyph(&self, id: u32, size: f32, pen: &mut impl OutlinePen) {
        let font = FontRef::from_index(&self.bytes, self.index).ok();
        if let Some(glyph) = font.and_then(|font| font.outline_glyphs().get(GlyphId::new(id))) {
            // A damaged glyph is left out like a missing one.
            let _ = glyph.draw(DrawSettings::unhinted(Size::new(size), &self.location), pen);
        }
    }
}
