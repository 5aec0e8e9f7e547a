//! The box on the form of a budget that says which procedure its sum takes, before anything is published.

use super::load::rule_at;
use super::words::{ladder, limit};
use crate::frame::{Result, Visit, W};
use crate::record::rule_href;
use askama::Template;
use civic::build::procedure::{Procedure, ProcedureRefusal};
use civic::build::project::Project;
use civic::decide::matter::Matter;
use civic::id::PlaceId;
use civic::money::Fen;
use civic::people::place::Place;
use civic::rules::thresholds::Thresholds;
use civic::time::Day;

#[derive(Template)]
#[template(path = "build/procedure/outlook.html")]
struct Outlook {
    w: W,
    /// The sentences on the typed sum.
    verdict: Vec<String>,
    /// The refusal that publishing would meet, and the page on which a new decision begins.
    above: Option<(String, String)>,
    /// The page on which the offices are asked first.
    ask: Option<String>,
    limit: Vec<String>,
    ladder: Vec<String>,
    rule: Option<String>,
    doorstep: String,
}

fn verdict(procedure: &Procedure, sum: Fen, on: Day, rule: Option<&Thresholds>, w: &W) -> Vec<String> {
    let together = rule.map_or(sum, |rule| procedure.together(sum, on, rule));
    let steps = rule.map(|rule| rule.steps(together)).unwrap_or_default();
    let key = match (steps.county, steps.township, steps.tender) {
        (true, ..) => "outlook-county",
        (_, true, _) => "outlook-township",
        (_, _, true) => "outlook-no-office",
        _ => "outlook-plain",
    };
    let mut said = vec![w.t1(key, "money", w.money(&sum))];
    said.extend(rule.filter(|_| steps.tender).map(|rule| w.t1("outlook-tender", "n", rule.offers)));
    said.extend((together > sum).then(|| w.t1("outlook-together", "money", w.money(&together))));
    said.extend(rule.and_then(|rule| rule.doorstep).filter(|cap| together <= *cap).map(|_| w.t("outlook-small")));
    said
}

/// The box as HTML, for a budget of `sum` in the living `matter`. `own` is the project, once it is written.
pub(in crate::build) async fn outlook(
    visit: &Visit,
    (matter, line): (&Matter, &[Place]),
    own: Option<&Project>,
    sum: Option<Fen>,
) -> Result<String> {
    let (w, living, id) = (visit.w(), matter.id, own.map(|one| one.id));
    let path: Vec<PlaceId> = line.iter().map(|place| place.id).collect();
    let rule = rule_at(visit, &path).await?;
    let procedure = visit.read(move |tx| Ok(store::build::procedure::load(tx, living, id)?)).await?;
    let (value, sum) = (rule.as_ref().map(|rule| &rule.value), sum.filter(|sum| *sum > Fen::default()));
    let published = own.filter(|one| one.is_public());
    let on = published.and_then(|one| one.published_on).unwrap_or(visit.today);
    let raised = sum.filter(|sum| published.is_none_or(|one| *sum > one.budget.total()));
    let number = matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let refusal: Option<ProcedureRefusal> = raised.and_then(|sum| procedure.within(sum).err());
    let page = Outlook {
        verdict: raised.map(|sum| verdict(&procedure, sum, on, value, &w)).unwrap_or_default(),
        above: refusal.map(|refusal| (w.refusal(&refusal, &visit.today), format!("/m/{number}/prepare"))),
        ask: published
            .filter(|one| one.begun_on.is_some() && value.is_some() && procedure.may_ask(one, value, visit.today))
            .map(|one| format!("/projects/{}/procedure#ask", one.id)),
        limit: limit(&procedure, &w),
        ladder: value.map(|rule| ladder(&w, rule)).unwrap_or_default(),
        rule: rule.as_ref().map(|rule| rule_href(&rule.rule)),
        doorstep: format!("/doorstep?at={}", line.first().map(|place| place.code.to_string()).unwrap_or_default()),
        w,
    };
    Ok(page.render()?)
}
