//! Generates the demo's facilities, with upkeep conventions, duty rosters and fault reports. Everything goes through
//! the rules in `civic`, so a real committee could reach every state.

use super::world::{CountyModel, Hamlet, Village};
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::lifecycle::code::ReceiptCode;
use civic::manage::convention::{self, UpkeepAgreement, UpkeepAgreementForm};
use civic::manage::facility::{self, Facility, FacilityForm, FacilityKind, FacilityOrigin, UpkeepMode};
use civic::manage::inspection::{self, Inspection, InspectionFinding, InspectionForm};
use civic::manage::roster::{self, RosterVolunteer, ShiftLength, ShiftSeriesForm};
use civic::record::{Actor, AuditVerb};
use civic::time::Day;

/// The texts and settings of a demo facility. `cost` is yuan per year and who pays; `since` explains why it has no
/// project.
struct FacilitySpec {
    name: &'static str,
    kind: FacilityKind,
    spot: &'static str,
    user: &'static str,
    manager: &'static str,
    standard: &'static str,
    mode: UpkeepMode,
    cost: (&'static str, &'static str),
    since: &'static str,
    task: &'static str,
    broken: &'static str,
    mended: &'static str,
}

macro_rules! told {
    ($name:literal $kind:ident $spot:literal $user:literal $manager:literal $standard:literal $mode:ident $cost:literal $source:literal
        $since:literal $task:literal $broken:literal $mended:literal) => {
        FacilitySpec {
            name: $name,
            kind: FacilityKind::$kind,
            spot: $spot,
            user: $user,
            manager: $manager,
            standard: $standard,
            mode: UpkeepMode::$mode,
            cost: ($cost, $source),
            since: $since,
            task: $task,
            broken: $broken,
            mended: $mended,
        }
    };
}

const FACILITY_SPECS: [FacilitySpec; 12] = [
    told!("塆前水泥路" Road "塆口到晒谷场" "全塆各户" "塆里理事会" "路面干净，两边没有杂物" SelfManaged "600" "村集体"
        "2019年修的，那时没有在这里立项" "扫路" "路边塌了一小块" "填了碎石，抹了水泥"),
    told!("石拱桥" Bridge "溪上，去学堂的路口" "过溪的各户" "桥头小组" "桥面不积水，栏杆不松" SelfManaged "300" "村集体"
        "老桥，一直没有登记" "看栏杆，扫桥面" "栏杆松了一截" "重新打了螺栓"),
    told!("大塘塘埂" Drain "塆后大塘" "用水的各户" "塘长和用水户" "塘埂不漏，涵管不堵" SelfManaged "800" "用水户自愿凑"
        "老塘，2015年加固过" "清涵管" "涵管被树枝堵了" "清出来了，水通了"),
    told!("饮水池" Water "后山脚" "接水的各户" "镇水管站" "水清，池盖锁好" Professional "2400" "水费"
        "2017年县里统一建的" "看池盖" "池盖锁坏了" "换了新锁"),
    told!("村口路灯" Light "村口到学堂" "走夜路的人" "供电所" "天黑就亮" Market "1200" "村集体"
        "2020年捐建的" "看灯亮不亮" "第三盏不亮" "换了灯头"),
    told!("垃圾收集点" Waste "村口岔路" "全村" "保洁公司" "每天清，不外溢" Market "6000" "镇补助"
        "2018年统一设的" "扫周边" "桶盖破了" "换了两个桶"),
    told!("公厕" Toilet "晒谷场边" "来办事和赶集的人" "村保洁员岗位" "无臭，有水" Professional "3600" "镇补助"
        "2021年改建的" "看水看灯" "冲水不畅" "疏通了"),
    told!("文化小广场" Square "村委会门前" "全村" "跳舞的队伍和村委会" "地面平，灯亮" SelfManaged "500" "村集体"
        "2016年平整出来的" "扫广场" "地砖松了两块" "重新铺了"),
    told!("议事室" Venue "村委会一楼" "开会议事的人" "村委会" "桌椅齐，随时能开" SelfManaged "0" ""
        "老仓库改的" "擦桌子，烧水" "门锁不灵" "换了锁芯"),
    told!("健身角" Play "小广场东边" "老人和孩子" "老人协会" "器材不松不锈" SelfManaged "200" "体彩援建后村里管"
        "2019年装的" "看螺栓" "秋千绳磨损" "换了新绳"),
    told!("公共停车坪" Parking "村口" "回乡的人" "村委会" "不占道，留消防道" SelfManaged "0" ""
        "2022年划出来的" "捡垃圾" "划线看不清" "重新划了线"),
    told!("防洪石阶" Other "河边码头" "洗衣取水的人" "河边小组" "石阶不滑，没有青苔" SelfManaged "150" "小组自愿凑"
        "祖上就有，2010年补过" "刷青苔" "第五级断了" "换了石条"),
];

