//! The page of a panel, its published files, and the page on which a browser checks the draw.

use super::{PanelData, find_current_resident, load_authorised_panel};
use app::decide::panel::describe_panel_state;
use app::decide::panel::lottery::{CandidateLists, PUBLISHED_FILE_NAMES, parse_home_areas};
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::panel::{CANDIDATE_LISTS_PER_LOTTERY, PanelMemberReplacement, PanelStep};
use civic::people::place::format_full_place_name;
use civic::people::standing::Action;
use civic::steps::Steps;
use count::sortition::certificate::Pressing;
use pdf::document::{ColumnLayout, DocumentPart, PrintableDocument};
use store::decide::panel;
use web::parts::place::format_letterhead;
use web::{FormState, Page, PageLayout, RequestContext, download_response, recount_script_path, render_pdf, wants_pdf};

/// Maximum number of ranges of list numbers shown on the page. The rest are in the file.
const LIST_NUMBER_RANGES_SHOWN_MAX: usize = 20;

/// Maximum number of quotas named to explain a volunteer's chance.
const QUOTA_REASONS_SHOWN_MAX: usize = 3;

/// The current user's own status in the panel.
struct VolunteerStatusView {
    said: String,
    tickets: Option<String>,
    /// Sentences that explain which quotas determine the user's chance of being drawn.
    why: Vec<String>,
    join: bool,
    leave: bool,
}

#[derive(Template)]
#[template(path = "decide/panel/panel.html")]
struct PanelPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    place: String,
    title: String,
    task: String,
    said: String,
    facts: Vec<(String, String)>,
    here: String,
    own: Option<VolunteerStatusView>,
    /// The members drawn, as (number, home area).
    drawn: Vec<(i64, String)>,
    /// Sentences on who dropped out and who replaced them.
    changes: Vec<String>,
    booked: bool,
    relaxed: bool,
    digest: Option<String>,
    keep: Option<String>,
    done: Option<String>,
    delegates: Vec<(String, String)>,
    keeps_talk: bool,
}

/// Groups consecutive numbers into (first, last) ranges.
fn group_into_ranges(all: &[usize]) -> impl Iterator<Item = (usize, usize)> {
    all.chunk_by(|one, next| one + 1 == *next).filter_map(|run| Some((*run.first()?, *run.last()?)))
}

/// Formats a single list number, or "from .. to ..".
fn format_range((first, last): (usize, usize), w: &Locale) -> String {
    let [from, to] = [first, last].map(|number| format!("{number:03}"));
    if first == last { from } else { w.t2("panel-tickets-run", "from", from, "to", to) }
}

/// Explains a volunteer's chance, with one sentence for each binding quota.
fn explain_selection_chance(book: &CandidateLists, (number, lives): (i64, &str), w: &Locale) -> Vec<String> {
    let one = |one: &Pressing| {
        let key = match (one.end == "most", one.feature == lives) {
            (true, true) => "panel-why-most",
            (true, false) => "panel-why-most-elsewhere",
            (false, true) => "panel-why-fewest",
            (false, false) => "panel-why-fewest-elsewhere",
        };
        w.t3(key, "place", &one.feature, "people", one.people, "n", one.seats)
    };
    book.quotas_affecting_volunteer(number).into_iter().take(QUOTA_REASONS_SHOWN_MAX).map(one).collect()
}

async fn load_published_files(ctx: &RequestContext, loaded: &PanelData) -> Result<Option<[String; 3]>> {
    if loaded.panel.booked.is_none() {
        return Ok(None);
    }
    let id = loaded.panel.id;
    ctx.read_transaction(move |tx| Ok(panel::find_published_files(tx, id)?)).await
}

