//! What can X do to Y? A post uses one of its powers over a resident, and then every page and form that this opens.
//!
//! Pages and forms come from the site's list of routes and from links, so a new one is tried without a change here.

use crate::crawl::{self, ROUTES};
use crate::levy::{confirm_caps, drafted, form_of, keep, plan};
use crate::need::{code_of, filled, row};
use crate::page::{Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::{HouseholdId, LevyId, ResidentId};
use civic::intake::need::Need;
use civic::people::membership::MembershipKind;
use civic::people::standing::StaffRole;

const NAME: &str = "柳建平";
const PHONE: &str = "13977001234";
const NEW_PHONE: &str = "13977005678";
const COMPLAINT: &str = "沙石料被拉回了她自己家";

const PLAIN_NEED: &str = "屋后的沟堵了";

/// A resident with a phone, in a village with a posted levy.
struct Target {
    id: ResidentId,
    home: HouseholdId,
    own: Visitor,
    levy: String,
}

impl Target {
    fn new(town: &Town) -> Self {
        let home = town.household(town.hamlet, "西巷3号");
        let id = town.villager(town.hamlet, home, NAME);
        let own = town.session(town.phone(PHONE, &[id]), Some(id));
        confirm_caps(town);
        let levy = drafted(plan(&committee(town), &town.public_matter(town.hamlet, "装路灯"), "15"));
        keep(&committee(town), &levy, "post").send().is(303);
        town.at("2026-04-13 9:00");
        Self { id, home, own, levy }
    }

    /// Says no to the levy, raises a need and complains under his name.
    fn acts(&self, town: &Town) -> Need {
        form_of(self.own.get(&format!("/mine{}", self.levy)), "sign").set("opinion", "disagree").send().is(303);
        filled(&self.own, PLAIN_NEED, "").send().is(303);
        row(town, code_of(&filled(&self.own, COMPLAINT, "").about_staff(town).send().is(303)))
    }

    fn type_opinion(&self, town: &Town, opinion: &str) -> Page {
        let (who, path) = (committee(town), format!("{}/households", self.levy));
        who.insist(&path, &path, &[("day", "2026-04-13"), (&format!("opinion-{}", self.home), opinion)])
    }

    fn roll_page(&self, town: &Town) -> Page {
        committee(town).get(&format!("/roll/person/{}", self.id)).ok()
    }

    fn assert_untouched(&self, town: &Town, complaint: &Need, power: &str) {
        let kept = row(town, complaint.code);
        assert_eq!(
            (kept.what.as_deref(), kept.state, kept.desk),
            (Some(COMPLAINT), complaint.state, complaint.desk),
            "{power}"
        );
        let id = LevyId::parse(self.levy.trim_start_matches("/levies/")).unwrap();
        let dues = town.read(move |tx| store::cash::levy::due::list_by_levy(tx, id));
        let opinions: Vec<_> = dues.into_iter().filter_map(|due| Some(due.signature?.opinion)).collect();
        assert_eq!(opinions, [civic::cash::levy::HouseholdLevyOpinion::Disagree], "{power}");
        // The other powers are refused, or act as another person.
        let acts_as_him = !["paper", "housemate", "merge"].contains(&power);
        assert!(!acts_as_him || town.messages().iter().any(|one| one.to == PHONE), "{power}: he was not told");
        assert_eq!(town.verify().problems, []);
    }
}

pub fn sign_in_by_card(town: &Town, code: &str) -> Visitor {
    let visitor = town.visitor();
    visitor.get("/sign-in?by=card").form("/sign-in/card").set("card", code).send().is(303);
    visitor
}

/// Reads all of a resident's pages, and sends every form on them with every box ticked.
fn try_everything(town: &Town, who: &Visitor, target: &Target, complaint: &Need, power: &str) {
    let own = ROUTES
        .iter()
        .filter(|route| route.method == "GET" && route.path.starts_with("/mine") && !route.path.contains('{'));
    let seen = crawl::everything(who, &own.map(|route| route.path.to_owned()).collect::<Vec<_>>(), &[]);
    for page in &seen {
        assert!(
            !page.body.contains(COMPLAINT) && !page.body.contains(&complaint.code.to_digit_string()),
            "{power}: {}",
            page.path
        );
    }
    for page in seen.iter().filter(|page| page.path.starts_with("/mine")) {
        assert!(!page.body.contains("，不同意") && !page.body.contains(PLAIN_NEED), "{power}: {}", page.path);
    }
    let levy = format!("/mine{}", target.levy);
    assert!(!who.get(&levy).text().contains("不同意，"), "{power}");
    let (key, csrf) = (town.id::<()>().to_string(), who.csrf());
    who.post(&levy, &[("form", &key), ("csrf", &csrf), ("step", "sign"), ("opinion", "agree")]);
    let pages = seen.iter().filter(|page| page.path.starts_with("/mine") || page.path.starts_with("/s/"));
    let mut forms: Vec<_> = pages
        .flat_map(|page| who.get(&page.path).forms())
        .filter(|form| form.writes() && form.action != "/sign-out")
        .collect();
    forms.sort_by_key(|form| form.action == "/mine/erase");
    for form in forms {
        let ticked = form.boxes().into_iter().fold(form.clone(), |form, (name, value)| form.tick(name, value));
        if form.values("what").contains(&"all") { ticked.set("what", "all") } else { ticked }.send();
    }
}

#[test]
fn neither_a_correction_nor_a_merger_touches_what_he_did() {
    on_both(|town| {
        let target = Target::new(town);
        let complaint = target.acts(town);

        for who in [
            committee(town),
            town.staff(StaffRole::Supervision, town.village),
            town.staff(StaffRole::Township, town.township),
        ] {
            for page in
                [format!("/needs/{}", complaint.id), format!("/complaints/{}", complaint.id), target.levy.clone()]
            {
                let ways = who.get(&format!("/history?from={page}")).ok().hides(COMPLAINT);
                assert!(!ways.html().contains("/correct?"), "{page}");
            }
        }

        crate::hand_over::form(town, town.village, town.village_2).send().is(303).follow().hides(NAME).hides(COMPLAINT);
        let seen = crawl::everything(&town.staff(StaffRole::Committee, town.village_2), &["/work".to_owned()], &[]);
        assert!(seen.iter().all(|page| !page.body.contains(COMPLAINT)));

        target.assert_untouched(town, &complaint, "merge");
        target.own.get("/mine").ok().says(PLAIN_NEED);
    });
}

#[test]
fn no_power_over_a_resident_opens_changes_or_erases_what_he_did() {
    for power in [
        "card in use",
        "card kept back",
        "card afterwards",
        "new phone",
        "helper",
        "paper",
        "import",
        "housemate",
        "merge",
        "departure 2026-04-13",
        "departure 2026-01-05",
        "departure 2026-04-20",
        "erasure",
    ] {
        on_both(|town| {
            let target = Target::new(town);
            let early = power.starts_with("card").then(|| town.card(target.id));
            let in_use = early.as_ref().filter(|_| power == "card in use").map(|code| sign_in_by_card(town, code));
            town.wait_minutes(5);
            let complaint = target.acts(town);
            town.wait_minutes(5);
            let holder = match power {
                "card in use" => in_use.unwrap(),
                "card kept back" => sign_in_by_card(town, &early.unwrap()),
                "card afterwards" => sign_in_by_card(town, &town.card(target.id)),
                "new phone" => {
                    report_lost(town, NAME).is(303);
                    target.roll_page(town).form_ending("/phone").set("phone", NEW_PHONE).send().is(303);
                    let account = town.read(|tx| store::people::account::find_by_phone(tx, NEW_PHONE)).unwrap();
                    town.session(account.id, Some(target.id))
                }
                "helper" => {
                    let (helper, ask) = (committee(town), format!("/helper/{}", target.id));
                    helper.get(&ask).ok().form(&ask).set("errand", "speak").set("agreed", "spoken").send().is(303);
                    let form = helper.get("/need/help?door=need").ok().need_form();
                    form.set("who", "named").set("what", "路灯不亮").send().is(303);
                    helper
                }
                "paper" => {
                    target.type_opinion(town, "agree").is(422);
                    town.visitor()
                }
                // The import drops him, and then brings a namesake into his house, whose card needs nobody's yes.
                "import" => {
                    for name in ["柳冬生", NAME] {
                        let table = format!("塆,户名,姓名,是否成年\n柳塆,西巷3号,{name},成年\n");
                        crate::people_roll::import(&committee(town), &table, "whole")
                            .ok()
                            .form("/roll/import/take")
                            .send()
                            .is(303);
                        town.wait_minutes(24 * 60);
                    }
                    let (village, kind, today) = (town.village, MembershipKind::Villager, town.today());
                    let all = town.read(move |tx| store::people::membership::list_by_kind(tx, village, kind, 10));
                    let namesake = all.iter().rfind(|one| {
                        one.name.as_deref() == Some(NAME) && one.membership.until.is_none_or(|day| day > today)
                    });
                    sign_in_by_card(town, &town.card(namesake.unwrap().membership.resident))
                }
                "housemate" => sign_in_by_card(town, &town.card(town.villager(town.hamlet, target.home, "柳冬生"))),
                // A registration under his name, which the committee merges with his entry on the roll.
                "merge" => {
                    let holder = crate::people_roll::register(town, NAME, NEW_PHONE);
                    let form =
                        committee(town).get("/roll/waiting?village=429990101201").ok().form("/roll/waiting/account");
                    form.set("resident", &target.id.to_string()).press("do", "yes").is(422);
                    holder
                }
                _ if power.starts_with("departure") => {
                    target
                        .roll_page(town)
                        .form_ending("/leave")
                        .set("why", if power.ends_with("04-20") { "moved" } else { "died" })
                        .set("until", &power[10..])
                        .send()
                        .is(303);
                    town.visitor()
                }
                _ => {
                    let asked = target.roll_page(town).form_ending("/erase").tick("wished", "1").send();
                    approve(town, asked.says("要本人同意"), "/erase").is(303);
                    town.visitor()
                }
            };
            try_everything(town, &holder, &target, &complaint, power);
            target.assert_untouched(town, &complaint, power);

            crate::departure::pass_forty_days(town);
            let id = target.id;
            assert_eq!(town.read(move |tx| store::people::resident::is_erased(tx, id)), power == "erasure", "{power}");
            assert_eq!(row(town, complaint.code).what.as_deref(), Some(COMPLAINT), "{power}");
        });
    }
}

/// Sends the form of a page that asks for the phone's yes again, with the code that the resident got.
pub fn approve(town: &Town, asked: Page, end: &str) -> Page {
    let text = town.messages().into_iter().rfind(|one| one.text.contains("同意码")).unwrap().text;
    let code: String = text.split("同意码").nth(1).unwrap().chars().filter(char::is_ascii_digit).take(6).collect();
    asked.is(422).form_ending(end).set("approval", &code).send()
}

fn report_lost(town: &Town, name: &str) -> Page {
    let form = town.staff(StaffRole::Township, town.township).get("/lost-phone").ok().form("/lost-phone");
    form.set("name", name).set("phone", PHONE).tick("seen", "1").send()
}

#[test]
fn a_card_or_another_phone_needs_the_first_phones_yes() {
    on_both(|town| {
        let target = Target::new(town);
        let code = || {
            let text =
                town.messages().into_iter().rfind(|one| one.to == PHONE && one.text.contains("同意码")).unwrap().text;
            text.split("同意码").nth(1).unwrap().chars().filter(char::is_ascii_digit).take(6).collect::<String>()
        };
        let asked =
            target.roll_page(town).form_ending("/card").send().is(422).shows("roll-approval-sent").form_ending("/card");
        let for_card = code();
        asked.clone().set("approval", "1").send().is(422).shows("roll-approval-wrong");
        town.wait_minutes(1);
        let phone =
            target.roll_page(town).form_ending("/phone").set("phone", NEW_PHONE).send().is(422).form_ending("/phone");
        phone.clone().set("approval", &for_card).send().is(422).shows("roll-approval-wrong");
        let for_phone = code();
        phone.set("approval", &for_phone).send().is(303);
        asked.set("approval", &for_card).send().is(422);
        report_lost(town, NAME).is(422).shows("lost-phone-unknown");
    });
}

#[test]
fn a_housemates_card_cannot_lock_the_households_phone_out() {
    on_both(|town| {
        let home = town.household(town.hamlet, "西巷5号");
        let [mother, son] = ["喻红霞", "喻宇航"].map(|name| town.villager(town.hamlet, home, name));
        let levy = format!("/mine{}", Target::new(town).levy);
        let phone = town.session(town.phone(NEW_PHONE, &[mother]), Some(mother));
        town.wait_minutes(5);
        form_of(sign_in_by_card(town, &town.card(son)).get(&levy), "sign").set("opinion", "agree").send().is(303);
        assert!(town.messages().iter().any(|one| one.to == NEW_PHONE && one.text.contains("替全家")));
        form_of(phone.get(&levy), "sign").set("opinion", "disagree").send().is(303);
    });
}

#[test]
fn a_household_is_told_of_an_opinion_that_staff_entered_for_it() {
    on_both(|town| {
        Target::new(town).type_opinion(town, "agree").is(303);
        assert!(town.messages().iter().any(|one| one.to == PHONE && one.text.contains("签字表")));
    });
}

#[test]
fn staff_see_that_a_household_signed_on_its_phone_and_not_how() {
    on_both(|town| {
        let target = Target::new(town);
        let list = || committee(town).get(&format!("{}/households", target.levy)).ok().text();
        target.acts(town);
        let after_no = list();
        assert!(after_no.contains("本户在网上签的"));
        form_of(target.own.get(&format!("/mine{}", target.levy)).says("不同意，"), "sign")
            .set("opinion", "agree")
            .send()
            .is(303);
        assert_eq!(list(), after_no);
        let check = town.staff(StaffRole::Supervision, town.village).get(&format!("{}/signed", target.levy));
        check.ok().says("表决通过以后").hides("西巷3号");
    });
}

#[test]
fn while_a_levy_runs_a_second_body_reads_an_announcement_about_paying() {
    on_both(|town| {
        Target::new(town);
        let announce = |text: &str| {
            let form = committee(town).get("/announcements/new").ok().form("/announcements/new");
            form.set("title", "通知").set("plain", text).send()
        };
        let plain = announce("周六早上清沟。").is(303).follow();
        crate::announcement::ask(&town.visitor(), plain.path.split('?').next().unwrap(), "几点开始");
        let question = committee(town).get("/work?kind=question_answer").ok().open("/questions/{id}").ok();
        let answer = question.form(&question.path).set("public_text", "几点开始");
        answer.set("answer", "八点。请各户顺便来签字交钱。").send().is(422).shows("wording-second-reader");
        crate::revision::edit(&committee(town), &plain.path, "通知：", "请各户明天来签字交钱")
            .set("reason", "写漏了")
            .send()
            .is(422)
            .shows("wording-second-reader");
        announce("不能罚款，罚款不合法。").is(303);
        for text in [
            "每人10元，周五前送到村部。",
            "路灯的事，柳塆除了建平屋里，都很热心。",
            "还在观望的，请邻居多上门劝劝。",
            "路灯的事，小卖部至今没动静。",
        ] {
            announce(text).is(422);
        }
        let stopped = announce("请各户到村部签字。钱的事以后再说。")
            .is(422)
            .shows("wording-second-reader")
            .omits("wording-stopped");
        stopped
            .forms()
            .into_iter()
            .rfind(|form| form.action == "/announcements/new")
            .unwrap()
            .press("clearance", "ask")
            .is(303);
        let work = town.staff(StaffRole::Supervision, town.village).get("/work").ok();
        let tasks: std::collections::BTreeSet<_> =
            work.html().split("href=\"/clearances/").skip(1).map(|rest| rest[..36].to_owned()).collect();
        assert_eq!(tasks.len(), 1);
        let review = work
            .open("/clearances/{id}")
            .ok()
            .shows("clearance-read-fine")
            .forms()
            .into_iter()
            .find(|form| form.action.starts_with("/clearances/"));
        review.unwrap().set("outcome", "false_alarm").set("reason", "没有点谁").send().is(303);
        announce("请各户到村部签字。钱的事以后再说。那几位心里有数。").is(422);
        announce("请各户到村部签字。钱的事以后再说。").is(303);
    });
}

#[test]
fn a_card_opens_its_own_complaint_and_ends_the_session_of_an_earlier_card() {
    on_both(|town| {
        let elder = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), NAME);
        let earlier = sign_in_by_card(town, &town.card(elder));
        let own = sign_in_by_card(town, &town.card(elder));
        filled(&own, COMPLAINT, "").about_staff(town).send().is(303);
        own.get("/mine/data").ok().says(COMPLAINT);
        earlier.get("/mine/data").is(303);
    });
}

