//! One form for what a new village needs besides its roll: hamlets, both phones and the cash book.

use super::setup::load_progress;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::intake::duty_phone::parse_duty_phone;
use civic::people::place::{Place, PlaceCode, PlaceNameInput, find_village};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::text;
use civic::time::Day;
use store::UnitOfWork;
use store::intake::duty_phone;
use store::people::place;
use store::people::setup::SetupProgress;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};
use web_cash::{BookChoices, BookOpening};

const NAME_SEPARATORS: [char; 5] = ['、', '，', ',', '；', ';'];

struct StartingVillage {
    own: Place,
    ancestors: Vec<Place>,
    role: Option<StaffRole>,
}

async fn load_authorised_village(ctx: &RequestContext, code: &str) -> Result<StartingVillage> {
    let code = PlaceCode::parse(code).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let (_, ancestors) = ctx.read_transaction(move |tx| Ok(place::get_place_and_ancestors(tx, code, today)?)).await?;

    let own = find_village(&ancestors).cloned();
    let is_within_village = |place: &Place| own.as_ref().is_some_and(|village| place.parent == Some(village.id));
    let ancestors: Vec<Place> = ancestors.into_iter().filter(|place| !is_within_village(place)).collect();

    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let role = ctx.authorise(&path, Visibility::Public)?;
    // The form also does the work of the pages for places and duty phones.
    if ![Action::ArrangePlaces, Action::StepIn].into_iter().all(|action| ctx.is_allowed(action, &path)) {
        return Err(Error::NotFound);
    }

    Ok(StartingVillage { own: own.ok_or(Error::NotFound)?, ancestors, role })
}

#[derive(Template)]
#[template(path = "lifecycle/work/start.html")]
struct StartPage {
    layout: PageLayout,
    form: FormState,
    village: Place,
    progress: SetupProgress,
    book: BookChoices,
}

async fn build_page(ctx: &RequestContext, village: &StartingVillage, form: FormState) -> Result<Page<StartPage>> {
    Ok(Page(StartPage {
        layout: PageLayout::for_place(ctx, &village.ancestors),
        form,
        village: village.own.clone(),
        progress: load_progress(ctx, village.own.id).await?,
        book: BookChoices::load(ctx, &village.own).await?,
    }))
}

pub(super) async fn show_start_form(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let village = load_authorised_village(&ctx, &code).await?;
    let form = BookOpening::prefill_form(&ctx)?.showing(&list_village_values(&village.own));

    build_page(&ctx, &village, form).await?.render_ok()
}

/// What the form says. A part that was left empty changes nothing.
struct StartInput {
    hamlets: Vec<String>,
    office_phone: String,
    duty_phone: Option<String>,
    book: Option<BookOpening>,
    declines_book: bool,
}

fn name_hamlet(name: &str) -> PlaceNameInput<'_> {
    PlaceNameInput { name, letters: "", lettered: None }
}

impl StartInput {
    /// Checks every part, so that all faults show at once.
    fn parse(form: &mut FormState, village: &Place, w: &Locale, today: Day) -> Self {
        let names = form.value("hamlets").split(|c: char| c.is_whitespace() || NAME_SEPARATORS.contains(&c));
        let hamlets: Vec<String> = names.filter(|name| !name.is_empty()).map(str::to_owned).collect();
        let refused =
            hamlets.iter().find_map(|name| village.create_child(village.id, name_hamlet(name), "", &[], today).err());
        for refusal in refused.iter().flatten() {
            form.add_error("hamlets", w.refusal_message(refusal, &today));
        }

        let office_phone = form.value("office").trim().to_owned();
        if let Err(refusal) = village.with_phone(&office_phone) {
            form.add_refusal_error(&refusal, "office", w, &today);
        }

        let duty_phone = parse_duty_phone(form.value("phone")).unwrap_or_else(|refusal| {
            form.add_refusal_error(&refusal, "phone", w, &today);
            None
        });

        let declines_book = form.has_value("no_book", "1");
        let book = match (BookOpening::is_begun(form), declines_book) {
            (true, false) => BookOpening::parse(form, w),
            (true, true) => {
                form.add_error("no_book", w.t("start-book-or-none"));
                None
            }
            (false, _) => None,
        };

        Self { hamlets, office_phone, duty_phone, book, declines_book }
    }

    fn save(&self, uow: &mut UnitOfWork<'_, '_>, id: PlaceId) -> Result<()> {
        let before = uow.get(id)?;
        for name in &self.hamlets {
            add_hamlet_if_new(uow, &before, name)?;
        }

        let mut after = Place { declines_cashbook: self.declines_book, ..before.clone() };
        if !self.office_phone.is_empty() {
            after = after.with_phone(&self.office_phone).refuse()?;
        }
        if after != before {
            uow.update(&after, AuditVerb::Change)?;
        }

        if self.duty_phone.is_some() {
            duty_phone::upsert(uow, id.uuid(), self.duty_phone.clone(), false)?;
        }
        if let Some(book) = &self.book {
            book.open(uow, id)?;
        }

        if uow.written_audit_entries().is_empty() {
            Err(Error::invalid("start-nothing", Some("no_book")))
        } else {
            Ok(())
        }
    }
}

fn add_hamlet_if_new(uow: &mut UnitOfWork<'_, '_>, village: &Place, name: &str) -> Result<()> {
    let siblings = place::list_children_including_ended(uow.tx, village.id)?;
    if siblings.iter().any(|hamlet| hamlet.is_valid_on(uow.today) && text::plain(&hamlet.name) == text::plain(name)) {
        return Ok(());
    }

    let hamlet = village.create_child(uow.new_id(), name_hamlet(name), "", &siblings, uow.today)?;
    Ok(uow.insert(&hamlet, AuditVerb::Create)?)
}

pub(super) async fn start_village(
    ctx: RequestContext,
    Path(code): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let village = load_authorised_village(&ctx, &code).await?;
    let input = StartInput::parse(&mut form, &village.own, &ctx.locale(), ctx.today);
    if !form.is_valid() {
        return build_page(&ctx, &village, form).await?.render_unprocessable();
    }

    let (id, shown) = (village.own.id, form.read_shown());
    let written = idempotent_write(&ctx, village.role, &form, move |uow| {
        shown.check(&list_village_values(&uow.get(id)?))?;

        input.save(uow, id)?;
        Ok("/work".to_owned())
    })
    .await;
    form.respond_or_redisplay_form(written, "hamlets", &ctx, |form| build_page(&ctx, &village, form)).await
}

fn list_village_values(village: &Place) -> FormState {
    FormState::default().with_value("no_book", if village.declines_cashbook { "1" } else { "" })
}
