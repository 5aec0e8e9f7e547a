//! Generates matters of the past, each run to its end, so that none leaves pending tasks today.

use super::{MatterScenario, ScenarioRunner, TOUR_STORY_SLUG, VILLAGER_GROUP_MEETING};
use crate::build;
use crate::corpus::narrative::{MatterNarrative, list_problems_for_terrain};
use crate::corpus::programme_works::find_works_in_village;
use crate::corpus::stories_for_terrain;
use crate::corpus::story::DemoStory;
use crate::matter_run::{DiscussionPointsSettled, MatterSimulation, NeedSubmissionChannel, ReplyKind};
use crate::sheet::StoredMedia;
use crate::world::{BuiltWorks, CountyModel, Hamlet, Village};
use crate::write_queue::WriteQueue;
use anyhow::{Context, Result};
use civic::intake::need::TriageDecision;
use civic::record::{Actor, AuditVerb};
use civic::time::{CountyTimeZone, Day};
use store::decide::promise;
use store::evaluate::survey;
use store::share::honour;
use store::{Error, UnitOfWork};

/// The number of days that the longest demo scenario spans.
pub(crate) const SCENARIO_DURATION_DAYS_MAX: i32 = 90;

/// From the need to the case. In the first months of 2026 the works must be quicker.
const PROGRAMME_WORKS_DAYS: i32 = 108;
/// No works begin on the programme's first days.
const PROGRAMME_OPENING_DAYS: i32 = 4;
/// Leaves time for the selection of brands.
const DAYS_AFTER_LAST_WORKS: i32 = 30;

/// How a past matter ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PastMatterEnding {
    /// A fix was promised at once, and the promise was kept.
    AtOnce,
    /// The request was granted.
    Answered,
    /// Referred to an office.
    HandedOn,
    /// The request was declined, with a reason.
    Declined,
    /// Raised twice, merged and answered.
    Merged,
    /// Withdrawn before anybody handled it.
    Withdrawn,
    /// The matter was a private dispute that went to mediation.
    Mediated,
    /// The matter was settled at an informal meeting (talk).
    Talked,
    /// The matter went through a talk, a formal meeting, a resolution and its public notice.
    Resolved,
    /// The matter was decided by resolution, and its project was built, accepted, evaluated and written up.
    Built,
}

impl PastMatterEnding {
    /// Whether the ending needs a villagers' group meeting.
    pub(crate) fn needs_meeting(self) -> bool {
        matches!(self, Self::Resolved | Self::Built)
    }
}

/// Generates one past scenario that began `SCENARIO_DURATION_DAYS_MAX` days before the simulated today in `world`, and returns the
/// number of matters created. `present` is the real today.
pub(crate) fn generate_past_matter(
    book: &mut WriteQueue,
    (world, village, scans): (&CountyModel, &Village, &[StoredMedia]),
    ending: PastMatterEnding,
    present: Day,
) -> Result<usize> {
    let hamlet = if ending.needs_meeting() && village.has_few_households() {
        0
    } else {
        book.draw.random_index_below(village.hamlets.len())
    };
    let hamlet = village.hamlets.get(hamlet).context("a hamlet")?;
    let month = world.when.days_ago(SCENARIO_DURATION_DAYS_MAX).month();
    let mut story = pick_narrative(book, village, hamlet, month)?;
    while ending == PastMatterEnding::Built
        && story.options.first().is_some_and(|chosen| chosen.yuan < build::PROJECT_COST_YUAN_MIN)
    {
        story = pick_narrative(book, village, hamlet, month)?;
    }
    let script =
        ScenarioRunner { book, world, village, hamlet, story: &story, began: SCENARIO_DURATION_DAYS_MAX, scans };
    script.run_until_matter_ends(ending, present)
}

