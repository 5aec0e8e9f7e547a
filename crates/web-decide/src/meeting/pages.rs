//! The public page of a meeting: time, venue, who may attend, agenda and rules. It shows counts, never names.

use super::load::{
    MeetingData, RuleCitation, cite_rule, describe_participants, format_meeting_time, load_authorised_meeting,
    redirect_to_informal_meeting,
};
use crate::{kit, kit_shell};
use app::decide::resolution::explanation::CountExplanationView;
use app::list_limits::clamp_for_chart;
use app::record::rules::labels::format_count_in_voting_units;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::attendance::{QuorumHeadcount, require_online_attendance_rule};
use civic::decide::convocation::MeetingNotice;
use civic::decide::meeting::MeetingState;
use civic::decide::motion::amendment;
use civic::decide::point::DiscussionPoint;
use civic::decide::promise::source::PromiseSource;
use civic::decide::steps::MeetingStep;
use civic::id::PointId;
use civic::people::membership::format_area;
use civic::people::standing::StaffRole;
use civic::people::standing::{Action, Visibility};
use civic::record::EntityKind;
use civic::revision::RevisablePageKind;
use civic::rules::{DecisionBody, ProxyRule, RuleRef, Rules, RulesInForce, VoteCountingMode, VoteShareMeasure};
use civic::steps::Steps;
use civic::time::Day;
use civic::title::Title;
use web::parts::matter_link::link_living_matters;
use web::parts::revision::{self};
use web::pattern::{Link, Record, RecordSubject};
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

/// Attendance totals, as text and as chart data.
pub(super) struct HeadcountView {
    /// The number of households or people present.
    pub there: i64,
    /// The unit shown after the number, such as 户 (households).
    pub unit: String,
    /// How many more attendees the quorum needs, as text with its unit; `None` if the quorum is met.
    pub missing: Option<String>,
    /// Chart data: (present, on the roll, needed).
    pub cells: (u32, u32, u32),
    /// A sentence stating how many attendees are needed and how many left early.
    pub note: String,
}

pub(super) fn build_headcount_view(
    w: &Locale,
    room: &QuorumHeadcount,
    mode: VoteCountingMode,
    over: bool,
) -> HeadcountView {
    // After the meeting, count everyone who came, including those who left early.
    let count = if over { room.came } else { room.there };
    let n = |n| format_count_in_voting_units(w, mode, n);
    let missing = room.needed.units.saturating_sub(count.units).max(0);
    let mut notes = vec![w.t2("meeting-room-needed", "all", n(room.roll.units), "needed", n(room.needed.units))];
    if room.quorum.value.measure == VoteShareMeasure::NumberAndArea {
        notes.push(w.t2(
            "meeting-room-area",
            "have",
            format_area(count.area_cm2),
            "needed",
            format_area(room.needed.area_cm2),
        ));
    }
    let left = room.came.minus(room.there).units;
    if left > 0 {
        notes.push(w.t1("meeting-room-left", "n", n(left)));
    }
    let between = w.t("sentence-between");
    HeadcountView {
        there: count.units,
        unit: w.t(match mode {
            VoteCountingMode::Person => "meeting-unit-person",
            VoteCountingMode::Household => "meeting-unit-household",
            VoteCountingMode::Area => "meeting-unit-area",
        }),
        missing: (missing > 0).then(|| n(missing)),
        cells: (clamp_for_chart(count.units), clamp_for_chart(room.roll.units), clamp_for_chart(room.needed.units)),
        note: notes.join(&between),
    }
}

pub(super) struct MeetingNoticeView {
    pub(super) said: String,
    ad_hoc: Option<String>,
}

/// A link to a next step for the meeting's organiser.
struct NextStepLink {
    href: String,
    text: String,
    go: bool,
}

/// A motion with its vote counts.
struct MotionView {
    id: String,
    text: String,
    /// The motion's state and voting method, as one line of text.
    meta: String,
    about: Vec<String>,
    amendment: bool,
    /// The points raised about the motion.
    said: Vec<String>,
    /// The valid (latest) count.
    why: Option<CountExplanationView>,
    /// The superseded counts, newest first.
    before: Vec<CountExplanationView>,
}

