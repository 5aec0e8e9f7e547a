//! A text diff that shows what a correction removed and added.

use similar::{Algorithm, capture_diff_slices};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiffSegment {
    /// In both texts.
    Same(String),
    /// Only in the old text.
    Gone(String),
    /// Only in the new text.
    Come(String),
}

/// Splits text into diff tokens. Numbers and Latin words stay whole, so that changing 35 to 34 shows both numbers in
/// full. Every other character is its own token.
fn split_tokens(text: &str) -> Vec<&str> {
    let mut tokens: Vec<&str> = Vec::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let long = |c: char| c.is_ascii_alphanumeric();
        let end = if long(first) { rest.find(|c| !long(c)).unwrap_or(rest.len()) } else { first.len_utf8() };
        let (token, tail) = rest.split_at(end);
        tokens.push(token);
        rest = tail;
    }
    tokens
}

pub fn diff_texts(before: &str, after: &str) -> Vec<DiffSegment> {
    let (old, new) = (split_tokens(before), split_tokens(after));
    let mut segments = Vec::new();

    for operation in capture_diff_slices(Algorithm::Myers, &old, &new) {
        let old_text = old.get(operation.old_range()).unwrap_or_default().concat();
        let new_text = new.get(operation.new_range()).unwrap_or_default().concat();

        if old_text == new_text {
            segments.push(DiffSegment::Same(old_text));
            continue;
        }
        segments.extend((!old_text.is_empty()).then_some(DiffSegment::Gone(old_text)));
        segments.extend((!new_text.is_empty()).then_some(DiffSegment::Come(new_text)));
    }
    segments
}

#[cfg(test)]
mod tests {
    use super::*;

    fn same(text: &str) -> DiffSegment {
        DiffSegment::Same(text.to_owned())
    }
    fn gone(text: &str) -> DiffSegment {
        DiffSegment::Gone(text.to_owned())
    }
    fn come(text: &str) -> DiffSegment {
        DiffSegment::Come(text.to_owned())
    }

    #[test]
    fn a_changed_number_shows_both_numbers_whole() {
        let found = diff_texts("赞成35户，反对2户", "赞成34户，反对2户");
        assert_eq!(found, [same("赞成"), gone("35"), come("34"), same("户，反对2户")]);
    }

    #[test]
    fn words_put_in_and_taken_out_are_marked_where_they_stand() {
        assert_eq!(diff_texts("修西巷路", "修西巷水泥路"), [same("修西巷"), come("水泥"), same("路")]);
        assert_eq!(diff_texts("一二三四", "一四"), [same("一"), gone("二三"), same("四")]);
        assert_eq!(diff_texts("", "新"), [come("新")]);
        assert_eq!(diff_texts("同", "同"), [same("同")]);
    }

    #[test]
    fn both_texts_can_be_read_out_of_the_pieces() {
        for (before, after) in
            [("甲乙丙丁戊", "乙甲丁丙戊己"), ("abc 12 def", "abd 13 12 xdef"), ("水往后墙排", "加暗沟")]
        {
            let found = diff_texts(before, after);
            let side = |new: bool| -> String {
                found
                    .iter()
                    .filter_map(|piece| match piece {
                        DiffSegment::Same(text) => Some(text.as_str()),
                        DiffSegment::Gone(text) => (!new).then_some(text.as_str()),
                        DiffSegment::Come(text) => new.then_some(text.as_str()),
                    })
                    .collect()
            };
            assert_eq!((side(false).as_str(), side(true).as_str()), (before, after));
        }
    }

    #[test]
    fn two_long_texts_without_anything_in_common_are_shown_whole() {
        let (before, after) = ("甲".repeat(4000), "乙".repeat(4000));
        assert_eq!(diff_texts(&before, &after), [gone(&before), come(&after)]);
    }
}