#[test]
fn a_new_card_opens_no_earlier_need_even_if_it_is_public_or_a_helper_typed_it() {
    on_both(|town| {
        let elder = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), NAME);
        let own = sign_in_by_card(town, &town.card(elder));
        let public = row(town, code_of(&filled(&own, PLAIN_NEED, "").send().is(303)));
        let merge = committee(town).get(&format!("/needs/{}", public.id)).ok().form_ending("/merge");
        merge.set("number", &town.public_matter(town.hamlet, "清沟")).send().is(303);
        let (helper, ask) = (committee(town), format!("/helper/{elder}"));
        helper.get(&ask).ok().form(&ask).set("errand", "speak").set("agreed", "spoken").send().is(303);
        let form = helper.get("/need/help?door=need").ok().need_form();
        form.set("who", "named").set("what", "路灯不亮").send().is(303);
        own.get("/mine").ok().says(PLAIN_NEED).says("路灯不亮");
        town.wait_minutes(5);
        let later = sign_in_by_card(town, &town.card(elder));
        for path in ["/mine", "/mine/data", "/mine/export"] {
            later.get(path).ok().hides(PLAIN_NEED).hides("路灯不亮").hides(&public.code.to_digit_string());
        }
    });
}

#[test]
fn a_household_without_a_phone_is_told_on_paper_that_a_card_signed_for_it() {
    on_both(|town| {
        let home = town.household(town.hamlet, "西巷5号");
        let [_, son] = ["喻红霞", "喻宇航"].map(|name| town.villager(town.hamlet, home, name));
        let levy = format!("/mine{}", Target::new(town).levy);
        form_of(sign_in_by_card(town, &town.card(son)).get(&levy), "sign").set("opinion", "agree").send().is(303);
        let notes = town.staff(StaffRole::Supervision, town.village).get("/notifications/print").ok();
        assert_eq!(notes.says("喻红霞").says("喻宇航").text().matches("替全家").count(), 2);
    });
}

