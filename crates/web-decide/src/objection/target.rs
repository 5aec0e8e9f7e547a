//! Loads the target of an objection (a posted resolution, final account or levy plan) with the texts and links that its
//! pages need.

use crate::posting::load_posting;
use app::decide::resolution::status::ResolutionStatus;
use app::{Error, Locale, Result};
use civic::build::final_account::FinalAccount;
use civic::decide::objection::{ObjectionOutcome, ObjectionTarget, ObjectionWindow};
use civic::id::{FinalAccountId, LevyId, OrganisationId, PlaceId, PostingId, ProjectId, SurveyId};
use civic::lifecycle::matter::Matter;
use civic::people::place::Place;
use civic::people::standing::{Action, StaffRole, Visibility};
use store::Tx;
use store::people::place;
use surveys::survey::{SubjectState, SurveyTemplate};
use web::parts::final_account::summarise_final_account;
use web::parts::place::build_place_header;
use web::parts::project;
use web::{PageLayout, RequestContext};

/// The id, as it appears in a URL, of an item that can be objected to: a posted resolution, final account or levy plan.
pub trait ObjectionTargetId: Send + 'static {
    fn read(text: &str) -> Option<ObjectionTarget>;
}

impl ObjectionTargetId for PostingId {
    fn read(text: &str) -> Option<ObjectionTarget> {
        Self::parse(text).map(ObjectionTarget::Posting)
    }
}

impl ObjectionTargetId for FinalAccountId {
    fn read(text: &str) -> Option<ObjectionTarget> {
        Self::parse(text).map(ObjectionTarget::FinalAccount)
    }
}

impl ObjectionTargetId for LevyId {
    fn read(text: &str) -> Option<ObjectionTarget> {
        Self::parse(text).map(ObjectionTarget::Levy)
    }
}

impl ObjectionTargetId for SurveyId {
    fn read(text: &str) -> Option<ObjectionTarget> {
        Self::parse(text).map(ObjectionTarget::Selection)
    }
}

/// The content of the item that is objected to.
enum ObjectionTargetContent {
    Levy(Box<civic::cash::levy::Levy>),
    Posting(String, ResolutionStatus),
    /// With the organisation that hosts it.
    Selection(String, Option<OrganisationId>),
    Account(Box<FinalAccount>),
}

/// An objection's target, with its matter and place.
pub(super) struct ObjectionTargetData {
    /// The period for objections.
    pub(super) hanging: ObjectionWindow,
    /// The matter that the posted item belongs to, after following merges.
    pub(super) matter: Option<Matter>,
    /// The target's place and its ancestors, innermost first.
    pub(super) ancestors: Vec<Place>,
    visibility: Visibility,
    sheet: ObjectionTargetContent,
}

/// Loads the item that an objection targets. Returns 404 for a final account or levy that was never posted.
pub(super) fn load_objection_target(tx: &mut Tx<'_>, what: ObjectionTarget) -> Result<ObjectionTargetData> {
    match what {
        ObjectionTarget::Posting(id) => {
            let (posting, loaded) = load_posting(tx, id)?;
            let (hanging, visibility) = (ObjectionWindow::from(&posting), loaded.visibility());
            let sheet = ObjectionTargetContent::Posting(posting.text, loaded.status);
            Ok(ObjectionTargetData {
                hanging,
                matter: Some(loaded.matter),
                ancestors: loaded.ancestors,
                visibility,
                sheet,
            })
        }
        ObjectionTarget::Selection(id) => {
            let round = tx.get(id)?;
            let chosen = round.subjects.iter().filter(|one| one.state != SubjectState::Entered).map(|one| &one.name);
            let text = round.title.iter().chain(chosen).map(String::as_str).collect::<Vec<_>>().join("\n");
            Ok(ObjectionTargetData {
                hanging: round.objection_period().ok_or(Error::NotFound)?,
                matter: None,
                ancestors: place::ancestors(tx, round.place)?,
                visibility: Visibility::Public,
                sheet: ObjectionTargetContent::Selection(text, round.organisation),
            })
        }
        ObjectionTarget::Levy(id) => {
            let loaded = app::cash::levy::load_levy_with_matter_and_place(tx, id)?;
            let (hanging, visibility) = (loaded.levy.objection_period().ok_or(Error::NotFound)?, loaded.visibility());
            Ok(ObjectionTargetData {
                hanging,
                matter: Some(loaded.matter),
                ancestors: loaded.ancestors,
                visibility,
                sheet: ObjectionTargetContent::Levy(Box::new(loaded.levy)),
            })
        }
        ObjectionTarget::FinalAccount(id) => {
            let one = tx.get(id)?;
            let hanging = one.objection_period().ok_or(Error::NotFound)?;
            let loaded = project::load_project_data(tx, one.project)?;
            let visibility = loaded.visibility();
            let sheet = ObjectionTargetContent::Account(Box::new(one));
            Ok(ObjectionTargetData {
                hanging,
                matter: Some(loaded.matter),
                ancestors: loaded.ancestors,
                visibility,
                sheet,
            })
        }
    }
}

