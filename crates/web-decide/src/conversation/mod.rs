//! Conversations about a matter (docs/reference/votes.md): residents agree, disagree or pass on short statements,
//! and the public result shows consensus and differences.

mod forms;
mod pages;
mod review;

use app::decide::conversation::{ConversationWithStatements, load_conversation};
use app::{Error, Result};
use civic::id::ConversationId;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::retirement::RetirableFeature;
use review::Reviewer;
use web::parts::matrix_permissions::LEAD_ROLES;
use web::{MenuEntry, RequestContext, Route, StoredText, Texts};

const STATEMENT_TEXTS: Texts = Texts::stored(StoredText::Statement);

pub fn routes() -> Vec<Route> {
    vec![
        Route::get(
            "/m/{number}/conversation",
            Action::KeepConversation,
            MenuEntry::Matters,
            forms::show_conversation_form,
        )
        .open_to_roles(LEAD_ROLES),
        Route::post("/m/{number}/conversation", Action::KeepConversation, forms::create_conversation)
            .texts(Texts::public("title statements").in_templates("decide/conversation/new"))
            .retires_with(RetirableFeature::Conversation),
        Route::get("/conversations/{id}", Action::ReadPublic, MenuEntry::Consultations, pages::show_conversation),
        Route::get(
            "/conversations/{id}/result.json",
            Action::ReadPublic,
            MenuEntry::Consultations,
            pages::download_result,
        ),
        Route::get(
            "/conversations/{id}/map.svg",
            Action::ReadPublic,
            MenuEntry::Consultations,
            pages::download_opinion_map,
        ),
        Route::get(
            "/conversations/{id}/answer",
            Action::JoinConversation,
            MenuEntry::Consultations,
            forms::show_answer_form,
        ),
        Route::post("/conversations/{id}/answer", Action::JoinConversation, forms::submit_answers).no_public_text(),
        Route::post("/conversations/{id}/statement", Action::JoinConversation, forms::submit_statement)
            .no_public_text(),
        Route::get("/conversations/{id}/keep", Action::KeepConversation, MenuEntry::Consultations, |ctx, id| {
            review::show_review_form(ctx, id, Reviewer::Committee)
        }),
        Route::post("/conversations/{id}/look", Action::KeepConversation, |ctx, id, form| {
            review::review_statement(ctx, id, form, Reviewer::Committee)
        })
        .texts(STATEMENT_TEXTS),
        Route::get("/conversations/{id}/refusals", Action::ClearText, MenuEntry::Consultations, |ctx, id| {
            review::show_review_form(ctx, id, Reviewer::Supervision)
        }),
        Route::post("/conversations/{id}/refusals", Action::ClearText, |ctx, id, form| {
            review::review_statement(ctx, id, form, Reviewer::Supervision)
        })
        .texts(STATEMENT_TEXTS),
    ]
}

/// Loads the conversation with the id in the URL, and authorises the route's action at its place.
async fn load_authorised_conversation(
    ctx: &RequestContext,
    id: &str,
) -> Result<(ConversationWithStatements, Option<StaffRole>)> {
    let id = ConversationId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| Ok(load_conversation(tx, id)?)).await?;
    let role = ctx.authorise(&loaded.place_and_ancestor_ids(), Visibility::Public)?;
    Ok((loaded, role))
}
