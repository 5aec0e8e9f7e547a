//! Fills a new case with what its matter's public records say. What failed is left to a person.

use app::Result;
use app::evaluate::MatterWithPlace;
use civic::decide::meeting::MeetingState;
use civic::intake::need::Need;
use store::build::project;
use store::decide::meeting;
use store::intake::need;
use store::manage::facility;
use store::share::benefit;
use surveys::survey::SurveyTemplate;
use web::{FormState, RequestContext};

pub(super) async fn prefill_from_records(ctx: &RequestContext, about: &MatterWithPlace) -> Result<FormState> {
    let (id, w, form) = (about.matter.id, ctx.locale(), FormState::empty(&ctx.app).with_value("title", about.title()));
    ctx.read_transaction(move |tx| {
        let problem = need::list_by_matter(tx, id)?.into_iter().filter(Need::is_public).find_map(|one| one.public_text);
        let held = meeting::list_by_matter(tx, id)?.iter().filter(|one| one.state == MeetingState::Closed).count();
        let mut process = Vec::from_iter((held > 0).then(|| w.t1("case-draft-meetings", "n", held)));
        process.extend(
            store::effect::list_valid_resolutions(tx, id)?
                .iter()
                .map(|one| w.t1("case-draft-resolved", "text", &one.text)),
        );
        let projects = project::list_by_matter(tx, id)?;
        let money: Vec<_> = projects
            .iter()
            .filter(|one| one.is_public())
            .map(|one| {
                w.t2("case-draft-budget", "title", &one.plan.title, "money", w.format_money(&one.budget.total_money()))
            })
            .collect();
        let mut result: Vec<_> = facility::list_by_matter(tx, id)?
            .iter()
            .map(|one| w.t2("case-draft-facility", "name", &one.sheet.name, "who", &one.sheet.manager))
            .collect();
        result.extend(
            benefit::list_by_matter(tx, id)?.last().map(|one| w.t1("case-draft-households", "n", one.households)),
        );
        let surveys = store::evaluate::survey::list_by_matter(tx, id)?;
        result.extend(
            surveys
                .iter()
                .filter(|one| one.template == SurveyTemplate::Satisfaction)
                .filter_map(|one| Some(w.t1("case-draft-survey", "n", one.public_outcome()?.answered))),
        );
        Ok(form
            .clone()
            .with_value("problem", problem.unwrap_or_default())
            .with_value("process", process.join("\n"))
            .with_value("money", money.join("\n"))
            .with_value("result", result.join("\n")))
    })
    .await
}
