//! `count match`: which offer serves which need.

use super::{SCHEMA, digest, find_name_index, first_line, name_at, parse_error_output};
use crate::command::table::render_table;
use crate::command::{Ended, Read, base_name, read_input_file};
use crate::matching::{
    Aim, Board, Change, Gain, Matching, Method, Missing, Name, Reasons, Unused, read_board, read_plain,
};
use crate::said::{Lang, said};
use serde::{Serialize, Serializer};

/// The largest plan, in matches, for which every match is explained. Each explanation needs its own search, so larger
/// plans explain only the matches that `--why` names.
const EXPLAINED_MATCHES_MAX: usize = 1_000;

/// What `match` asks for.
#[derive(clap::Args, Debug)]
pub struct Match {
    /// Offers and needs: a table (CSV) with the columns kind, name, what, units, when, where, weight, not with (类别 名称 什么 几份 时间 地点
    /// 权重 不搭), or plain numbers
    pub file: String,
    /// Fairness between needs first, or only as many units as can be
    #[arg(long, default_value = "fair", value_parser = ["fair", "fill-only"])]
    pub objective: String,
    /// Among equal plans, the one that spreads the work most evenly over the offers
    #[arg(long)]
    pub even: bool,
    /// A pair that said no; can be given several times
    #[arg(long, num_args = 2, value_names = ["OFFER", "NEED"])]
    pub refused: Vec<String>,
    /// Why this pair is matched, or is not
    #[arg(long, num_args = 2, value_names = ["OFFER", "NEED"])]
    pub why: Vec<String>,
    /// Print JSON (wugong.matching/1) instead of tables
    #[arg(long)]
    pub json: bool,
    /// A result without `method` came from the simplex, and its recount must name the same reasons.
    #[arg(skip)]
    pub(in crate::command) simplex: bool,
    /// The published result names a need as its own source.
    #[arg(skip)]
    pub(in crate::command) names_own_source: bool,
}

#[derive(Debug, Serialize)]
struct OffersAndNeedsSummary {
    sha256: String,
    offers: usize,
    needs: usize,
    edges: usize,
}

#[derive(Debug, Serialize)]
struct RefusedOfferNeedPair {
    offer: Name,
    need: Name,
}

#[derive(Debug, Serialize)]
struct UnitTotals {
    offered: i64,
    wanted: i64,
    filled: i64,
}

#[derive(Debug, Serialize)]
struct MatchRow {
    offer: Name,
    need: Name,
    units: i64,
}

/// The cost of a change: `unfair` is above 0 if a need would lose a more important unit, and `penalty` is the growth of
/// the total penalty.
#[derive(Clone, Copy, Debug, Serialize)]
struct PlanChangeCost {
    unfair: i64,
    penalty: i64,
}

impl From<Change> for PlanChangeCost {
    fn from(Change { unfair, penalty }: Change) -> Self {
        Self { unfair, penalty }
    }
}

/// An explanation of one part of the plan, tagged by `why`.
#[derive(Debug, Serialize)]
#[serde(tag = "why", rename_all = "kebab-case")]
enum MatchReason {
    /// An offer serves a need. `otherwise` is the cost of removing one unit of this match.
    Matched { offer: Name, need: Name, otherwise: PlanChangeCost },
    /// A need lacks units because its weight is 0.
    NoWeight { need: Name, missing: i64 },
    /// A need lacks units because no offer is compatible.
    Nobody { need: Name, missing: i64 },
    /// A need lacks units because all compatible offers already give what they can.
    AllGiven { need: Name, missing: i64 },
    /// A need lacks units because one more would be taken from another need. `otherwise` is the cost, all 0 if equally
    /// good.
    TakenFrom { need: Name, missing: i64, from: Name, otherwise: PlanChangeCost },
    /// An offer has units left because no need is compatible with it.
    NoNeed { offer: Name, left: i64 },
    /// An offer has units left because all compatible needs are filled.
    Filled { offer: Name, left: i64 },
    /// An offer has units left because others fit better. It would be used if its penalty for this need fell by more
    /// than `by`.
    Closer { offer: Name, left: i64, need: Name, by: i64 },
    /// One more unit of this offer would fill one more unit of this need.
    MoreFills { offer: Name, need: Name },
    /// One more unit of this offer would lower the total penalty.
    MoreEases { offer: Name, penalty: i64 },
    /// A pair from `--why`: the cost of one unit more or less; `None` if impossible.
    Asked { offer: Name, need: Name, units: i64, more: Option<PlanChangeCost>, less: Option<PlanChangeCost> },
}

