//! This module holds the levy writes, from creating the draft to confirming receipts. Forms, scanned sheets and the
//! demo share them. The caller must check authorisation first.

use super::{LevyWithMatterAndPlace, load_levy_with_matter_and_place};
use crate::{Error, Locale, OrRefuse, Result};
use civic::build::project::ChangeOrderForm;
use civic::cash::CashRefusal;
use civic::cash::cashbook::Cashbook;
use civic::cash::levy::{
    self as law, AdoptionVote, DueTotals, HouseholdLevyDue, HouseholdMember, HouseholdSignature, LEVY_HOUSEHOLDS_MAX,
    Levy, LevyPlanForm, LevyRefusal, LevyState, MoneyAndDays, Receipt, ReceiptForm, ReceiptPayment, VillageHeadcount,
};
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::decide::attendance::AttendanceState;
use civic::decide::competence::{DecidingBodyAnswerRound, DecidingBodyAnswers};
use civic::decide::meeting::MeetingKind;
use civic::decide::objection::ObjectionTarget;
use civic::ground::Grounded;

use civic::id::{HouseholdId, LevyId, MatterId, PlaceId, ProjectId, ReceiptId, ResidentId, ResolutionId};
use civic::people::membership::{Membership, MembershipKind};
use civic::people::place::find_village;
use civic::record::AuditVerb;
use civic::rules::{DecisionBody, Rules};
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use store::cash::levy::{self, due, receipt};
use store::cash::{cashbook, purse, till};
use store::decide::{attendance, competence, objection, roll};
use store::lifecycle::matter;
use store::people::{membership, place};
use store::{Tx, UnitOfWork};

/// Maximum number of village representatives' seats to query. No village has this many, even over all terms of office.
const REPRESENTATIVE_SEATS_MAX: u32 = 5_000;

fn list_active_representatives(tx: &mut Tx<'_>, village: PlaceId, day: Day) -> Result<Vec<Membership>> {
    let all = membership::list_by_kind(tx, village, MembershipKind::Representative, REPRESENTATIVE_SEATS_MAX)?;
    Ok(all.into_iter().map(|one| one.membership).filter(|one| one.is_valid_on(day)).collect())
}

pub fn count_to_i64(n: usize) -> i64 {
    i64::try_from(n).unwrap_or(i64::MAX)
}

pub fn load_village_headcount(tx: &mut Tx<'_>, at: PlaceId, village: PlaceId, today: Day) -> Result<VillageHeadcount> {
    let adults = roll::list_members(tx, at, MembershipKind::Villager, today)?
        .iter()
        .filter(|one| one.adult_from <= today)
        .count();
    Ok(VillageHeadcount {
        adults: count_to_i64(adults),
        representatives: count_to_i64(list_active_representatives(tx, village, today)?.len()),
    })
}

/// Updates what each household owes under a draft levy to match today's household register, and returns these dues.
pub fn sync_dues_with_household_register(uow: &mut UnitOfWork<'_, '_>, one: &Levy) -> Result<Vec<HouseholdLevyDue>> {
    let (mut homes, mut seen) = (BTreeMap::<HouseholdId, Vec<ResidentId>>::new(), BTreeSet::new());
    for person in roll::list_members(uow.tx, one.place, MembershipKind::Villager, uow.today)? {
        if let Some(household) = person.household.filter(|_| seen.insert(person.resident)) {
            homes.entry(household).or_default().push(person.resident);
        }
    }
    if homes.len() > LEVY_HOUSEHOLDS_MAX {
        return Err(Error::refused(&LevyRefusal::TooMany));
    }
    let mut dues = Vec::new();
    for before in due::list_by_levy(uow.tx, one.id)? {
        let now = before.with_current_members(&homes.remove(&before.household).unwrap_or_default());
        dues.push(if now == before { now } else { uow.update(&now, AuditVerb::Change)? });
    }
    for (household, people) in homes {
        let new = HouseholdLevyDue::new(uow.new_id(), one, household).with_current_members(&people);
        uow.insert(&new, AuditVerb::Create)?;
        dues.push(new);
    }
    Ok(dues)
}