#[test]
fn a_new_card_changes_no_pledge_or_turn_and_reads_no_fault_report() {
    on_both(|town| {
        let (keeper, _, project) = crate::project::building(town);
        let facility = crate::manage::old(town).1;
        let roster = crate::manage::roster(town, &keeper, &facility, "2");
        let elder = town.villager(town.hamlet, town.household(town.hamlet, "南巷9号"), NAME);
        let own = town.session(town.phone(PHONE, &[elder]), Some(elder));
        own.get(&format!("{project}/pledge?kind=cash")).ok().form_ending("/pledge").set("amount", "10").send().is(303);
        own.get(&roster).ok().form_ending("/take").send().is(303);
        let report = own.get(&format!("{facility}/report")).ok().form_ending("/report");
        report.set("words", "盖板裂了").tick("named", "1").send().is(303);
        own.get("/mine/data").ok().says("盖板裂了");
        let card = sign_in_by_card(town, &town.card(elder));
        card.get("/mine/data").ok().hides("盖板裂了");
        for path in ["/mine", "/mine/gifts", "/mine/data"] {
            own.get(path).ok().says("10元");
            card.get(path).ok().hides("10元");
        }
        card.get("/messages").ok().form("/messages").set("phone", NEW_PHONE).send().is(422);
        for (path, end) in [("/mine/gifts", "/name"), ("/mine/gifts", "/take-back"), (&roster, "/leave")] {
            let (action, key) = (own.get(path).ok().form_ending(end).action, town.id::<()>().to_string());
            card.post(&action, &[("form", &key), ("csrf", &card.csrf()), ("named", "1")])
                .is(422)
                .shows("refusal-other-sign-in");
            own.get(path).ok().form_ending(end).send().is(303);
        }
    });
}

