//! The receipt (slip) page, on which the holder of a receipt code follows a need and acts on it.

use super::comeback::{ComebackView, list_comeback_options};
use super::look_alikes::{SimilarMatterView, find_matter_following_merge};
use super::look_up::{describe_unknown_code, show_code_not_found};
use super::outcome::NotedOption;
use super::privacy::find_raisers_obstacle;
use crate::complaint::pass::{self, HandlingLevelOptionView};
use crate::complaint::{find_accessible_complaint, hand_over};
use crate::matter_details::describe_details;
use app::build::timeline::BuildStageRecords;
use app::intake::complaint::format_office_name;
use app::intake::referral::trail::ReferralHistory;
use app::lifecycle::matter::format_status;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::Response;
use civic::decide::promise::Promise;
use civic::intake::answer::AnswerDelivery;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::danger::HazardKind;
use civic::intake::need::{
    AdoptionDecision, Need, NeedEntryPoint, NeedOutcome, NeedState, NeedStep, PriorityReason, ReplyDeadlineStatus,
};
use civic::lifecycle::code::{PublicNumber, ReceiptCode};
use civic::lifecycle::matter::Matter;
use civic::lifecycle::privacy::PrivacyRefusal;
use civic::lifecycle::status::MatterStatus;
use civic::people::place::{Place, PlaceLevel};
use civic::people::presence::Presence;
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::rules::{RuleRef, Rules};
use civic::steps::Steps;
use civic::time::Day;
use store::Tx;
use store::intake::referral::TicketId;
use store::intake::{answer, need};
use store::lifecycle::matter;
use store::people::presence::load_presence;
use store::people::{erasure, place};
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::parts::photo_pair::load_photo_pairs;
use web::parts::place::build_place_header;
use web::parts::promise;
use web::parts::promise::view::PromiseView;
use web::parts::revision::describe_undo;
use web::parts::signed_receipt::{SignedReceipt, load_signed_receipt};
use web::pattern::NextStep;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

/// A need found by its receipt code, with related data.
struct NeedReceiptData {
    receipt_only: bool,
    /// Why its holder cannot take the matter out of public view.
    privacy_obstacle: Option<PrivacyRefusal>,
    presence: Presence,
    /// Whether the resident allows the photo and the map point to be published.
    media_allowed: bool,
    trail: ReferralHistory,
    need: Need,
    /// The need's matter after merges.
    living: Matter,
    built: BuildStageRecords,
    promised: Vec<Promise>,
    ancestors: Vec<Place>,
    answer: Option<AnswerDelivery>,
    same: Option<Matter>,
    alikes: Vec<Matter>,
}

async fn find_need_by_receipt_code(
    ctx: &RequestContext,
    code: ReceiptCode,
    alikes: Vec<PublicNumber>,
) -> Result<Option<NeedReceiptData>> {
    if find_receipt_kind_by_code(ctx, code).await? != Some(ReceiptKind::Need) {
        return Ok(None);
    }
    let own = ctx.clone();
    let loaded = ctx
        .read_transaction(move |tx| {
            let need = need::get_by_receipt_code(tx, code)?;
            let living = matter::get_following_merge(tx, need.matter)?;
            let ancestors = place::ancestors(tx, need.place)?;
            own.locale().set_vocabulary(civic::people::vocabulary::Vocabulary::of(&ancestors));
            let built = app::build::timeline::load_build_stage_summary(tx, &living)?;
            let promised = store::decide::promise::list_by_matter(tx, living.id)?;
            let answer = answer::find_by_need(tx, need.id)?;
            let same = match need.same_as {
                Some(id) => Some(tx.get(id)?),
                None => None,
            };
            let mut like = Vec::new();
            if need.state == NeedState::Raised && same.is_none() && !need.is_complaint() {
                for number in &alikes {
                    like.extend(find_matter_following_merge(tx, number)?);
                }
            }
            Ok(NeedReceiptData {
                privacy_obstacle: find_raisers_obstacle(tx, &need, &living, own.today)?,
                presence: load_presence(tx, &ancestors, own.today)?,
                receipt_only: is_code_access_denied(tx, &own, &need)?,
                media_allowed: (need.photo.is_some() || need.point.is_some())
                    && need::find_media_consent(tx, need.id)?.is_some(),
                trail: ReferralHistory::load_for_need(tx, &need, &living)?
                    .with_photo_path(format!("/s/{}/photo", code.to_digit_string())),
                need,
                living,
                built,
                promised,
                ancestors,
                answer,
                same,
                alikes: like,
            })
        })
        .await?;
    Ok(Some(loaded))
}