fn serialize_wide_integer<S: Serializer>(number: &i128, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_i128(*number)
}

#[derive(Debug, Serialize)]
struct MatchOutput {
    schema: &'static str,
    command: Vec<String>,
    input: OffersAndNeedsSummary,
    method: &'static str,
    aim: String,
    even: bool,
    refused: Vec<RefusedOfferNeedPair>,
    /// The combined objective: `-10^7` times the value of the filled units, plus the penalties; see
    /// [`Matching::objective`].
    #[serde(serialize_with = "serialize_wide_integer")]
    objective: i128,
    /// The sum over needs of `weight * missing^2 / wanted`.
    unfairness: String,
    penalty: i64,
    /// The sum over offers of `given^2 / offered`.
    load: String,
    units: UnitTotals,
    flows: Vec<MatchRow>,
    reasons: Vec<MatchReason>,
}

impl Match {
    pub(in crate::command) fn run(&self, lang: Lang, read: Read<'_>) -> Ended {
        match self.try_run(lang, read) {
            Ok(ended) | Err(ended) => ended,
        }
    }

    /// The command line that repeats this plan, with every default spelled out and the file without its folder.
    fn command_line(&self) -> Vec<String> {
        let objective = format!("--objective={}", self.objective);
        let mut words = vec!["match".to_owned(), base_name(&self.file), "--json".to_owned(), objective];
        words.extend(self.even.then(|| "--even".to_owned()));
        for (flag, pairs) in [("--refused", &self.refused), ("--why", &self.why)] {
            pairs.chunks(2).for_each(|pair| words.extend(std::iter::once(flag.to_owned()).chain(pair.iter().cloned())));
        }
        words
    }

    fn try_run(&self, lang: Lang, read: Read<'_>) -> Result<Ended, Ended> {
        let input = read_input_file(&self.file, lang, read)?;
        // The plain number format is recognised by two leading numbers. One is not enough, because a table's title may
        // begin with a year.
        let first = first_line(&input);
        let plain =
            first.split_whitespace().take(2).filter(|word| word.bytes().all(|byte| byte.is_ascii_digit())).count() == 2;
        let board = if plain { read_plain(&input).map(Board::from) } else { read_board(&input) };
        let Board { market, offers, needs } = board.map_err(|fault| parse_error_output(&self.file, &fault, lang))?;
        let pairs = |typed: &[String]| -> Result<Vec<(usize, usize, Vec<usize>)>, Ended> {
            let pair = |pair: &[String]| {
                let [offer, need] = pair else { return Ok(None) };
                let ends = (find_name_index(&offers, offer, lang)?, find_name_index(&needs, need, lang)?);
                let edges = market.edges.iter().enumerate().filter(|(_, edge)| (edge.offer, edge.need) == ends);
                Ok(Some((ends.0, ends.1, edges.map(|(at, _)| at).collect())))
            };
            typed.chunks(2).filter_map(|typed| pair(typed).transpose()).collect()
        };
        let (refused, asked) = (pairs(&self.refused)?, pairs(&self.why)?);
        let aim = if self.objective == "fair" { Aim::Fair } else { Aim::FillOnly };
        let matching =
            Matching::by(if self.simplex { Method::Simplex } else { Method::Scaling }, market, aim, self.even);
        let mut matching = matching.map_err(|_| {
            let much = said!("{}：数太大，算不准", "{}: the numbers are too large to be reckoned exactly", self.file);
            Ended::input_error(much.text(lang))
        })?;
        refused.iter().flat_map(|(_, _, edges)| edges).for_each(|edge| matching.refuse(*edge));
        let market = matching.market();
        let flows = matching.flows().into_iter();
        let answer = MatchOutput {
            schema: SCHEMA,
            command: self.command_line(),
            input: OffersAndNeedsSummary {
                sha256: digest(&input),
                offers: market.offers.len(),
                needs: market.needs.len(),
                edges: market.edges.len(),
            },
            method: if self.simplex { "simplex" } else { "scaling" },
            aim: self.objective.clone(),
            even: self.even,
            refused: refused
                .iter()
                .map(|(offer, need, _)| RefusedOfferNeedPair {
                    offer: name_at(&offers, *offer),
                    need: name_at(&needs, *need),
                })
                .collect(),
            objective: matching.objective(aim),
            unfairness: matching.unfairness().to_string(),
            penalty: matching.penalty(),
            load: matching.load().to_string(),
            units: UnitTotals {
                offered: market.offers.iter().map(|offer| offer.units).sum(),
                wanted: market.needs.iter().map(|need| need.units).sum(),
                filled: matching.filled().iter().sum(),
            },
            flows: flows
                .map(|flow| MatchRow {
                    offer: name_at(&offers, flow.offer),
                    need: name_at(&needs, flow.need),
                    units: flow.units,
                })
                .collect(),
            reasons: collect_match_explanations(&matching, (&offers, &needs), &asked, self.names_own_source),
        };
        let out = if self.json {
            serde_json::to_string_pretty(&answer).unwrap_or_default() + "\n"
        } else {
            render_tables(&answer, lang)
        };
        Ok(Ended { out, ..Ended::default() })
    }
}

