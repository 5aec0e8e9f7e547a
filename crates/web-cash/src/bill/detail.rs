//! Loads a bill with everything that its pages show, and authorises the request.

use super::{job_or_work_order_url, labels};
use app::cash::bill::bill_url;
use app::cash::load::{CashbookWithPlace, load_cashbook_with_place};
use app::cash::names::{account_display_name, fund_display_name};
use app::decide::resolution::objection_status::ObjectionStatus;
use app::{Error, Locale, Result};
use civic::build::award::remaining_amount;
use civic::cash::bill::{Bill, BillState, BillSubjectKind, SignerRole};
use civic::cash::movement::CashCategory;
use civic::cash::purse::FundKind;
use civic::cash::till::Till;
use civic::id::BillId;
use civic::money::Fen;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::rules::Rules;
use civic::rules::spending::ReviewingBody;
use civic::time::Day;
use civic::title::Title;
use store::Tx;
use store::cash::bill::{self, BillReviewRequirements};
use store::cash::purse::{self, FundWithTitle};
use store::cash::{planned_refund, till};
use web::RequestContext;
use web::parts::cashbook::fund_movement_href;
use web::parts::refund::RefundEffects;

/// One label and value in a bill's details.
pub(super) struct BillDetailRow {
    pub(super) name: String,
    pub(super) text: String,
    pub(super) href: Option<String>,
}

/// One of a bill's four signature slots, signed or not.
pub(super) struct BillSignatureView {
    pub(super) role: String,
    /// The signer's name; empty while the signature is missing.
    pub(super) name: String,
    pub(super) when: String,
    /// Whether the current user can give this signature now.
    pub(super) mine: bool,
}

/// One photo or file of a bill.
pub(super) struct BillAttachmentView {
    /// The attachment's 1-based position.
    pub(super) n: usize,
    pub(super) href: String,
    pub(super) label: String,
    pub(super) photo: bool,
    /// The first hex digits of the file's digest.
    pub(super) digest: String,
}

/// Whether each attachment is a photo.
pub(super) fn list_photo_flags(tx: &mut Tx<'_>, bill: &Bill) -> Result<Vec<bool>> {
    Ok(bill::list_attachments(tx, bill.id)?.iter().map(|row| row.1.starts_with("image/")).collect())
}

pub(super) fn build_attachment_views(bill: &Bill, photos: &[bool], w: &Locale) -> Vec<BillAttachmentView> {
    (1_usize..)
        .zip(bill.papers.iter().zip(photos))
        .map(|(n, (paper, photo))| BillAttachmentView {
            n,
            href: format!("{}/paper/{n}", bill_url(bill.id)),
            label: w.t1(if *photo { "bill-photo-n" } else { "bill-file-n" }, "n", n),
            photo: *photo,
            digest: civic::hex::encode_hex(&paper.digest).chars().take(16).collect(),
        })
        .collect()
}

/// The funds and the cash and bank accounts of a cash book.
pub(super) struct FundsAndAccounts {
    pub(super) purses: Vec<FundWithTitle>,
    pub(super) tills: Vec<Till>,
}

impl FundsAndAccounts {
    pub(super) fn load_for_book(tx: &mut Tx<'_>, loaded: &CashbookWithPlace) -> Result<Self> {
        Ok(Self { purses: purse::list_by_book(tx, loaded.book.id)?, tills: till::list_by_book(tx, loaded.book.id)? })
    }
}

/// A bill with its requirements and related rows.
pub(super) struct BillDetail {
    pub(super) bill: Bill,
    pub(super) facing: BillReviewRequirements,
    /// For each attachment of the bill, whether it is a photo.
    photos: Vec<bool>,

    objections: Option<ObjectionStatus>,
    /// For a dividend: what else the members passed.
    other_motions: Vec<String>,
    /// The numbers of other bills with the same bank reference.
    same_reference: Vec<i64>,
    /// What the village's own money pays of a gift that goes back.
    village_share: Fen,
    /// For an unpaid refund: what its payment will bring about.
    refund_effects: Option<RefundEffects>,
}

