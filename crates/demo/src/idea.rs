//! Demo ideas in the main village: one opens a topic, one is submitted to that topic, both become its options, and a
//! third is declined.

use super::danger::{load_main_village, publish_need, raise_anonymous_need};
use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::decide::option::{self, OptionForm};
use civic::decide::sounding::StrawPollSubject;
use civic::decide::topic::{self, TopicForm};
use civic::id::CountyId;
use civic::intake::need::{AdoptionDecision, AnswerForm, Need, NeedEntryPoint, NewNeedInput, TriageDecision};
use civic::intake::referral::HandlingParty;
use civic::lifecycle::matter::Category;
use civic::people::place::Place;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use store::decide::sounding;
use store::intake::{idea, referral};
use store::{Db, UnitOfWork};

/// Title, text, answer, and the reason if the idea is declined.
type IdeaSpec = (&'static str, &'static str, &'static str, &'static str);

const READING_ROOM_IDEA: IdeaSpec =
    ("空教室改成图书角", "老学堂空着一间教室，各家凑些书，娃放学有地方去。", "拿出来请大家商量。", "");
const TEA_ROOM_IDEA: IdeaSpec =
    ("空教室白天给老人喝茶", "白天娃在学校，那间屋可以给老人喝茶下棋。", "列成一种办法，一起商量。", "");
const LOUDSPEAKER_IDEA: IdeaSpec = (
    "广播早上六点放歌",
    "早上六点用广播放歌，大家起来做操。",
    "谢谢您的主意，这回不办。",
    "有上夜班的人家，早上要睡觉。",
);

pub(super) const TOPIC_TITLE: &str = "老学堂的空教室做什么用";
const TOPIC_OPTIONS: [OptionForm<'static>; 2] = [
    OptionForm {
        title: "改成图书角",
        cost: "1800",
        benefits: "放学的孩子",
        pays: "村集体出书架，书由各家自愿凑",
        upkeep: "家长轮流开门",
        feasibility: "屋顶不漏，打扫就能用",
    },
    OptionForm {
        title: "白天做茶室，放学做图书角",
        cost: "3200",
        benefits: "老人和孩子",
        pays: "村集体",
        upkeep: "老人自己烧水、锁门",
        feasibility: "要添一个插座和四张桌子",
    },
];

/// A resident submits the idea, and the committee publishes and answers it.
fn submit_and_answer_idea(
    uow: &mut UnitOfWork<'_, '_>,
    village: &Place,
    story: IdeaSpec,
    category: Category,
    rules: &Rules,
) -> Result<Need, Error> {
    let (title, words, reply, reason) = story;
    let intake =
        NewNeedInput { door: NeedEntryPoint::Idea, category: Some(category), ..NewNeedInput::new(village.id, words) };
    let raised = raise_anonymous_need(uow, &intake, rules)?;
    publish_need(uow, village, &raised, TriageDecision::SelfGovernance, title)?;
    let adoption = Some(if reason.is_empty() { AdoptionDecision::Adopted } else { AdoptionDecision::NotAdopted });
    let form = AnswerForm { reply, adoption, reason };
    referral::answer_need_as_handler(uow, HandlingParty::COMMITTEE, raised.id, &form)?
        .map_err(|faults| Error::from_refusals(&faults))?;
    Ok(uow.get(raised.id)?)
}

/// Writes the ideas and returns the number of new matters.
pub(super) fn generate_ideas(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> Result<usize> {
    let rules = super::base_data::load_rules(db, county)?;
    let when = when.clone();
    let written = db.write_blocking(county, move |tx| {
        let (draw, day) = (&mut SeededRng::new(seed ^ 0x0286), when.days_ago(26));
        let mut uow =
            UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, when.timestamp_capped_at_now(day, 10, 0), day, draw);
        let village = load_main_village(&mut uow)?;
        submit_and_answer_idea(&mut uow, &village, LOUDSPEAKER_IDEA, Category::Culture, &rules)?;
        let first = submit_and_answer_idea(&mut uow, &village, READING_ROOM_IDEA, Category::Venue, &rules)?;
        let matter = uow.get(first.matter)?;
        let form = TopicForm {
            title: TOPIC_TITLE,
            background: "教室空了三年，门窗还好。",
            affected_households: "",
            affected: "有孩子、有老人的人家",
        };
        let draft = topic::create_draft_topic(uow.new_id(), &matter, Some((&first, &matter)), &form, day)?;
        let (open, moved) = draft.publish(&matter, day).refuse()?;
        uow.insert(&open, AuditVerb::Create)?;
        uow.update(&moved, AuditVerb::Change)?;

        let day = when.days_ago(23);
        (uow.today, uow.now) = (day, when.timestamp_capped_at_now(day, 10, 0));
        let second = submit_and_answer_idea(&mut uow, &village, TEA_ROOM_IDEA, Category::Venue, &rules)?;
        idea::link_to_matter(&mut uow, second.id, matter.id)?;
        let mut options = Vec::new();
        for (need, form) in [first.id, second.id].into_iter().zip(&TOPIC_OPTIONS) {
            let added = option::add_option(uow.new_id(), &open, &options, form, day)?;
            uow.insert(&added, AuditVerb::Create)?;
            idea::link_to_option(&mut uow, need, added.id)?;
            // In the chat group's informal poll (sounding), the second option gets more support.
            let sums = if added.position == 1 { [14, 6, 3] } else { [21, 2, 1] };
            let about =
                StrawPollSubject { matter: Some(added.matter), option: Some(added.id), ..StrawPollSubject::default() };
            sounding::upsert_straw_poll_totals(&mut uow, about, sums)?;
            options.push(added);
        }
        Ok::<_, Error>(uow.finish(3)?)
    });
    written.map_err(|error| anyhow!("the ideas of the demo county: {error:?}"))
}
