//! The staff's page of a distribution, with the forms that the user's post may send now.

use super::{DistributionData, load_distribution};
use crate::multi_form::MultiFormState;
use accounting::sharing::SharingRefusal;
use accounting::sharing::distribution::{Distribution, DistributionState, DistributionStep};
use accounting::sharing::holding::format_hundredths;
use accounting::sharing::payout::{self, LineState, PayoutLine};
use app::cash::sharing;
use app::cash::sharing_motion::{check_motion_adopts_plan, format_motion};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::BillState;
use civic::decide::promise::source::PromiseSource;
use civic::decide::resolution::Resolution;
use civic::id::PromiseId;
use civic::people::membership::MembershipKind;
use civic::people::standing::Action;
use civic::steps::Steps;
use web::{FormState, Page, PageLayout, RequestContext};

#[derive(Template)]
#[template(path = "cash/sharing/manage.html")]
pub(super) struct ManagePage {
    layout: PageLayout,
    forms: MultiFormState,
    data: DistributionData,
    facts: Vec<(String, String)>,
    /// Whose turn it is, and for what.
    next: String,
    steps: Vec<DistributionStep>,
    bases: Vec<(String, String)>,
    resolutions: Vec<(String, String)>,
    /// Each resolution that does not adopt the plan, with the reason.
    unfit_resolutions: Vec<String>,
    open_promise: Option<PromiseId>,
    /// The words to vote on, for a meeting on paper.
    motion: String,
    /// The form for the list of members, while that is empty.
    members_href: Option<String>,
    tills: Vec<(String, String)>,
    batches: Vec<(String, String)>,
    open: String,
    /// The bill's address, while the reader must look at the bank.
    unchecked_bill: Option<String>,
}

impl ManagePage {
    fn offers(&self, step: DistributionStep) -> bool {
        self.steps.contains(&step)
    }

    fn awaits_answer(&self) -> bool {
        self.data.one.lines.iter().any(|line| matches!(line.state, LineState::Sent | LineState::Missing))
    }
}

fn find_next_step_key(data: &DistributionData, has_resolution: bool) -> &'static str {
    match data.one.state {
        _ if data.is_stopped() => "sharing-next-annul",
        DistributionState::Paying if data.one.check_may_pay(data.verdict).is_err() => "sharing-next-ask-township",
        DistributionState::Draft if data.one.result.is_none() => "sharing-next-result",
        DistributionState::Draft if data.one.awaits_check() => "sharing-next-check",
        DistributionState::Draft => "sharing-next-plan",
        DistributionState::Checked => "sharing-next-show",
        DistributionState::Shown if has_resolution => "sharing-next-adopt",
        DistributionState::Shown => "sharing-next-meet",
        DistributionState::Resolved => "sharing-next-file",
        DistributionState::Closed => "distribution-state-closed",
        DistributionState::Withdrawn => "distribution-state-withdrawn",
        _ if data.one.lines.iter().any(|line| line.state == LineState::Missing) => "sharing-next-missing",
        DistributionState::Paying if !data.one.lines.iter().any(PayoutLine::is_open) => "sharing-next-answer",
        _ if data.awaits_bank && data.is_due() => "bank-check-next",
        _ if data.bill.as_ref().is_some_and(payout::is_payable) => "sharing-next-pay",
        _ if data.bill.as_ref().is_some_and(|bill| bill.state == BillState::Signing) => "sharing-next-sign",
        _ => "sharing-sign-first",
    }
}

/// Somebody with two posts does not check their own plan.
fn list_steps(ctx: &RequestContext, data: &DistributionData, obstacles: &[SharingRefusal]) -> Vec<DistributionStep> {
    let keeps = data.allows(ctx, Action::KeepCash);
    let mut steps = data.one.list_steps(|action| data.allows(ctx, action) && keeps == (action == Action::KeepCash));
    steps.retain(|step| match step {
        DistributionStep::Bill => data.bill.is_none(),
        DistributionStep::Send => data.is_payable(),
        DistributionStep::Plan => !obstacles.contains(&SharingRefusal::BookUnchecked),
        DistributionStep::Show => !obstacles.contains(&SharingRefusal::Stale),
        DistributionStep::Adopt => obstacles.is_empty(),
        _ => true,
    });
    steps
}

