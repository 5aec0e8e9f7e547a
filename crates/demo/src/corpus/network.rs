//! Demo texts for the county's associations: their activities, whether each place needs one, their practice bases, and
//! the county's programme with its work plan.

use super::body::LEADING_GROUP_NAME;
use civic::people::activity::ActivityKind;

/// Titles of the study sessions that association branches hold.
pub const BRANCH_STUDY_TOPICS: &[&str] = &[
    "学看修路的图纸",
    "学怎么算土石方",
    "学直播卖货，镇上请的师傅",
    "学新的村委会组织法",
    "学急救，压胸口练了一下午",
    "学怎么跟老人说手机上的事",
    "看外县是怎么管自来水的",
];

/// Titles of the activities that association branches carry out.
pub const BRANCH_ACTIVITY_TEXTS: &[&str] = &[
    "清塘边的枯枝",
    "给井台换了一圈石板",
    "赶集摆了一张桌子，谁来都能问",
    "收旧书，分给两个村的书屋",
    "在晒场放了一场电影",
    "修了六条长凳，摆在等车的地方",
    "把废水管捡出来，装了三车",
];

/// Titles of the branches' planned future activities.
pub const PLANNED_ACTIVITY_TEXTS: &[&str] =
    &["下个集日摆桌子，帮写字、帮看合同", "给孩子讲怎么过马路", "看三家民宿的电线", "学修水泵"];

/// Assessments of whether a place needs an association: the place's division code, the kind of association, the verdict
/// and the reason.
pub const ASSOCIATION_NEED_ASSESSMENTS: &[(&str, AssessedAssociationKind, bool, &str)] = &[
    ("429921100000", AssessedAssociationKind::Intellectuals, true, "两所学校、一个卫生院，退休的老师也多"),
    ("429921100000", AssessedAssociationKind::NewStrata, true, "开网店、跑车的有四十多人"),
    ("429921100000", AssessedAssociationKind::Chamber, true, "镇上三十多家店，早就想要个商会"),
    ("429921101000", AssessedAssociationKind::Intellectuals, true, "中学在这里"),
    ("429921101000", AssessedAssociationKind::NewStrata, true, "老街上开店的年轻人多"),
    ("429921102000", AssessedAssociationKind::Intellectuals, true, "农技站、小学都在这里"),
    ("429921102000", AssessedAssociationKind::NewStrata, true, "跑货车的多"),
    ("429921102000", AssessedAssociationKind::Chamber, false, "只有七八家店，和官桥的合在一起就行"),
    ("429921103000", AssessedAssociationKind::Intellectuals, true, "养鱼的要人看水"),
    ("429921103000", AssessedAssociationKind::NewStrata, true, "办农家乐的多起来了"),
    ("429921104000", AssessedAssociationKind::Intellectuals, true, "果园要技术"),
    ("429921104000", AssessedAssociationKind::NewStrata, true, "外出回来的年轻人想做点事"),
    ("429921105000", AssessedAssociationKind::Intellectuals, true, "山高路远，缺懂技术的人"),
    ("429921105000", AssessedAssociationKind::NewStrata, true, "做电工、木工的手艺人多"),
    ("429921200000", AssessedAssociationKind::Intellectuals, true, "教书的都愿意来"),
    ("429921200000", AssessedAssociationKind::NewStrata, true, "收粮的、开农机的有二十来个"),
    ("429921200000", AssessedAssociationKind::Worthies, true, "在外面做事的人年年回来"),
    ("429921201000", AssessedAssociationKind::Intellectuals, true, "种茶要人教"),
    ("429921201000", AssessedAssociationKind::NewStrata, true, "民宿刚起步"),
    ("429921201000", AssessedAssociationKind::Chamber, false, "人少，先不建"),
    ("429921100201", AssessedAssociationKind::Intellectuals, true, "村里退休的、在外教书的常回来"),
    ("429921101001", AssessedAssociationKind::NewStrata, true, "老街就在社区里"),
    ("429921101001", AssessedAssociationKind::Chamber, true, "老街的店主提过三次"),
];

/// The kinds of association for which a place's need is assessed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AssessedAssociationKind {
    /// The association of intellectuals (知联会).
    Intellectuals,
    /// The association of new social strata (新联会).
    NewStrata,
    /// The chamber of commerce (商会).
    Chamber,
    /// The association of respected local figures (乡贤会).
    Worthies,
}

