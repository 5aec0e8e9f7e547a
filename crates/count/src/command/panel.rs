//! `count panel`: a lottery of panels, from the tables of categories and respondents that the field's tools exchange.

mod picture;

use super::table::table;
use super::{Accept, Ended, Read, bare, bytes, json_bytes};
use crate::budget::certificate::hex;
use crate::flaw::Flaw;
use crate::said::{Lang, said};
use crate::sortition::certificate::{Certificate, Limit};
use crate::sortition::{Lottery, Pool, Refused, Rule, lottery_with, remaining};
use num_rational::BigRational;
use num_traits::{ToPrimitive, Zero};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The version of what `--json` prints.
pub const SCHEMA: &str = "wugong.panel/1";

/// What `panel` asks for.
#[derive(clap::Args, Debug)]
pub struct Panel {
    /// The quotas: category, feature, min, max (CSV)
    #[arg(long)]
    pub categories: String,
    /// The volunteers: id and one column for each category (CSV)
    #[arg(long)]
    pub respondents: String,
    /// How many seats a panel has
    #[arg(long, value_parser = clap::value_parser!(i64).range(1..=100_000))]
    pub size: i64,
    /// The column of the households, of which each has one seat at most
    #[arg(long)]
    pub households: Option<String>,
    /// Ids of people who have a seat already and keep it: the lottery is for the other seats
    #[arg(long, value_delimiter = ',')]
    pub kept: Vec<String>,
    /// Ids of people who are not to be drawn, for instance because they dropped out
    #[arg(long, value_delimiter = ',')]
    pub without: Vec<String>,
    /// What makes chances fair: the smallest as large as possible and then the next (leximin), only the smallest (maximin), the largest product
    /// (nash), or none very small or very large (goldilocks)
    #[arg(long, default_value = "leximin", value_parser = ["leximin", "maximin", "nash", "goldilocks"])]
    pub rule: String,
    /// How many numbered panels there are, of which one is drawn
    #[arg(long, default_value_t = 1000, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    pub panels: u32,
    /// Also draw who has which chance, into this file (SVG)
    #[arg(long, value_name = "FILE")]
    pub picture: Option<String>,
    #[command(flatten)]
    pub accept: Accept,
    /// Repeats the rounded chances of a result from before the field `exact`. Only a recount sets it.
    #[arg(skip)]
    pub rounded: bool,
    /// Print JSON (wugong.panel/1) instead of tables
    #[arg(long)]
    pub json: bool,
}

#[derive(Debug, Serialize)]
struct Input<'a> {
    /// SHA-256 of volunteers and quotas in one fixed order, whatever that of the files.
    sha256: String,
    people: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    households: Option<&'a str>,
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    kept: &'a [String],
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    without: &'a [String],
    /// Columns that are no category.
    ignored: &'a [String],
}

#[derive(Debug, Serialize)]
struct Answer<'a> {
    schema: &'static str,
    command: Vec<String>,
    input: Input<'a>,
    size: i64,
    rule: &'a str,
    /// The chances meet every quota and household exactly.
    exact: bool,
    minimum: String,
    probabilities: BTreeMap<&'a str, String>,
    /// Who can be in no panel at all.
    impossible: Vec<&'a str>,
    panels: Vec<Vec<&'a str>>,
    certificate: &'a Certificate,
    explanations: &'a [Limit],
}

#[derive(Debug, Serialize)]
struct Quota<'a> {
    category: &'a str,
    feature: &'a str,
    min: i64,
    max: i64,
}

