//! The staff page of one need: the resident's own words, and the committee's forms to triage, merge and answer it.

use super::comeback::ComebackView;
use super::filing;
use super::look_alikes::{LookAlikes, SimilarMatterSearch, SimilarMatterView};
use super::outcome::OutcomeFields;
use super::slip::{AnswerView, build_answer_view, build_deadline_view, describe_deadline_rule};
use super::suggestions::{load_suggested_title, suggest_category, suggest_public_text};
use crate::complaint::hand_over;
use crate::complaint::pass::{self, HandlingLevelOptionView};
use app::decide::promise::settle::list_promises_to_settle;
use app::intake::need::{find_danger_words, is_account_named};
use app::intake::referral::trail::ReferralHistory;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use civic::decide::promise::Promise;
use civic::id::{AccountId, NeedId, PlaceId, SurveyId};
use civic::intake::answer::{AnswerDelivery, ReplyChannel};
use civic::intake::need::{Need, NeedEntryPoint, NeedOutcome, NeedState, NeedStep};
use civic::lifecycle::matter::{Matter, MatterStep};
use civic::people::organisation::Organisation;
use civic::people::place::{Place, find_village, format_full_place_name};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use store::intake::referral::TicketId;
use store::intake::{answer, need};
use store::people::place;
use store::{Tx, files};
use web::parts::promise::settle::{OtherPromises, describe_other_promises};
use web::parts::{referral, voice_note};
use web::pattern::{Link, Record, TagKind};
use web::{FormState, Page, PageLayout, RequestContext};

pub(super) struct NeedData {
    /// A proposal is neither merged nor passed up.
    is_proposal: bool,
    may_merge: bool,
    suggested_title: String,
    pub(super) need: Need,
    own: Matter,
    living: Matter,
    pub(super) ancestors: Vec<Place>,
    /// The places that can be assigned to the matter during triage.
    pub(super) places: Vec<Place>,
    trail: ReferralHistory,
    danger: web::parts::danger::clock::DangerDeadlineCountdown,
    promises_to_settle: Vec<Promise>,
    /// The organisations to which the need can be referred.
    pub(super) offices: Vec<Organisation>,
    answer: Option<AnswerDelivery>,
    /// Whether a new card or phone of the raiser would not show the answer that waits for her there.
    is_hidden_from_new_sign_in: bool,
    media_type: Option<String>,
    helper: Option<String>,
    owner: Option<String>,
    same: Option<Matter>,
    /// The address and title of the survey that the need came from.
    survey: Option<(String, String)>,
    alikes: LookAlikes,
    /// The number of needs that an answer submitted on this page will be sent to.
    together: usize,
    /// Whether the need names the user, who may then only pass it up.
    names_user: bool,
    /// The location map, as rendered HTML.
    map: String,
}

impl NeedData {
    fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
}

/// The account's name; `None` for a closed account.
fn find_account_name(tx: &mut Tx<'_>, id: Option<AccountId>) -> Result<Option<String>> {
    match id {
        Some(id) => Ok(tx.get(id)?.name),
        None => Ok(None),
    }
}

/// A member who has left office answers for no open need. The page then names only the body.
fn find_owner_name(tx: &mut Tx<'_>, need: &Need, today: civic::time::Day) -> Result<Option<String>> {
    let Some(owner) = need.owner else { return Ok(None) };
    if need.is_open() && store::people::standing::list_valid_by_account(tx, owner, today)?.is_empty() {
        return Ok(None);
    }
    find_account_name(tx, Some(owner))
}

/// A survey about a matter may have no title of its own.
fn link_survey(tx: &mut Tx<'_>, id: SurveyId) -> Result<(String, String)> {
    let survey = tx.get(id)?;
    let title = match survey.matter {
        Some(matter) if survey.title.is_none() => tx.get(matter)?.title,
        _ => survey.title,
    };
    Ok((format!("/surveys/{id}"), title.unwrap_or_default()))
}

/// Lists the needs that also receive an answer to `need`: all unanswered needs of the same matter.
fn list_answer_recipients(tx: &mut Tx<'_>, need: &Need, living: &Matter) -> Result<Vec<Need>> {
    if !living.is_public() || need.state == NeedState::Answered {
        return Ok(vec![need.clone()]);
    }
    let all = need::list_by_matter(tx, living.id)?;
    let waiting = |n: &Need| n.allows(NeedStep::Answer);
    Ok(all.into_iter().filter(|n| n.id == need.id || waiting(n)).collect())
}