/// A need's reply deadline as text: the date, the time left, and whether it has passed.
#[derive(Clone, Debug)]
pub(crate) struct DeadlineView {
    pub(crate) text: String,
    pub(crate) left: String,
    pub(crate) over: bool,
}

impl DeadlineView {
    /// Its text names the body that owes the answer.
    pub(crate) fn into_next_step(self, need: &Need, is_yours: bool) -> NextStep {
        NextStep {
            title: self.text,
            doer: String::new(),
            due: need.due.as_ref().map(|due| due.day),
            is_yours,
            button: None,
        }
    }

    /// Adds the name of the office that the need was referred to, if any, to the deadline text.
    pub(super) fn with_responsible_office(self, need: &Need, trail: &ReferralHistory, w: &Locale, today: Day) -> Self {
        let office = trail.responsible_office().filter(|_| need.lowest_desk() == GovernmentLevel::Village);

        match office.and(need.due.as_ref()) {
            Some(due) => Self { text: trail.format_deadline_sentence(w.format_day(&due.day, &today), w), ..self },
            None => self,
        }
    }
}

/// A sentence saying which office must answer by `day`.
fn describe_deadline(need: &Need, day: String, w: &Locale) -> String {
    match need.desk.max(need.lowest_desk()) {
        GovernmentLevel::Village => w.t1("place-answer-due", "day", day),
        desk => w.t2("complaint-due", "desk", w.enum_label(desk), "day", day),
    }
}

/// Whether the receipt code alone gives this user no access to the need (`Need::is_hidden_from_receipt_holder`). The signed-in
/// author still sees everything.
fn is_code_access_denied(tx: &mut Tx<'_>, ctx: &RequestContext, need: &Need) -> Result<bool> {
    match &ctx.signed {
        Some(signed) if need.is_hidden_from_receipt_holder() => {
            Ok(!crate::complaint::author::is_author(tx, signed, need)?)
        }
        _ => Ok(need.is_hidden_from_receipt_holder()),
    }
}

/// Parses a receipt code and checks that it belongs to a need.
pub(super) async fn parse_need_receipt_code(ctx: &RequestContext, typed: &str) -> Result<ReceiptCode> {
    let code = ReceiptCode::parse(typed).map_err(|_| Error::NotFound)?;
    ctx.authorise(&[], Visibility::Public)?;
    (find_receipt_kind_by_code(ctx, code).await? == Some(ReceiptKind::Need)).then_some(code).ok_or(Error::NotFound)
}

/// Loads the need of a receipt code inside the transaction that changes it. Refuses if the code gives no access
/// (`Need::is_hidden_from_receipt_holder`).
fn load_need_for_change(tx: &mut Tx<'_>, ctx: &RequestContext, code: ReceiptCode) -> Result<Need> {
    let need = need::get_by_receipt_code(tx, code)?;
    if is_code_access_denied(tx, ctx, &need)? { Err(Error::Forbidden) } else { Ok(need) }
}

pub(crate) fn build_deadline_view(need: &Need, w: &Locale, today: Day) -> Option<DeadlineView> {
    let due = need.due.as_ref()?;
    let (left, over) = match need.reply_deadline_status(today) {
        ReplyDeadlineStatus::Left(days) => (w.format_days_left(days), false),
        ReplyDeadlineStatus::Overdue(days) => (w.t1("days-over", "n", days), true),
        ReplyDeadlineStatus::None | ReplyDeadlineStatus::Answered(_) | ReplyDeadlineStatus::Withdrawn => return None,
    };
    let text = describe_deadline(need, w.format_day(&due.day, &today), w);
    Some(DeadlineView { text, left, over })
}

/// Cites the rule that sets the reply deadline.
pub(super) fn describe_deadline_rule(need: &Need, rules: &Rules, w: &Locale) -> Option<String> {
    let cited = rules.build_citation(&RuleRef::parse(&need.due.as_ref()?.rule)?)?;
    let (pack, source) = (w.bilingual_label_text(&cited.pack), w.bilingual_label_text(&cited.source));
    let rule = w.t3("need-rule", "pack", pack, "version", cited.version, "source", source);
    Some(append_provisional_deadline_note(rule, rules.is_calendar_provisional(need.due.as_ref()?.day), w))
}

