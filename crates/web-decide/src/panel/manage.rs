//! The organiser's actions on a panel: recording offline volunteers, publishing the candidate lists, entering the drawn
//! number, and notifying the selected members.

use super::{PanelData, load_authorised_panel};
use app::blocking::run_blocking;
use app::decide::panel::lottery::{self, CandidateLists};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::panel::{PanelMemberReplacement, PanelRefusal, PanelStep};
use civic::evaluate::survey::SamplingFrame;
use civic::id::{PanelId, PlaceId, ResidentId};
use civic::people::notification::ActionOnBehalfKind;
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use std::collections::HashMap;
use store::UnitOfWork;
use store::decide::panel;
use store::evaluate::survey;
use store::lifecycle::matter;
use store::people::place;
use web::parts::notification::notify_resident;
use web::parts::resident_search::{self, ResidentMatchView};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum number of child places whose names are loaded.
const CHILD_PLACES_MAX: u32 = 2_000;

#[derive(Template)]
#[template(path = "decide/panel/keep.html")]
struct ManagePanelPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    here: String,
    said: String,
    people: i64,
    open: bool,
    lists: bool,
    put_off: bool,
    draw: bool,
    asked: String,
    searched: bool,
    found: Vec<ResidentMatchView>,
    /// The members drawn, with names, so that the organiser can notify them.
    drawn: Vec<(i64, String, String)>,
    /// The members as select options: (number, name).
    seated: Vec<(String, String)>,
    done: bool,
}

async fn build_manage_page(
    ctx: &RequestContext,
    loaded: &PanelData,
    asked: &str,
    form: FormState,
) -> Result<Page<ManagePanelPage>> {
    let one = &loaded.panel;
    let (id, at, today) = (one.id, one.place, ctx.today);
    let replaces = one.on(today).allows(PanelStep::Replace);
    let text = resident_search::parse_search_text(asked);
    let searched = !text.is_empty();
    let ticket = one.drawn.map(|(ticket, _)| ticket);
    let (people, found, named, book) = ctx
        .read_transaction(move |tx| {
            let found = resident_search::search_residents(tx, at, today, &text)?;
            let (mut named, mut book) = (Vec::new(), None);
            if replaces {
                (named, book) = (panel::list_numbered_volunteers(tx, id)?, panel::find_published_files(tx, id)?);
            }
            Ok((panel::count_volunteers(tx, id)?, found, named, book))
        })
        .await?;
    let list = match (ticket, &book) {
        (Some(ticket), Some([_, _, book])) => {
            one.current_members(&CandidateLists::parse(book)?.volunteer_numbers_on_list(ticket))
        }
        _ => Vec::new(),
    };
    let w = ctx.locale();
    let drawn: Vec<_> = named.into_iter().filter(|(number, ..)| list.contains(number)).collect();
    ctx.set_access_log_subjects(
        found.iter().map(|one| one.id).chain(drawn.iter().map(|(_, who, ..)| *who)).map(|id| id.uuid()),
    );
    let erased = |name: Option<String>| name.unwrap_or_else(|| w.t("meeting-name-erased"));
    let drawn: Vec<_> = drawn.into_iter().map(|(number, _, name, home)| (number, erased(name), home)).collect();
    let put_off = one.on(today).allows(PanelStep::PutOff);
    let obstacle = one.check_can_publish_candidate_lists(people, today).err().map(|why| match why {
        PanelRefusal::Days => w.t("panel-lists-too-late"),
        why => w.refusal_message(&why, &today),
    });

    Ok(Page(ManagePanelPage {
        layout: PageLayout::for_place(ctx, &loaded.about.ancestors).barring_with_reasons("lists", obstacle),
        title: one.title.clone(),
        here: loaded.href(),
        said: app::decide::panel::describe_panel_state(one, &w, today),
        people: one.booked.as_ref().map_or(people, |booked| booked.people),
        open: one.on(today).allows(PanelStep::Volunteer),
        lists: put_off && today > one.until,
        put_off,
        draw: one.on(today).allows(PanelStep::Draw),
        asked: asked.to_owned(),
        searched,
        found: found.into_iter().map(ResidentMatchView::from).collect(),
        seated: drawn.iter().map(|(number, name, _)| (number.to_string(), name.clone())).collect(),
        drawn,
        done: form.has_value("done", "1"),
        form,
    }))
}

