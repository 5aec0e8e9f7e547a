//! Nonsense in every form there is: each route that takes a form is found by itself, opened by somebody who may, and sent what phones paste,
//! thumbs slip to and scripts try. Never a broken page, never a lost text; what is wrong is said beside its field, in the reader's language.
//!
//! A new route is covered once it has its row in the matrix, since that gives it a sample. When this test does not find its form on any page,
//! it says so: then a page is missing, or the form appears only after a step, which [`after_a_step`] and [`further_on`] can take.

use crate::matrix::{Scene, Way, ways};
use crate::page::{Form, Page};
use crate::town::{Town, on_both};
use civic::build::acceptance::{Acceptance, AcceptanceState};
use civic::build::claim::{Claim, ClaimState};
use civic::build::final_account::{FinalAccount, FinalAccountState};
use civic::decide::panel::Panel;
use civic::id::{AcceptanceId, ActivityId, ClaimId, FinalAccountId, Id};
use civic::people::activity::{Activity, ActivityState};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::DecisionBody;
use std::collections::{BTreeMap, BTreeSet};

/// Forms that no page shows, with the reason.
const BARE: &[(&str, &str)] = &[
    ("/projects/{id}/bridge", "for a project in a cash book: the story of the bridged road sends wrong amounts"),
    ("/projects/{id}/bridge/repay", "while a bridge lies unspent: pressed there as well"),
    ("/claims/{id}/settle", "once the figures of a claim have changed: pressed there as well"),
    ("/meetings/{id}/kit", "the kit's script asks for its pack"),
    ("/talks/kit", "as above"),
    ("/kit/{kit}/jottings", "the kit's script sends them; the stories of the kit send nonsense"),
    ("/kit/{kit}/files/{sha256}", "as above"),
    ("/meetings/{id}/join", "once jottings have arrived: sent in the stories of the kit"),
    ("/meetings/{id}/lost", "once a phone has taken the kit: pressed there as well"),
    ("/needs/alike", "the script asks it while somebody types"),
    ("/levies/{id}/edit", "while it is a draft; it shares its reader with the form of a new plan"),
    ("/levies/{id}/labourers", "while it is a draft: sent in the story of the levy"),
    ("/levies/{id}/review", "after the vote: sent there as well"),
    ("/levies/{id}/approve", "as above"),
    ("/levies/{id}/photos/settle", "once a photo waits: sent there as well"),
    ("/levies/{id}/photos/confirm", "as above"),
    ("/mine/levies/{id}", "for a member of an asked household: sent there as well"),
    ("/open311/v2/{file}", "a partner's system sends it"),
    ("/map/picker", "the script asks it at a press on a map"),
];

/// Forms that need a second factor or a fresh confirmation. The stories of signing in send them their nonsense.
const OF_FACTORS: [&str; 7] = [
    "/terms/{id}/factors",
    "/sign-in/factor",
    "/factors/app",
    "/factors/passkey",
    "/factors/recovery",
    "/factors/remove",
    "/standings/account/{account}/reset",
];

