//! The form for creating or rewriting a bill.

use super::detail::{
    BillAttachmentView, build_attachment_views, list_photo_flags, load_authorised_bill_without_detail,
};
use app::cash::bill::{bill_list_url, bill_url};
use app::cash::load::CashbookWithPlace;
use app::cash::names::fund_display_name;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::{ApprovalPath, BILL_ATTACHMENTS_MAX, Bill, BillForm, BillRefusal, BillState, BillSubjectKind};
use civic::cash::movement::{CashCategory, CategoryGroup};
use civic::id::{FileId, Id};
use civic::money::Fen;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::cash::bill::{self, BillChargeTarget};
use store::cash::purse;
use store::files::FileKind;
use uuid::Uuid;
use web::parts::bill::{new_bill_url, notify_staff_of_next_step, read_bill_form};
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, Page, PageLayout, RequestContext, StoredPhoto, idempotent_write, save_documents, save_photos};

#[derive(Template)]
#[template(path = "cash/bill/form.html")]
struct BillFormPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    about: String,
    back: String,
    action: String,
    lead: String,
    /// The bill's existing attachments.
    papers: Vec<BillAttachmentView>,
    purses: Vec<(String, String)>,
    items: Vec<(String, String)>,
    lines: Vec<(String, String)>,
}

impl BillFormPage {
    fn list_second_purses(&self) -> Vec<(String, String)> {
        [(String::new(), self.layout.t("bill-second-none"))].into_iter().chain(self.purses.iter().cloned()).collect()
    }

    /// Whether a rarely used field is shown: it has a value or an error.
    fn should_show_optional_field(&self, name: &str) -> bool {
        !self.form.value(name).is_empty() || self.form.error_for(name).is_some()
    }
}

/// Parses what the bill pays for from the query parameters.
pub(super) fn parse_bill_target(asked: &FormState) -> Result<BillChargeTarget> {
    let id = |name: &str| {
        Some(asked.value(name)).filter(|id| !id.is_empty()).map(|id| Uuid::try_parse(id).map_err(|_| Error::NotFound))
    };
    for kind in BillSubjectKind::ALL.iter().copied() {
        if let Some(id) = id(kind.as_str()) {
            return Ok(BillChargeTarget::Subject(kind, id?));
        }
    }
    Ok(id("project").transpose()?.map_or(BillChargeTarget::Book, |id| BillChargeTarget::Project(id.into())))
}

/// Like `parse_bill_target`, from the request's own URL.
fn parse_target_from_url(ctx: &RequestContext) -> Result<BillChargeTarget> {
    let query = ctx.here.split_once('?').map_or("", |(_, query)| query);
    parse_bill_target(&FormState::from_pairs(form_urlencoded::parse(query.as_bytes()).into_owned().collect()))
}

/// Reads the form's photos and documents. Errors are attached to their fields.
pub(crate) async fn read_uploads(ctx: &RequestContext, form: &mut FormState) -> Result<Vec<StoredPhoto>> {
    let mut papers = save_photos(ctx, form, "photos", (0, BILL_ATTACHMENTS_MAX)).await?;
    papers.extend(save_documents(ctx, form, "files", BILL_ATTACHMENTS_MAX).await?);
    Ok(papers)
}

pub(super) fn insert_upload_rows(uow: &mut UnitOfWork<'_, '_>, papers: &[StoredPhoto]) -> Result<Vec<FileId>> {
    papers.iter().map(|one| Ok(one.insert_row(uow.tx, FileKind::Scan, uow.now, uow.chance)?)).collect()
}

/// An invoice that draws on two purses becomes two bills, each a part of its whole.
fn split_between_purses(form: &mut FormState, w: &app::Locale) -> Vec<BillForm> {
    let first = read_bill_form(form);
    let is_split = ["second_purse", "second_amount"].iter().any(|name| !form.value(name).trim().is_empty());
    let Some(all) = Fen::parse_positive_yuan(&first.amount).filter(|_| is_split) else { return vec![first] };
    let purse = Id::parse(form.value("second_purse")).filter(|id| Some(*id) != first.purse);
    if purse.is_none() {
        form.add_error("second_purse", w.t("bill-second-purse-other"));
    }
    let Some(part) = Fen::parse_positive_yuan(form.value("second_amount")).filter(|part| *part < all) else {
        form.add_error("second_amount", w.t1("bill-second-amount-below", "money", w.format_money(&all)));
        return Vec::new();
    };
    let whole = if first.whole.trim().is_empty() { &first.amount } else { &first.whole };
    [(first.purse, Fen::new(all.as_i64() - part.as_i64())), (purse, part)]
        .map(|(purse, amount)| BillForm { purse, amount: amount.to_string(), whole: whole.clone(), ..first.clone() })
        .into()
}

