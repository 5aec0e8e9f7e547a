use proptest::prelude::*;

use super::*;
use crate::fonts::SYSTEM_FONT_FOLDERS;

const SIZE: f32 = 10.0;

fn set_lines(text: &str, characters: f32) -> Vec<TypesetLine> {
    let fonts = Fonts::find_in_folders_cached(&SYSTEM_FONT_FOLDERS.map(std::path::PathBuf::from)).unwrap();
    Typesetter::new(&fonts, "zh-CN").unwrap().typeset_lines(text, TextStyle::new(SIZE), characters * SIZE)
}

fn texts_of(lines: &[TypesetLine]) -> Vec<String> {
    lines.iter().map(|line| line.runs.iter().map(|run| run.text.as_str()).collect()).collect()
}

#[test]
#[ignore = "ci: needs fonts"]
fn no_line_starts_with_closing_or_ends_with_opening_punctuation() {
    assert_eq!(texts_of(&set_lines("修排水沟，每户", 4.0)), ["修排水", "沟，每户"]);
    assert_eq!(texts_of(&set_lines("大家说“可以”", 4.0)), ["大家说", "“可以”"]);
    assert!(texts_of(&set_lines("1234567。", 4.0)).iter().all(|line| !line.starts_with('。')));
}

#[test]
#[ignore = "ci: needs fonts"]
fn words_stay_whole_unless_they_are_wider_than_a_line() {
    assert_eq!(texts_of(&set_lines("not very content", 4.5)), ["not very", "content"]);
    assert_eq!(texts_of(&set_lines("0123456789", 3.0)), ["01234", "56789"]);
}

#[test]
#[ignore = "ci: needs fonts"]
fn every_kind_of_line_end_is_kept() {
    assert_eq!(texts_of(&set_lines("一\r\n\r\n二\u{2028}三\t四", 9.0)), ["一", "", "二", "三 四"]);
}

#[test]
#[ignore = "ci: needs fonts"]
fn scripts_are_spaced_and_punctuation_is_compressed() {
    let width = |text| set_lines(text, 99.0)[0].width / SIZE;
    assert!((width("第1组") - width("1") - 2.5).abs() < 0.001);
    assert!((width("说：“好”。对") - 6.0).abs() < 0.001);
}

#[test]
#[ignore = "ci: needs fonts"]
fn invisible_characters_need_no_glyph() {
    let lines = set_lines("\u{FEFF}好\u{FE0F}\u{200D}好\u{200B}", 9.0);
    assert!(lines[0].missing.is_empty());
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_missing_character_is_drawn_as_the_stand_in() {
    let glyphs = |text| Vec::from_iter(set_lines(text, 9.0)[0].runs[0].glyphs.iter().map(|glyph| glyph.glyph_id));
    // DejaVu Sans has a sign of its own at the second code.
    assert_eq!(glyphs("王\u{3FFF0}\u{F000}"), glyphs("王〓〓"));
}

#[test]
#[ignore = "ci: needs fonts"]
fn right_to_left_words_stand_in_their_own_order() {
    assert_eq!(texts_of(&set_lines("村 אב גד 村", 20.0)), ["村 דג בא 村"]);
}

proptest! {
    #[test]
    #[ignore = "ci: needs fonts"]
    fn lines_lose_no_character_and_fit(text in "[村议，。“”（）a-f0-9 .\n-]{0,80}", characters in 1.0_f32..20.0) {
        let lines = set_lines(&text, characters);
        prop_assert_eq!(texts_of(&lines).concat().replace(' ', ""), text.replace([' ', '\n'], ""));
        for (line, text) in lines.iter().zip(texts_of(&lines)) {
            prop_assert!(line.width <= characters * SIZE + 0.1 || text.chars().count() == 1, "{text}");
        }
    }
}
