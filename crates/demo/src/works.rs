//! Generates the end of a demo project: works diary, acceptance with defects, award claim and payment, and final
//! account. Everything goes through `civic`, so an award whose conditions do not hold is not claimed.

use super::matter_run::MatterSimulation;
use super::world::StaffMember;
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::build::acceptance::{
    self, Acceptance, AcceptanceForm, AcceptanceLevel, AcceptanceLineForm, AcceptanceVerdict, Defect, DefectForm,
};
use civic::build::award::{
    AwardInputs, NonAwardFunding, calculate_award, list_non_award_income, remaining_amount, split_into_instalments,
};
use civic::build::claim::{self, Claim, ClaimForm, Payment, PaymentForm, PaymentKind};
use civic::build::contribution::ReceivingAccountKind;
use civic::build::final_account::{self, ConfirmedProjectTotals, FinalAccountForm, SpendingLineForm};
use civic::build::project::{BudgetResourceKind, Project};
use civic::build::workday::Workdays;
use civic::build::works::{self, DiaryNoteForm};
use civic::decide::resolution::Resolution;
use civic::ground::Grounded;
use civic::id::AccountId;
use civic::money::{Fen, sum_amounts};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::ValueWithRuleRef;
use civic::rules::award::{AwardRequirement, AwardScheme};
use civic::stage::{MatterProgress, Stage, StageCondition};
use civic::time::Day;

/// How far a project gets after its works.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ProjectOutcome {
    /// Conditionally accepted; a defect is still open.
    Defects,
    /// Accepted and kept up, and its survey is running.
    Surveyed,
    /// Accepted; the award is claimed and pending.
    Claimed,
    /// The award is approved and partly paid; one payment awaits confirmation.
    Paid,
    /// Everything due is paid, and the final account is posted.
    Accounted,
}