/// Reads both tables, without the seats that are taken.
pub(super) fn pool(
    (categories, respondents): (&str, &str),
    asked: &Asked,
    (lang, read): (Lang, Read<'_>),
) -> Result<(Pool, Vec<Flaw>), Ended> {
    let (first, second) = (bytes(categories, lang, read)?, bytes(respondents, lang, read)?);
    let (pool, flaws) = Pool::read_checked(&first, &second, asked.households.as_deref()).map_err(|misread| {
        let file = if misread.people { respondents } else { categories };
        Ended::unreadable(format!("{file}:{}", misread.fault.text(lang)))
    })?;
    if asked.kept.is_empty() && asked.without.is_empty() {
        return Ok((pool, flaws));
    }
    let odd = || {
        said!(
            "留下的人已经超出名额，或者有编号不在名单上",
            "those who stay exceed a quota already, or an id is not among the volunteers"
        )
    };
    remaining(&pool, &asked.kept, &asked.without)
        .map(|pool| (pool, flaws))
        .ok_or_else(|| Ended::unreadable(odd().text(lang)))
}

impl Panel {
    pub(super) fn run(&self, lang: Lang, read: Read<'_>) -> Ended {
        let files = (self.categories.as_str(), self.respondents.as_str());
        let (households, kept, without) = (self.households.clone(), self.kept.clone(), self.without.clone());
        let checked =
            |(pool, flaws): (Pool, Vec<Flaw>)| Ok((pool, self.accept.check(&self.respondents, &flaws, lang)?));
        let (pool, err) = match pool(files, &Asked { households, kept, without }, (lang, read)).and_then(checked) {
            Ok(read) => read,
            Err(ended) => return ended,
        };
        if !self.kept.is_empty() && self.seats() < 1 {
            let (kept, size) = (self.kept.len(), self.size);
            let what = said!(
                "小组有{size}个名额，已经有{kept}人留下，没有空出来的名额",
                "the panel has {size} seats, and {kept} people keep theirs: none is free"
            );
            return Ended::unreadable(what.text(lang));
        }
        let rule = Rule::of(&self.rule).unwrap_or(Rule::Leximin);
        let panels = usize::try_from(self.panels).unwrap_or(1000);
        match lottery_with(&pool, self.seats(), rule, panels, self.rounded) {
            Ok(found) => {
                let out = if self.json { self.json(&pool, &found) } else { self.words(&pool, &found, lang) };
                let draw = |path: &String| (path.clone(), picture::picture(&pool, &found, self.seats(), lang));
                Ended { out, err, files: self.picture.iter().map(draw).collect(), code: 0 }
            }
            Err(Refused::Infeasible(change)) => self.infeasible(&pool, change.as_deref(), lang),
            Err(Refused::Few) => {
                let what = said!(
                    "合要求的名单太少，这条规则抽不了。用 --rule leximin 再试",
                    "so few panels meet the quotas that there is no lottery by this rule. Try again with --rule leximin"
                );
                Ended { err: format!("{}\n", what.text(lang)), code: 3, ..Ended::default() }
            }
            Err(Refused::Unsettled) => {
                let what = if self.kept.is_empty() {
                    said!(
                        "没能算出结果：也许没有合要求的名单。把名额的范围放宽一点再试",
                        "this could not be settled: perhaps no panel is as wanted. Try again with wider quotas"
                    )
                } else {
                    said!(
                        "空出来的名额没能另外抽签。把名额的范围放宽一点再试，或者用 draw --gone 按公布的名单找替补",
                        "no lottery was found for the other seats. Try again with wider quotas, or let `draw --gone` say who comes by the published lists"
                    )
                };
                Ended { err: format!("{}\n", what.text(lang)), code: 3, ..Ended::default() }
            }
        }
    }

    /// The seats that are drawn.
    fn seats(&self) -> i64 {
        self.size - i64::try_from(self.kept.len()).unwrap_or(0)
    }

    /// The words that ask for this lottery, for whoever repeats it: every default spelled out, and files without their folders.
    fn asked(&self) -> Vec<String> {
        let flags = [
            ("categories", Some(bare(&self.categories))),
            ("respondents", Some(bare(&self.respondents))),
            ("size", Some(self.size.to_string())),
            ("households", self.households.clone()),
            ("kept", Some(self.kept.join(",")).filter(|ids| !ids.is_empty())),
            ("without", Some(self.without.join(",")).filter(|ids| !ids.is_empty())),
            ("rule", Some(self.rule.clone())),
            ("panels", Some(self.panels.to_string())),
        ];
        let flags = flags.into_iter().filter_map(|(name, value)| Some(format!("--{name}={}", value?)));
        ["panel", "--json"].map(str::to_owned).into_iter().chain(flags).chain(self.accept.word()).collect()
    }

    fn json(&self, pool: &Pool, found: &Lottery) -> String {
        let id = |at: &usize| pool.people.get(*at).map_or("", |person| person.id.as_str());
        let chances = || pool.people.iter().map(|person| person.id.as_str()).zip(&found.chances);
        let answer = Answer {
            schema: SCHEMA,
            command: self.asked(),
            input: Input {
                sha256: hex(&pool.digest()),
                people: pool.people.len(),
                households: self.households.as_deref(),
                kept: &self.kept,
                without: &self.without,
                ignored: &pool.ignored,
            },
            size: self.seats(),
            rule: &self.rule,
            exact: !self.rounded,
            minimum: found.chances.iter().min().map_or_else(String::new, ToString::to_string),
            probabilities: chances().map(|(id, chance)| (id, chance.to_string())).collect(),
            impossible: chances().filter(|(_, chance)| chance.is_zero()).map(|(id, _)| id).collect(),
            panels: found.panels.iter().map(|panel| panel.iter().map(id).collect()).collect(),
            certificate: &found.certificate,
            explanations: &found.limits,
        };
        serde_json::to_string(&answer).unwrap_or_default() + "\n"
    }

    fn words(&self, pool: &Pool, found: &Lottery, lang: Lang) -> String {
        let w = |zh: &'static str, en: &'static str| if lang == Lang::Zh { zh } else { en };
        let percent = |chance: &BigRational| format!("{:.1}%", chance.to_f64().unwrap_or(0.0) * 100.0);
        let (people, size, panels) = (pool.people.len(), self.seats(), found.panels.len());
        let least = found.chances.iter().min().map(|least| format!("{least} ({})", percent(least))).unwrap_or_default();
        let mut out = said!(
            "{people} 人报名，{size} 个座位，{panels} 份编号的名单，抽一份。机会最小的人有 {least}。\n",
            "{people} volunteers, {size} seats, {panels} numbered panels of which one is drawn. The smallest chance is {least}.\n"
        )
        .text(lang)
        .to_owned();
        if !pool.ignored.is_empty() {
            let all = pool.ignored.join(", ");
            let line = said!("没有用到的列：{all}\n", "Columns that are no category and were not used: {all}\n");
            out.push_str(line.text(lang));
        }
        let mut levels: BTreeMap<&BigRational, usize> = BTreeMap::new();
        found.chances.iter().for_each(|chance| *levels.entry(chance).or_default() += 1);
        let because = |chance: &BigRational| {
            if chance.is_zero() {
                let what =
                    said!("合要求的名单里都没有他们的座位", "no panel that meets the quotas has a seat for them");
                return what.text(lang).to_owned();
            }
            let chance = chance.to_string();
            let limits = found.limits.iter().filter(|limit| limit.chance == chance).flat_map(|limit| &limit.because);
            let mut all: Vec<String> = limits
                .map(|one| {
                    let (people, seats, feature) = (one.people, one.seats, format!("{} {}", one.category, one.feature));
                    let said = match one.end.as_str() {
                        "most" => said!(
                            "{feature} 有 {people} 人，最多 {seats} 个座位",
                            "{feature}: {people} people, at most {seats} seats"
                        ),
                        _ => said!(
                            "{feature} 有 {people} 人，至少 {seats} 个座位",
                            "{feature}: {people} people, at least {seats} seats"
                        ),
                    };
                    said.text(lang).to_owned()
                })
                .collect();
            all.dedup();
            let more = all.len().saturating_sub(3);
            all.truncate(3);
            if more > 0 {
                all.push(said!("还有 {more} 条", "{more} more").text(lang).to_owned());
            }
            all.join("; ")
        };
        let row = |(chance, people): (&&BigRational, &usize)| {
            vec![people.to_string(), percent(chance), chance.to_string(), because(chance)]
        };
        // Where nearly everybody has a chance of their own, the list says nothing that the sum does not say.
        let rows: Vec<Vec<String>> = levels.iter().take(40).map(row).collect();
        let head = [w("几人", "people"), w("机会", "chance"), w("分数", "fraction"), w("因为", "because of")];
        out.push('\n');
        out.push_str(&table(&head, &[true, true, true, false], &rows));
        if let Some(more @ 1..) = levels.len().checked_sub(40) {
            out.push_str(said!("还有 {more} 种更大的机会\n", "{more} larger chances follow\n").text(lang));
        }
        out
    }

    fn infeasible(&self, pool: &Pool, change: Option<&[(i64, i64)]>, lang: Lang) -> Ended {
        let quotas: Option<Vec<Quota<'_>>> = change.map(|change| {
            let mut changed = Vec::new();
            for (feature, (min, max)) in pool.features.iter().zip(change) {
                if (feature.min, feature.max) != (*min, *max) {
                    let category = pool.categories.get(feature.category).map_or("", String::as_str);
                    changed.push(Quota { category, feature: &feature.name, min: *min, max: *max });
                }
            }
            changed
        });
        let reason = said!(
            "人或者户太少，坐不满 {} 个座位",
            "there are too few people or households for {} seats",
            self.seats()
        );
        let mut err = said!("没有一份名单能满足全部要求。", "No panel meets all quotas.").text(lang).to_owned();
        match &quotas {
            None => err.push_str(&format!(" {}\n", reason.text(lang))),
            Some(quotas) => {
                err.push_str(said!("最小的改动：\n", " The smallest change that helps:\n").text(lang));
                for Quota { category, feature, min, max } in quotas {
                    err.push_str(
                        said!("{category} {feature}：{min} 到 {max}\n", "{category} {feature}: {min} to {max}\n")
                            .text(lang),
                    );
                }
            }
        }
        let out = if self.json {
            let mut whole = serde_json::json!({
                "schema": SCHEMA, "command": self.asked(), "infeasible": true, "relaxation": quotas
            });
            if let (None, Some(whole)) = (&quotas, whole.as_object_mut()) {
                whole.insert("reason".to_owned(), reason.en.into());
            }
            whole.to_string() + "\n"
        } else {
            String::new()
        };
        Ended { out, err, code: 3, ..Ended::default() }
    }
}