/// Generates the village's works of the programme's year, if it has any.
pub(crate) fn generate_programme_works(
    book: &mut WriteQueue,
    world: &mut CountyModel,
    village: &Village,
    scans: &[StoredMedia],
) -> Result<()> {
    let Some(texts) = find_works_in_village(village.abbreviation.as_str()) else { return Ok(()) };
    let story = &MatterNarrative::from_programme_works(texts);
    let hamlet = village.hamlets.first().context("the hamlet of the works")?;

    let present = world.when.clone();
    let began = PROGRAMME_WORKS_DAYS.min(present.year.days() - 2 * PROGRAMME_OPENING_DAYS);
    let raised_on =
        present.year.start_at(texts.percent, began + DAYS_AFTER_LAST_WORKS).plus_days(PROGRAMME_OPENING_DAYS);
    world.when = present.rewound_to(raised_on.plus_days(began));

    let mut matter = None;
    book.run_with_isolated_rng_and_state(|book| {
        let mut script = ScenarioRunner { book, world, village, hamlet, story, began, scans };
        let (mut course, resolution) = script.run_until_resolution_disclosed(VILLAGER_GROUP_MEETING)?;
        build::generate_complete_project(script.book, &mut course, &resolution)?;
        expire_surveys_and_honours(script.book, &course, present.today);
        matter = Some(course.matter.id);
        Ok(())
    })
    .with_context(|| format!("the works of {}", village.place.name))?;

    world.when = present;
    world.programme_works.extend(matter.map(|matter| BuiltWorks { matter, texts }));
    Ok(())
}

/// Picks a matter's texts. Nearly all are generated, because hand-written stories are few.
fn pick_narrative(book: &mut WriteQueue, village: &Village, hamlet: &Hamlet, month: i8) -> Result<MatterNarrative> {
    if book.draw.is_true_with_percent_chance(2) {
        let all: Vec<&'static DemoStory> =
            stories_for_terrain(village.ground).filter(|story| story.slug != TOUR_STORY_SLUG).collect();
        let story: &'static DemoStory = book.draw.pick_random_item(&all).copied()?;
        return MatterNarrative::from_story(story, &mut book.draw);
    }
    let cause = *book.draw.pick_random_item(&list_problems_for_terrain(village.ground))?;
    MatterNarrative::from_object_problem(cause, (hamlet.place.name.as_str(), hamlet.homes.len()), month, &mut book.draw)
}

impl<'w> ScenarioRunner<'w, '_> {
    fn run_until_matter_ends(mut self, ending: PastMatterEnding, present: Day) -> Result<usize> {
        let mut course = match ending {
            PastMatterEnding::Withdrawn => return self.run_scenario(MatterScenario::TakenBack).map(|()| 1),
            PastMatterEnding::Mediated => return self.run_scenario(MatterScenario::Mediation(2)).map(|()| 1),
            PastMatterEnding::AtOnce => {
                let mut course = self.run_until_reply_sent(TriageDecision::AtOnce, ReplyKind::Yes, false)?;
                let on = self.day_after_start(7);
                mark_open_promises_kept(self.book, &mut course, on);
                course
            }
            PastMatterEnding::Answered => {
                self.run_until_reply_sent(TriageDecision::SelfGovernance, ReplyKind::Yes, false)?
            }
            PastMatterEnding::HandedOn => {
                self.run_until_reply_sent(TriageDecision::Government, ReplyKind::HandedOn, false)?
            }
            PastMatterEnding::Declined => self.run_until_reply_sent(TriageDecision::Explained, ReplyKind::No, false)?,
            PastMatterEnding::Merged => {
                self.run_until_reply_sent(TriageDecision::SelfGovernance, ReplyKind::Yes, true)?
            }
            PastMatterEnding::Talked => {
                let mut course = self.run_until_informal_meeting_held(DiscussionPointsSettled::Settled)?;
                let on = self.day_after_start(45);
                course.drop_topic(self.book, on, "坐下来说好了，各家照说的办了，不用再开会。")?;
                course
            }
            PastMatterEnding::Resolved => self.run_until_resolution_disclosed(VILLAGER_GROUP_MEETING)?.0,
            PastMatterEnding::Built => {
                let (mut course, resolution) = self.run_until_resolution_disclosed(VILLAGER_GROUP_MEETING)?;
                build::generate_complete_project(self.book, &mut course, &resolution)?;
                expire_surveys_and_honours(self.book, &course, present);
                return Ok(course.needs.len());
            }
        };
        let days = self.book.draw.random_int_in_range(8..=20);
        let on = self.day_after_start(days);
        course.close_matter(self.book, on)?;
        // This step comes last, because ending a resolution's promise can make the store advance the matter to another
        // stage.
        if ending == PastMatterEnding::Resolved {
            mark_open_promises_kept(self.book, &mut course, on);
            course.name_result(self.book, &self.story.result_names.of_works);
        }
        Ok(course.needs.len())
    }

    /// Raises a need, and has it triaged and answered. With `twice`, a neighbour raises it too.
    fn run_until_reply_sent(
        &mut self,
        sorting: TriageDecision,
        reply: ReplyKind,
        twice: bool,
    ) -> Result<MatterSimulation<'w>> {
        let [sorted, merged, answered] = [1, 2, 3].map(|after| self.day_after_start(after));
        let mut course = self.run_until_need_raised(NeedSubmissionChannel::Anyhow)?;
        if twice {
            course.raise_duplicate_need(self.book, sorted, NeedSubmissionChannel::Anyhow)?;
        }
        course.triage_first_need(self.book, sorted, sorting)?;
        course.merge_duplicates(self.book, merged)?;
        course.answer_needs(self.book, answered, reply)?;
        Ok(course)
    }
}