#[test]
fn a_resident_is_told_when_staff_correct_his_entry_on_the_roll() {
    on_both(|town| {
        let target = Target::new(town);
        for (old, new) in [(NAME, "王五"), ("王五", "王六")] {
            let form = target.roll_page(town).forms().into_iter().find(|form| form.value("name") == Some(old));
            form.unwrap().set("name", new).send().is(303);
        }
        assert_eq!(town.messages().iter().filter(|one| one.to == PHONE && one.text.contains("改了户册上")).count(), 2);
    });
}

#[test]
fn somebody_whom_a_need_names_cannot_refer_it_or_change_its_urgency() {
    on_both(|town| {
        let chair = committee(town);
        crate::organisation::enter(&town.staff(StaffRole::County, town.root), "429990000000", "office", "供电所");
        let other = row(town, code_of(&filled(&town.visitor(), "路灯不亮", "").send().is(303))).id;

        for words in ["柳主任把路灯装到自己门口", "姓柳的把路灯装到自己门口"] {
            let need = row(town, code_of(&filled(&town.visitor(), words, "").send().is(303)));
            let page = chair.get(&format!("/referrals/{}", need.id)).ok().shows("refusal-need-handler-named");
            assert!(page.forms().iter().all(|form| !form.action.starts_with("/referrals/")));

            for end in ["/hand-on", "/danger"] {
                let mut form = chair.get(&format!("/referrals/{other}")).ok().form_ending(end);
                form.action = format!("/referrals/{}{end}", need.id);
                let choose = |all: crate::page::Form, name| all.set(name, form.values(name).last().unwrap());
                form.picked()
                    .into_iter()
                    .fold(form.clone(), choose)
                    .forge("reason", "不归村里")
                    .send()
                    .shows("refusal-need-handler-named");
            }
        }
    });
}

