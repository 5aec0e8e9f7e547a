//! The small jobs of the demo's past. All texts are invented.

use super::picture::{self, Drawing};
use super::programme_works::{BrandTexts, CaseTexts, township_brand};
use super::story::VillageTerrain;
use civic::build::resource::Trade;
use civic::lifecycle::matter::Category;

#[derive(Clone, Copy)]
pub(crate) struct SmallJob {
    pub(crate) need: &'static str,
    pub(crate) work: &'static str,
    /// What exists afterwards. `{n}` stands for a quantity that follows from the cost.
    pub(crate) thing: &'static str,
    pub(crate) category: Category,
    /// `{n}` stands for a number of households.
    pub(crate) beneficiaries: &'static str,
    pub(crate) ground: VillageTerrain,
    /// `None` for a job that needs no money, and so no talk.
    pub(crate) payment: Option<PaidJob>,
}

#[derive(Clone, Copy)]
pub(crate) struct PaidJob {
    pub(crate) yuan: i32,
    /// The quantity that `yuan` buys.
    pub(crate) quantity: i32,
    pub(crate) before: Option<Drawing>,
    pub(crate) after: Drawing,
    /// What the township's branch brings, and how many units.
    pub(crate) help: Option<(Trade, i64)>,
}

const fn unpaid(
    need: &'static str,
    work: &'static str,
    thing: &'static str,
    category: Category,
    beneficiaries: &'static str,
) -> SmallJob {
    SmallJob { need, work, thing, category, beneficiaries, ground: VillageTerrain::Any, payment: None }
}

const fn paid(yuan: i32, quantity: i32, after: Drawing) -> PaidJob {
    PaidJob { yuan, quantity, before: None, after, help: None }
}

impl PaidJob {
    const fn instead_of(self, before: Drawing) -> Self {
        Self { before: Some(before), ..self }
    }

    const fn helped_with(self, trade: Trade, units: i64) -> Self {
        Self { help: Some((trade, units)), ..self }
    }
}

impl SmallJob {
    const fn costing(self, payment: PaidJob) -> Self {
        Self { payment: Some(payment), ..self }
    }

    const fn only_on(self, ground: VillageTerrain) -> Self {
        Self { ground, ..self }
    }
}

/// The demo's first page and its tour find these two by `work`, and the `demo-text-` words translate them.
pub(crate) const POND_RAILING: SmallJob =
    unpaid("村口的水塘没有护栏", "给村口的水塘装护栏", "村口水塘的护栏", Category::Green, "塘边十二户和上学的孩子")
        .costing(paid(2400, 1, picture::POND_WITH_RAILING).instead_of(picture::OPEN_POND));
pub(crate) const POTHOLES: SmallJob =
    unpaid("巷子里坑坑洼洼", "填平巷子里的坑洼", "补平的{n}米巷道", Category::Road, "巷子两边{n}户")
        .costing(paid(1500, 40, picture::HALF_PAVED_LANE).instead_of(picture::FLOODED_LANE));
pub(crate) const POTHOLES_CASE: CaseTexts = CaseTexts {
    title: "十天补平一条巷",
    problem: "巷子里坑坑洼洼，雨天积水，骑车的人摔过两回。",
    process: "开一次屋场会，当场议定怎么做、花多少钱。理事会动手，做完请监督委员会来看。",
    result: "40米巷道补平了，从反映到办成不到十天。",
    failed: "开会时几户在外打工的人家没有问到。",
};

pub(crate) const ESTATE_DRAIN: SmallJob =
    unpaid("小区3栋门口一下雨就积水", "给小区3栋门口修排水沟", "3栋门口的{n}米排水沟", Category::Drainage, "3栋24户")
        .costing(paid(1800, 15, picture::COVERED_DITCH).instead_of(picture::FLOODED_LANE));

const WASHING_POND_RAILING: SmallJob =
    unpaid("洗衣的塘边没有遮拦", "给洗衣的塘边装栏杆", "{n}米塘边栏杆", Category::Safety, "塘边{n}户").costing(
        paid(2800, 30, picture::POND_WITH_RAILING).instead_of(picture::OPEN_POND).helped_with(Trade::Design, 1),
    );
