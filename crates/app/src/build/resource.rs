//! Proposes which offer could serve which want, and turns an agreement into pledges.

use crate::{App, Error, Locale, OrRefuse, Result};
use civic::build::contribution::{
    ContributionChannel, ContributionEntryMetadata, ContributionForm, ContributionKind, Giver,
};
use civic::build::project::Project;
use civic::build::resource::{Introduction, IntroductionState, Resource, ResourceSide, Trade};
use civic::ground::Grounded;
use civic::id::ResourceId;
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use count::matching::{Aim, Edge, Market, Matching, Missing, Need, Offer, Reasons, Unused, lot};
use std::collections::BTreeMap;
use store::UnitOfWork;
use store::build::resource::ListedResource;
use store::people::county::County;

/// What `count` proposes for one trade in one township. It is computed for each page and binds nobody.
#[derive(Debug, Default)]
pub struct ProposedMatches {
    /// Offer, want and units.
    pub flows: Vec<(ResourceId, ResourceId, i64)>,
    /// Why a want gets no more, or why an offer has units left.
    pub reasons: BTreeMap<ResourceId, String>,
}

pub fn format_units(trade: Trade, units: i64, w: &Locale) -> String {
    w.t2("resource-units-of", "n", units, "unit", w.t(&format!("trade-unit-{}", trade.as_str())))
}

pub fn describe_resource(trade: Trade, units: i64, description: Option<&str>, w: &Locale) -> String {
    let amount = w.t2("resource-amount", "trade", w.enum_label(trade), "units", format_units(trade, units, w));
    w.join_list(&[&amount, description.unwrap_or_default()])
}

/// Units that wait for an answer are left out on both sides.
pub fn propose_matches(all: &[ListedResource], trade: Trade, today: Day, w: &Locale) -> ProposedMatches {
    let mut asked: BTreeMap<ResourceId, i64> = BTreeMap::new();
    for offer in all {
        for question in offer.one.list_publicly_open_questions(today) {
            for id in [offer.one.id, question.want] {
                *asked.entry(id).or_default() += question.units;
            }
        }
    }
    let count_free = |one: &Resource| one.count_units_left(today) - asked.get(&one.id).unwrap_or(&0);
    let (offers, wants): (Vec<_>, Vec<_>) = all
        .iter()
        .filter(|it| it.is_live && it.one.trade == trade && count_free(&it.one) > 0)
        .partition(|it| it.one.side == ResourceSide::Offer);
    let mut edges = Vec::new();
    for (offer, ListedResource { one, .. }) in offers.iter().enumerate() {
        for (need, want) in wants
            .iter()
            .enumerate()
            .filter(|(_, want)| one.find_introduction(want.one.id).is_none_or(Introduction::is_agreed))
        {
            let penalty = one.find_preference(&want.one, &want.path).and_then(|at| i64::try_from(at).ok());
            edges.extend(penalty.map(|penalty| Edge {
                offer,
                need,
                limit: count_free(one).min(count_free(&want.one)),
                penalty,
            }));
        }
    }
    let market = Market {
        offers: offers
            .iter()
            .map(|it| Offer { units: count_free(&it.one), lot: lot(&it.one.id.to_string()) })
            .collect(),
        needs: wants
            .iter()
            .map(|it| Need { units: count_free(&it.one), weight: 1, lot: lot(&it.one.id.to_string()) })
            .collect(),
        edges,
    };
    // People can introduce without a proposal, so a market beyond the solver's limits is no error.
    let Ok(matching) = Matching::even(market, Aim::Fair) else { return ProposedMatches::default() };
    let why = Reasons::new(&matching);
    let explain_missing = |reason: Missing| match reason {
        Missing::Nobody | Missing::NoWeight => w.t("resource-why-nobody"),
        Missing::AllGiven => w.t("resource-why-all-given"),
        Missing::TakenFrom { need, .. } => w.t1(
            "resource-why-taken",
            "title",
            wants.get(need).and_then(|it| Some(w.format_title(it.title.as_ref()?))).unwrap_or_default(),
        ),
    };
    let explain_unused =
        |reason: Unused| w.t(if reason == Unused::NoNeed { "resource-why-no-need" } else { "resource-why-filled" });
    let missing =
        wants.iter().zip(why.missing()).filter_map(|(it, reason)| Some((it.one.id, explain_missing(reason?))));
    let unused = offers.iter().zip(why.unused()).filter_map(|(it, reason)| Some((it.one.id, explain_unused(reason?))));
    let flows = matching
        .flows()
        .into_iter()
        .filter_map(|flow| Some((offers.get(flow.offer)?.one.id, wants.get(flow.need)?.one.id, flow.units)));
    ProposedMatches { flows: flows.collect(), reasons: missing.chain(unused).collect() }
}

