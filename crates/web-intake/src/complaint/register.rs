//! The register of private cases. It shows who handles each case and since when, but neither its text nor its author.

use super::{hand_over, is_officer_of_handling_level, pass};
use crate::need::{DeadlineView, build_deadline_view};
use app::list_limits::truncate_to_page;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::NeedId;
use civic::intake::complaint::GovernmentLevel;
use civic::time::Day;
use store::intake::complaint::{self, ListedComplaint};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const COMPLAINTS_PER_PAGE: u32 = 50;

struct ComplaintRowView {
    id: NeedId,
    title: String,
    state: String,
    holder: String,
    handed: Option<String>,
    clock: Option<DeadlineView>,
    opens: bool,
    takes: bool,
}

#[derive(Template)]
#[template(path = "intake/complaint/register.html")]
struct ComplaintRegisterPage {
    layout: PageLayout,
    form: FormState,
    note: Option<String>,
    rows: Vec<ComplaintRowView>,
    first: Option<String>,
    next: Option<String>,
}

/// The current user's office (desk), if it may take the case over.
fn find_office_that_may_take_over(ctx: &RequestContext, line: &ListedComplaint) -> Option<GovernmentLevel> {
    line.need.overseeing_level().filter(|desk| is_officer_of_handling_level(ctx, *desk, &line.path))
}

fn build_row_view(ctx: &RequestContext, line: &ListedComplaint) -> ComplaintRowView {
    let (w, today, need) = (ctx.locale(), ctx.today, &line.need);
    let holder = w.join_list(&[&w.enum_label(need.desk), line.owner_name.as_deref().unwrap_or_default()]);
    let way = need.sorting.map(|sorting| w.enum_label(sorting)).unwrap_or_default();
    ComplaintRowView {
        id: need.id,
        title: w.t2("need-slip-from", "place", &line.village_name, "day", w.format_day(&need.raised, &today)),
        state: w.join_list(&[&w.enum_label(need.state), &way]),
        holder: w.t2(
            "complaint-holder",
            "who",
            holder,
            "day",
            w.format_day(&need.passed.unwrap_or(need.raised), &today),
        ),
        handed: hand_over::describe_hand_over(need, &w, today),
        clock: build_deadline_view(need, &w, today),
        opens: need.is_complaint() && is_officer_of_handling_level(ctx, need.desk, &line.path),
        takes: find_office_that_may_take_over(ctx, line).is_some(),
    }
}

pub(super) async fn list_complaints(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let after = Day::parse(fields.value("day")).zip(NeedId::parse(fields.value("after")));
    let (reader, today) = (ctx.account()?, ctx.today);
    let db = ctx.app.db();
    let mut lines = db
        .read(ctx.county.id, move |tx| {
            complaint::list_visible_to_account(tx, reader, today, after, COMPLAINTS_PER_PAGE + 1)
        })
        .await?;
    let more = truncate_to_page(&mut lines, COMPLAINTS_PER_PAGE);
    let last = lines.last().filter(|_| more).map(|line| &line.need);
    let done = ["passed", "taken"].into_iter().find(|word| fields.has_value("done", word));
    Page(ComplaintRegisterPage {
        form: FormState::empty(&ctx.app),
        note: done.map(|word| ctx.locale().t(&format!("needs-done-{word}"))),
        rows: lines.iter().map(|line| build_row_view(&ctx, line)).collect(),
        first: after.map(|_| "/complaints".to_owned()),
        next: last.map(|need| format!("/complaints?day={}&after={}", need.raised, need.id)),
        layout: PageLayout::new(&ctx),
    })
    .render_ok()
}

/// Lets a higher office take over a complaint from the office one level below it.
pub(super) async fn take_over_complaint(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let id = NeedId::parse(&id).ok_or(Error::NotFound)?;
    let (own, rules) = (ctx.clone(), ctx.app.rules(ctx.county.id).await?);
    idempotent_write(&ctx, None, &fields, move |uow| {
        let line = complaint::find_visible_to_account(uow.tx, own.account()?, own.today, id)?.ok_or(Error::NotFound)?;
        let to = find_office_that_may_take_over(&own, &line).ok_or(Error::Forbidden)?;
        uow.actor.role = Some(to.staff_role());
        pass::save_escalation(uow, &rules, &line.need, to)?;
        Ok("/complaints?done=taken".to_owned())
    })
    .await
}
