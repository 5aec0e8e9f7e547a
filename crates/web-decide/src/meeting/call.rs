//! The form that calls a meeting: body, counting mode, convener, notice date, time and venue.

use super::agenda;
use super::load::{MeetingData, cite_rule, load_authorised_meeting};
use crate::competence::{self, WaitingAgenda};
use crate::reach::load_meeting_reminders;
use crate::talk::invitation;
use app::decide::competence::load_agenda_categories;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::{Path, Query};
use axum::response::Response;
use civic::decide::agenda::{self as agenda_law, AgendaRefusal};
use civic::decide::competence::find_meeting_place;
use civic::decide::convocation::{
    self as law, AGENDA_CHARS_MAX, MeetingNoticeInput, MeetingNoticeRefusal, NoticeChannel, Petition,
};
use civic::decide::meeting::{
    self as meeting_law, MEETING_REASON_CHARS_MAX, MEETING_TITLE_CHARS_MAX, Meeting, MeetingState, VENUE_CHARS_MAX,
};
use civic::id::{ConvocationId, MatterId, MeetingId, PlaceId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{Matter, MatterStep};
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::rules::{
    Convener, DecisionBody, DecisionSubject, DutyTopic, MeetingPetitioner, MotionCategory, Rules, RulesInForce,
    VoteCountingMode,
};
use civic::token::StrEnum;
use std::sync::Arc;
use store::decide::topic;
use store::people::place;
use store::{Tx, UnitOfWork};
use web::parts::duty::{LegalDutyView, build_legal_duty_views};
use web::parts::meeting::parse_time_of_day;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, write_unless_duplicate_text};

const PETITIONERS_MAX: u32 = 1_000_000;

/// A body that can hold the meeting, with one way of counting its voters (by household or by person).
#[derive(Clone)]
struct DecidingBodyChoice {
    body: DecisionBody,
    mode: VoteCountingMode,
    /// The place at which the body meets.
    at: Place,
    /// Why the body may (`Ok`) or may not (`Err`) decide the matter.
    why: std::result::Result<String, String>,
    /// Whether the body may not decide today, but could on an earlier day.
    was_authorised: bool,
    /// The category of the strictest matter.
    item: MotionCategory,
}

impl DecidingBodyChoice {
    fn is_offered(&self) -> bool {
        self.why.is_ok() || self.was_authorised
    }

    fn form_value(&self) -> String {
        format!("{}.{}", self.body.as_str(), self.mode.as_str())
    }
}

/// Lists the bodies that can meet at this place, in each counting mode that has a quorum rule.
fn list_deciding_body_choices(rules: &RulesInForce<'_>, ancestors: &[Place]) -> Vec<DecidingBodyChoice> {
    let mut found = Vec::new();
    for body in DecisionBody::ALL.iter().copied() {
        let Some(at) = find_meeting_place(body, ancestors) else { continue };
        for mode in body.allowed_counting_modes().iter().copied().filter(|mode| rules.quorum(body, *mode).is_ok()) {
            found.push(DecidingBodyChoice {
                body,
                mode,
                at: at.clone(),
                why: Ok(String::new()),
                was_authorised: false,
                item: MotionCategory::General,
            });
        }
    }
    // List counting by household first, because that is the usual way in a village.
    found.sort_by_key(|choice| (choice.body, choice.mode != VoteCountingMode::Household));
    found
}

