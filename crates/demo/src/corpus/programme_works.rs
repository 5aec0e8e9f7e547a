//! The larger works of the programme's year, one in each township, with their cases, brands and bases. All texts are invented.

use super::picture::{self, Drawing};
use civic::build::resource::Trade;
use civic::lifecycle::matter::Category;
use civic::manage::facility::FacilityKind;
use civic::people::practice_base::PracticeBaseTheme;
use civic::share::case::CaseStudyForm;

/// The first hamlet of a village with such works has at least this many households, at every size of the county.
pub(crate) const WORKS_HAMLET_HOUSEHOLDS_MIN: usize = 28;

#[derive(Debug)]
pub(crate) struct CaseTexts {
    pub(crate) title: &'static str,
    pub(crate) problem: &'static str,
    pub(crate) process: &'static str,
    pub(crate) result: &'static str,
    pub(crate) failed: &'static str,
}

impl CaseTexts {
    pub(crate) const fn to_form<'a>(&self, money: &'a str, contact: &'a str) -> CaseStudyForm<'a> {
        let Self { title, problem, process, result, failed } = *self;
        CaseStudyForm { title, problem, process, money, result, failed, contact }
    }
}

/// An entry in the selection of brands (一镇一品牌) or features (一村一特色).
#[derive(Debug)]
pub(crate) struct BrandTexts {
    pub(crate) name: &'static str,
    pub(crate) description: &'static str,
    /// The judges' reason. Without one, the entry stays below the bar.
    pub(crate) praise: Option<&'static str>,
    pub(crate) is_for_village: bool,
}

#[derive(Debug)]
pub(crate) struct BaseTexts {
    pub(crate) name: &'static str,
    pub(crate) theme: PracticeBaseTheme,
    pub(crate) services: &'static str,
    pub(crate) results: &'static str,
}

/// What an association gave or lent.
#[derive(Debug)]
pub(crate) struct Gift {
    pub(crate) giver: &'static str,
    pub(crate) item: &'static str,
    pub(crate) quantity: &'static str,
    pub(crate) trade: Trade,
    pub(crate) units: i64,
}

/// A fault that the households' evaluation found.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MendedFault {
    pub(crate) issue: &'static str,
    pub(crate) fix: &'static str,
    pub(crate) recheck: &'static str,
}

