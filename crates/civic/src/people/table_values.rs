//! Tells what a cell holds by its value alone, because offices never run out of new headings.

use super::table_shape::is_blank;
use crate::text::is_chinese_char;
use std::collections::BTreeSet;
use table::{header_name, plain};

/// The first characters of common surnames. A rare one still counts where the table's own people bear it.
const SURNAMES: &str = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林高罗郑梁谢宋唐许邓韩冯曹彭曾肖田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟姜崔谭陆范汪廖石金\
    韦贾夏付方邹熊白孟秦邱侯江尹薛闫雷龙黎史陶贺毛段郝顾龚邵万覃武钱戴严欧莫孔向常汤康易乔赖文施洪辛柯庄温季樊葛安邢齐殷倪庞颜鲁伍翟申耿聂章俞\
    岳詹关焦左兰柳甘祝包宁尚符舒阮纪梅童凌毕单裴霍涂成苗谷盛曲翁冉骆蓝路游靳管柴蒙鲍华喻祁蒲房滕屈饶解牟艾尤阳穆卓古吉缪简车项连芦麦褚娄窦戚岑\
    景费卜冷晏席卫米柏宗瞿桂佟应臧闵苟邬边卞姬师仇栾隋刁沙荣巫寇桑郎甄丛仲虞敖巩佘池查麻苑迟邝封谈匡鞠惠荆冀郁胥班储栗燕楚鄢谌奚皮粟冼蔺楼盘傅萧阎荀";
const PLACE_ENDINGS: [char; 12] = ['村', '塆', '湾', '组', '镇', '乡', '县', '市', '省', '区', '街', '社'];

/// Whether a column holds different people's names, apart from those that are `listed` already by their plain names.
pub fn holds_further_names<'c>(cells: impl Iterator<Item = &'c str>, listed: &BTreeSet<String>) -> bool {
    let cells: Vec<&str> = cells.filter(|cell| !is_blank(cell)).collect();
    let names: BTreeSet<String> = cells.iter().map(|cell| header_name(cell)).collect();

    let is_further_name = |name: &&String| {
        let is_borne = |surname: char| {
            let mut following = listed.range(surname.to_string()..);
            following.next().is_some_and(|other| other.starts_with(surname))
        };
        (2..=4).contains(&name.chars().count())
            && name.chars().all(is_chinese_char)
            && name.starts_with(|surname| SURNAMES.contains(surname) || is_borne(surname))
            && !name.ends_with(PLACE_ENDINGS)
            && !listed.contains(*name)
    };

    // One officer stands beside many households, and a wife beside one.
    names.len() * 3 >= cells.len() * 2 && names.iter().filter(is_further_name).count() * 2 > names.len()
}

/// A public notice writes 桑*峰 or 桑某峰. Such a name would enter beside the person whom it means.
pub fn is_masked_name(name: &str) -> bool {
    let name = plain(name);
    let is_mask = |c: char| "*○●★☆×x某".contains(c);

    name.starts_with(is_chinese_char)
        && name.chars().skip(1).any(is_mask)
        && name.chars().all(|c| is_chinese_char(c) || is_mask(c))
}

/// Whether a code can number something. A word, a stroke and 0 cannot.
pub fn holds_number(code: &str) -> bool {
    plain(code).contains(|c: char| matches!(c, '1'..='9')) || table::whole(code).is_ok_and(|number| number > 0)
}

pub(super) fn read_yes_or_no(cell: &str) -> Option<bool> {
    match plain(cell).as_str() {
        "是" | "√" | "✓" | "✔" | "y" | "yes" | "true" => Some(true),
        "否" | "不是" | "×" | "✗" | "x" | "n" | "no" | "false" => Some(false),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_told_from_other_short_words() {
        let listed = BTreeSet::from(["竹寒露".to_owned(), "荆立夏".to_owned()]);
        let holds = |cells: &str| holds_further_names(cells.split(' '), &listed);

        assert_eq!(["芦小满 无 蒲谷雨（妻）", "竹秋分", "李梅 欧阳小雪 /"].map(holds), [true; 3]);
        for cells in ["初中 高中 小学", "李家湾 王家村", "周明 周明 周明 吴霞", "竹寒露 荆立夏", "务农 务工", "无"]
        {
            assert!(!holds(cells), "{cells}");
        }
    }

    #[test]
    fn a_name_with_a_hidden_character_is_masked() {
        assert_eq!(["荆*夏", "荆＊＊", "荆某", "荆X夏", "荆○夏"].map(is_masked_name), [true; 5]);
        assert_eq!(["荆立夏", "Alex", "古丽·阿曼", "荆立夏（2）", "荆?"].map(is_masked_name), [false; 5]);
    }
}
