//! Yard meetings, the formal meeting, and the paid jobs that follow them.

use super::money;
use super::village::Person::{Clerk, Supervisor};
use super::village::Subject::{self, Jobs, Money};
use super::village::{Actor, Village};
use crate::page::{Form, Page};

#[derive(Clone, Copy)]
pub struct Job {
    pub title: &'static str,
    pub yuan: u32,
}

fn open_job_page(clerk: &Actor<'_>, job: Job, task: &str) -> Page {
    clerk.click(&clerk.take_task(job.title, task), "安排去办")
}

/// Returns the page on which the job is arranged.
fn record_yard_meeting(clerk: &Actor<'_>, job: Job) -> Page {
    let call = clerk.take_task(job.title, "/talks/call");
    let notes = clerk.follow(&call, "/talks/new").form("/talks/new");
    clerk.send(notes.set("point_0", &format!("{}，花{}元", job.title, job.yuan)).tick("agreed", "1"));

    clerk.take_task(job.title, "/job")
}

pub fn agree_in_the_yard(village: &Village, job: Job) {
    let clerk = village.employ(Clerk, Jobs);
    let form = record_yard_meeting(&clerk, job).form_ending("/job");
    let due = village.town.today().plus_days(10).to_string();

    clerk.send(village.attach_photo(form, "before").set("doer", "村委会").set("due", &due).tick("is_agreed", "1"));
}

/// Returns the address of the meeting.
pub fn call_formal_meeting(village: &Village, job: Job, day: &str) -> String {
    let clerk = village.employ(Clerk, Jobs);
    let question = clerk.follow(&record_yard_meeting(&clerk, job), "/meetings/new").form_ending("/body");
    let call = clerk.send(question.set("affair", "construction")).form("/meetings/new");
    let call = call.set("mode", "group_meeting.household").set("held_on", day).set("venue", "葛家院子");

    clerk.send(call).path.split('?').next().unwrap().to_owned()
}

pub fn hold_formal_meeting(village: &Village, meeting: &str) {
    let clerk = village.employ(Clerk, Jobs);
    let page = clerk.follow(&clerk.desk(), meeting);
    let roll = if page.path.contains("/roll") { page } else { clerk.follow(&page, &format!("{meeting}/roll")) };
    let room = clerk.send(roll.form_ending("/open").set("chair", "孟春霞"));
    clerk.send(clerk.follow(&room, "/signed-page").form_ending("/signed-page").set("signatures", "12"));

    let vote = clerk.send(
        clerk
            .follow(&room, "/motions")
            .form_ending("/motions")
            .set("affair", "construction")
            .set("ballot_mode", "hands"),
    );
    let hands = vote.form_ending("/count").set("in_favour", "11").set("against", "1").set("abstained", "0");
    clerk.send(hands.set("teller", "葛长山").set("scrutineer", "葛长林"));
    let closed = clerk.send(clerk.open(&room.path).form_ending("/close"));

    let resolution = village.attach_photo(closed.open("/meetings/{id}/resolve").form_ending("/resolve"), "photo");
    let deadline = village.town.today().plus_days(45).to_string();
    clerk.send(resolution.set("who_acts0", "村委会").set("deadline0", &deadline).set("hangs_at", "村务公开栏"));
}

pub fn begin_resolved_job(village: &Village, job: Job) {
    let clerk = village.employ(Clerk, Jobs);
    let form = village.attach_photo(open_job_page(&clerk, job, "/stages/build").form_ending("/job"), "before");

    clerk.send(form.set("source", "collective").set("nature", "repair"));
}

/// Where bills are signed here, the report also writes the bill.
fn fill_report(village: &Village, page: &Page) -> Form {
    let form = village.attach_photo(page.form_ending("/done"), "after").set("beneficiaries", "柳塆12户");
    if village.is_on_paper() {
        return form;
    }

    village.attach_photo(form, "photos").set("payee", "石矶砂石场").set("witness", "任大山")
}

fn supervise(village: &Village, job: Job, subject: Subject, act: &str) {
    let supervisor = village.employ(Supervisor, subject);
    supervisor.send(supervisor.take_task(job.title, "/check").form_ending(act));
}

pub fn finish_small_job(village: &Village, job: Job) {
    let clerk = village.employ(Clerk, Jobs);
    clerk.send(fill_report(village, &clerk.take_task(job.title, "/doorstep/")));
    if village.is_on_paper() {
        supervise(village, job, Jobs, "/look");
        return money::pay_at_agency(village, job.title, "works", job.yuan);
    }

    let bill = money::approve(village);
    supervise(village, job, Jobs, "/look");
    supervise(village, job, Money, "/check");
    money::pay(village, &bill, job.yuan);
}

pub fn finish_resolved_job(village: &Village, job: Job) {
    let clerk = village.employ(Clerk, Jobs);
    let report = fill_report(village, &clerk.take_task(job.title, "/projects/"));
    clerk.send(report.set("note", "全段都修好了").set("members", "村委会、村民代表"));

    supervise(village, job, Jobs, "/confirm");
    if village.is_on_paper() {
        return money::pay_at_agency(village, job.title, "works", job.yuan);
    }

    supervise(village, job, Money, "/check");
    money::pay(village, &money::approve(village), job.yuan);
    check_final_account(village, job);
}

/// The payment completes it, once the book has that.
pub fn check_final_account(village: &Village, job: Job) {
    supervise(village, job, Jobs, "/check");
}
