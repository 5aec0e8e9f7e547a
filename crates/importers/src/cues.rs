//! Finds words in a typed text that call for a question: a post of the village, a danger, an amount of money,
//! or a changed sense.
//! No list is complete, so a match only ever leads to a question or to the safer choice.

use crate::compile_pattern;
use civic::moderation::normalise_for_matching;
use civic::money::Fen;
use civic::people::standing::StaffRole;
use regex::Regex;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Two wrong characters, each replaced by another.
const SPELLING_LETTERS_MAX: i64 = 4;

/// Titles of people. A bare 村委会 is left out, because it mostly names a building or the addressee.
static POST_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        "(?:村|副|妇女|监委会?|班)?主任|(?:村|副|第一)?(?:支书|书记)|村长|村官|会计|出纳|村?干部|[组队]长|网格员|理事长|村委(?:委员|成员|会?的人)\
         |villagehead|villagechief|chair(?:man|woman)|secretary|accountant|cashier",
    )
});

const TITLES_AFTER_SURNAME: &str =
    "主任 书记 支书 副 干部 干事 会计 委员 领导 同志 村长 镇长 乡长 所长 站长 科长 局长 某";

/// Accusations, and offices above the village.
static ACCUSATION_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        "举报|检举|贪污|贪了|受贿|收礼|回扣|挪用|私吞|私分|克扣|乱收费|优亲厚友|当官的|[镇乡县]长\
         |吃拿卡要|多吃多占|[要收拿]了?(?:好处|红包)|自己的?(?:荷包|腰包|口袋)|管[账钱]的|低保给了|村主人",
    )
});

static DANGER_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        "危险|危房|火花|[漏触]电|[着起失]火|冒烟|(?:[煤燃]气|瓦斯).{0,4}[漏泄味炸]|漏(?:[煤燃]气|瓦斯)|爆炸\
         |(?:电线|电缆|高压线|电杆|线杆).{0,8}(?:断|掉|倒|垂|露|歪)\
         |[要快](?:倒|塌|垮)|倒塌|塌[方了陷]|垮了|滑坡|落石|决[口堤]|管涌|井盖.{0,4}(?:没|丢|破|不见)|[没无]有?(?:井盖|护栏)|井.{0,4}(?:没有?盖|敞)\
         |石头.{0,4}[滚掉落]|[墙坝堤桥山坡].{0,4}(?:裂|开了?缝)|[泥土]石流|山洪|[喊叫]不[应醒]|[狗蛇猪].{0,2}[咬伤]|晕倒|昏倒|受伤\
         |溺水|淹死|掉下去|中毒|[喝服吞]了?农药|疯狗|马蜂|danger|sparks|sparking|livewire|gasleak|collaps|landslide|onfire",
    )
});

static AMOUNT_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        "(?:[0-9]+(?:[.,][0-9]+)*[万千百]?|[零一二两三四五六七八九十百千万壹贰叁肆伍陆柒捌玖拾佰仟]+) ?(?:元|块钱?|yuan)\
         |[0-9]+(?:[.][0-9]+)?万|[一二两三四五六七八九十百千]+万",
    )
});

/// Words before an amount that make it the cost of the whole matter, unless it is a rate.
static COST_BEFORE_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        "(?:最多|至多|不得?能?超过|封顶|上限|预算|花|总共|一共|[共合总]计|[总造]价|费用|at most|up to|costs?|spend)[^,;。0-9]{0,4}$",
    )
});
static RATE_PATTERN: LazyLock<Regex> =
    LazyLock::new(|| compile_pattern("(?:每|各户|一[户人天月年亩米个盏]|单价|per |each)[^,;。]*$"));

static DUTY_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        "(?:每[户人家]|各[户家]|家家|户户).{0,3}[交出缴摊捐]|[交缴摊罚捐收][钱款粮]|[交缴]费|摊派|必须|一律|[另再加][买修建收]|购买|义务工|不[得许准]|禁止|改[放到成为]",
    )
});

/// Staff of a township. The county's office reads what is said about them.
static TOWNSHIP_POST_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern("副?[镇乡](?:长|党委书记|书记|干部|领导|政府的人|[里上]的?(?:人|干部|领导|书记|下?来的))")
});

