//! Conversations over a matter (docs/states/conversation.md): people say agree, disagree or pass to short statements; afterwards everybody sees what
//! all agree on and where views differ.

pub mod chain;
mod forms;
mod keep;
mod map;
mod pages;

use crate::evaluate::About;
use crate::frame::{Error, Result, Route, Visit};
use civic::decide::conversation::{Conversation, Statement};
use civic::id::{ConversationId, PlaceId};
use civic::people::standing::{Action, Post, Visibility};
use store::Tx;
use store::decide::{conversation, matter};
use store::people::place;

pub use keep::sweep;

/// The routes of conversations.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/conversation", Action::KeepConversation, forms::new_form),
        Route::post("/m/{number}/conversation", Action::KeepConversation, forms::create),
        Route::get("/conversations/{id}", Action::ReadPublic, pages::show),
        Route::get("/conversations/{id}/result.json", Action::ReadPublic, pages::result),
        Route::get("/conversations/{id}/map.svg", Action::ReadPublic, pages::picture),
        Route::get("/conversations/{id}/answer", Action::JoinConversation, forms::answer_form),
        Route::post("/conversations/{id}/answer", Action::JoinConversation, forms::answer),
        Route::post("/conversations/{id}/statement", Action::JoinConversation, forms::add),
        Route::get("/conversations/{id}/keep", Action::KeepConversation, keep::form),
        Route::post("/conversations/{id}/look", Action::KeepConversation, keep::look),
    ]
}

/// A conversation with its statements, its matter and its place.
struct Loaded {
    one: Conversation,
    statements: Vec<Statement>,
    about: About,
}

impl Loaded {
    fn path(&self) -> Vec<PlaceId> {
        self.about.path()
    }
    /// The address of its page.
    fn here(&self) -> String {
        format!("/conversations/{}", self.one.id)
    }
}

fn load(tx: &mut Tx<'_>, id: ConversationId) -> store::Result<Loaded> {
    let one = tx.get(id)?;
    let matter = matter::living(tx, one.matter)?;
    let line = place::line(tx, one.place)?;
    Ok(Loaded { statements: conversation::statements(tx, id)?, one, about: About { matter, line } })
}

/// The conversation of an address, for whoever may do there what the route declared.
async fn loaded(visit: &Visit, id: &str) -> Result<(Loaded, Option<Post>)> {
    let id = ConversationId::parse(id).ok_or(Error::Hidden)?;
    let loaded = visit.read(move |tx| Ok(load(tx, id)?)).await?;
    let post = visit.may(&loaded.path(), Visibility::Public)?;
    Ok((loaded, post))
}
