//! The page on which the committee prepares a matter for discussion.

use app::decide::talk::proposal::{TalkProposal, list_talk_proposals};
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::competence::{DecidingBodyContext, find_representatives};
use civic::decide::option::{self as option_law, OptionForm, TopicOption};
use civic::decide::prior_step::{
    self as prior_step_law, DOCUMENT_REFERENCE_CHARS_MAX, MissingPriorStep, PriorStepDetails, StepDeficiency,
};
use civic::decide::topic::{self as law, Topic, TopicForm, TopicState};
use civic::id::{MatterId, OptionId, PlaceId};
use civic::intake::need::Need;
use civic::intake::proposal::ProposalRefusal;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{DecisionStageState, Matter, MatterStep};
use civic::people::place::{Place, PlaceLevel, find_village};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::retirement::RetirableFeature;
use civic::revision::RevisionRefusal;
use civic::rules::{DecisionBody, PreliminaryStepBody};
use civic::steps::Steps;
use civic::text;
use civic::token::StrEnum;
use store::Tx;
use store::decide::{competence, meeting, option, topic};
use store::intake::need;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::people::place;
use store::revision::{self, RevisedPageRef};
use web::parts::matrix_permissions::{ADVISER_ROLES, LEAD_ROLES, authorise_by_responsibility_role};
use web::{
    FormState, MenuEntry, Page, PageLayout, RequestContext, Route, Texts, idempotent_write, write_unless_duplicate_text,
};

/// Maximum number of members or votes that can be entered for a preparatory step (prior step).
const PRIOR_STEP_MEMBERS_MAX: u32 = 100_000;
/// Maximum number of the village's other topics that the prior step form offers.
const SELECTABLE_OTHER_TOPICS_MAX: u32 = 20;

const TOPIC_TEXTS: Texts =
    Texts::public("title background affected option_title benefits pays upkeep feasibility document text")
        .in_templates("decide/topic/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/prepare", Action::PrepareTopic, MenuEntry::Matters, show_prepare_page)
            .open_to_roles(LEAD_ROLES),
        Route::post("/m/{number}/topic", Action::PrepareTopic, save_topic)
            .texts(TOPIC_TEXTS)
            .retires_with(RetirableFeature::Installation)
            .open_to_roles(LEAD_ROLES),
        Route::get("/m/{number}/end", Action::PrepareTopic, MenuEntry::Matters, super::ending::show_ending_form),
        Route::post("/m/{number}/end", Action::PrepareTopic, super::ending::end_matters_discussion)
            .texts(Texts::public("reason").in_templates("decide/topic/ending")),
        Route::post("/m/{number}/option", Action::PrepareTopic, add_option)
            .texts(TOPIC_TEXTS)
            .open_to_roles(LEAD_ROLES),
        Route::post("/m/{number}/option/{id}/withdraw", Action::PrepareTopic, withdraw_option).no_public_text(),
        Route::post("/m/{number}/step", Action::PrepareTopic, record_prior_step).texts(TOPIC_TEXTS),
        Route::get("/m/{number}/options", Action::ReadPublic, MenuEntry::Matters, super::comparison::show_options),
        Route::post("/m/{number}/options/note", Action::ActForOrganisation, super::comparison::add_note)
            .texts(TOPIC_TEXTS)
            .open_to_roles(ADVISER_ROLES),
    ]
}

struct OptionView {
    title: String,
    cost: String,
    sides: Vec<(String, String)>,
    withdraw: Option<String>,
    form: String,
}

struct RecordedPriorStepView {
    say: String,
    meta: String,
}

