//! Paper that comes back by camera: sign-in sheets, ballots and questionnaires, photographed by the reader's own generator.
//! `e2e/stories/35-paper.mjs` does the same with pages as they are really printed.

use crate::meeting::{address, call_form, lane, motion_form, topic};
use crate::page::{Page, Visitor};
use crate::resolution::committee;
use crate::room::{come, count_form, opened};
use crate::survey::{households, ids};
use crate::town::{Town, on_both};
use civic::rules::DecisionBody;
use scan::synthetic::{self, PenMarkKind, SimulatedHandwriting};
use scan::{ScannablePageLayout, SheetQrCode};
use store::args;
use uuid::Uuid;

/// A page as it was printed.
pub struct Printed(ScannablePageLayout, SheetQrCode);

impl Printed {
    pub fn photo(&self, filled: &SimulatedHandwriting, seed: u64) -> Vec<u8> {
        synthetic::simulate_photo(&self.0, &self.1, filled, seed)
    }
}

/// Prints a tick sheet for the first time, and answers the pages that this stored.
pub fn print(town: &Town, who: &Visitor, path: &str) -> Vec<Printed> {
    let stored = || {
        let sql = "SELECT code, layout FROM tick_sheet WHERE county_id = $1 ORDER BY page";
        town.read(move |tx| tx.fetch_all::<(String, String)>(sql, &[]))
    };
    let before = stored();
    who.get(path).ok();
    let new = stored().into_iter().filter(|row| !before.contains(row));
    new.map(|(code, layout)| Printed(serde_json::from_str(&layout).unwrap(), SheetQrCode::new(&code).unwrap()))
        .collect()
}

pub fn send(who: &Visitor, pile: &str, photo: &[u8]) -> Page {
    who.get(pile).ok().form(pile).upload("photo", "IMG_0417.jpg", "image/jpeg", photo).send()
}

/// Presses the button with that name and value, and follows.
#[track_caller]
fn press(page: &Page, name: &str, value: &str) -> Page {
    let form = page.forms().into_iter().find(|form| form.buttons().contains(&(name, value)));
    form.unwrap_or_else(|| panic!("no button {value}: {}", page.text())).press(name, value).is(303).follow().ok()
}

/// A sign-in page on which these rows are ticked and signed.
pub fn signed(rows: &[usize]) -> SimulatedHandwriting {
    rows.iter().fold(SimulatedHandwriting::default(), |filled, row| {
        filled.mark_row(*row, ScannablePageLayout::PRESENT_BOX_INDEX, PenMarkKind::Tick).sign_row(*row)
    })
}

/// A ballot with these boxes ticked by one hand.
fn ballot(boxes: &[usize], hand: u64) -> SimulatedHandwriting {
    boxes.iter().fold(SimulatedHandwriting::default().with_handwriting_seed(hand), |filled, at| {
        filled.mark_answer(0, *at, PenMarkKind::Tick)
    })
}

/// How many photos wait, and how many cut-outs there are.
fn kept(town: &Town) -> (usize, usize) {
    let photos = ids(town, "SELECT id FROM pile_photo WHERE county_id = $1 AND reading IS NOT NULL");
    (photos.len(), ids(town, "SELECT id FROM pile_cut WHERE county_id = $1").len())
}

/// Puts a secret motion; its address.
pub fn secret_motion(keeper: &Visitor, meeting: &str) -> String {
    let form = motion_form(keeper, meeting, "construction");
    form.set("text", "塘边那块地修什么").set("ballot_mode", "secret").send().is(303);
    let link = keeper.get(&format!("{meeting}/motions")).ok().links("打印表决票").remove(0);
    link.strip_suffix("/ballot").unwrap().to_owned()
}

