//! The public page of a distribution, and its sheet for the wall. Neither has a holder's name.

use super::{DistributionData, load_distribution};
use accounting::sharing::distribution::DistributionState;
use accounting::sharing::holding::format_hundredths;
use accounting::sharing::payout::LineState;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::money::{Fen, sum_amounts};
use civic::people::standing::Action;
use civic::token::StrEnum;
use pdf::document::{DocumentPart, PrintableDocument};
use web::{FormState, Page, PageLayout, RequestContext};
use web::{render_pdf, wants_pdf};

/// The plan's figures and its course, each with its label.
pub(super) fn list_facts(data: &DistributionData, w: &Locale) -> Vec<(String, String)> {
    let (one, money) = (&data.one, |sum: Fen| w.format_money(&sum));
    let mut facts: Vec<_> = one
        .result
        .iter()
        .flat_map(|year| [("sharing-result", money(year.result)), ("sharing-carried", money(year.carried))])
        .collect();
    if let Some((year, plan)) = one.result.zip(one.plan.as_ref()) {
        let terms = &plan.terms;
        facts.extend([
            ("sharing-loss", money(year.covered_loss())),
            (
                "purse-reserve",
                w.t2("sharing-reserve-is", "money", money(plan.reserve), "rate", format_hundredths(terms.reserve_rate)),
            ),
            ("sharing-total", w.t2("sharing-count-sum", "n", one.lines.len(), "money", money(plan.total))),
            ("sharing-rest", money(year.compute_rest(sum_amounts([plan.reserve, plan.total])))),
            ("sharing-all-shares", format_hundredths(plan.shares)),
            (
                "sharing-per-share",
                if terms.is_per_share {
                    money(terms.amount)
                } else {
                    w.t1("sharing-about-money", "money", money(plan.compute_per_share()))
                },
            ),
            ("sharing-key-day", w.format_full_day(&terms.key_day)),
            (
                "sharing-body",
                terms.charter.as_ref().map_or_else(
                    || w.t("sharing-body-members"),
                    |article| w.t1("sharing-body-reps", "article", article),
                ),
            ),
        ]);
    }
    if let (n, Some(day)) = data.changes
        && one.filed_on.is_none()
    {
        facts.push(("shares-title", w.t2("shares-changes", "n", n, "day", w.format_full_day(&day))));
    }
    facts.extend(one.shown.map(|(on, first)| {
        let key = if one.state == DistributionState::Shown { "sharing-shown-is" } else { "sharing-shown-was" };
        ("sharing-shown", w.t2(key, "on", w.format_full_day(&on), "first", w.format_full_day(&first)))
    }));
    facts.extend(one.filed_on.map(|day| ("sharing-filed", w.format_full_day(&day))));
    facts.extend(one.reason.clone().map(|reason| ("sharing-reason", reason)));
    let mut facts: Vec<_> = facts.into_iter().map(|(key, text)| (w.t(key), text)).collect();
    for bill in data.bill.iter().filter(|bill| bill.is_public()) {
        facts.extend(
            bill.signing_order()
                .into_iter()
                .filter_map(|role| Some((w.enum_label(role), bill.signature(role)?.name.clone()))),
        );
        let sums = LineState::ALL.iter().map(|state| (*state, one.sum_lines(|line| line.state == *state)));
        facts.extend(
            sums.filter(|(_, sum)| *sum > Fen::default()).map(|(state, sum)| (w.enum_label(state), money(sum))),
        );
    }
    facts
}

#[derive(Template)]
#[template(path = "cash/sharing/plan.html")]
struct DistributionPage {
    layout: PageLayout,
    data: DistributionData,
    lead: Option<String>,
    facts: Vec<(String, String)>,
    reads: bool,
    objection: String,
}

pub(super) async fn show_distribution(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (data, w) = (load_distribution(&ctx, &id).await?, ctx.locale());
    let reads = data.allows(&ctx, Action::ReadCash);
    let facts = if reads || data.one.is_public() { list_facts(&data, &w) } else { Vec::new() };
    if wants_pdf(&asked) && data.one.is_public() {
        let notes = [w.t("sharing-rights"), ctx.absolute_url_for(&data.href)].map(DocumentPart::paragraph);
        let parts = data
            .list_warnings(&w)
            .into_iter()
            .map(DocumentPart::bold_paragraph)
            .chain([DocumentPart::labelled_values(facts)])
            .chain(notes)
            .collect();
        let (organ, about) = (data.loaded.name(&w), vec![w.enum_label(data.one.state)]);
        return render_pdf(
            &ctx,
            "distribution",
            PrintableDocument {
                name: data.title.clone(),
                organ,
                title: data.title,
                about,
                parts,
                ..PrintableDocument::default()
            },
        )
        .await;
    }
    let plan = data.one.plan.as_ref().filter(|_| !facts.is_empty() && data.one.state != DistributionState::Withdrawn);
    let lead = plan.map(|it| {
        w.t2("sharing-lead", "total", w.format_money(&it.total), "each", w.format_money(&it.compute_per_share()))
    });
    Page(DistributionPage {
        layout: PageLayout::for_place(&ctx, &data.loaded.ancestors).with_matter(&data.matter),
        objection: super::build_objection_href(&data.loaded),
        data,
        lead,
        facts,
        reads,
    })
    .render_ok()
}
