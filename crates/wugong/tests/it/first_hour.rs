//! A county's first hour. The story runs the manual's command, and reaches each page by links that the manual names.

use crate::newcomer::{by_link, site_over, staff_link};
use crate::page::{Page, Visitor};
use crate::town::HOST;
use rust_xlsxwriter::{Format, Workbook};

const MANUAL: &str = include_str!("../../../../docs/operating/first-hour.md");
/// The official list has no hamlets.
const PLACES: &str =
    "嘉禾县区划代码\r\n统计用区划代码,城乡分类代码,名称\r\n429990101000,,官桥镇\r\n429990101201,220,竹溪村\r\n";
const HAMLETS: [&str; 3] = ["柳塆", "石埠", "桥头塆"];

/// Follows a path such as `名册 → 导入户册` from the home page.
#[track_caller]
fn go(who: &Visitor, path: &str) -> Page {
    assert!(MANUAL.contains(path), "the manual does not name {path}");
    let arrive = |page: Page| if page.header("location").is_some() { page.follow().ok() } else { page.ok() };
    path.split(" → ").fold(arrive(who.get("/")), |page, link| arrive(page.click(link)))
}

/// 725 households of four, with a title, merged cells, padded names, identity numbers and totals.
fn register() -> Vec<u8> {
    let (mut book, plain) = (Workbook::new(), Format::new());
    let sheet = book.add_worksheet();
    sheet.merge_range(0, 0, 0, 6, "竹溪村人口名册", &plain).unwrap();
    sheet.write_row(2, 0, ["序号", "户号", "组别", "姓名", "与户主关系", "民族", "身份证号码"]).unwrap();
    let families = "葛柳何杜舒周余".chars().cycle().zip("川山林江海松柏".chars().chain("田明亮平".chars()).cycle());
    for ((home, hamlet), (family, given)) in (0..725_u32).zip(HAMLETS.into_iter().cycle()).zip(families) {
        let first = 3 + 4 * home;
        sheet.merge_range(first, 1, first + 3, 1, &format!("{:04}", home + 1), &plain).unwrap();
        let members = [("\u{3000}", "户主", 1968), ("秀", "妻", 1970), ("小", "子", 1995), ("幼", "女", 2001)];
        for (row, (middle, relation, year)) in (first..).zip(members) {
            let (name, number) = (format!("{family}{middle}{given}"), format!("990000{year}0304{row:04}"));
            sheet.write(row, 0, row - 2).unwrap();
            sheet.write_row(row, 2, [hamlet, name.as_str(), relation, "汉族", number.as_str()]).unwrap();
        }
    }
    sheet.write_row(2903, 0, ["合计", "725户", "", "2900人"]).unwrap();
    sheet.write(2905, 0, "填表人：杜会计").unwrap();
    book.save_to_buffer().unwrap()
}

#[test]
#[ignore = "ci: starts the program"]
fn the_readme_leads_from_a_list_of_places_to_the_first_answer() {
    crate::trouble::on_empty("first_hour", |_, place, url| {
        std::fs::write(place.file("places.csv"), encoding_rs::GB18030.encode(PLACES).0).unwrap();
        let line = MANUAL.lines().find(|line| line.starts_with("    sudo wugong county create")).unwrap();
        let args: Vec<&str> = line.split_whitespace().skip(2).chain(["--database", url]).collect();
        let made = place.command(&args).current_dir(&place.0).output().unwrap();
        assert!(made.status.success(), "{made:?}");
        let (visitor, _, _) = site_over(place, url);
        let officer = by_link(visitor(), &staff_link(&String::from_utf8_lossy(&made.stdout)));

        let preview = go(&officer, "待办 → 查看建议的时限").form("/overlays/clocks").send().ok();
        preview.form("/overlays/clocks").press("step", "adopt").is(303);

        let township = || go(&officer, "设置").choose("demo-text-town").ok();
        let form = township().choose("demo-text-village").ok().form("/standings");
        form.set("post", "committee").set("name", "王芳").set("document", "换届选举结果公告").send().is(303);
        let slips = township().choose("links-title").ok().form("/standings/links").send().ok().says("王芳");
        let committee = by_link(visitor(), slips.links("/staff-link/")[0].split_once(HOST).unwrap().1);

        let start = go(&committee, "待办 → 开通本村").form_ending("/start").set("hamlets", &HAMLETS.join("、"));
        start.set("office", "0715-6312345").tick("no_book", "1").send().is(303);
        let form = go(&committee, "名册 → 导入户册").form("/roll/import");
        let preview = form.upload("file", "名册.xlsx", "application/octet-stream", &register()).send().ok();
        preview.form("/roll/import/take").send().is(303);
        go(&committee, "名册").says("在册725户，2900人");

        let resident = visitor();
        let village = resident.get("/").ok().choose("demo-text-town").ok().choose("demo-text-village").ok();
        let form = village.choose("place-raise").ok().need_form();
        let sent = form.set("what", "桥头的路灯不亮了").set("where", "桥头").send().is(303);
        sent.follow().ok().says("0715-6312345").hides("换灯泡");
        // Before a long holiday, the deadline lies beyond the first tab.
        let need = go(&committee, "待办").click("全部").ok().says("路灯不亮").click("受理").ok();
        let form = need.form_ending("/sort").set("outcome", "do").set("title", "桥头路灯");
        form.set("reply", "明天换灯泡。").send().is(303);
        sent.follow().ok().says("明天换灯泡");

        let checked = place.run(&["verify", "--database", url]);
        assert_eq!(checked.code, 0, "{checked:?}");
    });
}