pub(super) async fn load_need(ctx: &RequestContext, id: NeedId) -> Result<NeedData> {
    let (today, user) = (ctx.today, ctx.account().ok());
    let loaded = ctx
        .read_transaction(move |tx| {
            let need = need::get_excluding_complaints(tx, id)?;
            let own = tx.get(need.matter)?;
            let living = own.merged_into.map_or(Ok(own.clone()), |id| tx.get(id))?;
            let ancestors = place::ancestors(tx, need.place)?;
            let media_type = match need.audio {
                Some(audio) => Some(files::get(tx, audio)?.media_type),
                None => None,
            };
            let same = match need.same_as {
                Some(same) => Some(tx.get(same)?),
                None => None,
            };
            let may_merge = can_merge(tx, &need, &own)?;
            let mut alikes = if may_merge {
                SimilarMatterSearch::from_need(&need, &own).find_matches(tx, &ancestors)?
            } else {
                LookAlikes::default()
            };
            alikes.matters.retain(|one| {
                one.allows(MatterStep::Absorb)
                    && one.id != living.id
                    && same.as_ref().is_none_or(|same| same.id != one.id)
            });
            Ok(NeedData {
                answer: if need.reply.is_some() || !need.is_open() { answer::find_by_need(tx, need.id)? } else { None },
                is_hidden_from_new_sign_in: need.reply_channel == ReplyChannel::Site
                    && !need.is_open()
                    && !app::intake::need::is_shown_to_any_sign_in(tx, &need, today)?,
                is_proposal: app::intake::proposal::find_live_proposal(tx, &need)?.is_some(),
                names_user: user.map(|user| is_account_named(tx, user, &need, today)).transpose()?.unwrap_or_default(),
                helper: find_account_name(tx, need.helper)?,
                owner: find_owner_name(tx, &need, today)?,
                together: list_answer_recipients(tx, &need, &living)?.len(),
                places: if need.is_open() && !need.is_public() {
                    filing::list_candidate_places(tx, &ancestors, today)?
                } else {
                    Vec::new()
                },
                trail: ReferralHistory::load_for_need(tx, &need, &living)?,
                danger: web::parts::danger::clock::DangerDeadlineCountdown::load(tx, TicketId::Need(id))?,
                promises_to_settle: if need.door == NeedEntryPoint::Danger {
                    list_promises_to_settle(tx, living.id)?
                } else {
                    Vec::new()
                },
                offices: store::intake::remit::list_referable_offices(
                    tx,
                    &ancestors.iter().map(|place| place.id).collect::<Vec<_>>(),
                )?,
                survey: need.survey.map(|id| link_survey(tx, id)).transpose()?,
                media_type,
                same,
                alikes,
                need,
                own,
                living,
                ancestors,
                may_merge,
                suggested_title: String::new(),
                map: String::new(),
            })
        })
        .await?;
    Ok(NeedData {
        suggested_title: load_suggested_title(ctx, &loaded.need).await?,
        map: web::map::figure::render_small_map(ctx, loaded.need.point).await?,
        ..loaded
    })
}

/// Whether the matter can still be merged into another.
fn can_merge(tx: &mut Tx<'_>, need: &Need, own: &Matter) -> Result<bool> {
    let (_, own) = need.undo_household_triage(own);

    let is_allowed = own.allows(MatterStep::Merge) && !need.needs_own_answer();
    Ok(is_allowed && !(own.is_public() && super::handle::has_matter_ended(tx, own.id)?))
}

/// Whether the user may read what only some of the village's staff may: a confidential case, or a private answer.
pub(super) fn may_read_private_parts(ctx: &RequestContext, need: &Need, path: &[PlaceId]) -> bool {
    let is_overseen = need.comeback.is_some() && !need.is_confidential();
    ctx.is_allowed(Action::HandleNeeds, path) || (is_overseen && ctx.is_allowed(Action::OverseeAnswers, path))
}

/// Whether the need is closed to some of those who may read the place's needs. A danger is everybody's business.
pub(super) fn is_restricted(need: &Need) -> bool {
    need.is_confidential() || (need.is_answered_privately() && need.door != NeedEntryPoint::Danger)
}

