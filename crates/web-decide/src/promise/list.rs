//! The list of a place's promises: the late, upcoming, fulfilled and dropped ones. Above it stands a promise whose
//! fulfilment the reader is asked to confirm.

use app::decide::promise::{format_progress, responsible_body_name};
use app::list_limits::to_length;
use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::decide::promise::{Promise, PromiseState, PromiseStep};
use civic::people::standing::Visibility;
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::decide::promise;
use store::decide::promise::list::{self as rows, ListedPromise, PromiseCursor, PromiseListSection};
use store::lifecycle::matter::PlaceListScope;
use web::parts::place::{build_list_address, read_at_requested_place};
use web::parts::promise::view::{self, PromiseView};
use web::pattern::{Cell, Column, Head, List, ListQuery, ListWords, RowCount, TagKind, move_to_place};
use web::{FormState, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-title", empty: "promises-none" };
const VIEWS: [Option<PromiseListSection>; 5] = [
    None,
    Some(PromiseListSection::Late),
    Some(PromiseListSection::Coming),
    Some(PromiseListSection::Kept),
    Some(PromiseListSection::Dropped),
];

#[derive(Template)]
#[template(path = "decide/promise/asked.html")]
struct AskedPromise<'a> {
    layout: &'a PageLayout,
    asked: Vec<PromiseView>,
}

#[derive(Template)]
#[template(path = "decide/promise/buttons.html")]
struct PromiseButtons<'a> {
    layout: &'a PageLayout,
    promise: PromiseView,
}

/// Reads one section, or all in their order. A cursor comes with the section of its row.
fn list_sections(
    view: Option<PromiseListSection>,
    mut after: Option<(PromiseListSection, PromiseCursor)>,
    rows_max: u32,
    mut list: impl FnMut(PromiseListSection, Option<PromiseCursor>) -> store::Result<Vec<ListedPromise>>,
) -> store::Result<Vec<ListedPromise>> {
    let first = after.as_ref().map(|(section, _)| *section);
    let sections = PromiseListSection::ALL.iter().skip_while(|section| first.is_some_and(|first| first != **section));

    let mut rows = Vec::new();
    for section in sections.filter(|section| view.is_none_or(|view| view == **section)) {
        if rows.len() < to_length(rows_max) {
            rows.extend(list(*section, after.take().map(|(_, cursor)| cursor))?);
        }
    }
    rows.truncate(to_length(rows_max));
    Ok(rows)
}