/// Forms of a button and no text, which come up only after steps; why nothing here takes them.
const LATER: [(&str, &str); 78] = [
    ("/steps/{id}", "until the next entry of its thing: sent in the stories of steps"),
    ("/roll/household/{household}/end", "once a household is empty: sent in the stories of the roll"),
    ("/projects/{id}/gifts/new", "until the final account is posted: sent in the stories of contributions"),
    ("/own-phone", "while a phone stays signed in: pressed in its story"),
    ("/announcements/{id}/files", "once an announcement has a file; nothing is typed"),
    ("/surveys/{id}/collectors", "while a field survey runs: sent in the story of the county's year"),
    ("/mine/wechat", "once WeChat is linked: pressed in its story"),
    ("/operator/services", "once the operator allows a service: sent in the stories of carriers"),
    ("/annual-reports/{id}", "on a draft: pressed in the stories of the report"),
    ("/conversations/{id}/refusals", "once the committee refuses a statement: pressed in the story of a conversation"),
    ("/ideas/{id}/signatures", "once a petition is backed: pressed in its story"),
    ("/m/{number}/options/note", "for an adviser: pressed in the story of a lead"),
    ("/panels/{id}/advice/{point}", "once a panel has advised: pressed in its story"),
    ("/projects/{id}/resolution", "once its resolution is overturned: pressed in its story"),
    ("/promises/{id}/hand-back", "for an organisation that was given a promise: pressed in its story"),
    ("/s/{code}/appeal", "once a proposal is declined: pressed in its story"),
    ("/bills/{id}/resolution", "once a body that may spend the purse has decided: pressed in the stories of bills"),
    ("/held-access", "only after a restore; nothing is typed"),
    ("/bills/{id}/bank", "only after a restore; nothing is typed"),
    ("/departures", "only while a departure waits; nothing is typed"),
    ("/mine/departure", "only while a departure waits; nothing is typed"),
    ("/standings/scheduled", "only while a day is still to come: scheduled.rs"),
    ("/promises/{id}/doubt", "for a neighbour of finished work; nothing is typed"),
    ("/promises/{id}/check", "while a neighbour's no stands; nothing is typed"),
    ("/roll/person/{resident}/stay", "only while a departure waits; nothing is typed"),
    ("/surveys/{id}/dispute", "only for a household that staff entered; nothing is typed"),
    ("/surveys/{id}/retype", "only with more answers than households; nothing is typed"),
    ("/operator/mended", "only during a fault: typed in the story of the clock"),
    ("/s/{code}/unpublish", "once a raiser has allowed a photo: pressed in the story of its consent"),
    ("/layers/remove", "once there is a layer: pressed in the stories of the map"),
    ("/projects/{id}/rest", "once ended works hold money: wind_up.rs"),
    ("/r/{id}/payments", "after an overturn: wind_up.rs"),
    ("/projects/{id}/tender/end", "once a contract runs: wind_up.rs"),
    ("/projects/{id}/done", "once a small project is under way: small_matter.rs"),
    ("/bills/{id}/settle", "once supervision doubts a paid bill: power.rs"),
    ("/promises/{id}/ruling", "once the committee contests a no: power.rs"),
    ("/places/{place}/end", "for the township, where households live: power.rs"),
    ("/cashbooks/{id}/signing", "once the county has chosen another way than the book has: paper_book/"),
    ("/cashbooks/{id}/end", "once a book is empty: paper_book/"),
    ("/month-ends/{id}/list", "in a book on paper: paper_book/"),
    ("/month-ends/{id}/totals", "as above"),
    ("/month-ends/{id}/ties", "as above"),
    ("/defects/{id}/mended", "while something is still to be mended: pressed in the story of the acceptance"),
    ("/f/{number}/reopen", "while a facility is closed: pressed in its own story"),
    ("/rosters/{id}/slots/{slot}/over", "while a neighbour looks for somebody: pressed in the story of the roster"),
    ("/rosters/{id}/slots/{slot}/offer", "on a turn of one's own: pressed in the story of the roster"),
    ("/rosters/{id}/slots/{slot}/leave", "on a turn of one's own: pressed in the story of the roster"),
    ("/rosters/{id}/worked", "after a day of works of one's own: sent in the story of that day"),
    ("/cashbooks/{id}/cash-seen", "in a later state: sent in the stories of controls and sharing"),
    ("/distributions/{id}/answer", "in a later state: sent in the stories of controls and sharing"),
    ("/distributions/{id}/photos", "in a later state: sent in the stories of controls and sharing"),
    ("/f/{number}/award", "in a later state: sent in the stories of controls and sharing"),
    ("/month-ends/{id}/review", "in a later state: sent in the stories of controls and sharing"),
    ("/month-ends/{id}/tills/{till}/pair", "in a later state: sent in the stories of controls and sharing"),
    ("/upkeep-awards/{id}/receive", "in a later state: sent in the stories of controls and sharing"),
    ("/bookables/{id}/leave", "on a booking of one's own: pressed in the story of the room"),
    ("/polls/{id}/close", "after its last day: pressed in the story of the vote"),
    ("/panels/{id}/lists", "after its last day: pressed in the story of the panel"),
    ("/panels/{id}/gone", "after the draw: pressed there as well"),
    ("/surveys/{id}/close", "after its last day: pressed in the story of the survey"),
    ("/surveys/{id}/draw", "the day after the plan: sent in the story of the sample"),
    ("/surveys/{id}/words", "after the count: sent in the story of the remarks"),
    ("/hand-overs", "after a change of committee: signed in its story"),
    ("/surveys/{id}/confirm", "after the posting: pressed in the story of the selection"),
    ("/surveys/{id}/reply", "after the marks: sent in the story of the judged works"),
    ("/m/{number}/case/publish", "while a case is a draft: pressed before each case that others read"),
    ("/talks/{id}/point/{point}/correct", "while a talk is going on: sent in the stories of talks"),
    ("/talks/{id}/point/{point}/strike", "as above"),
    ("/meetings/{id}/resolve", "while a passed motion has no resolution: sent in the story of two resolutions"),
    ("/meetings/{id}/dissenter", "after a count with votes against: sent in the stories of minutes"),
    ("/demo", "plays somebody of a county that was made for a demo, which this one is not"),
    ("/mine/consent", "by whoever agreed to something: pressed in the story of what is kept of a person"),
    ("/mine/texts/answer", "by a resident whom a held text names: pressed in the stories of public texts"),
    ("/mine/texts/drop", "by the author of a held text: pressed there as well"),
    ("/questions/{id}/told", "after an answer that somebody has to bring: pressed in the story of questions"),
    ("/month-ends/{id}/close", "once every till agrees: pressed in the stories of the month end"),
    ("/month-ends/{id}/tills/{till}/drop", "once a difference has a name: pressed there as well"),
    ("/standings/account/{account}/close", "when every post of an account is over: pressed in the story of posts"),
];