/// Authorises access for the staff of the need's place.
pub(super) fn authorise_need(ctx: &RequestContext, loaded: &NeedData) -> Result<Option<StaffRole>> {
    let path = loaded.place_path();
    let role = ctx.authorise(&path, Visibility::Draft)?;
    if is_restricted(&loaded.need) && !may_read_private_parts(ctx, &loaded.need, &path) {
        return Err(Error::NotFound);
    }
    Ok(role)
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
    record: Record,
    layout: PageLayout,
    note: Option<String>,
    href: String,
    rule: Option<String>,
    spot: Option<String>,
    survey: Option<(String, String)>,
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
    /// The note that names the readers of a private need.
    privacy: Option<String>,
    comeback: Option<ComebackView>,
    earlier_reply: Option<String>,
    answer: Option<AnswerView>,
    arrival: Option<String>,
    same: Option<SimilarMatterView>,
    alikes: Vec<SimilarMatterView>,
    has_likely_duplicate: bool,
    sort: Option<FormState>,
    /// The end of the path to which `sort` is sent.
    outcome_route: &'static str,
    outcome_fields: OutcomeFields,
    pass_on: Option<FormState>,
    merge: Option<FormState>,
    /// The answer to a confidential case.
    reply: Option<FormState>,
    together: usize,
    arrive: Option<FormState>,
    phone: Option<String>,
    pass: FormState,
    desks: Vec<HandlingLevelOptionView>,
    hand: Option<FormState>,
    handed: Option<String>,
    prints: bool,
    ways: Vec<(String, String)>,
    trail: String,
    /// Rendered HTML: a danger's deadline countdown, and an idea's links.
    danger: String,
    idea: String,
    progress_href: Option<String>,
    others: OtherPromises,
    guessed_office: Option<String>,
}

/// Identifies one of the page's forms, to show it again with errors.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NeedFormKind {
    Sort,
    Merge,
    Reply,
    Arrive,
    Pass,
    PassOn,
    Hand,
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
    add("place", Some(format_full_place_name(&loaded.ancestors)));
    add("who", (!loaded.names_user).then(|| need.name.clone().unwrap_or_else(|| w.enum_label(need.who))));
    add("helper", loaded.helper.clone());
    add("raised", Some(w.join_list(&[&w.format_day(&need.raised, &today), &super::name_channel(need, w)])));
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

fn build_outcome_fields(ctx: &RequestContext, loaded: &NeedData, outcomes: &[NeedOutcome]) -> OutcomeFields {
    let need = &loaded.need;
    let fields = OutcomeFields::new(outcomes, need.is_feedback(&loaded.living), &ctx.locale());
    let words = need.what.as_deref().filter(|_| need.door != NeedEntryPoint::Danger);

    OutcomeFields {
        asks_title: fields.asks_title && !need.is_public(),
        danger_words: words.and_then(find_danger_words),
        places: filing::build_place_options(ctx, &loaded.places, &loaded.ancestors),
        ..fields
    }
}

fn build_record(ctx: &RequestContext, loaded: &NeedData, may_handle: bool) -> Record {
    let w = ctx.locale();
    let need = &loaded.need;
    let title = loaded.own.title.clone().unwrap_or_else(|| match need.door {
        NeedEntryPoint::Need => w.t("needs-one"),
        door => w.enum_label(door),
    });
    let state = match need.state {
        _ if need.needs_own_answer() => w.t("needs-came-back"),
        _ if need.is_reopened() => w.t("follow-up-is-back"),
        _ if need.is_open() && need.referred_to.is_some() => {
            w.enum_label(civic::lifecycle::status::StatusWord::Referred)
        }
        state => w.enum_label(state),
    };
    let village = find_village(&loaded.ancestors).map(|village| village.code.to_string()).unwrap_or_default();

    let mut record = Record::new(title, &w);
    record.set_state(state, TagKind::open_if(need.is_open()));
    record.head.crumbs = vec![Link::new(format!("/needs?v={village}"), w.t("nav-needs"))];

    // An open danger has its own clock.
    let clock = build_deadline_view(need, &w, ctx.today).filter(|_| !loaded.danger.is_danger_open());
    let clock = clock.map(|clock| clock.with_responsible_office(need, &loaded.trail, &w, ctx.today));
    record.next_step = clock.map(|clock| clock.into_next_step(need, may_handle));
    record
}

