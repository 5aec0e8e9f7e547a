//! The clerk's handling of each kind of need, one function for each.

use super::village::Person::{Clerk, Resident};
use super::village::Subject::Needs;
use super::village::{Actor, Village};
use crate::page::{Form, Page};

const HAMLET_HOME: &str = "/p/429990101201-H01";

/// How a need reaches the clerk.
#[derive(Clone, Copy)]
pub enum Channel {
    Online,
    /// At her door or in the chat group, so she writes it down herself.
    Door,
}

/// Returns the clerk, and the need's page as her desk opens it.
fn receive<'v>(village: &'v Village, channel: Channel, words: &str) -> (Actor<'v>, Page) {
    let clerk = village.employ(Clerk, Needs);
    match channel {
        Channel::Online => {
            let resident = village.employ(Resident, Needs);
            resident.send(resident.click(&resident.open(HAMLET_HOME), "说一件事").need_form().set("what", words));
        }
        Channel::Door => {
            let form = clerk.click(&clerk.desk(), "代人反映").need_form();
            clerk.send(form.set("what", words).set("name", "葛婆婆").tick("helped", "1"));
        }
    }

    let page = clerk.take_task(&words.chars().take(5).collect::<String>(), "/needs/");
    (clerk, page)
}

fn sort(page: &Page, way: &str, title: &str) -> Form {
    page.form_ending("/sort").set("sorting", way).set("kind", "works").set("title", title)
}

fn adopt(form: Form, reply: &str) -> Form {
    form.set("adoption", "adopted").set("reply", reply)
}

/// A household's own affair, or a question.
pub fn answer(village: &Village, channel: Channel, words: &str, title: &str, reply: &str) {
    let (clerk, page) = receive(village, channel, words);
    clerk.send(adopt(sort(&page, "at_once", title), reply).tick("is_done", "1"));
}

/// A small job that the committee does without a meeting.
pub fn promise(village: &Village, channel: Channel, title: &str) {
    let (clerk, page) = receive(village, channel, title);
    clerk.send(adopt(sort(&page, "at_once", title), "这几天就叫人去办"));
}

pub fn report_done(village: &Village, title: &str) {
    let clerk = village.employ(Clerk, Needs);
    clerk.send(village.attach_photo(clerk.take_task(title, "/done").form_ending("/done"), "photo"));
}

pub fn settle_on_the_spot(village: &Village, words: &str, outcome: &str) {
    let (clerk, page) = receive(village, Channel::Door, words);
    clerk.send(adopt(sort(&page, "at_once", words), outcome).tick("is_done", "1"));
}

pub fn open_discussion(village: &Village, title: &str) {
    let (clerk, page) = receive(village, Channel::Online, title);
    clerk.send(adopt(sort(&page, "self_governance", title), "开屋场会商量"));
}

pub fn refuse(village: &Village, title: &str, reason: &str) {
    let (clerk, page) = receive(village, Channel::Online, title);
    clerk.send(sort(&page, "at_once", title).set("adoption", "not_adopted").set("reply", "不办").set("reason", reason));
}

pub fn merge(village: &Village, words: &str, title: &str) {
    let (clerk, page) = receive(village, Channel::Online, words);
    let matter = village.town.visitor().get(&format!("{HAMLET_HOME}/matters")).ok().links(title).remove(0);

    let merged = clerk.send(page.form_ending("/merge").set("number", matter.trim_start_matches("/m/")));
    clerk.send(adopt(merged.form_ending("/answer"), "开屋场会商量"));
}

pub fn pass_on(village: &Village, title: &str, office: &str) {
    let (clerk, page) = receive(village, Channel::Online, title);
    clerk.send(adopt(sort(&page, "government", title).set("referred_to", office), "已经转过去了").tick("is_done", "1"));
}

pub fn remove_danger(village: &Village, words: &str, reply: &str) {
    let resident = village.employ(Resident, Needs);
    let report = resident.follow(&resident.open(HAMLET_HOME), "/danger").form("/danger");
    resident.send(report.set("hazard", "other").set("what", words));

    let clerk = village.employ(Clerk, Needs);
    let page = clerk.follow(&clerk.desk(), "/needs/");
    clerk.send(page.form_ending("/progress").pressed("step", "received"));
    clerk.send(adopt(clerk.open(&page.path).form_ending("/answer"), reply));
    clerk.send(clerk.open(&page.path).form_ending("/progress").set("note", "锯开运走了").pressed("step", "repaired"));
}
