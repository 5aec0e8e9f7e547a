use std::path::PathBuf;
use std::sync::Arc;

use super::*;
use crate::layout::{POINTS_PER_MM, PageItem, PageItemContent, visit_text_lines};

fn fonts() -> Arc<Fonts> {
    let folders: Vec<PathBuf> = SYSTEM_FONT_FOLDERS.iter().map(PathBuf::from).collect();
    Fonts::find_in_folders_cached(&folders).unwrap()
}

fn lines_of(page: &[PageItem]) -> Vec<String> {
    let mut lines = Vec::new();
    visit_text_lines(page, &mut |line| lines.push(line.runs.iter().map(|run| run.text.as_str()).collect()));
    lines
}

/// The number of pages, and every text in the order in which it was set.
fn set(sheet: &PrintableDocument) -> (usize, String) {
    let pages = lay_out_document(sheet, &fonts()).unwrap_or_else(|error| panic!("{error}")).pages;
    (pages.len(), pages.iter().flat_map(|page| lines_of(page)).collect())
}

/// A sheet with one of every part.
fn whole() -> PrintableDocument {
    let cells = |texts: [&str; 2]| texts.map(str::to_owned).to_vec();
    PrintableDocument {
        lang: "zh-CN".to_owned(),
        name: "会议通知".to_owned(),
        organ: "竹溪村村民委员会".to_owned(),
        title: "会议通知".to_owned(),
        about: vec!["商议柳塆排水沟".to_owned()],
        parts: vec![
            DocumentPart::paragraph("第一段。\n第二行。"),
            DocumentPart::bold_paragraph("要紧的话。"),
            DocumentPart::Heading { text: "小标题".to_owned() },
            DocumentPart::labelled_values([
                ("时间".to_owned(), "4月12日".to_owned()),
                ("空".to_owned(), String::new()),
            ]),
            DocumentPart::Table {
                caption: "表".to_owned(),
                columns: vec![ColumnLayout::Text, ColumnLayout::Number],
                head: cells(["项目", "金额"]),
                rows: vec![cells(["水泥", "1,200"]), cells(["人工", "14"])],
                sum: cells(["合计", "1,214"]),
                tall: 0,
            },
            DocumentPart::Table {
                caption: String::new(),
                columns: vec![ColumnLayout::Narrow, ColumnLayout::Wide],
                head: Vec::new(),
                rows: vec![cells(["", ""])],
                sum: Vec::new(),
                tall: 12,
            },
            DocumentPart::Box {
                heading: "有话要说".to_owned(),
                lines: vec!["到会上说".to_owned(), "打电话".to_owned()],
                note: "七天内答复。".to_owned(),
                qr: paper::qr::render_svg("https://wugong.test/m/ZX-2026-017", "二维码").unwrap(),
            },
            DocumentPart::Lines { heading: "记录".to_owned(), count: 3 },
            DocumentPart::Picture {
                svg: paper::chart::render_day_progress_bar(4, 10, paper::chart::ProgressBarColour::Plain),
                alt: "已过4天".to_owned(),
                width: 80,
            },
            DocumentPart::Signs { words: vec!["主持人".to_owned(), "记录人".to_owned()] },
        ],
        foot: vec!["依据：村民委员会组织法".to_owned()],
        chop: Some("盖章处".to_owned()),
        receipt: None,
        small: false,
        large: false,
        a6: false,
        mark: String::new(),
    }
}

#[test]
#[ignore = "ci: needs fonts"]
fn every_part_is_printed_on_one_page() {
    let (pages, said) = set(&whole());
    assert_eq!(pages, 1);
    for text in [
        "竹溪村村民委员会",
        "第一段。",
        "第二行。",
        "要紧的话。",
        "小标题",
        "4月12日",
        "1,214",
        "七天内答复。",
        "记录人",
        "盖章处",
    ] {
        assert!(said.replace(' ', "").contains(text), "{text} is missing in {said}");
    }
    assert!(!said.contains('空'), "what is empty is left out");
}

