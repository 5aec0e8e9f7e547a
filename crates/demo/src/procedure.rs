//! Generates the county's procurement thresholds, two small household works in the main village, and planned projects
//! elsewhere that wait for appraisals and bids.

use super::bill::Purchase;
use super::danger::load_main_village;
use super::referral::find_staff_actor;
use super::rng::SeededRng;
use super::timeline::Timeline;
use crate::corpus::picture;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::build::doorstep::{self, NewHouseholdWorksForm, WorksCompletionForm};
use civic::build::procedure::tender::{ChooseOfferForm, ContractForm, OfferForm};
use civic::build::project::{ChangeOrderForm, Project, ProjectState};
use civic::cash::bill::BillSubjectKind;
use civic::cash::movement::CashCategory;
use civic::cash::purse::FundPurpose;
use civic::id::{CountyId, FileId, MeetingId, PlaceId};
use civic::money::Fen;
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::rules::thresholds::ProjectCostThresholds;
use civic::rules::{ActivationRecord, PackActivation, Rules, ValueWithRuleRef};
use store::build::{appraisal, procedure, project, tender};
use store::cash::bill::BillChargeTarget;
use store::files::{self, FileKind, FileRow, FileStore};
use store::people::place;
use store::{Db, UnauditedWriteReason, UnitOfWork};

/// The digest and the length of a picture in the file folder.
pub(super) type StoredPicture = ([u8; 32], i64);

/// The demo bids: bidder, price as a percentage of the budget, days of works, months of warranty.
const TENDER_OFFERS: [(&str, i64, &str, &str); 3] =
    [(super::offices::FIRM_NAME, 96, "20", "24"), ("周家施工队", 93, "35", "6"), ("青渡县路桥公司", 99, "18", "12")];

/// Sets the unit of work's time (days ago, hour), and makes the holder of the staff role `role` its actor.
fn act_as_role_at(
    uow: &mut UnitOfWork<'_, '_>,
    when: &Timeline,
    (days, hour): (i32, i8),
    at: &Place,
    role: StaffRole,
) -> Result<(), Error> {
    uow.today = when.days_ago(days);
    uow.now = when.timestamp_capped_at_now(uow.today, hour, 0);
    uow.actor = find_staff_actor(uow.tx, at, role)?;
    Ok(())
}

/// Activates a rule pack at a place from the unit of work's day, and returns its procurement thresholds.
fn activate_procurement_thresholds(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    pack: &str,
    place: PlaceId,
) -> Result<ValueWithRuleRef<ProjectCostThresholds>, Error> {
    let activation = PackActivation { pack: pack.to_owned(), version: 1, place, from: uow.today, until: None };
    let then = Rules::new(rules.packs().to_vec(), vec![activation.clone()]).refuse()?;
    let activated = ActivationRecord { id: uow.new_id(), activation, reason: None };
    uow.insert(&activated, AuditVerb::Activate)?;
    then.rules_in_force_at(&[place], uow.today).works_thresholds().ok_or(Error::NotFound)
}

pub(super) fn insert_photo_file(
    uow: &mut UnitOfWork<'_, '_>,
    (digest, bytes_len): StoredPicture,
) -> Result<Option<FileId>, Error> {
    let media_type = "image/jpeg".to_owned();
    let file = FileRow { id: uow.new_id(), digest, media_type, bytes_len, kind: FileKind::Photo, created_at: uow.now };
    files::insert(uow.tx, &file)?;
    Ok(Some(file.id))
}

