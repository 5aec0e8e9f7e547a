//! A drawn panel's marks on finished road works, and the selections of last year's brands and features.

use super::picture::{attach_fitting_picture, find_fitting_picture};
use super::rng::SeededRng;
use super::timeline::Timeline;
use app::decide::panel::lottery::{CandidateLists, run_lottery};
use app::{Error, OrRefuse, Result};
use civic::decide::panel::{PanelForm, create_panel};
use civic::id::{CountyId, PanelId};
use civic::lifecycle::matter::Category;
use civic::lifecycle::matter::Matter;
use civic::people::membership::MembershipKind;
use civic::people::place::Place;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::stage::Stage;
use civic::time::Day;
use count::survey::scores::ScoreSheet;
use std::collections::{BTreeMap, BTreeSet};
use store::decide::panel;
use store::files::FileStore;
use store::lifecycle::matter::{self, ListedMatter, PlaceListScope, ProgressFilter};
use store::people::{membership, place};
use store::{Db, UnitOfWork};
use surveys::jury::{JudgeIdentity, Jury, parse_criteria};
use surveys::survey::{Subject, Survey, SurveyHost, SurveyTemplate};

/// The name and the reason of each entry. The last one stays below the bar.
const BRANDS: [(&str, &str); 5] = [
    ("屋场夜话", "会开在晚饭后，白天做工的人也说得上话。"),
    ("账上墙", "每一笔当天贴出来，谁都看得懂。"),
    ("先议管，再动工", "开工以前就定好了以后谁来管。"),
    ("以工换料", "没有钱的人家出工，一样算一份。"),
    ("一月一清", "每个月大家一起扫一次。"),
];
const FEATURES: [(&str, &str); 3] = [
    ("巷子自己量", "尺寸是住户自己量的，方案也是自己比的。"),
    ("邻里搭把手", "小工程不等不靠，几户人家商量着就办了。"),
    ("门前三包", "各家管好自己门前。"),
];
const JUDGES: [&str; 7] = [
    "县农业农村局评委",
    "县住建局评委",
    "县妇联评委",
    "县老年协会评委",
    "县商会评委",
    "邻县的村民代表",
    "职校的规划教师",
];

/// Gives three marks of `lowest` or a little more.
fn draw_marks(uow: &mut UnitOfWork<'_, '_>, lowest: u8) -> ScoreSheet {
    ScoreSheet::Marks(uow.chance.salt().iter().take(3).map(|n| Some(lowest + n % 3)).collect())
}

/// Draws five of the place's adults on `day`, and returns their numbers.
fn draw_panel(uow: &mut UnitOfWork<'_, '_>, about: &Matter, day: Day, when: &Timeline) -> Result<(PanelId, Vec<i64>)> {
    when.set_write_day(uow, day.plus_days(-7));
    let form = PanelForm {
        title: "完工评议小组",
        task: "完工那天到现场看一遍，各自打分。",
        seats: 5,
        until: day.plus_days(-2),
        draw_on: day,
        draw_by: "塆会上当众摸三个球，每个球0到9",
    };
    let one = create_panel(about, &form, (uow.new_id(), uow.now, uow.today))?;
    uow.insert(&one, AuditVerb::Create)?;
    let mut homes = BTreeSet::new();
    for person in membership::list_by_kind(uow.tx, about.place, MembershipKind::Villager, 500)? {
        let who = uow.get(person.membership.resident)?;
        if homes.len() < 9 && who.adult_from < uow.today && homes.insert(person.membership.household) {
            panel::insert_volunteer(uow.tx, one.id, who.id)?;
        }
    }
    when.set_write_day(uow, day.plus_days(-1));
    let (name, adults) = (uow.get(about.place)?.name, panel::count_adults_by_place(uow.tx, about.place, uow.today)?);
    let lists =
        run_lottery(&one, panel::list_candidates(uow.tx, &one, uow.today)?, &adults, &|_| name.clone(), uow.chance)?
            .ok_or(Error::NotFound)?;
    lists.publish(uow, &one)?;
    when.set_write_day(uow, day);
    let drawn = uow.get(one.id)?.record_drawn_number("417", day).refuse()?;
    uow.update(&drawn, AuditVerb::Close)?;
    Ok((one.id, CandidateLists::parse(&lists.files[2])?.volunteer_numbers_on_list(417)))
}

