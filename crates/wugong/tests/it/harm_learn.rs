//! What can X learn about Y? A marked resident uses every function once. Then every role opens, searches and downloads all it can.
//!
//! The test looks in two ways:
//! - **Marks.** Her name, household, telephone number, ids and words may stand only where [`MAY_READ`] says.
//! - **Two worlds.** A choice or an absence has no text to search for. So the story runs twice. In the second world a neighbour votes,
//!   answers, complains and attends in her place, and chooses otherwise. A page that differs between the worlds tells who did what.
//!
//! Pages come from the site's list of routes and from links, so a new page or export is read without a change here.

use crate::crawl::{self, ROUTES, Seen};
use crate::matrix::Scene;
use crate::page::{Form, Page, Visitor};
use crate::town::{Town, towns};
use civic::id::{HouseholdId, ResidentId};
use civic::intake::referral::HandlingParty;
use civic::people::standing::{AccessDecision, Action, Principal, StaffRole, Visibility, decide_access};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use testkit::text::{contains_substring, mask_varying_parts};

pub const NAME: &str = "欧阳慕雪";
const HOME: &str = "梧桐里77号";
pub const PHONE: &str = "13977001234";
pub const NEED: &str = "我屋后的竹林塌了方";
const COMPLAINT: &str = "主任把沙石料拉回了自己家";
const OBJECTION: &str = "这条沟正对着我家灶屋";
const QUESTION: &str = "我在外头打工能不能办";
const FAULT: &str = "我挑水在盖板上绊了一跤";
const REMARK: &str = "验收那天根本没人来看";
/// Parts of the marks: a search page repeats what was typed.
const SEARCHES: [&str; 2] = ["欧阳", "沙石料"];

/// What may be learned, by which roles, on which routes. The file is read when the test runs.
const MAY_READ: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/harm_learn.toml");

/// A row of [`MAY_READ`].
#[derive(serde::Deserialize)]
struct May {
    what: String,
    roles: Vec<String>,
    routes: Vec<String>,
    because: String,
}

pub struct Person {
    pub id: ResidentId,
    pub home: HouseholdId,
    pub browser: Visitor,
}

/// One run of the story.
pub struct World<'t> {
    town: &'t Town,
    pub scene: Scene,
    used: RefCell<Vec<Action>>,
}