/// What no field takes: a byte that is no text, a mark that turns the reading round, more than anybody types.
fn unreadable() -> [String; 3] {
    ["葛\u{0}长山".to_owned(), "葛\u{202e}山长".to_owned(), "长".repeat(20_000)]
}

/// What some fields take and others do not.
const ODD: [&str; 9] = [
    "2026-02-30",
    "-99999999999999999999",
    "９９９９９９９９９９",
    "👨‍👩‍👧 ئۇيغۇرچە 𠮷",
    "1e308",
    "<script>alert(1)</script>",
    "' OR 1=1 --",
    "%00&a=b;../\\",
    "0",
];

/// Pages that one reaches by sending something first.
fn after_a_step(town: &Town, ways: &[Way]) -> Vec<Page> {
    let who = |route: &str| ways.iter().find(|way| way.route == route).map(|way| way.who.clone()).unwrap();
    let anybody = town.visitor();
    let mut pages: Vec<Page> =
        ["phone", "card", "staff"].map(|by| anybody.get(&format!("/sign-in?by={by}")).ok()).into();
    // A number that nobody knows, whose owner says who it is; and one that serves a family.
    let code = |phone: &str| {
        town.wait_minutes(2);
        let page = anybody.get("/sign-in").ok().form("/sign-in/phone").set("phone", phone).send().ok();
        (page.clone(), page.form("/sign-in/code").set("code", &town.code()).send())
    };
    let (sent, register) = code("13900001234");
    let (_, unknown) = code("13900004321");
    let form = unknown.form("/sign-in/register").set("name", "柳南五").set("village", &town.village.to_string());
    form.send().is(303);
    let home = town.household(town.hamlet, "南巷2号");
    let family = ["柳南二", "柳南三"].map(|name| town.villager(town.hamlet, home, name));
    town.phone("13900005678", &family);
    let (_, family_page) = code("13900005678");
    pages.extend([sent, register, family_page]);
    // What waits for a sign-in goes through it.
    let unsigned = [("form", town.id::<()>().to_string()), ("name", "葛常山".to_owned())];
    pages.push(town.visitor().post("/mine/name", &unsigned.each_ref().map(|(name, value)| (*name, value.as_str()))));
    // Somebody wishes for another name, and somebody helps.
    let own = town.resident(family[0]);
    own.get("/mine/data").ok().form("/mine/name").set("name", "柳南四").send().is(303);
    pages.push(who("/roll/waiting").get("/roll/waiting?village=429990101201").ok());
    let helper = town.staff(StaffRole::Facilitator, town.village);
    pages.push(who("/need/help").get("/need/help?at=429990101201-H01&door=need").ok());
    let agreed = helper.get(&format!("/helper/{}", family[1])).ok().form_ending(&family[1].to_string());
    agreed.set("errand", "speak").set("agreed", "spoken").tick("lasting", "1").send().is(303);
    pages.push(helper.get("/need?door=need").follow().ok());
    pages.extend([&town.visitor(), &own].map(|who| who.get("/need?at=429990101201-H01&door=need").ok()));
    let import = who("/roll/import").get("/roll/import?village=429990101201").ok().form("/roll/import");
    let table = "塆\t户\t姓名\t成年\n柳塆\t北巷1号\t葛北一\t是";
    pages.push(import.set("table", table).set("extent", "additions").send());
    let places = who("/places/import").get("/places/import").ok().form("/places/import");
    pages.push(places.set("table", "代码,名称\n429990101288,新河村").send());
    // A job that was given up.
    let (now, chance) = (town.now(), town.chance());
    town.write(move |tx| {
        store::jobs::enqueue(tx, "no.such", "{}", now, now, &mut chance.clone())?;
        tx.execute("UPDATE job SET state = 'failed' WHERE county_id = $1 AND kind = 'no.such'", &[])?;
        Ok(tx.commit_unaudited(store::UnauditedWriteReason::Job, ()))
    });
    pages.push(who("/operator").get("/operator").ok());
    pages
}

/// The id in an address.
fn id_in<T>(path: &str) -> Id<T> {
    path.split('/').find_map(Id::parse).unwrap()
}