/// Returns the levy with the totals of `dues`. Refuses if anybody would exceed today's caps.
pub fn compute_totals_and_check_caps(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    loaded: &LevyWithMatterAndPlace,
    dues: &[HouseholdLevyDue],
) -> Result<Levy> {
    let elsewhere = due::list_shares_owed_in_other_levies(uow.tx, &loaded.levy)?;
    loaded
        .levy
        .recompute_totals_and_check_caps(
            dues,
            &elsewhere,
            &rules.rules_in_force_at(&loaded.place_and_ancestor_ids(), uow.today),
        )
        .refuse()
}

/// Saves the levy's totals after a change of dues, if they differ.
pub fn refresh_totals(uow: &mut UnitOfWork<'_, '_>, one: &Levy) -> Result<()> {
    let sums = DueTotals::from_dues(&due::list_by_levy(uow.tx, one.id)?, one.plan.rate);
    if sums != one.sums {
        let changed = one.with_due_totals(sums, uow.today);
        uow.update(&changed, AuditVerb::Change)?;
    }
    Ok(())
}

/// Saves a state change and, if the levy is public, moves its matter to the top of lists and feeds.
pub fn save_levy_state_change(
    uow: &mut UnitOfWork<'_, '_>,
    loaded: &LevyWithMatterAndPlace,
    one: &Levy,
    verb: AuditVerb,
) -> Result<()> {
    uow.update(one, verb)?;
    if one.is_public() {
        uow.touch_matter_last_activity(loaded.matter.id)?;
    }
    Ok(())
}

/// Loads a levy, and refuses if its ground has fallen.
fn load_with_valid_resolution(tx: &mut Tx<'_>, id: LevyId) -> Result<LevyWithMatterAndPlace> {
    let loaded = load_levy_with_matter_and_place(tx, id)?;
    loaded.levy.in_force().refuse()?;
    Ok(loaded)
}

/// Creates a draft levy for the households of `at`, which is the matter's hamlet or its village.
pub fn create_draft(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    (id, at): (MatterId, PlaceId),
    form: &LevyPlanForm<'_>,
) -> Result<LevyId> {
    let case = competence::load_context(uow.tx, id)?;
    let within = find_village(&case.ancestors).map(|place| place.id).filter(|_| case.can_raise_levy());
    let within =
        within.filter(|village| at == *village || at == case.matter.place).ok_or(LevyRefusal::NotHere).refuse()?;
    let in_force = rules.rules_in_force_at(&place::ancestor_ids(uow.tx, at)?, uow.today);
    let plan = law::parse_levy_plan(form, load_village_headcount(uow.tx, at, within, uow.today)?, &in_force)?;
    let others = levy::list_by_matter(uow.tx, case.matter.id)?;
    let one = Levy::new_draft(&case.matter, (at, &others), plan, &in_force, (uow.new_id(), uow.now)).refuse()?;
    uow.insert(&one, AuditVerb::Create)?;
    let (dues, loaded) =
        (sync_dues_with_household_register(uow, &one)?, load_levy_with_matter_and_place(uow.tx, one.id)?);
    let summed = compute_totals_and_check_caps(uow, rules, &loaded, &dues)?;
    uow.update(&summed, AuditVerb::Change)?;
    Ok(one.id)
}

