//! One sheet for a matter's common ground and open differences (求同存异): the verdicts of its conversations, the advice of its
//! panels, and the committee's answers.

mod answer;

use app::decide::conversation::analysis::parse_analysis;
use app::decide::conversation::verdict::{StatementVerdict, judge_statement};
use app::decide::topic::timeline::describe_adviser_note;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::conversation::{Conversation, Statement};
use civic::decide::point::{DiscussionPoint, DiscussionPointOutcome};
use civic::decide::promise::source::PromiseSource;
use civic::decide::resolution::Resolution;
use civic::id::MatterId;
use civic::people::standing::Action;
use civic::time::Day;
use store::Tx;
use store::decide::{conversation, point, promise, resolution};
use web::parts::matter::load_authorised_matter;
use web::parts::proposal::build_proposal_items;
use web::{ListItemLinkView, Mark, MenuEntry, Page, PageLayout, RequestContext, Route, Texts};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/findings", Action::ReadPublic, MenuEntry::Matters, show_findings),
        Route::get("/m/{number}/findings/{id}", Action::KeepConversation, MenuEntry::Matters, answer::show_form)
            .marked(Mark::AsksForDoer),
        Route::post("/m/{number}/findings/{id}", Action::KeepConversation, answer::answer_finding)
            .texts(Texts::public("what taken_by reason").in_templates("decide/findings/")),
    ]
}

enum FindingSource {
    Statement(Box<Conversation>, Statement),
    Advice(Box<DiscussionPoint>),
}

struct Finding {
    /// Names the finding in a URL.
    key: String,
    source: FindingSource,
    text: String,
    verdict: String,
    href: String,
    /// The answer, and the page of its promise or resolution.
    answer: Option<(String, Option<String>)>,
    awaits_answer: bool,
}

fn load_findings(tx: &mut Tx<'_>, matter: MatterId, w: &Locale, today: Day) -> Result<Vec<Finding>> {
    let (promises, resolutions, mut all) =
        (promise::list_by_matter(tx, matter)?, resolution::list_by_matter(tx, matter)?, Vec::new());
    let describe_promise = |source: PromiseSource| {
        let one = promises.iter().find(|one| one.source == source)?;
        let (who, day) =
            (one.who.clone().unwrap_or_else(|| w.t("work-who-committee")), w.format_day(&one.due?, &today));
        let text = w.join_list(&[
            &w.t3("finding-promised", "who", who, "day", day, "what", &one.what),
            &w.enum_label(one.state),
        ]);
        Some((text, Some(format!("/promises/{}", one.id))))
    };
    for one in point::list_advice(tx, matter)? {
        let resolved = resolutions
            .iter()
            .find(|own| Some(own.motion) == one.motion)
            .map(|own| (w.t1("finding-resolved", "text", w.format_title(own)), Some(format!("/r/{}", own.id))));
        let settled = one
            .outcome
            .map(|outcome| (w.join_list(&[&w.enum_label(outcome), one.reason.as_deref().unwrap_or_default()]), None));
        all.push(Finding {
            key: one.id.to_string(),
            text: one.text.clone(),
            verdict: one.advice.map(|advice| w.enum_label(advice)).unwrap_or_default(),
            href: format!("/talks/{}", one.meeting),
            answer: describe_promise(PromiseSource::Point(one.id)).or(resolved).or(settled),
            awaits_answer: one.is_unanswered_advice(),
            source: FindingSource::Advice(Box::new(one)),
        });
    }
    for of in conversation::list_by_matter(tx, matter)?.into_iter().filter(|one| one.public_outcome().is_some()) {
        let groups = conversation::find_result(tx, of.id)?.map(|(result, _)| parse_analysis(&result)).transpose()?;
        for one in conversation::list_statements(tx, of.id)? {
            let Some(sums @ [agree, disagree, pass]) = one.sums else { continue };
            let verdict = judge_statement(one.position, sums, groups.as_ref());
            let label = match verdict {
                StatementVerdict::Agreed => "finding-agreed",
                StatementVerdict::Rejected => "finding-rejected",
                StatementVerdict::OpenDifference => "finding-difference",
                StatementVerdict::Unclear | StatementVerdict::TooFew => continue,
            };
            let promised = one.difference.and_then(|id| describe_promise(PromiseSource::Difference(id)));
            let answer = promised.or(one.stays_open.as_ref().map(|why| (w.t1("finding-stays-open", "why", why), None)));
            all.push(Finding {
                key: format!("{}-{}", of.id, one.position),
                text: one.text.clone(),
                verdict: w.join_list(&[
                    &w.t(label),
                    &w.t3("conversation-sums", "agree", agree, "disagree", disagree, "pass", pass),
                ]),
                href: format!("/conversations/{}", of.id),
                awaits_answer: verdict == StatementVerdict::OpenDifference && answer.is_none(),
                answer,
                source: FindingSource::Statement(Box::new(of.clone()), one),
            });
        }
    }
    Ok(all)
}

