//! Refuses a password that is easy to guess. The lists of zxcvbn are English, so rules add the habits of Chinese users.

use civic::people::place::Place;
use civic::people::sign_in::SignInRefusal;
use pinyin::ToPinyin;
use std::collections::BTreeSet;
use std::sync::LazyLock;

const GUESSES_MIN: u64 = 1_000_000_000;
/// Pinyin has 400 syllables, but names and sayings use few of them. Seven syllables are enough.
const GUESSES_PER_SYLLABLE: u64 = 30;
/// A long number is mostly a date, a telephone number or a pun. Fifteen digits are enough.
const GUESSES_PER_DIGIT: u64 = 4;
const LONG_NUMBER_DIGITS_MIN: usize = 6;
const SYLLABLE_LETTERS_MAX: usize = 6;
/// The estimator's time grows steeply with the length.
const JUDGED_CHARS_MAX: usize = 32;

const COMMON_IN_CHINA: &str = "woaini 1314 520 5201314 1314520 aini woaiwojia mima wodemima nihao zhongguo woaizhongguo \
    wugong cunweihui shequ xiangzhen zhengfu guanliyuan weirenminfuwu admin admin@ root@ huawei huawei@ abc@ aa@ @123 @123456";
const NUMERALS: [&str; 2] = ["一二三四五六七八九十〇", "壹贰叁肆伍陆柒捌玖拾零"];

static SYLLABLES: LazyLock<BTreeSet<String>> =
    LazyLock::new(|| ('一'..='龥').filter_map(spell_character).filter(|it| it.contains(is_vowel)).collect());

fn is_vowel(letter: char) -> bool {
    "aeiouv".contains(letter)
}

/// As on a keyboard, where `v` stands for `ü`.
fn spell_character(character: char) -> Option<String> {
    Some(character.to_pinyin()?.plain().replace('ü', "v"))
}

/// Each beginning of a name, such as 竹溪 of 竹溪村, in characters, in pinyin and in initials.
fn list_spellings(name: &str) -> Vec<String> {
    let mut written = String::new();
    let mut spelled = String::new();
    let mut initials = String::new();
    let mut spellings = Vec::new();

    for character in name.chars() {
        let syllable = spell_character(character).unwrap_or_else(|| character.to_string());
        written.push(character);
        spelled.push_str(&syllable);
        initials.extend(syllable.chars().next());
        spellings.extend([written.clone(), spelled.clone(), initials.clone()]);
    }

    spellings.split_off(spellings.len().min(3))
}

fn list_known_words(places: &[Place]) -> Vec<String> {
    let mut words: Vec<String> = COMMON_IN_CHINA.split_whitespace().map(str::to_owned).collect();

    for place in places {
        let code = place.code.to_string();
        // The first digits are the codes of the county and the township.
        words.extend([6, 9, 12, code.len()].into_iter().filter_map(|digits| code.get(..digits)).map(str::to_owned));
        words.extend(list_spellings(&place.name));
    }

    words.extend(NUMERALS.into_iter().flat_map(list_spellings));
    words
}

/// The fewest syllables that spell the letters, if they are pinyin.
fn count_syllables(letters: &str) -> Option<u32> {
    let mut fewest = vec![Some(0)];

    for end in 1..=letters.len() {
        let starts = end.saturating_sub(SYLLABLE_LETTERS_MAX)..end;
        let fitting = starts.filter(|start| letters.get(*start..end).is_some_and(|part| SYLLABLES.contains(part)));
        let count = fitting.filter_map(|start| *fewest.get(start)?).min();
        fewest.push(count.map(|count: u32| count + 1));
    }

    fewest.pop().flatten()
}

fn estimate_pinyin_or_number(run: &str) -> Option<u64> {
    if run.len() >= LONG_NUMBER_DIGITS_MIN && run.bytes().all(|byte| byte.is_ascii_digit()) {
        return Some(GUESSES_PER_DIGIT.saturating_pow(run.len().try_into().ok()?));
    }
    Some(GUESSES_PER_SYLLABLE.saturating_pow(count_syllables(&run.to_ascii_lowercase())?))
}

fn replace_numeral(character: char) -> char {
    let digit = NUMERALS.iter().find_map(|row| row.chars().zip("12345678900".chars()).find(|it| it.0 == character));
    digit.map_or(character, |(_, digit)| digit)
}

/// `places` are those of the account, with the places above them.
pub(super) fn refuse_common(password: String, places: &[Place]) -> Result<String, SignInRefusal> {
    let known = list_known_words(places);
    let known: Vec<&str> = known.iter().map(String::as_str).collect();
    let estimate = |text: &str| zxcvbn::zxcvbn(text, &known).guesses().max(1);
    let typed: String = password.chars().take(JUDGED_CHARS_MAX).collect();
    let characters: Vec<char> = typed.chars().map(replace_numeral).collect();

    let classify = |character: &char| (character.is_ascii_alphabetic(), character.is_ascii_digit());
    let mut by_habit: u64 = 1;
    let mut rest = String::new();
    for run in characters.chunk_by(|left, right| classify(left) == classify(right)).map(String::from_iter) {
        match estimate_pinyin_or_number(&run) {
            Some(guesses) => by_habit = by_habit.saturating_mul(guesses.min(estimate(&run))),
            None => rest.push_str(&run),
        }
    }

    let guesses = estimate(&typed).min(by_habit.saturating_mul(estimate(&rest)));
    if guesses < GUESSES_MIN { Err(SignInRefusal::PasswordCommon) } else { Ok(password) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_passwords_are_refused_and_a_sentence_is_not() {
        let common =
            "password123 qwertyuiop 1qaz2wsx3edc P@ssw0rd123 woaini1314 Admin@123456 Aa12345678 wugong2027 iloveyou520";
        for password in common.split(' ') {
            assert!(refuse_common(password.into(), &[]).is_err(), "{password}");
        }
        for password in ["门前三棵柳树去年发了芽", "xiangzi li de lao jing", "k7#Tq9vLm2"] {
            assert!(refuse_common(password.into(), &[]).is_ok(), "{password}");
        }
    }
}
