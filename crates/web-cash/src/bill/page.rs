//! The page of a bill, with the forms for the steps that the current user can take.

use super::detail::{
    BillAttachmentView, BillDetailRow, BillSignatureView, BillWithCashbook, load_authorised_bill,
    load_authorised_bill_without_detail,
};
use super::labels;
use app::blocking::run_blocking;
use app::cash::bill::bill_list_url;
use app::cash::names::account_display_name;
use app::record::rules::labels::rule_href;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::{Bill, BillHistoryEntryKind, BillRefusal, BillState, BillStep, ResolutionCover, SignerRole};
use civic::cash::till::CashOrBankKind;
use civic::id::PlaceId;
use civic::people::standing::Action;
use civic::people::standing::StaffRole;
use civic::record::EntityKind;
use civic::steps::Steps;
use civic::title::Title;
use civic::token::StrEnum;
use store::cash::bill;
use store::files;
use web::parts::bill::build_bill_items;
use web::pattern::{HistoryLine, Link, Record, RecordSubject};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, download_response, serve_private_photo};

/// The most bills of the same payee that the page lists.
const SAME_PAYEE_BILLS_SHOWN_MAX: usize = 20;

/// The form with which the current user signs.
struct SignForm {
    /// The last segment of the form's URL.
    step: &'static str,
    /// The button label; `None` while a required agreement or resolution is missing, so that the bill cannot be signed
    /// yet.
    button: Option<String>,
}

#[derive(Template)]
#[template(path = "cash/bill/one.html")]
struct BillPage {
    record: Record,
    layout: PageLayout,
    /// The state of the rejected form; `sent` holds that form's name.
    form: FormState,
    sent: &'static str,
    /// The default values for all other forms on the page.
    blank: FormState,
    here: String,
    /// The reason why the bill was returned, sent back or withdrawn.
    reason: Option<String>,
    warnings: Vec<String>,
    /// Whether the reader must look at the bank before the page offers payment.
    awaits_bank: bool,
    signatures: Vec<BillSignatureView>,
    /// The bill's attachments; empty for public visitors.
    papers: Vec<BillAttachmentView>,
    facts: Vec<BillDetailRow>,
    /// Empty unless the reader's post signs bills.
    refunded_gifts: Vec<ListItemLinkView>,
    review: Vec<String>,
    rule: Option<String>,
    others: Vec<ListItemLinkView>,
    sign: Option<SignForm>,
    /// Whether the user can approve with the form that notes the agreements.
    approves_with_agreements: bool,
    is_checked: bool,
    /// Why the current user cannot give the next signature.
    barred: Option<String>,
    bodies: Vec<(String, String)>,
    /// Select options for linking a resolution; empty unless the current user can link one.
    resolutions: Vec<(String, String)>,
    /// Select options for the paying account; empty unless the current user can pay.
    tills: Vec<(String, String)>,
    cash_limit: String,
    pay_amount_hint: String,
    /// The other steps that the current user can take.
    steps: Vec<BillStep>,
    hand: String,
    not_received: Option<String>,
}

impl BillPage {
    fn form_state_for(&self, name: &str) -> &FormState {
        if self.sent == name { &self.form } else { &self.blank }
    }
    fn can_take_step(&self, step: BillStep) -> bool {
        self.steps.contains(&step)
    }
    fn describe_noting(&self) -> String {
        self.layout.t(if self.is_checked { "bill-agreed-after-check" } else { "bill-agreed-before-check" })
    }
    fn has_reason_error(&self, name: &str) -> bool {
        self.sent == name && self.form.error_for("reason").is_some()
    }
}

/// The last URL segment of a role's signing route, and the translation key of its button.
pub(super) const fn sign_route_and_button_key(role: SignerRole) -> (&'static str, &'static str) {
    match role {
        SignerRole::Handler | SignerRole::Witness => ("witness", "bill-sign-witness"),
        SignerRole::Checker => ("check", "bill-sign-checker"),
        SignerRole::Approver => ("approve", "bill-sign-approver"),
    }
}

pub(super) fn find_approving_post(ctx: &RequestContext, path: &[PlaceId]) -> StaffRole {
    if ctx.is_allowed(Action::KeepCash, path) { StaffRole::Committee } else { StaffRole::Township }
}

