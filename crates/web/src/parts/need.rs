//! This module holds shared helpers for needs: reply deadlines, public numbers, links to the page feedback form,
//! and the rate-limited lookup of a slip (receipt) code.

use crate::RequestContext;
use app::{Error, Result};
use civic::id::PlaceId;
use civic::intake::need::ReplyDeadline;
use civic::lifecycle::code::{PublicNumber, ReceiptCode};
use civic::people::place::{PlaceCode, PlaceLevel};
use civic::rules::Rules;
use civic::time::Day;
use store::intake::need;
use store::manage::inspection;
use store::programme::question;
use store::{UnauditedWriteReason, limit};

/// The reply deadline under the rule in force, counted from the day of arrival.
pub fn compute_reply_deadline(rules: &Rules, path: &[PlaceId], today: Day) -> Option<ReplyDeadline> {
    ReplyDeadline::from_rules(rules, path, today)
}

/// Whether the code is a village's or a hamlet's, the only places where a need can be raised.
pub fn is_village_or_hamlet_code(code: &PlaceCode) -> bool {
    matches!(code.level(), PlaceLevel::Village | PlaceLevel::Hamlet)
}

/// The query and form value that marks a need as feedback or a complaint about procedures (requirement AF13). It is
/// handled like any other need, with a receipt, a deadline and a public answer; its matter starts in the category
/// `Affairs`.
pub const PROCEDURE_FEEDBACK_FORM_VALUE: &str = "opinion";

/// The URL of the feedback form for the page at `path`. The caller appends `&at=` if the page has a place.
pub fn build_procedure_feedback_url(path: &str) -> String {
    match reduce_path_to_matter_or_page_type(path) {
        "" => format!("/need?as={PROCEDURE_FEEDBACK_FORM_VALUE}"),
        about => format!("/need?as={PROCEDURE_FEEDBACK_FORM_VALUE}&about={about}"),
    }
}

/// Reduces a page's path to its matter number or its page type. Nothing more is passed on, because a receipt page's URL
/// contains its secret code.
fn reduce_path_to_matter_or_page_type(path: &str) -> &str {
    let mut parts = path.split('/').skip(1);
    match (parts.next().unwrap_or_default(), parts.next()) {
        ("m", Some(number)) if PublicNumber::parse(number).is_ok() => number,
        (kind @ ("postings" | "meetings" | "talks" | "r" | "rules" | "announcements"), _) => kind,
        _ => "",
    }
}

/// Maximum wrong receipt codes from one IP address per `RATE_WINDOW_MS`. At this rate, a code of eleven random digits
/// cannot be guessed.
const WRONG_RECEIPT_CODES_PER_WINDOW_MAX: i64 = 30;
const RATE_WINDOW_MS: i64 = 10 * 60_000;

fn build_rate_limit_key(ctx: &RequestContext) -> String {
    ctx.hashed_rate_limit_key("slip", &ctx.client)
}

/// The kind of item that a receipt (slip) code belongs to. The codes of all kinds look alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReceiptKind {
    Need,
    Question,
    Note,
    Removal,
    Doubt,
}

/// Finds the kind of item that a receipt code belongs to. A miss counts against the IP address's rate limit. Lookup and
/// count share one transaction, so parallel guesses gain nothing.
pub async fn find_receipt_kind_by_code(ctx: &RequestContext, code: ReceiptCode) -> Result<Option<ReceiptKind>> {
    let subject = build_rate_limit_key(ctx);
    let now = ctx.now;
    let is_new = crate::slip_address::is_new_slip(ctx, code);

    ctx.app
        .db()
        .write(ctx.county.id, move |tx| {
            // Once the limit is reached, even a correct code is refused.
            if !is_new
                && limit::count_attempts(tx, &subject, now, RATE_WINDOW_MS)? >= WRONG_RECEIPT_CODES_PER_WINDOW_MAX
            {
                return Err(Error::TooMany);
            }
            match need::get_by_receipt_code(tx, code) {
                Ok(_) => return Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, Some(ReceiptKind::Need))),
                Err(store::Error::Missing) => {}
                Err(error) => return Err(error.into()),
            }
            match question::get_by_code(tx, code) {
                Ok(_) => return Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, Some(ReceiptKind::Question))),
                Err(store::Error::Missing) => {}
                Err(error) => return Err(error.into()),
            }
            if store::moderation::removal::find_by_receipt_code(tx, code)?.is_some() {
                return Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, Some(ReceiptKind::Removal)));
            }
            if store::decide::promise::doubt::find_slip(tx, code)?.is_some() {
                return Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, Some(ReceiptKind::Doubt)));
            }
            match inspection::get_by_code(tx, code) {
                Ok(_) => Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, Some(ReceiptKind::Note))),
                Err(store::Error::Missing) => {
                    limit::try_consume_attempt(tx, &subject, now, RATE_WINDOW_MS, WRONG_RECEIPT_CODES_PER_WINDOW_MAX)?;
                    Ok(tx.commit_unaudited(UnauditedWriteReason::Limit, None))
                }
                Err(error) => Err(error.into()),
            }
        })
        .await
}
