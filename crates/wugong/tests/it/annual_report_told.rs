//! What a year's report tells: the ticks, and what can and cannot change a published text.

use crate::annual_report::{publish, read_word, report_form};
use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::{Form, Visitor};
use crate::resolution::{committee, photo};
use crate::town::{Town, on_both};
use crate::wind_up::Works;
use crate::{contribution, promise};
use civic::lifecycle::code::ReceiptCode;
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole;

const FIRST_MATTER: &str = "/m/ZX-2026-001";

fn county(town: &Town) -> Visitor {
    town.staff(StaffRole::County, town.root)
}

/// Mends a pothole. Returns the raiser's slip and the promise's page.
fn finish(town: &Town, thing: &str, note: &str) -> (ReceiptCode, String) {
    let code = code_of(&filled(&town.visitor(), "巷口有个大坑", "西巷口").send().is(303));
    let answer = page_of(&committee(town), &row(town, code)).ok().form_ending("/sort").set("outcome", "do");
    answer.set("title", "巷口的坑").set("reply", "我们来办").send().is(303);

    let page = promise::newest(town);
    let form =
        promise::done(&committee(town), &page).set("note", note).upload("photo", "a.jpg", "image/jpeg", &photo(9));
    let form = if form.asks().contains(&"result_name") { form.set("result_name", thing) } else { form };
    form.set("beneficiaries", "西巷12户").send().is(303);
    (code, page)
}

fn untick_all(form: &Form) -> Form {
    form.boxes().into_iter().fold(form.clone(), |form, (name, value)| form.untick(name, value))
}

/// The page, the Word file and the file for the city.
fn read_everywhere(town: &Town, path: &str) -> [String; 3] {
    let get = |path: String| town.visitor().get(&path).ok();
    [
        get(path.to_owned()).text(),
        read_word(&get(format!("{path}?as=docx")).bytes),
        get(format!("/api/v1{path}")).html(),
    ]
}

#[track_caller]
fn assert_gone(town: &Town, path: &str, words: &'static str) {
    for text in read_everywhere(town, path) {
        assert!(!text.contains(words), "{text}");
    }

    let sql = "SELECT COUNT(*) FROM (SELECT quote AS kept FROM annual_report_quote WHERE county_id = $1
        UNION ALL SELECT wording FROM annual_report_wording WHERE county_id = $1) stored WHERE kept LIKE '%' || $2 || '%'";
    assert_eq!(town.read(move |tx| tx.fetch_number(sql, store::args![words])), 0);
    assert_eq!(town.verify().problems, []);
}