#[derive(Template)]
#[template(path = "decide/topic/prepare.html")]
struct PrepareTopicPage {
    layout: PageLayout,
    number: String,
    title: String,
    topic_open: bool,
    topic_state: String,
    options: Vec<OptionView>,
    steps: Vec<RecordedPriorStepView>,
    gaps: Vec<String>,
    /// Whether a rule requires any step. If none does, the page vouches for none.
    has_required_steps: bool,
    steps_if_important: Vec<String>,
    /// The additional preparatory steps that are required if the representatives' meeting decides the matter.
    besides: Vec<String>,
    bodies: Vec<(String, String)>,
    /// Checkboxes for other matters to which the same step applies, as (value, label, checked).
    others: Vec<(String, String, bool)>,
    authorisations: Option<String>,
    topic_form: FormState,
    option_form: FormState,
    proposals: Vec<TalkProposal>,
    step_form: FormState,
}

struct PrepareTopicData {
    matter: Matter,
    ancestors: Vec<Place>,
    topic: Option<Topic>,
    is_topic_locked: bool,
    options: Vec<TopicOption>,
    /// The options that only a meeting can set aside.
    backed: Vec<OptionId>,
    case: DecidingBodyContext,
    /// Other matters for which the same step can be recorded.
    others: Vec<Matter>,
}

/// The form, if any, that is shown again with validation errors.
enum RejectedForm {
    /// `proposal` is the position of the talk's proposal that fills in the form for an option.
    None {
        proposal: Option<usize>,
    },
    Topic(FormState),
    Option(FormState),
    Step(FormState),
}

fn list_backed_options(tx: &mut Tx<'_>, matter: civic::id::MatterId) -> Result<Vec<OptionId>> {
    Ok(store::intake::proposal::list_by_matter(tx, matter)?
        .iter()
        .filter_map(|(idea, one)| one.backed.and(idea.option))
        .collect())
}

fn load_prepare_data(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<PrepareTopicData> {
    let matter = matter::get_by_number(tx, number)?;
    let ancestors = place::ancestors(tx, matter.place)?;
    // The last topic is the current one; earlier ones were decided or dropped.
    let topic = topic::list_by_matter(tx, matter.id)?.into_iter().next_back();
    let options = option::list_by_matter(tx, matter.id)?;
    let case = competence::load_context(tx, matter.id)?;
    let others = list_related_matters(tx, &matter, &ancestors)?;
    let backed =
        if options.iter().any(|one| one.is_proposed) { list_backed_options(tx, matter.id)? } else { Vec::new() };
    let is_topic_locked = match &topic {
        Some(topic) if topic.state == TopicState::Open => revision::is_topic_locked(tx, matter.id, topic)?,
        _ => false,
    };

    Ok(PrepareTopicData { is_topic_locked, backed, matter, ancestors, topic, options, case, others })
}

/// Lists the undecided matters that share a meeting with this matter, then the other topics of its village.
fn list_related_matters(tx: &mut Tx<'_>, own: &Matter, ancestors: &[Place]) -> Result<Vec<Matter>> {
    let mut found = Vec::new();
    if let Some(last) = meeting::list_by_matter(tx, own.id)?.into_iter().rfind(|one| one.sort.deciding_body().is_some())
    {
        found = meeting::list_agenda_matters(tx, last.id)?;
    }
    if let Some(village) = find_village(ancestors) {
        let far = ProgressFilter::Plans(&[DecisionStageState::Topic, DecisionStageState::Deliberated]);
        let listed =
            matter::list_public(tx, PlaceListScope::Village(village.id), far, None, None, SELECTABLE_OTHER_TOPICS_MAX)?;
        found.extend(listed.into_iter().map(|one| one.matter));
    }
    let mut seen = std::collections::BTreeSet::from([own.id]);
    found.retain(|one| one.merged_into.is_none() && one.allows(MatterStep::Propose) && seen.insert(one.id));
    Ok(found)
}

/// Loads a matter and authorises the route's action at its place.
async fn load_authorised_topic_data(
    ctx: &RequestContext,
    number: &str,
) -> Result<(PrepareTopicData, Option<StaffRole>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_prepare_data(tx, &number)).await?;
    let role = authorise_by_responsibility_role(ctx, loaded.matter.id.uuid(), &loaded.place_path(), Visibility::Public)
        .await?;
    Ok((loaded, role))
}

