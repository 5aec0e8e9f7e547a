//! Generates the announcements of county, townships and villages, and residents' questions about them.

use super::base_data::fake_phone_number;
use super::corpus::announcement::{
    ANNOUNCEMENTS, AnnouncementQuestionSpec, AnnouncementSender, AnnouncementSpec, QuestionOutcomeSpec,
};
use super::world::{CountyModel, StaffMember};
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::id::PlaceId;
use civic::lifecycle::code::ReceiptCode;
use civic::people::place::PlaceLevel;
use civic::programme::announcement::{self, Announcement, CorrectionInput};
use civic::programme::question::{self, QuestionChannel};
use civic::record::{Actor, AuditVerb};
use civic::time::Day;

/// The author of an announcement: the staff member, and the place with its ancestors.
struct AnnouncementAuthor<'w> {
    holder: &'w StaffMember,
    level: PlaceLevel,
    path: Vec<PlaceId>,
}

fn find_announcement_author<'w>(world: &'w CountyModel, from: AnnouncementSender) -> Result<AnnouncementAuthor<'w>> {
    let root = world.root.id;
    Ok(match from {
        AnnouncementSender::County => {
            AnnouncementAuthor { holder: &world.officer, level: PlaceLevel::County, path: vec![root] }
        }
        AnnouncementSender::Township(code) => {
            let found = world.townships.iter().find(|town| town.place.code.to_string() == code);
            let town = found.context("the township of an announcement")?;
            AnnouncementAuthor { holder: &town.officer, level: PlaceLevel::Township, path: vec![town.place.id, root] }
        }
        AnnouncementSender::Village(letters) => {
            let mut villages = world.townships.iter().flat_map(|town| &town.villages);
            let found = villages.find(|village| village.abbreviation.as_str() == letters);
            let village = found.context("the village of an announcement")?;
            AnnouncementAuthor { holder: &village.committee, level: PlaceLevel::Village, path: village.path.clone() }
        }
    })
}

pub(super) fn generate_announcements(book: &mut WriteQueue, world: &CountyModel) -> Result<()> {
    for one in ANNOUNCEMENTS {
        generate_announcement(book, world, one)?;
    }
    Ok(())
}

/// Formats a day as the texts write it: 4月12日.
fn format_spoken_day(day: Day) -> String {
    format!("{}月{}日", day.month(), day.day())
}

fn generate_announcement(book: &mut WriteQueue, world: &CountyModel, one: &AnnouncementSpec) -> Result<()> {
    let when = &world.when;
    let speaker = find_announcement_author(world, one.from)?;
    let actor = speaker.holder.to_audit_actor();
    let (day, about) = (when.days_ago(one.ago), when.today.plus_days(one.about));
    let at = when.timestamp_capped_at_now(day, 9, 20);
    // The demo data holds the announcement as corrected; the dates in its first version were this many days earlier.
    let later = one.corrected.map_or(0, |(_, later, _)| later);
    let until = when.today.plus_days(one.until);
    let typed = announcement::NewAnnouncementInput {
        place: speaker.path.first().copied().context("the place of an announcement")?,
        level: speaker.level,
        role: Some(speaker.holder.role),
        title: one.title.to_owned(),
        plain: one.plain.replace("{day}", &format_spoken_day(about.plus_days(later.saturating_neg()))),
        original: one.original.to_owned(),
        document: one.document.to_owned(),
        until: until.plus_days(later.saturating_neg()),
        happens: Some(about.plus_days(later.saturating_neg())),
    };
    let mut announced =
        announcement::create_announcement(book.new_id(at), &typed, day, at).allowed("an announcement")?;
    book.queue_insert(&announced, AuditVerb::Create, actor, at);
    if let Some((ago, _, reason)) = one.corrected {
        let day = when.days_ago(ago);
        let at = when.timestamp_capped_at_now(day, 8, 40);
        let typed = CorrectionInput {
            plain: one.plain.replace("{day}", &format_spoken_day(about)),
            until,
            happens: Some(about),
            reason: reason.to_owned(),
            original: None,
            posted_again_until: None,
        };
        let (next, correction) =
            announced.apply_correction(&typed, book.new_id(at), day, at).allowed("a correction of an announcement")?;
        announced = next;
        book.queue_update(&mut announced, AuditVerb::Correct, actor, at);
        book.queue_insert(&correction, AuditVerb::Create, actor, at);
    }
    if let Some((ago, reason)) = one.ended {
        let day = when.days_ago(ago);
        announced = announced.end_early(reason, day).allowed("the end of an announcement")?;
        book.queue_update(&mut announced, AuditVerb::End, actor, when.timestamp_capped_at_now(day, 10, 5));
    }
    for (number, asked) in (0..).zip(one.asked) {
        generate_announcement_question(book, world, &speaker, &announced, asked, number)?;
    }
    Ok(())
}

fn generate_announcement_question(
    book: &mut WriteQueue,
    world: &CountyModel,
    speaker: &AnnouncementAuthor<'_>,
    about: &Announcement,
    asked: &AnnouncementQuestionSpec,
    number: i64,
) -> Result<()> {
    let when = &world.when;
    let day = when.days_ago(asked.ago);
    let at = when.timestamp_capped_at_now(day, 19, 30);
    let phone = match asked.then {
        QuestionOutcomeSpec::Waits { phone: true } => fake_phone_number(700 + number),
        _ => String::new(),
    };
    let typed = question::QuestionInput {
        channel: asked.channel,
        received: day,
        text: asked.text.to_owned(),
        audio: None,
        phone,
    };
    // A question from the web has no actor; one from another channel is entered by staff.
    let actor = match asked.channel {
        QuestionChannel::Web => Actor::ANONYMOUS_OR_SYSTEM,
        _ => speaker.holder.to_audit_actor(),
    };
    let code = ReceiptCode::generate(&mut book.draw);
    let force = world.rules_in_force(&speaker.path, day);
    let mut question = question::create_announcement_question(about, &typed, &force, code, book.new_id(at), day, at)
        .allowed("a question")?;
    book.queue_insert(&question, AuditVerb::Create, actor, at);
    match asked.then {
        QuestionOutcomeSpec::Waits { .. } => {}
        QuestionOutcomeSpec::Answered { ago, public, answer } => {
            let day = when.days_ago(ago);
            question = question.publish_answer(public, answer, day).allowed("an answer")?;
            book.queue_update(
                &mut question,
                AuditVerb::Answer,
                speaker.holder.to_audit_actor(),
                when.timestamp_capped_at_now(day, 15, 10),
            );
        }
        QuestionOutcomeSpec::TakenBack => {
            question = question.withdraw().allowed("a question that is taken back")?;
            book.queue_custom_update(
                &mut question,
                Actor::ANONYMOUS_OR_SYSTEM,
                when.timestamp_capped_at_now(day, 20, 0),
                |uow, left| uow.save_with_erased_fields(left, &["text"]),
            );
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_texts_stand_in_every_state_that_a_question_can_have() {
        let all = || ANNOUNCEMENTS.iter().flat_map(|one| one.asked);
        assert!(all().any(|asked| matches!(asked.then, QuestionOutcomeSpec::TakenBack)));
        assert!(all().any(|asked| matches!(asked.then, QuestionOutcomeSpec::Waits { phone: true })));
        assert!(
            all().any(|asked| matches!(asked.then, QuestionOutcomeSpec::Answered { ago, .. } if asked.ago - ago > 6))
        );
        assert!(ANNOUNCEMENTS.iter().any(|one| one.ended.is_some()));
    }
}
