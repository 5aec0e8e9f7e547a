//! Demo-only pages: one-click sign-in as a prepared role, and advancing the clock so that notice and posting periods
//! can pass. Outside a demo they return 404.

use super::demo_year::{self, YearPage};
use super::{complete_first_step, tour};
use app::clock_gate::read_machine_day;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::people::account::AccountKind;
use civic::people::sign_in::SessionLifetime;
use civic::people::standing::Visibility;
use civic::token::StrEnum;
use store::UnauditedWriteReason;
use store::decide::kit;
use store::decide::meeting::{self, UpcomingOrPastFilter};
use store::lifecycle::matter::PlaceListScope;
use store::people::account::{self, DemoRole};
use store::people::{place, standing};
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

/// The demo role of an elderly resident, which switches the site to large type.
const LARGE_TYPE_DEMO_ROLE: &str = "demo-elder";
/// The numbers of days by which the demo clock can be advanced: one day, enough for a meeting's notice or an answer
/// deadline, and enough for a public notice period of fifteen full days.
const CLOCK_ADVANCE_OPTIONS_DAYS: [u32; 3] = [1, 5, 16];

#[derive(Template)]
#[template(path = "people/sign_in/demo.html")]
struct DemoPage {
    layout: PageLayout,
    roles: Vec<DemoRoleView>,
    showcase: Option<tour::Showcase>,
    /// The name and the label of each page of the county's year.
    year_pages: Vec<(&'static str, String)>,
    days: Option<AdvanceClockView>,
    /// URL of an informal meeting (talk) that the facilitator can hold today.
    talk: Option<String>,
    /// URL of an informal meeting (talk) that was recorded offline.
    noted: Option<String>,
}

/// The form that advances the demo's clock.
struct AdvanceClockView {
    now: String,
    before: u32,
    /// Each step in days, with its label.
    steps: Vec<(u32, String)>,
    /// Whether the clock cannot advance any further.
    enough: bool,
}

struct DemoRoleView {
    role: &'static str,
    title: String,
    text: String,
}

pub(super) async fn load_demo_roles(ctx: &RequestContext) -> Result<Vec<DemoRole>> {
    if !ctx.app.setup().demo {
        return Err(Error::NotFound);
    }
    let today = ctx.today;
    ctx.read_transaction(move |tx| Ok(account::list_demo_roles(tx, today)?)).await
}

pub(super) async fn show_demo_page(ctx: RequestContext, query: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    if let Some(page) = YearPage::parse(query.value("to")).filter(|_| ctx.app.setup().demo) {
        let address = ctx.read_transaction(move |tx| demo_year::find_address(tx, page)).await?;
        return Ok(redirect_see_other(&address));
    }

    Page(build_demo_page(&ctx, false).await?).render_ok()
}

/// Finds the URLs of today's talk and of a talk recorded offline, at the facilitator's place.
async fn find_demo_conversation_urls(ctx: &RequestContext, roles: &[DemoRole]) -> Result<[Option<String>; 2]> {
    let Some(keeper) = roles.iter().find(|one| one.role == "demo-facilitator").map(|one| one.account) else {
        return Ok([None, None]);
    };
    let today = ctx.today;
    let found = ctx.read_transaction(move |tx| {
        let Some(post) = standing::list_valid_by_account(tx, keeper, today)?.into_iter().next() else {
            return Ok([None, None]);
        };
        let within = PlaceListScope::from_ancestors(&place::ancestors(tx, post.place)?);
        let mut coming = meeting::list_announced(tx, within, UpcomingOrPastFilter::ToCome(today), None, 20)?
            .into_iter()
            .map(|one| one.meeting);
        let tonight = coming.find(|one| one.sort.informal_format().is_some() && one.held_on == Some(today));
        // The offline talk is among the few whose notes were read back and agreed.
        let past = meeting::list_announced(tx, within, UpcomingOrPastFilter::Past(today), None, 50)?
            .into_iter()
            .filter(|one| one.meeting.agreed);
        let mut kits = Vec::new();
        for one in past {
            kits = kit::list_by_meeting(tx, one.meeting.id)?;
            if !kits.is_empty() {
                break;
            }
        }
        Ok([tonight.map(|one| one.id), kits.first().map(|one| one.meeting)])
    });
    Ok(found.await?.map(|id| id.map(|id| format!("/talks/{id}"))))
}

async fn build_demo_page(ctx: &RequestContext, enough: bool) -> Result<DemoPage> {
    let w = ctx.locale();
    let known = load_demo_roles(ctx).await?;
    let [talk, noted] = find_demo_conversation_urls(ctx, &known).await?;
    let roles = known
        .into_iter()
        .map(|one| DemoRoleView {
            title: w.t(&format!("{}-title", one.role)),
            text: w.t2("demo-role", "name", one.name, "place", one.place_name),
            role: one.role,
        })
        .collect();
    let days = ctx.app.setup().passage.as_ref().map(|passage| AdvanceClockView {
        now: w.t1("demo-strip-day", "day", w.format_full_day(&ctx.today)),
        before: passage.days(),
        steps: CLOCK_ADVANCE_OPTIONS_DAYS.iter().map(|n| (*n, w.t1("demo-days-pass", "days", *n))).collect(),
        enough,
    });

    let showcase = tour::find_showcase(ctx).await?;
    let year_pages = YearPage::ALL.iter().map(|page| (page.as_str(), w.enum_label(*page))).collect();
    Ok(DemoPage { layout: PageLayout::new(ctx), roles, showcase, year_pages, days, talk, noted })
}

pub(super) async fn advance_demo_clock(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    if ctx.app.setup().passage.is_none() {
        return Err(Error::NotFound);
    }
    let before: u32 = fields.value("before").parse().map_err(|_| Error::Malformed)?;
    let more = CLOCK_ADVANCE_OPTIONS_DAYS
        .into_iter()
        .find(|days| days.to_string() == fields.value("days"))
        .ok_or(Error::Malformed)?;

    if pass_days(&ctx, Some(before), more).await? {
        Ok(redirect_see_other("/demo"))
    } else {
        Page(build_demo_page(&ctx, true).await?).render_unprocessable()
    }
}

/// `before` is the number of days that the user saw passed, so that a second press passes none. Returns false at the limit.
pub(super) async fn pass_days(ctx: &RequestContext, before: Option<u32>, more: u32) -> Result<bool> {
    let passage = ctx.app.setup().passage.clone().ok_or(Error::NotFound)?;

    // An idle demo looks like a clock jump. A user who advances the date also confirms it.
    let today = read_machine_day(&ctx.app, &ctx.county);
    ctx.write_transaction(None, UnauditedWriteReason::Job, move |uow| Ok(store::operating::trust_day(uow.tx, today)?))
        .await?;

    passage
        .pass(before.unwrap_or(passage.days()), more)
        .map_err(|error| Error::Internal(format!("days cannot be kept: {error}")))
}

pub(super) async fn sign_in_as_role(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    if !fields.value("tour").is_empty() {
        return tour::move_tour(&ctx, &fields).await;
    }

    let response = sign_in_with_role(&ctx, &fields, load_demo_roles(&ctx).await?, fields.value("role"), None).await?;
    Ok(if ctx.cookie("tour").is_some() { tour::end_tour(&ctx, response) } else { response })
}

pub(super) async fn sign_in_with_role(
    ctx: &RequestContext,
    fields: &FormState,
    roles: Vec<DemoRole>,
    login: &str,
    to: Option<String>,
) -> Result<Response> {
    let was = ctx.signed.as_ref().map(|s| s.account);
    let from_elder = roles.iter().any(|one| one.role == LARGE_TYPE_DEMO_ROLE && Some(one.account) == was);
    let role = roles.into_iter().find(|one| one.role == login).ok_or(Error::NotFound)?;
    let own = ctx.clone();
    let id = role.account;
    // The session is long-lived, so that it survives advancing the clock.
    let to = to.unwrap_or_else(|| if role.kind == AccountKind::Staff { "/work" } else { "/" }.to_owned());
    let signed = ctx
        .app
        .db()
        .write(ctx.county.id, move |tx| {
            let signed = complete_first_step(tx, &own, id, SessionLifetime::Long, &to, &mut own.app.entropy())?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Session, signed))
        })
        .await?;
    let mut response = signed.to_response(ctx, fields)?;
    // The elderly resident gets large type. Switching away from that role turns it off again.
    let look = match (role.role == LARGE_TYPE_DEMO_ROLE, from_elder) {
        (true, _) => Some("elder"),
        (false, true) => Some("plain"),
        (false, false) => None,
    };
    if let Some(look) = look {
        web::set_cookie(&ctx.app, &mut response, ("look", look), Some(web::COOKIE_YEAR_SECONDS));
    }
    Ok(response)
}