impl PrepareTopicData {
    /// Ids of the place and its ancestors, innermost first.
    fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }

    /// The related matters that the current user may prepare.
    fn editable_related_matters<'a>(&'a self, ctx: &'a RequestContext) -> impl Iterator<Item = &'a Matter> {
        self.others.iter().filter(move |one| {
            let above =
                self.ancestors.iter().filter(|place| place.kind.level() != PlaceLevel::Hamlet).map(|place| place.id);
            ctx.is_allowed(Action::PrepareTopic, &[one.place].into_iter().chain(above).collect::<Vec<_>>())
        })
    }
}

/// Describes what is missing from a prior step.
pub(crate) fn describe_missing_step(w: &Locale, gap: &MissingPriorStep) -> String {
    let body = w.enum_label(gap.step.body);
    match gap.why {
        StepDeficiency::NotTaken | StepDeficiency::NoCounts => w.t1(gap.why.translation_key(), "body", body),
        StepDeficiency::OutOfOrder { before } => {
            w.t2(gap.why.translation_key(), "body", body, "before", w.enum_label(before))
        }
        StepDeficiency::TooFewPresent { present, needed } => {
            w.t3(gap.why.translation_key(), "body", body, "present", present, "needed", needed)
        }
        StepDeficiency::TooFewAgreed { in_favour, needed } => {
            w.t3(gap.why.translation_key(), "body", body, "in_favour", in_favour, "needed", needed)
        }
    }
}

fn list_topic_values(topic: &Topic) -> FormState {
    FormState::default()
        .with_value("title", &topic.title)
        .with_value("background", &topic.background)
        .with_value("affected", &topic.affected)
        .with_value("affected_households", topic.affected_households.map(|count| count.to_string()).unwrap_or_default())
}

async fn show_prepare_page(ctx: RequestContext, Path(number): Path<String>, query: FormState) -> Result<Response> {
    render_prepare_page(&ctx, &number, RejectedForm::None { proposal: query.value("proposal").parse().ok() }).await
}

