//! The page of one month for the staff who keep and check the cash book.

use super::agency::{AgencyData, AgencyView};
use super::{
    MonthEndData, ReconciliationView, build_reconciliation_view, describe_state, load_authorised_month, month_end_href,
};
use accounting::month_end::comparison::AccountReconciliation;
use accounting::month_end::{CHECK_REMARK_CHARS_MAX, MonthEnd, MonthEndState, MonthEndStep, SupervisionVerdict};
use app::OrRefuse;
use app::cash::month_end::monthly_statement_url;
use app::cash::names::month_name;
use app::{Result, cash};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::{Bill, BillState};
use civic::steps::Steps;

use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::Tx;
use store::cash::{bill, month_end};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum number of unfinished bills per state that the month's page lists as a reminder. The bill list shows all of
/// them.
const REMINDER_BILLS_PER_STATE_MAX: u32 = 10;

/// Reconciles the accounts, and loads the bills that staff still have to pay, hand over or fix, or paid before
/// their approval. These bills do not block closing the month.
fn reconcile_accounts_and_load_bills(tx: &mut Tx<'_>, end: &MonthEnd) -> store::Result<Workings> {
    let mut bills = Vec::new();
    if end.state != MonthEndState::Checked {
        for state in [BillState::SentBack, BillState::Approved, BillState::Paid] {
            bills.extend(bill::list_by_state(tx, end.cashbook, state, REMINDER_BILLS_PER_STATE_MAX)?);
        }
    }
    let early = bill::list_paid_before_approval(tx, end)?;
    bills.retain(|one| one.says.dated <= end.month.last_day() && early.iter().all(|it| it.id != one.id));
    bills.splice(..0, early);
    Ok(Workings { tills: month_end::reconcile_all_accounts(tx, end)?, bills, agency: None })
}

pub(super) struct Workings {
    tills: Vec<AccountReconciliation>,
    bills: Vec<Bill>,
    pub(super) agency: Option<AgencyData>,
}

pub(super) async fn load_workings(
    ctx: &RequestContext,
    id: &str,
) -> Result<(MonthEndData<Workings>, Option<StaffRole>)> {
    let (mut found, role) = load_authorised_month(ctx, id, reconcile_accounts_and_load_bills).await?;

    if found.end.is_on_paper(&found.loaded.book) {
        found.compared.tills.clear();
        found.compared.agency = Some(AgencyData::load(ctx, &found.end, &found.loaded.book).await?);
    }
    Ok((found, role))
}

#[derive(Template)]
#[template(path = "cash/month_end/month.html")]
pub(super) struct MonthPage {
    agency: Option<AgencyView>,
    layout: PageLayout,
    form: FormState,
    name: String,
    months: String,
    here: String,
    month: String,
    lead: String,
    tills: Vec<ReconciliationView>,
    bills: Vec<ListItemLinkView>,
    links: Vec<(String, String)>,
    keeps: bool,
    closes: bool,
    /// The selectable verdicts; empty if the current user may not check the month.
    verdicts: Vec<(String, String)>,
    remark_max: usize,
    /// The supervision committee's remark, and an office's finding.
    remarks: Vec<String>,
    can_review: bool,
}

impl MonthPage {
    fn needs_comparing(&self) -> bool {
        self.agency.as_ref().is_some_and(|agency| agency.needs_comparing)
    }

    fn describe_check(&self) -> String {
        self.layout.t(match self.agency {
            _ if self.needs_comparing() => "agency-check-says-village",
            Some(_) => "agency-check-says",
            None => "month-check-says",
        })
    }
}