fn build_motion_views(
    loaded: &MeetingData,
    points: &[DiscussionPoint],
    w: &Locale,
    all: &Rules,
    today: &Day,
) -> Result<Vec<MotionView>> {
    let (body, mode) = loaded.body_and_mode()?;
    let views = amendment::sort_by_voting_order(&loaded.motions).into_iter().map(|motion| {
        // The section with the totals of lists pasted from a group chat, as rendered HTML.
        let mut whys: Vec<CountExplanationView> = loaded
            .counts
            .iter()
            .filter(|count| count.motion == motion.id)
            .rev()
            .map(|count| CountExplanationView::new(w, all, count, w.enum_label(body), mode, motion.ballot_mode, today))
            .collect();
        let why = if whys.is_empty() { None } else { Some(whys.remove(0)) };
        MotionView {
            id: motion.id.to_string(),
            text: motion.current_wording().to_owned(),
            about: loaded.motion_context_lines(w, motion),
            amendment: motion.amends.is_some(),
            said: super::notes::format_discussion_points(w, points, Some(motion.id)),
            meta: w.join_list(&[&w.enum_label(motion.state), &w.enum_label(motion.ballot_mode)]),
            why,
            before: whys,
        }
    });
    Ok(views.collect())
}

#[derive(Template)]
#[template(path = "decide/meeting/meeting.html")]
struct MeetingPage {
    record: Record,
    layout: PageLayout,
    kit: String,
    /// The chat list section, as rendered HTML.
    chat: String,
    reason: Option<String>,
    who: Option<(String, Option<String>)>,
    kept: Option<String>,
    call: Option<MeetingNoticeView>,
    agenda: Vec<String>,
    /// A note that the agenda changed after the first notice.
    revised: Option<String>,
    room: Option<HeadcountView>,
    online: Option<String>,
    said: Vec<String>,
    motions: Vec<MotionView>,
    rules: Vec<RuleCitation>,
    after: Option<String>,
    reconvene: Option<(String, FormState)>,
    missing_proposals: Vec<String>,
}

/// Only an ordinary talk's page takes a point's outcome. After an assembly or a panel, the promise's own form does.
async fn find_promise_form(ctx: &RequestContext, point: PointId) -> Result<Option<String>> {
    ctx.read_transaction(move |tx| {
        let Some(promise) = store::decide::promise::find_by_source(tx, PromiseSource::Point(point))? else {
            return Ok(None);
        };

        let meeting = tx.get(point).and_then(|one| tx.get(one.meeting))?;
        let is_ordinary_talk = meeting.sort.informal_format().is_some() && meeting.panel.is_none();
        Ok((!is_ordinary_talk).then(|| format!("/promises/{}/done", promise.id)))
    })
    .await
}

pub(super) async fn show_meeting(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    if let Some(point) = PointId::parse(asked.value("point"))
        && let Some(form) = find_promise_form(&ctx, point).await?
    {
        ctx.authorise(&[], Visibility::Public)?;
        return Ok(redirect_see_other(&form));
    }

    let (loaded, _) = match load_authorised_meeting(&ctx, &id).await {
        Err(Error::NotFound) => return redirect_to_informal_meeting(&ctx, &id).await,
        other => other?,
    };
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (id, began) = (loaded.meeting.id, loaded.meeting.has_begun());
    let read = ctx.read_transaction(move |tx| {
        let points = if began { store::decide::point::list_by_meeting(tx, id)? } else { Vec::new() };
        let revised = began && store::revision::has_history(tx, RevisablePageKind::Talk, id.uuid())?;
        Ok((points, revised, store::decide::kit::list_by_meeting(tx, id)?))
    });
    let (points, revised, kits) = read.await?;
    let chat =
        crate::meeting::chat_sums::render_meeting_straw_polls(&ctx, &loaded.meeting, &loaded.place_path()).await?;
    let Page(mut page) = build_meeting_page(&ctx, &loaded, (&points, revised), &rules)?;
    page.record.related.splice(..0, link_living_matters(&ctx, &loaded.matters).await?);
    add_grounds_to_motions(&ctx, &loaded, &mut page.motions).await?;
    let subject = RecordSubject { noun: EntityKind::Meeting, id: id.uuid(), matter: None };
    page.record.load_next_step_and_history(&ctx, subject).await?;
    if loaded.meeting.state == MeetingState::Closed && loaded.motions.iter().any(|motion| motion.needs_resolution()) {
        // This duty is the matter's, so the meeting has no row for it.
        page.record.set_next_step_to_button("resolve-all-title", ctx.locale().enum_label(StaffRole::Committee));
    }
    if page.reconvene.is_some() {
        // Another body may have become competent since, and is then called from the matter.
        let again = civic::decide::meeting::reconvene_meeting(&loaded.meeting, id, ctx.now).refuse()?;
        let path = loaded.place_path();
        let today = ctx.today;
        let checked = ctx
            .read_transaction(move |tx| {
                Ok(crate::competence::check_body_may_decide_agenda(tx, &rules.rules_in_force_at(&path, today), &again))
            })
            .await?;
        page.reconvene.take_if(|_| matches!(checked, Err(Error::Refused(_))));
    }

    let kit = kit::render_recorded_offline_notice(&ctx, &kits, false, &loaded.place_path())? + &page.kit;
    let missing_proposals = if loaded.meeting.is_convened_or_open() {
        let reminders = crate::reach::load_meeting_reminders(&ctx, loaded.meeting.place, &[], None).await?;
        find_obstacle(&ctx, &loaded).await?.into_iter().chain(reminders).collect()
    } else {
        Vec::new()
    };
    Page(MeetingPage { chat, kit, missing_proposals, ..page }).render_ok()
}

