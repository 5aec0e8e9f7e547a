//! The demo county's base data, which predates its first matter: places, appointments, household registers (rolls),
//! accounts, organisations and active rules.

use super::corpus;
use super::corpus::body::{
    ASSOCIATION_BRANCHES, Association, LEADING_GROUP_NAME, TOWNSHIP_ASSOCIATIONS, VILLAGE_POSITIONS, VillageBody,
};
use super::corpus::name::{ELDERLY_GIVEN_NAMES, MIDDLE_AGED_GIVEN_NAMES, SURNAMES};
use super::corpus::place::{COUNTY_CODE_AND_NAME, TOWNSHIPS};
use super::people::ResidentRegisterCsvBuilder;
use super::size::{self, DemoCountySize, VillagePlan};
use super::timeline::{COUNTY_CREATED_DAYS_AGO, Timeline};
use super::world::{CountyModel, Hamlet, HouseholdWithMembers, StaffMember, Township, Village};
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::id::{AccountId, CountyId, HouseholdId, OrganisationId, PlaceId};
use civic::people::account::{self, Account};
use civic::people::card::{self, Card, SignInCardCode};
use civic::people::consent::{self, ConsentInput, ConsentKind, ConsentMethod};
use civic::people::errand::DelegatedTask;
use civic::people::membership::{self, Membership, MembershipBasis, MembershipKind};
use civic::people::notification::{ActionOnBehalfKind, Notification};
use civic::people::organisation::{self, Organisation, OrganisationForm, OrganisationKind, OrganisationState};
use civic::people::place::{Place, PlaceAbbreviation, PlaceKind, PlaceLevel};
use civic::people::roll_import::{self, CurrentResidentRegister, ImportScope, RegisteredResident};
use civic::people::sign_in::CodeHashingKey;
use civic::people::standing::{Appointment, StaffRole};
use civic::people::{county, representative};
use civic::record::{Actor, AuditVerb};
use civic::rules::{ActivationRecord, Pack, PackActivation, Rules};
use civic::time::{Day, Timestamp};
use importers::places::parse_places;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::sync::LazyLock;

/// The login of the resident whom a demo visitor can play.
pub(super) const RESIDENT_LOGIN: &str = "demo-resident";
/// The login of the elderly resident whom a demo visitor can play.
pub(super) const ELDER_LOGIN: &str = "demo-elder";
/// The abbreviation of the showcase village.
pub(super) const SHOWCASE_VILLAGE_ABBREVIATION: &str = "ZX";
/// Residents' invented phone numbers start here, above those of the playable residents.
const FAKE_PHONE_NUMBER_OFFSET: i64 = 100_000;

/// A village whose places exist but which has no residents yet.
pub(super) struct VillageWithoutResidents {
    /// Index of the village's town or township.
    pub(super) township: usize,
    told: &'static corpus::place::Village,
    place: Place,
    hamlets: Vec<Place>,
    /// The planned number of households in each hamlet.
    homes: Vec<usize>,
}

impl VillageWithoutResidents {
    /// The planned number of households.
    pub(super) fn planned_household_count(&self) -> usize {
        self.homes.iter().sum()
    }
}

/// Creates the county with its places, rules and officers, and returns its villages without residents.
pub(super) fn create_county(
    book: &mut WriteQueue,
    when: Timeline,
    size: DemoCountySize,
) -> Result<(CountyModel, Vec<VillageWithoutResidents>)> {
    let day = when.days_ago(COUNTY_CREATED_DAYS_AGO);
    let at = when.timestamp_capped_at_now(day, 9, 0);
    let county = queue_county_row(book, day, at)?;
    // When past years are generated, the places predate the county's row, so that no village owes financial or other
    // disclosures for those years.
    let day = when.county_creation_day();
    let at = when.timestamp_capped_at_now(day, 9, 0);

    let plans = size::plan_villages(size, &mut book.draw)?;
    let places = create_places(book, &plans, day, at)?;
    let place = |code: &str| places.get(code).cloned().with_context(|| format!("no place has the code {code}"));
    let root = place(COUNTY_CODE_AND_NAME.0)?;
    let officer = create_staff_member(book, "demo-county", StaffRole::County, &root, None, None, day, at)?;
    create_staff_member(book, "demo-auditor", StaffRole::Auditor, &root, None, Some(&officer), day, at)?;
    let rules = activate_demo_rules(book, &root, day, at, &officer)?;
    let rules = super::calendar::add_provisional_calendars(book, rules, &when, root.id, officer.to_audit_actor())?;

    let mut townships = Vec::new();
    for (number, township) in TOWNSHIPS.iter().enumerate() {
        let own = place(township.code)?;
        let login = if number == 0 { "demo-township".to_owned() } else { format!("town-{}", number.saturating_add(1)) };
        let officer = create_staff_member(book, &login, StaffRole::Township, &own, None, Some(&officer), day, at)?;
        townships.push(Township { place: own, officer, villages: Vec::new() });
    }
    let mut sites = Vec::new();
    for VillagePlan { township, village, hamlets } in plans {
        let town = TOWNSHIPS.get(township).context("the township of a village")?;
        let hamlet = |(index, _)| place(&village.hamlet_code(town, index));
        sites.push(VillageWithoutResidents {
            township,
            told: village,
            place: place(&village.division_code(town))?,
            homes: hamlets.iter().map(|(_, homes)| *homes).collect(),
            hamlets: hamlets.iter().enumerate().map(hamlet).collect::<Result<_>>()?,
        });
    }
    let world = CountyModel {
        when,
        county,
        root,
        rules,
        officer,
        townships,
        organisations: Vec::new(),
        voices: Vec::new(),
        pictures: Vec::new(),
        programme_works: Vec::new(),
    };
    Ok((world, sites))
}