/// A diary note: progress, quality, safety, delivered material, witnesses.
type ConstructionDiaryNote = (&'static str, &'static str, &'static str, &'static str, &'static str);

const DIARY_TEXTS: [[ConstructionDiaryNote; 4]; 6] = [
    [
        ("放线、清表，挖了40米基槽", "", "路口拉了绳子，放了牌子", "", "监督小组两人"),
        ("基槽挖完，夯了两遍", "量了三处，深度够", "", "碎石18方", "监督小组组长"),
        ("垫层铺平，浇第一段混凝土", "试块留了一组", "戴了手套和胶鞋", "混凝土12方", "监督小组组长"),
        ("浇完最后一段，盖草帘洒水", "表面平，没有蜂窝", "", "", "监督小组两人"),
    ],
    [
        ("把旧盖板撬起来，淤泥清了两车", "", "沟边不让小孩靠近", "", "塆长"),
        ("砌东边沟墙，用了老石头", "灰缝补了几处", "", "水泥20包，砂3方", "监督小组一人"),
        ("砌西边沟墙，下雨停了半天", "", "雨天没有上工", "", "监督小组一人"),
        ("盖板铺齐，试了水，流得通", "有一块不平，垫好了", "", "盖板36块", "监督小组两人"),
    ],
    [
        ("挖坑立杆，五根都立直了", "", "高处的活请了电工", "灯杆5根", "村委会副主任"),
        ("穿线接头，埋管40厘米深", "接头都包好了", "断了电再接的", "电缆180米", "监督小组组长"),
        ("装灯头，晚上试亮", "有一盏不亮，换了", "", "灯头5个", "用灯的几户都来看了"),
        ("回填，清场", "", "", "", "监督小组一人"),
    ],
    [
        ("拆了旧墙，能用的砖码好", "", "拆墙时路上不走人", "", "监督小组两人"),
        ("下基脚，铺第一层砖", "基脚加宽了10厘米", "", "砖3200块", "监督小组组长"),
        ("砌到一人高，搭了架子", "垂线量过，是直的", "架子绑牢了才上人", "", "监督小组一人"),
        ("抹灰、勾缝，垃圾运走", "", "", "砂2方，石灰10包", "监督小组两人"),
    ],
    [
        ("清塘埂上的杂树和草", "", "用油锯的人戴了护具", "", "用水户三人"),
        ("分层填土，一层一层夯", "夯了五遍，踩不动", "", "黏土60方", "监督小组组长"),
        ("换涵管，两头砌了护口", "接口抹了两遍", "塘水先放到涵管以下", "涵管6节", "监督小组两人"),
        ("蓄水一夜，没有渗", "", "", "", "用水户都来看了"),
    ],
    [
        ("场地推平，低的地方填了土", "", "机械倒车有人看着", "", "监督小组一人"),
        ("铺碎石，压了三遍", "坡度往沟里走，不积水", "", "碎石40方", "监督小组组长"),
        ("铺砖，边上收了口", "缝有宽有窄，返了一段", "", "透水砖2600块", "监督小组两人"),
        ("种了六棵桂花，装了两条凳", "", "", "桂花6棵，石凳2条", "来帮工的八户"),
    ],
];

/// The demo defects, each with the party that must fix it.
const DEFECT_TEXTS: [(&str, &str); 6] = [
    ("盖板缺两块", "施工队"),
    ("转弯处积水，要加一个雨水口", "理事会"),
    ("有一段边沿没有收口", "施工队"),
    ("栏杆两处没有焊牢", "施工队"),
    ("余土还堆在路边", "理事会"),
    ("有一处接头没有包好", "电工班组"),
];

const WORK_QUALITY_ASSESSMENT_TEXTS: [&str; 6] = [
    "平整，水往沟里走，和图纸一样",
    "尺寸都量过，比计划的少3米，因为绕开了一棵老樟树",
    "材料有合格证，试块送镇上压过",
    "沟通水，晚上灯都亮",
    "砌得直，灰缝有几处补过",
    "下过两场大雨，没有积水",
];

const ACCEPTANCE_INSPECTOR_TEXTS: [&str; 4] = [
    "村委会主任、监督小组三人、用的人两户",
    "村委会副主任、监督小组组长、镇村建办干部",
    "理事会会长、监督小组两人、塆长",
    "村委会主任、村务监督委员会主任、用水户三人",
];

const FINAL_ACCOUNT_REVIEW_TEXTS: [&str; 4] =
    ["对过票据，和台账一致", "有两张票是手写的，补了说明", "", "砂石少买了两方，钱退回来了，票在第七页"];

const SURPLUS_USE_TEXTS: [&str; 4] =
    ["留作以后清沟、换灯头的钱，花一笔记一笔", "买两块警示牌，剩的存着", "留作雨季前的检修", "补种死掉的几棵树"];

const SHORTFALL_FUNDING_TEXTS: [&str; 3] =
    ["村集体先垫，质保金到了补上", "差的由村集体从今年的公益金里出", "理事会的人自愿再凑，凑齐了写进账本"];

fn pick_random_item<T: Copy>(book: &mut WriteQueue, all: &[T]) -> Result<T> {
    let at = book.draw.random_index_below(all.len());
    all.get(at).copied().context("something to pick")
}

/// Writes one diary note on each of `days`.
pub(super) fn write_diary(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    days: &[Day],
) -> Result<()> {
    let notes = match course.story.works {
        Some(works) => works.diary.map(|progress| (progress, "", "", "", "监督小组两人")),
        None => pick_random_item(book, &DIARY_TEXTS)?,
    };
    for (on, (progress, quality, safety, material, seen)) in days.iter().zip(notes) {
        let (at, today) = course.advance_clock_to(*on, 18, 30);
        let form = DiaryNoteForm { on: Some(today), line: None, progress, quality, safety, material, seen, photos: 0 };
        let with = (book.new_id(at), at, today);
        let note = works::create_diary_note(project, &form, Vec::new(), with).allowed("a note of the diary")?;
        book.queue_insert(&note, AuditVerb::Create, course.committee_actor(), at);
        course.update_last_activity_time(book, at);
    }
    Ok(())
}

/// The actual cost of a budget line as form input in yuan: slightly below the plan.
fn random_actual_cost(book: &mut WriteQueue, planned: Fen) -> String {
    let percent = i64::from(book.draw.random_int_in_range(93..=99));
    Fen::new(planned.as_i64() / 100 * percent / 1000 * 1000).to_string()
}

/// Enters and confirms the acceptance. Its defects are fixed and rechecked, unless `end` is `Defects`.
pub(super) fn generate_acceptance_inspection(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &mut Project,
    end: ProjectOutcome,
    (from, until): (Day, Day),
) -> Result<Acceptance> {
    let (at, today) = course.advance_clock_to(from, 10, 30);
    let told = course.story.works;
    let conditional = end == ProjectOutcome::Defects || (told.is_none() && book.draw.is_true_with_percent_chance(40));
    let asked = told.map_or_else(|| book.draw.random_int_in_range(12..=46), |works| i32::from(works.households));
    let content = asked * book.draw.random_int_in_range(84..=100) / 100;
    let (content, asked) = (content.to_string(), asked.to_string());
    let money: Vec<String> = project
        .budget
        .lines
        .iter()
        .filter_map(|line| line.amount)
        .map(|amount| random_actual_cost(book, amount))
        .collect();
    let workdays = course.workdays().to_string();
    let mut costs = money.iter();
    let lines = project
        .budget
        .lines
        .iter()
        .map(|line| match line.cover {
            BudgetResourceKind::Money => {
                AcceptanceLineForm { quantity: "", amount: costs.next().map_or("", String::as_str) }
            }
            BudgetResourceKind::Labour => AcceptanceLineForm { quantity: "", amount: &workdays },
            BudgetResourceKind::Things => AcceptanceLineForm { quantity: "按计划", amount: "" },
        })
        .collect();
    let (what, owner) = pick_random_item(book, &DEFECT_TEXTS)?;
    let defects =
        if conditional { vec![DefectForm { what, due_on: Some(today.plus_days(20)), owner }] } else { Vec::new() };
    let form = AcceptanceForm {
        level: if book.draw.is_true_with_percent_chance(25) { AcceptanceLevel::Town } else { AcceptanceLevel::Village },
        held_on: Some(today),
        lines,
        quality: if told.is_some() {
            "尺寸都量过，和方案一致"
        } else {
            pick_random_item(book, &WORK_QUALITY_ASSESSMENT_TEXTS)?
        },
        members: pick_random_item(book, &ACCEPTANCE_INSPECTOR_TEXTS)?,
        opinion: (&content, &asked),
        verdict: if conditional { AcceptanceVerdict::Conditional } else { AcceptanceVerdict::Pass },
        defects,
        papers: 1,
    };
    let paper = course.paper.clone().context("a photo of a signed sheet")?.queue_file_row(book, at);
    let (committee, supervision) = (course.village.committee.account, course.village.supervision.clone());
    let with = (book.new_id(at), Some(committee), at, today);
    let defect_id = book.new_id(at);
    let (mut one, defects) =
        acceptance::create_acceptance_with_defects(project, &form, vec![paper], &[], with, &mut || defect_id)
            .allowed("an acceptance")?;
    let actor = course.committee_actor();
    book.queue_insert(&one, AuditVerb::Create, actor, at);
    for defect in &defects {
        book.queue_insert(defect, AuditVerb::Create, actor, at);
    }
    let (at, today) = course.advance_clock_to(from.plus_days(1), 15, 0);
    one = one.confirm(Some(supervision.account), today).allowed("a second person at an acceptance")?;
    book.queue_update(&mut one, AuditVerb::Certify, supervision.to_audit_actor(), at);
    if end != ProjectOutcome::Defects {
        let mut mended: Vec<Defect> = Vec::new();
        for defect in defects {
            let (at, today) = course.advance_clock_to(until, 9, 0);
            let mut defect = defect.mark_repaired(Some(committee), today).allowed("something mended")?;
            book.queue_update(&mut defect, AuditVerb::Change, actor, at);
            let (at, today) = course.advance_clock_to(until, 16, 0);
            defect = defect.confirm_repair(Some(supervision.account), today).allowed("something looked at again")?;
            book.queue_update(&mut defect, AuditVerb::Certify, supervision.to_audit_actor(), at);
            mended.push(defect);
        }
        let (at, today) = course.advance_clock_to(until, 16, 10);
        let passed = one.pass_if_all_defects_rechecked(&mended, today);
        if passed != one {
            one = passed;
            book.queue_update(&mut one, AuditVerb::Change, supervision.to_audit_actor(), at);
        }
        book.mirror(project, one.apply_to_project(project, today).ok(), supervision.to_audit_actor(), at);
        let progress = MatterProgress { projects: vec![project.clone()], defects: mended, ..MatterProgress::default() };
        course.advance_stages(book, StageCondition::Acceptance, &progress, supervision.to_audit_actor());
        let met = progress.met_conditions(&course.matter, today);
        course.matter = course.matter.open_stage(Stage::Manage, &met, &[]).allowed("the gate before managing")?;
        book.queue_update(&mut course.matter, AuditVerb::Open, actor, at);
    }
    course.update_last_activity_time(book, at);
    Ok(one)
}

/// The project's ledger totals: the households' gifts and their days of labour.
fn ledger_totals(course: &MatterSimulation<'_>, given: Fen) -> ConfirmedProjectTotals {
    ConfirmedProjectTotals {
        residents: given,
        days: Workdays::from_quarter_days(i64::from(course.workdays()) * 4),
        ..ConfirmedProjectTotals::default()
    }
}

fn account_and_role(holder: &StaffMember) -> (AccountId, StaffRole) {
    (holder.account, holder.role)
}

/// Claims the award under the scheme in force when the plan was published. Returns `None` if a condition does not hold.
fn claim_award(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    passed: &Acceptance,
    given: Fen,
    on: Day,
) -> Result<Option<(Claim, ValueWithRuleRef<AwardScheme>)>> {
    let (at, today) = course.advance_clock_to(on, 9, 20);
    let published = project.published_on.unwrap_or(today);
    let path = course.village.place_path_of(course.hamlet.place.id);
    let Some(ruled) = course.world.rules_in_force(&path, published).award_schemes().into_iter().next() else {
        return Ok(None);
    };
    let (village, year) = (course.village.place.id, today.year());
    let has = |own: bool| {
        let of = book.awarded.iter().filter(|(of, when, _)| *when == year && (!own || *of == village));
        of.fold(Fen::default(), |all, (_, _, one)| all.plus(*one))
    };
    let other = list_non_award_income(&project.budget, &ledger_totals(course, given), None, false);
    let known = AwardInputs {
        cash: given,
        labour: ledger_totals(course, given).days,
        cost: Some(passed.actual_cost()),
        planned: project.budget.total_money(),
        others: Some(NonAwardFunding {
            money: sum_amounts(other.iter().filter_map(|row| row.amount)),
            awards: Fen::default(),
        }),
        came: course.came,
        content: passed.public_satisfaction_counts(),
        there: vec![
            AwardRequirement::Resolution,
            AwardRequirement::Acceptance,
            AwardRequirement::Upkeep,
            AwardRequirement::Diary,
        ],
        village_has: has(true),
        all_have: has(false),
        ..AwardInputs::default()
    };
    let reckoned = calculate_award(&ruled.value, &known);
    if !reckoned.gaps.is_empty() || reckoned.award <= Fen::default() {
        return Ok(None);
    }
    let name = format!("{}经济合作社", course.village.place.name);
    let form = ClaimForm { account: Some(ReceivingAccountKind::Collective), account_name: &name };
    let with = (book.new_id(at), Some(course.village.committee.account), at, today);
    let standing = project.in_force().allowed("a claim of an award")?;
    let one = claim::create_claim((&standing, village), (&ruled.rule, &reckoned, &known), &form, &[], with)
        .allowed("a claim of an award")?;
    book.awarded.push((village, year, one.award));
    book.queue_insert(&one, AuditVerb::Create, course.committee_actor(), at);
    course.update_last_activity_time(book, at);
    Ok(Some((one, ruled)))
}

/// Generates the award and the final account, up to `end`. `day` maps a percentage of the project's time span to a day.
pub(super) fn generate_award(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    (passed, resolution): (&Acceptance, &Resolution),
    given: Fen,
    (end, day): (ProjectOutcome, &dyn Fn(i32) -> Day),
) -> Result<()> {
    let made = claim_award(book, course, project, passed, given, day(64))?;
    let (mut paid, mut approved) = (Vec::new(), None);
    if let Some((mut claim, ruled)) = made.filter(|_| end != ProjectOutcome::Claimed) {
        let township = course.township()?;
        let officer = &township.officer;
        let (at, today) = course.advance_clock_to(day(68), 10, 0);
        claim = claim
            .on_ground(project.ground)
            .approve(account_and_role(officer), "材料齐，按办法批", today)
            .allowed("an approved claim")?;
        book.queue_update(&mut claim, AuditVerb::Certify, officer.to_audit_actor(), at);
        let due = |today: Day| {
            claim::award_payable_by_today(&ruled.value, claim.award, project.begun_on, project.ended_on, today)
        };
        for (n, amount) in split_into_instalments(&ruled.value, claim.award).0.into_iter().enumerate() {
            let hundredths = if n == 0 { 72 } else { 78 };
            let (at, today) = course.advance_clock_to(day(hundredths), 11, 0);
            book.receipts += 1;
            let office = format!("{}财政所", township.place.name);
            let voucher = format!("{}年记账{}号", today.year(), book.receipts);
            let typed = amount.to_string();
            let form = PaymentForm {
                kind: PaymentKind::Paid,
                amount: &typed,
                day: Some(today),
                office: &office,
                voucher: &voucher,
                corrects: None,
                reason: "",
            };
            let with = (book.new_id(at), Some(officer.account), at, today);
            let mut payment =
                claim::create_payment(&claim, &form, &paid, due(today), with).allowed("a payment of an award")?;
            book.queue_insert(&payment, AuditVerb::Create, officer.to_audit_actor(), at);
            if n == 0 || end == ProjectOutcome::Accounted {
                let (at, today) = course.advance_clock_to(day(hundredths + 2), 9, 40);
                let second = course.village.supervision.clone();
                payment = payment.confirm(account_and_role(&second), today).allowed("a payment on the account")?;
                book.queue_update(&mut payment, AuditVerb::Certify, second.to_audit_actor(), at);
            }
            paid.push(payment);
            course.update_last_activity_time(book, at);
        }
        approved = Some((claim, ruled));
    }
    if end != ProjectOutcome::Accounted {
        return Ok(());
    }
    let spent = generate_final_account(book, course, project, passed, (given, &paid, resolution), day)?;
    let Some(approved) = approved else { return Ok(()) };
    let (at, today) = course.advance_clock_to(day(88), 15, 30);
    let now = AwardInputs { cost: Some(spent), ..approved.0.known.clone() };
    let afresh = claim::recalculate_claims(std::slice::from_ref(&approved), &now)
        .pop()
        .flatten()
        .context("a claim that stands")?;
    if let Some((mut claim, settlement)) = claim::settle_claim(&approved.0, &afresh, (book.new_id(at), at, today)) {
        let actor = course.village.supervision.to_audit_actor();
        book.queue_insert(&settlement, AuditVerb::Create, actor, at);
        book.queue_update(&mut claim, AuditVerb::Correct, actor, at);
    }
    Ok(())
}

/// Writes the final account and has it checked. Returns its cost, which is slightly below that of the acceptance.
fn generate_final_account(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    passed: &Acceptance,
    (given, paid, resolution): (Fen, &[Payment], &Resolution),
    day: &dyn Fn(i32) -> Day,
) -> Result<Fen> {
    let (at, _) = course.advance_clock_to(day(84), 14, 0);
    let books = ConfirmedProjectTotals { awards: claim::confirmed_total(paid), ..ledger_totals(course, given) };
    let rows = final_account::build_income_lines(&project.budget, &books);
    let typed: Vec<String> = rows
        .iter()
        .map(|row| if row.from_books { String::new() } else { row.planned.unwrap_or_default().to_string() })
        .collect();
    let spent: Vec<(String, String, String)> = (1_u32..)
        .zip(&passed.lines)
        .map(|(n, line)| {
            let refund = Fen::new(if n == 1 { 4_000 } else { 0 });
            let amount = line
                .amount
                .map(|n| remaining_amount(n, refund).to_string())
                .or(line.days.map(|n| n.to_string()))
                .unwrap_or_default();
            let voucher = if line.amount.is_some() { format!("票{}至{}", n * 3 - 2, n * 3) } else { String::new() };
            (line.quantity.clone().unwrap_or_default(), amount, voucher)
        })
        .collect();
    let came = rows.iter().filter_map(|row| row.amount.or(row.planned)).map(Fen::as_i64).sum::<i64>();
    let rest = came.saturating_sub(passed.actual_cost().as_i64());
    let form = FinalAccountForm {
        income: typed.iter().map(String::as_str).collect(),
        lines: spent.iter().map(|(quantity, amount, voucher)| SpendingLineForm { quantity, amount, voucher }).collect(),
        rest_use: if rest > 0 && course.story.works.is_some() {
            "留作管护费，花一笔记一笔"
        } else if rest > 0 {
            pick_random_item(book, &SURPLUS_USE_TEXTS)?
        } else {
            pick_random_item(book, &SHORTFALL_FUNDING_TEXTS)?
        },
        returns_rest: false,
    };
    let with = (book.new_id(at), Some(course.village.committee.account), at);
    let mut one = final_account::create_account(project, &books, &form, Some(resolution), &[], with)
        .allowed("a final account")?;
    book.queue_insert(&one, AuditVerb::Create, course.committee_actor(), at);
    let (at, today) = course.advance_clock_to(day(88), 15, 30);
    let supervision = course.village.supervision.clone();
    let opinion = pick_random_item(book, &FINAL_ACCOUNT_REVIEW_TEXTS)?;
    let path = course.village.place_path_of(course.hamlet.place.id);
    let rules = course.world.rules_in_force(&path, today);
    one = one
        .approve_and_publish(account_and_role(&supervision), opinion, &rules, today)
        .allowed("a checked final account")?;
    book.queue_update(&mut one, AuditVerb::Certify, supervision.to_audit_actor(), at);
    course.update_last_activity_time(book, at);
    Ok(one.total_spent())
}