const BAMBOO_FENCE: SmallJob =
    unpaid("娃们总在塘边玩，大人不放心", "用自家的竹子扎塘边篱笆", "{n}米竹篱笆", Category::Safety, "塘边{n}户")
        .costing(
            paid(650, 60, picture::POND_WITH_BAMBOO).instead_of(picture::OPEN_POND).helped_with(Trade::Carpentry, 2),
        );
const BACK_DITCH: SmallJob =
    unpaid("屋后的水沟堵了", "疏通屋后的水沟，加上盖板", "{n}米盖板水沟", Category::Drainage, "沟边{n}户").costing(
        paid(2200, 40, picture::COVERED_DITCH).instead_of(picture::FLOODED_LANE).helped_with(Trade::Cement, 20),
    );
const FALLOW_FIELD: SmallJob =
    unpaid("畈里有一片田荒了三年", "合伙翻耕撂荒田，种上油菜", "{n}亩油菜田", Category::Farming, "合种的{n}户")
        .costing(paid(2900, 30, picture::RAPE_FIELD).helped_with(Trade::Farming, 2));
const LOTUS_CORNER: SmallJob =
    unpaid("塘角长满了水葫芦", "捞掉水葫芦，栽上荷花", "{n}亩荷花塘", Category::Green, "塘边{n}户")
        .costing(paid(1600, 6, picture::LOTUS_POND).helped_with(Trade::Truck, 1))
        .only_on(VillageTerrain::Water);
const FIELD_PATH: SmallJob =
    unpaid("下田的小路塌了一截", "修好下田的小路", "{n}米田间小路", Category::Farming, "下田的{n}户")
        .costing(paid(2600, 120, picture::RICE_FIELD_TRACK).helped_with(Trade::Gravel, 6))
        .only_on(VillageTerrain::Plain);
const LAMP_BULBS: SmallJob =
    unpaid("路口的灯不亮了", "换上库房里的灯泡", "重新亮起的路口灯", Category::Light, "走夜路的{n}户");
const DOOR_LANE: SmallJob =
    unpaid("门前一段土路，雨天全是泥", "给门前的土路铺上水泥", "{n}米入户水泥路", Category::Road, "巷子里{n}户")
        .costing(paid(2950, 20, picture::PAVED_LANE).instead_of(picture::FLOODED_LANE).helped_with(Trade::Mixer, 1));

