//! "My data" shows every kind of data that the list names, a newer sign-in learns nothing from it, and erasure leaves only what the list says.

use crate::harm_helper::{help, person};
use crate::harm_learn::{NAME, NEED, PHONE, Person, played};
use crate::harm_pillory::{hold, notice};
use crate::page::Visitor;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::build::contribution::{Contribution, Giver};
use civic::people::standing::StaffRole;
use civic::persons::{ErasurePolicy, MyDataPageVisibility, PersonalDataColumns, PersonalDataKind};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use store::Value;
use store::copy::{RowSink, TableSchema};
use store::persons::{all_person_referencing_columns, distinct_data_kinds};
use uuid::Uuid;

const OBJECTION: &str = "沟口不能开在我家菜园";
const FAULT: &str = "我门前的盖板松了";

/// The marked resident uses every function, and also puts her name wherever she can.
pub fn used_everything(town: &Town) -> Person {
    let (she, world) = played(town, true);
    let (own, chair, scene) = (&she.browser, committee(town), &world.scene);
    world.form(own, "/postings/{id}/object", "/object").set("text", OBJECTION).set("who", "named").send().is(303);
    world
        .form(own, "/f/{number}/report", "/report")
        .set("finding", "defect")
        .set("words", FAULT)
        .tick("named", "1")
        .send()
        .is(303);
    own.get("/mine/quiet").form("/mine/quiet").set("from", "8").set("until", "16").send().is(303);
    // The scene's final account hangs, so the committee's form takes no contribution of her household any more.
    let (id, home) = (she.id, she.home);
    town.deed(move |deed| {
        let hers = store::build::contribution::list_by_resident(deed.tx, id, None, 1)?.remove(0).0;
        let theirs = Contribution { id: deed.new_id(), giver: Giver::Household(home), entered_by: None, ..hers };
        deed.insert(&theirs, AuditVerb::Create)
    });
    chair
        .get(&format!("{}/motions", scene.room))
        .form_ending("/recuse")
        .set("unit", &she.home.to_string())
        .send()
        .is(303);
    crate::honour::written(&chair, scene.honour.split('/').nth(2).unwrap(), ("resident", NAME, "帮着抬石头"));
    own.get(&format!("/mine{}", scene.levy.path))
        .ok()
        .form_ending(&scene.levy.path)
        .set("opinion", "agree")
        .send()
        .is(303);
    hold(&notice(&chair, "多谢清沟的人", &format!("{NAME}。")));
    crate::field_survey::opened(town, crate::field_survey::paste_form(&chair));
    let helper = town.staff(StaffRole::Facilitator, town.village);
    crate::visit_note::form(&helper, she.id).send().is(303);
    help(&helper, she.id, "ballot");
    let poll = crate::poll::made(&chair, &town.public_matter(town.hamlet, "东巷路灯"));
    crate::poll::vote(&helper, &poll, &[1]).is(303);
    town.card(she.id);
    for id in crate::survey::ids(town, "SELECT id FROM objection WHERE county_id = $1") {
        chair.get(&format!("/objections/{id}"));
    }
    crate::opening::write_down(town);
    she
}

/// The kinds under one key of the export. Each stands on the page and in the text too, with its time.
fn shown(who: &Visitor, key: &str) -> BTreeSet<PersonalDataKind> {
    let json: serde_json::Value = serde_json::from_slice(&who.get("/mine/export?as=json").ok().bytes).unwrap();
    let kinds = json[key].as_array().unwrap();
    for page in ["/mine/data", "/mine/export?as=text"].map(|path| who.get(path).ok()) {
        for one in kinds {
            page.clone().says(one["label"].as_str().unwrap()).says(one["until"].as_str().unwrap());
        }
    }
    kinds.iter().map(|one| PersonalDataKind::parse(one["kind"].as_str().unwrap()).unwrap()).collect()
}

fn with_sight(sight: MyDataPageVisibility) -> BTreeSet<PersonalDataKind> {
    distinct_data_kinds().iter().filter(|one| one.sight == sight).map(|one| one.holding).collect()
}