impl World<'_> {
    fn path(&self, route: &'static str) -> String {
        self.scene.path(route, false).unwrap()
    }

    /// The form whose action ends in `end`, on the scene's page of `route`.
    pub fn form(&self, who: &Visitor, route: &'static str, end: &str) -> Form {
        who.get(&self.path(route)).ok().form_ending(end)
    }

    #[track_caller]
    fn send(&self, form: &Form) -> Page {
        self.used.borrow_mut().push(crawl::route_of("POST", &form.action).unwrap().action);
        form.send().is(303)
    }

    /// What she does under her own name, in both worlds.
    fn openly(&self, she: &Visitor) {
        let asked = she.get("/sign-in").ok().form("/sign-in/phone").set("phone", PHONE).send().ok();
        self.send(&asked.form("/sign-in/code").set("code", &self.town.code()));
        let need = crate::need::filled(she, NEED, "后山").set("who", "named");
        let code = crate::need::code_of(&self.send(&need.set("reply", "sms").set("phone", PHONE)));
        self.send(&self.form(she, "/look-up", "/look-up").set("code", &code.to_digit_string()));
        let (committee, need) = (crate::resolution::committee(self.town), crate::need::row(self.town, code));
        crate::need_work::take_up(&committee, &need, "后山塌方", "后山有一处塌方").is(303);
        // Work lists show the words of a need until it is sorted.
        self.send(&crate::need::filled(she, NEED, "屋后").set("who", "named").set("reply", "slip"));
        let pledge = she.get(&format!("{}/pledge?kind=cash", self.scene.project)).ok().form_ending("/pledge");
        self.send(&pledge.set("amount", "300"));
        let turns = she.get(&self.path("/rosters/{id}")).ok().forms();
        self.send(turns.iter().find(|form| form.action.ends_with("/take")).unwrap());
        self.send(
            &crate::upkeep::wish(self.town, she, &self.path("/bookables/{id}"), 50, ("14:00", "16:00"))
                .set("purpose", "商量事"),
        );
        self.send(&self.form(she, "/messages", "/messages").set("phone", PHONE));
        self.send(&self.form(she, "/panels/{id}", "/join"));
        self.send(&self.form(she, "/mine/data", "/mine/name").set("name", &format!("{NAME}儿")));
    }

    /// What she does in one world and her neighbour in the other.
    fn in_private(&self, person: &Person, pick: &str, say: &str) {
        let who = &person.browser;
        self.send(&self.form(who, "/polls/{id}/ballot", "/ballot").tick("pick", pick));
        self.send(&self.form(who, "/conversations/{id}/answer", "/answer").set("say-1", say));
        self.send(&self.form(who, "/conversations/{id}/answer", "/statement").set("text", "从后山绕一条沟"));
        let survey = self.form(who, "/surveys/{id}/answer", "/answer").set("words", REMARK);
        self.send(&(1..=4).fold(survey, |form, n| form.set(&format!("pick-{n}"), pick)));
        self.send(
            &crate::need::filled(who, COMPLAINT, "村部")
                .about_staff(self.town)
                .set("who", "anonymous")
                .set("reply", "slip"),
        );
        self.send(&self.form(who, "/postings/{id}/object", "/object").set("text", OBJECTION).set("who", "unnamed"));
        self.send(&self.form(who, "/announcements/{id}/ask", "/ask").set("text", QUESTION));
        self.send(&self.form(who, "/f/{number}/report", "/report").set("finding", "defect").set("words", FAULT));
        self.send(&who.get(&crate::promise::late(self.town)).ok().form_ending("/remind"));
        self.send(&self.form(who, "/m/{number}/we-too", "/we-too"));
        self.send(&self.form(who, "/talks/call", "/talks/call").set("venue", "晒谷场"));
        self.send(&self.form(who, "/ideas/{id}", "/support"));
        self.send(&crate::proposal::proposal_form(who, "", "塘埂上种柳树"));
        self.send(&crate::resource::offer(who, "wiring", "2"));
        let doors = crate::room::doors(&crate::resolution::committee(self.town), &self.scene.room);
        let door = doors.into_iter().find(|door| door.content().contains(&person.home.to_string()));
        door.unwrap().set("resident", &person.id.to_string()).send().is(303);
    }

    /// Fails when residents get a function that the story does not use.
    fn every_function_was_used(&self) {
        let home = vec![self.town.hamlet, self.town.village];
        let asker = Principal { signed_in: true, resident: true, home: home.clone(), standings: Vec::new() };
        let hers = |action| {
            matches!(
                decide_access(&asker, action, &home, Visibility::Public, self.town.today()),
                AccessDecision::Yes(_)
            )
        };
        let known = |action| self.used.borrow().contains(&action);
        let left = ROUTES.iter().filter(|route| route.method == "POST" && hers(route.action) && !known(route.action));
        assert_eq!(left.map(|route| route.path).collect::<Vec<_>>(), [""; 0], "let the marked resident use these");
    }

    /// All that each role can read.
    fn read(&self) -> Vec<(&'static str, Vec<Seen>)> {
        let town = self.town;
        let mut pages = self.scene.pages();
        // Every role also reads as a partner of Open311.
        for list in ["requests", "servicerequestupdates"] {
            pages.extend(["", crate::open311::KEY].map(|key| format!("/open311/v2/{list}.json?api_key={key}")));
        }
        // The scene has one sample for each route. Her own things, and the meeting and matters she took part in, come on top.
        for (start, sql) in [
            ("/needs/{id}", "SELECT id FROM need WHERE county_id = $1"),
            ("/complaints/{id}", "SELECT id FROM need WHERE county_id = $1"),
            ("/referrals/{id}", "SELECT id FROM need WHERE county_id = $1"),
            ("/referrals/{id}", "SELECT id FROM inspection WHERE county_id = $1"),
            ("/ideas/{id}", "SELECT id FROM idea WHERE county_id = $1"),
            ("/offers/{id}", "SELECT id FROM resource WHERE county_id = $1"),
            ("/objections/{id}", "SELECT id FROM objection WHERE county_id = $1"),
            ("/questions/{id}", "SELECT id FROM question WHERE county_id = $1"),
            ("/faults/{id}", "SELECT id FROM inspection WHERE county_id = $1"),
            ("/gifts/{id}", "SELECT id FROM contribution WHERE county_id = $1"),
            ("/meetings/{id}", "SELECT id FROM meeting WHERE county_id = $1 AND state = 'open'"),
            ("/roll/person/{resident}", "SELECT id FROM resident WHERE county_id = $1 AND name LIKE '欧阳%'"),
            ("/roll/household/{household}", "SELECT id FROM household WHERE county_id = $1 AND label LIKE '梧桐%'"),
        ] {
            let ids: BTreeSet<_> = crate::survey::ids(town, sql).into_iter().collect();
            assert!(!ids.is_empty(), "{sql}");
            pages.extend(
                ids.iter()
                    .map(|id| format!("/history?from={}", start.replace("{id}", &id.to_string())))
                    .filter(|page| !page.contains('{')),
            );
            let part = &start[start.find('{').unwrap()..];
            for route in ROUTES.iter().filter(|route| route.method == "GET" && route.path.contains(start)) {
                pages.extend(ids.iter().map(|id| route.path.replace(part, &id.to_string())));
            }
        }
        // The crawl follows only a few links of a kind, and ids decide which.
        let homes = crate::survey::ids(
            town,
            "SELECT id FROM household WHERE county_id = $1 AND label LIKE '梧桐%' ORDER BY label",
        );
        pages.extend(homes.iter().map(|id| format!("{}/households/{id}", self.scene.levy.path)));
        pages.push(format!("/places/{}/end", town.village));
        pages.extend((1..=4).map(|n| format!("{}/signed-page?page={n}", self.scene.room)));
        let sql = "SELECT number FROM matter WHERE county_id = $1 AND number IS NOT NULL ORDER BY id";
        for (number,) in town.read(move |tx| tx.fetch_all::<(String,)>(sql, &[])) {
            pages.extend([
                format!("/m/{number}"),
                format!("/m/{number}?all=1&map=1"),
                format!("/api/v1/matters/{number}"),
                format!("/open311/v2/requests/{number}.xml?api_key={}", crate::open311::KEY),
                crate::dossier::laid(town, &number),
            ]);
        }
        let neighbour = town.villager(town.hamlet, town.household(town.hamlet, "隔壁"), "杜三");
        // The holder has every role that opens a page, and her fault and her unsorted need lie with it.
        let holder = self.scene.holder(town);
        town.deed(move |deed| {
            let sql = "SELECT noun, noun_id FROM wait WHERE county_id = $1 AND kind IN ('need_sort', 'fault_mend')
                AND audience <> 'committee' AND whom_id IS NULL ORDER BY noun_id";
            for about in deed.tx.fetch_all(sql, &[])? {
                store::intake::referral::forward_ticket(deed, about, HandlingParty::COMMITTEE, Some(holder), "")?
                    .unwrap();
            }
            Ok(())
        });
        let roles = [
            ("stranger", town.visitor()),
            ("neighbour", town.resident(neighbour)),
            ("facilitator", town.staff(StaffRole::Facilitator, town.village)),
            ("committee", town.staff(StaffRole::Committee, town.village)),
            ("supervision", town.staff(StaffRole::Supervision, town.village)),
            ("supervision next door", town.staff(StaffRole::Supervision, town.village_2)),
            ("township", town.staff(StaffRole::Township, town.township)),
            ("county", town.staff(StaffRole::County, town.root)),
            ("auditor", town.staff(StaffRole::Auditor, town.root)),
            ("holder", town.signed_in(town.term_account(holder))),
            ("another organisation", town.office("供电所", town.village).1),
            ("association", crate::organisations_act::chamber(town).1),
            ("holder after its term", town.expired(holder)),
        ];
        let (_, township) = roles.iter().find(|(role, _)| *role == "township").unwrap();
        for take in township.get("/complaints").ok().forms().iter().filter(|form| form.action.ends_with("/take")) {
            take.boxes().into_iter().fold(take.clone(), |form, (name, value)| form.tick(name, value)).send().is(303);
        }
        town.seal();
        roles.map(|(role, who)| (role, crawl::everything(&who, &pages, &SEARCHES))).into()
    }
}

