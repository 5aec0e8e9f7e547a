//! The page on which anybody who is signed in follows a matter by text message.

use app::lifecycle::matter::followers::describe_progress;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::lifecycle::code::PublicNumber;
use civic::people::account::AccountRefusal;
use civic::people::standing::Visibility;
use store::UnauditedWriteReason;
use store::lifecycle::matter;
use store::people::follower::{self, FOLLOWED_MATTERS_MAX, Follower};
use store::people::place;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_unaudited_write};

#[derive(Template)]
#[template(path = "lifecycle/matter/follow.html")]
struct FollowPage {
    layout: PageLayout,
    form: FormState,
    saved: bool,
    number: PublicNumber,
    /// The sentence that names the number, if the user follows the matter.
    current: Option<String>,
    finished: bool,
}

fn check_room(followed: &[Follower]) -> std::result::Result<(), AccountRefusal> {
    if u32::try_from(followed.len()) == Ok(FOLLOWED_MATTERS_MAX) { Err(AccountRefusal::FollowsTooMany) } else { Ok(()) }
}

fn describe_number(ctx: &RequestContext, one: &Follower) -> String {
    ctx.locale().t1("follow-current", "end", one.phone.get(7..).unwrap_or_default())
}

pub async fn list_followed_matters(ctx: &RequestContext) -> Result<Vec<ListItemLinkView>> {
    let user = ctx.clone();
    ctx.read_transaction(move |tx| {
        let mut links = Vec::new();
        for one in follower::list_by_account(tx, user.account()?)? {
            let matter = tx.get(one.matter)?;
            let link = |(number, name)| ListItemLinkView {
                href: format!("/m/{number}/follow"),
                name,
                text: describe_number(&user, &one),
            };
            links.extend(matter.number.zip(matter.title).map(link));
        }
        Ok(links)
    })
    .await
}

fn parse_authorised_number(ctx: &RequestContext, number: &str) -> Result<PublicNumber> {
    ctx.authorise(&[], Visibility::Public)?;
    PublicNumber::parse(number).map_err(|_| Error::NotFound)
}

async fn build_page(
    ctx: &RequestContext,
    number: PublicNumber,
    form: FormState,
    saved: bool,
) -> Result<Page<FollowPage>> {
    let (account, wanted) = (ctx.account()?, number.clone());
    let read = ctx.read_transaction(move |tx| {
        let matter = matter::get_by_number(tx, &wanted)?;
        Ok((place::ancestors(tx, matter.place)?, follower::list_by_account(tx, account)?, matter))
    });
    let (ancestors, followed, matter) = read.await?;
    let current = followed.iter().find(|one| one.matter == matter.id).map(|one| describe_number(ctx, one));
    let refusal = check_room(&followed).err().filter(|_| current.is_none());
    let layout = PageLayout::for_place(ctx, &ancestors).with_matter(&matter).barring("follow", &refusal);
    Ok(Page(FollowPage { layout, form, saved, number, current, finished: !matter.status.phase.is_open() }))
}

pub(super) async fn show_follow_form(
    ctx: RequestContext,
    Path(number): Path<String>,
    query: FormState,
) -> Result<Response> {
    let number = parse_authorised_number(&ctx, &number)?;
    let form = FormState::empty(&ctx.app).with_value("phone", ctx.own_phone().await?);
    build_page(&ctx, number, form, query.has_value("done", "1")).await?.render_ok()
}

pub(super) async fn update_following(
    ctx: RequestContext,
    Path(number): Path<String>,
    form: FormState,
) -> Result<Response> {
    let number = parse_authorised_number(&ctx, &number)?;
    let (user, account, typed, wanted) = (ctx.clone(), ctx.account()?, form.clone(), number.clone());
    let written = idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Preference, move |tx| {
        let matter = matter::get_by_number(tx, &wanted)?;
        follower::delete(tx, account, matter.id)?;
        if !typed.has_value("stop", "1") {
            let phone = civic::text::parse_phone(typed.value("phone")).ok_or(AccountRefusal::Phone).refuse()?;
            tx.get(account)?.check_own_phone(&phone).refuse()?;
            check_room(&follower::list_by_account(tx, account)?).refuse()?;
            let told = describe_progress(tx, &user.app, &matter, user.today)?;
            follower::upsert(tx, &Follower { account, matter: matter.id, phone, told }, user.today)?;
        }
        Ok(format!("/m/{wanted}/follow?done=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "phone", &ctx, |form| build_page(&ctx, number, form, false)).await
}