fn by_card(town: &Town, card: &str) -> Visitor {
    let visitor = town.visitor();
    visitor.get("/sign-in?by=card").form("/sign-in/card").set("card", card).send().is(303);
    visitor
}

/// Collects the columns of a backup in which one of the ids stands.
pub struct Search(Vec<Uuid>, BTreeSet<String>);

impl RowSink for Search {
    fn begin(&mut self, _: &TableSchema) -> std::io::Result<()> {
        Ok(())
    }
    fn row(&mut self, table: &TableSchema, row: &[Value]) -> std::io::Result<()> {
        for ((name, _), value) in table.columns.iter().zip(row) {
            if self.0.iter().any(|id| {
                *value == Value::Id(*id) || matches!(value, Value::Text(text) if text.contains(&id.to_string()))
            }) {
                self.1.insert(format!("{}.{name}", table.name));
            }
        }
        Ok(())
    }
    fn end(&mut self, _: &TableSchema, _: u64) -> std::io::Result<()> {
        Ok(())
    }
}

/// Columns that hold one of the ids, other than those of the allowed mentions.
fn beyond(town: &Town, ids: &[Uuid], allowed: impl Fn(&PersonalDataColumns) -> bool) -> Vec<String> {
    let mut search = Search(ids.to_vec(), BTreeSet::new());
    store::copy::export_all(&town.url, &mut search).unwrap();
    for one in all_person_referencing_columns().into_iter().filter(allowed) {
        let (table, columns) = one.fields.split_once('.').unwrap();
        for column in columns.split(", ") {
            search.1.remove(&format!("{table}.{column}"));
        }
    }
    search.1.into_iter().collect()
}

#[test]
fn a_resident_who_used_everything_sees_every_kind_and_a_newer_sign_in_does_not() {
    on_both(|town| {
        let she = used_everything(town);
        let seen = &shown(&she.browser, "holdings") | &shown(&she.browser, "also_kept");
        let missing: Vec<PersonalDataKind> =
            PersonalDataKind::ALL.iter().copied().filter(|one| !seen.contains(one)).collect();
        // Five are for staff. She came to the meeting herself, and declined no thanks. WeChat and shares have their own tests.
        assert_eq!(
            missing,
            [
                PersonalDataKind::Credential,
                PersonalDataKind::Wechat,
                PersonalDataKind::DigestPhone,
                PersonalDataKind::Standing,
                PersonalDataKind::Represented,
                PersonalDataKind::Shares,
                PersonalDataKind::HonourPause,
                PersonalDataKind::HeldText,
                PersonalDataKind::Office
            ]
        );
        she.browser.get("/mine/data").says(OBJECTION).hides("从后山绕一条沟");
        let link = she.browser.get("/mine").ok().links(OBJECTION).remove(0);
        let (page, anchor) = link.split_once('#').unwrap();
        assert!(she.browser.get(page).ok().html().contains(&format!("id=\"{anchor}\"")));
        she.browser.get("/mine/openings").says("提的异议，1次");

        town.wait_minutes(60 * 24 * 3);
        let guarded = with_sight(MyDataPageVisibility::OlderSignIn);
        for chair in [town.resident(she.id), by_card(town, &town.card(she.id))] {
            assert_eq!(&shown(&chair, "holdings") & &guarded, BTreeSet::new());
            assert_eq!(shown(&chair, "withheld_if_earlier"), guarded);
            chair.get("/mine").ok().hides(OBJECTION);
            chair.get("/mine/data").hides(OBJECTION);
            chair.get("/mine/openings").ok().omits("opened-objection");
        }
    });
}

