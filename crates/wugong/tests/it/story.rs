//! One matter as people live it: from a slip of paper to a road that the whole village has something of, by the pages and forms that
//! they use, and back again from the plate on the road to the first slip. One function a step, each on its day.

use crate::contribution::{confirm, entered, paper, receipted};
use crate::meeting::{address, call_form, lane};
use crate::need::{code_of, filled, row};
use crate::page::Visitor;
use crate::resolution::{object, photo, post, sweep};
use crate::room::{come, count_form, doors};
use crate::town::{Town, on_both};
use crate::{acceptance, account, award, honour, manage, need_work, project, survey, topic};
use civic::id::{HouseholdId, ResidentId};
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::StaffRole;

/// What the committee makes of the first slip, for everybody to read.
const TITLE: &str = "西巷雨天积水";
const PUBLIC_TEXT: &str = "西巷口雨天积水，行人过不去。";
/// What people raise their hands for.
const MOTION: &str = "换大管，每户自愿出一半";

/// 竹溪村, with those who meet in this matter again and again.
struct Village<'t> {
    town: &'t Town,
    /// Somebody of the committee.
    committee: Visitor,
    /// Somebody of the supervision committee.
    supervision: Visitor,
    /// Anybody at all, not signed in.
    anybody: Visitor,
    /// The 48 households of the lane, each with one of its people.
    households: Vec<(HouseholdId, ResidentId)>,
    /// The grown son of the first household.
    son: ResidentId,
}

impl<'t> Village<'t> {
    fn new(town: &'t Town) -> Self {
        let households = lane(town, 48);
        Self {
            town,
            committee: town.staff(StaffRole::Committee, town.village),
            supervision: town.staff(StaffRole::Supervision, town.village),
            anybody: town.visitor(),
            son: town.villager(town.hamlet, households[0].0, "葛小川"),
            households,
        }
    }

    /// A stage's page names what keeps it shut.
    fn refuses(&self, number: &str, stage: &str, missing: &str) {
        let gate = self.anybody.get(&format!("/m/{number}/stages/{stage}")).ok();
        gate.says("未开始").says(missing).shows("condition-missing");
    }
}

fn slip(code: ReceiptCode) -> String {
    format!("/s/{}", code.to_digit_string())
}

#[test]
fn from_the_first_slip_to_what_everybody_shares_and_back() {
    on_both(|town| {
        let here = Village::new(town);
        let first = a_woman_without_a_phone_tells_a_helper(&here);
        let (number, second) = a_neighbour_says_the_same_and_both_become_one(&here, first);
        both_have_their_answer_in_time(&here, [first, second]);
        the_yard_talks_it_over(&here, &number);
        those_who_are_heard_before_the_village_agree(&here, &number);
        let meeting = every_household_is_called(&here, &number);
        the_village_raises_its_hands(&here, &meeting);
        let posting = the_decision_hangs_out(&here, &number);
        somebody_objects_and_is_answered(&here, &posting);
        let project = a_road_is_planned_while_the_decision_still_hangs(&here, &number);
        the_last_day_is_over_and_works_begin(&here, &posting, &project);
        people_give_money_work_and_stones(&here, &project);
        the_road_is_built_and_looked_at_twice(&here, &number, &project);
        the_award_comes_and_the_books_hang_out(&here, &number, &project);
        let facility = the_road_gets_a_plate_and_people_who_keep_it(&here, &number);
        people_say_how_it_was_done_and_a_lid_is_put_right(&here, &number);
        everybody_reads_what_came_of_it(&here, &number);

        from_the_plate_one_walks_back_to_the_first_slip(&here, &facility);
        from_each_slip_one_walks_forward_to_the_case(&here, [first, second]);
        assert_eq!(town.verify().problems, []);
    });
}

fn a_woman_without_a_phone_tells_a_helper(here: &Village<'_>) -> ReceiptCode {
    let first = need_work::helped(here.town);
    let paper = here.anybody.get(&slip(first)).ok().says("收到了").says("还有5天").open("/s/{code}/slip").ok();
    paper.says(&first.to_string()).shows("demo-text-village").hides("葛婆婆");
    first
}