/// If `moves`, appends a note that the deadline may shift because that year's public holidays are not announced yet.
pub(super) fn append_provisional_deadline_note(text: String, moves: bool, w: &Locale) -> String {
    if moves { format!("{text}{}", w.t("day-may-move")) } else { text }
}

/// An answer as shown to the resident.
pub(crate) struct AnswerView {
    pub(crate) day: String,
    pub(crate) reply: String,
    pub(crate) adoption: Option<String>,
    pub(crate) reason: Option<String>,
    pub(crate) brought: Option<String>,
}

pub(crate) fn build_answer_view(
    need: &Need,
    answer: Option<&AnswerDelivery>,
    w: &Locale,
    today: Day,
) -> Option<AnswerView> {
    let day = need.answered?;
    let brought = answer.and_then(|one| {
        let day = one.day?;
        Some(w.t2("need-brought", "how", w.enum_label(one.state), "day", w.format_day(&day, &today)))
    });
    Some(AnswerView {
        day: w.format_day(&day, &today),
        reply: need.reply.clone().unwrap_or_default(),
        adoption: need
            .stated_outcome()
            .filter(|outcome| *outcome != NeedOutcome::Answered && !app::intake::proposal::is_left_to_meeting(need))
            .map(|outcome| w.enum_label(outcome)),
        reason: need.reason.clone(),
        brought,
    })
}

struct ReceiptMatterView {
    href: String,
    number: String,
    title: String,
    state: String,
}

#[derive(Template)]
#[template(path = "intake/need/slip.html")]
struct NeedReceiptPage {
    layout: PageLayout,
    sent: bool,
    /// The photos from before and after, once the work is done.
    result: Option<String>,
    /// Whether a photo was sent. The page does not show the photo, because a stranger may find the receipt.
    pictured: bool,
    recorded: bool,
    /// A sentence saying whether the photo and the map point are public, and whether the resident can undo that.
    media: Option<(String, bool)>,
    words: Option<String>,
    note: Option<String>,
    code: String,
    digits: String,
    qr: String,
    raised: String,
    state: String,
    text: String,
    clock: Option<DeadlineView>,
    trail: String,
    rule: Option<String>,
    answer: Option<AnswerView>,
    matter: Option<ReceiptMatterView>,
    same: Option<String>,
    alikes: Vec<SimilarMatterView>,
    form: FormState,
    /// The state of the forms that withdraw or escalate the need.
    back: FormState,
    withdraws: bool,
    is_private_answer: bool,
    comeback: Option<ComebackView>,
    comeback_note: Option<String>,
    /// The answer to which she came back. It may hold a sum or an address that she still needs.
    earlier_reply: Option<String>,
    comeback_options: Vec<NotedOption>,
    /// The number of a matter that left public view.
    private_number: Option<String>,
    offers_privacy: bool,
    /// Why the holder must ask the township to take the matter out of public view.
    privacy_detour: Option<String>,
    /// Whether the emergency numbers come before the slip's code.
    is_danger: bool,
    follow_up: String,
    /// Rendered HTML: a danger's deadline countdown, and an idea's links.
    danger: String,
    idea: String,
    shows_emergency_calls: bool,
    /// Names the office that a danger report alerts. `None` if this need cannot become a danger.
    danger_hint: Option<String>,
    offers_danger_form: bool,
    marks_danger_again: bool,
    promises: Vec<PromiseView>,
    href: String,
    desks: Vec<HandlingLevelOptionView>,
    handed: Option<String>,
    /// Link to the complaint's staff page, for an officer to whom the author shows the receipt.
    case: Option<String>,
}

pub(super) async fn show_need_receipt(
    ctx: RequestContext,
    Path(code): Path<String>,
    fields: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    match ReceiptCode::parse(&code) {
        Err(refusal) => show_code_not_found(&ctx, &code, &ctx.locale().refusal_message(&refusal, &ctx.today)),
        Ok(code) => render_need_receipt_page(&ctx, code, &fields, None).await,
    }
}

