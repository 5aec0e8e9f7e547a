//! A4 pages with absolute positioning, for paper that is later scanned by camera. One [`Page`] yields both the SVG for
//! a web page and the PDF page, so the two cannot differ. Lengths are millimetres from the top left corner.

use crate::error::PdfError;
use crate::fonts::Fonts;
use crate::layout::{A4_SIZE, POINTS_PER_MM, PageItem, PageItemContent, PagedDocument, Shape};
use crate::missing_characters::add_missing_character_warnings;
use crate::svg::parse_path;
use crate::tags::StructureTags;
use crate::text::{TextStyle, Typesetter};
use crate::writer::write_pdf;
use krilla::geom::Transform;
use krilla::tagging::Tag;
use paper::escape_xml;
use std::fmt::Write as _;

/// The maximum number of pages in one PDF.
pub const PDF_PAGES_MAX: usize = 340;
/// The distance between lines, in font sizes.
const LINE_SPACING_EM: f32 = 1.2;
/// Text does not shrink below this font size; text that still does not fit is cut off.
const FONT_SIZE_MIN: f32 = 1.8;
/// Where a page names its missing characters: below a tick sheet's footer, and clear of its corner marks.
const WARNING_START_MM: [f32; 2] = [21.0, 291.5];

/// A rectangle: left, top, width and height.
pub type PageRectangle = [f32; 4];

/// The weight and horizontal alignment of a text in its area. Text is always centred vertically.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AreaTextStyle {
    Plain,
    Bold,
    Centred,
    /// Aligned to the right edge.
    Right,
}

#[derive(Clone, Debug)]
struct PlacedTextLine {
    x: f32,
    /// The y coordinate of the baseline.
    y: f32,
    size: f32,
    bold: bool,
    text: String,
}

/// One A4 page of black rectangles and positioned text.
#[derive(Clone, Debug, Default)]
pub struct Page {
    /// All black rectangles as one SVG path, because separate rectangles show hairlines where they touch.
    black: String,
    lines: Vec<PlacedTextLine>,
}

/// A generous estimate of a text's width, in multiples of the font size. It errs high because the browser's font is
/// unknown, and text must never run into a tick box.
fn estimate_text_width(text: &str) -> f32 {
    let one = |c: char| match c {
        ' ' | ',' | '.' | ':' | 'i' | 'l' => 0.34,
        'm' | 'w' | 'M' | 'W' | '@' | '%' => 1.0,
        'A'..='Z' => 0.76,
        _ if c.is_ascii() => 0.62,
        '\u{1F000}'.. => 1.3,
        _ => 1.0,
    };
    text.chars().map(one).sum()
}

/// Breaks a text into lines no wider than `room`, in multiples of the font size. Latin words and numbers stay whole
/// where they fit.
fn wrap_text(text: &str, room: f32) -> Vec<String> {
    let mut lines = Vec::new();
    for paragraph in text.lines() {
        let mut line = String::new();
        for c in paragraph.chars().map(|c| if c.is_control() { ' ' } else { c }) {
            line.push(c);
            if estimate_text_width(line.trim_end()) > room && line.chars().nth(1).is_some() {
                let word = line.trim_end_matches(|c: char| c.is_ascii_graphic()).len();
                let last = line.len() - c.len_utf8();
                let rest = line.split_off(if word == 0 { last } else { word.min(last) });
                lines.push(std::mem::replace(&mut line, rest));
            }
        }
        lines.push(line);
    }
    lines
}

impl Page {
    /// Fills a rectangle with solid black.
    pub fn fill_rect(&mut self, area: PageRectangle) {
        let [x, y, width, height] = area.map(|mm| (mm * 1000.0).round() / 1000.0);
        // Writing to a string cannot fail.
        let _ = write!(self.black, "M{x} {y}h{width}v{height}h-{width}z");
    }

    /// Writes a text into an area at the font size `size`, shrinking it as needed to fit.
    pub fn write_text(&mut self, [x, y, wide, high]: PageRectangle, text: &str, mut size: f32, style: AreaTextStyle) {
        let height =
            |lines: usize, size: f32| f32::from(u16::try_from(lines).unwrap_or(u16::MAX)) * size * LINE_SPACING_EM;
        let mut lines = wrap_text(text, wide / size);
        while height(lines.len(), size) > high && size > FONT_SIZE_MIN {
            size *= 0.95;
            lines = wrap_text(text, wide / size);
        }
        let whole = lines.len();
        lines.truncate((1..=whole).take_while(|n| height(*n, size) <= high).count().max(1));
        if let (true, Some(last)) = (lines.len() < whole, lines.last_mut()) {
            last.pop();
            last.push('…');
        }
        let top = y + (high - height(lines.len(), size)) / 2.0;
        for (at, text) in lines.iter().enumerate().filter(|(_, text)| !text.trim().is_empty()) {
            let spare = wide - estimate_text_width(text.trim()) * size;
            let indent = match style {
                AreaTextStyle::Plain | AreaTextStyle::Bold => 0.0,
                AreaTextStyle::Centred => spare / 2.0,
                AreaTextStyle::Right => spare,
            };
            let (y, bold) = (top + height(at, size) + size * 0.97, style == AreaTextStyle::Bold);
            self.lines.push(PlacedTextLine { x: x + indent, y, size, bold, text: text.trim().to_owned() });
        }
    }

