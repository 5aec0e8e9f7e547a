//! Opinions and complaints: a way to them on every page, answered in public (limit AF13).

use crate::need::{code_of, filled, row};
use crate::town::on_both;
use civic::lifecycle::matter::Category;
use civic::people::standing::StaffRole;

#[test]
fn an_opinion_on_a_page_comes_before_the_committee_and_is_answered_in_public() {
    on_both(|town| {
        town.staff_account(StaffRole::Township, town.township);
        crate::resolution::committee(town);
        let number = town.public_matter(town.hamlet, "柳塆巷子排水");
        let visitor = town.visitor();
        let page = visitor.get(&format!("/m/{number}")).ok();
        let form =
            page.open("/need?as").ok().shows("need-opinion-lead").shows("complaint-readers-township").need_form();
        assert_eq!(
            form.value("where"),
            Some(format!("事项 {number}").as_str()),
            "what it is about stands there already"
        );
        let sent = form.set("concern", "ordinary").set("what", "这件事拖了半年没人说一声").send().is(303);
        sent.follow().ok().says("收到了").says("还有5天");

        let need = row(town, code_of(&sent));
        let committee = town.staff(StaffRole::Committee, town.village);
        let page = committee
            .get(&format!("/needs/{}", need.id))
            .ok()
            .shows("category-affairs")
            .says(&format!("事项 {number}"));
        let form = page.form_ending("/sort");
        assert_eq!(form.value("category"), Some("affairs"), "what it is about is ticked");
        let form = form.set("outcome", "do").set("title", "办事进度没人说").set("reply", "以后每周五贴出来。");
        form.set("public_text", "有户人家说，事情办到哪一步没人告诉。").send().is(303);

        let matter = need.matter;
        let matter = town.read(move |tx| tx.get(matter));
        assert_eq!(matter.categories, [Category::Affairs]);
        let list = visitor.get("/need?as=opinion&at=429990101201-H01").ok().open("/p/{code}/matters").ok();
        list.clone().says("办事进度没人说").hides("柳塆巷子排水");
        list.click("办事进度没人说").ok().says("以后每周五贴出来。");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_opinion_finds_its_village_and_its_helper_and_never_names_the_slip_that_it_came_from() {
    on_both(|town| {
        let visitor = town.visitor();
        let choose = visitor.get("/look-up").ok().open("/need").ok().shows("proposal-place");
        let form = choose.open("/need?under").ok().open("/need").ok().shows("need-opinion-title").need_form();
        assert_eq!(form.value("as"), Some("opinion"));

        let sent = filled(&visitor, "沟堵了", "巷口").send().is(303);
        let (slip, code) = (sent.follow().ok(), code_of(&sent).to_digit_string());
        assert!(
            slip.links("提意见").iter().all(|to| !to.contains(&code)),
            "the code of a slip stands in no other address"
        );

        let helper = town.staff(StaffRole::Facilitator, town.village);
        let led = helper.get("/need?as=opinion&at=429990101201-H01&about=rules").is(303).follow().ok();
        let form = led.shows("need-help-opinion-title").need_form();
        assert_eq!((form.value("as"), form.value("where")), (Some("opinion"), Some("规则")));
        // A form that is wrong comes back as what it was.
        form.set("what", "").send().is(422).shows("need-help-opinion-title");
    });
}
