//! The supervision committee announces the yearly appraisal for a formal meeting, and enters the counted paper.

use super::begin::Host;
use super::load::SurveyData;
use app::{Error, Lang, Locale, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::decide::meeting::{Meeting, MeetingState};
use civic::id::{MeetingId, PlaceId};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::DecisionBody;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::decide::meeting::UpcomingOrPastFilter;
use store::decide::{attendance, meeting};
use store::evaluate::survey;
use store::lifecycle::matter::PlaceListScope;
use store::people::standing;
use surveys::appraisal::{AppraisalVotes, OfficeAppraisal};
use surveys::refusal::SurveyRefusal;
use surveys::survey::{Subject, SubjectState, Survey, SurveyTemplate};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

pub(super) fn list_grade_labels(w: &Locale) -> [String; 4] {
    ["survey-grade-1", "survey-grade-2", "survey-grade-3", "survey-grade-4"].map(|key| w.t(key))
}

#[derive(Template)]
#[template(path = "evaluate/survey/appraisal_new.html")]
pub(super) struct NewAppraisalPage {
    layout: PageLayout,
    form: FormState,
    meetings: Vec<(String, String)>,
    holders: Vec<Subject>,
}

/// Lists the whole village's formal meetings after its last appraisal, and the committee's members. No resident can be named (limit E2).
fn load_choices(tx: &mut Tx<'_>, village: PlaceId, today: Day) -> Result<(Vec<Meeting>, Vec<Subject>)> {
    let earlier = survey::list_by_template(tx, village, SurveyTemplate::Appraisal)?;
    // One at a time and half a year apart, so that nobody makes up "twice in a row" within days.
    let held = earlier.iter().filter(|it| it.details.appraisal.as_ref().is_some_and(|own| own.present > 0));
    let since = held.map(|it| it.until.plus_days(180)).fold(today.plus_days(-90), Day::max);
    let mut meetings = Vec::new();
    for when in [UpcomingOrPastFilter::ToCome(today), UpcomingOrPastFilter::Past(today)] {
        meetings.extend(
            meeting::list_announced(tx, PlaceListScope::Village(village), when, None, 100)?
                .into_iter()
                .map(|one| one.meeting),
        );
    }
    meetings.retain(|one| {
        matches!(
            one.sort.deciding_body(),
            Some(
                DecisionBody::VillagersAssembly
                    | DecisionBody::VillagersReps
                    | DecisionBody::ResidentsAssembly
                    | DecisionBody::ResidentsReps
            )
        ) && (one.is_convened_or_open() || one.state == MeetingState::Closed)
            && one.held_on > Some(since)
            && earlier.iter().all(|it| it.outcome.is_some())
            && earlier.iter().filter_map(|it| it.details.appraisal.as_ref()).all(|it| it.meeting != one.id)
    });
    let holders = standing::list_with_holders(tx, village, today, 100)?
        .into_iter()
        .filter(|one| one.standing.role == StaffRole::Committee && one.standing.is_valid_on(today));
    Ok((
        meetings,
        holders
            .filter_map(|one| Some(Subject { account: Some(one.standing.account), ..Subject::new(village, one.name?) }))
            .collect(),
    ))
}

pub(super) async fn build_new_page(
    ctx: &RequestContext,
    host: &Host,
    form: FormState,
) -> Result<Page<NewAppraisalPage>> {
    let (w, village, today) = (ctx.locale(), host.body.place, ctx.today);
    let (meetings, holders) = ctx.read_transaction(move |tx| load_choices(tx, village, today)).await?;
    let describe = |one: Meeting| {
        Some((
            one.id.to_string(),
            w.join_list(&[
                &w.format_day(&one.held_on?, &today),
                &w.enum_label(one.sort.deciding_body()?),
                &one.title.unwrap_or_default(),
            ]),
        ))
    };
    Ok(Page(NewAppraisalPage {
        layout: PageLayout::for_place(ctx, &host.ancestors),
        form,
        meetings: meetings.into_iter().filter_map(describe).collect(),
        holders,
    }))
}

pub(super) async fn create_appraisal(ctx: &RequestContext, host: &Host, form: FormState) -> Result<Response> {
    let (body, chosen, zh) =
        (host.body.clone(), MeetingId::parse(form.value("meeting")), ctx.locale().with_language(Lang::Zh));
    let path: Vec<PlaceId> = host.ancestors.iter().map(|one| one.id).collect();
    let threshold = ctx
        .app
        .rules(ctx.county.id)
        .await?
        .rules_in_force_at(&path, ctx.today)
        .appraisal_threshold()
        .map(|it| (it.value, it.rule.id));
    let written = idempotent_write(ctx, Some(body.role), &form, move |uow| {
        let (meetings, subjects) = load_choices(uow.tx, body.place, uow.today)?;
        let found = meetings
            .iter()
            .find(|one| Some(one.id) == chosen && !subjects.is_empty())
            .and_then(|one| Some((one.id, one.held_on?)));
        let (meeting, day) = found.ok_or_else(|| Error::invalid("field-choose", None))?;
        let title = Some(zh.t1("survey-appraisal-title", "year", day.year().to_string()));
        let mut draft = Survey {
            title,
            subjects,
            from: day,
            until: day,
            ..Survey::new_draft(SurveyTemplate::Appraisal, &body, (uow.new_id(), uow.now, uow.today))
        };
        draft.details.appraisal =
            Some(OfficeAppraisal { meeting, threshold: threshold.clone(), present: 0, votes: Vec::new() });
        let opened = draft.open().refuse()?;
        uow.insert(&opened, AuditVerb::Create)?;
        Ok(format!("/surveys/{}/keep", opened.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "meeting", ctx, |form| build_new_page(ctx, host, form)).await
}

struct HolderFields {
    name: String,
    votes: [(String, String); 4],
    outcome: String,
}

#[derive(Template)]
#[template(path = "evaluate/survey/appraisal_count.html")]
pub(super) struct AppraisalCountPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    note: String,
    holders: Vec<HolderFields>,
    /// Empty if a rule decides.
    outcomes: Vec<(String, String)>,
    has_failed: bool,
}

fn list_holder_fields(one: &Survey, w: &Locale) -> Vec<HolderFields> {
    let build = |(at, holder): (usize, &Subject)| {
        let mut grades = 1..;
        HolderFields {
            name: holder.name.clone(),
            votes: list_grade_labels(w).map(|label| (format!("votes-{at}-{}", grades.next().unwrap_or(0)), label)),
            outcome: format!("outcome-{at}"),
        }
    };
    one.subjects.iter().enumerate().map(build).collect()
}

/// How many came: `None` until the meeting is over, and zero if it failed or was cancelled.
async fn count_present(ctx: &RequestContext, appraisal: &OfficeAppraisal) -> Result<Option<i64>> {
    let id = appraisal.meeting;
    ctx.read_transaction(move |tx| {
        Ok(match tx.get(id)? {
            Meeting { state: MeetingState::Closed, roll: Some(roll), .. } => {
                Some(attendance::sum_by_voter_list(tx, roll, false)?.came.units)
            }
            Meeting {
                state: MeetingState::Cancelled | MeetingState::FailedQuorum | MeetingState::FailedNotice,
                ..
            } => Some(0),
            _ => None,
        })
    })
    .await
}

pub(super) async fn build_count_page(
    ctx: &RequestContext,
    data: &SurveyData,
    form: FormState,
) -> Result<Page<AppraisalCountPage>> {
    let (w, appraisal) = (ctx.locale(), data.survey.details.appraisal.as_ref().ok_or(Error::NotFound)?);
    let present = count_present(ctx, appraisal).await?.filter(|_| data.survey.outcome.is_none());
    let note = match present {
        None if data.survey.outcome.is_some() => w.t("refusal-survey-counted"),
        None => w.t("survey-appraisal-after-meeting"),
        Some(0) => w.t("survey-appraisal-failed"),
        Some(n) => w.t1("survey-appraisal-present", "n", n),
    };
    Ok(Page(AppraisalCountPage {
        layout: data.layout(ctx),
        form,
        data: data.clone(),
        note,
        has_failed: present == Some(0),
        holders: if present > Some(0) { list_holder_fields(&data.survey, &w) } else { Vec::new() },
        outcomes: w.enum_select_options(if appraisal.threshold.is_some() {
            &[]
        } else {
            &[SubjectState::Competent, SubjectState::Incompetent]
        }),
    }))
}

pub(super) async fn record_votes(ctx: &RequestContext, data: &SurveyData, mut form: FormState) -> Result<Response> {
    let (w, appraisal) = (ctx.locale(), data.survey.details.appraisal.as_ref().ok_or(Error::NotFound)?);
    if data.survey.subjects.iter().any(|one| one.account == ctx.account().ok()) {
        return Err(Error::Forbidden);
    }
    let present = count_present(ctx, appraisal).await?.ok_or(SurveyRefusal::MeetingNotHeld).refuse()?;
    let mut rows: Vec<(AppraisalVotes, Option<bool>)> = Vec::new();
    for fields in list_holder_fields(&data.survey, &w).into_iter().filter(|_| present > 0) {
        let votes = fields.votes.each_ref().map(|(name, _)| form.parse_count(name, 99_999, &w).unwrap_or(0));
        let (stated, [(first, _), ..]) =
            (SubjectState::parse(form.value(&fields.outcome)).map(|it| it == SubjectState::Incompetent), &fields.votes);
        if let Err(why) = appraisal.decide_outcome(votes, stated, present) {
            form.add_refusal_error(
                &why,
                if matches!(why, SurveyRefusal::Votes { .. }) { first } else { &fields.outcome },
                &w,
                &ctx.today,
            );
        }
        rows.push((votes, stated));
    }
    if !form.is_valid() {
        return build_count_page(ctx, data, form).await?.render_unprocessable();
    }
    let id = data.survey.id;
    idempotent_write(ctx, Some(data.survey.host), &form, move |uow| {
        let one = uow.get(id)?;
        let is_counted_before =
            |it: &Survey| it.until < one.until && it.details.appraisal.as_ref().is_some_and(|own| own.present > 0);
        let last =
            survey::list_by_template(uow.tx, one.place, SurveyTemplate::Appraisal)?.into_iter().find(is_counted_before);
        let before =
            last.map(|it| uow.get(it.id)).transpose()?.map(|it| it.list_incompetent_holders()).unwrap_or_default();
        uow.update(&one.count_appraisal(&rows, present, &before, uow.today).refuse()?, AuditVerb::Close)?;
        Ok(format!("/surveys/{id}"))
    })
    .await
}