/// Explains the `--why` pairs, the matches, the unfilled needs and the offers.
fn collect_match_explanations(
    matching: &Matching,
    (offers, needs): (&[Name], &[Name]),
    asked: &[(usize, usize, Vec<usize>)],
    names_own_source: bool,
) -> Vec<MatchReason> {
    let mut why = Reasons::new(matching);
    let (offer, need) = (|at: usize| name_at(offers, at), |at: usize| name_at(needs, at));
    let mut all = Vec::new();
    for (from, to, edges) in asked {
        let more = edges.iter().filter_map(|edge| why.with(*edge)).min();
        let less = edges.iter().filter_map(|edge| why.without(*edge)).min();
        let units = edges.iter().map(|edge| matching.units(*edge)).sum();
        let (more, less) = (more.map(PlanChangeCost::from), less.map(PlanChangeCost::from));
        all.push(MatchReason::Asked { offer: offer(*from), need: need(*to), units, more, less });
    }
    let matched = matching.market().edges.iter().enumerate().filter(|(at, _)| matching.units(*at) > 0);
    for (at, edge) in
        matched.take(if matching.flows().len() > EXPLAINED_MATCHES_MAX { 0 } else { EXPLAINED_MATCHES_MAX })
    {
        if let Some(otherwise) = why.without(at) {
            all.push(MatchReason::Matched {
                offer: offer(edge.offer),
                need: need(edge.need),
                otherwise: otherwise.into(),
            });
        }
    }
    let wanted = matching.market().needs.iter().zip(matching.filled()).map(|(need, filled)| need.units - filled);
    for ((at, missing), reason) in
        wanted.enumerate().zip(if names_own_source { why.missing_with_own_source() } else { why.missing() })
    {
        let need_of = need(at);
        all.extend(reason.map(|reason| match reason {
            Missing::NoWeight => MatchReason::NoWeight { need: need_of, missing },
            Missing::Nobody => MatchReason::Nobody { need: need_of, missing },
            Missing::AllGiven => MatchReason::AllGiven { need: need_of, missing },
            Missing::TakenFrom { need: from, change } => {
                MatchReason::TakenFrom { need: need_of, missing, from: need(from), otherwise: change.into() }
            }
        }));
    }
    for (((at, left), unused), gain) in matching.left().into_iter().enumerate().zip(why.unused()).zip(why.gains()) {
        all.extend(unused.map(|unused| match unused {
            Unused::NoNeed => MatchReason::NoNeed { offer: offer(at), left },
            Unused::Filled => MatchReason::Filled { offer: offer(at), left },
            Unused::Closer { need: to, by } => MatchReason::Closer { offer: offer(at), left, need: need(to), by },
        }));
        all.extend(gain.map(|gain| match gain {
            Gain::Fills { need: to } => MatchReason::MoreFills { offer: offer(at), need: need(to) },
            Gain::Eases { penalty } => MatchReason::MoreEases { offer: offer(at), penalty },
        }));
    }
    all
}

fn describe_change_cost(PlanChangeCost { unfair, penalty }: &PlanChangeCost, lang: Lang) -> String {
    match (unfair, penalty) {
        (1.., _) => said!("更缺的地方会少一份", "a greater need would lose a unit"),
        (0, 1..) => said!("不便多 {penalty}", "{penalty} more penalty"),
        _ => said!("一样好", "equally good"),
    }
    .text(lang)
    .to_owned()
}

