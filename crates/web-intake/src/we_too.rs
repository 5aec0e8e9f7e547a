//! "We too" (+1): the support button on a matter, its own page, and the list of matters that a resident supports.

use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{PlaceId, WeTooId};
use civic::intake::we_too as law;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::people::place::{Place, find_village};
use civic::people::standing::{AccessDecision, Action, Principal, Visibility, decide_access};
use civic::persons::PersonalDataKind;
use civic::small_counts::PublishedCountKind;
use store::intake::we_too;
use store::lifecycle::matter;
use store::lifecycle::matter_parts::{find_parts, load_if};
use store::people::{membership, place};
use store::{RowWithExtraColumn, Tx, UnauditedWriteReason};
use uuid::Uuid;
use web::parts::own_data::list_own_visible_row_ids;
use web::pattern::Obstacle;
use web::{
    FormState, ListItemLinkView, MenuEntry, Page, PageLayout, RequestContext, Route, idempotent_unaudited_write,
};

/// Maximum number of supported matters listed on the resident's personal page.
const SUPPORTED_MATTERS_SHOWN_MAX: usize = 20;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/we-too", Action::ReadPublic, MenuEntry::Matters, show_support_page),
        Route::post("/m/{number}/we-too", Action::SayWeToo, add_or_withdraw_support).no_public_text(),
    ]
}

/// The place whose residents may support a matter: its village, or else the township or county that it belongs to.
fn supporter_eligibility_place_path(ancestors: &[Place]) -> Vec<PlaceId> {
    find_village(ancestors).or(ancestors.first()).map(|place| place.id).into_iter().collect()
}

