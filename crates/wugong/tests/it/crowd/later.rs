//! What a crowd does with what was decided: build, keep, judge and share it. Its ground, its pages, the words for its fields, what each form
//! makes, and what never is.

use super::{Part, fits};
use crate::lot::Lot;
use crate::page::{Form, Visitor};
use crate::project::{disclosed, draft, publish, resolved};
use crate::resolution::photo;
use crate::town::Town;
use civic::people::standing::StaffRole;
use uuid::Uuid;

/// Four matters further on: one whose works have begun, one that was accepted, one that is kept, and one that is judged and shared.
pub fn lay(town: &Town) {
    let roads: Vec<(Visitor, String, String)> = (0..4)
        .map(|_| {
            let (who, passed) = resolved(town);
            let project = publish(&who, &draft(&who, &passed.number, "嘉财农〔2026〕8号"));
            (who, passed.number, project)
        })
        .collect();
    disclosed(town);

    town.at("2026-05-06 8:00");
    for (who, _, project) in &roads {
        who.get(&format!("{project}/state")).ok().form_ending("/begin").send().is(303);
    }
    town.at("2026-06-22 10:00");
    let supervision = town.staff(StaffRole::Supervision, town.village);
    for (who, _, project) in &roads[1..] {
        who.get(&format!("{project}/state")).ok().form_ending("/built").set("day", "2026-06-20").send().is(303);
        crate::award::accepted(who, &supervision, project, "75000");
    }
    for (who, number, _) in &roads[2..] {
        let form = who.get(&format!("/m/{number}/facility")).ok().form_ending("/facility");
        let facility = crate::manage::told(form).send().is(303);
        crate::manage::roster(town, who, facility.location().split('?').next().unwrap(), "2");
    }
    let (who, number, _) = &roads[3];
    crate::survey::begun(who, number);
    crate::survey::waive(town, number, "share", &["account"]);
}

/// What there is to go on with.
struct There {
    matters: Vec<(String,)>,
    projects: Vec<(Uuid, String)>,
    contributions: Vec<(Uuid, String)>,
    claims: Vec<(Uuid, String)>,
    facilities: Vec<(String,)>,
    conventions: Vec<(Uuid, String)>,
    rosters: Vec<(Uuid,)>,
    faults: Vec<(Uuid,)>,
    surveys: Vec<(Uuid,)>,
    rectifications: Vec<(Uuid,)>,
}

fn there(town: &Town) -> There {
    town.read(|tx| {
        Ok(There {
            matters: tx
                .fetch_all("SELECT number FROM matter WHERE county_id = $1 AND build <> 'ahead' ORDER BY id", &[])?,
            projects: tx.fetch_all("SELECT id, state FROM project WHERE county_id = $1 ORDER BY id", &[])?,
            contributions: tx.fetch_all("SELECT id, state FROM contribution WHERE county_id = $1 ORDER BY id", &[])?,
            claims: tx.fetch_all("SELECT id, state FROM claim WHERE county_id = $1 ORDER BY id", &[])?,
            facilities: tx.fetch_all("SELECT number FROM facility WHERE county_id = $1 ORDER BY id", &[])?,
            conventions: tx.fetch_all("SELECT id, state FROM convention WHERE county_id = $1 ORDER BY id", &[])?,
            rosters: tx.fetch_all("SELECT id FROM roster WHERE county_id = $1 ORDER BY id", &[])?,
            faults: tx
                .fetch_all("SELECT id FROM inspection WHERE county_id = $1 AND finding = 'defect' ORDER BY id", &[])?,
            surveys: tx.fetch_all("SELECT id FROM survey WHERE county_id = $1 ORDER BY id", &[])?,
            rectifications: tx.fetch_all("SELECT id FROM rectification WHERE county_id = $1 ORDER BY id", &[])?,
        })
    })
}

