//! The rules that must hold in every run. A new one implements `Rule`, and joins `list_rules`.
//!
//! Their statements read base facts, never the stored status of a ground.

use super::offers::{Offer, name_route};
use super::run::{Actor, Run};
use crate::page::Page;
use std::collections::BTreeMap;
use uuid::Uuid;
use web::WayBack;

pub trait Rule {
    fn before_step(&mut self, _: &mut Run) {}
    /// Also for a file, a card or a print.
    fn on_page(&mut self, _: &mut Run, _: &Actor, _: &Page) {}
    fn after_form(&mut self, _: &mut Run, _: &Offer) {}
    fn at_end(&mut self, _: &mut Run) {}
}

pub fn list_rules() -> Vec<Box<dyn Rule>> {
    vec![
        Box::new(NothingIsCommittedOnFallenGround::default()),
        Box::new(TitlesCarryTheirGround::default()),
        Box::new(FilesOpen),
        Box::new(FinalStepsWarn),
        Box::new(NothingIsStranded),
        Box::new(super::agreement::PagesAgree),
        Box::new(super::forbidden::NobodyChecksOwnWork::default()),
        Box::new(RecordVerifies),
    ]
}

pub fn with_fallen(sql: &str) -> String {
    format!(
        "WITH overturned AS (SELECT id FROM resolution WHERE county_id = $1 AND state = 'void'
             UNION SELECT p.resolution_id FROM posting p JOIN objection o ON o.posting_id = p.id WHERE o.outcome = 'to_meeting'),
         fallen AS (SELECT id FROM project WHERE state = 'stopped' OR resolution_id IN overturned),
         duty AS (SELECT * FROM wait WHERE post IS NOT NULL) {sql}"
    )
}

/// On a fallen project or resolution, a row with a sum is added, changes its state or grows only for winding up.
#[derive(Default)]
struct NothingIsCommittedOnFallenGround {
    fallen: Vec<(Uuid,)>,
    /// By table and state, and by row.
    sums: BTreeMap<(String, i64), i64>,
}

/// What a row may become on a fallen ground, as its table and state, with the reason (docs/reference/winding-up.md).
const WINDING_UP: &[(&str, &str)] = &[
    ("bill", "it pays a debt, and after the fall only the township approves a new one"),
    ("movement", "it books money that has really moved"),
    ("payment", "it records an award that was really paid or returned"),
    ("contribution entered", "a gift that has arrived can still be entered"),
    ("contribution confirmed", "a second person confirms that it has arrived"),
    ("contribution withdrawn", "it ends a gift"),
    ("contribution returned", "it ends a gift"),
    ("tender open", "an ended contract leaves the tender without a sum"),
    ("facility", "a thing that was built is kept up, whatever became of its resolution"),
    ("distribution withdrawn", "it ends a dividend"),
    ("claim refused", "it ends a claim"),
    ("levy closed", "it ends a levy"),
    ("levy ended", "it ends a levy"),
    ("roster closed", "it ends a roster"),
];

/// Reads the state and the largest sum of each row that rests on a project or resolution. A roster commits labour.
fn build_commitments_statement(run: &Run) -> String {
    let columns: Vec<(String, String)> = run.query(
        "SELECT t.name, c.name FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table' AND $1 IS NOT NULL",
    );

    let mut selects = Vec::new();
    for (table, ground) in columns.iter().filter(|(_, name)| ["project_id", "resolution_id"].contains(&&**name)) {
        let names = columns.iter().filter(|(own, _)| own == table).map(|(_, name)| name.as_str());
        let sums = Vec::from_iter(names.clone().filter(|name| name.ends_with("_fen"))).join(", 0), COALESCE(");
        let largest = if sums.is_empty() { "0".to_owned() } else { format!("MAX(0, COALESCE({sums}, 0))") };
        let state = names.clone().find(|name| *name == "state").unwrap_or("''");

        if !sums.is_empty() || table == "roster" {
            let rows = format!("FROM {table} WHERE county_id = $1 AND {ground} IS NOT NULL");
            selects.push(format!("SELECT {ground}, TRIM('{table} ' || {state}), rowid, {largest} {rows}"));
        }
    }
    selects.join(" UNION ")
}

