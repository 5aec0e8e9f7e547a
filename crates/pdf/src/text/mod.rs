//! Turns a string into lines of glyphs.

mod chinese;
mod line_break;
mod shaping;

use std::ops::Range;
use std::sync::Arc;

use krilla::text::KrillaGlyph;
use unicode_bidi::{BidiInfo, Level};

use crate::error::PdfError;
use crate::fonts::{Font, Fonts};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Align {
    Left,
    Centre,
    Right,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct TextStyle {
    pub size: f32,
    pub bold: bool,
    pub align: Align,
    pub grey: u8,
    pub opacity: f32,
    /// The extra letter spacing, in font sizes.
    pub tracking: f32,
    /// The distance from a baseline to the top of the next line's capitals, in font sizes.
    pub leading: f32,
}

impl TextStyle {
    pub fn new(size: f32) -> Self {
        Self { size, bold: false, align: Align::Left, grey: 0, opacity: 1.0, tracking: 0.0, leading: 0.62 }
    }

    pub fn bold(self) -> Self {
        Self { bold: true, ..self }
    }

    pub fn with_alignment(self, align: Align) -> Self {
        Self { align, ..self }
    }
}

/// Glyphs of one font, from left to right. Their measures are in font sizes, and their ranges point into `text`.
#[derive(Clone)]
pub(crate) struct GlyphRun {
    pub font: Arc<Font>,
    pub text: String,
    pub glyphs: Vec<KrillaGlyph>,
}

#[derive(Clone)]
pub(crate) struct TypesetLine {
    pub runs: Box<[GlyphRun]>,
    pub style: TextStyle,
    /// The left offset that results from the alignment.
    pub indent: f32,
    pub width: f32,
    /// The distance from the top of the capitals to the baseline.
    pub height: f32,
    /// The characters for which a stand-in is drawn.
    pub missing: Vec<char>,
}

/// A group of glyphs that a line break cannot split, usually one character. Lengths are in multiples of the font size.
struct GlyphCluster<'f> {
    font: &'f Arc<Font>,
    range: Range<usize>,
    first_char: char,
    level: Level,
    glyphs: Vec<KrillaGlyph>,
    missing: Vec<char>,
    advance: f32,
    /// The blank space that is trimmed from the cluster's width on the left and on the right.
    trim: [f32; 2],
    /// Space to the next cluster, if that is on the same line.
    gap: f32,
}

impl GlyphCluster<'_> {
    fn width(&self) -> f32 {
        self.advance - self.trim[0] - self.trim[1] + self.gap
    }
}

#[derive(Clone)]
pub(crate) struct Typesetter<'f> {
    fonts: &'f Fonts,
    regular: &'f Arc<Font>,
    bold: &'f Arc<Font>,
    language: Option<harfrust::Language>,
    script_spacing: bool,
}

impl<'f> Typesetter<'f> {
    pub fn new(fonts: &'f Fonts, lang: &str) -> Result<Self, PdfError> {
        let (regular, bold) = (fonts.load_main_font(false)?, fonts.load_main_font(true)?);
        Ok(Self { fonts, regular, bold, language: lang.parse().ok(), script_spacing: true })
    }

    pub fn without_chinese_latin_gaps(&self) -> Self {
        Self { script_spacing: false, ..self.clone() }
    }

    fn main_font(&self, bold: bool) -> &'f Arc<Font> {
        if bold { self.bold } else { self.regular }
    }

    pub fn measure_empty_line_height(&self, style: TextStyle) -> f32 {
        self.main_font(style.bold).cap_height * style.size
    }

    /// The width that a text needs so that it breaks only at its own newlines.
    pub fn measure_width(&self, text: &str, style: TextStyle) -> f32 {
        self.typeset_lines(text, style, f32::INFINITY).iter().map(|line| line.width).fold(0.0, f32::max)
    }

    /// Breaks a text into lines of at most `width`; only a single character can exceed it. An empty text has no lines.
    pub fn typeset_lines(&self, text: &str, style: TextStyle, width: f32) -> Vec<TypesetLine> {
        let mut lines = Vec::new();
        for paragraph in normalize_control_characters(text).lines() {
            let mut clusters = self.shape_paragraph(paragraph, style.bold);
            chinese::adjust_spacing(&mut clusters, self.script_spacing);
            clusters.iter_mut().for_each(|cluster| cluster.gap += style.tracking);
            for range in line_break::break_lines(paragraph, &clusters, width / style.size) {
                let mut line = self.build_line(paragraph, clusters.get_mut(range).unwrap_or_default(), style);
                let spare = if width.is_finite() { (width - line.width).max(0.0) } else { 0.0 };
                line.indent = match style.align {
                    Align::Left => 0.0,
                    Align::Centre => spare / 2.0,
                    Align::Right => spare,
                };
                lines.push(line);
            }
        }
        lines
    }

    fn build_line(&self, paragraph: &str, clusters: &mut [GlyphCluster<'_>], style: TextStyle) -> TypesetLine {
        if let Some(first) = clusters.first_mut() {
            first.trim[0] = chinese::punctuation_blank_sides(first)[0];
        }
        if let Some(last) = clusters.last_mut() {
            (last.trim[1], last.gap) = (chinese::punctuation_blank_sides(last)[1], 0.0);
        }
        let levels: Vec<Level> = clusters.iter().map(|cluster| cluster.level).collect();
        let visual: Vec<_> = BidiInfo::reorder_visual(&levels).into_iter().filter_map(|at| clusters.get(at)).collect();
        let runs: Box<[GlyphRun]> = (visual.chunk_by(|a, b| Arc::ptr_eq(a.font, b.font)))
            .filter_map(|clusters| build_glyph_run(paragraph, clusters))
            .collect();
        let height = runs.iter().map(|run| run.font.cap_height).reduce(f32::max);
        let height = height.map_or(self.measure_empty_line_height(style), |height| height * style.size);
        TypesetLine {
            runs,
            style,
            indent: 0.0,
            width: clusters.iter().map(GlyphCluster::width).sum::<f32>() * style.size,
            height,
            missing: clusters.iter().flat_map(|cluster| &cluster.missing).copied().collect(),
        }
    }
}

fn build_glyph_run(paragraph: &str, clusters: &[&GlyphCluster<'_>]) -> Option<GlyphRun> {
    let mut run = GlyphRun {
        font: clusters.first()?.font.clone(),
        text: String::new(),
        glyphs: Vec::with_capacity(clusters.len()),
    };
    for cluster in clusters {
        let start = run.text.len();
        run.text.push_str(paragraph.get(cluster.range.clone())?);
        for (at, glyph) in cluster.glyphs.iter().enumerate() {
            let mut glyph = KrillaGlyph { text_range: start..run.text.len(), ..glyph.clone() };
            glyph.x_offset -= cluster.trim[0];
            if at + 1 == cluster.glyphs.len() {
                glyph.x_advance += cluster.width() - cluster.advance;
            }
            run.glyphs.push(glyph);
        }
    }
    Some(run)
}

/// Converts every kind of line ending to a line feed. Fonts have no glyphs for the other control characters.
fn normalize_control_characters(text: &str) -> String {
    let normalize = |c| match c {
        '\n'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}' => '\n',
        _ if c.is_control() => ' ',
        _ => c,
    };
    text.replace("\r\n", "\n").chars().map(normalize).collect()
}

#[cfg(test)]
mod tests;