#[test]
fn a_photographed_sign_in_page_is_settled_compared_with_the_roll_and_counts_once_confirmed() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 34);
        let (pile, roll) = (format!("{meeting}/photos"), format!("{meeting}/roll"));
        let pages = print(town, &keeper, &format!("{meeting}/sign-in"));
        assert_eq!(pages.iter().map(|page| page.0.rows.len()).collect::<Vec<_>>(), [30, 4]);
        // 西巷1号 and 西巷2号 were marked on the phone. Only the first signed.
        come(&keeper, &meeting, 2);
        keeper.get(&roll).ok().open("/meetings/{id}/photos").ok().says("还缺第1，2页");
        let filled = signed(&[0, 2, 9])
            .sign_row(4)
            .mark_row(6, ScannablePageLayout::CORRECTION_BOX_INDEX, PenMarkKind::Tick)
            .sign_row(6);
        let photo = pages[0].photo(&filled, 1);
        let taken = send(&keeper, &pile, &photo).is(303).follow().ok().says("收到1张").says("还缺第2页");
        send(&keeper, &pile, &photo).is(422).shows("refusal-pile-again");

        let early = taken.click("第1页").ok().shows("pile-open");
        assert!(early.forms().iter().all(|form| !form.action.ends_with("/confirm")));
        let first = taken.click("有2处识别不清").ok().says("第1处，共2处");
        assert!(first.html().contains("data:image/jpeg;base64,"));
        let second = press(&first, "mark", "proxy").says("第2处，共2处");
        let again = press(&second, "mark", "undo").says("第1处，共2处");
        assert_eq!(again.text(), first.text());
        let answer = |page: &Page| {
            let came = ["西巷5号", "签了名，没有打勾"].iter().all(|words| page.text().contains(words));
            assert!(came || page.text().contains("西巷7号"), "{}", page.text());
            press(page, "mark", if came { "ticked" } else { "empty" })
        };
        let rows = answer(&answer(&again)).says("到了4，委托0，没到26").says("西巷5号，到了，已人工核对");
        let rows = rows.says("只计一次： 西巷1号").says("如需修改请到签到页： 西巷2号").says("新增签到3个");
        keeper.get(&roll).ok().says("到了2户");

        // A row changes behind the page that is about to be confirmed.
        let stale = rows.form_ending("/confirm");
        let rows = press(&rows.click("西巷12号").ok(), "mark", "ticked").says("新增签到4个");
        stale.send().is(422).shows("refusal-pile-changed");
        let confirm = rows.form_ending("/confirm");
        confirm.send().is(303).follow().ok().says("已登记4个").says("第1页已经记上了").says("还缺第2页");
        confirm.send().is(303);
        keeper.get(&roll).ok().says("到了6户");
        assert_eq!(kept(town), (0, 0));

        // A latecomer signs, and the page is photographed again.
        let later = send(&keeper, &pile, &pages[0].photo(&signed(&[0, 2, 4, 9, 11, 19]), 2)).is(303).follow().ok();
        let later = later.click("第1页").ok().says("这次多出来的是： 西巷20号").says("新增签到1个");
        later.form_ending("/confirm").send().is(303);
        keeper.get(&roll).ok().says("到了7户");

        // Two photos of one page wait side by side.
        let close = keeper.get(&roll).ok().form_ending("/close");
        send(&keeper, &pile, &pages[1].photo(&signed(&[0]), 3)).is(303);
        let both = send(&keeper, &pile, &pages[1].photo(&signed(&[0, 3]), 4))
            .is(303)
            .follow()
            .ok()
            .omits("pile-pages-missing");
        assert_eq!(both.links("第2页").len(), 2);
        both.click("第2页").ok().says("这几行不一样： 西巷34号").hides("西巷31号：");
        keeper.get(&roll).ok().says("到了7户");
        assert_eq!(town.verify().problems, []);

        assert!(!keeper.get(&roll).ok().shows("refusal-pile-waiting").html().contains("/close\""));
        close.send().is(409).shows("refusal-pile-waiting");

        // Nobody confirms them.
        let sweep = |moment: &str| {
            town.at(moment);
            wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
            kept(town)
        };
        assert_eq!((sweep("2026-04-18 23:00"), sweep("2026-04-19 0:10")), ((2, 8), (0, 0)));
    });
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_bad_photo_ends_in_one_sentence_and_the_good_one_beside_it_is_kept() {
    on_both(|town| {
        lane(town, 4);
        let (keeper, number) = topic(town);
        let called = || {
            let called = call_form(&keeper, &number, "2026-04-12", "2026-04-16").send().is(303);
            address(&called)
        };
        let meeting = called();
        let (pile, sheet) = (format!("{meeting}/photos"), format!("{meeting}/sign-in"));
        let older = print(town, &keeper, &sheet).remove(0);
        town.villager(town.hamlet, town.household(town.hamlet, "东巷1号"), "葛新来");
        keeper.get(&format!("{meeting}/freeze")).ok().form_ending("/freeze").send().is(303);
        let own = print(town, &keeper, &sheet).remove(0);
        keeper.get(&pile).ok().says("会议尚未开始");
        let (_, other, _) = opened(town, 0);
        let foreign = print(town, &keeper, &format!("{other}/sign-in")).remove(0);
        let room = keeper.get(&format!("{meeting}/roll")).ok();
        room.form_ending("/open").set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);

        let good = own.photo(&signed(&[1]), 1);
        let mut pale = image::load_from_memory(&good).unwrap().into_luma8();
        // The toner gives out below the code: the marks are found, the boxes are not.
        let (wide, high) = pale.dimensions();
        let middle = image::imageops::crop_imm(&pale, wide / 2, high / 2, 1, 1).to_image()[(0, 0)][0];
        pale.pixels_mut().for_each(|pixel| pixel[0] = middle.saturating_sub(middle.saturating_sub(pixel[0]) / 3));
        let mut copy = Vec::new();
        image::codecs::jpeg::JpegEncoder::new_with_quality(&mut copy, 90).encode_image(&pale).unwrap();
        for (photo, sentence) in [
            (synthetic::photograph_half_sheet(&own.0, &own.1, 1), "纸没有拍全"),
            (synthetic::photograph_two_sheets(&own.0, &own.1, 1), "有两张纸"),
            (copy, "打印太淡"),
            (foreign.photo(&signed(&[0]), 1), "不是本次会议的签到表"),
            (older.photo(&signed(&[0]), 1), "名册变动前打印的"),
            (b"%PDF-1.7".to_vec(), "已损坏或者不完整"),
            (Vec::new(), "还没有拍照"),
        ] {
            send(&keeper, &pile, &photo).is(422).says(sentence);
        }
        assert_eq!(kept(town), (0, 0));
        let form = keeper.get(&pile).ok().form(&pile).upload("photo", "a.jpg", "image/jpeg", &good);
        let mixed = form.upload("photos", "b.jpg", "image/jpeg", b"nothing").send().is(422);
        let rows = mixed.says("收到1张").says("第2张：这个文件不是照片").click("第1页").ok();

        // Its page would not close the meeting now, but a kit can end it before anybody confirms.
        let id = civic::id::MeetingId::parse(meeting.rsplit('/').next().unwrap()).unwrap();
        town.deed(move |deed| {
            let mut held = deed.get(id)?;
            held.state = civic::decide::meeting::MeetingState::FailedQuorum;
            deed.update(&held, civic::record::AuditVerb::Close).map(drop)
        });
        rows.form_ending("/confirm").send().is(422).says("不能再登记到会");
        assert_eq!(kept(town), (1, 5));
        assert!(ids(town, "SELECT id FROM attendance WHERE county_id = $1").is_empty());
    });
}

