//! The steps of the board, the supervision committee and the township.

use super::manage::build_manage_page;
use super::{DistributionData, load_distribution};
use accounting::sharing::SharingRefusal;
use accounting::sharing::distribution::{Distribution, DistributionStep};
use accounting::sharing::holding::parse_hundredths;
use accounting::sharing::payout::LineState;
use accounting::sharing::payout::PayoutLine;
use accounting::sharing::plan::{PlanTerms, YearResult};
use app::cash::{payout, sharing};
use app::{Error, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::BillState;
use civic::cash::bill::{BILL_LINE_CHARS_MAX, BILL_REASON_CHARS_MAX};
use civic::id::Id;
use civic::money::{Fen, sum_amounts};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::DecisionBody;
use civic::steps::Steps;
use civic::time::Day;
use store::UnitOfWork;
use web::{FormState, RequestContext, idempotent_write};

/// Saves a step, or shows its faults. `input` is `None` if the form has some.
pub(super) async fn save_step<T: Clone + Send + 'static>(
    (ctx, data): (&RequestContext, &DistributionData),
    (input, form): (Option<T>, FormState),
    step: impl Fn(&mut UnitOfWork<'_, '_>, Distribution, T) -> Result<Distribution> + Send + 'static,
) -> Result<Response> {
    let Some(input) = input.filter(|_| form.is_valid()) else {
        return build_manage_page(ctx, data, form).await?.render_unprocessable();
    };
    let (id, shown, edits_terms) = (data.one.id, form.read_shown(), form.has_value("step", "plan"));
    let written = idempotent_write(ctx, data.role, &form, move |uow| {
        let old = uow.get(id)?;
        // Nobody checks, shows or adopts figures that changed after they looked.
        if old.is_undecided() {
            if edits_terms {
                shown.check(&super::manage::list_term_values(&old))?;
            }
            shown.check_content(&super::manage::list_figures(&old))?;
        }

        let new = step(uow, old.clone(), input.clone())?;
        if new == old {
            return Err(Error::invalid("form-unchanged", None));
        }
        uow.update(&new, AuditVerb::Change)?;
        Ok(format!("/distributions/{id}/keep"))
    })
    .await;
    form.respond_or_redisplay_form(written, "step", ctx, |form| build_manage_page(ctx, data, form)).await
}

fn parse_field<T>(form: &mut FormState, name: &str, error: String, parse: impl Fn(&str) -> Option<T>) -> Option<T> {
    parse(form.value(name)).or_else(|| {
        form.add_error(name, error);
        None
    })
}

fn parse_signed_yuan(typed: &str) -> Option<Fen> {
    typed
        .trim()
        .strip_prefix(['-', '－', '−'])
        .map_or_else(|| Fen::parse_yuan(typed), |loss| Some(Fen::new(-Fen::parse_yuan(loss)?.as_i64())))
}

fn parse_terms(form: &mut FormState, w: &Locale, today: Day) -> Option<PlanTerms> {
    let rate = parse_field(form, "reserve_rate", w.t("sharing-rate-wrong"), |typed| {
        parse_hundredths(typed, "%").filter(|n| (100..=10_000).contains(n))
    });
    let is_per_share = parse_field(form, "base", w.t("field-choose"), |typed| {
        ["total", "share"].contains(&typed).then_some(typed == "share")
    });
    let amount = parse_field(form, "amount", w.t("refusal-bill-amount"), Fen::parse_positive_yuan);
    let key_day =
        parse_field(form, "key_day", w.t("sharing-past-day"), |typed| Day::parse(typed).filter(|day| *day <= today));
    let charter = form.parse_optional_single_line_text("charter", BILL_LINE_CHARS_MAX, w)?;
    if charter.as_ref().is_some_and(|text| !text.contains(|c: char| c.is_numeric() || c == '条')) {
        form.add_error("charter", w.t("sharing-charter-hint"));
    }
    Some(PlanTerms { reserve_rate: rate?, amount: amount?, is_per_share: is_per_share?, key_day: key_day?, charter })
}

/// The typed sum is the bank's or the sheet's, so it shows a line that was left out.
fn parse_batch(form: &mut FormState, one: &Distribution, w: &Locale, today: Day) -> Option<payout::Batch> {
    let (till, day) = (parse_field(form, "till", w.t("field-choose"), Id::parse), form.parse_day("day", w));
    let reference = form.parse_optional_reference("reference", BILL_LINE_CHARS_MAX, w);
    let numbers = one
        .parse_numbers(form.value("numbers"))
        .map_err(|why| form.add_refusal_error(&why, "numbers", w, &today))
        .ok()?;
    let numbers = if numbers.is_empty() { one.list_numbers(PayoutLine::is_open) } else { numbers };
    let sum = sum_amounts(numbers.iter().filter_map(|n| Some(one.find_line(*n)?.amount)));
    parse_field(
        form,
        "amount",
        w.t2("sharing-sent-differs", "n", numbers.len(), "money", w.format_money(&sum)),
        |typed| Fen::parse_yuan(typed).filter(|typed| *typed == sum),
    )?;
    Some(payout::Batch { numbers, till: till?, day: day?, reference: reference? })
}

