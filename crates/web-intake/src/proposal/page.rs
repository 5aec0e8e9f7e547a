//! A proposal's public page, and its support.

use super::load_authorised_proposal;
use app::intake::proposal::load_support_threshold;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::evaluate::survey::SamplingFrame;
use civic::id::{IdeaId, WeTooId};
use civic::intake::proposal::{Proposal, ProposalKind, ProposalRefusal, ProposalStep};
use civic::intake::we_too::WeTooRefusal;
use civic::people::standing::Action;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::intake::{idea, proposal};
use store::{Tx, UnauditedWriteReason};
use web::parts::proposal::build_proposal_items;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_unaudited_write};

/// The support that this sign-in can have given. A newer card or a helper learns nothing about another's.
fn list_own_support(tx: &mut Tx<'_>, ctx: &RequestContext, id: IdeaId) -> Result<Vec<(uuid::Uuid,)>> {
    let Ok(Some(who)) = ctx.signed_in_resident_id() else { return Ok(Vec::new()) };
    let mut rows = proposal::list_support_ids(tx, id, who)?;
    web::parts::sign_in_age::retain_rows_of_sign_in(tx, ctx, &mut rows, |(row,)| Some(*row))?;
    Ok(rows)
}

#[derive(Template)]
#[template(path = "intake/proposal/proposal.html")]
struct ProposalPage {
    layout: PageLayout,
    form: FormState,
    id: IdeaId,
    one: Proposal,
    meta: String,
    done: bool,
    status: Vec<String>,
    is_open: bool,
    supports: bool,
    may_support: bool,
    is_helper: bool,
    may_take_up: bool,
    may_check: bool,
    reply: Option<String>,
    reason: Option<String>,
    /// The key of each heading, with its links.
    sections: Vec<(&'static str, Vec<ListItemLinkView>)>,
}

impl ProposalPage {
    fn translate_for_kind(&self, key: &str) -> String {
        self.layout.t(&format!("proposal-{key}-{}", self.one.kind.as_str()))
    }
}

fn describe_status(one: &Proposal, needed: i64, is_taken_up: bool, ctx: &RequestContext) -> Vec<String> {
    let (w, kind) = (ctx.locale(), one.kind.as_str());
    let mut lines = vec![match (one.checked, one.support) {
        (Some((_, all)), n) => w.t2("petition-checked", "n", n, "all", all),
        (None, 0) => w.t(&format!("proposal-few-{kind}")),
        (None, n) => w.t1(&format!("proposal-count-{kind}"), "n", n),
    }];
    lines.extend((one.struck > 0).then(|| w.t1("petition-struck", "n", one.struck)));
    lines.extend(match one.take_up_deadline() {
        _ if is_taken_up => None,
        Some(day) => Some(w.t1(&format!("proposal-backed-{kind}"), "day", w.format_day(&day, &ctx.today))),
        None if one.awaits_name_check() => Some(w.t("petition-awaits-check")),
        None if one.on(ctx.today).allows(ProposalStep::Support) => Some(w.t2(
            &format!("proposal-needs-{kind}"),
            "n",
            needed,
            "day",
            w.format_day(&one.last_support_day(), &ctx.today),
        )),
        None => Some(w.t("refusal-proposal-closed")),
    });
    let late = one.take_up_deadline().filter(|day| !is_taken_up && *day < ctx.today);
    lines.extend(late.map(|day| w.t1("proposal-late", "n", day.days_until(ctx.today))));
    lines
}

pub(super) async fn show_proposal(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let ((loaded, _), rules) = (load_authorised_proposal(&ctx, &id).await?, ctx.app.rules(ctx.county.id).await?);
    let page = ctx
        .clone()
        .read_transaction(move |tx| {
            let ((links, one), w, path) = (loaded.noun.clone(), ctx.locale(), loaded.place_path());
            let listed = idea::list_related_ideas(tx, links.need.uuid())?.pop();
            let mut fate = listed.as_ref().map(|own| crate::idea::build_idea_links(own, &w)).unwrap_or_default();
            fate.extend(one.meeting.map(|id| ListItemLinkView {
                href: format!("/meetings/{id}"),
                name: w.t("petition-called"),
                text: String::new(),
            }));

            // Once it was an option, that option's fate is the newer word.
            let answered = listed.filter(|listed| listed.need.is_public() && links.option.is_none());
            let own_matter = answered.as_ref().and_then(|listed| listed.own.clone());
            fate.extend(
                own_matter
                    .map(|matter| crate::idea::link_named_matter(&matter, matter.title.clone(), &matter.number, &w)),
            );
            let (reply, reason) = answered.map(|listed| (listed.need.reply, listed.need.reason)).unwrap_or_default();

            let original = one
                .varies
                .map(|id| super::load_proposal(tx, id))
                .transpose()?
                .map(|own| own.noun)
                .filter(|(_, own)| own.is_shown());
            let mut sections = vec![
                ("idea-where", fate),
                ("proposal-original", build_proposal_items(original.as_slice(), &ctx)),
                ("proposal-variants", build_proposal_items(&proposal::list_variants(tx, one.place, links.id)?, &ctx)),
            ];
            sections.retain(|(_, items)| !items.is_empty());
            let (is_taken_up, helped) =
                (proposal::is_taken_up(tx, &links)?, ctx.signed.as_ref().and_then(|signed| signed.helped.as_ref()));
            let helps_here =
                helped.is_some_and(|own| own.resident.home.contains(&one.place)) && one.kind == ProposalKind::Option;
            Ok(ProposalPage {
                layout: loaded.page_layout(&ctx),
                form: FormState::empty(&ctx.app),
                id: links.id,
                meta: w.join_list(&[
                    &w.enum_label(one.kind),
                    &loaded.place_name(),
                    &w.format_day(&one.since, &ctx.today),
                ]),
                done: asked.has_value("done", "1"),
                status: describe_status(
                    &one,
                    load_support_threshold(tx, &rules, &one, ctx.today)?.0,
                    is_taken_up,
                    &ctx,
                ),
                is_open: one.on(ctx.today).allows(ProposalStep::Support),
                supports: !list_own_support(tx, &ctx, links.id)?.is_empty(),
                may_support: helps_here || ctx.is_allowed(Action::SayWeToo, &path),
                is_helper: helped.is_some(),
                may_check: ctx.may_take(&one.on(ctx.today), ProposalStep::CheckNames, &path),
                may_take_up: !is_taken_up && ctx.is_allowed(Action::PrepareTopic, &path),
                reply,
                reason,
                sections,
                one,
            })
        })
        .await?;
    Page(page).render_ok()
}

/// The response does not reveal whether the resident or the household had given support before.
pub(super) async fn give_or_withdraw_support(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (id, withdraws, reader) =
        (load_authorised_proposal(&ctx, &id).await?.0.noun.0.id, form.has_value("back", "1"), ctx.clone());
    let (who, today) = (ctx.require_acting_resident_id()?, ctx.today);
    idempotent_unaudited_write(&ctx.to_anonymous(), &form, UnauditedWriteReason::Secret, move |tx| {
        let one = tx
            .get(id)?
            .proposal
            .filter(|one| one.on(today).allows(ProposalStep::Support))
            .ok_or(ProposalRefusal::Closed)
            .refuse()?;
        let own = list_own_support(tx, &reader, id)?;
        if withdraws {
            own.iter().try_for_each(|(row,)| proposal::delete_support_row(tx, id, *row))?;
        } else if own.is_empty() && proposal::list_support_ids(tx, id, who)?.len() < proposal::SUPPORT_ROWS_MAX.into() {
            let mut find = |frame| store::evaluate::survey::find_respondent_id(tx, (one.place, frame), who, today);
            one.check_supporter(find(SamplingFrame::Person)?.is_some(), reader.signed_in_resident_id().is_err())
                .refuse()?;
            let home = find(SamplingFrame::Household)?.ok_or(WeTooRefusal::NoHousehold).refuse()?;
            proposal::insert_support(
                tx,
                WeTooId::generate(reader.now, &mut reader.app.entropy()),
                id,
                (who, home.into()),
                today,
            )?;
        }
        Ok(format!("/ideas/{id}?done=1"))
    })
    .await
}