/// The public number of the matter, and the neighbour's own slip.
fn a_neighbour_says_the_same_and_both_become_one(here: &Village<'_>, first: ReceiptCode) -> (String, ReceiptCode) {
    let answer = need_work::taking_up(&here.committee, &row(here.town, first), TITLE, PUBLIC_TEXT);
    answer.set("reply", "四月底前清沟，开会商量换大管。").send().is(303);
    let matter = here.anybody.get(&slip(first)).ok().links(TITLE).remove(0);
    let number = matter.trim_start_matches("/m/").to_owned();
    assert!(number.starts_with("ZX-2026-"), "{number}");

    here.town.at("2026-04-14 8:00");
    let neighbour = here.town.visitor();
    let form = filled(&neighbour, "西巷口雨天积水走不过去", "西巷").set("reply", "sms").set("phone", "13900001234");
    let sent = form.send().is(303);
    let second = code_of(&sent);
    let alike = sent.follow().ok().shows("need-alike-title").form_ending("/same").set("same", &number);
    alike.send().is(303).follow().ok().says(&format!("您说和这件是同一回事：{TITLE}"));

    let asked = need_work::page_of(&here.committee, &row(here.town, second)).ok().shows("needs-same-said");
    asked.form_ending("/merge").send().is(303).follow().ok().says("已并入");
    here.anybody.get(&matter).ok().says(PUBLIC_TEXT).shows("matter-merged-credit");
    (number, second)
}

fn both_have_their_answer_in_time(here: &Village<'_>, [first, second]: [ReceiptCode; 2]) {
    here.town.at("2026-04-15 9:00");
    let asked = row(here.town, first);
    for code in [first, second] {
        here.anybody.get(&slip(code)).ok().shows("status-in_progress").says("四月底前清沟").omits("days-over");
    }
    // The neighbour reads it on the phone; the helper carries it to the woman without one.
    let messages = here.town.messages();
    let message = messages.last().unwrap();
    assert!(message.to == "13900001234" && message.text.contains("四月底前清沟"), "{}", message.text);
    let page = need_work::page_of(&here.committee, &asked).ok();
    page.form_ending("/arrived").press("how", "handed").is(303);
    here.anybody.get(&slip(first)).ok().says("4月15日已书面送达");
}

fn the_yard_talks_it_over(here: &Village<'_>, number: &str) {
    here.town.at("2026-04-16 19:00");
    topic::make_topic(&here.committee, number);
    let talk = topic::hold_talk(&here.town.staff(StaffRole::Facilitator, here.town.village), number);
    here.anybody.get(&talk).ok().says("路要高出门前沟").omits("point-nobody");
    let matter = here.anybody.get(&format!("/m/{number}")).ok();
    matter.says("西巷排水怎么修").says("150,000元").says("3,000元").says("屋场会上大家发了言");
}

fn those_who_are_heard_before_the_village_agree(here: &Village<'_>, number: &str) {
    let path = format!("/m/{number}/prepare");
    here.committee.get(&path).ok().says("尚未登记：党支部提议");
    for (body, on, counts) in [
        ("branch", "2026-04-14", ["", "", "", ""]),
        ("two_committees", "2026-04-15", ["", "", "", ""]),
        ("members_meeting", "2026-04-16", ["12", "9", "8", "1"]),
    ] {
        let form = here.committee.get(&path).ok().form_ending("/step").set("body", body).set("on", on);
        let counted = ["eligible", "present", "in_favour", "against"].into_iter().zip(counts);
        counted.fold(form, |form, (name, n)| form.set(name, n)).send().is(303);
    }
    here.committee.get(&path).ok().shows("prepare-steps-whole").omits("step-lack-not-taken");
}

/// The address of the meeting.
fn every_household_is_called(here: &Village<'_>, number: &str) -> String {
    let call = |held_on: &str| {
        call_form(&here.committee, number, "2026-04-16", held_on).set("mode", "villagers_assembly.household")
    };
    // The law leaves ten full days between the notice and the assembly.
    call("2026-04-26").send().is(422).says("要隔满10天，最早4月27日");
    let called = call("2026-04-27").send().is(303);
    let meeting = address(&called);
    here.anybody.get(&format!("{meeting}/notice")).ok().says("到32户才能表决").hides("西巷7号");
    meeting
}

