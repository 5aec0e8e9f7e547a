//! Handlers that activate a rule pack and end an activation.

use super::pages::{RulePackPageState, build_pack_page, get_rule_pack_version};
use app::error::RefusalMessage;
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{ActivationId, PlaceId};
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::refusal::RefusalKind;
use civic::rules::overlay::is_form_created_pack;
use civic::rules::{ActivationRecord, END_REASON_CHARS_MAX, Pack, PackActivation, Rules};
use store::UnitOfWork;
use store::people::place;
use web::{FormState, RequestContext, idempotent_write};

/// Activates a pack at a place from a given day. Past days are rejected, because earlier decisions were made under the
/// rules of their day.
pub(super) async fn activate_rule_pack(
    ctx: RequestContext,
    Path(name): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let rules = ctx.app.refresh_rules(ctx.county.id).await?;
    let version = fields.value("v").parse::<u32>().unwrap_or_default();
    let pack = get_rule_pack_version(&rules, &name, Some(version))?;
    let id = PlaceId::parse(fields.value("place"));
    let ancestors = ctx
        .read_transaction(move |tx| {
            let id = match id {
                Some(id) => id,
                None => place::get_root(tx)?.id,
            };
            Ok(place::ancestors(tx, id)?)
        })
        .await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
    let role = ctx.authorise(&path, Visibility::Public)?;
    let w = ctx.locale();
    let from = fields.parse_day("from", &w);
    if from.is_some_and(|from| from < ctx.today) {
        fields.add_error("from", w.t("rules-activate-past"));
    } else if let Some(rule) = pack.rules.first()
        && is_form_created_pack(&name)
        && from.is_some_and(|from| from < rule.valid_from)
    {
        // Reject a start date before the pack's own rules become valid, because the pack would already replace the
        // earlier version.
        fields.add_error("from", w.t1("overlay-early", "day", w.format_full_day(&rule.valid_from)));
    }
    let (Some(from), Some(place), true) = (from, path.first().copied(), fields.is_valid()) else {
        return build_pack_page(&ctx, &name, Some(version), RulePackPageState::Activate(fields))
            .await?
            .render_unprocessable();
    };
    let packs = rules.packs().to_vec();
    let new = PackActivation { pack: name.clone(), version, place, from, until: None };
    let to = format!("/rules/{name}?v={version}&done=1");
    let written = idempotent_write(&ctx, role, &fields, move |uow| {
        save_rule_pack_activation(uow, packs.clone(), &new)?;
        Ok(to.clone())
    })
    .await;
    ctx.app.invalidate_rules(ctx.county.id);
    fields
        .respond_or_redisplay_form(written, "place", &ctx, |fields| {
            build_pack_page(&ctx, &name, Some(version), RulePackPageState::Activate(fields))
        })
        .await
}

/// Activates a rule pack and ends the activation of the version that it replaces. `packs` holds all packs of the
/// county, including the new one.
pub(super) fn save_rule_pack_activation(
    uow: &mut UnitOfWork<'_, '_>,
    packs: Vec<Pack>,
    new: &PackActivation,
) -> Result<()> {
    let mut all = store::rules::list_activations(uow.tx)?;
    let same = |a: &PackActivation| a.pack == new.pack && a.version == new.version && a.place == new.place;
    if all.iter().any(|a| same(a) && a.until.is_none()) {
        let key = "rules-activate-there";
        let answer =
            RefusalMessage { kind: RefusalKind::Conflict, key, values: Vec::new(), field: Some("place"), rule: None };
        return Err(Error::Refused(Box::new(answer)));
    }
    all.push(new.clone());
    // Validate the resulting rules. This fails if they give residents fewer rights than national law.
    Rules::new(packs, all).refuse()?;
    let activated = ActivationRecord { id: uow.new_id(), activation: new.clone(), reason: None };
    uow.insert(&activated, AuditVerb::Activate)?;
    for ended in store::rules::list_activation_records(uow.tx)?.iter().filter_map(|old| old.end_if_replaced(new)) {
        uow.update(&ended, AuditVerb::End)?;
    }
    Ok(())
}

/// Ends a pack's activation after a given last day, with a reason. Decisions made until then remain under the pack.
pub(super) async fn end_rule_pack_activation(
    ctx: RequestContext,
    Path(name): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let version = fields.value("v").parse::<u32>().unwrap_or_default();
    let w = ctx.locale();
    let Some(id) = ActivationId::parse(fields.value("which")) else {
        fields.add_error("which", w.t("field-choose"));
        return build_pack_page(&ctx, &name, Some(version), RulePackPageState::End(fields))
            .await?
            .render_unprocessable();
    };
    let ancestors = ctx
        .read_transaction(move |tx| {
            let place = tx.get(id)?.activation.place;
            Ok(place::ancestors(tx, place)?)
        })
        .await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
    let role = ctx.authorise(&path, Visibility::Public)?;
    let until = fields.parse_day("until", &w);
    let reason = fields.parse_single_line_text("reason", END_REASON_CHARS_MAX, &w);
    let (Some(until), Some(reason)) = (until, reason) else {
        return build_pack_page(&ctx, &name, Some(version), RulePackPageState::End(fields))
            .await?
            .render_unprocessable();
    };
    let packs = ctx.app.refresh_rules(ctx.county.id).await?.packs().to_vec();
    let to = format!("/rules/{name}?v={version}&done=end");
    let pack = name.clone();
    let written = idempotent_write(&ctx, role, &fields, move |uow| {
        let before = uow.get(id)?;
        if (before.activation.pack.as_str(), before.activation.version) != (pack.as_str(), version) {
            return Err(Error::NotFound);
        }
        let ended = before.end_activation(until, reason.clone(), uow.today).refuse()?;
        uow.update(&ended, AuditVerb::End)?;
        // Check that the remaining rules still cover every kind of decision, as is done when a pack is activated.
        Rules::new(packs.clone(), store::rules::list_activations(uow.tx)?).refuse()?;
        Ok(to.clone())
    })
    .await;
    ctx.app.invalidate_rules(ctx.county.id);
    fields
        .respond_or_redisplay_form(written, "which", &ctx, |fields| {
            build_pack_page(&ctx, &name, Some(version), RulePackPageState::End(fields))
        })
        .await
}