/// Loads the bodies that can be chosen, each with whether it may decide these matters. Permitted bodies come first,
/// nearest first.
async fn load_deciding_body_choices(
    ctx: &RequestContext,
    rules: &Rules,
    heard: &AgendaSelection,
) -> Result<Vec<DecidingBodyChoice>> {
    let (w, force) = (ctx.locale(), rules.rules_in_force_at(&heard.place_path(), ctx.today));
    let (ids, today): (Vec<MatterId>, _) = (heard.matters.iter().map(|one| one.id).collect(), ctx.today);
    let read = move |tx: &mut Tx<'_>| {
        let load = |id: &MatterId| {
            let case = app::decide::competence::load_context_with_members(tx, *id, today)?;
            let is_dividend = case.current_answers().affair == DecisionSubject::Distribution;
            let dividend = if is_dividend { store::cash::distribution::find_by_matter(tx, *id)? } else { None };
            Ok((case, dividend))
        };
        ids.iter().map(load).collect::<Result<Vec<_>>>()
    };
    let cases = ctx.read_transaction(read).await?;
    let mut found = list_deciding_body_choices(&force, &heard.ancestors);
    for choice in &mut found {
        // The body must be competent for every matter. With several matters, a refusal names the one concerned.
        for ((case, dividend), matter) in cases.iter().zip(&heard.matters) {
            choice.item = choice.item.max(case.current_answers().motion_category());
            choice.why = competence::explain_whether_body_may_decide(&w, case, &force, choice.body, ctx.today);
            if let (Ok(_), Err(refusal)) = (&choice.why, case.check_counting_mode(&force, choice.body, choice.mode)) {
                choice.why = Err(w.refusal_message(&*refusal, &ctx.today));
            }
            // The meeting can be called for a day after the plan's posting ends.
            if let (Ok(_), Some(dividend)) = (&choice.why, dividend)
                && let Err(refusal) =
                    dividend.check_may_decide(choice.body, dividend.shown.map_or(today, |(_, first)| first))
            {
                choice.why = Err(w.refusal_message(&refusal, &today));
            }
            if let Err(why) = &mut choice.why {
                choice.was_authorised = case.was_once_authorised(&force, choice.body);
                if cases.len() > 1 {
                    *why = w.t2("agenda-barred", "title", matter.title.clone().unwrap_or_default(), "why", why.clone());
                }
                break;
            }
        }
    }
    found.sort_by_key(|choice| (choice.why.is_err(), choice.body != DecisionBody::GroupMeeting));
    Ok(found)
}

struct DecidingBodyChoiceView {
    value: String,
    label: String,
    note: String,
    lawful: bool,
    is_offered: bool,
    on: bool,
}

fn build_choice_view(
    w: &Locale,
    force: &RulesInForce<'_>,
    rules: &Rules,
    choice: &DecidingBodyChoice,
    chosen: &str,
) -> DecidingBodyChoiceView {
    let mut notes = Vec::new();
    for reference in [
        force.quorum(choice.body, choice.mode).ok().map(|r| r.rule),
        force.required_majority(choice.body, choice.mode, choice.item).ok().map(|r| r.rule),
        force.clone().with_agenda(&[choice.item]).notice_period(choice.body).map(|r| r.rule),
    ]
    .into_iter()
    .flatten()
    {
        notes.push(cite_rule(w, rules, &reference, choice.mode).say);
    }
    let notes: Vec<&str> = notes.iter().map(String::as_str).collect();
    DecidingBodyChoiceView {
        value: choice.form_value(),
        label: w.t3(
            "call-choice",
            "place",
            choice.at.name.as_str(),
            "body",
            w.enum_label(choice.body),
            "mode",
            w.enum_label(choice.mode),
        ),
        note: match &choice.why {
            Ok(why) => format!("{why} {}", notes.join(&w.t("call-choice-between"))),
            Err(why) => why.clone(),
        },
        lawful: choice.why.is_ok(),
        is_offered: choice.is_offered(),
        on: choice.form_value() == chosen,
    }
}

#[derive(Template)]
#[template(path = "decide/meeting/call.html")]
struct CallMeetingPage {
    layout: PageLayout,
    form: FormState,
    action: String,
    back: String,
    /// Link to the page for choosing more matters.
    more: String,
    off: Option<String>,
    title: String,
    about: String,
    /// The selectable deciding bodies. Empty if the meeting already exists and only gets a new date.
    choices: Vec<DecidingBodyChoiceView>,
    /// Link to the page that explains who decides the matter.
    who_decides: Option<String>,
    fresh: bool,
    on_paper: bool,
    conveners: Vec<(String, String)>,
    petitioners: Vec<(String, String)>,
    channels: Vec<(String, String, bool)>,
    tell: Option<String>,
    /// A hint about opening the accounts for inspection, if a rule requires it.
    accounts: Option<String>,
    ad_hoc: bool,
    earliest: String,
    duties: Vec<LegalDutyView>,
    reminders: Vec<String>,
}

