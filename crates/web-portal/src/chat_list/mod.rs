//! Chat lists (接龙), numbered sign-up lists from a chat group: staff paste one, review how it was parsed, resolve the
//! unclear entries and confirm. The text is passed along in the form and never stored.

mod page;
mod sums;
mod target;

use app::{OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Action;
use civic::refusal::Refuse;
use importers::chat_list::{self as law, ChatListPurpose, ChatListRefusal};
use std::sync::Arc;
use target::ChatListTarget;
use web::{FormState, MenuEntry, RequestContext, Route, idempotent_write, redirect_see_other};

pub(crate) use sums::render_informal_poll_totals;

/// What a chat list is pasted for.
#[derive(Clone, Copy)]
enum ChatListOf {
    Meeting,
    Matter,
    Project,
}

pub fn routes() -> Vec<Route> {
    let at = [
        ("/meetings/{id}/chat-list", ChatListOf::Meeting, Action::KeepMeeting, MenuEntry::Meetings),
        ("/meetings/{id}/motion/{motion}/chat-list", ChatListOf::Meeting, Action::KeepMeeting, MenuEntry::Meetings),
        ("/m/{number}/chat-list", ChatListOf::Matter, Action::HoldTalk, MenuEntry::Matters),
        ("/projects/{id}/chat-list", ChatListOf::Project, Action::KeepBook, MenuEntry::Works),
    ];
    at.into_iter()
        .flat_map(|(path, of, action, entry)| {
            [
                Route::get(path, action, entry, move |ctx, ids| show_chat_list_form(ctx, ids, of)),
                Route::post(path, action, move |ctx, ids, form| preview_or_save_chat_list(ctx, ids, form, of))
                    .no_public_text()
                    .with_table_upload(),
            ]
        })
        .collect()
}

async fn show_chat_list_form(ctx: RequestContext, Path(ids): Path<Vec<String>>, of: ChatListOf) -> Result<Response> {
    let target = Arc::new(ChatListTarget::load_authorised(&ctx, of, &ids).await?);
    let mut page = page::build_chat_list_page(&ctx, &target, FormState::empty(&ctx.app), None);

    if let Ok(&[purpose, ..]) = target.uses.as_deref() {
        let (own, today) = (Arc::clone(&target), ctx.today);
        let lacks_roll =
            ctx.read_transaction(move |tx| Ok(own.load_snapshot(tx, purpose, today)?.people.is_empty())).await?;
        page.0.closed = lacks_roll.then(|| ctx.locale().refusal_message(&ChatListRefusal::NoRoll, &today));
    }
    page.render_ok()
}

/// Renders the form again with a refusal on the list field.
fn render_form_with_list_error(
    ctx: &RequestContext,
    target: &ChatListTarget,
    mut form: FormState,
    refusal: &dyn Refuse,
) -> Result<Response> {
    form.add_refusal_error(refusal, "list", &ctx.locale(), &ctx.today);
    page::build_chat_list_page(ctx, target, form, None).render_unprocessable()
}

/// Shows how the list was parsed, or saves it if the user confirms.
async fn preview_or_save_chat_list(
    ctx: RequestContext,
    Path(ids): Path<Vec<String>>,
    mut form: FormState,
    of: ChatListOf,
) -> Result<Response> {
    let target = Arc::new(ChatListTarget::load_authorised(&ctx, of, &ids).await?);
    let (w, takes) = (ctx.locale(), form.has_value("step", "take"));
    let purpose = match target.uses.as_deref() {
        Ok([only]) if form.value("use").is_empty() => Some(*only),
        Ok(all) => all.iter().copied().find(|one| form.has_value("use", &target::purpose_form_value(*one))),
        Err(refusal) => return render_form_with_list_error(&ctx, &target, form, refusal),
    };
    if purpose.is_none() {
        form.add_error("use", w.t("field-choose"));
    }
    // Nicknames may contain direction marks and joiners, which the parser drops. No chat contains a zero byte.
    if form.value("list").contains('\0') {
        form.add_error("list", w.t("field-control"));
        return page::build_chat_list_page(&ctx, &target, form, None).render_unprocessable();
    }
    let list = match law::parse_chat_list(form.value("list")) {
        Ok(list) => Arc::new(list),
        Err(refusal) => return render_form_with_list_error(&ctx, &target, form, &refusal),
    };
    let Some(purpose) = purpose else {
        return page::build_chat_list_page(&ctx, &target, form, None).render_unprocessable();
    };
    let (own, pasted, sent, reader) = (Arc::clone(&target), Arc::clone(&list), form.clone(), ctx.clone());
    let read = ctx.read_transaction(move |tx| {
        let known = own.load_snapshot(tx, purpose, reader.today)?;
        if known.people.is_empty() {
            return Ok(None);
        }
        let w = reader.locale();
        Ok(Some(page::ChatListReview::from_preview(
            &known.build_preview(&pasted, &sent, &w),
            &pasted,
            &known,
            &sent,
            &w,
        )))
    });
    let Some(review) = read.await? else {
        return render_form_with_list_error(&ctx, &target, form, &ChatListRefusal::NoRoll);
    };
    // Record these residents in the access log: the preview shows none of their stored data, but it reveals that they
    // are in the household register.
    ctx.set_access_log_subjects(review.shown.iter().copied());
    for (field, sentence) in &review.faults {
        form.add_error(field, sentence.clone());
    }
    if takes && form.is_valid() {
        let done = if purpose == ChatListPurpose::Voting {
            review.confirmed.refuse().map(|()| redirect_see_other(&target.prefilled_vote_count_href(review.sums)))
        } else {
            let (own, sent, writer) = (Arc::clone(&target), form.clone(), ctx.clone());
            idempotent_write(&ctx, target.role, &form, move |uow| {
                let known = own.load_snapshot(uow.tx, purpose, uow.today)?;
                let plan = known.build_preview(&list, &sent, &writer.locale());
                plan.check_can_be_confirmed(sent.read_shown().has_content(&plan.seen)).refuse()?;
                own.save_counted_entries(uow, purpose, &plan, &writer)
            })
            .await
        };
        // Attendance and pledge errors name fields that this form does not have, so attach them to the list field.
        let mut said = FormState::default();
        if let Some(done) = said.catch_refusal_as_field_error(done, "list", &ctx)? {
            return Ok(done);
        }
        for (_, sentence) in said.errors() {
            form.add_error("list", sentence.clone());
        }
    }
    let ok = form.is_valid();
    let page = page::build_chat_list_page(&ctx, &target, form.showing_content(&review.seen), Some(review));
    if ok { page.render_ok() } else { page.render_unprocessable() }
}
