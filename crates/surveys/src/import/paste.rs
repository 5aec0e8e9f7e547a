//! Reads a questionnaire as clerks paste it from Word or 问卷星: a numbered line, perhaps a tag, then options.

use super::blocks::{
    Block, TAG, find_row_label, find_table_steps, is_own_question, normalise_line, parse_count, parse_mark,
    split_at_markers, split_into_blocks,
};
use super::reading::{Correction, Corrections, END_KEY, PastedType, Reading};
use super::wording::{asks_forbidden_data, compile, mark_favourable_steps, may_be_false_alarm};
use super::{Finding, FindingKind, Imported, ParsedRow, ROWS_MAX};
use crate::condition::{Comparison, Condition, Operand, UNIT, parse_number};
use crate::questionnaire::{Choice, Label, OPTIONS_MAX, Question, QuestionKind};
use civic::text::to_half_width;
use regex::Regex;
use std::collections::BTreeMap;
use std::sync::LazyLock;

static BRACKETS: LazyLock<Regex> = LazyLock::new(|| compile(r"[\[【（(]([^\[\]【】（）()]*)[\]】）)]"));

static LIMIT: LazyLock<Regex> = LazyLock::new(|| {
    let count = "([0-9]{1,2}|[一二两三四五六七八九十]{1,3})";
    compile(&format!("(最多|至多|限|不超过|最少|至少|选)[可以能只选择 ]*{count}(?:[-~至到或]{count})? ?[项个]"))
});
/// A remark in brackets that allows several ticks and names no number.
static ANY_NUMBER: LazyLock<Regex> =
    LazyLock::new(|| compile(r"[\[【（(][^\]】）)不]*(选[^\]】）)]{0,2}[多几][项个]|不限项?数?[\]】）)]|不定项)"));
/// Asks for an order, which no type of question records.
static RANKING: LazyLock<Regex> =
    LazyLock::new(|| compile("排[个一下出]{0,2}[序排名列]|名次|[顺次]序|[从由][高大重先主][到至][低小轻后次]"));
const ARROWS: &str = "(?:[→⇒⇨➔➜➡►▶]|[-=—＝]+[>＞])";
static ARROW: LazyLock<Regex> = LazyLock::new(|| compile(ARROWS));
static JUMP: LazyLock<Regex> = LazyLock::new(|| {
    let verb = format!("(?:[跳转]+[至到答问]?|{ARROWS})");
    let target = r"(?:第?\s*((?:\d{1,3}|[一二三四五六七八九十]{1,3})\s*题|[A-Z]\d{1,3}题?)|第?问卷末尾[^）)]*)";
    compile(&format!(
        r"[（(【\[]?\s*{ARROWS}?\s*请?(?:直接)?(?:{verb}\s*{target}|结束(?:问卷|作答|答题|调查))\s*[）)】\]]?"
    ))
});
static DEPENDS: LazyLock<Regex> = LazyLock::new(|| {
    compile("[（(]?(?:依赖于第([0-9]+)题第([0-9;；,，、]+)个选项|第([0-9]+)题选“([^”]+)”的才答)[）)]?")
});
static OTHER_BRANCH: LazyLock<Regex> = LazyLock::new(|| {
    compile("跳[至到过转答问]|[跳转].?[A-Z][0-9]|依赖于|才答|上一?题|下一题|第 ?[0-9０-９一二三四五六七八九十]+ ?题")
});

/// An underlined blank arrives as spaces, between a word and its unit or stop.
static SPACE_AS_BLANK: LazyLock<Regex> = LazyLock::new(|| compile(r"\p{Han}\s+\p{Han}{0,2}[，。；,;]"));

/// What the brackets of a question's line say.
#[derive(Default)]
struct Heading {
    label: String,
    tag: String,
    worded: Option<PastedType>,
    limits: Vec<(Comparison, usize)>,
}

/// In 两三项 two numerals stand side by side, and the higher one is the limit.
fn parse_tick_count(text: &str) -> Option<usize> {
    if text.is_ascii() || text.contains('十') {
        return parse_count(text);
    }
    parse_count(&text.chars().next_back()?.to_string())
}

