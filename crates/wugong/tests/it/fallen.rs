//! After an overturn or a stop, no page that a link reaches prints the title without its ground.

use crate::cash::project_id;
use crate::town::{Town, on_both};
use crate::wind_up::{Works, list_tasks, uphold};
use civic::decide::promise::{Promise, PromiseState};
use civic::record::AuditVerb;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// More addresses of one route with the same names in their query show nothing new.
const PAGES_PER_ROUTE: usize = 3;

/// No other text of the story holds it.
const TITLE: &str = "柳塆一期道路硬化";
const NEAR_CHARS: usize = 60;

/// Follows all links from the matter, and returns the address and text of each page.
fn crawl(works: &Works<'_>) -> Vec<(String, String)> {
    let matter = format!("/m/{}", works.number);
    let starts = [format!("{matter}?all=1"), matter, format!("/search?q={}", works.number), "/work?tab=all".to_owned()];
    let mut seen: BTreeSet<String> = starts.iter().cloned().collect();
    let mut queue = VecDeque::from(starts);
    let mut visits: BTreeMap<String, usize> = BTreeMap::new();
    let mut pages = Vec::new();

    while let Some(path) = queue.pop_front() {
        let page = works.clerk.get(&path);
        if !page.header("content-type").is_some_and(|kind| kind.starts_with("text/")) {
            continue;
        }

        pages.push((path, page.text()));
        for link in testkit::html::find_links(&page.html(), "") {
            let link = link.split('#').next().unwrap().to_owned();
            let is_picture_or_setting = [".jpg", "pdf", "xlsx", "lang", "sign-"].iter().any(|part| link.contains(part));
            // The only step that is left to take back is the one that made it fall. The manual names no record.
            let is_skipped = is_picture_or_setting || link.starts_with("/steps") || link.starts_with("/help");
            if !link.starts_with('/') || is_skipped || !seen.insert(link.clone()) {
                continue;
            }

            let (path, query) = link.split_once('?').unwrap_or((&link, ""));
            let steps = path.split('/').filter(|step| !step.contains(|c: char| c.is_ascii_digit()));
            let route: Vec<&str> = steps.chain(query.split('&').filter_map(|pair| pair.split('=').next())).collect();
            let count = visits.entry(route.join("/")).or_default();
            *count += 1;
            queue.extend((*count <= PAGES_PER_ROUTE).then_some(link));
        }
    }

    assert!(seen.len() > 50, "only {} addresses", seen.len());
    pages
}

fn list_bare_titles(pages: &[(String, String)], ground: &str) -> Vec<String> {
    let mut found = Vec::new();
    for (path, text) in pages {
        for (at, _) in text.match_indices(TITLE) {
            let start = text[..at].char_indices().rev().nth(NEAR_CHARS).map_or(0, |(start, _)| start);
            let near: String = text[start..].chars().take(2 * NEAR_CHARS).collect();
            // A fund keeps its name, by which tables are imported and compared.
            let is_fund = text[at + TITLE.len()..].starts_with('：');
            let is_failed_result = text[at + TITLE.len()..].starts_with("已终止");
            found.extend((!is_fund && !is_failed_result && !near.contains(ground)).then(|| format!("{path}: {near}")));
        }
    }
    found
}

fn plan_with_milestones(town: &Town) -> Works<'_> {
    let works = Works::plan(town);
    crate::together::laid(town, &works.path);

    let id = project_id(&works.path);
    town.deed(move |deed| {
        let mut project = deed.get(id)?;
        TITLE.clone_into(&mut project.plan.bare_title);
        deed.update(&project, AuditVerb::Correct).map(drop)
    });
    works
}

fn load_promise(town: &Town, works: &Works<'_>) -> Promise {
    let id = project_id(&works.path);
    let matter = town.read(move |tx| tx.get(id)).matter;
    town.read(move |tx| store::decide::promise::list_by_matter(tx, matter)).remove(0)
}

#[test]
fn an_overturned_project_and_its_resolution_say_so_wherever_they_are_named() {
    on_both(|town| {
        let works = plan_with_milestones(town);
        let anybody = town.visitor();
        let milestones = format!("{}/milestones", works.path);
        anybody.get(&milestones).ok().says("5月13日");
        uphold(town, &works.posting);

        let pages = crawl(&works);
        assert_eq!(list_bare_titles(&pages, "已失效"), [""; 0]);

        let silent = pages.iter().filter(|(_, text)| text.contains("修西巷水泥路180米") && !text.contains("已失效"));
        // The forms of a meeting name the motion that was put, which stays true.
        let is_motion = |path: &str| {
            path.starts_with("/meetings/") && ["/motions", "/notes", "/resolve"].iter().any(|form| path.contains(form))
        };
        assert_eq!(silent.map(|(path, _)| path.as_str()).filter(|path| !is_motion(path)).collect::<Vec<_>>(), [""; 0]);

        let meeting = crate::survey::ids(town, "SELECT meeting_id FROM resolution WHERE county_id = $1")[0];
        for page in
            [format!("/meetings/{meeting}"), format!("/card?of={}", works.path), "/p/429990101201/week".to_owned()]
        {
            anybody.get(&page).ok().says("（决议已失效）");
        }
        anybody.get(&milestones).ok().says("铺路").hides("5月13日");
        assert_eq!(anybody.get(&format!("{}/pledge/print", works.path)).is(303).location(), works.path);
        anybody.get(&format!("/api/v1{}", works.path)).ok().says(&format!(r#""title":"{TITLE}""#));
    });
}

#[test]
fn stopped_works_say_so_everywhere_and_end_their_promise_until_others_follow() {
    on_both(|town| {
        let works = plan_with_milestones(town);
        works.begin();
        works.stop();

        assert_eq!(list_bare_titles(&crawl(&works), "已停建"), [""; 0]);

        let anybody = town.visitor();
        anybody.get(&format!("/m/{}", works.number)).ok().omits("stage-state-open");
        anybody.get(&format!("/card?of={}", works.path)).ok().says("（工程已停建）");
        let promise = load_promise(town, &works);
        anybody
            .get(&format!("/promises/{}", promise.id))
            .ok()
            .shows("levy-state-ended")
            .shows("ground-stopped")
            .hides("进度：办理中");
        assert_eq!(list_tasks(&works.clerk, "promise_keep"), [""; 0]);

        crate::project::publish(&works.clerk, &crate::project::draft(&works.clerk, &works.number, ""));
        assert_eq!(load_promise(town, &works).state, PromiseState::Open);
        assert_eq!(town.verify().problems, []);
    });
}
