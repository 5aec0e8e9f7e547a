//! A resident complains about somebody with power. That person learns nothing, and no page narrows an unnamed author down.

use crate::need::{code_of, filled, row, sound};
use crate::need_work::page_of;
use crate::page::{Form, Visitor};
use crate::town::{Town, on_both};
use civic::id::{AccountId, PlaceId};
use civic::intake::need::Need;
use civic::people::standing::{Appointment, StaffRole};
use civic::record::AuditVerb;

/// It names no post, so the form does not stop it.
const WORDS: &str = "她把鱼塘包给了自己的侄子";
const PHONE: &str = "13900004321";

fn written(town: &Town) -> Form {
    filled(&town.visitor(), WORDS, "鱼塘").set("reply", "phone").set("phone", PHONE)
}

fn sent(town: &Town, form: &Form) -> Need {
    row(town, code_of(&form.send().is(303)))
}

fn slip(need: &Need) -> String {
    format!("/s/{}", need.code.to_digit_string())
}

fn case(need: &Need) -> String {
    format!("/complaints/{}", need.id)
}

fn helper_form(helper: &Visitor) -> Form {
    let form = helper.get("/need/help?at=429990101201-H01&door=need").ok().need_form();
    form.set("what", WORDS).set("where", "鱼塘").tick("helped", "1")
}

/// A complaint with a voice note, which the township handed over.
pub fn at_township(town: &Town) -> Need {
    let form = written(town).upload("photo", "a.jpg", "image/jpeg", &crate::resolution::photo(6));
    let need = sent(town, &form.about_staff(town).upload("say", "v.wav", "audio/wav", &sound()));
    let form = town.staff(StaffRole::Township, town.township).get(&case(&need)).ok().form_ending("/hand-over");
    form.set("sorting", "legal_channel").set("referred_to", "镇纪委").send().is(303);
    need
}

/// A need that came unmarked, which the committee sorted into a private way.
pub fn at_village(town: &Town, way: &str) -> Need {
    let need = sent(town, &written(town).set("name", "钱多多"));
    let form = page_of(&town.staff(StaffRole::Committee, town.village), &need).ok().form_ending("/hand-over");
    form.set("sorting", way).set("referred_to", "镇司法所").send().is(303);
    need
}

/// An officer who also holds a lower post, or held it until some days ago.
fn with_post(town: &Town, account: AccountId, post: StaffRole, place: PlaceId, ended: bool) -> Visitor {
    let (from, until) = (town.today().plus_days(-90), ended.then(|| town.today().plus_days(-5)));
    let one = Appointment {
        id: town.id(),
        account,
        place,
        organisation: None,
        role: post,
        from,
        until,
        namesake_on: None,
        document: None,
    };
    town.deed(move |deed| deed.insert(&one, AuditVerb::Create));
    town.signed_in(account)
}

/// Every list and count on which a need could show.
fn lists(town: &Town, who: &Visitor) -> Vec<String> {
    crate::opening::write_down(town);
    // A browser drops this cookie after ten seconds.
    who.set_cookie("saved", "");
    let paths = "/needs /needs?tab=answered /needs?as=csv /needs/answers /needs/answers/print /work?tab=all /work.csv?tab=all \
        /complaints /notifications /openings /mine /p/429990101201 /p/429990101201/matters /p/429990101201/feed.atom /api/v1/matters \
        /search?q=%E9%B1%BC%E5%A1%98";
    let mut pages: Vec<_> = paths.split(' ').map(|path| who.get(path)).collect();
    pages.push(who.call("/needs/alike", &[("csrf", &who.csrf()), ("at", "429990101201"), ("what", WORDS)]));
    pages.iter().map(|page| if page.status.is_success() { page.text() } else { page.status.to_string() }).collect()
}

/// No address of the need opens for this person, and no form changes it.
fn shut_out(town: &Town, who: &Visitor, need: &Need) {
    let before = row(town, need.code);
    for base in [format!("/needs/{}", need.id), case(need)] {
        for end in ["", "/voice", "/note"] {
            who.get(&format!("{base}{end}")).is(404).hides(WORDS);
        }
        for end in ["sort", "merge", "answer", "arrived", "hand-over", "pass", "take"] {
            let (key, token) = (town.id::<()>().to_string(), who.csrf());
            let fields = [
                ("form", key.as_str()),
                ("csrf", &token),
                ("sorting", "mediation"),
                ("referred_to", "我"),
                ("reply", "没有"),
                ("desk", "county"),
            ];
            let status = who.post(&format!("{base}/{end}"), &fields).status.as_u16();
            assert!(matches!(status, 403 | 404), "{base}/{end}: {status}");
        }
    }
    assert_eq!(row(town, need.code), before);
}