/// Loads the target with the id in the URL and authorises the route's action. Also returns the user's staff role.
pub(super) async fn load_authorised_target<T: ObjectionTargetId>(
    ctx: &RequestContext,
    id: &str,
) -> Result<(ObjectionTargetData, Option<StaffRole>)> {
    let hung = load_target::<T>(ctx, id).await?;
    let role = hung.authorise(ctx)?;
    Ok((hung, role))
}

/// Like `load_authorised_target`, but also lets in the host of a selection, who receives its objections on paper.
pub(super) async fn load_target_for_recording<T: ObjectionTargetId>(
    ctx: &RequestContext,
    id: &str,
) -> Result<(ObjectionTargetData, Option<StaffRole>)> {
    let hung = load_target::<T>(ctx, id).await?;
    let host = if let ObjectionTargetContent::Selection(_, host) = hung.sheet { host } else { None };

    let role = ctx.authorise_with_owning_organisation(host, &hung.place_path(), hung.visibility)?;
    Ok((hung, role))
}

async fn load_target<T: ObjectionTargetId>(ctx: &RequestContext, id: &str) -> Result<ObjectionTargetData> {
    let what = T::read(id).ok_or(Error::NotFound)?;
    ctx.read_transaction(move |tx| load_objection_target(tx, what)).await
}

impl ObjectionTargetData {
    pub(super) fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
    pub(super) fn authorise(&self, ctx: &RequestContext) -> Result<Option<StaffRole>> {
        ctx.authorise(&self.place_path(), self.visibility)
    }
    /// The page layout for the target's place.
    pub(super) fn page_layout(&self, ctx: &RequestContext) -> PageLayout {
        let brand = build_place_header(&self.ancestors);
        PageLayout::new(ctx).with_place_header_and_phone(&brand)
    }
    pub(super) fn matter_number(&self) -> String {
        self.matter.as_ref().and_then(|one| one.number.as_ref()).map(ToString::to_string).unwrap_or_default()
    }
    /// The matter's number and title, shown above a form's heading.
    pub(super) fn matter_label(&self, w: &Locale) -> String {
        w.join_list(&[
            &self.matter_number(),
            &self
                .matter
                .as_ref()
                .map_or_else(|| w.enum_label(SurveyTemplate::Selection), |one| one.title.clone().unwrap_or_default()),
        ])
    }
    pub(super) fn is_overturned(&self) -> bool {
        matches!(self.sheet, ObjectionTargetContent::Posting(_, status) if status.is_overturned())
    }
    /// Nobody can answer that a resolution stays, or was changed, once it goes back to the meeting.
    pub(super) fn allows_outcome(&self, outcome: ObjectionOutcome) -> bool {
        outcome == ObjectionOutcome::ToMeeting
            || !matches!(self.sheet, ObjectionTargetContent::Posting(_, ResolutionStatus::Reopened))
    }
    pub(super) fn summary(&self, w: &Locale) -> String {
        match &self.sheet {
            ObjectionTargetContent::Posting(text, status) if status.is_overturned() => {
                w.t1("sheet-void-words", "text", text)
            }
            ObjectionTargetContent::Posting(text, _) | ObjectionTargetContent::Selection(text, _) => text.clone(),
            ObjectionTargetContent::Account(one) => summarise_final_account(one, w),
            ObjectionTargetContent::Levy(one) => {
                w.join_list(&[&w.format_title(&**one), &web::parts::levy::describe_rate(w, one.plan.rate)])
            }
        }
    }
    /// The URL prefix of the target's objection routes.
    pub(super) fn base_href(&self) -> String {
        match self.hanging.what {
            ObjectionTarget::Posting(id) => format!("/postings/{id}"),
            ObjectionTarget::FinalAccount(id) => format!("/final-accounts/{id}"),
            ObjectionTarget::Selection(id) => format!("/surveys/{id}"),
            ObjectionTarget::Levy(id) => format!("/levies/{id}"),
        }
    }
    /// The URL of the page that shows the item being objected to.
    pub(super) fn page_href(&self) -> String {
        self.project_id().map_or_else(|| self.base_href(), |project| format!("/projects/{project}/account"))
    }
    /// The form that changes the target. An office above can order a change, but the village makes it.
    pub(super) fn find_change_form(&self, ctx: &RequestContext) -> Option<String> {
        let (action, href) = match &self.sheet {
            ObjectionTargetContent::Posting(..) => (Action::Post, format!("{}/correct", self.base_href())),
            ObjectionTargetContent::Levy(_) => (Action::KeepLevy, format!("{}/keep", self.base_href())),
            ObjectionTargetContent::Account(account) => {
                (Action::KeepAccount, format!("/projects/{}/account/new", account.project))
            }
            ObjectionTargetContent::Selection(..) => return None,
        };

        ctx.is_allowed(action, &self.place_path()).then_some(href)
    }
    /// The project's id, if the item being objected to is a project's final account.
    fn project_id(&self) -> Option<ProjectId> {
        match &self.sheet {
            ObjectionTargetContent::Posting(..)
            | ObjectionTargetContent::Selection(..)
            | ObjectionTargetContent::Levy(_) => None,
            ObjectionTargetContent::Account(one) => Some(one.project),
        }
    }
}
