//! Three field surveys: the leading group's of the whole county (大调研), the township's counted sample of a neighbouring
//! village, and the chamber's running one in the main village.

use super::corpus::small_job::{SURVEY_THEMES, SurveyTheme, ThemeSequel};
use super::danger::load_main_village;
use super::offices::CHAMBER_LOGIN;
use super::poll::PLAYABLE_RESIDENT_NAME;
use super::referral::get_office_by_login;
use super::rng::SeededRng;
use super::timeline::Timeline;
use app::evaluate::survey::{
    Respondent, ThemeOrigin, count_and_close_survey, draw_households, open_questionnaire, raise_need_from_theme,
    record_online_answer, record_theme,
};
use app::{Error, OrRefuse, Result};
use civic::id::{CountyId, MatterId, PlaceId, SurveyId};
use civic::lifecycle::matter::Category;
use civic::people::membership::MembershipKind;
use civic::people::organisation::Organisation;
use civic::people::standing::StaffRole;
use civic::record::Actor;
use civic::rules::Rules;
use store::evaluate::survey;
use store::people::{membership, place};
use store::{Db, UnitOfWork};
use surveys::answer::RawAnswer;
use surveys::import::parse_pasted_text;
use surveys::survey::{SamplingFrame, Survey, SurveyHost, SurveyTemplate};
use surveys::themes::Theme;

const QUESTIONS: &str = "
1. 您家门口的路，下雨天好走吗？[单选题]
A.好走（跳至第3题） B.不好走
2. 主要是哪里不好？[单选题]
A.积水 B.泥多 C.太窄
3. 下一步先办哪些事？【最多选择2项】[多选题]
□污水 □老人吃饭 □灌溉 □收快递
4. 这两样您满意吗？[矩阵量表题]
不满意 一般 满意
收垃圾
自来水
5. 还想说点什么？[填空题]";

const REMARKS: [&str; 10] = [
    "桥头路灯不亮",
    "想通公交车",
    "桥头的路灯坏了",
    "早上水压太小",
    "路灯不亮，桥头黑",
    "公交车能进村就好了",
    "桥头路灯该修了",
    "二楼水压小",
    "修一下桥头路灯",
    "广场缺几条凳子",
];

/// It has the shape of `QUESTIONS`, so that the same lots fill its sheets.
const COUNTY_QUESTIONS: &str = "
1. 村里商量事，您家有人参加过吗？[单选题]
A.参加过（跳至第3题） B.没有参加过
2. 主要是什么原因？[单选题]
A.不知道要开会 B.在外做工 C.觉得说了没用
3. 眼下最想先办哪些事？【最多选择2项】[多选题]
□修路 □排水 □路灯 □老人照料
4. 这两样您满意吗？[矩阵量表题]
不满意 一般 满意
收垃圾
自来水
5. 还想说点什么？[填空题]";

const COUNTY_SAMPLE_HOUSEHOLDS: u32 = 160;
/// A group of fewer than five remarks shows no count.
const REMARKS_PER_THEME: usize = 6;

/// Opens a survey that runs for two weeks from the next day.
fn open_field_survey(
    uow: &mut UnitOfWork<'_, '_>,
    host: &SurveyHost,
    title: &str,
    questions: &str,
    size: Option<u32>,
) -> Result<SurveyId> {
    let (id, today) = (uow.new_id(), uow.today);
    let draft = Survey::new_draft(SurveyTemplate::Field, host, (id, uow.now, today))
        .with_questions(&parse_pasted_text(&format!("{title}{questions}")), "")
        .and_then(|it| it.with_days(today.plus_days(1), today.plus_days(14), today));
    open_questionnaire(uow, draft.refuse()?, size.map(|n| (n, "开始那天早上在村部当众掷六次骰子")), None).map(|()| id)
}

/// Lets so many of every ten asked households answer. The visitor's own household stays open.
fn answer_by_phone(uow: &mut UnitOfWork<'_, '_>, id: SurveyId, tenths: usize, remarks: &[&str]) -> Result<()> {
    let one = uow.get(id)?;
    let people = membership::list_by_kind(uow.tx, one.place, MembershipKind::Villager, 5000)?;
    let own = people
        .iter()
        .find(|it| it.name.as_deref() == Some(PLAYABLE_RESIDENT_NAME))
        .and_then(|it| it.membership.household);

    let mut asked = Vec::new();
    for area in 0..one.details.sampling.as_ref().map_or(0, |sampling| sampling.areas.len()) {
        let first = (area.try_into().unwrap_or(u32::MAX), 0);
        for (home, ..) in survey::list_open_households(uow.tx, id, one.place, first, 5000)? {
            asked.extend(Respondent::find(uow.tx, &one, home.uuid())?.filter(|_| Some(home) != own));
        }
    }

    let mut remarks = remarks.iter();
    for (_, by) in asked.into_iter().enumerate().filter(|(n, _)| n % 10 < tenths) {
        let limits: [&[u8]; 5] = [&[140], &[130, 210], &[100, 180, 230], &[20, 70], &[70, 140]];
        let tick = |(limits, drawn): (&[u8], u8)| RawAnswer {
            ticks: [limits.partition_point(|limit| *limit <= drawn)].into(),
            text: String::new(),
        };
        let words = remarks.next().map(|text| RawAnswer { text: (*text).to_owned(), ..RawAnswer::default() });
        let sheet: Vec<RawAnswer> = limits.into_iter().zip(uow.chance.salt()).map(tick).chain(words).collect();
        record_online_answer(uow, &one, Some(by), &one.questionnaire().clean_sheet(&sheet))?;
    }
    Ok(())
}

