//! A priority vote: people tick, change their mind, or take a sheet of paper; the money is shared out; names and ballots part; and a stranger
//! counts again from the two files that everybody can load.

use crate::page::Visitor;
use crate::resolution::committee;
use crate::survey::{households, ids};
use crate::town::{Town, on_both};
use civic::decide::poll::{PaperBallot, PollForm, create_poll, parse_option_lines};
use civic::decide::poll_paper::{BallotCounterRole, PaperBallotCounts};
use civic::evaluate::survey::SamplingFrame;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::time::Day;
use count::command::Command;
use count::said::Lang;
use uuid::Uuid;

const OPTIONS: &str =
    "东头路灯，12000，太阳能\n老井加盖，9000\n塘边护栏，15,000，60米\n晒谷场补平，18000\n公厕改造，24000";

/// A vote of ten days that begins today; its path.
pub fn made(who: &Visitor, number: &str) -> String {
    asked(who, number, OPTIONS, "60000")
}

/// A vote with these options and this sum; its path.
pub fn asked(who: &Visitor, number: &str, options: &str, budget: &str) -> String {
    let form = who.get(&format!("/m/{number}/poll")).ok().form_ending("/poll");
    let form = form.set("title", "今年6万元，先办哪几件").set("budget", budget).set("options", options);
    let form = form.set("decided_by", "塆会").set("frame", "household");
    form.send().is(303).location().to_owned()
}

/// One that ended before today and was counted from paper; its path.
pub fn counted(town: &Town, who: &Visitor, number: &str) -> String {
    over(town, who, number, "路灯，12000\n护栏，15000\n公厕，24000")
}

/// One of six ballots for either of two things that cost the same, with money for one; its path.
pub fn tied(town: &Town, who: &Visitor, number: &str) -> String {
    over(town, who, number, "东头路灯，30000\n西头路灯，30000")
}

/// One of twelve sheets that tick the options in turn.
fn over(town: &Town, who: &Visitor, number: &str, options: &'static str) -> String {
    let now = town.now();
    let number = civic::lifecycle::code::PublicNumber::parse(number).unwrap();
    let [before, last] = [-9, -1].map(|days| town.today().plus_days(days));
    let id = town.id();
    town.deed(move |deed| {
        let matter = store::lifecycle::matter::get_by_number(deed.tx, &number)?;
        let form = PollForm {
            title: "去年剩的钱先办哪件",
            budget: "30000",
            frame: SamplingFrame::Household,
            decided_by: "塆会",
            from: before,
            until: last,
        };
        let new = |one| match one {
            civic::decide::poll::ParsedOptionLine::New(option) => option,
            civic::decide::poll::ParsedOptionLine::Of(..) => unreachable!(),
        };
        let options: Vec<_> = parse_option_lines(options).unwrap().into_iter().map(new).collect();
        let n = options.len();
        let poll = create_poll(&matter, &form, options, 40, (id, now, before)).unwrap();
        deed.insert(&poll, AuditVerb::Create)?;
        let sheet = |at: usize| PaperBallot { id: Uuid::new_v4(), picks: vec![1 + at % n] };
        for teller in [BallotCounterRole::Keeper, BallotCounterRole::Checker] {
            store::decide::poll_paper::insert_typed_ballots(
                deed.tx,
                id,
                teller,
                &(0..12).map(sheet).collect::<Vec<_>>(),
            )?;
        }
        store::decide::poll_paper::upsert_counts(
            deed.tx,
            id,
            &PaperBallotCounts { out: Some(12), back: Some(12), ..PaperBallotCounts::default() },
        )
    });
    who.get(&format!("/polls/{id}/keep")).ok().form_ending("/close").send().is(303).location().to_owned()
}

/// Ticks just these things, by their places.
pub fn vote(who: &Visitor, poll: &str, picks: &[usize]) -> crate::page::Page {
    let form = who.get(&format!("{poll}/ballot")).ok().form_ending("/ballot");
    let boxes: Vec<String> = form.boxes().into_iter().map(|(_, value)| value.to_owned()).collect();
    let form = boxes.iter().fold(form, |form, value| form.untick("pick", value));
    picks.iter().fold(form, |form, pick| form.tick("pick", &pick.to_string())).send()
}

/// The keeper tries to hand a sheet to the first person of that name.
pub fn hand_out(keeper: &Visitor, poll: &str, name: &str) -> crate::page::Page {
    keeper.get(&format!("{poll}/keep?q={name}")).ok().form_ending("/paper").send()
}

/// The keeper types sheets.
pub fn type_in(keeper: &Visitor, poll: &str, lines: &str) -> crate::page::Page {
    keeper.get(&format!("{poll}/keep")).ok().form_ending("/sheets").set("sheets", lines).send()
}