/// Has the committee report the matter's open promises as done. The store created the promises, so this step reads them
/// from the database.
pub(super) fn mark_open_promises_kept(book: &mut WriteQueue, course: &mut MatterSimulation<'_>, on: Day) {
    let (at, today) = course.advance_clock_to(on, 16, 0);
    let (matter, actor, draw) = (course.matter.id, course.committee_actor(), book.draw.fork_and_advance());
    book.queue_unaudited_write(move |tx| {
        let (all, mut draw) = (promise::list_by_matter(tx, matter)?, draw.clone());
        let mut uow = UnitOfWork::new(tx, actor, at, today, &mut draw);
        for one in all.iter().filter(|one| one.is_open()) {
            let done = one.mark_done("照说好的办了，大家可以去看。", None, today).map_err(|_| Error::Clash)?;
            uow.update(&done, AuditVerb::End)?;
        }
        Ok(())
    });
}

/// Deletes the individual answers to the matter's surveys and expires its honour board entries, as the background
/// worker would have on their due days.
fn expire_surveys_and_honours(book: &mut WriteQueue, course: &MatterSimulation<'_>, present: Day) {
    let (matter, draw) = (course.matter.id, book.draw.fork_and_advance());
    book.queue_unaudited_write(move |tx| {
        let mut draw = draw.clone();
        for one in survey::list_by_matter(tx, matter)? {
            let day = one.delete_on;
            let Some(cleared) = one.mark_answers_deleted(day).ok().filter(|_| day < present) else { continue };
            survey::delete_participation(tx, one.id)?;
            UnitOfWork::new(
                tx,
                Actor::ANONYMOUS_OR_SYSTEM,
                CountyTimeZone::china().instant_at(day, 0, 10),
                day,
                &mut draw,
            )
            .update(&cleared, AuditVerb::Erase)?;
        }
        for one in honour::list_by_matter(tx, matter)? {
            let Some(day) = one.until.map(|until| until.plus_days(1)).filter(|day| *day < present) else { continue };
            let over = one.expire(day).map_err(|_| Error::Clash)?;
            UnitOfWork::new(
                tx,
                Actor::ANONYMOUS_OR_SYSTEM,
                CountyTimeZone::china().instant_at(day, 0, 10),
                day,
                &mut draw,
            )
            .save_erased_entity(&over)?;
        }
        Ok(())
    });
}