fn insert_pledges(
    uow: &mut UnitOfWork<'_, '_>,
    offer: &Resource,
    (want, project): (&Resource, &Project),
    units: i64,
    zh: &Locale,
) -> Result<()> {
    let giver = match (offer.resident, offer.organisation) {
        (Some(who), _) => (Giver::Resident(who), false),
        (None, id) => (Giver::Organisation(uow.get(id.ok_or(Error::NotFound)?)?.name), true),
    };
    let (thing, name, quantity) =
        (offer.trade.as_thing(), zh.enum_label(offer.trade), format_units(offer.trade, units, zh));
    let form = ContributionForm {
        kind: if thing.is_some() { ContributionKind::Thing } else { ContributionKind::Labour },
        amount: "",
        task: &name,
        people: "1",
        days: "1",
        item: &name,
        quantity: &quantity,
        sort: thing.map(|(sort, _)| sort),
        tenure: thing.map(|(_, tenure)| tenure),
        worth: "",
        paper: "",
        // A change order may have replaced the line.
        line: want.clone().attach_to_project(&project.in_force().refuse()?, want.line).ok().and(want.line),
        conditions: "",
    };
    let channel = if offer.helper_digest.is_some() { ContributionChannel::Helper } else { ContributionChannel::Web };
    // One person's work is received day by day.
    for _ in 0..if thing.is_some() { 1 } else { units } {
        let with = ContributionEntryMetadata {
            id: uow.new_id(),
            by: uow.actor.account,
            channel,
            today: uow.today,
            now: uow.now,
        };
        uow.insert(
            &civic::build::contribution::create_pledge(&project.in_force().refuse()?, giver.clone(), &form, &with)?,
            AuditVerb::Create,
        )?;
        store::build::resource::link_pledge(
            uow.tx,
            with.id,
            (offer.id, want.id),
            if thing.is_some() { units } else { 1 },
        )?;
    }
    Ok(())
}

/// Records the offerer's yes or no. A yes to a project becomes pledges.
pub fn answer_introduction(
    uow: &mut UnitOfWork<'_, '_>,
    offer: ResourceId,
    want: ResourceId,
    agrees: bool,
    zh: &Locale,
) -> Result<()> {
    let (offer, units) = uow.get(offer)?.answer(&uow.get(want)?, agrees, uow.today).refuse()?;
    uow.update(&offer, AuditVerb::Answer)?;
    if agrees {
        let want = uow.get(want)?.add_agreed_units(units, uow.today).refuse()?;
        uow.update(&want, AuditVerb::Change)?;
        if let Some(project) = want.project.map(|id| uow.get(id)).transpose()? {
            insert_pledges(uow, &offer, (&want, &project), units, zh)?;
        }
    }
    Ok(())
}

/// Also takes back what was agreed and not delivered. A pledge to a project is withdrawn on its own.
pub fn withdraw_offer(uow: &mut UnitOfWork<'_, '_>, offer: &Resource) -> Result<()> {
    for agreed in offer.introductions.iter().filter(|one| one.state == IntroductionState::Agreed) {
        if uow.get(agreed.want)?.project.is_none() {
            store::build::resource::release_units(uow, (offer.id, agreed.want), agreed.units)?;
        }
    }
    let ended = uow.get(offer.id)?.end_and_erase(uow.today);
    Ok(uow.save_erased_entity(&ended).map(drop)?)
}

pub fn erase_expired_offerers(app: &App, county: &County) -> Result<usize> {
    let erase = |id: ResourceId| {
        app.try_periodic_job_step(county, move |uow| {
            let ended = uow.get(id)?.end_and_erase(uow.today);
            Ok(uow.save_erased_entity(&ended)?)
        })
    };
    crate::pending_task::list_entity_ids_due_today::<Resource>(app, county)?
        .into_iter()
        .map(|id| erase(id).map(usize::from))
        .sum()
}