/// Each place's slogan for its local version of the county's programme, as (division code, slogan).
pub const PROGRAMME_SLOGANS_BY_PLACE: &[(&str, &str)] = &[
    ("429921100000", "官桥：桥头一张桌，有事当面说"),
    ("429921101000", "渡口：老街自己管，谁开店谁出主意"),
    ("429921102000", "石矶：一车带一村，顺路办小事"),
    ("429921103000", "白湖：一口塘，一本账"),
    ("429921104000", "沙洲：果园里开会，树底下定事"),
    ("429921105000", "高岭：路灯亮到最后一户"),
    ("429921200000", "南塘：收粮的日子不开会，晚上到晒场说"),
    ("429921201000", "云岭：一山一茶，谁家摘茶谁家说了算"),
    ("429921100201", "竹溪：旧井台边说事，一塆一理事会"),
    ("429921101001", "东门：门面前三尺地，自己扫自己管"),
];

/// The name of an organisation that is responsible for a task or helps with it.
pub type TaskOrganisationName = &'static str;

/// The state in which a demo task of the work plan ends up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkPlanTaskOutcome {
    /// The task is open and has no evidence of progress.
    Open,
    Part(TaskEvidence),
    Done(TaskEvidence),
    /// The task was dropped: how many days ago, and the reason.
    Dropped(i32, &'static str),
}

/// Which of the county's own records show the work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskEvidence {
    FinishedMatters,
    HandledMatters,
    Bases,
}

/// A task of the work plan.
#[derive(Clone, Copy, Debug)]
pub struct WorkPlanTaskSpec {
    /// The result that the task should achieve.
    pub goal: &'static str,
    /// An organisation, a township, or 各乡镇.
    pub owner: TaskOrganisationName,
    /// The organisations that help with the task.
    pub helpers: &'static [TaskOrganisationName],
    /// The deadline, in days from today.
    pub due: i32,
    pub document: &'static str,
    /// Who pays for the task; empty if it needs no funding.
    pub funding: &'static str,
    /// Whether the task ends up open, done or dropped.
    pub then: WorkPlanTaskOutcome,
}

/// The tasks of the last three months.
pub const WORK_PLAN_TASKS: &[WorkPlanTaskSpec] = &[
    WorkPlanTaskSpec {
        goal: "把实践创新基地建到五个",
        owner: "青渡县知联会",
        helpers: &["青渡县新联会"],
        due: -20,
        document: "工作方案第八条",
        funding: "",
        then: WorkPlanTaskOutcome::Part(TaskEvidence::Bases),
    },
    WorkPlanTaskSpec {
        goal: "官桥镇再办成一批房前屋后的小事",
        owner: "官桥镇",
        helpers: &["官桥镇知联会分会", "官桥镇新联会分会"],
        due: -6,
        document: "工作方案第九条",
        funding: "",
        then: WorkPlanTaskOutcome::Done(TaskEvidence::FinishedMatters),
    },
    WorkPlanTaskSpec {
        goal: "竹溪村把修路的账贴到每个塆",
        owner: "竹溪村村民委员会",
        helpers: &["官桥镇竹溪村知联会分会"],
        due: 12,
        document: "工作方案第十条",
        funding: "县财政局",
        then: WorkPlanTaskOutcome::Open,
    },
    WorkPlanTaskSpec {
        goal: "每个分会帮一个村把一件事办到有答复",
        owner: "青渡县新联会",
        helpers: &["青渡县知联会"],
        due: 30,
        document: "工作方案第十一条",
        funding: "",
        then: WorkPlanTaskOutcome::Part(TaskEvidence::HandledMatters),
    },
    WorkPlanTaskSpec {
        goal: "全县的公示都能在手机上看，也都贴在墙上",
        owner: "青渡县共同缔造办公室",
        helpers: &[],
        due: 31,
        document: "工作方案第十二条",
        funding: "",
        then: WorkPlanTaskOutcome::Open,
    },
    WorkPlanTaskSpec {
        goal: "评一次“最美塆子”",
        owner: "青渡县共同缔造办公室",
        helpers: &[],
        due: 60,
        document: "工作方案第十三条",
        funding: "",
        then: WorkPlanTaskOutcome::Dropped(15, "村里人说评来评去伤和气，不评了"),
    },
    WorkPlanTaskSpec {
        goal: "把没办成的事也写成案例，讲清楚为什么",
        owner: "青渡县共同缔造办公室",
        helpers: &["官桥镇政府"],
        due: 120,
        document: "工作方案第十四条",
        funding: "",
        then: WorkPlanTaskOutcome::Open,
    },
];

