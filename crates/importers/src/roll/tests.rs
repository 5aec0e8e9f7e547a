use super::planning::*;
use super::reading::*;
use civic::id::{Entropy, HouseholdId, MembershipId, PlaceId, ResidentId};
use civic::people::household::Household;
use civic::people::place::Place;
use civic::people::place::{PlaceCode, PlaceKind};
use civic::people::resident::Resident;
use civic::people::roll_import::plan::NameAnswers;
use civic::people::roll_import::*;
use civic::people::table::RowError;
use civic::time::{Day, Timestamp};
use proptest::prelude::*;
use std::collections::BTreeMap;
use uuid::Uuid;

struct Counter(u64);
impl Entropy for Counter {
    fn fill(&mut self, bytes: &mut [u8]) {
        self.0 += 1;
        for (byte, source) in bytes.iter_mut().zip(self.0.to_be_bytes().into_iter().cycle()) {
            *byte = source;
        }
    }
}

const NOW: Timestamp = Timestamp::from_millis(1_775_000_000_000);
fn day(text: &str) -> Day {
    Day::parse(text).unwrap()
}
fn today() -> Day {
    day("2026-04-01")
}
fn place(n: u128, kind: PlaceKind, code: &str, name: &str) -> Place {
    Place {
        id: PlaceId::from(Uuid::from_u128(n)),
        kind,
        code: PlaceCode::parse(code).unwrap(),
        name: name.into(),
        abbreviation: None,
        parent: None,
        valid_from: day("2020-01-01"),
        valid_until: None,
        became: None,
        listed_name: None,
        phone: None,
        declines_cashbook: false,
        version: 1,
    }
}

/// A village with its roll, which imports change.
struct Village {
    village: Place,
    hamlets: Vec<Place>,
    households: Vec<Household>,
    people: Vec<RegisteredResident>,
    chance: Counter,
}
impl Village {
    fn new() -> Self {
        Self {
            village: place(1, PlaceKind::Village, "421221101201", "竹溪村"),
            hamlets: vec![
                place(2, PlaceKind::Hamlet, "421221101201-H01", "柳塆"),
                place(3, PlaceKind::Hamlet, "421221101201-H02", "葛家湾"),
            ],
            households: Vec::new(),
            people: Vec::new(),
            chance: Counter(0),
        }
    }
    fn roll(&self) -> CurrentResidentRegister<'_> {
        CurrentResidentRegister {
            village: &self.village,
            hamlets: &self.hamlets,
            households: &self.households,
            people: &self.people,
        }
    }
    fn list_families(&self) -> Vec<Vec<String>> {
        let name_all = |same: Vec<&RegisteredResident>| {
            let mut names: Vec<String> = same.iter().map(|listed| listed.resident.name.clone()).collect();
            names.sort();
            names
        };
        let mut families: Vec<_> =
            table::group(&self.people, |listed| listed.membership.household).into_iter().map(name_all).collect();
        families.sort();
        families
    }
    fn plan(&self, source: &str, extent: ImportScope, on: Day) -> Result<ResidentRegisterImportPlan, Vec<RowError>> {
        plan_import(source, &self.roll(), extent, on)
    }
    fn take(&mut self, source: &str, extent: ImportScope, on: Day) -> ResidentRegisterImportPlan {
        self.take_answered(source, extent, on, NameAnswers::default())
    }
    fn take_answered(
        &mut self,
        source: &str,
        extent: ImportScope,
        on: Day,
        answers: NameAnswers,
    ) -> ResidentRegisterImportPlan {
        let choices = ImportChoices { extent, since: BackdateOptions::default(), answers };
        let plan = plan_chosen_import(source, &self.roll(), &choices, on).unwrap();
        let mut chance = Counter(self.chance.0);
        let changes = build_changes_from_import_plan(&plan, &self.roll(), extent, on, NOW, &mut chance);
        self.chance = chance;
        let ended: Vec<MembershipId> = changes.memberships_ended.iter().map(|m| m.id).collect();
        let mut residents: BTreeMap<ResidentId, Resident> =
            self.people.iter().map(|l| (l.resident.id, l.resident.clone())).collect();
        residents.extend(changes.residents_new.iter().chain(&changes.residents_changed).map(|r| (r.id, r.clone())));
        self.people.retain(|l| !ended.contains(&l.membership.id));
        for listed in &mut self.people {
            listed.resident = residents[&listed.resident.id].clone();
            if let Some(corrected) = changes.memberships_corrected.iter().find(|own| own.id == listed.membership.id) {
                listed.membership = corrected.clone();
            }
        }
        self.people.extend(
            changes
                .memberships_new
                .iter()
                .map(|m| RegisteredResident { resident: residents[&m.resident].clone(), membership: m.clone() }),
        );
        let gone: Vec<HouseholdId> = changes.households_ended.iter().map(|h| h.id).collect();
        self.households.retain(|h| !gone.contains(&h.id));
        for changed in changes.households_changed {
            assert!(
                self.households
                    .iter()
                    .all(|h| h.id == changed.id || (h.place, &h.label) != (changed.place, &changed.label))
            );
            let at = self.households.iter().position(|h| h.id == changed.id).unwrap();
            self.households[at] = changed;
        }
        self.households.extend(changes.households_new);
        plan
    }
}