/// The history that a demo facility gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum FacilityScenario {
    /// The showcase village's road: one fixed fault, an upkeep agreement, and a half-filled duty roster.
    Shown,
    /// The facility is in use and has an upkeep agreement.
    Agreed,
    /// In use, with an inspection note that all is well.
    Well,
    /// A fault was reported yesterday.
    Open,
    /// A fault was reported long ago and is unanswered.
    Late,
    /// A fault was answered, and its repair is promised.
    Promised,
    /// A fault report was dismissed.
    Dismissed,
    /// The upkeep agreement was corrected, and a duty roster is closed.
    Corrected,
    /// The upkeep agreement ends soon, and the next one is a draft.
    Ending,
    /// Temporarily closed.
    Closed,
    Removed,
    /// In use, with no further history.
    Plain,
    /// A fault was reported this many days ago, and mended within a week.
    Mended(i32),
}

const FACILITY_SCENARIOS_TO_GENERATE: [FacilityScenario; 11] = [
    FacilityScenario::Agreed,
    FacilityScenario::Open,
    FacilityScenario::Well,
    FacilityScenario::Promised,
    FacilityScenario::Corrected,
    FacilityScenario::Closed,
    FacilityScenario::Late,
    FacilityScenario::Ending,
    FacilityScenario::Dismissed,
    FacilityScenario::Removed,
    FacilityScenario::Plain,
];

/// A village of the main town has this many facilities, and any other has one. Each has one more for every
/// `HOUSEHOLDS_PER_EXTRA_FACILITY` households.
const FACILITIES_PER_MAIN_VILLAGE: usize = 2;
const HOUSEHOLDS_PER_EXTRA_FACILITY: usize = 70;

/// Generates a village's facilities. `turn` is the village's 0-based index in the county.
pub(super) fn generate_facilities(
    book: &mut WriteQueue,
    world: &CountyModel,
    village: &Village,
    turn: usize,
) -> Result<()> {
    let shown = village.elder.is_some();
    let least = if village.main { FACILITIES_PER_MAIN_VILLAGE } else { 1 };
    for n in 0..least + village.household_count() / HOUSEHOLDS_PER_EXTRA_FACILITY {
        let Some(hamlet) = village.hamlets.get(n % village.hamlets.len().max(1)) else { continue };
        let turn = turn * 7 + n;
        // The showcase village's first facility is the road; the others cycle through the lists.
        let (fate, told) = match shown && n == 0 {
            true => (Some(&FacilityScenario::Shown), FACILITY_SPECS.first()),
            false => (
                FACILITY_SCENARIOS_TO_GENERATE.get(turn % FACILITY_SCENARIOS_TO_GENERATE.len()),
                FACILITY_SPECS.get(turn % FACILITY_SPECS.len()),
            ),
        };
        let (fate, told) = fate.zip(told).context("a facility and its fate")?;
        let fate = if village.main { *fate } else { pick_ordinary_scenario(book, world, turn) };
        FacilityGenerator { world, village, hamlet, told }.generate_facility_with_history(book, fate)?;
    }
    Ok(())
}

/// The main town shows every state. Elsewhere upkeep works, as it mostly does.
fn pick_ordinary_scenario(book: &mut WriteQueue, world: &CountyModel, turn: usize) -> FacilityScenario {
    let oldest = world.when.year.from.days_until(world.when.today) - 10;
    match turn % 5 {
        0 => FacilityScenario::Well,
        _ => FacilityScenario::Mended(book.draw.random_int_in_range(8..=oldest)),
    }
}

/// A random point in a village or hamlet, formatted as a user would type it.
pub(super) fn random_coordinates_text(book: &mut WriteQueue, place: civic::people::place::PlaceCode) -> String {
    super::map::random_point(place, &mut book.draw).map(|point| point.to_string()).unwrap_or_default()
}

/// The contact line of a village's committee.
pub(super) fn committee_contact(village: &Village) -> String {
    format!("{}{}值班电话 0715-6300000", village.place.name, village.committee_name())
}

struct FacilityGenerator<'w> {
    world: &'w CountyModel,
    village: &'w Village,
    hamlet: &'w Hamlet,
    told: &'static FacilitySpec,
}