pub(super) async fn show_panel(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_panel(&ctx, &id).await?;
    let (w, today, path) = (ctx.locale(), ctx.today, loaded.place_path());
    let (one, who) = (&loaded.panel, find_current_resident(&ctx));
    let id = one.id;
    let (joined, people) = ctx
        .read_transaction(move |tx| {
            let joined = who.map(|who| panel::find_volunteer(tx, id, who)).transpose()?.flatten();
            Ok((joined, panel::count_volunteers(tx, id)?))
        })
        .await?;
    let files = load_published_files(&ctx, &loaded).await?;
    let book = files.as_ref().map(|[_, _, book]| CandidateLists::parse(book)).transpose()?;
    let open = one.on(today).allows(PanelStep::Volunteer);
    let may = open && ctx.should_show_button(Action::JoinPanel, &path);
    let number = joined.as_ref().and_then(|one| one.number);
    let tickets = book.as_ref().zip(number).map(|(book, number)| {
        let all = book.lists_containing_volunteer(number);
        if u32::try_from(all.len()) == Ok(CANDIDATE_LISTS_PER_LOTTERY) {
            return w.t("panel-tickets-all");
        }
        let mut runs = group_into_ranges(&all);
        let some: Vec<String> =
            runs.by_ref().take(LIST_NUMBER_RANGES_SHOWN_MAX).map(|run| format_range(run, &w)).collect();
        let some: Vec<&str> = some.iter().map(String::as_str).collect();
        let more = if runs.next().is_some() { w.t("panel-tickets-more") } else { String::new() };
        w.t3(
            "panel-tickets",
            "n",
            all.len(),
            "all",
            i64::from(CANDIDATE_LISTS_PER_LOTTERY),
            "list",
            format!("{}{more}", w.join_list(&some)),
        )
    });
    let seated = match (one.drawn, &book) {
        (Some((ticket, _)), Some(book)) => one.current_members(&book.volunteer_numbers_on_list(ticket)),
        _ => Vec::new(),
    };
    let homes = files.as_ref().map(|[_, respondents, _]| parse_home_areas(respondents)).unwrap_or_default();
    let lives = |number: i64| homes.get(&number).map_or("", String::as_str);
    let own = match (&joined, may) {
        (Some(_), _) => {
            let has_seat = number.is_some_and(|number| seated.contains(&number));
            let key = match (has_seat, one.drawn) {
                (true, _) => "panel-number-drawn",
                (false, Some(_)) => "panel-number-not-drawn",
                (false, None) => "panel-number-is",
            };
            Some(VolunteerStatusView {
                said: number.map_or_else(|| w.t("panel-joined"), |number| w.t1(key, "n", number)),
                tickets,
                why: number
                    .zip(book.as_ref())
                    .map(|(number, book)| explain_selection_chance(book, (number, lives(number)), &w))
                    .unwrap_or_default(),
                join: false,
                leave: open || has_seat,
            })
        }
        (None, true) => Some(VolunteerStatusView {
            said: w.t("panel-ask"),
            tickets: None,
            why: Vec::new(),
            join: true,
            leave: false,
        }),
        (None, false) => None,
    };
    let drawn = seated.into_iter().map(|number| (number, lives(number).to_owned())).collect();
    let change = |one: &PanelMemberReplacement| match one.comes {
        Some(comes) => w.t3("panel-changed", "day", w.format_day(&one.on, &today), "gone", one.gone, "comes", comes),
        None => w.t2("panel-changed-nobody", "day", w.format_day(&one.on, &today), "gone", one.gone),
    };
    let people = one.booked.as_ref().map_or(people, |booked| booked.people);
    let facts = vec![
        (w.t("panel-seats"), w.t1("units-person", "n", i64::from(one.seats))),
        (w.t("panel-people"), web::small_counts::format_people_count(people, &w)),
        (w.t("panel-until"), w.format_day(&one.until, &today)),
        (w.t("panel-draw"), w.t2("panel-draw-is", "day", w.format_day(&one.draw_on, &today), "how", &one.draw_by)),
    ];
    let done = [("join", "panel-done-join"), ("leave", "panel-done-leave")];
    let page = PanelPage {
        delegates: super::advice::load_delegates(&ctx, one).await?,
        keeps_talk: one.on(today).allows(PanelStep::Sit) && super::advice::may_record_advice(&ctx, &loaded).await?,
        form: FormState::empty(&ctx.app),
        number: loaded.about.number(),
        place: format_full_place_name(&loaded.about.ancestors),
        title: one.title.clone(),
        task: one.task.clone(),
        said: describe_panel_state(one, &w, today),
        facts,
        here: loaded.href(),
        own,
        drawn,
        changes: one.changes.iter().map(change).collect(),
        booked: one.booked.is_some(),
        relaxed: one.booked.as_ref().is_some_and(|booked| booked.relaxed),
        digest: one.booked.as_ref().map(|booked| booked.book.clone()),
        keep: ctx.is_allowed(Action::KeepPanel, &path).then(|| format!("{}/keep", loaded.href())),
        done: done.into_iter().find(|(word, _)| asked.has_value("done", word)).map(|(_, key)| w.t(key)),
        layout: PageLayout::for_place(&ctx, &loaded.about.ancestors).with_matter(&loaded.about.matter),
    };
    Page(page).render_ok()
}

async fn serve_published_file(
    ctx: RequestContext,
    id: String,
    at: usize,
    media_type: &'static str,
) -> Result<Response> {
    let (loaded, _) = load_authorised_panel(&ctx, &id).await?;
    let mut files = load_published_files(&ctx, &loaded).await?.ok_or(Error::NotFound)?;
    let (name, text) = PUBLISHED_FILE_NAMES.get(at).zip(files.get_mut(at)).ok_or(Error::NotFound)?;
    Ok(download_response(name, media_type, std::mem::take(text).into_bytes()))
}

/// Serves the seat quota of each area.
pub(super) async fn download_quotas(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    serve_published_file(ctx, id, 0, "text/csv; charset=utf-8").await
}