/// Creates two small household works agreed at the informal meeting that was recorded offline. The first is done and
/// paid, and waits for the supervision committee.
fn generate_household_works(
    uow: &mut UnitOfWork<'_, '_>,
    when: &Timeline,
    talk: MeetingId,
    rule: &ValueWithRuleRef<ProjectCostThresholds>,
    (folder, pond): (&FileStore, [StoredPicture; 2]),
) -> Result<(), Error> {
    let (talk, village, [before, after]) = (uow.get(talk)?, load_main_village(uow)?, pond);
    act_as_role_at(uow, when, (2, 10), &village, StaffRole::Committee)?;
    let (due, before) = (Some(uow.today.plus_days(7)), insert_photo_file(uow, before)?);
    let gate = NewHouseholdWorksForm {
        title: "塘边装护栏，留个小门",
        spot: "山坳塘边",
        doer: "理事会",
        estimate: "1200",
        due,
        matter: None,
        before,
    };
    let ditch = NewHouseholdWorksForm {
        title: "清后山的沟",
        spot: "后山",
        doer: "各户自愿出工",
        estimate: "300",
        before: None,
        ..gate
    };
    let gate = doorstep::create_household_works_job((&talk, &[]), &gate, Some(rule), (uow.new_id(), uow.today))?;
    let ditch = doorstep::create_household_works_job((&talk, &[]), &ditch, Some(rule), (uow.new_id(), uow.today))?;
    uow.insert(&gate, AuditVerb::Create)?;
    uow.insert(&ditch, AuditVerb::Create)?;
    act_as_role_at(uow, when, (1, 17), &village, StaffRole::Committee)?;
    let form = WorksCompletionForm {
        on: Some(uow.today),
        cost: None,
        note: "一天装好，小门朝埠头开。",
        before: None,
        after: insert_photo_file(uow, after)?,
    };
    uow.update(&gate.report_done(&form, when.days_ago(3), uow.today)?, AuditVerb::Close)?;
    let book = store::cash::cashbook::find_serving(uow.tx, village.id)?.ok_or(Error::NotFound)?.id;
    let purchase = Purchase {
        book,
        about: BillChargeTarget::Subject(BillSubjectKind::Job, gate.id.uuid()),
        purse: store::cash::purse::get_or_create_fund(uow, book, FundPurpose::Own)?.id,
        item: CashCategory::Works,
        purpose: "塘边护栏的钢管和焊工",
        payee: "官桥五金店",
        line: "",
        amount: Fen::new(118_000),
        day: uow.today,
    };
    super::bill::create_paid_bill(uow, folder, &purchase)?;
    Ok(())
}

/// Raises a planned budget by 2%, which triggers the steps that the village's thresholds require.
fn increase_project_budget(
    uow: &mut UnitOfWork<'_, '_>,
    before: &Project,
    rule: &ValueWithRuleRef<ProjectCostThresholds>,
) -> Result<Project, Error> {
    let (mut budget, more) = (before.budget.clone(), Fen::new(before.budget.total_money().as_i64() / 5_000 * 100));
    let line = budget.lines.iter_mut().find_map(|line| line.amount.as_mut());
    for amount in line.into_iter().chain(budget.sources.iter_mut().find_map(|source| source.amount.as_mut())) {
        *amount = amount.plus(more);
    }
    let form =
        ChangeOrderForm {
            reason: "材料涨了价。", approved_by: "理事会", approved_on: Some(uow.today), until: None
        };
    let (after, order) = before.change_budget(&form, budget, (uow.new_id(), uow.now, uow.today))?;
    let due = procedure::load_project_procedure(uow.tx, before.matter, Some(before.id))?
        .required_steps_for_budget_change(before, &after, Some(rule), uow.today)
        .refuse()?;
    uow.insert(&order, AuditVerb::Create)?;
    project::update_with_new_budget_edition(uow, &after)?;
    procedure::create_required_steps(uow, &after, due)?;
    Ok(after)
}

