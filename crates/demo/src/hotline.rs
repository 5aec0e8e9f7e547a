//! The demo county's hotline, with one ticket that an office has answered and one that waits for the committee.

use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::hex::encode_hex;
use civic::id::CountyId;
use civic::intake::need::{AdoptionDecision, AnswerForm};
use civic::intake::open311::inbound::TicketSubmission;
use civic::intake::open311::partner::hash_api_key;
use civic::intake::referral::TicketId;
use civic::lifecycle::matter::Category;
use civic::people::organisation::{self, Organisation, OrganisationForm, OrganisationKind, OrganisationState};
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use store::intake::open311::{inbound, partner};
use store::intake::referral;
use store::people::{place, standing};
use store::{Db, UnitOfWork};

/// The demo tickets: days ago, category, address, description, and the office's answer.
const HOTLINE_TICKETS: [(i32, Category, &str, &str, Option<&str>); 2] = [
    (
        4,
        Category::Light,
        "官桥镇竹溪村柳塆塘边",
        "来电人反映，塘边电线杆的拉线松了。",
        Some("拉线当天紧好了，杆子也查过，没有歪。"),
    ),
    (1, Category::Waste, "官桥镇竹溪村村口", "来电人反映，村口的垃圾桶满了三天，没有人来收。", None),
];

/// Creates the hotline and its tickets, and returns the number of new matters. Its API key is not shown; a visitor can
/// replace it at `/partners`.
pub(super) fn generate_hotline(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> Result<usize> {
    let rules = super::base_data::load_rules(db, county)?;
    let when = when.clone();
    let written = db.write_blocking(county, move |tx| {
        let (draw, day) = (&mut SeededRng::new(seed ^ 0x0295), when.days_ago(20));
        let root = place::get_root(tx)?.id;
        let account =
            standing::list_by_place_and_role(tx, root, StaffRole::County, 1)?.first().map(|held| held.account);
        let mut uow = UnitOfWork::new(
            tx,
            Actor { account, role: Some(StaffRole::County) },
            when.timestamp_capped_at_now(day, 10, 0),
            day,
            draw,
        );
        let (kind, name) = (OrganisationKind::Office, "青渡县12345热线");
        let form = OrganisationForm { kind, name, place: root, parent: None, branch: false, contact: "0729-0012345" };
        let new = organisation::create_organisation(uow.new_id(), &form, day)
            .map_err(|faults| Error::from_refusals(&faults))?;
        let hotline = Organisation { state: OrganisationState::Running, ..new };
        uow.insert(&hotline, AuditVerb::Create)?;
        let key = hash_api_key(&encode_hex(&uow.chance.token()));
        partner::upsert_partner_settings(&mut uow, hotline.id, |one| one.key = Some((key, day)))?;
        let sender = partner::find_by_organisation(uow.tx, hotline.id)?.ok_or(Error::NotFound)?;
        for (ago, category, address, description, reply) in HOTLINE_TICKETS {
            let day = when.days_ago(ago);
            let actor = Actor { account: None, role: Some(StaffRole::Organisation) };
            (uow.today, uow.now, uow.actor) = (day, when.timestamp_capped_at_now(day, 9, 0), actor);
            let ticket = TicketSubmission {
                category,
                description: description.to_owned(),
                address: address.to_owned(),
                place: String::new(),
                address_id: String::new(),
                point: None,
                external_id: Some(format!("QD{}017", day.to_string().replace('-', ""))),
            };
            let need = inbound::accept_ticket(&mut uow, &sender, &ticket, &rules)?.refuse()?.need;
            if let Some(reply) = reply {
                uow.now = when.timestamp_capped_at_now(day, 16, 0);
                let by = referral::load_ticket(uow.tx, TicketId::Need(need))?.responsible_party();
                let form = AnswerForm { reply, adoption: Some(AdoptionDecision::Adopted), reason: "" };
                referral::answer_need_as_handler(&mut uow, by, need, &form)?
                    .map_err(|faults| Error::from_refusals(&faults))?;
            }
        }
        Ok::<_, Error>(uow.finish(HOTLINE_TICKETS.len())?)
    });
    written.map_err(|error| anyhow!("the hotline of the demo county: {error:?}"))
}
