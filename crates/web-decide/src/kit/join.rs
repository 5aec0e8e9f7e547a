//! The merge page (join, 合账), on which a person resolves conflicts between the phones' offline events and saves the
//! merged meeting.

use super::question::{DisplayNames, MergeConflictView, MergeTextFormatter};
use super::upload;
use app::decide::kit::load::{self, MeetingOfflineKits};
use app::decide::kit::replay::{self, MergeDecisions, RefusedReplaySteps, ReplayOutcome};
use app::decide::kit::texts::{self, FlaggedText};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::kit::difference::MergeConflictAnswers;
use civic::decide::kit::merge::{MergedOfflineEvents, ReplayAction, merge_offline_events};
use civic::decide::kit::{FILES_PER_OFFLINE_KIT_MAX, OFFLINE_EVENTS_PER_KIT_MAX, OfflineKit, OfflineKitRefusal};
use civic::decide::meeting::{MEETING_REASON_CHARS_MAX, MeetingState};
use civic::decide::point::DiscussionPoint;
use civic::id::{KitId, MeetingId, PlaceId};
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

/// Maximum number of rejected offline actions of one kind that the merge page lists.
const REFUSED_STEPS_SHOWN_MAX: usize = 20;

struct PhoneStatusView {
    kit: KitId,
    name: String,
    state: String,
    reason: Option<String>,
    may_be_lost: bool,
}

struct RefusedOfflineStepsView {
    key: String,
    why: String,
    acts: Vec<String>,
    leave: String,
}

#[derive(Template)]
#[template(path = "decide/kit/join.html")]
struct KitMergePage {
    layout: PageLayout,
    form: FormState,
    id: MeetingId,
    /// The meeting's URL and title, once it exists.
    meeting: Option<(String, String)>,
    title: String,
    /// A summary of what will be saved; `None` if no offline events are pending.
    sums: Option<String>,
    questions: Vec<MergeConflictView>,
    doubted: Vec<FlaggedText>,
    /// The entered points that wait for review, as (URL, words).
    withheld: Vec<(String, String)>,
    refused: Vec<RefusedOfflineStepsView>,
    ask_reason: bool,
    phones: Vec<PhoneStatusView>,
}

/// The result that the merge would have, given how the user has resolved the conflicts so far.
struct MergePreview {
    loaded: MeetingOfflineKits,
    merged: MergedOfflineEvents,
    doubted: Vec<FlaggedText>,
    withheld: Vec<DiscussionPoint>,
    names: DisplayNames,
}

/// Authorises the request before any offline events are read.
async fn authorise_meeting(ctx: &RequestContext, id: &str) -> Result<(MeetingId, Option<StaffRole>)> {
    let id = MeetingId::parse(id).ok_or(Error::NotFound)?;
    let (meeting, _, ancestors) = ctx.read_transaction(move |tx| load::load_meeting_and_place(tx, id)).await?;
    let public = meeting.is_some_and(|one| one.state != MeetingState::Draft);
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    Ok((id, ctx.authorise(&path, if public { Visibility::Public } else { Visibility::Draft })?))
}

fn parse_conflict_answers(form: &FormState) -> MergeConflictAnswers {
    form.pairs().iter().filter(|(name, _)| name.starts_with("d-")).cloned().collect()
}

async fn build_merge_preview(ctx: &RequestContext, id: MeetingId, form: &FormState) -> Result<MergePreview> {
    let (rules, answers) = (ctx.app.rules(ctx.county.id).await?, parse_conflict_answers(form));
    let (zone, now) = (ctx.zone.clone(), ctx.now);
    let read = ctx.read_transaction(move |tx| {
        let loaded = load::load_meeting_offline_kits(tx, id, &rules)?;
        let mut merged = merge_offline_events(&loaded.phones, &loaded.ground, &answers, &zone, now);
        let doubted = texts::moderate_texts(tx, &loaded, &mut merged, &BTreeMap::new())?.flagged;
        let mut withheld = store::decide::point::list_by_meeting(tx, id)?;
        withheld.retain(DiscussionPoint::awaits_review);
        Ok(MergePreview { names: DisplayNames::load(tx, &loaded)?, loaded, merged, doubted, withheld })
    });
    read.await
}