/// Appoints a village's staff and imports its household register (roll).
pub(super) fn populate_village(
    book: &mut WriteQueue,
    world: &CountyModel,
    site: VillageWithoutResidents,
) -> Result<Village> {
    let when = &world.when;
    let day = when.county_creation_day();
    let town = world.townships.get(site.township).context("the township of a village")?;
    let letters = site.told.abbreviation;
    let shown = letters == SHOWCASE_VILLAGE_ABBREVIATION;
    let path = vec![site.place.id, town.place.id, world.root.id];
    let posts = VillageStaff::appoint(
        book,
        letters,
        shown,
        &site.place,
        &town.officer,
        day,
        when.timestamp_capped_at_now(day, 9, 0),
    )?;
    let homes = import_resident_register(book, when, &site, shown, &posts.committee)?;
    let hamlets: Vec<Hamlet> =
        site.hamlets.into_iter().zip(homes).map(|(place, homes)| Hamlet { place, homes }).collect();
    let day_after = when.days_ago(COUNTY_CREATED_DAYS_AGO.saturating_sub(1));
    let representatives =
        appoint_villager_representatives(book, when, &site.place, &hamlets, &posts.committee, day_after)?;
    let mut village = Village {
        place: site.place,
        path,
        abbreviation: PlaceAbbreviation::parse(letters).context("letters of a village")?,
        ground: site.told.ground,
        main: site.township == 0,
        hamlets,
        committee: posts.committee,
        facilitator: posts.facilitator,
        supervision: posts.supervision,
        representatives,
        collective: Vec::new(),
        owners: Vec::new(),
        elder: None,
        standing: None,
        phones: Vec::new(),
    };
    if !village.has_few_households() {
        create_phone_accounts(book, when, &mut village)?;
    }
    match letters {
        SHOWCASE_VILLAGE_ABBREVIATION => create_playable_residents(book, when, &mut village)?,
        "SG" => create_collective_members(book, when, &mut village)?,
        "GQ" => create_home_owners(book, when, &mut village)?,
        _ => {}
    }
    Ok(village)
}

/// Queues the county's own row. It has no actor, because no appointment exists yet.
fn queue_county_row(book: &mut WriteQueue, day: Day, at: Timestamp) -> Result<CountyId> {
    let county =
        county::create(book.new_id(at), COUNTY_CODE_AND_NAME.0, COUNTY_CODE_AND_NAME.1, "Asia/Shanghai", true, day)
            .allowed("a county")?;
    let row = store::people::county::County {
        id: county.id,
        name: county.name.clone(),
        division_code: county.code.to_string(),
        zone: county.zone.clone(),
        host: None,
        // An unassigned area code, so that the number reaches nobody.
        phone: Some("0729-0000000".to_owned()),
        demo: county.demo,
        created_at: at,
    };
    book.queue_audited_write(&county, Actor::ANONYMOUS_OR_SYSTEM, at, move |uow, _| {
        store::people::county::insert(uow, &row)
    });
    Ok(county.id)
}

