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

/// Returns the clerk, and the page of a resident's need as her desk opens it.
fn receive<'v>(village: &'v Village, words: &str) -> (Actor<'v>, Page) {
    let resident = village.employ(Resident, Needs);
    resident.send(resident.click(&resident.open(HAMLET_HOME), "说一件事").need_form().set("what", words));

    let clerk = village.employ(Clerk, Needs);
    let page = clerk.take_task(&words.chars().take(5).collect::<String>(), "/needs/");
    (clerk, page)
}

fn choose<'v>(village: &'v Village, channel: Channel, words: &str, outcome: &str) -> (Actor<'v>, Form) {
    let (clerk, form) = match channel {
        Channel::Online => {
            let (clerk, page) = receive(village, words);
            (clerk, page.form_ending("/sort"))
        }
        Channel::Door => {
            let clerk = village.employ(Clerk, Needs);
            let form = clerk.follow(&clerk.desk(), "/needs/spot").form("/needs/spot");
            (clerk, form.set("name", "葛婆婆").set("what", words).tick("helped", "1"))
        }
    };
    (clerk, form.set("outcome", outcome))
}

/// A household's own affair, or a question.
pub fn answer(village: &Village, channel: Channel, words: &str, reply: &str) {
    let (clerk, form) = choose(village, channel, words, "answered");
    clerk.send(form.set("reply", reply));
}

/// A small job that the committee does without a meeting.
pub fn promise(village: &Village, channel: Channel, title: &str) {
    let (clerk, form) = choose(village, channel, title, "do");
    clerk.send(form.set("title", title).set("reply", "这几天就叫人去办"));
}

pub fn report_done(village: &Village, title: &str) {
    let clerk = village.employ(Clerk, Needs);
    clerk.send(village.attach_photo(clerk.take_task(title, "/done").form_ending("/done"), "photo"));
}

pub fn settle_on_the_spot(village: &Village, words: &str, outcome: &str) {
    let (clerk, form) = choose(village, Channel::Door, words, "do");
    clerk.send(form.set("title", words).set("reply", outcome).tick("is_done", "1"));
}

pub fn open_discussion(village: &Village, title: &str) {
    let (clerk, form) = choose(village, Channel::Online, title, "discuss");
    clerk.send(form.set("title", title).set("reply", "开屋场会商量"));
}

pub fn refuse(village: &Village, title: &str, reason: &str) {
    let (clerk, form) = choose(village, Channel::Online, title, "refused");
    clerk.send(form.set("own_affair", "0").set("title", title).set("reply", reason));
}

pub fn merge(village: &Village, words: &str, title: &str) {
    let (clerk, page) = receive(village, words);
    let matter = village.town.visitor().get(&format!("{HAMLET_HOME}/matters")).ok().links(title).remove(0);

    clerk.send(page.form_ending("/merge").set("number", matter.trim_start_matches("/m/"))).says("开屋场会商量");
}

pub fn pass_on(village: &Village, words: &str, office: &str) {
    let (clerk, page) = receive(village, words);
    clerk.send(page.form_ending("/pass-on").set("referred_to", office));
}

pub fn remove_danger(village: &Village, words: &str, reply: &str) {
    let resident = village.employ(Resident, Needs);
    let report = resident.follow(&resident.open(HAMLET_HOME), "/danger").form("/danger");
    resident.send(report.set("hazard", "other").set("what", words));

    let clerk = village.employ(Clerk, Needs);
    let page = clerk.follow(&clerk.desk(), "/needs/5");
    clerk.send(page.form_ending("/progress").pressed("step", "received"));
    clerk.send(clerk.open(&page.path).form_ending("/sort").set("outcome", "answered").set("reply", reply));
    clerk.send(clerk.open(&page.path).form_ending("/progress").set("note", "锯开运走了").pressed("step", "repaired"));
}
