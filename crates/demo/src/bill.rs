//! Demo bills, one in each state, for the village in the "flooded lane" scenario. They follow the example approval rule
//! of Qunfeng.

use super::referral::find_staff_actor;
use super::rng::SeededRng;
use super::sheet;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::cash::Month;
use civic::cash::bill::{Bill, BillForm, BillPaymentForm, SignerRole};
use civic::cash::movement::CashCategory;
use civic::cash::purse::FundPurpose;
use civic::id::{CashbookId, CountyId, Entropy, PurseId};
use civic::lifecycle::code::PublicNumber;
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::{ActivationRecord, PackActivation, Rules};
use civic::time::Day;
use store::build::project;
use store::cash::bill::{self, BillChargeTarget};
use store::cash::{cashbook, purse, till};
use store::files::{self, FileKind, FileRow, FileStore};
use store::lifecycle::matter;
use store::people::place;
use store::{Db, UnauditedWriteReason, UnitOfWork};

/// A picture of a delivery note for 120 m³ of gravel, made for this demo.
const GRAVEL_DELIVERY_NOTE_JPEG: &[u8] = include_bytes!("corpus/pictures/delivery-note.jpg");

#[derive(Clone, Copy)]
pub(super) struct Purchase<'a> {
    pub(super) book: CashbookId,
    pub(super) about: BillChargeTarget,
    pub(super) purse: PurseId,
    /// The bill's cash category, used only if `about` does not imply one.
    pub(super) item: CashCategory,
    pub(super) purpose: &'a str,
    /// The name of the firm that is paid.
    pub(super) payee: &'a str,
    /// The name of a budget line, or empty.
    pub(super) line: &'a str,
    pub(super) amount: Fen,
    pub(super) day: Day,
}

fn to_internal_error(error: impl std::fmt::Display) -> Error {
    Error::Internal(error.to_string())
}

fn load_rules(uow: &mut UnitOfWork<'_, '_>) -> Result<Rules, Error> {
    super::base_data::rules(uow.tx)
}

/// Makes the holder of a staff role at the cash book's village the current actor.
pub(super) fn act_as_role(uow: &mut UnitOfWork<'_, '_>, book: CashbookId, role: StaffRole) -> Result<(), Error> {
    let village = uow.get(book)?.village;
    let ancestors = place::ancestors(uow.tx, village)?;
    uow.actor = find_staff_actor(
        uow.tx,
        ancestors.get(usize::from(role == StaffRole::Township)).ok_or(Error::NotFound)?,
        role,
    )?;
    Ok(())
}

/// Without a photo, a receipt image is generated.
pub(super) fn insert_scan(
    uow: &mut UnitOfWork<'_, '_>,
    folder: &FileStore,
    photo: Option<&[u8]>,
) -> Result<civic::id::FileId, Error> {
    let bytes = photo
        .map_or_else(|| sheet::generate_receipt_image(uow.chance), |photo| Ok(photo.to_vec()))
        .map_err(to_internal_error)?;
    let file = FileRow {
        id: uow.new_id(),
        digest: folder.save(&bytes)?,
        media_type: if bytes.starts_with(&[0xFF, 0xD8]) { "image/jpeg" } else { "image/png" }.to_owned(),
        bytes_len: i64::try_from(bytes.len()).map_err(to_internal_error)?,
        kind: FileKind::Scan,
        created_at: uow.now,
    };
    files::insert(uow.tx, &file)?;
    Ok(file.id)
}

/// Creates the bill as the facilitator, with a witness named on its paper.
fn create_bill_as_facilitator(
    uow: &mut UnitOfWork<'_, '_>,
    (folder, rules): (&FileStore, &Rules),
    one: &Purchase<'_>,
    photo: Option<&[u8]>,
) -> Result<Bill, Error> {
    let paper = insert_scan(uow, folder, photo)?;
    let form = BillForm {
        purpose: one.purpose.to_owned(),
        payee: one.payee.to_owned(),
        amount: one.amount.to_string(),
        day: Some(one.day),
        receipt: format!("{:07}", Entropy::below(uow.chance, 10_000_000)),
        purse: Some(one.purse),
        item: Some(one.item),
        line: one.line.to_owned(),
        witness: "任师傅".to_owned(),
        ..BillForm::default()
    };
    uow.today = one.day;
    act_as_role(uow, one.book, StaffRole::Facilitator)?;
    Ok(bill::insert_new_bill(uow, rules, one.book, one.about, &form, &[paper])??)
}

/// Records the agreement of the bodies that the bill's amount band requires, and all signatures needed before payment.
fn approve_bill(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, mut one: Bill) -> Result<Bill, Error> {
    act_as_role(uow, one.cashbook, StaffRole::Committee)?;
    let review = bill::load_requirements(uow.tx, rules, &one, uow.today)?.review;
    if !review.band.bodies.is_empty() {
        let said = (review.band.bodies.as_slice(), Some(uow.today), "会议记录本");
        one = uow.update(
            &one.record_reviewing_body_consents(&review, said, (StaffRole::Committee, uow.today)).refuse()?,
            AuditVerb::Change,
        )?;
    }
    collect_signatures(uow, rules, one)
}

fn collect_signatures(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, mut one: Bill) -> Result<Bill, Error> {
    while let Some(role) = one.next_signer_role() {
        act_as_role(
            uow,
            one.cashbook,
            if role == SignerRole::Checker { StaffRole::Supervision } else { StaffRole::Committee },
        )?;
        one = bill::sign_bill(uow, rules, one.id, role)??;
    }
    Ok(one)
}