fn build_phone_view(ctx: &RequestContext, kit: &OfflineKit, name: String) -> PhoneStatusView {
    let (w, n) = (ctx.locale(), i64::from(kit.arrived));
    let state = match kit.arrived {
        _ if kit.lost_after.is_some() => w.t1("kit-join-state-lost", "n", n),
        _ if kit.upto < kit.last => w.t2("kit-join-state-some", "n", n, "last", i64::from(kit.last)),
        0 => w.t("kit-join-state-none"),
        _ if kit.has_pending_offline_events() => w.t1("kit-join-state-all", "n", n),
        _ => w.t1("kit-join-state-entered", "n", n),
    };
    PhoneStatusView { kit: kit.id, name, state, reason: kit.reason.clone(), may_be_lost: kit.lost_after.is_none() }
}

fn build_merge_page(
    ctx: &RequestContext,
    id: MeetingId,
    joined: MergePreview,
    mut f: FormState,
    refused: &[RefusedReplaySteps],
) -> Page<KitMergePage> {
    let MergePreview { loaded, merged, doubted, withheld, names } = joined;
    let (w, teller, waiting) =
        (ctx.locale(), MergeTextFormatter::new(ctx, &names), loaded.has_pending_offline_events());
    let questions: Vec<MergeConflictView> =
        merged.differences.iter().filter(|_| waiting).map(|one| teller.build_conflict_question(one)).collect();
    let refused: Vec<RefusedOfflineStepsView> = refused
        .iter()
        .map(|one| RefusedOfflineStepsView {
            key: one.key.clone(),
            why: w.refusal_message(&one.why, &ctx.today),
            acts: one.acts.iter().take(REFUSED_STEPS_SHOWN_MAX).map(|act| teller.describe_action(act)).collect(),
            leave: w.t1("kit-join-leave-out", "n", one.acts.len()),
        })
        .collect();
    for one in &doubted {
        if f.all_values(&one.field).next().is_none() {
            f.push_value(&one.field, &one.text);
        }
    }
    let of = |kind: fn(&ReplayAction) -> bool| merged.steps.iter().filter(|step| kind(&step.act)).count();
    let sums = [
        ("kit-join-sum-came", of(|act| matches!(act, ReplayAction::Came(_)))),
        ("kit-join-sum-points", of(|act| matches!(act, ReplayAction::Point { .. }))),
        ("kit-join-sum-counts", of(|act| matches!(act, ReplayAction::Count { .. }))),
    ];
    let sums: Vec<String> = sums.into_iter().filter(|(_, n)| *n > 0).map(|(key, n)| w.t1(key, "n", n)).collect();
    let sums = match sums.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        [] => w.t("kit-join-sums-none"),
        sums => w.t1("kit-join-sums", "sums", w.join_list(sums)),
    };
    let phones =
        loaded.phones.iter().map(|one| build_phone_view(ctx, &one.kit, teller.phone_label(one.kit.id))).collect();
    ctx.set_access_log_subjects(teller.into_mentioned_voter_ids());
    let meeting = loaded.ground.meeting.as_ref().map(|one| {
        let title = one.title.clone().or(one.sort.informal_format().map(|form| w.enum_label(form))).unwrap_or_default();
        let day = one.held_on.map(|day| w.format_day(&day, &ctx.today)).unwrap_or_default();
        (format!("/meetings/{}", one.id), w.join_list(&[&day, &title]))
    });
    let formal = loaded.ground.meeting.as_ref().is_some_and(|one| one.sort.deciding_body().is_some());
    let link = |one: &DiscussionPoint| {
        let href = if formal { format!("/meetings/{id}/notes#said") } else { format!("/talks/{id}/point/{}", one.id) };
        let by = one.withheld_by.as_deref().unwrap_or_default();
        (href, w.join_list(&[one.withheld_text.as_ref().unwrap_or(&one.text), by]))
    };
    Page(KitMergePage {
        withheld: withheld.iter().map(link).collect(),
        title: match questions.len() + doubted.len() + refused.len() {
            _ if !waiting && !withheld.is_empty() => w.t1("kit-join-title", "n", withheld.len()),
            _ if !waiting => w.t("kit-join-title-nothing"),
            0 => w.t("kit-join-title-agreed"),
            n => w.t1("kit-join-title", "n", n),
        },
        sums: waiting.then_some(sums),
        ask_reason: !refused.is_empty() || f.error_for("reason").is_some() || !f.value("reason").is_empty(),
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        form: f.showing_content(&loaded.revision()),
        id,
        meeting,
        questions,
        doubted,
        refused,
        phones,
    })
}

