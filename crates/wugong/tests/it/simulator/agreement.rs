//! The pages, lists, figures and JSON of a resolution, project, levy or bill say the same as its base facts.

use super::offers::{name_route, remove_history};
use super::rules::{Rule, with_fallen};
use super::run::Run;
use civic::money::Fen;
use civic::programme::annual_report::Measure;
use uuid::Uuid;

const OVERTURNED: &str = "已失效";

pub struct PagesAgree;

impl Rule for PagesAgree {
    fn at_end(&mut self, run: &mut Run) {
        run.check_pages_agree();
    }
}

impl Run {
    fn read(&self, path: &str) -> String {
        remove_history(&self.anybody().visitor.get(path).html())
    }

    /// A list that does not hold the thing on its first page passes.
    fn expect(&mut self, what: &str, id: Uuid, html: Option<&str>, words: &str, is_said: bool) {
        let Some(text) = html.map(testkit::html::extract_text) else { return };
        if testkit::text::contains_substring(&text, words) != is_said {
            self.report(
                format!("{what} disagrees"),
                format!("{id}: {} {words}", if is_said { "lacks" } else { "says" }),
            );
        }
    }

    fn expect_on(&mut self, route: &str, id: Uuid, words: &str, is_said: bool) {
        let page = self.read(&route.replace("{id}", &id.to_string()));
        self.expect(route, id, Some(&page), words, is_said);
    }

    fn check_pages_agree(&mut self) {
        self.check_statuses();
        self.check_resolutions();
        self.check_projects();
        self.check_levies_and_bills();
        self.check_report(Measure::Resolutions, &with_fallen("SELECT id FROM resolution WHERE id NOT IN overturned"));
        self.check_report(
            Measure::StoppedProjects,
            &with_fallen("SELECT id FROM project WHERE id IN fallen AND state NOT IN ('draft', 'accepted')"),
        );
    }

    fn check_report(&mut self, figure: Measure, sql: &str) {
        let today = self.town.today();
        let counted = self.town.read(move |tx| {
            let county = store::people::place::get_root(tx)?.id.uuid();
            store::programme::annual_report::count_figure(tx, figure, county, today.plus_years(-5), today)
        });

        let known = self.query::<(Uuid,)>(sql).len();
        if usize::try_from(counted) != Ok(known) {
            self.report(format!("the report disagrees on {figure:?}"), format!("{counted} instead of {known}"));
        }
    }

    fn check_statuses(&mut self) {
        let zh = self.town.app.locale(app::Lang::Zh);
        let list = self.read(&format!("/p/{}/matters", self.find_village_code()));
        let matters: Vec<(Uuid, String, String)> = self.query(
            "SELECT id, number, phase || ',' || COALESCE(caveat, '') || ',' || COALESCE(open_stage, '') FROM matter
             WHERE county_id = $1 AND number IS NOT NULL AND merged_into IS NULL ORDER BY moved_at DESC, id LIMIT 2",
        );

        for (id, number, tokens) in matters {
            let status = civic::lifecycle::status::MatterStatus::parse(&tokens).unwrap();
            let words = app::lifecycle::matter::format_status(status, &zh);
            let page = self.read(&format!("/m/{number}"));

            self.expect("/m/{number}", id, Some(&page), &words, true);
            self.expect("the list of matters", id, find_row(&list, &number), &words, true);
        }
    }

    fn check_resolutions(&mut self) {
        let list = self.read(&format!("/resolutions?at={}", self.find_village_code()));
        let all: Vec<(Uuid, bool, bool)> =
            self.query(&with_fallen("SELECT id, id IN overturned, state = 'void' FROM resolution"));

        for &(id, is_overturned, is_void) in &all {
            self.expect_on("/api/v1/resolutions/{id}", id, "\"overturned\":true", is_overturned);
            if !is_void {
                self.expect_on("/r/{id}", id, OVERTURNED, is_overturned);
                self.expect("the list of resolutions", id, find_row(&list, id), "待重议", is_overturned);
            }
        }
    }

