//! Deeds as the figures, parts and lists of a board. A figure and its list read the same rows.

use super::result::load_cards;
use crate::pattern::{
    Card, Figure, Gallery, GallerySize, Leaflet, LeafletFace, Link, Part, PartWidth, WholeList, WholeListPage,
};
use crate::{PageLayout, RequestContext};
use app::people::deed::{format_href, format_title};
use app::{Locale, Result};
use civic::id::MatterId;
use civic::people::deed::{Deed, DeedKind, count_records, group_by_record};
use civic::people::practice_base::PracticeBaseState;
use civic::time::Day;
use civic::token::StrEnum;
use store::people::practice_base::ListedPracticeBase;

pub const RESULTS_SHOWN: usize = 3;

/// A figure of the board at `board`, which opens its list `list`.
pub fn build_figure(board: &str, list: &str, label: String, count: usize, unit: String) -> Figure {
    Figure {
        label,
        value: count.to_string(),
        unit,
        href: Some(WholeList::format_href(board, list)),
        listed: i64::try_from(count).ok(),
        note: None,
    }
}

pub fn build_deed_figure(board: &str, deeds: &[Deed], kind: DeedKind, w: &Locale) -> Figure {
    let unit = match kind {
        DeedKind::Talk => "board-unit-talks",
        DeedKind::Result | DeedKind::Failure | DeedKind::Promise => "board-unit-matters",
        _ => "board-unit-times",
    };

    build_figure(board, kind.as_str(), w.enum_label(kind), count_records(deeds, kind), w.t(unit))
}

/// Leads from a part to its whole list of `count` rows.
pub fn link_whole_list(part: Part, board: &str, list: &str, count: usize, w: &Locale) -> Part {
    let link = Link::new(WholeList::format_href(board, list), w.t1("board-all-of", "n", count));
    part.with_counted_link(link, i64::try_from(count).unwrap_or(i64::MAX))
}

/// One row for each record, of one kind or of all.
pub fn build_leaflets(deeds: &[Deed], kind: Option<DeedKind>, w: &Locale, today: Day) -> Vec<Leaflet> {
    let build = |parts: &[Deed]| {
        let deed = parts.first().filter(|deed| kind.is_none_or(|kind| kind == deed.kind))?;
        let year =
            if deed.day.year() == today.year() { String::new() } else { w.format_month_range(&deed.day, &deed.day) };
        let doers: Vec<_> = parts.iter().map(|part| part.doer_name.as_str()).collect();

        let leaflet = Leaflet::new(format_href(deed), format_title(deed, w), LeafletFace::for_day(deed.day, w));
        Some(
            leaflet
                .with_line([w.enum_label(deed.kind), deed.place_name.clone(), year])
                .with_line([w.join_names(&doers)]),
        )
    };

    group_by_record(deeds).filter_map(build).collect()
}

pub fn build_base_leaflet(listed: &ListedPracticeBase, host_name: Option<&str>, w: &Locale) -> Leaflet {
    let base = &listed.base;
    let stamp = LeafletFace::Stamp(w.t(&format!("base-stamp-{}", base.theme.as_str())));
    let host = host_name.map(|name| w.t1("base-hosted-by", "name", name)).unwrap_or_default();
    let state = if base.state == PracticeBaseState::Running { String::new() } else { w.enum_label(base.state) };

    Leaflet::new(format!("/bases/{}", base.id), base.name.clone(), stamp)
        .with_line([super::result::shorten_line(&base.services)])
        .with_line([listed.place_name.clone(), host, state])
}

/// The matters that ended in one way, the last first.
pub fn list_ended_matters(deeds: &[Deed], kind: DeedKind) -> Vec<MatterId> {
    group_by_record(deeds)
        .filter_map(<[Deed]>::first)
        .filter(|deed| deed.kind == kind)
        .map(|deed| deed.id.into())
        .collect()
}

pub async fn load_result_cards(ctx: &RequestContext, matters: Vec<MatterId>) -> Result<Vec<Card>> {
    let w = ctx.locale();
    let today = ctx.today;

    ctx.read_transaction(move |tx| {
        let results = store::lifecycle::result::load_by_ids(tx, &matters)?;
        load_cards(tx, &results, &w, today)
    })
    .await
}

/// The latest results. Where everything failed, the failures stand in their place.
pub fn choose_shown_results(done: &[MatterId], failed: &[MatterId]) -> Vec<MatterId> {
    let shown = if done.is_empty() { failed } else { done };
    shown.iter().copied().take(RESULTS_SHOWN).collect()
}

/// `cards` are those of `choose_shown_results`.
pub fn build_results_part(
    board: &str,
    cards: Vec<Card>,
    done: usize,
    failed: usize,
    w: &Locale,
) -> Result<Option<Part>> {
    if cards.is_empty() {
        return Ok(None);
    }

    let gallery = Gallery::new(cards, GallerySize::Large, w);
    let part = if done == 0 {
        link_whole_list(
            Part::new("results", w.enum_label(DeedKind::Failure), &gallery)?,
            board,
            DeedKind::Failure.as_str(),
            failed,
            w,
        )
    } else {
        let mut part = Part::new("results", w.t("board-achieved"), &gallery)?;
        if failed > 0 {
            let link = Link::new(
                WholeList::format_href(board, DeedKind::Failure.as_str()),
                w.t1("board-results-failed", "n", failed),
            );
            part = part.with_counted_note(link, i64::try_from(failed).unwrap_or(i64::MAX));
        }
        link_whole_list(part, board, DeedKind::Result.as_str(), done, w)
    };

    Ok(Some(part.with_jump(w.t("board-jump-results")).with_width(PartWidth::Results)))
}

pub async fn build_results_page(
    ctx: &RequestContext,
    layout: PageLayout,
    list: WholeList,
    matters: &[MatterId],
) -> Result<WholeListPage> {
    let cards = load_result_cards(ctx, list.take_page(matters.iter().copied())).await?;
    list.into_page(layout, &Gallery::new(cards, GallerySize::Large, &ctx.locale()), matters.len())
}
