//! What the township and supervision must not overlook in the agency's list.

use super::lines::LineViewBuilder;
use super::view::AgencyData;
use accounting::month_end::MonthEnd;
use app::Locale;
use civic::cash::agency_list::{AgencyLine, EntryKind};
use civic::cash::bill::Bill;
use civic::cash::movement::CashCategory;
use civic::money::Fen;

fn describe_doubtful_line(line: &AgencyLine, builder: &LineViewBuilder<'_>) -> Option<String> {
    let LineViewBuilder { data: AgencyData { list, known, members, .. }, locale, .. } = builder;

    let member = members.iter().find(|name| line.words.contains(*name) || line.payee.contains(*name));
    let refiled = line.item.filter(|_| list.is_refiled(line));
    let unfounded = line.link.filter(|_| list.is_link_unfounded(line, known));
    let doubts = [
        member.map(|name| locale.t1("agency-doubt-member", "name", name)),
        refiled.map(|item| locale.t1("agency-doubt-refiled", "item", locale.enum_label(item))),
        line.is_reworded().then(|| locale.t1("agency-doubt-reworded", "words", &line.public_words)),
        unfounded
            .and_then(|link| builder.describe_linked(link))
            .map(|entry| locale.t1("agency-doubt-linked", "entry", entry)),
    ];

    let doubts = locale.join_list(&doubts.iter().flatten().map(String::as_str).collect::<Vec<_>>());
    let money = locale.format_money(&line.size());
    (!doubts.is_empty()).then(|| locale.t3("agency-doubt", "words", &line.words, "money", money, "doubts", doubts))
}

fn describe_breach(bill: &Bill, locale: &Locale) -> String {
    let money = locale.format_money(&bill.says.amount);
    let doubts = locale.t("agency-doubt-over-limit");

    locale.t3("agency-doubt", "words", &bill.says.purpose, "money", money, "doubts", doubts)
}

fn describe_differences(end: &MonthEnd, data: &AgencyData, locale: &Locale) -> Vec<String> {
    let AgencyData { list, known, .. } = data;
    if end.closing.is_some() {
        let gap = Some(list.gap).filter(|gap| *gap > Fen::default());
        return Vec::from_iter(gap.map(|gap| locale.t1("agency-gap", "money", locale.format_money(&gap))));
    }

    // An open question or a missing category may still explain a difference, but never the opening balance.
    let is_answered = list.list_faults(known).is_empty();
    let entries = list.plan_entries(end.month, known);
    let differences = entries.iter().filter(|entry| entry.kind == EntryKind::Difference).filter_map(|entry| {
        let key = if entry.amount > Fen::default() { "agency-has-more" } else { "agency-has-less" };
        match entry.item {
            CashCategory::Opening => {
                Some(locale.t1("agency-opening-differs", "money", locale.format_money(&known.opening)))
            }
            item => is_answered
                .then(|| locale.t2(key, "item", locale.enum_label(item), "money", locale.format_money(&entry.size()))),
        }
    });
    differences.collect()
}

pub(super) fn list_warnings(end: &MonthEnd, builder: &LineViewBuilder<'_>) -> Vec<String> {
    let LineViewBuilder { data, locale, .. } = builder;
    let describe_sum = |(item, sum): (CashCategory, Fen)| {
        locale.t2("agency-doubt-hidden", "item", locale.enum_label(item), "money", locale.format_money(&sum))
    };

    let mut warnings = describe_differences(end, data, locale);
    warnings.extend(data.breaches.iter().map(|bill| describe_breach(bill, locale)));
    warnings.extend(data.list.list_large_private_sums().into_iter().map(describe_sum));
    warnings.extend(data.list.lines.iter().filter_map(|line| describe_doubtful_line(line, builder)));
    warnings
}
