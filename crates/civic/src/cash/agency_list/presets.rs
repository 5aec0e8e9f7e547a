//! What the clerk's form presets for a line. She may keep every preset, so a line that could be two things gets none.

use super::{AgencyLine, AgencyList, KnownEntries, LineLink, Tie};
use crate::cash::movement::{CashCategory, CategoryGroup};
use crate::money::Fen;
use std::collections::BTreeSet;
use std::ops::Range;

/// No word is a single character, which too many other words hold: a 烤烟房 is no reception.
const CATEGORY_WORDS: [(&str, CashCategory); 20] = [
    ("筹资 集资", CashCategory::Levy),
    ("捐款 捐赠 捐资", CashCategory::Gift),
    ("奖补", CashCategory::Award),
    ("分红 收益分配", CashCategory::Dividend),
    ("误工 误工补贴 误工工资", CashCategory::LostTime),
    ("救助 慰问 看望 低保 五保 困难 抚恤 助学 高龄 医疗费 医药费 大病 住院 残疾 丧葬 福利费", CashCategory::Welfare),
    ("工资 报酬 补贴 津贴 工钱 劳务 奖金", CashCategory::Pay),
    ("征地", CashCategory::LandCompensation),
    ("押金 保证金", CashCategory::Deposit),
    ("代付 转付 代发 押金 保证金", CashCategory::HeldPaidOut),
    ("利息 结息", CashCategory::Interest),
    ("手续费", CashCategory::BankFee),
    ("租金 房租 出租 租赁 承包 发包", CashCategory::Rent),
    ("补助 拨款 拨入 转移支付", CashCategory::Subsidy),
    ("电费 水费", CashCategory::Utilities),
    ("接待 招待 餐费 就餐 用餐 工作餐 烟酒 香烟", CashCategory::Receptions),
    ("会议费 会务", CashCategory::Meetings),
    ("办公费 办公用品 打印 电话费 宽带 报刊 邮寄 邮费", CashCategory::Office),
    ("维修 管护 保洁 清运", CashCategory::Upkeep),
    ("工程 施工 硬化", CashCategory::Works),
];

const TRANSFER_WORDS: &str =
    "提现 取现 提取现金 支取现金 备用金 存现 存入银行 现金存入 现金存行 缴存 送存 内部转账 互转";

/// A job or a project, and the title or the contractor by which a line may name it.
#[derive(Clone, Debug)]
pub struct TieClue {
    pub tie: Tie,
    pub words: String,
}

/// The categories of this side whose words the text holds. A word inside a longer one does not count, as 补贴 in 误工补贴.
pub(super) fn list_fitting_categories(text: &str, side: Fen) -> BTreeSet<CashCategory> {
    let group = if side > Fen::default() { CategoryGroup::Income } else { CategoryGroup::Spending };

    let mut found: Vec<(Range<usize>, CashCategory)> = Vec::new();
    for (words, item) in CATEGORY_WORDS.iter().filter(|(_, item)| item.category_group() == group) {
        let places = words.split(' ').flat_map(|word| text.match_indices(word));
        found.extend(places.map(|(at, word)| (at..at + word.len(), *item)));
    }

    let is_inside_another = |place: &Range<usize>| {
        found.iter().any(|(other, _)| other != place && other.start <= place.start && place.end <= other.end)
    };
    found.iter().filter(|(place, _)| !is_inside_another(place)).map(|(_, item)| *item).collect()
}

fn take_only<T>(mut all: impl Iterator<Item = T>) -> Option<T> {
    all.next().filter(|_| all.next().is_none())
}

impl AgencyLine {
    /// Those that the agency's words or its own column suggest.
    pub(super) fn list_suggested_categories(&self) -> BTreeSet<CashCategory> {
        list_fitting_categories(&format!("{} {}", self.words, self.subject), self.side())
    }

    /// The category that the agency has stated, or the only one that fits.
    pub(super) fn find_plain_category(&self) -> Option<CashCategory> {
        if self.is_item_stated { self.item } else { take_only(self.list_suggested_categories().into_iter()) }
    }

    pub(super) fn speaks_of_transfer(&self) -> bool {
        TRANSFER_WORDS.split(' ').any(|word| self.words.contains(word) || self.subject.contains(word))
    }

