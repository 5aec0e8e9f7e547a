//! The list of a place's appointments, with the forms that begin and end them.

use super::reschedule;
use super::{PlaceAppointmentsContext, format_period, load_authorised_place, namesake};
use crate::place::list_ancestors_allowing_action;
use app::Result;
use askama::Template;
use axum::response::Response;
use civic::people::place::Place;
use civic::people::standing::{Action, StaffRole, can_grant_role, staff_roles_at_place_level};
use civic::time::Day;
use civic::token::StrEnum;
use store::people::standing::{AppointmentWithHolder, HolderBelow, search_holders_below};
use web::parts::duty::LegalDutyView;
use web::parts::place::requested_or_own_place_code;
use web::pattern::{Address, Cell, Column, Head, Link, List, ListQuery, ListWords, RowCount, TagKind};
use web::{FormState, Page, PageLayout, RequestContext, staff_role_label};

const WORDS: ListWords = ListWords { search_hint: "finder-by-name", empty: "standing-none" };

/// The page's forms. At most one of them was refused.
struct FormStates {
    blank: FormState,
    /// The prefix of the refused form's ids, and its input.
    refused: Option<(String, FormState)>,
}

impl FormStates {
    fn new(ctx: &RequestContext, refused: Option<(String, FormState)>) -> Self {
        let today = ctx.today.to_string();
        Self { blank: FormState::empty(&ctx.app).with_value("from", &today).with_value("until", today), refused }
    }

    fn get(&self, form: &str) -> &FormState {
        self.refused.as_ref().filter(|(name, _)| name == form).map_or(&self.blank, |(_, sent)| sent)
    }
}

/// A post that a whole committee holds.
struct CommitteeView {
    post: &'static str,
    name: String,
    /// The ids of their appointments, with their names.
    members: Vec<(String, String)>,
}

#[derive(Template)]
#[template(path = "people/standing/forms.html")]
struct AppointmentForms<'a> {
    layout: &'a PageLayout,
    forms: &'a FormStates,
    code: String,
    posts: Vec<(String, String)>,
    committees: Vec<CommitteeView>,
    duties: &'a [LegalDutyView],
}

impl AppointmentForms<'_> {
    /// The answers to the question about a namesake, once that form has been asked it.
    fn list_namesake_answers(&self, form: &str) -> Vec<(String, String)> {
        namesake::list_answers(self.forms.get(form), &self.layout.w)
    }
}

#[derive(Template)]
#[template(path = "people/standing/end.html")]
struct EndForm<'a> {
    layout: &'a PageLayout,
    form: &'a FormState,
    id: &'a str,
}

fn is_over(held: &AppointmentWithHolder, today: Day) -> bool {
    held.standing.until.is_some_and(|until| until < today)
}

fn render_forms(
    ctx: &RequestContext,
    layout: &PageLayout,
    seat: &PlaceAppointmentsContext,
    forms: &FormStates,
) -> Result<String> {
    let name = |role: StaffRole| staff_role_label(&layout.w, Some(role));
    let given = staff_roles_at_place_level(seat.own.kind.level())
        .iter()
        .copied()
        .filter(|role| can_grant_role(seat.giver, *role));
    let build_committee = |role: StaffRole| {
        let holders = seat.held.iter().filter(|held| held.standing.role == role && !is_over(held, ctx.today));
        let members =
            holders.map(|held| (held.standing.id.to_string(), held.name.clone().unwrap_or_default())).collect();
        CommitteeView { post: role.as_str(), name: name(role), members }
    };

    let template = AppointmentForms {
        layout,
        forms,
        code: seat.own.code.to_string(),
        posts: given.clone().map(|role| (role.as_str().to_owned(), name(role))).collect(),
        committees: given
            .filter(|role| matches!(role, StaffRole::Committee | StaffRole::Supervision))
            .map(build_committee)
            .collect(),
        duties: &seat.duties,
    };
    Ok(template.render()?)
}

fn render_scheduled_posts(
    ctx: &RequestContext,
    layout: &PageLayout,
    seat: &PlaceAppointmentsContext,
    forms: &FormStates,
) -> Result<String> {
    let officer = (ctx.account()?, seat.giver);
    let name_period = |held: &AppointmentWithHolder| {
        let (name, post) =
            (held.name.as_deref().unwrap_or_default(), staff_role_label(&layout.w, Some(held.standing.role)));
        crate::scheduled::NamedPeriod {
            name: layout.w.t2("scheduled-post", "name", name, "post", post),
            period: (held.standing.from, held.standing.until),
            id: Some(held.standing.id.to_string()),
        }
    };
    let periods: Vec<_> =
        seat.held.iter().filter(|held| reschedule::may_reschedule(&held.standing, officer)).map(name_period).collect();

    let place = [("at", seat.own.code.to_string())];
    let form = forms.get(reschedule::FORM_ID_PREFIX);
    Ok(crate::scheduled::render_scheduled_changes(layout, ("/standings/scheduled", &place), &periods, form, ctx.today)?)
}