    /// All text on the page, with a line feed after each line.
    pub fn to_text(&self) -> String {
        self.lines.iter().flat_map(|line| [line.text.as_str(), "\n"]).collect()
    }

    /// The page as inline SVG of the class `drawn`. It is a millimetre short, so that a browser's rounding adds no empty page.
    pub fn to_svg(&self) -> String {
        let mut out = format!(
            "<svg class=\"drawn\" viewBox=\"0 0 210 296\"><rect width=\"210\" height=\"296\" fill=\"#fff\"/><path d=\"{}\"/>",
            self.black
        );
        for PlacedTextLine { x, y, size, bold, text } in &self.lines {
            let (weight, text) = (if *bold { " font-weight=\"700\"" } else { "" }, escape_xml(text));
            let _ = writeln!(out, "<text x=\"{x:.2}\" y=\"{y:.2}\" font-size=\"{size:.2}\"{weight}>{text}</text>");
        }
        out + "</svg>"
    }
}

/// Renders the pages as a PDF titled `name`. `lang` is `zh-CN` or `en`. Call it on a blocking thread.
///
/// # Errors
/// [`PdfError::TooLong`] above [`PDF_PAGES_MAX`], and the errors of [`crate::document::pdf`].
pub fn render_pages_pdf(name: &str, lang: &str, pages: &[Page], fonts: &Fonts) -> Result<Vec<u8>, PdfError> {
    write_pdf(lay_out_pages(lang, pages, fonts)?, name, lang)
}

fn lay_out_pages(lang: &str, pages: &[Page], fonts: &Fonts) -> Result<PagedDocument, PdfError> {
    if pages.len() > PDF_PAGES_MAX {
        return Err(PdfError::TooLong);
    }
    // Extra space between scripts would make lines wider than they were measured.
    let typesetter = Typesetter::new(fonts, lang)?.without_chinese_latin_gaps();
    let mut tags = StructureTags::default();
    let lay_out_page = |page: &Page| {
        let black =
            parse_path(&page.black)?.map(|path| PageItem::from_shape(Shape { path, fill: Some(0), stroke: None }));
        let transform = Transform::from_scale(POINTS_PER_MM, POINTS_PER_MM);
        let mut items =
            vec![PageItem::new(0.0, PageItemContent::Group { transform, clip: None, items: Vec::from_iter(black) })];
        for line in &page.lines {
            let style = TextStyle { bold: line.bold, ..TextStyle::new(line.size * POINTS_PER_MM) };
            let tag = Some(tags.add_element(None, Tag::P));
            let set = typesetter.typeset_lines(&line.text, style, f32::INFINITY).into_iter();
            items.extend(set.map(|set| PageItem {
                tag,
                ..PageItem::from_line_at_baseline(set, line.x * POINTS_PER_MM, line.y * POINTS_PER_MM)
            }));
        }
        Ok(items)
    };
    let pages = pages.iter().map(lay_out_page).collect::<Result<_, PdfError>>()?;
    let mut document = PagedDocument { size: A4_SIZE, pages, tags };
    add_missing_character_warnings(&mut document, WARNING_START_MM, lang, fonts)?;
    Ok(document)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_break_between_words_and_between_characters() {
        assert_eq!(wrap_text("换大管每户出一半", 3.0), ["换大管", "每户出", "一半"]);
        assert_eq!(wrap_text("not very content", 5.0), ["not very ", "content"]);
        assert_eq!(wrap_text("aaaa\nb", 1.3), ["aa", "aa", "b"]);
    }

    #[test]
    fn no_text_leaves_its_area() {
        for repeats in [1, 5, 40, 2000] {
            let mut page = Page::default();
            page.write_text([10.0, 20.0, 42.0, 8.0], &"西巷 Wang 10号".repeat(repeats), 4.2, AreaTextStyle::Plain);
            for line in &page.lines {
                assert!(
                    line.x + estimate_text_width(&line.text) * line.size <= 53.5 && (20.0..28.0).contains(&line.y),
                    "{line:?}"
                );
            }
            assert_eq!(page.lines.last().unwrap().text.ends_with('…'), repeats >= 40);
        }
    }

    #[test]
    #[ignore = "ci: needs fonts"]
    fn a_missing_character_adds_a_warning_to_its_page_and_moves_nothing() {
        let fonts =
            Fonts::find_in_folders_cached(&crate::fonts::SYSTEM_FONT_FOLDERS.map(std::path::PathBuf::from)).unwrap();
        let pages = ["王小明", "王\u{E123}明"].map(|name| {
            let mut page = Page::default();
            page.write_text([10.0, 36.0, 42.0, 8.0], name, 4.2, AreaTextStyle::Plain);
            page
        });
        let document = lay_out_pages("en", &pages, &fonts).unwrap();
        let measure = |item: &PageItem| match &item.content {
            PageItemContent::Text(line) => Some([item.x, item.y, line.width]),
            _ => None,
        };
        let [common, rare] = [0, 1].map(|at| Vec::from_iter(document.pages[at].iter().filter_map(measure)));
        assert_eq!(common, rare[..1]);
        assert!(rare[1][1] > 289.0 * POINTS_PER_MM, "the warning is below the footer");
    }

    #[test]
    fn what_people_typed_stays_text() {
        let mut page = Page::default();
        page.write_text([0.0, 0.0, 200.0, 8.0], "</text><script>", 4.0, AreaTextStyle::Bold);
        assert!(page.to_svg().contains(">&lt;/text&gt;&lt;script&gt;</text>"));
    }
}