/// Lists the matters (after merges) that the current user supports. Support that was given before the current login was
/// created is left out.
fn list_supported_matters(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Vec<RowWithExtraColumn<Matter, Uuid>>> {
    let Ok(Some(who)) = ctx.signed_in_resident_id() else { return Ok(Vec::new()) };
    let mut taps = we_too::list_by_resident(tx, who)?;
    if !taps.is_empty() {
        let seen = list_own_visible_row_ids(tx, ctx, PersonalDataKind::WeToo)?;
        taps.retain(|tap| seen.contains(&tap.1));
    }
    Ok(taps)
}

/// Builds list items for the matters that the current user supports, each with its state.
pub fn build_supported_items(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Vec<ListItemLinkView>> {
    let w = ctx.locale();
    let line = |RowWithExtraColumn(matter, _): RowWithExtraColumn<Matter, Uuid>| {
        let text = app::lifecycle::matter::format_status(matter.status, &w);
        Some(ListItemLinkView { href: format!("/m/{}", matter.number?), name: matter.title?, text })
    };
    let mut seen = std::collections::BTreeSet::new();
    Ok(list_supported_matters(tx, ctx)?
        .into_iter()
        .filter(|tap| seen.insert(tap.0.id))
        .filter_map(line)
        .take(SUPPORTED_MATTERS_SHOWN_MAX)
        .collect())
}

#[derive(Template)]
#[template(path = "intake/we_too/button.html")]
struct SupportMatterButton {
    w: app::Locale,
    href: String,
    count: Option<String>,
    /// The form's idempotency key and CSRF token, if the current user may support the matter.
    keys: Option<(String, String)>,
    said: bool,
    obstacle: Option<Obstacle>,
    visitor: bool,
}

/// Renders the supporter count and the "we too" button for the page of a matter that was not merged away.
pub fn render_support_button(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    matter: &Matter,
    ancestors: &[Place],
) -> Result<String> {
    let (w, open) = (ctx.locale(), law::accepts_supporters(matter));
    // A helper's session counts as the resident only on the routes of the task that the resident consented to, so read
    // the helped resident from the session here.
    let helped = ctx.signed.as_ref().and_then(|signed| signed.helped.as_ref()).map(|one| one.resident.home.clone());
    let asker = helped.map_or_else(|| ctx.principal(), |home| Principal { resident: true, home, ..ctx.principal() });
    let may = matches!(
        decide_access(
            &asker,
            Action::SayWeToo,
            &supporter_eligibility_place_path(ancestors),
            Visibility::Public,
            ctx.today
        ),
        AccessDecision::Yes(_)
    );
    let has_supporters = find_parts(tx, matter.id)?.supporters;
    let said = may && has_supporters && list_supported_matters(tx, ctx)?.iter().any(|tap| tap.0.id == matter.id);
    let resident = ctx.signed.as_ref().and_then(|signed| signed.resident.as_ref());
    let lacks_household = may && open && !said && resident.is_some_and(|resident| !resident.has_household);

    let button = SupportMatterButton {
        obstacle: lacks_household.then(|| Obstacle {
            reasons: vec![w.refusal_message(&law::WeTooRefusal::NoHousehold, &ctx.today)],
            way_on: None,
        }),
        href: format!("/m/{}/we-too", matter.number.as_ref().ok_or(Error::NotFound)?),
        count: law::public_supporter_count(load_if(has_supporters, || {
            we_too::count_supporting_households(tx, matter.id)
        })?)
        .map(|n| w.t1("we-too-count", "n", n)),
        keys: (said || (may && open)).then(|| (ctx.new_idempotency_key(), ctx.csrf_token())),
        visitor: open && ctx.signed.is_none(),
        said,
        w,
    };
    button.render().map_err(|error| Error::Internal(error.to_string()))
}

async fn load_matter(ctx: &RequestContext, number: &str) -> Result<(Matter, Vec<Place>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    ctx.read_transaction(move |tx| {
        let id = matter::get_by_number(tx, &number)?.merge_target_or_own_id();
        let living = tx.get(id)?;
        let ancestors = place::ancestors(tx, living.place)?;
        Ok((living, ancestors))
    })
    .await
}

#[derive(Template)]
#[template(path = "intake/we_too/we-too.html")]
struct SupportMatterPage {
    layout: PageLayout,
    done: Option<String>,
    number: String,
    title: String,
    rule: String,
    /// HTML of the button; `None` for a visitor, who gets a sign-in link.
    button: Option<String>,
    /// URL of the form to raise a need linked to this matter.
    raise: Option<String>,
}

async fn show_support_page(ctx: RequestContext, Path(number): Path<String>, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (matter, ancestors) = load_matter(&ctx, &number).await?;
    let (w, number) = (ctx.locale(), matter.number.as_ref().ok_or(Error::NotFound)?.to_string());
    let done =
        [("said", "we-too-done"), ("back", "we-too-back")].into_iter().find(|(word, _)| fields.has_value("done", word));
    let at = find_village(&ancestors).and(ancestors.first()).filter(|_| law::accepts_supporters(&matter));
    let mut page = SupportMatterPage {
        layout: PageLayout::for_place(&ctx, &ancestors),
        done: done.map(|(_, key)| w.t(key)),
        title: matter.title.clone().unwrap_or_default(),
        rule: w.t1("we-too-rule", "least", PublishedCountKind::Group.min_group_size()),
        raise: at.map(|place| format!("/need?at={}&same={number}", place.code)),
        button: None,
        number,
    };
    if ctx.signed.is_some() {
        let reader = ctx.clone();
        page.button =
            Some(ctx.read_transaction(move |tx| render_support_button(tx, &reader, &matter, &ancestors)).await?);
    }
    Page(page).render_ok()
}

/// Adds or withdraws a resident's support. The response does not reveal whether the household already supported the
/// matter.
async fn add_or_withdraw_support(
    ctx: RequestContext,
    Path(number): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let (matter, ancestors) = load_matter(&ctx, &number).await?;
    ctx.authorise(&supporter_eligibility_place_path(&ancestors), Visibility::Public)?;
    let (who, back, reader) = (ctx.require_acting_resident_id()?, fields.has_value("back", "1"), ctx.clone());
    let to = format!("/m/{}/we-too", matter.number.as_ref().ok_or(Error::NotFound)?);
    // The idempotency key is stored without an account, so that no second row links the account to the matter.
    idempotent_unaudited_write(&ctx.to_anonymous(), &fields, UnauditedWriteReason::Secret, move |tx| {
        if back {
            for RowWithExtraColumn(_, id) in
                list_supported_matters(tx, &reader)?.into_iter().filter(|tap| tap.0.id == matter.id)
            {
                we_too::delete_support(tx, who, id)?;
            }
            return Ok(format!("{to}?done=back"));
        }

        // The step that made the matter public may have been taken back since it was loaded.
        let matter = Some(tx.get(matter.id)?).filter(Matter::is_public).ok_or(Error::NotFound)?;
        let home = law::resolve_supporter_household(&matter, &membership::list_by_resident(tx, who)?, reader.today)
            .refuse()?;
        let id = WeTooId::generate(reader.now, &mut reader.app.entropy());
        if list_supported_matters(tx, &reader)?.iter().all(|tap| tap.0.id != matter.id) {
            we_too::insert_support(tx, id, matter.id, (who, home), reader.today)?;
        }
        Ok(format!("{to}?done=said"))
    })
    .await
}
