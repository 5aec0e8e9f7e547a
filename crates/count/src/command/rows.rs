//! What pictures of rows share: each row as wide as many people, as high as what each of them has; readable in black and white.

use crate::said::{Lang, Said};
use std::fmt::Write;

/// Where the text ends and a row begins, how wide and how high it is at most, in the picture's units.
pub(crate) const LEFT: f64 = 330.0;
pub(crate) const WIDE: f64 = 610.0;
pub(crate) const HIGH: f64 = 34.0;

/// From one row to the next, and the first one's foot.
pub(crate) const ROW: i32 = 50;
pub(crate) const FOOT: i32 = 130;

/// What an area is filled with: grey, hatched, or nothing within a broken line.
pub(crate) const GREY: &str = "#444";
pub(crate) const HATCHED: &str = "url(#hatched)";
pub(crate) const EMPTY: &str = "none";

/// A text that can stand in XML, cut to a width; a Chinese character is as wide as two letters.
pub fn cut(text: &str, wide: usize) -> String {
    let (mut out, mut width) = (String::new(), 0);
    for c in text.chars().filter(|c| !c.is_control()) {
        width += if ('\u{1100}'..='\u{ffff}').contains(&c) { 2 } else { 1 };
        if width > wide {
            out.push('…');
            break;
        }
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            c => out.push(c),
        }
    }
    out
}

/// The picture (SVG) up to its first row: title, how to read it, and what each filling means.
pub fn head(lang: Lang, height: i32, [title, how]: [&Said; 2], fillings: [(&str, &Said); 3]) -> String {
    let (title, how) = (title.text(lang), how.text(lang));
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 960 {height}\" role=\"img\" font-family=\"sans-serif\" font-size=\"13\">\n\
         <title>{title}</title>\n<defs><pattern id=\"hatched\" width=\"5\" height=\"5\" patternUnits=\"userSpaceOnUse\" \
         patternTransform=\"rotate(45)\"><path d=\"M1 0V5\" stroke=\"#000\"/></pattern></defs>\n\
         <rect width=\"960\" height=\"{height}\" fill=\"#fff\"/>\n<text x=\"12\" y=\"28\" font-size=\"18\">{title}</text>\n\
         <text x=\"12\" y=\"50\">{how}</text>\n"
    );
    for (x, (fill, what)) in (12..).step_by(240).zip(fillings) {
        let dashes = if fill == EMPTY { "3" } else { "" };
        // Writing into a text cannot fail.
        let _ = writeln!(
            out,
            "<rect x=\"{x}\" y=\"60\" width=\"16\" height=\"12\" fill=\"{fill}\" stroke=\"#000\" stroke-dasharray=\"{dashes}\"/>\
             <text x=\"{}\" y=\"71\">{}</text>",
            x + 22,
            what.text(lang)
        );
    }
    out
}

/// What stands beside a row, and the line below it.
pub fn label(name: &str, says: &str, foot: i32) -> String {
    let (name, up) = (cut(name, 42), foot - 18);
    format!(
        "<text x=\"12\" y=\"{up}\">{name}</text><text x=\"12\" y=\"{foot}\" fill=\"#444\">{says}</text>\
         <path d=\"M{LEFT} {foot}H940\" stroke=\"#888\" stroke-width=\".5\"/>\n"
    )
}