/// Creates all places by importing a table, as a real county does.
fn create_places(
    book: &mut WriteQueue,
    plans: &[VillagePlan],
    day: Day,
    at: Timestamp,
) -> Result<BTreeMap<String, Place>> {
    let mut table = String::from("代码,名称,简称\n");
    let _ = writeln!(table, "{},{},", COUNTY_CODE_AND_NAME.0, COUNTY_CODE_AND_NAME.1);
    for (number, township) in TOWNSHIPS.iter().enumerate() {
        let _ = writeln!(table, "{},{},", township.code, township.name);
        for VillagePlan { village, hamlets, .. } in plans.iter().filter(|plan| plan.township == number) {
            // The official list names a village after its committee.
            let ending = if village.name.ends_with("社区") { "居委会" } else { "村民委员会" };
            let _ = writeln!(
                table,
                "{},{}{ending},{}",
                village.division_code(township),
                village.name,
                village.abbreviation
            );
            for (index, (hamlet, _)) in hamlets.iter().enumerate() {
                let _ = writeln!(table, "{},{hamlet},", village.hamlet_code(township, index));
            }
        }
    }
    let mut places: BTreeMap<String, Place> = BTreeMap::new();
    for row in parse_places(&table, &[]).allowed("the table of places")? {
        let parent = row.parent.and_then(|code| places.get(&code.to_string())).map(|place| place.id);
        let place = Place {
            id: book.new_id(at),
            kind: row.kind,
            code: row.code,
            name: civic::people::place::shorten_place_name(&row.name),
            listed_name: Some(row.name),
            abbreviation: row.abbreviation,
            parent,
            valid_from: day,
            valid_until: None,
            became: None,
            phone: (row.kind.level() == PlaceLevel::Village).then(|| format!("0715-631{:04}", places.len())),
            declines_cashbook: false,
            version: 1,
        };
        book.queue_insert(&place, AuditVerb::Create, Actor::ANONYMOUS_OR_SYSTEM, at);
        places.insert(place.code.to_string(), place);
    }
    Ok(places)
}

/// Activates the demo's county-level rule pack (overlay) for the whole county, from its first day.
fn activate_demo_rules(
    book: &mut WriteQueue,
    root: &Place,
    day: Day,
    at: Timestamp,
    officer: &StaffMember,
) -> Result<Rules> {
    let packs = embedded_packs()?.to_vec();
    let demo = packs.iter().find(|pack| pack.name == "demo-county").context("the demo county's rules")?;
    let activation =
        PackActivation { pack: demo.name.clone(), version: demo.version, place: root.id, from: day, until: None };
    let rules = Rules::new(packs, vec![activation.clone()])?;
    let activated = ActivationRecord { id: book.new_id(at), activation, reason: None };
    book.queue_insert(&activated, AuditVerb::Activate, officer.to_audit_actor(), at);
    Ok(rules)
}

/// Creates a staff account with an appointment at a place. The account has no password.
#[expect(clippy::too_many_arguments, reason = "every fact of a post is named")]
fn create_staff_member(
    book: &mut WriteQueue,
    login: &str,
    role: StaffRole,
    place: &Place,
    title: Option<&str>,
    by: Option<&StaffMember>,
    day: Day,
    at: Timestamp,
) -> Result<StaffMember> {
    let given = if book.draw.is_true_with_percent_chance(80) {
        book.draw.pick_random_item(MIDDLE_AGED_GIVEN_NAMES)?
    } else {
        book.draw.pick_random_item(ELDERLY_GIVEN_NAMES)?
    };
    let name = format!("{}{given}", book.draw.pick_random_item(SURNAMES)?);
    let account =
        account::create_staff_account(book.new_id(at), login, &name, place.id, day).allowed("a staff account")?;
    let actor = by.map_or(Actor::ANONYMOUS_OR_SYSTEM, StaffMember::to_audit_actor);
    book.queue_insert(&account, AuditVerb::Create, actor, at);
    let standing = Appointment {
        id: book.new_id(at),
        account: account.id,
        place: place.id,
        organisation: None,
        role,
        from: day,
        until: None,
        namesake_on: None,
        document: title.map(str::to_owned),
    };
    book.queue_insert(&standing, AuditVerb::Create, actor, at);
    Ok(StaffMember { account: account.id, name, role })
}

struct VillageStaff {
    committee: StaffMember,
    facilitator: StaffMember,
    supervision: StaffMember,
}

