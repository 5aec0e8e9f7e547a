//! What the public reads of judged subjects, and the reply that a verdict asks for. An entry's score is never among it.

use super::appraisal::list_grade_labels;
use super::load::{SurveyData, load_survey};
use super::page::build_survey_page;
use app::evaluate::survey::{describe_response_rate, summarise_rated_items};
use app::{Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::objection::ObjectionTarget;
use civic::id::{MatterId, OrganisationId, SurveyId};
use civic::people::standing::{Action, StaffRole};
use civic::record::AuditVerb;
use civic::refusal::TextFieldError;
use count::survey::scores::EntryOutcome;
use store::Tx;
use store::decide::objection;
use store::evaluate::survey;
use surveys::jury::Jury;
use surveys::refusal::SurveyRefusal;
use surveys::survey::{Subject, SubjectState, Survey, SurveyTemplate, TEXT_CHARS_MAX};
use web::parts::objection::{ObjectionView, build_objection_views, format_objection_confirmation};
use web::parts::photo_pair::load_photo_pairs;
use web::{FormState, ListItemLinkView, PageLayout, RequestContext, idempotent_write};

pub(super) fn list_criteria(jury: &Jury, w: &Locale) -> Vec<String> {
    jury.criteria.iter().map(|(name, weight)| w.t2("survey-criterion", "name", name, "weight", *weight)).collect()
}

pub(super) fn describe_site_visit(one: &Subject, w: &Locale) -> Option<String> {
    one.visit.as_ref().map(|(day, note)| w.t2("survey-site-visit-is", "day", w.format_full_day(day), "note", note))
}

fn format_tenths(tenths: u64) -> String {
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// The score of a subject, and its marks by criterion. Empty before the count.
pub(super) fn describe_marks(one: &Survey, at: usize, w: &Locale) -> Vec<String> {
    let (Ok(jury), Some(subject), Some(_)) = (one.jury(), one.subjects.get(at), &one.outcome) else {
        return Vec::new();
    };
    let (sheets, result) = (jury.list_marks(at), one.compute_scores());
    let mut lines = match result
        .as_ref()
        .and_then(|it| it.entries.get(&subject.letters))
        .and_then(|own| Some((own.tenths?, own.outcome)))
    {
        _ if one.template == SurveyTemplate::ThirdParty => {
            let total = sheets
                .iter()
                .flatten()
                .zip(&jury.criteria)
                .map(|(mark, (_, weight))| u64::from(*mark) * u64::from(*weight))
                .sum();
            vec![w.t1("survey-total", "score", format_tenths(total))]
        }
        None => return vec![w.t("survey-not-judged")],
        Some((tenths, outcome)) => {
            let key = match outcome {
                _ if tenths < u64::from(jury.bar) * 10 => "survey-below-bar",
                EntryOutcome::Chosen if one.template == SurveyTemplate::Selection => "survey-is-chosen",
                EntryOutcome::Chosen => "survey-above-bar",
                _ => "survey-no-place-left",
            };
            vec![w.t3(
                "survey-score-is",
                "score",
                format_tenths(tenths),
                "n",
                sheets.len(),
                "outcome",
                w.t1(key, "bar", jury.bar),
            )]
        }
    };
    for (n, criterion) in list_criteria(jury, w).into_iter().enumerate() {
        let marks: Vec<String> = sheets.iter().filter_map(|sheet| sheet.get(n)).map(u8::to_string).collect();
        lines.push(w.t2("survey-labelled", "label", criterion, "text", marks.join(" / ")));
    }
    if let Some(result) = result {
        let notes =
            [(result.by_lot, "survey-by-lot"), (&result.close_by_judge | &result.close_by_weight, "survey-is-close")];
        lines.extend(
            notes.into_iter().filter(|(entries, _)| entries.contains(&subject.letters)).map(|(_, key)| w.t(key)),
        );
    }
    lines
}

/// Links each matter, and its counted surveys and reports except `own`. They stand beside a result and are never averaged in.
pub(super) fn list_evidence_links(
    tx: &mut Tx<'_>,
    ids: &[MatterId],
    own: SurveyId,
    w: &Locale,
) -> Result<Vec<ListItemLinkView>> {
    let mut links = Vec::new();
    let named = store::lifecycle::matter::list_by_ids(tx, ids)?;
    for about in store::lifecycle::matter::follow_merges(tx, named)? {
        let Some((number, name)) = about.number.zip(about.title) else { continue };
        let text = w.join_list(&[&number.to_string(), &app::lifecycle::matter::format_status(about.status, w)]);
        links.push(ListItemLinkView { href: format!("/m/{number}"), name, text });
        for one in survey::list_by_matter(tx, about.id)?.into_iter().filter(|it| it.outcome.is_some() && it.id != own) {
            let rated = summarise_rated_items(&one, w).first().map(|cells| cells.join(" "));
            let marked = if one.details.jury.is_some() {
                describe_marks(&tx.get(one.id)?, 0, w).into_iter().next()
            } else {
                None
            };
            links.push(ListItemLinkView {
                href: format!("/surveys/{}", one.id),
                name: w.enum_label(one.template),
                text: rated.or(marked).unwrap_or_else(|| describe_response_rate(&one, w)),
            });
        }
    }
    Ok(links)
}

struct VerdictView {
    at: usize,
    name: String,
    lines: Vec<String>,
    links: Vec<ListItemLinkView>,
    photos: String,
    can_reply: bool,
}

#[derive(Template)]
#[template(path = "evaluate/survey/verdicts.html")]
struct VerdictsSection<'f> {
    layout: PageLayout,
    form: &'f FormState,
    here: String,
    lines: Vec<String>,
    links: Vec<(String, String)>,
    verdicts: Vec<VerdictView>,
    objections: Vec<ObjectionView>,
}

/// The builder, or the committee for one without an account. After an appraisal, the township.
fn find_replier(one: &Survey) -> (StaffRole, Option<OrganisationId>) {
    match one.jury().map(|it| it.builder) {
        Ok(Some(builder)) => (StaffRole::Organisation, Some(builder)),
        Ok(None) => (StaffRole::Committee, None),
        Err(_) => (StaffRole::Township, None),
    }
}

fn describe_subject(one: &Survey, at: usize, subject: &Subject, w: &Locale) -> Vec<String> {
    let mut lines = Vec::from_iter((subject.state != SubjectState::Listed).then(|| w.enum_label(subject.state)));
    if let Some(votes) = one.details.appraisal.as_ref().and_then(|it| it.votes.get(at)) {
        lines.push(
            list_grade_labels(w)
                .iter()
                .zip(votes)
                .map(|(grade, n)| w.t2("survey-option-count", "option", grade, "n", *n))
                .collect::<Vec<_>>()
                .join(" / "),
        );
    }
    lines.extend(Some(subject.description.clone()).filter(|text| !text.is_empty()));
    let key = if one.template == SurveyTemplate::Selection {
        lines
            .extend(subject.visit.as_ref().map(|(day, _)| w.t1("survey-site-visit-on", "day", w.format_full_day(day))));
        "survey-reason-is"
    } else {
        lines.extend(describe_site_visit(subject, w).into_iter().chain(describe_marks(one, at, w)));
        match find_replier(one).0 {
            StaffRole::Organisation => "survey-reply-builder",
            StaffRole::Committee => "survey-reply-committee",
            _ => "survey-reply-township",
        }
    };
    let owed = one
        .follow_up_deadline()
        .filter(|_| one.awaits_reply(subject))
        .map(|day| w.t1("survey-reply-owed", "day", w.format_full_day(&day)));
    lines.extend(subject.reply.clone().or(owed).map(|text| w.t1(key, "text", text)));
    lines
}

/// What the result rests on, and what the program did not check.
fn describe_grounds(one: &Survey, w: &Locale) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(appraisal) = &one.details.appraisal {
        lines.push(if appraisal.present == 0 {
            w.t("survey-appraisal-failed")
        } else {
            w.t1("survey-appraisal-present", "n", appraisal.present)
        });
        lines.push(appraisal.threshold.as_ref().map_or_else(
            || w.t("survey-appraisal-stated"),
            |(percent, rule)| format!("{} ({rule})", w.t1("rule-appraisal-threshold", "n", *percent)),
        ));
    }
    let Ok(jury) = one.jury() else { return lines };
    let typed = jury.judges.iter().filter(|it| it.is_typed).count();
    lines.extend((typed > 0).then(|| w.t2("survey-typed-judges", "n", typed, "all", jury.judges.len())));
    match (one.template, one.objection_period()) {
        (SurveyTemplate::ThirdParty, _) => lines.extend(
            jury.judges
                .first()
                .map(|it| w.t2("survey-independence-is", "name", &it.name, "text", w.t("survey-independence"))),
        ),
        (_, Some(posting)) => lines.push(w.t2(
            "survey-posted",
            "from",
            w.format_full_day(&posting.posted_on),
            "until",
            w.format_full_day(&posting.until),
        )),
        (SurveyTemplate::Selection, _) => lines.push(w.t(if one.list_entries_to_post().is_empty() {
            "survey-none-chosen"
        } else {
            "survey-not-posted"
        })),
        _ => {}
    }
    lines
}