impl NothingIsCommittedOnFallenGround {
    fn read_sums(&self, run: &Run) -> BTreeMap<(String, i64), i64> {
        static STATEMENT: std::sync::OnceLock<String> = std::sync::OnceLock::new();
        if self.fallen.is_empty() {
            return BTreeMap::new();
        }

        let rows = run.query::<(Uuid, String, i64, i64)>(STATEMENT.get_or_init(|| build_commitments_statement(run)));
        let resting = rows.into_iter().filter(|(ground, ..)| self.fallen.contains(&(*ground,)));
        resting.map(|(_, kind, row, sum)| ((kind, row), sum)).collect()
    }
}

impl Rule for NothingIsCommittedOnFallenGround {
    fn before_step(&mut self, run: &mut Run) {
        self.fallen = run.query(&with_fallen("SELECT id FROM fallen UNION SELECT id FROM overturned"));
        self.sums = self.read_sums(run);
    }

    fn after_form(&mut self, run: &mut Run, offer: &Offer) {
        for (row, sum) in self.read_sums(run) {
            let is_new = self.sums.get(&row).is_none_or(|before| sum > *before);
            // Taking back only brings back what was there before.
            if is_new
                && offer.route != "/steps/{id}"
                && !WINDING_UP.iter().any(|(allowed, _)| row.0.starts_with(allowed))
            {
                run.report(
                    format!("a fallen ground gets a row \"{}\"", row.0),
                    format!("{} has written {sum} fen", offer.route),
                );
            }
        }
        self.before_step(run);
    }
}

/// A page that names a fallen project or resolution says that it fell.
#[derive(Default)]
struct TitlesCarryTheirGround {
    titles: Vec<(String,)>,
}

/// Pages by the beginning of their route, each with its reason.
const WITHOUT_GROUND: &[(&str, &str)] = &[
    ("/annual-reports/{id}", "a report gives each project's state on the day on which it was counted"),
    ("/m/{number}/check", "a small job rests on a talk's points, which a motion may have repeated"),
    ("/meetings/{id}/", "the papers of a meeting name the motion that was put, which stays true"),
    ("/steps", "a fall closes all earlier steps of its matter, so only the step that made it fall is left"),
    ("/talks/{id}", "a talk shows the points that were raised, which a motion may have repeated"),
];

const GROUND_WORDS: [&str; 8] =
    ["已失效", "作废", "停建", "待重议", "没办成", "没有生效的决议", "overturned", "stopped"];

impl Rule for TitlesCarryTheirGround {
    fn before_step(&mut self, run: &mut Run) {
        // `changes` gives the projects these titles. A form can suggest one as the name of a further thing.
        self.titles = run.query(&with_fallen(
            "SELECT title FROM project WHERE id IN fallen AND state <> 'draft' AND title LIKE '%期硬化工程'
             UNION SELECT text FROM resolution WHERE id IN overturned
             EXCEPT SELECT name FROM facility EXCEPT SELECT title FROM roster EXCEPT SELECT title FROM levy
             EXCEPT SELECT title FROM project WHERE id NOT IN fallen
             EXCEPT SELECT text FROM motion WHERE id NOT IN (SELECT motion_id FROM resolution WHERE id IN overturned)",
        ));
    }

    fn after_form(&mut self, run: &mut Run, _: &Offer) {
        self.before_step(run);
    }

    fn on_page(&mut self, run: &mut Run, actor: &Actor, page: &Page) {
        let route = name_route("GET", &page.path);
        if self.titles.is_empty() || WITHOUT_GROUND.iter().any(|(start, _)| route.starts_with(start)) {
            return;
        }

        let text = if super::offers::is_html(page) { page.text() } else { crate::crawl::unpacked(&page.bytes) };
        // A fund keeps its name, by which tables are imported and compared.
        let is_named = |title: &str| text.replace(&format!("{title}："), "").contains(title);
        if let Some((title,)) = self.titles.iter().find(|(title,)| is_named(title))
            && !GROUND_WORDS.iter().any(|word| text.contains(word))
        {
            let kind = format!("a title is printed without its fallen ground: {route}");
            let before: Vec<_> = text.split(title).next().unwrap().chars().rev().take(30).collect();
            let before = String::from_iter(before.into_iter().rev());
            run.report(kind, format!("{} opens {}: {before}{title}", actor.name, page.path));
        }
    }
}