/// Pages of what has come further than the things of the scene. Those stay as they are, so that their own forms find them as they were seen.
fn further_on(town: &Town, ways: &[Way]) -> Vec<Page> {
    let way = |route: &str| ways.iter().find(|way| way.route == route).unwrap();
    let who = |route: &str| way(route).who.clone();
    let number_in = |route: &str| way(route).path.split('/').nth(2).unwrap().to_owned();
    let (keeper, supervision) = (who("/m/{number}/resolve"), who("/final-accounts/{id}/check"));
    let (township, resident) = (who("/claims/{id}/review"), who("/mine"));

    // Decisions: one to be written, one to be hung out, one that has hung its days.
    let passed = || town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
    let mut pages = vec![keeper.get(&format!("/m/{}/resolve", passed().number)).ok()];
    let decided = passed();
    // Its sum counts for projects once it is on the board.
    crate::resolution::post(&keeper, &crate::resolution::resolve(&keeper, &decided), &town.today().to_string());
    let resolution = crate::resolution::resolve(&keeper, &passed());
    pages.push(keeper.get(&format!("{resolution}/post")).ok());
    let long_ago = town.passed(DecisionBody::GroupMeeting, "2026-03-20", 35);
    crate::resolution::post(&keeper, &crate::resolution::resolve(&keeper, &long_ago), "2026-03-20");

    pages.extend([town.visitor().get("/danger?at=429990101201").ok(), crate::idea::option_page(town)]);
    pages.extend(crate::follow_up::asking(town));
    pages.push(crate::picture::to_publish(town));
    pages.push(resident.get("/messages").ok());
    let (visited, author) =
        (crate::harm_helper::person(town, "柳南九"), town.staff(StaffRole::Facilitator, town.village));
    let reader = town.resident(visited);
    crate::visit_note::form(&author, visited).send().is(303);
    crate::harm_helper::help(&author, visited, "visit_note");
    pages.extend([author.get("/visits/new").ok(), author.get("/visits").ok(), reader.get("/mine").ok()]);

    pages.extend(crate::bill::at_every_step(town));

    // Promises: one that asks its raiser, and a late one.
    let (slip, asking) = crate::promise::asking(town, &resident);
    pages.extend(
        [format!("/s/{}", slip.to_digit_string()), asking, crate::promise::late(town)]
            .map(|path| resident.get(&path).ok()),
    );

    // Votes, panels, conversations: while people take part, and when a number decides.
    let poll = crate::poll::made(&keeper, &decided.number);
    pages.push(keeper.get(&format!("{poll}/keep?q=柳")).ok());
    crate::poll::vote(&resident, &poll, &[1]).is(303);
    crate::poll::hand_out(&keeper, &poll, "柳南一").is(303);
    pages.push(resident.get(&format!("{poll}/ballot")).ok());
    let no_phone = crate::harm_helper::person(town, "石秋生");
    keeper.get(&format!("/roll/person/{no_phone}")).ok().form_ending("/card").send().ok();
    pages.push(supervision.get("/notifications").ok());
    let tied = crate::poll::tied(town, &keeper, &decided.number);
    pages.push(keeper.get(&format!("{tied}/keep")).ok());
    pages.push(keeper.get(&format!("{}?q=柳", way("/surveys/{id}/keep").path)).ok());
    let paste = || crate::field_survey::paste_form(&keeper);
    let (draft, field) = (crate::field_survey::drafted(paste()), crate::field_survey::opened(town, paste()));
    let [entering, judging, counted] = [0, 2, 3].map(|day| crate::judging::selection_on_day(town, day));
    pages.extend(
        [
            "/surveys/new?template=field".to_owned(),
            format!("{draft}/keep"),
            format!("{field}/visit?area=0"),
            format!("{entering}/entry"),
        ]
        .map(|path| keeper.get(&path).ok()),
    );
    pages.extend(
        [format!("{judging}/score?judge=0&subject=0"), format!("{counted}/keep")]
            .map(|path| town.staff(StaffRole::County, town.root).get(&path).ok()),
    );
    let asks = crate::panel::made(&keeper, &decided.number);
    resident.get(&asks).ok().form_ending("/join").send().is(303);
    pages.extend([keeper.get(&format!("{asks}/keep?q=柳")).ok(), resident.get(&asks).ok()]);
    let (today, booked) = (town.today(), crate::panel::listed(town, &keeper, &decided.number));
    let id: civic::id::PanelId = id_in(&booked);
    town.deed(move |deed| {
        let one = Panel { draw_on: today, ..deed.get(id)? };
        deed.update(&one, AuditVerb::Change)
    });
    pages.push(keeper.get(&format!("{booked}/keep")).ok());
    let talk = crate::conversation::made(&keeper, &decided.number);
    let thought = resident.get(&format!("{talk}/answer")).ok().form_ending("/statement");
    thought.set("text", "沟盖板要防滑").send().is(303);
    pages.push(keeper.get(&format!("{talk}/keep")).ok());

    // Works: a project that may begin, and one that has begun.
    let project = || crate::project::publish(&keeper, &crate::project::draft(&keeper, &decided.number, ""));
    let (planned, building) = (project(), project());
    crate::survey::waive(town, &decided.number, "build", &["notice", "funding"]);
    keeper.get(&format!("{building}/state")).ok().form_ending("/begin").send().is(303);
    pages.extend([&planned, &building].map(|one| keeper.get(&format!("{one}/state")).ok()));
    pages.extend(crate::procedure::every_form(town, &project));

    let stopped = project();
    keeper.get(&format!("{stopped}/state")).form_ending("/stop").set("reason", "路改线了").send().is(303);
    pages.push(keeper.get(&format!("{stopped}/account/new")).ok());
    pages.extend(crate::doorstep::every_form(town));

    // Gifts: of each kind to be promised, promised, and come.
    let pledge = |kind: &str| resident.get(&format!("{building}/pledge?kind={kind}")).ok();
    pledge("cash").form_ending("/pledge").set("amount", "300").tick("named", "1").send().is(303);
    pages.extend(["cash", "labour", "thing"].map(pledge));
    pages.push(keeper.get(&format!("{building}/chat-list")).ok());
    pages.push(resident.get("/mine/gifts").ok());
    let promised = keeper.get(&format!("{building}/gifts")).ok().links("300元").remove(0);
    let came = crate::contribution::entered(&keeper, &building, "500");
    supervision.get(&came).ok().form_ending("/confirm").send().is(303);
    pages.extend([&promised, &came].map(|contribution| keeper.get(contribution).ok()));

    // What a second person judges: an acceptance and a defect that was mended, a final account, two claims of an award.
    let (before, _) = crate::acceptance::laid(town, &planned);
    keeper.get(&format!("{planned}/acceptance")).ok().form_ending("/mended").send().is(303);
    let (id, before): (AcceptanceId, AcceptanceId) = (town.id(), id_in(&before));
    town.deed(move |deed| {
        let before = deed.get(before)?;
        let one = Acceptance { id, state: AcceptanceState::Entered, passed_on: None, ..before };
        deed.insert(&one, AuditVerb::Create)
    });
    let (id, before): (FinalAccountId, FinalAccountId) = (town.id(), id_in(&crate::account::laid(town, &planned)));
    town.deed(move |deed| {
        let before = deed.get(before)?;
        let one = FinalAccount {
            id,
            state: FinalAccountState::Entered,
            posted_on: None,
            posted_until: None,
            // The books of this project are empty, and only an account that agrees with them can be checked.
            income: Vec::new(),
            lines: Vec::new(),
            ..before
        };
        deed.insert(&one, AuditVerb::Create)
    });
    pages.extend(["acceptance", "account"].map(|part| supervision.get(&format!("{planned}/{part}")).ok()));
    let before: ClaimId = id_in(&way("/claims/{id}").path);
    for township_first in [true, false] {
        let id: ClaimId = town.id();
        town.deed(move |deed| {
            let (state, before) = (ClaimState::Claimed, deed.get(before)?);
            let one = Claim { id, state, township_first, decided_by: None, decided_on: None, ..before };
            deed.insert(&one, AuditVerb::Create)
        });
        pages.push(township.get(&format!("/claims/{id}")).ok());
    }
    pages.push(keeper.get(&format!("{planned}/award")).ok().choose("claim-by-this").ok());

    // What was put right and waits to be looked at, and thanks that wait for a yes.
    let number = number_in("/m/{number}/honour/{id}/agreed");
    let noted = crate::survey::noted(&keeper, &number);
    keeper.get(&noted).ok().form_ending("/done").set("evidence", "换了两块盖板").send().is(303);
    pages.push(supervision.get(&noted).ok());
    pages.extend(["case", "benefit", "survey", "rectify"].map(|part| keeper.get(&format!("/m/{number}/{part}")).ok()));
    let kept = town.public_matter(town.hamlet, "西巷路灯");
    crate::manage::waive_acceptance(town, &kept);
    pages.push(keeper.get(&format!("/m/{kept}/facility")).ok());
    let honour = format!("/m/{number}/honour");
    let thanks = keeper.get(&honour).ok().form(&honour).set("whom", "resident").set("name", "柳南一");
    thanks.set("words", "帮着抬石头").send().is(303);
    pages.extend([keeper.get(&honour).ok(), resident.get("/mine/honours").ok()]);

    let declines = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "南巷8号"), "柳南八"));
    crate::honour::written(&keeper, &number, ("resident", "柳南八", "帮着抬石头"));
    pages.push(declines.get("/mine/honours").ok().form_ending("/remove").send().follow().ok());

    // A notice that can be called off.
    crate::harm_retirement::notice(town, "practice_base", 90).send().is(303);
    pages.push(who("/operator").get("/operator/retirements").ok());

    // Needs: one to be answered, one whose answer somebody has to bring, and a slip that looks like a matter.
    let sorted = |what: &str| {
        let form = crate::need::filled(&town.visitor(), what, "村口").set("reply", "phone").set("phone", "13900007777");
        let need = crate::need::row(town, crate::need::code_of(&form.send()));
        crate::need_work::sort(&keeper, &need, what).is(303);
        need
    };
    let (waits, answered) = (sorted("路灯不亮"), sorted("井盖松了"));
    crate::need_work::answer(&keeper, &answered, "明天换。").is(303);
    pages.extend([&waits, &answered].map(|need| keeper.get(&format!("/needs/{}", need.id)).ok()));
    pages.push(keeper.get("/needs/answers").ok());

    // A private answer that its raiser or supervision can bring back, and a matter that can leave public view.
    let affair =
        crate::need::row(town, crate::need::code_of(&crate::need::filled(&town.visitor(), "医保怎么交", "").send()));
    let outcome = keeper.get(&format!("/needs/{}", affair.id)).ok().form_ending("/sort").set("outcome", "answered");
    outcome.set("reply", "到村委会交").send().is(303);
    let code = affair.code.to_digit_string();
    pages.push(town.visitor().get(&format!("/s/{code}")).ok());
    pages.push(supervision.get("/needs/private").ok().form("/needs/private").set("who", &code).send().ok());
    let published = town.read(move |tx| tx.get(waits.matter)).number.unwrap();
    pages.push(town.staff(StaffRole::Township, town.township).get(&format!("/m/{published}/private")).ok());

    let private = crate::harm_complaint::at_village(town, "legal_channel");
    pages.push(keeper.get(&format!("/needs/{}", private.id)).ok());
    let complaint =
        who("/complaints/{id}").get(&format!("/complaints/{}", crate::harm_complaint::at_township(town).id));
    pages.push(complaint.form_ending("/answer").set("reply", "在查。").send().follow().ok());
    let topic = number_in("/m/{number}/prepare");
    pages.push(town.visitor().get(&format!("{}?sent=1&alike={topic}", way("/s/{code}").path)).ok());

    // Meetings held on paper: one to be opened, and one whose notice was too short.
    let call =
        |notice: &str, held: &str| crate::meeting::call_form(&keeper, &topic, notice, held).tick("on_paper", "1");
    let called = call("2026-04-01", "2026-04-05").send().is(303);
    pages.push(keeper.get(&format!("{}/roll", crate::meeting::address(&called))).ok());
    let failed = call("2026-04-12", "2026-04-13").tick("short", "1").send().is(303);
    pages.push(keeper.get(&crate::meeting::address(&failed)).ok());

    // What only a resident with a household can begin.
    let author = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "桥头42号"), "闵冬生"));
    crate::proposal::proposal_form(&author, "", "塘埂上种柳树").send().is(303);
    crate::resource::offer(&author, "wiring", "2").send().is(303);
    pages.extend(["/ideas/new", "/offers/new", "/offers/own"].map(|path| author.get(path).ok()));
    pages.push(town.staff(StaffRole::Supervision, town.village).get("/work?kind=proposal_review").click("村民的提议"));

    // An activity whose day has come, and pages that say in their address what they are about.
    let (id, before): (ActivityId, ActivityId) = (town.id(), id_in(&way("/activities/{id}").path));
    town.deed(move |deed| {
        let (state, before) = (ActivityState::Planned, deed.get(before)?);
        let one = Activity { id, state, people: None, organisations: None, ..before };
        deed.insert(&one, AuditVerb::Create)
    });
    pages.push(keeper.get(&format!("/activities/{id}")).ok());
    pages.push(keeper.get("/roll?village=429990101201").ok());
    pages.push(keeper.get("/places/phone?at=429990101201").ok());
    pages.push(town.staff(StaffRole::Committee, town.village_2).get("/p/429990101202/start").ok());
    pages.push(who("/standings").get("/standings?at=429990101201").ok());
    pages.push(who("/rules/{pack}/end").get(&way("/referrals/{id}").path).ok());
    pages.push(who("/rules/{pack}/end").get("/rules/demo-county").ok());

    let photographed = way("/promises/{id}/photo").path.replace("/photo", "");
    let clerk = town.staff(StaffRole::Committee, town.village);
    pages.push((*crate::revision::correction(&clerk, &photographed, "第1张照片").page).clone());

    // Ending a discussion closes its matter, so it gets one of its own.
    let idle = town.public_matter(town.hamlet, "塘边修不修凉亭");
    pages.push(town.staff(StaffRole::Committee, town.village).get(&format!("/m/{idle}/end")).ok());
    pages
}

