//! The committee makes a proposal an option, or puts a petition on an assembly's agenda.

use super::{PlacedProposal, load_authorised_proposal, load_shown_proposal};
use app::decide::topic::get_or_open_topic;
use app::intake::need::allocate_public_number;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::option::{OptionForm, TopicOption};
use civic::id::{AccountId, IdeaId};
use civic::intake::idea::{IdeaLinks, IdeaRefusal};
use civic::intake::need::{AdoptionDecision, AnswerForm, NeedState, TriageDecision, TriageForm};
use civic::intake::proposal::{Proposal, ProposalKind};
use civic::intake::referral::HandlingParty;
use civic::lifecycle::matter::{Category, DecisionStageState, Matter, MatterRefusal, MatterStep, create_public_matter};
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::decide::{option, topic};
use store::lifecycle::matter;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Returns the matter that the proposal was made for, or else its need's. If neither can still be decided, it creates one,
/// so that no way of sorting or closing leaves the proposal without a home.
fn get_or_create_matter(uow: &mut UnitOfWork<'_, '_>, loaded: &PlacedProposal) -> Result<Matter> {
    let (idea, one) = &loaded.noun;
    for id in idea.given_for.into_iter().chain([uow.get(idea.need)?.matter]) {
        let own = matter::get_following_merge(uow.tx, id)?;
        let last = topic::list_by_matter(uow.tx, own.id)?.pop();
        let is_voted_on =
            last.map(|last| store::revision::is_topic_locked(uow.tx, own.id, &last)).transpose()? == Some(true);
        // A merge must not carry the proposal to a place where its supporters have no vote.
        if loaded.place_path().contains(&own.place)
            && own.is_public()
            && own.allows(MatterStep::Propose)
            && !is_voted_on
        {
            return Ok(own);
        }
    }
    let number =
        allocate_public_number(uow.tx, &loaded.ancestors, uow.today)?.ok_or(MatterRefusal::NotPublic).refuse()?;
    let category = civic::synonyms::guess_category(&one.words).unwrap_or(Category::Other);
    let title = app::intake::proposal::format_matter_title(one);
    let made = create_public_matter(uow.new_id(), one.place, &title, &[category], number, uow.today)?;
    uow.insert(&made, AuditVerb::Create)?;
    Ok(made)
}

/// Publishes an unsorted proposal's need in its own words.
fn triage_if_new(uow: &mut UnitOfWork<'_, '_>, loaded: &PlacedProposal, owner: AccountId) -> Result<()> {
    let (need, one) = (uow.get(loaded.noun.0.need)?, &loaded.noun.1);
    if need.state != NeedState::Raised || need.is_complaint() {
        return Ok(());
    }
    let form = TriageForm {
        sorting: TriageDecision::SelfGovernance,
        title: &app::intake::proposal::format_matter_title(one),
        public_text: &one.words,
        categories: &[civic::synonyms::guess_category(&one.words).unwrap_or(Category::Other)],
        pressing: &[],
        owner,
        referred_to: "",
        handed: None,
    };
    let number = allocate_public_number(uow.tx, &loaded.ancestors, uow.today)?;
    let (need, own) = civic::intake::need::triage_need(&need, &uow.get(need.matter)?, &form, number, uow.today)?;
    uow.update(&own, AuditVerb::Sort)?;
    Ok(uow.update(&need, AuditVerb::Sort).map(drop)?)
}

#[derive(Template)]
#[template(path = "intake/proposal/take-up.html")]
struct TakeUpPage {
    layout: PageLayout,
    form: FormState,
    id: IdeaId,
    one: Proposal,
    heading: String,
}

fn build_page(ctx: &RequestContext, loaded: &PlacedProposal, form: FormState) -> Page<TakeUpPage> {
    let (idea, one) = loaded.noun.clone();
    let heading = ctx.locale().t(&format!("proposal-take-up-{}", one.kind.as_str()));
    Page(TakeUpPage { layout: loaded.page_layout(ctx), form, id: idea.id, one, heading })
}

pub(super) async fn show_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    build_page(&ctx, &load_authorised_proposal(&ctx, &id).await?.0, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn take_up_proposal(ctx: RequestContext, Path(id): Path<String>, f: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_proposal(&ctx, &id).await?;
    let (id, typed, owner) = (loaded.noun.0.id, f.clone(), ctx.account()?);
    let written = idempotent_write(&ctx, role, &f, move |uow| {
        let loaded = load_shown_proposal(uow.tx, id)?;
        let (mut idea, one) = loaded.noun.clone();
        if store::intake::proposal::is_taken_up(uow.tx, &idea)? {
            return Err(IdeaRefusal::Already).refuse();
        }
        triage_if_new(uow, &loaded, owner)?;
        let own = get_or_create_matter(uow, &loaded)?;
        if one.kind == ProposalKind::Option {
            let open = get_or_open_topic(uow, &own, &one.words, &loaded.place_name())?;
            let [cost, benefits, pays, upkeep, feasibility] =
                ["cost", "benefits", "pays", "upkeep", "feasibility"].map(|name| typed.value(name));
            let form = OptionForm { title: &one.title, cost, benefits, pays, upkeep, feasibility };
            let added = civic::decide::option::add_option(
                uow.new_id(),
                &open,
                &option::list_by_topic(uow.tx, open.id)?,
                &form,
                uow.today,
            )?;
            idea.option = Some(added.id);
            uow.insert(&TopicOption { is_proposed: true, ..added }, AuditVerb::Create)?;
        }
        // Otherwise the slip would go on waiting for an answer.
        let need = uow.get(idea.need)?;
        if need.state == NeedState::Sorted && need.is_public() {
            let form = AnswerForm {
                reply: app::intake::proposal::prepared_answer(one.kind),
                adoption: Some(AdoptionDecision::Adopted),
                reason: "",
            };
            store::intake::referral::answer_need_as_handler(uow, HandlingParty::COMMITTEE, idea.need, &form)??;
        }
        // Its need has a matter too, which would stand beside this one as if undecided.
        let (spare, own) = (uow.get(need.matter)?, uow.get(own.id)?);
        if spare.id != own.id
            && spare.is_public()
            && spare.plan == DecisionStageState::Answered
            && spare.merged_into.is_none()
            && !crate::need::handle::has_matter_ended(uow.tx, spare.id)?
        {
            crate::need::handle::save_merge(uow, spare.id, &own)?;
        }
        uow.update(&IdeaLinks { given_for: Some(own.id), ..idea }, AuditVerb::Change)?;
        uow.touch_matter_last_activity(own.id)?;
        let number = own.number.ok_or(Error::NotFound)?;
        Ok(if one.kind == ProposalKind::Option {
            format!("/m/{number}/options")
        } else {
            format!("/meetings/new?matter={number}")
        })
    })
    .await;
    f.respond_or_redisplay_form(written, "cost", &ctx, async |f| Ok(build_page(&ctx, &loaded, f))).await
}