pub(super) async fn show_manage_page(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_panel(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app)
        .with_value("done", asked.value("done"))
        .showing(&list_day_values(loaded.panel.until, loaded.panel.draw_on));
    build_manage_page(&ctx, &loaded, asked.value("q"), form).await?.render_ok()
}

/// Returns the response on success. On a refusal, shows the page again with the error next to `field`.
async fn respond_or_show_errors(
    ctx: &RequestContext,
    loaded: &PanelData,
    form: FormState,
    (written, field): (Result<Response>, &str),
) -> Result<Response> {
    form.respond_or_redisplay_form(written, field, ctx, |form| build_manage_page(ctx, loaded, "", form)).await
}

/// Records a resident who volunteered by phone, on paper or in person.
pub(super) async fn record_volunteer(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_panel(&ctx, &id).await?;
    let own = loaded.panel.id;
    let keeper = ctx.clone();
    let who = ResidentId::parse(form.value("resident")).ok_or(Error::Malformed)?;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let one = uow.get(own)?;
        let asked = survey::find_respondent_id(uow.tx, (one.place, SamplingFrame::Person), who, uow.today)?.is_some();
        one.check_can_volunteer((asked, panel::find_volunteer(uow.tx, own, who)?.is_some()), uow.today).refuse()?;
        panel::insert_volunteer(uow.tx, own, who)?;
        notify_resident(uow.tx, &keeper, who, ActionOnBehalfKind::Panel)?;
        // The audit log entry shows that a volunteer was recorded, but does not identify them.
        uow.update(&one, AuditVerb::Change)?;
        Ok(format!("/panels/{own}/keep?done=1"))
    })
    .await;
    respond_or_show_errors(&ctx, &loaded, form, (written, "resident")).await
}

/// Extends the volunteering period.
pub(super) async fn extend_volunteering_period(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_panel(&ctx, &id).await?;
    let w = ctx.locale();
    let Some([until, draw_on]) = web::parts::matter::parse_date_fields(&mut form, ["until", "draw_on"], &w) else {
        return build_manage_page(&ctx, &loaded, "", form).await?.render_unprocessable();
    };
    let (own, shown) = (loaded.panel.id, form.read_shown());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let before = uow.get(own)?;
        let later = before.extend_volunteering_period(until, draw_on, uow.today).refuse()?;
        shown.check(&list_day_values(before.until, before.draw_on))?;

        uow.update(&later, AuditVerb::Postpone)?;
        Ok(format!("/panels/{own}/keep?done=1"))
    })
    .await;
    respond_or_show_errors(&ctx, &loaded, form, (written, "until")).await
}