impl VillageStaff {
    /// Appoints a village's staff: every seat in the showcase village, elsewhere only the first of each role.
    fn appoint(
        book: &mut WriteQueue,
        abbreviation: &str,
        shown: bool,
        village: &Place,
        by: &StaffMember,
        day: Day,
        at: Timestamp,
    ) -> Result<Self> {
        let letters = abbreviation.to_ascii_lowercase();
        let mut fill = |what: &str, role, fits: &dyn Fn(&&corpus::body::VillagePosition) -> bool| {
            let mut first = None;
            let mut number = 0;
            for kind in VILLAGE_POSITIONS.iter().filter(fits) {
                for _ in 0..kind.seats {
                    number += 1;
                    let login = match (shown, number) {
                        (true, 1) => format!("demo-{what}"),
                        (_, 1) => format!("{letters}-{what}"),
                        _ => format!("{letters}-{what}-{number}"),
                    };
                    let title = match village.kind {
                        PlaceKind::Community => kind.title.replace('村', "居"),
                        _ => kind.title.to_owned(),
                    };
                    let holder = create_staff_member(book, &login, role, village, Some(&title), Some(by), day, at)?;
                    first.get_or_insert(holder);
                    if !shown {
                        break;
                    }
                }
                if !shown {
                    break;
                }
            }
            first.context("a post")
        };
        Ok(Self {
            committee: fill("committee", StaffRole::Committee, &|post| post.body == VillageBody::Committee)?,
            facilitator: fill("facilitator", StaffRole::Facilitator, &|post| post.title == "网格员")?,
            supervision: fill("supervision", StaffRole::Supervision, &|post| post.body == VillageBody::Supervision)?,
        })
    }
}

/// Generates a village's household register (roll) as a table and imports it.
fn import_resident_register(
    book: &mut WriteQueue,
    when: &Timeline,
    site: &VillageWithoutResidents,
    shown: bool,
    committee: &StaffMember,
) -> Result<Vec<Vec<HouseholdWithMembers>>> {
    let (village, hamlets) = (&site.place, &site.hamlets);
    let day = when.county_creation_day();
    let mut table = ResidentRegisterCsvBuilder::new(day, &mut book.draw);
    for (index, (hamlet, homes)) in hamlets.iter().zip(&site.homes).enumerate() {
        let mut many = *homes;
        if shown && index == 0 {
            // The residents whom a demo visitor can play.
            table.add_household(&hamlet.name, &["柳桂香"]);
            table.add_household(&hamlet.name, &["柳建平", "熊红梅", "柳子轩"]);
            many = many.saturating_sub(2);
        }
        table.add_random_households(&hamlet.name, many)?;
    }
    let source = table.into_csv();
    let before = CurrentResidentRegister { village, hamlets, households: &[], people: &[] };
    let plan = importers::roll::planning::plan_import(&source, &before, ImportScope::Whole, day)
        .allowed("the roll of a village")?;
    let at = when.timestamp_capped_at_now(day, 14, 0);
    let changes =
        roll_import::build_changes_from_import_plan(&plan, &before, ImportScope::Whole, day, at, &mut book.draw);

    let mut homes: BTreeMap<_, HouseholdWithMembers> = changes
        .households_new
        .iter()
        .map(|household| (household.id, HouseholdWithMembers { household: household.clone(), people: Vec::new() }))
        .collect();
    for (resident, membership) in changes.residents_new.iter().zip(&changes.memberships_new) {
        if let Some(home) = membership.household.and_then(|household| homes.get_mut(&household)) {
            home.people.push(RegisteredResident { resident: resident.clone(), membership: membership.clone() });
        }
    }
    book.count_rows_towards_batch_size(changes.rows.len());
    let import = changes.import.clone();
    book.queue_audited_write(&import, committee.to_audit_actor(), at, move |uow, _| {
        store::people::roll_import::save_changes(uow, &changes)
    });
    let mut by_hamlet: Vec<Vec<HouseholdWithMembers>> = hamlets.iter().map(|_| Vec::new()).collect();
    for home in homes.into_values() {
        let index = hamlets.iter().position(|hamlet| hamlet.id == home.household.place);
        if let Some(list) = index.and_then(|index| by_hamlet.get_mut(index)) {
            list.push(home);
        }
    }
    Ok(by_hamlet)
}

