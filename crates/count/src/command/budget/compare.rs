//! `count compare`: several rules on one election, side by side. `docs/reference/budgets.md` is its manual.

mod report;

use super::{Budget, options};
use crate::budget::{Key, Support, Undecided, Utility, ZeroPoints, pabulib};
use crate::command::{Accept, Command, Ended, Read, base_name, read_input_file};
use crate::said::{Lang, said};
use report::{ComparisonReport, RuleResultColumn};

/// The pseudo-rule name for the result announced in the file's column `selected`.
const ANNOUNCED_RESULT_RULE_NAME: &str = "announced";
/// The options of `budget` that a rule can carry as `name=value`.
const RULE_OPTION_NAMES: [&str; 7] = ["utility", "complete", "start", "stop", "pool", "step", "arithmetic"];

/// The arguments of `compare`.
#[derive(clap::Args, Debug)]
pub struct Compare {
    /// The election, a Pabulib file (.pb)
    pub file: String,
    /// The rules, each with its options after colons: mes,mes:cardinality:add1,mes:stop=overspend,phragmen,greedy,announced. Otherwise equal-shares,
    /// phragmen, greedy and the result that the file announces
    #[arg(long, alias = "rule", value_delimiter = ',', value_name = "RULE,..")]
    pub rules: Vec<String>,
    /// The worth of a project to its supporter, for EJR+ and for each rule that names none
    #[arg(long, default_value = "cost", value_parser = options::UTILITY_NAMES)]
    pub utility: String,
    /// The keys that decide between equal projects, as in `budget`
    #[arg(long, value_delimiter = ',', default_value = "min-cost,max-votes,refuse")]
    pub ties: Vec<Key>,
    /// Whether 0 points are a vote
    #[arg(long, default_value = "ignore", value_parser = ["support", "ignore"])]
    pub zero_points: String,
    /// Whether leftover money may buy projects that nobody voted for
    #[arg(long, default_value = "skip", value_parser = ["skip", "buy"])]
    pub unvoted: String,
    #[command(flatten)]
    pub accept: Accept,
    /// Print JSON (wugong.compare/1) instead of tables
    #[arg(long)]
    pub json: bool,
    /// Also write the measures into this file, one row for each rule
    #[arg(long, value_name = "FILE")]
    pub csv: Option<String>,
    /// Also write the projects into this file, one column for each rule
    #[arg(long, value_name = "FILE")]
    pub projects_csv: Option<String>,
}

/// The cells of the named column in the file's PROJECTS section.
fn find_column_cells<'f>(file: &'f pabulib::File, name: &str) -> Option<&'f [String]> {
    file.more.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)).map(|(_, cells)| cells.as_slice())
}

/// The projects that the file marks as selected; `None` if that column is missing or empty.
fn announced_projects(file: &pabulib::File) -> Option<Vec<usize>> {
    let cells = find_column_cells(file, "selected").filter(|cells| cells.iter().any(|cell| !cell.is_empty()))?;
    Some((0..).zip(cells).filter(|(_, cell)| *cell == "1").map(|(at, _)| at).collect())
}

impl Compare {
    pub(in crate::command) fn run(&self, lang: Lang, read: Read<'_>) -> Ended {
        match self.try_run(lang, read) {
            Ok(ended) | Err(ended) => ended,
        }
    }

    /// Parses a rule argument into its full name and the equivalent `budget` command.
    fn parse_rule(&self, typed: &str) -> Option<(String, Budget)> {
        let mut parts = typed.split([':', '+']).map(str::trim);
        let mut name = options::canonical_rule_name(parts.next()?)?.to_owned();
        let mut words = vec!["budget".to_owned(), "-".to_owned(), format!("--rule={name}")];
        for part in parts {
            let bare = if options::UTILITY_NAMES.contains(&part) { "utility" } else { "complete" };
            let (setting, value) = part.split_once('=').unwrap_or((bare, part));
            words.push(RULE_OPTION_NAMES.contains(&setting).then(|| format!("--{setting}={value}"))?);
            name = format!("{name}:{part}");
        }
        if !words.iter().any(|word| word.starts_with("--utility=")) {
            words.push(format!("--utility={}", self.utility));
        }
        let Ok(Command::Budget(budget)) = Command::typed(words.iter().map(String::as_str)) else { return None };
        let (file, ties, zero_points) = (self.file.clone(), self.ties.clone(), self.zero_points.clone());
        Some((name, Budget { file, ties, zero_points, unvoted: Some(self.unvoted.clone()), ..*budget }))
    }

