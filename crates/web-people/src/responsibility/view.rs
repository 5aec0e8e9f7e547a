//! This module builds the office options and history of a responsibility matrix, and the list of an organisation's
//! responsibilities.

use super::subject::subject_url;
use app::list_limits::truncate_to_page;
use app::{Locale, Result};
use civic::id::{OrganisationId, ResponsibilityId};
use civic::people::organisation::Organisation;
use civic::people::place::Place;
use store::people::responsibility::{self, ResponsibilityWithOrganisation};
use web::parts::remit::COMMITTEE_OFFICE_FORM_VALUE;
use web::parts::responsibility::view::{ResponsibilityView, format_period, place_governing_body_name};
use web::{ListItemLinkView, RequestContext};

/// Page size of an organisation's responsibilities.
const RESPONSIBILITIES_PER_PAGE: u32 = 20;

/// Builds the options of the `office` select field, which chooses the responsible body.
pub(super) fn build_office_options(
    candidates: &[Organisation],
    ancestors: &[Place],
    w: &Locale,
) -> Vec<(String, String)> {
    let fixed = [
        (String::new(), w.t("referral-choose")),
        (COMMITTEE_OFFICE_FORM_VALUE.to_owned(), place_governing_body_name(ancestors, w)),
    ];
    fixed.into_iter().chain(candidates.iter().map(|one| (one.id.to_string(), one.name.clone()))).collect()
}

/// Lists the ended responsibilities, latest first.
pub(super) fn build_history_views(
    matrix: &[ResponsibilityWithOrganisation],
    ancestors: &[Place],
    ctx: &RequestContext,
) -> Vec<ResponsibilityView> {
    let past = matrix.iter().filter(|one| !one.line.can_be_handed_over_or_ended(ctx.today));
    past.map(|one| ResponsibilityView::build(one, matrix, ancestors, ctx)).collect()
}

/// Loads one page of an organisation's responsibilities, and the URL of the next page.
pub(crate) async fn list_organisation_responsibilities(
    ctx: &RequestContext,
    id: OrganisationId,
    before: Option<ResponsibilityId>,
) -> Result<(Vec<ListItemLinkView>, Option<String>)> {
    let (w, today) = (ctx.locale(), ctx.today);
    let read = ctx.read_transaction(move |tx| {
        Ok(responsibility::list_by_organisation(tx, id, today, before, RESPONSIBILITIES_PER_PAGE + 1)?)
    });
    let mut rows = read.await?;
    let more = truncate_to_page(&mut rows, RESPONSIBILITIES_PER_PAGE);
    let next = rows.last().filter(|_| more).map(|last| format!("/organisations/{id}?before={}", last.line.id));
    let items = rows.into_iter().map(|one| {
        let subject = one.line.subject;
        ListItemLinkView {
            href: subject_url(subject.kind, &one.number.unwrap_or_else(|| subject.id.to_string())),
            name: one.title.map(|title| w.format_title(&title)).unwrap_or_default(),
            text: w.join_list(&[
                &w.enum_label(subject.kind),
                &w.enum_label(one.line.role),
                &format_period(&one.line, &w),
            ]),
        }
    });
    Ok((items.collect(), next))
}