/// One group becomes a need and one gets a reason. The others wait for the visitor.
fn settle_two_groups(uow: &mut UnitOfWork<'_, '_>, id: SurveyId, rules: &Rules) -> Result<()> {
    let (at, all) = (uow.get(id)?.place, survey::list_remarks(uow.tx, id, [true; 2], 100)?);
    for (word, summary, reason) in [
        ("路灯", "桥头一带夜里没有照明", None),
        ("公交", "希望班车开到村里", Some("进村的桥限重，班车过不了。桥改建以后再申请。")),
    ] {
        let group: Vec<_> = all.iter().filter(|one| one.words.contains(word)).cloned().collect();
        let category = civic::synonyms::guess_category(word).unwrap_or(Category::Other);
        let theme = Theme {
            summary: summary.to_owned(),
            category,
            remarks: 0,
            matter: None,
            reason: reason.map(str::to_owned),
        };
        let origin = ThemeOrigin { survey: id, place: at, spot: "桥头" };
        let matter = reason.is_none().then(|| raise_need_from_theme(uow, rules, origin, &theme, &group)).transpose()?;
        record_theme(uow, id, Theme { matter, ..theme }, &group)?;
    }
    Ok(())
}

/// Asks a sample of the whole county, from the day after the unit of work's. The unit of work ends on the day of the count.
pub(super) fn run_county_survey(
    uow: &mut UnitOfWork<'_, '_>,
    group: &Organisation,
    when: &Timeline,
) -> Result<SurveyId> {
    let opened_on = uow.today;
    let host = SurveyHost {
        place: group.place,
        role: StaffRole::Organisation,
        organisation: Some(group.id),
        name: group.name.clone(),
    };
    let id = open_field_survey(uow, &host, "群众急难愁盼大调研", COUNTY_QUESTIONS, Some(COUNTY_SAMPLE_HOUSEHOLDS))?;

    when.set_write_day(uow, opened_on.plus_days(1));
    draw_households(uow, id, "3 5 1 2 6 4")?;
    let remarks: Vec<&str> =
        SURVEY_THEMES.iter().flat_map(|theme| theme.remarks.into_iter().cycle().take(REMARKS_PER_THEME)).collect();
    answer_by_phone(uow, id, 8, &remarks)?;

    when.set_write_day(uow, opened_on.plus_days(15));
    count_and_close_survey(uow, id)?;
    Ok(id)
}

/// Records a group of remarks with its reason, or with a new need at `site`. Returns that need's matter.
pub(super) fn settle_theme(
    uow: &mut UnitOfWork<'_, '_>,
    id: SurveyId,
    texts: &SurveyTheme,
    site: Option<PlaceId>,
    rules: &Rules,
) -> Result<Option<MatterId>> {
    let mut group = survey::list_remarks(uow.tx, id, [true; 2], 100)?;
    group.retain(|remark| texts.remarks.contains(&remark.words.as_str()));

    let reason = match texts.sequel {
        ThemeSequel::Job(..) => None,
        ThemeSequel::Reason(reason) => Some(reason.to_owned()),
    };
    let theme = Theme { summary: texts.summary.to_owned(), category: texts.category, remarks: 0, matter: None, reason };
    let origin = site.map(|place| ThemeOrigin { survey: id, place, spot: "" });
    let matter = origin.map(|origin| raise_need_from_theme(uow, rules, origin, &theme, &group)).transpose()?;
    record_theme(uow, id, Theme { matter, ..theme }, &group)?;
    Ok(matter)
}

/// Returns the number of new matters.
pub(super) fn generate_field_surveys(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> anyhow::Result<usize> {
    let (rules, when) = (super::base_data::load_rules(db, county)?, when.clone());
    let written = db.write_blocking(county, move |tx| {
        let draw = &mut SeededRng::new(seed ^ 0x0456);
        let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, when.now, when.today, draw);
        let (main, chamber) = (load_main_village(&mut uow)?, get_office_by_login(&mut uow, CHAMBER_LOGIN)?);
        let villages = place::list_villages(uow.tx, chamber.place, when.today, "", 100)?;
        let other = villages.into_iter().rfind(|one| one.id != main.id).ok_or(Error::NotFound)?;
        let all = survey::count_eligible_respondents(uow.tx, other.id, SamplingFrame::Household, when.today)?;

        when.set_write_day(&mut uow, when.days_ago(17));
        let host = SurveyHost {
            place: other.id,
            role: StaffRole::Township,
            organisation: None,
            name: uow.get(chamber.place)?.name,
        };
        let counted = open_field_survey(
            &mut uow,
            &host,
            &format!("{}房前屋后小调查", other.name),
            QUESTIONS,
            (all * 2 / 3).min(112).try_into().ok(),
        )?;
        when.set_write_day(&mut uow, when.days_ago(16));
        draw_households(&mut uow, counted, "4 1 6 6 2 5")?;
        answer_by_phone(&mut uow, counted, 8, &REMARKS)?;

        when.set_write_day(&mut uow, when.days_ago(2));
        count_and_close_survey(&mut uow, counted)?;
        let host = SurveyHost {
            place: main.id,
            role: StaffRole::Organisation,
            organisation: Some(chamber.id),
            name: chamber.name,
        };
        let running = open_field_survey(&mut uow, &host, "下一步先办什么", QUESTIONS, None)?;
        when.set_write_day(&mut uow, when.days_ago(1));
        settle_two_groups(&mut uow, counted, &rules)?;
        answer_by_phone(&mut uow, running, 3, &REMARKS)?;
        Ok::<_, Error>(uow.finish(1)?)
    });
    written.map_err(|error| anyhow::anyhow!("the field surveys: {error:?}"))
}
