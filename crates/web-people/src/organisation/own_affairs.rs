//! An organisation's own talks, promises and purse, for its page.

use app::Result;
use app::decide::talk::timeline::format_talk_form;
use civic::people::organisation::{Organisation, OrganisationKind};
use civic::time::Day;
use store::cash::{balance, cashbook};
use web::{ListItemLinkView, RequestContext};

/// The key of each heading, with its lines.
pub(super) type AffairSections = Vec<(&'static str, Vec<ListItemLinkView>)>;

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
                text: w.join_list(&[&format_day(own.due), &w.enum_label(own.state)]),
            });
        let mut sections: AffairSections =
            vec![("organisation-talks", talks.collect()), ("organisation-promises", promises.collect())];
        if one.kind == OrganisationKind::VillagersCouncil
            && let Some(book) = cashbook::find_by_place(tx, one.place)?
        {
            let money = w.format_money(&balance::load_current_balances(tx, book.id)?.total());
            let (href, name) = (format!("/cashbooks/{}", book.id), w.t1("organisation-balance", "money", money));
            sections.push(("organisation-purse", vec![ListItemLinkView { href, name, text: tx.get(one.place)?.name }]));
        }
        sections.retain(|(_, lines)| !lines.is_empty());
        Ok(sections)
    })
    .await
}