fn build_list(
    ctx: &RequestContext,
    layout: &PageLayout,
    seat: &PlaceAppointmentsContext,
    forms: &FormStates,
    asked: &FormState,
) -> Result<List<AppointmentWithHolder>> {
    let w = &layout.w;
    let today = ctx.today;
    let code = seat.own.code;
    let query = ListQuery::parse(asked);

    let view = if asked.has_value("view", "past") { "past" } else { "now" };
    let (past, current): (Vec<_>, Vec<_>) = seat.held.iter().cloned().partition(|held| is_over(held, today));
    let counts = vec![RowCount::of_length(current.len()), RowCount::of_length(past.len())];
    let rows = if view == "past" { past } else { current };
    let total = RowCount::of_length(rows.len());
    let found = query.select(rows, &|held| held.name.clone().unwrap_or_default()).with_counts(total, counts);

    let link_to = |place: &Place| Link::new(format!("/standings?at={}", place.code), &place.name);
    let mut head = Head::new(w.t1("standing-at", "place", &seat.own.name));
    head.crumbs = list_ancestors_allowing_action(ctx, Action::GrantStanding, &seat.ancestors)
        .into_iter()
        .rev()
        .map(link_to)
        .collect();
    head.add_more([Link::new(format!("/standings/links?at={code}"), w.t("links-title"))], w);
    head.add_more((!seat.below.is_empty()).then(|| Link::new(format!("/places?at={code}"), w.t("places-below"))), w);

    let mut list = List::new(ctx, head, &Address::new("/standings").with("at", code).with("view", view), WORDS, found);
    list.set_views("view", vec![("now".to_owned(), w.t("standings-now")), ("past".to_owned(), w.t("standings-past"))]);
    list.page.file_name = Some(format!("posts-{code}"));
    list.page.note = asked.has_value("done", "1").then(|| w.t("standing-done"));
    let below = seat.below.iter().map(|place| (place.code.to_string(), place.name.clone()));
    list.page.add_choices("at", w.t("standing-below"), below);
    let all_forms = render_forms(ctx, layout, seat, forms)? + &render_scheduled_posts(ctx, layout, seat, forms)?;
    list.page.place_form(all_forms, forms.refused.is_some());

    list.add_column(Column::title("finder-by-name").exported_as("standing-name"), |held| {
        let href = (!is_over(held, today)).then(|| format!("/standings/account/{}", held.standing.account));
        let warning = namesake::describe_warning(held, &seat.held, w, today).filter(|_| !is_over(held, today));
        Cell::new(held.name.clone().unwrap_or_else(|| w.t("standing-closed")))
            .linked(href)
            .with_note(warning.unwrap_or_default())
    });
    list.add_column(Column::fact("column-post").exported_as("list-post"), |held| {
        staff_role_label(w, Some(held.standing.role))
    });
    list.add_column(Column::fact("column-term").exported_as("list-from"), |held| {
        Cell::new(held.standing.from).shown_as(format_period(w, &held.standing))
    });
    list.add_column(Column::exported("list-until"), |held| held.standing.until);
    list.add_column(Column::SUBTITLE.exported_as("heading-standing-document"), |held| held.standing.document.clone());
    list.add_column(Column::state("column-state"), |held| {
        let later = (!held.standing.is_valid_on(today)).then(|| w.t("standing-later"));
        let no_password = (!held.password_set).then(|| w.t("standing-no-password"));
        let text = w.join_list(&[&later.unwrap_or_default(), &no_password.unwrap_or_default()]);
        (!is_over(held, today)).then(|| Cell::new(text).tagged(TagKind::Idle))
    });
    list.add_buttons(|held| {
        let may_end =
            can_grant_role(seat.giver, held.standing.role) && ctx.account().ok() != Some(held.standing.account);
        let id = held.standing.id.to_string();
        if may_end && !is_over(held, today) {
            EndForm { layout, form: forms.get(&id), id: &id }.render()
        } else {
            Ok(String::new())
        }
    })?;
    Ok(list)
}

pub(super) async fn list_appointments(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let code = requested_or_own_place_code(&ctx, Action::GrantStanding, &asked).await?;
    let seat = load_authorised_place(&ctx, &code).await?;

    let layout = PageLayout::for_place(&ctx, &seat.ancestors);

    let mut list = build_list(&ctx, &layout, &seat, &FormStates::new(&ctx, None), &asked)?;
    let words = ListQuery::parse(&asked).words().to_owned();
    if !words.is_empty() && !seat.below.is_empty() {
        let (place, today) = (seat.own.id, ctx.today);
        let holders = ctx.read_transaction(move |tx| Ok(search_holders_below(tx, place, &words, today)?)).await?;
        list.page.html_above += &render_holders_below(&layout, holders)?;
    }
    list.respond(layout).await
}

#[derive(Template)]
#[template(path = "people/standing/below.html")]
struct HoldersBelow<'a> {
    layout: &'a PageLayout,
    holders: Vec<web::ListItemLinkView>,
}

fn render_holders_below(layout: &PageLayout, holders: Vec<HolderBelow>) -> Result<String> {
    let link = |holder: HolderBelow| web::ListItemLinkView {
        href: format!("/standings?at={}", holder.place_code),
        name: holder.name,
        text: holder.place_name,
    };
    Ok(HoldersBelow { layout, holders: holders.into_iter().map(link).collect() }.render()?)
}

/// `form` is the prefix of the refused form's ids.
pub(super) fn show_refused_form(
    ctx: &RequestContext,
    seat: &PlaceAppointmentsContext,
    form: &str,
    sent: FormState,
) -> Result<Response> {
    // A refused end of an appointment stands in its row, which may lie on a later page.
    let row = seat.held.iter().position(|held| held.standing.id.to_string() == form).unwrap_or_default();
    let asked = FormState::default().with_value("page", ListQuery::find_page_of_row(row).to_string());

    let layout = PageLayout::for_place(ctx, &seat.ancestors);
    let list = build_list(ctx, &layout, seat, &FormStates::new(ctx, Some((form.to_owned(), sent))), &asked)?;
    Page(list.into_page(layout)).render_unprocessable()
}
