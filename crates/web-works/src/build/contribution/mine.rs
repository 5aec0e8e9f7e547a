//! The page of a resident's own contributions, where they read of a refund, withdraw a pledge or hide their name.

use super::labels::{describe_contributed_item, format_amount, format_entry_footnote};
use app::list_limits::truncate_to_page;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::contribution::{Contribution, ContributionContent, ContributionState, ContributionStep, Giver};
use civic::id::{ContributionId, ResidentId};
use civic::money::Fen;
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::title::Title;
use store::build::contribution;
use store::cash::rest;
use store::lifecycle::matter;
use store::{RowWithExtraColumn, Tx};
use web::parts::bill::not_received_href;
use web::parts::project::load_project_data;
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
    /// Where the giver says that a refund has not come.
    not_received: Option<String>,
}

/// One of a resident's contributions, with what has gone back of it.
struct OwnContribution {
    gift: Contribution,
    project: Title,
    refunded: Option<Fen>,
}

impl OwnContribution {
    fn describe_state(&self, w: &Locale) -> String {
        match self.refunded {
            Some(refunded) => w.t1("mine-gift-refunded", "money", w.format_money(&refunded)),
            None => w.enum_label(self.gift.state),
        }
    }
}

fn find_refunded(tx: &mut Tx<'_>, gift: &Contribution) -> Result<Option<Fen>> {
    Ok(match (&gift.contributed, gift.state) {
        (ContributionContent::Cash(amount), ContributionState::Returned) => Some(*amount),
        (ContributionContent::Cash(_), ContributionState::Confirmed) => {
            rest::sum_returned_by_gift(tx, gift.project)?.remove(&gift.id.uuid())
        }
        _ => None,
    })
}

fn load_own_contributions(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    who: ResidentId,
    rows_max: u32,
) -> Result<Vec<OwnContribution>> {
    let mut rows = contribution::list_by_resident(tx, who, None, rows_max)?;
    retain_contributions_of_sign_in(tx, ctx, &mut rows)?;

    rows.into_iter()
        .map(|RowWithExtraColumn(gift, project)| {
            Ok(OwnContribution { refunded: find_refunded(tx, &gift)?, gift, project })
        })
        .collect()
}

fn build_contribution_view(tx: &mut Tx<'_>, ctx: &RequestContext, row: &OwnContribution) -> Result<ContributionView> {
    let (w, gift) = (ctx.locale(), &row.gift);
    let day = gift.day_for_sorting().map(|day| w.format_day(&day, &ctx.today)).unwrap_or_default();
    let footnote = if row.refunded.is_some() { String::new() } else { format_entry_footnote(gift, &w) };
    let not_received = match row.refunded {
        Some(_) => Some(not_received_href(&load_project_data(tx, gift.project)?.ancestors)),
        None => None,
    };

    Ok(ContributionView {
        what: w.join_list(&[
            &day,
            &describe_contributed_item(&gift.contributed, &w),
            &format_amount(&gift.contributed, &w),
        ]),
        href: format!("/projects/{}/book", gift.project),
        state: w.join_list(&[&row.describe_state(&w), &footnote]),
        named: gift.named,
        name: format!("/mine/gifts/{}/name", gift.id),
        take_back: gift.allows(ContributionStep::TakeBack).then(|| format!("/mine/gifts/{}/take-back", gift.id)),
        project: w.format_title(&row.project),
        not_received,
    })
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
    let line = |row: &OwnContribution| ListItemLinkView {
        href: format!("/projects/{}/book", row.gift.project),
        name: w.join_list(&[&w.format_title(&row.project), &format_amount(&row.gift.contributed, &w)]),
        text: w.join_list(&[
            &row.gift.day_for_sorting().map(|day| w.format_day(&day, &ctx.today)).unwrap_or_default(),
            &row.describe_state(&w),
        ]),
    };
    Ok(load_own_contributions(tx, ctx, who, rows_max)?.iter().map(line).collect())
}

async fn build_list_page(ctx: &RequestContext, form: FormState) -> Result<Page<OwnContributionsPage>> {
    let who = ctx.signed_in_resident_id()?;
    let reader = ctx.clone();
    let mut contributions = ctx
        .read_transaction(move |tx| {
            let Some(who) = who else { return Ok(Vec::new()) };
            let rows = load_own_contributions(tx, &reader, who, OWN_CONTRIBUTIONS_MAX + 1)?;
            rows.iter().map(|row| build_contribution_view(tx, &reader, row)).collect::<Result<Vec<_>>>()
        })
        .await?;

    let full = truncate_to_page(&mut contributions, OWN_CONTRIBUTIONS_MAX);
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
