//! The page that says which hamlets were not heard on a matter, and offers the next step for each.

use app::Result;
use app::decide::reach::describe_petitions_and_advice;
use app::decide::reach::{describe_missing_proposals, describe_unheard_hamlets, list_hamlet_reach};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::lifecycle::matter::{Matter, MatterStep};
use civic::people::place::Place;
use civic::people::standing::Action;
use civic::steps::Steps;
use civic::time::Day;
use web::parts::matter::load_authorised_matter;
use web::{MenuEntry, Page, PageLayout, RequestContext, Route};

pub fn routes() -> Vec<Route> {
    vec![Route::get("/m/{number}/reach", Action::ReadPublic, MenuEntry::Matters, show_reach)]
}

struct HamletView {
    name: String,
    is_heard: bool,
    call: Option<(String, String)>,
}

#[derive(Template)]
#[template(path = "decide/findings/reach.html")]
struct ReachPage {
    layout: PageLayout,
    title: String,
    hamlets: Vec<HamletView>,
    is_open: bool,
}

async fn show_reach(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    let (own, today, number) = (about.matter.clone(), ctx.today, about.number());
    let to_view = |(one, is_heard): (Place, bool)| {
        let (query, name) = (format!("matter={number}&at={}", one.code), one.name.clone());
        let call = crate::talk::build_new_meeting_links(&ctx, &[vec![one], about.ancestors.clone()].concat(), &query)
            .into_iter()
            .next();
        HamletView { name, is_heard, call }
    };
    let hamlets =
        ctx.read_transaction(move |tx| list_hamlet_reach(tx, &own, today)).await?.into_iter().map(to_view).collect();
    Page(ReachPage {
        layout: PageLayout::for_place(&ctx, &about.ancestors).with_matter(&about.matter),
        title: about.title(),
        hamlets,
        is_open: about.matter.allows(MatterStep::Propose),
    })
    .render_ok()
}

/// What a meeting on `day` should know: petitions, advice, missing proposals and unheard hamlets.
pub(crate) async fn load_meeting_reminders(
    ctx: &RequestContext,
    at: PlaceId,
    matters: &[Matter],
    day: Option<Day>,
) -> Result<Vec<String>> {
    let (matters, w, today) = (matters.to_vec(), ctx.locale(), ctx.today);
    let day = day.unwrap_or(today).min(today);
    ctx.read_transaction(move |tx| {
        Ok([
            describe_petitions_and_advice(tx, &matters, day, &w)?,
            describe_missing_proposals(tx, at, day, &w)?,
            describe_unheard_hamlets(tx, &matters, (day, today), &w)?,
        ]
        .concat())
    })
    .await
}
