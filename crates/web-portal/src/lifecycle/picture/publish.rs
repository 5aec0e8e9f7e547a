//! Lets a handler publish a need's photo and map point on its matter, or remove them again.

use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::NeedId;
use civic::intake::need::{Need, NeedRefusal};
use civic::lifecycle::matter::{Matter, MatterRefusal};
use civic::lifecycle::picture::Picture;
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility};
use civic::point::GeoPoint;
use store::files::{self, FileKind, FileRow};
use store::intake::need;
use store::lifecycle::{matter, picture};
use store::people::place;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, save_photos};

struct PublishPhotoContext {
    need: Need,
    living: Matter,
    ancestors: Vec<Place>,
    role: Option<StaffRole>,
    map: String,
    /// Whether the resident allows the publication.
    allowed: bool,
}

async fn load_publish_context(ctx: &RequestContext, id: &str) -> Result<PublishPhotoContext> {
    let id = NeedId::parse(id).ok_or(Error::NotFound)?;
    let read = ctx.read_transaction(move |tx| {
        let need = need::get_excluding_complaints(tx, id)?;
        let living = matter::get_following_merge(tx, need.matter)?;
        Ok((place::ancestor_ids(tx, need.place)?, place::ancestors(tx, living.place)?, living, need))
    });
    let (path, ancestors, living, need) = read.await?;
    // After a merge, the matter may be at a different place than the need, so the user's role must cover both places.
    ctx.authorise(&path, Visibility::Draft)?;
    let role = ctx.authorise(&ancestors.iter().map(|one| one.id).collect::<Vec<_>>(), Visibility::Draft)?;
    let map = web::map::figure::render_small_map(ctx, need.point.map(GeoPoint::rounded_for_public)).await?;
    let allowed = ctx.read_transaction(move |tx| Ok(need::find_media_consent(tx, id)?.is_some())).await?;
    Ok(PublishPhotoContext { need, living, ancestors, role, map, allowed })
}

/// The matter's picture, if it came from this need.
fn find_published_picture(matter: &Matter, need: &Need) -> Option<Picture> {
    matter.before.filter(|picture| picture.need == Some(need.id))
}

fn build_matter_href(matter: &Matter) -> String {
    format!("/m/{}", matter.number.as_ref().map(ToString::to_string).unwrap_or_default())
}

#[derive(Template)]
#[template(path = "lifecycle/picture/publish.html")]
struct PublishPhotoPage {
    layout: PageLayout,
    form: FormState,
    back: String,
    about: String,
    possible: bool,
    /// Whether the resident has allowed nothing, and nothing is left to take down.
    withheld: bool,
    source: Option<String>,
    replaces: bool,
    point: Option<GeoPoint>,
    map: String,
}

fn build_publish_page(ctx: &RequestContext, loaded: &PublishPhotoContext, form: FormState) -> Page<PublishPhotoPage> {
    let PublishPhotoContext { need, living, ancestors, .. } = loaded;
    let (back, shown) = (format!("/needs/{}", need.id), find_published_picture(living, need).is_some());
    Page(PublishPhotoPage {
        layout: PageLayout::for_place(ctx, ancestors),
        form,
        about: living.title.clone().unwrap_or_else(|| ctx.locale().t("needs-one")),
        possible: living.can_publish_media_of_need(need) && (need.photo.is_some() || need.point.is_some()),
        // Start from the already published photo, so that areas masked earlier stay masked.
        source: need
            .photo
            .map(|_| if shown { format!("{}/photo/1", build_matter_href(living)) } else { format!("{back}/photo") }),
        withheld: !loaded.allowed && !shown && !living.shows_point_of_need(need),
        replaces: living.before.is_some() && !shown,
        point: need.point,
        map: loaded.map.clone(),
        back,
    })
}

pub(super) async fn show_publish_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let loaded = load_publish_context(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).showing(&list_published_values(&loaded.living, &loaded.need));
    build_publish_page(&ctx, &loaded, form).render_ok()
}

pub(super) async fn publish_need_photo_and_location(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let loaded = load_publish_context(&ctx, &id).await?;
    let covered = save_photos(&ctx, &mut form, "photo", (0, 1)).await?.pop();
    let (id, show_photo, show_point) =
        (loaded.need.id, form.has_value("show_photo", "1"), form.has_value("show_point", "1"));
    if covered.is_some() && !show_photo {
        form.add_error("show_photo", ctx.locale().t("picture-unticked"));
    }
    if !form.is_valid() {
        return build_publish_page(&ctx, &loaded, form).render_unprocessable();
    }
    let shown = form.read_shown();

    let written = idempotent_write(&ctx, loaded.role, &form, move |uow| {
        let need = uow.get(id)?;
        let old = matter::get_following_merge(uow.tx, need.matter)?;
        if !old.can_publish_media_of_need(&need) {
            return Err(Error::refused(&MatterRefusal::NotPublic));
        }
        let mut new = old.without_media_from_need(&need);
        let adds = (show_photo && find_published_picture(&old, &need).is_none())
            || (show_point && !old.shows_point_of_need(&need));
        if adds && need::find_media_consent(uow.tx, id)?.is_none() {
            return Err(Error::refused(&NeedRefusal::MediaPrivate));
        }
        new.point = need.point.filter(|_| show_point).map(GeoPoint::rounded_for_public).or(new.point);
        if let Some(original) = need.photo.filter(|_| show_photo) {
            let file = match (&covered, find_published_picture(&old, &need)) {
                (Some(photo), _) => photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)?,
                (None, Some(shown)) => shown.file,
                (None, None) => {
                    // Copy the file's database row, so that the public copy can be deleted separately and its id does
                    // not reveal when the need was reported.
                    let copy = FileRow { id: uow.new_id(), created_at: uow.now, ..files::get(uow.tx, original)? };
                    files::insert(uow.tx, &copy)?;
                    copy.id
                }
            };
            new.before = Some(Picture { file, on: need.raised, need: Some(id) });
        }
        shown.check(&list_published_values(&old, &need))?;

        if new == old {
            return Err(Error::invalid("form-unchanged", Some("form")));
        }
        picture::update_pictures(uow, &old, &new)?;
        Ok(build_matter_href(&new))
    })
    .await;
    form.respond_or_redisplay_form(written, "show_photo", &ctx, async |form| {
        Ok(build_publish_page(&ctx, &loaded, form))
    })
    .await
}

fn list_published_values(matter: &Matter, need: &Need) -> FormState {
    let tick = |is_public| if is_public { "1" } else { "" };

    FormState::default()
        .with_value("show_photo", tick(find_published_picture(matter, need).is_some()))
        .with_value("show_point", tick(matter.shows_point_of_need(need)))
}
