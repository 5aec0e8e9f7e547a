//! The collective of the playable resident's hamlet: its members, their shares, and last year's plan on show.

use super::danger::{load_main_village, publish_need, raise_anonymous_need};
use super::referral::find_staff_actor;
use super::rng::SeededRng;
use super::timeline::Timeline;
use accounting::sharing::holding::Certificate;
use accounting::sharing::plan::{PlanTerms, YearResult};
use accounting::sharing::register_import::RegisterChanges;
use anyhow::anyhow;
use app::cash::sharing;
use app::{Error, OrRefuse, Result};
use civic::cash::cashbook::Cashbook;
use civic::id::{CountyId, MatterId};
use civic::intake::need::{AdoptionDecision, AnswerForm, NewNeedInput, TriageDecision};
use civic::intake::referral::HandlingParty;
use civic::lifecycle::matter::{Category, Matter};
use civic::money::Fen;
use civic::people::membership::{Membership, MembershipBasis, MembershipKind};
use civic::people::place::Place;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use civic::stage::MatterKind;
use std::collections::BTreeSet;
use store::cash::{cashbook, holding};
use store::files::FileStore;
use store::people::{place, resident};
use store::{Db, UnauditedWriteReason, UnitOfWork};

/// Each household has one share for each person. The first holder lives in the city and is not on the roll.
fn create_members_and_shares(uow: &mut UnitOfWork<'_, '_>, book: &Cashbook) -> Result<()> {
    let today = uow.today;
    let hamlet = place::list_children(uow.tx, book.village, today, "", 1)?.pop().ok_or(Error::NotFound)?;
    let homes: BTreeSet<_> = store::decide::roll::list_candidates(uow.tx, hamlet.id, MembershipKind::Villager)?
        .iter()
        .filter_map(|one| one.household)
        .collect();
    let certificate = |n: usize, holder: &str, members: i64| Certificate {
        number: format!("{n:03}"),
        holder: holder.to_owned(),
        members: Some(members),
        shares: 100 * members,
        is_collective: false,
    };
    let mut begun = vec![(certificate(1, "江远城", 3), None)];
    for home in homes {
        let mut people = resident::list_by_household(uow.tx, home)?;
        people.retain(|one| one.membership.kind == MembershipKind::Villager && one.membership.until.is_none());
        let members = people.iter().map(|_| 1).sum();
        people.retain(|one| one.resident.adult_from <= today);
        begun.extend(
            people.first().map(|head| (certificate(begun.len() + 1, &head.resident.name, members), Some(home))),
        );
        for one in people {
            let member = Membership {
                id: uow.new_id(),
                kind: MembershipKind::Collective,
                basis: MembershipBasis::Decision,
                version: 1,
                ..one.membership
            };
            uow.insert(&member, AuditVerb::Create)?;
        }
    }
    Ok(holding::save_changes(
        uow,
        book.id,
        RegisterChanges { begun, ..RegisterChanges::default() },
        (today, "股权确认登记表"),
    )?)
}

fn create_matter(uow: &mut UnitOfWork<'_, '_>, village: &Place, rules: &Rules) -> Result<MatterId> {
    let intake = NewNeedInput {
        category: Some(Category::Other),
        ..NewNeedInput::new(village.id, "鱼塘和门面去年收了租，分不分？")
    };
    let need = raise_anonymous_need(uow, &intake, rules)?;
    publish_need(uow, village, &need, TriageDecision::SelfGovernance, "去年的集体收益怎么分")?;
    let reply = AnswerForm {
        reply: "理事会拟方案，公示以后开成员大会。",
        adoption: Some(AdoptionDecision::Adopted),
        reason: "",
    };
    store::intake::referral::answer_need_as_handler(uow, HandlingParty::COMMITTEE, need.id, &reply)?
        .map_err(|faults| Error::from_refusals(&faults))?;
    let matter = uow.get(need.matter)?;
    Ok(uow.update(&Matter { kind: MatterKind::Allocation, ..matter }, AuditVerb::Sort)?.id)
}

/// Returns the number of new matters.
pub(super) fn generate_distribution(
    db: &Db,
    folder: &FileStore,
    county: CountyId,
    seed: u64,
    when: &Timeline,
) -> anyhow::Result<usize> {
    let (folder, now, today) = (folder.clone(), when.now, when.today);
    let written = db.write_blocking(county, move |tx| {
        let draw = &mut SeededRng::new(seed ^ 0x0459);
        let uow = &mut UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, today, draw);
        let (village, rules) = (load_main_village(uow)?, super::base_data::rules(uow.tx)?);
        let book = cashbook::find_serving(uow.tx, village.id)?.ok_or(Error::NotFound)?;
        let (matter, board) =
            (create_matter(uow, &village, &rules)?, find_staff_actor(uow.tx, &village, StaffRole::Committee)?);
        uow.actor = board;
        create_members_and_shares(uow, &book)?;
        let one = sharing::begin(uow, &book, matter, (today.year() - 1).into())?;
        super::bill::act_as_role(uow, book.id, StaffRole::Township)?;
        let year = YearResult {
            result: Fen::new(3_100_000),
            carried: Fen::default(),
            paper: super::bill::insert_scan(uow, &folder, None)?,
        };
        let one = uow.update(&one.record_result(year, today).refuse()?, AuditVerb::Change)?;
        uow.actor = board;
        let terms = PlanTerms {
            reserve_rate: 3000,
            amount: Fen::new(2_000_000),
            is_per_share: false,
            key_day: today,
            charter: None,
        };
        let in_force = rules.rules_in_force_at(&place::ancestor_ids(uow.tx, village.id)?, today);
        let one = sharing::draft_plan(uow.tx, &in_force, one, terms)?;
        let one = uow.update(&one, AuditVerb::Change)?;
        super::bill::act_as_role(uow, book.id, StaffRole::Supervision)?;
        let one = uow.update(&one.record_check(None, today).refuse()?, AuditVerb::Change)?;
        uow.actor = board;
        uow.update(&one.show(10, today).refuse()?, AuditVerb::Change)?;
        Ok::<_, Error>(uow.tx.commit_unaudited(UnauditedWriteReason::Nothing, 1))
    });
    written.map_err(|error| anyhow!("the distribution of the demo county: {error:?}"))
}
