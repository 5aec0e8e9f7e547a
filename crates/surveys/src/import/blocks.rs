//! Splits pasted text into questions with their lines, however they are numbered.

use super::wording::compile;
use civic::text::{is_chinese_char, to_half_width};
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

static NUMBERED: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"^\*?\s*(?:第\s*([0-9０-９一二三四五六七八九十]{1,3})\s*题[.．、:：]?|Q?([0-9０-９]{1,3})\s*[.．。、:：)），])\s*(.*)$",
    )
});
/// Before a line that is a question by its shape.
static OTHER_NUMBER: LazyLock<Regex> = LazyLock::new(|| {
    compile(r"^(?:([A-Z]\d[-.\d]*|\d+[-.]\d+)[．、:：]?|[（(]?([一二三四五六七八九十]+|\d+)[）)、.．\s])\s*")
});
/// `A1.` numbers a question whatever follows. `A1.5万元` is an option.
static LETTER_AND_NUMBER: LazyLock<Regex> = LazyLock::new(|| compile(r"^[A-Z]\d{1,2}[.．、]\D"));
static LEADING_TYPE: LazyLock<Regex> = LazyLock::new(|| compile(r"^\s*([\[【（(][^\]】）)]{1,6}[选题][\]】）)])(.+)"));
static EMPTY_BRACKETS: LazyLock<Regex> = LazyLock::new(|| compile(r"[（(\[]\s*[）)\]]"));
static SECTION: LazyLock<Regex> =
    LazyLock::new(|| compile("^([一二三四五六七八九十]+[、.．]|[（(][一二三四五六七八九十]+[）)]|第.部分)"));

static TABLE_CORNER: LazyLock<Regex> = LazyLock::new(|| compile("^(.{0,2}(项目|内容|事项|指标|方面|类别|名称))?$"));

pub(super) static TAG: LazyLock<Regex> =
    LazyLock::new(|| compile(r"[\[【]([^\[\]【】第]{2,8}题|段落说明)(?:[，,][^\]】]*)?[\]】]"));

static MARKER: LazyLock<Regex> =
    LazyLock::new(|| compile(r"[○◯□☐●■]|([①-⑳])|[（(\[]?([A-Za-zＡ-Ｚ]|[0-9０-９]+)\s?([.．、)）\]]|)"));

pub(super) fn parse_count(text: &str) -> Option<usize> {
    let spoken = || table::whole(text).ok()?.try_into().ok();
    to_half_width(text).parse().ok().or_else(spoken)
}

/// Splits a line at boxes, and at letters or numbers that go on counting from `before`. The first part precedes any marker.
pub(super) fn split_at_markers(line: &str, before: usize) -> (&str, Vec<&str>) {
    let (mut parts, mut start): (Vec<&str>, usize) = (Vec::new(), 0);
    for found in MARKER.captures_iter(line) {
        let Some(whole) = found.get(0) else { continue };
        let (text, after) =
            (line.get(start..whole.start()).unwrap_or_default(), line.get(whole.end()..).unwrap_or_default());
        // A box and a letter together mark one option.
        let is_same_option = !parts.is_empty() && text.trim().is_empty();
        let expected = before + parts.len() + usize::from(!is_same_option);
        let is_marker = found.get(2).is_none_or(|name| {
            let (name, has_stop) =
                (to_half_width(name.as_str()).to_uppercase(), found.get(3).is_some_and(|stop| !stop.is_empty()));
            // Authors delete an option and keep the later letters.
            let reach = if has_stop && expected > 1 { 3 } else { 1 };
            let is_letter = ('A'..='Z').skip(expected - 1).take(reach).any(|c| name == c.to_string());
            let is_apart =
                text.is_empty() || text.ends_with(char::is_whitespace) || whole.as_str().starts_with(['(', '（', '[']);
            let is_decimal = whole.as_str().ends_with('.') && after.starts_with(|c: char| c.is_ascii_digit());
            (is_letter
                && !text.ends_with(|c: char| c.is_ascii_alphabetic())
                && (has_stop
                    || (is_apart
                        && (after.starts_with(is_chinese_char)
                            || (whole.as_str().ends_with(' ') && after.starts_with(char::is_numeric))))))
                || (name.parse() == Ok(expected) && has_stop && is_apart && !is_decimal)
        });
        // In 其他□(请注明) the bracket belongs to the option before the box.
        if is_marker && !after.trim_start().starts_with("(请") && !after.trim_start().starts_with("（请") {
            parts.extend((!is_same_option).then(|| text.trim()));
            start = whole.end();
        }
    }
    parts.push(line.get(start..).unwrap_or_default().trim());
    (parts.remove(0), parts)
}

/// Whether a line asks something itself, and so is no option of the question above.
pub(super) fn is_own_question(line: &str) -> bool {
    let lead = split_at_markers(line, 0).0.trim_end_matches(['_', '＿', ' ']);
    lead.ends_with([':', '：', '?', '？'])
        && MARKER.find(lead).is_none_or(|found| found.start() > 0)
        && !lead.starts_with("其")
}

