//! The page of a volunteer roster and its notice-board sheet. Shifts and vacancies are public; names are visible only
//! to the roster's volunteers and the staff who manage it.

use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::Response;
use civic::id::{ResidentId, RosterId};
use civic::manage::roster::{Roster, RosterShift, RosterStep, ShiftState, ShiftStep, extract_given_name};
use civic::people::standing::{Action, Visibility};
use civic::steps::Steps;
use civic::time::Day;
use pdf::document::{ColumnLayout, DocumentPart, PrintableDocument};
use store::Tx;
use store::manage::roster::{self, NamedSignUp};
use web::parts::matrix_permissions;
use web::parts::place::format_letterhead;
use web::parts::roster::RosterContext;
use web::{FormState, Page, PageLayout, RequestContext, render_pdf, wants_pdf};

/// The maximum number of shifts on a roster's page.
const SHOWN_SHIFTS_MAX: u32 = 120;

/// A roster with its facility or project, and its shifts from today on.
pub(super) struct RosterData {
    pub(super) roster: Roster,
    pub(super) loaded: RosterContext,
    pub(super) slots: Vec<RosterShift>,
    pub(super) taken: Vec<NamedSignUp>,
}

pub(super) fn parse_roster_id(text: &str) -> Result<RosterId> {
    RosterId::parse(text).ok_or(Error::NotFound)
}

pub(super) fn load_roster_data(tx: &mut Tx<'_>, id: RosterId, from: Day) -> Result<RosterData> {
    let one = tx.get(id)?;
    let loaded = RosterContext::load(tx, one.site)?;
    let slots = roster::list_shifts(tx, id, from, SHOWN_SHIFTS_MAX)?;
    let taken = roster::list_named_sign_ups(tx, id, from)?;
    Ok(RosterData { roster: one, loaded, slots, taken })
}

/// The resident for whom the current user acts.
pub(super) fn current_resident_id(ctx: &RequestContext) -> Option<ResidentId> {
    ctx.signed.as_ref().and_then(|signed| signed.resident.as_ref()).map(|resident| resident.id)
}

struct ShiftView {
    id: String,
    day: Day,
    when: String,
    task: String,
    note: String,
    /// The volunteers' names; empty if the user may not see them.
    names: Vec<String>,
    mine: bool,
    offered: bool,
    off: bool,
    take: Option<String>,
    over: Option<String>,
    leave: Option<String>,
    offer: Option<String>,
    call_off: Option<String>,
}

#[derive(Template)]
#[template(path = "manage/roster/roster.html")]
struct RosterPage {
    layout: PageLayout,
    form: FormState,
    note: Option<String>,
    facility: (String, String),
    title: String,
    state: String,
    care: Option<String>,
    slots: Vec<ShiftView>,
    /// Whether the current user can sign up here.
    joins: bool,
    /// Whether the user is or acts for a resident, and so can ask for a shift reminder.
    named: bool,
    sign_in: Option<String>,
    keeps: bool,
    print: String,
    more: Option<String>,
    close: Option<String>,
    works: bool,
    /// URL of the page on which a volunteer records a day worked as a labour contribution.
    worked: Option<String>,
}

/// Formats a shift's day or range of days.
pub(super) fn format_shift_days(slot: &RosterShift, w: &Locale, today: Day) -> String {
    if slot.from == slot.until {
        return w.join_list(&[&w.format_day(&slot.from, &today), &w.weekday(&slot.from)]);
    }
    w.t2(
        "roster-days",
        "from",
        w.format_day(&slot.from, &today),
        "until",
        w.format_last_day(&slot.from, &slot.until, &today),
    )
}

