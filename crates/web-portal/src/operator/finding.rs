//! Keeps English out of a Chinese list of health. Other programs, such as rsync, word their errors only in English.

use app::Locale;

fn is_english(run: &str) -> bool {
    let is_word = |word: &&str| word.len() > 1 && word.bytes().all(|byte| byte.is_ascii_lowercase());
    let words = run.split([' ', ',', ':', ';']).filter(is_word).count();

    words > 1 && !run.contains("`wugong ")
}

/// The text with a pointer in the place of each English stretch, if it has one. The page then folds the original away.
pub(crate) fn replace_english(w: &Locale, text: &str) -> Option<String> {
    let characters: Vec<char> = text.chars().collect();
    let runs = characters.chunk_by(|left, right| left.is_ascii() == right.is_ascii()).map(String::from_iter);
    let shown: String = runs.map(|run| if is_english(&run) { w.t("health-see-original") } else { run }).collect();

    (w.lang == app::Lang::Zh && shown != text).then_some(shown)
}
