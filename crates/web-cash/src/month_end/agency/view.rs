//! The agency's list on the page of its month.

use crate::month_end::MonthEndData;
use accounting::month_end::MonthEnd;
use app::cash::month_end::agency::{TieChoice, list_tie_choices};
use app::{Locale, Result};
use civic::cash::agency_list::{AgencyLine, AgencyList, EntryKind, Tie};
use civic::cash::bill::Bill;
use civic::cash::cashbook::Cashbook;
use civic::cash::movement::{CashCategory, Movement};
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::token::StrEnum;
use store::cash::month_end;
use store::people::{place, standing};
use web::{FormState, RequestContext};

const POSTS_MAX: u32 = 200;

pub(in crate::month_end) struct AgencyData {
    opening: Fen,
    /// What the book has of the month by its own lists. Empty once the list is booked.
    booked: Vec<Movement>,
    pub(super) choices: Vec<TieChoice>,
    /// The names of those who sat on the committee in that month, or have since.
    members: Vec<String>,
    /// The month's payments that broke a spending limit.
    breaches: Vec<Bill>,
}

impl AgencyData {
    pub(in crate::month_end) async fn load(ctx: &RequestContext, end: &MonthEnd, book: &Cashbook) -> Result<Self> {
        let end = end.clone();
        let book = book.clone();
        let w = ctx.locale();

        ctx.read_transaction(move |tx| {
            let village = place::get_answering(tx, book.village)?;
            let holders = standing::list_with_holders(tx, village, end.month.first_day(), POSTS_MAX)?.into_iter();
            let members =
                holders.filter(|held| held.standing.role == StaffRole::Committee).filter_map(|held| held.name);

            Ok(Self {
                members: members.collect(),
                breaches: store::cash::bill::list_breaches_in_month(tx, &book, end.month)?,
                opening: month_end::load_opening(tx, &end)?,
                booked: if end.closing.is_none() { month_end::list_movements(tx, &end)? } else { Vec::new() },
                choices: if end.agency.is_some() { list_tie_choices(tx, &book, &w)? } else { Vec::new() },
            })
        })
        .await
    }
}

pub(in crate::month_end) struct LineView {
    /// The agency's own day, words and payee.
    pub title: String,
    pub amount: String,
    /// How the line is, or will be, shown to the public.
    pub outcome: String,
    pub items: Vec<(String, String)>,
    pub can_be_tied: bool,
    pub has_words: bool,
    pub item_field: String,
    pub tie_field: String,
    pub words_field: String,
}

pub(in crate::month_end) struct AgencyView {
    pub fingerprint: String,
    pub has_list: bool,
    pub totals: Vec<(String, String)>,
    pub notes: Vec<String>,
    pub warnings: Vec<String>,
    pub lines: Vec<LineView>,
    pub ties: Vec<(String, String)>,
    pub can_upload: bool,
    pub can_confirm: bool,
    pub can_tie: bool,
    presets: Vec<(String, String)>,
}

fn guess_tie(line: &AgencyLine, choices: &[TieChoice]) -> Option<Tie> {
    let is_named = |choice: &&TieChoice| line.words.contains(&choice.clue) || line.payee == choice.clue;
    choices.iter().find(is_named).filter(|_| line.can_be_tied() && !line.item.has_own_list()).map(|choice| choice.tie)
}

fn build_line_view(
    ctx: &RequestContext,
    n: usize,
    line: &AgencyLine,
    is_known: bool,
    choices: &[TieChoice],
) -> LineView {
    let w = ctx.locale();
    let tied = choices.iter().find(|choice| Some(choice.tie) == line.tie).map(|choice| choice.label.as_str());
    let shown = match line.item {
        _ if is_known => w.t("agency-line-known"),
        item if item.is_public_as_sum() => w.t("agency-line-summed"),
        _ if line.public_words == line.words => String::new(),
        _ if line.public_words.is_empty() => w.t("agency-line-wordless"),
        _ => w.t1("agency-line-reworded", "words", &line.public_words),
    };

    let items = line.list_categories();
    let key = match line.amount > Fen::default() {
        _ if line.is_reversal => "cash-amount-reversed",
        true => "cash-amount-in",
        false => "cash-amount-out",
    };
    LineView {
        title: w.join_list(&[&w.format_day(&line.day, &ctx.today), &line.words, &line.payee]),
        amount: w.t1(key, "money", w.format_money(&Fen::new(line.amount.as_i64().abs()))),
        outcome: w.join_list(&[&w.enum_label(line.item), tied.unwrap_or_default(), &shown]),
        can_be_tied: !is_known && line.can_be_tied() && !choices.is_empty(),
        has_words: !is_known && !items.iter().all(|item| item.is_public_as_sum()),
        items: if items.len() > 1 && !is_known { w.enum_select_options(&items) } else { Vec::new() },
        item_field: format!("item-{n}"),
        tie_field: format!("tie-{n}"),
        words_field: format!("words-{n}"),
    }
}

