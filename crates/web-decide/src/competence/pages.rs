//! The public page "who decides this?" of a matter, with the questionnaire whose answers determine the deciding body.

use super::question::{WaitingAgenda, describe_affair, save_affair};
use super::view::{describe_steps_if_important, explain_whether_body_may_decide};
use crate::topic::describe_missing_step;
use app::decide::competence::{describe_competence_answers, load_context_with_members};
use app::decide::meeting::membership_required_to_vote;
use app::record::rules::labels::rule_href;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::competence::{
    COMPETENCE_REASON_CHARS_MAX, DecidingBodyAnswers, DecidingBodyContext, find_meeting_place, find_representatives,
    list_selectable_affairs,
};
use civic::id::PlaceId;
use civic::lifecycle::code::PublicNumber;
use civic::people::place::find_village;
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use civic::rules::{DecisionSubject, RulesInForce};
use civic::time::Day;
use civic::token::StrEnum;
use store::decide::competence;
use store::lifecycle::matter;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const VILLAGE_SCOPE_FORM_VALUE: &str = "village";
const HAMLET_SCOPE_FORM_VALUE: &str = "hamlet";

/// A decision-making body, with the reason why it may or may not decide the matter.
#[derive(Default)]
struct DecidingBodyView {
    name: String,
    why: String,
    /// Link to the rule that allows this body to decide the matter.
    rule: Option<String>,
    /// The required preparatory steps that are still missing before this body can decide.
    gaps: Vec<String>,
    /// Whether a rule requires any step. If none does, the page vouches for none.
    has_required_steps: bool,
    steps_if_important: Vec<String>,
}

#[derive(Template)]
#[template(path = "decide/competence/body.html")]
struct DecidingBodyPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    /// A sentence that summarises the questionnaire's current answers, and says whether the committee gave them or they
    /// are defaults.
    lead: String,
    open: bool,
    lawful: Vec<DecidingBodyView>,
    others: Vec<DecidingBodyView>,
    /// The history of the questionnaire's answers, newest first, as (answers, date and reason).
    rounds: Vec<(String, String)>,
    authorisations: Option<String>,
    /// Where the committee enters the members of the body that would decide, if it has none.
    members: Option<String>,
    asks: bool,
    calls: bool,
    /// Options as (value, label, examples).
    affairs: Vec<(String, String, String)>,
    owners: Vec<(String, String)>,
    reaches: Vec<(String, String)>,
    levies: Vec<(String, String)>,
}

async fn load_deciding_body_context(ctx: &RequestContext, number: &str) -> Result<(DecidingBodyContext, Vec<PlaceId>)> {
    let (number, today) = (PublicNumber::parse(number).map_err(|_| Error::NotFound)?, ctx.today);
    let case = ctx
        .read_transaction(move |tx| {
            let id = matter::get_by_number(tx, &number)?.id;
            load_context_with_members(tx, id, today)
        })
        .await?;
    let path = case.ancestors.iter().map(|place| place.id).collect();
    Ok((case, path))
}

fn build_deciding_body_views(
    w: &Locale,
    case: &DecidingBodyContext,
    force: &RulesInForce<'_>,
    today: Day,
) -> (Vec<DecidingBodyView>, Vec<DecidingBodyView>) {
    let (mut lawful, mut others) = (Vec::new(), Vec::new());
    for body in case.available_bodies() {
        let place = find_meeting_place(body, &case.ancestors).map(|place| place.name.as_str()).unwrap_or_default();
        let name = w.t2("competence-body", "place", place, "body", w.enum_label(body));
        let rule = case.rule_allowing_body_to_decide(force, body).as_ref().map(rule_href);
        match explain_whether_body_may_decide(w, case, force, body, today) {
            Ok(why) => {
                let gaps =
                    case.missing_prior_steps(force, body).iter().map(|gap| describe_missing_step(w, gap)).collect();
                lawful.push(DecidingBodyView {
                    name,
                    why,
                    rule,
                    gaps,
                    has_required_steps: !force.required_preliminary_steps(body).is_empty(),
                    steps_if_important: describe_steps_if_important(w, case, force, body),
                });
            }
            Err(_) if rule.is_none() && case.memberless.contains(&body) => {}
            Err(why) => others.push(DecidingBodyView { name, why, rule, ..DecidingBodyView::default() }),
        }
    }
    (lawful, others)
}