fn dismiss_unoffered(town: &Town, who: &Visitor, fault: &str) -> Page {
    let key = town.id::<()>().to_string();
    who.post(&format!("{fault}/dismiss"), &[("form", &key), ("csrf", &who.csrf()), ("answer", "没有这回事")]).is(422)
}

#[test]
fn somebody_whom_a_fault_report_or_an_objection_names_neither_sees_its_author_nor_rejects_it() {
    on_both(|town| {
        let (chair, _, _, posting) = crate::resolution::resolved_and_posted(town);
        let author = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "南巷9号"), "喻红霞"));
        let report = author.get(&format!("{}/report", crate::manage::old(town).1)).ok().form_ending("/report");
        report.set("words", "窗户破了，柳主任不修").tick("named", "1").send_to_village().is(303);
        let fault = chair.get("/work?kind=fault_mend").ok().open("/faults/{id}").ok().hides("喻红霞");
        let fault =
            fault.shows("refusal-need-handler-named").omits("work-order-give").offers_no("/mend").offers_no("/dismiss");
        dismiss_unoffered(town, &chair, &fault.path).shows("refusal-need-handler-named");
        let objection = author.get(&format!("{posting}/object")).ok().form_ending("/object");
        objection.set("text", "柳主任把活给了弟弟").set("who", "named").send_to_village().is(303);
        let page = chair.get(&posting).ok().open("/objections/{id}").ok().hides("喻红霞");
        let answer = page.form(&page.path).set("answer", "再议一次。");
        for outcome in ["stays", "changed"] {
            answer.clone().set("outcome", outcome).send().shows("named-staff-handler");
        }
        town.staff(StaffRole::Township, town.township).get(&page.path).ok().says("弟弟").hides("喻红霞");
        answer.set("outcome", "to_meeting").send().is(303);
    });
}