/// Which records of the programme's year finish one of its tasks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum YearEvidence {
    Branches,
    FieldSurvey,
    Talks,
    Works,
    Bases,
    Awards,
    Brands,
}

impl YearEvidence {
    /// The seal of the task that it shows.
    pub const fn stage(self) -> civic::stage::Stage {
        use civic::stage::Stage;

        match self {
            Self::Branches | Self::FieldSurvey | Self::Talks => Stage::Decide,
            Self::Works | Self::Awards => Stage::Build,
            Self::Bases => Stage::Manage,
            Self::Brands => Stage::Share,
        }
    }
}

/// A finished task of the programme's year.
#[derive(Clone, Copy, Debug)]
pub struct YearTaskSpec {
    pub goal: &'static str,
    /// `None` stands for all townships.
    pub owner: Option<TaskOrganisationName>,
    pub helpers: &'static [TaskOrganisationName],
    /// How far into the year it is set, and how far into it it is due.
    pub percents: [i32; 2],
    pub evidence: YearEvidence,
}

const BOTH_ASSOCIATIONS: &[TaskOrganisationName] = &["青渡县知联会", "青渡县新联会"];

/// In the order of the work plan's articles.
pub const YEAR_TASKS: [YearTaskSpec; 7] = [
    YearTaskSpec {
        goal: "把新联会的分会建到乡镇",
        owner: Some("青渡县新联会"),
        helpers: &[],
        percents: [0, 16],
        evidence: YearEvidence::Branches,
    },
    YearTaskSpec {
        goal: "开展大调研，摸清急难愁盼",
        owner: Some(LEADING_GROUP_NAME),
        helpers: BOTH_ASSOCIATIONS,
        percents: [5, 30],
        evidence: YearEvidence::FieldSurvey,
    },
    YearTaskSpec {
        goal: "把屋场会、村湾夜话开起来",
        owner: None,
        helpers: BOTH_ASSOCIATIONS,
        percents: [0, 75],
        evidence: YearEvidence::Talks,
    },
    YearTaskSpec {
        goal: "每个乡镇办成一件群众得益的实事",
        owner: None,
        helpers: BOTH_ASSOCIATIONS,
        percents: [0, 92],
        evidence: YearEvidence::Works,
    },
    YearTaskSpec {
        goal: "建成三个实践创新基地",
        owner: Some("青渡县知联会"),
        helpers: &[],
        percents: [25, 83],
        evidence: YearEvidence::Bases,
    },
    YearTaskSpec {
        goal: "以奖代补资金按时发到村",
        owner: Some("青渡县共同缔造办公室"),
        helpers: &[],
        percents: [16, 96],
        evidence: YearEvidence::Awards,
    },
    YearTaskSpec {
        goal: "培育“一镇一品牌”",
        owner: Some(LEADING_GROUP_NAME),
        helpers: BOTH_ASSOCIATIONS,
        percents: [50, 100],
        evidence: YearEvidence::Brands,
    },
];

/// What each association at work does in a year: how far into the year, the kind and the purpose.
pub const YEARLY_ACTIVITIES: [(i32, ActivityKind, &str); 3] = [
    (12, ActivityKind::Deployment, "商量今年联系哪几个塆子"),
    (40, ActivityKind::Training, "学怎么主持屋场会"),
    (72, ActivityKind::Fellowship, "到邻镇的分会看看，互相取经"),
];

pub const LEADING_GROUP_MEETINGS: [(i32, ActivityKind, &str); 4] = [
    (2, ActivityKind::Deployment, "动员会：分解全年任务"),
    (33, ActivityKind::Deployment, "推进会：研究大调研反映的问题"),
    (66, ActivityKind::Deployment, "现场会：到渡口镇看新修的栈台"),
    (96, ActivityKind::Deployment, "总结会：评议全年工作，商量明年怎么办"),
];