    /// Words that name an income or a purpose rule a transfer out, or a rent and a dinner could cancel each other.
    pub(super) fn could_be_other_side_of(&self, other: &Self) -> bool {
        let is_open = |line: &Self| !line.is_item_stated && line.list_suggested_categories().is_empty();
        let is_opposite = self.amount.as_i64() == -other.amount.as_i64() && self.is_reversal == other.is_reversal;

        is_opposite && is_open(self) && is_open(other)
    }

    /// Both sides say that cash was drawn or banked, or one does and they share a voucher.
    pub(super) fn is_other_side_of_transfer(&self, other: &Self) -> bool {
        let shares_voucher = !self.voucher.is_empty() && (self.day, &self.voucher) == (other.day, &other.voucher);

        self.could_be_other_side_of(other)
            && match (self.speaks_of_transfer(), other.speaks_of_transfer()) {
                (true, true) => true,
                (false, false) => false,
                _ => shares_voucher,
            }
    }

    /// A line that names a project and its contractor pays the contractor.
    fn guess_tie(&self, clues: &[TieClue]) -> Option<Tie> {
        let is_named = |clue: &&TieClue| self.words.contains(&clue.words) || self.payee == clue.words;
        let named: Vec<Tie> = clues.iter().filter(is_named).map(|clue| clue.tie).collect();

        let yields = |tie: &&Tie| matches!(tie, Tie::Project(id) if named.contains(&Tie::Contractor(*id)));
        take_only(named.iter().filter(|tie| !yields(tie))).copied().filter(|_| self.can_be_tied())
    }
}

impl AgencyList {
    /// Gives each line that the clerk has not tied the category that her form presets.
    #[must_use]
    pub(super) fn with_preset_categories(mut self) -> Self {
        let open: Vec<(usize, &AgencyLine)> =
            self.lines.iter().enumerate().filter(|(_, line)| !self.is_tied(line) && !line.is_item_stated).collect();

        let mut transfers = BTreeSet::new();
        for (position, line) in &open {
            let mut unpaired = open.iter().filter(|(at, _)| !transfers.contains(at) && !transfers.contains(position));
            if let Some((partner, _)) = unpaired.find(|(_, other)| line.is_other_side_of_transfer(other)) {
                transfers.extend([*position, *partner]);
            }
        }

        let open: Vec<usize> = open.into_iter().map(|(position, _)| position).collect();
        for position in open {
            let Some(line) = self.lines.get_mut(position) else { continue };
            line.item = transfers.contains(&position).then_some(CashCategory::Transfer).or(line.find_plain_category());
        }
        self
    }

    /// Red ink is preset only to an entry that its words point to. Of equal lines that were booked twice, it takes the later.
    fn guess_reversed(&self, position: usize, known: &KnownEntries) -> Option<LineLink> {
        let red = self.lines.get(position).filter(|line| line.is_reversal)?;
        let mut referred = self.list_reversibles(position, known);
        referred.retain(|entry| {
            let taken = self.sum_linked(entry.link).as_i64().abs();
            entry.is_referred_to && entry.amount.as_i64() - taken >= red.size().as_i64()
        });

        if referred.iter().any(|entry| entry.amount == red.size()) {
            referred.retain(|entry| entry.amount == red.size());
        }

        let describe = |link| match link {
            LineLink::ReversesLine(at) => self.lines.get(at).map(|line| (line.amount, &line.words, &line.payee)),
            _ => None,
        };
        let (first, others) = referred.split_first()?;
        let is_twin = |link| describe(link).is_some() && describe(link) == describe(first.link);

        others.iter().all(|other| is_twin(other.link)).then_some(first.link)
    }

    /// The list as the clerk's form shows it. The agency's words are never preset for the public.
    #[must_use]
    pub fn with_presets(self, known: &KnownEntries, clues: &[TieClue]) -> Self {
        let mut list = self.with_preset_categories();

        for position in 0..list.lines.len() {
            let link = list.guess_reversed(position, known);
            let is_tied = list.lines.get(position).is_some_and(|line| list.is_tied(line));

            if let Some(line) = list.lines.get_mut(position).filter(|_| !is_tied) {
                line.public_words.clear();
                (line.tie, line.link) = (line.guess_tie(clues), link);
            }
        }
        list
    }
}
