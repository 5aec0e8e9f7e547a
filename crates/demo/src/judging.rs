//! A drawn panel's marks on finished road works, and the selections of brands and features that end the programme's year.

use super::corpus::programme_works::BrandTexts;
use super::rng::SeededRng;
use super::timeline::Timeline;
use app::decide::panel::lottery::{CandidateLists, run_lottery};
use app::{Error, OrRefuse, Result};
use civic::decide::panel::{PanelForm, create_panel};
use civic::id::{CountyId, MatterId, PanelId, SurveyId};
use civic::lifecycle::matter::Category;
use civic::lifecycle::matter::Matter;
use civic::people::membership::MembershipKind;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::stage::Stage;
use civic::time::Day;
use count::survey::scores::ScoreSheet;
use std::collections::BTreeSet;
use store::decide::panel;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::people::{membership, place};
use store::{Db, UnitOfWork};
use surveys::jury::{JudgeIdentity, Jury, parse_criteria};
use surveys::survey::{Subject, Survey, SurveyHost, SurveyTemplate};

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

/// A place's entry in a selection, with the matter that shows it.
#[derive(Clone, Copy)]
pub(super) struct BrandEntry {
    pub(super) matter: MatterId,
    pub(super) texts: &'static BrandTexts,
}

/// The days before the year's end on which the brands are confirmed.
pub(super) const BRANDS_CONFIRMED_DAYS_BEFORE_END: i32 = 3;

/// Runs a whole round among the townships or the villages, in the last weeks of the programme's year.
pub(super) fn run_selection(
    uow: &mut UnitOfWork<'_, '_>,
    entries: &[BrandEntry],
    is_for_villages: bool,
    when: &Timeline,
) -> Result<SurveyId> {
    let county = place::get_root(uow.tx)?;
    let before_end = |days: i32| when.year.until.plus_days(-days);
    let entries: Vec<&BrandEntry> =
        entries.iter().filter(|entry| entry.texts.is_for_village == is_for_villages).collect();
    let (what, depth) = if is_for_villages { ("一村一特色", 2) } else { ("一镇一品牌", 1) };

    when.set_write_day(uow, before_end(40));
    let host = SurveyHost { place: county.id, role: StaffRole::County, organisation: None, name: county.name };
    let criteria = parse_criteria("群众得了实惠 40\n是大家商量着办的 35\n别处学得会 25").refuse()?;
    let jury = Jury { criteria, bar: 70, is_for_villages, entries_until: Some(before_end(25)), ..Jury::default() };
    let mut round = Survey::new_draft(SurveyTemplate::Selection, &host, (uow.new_id(), uow.now, uow.today))
        .with_title(&format!("{}年度“{what}”评选", when.year.from.year()))
        .and_then(|it| it.with_days(uow.today, before_end(21), uow.today))
        .and_then(|it| {
            it.open_with_jury(jury, &JUDGES.map(|name| (JudgeIdentity::Paper, name.to_owned())), "", uow.chance)
        })
        .refuse()?;
    uow.insert(&round, AuditVerb::Create)?;

    let seen_on = before_end(23);
    for (at, BrandEntry { matter, texts }) in entries.iter().enumerate() {
        let site = uow.get(*matter)?.place;
        let entrant = place::ancestor_ids(uow.tx, site)?.into_iter().nth_back(depth).ok_or(Error::NotFound)?;
        let subject = Subject {
            evidence: vec![*matter],
            description: texts.description.to_owned(),
            ..Subject::new(entrant, texts.name.to_owned())
        };
        round = round
            .enter(subject, before_end(25), uow.chance)
            .and_then(|it| it.record_site_visit(at, (seen_on, "看了现场，问了几户人家。".to_owned()), seen_on))
            .refuse()?;

        for judge in 0..JUDGES.len() {
            let marks = draw_marks(uow, if texts.praise.is_some() { 7 } else { 4 });
            round = round.record_sheet((judge, at), marks, true, seen_on).refuse()?;
        }
    }

    when.set_write_day(uow, before_end(20));
    round = round.count_sheets("", uow.today).refuse()?;
    let find_praise = |at: usize| Some((at, entries.get(at)?.texts.praise?.to_owned()));
    let reasons = round.list_entries_to_post().into_iter().filter_map(find_praise).collect();
    let posted = round.post_chosen(&reasons, uow.today).refuse()?;
    uow.update(&posted, AuditVerb::Post)?;

    when.set_write_day(uow, before_end(BRANDS_CONFIRMED_DAYS_BEFORE_END));
    let confirmed = uow.get(posted.id)?.confirm_brands(&[], &[], uow.today).refuse()?;
    uow.update(&confirmed, AuditVerb::Confirm)?;
    Ok(posted.id)
}

pub(super) fn generate_judging(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> anyhow::Result<()> {
    let when = when.clone();
    let written = db.write_blocking(county, move |tx| {
        let draw = &mut SeededRng::new(seed ^ 0x0457);
        let listed =
            matter::list_public(tx, PlaceListScope::County, ProgressFilter::In(Stage::Build), None, None, 300)?;
        let matters: Vec<Matter> =
            listed.into_iter().map(|one| one.matter).filter(|matter| matter.programme.is_none()).collect();

        let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, when.now, when.today, draw);
        judge_finished_road(&mut uow, &matters, &when)?;
        Ok::<_, Error>(uow.finish(())?)
    });
    written.map_err(|error| anyhow::anyhow!("the judged road: {error:?}"))
}