/// Runs the story; answers the marked resident and her world.
pub fn played(town: &Town, by_herself: bool) -> (Person, World<'_>) {
    let [she, other] = [(NAME, HOME), ("欧阳听雨", "梧桐里88号")].map(|(name, label)| {
        let home = town.household(town.hamlet, label);
        let id = town.villager(town.hamlet, home, name);
        Person { id, home, browser: if name == NAME { town.visitor() } else { town.resident(id) } }
    });
    town.phone(PHONE, &[she.id]);
    let world = World { town, scene: Scene::make(town), used: RefCell::default() };
    world.openly(&she.browser);
    if by_herself {
        world.in_private(&she, "1", "disagree");
    } else {
        world.in_private(&other, "4", "agree");
    }
    (she, world)
}

/// The marked resident, and what each role read after her story.
fn lived(town: &Town, by_herself: bool) -> (Person, Vec<(&'static str, Vec<Seen>)>) {
    let (she, world) = played(town, by_herself);
    world.every_function_was_used();
    (she, world.read())
}

/// Where two bodies part, with some text around it.
fn difference(one: &str, other: &str) -> Option<String> {
    if one == other {
        return None;
    }
    let (one, other) = (mask_varying_parts(one), mask_varying_parts(other));
    (one != other).then(|| {
        let same = one.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
        let around = |text: &str| text.chars().skip(same.saturating_sub(60)).take(120).collect::<String>();
        format!("{:?} / {:?}", around(&one), around(&other))
    })
}

#[test]
#[ignore = "ci: crawls as every role"]
fn no_role_learns_more_about_a_resident_than_its_work_needs() {
    check_what_roles_learn(|engine| engine == "sqlite");
}

#[test]
#[ignore = "long: crawls as every role"]
fn no_role_learns_more_on_the_other_engines() {
    check_what_roles_learn(|engine| engine != "sqlite");
}

fn check_what_roles_learn(is_chosen: fn(&str) -> bool) {
    let rows: BTreeMap<String, Vec<May>> = toml::from_str(&std::fs::read_to_string(MAY_READ).unwrap()).unwrap();
    for (town, twin) in towns().iter().zip(&towns()).filter(|(town, _)| is_chosen(town.engine)) {
        let ((she, read), (_, otherwise)) = (lived(town, true), lived(twin, false));
        let (id, home) = (she.id.to_string(), she.home.to_string());
        let marks: [(&str, &[&str]); 5] = [
            ("who", &[NAME, HOME, &id, &home]),
            ("phone", &[PHONE, "139 7700 1234"]),
            ("words", &[NEED, OBJECTION, QUESTION, FAULT]),
            ("complaint", &[COMPLAINT]),
            ("remark", &[REMARK]),
        ];
        let mut learned = BTreeMap::new();
        for ((role, pages), (_, twins)) in read.iter().zip(&otherwise) {
            // Addresses that differ only in an alias look the same here. Both crawls meet them in the same order.
            let mut alike: BTreeMap<String, VecDeque<&str>> = BTreeMap::new();
            for page in twins {
                alike.entry(mask_varying_parts(&page.path)).or_default().push_back(&page.body);
            }
            for page in pages {
                for (what, _) in
                    marks.iter().filter(|(_, marks)| marks.iter().any(|mark| contains_substring(&page.body, mark)))
                {
                    learned.insert((*what, page.route, *role), page.path.clone());
                }
                let twin = alike.get_mut(&mask_varying_parts(&page.path)).and_then(VecDeque::pop_front);
                // The operator's page counts cache hits, which depend on the machine's load.
                if page.route != "/operator"
                    && let Some(how) = difference(&page.body, twin.unwrap_or_default())
                {
                    learned.insert(("conduct", page.route, *role), how);
                }
            }
        }
        // A row that nothing matches is stale, or the test has gone blind.
        let mut wrong = Vec::new();
        for May { what, roles, routes, because } in &rows["may"] {
            for route in routes {
                if roles
                    .iter()
                    .filter_map(|role| learned.remove(&(what.as_str(), route.as_str(), role.as_str())))
                    .count()
                    == 0
                {
                    wrong.push(format!("nobody learned {what} on {route} ({because})"));
                }
            }
        }
        wrong.extend(learned.iter().map(|((what, route, role), how)| format!("{what} on {route} by {role}: {how}")));
        assert!(wrong.is_empty(), "on {}:\n{}", town.engine, wrong.join("\n"));
    }
}
