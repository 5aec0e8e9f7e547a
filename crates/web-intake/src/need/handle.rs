//! The staff page of one need: the resident's own words, and the committee's forms to triage, merge and answer it.

use super::filing;
use super::look_alikes::{SimilarMatterSearch, SimilarMatterView, find_matter_following_merge};
use super::slip::{AnswerView, DeadlineView, build_answer_view, build_deadline_view, describe_deadline_rule};
use crate::complaint::hand_over;
use crate::complaint::pass::{self, HandlingLevelOptionView};
use crate::need::matter_kind_options;
use app::error::RefusalMessage as Refused;
use app::intake::need::{check_handler_is_not_named, is_account_named, refusals_to_error};
use app::intake::referral::trail::ReferralHistory;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use civic::decide::promise::source::PromiseTerms;
use civic::id::{AccountId, MatterId, NeedId, PlaceId};
use civic::intake::answer::AnswerDelivery;
use civic::intake::need::{
    AdoptionDecision, AnswerForm, Need, NeedEntryPoint, NeedRefusal, NeedState, PriorityReason, TriageDecision,
    TriageForm, triage_need as sorted,
};
use civic::intake::referral::HandlingParty;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{Category, DecisionStageState, Matter, merge_matters as merged};
use civic::people::organisation::Organisation;
use civic::people::place::{Place, find_village, format_full_place_name};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::refusal::{RefusalKind, Refuse};
use civic::stage::MatterKind;
use civic::time::Day;
use civic::token::StrEnum;
use store::intake::referral::{TicketId, forward_ticket, load_ticket, merge_and_transfer_referral};
use store::intake::{answer, need};
use store::lifecycle::matter;
use store::people::place;
use store::{Entity, Tx, UnitOfWork, files};
use web::parts::need::allocate_public_number;
use web::parts::{referral, voice_note};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

struct NeedData {
    need: Need,
    own: Matter,
    living: Matter,
    line: Vec<Place>,
    /// The places that can be assigned to the matter during triage.
    places: Vec<Place>,
    trail: ReferralHistory,
    danger: web::parts::danger::clock::DangerDeadlineCountdown,
    /// The organisations to which the need can be referred.
    offices: Vec<Organisation>,
    answer: Option<AnswerDelivery>,
    media_type: Option<String>,
    helper: Option<String>,
    owner: Option<String>,
    same: Option<Matter>,
    alikes: Vec<Matter>,
    /// The number of needs that an answer submitted on this page will be sent to.
    together: usize,
    /// Whether the need names the user, who may then only pass it up.
    names_user: bool,
    /// The location map, as rendered HTML.
    map: String,
}

impl NeedData {
    fn place_path(&self) -> Vec<PlaceId> {
        self.line.iter().map(|place| place.id).collect()
    }
}

/// The account's name; `None` for a closed account.
fn find_account_name(tx: &mut Tx<'_>, id: Option<AccountId>) -> Result<Option<String>> {
    match id {
        Some(id) => Ok(tx.get(id)?.name),
        None => Ok(None),
    }
}

/// Lists the needs that also receive an answer to `need`: all unanswered needs of the same matter.
fn list_answer_recipients(tx: &mut Tx<'_>, need: &Need, living: &Matter) -> Result<Vec<Need>> {
    if !living.is_public() {
        return Ok(vec![need.clone()]);
    }
    let all = need::list_by_matter(tx, living.id)?;
    let waiting = |n: &Need| matches!(n.state, NeedState::Sorted | NeedState::Merged);
    Ok(all.into_iter().filter(|n| n.id == need.id || waiting(n)).collect())
}