#[derive(Template)]
#[template(path = "decide/findings/sheet.html")]
struct FindingsPage {
    layout: PageLayout,
    number: String,
    findings: Vec<Finding>,
    answers: bool,
}

async fn show_findings(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    let (id, w, today) = (about.matter.id, ctx.locale(), ctx.today);
    let findings = ctx.read_transaction(move |tx| load_findings(tx, id, &w, today)).await?;
    let answers = ctx.is_allowed(Action::KeepConversation, &about.place_and_ancestor_ids());
    Page(FindingsPage {
        layout: PageLayout::for_place(&ctx, &about.ancestors).with_matter(&about.matter),
        number: about.number(),
        findings,
        answers,
    })
    .render_ok()
}

/// Lists the proposal that the resolution's motion chose, the advisers' notes on that option, the panel's points that were
/// linked to it or accepted before it, and the conversations before it.
pub(crate) async fn list_taken_up(ctx: &RequestContext, of: &Resolution) -> Result<Vec<ListItemLinkView>> {
    let reader = ctx.clone();
    let Resolution { motion, created_at: resolved_at, .. } = *of;

    ctx.read_transaction(move |tx| {
        let motion = tx.get(motion)?;
        let w = reader.locale();
        let number = tx.get(motion.matter)?.number.map(|number| number.to_string()).unwrap_or_default();
        let mut items = Vec::new();
        if let Some(chosen) = motion.option {
            let mut proposals = store::intake::proposal::list_by_matter(tx, motion.matter)?;
            proposals.retain(|(idea, _)| idea.option == Some(chosen));
            items = build_proposal_items(&proposals, &reader);
            items.extend(store::decide::option::list_notes(tx, chosen)?.iter().map(|note| ListItemLinkView {
                href: format!("/m/{number}/options"),
                name: describe_adviser_note(note, &w),
                text: w.t("finding-note-on-option"),
            }));
        }

        for one in point::list_advice(tx, motion.matter)? {
            let key = match (one.motion, one.outcome) {
                (Some(linked), _) if linked == motion.id => "finding-linked-by-committee",
                _ if one.motion.is_some() || one.raised_at > resolved_at => continue,
                (_, Some(DiscussionPointOutcome::Adopted)) => "finding-advice-adopted",
                (_, None) if one.taken_by.is_some() => "finding-advice-adopted",
                _ => continue,
            };
            items.push(ListItemLinkView { href: format!("/m/{number}/findings"), name: one.text, text: w.t(key) });
        }

        let earlier = store::decide::conversation::list_by_matter(tx, motion.matter)?
            .into_iter()
            .filter(|one| one.created_at <= resolved_at);
        items.extend(earlier.map(|one| ListItemLinkView {
            href: format!("/conversations/{}", one.id),
            name: one.title,
            text: w.t("finding-asked-before"),
        }));
        Ok(items)
    })
    .await
}