impl CallMeetingPage {
    fn has_lawful_choice(&self) -> bool {
        self.choices.iter().any(|one| one.lawful)
    }
}

struct CallMeetingFormContext<'a> {
    action: String,
    back: String,
    more: String,
    off: Option<String>,
    title: String,
    about: String,
    ancestors: &'a [Place],
    choices: &'a [DecidingBodyChoice],
    fresh: bool,
    on_paper: bool,
}

async fn build_call_meeting_page(
    ctx: &RequestContext,
    ground: CallMeetingFormContext<'_>,
    form: FormState,
) -> Result<Page<CallMeetingPage>> {
    let w = ctx.locale();
    let rules = ctx.app.rules(ctx.county.id).await?;
    let path: Vec<PlaceId> = ground.ancestors.iter().map(|p| p.id).collect();
    let categories: Vec<MotionCategory> = ground.choices.iter().map(|choice| choice.item).collect();
    let force = rules.rules_in_force_at(&path, ctx.today).with_agenda(&categories);
    let chosen = form.value("mode").to_owned();
    let mut conveners: Vec<Convener> = Vec::new();
    let mut petitioners: Vec<MeetingPetitioner> = Vec::new();
    let mut earliest = Vec::new();
    let mut bodies: Vec<DecisionBody> = Vec::new();
    for choice in ground.choices.iter().filter(|choice| choice.is_offered()) {
        if bodies.contains(&choice.body) {
            continue;
        }
        bodies.push(choice.body);
        conveners.extend(force.conveners(choice.body).0);
        petitioners.extend(
            MeetingPetitioner::ALL
                .iter()
                .copied()
                .filter(|by| force.share_required_to_demand_meeting(choice.body, *by).is_some()),
        );
        let first = force
            .notice_period(choice.body)
            .map_or(ctx.today, |notice| ctx.today.earliest_day_after_notice(notice.value.days));
        earliest.push(w.t2(
            "call-earliest-of",
            "body",
            w.enum_label(choice.body),
            "day",
            w.format_day(&first, &ctx.today),
        ));
    }
    conveners.sort_unstable();
    conveners.dedup();
    let views: Vec<_> =
        ground.choices.iter().map(|choice| build_choice_view(&w, &force, &rules, choice, &chosen)).collect();
    // The select box defaults to its first entry, which must be allowed to call the preselected body.
    if let Some((preset, _)) = ground.choices.iter().zip(&views).find(|(_, view)| view.on) {
        let own = force.conveners(preset.body).0;
        conveners.sort_by_key(|who| !own.contains(who));
    }
    petitioners.sort_unstable();
    petitioners.dedup();
    let tell = bodies.iter().find_map(|body| force.notice_period(*body)?.value.tell).map(|who| w.enum_label(who));
    let accounts = bodies.iter().find_map(|body| {
        let days = force.accounts_inspection_days(*body)?.value;
        Some(w.t2("call-accounts-hint", "body", w.enum_label(*body), "n", days))
    });
    let said =
        bodies.iter().flat_map(|body| build_legal_duty_views(&w, &rules, &force, DutyTopic::Meeting, Some(*body)));
    let ad_hoc = bodies.iter().any(|body| force.notice_period(*body).is_some_and(|notice| notice.value.ad_hoc));
    let earliest_parts: Vec<&str> = earliest.iter().map(String::as_str).collect();
    let earliest = w.t1("call-earliest", "list", w.join_list(&earliest_parts));
    let word = |key: &str| (String::new(), w.t(key));
    let mut petitions = vec![word("call-petition-none")];
    petitions.extend(petitioners.into_iter().map(|by| (by.as_str().to_owned(), w.enum_label(by))));
    Ok(Page(CallMeetingPage {
        reminders: Vec::new(),
        who_decides: ground.back.strip_suffix("/prepare").map(|matter| format!("{matter}/body")),
        action: ground.action,
        back: ground.back,
        more: ground.more,
        off: ground.off,
        title: ground.title,
        about: ground.about,
        choices: views,
        fresh: ground.fresh,
        on_paper: ground.on_paper,
        conveners: conveners.into_iter().map(|who| (who.as_str().to_owned(), w.enum_label(who))).collect(),
        petitioners: petitions,
        channels: NoticeChannel::ALL
            .iter()
            .map(|c| (c.as_str().to_owned(), w.enum_label(*c), form.all_values("channels").any(|v| v == c.as_str())))
            .collect(),
        tell,
        accounts,
        ad_hoc,
        earliest,
        duties: said.collect(),
        form,
        layout: PageLayout::for_place(ctx, ground.ancestors),
    }))
}