    fn check_projects(&mut self) {
        let zh = self.town.app.locale(app::Lang::Zh);
        let list = self.read(&format!("/projects?at={}", self.find_village_code()));
        let all: Vec<(Uuid, String, bool, String, Fen)> = self.query(&with_fallen(
            "SELECT p.id, p.state, COALESCE(p.resolution_id IN overturned, FALSE), m.number,
                 (SELECT COALESCE(SUM(amount_fen), 0) FROM project_line l WHERE l.project_id = p.id AND l.edition = p.edition)
             FROM project p JOIN matter m ON m.id = p.matter_id WHERE p.state <> 'draft'"));

        for (id, state, is_overturned, number, budget) in all.clone() {
            let is_suspended = is_overturned && state != "stopped";
            let label = if is_suspended { OVERTURNED.to_owned() } else { zh.t(&format!("project-state-{state}")) };
            self.expect_on("/projects/{id}", id, &zh.format_money(&budget), true);
            self.expect_on("/projects/{id}", id, OVERTURNED, is_overturned);
            self.expect("the list of projects", id, find_row(&list, id), &label, true);
            self.expect_on("/api/v1/projects/{id}", id, &format!("\"state\":\"{state}\""), true);
            self.expect_on("/api/v1/projects/{id}", id, "\"ground\":\"overturned\"", is_suspended);

            if all.iter().filter(|other| other.3 == number).all(|other| other.2 || other.1 == "stopped") {
                for path in self.list_pages_of_matter(&number) {
                    let page = self.read(&path);
                    for words in ["建设中", "正在建", "正在共建", "想出钱"] {
                        self.expect(name_route("GET", &path), id, Some(&page), words, false);
                    }
                }
            }
        }
    }

    /// The matter's page, and the slip of one who raised it.
    fn list_pages_of_matter(&self, number: &str) -> Vec<String> {
        let parsed = civic::lifecycle::code::PublicNumber::parse(number).unwrap();
        let needs = self.town.read(move |tx| {
            let matter = store::lifecycle::matter::get_by_number(tx, &parsed)?;
            store::intake::need::list_by_matter(tx, matter.id)
        });
        needs
            .iter()
            .take(1)
            .map(|need| format!("/s/{}", need.code.to_digit_string()))
            .chain([format!("/m/{number}")])
            .collect()
    }

    fn check_levies_and_bills(&mut self) {
        let zh = self.town.app.locale(app::Lang::Zh);
        let list = self.read(&format!("/levies?at={}", self.find_village_code()));
        let levies: Vec<(Uuid, bool, Fen)> = self.query(&with_fallen(
            "SELECT id, state = 'collecting' AND project_id NOT IN fallen AND resolution_id NOT IN overturned, levied_fen
             FROM levy WHERE started_on IS NOT NULL"));
        for (id, collects, levied) in levies {
            self.expect_on("/levies/{id}", id, "筹集中", collects);
            self.expect_on("/levies/{id}", id, &zh.format_money(&levied), true);
            self.expect("the list of levies", id, find_row(&list, id), "筹集中", collects);
        }

        // A refund books one movement for each gift or award, under one voucher. A transfer there only covers it.
        let bills: Vec<(Uuid, String, Fen)> = self.query(
            "SELECT b.id, b.state, CASE WHEN b.refunds = '' THEN m.amount_fen ELSE (SELECT SUM(line.amount_fen)
                 FROM movement line WHERE (line.cashbook_id, line.voucher) = (m.cashbook_id, m.voucher)
                     AND line.to_purse_id IS NULL) END
             FROM bill b JOIN movement m ON m.id = b.movement_id
             WHERE b.county_id = $1 AND b.item <> 'dividend' ORDER BY b.moved_on DESC, b.id LIMIT 3",
        );
        for (id, state, booked) in bills {
            self.expect_on("/bills/{id}", id, &zh.format_money(&booked), true);
            self.expect_on("/api/v1/bills/{id}", id, &format!("\"state\":\"{state}\""), true);
            self.expect_on("/api/v1/bills/{id}", id, &format!("\"paid_fen\":{},", booked.as_i64()), true);
        }
    }
}

fn find_row(list: &str, id: impl std::fmt::Display) -> Option<&str> {
    list.split("<li")
        .flat_map(|part| part.split("<tr"))
        .find(|row| row.contains(&format!("/{id}\"")))?
        .split("</li>")
        .next()
}
