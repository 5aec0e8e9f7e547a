//! Follows the invitations on a place's home page. Each must lead to its form, or say why this reader has none.

use super::offers::{list_links, list_offers, name_route, read_beginning};
use super::plan::pick;
use super::run::{Actor, Run};
use crate::page::Page;
use civic::id::{PlaceId, ResidentId};
use uuid::Uuid;

/// The other kinds only ask somebody to come, or to read.
const OPEN_INVITATIONS: &str = "SELECT kind, place_id, MIN(page_id) FROM wait
     WHERE county_id = $1 AND post IS NULL AND from_on <= $2 AND until_on >= $2
         AND kind IN ('levy_sign', 'poll_vote', 'conversation_join', 'panel_join', 'survey_answer', 'posting_object',
             'account_object', 'pledge', 'roster_turn', 'promise_judge', 'questionnaire_answer')
     GROUP BY kind, place_id";

/// A visitor, a resident of the place, and the holder of a card that was issued just now.
fn list_readers(run: &mut Run, place: PlaceId, seed: u64) -> Vec<Actor> {
    let living: Vec<(ResidentId, PlaceId, Option<PlaceId>)> = run.query(
        "SELECT m.resident_id, p.id, p.village_id FROM membership m JOIN place p ON p.id = m.place_id
         WHERE m.county_id = $1 AND m.until_day IS NULL AND m.from_day <= $2 ORDER BY m.id",
    );
    let neighbours = living.into_iter().filter(|(_, home, village)| *home == place || *village == Some(place));

    let mut readers = vec![run.anybody()];
    if let Some((resident, ..)) = pick(seed, neighbours) {
        readers.push(run.sign_in_resident(resident));
        readers.extend(run.sign_in_by_new_card("a resident with a new card", resident));
    }
    readers
}

fn has_form_or_reason(page: &Page, thing: &str) -> bool {
    // A final account stands on a page of its project, and has an id of its own.
    let is_own = |href: &str| href.contains(thing) || href.starts_with("/final-accounts/");
    let leads_to_form = |href: &str| is_own(href) && name_route("POST", href) != "an unknown route";

    page.path.starts_with("/sign-in")
        || list_offers(page).iter().any(|offer| offer.form.action.contains(thing))
        || list_links(page)
            .iter()
            .any(|link| link.route == "/sign-in" || (link.href != page.path && leads_to_form(&link.href)))
        || page.html().contains("data-obstacle")
        || !page.refusals.is_empty()
}

pub fn follow_all(run: &mut Run, seed: u64) -> Option<()> {
    let invitations: Vec<(String, PlaceId, Uuid)> = run.query(OPEN_INVITATIONS);

    for (kind, place, thing) in &invitations {
        let (home, thing) = (format!("/p/{}", run.find_code(*place)), thing.to_string());

        for reader in list_readers(run, *place, seed) {
            let links = run.visit(&reader, &home).map(|page| list_links(&page)).unwrap_or_default();
            let source = format!("the invitation {kind}");
            let pages: Vec<_> = (links.iter().filter(|link| link.href.contains(&thing)))
                .filter_map(|link| run.follow(&reader, &link.href, Some(&source)))
                .collect();

            if let Some(page) = pages.first().filter(|_| !pages.iter().any(|page| has_form_or_reason(page, &thing))) {
                let detail = format!("{} opens {}: {}", reader.name, page.path, read_beginning(page));
                run.report(format!("{source} leads to no form, and does not say why"), detail);
            }
        }
    }
    (!invitations.is_empty()).then_some(())
}
