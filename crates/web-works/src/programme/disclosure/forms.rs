//! The form for reviewing and posting a disclosure.

use super::parse_disclosure_id;
use accounting::month_end::MonthEndRefusal;
use app::programme::disclosure::draft::{DisclosureDraft, build_disclosure_draft};
use app::programme::disclosure::format_disclosure_title;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::DisclosureId;
use civic::people::place::{PlaceLevel, find_village};
use civic::people::standing::StaffRole;
use civic::programme::announcement::{
    self as law, NewAnnouncementInput, ORIGINAL_TEXT_CHARS_MAX, PLAIN_TEXT_CHARS_MAX,
};
use civic::programme::disclosure::{Disclosure, DisclosureKind};
use civic::record::AuditVerb;
use store::Tx;
use store::cash::month_end::disclosure::load_months_in_disclosure;
use web::parts::place::{EntityWithPlace, load_authorised_entity};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "programme/disclosure/hang-out.html")]
struct PublishDisclosurePage {
    layout: PageLayout,
    form: FormState,
    title: String,
    due: String,
    over: bool,
    why: String,
    details_hint: String,
    /// The part of the disclosure's text that is generated from the cash book.
    booked: Option<String>,
    /// Why the disclosure cannot be posted yet, and the URL of the cash book's month list.
    waiting: Option<(String, String)>,
    action: String,
    back: String,
    plain_max: usize,
    details_max: usize,
}

fn load_disclosure(tx: &mut Tx<'_>, id: DisclosureId) -> Result<EntityWithPlace<Disclosure>> {
    let one = tx.get(id)?;
    let village = one.village;
    EntityWithPlace::load(tx, one, village)
}

async fn load_draft(ctx: &RequestContext, one: &Disclosure) -> Result<DisclosureDraft> {
    let (w, one) = (ctx.locale(), one.clone());
    ctx.read_transaction(move |tx| build_disclosure_draft(tx, &w, &one)).await
}

fn build_publish_disclosure_page(
    ctx: &RequestContext,
    loaded: &EntityWithPlace<Disclosure>,
    made: &DisclosureDraft,
    days: u16,
    form: FormState,
) -> Page<PublishDisclosurePage> {
    let (w, one, today) = (ctx.locale(), &loaded.noun, ctx.today);
    let booked = made.from_book.then(|| made.details.clone());
    Page(PublishDisclosurePage {
        waiting: made
            .waiting
            .clone()
            .map(|(month, href)| (w.refusal_message(&MonthEndRefusal::Unchecked { month }, &today), href)),
        title: format_disclosure_title(&w, one.kind, one.period),
        due: w.t1("disclosure-due", "day", w.format_day(&one.period.due, &today)),
        over: one.is_overdue(today),
        why: w.t1("disclosure-why", "n", days),
        details_hint: w.t(match one.kind {
            DisclosureKind::General => "disclosure-details-hint",
            DisclosureKind::Finance => "disclosure-details-money-hint",
        }),
        action: format!("/disclosures/{}/hang-out", one.id),
        back: format!("/disclosures?at={}", loaded.place_code()),
        plain_max: PLAIN_TEXT_CHARS_MAX,
        details_max: ORIGINAL_TEXT_CHARS_MAX.saturating_sub(booked.as_ref().map_or(0, |text| text.chars().count() + 2)),
        booked,
        form,
        layout: loaded.page_layout(ctx),
    })
}

/// Shows the generated draft for review.
pub(super) async fn show_publish_disclosure_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_entity(&ctx, parse_disclosure_id(&id)?, load_disclosure).await?;
    let one = &loaded.noun;
    if let Some(by) = one.announcement {
        return Ok(redirect_see_other(&format!("/announcements/{by}")));
    }
    let rules = ctx.app.rules(ctx.county.id).await?;
    let days = rules.rules_in_force_at(&loaded.place_path(), ctx.today).decision_posting_days().refuse()?.value;
    let made = load_draft(&ctx, one).await?;
    let form = FormState::empty(&ctx.app)
        .with_value("plain", made.plain.as_str())
        .with_value("original", if made.from_book { "" } else { made.details.as_str() })
        .with_value("until", ctx.today.period_end(days).to_string());
    build_publish_disclosure_page(&ctx, &loaded, &made, days, form).render_ok()
}

fn build_announcement_input(
    w: &Locale,
    one: &Disclosure,
    role: Option<StaffRole>,
    form: &FormState,
    until: civic::time::Day,
) -> NewAnnouncementInput {
    NewAnnouncementInput {
        place: one.village,
        level: PlaceLevel::Village,
        role,
        title: format_disclosure_title(w, one.kind, one.period),
        plain: form.value("plain").to_owned(),
        original: form.value("original").to_owned(),
        document: String::new(),
        until,
        happens: None,
    }
}

/// Posts the disclosure as an announcement of the village.
pub(super) async fn publish_disclosure(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_entity(&ctx, parse_disclosure_id(&id)?, load_disclosure).await?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let days = rules.rules_in_force_at(&loaded.place_path(), ctx.today).decision_posting_days().refuse()?;
    let (w, made) = (ctx.locale(), load_draft(&ctx, &loaded.noun).await?);
    if let Some(until) = form.parse_day("until", &w).filter(|_| made.waiting.is_none()) {
        let mut said = build_announcement_input(&w, &loaded.noun, role, &form, until);
        if let Some(successor) = find_village(&loaded.ancestors).filter(|village| village.id != said.place) {
            said.place = successor.id;
            said.title = format!("{} {}", loaded.ancestors.first().map_or("", |own| &own.name), said.title);
        }
        if made.from_book {
            said.original = format!("{}\n\n{}", made.details, said.original);
        }
        let (id, asked) = (loaded.noun.id, days.clone());
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let owed = uow.get(id)?;
            if let Some((month, _)) = load_months_in_disclosure(uow.tx, &owed)?.waiting {
                return Err(Error::refused(&MonthEndRefusal::Unchecked { month }));
            }

            let new = uow.new_id();
            let made = law::create_announcement(new, &said, uow.today, uow.now)?;
            let disclosed = owed.publish_as_announcement(&made, asked.clone()).refuse()?;
            uow.insert(&made, AuditVerb::Create)?;
            uow.update(&disclosed, AuditVerb::Post)?;
            Ok(format!("/announcements/{new}"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "plain", &ctx)? {
            return Ok(done);
        }
    }
    build_publish_disclosure_page(&ctx, &loaded, &made, days.value, form).render_unprocessable()
}
