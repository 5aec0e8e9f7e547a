//! The bench's report: one table, section by section. Ratios and counts decide pass or fail. Times and sizes depend on
//! the machine, so they are only shown beside their goals.

use super::load::LoadStats;
use installation::output::say;
use std::fmt::Write as _;

/// Width of the label column, in characters.
const LABEL_WIDTH: usize = 44;

/// Prints results as they arrive and collects the missed goals.
#[derive(Default)]
pub struct BenchReport {
    missed: Vec<String>,
}

/// One load run of this program and one of its baseline.
pub struct BaselineComparison {
    pub ours: LoadStats,
    pub baseline: LoadStats,
}

impl BaselineComparison {
    /// This program's throughput divided by the baseline's.
    pub fn throughput_ratio(&self) -> f64 {
        self.ours.responses_per_second() / self.baseline.responses_per_second()
    }
}

/// The comparison with the median ratio, which discards rounds disturbed by other work on the machine.
pub fn pick_median(mut turns: Vec<BaselineComparison>) -> Option<BaselineComparison> {
    turns.sort_by(|a, b| a.throughput_ratio().total_cmp(&b.throughput_ratio()));
    let at = turns.len() / 2;
    turns.into_iter().nth(at)
}

impl BenchReport {
    pub fn begin_section(&mut self, title: &str) {
        Self::print_text(&format!("\n{title}\n"));
    }

    /// Prints an informational line.
    pub fn print_note(&mut self, text: &str) {
        Self::print_text(&format!("  {text}\n"));
    }

    fn print_text(text: &str) {
        // A closed stdout must not abort the benchmark.
        say(text).ok();
    }

    fn print_result_line(what: &str, text: &str, goal: &str, met: &str) {
        Self::print_text(&format!("  {what:<LABEL_WIDTH$} {text:>31}   {goal:<10} {met}\n"));
    }

    fn record_goal_result(&mut self, what: &str, met: bool) -> &'static str {
        if met {
            return "met";
        }
        self.missed.push(what.to_owned());
        "MISSED"
    }

    /// Reports a throughput ratio, and records a missed goal if the ratio is below `goal`.
    pub fn report_ratio_against_goal(&mut self, what: &str, turn: &BaselineComparison, goal: f64) {
        let met = self.record_goal_result(what, turn.throughput_ratio() >= goal);
        let (ours, baseline) = (turn.ours.responses_per_second(), turn.baseline.responses_per_second());
        let text = format!("{ours:.0} of {baseline:.0}/s = {:.2}", turn.throughput_ratio());
        Self::print_result_line(what, &text, &format!(">= {goal:.2}"), met);
    }

    /// Reports a value, and records a missed goal if it is above `goal`.
    pub fn report_value_against_limit(&mut self, what: &str, measured: f64, text: &str, goal: f64) {
        let met = self.record_goal_result(what, measured <= goal);
        Self::print_result_line(what, text, &format!("<= {goal}"), met);
    }

    /// Reports a time or size beside its goal, for information only.
    pub fn report_informational_value(&mut self, what: &str, measured: f64, unit: &str, goal: f64) {
        let met = if measured < goal { "" } else { "above it on this machine" };
        Self::print_result_line(what, &format!("{measured:.1} {unit}"), &format!("< {goal} {unit}"), met);
    }

    /// Reports a figure that has no goal.
    pub fn report_figure(&mut self, what: &str, text: &str) {
        Self::print_result_line(what, text, "", "");
    }

    /// Prints a labelled row of numbers.
    pub fn print_row(&mut self, what: &str, numbers: &[String], end: &str) {
        let mut text = format!("  {what:<28}");
        for number in numbers {
            let _ = write!(text, " {number:>8}");
        }
        Self::print_text(&format!("{text}   {end}\n"));
    }

    /// Reports a series, and records a missed goal if its last value divided by its first is above `goal`.
    pub fn report_growth_against_limit(&mut self, what: &str, numbers: &[f64], goal: f64) {
        let (Some(first), Some(last)) = (numbers.first(), numbers.last()) else { return };
        let grown = last / first;
        let met = self.record_goal_result(what, grown <= goal);
        let numbers: Vec<String> = numbers.iter().map(|number| format!("{number:.2}")).collect();
        self.print_row(what, &numbers, &format!("x {grown:.2}  <= {goal} {met}"));
    }

    /// Ends a section. A failed section counts as a missed goal, and the remaining sections still run.
    pub fn end_section(&mut self, part: &str, done: anyhow::Result<()>) {
        if let Err(error) = done {
            self.print_note(&format!("not measured: {error:#}"));
            self.missed.push(part.to_owned());
        }
    }

    /// Prints the summary and returns the missed goals.
    pub fn finish(self) -> Vec<String> {
        Self::print_text(&match self.missed.len() {
            0 => "\nEvery goal was met.\n".to_owned(),
            n => format!("\n{n} goals were missed: {}.\n", self.missed.join("; ")),
        });
        self.missed
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    fn rate(answers: usize) -> LoadStats {
        let mut rate = LoadStats::default();
        rate.record_responses(Duration::from_millis(5), answers);
        rate.finish(Duration::from_secs(1));
        rate
    }

    #[test]
    fn the_middle_turn_counts() {
        let turns =
            [(10, 100), (90, 100), (30, 100)].map(|(a, b)| BaselineComparison { ours: rate(a), baseline: rate(b) });
        let turn = pick_median(turns.into()).unwrap();
        assert!((turn.throughput_ratio() - 0.3).abs() < 1e-9);
    }

    #[test]
    fn a_missed_goal_is_named_at_the_end() {
        let mut table = BenchReport::default();
        table.report_ratio_against_goal("reads", &BaselineComparison { ours: rate(30), baseline: rate(100) }, 0.25);
        table.report_ratio_against_goal("writes", &BaselineComparison { ours: rate(30), baseline: rate(100) }, 0.5);
        table.report_value_against_limit("failed", 0.0, "0", 0.0);
        table.report_growth_against_limit("a curve", &[1.0, 9.0, 1.2], 1.5);
        table.report_growth_against_limit("another curve", &[1.0, 1.2, 1.6], 1.5);
        table.report_informational_value("memory", 500.0, "MB", 200.0);
        assert_eq!(table.finish(), ["writes", "another curve"]);
    }
}