impl BillDetail {
    pub(super) fn load_by_id(tx: &mut Tx<'_>, rules: &Rules, id: BillId, today: Day) -> Result<Self> {
        let bill = tx.get(id)?;

        let payout = bill
            .subject
            .filter(|_| bill.is_payout())
            .map(|(_, id)| tx.get(civic::id::DistributionId::from(id)))
            .transpose()?;
        let refund = planned_refund::find_by_bill(tx, &bill)?;

        Ok(Self {
            same_reference: bill::list_numbers_with_same_reference(tx, &bill)?,
            village_share: match refund {
                Some(refund) => refund.village_share(),
                None => planned_refund::sum_paid_by_village(tx, &bill)?,
            },
            refund_effects: refund.map(|refund| RefundEffects::load(tx, rules, refund)).transpose()?,
            other_motions: payout
                .map(|one| app::cash::sharing::list_other_passed_motions(tx, &one))
                .transpose()?
                .unwrap_or_default(),
            objections: bill
                .resolution
                .map(|id| ObjectionStatus::load(tx, id, bill.paid.is_some(), today))
                .transpose()?
                .flatten(),
            facing: bill::load_requirements(tx, rules, &bill, today)?,
            photos: list_photo_flags(tx, &bill)?,

            bill,
        })
    }

    /// The signatures in signing order. `mine` is the role in which the current user can sign.
    pub(super) fn signature_views(
        &self,
        w: &Locale,
        day: impl Fn(&Day) -> String,
        mine: Option<SignerRole>,
    ) -> Vec<BillSignatureView> {
        let view = |role: SignerRole| {
            let signature = self.bill.signature(role);
            BillSignatureView {
                role: w.enum_label(role),
                name: signature.map(|one| one.name.clone()).unwrap_or_default(),
                when: match signature {
                    Some(one) if one.account.is_none() => w.t("bill-on-paper"),
                    Some(one) => day(&one.on),
                    None if mine == Some(role) => w.t("bill-your-turn"),
                    None => w.t("bill-not-yet"),
                },
                mine: mine == Some(role),
            }
        };
        self.bill.signing_order().into_iter().filter(|_| !self.bill.is_copied()).map(view).collect()
    }

    pub(super) fn attachment_views(&self, w: &Locale) -> Vec<BillAttachmentView> {
        build_attachment_views(&self.bill, &self.photos, w)
    }

    fn describe_paying_funds(&self, w: &Locale, names: &FundsAndAccounts) -> Option<String> {
        let says = &self.bill.says;
        let fund = fund_display_name(w, names.purses.iter().find(|named| named.purse.id == says.purse)?);
        if self.village_share == Fen::default() {
            return Some(fund);
        }

        let shares = [
            (fund, remaining_amount(says.amount, self.village_share)),
            (w.enum_label(FundKind::Own), self.village_share),
        ];
        let parts: Vec<String> = shares
            .into_iter()
            .filter(|(_, share)| *share > Fen::default())
            .map(|(fund, share)| w.t2("bill-fund-share", "fund", fund, "money", w.format_money(&share)))
            .collect();
        Some(w.join_list(&parts.iter().map(String::as_str).collect::<Vec<_>>()))
    }