fn build_shift_view(
    found: &RosterData,
    slot: &RosterShift,
    w: &Locale,
    today: Day,
    me: Option<ResidentId>,
    reads: bool,
    keeps: bool,
) -> ShiftView {
    let taken: Vec<&NamedSignUp> = found.taken.iter().filter(|one| one.sign_up.slot == slot.id).collect();
    let there = u32::try_from(taken.len()).unwrap_or(u32::MAX);
    let left = slot.people.saturating_sub(there);
    let own = me.and_then(|me| taken.iter().find(|one| one.sign_up.resident == me));
    let off = slot.state == ShiftState::CalledOff;
    let live = slot.allows(ShiftStep::Take) && found.roster.allows(RosterStep::SignUp);
    let offered = taken.iter().any(|one| one.sign_up.offered);
    let at = |part: &str| format!("/rosters/{}/slots/{}/{part}", found.roster.id, slot.id);
    let free = live && me.is_some() && own.is_none();
    let note = if off {
        w.enum_label(slot.state)
    } else if left == 0 {
        w.t1("roster-full", "n", slot.people)
    } else {
        w.t2("roster-left", "n", slot.people, "left", left)
    };
    ShiftView {
        id: format!("slot-{}", slot.id),
        day: slot.from,
        when: format_shift_days(slot, w, today),
        task: slot.task.clone(),
        note,
        names: if reads { taken.iter().map(|one| one.name.clone()).collect() } else { Vec::new() },
        mine: own.is_some(),
        offered: own.is_some_and(|one| one.sign_up.offered),
        off,
        take: (free && left > 0).then(|| at("take")),
        over: (free && offered).then(|| at("over")),
        leave: own.map(|_| at("leave")),
        offer: own.filter(|_| live).map(|_| at("offer")),
        call_off: (keeps && live && slot.allows(ShiftStep::CallOff)).then(|| at("off")),
    }
}

/// Builds the roster page. `organises` is true if the user's organisation maintains the facility; such a user may plan
/// shifts but sees no names.
fn build_roster_page(
    ctx: &RequestContext,
    found: &RosterData,
    form: FormState,
    note: Option<String>,
    organises: bool,
) -> Page<RosterPage> {
    let (w, today) = (ctx.locale(), ctx.today);
    let path = found.loaded.place_path();
    let staff = ctx.is_allowed(Action::KeepFacility, &path);
    let keeps = staff || organises;
    let me = current_resident_id(ctx);
    let on = is_signed_up(ctx, found);

    let id = found.roster.id;
    Page(RosterPage {
        facility: (found.loaded.href.clone(), found.loaded.caption(&w)),
        title: found.roster.title.clone(),
        state: w.enum_label(found.roster.state),
        care: found.roster.care.clone(),
        slots: found
            .slots
            .iter()
            .map(|slot| build_shift_view(found, slot, &w, today, me, staff || on, keeps))
            .collect(),
        joins: me.is_some() && found.roster.allows(RosterStep::SignUp),
        named: me.is_some(),
        sign_in: ctx.signed.is_none().then(|| format!("/sign-in?back=%2Frosters%2F{id}")),
        keeps,
        print: format!("/rosters/{id}/print"),
        more: (keeps && found.roster.allows(RosterStep::AddShifts))
            .then(|| format!("/rosters/{id}/slots"))
            .filter(|href| ctx.is_link_target_active(href)),
        close: (keeps && found.roster.allows(RosterStep::Close)).then(|| format!("/rosters/{id}/close")),
        works: found.loaded.is_for_project(),
        worked: (found.loaded.is_for_project() && me.is_some()).then(|| format!("/rosters/{id}/worked")),
        note,
        form,
        layout: found.loaded.page_layout(ctx),
    })
}

/// Whether the current user has signed up for one of the roster's shifts.
fn is_signed_up(ctx: &RequestContext, found: &RosterData) -> bool {
    current_resident_id(ctx).is_some_and(|me| found.taken.iter().any(|one| one.sign_up.resident == me))
}

pub(super) async fn show_roster(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let id = parse_roster_id(&id)?;
    let today = ctx.today;
    let found = ctx.read_transaction(move |tx| load_roster_data(tx, id, today)).await?;
    let path = found.loaded.place_path();
    ctx.authorise(&path, Visibility::Public)?;
    ctx.log_staff_access_to_names(
        Action::KeepFacility,
        &path,
        found.taken.iter().map(|one| one.sign_up.resident.uuid()),
    );
    let note = ["taken", "left", "offered", "kept"]
        .into_iter()
        .find(|word| asked.value("done") == *word)
        // A resubmitted form returns its original result, so show the success notice only if it still matches the
        // current state.
        .filter(|word| matches!(*word, "taken" | "offered" | "kept") == is_signed_up(&ctx, &found))
        .map(|word| ctx.locale().t(&format!("roster-done-{word}")));
    let organises = matrix_permissions::has_responsibility_role(
        &ctx,
        found.roster.site.uuid(),
        matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES,
    )
    .await?;
    build_roster_page(&ctx, &found, FormState::empty(&ctx.app), note, organises).render_ok()
}

