//! The form that takes an older step back, and the second post's answer to any request.

use super::load::RevisablePageContext;
use super::{find_hint, name_revision};
use app::correction::{OlderStep, Scene};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::http::StatusCode;
use axum::response::Response;
use civic::build::contribution::Giver;
use civic::id::{ContributionId, RevisionId};
use civic::people::notification::ActionOnBehalfKind;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::revision::mistake::Mistake;
use civic::revision::{REASON_CHARS_MAX, RevisablePageKind, Revision, RevisionKind, RevisionRefusal};
use civic::token::StrEnum;
use store::{Tx, UnitOfWork};
use web::parts::notification;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "revision/mistake.html")]
struct MistakePage<'a> {
    layout: PageLayout,
    form: FormState,
    source: &'a RevisablePageContext,
    title: String,
    effect: String,
    second_post: Option<StaffRole>,
    about: String,
    before: String,
    choices: Vec<(String, String)>,
    asked: Option<Revision>,
}

fn describe_effect(mistake: Mistake, w: &app::Locale) -> String {
    w.t(&format!("mistake-effect-{}", mistake.as_str()))
}

/// The same route also corrects photos.
pub(super) fn is_about_mistake(form: &FormState) -> bool {
    !form.value("request").is_empty() || form.value("item").rsplit('.').next().and_then(Mistake::parse).is_some()
}

fn get_item(tx: &mut Tx<'_>, scene: &Scene, kind: RevisablePageKind, form: &FormState) -> Result<OlderStep> {
    scene
        .list_steps(tx, kind)?
        .into_iter()
        .find(|one| form.has_value("item", &one.form_key()))
        .ok_or(RevisionRefusal::Outdated)
        .refuse()
}

/// The request that the form answers, if any, and the post in which the user acts.
async fn authorise(
    ctx: &RequestContext,
    source: &RevisablePageContext,
    form: &FormState,
) -> Result<(Option<Revision>, StaffRole)> {
    let Some(id) = RevisionId::parse(form.value("request")) else {
        return Ok((None, source.permitted_editor_role(ctx).ok_or(Error::Forbidden)?));
    };

    let asked = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
    let post =
        source.find_second_post(ctx, &asked).filter(|_| asked.page == source.origin.page).ok_or(Error::Forbidden)?;
    Ok((Some(asked), post))
}

pub(super) async fn show_form(
    ctx: &RequestContext,
    source: &RevisablePageContext,
    form: FormState,
) -> Result<Response> {
    let (asked, _) = authorise(ctx, source, &form).await?;
    let scene = source.load_scene(ctx).await?;
    let layout = PageLayout::for_place(ctx, &source.ancestors);
    let status = if form.is_valid() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };

    let Some(request) = asked.clone() else {
        let kind = source.kind;
        let typed = form.clone();
        let item = ctx.read_transaction(move |tx| get_item(tx, &scene, kind, &typed)).await?;
        item.obstacle().map_or(Ok(()), |obstacle| Err(RevisionRefusal::Closed { obstacle })).refuse()?;

        return Page(MistakePage {
            title: layout.w.enum_label(item.mistake),
            effect: describe_effect(item.mistake, &layout.w),
            second_post: item.mistake.second_post(),
            layout,
            form,
            source,
            about: item.about,
            before: item.before,
            choices: Vec::new(),
            asked,
        })
        .render_with_status(status);
    };

    request.awaited_post().ok_or(RevisionRefusal::Outdated).refuse()?;
    let title = name_revision(&request, &layout.w);
    let hint = request.typed_value().and_then(|value| find_hint(value, &layout.w));
    let effect = request.mistake().map(|mistake| describe_effect(mistake, &layout.w)).or(hint).unwrap_or_default();
    let before = request.before.clone().unwrap_or_default();
    let still_fits = ctx
        .read_transaction(move |tx| match scene.check_request(tx, &request) {
            Err(Error::Refused(_) | Error::Faults(_)) => Ok(false),
            checked => checked.map(|_| true),
        })
        .await?;

    let verdicts = [("agree", "revision-agree"), ("decline", "revision-decline")];
    let choices = verdicts
        .into_iter()
        .skip(usize::from(!still_fits))
        .map(|(value, key)| (value.to_owned(), layout.t(key)))
        .collect();
    let about = if still_fits { String::new() } else { layout.t("refusal-revision-outdated") };
    Page(MistakePage { layout, form, source, title, effect, second_post: None, about, before, choices, asked })
        .render_with_status(status)
}

fn decide(
    uow: &mut UnitOfWork<'_, '_>,
    ctx: &RequestContext,
    scene: &Scene,
    id: RevisionId,
    verdict: &str,
) -> Result<Revision> {
    if !["agree", "decline"].contains(&verdict) {
        return Err(Error::invalid("field-choose", None));
    }

    let decided = uow.get(id)?.decide(ctx.account()?, verdict == "agree").refuse()?;
    if decided.kind == RevisionKind::Corrected {
        scene.check_request(uow.tx, &decided)?(uow, decided.reason.as_deref().unwrap_or_default())?;

        if decided.mistake() == Some(Mistake::GiftConfirmation) {
            match uow.get(ContributionId::from(decided.subject))?.giver {
                Giver::Resident(who) => {
                    notification::notify_resident(uow.tx, ctx, who, ActionOnBehalfKind::GiftStruck).map(drop)?
                }
                Giver::Household(home) => {
                    notification::notify_household_phones(uow.tx, ctx, home, ActionOnBehalfKind::GiftStruck)?
                }
                Giver::Organisation(_) | Giver::Unnamed => {}
            }
        }
    }

    Ok(uow.update(&decided, AuditVerb::Confirm)?)
}

pub(super) async fn submit_form(
    ctx: &RequestContext,
    source: &RevisablePageContext,
    mut form: FormState,
) -> Result<Response> {
    let (asked, role) = authorise(ctx, source, &form).await?;
    let field = if asked.is_some() { "verdict" } else { "reason" };
    let reason = if asked.is_some() {
        Some(String::new())
    } else {
        form.parse_single_line_text("reason", REASON_CHARS_MAX, &ctx.locale())
    };
    let Some(reason) = reason else { return show_form(ctx, source, form).await };

    let scene = source.load_scene(ctx).await?;
    let kind = source.kind;
    let history = source.here.clone();
    let typed = form.clone();
    let own = ctx.clone();

    let written = idempotent_write(ctx, Some(role), &form, move |uow| {
        let revision = if let Some(asked) = &asked {
            decide(uow, &own, &scene, asked.id, typed.value("verdict"))?
        } else {
            let item = get_item(uow.tx, &scene, kind, &typed)?;
            scene.take_back(uow, item, &reason)?
        };

        revision.matter.map(|id| uow.touch_matter_last_activity(id)).transpose()?;
        Ok(if revision.kind == RevisionKind::Corrected {
            format!("{history}?done=1")
        } else {
            format!("{history}?done={}", revision.kind.as_str())
        })
    })
    .await;

    // A noun's rule names the fields of its own form.
    let mut refused = form.clone();
    if let Some(done) = refused.catch_refusal_as_field_error(written, field, ctx)? {
        return Ok(done);
    }
    for (name, sentence) in refused.errors() {
        form.add_error(if name == "reason" { name } else { field }, sentence.clone());
    }

    show_form(ctx, source, form).await
}