/// What a result says about its own input.
#[derive(Deserialize)]
struct Made {
    input: Asked,
}

#[derive(Default, Deserialize)]
pub(super) struct Asked {
    households: Option<String>,
    #[serde(default)]
    kept: Vec<String>,
    #[serde(default)]
    without: Vec<String>,
}

/// Checks a published lottery.
pub(super) fn verify(result: &str, categories: &str, respondents: &str, (lang, read): (Lang, Read<'_>)) -> Ended {
    let checked = || {
        let text = String::from_utf8_lossy(&json_bytes(result, lang, read)?).into_owned();
        let made: Made = serde_json::from_str(&text)
            .map_err(|error| Ended::unreadable(format!("{result}:{}:{}: {error}", error.line(), error.column())))?;
        let (pool, _) = pool((categories, respondents), &made.input, (lang, read))?;
        Ok(crate::sortition::verify(&text, &pool))
    };
    match checked() {
        Err(ended) => ended,
        Ok(Ok(least)) => {
            let good = said!(
                "名单和凭证都对得上，最小的机会是 {least}",
                "panels and certificate hold; the smallest chance is {least}"
            );
            Ended { out: format!("{}\n", good.text(lang)), ..Ended::default() }
        }
        Ok(Err(what)) => Ended { out: format!("{}\n", what.text(lang)), code: 1, ..Ended::default() },
    }
}
