//! An after-school room goes from its disclosed resolution to the last stage, without a project and without a waiver.

use super::book::{Allowed, Book};
use super::course::Course;
use super::manage::duty;
use super::share;
use anyhow::Result;
use civic::decide::promise::source::Source;
use civic::decide::resolution::Resolution;
use civic::manage::facility::{self, Cause, FacilityForm, FacilityKind, UpkeepMode};
use civic::record::Verb;
use civic::stage::{Condition, Progress, Stage};
use civic::time::Day;
use store::decide::promise;
use store::{Deed, Error};

/// The slug of its story.
pub(super) const STORY: &str = "after-school";

/// Takes 36 days. The case is left for a visitor to write.
pub(super) fn run(book: &mut Book, course: &mut Course<'_>, resolution: &Resolution) -> Result<()> {
    let from = course.world.when.zone.day(course.latest());
    let mut progress = Progress { resolutions: vec![resolution.clone()], ..Progress::default() };
    share::open(book, course, Stage::Build, from, &progress.met(&course.matter, from))?;
    keep_promise(book, course, resolution, from.plus(4))?;
    share::open(book, course, Stage::Manage, from.plus(5), &[Condition::Begun, Condition::Promises])?;

    let (at, today) = course.tick(from.plus(5), 10, 0);
    let contact = duty(course.village);
    let form = FacilityForm {
        name: "课后照看点",
        kind: FacilityKind::Venue,
        spot: "活动室",
        owner: "村集体",
        user: "有娃上学的各户",
        manager: "塆里理事会",
        contact: &contact,
        standard: "周一到周五放学后开到天黑，两人轮看",
        mode: UpkeepMode::SelfManaged,
        cost: "9600",
        cost_source: "集体出一半，家长自愿出一半",
        warranty_until: None,
        at: "",
    };
    let with = (book.id(at), book.number(&course.village.abbreviation, today.year()), today);
    let sheet = facility::read(&form).allowed("a service")?;
    let room = facility::enter(Cause::Service(&course.matter), sheet, with).allowed("the keeper of a service")?;
    book.put(&room, Verb::Create, course.committee(), at);
    progress.facilities.push(room);

    share::open(book, course, Stage::Evaluate, from.plus(20), &progress.met(&course.matter, today))?;
    let mut survey = share::ask(book, course, (from.plus(20), from.plus(30)))?;
    share::close(book, course, &mut survey, from.plus(31))?;
    progress.surveys.push(survey);
    course.progressed(book, Condition::Survey, &progress, course.committee());
    share::open(book, course, Stage::Share, from.plus(36), &progress.met(&course.matter, today))?;
    share::benefits(book, course, from.plus(36)).map(drop)
}

/// The store made the promise with the resolution, and it ends the stage *build* when the promise is kept.
fn keep_promise(book: &mut Book, course: &mut Course<'_>, resolution: &Resolution, on: Day) -> Result<()> {
    let (at, today) = course.tick(on, 17, 0);
    let (source, actor, draw) = (Source::Resolution(resolution.id), course.committee(), book.draw.aside());
    book.step(move |tx| {
        let owed = promise::of_source(tx, source)?.ok_or(Error::Missing)?;
        let kept = owed.done("活动室今天开了，头一天来了十四个娃。", None, today).map_err(|_| Error::Clash)?;
        Deed::new(tx, actor, at, today, &mut draw.clone()).change(&kept, Verb::End).map(drop)
    });
    course.matter = course.matter.done(Stage::Build).allowed("a service that runs")?;
    book.applied([&mut course.matter], actor, at);
    Ok(())
}
