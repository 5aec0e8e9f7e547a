//! An organisation's own talks, promises and purse, for its page.

use app::Locale;
use app::Result;
use app::cash::names::{cashbook_href, fund_display_name};
use app::decide::talk::timeline::format_talk_form;
use civic::id::PlaceId;
use civic::people::organisation::{Organisation, OrganisationKind};
use civic::time::Day;
use store::Tx;
use store::cash::{balance, cashbook, purse};
use web::{ListItemLinkView, RequestContext};

/// The key of each heading, with its lines.
pub(super) type AffairSections = Vec<(&'static str, Vec<ListItemLinkView>)>;

/// A council has no book. Its purse is what the village's books keep for the projects and facilities of its place.
fn list_place_funds(tx: &mut Tx<'_>, place: PlaceId, w: &Locale) -> Result<Vec<ListItemLinkView>> {
    let (books, mut lines) = (cashbook::list_by_village(tx, place)?, Vec::new());
    for book in &books {
        let balances = balance::load_current_balances(tx, book.id)?;
        for fund in purse::list_by_place(tx, book.id, place)? {
            let left = balances.fund_balance(fund.purse.id);
            lines.extend((left.as_i64() != 0).then(|| ListItemLinkView {
                href: cashbook_href(book.id),
                name: fund_display_name(w, &fund),
                text: w.t1("organisation-balance", "money", w.format_money(&left)),
            }));
        }
    }
    if let Some(book) = books.first().filter(|_| lines.is_empty()) {
        lines.push(ListItemLinkView {
            href: cashbook_href(book.id),
            name: w.t("organisation-no-funds"),
            text: String::new(),
        });
    }
    Ok(lines)
}

pub(super) async fn load_own_affairs(ctx: &RequestContext, one: &Organisation) -> Result<AffairSections> {
    let (one, w, today) = (one.clone(), ctx.locale(), ctx.today);
    ctx.read_transaction(move |tx| {
        let format_day = |day: Option<Day>| day.map(|day| w.format_day(&day, &today)).unwrap_or_default();
        let talks = store::decide::talk::list_by_organisation(tx, one.id)?.into_iter().map(|talk| ListItemLinkView {
            href: format!("/talks/{}", talk.id),
            name: talk.title.clone().unwrap_or_else(|| format_talk_form(&talk, &w)),
            text: w.join_list(&[&format_day(talk.held_on), &w.enum_label(talk.state)]),
        });
        let promises =
            store::decide::promise::list_by_organisation(tx, one.id)?.into_iter().map(|own| ListItemLinkView {
                href: format!("/promises/{}", own.id),
                name: own.title(),
                text: app::decide::promise::format_status_line(&own, &w, |day| w.format_day(day, &today)),
            });
        let mut sections: AffairSections =
            vec![("organisation-talks", talks.collect()), ("organisation-promises", promises.collect())];
        if one.kind == OrganisationKind::VillagersCouncil {
            sections.push(("organisation-purse", list_place_funds(tx, one.place, &w)?));
        }
        sections.retain(|(_, lines)| !lines.is_empty());
        Ok(sections)
    })
    .await
}
