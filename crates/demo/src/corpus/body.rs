//! Demo organisations: the branches of the county's associations, and the offices in a village.

use civic::people::organisation::{OrganisationKind, OrganisationState};

pub const LEADING_GROUP_NAME: &str = "青渡县共同缔造工作领导小组";

/// The association that a branch belongs to. It describes an organisation, never a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Association {
    /// 知联会, the association of intellectuals.
    Intellectuals,
    /// 新联会, the association of new social strata.
    NewStrata,
}

/// A branch of an association at a place.
#[derive(Clone, Copy, Debug)]
pub struct AssociationBranch {
    pub name: &'static str,
    pub association: Association,
    /// The code of the branch's township or village.
    pub place: &'static str,
    /// The help that the branch offers to villages.
    pub offers: &'static str,
}

const fn new_branch(
    name: &'static str,
    association: Association,
    place: &'static str,
    offers: &'static str,
) -> AssociationBranch {
    AssociationBranch { name, association, place, offers }
}

/// The eighteen branches: two in every town and township, and one in a village and a community each.
pub const ASSOCIATION_BRANCHES: &[AssociationBranch] = &[
    new_branch("官桥镇知联会分会", Association::Intellectuals, "429921100000", "帮看图纸、帮算工程量"),
    new_branch("官桥镇新联会分会", Association::NewStrata, "429921100000", "帮网上卖菜"),
    new_branch("渡口镇知联会分会", Association::Intellectuals, "429921101000", "教老人用手机"),
    new_branch("渡口镇新联会分会", Association::NewStrata, "429921101000", "帮修电路、修水泵"),
    new_branch("石矶镇知联会分会", Association::Intellectuals, "429921102000", "帮写信、帮看合同"),
    new_branch("石矶镇新联会分会", Association::NewStrata, "429921102000", "跑货车，顺路带菜"),
    new_branch("白湖镇知联会分会", Association::Intellectuals, "429921103000", "看鱼塘水质"),
    new_branch("白湖镇新联会分会", Association::NewStrata, "429921103000", "帮拍照、做展板"),
    new_branch("沙洲镇知联会分会", Association::Intellectuals, "429921104000", "看果树、看病虫"),
    new_branch("沙洲镇新联会分会", Association::NewStrata, "429921104000", "帮办活动、借音响"),
    new_branch("高岭镇知联会分会", Association::Intellectuals, "429921105000", "帮测水、测高差"),
    new_branch("高岭镇新联会分会", Association::NewStrata, "429921105000", "帮修路灯"),
    new_branch("南塘乡知联会分会", Association::Intellectuals, "429921200000", "假期给娃讲题、借书"),
    new_branch("南塘乡新联会分会", Association::NewStrata, "429921200000", "帮联系收粮"),
    new_branch("云岭乡知联会分会", Association::Intellectuals, "429921201000", "教种茶、教修枝"),
    new_branch("云岭乡新联会分会", Association::NewStrata, "429921201000", "帮开民宿、接游客"),
    new_branch("官桥镇竹溪村知联会分会", Association::Intellectuals, "429921100201", "帮量路、帮记账"),
    new_branch("渡口镇东门社区新联会分会", Association::NewStrata, "429921101001", "帮老街开店、帮送货"),
];

/// The townships' chambers of commerce (商会) and associations of respected local figures (乡贤会).
pub const TOWNSHIP_ASSOCIATIONS: [(&str, OrganisationKind, OrganisationState); 9] = [
    ("官桥镇", OrganisationKind::Chamber, OrganisationState::Running),
    ("渡口镇", OrganisationKind::Chamber, OrganisationState::Running),
    ("白湖镇", OrganisationKind::Chamber, OrganisationState::Running),
    ("沙洲镇", OrganisationKind::Chamber, OrganisationState::Running),
    ("高岭镇", OrganisationKind::Chamber, OrganisationState::Preparing),
    ("石矶镇", OrganisationKind::Worthies, OrganisationState::Running),
    ("白湖镇", OrganisationKind::Worthies, OrganisationState::Established),
    ("南塘乡", OrganisationKind::Worthies, OrganisationState::Running),
    ("云岭乡", OrganisationKind::Worthies, OrganisationState::Running),
];

/// The body that a village office belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VillageBody {
    /// The villagers' committee (村民委员会).
    Committee,
    /// The supervision committee (村务监督委员会).
    Supervision,
    /// A villagers' group (村民小组).
    Group,
    /// A villagers' council (村民理事会).
    Council,
    /// Village staff without a seat in any body.
    Staff,
}

/// An office that a person can hold in a village.
#[derive(Clone, Copy, Debug)]
pub struct VillagePosition {
    pub title: &'static str,
    pub body: VillageBody,
    /// Number of seats per village, or per hamlet for `Group` and `Council`.
    pub seats: u8,
}

const fn new_position(title: &'static str, body: VillageBody, seats: u8) -> VillagePosition {
    VillagePosition { title, body, seats }
}

/// The positions in a demo village. A villagers' committee has three to seven members (organic law of villagers'
/// committees, art. 6).
pub const VILLAGE_POSITIONS: &[VillagePosition] = &[
    new_position("村委会主任", VillageBody::Committee, 1),
    new_position("村委会副主任", VillageBody::Committee, 1),
    new_position("村委会委员", VillageBody::Committee, 3),
    new_position("监督委员会主任", VillageBody::Supervision, 1),
    new_position("监督委员会委员", VillageBody::Supervision, 2),
    new_position("村会计", VillageBody::Staff, 1),
    new_position("网格员", VillageBody::Staff, 2),
    new_position("管水员", VillageBody::Staff, 1),
    new_position("管护队长", VillageBody::Staff, 1),
    new_position("村民小组长", VillageBody::Group, 1),
    new_position("理事会会长", VillageBody::Council, 1),
    new_position("理事会理事", VillageBody::Council, 4),
];