async fn build_deciding_body_page(
    ctx: &RequestContext,
    case: &DecidingBodyContext,
    path: &[PlaceId],
    form: FormState,
) -> Result<Page<DecidingBodyPage>> {
    let (w, today) = (ctx.locale(), ctx.today);
    let rules = ctx.app.rules(ctx.county.id).await?;
    let force = rules.rules_in_force_at(path, today);
    // Today's rules and authorisations do not apply to a past decision.
    let (lawful, others) =
        if case.can_change_answers() { build_deciding_body_views(&w, case, &force, today) } else { Default::default() };
    let affairs: Vec<(String, String, String)> = list_selectable_affairs(&force, &case.ancestors)
        .into_iter()
        // The question about the owner leads to this affair.
        .filter(|one| *one != DecisionSubject::HamletProperty)
        .map(|affair| describe_affair(&w, affair))
        .collect();
    let own = case.ancestors.first().map(|place| place.name.as_str()).unwrap_or_default();
    let reaches = [
        (HAMLET_SCOPE_FORM_VALUE, w.t1("competence-reach-hamlet", "place", own)),
        (VILLAGE_SCOPE_FORM_VALUE, w.t("competence-reach-whole")),
    ];
    let owners = [
        (HAMLET_SCOPE_FORM_VALUE, w.t1("competence-owner-hamlet", "place", own)),
        (VILLAGE_SCOPE_FORM_VALUE, w.t("competence-owner-village")),
    ];
    let missing = case.memberless.iter().find(|body| case.rule_allowing_body_to_decide(&force, **body).is_some());
    let members = missing
        .zip(find_village(&case.ancestors))
        .filter(|_| lawful.is_empty() && ctx.is_allowed(Action::KeepRoll, path));
    let members = members.map(|(body, village)| {
        format!("/roll/members?village={}&as={}", village.code, membership_required_to_vote(*body).as_str())
    });
    let levies = [("0", w.t("competence-levy-no")), ("1", w.t("competence-levy-yes"))];
    let asked = |asks: bool, options: [(&str, String); 2]| -> Vec<(String, String)> {
        options.into_iter().filter(|_| asks).map(|(value, label)| (value.to_owned(), label)).collect()
    };
    let rounds = case.rounds.iter().rev().map(|one| {
        let day = w.format_day(&one.answered_on, &today);
        (describe_competence_answers(&w, one.answers), w.join_list(&[&day, one.reason.as_deref().unwrap_or_default()]))
    });
    let lead = if case.rounds.is_empty() { "competence-assumed" } else { "competence-stands" };
    Ok(Page(DecidingBodyPage {
        number: case.matter.number.as_ref().map(ToString::to_string).unwrap_or_default(),
        lead: w.t1(lead, "what", describe_competence_answers(&w, case.current_answers())),
        open: case.can_change_answers(),
        lawful,
        others,
        rounds: rounds.collect(),
        authorisations: find_representatives(&case.ancestors).map(|(_, at)| format!("/p/{}/authorisations", at.code)),
        asks: case.can_change_answers() && !affairs.is_empty() && ctx.is_allowed(Action::PrepareTopic, path),
        calls: ctx.is_allowed(Action::Convene, path),
        affairs,
        members,
        owners: asked(case.can_concern_single_hamlet(), owners),
        reaches: asked(case.can_concern_single_hamlet(), reaches),
        levies: asked(case.can_raise_levy(), levies),
        form,
        layout: PageLayout::for_place(ctx, &case.ancestors).with_matter(&case.matter),
    }))
}

