//! The form for requesting the removal of published text, and the request's receipt (slip). It needs no sign-in and
//! never consults the household register.

use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AccountId, PlaceId};
use civic::lifecycle::code::ReceiptCode;
use civic::moderation::removal::{
    REMOVAL_ANSWER_DEADLINE_DAYS, REMOVAL_TEXT_CHARS_MAX, TakedownRequest, TakedownRequestState, build_search_terms,
};
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::{StaffRole, Visibility};
use civic::time::Day;
use std::collections::BTreeSet;
use store::moderation::{published, removal};
use store::people::{place, standing};
use store::programme::question;
use store::{Tx, UnauditedWriteReason, limit};
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::parts::place::parse_place_code_param;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum requests per sender and hour.
const HOURLY_REQUESTS_MAX: i64 = 10;
const HOUR_MS: i64 = 3_600_000;
/// Row limit for the place options, and for the appointments at one place.
const PLACE_QUERY_ROWS_MAX: u32 = 1000;

#[derive(Template)]
#[template(path = "moderation/request.html")]
struct RemovalRequestPage {
    layout: PageLayout,
    form: FormState,
    places: Vec<(String, String)>,
    days: i32,
}

/// Loads the village, township and county for a code, innermost first. Dissolved places are included, because their
/// texts still exist.
fn load_place_with_ancestors(tx: &mut Tx<'_>, code: PlaceCode) -> Result<Vec<Place>> {
    let id = removal::get_place_id_by_code(tx, code)?;
    Ok(place::ancestors(tx, id)?.into_iter().filter(|one| one.kind.level() != PlaceLevel::Hamlet).collect())
}

async fn build_removal_request_page(
    ctx: &RequestContext,
    at: Option<PlaceCode>,
    form: FormState,
) -> Result<Page<RemovalRequestPage>> {
    let today = ctx.today;
    let read = move |tx: &mut Tx<'_>| {
        let mut places = match at {
            Some(code) => load_place_with_ancestors(tx, code)?,
            None => vec![place::get_root(tx)?],
        };
        // Pages of a township or the county also show texts of the places below.
        if let Some(own) = places.first().filter(|one| one.kind.level() != PlaceLevel::Village).map(|one| one.id) {
            places.extend(place::list_children(tx, own, today, "", PLACE_QUERY_ROWS_MAX)?);
            places.extend(place::list_villages(tx, own, today, "", PLACE_QUERY_ROWS_MAX)?);
            places.sort_by_cached_key(|one| one.code.to_string());
            places.dedup_by_key(|one| one.id);
        }
        Ok::<_, Error>(places)
    };
    let found = ctx.read_transaction(read).await?;
    let open = found.first().is_some_and(|one| one.kind.level() != PlaceLevel::Village);
    let choose = open.then(|| (String::new(), ctx.locale().t("field-choose")));
    let places = choose.into_iter().chain(found.into_iter().map(|one| (one.code.to_string(), one.name))).collect();
    Ok(Page(RemovalRequestPage { layout: PageLayout::new(ctx), form, places, days: REMOVAL_ANSWER_DEADLINE_DAYS }))
}

pub(super) async fn show_removal_request_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    build_removal_request_page(&ctx, parse_place_code_param(&asked)?, FormState::empty(&ctx.app)).await?.render_ok()
}

/// Where a removal request goes: its place, the office that decides it, and the officers who must not decide it.
struct RemovalRequestRouting {
    place: PlaceId,
    office: PlaceId,
    recused: BTreeSet<AccountId>,
}

/// The accounts that hold one of `posts` at any of the places in `ancestors`.
fn list_role_holders(tx: &mut Tx<'_>, ancestors: &[Place], posts: &[StaffRole], today: Day) -> Result<Vec<AccountId>> {
    let mut accounts = Vec::new();
    for at in ancestors {
        let held =
            standing::list_with_holders(tx, at.id, today, PLACE_QUERY_ROWS_MAX)?.into_iter().map(|held| held.standing);
        accounts.extend(held.filter(|one| one.is_valid_on(today) && posts.contains(&one.role)).map(|one| one.account));
    }
    Ok(accounts)
}

