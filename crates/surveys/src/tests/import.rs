use super::{BRANCHED, Seeded, read_rows};
use crate::import::FindingKind as K;
use crate::import::{Imported, PastedType, asks_forbidden_data, parse_pasted_text, read_xlsform, write_xlsform};
use crate::questionnaire::QuestionKind;
use crate::tally::AnswerSums;

const FUZZ_ROUNDS: usize = 1500;

fn findings(read: &Imported) -> Vec<(usize, K)> {
    read.findings.iter().map(|one| (one.row, one.kind)).collect()
}

fn documented_text() -> &'static str {
    include_str!("../../../../docs/formats/questionnaires.md").split("```").nth(1).unwrap().trim_start_matches("text\n")
}

#[test]
fn the_documented_text_has_all_five_types() {
    use QuestionKind::{Number, One, Scale, Several, Words};
    let read = parse_pasted_text(documented_text());
    assert_eq!(findings(&read), []);
    assert_eq!(
        read.questionnaire.questions.iter().map(|one| one.kind).collect::<Vec<_>>(),
        [One, Number, Several, Scale, Scale, Words]
    );
    assert_eq!(read.questionnaire.split_into_pages(), [0..1, 1..6]);
    assert_eq!(read.questionnaire.questions[1].list_box_labels(1), ["0～2", "3～9", "≥10"]);
    check_usable(&read, &mut Seeded(1), "");
}

#[test]
fn options_are_read_however_they_are_marked() {
    for options in [
        "A.宽 B.窄",
        "Ａ、宽\nＢ、窄",
        "○宽○窄",
        "宽□ 窄□",
        "①宽 ②窄",
        "（1）宽（2）窄",
        "宽\n窄",
        "□A.宽 □B.窄",
        "1.宽 2.窄",
        "A宽　B窄",
        "宽\t窄",
        "[1]宽 [2]窄",
        "宽（ ） 窄（ ）",
        "\u{f0a8}宽 \u{f0a8}窄",
        "A.宽 C.窄",
    ] {
        let read = parse_pasted_text(&format!("问卷\n１、路怎么样？\n{options}\n2. 还有呢？"));
        assert_eq!(read.questionnaire.questions[0].list_box_labels(0), ["宽", "窄"], "{options}");
        assert_eq!((read.questionnaire.count_questions(), findings(&read)), (2, vec![]), "{options}");
    }
}

#[test]
fn no_option_or_question_is_swallowed_unnoticed() {
    let read = parse_pasted_text("问卷\nB1. 离集市多远\nB2. 怎么去（单选）\n□1.走路 £2.骑车 £3.坐车");
    let asked = read.readings.iter().map(|one| (one.label.as_str(), one.options.len()));
    assert_eq!(Vec::from_iter(asked), [("1. 离集市多远", 0), ("2. 怎么去", 3)]);

    let glued = parse_pasted_text("问卷\n1. 路宽吗？（单选）\n□宽 □窄2.灯亮吗？□亮 □暗");
    assert_eq!(findings(&glued), [(3, K::QuestionInOption)]);
}

#[test]
fn any_numbering_opens() {
    for [first, second] in [
        ["B1. ", "B2. "],
        ["（一）", "（二）"],
        ["一、", "二、"],
        ["", ""],
        ["1.1 ", "1.2 "],
        ["(1)", "(2)"],
        ["Q1 ", "Q2 "],
        ["第一题 ", "第二题 "],
        ["【单选】1.", "（单选）2、"],
        ["一、路\n1.", "二、灯\n1."],
    ] {
        for gap in ["\n", " "] {
            let read = parse_pasted_text(&format!("问卷\n{first}路宽吗？{gap}A.宽 B.窄\n{second}灯亮吗？{gap}①亮 ②暗"));
            let asked = read.readings.iter().map(|one| (one.label.as_str(), one.options.len()));
            assert_eq!(
                (Vec::from_iter(asked), findings(&read)),
                (vec![("1. 路宽吗？", 2), ("2. 灯亮吗？", 2)], vec![]),
                "{first}{gap}"
            );
        }
    }
}

#[test]
fn a_table_from_word_gives_a_scale_for_each_row() {
    for table in [
        "内容\t好\t差\n班车\t\t\n邮政\t\t",
        "\t好\t差\n班车\t□\t□\n邮政\t□\t□",
        "序号\t内容\t好\t差\n1\t班车\t1\t2\n2\t邮政\t1\t2",
    ] {
        let read = parse_pasted_text(&format!("问卷\n1. 请评价\n{table}\n谢谢！"));
        let scales = read.questionnaire.questions.iter().filter(|one| one.kind == QuestionKind::Scale);
        let scales: Vec<_> = scales.map(|one| format!("{}{}", one.label, one.list_box_labels(0).concat())).collect();
        assert_eq!(scales, ["班车好差", "邮政好差"], "{table}");
    }
}

