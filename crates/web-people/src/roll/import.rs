//! Import of the household register (roll) from a typed, pasted or uploaded table. The table is previewed first, then
//! imported completely or not at all.

use super::import_preview::{build_preview_page, parse_name_answers};
use super::{VillageContext, load_authorised_village};
use app::blocking::run_blocking;
use app::error::RefusalMessage;
use app::table_errors::describe_row_errors;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::people::membership::MembershipRefusal;
use civic::people::place::PlaceNameInput;
use civic::people::roll_import::{ImportScope, build_changes_from_import_plan};
use civic::people::standing::StaffRole;
use civic::people::standing::{Action, Visibility};
use civic::people::table::RowError;
use civic::record::AuditVerb;
use civic::refusal::RefusalKind;
use civic::time::Day;
use civic::token::StrEnum;
use importers::roll::columns::RESIDENT_REGISTER_COLUMNS;
use importers::roll::guess::guess_by_values;
use importers::roll::planning::{ImportChoices, plan_chosen_import};
use importers::roll::review::{ADD_HAMLET_PREFIX, review_register};
use std::sync::Arc;
use store::people::roll_import::{self as rows, ResidentRegisterSnapshot};
use store::people::sound::list_name_sounds;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, read_guessed_table_upload};

#[derive(Template)]
#[template(path = "people/roll/import.html")]
struct ImportPage {
    layout: PageLayout,
    form: FormState,
    code: String,
    name: String,
    faults: Vec<String>,
}

fn build_import_page(
    ctx: &RequestContext,
    village: &VillageContext,
    form: FormState,
    faults: &[RowError],
) -> ImportPage {
    ImportPage {
        layout: village.page_layout(ctx),
        form,
        code: village.own.code.to_string(),
        name: village.own.name.clone(),
        faults: describe_row_errors(&ctx.locale(), faults, &ctx.today),
    }
}

pub(super) async fn show_import_form(ctx: RequestContext, fields: FormState) -> Result<Response> {
    let (village, _) = load_authorised_village(&ctx, fields.value("village")).await?;
    let form = FormState::empty(&ctx.app).with_value("extent", ImportScope::Additions.as_str());
    Page(build_import_page(&ctx, &village, form, &[])).render_ok()
}

/// Parses the optional first day in the household register, which must not be in the future.
fn parse_registered_since_day(ctx: &RequestContext, fields: &mut FormState) -> Option<Day> {
    let day = fields.parse_optional_day("since", &ctx.locale()).flatten();
    if day > Some(ctx.today) {
        fields.add_refusal_error(
            &MembershipRefusal::SinceTooLate { latest: ctx.today },
            "since",
            &ctx.locale(),
            &ctx.today,
        );
    }
    day
}

/// Reads the table, asks about its doubtful rows, and adds the hamlets that the person asked for.
async fn read_register_upload(
    ctx: &RequestContext,
    village: &VillageContext,
    form: &mut FormState,
) -> Result<Option<String>> {
    let (id, today, only_adds) = (village.own.id, ctx.today, form.has_value("extent", ImportScope::Additions.as_str()));
    let held = ctx.read_transaction(move |tx| Ok(rows::load_snapshot(tx, id, today)?)).await?;
    let held = Arc::new(held);
    let known = Arc::clone(&held);
    let guess = Box::new(move |guess: &_| guess_by_values(guess, &known.as_current_register(), today));
    let text =
        read_guessed_table_upload(ctx, form, RESIDENT_REGISTER_COLUMNS, id.uuid(), guess, move |table, review| {
            review_register(table, review, &held.as_current_register(), only_adds, today, list_name_sounds);
        })
        .await?;

    let answers = form.table_step.answers.iter();
    let names: Vec<String> =
        answers.filter_map(|answer| answer.strip_prefix(ADD_HAMLET_PREFIX)).map(str::to_owned).collect();
    if text.is_none() || names.is_empty() {
        return Ok(text);
    }
    let path: Vec<_> = village.ancestors.iter().map(|one| one.id).collect();
    let role = ctx.with_checked_action(Action::ArrangePlaces).authorise(&path, Visibility::Public)?;
    let written = ctx.write_transaction(role, store::UnauditedWriteReason::Nothing, move |uow| {
        for name in &names {
            let siblings = store::people::place::list_children_including_ended(uow.tx, id)?;
            let hamlet = uow.get(id)?.create_child(
                uow.new_id(),
                PlaceNameInput { name, letters: "", lettered: None },
                "",
                &siblings,
                uow.today,
            )?;
            uow.insert(&hamlet, AuditVerb::Create)?;
        }
        Ok(())
    });
    Ok(form.catch_refusal_as_field_error(written.await, "table", ctx)?.and(text))
}