/// Builds the bill form. `old` is the bill being rewritten, if any.
async fn build_form_page(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    about: BillChargeTarget,
    old: Option<&Bill>,
    form: FormState,
) -> Result<Page<BillFormPage>> {
    let (w, book) = (ctx.locale(), loaded.book.id);
    let own = old.cloned();
    let (ground, purses, photos) = ctx
        .read_transaction(move |tx| {
            let photos = own.as_ref().map(|one| list_photo_flags(tx, one)).transpose()?.unwrap_or_default();
            Ok((bill::load_bill_form_choices(tx, book, about)?, purse::list_by_book(tx, book)?, photos))
        })
        .await?;
    let own = old.map(|old| bill_url(old.id));
    let purse = |(id, free): &(_, Fen)| {
        let name = fund_display_name(&w, purses.iter().find(|one| one.purse.id == *id)?);
        Some((id.to_string(), w.t2("bill-purse-free", "purse", name, "free", w.format_money(free))))
    };
    let unchosen = |key: &str| (String::new(), w.t(key));
    let spending = CashCategory::ALL
        .iter()
        .filter(|item| item.category_group() == CategoryGroup::Spending && **item != CashCategory::Dividend)
        .map(|item| (item.as_str().to_owned(), w.enum_label(*item)));
    let lines = ground.lines.iter().map(|name| (name.clone(), name.clone()));
    Ok(Page(BillFormPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors).barring(
            "write",
            &(loaded.book.check_takes_typed_bills(ctx.today).err().map(BillRefusal::Cash))
                .or((!ground.open).then_some(BillRefusal::NotOpen))
                .filter(|_| old.is_none()),
        ),
        title: w.t(if old.is_some() { "bill-correct" } else { "bill-new" }),
        about: w.join_list(&[
            &loaded.name(&w),
            &ground.title.as_ref().map(|title| w.format_title(title)).unwrap_or_default(),
        ]),
        back: own.clone().unwrap_or_else(|| bill_list_url(book)),
        action: own.map_or_else(|| new_bill_url(book, about), |own| format!("{own}/correct")),
        lead: match (old, ground.way) {
            (Some(_), _) => w.t("bill-correct-lead"),
            (None, ApprovalPath::Short) => w.enum_label(ApprovalPath::Short),
            (None, _) => w.t("bill-new-lead"),
        },
        papers: old.map(|old| build_attachment_views(old, &photos, &w)).unwrap_or_default(),
        purses: ground.purses.iter().filter_map(purse).collect(),
        items: if ground.item.is_some() {
            Vec::new()
        } else {
            [unchosen("bill-choose")].into_iter().chain(spending).collect()
        },
        lines: if ground.lines.is_empty() {
            Vec::new()
        } else {
            [unchosen("bill-no-line")].into_iter().chain(lines).collect()
        },
        form,
    }))
}

pub(super) async fn show_new_bill_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let mut form = FormState::empty(&ctx.app).with_value("day", ctx.today.to_string());
    if let Some(like) = civic::id::BillId::parse(asked.value("like")) {
        let earlier = ctx.read_transaction(move |tx| Ok(tx.get(like)?)).await?;
        if earlier.cashbook == loaded.book.id && !earlier.says.personal {
            form = form
                .with_value("purpose", earlier.says.purpose)
                .with_value("payee", earlier.says.payee)
                .with_value("purse", earlier.says.purse.to_string())
                .with_value("item", earlier.says.item.as_str());
        }
    }
    if let BillChargeTarget::Project(project) = parse_bill_target(&asked)? {
        let book = loaded.book.clone();
        ctx.read_transaction(move |tx| crate::cashbook::refuse_project_outside_books(tx, &book, project)).await?;
    }
    build_form_page(&ctx, &loaded, parse_bill_target(&asked)?, None, form).await?.render_ok()
}