fn the_village_raises_its_hands(here: &Village<'_>, meeting: &str) {
    here.town.at("2026-04-27 19:30");
    let (roll, motions) = (format!("{meeting}/roll"), format!("{meeting}/motions"));
    let open = here.committee.get(&roll).ok().form_ending("/open");
    open.set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);
    // The son stands in for his household; somebody of another one does not.
    let (son, neighbour) = (here.son.to_string(), here.households[1].1.to_string());
    let doors = doors(&here.committee, meeting);
    let door = doors.iter().find(|door| door.values("resident").contains(&son.as_str())).unwrap();
    door.clone().forge("resident", &neighbour).send().is(422).shows("refusal-attendance-not-of-household");
    door.clone().set("resident", &son).send().is(303);
    come(&here.committee, meeting, 38);
    here.committee.get(&roll).ok().says("葛小川到了").says("到了39户").says("够了");

    let put = here.committee.get(&motions).ok().form_ending("/motions").set("affair", "construction");
    let larger_pipe = put.values("option")[1].to_owned();
    put.set("option", &larger_pipe).set("text", MOTION).set("ballot_mode", "hands").send().is(303);
    count_form(&here.committee, meeting, ["35", "2", "2"]).set("dissent", "怕水排到后墙").send().is(303);
    here.committee.get(&roll).ok().form_ending("/close").send().is(303);
    let result = here
        .anybody
        .get(meeting)
        .ok()
        .says("通过需有20户")
        .says("实际赞成35户")
        .shows("outcome-passed")
        .says("怕水排到后墙");
    result.hides("葛小川").hides("西巷7号");
}

/// The address of the posting.
fn the_decision_hangs_out(here: &Village<'_>, number: &str) -> String {
    here.town.at("2026-04-28 9:00");
    let form = here.committee.get(&format!("/m/{number}/resolve")).ok().form_ending("/resolve");
    let made = form.set("who_acts", "村委会").set("deadline", "2026-07-31").send().is(303);
    let resolution = made.location().split('?').next().unwrap();
    here.anybody.get(resolution).ok().shows("resolution-state-recorded");
    let sheet = here.committee.get(&format!("{resolution}/certify")).ok().form_ending("/certify");
    sheet.upload("photo", "sheet.jpg", "image/jpeg", &photo(5)).send().is(303);
    let page = here
        .anybody
        .get(resolution)
        .ok()
        .shows("resolution-state-certified")
        .omits("resolution-state-recorded")
        .says(MOTION);
    page.says("党员大会审议：12人，到9人，同意8人");
    let posting = post(&here.committee, resolution, "2026-04-28");
    here.anybody.get(&posting).ok().says("4月28日到5月13日");
    posting
}

fn somebody_objects_and_is_answered(here: &Village<'_>, posting: &str) {
    here.town.at("2026-05-06 20:00");
    object(&here.anybody, posting, "水往我家后墙排，墙要垮").is(303);
    here.town.at("2026-05-07 9:00");
    let asked = here.committee.get(posting).ok().open("/objections/{id}").ok().says("墙要垮");
    let answer = "沟底加深到四十公分，水往东塘走。";
    asked.form(&asked.path).set("outcome", "stays").set("answer", answer).send().is(303);
    here.anybody.get(posting).ok().says(answer).shows("objection-outcome-stays").hides("墙要垮");
}

/// The address of the project.
fn a_road_is_planned_while_the_decision_still_hangs(here: &Village<'_>, number: &str) -> String {
    here.town.at("2026-05-08 9:00");
    let form = project::said(here.committee.get(&format!("/m/{number}/project")).ok().form_ending("/project"));
    let form = form.set("from", "2026-05-18").set("until", "2026-07-31");
    let draft = project::road(form, "嘉财农〔2026〕8号").send().is(303);
    let project = project::publish(&here.committee, draft.location().split('?').next().unwrap());
    here.anybody.get(&project).ok().says("要150,000元").shows("project-money-covered").says("自愿出工14个工日");
    here.refuses(number, "build", "决议公示期满，异议都答复了");
    project
}

fn the_last_day_is_over_and_works_begin(here: &Village<'_>, posting: &str, project: &str) {
    here.town.at("2026-05-13 23:50");
    let form = here.anybody.get(&format!("{posting}/object")).ok().form_ending("/object").set("text", "路太窄");
    assert_eq!(sweep(here.town), 0, "its last day is not over");
    here.town.at("2026-05-14 0:10");
    form.send().is(422).says("截止到5月13日24点，这条是5月14日收到的，已过期限");
    assert_eq!(sweep(here.town), 1);
    here.town.at("2026-05-18 8:00");
    here.committee.get(&format!("{project}/state")).ok().form_ending("/begin").send().is(303);
}

