//! The raiser's word on a private answer: on her slip, or through supervision. Supervision also sees how many such
//! answers there are.

use super::outcome::NotedOption;
use super::slip::{parse_need_receipt_code, show_slip_errors};
use app::intake::comeback::bring_need_back;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{NeedId, PlaceId};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{ComebackForm, ComebackReason, Need};
use civic::lifecycle::code::ReceiptCode;
use civic::people::place::{Place, PlaceCode, find_village};
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use civic::token::StrEnum;
use store::intake::{need, private_answer};
use store::people::place;
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::parts::place::requested_or_own_place_code;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

const OVERSEEN_DAYS: i32 = 365;
const CAME_BACK_ROWS_MAX: u32 = 200;
const WHO_CHARS_MAX: usize = 40;
const FOUND_ROWS_MAX: u32 = 20;

/// What the raiser said last, and what follows from it.
pub(super) struct ComebackView {
    pub(super) said: String,
    pub(super) follows: String,
}

impl ComebackView {
    pub(super) fn new(need: &Need, w: &Locale, today: Day) -> Option<Self> {
        let comeback = need.comeback?;
        let reason = if comeback.concerns_neighbours { ComebackReason::Neighbours } else { ComebackReason::NotSettled };
        let by = if comeback.is_relayed { "comeback-relayed" } else { "comeback-said" };

        let follows = match need.lowest_desk() {
            _ if comeback.concerns_neighbours => "comeback-follows-public",
            _ if need.is_in_mediation() => "comeback-will-mediation",
            GovernmentLevel::Village => "comeback-follows-village",
            _ => "comeback-follows-township",
        };
        Some(Self {
            said: w.t2(by, "day", w.format_day(&comeback.on, &today), "what", w.enum_label(reason)),
            follows: w.t(follows),
        })
    }
}

pub(super) fn list_comeback_options(need: &Need, is_relayed: bool, w: &Locale) -> Vec<NotedOption> {
    let has_said_no = need.comeback.is_some_and(|said| said.times > 0 && !said.concerns_neighbours);
    let build_option = |reason: &ComebackReason| NotedOption {
        value: reason.as_str(),
        label: w.enum_label(*reason),
        note: w.t(match reason {
            ComebackReason::NotSettled if need.is_in_mediation() => "comeback-will-mediation",
            ComebackReason::Neighbours if need.is_in_mediation() => "comeback-will-end-mediation",
            ComebackReason::NotSettled if has_said_no => "comeback-will-township",
            ComebackReason::NotSettled => "comeback-will-village",
            ComebackReason::Neighbours => "comeback-will-public",
        }),
    };
    need.list_comeback_reasons(is_relayed).iter().map(build_option).collect()
}

pub(super) async fn submit_comeback(
    ctx: RequestContext,
    Path(code): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let code = parse_need_receipt_code(&ctx, &code).await?;
    let Some(reason) = form.parse_enum::<ComebackReason>("comeback", &ctx.locale()) else {
        return show_slip_errors(&ctx, code, form).await;
    };
    let note = form.value("note").to_owned();
    let rules = ctx.app.rules(ctx.county.id).await?;

    let written = idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let id = need::get_by_receipt_code(uow.tx, code)?.id;
        bring_need_back(uow, &rules, id, &ComebackForm { reason, note: &note, is_relayed: false })?;
        Ok(format!("/s/{}", code.to_digit_string()))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "comeback", &ctx)? {
        Some(done) => Ok(done),
        None => show_slip_errors(&ctx, code, form).await,
    }
}

/// A private answer that the raiser has pointed to. It shows none of her words.
struct FoundAnswer {
    id: NeedId,
    title: String,
    options: Vec<NotedOption>,
}

#[derive(Template)]
#[template(path = "intake/need/private.html")]
struct PrivateAnswersPage {
    layout: PageLayout,
    form: FormState,
    at: String,
    is_saved: bool,
    answered_count: i64,
    came_back: Vec<ListItemLinkView>,
    found: Vec<FoundAnswer>,
}

impl PrivateAnswersPage {
    /// The first half of a field's id. The summary of errors leads to the first form.
    fn field_prefix(&self, nth: &usize) -> String {
        if *nth == 0 { "f".to_owned() } else { format!("f{nth}") }
    }
}

/// Returns the village and its ancestors.
async fn load_authorised_village(ctx: &RequestContext, fields: &FormState) -> Result<Vec<Place>> {
    ctx.authorise_at_any_place()?;
    let code = requested_or_own_place_code(ctx, Action::OverseeAnswers, fields).await?;
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;

    let today = ctx.today;
    let mut ancestors = ctx.read_transaction(move |tx| Ok(place::get_with_ancestors_by_code(tx, code, today)?)).await?;
    let village = find_village(&ancestors).ok_or(Error::NotFound)?.id;
    ancestors.drain(..ancestors.iter().position(|place| place.id == village).unwrap_or_default());

    ctx.authorise(&ancestors.iter().map(|place| place.id).collect::<Vec<PlaceId>>(), Visibility::Draft)?;
    Ok(ancestors)
}

