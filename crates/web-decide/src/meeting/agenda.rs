//! The pages for choosing the matters on a formal meeting's agenda, before the meeting is called or while the notice
//! period still allows changes.

use super::call::check_agenda_matter;
use super::load::{MeetingData, append_legal_clause, load_authorised_meeting};
use crate::competence::{WaitingAgenda, ask_unanswered_matter};
use crate::talk::invitation;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::agenda::{self as law, AGENDA_MATTERS_MAX, AgendaRefusal};
use civic::decide::convocation::AGENDA_CHARS_MAX;
use civic::decide::meeting::MeetingState;
use civic::id::{MatterId, PlaceId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::people::place::{Place, PlaceCode, PlaceLevel, find_village};
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use store::Tx;
use store::decide::convocation;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::people::place;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const SELECTABLE_MATTERS_MAX: u32 = 100;

struct MatterCheckbox {
    number: String,
    title: String,
    note: String,
    on: bool,
}

#[derive(Template)]
#[template(path = "decide/meeting/agenda.html")]
struct AgendaPage {
    layout: PageLayout,
    form: FormState,
    /// The meeting's id and title; `None` before it is called.
    meeting: Option<(String, String)>,
    back: String,
    offers: Vec<MatterCheckbox>,
    /// Why the agenda cannot be changed.
    fixed: Option<String>,
    /// Whether the meeting was already announced, so that changing the agenda needs a new notice.
    told: bool,
}

/// Loads the matters with these public numbers, following merges and removing duplicates.
pub(super) fn load_chosen_matters(tx: &mut Tx<'_>, numbers: &[String]) -> Result<Vec<Matter>> {
    let mut found: Vec<Matter> = Vec::new();
    // Take one more than the maximum, so that validation can report "too many matters".
    for typed in numbers.iter().take(AGENDA_MATTERS_MAX + 1) {
        let named = matter::get_by_number(tx, &PublicNumber::parse(typed).map_err(|_| Error::NotFound)?)?;
        let living = if named.merged_into.is_some() { matter::get_following_merge(tx, named.id)? } else { named };
        if found.iter().all(|one| one.id != living.id) {
            found.push(living);
        }
    }
    Ok(found)
}

pub(super) fn parse_matter_numbers(form: &FormState) -> Vec<String> {
    form.all_values("matter").filter(|typed| !typed.is_empty()).map(str::to_owned).collect()
}

fn format_matter_number(matter: &Matter) -> String {
    matter.number.as_ref().map(ToString::to_string).unwrap_or_default()
}

/// The standard agenda line for a vote on a matter.
pub(super) fn format_agenda_vote_line(w: &Locale, matter: &Matter) -> String {
    w.t1("agenda-vote", "title", matter.title.clone().unwrap_or_default())
}

/// Builds a checkbox for each selectable matter: the matters in `own` first, then the undecided matters of the village,
/// or only those of `hamlet`.
async fn build_matter_checkboxes(
    ctx: &RequestContext,
    ancestors: &[Place],
    hamlet: Option<PlaceId>,
    own: &[Matter],
    form: &FormState,
) -> Result<Vec<MatterCheckbox>> {
    let village = find_village(ancestors).ok_or(Error::NotFound)?.id;
    let within = hamlet.map_or(PlaceListScope::Village(village), |hamlet| PlaceListScope::Near(hamlet, village));
    let listed = ctx
        .read_transaction(move |tx| {
            let mut listed = Vec::new();
            // List the matters already prepared for discussion first, because a village may have hundreds that were
            // only triaged.
            for plans in [
                [DecisionStageState::Topic, DecisionStageState::Deliberated],
                [DecisionStageState::Sorted, DecisionStageState::Answered],
            ] {
                listed.extend(matter::list_public(
                    tx,
                    within,
                    ProgressFilter::Plans(&plans),
                    None,
                    None,
                    SELECTABLE_MATTERS_MAX,
                )?);
            }
            Ok(listed)
        })
        .await?;
    let w = ctx.locale();
    let offer = |one: &Matter, place: &str| {
        let number = format_matter_number(one);
        MatterCheckbox {
            title: one.title.clone().unwrap_or_default(),
            note: w.join_list(&[place, &app::lifecycle::matter::format_status(one.status, &w), &number]),
            on: form.all_values("matter").any(|typed| typed == number),
            number,
        }
    };
    let others = listed
        .iter()
        .filter(|one| hamlet.is_none_or(|hamlet| one.matter.place == hamlet))
        .filter(|one| own.iter().all(|own| own.id != one.matter.id))
        .take(usize::try_from(SELECTABLE_MATTERS_MAX).unwrap_or(usize::MAX));
    let place_of =
        |id: MatterId| listed.iter().find(|one| one.matter.id == id).map_or("", |one| one.place_name.as_str());
    let own = own.iter().map(|one| offer(one, place_of(one.id)));
    Ok(own.chain(others.map(|one| offer(&one.matter, &one.place_name))).collect())
}

/// Shows the page for choosing a new meeting's matters. In the query `form`, `at` is the place and `matter` the
/// preselected matters.
pub(super) async fn show_matter_picker(ctx: &RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (asked, numbers, today) = (PlaceCode::parse(form.value("at")), parse_matter_numbers(&form), ctx.today);
    let standings = ctx.signed.iter().flat_map(|signed| &signed.standings);
    let post = standings.map(|standing| standing.place).find(|place| ctx.is_allowed(Action::Convene, &[*place]));
    let (ancestors, own) = ctx
        .read_transaction(move |tx| {
            let own = load_chosen_matters(tx, &numbers)?;
            let at = match (own.first(), asked) {
                (Some(first), _) => first.place,
                (None, Some(code)) => place::get_by_code(tx, code, today)?.id,
                (None, None) => post.ok_or(Error::NotFound)?,
            };
            Ok((place::ancestors(tx, at)?, own))
        })
        .await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    ctx.authorise(&path, Visibility::Public)?;
    let offers = build_matter_checkboxes(ctx, &ancestors, None, &own, &form).await?;
    let refused = !form.is_valid();
    let back = "/meetings".to_owned();
    let page = Page(AgendaPage {
        meeting: None,
        back,
        offers,
        fixed: None,
        told: false,
        form,
        layout: PageLayout::for_place(ctx, &ancestors),
    });
    if refused { page.render_unprocessable() } else { page.render_ok() }
}

async fn build_agenda_page(ctx: &RequestContext, loaded: &MeetingData, form: FormState) -> Result<Page<AgendaPage>> {
    let (w, meeting) = (ctx.locale(), &loaded.meeting);
    let rules = ctx.app.rules(ctx.county.id).await?;
    let fixed =
        law::check_agenda_changeable(meeting, &rules.rules_in_force_at(&loaded.place_path(), ctx.today), ctx.today)
            .err()
            .map(|refusal| {
                let rule = if let AgendaRefusal::TooLate { rule, .. } = &refusal { Some(rule) } else { None };
                append_legal_clause(&w, &rules, w.refusal_message(&refusal, &ctx.today), rule)
            });
    let hamlet = loaded.ancestors.first().filter(|at| at.kind.level() == PlaceLevel::Hamlet).map(|at| at.id);
    Ok(Page(AgendaPage {
        meeting: Some((meeting.id.to_string(), loaded.title())),
        back: super::call_off::build_back_href(loaded),
        offers: build_matter_checkboxes(ctx, &loaded.ancestors, hamlet, &loaded.matters, &form).await?,
        fixed,
        told: meeting.state == MeetingState::Convened,
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

/// The query holds the ticks that were made before a new matter got its question.
pub(super) async fn show_agenda_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    query: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;

    let mut ticked = parse_matter_numbers(&query);
    if ticked.is_empty() {
        ticked.extend(loaded.matters.iter().map(format_matter_number));
    }

    let form = ticked.into_iter().fold(FormState::empty(&ctx.app), |form, number| form.with_value("matter", number));
    build_agenda_page(&ctx, &loaded, form).await?.render_ok()
}

/// Updates the agenda text: adds a line for each added matter, and removes the standard line of each dropped matter.
fn update_agenda_text(w: &Locale, lines: Vec<String>, before: &[Matter], after: &[Matter]) -> String {
    let only = |these: &[Matter], not: &[Matter]| -> Vec<String> {
        these
            .iter()
            .filter(|one| not.iter().all(|other| other.id != one.id))
            .map(|one| format_agenda_vote_line(w, one))
            .collect()
    };
    let (gone, new) = (only(before, after), only(after, before));
    let kept = lines.into_iter().filter(|line| !gone.contains(line) && !new.contains(line));
    kept.chain(new.iter().cloned()).collect::<Vec<_>>().join("\n")
}

/// Changes the matters on the agenda. If the meeting was already called, the first submit previews the new agenda and
/// the second issues a new notice.
pub(super) async fn update_agenda(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let (w, numbers) = (ctx.locale(), parse_matter_numbers(&form));
    let matters = ctx.read_transaction(move |tx| load_chosen_matters(tx, &numbers)).await?;
    if let Some(hamlet) = loaded.ancestors.first().filter(|at| at.kind.level() == PlaceLevel::Hamlet)
        && let Some(far) =
            matters.iter().find(|one| one.place != hamlet.id && !loaded.meeting.matters.contains(&one.id))
    {
        form.add_refusal_error(
            &AgendaRefusal::Elsewhere { title: far.title.clone().unwrap_or_default() },
            "matter",
            &w,
            &ctx.today,
        );
        return build_agenda_page(&ctx, &loaded, form).await?.render_unprocessable();
    }

    let ids: Vec<MatterId> = matters.iter().map(|one| one.id).collect();
    let added = ids.iter().copied().filter(|id| !loaded.meeting.matters.contains(id)).collect();
    let numbers = matters.iter().map(format_matter_number).collect();
    let waiting = WaitingAgenda { meeting: Some(loaded.meeting.id), numbers };
    if let Some(question) = ask_unanswered_matter(&ctx, added, waiting).await? {
        return Ok(question);
    }

    let rules = ctx.app.rules(ctx.county.id).await?;
    let (id, path) = (loaded.meeting.id, loaded.place_path());
    let last = loaded.calls.last().filter(|_| loaded.meeting.state == MeetingState::Convened);
    let agenda = match last {
        Some(last) if !form.has_value("seen", "1") => {
            let changed =
                law::change_agenda(&loaded.meeting, &ids, &rules.rules_in_force_at(&path, ctx.today), ctx.today)
                    .refuse();
            if form.catch_refusal_as_field_error(changed, "matter", &ctx)?.is_none() {
                return build_agenda_page(&ctx, &loaded, form).await?.render_unprocessable();
            }
            let agenda = update_agenda_text(&w, last.call.agenda_lines(), &loaded.matters, &matters);
            return build_agenda_page(&ctx, &loaded, form.with_value("agenda", agenda).with_value("seen", "1"))
                .await?
                .render_ok();
        }
        Some(_) => form.parse_multiline_text("agenda", AGENDA_CHARS_MAX, &w),
        None => None,
    };
    if !form.is_valid() {
        return build_agenda_page(&ctx, &loaded, form).await?.render_unprocessable();
    }
    let sender = ctx.clone();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let (before, force) = (uow.get(id)?, rules.rules_in_force_at(&path, uow.today));
        let wanted = civic::decide::meeting::Meeting { matters: ids.clone(), ..before.clone() };
        let force = force.with_agenda(&app::decide::competence::load_agenda_categories(uow.tx, &wanted)?);
        let changed = law::change_agenda(&before, &ids, &force, uow.today).refuse()?;
        for added in changed.matters.iter().filter(|one| !before.matters.contains(one)) {
            check_agenda_matter(uow, &rules, &changed, *added)?;
        }
        uow.update(&changed, AuditVerb::Change)?;
        if changed.state != MeetingState::Convened {
            return Ok(format!("/meetings/{id}/call"));
        }
        let last = convocation::list_by_meeting(uow.tx, id)?.pop();
        let (last, agenda) = last.zip(agenda.clone()).ok_or(store::Error::Clash)?;
        let made = law::reissue_notice(&changed, &last, agenda, &force, (uow.new_id(), uow.today, uow.now)).refuse()?;
        uow.insert(&made, AuditVerb::Convene)?;
        // Log the voter list under the added matters too, because each matter's exported archive must include it.
        if let Some(roll) = changed.roll {
            let roll = uow.get(roll)?;
            uow.write_audit_entry(&roll, AuditVerb::Change)?;
        }
        for matter in &changed.matters {
            uow.touch_matter_last_activity(*matter)?;
        }
        invitation::queue_meeting_messages(uow, &sender, &changed)?;
        Ok(format!("/meetings/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "matter", &ctx, |form| build_agenda_page(&ctx, &loaded, form)).await
}
