//! Lists a place's small household works (doorstep jobs), with the county's cost cap for them or a notice that it has
//! set none.

use crate::build::procedure::load_procurement_thresholds;
use app::Result;
use app::record::rules::labels::rule_href;
use axum::response::Response;
use civic::build::doorstep::{self as law, HouseholdWorksJob};
use civic::id::DoorstepId;
use civic::people::place::{Place, find_village, list_place_ids, shorten_place_name};
use civic::people::standing::{Action, Visibility};
use store::RowWithExtraColumn;
use store::build::doorstep;
use web::parts::place::{build_list_address, read_at_requested_place};
use web::pattern::{Cell, Column, Head, Link, List, ListQuery, ListWords, Views, move_to_place};
use web::{FormState, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-title", empty: "doorstep-none" };

async fn build_head(ctx: &RequestContext, ancestors: &[Place]) -> Result<Head> {
    let w = ctx.locale();
    let path = list_place_ids(ancestors);
    let mut head = Head::new(w.t("doorstep-list-title"));

    let rule = load_procurement_thresholds(ctx, &path).await?;
    if let Ok(cap) = law::require_cost_cap(rule.as_ref()) {
        let call = Link::new(build_list_address("/talks/call", ancestors).href(), w.t("doorstep-call"));
        head.lead = Some(w.t1("doorstep-way", "money", w.format_money(&cap.value)));
        // A resident calls a talk only in her village.
        let may_call =
            ctx.is_allowed(if find_village(ancestors).is_some() { Action::CallTalk } else { Action::HoldTalk }, &path);
        head.action = may_call.then_some(call);
        let by_committees = build_list_address("/doorstep", ancestors).with("q", w.t("doorstep-by-committees"));
        let is_allowed = rule.is_some_and(|rule| rule.value.committee_quarter.is_some());
        head.add_more(is_allowed.then(|| Link::new(by_committees.href(), w.t("doorstep-list-committees"))), &w);
        head.add_more([Link::new(rule_href(&cap.rule), w.t("procedure-rule"))], &w);
    } else {
        let set_cap = Link::new("/overlays/thresholds", w.t("overlay-thresholds"));
        head.lead = Some(w.t("refusal-doorstep-closed"));
        head.action = ctx.is_allowed(Action::ActivateRules, &path).then_some(set_cap);
    }
    Ok(head)
}

fn name_mandate(job: &HouseholdWorksJob, w: &app::Locale) -> String {
    w.t(if job.talk.is_some() { "doorstep-by-talk" } else { "doorstep-by-committees" })
}

pub(super) async fn list_household_works(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after = DoorstepId::parse(asked.value("after"));
    let (query, words) = (ListQuery::parse(&asked), ctx.locale());
    let (ancestors, found) = read_at_requested_place(&ctx, &asked, move |tx, own, _| {
        let searched = |RowWithExtraColumn(job, _): &RowWithExtraColumn<HouseholdWorksJob, String>| {
            format!("{} {}", job.title, name_mandate(job, &words))
        };
        query.load(tx, Views::NONE, after, &searched, |tx, (), after, rows_max| {
            doorstep::list_by_place(tx, own.id, after, rows_max)
        })
    })
    .await?;

    let w = ctx.locale();
    let head = build_head(&ctx, &ancestors).await?;
    let mut list = List::new(&ctx, head, &build_list_address("/doorstep", &ancestors), WORDS, found);
    list.set_cursor(|here, RowWithExtraColumn(last, _)| here.with("after", last.id));
    list.page.file_name = Some("doorstep".to_owned());
    list.page.add_places(&ancestors, move_to_place).await?;

    list.add_column(Column::fact("column-day").exported_as("list-day"), |RowWithExtraColumn(job, _)| job.opened_on);
    list.add_column(Column::title("column-title").exported_as("doorstep-title"), |RowWithExtraColumn(job, _)| {
        Cell::new(&job.title).linked(format!("/doorstep/{}", job.id))
    });
    list.add_column(Column::fact("column-place").exported_as("list-place"), |RowWithExtraColumn(_, place)| {
        shorten_place_name(place)
    });
    list.add_column(Column::SUBTITLE.exported_as("heading-doorstep-spot"), |RowWithExtraColumn(job, _)| {
        job.spot.clone()
    });
    list.add_column(
        Column::figure("column-budget").exported_as("heading-doorstep-estimate-yuan"),
        |RowWithExtraColumn(job, _)| job.estimate,
    );
    list.add_column(Column::fact("doorstep-mandate").exported_as("doorstep-mandate"), |RowWithExtraColumn(job, _)| {
        name_mandate(job, &w)
    });
    list.add_column(Column::state("column-state").exported_as("list-state"), |RowWithExtraColumn(job, _)| {
        w.enum_label(job.state)
    });
    list.respond(PageLayout::for_place(&ctx, &ancestors)).await
}