/// Whether the user's post may give the bill's signature in this role.
pub(super) fn has_signing_post(ctx: &RequestContext, path: &[PlaceId], bill: &Bill, role: SignerRole) -> bool {
    let post = if ctx.is_allowed(Action::CheckAccount, path) { StaffRole::Supervision } else { StaffRole::Township };
    ctx.is_allowed(role.required_permission(), path) && bill.check_post_may_sign(role, post).is_ok()
}

/// Renders the page, with status 422 if it shows a rejected form.
async fn build_record(ctx: &RequestContext, found: &BillWithCashbook) -> Result<Record> {
    let w = ctx.locale();
    let bill = &found.detail.bill;
    let book = found.loaded.book.id;
    let path = found.loaded.place_and_ancestor_ids();
    let may = |action| ctx.is_allowed(action, &path);
    let is_staff = may(Action::ReadBill);

    let mut record = Record::new(web::parts::bill::format_title(&w, bill), &w);
    record.set_state(web::parts::bill::state_label(&w, bill), web::parts::bill::choose_tag_kind(bill));
    record.head.crumbs = vec![Link::new(bill_list_url(book), found.loaded.name(&w))];
    record.head.location = Some(w.t1("bill-number", "n", bill.number));
    record.add_money("column-money", web::parts::bill::find_shown_amount(bill));
    record.add_fact("column-payee", web::parts::bill::payee_label(&w, bill, is_staff));
    record.add_fact("bill-day", w.format_full_day(&bill.says.dated));

    let is_repeatable = !bill.has_own_list() && !bill.is_copied() && !bill.says.personal && bill.paid.is_some();
    record.offer_page(
        may(Action::WriteBill) && is_repeatable,
        format!("{}/new?like={}", bill_list_url(book), bill.id),
        "bill-copy",
    );
    record.offer_page(
        may(Action::KeepCash) && bill.has_slips(),
        format!("/bills/{}/slips", bill.id),
        "bill-slips-print",
    );
    if let Some((_, id)) = bill.subject.filter(|_| bill.is_payout() && may(Action::ReadCash)) {
        record.add_related(format!("/distributions/{id}/keep"), "sharing-to-payout");
    }
    if let Some(n) = bill.bundle.filter(|_| is_staff) {
        record.related.push(Link::new(super::bundle::handover_batch_url(book, n), w.t1("bundle-print", "n", n)));
    }

    let notes = bill.notes.iter().rev().filter(|note| is_staff && note.kind != BillHistoryEntryKind::Agreed);
    record.history = notes
        .map(|note| HistoryLine {
            text: labels::format_note_heading(&w, note, ctx.today),
            facts: Vec::from_iter(note.words.clone()),
        })
        .collect();
    record.load_next_step(ctx, RecordSubject { noun: EntityKind::Bill, id: bill.id.uuid(), matter: None }).await?;
    Ok(record)
}