/// Shows the page, with the form prefilled only from answers that a person gave.
pub(super) async fn show_deciding_body_page(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (case, path) = load_deciding_body_context(&ctx, &number).await?;
    ctx.authorise(&path, Visibility::Public)?;
    if case.rounds.is_empty() {
        return build_deciding_body_page(&ctx, &case, &path, FormState::empty(&ctx.app)).await?.render_ok();
    }
    let answers = case.current_answers();
    let (affair, owner) = match answers.affair {
        DecisionSubject::HamletProperty => (DecisionSubject::CollectiveProperty, HAMLET_SCOPE_FORM_VALUE),
        other => (other, ""),
    };
    let form = FormState::empty(&ctx.app)
        .with_value("affair", affair.as_str())
        .with_value("owner", owner)
        .with_value("reach", if answers.whole_village { VILLAGE_SCOPE_FORM_VALUE } else { HAMLET_SCOPE_FORM_VALUE })
        .with_value("levy", if answers.levy { "1" } else { "0" });
    build_deciding_body_page(&ctx, &case, &path, form).await?.render_ok()
}

/// Parses a two-way choice; returns `true` for the value `yes`.
fn parse_binary_choice(form: &mut FormState, name: &str, (yes, no): (&str, &str), w: &Locale) -> bool {
    if !form.has_value(name, yes) && !form.has_value(name, no) {
        form.add_error(name, w.t("field-choose"));
    }
    form.has_value(name, yes)
}

/// Saves or corrects the committee's answers about which body decides the matter.
pub(super) async fn save_deciding_body_answers(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (case, path) = load_deciding_body_context(&ctx, &number).await?;
    let role = ctx.authorise(&path, Visibility::Public)?;
    if let Some(agenda) = WaitingAgenda::from_form(&form) {
        return save_affair(&ctx, role, &case, agenda, form).await;
    }

    let w = ctx.locale();
    let mut affair = form.parse_enum::<DecisionSubject>("affair", &w);
    if affair == Some(DecisionSubject::CollectiveProperty) && case.can_concern_single_hamlet() {
        match form.value("owner") {
            HAMLET_SCOPE_FORM_VALUE => affair = Some(DecisionSubject::HamletProperty),
            VILLAGE_SCOPE_FORM_VALUE => {}
            _ => form.add_error("owner", w.t("competence-owner-needed")),
        }
    }
    let whole_village = !case.can_concern_single_hamlet()
        || parse_binary_choice(&mut form, "reach", (VILLAGE_SCOPE_FORM_VALUE, HAMLET_SCOPE_FORM_VALUE), &w);
    let levy = case.can_raise_levy() && parse_binary_choice(&mut form, "levy", ("1", "0"), &w);
    let reason = form.parse_optional_single_line_text("reason", COMPETENCE_REASON_CHARS_MAX, &w);
    let (Some(affair), Some(reason), true) = (affair, reason, form.is_valid()) else {
        return build_deciding_body_page(&ctx, &case, &path, form).await?.render_unprocessable();
    };
    let (rules, id, within) = (ctx.app.rules(ctx.county.id).await?, case.matter.id, path.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let case = competence::load_context(uow.tx, id)?;
        let answers = DecidingBodyAnswers { affair, whole_village, levy };
        let round = case
            .record_answers(&rules.rules_in_force_at(&within, uow.today), answers, reason.clone(), uow.new_id())
            .refuse()?;
        uow.insert(&round, if round.round == 1 { AuditVerb::Create } else { AuditVerb::Correct })?;
        uow.touch_matter_last_activity(round.matter)?;
        Ok(format!("/m/{}/body", case.matter.number.ok_or(Error::NotFound)?))
    })
    .await;
    if !case.can_change_answers() {
        // The page of a decided matter has no form in which to show the refusal.
        return written;
    }
    form.respond_or_redisplay_form(written, "affair", &ctx, |form| build_deciding_body_page(&ctx, &case, &path, form))
        .await
}
