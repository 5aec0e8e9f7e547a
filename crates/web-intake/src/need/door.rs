//! The first screen for saying something. It asks what it is, presets nothing, and says who reads each kind.

use super::context::NeedPlaceContext;
use super::raiser::NeedReporter;
use app::Result;
use app::intake::complaint::format_office_name;
use askama::Template;
use axum::response::Response;
use civic::intake::complaint::GovernmentLevel;
use civic::people::place::PlaceCode;
use web::parts::place::build_place_header;
use web::{Page, PageLayout, RequestContext};

#[derive(Template)]
#[template(path = "intake/need/door.html")]
struct DoorPage {
    layout: PageLayout,
    action: &'static str,
    at: String,
    /// The address of the place picker.
    change: String,
    township: String,
    helper: bool,
}

pub(super) fn render_door(
    ctx: &RequestContext,
    raiser: &NeedReporter,
    code: &PlaceCode,
    ground: &NeedPlaceContext,
) -> Result<Response> {
    let village = civic::people::place::find_village(&ground.ancestors).map_or(code, |village| &village.code);
    Page(DoorPage {
        layout: PageLayout::new(ctx).with_place_header_and_phone(&build_place_header(&ground.ancestors)),
        action: raiser.form_path(),
        at: code.to_string(),
        change: format!("{}?under={village}", raiser.form_path()),
        township: format_office_name(GovernmentLevel::Township, &ground.ancestors, &ctx.locale()),
        helper: raiser.helper_account_id().is_some(),
    })
    .render_ok()
}