/// Seats the representatives: one per eight to fifteen households of each hamlet (Villagers' Committees Law art. 29:
/// one per five to fifteen), or one per thirty to fifty in a community. With five or more hamlets one committee member
/// joins, so that four fifths are still elected.
fn appoint_villager_representatives(
    book: &mut WriteQueue,
    when: &Timeline,
    village: &Place,
    hamlets: &[Hamlet],
    committee: &StaffMember,
    day: Day,
) -> Result<Vec<RegisteredResident>> {
    let at = when.timestamp_capped_at_now(day, 9, 30);
    let actor = committee.to_audit_actor();
    let many = hamlets.iter().map(|hamlet| hamlet.homes.len()).sum::<usize>() > 600;
    let for_each = match (village.kind, many) {
        (PlaceKind::Community, false) => 30,
        (PlaceKind::Community, true) => 50,
        (_, false) => 8,
        (_, true) => 15,
    };
    let mut seated: Vec<RegisteredResident> = Vec::new();
    let mut seat = |book: &mut WriteQueue, listed: &RegisteredResident, basis, represents: Vec<HouseholdId>| {
        let membership = Membership {
            id: book.new_id(at),
            resident: listed.resident.id,
            kind: MembershipKind::Representative,
            place: village.id,
            household: None,
            area_cm2: None,
            from: day,
            until: Some(representative::last_day_of_term(day, 5)),
            basis,
            represents,
            version: 1,
        };
        let others: Vec<Membership> = seated.iter().map(|one| one.membership.clone()).collect();
        let own = std::slice::from_ref(&listed.membership);
        let membership = representative::validate_new_representative(membership, own, &others)
            .allowed("a seat among the representatives")?;
        book.queue_insert(&membership, AuditVerb::Create, actor, at);
        seated.push(RegisteredResident { resident: listed.resident.clone(), membership });
        Ok::<_, anyhow::Error>(())
    };
    for hamlet in hamlets {
        let homes: Vec<&HouseholdWithMembers> =
            hamlet.homes.iter().filter(|home| home.adults(day).next().is_some()).collect();
        let many = (homes.len() / for_each).max(1);
        for part in homes.chunks(homes.len().div_ceil(many).max(1)) {
            let home = *book.draw.pick_random_item(part)?;
            let listed = home.adults(day).next().cloned().context("an adult of a household")?;
            let represents = part.iter().map(|home| home.household.id).collect();
            seat(book, &listed, MembershipBasis::Elected, represents)?;
        }
    }
    // Pick a household's second adult, who cannot be a representative yet: only first adults were elected above.
    let second = hamlets.iter().flat_map(|hamlet| &hamlet.homes).find_map(|home| home.adults(day).nth(1)).cloned();
    if let Some(listed) = second.filter(|_| hamlets.len() >= 5) {
        seat(book, &listed, MembershipBasis::Office, Vec::new())?;
    }
    Ok(seated)
}

/// Gives some residents a phone account, entered by their committee.
fn create_phone_accounts(book: &mut WriteQueue, when: &Timeline, village: &mut Village) -> Result<()> {
    let day = when.county_creation_day().plus_days(1);
    let people: Vec<RegisteredResident> = village
        .hamlets
        .iter()
        .flat_map(|hamlet| &hamlet.homes)
        .filter_map(|home| home.people.get(1))
        .cloned()
        .collect();
    let many = (village.household_count() / 25).max(8);
    for listed in book.draw.sample_distinct_items(&people, many) {
        book.phones += 1;
        let at = when.timestamp_capped_at_now(day, 10, 0);
        let number = fake_phone_number(FAKE_PHONE_NUMBER_OFFSET + book.phones);
        let account = account::create_account_for_phone(book.new_id(at), &number, listed.membership.place, day)
            .allowed("an account by phone")?;
        link_resident_account(book, &account, &listed, village.committee.to_audit_actor(), day, at)?;
        village.phones.push((account.id, listed));
    }
    Ok(())
}

/// A fake mobile number that no network assigns; real ones begin with 13 to 19.
pub(super) fn fake_phone_number(number: i64) -> String {
    format!("12{number:09}")
}

fn link_resident_account(
    book: &mut WriteQueue,
    account: &Account,
    listed: &RegisteredResident,
    actor: Actor,
    day: Day,
    at: Timestamp,
) -> Result<()> {
    let link = account.link_resident(listed.resident.id, &[], day).allowed("an account for a resident")?;
    book.queue_insert(account, AuditVerb::Create, actor, at);
    book.queue_unaudited_write(move |tx| store::people::account::upsert_resident_link(tx, &link));
    Ok(())
}

