//! This module builds the URLs of bills, and loads the bill and signers behind each payment in a cash book.

pub mod labels;

use super::slots::MovementSourceDocument;
use crate::Result;
use civic::cash::bill::SignerRole;
use civic::cash::movement::{Movement, MovementCauseKind};
use civic::id::{BillId, CashbookId, MovementId};
use civic::token::StrEnum;
use store::Tx;
use store::cash::bill::BillChargeTarget;
use uuid::Uuid;

/// For each cash book entry (movement) that pays a bill, loads the bill's URL and signers.
pub(super) fn load_bill_details_for_movements(
    tx: &mut Tx<'_>,
    movements: &[Movement],
) -> Result<Vec<(MovementId, MovementSourceDocument)>> {
    let of_bills = || movements.iter().filter(|one| one.cause.kind == MovementCauseKind::Bill);
    let ids: Vec<Uuid> = of_bills().filter_map(|one| one.cause.id).collect();
    let bills = store::cash::bill::list_by_ids(tx, &ids)?;
    let paper = |movement: &Movement| {
        let bill = bills.iter().find(|bill| Some(bill.id.uuid()) == movement.cause.id)?;
        let signers =
            bill.signing_order().into_iter().filter_map(|role| Some((role.key(), bill.signature(role)?.name.clone())));
        let handler = bill.signature(SignerRole::Handler).map(|signature| signature.name.clone());
        Some((
            movement.id,
            MovementSourceDocument {
                href: Some(bill_url(bill.id)),
                handler,
                // Nobody signed for a dividend that came back.
                signers: signers.filter(|_| !bill.is_payout() || movement.from.is_some()).collect(),
                is_paid_before_approval: bill.is_paid_before_approval(),
            },
        ))
    };
    Ok(of_bills().filter_map(paper).collect())
}

pub fn bill_url(id: BillId) -> String {
    format!("/bills/{id}")
}

pub fn bill_list_url(book: CashbookId) -> String {
    format!("{}/bills", super::names::cashbook_href(book))
}

/// URL of the bills of one project, job or work order.
pub fn filtered_bill_list_url(book: CashbookId, about: BillChargeTarget) -> String {
    format!("{}{}", bill_list_url(book), bill_filter_query_string(about))
}

pub fn bill_filter_query_string(about: BillChargeTarget) -> String {
    match about {
        BillChargeTarget::Book => String::new(),
        BillChargeTarget::Project(id) => format!("?project={id}"),
        BillChargeTarget::Subject(kind, id) => format!("?{}={id}", kind.as_str()),
    }
}