/// Takes a project that needs a tender through appraisal and offers to its contract. A project without a tender stays
/// waiting for the township.
fn run_tender(
    uow: &mut UnitOfWork<'_, '_>,
    when: &Timeline,
    ancestors: &[Place],
    one: &Project,
    rule: &ProjectCostThresholds,
) -> Result<(), Error> {
    let at = |level: PlaceLevel| ancestors.iter().find(|place| place.kind.level() == level).ok_or(Error::NotFound);
    let Some(mut offers) = tender::find_by_project(uow.tx, one.id)? else { return Ok(()) };
    let mut asked = appraisal::list_by_project(uow.tx, one.id)?.pop().ok_or(Error::NotFound)?;
    for (days, level, role, said) in [
        (4, PlaceLevel::Township, StaffRole::Township, "到现场看过，数量对得上。"),
        (3, PlaceLevel::County, StaffRole::County, ""),
    ] {
        if asked.pending_office() == Some(role) {
            act_as_role_at(uow, when, (days, 15), at(level)?, role)?;
            asked =
                uow.update(&asked.record_answer(one, role, (true, said), uow.today).refuse()?, AuditVerb::Answer)?;
        }
    }
    act_as_role_at(uow, when, (2, 10), at(PlaceLevel::Village)?, StaffRole::Committee)?;
    let (today, yuan) = (uow.today, one.budget.total_money().as_i64() / 100);
    for (bidder, percent, days, warranty) in TENDER_OFFERS {
        let price = (yuan * percent / 100).to_string();
        let form = OfferForm { bidder, price: &price, days, warranty, received_on: Some(today), note: "" };
        offers = uow.update(&offers.add_offer(one, &form, today)?, AuditVerb::Change)?;
    }
    let reason = "比最便宜的贵一点，可是保修两年，工期短半个月。";
    let form = ChooseOfferForm { offer: "1", by: "村两委和理事会", on: Some(today), reason };
    offers = uow.update(&offers.choose_offer(one, &form, today)?, AuditVerb::Resolve)?;
    let sum = offers.chosen_offer().map_or(0, |offer| offer.price.as_i64() / 100);
    let (sum, retention) = (sum.to_string(), (sum * 3 / 100).to_string());
    let (from, until) = (Some(today.plus_days(5)), Some(today.plus_days(25)));
    let form = ContractForm { sum: &sum, signed_on: Some(today), from, until, retention: &retention, months: "12" };
    uow.update(&offers.record_contract(one, &form, (Some(rule), asked.answered_on()), today)?, AuditVerb::Certify)?;
    Ok(())
}

/// Generates the thresholds, jobs and tenders. The county's thresholds are above the demo's projects, so pilot villages
/// get lower ones.
pub(super) fn generate_procurement_data(
    db: &Db,
    folder: &FileStore,
    county: CountyId,
    talk: MeetingId,
    seed: u64,
    when: &Timeline,
) -> Result<()> {
    let keep = |bytes: &[u8]| -> Result<StoredPicture> { Ok((folder.save(bytes)?, i64::try_from(bytes.len())?)) };
    let pond = [keep(picture::OPEN_POND)?, keep(picture::POND_WITH_RAILING)?];
    let (rules, when) = (Rules::new(super::base_data::embedded_packs()?.to_vec(), Vec::new())?, when.clone());
    let folder = folder.clone();
    let written = db.write_blocking(county, move |tx| {
        let (draw, root) = (&mut SeededRng::new(seed ^ 0x0385), place::get_root(tx)?);
        let uow = &mut UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, when.now, when.today, draw);
        let days_ago = when.year.from.days_until(when.today);
        act_as_role_at(uow, &when, (days_ago, 9), &root, StaffRole::County)?;
        let rule = activate_procurement_thresholds(uow, &rules, "demo-thresholds", root.id)?;
        generate_household_works(uow, &when, talk, &rule, (&folder, pond))?;

        let main = load_main_village(uow)?.id;
        let mut planned = project::list_by_place(uow.tx, root.id, None, Some(ProjectState::Planned), None, 100)?;
        planned.retain(|one| one.project.published_on.is_some_and(|day| day < when.days_ago(6)));
        planned.sort_by_key(|one| std::cmp::Reverse(one.money));
        let mut pilots = vec![main];
        for listed in planned {
            let ancestors = place::ancestors(uow.tx, listed.project.place)?;
            let village = civic::people::place::find_village(&ancestors).ok_or(Error::NotFound)?;
            if pilots.len() > 2 || pilots.contains(&village.id) {
                continue;
            }
            pilots.push(village.id);
            act_as_role_at(uow, &when, (6, 10), &root, StaffRole::County)?;
            let rule = activate_procurement_thresholds(uow, &rules, "demo-thresholds-low", village.id)?;
            act_as_role_at(uow, &when, (5, 10), village, StaffRole::Committee)?;
            let before = uow.get(listed.project.id)?;
            let raised = increase_project_budget(uow, &before, &rule)?;
            run_tender(uow, &when, &ancestors, &raised, &rule.value)?;
        }
        Ok::<_, Error>(uow.tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    });
    written.map_err(|error| anyhow!("the procedures of the demo county: {error:?}"))
}
