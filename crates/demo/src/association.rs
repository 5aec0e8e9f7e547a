//! Steps in which an association helps a village, for the scenarios that write to the store directly.

use app::build::resource::answer_introduction;
use app::{Error, Locale, OrRefuse, Result};
use civic::build::resource::{Resource, ResourceSide, Trade};
use civic::decide::meeting::Meeting;
use civic::decide::talk::InformalMeetingHostKind;
use civic::id::{MatterId, PlaceId};
use civic::people::organisation::{Organisation, OrganisationState};
use civic::programme::programme::{Programme, ProgrammeState};
use civic::record::AuditVerb;
use civic::time::Day;
use store::people::{organisation, place};
use store::{Tx, UnitOfWork};

/// The county's programme and all its organisations.
pub(super) struct Register {
    pub(super) programme: Programme,
    pub(super) organisations: Vec<Organisation>,
}

impl Register {
    pub(super) fn load(tx: &mut Tx<'_>) -> Result<Self> {
        let open = store::programme::programme::list(tx, ProgrammeState::Open, None, 1)?;
        let programme = open.into_iter().next().ok_or(Error::NotFound)?.programme;
        let listed = organisation::list(tx, programme.place, None, None, None, 1000)?;
        Ok(Self { programme, organisations: listed.into_iter().map(|row| row.organisation).collect() })
    }

    pub(super) fn get(&self, name: &str) -> Result<&Organisation> {
        self.organisations.iter().find(|organisation| organisation.name == name).ok_or(Error::NotFound)
    }

    /// One of the township's branches that are running on `day`. Successive turns take them in turn.
    pub(super) fn pick_branch(&self, township: PlaceId, turn: usize, day: Day) -> Option<&Organisation> {
        let is_running = |own: &&Organisation| own.state == OrganisationState::Running && own.since <= day;
        self.organisations.iter().filter(|own| own.branch && own.place == township).filter(is_running).cycle().nth(turn)
    }
}

pub(super) fn hosted_by(talk: Meeting, host: &Organisation) -> Meeting {
    Meeting {
        caller: Some(InformalMeetingHostKind::Organisation),
        organisation: Some(host.id),
        kept_by: Some(host.name.clone()),
        ..talk
    }
}

pub(super) fn post_resource(
    uow: &mut UnitOfWork<'_, '_>,
    (side, at): (ResourceSide, PlaceId),
    (trade, units): (Trade, i64),
    finish: impl FnOnce(Resource) -> Resource,
) -> Result<Resource> {
    let made =
        finish(Resource::new(uow.new_id(), side, at, (trade, units, uow.today.plus_days(90)), uow.today).refuse()?);
    uow.insert(&made, AuditVerb::Create)?;
    Ok(made)
}

/// A whole match (牵线搭桥): the want, the offer, the introduction, the yes and the delivery.
pub(super) fn deliver_help(
    uow: &mut UnitOfWork<'_, '_>,
    giver: &Organisation,
    matter: MatterId,
    (trade, units): (Trade, i64),
    chinese: &Locale,
) -> Result<()> {
    let site = uow.get(matter)?.place;
    let for_matter = |want: Resource| Resource { matter: Some(matter), ..want };
    let of_giver = |offer: Resource| Resource { organisation: Some(giver.id), places: vec![giver.place], ..offer };
    let want = post_resource(uow, (ResourceSide::Want, site), (trade, units), for_matter)?;
    let offer = post_resource(uow, (ResourceSide::Offer, giver.place), (trade, units), of_giver)?;

    let path = place::ancestor_ids(uow.tx, site)?;
    uow.update(&offer.introduce(&want, &path, units, uow.today).refuse()?, AuditVerb::Change)?;
    answer_introduction(uow, offer.id, want.id, true, chinese)?;

    let delivered = uow.get(offer.id)?.confirm_delivery(&want).refuse()?;
    uow.update(&delivered, AuditVerb::Confirm)?;
    Ok(())
}
