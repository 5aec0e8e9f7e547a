//! Chooses a font and a direction for each character, and asks HarfRust for the glyphs.

use std::ops::Range;
use std::sync::Arc;

use az::{Az, SaturatingAs};
use harfrust::{Buffer, Direction};
use krilla::text::{GlyphId, KrillaGlyph};
use unicode_bidi::{Level, ParagraphBidiInfo};
use unicode_linebreak::{BreakClass, break_property};

use super::chinese::is_ideograph;
use super::{GlyphCluster, Typesetter};
use crate::fonts::Font;

/// A stretch of text with one font, direction and script, which is what the shaper takes at a time.
struct ShapingSegment<'f> {
    range: Range<usize>,
    font: &'f Arc<Font>,
    level: Level,
    /// Whether the script is Chinese; `None` until the first letter, because digits and punctuation fit either script.
    chinese: Option<bool>,
}

fn is_missing_glyph(glyph: &KrillaGlyph) -> bool {
    glyph.glyph_id.to_u32() == 0
}

impl<'f> Typesetter<'f> {
    /// Shapes a paragraph. The clusters are in logical order, whatever the text's direction.
    pub(super) fn shape_paragraph(&self, text: &str, bold: bool) -> Vec<GlyphCluster<'f>> {
        let segments = self.split_segments(text, bold);
        let mut clusters =
            Vec::from_iter(segments.iter().filter_map(|segment| self.shape_segment(text, segment)).flatten());
        for cluster in clusters.iter_mut().filter(|cluster| cluster.glyphs.iter().any(is_missing_glyph)) {
            self.substitute_stand_in(text, cluster, bold);
        }
        clusters
    }

    /// A font's own glyph for missing characters will not do: it may be blank, or look like a box to tick.
    fn substitute_stand_in(&self, text: &str, cluster: &mut GlyphCluster<'f>, bold: bool) {
        let characters = text.get(cluster.range.clone()).unwrap_or_default().chars();
        // Invisible characters share the cluster, and need no glyph.
        cluster.missing =
            characters.filter(|c| self.shape_character(*c, cluster.font).iter().any(is_missing_glyph)).collect();
        // A letter stays if only its accent is missing.
        cluster.glyphs.retain(|glyph| !is_missing_glyph(glyph));
        if cluster.glyphs.is_empty() {
            cluster.font = self.main_font(bold);
        }
        cluster.glyphs.extend(self.shape_character(cluster.font.stand_in, cluster.font));
        cluster.advance = cluster.glyphs.iter().map(|glyph| glyph.x_advance).sum();
    }

    fn shape_character(&self, c: char, font: &'f Arc<Font>) -> Vec<KrillaGlyph> {
        let segment = ShapingSegment { range: 0..c.len_utf8(), font, level: Level::ltr(), chinese: None };
        self.shape_segment(&c.to_string(), &segment).into_iter().flatten().flat_map(|cluster| cluster.glyphs).collect()
    }

    fn split_segments(&self, text: &str, bold: bool) -> Vec<ShapingSegment<'f>> {
        let levels = ParagraphBidiInfo::new(text, Some(Level::ltr())).levels;
        let mut segments: Vec<ShapingSegment<'f>> = Vec::new();
        for (at, c) in text.char_indices() {
            let range = at..at + c.len_utf8();
            let font = self.fonts.load_font_for_char(c, bold);
            let level = levels.get(at).copied().unwrap_or(Level::ltr());
            let chinese = c.is_alphabetic().then(|| is_ideograph(c));
            let mark = matches!(break_property(c.into()), BreakClass::CombiningMark | BreakClass::ZeroWidthJoiner);
            let font = font.unwrap_or(self.main_font(bold));
            let continues = |last: &ShapingSegment<'_>| {
                let same_script = last.chinese.zip(chinese).is_none_or(|(a, b)| a == b);
                mark || (Arc::ptr_eq(last.font, font) && last.level == level && same_script)
            };
            match segments.last_mut() {
                Some(last) if continues(last) => (last.range.end, last.chinese) = (range.end, last.chinese.or(chinese)),
                _ => segments.push(ShapingSegment { range, font, level, chinese }),
            }
        }
        segments
    }

    fn shape_segment(&self, text: &str, segment: &ShapingSegment<'f>) -> Option<Vec<GlyphCluster<'f>>> {
        let ShapingSegment { range, font, level, .. } = segment;
        let mut buffer = Buffer::new();
        buffer.push_str(text.get(range.clone())?);
        buffer.set_direction(if level.is_rtl() { Direction::RightToLeft } else { Direction::LeftToRight });
        buffer.set_language(self.language.clone());
        // Remove invisible characters such as joiners and variation selectors. They would otherwise become spaces,
        // which show up in copied text.
        buffer.set_flags(harfrust::BufferFlags::REMOVE_DEFAULT_IGNORABLES);
        buffer.guess_segment_properties();
        let shaped = font.shape_buffer(buffer)?;
        let em = |units: i32| units.az::<f32>() / font.embedded.units_per_em();
        let glyphs: Vec<_> = shaped.glyph_infos().iter().zip(shaped.glyph_positions()).collect();
        let mut groups: Vec<_> = glyphs.chunk_by(|(a, _), (b, _)| a.cluster == b.cluster).collect();
        if level.is_rtl() {
            groups.reverse();
        }
        let mut clusters: Vec<GlyphCluster<'f>> = Vec::with_capacity(groups.len());
        for group in groups {
            let start = range.start + group.first()?.0.cluster.saturating_as::<usize>();
            if let Some(previous) = clusters.last_mut() {
                previous.range.end = start;
            }
            let glyphs = Vec::from_iter(group.iter().map(|(info, at)| {
                let id = GlyphId::new(info.glyph_id);
                KrillaGlyph::new(id, em(at.x_advance), em(at.x_offset), em(at.y_offset), 0.0, 0..0, None)
            }));
            clusters.push(GlyphCluster {
                font,
                range: start..range.end,
                first_char: text.get(start..)?.chars().next()?,
                level: *level,
                advance: glyphs.iter().map(|glyph| glyph.x_advance).sum(),
                glyphs,
                missing: Vec::new(),
                trim: [0.0; 2],
                gap: 0.0,
            });
        }
        Some(clusters)
    }
}