mod matching;

fn answer_all(are_same: bool) -> NameAnswers {
    NameAnswers { are_all_same: Some(are_same), ..NameAnswers::default() }
}

const ROLL: &str = "塆,户名,姓名,是否成年,出生年\n\
                    柳塆,西巷3号,葛长山,成年,\n\
                    ,,李秀英,是,\n\
                    ,,葛小满,2026年9月1日,\n\
                    柳塆,西巷5号,王伟,,1981\n\
                    葛家湾,西巷3号,葛大山,,1990-05-03\n";

fn faults(source: &str) -> Vec<(usize, usize, &'static str)> {
    let village = Village::new();
    let errors = village.plan(source, ImportScope::Whole, today()).unwrap_err();
    errors.iter().map(|error| (error.row, error.column, error.key)).collect()
}

#[test]
fn a_roll_is_taken_in_with_its_households_and_hamlets() {
    let mut village = Village::new();
    let plan = village.take(ROLL, ImportScope::Whole, today());
    assert_eq!((plan.households.len(), plan.people.len(), plan.children), (3, 5, 0));
    assert_eq!(plan.notes, []);
    let adult: Vec<String> = plan.people.iter().map(|p| p.adult_from.to_string()).collect();
    assert_eq!(adult, ["1900-01-01", "1900-01-01", "2026-09-01", "1900-01-01", "1900-01-01"]);
    assert_eq!(plan.people[1].household, plan.people[0].household);
    assert_ne!(plan.people[4].household, plan.people[0].household, "another hamlet, another household");
}

#[test]
fn a_hamlet_is_found_as_the_pages_call_it() {
    let village = Village::new();
    for hamlet in ["塆组", "湾/组", "自然村"] {
        let roll = format!("{hamlet},户名,姓名,成年\n柳塆,王家,王大,是\n葛家湾,王家,王大,是\n");
        let plan = village.plan(&roll, ImportScope::Additions, today()).unwrap();
        assert_eq!((plan.households.len(), plan.notes.len()), (2, 0), "{hamlet}");
    }
}

#[test]
fn the_same_roll_again_changes_nothing() {
    let mut village = Village::new();
    village.take(ROLL, ImportScope::Whole, today());
    for on in ["2026-04-02", "2027-12-31"] {
        let again = village.plan(ROLL, ImportScope::Whole, day(on)).unwrap();
        assert!(again.is_empty(), "{again:?}");
        assert_eq!(again.unchanged, 5);
    }
}

#[test]
fn no_birthday_is_kept() {
    let village = Village::new();
    let source = "户,姓名,出生日期\n1,甲,1990-05-03\n1,乙,2008-02-29\n1,丙,2010\n1,丁,2008年10月\n";
    let plan = village.plan(source, ImportScope::Whole, today()).unwrap();
    let adult: Vec<String> = plan.people.iter().map(|p| p.adult_from.to_string()).collect();
    assert_eq!(adult, ["1900-01-01", "2026-02-28", "2028-12-31", "2026-10-31"]);
    assert_eq!(plan.notes.len(), 1, "who comes of age this year should give the day");
    assert_eq!((plan.notes[0].row, plan.notes[0].key), (5, "row-note-adult-this-year"));
}