/// A file is what its type says, to a reader that we did not write.
struct FilesOpen;

impl Rule for FilesOpen {
    fn on_page(&mut self, run: &mut Run, _: &Actor, page: &Page) {
        let opens = match page.header("content-type").unwrap_or_default().split(';').next().unwrap() {
            "application/pdf" => hayro_syntax::Pdf::new(page.bytes.clone()).is_ok_and(|file| !file.pages().is_empty()),
            "image/jpeg" | "image/png" => image::load_from_memory(&page.bytes).is_ok(),
            "application/json" => serde_json::from_slice::<serde_json::Value>(&page.bytes).is_ok(),
            kind if kind.contains("zip") || kind.contains("officedocument") => {
                zip::ZipArchive::new(std::io::Cursor::new(&page.bytes)).is_ok()
            }
            _ => true,
        };
        if !opens {
            run.report(format!("the file of {} does not open", name_route("GET", &page.path)), page.path.clone());
        }
    }
}

struct FinalStepsWarn;

impl Rule for FinalStepsWarn {
    fn after_form(&mut self, run: &mut Run, offer: &Offer) {
        let mut routes = crate::crawl::ROUTES.iter().filter(|route| route.path == offer.route);
        let is_final = routes.any(|route| matches!(route.find_way_back(), Some(WayBack::FinalForOthers(_))));

        if is_final && !offer.form.page.html().contains("class=\"final\"") {
            run.report(format!("{} is final without a warning", offer.route), offer.form.page.path.clone());
        }
    }
}

struct NothingIsStranded;

const STRANDED: [(&str, &str); 5] = [
    ("an ended project holds money without a duty",
        "SELECT p.id FROM project p JOIN purse u ON u.project_id = p.id JOIN cash_cell c ON c.purse_id = u.id
         WHERE p.state IN ('stopped', 'accepted')
             AND NOT EXISTS (SELECT 1 FROM duty WHERE (page_id = p.id AND noun IN ('project', 'final_account', 'tender'))
             OR noun_id IN (SELECT id FROM bill WHERE p.id IN (project_id, subject_id) AND paid_on IS NULL)
             OR (kind = 'levy_close' AND from_on < '1' AND noun_id IN (SELECT id FROM levy WHERE project_id = p.id))
             OR (kind IN ('award_return', 'payment_confirm') AND noun_id IN (SELECT id FROM claim WHERE project_id = p.id)))
         GROUP BY u.id HAVING SUM(c.change_fen) > 0"),
    ("a levy collects on a fallen ground without a duty",
        "SELECT l.id FROM levy l WHERE l.state = 'collecting' AND (l.project_id IN fallen OR l.resolution_id IN overturned)
             AND NOT EXISTS (SELECT 1 FROM duty WHERE (noun_id = l.id AND from_on < '1') OR (noun_id = l.project_id AND kind = 'project_decide_again'))"),
    ("people are asked to give or work on a fallen ground",
        "SELECT page_id FROM wait WHERE post IS NULL AND whom_id IS NOT NULL AND (noun_id IN fallen
             OR page_id IN (SELECT id FROM roster WHERE project_id IN fallen))"),
    ("staff are told to build on a fallen ground",
        "SELECT page_id FROM duty WHERE page_id IN fallen AND kind IN ('project_begin', 'project_finish', 'milestone_reach')"),
    ("an unpaid bill has no duty",
        "SELECT id FROM bill WHERE state IN ('signing', 'returned', 'approved') AND id NOT IN (SELECT noun_id FROM duty)"),
];

impl Rule for NothingIsStranded {
    fn at_end(&mut self, run: &mut Run) {
        for (fault, sql) in STRANDED.into_iter().chain(crate::status::CONTRADICTIONS) {
            if let Some((id,)) = run.query::<(Uuid,)>(&with_fallen(sql)).first() {
                run.report(fault.to_owned(), id.to_string());
            }
        }
    }
}

struct RecordVerifies;

impl Rule for RecordVerifies {
    fn at_end(&mut self, run: &mut Run) {
        if let Some(problem) = run.town.verify().problems.first() {
            let said = format!("{problem:?}");
            run.report(format!("verify fails: {}", said.split([' ', '(']).next().unwrap()), said);
        }
    }
}