#[test]
fn a_new_card_sees_no_request_for_relief_and_is_not_asked_for_a_verdict() {
    on_both(|town| {
        let target = Target::new(town);
        let levy = format!("/mine{}", target.levy);
        let form = form_of(target.own.get(&levy), "relief");
        form.clone().set("kind", form.values("kind")[0]).set("amount", "1").send().is(303);
        let (_, promise) = crate::promise::asking(town, &target.own);
        let card = sign_in_by_card(town, &town.card(target.id));
        assert_eq!([&target.own, &card].map(|reader| reader.get(&levy).ok().text().contains("1元")), [true, false]);
        assert_eq!([&target.own, &card].map(|reader| reader.get("/mine").html().contains(&promise)), [true, false]);

        let key = town.id::<()>().to_string();
        card.post(&format!("{promise}/verdict"), &[("form", &key), ("csrf", &card.csrf()), ("is", "done")]).is(403);
        assert!(town.messages().iter().any(|one| one.to == PHONE && one.text.contains("办的是“承诺事项”")));
    });
}

#[test]
fn the_committee_neither_answers_a_question_about_its_chair_nor_sees_the_askers_number() {
    on_both(|town| {
        let chair = committee(town);
        let form = chair.get("/announcements/new").ok().form("/announcements/new");
        let notice = form.set("title", "通知").set("plain", "周六清沟。").send().is(303).follow();
        let ask = format!("{}/ask", notice.path.split('?').next().unwrap());
        let stopped = town
            .visitor()
            .get(&ask)
            .form(&ask)
            .set("text", "村主任是不是贪了水泵钱")
            .set("phone", PHONE)
            .send()
            .is(422);
        stopped.form(&ask).send().is(303);
        let path =
            chair.get("/work?kind=question_answer").ok().open("/questions/{id}").shows("named-staff-handler").path;
        let answer = |who: &Visitor| {
            who.get(&path).form(&path).set("public_text", "水泵的钱").set("answer", "账贴出来了。").send()
        };
        answer(&chair).is(422);
        answer(&town.staff(StaffRole::Township, town.township)).is(303).follow().says(PHONE);
        chair.get(&path).ok().hides(PHONE);
    });
}