#[test]
fn labels_keep_their_spaces_and_lose_their_markers() {
    let one = parse_pasted_text("Roads\n1. How  wide is it?\nA. Very wide\nB 3米以下\nC、其他□(请注明)")
        .questionnaire
        .questions
        .remove(0);
    assert_eq!(one.label.as_str(), "How wide is it?");
    assert_eq!(one.list_box_labels(0), ["Very wide", "3米以下", "其他□(请注明)"]);
}

#[test]
fn each_fault_is_named_with_its_line() {
    for (text, line, kind) in [
        ("2. 灯呢？\n○亮（跳至第1题） ○暗", 5, K::BadJump),
        ("2. 灯呢？[单选题]\n○亮", 4, K::FewOptions),
        ("2. 灯呢？\n○亮 ○亮", 5, K::OptionTwice),
        ("2. 先后？[排序题]\n○甲 ○乙", 4, K::Unsupported),
        ("2. 灯呢？（多选）[单选题]\n○亮 ○暗", 4, K::TwoTypes),
        ("2. 如果上一题选宽，为什么？", 4, K::UnreadBranch),
        ("2. 您的姓名：", 4, K::Forbidden),
        ("2. 您的手机号？", 4, K::Forbidden),
        ("2. 家里有人患有慢性病吗？", 4, K::Forbidden),
        ("2. 您是？\n○党员 ○群众", 4, K::Forbidden),
        ("2. 还有呢？\n*\n填表日期:", 6, K::ReadAsNote),
    ] {
        assert_eq!(
            findings(&parse_pasted_text(&format!("问卷\n1. 路怎么样？\n○宽 ○窄\n{text}"))),
            [(line, kind)],
            "{text}"
        );
    }
    let read = read_rows(
        "select_one none|a|甲\ngeopoint|b|乙\ntext|c|丙|${b} != ''\ntext|c|丁\ncalculate|e|戊
        select_one ways|f|己|${g} = 1\ninteger|g|庚||regex(., 'x')\nselect_one ways|h|辛\ntext|i|壬|${h} = 'car'\nbegin group|j|癸",
    );
    assert_eq!(
        findings(&read),
        [
            (2, K::MissingList),
            (3, K::Identifies),
            (4, K::Dependent),
            (5, K::NameTwice),
            (6, K::Unsupported),
            (7, K::LaterQuestion),
            (8, K::LostCheck),
            (10, K::UnknownChoice),
            (11, K::OpenGroup)
        ]
    );
}

/// Whatever may open can be answered, printed and exported, and its export asks the same.
fn check_usable(read: &Imported, chance: &mut Seeded, source: &str) -> bool {
    let (form, mut sums) = (&read.questionnaire, AnswerSums::default());
    assert!(form.split_into_printed_pages().concat().is_sorted());
    assert_eq!(form.split_into_pages().into_iter().flatten().count(), form.questions.len());
    if read.findings.iter().any(|one| one.kind.blocks()) {
        return false;
    }
    let back = read_xlsform(&write_xlsform("问卷", "form", form), asks_forbidden_data).questionnaire;
    for _ in 0..4 {
        let sheet = chance.fill_sheet(form);
        assert_eq!(back.clean_sheet(&sheet), form.clean_sheet(&sheet), "{source}");
        sums.add_sheet(form, &form.clean_sheet(&sheet));
    }
    assert!(sums.is_possible(form), "{source}");
    true
}

fn fuzz(seed: &str, pieces: &str, read: fn(&str) -> Imported) {
    let (pieces, mut chance, mut usable): (Vec<&str>, _, _) = (pieces.split('¦').collect(), Seeded(41), 0);
    for _ in 0..FUZZ_ROUNDS {
        let mut text: Vec<char> = seed.chars().collect();
        for _ in 0..=chance.below(6) {
            let at = chance.below(text.len());
            let end = text.len().min(at + chance.below(4));
            text.splice(at..end, chance.pick(&pieces).repeat([1, 1, 1, 1, 1, 1, 2, 70][chance.below(8)]).chars());
        }
        let text: String = text.into_iter().collect();
        usable += usize::from(check_usable(&read(&text), &mut chance, &text));
    }
    assert!(usable > FUZZ_ROUNDS / 10, "{usable}");
}

#[test]
fn fuzzed_text_is_refused_or_usable() {
    fuzz(
        documented_text(),
        "¦\n¦\n\n¦ ¦1¦９¦0¦.¦、¦A.¦B¦○¦□¦（¦）¦[¦]¦[多选题]¦[数字题]¦[段落说明]¦（跳至第4题）¦结束问卷¦最少选3项¦（第1题选“常去”的才答）¦__¦(+)¦😀¦\u{200b}¦\n7. ¦一、¦-¦${q1}¦'¦**",
        parse_pasted_text,
    );
}

#[test]
fn fuzzed_conditions_are_refused_or_usable() {
    fuzz(
        BRANCHED,
        "¦(¦)¦not(¦ and ¦ or ¦ or ${how} = 'foot'¦ and . != 3¦'¦\"¦${¦}¦.¦-¦9¦=¦<¦!¦,¦ ¦${far}¦selected(¦界¦|",
        read_rows,
    );
}