/// Sets which household members count as labourers and which are exempt. `marks` returns the new values for each
/// member.
pub fn set_labourers_and_exemptions(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    id: LevyId,
    marks: impl Fn(HouseholdId, HouseholdMember) -> HouseholdMember,
) -> Result<()> {
    let loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    let in_force = rules.rules_in_force_at(&loaded.place_and_ancestor_ids(), uow.today);
    // An exemption only lowers what a household owes, so it is accepted even after the county's levy rules have
    // expired.
    let terms = in_force.levy_terms().map(|ruled| ruled.value).unwrap_or_default();
    let (rate, mut raised) = (loaded.levy.plan.rate, Vec::new());
    for before in due::list_by_levy(uow.tx, id)? {
        let mut heads: Vec<HouseholdMember> = before.heads.iter().map(|head| marks(before.household, *head)).collect();
        if heads == before.heads {
            continue;
        }
        let people = due::list_members(uow.tx, before.id)?;
        for head in &mut heads {
            head.labourer &= people.iter().any(|person| person.id == head.resident && person.is_adult_on(uow.today));
        }
        let paid = law::sum_receipts(&receipt::list_by_household_due(uow.tx, before.id)?);
        let next = before.set_labourer_and_exemption_flags(&loaded.levy, &heads, paid, &terms).refuse()?;
        uow.update(&next, AuditVerb::Change)?;
        // Check each member for an increase, because moving an exemption within a household leaves the household's
        // total unchanged.
        let more = |(now, was): (&HouseholdMember, &HouseholdMember)| {
            now.amount_owed(rate).saturating_minus(was.amount_owed(rate)) != MoneyAndDays::default()
        };
        if next.heads.iter().zip(&before.heads).any(more) {
            raised.push(next);
        }
    }
    if !raised.is_empty() {
        compute_totals_and_check_caps(uow, rules, &loaded, &raised)?;
    }
    refresh_totals(uow, &loaded.levy)
}

/// Posts the levy's plan publicly today. Also records the levy in the matter's competence questionnaire, which selects
/// the deciding body, so that a meeting of the wrong body is refused early.
pub fn publish_levy_plan(uow: &mut UnitOfWork<'_, '_>, (rules, w): (&Rules, &Locale), id: LevyId) -> Result<()> {
    let loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    loaded.levy.check_state(&[LevyState::Draft]).refuse()?;
    let (dues, in_force) = (
        sync_dues_with_household_register(uow, &loaded.levy)?,
        rules.rules_in_force_at(&loaded.place_and_ancestor_ids(), uow.today),
    );
    let posted = compute_totals_and_check_caps(uow, rules, &loaded, &dues)?.publish_plan(&in_force).refuse()?;
    let case = competence::load_context(uow.tx, loaded.matter.id)?;
    let answers = add_levy_to_competence_answers(case.current_answers(), &loaded);
    if case.can_change_answers() && answers != case.current_answers() {
        let round =
            case.record_answers(&in_force, answers, Some(w.t("levy-competence-reason")), uow.new_id()).refuse()?;
        uow.insert(&round, AuditVerb::Create)?;
    }
    save_levy_state_change(uow, &loaded, &posted, AuditVerb::Post)
}

fn add_levy_to_competence_answers(
    answers: DecidingBodyAnswers,
    loaded: &LevyWithMatterAndPlace,
) -> DecidingBodyAnswers {
    DecidingBodyAnswers {
        levy: true,
        whole_village: answers.whole_village || loaded.levy.place == loaded.village_id(),
        ..answers
    }
}

/// Replaces or removes a household's signature.
pub fn save_signature(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Levy,
    household: HouseholdId,
    signature: Option<HouseholdSignature>,
) -> Result<civic::cash::levy::HouseholdLevyDue> {
    let before = due::get_by_household(uow.tx, one.id, household)?;
    check_signature_is_not_frozen(uow.tx, one, &before)?;
    Ok(uow.update(&before.set_signature(one, signature, uow.today).refuse()?, AuditVerb::Change)?)
}

