//! Resolves the URL of a revision history to the page that it belongs to.

use app::correction::Scene;
use app::{Error, Lang, Locale, Result};
use civic::build::contribution::ContributionContent;
use civic::cash::levy::Levy;
use civic::decide::meeting::{MeetingKind, MeetingState};
use civic::decide::promise::Promise;
use civic::id::{
    AnnouncementId, BillId, ContributionId, LevyId, MeetingId, MonthEndId, OrganisationId, PlaceId, PromiseId,
    ResolutionId, TaskId, WorkOrderId, WorksId,
};
use civic::lifecycle::code::PublicNumber;
use civic::people::organisation::Organisation;
use civic::people::place::Place;
use civic::people::second_party::took_part;
use civic::people::standing::{AccessDecision, Action, StaffRole, Visibility, decide_access};
use civic::revision::{RevisablePageKind, Revision};
use civic::token::StrEnum;
use store::Tx;
use store::lifecycle::matter;
use store::manage::facility;
use store::people::place;
use store::revision::RevisedPageRef;
use uuid::Uuid;
use web::RequestContext;
use web::parts::project;
use web::parts::promise::may_read_promise;
use web::parts::promise::view::find_role_responsible_for_promise;

/// A page that has a revision history.
pub(super) struct RevisablePageContext {
    pub kind: RevisablePageKind,
    pub origin: RevisedPageRef,
    pub ancestors: Vec<Place>,
    pub title: String,
    /// URL of the public page whose revision history is shown.
    pub back: String,
    /// URL of the page's history.
    pub here: String,
    /// Only for the history of a matter itself.
    pub matter: Option<civic::lifecycle::matter::Matter>,
    promise: Option<Promise>,
    /// The places whose posts correct it.
    keeping_path: Vec<PlaceId>,
}

impl RevisablePageContext {
    pub(super) fn describe(&self, w: &Locale) -> String {
        w.join_list(&[&w.enum_label(self.kind), &self.title])
    }

    pub(super) fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }

    /// Returns the staff role in which the user may correct this page, if any. The route's own permission check is
    /// wider: it admits the editors of every page kind.
    pub(super) fn permitted_editor_role(&self, ctx: &RequestContext) -> Option<StaffRole> {
        if let Some(promise) = &self.promise {
            return find_role_responsible_for_promise(promise, ctx, &self.place_path());
        }

        let find_role =
            |action| match decide_access(&ctx.principal(), action, &self.keeping_path, Visibility::Public, ctx.today) {
                AccessDecision::Yes(role) => role,
                _ => None,
            };
        self.kind.list_correcting_actions().find_map(find_role)
    }

    /// A need's fields and history name its raiser.
    pub(super) fn log_access(&self, ctx: &RequestContext) {
        if self.kind == RevisablePageKind::Need {
            ctx.log_staff_access_to_names(Action::HandleNeeds, &self.place_path(), [self.origin.page]);
        }
    }

    /// The post in which the user may agree to this request.
    pub(super) fn find_second_post(&self, ctx: &RequestContext, asked: &Revision) -> Option<StaffRole> {
        let holds = |post: &StaffRole| {
            ctx.principal().standings.iter().any(|one| one.role == *post && self.place_path().contains(&one.place))
        };
        asked
            .second_post()
            .filter(|_| !asked.is_about_step())
            .filter(holds)
            .filter(|_| !took_part(ctx.account().ok(), [asked.asked_by]))
    }

    pub(super) async fn load_scene(&self, ctx: &RequestContext) -> Result<Scene> {
        let posts = ctx.principal().standings;
        let seat = self.ancestors.iter().rfind(|place| posts.iter().any(|post| post.place == place.id));

        Ok(Scene {
            origin: self.origin,
            seat: seat.map_or(self.origin.place, |place| place.id),
            path: self.place_path(),
            rules: ctx.app.rules(ctx.county.id).await?,
            zh: ctx.app.locale(Lang::Zh),
            today: ctx.today,
            zone: ctx.zone.clone(),
        })
    }

    /// URL of the page's photo at position `n`.
    pub(super) fn photo_href(&self, n: usize) -> String {
        match self.kind {
            RevisablePageKind::Works => format!("/works/{}/photo/{n}", self.origin.page),
            RevisablePageKind::Promise => format!("{}/photo", self.back),
            _ => format!("{}/photo/{n}", self.back),
        }
    }
}

/// Loads the page and authorises the request. A draft has no history.
pub(super) async fn load_authorised_revisable_page(
    ctx: &RequestContext,
    kind: &str,
    key: String,
) -> Result<RevisablePageContext> {
    let kind = RevisablePageKind::parse(kind).ok_or(Error::NotFound)?;
    let reader = ctx.clone();
    let source = ctx.read_transaction(move |tx| load_revisable_page(tx, kind, &key, &reader)).await?;
    ctx.authorise(&source.place_path(), Visibility::Public)?;

    let path = source.place_path();
    let is_known = source.promise.as_ref().is_none_or(|promise| may_read_promise(ctx, promise, &path));
    if is_known && ctx.is_allowed(kind.reading_action(), &path) { Ok(source) } else { Err(Error::NotFound) }
}