/// Serves the volunteers, identified only by number.
pub(super) async fn download_volunteers(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    serve_published_file(ctx, id, 1, "text/csv; charset=utf-8").await
}

/// Serves the numbered candidate lists.
pub(super) async fn download_candidate_lists(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    serve_published_file(ctx, id, 2, "application/json").await
}

#[derive(Template)]
#[template(path = "decide/panel/recount.html")]
struct VerifyDrawPage {
    layout: PageLayout,
    title: String,
    here: String,
    book: String,
    number: String,
    script: Option<String>,
}

/// Shows the candidate lists with a script that computes which volunteers a drawn number selects. The saved page works
/// offline.
pub(super) async fn show_verify_draw_page(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_panel(&ctx, &id).await?;
    let [_, _, book] = load_published_files(&ctx, &loaded).await?.ok_or(Error::NotFound)?;
    let page = VerifyDrawPage {
        title: loaded.panel.title.clone(),
        here: loaded.href(),
        book,
        number: loaded.panel.drawn.map(|(ticket, _)| format!("{ticket:03}")).unwrap_or_default(),
        script: recount_script_path(),
        layout: PageLayout::for_place(&ctx, &loaded.about.ancestors).with_matter(&loaded.about.matter),
    };
    Page(page).render_ok()
}

const CANDIDATE_LISTS_PER_ROW: usize = 2;

#[derive(Template)]
#[template(path = "decide/panel/print.html")]
struct CandidateListsPrintPage {
    layout: PageLayout,
    back: String,
    organ: String,
    title: String,
    draw: String,
    digest: String,
    /// Each list's number, and the volunteers' numbers on it.
    lists: Vec<(String, String)>,
}

impl CandidateListsPrintPage {
    fn to_pdf_sheet(&self) -> PrintableDocument {
        let t = |key: &str| self.layout.t(key);
        let rows = self.lists.chunks(CANDIDATE_LISTS_PER_ROW).map(|some| {
            let mut row: Vec<String> = some.iter().flat_map(|(list, all)| [list.clone(), all.clone()]).collect();
            row.resize(2 * CANDIDATE_LISTS_PER_ROW, String::new());
            row
        });
        let table = DocumentPart::Table {
            caption: String::new(),
            columns: [ColumnLayout::Narrow, ColumnLayout::Text].repeat(CANDIDATE_LISTS_PER_ROW),
            head: vec![[t("panel-sheet-list"), t("panel-sheet-who")]; CANDIDATE_LISTS_PER_ROW].concat(),
            rows: rows.collect(),
            sum: Vec::new(),
            tall: 0,
        };
        PrintableDocument {
            name: format!("{} {}", t("panel-book"), self.title),
            organ: self.organ.clone(),
            title: t("panel-book"),
            about: vec![self.title.clone()],
            parts: vec![
                DocumentPart::bold_paragraph(&self.draw),
                DocumentPart::paragraph(t("panel-sheet-text")),
                DocumentPart::labelled_values([(t("panel-digest"), self.digest.clone())]),
                table,
            ],
            ..PrintableDocument::default()
        }
    }
}

/// Prints all lists, to be posted before the draw so that volunteers without a phone can find their number.
pub(super) async fn print_candidate_lists(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_panel(&ctx, &id).await?;
    let [_, _, book] = load_published_files(&ctx, &loaded).await?.ok_or(Error::NotFound)?;
    let (w, one, book) = (ctx.locale(), &loaded.panel, CandidateLists::parse(&book)?);
    let list = |ticket: u32| {
        let all: Vec<String> = book.volunteer_numbers_on_list(ticket).iter().map(ToString::to_string).collect();
        (format!("{ticket:03}"), all.join(" "))
    };
    let page = CandidateListsPrintPage {
        back: loaded.href(),
        organ: format_letterhead(&loaded.about.ancestors),
        title: one.title.clone(),
        draw: w.t2("panel-draw-is", "day", w.format_full_day(&one.draw_on), "how", &one.draw_by),
        digest: one.booked.as_ref().map(|booked| booked.book.clone()).unwrap_or_default(),
        lists: (0..CANDIDATE_LISTS_PER_LOTTERY).map(list).collect(),
        layout: PageLayout::new(&ctx).with_print_style("sheet rows"),
    };
    if wants_pdf(&asked) { render_pdf(&ctx, "panel", page.to_pdf_sheet()).await } else { Page(page).render_ok() }
}

#[cfg(test)]
mod tests {
    use super::group_into_ranges;

    #[test]
    fn numbers_that_follow_one_another_are_one_row() {
        assert_eq!(group_into_ranges(&[0, 1, 2, 7, 9, 10]).collect::<Vec<_>>(), [(0, 2), (7, 7), (9, 10)]);
        assert_eq!(group_into_ranges(&[]).next(), None);
    }
}
