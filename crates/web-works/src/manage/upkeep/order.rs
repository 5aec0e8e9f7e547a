//! The forms on which a facility's maintainer issues a work order, and finishes or cancels it. The order and its bills
//! are public.

use super::page::{UpkeepItemView, build_work_order_view};
use crate::manage::facility::{load_authorised_facility, load_authorised_with_facility};
use app::intake::referral::answer::save_fault_report_answer;
use app::{Error, Lang, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::{Bill, BillSubjectKind};
use civic::id::{InspectionId, WorkOrderId};
use civic::intake::referral::HandlingParty;
use civic::manage::inspection::Inspection;
use civic::manage::work_order::{self as law, WorkOrder, WorkOrderForm, WorkOrderRefusal, WorkOrderStep};
use civic::money::Fen;
use civic::people::standing::{Action, StaffRole};
use civic::record::AuditVerb;
use civic::revision::RevisablePageKind;
use civic::steps::Steps;
use store::cash::bill::BillChargeTarget;
use store::manage::{inspection, work_order};
use web::parts::facility::FacilityData;
use web::parts::{bill, matrix_permissions};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

/// The organisation on whose behalf the current user answers a fault report.
fn current_answering_body(ctx: &RequestContext) -> HandlingParty {
    ctx.acting_organisation().map_or(HandlingParty::COMMITTEE, |own| HandlingParty::Organisation(own.id))
}

#[derive(Template)]
#[template(path = "manage/upkeep/order_new.html")]
struct NewWorkOrderPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    href: String,
    faults: Vec<(String, String)>,
    /// A notice that the builder's warranty still covers repairs.
    warranty: Option<String>,
}

async fn build_new_work_order_page(
    ctx: &RequestContext,
    loaded: &FacilityData,
    form: FormState,
) -> Result<Page<NewWorkOrderPage>> {
    let (w, today, id) = (ctx.locale(), ctx.today, loaded.facility.id);
    let waiting = ctx.read_transaction(move |tx| Ok(inspection::list_open_defects(tx, id)?)).await?;
    // Leave the reporter's own text out of these options. It is shown only on the fault report's page, where access is
    // logged.
    let option = |(n, one): (usize, &Inspection)| {
        let name = w.t2("work-order-fault-is", "n", n, "day", w.format_day(&one.noted_on, &today));
        (one.id.public_alias().to_string(), w.join_list(&[&name, one.answer.as_deref().unwrap_or_default()]))
    };
    let mut faults: Vec<(String, String)> = (1..).zip(&waiting).map(option).collect();
    if !faults.is_empty() {
        faults.insert(0, (String::new(), w.t("work-order-no-fault")));
    }
    let until = loaded.facility.sheet.warranty_until.filter(|until| today <= *until);
    let warranty = until.map(|until| w.t1("work-order-warranty", "day", w.format_full_day(&until)));
    Ok(Page(NewWorkOrderPage {
        about: loaded.caption(&w),
        href: loaded.href(),
        faults,
        warranty,
        form,
        layout: loaded.page_layout(ctx),
    }))
}

pub(super) async fn show_new_form(
    ctx: RequestContext,
    Path(number): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    build_new_work_order_page(&ctx, &loaded, FormState::empty(&ctx.app).with_value("fault", asked.value("fault")))
        .await?
        .render_ok()
}

pub(super) async fn create_work_order(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_facility(&ctx, &number).await?;
    let Some(due) = f.parse_day("day", &ctx.locale()) else {
        return build_new_work_order_page(&ctx, &loaded, f).await?.render_unprocessable();
    };
    let (id, href, typed, by) = (loaded.facility.id, loaded.href(), f.clone(), current_answering_body(&ctx));
    // The answer is stored in the database, so write it in Chinese whatever the user's language.
    let w = ctx.app.locale(Lang::Zh);
    let written = idempotent_write(&ctx, role, &f, move |uow| {
        let fault = match typed.value("fault") {
            "" => None,
            alias => {
                let found = inspection::list_open_defects(uow.tx, id)?
                    .into_iter()
                    .find(|one| one.id.public_alias().to_string() == alias);
                Some(found.ok_or(WorkOrderRefusal::Fault).refuse()?)
            }
        };
        let (facility, open) = (uow.get(id)?, work_order::list_open(uow.tx, id)?);
        let form = WorkOrderForm { fault: fault.as_ref(), what: typed.value("what"), doer: typed.value("doer"), due };
        let one = law::create_work_order(&facility, &form, &open, (uow.new_id(), uow.today))?;
        uow.insert(&one, AuditVerb::Create)?;
        if let Some(fault) = fault {
            let answer = w.t1("work-order-answer", "what", &one.what);
            let answered = fault.record_answer(&answer, Some(due), uow.today).refuse()?;
            save_fault_report_answer(uow, by, &answered, AuditVerb::Answer)?;
        }
        Ok(format!("{href}/upkeep#order-{}", one.id))
    })
    .await;
    f.respond_or_redisplay_form(written, "what", &ctx, |f| build_new_work_order_page(&ctx, &loaded, f)).await
}

