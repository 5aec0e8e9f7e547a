//! The forms that take a pack into force and end it.

use super::pages::{Came, find, pack_page};
use crate::frame::{Answer, Error, Fields, OrRefuse, Result, Visit, once};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{ActivationId, PlaceId};
use civic::people::standing::Visibility;
use civic::record::Verb;
use civic::refusal::Kind;
use civic::rules::overlay::by_form;
use civic::rules::{Activated, Activation, END_REASON_MAX, Pack, Rules};
use store::Deed;
use store::people::place;

/// Takes a pack into force at a place from a day on. Never for a day that is past: what was decided before was decided by the rules of
/// its day.
pub(super) async fn activate(visit: Visit, Path(name): Path<String>, mut fields: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let rules = visit.app.rules_now(visit.county.id).await?;
    let version = fields.value("v").parse::<u32>().unwrap_or_default();
    let pack = find(&rules, &name, Some(version))?;
    let id = PlaceId::parse(fields.value("place"));
    let line = visit
        .read(move |tx| {
            let id = match id {
                Some(id) => id,
                None => place::root(tx)?.id,
            };
            Ok(place::line(tx, id)?)
        })
        .await?;
    let path: Vec<PlaceId> = line.iter().map(|p| p.id).collect();
    let post = visit.may(&path, Visibility::Public)?;
    let w = visit.w();
    let from = fields.day("from", &w);
    if from.is_some_and(|from| from < visit.today) {
        fields.wrong("from", w.t("rules-activate-past"));
    } else if let Some(rule) = pack.rules.first()
        && by_form(&name)
        && from.is_some_and(|from| from < rule.valid_from)
    {
        // It would replace the earlier version before its own rules begin.
        fields.wrong("from", w.t1("overlay-early", "day", w.full_day(&rule.valid_from)));
    }
    let (Some(from), Some(place), true) = (from, path.first().copied(), fields.ok()) else {
        return pack_page(&visit, &name, Some(version), Came::Activate(fields)).await?.again();
    };
    let packs = rules.packs().to_vec();
    let new = Activation { pack: name.clone(), version, place, from, until: None };
    let to = format!("/rules/{name}?v={version}&done=1");
    let written = once(&visit, post, &fields, move |deed| {
        adopt(deed, packs.clone(), &new)?;
        Ok(to.clone())
    })
    .await;
    visit.app.forget_rules(visit.county.id);
    fields
        .or_again(written, "place", &visit, |fields| pack_page(&visit, &name, Some(version), Came::Activate(fields)))
        .await
}

/// Writes an activation, and ends the version that it replaces. `packs` are all packs of the county, with the one to adopt.
pub(super) fn adopt(deed: &mut Deed<'_, '_>, packs: Vec<Pack>, new: &Activation) -> Result<()> {
    let mut all = store::rules::all(deed.tx)?;
    let same = |a: &Activation| a.pack == new.pack && a.version == new.version && a.place == new.place;
    if all.iter().any(|a| same(a) && a.until.is_none()) {
        let key = "rules-activate-there";
        let answer = Answer { kind: Kind::Conflict, key, values: Vec::new(), field: Some("place"), rule: None };
        return Err(Error::Refused(Box::new(answer)));
    }
    all.push(new.clone());
    // A rule that gives residents less than the law does is none.
    Rules::new(packs, all).refuse()?;
    let activated = Activated { id: deed.id(), activation: new.clone(), reason: None };
    deed.put(&activated, Verb::Activate)?;
    for ended in store::rules::activated(deed.tx)?.iter().filter_map(|old| old.replaced_by(new)) {
        deed.change(&ended, Verb::End)?;
    }
    Ok(())
}

/// Ends a pack at a place after a last day, with the reason. What was decided until then stays under it.
pub(super) async fn end(visit: Visit, Path(name): Path<String>, mut fields: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let version = fields.value("v").parse::<u32>().unwrap_or_default();
    let w = visit.w();
    let Some(id) = ActivationId::parse(fields.value("which")) else {
        fields.wrong("which", w.t("field-choose"));
        return pack_page(&visit, &name, Some(version), Came::End(fields)).await?.again();
    };
    let line = visit
        .read(move |tx| {
            let place = tx.get(id)?.activation.place;
            Ok(place::line(tx, place)?)
        })
        .await?;
    let path: Vec<PlaceId> = line.iter().map(|p| p.id).collect();
    let post = visit.may(&path, Visibility::Public)?;
    let until = fields.day("until", &w);
    let reason = fields.line("reason", END_REASON_MAX, &w);
    let (Some(until), Some(reason)) = (until, reason) else {
        return pack_page(&visit, &name, Some(version), Came::End(fields)).await?.again();
    };
    let packs = visit.app.rules_now(visit.county.id).await?.packs().to_vec();
    let to = format!("/rules/{name}?v={version}&done=end");
    let pack = name.clone();
    let written = once(&visit, post, &fields, move |deed| {
        let before = deed.get(id)?;
        if (before.activation.pack.as_str(), before.activation.version) != (pack.as_str(), version) {
            return Err(Error::Hidden);
        }
        let ended = before.ended(until, reason.clone(), deed.today).refuse()?;
        deed.change(&ended, Verb::End)?;
        // What stays has to do for every decision, as it has to when a pack is taken into force.
        Rules::new(packs.clone(), store::rules::all(deed.tx)?).refuse()?;
        Ok(to.clone())
    })
    .await;
    visit.app.forget_rules(visit.county.id);
    fields.or_again(written, "which", &visit, |fields| pack_page(&visit, &name, Some(version), Came::End(fields))).await
}