/// A page on which somebody of that part may find something to do.
pub fn page(town: &Town, part: Part, lot: &mut Lot) -> Option<String> {
    let there = there(town);
    // Where something waits, it is mostly found.
    let waiting = |of: &[(Uuid, String)], state: &str, lot: &mut Lot| {
        let some: Vec<Uuid> = of.iter().filter(|one| one.1 == state).map(|one| one.0).collect();
        let all: Vec<Uuid> = of.iter().map(|one| one.0).collect();
        let among = if some.is_empty() || lot.percent(20) { &all } else { &some };
        lot.pick(among).copied()
    };
    let project = |lot: &mut Lot, end: &str| lot.pick(&there.projects).map(|one| format!("/projects/{}/{end}", one.0));
    let matter = |lot: &mut Lot, end: &str| lot.pick(&there.matters).map(|one| format!("/m/{}/{end}", one.0));
    let facility = |lot: &mut Lot, end: &str| lot.pick(&there.facilities).map(|one| format!("/f/{}{end}", one.0));
    let of = |all: &[(Uuid,)], path: &str, end: &str, lot: &mut Lot| {
        lot.pick(all).map(|one| format!("/{path}/{}{end}", one.0))
    };
    let contribution = lot.word(&["cash", "labour", "thing"]);
    match part {
        Part::Visitor => facility(lot, "/report"),
        Part::Resident => match lot.below(6) {
            0 | 1 => project(lot, &format!("pledge?kind={contribution}")),
            2 => of(&there.rosters, "rosters", "", lot),
            3 => of(&there.surveys, "surveys", "/answer", lot),
            4 => Some(lot.word(&["/mine/gifts", "/mine/honours"]).to_owned()),
            _ => facility(lot, "/report"),
        },
        Part::Supervision => match lot.below(6) {
            0 | 1 => waiting(&there.contributions, "entered", lot).map(|id| format!("/gifts/{id}")),
            2 => project(lot, "acceptance"),
            3 => waiting(&there.claims, "approved", lot).map(|id| format!("/claims/{id}")),
            4 => project(lot, "account"),
            _ => of(&there.rectifications, "rectifications", "", lot),
        },
        Part::Township => match lot.below(5) {
            0 => waiting(&there.claims, "claimed", lot).map(|id| format!("/claims/{id}")),
            1 => waiting(&there.claims, "approved", lot).map(|id| format!("/claims/{id}/pay")),
            2 => project(lot, "acceptance"),
            3 => project(lot, "acceptance/new"),
            _ => {
                let stage = lot.word(&["build", "manage", "evaluate", "share"]);
                matter(lot, &format!("stages/{stage}"))
            }
        },
        Part::Facilitator => match lot.below(3) {
            0 => project(lot, "works/new"),
            1 => project(lot, &format!("gifts/new?kind={contribution}")),
            _ => project(lot, "acceptance"),
        },
        Part::Committee => match lot.below(24) {
            0 | 1 => project(lot, &format!("gifts/new?kind={contribution}")),
            2 | 3 => waiting(&there.contributions, "entered", lot).map(|id| format!("/gifts/{id}")),
            4 => project(lot, "works/new"),
            5 => {
                let end = lot.word(&["state", "change", "state"]);
                project(lot, end)
            }
            6 | 7 => project(lot, "acceptance/new"),
            8 => project(lot, "acceptance"),
            9 => project(lot, "award/claim?scheme=demo-county/1/X-award"),
            10 => waiting(&there.claims, "approved", lot).map(|id| format!("/claims/{id}")),
            11 => project(lot, "account/new"),
            12 => {
                let stage = lot.word(&["build", "manage", "evaluate", "share"]);
                matter(lot, &format!("stages/{stage}"))
            }
            13 => matter(lot, "facility"),
            14 => {
                let end = lot.word(&["/edit", "/convention", "/roster", "/convention"]);
                facility(lot, end)
            }
            15 => waiting(&there.conventions, "draft", lot).map(|id| format!("/conventions/{id}/edit")),
            16 => of(&there.rosters, "rosters", "", lot),
            17 => of(&there.faults, "faults", "", lot),
            18 => of(&there.surveys, "surveys", "/keep", lot),
            19 => {
                let end = lot.word(&["survey", "rectify"]);
                matter(lot, end)
            }
            20 => of(&there.rectifications, "rectifications", "", lot),
            21 => matter(lot, "benefit"),
            22 => matter(lot, "case"),
            _ => matter(lot, "honour"),
        },
    }
}

/// Whether a form belongs to these stages.
pub fn is_later(action: &str) -> bool {
    let path = action.split('?').next().unwrap();
    let ends = ["/project", "/facility", "/survey", "/rectify", "/benefit", "/case", "/case/publish", "/honour"];
    let starts =
        ["/projects/", "/gifts/", "/mine/", "/acceptances/", "/defects/", "/claims/", "/final-accounts/", "/f/"];
    let more = ["/conventions/", "/rosters/", "/faults/", "/surveys/", "/rectifications/"];
    starts.iter().chain(&more).any(|start| path.starts_with(start))
        || path.starts_with("/m/")
            && (path.contains("/stages/") || path.contains("/honour/") || ends.iter().any(|end| path.ends_with(end)))
}