async fn render_prepare_page(ctx: &RequestContext, number: &str, came: RejectedForm) -> Result<Response> {
    let (loaded, _) = load_authorised_topic_data(ctx, number).await?;
    let w = ctx.locale();
    let rules = ctx.app.rules(ctx.county.id).await?;
    let force = rules.rules_in_force_at(&loaded.place_path(), ctx.today);
    let case = &loaded.case;
    let lawful: Vec<DecisionBody> = case
        .available_bodies()
        .into_iter()
        .filter(|body| case.rule_allowing_body_to_decide(&force, *body).is_some())
        .collect();
    // Show the steps for the assembly where possible, because it requires the most. A hamlet group meeting usually
    // requires none.
    let main = lawful.iter().find(|body| **body != DecisionBody::GroupMeeting).or_else(|| lawful.first());
    let lacking = main.map(|body| case.missing_prior_steps(&force, *body)).unwrap_or_default();
    let gaps: Vec<String> = lacking.iter().map(|gap| describe_missing_step(&w, gap)).collect();
    let has_required_steps = main.is_some_and(|body| !force.required_preliminary_steps(*body).is_empty());
    // A small job and a hamlet's own affair need no assembly, so nothing has to be studied for one.
    let is_for_assembly = !loaded.matter.is_small && !lawful.contains(&DecisionBody::GroupMeeting);
    let steps_if_important = main
        .filter(|_| is_for_assembly)
        .map(|body| crate::competence::describe_steps_if_important(&w, case, &force, *body))
        .unwrap_or_default();
    // Also list the additional steps that the representatives' meeting requires, since the deciding body is not known
    // yet.
    let representatives = lawful.iter().find(|body| body.is_representative());
    let mut besides = representatives.map(|body| case.missing_prior_steps(&force, *body)).unwrap_or_default();
    besides.retain(|gap| !lacking.iter().any(|known| known.step.body == gap.step.body));
    let besides =
        besides.into_iter().map(|gap| w.t1("step-for-representatives", "step", w.enum_label(gap.step.body))).collect();
    let number = loaded.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let options = loaded
        .options
        .iter()
        .filter(|o| loaded.topic.as_ref().is_some_and(|t| t.id == o.topic) && o.is_active())
        .map(|o| OptionView {
            title: o.title.clone(),
            cost: w.format_money(&o.cost),
            sides: [
                ("benefits", &o.benefits),
                ("pays", &o.pays),
                ("upkeep", &o.upkeep),
                ("feasibility", &o.feasibility),
            ]
            .into_iter()
            .map(|(k, text)| (w.t(&format!("option-{k}")), text.clone()))
            .collect(),
            withdraw: (!loaded.backed.contains(&o.id)).then(|| format!("/m/{number}/option/{}/withdraw", o.id)),
            form: ctx.new_idempotency_key(),
        })
        .collect();
    let steps = case
        .steps
        .iter()
        .map(|s| {
            let t = &s.taken;
            let counts = match (t.eligible, t.present, t.in_favour) {
                (Some(e), Some(p), Some(y)) => w.t3("step-line", "eligible", e, "present", p, "yes", y),
                _ => String::new(),
            };
            RecordedPriorStepView {
                say: w.enum_label(t.body),
                meta: w.join_list(&[&w.format_day(&t.on, &ctx.today), &counts]),
            }
        })
        .collect();
    let standing = loaded.topic.as_ref().filter(|t| matches!(t.state, TopicState::Draft | TopicState::Open));
    let mut topic_form = match standing {
        Some(topic) => FormState::empty(&ctx.app).showing(&list_topic_values(topic)),
        None => FormState::empty(&ctx.app).with_value("title", loaded.matter.title.clone().unwrap_or_default()),
    };
    let mut option_form = FormState::empty(&ctx.app);
    let id = loaded.matter.id;
    let proposals = match standing {
        Some(_) => ctx.read_transaction(move |tx| list_talk_proposals(tx, id)).await?,
        None => Vec::new(),
    };
    if let RejectedForm::None { proposal: Some(position) } = came
        && let Some(proposal) = proposals.get(position)
    {
        option_form = option_form
            .with_value("option_title", &proposal.text)
            .with_value("cost", proposal.sum.map(|sum| sum.to_string()).unwrap_or_default());
    }

    let mut step_form = FormState::empty(&ctx.app).with_value("on", ctx.today.to_string());
    let again = !matches!(came, RejectedForm::None { .. });
    match came {
        RejectedForm::None { .. } => {}
        RejectedForm::Topic(fields) => topic_form = fields,
        RejectedForm::Option(fields) => option_form = fields,
        RejectedForm::Step(fields) => step_form = fields,
    }
    let others = loaded.editable_related_matters(ctx).map(|one| {
        let number = one.number.as_ref().map(ToString::to_string).unwrap_or_default();
        let ticked = step_form.all_values("also").any(|value| value == one.id.to_string());
        (one.id.to_string(), w.join_list(&[&number, one.title.as_deref().unwrap_or_default()]), ticked)
    });
    let topic_refusal = loaded.matter.advance_to_state(DecisionStageState::Topic).err().filter(|_| standing.is_none());
    let page = PrepareTopicPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors)
            .with_matter(&loaded.matter)
            .barring("topic", (loaded.is_topic_locked && topic_form.is_valid()).then_some(&RevisionRefusal::Voted))
            .barring("topic", &topic_refusal),
        others: others.collect(),
        authorisations: find_representatives(&loaded.ancestors).map(|(_, at)| format!("/p/{}/authorisations", at.code)),
        title: loaded.matter.title.clone().unwrap_or_default(),
        topic_open: standing.is_some_and(|t| t.state == TopicState::Open),
        topic_state: loaded.topic.as_ref().map(|t| w.enum_label(t.state)).unwrap_or_default(),
        bodies: PreliminaryStepBody::ALL.iter().map(|b| (b.as_str().to_owned(), w.enum_label(*b))).collect(),
        options,
        steps,
        gaps,
        has_required_steps,
        steps_if_important,
        besides,
        topic_form,
        option_form,
        proposals,
        step_form,
        number,
    };
    if again { Page(page).render_unprocessable() } else { Page(page).render_ok() }
}