/// Shows the slip again, with the errors of one of its forms.
pub(super) async fn show_slip_errors(ctx: &RequestContext, code: ReceiptCode, form: FormState) -> Result<Response> {
    render_need_receipt_page(ctx, code, &FormState::default(), Some(form)).await
}

async fn render_need_receipt_page(
    ctx: &RequestContext,
    code: ReceiptCode,
    fields: &FormState,
    back: Option<FormState>,
) -> Result<Response> {
    let w = ctx.locale();
    let alikes: Vec<PublicNumber> = fields
        .value("alike")
        .split(',')
        .filter_map(|number| PublicNumber::parse(number).ok())
        .take(civic::intake::look_alike::POSSIBLE_DUPLICATES_MAX)
        .collect();
    let Some(loaded) = find_need_by_receipt_code(ctx, code, alikes).await? else {
        return show_code_not_found(ctx, &code.to_string(), &describe_unknown_code(ctx).await?);
    };
    let rules = ctx.app.rules(ctx.county.id).await?;
    let undo_notice =
        describe_undo(ctx, civic::record::EntityKind::Need, loaded.need.id.uuid(), loaded.need.version).await?;

    let today = ctx.today;
    let NeedReceiptData {
        trail,
        need,
        living,
        built,
        promised,
        ancestors,
        answer,
        same,
        alikes,
        receipt_only,
        privacy_obstacle,
        media_allowed,
        presence,
    } = loaded;
    let media_public = living.without_media_from_need(&need) != living;
    let media = match (media_public, media_allowed) {
        (true, _) => "need-media-public",
        (false, true) => "need-media-allowed",
        (false, false) => "need-media-private",
    };
    let seen = need.receipt_holder_view(&living, today);
    let matter = seen.matter.and_then(|matter| {
        let number = matter.number.as_ref()?.to_string();
        Some(ReceiptMatterView {
            href: format!("/m/{number}"),
            title: matter.title.clone().unwrap_or_default(),
            state: format_status(matter.status, &w),
            number,
        })
    });
    let note = [
        ("sent", if need.door == NeedEntryPoint::Idea { "idea-sent" } else { "need-sent" }),
        ("same", "need-same-noted"),
        ("gone", "need-withdrawn"),
        ("passed", "needs-done-passed"),
    ]
    .into_iter()
    .find(|(word, _)| fields.has_value(word, "1"))
    .map(|(_, key)| w.t(key));
    let open = !receipt_only;
    let raised = open && need.allows(NeedStep::Withdraw);
    let copy = need.clone();
    let is_proposal = need.door == NeedEntryPoint::Idea
        && ctx.read_transaction(move |tx| app::intake::proposal::find_live_proposal(tx, &copy)).await?.is_some();
    let (id, own) = (need.id, ctx.clone());
    let case = if need.is_complaint() {
        ctx.read_transaction(move |tx| find_accessible_complaint(tx, &own, id)).await?
    } else {
        None
    };
    let is_unread = need.is_open() && trail.responsible_office().is_none() && !presence.has_reader(need.desk);
    let mut desks = if open && !is_proposal { need.escalation_targets().to_vec() } else { Vec::new() };
    desks.retain(|desk| presence.has_reader(*desk));

    let details =
        describe_details(&living, &built, &promised, &w, today).filter(|_| matter.is_some() && !need.is_open());

    // Work that ended before she spoke is not her result.
    let is_her_work = !need.is_open() || !living.status.phase.is_open();
    let shows_result =
        matter.is_some() && living.is_work_done() && is_her_work && need.adoption != Some(AdoptionDecision::NotAdopted);
    let result = if shows_result {
        let shown = [living.clone()];
        let pair = ctx.read_transaction(move |tx| load_photo_pairs(tx, &shown)).await?.pop();
        Some(pair.map(|pair| pair.render_html(&w, today)).transpose()?.unwrap_or_default())
    } else {
        None
    };

    let mut danger =
        web::parts::danger::clock::DangerDeadlineCountdown::load_for_receipt_page(ctx, TicketId::Need(id)).await?;

    // A new report could be lowered by the same body again.
    let marks_danger_again = open && need.is_open() && !is_proposal && danger.take_offer_to_report_again();

    let comeback = ComebackView::new(&need, &w, today).filter(|_| need.awaits_answer_to_comeback());
    let text = if let Some(details) = details {
        details
    } else if shows_result {
        w.t("need-slip-done")
    } else if is_unread {
        // This slip has no countdown, which otherwise says what a danger was taken without, and how its alerts fare.
        let mut sentences = Vec::from_iter(web::parts::danger::left_out::describe_left_out_parts(ctx));
        sentences.push(w.t(if need.is_complaint() { "complaint-nobody" } else { "need-unopened" }));
        sentences.extend(danger.describe_alerts(ctx).into_iter().filter(|_| open));
        sentences.join(" ")
    } else if !open {
        w.t1("complaint-slip-receipt", "office", format_office_name(need.desk, &ancestors, &w))
    } else if need.is_complaint() && need.is_open() {
        w.t1("complaint-slip-waits", "office", format_office_name(need.desk, &ancestors, &w))
    } else if let Some(comeback) = &comeback {
        let above = trail.escalation_level().filter(|level| *level > need.lowest_desk());
        above.map_or_else(|| comeback.follows.clone(), |level| w.t1("referral-above", "who", w.enum_label(level)))
    } else if let Some(lies) = trail.format_responsible_sentence(&w) {
        lies
    } else if let Some(office) = need.referred_to.as_ref().filter(|_| need.is_open() && !need.is_confidential()) {
        w.t1("need-slip-passed-on", "office", office)
    } else if need.door == NeedEntryPoint::Idea && need.is_open() && !need.is_confidential() {
        w.t(&format!("idea-slip-{}", civic::token::StrEnum::as_str(need.state)))
    } else {
        w.t(&format!("need-slip-{}", civic::token::StrEnum::as_str(need.state)))
    };
    let follow_up = web::parts::follow_up::render_follow_up(ctx, TicketId::Need(id)).await?;
    let promises = promise::build_receipt_promise_views(ctx, code).await?;
    // Show only the village, not the hamlet or the exact location, because a stranger may find the receipt.
    let status = if back.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let page = NeedReceiptPage {
        pictured: need.photo.is_some() && !need.is_confidential(),
        recorded: need.audio.is_some() && !need.is_confidential(),
        media: ((need.photo.is_some() || need.point.is_some()) && !need.is_confidential())
            .then(|| (w.t(media), media_public || media_allowed)),
        // The countdown would promise an answer from a desk where nobody sits.
        danger: if open && !is_unread { danger.render_html(ctx)? } else { String::new() },
        shows_emergency_calls: need.state != NeedState::Withdrawn,
        danger_hint: (open && need.is_open() && !is_proposal && !danger.is_danger_open() && !marks_danger_again).then(
            || {
                if need.is_confidential() {
                    w.t1("need-raise-danger-private", "office", format_office_name(need.desk, &ancestors, &w))
                } else {
                    w.t("danger-mark-hint")
                }
            },
        ),
        offers_danger_form: !need.is_confidential() && !danger.is_danger_open() && !marks_danger_again,
        marks_danger_again,
        idea: crate::idea::render_idea_links_for_need(ctx, &need, crate::idea::IdeaReader::SlipHolder).await?,
        sent: fields.has_value("sent", "1"),
        note,
        words: need.text_excerpt(),
        qr: render_qr_code(ctx, code, &w)?,
        digits: code.to_digit_string(),
        code: code.to_string(),
        raised: w.format_day(&need.raised, &today),
        result,
        state: format_status(if open { living.status } else { MatterStatus::default() }, &w),
        text,
        clock: build_deadline_view(&need, &w, today)
            .filter(|_| open && !is_unread && !danger.is_danger_open())
            .map(|clock| clock.with_responsible_office(&need, &trail, &w, today)),
        trail: trail.render_html(&w, today)?,
        rule: describe_deadline_rule(&need, &rules, &w).filter(|_| need.is_open()),
        answer: build_answer_view(&need, answer.as_ref(), &w, today).filter(|_| open),
        handed: hand_over::describe_hand_over(&need, &w, today).filter(|_| open),
        desks: pass::build_handling_level_options(&desks, &ancestors, &w),
        href: format!("/s/{}", code.to_digit_string()),
        case: case.map(|need| format!("/complaints/{}", need.id)),
        withdraws: raised,
        is_private_answer: need.is_answered_privately(),
        earlier_reply: need.answer_with_reason().filter(|_| open && comeback.is_some()),
        comeback,
        comeback_note: need.find_comeback_note_excerpt(),
        comeback_options: list_comeback_options(&need, false, &w),
        private_number: living.private_number.as_ref().map(ToString::to_string),
        offers_privacy: privacy_obstacle.is_none(),
        privacy_detour: privacy_obstacle
            .filter(|refusal| *refusal == PrivacyRefusal::NotOwnSlip)
            .map(|refusal| w.refusal_message(&refusal, &today)),
        is_danger: danger.is_danger_open() || (need.is_open() && need.pressing.contains(&PriorityReason::Urgent)),
        follow_up,
        promises,
        matter,
        same: same.and_then(|matter| matter.title).filter(|_| raised),
        alikes: alikes.iter().filter_map(|matter| SimilarMatterView::new(matter, &w, false)).collect(),
        form: FormState::empty(&ctx.app),
        back: back.unwrap_or_else(|| FormState::empty(&ctx.app)),
        layout: PageLayout { undo_notice, ..build_receipt_page_layout(ctx, &need, &ancestors) },
    };
    Page(page).render_with_status(status)
}

