//! The responsibility matrix: its page, its hand-overs, and what it lets organisations do.

use crate::office::CLERK;
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::OrganisationId;
use civic::lifecycle::matter::Category;
use civic::people::standing::StaffRole;

/// The address of the matrix of the page `/m/..`, `/projects/..` or `/f/..`.
pub fn matrix_of(page: &str) -> String {
    let kinds = [("/m/", "matter"), ("/projects/", "project"), ("/f/", "facility"), ("/programmes/", "programme")];
    kinds.iter().find_map(|(start, kind)| Some(format!("/matrix/{kind}/{}", page.strip_prefix(start)?))).unwrap()
}

/// Gives a body a role in the subject of a page, from today.
pub fn assign(staff: &Visitor, page: &str, role: &str, office: impl ToString) -> Page {
    let matrix = matrix_of(page);
    staff.get(&matrix).ok().form(&matrix).set("role", role).set("office", &office.to_string()).send()
}

/// The form of the `nth` open line whose action ends in `end`.
fn line(staff: &Visitor, page: &str, nth: usize, end: &str) -> Form {
    staff.get(&staff.get(&matrix_of(page)).ok().links("交接或撤下")[nth]).ok().form_ending(end)
}

fn states(town: &Town, page: &str) -> Vec<(String, String)> {
    let body = town.visitor().get(&format!("/api/v1{}", matrix_of(page))).ok().bytes;
    let all: serde_json::Value = serde_json::from_slice(&body).unwrap();
    let text = |value: &serde_json::Value| value.as_str().unwrap_or("-").to_owned();
    all["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| (text(&one["organisation"]["title"]), text(&one["state"])))
        .collect()
}

fn has(states: &[(String, String)], name: &str, state: &str) -> bool {
    states.contains(&(name.to_owned(), state.to_owned()))
}

fn list(who: &Visitor) -> Page {
    who.get("/work/organisation").ok()
}

fn council(town: &Town) -> (OrganisationId, Visitor) {
    town.office("柳塆理事会", town.hamlet)
}

#[test]
fn a_matrix_is_edited_handed_over_and_read_by_everybody() {
    on_both(|town| {
        let (staff, page) = (committee(town), format!("/m/{}", town.public_matter(town.village, "村口修桥")));
        let ((council, _), (firm, _)) = (council(town), town.office("顺达工程队", town.township));
        town.visitor().get(&page).ok().omits("matrix-title");
        assign(&staff, &page, "lead", "committee").is(303);
        assign(&staff, &page, "lead", firm).is(422).shows("refusal-responsibility-led");
        assign(&staff, &page, "do", council).is(303);
        assign(&staff, &page, "check", council).is(422).shows("refusal-responsibility-checks-itself");
        town.visitor().get(&format!("/organisations/{council}")).ok().says("村口修桥").says("承办");

        let hand = || line(&staff, &page, 1, "/hand-over").set("office", &firm.to_string());
        hand().set("day", "2026-04-11").send().is(422);
        hand().set("day", "2026-05-01").send().is(303);
        assert!(has(&states(town, &page), "顺达工程队", "coming"));
        line(&staff, &page, 2, "/end").send().is(303).follow().ok().hides("4月30日");
        hand().set("day", "2026-05-01").send().is(303).follow().ok().says("4月30日");

        town.at("2026-05-01 8:00");
        let reader = town.visitor();
        let matrix =
            reader.get(&page).ok().shows("demo-text-firm").omits("demo-text-council").open("/matrix/{kind}/{key}").ok();
        let matrix = matrix.says("接替柳塆理事会").shows("matrix-history").omits("matrix-add").hides(CLERK);
        matrix.open("/matrix/{kind}/{key}/print").ok().shows("demo-text-firm").says("2026年4月12日到2026年4月30日");
        reader.get(&format!("/organisations/{council}")).ok().hides("村口修桥");
        let now = states(town, &page);
        assert!(has(&now, "-", "holds") && has(&now, "顺达工程队", "holds") && has(&now, "柳塆理事会", "over"));
        let own = reader.get(&format!("/api/v1/organisations/{firm}/responsibilities")).ok().html();
        assert_eq!(own.matches("村口修桥").count(), 1);
    });
}

#[test]
fn a_fault_goes_to_the_keeper_before_the_routing_table() {
    on_both(|town| {
        let (staff, facility) = crate::manage::old(town);
        let ((council, keeper), (station, office)) = (council(town), town.office("养护站", town.township));
        let place = town.township;
        town.deed(move |deed| store::intake::remit::upsert_routing_rule(deed, place, Category::Road, Some(station)));
        let slip = |words| town.visitor().get(&crate::manage::report(&town.visitor(), &facility, words)).ok();
        assign(&staff, &facility, "lead", "committee").is(303);
        slip("路面裂了").says("养护站");
        assign(&staff, &facility, "do", council).is(303);
        slip("盖板翘了").shows("demo-text-council").hides("养护站");
        let fault = list(&keeper).says("设施，承办").html();
        let fault: String = fault[fault.find("/referrals/").unwrap()..].chars().take_while(|c| *c != '"').collect();
        office.get(&fault).is(404);
        let form = keeper.get(&fault).ok().says("盖板翘了").form_ending("/answer");
        form.set("outcome", "mended").set("answer", "换了盖板").send().is(303);
        list(&keeper).shows("work-none");
        line(&staff, &facility, 1, "/hand-over").set("office", "committee").send().is(303);
        slip("又裂了").hides("养护站").omits("demo-text-council");
    });
}

#[test]
fn a_keeper_plans_the_upkeep_and_reads_no_name() {
    on_both(|town| {
        let (staff, facility) = crate::manage::old(town);
        let (council, keeper) = council(town);
        assign(&staff, &facility, "advise", council).is(303);
        keeper.get(&format!("{facility}/roster")).is(403);
        assign(&staff, &facility, "do", council).is(303);
        let roster = crate::manage::roster(town, &keeper, &facility, "2");
        let home = town.household(town.hamlet, "西巷1号");
        let neighbour = town.resident(town.villager(town.hamlet, home, "葛春兰"));
        crate::manage::turn(&neighbour.get(&roster).ok(), "/take").send().is(303);
        staff.get(&roster).ok().says("葛春兰");
        crate::manage::turn(&keeper.get(&roster).ok().hides("春兰"), "/off").send().is(303);

        let draft = crate::manage::draft(&keeper, &facility);
        keeper.get(&draft).ok().shows("office-convention-waits");
        staff.get(&draft).ok().form_ending("/force").send().is(303);
        let upkeep = keeper.get(&facility).ok().open("/f/{number}/edit").ok();
        assert_eq!(upkeep.forms().iter().filter(|form| form.action.starts_with("/f/")).count(), 2);
        upkeep.form_ending("/close").set("reason", "换盖板").send().is(303);
        town.visitor().get(&facility.replace("/f/", "/history/facility/")).ok().hides(CLERK);
    });
}

#[test]
fn a_builder_writes_the_diary_and_mends_defects_in_its_own_name() {
    on_both(|town| {
        let (staff, passed, project) = crate::project::building(town);
        let (firm, builder) = town.office("顺达工程队", town.township);
        builder.get(&format!("{project}/works/new")).is(403);
        assign(&staff, &project, "do", firm).is(303);
        for (who, words) in [(&builder, "路基压实了"), (&staff, "看过了")] {
            who.get(&format!("{project}/works/new")).ok().form_ending("/new").set("progress", words).send().is(303);
        }
        let diary = town.visitor().get(&format!("{project}/works")).ok().hides(CLERK).text();
        assert_eq!(diary.matches("由顺达工程队填写").count(), 1);
        crate::acceptance::laid(town, &project);
        list(&builder).open("/projects/{id}/acceptance").ok().form_ending("/mended").send().is(303);
        list(&builder).hides("盖板");

        let dossier = crate::dossier::taken(town, &town.staff(StaffRole::Auditor, town.root), &passed.number);
        assert_eq!(crate::dossier::check(&dossier).report.faults, []);
        let index = String::from_utf8(crate::dossier::parts(&dossier).remove("index.html").unwrap()).unwrap();
        assert!(index.contains("顺达工程队") && !index.contains(CLERK));
    });
}

#[test]
fn the_lead_of_a_matter_reports_on_its_promises_and_gives_none_up() {
    on_both(|town| {
        let promise = crate::promise::late(town);
        let sql = "SELECT number FROM matter WHERE county_id = $1 AND number IS NOT NULL";
        let page = format!("/m/{}", town.read(move |tx| tx.fetch_one::<(String,)>(sql, &[])).0);
        let (council, lead) = council(town);
        assign(&committee(town), &page, "do", council).is(303);
        list(&lead).shows("work-none");
        lead.get(&format!("{promise}/done")).is(403);
        assign(&committee(town), &page, "lead", council).is(303);
        assert!(list(&lead).html().contains(&format!("{promise}/done")));
        lead.post(&format!("{promise}/give-up"), &[("csrf", &lead.csrf())]).is(403);
        crate::promise::done(&lead, &promise).set("note", "重新垫过了").send().is(303);
        town.visitor().get(&promise).ok().says("由柳塆理事会填写");
    });
}

#[test]
fn a_dissolved_organisation_leaves_a_vacancy_that_the_committee_must_fill() {
    on_both(|town| {
        let (staff, facility) = crate::manage::old(town);
        let (council, _) = council(town);
        assign(&staff, &facility, "do", council).is(303);
        let county = town.staff(StaffRole::County, town.root);
        crate::organisation::move_on(&county, &format!("/organisations/{council}"), "dissolved", "2026-04-12").is(303);
        town.visitor().get(&facility).ok().says("空缺（柳塆理事会撤销了）");
        assert!(has(&states(town, &facility), "柳塆理事会", "vacant"));
        let work = staff.get("/work").ok();
        work.open("/responsibilities/{id}").ok().form_ending("/hand-over").set("office", "committee").send().is(303);
        staff.get("/work").ok().omits("demo-text-council");
        town.visitor().get(&facility).ok().omits("matrix-vacant");
    });
}
