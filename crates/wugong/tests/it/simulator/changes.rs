//! The things that happen to a county between two forms. Each goes through the pages, and gives `None` if the state does not allow it.

use super::actors::CURRENT_RESIDENTS;
use super::answers::Answers;
use super::offers::list_offers;
use super::plan::pick;
use super::run::{Actor, Run};
use civic::id::{PlaceId, ProjectId};
use civic::people::standing::StaffRole;
use uuid::Uuid;
use wugong::work::{PeriodicWorkLastRunTimes, Worker};

/// Sends the page's first form of that route, with exactly these values. A refusal only means that the change cannot happen now.
fn send(run: &mut Run, actor: &Actor, page: &str, route: &str, values: &[(&str, &str)]) -> Option<()> {
    let page = run.visit(actor, page)?;
    let offer = list_offers(&page).into_iter().find(|offer| {
        let hidden = offer.form.hidden();
        offer.route == route
            && values.iter().all(|(name, value)| hidden.iter().all(|own| own.0 != *name || own.1 == *value))
    })?;

    let mut answers = Answers::default();
    values.iter().for_each(|(name, value)| answers.set(name, value));
    run.post(actor, &offer, &answers.apply(&offer.form, run.town.today())).ok().map(drop)
}

/// Stories give a matter, its project and its bills one name. With a title of its own, a rule can tell when a page names the project.
fn retitle_projects(run: &Run) {
    let sql = "SELECT id FROM project WHERE county_id = $1 ORDER BY id";
    for (nth, (id,)) in run.query::<(ProjectId,)>(sql).into_iter().enumerate() {
        run.town.deed(move |deed| {
            let mut project = deed.get(id)?;
            project.plan.bare_title = format!("第{}期硬化工程", nth + 1);
            deed.update(&project, civic::record::AuditVerb::Correct).map(drop)
        });
    }
}

/// A slip that lay in the box in time is entered, and upheld.
pub fn overturn(run: &mut Run, seed: u64) -> Option<()> {
    let sql = "SELECT p.id, p.place_id, p.posted_on FROM posting p JOIN resolution r ON r.id = p.resolution_id
         WHERE p.county_id = $1 AND r.ground = 'holds' AND p.posted_on <= $2 ORDER BY p.id";
    let (posting, place, posted_on): (Uuid, PlaceId, String) = pick(seed, run.query(sql))?;
    retitle_projects(run);
    let committee = run.holder(StaffRole::Committee, place, None, seed);

    let slip = [("channel", "paper"), ("received_on", &posted_on), ("text", "没有通知东头的人")];
    send(run, &committee, &format!("/postings/{posting}/object-for"), "/postings/{id}/object-for", &slip)?;

    let sql = "SELECT id, decided_by IS NOT NULL FROM objection WHERE county_id = $1 ORDER BY id";
    let (objection, is_late): (Uuid, bool) = run.query(sql).pop()?;
    let answerer = if is_late { run.staff(StaffRole::County, seed) } else { committee };

    let answer = [("outcome", "to_meeting"), ("answer", "再开一次会。")];
    send(run, &answerer, &format!("/objections/{objection}"), "/objections/{id}", &answer)
}

pub fn stop_works(run: &mut Run, seed: u64) -> Option<()> {
    let sql = "SELECT id, place_id FROM project WHERE county_id = $1 AND state NOT IN ('draft', 'stopped', 'accepted') ORDER BY id";
    let (project, place): (Uuid, PlaceId) = pick(seed, run.query(sql))?;
    retitle_projects(run);
    let committee = run.holder(StaffRole::Committee, place, None, seed);

    send(run, &committee, &format!("/projects/{project}/state"), "/projects/{id}/stop", &[("reason", "路改线了")])
}

fn merge(run: &mut Run, from: PlaceId, into: PlaceId) -> Option<()> {
    // A story's county can lack the second village and the hamlets.
    (!from.uuid().is_nil() && !into.uuid().is_nil()).then_some(())?;
    let from = run.find_successor(from);
    let into = Some(run.find_successor(into)).filter(|into| *into != from)?.to_string();

    let values = [("became", &*into), ("day", "@0"), ("document", "县里的批复"), ("consent", "两边的村民会议")];
    send(run, &run.staff(StaffRole::County, 0), &format!("/places/{from}/end"), "/places/{place}/end", &values)
}

pub fn join_neighbour(run: &mut Run, _: u64) -> Option<()> {
    merge(run, run.town.village, run.town.village_2)
}

pub fn take_in_neighbour(run: &mut Run, _: u64) -> Option<()> {
    merge(run, run.town.village_2, run.town.village)
}

pub fn merge_hamlets(run: &mut Run, seed: u64) -> Option<()> {
    let (from, into) = pick(seed, [(run.town.hamlet, run.town.hamlet_2), (run.town.hamlet_2, run.town.hamlet)])?;
    merge(run, from, into)
}

/// 换届: nobody of the committee stays.
pub fn change_committee(run: &mut Run, seed: u64) -> Option<()> {
    let page = format!("/standings?at={}", run.find_village_code());
    let values = [("post", "committee"), ("from", "@0"), ("document", "选举结果公告"), ("people", "孙小梅")];

    send(run, &run.staff(StaffRole::Township, seed), &page, "/standings/change", &values)
}

/// The committee reports it, and the township confirms.
fn take_off_roll(run: &mut Run, route: &str, values: &[(&str, &str)], seed: u64) -> Option<()> {
    // A person who has done something is missed in more places.
    let signed_in = run.query::<(Uuid,)>(&format!(
        "{CURRENT_RESIDENTS} AND resident_id IN (SELECT resident_id FROM account_resident)"
    ));
    let (resident,) = pick(seed, signed_in).or_else(|| pick(seed, run.query(CURRENT_RESIDENTS)))?;
    send(run, &run.staff(StaffRole::Committee, seed), &format!("/roll/person/{resident}"), route, values)?;

    let township = run.staff(StaffRole::Township, seed);
    let waiting = run.visit(&township, "/departures")?.forms().into_iter().find(|form| form.action == "/departures")?;
    let undecided = waiting.picked().into_iter().filter(|name| waiting.values(name).contains(&"confirm"));
    let verdicts: Vec<_> = undecided.map(|name| (name, "confirm")).collect();
    send(run, &township, "/departures", "/departures", &verdicts)
}

pub fn record_death(run: &mut Run, seed: u64) -> Option<()> {
    take_off_roll(run, "/roll/person/{resident}/leave", &[("why", "died"), ("until", "@0")], seed)
}

pub fn erase_person(run: &mut Run, seed: u64) -> Option<()> {
    take_off_roll(run, "/roll/person/{resident}/erase", &[("wished", "1")], seed)
}

#[expect(clippy::unnecessary_wraps, reason = "it is an act")]
pub fn pass_days(run: &mut Run, days: i64) -> Option<()> {
    run.town.wait_minutes(days * 24 * 60);
    run.tell(&format!("{days} days have passed"));

    // People sign in again.
    let now = run.town.now();
    run.town.write(move |tx| {
        tx.execute("UPDATE session SET began_at = $2, noted_at = $2 WHERE county_id = $1", store::args![now])?;
        Ok(tx.commit_unaudited(store::UnauditedWriteReason::Session, ()))
    });

    let worker = Worker::new(run.town.app.clone());
    worker.seal_entries_and_run_periodic_work(&mut PeriodicWorkLastRunTimes::default()).unwrap();
    worker.run_due_jobs(&wugong::messages::FileTransport::new(&run.town.data)).unwrap();
    Some(())
}