fn parse_heading(text: &str) -> Heading {
    let mut head = Heading {
        tag: TAG.captures(text).and_then(|found| found.get(1)).map_or("", |tag| tag.as_str()).to_owned(),
        ..Heading::default()
    };
    let text = TAG.replace_all(text, "");
    for found in LIMIT.captures_iter(&to_half_width(&text)) {
        let [first, second] = [2, 3].map(|at| found.get(at).and_then(|n| parse_tick_count(n.as_str())));
        let is_least = second.is_some() || found.get(1).is_some_and(|word| word.as_str().ends_with('少'));
        head.limits.extend(first.map(|n| (if is_least { Comparison::AtLeast } else { Comparison::AtMost }, n)));
        head.limits.extend(second.map(|n| (Comparison::AtMost, n)));
    }
    if text.contains("单选") || head.limits == [(Comparison::AtMost, 1)] {
        head.worded = Some(PastedType::One);
    } else if !head.limits.is_empty()
        || ANY_NUMBER.is_match(&text)
        || ["多选", "多项", "复选"].iter().any(|word| text.contains(word))
    {
        head.worded = Some(PastedType::Several);
    }
    let label = BRACKETS.replace_all(&text, |found: &regex::Captures<'_>| {
        let (whole, [inner]) = found.extract();
        let is_read =
            LIMIT.replace_all(&to_half_width(inner), "").chars().all(|c| "可以单多复选项题请必答,、; ".contains(c));
        if is_read { String::new() } else { whole.to_owned() }
    });
    label.trim_matches(|c: char| c.is_whitespace() || "*＊_＿".contains(c)).clone_into(&mut head.label);
    head
}

/// An option that skips the questions before `target`, or all that follow.
struct Jump {
    chosen: Condition,
    target: String,
}

#[derive(Default)]
struct PasteReader {
    rows: Vec<ParsedRow>,
    findings: Vec<Finding>,
    readings: Vec<Reading>,
    /// The row of the latest question with each of the author's numbers.
    rows_by_mark: BTreeMap<String, usize>,
    /// Jumps whose target has not come yet.
    jumps: Vec<Jump>,
}

impl PasteReader {
    fn report(&mut self, kind: FindingKind, line: usize, text: &str) {
        self.findings.push(Finding::new(kind, line, text));
    }

    fn push_row(&mut self, row: usize, mut question: Question) {
        mark_favourable_steps(&mut question);
        self.rows.push(ParsedRow {
            row,
            quoted: question.label.to_string(),
            question,
            is_left_out: false,
            is_kept: false,
        });
    }

    /// `is_doubtful` says that the author may have meant a question or an option.
    fn push_note(&mut self, line: usize, text: &str, is_doubtful: bool) {
        if is_doubtful
            || (is_own_question(text) && !self.readings.is_empty())
            || split_at_markers(text, 0).1.len() > 1
            || text.contains(['？', '?', '□', '○', '_'])
            || TAG.is_match(text)
            || SPACE_AS_BLANK.is_match(text)
        {
            self.report(FindingKind::ReadAsNote, line, text);
        }
        self.push_row(line, Question { name: format!("note{line}"), label: Label::new([text]), ..Question::default() });
    }

    /// Reads "only if question 2 is …" from a line, and returns the rest of it.
    fn take_dependency(&mut self, line: usize, text: &str, conditions: &mut Vec<Condition>) -> String {
        for found in DEPENDS.captures_iter(text) {
            let (whole, [number, wanted]) = found.extract();
            let source = self.rows_by_mark.get(number).and_then(|at| Some((*at, self.rows.get(*at)?)));
            let is_wanted = |one: &&Choice| {
                if found.get(1).is_some() {
                    wanted.split(|c: char| !c.is_ascii_digit()).any(|n| n == one.name)
                } else {
                    one.label.as_str() == wanted
                }
            };
            let chosen = source.into_iter().flat_map(|(at, row)| {
                row.question.choices.iter().filter(is_wanted).map(move |one| select_option(at, one))
            });
            match chosen.collect::<Vec<_>>().as_slice() {
                [] => self.report(FindingKind::UnreadBranch, line, whole),
                [one] => conditions.push(one.clone()),
                several => conditions.push(Condition::Any(several.to_vec())),
            }
        }
        DEPENDS.replace_all(text, "").trim().to_owned()
    }