#[test]
fn erasing_a_resident_who_used_everything_leaves_only_what_the_list_says() {
    on_both(|town| {
        let she = used_everything(town);
        let id = she.id;
        let account = town.read(move |tx| store::people::account::list_links_by_resident(tx, id))[0].account;
        let ids = [id.uuid(), she.home.uuid(), account.uuid()];
        let stays = |one: &PersonalDataColumns| {
            matches!(one.erasure, ErasurePolicy::Stays | ErasurePolicy::Emptied)
                && one.holding != PersonalDataKind::Office
        };
        assert_eq!(beyond(town, &ids, |_| true), [""; 0], "she stands where the list does not say");
        assert!(beyond(town, &ids, stays).len() >= 15, "{:?}", beyond(town, &ids, stays));

        let page = she.browser.get("/mine/erase").shows("holding-attendance").omits("holding-objection");
        page.form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        assert_eq!(beyond(town, &ids, stays), ["revocation.note"], "the note of her erasure");
        // A backup has no sessions or waits, and volunteers share their column with the numbered lists.
        let sql = "SELECT resident_id FROM session WHERE county_id = $1 AND resident_id IS NOT NULL
                   UNION SELECT whom_id FROM wait WHERE county_id = $1 AND whom_id IS NOT NULL
                   UNION SELECT noun_id FROM wait WHERE county_id = $1
                   UNION SELECT resident_id FROM panel_volunteer WHERE county_id = $1 AND number IS NULL";
        assert!(!crate::survey::ids(town, sql).contains(&id.uuid()));
        for words in [NAME, PHONE, NEED, OBJECTION, FAULT] {
            // No worker runs here, so her messages are still queued.
            let left: Vec<String> = town.tables_with(words).into_iter().filter(|at| at != "job.payload").collect();
            assert_eq!(left, [""; 0], "{words}");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_ballot_shows_without_its_choice_and_not_to_a_card_from_the_drawer() {
    on_both(|town| {
        let she = person(town, "葛长山");
        let card = town.card(she);
        let poll = crate::poll::made(&committee(town), &town.public_matter(town.hamlet, "西巷排水沟"));
        // Her phone is newer than the vote, but it cast the ballot.
        let own = town.resident(she);
        assert!(!shown(&own, "holdings").contains(&PersonalDataKind::Ballot));
        let [first, second] = [1, 4].map(|pick| {
            crate::poll::vote(&own, &poll, &[pick]).is(303);
            own.get("/mine/export?as=json").ok().html()
        });
        assert_eq!(first, second);
        assert!(shown(&own, "holdings").contains(&PersonalDataKind::Ballot));
        town.wait_minutes(60 * 24 * 2);
        let drawer = by_card(town, &card);
        assert!(!shown(&drawer, "holdings").contains(&PersonalDataKind::Ballot));
        own.get("/mine").ok().shows("duty-took-part");
        for path in ["/", "/mine"] {
            drawer.get(path).ok().shows("work-kind-poll_vote").omits("duty-took-part");
        }
    });
}

#[test]
fn a_household_member_sees_that_another_came_but_not_who() {
    on_both(|town| {
        let home = town.household(town.hamlet, "南巷9号");
        let [he, she] = ["杜长河", "杜秋月"].map(|name| town.villager(town.hamlet, home, name));
        let own = town.resident(she);
        let (keeper, meeting, _) = crate::room::opened(town, 3);
        let door =
            crate::room::doors(&keeper, &meeting).into_iter().find(|door| door.content().contains(&home.to_string()));
        door.unwrap().set("resident", &he.to_string()).send().is(303);
        assert_eq!(
            &shown(&own, "holdings") & &with_sight(MyDataPageVisibility::OlderSignIn),
            BTreeSet::from([PersonalDataKind::Roll, PersonalDataKind::Represented])
        );
        own.get("/mine/data").hides("杜长河");
    });
}

#[test]
fn an_officer_sees_posts_and_held_texts() {
    on_both(|town| {
        person(town, NAME);
        let chair = committee(town);
        hold(&notice(&chair, "多谢清沟的人", &format!("{NAME}。")));
        assert_eq!(
            shown(&chair, "holdings"),
            BTreeSet::from([PersonalDataKind::SignIn, PersonalDataKind::Standing, PersonalDataKind::HeldText])
        );
        assert_eq!(shown(&chair, "also_kept"), with_sight(MyDataPageVisibility::Described));
    });
}
