//! Nobody is pilloried: public texts are checked before they go out, and a named person can have them taken down.

use crate::announcement::announce;
use crate::matrix::Scene;
use crate::page::{Form, Page, Visitor};
use crate::town::{Town, on_both};
use civic::id::{AnnouncementId, ConventionId, PlaceId, PostingId, ResidentId, ResolutionId};
use civic::moderation::removal::{REMOVED_SENTENCE_PLACEHOLDER, sentence_digest};
use civic::moderation::split_sentences;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use store::args;
use store::moderation::published;

const VILLAGE: &str = "429990101201";
const NEW: &str = "/announcements/new";
const NAME: &str = "柳望舒";
const STOPPED: &str = "这几句话不能这样公开";
const ALARMS: &str = "待确认的内容";
const REQUESTS: &str = "撤下文字的请求";
const PILLORY: &str = "周六清沟。柳望舒至今没交水费，电话13912345678。带上铁锹。";

fn enrol(town: &Town, place: PlaceId, name: &str) -> ResidentId {
    town.villager(place, town.household(place, name), name)
}

pub fn notice(who: &Visitor, title: &str, plain: &str) -> Form {
    let form = who.get(NEW).ok().form(NEW);
    let at = form.values("at").last().unwrap().to_string();
    form.set("at", &at).set("title", title).set("plain", plain)
}

/// The form of a stopped page that holds what was typed.
#[track_caller]
fn typed(stopped: Page) -> Form {
    stopped.is(422).says(STOPPED).forms().into_iter().find(|form| !form.values("clearance").is_empty()).unwrap()
}

pub fn hold(form: &Form) -> Page {
    typed(form.send()).press("clearance", "ask").follow().ok()
}

fn work(who: &Visitor, title: &str) -> Vec<String> {
    who.get("/work?tab=all").ok().links(title)
}

fn settle(who: &Visitor, page: &str, outcome: &str, reason: &str) -> Page {
    who.get(page).ok().form(page).set("outcome", outcome).set("reason", reason).send()
}

/// Writes a text with its entry and without any check, as the released program did.
fn unchecked<I: store::EntityKey + From<uuid::Uuid>>(town: &Town, page: &str, sql: &'static str, text: &'static str) {
    let id: uuid::Uuid = page.split('/').nth(2).unwrap().parse().unwrap();
    town.deed(move |deed| {
        deed.tx.execute_one(sql, args![id, text])?;
        let one = deed.get(I::from(id))?;
        deed.update(&one, AuditVerb::Change)
    });
}

fn pillory(town: &Town, page: &str) {
    let sql = "UPDATE announcement SET plain = $3 WHERE county_id = $1 AND id = $2";
    unchecked::<AnnouncementId>(town, page, sql, PILLORY);
}

/// Asks from a page for words to come down; the slip.
pub fn request(who: &Visitor, from: &str, words: &str) -> Page {
    who.get(from).ok().open("/removal").ok().form("/removal").set("words", words).send().follow().ok()
}

pub fn grant(who: &Visitor) {
    let page = work(who, REQUESTS).remove(0);
    let form = who.get(&page).ok().forms().into_iter().find(Form::writes).unwrap();
    form.clone().press("outcome", "granted").is(422);
    let form = form.set("answer", "不该公开，已撤。");
    form.clone().forge("sentence", "none").press("outcome", "granted").is(422).shows("refusal-removal-nothing");
    form.press("outcome", "granted").follow().shows("removal-state-granted");
}

/// For the matrix: the pages of a clearance, of a request, and of its slip.
pub fn scene(town: &Town) -> [String; 3] {
    hold(&notice(&town.staff(StaffRole::Committee, town.village), "送水", "要水的打13700002222。"));
    let slip = request(&town.visitor(), &format!("/p/{VILLAGE}"), "村口那张纸").path;
    let township = town.staff(StaffRole::Township, town.township);
    // The scene has more duties than one page of the list holds.
    let first =
        |kind: &str, title: &str| township.get(&format!("/work?tab=all&kind={kind}")).ok().links(title).remove(0);
    [first("text_clear", ALARMS), first("removal_decide", REQUESTS), slip]
}