/// Routes a request: a village's text goes to the township, or to the county if the township was involved or the
/// requester asks for it.
fn choose_deciding_office(
    tx: &mut Tx<'_>,
    code: PlaceCode,
    words: &str,
    to_county: bool,
    today: Day,
) -> Result<RemovalRequestRouting> {
    let mut ancestors = load_place_with_ancestors(tx, code)?;
    let mut texts = Vec::new();
    // Also check the township's and the county's texts, because a village's pages show their announcements too.
    for (n, at) in ancestors.clone().iter().enumerate() {
        texts = published::search_texts(tx, at.id, &build_search_terms(words))?;
        if !texts.is_empty() {
            ancestors.drain(..n);
            break;
        }
    }
    let (Some((own, above)), Some(root)) = (ancestors.split_first(), ancestors.last()) else {
        return Err(Error::NotFound);
    };
    let officers = list_role_holders(tx, &ancestors, &[StaffRole::Township, StaffRole::County], today)?;
    let local = [StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator, StaffRole::Township];
    let concerned = ancestors.chunk_by(|lower, upper| lower.kind.level() == upper.kind.level()).next();
    let mut recused: BTreeSet<_> =
        list_role_holders(tx, concerned.unwrap_or_default(), &local, today)?.into_iter().collect();
    recused.retain(|account| officers.contains(account));
    let mut to_county = to_county;
    for text in &texts {
        for (role, account) in published::list_authors(tx, text, &officers)? {
            to_county |= matches!(role, Some(StaffRole::Township | StaffRole::County));
            recused.extend(account);
        }
    }

    // A village that has ended stands below its successor, which decides nothing.
    let higher = above.iter().find(|place| place.kind.level() != PlaceLevel::Village);
    let office = higher.filter(|_| !to_county && recused.is_empty()).unwrap_or(root);
    // There is no office above the county. If all its officers are recused, lift the recusal so that somebody reads
    // the request.
    let county = list_role_holders(tx, std::slice::from_ref(root), &[StaffRole::County], today)?;
    if county.iter().all(|account| recused.contains(account)) {
        recused.retain(|account| !county.contains(account));
    }
    Ok(RemovalRequestRouting { place: own.id, office: office.id, recused })
}

/// Creates a removal request. Officers use the same form to enter a visit, a call or a letter.
pub(super) async fn create_removal_request(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let w = ctx.locale();
    let at = PlaceCode::parse(form.value("at"));
    if at.is_none() {
        form.add_error("at", w.t("field-choose"));
    }
    let (Some(code), Some(words), Some(note)) = (
        at,
        form.parse_multiline_text("words", REMOVAL_TEXT_CHARS_MAX, &w),
        form.parse_optional_multiline_text("note", REMOVAL_TEXT_CHARS_MAX, &w),
    ) else {
        return build_removal_request_page(&ctx, at, form).await?.render_unprocessable();
    };
    let (now, today) = (ctx.now, ctx.today);
    // Rate-limit before the search, which reads every text of a place.
    if let Some(subject) = ctx.user_write_rate_limit_key("removal") {
        let count = move |tx: &mut Tx<'_>| {
            if limit::try_consume_attempt(tx, &subject, now, HOUR_MS, HOURLY_REQUESTS_MAX)? {
                Ok(tx.commit_unaudited(UnauditedWriteReason::Limit, ()))
            } else {
                Err(Error::TooMany)
            }
        };
        ctx.app.db().write(ctx.county.id, count).await?;
    }
    let (said, to_county) = (words.clone(), form.has_value("county", "1"));
    let RemovalRequestRouting { place, office, recused } =
        ctx.read_transaction(move |tx| choose_deciding_office(tx, code, &said, to_county, today)).await?;
    idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let one = TakedownRequest {
            id: uow.new_id(),
            code: question::generate_unused_slip_code(uow.tx, uow.chance)?,
            place,
            office,
            words: words.clone(),
            note: note.clone().unwrap_or_default(),
            due: uow.today.plus_days(REMOVAL_ANSWER_DEADLINE_DAYS),
            state: TakedownRequestState::Waiting,
            answer: None,
            version: 1,
        };
        removal::insert_with_recusals(uow, &one, &recused)?;
        Ok(format!("/removal/{}", one.code.to_digit_string()))
    })
    .await
}

#[derive(Template)]
#[template(path = "moderation/slip.html")]
struct RemovalReceiptPage {
    layout: PageLayout,
    state: String,
    code: String,
    /// The answer or, while there is none, the responsible office and its deadline.
    said: String,
}

/// Shows the receipt of a removal request: its lookup code, and the answer once there is one.
pub(super) async fn show_removal_receipt(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = ReceiptCode::parse(&code).map_err(|_| Error::NotFound)?;
    if find_receipt_kind_by_code(&ctx, code).await? != Some(ReceiptKind::Removal) {
        return Err(Error::NotFound);
    }
    let read = move |tx: &mut Tx<'_>| {
        let one = removal::find_by_receipt_code(tx, code)?.ok_or(Error::NotFound)?;
        Ok::<_, Error>((tx.get(one.office)?.name, one))
    };
    let (office, one) = ctx.read_transaction(read).await?;
    let w = ctx.locale();
    let said =
        one.answer.unwrap_or_else(|| w.t2("removal-owed", "office", office, "day", w.format_day(&one.due, &ctx.today)));
    Page(RemovalReceiptPage {
        layout: PageLayout::new(&ctx),
        state: w.enum_label(one.state),
        code: code.to_string(),
        said,
    })
    .render_ok()
}
