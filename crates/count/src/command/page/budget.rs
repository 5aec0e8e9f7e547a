//! Renders the HTML page of a budget result that was just recounted.

mod ballots;
mod method;
mod reasons;
mod tools;

use super::html::{HtmlPageBuilder, StaticBilingualText, format_thousands};
use super::{RenderedPage, ResultFileWithInputs};
use crate::budget::{Election, Support, Utility, ZeroPoints, pabulib};
use crate::command::{Ended, read_input_file};
use crate::said::said;
use serde::Deserialize;
use std::collections::BTreeMap;

/// Minimum number of ballots for showing ballot data. With fewer, a reader could tell whose they are
/// (docs/reference/privacy.md).
const BALLOTS_MIN_FOR_ANONYMITY: i64 = 10;
/// The smallest group of voters whose payments or balances are shown on a page that does not embed the ballots.
const GROUP_SIZE_MIN_FOR_ANONYMITY: i64 = 5;

const CHOSEN_PROJECTS_SECTION: (&str, StaticBilingualText) = ("won", ("选上的项目", "Chosen projects"));
const UNCHOSEN_PROJECTS_SECTION: (&str, StaticBilingualText) = ("lost", ("没选上的项目", "Projects not chosen"));
const METHOD_SECTION: (&str, StaticBilingualText) = ("method", ("怎么算的", "How it was counted"));
const WHAT_IF_SECTION: (&str, StaticBilingualText) = ("suppose", ("要是我换个投法", "What if I had voted otherwise"));
const RECOUNT_SECTION: (&str, StaticBilingualText) = ("recount", ("自己再算一遍", "Count it again"));

/// The fields of `wugong.budget/1` that the page shows; `docs/formats/budget.md` describes them.
#[derive(Deserialize)]
struct PublishedResult {
    input: InputDigest,
    endowment: Option<String>,
    runs: u32,
    rounds: Vec<PublishedPurchaseRound>,
    ties: Vec<PublishedTie>,
    ties_that_mattered: Option<Vec<usize>>,
    losers: Vec<PublishedLosingProject>,
    passed_over: Option<PublishedEjrViolation>,
    beside_most_votes: Option<GreedyComparison>,
}

#[derive(Deserialize)]
struct InputDigest {
    sha256: String,
}

#[derive(Deserialize)]
struct PublishedPurchaseRound {
    project: String,
    price: Option<String>,
    payers: Option<i64>,
}

#[derive(Deserialize)]
struct PublishedTie {
    between: Vec<String>,
    winner: String,
    by: String,
}

#[derive(Deserialize)]
struct PublishedLosingProject {
    project: String,
    why: String,
    held: Option<f64>,
    wins_at: Option<f64>,
    more_votes: Option<i64>,
}

#[derive(Deserialize)]
struct PublishedEjrViolation {
    project: String,
    voters: i64,
}

#[derive(Deserialize)]
struct GreedyComparison {
    more: i64,
    fewer: i64,
    any: i64,
    any_usual: i64,
}

/// A result with its election.
struct BudgetPage<'a> {
    source: &'a ResultFileWithInputs<'a>,
    result: &'a PublishedResult,
    file: &'a pabulib::File,
    election: &'a Election,
    places: BTreeMap<&'a str, usize>,
    /// The voters who support each project, regardless of the utility measure.
    votes: Support,
    /// Whether the page embeds the ballots.
    open: bool,
}

/// Formats an amount to two decimals.
fn format_amount(amount: f64) -> String {
    format_thousands(format!("{amount:.2}").trim_end_matches(".00"))
}

