//! Generates the main town's table of which office handles which category, and needs that those offices answer, refer
//! on or ignore.

use super::offices::{POWER_OFFICE_LOGIN, ROAD_OFFICE_LOGIN, SCHOOL_LOGIN, WATER_STATION_LOGIN};
use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::id::{CountyId, NeedId};
use civic::intake::need::{
    self as law, AdoptionDecision, AnswerForm, NewNeedInput, ReplyDeadline, TriageDecision, TriageForm,
};
use civic::intake::referral::HandlingParty;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Category;
use civic::people::organisation::Organisation;
use civic::people::place::Place;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use store::intake::referral::{self, TicketId};
use store::intake::{need, remit};
use store::people::{account, place, standing, term};
use store::{Db, Tx, UnitOfWork};

const OFFICE_LOGINS_BY_CATEGORY: [(Category, &str); 4] = [
    (Category::Water, WATER_STATION_LOGIN),
    (Category::Light, POWER_OFFICE_LOGIN),
    (Category::Road, ROAD_OFFICE_LOGIN),
    (Category::Care, SCHOOL_LOGIN),
];

#[derive(Clone, Copy)]
enum OfficeResponse {
    Silent,
    /// The office answers after this many days.
    Answered(i32, &'static str),
    /// The office refers the need to the water station for this reason.
    Handed(&'static str),
}

/// A demo referral: days ago, category, title, text and the office's response.
type ReferralSpec = (i32, Category, &'static str, &'static str, OfficeResponse);

const REFERRALS: [ReferralSpec; 6] = [
    (
        34,
        Category::Light,
        "晚饭时电压不够",
        "一到晚饭时候电压就低，电饭锅煮不熟饭。",
        OfficeResponse::Answered(2, "变压器调过档了，昨晚测过，电压正常。"),
    ),
    (
        32,
        Category::Water,
        "坡上几户水压小",
        "坡上几户的自来水只有筷子粗。",
        OfficeResponse::Answered(14, "答复晚了，对不起。加压泵换了新的。"),
    ),
    (30, Category::Road, "弯道的凸面镜破了", "进村弯道的凸面镜破了，看不到对面来车。", OfficeResponse::Silent),
    (9, Category::Water, "总水表的阀门关不严", "总水表旁的阀门关不严，一直在滴水。", OfficeResponse::Silent),
    (
        8,
        Category::Care,
        "校车到得太早",
        "校车天不亮就到，孩子摸黑等车。",
        OfficeResponse::Answered(3, "从下周起，校车晚二十分钟发车。"),
    ),
    (
        3,
        Category::Road,
        "公路中间往外冒水",
        "晴天公路中间也往外冒水。",
        OfficeResponse::Handed("去看过了，是路下的自来水管漏水。"),
    ),
];

/// Writes the routing table and the needs, and returns the number of new matters.
pub(super) fn generate_referrals(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> Result<usize> {
    let rules = super::base_data::load_rules(db, county)?;
    let when = when.clone();
    let written = db.write_blocking(county, move |tx| {
        let (draw, day) = (&mut SeededRng::new(seed ^ 0x0260), when.days_ago(40));
        let root = place::get_root(tx)?;
        let officer = find_staff_actor(tx, &root, StaffRole::County)?;
        let mut uow = UnitOfWork::new(tx, officer, when.timestamp_capped_at_now(day, 10, 0), day, draw);
        let town = get_office_by_login(&mut uow, WATER_STATION_LOGIN)?.place;
        for (category, login) in OFFICE_LOGINS_BY_CATEGORY {
            let id = get_office_by_login(&mut uow, login)?.id;
            remit::upsert_routing_rule(&mut uow, town, category, Some(id))?;
        }
        let village = place::list_children(uow.tx, town, day, "", 100)?.pop().ok_or(Error::NotFound)?;
        for story in REFERRALS {
            simulate_referral(&mut uow, &village, story, &rules, &when)?;
        }
        Ok::<_, Error>(uow.finish(REFERRALS.len())?)
    });
    written.map_err(|error| anyhow!("the offices of the demo county: {error:?}"))
}

pub(super) fn find_staff_actor(tx: &mut Tx<'_>, place: &Place, role: StaffRole) -> Result<Actor, Error> {
    Ok(Actor {
        account: standing::list_by_place_and_role(tx, place.id, role, 1)?.first().map(|held| held.account),
        role: Some(role),
    })
}

pub(super) fn get_office_by_login(uow: &mut UnitOfWork<'_, '_>, login: &str) -> Result<Organisation, Error> {
    let account = account::find_by_login(uow.tx, login)?.ok_or(Error::NotFound)?;
    term::find_organisation_of_account(uow.tx, account.id, uow.today)?.ok_or(Error::NotFound)
}

/// A resident raises the need, and the committee refers it to its office.
fn raise_need_and_refer_to_office(
    uow: &mut UnitOfWork<'_, '_>,
    village: &Place,
    story: ReferralSpec,
    office: &Organisation,
    rules: &Rules,
) -> Result<NeedId, Error> {
    let ((_, category, title, text, _), id, today) = (story, uow.new_id(), uow.today);
    let due = ReplyDeadline::from_rules(rules, &place::ancestor_ids(uow.tx, village.id)?, today);
    let said = format!("{text}请来看看。");
    let intake = NewNeedInput { category: Some(category), ..NewNeedInput::new(village.id, &said) };
    let raised = need::insert_with_matter(uow, id, &intake, due)?.map_err(|faults| Error::from_refusals(&faults))?;
    uow.actor = find_staff_actor(uow.tx, village, StaffRole::Committee)?;
    let abbreviation = village.abbreviation.clone().ok_or(Error::NotFound)?;
    let serial = store::people::number_series::allocate_public_number_serial(uow.tx, &abbreviation, today.year())?;
    let form = TriageForm {
        sorting: TriageDecision::Government,
        title,
        public_text: text,
        categories: &[category],
        pressing: &[],
        owner: uow.actor.account.ok_or(Error::NotFound)?,
        referred_to: &office.name,
        handed: None,
    };
    let number = Some(PublicNumber { abbreviation, year: today.year(), serial });
    let (sorted, matter) = law::triage_need(&raised, &uow.get(raised.matter)?, &form, number, today)
        .map_err(|faults| Error::from_refusals(&faults))?;
    uow.update(&matter, AuditVerb::Sort)?;
    uow.update(&sorted, AuditVerb::Sort)?;
    referral::forward_ticket(uow, TicketId::Need(id), HandlingParty::COMMITTEE, Some(office.id), "")?.refuse()?;
    Ok(id)
}

/// Simulates one need day by day until yesterday.
fn simulate_referral(
    uow: &mut UnitOfWork<'_, '_>,
    village: &Place,
    story: ReferralSpec,
    rules: &Rules,
    when: &Timeline,
) -> Result<(), Error> {
    let (ago, category, _, _, fate) = story;
    let dawn = |uow: &mut UnitOfWork<'_, '_>, passed: i32| {
        let day = when.days_ago(ago - passed);
        (uow.today, uow.now, uow.actor) = (day, when.timestamp_capped_at_now(day, 9, 0), Actor::ANONYMOUS_OR_SYSTEM);
    };
    dawn(uow, 0);
    let own = remit::find_responsible_office(uow.tx, category, village.id)?.ok_or(Error::NotFound)?;
    let (id, by) =
        (raise_need_and_refer_to_office(uow, village, story, &own, rules)?, HandlingParty::Organisation(own.id));
    let account = term::list_active_accounts(uow.tx, own.id, uow.today)?.first().copied();
    for passed in 1..ago {
        dawn(uow, passed);
        let ticket = referral::load_ticket(uow.tx, TicketId::Need(id))?;
        if ticket.must_escalate(uow.today) {
            referral::escalate_ticket(uow, &ticket, rules)?;
        }
        uow.actor = Actor { account, role: Some(StaffRole::Organisation) };
        match fate {
            OfficeResponse::Answered(after, reply) if after == passed => {
                let form = AnswerForm { reply, adoption: Some(AdoptionDecision::Adopted), reason: "" };
                return referral::answer_need_as_handler(uow, by, id, &form)?
                    .map(drop)
                    .map_err(|faults| Error::from_refusals(&faults));
            }
            OfficeResponse::Handed(reason) if passed == 1 => {
                let to = get_office_by_login(uow, WATER_STATION_LOGIN)?.id;
                referral::forward_ticket(uow, TicketId::Need(id), by, Some(to), reason)?.refuse()?;
            }
            _ => {}
        }
    }
    Ok(())
}