/// The households whose representatives came; `None` for a meeting of another body.
fn list_represented_households(
    tx: &mut Tx<'_>,
    meeting: &civic::decide::meeting::Meeting,
    village: civic::id::PlaceId,
    day: civic::time::Day,
) -> Result<Option<BTreeSet<HouseholdId>>> {
    let (Some(DecisionBody::VillagersReps), Some(roll)) = (meeting.sort.deciding_body(), meeting.roll) else {
        return Ok(None);
    };
    let came = attendance::list_by_voter_list(tx, roll)?;
    let came: BTreeSet<_> =
        came.iter().filter(|one| one.state != AttendanceState::Mistaken).map(|one| one.unit).collect();
    let there =
        list_active_representatives(tx, village, day)?.into_iter().filter(|seat| came.contains(&seat.resident.uuid()));
    Ok(Some(there.flat_map(|seat| seat.represents).collect()))
}

/// The levy as this resolution would adopt it.
pub fn check_adoption(
    tx: &mut Tx<'_>,
    rules: &Rules,
    loaded: &LevyWithMatterAndPlace,
    resolution: &civic::decide::resolution::Resolution,
) -> Result<Levy> {
    let (id, path, day) = (loaded.levy.id, loaded.place_and_ancestor_ids(), resolution.resolved_on);
    let meeting = tx.get(resolution.meeting)?;
    let represented = list_represented_households(tx, &meeting, loaded.village_id(), day)?;
    let objections = objection::list_by_target(tx, ObjectionTarget::Levy(id))?;
    let vote = AdoptionVote { resolution, path: &path, represented: represented.as_ref(), objections: &objections };

    loaded.levy.adopt_by_resolution(&vote, &due::list_by_levy(tx, id)?, &rules.rules_in_force_at(&path, day)).refuse()
}

/// Links the resolution that adopts the plan, if its body may decide a levy and enough households signed.
pub fn adopt_levy_plan(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    id: LevyId,
    resolution: ResolutionId,
) -> Result<()> {
    let loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    let own = store::effect::list_valid_resolutions(uow.tx, loaded.matter.id)?;
    let others = levy::list_by_matter(uow.tx, loaded.matter.id)?;
    let unused = |id| !others.iter().any(|other| other.adopted.is_some_and(|(used, _)| used == id));
    let resolution =
        own.iter().find(|one| one.id == resolution && unused(one.id)).ok_or(LevyRefusal::Resolution).refuse()?;
    let (meeting, path, day) = (uow.get(resolution.meeting)?, loaded.place_and_ancestor_ids(), resolution.resolved_on);
    let MeetingKind::Formal { body, .. } = meeting.sort else { return Err(Error::refused(&LevyRefusal::Resolution)) };
    let in_force = rules.rules_in_force_at(&path, day);
    let adopted = check_adoption(uow.tx, rules, &loaded, resolution)?;
    // The questionnaire that selected the matter's deciding body may predate the levy, so check again that this body
    // may decide a levy.
    let mut case = competence::load_context(uow.tx, loaded.matter.id)?;
    let answers = add_levy_to_competence_answers(case.current_answers(), &loaded);
    case.rounds.push(DecidingBodyAnswerRound {
        id: uow.new_id(),
        matter: case.matter.id,
        round: 0,
        answers,
        reason: None,
        answered_on: day,
    });
    case.check_body_may_decide(&in_force, body, meeting.place).map_err(|refusal| Error::refused(&*refusal))?;
    save_levy_state_change(uow, &loaded, &adopted, AuditVerb::Resolve)
}

/// Records the township's review, which passes the levy on to the county.
pub fn review_levy(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, id: LevyId) -> Result<()> {
    let loaded = load_with_valid_resolution(uow.tx, id)?;
    let reviewed = loaded
        .levy
        .record_township_review(&rules.rules_in_force_at(&loaded.place_and_ancestor_ids(), uow.today))
        .refuse()?;
    if let Some((resolution, day)) = loaded.levy.adopted {
        let (resolution, path) = (uow.get(resolution)?, loaded.place_and_ancestor_ids());
        let meeting = uow.get(resolution.meeting)?;
        let represented = list_represented_households(uow.tx, &meeting, loaded.village_id(), day)?;
        let vote =
            AdoptionVote { resolution: &resolution, path: &path, represented: represented.as_ref(), objections: &[] };
        let dues = due::list_by_levy(uow.tx, id)?;
        loaded.levy.check_withheld_signatures(&vote, &dues, &rules.rules_in_force_at(&path, day)).refuse()?;
    }
    save_levy_state_change(uow, &loaded, &reviewed, AuditVerb::Confirm)
}