fn judge_finished_road(uow: &mut UnitOfWork<'_, '_>, matters: &[Matter], when: &Timeline) -> Result<()> {
    let mut finished = Vec::new();
    for one in matters {
        let ancestors = place::ancestors(uow.tx, one.place)?;
        let built_on = store::build::project::list_by_matter(uow.tx, one.id)?.iter().find_map(|it| it.built_on);
        let has_villagers = !membership::list_by_kind(uow.tx, one.place, MembershipKind::Villager, 1)?.is_empty();
        if let ([_, _, township, _], Some(day)) =
            (ancestors.as_slice(), built_on.filter(|day| *day < when.today && has_villagers))
        {
            finished.push((one, day, township.clone()));
        }
    }
    let chosen = finished
        .into_iter()
        .min_by_key(|(one, _, township)| (!one.categories.contains(&Category::Road), township.code.to_string()));
    let (about, day, township) = chosen.ok_or(Error::NotFound)?;
    let ((panel, members), name) = (draw_panel(uow, about, day, when)?, about.title.clone().unwrap_or_default());
    let host = SurveyHost { place: about.place, role: StaffRole::Township, organisation: None, name: township.name };
    let draft = Survey {
        title: Some(format!("小组评工程：{name}")),
        matter: Some(about.id),
        subjects: vec![Subject { evidence: vec![about.id], ..Subject::new(about.place, name) }],
        ..Survey::new_draft(SurveyTemplate::Works, &host, (uow.new_id(), uow.now, day))
    };
    let jury = Jury {
        criteria: parse_criteria("结实 50\n照方案做了 30\n场地收拾干净 20").refuse()?,
        bar: 60,
        panel: Some(panel),
        ..Jury::default()
    };
    let judges: Vec<_> = members.iter().map(|n| (JudgeIdentity::PanelMember(*n), format!("抽签小组{n}号"))).collect();
    let mut one = draft.open_with_jury(jury, &judges, "", uow.chance).refuse()?;
    uow.insert(&one, AuditVerb::Create)?;
    for judge in 0..judges.len() {
        one = one.record_sheet((judge, 0), draw_marks(uow, 7), false, day).refuse()?;
    }
    when.set_write_day(uow, day.plus_days(1));
    let answered = one
        .count_sheets("", uow.today)
        .and_then(|it| it.record_reply(0, "剩下的砂石三天内拉走。头一场大雨过后，我们再来看一遍。".to_owned()));
    uow.update(&answered.refuse()?, AuditVerb::Close)?;
    Ok(())
}