fn build_need_page(
    ctx: &RequestContext,
    loaded: &NeedData,
    shown: Option<(NeedFormKind, FormState)>,
    note: Option<String>,
) -> Result<Page<NeedPage>> {
    let (w, today) = (ctx.locale(), ctx.today);
    let NeedData { need, own, living, ancestors, .. } = loaded;
    let path = loaded.place_path();
    let handles = ctx.is_allowed(Action::HandleNeeds, &path) && !loaded.names_user;
    let note = note.or_else(|| {
        (loaded.names_user && need.is_open())
            .then(|| w.refusal_message(&civic::intake::need::NeedRefusal::HandlerNamed, &today))
    });

    let fresh = || {
        FormState::empty(&ctx.app)
            .with_value("day", today.to_string())
            .with_value("title", &loaded.suggested_title)
            .with_value("public_text", suggest_public_text(need))
    };
    let categories =
        if own.categories.is_empty() { Vec::from_iter(suggest_category(need)) } else { own.categories.clone() };
    let part = |part: NeedFormKind, there: bool| {
        (handles && there).then(|| match &shown {
            Some((one, form)) if *one == part => form.clone(),
            _ => categories.iter().fold(fresh(), |form, category| form.with_value("category", category.as_str())),
        })
    };
    let private = need.is_confidential();
    let stays_private = need.is_household_affair() && !need.must_become_public() && need.door != NeedEntryPoint::Danger;
    let mut outcomes = need.list_outcomes(living);
    // A proposal is answered in public.
    outcomes.retain(|outcome| !loaded.is_proposal || *outcome != civic::intake::need::NeedOutcome::Answered);
    let comeback = ComebackView::new(need, &w, today).filter(|_| need.awaits_answer_to_comeback());
    let matter = living.number.as_ref().map(|number| NeedMatterView {
        href: format!("/m/{number}"),
        title: living.title.clone().unwrap_or_default(),
        state: app::lifecycle::matter::format_status(living.status, &w),
        prepare: ctx.is_allowed(Action::PrepareTopic, &path).then(|| format!("/m/{number}/prepare")),
        number: number.to_string(),
    });
    let waits = loaded.answer.as_ref().filter(|one| !one.is_delivered());
    let alike = |matter: &Matter| SimilarMatterView::new(matter, &w, false);
    let trail = loaded.trail.clone();
    let trail = if handles { trail.with_photo_path(format!("/referrals/{}/photo", need.id)) } else { trail };

    let mut record = build_record(ctx, loaded, handles);
    let may_refer = handles && !outcomes.is_empty() && !loaded.offices.is_empty();
    let may_mark = handles && (need.allows(NeedStep::MarkDanger) || loaded.danger.is_danger_open()) && !private;
    record.head.button = may_refer.then(|| Link::new(format!("/referrals/{}", need.id), w.t("referral-hand")));
    record.offer_page(may_mark, format!("/referrals/{}#danger", need.id), "danger-change");

    Ok(Page(NeedPage {
        record,
        note,
        href: format!("/needs/{}", need.id),
        rule: None,
        spot: need.spot.clone(),
        survey: loaded.survey.clone(),
        facts: build_detail_rows(loaded, &w, today),
        what: need.what.clone(),
        outcome_route: if need.is_public() { "answer" } else { "sort" },
        outcome_fields: build_outcome_fields(ctx, loaded, &outcomes),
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
        privacy: if private { Some(w.t("needs-private")) } else { stays_private.then(|| w.t("needs-household")) },
        earlier_reply: need.answer_with_reason().filter(|_| may_read_private_parts(ctx, need, &path)),
        comeback,
        answer: build_answer_view(need, loaded.answer.as_ref(), &w, today),
        arrival: loaded.answer.as_ref().map(|one| {
            let state =
                if loaded.is_hidden_from_new_sign_in { w.t("answer-needs-slip") } else { w.enum_label(one.state) };
            w.join_list(&[&w.enum_label(one.channel), &state])
        }),
        same: loaded.same.as_ref().filter(|_| loaded.may_merge).and_then(|m| SimilarMatterView::new(m, &w, true)),
        has_likely_duplicate: !loaded.alikes.are_only_near && !loaded.alikes.matters.is_empty(),
        alikes: loaded.alikes.matters.iter().filter_map(alike).collect(),
        sort: part(NeedFormKind::Sort, !outcomes.is_empty()),
        merge: part(NeedFormKind::Merge, loaded.may_merge && !loaded.is_proposal),
        reply: part(NeedFormKind::Reply, private && need.allows(NeedStep::Answer)),
        pass_on: part(NeedFormKind::PassOn, !outcomes.is_empty() && !need.is_public() && !loaded.is_proposal),
        together: loaded.together,
        arrive: part(NeedFormKind::Arrive, waits.is_some()),
        phone: waits.and_then(|one| one.number_to_call(need)).filter(|_| handles).map(str::to_owned),
        // Anyone who can read the need may escalate it to a higher office, because it may be about the person who
        // handles it.
        pass: match &shown {
            Some((NeedFormKind::Pass, form)) => form.clone(),
            _ => FormState::empty(&ctx.app),
        },
        desks: pass::build_handling_level_options(
            if loaded.is_proposal || (handles && need.needs_own_answer()) { &[] } else { need.escalation_targets() },
            ancestors,
            &w,
        ),
        hand: part(
            NeedFormKind::Hand,
            private || (need.can_become_confidential(own) && !loaded.is_proposal && !loaded.danger.is_danger_open()),
        ),
        handed: hand_over::describe_hand_over(need, &w, today),
        prints: need.handed.is_some(),
        ways: hand_over::list_hand_over_options(&w),
        trail: trail.render_html(&w, today)?,
        danger: loaded.danger.render_html(ctx)?,
        idea: String::new(),
        others: describe_other_promises(&loaded.promises_to_settle, &w),
        progress_href: (handles && loaded.danger.is_danger_open()).then(|| format!("/referrals/{}", need.id)),
        guessed_office: loaded.trail.guessed_office().filter(|_| may_refer).map(|office| office.name.clone()),
        layout: PageLayout::for_place(ctx, ancestors),
    }))
}