#[test]
#[ignore = "ci: needs fonts"]
fn photos_of_secret_ballots_are_a_second_count_and_leave_only_sums() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 5);
        come(&keeper, &meeting, 5);
        let motion = secret_motion(&keeper, &meeting);
        let (pile, sheet) = (format!("{motion}/photos"), format!("{motion}/ballot"));
        let paper = print(town, &keeper, &sheet).remove(0);
        let copy = keeper.get(&sheet).ok().says("塘边那块地修什么").hides("西巷1号").html();
        town.wait_minutes(5);
        assert_eq!(keeper.get(&sheet).html(), copy, "every copy is the same");
        assert_eq!(crate::papers::pages(keeper.get(&format!("{sheet}?as=pdf"))), 1);

        let traces = || {
            let forms = ids(town, "SELECT form FROM form_key WHERE county_id = $1 ORDER BY form");
            (forms, ids(town, "SELECT id FROM entry WHERE county_id = $1 ORDER BY id"))
        };
        let before = traces();
        let crossed = SimulatedHandwriting::default().with_handwriting_seed(4).mark_answer(0, 0, PenMarkKind::Cross);
        for (filled, seed) in [ballot(&[0], 1), ballot(&[0], 2), ballot(&[1], 3), crossed].iter().zip(1..) {
            send(&keeper, &pile, &paper.photo(filled, seed)).is(303).follow().ok().omits("pile-twin");
        }
        let twice = send(&keeper, &pile, &paper.photo(&ballot(&[1], 3), 9)).is(303).follow().ok().says("拍了两次");
        assert_eq!(traces(), before, "a photo leaves neither a form's row nor an entry");
        assert_eq!(kept(town), (5, 1), "only the doubtful box is kept as a picture");
        assert!(town.tables_with("IMG_0417").is_empty());
        let lie = ids(
            town,
            match town.engine {
                "sqlite" => "SELECT id FROM pile_photo WHERE county_id = $1 ORDER BY rowid",
                _ => "SELECT id FROM pile_photo WHERE county_id = $1 ORDER BY ctid",
            },
        );
        assert!(lie.is_sorted(), "the rows do not lie in the order in which they came");

        let twin = twice.form_ending("/settle").buttons()[0].1.to_owned();
        let asked = press(&twice, "remove", &twin)
            .says("拍了4张")
            .click("识别不清")
            .ok()
            .says("不像勾")
            .omits("count-in-favour");
        let ready = press(&asked, "mark", "empty").says("人工计票结果尚未录入");
        let count = count_form(&keeper, &meeting, ["3", "1", "0"]).set("invalid", "1");
        count.tick("on_paper_ballots", "1").send().is(303);
        ready.form_ending("/confirm").send().is(303);
        let second = keeper.get(&pile).ok().says("照片4张，人工计票5张").says("两次计票结果不一致");
        second.says("赞成 3 2 反对 1 1 弃权 0 0 废票 1 1");
        assert_eq!(kept(town), (0, 0));
        town.visitor().get(&meeting).ok().says("有3户");

        let again = count_form(&keeper, &meeting, ["2", "1", "0"]).set("invalid", "1").set("reason", "一张数了两回");
        again.tick("on_paper_ballots", "1").send().is(303);
        keeper.get(&pile).ok().says("两次计票结果一致").omits("poll-differing");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn photos_of_a_polls_ballots_show_a_sheet_too_many_and_go_with_the_count() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "今年的钱先办哪几件");
        let (keeper, people) = (committee(town), households(town, 3));
        let options: Vec<String> = (1..=16).map(|n| format!("第{n}段路，1000")).collect();
        let poll = crate::poll::asked(&keeper, &number, &options.join("\n"), "5000");
        let pages = print(town, &town.visitor(), &format!("{poll}/sheet"));
        let pile = keeper.get(&format!("{poll}/keep")).ok().links("拍票复核").remove(0);
        crate::poll::vote(&people[2], &poll, &[3]).is(303);
        crate::poll::hand_out(&keeper, &poll, "柳春1").is(303);
        crate::poll::type_in(&keeper, &poll, "2 16").is(303);
        crate::poll::check(town, &poll, "2 16");

        send(&keeper, &pile, &pages[0].photo(&ballot(&[1], 1), 1)).is(303).follow().ok().says("第2页少1张");
        let whole = send(&keeper, &pile, &pages[1].photo(&ballot(&[1], 2), 2)).is(303).follow().ok();
        whole.hides("第2段路").shows("pile-sums-agree");
        // The household that voted on the phone printed a ballot for itself as well.
        send(&keeper, &pile, &pages[0].photo(&ballot(&[2], 3), 3)).is(303);
        let extra = send(&keeper, &pile, &pages[1].photo(&ballot(&[], 3), 4)).is(303).follow().ok();
        extra.says("发出去的纸票只有1张").shows("pile-sums-differ").form_ending("/confirm").send().is(303);

        let id = Uuid::parse_str(poll.rsplit('/').next().unwrap()).unwrap();
        let second = move || town.read(move |tx| store::pile::find_scanned_ballot_count(tx, id));
        assert_eq!(second().unwrap().sheets, 2);
        let typed = "SELECT COUNT(*) FROM poll_sheet WHERE county_id = $1 AND poll_id = $2";
        assert_eq!(
            town.read(move |tx| tx.fetch_number(typed, args![id])),
            2,
            "one sheet, typed by two: the photos add none"
        );
        town.at("2026-05-01 9:00");
        crate::poll::close(town, &poll).is(303);
        assert_eq!(second(), None);
    });
}

