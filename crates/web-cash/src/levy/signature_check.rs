//! Every household's signature on a levy, for the supervision committee and the township after the vote.

use super::labels::describe_signature;
use super::lists::load_dues_with_household_names;
use super::{LevyPageHeader, build_levy_header, load_authorised_levy};
use app::Result;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use web::{Page, PageLayout, RequestContext};

#[derive(Template)]
#[template(path = "cash/levy/signature-check.html")]
struct SignatureCheckPage {
    layout: PageLayout,
    frame: LevyPageHeader,
    voted: bool,
    /// Each household's name and signature.
    rows: Vec<(String, String)>,
}

pub(super) async fn list_signatures(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let ((loaded, _), w) = (load_authorised_levy(&ctx, &id).await?, ctx.locale());
    let voted = super::pages::has_passed_vote(&ctx, &loaded.levy).await?;
    let dues = if voted { load_dues_with_household_names(&ctx, loaded.levy.id).await? } else { Vec::new() };
    ctx.set_access_log_subjects(dues.iter().map(|(due, _)| due.household.uuid()));
    let describe = |due: &civic::cash::levy::HouseholdLevyDue| {
        let card =
            if web::parts::levy_signer::is_signed_by_card(due) { w.t("levy-signed-by-card") } else { String::new() };
        w.join_list(&[&describe_signature(&w, due.signature.as_ref(), ctx.today), &card])
    };
    let rows = dues.into_iter().map(|(due, name)| (name, describe(&due))).collect();
    let (layout, frame) = build_levy_header(&loaded, &ctx);
    Page(SignatureCheckPage { layout, frame, voted, rows }).render_ok()
}
