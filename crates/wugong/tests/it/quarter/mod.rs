//! One village of an empty county lives its first quarter, by desks and menus alone. The story counts everybody's forms.
//!
//! A form is a page that somebody sends, a preview too. Signing in is counted apart.

mod jobs;
mod money;
mod needs;
mod start;
mod village;

use crate::survey::ids;
use civic::cash::cashbook::SigningWay;
use civic::id::MatterId;
use needs::Channel::{Door, Online};
use village::Person::{Chair, Clerk, County, Resident, Supervisor, Township};
use village::Subject::{Disclosures, Jobs, Money, Needs, SetUp};
use village::{Subject, Village};

const LAMP: &str = "村口路灯不亮";
const DITCH: &str = "西巷水沟堵了";
const BINS: &str = "垃圾桶满了没人清";
const POTHOLE: &str = "村道上有个坑";
const SPEAKER: &str = "广播喇叭不响";
const TAP: &str = "公厕水龙头坏了";
const WEEDS: &str = "路边杂草太高";

const STEPS: jobs::Job = jobs::Job { title: "塘边修台阶", yuan: 2500 };
const MIRROR: jobs::Job = jobs::Job { title: "路口装反光镜", yuan: 120 };
const CHANNEL: jobs::Job = jobs::Job { title: "修灌溉渠", yuan: 5000 };

fn live_april(village: &Village) {
    village.begin_day("2026-04-02");
    needs::promise(village, Online, LAMP);
    needs::answer(village, Online, "我儿子得了尿毒症，想申请低保", "带上材料到村委会填表");
    needs::open_discussion(village, CHANNEL.title);

    village.begin_day("2026-04-08");
    needs::report_done(village, LAMP);
    needs::settle_on_the_spot(village, "晒场上停了车", "已经挪走了");
    let meeting = jobs::call_formal_meeting(village, CHANNEL, "2026-04-14");
    money::pay_bills(village, &[("灯泡", 35), ("打印纸", 120)]);

    village.begin_day("2026-04-14");
    needs::answer(village, Online, "今年的医保怎么交", "在手机上交，也可以到村委会交");
    needs::promise(village, Door, DITCH);
    jobs::hold_formal_meeting(village, &meeting);

    village.begin_day("2026-04-20");
    needs::report_done(village, DITCH);
    needs::open_discussion(village, STEPS.title);
    needs::merge(village, "塘边洗衣的地方该有台阶", STEPS.title);
    jobs::agree_in_the_yard(village, STEPS);
    money::pay_bills(village, &[("清沟的工钱", 300), ("村部电费", 186)]);

    village.begin_day("2026-04-27");
    needs::settle_on_the_spot(village, "有人在田里烧秸秆", "已经去劝住了");
    needs::promise(village, Online, BINS);
    jobs::finish_small_job(village, STEPS);
    money::pay_bills(village, &[("扫帚和铁锹", 96), ("宽带费", 100)]);
}

fn live_may(village: &Village) {
    village.begin_day("2026-05-06");
    needs::report_done(village, BINS);
    needs::answer(village, Door, "老伴中风了，残疾证怎么办", "到村委会领申请表");
    money::close_month(village);
    money::disclose(village, "财务");
    jobs::begin_resolved_job(village, CHANNEL);

    village.begin_day("2026-05-12");
    needs::remove_danger(village, "大树倒在路上", "下午叫人锯开");
    needs::promise(village, Online, POTHOLE);
    money::pay_bills(village, &[("锯树的工钱", 200), ("垃圾清运", 900)]);

    village.begin_day("2026-05-18");
    needs::report_done(village, POTHOLE);
    needs::refuse(village, "想在村口建牌楼", "村里没有这笔钱");
    jobs::finish_resolved_job(village, CHANNEL);
    money::pay_bills(village, &[("补路的水泥", 260), ("村部电费", 174)]);

    village.begin_day("2026-05-25");
    needs::answer(village, Online, "养老金认证怎么做", "带身份证到村委会，我们帮您做");
    needs::settle_on_the_spot(village, "活动室的门锁着", "已经开了门");
    needs::promise(village, Door, SPEAKER);

    village.begin_day("2026-05-29");
    needs::report_done(village, SPEAKER);
    needs::pass_on(village, "手机信号太差", "镇电信所");
    money::pay_bills(village, &[("修喇叭", 80), ("桶装水", 60)]);
}

