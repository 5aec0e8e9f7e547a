//! Builds the share card of any public page from its URL. It reads only public data, never the user's session.

use super::{ShareCardData, invitation};
use app::cash::levy::format_levy_state;
use app::{Error, Locale, Result};
use civic::id::{AcceptanceId, FinalAccountId, MeetingId, PlaceId, PromiseId};
use civic::lifecycle::code::PublicNumber;
use civic::people::place::PlaceCode;
use civic::public::{Public, SearchListingKind};
use civic::time::Day;
use civic::title::{Title, Titled};
use store::Tx;
use store::lifecycle::matter;
use store::manage::facility;
use store::people::place;
use store::search::Excerpt;
use uuid::Uuid;
use web::matches_route;

/// Maximum length of a URL path that can have a share card.
const CARD_PATH_LENGTH_MAX: usize = 120;
const QUOTE_CHARS_MAX: usize = 60;

/// Maps the first path segment to the kind of entity that the page shows. Sub-pages share the entity's title.
const ENTITY_KINDS_BY_PATH_SEGMENT: &[(&str, SearchListingKind)] = &[
    ("announcements", SearchListingKind::Announcement),
    ("bases", SearchListingKind::PracticeBase),
    ("cases", SearchListingKind::Case),
    ("claims", SearchListingKind::Claim),
    ("conventions", SearchListingKind::Convention),
    ("conversations", SearchListingKind::Conversation),
    ("doorstep", SearchListingKind::Doorstep),
    ("organisations", SearchListingKind::Organisation),
    ("panels", SearchListingKind::Panel),
    ("polls", SearchListingKind::Poll),
    ("programmes", SearchListingKind::Programme),
    ("projects", SearchListingKind::Project),
    ("r", SearchListingKind::Resolution),
    ("rectifications", SearchListingKind::Rectification),
    ("rosters", SearchListingKind::Roster),
    ("surveys", SearchListingKind::Survey),
];

/// Maps a path segment to the translation key for the title of that list or sub-page.
const TITLE_KEYS_BY_PATH_SEGMENT: &[(&str, &str)] = &[
    ("acceptance", "acceptance-title"),
    ("account", "final-account-title"),
    ("activities", "noun-activity"),
    ("announcements", "announcements-title"),
    ("brands", "brands-title"),
    ("annual-reports", "noun-annual_report"),
    ("authorisations", "share-card-authorisations"),
    ("award", "award-title"),
    ("awards", "award-schemes"),
    ("bases", "bases-title"),
    ("bills", "bill-list"),
    ("book", "share-card-book"),
    ("cases", "cases-title"),
    ("cashbooks", "cash-title"),
    ("contacts", "share-card-contacts"),
    ("coverage", "share-card-coverage"),
    ("disclosures", "disclosures-title"),
    ("doorstep", "doorstep-list-title"),
    ("facilities", "facility-list-title"),
    ("figures", "share-card-overview"),
    ("history", "posting-corrections"),
    ("honours", "honours-title"),
    ("levies", "levy-title"),
    ("ideas", "idea-of-matter"),
    ("loud", "announcement-loud-title"),
    ("map", "share-card-map"),
    ("matrix", "matrix-title"),
    ("matters", "matter-list-title"),
    ("meetings", "nav-meetings"),
    ("milestones", "milestone-title"),
    ("offers", "menu-entry-offers"),
    ("open", "open-title"),
    ("organisations", "organisations-title"),
    ("overview", "share-card-overview"),
    ("postings", "postings-title"),
    ("procedure", "procedure-title"),
    ("programmes", "programmes-title"),
    ("projects", "projects-title"),
    ("promises", "promises-title"),
    ("public", "board-title"),
    ("record", "record-title"),
    ("surveys", "menu-entry-asking"),
    ("remits", "share-card-remits"),
    ("resolutions", "resolutions-title"),
    ("results", "results-title"),
    ("retirements", "retirement-title"),
    ("rules", "rules-title"),
    ("stages", "matter-stages-label"),
    ("upkeep", "upkeep-title"),
    ("waivers", "waivers-title"),
    ("week", "announcement-loud-title"),
    ("works", "works-title"),
];

