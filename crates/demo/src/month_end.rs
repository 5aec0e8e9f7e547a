//! The month-end closings of the demo's cash book: the older month is checked and has a question, and the latest month
//! waits for the bookkeeper (reporter).

use super::referral::find_staff_actor;
use super::rng::SeededRng;
use super::timeline::Timeline;
use accounting::month_end::SupervisionVerdict;
use anyhow::{Context, Result, anyhow};
use app::Error;
use civic::cash::movement::CashCategory;
use civic::id::CountyId;
use civic::lifecycle::code::PublicNumber;
use civic::people::standing::StaffRole;
use civic::programme::question::{QuestionChannel, QuestionInput, create_cash_movement_question};
use civic::record::{Actor, AuditVerb};
use store::cash::movement::{self, MovementFilter};
use store::cash::{cashbook, month_end};
use store::lifecycle::matter;
use store::people::place;
use store::programme::question;
use store::{Db, UnauditedWriteReason, UnitOfWork};

/// Closes the first month of the cash book in the lane's village. It must run after everything that books money.
pub(super) fn close_first_cash_book_month(
    db: &Db,
    county: CountyId,
    lane: &PublicNumber,
    seed: u64,
    when: &Timeline,
) -> Result<()> {
    let broken = |error: Error| anyhow!("the month end of the demo county: {error:?}");
    let rules = db.read_blocking(county, super::base_data::rules).map_err(broken).context("the demo county's rules")?;
    let (lane, when) = (lane.clone(), when.clone());
    let written = db.write_blocking(county, move |tx| {
        let place = matter::get_by_number(tx, &lane)?.place;
        let book = cashbook::find_serving(tx, place)?.ok_or(Error::NotFound)?;
        let (village, month, draw) =
            (tx.get(book.village)?, book.first_open_month(), &mut SeededRng::new(seed ^ 0x0370));
        let (committee, supervision) = (
            find_staff_actor(tx, &village, StaffRole::Committee)?,
            find_staff_actor(tx, &village, StaffRole::Supervision)?,
        );
        let on = |days: i32| {
            (when.timestamp_capped_at_now(month.last_day().plus_days(days), 10, 0), month.last_day().plus_days(days))
        };

        let (at, day) = on(2);
        let end =
            month_end::close_month_for_generated_data(&mut UnitOfWork::new(tx, committee, at, day, draw), book.id)??;
        let (at, day) = on(3);
        month_end::record_supervision_verdict(
            &mut UnitOfWork::new(tx, supervision, at, day, draw),
            end.id,
            SupervisionVerdict::Agreed,
            "",
        )??;

        let lines = movement::list_after_number(tx, book.id, MovementFilter::Month(month), 0, 100)?;
        let subsidy = lines.into_iter().find(|one| one.item == CashCategory::Subsidy).ok_or(Error::NotFound)?;
        let ((at, day), text) = (on(16), "运转经费是哪里给的，能拿来修路吗？");
        let asked = QuestionInput {
            channel: QuestionChannel::Web,
            received: day,
            text: text.to_owned(),
            audio: None,
            phone: String::new(),
        };
        let (path, code) = (place::ancestor_ids(tx, village.id)?, question::generate_unused_slip_code(tx, draw)?);
        let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, at, day, draw);
        let one = create_cash_movement_question(
            (&subsidy, village.id),
            &asked,
            &rules.rules_in_force_at(&path, day),
            (code, uow.new_id()),
            day,
            at,
        )?;
        uow.insert(&one, AuditVerb::Create)?;
        let (at, day) = on(18);
        let answered =
            one.publish_answer(text, "是县财政按季度拨的，只能用在村里的日常办公和保洁上，不能修路。", day)?;
        UnitOfWork::new(tx, committee, at, day, draw).update(&answered, AuditVerb::Answer)?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    });
    written.map_err(broken)
}