#[test]
#[ignore = "ci: needs fonts"]
fn what_is_no_real_paper_says_so_across_every_page() {
    let mark = "这是演示";
    assert!(!set(&whole()).1.contains(mark));
    let mut sheet = PrintableDocument { mark: mark.to_owned(), ..whole() };
    assert_eq!(set(&sheet).0, 1, "it takes no room");
    sheet.parts.push(DocumentPart::Lines { heading: "记录".to_owned(), count: 60 });
    sheet.parts.extend((0..60).map(|n| DocumentPart::paragraph(format!("第{n}行"))));
    let (pages, said) = set(&sheet);
    assert!(pages > 1, "{pages}");
    assert_eq!(said.matches(mark).count(), pages, "{said}");
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_document_is_a_pdf_that_opens_and_the_same_one_every_time() {
    let bytes = render_sheet_pdf(&whole(), &fonts()).unwrap();
    assert!(bytes.starts_with(b"%PDF-"));
    assert_eq!(bytes, render_sheet_pdf(&whole(), &fonts()).unwrap());
    let read = hayro_syntax::Pdf::new(bytes).unwrap();
    assert_eq!(read.pages().len(), 1);
}

#[test]
#[ignore = "ci: needs fonts"]
fn signs_of_the_typesetter_in_a_sentence_are_printed_as_they_were_typed() {
    let nonsense = [
        "#panic(\"x\") *b* _i_ $x^2$ @ref \\ ~ -- `c` <l> = h",
        "#read(\"/etc/passwd\") #include \"x.typ\" ${a} {{b}} %s",
        "]) #eval(\"1+1\") /* // [[",
        "- 1. + / https://a.test 'q' \"q\"",
    ];
    for text in nonsense {
        let mut sheet = whole();
        sheet.about = vec![text.to_owned()];
        sheet.organ = text.to_owned();
        sheet.parts =
            vec![DocumentPart::paragraph(text), DocumentPart::labelled_values([(text.to_owned(), text.to_owned())])];
        let (_, said) = set(&sheet);
        // Lines break at spaces, and a broken line loses its last one.
        let bare = |text: &str| text.replace(' ', "");
        assert_eq!(bare(&said).matches(&bare(text)).count(), 5, "{text} in {said}");
    }
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_character_that_no_font_has_is_named_on_its_page() {
    let text = "好\u{10FFFD}\u{FE0F}\t\u{E0B1}\u{200B}\n\u{10FFFD}";
    assert_eq!(crate::missing_characters::list_missing_characters(text, &fonts()).unwrap(), ['\u{E0B1}', '\u{10FFFD}']);
    let mut sheet = whole();
    assert!(!set(&sheet).1.contains("U+"));
    sheet.parts = vec![DocumentPart::paragraph(text)];
    assert!(set(&sheet).1.ends_with("请手写补上：U+E0B1 U+10FFFD"));
    assert!(render_sheet_pdf(&sheet, &fonts()).is_ok());
    (sheet.a6, sheet.parts) = (true, vec![DocumentPart::paragraph(String::from_iter('\u{E000}'..'\u{E020}'))]);
    assert!(set(&sheet).1.ends_with(" ..."));
}

#[test]
fn without_a_font_there_is_no_document() {
    let folder = std::env::temp_dir().join(format!("wugong-no-fonts-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("NotoSansCJK-Regular.ttc"), b"not a font").unwrap();
    let found = Fonts::find_in_folders_cached(std::slice::from_ref(&folder));
    std::fs::remove_dir_all(&folder).unwrap();
    assert_eq!(found.err(), Some(PdfError::NoFont { folders: folder.display().to_string() }));
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_document_without_end_is_refused() {
    let mut sheet = whole();
    sheet.parts = vec![DocumentPart::Lines { heading: String::new(), count: u32::MAX }, DocumentPart::paragraph("x")];
    assert_eq!(render_sheet_pdf(&sheet, &fonts()), Err(PdfError::TooLong));
    sheet.parts = vec![DocumentPart::paragraph("长".repeat(DOCUMENT_BYTES_MAX))];
    assert_eq!(render_sheet_pdf(&sheet, &fonts()), Err(PdfError::TooLong));
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_list_of_many_households_goes_on_over_pages_with_its_head() {
    let mut sheet = whole();
    let rows = (1..=400).map(|n| vec![n.to_string(), format!("柳塆{n}号")]).collect();
    sheet.parts = vec![DocumentPart::Table {
        caption: String::new(),
        columns: vec![ColumnLayout::Narrow, ColumnLayout::Text],
        head: vec!["序号".to_owned(), "户".to_owned()],
        rows,
        sum: Vec::new(),
        tall: 10,
    }];
    let (pages, said) = set(&sheet);
    assert!(pages >= 16, "{pages} pages");
    assert_eq!(said.matches("序号").count(), pages);
    assert!(said.contains("柳塆400号"));
}

fn table_of(rows: Vec<Vec<String>>) -> DocumentPart {
    let head = vec!["序号".to_owned(), "意见".to_owned()];
    DocumentPart::Table {
        caption: "表".to_owned(),
        columns: vec![ColumnLayout::Narrow, ColumnLayout::Text],
        head,
        rows,
        sum: Vec::new(),
        tall: 0,
    }
}

#[test]
#[ignore = "ci: needs fonts"]
fn what_is_taller_than_a_page_goes_on_and_stays_inside_the_margins() {
    let long = || "沟".repeat(5000);
    let qr = paper::qr::render_svg("https://wugong.test/", "").unwrap();
    for part in [
        DocumentPart::paragraph(long()),
        DocumentPart::Heading { text: long() },
        DocumentPart::labelled_values([("名".to_owned(), long())]),
        DocumentPart::labelled_values([(long(), "值".to_owned())]),
        table_of(vec![vec!["1".to_owned(), long()]]),
        table_of(vec![vec![long(), "1".to_owned()]]),
        DocumentPart::Box { heading: String::new(), lines: vec![long()], note: String::new(), qr },
        DocumentPart::Signs { words: vec![long()] },
    ] {
        let sheet = PrintableDocument { parts: vec![part], ..PrintableDocument::default() };
        assert_eq!(set(&sheet).1.matches('沟').count(), 5000);
        for item in lay_out_document(&sheet, &fonts()).unwrap().pages.iter().flatten().filter(|item| item.tag.is_some())
        {
            let PageItemContent::Text(line) = &item.content else { continue };
            assert!(
                item.y > 17.9 * POINTS_PER_MM
                    && item.y + item.height < 277.1 * POINTS_PER_MM
                    && item.x + line.width < 190.1 * POINTS_PER_MM
            );
        }
    }
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_heading_a_caption_and_a_head_stay_with_the_whole_first_row() {
    for filler in 30..45 {
        let mut parts = vec![DocumentPart::paragraph("字"); filler];
        parts.push(DocumentPart::Heading { text: "小标题".to_owned() });
        parts.push(table_of(vec![vec!["1".to_owned(), "上\n中\n下".to_owned()]]));
        let pages =
            lay_out_document(&PrintableDocument { parts, ..PrintableDocument::default() }, &fonts()).unwrap().pages;
        let last = lines_of(pages.last().unwrap()).concat();
        assert!(last.contains("小标题表序号意见1上中下"), "{last}");
    }
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_row_of_empty_cells_is_as_high_as_one_with_text() {
    let count_pages = |text: &str| {
        set(&PrintableDocument { parts: vec![table_of(vec![vec![text.to_owned(); 2]; 200])], ..whole() }).0
    };
    assert_eq!(count_pages(""), count_pages("字"));
}

#[test]
#[ignore = "ci: needs fonts"]
fn only_a_document_of_several_pages_numbers_them() {
    assert!(!set(&whole()).1.contains("1 / 1"));
    let (_, said) = set(&PrintableDocument { parts: vec![DocumentPart::paragraph("字"); 50], ..whole() });
    assert!(said.contains("会议通知1 / 2") && said.contains("会议通知2 / 2"), "{said}");
}

#[test]
#[ignore = "ci: needs fonts"]
fn the_longest_table_is_written() {
    let rows = (0..TABLE_ROWS_MAX).map(|n| vec![n.to_string(), format!("柳塆{n}号")]).collect();
    let bytes = render_sheet_pdf(&PrintableDocument { parts: vec![table_of(rows)], ..whole() }, &fonts()).unwrap();
    assert!(hayro_syntax::Pdf::new(bytes).unwrap().pages().len() > 250);
}

#[test]
#[ignore = "ci: needs fonts"]
fn every_chart_is_printed_and_an_unknown_drawing_is_refused() {
    use paper::chart::{self, BarChart, BarChartRow, BarFill, ProgressBarColour};
    let sheet_of = |svg: &str| PrintableDocument {
        parts: vec![DocumentPart::Picture { svg: svg.to_owned(), alt: String::new(), width: 60 }],
        ..whole()
    };
    let row = BarChartRow {
        label: "水泥<袋>".to_owned(),
        figure: "12袋".to_owned(),
        of: 20,
        parts: vec![(12, BarFill::Full)],
    };
    let bars = chart::render_bar_chart(&BarChart { groups: vec![(String::new(), vec![row])], ..BarChart::default() });
    assert!(set(&sheet_of(&bars)).1.contains("水泥<袋>12袋"));
    for svg in [bars, chart::render_day_progress_bar(3, 7, ProgressBarColour::Wait)] {
        render_sheet_pdf(&sheet_of(&svg), &fonts()).unwrap();
    }
    for svg in ["", "<svg viewBox=\"0 0 9 9\"><circle r=\"4\"/></svg>"] {
        assert!(matches!(render_sheet_pdf(&sheet_of(svg), &fonts()), Err(PdfError::Broken(_))));
    }
}