/// What is picked where it matters.
pub fn picked(name: &str, lot: &mut Lot) -> &'static str {
    match name {
        "verdict" => lot.word(&["pass", "conditional", "pass", "fail"]),
        "giver_kind" => lot.word(&["unnamed", "resident", "household", "organisation"]),
        "account" => "collective",
        "kind" => "paid",
        "right" => lot.word(&["yes", "yes", "no"]),
        "sort" => "material",
        "meeting" => "none",
        _ => "",
    }
}

/// What is typed into a field; `None` leaves what stands there.
pub fn typed(form: &Form, name: &str, lot: &mut Lot, day: &dyn Fn(i32) -> String) -> Option<String> {
    let standing = form.value(name).unwrap_or_default();
    if !standing.is_empty() && lot.percent(80) {
        return None;
    }
    let word = match name {
        "day" | "agreed_on" => day(0),
        "from" => day(1),
        "until" | "promised" | "due" => day(9),
        "warranty" => day(300),
        "amount" => lot.word(&["300", "７５０", "22500", "48750"]).to_owned(),
        "people" | "times" | "asked" | "content" => "3".to_owned(),
        "days" => "2".to_owned(),
        "receipt" => "0012".to_owned(),
        "account_name" => "竹溪村集体".to_owned(),
        "contact" => "村委会值班电话 0715-6300000".to_owned(),
        "cost" => "600".to_owned(),
        "giver" => match form.value("giver_kind") {
            Some("resident") => "葛长1".to_owned(),
            Some("household") => "西巷1号".to_owned(),
            Some("organisation") => "葛家理事会".to_owned(),
            _ => String::new(),
        },
        "name" if form.action.ends_with("/honour") => {
            if form.value("whom") == Some("resident") { "葛长1" } else { "葛家理事会" }.to_owned()
        }
        "sheets" => "5544".to_owned(),
        "households" => "46".to_owned(),
        "persons" => "171".to_owned(),
        "elderly" | "children" | "disabled" | "gave_nothing" => "9".to_owned(),
        "worth" | "paper" | "conditions" | "at" | "own" | "filing" | "partners" => String::new(),
        "defect-1-what" if form.value("verdict") == Some("conditional") => "盖板缺两块".to_owned(),
        "defect-1-due" if form.value("verdict") == Some("conditional") => day(9),
        "defect-1-owner" if form.value("verdict") == Some("conditional") => "施工队".to_owned(),
        _ if name.starts_with("defect-") => String::new(),
        _ if name.starts_with("amount-") => "14".to_owned(),
        _ if name.starts_with("voucher-") => "票1".to_owned(),
        _ if name.starts_with("line-") || name.starts_with("source-") => return None,
        _ => lot.word(&["照实写的", "大家说好的", "理事会看过"]).to_owned(),
    };
    Some(word)
}

/// The signed paper of an acceptance.
pub fn with_papers(form: Form, lot: &mut Lot) -> Form {
    if !form.action.ends_with("/acceptance/new") {
        return form;
    }
    form.upload("photo", "a.jpg", "image/jpeg", &photo(u8::try_from(lot.below(200)).unwrap()))
}

/// An answer to a survey leaves no row of a form: it would lead to who gave it.
pub fn leaves_no_trace(action: &str) -> bool {
    fits(action, "/surveys/*/answer")
}

/// Forms of which each makes one row, and the rows.
pub const EFFECTS: &[(&[&str], &str)] = &[
    (&["/m/*/project"], "SELECT COUNT(*) FROM project WHERE county_id = $1"),
    (&["/projects/*/change"], "SELECT COUNT(*) FROM change_order WHERE county_id = $1"),
    (&["/projects/*/pledge", "/projects/*/gifts/new"], "SELECT COUNT(*) FROM contribution WHERE county_id = $1"),
    (&["/projects/*/works/new"], "SELECT COUNT(*) FROM works WHERE county_id = $1"),
    (&["/projects/*/acceptance/new"], "SELECT COUNT(*) FROM acceptance WHERE county_id = $1"),
    (&["/projects/*/award/claim"], "SELECT COUNT(*) FROM claim WHERE county_id = $1"),
    (&["/claims/*/pay"], "SELECT COUNT(*) FROM payment WHERE county_id = $1"),
    (&["/projects/*/account/new"], "SELECT COUNT(*) FROM final_account WHERE county_id = $1"),
    (&["/m/*/facility", "/p/*/facility"], "SELECT COUNT(*) FROM facility WHERE county_id = $1"),
    (&["/f/*/convention"], "SELECT COUNT(*) FROM convention WHERE county_id = $1"),
    (&["/f/*/roster"], "SELECT COUNT(*) FROM roster WHERE county_id = $1"),
    (&["/f/*/report"], "SELECT COUNT(*) FROM inspection WHERE county_id = $1"),
    (&["/m/*/survey"], "SELECT COUNT(*) FROM survey WHERE county_id = $1"),
    (&["/m/*/rectify"], "SELECT COUNT(*) FROM rectification WHERE county_id = $1"),
    (&["/m/*/benefit"], "SELECT COUNT(*) FROM benefit WHERE county_id = $1"),
    (&["/m/*/honour"], "SELECT COUNT(*) FROM honour WHERE county_id = $1"),
    (&["/m/*/stages/*/waive"], "SELECT COUNT(*) FROM waiver WHERE county_id = $1"),
];

