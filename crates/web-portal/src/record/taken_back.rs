//! A desk's list of what a restore took back.

use app::list_limits::truncate_to_page;
use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::ResidentId;
use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::record::taken_back::TakenBackSection;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::restore::taken_back::{self, TakenBackCursor, TakenBackRow, WithheldCount};
use uuid::Uuid;
use web::parts::public_again::{describe_public_parts, find_link};
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route};

const ROWS_PER_PAGE: u32 = 50;

pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/taken-back", Action::ReadWork, MenuEntry::Record, show_taken_back)]
}

struct RowView {
    name: String,
    href: Option<String>,
    text: String,
}

struct SectionView {
    heading: String,
    rows: Vec<RowView>,
}

#[derive(Template)]
#[template(path = "record/taken-back.html")]
struct TakenBackPage {
    layout: PageLayout,
    sections: Vec<SectionView>,
    checks_access: bool,
    first: Option<String>,
    next: Option<String>,
}

fn parse_cursor(text: &str) -> Option<TakenBackCursor> {
    let mut parts = text.split('~');

    Some(TakenBackCursor {
        rank: parts.next()?.parse().ok()?,
        noun_id: Uuid::try_parse(parts.next()?).ok()?,
        noun: EntityKind::parse(parts.next()?)?.as_str(),
    })
}

fn describe_loss(is_gone: bool, w: &Locale) -> String {
    w.t(if is_gone { "taken-back-gone" } else { "taken-back-older" })
}

fn load_row_view(tx: &mut Tx<'_>, row: &TakenBackRow, w: &Locale, today: Day) -> Result<RowView> {
    let place = tx.get(row.place)?;

    // A death or a move is a new row of the roll. That row is gone, but the person is there to be looked at.
    if row.section == TakenBackSection::Roll && tx.find(ResidentId::from(row.noun_id))?.is_some() {
        return Ok(RowView {
            name: w.t("taken-back-person"),
            href: Some(format!("/roll/person/{}", row.noun_id)),
            text: w.join_list(&[&place.name, &w.t("taken-back-person-text")]),
        });
    }

    let (title, href) = find_link(tx, row, &place, w)?.map(|link| (link.title, link.href)).unzip();
    let title = title.unwrap_or_default();
    let amount = row.amount.map(|amount| w.format_money(&amount)).unwrap_or_default();
    let day = row.changed_on.map(|day| w.format_day(&day, &today)).unwrap_or_default();

    // It became public only after the backup, so its number opens nothing now.
    let has_lost_number = !row.is_gone && row.number.is_some() && href.is_none();
    let loss = if row.section == TakenBackSection::PublicAgain {
        describe_public_parts(tx, row, w)?.unwrap_or_else(|| w.t("public-again-mended"))
    } else if has_lost_number {
        w.t("taken-back-unpublished")
    } else {
        describe_loss(row.is_gone, w)
    };

    Ok(RowView {
        name: w.join_list(&[&w.enum_label(row.noun), &title, row.number.as_deref().unwrap_or_default(), &amount]),
        href,
        text: w.join_list(&[&place.name, &day, &loss]),
    })
}

fn build_count_view(counted: &WithheldCount, w: &Locale) -> RowView {
    RowView {
        name: w.t2("taken-back-count", "kind", w.enum_label(counted.noun), "n", counted.count.to_string()),
        href: None,
        text: describe_loss(counted.is_gone, w),
    }
}

/// Returns the sections of one page, and where the next page begins. The counts stand on the last page.
fn load_sections(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    after: &TakenBackCursor,
) -> Result<(Vec<SectionView>, Option<TakenBackCursor>)> {
    let w = ctx.locale();
    let desks = ctx.principal().standings;

    let mut rows = Vec::new();
    for desk in &desks {
        rows.extend(taken_back::list_shown(tx, desk, after, ROWS_PER_PAGE + 1)?);
    }
    rows.sort_by_key(TakenBackRow::to_cursor);
    rows.dedup_by_key(|row| row.to_cursor());
    let has_more = truncate_to_page(&mut rows, ROWS_PER_PAGE);

    let mut sections = Vec::new();
    for section in TakenBackSection::ALL {
        let mut views = Vec::new();
        for row in rows.iter().filter(|row| row.section == section) {
            views.push(load_row_view(tx, row, &w, ctx.today)?);
        }
        for desk in desks.iter().filter(|_| section == TakenBackSection::Withheld && !has_more) {
            views.extend(taken_back::count_withheld(tx, desk)?.iter().map(|counted| build_count_view(counted, &w)));
        }

        let heading = w.t(match section {
            TakenBackSection::PublicAgain => "public-again-title",
            TakenBackSection::Money => "taken-back-money",
            TakenBackSection::Public => "taken-back-public",
            TakenBackSection::Roll => "taken-back-roll",
            TakenBackSection::Withheld => "taken-back-withheld",
        });
        sections.extend((!views.is_empty()).then_some(SectionView { heading, rows: views }));
    }

    Ok((sections, rows.last().filter(|_| has_more).map(TakenBackRow::to_cursor)))
}

async fn show_taken_back(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let after = parse_cursor(asked.value("after"));
    let first = after.is_some().then(|| "/taken-back".to_owned());
    let after = after.unwrap_or_default();

    let own = ctx.clone();
    let (sections, next) = ctx.read_transaction(move |tx| load_sections(tx, &own, &after)).await?;
    let places: Vec<_> = ctx.principal().standings.iter().map(|post| post.place).collect();

    Page(TakenBackPage {
        layout: PageLayout::new(&ctx),
        sections,
        checks_access: ctx.is_allowed(Action::ConfirmDeparture, &places),
        first,
        next: next.map(|last| format!("/taken-back?after={}~{}~{}", last.rank, last.noun_id, last.noun)),
    })
    .render_ok()
}
