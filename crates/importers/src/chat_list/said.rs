//! Parses what a chat list entry says after its name is removed: attendance, a vote or pledges. Ambiguous text gives no
//! result, so that the organiser is asked.

use crate::compile_pattern;
use civic::build::contribution::{self, ContributionContent, ContributionForm, ContributionKind};
use civic::str_enum;
use civic::text::is_chinese_char;
use regex::Regex;
use std::sync::LazyLock;

pub(super) const CHINESE_NUMERALS: &str = "零〇一二两三四五六七八九十百千万壹贰叁肆伍陆柒捌玖拾佰仟";
pub(super) const CHINESE_QUANTITY_UNITS: &str = "包袋吨车方根棵株台个把米斤箱桶张件套卷盏只块片捆瓶";

static ABSENCE_PATTERN: LazyLock<Regex> =
    LazyLock::new(|| compile_pattern("不能?(?:来|去|到|参加)了?|[来去到]不[了成]|参加不了|请假|没空|没时间|缺席|取消"));
static AGAINST_PATTERN: LazyLock<Regex> =
    LazyLock::new(|| compile_pattern("不(?:同意|赞成|赞同|支持|愿意|可以|行)|反对"));
static ABSTAIN_PATTERN: LazyLock<Regex> = LazyLock::new(|| compile_pattern("弃权|中立|随便|都行|都可以|无所谓|随大流"));
static AGREE_PATTERN: LazyLock<Regex> =
    LazyLock::new(|| compile_pattern("同意|赞成|赞同|支持|愿意|可以|[没无]有?意见"));
/// Matches a negation, condition or question that remains after the known phrases are removed, and so makes an entry
/// ambiguous.
static UNCLEAR_ANSWER_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        "[不没未否别难吗但?…👎❌✖×]|如果|除非|要是|只要|可能|也许|尽量|待定|再说|再看|看情况|考虑|保留|有意见|有事|无法|拒绝|抵制|在外|外地|外出|住院|出差|[\\[]弱",
    )
});
static VAGUE_AMOUNT_PATTERN: LazyLock<Regex> =
    LazyLock::new(|| compile_pattern("[多几每各约~至]|左右|以上|取消|[0-9] ?[-到] ?[0-9]|(?:^| )-[0-9]"));
/// Matches numbers of villagers' groups, houses and flats.
static ADDRESS_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(&format!(
        "第?[0-9{CHINESE_NUMERALS}]+ ?(?:号楼|单元|[组号栋幢楼队社室排])(?:[0-9]{{3,4}}室?(?: |$))?|[0-9]+(?:-[0-9]+)+(?: |$)"
    ))
});
static AMOUNT_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(&format!(
        "(¥ ?)?([0-9]+(?:[.,][0-9]+)*[万千百]?|[{CHINESE_NUMERALS}]+|半) ?(块钱|[元圆]整?|yuan|rmb|个半?工日?|天半?|工日?|days?|个?人|[{CHINESE_QUANTITY_UNITS}])?"
    ))
});
/// Matches filler words around a pledge, such as "we donate".
static PLEDGE_FILLER_WORDS_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        "^(?:全家|一家|夫妻|家|户|我们|我|自愿|愿意|另外|另|再|还|和|加|认捐|捐款|捐资|捐赠|捐|赞助|提供|现金|人民币|义务工|投工|投劳|出[工力资钱]?)+",
    )
});

str_enum! {
    /// The vote that a chat list entry casts on a proposal.
    pub enum ChatVote = "chat-hand" {
        Yes = "yes",
        No = "no",
        Abstain = "abstain",
    }
}

/// A pledge parsed from an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParsedPledge {
    /// The amount as written.
    much: String,
    /// The name of the task or item.
    what: String,
    pub value: ContributionContent,
}

fn build_contribution_form<'a>(kind: ContributionKind, much: &'a str, what: &'a str) -> ContributionForm<'a> {
    ContributionForm {
        kind,
        amount: much,
        task: what,
        people: "",
        days: much,
        item: what,
        quantity: much,
        sort: None,
        tenure: None,
        worth: "",
        paper: "",
        line: None,
        conditions: "",
    }
}

impl ParsedPledge {
    fn new(kind: ContributionKind, much: String, what: &str) -> Option<Self> {
        let value = contribution::parse_contribution_content(&build_contribution_form(kind, &much, what)).ok()?;
        Some(Self { much, what: what.to_owned(), value })
    }

    /// The pledge as form input, as if an organiser had typed it.
    pub fn to_form(&self) -> ContributionForm<'_> {
        build_contribution_form(self.value.kind(), &self.much, &self.what)
    }
}

fn contains_any_word(text: &str, words: &[&str]) -> bool {
    text.split(|c: char| !c.is_ascii_alphabetic()).any(|word| words.contains(&word))
}

fn is_answer_unclear(text: &str) -> bool {
    UNCLEAR_ANSWER_PATTERN.is_match(text) || contains_any_word(text, &["not", "maybe", "if", "but", "cannot", "t"])
}

/// Whether the entry says that the person will attend; a name alone means yes. `None` if ambiguous.
pub(super) fn parse_attendance(text: &str) -> Option<bool> {
    let stays = ABSENCE_PATTERN.is_match(text) || contains_any_word(text, &["no"]);
    let rest = ABSENCE_PATTERN.replace_all(text, " ").replace("有事", if stays { " " } else { "有事" });
    // An entry such as "I cannot, my son comes" states both absence and attendance, so it is ambiguous.
    let both = stays && (rest.contains(['来', '去']) || rest.contains("参加"));
    (!both && !is_answer_unclear(&rest)).then_some(!stays)
}