pub(super) async fn create_bill(ctx: RequestContext, Path(id): Path<String>, mut f: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_cashbook(&ctx, &id).await?;
    let (about, book, papers) = (parse_target_from_url(&ctx)?, loaded.book.id, read_uploads(&ctx, &mut f).await?);
    let forms = split_between_purses(&mut f, &ctx.locale());
    if f.is_valid() {
        let (app, rules) = (ctx.app.clone(), ctx.app.rules(ctx.county.id).await?);
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let mut next = bill_list_url(book);
            for form in &forms {
                let files = insert_upload_rows(uow, &papers)?;
                let made = bill::insert_new_bill(uow, &rules, book, about, form, &files)??;
                notify_staff_of_next_step(uow, &app, &made)?;
                if forms.len() == 1 {
                    next = bill_url(made.id);
                }
            }
            Ok(next)
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "purpose", &ctx)? {
            return Ok(done);
        }
    }
    build_form_page(&ctx, &loaded, about, None, f).await?.render_unprocessable()
}

fn list_bill_values(bill: &Bill) -> FormState {
    let says = &bill.says;
    let on_paper = bill.witness.as_ref().filter(|one| one.account.is_none());
    FormState::default()
        .with_value("purpose", says.purpose.as_str())
        .with_value(
            if says.personal { "person" } else { "payee" },
            if says.payees.is_empty() { says.payee.as_str() } else { "" },
        )
        .with_value("payees", says.payees.as_str())
        .with_value("amount", says.amount.to_string())
        .with_value("whole", says.whole.map(|whole| whole.to_string()).unwrap_or_default())
        .with_value("day", says.dated.to_string())
        .with_value("receipt", says.receipt.clone().unwrap_or_default())
        .with_value("purse", says.purse.to_string())
        .with_value("item", says.item.as_str())
        .with_value("line", says.line.clone().unwrap_or_default())
        .with_value("witness", on_paper.map(|one| one.name.clone()).unwrap_or_default())
}

pub(super) async fn show_rewrite_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (old, loaded, _) = load_authorised_bill_without_detail(&ctx, &id).await?;
    let one = &old;
    if !matches!(one.state, BillState::Signing | BillState::Returned) {
        return Err(Error::refused(&BillRefusal::State { state: one.state }));
    }
    build_form_page(
        &ctx,
        &loaded,
        BillChargeTarget::from_bill(one),
        Some(&old),
        FormState::empty(&ctx.app).showing(&list_bill_values(one)).showing_content(&one.papers),
    )
    .await?
    .render_ok()
}

pub(super) async fn rewrite_bill(ctx: RequestContext, Path(id): Path<String>, mut f: FormState) -> Result<Response> {
    let (old, loaded, role) = load_authorised_bill_without_detail(&ctx, &id).await?;
    let (one, papers) = (&old, read_uploads(&ctx, &mut f).await?);
    if f.is_valid() {
        let (app, rules, form, id) = (ctx.app.clone(), ctx.app.rules(ctx.county.id).await?, read_bill_form(&f), one.id);
        let ticked = (1_usize..).zip(&one.papers).filter(|(n, _)| f.has_value("strike", &n.to_string()));
        let struck: Vec<FileId> = ticked.map(|(_, paper)| paper.file).collect();
        let (shown, strikes_papers) = (f.read_shown(), !struck.is_empty());

        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let before = uow.get(id)?;
            let files = insert_upload_rows(uow, &papers)?;
            let made = bill::rewrite_unapproved_bill(uow, &rules, id, &form, (&struck, &files))??;

            shown.check(&list_bill_values(&before))?;
            if before.state == BillState::Signing && is_same_request(&before, &made) {
                return Err(Error::invalid("form-unchanged", Some("form")));
            }
            // Papers are struck by their position.
            if strikes_papers {
                shown.check_content(&before.papers)?;
            }

            notify_staff_of_next_step(uow, &app, &made)?;
            Ok(bill_url(id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "purpose", &ctx)? {
            return Ok(done);
        }
    }
    build_form_page(&ctx, &loaded, BillChargeTarget::from_bill(one), Some(&old), f.showing_content(&one.papers))
        .await?
        .render_unprocessable()
}

/// Writing a bill anew ends its signatures, which a form without a change must not do.
fn is_same_request(before: &Bill, rewritten: &Bill) -> bool {
    list_bill_values(before).pairs() == list_bill_values(rewritten).pairs()
        && (&before.papers, before.order, before.way) == (&rewritten.papers, rewritten.order, rewritten.way)
        && before.handler.account == rewritten.handler.account
}
