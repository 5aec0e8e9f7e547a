//! A household's affair stays private, and a private answer hides nothing from those who must know.

use crate::crawl::{self, ROUTES, Seen};
use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::intake::need::Need;
use civic::people::standing::{Action, StaffRole};
use std::collections::BTreeSet;
use wugong::work::Worker;

const VILLAGE: &str = "429990101201";
const HAMLET: &str = "429990101201-H01";
const FIRST_MATTER: &str = "/m/ZX-2026-001";
const ACCOUNTS: &str = "想看看去年修路的账";

/// A search echoes its query, so the search takes the first half of a mark, and the test looks for the second.
const SEARCHED: &str = "紫貂";
const MARK: &str = "暗记";
const PUBLIC_MARK: &str = "明记";

fn raise(town: &Town, words: &str) -> Need {
    row(town, code_of(&filled(&town.visitor(), words, "").send().is(303)))
}

fn outcome_form(town: &Town, need: &Need) -> Form {
    let forms = page_of(&committee(town), need).ok().forms();
    forms.into_iter().find(|form| form.asks().contains(&"outcome")).unwrap()
}

fn answer(town: &Town, need: &Need, reply: &str) -> Page {
    outcome_form(town, need).set("outcome", "answered").set("reply", reply).send()
}

fn slip(town: &Town, need: &Need) -> Page {
    town.visitor().get(&format!("/s/{}", need.code.to_digit_string())).ok()
}

fn come_back(town: &Town, need: &Need, reason: &str) -> Page {
    slip(town, need).form_ending("/back").set("comeback", reason).send().is(303).follow().ok()
}

fn supervision(town: &Town) -> Visitor {
    town.staff(StaffRole::Supervision, town.village)
}

/// Every public route of the router, with every place, number and id that the needs have touched.
fn list_public_paths(town: &Town) -> Vec<String> {
    let select = |sql: &'static str| town.read(move |tx| tx.fetch_all::<(uuid::Uuid,)>(sql, &[]));
    let ids: Vec<String> = select(
        "SELECT id FROM need WHERE county_id = $1 UNION SELECT id FROM matter WHERE county_id = $1
         UNION SELECT id FROM promise WHERE county_id = $1 UNION SELECT id FROM announcement WHERE county_id = $1",
    )
    .iter()
    .map(|(id,)| id.to_string())
    .collect();
    let numbers = ["ZX-2026-001", "ZX-2026-002", "ZX-2026-003"].map(str::to_owned);
    let files = ["requests.json", "ZX-2026-001.json", "ZX-2026-002.json"].map(str::to_owned);
    let places = [HAMLET, VILLAGE].map(str::to_owned);
    let kinds = ["matter", "need", "promise", "decide", "build"].map(str::to_owned);

    let mut paths = Vec::new();
    for route in ROUTES.iter().filter(|route| route.method == "GET" && route.action == Action::ReadPublic) {
        let mut variants = vec![route.path.to_owned()];
        for name in route.path.split('{').skip(1).filter_map(|part| part.split('}').next()) {
            let values: Vec<&String> = match name {
                "code" => places.iter().collect(),
                "number" => numbers.iter().collect(),
                "file" => files.iter().collect(),
                "id" => ids.iter().collect(),
                "key" => ids.iter().chain(&numbers).collect(),
                "kind" | "stage" => kinds.iter().collect(),
                _ => vec![&numbers[0]],
            };
            let fill = |path: &String| -> Vec<String> {
                values.iter().map(|value| path.replace(&format!("{{{name}}}"), value)).collect()
            };
            variants = variants.iter().flat_map(fill).collect();
        }

        if !route.path.contains('{') {
            variants.push(format!("{}?at={VILLAGE}", route.path));
        }
        // The manual is the same in every county.
        paths.extend(variants.into_iter().filter(|path| !path.starts_with("/help")));
    }
    paths
}

fn list_routes_with(seen: &[Seen], mark: &str) -> BTreeSet<&'static str> {
    seen.iter().filter(|answer| answer.body.contains(mark)).map(|answer| answer.route).collect()
}

