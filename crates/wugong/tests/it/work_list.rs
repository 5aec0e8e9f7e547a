//! Work lists: what is due, whose turn it is, the same for the committee and for those who look after it.

use crate::page::Page;
use crate::resolution::{committee, object, post, resolve};
use crate::town::on_both;
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;

/// The rows of the table, each as it is read.
pub fn rows(page: &Page) -> Vec<String> {
    let html = page.html();
    let bodies = html.split("<tbody>").skip(1).filter_map(|rest| rest.split("</tbody>").next());
    bodies.flat_map(|body| body.split("<tr").skip(1)).map(|row| format!("<tr{row}")).collect()
}

/// Whether some row says that.
fn says(page: &Page, words: &str) -> bool {
    rows(page).iter().any(|row| row.contains(words))
}

fn row<'a>(rows: &'a [String], words: &str) -> &'a String {
    rows.iter().find(|row| row.contains(words)).unwrap_or_else(|| panic!("no row says {words}: {rows:#?}"))
}

#[test]
fn each_step_after_a_passed_motion_stands_in_the_committees_list_until_it_is_done() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let who = committee(town);
        let list = |tab: &str| who.get(&format!("/work?tab={tab}")).ok();
        assert!(says(&list("today"), "形成决议") && says(&list("today"), &passed.number));
        let resolution = resolve(&who, &passed);
        assert!(says(&list("today"), "张贴公示") && !says(&list("today"), "形成决议"));
        assert!(says(&list("all"), "上传签字原件"));
        town.at("2026-04-13 9:00");
        let late = list("over");
        assert!(row(&rows(&late), "张贴公示").contains("class=\"act\""), "what is mine and due is red");
        let posting = post(&who, &resolution, "2026-04-13");
        assert!(!says(&list("soon"), "张贴公示"));

        town.at("2026-04-15 9:00");
        object(&town.visitor(), &posting, "水往后墙排").is(303);
        town.at("2026-04-21 9:00");
        let mine = rows(&list("over"));
        assert!(row(&mine, "答复异议").contains("class=\"act\"") && row(&mine, "答复异议").contains("超1天"));
        // Above the village the same line is the committee's: amber, without its words, without the page that shows them.
        for (post, place) in
            [(StaffRole::Township, town.township), (StaffRole::County, town.root), (StaffRole::Auditor, town.root)]
        {
            let page = town.staff(post, place).get("/work?tab=over").ok();
            let theirs = rows(&page);
            let line = row(&theirs, "答复异议");
            assert!(
                line.contains("class=\"wait\"") && line.contains("村委会") && !line.contains("/objections/"),
                "{line}"
            );
            page.hides("后墙");
        }
        town.at("2026-04-29 9:00");
        assert!(!list("all").html().contains(&format!("href=\"{posting}\"")), "a posting ends by its date");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_list_shows_its_own_place_and_nothing_beside_it() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        town.staff(StaffRole::Committee, town.village_2).get("/work?tab=all").ok().shows("work-none");
        town.staff(StaffRole::Committee, town.village_2).get("/work?at=429990101201").is(403);
        let township = town.staff(StaffRole::Township, town.township);
        township.get("/work?tab=all&at=429990101201").ok().says("西巷水泥路");
        township.get("/work?tab=all&at=429990101202").ok().hides("西巷水泥路").shows("work-none");
        township.get("/work?tab=all&at=429990101201-H02").ok().hides("西巷水泥路");
        township.get("/work?tab=all&kind=post").ok().hides("西巷水泥路");
        township.get("/work?tab=all&kind=resolve").ok().says("西巷水泥路");
        // Each list that may hold a committee's need reads the index that has it.
        let lists_need = |visitor: &crate::page::Visitor, query: &str| {
            says(&visitor.get(&format!("/work?tab=all&{query}")).ok(), "答复")
        };
        let [own, supervision] =
            [StaffRole::Committee, StaffRole::Supervision].map(|post| town.staff(post, town.village));
        for (visitor, is_own) in [(&own, true), (&supervision, false), (&township, false)] {
            let found =
                ["section=matters", "section=money", "who=me", "who=others"].map(|query| lists_need(visitor, query));
            assert_eq!(found, [true, false, is_own, !is_own]);
        }
        // What is looked for stays in the filter, in the tabs and in the file.
        let found = township.get("/work?tab=all&q=%E6%B0%B4%E6%B3%A5%E8%B7%AF").ok().says("西巷水泥路");
        assert_eq!(found.form("/work").value("q"), Some("水泥路"));
        assert!(found.links("导出表格").iter().all(|href| href.contains("&q=")), "the file holds what is shown");
        township.get(&format!("/work?tab=all&q={}", passed.number.to_lowercase())).ok().says("西巷水泥路");
        for nothing in ["%25", "_", "%E4%B8%9C%E5%B7%B7", "'"] {
            township.get(&format!("/work?tab=all&q={nothing}")).ok().hides("西巷水泥路");
        }
        for no_text in ["%00", "%E2%80%AE", &"x".repeat(2_000)] {
            township.get(&format!("/work?tab=all&q={no_text}")).ok().says("西巷水泥路");
        }
        // What makes no sense is not there, or is the list as it comes.
        township.get("/work?at=12").is(404);
        township.get("/work?tab=x&sort=x&kind=x&after=x~y").ok();
        town.visitor().get("/work").is(303);
    });
}

#[test]
fn a_long_list_goes_on_page_after_page_in_every_order_and_takes_no_more_statements() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let who = committee(town);
        who.get("/work?tab=all").ok();
        let (_, few) = town.statements(|| who.get("/work?tab=all").ok());
        for _ in 0..60 {
            town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        }
        let (_, many) = town.statements(|| who.get("/work?tab=all").ok());
        assert!(many <= few, "{many} statements after {few}");
        for sort in ["due", "place", "kind"] {
            // Counting stops after a hundred.
            let mut page = who.get(&format!("/work?tab=all&sort={sort}")).ok().says("全部，100+件");
            let mut seen = page.links("西巷水泥路");
            while let Some(next) = page.links("下一页").first().cloned() {
                page = who.get(&next).ok();
                seen.extend(page.links("西巷水泥路"));
            }
            let all = seen.len();
            seen.sort();
            seen.dedup();
            // Each matter has a need without an answer and a motion without a resolution.
            assert_eq!((all, seen.len()), (122, 122), "by {sort}");
        }
        let file = who.get("/work.csv?tab=all").ok();
        assert_eq!(file.header("content-type"), Some("text/csv; charset=utf-8"));
        let text = String::from_utf8(file.bytes).unwrap();
        assert!(text.starts_with('\u{feff}') && text.lines().count() == 123, "{}", text.lines().count());
        let rows = crate::workbook::rows(&who.get("/work.csv?tab=all&as=xlsx").ok().bytes);
        assert_eq!(rows.len(), 123);
    });
}