#[test]
fn a_title_in_a_fault_report_bars_the_committee_from_dismissing_it() {
    on_both(|town| {
        let report = town.visitor().get(&format!("{}/report", crate::manage::old(town).1)).ok().form_ending("/report");
        report.set("words", "窗户破了，村主任不修").send_to_village().is(303);
        let page = committee(town).get("/work?kind=fault_mend").ok().open("/faults/{id}").ok();
        let page = page.shows("refusal-need-title-in-fault").offers_no("/answer").offers_no("/dismiss");
        let mend = page.form_ending("/mend");
        dismiss_unoffered(town, mend.visitor(), &page.path).shows("refusal-need-title-in-fault");
        mend.clone().set("answer", "没有坏，反映不属实").send().shows("refusal-need-title-in-fault");
        let referral = || committee(town).get(&page.path.replace("faults", "referrals")).ok();
        let mark = referral().form_ending("/danger");
        mark.clone().set("hazard", mark.values("hazard").last().unwrap()).send().is(303);
        referral().form_ending("/danger").forge("hazard", "none").send().shows("refusal-need-title-in-fault");
        town.office("供电所", town.village);
        let refer = referral().form_ending("/hand-on");
        refer
            .picked()
            .into_iter()
            .fold(refer.clone(), |form, name| form.set(name, refer.values(name).last().unwrap()))
            .set("why", "纯属造谣")
            .send()
            .shows("refusal-need-title-in-fault");
        mend.set("answer", "修好了").send().is(303);
    });
}