fn live_june(village: &Village) {
    village.begin_day("2026-06-03");
    needs::answer(village, Online, "儿媳妇的户口怎么迁过来", "带结婚证和户口本到派出所办");
    needs::open_discussion(village, MIRROR.title);
    money::close_month(village);
    if village.is_on_paper() {
        jobs::check_final_account(village, CHANNEL);
    }
    money::disclose(village, "财务");
    jobs::agree_in_the_yard(village, MIRROR);

    village.begin_day("2026-06-09");
    needs::promise(village, Online, TAP);
    needs::settle_on_the_spot(village, "巷子里堆了沙", "已经叫人铲走了");
    jobs::finish_small_job(village, MIRROR);
    money::pay_bills(village, &[("水龙头", 45), ("硒鼓", 150)]);

    village.begin_day("2026-06-15");
    needs::report_done(village, TAP);
    needs::answer(village, Door, "我满八十了，高龄津贴怎么领", "带身份证和存折来登记");

    village.begin_day("2026-06-22");
    needs::promise(village, Online, WEEDS);
    needs::answer(village, Online, "我家想翻建老屋，要什么手续", "先到村委会填申请表");
    money::pay_bills(village, &[("村部电费", 210), ("公开栏的玻璃", 130)]);

    village.begin_day("2026-06-26");
    needs::report_done(village, WEEDS);
    needs::settle_on_the_spot(village, "水渠的闸没有开", "已经开闸放水");
    money::pay_bills(village, &[("割草的工钱", 240)]);
}

fn live_quarter(signing: SigningWay) -> Village {
    let village = start::set_up("2026-04-01", signing);
    live_april(&village);
    live_may(&village);
    live_june(&village);

    village.begin_day("2026-07-02");
    money::close_month(&village);
    money::disclose(&village, "财务");
    money::disclose(&village, "村务");

    println!("{signing:?}\n{}", village.format_counts());
    assert_eq!(["need", "meeting", "bill"].map(|table| village.count_rows(table)), [26, 4, 20]);
    assert_eq!(village.town.verify().problems, []);

    let desk = village.employ(Clerk, Needs).open("/work?tab=all&who=me");
    let owed = ["/needs/", "/promises/", "/bills/", "/doorstep/", "/hang-out"];
    let left: std::collections::BTreeSet<_> =
        desk.links("").into_iter().filter(|link| owed.iter().any(|part| link.contains(part))).collect();
    assert_eq!(left.len(), 1, "only the need that was passed on: {}", desk.text());
    desk.says("手机信号太差").shows("status-referred");

    let needs = crate::overview::read_figure(&village.town.visitor(), "/p/429990101201/overview", "figures/needs");
    assert_eq!(needs, Some(26));
    village
}

fn count_forms(village: &Village, subject: Subject) -> [usize; 6] {
    [Clerk, Chair, Supervisor, Township, County, Resident].map(|who| village.forms(who, subject))
}

/// What a visitor reads: each month's totals and lines, and the bills of the three jobs.
fn read_public_sums(village: &Village) -> Vec<String> {
    let town = &village.town;
    let get =
        |path: String| serde_json::from_slice::<serde_json::Value>(&town.visitor().get(&path).ok().bytes).unwrap();
    let mut sums = Vec::new();

    for month in ids(town, "SELECT id FROM month_end WHERE county_id = $1 AND state = 'checked' ORDER BY month") {
        let sheet = get(format!("/api/v1/month-ends/{month}/sheet")).to_string();
        let figures = sheet.split([',', '{', '}']).filter(|field| field.contains("_fen\":"));
        sums.extend(figures.map(str::to_owned));
    }
    for job in ids(town, "SELECT matter_id FROM bill WHERE county_id = $1 AND matter_id IS NOT NULL ORDER BY number") {
        let number = town.read(move |tx| tx.get(MatterId::from(job))).number.unwrap();
        let text = town.visitor().get(&format!("/m/{number}")).ok().text();
        sums.extend(
            [STEPS, CHANNEL, MIRROR].iter().filter(|job| text.contains(job.title)).map(|job| job.title.to_owned()),
        );
    }
    sums
}

#[test]
fn a_village_lives_its_first_quarter_on_sqlite() {
    let here = live_quarter(SigningWay::Here);
    assert_eq!(count_forms(&here, SetUp), [4, 1, 1, 1, 6, 0]);
    assert_eq!(count_forms(&here, Needs), [35, 0, 0, 0, 0, 17]);
    assert_eq!(count_forms(&here, Jobs), [17, 0, 4, 0, 0, 0]);
    assert_eq!(count_forms(&here, Money), [46, 20, 23, 3, 0, 0]);
    assert_eq!(count_forms(&here, Disclosures), [4, 0, 0, 0, 0, 0]);
    assert_eq!([Needs, Jobs, Money].map(|subject| here.sign_ins(Clerk, subject)), [1, 6, 7]);

    let paper = live_quarter(SigningWay::Paper);
    assert_eq!(count_forms(&paper, Money), [6, 0, 3, 3, 0, 0]);
    for subject in [SetUp, Needs, Jobs, Disclosures] {
        assert_eq!(count_forms(&paper, subject), count_forms(&here, subject), "{subject:?}");
    }

    let sums = read_public_sums(&here);
    assert!(sums.len() >= 3 * 4 + 20 + 3, "{sums:?}");
    assert_eq!(read_public_sums(&paper), sums);
}
