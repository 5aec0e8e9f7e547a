//! Priority votes (participatory budgeting) on how to spend a sum of money (docs/reference/votes.md). The committee creates
//! a vote, eligible residents vote, the ballots are counted after the last day, and anybody can recount them.

mod ballot;
mod forms;
mod manage;
mod pages;
mod recount;
mod sheets;
mod tally;
pub mod tick_sheet;

use app::evaluate::MatterWithPlace;
use app::{Error, Result};
use civic::decide::poll::Poll;
use civic::id::{PlaceId, PollId};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::retirement::RetirableFeature;
use store::Tx;
use store::lifecycle::matter;
use store::people::place;
use web::{MenuEntry, RequestContext, Route, Texts, WayBack};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/poll", Action::KeepPoll, MenuEntry::Matters, forms::show_poll_form),
        Route::post("/m/{number}/poll", Action::KeepPoll, forms::create_poll)
            .texts(Texts::public("title options decided_by").in_templates("decide/poll/new"))
            .retires_with(RetirableFeature::Poll),
        Route::get("/polls/{id}", Action::ReadPublic, MenuEntry::Consultations, pages::show_poll),
        Route::get("/polls/{id}/sheet", Action::ReadPublic, MenuEntry::Consultations, tick_sheet::print_ballot),
        Route::get("/polls/{id}/ballots.pb", Action::ReadPublic, MenuEntry::Consultations, recount::download_ballots),
        Route::get("/polls/{id}/result.json", Action::ReadPublic, MenuEntry::Consultations, recount::download_result),
        Route::get("/polls/{id}/recount", Action::ReadPublic, MenuEntry::Consultations, recount::show_recount),
        Route::get("/polls/{id}/ballot", Action::CastBallot, MenuEntry::Consultations, ballot::show_ballot),
        Route::post("/polls/{id}/ballot", Action::CastBallot, ballot::cast_ballot).no_public_text(),
        Route::post("/polls/{id}/withdraw", Action::CastBallot, ballot::withdraw_ballot).no_public_text(),
        Route::post("/polls/{id}/object", Action::CastBallot, ballot::object_to_paper_ballot).no_public_text(),
        Route::get("/polls/{id}/check", Action::CheckPoll, MenuEntry::Consultations, sheets::show_paper_check_page),
        Route::post("/polls/{id}/witness", Action::CheckPoll, sheets::record_witnessed_ballot_counts).no_public_text(),
        Route::post("/polls/{id}/check", Action::CheckPoll, sheets::submit_checker_ballots).no_public_text(),
        Route::get("/polls/{id}/keep", Action::KeepPoll, MenuEntry::Consultations, manage::show_manage_page),
        Route::post("/polls/{id}/paper", Action::KeepPoll, manage::hand_out_paper_ballot).no_public_text(),
        Route::post("/polls/{id}/sheets", Action::KeepPoll, manage::enter_paper_ballots).no_public_text(),
        Route::post("/polls/{id}/close", Action::KeepPoll, manage::close_poll)
            .way_back(WayBack::FinalForOthers("way-back-count"))
            .no_public_text(),
        Route::post("/polls/{id}/lot", Action::KeepPoll, manage::break_tie).no_public_text(),
    ]
}

/// A vote with its matter and its place.
struct PollData {
    poll: Poll,
    about: MatterWithPlace,
}

impl PollData {
    fn place_path(&self) -> Vec<PlaceId> {
        self.about.place_and_ancestor_ids()
    }
    fn href(&self) -> String {
        format!("/polls/{}", self.poll.id)
    }
}

fn load_poll(tx: &mut Tx<'_>, id: PollId) -> store::Result<PollData> {
    let poll = tx.get(id)?;
    let matter = matter::get_following_merge(tx, poll.matter)?;
    let ancestors = place::ancestors(tx, poll.place)?;
    Ok(PollData { poll, about: MatterWithPlace { matter, ancestors } })
}

/// Loads the vote with the id in the URL, and authorises the route's action at its place.
async fn load_authorised_poll(ctx: &RequestContext, id: &str) -> Result<(PollData, Option<StaffRole>)> {
    let id = PollId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| Ok(load_poll(tx, id)?)).await?;
    let role = ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    Ok((loaded, role))
}