#[test]
fn photographed_questionnaires_become_answers_unless_they_were_answered_on_the_phone() {
    on_both(|town| {
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let keeper = committee(town);
        crate::survey::settle(town, 12);
        let survey = crate::survey::made(town, &keeper, &passed.number);
        let paper = print(town, &town.visitor(), &format!("{survey}/sheet")).remove(0);
        let pile = keeper.get(&format!("{survey}/keep")).ok().links("拍纸质问卷").remove(0);
        let steps = |steps: [usize; 4], hand: u64| {
            let ticks = (1..).zip(steps).filter(|(_, step)| *step > 0);
            ticks.fold(SimulatedHandwriting::default().with_handwriting_seed(hand), |filled, (item, step)| {
                filled.mark_answer(item, step - 1, PenMarkKind::Tick)
            })
        };
        let (x, y) = paper.0.groups[3].boxes[1].centre();
        let beside = steps([5, 4, 0, 1], 1).mark_at((x + 8.0, y), PenMarkKind::Tick);
        let first = paper.photo(&beside, 1);
        send(&keeper, &pile, &first).is(303);
        send(&keeper, &pile, &paper.photo(&steps([3, 3, 3, 2], 2), 2)).is(303);
        let both = paper.photo(&steps([1, 1, 1, 1], 3).mark_answer(0, 0, PenMarkKind::Tick), 3);
        send(&keeper, &pile, &both).is(303);
        // The first sheet's third item has no tick. A person sees its row, and finds a mark beside the second box.
        let asked = keeper.get(&format!("{pile}?ask=next")).ok().shows("pile-why-unanswered");
        let page =
            asked.form_ending("/settle").press("mark", "step-2").is(303).follow().ok().says("有1份勾了“在手机上答过”");
        let sums = || crate::survey::sums(town, &survey);
        let form = page.hides("路好不好走 1 1 0 0 0").form_ending("/confirm");
        form.clone().set("sheets", "很多").send().is(422);
        form.clone().set("sheets", "4").send().is(422).says("照片有3张");
        assert_eq!(sums().sheets, 0);
        let form = form.set("sheets", "３");
        form.send().is(303).follow().ok().says("已登记2个");
        form.send().is(303);
        send(&keeper, &pile, &first).is(422).shows("refusal-pile-again");
        let boxes = ["gain", "happiness", "security", "own1"].map(|name| sums().counters[name].boxes.clone());
        assert_eq!(boxes, [[0, 0, 1, 0, 1], [0, 0, 1, 1, 0], [0, 1, 1, 0, 0], [1, 1, 0, 0, 0]]);
        assert_eq!(kept(town), (0, 0));

        let again = send(&keeper, &pile, &paper.photo(&beside, 9)).is(303).follow().ok();
        press(&again.shows("pile-twin"), "remove", "all");

        // Starting again deletes what waits and nothing that was entered.
        let page = send(&keeper, &pile, &paper.photo(&steps([2, 2, 2, 2], 5), 5)).is(303).follow().ok();
        press(&page, "remove", "all").hides("拍了1张");
        assert_eq!((sums().sheets, kept(town)), (2, (0, 0)));
        town.at("2026-06-01 9:00");
        committee(town).get(&format!("{survey}/keep")).ok().form_ending("/close").send().is(303);
        assert!(
            crate::survey::ids(town, "SELECT id FROM pile_photo WHERE county_id = $1").is_empty(),
            "no strokes stay"
        );
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn signatures_without_ticks_take_one_question() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 8);
        let pages = print(town, &keeper, &format!("{meeting}/sign-in"));
        let photo = pages[0].photo(&(0..5).fold(SimulatedHandwriting::default(), SimulatedHandwriting::sign_row), 1);
        let asked = send(&keeper, &format!("{meeting}/photos"), &photo).is(303).follow().click("有1处识别不清").ok();
        let one = asked.says("有5行签了名").hides("西巷6号").click("西巷2号").ok();
        let rest = press(&one, "mark", "proxy").says("有4行签了名");
        press(&rest, "signers", "came").says("到了4，委托1，没到3");
    });
}