#[test]
fn a_tick_gives_a_paragraph_and_no_tick_removes_a_problem() {
    on_both(|town| {
        let (code, kept) = finish(town, "一段碎石路", "垫了两车碎石");
        promise::judge(town, code, &kept, "done");
        finish(town, "三块水泥盖板", "盖板换好了");
        promise::late(town);
        town.at("2026-05-30 9:00");

        let draft = report_form(&county(town))
            .send()
            .is(303)
            .follow()
            .says("办成群众身边的实事2件")
            .omits("board-stage-manage");
        let draft = draft.says(
            "官桥镇竹溪村“巷口的坑”的问题，村委会牵头办理，4月完成“一段碎石路”。办理情况是：垫了两车碎石。12户群众受益",
        );
        let form = draft
            .shows("annual-verdict-confirmed-a")
            .says("三块水泥盖板")
            .open("/annual-reports/new")
            .form("/annual-reports/new");
        assert_eq!(form.boxes().len(), 2);

        untick_all(&form).set("opening", "坏\u{7}字").send().is(422).says("4月办完的事");
        let bare = untick_all(&form)
            .send()
            .is(303)
            .follow()
            .hides("碎石路")
            .hides("盖板")
            .says("实事2件")
            .says("到期没办到的承诺1项");

        // Another month changes only the month.
        report_form(&county(town)).set("month", "2026-04").send().is(303).follow().says("实事2件").hides("碎石路");
        untick_all(&bare.open("/annual-reports/new").form("/annual-reports/new"))
            .set("month", "2026-05")
            .send()
            .is(303);

        // Another village's officer cannot tick this village's results.
        let neighbour = town.staff(StaffRole::Committee, town.village_2);
        let own = report_form(&neighbour).send().is(303).follow().path.replace("/annual-reports/", "");
        report_form(&neighbour)
            .smuggle("ticks_of", &own)
            .smuggle("told", form.boxes()[0].1)
            .send()
            .is(303)
            .follow()
            .hides("碎石路");

        let form = bare.open("/annual-reports/new").form("/annual-reports/new");
        let report = publish(&form.clone().tick("told", form.boxes()[1].1)).says("三块水泥盖板").hides("碎石路");
        assert!(read_everywhere(town, &report.path).iter().all(|text| text.contains("盖板换好了")));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_published_report_outlasts_its_records_but_not_a_removal_or_a_private_matter() {
    on_both(|town| {
        let (code, kept) = finish(town, "一段碎石路", "垫了两车碎石。拉碎石的车压坏了菜地。");
        let path = publish(&report_form(&county(town))).says("菜地").path;
        assert!(town.visitor().get(&path).html().contains(&format!("{kept}/photo")));

        let before = read_everywhere(town, &path);
        finish(town, "三块水泥盖板", "盖板换好了");
        assert!(read_everywhere(town, &path) == before);

        // A "not yet" reopens the matter and withdraws its photo.
        promise::judge(town, code, &kept, "not");
        let [page, word, file] = read_everywhere(town, &path);
        assert_eq!([&page, &file], [&before[0], &before[2]]);
        assert!(word.contains("一段碎石路") && !word.contains("w:drawing") && before[1].contains("w:drawing"));

        // The next edition tells the no.
        promise::done(&committee(town), &kept).set("note", "又垫了一车").send().is(303);
        publish(&report_form(&county(town)).set("reason", "又办了一件")).shows("annual-no-resident");

        let township = town.staff(StaffRole::Township, town.township);
        crate::harm_pillory::request(&town.visitor(), FIRST_MATTER, "拉碎石的车压坏了菜地");
        // The county has quoted the sentence, so the request goes there.
        crate::harm_pillory::grant(&county(town));
        assert_gone(town, &path, "菜地");
        town.visitor().get(&path).says("垫了两车碎石");

        township.get(&format!("{FIRST_MATTER}/private")).form_ending("/private").tick("own_affair", "1").send().is(303);
        assert_gone(town, &path, "碎石");
        town.visitor().get(&path).says("实事1件").hides("巷口的坑");
    });
}

#[test]
fn a_giver_is_named_until_it_withdraws_its_name() {
    on_both(|town| {
        crate::meeting::lane(town, 3);
        let works = Works::plan(town);
        town.put_organisation(OrganisationKind::Chamber, "官桥商会", town.township);
        let form =
            contribution::receipted(contribution::paper(&works.clerk, &works.path, "cash")).set("amount", "30000");
        let gift = form.set("giver_kind", "organisation").set("giver", "官桥商会").tick("named", "1").send().is(303);
        contribution::confirm(&town.staff(StaffRole::Supervision, town.village), gift.location());

        let path = publish(&report_form(&county(town))).says("官桥商会为").says("出资30,000元").path;
        works.clerk.get(gift.location()).form_ending("/unname").send().is(303);
        assert_gone(town, &path, "官桥商会");
        town.visitor().get(&path).says("一家不具名的单位为").says("出资30,000元");
    });
}

#[test]
fn a_branch_tells_the_promises_that_it_kept() {
    on_both(|town| {
        let (_, branches) = crate::organisations_act::eighteen_branches(town);
        let name = town
            .read({
                let branch = branches[0];
                move |tx| tx.get(branch)
            })
            .name;
        let branch = town.signed_in(town.term_account(branches[0]));

        let talk = branch.get("/talks/new?at=429990101201-H01").ok().form("/talks/new").set("talk_form", "yard");
        talk.set("point_0", "借一台抽水机").pick_like("taken_by_0", &name).set("due_on_0", "2026-04-20").send().is(303);
        promise::done(&branch, &promise::newest(town)).send().is(303);

        publish(&report_form(&branch)).says("兑现了在柳塆作出的“借一台抽水机”的承诺");
        publish(&report_form(&county(town))).says(&format!("{name}同群众议事1场，兑现承诺1项"));
        assert_eq!(town.verify().problems, []);
    });
}