/// Generates the numbered candidate lists and publishes them.
pub(super) async fn publish_candidate_lists(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_panel(&ctx, &id).await?;
    let today = ctx.today;
    let (one, own) = (loaded.panel.clone(), loaded.panel.id);
    let read = one.clone();
    let (candidates, adults, names) = ctx
        .read_transaction(move |tx| {
            let mut names: HashMap<PlaceId, String> = HashMap::new();
            let home = tx.get(read.place)?;
            names.insert(home.id, home.name);
            names.extend(
                place::list_children(tx, read.place, today, "", CHILD_PLACES_MAX)?.into_iter().map(|p| (p.id, p.name)),
            );
            let adults = panel::count_adults_by_place(tx, read.place, today)?;
            Ok((panel::list_candidates(tx, &read, today)?, adults, names))
        })
        .await?;
    let people = i64::try_from(candidates.len()).unwrap_or(i64::MAX);
    let written = match one.check_can_publish_candidate_lists(people, today) {
        Err(refusal) => Err(Error::refused(&refusal)),
        Ok(()) => {
            let (made, own_app) = (one.clone(), ctx.app.clone());
            let count = move || {
                let name = |id: PlaceId| names.get(&id).cloned().unwrap_or_else(|| id.to_string());
                lottery::run_lottery(&made, candidates, &adults, &name, &mut own_app.entropy())
            };
            match run_blocking(count).await? {
                // No valid panel exists, for example with enough volunteers but too few households.
                None => Err(Error::refused(&PanelRefusal::TooFew { people, seats: one.seats })),
                Some(made) => {
                    idempotent_write(&ctx, role, &form, move |uow| {
                        made.publish(uow, &one)?;
                        Ok(format!("/panels/{own}"))
                    })
                    .await
                }
            }
        }
    };
    respond_or_show_errors(&ctx, &loaded, form, (written, "until")).await
}

pub(super) async fn record_drawn_number(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_panel(&ctx, &id).await?;
    let own = loaded.panel.id;
    let typed = form.value("number").to_owned();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let drawn = uow.get(own)?.record_drawn_number(&typed, uow.today).refuse()?;
        uow.update(&drawn, AuditVerb::Close)?;
        let living = matter::get_following_merge(uow.tx, drawn.matter)?.id;
        uow.touch_matter_last_activity(living)?;
        Ok(format!("/panels/{own}"))
    })
    .await;
    respond_or_show_errors(&ctx, &loaded, form, (written, "number")).await
}

/// Replaces a member who drops out with the next candidate from the lists.
pub(super) fn replace_dropout(uow: &mut UnitOfWork<'_, '_>, id: PanelId, gone: i64) -> Result<()> {
    let one = uow.get(id)?;
    let (Some(files), Some((ticket, _))) = (panel::find_published_files(uow.tx, id)?, one.drawn) else {
        return Err(Error::refused(&PanelRefusal::State { state: one.state }));
    };
    let list = CandidateLists::parse(&files[2])?.volunteer_numbers_on_list(ticket);
    // Check first that the person is a panel member, because the `count` tool gives no clear error if they are not.
    one.replace_member(&list, PanelMemberReplacement { gone, comes: None, on: uow.today }).refuse()?;
    let changed = one
        .replace_member(
            &list,
            PanelMemberReplacement {
                gone,
                comes: lottery::find_replacement_member(&one, &files, gone)?,
                on: uow.today,
            },
        )
        .refuse()?;
    uow.update(&changed, AuditVerb::Change)?;
    Ok(())
}

/// Records that a member has withdrawn.
pub(super) async fn record_dropout(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_panel(&ctx, &id).await?;
    if !form.has_value("asked", "1") {
        form.add_error("asked", ctx.locale().t("panel-gone-ask"));
        return build_manage_page(&ctx, &loaded, "", form).await?.render_unprocessable();
    }
    let own = loaded.panel.id;
    let keeper = ctx.clone();
    let number = form.value("gone").parse().unwrap_or(0);
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        replace_dropout(uow, own, number)?;
        if let Some((_, member, ..)) =
            panel::list_numbered_volunteers(uow.tx, own)?.iter().find(|(listed, ..)| *listed == number)
        {
            notify_resident(uow.tx, &keeper, *member, ActionOnBehalfKind::Panel)?;
        }
        Ok(format!("/panels/{own}/keep?done=1"))
    })
    .await;
    respond_or_show_errors(&ctx, &loaded, form, (written, "gone")).await
}

fn list_day_values(until: Day, draw_on: Day) -> FormState {
    FormState::default().with_value("until", until.to_string()).with_value("draw_on", draw_on.to_string())
}
