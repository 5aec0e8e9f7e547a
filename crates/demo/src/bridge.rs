//! Demo data for bridge financing: the village in the "flooded lane" scenario advances part of the expected award from
//! its own money.

use super::referral::find_staff_actor;
use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::cash::movement::Voucher;
use civic::cash::purse::FundPurpose;
use civic::ground::Grounded;
use civic::id::CountyId;
use civic::lifecycle::code::PublicNumber;
use civic::money::Fen;
use civic::people::standing::StaffRole;
use store::build::project;
use store::cash::{book_voucher, bridge, cashbook, purse};
use store::lifecycle::matter;
use store::{Db, UnauditedWriteReason, UnitOfWork};

/// The government award (subsidy) that the budget of the "flooded lane" project expects.
const EXPECTED_AWARD_AMOUNT: Fen = Fen::new(7_500_000);

/// Books an advance (bridge) of 20,000 yuan under the lane's resolution.
pub(super) fn generate_bridge_financing(
    db: &Db,
    county: CountyId,
    lane: &PublicNumber,
    seed: u64,
    when: &Timeline,
) -> Result<()> {
    let (lane, when) = (lane.clone(), when.clone());
    let written = db.write_blocking(county, move |tx| {
        let matter = matter::get_by_number(tx, &lane)?;
        let built =
            project::list_by_matter(tx, matter.id)?.into_iter().find(|one| one.is_public()).ok_or(Error::NotFound)?;
        let kept = cashbook::find_serving(tx, &built)?.ok_or(Error::NotFound)?;
        let (village, decided) = (tx.get(kept.village)?, tx.get(built.resolution.ok_or(Error::NotFound)?)?);
        let committee = find_staff_actor(tx, &village, StaffRole::Committee)?;
        let draw = &mut SeededRng::new(seed ^ 0x0380);
        let uow = &mut UnitOfWork::new(tx, committee, when.now, when.today, draw);
        purse::get_or_create_fund(uow, kept.id, FundPurpose::Award(built.id))?;
        let purses = bridge::load_bridge_financing_funds(uow.tx, kept.id, built.id)?.ok_or(Error::NotFound)?;
        let lines = purses.draft_bridge_loan(
            &built.in_force().refuse()?,
            ("20000", Some(&decided)),
            EXPECTED_AWARD_AMOUNT,
            when.today,
        )?;
        book_voucher(uow, &Voucher { cashbook: kept.id, day: when.today, lines, hold: None })?.refuse()?;
        Ok::<_, Error>(uow.tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    });
    written.map_err(|error| anyhow!("the bridge of the demo county: {error:?}"))
}
