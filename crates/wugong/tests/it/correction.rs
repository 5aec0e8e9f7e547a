//! 记错了: wrong values and steps are put right through the pages.

use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::revision::{edit, name_field, open_edit_form};
use crate::town::{Town, on_both};
use crate::wind_up::{Works, list_tasks, take_task, uphold};
use crate::{bill, cash, levy, need, need_work, promise};
use civic::decide::posting::PublicNotice;
use civic::people::membership::{Membership, MembershipBasis, MembershipKind};
use civic::people::standing::StaffRole::{self, Supervision, Township};
use civic::record::AuditVerb;
use std::collections::BTreeSet;

#[track_caller]
fn ways(who: &Visitor, page: &str) -> Page {
    who.get(page).ok().choose("revision-link-write").ok()
}

#[track_caller]
pub fn slip(who: &Visitor, page: &str, what: &str) -> Form {
    // A title can hold the same words.
    let link = ways(who, page).links(what).into_iter().find(|link| link.contains("/correct")).expect(what);
    who.get(&link).ok().form_ending("/correct").set("reason", "手滑了")
}

#[track_caller]
fn request(town: &Town, post: StaffRole) -> Form {
    let who = town.staff(post, if post == Township { town.township } else { town.village });
    let link = &testkit::html::find_links(&list_tasks(&who, "correction_agree")[0], "")[0];
    who.get(link).follow().ok().form_ending("/correct")
}

#[track_caller]
pub fn agree(town: &Town, post: StaffRole) {
    request(town, post).set("verdict", "agree").send().is(303).follow().shows("revision-done").says("同意");
    assert_eq!(town.verify().problems, []);
}