async fn load_need(ctx: &RequestContext, id: NeedId) -> Result<NeedData> {
    let (today, user) = (ctx.today, ctx.account().ok());
    let loaded = ctx
        .read_transaction(move |tx| {
            let need = need::get_excluding_complaints(tx, id)?;
            let own = tx.get(need.matter)?;
            let living = matter::get_following_merge(tx, need.matter)?;
            let line = place::ancestors(tx, need.place)?;
            let media_type = match need.audio {
                Some(audio) => Some(files::get(tx, audio)?.media_type),
                None => None,
            };
            let same = match need.same_as {
                Some(same) => Some(tx.get(same)?),
                None => None,
            };
            let mut alikes = if can_merge(&own) {
                SimilarMatterSearch::from_need(&need, &own).find_matches(tx, &line)?
            } else {
                Vec::new()
            };
            alikes.retain(|one| one.id != living.id && same.as_ref().is_none_or(|same| same.id != one.id));
            Ok(NeedData {
                answer: answer::find_by_need(tx, need.id)?,
                names_user: user.map(|user| is_account_named(tx, user, &need, today)).transpose()?.unwrap_or_default(),
                helper: find_account_name(tx, need.helper)?,
                owner: find_account_name(tx, need.owner)?,
                together: list_answer_recipients(tx, &need, &living)?.len(),
                places: filing::list_candidate_places(tx, &line, today)?,
                trail: ReferralHistory::load_for_need(tx, &need, &living)?,
                danger: web::parts::danger::clock::DangerDeadlineCountdown::load(tx, TicketId::Need(id))?,
                offices: store::intake::remit::list_referable_offices(
                    tx,
                    &line.iter().map(|place| place.id).collect::<Vec<_>>(),
                )?,
                media_type,
                same,
                alikes,
                need,
                own,
                living,
                line,
                map: String::new(),
            })
        })
        .await?;
    Ok(NeedData { map: web::map::figure::render_small_map(ctx, loaded.need.point).await?, ..loaded })
}

/// Whether the matter can still be merged into another.
fn can_merge(own: &Matter) -> bool {
    own.merged_into.is_none()
        && !own.is_private()
        && matches!(
            own.plan,
            DecisionStageState::Raised
                | DecisionStageState::Sorted
                | DecisionStageState::Answered
                | DecisionStageState::Topic
        )
}

/// Authorises access for the staff of the need's place. A private need is visible only to the committee.
fn authorise_need(ctx: &RequestContext, loaded: &NeedData) -> Result<Option<StaffRole>> {
    let path = loaded.place_path();
    let post = ctx.authorise(&path, Visibility::Draft)?;
    if loaded.need.is_private() && !ctx.is_allowed(Action::HandleNeeds, &path) {
        return Err(Error::NotFound);
    }
    Ok(post)
}

struct VoiceNoteView {
    href: String,
    plays: bool,
}

struct NeedMatterView {
    href: String,
    number: String,
    title: String,
    state: String,
    prepare: Option<String>,
}

