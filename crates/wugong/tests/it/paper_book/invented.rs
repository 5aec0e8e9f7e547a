//! An invented quarter at the agency: what truly happened, before any journal tells it.

use crate::lot::Lot;
use std::collections::BTreeMap;

pub const MONTHS: [usize; 3] = [5, 6, 7];
pub const JOBS: [&str; 2] = ["补台阶", "清水沟"];

/// In fen, of the cash box and of the bank.
pub const OPENINGS: [i64; 2] = [2_000_000, 8_000_000];

/// So few that lines, bills and reversals often have equal amounts.
const AMOUNTS: [i64; 5] = [28_000, 30_000, 30_000, 4_550, 120_001];

/// The words, the category, and whether it is income. Some words fit no category, and some fit two.
const PURPOSES: [(&str, &str, bool); 9] = [
    ("收鱼塘租金", "rent", true),
    ("收上年结转资金", "other_income", true),
    ("收转移支付", "subsidy", true),
    ("付泵站电费", "utilities", false),
    ("付招待费", "receptions", false),
    ("付烤烟房维修费", "upkeep", false),
    ("付保洁员工资", "pay", false),
    ("慰问困难户", "welfare", false),
    ("买扫帚合计", "other_spending", false),
];

#[derive(Clone, Debug)]
pub struct Event {
    /// It stands in the words, so that a clerk can tell equal lines apart.
    pub mark: String,
    pub month: usize,
    pub day: usize,
    /// 0 for the cash box, and 1 for the bank.
    pub account: usize,
    pub words: String,
    pub is_income: bool,
    /// Negative in red ink.
    pub fen: i64,
    pub item: &'static str,
    pub job: Option<usize>,
    /// The mark of the event that it reverses.
    pub reverses: Option<String>,
    pub pays_bill: bool,
}

impl Event {
    pub fn net(&self) -> i64 {
        if self.is_income { self.fen } else { -self.fen }
    }
}

pub struct Quarter {
    pub events: Vec<Event>,
    /// The purpose and amount of each bill that is approved and unpaid at the switch.
    pub open_bills: Vec<(String, i64)>,
}

impl Quarter {
    pub fn invent(lot: &mut Lot) -> Self {
        let mut quarter = Self { events: Vec::new(), open_bills: Vec::new() };

        for month in MONTHS {
            // An agency that books by voucher has its days in no order.
            let is_by_voucher = lot.percent(40);

            for day in (2..28).step_by(3 + lot.below(3)) {
                let day = match quarter.events.last() {
                    Some(last) if last.month == month && lot.percent(50) => last.day,
                    _ if is_by_voucher => 1 + lot.below(28),
                    _ => day,
                };
                quarter.invent_event(lot, month, day);
            }
        }

        // Nobody ever pays this one, and lines of its amount must leave it alone.
        quarter.open_bills.push(("碎石欠款".to_owned(), 30_000));
        quarter
    }

    fn invent_event(&mut self, lot: &mut Lot, month: usize, day: usize) {
        let mark = format!("第{}单", self.events.len() + 1);
        let (words, item, is_income) = *lot.pick(&PURPOSES).unwrap();
        let plain = Event {
            words: format!("{words}{mark}"),
            fen: *lot.pick(&AMOUNTS).unwrap(),
            account: lot.below(2),
            job: None,
            reverses: None,
            pays_bill: false,
            mark,
            month,
            day,
            is_income,
            item,
        };
        let payment = |words: &str, item| Event {
            words: format!("{words}{}", plain.mark),
            is_income: false,
            item,
            ..plain.clone()
        };

        match lot.below(10) {
            0 => {
                let drawn = Event { account: 1, ..payment("提取现金", "transfer") };
                self.events.extend([drawn.clone(), Event { account: 0, is_income: true, ..drawn }]);
            }
            1 | 2 => {
                let job = lot.below(JOBS.len());
                self.events.push(Event { job: Some(job), ..payment(&format!("{}材料款", JOBS[job]), "works") });
            }
            3 => {
                self.open_bills.push((format!("碎石{}", plain.mark), plain.fen));
                self.events.push(Event { pays_bill: true, ..payment("付石料款", "office") });
            }
            4 | 5 => {
                let reversal = self.invent_reversal(lot, &plain);
                self.events.push(reversal.unwrap_or(plain));
            }
            _ => self.events.push(plain),
        }
    }

    /// Takes back all or a part of an earlier line. Its words may or may not say which.
    fn invent_reversal(&self, lot: &mut Lot, plain: &Event) -> Option<Event> {
        let is_reversible = |event: &&Event| {
            let is_in_closed_sum = event.month < plain.month && ["pay", "welfare"].contains(&event.item);
            let was_reversed = self.events.iter().any(|other| other.reverses.as_ref() == Some(&event.mark));
            event.fen > 0 && event.item != "transfer" && !is_in_closed_sum && !was_reversed
        };
        let reversed = *lot.pick(&self.events.iter().filter(is_reversible).collect::<Vec<_>>())?;

        // A bill whose payment is reversed in full in the same month would stay open.
        let fen = if lot.percent(60) && !reversed.pays_bill { reversed.fen } else { reversed.fen / 4 };
        let mark = plain.mark.replace('单', "红");
        let words = if lot.percent(70) { format!("{mark}冲销{}", reversed.words) } else { format!("{mark}更正") };

        Some(Event {
            fen: -fen,
            reverses: Some(reversed.mark.clone()),
            pays_bill: false,
            month: plain.month,
            day: plain.day,
            mark,
            words,
            ..reversed.clone()
        })
    }

    /// The month's net sum in each category.
    pub fn sum_by_category(&self, month: usize) -> BTreeMap<String, i64> {
        let mut sums = BTreeMap::new();
        for event in self.events.iter().filter(|event| event.month == month && event.item != "transfer") {
            *sums.entry(event.item.to_owned()).or_default() += event.fen;
        }

        sums.retain(|_, sum| *sum != 0);
        sums
    }

    /// The month's income, spending and closing balance.
    pub fn sum_month(&self, month: usize) -> [i64; 3] {
        let events = || self.events.iter().filter(|event| event.item != "transfer");
        let side = |is_income| {
            events().filter(|event| (event.month, event.is_income) == (month, is_income)).map(|event| event.fen).sum()
        };
        let moved: i64 = events().filter(|event| event.month <= month).map(Event::net).sum();

        [side(true), side(false), OPENINGS.iter().sum::<i64>() + moved]
    }

    pub fn sum_job(&self, job: usize, month: usize) -> i64 {
        self.events.iter().filter(|event| event.job == Some(job) && event.month <= month).map(|event| event.fen).sum()
    }
}
