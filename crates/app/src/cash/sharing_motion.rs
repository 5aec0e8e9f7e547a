//! Which words adopt a distribution plan. Any word beyond the plan's own may be a condition or a refusal, so it adopts nothing.

use crate::Locale;
use accounting::sharing::SharingRefusal;
use accounting::sharing::distribution::Distribution;
use accounting::sharing::plan::Plan;
use importers::cues::list_amounts;

/// Longer words come before their parts.
const PLAN_WORDS: &str = "公积公益金 公积金 理事会 分配 分红 方案 公示的 收益 年度 去年 同意 通过 按照 提取 全体 成员 集体 发放 总额 总共 合计 共计 \
                          每股 按股 照 按 的 向 给 共 分 约 年 元 角";
const NUMERALS: &str = "零一二两三四五六七八九十百千万";

/// The words that the meeting's form offers.
pub fn format_motion(one: &Distribution, zh: &Locale) -> Option<String> {
    let total = zh.format_money(&one.plan.as_ref()?.total).replace(',', "");
    Some(zh.t2("sharing-motion", "year", one.year.to_string(), "total", total))
}

pub fn check_motion_adopts_plan(one: &Distribution, text: &str) -> Result<(), SharingRefusal> {
    check_clauses(one.plan.as_ref().ok_or(SharingRefusal::NotShown)?, one.year, text)
}

fn check_clauses(plan: &Plan, year: i64, text: &str) -> Result<(), SharingRefusal> {
    let mut names_sum = false;
    for clause in text.split(['，', '。', '；', '、', ';', '\n']) {
        let undated = clause.replace(&format!("{year}年"), "年").replace("一共", "");
        let (amounts, rest) =
            (list_amounts(clause), PLAN_WORDS.split(' ').fold(undated, |rest, word| rest.replace(word, " ")));
        let is_in_amount = |c: char| !amounts.is_empty() && (c.is_numeric() || NUMERALS.contains(c));
        let numbers = rest.split(' ').filter(|part| part.contains(is_in_amount)).count();
        if numbers > amounts.len() || rest.contains(|c: char| c.is_alphanumeric() && !is_in_amount(c)) {
            return Err(SharingRefusal::OtherWords { words: clause.trim().to_owned() });
        }
        let (sum, is_decisive) = match (clause.contains("公积"), clause.contains("每股")) {
            (true, _) => (plan.reserve, false),
            (_, true) if plan.terms.is_per_share => (plan.terms.amount, true),
            (_, true) => (plan.compute_per_share(), false),
            _ => (plan.total, clause.contains('分')),
        };
        if let Some(other) = amounts.iter().find(|other| **other != sum) {
            return Err(SharingRefusal::OtherSum { sum, other: *other });
        }
        names_sum |= is_decisive && !amounts.is_empty();
    }
    if names_sum { Ok(()) } else { Err(SharingRefusal::NoSum { sum: plan.total }) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use accounting::sharing::plan::PlanTerms;
    use civic::money::Fen;

    #[test]
    fn only_the_plans_own_words_and_figures_adopt_it() {
        let (total, key_day) = (Fen::new(750_000), civic::time::Day::new(2026, 1, 1).unwrap());
        let terms = PlanTerms { reserve_rate: 2000, amount: total, is_per_share: false, key_day, charter: None };
        let plan = Plan { terms, shares: 7500, reserve: Fen::new(200_000), total };
        for text in [
            "照2025年度方案分7,500.00元",
            "同意公示的方案，一共分七千五百元。",
            "提取公积公益金2000元，向成员分红7500元，每股100元",
        ] {
            assert_eq!(check_clauses(&plan, 2025, text), Ok(()), "{text}");
        }
        for text in [
            "同意方案",
            "同意公示方案，分7500元",
            "分红7500元全部转入公积金",
            "分红7500元，按人头平均分",
            "每户分红7500元",
            "每股分7500元",
            "分红7500元，外嫁女除外",
            "提取公积金7500元，分红2000元",
            "方案分7500元，分3000",
            "2030年分7500元",
            "不分7500元",
        ] {
            assert!(check_clauses(&plan, 2025, text).is_err(), "{text}");
        }
    }
}