pub(super) async fn show_merge_page(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (id, _) = authorise_meeting(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app);
    build_merge_page(&ctx, id, build_merge_preview(&ctx, id, &form).await?, form, &[]).render_ok()
}

pub(super) async fn save_merged_meeting(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (id, role) = authorise_meeting(&ctx, &id).await?;
    let (w, before) = (ctx.locale(), build_merge_preview(&ctx, id, &form).await?);
    for one in before
        .merged
        .differences
        .iter()
        .filter(|one| one.chosen.is_none() && before.loaded.has_pending_offline_events())
    {
        // The answer about a clock reorders the events, which can raise other questions.
        let set_clock = form.pairs().iter().any(|(name, _)| name.starts_with("clock-"));
        form.add_error(&one.key, w.t(if set_clock { "kit-join-after-clock" } else { "field-choose" }));
    }
    let mut texts = BTreeMap::new();
    for one in &before.doubted {
        if form.all_values(&one.field).next().is_none() {
            form.add_error(&one.field, w.t("kit-join-text-hint"));
        } else {
            texts.extend(parse_correction(one, &mut form, &w).map(|typed| (one.field.clone(), typed)));
        }
    }
    let reason = form.parse_optional_single_line_text("reason", MEETING_REASON_CHARS_MAX, &w).flatten();
    if !form.is_valid() {
        return build_merge_page(&ctx, id, before, form, &[]).render_unprocessable();
    }
    let said = MergeDecisions {
        answers: parse_conflict_answers(&form),
        left_out: form.all_values("out").map(str::to_owned).collect(),
        recount: w.t("kit-join-recount"),
        texts,
        reason: reason.clone(),
    };
    let (rules, zone) = (ctx.app.rules(ctx.county.id).await?, ctx.zone.clone());
    // The closure must return an error to roll back, so it passes the refusals out through this mutex.
    let found = Arc::new(Mutex::new(None));
    let slot = found.clone();
    let shown = form.read_shown();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        if !shown.has_content(&load::load_meeting_offline_kits(uow.tx, id, &rules)?.revision()) {
            return Err(Error::refused(&OfflineKitRefusal::Changed));
        }
        match replay::apply_offline_events(uow, &rules, &zone, id, &said)? {
            ReplayOutcome::Entered(to) => Ok(to),
            ReplayOutcome::Refused(refused) => {
                if let Ok(mut slot) = slot.lock() {
                    *slot = Some(refused);
                }
                Err(Error::refused(&OfflineKitRefusal::Unsettled))
            }
        }
    })
    .await;
    let refused = found.lock().ok().and_then(|mut found| found.take()).filter(|_| written.is_err());
    match &refused {
        Some(all) if reason.is_none() && all.iter().all(|one| form.has_value("out", &one.key)) => {
            form.add_error("reason", w.t("kit-join-reason-needed"));
        }
        Some(_) => form.add_error("out", w.t("kit-join-refused")),
        None => {
            if let Some(done) = form.catch_refusal_as_field_error(written, "do", &ctx)? {
                return Ok(done);
            }
        }
    }
    build_merge_page(&ctx, id, build_merge_preview(&ctx, id, &form).await?, form, &refused.unwrap_or_default())
        .render_unprocessable()
}