/// A selection shows the evidence of one entry at a time, by the query `entry`, so that the page's cost does not grow with them.
pub(super) async fn render_verdicts(ctx: &RequestContext, data: &SurveyData, form: &FormState) -> Result<String> {
    let (w, one, id, today, here) = (ctx.locale(), &data.survey, data.survey.id, ctx.today, data.url());
    let ((role, organisation), mut verdicts) = (find_replier(one), Vec::new());
    let replies = organisation.map_or_else(|| data.is_held_by(ctx, role), |own| ctx.is_acting_for_organisation(own));
    for (at, subject, name) in data.list_subjects(&w).into_iter().filter(|(_, it, _)| it.state != SubjectState::Entered)
    {
        let code =
            data.places.iter().find(|it| it.id == subject.place).map(|it| it.code.to_string()).unwrap_or_default();
        let (ids, words, is_entry) = (subject.evidence.clone(), w.clone(), one.template == SurveyTemplate::Selection);
        let (links, photos) = match form.value("entry") {
            _ if ids.is_empty() => Default::default(),
            "" if is_entry => (
                vec![ListItemLinkView {
                    href: format!("{here}?entry={code}"),
                    name: w.t("survey-evidence-link"),
                    text: String::new(),
                }],
                String::new(),
            ),
            other if is_entry && other != code => continue,
            _ => {
                ctx.read_transaction(move |tx| {
                    let matters = store::lifecycle::matter::list_by_ids(tx, &ids)?;
                    let photos = load_photo_pairs(tx, &matters)?
                        .first()
                        .map(|pair| pair.render_html(&words, today))
                        .transpose()?;
                    Ok((list_evidence_links(tx, &ids, id, &words)?, photos.unwrap_or_default()))
                })
                .await?
            }
        };
        verdicts.push(VerdictView {
            at,
            name,
            lines: describe_subject(one, at, subject, &w),
            links,
            photos,
            can_reply: replies && verdicts.iter().all(|it: &VerdictView| !it.can_reply) && one.awaits_reply(subject),
        });
    }
    let objections =
        ctx.read_transaction(move |tx| Ok(objection::list_by_target(tx, ObjectionTarget::Selection(id))?)).await?;
    let mut lines = Vec::from_iter(format_objection_confirmation(form, &objections, &w, today));
    lines.extend(one.outcome.iter().flat_map(|_| describe_grounds(one, &w)));
    let links = [
        one.objection_period()
            .filter(|it| it.accepts_objections_on(today))
            .map(|_| (format!("{here}/object"), "survey-object")),
        (one.awaits_confirmation() && data.is_hosted_by(ctx))
            .then(|| (format!("{here}/object-for"), "survey-object-for")),
        objections.first().map(|_| (format!("{here}/answers"), "objection-list")),
        (!form.value("entry").is_empty()).then(|| (here.clone(), "survey-all-chosen")),
        one.details.appraisal.as_ref().map(|it| (format!("/meetings/{}", it.meeting), "survey-appraisal-meeting")),
        one.jury().ok().and_then(|it| it.panel).map(|panel| (format!("/panels/{panel}"), "survey-panel-link")),
    ];
    Ok(VerdictsSection {
        layout: data.layout(ctx),
        form,
        here,
        lines,
        verdicts,
        links: links.into_iter().flatten().map(|(href, key)| (href, w.t(key))).collect(),
        objections: build_objection_views(&objections, &w, today, ctx.is_allowed(Action::StepIn, &data.place_path())),
    }
    .render()?)
}

pub(super) async fn save_reply(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let data = load_survey(&ctx, &id).await?;
    let ((role, organisation), id, typed) = (find_replier(&data.survey), data.survey.id, form.clone());
    let post = data.authorise_only(&ctx, role, organisation)?;
    data.survey.outcome.as_ref().ok_or(SurveyRefusal::WrongStep).refuse()?;
    let written = idempotent_write(&ctx, post, &form, move |uow| {
        let reply = civic::text::parse_multiline_text(typed.value("reply"), TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("reply"))
            .refuse()?;
        let answered = uow.get(id)?.record_reply(typed.value("subject").parse().unwrap_or(0), reply).refuse()?;
        uow.update(&answered, AuditVerb::Answer)?;
        Ok(format!("/surveys/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "reply", &ctx, |form| build_survey_page(&ctx, &data, form)).await
}