    fn parse_option(&mut self, line: usize, text: &str, before: &[Choice], later: &[Block<'_>]) -> Choice {
        let label = JUMP.replace(text, "").replace("（+）", "(+)");
        // The host chooses an unread jump, and the printed sheet words it anew.
        let bare = BRACKETS.replace_all(&label, |found: &regex::Captures<'_>| {
            let whole = found.get_match().as_str();
            if whole == "(+)" || OTHER_BRANCH.is_match(whole) { "" } else { whole }.to_owned()
        });
        let choice = Choice {
            name: (before.len() + 1).to_string(),
            label: Label::new([bare.trim_end_matches(|c: char| c.is_whitespace() || "_＿*：:；;，,".contains(c))]),
            favourable: label.contains("(+)"),
            opens_words: ["__", "＿", "请注明", "请填写", "请说明"].iter().any(|mark| label.contains(mark)),
            ..Choice::default()
        };
        if let Some(found) = JUMP.captures(text) {
            let mark = found.get(1).map(|mark| parse_mark(mark.as_str().trim_end_matches(['题', ' '])));
            let target = mark.map_or(Some(END_KEY), |mark| Some(&later.iter().find(|block| block.mark == mark)?.key));
            match target.zip(self.readings.last_mut()) {
                Some((target, reading)) => drop(reading.jumps.insert(choice.name.clone(), target.to_owned())),
                None => self.report(FindingKind::BadJump, line, text),
            }
        }
        if OTHER_BRANCH.is_match(&label) {
            self.report(FindingKind::UnreadBranch, line, text);
        }
        if label.contains(['？', '?']) || ["单选", "多选"].iter().any(|word| label.contains(word)) {
            self.report(FindingKind::QuestionInOption, line, text);
        }
        if before.iter().any(|other| other.label == choice.label) {
            self.report(FindingKind::OptionTwice, line, text);
        }
        choice
    }