async fn build_page(
    ctx: &RequestContext,
    ancestors: &[Place],
    form: FormState,
    found: &[Need],
) -> Result<Page<PrivateAnswersPage>> {
    let w = ctx.locale();
    let today = ctx.today;
    let village = ancestors.first().ok_or(Error::NotFound)?;

    let id = village.id;
    let since = today.plus_days(-OVERSEEN_DAYS);
    let (counts, came_back) = ctx
        .read_transaction(move |tx| {
            let counts = private_answer::count_by_category(tx, id, since, today)?;
            Ok((counts, private_answer::list_came_back(tx, id, since, CAME_BACK_ROWS_MAX)?))
        })
        .await?;

    ctx.set_access_log_subjects(came_back.iter().map(|need| need.id.uuid()));

    let raised = |need: &Need| w.t1("answers-raised", "day", w.format_day(&need.raised, &today));
    let build_link = |need: &Need| ListItemLinkView {
        href: if need.is_confidential() { String::new() } else { format!("/needs/{}", need.id) },
        name: need.text_excerpt().unwrap_or_else(|| raised(need)),
        text: w.join_list(&[
            &ComebackView::new(need, &w, today).map(|view| view.said).unwrap_or_default(),
            &match need.outcome() {
                Some(outcome) => w.enum_label(outcome),
                None if need.is_open() => w.t("needs-tab-open"),
                None => w.enum_label(need.state),
            },
        ]),
    };
    let build_found =
        |need: &Need| FoundAnswer { id: need.id, title: raised(need), options: list_comeback_options(need, true, &w) };

    Ok(Page(PrivateAnswersPage {
        layout: PageLayout::for_place(ctx, ancestors),
        at: village.code.to_string(),
        is_saved: false,
        answered_count: counts.iter().map(|(_, n)| n).sum(),
        came_back: came_back.iter().map(build_link).collect(),
        found: found.iter().map(build_found).collect(),
        form,
    }))
}

pub(super) async fn show_private_answers(ctx: RequestContext, query: FormState) -> Result<Response> {
    let ancestors = load_authorised_village(&ctx, &query).await?;
    let mut page = build_page(&ctx, &ancestors, FormState::empty(&ctx.app), &[]).await?;

    page.0.is_saved = query.has_value("done", "1");
    page.render_ok()
}

/// Finds a raiser's private answers by her slip's code or her name. It uses POST to keep both out of URLs.
pub(super) async fn find_private_answers(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let ancestors = load_authorised_village(&ctx, &form).await?;
    let village = ancestors.first().ok_or(Error::NotFound)?.id;
    let Some(who) = form.parse_single_line_text("who", WHO_CHARS_MAX, &ctx.locale()) else {
        return build_page(&ctx, &ancestors, form, &[]).await?.render_unprocessable();
    };

    let code = match ReceiptCode::parse(&who) {
        Ok(code) if find_receipt_kind_by_code(&ctx, code).await? == Some(ReceiptKind::Need) => Some(code),
        _ => None,
    };
    let mut found = ctx
        .read_transaction(move |tx| {
            let Some(code) = code else { return Ok(private_answer::list_by_name(tx, village, &who, FOUND_ROWS_MAX)?) };
            let need = need::get_by_receipt_code(tx, code)?;
            let is_here = place::ancestor_ids(tx, need.place)?.contains(&village);
            Ok(Vec::from_iter(is_here.then_some(need)))
        })
        .await?;
    found.retain(|need| !need.list_comeback_reasons(true).is_empty());

    if found.is_empty() {
        form.add_error("who", ctx.locale().t("needs-private-not-found"));
        return build_page(&ctx, &ancestors, form, &[]).await?.render_unprocessable();
    }

    // The raiser can see in "my data" who looked for her.
    ctx.log_staff_access_to_names(Action::ReadNeeds, &[village], found.iter().map(|need| need.id.uuid()));
    build_page(&ctx, &ancestors, form.with_new_idempotency_key(&ctx.app), &found).await?.render_ok()
}

/// Supervision notes what the raiser told it in person.
pub(super) async fn relay_comeback(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let id = NeedId::parse(&id).ok_or(Error::NotFound)?;
    let (need, ancestors) = ctx
        .read_transaction(move |tx| {
            let need = need::get_excluding_complaints(tx, id)?;
            let village = store::lifecycle::matter::get_township_and_village(tx, need.place)?.1;
            Ok((need, place::ancestors(tx, village.ok_or(Error::NotFound)?)?))
        })
        .await?;
    let role = ctx.authorise(&ancestors.iter().map(|place| place.id).collect::<Vec<PlaceId>>(), Visibility::Draft)?;

    let w = ctx.locale();
    let reason = form.parse_enum::<ComebackReason>("comeback", &w);
    if !form.has_value("heard", "1") {
        form.add_error("heard", w.t("needs-private-heard-missing"));
    }

    if let Some(reason) = reason.filter(|_| form.is_valid()) {
        let note = form.value("note").to_owned();
        let rules = ctx.app.rules(ctx.county.id).await?;
        let village = ancestors.first().ok_or(Error::NotFound)?.code;

        let written = idempotent_write(&ctx, role, &form, move |uow| {
            bring_need_back(uow, &rules, id, &ComebackForm { reason, note: &note, is_relayed: true })?;
            Ok(format!("/needs/private?at={village}&done=1"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "comeback", &ctx)? {
            return Ok(done);
        }
    }
    build_page(&ctx, &ancestors, form, &[need]).await?.render_unprocessable()
}
