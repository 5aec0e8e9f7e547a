//! Ideas have a door and a pool, and become options. What was heard is counted without small numbers.

use crate::meeting::motion_form;
use crate::need::{code_of, row};
use crate::need_work::{answer, page_of};
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::PlaceId;
use civic::intake::need::{Need, NewNeedInput};
use civic::lifecycle::matter::Category;
use civic::people::standing::StaffRole;

const POOL: &str = "/ideas?at=429990101201";

fn give(town: &Town, form: &Page, words: &str) -> Need {
    row(town, code_of(&crate::need::named(form.need_form()).set("what", words).send().is(303)))
}

fn door(who: &Visitor) -> Page {
    who.get("/p/429990101201-H01").menu(&["说事", "我有个主意"]).ok()
}

/// The page on which a new idea becomes an option.
pub fn option_page(town: &Town) -> Page {
    let idea = give(town, &door(&town.visitor()), "沟上加盖板");
    page_of(&committee(town), &idea).click("列为方案").ok()
}

fn option(town: &Town, idea: &Need, title: &str) -> Form {
    let form = page_of(&committee(town), idea).open("/needs/{id}/option").ok().form_ending("/option");
    let form = form.set("option_title", title).set("cost", "900").set("benefits", "西巷").set("pays", "村集体");
    form.set("upkeep", "各家门前").set("feasibility", "行")
}

fn slip(town: &Town, need: &Need) -> Page {
    town.visitor().get(&format!("/s/{}", need.code.to_digit_string())).ok()
}

#[test]
fn an_idea_is_sorted_answered_and_stands_in_the_pool_in_the_committees_words() {
    on_both(|town| {
        crate::resolution::committee(town);
        let idea = give(town, &door(&town.visitor()).shows("idea-lead"), "我看可以办个图书角");
        slip(town, &idea).shows("idea-slip-raised");
        town.visitor().get(POOL).ok().says("还没有");
        crate::need_work::sort(&committee(town), &idea, "办图书角").is(303);
        town.visitor().get(POOL).ok().says("办图书角").says("办理中（共谋）").hides("我看");
        answer(&committee(town), &idea, "好。").is(303);
        town.visitor().get("/p/429990101000").menu(&["事情", "大家的主意"]).ok().says("办图书角").says("采纳");
        town.visitor().get("/ideas?at=429990101202").ok().hides("办图书角");
        page_of(&committee(town), &idea).open("/needs/{id}/option").ok().open("/m/{number}/prepare").ok();
    });
}

#[test]
fn an_idea_for_a_topic_becomes_an_option_and_its_author_sees_whether_it_was_chosen() {
    on_both(|town| {
        let (keeper, meeting, number) = crate::room::opened(town, 6);
        let matter = format!("/m/{number}");
        let author = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "南巷9号"), "葛春兰"));
        let form = |who: &Visitor| who.get(&matter).open("/need?door").ok().shows("idea-given-for");
        let (first, second) =
            (give(town, &form(&author), "我看挖条明沟"), give(town, &form(&town.visitor()), "垫高路面"));
        crate::need_work::sort(&keeper, &first, "挖明沟").is(303);
        town.visitor().get(&matter).ok().says("挖明沟").hides("垫高").hides("我看");

        option(town, &first, "").send().is(422).says("各家门前");
        let (step, twice) = (option(town, &first, "沿墙明沟"), option(town, &first, "再列一次"));
        step.send().is(303);
        assert!(twice.send().shows("refusal-idea-already").status.is_client_error());
        option(town, &second, "路面加高").send().is(303);
        slip(town, &first).says("已列为方案：“沿墙明沟”，还在商量").click("沿墙明沟").ok().says(&number);
        let page = town.visitor().get(&matter).ok().says("方案“路面加高”是群众出的主意").hides("垫高");
        page.click("挖明沟").ok().click("沿墙明沟").ok().says(&number);

        crate::room::come(&keeper, &meeting, 6);
        let id = first.id.uuid();
        let sql = "SELECT option_id FROM idea WHERE county_id = $1 AND need_id = $2";
        let (chosen,): (uuid::Uuid,) = town.read(move |tx| tx.fetch_one(sql, &[id.into()]));
        let motion = motion_form(&keeper, &meeting, "construction").set("ballot_mode", "hands");
        motion.set("option", &chosen.to_string()).set("text", "挖明沟").send().is(303);
        crate::room::count_form(&keeper, &meeting, ["6", "0", "0"]).send().is(303);
        author.get("/mine").ok().says("“沿墙明沟”，开会选中了");
        town.visitor().get(POOL).ok().shows("idea-fate-chosen");
        slip(town, &second).shows("idea-fate-not_put");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn no_difference_between_the_counts_of_what_was_heard_reveals_a_small_one() {
    on_both(|town| {
        let raise = |place: PlaceId, category, n| {
            town.deed(move |deed| {
                for _ in 0..n {
                    let (id, intake) = (
                        deed.new_id(),
                        NewNeedInput { category: Some(category), ..NewNeedInput::new(place, "有件事") },
                    );
                    store::intake::need::insert_with_matter(deed, id, &intake, None)?.unwrap();
                }
                Ok(())
            });
        };
        raise(town.hamlet, Category::Water, 4);
        raise(town.hamlet_2, Category::Water, 2);
        raise(town.village_2, Category::Water, 1);
        raise(town.hamlet, Category::Road, 3);
        raise(town.village_2, Category::Road, 2);
        raise(town.hamlet, Category::Waste, 4);
        let county = town.staff(StaffRole::County, town.root).get("/work").menu(&["事情", "反映"]).ok();
        let township =
            county.says("用水：6件").says("道路：5件").omits("category-waste").hides("7件").click("官桥镇：6件").ok();
        township.says("竹溪村：6件").says("其他地方合计：5件").hides("梨园村").hides("7件");
        committee(town).get("/heard?at=429990101201-H01").ok().says("用水：6件").omits("category-road");
        committee(town).get("/heard?year=2025").ok().says("哪一类都不到5件");
        committee(town).get("/heard?at=429990101202").is(403);
    });
}

#[test]
fn public_matters_are_counted_by_subject_from_five_on() {
    on_both(|town| {
        for title in ["桥头路灯不亮", "西巷装照明", "多装几盏路灯", "村口的灯坏了", "路灯太暗", "排水沟堵了"]
        {
            town.public_matter(town.hamlet, title);
        }

        committee(town).get("/heard").open("/heard?by").says("路灯：5件").hides("排水沟");
    });
}

#[test]
fn a_merged_idea_has_its_survivors_status_in_the_pool() {
    on_both(|town| {
        let clerk = committee(town);
        let [survivor, merged] = ["办图书角", "办阅览室"].map(|words| give(town, &door(&town.visitor()), words));
        crate::need_work::take_up(&clerk, &survivor, "办图书角", "办图书角").is(303);
        crate::need_work::sort(&clerk, &merged, "办阅览室").is(303);

        let number = town.read(move |tx| tx.get(survivor.matter)).number.unwrap().to_string();
        page_of(&clerk, &merged).ok().form_ending("/merge").set("number", &number).send().is(303);

        let ending = clerk.get(&format!("/m/{number}/end")).ok().form_ending("/end");
        ending.set("reason", "没有空屋").send().is(303);
        town.visitor().get(POOL).ok().says("办阅览室").omits("status-in_progress");
    });
}
