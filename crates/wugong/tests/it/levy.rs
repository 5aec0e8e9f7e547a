//! Levies over HTTP: from the county's caps to the rest in the purse, and the signatures that come back by camera.

use crate::bodies::{count, open, people, put};
use crate::cash::{self, project_id, yuan};
use crate::cash_files;
use crate::meeting::{address, call_form};
use crate::page::{Form, Page, Visitor};
use crate::resolution::{committee, photo};
use crate::room::come;
use crate::town::{Town, on_both};
use civic::build::closing::ProjectClosingRefusal;
use civic::build::project::{Project, ProjectState};
use civic::cash::levy::{
    DueTotals, Levy, LevyReliefKind, LevyReliefRequest, LevyState, MoneyAndDays, Receipt, ReceiptPayment, ReceiptState,
    ReliefState,
};
use civic::cash::purse::FundPurpose;
use civic::decide::meeting::{Meeting, MeetingState};
use civic::decide::resolution::{Resolution, ResolutionState};
use civic::id::{HouseholdId, LevyId};
use civic::people::household::Household;
use civic::people::membership::MembershipKind;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::DecisionBody;
use scan::synthetic::{self, PenMarkKind, SimulatedHandwriting};
use store::cash::levy::{self, due};
use store::files::{self, FileKind, FileRow};

/// The county confirms 20 yuan and 10 days, and 45 yuan for a day of 2026.
pub fn confirm_caps(town: &Town) {
    let root = town.read(|tx| Ok(store::people::place::get_root(tx)?.id));
    let form = town
        .staff(StaffRole::County, root)
        .get("/overlays/levy")
        .ok()
        .form("/overlays/levy")
        .set("source", "省政府令第1号");
    form.send().is(422).shows("overlay-levy-no-cap");
    let form = form.set("cap", "20").set("cap-days", "10").set("price", "45").set("price-year", "2026");
    form.clone().set("men", "61").set("posting", "6").send().is(422).says("19到60").says("7到366");
    form.send().ok().says("每人最多20元").form("/overlays/levy").press("step", "adopt").is(303);
}

pub fn plan(who: &Visitor, number: &str, each: &str) -> Form {
    let form = who.get(&format!("/m/{number}/levies/new")).ok().form_ending("/levies/new");
    let form = form.set("spot", "西巷口到祠堂").set("scale", "长180米").set("upkeep", "理事会轮流扫").set("each", each);
    let form = form.set("from", "2026-04-12").set("until", "2026-08-31").set("collective", "4.4万");
    form.set("keeper", "报账员").set("checkers", "监委会三人").tick("lawful", "1")
}

/// Sends a plan; the path of its levy.
pub fn drafted(form: Form) -> String {
    form.send().is(303).location().trim_end_matches("/keep").to_owned()
}

/// The form of a page that sends this `step`.
#[track_caller]
pub fn form_of(page: Page, step: &str) -> Form {
    let page = page.ok();
    let form = page.forms().into_iter().find(|form| form.value("step") == Some(step));
    form.unwrap_or_else(|| panic!("no form {step}: {}", page.text()))
}

#[track_caller]
pub fn keep(who: &Visitor, levy: &str, step: &str) -> Form {
    form_of(who.get(&format!("{levy}/keep")), step)
}

fn id_of(levy: &str) -> LevyId {
    LevyId::parse(levy.trim_start_matches("/levies/")).unwrap()
}

fn typed(who: &Visitor, levy: &str, homes: &[HouseholdId], day: &str) -> Page {
    let page = who.get(&format!("{levy}/households")).ok();
    let form = page.forms().into_iter().find(|form| form.writes() && form.action.ends_with("/households")).unwrap();
    homes.iter().fold(form, |form, home| form.set(&format!("opinion-{home}"), "agree")).set("day", day).send()
}

/// The paths of a posted levy for the matrix.
pub struct Laid {
    pub path: String,
    pub household: String,
    pub receipt: String,
    pub relief: String,
}