/// Tells the keeper of a meeting whose day has come what its next step waits for.
async fn find_obstacle(ctx: &RequestContext, loaded: &MeetingData) -> Result<Option<String>> {
    let is_due = loaded.meeting.held_on.is_some_and(|day| day <= ctx.today);
    match loaded.roll {
        _ if !is_due || !ctx.is_allowed(Action::KeepMeeting, &loaded.place_path()) => Ok(None),
        None => super::roll_freeze::find_freeze_obstacle(ctx, loaded).await,
        Some(_) => super::attendance_desk::find_close_obstacle(ctx, loaded).await,
    }
}

/// A passed motion has the words of its resolution, and falls with it.
async fn add_grounds_to_motions(ctx: &RequestContext, loaded: &MeetingData, motions: &mut [MotionView]) -> Result<()> {
    if loaded.counts.is_empty() {
        return Ok(());
    }

    let id = loaded.meeting.id;
    let resolutions = ctx.read_transaction(move |tx| Ok(store::decide::resolution::list_by_meeting(tx, id)?)).await?;
    for motion in motions {
        let grounds = resolutions.iter().filter(|made| made.motion.to_string() == motion.id).map(|made| made.ground);
        if let Some(ground) = grounds.min() {
            motion.text = ctx.locale().format_title(&Title::new(&motion.text, ground));
        }
    }
    Ok(())
}

pub(super) fn build_meeting_notice_view(w: &Locale, made: &MeetingNotice, today: &Day) -> MeetingNoticeView {
    let channels: Vec<String> = made.call.channels.iter().map(|c| w.enum_label(*c)).collect();
    let channels: Vec<&str> = channels.iter().map(String::as_str).collect();
    let mut said = vec![w.t3(
        "meeting-called",
        "who",
        w.enum_label(made.call.convener),
        "day",
        w.format_day(&made.call.notice_on, today),
        "channels",
        w.join_list(&channels),
    )];
    if let Some(on) = made.call.accounts_on {
        said.push(w.t1("meeting-accounts", "day", w.format_day(&on, today)));
    }
    if let Some(petition) = made.call.petition {
        said.push(w.t3(
            "meeting-petition",
            "by",
            w.enum_label(petition.by),
            "asked",
            petition.asked,
            "of",
            petition.of,
        ));
    }
    MeetingNoticeView {
        said: said.join(&w.t("sentence-between")),
        ad_hoc: made.call.ad_hoc_reason.as_ref().map(|reason| w.t1("meeting-ad-hoc", "reason", reason)),
    }
}

/// Describes who may attend and, unless that already implies it, who may act as a proxy.
pub(super) fn describe_attendance_rules(
    w: &Locale,
    body: DecisionBody,
    mode: VoteCountingMode,
    stand_in: ProxyRule,
) -> (String, Option<String>) {
    let said =
        (mode == VoteCountingMode::Household && stand_in == ProxyRule::AdultOfHousehold) || body.is_representative();
    (describe_participants(w, body, mode), (!said).then(|| w.enum_label(stand_in)))
}

/// Lists the rules that govern a meeting's notice and decisions.
pub(super) fn list_applicable_rules(loaded: &MeetingData, force: &RulesInForce<'_>) -> Result<Vec<RuleRef>> {
    let ((body, mode), last) = (loaded.body_and_mode()?, loaded.calls.last());

    // A meeting that is over keeps the majorities of its motions, whatever its matters need today.
    let mut categories: Vec<_> = loaded.motions.iter().map(|motion| motion.item).collect();
    if categories.is_empty() || loaded.meeting.state == MeetingState::Open {
        categories.extend(&loaded.categories);
    }
    categories.sort_unstable();
    categories.dedup();
    let majorities = categories.into_iter().filter_map(|item| force.required_majority(body, mode, item).ok());

    let quorum = force.quorum(body, mode).ok().map(|r| r.rule);
    let others = [
        force.proxy_rule(body, mode).1,
        require_online_attendance_rule(force, body, mode).ok(),
        last.and_then(|made| made.notice_rule.clone()),
        last.and_then(|made| made.accounts_rule.clone()),
    ];
    Ok(quorum.into_iter().chain(majorities.map(|r| r.rule)).chain(others.into_iter().flatten()).collect())
}

