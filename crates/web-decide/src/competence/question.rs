//! The question "What is to be decided?". A matter gets it before it goes on an agenda, and so does every motion.

use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::decide::competence::{
    COMPETENCE_REASON_CHARS_MAX, DecidingBodyAnswers, DecidingBodyContext, list_selectable_affairs,
};
use civic::id::{MatterId, MeetingId, PlaceId};
use civic::lifecycle::code::PublicNumber;
use civic::people::standing::{Action, StaffRole};
use civic::record::AuditVerb;
use civic::rules::DecisionSubject;
use civic::token::StrEnum;
use store::decide::competence;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

/// The agenda that waits for the answer.
pub(crate) struct WaitingAgenda {
    /// `None` while the meeting is being called.
    pub meeting: Option<MeetingId>,
    /// The public numbers of all its matters.
    pub numbers: Vec<String>,
}

impl WaitingAgenda {
    /// `None` if the form is the whole questionnaire, which no agenda waits for.
    pub(super) fn from_form(form: &FormState) -> Option<Self> {
        let numbers = form.all_values("matter").filter_map(|typed| PublicNumber::parse(typed).ok());
        let numbers: Vec<String> = numbers.map(|number| number.to_string()).collect();

        (!numbers.is_empty()).then(|| Self { meeting: MeetingId::parse(form.value("meeting")), numbers })
    }

    fn build_href(&self) -> String {
        let page = self.meeting.map_or_else(|| "/meetings/new".to_owned(), |id| format!("/meetings/{id}/agenda"));
        format!("{page}?matter={}", self.numbers.join("&matter="))
    }

    fn build_picker_href(&self) -> String {
        format!("{}&choose=1", self.build_href())
    }
}

#[derive(Template)]
#[template(path = "decide/competence/question.html")]
struct AffairQuestionPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    title: String,
    /// Options as (value, label, examples).
    affairs: Vec<(String, String, String)>,
    agenda: WaitingAgenda,
}

/// Returns an option as (value, label, examples).
pub(super) fn describe_affair(w: &Locale, affair: DecisionSubject) -> (String, String, String) {
    (affair.as_str().to_owned(), w.enum_label(affair), w.t(&format!("competence-like-{}", affair.as_str())))
}

/// The options of a motion's question. The first is empty, so that no list presets an answer.
pub(crate) fn list_affair_options(w: &Locale, affairs: &[DecisionSubject]) -> Vec<(String, String)> {
    let options = affairs.iter().map(|affair| (affair.as_str().to_owned(), w.enum_label(*affair)));
    std::iter::once((String::new(), w.t("field-choose"))).chain(options).collect()
}

/// Parses the answer, which is needed wherever the rules offer any.
pub(crate) fn parse_affair(form: &mut FormState, offered: &[DecisionSubject], w: &Locale) -> Option<DecisionSubject> {
    let affair = DecisionSubject::parse(form.value("affair")).filter(|affair| offered.contains(affair));
    if affair.is_none() && !offered.is_empty() {
        form.add_error("affair", w.t("field-choose"));
    }
    affair
}

fn list_place_ids(case: &DecidingBodyContext) -> Vec<PlaceId> {
    case.ancestors.iter().map(|place| place.id).collect()
}

async fn build_question_page(
    ctx: &RequestContext,
    case: &DecidingBodyContext,
    agenda: WaitingAgenda,
    form: FormState,
) -> Result<Page<AffairQuestionPage>> {
    let (w, rules) = (ctx.locale(), ctx.app.rules(ctx.county.id).await?);
    let affairs = list_selectable_affairs(&rules.rules_in_force_at(&list_place_ids(case), ctx.today), &case.ancestors);

    Ok(Page(AffairQuestionPage {
        layout: PageLayout::for_place(ctx, &case.ancestors),
        form,
        number: case.matter.number.as_ref().ok_or(Error::NotFound)?.to_string(),
        title: case.matter.title.clone().unwrap_or_default(),
        affairs: affairs.into_iter().map(|affair| describe_affair(&w, affair)).collect(),
        agenda,
    }))
}

/// Asks about the first of `matters` that lacks an answer. `None` if all have one.
pub(crate) async fn ask_unanswered_matter(
    ctx: &RequestContext,
    matters: Vec<MatterId>,
    agenda: WaitingAgenda,
) -> Result<Option<Response>> {
    let (rules, today) = (ctx.app.rules(ctx.county.id).await?, ctx.today);
    let unanswered = ctx
        .read_transaction(move |tx| {
            for matter in &matters {
                // Most matters are answered by now, and one statement tells.
                if competence::list_by_matter(tx, *matter)?.is_empty() {
                    let case = competence::load_context(tx, *matter)?;
                    if case.lacks_answer(&rules.rules_in_force_at(&list_place_ids(&case), today)) {
                        return Ok(Some(case));
                    }
                }
            }
            Ok(None)
        })
        .await?;

    // A matter of another village gets no question here. The agenda refuses it.
    let may_answer = |case: &DecidingBodyContext| ctx.is_allowed(Action::PrepareTopic, &list_place_ids(case));
    let Some(case) = unanswered.filter(may_answer) else { return Ok(None) };

    build_question_page(ctx, &case, agenda, FormState::empty(&ctx.app)).await?.render_ok().map(Some)
}

/// Saves the answer and returns to the agenda. The matter's place and its levy answer the other questions.
pub(super) async fn save_affair(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    case: &DecidingBodyContext,
    agenda: WaitingAgenda,
    mut form: FormState,
) -> Result<Response> {
    let w = ctx.locale();
    let affair = form.parse_enum::<DecisionSubject>("affair", &w);
    let reason = form.parse_optional_single_line_text("reason", COMPETENCE_REASON_CHARS_MAX, &w);
    let (Some(affair), Some(reason)) = (affair, reason) else {
        return build_question_page(ctx, case, agenda, form).await?.render_unprocessable();
    };

    // Whoever went back in the browser and answered alike just goes on.
    let next = agenda.build_href();
    if case.rounds.last().is_some_and(|last| last.answers.affair == affair) {
        return Ok(redirect_see_other(&next));
    }

    let (rules, matter, path) = (ctx.app.rules(ctx.county.id).await?, case.matter.id, list_place_ids(case));
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let case = competence::load_context(uow.tx, matter)?;
        let answers = DecidingBodyAnswers { affair, ..case.current_answers() };
        let in_force = rules.rules_in_force_at(&path, uow.today);
        let round = case.record_answers(&in_force, answers, reason.clone(), uow.new_id()).refuse()?;

        uow.insert(&round, if round.round == 1 { AuditVerb::Create } else { AuditVerb::Correct })?;
        uow.touch_matter_last_activity(matter)?;
        Ok(next.clone())
    })
    .await;

    form.respond_or_redisplay_form(written, "affair", ctx, |form| build_question_page(ctx, case, agenda, form)).await
}