/// Runs a whole round, in which the first places with a picture enter.
fn run_selection(
    uow: &mut UnitOfWork<'_, '_>,
    county: &Place,
    (matters, folder): (&[ListedMatter], &FileStore),
    is_for_villages: bool,
    when: &Timeline,
) -> Result<()> {
    let (what, entries, depth) = if is_for_villages {
        ("一村一特色", FEATURES.as_slice(), 2)
    } else {
        ("一镇一品牌", BRANDS.as_slice(), 1)
    };
    let mut places: BTreeMap<String, (Place, Vec<&ListedMatter>)> = BTreeMap::new();
    for one in matters
        .iter()
        .filter(|one| one.matter.created < when.days_ago(28) && find_fitting_picture(&one.matter).is_some())
    {
        if let Some(own) = place::ancestors(uow.tx, one.matter.place)?
            .into_iter()
            .nth_back(depth)
            .filter(|it| it.kind != civic::people::place::PlaceKind::Community)
        {
            places.entry(own.code.to_string()).or_insert((own, Vec::new())).1.push(one);
        }
    }
    when.set_write_day(uow, when.days_ago(40));
    let host = SurveyHost { place: county.id, role: StaffRole::County, organisation: None, name: county.name.clone() };
    let criteria = parse_criteria("群众得了实惠 40\n是大家商量着办的 35\n别处学得会 25").refuse()?;
    let jury = Jury { criteria, bar: 70, is_for_villages, entries_until: Some(when.days_ago(28)), ..Jury::default() };
    let mut one = Survey::new_draft(SurveyTemplate::Selection, &host, (uow.new_id(), uow.now, uow.today))
        .with_title(&format!("{}年度“{what}”评选", when.today.year() - 1))
        .and_then(|it| it.with_days(uow.today, when.days_ago(21), uow.today))
        .and_then(|it| {
            it.open_with_jury(jury, &JUDGES.map(|name| (JudgeIdentity::Paper, name.to_owned())), "", uow.chance)
        })
        .refuse()?;
    uow.insert(&one, AuditVerb::Create)?;
    let mut used = Vec::new();
    for (at, ((own, fitting), (name, _))) in places.into_values().zip(entries).enumerate() {
        let last_use = |it: &&ListedMatter| used.iter().rposition(|old| *old == find_fitting_picture(&it.matter));
        let Some(shown) = fitting.into_iter().min_by_key(last_use) else { continue };
        used.push(find_fitting_picture(&shown.matter));
        attach_fitting_picture(uow, folder, shown)?;
        let evidence = vec![shown.matter.id];
        let entry = Subject {
            evidence,
            description: "先在一个塆子试，大家说好，再推开。".to_owned(),
            ..Subject::new(own.id, (*name).to_owned())
        };
        let seen_on = when.days_ago(24);
        one = one
            .enter(entry, when.days_ago(28), uow.chance)
            .and_then(|it| it.record_site_visit(at, (seen_on, "看了现场，问了几户人家。".to_owned()), seen_on))
            .refuse()?;
        for judge in 0..JUDGES.len() {
            one = one
                .record_sheet((judge, at), draw_marks(uow, if at + 1 < entries.len() { 7 } else { 4 }), true, seen_on)
                .refuse()?;
        }
    }
    when.set_write_day(uow, when.days_ago(20));
    one = one.count_sheets("", uow.today).refuse()?;
    let reasons =
        one.list_entries_to_post().into_iter().filter_map(|at| Some((at, entries.get(at)?.1.to_owned()))).collect();
    let posted = one.post_chosen(&reasons, uow.today).refuse()?;
    uow.update(&posted, AuditVerb::Post)?;
    when.set_write_day(uow, when.days_ago(3));
    let confirmed = uow.get(posted.id)?.confirm_brands(&[], &[], uow.today).refuse()?;
    uow.update(&confirmed, AuditVerb::Confirm)?;
    Ok(())
}

pub(super) fn generate_judging(
    db: &Db,
    folder: &FileStore,
    county: CountyId,
    seed: u64,
    when: &Timeline,
) -> anyhow::Result<()> {
    let (when, folder) = (when.clone(), folder.clone());
    let written = db.write_blocking(county, move |tx| {
        let (root, draw) = (place::get_root(tx)?, &mut SeededRng::new(seed ^ 0x0457));
        let listed =
            matter::list_public(tx, PlaceListScope::County, ProgressFilter::In(Stage::Build), None, None, 300)?;
        let matters: Vec<Matter> = listed.into_iter().map(|one| one.matter).collect();
        let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, when.now, when.today, draw);
        judge_finished_road(&mut uow, &matters, &when)?;
        let mut all =
            matter::list_public(uow.tx, PlaceListScope::County, ProgressFilter::Anywhere, None, None, 30_000)?;
        all.sort_by_key(|one| (matters.iter().all(|built| built.id != one.matter.id), one.matter.id));
        for is_for_villages in [false, true] {
            run_selection(&mut uow, &root, (&all, &folder), is_for_villages, &when)?;
        }
        Ok::<_, Error>(uow.finish(())?)
    });
    written.map_err(|error| anyhow::anyhow!("the judged road and the selections: {error:?}"))
}