/// Every form by its route; one route may have several kinds of it.
pub fn forms(town: &Town, ways: &[Way]) -> BTreeMap<&'static str, Vec<Form>> {
    let routes: Vec<&'static str> = ways.iter().filter(|way| !way.get).map(|way| way.route).collect();
    let index = testkit::route::RouteIndex::new(routes.iter().map(|route| ("POST", *route)).collect());
    let mut found: BTreeMap<&'static str, BTreeMap<String, Form>> = BTreeMap::new();
    let mut take = |page: &Page| {
        for form in page.forms().into_iter().filter(Form::writes) {
            if let Some(route) = index.find_matching_route("POST", &form.action).map(|at| routes[at]) {
                found.entry(route).or_default().entry(form.asks().join(" ")).or_insert(form);
            }
        }
        found.keys().copied().collect::<BTreeSet<_>>()
    };
    let mut known = BTreeSet::new();
    for way in ways.iter().filter(|way| way.get) {
        let page = way.who.get(&way.path);
        assert!(page.status.as_u16() < 500, "{}: {}", way.path, page.status);
        known = take(&page);
    }
    for page in after_a_step(town, ways).into_iter().chain(further_on(town, ways)) {
        known = take(&page);
    }
    // A form that only its own people see stands on a page that others opened above.
    for way in ways.iter().filter(|way| !way.get) {
        let mut pages: Vec<&Way> = ways.iter().filter(|page| page.get && !page.path.starts_with("/api/")).collect();
        let alike = |page: &Way| page.path.chars().zip(way.path.chars()).take_while(|(a, b)| a == b).count();
        pages.sort_by_key(|page| std::cmp::Reverse(alike(page)));
        for page in pages.into_iter().take(12) {
            if known.contains(way.route) {
                break;
            }
            known = take(&way.who.get(&page.path));
        }
    }
    let bare: BTreeSet<&str> = BARE.iter().map(|(route, _)| *route).chain(OF_FACTORS).collect();
    let lacking: Vec<&str> =
        routes.iter().copied().filter(|route| !known.contains(route) && !bare.contains(route)).collect();
    // These come up once a photo waits. The stories of piles press them.
    let lacking: BTreeSet<&str> = lacking.into_iter().filter(|route| !route.contains("/photos/")).collect();
    assert_eq!(lacking, LATER.map(|(route, _)| route).into(), "the routes of whose forms no page shows any");
    found.into_iter().map(|(route, forms)| (route, forms.into_values().collect())).collect()
}