/// Parses the form, adding an error to each invalid field.
fn parse_call_meeting_form(form: &mut FormState, w: &Locale) -> Option<MeetingNoticeInput> {
    let convener = form.parse_enum::<Convener>("convener", w);
    let petition = match form.value("petition_by") {
        "" => Some(None),
        _ => {
            let by = form.parse_enum::<MeetingPetitioner>("petition_by", w);
            let asked = form.parse_count("petition_asked", PETITIONERS_MAX, w);
            let of = form.parse_count("petition_of", PETITIONERS_MAX, w);
            match (by, asked, of) {
                (Some(by), Some(asked), Some(of)) => Some(Some(Petition { by, asked, of })),
                _ => None,
            }
        }
    };
    let notice_on = form.parse_day("notice_on", w);
    let channels: Vec<NoticeChannel> = form.all_values("channels").filter_map(NoticeChannel::parse).collect();
    let ad_hoc_reason = form.parse_optional_single_line_text("ad_hoc_reason", MEETING_REASON_CHARS_MAX, w);
    let accounts_on = form.parse_optional_day("accounts_on", w);
    let held_on = form.parse_day("held_on", w);
    let at = parse_time_of_day(form.value("minute"));
    if at.is_none() {
        form.add_error("minute", w.t("refusal-convocation-minute"));
    }
    let venue = form.parse_single_line_text("venue", VENUE_CHARS_MAX, w);
    let agenda = form.parse_multiline_text("agenda", AGENDA_CHARS_MAX, w);
    if channels.is_empty() {
        form.add_error("channels", w.t("refusal-convocation-no-channel"));
    }
    let call = MeetingNoticeInput {
        convener: convener?,
        petition: petition?,
        notice_on: notice_on?,
        channels,
        ad_hoc_reason: ad_hoc_reason?,
        also_told: form.value("also_told") == "1",
        accounts_on: accounts_on?,
        held_on: held_on?,
        minute: at?,
        venue: venue?,
        agenda: agenda?,
    };
    form.is_valid().then_some(call)
}

/// Convenes a meeting under the rules in force on the day of its notice. If `short` is set, a meeting from paper
/// records whose notice was too short is recorded as having decided nothing.
fn convene_or_record_short_notice(
    uow: &mut UnitOfWork<'_, '_>,
    draft: &Meeting,
    call: &MeetingNoticeInput,
    rules: &Rules,
    path: &[PlaceId],
    short: bool,
) -> Result<(Meeting, law::MeetingNotice)> {
    let force = rules.rules_in_force_at(path, call.notice_on).with_agenda(&load_agenda_categories(uow.tx, draft)?);
    let id: ConvocationId = uow.new_id();
    let (today, now) = (uow.today, uow.now);

    match law::convene_meeting(draft, call.clone(), &force, today, id, now) {
        Err(MeetingNoticeRefusal::TooLate { .. } | MeetingNoticeRefusal::AccountsLate { .. })
            if short && draft.on_paper =>
        {
            law::record_meeting_with_short_notice(draft, call.clone(), &force, today, id, now).refuse()
        }
        done => done.refuse(),
    }
}

/// The matters chosen for a new meeting, with the place at which they can all be decided.
struct AgendaSelection {
    /// The selected matters; never empty.
    matters: Vec<Matter>,
    ancestors: Vec<Place>,
    /// The title of the first matter's topic, or else the title of that matter.
    title: String,
}

