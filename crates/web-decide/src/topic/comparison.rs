//! A matter's options beside its residents' proposals, with the notes of advising organisations.

use app::evaluate::MatterWithPlace;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::option::{AdviserNote, Feasibility, OPTION_TEXT_CHARS_MAX, TopicOption};
use civic::decide::topic::{Topic, TopicState};
use civic::id::{MatterId, OptionId};
use civic::lifecycle::matter::MatterStep;
use civic::people::standing::Action;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::Tx;
use store::decide::option;
use web::parts::matrix_permissions::{ADVISER_ROLES, has_responsibility_role};
use web::parts::matter::load_authorised_matter;
use web::parts::proposal::build_proposal_items;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "decide/topic/comparison.html")]
struct ComparisonPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    options: Vec<TopicOption>,
    proposals: Vec<ListItemLinkView>,
    /// The proposers' words for the options that were proposals.
    own_words: std::collections::BTreeMap<OptionId, String>,
    may_propose: bool,
    /// The options on which the user's organisation can still write its note.
    unadvised: Vec<(String, String)>,
    verdicts: Vec<(String, String)>,
}

/// Lists the options that stand in the matter's last public topic, and says whether that topic is open.
fn list_current_options(tx: &mut Tx<'_>, matter: MatterId) -> Result<(Vec<TopicOption>, bool)> {
    let Some(last) = store::decide::topic::list_by_matter(tx, matter)?.into_iter().rfind(Topic::is_public) else {
        return Ok((Vec::new(), false));
    };
    // A topic stays open between its vote and the writing of the resolution.
    let (motions, written) = (
        store::decide::motion::list_by_matter_without_recusals(tx, matter)?,
        store::decide::resolution::list_by_matter(tx, matter)?,
    );
    let is_voted = motions.iter().any(|one| one.needs_resolution() && written.iter().all(|made| made.motion != one.id));
    Ok((
        option::list_by_topic(tx, last.id)?.into_iter().filter(TopicOption::is_active).collect(),
        last.state == TopicState::Open && !is_voted,
    ))
}

async fn build_page(ctx: &RequestContext, about: &MatterWithPlace, form: FormState) -> Result<Page<ComparisonPage>> {
    let id = about.matter.id;
    let ((options, is_open), proposals) = ctx
        .read_transaction(move |tx| {
            Ok((list_current_options(tx, id)?, store::intake::proposal::list_by_matter(tx, id)?))
        })
        .await?;
    let advises = is_open && has_responsibility_role(ctx, id.uuid(), ADVISER_ROLES).await?;
    let unadvised = options
        .iter()
        .filter(|one| advises && !one.notes.iter().any(|note| ctx.is_acting_for_organisation(note.organisation)));
    Ok(Page(ComparisonPage {
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
        form,
        number: about.number(),
        unadvised: unadvised.map(|one| (one.id.to_string(), one.title.clone())).collect(),
        options,
        own_words: proposals.iter().filter_map(|(idea, one)| Some((idea.option?, one.words.clone()))).collect(),
        proposals: build_proposal_items(&proposals, ctx),
        may_propose: about.matter.allows(MatterStep::Propose)
            && ctx.should_show_button(Action::SayWeToo, &[about.matter.place]),
        verdicts: ctx.locale().enum_select_options(Feasibility::ALL),
    }))
}

pub(super) async fn show_options(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    build_page(&ctx, &about, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn add_note(ctx: RequestContext, Path(number): Path<String>, mut form: FormState) -> Result<Response> {
    let ((about, role), w) = (load_authorised_matter(&ctx, &number).await?, ctx.locale());
    let own = ctx.acting_organisation().ok_or(Error::Forbidden)?;
    let (Some(verdict), Some(text)) =
        (form.parse_enum("verdict", &w), form.parse_multiline_text("text", OPTION_TEXT_CHARS_MAX, &w))
    else {
        return build_page(&ctx, &about, form).await?.render_unprocessable();
    };
    let note = AdviserNote { organisation: own.id, name: own.name.clone(), verdict, text, written: ctx.today };
    let (id, chosen, to) =
        (about.matter.id, OptionId::parse(form.value("option")), format!("/m/{}/options", about.number()));
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let (options, is_open) = list_current_options(uow.tx, id)?;
        let one =
            options.iter().find(|one| Some(one.id) == chosen).ok_or_else(|| Error::invalid("field-choose", None))?;
        one.check_takes_note(&note, is_open).refuse()?;
        option::insert_note(uow, one, &note)?;
        uow.touch_matter_last_activity(id)?;
        Ok(to.clone())
    })
    .await;
    form.respond_or_redisplay_form(written, "option", &ctx, |form| build_page(&ctx, &about, form)).await
}