/// Sends a form from a fresh page of its own: with a fresh key, and without waiting for the hour to pass after too many.
pub fn send(town: &Town, form: &Form) -> Page {
    town.write(|tx| {
        tx.execute("DELETE FROM rate_limit WHERE county_id = $1", &[])?;
        Ok(tx.commit_unaudited(store::UnauditedWriteReason::Limit, ()))
    });
    form.clone().in_second_tab(town).send()
}

#[test]
#[ignore = "long: needs fonts"]
fn whatever_is_typed_into_any_form_is_answered_and_nothing_typed_is_lost() {
    on_both(|town| {
        let scene = Scene::make(town);
        let ways = ways(town, &scene);
        let forms = forms(town, &ways);
        let mut wrong = Vec::new();
        let mut each = |what: fn(&Town, &Form, &mut Vec<String>)| {
            for (route, forms) in &forms {
                for form in forms {
                    let before = wrong.len();
                    what(town, form, &mut wrong);
                    wrong[before..].iter_mut().for_each(|said| said.insert_str(0, &format!("{route}: ")));
                }
            }
        };
        // First what is surely refused, so that everything is still as the forms found it.
        each(one_field);
        each(all_fields);
        each(again);
        assert!(wrong.is_empty(), "{} answers are wrong:\n{}", wrong.len(), wrong.join("\n"));
        for mark in ["\u{202e}", "长长长长长长长长长长长长长长长长"] {
            assert_eq!(town.tables_with(mark), Vec::<String>::new(), "nothing unreadable was kept");
        }
        assert_eq!(town.verify().problems, []);
    });
}