/// A question's line with the lines below it, or a note.
#[derive(Default)]
pub(super) struct Block<'t> {
    pub line: usize,
    /// As it is printed. `None` for a note.
    pub number: Option<usize>,
    /// The author's number, which jumps name.
    pub mark: String,
    /// Stays the same when the author edits other questions.
    pub key: String,
    pub head: &'t str,
    /// Each line with its number, and with the tabs of a table.
    pub body: Vec<(usize, &'t str)>,
}

/// Writes every kind of box as □, and moves a type from before the number to the end.
pub(super) fn normalise_line(line: &str) -> String {
    // Wingdings arrives in this private range.
    let line = line.replace(|c| ('\u{f020}'..='\u{f0ff}').contains(&c), "□");
    // Without its font, the box of Wingdings 2 is a pound sign.
    let line = if line.matches(['£', '□']).count() > 1 { line.replace('£', "□") } else { line };
    let has_boxes = EMPTY_BRACKETS.find_iter(&line).count() > 1
        && EMPTY_BRACKETS.find_iter(line.trim()).any(|found| found.start() == 0 || found.end() == line.trim().len());
    let line = if has_boxes { EMPTY_BRACKETS.replace_all(&line, "□").into_owned() } else { line };

    LEADING_TYPE.replace(&line, "$2$1").into_owned()
}

/// The one cell with words in a row of a table, and its position.
pub(super) fn find_row_label(line: &str) -> Option<(usize, &str)> {
    let mut cells = line.split('\t').enumerate().filter(|(_, cell)| cell.contains(char::is_alphabetic));
    cells.next().filter(|(at, _)| cells.next().is_none() && line.split('\t').count() > at + 2)
}

/// The steps of a scale, if these lines begin a table.
pub(super) fn find_table_steps<'t>(lines: &[(usize, &'t str)]) -> Option<Vec<&'t str>> {
    let [(_, header), (_, row), ..] = lines else { return None };
    let label_column =
        find_row_label(row).map(|(at, _)| at).or_else(|| is_row_without_cells(header, row).then_some(0))?;

    let steps = header.split('\t').skip(label_column + 1).filter(|cell| cell.contains(char::is_alphanumeric));
    Some(steps.collect::<Vec<_>>()).filter(|steps| steps.len() > 1)
}

/// Chat programs cut a row's empty cells off. Only the header's corner then tells a table from a line of options.
fn is_row_without_cells(header: &str, row: &str) -> bool {
    let is_bare = |line: &str| split_at_markers(line.trim(), 0).1.is_empty();
    let corner = header.split('\t').next().unwrap_or_default().trim();

    TABLE_CORNER.is_match(corner)
        && is_bare(header)
        && is_bare(row)
        && !row.trim().contains('\t')
        && !NUMBERED.is_match(row)
}

fn ends_in_question_mark(line: &str) -> bool {
    line.rsplit_once(['？', '?']).is_some_and(|(_, rest)| {
        rest.trim_start_matches([' ', '_', '*']).chars().next().is_none_or(|c| "（([【".contains(c))
    })
}

/// Whether a line without a plain number asks something: it ends so, or options follow in it or below it.
fn has_shape_of_question(line: &str, below: &[(usize, &str)], open: Option<&Block<'_>>) -> bool {
    if LETTER_AND_NUMBER.is_match(line) {
        return true;
    }

    let words = OTHER_NUMBER.replace(line, "");
    let (lead, options) = split_at_markers(&words, 0);
    if MARKER.captures(&words).is_some_and(|found| {
        found.get_match().start() == 0 && (lead.is_empty() || found.get(3).is_some_and(|stop| !stop.is_empty()))
    }) {
        return false;
    }
    if options.len() > 1 {
        return lead.contains([':', '：', '?', '？']);
    }

    let is_above_options = find_table_steps(below).is_some()
        || below.first().is_some_and(|(_, next)| {
            let (lead, options) = split_at_markers(next.trim(), 0);
            lead.is_empty()
                && !next.contains(['？', '?'])
                && options.len() > usize::from(NUMBERED.is_match(next.trim()))
        });
    // A question's own words can go on in a second line.
    let continues =
        open.is_some_and(|open| open.body.is_empty() && split_at_markers(open.head, 0).1.is_empty()) && words == line;

    // Among bare lines, an option does not address the reader.
    let addresses_reader = open.is_some_and(|open| open.mark.is_empty())
        && !continues
        && options.is_empty()
        && line.contains('您')
        && !line.ends_with(['！', '!', '。']);

    addresses_reader
        || ends_in_question_mark(line)
        || (TAG.is_match(line) && !line.contains("段落说明"))
        || (is_above_options && options.is_empty() && !continues)
}

