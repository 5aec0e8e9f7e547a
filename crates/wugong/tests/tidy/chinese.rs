//! One act has one Chinese word, and the headings of released tables keep theirs.

use crate::{finds, none, tree};
use std::collections::BTreeMap;

/// Whole labels that have a standard word.
const PARAPHRASES: &[(&str, &str)] = &[
    ("保存", "存下 存下来 记下 记下来 就这样"),
    ("提交", "交上去 送上去"),
    ("上传", "传上去"),
    ("发布", "发出去"),
    ("添加", "加上 加进来"),
    ("删除", "删掉"),
    ("撤回", "收回"),
    ("更正", "改正"),
    ("返回", "回去"),
    ("查找", "找"),
    ("查看", "看看"),
    ("预览", "先看看 先看一遍"),
    ("查进度", "查办理 凭号查办理 看办到哪一步"),
    ("报修", "说一声"),
    ("收入", "收进来 进来"),
    ("支出", "用出去 出去"),
    ("日常经费", "村里平常用"),
    ("捐款", "大家捐的"),
    ("受访人数", "问了多少人 一共问了多少人"),
    ("村委会", "村（居）委会"),
];

fn parse_messages(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.lines().filter_map(|line| line.split_once(" = "))
}

fn list_chinese_files() -> impl Iterator<Item = &'static str> {
    tree::texts(&["ftl"]).filter(|(file, _)| file.path.contains("/zh-CN/")).map(|(_, text)| text)
}

fn find_paraphrases(text: &str) -> Vec<String> {
    let describe = |(key, label): (&str, &str)| {
        let (standard, _) = PARAPHRASES.iter().find(|(_, others)| others.split(' ').any(|one| one == label))?;
        Some(format!("{key}: write {standard}, not {label}"))
    };
    parse_messages(text).filter_map(describe).collect()
}

#[test]
fn one_act_has_one_word() {
    finds(&find_paraphrases("a-go = 记下来\nb-go = 保存"), &["a-go: write 保存"]);
    none(&list_chinese_files().flat_map(find_paraphrases).collect::<Vec<_>>());
}

#[test]
fn released_headings_keep_their_words() {
    let today: BTreeMap<_, _> = list_chinese_files().flat_map(parse_messages).collect();

    let changed = parse_messages(include_str!("headings.txt")).filter(|(key, text)| today.get(key) != Some(text));
    none(
        &changed
            .map(|(key, text)| format!("{key}: programs read {text}; give the page a key of its own"))
            .collect::<Vec<_>>(),
    );
}