/// What stands beside the fields of a page.
fn beside(page: &Page) -> BTreeMap<String, String> {
    let html = page.html();
    let spans = html.split("<span class=\"err\" id=\"").skip(1);
    spans
        .filter_map(|span| {
            let (id, rest) = span.split_once("\">")?;
            let name = id.split_once('-')?.1.strip_suffix("-e")?;
            Some((name.to_owned(), rest.split_once("</span>")?.0.to_owned()))
        })
        .collect()
}

/// Fields whose words are never sent back: a form with one of them is not shown again with what was typed.
const SECRETS: [&str; 7] = ["password", "again", "old", "code", "card", "proof", "api_key"];
/// Forms that stand on one page with another one about the same thing: what is wrong is said beside the very field and not in the other form.
const SIDE_BY_SIDE: [&str; 6] = ["/review", "/approve", "/refuse", "/check", "/receive", "/return"];
/// Fields that count only together with another choice, and are left unread without it.
const UNREAD: [(&str, &str); 1] = [("/correct", "adult_from")];

fn secret(form: &Form) -> bool {
    SECRETS.iter().any(|name| !form.values(name).is_empty())
}

/// Whether what was typed into a field is still there: in the field, or where a page gives back what it did not take.
fn keeps(page: &Page, name: &str, typed: &str) -> bool {
    page.forms().iter().any(|form| form.value(name) == Some(typed)) || page.text().contains(typed)
}

