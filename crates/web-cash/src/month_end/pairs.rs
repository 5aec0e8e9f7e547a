//! The pairs of a till's month: each with its ground, to confirm, take apart or make by hand.

use super::till::{build_reconciliation_page, describe_unmatched_line};
use super::{account_reconciliation_href, format_signed_amount, load_authorised_reconciliation};
use accounting::month_end::MonthEnd;
use accounting::month_end::comparison::AccountReconciliation;
use accounting::month_end::comparison::UnmatchedLine;
use accounting::month_end::pairing::Pair;
use app::{Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use store::cash::month_end;
use web::{FormState, RequestContext, idempotent_write};

pub(super) const PAIRS_PER_PAGE: usize = 50;

pub(super) struct PairView {
    pub keys: String,
    pub lines: Vec<String>,
    pub ground: String,
    pub is_guess: bool,
}

pub(super) fn describe_line(one: &UnmatchedLine, ctx: &RequestContext) -> String {
    let w = ctx.locale();
    let side = w.t(if one.kind.is_only_in_book() { "month-side-book" } else { "month-side-bank" });
    w.join_list(&[
        &side,
        &w.format_day(&one.day, &ctx.today),
        &format_signed_amount(Fen::new(one.signed_fen())),
        &describe_unmatched_line(one, &w).unwrap_or_default(),
    ])
}

fn describe_conflict(one: &Pair, w: &Locale) -> String {
    let ([book, bank], name) =
        (one.sum_sides().map(format_signed_amount), one.book.first().and_then(|line| describe_unmatched_line(line, w)));
    w.t3("month-conflict", "name", name.unwrap_or_default(), "book", book, "bank", bank)
}

pub(super) fn list_alarms(end: &MonthEnd, found: &AccountReconciliation, w: &Locale, today: Day) -> Vec<String> {
    let by_hand = found.pairs.iter().filter(|one| one.confirmed.is_some()).count();
    let describe =
        |(day, fen): (Day, i64)| format!("{} {}", w.format_day(&day, &today), format_signed_amount(Fen::new(fen)));
    let gone: Vec<_> = end.list_discarded_lines(found.till.id).into_iter().map(describe).collect();
    let gone = w.join_list(&gone.iter().map(String::as_str).collect::<Vec<_>>());
    let unbilled = found.pairs.iter().filter_map(Pair::find_unbilled_debit);
    found
        .conflicts
        .iter()
        .map(|one| describe_conflict(one, w))
        .chain((by_hand > 0).then(|| w.t1("month-pairs-by-hand", "n", by_hand)))
        .chain((!gone.is_empty()).then(|| w.t1("month-discarded", "lines", gone)))
        .chain(unbilled.map(|one| w.t1("month-unbilled-debit", "line", describe((one.day, one.signed_fen())))))
        .collect()
}

pub(super) async fn build_pair_views(ctx: &RequestContext, all: &[Pair], skipped: usize) -> Result<Vec<PairView>> {
    let (w, shown) = (ctx.locale(), || all.iter().skip(skipped).take(PAIRS_PER_PAGE));
    let people: BTreeSet<_> = shown().filter_map(|one| Some(one.confirmed?.0)).collect();
    let names: BTreeMap<_, _> = ctx
        .read_transaction(move |tx| people.iter().map(|id| Ok((*id, tx.get(*id)?.name.unwrap_or_default()))).collect())
        .await?;
    let build = |one: &Pair| {
        let who = match one.confirmed {
            Some((id, on)) => w.t2(
                "month-confirmed-by",
                "name",
                names.get(&id).cloned().unwrap_or_default(),
                "day",
                w.format_day(&on, &ctx.today),
            ),
            None if one.is_unconfirmed_guess() => w.t("month-guess"),
            None => String::new(),
        };
        PairView {
            keys: one.list_keys().join(" "),
            lines: one.book.iter().chain(&one.bank).map(|line| describe_line(line, ctx)).collect(),
            ground: w.join_list(&[&w.enum_label(one.ground), &who]),
            is_guess: one.is_unconfirmed_guess(),
        }
    };
    Ok(shown().map(build).collect())
}

pub(super) async fn decide_pair(
    ctx: RequestContext,
    Path(ids): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_reconciliation(&ctx, &ids).await?;
    let (id, till, by, typed) = (found.end.id, found.compared.till.id, ctx.account()?, form.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let (end, keys): (_, Vec<&str>) =
            (uow.get(id)?, typed.all_values("lines").flat_map(str::split_whitespace).collect());
        let compared = month_end::reconcile_one_account(uow.tx, &end, till)?;
        uow.update(
            &end.decide_pair(&compared, &keys, !typed.has_value("step", "undo"), (by, uow.today)).refuse()?,
            AuditVerb::Change,
        )?;
        Ok(account_reconciliation_href(id, till) + "#pairs")
    })
    .await;
    form.respond_or_redisplay_form(written, "lines", &ctx, |form| {
        build_reconciliation_page(&ctx, &found, form, Vec::new())
    })
    .await
}