/// Every state, balance and duty, without the history.
fn read_states(town: &Town) -> Vec<(String,)> {
    town.read(|tx| tx.fetch_all(
        "SELECT 'duty ' || kind FROM wait WHERE county_id = $1
         UNION ALL SELECT 'matter ' || plan || build || ground FROM matter WHERE county_id = $1
         UNION ALL SELECT 'need ' || state || due_on FROM need WHERE county_id = $1
         UNION ALL SELECT 'resolution ' || state || ground FROM resolution WHERE county_id = $1
         UNION ALL SELECT 'project ' || state || ground FROM project WHERE county_id = $1
         UNION ALL SELECT 'levy ' || state || ground FROM levy WHERE county_id = $1
         UNION ALL SELECT 'promise ' || state || COALESCE(due_on, '') FROM promise WHERE county_id = $1
         UNION ALL SELECT 'cash ' || CAST(SUM(change_fen) AS TEXT) FROM cash_cell WHERE county_id = $1 GROUP BY purse_id ORDER BY 1", &[]))
}

#[track_caller]
fn leaves_no_trace(town: &Town, err: impl FnOnce(), mend: impl FnOnce()) {
    let before = read_states(town);
    err();
    assert_ne!(read_states(town), before);

    mend();
    assert_eq!(read_states(town), before);
    assert_eq!(town.verify().problems, []);
}

#[test]
fn wrong_steps_on_works_and_money_leave_the_states_of_a_run_without_them() {
    on_both(|town| {
        levy::confirm_caps(town);
        crate::meeting::lane(town, 3);
        let works = Works::plan(town);
        let levy = works.collect_levy();
        let undo = |page: &str, what, post| {
            slip(&works.clerk, page, what).send().is(303).follow().shows("revision-kind-asked");
            agree(town, post);
        };

        leaves_no_trace(town, || uphold(town, &works.posting), || undo(&works.posting, "再次开会", Township));
        leaves_no_trace(
            town,
            || drop(levy::keep(&works.clerk, &levy, "close").send().is(303)),
            || undo(&levy, "结束筹集", Supervision),
        );

        let count_gifts =
            || town.visitor().get(&works.cash.path()).text().split_once("笔，都是自愿的").unwrap().0.chars().last();
        let (before, gifts_before) = (read_states(town), count_gifts());
        let gift = crate::contribution::receipted(crate::contribution::paper(&works.clerk, &works.path, "cash"))
            .set("receipt", "77");
        let wrong = gift.set("amount", "5000").send().is(303);
        crate::contribution::confirm(&town.staff(Supervision, town.village), wrong.location());
        undo(wrong.location(), "不该确认", Township);
        works.township.get(&wrong.location().replace("/gifts/", "/history/gift/")).ok().click("No. 77").ok();
        assert_eq!(read_states(town), before);
        assert_eq!(count_gifts(), gifts_before);
        crate::contribution::receipted(crate::contribution::paper(&works.clerk, &works.path, "cash"))
            .set("receipt", "77")
            .set("amount", "500")
            .send()
            .is(303);

        works.begin();
        leaves_no_trace(town, || works.stop(), || undo(&works.path, "停建", Supervision));
        leaves_no_trace(
            town,
            || drop(works.form("state", "/built").send().is(303)),
            || undo(&works.path, "完工”", Supervision),
        );
        town.visitor()
            .get(&format!("/m/{}", works.number))
            .open("/history/{kind}/{key}")
            .says("手滑了")
            .shows("project-stop");
    });
}

#[test]
fn a_request_changes_nothing_without_a_second_person_or_once_something_rests_on_the_step() {
    on_both(|town| {
        let works = Works::plan(town);
        let both = town.staff_account(StaffRole::Committee, town.village);
        town.appoint(both, Supervision, town.village);
        let both = town.signed_in(both);

        works.stop();
        slip(&both, &works.path, "停建").send().is(303);
        let asked = request(town, Supervision);
        for who in [&both, &works.clerk, &works.township] {
            who.force(&asked.action, &[("request", asked.value("request").unwrap()), ("verdict", "agree")]).is(403);
        }

        take_task(&works.clerk, "account_write").form_ending("/account/new").set("amount-3", "0").send().is(303);
        ways(&works.clerk, &works.path).shows("obstacle-accounted").hides(".project_stop");
        asked.set("verdict", "agree").send().is(422).shows("obstacle-accounted");
        request(town, Supervision).set("verdict", "decline").send().is(303).follow().shows("revision-kind-declined");
        town.visitor().get(&works.path).shows("project-state-stopped");
    });
}

#[test]
fn triage_and_answers_are_taken_back_with_their_deadline() {
    on_both(|town| {
        let who = committee(town);
        let other = town.public_matter(town.hamlet, "装路灯");
        let one = need::row(town, need::code_of(&need::filled(&town.visitor(), "沟堵了", "村口").send()));
        let page = format!("/needs/{}", one.id);
        let form = |end| who.get(&page).form_ending(end);
        let undo = |what| drop(slip(&who, &page, what).send().is(303));

        leaves_no_trace(
            town,
            || drop(form("/hand-over").set("sorting", "mediation").set("referred_to", "调委会").send().is(303)),
            || undo("调解"),
        );
        leaves_no_trace(town, || drop(form("/merge").set("number", &other).send().is(303)), || undo("并错了"));
        for reader in [town.visitor(), town.staff(Supervision, town.village)] {
            reader.get(&format!("/history/need/{}", one.id)).is(404);
        }

        crate::need_work::sort(&who, &one, "清沟").is(303);
        let no = form("/answer").set("outcome", "refused").set("reply", "没有钱");
        leaves_no_trace(town, || drop(no.send().is(303)), || undo("结论"));
        need_work::answer(&who, &one, "下周去清。").is(303);
        ways(&who, &page).shows("obstacle-promised").says("没有钱");

        let hamlet = town.hamlet_2;
        let right = town.read(move |tx| tx.get(hamlet));
        edit(&who, &page, "塆组", &right.name).send().is(303);
        town.visitor().get(&format!("/p/{}/matters", right.code)).says("清沟");
        town.visitor().get("/p/429990101201-H01/matters").hides("清沟");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_report_is_taken_back_until_a_resident_has_confirmed_it() {
    on_both(|town| {
        let who = committee(town);
        let (code, page) = promise::asking(town, &town.visitor());
        let undo = || drop(slip(&who, &page, "报告完成").send().is(303));
        let give_up =
            || drop(who.get(&format!("{page}/done")).form_ending("/give-up").set("reason", "没有钱").send().is(303));
        let report = || drop(promise::done(&who, &page).set("note", "铺好了").send().is(303));

        undo();
        leaves_no_trace(town, give_up, undo);
        leaves_no_trace(town, report, undo);

        report();
        let stale = slip(&who, &page, "报告完成");
        promise::judge(town, code, &page, "done").shows("promise-state-confirmed");
        stale.send().is(409).shows("obstacle-confirmed");

        let talk = crate::topic::hold_talk(&who, &town.public_matter(town.hamlet, "装路灯"));
        let settle = who.get(&talk).forms().into_iter().find(|form| form.asks().contains(&"outcome")).unwrap();
        leaves_no_trace(
            town,
            || drop(settle.set("outcome", "adopted").send().is(303)),
            || drop(slip(&who, &talk, "结果点错").send().is(303)),
        );
    });
}

#[test]
fn a_corrected_day_neither_shortens_a_posting_nor_hides_lateness() {
    on_both(|town| {
        let (who, _, resolution, posting) = crate::resolution::resolved_and_posted(town);
        let id = civic::id::PostingId::from(crate::survey::ids(town, "SELECT id FROM posting WHERE county_id = $1")[0]);
        town.deed(move |uow| {
            let right = uow.get(id)?;
            uow.update(
                &PublicNotice { posted_on: right.posted_on.plus_days(-1), until: right.until.plus_days(-1), ..right },
                AuditVerb::Change,
            )
        });
        let last_day = || {
            town.read(|tx| {
                tx.fetch_one::<(civic::time::Day,)>("SELECT until_on FROM posting WHERE county_id = $1", &[])
            })
            .0
        };
        let posted = town.today();
        let first = last_day();
        let day = |days| posted.plus_days(days).to_string();
        town.wait_minutes(2 * 24 * 60);

        edit(&who, &posting, "贴出", &day(-30)).send().is(422);
        edit(&who, &posting, "贴出", &day(1)).send().is(422);
        edit(&who, &posting, "贴出", &day(0)).send().is(303);
        let second = last_day();
        assert!(second > first);

        for what in ["期限", "生效日期"] {
            edit(&who, &resolution, what, "2020-01-01").send().is(422);
            edit(&who, &resolution, what, &day(3)).send().is(303);
            agree(town, Supervision);
        }
        assert_eq!(last_day(), second.plus_days(2));
        town.visitor().get(&posting).open("/history/{kind}/{key}").says(&day(3));
        assert!(read_states(town).contains(&(format!("promise open{}", day(3)),)));

        town.wait_minutes(2 * 24 * 60);
        edit(&who, &resolution, "期限", &day(30)).send().is(422).shows("refusal-revision-hides-lateness");

        town.wait_minutes(20 * 24 * 60);
        let form = committee(town).get(&format!("{posting}/correct")).form_ending("/correct");
        let text = format!("{}。", form.value("text").unwrap());
        form.set("text", &text)
            .set("reason", "标点")
            .set("substantial", "yes")
            .send()
            .is(422)
            .shows("refusal-resolution-overdue");
    });
}

#[test]
fn corrected_figures_pass_their_own_rules_again() {
    on_both(|town| {
        crate::procedure::adopt(town, &[("tender", "50000"), ("retention", "3")]);
        let works = Works::plan(town);
        let who = &works.clerk;
        for bidder in ["甲建筑队", "乙建筑队", "丙建筑队"] {
            works
                .form("procedure", "/offer")
                .set("bidder", bidder)
                .set("price", "10万")
                .set("days", "30")
                .send()
                .is(303);
        }
        works
            .form("procedure", "/choose")
            .set("offer", "1")
            .set("why", "工期短")
            .set("chosen_by", "村两委")
            .send()
            .is(303);
        works.form("procedure", "/sign").set("retention", "300").set("months", "12").send().is(303);

        edit(who, &works.path, "合同价", "100001").send().is(422);
        edit(who, &works.path, "质保金", "3001").send().is(422).says("最多3,000元");
        edit(who, &works.path, "质保金", "3000").send().is(303);
        agree(town, Supervision);
        town.visitor().get(&format!("{}/procedure", works.path)).says("3,000元");

        let order = crate::upkeep::ordered(town, who, &format!("{}/work-order", crate::manage::old(town).1), "换盖板");
        who.get(&order).form_ending("/done").set("result", "换好了").set("cost", "1800").send().is(303);
        edit(who, &order, "支出", "50000").send().is(422);
        edit(who, &order, "支出", "180").send().is(303);
        agree(town, Supervision);
        town.visitor().get(&order).says("180元");

        works.begin();
        let note = crate::works::laid(town, &works.path);
        town.at("2026-05-08 9:00");
        let form = who.get(&format!("/history{note}/edit")).form_ending("/edit").set("reason", "记岔了");
        let day = name_field(&form, "施工日期");
        form.clone().set(&day, "2026-05-09").send().is(422);
        form.set(&day, "2026-05-07").send().is(303);
        town.visitor().get(&format!("{}/works", works.path)).says("5月7日");
    });
}

#[test]
fn a_voucher_number_and_a_hasty_agreement_are_put_right_by_their_own_posts() {
    on_both(|town| {
        let cash = cash::opened(town, "20万");
        let page = format!("/bills/{}", bill::paid(town, cash.id, "", bill::own(town, cash), "100"));
        let township = town.staff(Township, town.township);
        bill::handed(&committee(town), cash);
        bill::step(&township, &page, "take").set("voucher", "记字第12号").send().is(303);

        assert!(!open_edit_form(&committee(town), &page).page.html().contains("记字第12号"));
        edit(&township, &page, "凭证号", "记字第21号").send().is(303);
        township.get(&page).says("记字第21号");

        town.at("2026-05-02 9:00");
        let month = format!("/month-ends/{}", crate::month_end::closed(town, cash, true));
        committee(town).get(&month).omits("cash-reverse-title");
        slip(&town.staff(Supervision, town.village), &month, "核对无误").set("reason", "有一笔没见到票").send().is(303);
        township.get(&month).says("有一笔没见到票");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_second_move_on_the_same_day_corrects_the_first() {
    on_both(|town| {
        let homes = ["1号", "2号", "3号"].map(|label| town.household(town.hamlet, label));
        let person = town.villager(town.hamlet, homes[0], "柳建平");
        for label in ["2号", "3号"] {
            let form = committee(town).get(&format!("/roll/person/{person}")).form_ending("/move");
            form.set("place", &town.hamlet.to_string())
                .set("to", label)
                .set("day", &town.today().to_string())
                .send()
                .is(303);
        }

        let all = town.read(move |tx| store::people::membership::list_by_resident(tx, person));
        assert_eq!(homes.map(|home| all.iter().any(|one| one.household == Some(home))), [true, false, true]);
    });
}

#[test]
fn a_wrong_departure_gives_an_elected_seat_its_term_back() {
    on_both(|town| {
        let person = town.villager(town.hamlet, town.household(town.hamlet, "1号"), "柳建平");
        let list = move |tx: &mut store::Tx<'_>| store::people::membership::list_by_resident(tx, person);
        let until = Some(town.today().plus_years(3));
        let seat = Membership {
            id: town.id(),
            kind: MembershipKind::Representative,
            basis: MembershipBasis::Office,
            until,
            ..town.read(list).remove(0)
        };
        town.deed(move |uow| uow.insert(&seat, AuditVerb::Create));

        let page = || committee(town).get(&format!("/roll/person/{person}"));
        page().form_ending("/leave").set("why", "died").set("until", "2026-04-12").send().is(303);
        page().form_ending("/stay").send().is(303);
        assert_eq!(BTreeSet::from_iter(town.read(list).iter().map(|one| one.until)), [None, until].into());
    });
}

#[test]
fn a_follower_hears_once_of_a_correction_and_never_of_a_mere_request() {
    on_both(|town| {
        let (who, passed, resolution, _) = crate::resolution::resolved_and_posted(town);
        let son = town.session(town.phone("13800001234", &[]), None);
        son.get(&format!("/m/{}/follow", passed.number)).ok().form_ending("/follow").send().is(303);
        let count_next_day = || {
            town.wait_minutes(24 * 60);
            wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
            town.messages().iter().filter(|one| one.to == "13800001234" && one.text.contains("有更正")).count()
        };

        edit(&who, &resolution, "生效日期", &town.today().plus_days(9).to_string()).send().is(303);
        assert_eq!(count_next_day(), 0);

        agree(town, Supervision);
        assert_eq!([count_next_day(), count_next_day()], [1, 1]);
    });
}