/// Removes the hamlet, if any, from the start of the ancestor list `ancestors`.
fn strip_hamlet_from_ancestors(ancestors: &[Place]) -> &[Place] {
    let at = ancestors.iter().position(|place| place.kind.level() != PlaceLevel::Hamlet).unwrap_or_default();
    ancestors.get(at..).unwrap_or_default()
}

fn render_qr_code(ctx: &RequestContext, code: ReceiptCode, w: &Locale) -> Result<String> {
    let to = web::slip_address::build_printed_url(ctx, code);
    paper::qr::render_svg(&to, &w.t("need-qr")).map_err(|e| Error::Internal(e.to_string()))
}

#[derive(Template)]
#[template(path = "intake/need/paper.html")]
struct ReceiptPrintPage {
    layout: PageLayout,
    back: String,
    code: String,
    qr: String,
    village: String,
    words: Option<String>,
    raised: String,
    due: Option<String>,
    how: String,
    signed: Option<SignedReceipt>,
}

/// The page layout of a receipt (slip). A complaint's receipt shows the county's phone number, because calling the
/// village would reveal the author.
fn build_receipt_page_layout(ctx: &RequestContext, need: &Need, ancestors: &[Place]) -> PageLayout {
    let layout = PageLayout::for_place(ctx, strip_hamlet_from_ancestors(ancestors));
    if need.is_complaint() { PageLayout { phone: ctx.county.phone.clone(), ..layout } } else { layout }
}