/// Renders the preview, or the form again with the table's errors.
async fn render_preview(
    ctx: &RequestContext,
    village: &VillageContext,
    form: FormState,
    extent: ImportScope,
    since: Option<Day>,
) -> Result<Response> {
    let (id, today, source) = (village.own.id, ctx.today, form.value("table").to_owned());
    let held: ResidentRegisterSnapshot =
        ctx.read_transaction(move |tx| Ok(rows::load_snapshot(tx, id, today)?)).await?;
    let choices = ImportChoices { extent, since: held.backdate_options(since), answers: parse_name_answers(&form) };
    let (plan, held) = run_blocking(move || {
        let plan = plan_chosen_import(&source, &held.as_current_register(), &choices, today);
        Ok::<_, Error>((plan, held))
    })
    .await?;
    match plan {
        Err(faults) => Page(build_import_page(ctx, village, form, &faults)).render_unprocessable(),
        Ok(plan) if form.is_valid() => Page(build_preview_page(ctx, village, &held, form, &plan)).render_ok(),
        Ok(plan) => Page(build_preview_page(ctx, village, &held, form, &plan)).render_unprocessable(),
    }
}

pub(super) async fn preview_import(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (village, _) = load_authorised_village(&ctx, fields.value("village")).await?;
    let extent = fields.parse_enum::<ImportScope>("extent", &ctx.locale());
    let since = parse_registered_since_day(&ctx, &mut fields);
    let source = read_register_upload(&ctx, &village, &mut fields).await?;
    match extent.filter(|_| source.is_some() && fields.is_valid()) {
        Some(extent) => render_preview(&ctx, &village, fields, extent, since).await,
        None => Page(build_import_page(&ctx, &village, fields, &[])).render_unprocessable(),
    }
}

/// Imports a previewed table. If the household register has changed since the preview, shows a new preview instead.
pub(super) async fn apply_import(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (village, role) = load_authorised_village(&ctx, fields.value("village")).await?;
    let extent = fields.parse_enum::<ImportScope>("extent", &ctx.locale()).ok_or(Error::Malformed)?;
    let since = parse_registered_since_day(&ctx, &mut fields);
    let Some(source) = read_register_upload(&ctx, &village, &mut fields).await? else {
        return Page(build_import_page(&ctx, &village, fields, &[])).render_unprocessable();
    };
    if !fields.is_valid() {
        return Page(build_import_page(&ctx, &village, fields, &[])).render_unprocessable();
    }
    if fields.table_step.is_redrawn {
        return render_preview(&ctx, &village, fields, extent, since).await;
    }

    let done = save_imported_residents(&ctx, &village, role, &fields, source, extent, since).await;
    match done {
        Err(Error::Refused(answer)) if [STALE_PREVIEW_MESSAGE_KEY, UNANSWERED_MESSAGE_KEY].contains(&answer.key) => {
            fields.add_error("table", ctx.locale().t(answer.key));
            render_preview(&ctx, &village, fields, extent, since).await
        }
        other => other,
    }
}

/// Translation key of the error shown when the household register changed after the preview.
const STALE_PREVIEW_MESSAGE_KEY: &str = "import-changed";
const UNANSWERED_MESSAGE_KEY: &str = "import-names-unanswered";

async fn save_imported_residents(
    ctx: &RequestContext,
    village: &VillageContext,
    role: Option<StaffRole>,
    fields: &FormState,
    source: String,
    extent: ImportScope,
    since: Option<Day>,
) -> Result<Response> {
    let (id, shown) = (village.own.id, fields.read_shown());
    let answers = parse_name_answers(fields);
    let to = format!("/roll?village={}", village.own.code);
    idempotent_write(ctx, role, fields, move |uow| {
        let held = rows::load_snapshot(uow.tx, id, uow.today)?;
        let refuse = |key| {
            let kind = RefusalKind::Conflict;
            Error::Refused(Box::new(RefusalMessage { kind, key, values: Vec::new(), field: None, rule: None }))
        };

        let choices = ImportChoices { extent, since: held.backdate_options(since), answers: answers.clone() };
        let plan = plan_chosen_import(&source, &held.as_current_register(), &choices, uow.today)
            .map_err(|_| refuse(STALE_PREVIEW_MESSAGE_KEY))?;
        if plan.awaits_answers() {
            return Err(refuse(UNANSWERED_MESSAGE_KEY));
        }
        if !shown.has_content(&plan.digest()) || plan.is_empty() {
            return Err(refuse(STALE_PREVIEW_MESSAGE_KEY));
        }

        let changes =
            build_changes_from_import_plan(&plan, &held.as_current_register(), extent, uow.today, uow.now, uow.chance);
        rows::save_changes(uow, &changes)?;
        Ok(to.clone())
    })
    .await
}