#[test]
fn children_are_counted_and_not_taken_in() {
    let village = Village::new();
    let source = "户,姓名,成年,出生年\n1,甲,未成年,\n1,乙,,2020\n2,丙,,2011\n3,丁,2030-04-02,\n";
    let plan = village.plan(source, ImportScope::Whole, today()).unwrap();
    assert_eq!(plan.children, 3);
    assert_eq!(plan.people.iter().map(|p| p.name.as_str()).collect::<Vec<_>>(), ["丙"]);
    assert_eq!(plan.households.len(), 1, "a household of children alone does not come to be");
    assert_eq!(plan.people[0].household, HouseholdRef::New(0));
}

#[test]
fn who_is_not_in_the_whole_roll_has_left_and_who_is_not_among_additions_stays() {
    let mut village = Village::new();
    village.take(ROLL, ImportScope::Whole, today());
    let shorter = ROLL.replace("柳塆,西巷5号,王伟,,1981\n", "");
    let plan = village.plan(&shorter, ImportScope::Whole, day("2026-05-01")).unwrap();
    assert_eq!((plan.ended.len(), plan.emptied.len(), plan.unchanged), (1, 1, 4));
    assert!(village.plan(&shorter, ImportScope::Additions, day("2026-05-01")).unwrap().is_empty());
    let changes = build_changes_from_import_plan(
        &plan,
        &village.roll(),
        ImportScope::Whole,
        day("2026-05-01"),
        NOW,
        &mut Counter(99),
    );
    assert_eq!(changes.memberships_ended[0].until, Some(day("2026-04-30")));
    assert_eq!(changes.households_ended[0].until, Some(day("2026-04-30")));
    assert_eq!(changes.import.ended, 1);
}

#[test]
fn who_marries_into_another_household_stays_the_same_person() {
    let mut village = Village::new();
    village.take(ROLL, ImportScope::Whole, today());
    let id = village.people.iter().find(|l| l.resident.name == "葛大山").unwrap().resident.id;
    let moved = ROLL
        .replace("葛家湾,西巷3号,葛大山,,1990-05-03\n", "")
        .replace("柳塆,西巷5号,王伟,,1981\n", "柳塆,西巷5号,王伟,,1981\n,,葛大山,是,\n");
    let plan = village.take_answered(&moved, ImportScope::Whole, day("2026-05-01"), answer_all(true));
    assert_eq!((plan.moves.len(), plan.people.len(), plan.ended.len(), plan.emptied.len()), (1, 0, 0, 1));
    let now = village.people.iter().find(|l| l.resident.name == "葛大山").unwrap();
    assert_eq!(now.resident.id, id);
    assert_eq!(now.membership.from, day("2026-05-01"));
}

#[test]
fn a_day_of_coming_of_age_is_put_right() {
    let mut village = Village::new();
    village.take(ROLL, ImportScope::Whole, today());
    let plan = village.take(&ROLL.replace("2026年9月1日", "2026-10-01"), ImportScope::Whole, today());
    assert_eq!(plan.corrections.len(), 1);
    assert!(village.people.iter().any(|l| l.resident.adult_from == day("2026-10-01")));
    let minor =
        village.plan(&ROLL.replace("西巷3号,葛长山,成年", "西巷3号,葛长山,未成年"), ImportScope::Whole, today());
    assert_eq!(minor.unwrap().notes[0].key, "row-note-adult-on-roll");
}

#[test]
fn rows_of_one_household_may_stand_apart() {
    let source = "户,姓名,成年\n西巷3号,葛长山,是\n西巷5号,王伟,是\n西巷3号,李秀英,是\n";
    let village = Village::new();
    let plan = village.plan(source, ImportScope::Whole, today()).unwrap();
    assert_eq!(plan.households.len(), 2);
    assert_eq!(plan.notes, [RowError::new(4, 1, "row-note-household-apart", "西巷3号").with_other_row(2)]);
}

