//! The sheet on which members sign for cash. The camera reads it back.

use super::load_distribution;
use super::tables::{load_lines, log_access};
use accounting::sharing::holding::{Holding, format_hundredths};
use accounting::sharing::payout::PayoutLine;
use app::Result;
use axum::extract::Path;
use axum::response::Response;
use civic::money::sum_amounts;
use pdf::drawn::AreaTextStyle;
use web::parts::pile::print::{ScannableSheetHeader, layout_signature_rows, render_scannable_sheet};
use web::parts::pile::{PayoutList, ScanBatchKind, ScanBatchTarget};
use web::{FormState, RequestContext, redirect_see_other};

/// Prints the lines that are still owed.
pub(super) async fn print_payout_sheet(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (data, w) = (load_distribution(&ctx, &id).await?, ctx.locale());
    let back = format!("{}/keep", data.href);
    let Some(bill) = data.bill.as_ref().filter(|_| data.is_payable()) else { return Ok(redirect_see_other(&back)) };
    let open: Vec<_> =
        load_lines(&ctx, &data).await?.into_iter().enumerate().filter(|(_, (_, line, _))| line.is_open()).collect();
    log_access(&ctx, open.iter().map(|(_, (.., own))| own));
    let unlabelled: Vec<_> = open.iter().map(|(at, _)| (*at, String::new())).collect();
    let mut leaves = layout_signature_rows(
        &w,
        &w.t("sharing-sheet-head"),
        ["sharing-box-own", "sharing-box-proxy", "sharing-box-wrong"],
        &unlabelled,
    );
    for (leaf, lines) in leaves.iter_mut().zip(open.chunks(scan::ScannablePageLayout::SIGN_IN_ROWS_MAX)) {
        for (row, (_, (n, line, Holding { certificate: own, .. }))) in leaf.layout.rows.iter().zip(lines) {
            let (at, small) = (
                row.label,
                w.t2("sharing-sheet-shares", "number", &own.number, "shares", format_hundredths(own.shares)),
            );
            leaf.page.write_text(
                [at.x, at.y + 0.3, at.width, 4.4],
                &format!("{n} {} {}", own.holder, line.amount),
                3.6,
                AreaTextStyle::Plain,
            );
            leaf.page.write_text([at.x, at.y + 4.6, at.width, 3.0], &small, 2.5, AreaTextStyle::Plain);
        }
        let sum = w.t1(
            "sharing-sheet-sum",
            "money",
            w.format_money(&sum_amounts(lines.iter().map(|(_, (_, line, _))| line.amount))),
        );
        leaf.page.write_text([128.0, 30.0, 44.0, 4.5], &sum, 3.2, AreaTextStyle::Plain);
    }
    let signers: Vec<_> = bill
        .signing_order()
        .into_iter()
        .filter_map(|role| Some(format!("{} {}", w.enum_label(role), bill.signature(role)?.name)))
        .collect();
    let head = ScannableSheetHeader {
        about: data.one.id.uuid(),
        within: data.one.id.uuid(),
        file: "payout",
        back,
        sheet: w.t("sharing-sheet"),
        organ: data.loaded.name(&w),
        title: data.title.clone(),
        note: w.t("sharing-sheet-note"),
        foot: signers.join("   "),
    };
    render_scannable_sheet(&ctx, &asked, head, leaves).await
}

pub async fn load_scan_target(ctx: &RequestContext, id: &str) -> Result<ScanBatchTarget> {
    let (data, w) = (load_distribution(ctx, id).await?, ctx.locale());
    let name = |(n, line, own): (i64, PayoutLine, Holding)| {
        w.t3(
            "sharing-line",
            "n",
            n.to_string(),
            "holder",
            own.certificate.holder,
            "money",
            w.format_money(&line.amount),
        )
    };
    Ok(ScanBatchTarget {
        about: data.one.id.uuid(),
        within: data.one.id.uuid(),
        here: format!("{}/photos", data.href),
        sheet: format!("{}/signatures", data.href),
        by_hand: format!("{}/keep", data.href),
        shut: (!data.is_payable())
            .then(|| w.t(if data.awaits_bank { "refusal-bill-bank-unchecked" } else { "sharing-nothing-to-pay" })),
        kind: ScanBatchKind::Payout(PayoutList {
            distribution: data.one.id,
            names: load_lines(ctx, &data).await?.into_iter().map(name).collect(),
        }),
        title: data.title,
        ancestors: data.loaded.ancestors,
        role: data.role,
    })
}