impl AgendaSelection {
    fn public_numbers(&self) -> Vec<String> {
        self.matters.iter().filter_map(|one| one.number.as_ref()).map(ToString::to_string).collect()
    }
    fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|p| p.id).collect()
    }
}

async fn load_agenda_selection(ctx: &RequestContext, query: &FormState) -> Result<AgendaSelection> {
    let numbers = agenda::parse_matter_numbers(query);
    if numbers.is_empty() || numbers.iter().any(|typed| PublicNumber::parse(typed).is_err()) {
        ctx.authorise_at_any_place()?;
        return Err(Error::NotFound);
    }
    ctx.read_transaction(move |tx| {
        let matters = agenda::load_chosen_matters(tx, &numbers)?;
        let first = matters.first().ok_or(Error::NotFound)?;
        let mut ancestors = place::ancestors(tx, first.place)?;
        // Matters from several hamlets are decided by a village-level body.
        if matters.iter().any(|one| one.place != first.place) {
            ancestors.retain(|at| at.kind.level() != PlaceLevel::Hamlet);
        }
        let topic = topic::list_by_matter(tx, first.id)?.into_iter().rfind(|t| t.is_public()).map(|t| t.title);
        let title = topic.or_else(|| first.title.clone()).unwrap_or_default();
        Ok(AgendaSelection { matters, ancestors, title })
    })
    .await
}

fn build_new_meeting_context<'a>(
    w: &Locale,
    heard: &'a AgendaSelection,
    choices: &'a [DecidingBodyChoice],
) -> CallMeetingFormContext<'a> {
    let numbers = heard.public_numbers();
    let about = |(number, one): (&String, &Matter)| {
        w.t2("call-about", "number", number, "title", one.title.clone().unwrap_or_default())
    };
    let query = format!("matter={}", numbers.join("&matter="));
    CallMeetingFormContext {
        action: format!("/meetings/new?{query}"),
        back: match numbers.as_slice() {
            [number] => format!("/m/{number}/prepare"),
            _ => format!("/meetings/new?choose=1&{query}"),
        },
        more: format!("/meetings/new?choose=1&{query}"),
        off: None,
        title: w.t("call-title"),
        about: numbers.iter().zip(&heard.matters).map(about).collect::<Vec<_>>().join(&w.t("call-choice-between")),
        ancestors: &heard.ancestors,
        choices,
        fresh: true,
        on_paper: false,
    }
}

/// Checks that the matter may be put on this meeting's agenda.
pub(super) fn check_agenda_matter(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    meeting: &Meeting,
    id: MatterId,
) -> Result<()> {
    let matter = uow.get(id)?;
    matter.check_step(MatterStep::Discuss).refuse()?;
    if matter.place != meeting.place && !place::ancestor_ids(uow.tx, matter.place)?.contains(&meeting.place) {
        return Err(Error::refused(&AgendaRefusal::Elsewhere { title: matter.title.unwrap_or_default() }));
    }

    let path = place::ancestor_ids(uow.tx, meeting.place)?;
    store::decide::competence::load_context(uow.tx, id)?
        .check_is_answered(&rules.rules_in_force_at(&path, uow.today))
        .map_err(|refusal| Error::refused(&*refusal))?;

    app::decide::competence::check_body_may_decide_matter(
        uow.tx,
        &rules.rules_in_force_at(&path, meeting.held_on.unwrap_or(uow.today)),
        meeting,
        id,
    )
}

