//! The village's sheet of a month, without accounting words. The page, the print, the API and the disclosure read the same lines.

use super::{href, sheet_href};
use crate::cash::slots::{Paper, papers};
use crate::cash::{self, Loaded, month_name, movement_href, movement_title, purse_name};
use crate::frame::{Error, Fields, Page, Result, View, Visit, W, cut};
use crate::programme::announcement::{QuestionView, question_view};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::Month;
use civic::cash::month_end::{MonthEnd, MonthEndState, Totals};
use civic::cash::movement::{Cell, Movement, Side};
use civic::id::{AccountId, MonthEndId, MovementId};
use civic::money::Fen;
use civic::people::standing::{Action, Visibility};
use civic::programme::question::{About, Question};
use std::collections::BTreeMap;
use store::Tx;
use store::cash::month_end::sheet::{self, CORRECTIONS_MAX, Correction, Line};
use store::cash::purse::{self, Named};
use store::cash::{balance, month_end};
use store::programme::question;

/// Lines on one page.
const PAGE_MAX: u32 = 50;
/// Lines of one print. One village hung out 139 for a quarter.
const PRINT_MAX: u32 = 500;
/// The most lines that fit one sheet of paper in large type.
const ONE_SHEET: usize = 10;
/// The latest questions that a sheet shows. A line's own page has the others.
const QUESTIONS_MAX: u32 = 60;
/// The months among which a correction finds its other sheet.
const MONTHS_MAX: u32 = 600;

/// A closed month with some of its lines.
pub(crate) struct Sheet {
    pub(crate) end: MonthEnd,
    pub(crate) loaded: Loaded,
    pub(crate) totals: Totals,
    pub(crate) lines: Vec<Line>,
    /// The number after which further lines begin.
    pub(crate) next: Option<i64>,
    /// All purses with their last balances.
    pub(crate) purses: Vec<(Named, Fen)>,
    /// Its own corrections of earlier months, then later corrections of it.
    pub(crate) corrections: Vec<Correction>,
    /// The movements of differences whose amounts are not public.
    pub(crate) withheld: Vec<MovementId>,
    corrections_cut: bool,
    months: Vec<MonthEnd>,
    papers: BTreeMap<MovementId, Paper>,
    questions: Vec<Question>,
    /// The names of the closer and the checker.
    names: [Option<String>; 2],
}

fn name_of(tx: &mut Tx<'_>, account: Option<AccountId>) -> Result<Option<String>> {
    Ok(account.map(|id| tx.get(id)).transpose()?.and_then(|account| account.name))
}

/// Reads at most `rows_max` lines behind the number `after`. An open month has no sheet.
pub(crate) fn load(tx: &mut Tx<'_>, id: MonthEndId, after: i64, rows_max: u32) -> Result<Sheet> {
    let end = tx.get(id)?;
    let (book, month, closing) = (end.cashbook, end.month, end.closing.ok_or(Error::Hidden)?);
    let mut lines = sheet::lines(tx, book, month, after, rows_max + 1)?;
    let more = cut(&mut lines, rows_max);
    let balances = balance::at(tx, book, month)?;
    let (mut own, mut later) = (sheet::correcting(tx, book, month)?, sheet::corrected(tx, book, month)?);
    let corrections_cut = [cut(&mut own, CORRECTIONS_MAX), cut(&mut later, CORRECTIONS_MAX)].contains(&true);
    let movements: Vec<Movement> = lines.iter().map(|line| line.movement.clone()).collect();
    let with_balance = |named: Named| {
        let sum = balances.purse(named.purse.id);
        (named, sum)
    };
    Ok(Sheet {
        loaded: cash::load(tx, book)?,
        totals: closing.totals,
        next: lines.last().filter(|_| more).map(|line| line.movement.number),
        purses: purse::of_book(tx, book)?.into_iter().map(with_balance).collect(),
        corrections: [own, later].concat(),
        withheld: sheet::personal_differences(tx, id)?,
        months: month_end::of_book(tx, book, None, MONTHS_MAX)?,
        papers: papers(tx, &movements)?,
        questions: question::of_month(tx, (end.village, book), month, QUESTIONS_MAX)?,
        names: [name_of(tx, closing.by)?, name_of(tx, end.check.as_ref().and_then(|check| check.by))?],
        corrections_cut,
        lines,
        end,
    })
}

impl Sheet {
    fn purse(&self, w: &W, end: Option<Cell>) -> String {
        let found = self.purses.iter().find(|(named, _)| Some(named.purse.id) == end.map(|cell| cell.purse));
        found.map(|(named, _)| purse_name(w, named)).unwrap_or_default()
    }