/// Renders the roster page with the reason why an action on a shift was refused.
pub(super) async fn render_roster_with_error(
    ctx: &RequestContext,
    id: RosterId,
    form: FormState,
    status: StatusCode,
) -> Result<Response> {
    let today = ctx.today;
    let found = ctx.read_transaction(move |tx| load_roster_data(tx, id, today)).await?;
    build_roster_page(ctx, &found, form, None, false).render_with_status(status)
}

struct SheetRowView {
    when: String,
    task: String,
    names: String,
}

#[derive(Template)]
#[template(path = "manage/roster/sheet.html")]
struct RosterSheetPage {
    layout: PageLayout,
    back: String,
    organ: String,
    title: String,
    facility: String,
    care: Option<String>,
    rows: Vec<SheetRowView>,
    qr: String,
}

impl RosterSheetPage {
    fn to_pdf_sheet(&self) -> PrintableDocument {
        let t = |key: &str| self.layout.t(key);
        let mut parts = vec![DocumentPart::paragraph(self.layout.w.join_list(&[&self.facility, &t("roster-choice")]))];
        parts.extend(self.care.clone().map(DocumentPart::paragraph));
        parts.push(DocumentPart::Table {
            caption: String::new(),
            columns: vec![ColumnLayout::Text, ColumnLayout::Wide, ColumnLayout::Wide],
            head: ["roster-day", "roster-task", "roster-who"].map(t).to_vec(),
            rows: self.rows.iter().map(|row| vec![row.when.clone(), row.task.clone(), row.names.clone()]).collect(),
            sum: Vec::new(),
            tall: 0,
        });
        parts.push(DocumentPart::Box {
            heading: String::new(),
            lines: Vec::new(),
            note: t("roster-sheet-text"),
            qr: self.qr.clone(),
        });
        PrintableDocument {
            name: self.title.clone(),
            organ: self.organ.clone(),
            title: self.title.clone(),
            parts,
            ..PrintableDocument::default()
        }
    }
}

/// Prints the notice-board sheet: given names of those who consented, and blank lines for signing up by hand.
pub(super) async fn print_roster(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let id = parse_roster_id(&id)?;
    let today = ctx.today;
    let found = ctx.read_transaction(move |tx| load_roster_data(tx, id, today)).await?;
    ctx.authorise(&found.loaded.place_path(), Visibility::Public)?;
    let w = ctx.locale();
    let qr = paper::qr::render_svg(&ctx.absolute_url_for(&format!("/rosters/{id}")), &w.t("roster-qr"))
        .map_err(|error| Error::Internal(error.to_string()))?;
    let row = |slot: &RosterShift| {
        let taken: Vec<&NamedSignUp> = found.taken.iter().filter(|one| one.sign_up.slot == slot.id).collect();
        let mut names: Vec<String> = taken
            .iter()
            .map(|one| match one.sign_up.show_name {
                true if !one.name.is_empty() => extract_given_name(&one.name),
                _ => w.t("roster-somebody"),
            })
            .collect();
        let left = usize::try_from(slot.people).unwrap_or(0).saturating_sub(names.len());
        names.extend(std::iter::repeat_n("______".to_owned(), left));
        SheetRowView {
            when: format_shift_days(slot, &w, today),
            task: slot.task.clone(),
            names: names.join(&w.t("roster-between")),
        }
    };
    let page = RosterSheetPage {
        back: format!("/rosters/{id}"),
        organ: format_letterhead(&found.loaded.ancestors),
        title: found.roster.title.clone(),
        facility: found.loaded.caption(&w),
        care: found.roster.care.clone(),
        rows: found.slots.iter().filter(|slot| slot.state == ShiftState::Open).map(row).collect(),
        qr,
        layout: PageLayout::new(&ctx).with_print_style("sheet rows"),
    };
    if wants_pdf(&asked) { render_pdf(&ctx, "roster", page.to_pdf_sheet()).await } else { Page(page).render_ok() }
}