/// Returns the first of a township's `officers` or posts that `text` names.
pub fn find_named_township_post(text: &str, officers: &[String]) -> Option<String> {
    let letters = normalise_for_matching(text);
    let officer = officers.iter().find(|name| letters_contain_name(&letters, name)).cloned();
    officer.or_else(|| TOWNSHIP_POST_PATTERN.find(&letters).map(|found| found.as_str().to_owned()))
}

/// Returns the first holder, post or accusation that `text` names. `holders` are the names of the village's staff.
pub fn find_named_post(text: &str, holders: &[String]) -> Option<String> {
    let letters = normalise_for_matching(text);
    let named: Vec<&String> = holders.iter().filter(|name| letters_contain_name(&letters, name)).collect();
    let holder = named.iter().find(|name| text.contains(name.as_str())).or(named.first()).copied().cloned();
    let accusation = || ACCUSATION_PATTERN.find(&letters).map(|found| found.as_str().to_owned());
    holder.or_else(|| list_titles(text).into_iter().next()).or_else(accusation)
}

fn list_titles(text: &str) -> Vec<String> {
    let text = normalise_for_matching(text);
    // 班主任 is a teacher.
    POST_PATTERN.find_iter(&text).map(|found| found.as_str().to_owned()).filter(|title| title != "班主任").collect()
}

/// Whether `text` has a title that somebody with the post `role` may bear.
pub fn names_title_of(text: &str, role: StaffRole) -> bool {
    list_titles(text).iter().any(|title| match title.as_str() {
        "网格员" => role == StaffRole::Facilitator,
        "组长" | "队长" | "理事长" => false,
        title if title.starts_with("监委") => role == StaffRole::Supervision,
        _ => role == StaffRole::Committee,
    })
}

/// Whether `text` contains a name of at least two letters, however it is spaced, or calls the person as neighbours do.
pub fn contains_name(text: &str, name: &str) -> bool {
    letters_contain_name(&normalise_for_matching(text), name)
}

/// `text` is normalised already, so that a long list of names costs one pass over it.
fn letters_contain_name(text: &str, name: &str) -> bool {
    let name = normalise_for_matching(name);
    if !name.chars().any(|c| text.contains(c)) {
        return false;
    }
    let surname = civic::people::resident::extract_surname(&name);
    let given = name.strip_prefix(&surname).filter(|given| given.chars().count() > 1);
    // A given name is often an everyday word, as 桂花 in 桂花树, so the next word must fit a person.
    let follows = |rest: &str| rest.starts_with(|c| "把收拿给说不没家的姐哥叔婶嫂伯她他占吃".contains(c));
    name.chars().count() > 1
        && (text.contains(&name)
            || ["老", "姓"].iter().any(|prefix| text.contains(&format!("{prefix}{surname}")))
            || TITLES_AFTER_SURNAME.split(' ').any(|title| text.contains(&format!("{surname}{title}")))
            || given.is_some_and(|given| text.split(given).skip(1).any(follows)))
}

/// Returns the first words of `text` that suggest a danger to life or limb.
pub fn find_danger_words(text: &str) -> Option<String> {
    DANGER_PATTERN.find(&normalise_for_matching(text)).map(|found| found.as_str().to_owned())
}

/// Whether `text` repeats two neighbouring characters of `title`. Most Chinese nouns have two.
pub fn mentions_subject(text: &str, title: &str) -> bool {
    let (text, title): (String, Vec<char>) = (normalise_for_matching(text), title.chars().collect());
    title
        .windows(2)
        .filter(|pair| pair.iter().all(|c| c.is_alphabetic() && civic::text::is_chinese_char(*c)))
        .any(|pair| text.contains(&normalise_for_matching(&String::from_iter(pair))))
}

/// Lists the amounts of money that `text` names: `3000元`, `15万`, `五百块`.
pub fn list_amounts(text: &str) -> Vec<Fen> {
    AMOUNT_PATTERN.find_iter(&table::narrow(text)).filter_map(parse_amount).collect()
}

