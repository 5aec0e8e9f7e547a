//! Fills a new case with what its matter's public records say. What failed is left to a person.

use app::evaluate::MatterWithPlace;
use app::programme::report;
use app::{Locale, Result};
use civic::decide::meeting::MeetingState;
use civic::intake::need::Need;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::result::MatterResult;
use civic::time::Day;
use store::Tx;
use store::build::project;
use store::decide::meeting;
use store::intake::need;
use store::manage::facility;
use store::programme::annual_report::count_funding;
use store::programme::measures::FUNDING_MEASURES;
use web::{FormState, RequestContext};

/// What the works cost, and who paid.
fn tell_money(
    tx: &mut Tx<'_>,
    matter: &Matter,
    result: Option<&MatterResult>,
    today: Day,
    w: &Locale,
) -> Result<Vec<String>> {
    let tell = |key, title: &str, money| w.t2(key, "title", title, "money", w.format_money(&money));
    let mut lines =
        Vec::from_iter(result.and_then(|result| Some(tell("case-draft-spent", &w.format_title(result), result.cost?))));
    if lines.is_empty() {
        let projects = project::list_by_matter(tx, matter.id)?;
        let public = projects.iter().filter(|project| project.is_public());
        lines.extend(
            public.map(|project| tell("case-draft-budget", &w.format_title(project), project.budget.total_money())),
        );
    }

    // A gift can be older than the matter's own record.
    let figures = count_funding(tx, matter.id.uuid(), matter.created.plus_years(-5), today)?;

    lines.extend(
        Some(report::join_spans(report::tell_sentence(&FUNDING_MEASURES, &figures, "", w)))
            .filter(|text| !text.is_empty()),
    );
    Ok(lines)
}

pub(super) async fn prefill_from_records(ctx: &RequestContext, about: &MatterWithPlace) -> Result<FormState> {
    let id = about.matter.id;
    let matter = about.matter.clone();
    let title = about.title();
    let form = FormState::empty(&ctx.app);
    let w = ctx.locale();
    let today = ctx.today;

    ctx.read_transaction(move |tx| {
        let problem = need::list_by_matter(tx, id)?.into_iter().filter(Need::is_public).find_map(|one| one.public_text);
        let held = meeting::list_by_matter(tx, id)?.iter().filter(|one| one.state == MeetingState::Closed).count();
        let mut process = Vec::from_iter((held > 0).then(|| w.t1("case-draft-meetings", "n", held)));
        process.extend(
            store::effect::list_valid_resolutions(tx, id)?
                .iter()
                .map(|one| w.t1("case-draft-resolved", "text", w.format_title(&one))),
        );

        let result = store::lifecycle::result::load_by_ids(tx, &[id])?.pop();
        let money = tell_money(tx, &matter, result.as_ref(), today, &w)?;

        let facilities = facility::list_by_matter(tx, id)?;
        let keepers = store::manage::keeper::Keepers::load(tx, &facilities)?;
        let kept = facilities.iter().map(|facility| {
            let keeper = app::manage::keeper::format_keeper(&keepers, facility, today, &w);
            w.t2("case-draft-facility", "name", &facility.sheet.name, "who", keeper)
        });
        let households =
            result.as_ref().and_then(|result| Some(w.t1("case-draft-households", "n", result.households?)));
        let effects: Vec<String> = kept.chain(households).collect();

        Ok(form
            .clone()
            .with_value("title", result.as_ref().map_or(title.as_str(), MatterResult::name))
            .with_value("problem", problem.unwrap_or_default())
            .with_value("process", process.join("\n"))
            .with_value("money", money.join("\n"))
            .with_value("result", effects.join("\n")))
    })
    .await
}