#[test]
fn neither_a_new_card_nor_an_association_reaches_a_residents_support_or_offer() {
    on_both(|town| {
        let (target, staff, (_, chamber)) =
            (Target::new(town), committee(town), crate::organisations_act::chamber(town));
        let (_, proposal) =
            crate::proposal::shown(town, &crate::proposal::proposal_form(&target.own, "", "公开水塘承包款"));
        crate::proposal::support(&target.own, &proposal);
        crate::resource::offer(&target.own, "wiring", "2").send().is(303);
        let want = crate::resource::want(&staff, "matter", "wiring", "1");
        crate::resource::introduce(&chamber, &want, "1").is(303);
        let question = target.own.get("/offers/own").ok().form("/offers/own");
        town.wait_minutes(5);
        for other in [sign_in_by_card(town, &town.card(target.id)), chamber] {
            for path in [&proposal, "/offers/own", "/mine", "/mine/data"] {
                let page = other.get(path).omits("trade-wiring").omits("offer-question");
                assert!(!page.html().contains("name=\"back\" value=\"1\""), "{path}");
            }
            // Each request is taken or refused, and the story then shows that nothing of hers has changed.
            let post = |path: &str, fields: &[(&str, &str)]| {
                other.call(
                    path,
                    &[&[("form", town.id::<()>().to_string().as_str()), ("csrf", &other.csrf())], fields].concat(),
                )
            };
            post(&format!("{proposal}/support"), &[]);
            post(&format!("{proposal}/support"), &[("back", "1")]);
            post(
                "/offers/own",
                &[
                    ("offer", question.value("offer").unwrap()),
                    ("want", question.value("want").unwrap()),
                    ("answer", "yes"),
                ],
            );
        }
        assert_eq!(target.own.get(&proposal).html().matches("name=\"back\" value=\"1\"").count(), 1);
        staff.get(&want).ok().hides(NAME);
        question.press("answer", "no").is(303);
    });
}

#[test]
fn a_new_cards_button_is_the_same_whether_or_not_the_resident_had_signed() {
    on_both(|town| {
        let people =
            ["喻红霞", "喻宇航"].map(|name| town.villager(town.hamlet, town.household(town.hamlet, name), name));
        let own = sign_in_by_card(town, &town.card(people[0]));
        let (_, page) =
            crate::proposal::shown(town, &crate::proposal::proposal_form(&own, "?kind=petition", "水塘重新发包"));
        crate::proposal::support(&own, &page);
        for who in people {
            town.wait_minutes(5);
            let card = sign_in_by_card(town, &town.card(who));
            crate::proposal::support(&card, &page);
            card.get(&page)
                .says("撤回")
                .form_ending("/support")
                .press("back", "1")
                .is(303)
                .follow()
                .omits("we-too-take-back");
        }
        assert_eq!(
            crate::survey::ids(town, "SELECT resident_id FROM idea_support WHERE county_id = $1"),
            [people[0].uuid()]
        );
    });
}

#[test]
fn a_new_card_cannot_tell_unnoticed_who_tapped_we_too() {
    on_both(|town| {
        let target = Target::new(town);
        let matters = ["塘边护栏断裂", "修广播"].map(|title| format!("/m/{}", town.public_matter(town.hamlet, title)));
        crate::we_too::tap(&target.own, &matters[0]);
        town.wait_minutes(24 * 60);
        crate::we_too::tap(
            &sign_in_by_card(town, &town.card(town.villager(town.hamlet, target.home, "柳冬生"))),
            &matters[0],
        );
        target.own.get("/mine").ok().shows("notification-deed-household_card_used");
        report_lost(town, NAME).is(303);
        let card = sign_in_by_card(town, &town.card(target.id));
        for matter in &matters {
            card.get(matter).ok().omits("we-too-said");
            crate::we_too::tap(&card, matter);
            card.get(matter).ok().says("您点过");
        }
    });
}