/// Shows the form for a new meeting about the matters in the query. Without any, or with `choose`, shows the matter
/// picker first. Before the form comes the question what is to be decided, for each matter that lacks an answer.
pub(super) async fn show_new_meeting_form(ctx: RequestContext, mut query: FormState) -> Result<Response> {
    let none = agenda::parse_matter_numbers(&query).is_empty();
    if none && query.has_value("chosen", "1") {
        query.add_refusal_error(&AgendaRefusal::Empty, "matter", &ctx.locale(), &ctx.today);
    }
    if none || query.has_value("choose", "1") {
        return agenda::show_matter_picker(&ctx, query).await;
    }
    let heard = load_agenda_selection(&ctx, &query).await?;
    ctx.authorise(&heard.place_path(), Visibility::Public)?;
    if let Err(refusal) =
        agenda_law::validate_agenda_matters(&heard.matters.iter().map(|one| one.id).collect::<Vec<_>>())
    {
        query.add_refusal_error(&refusal, "matter", &ctx.locale(), &ctx.today);
        return agenda::show_matter_picker(&ctx, query).await;
    }

    let matters = heard.matters.iter().map(|matter| matter.id).collect();
    let waiting = WaitingAgenda { meeting: None, numbers: heard.public_numbers() };
    if let Some(question) = competence::ask_unanswered_matter(&ctx, matters, waiting).await? {
        return Ok(question);
    }

    let w = ctx.locale();
    let rules = ctx.app.rules(ctx.county.id).await?;
    let choices = load_deciding_body_choices(&ctx, &rules, &heard).await?;
    let (title, first) = match heard.matters.as_slice() {
        [first, _, ..] => {
            let start: String = heard.title.chars().take(MEETING_TITLE_CHARS_MAX / 2).collect();
            // Use the matter's own title, so that its agenda line can be found if the matter is dropped.
            (
                w.t2("agenda-title-several", "title", start, "n", heard.matters.len()),
                first.title.clone().unwrap_or_default(),
            )
        }
        _ => (heard.title.clone(), heard.title.clone()),
    };
    let votes = heard.matters.iter().skip(1).map(|one| agenda::format_agenda_vote_line(&w, one));
    let usual: Vec<String> = std::iter::once(w.t1("call-agenda-usual", "title", first)).chain(votes).collect();
    let mut form = FormState::empty(&ctx.app)
        .with_value("title", &title)
        .with_value("notice_on", ctx.today.to_string())
        .with_value("accounts_on", ctx.today.to_string())
        .with_value("minute", "19:30")
        .with_value("channels", NoticeChannel::Board.as_str())
        .with_value("agenda", usual.join("\n"));
    if let Some(first) = choices.first() {
        form = form.with_value("mode", first.form_value());
    }
    let at = heard.place_path().first().copied().ok_or(Error::NotFound)?;
    let backed = ctx.read_transaction(move |tx| Ok(store::intake::proposal::list_backed(tx, at)?)).await?;
    let mut petitions = backed
        .iter()
        .filter(|(idea, one)| one.meeting.is_none() && heard.matters.iter().any(|own| Some(own.id) == idea.given_for));
    if let Some((asked, (_, all))) = petitions.find_map(|(_, one)| Some((one.support, one.checked?))) {
        form = form
            .with_value("petition_by", MeetingPetitioner::Members.as_str())
            .with_value("petition_asked", asked.to_string())
            .with_value("petition_of", all.to_string());
    }
    let Page(page) = build_call_meeting_page(&ctx, build_new_meeting_context(&w, &heard, &choices), form).await?;
    Page(CallMeetingPage { reminders: load_meeting_reminders(&ctx, at, &heard.matters, None).await?, ..page })
        .render_ok()
}