fn load_revisable_page(
    tx: &mut Tx<'_>,
    kind: RevisablePageKind,
    key: &str,
    ctx: &RequestContext,
) -> Result<RevisablePageContext> {
    let w = &ctx.locale();
    let id = || Uuid::parse_str(key).map_err(|_| Error::NotFound);
    let number = || PublicNumber::parse(key).map_err(|_| Error::NotFound);
    let key = id().map(|id| id.to_string()).or_else(|_| number().map(|number| number.to_string()))?;
    let (mut own_matter, mut promise, mut organisation) = (None, None, None);
    let (page, place, matter, title, back) = match kind {
        RevisablePageKind::Matter => {
            let named = matter::get_by_number(tx, &number()?)?;
            let one = matter::get_following_merge(tx, named.id)?;
            own_matter = Some(one.clone());
            (one.id.uuid(), one.place, Some(one.id), one.title.unwrap_or_default(), format!("/m/{key}"))
        }
        RevisablePageKind::Talk => {
            let one = tx.get(MeetingId::from(id()?))?;
            if one.state == MeetingState::Draft {
                return Err(Error::NotFound);
            }
            let day = one.held_on.map(|day| w.format_full_day(&day)).unwrap_or_default();
            // Formal and informal meetings share this revision history, but their pages have different URLs.
            let pages = if matches!(one.sort, MeetingKind::Talk(_)) { "talks" } else { "meetings" };
            (id()?, one.place, one.matters.first().copied(), day, format!("/{pages}/{key}"))
        }
        RevisablePageKind::Project => {
            let loaded = project::load_project_data(tx, id()?.into())?;
            if loaded.visibility() != Visibility::Public {
                return Err(Error::NotFound);
            }
            let one = loaded.project;
            (id()?, one.place, Some(one.matter), w.format_title(&one), format!("/projects/{key}"))
        }
        RevisablePageKind::Doorstep => {
            let one = tx.get(civic::id::DoorstepId::from(id()?))?;
            (id()?, one.place, one.matter, one.title, format!("/doorstep/{key}"))
        }
        RevisablePageKind::Works => {
            let note = tx.get(WorksId::from(id()?))?;
            let one = tx.get(note.project)?;
            let title = w.join_list(&[&w.format_title(&one), &w.format_full_day(&note.on)]);
            (id()?, one.place, Some(one.matter), title, format!("/projects/{}/works", one.id))
        }
        RevisablePageKind::Announcement => {
            let one = tx.get(AnnouncementId::from(id()?))?;
            (id()?, one.place, None, one.title, format!("/announcements/{key}"))
        }
        RevisablePageKind::Promise => {
            let one: &Promise = promise.insert(tx.get(PromiseId::from(id()?))?);
            (id()?, one.place, one.matter, w.format_title(&one.to_whole_title()), format!("/promises/{key}"))
        }
        RevisablePageKind::Need => {
            let one = store::intake::need::get_excluding_complaints(tx, id()?.into())?;
            // Somebody whom the words name must not learn who said them.
            if let Ok(account) = ctx.account()
                && app::intake::need::is_account_named(tx, account, &one, ctx.today)?
            {
                return Err(Error::NotFound);
            }

            let living = matter::get_following_merge(tx, one.matter)?;
            (id()?, one.place, Some(living.id), living.title.unwrap_or_default(), format!("/needs/{key}"))
        }
        RevisablePageKind::Resolution => {
            let one = tx.get(ResolutionId::from(id()?))?;
            (id()?, one.place, Some(one.matter), w.format_title(&one), format!("/r/{key}"))
        }
        RevisablePageKind::Levy => {
            let one = Some(tx.get(LevyId::from(id()?))?).filter(Levy::is_public).ok_or(Error::NotFound)?;
            (id()?, one.place, Some(one.matter), w.format_title(&one), format!("/levies/{key}"))
        }
        RevisablePageKind::Gift => {
            let gift = tx.get(ContributionId::from(id()?))?;
            let works = tx.get(gift.project)?;
            let sum = if let ContributionContent::Cash(sum) = gift.contributed {
                w.format_money(&sum)
            } else {
                w.enum_label(gift.contributed.kind())
            };
            let title = w.join_list(&[
                &w.format_title(&works),
                &sum,
                &gift.receipt.map(|number| format!("No. {number}")).unwrap_or_default(),
            ]);
            (id()?, works.place, Some(works.matter), title, format!("/projects/{}/book", works.id))
        }
        RevisablePageKind::WorkOrder => {
            let one = tx.get(WorkOrderId::from(id()?))?;
            (id()?, one.place, one.matter, one.what, format!("/work-orders/{key}"))
        }
        RevisablePageKind::Bill => {
            let one = tx.get(BillId::from(id()?))?;
            (id()?, one.place, None, one.number.to_string(), format!("/bills/{key}"))
        }
        RevisablePageKind::MonthEnd => {
            let one = tx.get(MonthEndId::from(id()?))?;
            (id()?, one.village, None, one.month.to_string(), format!("/month-ends/{key}"))
        }
        RevisablePageKind::Task => {
            let task = tx.get(TaskId::from(id()?))?;
            (
                id()?,
                tx.get(task.programme)?.place,
                None,
                task.goal,
                format!("/programmes/{}?list=tasks", task.programme),
            )
        }
        RevisablePageKind::Organisation => {
            let one: &Organisation = organisation.insert(tx.get(OrganisationId::from(id()?))?);
            (id()?, one.place, None, one.name.clone(), format!("/organisations/{key}"))
        }
        RevisablePageKind::Facility => {
            let one = facility::get_by_number(tx, &number()?)?;
            (one.id.uuid(), one.place, one.matter, one.sheet.name, format!("/f/{key}"))
        }
    };
    let here = format!("/history/{}/{key}", kind.as_str());
    let ancestors = place::ancestors(tx, place)?;
    let path: Vec<_> = ancestors.iter().map(|place| place.id).collect();

    Ok(RevisablePageContext {
        kind,
        origin: RevisedPageRef { page, place, matter },
        keeping_path: organisation.map_or(path.as_slice(), |one| one.list_keeping_places(&path)).to_vec(),
        ancestors,
        title,
        back,
        here,
        matter: own_matter,
        promise,
    })
}