/// Records the county's approval, if the levy is still within the caps.
pub fn approve_levy(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, id: LevyId, document: &str) -> Result<()> {
    let (loaded, dues) = (load_with_valid_resolution(uow.tx, id)?, due::list_by_levy(uow.tx, id)?);
    let approved = compute_totals_and_check_caps(uow, rules, &loaded, &dues)?.approve(document, uow.today).refuse()?;
    save_levy_state_change(uow, &loaded, &approved, AuditVerb::Confirm)
}

/// Returns the cash book and project of a levy whose collection has started.
pub fn get_book_and_project(tx: &mut Tx<'_>, one: &Levy) -> Result<(Cashbook, ProjectId)> {
    let project = tx.get(one.project.ok_or(LevyRefusal::State { state: one.state }).refuse()?)?;
    Ok((cashbook::find_serving(tx, &project)?.ok_or(CashRefusal::NoBook).refuse()?, project.id))
}

/// Starts collection. Adds the project to the village's cash book, and creates a change order that adds the levy to its
/// funding sources.
pub fn start_collection(
    uow: &mut UnitOfWork<'_, '_>,
    (rules, w): (&Rules, &Locale),
    id: LevyId,
    project: ProjectId,
) -> Result<()> {
    let (loaded, dues) = (load_with_valid_resolution(uow.tx, id)?, due::list_by_levy(uow.tx, id)?);
    let project = uow.tx.find(project)?.ok_or(LevyRefusal::Project).refuse()?;
    if matter::get_following_merge(uow.tx, project.matter)?.id != loaded.matter.id {
        return Err(Error::refused(&LevyRefusal::Project));
    }
    let started = compute_totals_and_check_caps(uow, rules, &loaded, &dues)?
        .start_collection(&project.in_force().refuse()?, uow.today)
        .refuse()?;
    save_levy_state_change(uow, &loaded, &started, AuditVerb::Open)?;
    let book = match cashbook::find_serving(uow.tx, &project)? {
        Some(book) => book,
        None => {
            let book = store::cash::follow::find_default_book(uow.tx, &project)?.ok_or(CashRefusal::NoBook).refuse()?;
            cashbook::add_project_to_book(uow, book.id, &project)?.refuse()?;
            book
        }
    };
    purse::get_or_create_fund(uow, book.id, FundPurpose::Levy(project.id))?;
    let budget = Levy::replace_levy_sources_in_budget(&levy::list_by_project(uow.tx, project.id)?, &project.budget);
    if budget != project.budget {
        let (reason, by) = (w.t("levy-order-reason"), w.t("levy-order-by"));
        let form = ChangeOrderForm { reason: &reason, approved_by: &by, approved_on: Some(uow.today), until: None };
        let (changed, order) = project.change_budget(&form, budget, (uow.new_id(), uow.now, uow.today))?;
        uow.insert(&order, AuditVerb::Create)?;
        store::build::project::update_with_new_budget_edition(uow, &changed)?;
    }
    Ok(())
}