impl FacilityGenerator<'_> {
    fn committee_actor(&self) -> Actor {
        self.village.committee.to_audit_actor()
    }
    fn days_ago(&self, ago: i32) -> Day {
        self.world.when.days_ago(ago)
    }

    fn generate_facility_with_history(&self, book: &mut WriteQueue, fate: FacilityScenario) -> Result<()> {
        let entered_on = match fate {
            FacilityScenario::Mended(_) => self.world.when.year.from.plus_days(5),
            _ => self.days_ago(85),
        };
        let mut one = self.create_facility(book, entered_on)?;
        match fate {
            FacilityScenario::Shown => {
                self.adopt_upkeep_agreement(book, &one, 40, Some(400), None)?;
                let mut fault = self.report_inspection_finding(book, &mut one, 20, InspectionFinding::Defect)?;
                self.answer_fault_report(book, &mut fault, 18, Some(self.days_ago(10)))?;
                self.mend_fault(book, &mut one, &mut fault, 12)?;
                self.create_roster(book, &one, 4, true)?;
            }
            FacilityScenario::Agreed => {
                self.adopt_upkeep_agreement(book, &one, 30, None, None)?;
                self.create_roster(book, &one, 2, true)?;
            }
            FacilityScenario::Well => {
                self.report_inspection_finding(book, &mut one, 5, InspectionFinding::Well)?;
            }
            FacilityScenario::Open => {
                self.report_inspection_finding(book, &mut one, 1, InspectionFinding::Defect)?;
            }
            FacilityScenario::Late => {
                self.report_inspection_finding(book, &mut one, 40, InspectionFinding::Defect)?;
            }
            FacilityScenario::Promised => {
                let mut fault = self.report_inspection_finding(book, &mut one, 6, InspectionFinding::Defect)?;
                self.answer_fault_report(book, &mut fault, 4, Some(self.days_ago(-5)))?;
            }
            FacilityScenario::Dismissed => {
                let mut fault = self.report_inspection_finding(book, &mut one, 15, InspectionFinding::Defect)?;
                let at = self.world.when.timestamp_capped_at_now(self.days_ago(13), 10, 0);
                fault =
                    fault.dismiss("去看了，是别处的，已经转告", self.days_ago(13)).allowed("putting a report aside")?;
                self.save_settled_fault(book, &mut one, &mut fault, AuditVerb::Close, at)?;
            }
            FacilityScenario::Corrected => {
                let first = self.adopt_upkeep_agreement(book, &one, 60, None, None)?;
                self.adopt_upkeep_agreement(book, &one, 10, None, Some(first))?;
                self.create_roster(book, &one, 2, false)?;
            }
            FacilityScenario::Ending => {
                let old = self.adopt_upkeep_agreement(book, &one, 80, None, None)?;
                let mut ended =
                    old.end("用的人换了，另外再谈", self.days_ago(50)).allowed("the end of a convention")?;
                book.queue_update(
                    &mut ended,
                    AuditVerb::End,
                    self.committee_actor(),
                    self.world.when.timestamp_capped_at_now(self.days_ago(50), 9, 0),
                );
                self.adopt_upkeep_agreement(book, &one, 40, Some(10), None)?;
                let terms = self.build_upkeep_agreement_terms(1, None, "每月一次")?;
                let at = self.world.when.timestamp_capped_at_now(self.days_ago(1), 16, 0);
                let draft =
                    convention::create_draft_agreement(&one, terms, None, (book.new_id(at), at)).allowed("a draft")?;
                book.queue_insert(&draft, AuditVerb::Create, self.committee_actor(), at);
            }
            FacilityScenario::Closed => {
                let at = self.world.when.timestamp_capped_at_now(self.days_ago(3), 9, 0);
                let shut = one.close_temporarily("旁边在施工，先不要用").allowed("closing a facility")?;
                self.save_facility_change(book, &mut one, shut, AuditVerb::Close, at);
            }
            FacilityScenario::Removed => {
                let at = self.world.when.timestamp_capped_at_now(self.days_ago(8), 9, 0);
                let gone = one.mark_removed("并到新的一处了").allowed("taking a facility out")?;
                self.save_facility_change(book, &mut one, gone, AuditVerb::End, at);
            }
            FacilityScenario::Plain => {}
            FacilityScenario::Mended(ago) => {
                let mut fault = self.report_inspection_finding(book, &mut one, ago, InspectionFinding::Defect)?;
                let days = book.draw.random_int_in_range(1..=5);
                self.mend_fault(book, &mut one, &mut fault, ago - days)?;
            }
        }
        Ok(())
    }

    fn save_facility_change(
        &self,
        book: &mut WriteQueue,
        one: &mut Facility,
        after: Facility,
        verb: AuditVerb,
        at: civic::time::Timestamp,
    ) {
        *one = Facility { version: one.version, ..after };
        book.queue_update(one, verb, self.committee_actor(), at);
    }

    fn create_facility(&self, book: &mut WriteQueue, day: Day) -> Result<Facility> {
        let at = self.world.when.timestamp_capped_at_now(day, 10, 0);
        let told = self.told;
        let owner = format!("{}集体", self.village.place.name);
        let contact = committee_contact(self.village);
        let point = random_coordinates_text(book, self.hamlet.place.code);
        let form = FacilityForm {
            name: told.name,
            kind: told.kind,
            spot: told.spot,
            owner: &owner,
            user: told.user,
            manager: told.manager,
            contact: &contact,
            standard: told.standard,
            mode: told.mode,
            cost: told.cost.0,
            cost_source: told.cost.1,
            warranty_until: None,
            at: &point,
        };
        let sheet = facility::parse_facility_details(&form).allowed("a facility")?;
        let number = book.next_public_number(&self.village.abbreviation, day.year());
        let cause = FacilityOrigin::Old(self.hamlet.place.id, told.since);
        let one =
            facility::register_facility(cause, sheet, (book.new_id(at), number, day)).allowed("entering a facility")?;
        book.queue_insert(&one, AuditVerb::Create, self.committee_actor(), at);
        Ok(one)
    }

    fn build_upkeep_agreement_terms(
        &self,
        ago: i32,
        until: Option<i32>,
        how_often: &str,
    ) -> Result<convention::UpkeepAgreementTerms> {
        let told = self.told;
        let form = UpkeepAgreementForm {
            parties: told.user,
            area: told.spot,
            what: told.standard,
            how_often,
            money: if told.cost.1.is_empty() { "不用钱" } else { told.cost.1 },
            trouble: "先由管护的人商量，谈不拢请村调解委员会",
            from: Some(self.days_ago(ago)),
            until: until.map(|ahead| self.days_ago(-ahead)),
            village_rules: false,
            filing: "",
            meeting: None,
            agreed_by: told.user,
        };
        convention::parse_upkeep_agreement_terms(&form, None).allowed("a convention")
    }

    fn adopt_upkeep_agreement(
        &self,
        book: &mut WriteQueue,
        one: &Facility,
        ago: i32,
        until: Option<i32>,
        before: Option<UpkeepAgreement>,
    ) -> Result<UpkeepAgreement> {
        let at = self.world.when.timestamp_capped_at_now(self.days_ago(ago), 15, 0);
        let often = if before.is_some() { "每月两次" } else { "每周一次" };
        let terms = self.build_upkeep_agreement_terms(ago, until, often)?;
        let replaces = before.as_ref().map(|before| (before, "天热草长得快，多做一次"));
        let mut made =
            convention::create_draft_agreement(one, terms, replaces, (book.new_id(at), at)).allowed("a draft")?;
        book.queue_insert(&made, AuditVerb::Create, self.committee_actor(), at);
        let standing: Vec<UpkeepAgreement> = before.iter().cloned().collect();
        made = made.put_in_force(None, &standing, self.days_ago(ago)).allowed("a convention in force")?;
        if let Some(before) = before {
            let mut gone = before.mark_replaced(&made, self.days_ago(ago)).allowed("a convention that was replaced")?;
            book.queue_update(&mut gone, AuditVerb::End, self.committee_actor(), at);
        }
        book.queue_update(&mut made, AuditVerb::Activate, self.committee_actor(), at);
        Ok(made)
    }

    fn report_inspection_finding(
        &self,
        book: &mut WriteQueue,
        one: &mut Facility,
        ago: i32,
        finding: InspectionFinding,
    ) -> Result<Inspection> {
        let day = self.days_ago(ago);
        let at = self.world.when.timestamp_capped_at_now(day, 8, 30);
        let path = self.village.place_path_of(self.hamlet.place.id);
        let words = if finding == InspectionFinding::Defect { self.told.broken } else { "" };
        let form =
            InspectionForm { finding, words, photo: None, audio: None, point: None, resident: None, helper: None };
        let code = ReceiptCode::generate(&mut book.draw);
        let id = book.new_id(at);
        let rules = self.world.rules_in_force(&path, day);
        let (note, after) = inspection::create_inspection(one, &form, &rules, (id, code, day, at)).allowed("a note")?;
        book.queue_insert(&note, AuditVerb::Create, Actor::ANONYMOUS_OR_SYSTEM, at);
        if after != *one {
            *one = after;
            book.queue_update(one, AuditVerb::Change, Actor::ANONYMOUS_OR_SYSTEM, at);
        }
        Ok(note)
    }

    fn answer_fault_report(
        &self,
        book: &mut WriteQueue,
        fault: &mut Inspection,
        ago: i32,
        promised: Option<Day>,
    ) -> Result<()> {
        let at = self.world.when.timestamp_capped_at_now(self.days_ago(ago), 11, 0);
        *fault = fault.record_answer("看过了，安排人去修", promised, self.days_ago(ago)).allowed("an answer")?;
        book.queue_update(fault, AuditVerb::Answer, self.committee_actor(), at);
        Ok(())
    }

    fn mend_fault(&self, book: &mut WriteQueue, one: &mut Facility, fault: &mut Inspection, ago: i32) -> Result<()> {
        let day = self.days_ago(ago);
        *fault = fault.mark_repaired(self.told.mended, day, day).allowed("mending")?;
        self.save_settled_fault(book, one, fault, AuditVerb::Close, self.world.when.timestamp_capped_at_now(day, 17, 0))
    }

    fn save_settled_fault(
        &self,
        book: &mut WriteQueue,
        one: &mut Facility,
        fault: &mut Inspection,
        verb: AuditVerb,
        at: civic::time::Timestamp,
    ) -> Result<()> {
        book.queue_update(fault, verb, self.committee_actor(), at);
        book.mirror(one, Some(one.restore_if_no_open_defects(0)), self.committee_actor(), at);
        Ok(())
    }

    /// Creates an eight-week roster with half of its places taken.
    fn create_roster(&self, book: &mut WriteQueue, one: &Facility, people: u32, open: bool) -> Result<()> {
        let today = self.world.when.today;
        let day = self.days_ago(2);
        let at = self.world.when.timestamp_capped_at_now(day, 9, 0);
        let title = format!("{}轮值", self.told.name);
        let mut made = roster::create_facility_roster(one, &title, "下雨天不做，来不了随时退", book.new_id(at))
            .allowed("a roster")?;
        book.queue_insert(&made, AuditVerb::Create, self.committee_actor(), at);
        let number = people.to_string();
        let form = ShiftSeriesForm {
            from: Some(today.plus_days(2)),
            every: ShiftLength::Week,
            times: "8",
            task: self.told.task,
            people: &number,
        };
        let slots = roster::create_shifts(&made, &form, 0, day, &mut || book.new_id(at)).allowed("turns")?;
        let mut adults = self
            .hamlet
            .homes
            .iter()
            .filter_map(|home| home.adults(today).next())
            .map(|listed| listed.resident.id)
            .cycle();
        for (n, slot) in slots.iter().enumerate() {
            let mut slot = slot.clone();
            book.queue_insert(&slot, AuditVerb::Create, self.committee_actor(), at);
            let mut taken = Vec::new();
            for place in 0..people / 2 {
                let Some(resident) = adults.next() else { break };
                let home = [self.village.place.id];
                let taker = RosterVolunteer {
                    resident,
                    home: &home,
                    helper: None,
                    show_name: (n + taken.len()) % 2 == 0,
                    remind: false,
                };
                let with = (book.new_id(at), day);
                let one = roster::sign_up_for_shift((&made, &slot), &taken, &taker, self.village.place.id, with)
                    .allowed("a turn")?;
                let one = one.with_offered_for_takeover(n == 1 && place == 0);
                let written = one.clone();
                book.queue_unaudited_write(move |tx| store::manage::roster::insert_sign_up(tx, &written));
                taken.push(one);
            }
            if n == 7 {
                slot = slot.cancel(today).allowed("calling a turn off")?;
                book.queue_update(
                    &mut slot,
                    AuditVerb::Cancel,
                    self.committee_actor(),
                    self.world.when.timestamp_capped_at_now(today, 8, 0),
                );
            }
        }
        if !open {
            made = made.close().allowed("closing a roster")?;
            book.queue_update(
                &mut made,
                AuditVerb::Close,
                self.committee_actor(),
                self.world.when.timestamp_capped_at_now(today, 8, 30),
            );
        }
        Ok(())
    }
}