#[test]
fn a_complaint_about_the_chair_changes_nothing_that_the_village_sees() {
    on_both(|town| {
        town.staff_account(StaffRole::Township, town.township);
        let officer = || town.staff_account(StaffRole::Township, town.township);
        let village = [
            town.staff(StaffRole::Committee, town.village),
            town.staff(StaffRole::Supervision, town.village),
            town.staff(StaffRole::Facilitator, town.township),
            with_post(town, officer(), StaffRole::Committee, town.village, false),
            with_post(town, officer(), StaffRole::Facilitator, town.hamlet_2, true),
        ];
        let seen = || village.iter().map(|who| lists(town, who)).collect::<Vec<_>>();
        let before = seen();

        let page = town.visitor().get("/need?as=opinion&at=429990101201-H01").ok();
        let form = page
            .says("交给官桥镇的干部看，村里看不到")
            .form("/need")
            .set("what", WORDS)
            .set("where", "鱼塘")
            .set("phone", PHONE);
        form.send().is(422).says("请选择一项");
        let form = form.set("concern", "staff").set("reply", "printed_list");
        let form = form.send().is(422).shows("refusal-need-reply-carried").need_form().set("reply", "phone");
        let need = sent(town, &form.upload("say", "v.wav", "audio/wav", &sound()));
        town.visitor().get(&slip(&need)).ok().says("这件由官桥镇办").says("乡镇应在4月17日前答复");
        town.visitor().get(&format!("{}/slip", slip(&need))).ok().shows("complaint-slip-how");
        assert_eq!(seen(), before);
        village.iter().for_each(|who| shut_out(town, who, &need));

        let township = town.signed_in(officer());
        let page = township.get("/work").ok().open("/complaints/{id}").ok().says(WORDS).hides(PHONE);
        township.get(&format!("{}/voice", case(&need))).ok();
        let form = page.form_ending("/hand-over").set("sorting", "legal_channel");
        form.clone().set("handed", "2026-04-13").send().is(422).says("请填写这一项").shows("refusal-need-handed-day");
        let page = form.set("referred_to", "镇纪委").send().is(303).follow().ok();
        page.open("/complaints/{id}/note").ok().says("镇纪委").says(WORDS).hides(PHONE).hides(&need.code.to_string());
        assert_eq!(seen(), before);
        page.form_ending("/answer").set("reply", "纪委在查。").send().is(303);
        assert_eq!(seen(), before);
        let page = township.get("/work").ok().open("/complaints/{id}").ok().says(PHONE);
        page.form_ending("/arrived").send().is(303).follow().ok().hides(PHONE);
        township.get("/work?tab=all").ok().omits("work-title-private");
        town.visitor().get(&slip(&need)).ok().says("纪委在查").says("4月12日移交给镇纪委");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_complaint_about_the_township_goes_to_the_county() {
    on_both(|town| {
        let below = [
            town.staff(StaffRole::Committee, town.village),
            town.staff(StaffRole::Township, town.township),
            with_post(
                town,
                town.staff_account(StaffRole::County, town.root),
                StaffRole::Township,
                town.township,
                false,
            ),
        ];
        town.staff_account(StaffRole::County, town.root);
        let before = below.each_ref().map(|who| lists(town, who));
        let direct = sent(town, &written(town).set("concern", "township_staff").set("reply", "sms"));
        let (passed, county) = (at_township(town), town.staff(StaffRole::County, town.root));
        county.get(&case(&passed)).is(404);
        below[1].get(&case(&passed)).ok().form_ending("/pass").set("desk", "county").send().is(303);
        assert_eq!(below.each_ref().map(|who| lists(town, who)), before);
        for need in [&direct, &passed] {
            below.iter().for_each(|who| shut_out(town, who, need));
            assert!(county.get("/work").ok().links("不公开的一件").contains(&case(need)));
        }
        let form = county.get(&case(&direct)).ok().says(WORDS).form_ending("/answer");
        form.set("reply", "县里在查。").send().is(303).follow().ok().hides(PHONE);
        let text = town.messages().pop().unwrap().text;
        assert!(text.contains(&slip(&direct)) && !text.contains("在查") && !text.contains("村"), "{text}");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_helper_who_typed_a_complaint_in_cannot_follow_or_withdraw_it() {
    on_both(|town| {
        town.staff_account(StaffRole::Township, town.township);
        let helper = town.staff(StaffRole::Facilitator, town.village);
        let before = lists(town, &helper);
        let need = sent(
            town,
            &helper_form(&helper).about_staff(town).set("via", "paper").set("raised", &town.today().to_string()),
        );
        assert_eq!(lists(town, &helper), before);
        shut_out(town, &helper, &need);
        // The helper noted the code and signed out.
        let receipt = town.visitor().get(&slip(&need)).ok().shows("complaint-slip-receipt").text();
        for end in ["withdraw", "pass"] {
            let fields = [("form", &*town.id::<()>().to_string()), ("sure", "1"), ("desk", "county")];
            town.visitor().post(&format!("{}/{end}", slip(&need)), &fields).is(403);
        }
        let page = town.staff(StaffRole::Township, town.township).get(&slip(&need)).ok().open("/complaints/{id}").ok();
        page.form_ending("/answer").set("reply", "纪委在查。").send().is(303);
        assert_eq!(town.visitor().get(&slip(&need)).ok().text(), receipt);

        // In a resident's name: she follows it under her own sign-in, and the helper does not.
        let elder = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        let (own, ask) = (town.resident(elder), format!("/helper/{elder}"));
        helper.get(&ask).ok().form(&ask).set("errand", "speak").set("agreed", "spoken").send().is(303);
        let supervision = town.staff(StaffRole::Supervision, town.village);
        let form = helper.get("/need/help?at=429990101201-H01&door=need").ok().need_form();
        let need = sent(town, &form.set("who", "named").about_staff(town).set("what", WORDS).set("where", "鱼塘"));
        helper.get("/mine").hides(WORDS);
        supervision.get("/notifications").ok().hides("葛长山");
        helper.get(&slip(&need)).ok().shows("complaint-slip-receipt");
        own.get("/mine").ok().click(WORDS).ok().says("乡镇应在");
        town.resident(elder).get(&slip(&need)).ok().shows("complaint-slip-receipt");
    });
}

#[test]
fn a_card_or_phone_that_the_chair_issues_afterwards_does_not_open_the_complaint() {
    on_both(|town| {
        let she = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        let by_card = || {
            let visitor = town.visitor();
            visitor.get("/sign-in?by=card").form("/sign-in/card").set("card", &town.card(she)).send().is(303);
            visitor
        };
        let own = [town.resident(she), by_card()];
        let need = sent(town, &filled(&own[0], WORDS, "鱼塘").about_staff(town).set("who", "named"));
        sent(town, &filled(&own[0], "路灯不亮", "西巷"));
        town.staff(StaffRole::Township, town.township).get(&case(&need)).ok();
        crate::opening::write_down(town);
        let opened = own[0].get("/mine/openings").ok().text();
        own[0].get("/mine").ok().says(WORDS);
        own[1].get("/mine").ok().hides(WORDS);
        for chair in [town.resident(she), by_card()] {
            assert_ne!(chair.get("/mine/openings").ok().text(), opened);
            for page in crate::crawl::everything(&chair, &["/mine".to_owned()], &[]) {
                assert!(
                    !page.body.contains(WORDS) && !page.body.contains(&need.code.to_digit_string()),
                    "{}",
                    page.path
                );
            }
        }
        own[0].get("/mine").ok().says(WORDS);
    });
}

#[test]
fn a_chair_cannot_bury_a_complaint_that_came_unmarked() {
    on_both(|town| {
        let (chair, township) =
            (town.staff(StaffRole::Committee, town.village), town.staff(StaffRole::Township, town.township));
        // Any reader passes it up, and a second tap does no harm.
        let need = sent(town, &written(town));
        let form = page_of(&chair, &need).ok().form_ending("/hand-over").set("sorting", "legal_channel");
        form.set("handed", "2026-04-11").send().is(422).says("请填写这一项").shows("refusal-need-handed-day");
        let form = page_of(&town.staff(StaffRole::Supervision, town.village), &need).ok().form_ending("/pass");
        form.send().is(422).shows("refusal-need-desk-missing");
        let form = form.set("desk", "township");
        form.send().is(303);
        form.send().is(303).follow().ok().shows("needs-done-passed").hides(WORDS);
        shut_out(town, &chair, &need);

        // The chair sorts and answers it herself. The author passes it up and gets a new answer.
        let need = at_village(town, "mediation");
        page_of(&chair, &need).ok().open("/needs/{id}/note").ok().says("镇司法所").says("钱多多").hides(PHONE);
        page_of(&chair, &need).form_ending("/answer").set("reply", "没有这回事。").send().is(303);
        let register = township.get("/complaints").ok().says("村委会，柳村官 4月12日").says("4月12日移交给镇司法所");
        register.hides(WORDS).hides("钱多多").omits("demo-text-hamlet").omits("complaint-take-send");
        township.get(&case(&need)).is(404);
        town.at("2026-04-13 9:00");
        let form = town.visitor().get(&slip(&need)).ok().form_ending("/pass").set("desk", "township");
        form.send().is(303).follow().ok().says("乡镇应在").omits("survey-dispute");
        shut_out(town, &chair, &need);
        chair.get("/needs/answers").ok().hides(PHONE).hides("钱多多");
        let page = township.get(&case(&need)).ok().says(WORDS).shows("survey-dispute").hides(PHONE);
        page.form_ending("/answer").set("reply", "重新发包。").send().is(303).follow().ok().says(PHONE);
        town.visitor().get(&slip(&need)).ok().says("重新发包");
        assert_eq!(town.verify().problems, []);

        // A case of the release before names no body. The township sees that, and can take the case away.
        let need = at_village(town, "legal_channel");
        let old = Need { referred_to: None, handed: None, ..row(town, need.code) };
        town.deed(move |deed| deed.update(&old, AuditVerb::Change));
        let take = township.get("/complaints").ok().shows("complaint-handed-unknown").form_ending("/take");
        let form = page_of(&chair, &need).ok().form_ending("/hand-over").set("sorting", "legal_channel");
        let page = form.set("referred_to", "派出所").send().is(303).follow();
        page.open("/needs/{id}/note").ok().says("派出所").hides("钱多多");
        take.send().is(303);
        shut_out(town, &chair, &need);
        township.get(&case(&need)).ok().says(WORDS);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_register_comes_page_by_page_and_ends_at_the_township() {
    on_both(|town| {
        for _ in 0..22 {
            written(town).about_staff(town).send().is(303);
        }
        let first = town.staff(StaffRole::Township, town.township).get("/complaints").ok();
        let (one, two) =
            (first.links_to("/complaints/{id}"), first.open("/complaints?after").ok().links_to("/complaints/{id}"));
        assert!(one.len() == 20 && two.len() == 2 && two.iter().all(|link| !one.contains(link)));
        let far = town.staff(StaffRole::Township, town.put_place("429990102000", "河口镇", "", Some(town.root)));
        far.get("/complaints").ok().omits("demo-text-village");
        far.get(&one[0]).is(404);
    });
}

#[test]
fn a_telephone_number_shows_only_to_the_caller_while_the_call_is_due() {
    on_both(|town| {
        let staff = [StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator]
            .map(|post| town.staff(post, town.village));
        for channel in ["sms", "phone"] {
            let need = sent(town, &written(town).set("reply", channel));
            let sees = |who: &Visitor| (page_of(who, &need).ok().html() + &lists(town, who).concat()).contains(PHONE);
            assert_eq!(staff.each_ref().map(sees), [false; 3]);
            crate::need_work::take_up(&staff[0], &need, "鱼塘发包", "鱼塘怎么发包。").is(303);
            assert_eq!(staff.each_ref().map(sees), [channel == "phone", false, false]);
            staff[0].get("/needs/answers/print").ok().hides(PHONE);
        }
    });
}

#[test]
fn nothing_public_narrows_down_the_author_of_a_need() {
    on_both(|town| {
        let (committee, helper) =
            (town.staff(StaffRole::Committee, town.village), town.staff(StaffRole::Facilitator, town.village));
        for (name, shown) in [("", false), ("葛长山", false), ("钱多多", true)] {
            let form = helper_form(&helper).set("affected", "one").set("name", name);
            let need = sent(town, &if shown { form.tick("show_surname", "1") } else { form });
            let page = crate::need_work::take_up(&committee, &need, "鱼塘发包", "鱼塘怎么发包。").is(303).follow();
            let matter = page.links("鱼塘发包").remove(0);
            let paths = [format!("{matter}/feed.atom"), matter.replace("/m/", "/api/v1/matters/"), matter];
            let public = paths.map(|path| town.visitor().get(&path).ok().html()).concat()
                + &lists(town, &town.visitor()).concat();
            for hint in ["我一家", "入户走访", "由帮办的人代填"] {
                assert_eq!(public.contains(hint), shown, "{hint} of {name:?}");
            }
        }
    });
}

#[test]
fn feeds_and_the_api_do_not_tell_the_minute_of_an_objection() {
    on_both(|town| {
        let (.., posting) = crate::resolution::resolved_and_posted(town);
        town.at("2026-04-15 21:37");
        crate::resolution::object(&town.visitor(), &posting, "账不对").is(303);
        let moment = town.now();
        town.wait_minutes(30);
        for path in ["/api/v1/matters", "/p/429990101201/feed.atom", &format!("/api/v1{posting}"), &posting] {
            let text = town.visitor().get(path).ok().html();
            assert!(!text.contains(&moment.millis().to_string()) && !text.contains(&moment.to_rfc3339()), "{path}");
        }
    });
}