/// Enters a household's receipt. A duplicate number or photo is refused with the details of the earlier receipt.
pub fn record_household_receipt(
    uow: &mut UnitOfWork<'_, '_>,
    id: LevyId,
    household: HouseholdId,
    form: &ReceiptForm<'_>,
) -> Result<ReceiptId> {
    let (loaded, own) = (load_with_valid_resolution(uow.tx, id)?, due::get_by_household(uow.tx, id, household)?);
    let (before, by) = (receipt::list_by_household_due(uow.tx, own.id)?, uow.actor.account.ok_or(Error::NotFound)?);
    // A duplicate receipt also exceeds the amount owed. Check the number first, as that is the more useful error.
    if let Some(number) = law::normalise_receipt_number(form.number).ok().filter(|_| form.till.is_some())
        && let Some(day) = receipt::find_day_by_receipt_number(uow.tx, loaded.village_id(), &number)?
    {
        return Err(Error::refused(&LevyRefusal::NumberTwice { number, day }));
    }
    let one =
        Receipt::from_form((&loaded.levy.in_force().refuse()?, &own, &before), form, (uow.new_id(), by, uow.today))?;
    if let (ReceiptPayment::Money { till, .. }, Some(photo)) = (&one.paid, one.photo) {
        let (book, _) = get_book_and_project(uow.tx, &loaded.levy)?;
        if !till::list_by_book(uow.tx, book.id)?.iter().any(|own| own.id == *till && own.is_open()) {
            return Err(Error::refused(&CashRefusal::Foreign));
        }
        if let Some((number, day)) = receipt::find_by_photo(uow.tx, photo)? {
            return Err(Error::refused(&LevyRefusal::PhotoTwice { number, day }));
        }
    }
    uow.insert(&one, AuditVerb::Create)?;
    Ok(one.id)
}

/// Confirms a receipt and books its money into the levy's fund (purse). The cash book entry names no payer.
pub fn confirm_receipt(uow: &mut UnitOfWork<'_, '_>, id: ReceiptId) -> Result<()> {
    let one = uow.get(id)?.confirm(uow.actor.account.ok_or(Error::NotFound)?).refuse()?;
    uow.update(&one, AuditVerb::Confirm)?;
    if let ReceiptPayment::Money { amount, number, till } = one.paid {
        let levy = uow.get(one.levy)?;
        let (book, project) = get_book_and_project(uow.tx, &levy)?;
        let cell =
            AccountFundPair { till, purse: purse::get_or_create_fund(uow, book.id, FundPurpose::Levy(project))?.id };
        let line = MovementDraft::new_incoming(
            cell,
            amount,
            CashCategory::Levy,
            MovementCause::with_id(MovementCauseKind::LevyReceipt, id),
        );
        let voucher = Voucher::from_single_movement(
            book.id,
            book.clamp_to_open_period(one.on),
            MovementDraft { reference: Some(number), ..line },
        );
        store::cash::book_voucher(uow, &voucher)?.refuse()?;
    }
    Ok(())
}

/// The last day on which a meeting passed the plan. The committee links the resolution to the plan only later, so until
/// then any motion on the matter counts that passed after the posting period.
pub fn find_passed_vote_day(tx: &mut store::Tx<'_>, levy: &Levy) -> Result<Option<civic::time::Day>> {
    let mut last = levy.adopted.map(|(_, day)| day);
    let Some((_, posted_until)) = levy.posted.filter(|_| levy.state == LevyState::Posted) else { return Ok(last) };
    for motion in store::decide::motion::list_by_matter_without_recusals(tx, levy.matter)? {
        if let Some(count) = motion.count.filter(|_| motion.needs_resolution()) {
            last = last.max(Some(tx.get(count)?.counted_on));
        }
    }
    Ok(last.filter(|day| *day > posted_until))
}

/// Refuses to change a signature on which a meeting has relied. A first signature may still be entered.
pub fn check_signature_is_not_frozen(
    tx: &mut store::Tx<'_>,
    levy: &Levy,
    due: &civic::cash::levy::HouseholdLevyDue,
) -> Result<()> {
    let Some(signature) = &due.signature else { return Ok(()) };
    if Some(signature.on) <= find_passed_vote_day(tx, levy)? {
        return Err(civic::cash::levy::LevyRefusal::SignatureFrozen).refuse();
    }
    Ok(())
}