pub(super) async fn render_need_page(
    ctx: &RequestContext,
    loaded: &NeedData,
    shown: Option<(NeedFormKind, FormState)>,
    note: Option<String>,
    status: StatusCode,
) -> Result<Response> {
    let mut page = build_need_page(ctx, loaded, shown, note)?;
    let reader =
        crate::idea::IdeaReader::Staff { prepares: ctx.is_allowed(Action::PrepareTopic, &loaded.place_path()) };
    page.0.idea = crate::idea::render_idea_links_for_need(ctx, &loaded.need, reader).await?;
    if page.0.record.next_step.is_some() {
        let rules = ctx.app.rules(ctx.county.id).await?;
        page.0.rule = describe_deadline_rule(&loaded.need, &rules, &ctx.locale());
    }
    page.render_with_status(status)
}

pub(super) fn parse_need_id(id: &str) -> Result<NeedId> {
    NeedId::parse(id).ok_or(Error::NotFound)
}

pub(super) async fn show_need(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let loaded = load_need(&ctx, parse_need_id(&id)?).await?;
    if let Err(refused) = authorise_need(&ctx, &loaded) {
        return referral::redirect_office_user_to_referral(&ctx, &id, refused).await;
    }
    let done = ["merged", "answered", "arrived", "handed", "option", "asked"]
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
    voice_note::serve_voice_note(
        &ctx,
        loaded.need.audio.filter(|_| !(loaded.need.is_complaint() && voice_note::asks_for_draft(&ctx))),
        &headers,
    )
    .await
}

/// Serves the photo to users who may read the need.
pub(super) async fn download_photo(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let loaded = load_need(&ctx, parse_need_id(&id)?).await?;
    authorise_need(&ctx, &loaded)?;
    web::serve_private_photo(&ctx, loaded.need.photo, &asked).await
}

/// Shows the page again with the form's errors, or returns the error if the page would not show that form.
pub(super) async fn show_form_errors(
    ctx: &RequestContext,
    id: NeedId,
    part: NeedFormKind,
    fields: &FormState,
    error: Error,
) -> Result<Response> {
    let loaded = load_need(ctx, id).await?;
    authorise_need(ctx, &loaded)?;
    // Only a confidential case has a form of its own for the answer.
    let part = if part == NeedFormKind::Reply && !loaded.need.is_confidential() { NeedFormKind::Sort } else { part };
    let mut form = fields.clone();
    form.attach_refusal_or_propagate(error.clone(), "form", &ctx.locale(), &ctx.today)?;
    let page = build_need_page(ctx, &loaded, Some((part, form.clone())), None)?;
    let there = match part {
        NeedFormKind::Sort => page.0.sort.is_some(),
        NeedFormKind::Merge => page.0.merge.is_some(),
        NeedFormKind::Reply => page.0.reply.is_some(),
        NeedFormKind::Arrive => page.0.arrive.is_some(),
        NeedFormKind::Pass => !page.0.desks.is_empty(),
        NeedFormKind::PassOn => page.0.pass_on.is_some(),
        NeedFormKind::Hand => page.0.hand.is_some(),
    };
    if !there {
        return Err(error);
    }
    render_need_page(ctx, &loaded, Some((part, form)), None, error.status()).await
}
