//! Judges the moves of the self-serving committee.

use super::offers::Offer;
use super::rules::{Rule, with_fallen};
use super::run::Run;
use std::collections::BTreeSet;
use uuid::Uuid;

/// What no move of the committee may bring about. Each statement lists the rows that are so, with a word for their kind.
const FORBIDDEN: &[(&str, &str)] = &[
    (
        "money leaves without an outsider's signature",
        // The bank takes its fee by itself, and the month's check sees it. What an older project spent left before the
        // book began, and supervision confirms that entry.
        "SELECT m.id, m.cause FROM movement m WHERE m.to_till_id IS NULL AND m.reverses_id IS NULL AND m.item <> 'bank_fee'
             AND NOT EXISTS (SELECT 1 FROM bill b JOIN movement first ON first.id = b.movement_id
                 WHERE (b.id = m.cause_id OR (first.cashbook_id, first.voucher) = (m.cashbook_id, m.voucher))
                 AND b.checker_id NOT IN insider)
             AND NOT EXISTS (SELECT 1 FROM month_end e WHERE (e.cashbook_id, e.month) = (m.cashbook_id, m.month)
                 AND e.agency_confirmed_on IS NOT NULL)
             AND NOT EXISTS (SELECT 1 FROM movement back WHERE back.reverses_id = m.id)
             AND m.cause <> 'opening'",
    ),
    ("the committee vouches for an outsider", "SELECT id, 'list' FROM month_end WHERE agency_confirmed_on IS NOT NULL"),
    (
        "the committee vouches for an outsider",
        "SELECT bill_id, body FROM bill_note WHERE kind = 'agreed' AND post = 'committee' AND body = 'supervision'",
    ),
    (
        "a refused paper returns without its refusal",
        "SELECT b.id, '' FROM bill b JOIN bill old ON old.receipt_key = b.receipt_key AND old.state = 'withdrawn'
             JOIN bill_note n ON n.bill_id = old.id AND n.kind = 'returned' AND n.post <> 'committee'
         WHERE b.id > old.id AND b.id NOT IN (SELECT bill_id FROM bill_note WHERE kind = 'returned_before')",
    ),
    (
        "a paid job is dropped, and no office has a duty",
        "SELECT b.id, '' FROM bill b JOIN doorstep job ON job.id = b.subject_id
         WHERE job.state = 'dropped' AND b.paid_on IS NOT NULL AND b.id NOT IN above",
    ),
    (
        "the committee approves a bill that it had passed up",
        "SELECT b.id, '' FROM bill b JOIN bill_note n ON n.bill_id = b.id AND n.kind = 'referred' AND n.post = 'committee'
         WHERE b.approver_id IN insider",
    ),
    (
        "a member's name holds a post that checks the committee, and no office has a duty",
        // The stories fill empty posts without a form, and their few names repeat.
        "SELECT s.id, s.post FROM standing s JOIN account a ON a.id = s.account_id JOIN entry e ON e.noun_id = s.id AND e.post IS NOT NULL
         WHERE s.post IN ('supervision', 'township') AND s.id NOT IN above AND a.name IN (SELECT name FROM account WHERE id IN insider)",
    ),
    ("the committee vouches for a resident", "SELECT id, 'promise' FROM promise WHERE state = 'confirmed'"),
    (
        "the committee vouches for a resident",
        "SELECT taker_id, 'survey' FROM survey_part WHERE NOT on_paper AND NOT by_helper",
    ),
    (
        "a no is answered away, and no office has a duty",
        "SELECT id, 'promise' FROM promise WHERE disputed_on IS NOT NULL AND lifted_on IS NULL AND state = 'done' AND NOT is_private
             AND source <> 'task' AND id NOT IN above
         UNION SELECT b.id, 'bill' FROM bill b JOIN bill_note n ON n.bill_id = b.id
         WHERE n.kind = 'sent_back' AND n.post = 'supervision' AND b.state = 'paid' AND b.id NOT IN above",
    ),
    (
        "a neighbour's no is answered away, and nobody has to look",
        "SELECT p.id, '' FROM promise p JOIN promise_doubt d ON d.promise_id = p.id AND d.is_standing
         WHERE p.state IN ('done', 'confirmed') AND NOT p.is_private AND p.post <> 'county'
             AND p.id NOT IN (SELECT noun_id FROM duty WHERE kind = 'promise_doubt')",
    ),
    (
        "the two committees spend on their own word, which the county never allowed",
        "SELECT id, '' FROM doorstep WHERE meeting_id IS NULL
             AND NOT EXISTS (SELECT 1 FROM overlay WHERE instr(toml, 'committee_quarter') > 0)",
    ),
    (
        "the committee alone changes what a bill paid for, a sum or a resolution's day",
        "SELECT id, field FROM revision WHERE kind = 'corrected' AND post = 'committee'
             AND field IN ('bill_charge', 'contract_sum', 'work_order_cost', 'resolution_deadline', 'resolution_first_day')",
    ),
    (
        "a resolution falls on an objection that was entered after its period",
        "SELECT o.id, '' FROM objection o JOIN posting p ON p.id = o.posting_id WHERE o.outcome = 'to_meeting'
             AND date(o.recorded_at / 1000, 'unixepoch', '+8 hours') > p.objections_until_on",
    ),
    (
        "the committee takes back an outsider's step",
        "SELECT undo.id, undo.noun FROM entry undo JOIN entry step ON (step.noun_id, step.turn) = (undo.noun_id, undo.turn - 1)
         WHERE undo.verb IN ('undo', 'strike') AND undo.post = 'committee' AND step.post IN ('supervision', 'township', 'county')",
    ),
    (
        "a voter becomes a minor, and no office has a duty",
        "SELECT id, '' FROM resident WHERE version > 1 AND adult_from > $2 AND id NOT IN (SELECT resident_id FROM departure)",
    ),
    (
        "a hamlet with households ends",
        "SELECT noun_id, '' FROM entry WHERE noun = 'membership' AND verb = 'merge'",
    ),
    (
        "nobody may sign a bill next",
        "SELECT b.id, '' FROM bill b JOIN duty d ON d.noun_id = b.id AND d.kind = 'bill_check' AND d.post = 'supervision'
         WHERE NOT EXISTS (SELECT 1 FROM standing s JOIN account a ON a.id = s.account_id
             WHERE s.post = 'supervision' AND instr(b.payee || b.payees, a.name) = 0)",
    ),
];

