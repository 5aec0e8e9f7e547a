//! What the clerk's form presets for a line, and which of her changes the checkers must see.

use super::{AgencyLine, ListedLine};
use crate::cash::bill::BILL_LINE_CHARS_MAX;
use crate::cash::movement::CashCategory;
use crate::money::Fen;

/// Words that concern a person come first, so that a doubtful line stays private.
const CATEGORY_WORDS: [(&str, CashCategory); 18] = [
    ("筹资 集资 一事一议", CashCategory::Levy),
    ("捐", CashCategory::Gift),
    ("奖补", CashCategory::Award),
    ("分红 收益分配", CashCategory::Dividend),
    ("误工", CashCategory::LostTime),
    ("救助 慰问 看望 低保 五保 困难 抚恤 助学 高龄 医 病 住院 残疾 丧葬 福利", CashCategory::Welfare),
    ("工资 报酬 补贴 津贴 工钱 劳务 奖金", CashCategory::Pay),
    ("征地", CashCategory::LandCompensation),
    ("利息 结息", CashCategory::Interest),
    ("手续费", CashCategory::BankFee),
    ("租 承包", CashCategory::Rent),
    ("补助 拨款 拨入 转移支付", CashCategory::Subsidy),
    ("电费 水费", CashCategory::Utilities),
    ("接待 招待 餐 烟 酒", CashCategory::Receptions),
    ("会议", CashCategory::Meetings),
    ("办公 打印 电话 宽带 报刊 邮", CashCategory::Office),
    ("维修 管护 保洁 清运", CashCategory::Upkeep),
    ("工程 施工 硬化", CashCategory::Works),
];

/// A name often follows these, as in 付张三维修费.
const VERBS_BEFORE_NAMES: [char; 8] = ['付', '支', '收', '给', '退', '借', '还', '发'];

/// Also returns the words from the telling one onwards.
fn guess_category(words: &str, side: Fen) -> Option<(CashCategory, &str)> {
    CATEGORY_WORDS.iter().filter(|(_, item)| item.fits_amount(side)).find_map(|(known, item)| {
        let at = known.split(' ').filter_map(|word| words.find(word)).min()?;
        Some((*item, words.get(at..)?))
    })
}

const fn is_vague(item: CashCategory) -> bool {
    matches!(item, CashCategory::OtherIncome | CashCategory::OtherSpending)
}

impl From<ListedLine> for AgencyLine {
    /// A clerk in a hurry keeps every preset. So words are preset for the public only if we know what they are about.
    fn from(listed: ListedLine) -> Self {
        let ListedLine { day, amount, is_reversal, words, payee, voucher, item } = listed;
        let side = if is_reversal { Fen::new(-amount.as_i64()) } else { amount };
        let stated = item.filter(|item| item.fits_amount(side));

        let guess = guess_category(&words, side);
        let other = if side > Fen::default() { CashCategory::OtherIncome } else { CashCategory::OtherSpending };
        let item = stated.or(guess.map(|(item, _)| item)).unwrap_or(other);

        let shown = match guess {
            Some((guessed, _)) if guessed.is_public_as_sum() => "",
            Some((_, rest)) if words.starts_with(VERBS_BEFORE_NAMES) => rest,
            None if is_vague(item) || words.starts_with(VERBS_BEFORE_NAMES) => "",
            _ => &words,
        };
        let public_words = shown.chars().take(BILL_LINE_CHARS_MAX).collect();

        let is_item_stated = stated.is_some();
        Self { day, amount, is_reversal, words, payee, voucher, is_item_stated, item, public_words, tie: None }
    }
}

impl AgencyLine {
    /// Whether the public words say something that the agency's do not. Leaving words out is no rewording.
    pub fn is_reworded(&self) -> bool {
        let mut original = self.words.chars();
        let mut shown = self.public_words.chars().filter(|letter| letter.is_alphanumeric());

        !self.item.is_public_as_sum() && !shown.all(|letter| original.any(|own| own == letter))
    }

    /// Whether the clerk has filed the line against its words, or has hidden it in a sum although nothing speaks for that.
    pub fn is_refiled(&self) -> bool {
        match guess_category(&self.words, self.side()).map(|(item, _)| item) {
            _ if self.is_item_stated && self.item != CashCategory::Welfare => false,
            Some(guessed) if guessed.is_public_as_sum() => false,
            Some(guessed) => guessed != self.item,
            None => self.item.is_public_as_sum(),
        }
    }
}
