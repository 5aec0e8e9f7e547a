//! The printed sheet of one-time links with which officers and organisations set their passwords.

use app::blocking::run_blocking;
use app::{App, Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::AccountId;
use civic::people::place::Place;
use civic::people::sign_in::PASSWORD_LINK_VALID_SECONDS;
use store::UnitOfWork;
use store::people::password_link;
use web::{Page, PageLayout, RequestContext};

pub struct PasswordSlip {
    name: String,
    login: String,
    /// The holder's posts, or the organisation and the term.
    posts: String,
    link: String,
    qr: String,
}

impl PasswordSlip {
    /// Creates the link, which ends the account's earlier ones.
    pub fn issue(uow: &mut UnitOfWork<'_, '_>, ctx: &RequestContext, id: AccountId, posts: String) -> Result<Self> {
        let account = uow.get(id)?;
        let token = password_link::issue_link(uow.tx, id, uow.now, uow.chance)?;

        Ok(Self {
            name: account.name.unwrap_or_default(),
            login: account.login.unwrap_or_default(),
            posts,
            link: ctx.absolute_url_for(&format!("/staff-link/{token}")),
            qr: String::new(),
        })
    }
}

#[derive(Template)]
#[template(path = "people/standing/slips.html")]
struct SlipsPage {
    layout: PageLayout,
    back: String,
    how: String,
    slips: Vec<PasswordSlip>,
}

pub async fn render_slips(
    ctx: &RequestContext,
    ancestors: &[Place],
    mut slips: Vec<PasswordSlip>,
    back: String,
) -> Result<Response> {
    let w = ctx.locale();
    let label = w.t("standing-link-qr");
    let slips = run_blocking(move || {
        for slip in &mut slips {
            slip.qr = paper::qr::render_svg(&slip.link, &label).map_err(|error| Error::Internal(error.to_string()))?;
        }
        Ok::<_, Error>(slips)
    })
    .await?;

    let last_moment = ctx.now.plus_millis(PASSWORD_LINK_VALID_SECONDS * 1000);
    let until = w.format_timestamp(&last_moment, &App::county_time_zone(&ctx.county), &ctx.today);
    let layout = PageLayout::for_place(ctx, ancestors).with_print_style("sheet rows");
    Page(SlipsPage { layout, back, how: w.t1("links-how", "until", until), slips }).render_ok()
}