pub(super) fn build_month_page(
    ctx: &RequestContext,
    found: &MonthEndData<Workings>,
    form: FormState,
) -> Page<MonthPage> {
    let w = ctx.locale();
    let today = ctx.today;
    let MonthEndData { end, loaded, compared: Workings { tills: compared, bills, agency } } = found;

    let agency = agency.as_ref().map(|data| AgencyView::new(ctx, found, data));
    let form = agency.iter().fold(form, |form, view| view.preset(form));
    let (book, path, open) = (
        app::cash::names::cashbook_href(end.cashbook),
        loaded.place_and_ancestor_ids(),
        end.allows(MonthEndStep::Reconcile),
    );
    let steps = end.list_steps(|action| ctx.is_allowed(action, &path));
    let obstacles = if open { end.reasons_month_cannot_close(compared, today) } else { Vec::new() };
    let mut links = vec![(format!("{book}/journal?month={}", end.month), w.t("cash-journal-month"))];
    links.push((cash::bill::bill_list_url(end.cashbook), w.t("month-all-bills")));
    links.extend((!open).then(|| (monthly_statement_url(end.id), w.t("month-sheet-link"))));
    if steps.contains(&MonthEndStep::Disclose) {
        links.extend(
            loaded.ancestors.first().map(|place| (format!("/disclosures?at={}", place.code), w.t("month-disclose"))),
        );
    }
    let checks = steps.contains(&MonthEndStep::Check) && end.check_checker(&loaded.book, ctx.account().ok()).is_ok();
    let verdicts =
        SupervisionVerdict::ALL.iter().filter(|_| checks).map(|one| (one.as_str().to_owned(), w.enum_label(*one)));
    let shown = compared.iter().filter(|one| !one.idle || (open && one.till.is_open()));
    Page(MonthPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors).barring("close", &obstacles),
        name: loaded.name(&w),
        months: format!("{book}/months"),
        here: month_end_href(end.id),
        month: month_name(&w, end.month),
        lead: match (open, obstacles.is_empty()) {
            (true, _) if loaded.book.ended_on.is_some() => w.t("refusal-cash-ended"),
            (true, _) if agency.is_some() => w.t("agency-lead"),
            (true, true) if compared.iter().any(|one| !one.conflicts.is_empty()) => w.t("month-ready-with-alarm"),
            (true, true) if compared.iter().any(|one| !end.list_discarded_lines(one.till.id).is_empty()) => {
                w.t("month-ready-with-discarded")
            }
            (true, true) => w.t("month-ready"),
            (true, false) => w.t("month-not-ready"),
            _ => describe_state(end, &w, today),
        },
        tills: shown.map(|one| build_reconciliation_view(end, one, &w, today)).collect(),
        bills: web::parts::bill::build_bill_items(ctx, &path, bills),
        keeps: found.can_edit(ctx),
        closes: found.can_edit(ctx) && obstacles.is_empty() && agency.is_none() && loaded.book.ended_on.is_none(),
        verdicts: verdicts.collect(),
        remarks: end
            .check
            .iter()
            .filter_map(|one| one.remark.clone())
            .chain(app::cash::month_end::describe_review(end, &w))
            .chain(bills.iter().any(Bill::is_paid_before_approval).then(|| w.t("month-approved-late")))
            .collect(),
        can_review: steps.contains(&MonthEndStep::Review),
        remark_max: CHECK_REMARK_CHARS_MAX,
        agency,
        links,
        form,
    })
}

pub(super) async fn show_month(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (found, _) = load_workings(&ctx, &id).await?;
    build_month_page(&ctx, &found, FormState::empty(&ctx.app)).render_ok()
}

/// Closes the month. The transaction reconciles every account again, because a movement may have been booked since the
/// page was shown.
pub(super) async fn close_month(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (found, role) = load_workings(&ctx, &id).await?;
    let id = found.end.id;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let end = uow.get(id)?;
        month_end::close_month(uow, &end)??;
        Ok(month_end_href(id))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "close", &ctx)? {
        Some(done) => Ok(done),
        None => build_month_page(&ctx, &found, form).render_unprocessable(),
    }
}

/// Records the supervision committee's verdict on a month, which makes the month's statement public.
pub(super) async fn record_verdict(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (found, role) = load_workings(&ctx, &id).await?;
    let verdict = form.parse_enum::<SupervisionVerdict>("verdict", &ctx.locale());
    if let Some(verdict) =
        form.parse_optional_multiline_text("remark", CHECK_REMARK_CHARS_MAX, &ctx.locale()).and(verdict)
    {
        let (id, remark) = (found.end.id, form.value("remark").to_owned());
        let is_compared = form.has_value("compared", "1");
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            uow.get(id)?.check_list_compared(verdict, is_compared).refuse()?;
            month_end::record_supervision_verdict(uow, id, verdict, &remark)??;
            Ok(monthly_statement_url(id))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "verdict", &ctx)? {
            return Ok(done);
        }
    }
    build_month_page(&ctx, &found, form).render_unprocessable()
}

pub(super) async fn record_review(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (found, role) = load_workings(&ctx, &id).await?;
    let (id, finding, office) = (found.end.id, form.value("finding").to_owned(), role.ok_or(app::Error::Forbidden)?);
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let reviewed = uow.get(id)?.record_review(&finding, office, uow.today).refuse()?;
        uow.update(&reviewed, AuditVerb::Answer)?;
        Ok(month_end_href(id))
    })
    .await;
    form.respond_or_redisplay_form(written, "finding", &ctx, async |form| Ok(build_month_page(&ctx, &found, form)))
        .await
}