/// Sets up the residents of 柳塆 whom a demo visitor can play: one with a phone, and an elderly one whom the
/// facilitator helps.
fn create_playable_residents(book: &mut WriteQueue, when: &Timeline, village: &mut Village) -> Result<()> {
    let day = when.days_ago(COUNTY_CREATED_DAYS_AGO.saturating_sub(2));
    let at = when.timestamp_capped_at_now(day, 15, 0);
    let find = |name: &str| {
        let people = village.hamlets.iter().flat_map(|hamlet| &hamlet.homes).flat_map(|home| &home.people);
        people.into_iter().find(|listed| listed.resident.name == name).cloned().context("somebody of the demo")
    };
    let (resident, elder) = (find("柳建平")?, find("柳桂香")?);
    let committee = village.committee.to_audit_actor();

    let by_phone =
        account::create_account_for_phone(book.new_id(at), &fake_phone_number(1), resident.membership.place, day)
            .allowed("an account by phone")?;
    let by_phone = Account { login: Some(RESIDENT_LOGIN.to_owned()), ..by_phone };
    link_resident_account(book, &by_phone, &resident, committee, day, at)?;
    village.phones.insert(0, (by_phone.id, resident));

    let by_card = account::create_account_for_sign_in_card(book.new_id(at), elder.membership.place, day);
    let by_card = Account { login: Some(ELDER_LOGIN.to_owned()), ..by_card };
    link_resident_account(book, &by_card, &elder, committee, day, at)?;
    let given = ConsentInput {
        kind: ConsentKind::HelperActs,
        resident: Some(elder.resident.id),
        need: None,
        helper: Some(village.facilitator.account),
        way: ConsentMethod::Spoken,
    };
    let consent = consent::give_consent(book.new_id(at), given, at).allowed("a consent")?;
    let consent = consent.restrict_to_delegated_task(DelegatedTask::Speak, true).allowed("a standing consent")?;
    book.queue_consent(&consent, village.facilitator.to_audit_actor(), at);
    let told = Notification {
        id: book.new_id::<()>(at).uuid(),
        resident: elder.resident.id,
        deed: ActionOnBehalfKind::Speak,
        staff: consent.helper,
        done_on: when.today.plus_days(-1),
        print_at: Some(village.place.id),
    };
    book.queue_unaudited_write(move |tx| store::people::notification::insert(tx, &told).map(drop));
    issue_sign_in_cards(book, when, village, &by_card, &elder)?;
    village.elder = Some(elder);
    village.standing = Some(consent);

    // Self-registered accounts that wait for the village's confirmation.
    for (number, name) in [(11, "葛小琴"), (12, "杜永强")] {
        let day = when.days_ago(i32::try_from(number).unwrap_or(0).saturating_sub(9));
        let at = when.timestamp_capped_at_now(day, 20, 10);
        let place = village.hamlets.get(1).map_or(village.place.id, |hamlet| hamlet.place.id);
        let waiting =
            account::create_self_registered_account(book.new_id(at), &fake_phone_number(number), name, place, day)
                .allowed("a registrant")?;
        book.queue_insert(&waiting, AuditVerb::Create, Actor::ANONYMOUS_OR_SYSTEM, at);
    }
    Ok(())
}

/// Creates sign-in cards in every state: the elderly resident lost one, got another and used it; two neighbours have
/// unused ones. The codes are not kept; to try one, print a new card on the person's page.
fn issue_sign_in_cards(
    book: &mut WriteQueue,
    when: &Timeline,
    village: &Village,
    account: &Account,
    elder: &RegisteredResident,
) -> Result<()> {
    let actor = village.committee.to_audit_actor();
    let secret = CodeHashingKey(book.draw.random_secret_bytes());
    let hand_out = |book: &mut WriteQueue, to: &RegisteredResident, before: &[Card], ago: i32| -> Result<Card> {
        let day = when.days_ago(ago);
        let at = when.timestamp_capped_at_now(day, 9, 40);
        let code = SignInCardCode::generate(&mut book.draw);
        let (card, replaced) = card::issue_sign_in_card(book.new_id(at), to.resident.id, &code, &secret, before, day);
        book.queue_insert(&card, AuditVerb::Create, actor, at);
        for mut old in replaced {
            book.queue_update(&mut old, AuditVerb::Change, actor, at);
        }
        Ok(card)
    };
    let lost = hand_out(book, elder, &[], COUNTY_CREATED_DAYS_AGO.saturating_sub(3))?;
    let card = hand_out(book, elder, &[lost], 40)?;
    let day = when.days_ago(39);
    let mut used = card.redeem(account.id, day).allowed("a card that is used")?;
    book.queue_update(
        &mut used,
        AuditVerb::Change,
        Actor { account: Some(account.id), role: None },
        when.timestamp_capped_at_now(day, 19, 20),
    );
    let elders = village.hamlets.iter().flat_map(|hamlet| &hamlet.homes).filter_map(|home| home.people.first());
    for listed in elders.filter(|listed| listed.resident.id != elder.resident.id).take(2) {
        hand_out(book, listed, &[], 12)?;
    }
    Ok(())
}