#[test]
fn every_fault_names_row_and_column() {
    let source = "户,姓名,成年,塆\n\
                  ,葛长山,是,柳塆\n\
                  西巷3号,,是,柳塆\n\
                  西巷4号,葛长山,也许,柳塆\n\
                  西巷5号,王伟,是,张塆\n\
                  西巷6号,李秀英,是,柳塆\n\
                  ,李秀英,是,\n\
                  西巷7号,赵勇,,柳塆\n";
    assert_eq!(
        faults(source),
        [
            (2, 1, "row-error-household-missing"),
            (3, 2, "row-error-name-missing"),
            (4, 3, "row-error-adult"),
            (5, 4, "row-error-hamlet-unknown"),
            (7, 2, "row-error-person-twice"),
            (8, 0, "row-error-adult-missing"),
        ]
    );
    assert_eq!(faults("户,姓名,出生年\n1,甲,2027\n1,乙,90\n1,丙,1990-13\n").len(), 3);
    assert_eq!(faults("户,姓名\n"), [(1, 0, "row-error-empty")]);
    assert_eq!(faults("姓名\n甲\n"), [(1, 0, "row-error-column-missing")]);
}

#[test]
fn a_plan_that_changed_has_another_digest() {
    let mut village = Village::new();
    let before = village.plan(ROLL, ImportScope::Whole, today()).unwrap();
    assert_eq!(before.digest(), village.plan(ROLL, ImportScope::Whole, today()).unwrap().digest());
    village.take("户,姓名,成年,塆\n西巷3号,葛长山,是,柳塆\n", ImportScope::Whole, today());
    assert_ne!(before.digest(), village.plan(ROLL, ImportScope::Whole, today()).unwrap().digest());
}

proptest! {
    #[test]
    fn no_table_breaks_the_reading(source in "(户|姓名|成年|塆|,|\n|柳塆|1|是|\"|1990){0,60}") {
        let _ = Village::new().plan(&source, ImportScope::Whole, today());
    }

    #[test]
    fn a_roll_written_out_and_taken_in_again_changes_nothing(
        people in prop::collection::btree_map((0_u8..3, "[=+@'一二三3-]{1,4}", "[-=@'甲乙丙a ]{0,3}[丁戊]"), 0_u8..30, 1..20),
        whole: bool,
    ) {
        let mut village = Village::new();
        let mut source = String::from("塆,户,姓名,成年\n");
        for ((hamlet, label, name), age) in &people {
            let hamlet = ["柳塆", "葛家湾", ""][usize::from(*hamlet)];
            let adult = match age { 0..20 => "是".to_owned(), more => format!("{}-06-01", 2000 + u16::from(*more)) };
            let quoted = |text: &str| format!("\"{}\"", civic::people::table::marked(text).replace('"', "\"\""));
            source.push_str(&format!("{hamlet},{},{},{adult}\n", quoted(label), quoted(name)));
        }
        // What the table itself does not allow (a name that is blank once trimmed) is not on a roll.
        prop_assume!(village.plan(&source, ImportScope::Additions, today()).is_ok());
        village.take(&source, ImportScope::Additions, today());
        let lines = export_resident_register_rows(&village.roll(), today());
        prop_assert_eq!(lines.len(), village.people.len());
        let mut again = String::from("塆\t户\t姓名\t成年\n");
        for line in &lines {
            let adult = line.adult_from.map_or("是".to_owned(), |day| day.to_string());
            let cells = [&line.hamlet, &line.household, &line.name, &adult].map(|cell| civic::people::table::marked(cell));
            again.push_str(&format!("{}\n", cells.join("\t")));
        }
        let extent = if whole { ImportScope::Whole } else { ImportScope::Additions };
        let plan = village.plan(&again, extent, today()).map_err(|faults| TestCaseError::fail(format!("{faults:?}\n{again}")))?;
        prop_assert!(plan.is_empty() || lines.is_empty(), "{plan:?}\n{again}");
        prop_assert_eq!(plan.unchanged, lines.len());
    }

    #[test]
    fn after_taking_a_whole_roll_in_exactly_its_people_are_on_it(
        first in prop::collection::btree_set((0_u8..4, 0_u8..6), 1..12),
        second in prop::collection::btree_set((0_u8..4, 0_u8..6), 1..12),
    ) {
        let mut village = Village::new();
        for (on, people) in [("2026-04-01", &first), ("2026-05-01", &second)] {
            let mut source = String::from("household;name;adult\n");
            for (household, name) in people {
                source.push_str(&format!("{household};name{name};yes\n"));
            }
            village.take_answered(&source, ImportScope::Whole, day(on), answer_all(false));

            let mut wanted: Vec<Vec<String>> = table::group(people, |(household, _)| *household)
                .into_iter().map(|same| same.iter().map(|(_, name)| format!("name{name}")).collect()).collect();
            wanted.sort();
            prop_assert_eq!(village.list_families(), wanted);
            prop_assert!(village.plan(&source, ImportScope::Whole, day("2026-06-01")).unwrap().is_empty());
        }
    }
}

