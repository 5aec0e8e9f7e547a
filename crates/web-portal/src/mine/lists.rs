//! The lists on a resident's own page: pending tasks, submissions, contributions, volunteer shifts and answers.

use super::submissions::{self, SubmissionView};
use app::Result;
use civic::decide::objection::ObjectionTarget;
use civic::id::{ObjectionId, ResidentId};
use civic::persons::PersonalDataKind;
use civic::wait::PendingTaskKind;
use store::Tx;
use store::manage::roster;
use web::agenda::{self, Agenda};
use web::parts::own_data::load_own_visible_rows;
use web::{ListItemLinkView, RequestContext, SignedInUser};
use web_people::visit_note::{self, NoteView};
use web_works::build::contribution::build_own_contribution_items;

const LISTED_SHIFTS_MAX: usize = 10;
const LISTED_OBJECTIONS_MAX: usize = 10;
const LISTED_CONTRIBUTIONS_MAX: u32 = 10;
/// Maximum number of characters of a submission's text shown in a list row.
const EXCERPT_CHARS_MAX: usize = 30;

pub(super) fn truncate_excerpt(words: &str) -> String {
    civic::text::truncate(words, EXCERPT_CHARS_MAX)
}

/// Loads the user's latest objections, as far as this session may see them under "my data". A session opened with a
/// sign-in card does not see objections that are older than the card.
fn load_objection_views(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Vec<ListItemLinkView>> {
    let mut kinds = store::persons::distinct_data_kinds();
    kinds.retain(|kind| kind.holding == PersonalDataKind::Objection);
    let (w, mut lines) = (ctx.locale(), Vec::new());
    for (_, row) in load_own_visible_rows(tx, ctx, &kinds)?.found.into_iter().take(LISTED_OBJECTIONS_MAX) {
        let one = tx.get(ObjectionId::from(row.id))?;
        let page = match one.against {
            ObjectionTarget::Posting(id) => format!("/postings/{id}"),
            ObjectionTarget::FinalAccount(id) => format!("/projects/{}/account", tx.get(id)?.project),
            ObjectionTarget::Selection(id) => format!("/surveys/{id}"),
            ObjectionTarget::Levy(id) => format!("/levies/{id}"),
        };
        lines.push(ListItemLinkView {
            href: format!("{page}#o-{}", one.id.public_alias()),
            name: if one.text.is_empty() { w.t("mine-need-voice") } else { truncate_excerpt(&one.text) },
            text: w.join_list(&[
                &row.title.unwrap_or_default(),
                &w.format_day(&one.received_on, &ctx.today),
                &w.enum_label(one.state),
            ]),
        });
    }
    Ok(lines)
}

/// Loads the user's current and future volunteer shifts and bookings. Past shifts are omitted, so that the page does
/// not become a record of service. A shift of construction work stays listed for a week, during which it can be
/// recorded as a contribution.
fn load_shift_and_booking_views(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    who: ResidentId,
) -> Result<Vec<ListItemLinkView>> {
    let (w, today) = (ctx.locale(), ctx.today);
    let line = |one: roster::ResidentShift| ListItemLinkView {
        href: format!("/rosters/{}{}", one.roster, if one.until < today { "/worked" } else { "" }),
        name: w.join_list(&[&one.title, &one.task]),
        text: if one.until < today {
            w.t1("roster-worked-mine", "day", w.format_day(&one.from, &today))
        } else if one.holds {
            w.t1("mine-turn", "day", app::agenda::format_days(one.from, one.until, &w, today))
        } else {
            w.t1("mine-turn-off", "day", w.format_day(&one.from, &today))
        },
    };
    let shows = |one: &roster::ResidentShift| {
        one.until >= today.plus_days(if one.works && one.holds { -civic::wait::DAYS_PER_WEEK } else { 0 })
    };
    let turns = roster::list_shifts_by_resident(tx, who)?.into_iter().filter(shows).take(LISTED_SHIFTS_MAX).map(line);
    Ok(turns.chain(web_works::manage::booking::list_own_bookings(tx, ctx, who)?).collect())
}

/// Most residents have none of these.
pub(super) fn cache_empty_lists(tx: &mut Tx<'_>, ctx: &RequestContext, who: ResidentId) -> store::Result<()> {
    tx.cache_empty_results(|tx| {
        store::people::departure::find_for_resident(tx, who)?;
        store::intake::need::list_sent_by_helper(tx, ctx.account()?, submissions::LISTED_SUBMISSIONS_MAX)?;
        store::manage::inspection::list_by_resident(tx, who)?;
        store::decide::poll_paper::list_polls_open_to_objection(tx, who, ctx.today)?;
        load_shift_and_booking_views(tx, ctx, who)?;
        visit_note::load_notes_about_current_user(tx, ctx)?;
        load_objection_views(tx, ctx)
    })
}

#[derive(Default)]
pub(super) struct PersonalPageLists {
    pub(super) agenda: Agenda,
    pub(super) turns: Vec<ListItemLinkView>,
    pub(super) needs: Vec<SubmissionView>,
    /// The user's submissions for which the follow-up question "is it fixed?" is still unanswered.
    pub(super) mended: Vec<ListItemLinkView>,
    pub(super) more_needs: bool,
    pub(super) objections: Vec<ListItemLinkView>,
    pub(super) we_too: Vec<ListItemLinkView>,
    pub(super) notes: Vec<NoteView>,
    pub(super) given: Vec<ListItemLinkView>,
}

/// Loads the lists of the user's own page by querying each entity type directly, as the lists are not stored. Empty for
/// a helper.
pub(super) fn load_personal_page_lists(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    signed: &SignedInUser,
) -> Result<PersonalPageLists> {
    let Some(resident) = signed.resident.as_ref().filter(|one| one.own) else {
        return Ok(PersonalPageLists::default());
    };
    let mut waits = signed
        .home_place_ids()
        .first()
        .map(|home| agenda::load_place_pending_tasks(tx, ctx, *home))
        .transpose()?
        .unwrap_or_default();
    waits.retain(|one| one.kind != PendingTaskKind::FollowUpAnswer);
    let (needs, more_needs) = submissions::load_submissions(tx, ctx, signed, resident.id)?;
    let question = |one: &SubmissionView| ListItemLinkView {
        href: one.href.clone(),
        name: one.words.clone(),
        text: ctx.locale().t("follow-up-question"),
    };
    Ok(PersonalPageLists {
        agenda: Agenda::from_pending_tasks(&waits, signed.home_place_ids(), ctx),
        turns: load_shift_and_booking_views(tx, ctx, resident.id)?,
        mended: needs.iter().filter(|one| one.asks).map(question).collect(),
        needs,
        more_needs,
        objections: load_objection_views(tx, ctx)?,
        we_too: web_intake::we_too::build_supported_items(tx, ctx)?,
        notes: visit_note::load_notes_about_current_user(tx, ctx)?,
        given: build_own_contribution_items(tx, ctx, resident.id, LISTED_CONTRIBUTIONS_MAX)?,
    })
}
