//! The public list of villages' posted and outstanding disclosures.

use app::list_limits::truncate_to_page;
use app::programme::disclosure::format_disclosure_title;
use app::{Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::DisclosureId;
use civic::people::place::PlaceLevel;
use civic::people::standing::{Action, Visibility};
use civic::programme::disclosure::DisclosureStep;
use civic::rules::DutyTopic;
use civic::steps::Steps;
use civic::time::Day;
use store::lifecycle::matter::PlaceListScope;
use store::programme::disclosure::{self, ListedDisclosure};
use web::parts::duty::{LegalDutyView, build_legal_duty_views};
use web::parts::place::read_at_requested_place;
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

const DISCLOSURES_PER_PAGE: u32 = 20;

struct DisclosureRowView {
    name: String,
    /// Link to the announcement, or to the form for staff who may post it.
    href: Option<String>,
    text: String,
    late: Option<String>,
}

#[derive(Template)]
#[template(path = "programme/disclosure/list.html")]
struct DisclosureListPage {
    layout: PageLayout,
    here: String,
    lines: Vec<DisclosureRowView>,
    after: Option<String>,
    first: Option<String>,
    duties: Vec<LegalDutyView>,
}

fn build_disclosure_row(
    line: &ListedDisclosure,
    w: &Locale,
    today: Day,
    named: bool,
    writes: bool,
) -> DisclosureRowView {
    let one = &line.disclosure;
    let village = if named { line.village_name.as_str() } else { "" };
    let stands = match one.disclosed {
        Some(on) if one.was_posted_late() => w.t1("disclosure-disclosed-late", "day", w.format_day(&on, &today)),
        Some(on) => w.t1("disclosure-disclosed", "day", w.format_day(&on, &today)),
        None => w.t1("disclosure-due", "day", w.format_day(&one.period.due, &today)),
    };
    DisclosureRowView {
        name: format_disclosure_title(w, one.kind, one.period),
        href: match one.announcement {
            Some(by) => Some(format!("/announcements/{by}")),
            None => (writes && one.allows(DisclosureStep::Post)).then(|| format!("/disclosures/{}/hang-out", one.id)),
        },
        text: w.join_list(&[village, &stands]),
        late: one.is_overdue(today).then(|| w.t1("days-over", "n", one.period.due.days_until(today))),
    }
}

pub(super) async fn list_disclosures(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after =
        asked.value("after").split_once('.').and_then(|(day, id)| Some((Day::parse(day)?, DisclosureId::parse(id)?)));
    let (today, file) = (ctx.today, ExportFormat::from_query(&asked));
    let (ancestors, mut rows) = read_at_requested_place(&ctx, &asked, move |tx, _, ancestors| {
        Ok(disclosure::list(
            tx,
            PlaceListScope::from_ancestors(ancestors),
            after,
            query_row_limit(file, DISCLOSURES_PER_PAGE),
        )?)
    })
    .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = ["list-title", "list-place", "list-from", "list-until", "list-due", "list-disclosed", "list-state"];
        let rows = rows.into_iter().map(|line| {
            let one = line.disclosure;
            let (name, period, state) =
                (format_disclosure_title(&w, one.kind, one.period), one.period, w.enum_label(one.state));
            cells![name, line.village_name, period.from, period.until, period.due, one.disclosed, state]
        });
        return export_list(&w, file, "disclosures", head, rows).await;
    }
    let here = format!("/disclosures?at={}", ancestors.first().map(|place| place.code.to_string()).unwrap_or_default());
    let more = truncate_to_page(&mut rows, DISCLOSURES_PER_PAGE);
    let last = rows.last().filter(|_| more).map(|last| &last.disclosure);
    let near =
        ancestors.first().is_some_and(|own| matches!(own.kind.level(), PlaceLevel::Village | PlaceLevel::Hamlet));
    let path: Vec<_> = ancestors.iter().map(|place| place.id).collect();
    let writes = near && ctx.is_allowed(Action::Post, &path);
    let rules = ctx.app.rules(ctx.county.id).await?;
    let page = DisclosureListPage {
        after: last.map(|last| format!("{here}&after={}.{}", last.period.until, last.id)),
        first: after.map(|_| here.clone()),
        duties: build_legal_duty_views(&w, &rules, &rules.rules_in_force_at(&path, today), DutyTopic::Disclosure, None),
        lines: rows
            .iter()
            .map(|line| {
                build_disclosure_row(line, &w, today, !near || !path.contains(&line.disclosure.village), writes)
            })
            .collect(),
        here,
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
}
