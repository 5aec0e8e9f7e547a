//! What the user can begin on a matter's page.

use crate::lifecycle::matter::summary::find_agreement_day;
use app::Result;
use app::lifecycle::matter::page_data::MatterPageData;
use civic::cash::serving::BookSubject;
use civic::decide::promise::{Promise, PromiseStep};
use civic::ground::Ground;
use civic::lifecycle::matter::{DISCUSSION_STATES, MatterStep};
use civic::people::place::PlaceKind;
use civic::people::standing::Action;
use civic::stage::{MatterKind, Stage, StageState};
use civic::steps::Steps;
use web::RequestContext;
use web::parts::matrix_permissions::{LEAD_ROLES, MAINTENANCE_RESPONSIBILITY_ROLES, has_responsibility_role};

const USUAL_ACTIONS_MAX: usize = 3;

/// URLs with their labels.
type Links = Vec<(String, String)>;

/// Returns the actions that staff usually take at the matter's stage, and all the others.
pub(super) async fn list_actions(
    ctx: &RequestContext,
    loaded: &MatterPageData,
    number: &str,
) -> Result<(Links, Links)> {
    let (matter, id, w) = (&loaded.matter, loaded.matter.id, ctx.locale());
    let levies = if loaded.has.levies {
        ctx.read_transaction(move |tx| Ok(store::cash::levy::list_by_matter(tx, id)?)).await?
    } else {
        Vec::new()
    };
    let path: Vec<_> = loaded.ancestors.iter().map(|place| place.id).collect();
    let may = |action| ctx.is_allowed(action, &path);
    let leads = has_responsibility_role(ctx, id.uuid(), LEAD_ROLES).await?;
    let does = leads || has_responsibility_role(ctx, id.uuid(), MAINTENANCE_RESPONSIBILITY_ROLES).await?;
    let has_begun = |stage| matter.stages.get(stage) != StageState::Ahead;
    let (is_works, is_discussed) =
        (matter.kind == MatterKind::Works, DISCUSSION_STATES.contains(&matter.plan) && !matter.is_small);
    // Accepted works have passed the next two gates. Elsewhere the stage's own page checks its gate.
    let is_built = is_works && matter.is_work_done();
    let has_gates = !matter.is_small;
    let shares =
        (has_begun(Stage::Share) || (is_built && matter.is_small) || matter.stages.evaluate == StageState::Done)
            && may(Action::WriteCase);
    let evaluates = (has_begun(Stage::Evaluate) || is_built) && may(Action::KeepSurvey);
    let manages =
        (is_works || matter.kind == MatterKind::Service) && (matter.stages.manage == StageState::Open || is_built);
    let plans =
        is_works && may(Action::PlanProject) && !super::pages::load_valid_resolutions(ctx, loaded).await?.is_empty();
    let consults = ctx.may_take(matter, MatterStep::Consult, &path);
    let has_levy = levies.iter().any(|levy| levy.is_public());
    let may_levy =
        is_works && may(Action::KeepLevy) && loaded.ancestors.iter().any(|one| one.kind == PlaceKind::Village);
    // The page, its label, whether it is offered, and whether it is usual now. Later stages come first.
    let was_entered_by_staff = loaded.needs.iter().all(|need| need.via != civic::intake::need::SubmissionChannel::Site);
    let pages = [
        ("benefit", "benefit-title", shares, has_gates),
        ("case", "case-write", shares || (leads && has_begun(Stage::Share)), has_gates),
        ("honour", "honour-title", shares, has_gates),
        ("survey", "survey-make", evaluates, has_gates),
        ("rectify", "rectification-make", evaluates, has_gates),
        ("facility", "facility-enter", manages && may(Action::KeepFacility), has_gates),
        (
            "job",
            "job-begin",
            plans
                || (DISCUSSION_STATES.contains(&matter.plan)
                    && matter.kind != MatterKind::Allocation
                    && may(Action::KeepWorks)),
            matter.ground == Ground::Stopped
                || has_gates
                    && loaded.built.projects.is_empty()
                    && (plans || find_agreement_day(loaded).is_some() || may(Action::PlanProject)),
        ),
        (
            "check",
            "job-check",
            matter.is_small && (loaded.has.jobs || loaded.has.projects) && may(Action::CheckAccount),
            false,
        ),
        ("prepare", "matter-prepare", leads || may(Action::PrepareTopic), is_discussed),
        ("end", "topic-end", ctx.may_take(matter, MatterStep::EndDiscussion, &path), false),
        ("options", "options-compare", true, is_discussed && !may(Action::PrepareTopic)),
        ("findings", "findings-title", true, false),
        ("reach", "reach-title", is_discussed, false),
        ("levies", "levy-title", has_levy || may_levy, has_levy),
        ("follow", "follow-title", matter.status.phase.is_open(), ctx.principal().standings.is_empty()),
        ("card", "share-card-title", true, false),
        ("conversation", "conversation-make", consults || (leads && is_discussed), false),
        ("poll", "poll-make", consults, false),
        ("panel", "panel-make", consults, false),
        ("pictures", "picture-add", may(Action::HandleNeeds), false),
        ("point", "map-set", may(Action::HandleNeeds), false),
        (
            "private",
            "privacy-take-out",
            loaded.needs.len() == 1 && (may(Action::DecideRemoval) || (may(Action::Announce) && was_entered_by_staff)),
            false,
        ),
        ("dossier", "dossier-read", may(Action::ReadRecord), true),
    ];
    let offered = pages.into_iter().filter(|(_, _, is_offered, _)| *is_offered);
    let mut links: Vec<_> =
        offered.map(|(page, key, _, is_usual)| ((format!("/m/{number}/{page}"), w.t(key)), is_usual)).collect();
    if matter.kind == MatterKind::Allocation {
        let (place, keeps) = (matter.place, may(Action::KeepCash));
        let book = ctx
            .read_transaction(move |tx| Ok(store::cash::cashbook::find_serving(tx, BookSubject::dividend(place))?))
            .await?;
        let href = loaded
            .built
            .distribution
            .as_ref()
            .map(|one| format!("/distributions/{}", one.id))
            .or(book.filter(|_| keeps && is_discussed).map(|it| format!("/cashbooks/{}/distributions", it.id)));
        links.splice(..0, href.map(|href| ((href, w.t("menu-entry-sharing")), true)));
    }
    let is_judged = |promise: &&Promise| {
        promise.is_work_of(matter, &loaded.needs) && promise.on(ctx.today).allows(PromiseStep::Judge)
    };
    if let Some(work) = loaded.after.promises.iter().rfind(is_judged).filter(|_| ctx.principal().standings.is_empty()) {
        links.insert(0, ((format!("/promises/{}", work.id), w.t("promise-judge")), true));
    }

    links.retain(|((href, _), _)| ctx.is_link_target_active(href));
    if does {
        links.push(((format!("/talks/call?matter={number}"), w.t("talk-call")), is_discussed));
    } else if is_discussed || may(Action::HoldTalk) {
        let talks = web_decide::talk::build_new_meeting_links(ctx, &loaded.ancestors, &format!("matter={number}"));
        links.extend(talks.into_iter().map(|link| (link, is_discussed && may(Action::HoldTalk))));
    }
    let (mut usual, mut others) = (Vec::new(), Vec::new());
    for (link, is_usual) in links {
        if is_usual && usual.len() < USUAL_ACTIONS_MAX { usual.push(link) } else { others.push(link) }
    }
    Ok((usual, others))
}