#[test]
fn bulleted_steps_above_plain_rows_are_a_grid_and_only_that_is_marked() {
    let read = parse_pasted_text(
        "问卷\n1. 这些设施好用吗？\n• 好用\n• 不好用\n路灯\n水井\n凉亭\n2. 常去吗？\nA.常去 B.不常去",
    );
    let kinds: Vec<_> = read.readings.iter().map(|reading| (reading.kind, reading.is_guessed)).collect();

    assert_eq!(kinds, [(PastedType::Table, true), (PastedType::One, false)]);
    assert_eq!(read.readings[0].options.len(), 2);
}

#[test]
fn a_note_with_spaces_for_blanks_is_pointed_out() {
    let count_doubts = |note: &str| {
        let read = parse_pasted_text(&format!("问卷\n{note}\n1. 常去吗？\nA.常去 B.不常去"));
        read.findings.iter().filter(|finding| finding.kind == K::ReadAsNote).count()
    };

    assert_eq!(count_doubts("您家种田  亩，养鸡 只。"), 1);
    assert_eq!(count_doubts("请照实填写，不用写名字。"), 0);
}

#[test]
fn a_remark_that_allows_several_ticks_is_read_with_its_limit() {
    for (remark, ticks_max) in [
        ("（请选三四项）", Some(4)),
        ("【选二至三个】", Some(3)),
        ("(选1或2项)", Some(2)),
        ("（可以选几个）", None),
        ("（不限项）", None),
    ] {
        let read = parse_pasted_text(&format!("问卷\n1. 农闲做什么？{remark}\n□打工 □带孩子 □养鸭 □编筐 □歇着"));
        let reading = &read.readings[0];
        assert_eq!((reading.kind, reading.ticks_max), (PastedType::Several, ticks_max), "{remark}");
    }
}

#[test]
fn an_arrow_to_a_question_is_a_jump() {
    for jump in ["⇒第3题", " → 3题", "->第三题", "（=>Q3）", "➔跳至第3题"] {
        let read = parse_pasted_text(&format!(
            "问卷\n1. 种稻吗？\nA.种 B.不种{jump}\n2. 几季？\nA.单季 B.双季\n3. 还想说什么？"
        ));
        let reading = &read.readings[0];

        assert_eq!(reading.options[1].1, "不种", "{jump}");
        assert_eq!(Vec::from_iter(&reading.jumps), [(&"2".to_owned(), &read.readings[2].key)], "{jump}");
        assert_eq!(findings(&read), [], "{jump}");
    }
}

#[test]
fn a_table_whose_rows_lost_their_empty_cells_is_a_table() {
    for header in ["评价内容\t好\t差", "\t好\t差"] {
        let read = parse_pasted_text(&format!("问卷\n1. 请评价\n{header}\n班车\n邮政\t\n2. 还想说什么？"));
        let scales = read.questionnaire.questions.iter().filter(|question| question.kind == QuestionKind::Scale);
        let scales: Vec<_> =
            scales.map(|scale| format!("{}{}", scale.label, scale.list_box_labels(0).concat())).collect();

        assert_eq!(scales, ["班车好差", "邮政好差"], "{header}");
    }
}

#[test]
fn a_single_choice_is_marked_only_where_something_in_it_was_not_understood() {
    for (question, is_marked) in [
        ("先办哪件？（按轻重排一排）\nA.修路 B.清塘", true),
        ("种稻吗？\nA.种 B.不种→往后翻", true),
        ("种稻吗？\nA.种 B.不种（下面不用填）", true),
        ("请评价\n服务\t好\t差\n班车\n邮政", true),
        ("种稻吗？（ ）\nA.种\tB.不种\tC.其他（请注明）", false),
        ("种稻吗？（今年）[单选题]\nA.种 B.不种", false),
    ] {
        let read = parse_pasted_text(&format!("问卷\n1. {question}"));
        assert_eq!((read.readings[0].kind, read.readings[0].is_guessed), (PastedType::One, is_marked), "{question}");
    }
}

#[test]
fn a_question_that_asks_for_a_ranking_is_marked_as_a_guess() {
    for (heading, kind, is_marked) in [
        ("下面几件事，请按重要程度排序", PastedType::One, true),
        ("请给这几件事排个名", PastedType::One, true),
        ("按着急的程度从高到低写", PastedType::One, true),
        ("先办哪件？\n请按先后顺序填写", PastedType::One, true),
        ("请选两项并排序", PastedType::Several, true),
        ("排水沟先修哪段？", PastedType::One, false),
        ("值日的顺序怎么定？[单选题]", PastedType::One, false),
    ] {
        let read = parse_pasted_text(&format!("问卷\n1. {heading}\nA.修路 B.清塘 C.装灯"));
        assert_eq!((read.readings[0].kind, read.readings[0].is_guessed), (kind, is_marked), "{heading}");
    }
}