fn parse_amount(found: regex::Match<'_>) -> Option<Fen> {
    Fen::parse_yuan(found.as_str().trim_end_matches("yuan").trim_end_matches(['元', '块', '钱', ' ']))
}

/// Lists the amounts that `text` names as a total cost: `最多花三千元`, `15万以内`, but not `每户花50元`.
pub fn list_total_costs(text: &str) -> Vec<Fen> {
    list_sums(text, true)
}

/// Lists the amounts that can be the sum of the motion `text`: all that are no rate, and not below its lowest total cost.
pub fn list_possible_sums(text: &str) -> Vec<Fen> {
    let lowest = list_total_costs(text).into_iter().min();
    list_sums(text, false).into_iter().filter(|sum| Some(*sum) >= lowest).collect()
}

fn list_sums(text: &str, needs_cue: bool) -> Vec<Fen> {
    let text = table::narrow(text);
    let is_total = |found: &regex::Match<'_>| {
        let (before, after) =
            (text.get(..found.start()).unwrap_or_default(), text.get(found.end()..).unwrap_or_default());
        let is_capped = ["以内", "以下", "封顶", "为限"].iter().any(|word| after.starts_with(word));
        (!needs_cue || is_capped || COST_BEFORE_PATTERN.is_match(before))
            && !RATE_PATTERN.is_match(before)
            && !after.starts_with(['/', '每', '一'])
    };
    AMOUNT_PATTERN.find_iter(&text).filter(is_total).filter_map(parse_amount).collect()
}

/// Whether `text` has a second sentence, or names a sum, a purchase or a duty. Only a motion may, not a field for a body or a place.
pub fn names_sum_or_duty(text: &str) -> bool {
    // No name of a body speaks of cost or quantity.
    const COST_WORDS: [&str; 9] = ["费用", "摊", "加倍", "翻倍", "出钱", "掏钱", "另加", "改为", "改成"];
    let letters = normalise_for_matching(text);
    text.trim_end_matches(['。', ' ']).contains('。')
        || !list_amounts(text).is_empty()
        || COST_WORDS.iter().any(|word| letters.contains(word))
        || DUTY_PATTERN.is_match(&letters)
}

/// Lists the numbers as typed, with their signs and any marks between their digits.
fn list_typed_numbers(text: &str) -> Vec<&str> {
    static PATTERN: LazyLock<Regex> = LazyLock::new(|| {
        let digit = "[0-9０-９零一二两三四五六七八九十百千万]";
        compile_pattern(&format!(r"[-.]?{digit}(?:[\W_]*{digit})*[%％‰]?"))
    });
    PATTERN.find_iter(text).map(|found| found.as_str()).collect()
}