/// The reviewed table and the keys of its questions, each of which got the first answer that it offers. An answer such
/// as `4=begins` marks a row.
fn review_with(text: &str, answers: &[&str]) -> (table::Table, Vec<&'static str>) {
    let village = Village::new();
    let read = || table::Table::read(text, super::columns::RESIDENT_REGISTER_COLUMNS, table::Limits::OFFICE).unwrap();
    let mut review = civic::people::table_review::TableReview::default();
    for answer in answers {
        if let Some((row, mark)) = answer.split_once('=') {
            review.marks.insert(row.parse().unwrap(), civic::token::StrEnum::parse(mark).unwrap());
        }
    }
    super::review::review_register(&mut read(), &mut review, &village.roll(), false, today(), |_| Vec::new());

    let mut table = read();
    for (field, question) in &review.questions {
        let offered = answers.iter().find(|answer| question.options.iter().any(|(value, ..)| value == *answer));
        review.answers.extend(offered.map(|answer| (field.clone(), answer.to_string())));
    }
    super::review::review_register(&mut table, &mut review, &village.roll(), false, today(), |_| Vec::new());

    (table, review.questions.values().map(|one| one.about.key).collect())
}

#[test]
fn a_household_without_a_hamlet_goes_where_the_clerk_says() {
    let by_number = "塆,户号,姓名,年龄\n柳塆,1,禾立秋,60\n,,桑白露,58\n,2,谷雨生,50\n葛家湾,1,麦冬青,33\n,2,孟冬,40";
    let by_relation =
        "塆,关系,姓名,年龄\n柳塆,户主,禾立秋,60\n,妻,桑白露,58\n,户主,谷雨生,50\n葛家湾,户主,麦冬青,33\n,户主,孟冬,40";

    for text in [by_number, by_relation] {
        for (answer, hamlets) in [(&[][..], ["柳塆", "葛家湾"]), (&["4=outside", "6=outside"], ["421221101201"; 2])]
        {
            let (table, asked) = review_with(text, answer);

            assert!(asked.is_empty());
            assert_eq!([table.rows[2].get(0), table.rows[4].get(0)], hamlets);
        }
    }
}

/// The first letter of each person's hamlet and the number of their household, in the order of the rows.
fn place_people(text: &str, answers: &[&str]) -> String {
    let village = Village::new();
    let source = civic::people::table::format_as_tsv(&{
        let mut table = review_with(text, answers).0;
        civic::people::table::clear_unused_columns(&mut table);
        table
    });
    let table = table::Table::read(&source, super::columns::RESIDENT_REGISTER_COLUMNS, table::Limits::OFFICE).unwrap();

    let mut homes = Vec::new();
    let mut found = String::new();
    for one in parse_person_rows(&table, &village.roll(), today(), &mut Vec::new()).unwrap() {
        let hamlet = village.hamlets.iter().find(|hamlet| hamlet.id == one.place).unwrap_or(&village.village);
        let home = (one.place, one.label);
        if !homes.contains(&home) {
            homes.push(home.clone());
        }
        let number = homes.iter().position(|known| *known == home).unwrap() + 1;
        found += &format!("{}{number}", hamlet.name.chars().next().unwrap());
    }
    found
}