/// Reports a phone as lost. A person must approve anything that it uploads afterwards.
pub(super) async fn report_phone_lost(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (id, role) = authorise_meeting(&ctx, &id).await?;
    let kit = KitId::parse(form.value("kit")).ok_or(Error::Malformed)?;
    idempotent_write(&ctx, role, &form, move |uow| {
        let before = Some(uow.get(kit)?).filter(|own| own.meeting == id).ok_or(Error::NotFound)?;
        uow.update(&OfflineKit { lost_after: before.lost_after.or(Some(before.upto)), ..before }, AuditVerb::End)?;
        Ok(format!("/meetings/{id}/join"))
    })
    .await
}

/// Imports a rescue file (offline events that a phone saved to a file) as if the phone had uploaded them. The inner
/// `Err` is a translation key.
async fn import_phone_backup_file(
    ctx: &RequestContext,
    id: MeetingId,
    bytes: &[u8],
) -> Result<std::result::Result<(), &'static str>> {
    let Ok(sent) = serde_json::from_slice::<Value>(bytes) else { return Ok(Err("kit-lifebelt-none")) };
    let text = |name| sent.get(name).and_then(Value::as_str).unwrap_or_default();
    let most = usize::try_from(OFFLINE_EVENTS_PER_KIT_MAX).unwrap_or(usize::MAX);
    let received = match upload::load_kit_by_token(ctx, text("kit"), text("pass")).await {
        Ok(kit) if kit.meeting != id => return Ok(Err("kit-lifebelt-other")),
        Ok(kit) => upload::store_offline_events(ctx, kit.id, &sent, most, None).await,
        Err(error) => Err(error),
    };
    let kit = match received {
        Err(Error::NotFound | Error::Malformed | Error::Store(store::Error::Missing)) => {
            return Ok(Err("kit-lifebelt-none"));
        }
        received => received?,
    };
    let mut outcome = Ok(());
    for file in sent
        .get("files")
        .and_then(Value::as_object)
        .into_iter()
        .flat_map(|files| files.values())
        .take(FILES_PER_OFFLINE_KIT_MAX)
    {
        let bytes = data_encoding::BASE64.decode(file.as_str().unwrap_or_default().as_bytes()).unwrap_or_default();
        outcome = outcome.and(upload::store_file(ctx, kit.id, bytes).await?.map_err(|_| "kit-lifebelt-files"));
    }
    Ok(outcome)
}

/// Accepts the rescue file that a phone saved because it could not upload. Sending the same file again changes nothing.
pub(super) async fn upload_phone_backup_file(
    ctx: RequestContext,
    Path(id): Path<String>,
    sent: FormState,
) -> Result<Response> {
    let (id, _) = authorise_meeting(&ctx, &id).await?;
    let bytes = sent.uploads("lifebelt").next().map(|one| one.bytes.clone()).unwrap_or_default();
    let Err(key) = import_phone_backup_file(&ctx, id, &bytes).await? else {
        return Ok(redirect_see_other(&format!("/meetings/{id}/join")));
    };
    let mut form = FormState::empty(&ctx.app);
    form.add_error("lifebelt", ctx.locale().t(key));
    build_merge_page(&ctx, id, build_merge_preview(&ctx, id, &form).await?, form, &[]).render_unprocessable()
}

/// Reads the corrected text from the form. If it is invalid, adds a field error and returns `None`.
fn parse_correction(
    flagged: &app::decide::kit::texts::FlaggedText,
    form: &mut FormState,
    w: &app::Locale,
) -> Option<String> {
    if flagged.max > civic::decide::meeting::VENUE_CHARS_MAX {
        form.parse_multiline_text(&flagged.field, flagged.max, w)
    } else {
        form.parse_single_line_text(&flagged.field, flagged.max, w)
    }
}