    /// The bill's details. Document numbers and a private payee are shown only if `staff`.
    pub(super) fn detail_rows(&self, w: &Locale, names: &FundsAndAccounts, staff: bool) -> Vec<BillDetailRow> {
        let (bill, says, paid) = (&self.bill, &self.bill.says, self.bill.paid.as_ref());
        let mut facts = Vec::new();
        let mut add = |key: &str, text: Option<String>, href: Option<String>| {
            facts.extend(text.map(|text| BillDetailRow { name: w.t(key), text, href }));
        };
        let private = |text: Option<&String>| text.filter(|_| staff).cloned();
        add("bill-payee", Some(web::parts::bill::payee_label(w, bill, staff)), None);
        add(
            "bill-payees",
            Some(w.join_list(&bill.says.payees.lines().collect::<Vec<_>>())).filter(|all| staff && !all.is_empty()),
            None,
        );
        add("bill-purse", self.describe_paying_funds(w, names), None);
        add("bill-item", bill.project.is_none().then(|| w.enum_label(says.item)), None);
        let project = self
            .facing
            .project_title
            .as_ref()
            .map(|title| w.join_list(&[&w.format_title(title), says.line.as_deref().unwrap_or_default()]));
        add("bill-for", project, bill.project.map(|id| format!("/projects/{id}")));
        add(
            "bill-for",
            bill.subject.map(|(kind, _)| w.enum_label(kind)),
            // A gift's page is for those who keep the list.
            bill.subject
                .filter(|(kind, _)| *kind != BillSubjectKind::GiftReturn)
                .map(|(kind, id)| job_or_work_order_url(kind, id)),
        );
        add("bill-day", Some(w.format_full_day(&says.dated)), None);
        add("bill-receipt", private(says.receipt.as_ref()), None);
        let part = |whole| w.t2("bill-part-of", "whole", w.format_money(&whole), "part", w.format_money(&says.amount));
        add("bill-part", says.whole.map(part), None);
        let resolution = self
            .facing
            .resolution_text
            .as_ref()
            .map(|text| w.format_title(&Title::new(labels::truncate_text(&text.bare), text.ground)));
        add("bill-resolution", resolution, bill.resolution.map(|id| format!("/r/{id}")));
        if let Some(paid) = paid.filter(|_| bill.is_payout()) {
            let batches = bill.subject.map(|(kind, id)| job_or_work_order_url(kind, id));
            add("bill-paid", Some(w.t1("bill-payout-batches", "money", w.format_money(&paid.amount))), batches);
            let owed = remaining_amount(says.amount, paid.amount);
            add("bill-payout-owed", (paid.amount < says.amount).then(|| w.format_money(&owed)), None);
        } else if let Some(paid) = paid {
            let till = names
                .tills
                .iter()
                .find(|till| till.id == paid.till && !bill.is_copied())
                .map(|till| account_display_name(w, till))
                .unwrap_or_default();
            let text = w.join_list(&[&w.format_full_day(&paid.on), &w.format_money(&paid.amount), &till]);
            add("bill-paid", Some(text), (says.item != CashCategory::Levy).then(|| fund_movement_href(paid.movement)));
            add("bill-approved-sum", (paid.amount != says.amount).then(|| w.format_money(&says.amount)), None);
            add("bill-reference", private(paid.reference.as_ref()), None);
        }
        add("bill-voucher", private(bill.voucher.as_ref()), None);
        facts
    }

    /// Returns sentences that say which amount band the bill falls in and whose agreement it therefore needs.
    pub(super) fn describe_required_review(&self, w: &Locale, staff: bool) -> Vec<String> {
        let (bill, review) = (&self.bill, &self.facing.review);
        if bill.is_copied() {
            return vec![w.enum_label(bill.way)];
        }

        let mut lines = vec![match (self.facing.rule.is_some(), bill.way) {
            _ if bill.is_payout() => w.t("bill-payout-decided"),
            _ if bill.is_refund() => w.t("bill-refund-owed"),
            (_, civic::cash::bill::ApprovalPath::Short) if !review.split => w.enum_label(bill.way),
            (true, _) => w.t2(
                "bill-review",
                "sum",
                w.format_money(&review.together),
                "needs",
                app::cash::bill::labels::describe_approval_band(w, &review.band),
            ),
            (false, _) => w.t("bill-no-rule"),
        }];
        for body in review.band.bodies.iter().copied() {
            let agreed = |day| w.t2("bill-agreed-on", "body", w.enum_label(body), "day", w.format_full_day(day));
            let is_supervision = body == ReviewingBody::Supervision;

            lines.push(match (bill.find_reviewing_body_consent(body), &bill.checker) {
                _ if is_supervision && bill.is_checked_by_township() => continue,
                (_, Some(signature)) if is_supervision => agreed(&signature.on),
                (Some(note), _) if !is_supervision => {
                    let noted_by =
                        (!note.is_first_hand()).then(|| w.t1("bill-noted-by", "post", w.enum_label(note.role)));
                    let minutes = note.words.as_deref().filter(|_| staff).unwrap_or_default();

                    w.join_list(&[&agreed(&note.on), &noted_by.unwrap_or_default(), minutes])
                }
                _ => w.t1("bill-not-agreed", "body", w.enum_label(body)),
            });
        }
        lines.extend(bill.is_checked_by_township().then(|| w.t("bill-township-checks")));
        lines
    }