/// A posted levy of 柳塆 with one receipt and one request, each with a photo.
pub fn laid(town: &Town) -> Laid {
    confirm_caps(town);
    let home = town.household(town.hamlet, "塘边1号");
    town.villager(town.hamlet, home, "塘边人");
    let (who, by) = (committee(town), town.staff_account(StaffRole::Committee, town.village));
    let path = drafted(plan(&who, &town.public_matter(town.hamlet, "门口塘清淤"), "15"));
    keep(&who, &path, "post").send().is(303);
    let (id, bytes) = (id_of(&path), photo(77));
    let (digest, bytes_len) = (town.app.setup().files.save(&bytes).unwrap(), i64::try_from(bytes.len()).unwrap());
    let (household, receipt, relief) = town.deed(move |deed| {
        let (own, on) = (due::get_by_household(deed.tx, id, home)?, deed.today);
        let file = FileRow {
            id: deed.new_id(),
            digest,
            media_type: "image/jpeg".into(),
            bytes_len,
            kind: FileKind::Scan,
            created_at: deed.now,
        };
        files::insert(deed.tx, &file)?;
        let (matter, photo) = (own.matter, Some(file.id));
        let paid = ReceiptPayment::Labour {
            days: civic::build::workday::Workdays::from_quarter_days(0),
            task: "清淤".into(),
        };
        let state = ReceiptState::Entered;
        let receipt = Receipt {
            id: deed.new_id(),
            levy: id,
            matter,
            due: own.id,
            paid,
            on,
            photo,
            state,
            entered_by: by,
            checked_by: None,
            reason: None,
            version: 1,
        };
        deed.insert(&receipt, AuditVerb::Create)?;
        let (less, instead, state) =
            (MoneyAndDays { money: yuan("5"), ..MoneyAndDays::default() }, yuan("0"), ReliefState::Asked);
        let relief = LevyReliefRequest {
            id: deed.new_id(),
            levy: id,
            matter,
            due: own.id,
            kind: LevyReliefKind::Money,
            less,
            instead,
            photo,
            asked_on: on,
            state,
            meeting: None,
            version: 1,
        };
        deed.insert(&relief, AuditVerb::Create)?;
        Ok((own.household, receipt.id, relief.id))
    });
    Laid {
        path,
        household: household.to_string(),
        receipt: format!("/receipts/{receipt}/photo"),
        relief: format!("/reliefs/{relief}/photo"),
    }
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_levy_goes_from_the_countys_caps_to_its_rest_and_never_shows_who_has_not_paid() {
    on_both(|town| {
        let folk = people(town, town.hamlet, MembershipKind::Villager, 12);
        let homes: Vec<HouseholdId> = folk.iter().map(|(home, _)| *home).collect();
        let ((who, number), anybody) = (crate::meeting::topic(town), town.visitor());
        let supervision = town.staff(StaffRole::Supervision, town.village);
        anybody.get(&format!("/m/{number}")).ok().omits("levy-title");
        who.get(&format!("/m/{number}")).ok().choose("levy-title").ok().says("农业法第73条").says("还没有确认");
        plan(&who, &number, "15").send().is(422).says("还没有确认筹资筹劳的上限");
        confirm_caps(town);
        plan(&who, &number, "20.01").send().is(422).says("每人一年最多20元").says("省政府令第1号");
        plan(&who, &number, "很多").set("until", "2027-01-01").send().is(422).says("请填金额").says("同一年");
        let levy = drafted(plan(&who, &number, "15").set("each_days", "2"));
        let home = |n: usize| format!("{levy}/households/{}", homes[n]);
        supervision.get(&levy).is(403);

        // Two labourers and one exemption: nine pay 135 yuan, two work four days.
        keep(&who, &levy, "post").send().is(422).says("还没有勾劳力");
        let ticks = who.get(&format!("{levy}/labourers")).ok().form_ending("/labourers");
        ticks.tick("labourer", &folk[0].1.to_string()).tick("labourer", &folk[1].1.to_string()).send().is(303);
        form_of(who.get(&home(2)), "marks").set(&format!("code-{}", folk[2].1), "a").send().is(303);
        keep(&who, &levy, "post").send().is(303);
        let public = anybody.get(&levy).ok().says("9人，每人15元，共135元").says("2个劳力").says("44,135元");
        public.says("人数少，不公布").says("现在不用交").hides("葛长").omits("roll-label-hint");
        anybody.get(&format!("/m/{number}/body")).ok().says("要各户出钱或出工");
        let other = town.public_matter(town.hamlet, "村口装路灯");
        plan(&who, &other, "5.01").send().is(422).says("每人最多还能筹5元");

        // Signatures, an objection and two requests.
        let (first, second, mine) = (town.resident(folk[0].1), town.resident(folk[3].1), format!("/mine{levy}"));
        first.get(&mine).ok().says("填几个工").omits("levy-less-hint-money");
        second.get(&mine).ok().says("填几元").omits("levy-less-hint-days");
        form_of(first.get(&mine), "sign").set("opinion", "agree").send().is(303).follow().says("本户在网上签的");
        typed(&who, &levy, &homes[1..6], "2026-04-11").is(422).says("不能早于");
        typed(&who, &levy, &homes[1..6], "2026-04-12").is(303).follow().says("同意5").says("网上签的：1户");
        anybody.get(&format!("{levy}/object")).ok().form_ending("/object").set("text", "十五块太多").send().is(303);
        form_of(first.get(&mine), "relief")
            .set("kind", "instead")
            .set("amount", "1")
            .send()
            .is(303)
            .follow()
            .says("折45元");
        let too_large = form_of(second.get(&mine), "relief").set("kind", "money").set("amount", "16");
        too_large.send().is(422).says("最多15元").shows("refusal-levy-relief-money-over").omits("purse-gifts");
        form_of(second.get(&mine), "relief").set("kind", "money").set("amount", "5").send().is(303);
        form_of(who.get(&home(1)), "relief").set("kind", "instead").set("amount", "2").send().is(422).says("不能强迫");

        let called = call_form(&who, &number, "2026-04-12", "2026-04-20").send().is(303);
        let meeting = address(&called);
        town.at("2026-04-20 19:30");
        open(&who, &meeting);
        come(&who, &meeting, 10);
        put(&who, &meeting);
        who.get(&home(0)).ok().shows("levy-meeting-none").hides("granted");
        let stale = form_of(first.get(&mine), "sign");
        count(&who, &meeting, [9, 1, 0]).send().is(303);
        stale.set("opinion", "disagree").send().is(422).says("已经表决了");
        first.get(&mine).ok().says("会上已经表决").omits("levy-sign-send");
        town.staff(StaffRole::Supervision, town.village)
            .get(&levy)
            .choose("levy-signature-check")
            .ok()
            .says("本户在网上签的");
        who.get(&format!("/m/{number}/resolve")).ok().form_ending("/resolve").set("who_acts", "村委会").send().is(303);
        let waiting = || who.get(&format!("{levy}/keep")).ok();
        waiting().says("1条异议没有答复");
        let answer = who.get(&levy).ok().click("去答复").ok();
        let answer = answer.forms().into_iter().find(|form| form.action.starts_with("/objections/")).unwrap();
        answer.set("answer", "有困难可以申请减免。").set("outcome", "stays").send().is(303);
        waiting().says("签字同意的不够，要有7户");
        typed(&who, &levy, &homes[6..7], "2026-04-19").is(303);
        keep(&who, &levy, "adopt").send().is(303).follow().omits("levy-step-agreed-enough").hides("7户");
        for n in [0, 3] {
            let forms = who.get(&home(n)).ok().forms();
            let form = forms.into_iter().find(|form| form.buttons().contains(&("verdict", "granted"))).unwrap();
            let meeting = form.values("meeting")[1].to_owned();
            form.set("meeting", &meeting).press("verdict", "granted").is(303);
        }

        let relieved = anybody.get(&levy).ok().says("9人，每人15元，共135元。").says("实际应出175元");
        relieved.says("每人2个工，共4个工。").says("实际应出3个工");

        // Township, the county's seven working days, and the start.
        let root = town.read(|tx| Ok(store::people::place::get_root(tx)?.id));
        let (township, county) = (town.staff(StaffRole::Township, town.township), town.staff(StaffRole::County, root));
        township.get("/work").ok().says("初审筹资筹劳");
        form_of(township.get(&format!("{levy}/review")), "pass")
            .send()
            .is(303)
            .follow()
            .says("户数够了")
            .says("应在2026年4月29日前答复");
        town.at("2026-04-30 9:00");
        anybody.get(&levy).ok().says("还没有答复。现在不用交");
        let approve = form_of(county.get(&format!("{levy}/approve")), "pass");
        approve.send().is(422);
        approve.set("document", "嘉农负〔2026〕3号").send().is(303);
        let project = crate::project::publish(&who, &crate::project::draft(&who, &number, ""));
        let (earmark, works) = (FundPurpose::Levy(project_id(&project)), project_id(&project));
        keep(&who, &levy, "start").send().is(422);
        let book = cash::opened(town, "0");
        keep(&who, &levy, "start").send().is(303);
        anybody.get(&project).ok().says("一事一议筹资").says("嘉农负〔2026〕3号");

        // Receipts.
        let receipt = |n: usize, amount: &str, number: &str, shade: u8| {
            let form = form_of(who.get(&home(n)), "money").set("amount", amount).set("number", number);
            form.upload("photo", "r.jpg", "image/jpeg", &photo(shade)).send()
        };
        form_of(who.get(&home(0)), "money")
            .set("amount", "45")
            .set("number", "0012")
            .send()
            .is(422)
            .shows("refusal-levy-no-photo");
        receipt(0, "45.01", "0012", 10).is(422).says("最多45元");
        receipt(0, "45", "0012", 10).is(303);
        receipt(3, "10", "No. ００１２", 90).is(422).says("收据0012已经记过了");
        receipt(3, "10", "0013", 10).is(422).says("这张照片用过了");
        receipt(3, "10", "0013", 90).is(303);
        receipt(4, "15", "0014", 170).is(303);
        form_of(who.get(&home(1)), "labour").set("amount", "2").set("task", "抬石头").send().is(303);
        assert_eq!(book.free(town, earmark), yuan("0"));
        who.get(&format!("{levy}/keep")).says("还有4条").omits("levy-close-send");
        who.force(&format!("{levy}/keep"), &[("step", "close")]).is(422).says("还有4条");
        let checks = format!("{levy}/checks");
        for _ in 0..4 {
            let form = supervision
                .get(&checks)
                .ok()
                .forms()
                .into_iter()
                .find(|form| form.buttons().iter().any(|(name, _)| *name == "confirm"))
                .unwrap();
            let id = form.buttons().iter().find(|(name, _)| *name == "confirm").unwrap().1.to_owned();
            form.press("confirm", &id).is(303);
        }
        assert_eq!(book.free(town, earmark), yuan("70"));
        // A label is found as it is written, although a number is read in capitals and without spaces.
        let payer = homes[4];
        town.deed(move |deed| {
            let renamed = Household { label: "西巷5号 b座".into(), ..deed.get(payer)? };
            deed.update(&renamed, AuditVerb::Change).map(drop)
        });
        let search = supervision.get(&checks).ok().hides("收据0014").form(&checks);
        search.set("q", "西巷5号 b座").send().ok().says("收据0014").hides("收据0013");
        let found = supervision.get(&format!("{checks}?q=0014")).ok().says("西巷5号");
        found
            .forms()
            .into_iter()
            .find(|form| form.value("step").is_some())
            .unwrap()
            .set("reason", "记错了户")
            .send()
            .is(303);
        assert_eq!(book.free(town, earmark), yuan("55"));
        let totals = town.read(move |tx| levy::sum_by_project(tx, works));
        assert_eq!((totals.levied, totals.paid), (yuan("175"), yuan("55")));
        assert_eq!((totals.days_levied.to_string(), totals.days_done.to_string()), ("3".to_owned(), "2".to_owned()));
        second.get(&mine).ok().says("应出 10元").says("收据0013").says("不是收据").hides("0012");
        who.get(&format!("{levy}/households")).ok().hides("15元").omits("levy-own-exemption");
        for page in [levy.clone(), format!("{levy}/sheet"), book.path()] {
            anybody.get(&page).ok().hides("西巷1号").hides("葛长").hides("0012");
        }
        assert!(anybody.get(&format!("{levy}/sheet?as=pdf")).ok().bytes.starts_with(b"%PDF"));
        supervision.get(&home(0)).is(403);

        // A later exemption is a draft of its own, and the draft of the adopted sum stays.
        form_of(who.get(&home(5)), "marks").set(&format!("code-{}", folk[5].1), "a").send().is(303);
        let drafts = cash_files::sheet(&cash_files::file(&township, book, "drafts"), 0).0;
        cash_files::holds(&drafts, &["|175|", "筹资减免或调整"]);

        let own: LevyId = id_of(&levy);
        let adopted = town.read(move |tx| tx.get(own)).adopted.unwrap().0;
        let load = || town.read(move |tx| tx.get(adopted));
        let set_state = |state| {
            let changed = Resolution { state, ..load() };
            town.deed(move |deed| deed.update(&changed, AuditVerb::Change).map(drop));
        };
        let state = load().state;
        set_state(ResolutionState::Void);
        for page in [anybody.get(&levy), anybody.get(&format!("{levy}/sheet")), second.get(&mine), who.get(&home(5))] {
            let tag = format!("{}</span>", town.app.locale(app::Lang::Zh).t("levy-state-collecting"));
            assert!(!page.html().contains(&tag));
            page.ok().says("不能再收").omits("levy-money-text").omits("levy-own-open");
        }
        for list in ["/levies", "/mine/levies"] {
            second.get(list).ok().says("已失效").omits("levy-state-collecting");
        }
        set_state(state);

        // Case A3: the rest holds the final account up until a meeting has decided.
        let gaps = || town.read(move |tx| levy::list_closing_blockers(tx, works));
        assert_eq!(gaps(), [ProjectClosingRefusal::LevyOpen]);
        book.pay(town, earmark, "44");
        keep(&who, &levy, "close").send().is(303);
        assert_eq!(gaps(), [ProjectClosingRefusal::LevyRest { money: yuan("11") }]);
        set_state(ResolutionState::Void);
        anybody.get(&levy).ok().says("已失效");
        set_state(state);
        let matter = load().matter;
        let elsewhere = town.passed(DecisionBody::GroupMeeting, "2026-04-30", 35);
        let first_vote = crate::passed::Passed { number: number.clone(), matter, ..elsewhere };
        let later = town.passed_again(&first_vote, town.today(), "筹资剩下的退给各户");
        let later = crate::resolution::resolve_without_sum(&who, &later);
        let fields = [("step", "rest"), ("use", "back"), ("resolution", later.trim_start_matches("/r/"))];
        let rest_by_hand = || who.force(&format!("{levy}/keep"), &fields);
        who.get(&format!("{levy}/keep")).ok().offers_no("/keep");
        rest_by_hand().is(422).says("工程还没完");
        town.deed(move |deed| {
            let built = Project { state: ProjectState::Built, built_on: Some(deed.today), ..deed.get(works)? };
            deed.update(&built, AuditVerb::Change).map(drop)
        });

        // The scheme gives two fifths of what the levy raised. That is the 55 yuan that came, not the sum that was levied.
        town.activate("award-schemes", 1, town.township, "2026-01-01");
        let links = who.get(&format!("{project}/award")).ok().links("按这个办法申报");
        let form = who.get(links.iter().find(|link| link.ends_with("R-A-1-above")).unwrap()).ok().form_ending("/claim");
        let claim = form.set("account", "collective").set("account_name", "竹溪村集体").send().is(303);
        township.get(claim.location()).ok().form_ending("/approve").send().is(303);
        anybody.get(claim.location()).ok().says("已批准").says("22元").hides("西巷1号");
        let claim = town.read(move |tx| store::build::claim::list_by_project(tx, works)).remove(0);
        assert_eq!((claim.base, claim.award), (yuan("55"), yuan("22")));
        assert_eq!(claim.known.levy, Some((totals.paid, totals.days_done)));
        assert_eq!(claim.known.others.map(|others| others.money), Some(yuan("55")));

        // While a levy of the whole village shares the purse, the hamlet's meeting cannot dispose of the rest.
        let (wider, place): (LevyId, _) = (town.id(), town.village);
        town.deed(move |deed| {
            let second = Levy {
                id: wider,
                place,
                sums: DueTotals::default(),
                changes: Vec::new(),
                version: 1,
                ..deed.get(own)?
            };
            deed.insert(&second, AuditVerb::Create)
        });
        who.get(&format!("{levy}/keep")).ok().offers_no("/keep");
        rest_by_hand().is(422).says("适用于所有出资的户");
        town.deed(move |deed| {
            let ended = Levy { state: LevyState::Ended, project: None, started_on: None, ..deed.get(wider)? };
            deed.update(&ended, AuditVerb::End).map(drop)
        });
        let rest = keep(&who, &levy, "rest").set("use", "back");
        rest.send().is(422).shows("levy-rest-choose");
        let refund = rest.set("resolution", later.trim_start_matches("/r/")).send().is(303);
        refund.follow().says("奖补从22元变成17.60元");
        crate::bill::pay_refund(town, &refund);
        anybody.get(&format!("/claims/{}", claim.id)).ok().says("重算后暂定17.60元");
        committee(town).get(&format!("/levies/{own}")).says("剩下的11元").says("依据的决议：");
        assert_eq!((gaps(), book.free(town, earmark)), (Vec::new(), yuan("0")));
        first.get(&mine).ok().says("已退还 9元").omits("levy-own-open");
        assert_eq!(town.read(move |tx| levy::sum_by_project(tx, works)).paid, yuan("44"), "a rest earns no award");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn signatures_from_a_photo_count_once_and_not_for_an_amended_plan() {
    on_both(|town| {
        let folk = people(town, town.hamlet, MembershipKind::Villager, 6);
        confirm_caps(town);
        let (who, helper) = (committee(town), town.staff(StaffRole::Facilitator, town.village));
        let levy = drafted(plan(&who, &town.public_matter(town.hamlet, "门口塘清淤"), "15"));
        keep(&who, &levy, "post").send().is(303);
        form_of(town.resident(folk[0].1).get(&format!("/mine{levy}")), "sign")
            .set("opinion", "disagree")
            .send()
            .is(303);
        helper.get(&format!("{levy}/signatures")).ok();
        let (code, layout) = town.read(|tx| {
            tx.fetch_one::<(String, String)>("SELECT code, layout FROM tick_sheet WHERE county_id = $1", &[])
        });
        let rows = [(0, 0), (1, 0), (2, 1), (3, 2)].into_iter();
        let filled = rows.fold(SimulatedHandwriting::default(), |filled, (row, column)| {
            filled.mark_row(row, column, PenMarkKind::Tick).sign_row(row)
        });
        let shot = synthetic::simulate_photo(
            &serde_json::from_str(&layout).unwrap(),
            &scan::SheetQrCode::new(&code).unwrap(),
            &filled.sign_row(4),
            1,
        );
        let pile = format!("{levy}/photos");
        let send = || helper.get(&pile).ok().form(&pile).upload("photo", "IMG.jpg", "image/jpeg", &shot).send();
        let ask = send().is(303).follow().ok().links("有1处识别不清").remove(0);

        // After the vote, a photo that still waits shows no household's opinion.
        let id = id_of(&levy);
        let put_state = |state: LevyState| {
            town.deed(move |deed| {
                let one = Levy { state, ..deed.get(id)? };
                deed.update(&one, AuditVerb::Change).map(drop)
            });
        };
        let (waiting,) =
            town.read(|tx| tx.fetch_one::<(uuid::Uuid,)>("SELECT id FROM pile_photo WHERE county_id = $1", &[]));
        let rows = format!("{pile}?page={waiting}");
        helper.get(&rows).ok().says("西巷3号");
        put_state(LevyState::Adopted);
        for path in [&rows, &ask] {
            helper.get(path).ok().shows("levy-signing-over").omits("roll-label-hint").hides("西巷5号");
        }
        put_state(LevyState::Posted);

        let doubt = helper.get(&ask).ok().says("西巷5号").shows("levy-pile-columns");
        let form = doubt.forms().into_iter().find(|form| form.buttons().contains(&("mark", "other"))).unwrap();
        let page = form
            .press("mark", "ticked")
            .is(303)
            .follow()
            .ok()
            .says("同意3，不同意1，别的意见1")
            .says("只算一次： 西巷1号")
            .omits("levy-pile-differs");
        let confirm = page.form_ending("/confirm");
        confirm.clone().set("day", "2026-04-13").send().is(422).says("不能晚于");
        confirm.send().is(303).follow().ok().says("已登记4个");
        confirm.send().is(303);
        helper.get(&format!("{levy}/households")).ok().says("同意2，不同意1，别的意见1。网上签的：1户");

        keep(&who, &levy, "amend")
            .set("reason", "降到十元")
            .send()
            .is(303)
            .follow()
            .ok()
            .form_ending("/edit")
            .set("each", "10")
            .tick("lawful", "1")
            .send()
            .is(303);
        keep(&who, &levy, "post").send().is(303).follow().says("方案改过：降到十元");
        helper.get(&format!("{levy}/households")).ok().says("纸上签的：同意0，不同意0，别的意见0。网上签的：0户");
        send().is(422).shows("levy-pile-older-plan");

        keep(&who, &levy, "end").set("reason", "改由村集体出").send().is(303).follow().shows("levy-now-ended");
        let (ended, dues): (Levy, _) = town.read(move |tx| Ok((tx.get(id)?, due::list_by_levy(tx, id)?)));
        assert!(ended.state == LevyState::Ended && dues.iter().all(|due| due.heads.is_empty()));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_backdated_departure_erases_nobody_for_thirty_days_and_the_levys_pages_open_afterwards() {
    on_both(|town| {
        let levy = laid(town);
        let person = crate::survey::ids(town, "SELECT id FROM resident WHERE county_id = $1 AND name = '塘边人'")[0];
        town.at("2026-06-01 9:00");
        let leave = committee(town).get(&format!("/roll/person/{person}")).ok().form_ending("/leave");
        leave.set("why", "died").set("until", "2026-04-13").send().is(303);
        crate::departure::decide_departures(town, "confirm");

        for (time, name) in
            [("2026-06-02 9:00", "塘边人"), ("2026-07-01 8:00", "塘边人"), ("2026-07-02 9:00", "已删除")]
        {
            town.at(time);
            app::people::retention::erase_expired_data(&town.app, &town.app.county_by_id(town.county).unwrap())
                .unwrap();
            committee(town).get(&format!("{}/households/{}", levy.path, levy.household)).ok().says(name);
        }
    });
}

#[test]
fn an_objection_on_paper_to_a_levy_reaches_the_desk() {
    on_both(|town| {
        let levy = laid(town).path;
        let form = committee(town).get(&levy).ok().open("/levies/{id}/object-for").form_ending("/object-for");

        form.set("channel", "paper").set("text", "十五块太多").send().is(303);
        let desk = committee(town).get("/work?tab=all&kind=objection_answer").ok();
        assert!(desk.links("").iter().any(|to| to.starts_with("/objections/")));
    });
}

#[test]
fn a_request_is_offered_only_the_meetings_that_can_have_decided_it() {
    on_both(|town| {
        let levy = laid(town);
        let clerk = committee(town);
        let household = format!("{}/households/{}", levy.path, levy.household);
        let request = levy.relief.trim_start_matches("/reliefs/").trim_end_matches("/photo");
        let hold_meeting = |place, state| {
            let meeting = town.passed(DecisionBody::GroupMeeting, &town.today().to_string(), 35).meeting;
            let without_votes = Meeting { id: town.id(), place, state, roll: None, ..meeting };
            let id = without_votes.id.to_string();
            town.deed(move |deed| deed.insert(&without_votes, AuditVerb::Create));
            id
        };
        clerk.get(&household).ok().shows("levy-meeting-none").hides("granted");

        let closed = hold_meeting(town.village, MeetingState::Closed);
        let unfit = [hold_meeting(town.hamlet, MeetingState::Open), hold_meeting(town.hamlet_2, MeetingState::Closed)];
        let form = form_of(clerk.get(&household), request);
        for meeting in &unfit {
            assert!(!form.values("meeting").contains(&meeting.as_str()));
            form.clone().forge("meeting", meeting).press("verdict", "granted").is(422).shows("refusal-levy-meeting");
        }

        form.set("meeting", &closed).press("verdict", "granted").is(303).follow().shows("levy-relief-state-granted");
    });
}