/// Creates and publishes the topic, or edits the current one.
async fn save_topic(ctx: RequestContext, Path(number): Path<String>, mut fields: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_topic_data(&ctx, &number).await?;
    let id = loaded.matter.id;
    let typed = fields.clone();
    let to = format!("/m/{number}/prepare");
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        let own = uow.get(id)?;
        let form = TopicForm {
            title: typed.value("title"),
            background: typed.value("background"),
            affected_households: typed.value("affected_households"),
            affected: typed.value("affected"),
        };
        let standing = topic::list_by_matter(uow.tx, id)?
            .into_iter()
            .rfind(|t| matches!(t.state, TopicState::Draft | TopicState::Open));
        if let Some(standing) = standing {
            let rewritten = standing.edit(&form)?;
            if revision::is_topic_locked(uow.tx, id, &standing)? {
                return Err(Error::from_refusals(&[RevisionRefusal::Voted]));
            }
            typed.read_shown().check(&list_topic_values(&standing))?;

            for (old, new) in [(&standing.title, &rewritten.title), (&standing.background, &rewritten.background)] {
                if old != new {
                    app::intake::proposal::check_text_is_no_proposal(uow.tx, id, old)?;
                }
            }
            uow.update(&rewritten, AuditVerb::Change)?;
            if standing.is_public() {
                let origin = RevisedPageRef { page: id.uuid(), place: own.place, matter: Some(id) };
                revision::record_text_revisions(uow, origin, &standing, &rewritten, None)?;
            }
            return Ok(to.clone());
        }
        // Link the topic to the matter's first need, so that it can be traced back to the original report.
        let first: Option<Need> = need::list_by_matter(uow.tx, id)?.into_iter().next();
        let of_need = first.as_ref().map(|n| uow.get(n.matter)).transpose()?;
        let cause = first.as_ref().zip(of_need.as_ref());
        let draft = law::create_draft_topic(uow.new_id(), &own, cause, &form, uow.today)?;
        let (open, moved) = draft.publish(&own, uow.today).refuse()?;
        uow.insert(&open, AuditVerb::Create)?;
        uow.update(&moved, AuditVerb::Change)?;
        Ok(to.clone())
    })
    .await;
    if let Some(done) = fields.catch_refusal_as_field_error(done, "title", &ctx)? {
        return Ok(done);
    }
    render_prepare_page(&ctx, &number, RejectedForm::Topic(fields)).await
}

/// Adds an option to the current topic.
async fn add_option(ctx: RequestContext, Path(number): Path<String>, mut fields: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_topic_data(&ctx, &number).await?;
    let standing = loaded.topic.map(|t| t.id).ok_or(Error::NotFound)?;
    let typed = fields.clone();
    let to = format!("/m/{number}/prepare#options");
    let stands = {
        let title = fields.value("option_title").trim().to_owned();
        move |tx: &mut Tx<'_>, _: &str| {
            Ok(option::list_by_topic(tx, standing)?.iter().any(|other| other.is_active() && other.title == title))
        }
    };
    let done = write_unless_duplicate_text(&ctx, role, true, &fields, stands, move |uow| {
        let own = uow.get(standing)?;
        let others = option::list_by_topic(uow.tx, standing)?;
        let form = OptionForm {
            title: typed.value("option_title"),
            cost: typed.value("cost"),
            benefits: typed.value("benefits"),
            pays: typed.value("pays"),
            upkeep: typed.value("upkeep"),
            feasibility: typed.value("feasibility"),
        };
        let id = uow.new_id();
        option_law::check_title_is_no_proposal(form.title, &others).refuse()?;
        let added = option_law::add_option(id, &own, &others, &form, uow.today)?;
        uow.insert(&added, AuditVerb::Create)?;
        Ok(to.clone())
    })
    .await;
    if let Some(done) = fields.catch_refusal_as_field_error(done, "option_title", &ctx)? {
        return Ok(done);
    }
    render_prepare_page(&ctx, &number, RejectedForm::Option(fields)).await
}