#[test]
fn a_marked_word_of_a_private_need_or_answer_reaches_no_public_route() {
    on_both(|town| {
        let marked = |text: &str| format!("{SEARCHED}{MARK}{text}");
        let work = |need: &Need, title: &str, reply: &str| {
            outcome_form(town, need).set("outcome", "do").set("title", title).set("reply", reply).send().is(303);
        };

        // A public matter shows that the crawl reaches the places where a word could leak.
        work(&raise(town, "村口的灯不亮"), &format!("{SEARCHED}{PUBLIC_MARK}路灯"), "明天换");

        let published = raise(town, &marked("想办低保"));
        work(&published, &marked("申请"), &marked("带上材料"));
        slip(town, &published).form_ending("/private").tick("own_affair", "1").send().is(303);

        let answered = raise(town, &marked("孩子要透析"));
        answer(town, &answered, &marked("带上透析的单子")).is(303);
        come_back(town, &answered, "not_settled");
        answer(town, &answered, &marked("再带上病历")).is(303);

        let refusal = outcome_form(town, &raise(town, &marked("想多领一份"))).set("outcome", "refused");
        refusal.set("reply", &marked("不合条件")).set("own_affair", "1").send().is(303);

        let passed = page_of(&committee(town), &raise(town, &marked("户口迁不过来"))).form_ending("/pass-on");
        passed.set("referred_to", &marked("派出所")).send().is(303);

        let spot = committee(town).get("/needs/spot").ok().form("/needs/spot").set("name", &marked("婆婆"));
        let spot = spot.set("what", &marked("津贴没到")).set("outcome", "answered").set("reply", &marked("月底到"));
        spot.tick("helped", "1").send().is(303);

        town.at("2026-07-01 9:00");
        let worker = Worker::new(town.app.clone());
        worker.create_due_disclosures().unwrap();
        worker.recompute_overview_totals().unwrap();
        let disclosures = committee(town).get(&format!("/disclosures?at={VILLAGE}")).ok();
        disclosures.click("4月到6月村务公开").ok().form_ending("/hang-out").send().is(303);
        town.seal();

        let reader = town.visitor();
        // A card's picture holds no text, and is drawn from the data of its page.
        let open = |path: &str| reader.get(if path.contains("card.jpg") { "/" } else { path });
        let seen = crawl::follow_links(open, &list_public_paths(town), &[SEARCHED]);

        assert_eq!(list_routes_with(&seen, MARK), BTreeSet::new());
        let public = list_routes_with(&seen, PUBLIC_MARK);
        for route in ["/m/{number}", "/promises", "/announcements/{id}", "/search", "/api/v1/matters/{number}"] {
            assert!(public.contains(route), "{route} is not among {public:?}");
        }
        println!("{} answers, and the public mark on {public:?}", seen.len());

        slip(town, &answered).says(&marked("再带上病历")).shows("need-answer-private");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_clerk_chooses_among_four_outcomes_and_only_a_public_one_needs_a_title() {
    on_both(|town| {
        let need = raise(town, "老伴中风了，残疾证怎么办");
        let form = outcome_form(town, &need);
        assert_eq!(form.value("title"), Some(""), "her words are no preset for the public");
        assert_eq!(
            (form.values("outcome"), form.value("outcome")),
            (vec!["answered", "do", "discuss", "refused"], None)
        );

        form.send().is(422);
        let refusal = form.clone().set("outcome", "refused").set("title", "办证");
        refusal.clone().set("reply", "不合条件").send().is(422).shows("needs-own-affair-missing");
        refusal.set("own_affair", "0").send().is(422).shows("refusal-need-reason-missing");
        form.clone().set("outcome", "do").send().is(422).says("请填写这一项");
        form.set("outcome", "answered").set("reply", "中风的病历带来，电话13900001234").send().is(303);

        town.visitor().get(FIRST_MATTER).is(404);
        town.visitor().get(&format!("/promises?at={VILLAGE}")).ok().shows("promises-none");
        committee(town).get("/work").ok().hides("残疾证");
        page_of(&supervision(town), &need).is(404);

        let refusal = outcome_form(town, &raise(town, "想建牌楼")).set("outcome", "refused");
        refusal.set("own_affair", "0").set("title", "建牌楼").set("reply", "村里没有这笔钱").send().is(303);
        town.visitor().get(FIRST_MATTER).ok().says("建牌楼").says("村里没有这笔钱");
        town.visitor()
            .get(&format!("/p/{VILLAGE}/results"))
            .ok()
            .shows("result-outcome-failed")
            .says("村里没有这笔钱")
            .says("共1件");
        town.visitor().get(&format!("/p/{VILLAGE}/matters?state=open_matters")).ok().hides("建牌楼");

        let id = need.id;
        town.deed(move |deed| deed.get(id).and_then(|need| store::intake::need::erase_personal_data(deed, &need)));
        assert_eq!(town.tables_with("中风"), Vec::<String>::new());
    });
}

#[test]
fn a_danger_that_was_answered_privately_stays_listed_until_it_is_repaired() {
    on_both(|town| {
        let need = crate::danger::wire(town, &town.visitor());
        let township = town.staff(StaffRole::Township, town.township);
        answer(town, &need, "知道了").is(303);

        page_of(&committee(town), &need).form_ending("/progress").press("step", "received").is(303);
        township.get("/dangers").ok().shows("danger-not-removed");
        slip(town, &need).shows("danger-not-removed");

        let repair = page_of(&committee(town), &need).form_ending("/progress").set("note", "线接好了");
        repair.press("step", "repaired").is(303);
        township.get("/dangers").ok().omits("danger-not-removed");
    });
}

#[test]
fn a_raisers_no_gets_a_new_deadline_climbs_and_the_second_is_the_townships_duty() {
    on_both(|town| {
        let need = raise(town, ACCOUNTS);
        let township = town.staff(StaffRole::Township, town.township);
        let referral = format!("/referrals/{}", need.id);
        answer(town, &need, "账没有问题").is(303);
        supervision(town).get("/needs/private").ok().says("不公开答复 1件").hides(ACCOUNTS);

        town.at("2026-04-20 9:00");
        come_back(town, &need, "not_settled").says("还有");
        committee(town).get("/work").ok().says(ACCOUNTS);
        supervision(town)
            .get("/needs/private")
            .ok()
            .says("再次反映 1件")
            .click(ACCOUNTS)
            .ok()
            .says(ACCOUNTS)
            .says("账没有问题");

        town.at("2026-05-06 9:00");
        assert_eq!(Worker::new(town.app.clone()).escalate_overdue_needs_and_faults().unwrap(), 1);
        township.get(&referral).ok().says(ACCOUNTS);

        let stale = outcome_form(town, &need).set("outcome", "answered").set("reply", "说过了");
        stale.send().is(303);
        come_back(town, &need, "not_settled");
        let again = stale.in_second_tab(town);
        assert!(again.send().status.is_client_error());
        assert!(row(town, need.code).is_open());

        assert!(township.get("/work").ok().html().contains(&need.id.to_string()));
        town.staff_account(StaffRole::County, town.root);
        town.at("2026-06-01 9:00");
        assert_eq!(Worker::new(town.app.clone()).escalate_overdue_needs_and_faults().unwrap(), 1);
        slip(town, &need).says("乡镇到期没办，报到县里").omits("comeback-follows-township");

        let township = town.staff(StaffRole::Township, town.township);
        let form = township.get(&referral).ok().says(ACCOUNTS).form_ending("/answer");
        form.set("adoption", "answered").set("reply", "周三到镇财政所看账").send().is(303);
        slip(town, &need).says("周三到镇财政所看账");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_request_that_concerns_the_neighbours_ends_only_in_public() {
    on_both(|town| {
        let need = raise(town, ACCOUNTS);
        answer(town, &need, "你家的欠款先交了").is(303);
        come_back(town, &need, "neighbours");

        let form = outcome_form(town, &need).set("title", "公开修路的账").set("reply", "账在镇里");
        assert_eq!(form.values("outcome"), ["do", "discuss", "refused"]);
        form.clone().forge("outcome", "answered").send().is(422).says("关系到邻居");
        form.clone().set("outcome", "refused").forge("own_affair", "1").send().is(422).says("关系到邻居");
        committee(town)
            .force(&format!("/needs/{}/hand-over", need.id), &[("sorting", "mediation"), ("referred_to", "调委会")]);

        let mut merge = form.clone().forge("number", &town.public_matter(town.hamlet, "换灯泡"));
        merge.action = format!("/needs/{}/merge", need.id);
        assert!(merge.send().status.is_client_error() && row(town, need.code).is_open());

        town.staff_account(StaffRole::Township, town.township);
        let mut pass = form.clone().forge("desk", "township");
        pass.action = format!("/needs/{}/pass", need.id);
        assert!(pass.send().status.is_client_error() && row(town, need.code).must_become_public());

        form.set("outcome", "refused").send().is(303);
        slip(town, &need).click("公开修路的账").ok().says("账在镇里").hides("欠款");
    });
}

#[test]
fn what_is_settled_on_the_spot_is_one_form_and_supervision_hears_its_raiser_without_a_slip() {
    on_both(|town| {
        let form = committee(town).get("/work").ok().open("/needs/spot").ok().form("/needs/spot");
        let form = form.set("name", "葛婆婆").set("what", "高龄津贴没到").set("outcome", "answered");
        form.clone().tick("helped", "1").send().is(422).says("高龄津贴没到");
        form.set("reply", "月底到账").tick("helped", "1").send().is(303).follow().ok().shows("need-code");
        committee(town).get("/work").ok().hides("高龄津贴");

        let search = supervision(town).get("/needs/private").ok().form("/needs/private");
        search.clone().set("who", "葛").send().is(422).shows("error-missing-title");
        let found = search.set("who", "葛婆婆").send().ok().hides("高龄津贴");
        let relay = found.form_ending("/back").set("comeback", "not_settled");
        relay.send().is(422).shows("objection-channel-said");
        relay.tick("heard", "1").send().is(303);

        committee(town).get("/work").ok().says("高龄津贴");
    });
}

#[test]
fn counts_by_subject_include_private_answers_from_five_on() {
    on_both(|town| {
        let answer_one = |n: usize| {
            let form = outcome_form(town, &raise(town, &format!("我家第{n}个水龙头没水"))).tick("category", "water");
            form.set("outcome", "answered").set("reply", "阀门没开").send().is(303);
        };
        let counts = || supervision(town).get(&format!("/heard?at={VILLAGE}&by=subject")).ok();

        (1..5).for_each(answer_one);
        counts().omits("category-water");
        answer_one(5);
        counts().shows("category-water");
    });
}

#[test]
fn a_mediated_dispute_is_counted_and_contested_without_showing_its_words() {
    on_both(|town| {
        let need = raise(town, "谁租了塘，租金在哪里");
        let hand_over = page_of(&committee(town), &need).ok().form_ending("/hand-over");
        hand_over.set("sorting", "mediation").set("referred_to", "调解委员会").send().is(303);
        let reply =
            || page_of(&committee(town), &need).ok().form_ending("/answer").set("reply", "已经调解。").send().is(303);
        if row(town, need.code).is_open() {
            reply();
        }
        supervision(town).get("/needs/private").ok().says("不公开答复 1件");

        let search = supervision(town).get("/needs/private").form("/needs/private");
        let found = search.set("who", &need.code.to_digit_string()).send().ok().hides("租金");
        assert_eq!(found.form_ending("/back").values("comeback"), ["not_settled"]);

        come_back(town, &need, "not_settled").shows("comeback-will-mediation");
        supervision(town).get("/needs/private").ok().shows("comeback-not_settled").hides("租金");
        assert!(page_of(&supervision(town), &need).status.is_client_error());

        reply();
        come_back(town, &need, "neighbours");
        assert!(row(town, need.code).must_become_public());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_late_promise_still_counts_when_its_matter_becomes_private() {
    on_both(|town| {
        let need = raise(town, "想申请低保");
        let form = outcome_form(town, &need).set("outcome", "do").set("title", "申请低保").set("due", "2026-04-20");
        form.send().is(303);
        town.at("2026-04-25 9:00");

        committee(town).get(&format!("{FIRST_MATTER}/private")).ok().shows("refusal-privacy-raisers-choice");
        slip(town, &need).form_ending("/private").tick("own_affair", "1").send().is(303);

        let late = town.visitor().get(&format!("/p/{VILLAGE}/figures/late_promises")).ok();
        late.says("ZX-2026-001").hides("低保").open("/promises/{id}").follow().shows("privacy-left");
    });
}

#[test]
fn the_committee_makes_private_what_it_published_by_mistake() {
    on_both(|town| {
        let need = row(town, crate::need_work::helped(town));
        let form = outcome_form(town, &need).set("outcome", "do").set("title", "西巷积水").set("due", "2026-06-30");
        form.send().is(303);
        town.at("2026-05-25 9:00");

        let form = committee(town).get(FIRST_MATTER).ok().open("/m/{number}/private").ok().form_ending("/private");
        form.tick("own_affair", "1").send().is(303);
        town.visitor().get(FIRST_MATTER).shows("privacy-left").hides("西巷积水");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn fewer_than_five_taps_change_neither_the_way_back_nor_the_slip() {
    on_both(|town| {
        let (need, clerk) = (raise(town, "巷口的灯不亮"), committee(town));
        let form = outcome_form(town, &need).set("outcome", "do").set("title", "修路灯").set("due", "2026-04-30");
        form.send().is(303);
        let step = crate::step::find_latest(&clerk);

        let neighbours = crate::survey::households(town, 5);
        for neighbour in &neighbours {
            clerk.get(&step).ok().form(&step);
            slip(town, &need).form_ending("/private");
            crate::we_too::tap(neighbour, FIRST_MATTER);
        }

        crate::step::assert_closed(&clerk, &step, "后来又有了记录");
        slip(town, &need).offers_no("/private");
    });
}

#[test]
fn a_wrong_answer_is_taken_back_whether_its_text_message_waits_or_has_arrived() {
    on_both(|town| {
        for (phone, has_arrived) in [("13900004441", false), ("13900004442", true)] {
            let form = filled(&town.visitor(), &format!("想申请低保{has_arrived}"), "").set("reply", "sms");
            let need = row(town, code_of(&form.set("phone", phone).send().is(303)));
            answer(town, &need, "这是别家的答复。").is(303);

            let send = || crate::harm_quiet_hours::sent_at(town, "2026-04-12 11:00");
            if has_arrived {
                assert_eq!(send().len(), 1);
            } else {
                crate::messages::refuse(town);
            }

            let clerk = committee(town);
            let step = crate::step::find_latest(&clerk);
            clerk.get(&step).ok().form(&step).set("reason", "答错了人").send().is(303);
            assert_eq!(send(), [""; 0]);
            slip(town, &need).hides("别家");
            assert_eq!(row(town, need.code).phone.is_none(), has_arrived);

            answer(town, &need, "带户口本来。").is(303);
            assert_eq!(send().len(), usize::from(!has_arrived));
            slip(town, &need).says("带户口本来");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_public_answer_is_taken_back_through_the_next_working_day_and_a_private_one_later_too() {
    on_both(|town| {
        town.at("2026-04-17 9:00");
        let (public, private) = (raise(town, "巷口的灯不亮"), raise(town, "想申请低保"));
        let clerk = committee(town);

        outcome_form(town, &public).set("outcome", "do").set("title", "修路灯").set("due", "2026-05-30").send().is(303);
        let published = crate::step::find_latest(&clerk);
        town.wait_minutes(1);
        answer(town, &private, "带户口本到村里来。").is(303);
        let unpublished = crate::step::find_latest(&clerk);

        // The step was made on a Friday.
        town.at("2026-04-20 17:00");
        committee(town).get(&published).ok().form(&published);
        town.at("2026-04-21 9:00");
        crate::step::assert_closed(&committee(town), &published, "过了下一个工作日");
        committee(town).get(&unpublished).ok().form(&unpublished).set("reason", "答错了人").send();
        assert!(row(town, private.code).is_open());
    });
}

#[test]
fn a_matter_leaves_public_view_with_its_number_and_duty_unless_others_have_a_part_in_it() {
    on_both(|town| {
        let need = raise(town, "想申请低保");
        let form = outcome_form(town, &need).set("outcome", "do").set("title", "申请低保").set("due", "2026-04-30");
        form.send().is(303);
        let township = town.staff(StaffRole::Township, town.township);

        let form = township.get(FIRST_MATTER).ok().open("/m/{number}/private").ok().form_ending("/private");
        form.send().is(422);
        form.tick("own_affair", "1").send().is(303);

        town.visitor().get(FIRST_MATTER).shows("privacy-left").hides("低保");
        slip(town, &need).says("ZX-2026-001").says("4月30日");
        let desk = committee(town).get("/work").ok().says("ZX-2026-001");
        let report = desk.links("").into_iter().find(|link| link.ends_with("/done")).unwrap();
        committee(town).get(&report).ok().open("/needs/{id}").ok().says("想申请低保");
        committee(town).get(&report).ok().form_ending("/done").set("note", "材料交上去了").send().is(303);
        slip(town, &need).says("材料交上去了");

        come_back(town, &need, "neighbours");
        outcome_form(town, &need).set("outcome", "discuss").set("title", "低保怎么评").send().is(303);
        town.visitor().get(FIRST_MATTER).ok().says("低保怎么评");

        let talk = committee(town).get("/talks/new?matter=ZX-2026-001").ok().form("/talks/new");
        talk.set("point_0", "名单要贴出来").send().is(303);
        township.get(&format!("{FIRST_MATTER}/private")).ok().shows("refusal-privacy-common-business");
        let fields = [("csrf", &*township.csrf()), ("form", &*town.id::<()>().to_string()), ("own_affair", "1")];
        assert!(township.post(&format!("{FIRST_MATTER}/private"), &fields).status.is_client_error());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn her_newest_need_leads_her_home_and_nobody_elses() {
    on_both(|town| {
        let [her, neighbour] = ["喻红霞", "葛长山"]
            .map(|name| town.resident(town.villager(town.hamlet, town.household(town.hamlet, name), name)));
        let need = row(town, code_of(&filled(&her, "医保怎么交", "").send().is(303)));
        her.get("/").ok().says("医保怎么交").says("待答复");

        answer(town, &need, "到村委会交").is(303);
        filled(&her, "路灯不亮", "").send().is(303);
        her.get("/").ok().says("答复：到村委会交").click("医保怎么交").ok().shows("need-answer-private");
        neighbour.get("/").ok().hides("医保");

        town.at("2026-05-20 9:00");
        town.resident(need.resident.unwrap()).get("/").ok().hides("医保");
    });
}

#[test]
fn a_need_that_is_not_settled_leads_her_home_and_the_desk_and_her_slip_keeps_both_sides() {
    on_both(|town| {
        let her = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "塘边1号"), "喻红霞"));
        let [need, other] =
            ["医保怎么交", "养老金怎么领"].map(|words| row(town, code_of(&filled(&her, words, "").send().is(303))));
        answer(town, &need, "到村委会交400元").is(303);
        answer(town, &other, "到镇上领").is(303);
        for n in 0..12 {
            raise(town, &format!("第{n}盏路灯不亮"));
        }

        town.at("2026-04-13 9:00");
        let form = slip(town, &need).form_ending("/back").set("comeback", "not_settled");
        form.set("note", "去了没有人").send().is(303).follow().ok().says("到村委会交400元").says("去了没有人");

        her.get("/").ok().says("医保怎么交").hides("到镇上领");
        committee(town).get("/work").ok().says("医保怎么交").shows("caveat-raised_again");
    });
}
