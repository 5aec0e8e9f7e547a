//! Ideas: the public list for a place, their links on receipt and matter pages, and turning an idea into an option.
//!
//! Ideas use the need form with `door=idea`. The committee triages and answers them like needs.

mod links;
mod option;
mod pool;

use civic::people::standing::Action;
use web::{Mark, MenuEntry, Route, Texts};

pub use links::{
    IdeaReader, describe_idea_outcome, find_target_matter, prefill_target_matter, render_idea_links_for_need,
    render_matter_ideas,
};
pub(crate) use links::{build_idea_links, link_named_matter};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/ideas", Action::ReadPublic, MenuEntry::Needs, pool::list_ideas)
            .marked(Mark::FirstPage)
            .with_page_caching(),
        Route::get("/needs/{id}/option", Action::PrepareTopic, MenuEntry::Needs, option::show_option_form),
        Route::post("/needs/{id}/option", Action::PrepareTopic, option::create_option_from_idea)
            .texts(Texts::public("option_title benefits pays upkeep feasibility").in_templates("intake/idea/option")),
    ]
}