#[derive(Template)]
#[template(path = "intake/need/need.html")]
struct NeedPage {
    v: PageLayout,
    note: Option<String>,
    href: String,
    back: String,
    title: String,
    state: String,
    clock: Option<DeadlineView>,
    rule: Option<String>,
    facts: Vec<(String, String)>,
    what: Option<String>,
    voice: Option<VoiceNoteView>,
    gone: bool,
    map: String,
    pictured: bool,
    /// Whether the user may transcribe the voice note.
    transcribes: bool,
    /// Whether the user may publish the photo or map point.
    publishes: bool,
    public_text: Option<String>,
    matter: Option<NeedMatterView>,
    merged: bool,
    private: bool,
    answer: Option<AnswerView>,
    arrival: Option<String>,
    same: Option<SimilarMatterView>,
    alikes: Vec<SimilarMatterView>,
    sort: Option<FormState>,
    merge: Option<FormState>,
    reply: Option<FormState>,
    asks_adoption: bool,
    together: usize,
    arrive: Option<FormState>,
    phone: Option<String>,
    pass: FormState,
    desks: Vec<HandlingLevelOptionView>,
    hand: Option<FormState>,
    handed: Option<String>,
    prints: bool,
    ways: Vec<(String, String)>,
    places: Vec<(String, String)>,
    trail: String,
    /// Rendered HTML: a danger's deadline countdown, and an idea's links.
    danger: String,
    idea: String,
    marks: Option<String>,
    /// Link to the page for referring the need to an office.
    refer: Option<String>,
    offices: Vec<(String, String)>,
    kinds: Vec<(String, String)>,
    sortings: Vec<(String, String)>,
    categories: Vec<(&'static str, String)>,
    pressings: Vec<(&'static str, String)>,
    adoptions: Vec<(String, String)>,
}

/// Identifies one of the page's forms, to show it again with errors.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NeedFormKind {
    Sort,
    Merge,
    Reply,
    Arrive,
    Pass,
    Hand,
}

fn list_checkbox_options<T: StrEnum>(w: &Locale) -> Vec<(&'static str, String)> {
    T::ALL.iter().map(|token| (token.as_str(), w.enum_label(*token))).collect()
}

/// Lists the need's details as (label, value).
fn build_detail_rows(loaded: &NeedData, w: &Locale, today: Day) -> Vec<(String, String)> {
    let need = &loaded.need;
    let mut facts = Vec::new();
    let mut add = |key: &str, value: Option<String>| {
        if let Some(value) = value {
            facts.push((w.t(&format!("needs-{key}")), value));
        }
    };
    add("spot", need.spot.clone());
    add("place", Some(format_full_place_name(&loaded.line)));
    add("who", Some(need.name.clone().unwrap_or_else(|| w.enum_label(need.who))));
    add("helper", loaded.helper.clone());
    add("raised", Some(w.join_list(&[&w.format_day(&need.raised, &today), &w.enum_label(need.via)])));
    add(
        "channel",
        (need.via != civic::intake::need::SubmissionChannel::Partner).then(|| w.enum_label(need.reply_channel)),
    );
    add("affected", need.affected.map(|a| w.enum_label(a)));
    add("surname", need.show_surname.then(|| w.t("needs-surname-yes")));
    let about: Vec<String> = loaded.own.categories.iter().map(|c| w.enum_label(*c)).collect();
    let about: Vec<&str> = about.iter().map(String::as_str).collect();
    add("about", (!about.is_empty()).then(|| w.join_list(&about)));
    add("sorting", need.sorting.map(|s| w.enum_label(s)));
    let pressing: Vec<String> = need.pressing.iter().map(|p| w.enum_label(*p)).collect();
    let pressing: Vec<&str> = pressing.iter().map(String::as_str).collect();
    add("pressing", (!pressing.is_empty()).then(|| w.join_list(&pressing)));
    add("referred", need.referred_to.clone());
    add("owner", loaded.owner.clone());
    facts
}

fn build_need_page(
    ctx: &RequestContext,
    loaded: &NeedData,
    shown: Option<(NeedFormKind, FormState)>,
    note: Option<String>,
) -> Result<Page<NeedPage>> {
    let (w, today) = (ctx.locale(), ctx.today);
    let NeedData { need, own, living, line, .. } = loaded;
    let path = loaded.place_path();
    let handles = ctx.is_allowed(Action::HandleNeeds, &path) && !loaded.names_user;
    let note = note.or_else(|| (loaded.names_user && need.is_open()).then(|| w.t("refusal-need-handler-named")));
    let fresh = || {
        FormState::empty(&ctx.app).with_value("day", today.to_string()).with_value("kind", MatterKind::Works.as_str())
    };
    let fresh = || match loaded.trail.proposed_office() {
        Some(office) => fresh()
            .with_value("sorting", TriageDecision::Government.as_str())
            .with_value("office", office.id.to_string()),
        None => fresh(),
    };
    let offices = loaded.offices.iter().map(|one| (one.id.to_string(), one.name.clone()));
    let part = |part: NeedFormKind, there: bool| {
        (handles && there).then(|| match &shown {
            Some((one, f)) if *one == part => f.clone(),
            _ => own.categories.iter().fold(fresh(), |f, category| f.with_value("category", category.as_str())),
        })
    };
    let private = need.is_private();
    let matter = living.number.as_ref().map(|number| NeedMatterView {
        href: format!("/m/{number}"),
        title: living.title.clone().unwrap_or_default(),
        state: app::lifecycle::matter::format_state_label(living.plan, living.stages, &w),
        prepare: ctx.is_allowed(Action::PrepareTopic, &path).then(|| format!("/m/{number}/prepare")),
        number: number.to_string(),
    });
    let waits = loaded.answer.as_ref().filter(|one| !one.is_delivered());
    let alike = |matter: &Matter| SimilarMatterView::new(matter, &w, false);
    let village = find_village(line).map(|p| p.code.to_string());
    Ok(Page(NeedPage {
        note,
        href: format!("/needs/{}", need.id),
        back: format!("/needs?v={}", village.unwrap_or_default()),
        title: own.title.clone().unwrap_or_else(|| match need.door {
            NeedEntryPoint::Need => w.t("needs-one"),
            door => w.enum_label(door),
        }),
        clock: build_deadline_view(need, &w, today)
            .filter(|_| !loaded.danger.is_danger_open())
            .map(|clock| clock.with_responsible_office(need, &loaded.trail, &w, today)),
        state: if need.is_reopened() { w.t("follow-up-is-back") } else { w.enum_label(need.state) },
        rule: None,
        facts: build_detail_rows(loaded, &w, today),
        what: need.what.clone(),
        voice: loaded.media_type.as_deref().map(|media_type| VoiceNoteView {
            href: format!("/needs/{}/voice", need.id),
            plays: voice_note::is_playable_in_browser(media_type),
        }),
        gone: need.what.is_none() && need.audio.is_none() && need.photo.is_none(),
        map: loaded.map.clone(),
        pictured: need.photo.is_some(),
        transcribes: handles && need.audio.is_some(),
        publishes: handles && living.can_publish_media_of_need(need) && (need.photo.is_some() || need.point.is_some()),
        public_text: need.public_text.clone(),
        merged: own.merged_into.is_some(),
        matter,
        private,
        answer: build_answer_view(need, loaded.answer.as_ref(), &w, today),
        arrival: loaded.answer.as_ref().map(|one| w.join_list(&[&w.enum_label(one.channel), &w.enum_label(one.state)])),
        same: loaded.same.as_ref().filter(|_| can_merge(own)).and_then(|m| SimilarMatterView::new(m, &w, true)),
        alikes: loaded.alikes.iter().filter_map(alike).collect(),
        sort: part(NeedFormKind::Sort, need.state == NeedState::Raised),
        merge: part(NeedFormKind::Merge, can_merge(own)),
        reply: part(
            NeedFormKind::Reply,
            loaded.danger.is_danger_open() || matches!(need.state, NeedState::Sorted | NeedState::Merged),
        ),
        asks_adoption: !private,
        together: loaded.together,
        arrive: part(NeedFormKind::Arrive, waits.is_some()),
        phone: waits.and_then(|one| one.number_to_call(need)).filter(|_| handles).map(str::to_owned),
        // Anyone who can read the need may escalate it to a higher office, because it may be about the person who
        // handles it.
        pass: match &shown {
            Some((NeedFormKind::Pass, f)) => f.clone(),
            _ => FormState::empty(&ctx.app),
        },
        desks: pass::build_handling_level_options(need.escalation_targets(), line, &w),
        hand: part(NeedFormKind::Hand, private),
        handed: hand_over::describe_hand_over(need, &w, today),
        prints: need.handed.is_some(),
        ways: hand_over::list_hand_over_options(&w),
        places: filing::build_place_options(ctx, &loaded.places, line),
        trail: loaded.trail.render_html(&w, today)?,
        danger: loaded.danger.render_html(ctx)?,
        idea: String::new(),
        marks: (handles && need.is_open() && !private).then(|| format!("/referrals/{}#danger", need.id)),
        refer: (handles && need.is_open() && !private && !loaded.offices.is_empty())
            .then(|| format!("/referrals/{}", need.id)),
        offices: std::iter::once((String::new(), w.t("referral-sort-table"))).chain(offices).collect(),
        kinds: matter_kind_options(&w),
        sortings: w.enum_select_options(TriageDecision::ALL),
        categories: list_checkbox_options::<Category>(&w),
        pressings: list_checkbox_options::<PriorityReason>(&w),
        adoptions: w.enum_select_options(AdoptionDecision::ALL),
        v: PageLayout::for_place(ctx, line),
    }))
}

async fn render_need_page(
    ctx: &RequestContext,
    loaded: &NeedData,
    shown: Option<(NeedFormKind, FormState)>,
    note: Option<String>,
    status: StatusCode,
) -> Result<Response> {
    let mut page = build_need_page(ctx, loaded, shown, note)?;
    page.0.idea = crate::idea::render_idea_links_for_need(
        ctx,
        &loaded.need,
        ctx.is_allowed(Action::PrepareTopic, &loaded.place_path()),
    )
    .await?;
    if page.0.clock.is_some() {
        let rules = ctx.app.rules(ctx.county.id).await?;
        page.0.rule = describe_deadline_rule(&loaded.need, &rules, &ctx.locale());
    }
    page.render_with_status(status)
}

fn parse_need_id(id: &str) -> Result<NeedId> {
    NeedId::parse(id).ok_or(Error::NotFound)
}

pub(super) async fn show_need(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let loaded = load_need(&ctx, parse_need_id(&id)?).await?;
    if let Err(refused) = authorise_need(&ctx, &loaded) {
        return referral::redirect_office_user_to_referral(&ctx, &id, refused).await;
    }
    let done = ["sorted", "merged", "answered", "arrived", "handed", "option"]
        .into_iter()
        .find(|word| *word == fields.value("done"));
    let note = done.map(|word| ctx.locale().t(&format!("needs-done-{word}")));
    render_need_page(&ctx, &loaded, None, note, StatusCode::OK).await
}

/// Serves the voice note to users who may read the need.
pub(super) async fn download_voice_note(
    ctx: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response> {
    let loaded = load_need(&ctx, parse_need_id(&id)?).await?;
    authorise_need(&ctx, &loaded)?;
    voice_note::serve_voice_note(&ctx, loaded.need.audio, &headers).await
}

pub(super) async fn save_transcript(ctx: RequestContext, Path(id): Path<String>, f: FormState) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let post = authorise_need(&ctx, &load_need(&ctx, id).await?)?;
    web::parts::transcript::save_transcript(&ctx, post, f, format!("/needs/{id}"), move |uow, heard| {
        let one = need::get_excluding_complaints(uow.tx, id)?;
        check_handler_is_not_named(uow, &one)?;
        let said = one.what.as_deref().unwrap_or_default();
        let what = civic::transcript::append_transcript(said, one.audio, heard, civic::intake::need::NEED_TEXT_MAX)
            .refuse()?;
        uow.update(&Need { what: Some(what), ..one }, AuditVerb::Change)?;
        Ok(())
    })
    .await
}

/// Serves the photo to users who may read the need.
pub(super) async fn download_photo(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let loaded = load_need(&ctx, parse_need_id(&id)?).await?;
    authorise_need(&ctx, &loaded)?;
    web::serve_private_photo(&ctx, loaded.need.photo, &asked).await
}

/// Shows the page again with the form's errors, or returns the error if the page would not show that form.
async fn show_form_errors(
    ctx: &RequestContext,
    id: NeedId,
    part: NeedFormKind,
    fields: &FormState,
    error: Error,
) -> Result<Response> {
    let loaded = load_need(ctx, id).await?;
    authorise_need(ctx, &loaded)?;
    let mut f = fields.clone();
    f.attach_refusal_or_propagate(error.clone(), "form", &ctx.locale(), &ctx.today)?;
    let page = build_need_page(ctx, &loaded, Some((part, f.clone())), None)?;
    let there = match part {
        NeedFormKind::Sort => page.0.sort.is_some(),
        NeedFormKind::Merge => page.0.merge.is_some(),
        NeedFormKind::Reply => page.0.reply.is_some(),
        NeedFormKind::Arrive => page.0.arrive.is_some(),
        NeedFormKind::Pass => !page.0.desks.is_empty(),
        NeedFormKind::Hand => page.0.hand.is_some(),
    };
    if !there {
        return Err(error);
    }
    render_need_page(ctx, &loaded, Some((part, f)), None, error.status()).await
}

/// Parses a group of checkboxes into enum values.
fn parse_checkboxes<T: StrEnum>(fields: &FormState, name: &str) -> Vec<T> {
    fields.all_values(name).filter_map(T::parse).collect()
}

/// Triages a need. A public need gets its public number here.
pub(super) async fn submit_triage(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let loaded = load_need(&ctx, id).await?;
    let post = authorise_need(&ctx, &loaded)?;
    let w = ctx.locale();
    let mut f = fields.clone();
    let chosen = filing::parse_place_and_kind(&ctx, &mut f, &loaded.places, &loaded.line);
    // A typed name refers to a body that is not among the registered organisations, and overrides the preselected
    // office.
    let registered =
        f.value("sorting") == TriageDecision::Government.as_str() && f.value("referred_to").trim().is_empty();
    let picks = registered && !f.value("office").is_empty();
    let picked = if picks { web::parts::remit::parse_office_field(&mut f, &loaded.offices, &w).cloned() } else { None };
    let chosen = chosen.filter(|_| f.is_valid());
    let (Some(sorting), Some((at, kind))) = (f.parse_enum::<TriageDecision>("sorting", &w), chosen) else {
        return match loaded.need.state {
            NeedState::Raised => {
                render_need_page(&ctx, &loaded, Some((NeedFormKind::Sort, f)), None, StatusCode::UNPROCESSABLE_ENTITY)
                    .await
            }
            at => Err(Error::refused(&NeedRefusal::State { at })),
        };
    };
    let owner = ctx.account()?;
    let (typed, handed) = (fields.clone(), hand_over::parse_hand_over_day(&ctx, &loaded.need, &fields));
    let done = idempotent_write(&ctx, post, &fields, move |uow| {
        let need = need::get_excluding_complaints(uow.tx, id)?;
        check_handler_is_not_named(uow, &need)?;
        let own = uow.get(need.matter)?;
        let own = if sorting.is_public() { own.with_place_and_kind(at, kind) } else { own };
        let line = place::ancestors(uow.tx, own.place)?;
        let number = if sorting.is_public() { allocate_public_number(uow.tx, &line, uow.today)? } else { None };
        let (categories, pressing) =
            (parse_checkboxes::<Category>(&typed, "category"), parse_checkboxes::<PriorityReason>(&typed, "pressing"));
        let mut office = picked.clone();
        for category in categories.iter().take(civic::lifecycle::matter::MATTER_CATEGORIES_MAX) {
            if registered && office.is_none() {
                office = store::intake::remit::find_responsible_office(uow.tx, *category, own.place)?;
            }
        }
        let form = TriageForm {
            sorting,
            title: typed.value("title"),
            public_text: typed.value("public_text"),
            categories: &categories,
            pressing: &pressing,
            owner,
            referred_to: office.as_ref().map_or(typed.value("referred_to"), |office| office.name.as_str()),
            handed: Some(handed.clone()?),
        };
        let (need, own) = sorted(&need, &own, &form, number, uow.today).map_err(|faults| refusals_to_error(&faults))?;
        uow.update(&own, AuditVerb::Sort)?;
        uow.update(&need, AuditVerb::Sort)?;
        if let Some(office) = &office
            && load_ticket(uow.tx, TicketId::Need(id))?.organisation() != Some(office.id)
        {
            forward_ticket(uow, TicketId::Need(id), HandlingParty::COMMITTEE, Some(office.id), "")?.refuse()?;
        }
        Ok(format!("/needs/{id}?done=sorted"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Sort, &fields, error).await
        }
        done => done,
    }
}

/// Escalates a need to the township or county. The responsible office is checked inside the transaction, so that a
/// resubmitted form gets its original response.
pub(super) async fn escalate_to_higher_office(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let path =
        ctx.read_transaction(move |tx| Ok(tx.get(id).and_then(|need| place::ancestor_ids(tx, need.place))?)).await?;
    let post = ctx.authorise(&path, Visibility::Draft)?;
    let (own, typed, rules) = (ctx.clone(), fields.clone(), ctx.app.rules(ctx.county.id).await?);
    let done = idempotent_write(&ctx, post, &fields, move |uow| {
        let need = need::get_excluding_complaints(uow.tx, id)?;
        if need.is_private() && !own.is_allowed(Action::HandleNeeds, &path) {
            return Err(Error::NotFound);
        }
        pass::save_escalation(uow, &rules, &need, pass::parse_handling_level(&typed)?)?;
        Ok("/needs?done=passed".to_owned())
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Pass, &fields, error).await
        }
        done => done,
    }
}

/// Records that a private case was handed to another body for mediation or investigation: a further hand-over, or one
/// missing from an old case.
pub(super) async fn hand_over_private_case(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let post = authorise_need(&ctx, &load_need(&ctx, id).await?)?;
    let (own, typed) = (ctx.clone(), fields.clone());
    let done = idempotent_write(&ctx, post, &fields, move |uow| {
        let need = need::get_excluding_complaints(uow.tx, id)?;
        check_handler_is_not_named(uow, &need)?;
        hand_over::save_hand_over(uow, &own, &need, &typed)?;
        Ok(format!("/needs/{id}?done=handed"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Hand, &fields, error).await
        }
        done => done,
    }
}

pub(super) async fn show_hand_over_note(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    ctx.account()?;
    let loaded = load_need(&ctx, parse_need_id(&id)?).await?;
    authorise_need(&ctx, &loaded).map_err(|_| Error::NotFound)?;
    hand_over::render_hand_over_note(&ctx, &loaded.need, &loaded.line, format!("/needs/{}", loaded.need.id))
}

/// Merges a matter, with all matters previously merged into it, into another.
fn apply_merge(uow: &mut UnitOfWork<'_, '_>, from: MatterId, into: &Matter) -> Result<()> {
    let from = uow.get(from)?;
    let under = matter::list_merged_into(uow.tx, from.id)?;
    let done = merged(&from, into, &under).refuse()?;
    for moved in std::iter::once(&done.merged).chain(&done.moved) {
        uow.update(moved, AuditVerb::Merge)?;
    }
    // The target matter is unchanged, but its version is incremented, so that one of two concurrent merges in opposite
    // directions fails.
    done.survivor.change(uow.tx, uow.now)?;
    for old in need::list_created_with_matter(uow.tx, from.id)? {
        if old.state == NeedState::Withdrawn {
            continue;
        }
        let new = old.mark_merged().refuse()?;
        if new != old {
            uow.update(&new, AuditVerb::Merge)?;
        }
    }
    Ok(())
}

/// Merges a need's matter into a public matter. Both residents stay credited, and both receipt codes stay valid.
pub(super) async fn merge_need(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let loaded = load_need(&ctx, id).await?;
    let post = authorise_need(&ctx, &loaded)?;
    let typed = [fields.value("number"), fields.value("into")].into_iter().find(|v| !v.trim().is_empty());
    let number = match typed.map(PublicNumber::parse) {
        Some(Ok(number)) => number,
        Some(Err(refusal)) => {
            return show_form_errors(&ctx, id, NeedFormKind::Merge, &fields, merge_target_error(refusal.key())).await;
        }
        None => {
            return show_form_errors(&ctx, id, NeedFormKind::Merge, &fields, merge_target_error("field-choose")).await;
        }
    };
    let (own, rules) = (ctx.clone(), ctx.app.rules(ctx.county.id).await?);
    let done = idempotent_write(&ctx, post, &fields, move |uow| {
        let need = need::get_excluding_complaints(uow.tx, id)?;
        check_handler_is_not_named(uow, &need)?;
        let into =
            find_matter_following_merge(uow.tx, &number)?.ok_or_else(|| merge_target_error("need-number-unknown"))?;
        // A handler of one village may not merge into another village's matter.
        let there = place::ancestor_ids(uow.tx, into.place)?;
        if !own.is_allowed(Action::HandleNeeds, &there) {
            return Err(Error::Forbidden);
        }
        merge_and_transfer_referral(uow, need.matter, &rules, |uow| apply_merge(uow, need.matter, &into))?;
        Ok(format!("/needs/{id}?done=merged"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Merge, &fields, error).await
        }
        done => done,
    }
}

/// An error on the `into` field for a missing merge target.
fn merge_target_error(key: &'static str) -> Error {
    let answer = Refused { kind: RefusalKind::Invalid, key, values: Vec::new(), field: Some("into"), rule: None };
    Error::Refused(Box::new(answer))
}

/// Answers a need and all other unanswered needs of the same matter, each on its chosen channel.
pub(super) async fn submit_answer(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let loaded = load_need(&ctx, id).await?;
    let post = authorise_need(&ctx, &loaded)?;
    let app = ctx.app.clone();
    let mut typed = fields.clone();
    let Some(due) = typed.parse_optional_day("due", &ctx.locale()) else {
        return render_need_page(
            &ctx,
            &loaded,
            Some((NeedFormKind::Reply, typed)),
            None,
            StatusCode::UNPROCESSABLE_ENTITY,
        )
        .await;
    };
    let done = idempotent_write(&ctx, post, &fields, move |uow| {
        let form = AnswerForm {
            reply: typed.value("reply"),
            adoption: AdoptionDecision::parse(typed.value("adoption")),
            reason: typed.value("reason"),
        };
        let matter =
            app::intake::referral::answer::answer_need_and_notify(uow, &app, HandlingParty::COMMITTEE, id, &form)?;
        if let Some(due) = due {
            let clause = PromiseTerms::from_need_answer(&uow.get(id)?, &matter, due, uow.today).refuse()?;
            store::decide::promise::source::sync_promise_with_answer(uow, &clause, matter.id)?;
        }
        Ok(format!("/needs/{id}?done=answered"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Reply, &fields, error).await
        }
        done => done,
    }
}

/// Records that an answer was delivered orally or on paper.
pub(super) async fn record_answer_delivery(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let loaded = load_need(&ctx, id).await?;
    let post = authorise_need(&ctx, &loaded)?;
    let mut f = fields.clone();
    let day = f.parse_day("day", &ctx.locale());
    let Some(day) = day else {
        return render_need_page(
            &ctx,
            &loaded,
            Some((NeedFormKind::Arrive, f)),
            None,
            StatusCode::UNPROCESSABLE_ENTITY,
        )
        .await;
    };
    let by = ctx.account()?;
    let handed = fields.has_value("how", "handed");
    let done = idempotent_write(&ctx, post, &fields, move |uow| {
        need::get_excluding_complaints(uow.tx, id)?;
        let one = answer::find_by_need(uow.tx, id)?.ok_or(Error::NotFound)?;
        save_manual_answer_delivery(uow, &one, handed, by, day)?;
        Ok(format!("/needs/{id}?done=arrived"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Arrive, &fields, error).await
        }
        done => done,
    }
}

/// Stores the manual delivery of an answer, and erases the phone number.
pub(crate) fn save_manual_answer_delivery(
    uow: &mut UnitOfWork<'_, '_>,
    one: &AnswerDelivery,
    handed: bool,
    by: AccountId,
    day: Day,
) -> Result<()> {
    let new = if handed {
        one.mark_delivered_on_paper(by, day, uow.today)
    } else {
        one.mark_told_in_person(by, day, uow.today)
    }
    .refuse()?;
    uow.update(&new, AuditVerb::Deliver)?;
    Ok(answer::erase_need_phone_number(uow, one.need)?)
}
