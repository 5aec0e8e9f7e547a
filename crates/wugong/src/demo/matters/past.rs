//! Matters of past years, each told to its end, so that nobody owes anything for them today.

use super::{GROUP, Script, TOUR, Way};
use crate::demo::book::Book;
use crate::demo::build;
use crate::demo::corpus::stories_for;
use crate::demo::corpus::story::Story;
use crate::demo::corpus::telling::{Telling, causes};
use crate::demo::course::{After, Course, Reply, Said};
use crate::demo::sheet::Scan;
use crate::demo::world::{Hamlet, Village, World};
use anyhow::{Context, Result};
use civic::decide::need::Sorting;
use civic::record::{Actor, Verb};
use civic::time::{Day, Zone};
use store::decide::promise;
use store::evaluate::survey;
use store::share::honour;
use store::{Deed, Error};

/// The days that the longest story takes.
pub(in crate::demo) const LASTS: i32 = 90;

/// How an old matter ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::demo) enum Ending {
    /// Promised at once, and the promise was kept.
    AtOnce,
    /// Answered with yes.
    Answered,
    /// Handed on to an office.
    HandedOn,
    /// Answered with no, and the reason.
    Declined,
    /// Two raised it, and both got the answer.
    Merged,
    /// Taken back before anybody looked.
    Withdrawn,
    /// A private dispute.
    Mediated,
    /// Settled in a talk.
    Talked,
    /// Talk, meeting, resolution and posting.
    Resolved,
    /// Resolved, then built, accepted, evaluated and shared.
    Built,
}

impl Ending {
    /// Whether a villagers' group meets over it.
    pub(in crate::demo) fn meets(self) -> bool {
        matches!(self, Self::Resolved | Self::Built)
    }
}

/// Tells one story that began [`LASTS`] days before the world's today, and answers how many matters it made. `present` is the real today.
pub(in crate::demo) fn tell(
    book: &mut Book,
    (world, village, scans): (&World, &Village, &[Scan]),
    ending: Ending,
    present: Day,
) -> Result<usize> {
    let hamlet = if ending.meets() && village.few() { 0 } else { book.draw.place(village.hamlets.len()) };
    let hamlet = village.hamlets.get(hamlet).context("a hamlet")?;
    let month = world.when.ago(LASTS).month();
    let mut story = telling(book, village, hamlet, month)?;
    while ending == Ending::Built && story.options.first().is_some_and(|chosen| chosen.yuan < build::LEAST_YUAN) {
        story = telling(book, village, hamlet, month)?;
    }
    let script = Script { book, world, village, hamlet, story: &story, began: LASTS, scans };
    script.end(ending, present)
}

/// Nearly all words are put together anew, because the stories that are told by hand are few.
fn telling(book: &mut Book, village: &Village, hamlet: &Hamlet, month: i8) -> Result<Telling> {
    if book.draw.yes(2) {
        let all: Vec<&'static Story> = stories_for(village.ground).filter(|story| story.slug != TOUR).collect();
        let story: &'static Story = book.draw.pick(&all).copied()?;
        return Telling::of(story, &mut book.draw);
    }
    let cause = *book.draw.pick(&causes(village.ground))?;
    Telling::made(cause, (hamlet.place.name.as_str(), hamlet.homes.len()), month, &mut book.draw)
}

impl<'w> Script<'w, '_> {
    fn end(mut self, ending: Ending, present: Day) -> Result<usize> {
        let mut course = match ending {
            Ending::Withdrawn => return self.run(Way::TakenBack).map(|()| 1),
            Ending::Mediated => return self.run(Way::Mediation(2)).map(|()| 1),
            Ending::AtOnce => {
                let mut course = self.replied(Sorting::AtOnce, Reply::Yes, false)?;
                let on = self.day(7);
                keep_promises(self.book, &mut course, on);
                course
            }
            Ending::Answered => self.replied(Sorting::SelfGovernance, Reply::Yes, false)?,
            Ending::HandedOn => self.replied(Sorting::Government, Reply::HandedOn, false)?,
            Ending::Declined => self.replied(Sorting::SelfGovernance, Reply::No, false)?,
            Ending::Merged => self.replied(Sorting::SelfGovernance, Reply::Yes, true)?,
            Ending::Talked => {
                let mut course = self.talked(After::Settled)?;
                let on = self.day(45);
                course.drop_topic(self.book, on, "坐下来说好了，各家照说的办了，不用再开会。")?;
                course
            }
            Ending::Resolved => self.disclosed(GROUP)?.0,
            Ending::Built => {
                let (mut course, resolution) = self.disclosed(GROUP)?;
                build::complete(self.book, &mut course, &resolution)?;
                sweep(self.book, &course, present);
                return Ok(course.needs.len());
            }
        };
        let days = self.book.draw.between(8..=20);
        let on = self.day(days);
        course.close(self.book, on)?;
        // This comes last, because the store may move a matter on when the promise of its resolution ends.
        if ending == Ending::Resolved {
            keep_promises(self.book, &mut course, on);
        }
        Ok(course.needs.len())
    }

    /// Raised, sorted and answered. With `twice`, a neighbour raises it too.
    fn replied(&mut self, sorting: Sorting, reply: Reply, twice: bool) -> Result<Course<'w>> {
        let [sorted, merged, answered] = [1, 2, 3].map(|after| self.day(after));
        let mut course = self.raised(Said::Anyhow)?;
        if twice {
            course.again(self.book, sorted, Said::Anyhow)?;
        }
        course.sort(self.book, sorted, sorting)?;
        course.merge(self.book, merged)?;
        course.answer(self.book, answered, reply)?;
        Ok(course)
    }
}

/// The committee reports the matter's open promises done. The store made them, so the step reads them there.
fn keep_promises(book: &mut Book, course: &mut Course<'_>, on: Day) {
    let (at, today) = course.tick(on, 16, 0);
    let (matter, actor, draw) = (course.matter.id, course.committee(), book.draw.split());
    book.step(move |tx| {
        let (all, mut draw) = (promise::of_matter(tx, matter)?, draw.clone());
        let mut deed = Deed::new(tx, actor, at, today, &mut draw);
        for one in all.iter().filter(|one| one.is_open()) {
            let done = one.done("照说好的办了，大家可以去看。", None, today).map_err(|_| Error::Clash)?;
            deed.change(&done, Verb::End)?;
        }
        Ok(())
    });
}

/// Deletes the single answers of the matter's surveys and ends its thanks, as the worker did on their days.
fn sweep(book: &mut Book, course: &Course<'_>, present: Day) {
    let (matter, draw) = (course.matter.id, book.draw.split());
    book.step(move |tx| {
        let mut draw = draw.clone();
        for one in survey::of_matter(tx, matter)? {
            let day = one.delete_on;
            let Some(cleared) = one.cleared(day).ok().filter(|_| day < present) else { continue };
            survey::clear(tx, one.id)?;
            Deed::new(tx, Actor::NOBODY, Zone::china().at(day, 0, 10), day, &mut draw).change(&cleared, Verb::Erase)?;
        }
        for one in honour::of_matter(tx, matter)? {
            let Some(day) = one.until.map(|until| until.plus(1)).filter(|day| *day < present) else { continue };
            let over = one.over(day).map_err(|_| Error::Clash)?;
            Deed::new(tx, Actor::NOBODY, Zone::china().at(day, 0, 10), day, &mut draw).erase(&over)?;
        }
        Ok(())
    });
}
