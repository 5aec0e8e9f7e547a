//! The work list page and its export. Red marks the current user's own items, amber the committee's.

use super::row::WorkRowView;
use app::lifecycle::work::format_capped_count;
use app::list_limits::truncate_to_page;
use app::{Error, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::lifecycle::work::PendingTaskKind;
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::{Action, StaffRole, roles_permitted_for_action};
use civic::text;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use store::lifecycle::work::{
    self, StaffMemberWithRole, TaskListCursor, TaskListQuery, TaskListRow, TaskListSortOrder, TaskListTab,
    TaskListTabCounts,
};
use store::people::place;
use uuid::Uuid;
use web::parts::place::parse_place_code_param;
use web::{ExportFormat, FormState, MenuSection, Page, PageLayout, RequestContext, export_list, query_row_limit};

const TASKS_PER_PAGE: u32 = 20;
/// Without any of these, `/work` shows the desk.
const LIST_PARAMS: [&str; 8] = ["section", "tab", "sort", "at", "kind", "q", "who", "after"];
const SEARCH_CHARS_MAX: usize = 40;
/// Maximum number of places offered in the filter.
const FILTER_PLACES_MAX: u32 = 200;
const PROMISED_KINDS: [PendingTaskKind; 3] =
    [PendingTaskKind::PromiseKeep, PendingTaskKind::DoorstepDo, PendingTaskKind::ProjectFinish];

/// The parsed query string of the work list.
#[derive(Clone)]
struct WorkListParams {
    at: Option<PlaceCode>,
    kind: Option<PendingTaskKind>,
    section: Option<MenuSection>,
    /// Search text for the title or the number.
    said: String,
    only_mine: bool,
    /// Only the work that a yes stands for. No query asks for this.
    only_promised: bool,
    tab: TaskListTab,
    sort: TaskListSortOrder,
    after: Option<TaskListCursor>,
}

impl WorkListParams {
    fn from_query(asked: &FormState) -> Result<Self> {
        let at = parse_place_code_param(asked)?;
        Ok(Self {
            at,
            kind: PendingTaskKind::parse(asked.value("kind")),
            section: MenuSection::parse(asked.value("section")),
            // Invalid search text matches everything, like an empty field.
            said: text::parse_optional_line(asked.value("q"), SEARCH_CHARS_MAX).ok().flatten().unwrap_or_default(),
            only_mine: asked.has_value("who", "me"),
            only_promised: false,
            tab: TaskListTab::parse(asked.value("tab")).unwrap_or(TaskListTab::Soon),
            sort: TaskListSortOrder::parse(asked.value("sort")).unwrap_or(TaskListSortOrder::Due),
            after: parse_cursor(asked.value("after")).or_else(|| {
                asked.has_value("who", "others").then(|| TaskListCursor { others: true, ..TaskListCursor::default() })
            }),
        })
    }

    /// URL of the first page of this list with the given tab, order and place.
    fn href(&self, page: &str, tab: TaskListTab, sort: TaskListSortOrder, at: &str) -> String {
        let kind = self.kind.map(StrEnum::as_str).unwrap_or_default();
        let said: String = form_urlencoded::byte_serialize(self.said.as_bytes()).collect();
        let said = if said.is_empty() { said } else { format!("&q={said}") };
        let who = if self.only_mine { "&who=me" } else { "" };
        let section = self.section.map(|section| format!("&section={}", section.as_str())).unwrap_or_default();
        format!("{page}?tab={}&sort={}&at={at}&kind={kind}{said}{who}{section}", tab.as_str(), sort.as_str())
    }
}

/// Encodes a pagination cursor for a URL.
fn encode_cursor(key: &TaskListCursor) -> String {
    format!("{}~{}~{}~{}{}", key.group, key.due, key.kind, key.id, if key.others { "~others" } else { "" })
}

fn parse_cursor(text: &str) -> Option<TaskListCursor> {
    let others = text.strip_suffix("~others");
    let mut parts = others.unwrap_or(text).split('~');
    let (group, due, kind, id) = (parts.next()?, parts.next()?, parts.next()?, parts.next()?);
    // A group is a place or a kind of work. Reject overlong text and control characters before they reach the
    // database.
    let plain = group.chars().count() <= 200 && !group.chars().any(char::is_control);
    let known = plain && (Day::parse(due).is_some() || due == "9999-12-31");
    (parts.next().is_none() && known && PendingTaskKind::parse(kind).is_some()).then_some(())?;
    Some(TaskListCursor {
        others: others.is_some(),
        group: group.to_owned(),
        due: due.to_owned(),
        kind: kind.to_owned(),
        id: Uuid::try_parse(id).ok()?,
    })
}

pub(super) struct WorkListData {
    /// The list's place and its ancestors.
    pub(super) ancestors: Vec<Place>,
    /// The place of the current user's appointment; the filter offers it and its children.
    top: Place,
    places: Vec<Place>,
    counts: TaskListTabCounts,
    pub(super) holders: Vec<StaffMemberWithRole>,
    pub(super) lines: Vec<TaskListRow>,
    /// In a joined list: the place of each further post, with its ancestors.
    pub(super) other_posts: Vec<Vec<Place>>,
}

/// The places of the current user's appointments that allow reading a work list, oldest appointment first.
fn list_work_list_places(ctx: &RequestContext) -> Vec<PlaceId> {
    let may = roles_permitted_for_action(Action::ReadWork);
    let signed = ctx.signed.as_deref();
    signed.map(|s| s.standings.iter().filter(|s| may.contains(&s.role)).map(|s| s.place).collect()).unwrap_or_default()
}

/// Loads a work list with a fixed number of SQL statements.
async fn load_work_list(
    ctx: &RequestContext,
    wanted: &WorkListParams,
    rows_max: u32,
    with_filters: bool,
) -> Result<WorkListData> {
    // Reject users without a staff role before reading anything.
    ctx.authorise_at_any_place()?;
    let own = list_work_list_places(ctx);
    let (today, asked) = (ctx.today, wanted.clone());
    let reader = ctx.clone();
    let (ancestors, loaded) = ctx
        .read_transaction(move |tx| {
            let chosen = match asked.at {
                Some(code) => place::get_by_code(tx, code, today)?.id,
                None => *own.first().ok_or(Error::Forbidden)?,
            };
            let ancestors = place::ancestors(tx, chosen)?;
            // The filter starts at the user's own place, or at the chosen place if that is outside it.
            let top = ancestors
                .iter()
                .find(|p| own.contains(&p.id))
                .or(ancestors.first())
                .cloned()
                .ok_or(store::Error::Missing)?;
            let places =
                if with_filters { place::list_children(tx, top.id, today, "", FILTER_PLACES_MAX)? } else { Vec::new() };
            let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
            let standings = reader.principal().standings;
            let holds = |role: &StaffRole| standings.iter().any(|one| one.role == *role && path.contains(&one.place));
            let asked = TaskListQuery {
                place: ancestors.first().cloned().ok_or(store::Error::Missing)?,
                reader: reader.account().ok(),
                posts: StaffRole::ALL.iter().copied().filter(holds).collect(),
                only_mine: asked.only_mine,
                today,
                kinds: match asked.kind {
                    Some(kind) => vec![kind],
                    None if asked.only_promised => PROMISED_KINDS.to_vec(),
                    None => super::sections::list_kinds(asked.section),
                },
                said: asked.said.clone(),
                tab: asked.tab,
                sort: asked.sort,
                after: asked.after.clone(),
                rows_max,
            };
            let counts = if with_filters { work::count_by_tab(tx, &asked)? } else { TaskListTabCounts::default() };
            let lines = work::list(tx, &asked)?;
            let second = lines.iter().any(|line| line.wait.barred.is_some());
            let holders = if second { work::list_staff_with_roles(tx, chosen, today)? } else { Vec::new() };
            Ok((path, WorkListData { ancestors, top, places, counts, holders, lines, other_posts: Vec::new() }))
        })
        .await?;
    ctx.authorise(&ancestors, civic::people::standing::Visibility::Public)?;
    Ok(loaded)
}

/// Loads one list for each place at which the user holds a post, and joins them. The oldest post gives the page its place.
async fn load_lists_of_all_posts(ctx: &RequestContext, wanted: &WorkListParams, rows_max: u32) -> Result<WorkListData> {
    let mut joined = load_work_list(ctx, wanted, rows_max, false).await?;
    let mut seen: BTreeSet<_> = joined.lines.iter().map(|line| (line.wait.id, line.wait.kind)).collect();

    let others: BTreeSet<PlaceId> = list_work_list_places(ctx).into_iter().filter(|id| *id != joined.top.id).collect();
    for id in others {
        let place = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
        if place.valid_until.is_some_and(|until| until < ctx.today) {
            continue;
        }

        let other =
            load_work_list(ctx, &WorkListParams { at: Some(place.code), ..wanted.clone() }, rows_max, false).await?;
        joined.lines.extend(other.lines.into_iter().filter(|line| seen.insert((line.wait.id, line.wait.kind))));
        joined.holders.extend(other.holders);
        joined.other_posts.push(other.ancestors);
    }
    Ok(joined)
}

/// Loads the user's own tasks, without those that are due in the far future.
pub(super) async fn load_own_tasks(ctx: &RequestContext, rows_max: u32) -> Result<WorkListData> {
    let wanted = WorkListParams { only_mine: true, ..WorkListParams::from_query(&FormState::default())? };
    load_lists_of_all_posts(ctx, &wanted, rows_max).await
}

/// Loads the user's open promises, however far their day lies ahead.
pub(super) async fn load_own_promises(ctx: &RequestContext, rows_max: u32) -> Result<WorkListData> {
    let query = FormState::default().with_value("tab", "all");
    load_lists_of_all_posts(
        ctx,
        &WorkListParams { only_mine: true, only_promised: true, ..WorkListParams::from_query(&query)? },
        rows_max,
    )
    .await
}

struct TabView {
    href: String,
    text: String,
    n: String,
    here: bool,
}

/// A sortable column header.
struct SortHeaderView {
    href: String,
    text: String,
    here: bool,
}

#[derive(Template)]
#[template(path = "lifecycle/work/work.html")]
struct WorkPage {
    layout: PageLayout,
    /// HTML of the list of unresolved danger reports.
    dangers: String,
    caption: String,
    moment: String,
    tabs: Vec<TabView>,
    tab: String,
    sort: String,
    places: Vec<(String, String, bool)>,
    /// The kind of task that a link from the desk chose, with its label.
    kind: Option<(&'static str, String)>,
    said: String,
    sections: [(&'static str, String, bool); 6],
    heads: [SortHeaderView; 3],
    /// The link that turns "only mine" on or off.
    mine: TabView,
    /// Whether any of the filters in the collapsible section is set.
    filtered: bool,
    /// The current user's own rows and those of others, each with a heading.
    parts: Vec<(String, Vec<WorkRowView>)>,
    first: Option<String>,
    next: Option<String>,
    file: String,
    none: String,
}

pub(super) async fn show_work_list(ctx: RequestContext, asked: FormState) -> Result<Response> {
    if let Some(own) = web_people::organisation::work::redirect_organisation_account(&ctx).await? {
        return Ok(own);
    }
    if !asked.pairs().iter().any(|(name, _)| LIST_PARAMS.contains(&name.as_str())) {
        return super::desk::show_desk(&ctx, &asked).await;
    }
    // The whole list names bills, gifts and people.
    ctx.require_password()?;

    let wanted = WorkListParams::from_query(&asked)?;
    let mut loaded = load_work_list(&ctx, &wanted, TASKS_PER_PAGE + 1, true).await?;
    let w = ctx.locale();
    let code = loaded.ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    let more = truncate_to_page(&mut loaded.lines, TASKS_PER_PAGE);
    let here = wanted.href("/work", wanted.tab, wanted.sort, &code);
    let TaskListTabCounts { over, today, soon, all, mine } = loaded.counts;
    let counted =
        [(TaskListTab::Over, over), (TaskListTab::Today, today), (TaskListTab::Soon, soon), (TaskListTab::All, all)];
    // The caption gives the tab's total, not the number of rows on this page.
    let n = counted.iter().find(|(tab, _)| *tab == wanted.tab).map_or(0, |(_, n)| *n);
    let tabs = counted
        .map(|(tab, n)| TabView {
            href: wanted.href("/work", tab, wanted.sort, &code),
            text: w.enum_label(tab),
            n: format_capped_count(n),
            here: tab == wanted.tab,
        })
        .into();
    let head = |sort: TaskListSortOrder| SortHeaderView {
        href: wanted.href("/work", wanted.tab, sort, &code),
        text: w.enum_label(sort),
        here: sort == wanted.sort,
    };
    let (hour, minute) = ctx.zone.hour_minute(ctx.now);
    super::row::log_quoted_needs(&ctx, loaded.lines.iter());
    let parts = [(false, "work-part-mine"), (true, "work-part-others")].map(|(others, heading)| {
        let lines = loaded.lines.iter().filter(|line| line.key.others == others);
        (w.t(heading), lines.map(|line| WorkRowView::new(line, &loaded.holders, &ctx)).collect::<Vec<_>>())
    });
    let toggled = WorkListParams { only_mine: !wanted.only_mine, ..wanted.clone() };
    let page = WorkPage {
        dangers: web::parts::danger::list::render_danger_banner(&ctx, &loaded.ancestors).await?,
        caption: w.t2("work-caption", "tab", w.enum_label(wanted.tab), "n", format_capped_count(n)),
        moment: w.t3(
            "work-moment",
            "day",
            w.format_day(&ctx.today, &ctx.today),
            "weekday",
            w.weekday(&ctx.today),
            "time",
            format!("{hour}:{minute:02}"),
        ),
        tabs,
        tab: wanted.tab.as_str().to_owned(),
        sort: wanted.sort.as_str().to_owned(),
        places: std::iter::once(&loaded.top)
            .chain(&loaded.places)
            .enumerate()
            .map(|(at, p)| {
                let name = if at == 0 { w.t1("work-all-of", "name", &p.name) } else { p.name.clone() };
                (p.code.to_string(), name, p.code.to_string() == code)
            })
            .collect(),
        kind: wanted.kind.map(|kind| (kind.as_str(), w.enum_label(kind))),
        said: wanted.said.clone(),
        sections: super::sections::SECTIONS
            .map(|(one, _)| (one.as_str(), w.enum_label(one), wanted.section == Some(one))),
        heads: [head(TaskListSortOrder::Due), head(TaskListSortOrder::Place), head(TaskListSortOrder::Kind)],
        first: wanted.after.is_some().then(|| here.clone()),
        next: loaded.lines.last().filter(|_| more).map(|last| {
            let key: String = form_urlencoded::byte_serialize(encode_cursor(&last.key).as_bytes()).collect();
            format!("{here}&after={key}")
        }),
        mine: TabView {
            href: toggled.href("/work", wanted.tab, wanted.sort, &code),
            text: w.t(if wanted.only_mine { "work-everybody" } else { "work-only-mine" }),
            n: format_capped_count(mine),
            here: wanted.only_mine,
        },
        filtered: wanted.section.is_some()
            || wanted.kind.is_some()
            || !wanted.said.is_empty()
            || loaded.top.code.to_string() != code,
        parts: parts.into_iter().filter(|(_, lines)| !lines.is_empty()).collect(),
        file: wanted.href("/work.csv", wanted.tab, wanted.sort, &code),
        none: w.t(if wanted.tab == TaskListTab::All { "work-none" } else { "work-none-tab" }),
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_compact_table_style(),
    };
    Page(page).render_ok()
}

/// Exports all pages of the list as one spreadsheet file.
pub(super) async fn download_work_list(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let wanted = WorkListParams { after: None, ..WorkListParams::from_query(&asked)? };
    let file = ExportFormat::from_query(&asked).unwrap_or(ExportFormat::Csv);
    let loaded = load_work_list(&ctx, &wanted, query_row_limit(Some(file), 0), false).await?;
    let w = ctx.locale();
    let head = [
        "work-col-due",
        "work-col-left",
        "work-col-title",
        "work-col-number",
        "work-col-place",
        "work-col-what",
        "heading-work-col-who",
        "work-col-since",
    ];
    let rows = loaded.lines.iter().map(|line| {
        // An exported file leaves the office, so it contains no staff names and no resident's original text.
        let view = WorkRowView::new(line, &[], &ctx);
        let title = app::pending_task::format_task_subject_title(&line.wait, &w);
        cells![line.wait.due, view.due, title, view.number, view.place, view.what, view.who, line.wait.since]
    });
    export_list(&w, file, "work", head, rows).await
}
