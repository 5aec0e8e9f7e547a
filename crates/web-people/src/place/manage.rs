//! Adding and renaming child places. A village manages its hamlets, and the county manages places with an
//! official code.

use super::{hamlet_import, import, list_ancestors_allowing_action};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::place::{Place, PlaceAbbreviation, PlaceCode, PlaceLevel, PlaceNameInput};
use civic::people::standing::{Action, StaffRole, Visibility, can_manage_places};
use civic::record::AuditVerb;
use store::Tx;
use store::people::place;
use web::parts::place::requested_or_own_place_code;
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, Texts, idempotent_write};

const HAMLET_TEXTS: Texts = Texts::public("names").private("table table_note").in_templates("people/place/import");
const PLACE_TEXTS: Texts = Texts::public("name").private("code letters").in_templates("people/place/arrange");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/places", Action::ArrangePlaces, MenuEntry::Places, list_child_places),
        Route::post("/places", Action::ArrangePlaces, create_place).texts(PLACE_TEXTS),
        Route::get("/places/import", Action::ArrangePlaces, MenuEntry::Places, import::show_import_form),
        Route::post("/places/import", Action::ArrangePlaces, import::preview_import)
            .no_public_text()
            .with_table_upload(),
        Route::post("/places/import/take", Action::ArrangePlaces, import::apply_import)
            .texts(HAMLET_TEXTS)
            .with_table_upload(),
        Route::get("/places/hamlets", Action::ArrangePlaces, MenuEntry::Places, hamlet_import::show_import_form),
        Route::post("/places/hamlets", Action::ArrangePlaces, hamlet_import::import_hamlets)
            .texts(HAMLET_TEXTS)
            .with_table_upload(),
        Route::post("/places/{place}/name", Action::ArrangePlaces, rename_place).texts(PLACE_TEXTS),
    ]
}

/// A place whose children the user is viewing or managing.
#[derive(Clone)]
pub(super) struct ParentPlace {
    pub(super) ancestors: Vec<Place>,
    pub(super) own: Place,
    pub(super) role: StaffRole,
    /// All past and present child places.
    pub(super) below: Vec<Place>,
}

impl ParentPlace {
    /// The level of the children, or `None` for a hamlet.
    fn child_level(&self) -> Option<PlaceLevel> {
        match self.own.kind.level() {
            PlaceLevel::County => Some(PlaceLevel::Township),
            PlaceLevel::Township => Some(PlaceLevel::Village),
            PlaceLevel::Village => Some(PlaceLevel::Hamlet),
            PlaceLevel::Hamlet => None,
        }
    }
    fn can_manage_children(&self) -> bool {
        self.child_level().is_some_and(|level| can_manage_places(self.role, level))
    }
    /// The URL to redirect to after a change.
    fn success_url(&self) -> String {
        format!("/places?at={}&done=1", self.own.code)
    }
}

pub(super) async fn load_authorised_parent(ctx: &RequestContext, code: &str) -> Result<ParentPlace> {
    let (code, today) = (PlaceCode::parse(code).ok_or(Error::NotFound)?, ctx.today);
    let (ancestors, below) = ctx
        .read_transaction(move |tx| {
            let (own, ancestors) = place::get_place_and_ancestors(tx, code, today)?;
            Ok((ancestors, place::list_children_including_ended(tx, own.id)?))
        })
        .await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
    let role = ctx.authorise(&path, Visibility::Draft)?.ok_or(Error::Forbidden)?;
    let own = ancestors.first().cloned().ok_or(Error::NotFound)?;
    Ok(ParentPlace { ancestors, own, role, below })
}

struct ChildPlaceView {
    id: String,

    name: String,
    code: String,
    letters: String,
    /// Link to this place's children, if it can have any.
    href: Option<String>,
}

#[derive(Template)]
#[template(path = "people/place/arrange.html")]
struct ManagePlacesPage {
    layout: PageLayout,
    /// An empty form state, used by every form on the page except one that failed validation.
    fresh: FormState,
    /// The HTML id prefix and state of the form that failed validation, if any.
    back: Option<(String, FormState)>,
    code: String,
    name: String,
    above: Vec<(String, String)>,
    below: Vec<ChildPlaceView>,
    arranges: bool,
    /// Whether the child places have official codes.
    official: bool,
    done: bool,
}

impl ManagePlacesPage {
    /// Returns a form's state: the submitted values if it was rejected, or else blank.
    fn form_state(&self, form: &str) -> FormState {
        self.back.as_ref().filter(|(name, _)| name == form).map_or(&self.fresh, |(_, sent)| sent).clone()
    }
    /// Returns the state of a place's rename form: the rejected input, or else the current name.
    fn rename_form_state(&self, one: &ChildPlaceView) -> FormState {
        match self.was_rejected(&one.id) {
            true => self.form_state(&one.id),
            false => self.fresh.clone().showing(&list_name_values(&one.name, &one.letters)),
        }
    }
    fn was_rejected(&self, form: &str) -> bool {
        self.back.as_ref().is_some_and(|(name, _)| name == form)
    }
}

