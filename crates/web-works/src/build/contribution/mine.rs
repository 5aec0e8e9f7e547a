//! The page of a resident's own contributions, where they can withdraw a pledge or hide their name.

use super::labels::{describe_contributed_item, format_amount, format_entry_footnote};
use app::list_limits::truncate_to_page;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::contribution::{Contribution, ContributionStep, Giver};
use civic::id::{ContributionId, ResidentId};
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::title::Title;
use store::build::contribution;
use store::lifecycle::matter;
use store::{RowWithExtraColumn, Tx};
use web::parts::sign_in_age::{check_sign_in_may_change, retain_contributions_of_sign_in};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

const OWN_CONTRIBUTIONS_MAX: u32 = 100;

struct ContributionView {
    what: String,
    project: String,
    href: String,
    state: String,
    named: bool,
    name: String,
    take_back: Option<String>,
}

#[derive(Template)]
#[template(path = "build/contribution/mine.html")]
struct OwnContributionsPage {
    layout: PageLayout,
    form: FormState,
    contributions: Vec<ContributionView>,
    full: bool,
}

/// Builds up to `rows_max` items of a resident's contributions for the "my things" page.
pub fn build_own_contribution_items(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    who: ResidentId,
    rows_max: u32,
) -> Result<Vec<ListItemLinkView>> {
    let w = ctx.locale();
    let line = |RowWithExtraColumn(one, project): RowWithExtraColumn<Contribution, Title>| ListItemLinkView {
        href: format!("/projects/{}/book", one.project),
        name: w.join_list(&[&w.format_title(&project), &format_amount(&one.contributed, &w)]),
        text: w.join_list(&[
            &one.day_for_sorting().map(|day| w.format_day(&day, &ctx.today)).unwrap_or_default(),
            &w.enum_label(one.state),
        ]),
    };
    let mut rows = contribution::list_by_resident(tx, who, None, rows_max)?;
    retain_contributions_of_sign_in(tx, ctx, &mut rows)?;
    Ok(rows.into_iter().map(line).collect())
}

async fn build_list_page(ctx: &RequestContext, form: FormState) -> Result<Page<OwnContributionsPage>> {
    let who = ctx.signed_in_resident_id()?;
    let mut rows = match who {
        None => Vec::new(),
        Some(who) => {
            let reader = ctx.clone();
            ctx.read_transaction(move |tx| {
                let mut rows = contribution::list_by_resident(tx, who, None, OWN_CONTRIBUTIONS_MAX + 1)?;
                retain_contributions_of_sign_in(tx, &reader, &mut rows)?;
                Ok(rows)
            })
            .await?
        }
    };
    let full = truncate_to_page(&mut rows, OWN_CONTRIBUTIONS_MAX);
    let (w, today) = (ctx.locale(), ctx.today);
    let contributions = rows
        .into_iter()
        .map(|RowWithExtraColumn(one, project)| {
            let day = one.day_for_sorting().map(|day| w.format_day(&day, &today)).unwrap_or_default();
            ContributionView {
                what: w.join_list(&[
                    &day,
                    &describe_contributed_item(&one.contributed, &w),
                    &format_amount(&one.contributed, &w),
                ]),
                href: format!("/projects/{}/book", one.project),
                state: w.join_list(&[&w.enum_label(one.state), &format_entry_footnote(&one, &w)]),
                named: one.named,
                name: format!("/mine/gifts/{}/name", one.id),
                take_back: one.allows(ContributionStep::TakeBack).then(|| format!("/mine/gifts/{}/take-back", one.id)),
                project: w.format_title(&project),
            }
        })
        .collect();
    Ok(Page(OwnContributionsPage { contributions, full, form, layout: PageLayout::new(ctx) }))
}

pub(super) async fn list_own_contributions(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    build_list_page(&ctx, FormState::empty(&ctx.app)).await?.render_ok()
}

async fn update_own_contribution<F>(
    ctx: &RequestContext,
    id: &str,
    form: FormState,
    verb: AuditVerb,
    move_on: F,
) -> Result<Response>
where
    F: Fn(&Contribution) -> Result<Contribution> + Send + 'static,
{
    ctx.authorise(&[], Visibility::Public)?;
    let who = ctx.signed_in_resident_id()?.ok_or(Error::NotFound)?;
    let id = ContributionId::parse(id).ok_or(Error::NotFound)?;
    let writer = ctx.clone();
    let written = idempotent_write(ctx, None, &form, move |uow| {
        let before = uow.get(id)?;
        // Return 404, so that the existence of another person's contribution is not revealed.
        if before.giver != Giver::Resident(who) {
            return Err(Error::NotFound);
        }
        let after = move_on(&before)?;
        // Any sign-in may hide the name (PIPL art. 15), or withdraw what staff pledged for the resident (limit E12).
        let is_own_pledge = before.channel == civic::build::contribution::ContributionChannel::Web;
        if (after.named && !before.named) || (is_own_pledge && after.state != before.state) {
            check_sign_in_may_change(uow.tx, &writer, id.uuid())?;
        }
        uow.update(&after, verb)?;
        matter::touch_last_activity_by_resident(uow.tx, after.matter, uow.now)?;
        Ok("/mine/gifts".to_owned())
    })
    .await;
    form.respond_or_redisplay_form(written, "gift", ctx, |form| build_list_page(ctx, form)).await
}

pub(super) async fn withdraw_own_pledge(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let today = ctx.today;
    update_own_contribution(&ctx, &id, form, AuditVerb::End, move |before| before.withdraw_pledge(today).refuse()).await
}

pub(super) async fn set_name_visibility(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let named = form.has_value("named", "1");
    update_own_contribution(&ctx, &id, form, AuditVerb::Change, move |before| before.with_name_shown(named).refuse())
        .await
}