/// Gives a resident a membership in addition to the one from the household register (roll).
#[expect(clippy::too_many_arguments, reason = "every fact of a membership is named")]
fn add_membership(
    book: &mut WriteQueue,
    listed: &RegisteredResident,
    kind: MembershipKind,
    area_cm2: Option<i64>,
    basis: MembershipBasis,
    actor: Actor,
    day: Day,
    at: Timestamp,
) -> Result<RegisteredResident> {
    let membership = Membership {
        id: book.new_id(at),
        resident: listed.resident.id,
        kind,
        place: listed.membership.place,
        household: listed.membership.household,
        area_cm2,
        from: day,
        until: None,
        basis,
        represents: Vec::new(),
        version: 1,
    };
    let membership = membership::validate_new_membership(membership, std::slice::from_ref(&listed.membership))
        .allowed("a membership")?;
    book.queue_insert(&membership, AuditVerb::Create, actor, at);
    Ok(RegisteredResident { resident: listed.resident.clone(), membership })
}

/// Makes adults of 石鼓村 members of its rural collective.
fn create_collective_members(book: &mut WriteQueue, when: &Timeline, village: &mut Village) -> Result<()> {
    let day = when.days_ago(COUNTY_CREATED_DAYS_AGO.saturating_sub(2));
    let at = when.timestamp_capped_at_now(day, 16, 0);
    let adults: Vec<RegisteredResident> = village
        .hamlets
        .iter()
        .take(3)
        .flat_map(|hamlet| &hamlet.homes)
        .flat_map(|home| home.adults(day))
        .cloned()
        .collect();
    let actor = village.committee.to_audit_actor();
    for listed in adults {
        let member =
            add_membership(book, &listed, MembershipKind::Collective, None, MembershipBasis::Decision, actor, day, at)?;
        village.collective.push(member);
    }
    Ok(())
}

/// Registers the home owners of 新街 in 官桥社区.
fn create_home_owners(book: &mut WriteQueue, when: &Timeline, village: &mut Village) -> Result<()> {
    let day = when.days_ago(COUNTY_CREATED_DAYS_AGO.saturating_sub(2));
    let at = when.timestamp_capped_at_now(day, 17, 0);
    let heads: Vec<RegisteredResident> = village
        .hamlets
        .last()
        .into_iter()
        .flat_map(|hamlet| &hamlet.homes)
        .filter_map(|home| home.adults(day).next())
        .cloned()
        .collect();
    let actor = village.committee.to_audit_actor();
    for listed in heads {
        let area = i64::from(book.draw.random_int_in_range(68..=142)).saturating_mul(10_000);
        let owner =
            add_membership(book, &listed, MembershipKind::Owner, Some(area), MembershipBasis::Title, actor, day, at)?;
        village.owners.push(owner);
    }
    Ok(())
}