fn build_record(ctx: &RequestContext, loaded: &MeetingData, w: &Locale) -> Result<Record> {
    let meeting = &loaded.meeting;
    let id = meeting.id;
    let (body, mode) = loaded.body_and_mode()?;
    let coming_day = meeting.held_on.filter(|_| meeting.state == MeetingState::Convened);
    let time_note = match coming_day.map(|day| ctx.today.days_until(day)) {
        _ if meeting.on_paper => w.t("meeting-on-paper"),
        None => String::new(),
        Some(0) => w.t("meeting-today"),
        Some(days @ 1..) => w.t1("days-left", "n", days),
        Some(_) => w.t("meeting-day-over"),
    };
    let is_off = matches!(meeting.state, MeetingState::Postponed | MeetingState::Cancelled);

    let mut record = Record::new(loaded.title(), w);
    record.set_state(w.enum_label(meeting.state), super::list::choose_tag_kind(meeting.state));
    record.head.facts = vec![w.enum_label(body), w.enum_label(mode)];
    let time = format_meeting_time(w, meeting, &ctx.today).unwrap_or_default();
    record.add_figure(if is_off { "meeting-when-was" } else { "meeting-when-label" }, time, time_note);
    record.add_fact("meeting-where", meeting.venue.clone());

    for NextStepLink { href, text, go } in list_next_steps(ctx, loaded, w) {
        let link = Some(Link::new(href, text));
        if go && record.head.action.is_none() { record.head.action = link } else { record.head.add_more(link, w) }
    }
    record.offer_page(coming_day.is_some(), format!("/meetings/{id}/calendar.ics"), "meeting-calendar");
    record.offer_page(!loaded.calls.is_empty(), format!("/meetings/{id}/notice"), "meeting-notice-print");

    if let Some(before) = meeting.reconvened_from {
        record.add_related(format!("/meetings/{before}"), "meeting-before");
    }
    Ok(record)
}

fn build_meeting_page(
    ctx: &RequestContext,
    loaded: &MeetingData,
    (points, revised): (&[DiscussionPoint], bool),
    all: &Rules,
) -> Result<Page<MeetingPage>> {
    let (w, today) = (ctx.locale(), ctx.today);
    let (body, mode) = loaded.body_and_mode()?;
    let path = loaded.place_path();
    let force = all.rules_in_force_at(&path, loaded.rules_effective_day(today));
    let meeting = &loaded.meeting;
    let id = meeting.id;
    let over = !matches!(meeting.state, MeetingState::Convened | MeetingState::Open | MeetingState::Draft);
    let began = meeting.has_begun();
    let last = loaded.calls.last();
    let mut rules: Vec<RuleCitation> = Vec::new();
    for reference in &list_applicable_rules(loaded, &force)? {
        rules.push(cite_rule(&w, all, reference, mode));
    }
    let kept = match (&meeting.kept_by, &meeting.recorder) {
        (Some(chair), Some(recorder)) => Some(w.t2("meeting-kept-by", "chair", chair, "recorder", recorder)),
        _ => None,
    };

    let mut record = build_record(ctx, loaded, &w)?;
    let corrections = revision::build_history_link(ctx, RevisablePageKind::Talk, meeting.id, &path, revised);
    record.corrections = corrections.filter(|_| meeting.has_begun());

    let page = MeetingPage {
        record,
        chat: String::new(),
        reason: meeting.reason.clone(),
        who: (meeting.state == MeetingState::Convened || meeting.state == MeetingState::Open)
            .then(|| describe_attendance_rules(&w, body, mode, force.proxy_rule(body, mode).0)),
        kept,
        call: last.map(|made| build_meeting_notice_view(&w, made, &today)),
        agenda: last.map(|made| made.call.agenda_lines()).unwrap_or_default(),
        room: if began {
            loaded.headcount(&force).map(|room| build_headcount_view(&w, &room, mode, over))
        } else {
            None
        },
        online: loaded.describe_online_attendance(&w, mode),
        said: super::notes::format_discussion_points(&w, points, None),
        revised: last
            .filter(|last| loaded.calls.iter().any(|one| one.is_agenda_only_replaced_by(last)))
            .map(|last| w.t1("agenda-revised", "day", w.format_day(&last.call.notice_on, &today))),
        motions: build_motion_views(loaded, points, &w, all, &today)?,
        rules,
        after: loaded
            .successor
            .as_ref()
            .filter(|next| next.state != MeetingState::Draft)
            .map(|next| format!("/meetings/{}", next.id)),
        reconvene: build_reconvene_form(ctx, loaded).map(|form| (format!("/meetings/{id}/reconvene"), form)),
        missing_proposals: Vec::new(),
        kit: kit_shell::render_kit_download_offer(ctx, meeting, &path)?,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    };
    Ok(Page(page))
}