fn find_title_for_path_segment(step: &str, w: &Locale) -> Option<String> {
    TITLE_KEYS_BY_PATH_SEGMENT.iter().find(|(name, _)| *name == step).map(|(_, key)| w.t(key))
}

/// The first line of `text` that differs from the title, truncated.
fn build_first_line_excerpt(text: &str, title: &str) -> String {
    civic::text::truncate(text.lines().find(|line| *line != title).unwrap_or_default(), QUOTE_CHARS_MAX)
}

fn load_entity_summary(
    tx: &mut Tx<'_>,
    kind: SearchListingKind,
    id: Uuid,
    part: Option<String>,
    w: &Locale,
) -> Result<(String, String, PlaceId)> {
    let Excerpt { title, text, place } = store::search::find_excerpt(tx, kind, id)?.ok_or(Error::NotFound)?;
    let (name, said) = (part.unwrap_or_else(|| w.enum_label(kind)), build_first_line_excerpt(&text, &title.bare));
    let line = if said.is_empty() { name.clone() } else { w.t2("share-card-quote", "kind", &name, "text", said) };
    Ok((if title.bare.is_empty() { name } else { w.format_title(&title) }, line, place))
}

/// Loads the card of the page at `address`. Only the place is taken from the query string, because the rest may be
/// personal.
///
/// # Errors
/// `Error::NotFound` if the page is not public or its content was withdrawn.
pub(super) fn load_card(tx: &mut Tx<'_>, address: &str, w: &Locale, today: Day) -> Result<ShareCardData> {
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let plain = path.len() <= CARD_PATH_LENGTH_MAX
        && path.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/-_".contains(&byte));
    if !plain || !super::inject::PUBLIC_ROUTES.get().into_iter().flatten().any(|route| matches_route(route, path)) {
        return Err(Error::NotFound);
    }
    let steps: Vec<&str> = path.split('/').skip(1).collect();
    let part = steps.get(2).and_then(|step| find_title_for_path_segment(step, w));
    let id = |id: &str| Uuid::try_parse(id).map_err(|_| Error::NotFound);
    let number = |number: &str| PublicNumber::parse(number).map_err(|_| Error::NotFound);
    let mut to = path.to_owned();
    let (title, said, place) = match *steps.as_slice() {
        ["meetings" | "talks", key, ..] => return invitation::load_invitation(tx, MeetingId::from(id(key)?), w, today),
        ["m", key, ..] => {
            let id = matter::get_by_number(tx, &number(key)?)?.merge_target_or_own_id();
            load_entity_summary(tx, SearchListingKind::Matter, id.uuid(), part, w)?
        }
        ["f", key, ..] => {
            let id = facility::get_by_number(tx, &number(key)?)?.id;
            load_entity_summary(tx, SearchListingKind::Facility, id.uuid(), part, w)?
        }
        // Acceptances and final accounts have a page before they are final, so their share card uses the project's
        // title.
        ["acceptances", key, ..] => {
            let one = tx.get(AcceptanceId::from(id(key)?))?;
            load_entity_summary(
                tx,
                SearchListingKind::Project,
                one.project.uuid(),
                find_title_for_path_segment("acceptance", w),
                w,
            )?
        }
        ["final-accounts", key, ..] => {
            let one = tx.get(FinalAccountId::from(id(key)?))?;
            load_entity_summary(
                tx,
                SearchListingKind::Project,
                one.project.uuid(),
                find_title_for_path_segment("account", w),
                w,
            )?
        }
        ["r", key, ..] if store::decide::resolution::is_overturned(tx, id(key)?.into())? => {
            return Err(Error::NotFound);
        }
        ["postings", key, ..] => {
            let one = tx.get(civic::id::PostingId::from(id(key)?))?;
            if store::decide::resolution::is_overturned(tx, one.resolution)? {
                return Err(Error::NotFound);
            }
            load_entity_summary(tx, SearchListingKind::Posting, one.id.uuid(), part, w)?
        }
        ["levies", key, ..] => {
            let loaded = app::cash::levy::load_levy_with_matter_and_place(tx, id(key)?.into())?;
            let (state, one) = (format_levy_state(&loaded.levy, w), loaded.levy);
            one.public().ok_or(Error::NotFound)?;
            (w.format_title(&one), w.join_list(&[&w.t("levy-title"), &state]), one.place)
        }
        ["distributions", key] => {
            let one = tx.get(civic::id::DistributionId::from(id(key)?))?;
            (w.t1("sharing-title", "year", one.year.to_string()), w.enum_label(one.state), one.village)
        }
        ["upkeep-awards", key] => {
            let one = tx.get(civic::id::UpkeepAwardId::from(id(key)?))?;
            (w.t("noun-upkeep_award"), w.enum_label(one.state), one.village)
        }
        ["work-orders", key] => {
            let one = tx.get(civic::id::WorkOrderId::from(id(key)?))?;
            load_entity_summary(
                tx,
                SearchListingKind::Facility,
                one.facility.uuid(),
                find_title_for_path_segment("upkeep", w),
                w,
            )?
        }
        ["bills", key] => {
            let one = tx.get(civic::id::BillId::from(id(key)?))?;
            one.public().ok_or(Error::NotFound)?;
            (
                one.says.purpose.clone(),
                w.join_list(&[
                    &w.t("bill-list"),
                    &w.format_money(&one.paid_or_requested_amount()),
                    &w.enum_label(one.state),
                ]),
                one.place,
            )
        }
        ["bookables", key] => {
            let one = tx.get(civic::id::BookableId::from(id(key)?))?;
            (one.offer.name, w.t("booking-days"), one.place)
        }
        [first @ ("cashbooks" | "movements"), key, ..] => {
            let book = match first {
                "movements" => tx.get(civic::id::MovementId::from(id(key)?))?.cashbook,
                _ => id(key)?.into(),
            };
            let loaded = app::cash::load::load_cashbook_with_place(tx, book)?;
            (loaded.name(w), part.unwrap_or_else(|| w.t("cash-card")), loaded.book.village)
        }
        ["month-ends", key, ..] => {
            let one = tx.get(civic::id::MonthEndId::from(id(key)?))?;
            if one.state != accounting::month_end::MonthEndState::Checked {
                return Err(Error::NotFound);
            }
            let loaded = app::cash::load::load_cashbook_with_place(tx, one.cashbook)?;
            (loaded.name(w), app::cash::names::month_name(w, one.month), loaded.book.village)
        }
        ["promises", key] => {
            let one = tx.get(PromiseId::from(id(key)?))?;
            one.public().ok_or(Error::NotFound)?;
            let due = one.due.map(|day| w.t1("share-card-due", "day", w.format_day(&day, &today))).unwrap_or_default();
            (
                w.format_title(&Title { bare: build_first_line_excerpt(&one.what, ""), ..one.to_title() }),
                w.join_list(&[&w.t("promises-title"), &due, &w.enum_label(one.state)]),
                one.place,
            )
        }
        ["p", code, step, ..] => {
            let own = place::get_by_code(tx, PlaceCode::parse(code).ok_or(Error::NotFound)?, today)?;
            (
                find_title_for_path_segment(step, w).ok_or(Error::NotFound)?,
                w.t1("share-card-line", "place", &own.name),
                own.id,
            )
        }
        [first, ..] => match ENTITY_KINDS_BY_PATH_SEGMENT.iter().find(|(name, _)| *name == first).zip(steps.get(1)) {
            Some(((_, kind), key)) => load_entity_summary(tx, *kind, id(key)?, part, w)?,
            None => {
                let title = find_title_for_path_segment(first, w).ok_or(Error::NotFound)?;
                let at = form_urlencoded::parse(query.as_bytes()).find(|(name, _)| name == "at");
                let own = match at.and_then(|(_, code)| PlaceCode::parse(&code)) {
                    Some(code) => {
                        to = format!("{to}?at={code}");
                        place::get_by_code(tx, code, today)?
                    }
                    None => place::get_root(tx)?,
                };
                (title, w.t1("share-card-line", "place", &own.name), own.id)
            }
        },
        [] => return Err(Error::NotFound),
    };
    let query = format!("?of={}", to.replace('?', "%3F").replace('=', "%3D"));
    Ok(ShareCardData {
        title,
        lines: vec![said],
        to,
        of: String::new(),
        query,
        ancestors: place::ancestors(tx, place)?,
        pair: None,
    })
}
