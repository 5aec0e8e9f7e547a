//! Folds the spellings of one word into one, for set-up, the roll's review and the search.

use crate::moderation::simplify_char;
use unicode_normalization::UnicodeNormalization;

/// Narrow letters and digits in lower case, simplified characters, and 湾 for the characters that maps use for it.
///
/// The result is only for comparison. The search index holds it, so a change needs a migration that queues the job `search`.
pub fn fold_spelling(text: &str) -> String {
    let fold = |c| if matches!(c, '塆' | '壪' | '垸') { '湾' } else { simplify_char(c) };
    text.nfkc().flat_map(char::to_lowercase).map(fold).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_one_word_fold_alike() {
        assert_eq!(["柳塆", "柳垸", "柳灣", "柳湾"].map(fold_spelling), ["柳湾"; 4]);
        assert_eq!(fold_spelling("路燈 Ａ３"), "路灯 a3");
    }
}