/// Whether `text` can be a correction of the spelling of `voted`: all numbers, units and negations stay, and at most
/// `SPELLING_LETTERS_MAX` letters come or go.
pub fn is_spelling_correction(voted: &str, text: &str) -> bool {
    // Without its marks, 30.00元 reads like 3000元, and 6.0米 like 60米.
    if list_amounts(voted) != list_amounts(text) || list_typed_numbers(voted) != list_typed_numbers(text) {
        return false;
    }
    let (voted, text) = (normalise_for_matching(voted), normalise_for_matching(text));
    let weighty = |text: &str| -> String {
        text.chars()
            .filter(|c| {
                c.is_numeric()
                    || "零一二两三四五六七八九十百千万半每不没无未非免年月周天日亩米斤吨户人买卖".contains(*c)
            })
            .collect()
    };
    let mut balance: BTreeMap<char, i64> = BTreeMap::new();
    for (letter, step) in voted.chars().map(|c| (c, 1)).chain(text.chars().map(|c| (c, -1))) {
        *balance.entry(letter).or_default() += step;
    }
    weighty(&voted) == weighty(&text) && balance.values().map(|n| n.abs()).sum::<i64>() <= SPELLING_LETTERS_MAX
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cost_is_found_in_either_script() {
        assert_eq!(["理事会，费用另议", "理事會，費用另議", "理事會"].map(names_sum_or_duty), [true, true, false]);
    }

    #[test]
    fn a_unit_price_is_no_sum() {
        assert_eq!(list_possible_sums("买两个垃圾桶，每个三百元，最多花六百块"), [Fen::new(60_000)]);
        assert_eq!(list_possible_sums("装路灯，每盏800元"), []);
        assert_eq!(list_possible_sums("拿3000元修路"), [Fen::new(300_000)]);
    }

    #[test]
    fn a_post_is_found_by_its_title_or_its_holder() {
        let find = |text| find_named_post(text, &["秦桂花".to_owned(), String::new()]);
        assert_eq!(find("村主任把修路的钱拿走了").as_deref(), Some("村主任"));
        assert_eq!(find("秦 桂花把钱给了侄子").as_deref(), Some("秦桂花"));
        assert_eq!(find("村委会门口的灯不亮"), None);
        assert_eq!(find("班主任说校车要停"), None);
        for text in ["桂花把修路的钱给了侄子", "老秦收了两条烟", "村委会乱收费", "我要举报", "镇长收了钱"]
        {
            assert!(find(text).is_some(), "{text}");
        }
        assert_eq!(find("门口桂花树倒了挡路"), None);
    }

    #[test]
    fn dangers_are_told_from_everyday_faults() {
        for text in [
            "电线断了掉在路上，冒火花",
            "村口的井没盖，娃儿多",
            "后山滑坡了",
            "厨房有煤气味",
            "后山有石头往下滚",
            "张爹两天没开门，喊不应",
            "野狗咬了两个娃",
            "屋裡著火了",
            "有人觸電",
            "煤氣洩漏",
            "圍牆開了縫",
            "老人暈倒了",
            "有人喝农药了",
            "廚房瓦斯外洩",
            "家里漏瓦斯",
            "瓦斯爆炸了",
            "漏煤气了",
        ] {
            assert!(find_danger_words(text).is_some(), "{text}");
        }
        for text in ["路灯不亮", "一下雨巷子就淹", "有人把垃圾倒在塘边", "农药瓶没人收"] {
            assert_eq!(find_danger_words(text), None, "{text}");
        }
    }

    #[test]
    fn posts_and_subjects_are_found_in_traditional_characters() {
        assert!(mentions_subject("路燈不亮", "修路燈") && !mentions_subject("水溝堵了", "修路燈"));
        assert_eq!(find_named_post("會計不給看賬", &[]).as_deref(), Some("会计"));
    }

    #[test]
    fn a_correction_of_spelling_keeps_numbers_and_negations() {
        let keeps = |text| is_spelling_correction("买两个带盖的厨余筒", text);
        assert!(keeps("买两个带盖的厨余桶。"));
        for (voted, text) in [
            ("60米", "6.0米"),
            ("60米", "6，0米"),
            ("1.5亩", "15亩"),
            ("2-3天", "2.3天"),
            ("提5%", "提5‰"),
            ("十五根", "十、五根"),
        ] {
            assert!(!is_spelling_correction(voted, text), "{text}");
            assert!(is_spelling_correction(voted, &format!("{voted}。")));
        }
        assert!(!is_spelling_correction("租3000元", "租30.00元") && !is_spelling_correction("租一年", "租一天"));
        assert!(
            !keeps("买二十个带盖的厨余筒")
                && !keeps("不买两个带盖的厨余筒")
                && !keeps("买两个带盖的厨余筒，各户自己掏钱")
        );
    }

    #[test]
    fn a_total_cost_is_told_from_a_rate_and_an_income() {
        let yuan = |text| list_total_costs(text).iter().map(|sum| sum.as_i64() / 100).collect::<Vec<_>>();
        assert_eq!(yuan("换大管，最多花三千元，每户花50元"), [3000]);
        assert_eq!(yuan("控制在15万以内"), [150_000]);
        assert_eq!(yuan("塘租出去，租金3000元。灯花200元一盏"), [0; 0]);
    }

    #[test]
    fn only_money_is_an_amount() {
        let yuan = |text| list_amounts(text).iter().map(|sum| sum.as_i64() / 100).collect::<Vec<_>>();
        assert_eq!(yuan("修路180米，最多花１５万，每户五百块，另加2,500元"), [150_000, 500, 2500]);
        assert_eq!(yuan("买两个带盖的厨余桶"), [0; 0]);
    }
}