/// What the township and supervision must not overlook among the lines.
fn describe_doubtful_lines(list: &AgencyList, members: &[String], w: &Locale) -> Vec<String> {
    let describe = |line: &AgencyLine| {
        let member = members.iter().find(|name| line.words.contains(*name) || line.payee.contains(*name));
        let doubts = [
            member.map(|name| w.t1("agency-doubt-member", "name", name)),
            line.is_large_and_private().then(|| w.t("agency-doubt-hidden")),
            line.is_refiled().then(|| w.t1("agency-doubt-refiled", "item", w.enum_label(line.item))),
            line.is_reworded().then(|| w.t1("agency-doubt-reworded", "words", &line.public_words)),
        ];

        let doubts = w.join_list(&doubts.iter().flatten().map(String::as_str).collect::<Vec<_>>());
        let money = w.format_money(&Fen::new(line.amount.as_i64().abs()));
        (!doubts.is_empty()).then(|| w.t3("agency-doubt", "words", &line.words, "money", money, "doubts", doubts))
    };
    list.lines.iter().filter_map(describe).collect()
}

fn describe_breach(bill: &Bill, w: &Locale) -> String {
    let money = w.format_money(&bill.says.amount);
    w.t3("agency-doubt", "words", &bill.says.purpose, "money", money, "doubts", w.t("agency-doubt-over-limit"))
}

fn describe_differences(end: &MonthEnd, list: &AgencyList, data: &AgencyData, w: &Locale) -> Vec<String> {
    if end.closing.is_some() {
        return Vec::from_iter(
            (list.gap > Fen::default()).then(|| w.t1("agency-gap", "money", w.format_money(&list.gap))),
        );
    }

    let entries = list.plan_entries(end.month, data.opening, &data.booked);
    let differences = entries.iter().filter(|entry| entry.kind == EntryKind::Difference).map(|entry| {
        let key = if entry.amount > Fen::default() { "agency-has-more" } else { "agency-has-less" };
        match entry.item {
            CashCategory::Opening => w.t1("agency-opening-differs", "money", w.format_money(&data.opening)),
            item => w.t2(key, "item", w.enum_label(item), "money", w.format_money(&entry.size())),
        }
    });
    differences.collect()
}

impl AgencyView {
    pub(in crate::month_end) fn new<T>(ctx: &RequestContext, found: &MonthEndData<T>, data: &AgencyData) -> Self {
        let w = ctx.locale();
        let end = &found.end;
        let list = end.agency.clone().unwrap_or(AgencyList::without_lines(data.opening));
        let (is_known, _) = list.match_lines(&data.booked);

        let numbered = (1..).zip(list.lines.iter().zip(is_known));
        let lines: Vec<LineView> =
            numbered.map(|(n, (line, is_known))| build_line_view(ctx, n, line, is_known, &data.choices)).collect();
        let presets = list.lines.iter().zip(&lines).flat_map(|(line, view)| {
            let tie = if list.tied_on.is_some() { line.tie } else { guess_tie(line, &data.choices) };
            // A private line's words are never offered for the public.
            let words = if line.item.is_public_as_sum() { "" } else { &line.public_words };

            let job = data.choices.iter().find(|choice| Some(choice.tie) == tie && line.words.contains(&choice.clue));
            let words = job.filter(|_| words.is_empty() && list.tied_on.is_none()).map_or(words, |job| &job.clue);
            [
                (view.item_field.clone(), line.item.as_str().to_owned()),
                (view.tie_field.clone(), tie.map(Tie::to_token).unwrap_or_default()),
                (view.words_field.clone(), words.to_owned()),
            ]
        });

        let is_office = found.is_read_by_office(ctx);
        let takes_list = end.check_takes_list(&found.loaded.book, ctx.today).is_ok();
        let totals = [
            ("month-opening", list.opening),
            ("cash-side-income", list.sum_came()),
            ("cash-side-spending", list.sum_went()),
            ("month-closing", list.closing()),
        ];
        let confirmed = list.confirmed_on.map(|day| w.t1("agency-confirmed-on", "day", w.format_full_day(&day)));
        let choices = data.choices.iter().map(|choice| (choice.tie.to_token(), choice.label.clone()));

        Self {
            fingerprint: list.fingerprint(),
            has_list: end.agency.is_some(),
            totals: totals.map(|(key, sum)| (w.t(key), w.format_money(&sum))).into(),
            notes: vec![
                confirmed.unwrap_or_else(|| w.t("agency-unconfirmed")),
                w.t(if list.tied_on.is_some() { "agency-tied" } else { "agency-untied" }),
            ],
            warnings: match &end.agency {
                Some(list) => [
                    describe_differences(end, list, data, &w),
                    data.breaches.iter().map(|bill| describe_breach(bill, &w)).collect(),
                    describe_doubtful_lines(list, &data.members, &w),
                ]
                .concat(),
                None => Vec::new(),
            },
            ties: [(String::new(), w.t("agency-tie-none"))].into_iter().chain(choices).collect(),
            can_upload: (is_office || found.can_edit(ctx))
                && end.check_may_upload(&found.loaded.book, is_office, ctx.today).is_ok(),
            can_confirm: takes_list && is_office && !end.is_list_confirmed(),
            can_tie: takes_list && found.can_edit(ctx) && end.agency.is_some(),
            presets: presets.collect(),
            lines,
        }
    }

    /// A refused form of this list keeps what was typed.
    pub(in crate::month_end) fn preset(&self, form: FormState) -> FormState {
        if form.has_value("list", &self.fingerprint) {
            return form;
        }
        self.presets.iter().fold(form, |form, (name, value)| form.with_value(name, value.as_str()))
    }
}