fn render_tables(answer: &MatchOutput, lang: Lang) -> String {
    let w = |zh: &'static str, en: &'static str| if lang == Lang::Zh { zh } else { en };
    let UnitTotals { offered, wanted, filled } = answer.units;
    let (offers, needs, penalty) = (answer.input.offers, answer.input.needs, answer.penalty);
    let mut out = said!(
        "{offers} 份出力共 {offered}，{needs} 处需要共 {wanted}。配上 {filled}，不便合计 {penalty}。这是建议，两边都答应才算。\n",
        "{offers} offers of {offered} units, {needs} needs of {wanted}. {filled} are filled, with a penalty of {penalty}. This is a proposal: \
         both sides have to agree.\n"
    )
    .text(lang)
    .to_owned();
    let (mut needy, mut spare, mut more) = (Vec::new(), Vec::new(), Vec::new());
    let mut otherwise = Vec::new();
    for reason in &answer.reasons {
        match reason {
            MatchReason::Asked { offer, need, units, more, less } => {
                let said = |change: &Option<PlanChangeCost>| {
                    change.as_ref().map_or_else(
                        || w("不行", "not possible").to_owned(),
                        |change| describe_change_cost(change, lang),
                    )
                };
                let (more, less) = (said(more), said(less));
                let line = said!(
                    "\n{offer} 和 {need}：现在 {units}。多配一份：{more}。少配一份：{less}。\n",
                    "\n{offer} and {need}: {units} now. One unit more: {more}. One less: {less}.\n"
                );
                out.push_str(line.text(lang));
            }
            MatchReason::Matched { otherwise: change, .. } => otherwise.push(describe_change_cost(change, lang)),
            MatchReason::NoWeight { need, missing } => {
                let why = w("权重是 0", "its weight is 0").to_owned();
                needy.push(vec![missing.to_string(), need.to_string(), why]);
            }
            MatchReason::Nobody { need, missing } => {
                let why = w("没有合得上的出力", "no offer goes with it").to_owned();
                needy.push(vec![missing.to_string(), need.to_string(), why]);
            }
            MatchReason::AllGiven { need, missing } => {
                let why = w("能来的都来了", "all who could serve it do").to_owned();
                needy.push(vec![missing.to_string(), need.to_string(), why]);
            }
            MatchReason::TakenFrom { need, missing, from, otherwise } => {
                let otherwise = describe_change_cost(otherwise, lang);
                let why = said!("只能从 {from} 那里拿：{otherwise}", "it would be taken from {from}: {otherwise}");
                needy.push(vec![missing.to_string(), need.to_string(), why.text(lang).to_owned()]);
            }
            MatchReason::NoNeed { offer, left } => {
                spare.push(vec![
                    left.to_string(),
                    offer.to_string(),
                    w("没有合得上的需要", "no need goes with it").to_owned(),
                ]);
            }
            MatchReason::Filled { offer, left } => {
                let why = w("能帮的地方都够了", "all that it could serve have enough").to_owned();
                spare.push(vec![left.to_string(), offer.to_string(), why]);
            }
            MatchReason::Closer { offer, left, need, by } => {
                let why = said!(
                    "别人更合适：{need} 那里的不便要再少 {by} 以上",
                    "others suit better: with {need} its penalty would have to be less by more than {by}"
                );
                spare.push(vec![left.to_string(), offer.to_string(), why.text(lang).to_owned()]);
            }
            MatchReason::MoreFills { offer, need } => {
                let what = said!("{need} 多一份", "one unit more for {need}");
                more.push(vec![offer.to_string(), what.text(lang).to_owned()]);
            }
            MatchReason::MoreEases { offer, penalty } => {
                let what = said!("不便少 {penalty}", "{penalty} less penalty");
                more.push(vec![offer.to_string(), what.text(lang).to_owned()]);
            }
        }
    }
    // The reasons are in the order of the matches, or absent altogether.
    let otherwise = otherwise.into_iter().chain(std::iter::repeat("-".to_owned()));
    let matched = answer.flows.iter().zip(otherwise).map(|(flow, otherwise)| {
        vec![flow.units.to_string(), flow.offer.to_string(), flow.need.to_string(), otherwise]
    });
    let (offer, need) = (w("出力", "offer"), w("需要", "need"));
    let why = w("为什么", "why");
    let tables = [
        (vec![w("几份", "units"), offer, need, w("要是不成", "otherwise")], matched.collect()),
        (vec![w("还缺", "missing"), need, why], needy),
        (vec![w("还剩", "left"), offer, why], spare),
        (vec![offer, w("要是再多一份", "one unit more would bring")], more),
    ];
    for (head, rows) in tables.iter().filter(|(_, rows)| !rows.is_empty()) {
        let numbers = head.iter().map(|cell| ["几份", "units", "还缺", "missing", "还剩", "left"].contains(cell));
        out.push('\n');
        out.push_str(&render_table(head, &numbers.collect::<Vec<_>>(), rows));
    }
    out
}