async fn load_authorised_order(ctx: &RequestContext, id: &str) -> Result<(WorkOrder, FacilityData, Option<StaffRole>)> {
    load_authorised_with_facility(ctx, WorkOrderId::parse(id).ok_or(Error::NotFound)?, |one: &WorkOrder| one.facility)
        .await
}

#[derive(Template)]
#[template(path = "manage/upkeep/order.html")]
struct WorkOrderPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    href: String,
    id: WorkOrderId,
    one: UpkeepItemView,
    mends: bool,
    /// The order's fault report; set only for the committee.
    fault: Option<InspectionId>,
    can_end: bool,
    bills: Vec<ListItemLinkView>,
    /// A notice that part of the order's cost has no bill yet, and the URL of the form for creating that bill.
    unbilled: Option<(String, String)>,
}

async fn build_order_page(
    ctx: &RequestContext,
    one: &WorkOrder,
    loaded: &FacilityData,
    form: FormState,
) -> Result<Page<WorkOrderPage>> {
    let (w, path, id, facility) = (ctx.locale(), loaded.place_path(), one.id.uuid(), loaded.facility.clone());
    let read = ctx.read_transaction(move |tx| {
        Ok((store::cash::cashbook::find_serving(tx, &facility)?, store::cash::bill::list_by_job_or_work_order(tx, id)?))
    });
    let (book, bills) = read.await?;
    let rest = one.unbilled_cost(bills.iter().map(Bill::paid_or_requested_amount));
    let book = book.filter(|book| book.check_takes_typed_bills(ctx.today).is_ok());
    let book = book.filter(|_| rest > Fen::default() && ctx.is_allowed(Action::WriteBill, &path));
    let keeps = ctx.is_allowed(Action::KeepFacility, &path)
        || matrix_permissions::has_responsibility_role(
            ctx,
            one.facility.uuid(),
            matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES,
        )
        .await?;
    Ok(Page(WorkOrderPage {
        can_end: keeps && one.allows(WorkOrderStep::FinishOrCancel),
        bills: bill::build_bill_items(ctx, &path, &bills),
        unbilled: book.map(|book| {
            (
                w.t1("work-order-unbilled", "money", w.format_money(&rest)),
                bill::new_bill_url(book.id, BillChargeTarget::Subject(BillSubjectKind::WorkOrder, id)),
            )
        }),
        about: loaded.caption(&w),
        href: format!("{}/upkeep", loaded.href()),
        id: one.id,
        one: build_work_order_view(one, &w, ctx.today),
        mends: one.fault.is_some(),
        fault: one.fault.filter(|_| ctx.is_allowed(Action::KeepFacility, &path)),
        form,
        layout: loaded.page_layout(ctx).with_history(ctx, RevisablePageKind::WorkOrder, one.id.uuid()).await?,
    }))
}

pub(super) async fn show_work_order(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (one, loaded, _) = load_authorised_order(&ctx, &id).await?;
    build_order_page(&ctx, &one, &loaded, FormState::empty(&ctx.app).with_value("day", ctx.today.to_string()))
        .await?
        .render_ok()
}

pub(super) async fn finish_work_order(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (one, loaded, role) = load_authorised_order(&ctx, &id).await?;
    let Some(on) = form.parse_day("day", &ctx.locale()) else {
        return build_order_page(&ctx, &one, &loaded, form).await?.render_unprocessable();
    };
    let (id, typed, by) = (one.id, form.clone(), current_answering_body(&ctx));

    let rule = crate::build::procedure::load_procurement_thresholds(&ctx, &loaded.place_path()).await?;

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let done = uow.get(id)?.finish(on, typed.value("cost"), typed.value("result"), uow.today)?;
        done.check_cost(rule.as_ref().map(|one| &one.value)).refuse()?;
        uow.update(&done, AuditVerb::Close)?;
        if let Some(fault) = done.fault.map(|id| uow.get(id)).transpose()?.filter(Inspection::is_open) {
            let mended = fault.mark_repaired(typed.value("result"), on, uow.today).refuse()?;
            save_fault_report_answer(uow, by, &mended, AuditVerb::Close)?;
        }
        Ok(format!("/work-orders/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "result", &ctx, |form| build_order_page(&ctx, &one, &loaded, form)).await
}

pub(super) async fn cancel_work_order(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (one, loaded, role) = load_authorised_order(&ctx, &id).await?;
    let (id, href, reason) = (one.id, loaded.href(), form.value("reason").to_owned());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let cancelled = uow.get(id)?.cancel(&reason, uow.today).refuse()?;
        uow.update(&cancelled, AuditVerb::Cancel)?;
        Ok(format!("{href}/upkeep#order-{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "reason", &ctx, |form| build_order_page(&ctx, &one, &loaded, form)).await
}
