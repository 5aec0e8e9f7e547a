//! Every noun with a diagram in `docs/reference/` lists its steps, so that its rules, buttons and tasks can ask one table.
//!
//! The diagram `work_order` needs `WorkOrderStep`, from `steps!` or as the `Step` of an `impl Steps`.
//! A noun without steps says why, in a line of its source: ``//! No steps for `work_order`: REASON``.

use crate::{finds, none, tree};

fn name_step_enum(noun: &str) -> String {
    let capitalise = |word: &str| word[..1].to_uppercase() + &word[1..];
    noun.split('_').map(capitalise).collect::<String>() + "Step"
}

fn list_breaches(nouns: &[&str], lines: &[&str]) -> Vec<String> {
    let check = |noun: &&str| {
        let steps = name_step_enum(noun);
        let is_table = |line: &str| {
            line.starts_with(&format!("{steps} for "))
                || line == format!("type Step = {steps};")
                || (line.starts_with("impl Steps for ") && line.contains(&format!(" as {steps},")))
        };
        let excuse = format!("//! No steps for `{noun}`: ");

        let has_steps = lines.iter().any(|line| is_table(line));
        let has_reason = lines.iter().any(|line| line.starts_with(&excuse));

        match (has_steps, has_reason) {
            (false, false) => Some(format!("{noun}: has states, but no `{steps}` and no line \"{excuse}REASON\"")),
            (true, true) => Some(format!("{noun}: lists its steps, so its reason for having none is untrue")),
            _ => None,
        }
    };
    nouns.iter().filter_map(check).collect()
}

#[test]
fn every_noun_with_states_lists_its_steps() {
    let nouns: Vec<&str> = crate::prose::list_diagrams().into_iter().filter(|name| !name.ends_with("-2")).collect();
    let sources = tree::texts(&["rs"]).filter(|(file, _)| file.path.contains("/src/"));
    let lines: Vec<&str> = sources.flat_map(|(_, text)| text.lines()).map(str::trim).collect();

    assert!(!nouns.is_empty(), "no diagram was found");
    none(&list_breaches(&nouns, &lines));
}

#[test]
fn a_noun_without_steps_or_with_an_untrue_reason_is_found() {
    let lines = [
        "WorkOrderStep for WorkOrder(order) -> WorkOrderRefusal;",
        "type Step = BillStep;",
        "//! No steps for `bill`: it never changes.",
        "//! No steps for `tide`: its state is derived from the day.",
        "impl Steps for Tender as TenderStep, |tender| {",
        "pub enum ClaimStep {",
    ];
    let breaches = list_breaches(&["work_order", "bill", "tide", "tender", "claim"], &lines);

    finds(&breaches, &["bill: lists its steps", "claim: has states"]);
}
