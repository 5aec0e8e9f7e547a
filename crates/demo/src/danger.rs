//! Demo data for urgent danger reports: the main town's duty phones, a live wire that the power station fixed within
//! the hour, and a burst water main that is still open.

use super::offices::{POWER_OFFICE_LOGIN, ROAD_OFFICE_LOGIN, WATER_STATION_LOGIN};
use super::referral::{find_staff_actor, get_office_by_login};
use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::id::CountyId;
use civic::intake::danger::{AlertState, HazardKind};
use civic::intake::need::{
    self as law, AdoptionDecision, AnswerForm, Need, NeedEntryPoint, NewNeedInput, ReplyDeadline, TriageDecision,
    TriageForm,
};
use civic::intake::referral::{HandlingParty, TicketId};
use civic::lifecycle::code::PublicNumber;
use civic::people::place::{Place, find_village};
use civic::people::standing::StaffRole;
use civic::people::vocabulary::Vocabulary;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use store::intake::danger::{self, alert};
use store::intake::{duty_phone, need, referral};
use store::people::{account, place, term};
use store::{Db, UnitOfWork};

/// The village of the committee that a demo visitor can play.
pub(super) fn load_main_village(uow: &mut UnitOfWork<'_, '_>) -> Result<Place, Error> {
    let seat = account::find_by_login(uow.tx, "demo-committee")?.ok_or(Error::NotFound)?.place;
    find_village(&place::ancestors(uow.tx, seat)?).cloned().ok_or(Error::NotFound)
}

/// Raises an anonymous need.
pub(super) fn raise_anonymous_need(
    uow: &mut UnitOfWork<'_, '_>,
    intake: &NewNeedInput<'_>,
    rules: &Rules,
) -> Result<Need, Error> {
    let (id, due) =
        (uow.new_id(), ReplyDeadline::from_rules(rules, &place::ancestor_ids(uow.tx, intake.place)?, uow.today));
    uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
    need::insert_with_matter(uow, id, intake, due)?.map_err(|faults| Error::from_refusals(&faults))
}

/// Has the committee triage a need and publish it under a title.
pub(super) fn publish_need(
    uow: &mut UnitOfWork<'_, '_>,
    village: &Place,
    need: &Need,
    sorting: TriageDecision,
    title: &str,
) -> Result<(), Error> {
    uow.actor = find_staff_actor(uow.tx, village, StaffRole::Committee)?;
    let (need, today) = (uow.get(need.id)?, uow.today);
    let abbreviation = village.abbreviation.clone().ok_or(Error::NotFound)?;
    let serial = store::people::number_series::allocate_public_number_serial(uow.tx, &abbreviation, today.year())?;
    let text = format!(
        "{}：{}",
        Vocabulary::of(std::slice::from_ref(village)).reword("有村民提出"),
        need.what.as_deref().unwrap_or_default()
    );
    let form = TriageForm {
        sorting,
        title,
        public_text: &text,
        categories: need.category.as_slice(),
        pressing: &[],
        owner: uow.actor.account.ok_or(Error::NotFound)?,
        referred_to: "",
        handed: None,
    };
    let number = Some(PublicNumber { abbreviation, year: today.year(), serial });
    let (sorted, matter) = law::triage_need(&need, &uow.get(need.matter)?, &form, number, today)
        .map_err(|faults| Error::from_refusals(&faults))?;
    uow.update(&matter, AuditVerb::Sort)?;
    uow.update(&sorted, AuditVerb::Sort)?;
    Ok(())
}

/// Raises a danger and marks its alerts as sent at once.
fn submit_danger_report(
    uow: &mut UnitOfWork<'_, '_>,
    at: &Place,
    hazard: HazardKind,
    words: &str,
    rules: &Rules,
    when: &Timeline,
) -> Result<Need, Error> {
    let intake = NewNeedInput {
        door: NeedEntryPoint::Danger,
        category: Some(hazard.routing_category()),
        ..NewNeedInput::new(at.id, words)
    };
    let raised = raise_anonymous_need(uow, &intake, rules)?;
    danger::mark_as_danger(uow, TicketId::Need(raised.id), hazard, rules, &when.zone)?.refuse()?;
    for phone in alert::list_phones_with_due_alerts(uow.tx, uow.now)? {
        let message = uow.new_id();
        alert::mark_alerts_queued(uow.tx, phone, Some(message), uow.now)?;
        alert::record_send_result(uow.tx, message, AlertState::Sent, uow.now)?;
    }
    Ok(raised)
}

/// Writes the duty phones and the two dangers, and returns the number of new matters.
pub(super) fn generate_danger_reports(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> Result<usize> {
    let rules = super::base_data::load_rules(db, county)?;
    let when = when.clone();
    let written = db.write_blocking(county, move |tx| {
        let (draw, day) = (&mut SeededRng::new(seed ^ 0x0285), when.days_ago(40));
        let root = place::get_root(tx)?;
        let officer = find_staff_actor(tx, &root, StaffRole::County)?;
        let mut whole = UnitOfWork::new(tx, officer, when.timestamp_capped_at_now(day, 11, 0), day, draw);
        let uow = &mut whole;
        let (power, main) = (get_office_by_login(uow, POWER_OFFICE_LOGIN)?, load_main_village(uow)?);
        let villages = place::list_children(uow.tx, power.place, day, "", 100)?;
        let mut bodies = vec![
            power.id.uuid(),
            get_office_by_login(uow, WATER_STATION_LOGIN)?.id.uuid(),
            get_office_by_login(uow, ROAD_OFFICE_LOGIN)?.id.uuid(),
        ];
        bodies.extend([root.id, power.place].into_iter().chain(villages.iter().map(|one| one.id)).map(|id| id.uuid()));
        for (nth, body) in bodies.into_iter().enumerate() {
            // Fake numbers: no carrier assigns numbers that begin with 100. Only the offices' numbers are public.
            duty_phone::upsert(uow, body, Some(format!("10000000{nth:03}")), nth < 3)?;
        }

        let day = when.days_ago(6);
        (uow.today, uow.now) = (day, when.timestamp_capped_at_now(day, 6, 12));
        let wire = submit_danger_report(
            uow,
            &main,
            HazardKind::Wire,
            "村东头的电线被风刮断了，掉在路上冒火花。",
            &rules,
            &when,
        )?;
        uow.now = when.timestamp_capped_at_now(day, 6, 30);
        publish_need(uow, &main, &wire, TriageDecision::AtOnce, "电线断了掉在路上")?;
        uow.now = when.timestamp_capped_at_now(day, 7, 5);
        let account = term::list_active_accounts(uow.tx, power.id, day)?.first().copied();
        uow.actor = Actor { account, role: Some(StaffRole::Organisation) };
        let reply = "收到短信就拉了闸，七点接好了线，路可以走了。";
        let form = AnswerForm { reply, adoption: Some(AdoptionDecision::Adopted), reason: "" };
        referral::answer_need_as_handler(uow, HandlingParty::Organisation(power.id), wire.id, &form)?
            .map_err(|faults| Error::from_refusals(&faults))?;
        store::intake::danger::end_dangers_of_need(uow, wire.id)?;

        (uow.today, uow.now) = (when.today, when.now);
        submit_danger_report(
            uow,
            villages.last().ok_or(Error::NotFound)?,
            HazardKind::Water,
            "主水管爆了，水冲着路基往下淌。",
            &rules,
            &when,
        )?;
        Ok::<_, Error>(whole.finish(2)?)
    });
    written.map_err(|error| anyhow!("the dangers of the demo county: {error:?}"))
}