    /// Resolves the requested rules to their full names and `budget` commands, without duplicates. The pseudo-rule
    /// `announced` has no command.
    fn resolve_rules(&self, file: &pabulib::File, lang: Lang) -> Result<Vec<(String, Option<Budget>)>, Ended> {
        let usual = ["equal-shares", "phragmen", "greedy"]
            .into_iter()
            .chain(announced_projects(file).map(|_| ANNOUNCED_RESULT_RULE_NAME));
        let typed: Vec<&str> =
            if self.rules.is_empty() { usual.collect() } else { self.rules.iter().map(|rule| rule.trim()).collect() };
        let mut rules: Vec<(String, Option<Budget>)> = Vec::new();
        for typed in typed {
            let (name, budget) = if typed.eq_ignore_ascii_case(ANNOUNCED_RESULT_RULE_NAME) {
                let path = &self.file;
                let no = said!(
                    "{path}：PROJECTS 里没有填 `selected` 这一列。请从 --rules 里去掉 announced",
                    "{path}: PROJECTS has no filled column `selected`. Leave announced out of --rules."
                );
                announced_projects(file).ok_or_else(|| Ended::input_error(no.text(lang)))?;
                (ANNOUNCED_RESULT_RULE_NAME.to_owned(), None)
            } else {
                let (name, budget) = self.parse_rule(typed).ok_or_else(|| unknown_rule_error(typed, lang))?;
                budget.check_options(lang)?;
                budget.check_file_supports_rule(file, lang)?;
                (name, Some(budget))
            };
            if rules.iter().all(|(other, _)| *other != name) {
                rules.push((name, budget));
            }
        }
        Ok(rules)
    }

    fn command_line(&self, columns: &[RuleResultColumn]) -> Vec<String> {
        let rules = columns.iter().map(|column| column.rule.as_str()).collect::<Vec<_>>().join(",");
        let ties = self.ties.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
        let flags = [
            ("rules", &rules),
            ("utility", &self.utility),
            ("ties", &ties),
            ("zero-points", &self.zero_points),
            ("unvoted", &self.unvoted),
        ];
        let flags = flags.map(|(name, value)| format!("--{name}={value}"));
        ["compare".to_owned(), base_name(&self.file), "--json".to_owned()]
            .into_iter()
            .chain(flags)
            .chain(self.accept.to_cli_argument())
            .collect()
    }

    fn try_run(&self, lang: Lang, read: Read<'_>) -> Result<Ended, Ended> {
        options::check_distinct_outputs(&self.file, [&self.csv, &self.projects_csv], lang)?;
        let input = read_input_file(&self.file, lang, read)?;
        let (file, mut err, flaws) = super::read_ballot_file(&self.file, &input, &self.accept, lang)?;
        let election = &file.election;
        let zero = ZeroPoints::of(&self.zero_points).unwrap_or(ZeroPoints::Ignore);
        let yardstick = Support::new(election, Utility::of(&self.utility).unwrap_or(Utility::Cost), zero);
        let (mut columns, mut code) = (Vec::new(), 0);
        for (name, budget) in self.resolve_rules(&file, lang)? {
            let mut counted = |budget: &Budget| -> Result<Vec<usize>, Undecided> {
                let settled = budget.count_resolving_ties(
                    &input,
                    &file,
                    &budget.build_support(election, budget.utility_function()),
                );
                let warning = match &settled {
                    Ok((counted, _)) => counted.runs_limit_warning(lang),
                    Err(undecided) => Some(budget.undecided_tie_output(election, undecided, lang).err),
                };
                err.extend(warning.map(|warning| format!("{name}: {warning}")));
                settled.map(|(counted, _)| counted.chosen)
            };
            let chosen =
                budget.as_ref().map_or_else(|| Ok(announced_projects(&file).unwrap_or_default()), &mut counted);
            code = if chosen.is_err() { 3 } else { code };
            columns.push(RuleResultColumn::new(name, &file, (zero, &yardstick), chosen));
        }
        let report = ComparisonReport::new(self.command_line(&columns), &input, election, columns);
        let measures = self.csv.iter().map(|path| (path.clone(), report.render_metrics_csv(election)));
        let projects =
            self.projects_csv.iter().map(|path| (path.clone(), report.render_projects_csv(election, &yardstick)));
        let out = if self.json {
            serde_json::to_string_pretty(&report).unwrap_or_default() + "\n"
        } else {
            report.render_tables(election, &yardstick, lang)
                + &crate::command::accept::format_accepted_flaws(&flaws, lang)
        };
        Ok(Ended { out, err, files: measures.chain(projects).collect(), code })
    }
}

fn unknown_rule_error(typed: &str, lang: Lang) -> Ended {
    let rules = options::RULE_ALIASES.map(|(name, _)| name).join(", ");
    let (utilities, completions) = (options::UTILITY_NAMES.join(", "), options::COMPLETION_NAMES.join(", "));
    let what = said!(
        "--rules 里的 `{typed}` 看不懂。规则有 mes, {rules}, announced。\n规则后面可以用冒号接一种效用（{utilities}）、一种补足办法（{completions}），\
         或者 start=、stop=、pool=、step=、arithmetic=，例如 mes:cardinality:add1:step=100",
        "`{typed}` in --rules is no rule. Choose from mes, {rules}, announced.\nAfter colons, a rule takes one utility ({utilities}), one completion \
         ({completions}), and start=, stop=, pool=, step= or arithmetic=, as in mes:cardinality:add1:step=100"
    );
    Ended::input_error(what.text(lang))
}
