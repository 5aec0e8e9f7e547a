//! Pinyin search keys for names: 王秀英 is found by wangxiuying, wang xiu ying and wxy.

use pinyin::ToPinyin;

/// Maximum number of pinyin readings stored per name. Several characters may each have more than one reading, and the
/// combinations multiply.
const PINYIN_READINGS_PER_NAME_MAX: usize = 8;
/// Number of leading characters of a name that are transcribed.
const TRANSCRIBED_CHARS_MAX: usize = 12;

/// Additional readings that characters have in surnames or given names, stored with the usual one. Rare readings are
/// omitted to avoid false matches.
const ALTERNATE_PINYIN_READINGS: [(char, &str); 28] = [
    ('单', "shan"),
    ('曾', "zeng"),
    ('仇', "qiu"),
    ('区', "ou"),
    ('查', "zha"),
    ('解', "xie"),
    ('任', "ren"),
    ('盖', "ge"),
    ('朴', "piao"),
    ('种', "chong"),
    ('乐', "yue"),
    ('乐', "le"),
    ('翟', "zhai"),
    ('缪', "miao"),
    ('折', "she"),
    ('黑', "he"),
    ('秘', "bi"),
    ('冼', "xian"),
    ('员', "yun"),
    ('覃', "qin"),
    ('长', "chang"),
    ('长', "zhang"),
    ('朝', "zhao"),
    ('行', "hang"),
    ('重', "chong"),
    ('重', "zhong"),
    ('柏', "bo"),
    ('茜', "xi"),
];

/// Returns a character's readings, the usual one first. A letter or digit maps to itself.
pub fn pinyin_readings_of_char(c: char) -> Vec<String> {
    if c.is_ascii_alphanumeric() {
        return vec![c.to_ascii_lowercase().to_string()];
    }
    let usual = c.to_pinyin().map(|way| way.plain().replace('ü', "v"));
    let other = ALTERNATE_PINYIN_READINGS.iter().filter(|(known, _)| *known == c).map(|(_, way)| (*way).to_owned());
    let mut ways: Vec<String> = Vec::new();
    for way in usual.into_iter().chain(other) {
        if !ways.contains(&way) {
            ways.push(way);
        }
    }
    ways
}

/// Whether two texts sound the same, apart from particles and marks. A slip of a pinyin keyboard keeps the sound.
pub fn sounds_same(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|text| {
        let spoken = text.chars().filter(|c| civic::text::is_chinese_char(*c) && !"的得了".contains(*c));
        spoken.map(pinyin_readings_of_char).collect::<Vec<_>>()
    });
    one.len() == other.len()
        && one.iter().zip(&other).all(|(own, theirs)| own == theirs || own.iter().any(|way| theirs.contains(way)))
}

/// Each full reading of a name, with its initials.
fn transcribe_name(name: &str) -> Vec<(String, String)> {
    let mut ways: Vec<(String, String)> = vec![(String::new(), String::new())];
    for c in name.chars().take(TRANSCRIBED_CHARS_MAX) {
        let readings = pinyin_readings_of_char(c);
        if readings.is_empty() {
            continue;
        }
        let longer = ways.iter().flat_map(|(whole, first)| {
            readings.iter().map(move |way| {
                let letter: String = way.chars().take(1).collect();
                (format!("{whole}{way}"), format!("{first}{letter}"))
            })
        });
        ways = longer.take(PINYIN_READINGS_PER_NAME_MAX).collect();
    }
    ways
}

/// The ways to pronounce a name. One with anything but Chinese characters has none, since its sound would not tell it apart.
pub fn list_name_sounds(name: &str) -> Vec<String> {
    let name = civic::text::plain(name);
    let is_spoken = |c: char| civic::text::is_chinese_char(c) && !pinyin_readings_of_char(c).is_empty();
    if name.is_empty() || name.chars().count() > TRANSCRIBED_CHARS_MAX || !name.chars().all(is_spoken) {
        return Vec::new();
    }

    transcribe_name(&name).into_iter().map(|(whole, _)| whole).collect()
}

