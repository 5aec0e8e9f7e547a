//! The page of a meeting's motions, with their counts and forms.

use super::load::{
    MeetingData, collect_present_voter_ids, describe_obstacle, format_voter_name, load_authorised_meeting,
};
use app::cash::sharing;
use app::cash::sharing_motion::{check_motion_adopts_plan, format_motion};
use app::decide::competence::check_body_may_decide_matter;
use app::decide::resolution::explanation::CountExplanationView;
use app::decide::talk::proposal::find_talk_proposal;
use app::record::rules::labels::format_count_in_voting_units;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::agenda::AGENDA_MATTERS_MAX;
use civic::decide::meeting::MeetingState;
use civic::decide::motion::{BallotMode, Motion, MotionState, MotionVoteCount, amendment};
use civic::decide::option::TopicOption;
use civic::id::MotionId;
use civic::rules::{DecisionBody, VoteCountingMode};
use civic::token::StrEnum;
use store::decide::{attendance, option, roll};
use uuid::Uuid;
use web::parts::meeting::sort_register_entries_by_name;
use web::{FormState, Page, PageLayout, RequestContext};

struct MotionView {
    id: String,
    text: String,
    meta: String,
    heading: String,
    about: Vec<String>,
    /// Whether these words adopt the distribution plan of their matter.
    effect_on_plan: Option<String>,
    /// Whether an amendment must be voted on first.
    waits: bool,
    amend_form: Option<FormState>,
    /// The prefix of the HTML ids in the amendment form.
    amend_at: String,
    on_table: bool,
    counted: bool,
    whys: Vec<CountExplanationView>,
    recused: Vec<String>,
    units: Vec<(String, String)>,
    count_form: FormState,
    recuse_form: String,
    withdraw_form: String,
    by_area: bool,
    secret: bool,
    /// The names of the vote count fields that the page's script adds up.
    names: &'static str,
    /// The maximum allowed sum of the vote count fields.
    most: i64,
}

#[derive(Template)]
#[template(path = "decide/meeting/motions.html")]
struct MotionsPage {
    layout: PageLayout,
    id: String,
    title: String,
    state: String,
    open: bool,
    present: String,
    motions: Vec<MotionView>,
    said: Option<String>,
    form: FormState,
    matters: Vec<(String, String)>,
    options: Vec<(String, String)>,
    affairs: Vec<(String, String)>,
    items: Vec<(String, String)>,
    /// A note on which decisions this body must leave to another body.
    leaves: Option<String>,
    modes: Vec<(String, String)>,
}

/// Says why the meeting may decide none of its matters.
async fn find_obstacle(ctx: &RequestContext, loaded: &MeetingData) -> Result<Option<String>> {
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (meeting, path, day) = (loaded.meeting.clone(), loaded.place_path(), loaded.rules_effective_day(ctx.today));

    describe_obstacle(ctx, move |tx| {
        let mut last = Ok(());
        for matter in &meeting.matters {
            let checked = check_body_may_decide_matter(tx, &rules.rules_in_force_at(&path, day), &meeting, *matter);
            match checked.and_then(|()| super::motion::check_proposals_are_listed(tx, *matter, day)) {
                Err(Error::Refused(refusal)) => last = Err(Error::Refused(refusal)),
                other => return other,
            }
        }
        last
    })
    .await
}

/// Which of the page's forms was rejected and is shown again.
pub(super) enum RejectedMotionForm {
    None,
    Motion(FormState),
    Count(MotionId, FormState),
    Amendment(MotionId, FormState),
    /// An error message for the whole page, used when the submitted page was out of date.
    Said(String),
}

pub(super) async fn show_motions(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    render_motions_page(&ctx, loaded, RejectedMotionForm::None).await
}

/// Describes a motion's state, ballot mode, mover and seconder. For organisers only.
pub(super) fn format_motion_summary(w: &Locale, motion: &Motion) -> String {
    let by = |key: &str, who: &Option<String>| who.as_ref().map(|name| w.t1(key, "name", name)).unwrap_or_default();
    w.join_list(&[
        &w.enum_label(motion.state),
        &w.enum_label(motion.ballot_mode),
        &by("motion-moved-by", &motion.mover),
        &by("motion-seconded-by", &motion.seconder),
    ])
}

struct MotionsPageData {
    options: Vec<TopicOption>,
    names: Vec<roll::NamedVoterRow>,
    there: std::collections::BTreeSet<Uuid>,
}