async fn withdraw(
    at @ (ctx, _): (&RequestContext, &DistributionData),
    mut form: FormState,
    role: StaffRole,
) -> Result<Response> {
    let reason = form.parse_multiline_text("reason", BILL_REASON_CHARS_MAX, &ctx.locale());
    save_step(at, (reason, form), move |uow, one, reason| sharing::withdraw(uow, one, &reason, role)).await
}

pub(super) async fn take_board_step(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (data, w, rules) = (load_distribution(&ctx, &id).await?, ctx.locale(), ctx.app.rules(ctx.county.id).await?);
    let (at, path, today) = ((&ctx, &data), data.loaded.place_and_ancestor_ids(), ctx.today);
    match form.value("step") {
        "plan" => {
            save_step(at, (parse_terms(&mut form, &w, today), form), move |uow, one, terms| {
                sharing::draft_plan(uow.tx, &rules.rules_in_force_at(&path, today), one, terms)
            })
            .await
        }
        "show" => {
            let days = rules
                .rules_in_force_at(&path, today)
                .accounts_inspection_days(DecisionBody::CollectiveAssembly)
                .ok_or(Error::NotFound)?
                .value;
            let zh = ctx.app.locale(app::Lang::Zh);
            save_step(at, (Some(days), form), move |uow, one, days| sharing::show_plan(uow, one, days, &zh)).await
        }
        "adopt" => save_step(at, (Some(Id::parse(form.value("resolution"))), form), sharing::adopt).await,
        "bill" => {
            let zh = ctx.app.locale(app::Lang::Zh);
            let words = (super::format_title(&data.one, &zh), zh.t1("sharing-payee", "n", data.one.lines.len()));
            save_step(at, (Some(words), form), move |uow, one, words| {
                let has_bill =
                    one.bill.map(|id| uow.get(id)).transpose()?.is_some_and(|bill| bill.state != BillState::Withdrawn);
                if has_bill || !one.allows(DistributionStep::Bill) {
                    return Err(Error::refused(&SharingRefusal::State { state: one.state }));
                }
                Ok(Distribution {
                    bill: Some(store::cash::bill::insert_payout_bill(uow, &rules, &one, words)??.id),
                    ..one
                })
            })
            .await
        }
        "send" => {
            save_step(at, (parse_batch(&mut form, &data.one, &w, today), form), move |uow, one, batch| {
                payout::send_batch(uow, &rules, one, &batch)
            })
            .await
        }
        "withdraw" => withdraw(at, form, StaffRole::Committee).await,
        _ => Err(Error::invalid("field-choose", None)),
    }
}

pub(super) async fn check_plan(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let data = load_distribution(&ctx, &id).await?;
    let reason = if form.has_value("step", "check") {
        Some(None)
    } else {
        form.parse_multiline_text("reason", BILL_REASON_CHARS_MAX, &ctx.locale()).map(Some)
    };
    save_step((&ctx, &data), (reason, form), |uow, one, reason| one.record_check(reason, uow.today).refuse()).await
}

pub(super) async fn take_township_step(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (data, w) = (load_distribution(&ctx, &id).await?, ctx.locale());
    let at = (&ctx, &data);
    match form.value("step") {
        "result" => {
            let [result, carried] = ["result", "carried"]
                .map(|name| parse_field(&mut form, name, w.t("sharing-signed-wrong"), parse_signed_yuan));
            let mut papers = crate::bill::write::read_uploads(&ctx, &mut form).await?;
            if papers.len() != 1 && form.error_for("photos").or(form.error_for("files")).is_none() {
                form.add_error("photos", w.t("sharing-statement-missing"));
            }
            save_step(at, (result.zip(carried).zip(papers.pop()), form), |uow, one, ((result, carried), paper)| {
                let paper = paper.insert_row(uow.tx, store::files::FileKind::Scan, uow.now, uow.chance)?;
                one.record_result(YearResult { result, carried, paper }, uow.today).refuse()
            })
            .await
        }
        "file" => {
            if !data.other_motions.is_empty() && !form.has_value("others", "1") {
                form.add_error("others", w.t("sharing-others-unread"));
            }
            save_step(at, (Some(ctx.today), form), |_, one, today| {
                one.check_may_pay(None).refuse()?;
                one.file(today).refuse()
            })
            .await
        }
        "dispute" => {
            save_step(at, (Some(form.clone()), form), |uow, one, form| {
                let state = match form.value("settled") {
                    "1" => LineState::Paid,
                    "missing" => LineState::Missing,
                    _ => LineState::Disputed,
                };
                one.parse_numbers(form.value("numbers"))
                    .and_then(|numbers| one.record_inquiry(&numbers, state, uow.today))
                    .refuse()
            })
            .await
        }
        "heir" => {
            if !form.has_value("paper", "1") {
                form.add_error("paper", w.t("sharing-heir-unseen"));
            }

            save_step(at, (Some(form.clone()), form), |uow, one, form| {
                let register = store::cash::holding::list_by_book(uow.tx, one.cashbook, None)?;
                one.parse_numbers(form.value("numbers"))
                    .and_then(|numbers| one.pass_lines_to_heirs(&numbers, &register, uow.today))
                    .refuse()
            })
            .await
        }
        "annul" => withdraw(at, form, StaffRole::Township).await,
        _ => Err(Error::invalid("field-choose", None)),
    }
}