#[derive(Debug)]
pub(crate) struct ProgrammeWorks {
    /// The abbreviation of the village. The works lie in its first hamlet.
    pub(crate) village: &'static str,
    /// How far into the year the need was raised.
    pub(crate) percent: i32,
    pub(crate) category: Category,
    pub(crate) facility: FacilityKind,
    pub(crate) households: u16,
    pub(crate) need: &'static str,
    pub(crate) title: &'static str,
    pub(crate) spot: &'static str,
    pub(crate) work: &'static str,
    pub(crate) yuan: u32,
    /// The option that lost, and its cost.
    pub(crate) other_way: (&'static str, u32),
    pub(crate) thing: &'static str,
    pub(crate) upkeep: &'static str,
    /// The households' days of work. They fall on four equal shifts.
    pub(crate) workdays: u32,
    pub(crate) diary: [&'static str; 4],
    pub(crate) fault: MendedFault,
    /// The branch that advised, and what it did on the site.
    pub(crate) adviser: &'static str,
    pub(crate) advice: &'static str,
    pub(crate) gift: Gift,
    pub(crate) before: Option<Drawing>,
    pub(crate) after: Option<Drawing>,
    pub(crate) case: CaseTexts,
    pub(crate) brand: Option<BrandTexts>,
    /// The base that the adviser runs there afterwards.
    pub(crate) base: Option<BaseTexts>,
}

pub(super) const fn township_brand(
    name: &'static str,
    description: &'static str,
    praise: &'static str,
) -> Option<BrandTexts> {
    Some(BrandTexts { name, description, praise: Some(praise), is_for_village: false })
}

pub(crate) fn find_works_in_village(abbreviation: &str) -> Option<&'static ProgrammeWorks> {
    PROGRAMME_WORKS.iter().find(|works| works.village == abbreviation)
}

pub(crate) static PROGRAMME_WORKS: [ProgrammeWorks; 8] = [
    ProgrammeWorks {
        village: "SJ",
        percent: 100,
        category: Category::Road,
        facility: FacilityKind::Road,
        households: 28,
        need: "东巷还是土路，落雨就成了泥塘，老人不敢出门，三轮车推都推不动。",
        title: "东巷一下雨就蹚水",
        spot: "东巷",
        work: "硬化巷道160米，两边修边沟",
        yuan: 86_000,
        other_way: ("只垫碎石，不修沟", 18_000),
        thing: "160米水泥巷道",
        upkeep: "各家清门前的沟，路面坏了找理事会",
        workdays: 96,
        diary: ["放线、清淤，挖出边沟", "铺碎石垫层，压了三遍", "浇完前80米，盖草帘养护", "全巷浇完，边沟试水"],
        fault: MendedFault {
            issue: "巷口两块沟板松动", fix: "换了沟板，重新坐浆", recheck: "踩过了，不晃"
        },
        adviser: "官桥镇知联会分会",
        advice: "工程师到东巷放线、算用料",
        gift: Gift { giver: "官桥镇商会", item: "水泥", quantity: "60包", trade: Trade::Cement, units: 60 },
        before: Some(picture::FLOODED_LANE),
        after: Some(picture::PAVED_LANE),
        case: CaseTexts {
            title: "东巷雨天不再蹚水",
            problem: "东巷是一条160米的土巷，没有边沟。一下雨就积水，老人和孩子出不了门。",
            process: "起初有人想只垫碎石。屋场会上算过账：碎石年年要补，不如一次修好。小组会议定下铺水泥、修边沟。\n\
                理事会组织施工，各家出工。知联会分会的工程师帮忙放线、算用料，镇商会送来60包水泥。",
            result: "160米土巷修成了水泥路，28户出门不湿鞋，三轮车能开到家门口。",
            failed: "施工那几天挡了两家的路，事先没有打招呼。再办这样的事，开工前要挨户说一声。",
        },
        brand: township_brand(
            "屋场夜话",
            "晚饭后在屋场议事，修不修、怎么修、谁来管，当晚说清。",
            "会开在晚饭后，白天做工的人也说得上话。",
        ),
        base: None,
    },
    ProgrammeWorks {
        village: "XD",
        percent: 14,
        category: Category::Safety,
        facility: FacilityKind::Bridge,
        households: 26,
        need: "渡口的跳板朽了，踩上去直晃，挑担子过河的人都提心吊胆。",
        title: "老渡口的跳板朽了",
        spot: "老渡口",
        work: "重修渡口栈台18米，换防滑木板",
        yuan: 42_000,
        other_way: ("只换朽了的几块板", 3_600),
        thing: "18米渡口栈台",
        upkeep: "船工每天看一遍，汛期前理事会检修",
        workdays: 48,
        diary: ["拆掉旧跳板，清理岸坡", "打下十二根桩", "架好横梁，刷了桐油", "铺完木板，渡船试靠"],
        fault: MendedFault {
            issue: "早上有露水，板面打滑", fix: "加钉了防滑条", recheck: "清早去走过，不滑了"
        },
        adviser: "渡口镇知联会分会",
        advice: "到渡口量水位，定栈台的高度",
        gift: Gift {
            giver: "渡口镇商会", item: "运木料的货车", quantity: "2天", trade: Trade::Truck, units: 2
        },
        before: None,
        after: Some(picture::FERRY_LANDING),
        case: CaseTexts {
            title: "老渡口换了新栈台",
            problem: "渡口的木跳板用了二十年，朽得发晃。对岸有田的人家，天天要挑担从上面过。",
            process: "分会的人趁大家等船时一个个问，再把意见带到屋场会。有人主张只换几块板，船工说桩也朽了，最后定下重修。\n\
                镇商会出车运木料，船工和各户自己打桩、铺板。",
            result: "18米新栈台能过板车，26户过河种田不再提心吊胆。",
            failed: "没有赶在涨水前备齐木料，停工等了几天。水边的工程，要先看水情再排日子。",
        },
        brand: township_brand(
            "渡口说事",
            "分会每逢集日到渡口，趁大家等船时听意见。",
            "不用专门召集，等船的工夫就把事说了。",
        ),
        base: Some(BaseTexts {
            name: "老渡口议事亭",
            theme: PracticeBaseTheme::Other,
            services: "每逢集日上午，分会有人在渡口值守，听意见、帮看合同、教用手机。",
            results: "渡口栈台是在这里议起来的，已经修好。\n想加开一班早船，船工排不过来，没有办成。",
        }),
    },
    ProgrammeWorks {
        village: "DD",
        percent: 0,
        category: Category::Drainage,
        facility: FacilityKind::Drain,
        households: 27,
        need: "屋后那条沟早就淤平了，一到梅雨天，水就漫到巷子里来。",
        title: "梅雨天，水漫进巷子",
        spot: "堤下巷",
        work: "砌排水沟220米，加盖板",
        yuan: 58_000,
        other_way: ("只清淤，不砌沟", 6_000),
        thing: "220米盖板排水沟",
        upkeep: "每月清一次沟，各家管门前一段",
        workdays: 80,
        diary: ["清出淤泥十一车", "老石匠带人砌东段沟墙", "砌完西段，接通涵管", "盖板铺齐，放水试过"],
        fault: MendedFault {
            issue: "雨大时沟口排得慢", fix: "沟口加宽，装了格栅", recheck: "下过一场大雨，没有漫"
        },
        adviser: "石矶镇知联会分会",
        advice: "帮忙测高差、看施工合同",
        gift: Gift {
            giver: "石矶镇乡贤会", item: "挖掘机", quantity: "3天", trade: Trade::Excavator, units: 3
        },
        before: Some(picture::FLOODED_LANE),
        after: Some(picture::COVERED_DITCH),
        case: CaseTexts {
            title: "老石匠带着大家砌水沟",
            problem: "堤下巷地势低，老沟淤平以后，年年梅雨天巷子里进水。",
            process: "请施工队砌沟，报价太高。屋场会上，两位老石匠愿意带徒弟自己砌，大家就定了自己干。\n\
                知联会分会帮忙测高差，乡贤会借来挖掘机，拆下的旧石头都用上了。",
            result: "220米排水沟赶在梅雨前通水，27户门前不再积水。",
            failed: "盖板买早了，堆在路边压坏了九块。材料要跟着进度进场。",
        },
        brand: township_brand(
            "石匠帮工",
            "老石匠带着各户自己砌沟、砌坎，省下请施工队的钱。",
            "手艺留在村里，以后坏了自己会修。",
        ),
        base: None,
    },
    ProgrammeWorks {
        village: "HE",
        percent: 28,
        category: Category::Green,
        facility: FacilityKind::Other,
        households: 25,
        need: "门口大塘十几年没有清过，夏天水发黑，气味冲得开不了窗。",
        title: "门口大塘水发黑",
        spot: "门口大塘",
        work: "大塘清淤12亩，截污后种荷",
        yuan: 46_000,
        other_way: ("只换一次水", 4_200),
        thing: "12亩荷塘",
        upkeep: "塘长每周巡一次，卖藕的钱用来管塘",
        workdays: 64,
        diary: ["放干塘水，鱼按户分了", "清出淤泥，运到菜地", "接走七根排水管", "栽下藕种，开始蓄水"],
        fault: MendedFault {
            issue: "塘角还有一根管子排水", fix: "接进了沉淀池", recheck: "去看过，没有再排"
        },
        adviser: "白湖镇知联会分会",
        advice: "测塘水，教大家怎么截污",
        gift: Gift { giver: "白湖镇商会", item: "挖掘机", quantity: "4天", trade: Trade::Excavator, units: 4 },
        before: Some(picture::OPEN_POND),
        after: Some(picture::LOTUS_POND),
        case: CaseTexts {
            title: "黑水塘变成了荷花塘",
            problem: "门口大塘十几年没有清淤，七户的生活污水直接排进去，夏天又黑又臭。",
            process: "多数人起初只想换水。知联会分会当场测了水，说明不截污还会变黑，小组会议就定了先截污、再清淤、后种荷。\n\
                镇商会借来挖掘机，各户出工运泥、栽藕。",
            result: "12亩大塘水清了，25户夏天能开窗，卖藕的钱留作管护费。",
            failed: "淤泥堆在路边晒了半个月，过路的人有意见。清淤以前，要先说好泥往哪里去。",
        },
        brand: township_brand(
            "同心护湖",
            "分会教养殖户测水，一口塘一个塘长、一本账。",
            "先测水、再动工，钱花在了根子上。",
        ),
        base: None,
    },
    ProgrammeWorks {
        village: "ZZ",
        percent: 72,
        category: Category::Farming,
        facility: FacilityKind::Road,
        households: 24,
        need: "橘园里没有路，果子全靠肩挑，挑到大路上要压坏一成。",
        title: "橘子熟了运不出来",
        spot: "橘园",
        work: "修果园生产路600米，铺碎石",
        yuan: 64_000,
        other_way: ("合买两台轨道运输车", 52_000),
        thing: "600米果园生产路",
        upkeep: "种橘的各户分段管，收果前补一次碎石",
        workdays: 72,
        diary: ["放线，移走挡路的橘树", "推出路基，埋了三处涵管", "铺碎石，压实前300米", "全线压实，三轮车试跑"],
        fault: MendedFault {
            issue: "路上没有地方会车", fix: "加宽了两处", recheck: "两辆三轮车会得过"
        },
        adviser: "沙洲镇知联会分会",
        advice: "农技员到橘园定线，教大家移栽橘树",
        gift: Gift { giver: "沙洲镇商会", item: "碎石", quantity: "40方", trade: Trade::Gravel, units: 40 },
        before: None,
        after: Some(picture::ORCHARD_TRACK),
        case: CaseTexts {
            title: "三轮车开进了橘园",
            problem: "两百亩橘园只有田埂。果子靠肩挑，每年压坏一成，收果的车也不肯等。",
            process: "修路要占六户的地。屋场会在树底下开了一晚，定下路走两家地界，两边各让一半。\n\
                分会的农技员定线、教移栽，镇商会送来碎石，各户分段铺。",
            result: "600米生产路通到每块橘园，24户的果子当天就能运走。",
            failed: "移栽的橘树有五棵没有活。移树要避开挂果的时候。",
        },
        brand: township_brand(
            "果园课堂",
            "农技员在树底下讲课，讲完就议园里的事。",
            "学手艺和议事合在一处，大家愿意来。",
        ),
        base: Some(BaseTexts {
            name: "中洲果园课堂",
            theme: PracticeBaseTheme::Skills,
            services: "每周三下午，农技员在橘园看果树、教剪枝。农忙时改到晚上。",
            results: "24户学会了剪枝和疏果，合修了600米生产路。\n想办的冷库没有办成，电不够。",
        }),
    },
    ProgrammeWorks {
        village: "GH",
        percent: 86,
        category: Category::Light,
        facility: FacilityKind::Light,
        households: 28,
        need: "从大路到塆里一里多没有灯，娃下晚自习，家家要打手电去接。",
        title: "夜里进塆，全靠手电筒",
        spot: "进塆的山路",
        work: "装太阳能路灯16盏",
        yuan: 32_000,
        other_way: ("拉线装灯，各户摊电费", 41_000),
        thing: "16盏太阳能路灯",
        upkeep: "理事会每月看一次，坏了请分会的电工修",
        workdays: 32,
        diary: ["夜里走了一遍，定下灯位", "挖坑，浇好灯座", "立起十六根灯杆", "装好灯头，当晚试亮"],
        fault: MendedFault {
            issue: "有一盏灯被竹子挡住", fix: "砍了竹梢", recheck: "晚上去看了，照得到"
        },
        adviser: "高岭镇知联会分会",
        advice: "夜里到山路上定灯位",
        gift: Gift {
            giver: "青渡县新联会", item: "太阳能路灯", quantity: "2盏", trade: Trade::Lamps, units: 2
        },
        before: None,
        after: None,
        case: CaseTexts {
            title: "路灯亮到最后一户",
            problem: "进塆的山路有一里多，没有一盏灯。孩子下晚自习，家长要打着手电去接。",
            process: "灯装在哪里，各家都想近一点。理事会带大家夜里走了一遍，先定弯道和陡坡，再定门口。\n\
                县新联会送来两盏灯，住得最远的两户也照到了。",
            result: "16盏路灯从大路亮到最后一户，28户夜里出门不用手电。",
            failed: "有三盏灯装在背阴处，连阴天亮不到天明。定灯位时，白天也要去看一次。",
        },
        brand: None,
        base: None,
    },
    ProgrammeWorks {
        village: "FS",
        percent: 58,
        category: Category::Farming,
        facility: FacilityKind::Road,
        households: 26,
        need: "畈里的田埂太窄，收割机进不去，年年要请人用镰刀割。",
        title: "收割机进不了畈",
        spot: "大畈",
        work: "修机耕路800米，设下田坡道",
        yuan: 78_000,
        other_way: ("合买一台小收割机", 36_000),
        thing: "800米机耕路",
        upkeep: "用路的各户秋收后补一次路肩",
        workdays: 88,
        diary: ["丈量让地，打下边桩", "填路基，埋过水涵管", "铺碎石，修下田坡道", "压实全线，收割机试走"],
        fault: MendedFault {
            issue: "一处坡道太陡", fix: "把坡道放长了两米", recheck: "收割机上下过了"
        },
        adviser: "南塘乡知联会分会",
        advice: "帮忙丈量让地，画出路线图",
        gift: Gift {
            giver: "南塘乡乡贤会", item: "挖掘机", quantity: "5天", trade: Trade::Excavator, units: 5
        },
        before: None,
        after: Some(picture::RICE_FIELD_TRACK),
        case: CaseTexts {
            title: "收割机开到了田头",
            problem: "大畈三百亩稻田只有窄田埂。收割机进不去，请人割一亩要多花两百元。",
            process: "难在让地。分会把每户要让多少画在一张图上，贴了十天，让得多的由集体的机动田补上。\n\
                乡贤会借来挖掘机，各户出工铺路肩。收割机由各户排表合用。",
            result: "800米机耕路穿过大畈，26户的稻子都能用机器收。",
            failed: "有一户一直不同意，路绕了三十米。让地的事，应该在画线以前先上门谈。",
        },
        brand: township_brand("农机合用", "一起修路，排表合用收割机，油钱按亩摊。", "让地的账画在图上，谁都看得明白。"),
        base: None,
    },
    ProgrammeWorks {
        village: "YUL",
        percent: 43,
        category: Category::Water,
        facility: FacilityKind::Water,
        households: 22,
        need: "茶山上没有水，一到伏旱就要挑水上山，新栽的茶苗干死了一半。",
        title: "茶山一到伏旱就缺水",
        spot: "茶山",
        work: "建蓄水池两口，铺管900米",
        yuan: 52_000,
        other_way: ("买水泵，从山下抽水", 24_000),
        thing: "两口茶山蓄水池",
        upkeep: "一家照看一段水管，入冬前一起清池",
        workdays: 60,
        diary: ["找到泉眼，挖好池基", "砌完第一口池", "砌完第二口池，抹了防水", "铺完水管，每垄试水"],
        fault: MendedFault {
            issue: "最高的两垄水压不够", fix: "把分水口改到上池", recheck: "两垄都出水了"
        },
        adviser: "云岭乡知联会分会",
        advice: "上茶山找水源，算水池的大小",
        gift: Gift { giver: "云岭乡乡贤会", item: "砖", quantity: "4000块", trade: Trade::Bricks, units: 4000 },
        before: None,
        after: Some(picture::TEA_HILL),
        case: CaseTexts {
            title: "山泉水引到了每垄茶",
            problem: "一百二十亩茶山没有水源。伏旱时靠人挑水，新栽的茶苗死了一半。",
            process: "抽水要年年交电费，蓄水只花一次钱。屋场会比过两个办法，选了蓄水，还排好了天旱时轮流用水的次序。\n\
                知联会分会上山找泉眼，乡贤会送砖，各户把料背上山。",
            result: "两口蓄水池浇得到120亩茶山，22户不用再挑水上山。",
            failed: "预算漏了上山的搬运费，只好多出了工。山上的工程，要把运料算进去。",
        },
        brand: township_brand("茶山共管", "一家照看一段水管，天旱时按表轮流用水。", "开工以前就定好了以后谁来管。"),
        base: Some(BaseTexts {
            name: "云岭茶山直播间",
            theme: PracticeBaseTheme::Industry,
            services: "每周六教茶农修枝、拍视频、在网上卖茶。",
            results: "22户合建了两口蓄水池，九户学会了在网上卖茶。\n山上信号弱，直播还常常断线。",
        }),
    },
];