pub(super) async fn render_motions_page(
    ctx: &RequestContext,
    loaded: MeetingData,
    came: RejectedMotionForm,
) -> Result<Response> {
    let w = ctx.locale();
    let (body, mode) = loaded.body_and_mode()?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (own_roll, matters) = (loaded.roll.as_ref().map(|r| r.id), loaded.matters.clone());
    let has_motions = !loaded.motions.is_empty();
    let (extra, plans) = ctx
        .read_transaction(move |tx| {
            let (mut options, mut plans) = (Vec::new(), Vec::new());
            for matter in matters.iter().take(AGENDA_MATTERS_MAX) {
                options.extend(option::list_by_matter(tx, matter.id)?);
                plans.extend(
                    sharing::find_distribution(tx, matter)?
                        .filter(|one| one.is_public() && one.is_undecided())
                        .map(|one| (matter.id, one)),
                );
            }
            let (names, there) = match own_roll.filter(|_| has_motions) {
                Some(id) => (
                    sort_register_entries_by_name(roll::list_roll_call_rows(tx, id, mode)?),
                    collect_present_voter_ids(&attendance::list_by_voter_list(tx, id)?),
                ),
                None => (Vec::new(), std::collections::BTreeSet::new()),
            };
            Ok((MotionsPageData { options, names, there }, plans))
        })
        .await?;
    let open = loaded.meeting.state == MeetingState::Open;
    let obstacle = if open { find_obstacle(ctx, &loaded).await? } else { None };
    let count_obstacle = match own_roll.filter(|_| open && loaded.motions.iter().any(|m| m.state == MotionState::Put)) {
        Some(id) => describe_obstacle(ctx, move |tx| web::parts::pile::check_no_pending_scans(tx, id.uuid())).await?,
        None => None,
    };
    let again = !matches!(came, RejectedMotionForm::None);
    let name_of = |unit: Uuid| format_voter_name(&w, &extra.names, unit);
    let (mut form, mut count_faults, mut said) = (FormState::empty(&ctx.app), None, None);
    let check_plan = |m: &Motion| {
        let (_, plan) = plans.iter().find(|(matter, _)| *matter == m.matter && m.state != MotionState::Withdrawn)?;
        Some(check_motion_adopts_plan(plan, m.current_wording()))
    };
    let puts_plan = |m: &Motion, matter| m.matter == matter && check_plan(m) == Some(Ok(()));
    if let Some((matter, plan)) = plans.iter().find(|(matter, _)| !loaded.motions.iter().any(|m| puts_plan(m, *matter)))
    {
        let text = format_motion(plan, &ctx.app.locale(app::Lang::Zh)).unwrap_or_default();
        form = form.with_value("matter", matter.to_string()).with_value("text", text);
    } else if let [matter] = loaded.matters.as_slice()
        && open
        && loaded.motions.is_empty()
        && extra.options.len() < 2
    {
        let id = matter.id;
        let proposal = ctx.read_transaction(move |tx| find_talk_proposal(tx, id)).await?;
        form = form.with_value("text", proposal.map(|one| one.text).unwrap_or_default());
    }
    let mut amend_faults = None;
    match came {
        RejectedMotionForm::None => {}
        RejectedMotionForm::Motion(fields) => form = fields,
        RejectedMotionForm::Count(id, fields) => count_faults = Some((id, fields)),
        RejectedMotionForm::Amendment(id, fields) => amend_faults = Some((id, fields)),
        RejectedMotionForm::Said(sentence) => said = Some(sentence),
    }
    // Prefill the last tellers, because the same two people usually count every vote.
    let tellers = loaded.counts.iter().max_by_key(|count| (count.recorded_at, count.id)).map(|count| &count.counting);
    let motions = amendment::sort_by_voting_order(&loaded.motions)
        .into_iter()
        .map(|m| {
            let mut counts: Vec<&MotionVoteCount> = loaded.counts.iter().filter(|c| c.motion == m.id).collect();
            counts.sort_by_key(|c| std::cmp::Reverse(c.turn));
            let last = counts.first();
            let count_form = match &count_faults {
                Some((id, fields)) if *id == m.id => fields.clone(),
                _ => match last {
                    Some(last) => FormState::empty(&ctx.app)
                        .with_value("teller", last.counting.teller.clone())
                        .with_value("scrutineer", last.counting.scrutineer.clone())
                        .with_value("dissent", last.counting.dissent.clone().unwrap_or_default()),
                    None => tellers.into_iter().fold(FormState::empty(&ctx.app), |form, last| {
                        form.with_value("teller", &last.teller).with_value("scrutineer", &last.scrutineer)
                    }),
                },
            };
            // Keep the order of the sign-in list, so that the organiser can find a name among hundreds.
            let free = extra.names.iter().map(|n| n.unit);
            let free = free.filter(|unit| extra.there.contains(unit) && !m.recused.contains(unit));
            let free: Vec<(String, String)> = free.map(|unit| (unit.to_string(), name_of(unit))).collect();
            MotionView {
                id: m.id.to_string(),
                text: m.current_wording().to_owned(),
                meta: format_motion_summary(&w, m),
                heading: loaded.motion_heading(&w, m),
                about: loaded.motion_context_lines(&w, m),
                effect_on_plan: check_plan(m).map(|checked| match checked {
                    Ok(()) => w.t("sharing-motion-adopts"),
                    Err(why) => w.t1("sharing-motion-unfit", "why", w.refusal_message(&why, &ctx.today)),
                }),
                waits: amendment::check_no_pending_amendments(m, &loaded.motions).is_err(),
                amend_at: format!("a{}", m.id),
                amend_form: match &amend_faults {
                    Some((id, fields)) if *id == m.id => Some(fields.clone()),
                    _ => (open && obstacle.is_none() && m.state == MotionState::Put && m.amends.is_none())
                        .then(|| FormState::empty(&ctx.app).with_value("text", m.current_wording())),
                },
                on_table: open && m.state == MotionState::Put,
                counted: m.state == MotionState::Counted
                    && matches!(loaded.meeting.state, MeetingState::Open | MeetingState::Closed),
                whys: counts
                    .iter()
                    .map(|c| {
                        CountExplanationView::new(&w, &rules, c, w.enum_label(body), mode, m.ballot_mode, &ctx.today)
                    })
                    .collect(),
                recused: m.recused.iter().map(|u| name_of(*u)).collect(),
                units: free,
                count_form: crate::meeting::chat_sums::prefill_vote_count_form(ctx, m, count_form),
                recuse_form: ctx.new_idempotency_key(),
                withdraw_form: ctx.new_idempotency_key(),
                by_area: mode == VoteCountingMode::Area,
                secret: m.ballot_mode == BallotMode::Secret,
                names: if m.ballot_mode == BallotMode::Secret {
                    "in_favour against abstained invalid"
                } else {
                    "in_favour against abstained"
                },
                most: match last {
                    Some(last) => last.there.units - last.recused.units,
                    None => {
                        let back = m.recused.iter().filter(|unit| extra.there.contains(unit)).count();
                        loaded.sums.there.units - i64::try_from(back).unwrap_or(i64::MAX)
                    }
                },
            }
        })
        .collect();
    let several = loaded.matters.len() > 1;
    let titles = loaded.matters.iter().map(|m| (m.id.to_string(), m.title.clone().unwrap_or_default()));
    let of_matter =
        |id| loaded.matters.iter().find(|m| several && m.id == id).and_then(|m| m.title.as_deref()).unwrap_or_default();
    let page =
        MotionsPage {
            layout: PageLayout::for_place(ctx, &loaded.ancestors)
                .barring_with_reasons("count", count_obstacle)
                .leading_on("count", format!("/meetings/{}/photos", loaded.meeting.id), "obstacle-go-photos")
                .barring_with_reasons("put", obstacle),
            id: loaded.meeting.id.to_string(),
            title: loaded.title(),
            state: w.enum_label(loaded.meeting.state),
            present: w.t1("room-tally", "units", format_count_in_voting_units(&w, mode, loaded.sums.there.units)),
            matters: several.then(|| (String::new(), w.t("motion-matter-choose"))).into_iter().chain(titles).collect(),
            options: std::iter::once((String::new(), w.t("motion-option-none")))
                .chain(extra.options.iter().filter(|o| o.is_active()).map(|o| {
                    (o.id.to_string(), w.join_list(&[of_matter(o.matter), &o.title, &w.format_money(&o.cost)]))
                }))
                .collect(),
            affairs: crate::competence::list_affair_options(&w, &loaded.list_affairs(&rules, ctx.today)),
            items: body.motion_categories().iter().map(|i| (i.as_str().to_owned(), w.enum_label(*i))).collect(),
            leaves: (body == DecisionBody::VillagersReps).then(|| w.t("motion-village-rules-elsewhere")),
            modes: BallotMode::ALL
                .iter()
                .filter(|b| **b != BallotMode::HouseholdSigned || mode == VoteCountingMode::Household)
                .map(|b| (b.as_str().to_owned(), w.enum_label(*b)))
                .collect(),
            open,
            motions,
            said,
            form,
        };
    if again { Page(page).render_unprocessable() } else { Page(page).render_ok() }
}