    /// Takes the lines that are options out of `body`.
    fn take_options(&mut self, body: &mut Vec<(usize, String)>, later: &[Block<'_>]) -> Vec<Choice> {
        let has_markers = body.iter().any(|(_, text)| !split_at_markers(text, 0).1.is_empty());
        let is_spaced = body.first().zip(body.get(1)).is_some_and(|(first, second)| first.0 + 1 < second.0);
        let (mut choices, mut last, is_one_line) = (Vec::new(), None, body.len() == 1);
        body.retain(|(line, text)| {
            let parts: Vec<&str> = match split_at_markers(text, choices.len()) {
                // In 是□ 否□ the box follows its label.
                (first, parts) if !parts.is_empty() => {
                    [first].into_iter().chain(parts).filter(|part| !part.is_empty()).collect()
                }
                _ if has_markers || (!is_spaced && last.is_some_and(|last| last + 1 < *line)) => return true,
                _ if text.ends_with(['！', '!']) || text.starts_with("谢谢") || text.starts_with("感谢") => {
                    return true;
                }
                _ if is_one_line => text.split_whitespace().collect(),
                _ => vec![text],
            };
            // One option too many is enough for the finding.
            for part in parts.into_iter().take((OPTIONS_MAX + 1).saturating_sub(choices.len())) {
                choices.push(self.parse_option(*line, part, &choices, later));
            }
            last = Some(*line);
            false
        });
        choices
    }

    fn read_question(&mut self, block: &Block<'_>, number: usize, later: &[Block<'_>], correction: &Correction) {
        let own = self.rows.len();
        let earlier_findings = self.findings.len();

        self.jumps.retain(|jump| jump.target != block.key);
        let mut conditions: Vec<Condition> =
            self.jumps.iter().take(OPTIONS_MAX).map(|jump| Condition::Not(Box::new(jump.chosen.clone()))).collect();
        if self.jumps.len() > OPTIONS_MAX {
            self.report(FindingKind::TooMany, 0, "");
        }

        let mut head = parse_heading(&self.take_dependency(block.line, block.head, &mut conditions));
        let mut body: Vec<(usize, String)> = list_body_lines(block)
            .iter()
            .map(|(line, text)| (*line, self.take_dependency(*line, text, &mut conditions)))
            .collect();
        body.retain(|(_, text)| text.contains(char::is_alphanumeric));
        body.splice(0..0, split_off_options(&mut head.label, block.head).map(|options| (block.line, options)));

        let named = correction.kind.or(PastedType::from_tag(&head.tag));
        let kind = named.unwrap_or_else(|| guess_type(block, &head, &body));
        if correction.kind.is_some() {
            head.limits.retain(|(comparison, _)| *comparison != Comparison::AtMost);
            head.limits.extend(correction.ticks_max.map(|n| (Comparison::AtMost, n)));
        } else if kind == PastedType::Omitted {
            self.report(FindingKind::Unsupported, block.line, block.head);
        } else if head.worded.is_some_and(|worded| (worded == PastedType::Several) != (kind == PastedType::Several)) {
            self.report(FindingKind::TwoTypes, block.line, block.head);
        }

        self.readings.push(Reading {
            key: block.key.clone(),
            label: format!("{number}. {}", head.label),
            kind,
            ticks_max: head
                .limits
                .iter()
                .find(|(comparison, _)| kind == PastedType::Several && *comparison == Comparison::AtMost)
                .map(|(_, n)| *n),
            is_guessed: named.or(head.worded).map_or(kind != PastedType::One, |said| said != kind),
            options: Vec::new(),
            jumps: BTreeMap::new(),
            has_unread_jump: false,
            may_be_kept: false,
        });
        self.rows_by_mark.remove(&block.mark);
        if kind == PastedType::Omitted {
            self.findings.retain(|one| one.row < block.line || !one.kind.blocks());
            return;
        }

        if OTHER_BRANCH.is_match(&head.label) {
            self.report(FindingKind::UnreadBranch, block.line, &head.label);
        }
        let mut question = Question {
            name: format!("q{number}"),
            kind: kind.to_question_kind(),
            label: Label::new([head.label.as_str()]),
            relevant: Condition::join_all(conditions),
            ..Question::default()
        };
        let items = if kind == PastedType::Table { body.split_off(body.len().min(1)) } else { Vec::new() };
        if !self.take_answers(&mut question, &head, &mut body, later) || (kind == PastedType::Table && items.is_empty())
        {
            self.report(FindingKind::FewOptions, block.line, &head.label);
        }
        if let Some(reading) = self.readings.last_mut().filter(|_| named.is_none()) {
            reading.is_guessed |=
                asks_for_ranking(block) || (head.worded.is_none() && holds_unread_signs(block, &question));
        }

        for ((line, item), n) in items.iter().zip(1_usize..) {
            let label = Label::new([item.replace(['○', '□'], "").as_str()]);
            self.push_row(
                *line,
                Question { name: format!("q{number}_{n}"), heading: question.label.clone(), label, ..question.clone() },
            );
        }
        if items.is_empty() {
            self.rows_by_mark.insert(block.mark.clone(), own);
            self.push_row(block.line, question);
        }
        body.iter().for_each(|(line, text)| self.push_note(*line, text, true));

        self.apply_correction(own, earlier_findings, later, correction);
    }