/// A second person saw these sheets go out and come back, and types them.
pub fn check(town: &Town, poll: &str, lines: &str) -> crate::page::Page {
    let page = town.staff(StaffRole::Supervision, town.village).get(&format!("{poll}/check")).ok();
    let n = lines.lines().count().to_string();
    page.form_ending("/witness").set("went_out", &n).set("came_back", &n).tick("present", "1").send().is(303);
    page.form_ending("/check").set("sheets", lines).send().is(303)
}

/// The keeper presses "count".
pub fn close(town: &Town, poll: &str) -> crate::page::Page {
    committee(town).get(&format!("{poll}/keep")).ok().form_ending("/close").send()
}

/// What somebody gets who has nothing but the two files.
pub fn recount(town: &Town, poll: &str) -> (u8, String) {
    let load = |name: &str| town.visitor().get(&format!("{poll}/{name}")).ok().html().into_bytes();
    let files = [("ballots.pb", load("ballots.pb")), ("result.json", load("result.json"))];
    let read = |path: &str| {
        let found = files.iter().find(|(name, _)| path.ends_with(name));
        found.map(|(_, bytes)| bytes.clone()).ok_or_else(|| "no such file".to_owned())
    };
    let checked = Command::typed(["verify", "result.json", "ballots.pb"]).unwrap().run(Lang::En, &read);
    let again = Command::typed(["recount", "result.json", "--inputs", "."]).unwrap().run(Lang::En, &read);
    (checked.code.max(again.code), checked.out + &again.out + &again.err)
}

#[test]
fn people_tick_what_comes_first_and_a_stranger_counts_again() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "今年的钱先办哪几件");
        let who = committee(town);
        let people = households(town, 13);
        let form = || who.get(&format!("/m/{number}/poll")).ok().form_ending("/poll");
        let typed = form().set("title", "先办哪几件").set("budget", "60000").set("decided_by", "塆会");
        typed.clone().set("options", "路灯，12000\n护栏").send().is(422).says("第2行无法识别");
        typed.clone().set("options", "路灯，12000").send().is(422).shows("refusal-poll-options");
        typed.clone().set("options", "路灯，12000\nZX-2026-999，5").send().is(422).says("编号ZX-2026-999找不到");
        typed.set("options", OPTIONS).set("budget", "很多").send().is(422).shows("refusal-poll-budget");
        let poll = made(&who, &number);
        town.visitor().get(&format!("/m/{number}")).ok().shows("poll-say-asked");
        let stage = people[0].get("/p/429990101201-H01/stages/decide").ok();
        stage.says("投票：今年6万元，先办哪几件");

        // Who lives elsewhere is not asked, and who is nobody yet is asked to sign in.
        let elsewhere = town.household(town.village_2, "外村1号");
        town.resident(town.villager(town.village_2, elsewhere, "石大山")).get(&format!("{poll}/ballot")).is(403);
        town.visitor().get(&format!("{poll}/ballot")).is(303);

        // Eight want the lamps, the well and the fence, two of them the threshing ground too; three want only the privy.
        vote(&people[0], &poll, &[]).is(422).shows("refusal-poll-nothing");
        vote(&people[0], &poll, &[5]).is(303);
        people[0].get(&format!("{poll}?voted=1")).ok().says("收到了");
        // A change of mind takes the place of the first ballot.
        people[0].get(&format!("{poll}/ballot")).ok().shows("poll-before");
        for one in &people[..6] {
            vote(one, &poll, &[1, 2, 3]).is(303);
        }
        for one in &people[6..8] {
            vote(one, &poll, &[1, 2, 3, 4]).is(303);
        }
        for one in &people[8..11] {
            vote(one, &poll, &[5]).is(303);
        }
        town.visitor().get(&poll).ok().omits("poll-result-title");
        town.visitor().get(&format!("{poll}/ballots.pb")).is(404);

        // A sheet of paper instead: from then on a page takes no ballot of that household.
        let sheet = |name: &str| hand_out(&who, &poll, name);
        let ballot = |at: usize| people[at].get(&format!("{poll}/ballot")).ok();
        let open_form = ballot(11).form_ending("/ballot").tick("pick", "1");
        ballot(10).form_ending("/withdraw").send().is(303).follow().says("撤回了");
        sheet("柳春11").is(303);
        sheet("柳春12").is(303);
        sheet("柳春12").is(422).shows("refusal-poll-on-paper");
        open_form.send().is(422).shows("refusal-poll-on-paper");
        crate::opening::write_down(town);
        people[10].get("/mine/openings").ok().shows("opened-other");
        town.visitor().get(&format!("{poll}/sheet")).ok().shows("poll-sheet-how").says("塘边护栏");
        let typed_in = |lines: &str| who.get(&format!("{poll}/keep")).ok().form_ending("/sheets").set("sheets", lines);
        typed_in("1 2\n9").send().is(422).says("第2行无法识别");
        typed_in("1\n2\n3").send().is(422).says("共发出2张");
        typed_in("２，４\n4").send().is(303);
        check(town, &poll, "4\n2 4");

        // Nobody counts before the last day is over.
        let hand = [("csrf", who.csrf()), ("form", town.id::<()>().to_string())];
        let hand = hand.each_ref().map(|(name, value)| (*name, value.as_str()));
        who.post(&format!("{poll}/close"), &hand).is(422).shows("refusal-poll-running");
        town.at("2026-05-01 9:00");
        let who = committee(town);
        open_form.send().is(422).omits("poll-before").says("已经截止了");
        who.get(&format!("{poll}/keep")).ok().form_ending("/close").send().is(303);
        let shown = town.visitor().get(&poll).ok().shows("poll-stamp-in").says("东头路灯").says("塆会定了才算数");
        shown.says("户交了票").shows("poll-stamp-out");
        town.visitor().get(&format!("/m/{number}")).ok().shows("poll-say-counted");

        // Names and ballots have parted, and the files are enough to count again.
        assert!(ids(town, "SELECT voter_id FROM poll_ballot WHERE county_id = $1").is_empty());
        let (code, said) = recount(town, &poll);
        assert_eq!(code, 0, "{said}");
        let file = town.visitor().get(&format!("{poll}/ballots.pb")).ok().html();
        assert!(file.contains("num_votes;12") && !file.contains("柳春"), "{file}");
        let page = town.visitor().get(&format!("{poll}/recount")).ok().html();
        assert!(page.contains("wugong.budget-certificate/1") && page.contains("recount-"), "the page checks by itself");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn equals_that_all_win_need_no_lot() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "今年的钱先办哪几件");
        let poll = over(town, &committee(town), &number, "井盖，10000\n路灯，10000\n护栏，10000");
        town.visitor().get(&poll).ok().says("选出3件").omits("poll-tied");
        let (code, said) = recount(town, &poll);
        assert_eq!(code, 0, "{said}");
    });
}