pub(super) async fn render_bill_page(
    ctx: &RequestContext,
    found: &BillWithCashbook,
    refused: Option<(&'static str, FormState)>,
) -> Result<Response> {
    let (w, today, path) = (ctx.locale(), ctx.today, found.loaded.place_and_ancestor_ids());
    let (detail, book) = (&found.detail, &found.loaded.book);
    let (one, facing) = (&detail.bill, &detail.facing);
    let could = |action| ctx.is_allowed(action, &path);
    let (staff, state) = (could(Action::ReadBill), one.state);

    let role = one.next_signer_role().filter(|role| has_signing_post(ctx, &path, one, *role));
    let agrees = state == BillState::Signing && one.approver.is_none() && could(Action::ApproveBill);
    let past_limit = one.check_spending_limits(&facing.limits, find_approving_post(ctx, &path)).err();
    let lacks_decided_sum = matches!(
        past_limit,
        Some(
            BillRefusal::ResolutionUsed { .. }
                | BillRefusal::NeedsDecidedSum { .. }
                | BillRefusal::DecidedByOtherBody
                | BillRefusal::ResolutionDoubtful
        )
    );
    // Other bills of a wrongly chosen resolution can be what passes the threshold.
    let may_be_wrong = one.resolution.is_some()
        && (matches!(past_limit, Some(BillRefusal::NeedsProject { .. }))
            || (!facing.resolved && one.project.is_none()));
    let names_resolution =
        agrees && (lacks_decided_sum || may_be_wrong || (facing.review.band.resolution && !facing.resolved));
    let needs_cover = facing.review.band.resolution;
    let (account, own) = (ctx.account().ok().filter(|_| role.is_some()), one.clone());
    let (signer, resolutions) = ctx
        .read_transaction(move |tx| {
            let signer = account.map(|id| bill::load_signer(tx, id, own.place, today)).transpose()?;
            Ok((signer, {
                let mut all = if agrees && !own.has_own_list() && (names_resolution || own.resolution.is_none()) {
                    bill::list_citable_resolutions(tx, &own, today)?
                } else {
                    Vec::new()
                };
                if needs_cover {
                    all.retain(|it| !matches!(bill::judge_cover(tx, &own, it, true), Ok(ResolutionCover::OtherBody)));
                }
                // An allocation counts as done only through its bills, however small they are.
                all.retain(|it| {
                    names_resolution
                        || tx.get(it.matter).is_ok_and(|about| about.kind == civic::stage::MatterKind::Allocation)
                });
                all
            }))
        })
        .await?;
    let barred = role.zip(signer).and_then(|(role, signer)| one.check_signer_may_sign(role, &signer).err());
    // The handler types a witness's name, and must not be able to silence a signer by that.
    let is_noted_witness = barred == Some(BillRefusal::Twice { role: SignerRole::Witness })
        && one.witness.as_ref().is_some_and(|witness| witness.account.is_none());
    let declines = role.filter(|_| barred.is_none() || is_noted_witness);
    let barred = if is_noted_witness { Some(BillRefusal::NotedWitness) } else { barred };

    let role = role.filter(|_| barred.is_none());
    let lacking = one
        .check_approvable(&facing.review, facing.resolved)
        .err()
        .or(past_limit.clone())
        .filter(|_| role == Some(SignerRole::Approver));

    let is_for_township = matches!(
        barred.as_ref().or(lacking.as_ref()),
        Some(
            BillRefusal::Own
                | BillRefusal::Late
                | BillRefusal::NeedsTownship { .. }
                | BillRefusal::WorksAddUp { .. }
                | BillRefusal::ResolutionDoubtful
        )
    ) || (lacking.is_some() && lacking == one.find_reason_for_township());
    // Whoever wrote or witnessed the bill cannot approve it, and the other members may be away.
    let has_signed = matches!(barred, Some(BillRefusal::Twice { .. } | BillRefusal::NotedWitness));
    let may_refer = is_for_township || (has_signed && find_approving_post(ctx, &path) == StaffRole::Committee);
    let mut steps = one.list_steps(could);
    steps.retain(|step| *step != BillStep::Refer || may_refer);

    let mut tills: Vec<_> = found.names.tills.iter().filter(|till| till.is_open()).collect();
    tills.sort_by_key(|till| till.kind == CashOrBankKind::CashBox);
    let is_payable = steps.contains(&BillStep::Pay) && facing.stop.is_none();
    let unpaid = one.clone();
    let awaits_bank = is_payable
        && ctx.read_transaction(move |tx| Ok(store::restore::bank_check::find_refusal(tx, &unpaid)?.is_some())).await?;
    tills.retain(|_| is_payable && !awaits_bank);
    let blank = FormState::empty(&ctx.app)
        .with_value("amount", one.says.amount.to_string())
        .with_value("day", one.paid.as_ref().map_or(today, |paid| book.clamp_to_open_period(paid.on)).to_string())
        .with_value("till", tills.first().map(|till| till.id.to_string()).unwrap_or_default());
    let (sent, form) = refused.unwrap_or_else(|| ("", FormState::default()));
    let came_back = matches!(state, BillState::Returned | BillState::SentBack | BillState::Withdrawn);

    let record = build_record(ctx, found).await?;
    let key_labels = ["bill-payee", "bill-day"].map(|key| w.t(key));
    let mut facts = detail.detail_rows(&w, &found.names, staff);
    facts.retain(|fact| !key_labels.contains(&fact.name));

    let page = BillPage {
        record,
        layout: PageLayout::for_place(ctx, &found.loaded.ancestors),
        here: app::cash::bill::bill_url(one.id),
        reason: one.notes.last().filter(|_| staff && came_back).and_then(|note| note.words.clone()),
        warnings: detail.warnings(&w, staff, ctx.today),
        signatures: detail.signature_views(&w, |day| w.format_day(day, &today), role.filter(|_| !is_for_township)),
        papers: if staff { detail.attachment_views(&w) } else { Vec::new() },
        facts,
        refunded_gifts: super::slips::list_refunded_gifts(ctx, one, &path).await?,
        review: detail.describe_required_review(&w, staff),
        rule: facing.rule.as_ref().map(rule_href),
        // Hide a private payee's other bills from the public, because one known bill would identify them all.
        others: build_bill_items(ctx, &path, &facing.others)
            .into_iter()
            .filter(|_| staff || !one.says.personal)
            .take(SAME_PAYEE_BILLS_SHOWN_MAX)
            .collect(),
        sign: declines.map(sign_route_and_button_key).map(|(step, key)| SignForm {
            step,
            button: (role.is_some() && lacking.is_none() && facing.stop.is_none()).then(|| w.t(key)),
        }),
        approves_with_agreements: role == Some(SignerRole::Approver) && !names_resolution && past_limit.is_none(),
        is_checked: one.checker.is_some(),
        not_received: (one.is_refund() && one.paid.is_some())
            .then(|| web::parts::bill::not_received_href(&found.loaded.ancestors)),
        barred: barred.or(lacking).map(|refusal| w.refusal_message(&refusal, &today)),
        bodies: one
            .bodies_yet_to_consent(&facing.review)
            .into_iter()
            .filter(|_| agrees)
            .map(|body| (body.as_str().to_owned(), w.enum_label(body)))
            .collect(),
        resolutions: resolutions
            .iter()
            .map(|one| {
                (
                    one.id.to_string(),
                    w.join_list(&[
                        &w.format_day(&one.resolved_on, &today),
                        &w.format_title(&Title::new(labels::truncate_text(&one.bare_text), one.ground)),
                    ]),
                )
            })
            .collect(),
        tills: tills.iter().map(|till| (till.id.to_string(), account_display_name(&w, till))).collect(),
        pay_amount_hint: if one.is_refund() { String::new() } else { w.t("bill-pay-amount-hint") },
        cash_limit: facing
            .spending
            .transfer_from
            .map(|from| w.t1("bill-transfer-from", "from", w.format_money(&from)))
            .unwrap_or_default(),
        steps,
        awaits_bank,
        hand: super::bundle::handover_batches_url(book.id),
        blank: blank.showing_content(&one.revision_number()),
        sent,
        form,
    };
    if sent.is_empty() { Page(page).render_ok() } else { Page(page).render_unprocessable() }
}

pub(super) async fn show_bill(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    render_bill_page(&ctx, &load_authorised_bill(&ctx, &id).await?, None).await
}

/// Serves one attachment. A document is sent only as a download, because a PDF can contain scripts.
pub(super) async fn download_attachment(
    ctx: RequestContext,
    Path((id, n)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let (bill, ..) = load_authorised_bill_without_detail(&ctx, &id).await?;
    let at = n.parse::<usize>().ok().and_then(|n| n.checked_sub(1));
    let id = at.and_then(|at| bill.papers.get(at)).ok_or(Error::NotFound)?.file;
    serve_paper(&ctx, id, &format!("bill-{}-{n}", bill.number), &asked).await
}

pub(crate) async fn serve_paper(
    ctx: &RequestContext,
    id: civic::id::FileId,
    name: &str,
    asked: &FormState,
) -> Result<Response> {
    let file = ctx.read_transaction(move |tx| Ok(files::get(tx, id)?)).await?;
    let (ending, media_type) = match file.media_type.as_str() {
        "application/pdf" => ("pdf", "application/pdf"),
        "application/ofd" => ("ofd", "application/ofd"),
        _ => return serve_private_photo(ctx, Some(id), asked).await,
    };
    let folder = ctx.app.setup().files.clone();
    let bytes = run_blocking(move || folder.read(&file.digest)).await?;
    Ok(download_response(&format!("{name}.{ending}"), media_type, bytes))
}
