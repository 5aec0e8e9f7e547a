//! A household's own shares and payouts.

use accounting::sharing::distribution::DistributionState;
use accounting::sharing::holding::format_hundredths;
use app::Result;
use app::cash::household_payouts::{HouseholdPayout, list_household_payouts};
use app::cash::load::load_cashbook_with_place;
use askama::Template;
use axum::response::Response;
use civic::people::standing::Visibility;
use std::collections::BTreeSet;
use store::cash::{distribution, holding};
use web::{ListItemLinkView, Page, PageLayout, RequestContext};

#[derive(Template)]
#[template(path = "cash/sharing/mine.html")]
struct OwnSharesPage {
    layout: PageLayout,
    payouts: Vec<ListItemLinkView>,
    rows: Vec<(String, String)>,
    objection: String,
}

pub(super) async fn show_own_shares(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (who, w, today) = (ctx.signed_in_resident_id()?, ctx.locale(), ctx.today);
    let (payouts, rows, objection) = ctx
        .read_transaction(move |tx| {
            let own = who.map(|id| holding::list_by_resident(tx, id, today)).transpose()?.unwrap_or_default();
            let (mut payouts, mut objection) = (Vec::new(), "/need?door=staff&about=distribution".to_owned());
            let stays =
                who.map(|id| store::people::membership::list_by_resident(tx, id)).transpose()?.unwrap_or_default();

            let mut ever = own.clone();
            for day in stays.iter().filter_map(|one| one.until).collect::<BTreeSet<_>>() {
                ever.extend(who.map(|id| holding::list_by_resident(tx, id, day)).transpose()?.unwrap_or_default());
            }

            for book in ever.iter().map(|one| one.cashbook).collect::<BTreeSet<_>>() {
                let loaded = load_cashbook_with_place(tx, book)?;
                objection = super::build_objection_href(&loaded);
                let all = distribution::list_by_village(tx, loaded.book.village)?;
                for one in all.iter().filter(|one| one.cashbook == book && one.is_public()) {
                    let is_withdrawn = one.state == DistributionState::Withdrawn;
                    let unpaid = one.resolution.filter(|_| one.state != DistributionState::Closed && !is_withdrawn);
                    let is_overturned =
                        unpaid.map(|id| store::decide::resolution::is_overturned(tx, id)).transpose()? == Some(true);
                    let warning = if is_overturned { w.t("sharing-overturned") } else { String::new() };
                    let lines =
                        who.map(|id| list_household_payouts(tx, one, id, today)).transpose()?.unwrap_or_default();
                    payouts.extend(lines.iter().map(|HouseholdPayout { number, line, holding }| {
                        let state = if one.is_undecided() || is_withdrawn {
                            w.enum_label(one.state)
                        } else {
                            w.enum_label(line.state)
                        };
                        ListItemLinkView {
                            href: format!("/distributions/{}", one.id),
                            name: w.join_list(&[
                                &super::format_title(one, &w),
                                &if is_withdrawn { state.clone() } else { w.format_money(&line.amount) },
                            ]),
                            text: one.reason.clone().filter(|_| is_withdrawn).unwrap_or_else(|| {
                                w.t3(
                                    "sharing-own-line",
                                    "state",
                                    w.join_list(&[&state, &warning]),
                                    "shares",
                                    format_hundredths(holding.certificate.shares),
                                    "n",
                                    number.to_string(),
                                )
                            }),
                        }
                    }));
                }
            }
            let rows = own
                .iter()
                .map(|one| {
                    (
                        super::register::describe_certificate(&one.certificate, &w),
                        super::tables::describe_period(one, &w),
                    )
                })
                .collect();
            Ok((payouts, rows, objection))
        })
        .await?;
    Page(OwnSharesPage { layout: PageLayout::new(&ctx), payouts, rows, objection }).render_ok()
}
