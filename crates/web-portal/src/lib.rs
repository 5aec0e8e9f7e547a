//! This crate holds the pages that span capabilities: home, matters, the work list, personal data, map, search,
//! moderation, piles (batches of scanned sheets), the audit log and rules. It may depend on the other `web-*`
//! crates, `web`, `app` and the crates below them, but not on `api` or `site`.

mod chat_list;
mod earlier_need;
mod help;
mod home;
mod lifecycle;
mod map;
mod menu_lists;
mod mine;
mod moderation;
mod operator;
mod overview;
mod own_need;
mod pile;
mod record;
mod retirement;
mod revision;
mod search;
mod share_card;
mod stage;
mod township_map;
mod week;

pub use record::witness::list_witness_routes;
pub use share_card::wrap_routes_with_share_markup;

/// The routes of this crate.
pub fn routes() -> Vec<web::Route> {
    let groups = [
        home::routes(),
        menu_lists::routes(),
        help::routes(),
        mine::routes(),
        lifecycle::routes(),
        map::routes(),
        pile::routes(),
        share_card::routes(),
        chat_list::routes(),
        week::routes(),
        stage::routes(),
        moderation::routes(),
        revision::routes(),
        record::routes(),
        search::routes(),
        operator::routes(),
        retirement::routes(),
        overview::routes(),
    ];
    groups.into_iter().flatten().collect()
}