#[test]
fn a_person_reads_several_answers_that_missed_their_boxes() {
    on_both(|town| {
        let keeper = committee(town);
        households(town, 12);
        let text = "赶集\n1. 买什么？[多选题]\n□种子 □农具 □衣服 □水果";
        let draft = crate::field_survey::paste_form(&keeper).set("text", text).send().is(303);
        let survey = draft.location().trim_end_matches("/keep").to_owned();
        let plan = crate::field_survey::host_form(&keeper, &survey, "/open");
        plan.set("coverage", "all").set("from", &town.today().to_string()).send().is(303);
        let paper = print(town, &keeper, &format!("{survey}/sheet")).remove(0);
        let visit = keeper.get(&format!("{survey}/visit")).ok().form_ending("/visit");
        visit.clone().tick("household", visit.boxes()[0].1).set("outcome", "handed_out").send().is(303);
        let (x, y) = paper.0.groups[1].boxes[2].centre();
        let filled = SimulatedHandwriting::default().mark_answer(1, 0, PenMarkKind::Tick);
        let photo = paper.photo(&filled.mark_at((x + 8.0, y), PenMarkKind::Tick), 1);
        let asked = send(&keeper, &format!("{survey}/photos"), &photo).is(303).follow().click("有1处识别不清").ok();
        let form = asked.form_ending("/settle").tick("answers", "ticked").tick("answers", "step-3");
        form.press("mark", "chosen").is(303).follow().ok().form_ending("/confirm").set("sheets", "1").send().is(303);
        let sums = crate::survey::sums(town, &survey);
        assert_eq!(sums.counters.values().next().unwrap().boxes, [1, 0, 1, 0]);
    });
}