#[test]
fn a_household_keeps_one_hamlet_wherever_the_file_names_it() {
    let namesakes = "塆,户主,姓名,年龄\n柳塆,禾立秋,禾立秋,60\n,禾立秋,桑白露,58\n,禾立秋,麦冬青,33\n,禾立秋,禾立秋,35";
    let wives_first =
        "塆,户主,姓名,年龄\n,禾立秋,桑白露,58\n柳塆,禾立秋,禾立秋,60\n,谷雨生,麦冬青,33\n葛家湾,谷雨生,谷雨生,35";
    let subheadings = "序号,塆,户主,姓名,年龄\n,柳塆,,,\n1,,禾立秋,禾立秋,60\n二、葛家湾,,,,\n2,,谷雨生,谷雨生,35\n河对岸,,,,\n3,,孟冬,孟冬,40";

    assert_eq!(place_people(namesakes, &["4=begins"]), "柳1柳1柳2柳2");
    assert_eq!(place_people(namesakes, &["5"]), "柳1柳1柳1柳2");
    assert_eq!(place_people(namesakes, &["4=outside"]), "柳1柳1竹2竹2");
    assert_eq!(place_people(wives_first, &[]), "柳1柳1葛2葛2");
    assert_eq!(place_people(subheadings, &["above", "421221101201-H01"]), "柳1葛2柳3");
}

#[test]
fn a_subheading_names_the_hamlet_in_any_shape() {
    for subheading in [
        "葛家湾,,,",
        "（二）葛家湾（1户）,,,",
        "塆组：葛家湾,,,",
        "二,葛家湾,,",
        "二、葛家湾,,,组长谷雨生",
        ",,葛家湾,",
    ] {
        let text = format!("序号,户主,姓名,年龄\n柳塆,,,\n1,禾立秋,禾立秋,60\n{subheading}\n2,谷雨生,谷雨生,35");

        assert_eq!(place_people(&text, &["above"]), "柳1葛2", "{subheading}");
    }

    for title in ["柳塆", "竹溪村柳塆户籍花名册", "塆组：柳塆,填表人：孟冬"] {
        assert_eq!(place_people(&format!("{title}\n户主,姓名,年龄\n禾立秋,禾立秋,60"), &["above"]), "柳1", "{title}");
    }
}

#[test]
fn a_second_spouse_goes_where_the_clerk_says() {
    let namesakes = "塆,户主,姓名,关系,年龄\n,禾立秋,桑白露,妻,58\n柳塆,禾立秋,禾立秋,户主,60\n,禾立秋,麦冬青,妻,33\n葛家湾,禾立秋,禾立秋,户主,35";
    let by_relation =
        "塆,姓名,关系,年龄\n柳塆,禾立秋,户主,60\n,桑白露,妻,58\n,麦冬青,妻,33\n葛家湾,谷雨生,户主,35\n,谷小满,子,19";
    let wives_first = "塆,姓名,关系,年龄\n,桑白露,妻,58\n柳塆,禾立秋,户主,60\n,麦冬青,妻,33\n葛家湾,谷雨生,户主,35";
    let clear =
        "户主,姓名,关系,年龄\n禾立秋,桑白露,妻,58\n禾立秋,禾立秋,户主,60\n谷雨生,麦冬青,妻,33\n谷雨生,谷雨生,户主,35";

    assert_eq!(place_people(namesakes, &["lower"]), "柳1柳1葛2葛2");
    assert_eq!(place_people(by_relation, &["lower"]), "柳1柳1葛2葛2葛2");
    assert_eq!(place_people(by_relation, &["upper"]), "柳1柳1柳1葛2葛2");
    assert_eq!(place_people(wives_first, &["lower"]), "柳1柳1葛2葛2");
    assert!(review_with(clear, &[]).1.is_empty());
}

#[test]
fn members_need_no_hamlet_of_their_own() {
    let text = "塆,户号,姓名,年龄\n柳塆,1,禾立秋,60\n,1,桑白露,58\n葛家湾,1,麦冬青,33\n,,孟冬,40";

    assert!(review_with(text, &[]).1.is_empty());
}

#[test]
fn an_added_head_does_not_inherit_the_number_of_the_household_above() {
    let (table, _) = review_with("户号,户主,姓名,年龄\n7,禾立秋,禾立秋,60\n,谷雨生,麦冬青,33", &["add"]);

    assert_eq!([0, 1, 2].map(|at| table.rows[2].get(at)), ["", "谷雨生", "谷雨生"]);
}