impl BudgetPage<'_> {
    /// The index of a project in the election. The recount guarantees that every id in the result exists.
    fn project_index(&self, id: &str) -> usize {
        self.places.get(id).copied().unwrap_or(usize::MAX)
    }

    fn project_cost(&self, at: usize) -> i64 {
        self.election.projects.get(at).map_or(0, |project| project.cost)
    }

    fn project_name(&self, at: usize) -> &str {
        self.election.projects.get(at).map_or("", |one| if one.name.is_empty() { &one.id } else { &one.name })
    }

    fn format_money(&self, units: i64) -> String {
        format_thousands(self.election.money(units))
    }

    fn chosen_projects(&self) -> impl Iterator<Item = usize> {
        self.result.rounds.iter().map(|round| self.project_index(&round.project))
    }

    fn unspent_budget(&self) -> i64 {
        self.election.budget - self.chosen_projects().map(|at| self.project_cost(at)).sum::<i64>()
    }

    fn utility_function(&self) -> Utility {
        Utility::of(self.source.recorded_option_value("utility")).unwrap_or(Utility::Cost)
    }

    /// Whether the page may show the payments or balances of a group of this size.
    fn can_show_amounts(&self, voters: i64) -> bool {
        self.open || (voters >= GROUP_SIZE_MIN_FOR_ANONYMITY && self.election.voters >= BALLOTS_MIN_FOR_ANONYMITY)
    }

    fn render_summary(&self, html: &mut HtmlPageBuilder) {
        let (election, left) = (self.election, self.unspent_budget());
        html.push_key_figures(&[
            (("选票", "Ballots"), format_thousands(election.voters)),
            (CHOSEN_PROJECTS_SECTION.1, format!("{} / {}", self.result.rounds.len(), election.projects.len())),
            (("预算", "Budget"), self.format_money(election.budget)),
            (("用掉", "Spent"), self.format_money(election.budget - left)),
        ]);
        html.push_proportion_bar(election.budget - left, election.budget);
        let left = self.format_money(left);
        let mut sentences = vec![said!("还剩{left}。", "{left} is left.")];
        sentences.extend(self.file.said("currency").filter(|name| !name.is_empty()).map(|name| match name {
            "CNY" | "RMB" => said!("金额的单位是元。", "Amounts are in yuan."),
            _ => said!("金额的单位是{name}。", "Amounts are in {name}."),
        }));
        sentences.push(method::describe_rule(self.source.recorded_option_value("rule")));
        html.push_paragraph(&sentences);
        let accepted = self.source.recorded_option_value("accept");
        if !accepted.is_empty() {
            let note = said!(
                "选票文件有前后不一致的地方（{accepted}），计票的人知道并接受了。",
                "The file of ballots contradicts itself ({accepted}). The organiser accepted this for the count."
            );
            html.push_localised_element("p class=\"answer bad\"", &note);
        }
    }

    /// Opens a project's item with its name, cost and votes.
    fn write_project_item_start(&self, html: &mut HtmlPageBuilder, at: usize, (most, points): (i64, Option<&Support>)) {
        html.push_raw_markup("<li><h3>").push_escaped_text(self.project_name(at));
        if let Some(project) = self.election.projects.get(at).filter(|project| !project.name.is_empty()) {
            html.push_raw_markup(" ").push_element("small", &project.id);
        }
        let (cost, votes) = (self.format_money(self.project_cost(at)), format_thousands(self.votes.voters(at)));
        let mut facts = said!("费用 {cost} · 票数 {votes}", "Cost {cost} · Votes {votes}");
        if let Some(points) = points {
            let sum = format_thousands(
                points.of(at).map(|one| i128::from(one.worth) * i128::from(points.many(one.ballot))).sum::<i128>(),
            );
            facts = said!("费用 {cost} · 票数 {votes} · 分数 {sum}", "Cost {cost} · Votes {votes} · Points {sum}");
        }
        html.push_raw_markup("</h3>\n")
            .push_localised_element("p class=\"note\"", &facts)
            .push_proportion_bar(self.votes.voters(at), most);
    }

    fn render_projects(&self, html: &mut HtmlPageBuilder, support: &Support) {
        let most = (0..self.election.projects.len()).map(|at| self.votes.voters(at)).max().unwrap_or(0);
        let points = match self.utility_function() {
            Utility::Cost | Utility::Cardinality => None,
            Utility::ScoreTimesCost => Some(Support::new(self.election, Utility::Score, ZeroPoints::Ignore)),
            Utility::Score | Utility::Borda0 | Utility::Borda1 => Some(support.clone()),
        };
        if self.election.projects.len() > 12 {
            html.push_raw_markup("<div class=\"tool\">\n")
                .push_form_label("find", ("找一个项目", "Find a project"))
                .push_raw_markup("<input type=\"search\" id=\"find\">\n");
            html.push_static_text_element(
                "p id=\"find-none\" hidden",
                ("没有这个名字或编号的项目。", "No project has this name or id."),
            )
            .push_raw_markup("</div>\n");
        }
        html.push_heading(CHOSEN_PROJECTS_SECTION);
        if self.result.rounds.is_empty() {
            html.push_static_text_element("p", ("一个项目也没有选上。", "No project was chosen."));
        }
        html.push_raw_markup("<ol class=\"projects\">\n");
        for (at, (why, paid)) in self.chosen_projects().zip(self.explain_winners(support)) {
            self.write_project_item_start(html, at, (most, points.as_ref()));
            html.push_paragraph(&why).push_paragraph(&paid).push_raw_markup("</li>\n");
        }
        html.push_raw_markup("</ol>\n").push_heading(UNCHOSEN_PROJECTS_SECTION);
        if self.result.losers.is_empty() {
            html.push_static_text_element("p", ("所有项目都选上了。", "Every project was chosen."));
        }
        html.push_raw_markup("<ul class=\"projects lost\">\n");
        let mut losers: Vec<&PublishedLosingProject> = self.result.losers.iter().collect();
        losers.sort_by_key(|one| -self.votes.voters(self.project_index(&one.project)));
        for loser in losers {
            self.write_project_item_start(html, self.project_index(&loser.project), (most, points.as_ref()));
            html.push_paragraph(&self.explain_loss(loser))
                .push_paragraph(&self.explain_near_miss(loser))
                .push_raw_markup("</li>\n");
        }
        html.push_raw_markup("</ul>\n");
    }
}

