//! Gives each form of staff its way back, unless its route declares an exception or a table makes it final.

use crate::submitted_form::SubmittedForm;
use crate::{FormState, RequestContext, Route, UndeclaredTexts, set_cookie};
use app::{Error, Result};
use axum::http::header;
use axum::response::Response;
use civic::id::{PlaceId, StepId};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::revision::step::{Body, Step};
use store::UnitOfWork;
use store::step::StepInput;

const COOKIE_NAME: &str = "step";
const COOKIE_SECONDS: i64 = 600;

/// A form that is sent with this field saves nothing, and comes back filled in.
pub const REOPEN_FIELD: &str = "reopen_only";

/// Each `&str` is the key of the sentence that gives the reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WayBack {
    /// That post must agree, because taking the step back frees money or lifts a limit.
    SecondPost(StaffRole),
    Final(&'static str),
    /// It ends something for others, so its page shows the sentence before the form can be sent.
    FinalForOthers(&'static str),
}

impl WayBack {
    pub const fn find_reason(self) -> Option<&'static str> {
        match self {
            Self::SecondPost(_) => None,
            Self::Final(reason) | Self::FinalForOthers(reason) => Some(reason),
        }
    }
}

impl UndeclaredTexts {
    pub fn way_back(mut self, exception: WayBack) -> Self {
        crate::route_properties::declare(&mut self.0.properties.way_back, Some(exception), self.0.path);
        self
    }
}

impl Route {
    #[doc(hidden)]
    pub const fn find_way_back(&self) -> Option<WayBack> {
        self.properties.way_back
    }
}

/// Says why some forms under the same first segment as `path` are final.
pub fn describe_final_steps_near(ctx: &RequestContext, path: &str) -> Vec<String> {
    let near = ctx.routes.properties.iter().filter(|(route, _)| route.split('/').nth(1) == path.split('/').nth(1));
    let reasons = near.filter_map(|(_, properties)| properties.way_back?.find_reason());

    std::collections::BTreeSet::from_iter(reasons).into_iter().map(|reason| ctx.locale().t(reason)).collect()
}

impl RequestContext {
    /// The user's posts, or her organisation.
    pub fn list_bodies(&self) -> Vec<Body> {
        let posts = self.signed.iter().flat_map(|signed| &signed.standings).map(Body::of_post);
        posts.chain(self.acting_organisation().map(|own| Body::of_organisation(own.id))).collect()
    }

    /// Like `authorise_at_any_place`, and admits the account of any organisation too.
    pub fn authorise_any_body(&self) -> Result<Option<StaffRole>> {
        match self.acting_organisation() {
            Some(own) => self.authorise_with_owning_organisation(Some(own.id), &[own.place], Visibility::Public),
            None => self.authorise_at_any_place(),
        }
    }
}

/// A form whose write may become a step.
pub(crate) struct StepDraft {
    ctx: RequestContext,
    place: PlaceId,
    action: Action,
    input: StepInput,
}

impl StepDraft {
    /// `None` for a resident, for a helper who acts in her name, and for a final route.
    pub(crate) fn for_request(ctx: &RequestContext, fields: &FormState) -> Option<Self> {
        let access = ctx.let_in.lock().ok()?.clone();
        let place = access.place?;
        let action = access.action?;

        let is_final = ctx.properties().way_back.and_then(WayBack::find_reason).is_some();
        if is_final || ctx.signed.as_ref()?.helped.is_some() {
            return None;
        }

        // This leaves out passwords, codes and the private columns of a pasted table.
        let echoed = SubmittedForm::capture_from_request(ctx, fields, true);
        let fields = echoed.map(|form| form.pairs().to_vec()).unwrap_or_default();

        let input = StepInput { address: ctx.here.clone(), fields };
        Some(Self { ctx: ctx.clone(), place, action, input })
    }

    /// Call it after the form's last write. Returns the step if it can be taken back.
    pub(crate) fn keep(&self, uow: &mut UnitOfWork<'_, '_>, landing: &str) -> Result<Option<StepId>> {
        // Some handlers learn their post only from the thing.
        let Some(role) = uow.actor.role else { return Ok(None) };

        let path = store::people::place::ancestor_ids(uow.tx, self.place)?;
        let reaches = |body: &Body| body.role == StaffRole::Organisation || path.contains(&body.id.into());
        let mut bodies = self.ctx.list_bodies().into_iter();
        let Some(body) = bodies.find(|body| body.role == role && reaches(body)) else { return Ok(None) };

        let step = Step {
            id: uow.new_id(),
            place: self.place,
            body,
            owner: self.ctx.idempotency_key_owner(),
            action: self.action,
            second_post: match self.ctx.properties().way_back {
                Some(WayBack::SecondPost(post)) => Some(post),
                _ => None,
            },
            is_personal: Step::is_personal_work(role, self.action),
            at: uow.now,
        };
        Ok(uow.keep_step(&step, landing, &self.input)?.then_some(step.id))
    }
}

impl FormState {
    pub(crate) fn is_reopened(&self) -> bool {
        !self.value(REOPEN_FIELD).is_empty()
    }
}

/// Every handler shows a refused form again with its input, so a refusal is how any form reopens.
pub(crate) fn refuse_if_reopened(fields: &FormState) -> Result<()> {
    if fields.is_reopened() { Err(Error::invalid("step-reopened", Some("form"))) } else { Ok(()) }
}

/// The step that led to this very page.
pub(crate) fn find_just_saved(ctx: &RequestContext) -> Option<StepId> {
    let (step, path) = ctx.cookie(COOKIE_NAME)?.split_once(':')?;
    StepId::parse(step).filter(|_| path == ctx.path && !ctx.list_bodies().is_empty())
}

/// A cookie carries the step to the next page, so that the released redirect targets stay as they are.
pub(crate) fn pass_step_on(ctx: &RequestContext, writes: bool, response: &mut Response) {
    let step = if writes { ctx.kept_step.get().copied() } else { find_just_saved(ctx) };
    let location = response.headers().get(header::LOCATION).and_then(|to| to.to_str().ok());
    let path = location.and_then(|to| to.split(['?', '#', ';']).next());
    let has_saved = writes && response.status().as_u16() < 400;

    let (value, seconds) = match step.zip(path) {
        Some((step, path)) => (format!("{step}:{path}"), COOKIE_SECONDS),
        None if has_saved && ctx.cookie(COOKIE_NAME).is_some() => (String::new(), 0),
        None => return,
    };
    set_cookie(&ctx.app, response, (COOKIE_NAME, value), Some(seconds));
}