#[test]
fn an_announcement_that_pillories_is_stopped_and_goes_out_masked_in_one_press() {
    on_both(|town| {
        enrol(town, town.hamlet, NAME);
        let chair = town.staff(StaffRole::Committee, town.village);
        let plain = "周六清沟。柳 望\u{200b}舒没交水费，电话１３９一二三四5678。她信教。再不交的交50元，不给低保。";
        let stopped =
            notice(&chair, "柳望舒家的水费", plain).send().says("她信教。").says("行政处罚法").shows("harm-name");
        assert_eq!(typed(stopped.clone()).value("plain"), Some(plain));
        assert_eq!(town.tables_with("周六清沟"), [""; 0], "nothing was written");
        let page = stopped.form(NEW).send().is(303).location().to_owned();
        town.visitor().get(&page).says("柳某家的水费").says("柳某没交水费，电话****。").hides("信教").hides("低保");
        town.visitor().get("/search").form("/search").set("q", NAME).send().ok().shows("search-some");
        // A correction, its reason and an early end are public too.
        let correct = chair.get(&format!("{page}/correct")).form_ending("/correct").set("plain", "周日清沟。");
        typed(correct.set("reason", "柳望舒不肯来").send()).set("reason", "周六有雨").send().is(303);
        typed(chair.get(&format!("{page}/end")).form_ending("/end").set("reason", "柳望舒交了").send());
        for (post, place) in [(StaffRole::Township, town.township), (StaffRole::County, town.root)] {
            typed(notice(&town.staff(post, place), "通知", "请来一趟，柳望舒").send());
        }
        // Honest work goes through, but a resident's number does not pass for an office's.
        let honest = "水费每户交50元。党员带头。低保申请开始了。村委会值班电话13800001111。";
        notice(&chair, "几件事", honest).send().is(303);
        town.phone("13800001111", &[]);
        typed(notice(&chair, "几件事", honest).send());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_name_is_stopped_in_each_public_field_of_forms_of_different_kinds() {
    use app::moderation::forms::FieldVisibility;
    let properties = web::collect_properties(&site::routes());
    on_both(|town| {
        let (who, passed, _, posting) = crate::resolution::resolved_and_posted(town);
        let (_, facility) = crate::manage::old(town);
        enrol(town, town.hamlet_2, NAME);
        let open = |path: String| who.get(&path).ok().form(&path);
        let correct = open(format!("{posting}/correct"));
        let forms = [
            (NEW, notice(&who, "清沟", "周六清沟。")),
            (
                "/postings/{id}/correct",
                correct
                    .clone()
                    .set("substantial", correct.values("substantial")[0])
                    .set("text", &correct.value("text").unwrap().replace("西巷", "西项"))
                    .set("reason", "写错了"),
            ),
            ("/f/{number}/edit", open(format!("{facility}/edit"))),
            ("/f/{number}/convention", crate::manage::agreed(open(format!("{facility}/convention")))),
            (
                "/m/{number}/conversation",
                open(format!("/m/{}/conversation", passed.number))
                    .set("title", "排水")
                    .set("statements", "明沟好\n暗管好\n先修东头\n先修西头\n不修"),
            ),
        ];
        for (route, form) in forms {
            let declared = properties[route].texts.unwrap();
            let fields: Vec<_> = form
                .typed()
                .into_iter()
                .filter(|name| declared.field_visibility(name) == Some(FieldVisibility::Public))
                .collect();
            assert!(fields.len() > 1, "{route}");
            for field in fields {
                let sent = form.clone().set(field, &format!("{}{NAME}", form.value(field).unwrap())).send();
                // A small correction cannot add words at all.
                if route.ends_with("/correct") && field == "text" {
                    sent.is(422).shows("refusal-posting-other-sense");
                } else {
                    typed(sent);
                }
            }
        }
    });
}

#[test]
fn a_stranger_learns_nothing_of_the_roll_from_the_check() {
    on_both(|town| {
        let neighbour = town.resident(enrol(town, town.hamlet, "葛听松"));
        enrol(town, town.hamlet, NAME);
        let (chair, beside) =
            (town.staff(StaffRole::Committee, town.village), town.staff(StaffRole::Committee, town.village_2));
        let talk = crate::conversation::made(&chair, &town.public_matter(town.hamlet, "排水"));
        for name in [NAME, "柳无名"] {
            notice(&beside, "找人", name).forge("at", VILLAGE).send().is(403);
            notice(&beside, "找人", name).send().is(303);
            town.visitor().post(NEW, &[("at", VILLAGE), ("plain", name)]).is(401);
            request(&town.visitor(), &format!("/p/{VILLAGE}"), name).says("已交给官桥镇");
            neighbour
                .get(&format!("{talk}/answer"))
                .form_ending("/statement")
                .set("text", &format!("都怪{name}"))
                .send()
                .is(303);
        }
        // The neighbour's statement is checked when the committee would show it.
        typed(chair.get(&format!("{talk}/keep")).form_ending("/look").forge("find", "show").send());
        town.visitor().get(&talk).ok().hides(NAME);
    });
}

#[test]
fn a_name_needs_the_persons_own_yes_for_that_very_text() {
    on_both(|town| {
        let (she, he) =
            (town.resident(enrol(town, town.hamlet, NAME)), town.resident(enrol(town, town.hamlet, "葛听松")));
        let (chair, second) =
            (town.staff(StaffRole::Committee, town.village), town.staff(StaffRole::Supervision, town.village));
        let thanks = notice(&chair, "多谢清沟的人", "柳望舒、葛听松。");
        let waiting = hold(&thanks).omits("wording-send").text();
        hold(&thanks);
        assert_eq!(work(&second, ALARMS).len(), 2, "one for each person, however often the author asks");
        let asked = she
            .get("/mine")
            .open("/mine/texts")
            .says("多谢清沟的人")
            .says("葛某")
            .hides("葛听松")
            .form_ending("/answer");
        let id = asked.value("id").unwrap().to_owned();
        he.get("/mine/texts").form_ending("/answer").forge("id", &id).press("say", "yes").is(404);
        let page = format!("/clearances/{id}");
        let overrule = second.get(&page).form(&page).set("outcome", "heard").set("reason", "她说行");
        asked.press("say", "no").is(303);
        overrule.send().is(422).shows("refusal-clearance-settled");
        assert_eq!(chair.get("/mine/texts").text(), waiting, "a no looks like silence");
        // He uses no phone and tells the supervision committee.
        settle(&second, &work(&second, ALARMS)[0], "heard", "今天在他家门口亲口说的").is(303);
        typed(thanks.send());
        // She is not asked again, but may change her mind.
        chair.get("/mine/texts").form_ending("/drop").send().is(303);
        hold(&thanks);
        she.get("/mine").omits("wording-mine-waiting");
        let again =
            she.get("/mine/texts").forms().into_iter().find(|form| form.value("id").is_some_and(|own| own != id));
        again.unwrap().press("say", "yes").is(303);
        typed(notice(&chair, "最懒的人", "柳望舒、葛听松。").send());
        chair.get(&work(&chair, ALARMS)[0]).form(NEW).send().follow().says("柳望舒、葛听松");
        assert!(work(&chair, ALARMS).is_empty());
        she.get("/mine/data").shows("clearance-state-agreed");
        she.get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        assert!(!town.tables_with(NAME).iter().any(|at| at.starts_with("held_text") || at.starts_with("clearance")));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_false_alarm_is_settled_by_another_person_with_a_reason_and_a_penalty_never_by_the_village() {
    on_both(|town| {
        let (chair, second) =
            (town.staff(StaffRole::Committee, town.village), town.staff(StaffRole::Supervision, town.village));
        let township = town.staff(StaffRole::Township, town.township);
        let contract = "施工队误了工期，按合同付违约金。";
        hold(&notice(&chair, "工期", contract));
        assert!(work(&chair, ALARMS).is_empty() && work(&second, ALARMS).is_empty());
        let page = work(&township, ALARMS).remove(0);
        let force = |who: &Visitor, page: &str| {
            let key = town.id::<()>().to_string();
            who.post(page, &[("csrf", &who.csrf()), ("form", &key), ("outcome", "false_alarm"), ("reason", "没事")])
        };
        force(&chair, &page).is(403);
        force(&second, &page).is(422).shows("refusal-clearance-above");
        settle(&township, &page, "false_alarm", " ").is(422);
        settle(&township, &page, "false_alarm", "说的是施工合同").is(303);
        chair.get("/mine/texts").says("说的是施工合同").form(NEW).send().follow().says(contract);
        let sql = "SELECT COUNT(*) FROM entry WHERE county_id = $1 AND noun = 'clearance' AND post = 'township'";
        assert_eq!(town.read(move |tx| tx.fetch_number(sql, &[])), 1);
        // An officer is not the second person for an own text, and an upheld alarm clears nothing.
        let own = notice(&township, "卫生", "不扫地的交50元。");
        hold(&own);
        let county = town.staff(StaffRole::County, town.root);
        let page = work(&county, ALARMS).remove(0);
        force(&township, &page).is(422).shows("refusal-clearance-own");
        settle(&county, &page, "upheld", "这是罚款").is(303);
        typed(own.send());
        town.at("2026-07-13 9:00");
        app::people::retention::erase_expired_data(&town.app, &town.app.county_by_id(town.county).unwrap()).unwrap();
        assert_eq!(
            (town.tables_with("不扫地的"), town.tables_with("这是罚款")),
            (vec![], vec!["clearance.reason".to_owned()])
        );
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_convention_that_punishes_in_everyday_words_does_not_come_into_force() {
    on_both(|town| {
        let (who, facility) = crate::manage::old(town);
        let threat = "不扫地的交50元，不给低保，公布名字";
        let form = crate::manage::agreed(who.get(&format!("{facility}/convention")).form_ending("/convention"));
        let stopped = form
            .set("agreed_by", "塆会")
            .set("trouble", threat)
            .send()
            .says("“交50元”")
            .says("“不给低保”")
            .says("“公布名字”")
            .says("民法典");
        let draft = typed(stopped).set("trouble", "邻里商量").send().follow();
        // A draft of the released program is checked when it would come into force.
        let sql = "UPDATE convention SET trouble = $3 WHERE county_id = $1 AND id = $2";
        unchecked::<ConventionId>(town, &draft.path, sql, threat);
        who.get(&draft.path).form_ending("/force").send().is(422).says(threat).says("行政处罚法");
        town.visitor().get(&facility).shows("convention-none");
        let lawful = crate::manage::draft(&who, &facility);
        who.get(&lawful).ok().form_ending("/force").send().is(303);
        town.visitor().get(lawful.split("/edit").next().unwrap()).ok().hides("不罚款");
    });
}

#[test]
fn a_named_person_has_an_old_text_taken_down_by_the_township_and_it_is_gone_everywhere() {
    on_both(|town| {
        let (chair, passed, resolution, posting) = crate::resolution::resolved_and_posted(town);
        let (shown, corrected) = (announce(&chair, VILLAGE, "清沟"), announce(&chair, VILLAGE, "水费"));
        pillory(town, &shown);
        pillory(town, &corrected);
        let correct = chair.get(&format!("{corrected}/correct")).form_ending("/correct");
        correct.set("plain", "周六清沟。").set("reason", "写多了").send().is(303);
        let sql = "UPDATE resolution SET text = $3 WHERE county_id = $1 AND id = $2";
        unchecked::<ResolutionId>(town, &resolution, sql, PILLORY);
        let sql = "UPDATE posting SET text = $3 WHERE county_id = $1 AND id = $2";
        unchecked::<PostingId>(town, &posting, sql, PILLORY);
        town.public_matter(town.hamlet, "柳望舒家占了路");
        let she = town.visitor();
        let search = she.get("/search").form("/search").set("q", "水费").send().path;
        let pages = [
            format!("{shown}/print"),
            format!("{shown}/loud"),
            format!("/api/v1{shown}"),
            format!("/api/v1{posting}"),
            format!("/p/{VILLAGE}/feed.atom"),
            shown.clone(),
            corrected,
            resolution,
            posting,
            search,
        ];
        for page in &pages {
            assert!(she.get(page).ok().html().contains(NAME), "{page}");
        }
        let (township, second) =
            (town.staff(StaffRole::Township, town.township), town.staff(StaffRole::Supervision, town.village));
        let before = chair.get("/work?tab=all").text();
        let slip = request(&she, &shown, NAME).says("已交给官桥镇");
        assert_eq!(chair.get("/work?tab=all").text(), before, "the author's list does not even count it");
        assert!(work(&second, REQUESTS).is_empty());
        chair.get(&work(&township, REQUESTS)[0]).is(403);
        grant(&township);
        for page in &pages {
            she.get(page).ok().hides(NAME).hides("13912345678");
        }
        she.get(&shown).says(&format!("周六清沟。{REMOVED_SENTENCE_PLACEHOLDER}。带上铁锹。"));
        she.get("/search").form("/search").set("q", NAME).send().hides("清沟");
        assert!(town.tables_with(NAME).iter().all(|at| at.starts_with("search_word")), "{:?}", town.tables_with(NAME));
        let code = slip.path.rsplit('/').next().unwrap();
        she.get("/look-up").form("/look-up").set("code", code).send().follow().says("不该公开，已撤。");
        assert_eq!(town.verify().problems, []);
        let dossier = crate::dossier::taken(town, &town.staff(StaffRole::Auditor, town.root), &passed.number);
        let all: String = crate::dossier::parts(&dossier).values().map(|part| String::from_utf8_lossy(part)).collect();
        assert!(all.contains(REMOVED_SENTENCE_PLACEHOLDER) && !all.contains(NAME));
        assert!(crate::dossier::check(&dossier).is_intact());
        // A backup brings the words back; the log of erasures takes them down again.
        let sql = "SELECT note FROM revocation WHERE county_id = $1 AND note LIKE '%sentences%'";
        let (note,): (String,) = town.read(move |tx| tx.fetch_one(sql, &[]));
        let log = town.data.join("erased.log");
        std::fs::write(&log, format!("{} {note}\n", town.county)).unwrap();
        pillory(town, &shown);
        assert_eq!([(); 2].map(|()| wugong::erase_again::replay_erasures(&town.db, &log).unwrap().erased), [1, 0]);
        she.get(&shown).hides(NAME);
    });
}

#[test]
fn a_request_never_goes_to_the_author_and_needs_no_phone() {
    on_both(|town| {
        let (township, county) =
            (town.staff(StaffRole::Township, town.township), town.staff(StaffRole::County, town.root));
        let (colleague, home) = (town.staff(StaffRole::County, town.root), format!("/p/{VILLAGE}"));
        // She saw the township's text on her village's page and calls the county, where an officer types for her.
        pillory(town, &announce(&township, "429990101000", "水费"));
        request(&county, &home, NAME).says("已交给嘉禾县");
        assert!(work(&township, REQUESTS).is_empty());
        township.get(&work(&county, REQUESTS)[0]).is(404);
        grant(&county);
        pillory(town, &announce(&county, "429990000000", "水费"));
        request(&town.visitor(), &home, NAME);
        assert!(work(&county, REQUESTS).is_empty());
        county.get(&work(&colleague, REQUESTS)[0]).is(404);
        grant(&colleague);
        // A request that the township leaves unanswered comes before the county.
        let slip = request(&town.visitor(), &home, "村口那张纸").path;
        assert!(work(&county, REQUESTS).is_empty());
        town.at("2026-04-18 9:00");
        let form = county
            .get(&work(&county, REQUESTS)[0])
            .shows("error-missing-title")
            .forms()
            .into_iter()
            .find(Form::writes)
            .unwrap();
        form.set("answer", "网上没有，纸已请人揭下。").press("outcome", "refused").is(303);
        town.visitor().get(&slip).shows("removal-state-refused").says("纸已请人揭下");
        assert_eq!((town.tables_with("村口那张纸"), town.verify().problems), (vec![], vec![]));
    });
}

#[test]
fn every_kind_of_public_text_can_be_taken_down_and_the_record_still_verifies() {
    on_both(|town| {
        let scene = Scene::make(town);
        let routes = site::routes();
        let paths =
            routes.iter().filter(|route| route.method == "GET").filter_map(|route| scene.path(route.path, false));
        let open: Vec<String> = paths.filter(|path| town.visitor().get(path).status == 200).collect();
        let problems = town.verify().problems;
        let mut gone = std::collections::BTreeSet::new();
        for place in [town.village, town.village_2, town.township, town.root] {
            let texts = town.read(move |tx| published::list_texts(tx, place, None));
            let said: Vec<String> =
                texts.iter().flat_map(|one| split_sentences(&one.text)).map(str::to_owned).collect();
            let id = town.id();
            let marks: Vec<String> = said.iter().map(|one| sentence_digest(id, one)).collect();
            gone.extend(said.into_iter().filter(|one| one.chars().count() > 8));
            if !marks.is_empty() {
                town.deed(move |deed| app::moderation::decision::remove_marked_sentences(deed, place, id, &marks));
            }
        }
        assert!(gone.len() > 20 && open.len() > 100, "{} sentences, {} pages", gone.len(), open.len());
        let mut stayed = Vec::new();
        // A slip shows its holder's own words.
        for path in open.iter().filter(|path| !["/s/", "/q/"].iter().any(|slip| path.starts_with(slip))) {
            let html = town.visitor().get(path).ok().html();
            stayed.extend(gone.iter().filter(|one| html.contains(*one)).map(|one| format!("{path}: {one}")));
            // The kit's page holds no public text.
            let bare = !html.contains("<main") || path.starts_with("/kit/");
            assert!(bare || html.contains("href=\"/removal"), "{path} leads to no request");
        }
        assert_eq!(stayed, [""; 0]);
        let poll = scene.path("/polls/{id}/ballots.pb", false).unwrap();
        assert_eq!(crate::poll::recount(town, poll.trim_end_matches("/ballots.pb")).0, 0);
        assert_eq!(town.verify().problems, problems);
    });
}
