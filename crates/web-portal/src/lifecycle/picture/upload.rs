//! Serves the two pictures of a matter, and lets the committee add a photo that it took itself.

use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::picture::BeforeOrAfter;
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility};
use civic::token::StrEnum;
use store::files::{self, FileKind};
use store::lifecycle::{matter, picture};
use store::people::place;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, save_photos, serve_photo};

struct PictureUploadContext {
    matter: Matter,
    ancestors: Vec<Place>,
    href: String,
    role: Option<StaffRole>,
}

async fn load_picture_context(ctx: &RequestContext, number: &str) -> Result<PictureUploadContext> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let href = format!("/m/{number}");
    let read = ctx.read_transaction(move |tx| {
        let named = matter::get_by_number(tx, &number)?;
        let living = matter::get_following_merge(tx, named.id)?;
        Ok((place::ancestors(tx, living.place)?, living))
    });
    let (ancestors, matter) = read.await?;
    let role = ctx.authorise(&ancestors.iter().map(|one| one.id).collect::<Vec<_>>(), Visibility::Public)?;
    Ok(PictureUploadContext { matter, ancestors, href, role })
}

/// Serves one of the matter's pictures: photo 1 is "before", and photo 2 is "after".
pub(super) async fn download_photo(
    ctx: RequestContext,
    Path((number, n)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let matter = load_picture_context(&ctx, &number).await?.matter;
    let picture = match n.as_str() {
        "1" => matter.before,
        "2" => matter.after,
        _ => None,
    };
    let id = picture.ok_or(Error::NotFound)?.file;
    let file = ctx.read_transaction(move |tx| Ok(files::get(tx, id)?)).await?;
    serve_photo(&ctx, file, &asked).await
}

#[derive(Template)]
#[template(path = "lifecycle/picture/add.html")]
struct AddPicturePage {
    layout: PageLayout,
    form: FormState,
    back: String,
    about: String,
    sides: Vec<(String, String)>,
}

fn build_add_picture_page(
    ctx: &RequestContext,
    loaded: &PictureUploadContext,
    form: FormState,
) -> Page<AddPicturePage> {
    let w = ctx.locale();
    let label = |side: BeforeOrAfter| match loaded.matter.picture(side) {
        Some(_) => w.t1("picture-replaces", "name", w.enum_label(side)),
        None => w.enum_label(side),
    };
    Page(AddPicturePage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_matter(&loaded.matter),
        form,
        back: loaded.href.clone(),
        about: loaded.matter.title.clone().unwrap_or_default(),
        sides: BeforeOrAfter::ALL.iter().map(|side| (side.as_str().to_owned(), label(*side))).collect(),
    })
}

pub(super) async fn show_picture_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let loaded = load_picture_context(&ctx, &number).await?;
    let side = if loaded.matter.before.is_some() { BeforeOrAfter::After } else { BeforeOrAfter::Before };
    build_add_picture_page(&ctx, &loaded, FormState::empty(&ctx.app).with_value("side", side.as_str())).render_ok()
}

pub(super) async fn upload_picture(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let loaded = load_picture_context(&ctx, &number).await?;
    let photo = save_photos(&ctx, &mut form, "photo", (0, 1)).await?.pop();
    if photo.is_none() && form.is_valid() {
        form.add_error("photo", ctx.locale().t("picture-missing"));
    }
    let side = form.parse_enum::<BeforeOrAfter>("side", &ctx.locale());
    let (Some(photo), Some(side)) = (photo, side) else {
        return build_add_picture_page(&ctx, &loaded, form).render_unprocessable();
    };
    let (id, to) = (loaded.matter.id, loaded.href.clone());
    idempotent_write(&ctx, loaded.role, &form, move |uow| {
        let file = photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)?;
        picture::publish_before_or_after_photo(uow, id, side, file)?.refuse()?;
        Ok(to.clone())
    })
    .await
}
