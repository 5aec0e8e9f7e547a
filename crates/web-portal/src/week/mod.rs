//! A place's weekly news in four forms: notice board, loudspeaker text, share card and text message. All four contain
//! only public data and are the same for every user (`docs/reference/work-lists.md`).

mod news;
mod sheet;
mod subscription;
mod today;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub(crate) use news::load_weekly_news;

/// The routes of the weekly news. The weekly share card's routes are in `crate::share_card`.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/week", Action::ReadPublic, MenuEntry::Notices, sheet::show_weekly_news_sheet)
            .with_page_caching(),
        Route::get(
            "/p/{code}/week/loud",
            Action::ReadPublic,
            MenuEntry::Notices,
            sheet::show_weekly_loudspeaker_script,
        )
        .with_page_caching(),
        Route::get("/p/{code}/loud", Action::ReadPublic, MenuEntry::Notices, today::show_daily_loudspeaker_script)
            .with_page_caching(),
        Route::get("/messages", Action::Subscribe, MenuEntry::Mine, subscription::show_subscription),
        Route::post("/messages", Action::Subscribe, subscription::update_subscription).no_public_text(),
        Route::get("/stop", Action::EnterSite, MenuEntry::Mine, subscription::show_unsubscribe_form),
        Route::post("/stop", Action::EnterSite, subscription::unsubscribe).no_public_text(),
    ]
}