fn build_reconvene_form(ctx: &RequestContext, loaded: &MeetingData) -> Option<FormState> {
    let offered = loaded.meeting.list_steps(|action| ctx.is_allowed(action, &loaded.place_path()));
    (offered.contains(&MeetingStep::Reconvene) && loaded.successor.is_none()).then(|| FormState::empty(&ctx.app))
}

/// Lists the actions open to the current user in the meeting's state.
fn list_next_steps(ctx: &RequestContext, loaded: &MeetingData, w: &Locale) -> Vec<NextStepLink> {
    let path = loaded.place_path();
    let (convene, keep) = (ctx.is_allowed(Action::Convene, &path), ctx.is_allowed(Action::KeepMeeting, &path));
    let id = loaded.meeting.id;
    let mut steps = Vec::new();
    let mut step = |yes: bool, to: &str, key: &str, go: bool| {
        if yes {
            steps.push(NextStepLink { href: format!("/meetings/{id}/{to}"), text: w.t(key), go });
        }
    };
    let roll = loaded.roll.is_some();
    let offered = loaded.meeting.list_steps(|action| ctx.is_allowed(action, &path));
    let may = |step| offered.contains(&step);

    step(
        loaded.meeting.state == MeetingState::Closed && may(MeetingStep::Resolve),
        "resolve",
        "resolve-all-title",
        true,
    );
    // The roll contains names, so only organisers get a link to it.
    match loaded.meeting.state {
        MeetingState::Postponed => {
            step(may(MeetingStep::Call), "call", "meeting-step-call-again", true);
            step(convene, "agenda", "meeting-step-agenda", false);
            step(may(MeetingStep::Cancel), "off", "meeting-step-off", false);
        }
        MeetingState::Convened => {
            let come = loaded.meeting.held_on.is_some_and(|day| day <= ctx.today);
            step(may(MeetingStep::Freeze) && !roll, "freeze", "meeting-step-freeze", true);
            step(may(MeetingStep::Open) && roll, "roll", "meeting-step-open", come);
            step(keep && roll, "sign-in", "meeting-step-sign-in", false);
            step(keep, "tally", "meeting-step-tally", false);
            step(convene && !loaded.meeting.on_paper, "agenda", "meeting-step-agenda", false);
            step(may(MeetingStep::Freeze) && roll, "freeze", "meeting-step-freeze-again", false);
            step(may(MeetingStep::Cancel), "off", "meeting-step-off", false);
        }
        MeetingState::Open => {
            step(keep, "roll", "meeting-step-roll", true);
            step(keep, "photos", "pile-sign-in", false);
            step(keep, "motions", "meeting-step-motions", false);
            step(may(MeetingStep::Close), "roll#close", "room-close-title", false);
            step(keep, "notes", "meeting-step-notes", false);
            step(keep, "tally", "meeting-step-tally", false);
            step(may(MeetingStep::FailNotice), "off", "meeting-step-fail", false);
        }
        MeetingState::Closed => {
            step(keep, "motions", "meeting-step-recount", false);
            step(keep, "notes", "meeting-step-notes", false);
            step(keep, "roll", "meeting-step-who-came", false);
            step(keep, "minutes", "meeting-step-minutes", false);
        }
        MeetingState::FailedQuorum => {
            step(keep, "roll", "meeting-step-who-came", false);
            step(keep, "minutes", "meeting-step-minutes", false);
        }
        MeetingState::Draft | MeetingState::Cancelled | MeetingState::FailedNotice => {}
    }
    // A passed motion is turned into a resolution on its matter's page.
    let passed = |matter| loaded.motions.iter().any(|m| m.matter == matter && m.needs_resolution());
    if loaded.meeting.state == MeetingState::Closed && may(MeetingStep::Resolve) {
        let numbers = loaded.matters.iter().filter(|m| passed(m.id)).filter_map(|m| m.number.as_ref());
        steps.extend(numbers.map(|number| NextStepLink {
            href: format!("/m/{number}/resolve"),
            text: w.t1("meeting-step-resolve", "number", number.to_string()),
            go: true,
        }));
    }
    steps
}