/// Recounts the result and writes its page.
pub(super) fn render_budget_page(source: &ResultFileWithInputs<'_>) -> Result<RenderedPage, Ended> {
    let (lang, result) = (source.lang, source.parse_result::<PublishedResult>()?);
    let (folder, path) = source.find_input_file(source.command.get(1).map_or("", String::as_str))?;
    let mut err =
        source.run_recount_or_verify(&["recount", &format!("--inputs={folder}"), "--", &source.page.result])?;
    let (file, _) = pabulib::read_checked(&read_input_file(&path, lang, source.read)?)
        .map_err(|fault| Ended::input_error(format!("{path}:{}", fault.text(lang))))?;
    let election = &file.election;
    let zero = ZeroPoints::of(source.recorded_option_value("zero-points")).unwrap_or(ZeroPoints::Ignore);
    let vote = BudgetPage {
        source,
        result: &result,
        file: &file,
        election,
        places: election.projects.iter().map(|project| project.id.as_str()).zip(0..).collect(),
        votes: Support::new(election, Utility::Cardinality, zero),
        open: !source.page.no_ballots && election.voters >= BALLOTS_MIN_FOR_ANONYMITY,
    };
    if election.voters < BALLOTS_MIN_FOR_ANONYMITY {
        let few = said!(
            "选票不到 {BALLOTS_MIN_FOR_ANONYMITY} 张。为了保密，网页里不放选票，也不能重算。\n",
            "There are fewer than {BALLOTS_MIN_FOR_ANONYMITY} ballots. To keep them secret, the page holds none and has no recount.\n"
        );
        err.push_str(few.text(lang));
    }
    let plain = said!("项目投票的结果", "Result of the vote on projects");
    let described = file.said("description").filter(|text| !text.is_empty());
    let mut html = HtmlPageBuilder::new(lang, source.title(described.unwrap_or(plain.text(lang))));
    vote.render_summary(&mut html);
    html.push_table_of_contents(
        &[CHOSEN_PROJECTS_SECTION, UNCHOSEN_PROJECTS_SECTION, METHOD_SECTION]
            .into_iter()
            .chain(vote.open.then_some(WHAT_IF_SECTION))
            .chain([RECOUNT_SECTION])
            .collect::<Vec<_>>(),
    );
    vote.render_projects(&mut html, &Support::new(election, vote.utility_function(), zero));
    vote.write_method_section(html.push_heading(METHOD_SECTION));
    if vote.open {
        vote.write_what_if_section(html.push_heading(WHAT_IF_SECTION));
        html.embed_json("election", &vote.browser_script_data());
    }
    vote.write_recount_section(html.push_heading(RECOUNT_SECTION));
    Ok((html.finish(tools::SCRIPT_MESSAGES), err))
}
