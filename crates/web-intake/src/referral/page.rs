//! The page on which an office or a higher level reads, answers and forwards a need or a fault.

use super::access::{AuthorisedTicket, load_authorised_ticket};
use super::forms::FAULT_ANSWER_STATES;
use app::Result;
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::NeedOutcome;
use civic::intake::referral::HandlingParty;
use civic::people::place::format_full_place_name;
use civic::token::StrEnum;
use store::intake::referral::TicketId;
use web::parts::promise::settle::{OtherPromises, describe_other_promises};
use web::parts::remit::COMMITTEE_OFFICE_FORM_VALUE;
use web::parts::voice_note;
use web::{FormState, Page, PageLayout, RequestContext, serve_private_photo};

#[derive(Template)]
#[template(path = "intake/referral/referral.html")]
pub(super) struct ReferralPage {
    layout: PageLayout,
    form: FormState,
    note: Option<String>,
    href: String,
    title: String,
    place: String,
    public: Option<String>,
    /// The deadline, the days left, and whether it is late.
    clock: Option<(String, String, bool)>,
    texts: Vec<String>,
    spot: Option<String>,
    map: String,
    photo: bool,
    voice: bool,
    answer: Option<String>,
    trail: String,
    danger: String,
    danger_runs: bool,
    is_lowered_only_above: bool,
    can_become_danger: bool,
    hazards: Vec<(String, String)>,
    open: bool,
    acts: bool,
    reports_progress: bool,
    others: OtherPromises,
    /// URL of the committee's own page for answering.
    own_page: Option<String>,
    fault: bool,
    published: bool,
    asks_title: bool,
    has_come_back: bool,
    hands_on: bool,
    is_organisation: bool,
    outcomes: Vec<(String, String)>,
    offices: Vec<(String, String)>,
}

pub(super) fn build_referral_page(
    ctx: &RequestContext,
    held: &AuthorisedTicket,
    form: FormState,
) -> Result<Page<ReferralPage>> {
    let (w, today, id) = (ctx.locale(), ctx.today, held.about.uuid());
    let AuthorisedTicket { ticket, thing, .. } = held;
    let fault = matches!(held.about, TicketId::Fault(_));
    let mut offices = vec![(String::new(), w.t("referral-choose"))];
    offices.extend(ticket.organisation().map(|_| (COMMITTEE_OFFICE_FORM_VALUE.to_owned(), w.t("referral-back"))));
    let others = held.offices.iter().filter(|one| Some(one.id) != ticket.organisation());
    offices.extend(others.map(|one| (one.id.to_string(), one.name.clone())));
    let (public, title) = thing.page.clone().unzip();
    Ok(Page(ReferralPage {
        is_organisation: held.party.organisation().is_some(),
        note: None,
        others: describe_other_promises(&thing.promises, &w),
        href: format!("/referrals/{id}"),
        title: title.unwrap_or_else(|| w.t(if ticket.danger { "noun-danger" } else { "needs-one" })),
        place: format_full_place_name(&held.ancestors),
        public,
        clock: ticket.due.filter(|_| ticket.open && !thing.danger.is_danger_open()).map(|due| {
            let left = w.format_days_left(today.days_until(due));
            let day = w.format_day(&due, &today);
            let sentence = match ticket.lowest_desk {
                GovernmentLevel::Village => thing.trail.format_deadline_sentence(day, &w),
                desk => w.t2("complaint-due", "desk", w.enum_label(desk), "day", day),
            };
            (sentence, left, due < today)
        }),
        texts: thing.public_text.iter().chain(&thing.report.words).cloned().collect(),
        spot: thing.report.spot.clone(),
        map: held.map.clone(),
        photo: thing.report.photo.is_some(),
        voice: thing.report.voice.is_some(),
        answer: thing.answer.clone(),
        trail: thing.trail.render_html(&w, today)?,
        danger: thing.danger.render_html(ctx)?,
        danger_runs: thing.danger.is_danger_open(),
        is_lowered_only_above: thing.danger.is_lowered_only_above(held.party),
        can_become_danger: thing.can_become_danger,
        hazards: web::parts::danger::list_hazard_options(&w, Some("referral-choose")),
        open: ticket.open,
        acts: ticket.can_be_handled_by(held.party) && !held.names_user,
        own_page: (held.party == HandlingParty::COMMITTEE)
            .then(|| if fault { format!("/faults/{id}") } else { format!("/needs/{id}") }),
        // The committee sorts and answers an ordinary need on its own page.
        reports_progress: held.reports_progress
            && !held.names_user
            && (held.party != HandlingParty::COMMITTEE || thing.danger.is_danger_open()),
        fault,
        published: ticket.public || thing.must_become_public,
        asks_title: thing.must_become_public,
        has_come_back: thing.has_come_back,
        hands_on: ticket.lowest_desk == GovernmentLevel::Village,
        outcomes: if fault {
            FAULT_ANSWER_STATES
                .iter()
                .map(|one| (one.as_str().to_owned(), w.t(&format!("referral-outcome-{}", one.as_str()))))
                .collect()
        } else {
            let is_private = !ticket.public && !thing.must_become_public;
            let advice = is_private.then(|| (NeedOutcome::Answered.as_str(), NeedOutcome::Answered));
            let decisions = [NeedOutcome::WillDo, NeedOutcome::Refused]
                .into_iter()
                .filter_map(|outcome| Some((outcome.adoption()?.as_str(), outcome)));

            advice
                .into_iter()
                .chain(decisions)
                .map(|(value, outcome)| (value.to_owned(), w.enum_label(outcome)))
                .collect()
        },
        offices,
        form,
        layout: PageLayout::for_place(ctx, &held.ancestors)
            .barring("act", held.names_user.then_some(&civic::intake::need::NeedRefusal::HandlerNamed)),
    }))
}

pub(super) async fn show_referral(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let held = load_authorised_ticket(&ctx, &id).await?;
    let mut page = build_referral_page(&ctx, &held, FormState::empty(&ctx.app))?;
    let done =
        ["answered", "handed", "marked", "lowered", "progress"].into_iter().find(|word| asked.has_value("done", word));
    page.0.note = done.map(|word| ctx.locale().t(&format!("referral-done-{word}")));
    page.render_ok()
}

pub(super) async fn download_photo(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let thing = load_authorised_ticket(&ctx, &id).await?.thing;
    let photo =
        if asked.value("step").is_empty() { thing.report.photo } else { thing.trail.find_photo(asked.value("step")) };
    serve_private_photo(&ctx, photo, &asked).await
}

pub(super) async fn download_voice_recording(
    ctx: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response> {
    let audio = load_authorised_ticket(&ctx, &id).await?.thing.report.voice;
    voice_note::serve_voice_note(&ctx, audio.filter(|_| !voice_note::asks_for_draft(&ctx)), &headers).await
}