pub(super) async fn build_manage_page(
    ctx: &RequestContext,
    data: &DistributionData,
    form: FormState,
) -> Result<Page<ManagePage>> {
    let (w, one, today) = (ctx.locale(), data.one.clone(), ctx.today);
    let is_paid = one.state == DistributionState::Closed && data.allows(ctx, Action::KeepCash);
    let (mut resolutions, tills, movements, obstacles, lacks_members, promises) = ctx
        .read_transaction(move |tx| {
            let movements =
                one.bill.map(|id| store::cash::movement::list_by_cause(tx, id.uuid())).transpose()?.unwrap_or_default();
            let is_unchecked = one.is_undecided() && tx.get(one.cashbook)?.unchecked.is_some();
            let stale = sharing::is_plan_stale(tx, &one)?.then_some(SharingRefusal::Stale);

            Ok((
                sharing::list_resolutions(tx, &one, today)?,
                store::cash::till::list_by_book(tx, one.cashbook)?,
                movements,
                Vec::from_iter(stale.into_iter().chain(is_unchecked.then_some(SharingRefusal::BookUnchecked))),
                one.is_undecided()
                    && !store::people::membership::has_members(tx, one.village, MembershipKind::Collective, today)?,
                if is_paid { store::decide::promise::list_by_matter(tx, one.matter)? } else { Vec::new() },
            ))
        })
        .await?;
    let (one, open) = (&data.one, data.one.list_numbers(PayoutLine::is_open));
    let explain = |it: &Resolution| {
        Some(w.t2(
            "sharing-resolution-unfit",
            "text",
            w.format_title(it),
            "why",
            w.refusal_message(&check_motion_adopts_plan(one, &it.bare_text).err()?, &today),
        ))
    };
    let unfit_resolutions = resolutions.iter().filter_map(explain).collect();
    resolutions.retain(|it| one.resolution.map_or_else(|| explain(it).is_none(), |id| id == it.id));
    let batches: Vec<_> = movements
        .iter()
        .filter(|it| it.from.is_some())
        .map(|it| {
            (
                it.number.to_string(),
                w.join_list(&[
                    &w.t1("sharing-batch-number", "n", it.number),
                    &w.format_day(&it.day, &today),
                    &w.format_money(&it.amount),
                    &it.reference.clone().unwrap_or_else(|| w.t("sharing-batch-cash")),
                ]),
            )
        })
        .collect();
    let mut forms = MultiFormState::new(ctx, form).preselect_only_option("batch", &batches);
    if one.is_undecided() {
        forms.fresh = forms.fresh.showing(&list_term_values(one));
        forms = forms.showing_content(&list_figures(one));
    }

    Ok(Page(ManagePage {
        layout: PageLayout::for_place(ctx, &data.loaded.ancestors).barring("next", &obstacles),
        forms,
        data: data.clone(),
        facts: super::page::list_facts(data, &w),
        next: w.t(find_next_step_key(data, !resolutions.is_empty())),
        unfit_resolutions,
        open_promise: promises
            .iter()
            .find(|it| it.is_open() && Some(it.source) == one.resolution.map(PromiseSource::Resolution))
            .map(|it| it.id),
        steps: list_steps(ctx, data, &obstacles),
        motion: format_motion(one, &ctx.app.locale(app::Lang::Zh)).unwrap_or_default(),
        members_href: data
            .loaded
            .ancestors
            .first()
            .filter(|_| lacks_members && data.allows(ctx, Action::KeepRoll))
            .map(|village| format!("/roll/members?village={}&as=collective", village.code)),
        unchecked_bill: data
            .bill
            .as_ref()
            .filter(|_| data.awaits_bank && data.is_due() && data.allows(ctx, Action::KeepCash))
            .map(|bill| app::cash::bill::bill_url(bill.id)),
        batches,
        bases: vec![("total".to_owned(), w.t("sharing-base-total")), ("share".to_owned(), w.t("sharing-base-share"))],
        resolutions: resolutions
            .iter()
            .map(|it| (it.id.to_string(), w.join_list(&[&w.format_day(&it.resolved_on, &today), &w.format_title(it)])))
            .collect(),
        tills: tills
            .iter()
            .filter(|it| it.is_open())
            .map(|it| (it.id.to_string(), app::cash::names::account_display_name(&w, it)))
            .collect(),
        open: w.t2("sharing-open", "n", open.len(), "money", w.format_money(&one.sum_lines(PayoutLine::is_open))),
    }))
}

/// A complaint's link names a line in `dispute`, which opens the form for an inquiry into it.
pub(super) async fn show_manage_page(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let form = match asked.value("dispute").parse::<u16>() {
        Ok(line) => FormState::empty(&ctx.app).with_value("step", "dispute").with_value("numbers", line.to_string()),
        Err(_) => FormState::default(),
    };

    build_manage_page(&ctx, &load_distribution(&ctx, &id).await?, form).await?.render_ok()
}

pub(super) async fn download_statement(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let year = load_distribution(&ctx, &id).await?.one.result.ok_or(Error::NotFound)?;
    crate::bill::page::serve_paper(&ctx, year.paper, "statement", &asked).await
}

pub(super) fn list_term_values(distribution: &Distribution) -> FormState {
    let Some(terms) = distribution.plan.as_ref().map(|plan| &plan.terms) else { return FormState::default() };

    FormState::default()
        .with_value("reserve_rate", format_hundredths(terms.reserve_rate))
        .with_value("amount", terms.amount.to_string())
        .with_value("base", if terms.is_per_share { "share" } else { "total" })
        .with_value("key_day", terms.key_day.to_string())
        .with_value("charter", terms.charter.clone().unwrap_or_default())
}

/// What somebody checks, shows or adopts.
pub(super) fn list_figures(distribution: &Distribution) -> impl std::fmt::Debug {
    (&distribution.result, &distribution.plan, &distribution.lines)
}
