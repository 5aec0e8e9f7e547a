//! The register of private cases. It shows who handles each case and since when, but neither its text nor its author.

use super::{hand_over, is_officer_of_handling_level, pass};
use crate::need::build_deadline_view;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::NeedId;
use civic::intake::complaint::GovernmentLevel;
use civic::time::Day;
use store::intake::complaint::{self, ListedComplaint};
use web::pattern::{Address, Cell, Column, Head, List, ListQuery, ListWords, Views};
use web::{FormState, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "intake/complaint/take.html")]
struct TakeOverForm<'a> {
    layout: &'a PageLayout,
    form: FormState,
    id: NeedId,
}

/// The current user's office (desk), if it may take the case over.
fn find_office_that_may_take_over(ctx: &RequestContext, line: &ListedComplaint) -> Option<GovernmentLevel> {
    line.need.overseeing_level().filter(|desk| is_officer_of_handling_level(ctx, *desk, &line.path))
}

pub(super) async fn list_complaints(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let after = Day::parse(asked.value("day")).zip(NeedId::parse(asked.value("after")));
    let query = ListQuery::parse(&asked).without_export();
    let reader = ctx.account()?;
    let today = ctx.today;
    let found = ctx
        .read_transaction(move |tx| {
            query.load(
                tx,
                Views::NONE,
                after,
                &|row: &ListedComplaint| row.village_name.clone(),
                |tx, (), after, rows_max| complaint::list_visible_to_account(tx, reader, today, after, rows_max),
            )
        })
        .await?;

    let w = ctx.locale();
    let head = Head { facts: vec![w.t("complaint-register-lead")], ..Head::new(w.t("complaint-register")) };
    let words = ListWords { search_hint: "finder-by-place", empty: "needs-none" };
    let done = ["passed", "taken"].into_iter().find(|word| asked.has_value("done", word));
    let mut list = List::new(&ctx, head, &Address::new("/complaints"), words, found);
    list.set_cursor(|here, last| here.with("day", last.need.raised).with("after", last.need.id));
    list.page.note = done.map(|word| w.t(&format!("needs-done-{word}")));

    list.add_column(Column::title("column-matter"), |ListedComplaint { need, village_name, path, .. }| {
        let title = w.t2("need-slip-from", "place", village_name, "day", w.format_day(&need.raised, &today));
        let may_open = need.is_complaint() && is_officer_of_handling_level(&ctx, need.desk, path);
        let note = hand_over::describe_hand_over(need, &w, today).unwrap_or_default();
        Cell::new(title).linked(may_open.then(|| format!("/complaints/{}", need.id))).with_note(note)
    });
    list.add_column(Column::SUBTITLE, |row| row.need.sorting.map(|sorting| w.enum_label(sorting)));
    list.add_column(Column::fact("column-doer"), |row| {
        w.join_list(&[&w.enum_label(row.need.desk), row.owner_name.as_deref().unwrap_or_default()])
    });
    list.add_column(Column::fact("column-held-since"), |row| row.need.passed.unwrap_or(row.need.raised));
    list.add_column(Column::fact("column-state"), |row| w.enum_label(row.need.state));
    list.add_column(Column::state("column-due"), |ListedComplaint { need, .. }| {
        let due = build_deadline_view(need, &w, today).and(need.due.as_ref());
        due.map(|due| Cell::deadline(due.day, &w, today))
    });

    let layout = PageLayout::new(&ctx);
    list.add_buttons(|row| match find_office_that_may_take_over(&ctx, row) {
        Some(_) => TakeOverForm { layout: &layout, form: FormState::empty(&ctx.app), id: row.need.id }.render(),
        None => Ok(String::new()),
    })?;
    list.respond(layout).await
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