fn people_give_money_work_and_stones(here: &Village<'_>, project: &str) {
    here.town.at("2026-05-20 9:00");
    // Somebody of the supervision committee lives in a house that gives, too. No page joins such an account to its resident: it is laid.
    let account = here.town.staff_account(StaffRole::Supervision, here.town.village);
    here.town.belongs(account, here.households[1].1);
    let form = receipted(paper(&here.committee, project, "cash")).set("amount", "1000");
    let own = form.set("giver_kind", "household").set("giver", "西巷2号").send().is(303);
    here.town.signed_in(account).get(own.location()).ok().shows("gift-not-you").offers_no("/confirm");

    let others = entered(&here.committee, project, "74000");
    let work = paper(&here.committee, project, "labour").set("task", "清淤").set("people", "11").set("days", "14");
    let work = work.set("line", "3").send().is(303);
    let stones = paper(&here.committee, project, "thing").set("item", "石料").set("quantity", "22方").send().is(303);
    let book = format!("{project}/book");
    here.anybody.get(&book).ok().says("0元收到");
    for contribution in [own.location(), others.as_str(), work.location(), stones.location()] {
        confirm(&here.supervision, contribution);
    }
    here.anybody.get(&book).ok().says("收到75,000元").says("自愿出工14个工日").says("共1样");
}

fn the_road_is_built_and_looked_at_twice(here: &Village<'_>, number: &str, project: &str) {
    here.town.at("2026-05-22 18:00");
    let diary = here.committee.get(&format!("{project}/works/new")).ok().form_ending("/works/new");
    let diary = diary.set("progress", "路基挖了40米").upload("photo", "a.jpg", "image/jpeg", &photo(4));
    diary.send().is(303);
    let works = here.anybody.get(&format!("{project}/works")).ok().says("路基挖了40米");
    assert!(works.html().contains("/photo/"), "everybody sees the photo");

    here.town.at("2026-06-22 17:00");
    here.committee.get(&format!("{project}/state")).ok().form_ending("/built").send().is(303);
    for stage in ["manage", "evaluate"] {
        here.refuses(number, stage, "工程验收合格");
    }
    here.town.at("2026-06-23 10:00");
    acceptance::with_a_defect(acceptance::said(acceptance::form(&here.committee, project))).send().is(303);
    let page = format!("{project}/acceptance");
    here.supervision.get(&page).ok().form_ending("/confirm").send().is(303);
    here.anybody.get(&page).ok().says("46人里40人满意").says("盖板缺两块").says("7月10日以前");
    here.town.at("2026-06-30 9:00");
    here.committee.get(&page).ok().form_ending("/mended").send().is(303);
    here.supervision.get(&page).ok().form_ending("/rechecked").send().is(303);
    here.anybody.get(&page).ok().says("复查合格").says("6月30日验收通过");
}

fn the_award_comes_and_the_books_hang_out(here: &Village<'_>, number: &str, project: &str) {
    here.town.at("2026-07-01 9:00");
    here.anybody.get(&format!("{project}/award")).ok().says("按这个办法可奖补73,000.50元").says("75,000元，全额计入");
    let claim = award::claimed(&here.committee, project);
    let office = here.town.staff(StaffRole::Township, here.town.township);
    office.get(&claim).ok().form_ending("/approve").send().is(303);
    // A twentieth is held back for a year.
    award::paying(&office, &claim, "69350.48").send().is(303);
    here.supervision.get(&claim).ok().form_ending("/confirm").send().is(303);
    here.anybody.get(project).ok().says("奖补已经到账69,350.48元");

    here.town.at("2026-07-06 9:00");
    here.refuses(number, "share", "决算已经公示，异议都答复了");
    let form = account::form(&here.committee, project).set("rest_use", "村集体先垫，质保金到了补上");
    form.send().is(303);
    let page = format!("{project}/account");
    here.supervision.get(&page).ok().form_ending("/check").send().is(303);
    here.anybody.get(&page).ok().says("还差3,650.02元").says("7月6日起公示，到7月21日");
}