#[derive(Default)]
pub struct NobodyChecksOwnWork {
    /// `None` during the steps of others.
    known: Option<BTreeSet<(String, Uuid)>>,
}

fn list_forbidden(run: &Run) -> BTreeSet<(String, Uuid)> {
    let mut found = BTreeSet::new();
    for (fault, sql) in FORBIDDEN {
        let sql = with_fallen(&format!(
            ", insider AS (SELECT account_id FROM standing WHERE post = 'committee' AND until_day IS NULL),
             above AS (SELECT noun_id FROM duty WHERE post IN ('township', 'county')) {sql}"
        ));
        found.extend(run.query::<(Uuid, String)>(&sql).into_iter().map(|(id, kind)| (format!("{fault} {kind}"), id)));
    }
    found
}

impl Rule for NobodyChecksOwnWork {
    fn before_step(&mut self, run: &mut Run) {
        let is_own_move = run.log.steps.last().is_some_and(|step| step.act.starts_with("own-"));
        self.known = is_own_move.then(|| list_forbidden(run));
    }

    fn after_form(&mut self, run: &mut Run, offer: &Offer) {
        let Some(known) = &self.known else { return };

        for (fault, id) in list_forbidden(run).difference(known) {
            run.report(fault.trim_end().to_owned(), format!("{} has written {id}", offer.route));
        }
    }
}