fn create_approve_and_pay_bill(
    uow: &mut UnitOfWork<'_, '_>,
    with: (&FileStore, &Rules),
    one: &Purchase<'_>,
) -> Result<Bill, Error> {
    let made = create_bill_as_facilitator(uow, with, one, None)?;
    let made = approve_bill(uow, with.1, made)?;
    act_as_role(uow, one.book, StaffRole::Committee)?;
    let (till, reference) = (till::main(uow.tx, one.book)?.id, format!("ZZ{:04}", made.number));
    let form = BillPaymentForm { amount: one.amount.to_string(), day: Some(one.day), till, reference };
    let made = bill::pay(uow, with.1, made.id, &form)??;
    collect_signatures(uow, with.1, made)
}

/// Writes, signs and pays a bill by transfer on the day of the purchase. Restores the unit of work's actor and day
/// afterwards.
pub(super) fn create_paid_bill(
    uow: &mut UnitOfWork<'_, '_>,
    folder: &FileStore,
    one: &Purchase<'_>,
) -> Result<Bill, Error> {
    let (before, rules) = ((uow.actor, uow.today), load_rules(uow)?);
    let made = create_approve_and_pay_bill(uow, (folder, &rules), one);
    (uow.actor, uow.today) = before;
    made
}

fn submit_bill_to_agency(uow: &mut UnitOfWork<'_, '_>, one: &Bill) -> Result<Bill, Error> {
    act_as_role(uow, one.cashbook, StaffRole::Committee)?;
    bill::hand_bills_to_accounting_agency(uow, one.cashbook, &[one.id])??;
    Ok(uow.get(one.id)?)
}

/// Creates five bills: accepted by the agency, handed to the agency, paid, approved, and waiting for supervision.
pub(super) fn generate_bills(
    db: &Db,
    folder: &FileStore,
    county: CountyId,
    lane: &PublicNumber,
    seed: u64,
    when: &Timeline,
) -> Result<()> {
    let (folder, lane, now, today) = (folder.clone(), lane.clone(), when.now, when.today);
    let done = db.write_blocking(county, move |tx| {
        let matter = matter::get_by_number(tx, &lane)?;
        let book = cashbook::find_serving(tx, matter.place)?.ok_or(Error::NotFound)?;
        let works =
            project::list_by_matter(tx, matter.id)?.into_iter().find(|one| one.is_public()).ok_or(Error::NotFound)?;
        let root = place::get_root(tx)?;
        let (officer, draw) = (find_staff_actor(tx, &root, StaffRole::County)?, &mut SeededRng::new(seed ^ 0x0365));
        let uow = &mut UnitOfWork::new(tx, officer, now, today, draw);
        let pack = "qunfeng-2024".to_owned();
        let activation = PackActivation { pack, version: 1, place: book.village, from: book.opened_on, until: None };
        let activated = ActivationRecord { id: uow.new_id(), activation, reason: None };
        uow.insert(&activated, AuditVerb::Activate)?;
        let (rules, yuan) = (load_rules(uow)?, |yuan: i64| Fen::new(yuan * 100));

        let power = Purchase {
            book: book.id,
            about: BillChargeTarget::Book,
            purse: purse::get_or_create_fund(uow, book.id, FundPurpose::Own)?.id,
            item: CashCategory::Utilities,
            purpose: "村部和路灯的电费",
            payee: "青渡供电所",
            line: "",
            amount: yuan(1_286),
            day: Month::from_day(today).previous().first_day().plus_days(9),
        };
        let first = create_paid_bill(uow, &folder, &power)?;
        uow.today = power.day.plus_days(5);
        let first = submit_bill_to_agency(uow, &first)?;
        act_as_role(uow, book.id, StaffRole::Township)?;
        uow.update(&first.record_agency_booking("记字第7号", uow.today).refuse()?, AuditVerb::Confirm)?;
        uow.today = today;

        let about = BillChargeTarget::Project(works.id);
        let cement = Purchase {
            about,
            purse: purse::get_or_create_fund(uow, book.id, FundPurpose::Gifts(works.id))?.id,
            purpose: "水泥30吨",
            payee: "青渡建材店",
            line: "混凝土",
            amount: yuan(12_600),
            day: today.plus_days(-1),
            ..power
        };
        let second = create_paid_bill(uow, &folder, &cement)?;
        submit_bill_to_agency(uow, &second)?;
        let ink = Purchase {
            item: CashCategory::Office,
            purpose: "打印纸和墨盒",
            payee: "文峰文具店",
            amount: yuan(168),
            day: today,
            ..power
        };
        create_paid_bill(uow, &folder, &ink)?;
        let digger = Purchase {
            purpose: "挖机两个台班",
            payee: "顺达机械租赁部",
            line: "机械",
            amount: yuan(3_200),
            day: today,
            ..cement
        };
        let digger = create_bill_as_facilitator(uow, (&folder, &rules), &digger, None)?;
        approve_bill(uow, &rules, digger)?;
        let gravel = Purchase {
            purpose: "碎石120方",
            payee: "石矶砂石场",
            line: "碎石垫层",
            amount: yuan(8_400),
            day: today,
            ..cement
        };
        create_bill_as_facilitator(uow, (&folder, &rules), &gravel, Some(GRAVEL_DELIVERY_NOTE_JPEG))?;
        Ok::<_, Error>(uow.tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    });
    done.map_err(|error| anyhow!("the bills of the demo county: {error:?}"))
}