/// Prints the receipt for a need. The layout fits any paper size.
pub(super) async fn print_need_receipt(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = ReceiptCode::parse(&code).map_err(|_| Error::NotFound)?;
    let Some(NeedReceiptData { need, ancestors, .. }) = find_need_by_receipt_code(&ctx, code, Vec::new()).await? else {
        return Err(Error::NotFound);
    };
    let w = ctx.locale();
    let brand = build_place_header(strip_hamlet_from_ancestors(&ancestors));
    let base = ctx.absolute_url_for("");
    let (site, office) =
        (base.split_once("://").map_or(base.as_str(), |(_, rest)| rest), format_office_name(need.desk, &ancestors, &w));
    let how = if need.is_hidden_from_receipt_holder() {
        w.t1("complaint-slip-receipt", "office", office)
    } else if need.is_complaint() {
        w.t2("complaint-slip-how", "site", site, "office", office)
    } else {
        w.t1("need-slip-how", "site", site)
    };
    let layout = build_receipt_page_layout(&ctx, &need, &ancestors).with_print_style("sheet ticket");
    let page = ReceiptPrintPage {
        signed: load_signed_receipt(&ctx, civic::record::EntityKind::Need, need.id.uuid(), &ancestors).await,
        back: format!("/s/{}", code.to_digit_string()),
        qr: render_qr_code(&ctx, code, &w)?,
        code: code.to_string(),
        village: brand.name.clone(),
        raised: w.format_full_day(&need.raised),
        due: need.due.as_ref().map(|due| describe_deadline(&need, w.format_full_day(&due.day), &w)),
        how,
        words: need.text_excerpt(),
        layout,
    };
    Page(page).render_ok()
}