    /// Takes options or bands out of `body`. Returns whether the question can be answered.
    fn take_answers(
        &mut self,
        question: &mut Question,
        head: &Heading,
        body: &mut Vec<(usize, String)>,
        later: &[Block<'_>],
    ) -> bool {
        let own = self.rows.len();
        if question.kind == QuestionKind::Number {
            question.constraint =
                Some(Condition::Compare(Operand::Answer(own), Comparison::AtLeast, Operand::Number(0)));
            body.retain(|(_, text)| {
                let edges: Option<Vec<i64>> = to_half_width(text).split_whitespace().map(parse_number).collect();
                edges.map(|edges| question.bands.extend(edges)).is_none()
            });
            question.is_decimal = question.bands.iter().any(|edge| edge % UNIT != 0);
        }
        if matches!(question.kind, QuestionKind::Number | QuestionKind::Words | QuestionKind::Note) {
            return true;
        }

        question.choices = self.take_options(body, later);
        if question.kind == QuestionKind::Several {
            let compare = |(comparison, n): &(Comparison, usize)| {
                Some(Condition::Compare(
                    Operand::TickCount(own),
                    *comparison,
                    Operand::Number(i64::try_from(*n).ok()?.checked_mul(UNIT)?),
                ))
            };
            question.constraint = Condition::join_all(head.limits.iter().filter_map(compare));
            question.choices.iter_mut().for_each(|one| one.favourable = false);
        }
        question.choices.len() > 1
    }

    /// Finishes the last reading, whose rows begin at `own`.
    fn apply_correction(&mut self, own: usize, earlier_findings: usize, later: &[Block<'_>], correction: &Correction) {
        let Some(reading) = self.readings.last_mut() else { return };
        let is_about_jump = |one: &Finding| matches!(one.kind, FindingKind::BadJump | FindingKind::UnreadBranch);
        let is_ahead = |target: &String| target == END_KEY || later.iter().any(|block| block.key == *target);

        if let Some(jumps) = &correction.jumps {
            self.findings.extract_if(earlier_findings.., |one| is_about_jump(one)).for_each(drop);
            reading.jumps.clone_from(jumps);
            reading.jumps.retain(|_, target| is_ahead(target));
            // The author has since changed or deleted its target.
            if reading.jumps != *jumps {
                self.findings.push(Finding::new(
                    FindingKind::BadJump,
                    self.rows.get(own).map_or(0, |row| row.row),
                    &reading.label,
                ));
            }
        }
        reading.has_unread_jump = self.findings.iter().skip(earlier_findings).any(is_about_jump);

        for option in self.rows.get(own).iter().flat_map(|row| &row.question.choices) {
            reading.options.push((option.name.clone(), option.label.to_string()));
            self.jumps.extend(
                reading
                    .jumps
                    .get(&option.name)
                    .map(|target| Jump { chosen: select_option(own, option), target: target.clone() }),
            );
        }
        for row in self.rows.iter_mut().skip(own) {
            row.is_kept = correction.is_kept;
            reading.may_be_kept |= may_be_false_alarm(&row.question);
        }
    }
}

fn select_option(question: usize, option: &Choice) -> Condition {
    Condition::Selected(Operand::Answer(question), Operand::Text(option.name.clone()))
}

type BodyLine<'t> = (usize, &'t str);

/// A grid that is copied from a web page has its steps with bullets, and then its rows without.
fn split_bulleted_grid<'b, 't>(body: &'b [BodyLine<'t>]) -> Option<(Vec<&'t str>, &'b [BodyLine<'t>])> {
    let strip_bullet = |(_, text): &BodyLine<'t>| text.trim().strip_prefix(['•', '·', '◦', '▪']).map(str::trim);
    let steps: Vec<&str> = body.iter().map_while(strip_bullet).collect();
    let rows = body.get(steps.len()..)?;

    let is_grid = steps.len() > 1 && rows.len() > 1 && rows.iter().all(|row| strip_bullet(row).is_none());
    is_grid.then_some((steps, rows))
}

/// A table becomes a line of steps, and a line for each row.
fn list_body_lines(block: &Block<'_>) -> Vec<(usize, String)> {
    if let Some((steps, rows)) = split_bulleted_grid(&block.body) {
        let line = block.body.first().map_or(block.line, |(line, _)| *line);
        let rows = rows.iter().map(|(line, text)| (*line, (*text).to_owned()));
        return [(line, format!("○{}", steps.join(" ○")))].into_iter().chain(rows).collect();
    }

    let steps = find_table_steps(&block.body);
    let read = |at: usize, text: &str| match &steps {
        Some(steps) if at == 0 => format!("○{}", steps.join(" ○")),
        Some(_) => find_row_label(text).map_or(text, |(_, label)| label).to_owned(),
        None => text.to_owned(),
    };
    block.body.iter().enumerate().map(|(at, (line, text))| (*line, read(at, text))).collect()
}

/// Takes options that stand in the question's own line out of its label.
fn split_off_options(label: &mut String, line: &str) -> Option<String> {
    let (lead, options) = Some(split_at_markers(label, 0)).filter(|(_, options)| options.len() > 1)?;
    // In 是□ 否□ the first option stands before the first box.
    let lead = if options.last()?.is_empty() { lead.trim_end_matches(char::is_alphanumeric) } else { lead };

    let options = label.split_off(lead.len());
    Some(options.trim().to_owned() + if line.ends_with(['_', '＿']) { "__" } else { "" })
}

fn asks_for_ranking(block: &Block<'_>) -> bool {
    RANKING.is_match(block.head) || block.body.first().is_some_and(|(_, line)| RANKING.is_match(line))
}

/// Brackets, arrows and a table's tabs that nothing has explained may say that a question is no plain single choice.
fn holds_unread_signs(block: &Block<'_>, question: &Question) -> bool {
    let has_remark = |text: &str| {
        BRACKETS.find_iter(text).any(|found| found.as_str().contains(char::is_alphanumeric)) || ARROW.is_match(text)
    };
    // Word also puts tabs between options that have letters or boxes.
    let has_cells = |line: &str| line.trim().contains('\t') && !split_at_markers(line.trim(), 0).0.is_empty();

    has_remark(question.label.as_str())
        || question.choices.iter().any(|option| !option.opens_words && has_remark(option.label.as_str()))
        || block.body.first().is_some_and(|(_, line)| has_cells(line))
}

fn guess_type(block: &Block<'_>, head: &Heading, body: &[(usize, String)]) -> PastedType {
    let has_options = body.len() > 1
        || body.iter().any(|(_, text)| text.contains(char::is_whitespace) || !split_at_markers(text, 0).1.is_empty());

    match head.worded {
        _ if find_table_steps(&block.body).is_some() || split_bulleted_grid(&block.body).is_some() => PastedType::Table,
        Some(worded) => worded,
        None if has_options => PastedType::One,
        None => PastedType::Words,
    }
}

pub fn parse_pasted_text(text: &str) -> Imported {
    parse_corrected_text(text, Corrections::new())
}

/// Reads as much as it can, and names every line that it left out or had to guess.
pub fn parse_corrected_text(text: &str, mut corrections: Corrections) -> Imported {
    if text.lines().count() > ROWS_MAX {
        return Imported { findings: vec![Finding::new(FindingKind::TooMany, 0, "")], ..Imported::default() };
    }

    let lines: Vec<String> = text.lines().map(normalise_line).collect();
    let blocks = split_into_blocks(&lines);
    corrections.retain(|key, _| blocks.iter().any(|block| block.key == *key));

    let mut reader = PasteReader::default();
    let mut title = String::new();
    for (at, block) in blocks.iter().enumerate() {
        let later = blocks.get(at + 1..).unwrap_or_default();
        match block.number {
            Some(number) => reader.read_question(
                block,
                number,
                later,
                corrections.get(&block.key).unwrap_or(&Correction::default()),
            ),
            None if at == 0 => block.head.clone_into(&mut title),
            None => reader.push_note(block.line, block.head, false),
        }
    }

    let PasteReader { rows, findings, readings, .. } = reader;
    Imported { title, findings, readings, corrections, ..Imported::default() }.with_rows(&rows, asks_forbidden_data)
}