/// One field holds what nobody can read: the form is refused, says beside a field why, and the words are there still.
fn one_field(town: &Town, form: &Form, wrong: &mut Vec<String>) {
    let secret = secret(form);
    for (at, name) in form.typed().into_iter().enumerate() {
        if UNREAD.iter().any(|(end, field)| form.action.ends_with(end) && name == *field) {
            continue;
        }
        let odd = &unreadable()[at % 3];
        let back = send(town, &form.clone().set(name, odd));
        // A danger goes through without its bad part, and the slip says so.
        if back.header("location").is_some_and(|slip| slip.contains("left_out=")) {
            continue;
        }

        let status = back.status.as_u16();
        let beside = beside(&back);
        // What is wrong with a table or with what it is about stands above the form, by its lines.
        let said = if SIDE_BY_SIDE.iter().any(|end| form.action.ends_with(end)) {
            beside.contains_key(name)
        } else {
            secret || !beside.is_empty() || back.html().contains("bad-sum")
        };
        let html = back.html();
        for target in html.split("href=\"#").skip(1).filter_map(|rest| rest.split('"').next()) {
            if !html.contains(&format!("id=\"{target}\"")) {
                wrong.push(format!("the link to #{target} leads to no field"));
            }
        }
        let kept = secret || keeps(&back, name, odd);
        if !(400..500).contains(&status) || !said || !kept {
            let odd: String = odd.chars().take(4).collect();
            wrong.push(format!("{name} holds {odd:?}: {status}, said: {said}, kept: {kept}"));
        }
    }
}

/// Every field holds something odd, and everything is picked that does not exist.
fn all_fields(town: &Town, form: &Form, wrong: &mut Vec<String>) {
    let own = |names: Vec<&str>| names.into_iter().map(str::to_owned).collect::<Vec<_>>();
    for turn in 0..3 {
        let mut odd = form.clone();
        let mut typed = Vec::new();
        for (at, name) in own(form.typed()).into_iter().enumerate() {
            let value = ODD[(at + 3 * turn) % ODD.len()];
            odd = odd.set(&name, value);
            typed.push(value);
        }
        if turn == 0 {
            for name in own(form.picked()) {
                odd = odd.smuggle(&name, "no_such_thing");
            }
        }
        form.visitor().set_cookie("lang", if turn == 1 { "en" } else { "zh-CN" });
        let back = send(town, &odd);
        form.visitor().set_cookie("lang", "zh-CN");
        let status = back.status.as_u16();
        if status >= 500 {
            wrong.push(format!("{typed:?}: {status}"));
        }
        if status < 400 {
            continue;
        }
        let fields: Vec<String> = back
            .forms()
            .iter()
            .flat_map(|form| {
                own(form.typed())
                    .into_iter()
                    .filter_map(|name| form.value(&name).map(str::to_owned))
                    .collect::<Vec<_>>()
            })
            .collect();
        let text = back.text();
        if secret(form) {
            continue;
        }
        for value in typed.iter().filter(|value| !fields.iter().any(|kept| kept == *value) && !text.contains(**value)) {
            wrong.push(format!("{value:?} is lost with {status}"));
        }
        // What the sentence is filled with stands between marks of its own.
        for (name, said) in beside(&back).into_iter().filter(|_| turn == 1) {
            let own: String =
                said.split('\u{2068}').map(|part| part.split_once('\u{2069}').map_or(part, |(_, rest)| rest)).collect();
            if own.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c)) {
                wrong.push(format!("{name} is answered in Chinese on an English page: {said}"));
            }
        }
    }
}

/// The same form once more is answered as before; other words under its key are never taken for it.
fn again(town: &Town, form: &Form, wrong: &mut Vec<String>) {
    let form = form.clone().in_second_tab(town);
    let (first, second) = (form.send(), form.send());
    let to = |page: &Page| page.header("location").map(str::to_owned);
    // A card's code is shown once and kept nowhere, so the second press leads back to the person.
    let shown_once =
        form.action.ends_with("/card") && form.action.starts_with("/roll/") && second.status.as_u16() == 303;
    if !shown_once && (first.status != second.status || to(&first) != to(&second)) {
        wrong.push(format!("{} {:?} and again {} {:?}", first.status, to(&first), second.status, to(&second)));
    }
    let Some(name) = form.typed().first().map(|name| (*name).to_owned()) else { return };
    if first.status.as_u16() == 303 {
        let other = form.set(&name, "后来想起来的话").send();
        // Where a day or a number is asked for, they are no such thing before they are other words.
        if !matches!(other.status.as_u16(), 409 | 422) || !keeps(&other, &name, "后来想起来的话") {
            wrong.push(format!("other words under a key that was taken: {}", other.status));
        }
    }
}
