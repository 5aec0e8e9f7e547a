//! Loads promises by id or by receipt code, and tracks who sent a reminder today. The tracker lives only in memory
//! (docs/reference/promises.md).

use civic::lifecycle::matter::{DISCUSSION_STATES, Matter};
use civic::steps::Steps;
use std::hash::BuildHasher;
pub mod settle;
pub mod view;

use crate::RequestContext;
use crate::parts::place::EntityWithPlace;
use app::{Error, Result};
use civic::decide::promise::{Promise, PromiseStep};
use civic::id::{CountyId, NeedId, PlaceId, PromiseId};
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::{Appointment, StaffRole, Visibility};
use civic::time::Day;
use std::collections::{HashMap, HashSet};
use std::hash::{Hash, RandomState};
use std::sync::{Mutex, PoisonError};
use store::Tx;
use store::decide::promise;
use store::intake::need;
use store::lifecycle::matter;
use view::PromiseView;

/// Whether the user may know of the promise. A private one is for those who owe it or oversee them. Its raiser has her slip.
pub fn may_read_promise(ctx: &RequestContext, promise: &Promise, path: &[PlaceId]) -> bool {
    let oversees = |post: &Appointment| path.contains(&post.place) && post.role != StaffRole::Facilitator;

    !promise.is_private
        || ctx.signed.iter().flat_map(|signed| &signed.standings).any(oversees)
        || promise.organisation.is_some_and(|id| ctx.is_acting_for_organisation(id))
}

/// Loads the promise with the id from the URL, if the user may know of it. The caller authorises the request.
pub async fn load_promise(ctx: &RequestContext, id: &str) -> Result<EntityWithPlace<Promise>> {
    let id = PromiseId::parse(id).ok_or(Error::NotFound)?;
    let placed = ctx
        .read_transaction(move |tx| {
            let promise = tx.get(id)?;
            let place = promise.place;
            EntityWithPlace::load(tx, promise, place)
        })
        .await?;

    if may_read_promise(ctx, &placed.noun, &placed.place_path()) { Ok(placed) } else { Err(Error::NotFound) }
}

/// Loads the promise with the id from the URL and authorises the request at its place.
pub async fn load_authorised_promise(ctx: &RequestContext, id: &str) -> Result<EntityWithPlace<Promise>> {
    let placed = load_promise(ctx, id).await?;
    ctx.authorise(&placed.place_path(), Visibility::Public)?;
    Ok(placed)
}

/// Maximum number of reminder hashes kept per county and day: about ten megabytes.
const REMINDER_HASHES_MAX: usize = 500_000;

/// Hashes of who sent a reminder on one day, made with a random key that is never stored.
#[derive(Default)]
pub struct DailyReminderHashes {
    pub key: RandomState,
    pub set: HashSet<u64>,
}

/// Tracks who sent a reminder today. Kept in memory only, because anyone with the key could match stored hashes against
/// the household register.
#[derive(Default)]
pub struct ReminderSenderTracker(Mutex<HashMap<(CountyId, Day), DailyReminderHashes>>);

impl ReminderSenderTracker {
    /// Calls `f` with today's set of hashes and the hash of `subject`. Drops the hashes of earlier days.
    pub fn with_todays_hashes<T>(
        &self,
        ctx: &RequestContext,
        subject: impl Hash,
        f: impl FnOnce(&mut HashSet<u64>, u64) -> T,
    ) -> T {
        let mut days = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        days.retain(|(county, day), _| *county != ctx.county.id || *day >= ctx.today);
        let marks = days.entry((ctx.county.id, ctx.today)).or_default();
        let mark = marks.key.hash_one(subject);
        f(&mut marks.set, mark)
    }

    /// Inserts the hash of `subject` and returns whether it was new.
    pub fn insert_hash(&self, ctx: &RequestContext, subject: impl Hash) -> Result<bool> {
        self.with_todays_hashes(ctx, subject, |set, mark| {
            if set.len() < REMINDER_HASHES_MAX { Ok(set.insert(mark)) } else { Err(Error::TooMany) }
        })
    }

    /// Whether a reminder for this promise was sent today from the current session. Pages check the session, not the
    /// resident, because the committee could sign in as any resident with a new card and find out who sent one.
    pub(super) fn has_reminded_in_session(&self, ctx: &RequestContext, promise: PromiseId) -> bool {
        self.with_todays_hashes(
            ctx,
            (promise, ctx.require_acting_resident_id().ok(), ctx.session_token()),
            |set, mark| set.contains(&mark),
        )
    }
}

/// The promises behind a slip, and what its holder may say to them.
pub struct SlipPromises {
    pub code: ReceiptCode,
    pub need: NeedId,
    pub promises: Vec<Promise>,
    /// Whether no post of the village knows the slip's code.
    is_first_hand: bool,
    /// The user's own posts in that village.
    posts: Vec<StaffRole>,
}

impl SlipPromises {
    pub fn load(tx: &mut Tx<'_>, ctx: &RequestContext, code: ReceiptCode) -> Result<Self> {
        let raised = need::get_by_receipt_code(tx, code)?;
        let living = matter::get_following_merge(tx, raised.matter)?;

        let is_shown =
            living.private_number.is_some() || raised.receipt_holder_view(&living, ctx.today).matter.is_some();
        let promises = if is_shown { promise::list_by_matter(tx, living.id)? } else { Vec::new() };

        let is_asked = promises.iter().any(|promise| promise.on(ctx.today).allows(PromiseStep::Judge));
        let staff = ctx.signed.as_ref().filter(|signed| is_asked && !signed.standings.is_empty());
        let posts = staff.map(|signed| need::list_posts_in_village(tx, signed.account, raised.place, ctx.today));
        Ok(Self {
            code,
            need: raised.id,
            promises,
            is_first_hand: is_asked && need::is_slip_first_hand(tx, &raised, ctx.today)?,
            posts: posts.transpose()?.unwrap_or_default(),
        })
    }
}

/// Builds the promise views for a need's receipt page, each with its form for confirming or disputing that the promise
/// is done.
pub async fn build_receipt_promise_views(ctx: &RequestContext, code: ReceiptCode) -> Result<Vec<PromiseView>> {
    let reader = ctx.clone();
    let slip = ctx.read_transaction(move |tx| SlipPromises::load(tx, &reader, code)).await?;

    // The raiser confirms the result once. She can still dispute each promise that was settled with it.
    let has_result = slip.promises.iter().any(|promise| promise.is_fulfilled() && !promise.was_settled_by_result());
    let build_view = |promise: &Promise| PromiseView {
        asks_only_no: has_result && promise.was_settled_by_result(),
        has_no_page: promise.is_private,
        ..PromiseView::new(promise, ctx, &[]).with_verdict_form(promise, ctx, Some(&slip))
    };
    Ok(slip.promises.iter().map(build_view).collect())
}

/// The matter that is done once this promise is kept. A matter behind gates is not.
pub fn find_matter_done_by(tx: &mut Tx<'_>, one: &Promise) -> Result<Option<Matter>> {
    let Some(id) = one.matter else { return Ok(None) };
    let living = matter::get_following_merge(tx, id)?;

    let has_no_gates = living.is_public() && (living.is_small || DISCUSSION_STATES.contains(&living.plan));
    Ok((has_no_gates && one.is_work_of(&living, &need::list_by_matter(tx, living.id)?)).then_some(living))
}