/// Creates the meeting and its convocation in one transaction.
pub(super) async fn new(
    ctx: RequestContext,
    Query(query): Query<Vec<(String, String)>>,
    mut form: FormState,
) -> Result<Response> {
    let heard = load_agenda_selection(&ctx, &FormState::from_pairs(query)).await?;
    let role = ctx.authorise(&heard.place_path(), Visibility::Public)?;
    let w = ctx.locale();
    let rules = ctx.app.rules(ctx.county.id).await?;
    let choices = load_deciding_body_choices(&ctx, &rules, &heard).await?;
    let choice = choices.iter().find(|choice| choice.form_value() == form.value("mode")).cloned();
    if choice.is_none() {
        form.add_error("mode", w.t("field-choose"));
    }
    let title = form.parse_single_line_text("title", MEETING_TITLE_CHARS_MAX, &w);
    let on_paper = form.value("on_paper") == "1";
    let short = form.value("short") == "1";
    let call = parse_call_meeting_form(&mut form, &w);
    if let (Some(choice), Some(title), Some(call)) = (choice, title, call) {
        let path: Vec<PlaceId> = heard.ancestors.iter().skip_while(|p| p.id != choice.at.id).map(|p| p.id).collect();
        let matters = agenda_law::validate_agenda_matters(&heard.matters.iter().map(|one| one.id).collect::<Vec<_>>())
            .refuse()?;
        let (rules, sender) = (rules.clone(), ctx.clone());
        let stands = |tx: &mut Tx<'_>, to: &str| {
            let id = to.strip_prefix("/meetings/").and_then(|to| to.split('/').next()).and_then(MeetingId::parse);
            let Some(id) = id else { return Ok(false) };
            Ok(tx.get(id)?.state != MeetingState::Cancelled)
        };
        let written = write_unless_duplicate_text(&ctx, role, true, &form, stands, move |uow| {
            let fresh = uow.new_id();
            let sort = (choice.body, choice.mode);
            let draft = meeting_law::draft_formal_meeting(
                fresh,
                choice.at.id,
                matters.clone(),
                sort,
                title.clone(),
                on_paper,
                uow.now,
            )
            .refuse()?;
            // Check that the body may decide the matters before checking the notice period.
            let dated = Meeting { held_on: Some(call.held_on), ..draft.clone() };
            for matter in &matters {
                check_agenda_matter(uow, &rules, &dated, *matter)?;
                uow.touch_matter_last_activity(*matter)?;
            }
            let (called, made) = convene_or_record_short_notice(uow, &draft, &call, &rules, &path, short)?;
            uow.insert(&called, choose_audit_verb(&called))?;
            uow.insert(&made, AuditVerb::Convene)?;
            invitation::queue_meeting_messages(uow, &sender, &called)?;
            continue_with_roll(uow, &called)
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "mode", &ctx)? {
            return Ok(done);
        }
    }
    build_call_meeting_page(&ctx, build_new_meeting_context(&w, &heard, &choices), form).await?.render_unprocessable()
}

/// Chooses the audit log verb: `Convene`, or `Close` if the meeting was closed at once because its notice period was
/// too short.
fn choose_audit_verb(called: &Meeting) -> AuditVerb {
    if called.state == MeetingState::Convened { AuditVerb::Convene } else { AuditVerb::Close }
}

/// Freezes the roll if it is complete, and returns the next page.
fn continue_with_roll(uow: &mut UnitOfWork<'_, '_>, called: &Meeting) -> Result<String> {
    let is_ready = called.state != MeetingState::Convened || super::roll_freeze::freeze_if_complete(uow, called.id)?;
    Ok(format!("/meetings/{}{}", called.id, if is_ready { "" } else { "/freeze" }))
}

fn build_call_again_context<'a>(
    w: &Locale,
    loaded: &'a MeetingData,
    choices: &'a [DecidingBodyChoice],
) -> CallMeetingFormContext<'a> {
    let id = loaded.meeting.id;
    CallMeetingFormContext {
        action: format!("/meetings/{id}/call"),
        back: super::call_off::build_back_href(loaded),
        more: format!("/meetings/{id}/agenda"),
        off: (loaded.meeting.state == MeetingState::Draft).then(|| format!("/meetings/{id}/off")),
        title: w.t("call-again-title"),
        about: loaded.title(),
        ancestors: &loaded.ancestors,
        choices,
        fresh: false,
        on_paper: loaded.meeting.on_paper,
    }
}

fn list_current_body_choice(loaded: &MeetingData) -> Result<Vec<DecidingBodyChoice>> {
    let (body, mode) = loaded.body_and_mode()?;
    let item = loaded.categories.first().copied().unwrap_or(MotionCategory::General);
    Ok(loaded
        .ancestors
        .first()
        .map(|at| DecidingBodyChoice {
            body,
            mode,
            at: at.clone(),
            why: Ok(String::new()),
            was_authorised: false,
            item,
        })
        .into_iter()
        .collect())
}

