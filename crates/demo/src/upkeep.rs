//! Generates milestones and a roster for the lane's works, and the upkeep and bookable tools of its village's
//! facilities.

use super::referral::find_staff_actor;
use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::build::milestone;
use civic::build::project::{Project, ProjectState};
use civic::build::works::{self, DiaryNoteForm};
use civic::cash::movement::{AccountFundPair, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::ground::Grounded;
use civic::id::CountyId;
use civic::lifecycle::code::PublicNumber;
use civic::manage::bookable::{self, BookableDetailsForm};
use civic::manage::booking::{self, BookingForm};
use civic::manage::facility::{Facility, FacilityKind, FacilityState};
use civic::manage::inspection_plan::{self, InspectionInterval, InspectionPlanForm};
use civic::manage::roster::{self, ShiftLength, ShiftSeriesForm};
use civic::manage::work_order::{self, WorkOrderForm};
use civic::money::Fen;
use civic::people::place::find_village;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::time::CountyTimeZone;
use store::cash::{cashbook, purse, till};
use store::{Db, UnitOfWork};

/// Creates four milestones (one checked, one waiting for the monitoring group, two still ahead) and a duty roster.
fn generate_milestones(uow: &mut UnitOfWork<'_, '_>, project: &Project, supervision: Actor) -> Result<(), Error> {
    let (today, committee) = (uow.today, uow.actor);
    let begun = project.begun_on.ok_or(Error::NotFound)?;
    let paved = store::build::works::list_by_project(uow.tx, project.id, None, 100)?
        .into_iter()
        .find(|note| !note.photos.is_empty());
    let paved = paved.ok_or(Error::NotFound)?;
    let (on, progress, quality, safety, material, seen) = (Some(begun), "边沟的淤泥清完了，槽也挖好了", "", "", "", "");
    let form = DiaryNoteForm { on, line: None, progress, quality, safety, material, seen, photos: 0 };
    let dug = works::create_diary_note(project, &form, Vec::new(), (uow.new_id(), uow.now, today))?;
    uow.insert(&dug, AuditVerb::Create)?;
    for (what, day, note) in [
        ("清淤挖槽", begun, Some(&dug)),
        ("铺好前120米", paved.on, Some(&paved)),
        ("铺完全巷", today.plus_days(6), None),
        ("盖上沟盖板", today.plus_days(12), None),
    ] {
        let one = milestone::plan_milestone(project, &[], (what, day), (uow.new_id(), today))?;
        uow.insert(&one, AuditVerb::Create)?;
        let Some(note) = note else { continue };
        let reached = uow.update(&one.mark_reached(note).refuse()?, AuditVerb::Change)?;
        if note.id == dug.id {
            uow.actor = supervision;
            uow.update(&reached.record_inspection(true, "槽深够了。", None, today).refuse()?, AuditVerb::Confirm)?;
            uow.actor = committee;
        }
    }
    let list = roster::create_project_roster(
        &project.in_force().refuse()?,
        &project.plan.bare_title,
        "戴手套，两个人抬一块",
        uow.new_id(),
    )?;
    uow.insert(&list, AuditVerb::Create)?;
    let saturday = (1..=7).map(|days| today.plus_days(days)).find(|day| day.weekday() == 6);
    let form = ShiftSeriesForm { from: saturday, every: ShiftLength::Week, times: "2", task: "抬石头", people: "6" };
    for slot in roster::create_shifts(&list, &form, 0, today, &mut || uow.new_id())? {
        uow.insert(&slot, AuditVerb::Create)?;
    }
    Ok(())
}

/// Creates a due inspection, one finished and one open work order, money for them, and a bookable room or tool.
fn generate_upkeep(uow: &mut UnitOfWork<'_, '_>, one: &Facility) -> Result<(), Error> {
    let today = uow.today;
    let keepers = store::manage::keeper::Keepers::load(uow.tx, [one])?;
    let doer = keepers.find_name(one, today).unwrap_or("村委会");
    let form = InspectionPlanForm {
        what: "有没有松动、破损",
        doer,
        interval: InspectionInterval::Month,
        first: today.plus_days(3),
    };
    let line = inspection_plan::create_inspection_plan(one, &form, 0, (uow.new_id(), today))?;
    uow.insert(&line, AuditVerb::Create)?;
    for (what, done) in [("入冬前检修一遍", true), ("补刷警示漆", false)] {
        let form = WorkOrderForm { fault: None, what, doer, due: today.plus_days(10) };
        let order = work_order::create_work_order(one, &form, &[], (uow.new_id(), today))?;
        uow.insert(&order, AuditVerb::Create)?;
        if done {
            uow.update(&order.finish(today, "120", "都看过了，换了几个螺栓。", today)?, AuditVerb::Close)?;
        }
    }
    if let Some(book) = cashbook::find_serving(uow.tx, one)? {
        let till = till::main(uow.tx, book.id)?.id;
        let own = AccountFundPair { till, purse: purse::get_or_create_fund(uow, book.id, FundPurpose::Own)?.id };
        let upkeep =
            AccountFundPair { till, purse: purse::get_or_create_fund(uow, book.id, FundPurpose::Upkeep(one.id))?.id };
        let draft = MovementDraft::new_transfer(
            own,
            upkeep,
            Fen::new(30_000),
            MovementCause::with_id(MovementCauseKind::Upkeep, one.id),
        );
        store::cash::book_voucher(
            uow,
            &Voucher::from_single_movement(book.id, today, MovementDraft { facility: Some(one.id), ..draft }),
        )?
        .refuse()?;
    }
    let name = if one.sheet.kind == FacilityKind::Venue { one.sheet.name.as_str() } else { "工具房的手推车" };
    let form = BookableDetailsForm {
        name,
        keeper: "村委会值班员",
        contact: "到村委会一楼拿",
        rules: "用完弄干净，锁好门",
        opens: 7 * 60,
        closes: 21 * 60,
    };
    let thing = bookable::create_bookable(one, bookable::parse_bookable_details(&form, &[])?, uow.new_id()).refuse()?;
    uow.insert(&thing, AuditVerb::Create)?;
    let day = today.plus_days(2);
    let form =
        BookingForm {
            from: (day, 9 * 60), until: (day, 11 * 60), purpose: "村里大扫除", resident: None, helper: None
        };
    let booked = booking::create_booking((one, &thing), &form, &[], (uow.new_id(), uow.now, &CountyTimeZone::china()))
        .refuse()?;
    Ok(store::manage::booking::insert(uow.tx, &thing, &booked)?)
}

/// Generates the milestones and the upkeep, dated today.
pub(super) fn generate_milestones_and_upkeep(
    db: &Db,
    county: CountyId,
    lane: &PublicNumber,
    seed: u64,
    when: &Timeline,
) -> Result<()> {
    let (lane, when) = (lane.clone(), when.clone());
    let written = db.write_blocking(county, move |tx| {
        let draw = &mut SeededRng::new(seed ^ 0x0390);
        let own = store::lifecycle::matter::get_by_number(tx, &lane)?;
        let village = find_village(&store::people::place::ancestors(tx, own.place)?).cloned().ok_or(Error::NotFound)?;
        let (committee, supervision) = (
            find_staff_actor(tx, &village, StaffRole::Committee)?,
            find_staff_actor(tx, &village, StaffRole::Supervision)?,
        );
        let uow = &mut UnitOfWork::new(tx, committee, when.now, when.today, draw);
        for project in store::build::project::list_by_matter(uow.tx, own.id)? {
            if project.state == ProjectState::Building {
                generate_milestones(uow, &project, supervision)?;
            }
        }
        for row in
            store::manage::facility::list_by_place(uow.tx, village.id, None, Some(FacilityState::InService), None, 3)?
        {
            generate_upkeep(uow, &row.facility)?;
        }
        Ok::<_, Error>(uow.tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
    });
    written.map_err(|error| anyhow!("the milestones and the upkeep of the demo county: {error:?}"))
}