/// Withdraws an option from the topic; it stays in the history.
async fn withdraw_option(
    ctx: RequestContext,
    Path((number, id)): Path<(String, String)>,
    fields: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_topic_data(&ctx, &number).await?;
    let id = OptionId::parse(&id).ok_or(Error::NotFound)?;
    if !loaded.options.iter().any(|o| o.id == id) {
        return Err(Error::NotFound);
    }
    let to = format!("/m/{number}/prepare#options");
    idempotent_write(&ctx, role, &fields, move |uow| {
        let standing = uow.get(id)?;
        let own = uow.get(standing.topic)?;
        if list_backed_options(uow.tx, standing.matter)?.contains(&id) {
            return Err(ProposalRefusal::Backed).refuse();
        }
        let withdrawn = standing.withdraw(&own, uow.today).refuse()?;
        uow.update(&withdrawn, AuditVerb::End)?;
        Ok(to.clone())
    })
    .await
}

/// Records a prior step for this matter and for the other selected matters.
async fn record_prior_step(ctx: RequestContext, Path(number): Path<String>, mut fields: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_topic_data(&ctx, &number).await?;
    let w = ctx.locale();
    let body = fields.parse_enum::<PreliminaryStepBody>("body", &w);
    let on = fields.parse_day("on", &w);
    let mut number_or_none = |name: &str| -> Option<Option<u32>> {
        if fields.value(name).trim().is_empty() {
            Some(None)
        } else {
            fields.parse_count(name, PRIOR_STEP_MEMBERS_MAX, &w).map(Some)
        }
    };
    let counts =
        (number_or_none("eligible"), number_or_none("present"), number_or_none("in_favour"), number_or_none("against"));
    let document = match text::parse_optional_line(fields.value("document"), DOCUMENT_REFERENCE_CHARS_MAX) {
        Ok(document) => Some(document),
        Err(_) => fields.parse_optional_single_line_text("document", DOCUMENT_REFERENCE_CHARS_MAX, &w),
    };
    let ticked = |one: &&Matter| fields.all_values("also").any(|value| value == one.id.to_string());
    let also: Vec<MatterId> = loaded.editable_related_matters(&ctx).filter(ticked).map(|one| one.id).collect();
    if fields.all_values("also").any(|value| !also.iter().any(|id| value == id.to_string())) {
        fields.add_error("also", w.t("field-choose"));
    }
    let (Some(body), Some(on), (Some(eligible), Some(present), Some(in_favour), Some(against)), Some(document), true) =
        (body, on, counts, document, fields.is_valid())
    else {
        return render_prepare_page(&ctx, &number, RejectedForm::Step(fields)).await;
    };
    let taken = PriorStepDetails { body, on, eligible, present, in_favour, against, document };
    let id = loaded.matter.id;
    let to = format!("/m/{number}/prepare#steps");
    let done = write_unless_duplicate_text(
        &ctx,
        role,
        true,
        &fields,
        |_, _| Ok(true),
        move |uow| {
            for id in [id].iter().chain(&also).copied() {
                let step =
                    prior_step_law::create_prior_step(id, taken.clone(), uow.today, uow.new_id(), uow.now).refuse()?;
                uow.insert(&step, AuditVerb::Create)?;
                uow.touch_matter_last_activity(id)?;
            }
            Ok(to.clone())
        },
    )
    .await;
    if let Some(done) = fields.catch_refusal_as_field_error(done, "on", &ctx)? {
        return Ok(done);
    }
    render_prepare_page(&ctx, &number, RejectedForm::Step(fields)).await
}