    /// The words of a line, and the purpose of its money.
    pub(crate) fn words(&self, w: &W, line: &Line) -> (String, String) {
        let one = &line.movement;
        let title = if line.summed.is_some() { w.token(one.item) } else { movement_title(w, one) };
        let purse = match one.item.side() {
            Side::Transfer => w.t2("cash-from-to", "from", self.purse(w, one.from), "to", self.purse(w, one.to)),
            _ => self.purse(w, one.from.or(one.to)),
        };
        (
            if one.reverses.is_some() && line.summed.is_none() { w.t1("month-undone", "what", title) } else { title },
            purse,
        )
    }

    /// The purposes of the money that is left, in one sentence.
    pub(crate) fn kept_for(&self, w: &W) -> String {
        let left = self.purses.iter().filter(|(_, sum)| *sum != Fen::default());
        let parts: Vec<String> =
            left.map(|(named, sum)| w.t2("month-purse", "name", purse_name(w, named), "money", w.money(sum))).collect();
        w.list(&parts.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// The verdict in one sentence.
    pub(crate) fn verdict(&self, w: &W) -> String {
        let Some(check) = &self.end.check else { return w.t("month-sheet-unchecked") };
        let ([_, name], day) = (&self.names, w.full_day(&check.on));
        let said = w.t3(
            "month-checked-by",
            "name",
            name.clone().unwrap_or_default(),
            "day",
            day,
            "verdict",
            w.token(check.verdict),
        );
        check
            .remark
            .as_ref()
            .map_or_else(|| said.clone(), |remark| w.t2("month-remark-is", "said", &said, "remark", remark))
    }

    /// The sentence of a correction, and the address of the other month.
    pub(crate) fn correction(&self, w: &W, one: &Correction) -> (String, String) {
        let month = Month::of(one.movement.day);
        let (key, other) =
            if month == self.end.month { ("month-corrects", one.old_month) } else { ("month-corrected", month) };
        let what = match &one.movement {
            personal if personal.is_personal() => w.token(personal.item),
            moved => w.t3(
                "month-correction",
                "n",
                one.old_number.to_string(),
                "what",
                movement_title(w, moved),
                "money",
                w.money(&moved.amount),
            ),
        };
        let sheet = self.months.iter().find(|end| end.month == other && end.state == MonthEndState::Checked);
        let journal = format!("{}/journal?month={other}", cash::href(self.end.cashbook));
        (w.t2(key, "month", month_name(w, other), "what", what), sheet.map_or(journal, |end| sheet_href(end.id)))
    }
}

/// The amount of a line behind 收 or 用. Money that runs against its side is given back.
pub(crate) fn amount(w: &W, line: &Line) -> String {
    let sum = line.amount;
    let key = match (line.movement.item.side(), sum.fen() < 0) {
        (Side::Transfer, _) => "month-moved",
        (Side::Spending, false) => "month-spent",
        (Side::Spending, true) => "month-came-back",
        (_, false) => "month-came",
        (_, true) => "month-went-back",
    };
    w.t1(key, "money", w.money(&Fen::new(sum.fen().abs())))
}

struct LineView {
    href: Option<String>,
    ask: String,
    title: String,
    purse: String,
    amount: String,
    text: String,
    questions: Vec<QuestionView>,
}

/// The parts that the page and the print share.
struct Said {
    name: String,
    title: String,
    here: String,
    /// Label and amount of the first and the last balance.
    opening: (String, String),
    closing: (String, String),
    sums: String,
    lines: Vec<LineView>,
    next: Option<i64>,
    kept_for: String,
    closed: String,
    verdict: String,
    checked: bool,
    differences: Vec<String>,
    corrections: Vec<(String, String)>,
    corrections_cut: bool,
}

fn line_view(visit: &Visit, sheet: &Sheet, line: &Line) -> LineView {
    let (w, one) = (visit.w(), &line.movement);
    let (title, purse) = sheet.words(&w, line);
    let signers = sheet.papers.get(&one.id).map(|paper| paper.signers.as_slice()).unwrap_or_default();
    let signed: Vec<String> =
        signers.iter().map(|(role, name)| w.t2("month-signed", "role", w.t(role), "name", name)).collect();
    let signed = w.list(&signed.iter().map(String::as_str).collect::<Vec<_>>());
    let text = match line.summed {
        Some(n) => w.t1("month-line-count", "n", n),
        None => w.list(&[&w.t1("cash-number", "n", one.number), &w.day(&one.day, &sheet.end.month.first()), &signed]),
    };
    let handles = visit.could(Action::Announce, &sheet.loaded.path());
    let asked = sheet.questions.iter().rev().filter(|it| it.about == About::Line(one.id, sheet.end.village));
    LineView {
        href: line.summed.is_none().then(|| movement_href(one.id)),
        ask: format!("{}/ask", movement_href(one.id)),
        amount: amount(&w, line),
        questions: asked.map(|it| question_view(it, &w, visit.today, handles)).collect(),
        title,
        purse,
        text,
    }
}

fn said(visit: &Visit, sheet: &Sheet) -> Said {
    let (w, end, totals) = (visit.w(), &sheet.end, sheet.totals);
    let mut lines: Vec<&Line> = sheet.lines.iter().collect();
    lines.sort_by_key(|line| line.movement.item.side());
    let year = sheet.months.iter().filter(|it| it.month.year() == end.month.year() && it.month <= end.month);
    let year: Vec<Totals> = year.filter_map(|it| Some(it.closing?.totals)).collect();
    let so_far = |of: fn(&Totals) -> Fen| w.money(&Fen::new(year.iter().map(|it| of(it).fen()).sum()));
    let sums = [
        w.t2("month-sums", "came", w.money(&totals.came), "went", w.money(&totals.went)),
        w.t2("month-year", "came", so_far(|it| it.came), "went", so_far(|it| it.went)),
    ];
    let differences = end.differences.iter().map(|one| {
        let hidden = one.movement.is_some_and(|id| sheet.withheld.contains(&id));
        w.list(&[&one.name, &if hidden { String::new() } else { w.money(&one.amount) }, &w.token(one.kind)])
    });
    let ([closer, _], closed) = (&sheet.names, end.closing.map(|it| w.full_day(&it.on)).unwrap_or_default());
    Said {
        name: sheet.loaded.name(&w),
        title: w.t1("month-sheet-title", "month", month_name(&w, end.month)),
        here: sheet_href(end.id),
        opening: (w.t("month-opening"), w.money(&totals.opening)),
        closing: (w.t("month-closing"), w.money(&totals.closing)),
        sums: sums.join(if w.lang == crate::frame::Lang::Zh { "" } else { " " }),
        lines: lines.into_iter().map(|line| line_view(visit, sheet, line)).collect(),
        next: sheet.next,
        kept_for: sheet.kept_for(&w),
        closed: w.t2("month-closed-by", "name", closer.clone().unwrap_or_default(), "day", closed),
        verdict: sheet.verdict(&w),
        checked: end.state == MonthEndState::Checked,
        differences: differences.collect(),
        corrections: sheet.corrections.iter().map(|one| sheet.correction(&w, one)).collect(),
        corrections_cut: sheet.corrections_cut,
    }
}

/// The sheet of an address. Before the check, only those who read the book's papers see it.
async fn entered(visit: &Visit, id: &str, asked: &Fields, rows_max: u32) -> Result<Sheet> {
    let (id, after) = (MonthEndId::parse(id).ok_or(Error::Hidden)?, asked.value("after").parse().unwrap_or(0));
    let sheet = visit.read(move |tx| load(tx, id, after, rows_max)).await?;
    visit.may(&sheet.loaded.path(), Visibility::Public)?;
    if sheet.end.state == MonthEndState::Checked || sheet.loaded.private(visit) {
        Ok(sheet)
    } else {
        Err(Error::Hidden)
    }
}

#[derive(Template)]
#[template(path = "cash/month_end/sheet.html")]
struct SheetPage {
    v: View,
    s: Said,
    months: String,
    print: String,
    workings: Option<String>,
    first: Option<String>,
    next: Option<String>,
}

/// The sheet as a page, with the questions at each line.
pub(super) async fn show(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let sheet = entered(&visit, &id, &asked, PAGE_MAX).await?;
    let (id, loaded) = (sheet.end.id, &sheet.loaded);
    Page(SheetPage {
        v: View::of(&visit, &loaded.line),
        s: said(&visit, &sheet),
        months: format!("{}/months", cash::href(loaded.book.id)),
        print: format!("{}/print", href(id)),
        workings: loaded.private(&visit).then(|| href(id)),
        first: (!asked.value("after").is_empty()).then(|| sheet_href(id)),
        next: sheet.next.map(|after| format!("{}?after={after}", sheet_href(id))),
    })
    .ok()
}

#[derive(Template)]
#[template(path = "cash/month_end/print.html")]
struct PrintPage {
    v: View,
    s: Said,
    long: bool,
    ask: String,
    qr: String,
}

/// The sheet for the board.
pub(super) async fn print(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let sheet = entered(&visit, &id, &asked, PRINT_MAX).await?;
    let (w, s, [_, checker]) = (visit.w(), said(&visit, &sheet), &sheet.names);
    let qr =
        paper::qr::svg(&visit.address(&s.here), &w.t("month-qr")).map_err(|error| Error::Broken(error.to_string()))?;
    let long = s.lines.len() + s.differences.len() + s.corrections.len() + 2 * sheet.questions.len() > ONE_SHEET;
    let v = View::of(&visit, &sheet.loaded.line).sheet(if long { "sheet rows" } else { "sheet" });
    Page(PrintPage { v, s, long, ask: w.t1("month-ask-in-person", "name", checker.clone().unwrap_or_default()), qr })
        .ok()
}