/// Records that the resident thinks the need is the same as a public matter.
pub(super) async fn mark_need_as_same_matter(
    ctx: RequestContext,
    Path(code): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let code = parse_need_receipt_code(&ctx, &code).await?;
    let Ok(number) = PublicNumber::parse(fields.value("same")) else {
        return Ok(redirect_see_other(&format!("/s/{}", code.to_digit_string())));
    };
    idempotent_write(&ctx.to_anonymous(), None, &fields, move |uow| {
        let old = load_need_for_change(uow.tx, &ctx, code)?;
        let other = find_matter_following_merge(uow.tx, &number)?.ok_or(Error::NotFound)?;
        let said = old.mark_possible_duplicate_of(&other).refuse()?;
        uow.update(&said, AuditVerb::Change)?;
        Ok(format!("/s/{}?same=1", code.to_digit_string()))
    })
    .await
}

/// Escalates a need to the township or county at its author's request.
pub(super) async fn escalate_need_by_receipt_code(
    ctx: RequestContext,
    Path(code): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let code = parse_need_receipt_code(&ctx, &code).await?;
    let Some(to) = fields.parse_enum("desk", &ctx.locale()) else {
        return show_slip_errors(&ctx, code, fields).await;
    };
    let rules = ctx.app.rules(ctx.county.id).await?;
    idempotent_write(&ctx.to_anonymous(), None, &fields, move |uow| {
        let old = load_need_for_change(uow.tx, &ctx, code)?;
        pass::save_escalation(uow, &rules, &old, to)?;
        Ok(format!("/s/{}?passed=1", code.to_digit_string()))
    })
    .await
}

/// The holder of a slip says that somebody may get hurt.
pub(super) async fn raise_danger(ctx: RequestContext, Path(code): Path<String>, fields: FormState) -> Result<Response> {
    let code = parse_need_receipt_code(&ctx, &code).await?;
    let rules = ctx.app.rules(ctx.county.id).await?;

    idempotent_write(&ctx.to_anonymous(), None, &fields, move |uow| {
        let need = load_need_for_change(uow.tx, &ctx, code)?;
        app::intake::proposal::check_need_may_move(uow.tx, &need)?;

        let earlier = store::intake::danger::find_by_need_or_fault(uow.tx, need.id.uuid())?;
        let hazard = earlier.map_or(HazardKind::Other, |danger| danger.hazard);
        store::intake::danger::mark_as_danger(uow, TicketId::Need(need.id), hazard, &rules, &ctx.zone)?.refuse()?;
        Ok(format!("/s/{}", code.to_digit_string()))
    })
    .await
}

/// Withdraws the consent to publishing the need's photo and map point, and takes them down.
pub(super) async fn withdraw_media_consent(
    ctx: RequestContext,
    Path(code): Path<String>,
    _: FormState,
) -> Result<Response> {
    let code = parse_need_receipt_code(&ctx, &code).await?;
    let write = ctx.to_anonymous();
    write
        .write_transaction(None, store::UnauditedWriteReason::Nothing, move |uow| {
            let one = load_need_for_change(uow.tx, &ctx, code)?;
            if let Some(given) = need::find_media_consent(uow.tx, one.id)? {
                uow.update(&given.withdraw(uow.now).refuse()?, AuditVerb::End)?;
            }
            store::lifecycle::picture::erase_picture_and_point_from_need(uow, &one)?;
            Ok(redirect_see_other(&format!("/s/{}", code.to_digit_string())))
        })
        .await
}

/// Withdraws a need that has not been triaged yet.
pub(super) async fn withdraw_need(
    ctx: RequestContext,
    Path(code): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let code = parse_need_receipt_code(&ctx, &code).await?;
    if !fields.has_value("sure", "1") {
        let mut form = fields.clone();
        form.add_error("sure", ctx.locale().t("need-withdraw-unsure"));
        return show_slip_errors(&ctx, code, form).await;
    }
    idempotent_write(&ctx.to_anonymous(), None, &fields, move |uow| {
        let old = load_need_for_change(uow.tx, &ctx, code)?;
        old.withdraw().refuse()?;
        erasure::erase_need(uow, &old)?;
        Ok(format!("/s/{}?gone=1", code.to_digit_string()))
    })
    .await
}
