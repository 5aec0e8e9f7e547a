//! What an organisation has in hand: branches, coming events, open promises, bases, tasks and its purse.

use super::board::BRANCHES_LIST;
use super::register::build_organisation_list_item;
use app::cash::names::{cashbook_href, fund_display_name};
use app::decide::promise::format_status_line;
use app::decide::talk::timeline::format_talk_form;
use app::{Locale, Result};
use civic::decide::meeting::MeetingState;
use civic::id::{OrganisationId, PlaceId};
use civic::people::activity::ActivityState;
use civic::people::doer::Doer;
use civic::people::organisation::{Organisation, OrganisationKind, OrganisationState};
use civic::time::Day;
use store::Tx;
use store::cash::{balance, cashbook, purse};
use store::people::{activity, organisation, practice_base};
use web::parts::deed::build_base_leaflet;
use web::pattern::{Leaflet, LeafletFace};
use web::{ListItemLinkView, RequestContext};

/// The newest activities, among which the planned ones are.
const ACTIVITIES_READ_MAX: u32 = 100;

pub(super) struct AffairSection {
    /// Its name among the lists behind the board.
    pub list: &'static str,
    pub title_key: &'static str,
    pub rows: Vec<Leaflet>,
}

/// A council has no book. Its purse is what the village's books keep for the projects and facilities of its place.
fn list_place_funds(tx: &mut Tx<'_>, place: PlaceId, w: &Locale) -> Result<Vec<ListItemLinkView>> {
    let Some(serving) = cashbook::find_serving(tx, place)? else { return Ok(Vec::new()) };
    let books = cashbook::list_by_village(tx, serving.village)?;

    let mut lines = Vec::new();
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

/// Its planned activities and the talks that it has called, the next one first.
fn list_coming(tx: &mut Tx<'_>, id: OrganisationId, w: &Locale) -> Result<Vec<Leaflet>> {
    let mut coming = Vec::new();
    for listed in activity::list_by_organisation(tx, id, None, ACTIVITIES_READ_MAX)? {
        let planned = listed.activity;
        if planned.state == ActivityState::Planned {
            let leaflet = Leaflet::new(
                format!("/activities/{}/details", planned.id),
                planned.purpose,
                LeafletFace::for_day(planned.held, w),
            );
            coming.push((
                planned.held,
                leaflet.with_line([w.enum_label(planned.kind), listed.place_name, w.enum_label(planned.open_to)]),
            ));
        }
    }

    for talk in store::decide::talk::list_by_organisation(tx, id)? {
        if let (Some(day), MeetingState::Convened | MeetingState::Open) = (talk.held_on, talk.state) {
            let title = talk.title.clone().unwrap_or_else(|| format_talk_form(&talk, w));
            coming.push((
                day,
                Leaflet::new(format!("/talks/{}", talk.id), title, LeafletFace::for_day(day, w)).with_line(talk.venue),
            ));
        }
    }

    coming.sort_by_key(|(day, _)| *day);
    Ok(coming.into_iter().map(|(_, leaflet)| leaflet).collect())
}

/// The kept ones stand among its deeds.
fn list_unkept_promises(tx: &mut Tx<'_>, id: OrganisationId, w: &Locale, today: Day) -> Result<Vec<ListItemLinkView>> {
    let promises = store::decide::promise::list_by_organisation(tx, id)?;
    let items = promises.iter().filter(|promise| !promise.is_fulfilled()).map(|promise| ListItemLinkView {
        href: format!("/promises/{}", promise.id),
        name: promise.title(),
        text: format_status_line(promise, w, |day| w.format_day(day, &today)),
    });

    Ok(items.collect())
}

fn list_tasks(tx: &mut Tx<'_>, id: OrganisationId, w: &Locale, today: Day) -> Result<Vec<ListItemLinkView>> {
    let mut tasks = store::programme::work_plan::list_by_organisation(tx, id)?;
    tasks.sort_by_key(|task| task.ended.is_some());

    let items = tasks.into_iter().map(|task| {
        let role = w.t(if task.owner.doer == Doer::Organisation(id) {
            "organisation-task-owner"
        } else {
            "organisation-task-helper"
        });
        ListItemLinkView {
            href: format!("/programmes/{}?list=tasks#task-{}", task.programme, task.id),
            text: w.join_list(&[
                &role,
                &w.enum_label(task.state),
                &w.t1("task-due", "day", w.format_day(&task.due, &today)),
            ]),
            name: task.goal,
        }
    });
    Ok(items.collect())
}

/// The categories of need that are routed to it.
fn list_remits(tx: &mut Tx<'_>, of: &Organisation, w: &Locale) -> Result<Vec<ListItemLinkView>> {
    if of.state == OrganisationState::Dissolved {
        return Ok(Vec::new());
    }

    let remits = store::intake::remit::list_by_organisation(tx, of.id)?.into_iter();
    Ok(remits
        .map(|(category, text, code)| ListItemLinkView {
            href: format!("/remits?at={code}"),
            name: w.enum_label(category),
            text,
        })
        .collect())
}

/// Gives every section, the empty ones too.
pub(super) async fn load_own_affairs(ctx: &RequestContext, of: &Organisation) -> Result<Vec<AffairSection>> {
    let own = of.clone();
    let w = ctx.locale();
    let today = ctx.today;

    ctx.read_transaction(move |tx| {
        let section = |list, title_key, items: Vec<ListItemLinkView>| AffairSection {
            list,
            title_key,
            rows: items.into_iter().map(Leaflet::from).collect(),
        };

        let mut branches = organisation::list_by_parent(tx, own.id)?;
        branches.retain(|listed| listed.organisation.state != OrganisationState::Dissolved);
        branches.sort_by(|a, b| a.place_code.cmp(&b.place_code));
        let bases = practice_base::list_by_organisation(tx, own.id)?;
        let funds = if own.kind == OrganisationKind::VillagersCouncil {
            list_place_funds(tx, own.place, &w)?
        } else {
            Vec::new()
        };

        Ok(vec![
            section(
                BRANCHES_LIST,
                "organisation-branches",
                branches.iter().map(|listed| build_organisation_list_item(listed, &w)).collect(),
            ),
            AffairSection { list: "coming", title_key: "organisation-coming", rows: list_coming(tx, own.id, &w)? },
            section("promises", "organisation-promises", list_unkept_promises(tx, own.id, &w, today)?),
            AffairSection {
                list: "bases",
                title_key: "bases-title",
                rows: bases.iter().map(|listed| build_base_leaflet(listed, None, &w)).collect(),
            },
            section("tasks", "organisation-tasks", list_tasks(tx, own.id, &w, today)?),
            section("purse", "organisation-purse", funds),
            section("remits", "office-remits", list_remits(tx, &own, &w)?),
        ])
    })
    .await
}