/// Returns the number and the words of a numbered line, unless it is an option of `open`, which `options` counts.
fn read_numbered<'t>(
    (line, text): (usize, &'t str),
    open: Option<&Block<'_>>,
    options: &mut usize,
) -> Option<(usize, &'t str)> {
    let found = NUMBERED.captures(text)?;
    let number = parse_count(found.get(1).or(found.get(2))?.as_str())?;
    let rest = found.get(3)?.as_str();

    let is_next = open.is_none_or(|open| open.mark.parse().ok() == number.checked_sub(1));
    let follows_gap = open.is_none_or(|open| open.body.last().map_or(open.line, |(above, _)| *above) + 1 < line);
    let is_decimal = text.strip_suffix(rest)?.ends_with('.') && rest.starts_with(|c: char| c.is_ascii_digit());
    let Some(open) = open.filter(|_| !TAG.is_match(rest) && !rest.contains(['？', '?', '：', '您'])) else {
        let is_sub_number =
            is_decimal && rest.trim_start_matches(|c: char| c.is_ascii_digit()).starts_with([' ', '、', '您']);
        return (!is_sub_number).then_some((number, rest));
    };

    let is_option = number == *options + 1 && (number > 1 || open.body.is_empty()) && !(is_next && follows_gap);
    if is_option {
        *options += split_at_markers(text, *options).1.len();
    }
    (!is_option && (!is_decimal || (is_next && follows_gap))).then_some((number, rest))
}

pub(super) fn split_into_blocks(lines: &[String]) -> Vec<Block<'_>> {
    let lines: Vec<(usize, &str)> =
        (1..).zip(lines.iter().map(String::as_str)).filter(|(_, text)| text.contains(char::is_alphanumeric)).collect();
    let mut blocks: Vec<Block<'_>> = Vec::new();
    let mut numbered_options = 0;

    for (at, &(line, raw)) in lines.iter().enumerate() {
        let text = raw.trim();
        let below = lines.get(at + 1..).unwrap_or_default();
        let open = blocks.last_mut().filter(|block| block.number.is_some());

        // A web page puts the number on a line of its own.
        let open = match open {
            Some(open) if open.head.is_empty() && !NUMBERED.is_match(text) => {
                open.head = text;
                continue;
            }
            other => other,
        };

        let is_table_row = find_row_label(raw).is_some()
            && open
                .as_ref()
                .and_then(|open| open.body.first())
                .is_some_and(|first| find_table_steps(&[*first, (line, raw)]).is_some());
        let ends_table = open.as_ref().is_some_and(|open| find_table_steps(&open.body).is_some())
            && text.ends_with(['！', '!', '。']);
        let is_in_matrix = open.as_ref().is_some_and(|open| open.head.contains("矩阵")) && !TAG.is_match(text);
        let is_title = at == 0
            && !OTHER_NUMBER.is_match(text)
            && below.first().is_some_and(|(_, next)| NUMBERED.is_match(next.trim()));

        let question = match read_numbered((line, text), open.as_deref(), &mut numbered_options) {
            _ if is_table_row || is_title && !NUMBERED.is_match(text) => None,
            Some((number, head)) => Some((number.to_string(), head)),
            None if is_in_matrix || !has_shape_of_question(text, below, open.as_deref()) => None,
            None => Some(OTHER_NUMBER.captures(text).map_or((String::new(), text), |found| {
                let (whole, [mark]) = found.extract();
                (parse_mark(mark), text.strip_prefix(whole).unwrap_or(text))
            })),
        };

        match (question, open) {
            (Some((mark, head)), _) => {
                blocks.push(Block { line, number: Some(0), mark, head, ..Block::default() });
                numbered_options = 0;
            }
            (None, Some(open))
                if is_table_row
                    || (!ends_table
                        && !SECTION.is_match(text)
                        && !TAG.is_match(text)
                        && (is_in_matrix || !is_own_question(text))) =>
            {
                open.body.push((line, raw));
            }
            _ => blocks.push(Block { line, head: text, ..Block::default() }),
        }
    }

    number_questions(&mut blocks);
    blocks
}

pub(super) fn parse_mark(text: &str) -> String {
    let text = text.trim_start_matches('Q').trim_end_matches('.');
    parse_count(text).map_or_else(|| text.to_owned(), |number| number.to_string())
}

/// The author's numbers stay if each question has one of its own. Otherwise positions count.
fn number_questions(blocks: &mut [Block<'_>]) {
    let mut seen = BTreeSet::new();
    let keeps_marks = blocks
        .iter()
        .filter(|block| block.number.is_some())
        .all(|block| block.mark.parse().is_ok_and(|n: u16| seen.insert(n)));

    let mut repeats = BTreeMap::<&str, usize>::new();
    for (position, block) in (1..).zip(blocks.iter_mut().filter(|block| block.number.is_some())) {
        block.number = block.mark.parse().ok().filter(|_| keeps_marks).or(Some(position));

        let repeat = repeats.entry(block.head).and_modify(|n| *n += 1).or_default();
        let text: String = [block.head].into_iter().chain(block.body.iter().map(|(_, text)| text.trim())).collect();
        block.key = format!("{:.8}", civic::record::sha256_concat(&[format!("{repeat} {text}").as_bytes()]).to_hex());
    }
}