/// Creates the leading group, the main town's committees, the two associations with their eighteen branches, and a few other
/// organisations.
pub(super) fn create_organisations(book: &mut WriteQueue, world: &CountyModel) -> Result<Vec<Organisation>> {
    let first_day = world.when.year.from;
    let actor = world.officer.to_audit_actor();
    let mut all = Vec::new();
    let mut enter = |kind: OrganisationKind,
                     name: &str,
                     place: PlaceId,
                     parent: Option<&Organisation>,
                     branch,
                     contact: &str,
                     state| {
        let form = OrganisationForm { kind, name, place, parent, branch, contact };
        // The programme founds the second association's branches, one a day. Other associations are older than it.
        let founded = match kind {
            OrganisationKind::NewStrata if branch => first_day.plus_days(i32::try_from(all.len())?),
            _ if kind.is_association() => first_day.plus_years(-1),
            _ => first_day,
        };
        let day = founded.max(first_day);
        let at = world.when.timestamp_capped_at_now(day, 8, 0);

        let id: OrganisationId = book.new_id(at);
        let document = if kind == OrganisationKind::LeadingGroup { "青办〔通知〕3号" } else { "" };
        let created = organisation::create_organisation(id, &form, founded).allowed("an organisation")?;
        let mut organisation = created.with_document(document).allowed("the document of an organisation")?;
        book.queue_insert(&organisation, AuditVerb::Create, actor, at);
        let steps: &[OrganisationState] = match state {
            OrganisationState::Preparing => &[],
            OrganisationState::Established => &[OrganisationState::Established],
            OrganisationState::Running => &[OrganisationState::Established, OrganisationState::Running],
            OrganisationState::Dormant => &[OrganisationState::Established, OrganisationState::Dormant],
            OrganisationState::Dissolved => &[OrganisationState::Dissolved],
        };
        for to in steps {
            organisation = organisation.transition_to(*to, founded, day).allowed("the life of an organisation")?;
            book.queue_update(&mut organisation, AuditVerb::Change, actor, at);
        }
        all.push(organisation.clone());
        Ok::<_, anyhow::Error>(organisation)
    };
    let running = OrganisationState::Running;
    let root = world.root.id;
    let intellectuals =
        enter(OrganisationKind::Intellectuals, "青渡县知联会", root, None, false, "县知联会办公室", running)?;
    let strata = enter(OrganisationKind::NewStrata, "青渡县新联会", root, None, false, "县新联会办公室", running)?;
    let office = OrganisationKind::Office;
    enter(OrganisationKind::LeadingGroup, LEADING_GROUP_NAME, root, None, false, "办公室设在县委统战部", running)?;
    enter(office, "青渡县共同缔造办公室", root, None, false, "县委统战部", running)?;
    for town in &world.townships {
        enter(office, &format!("{}政府", town.place.name), town.place.id, None, false, "值班室", running)?;
    }
    let places: BTreeMap<String, PlaceId> = world
        .townships
        .iter()
        .flat_map(|town| town.villages.iter().map(|village| &village.place).chain([&town.place]))
        .map(|place| (place.code.to_string(), place.id))
        .collect();
    for (number, branch) in ASSOCIATION_BRANCHES.iter().enumerate() {
        let (kind, parent) = match branch.association {
            Association::Intellectuals => (OrganisationKind::Intellectuals, &intellectuals),
            Association::NewStrata => (OrganisationKind::NewStrata, &strata),
        };
        let place = places.get(branch.place).copied().context("the place of a branch")?;
        let state = match number {
            13 => OrganisationState::Preparing,
            15 => OrganisationState::Dormant,
            9 | 11 => OrganisationState::Established,
            _ => running,
        };
        enter(kind, branch.name, place, Some(parent), true, "分会办公室", state)?;
    }
    for (township, kind, state) in TOWNSHIP_ASSOCIATIONS {
        let town = world.townships.iter().find(|town| town.place.name == township).context("a township")?;
        let name = format!("{township}{}", if kind == OrganisationKind::Chamber { "商会" } else { "乡贤会" });
        enter(kind, &name, town.place.id, None, false, "秘书处", state)?;
    }
    for village in world.townships.first().into_iter().flat_map(|town| &town.villages) {
        let (name, place) = (&village.place.name, village.place.id);
        let committee = match village.place.kind {
            PlaceKind::Community => (OrganisationKind::ResidentsCommittee, "居民委员会"),
            _ => (OrganisationKind::VillagersCommittee, "村民委员会"),
        };
        enter(committee.0, &format!("{name}{}", committee.1), place, None, false, "", running)?;
        let supervision = format!("{name}监督委员会");
        enter(OrganisationKind::SupervisionCommittee, &supervision, place, None, false, "", running)?;
        if village.abbreviation.as_str() == "ZX" {
            for hamlet in &village.hamlets {
                let council = format!("{}理事会", hamlet.place.name);
                enter(OrganisationKind::VillagersCouncil, &council, hamlet.place.id, None, false, "", running)?;
            }
            let team = OrganisationKind::VolunteerTeam;
            enter(team, "竹溪村帮一把小队", place, None, false, "村部", running)?;
        }
    }
    Ok(all)
}

/// A random resident of the village who has a phone account.
pub(super) fn pick_resident_with_phone(
    book: &mut WriteQueue,
    village: &Village,
) -> Option<(AccountId, RegisteredResident)> {
    let place = book.draw.random_index_below(village.phones.len());
    village.phones.get(place).cloned()
}

/// Many scenarios need the rules, so the packs are parsed only once.
pub(super) fn embedded_packs() -> Result<&'static [Pack]> {
    static PACKS: LazyLock<Result<Vec<Pack>>> = LazyLock::new(installation::packs::load_embedded_rule_packs);
    PACKS.as_deref().map_err(|error| anyhow::anyhow!("the embedded rules: {error:#}"))
}

/// Loads the county's current rules, including the rule packs that were entered through forms.
pub(super) fn rules(tx: &mut store::Tx<'_>) -> Result<Rules, app::Error> {
    let broken = |error: &dyn std::fmt::Display| app::Error::Internal(error.to_string());
    let installed = embedded_packs().map_err(|error| broken(&error))?;
    let own = store::rules::overlay::list_all(tx)?;
    let packs =
        civic::rules::overlay::merge_installed_and_local_packs(installed, &own).map_err(|error| broken(&error))?;
    Rules::new(packs, store::rules::list_activations(tx)?).map_err(|error| broken(&error))
}

/// Like [`rules`], but opens its own transaction.
pub(super) fn load_rules(db: &store::Db, county: CountyId) -> Result<Rules> {
    db.read_blocking(county, rules).map_err(|error| anyhow::anyhow!("the rules of the demo county: {error:?}"))
}