/// The answers about who decides a matter can have changed since its meeting was drafted.
async fn find_unfit_body(ctx: &RequestContext, loaded: &MeetingData) -> Result<Option<String>> {
    let rules = ctx.app.rules(ctx.county.id).await?;
    let undated = Meeting { held_on: None, ..loaded.meeting.clone() };
    let path = loaded.place_path();
    let today = ctx.today;

    let check = move |tx: &mut Tx<'_>| {
        let in_force = rules.rules_in_force_at(&path, today);
        undated
            .matters
            .iter()
            .try_for_each(|id| app::decide::competence::check_body_may_decide_matter(tx, &in_force, &undated, *id))
    };
    super::load::describe_obstacle(ctx, check).await
}

/// Shows the form that calls an existing meeting again after it failed or was postponed. A new date needs a full new
/// notice.
pub(super) async fn show_call_again_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = match load_authorised_meeting(&ctx, &id).await {
        Err(Error::NotFound) => return super::load::redirect_to_informal_meeting(&ctx, &id).await,
        other => other?,
    };

    let w = ctx.locale();
    let before = loaded.calls.last();
    let mut form = FormState::empty(&ctx.app).with_value("notice_on", ctx.today.to_string());
    let accounts_on = before.and_then(|before| before.call.accounts_on).unwrap_or(ctx.today);
    form = form.with_value("accounts_on", accounts_on.to_string());
    // The printed notice shows only the agenda, so it must name every matter that the meeting has now.
    let whole = |text: String| {
        let unnamed = loaded.matters.iter().filter(|one| !text.contains(one.title.as_deref().unwrap_or_default()));
        unnamed.fold(text.clone(), |text, one| format!("{text}\n{}", agenda::format_agenda_vote_line(&w, one)))
    };
    form = match before {
        Some(before) => {
            let call = &before.call;
            let mut form = form
                .with_value("convener", call.convener.as_str())
                .with_value("minute", super::load::format_time_of_day(call.minute))
                .with_value("venue", &call.venue)
                .with_value("agenda", whole(call.agenda.clone()));
            for channel in &call.channels {
                form = form.with_value("channels", channel.as_str());
            }
            form
        }
        None => form
            .with_value("minute", "19:30")
            .with_value("channels", NoticeChannel::Board.as_str())
            .with_value("agenda", whole(w.t1("call-agenda-usual", "title", loaded.title()))),
    };

    let mut choices = list_current_body_choice(&loaded)?;
    if let Some(obstacle) = find_unfit_body(&ctx, &loaded).await? {
        choices.iter_mut().for_each(|choice| choice.why = Err(obstacle.clone()));
    }
    build_call_meeting_page(&ctx, build_call_again_context(&w, &loaded, &choices), form).await?.render_ok()
}

pub(super) async fn call_meeting_again(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let w = ctx.locale();
    let short = form.value("short") == "1";
    if let Some(call) = parse_call_meeting_form(&mut form, &w) {
        let rules: Arc<Rules> = ctx.app.rules(ctx.county.id).await?;
        let (id, path, sender) = (loaded.meeting.id, loaded.place_path(), ctx.clone());
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let draft = uow.get(id)?;
            competence::check_body_may_decide_agenda(
                uow.tx,
                &rules.rules_in_force_at(&path, call.held_on),
                &Meeting { held_on: Some(call.held_on), ..draft.clone() },
            )?;
            let (called, made) = convene_or_record_short_notice(uow, &draft, &call, &rules, &path, short)?;
            uow.update(&called, choose_audit_verb(&called))?;
            uow.insert(&made, AuditVerb::Convene)?;
            for matter in &called.matters {
                uow.touch_matter_last_activity(*matter)?;
            }
            invitation::queue_meeting_messages(uow, &sender, &called)?;
            continue_with_roll(uow, &called)
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "held_on", &ctx)? {
            return Ok(done);
        }
    }
    let choices = list_current_body_choice(&loaded)?;
    build_call_meeting_page(&ctx, build_call_again_context(&w, &loaded, &choices), form).await?.render_unprocessable()
}
