//! Handlers for pledges, which residents make online, through a helper, or on a printed sheet.

use super::form::{ContributionFormOptions, read_contribution_form};
use crate::build::project::load_authorised_project;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::contribution::{
    self as law, ContributionChannel, ContributionEntryMetadata, ContributionKind, Giver,
};
use civic::ground::Grounded;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use pdf::document::{ColumnLayout, DocumentPart, PrintableDocument};
use store::lifecycle::matter;
use store::limit;
use web::parts::place::format_letterhead;
use web::parts::project::ProjectData;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, render_pdf, wants_pdf};

/// The maximum number of pledges per account and hour.
const HOURLY_PLEDGES_MAX: i64 = 20;
const HOUR_MS: i64 = 3_600_000;

#[derive(Template)]
#[template(path = "build/contribution/pledge.html")]
struct PledgePage {
    layout: PageLayout,
    form: FormState,
    about: String,
    title: String,
    back: String,
    action: String,
    print: String,
    /// The current user's name as a resident. Only residents can pledge on this page.
    name: Option<String>,
    /// Whether the project accepts contributions.
    takes: bool,
    kinds: Vec<(String, String)>,
    choices: Option<ContributionFormOptions>,
}

fn build_pledge_page(ctx: &RequestContext, loaded: &ProjectData, form: FormState) -> Page<PledgePage> {
    let w = ctx.locale();
    let id = loaded.project.id;
    let resident = ctx.signed.as_deref().and_then(|signed| signed.resident.as_ref());
    Page(PledgePage {
        about: loaded.matter_caption(&w),
        title: ctx.locale().format_title(&loaded.project),
        back: format!("/projects/{id}"),
        action: format!("/projects/{id}/pledge"),
        print: format!("/projects/{id}/pledge/print"),
        name: resident.and_then(|resident| resident.name.clone()),
        takes: loaded.project.takes_help(),
        kinds: ContributionKind::ALL
            .iter()
            .map(|kind| (format!("/projects/{id}/pledge?kind={}", kind.as_str()), w.enum_label(*kind)))
            .collect(),
        choices: ContributionKind::parse(form.value("kind"))
            .map(|kind| ContributionFormOptions::new(&loaded.project, kind, &w)),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    })
}

/// Shows the pledge form, which asks first for the kind of contribution, then for the amount.
pub(super) async fn show_pledge_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).with_value("kind", asked.value("kind"));
    build_pledge_page(&ctx, &loaded, form).render_ok()
}

/// Creates a pledge. A pledge made through a helper counts as the resident's own.
pub(super) async fn create_pledge(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    let w = ctx.locale();
    let resident = ctx.signed.as_deref().and_then(|signed| signed.resident.clone());
    let kind = ContributionKind::parse(form.value("kind"));
    let organisation = ctx.acting_organisation().filter(|own| own.is_at_work());
    let role = organisation.map(|_| StaffRole::Organisation);
    let giver = resident
        .as_ref()
        .map(|one| Giver::Resident(one.id))
        .or(organisation.map(|own| Giver::Organisation(own.name.clone())));
    if giver.is_none() {
        form.add_error("kind", w.t("pledge-no-resident"));
    } else if kind.is_none() {
        form.add_error("kind", w.t("field-choose"));
    }
    if let (Some(giver), Some(kind), true) = (giver, kind, form.is_valid()) {
        let (id, sent) = (loaded.project.id, form.clone());
        let channel =
            if resident.is_none_or(|one| one.own) { ContributionChannel::Web } else { ContributionChannel::Helper };
        let limited = ctx.user_write_rate_limit_key("pledge");
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            if let Some(subject) = &limited
                && !limit::try_consume_attempt(uow.tx, subject, uow.now, HOUR_MS, HOURLY_PLEDGES_MAX)?
            {
                return Err(Error::TooMany);
            }
            let planned = uow.get(id)?;
            let with = ContributionEntryMetadata {
                id: uow.new_id(),
                by: uow.actor.account,
                channel,
                today: uow.today,
                now: uow.now,
            };
            let giver = (giver.clone(), sent.has_value("named", "1"));
            let made =
                law::create_pledge(&planned.in_force().refuse()?, giver, &read_contribution_form(&sent, kind), &with)?;
            uow.insert(&made, AuditVerb::Create)?;
            matter::touch_last_activity_by_resident(uow.tx, made.matter, uow.now)?;
            Ok(format!("/projects/{id}/book?pledged=1"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "kind", &ctx)? {
            return Ok(done);
        }
    }
    build_pledge_page(&ctx, &loaded, form).render_unprocessable()
}

#[derive(Template)]
#[template(path = "build/contribution/sheet.html")]
struct PledgeSheetPage {
    layout: PageLayout,
    organ: String,
    title: String,
    number: String,
    back: String,
}

/// Blank rows on the printed sheet.
const PLEDGE_SHEET_BLANK_ROWS: usize = 12;
const ROW_HEIGHT_MM: u32 = 13;

impl PledgeSheetPage {
    fn to_printable_sheet(&self) -> PrintableDocument {
        let t = |key: &str| self.layout.t(key);
        let head = ["who", "money", "work", "things", "named", "sign"].map(|key| t(&format!("pledge-sheet-{key}")));
        PrintableDocument {
            name: format!("{} {}", t("pledge-sheet"), self.number),
            organ: self.organ.clone(),
            title: t("pledge-sheet"),
            about: vec![format!("{} {}", self.number, self.title)],
            parts: vec![
                DocumentPart::paragraph(t("pledge-sheet-text")),
                DocumentPart::Table {
                    caption: String::new(),
                    columns: vec![ColumnLayout::Text; head.len()],
                    rows: vec![vec![String::new(); head.len()]; PLEDGE_SHEET_BLANK_ROWS],
                    head: head.to_vec(),
                    sum: Vec::new(),
                    tall: ROW_HEIGHT_MM,
                },
                DocumentPart::paragraph(t("pledge-sheet-note")),
                DocumentPart::Signs {
                    words: ["pledge-sheet-taker", "pledge-sheet-second", "book-day"].map(t).to_vec(),
                },
            ],
            ..PrintableDocument::default()
        }
    }
}

/// Prints the paper pledge sheet for people without a phone. A paper pledge counts the same as an online one.
pub(super) async fn print_pledge_sheet(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    if !loaded.project.ground.holds() {
        return Ok(web::redirect_see_other(&format!("/projects/{}", loaded.project.id)));
    }

    let page = PledgeSheetPage {
        organ: format_letterhead(&loaded.ancestors),
        title: ctx.locale().format_title(&loaded.project),
        number: loaded.matter_number(),
        back: format!("/projects/{}", loaded.project.id),
        layout: PageLayout::new(&ctx).with_print_style("sheet rows"),
    };
    if wants_pdf(&asked) { render_pdf(&ctx, "pledge", page.to_printable_sheet()).await } else { Page(page).render_ok() }
}