/// The list ends with varied pictures, because the newest jobs fill the gallery's first page.
pub(crate) const SMALL_JOBS: [SmallJob; 26] = [
    unpaid("书屋总是锁着门", "排班开放书屋", "周末开门的书屋", Category::Culture, "有娃的{n}户"),
    unpaid("井台长了青苔，打水容易滑", "刷净井台，凿出防滑纹", "防滑的井台", Category::Water, "用这口井的{n}户"),
    unpaid("快递要到镇上去取", "请小卖部代收快递", "小卖部里的快递点", Category::Other, "常收快递的{n}户"),
    unpaid("柴堆占了半条巷子", "一起把柴堆挪进院子", "能过三轮车的巷子", Category::Road, "巷子里{n}户"),
    unpaid("喇叭坏了，听不到通知", "接好喇叭的线", "修好的广播喇叭", Category::Affairs, "坡上{n}户"),
    unpaid("农药瓶丢在田边", "用旧桶做几个回收桶", "四个农药瓶回收桶", Category::Waste, "种田的{n}户"),
    unpaid("上坡的台阶没有扶手", "用旧钢管装一道扶手", "坡道上的扶手", Category::Care, "坡上{n}户"),
    WASHING_POND_RAILING,
    LAMP_BULBS,
    FIELD_PATH,
    unpaid("树枝挡住了拐弯的路", "把挡路的树枝锯掉", "看得清来车的弯道", Category::Green, "骑车过路的{n}户"),
    BACK_DITCH,
    unpaid("垃圾桶离井太近", "把垃圾桶挪到下风口", "远离水井的垃圾点", Category::Waste, "用这口井的{n}户"),
    unpaid("茶园的排水沟淤了", "清通茶园的排水沟", "{n}米茶园排水沟", Category::Farming, "种茶的{n}户")
        .costing(paid(1400, 300, picture::TEA_HILL).helped_with(Trade::Farming, 1))
        .only_on(VillageTerrain::Hill),
    unpaid("活动室的门关不严", "把活动室的门修好", "不漏风的活动室", Category::Venue, "常来坐的{n}户"),
    LOTUS_CORNER,
    unpaid("晒场边堆着废砖", "用废砖砌几个花池", "晒场边的三个花池", Category::Green, "晒场边{n}户"),
    DOOR_LANE,
    unpaid("公用水龙头一直滴水", "给水龙头换个垫圈", "不再滴水的公用水龙头", Category::Water, "附近{n}户"),
    FALLOW_FIELD,
    unpaid("候车的长凳松了", "把候车的长凳钉牢", "两条候车长凳", Category::Venue, "等车的{n}户"),
    unpaid("河边泊船的木台缺了板", "给泊船的木台换板", "换了{n}块板的泊船台", Category::Safety, "有船的{n}户")
        .costing(paid(1900, 20, picture::FERRY_LANDING).helped_with(Trade::Carpentry, 2))
        .only_on(VillageTerrain::Water),
    unpaid("老人不会在手机上交电费", "每周三在活动室教用手机", "每周一次的手机课", Category::Care, "有老人的{n}户"),
    BAMBOO_FENCE,
    unpaid("公示栏的字太小", "公示改用大字", "大字公示栏", Category::Affairs, "常来看的{n}户"),
    unpaid("橘园的小路被雨冲坏了", "垫平橘园的小路", "{n}米橘园小路", Category::Farming, "种橘的{n}户")
        .costing(paid(1700, 200, picture::ORCHARD_TRACK).helped_with(Trade::Truck, 1)),
];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum JobEnding {
    /// The work is promised or arranged, and not yet done.
    InHand,
    /// No resident said anything about it.
    Done,
    Confirmed,
    /// A resident said "not yet". The committee reported it again, and the resident has not confirmed that.
    Disputed,
    /// The committee gave its promise up, for this reason. Only for a job without a payment.
    GivenUp(&'static str),
}

/// A job with a story of its own.
pub(crate) struct ToldJob {
    pub(crate) job: SmallJob,
    /// The abbreviation of the village.
    pub(crate) village: &'static str,
    /// How far into the year the need was raised.
    pub(crate) percent: i32,
    pub(crate) ending: JobEnding,
    pub(crate) case: Option<CaseTexts>,
    pub(crate) brand: Option<BrandTexts>,
}

const fn told(job: SmallJob, village: &'static str, percent: i32, ending: JobEnding) -> ToldJob {
    ToldJob { job, village, percent, ending, case: None, brand: None }
}

const fn feature(name: &'static str, description: &'static str, praise: Option<&'static str>) -> Option<BrandTexts> {
    Some(BrandTexts { name, description, praise, is_for_village: true })
}

pub(crate) static TOLD_JOBS: [ToldJob; 8] = [
    ToldJob {
        case: Some(CaseTexts {
            title: "自家竹子扎起塘边篱笆",
            problem: "塆里的孩子总在塘边玩。装钢护栏要几千元，村集体拿不出。",
            process: "屋场会上有人说，山上有的是竹子。有竹子的出竹子，没有的出工，只买铁丝和桐油。\n分会请来一位木匠，教大家打桩、编篱。",
            result: "60米竹篱笆围住了水塘，没请施工队，只花了600元。",
            failed: "竹子两三年就要换。扎的时候没有说好以后谁出竹子，还要再议。",
        }),
        brand: township_brand("以工换料", "有料的出料，没有料的出工，一样算一份。", "没有钱的塆子也办得成事。"),
        ..told(BAMBOO_FENCE, "LZ", 66, JobEnding::Confirmed)
    },
    ToldJob {
        case: Some(CaseTexts {
            title: "撂荒田种上了油菜",
            problem: "畈里三十亩田的主人都在外打工，田荒了三年，草比人高。",
            process: "理事会挨个给田主打电话，说好借田不收租，人回来随时还。\n留在家里的几户合伙翻耕，分会的农技员帮着选种。",
            result: "30亩撂荒田种上了油菜，收成按出工分。",
            failed: "有两块田的主人没有联系上，只好空着。借田最好趁过年人齐的时候说。",
        }),
        brand: feature("借田合种", "在外的人借出田，在家的人合伙种。", Some("田不荒了，田主也放心。")),
        ..told(FALLOW_FIELD, "SG", 94, JobEnding::Confirmed)
    },
    ToldJob {
        brand: feature("一塘一景", "每个塆子认管一口塘，自己定种什么。", Some("花钱少，年年有人管。")),
        ..told(LOTUS_CORNER, "LT", 40, JobEnding::Confirmed)
    },
    ToldJob {
        brand: feature("门前三包", "各家管好自己门前。", None),
        ..told(DOOR_LANE, "YL", 52, JobEnding::Confirmed)
    },
    told(
        unpaid("想在村口建个停车场", "把村口的空地平整成停车场", "村口停车场", Category::Venue, ""),
        "MA",
        56,
        JobEnding::GivenUp("选的地是基本农田，不能占用。"),
    ),
    told(
        unpaid("想在塆里打一口深井", "请打井队来试钻", "塆里的深井", Category::Water, ""),
        "BSH",
        33,
        JobEnding::GivenUp("试钻了两处都没有水，改为申请接自来水。"),
    ),
    told(
        unpaid("老人中午吃饭没有着落", "在活动室试办中餐", "老年食堂", Category::Care, ""),
        "CY",
        80,
        JobEnding::GivenUp("报名的只有四位老人，请不起做饭的人。"),
    ),
    told(
        unpaid("晒场一下雨就存水", "在晒场边开一条浅沟", "晒场边的排水浅沟", Category::Drainage, "用晒场的{n}户"),
        "HD",
        100,
        JobEnding::Disputed,
    ),
];

/// A group of remarks in the county's field survey (大调研).
pub(crate) struct SurveyTheme {
    pub(crate) remarks: [&'static str; 3],
    pub(crate) summary: &'static str,
    pub(crate) category: Category,
    pub(crate) sequel: ThemeSequel,
}

pub(crate) enum ThemeSequel {
    /// It became this job, in the village with this abbreviation.
    Job(SmallJob, &'static str),
    /// Why nothing is done about it.
    Reason(&'static str),
}

pub(crate) static SURVEY_THEMES: [SurveyTheme; 5] = [
    SurveyTheme {
        remarks: ["塘边要有个栏杆", "洗衣的塘太深了", "怕娃掉到塘里"],
        summary: "洗衣塘边缺少防护",
        category: Category::Safety,
        sequel: ThemeSequel::Job(WASHING_POND_RAILING, "NT"),
    },
    SurveyTheme {
        remarks: ["屋后的沟不通", "水沟该清了", "沟里的水漫到门口"],
        summary: "房前屋后排水不畅",
        category: Category::Drainage,
        sequel: ThemeSequel::Job(BACK_DITCH, "SY"),
    },
    SurveyTheme {
        remarks: ["下田的路不好走", "田边小路塌了", "板车下不了田"],
        summary: "田间小路年久失修",
        category: Category::Farming,
        sequel: ThemeSequel::Job(FIELD_PATH, "YOF"),
    },
    SurveyTheme {
        remarks: ["路口的灯坏了", "晚上路口太黑", "灯泡没人换"],
        summary: "路灯损坏后无人维修",
        category: Category::Light,
        sequel: ThemeSequel::Job(LAMP_BULBS, "SP"),
    },
    SurveyTheme {
        remarks: ["想通公交车", "班车太少了", "进城要走五里路去等车"],
        summary: "希望班车开到山里的村",
        category: Category::Road,
        sequel: ThemeSequel::Reason("进山的两座桥限重，班车过不了。已报县交通部门，桥改建以后再开线。"),
    },
];