fn build_manage_page(
    ctx: &RequestContext,
    above: &ParentPlace,
    back: Option<(String, FormState)>,
    done: bool,
) -> ManagePlacesPage {
    let href = |p: &Place| format!("/places?at={}", p.code);
    let deeper = !matches!(above.child_level(), None | Some(PlaceLevel::Hamlet));
    let view = |p: &Place| ChildPlaceView {
        id: p.id.to_string(),

        name: p.name.clone(),
        code: p.code.to_string(),
        letters: p.abbreviation.as_ref().map(ToString::to_string).unwrap_or_default(),
        href: deeper.then(|| href(p)),
    };
    ManagePlacesPage {
        layout: PageLayout::for_place(ctx, &above.ancestors),
        fresh: FormState::empty(&ctx.app),
        back,
        code: above.own.code.to_string(),
        name: above.own.name.clone(),
        above: list_ancestors_allowing_action(ctx, Action::ArrangePlaces, &above.ancestors)
            .into_iter()
            .map(|p| (href(p), p.name.clone()))
            .collect(),
        below: above.below.iter().filter(|p| p.is_valid_on(ctx.today)).map(view).collect(),
        arranges: above.can_manage_children(),
        official: deeper,
        done,
    }
}

async fn list_child_places(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let code = requested_or_own_place_code(&ctx, Action::ArrangePlaces, &fields).await?;
    let above = load_authorised_parent(&ctx, &code).await?;
    Page(build_manage_page(&ctx, &above, None, fields.has_value("done", "1"))).render_ok()
}

/// Bundles a place's typed name and abbreviation (`letters`) for validation, with any place that already uses the
/// abbreviation.
fn build_place_name_input<'t>(tx: &mut Tx<'_>, name: &'t str, letters: &'t str) -> Result<PlaceNameInput<'t>> {
    let lettered = match PlaceAbbreviation::parse(letters) {
        Some(letters) => place::find_by_abbreviation(tx, &letters)?,
        None => None,
    };
    Ok(PlaceNameInput { name, letters, lettered })
}

/// Returns the success response, or renders the page again with the form's errors.
fn respond_or_rerender(
    ctx: &RequestContext,
    above: &ParentPlace,
    form: &str,
    mut fields: FormState,
    done: Result<Response>,
) -> Result<Response> {
    match done {
        Ok(done) => Ok(done),
        Err(error) => {
            fields.attach_refusal_or_propagate(error, "name", &ctx.locale(), &ctx.today)?;
            Page(build_manage_page(ctx, above, Some((form.to_owned(), fields)), false)).render_unprocessable()
        }
    }
}

/// The id prefix of the form that adds a place.
const ADD_PLACE_FORM_ID_PREFIX: &str = "f";

async fn create_place(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let above = load_authorised_parent(&ctx, fields.value("at")).await?;
    if !above.can_manage_children() {
        return Err(Error::Forbidden);
    }
    let [name, letters, code] = ["name", "letters", "code"].map(|name| fields.value(name).to_owned());
    let there = above.clone();
    let done = idempotent_write(&ctx, Some(above.role), &fields, move |uow| {
        // Re-read inside the transaction, so that concurrently added hamlets get different codes.
        let below = place::list_children_including_ended(uow.tx, there.own.id)?;
        let new = there.own.create_child(
            uow.new_id(),
            build_place_name_input(uow.tx, &name, &letters)?,
            &code,
            &below,
            uow.today,
        )?;
        uow.insert(&new, AuditVerb::Create)?;
        Ok(there.success_url())
    })
    .await;
    respond_or_rerender(&ctx, &above, ADD_PLACE_FORM_ID_PREFIX, fields, done)
}

/// Loads the parent of the place in the URL, and checks that the user may manage its children.
async fn authorise_child_place(ctx: &RequestContext, id: &str) -> Result<(ParentPlace, PlaceId)> {
    let id = PlaceId::parse(id).ok_or(Error::NotFound)?;
    let read = move |tx: &mut Tx<'_>| {
        let parent = tx.get(id)?.parent.ok_or(Error::NotFound)?;
        Ok::<_, Error>(tx.get(parent)?.code.to_string())
    };
    let above = load_authorised_parent(ctx, &ctx.read_transaction(read).await?).await?;
    if above.can_manage_children() { Ok((above, id)) } else { Err(Error::Forbidden) }
}

async fn rename_place(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let (above, id) = authorise_child_place(&ctx, &id).await?;
    let [name, letters] = ["name", "letters"].map(|name| fields.value(name).to_owned());
    let (there, shown) = (above.clone(), fields.read_shown());
    let done = idempotent_write(&ctx, Some(above.role), &fields, move |uow| {
        let named = build_place_name_input(uow.tx, &name, &letters)?;
        let before = uow.get(id)?;
        let after = before.rename(named, &there.below, uow.today)?;

        let stored_letters = before.abbreviation.as_ref().map(ToString::to_string).unwrap_or_default();
        shown.check(&list_name_values(&before.name, &stored_letters))?;

        uow.update(&after, AuditVerb::Change)?;
        Ok(there.success_url())
    })
    .await;
    respond_or_rerender(&ctx, &above, &id.to_string(), fields, done)
}

fn list_name_values(name: &str, letters: &str) -> FormState {
    FormState::default().with_value("name", name).with_value("letters", letters)
}