    /// The warnings that a signer or an auditor must not overlook. A cost overrun is shown only if `staff`, because it
    /// includes unapproved bills.
    pub(super) fn warnings(&self, w: &Locale, staff: bool, today: Day) -> Vec<String> {
        let review = &self.facing.review;
        let split = (review.split && !self.bill.is_copied()).then(|| {
            w.t2("bill-split", "sum", w.format_money(&review.together), "from", w.format_money(&review.band.from))
        });
        let overrun = self.facing.overrun.filter(|_| staff).map(|over| {
            let (billed, most) = (w.format_money(&over.billed), w.format_money(&over.most));
            if over.held.as_i64() > 0 {
                w.t3("bill-over-retention", "billed", billed, "most", most, "held", w.format_money(&over.held))
            } else {
                w.t2("bill-over-contract", "billed", billed, "most", most)
            }
        });
        let passed = self
            .bill
            .find_passed_thresholds(&self.facing.limits)
            .filter(|(_, steps)| staff && (steps.tender || steps.county));
        let refusal =
            self.bill.find_standing_refusal().filter(|_| staff && self.bill.state == BillState::Signing).map(|note| {
                w.t2(
                    "bill-refusal-stands",
                    "post",
                    w.enum_label(note.role),
                    "reason",
                    note.words.as_deref().unwrap_or_default(),
                )
            });
        let doubt = self.bill.find_open_doubt().map(|note| {
            w.t(match note.role {
                StaffRole::Supervision => "bill-doubt-supervision",
                StaffRole::Township => "bill-doubt-over-limit",
                _ => "bill-doubt-dropped",
            })
        });

        let same_reference = self.same_reference.iter().filter(|_| staff);

        split
            .into_iter()
            .chain(self.refund_effects.iter().flat_map(|effects| effects.describe(w)))
            .chain(same_reference.map(|number| w.t1("bill-same-reference", "n", *number)))
            .chain(refusal)
            .chain(doubt)
            .chain(self.facing.stop.as_ref().map(|stop| w.refusal_message(stop, &today)))
            .chain(overrun)
            .chain(self.bill.is_late().then(|| w.t("refusal-bill-late")))
            .chain(self.objections.map(|status| status.describe(w)))
            .chain(self.other_motions.iter().map(|text| w.t1("sharing-other-motion", "text", text)))
            .chain(passed.map(|(sum, _)| w.t1("bill-past-tender", "sum", w.format_money(&sum))))
            .chain(self.bill.is_paid_before_approval().then(|| w.t("bill-paid-early")))
            .collect()
    }
}

/// A bill with its book, loaded for a request.
pub(super) struct BillWithCashbook {
    pub(super) detail: BillDetail,
    pub(super) loaded: CashbookWithPlace,
    pub(super) names: FundsAndAccounts,
    /// The staff role that allows the route's action.
    pub(super) role: Option<StaffRole>,
}

/// Loads the bill with the id from the URL and authorises the request. An unapproved bill is for staff only.
pub(super) async fn load_authorised_bill(ctx: &RequestContext, id: &str) -> Result<BillWithCashbook> {
    let (bill, loaded, _) = load_authorised_bill_without_detail(ctx, id).await?;
    let (rules, today, book) = (ctx.app.rules(ctx.county.id).await?, ctx.today, loaded.clone());
    let read = ctx.read_pipelined(move |tx| {
        Ok((FundsAndAccounts::load_for_book(tx, &book)?, BillDetail::load_by_id(tx, &rules, bill.id, today)?))
    });
    let (names, detail) = read.await?;
    // A write between the two reads ends their shared snapshot, so the bill that is shown decides.
    let role = authorise_bill(ctx, &detail.bill, &loaded)?;
    Ok(BillWithCashbook { detail, loaded, names, role })
}

/// Like `load_authorised_bill`, without what only its signers need.
pub(super) async fn load_authorised_bill_without_detail(
    ctx: &RequestContext,
    id: &str,
) -> Result<(Bill, CashbookWithPlace, Option<StaffRole>)> {
    let id = BillId::parse(id).ok_or(Error::NotFound)?;
    let read = ctx.read_transaction(move |tx| {
        let bill = tx.get(id)?;
        Ok((load_cashbook_with_place(tx, bill.cashbook)?, bill))
    });
    let (loaded, bill) = read.await?;
    let role = authorise_bill(ctx, &bill, &loaded)?;
    Ok((bill, loaded, role))
}

fn authorise_bill(ctx: &RequestContext, bill: &Bill, loaded: &CashbookWithPlace) -> Result<Option<StaffRole>> {
    let path = loaded.place_and_ancestor_ids();
    if !bill.is_public() {
        ctx.with_checked_action(Action::ReadBill).authorise(&path, Visibility::Draft)?;
    }
    ctx.authorise(&path, Visibility::Public)
}
