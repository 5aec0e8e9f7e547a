use super::*;
use crate::id::ResidentId;
use crate::token::StrEnum;
use uuid::Uuid;

fn alarms(text: &str) -> Vec<ModerationFinding> {
    let names = (1..).zip(["柳长河", "葛春梅", "石 磊", "柳长", "柳小兵", "秦三喜", "麦守田"]);
    let roll: Vec<_> = names.map(|(n, name)| (ResidentId::from(Uuid::from_u128(n)), name.to_owned())).collect();
    find_harmful_content(text, &KnownResidents::for_text(text, &roll, vec!["13900000001".to_owned()]))
}

/// The harmful sentences that are missed, and the harmless ones that raise an alarm.
fn wrong(list: &str) -> (Vec<&str>, Vec<&str>) {
    let wrong = list.lines().filter(|line| !line.starts_with('#')).filter(|line| match line.split_once(' ').unwrap() {
        ("-", text) => !alarms(text).is_empty(),
        ("+", text) => alarms(text).is_empty(),
        (harm, text) => !alarms(text).iter().any(|alarm| alarm.harm.as_str() == harm),
    });
    wrong.partition(|line| !line.starts_with('-'))
}

#[test]
fn everyday_sentences_come_out_as_labelled() {
    let list = include_str!("sentences.txt");
    assert_eq!(wrong(list), (vec![], vec![]));
    assert!(
        HarmKind::ALL
            .iter()
            .filter(|harm| **harm != HarmKind::Collection)
            .all(|harm| list.contains(&format!("\n{} ", harm.as_str())))
    );
}

#[test]
fn traditional_characters_change_no_verdict() {
    let mut list = include_str!("sentences.txt").to_owned();
    for pair in
        include_str!("traditional.txt").lines().filter(|line| !line.starts_with('#')).flat_map(str::split_whitespace)
    {
        list = list.replace(&pair[3..], &pair[..3]);
    }
    assert_eq!(wrong(&list), (vec![], vec![]));
}

#[test]
fn sentences_written_after_tuning_come_out_at_the_documented_rates() {
    let (missed, stopped) = wrong(include_str!("sentences-untuned.txt"));
    assert_eq!((missed.len(), stopped.len()), (6, 2), "{missed:#?} {stopped:#?}");
}

#[test]
fn frozen_sentences_come_out_at_the_documented_rates() {
    let (missed, stopped) = wrong(include_str!("sentences-frozen.txt"));
    // The sentences stay out of the message, so that nobody tunes the patterns on them.
    assert_eq!((missed.len(), stopped.len()), (18, 6));
}

#[test]
fn frozen_announcements_reach_a_second_reader_at_the_documented_rates() {
    let count_missed_and_held = |list: &str| {
        let texts = |label| list.lines().filter_map(move |line| line.strip_prefix(label));
        let is_held = |text: &&str| !alarms(text).is_empty() || crate::synonyms::may_put_pressure(text);
        (texts("+ ").filter(|text| !is_held(text)).count(), texts("- ").filter(is_held).count())
    };

    assert_eq!(count_missed_and_held(include_str!("sentences-frozen.txt")), (6, 16));
    assert_eq!(count_missed_and_held(include_str!("sentences-groups.txt")), (4, 0));
}

#[test]
fn a_name_in_one_field_makes_a_list_of_debtors_of_another() {
    assert_eq!(alarms("路灯钱还没交的"), []);
    assert!(alarms("路灯钱还没交的\n柳长河").iter().any(|alarm| alarm.harm == HarmKind::Debt));
}

#[test]
fn invisible_marks_hide_nothing() {
    for mark in ["\u{200b}", "\u{3164}", "\u{fe0f}", "\u{ad}", "\u{3000}", "*"] {
        for text in ["柳长河", "13912345678", "不扫的交五十元"] {
            let apart: String = text.chars().map(|c| format!("{c}{mark}")).collect();
            assert_eq!(alarms(&apart).len(), 1, "{apart:?}");
        }
    }
}

#[test]
fn masking_keeps_what_harms_nobody() {
    let text = "周六清沟。柳 长河没交水费，电话139 1234 5678。\n葛春梅信教。不来的交50元。带上铁锹。";
    assert_eq!(mask_harmful_content(text, &alarms(text)), "周六清沟。柳某没交水费，电话****。\n带上铁锹。");
}

#[test]
fn no_suggestion_raises_an_alarm() {
    let labelled = include_str!("sentences.txt").lines().filter_map(|line| Some(line.split_once(' ')?.1));

    for text in labelled.chain(["春梅婆婆家的残疾人坡道", "柳长河和春梅婆婆都没交水费"]) {
        let suggestion = suggest_harmless_text(&format!("{text}\n带上铁锹。"), alarms).unwrap();
        assert!(alarms(&suggestion).is_empty() && suggestion.ends_with("带上铁锹。"), "{text}");
    }
    assert_eq!(suggest_harmless_text("春梅婆婆家的残疾人坡道", alarms), None);
}

#[test]
fn a_word_of_hardship_makes_a_person_of_a_name_that_is_not_on_the_roll() {
    let list = "hardship 给低保户王大毛修的坡道
hardship 给五保户王大毛修的屋顶
hardship 给留守儿童柳小豆做的书桌
hardship 独居老人周桂花家的水管换好了。
- 低保户周六到村部领米。
- 留守儿童周末课堂开课了。";

    assert_eq!(wrong(list), (vec![], vec![]));
}

#[test]
fn a_title_speaks_of_hardship_without_a_name() {
    for title in
        ["给低保户修的坡道", "五保老人的屋顶", "给留守娃娃做的书桌", "大毛家的残疾人坡道", "帮瘫痪的大毛装扶手"]
    {
        assert_eq!(find_hardship_in_title(title).len(), 1, "{title}");
    }
    for title in ["村部的残疾人坡道", "低保政策宣传栏", "解决吃水困难", "老人活动室"] {
        assert_eq!(find_hardship_in_title(title), [], "{title}");
    }
}

proptest::proptest! {
    #[test]
    fn alarms_point_into_the_text(text in "(柳长河|罚款|13912345678|信教|[。，\n ㈠½İ]|.){0,30}") {
        let found = alarms(&text);
        for alarm in &found {
            assert!(text[alarm.sentence.clone()].contains(&text[alarm.words.clone()]));
        }
        assert!(!mask_harmful_content(&text, &found).contains("柳长河"));
    }
}