/// Builds a name's search key: each full reading and its initials, separated by spaces. Empty if nothing can be
/// transcribed.
pub fn pinyin_search_key(name: &str) -> String {
    let ways = transcribe_name(name);
    let mut words: Vec<String> = Vec::new();
    for word in ways.iter().map(|(whole, _)| whole).chain(ways.iter().map(|(_, first)| first)) {
        if !word.is_empty() && !words.contains(word) {
            words.push(word.clone());
        }
    }
    words.join(" ")
}

/// The first letters of a name in its usual reading: `wxy` for 王秀英.
pub fn pinyin_initials(name: &str) -> String {
    name.chars()
        .take(TRANSCRIBED_CHARS_MAX)
        .filter_map(|c| pinyin_readings_of_char(c).first()?.chars().next())
        .collect()
}

/// Converts a query to a LIKE pattern for `pinyin_search_key`. Returns `None` unless the query consists of letters.
pub(crate) fn pinyin_like_pattern(typed: &str) -> Option<String> {
    let letters: String = typed
        .chars()
        .filter(|c| !c.is_whitespace() && !matches!(c, '\'' | '’'))
        .map(|c| if c == 'ü' { 'v' } else { c.to_ascii_lowercase() })
        .collect();
    let fits = !letters.is_empty() && letters.chars().all(|c| c.is_ascii_alphabetic());
    fits.then(|| format!("%{letters}%"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_read_whole_and_by_its_first_letters() {
        assert_eq!(pinyin_search_key("王秀英"), "wangxiuying wxy");
        assert_eq!(pinyin_search_key("阿依 Ali"), pinyin_search_key("阿依Ali"));
        assert_eq!(pinyin_search_key(""), "");
        assert_eq!(pinyin_search_key("·"), "");
        assert!(pinyin_search_key("吕旅").contains("lvlv"), "{}", pinyin_search_key("吕旅"));
    }

    #[test]
    fn a_character_with_two_readings_is_found_by_both() {
        for (name, sounds) in [
            ("单长乐", ["shanchangle", "danzhangyue"]),
            ("曾乐", ["zengle", "zengyue"]),
            ("查朝", ["zhazhao", "chachao"]),
        ] {
            for sound in sounds {
                assert!(
                    pinyin_search_key(name).split(' ').any(|known| known == sound),
                    "{sound}: {}",
                    pinyin_search_key(name)
                );
            }
        }
        let many = pinyin_search_key(&"长乐行重".repeat(9));
        assert!(many.len() < 2_000 && many.split(' ').count() <= 2 * PINYIN_READINGS_PER_NAME_MAX, "{many}");
    }

    #[test]
    fn what_is_typed_in_letters_is_a_sound_and_the_rest_is_not() {
        assert_eq!(pinyin_like_pattern("Wang xiu ying").as_deref(), Some("%wangxiuying%"));
        assert_eq!(pinyin_like_pattern("xi'an").as_deref(), Some("%xian%"));
        assert_eq!(pinyin_like_pattern("LÜ").as_deref(), None);
        assert_eq!(pinyin_like_pattern("lü").as_deref(), Some("%lv%"));
        assert_eq!(pinyin_like_pattern("王xy"), None);
        assert_eq!(pinyin_like_pattern("50%"), None);
        assert_eq!(pinyin_like_pattern(" "), None);
    }

    #[test]
    fn a_slip_of_the_keyboard_keeps_the_sound() {
        let keeps = |text| sounds_same("买两个带盖厨余筒，最多花300元", text);
        assert!(keeps("买两个带盖的厨余桶。最多花300元"));
        assert!(!keeps("买两个带盖厨余筒，最少花300元") && !keeps("买两车带盖厨余筒，最多花300元"));
    }
}