/// Parses the vote in a chat entry. If `bare` is set, an entry that states no vote counts as in favour.
pub(super) fn parse_vote(text: &str, bare: bool) -> Option<ChatVote> {
    let (mut rest, mut found) = (text.to_owned(), Vec::new());
    for (hand, words, english) in [
        (ChatVote::No, &AGAINST_PATTERN, ["no", "against"]),
        (ChatVote::Abstain, &ABSTAIN_PATTERN, ["abstain", "neutral"]),
        (ChatVote::Yes, &AGREE_PATTERN, ["yes", "agree"]),
    ] {
        if words.is_match(&rest) || contains_any_word(&rest, &english) {
            found.push(hand);
            rest = words.replace_all(&rest, " ").into_owned();
        }
    }
    match found.as_slice() {
        _ if is_answer_unclear(&rest) => None,
        [] => bare.then_some(ChatVote::Yes),
        [one] => Some(*one),
        _ => None,
    }
}

/// Returns the first word of `text` (or the last, if `last` is set) without filler words, for use as an item or task
/// name.
fn extract_item_name(text: &str, last: bool) -> String {
    let text = text.trim_matches([' ', ':']);
    let mut words = text.split(|c: char| !is_chinese_char(c) && !c.is_ascii_alphabetic());
    let word = if last { words.next_back() } else { words.next() };
    PLEDGE_FILLER_WORDS_PATTERN.replace(word.unwrap_or_default(), "").into_owned()
}

/// Parses an entry's pledges: `200元`, `捐五百`, `出工两天半`, `水泥10包`. If `bare` is set, a number without a unit is
/// yuan. `task` is the default name for labour given only in days.
pub(super) fn parse_pledges(text: &str, bare: bool, task: &str) -> Option<Vec<ParsedPledge>> {
    let text = ADDRESS_PATTERN.replace_all(text, " ");
    if is_answer_unclear(&text) || VAGUE_AMOUNT_PATTERN.is_match(&text) {
        return None;
    }
    let amounts: Vec<_> = AMOUNT_PATTERN
        .captures_iter(&text)
        .filter_map(|all| {
            Some((all.get(0)?, all.get(1).is_some(), all.get(2)?.as_str(), all.get(3).map_or("", |unit| unit.as_str())))
        })
        // A Chinese numeral without a unit is usually part of a word, as in 一点心意.
        .filter(|(_, _, n, unit)| {
            let round = n.chars().count() > 1 && n.contains(['百', '千', '万', '佰', '仟']);
            !unit.is_empty() || round || n.starts_with(|c: char| c.is_ascii_digit())
        })
        .collect();
    let (mut gifts, mut from) = (Vec::new(), 0);
    for (at, (whole, sign, n, unit)) in amounts.iter().enumerate() {
        let until = amounts.get(at + 1).map_or(text.len(), |(next, ..)| next.start());
        let (before, after) = (text.get(from..whole.start())?, text.get(whole.end()..until)?);
        let (ahead, behind) = (extract_item_name(before, true), extract_item_name(after, false));
        let given = before.trim_end().ends_with(['捐', '款', '资', '钱']);
        from = whole.end();
        let gift = match *unit {
            // Reject an entry that gives a number of people: combined with a number of days it is ambiguous.
            "人" | "个人" => return None,
            "" if !*sign
                && !((bare || given) && amounts.len() == 1 && behind.is_empty() && (given || ahead.is_empty())) =>
            {
                return None;
            }
            "块" if ahead.is_empty() && behind.is_empty() => {
                ParsedPledge::new(ContributionKind::Cash, (*n).to_owned(), "")
            }
            "" | "块钱" | "元" | "圆" | "元整" | "圆整" | "yuan" | "rmb" => {
                // "Cement for 500 yuan" pledges goods, not cash.
                let buys = after.starts_with(is_chinese_char) && !behind.is_empty() && at + 1 == amounts.len();
                ParsedPledge::new(ContributionKind::Cash, (*n).to_owned(), "").filter(|_| !buys)
            }
            days if days.contains(['天', '工', 'd']) => {
                let touches = !before.ends_with(' ') && !ahead.is_empty();
                ParsedPledge::new(ContributionKind::Labour, format!("{n}{days}"), if touches { &ahead } else { task })
            }
            _ => {
                let touching = after.starts_with(is_chinese_char) && (ahead.is_empty() || before.ends_with(' '));
                let (item, ends) =
                    if touching || ahead.is_empty() { (&behind, after.find(&behind)) } else { (&ahead, None) };
                from += ends.map_or(0, |start| start + item.len());
                // 块 means both "yuan" and "piece", so it counts as goods only if the item is brick, board, tile or
                // stone.
                let clear = *unit != "块" || item.contains(['砖', '板', '瓦', '石']);
                ParsedPledge::new(ContributionKind::Thing, format!("{n}{unit}"), item).filter(|_| clear)
            }
        };
        gifts.push(gift?);
    }
    let twice = |kind| gifts.iter().filter(|gift| gift.value.kind() == kind).count() > 1;
    (!gifts.is_empty() && !twice(ContributionKind::Cash) && !twice(ContributionKind::Labour)).then_some(gifts)
}