/// One question at a time, so that the late promises are not pushed off the screen.
fn find_promise_to_judge(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Option<Promise>> {
    let Ok(Some(raiser)) = ctx.signed_in_resident_id() else { return Ok(None) };

    for promise in promise::list_fulfilled_for_resident_matters(tx, raiser)? {
        let is_unjudged = promise.state == PromiseState::Done && promise.on(ctx.today).allows(PromiseStep::Judge);
        if is_unjudged && super::verdict::find_speaker(tx, &promise, ctx)?.is_some() {
            return Ok(Some(promise));
        }
    }
    Ok(None)
}

pub(super) fn choose_tag_kind(promise: &Promise, today: Day) -> TagKind {
    match promise.state {
        _ if promise.is_late(today) => TagKind::Late,
        PromiseState::Open => TagKind::Open,
        PromiseState::Done | PromiseState::Confirmed => TagKind::Ended,
        PromiseState::GivenUp | PromiseState::Void => TagKind::Idle,
    }
}

fn build_title_cell(row: &ListedPromise, w: &Locale, today: Day) -> Cell {
    let words = w.format_title(&row.promise);
    let title = row.matter_title.clone().unwrap_or_else(|| words.clone());
    let progress = format_progress(&row.promise, w, |day| w.format_day(day, &today));
    let report = row.promise.note.as_deref().unwrap_or_default();
    let note = w.join_list(&[if title == words { "" } else { &words }, &progress, report]);

    let cell = Cell::new(w.format_title(&row.promise.to_whole_title())).shown_as(title);
    cell.with_note(note).linked(format!("/promises/{}", row.promise.id))
}

/// The query field `part` opens one section. In the view of all, `from` names the section in which a page goes on.
pub(super) async fn list_promises(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let view = PromiseListSection::parse(asked.value("part"));
    let after =
        view.or_else(|| PromiseListSection::parse(asked.value("from"))).zip(PromiseCursor::parse(asked.value("after")));
    let query = ListQuery::parse(&asked);
    let reader = ctx.clone();
    let today = ctx.today;
    let (ancestors, (found, to_judge)) = read_at_requested_place(&ctx, &asked, move |tx, _, ancestors| {
        let within = PlaceListScope::from_ancestors(ancestors);
        let w = reader.locale();
        let searched = |row: &ListedPromise| {
            format!("{} {}", row.matter_title.as_deref().unwrap_or_default(), w.format_title(&row.promise))
        };
        let found = query.load_uncounted(tx, after.clone(), &searched, |tx, after, rows_max| {
            list_sections(view, after, rows_max, |section, after| {
                rows::list_page(tx, within, section, today, after, rows_max)
            })
        })?;

        // These counts read an index alone, which the list's own statement cannot.
        let counts =
            PromiseListSection::ALL.iter().map(|section| Ok((*section, rows::count(tx, within, *section, today)?)));
        let counts = counts.collect::<Result<Vec<_>>>()?;
        let count_view = |view: Option<PromiseListSection>| {
            RowCount::of_bounded(
                counts.iter().filter(|(section, _)| view.is_none_or(|view| view == *section)).map(|(_, n)| n).sum(),
            )
        };
        let found = found.with_counts(count_view(view), VIEWS.map(count_view).into());
        Ok((found, if view.is_none() { find_promise_to_judge(tx, &reader)? } else { None }))
    })
    .await?;

    let w = ctx.locale();
    let layout = PageLayout::for_place(&ctx, &ancestors);
    let here = build_list_address("/promises", &ancestors).with_token("part", view);
    let mut list = List::new(&ctx, Head::new(w.t1("promises-of", "name", &layout.place)), &here, WORDS, found);
    list.set_token_views("part", &VIEWS);
    list.set_cursor(|here, last| {
        let section = view.is_none().then(|| PromiseListSection::of_promise(&last.promise, today));
        here.with_token("from", section).with("after", PromiseCursor::from_last_promise(&last.promise))
    });
    list.page.file_name = Some("promises".to_owned());
    list.page.add_places(&ancestors, move_to_place).await?;

    let asked = Vec::from_iter(
        to_judge.map(|promise| PromiseView::new(&promise, &ctx, &[]).with_verdict_form(&promise, &ctx, None)),
    );
    list.page.html_above = AskedPromise { layout: &layout, asked }.render()?;

    list.add_column(Column::title("column-matter").exported_as("list-what"), |row| build_title_cell(row, &w, today));
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.circle_name.clone());
    list.add_column(Column::fact("column-doer").exported_as("resolution-who-acts"), |row| {
        responsible_body_name(&row.promise, &w)
    });
    list.add_column(Column::fact("column-due").exported_as("list-due"), |row| row.promise.due);
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        let state = w.enum_label(row.promise.state);
        let shown = PromiseView::new(&row.promise, &ctx, &[]).days.unwrap_or_else(|| state.clone());
        let caveat = if row.promise.is_disputed() { w.t("caveat-disputed") } else { String::new() };
        Cell::new(w.join_list(&[&state, &caveat])).shown_as(shown).tagged(choose_tag_kind(&row.promise, today))
    });
    list.add_column(Column::exported("list-ended"), |row| row.promise.ended);
    list.add_column(Column::exported("fact-note"), |row| row.promise.note.clone());
    list.add_column(Column::exported("promise-remind"), |row| view::format_reminder_count(row.reminders, &w));
    list.add_buttons(|ListedPromise { promise, circle, reminders, .. }| {
        let promise = PromiseView::new(promise, &ctx, &[promise.place, *circle])
            .with_reminders(promise, &ctx, *circle, *reminders);
        PromiseButtons { layout: &layout, promise }.render()
    })?;
    list.respond(layout).await
}