/// What never is, each counted.
pub const NEVER: &[(&str, &str)] = &[
    (
        "works without the gate before them",
        "SELECT COUNT(*) FROM project p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
         WHERE p.county_id = $1 AND p.begun_on IS NOT NULL AND m.build = 'ahead' AND m.merged_into IS NULL",
    ),
    // A correction of substance starts the days anew, also after the stage has opened.
    (
        "a stage of building that opened before the posting ran its days, and nobody let it pass",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.build <> 'ahead'
         AND NOT EXISTS (SELECT 1 FROM posting p WHERE p.county_id = m.county_id AND p.matter_id = m.id AND p.until_on < $2)
         AND NOT EXISTS (SELECT 1 FROM posting_correction c WHERE c.county_id = m.county_id AND c.matter_id = m.id AND c.substantial)
         AND NOT EXISTS (SELECT 1 FROM waiver w WHERE w.county_id = m.county_id AND w.matter_id = m.id AND w.stage = 'build'
             AND w.condition IN ('notice', 'resolution'))",
    ),
    (
        "a later stage without an acceptance, and nobody let it pass",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND (m.manage <> 'ahead' OR m.evaluate <> 'ahead' OR m.share <> 'ahead')
         AND NOT EXISTS (SELECT 1 FROM project p WHERE p.county_id = m.county_id AND p.matter_id = m.id AND p.state = 'accepted')
         AND NOT EXISTS (SELECT 1 FROM waiver w WHERE w.county_id = m.county_id AND w.matter_id = m.id AND w.condition = 'acceptance')",
    ),
    (
        "a stage of building that opened without a plan whose money is found, and nobody let it pass",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.build <> 'ahead'
         AND NOT EXISTS (SELECT 1 FROM project p JOIN project_source s ON s.county_id = p.county_id AND s.project_id = p.id
             WHERE p.county_id = m.county_id AND p.matter_id = m.id AND p.state <> 'draft')
         AND NOT EXISTS (SELECT 1 FROM waiver w WHERE w.county_id = m.county_id AND w.matter_id = m.id AND w.condition = 'funding')",
    ),
    (
        "a matter that is shared before its final account hung out, and nobody let it pass",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.share <> 'ahead'
         AND NOT EXISTS (SELECT 1 FROM final_account a
             WHERE a.county_id = m.county_id AND a.matter_id = m.id AND a.posted_on IS NOT NULL)
         AND NOT EXISTS (SELECT 1 FROM waiver w WHERE w.county_id = m.county_id AND w.matter_id = m.id AND w.condition = 'account')",
    ),
    (
        "something kept, judged or shared of a matter that is not so far",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.merged_into IS NULL AND (
             m.manage = 'ahead' AND EXISTS (SELECT 1 FROM facility f WHERE f.county_id = m.county_id AND f.matter_id = m.id)
             OR m.evaluate = 'ahead' AND EXISTS (SELECT 1 FROM survey s WHERE s.county_id = m.county_id AND s.matter_id = m.id)
             OR m.share = 'ahead' AND EXISTS (SELECT 1 FROM benefit b WHERE b.county_id = m.county_id AND b.matter_id = m.id)
             OR m.share = 'ahead' AND EXISTS (SELECT 1 FROM honour h WHERE h.county_id = m.county_id AND h.matter_id = m.id))",
    ),
    (
        "a contribution that its giver, its house or who wrote it down confirmed",
        "SELECT COUNT(*) FROM contribution c WHERE c.county_id = $1 AND c.confirmed_by IS NOT NULL AND (c.confirmed_by = c.entered_by
             OR EXISTS (SELECT 1 FROM account_resident a WHERE a.county_id = c.county_id AND a.account_id = c.confirmed_by
                 AND (a.resident_id = c.resident_id OR EXISTS (SELECT 1 FROM membership m WHERE m.county_id = a.county_id
                     AND m.resident_id = a.resident_id AND m.household_id = c.household_id))))",
    ),
    (
        "a contribution that is money and work or things at once",
        "SELECT COUNT(*) FROM contribution WHERE county_id = $1 AND (
             kind = 'cash' AND (amount_fen IS NULL OR quarters IS NOT NULL OR item IS NOT NULL)
             OR kind = 'labour' AND (quarters IS NULL OR amount_fen IS NOT NULL OR item IS NOT NULL)
             OR kind = 'thing' AND (item IS NULL OR amount_fen IS NOT NULL OR quarters IS NOT NULL))",
    ),
    (
        "a line of a budget, an acceptance or an account that adds money to work",
        "SELECT COUNT(*) FROM (
             SELECT cover, amount_fen, quarters FROM project_line WHERE county_id = $1
             UNION ALL SELECT cover, amount_fen, quarters FROM acceptance_line WHERE county_id = $1
             UNION ALL SELECT cover, amount_fen, quarters FROM final_account_line WHERE county_id = $1) l
         WHERE cover = 'money' AND quarters IS NOT NULL OR cover = 'labour' AND amount_fen IS NOT NULL
             OR cover = 'things' AND (amount_fen IS NOT NULL OR quarters IS NOT NULL)",
    ),
    (
        "a project accepted without a confirmed acceptance, or over an open defect",
        "SELECT COUNT(*) FROM project p WHERE p.county_id = $1 AND p.state = 'accepted'
         AND (NOT EXISTS (SELECT 1 FROM acceptance a WHERE a.county_id = p.county_id AND a.project_id = p.id AND a.state = 'confirmed')
              OR EXISTS (SELECT 1 FROM defect d JOIN acceptance a ON a.county_id = d.county_id AND a.id = d.acceptance_id
                  WHERE d.county_id = p.county_id AND d.project_id = p.id AND a.state = 'confirmed' AND a.verdict = 'conditional'
                  AND d.state <> 'rechecked'))",
    ),
    (
        "an award paid beyond what was approved",
        "SELECT COUNT(*) FROM claim c WHERE c.county_id = $1 AND c.award_fen <
             (SELECT COALESCE(SUM(CASE WHEN y.kind = 'paid' THEN y.amount_fen ELSE -y.amount_fen END), 0) FROM payment y
              WHERE y.county_id = c.county_id AND y.claim_id = c.id AND y.state <> 'refused')",
    ),
    (
        "an award, a payment or an account that one person alone made and found right",
        "SELECT (SELECT COUNT(*) FROM claim WHERE county_id = $1 AND entered_by = decided_by)
             + (SELECT COUNT(*) FROM payment WHERE county_id = $1 AND entered_by = judged_by)
             + (SELECT COUNT(*) FROM final_account WHERE county_id = $1 AND entered_by = checked_by)",
    ),
    (
        "two conventions in force for one facility",
        "SELECT COUNT(*) FROM (SELECT facility_id FROM convention WHERE county_id = $1 AND state = 'in_force'
         GROUP BY facility_id HAVING COUNT(*) > 1) t",
    ),
    (
        "a turn with more people than places",
        "SELECT COUNT(*) FROM roster_slot s WHERE s.county_id = $1
         AND s.people < (SELECT COUNT(*) FROM sign_up u WHERE u.county_id = s.county_id AND u.slot_id = s.id)",
    ),
    (
        "answers to a survey that are not as many as took part",
        "SELECT COUNT(*) FROM survey s WHERE s.county_id = $1 AND s.state = 'open'
         AND s.template = 'satisfaction' AND COALESCE((SELECT t.sums FROM survey_tally t WHERE t.county_id = $1 AND t.survey_id = s.id), 'sheets_:0,')
         NOT LIKE '%sheets_:' || CAST(s.sheets
         + (SELECT COUNT(*) FROM survey_part p WHERE p.county_id = s.county_id AND p.survey_id = s.id AND NOT p.on_paper) AS TEXT) || ',%'",
    ),
    (
        "a stored sheet of a survey", "SELECT COUNT(*) FROM survey_choice WHERE county_id = $1",
    ),
    (
        "something put right that was looked at by who did it, or by nobody",
        "SELECT COUNT(*) FROM rectification WHERE county_id = $1 AND state = 'closed' AND rechecked_on IS NULL",
    ),
    (
        "somebody thanked in public without a yes",
        "SELECT COUNT(*) FROM honour WHERE county_id = $1 AND state = 'shown' AND (consent IS NULL OR consent_on IS NULL)",
    ),
];