#[test]
fn equals_wait_for_a_number_that_everybody_saw() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "今年的钱先办哪几件");
        let people = households(town, 10);
        let poll = asked(&committee(town), &number, "东头路灯，10000\n西头路灯，10000", "10000");
        for (at, one) in people.iter().enumerate() {
            vote(one, &poll, &[1 + at % 2]).is(303);
        }
        town.at("2026-05-01 9:00");
        let who = committee(town);
        who.get(&format!("{poll}/keep")).ok().form_ending("/close").send().is(303);
        town.visitor().get(&poll).ok().shows("poll-tied").hides("办成1件");
        // The ballots stand before the number is drawn.
        town.visitor().get(&format!("{poll}/ballots.pb")).ok();
        let lot = |drawn: &str| who.get(&format!("{poll}/keep")).ok().form_ending("/lot").set("lot", drawn).send();
        lot("三个球").is(422).shows("refusal-poll-lot");
        lot("417").is(303);
        town.visitor().get(&poll).ok().says("选出1件").says("当众摸出的号417");
        let (code, said) = recount(town, &poll);
        assert_eq!(code, 0, "{said}");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn of_few_ballots_nothing_is_shown_or_kept_and_nobody_has_to_press_a_button() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "今年的钱先办哪几件");
        let people = households(town, 9);
        let poll = made(&committee(town), &number);
        for one in &people {
            vote(one, &poll, &[1, 2]).is(303);
        }
        let worker = || wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        let left = || ids(town, "SELECT voter_id FROM poll_ballot WHERE county_id = $1").len();
        let last: Day = town.today().plus_days(10);
        town.at(&format!("{} 9:00", last.plus_days(14)));
        worker();
        assert_eq!(left(), 9, "the keeper has two weeks for the sheets of paper");
        town.at(&format!("{} 9:00", last.plus_days(15)));
        worker();
        assert_eq!(left(), 0);
        town.visitor().get(&poll).ok().says("收到的票不足10张").omits("poll-result-title");
        town.visitor().get(&format!("{poll}/result.json")).is(404);
        assert!(ids(town, "SELECT poll_id FROM poll_file WHERE county_id = $1").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_file_of_ballots_says_when_the_money_is_enough_for_all() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "剩的钱");
        let poll = over(town, &committee(town), &number, "路灯，12000\n护栏，18000");
        let file = town.visitor().get(&format!("{poll}/ballots.pb")).ok().html();
        assert!(file.contains("\nfully_funded;1\n") && file.contains("\nunit;竹溪村"), "{file}");
        assert_eq!(recount(town, &poll).0, 0);
    });
}

#[test]
fn a_result_stands_on_the_residents_home_for_three_weeks() {
    on_both(|town| {
        counted(town, &committee(town), &town.public_matter(town.village, "先办哪件"));
        let resident = town.villager(town.hamlet, town.household(town.hamlet, "1号"), "柳建平");

        town.resident(resident).get("/").ok().says("去年剩的钱先办哪件");
        town.wait_minutes(21 * 24 * 60);
        town.resident(resident).get("/").ok().hides("去年剩的钱先办哪件");
    });
}
