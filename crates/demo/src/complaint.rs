//! Demo complaints from the showcase village: two go to the township, one to the county.

use super::world::CountyModel;
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::intake::answer;
use civic::intake::complaint::{self, CaseHandOverInput, GovernmentLevel};
use civic::intake::need::{self, NewNeedInput, ReplyDeadline, TriageDecision};
use civic::lifecycle::code::ReceiptCode;
use civic::lifecycle::matter;
use civic::record::{Actor, AuditVerb};

/// The demo complaints: handling office, days ago, subject, text, and the answer if any.
const COMPLAINTS: [(GovernmentLevel, i32, &str, &str, Option<&str>); 3] = [
    (
        GovernmentLevel::Township,
        6,
        "鱼塘发包",
        "村里的鱼塘没开会就包给了村干部的亲戚，价钱也没贴出来。",
        Some("已经交给镇纪委查，查完由他们答复你。"),
    ),
    (GovernmentLevel::Township, 1, "开证明", "到村部开个证明跑了四趟，管章的人总说不在。", None),
    (GovernmentLevel::County, 2, "镇里的窗口", "建房的材料交到镇里三个月了，窗口的人不收也不退。", None),
];

/// Raises the complaints and returns the number of matters created.
pub(super) fn generate_complaints(book: &mut WriteQueue, world: &CountyModel) -> Result<usize> {
    let township = world.townships.first().context("the township that is shown")?;
    let village = township.villages.iter().find(|one| one.elder.is_some()).context("the village that is shown")?;
    for (desk, ago, spot, what, reply) in COMPLAINTS {
        let day = world.when.days_ago(ago);
        let at = world.when.timestamp_capped_at_now(day, 20, 0);
        let intake = NewNeedInput { desk, spot, ..NewNeedInput::new(village.place.id, what) };
        let rules = world.rules_in_force(&village.path, day);
        let due = rules
            .need_reply_period()
            .map(|owed| ReplyDeadline { day: rules.period_end(day, owed.value), rule: owed.rule.to_string() });
        let matter = matter::create_matter_for_need(book.new_id(at), village.place.id, day);
        let code = ReceiptCode::generate(&mut book.draw);
        let need = need::raise_need(book.new_id(at), &matter, code, &intake, due, at, day).allowed("a complaint")?;
        book.queue_insert(&matter, AuditVerb::Create, Actor::ANONYMOUS_OR_SYSTEM, at);
        book.queue_insert(&need, AuditVerb::Create, Actor::ANONYMOUS_OR_SYSTEM, at);

        let Some(reply) = reply else { continue };
        let (day, by, actor) = (day.plus_days(2), township.officer.account, township.officer.to_audit_actor());
        let at = world.when.timestamp_capped_at_now(day, 10, 0);
        let form = CaseHandOverInput { sorting: TriageDecision::LegalChannel, body: "镇纪委", day, by };
        let (need, matter) = complaint::record_hand_over(&need, &matter, &form, day).allowed("a hand-over")?;
        let (mut need, mut matter) =
            complaint::answer_complaint(&need, &matter, reply, by, day).allowed("an answer")?;
        book.queue_update(&mut need, AuditVerb::Answer, actor, at);
        book.queue_update(&mut matter, AuditVerb::Answer, actor, at);
        let answer = answer::create_answer_delivery(book.new_id(at), &need).allowed("an answer on its way")?;
        book.queue_insert(&answer, AuditVerb::Create, actor, at);
    }
    Ok(COMPLAINTS.len())
}
