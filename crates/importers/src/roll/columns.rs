//! The columns of a household register table, with the header names that offices use. The constants are indexes into
//! [`RESIDENT_REGISTER_COLUMNS`].

use table::Column;

pub(super) const NAME_COLUMN: usize = 0;
pub(super) const HOUSEHOLD_LABEL_COLUMN: usize = 1;
pub(super) const HOUSEHOLD_NUMBER_COLUMN: usize = 2;
pub(super) const HOUSEHOLD_HEAD_COLUMN: usize = 3;
pub(super) const RELATION_COLUMN: usize = 4;
pub(super) const HAMLET_COLUMN: usize = 5;
pub(super) const REGISTERED_SINCE_COLUMN: usize = 6;
pub(super) const BIRTH_COLUMN: usize = 7;
pub(super) const SCRUBBED_COLUMN: usize = 8;
pub(super) const IS_ADULT_COLUMN: usize = 9;
pub(super) const AGE_COLUMN: usize = 10;
pub(super) const ESTATE_COLUMN: usize = 11;
pub(super) const BUILDING_COLUMN: usize = 12;
pub(super) const UNIT_COLUMN: usize = 13;
pub(super) const FLAT_COLUMN: usize = 14;

/// Any of these tells one household from another.
pub(super) const KEY_COLUMNS: [usize; 3] = [HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN];
pub(super) const AGE_COLUMNS: [usize; 4] = [BIRTH_COLUMN, SCRUBBED_COLUMN, IS_ADULT_COLUMN, AGE_COLUMN];

/// The header that `scrub_to_adulthood` gives the identity number column after replacing its values.
pub(super) const SCRUBBED_HEADER: &str = "推算成年";

/// The columns that an imported household register may have. The name, one household column and one age column are
/// required.
#[rustfmt::skip]
pub const RESIDENT_REGISTER_COLUMNS: &[Column] = &[
    Column::needed(&["姓名", "成员姓名", "家庭成员姓名", "村民姓名", "居民姓名", "人员姓名", "名字", "村民", "居民", "name", "full name", "person"]),
    Column::optional(&["户", "户名", "门牌", "门牌号", "家庭", "household", "house", "family"]),
    Column::optional(&["户号", "户编号", "户籍号", "户籍编号", "家庭编号", "户序号", "户口簿号", "household number"]),
    Column::optional(&["户主姓名", "户主", "户主名", "head of household", "householder"]),
    Column::optional(&["与户主关系", "与户主的关系", "户主关系", "家庭关系", "是否户主", "关系", "称谓", "relation", "relationship"]).personal(),
    Column::optional(&[
        "塆", "湾", "塆组", "湾组", "塆名", "湾名", "塆组名", "湾组名", "塆子", "湾子", "自然村", "自然村名称", "自然塆", "自然湾", "小组", "村民小组",
        "居民小组", "村小组", "村民组", "所在组", "所属组", "所在小组", "村组", "组", "组别", "组名", "屋场", "hamlet", "group",
    ]).looked_up(),
    Column::optional(&["在册日期", "入册日期", "在册起始日", "从哪天起在册", "迁入日期", "since", "on roll since"]),
    Column::optional(&[
        "出生日期", "出生年月日", "出生时间", "生日", "出生年月", "出生年", "出生年份", "生年",
        "date of birth", "birth date", "birthday", "born", "birth", "birth year", "year of birth",
    ]).personal(),
    Column::optional(&[
        "身份证号码", SCRUBBED_HEADER, "身份证号", "身份证", "公民身份号码", "公民身份证号码", "公民身份证号", "居民身份证号码", "居民身份证号", "身份证件号码",
        "身份号码", "证件号码", "证件号", "id number", "identity number",
    ]).alone().personal().unshown(),
    Column::optional(&["成年", "是否成年", "成年日期", "成年日", "满18岁", "满18岁日期", "18岁生日", "adult", "adult from", "of age"]).personal(),
    Column::optional(&["年龄", "周岁", "岁数", "age"]).personal(),
    Column::optional(&["小区", "小区名称", "所在小区", "所属小区", "居住小区", "院落", "estate"]),
    Column::optional(&["楼栋", "楼栋号", "楼号", "栋号", "幢号", "楼幢", "楼座", "栋", "幢", "building"]),
    Column::optional(&["单元", "单元号", "楼门", "门洞", "梯号", "unit"]),
    Column::optional(&["房号", "房间号", "室号", "户室", "户室号", "房间", "室", "flat"]),
];

/// The name by which a mark gives a column this meaning.
pub(super) fn name_column(wanted: usize) -> &'static str {
    RESIDENT_REGISTER_COLUMNS.get(wanted).and_then(|column| column.names.first()).copied().unwrap_or_default()
}