/// The address on the plate.
fn the_road_gets_a_plate_and_people_who_keep_it(here: &Village<'_>, number: &str) -> String {
    here.town.at("2026-07-07 9:00");
    let form = here.committee.get(&format!("/m/{number}/facility")).ok().form_ending("/facility");
    let made = manage::told(form).send().is(303);
    let facility = made.location().split('?').next().unwrap().to_owned();
    let plate = here.anybody.get(&format!("{facility}/plate")).ok();
    plate.says(facility.trim_start_matches("/f/")).says("管护方 村委会");

    let convention = manage::draft(&here.committee, &facility);
    here.committee.get(&convention).ok().form_ending("/force").send().is(303);
    here.anybody
        .get(convention.trim_end_matches("/edit"))
        .ok()
        .shows("convention-state-in_force")
        .shows("interval-week");

    let roster = manage::roster(here.town, &here.committee, &facility, "2");
    let volunteer = here.town.resident(here.households[20].1);
    volunteer.get(&roster).ok().form_ending("/take").send().is(303);
    here.anybody.get(&roster).ok().says("要2个人，还差1个");
    facility
}

fn people_say_how_it_was_done_and_a_lid_is_put_right(here: &Village<'_>, number: &str) {
    here.town.at("2026-07-08 9:00");
    let asked = survey::begun(&here.committee, number);
    for (n, (_, resident)) in here.households.iter().take(11).enumerate() {
        let picks = if n == 0 { [2, 2, 3, 1] } else { [5, 4, 4, 2] };
        survey::answer(&here.town.resident(*resident), &asked, picks).is(303);
    }
    here.town.at("2026-07-20 9:00");
    here.committee.get(&format!("{asked}/keep")).ok().form_ending("/close").send().is(303);
    here.anybody.get(&asked).ok().says("问了48份，收回11份").says("答这题的11份里有10份");

    let lid = survey::noted(&here.committee, number);
    here.committee.get(&lid).ok().form_ending("/done").set("evidence", "换了两块盖板").send().is(303);
    here.town.at("2026-07-24 9:00");
    here.supervision
        .get(&lid)
        .ok()
        .form_ending("/recheck")
        .set("finding", "踩上去不动")
        .set("right", "yes")
        .send()
        .is(303);
    here.anybody.get(&lid).ok().says("复查合格");
    here.anybody.get(&format!("/m/{number}/stages/evaluate")).ok().says("已完成");
}

fn everybody_reads_what_came_of_it(here: &Village<'_>, number: &str) {
    here.town.at("2026-07-26 9:00");
    let matter = format!("/m/{number}");

    // The form costs most before its stage is open: it checks the conditions, and then fills itself from the records.
    let case_form = || here.committee.get(&format!("{matter}/case")).ok().says("75,000元");
    assert_eq!(crate::statement_limits::measure_page(here.town, "/m/{number}/case", case_form).1, None);

    let form = here.committee.get(&format!("{matter}/benefit")).ok().form_ending("/benefit");
    let form = form.set("households", "48").set("persons", "49").set("gave_nothing", "9");
    form.set("basis", "按户册数的").send().is(303);
    let case = survey::published(&here.committee, number);
    here.anybody.get(&case).ok().shows("case-lesson").says("头一批沟盖板太薄");

    honour::written(&here.committee, number, ("resident", "葛长7", "连着三天帮着抬石头"));
    here.anybody.get(&matter).ok().shows("benefit-gave-nothing").hides("葛长7");
    let thanked = here.town.resident(here.households[6].1);
    thanked.get("/mine/honours").ok().form_ending("/agree").send().is(303);
    here.anybody.get(&matter).ok().says("谢谢葛长7");
}

fn from_the_plate_one_walks_back_to_the_first_slip(here: &Village<'_>, facility: &str) {
    let project = here.anybody.get(facility).ok().open("/projects/{id}").ok().says("要150,000元");
    let resolution = project.open("/r/{id}").ok().says(MOTION);
    let first = resolution.links("最初的反映").remove(0);
    let (_, place) = first.split_once('#').unwrap();
    let matter = here.anybody.get(&first).ok().says(TITLE).says(&format!("葛家说：{PUBLIC_TEXT}"));
    assert!(matter.html().contains(&format!("id=\"{place}\"")), "the link leads to the slip and not only to its page");
}

fn from_each_slip_one_walks_forward_to_the_case(here: &Village<'_>, slips: [ReceiptCode; 2]) {
    for code in slips {
        let matter = here.anybody.get(&slip(code)).ok().click(TITLE).ok();
        matter.open("/cases/{id}").ok().says("西巷不淹了").says("头一批沟盖板太薄");
    }
}
