//! The steps of a secret survey that pages, the worker, the demo and the bench share.

mod labels;

pub use labels::*;

use crate::intake::need::{find_named_post, find_named_township_post};
use crate::{App, Error, OrRefuse, Result};
use civic::id::{HouseholdId, MatterId, PlaceId, ResidentId, SurveyId};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{NewNeedInput, ReplyDeadline, SubmissionChannel};
use civic::people::place::find_village;
use civic::record::AuditVerb;
use civic::rules::{Rules, ValueWithRuleRef};
use civic::stage::StageCondition;
use civic::time::Day;
use std::collections::BTreeSet;
use store::evaluate::survey::{self, RemarkRow};
use store::lifecycle::matter;
use store::people::county::County;
use store::people::place;
use store::{Tx, UnitOfWork};
use surveys::answer::Answer;
use surveys::refusal::SurveyRefusal;
use surveys::survey::{ResponseChannel, SURVEYS_PER_QUARTER_MAX, Survey, SurveyState, SurveyStep, SurveyTemplate};
use surveys::tally::{AnswerSums, Fieldwork, Origin};
use surveys::themes::{Theme, check_own_words};
use uuid::Uuid;

/// Freezes the roll where the survey needs one, fixes the plan and saves it. `sample` gives the size and the method of the lot.
pub fn open_questionnaire(
    uow: &mut UnitOfWork<'_, '_>,
    draft: Survey,
    sample: Option<(u32, &str)>,
    limit: Option<&ValueWithRuleRef<u16>>,
) -> Result<()> {
    let (planned, numbered) = if sample.is_none() && draft.template == SurveyTemplate::Satisfaction {
        (draft, Vec::new())
    } else {
        let max = limit.map_or(SURVEYS_PER_QUARTER_MAX, |ruled| ruled.value);
        let roll = survey::load_roll(
            uow.tx,
            draft.place,
            &draft.details.chosen_villages,
            civic::time::quarter_bounds(draft.from),
            max,
            uow.today,
        )?;
        // A result from the smaller half would not describe the place.
        if roll.spared > roll.households.values().map(Vec::len).sum() {
            return Err(Error::refused(&SurveyRefusal::AskedEnough {
                max,
                rule: limit.map(|ruled| ruled.rule.clone()),
            }));
        }
        draft.freeze_roll(roll, sample, uow.today, uow.chance).refuse()?
    };
    let opened = planned.open().refuse()?;
    match uow.tx.find(opened.id)? {
        Some(_) => drop(uow.update(&opened, AuditVerb::Open)?),
        None => uow.insert(&opened, AuditVerb::Create)?,
    }
    survey::insert_roll(uow.tx, opened.id, &numbered)?;
    invite_asked_places(uow, opened.id)?;
    Ok(opened.matter.map_or(Ok(()), |id| uow.touch_matter_last_activity(id))?)
}

pub fn draw_households(uow: &mut UnitOfWork<'_, '_>, id: SurveyId, public_text: &str) -> Result<()> {
    let drawn = uow.get(id)?.draw_sample(public_text, &survey::list_roll(uow.tx, id)?, uow.today).refuse()?;
    uow.update(&drawn, AuditVerb::Change)?;
    survey::mark_drawn(uow.tx, &drawn)?;
    invite_asked_places(uow, id)
}

/// Tells the villages and townships in which somebody else's survey asks households.
fn invite_asked_places(uow: &mut UnitOfWork<'_, '_>, id: SurveyId) -> Result<()> {
    let mut one = uow.get(id)?;
    if !one.takes_collectors() || one.awaits_draw() || find_village(&place::ancestors(uow.tx, one.place)?).is_some() {
        return Ok(());
    }

    let asked = survey::list_asked_places(uow.tx, id, one.place)?;
    let villages: BTreeSet<_> = asked.iter().filter_map(|part| part.village).collect();
    let townships: BTreeSet<_> = asked.iter().filter_map(|part| part.township).filter(|at| *at != one.place).collect();

    one.details.villages = villages.into_iter().collect();
    one.details.townships = townships.into_iter().collect();
    Ok(uow.update(&one, AuditVerb::Change).map(drop)?)
}

/// The place of a household, and those above it.
pub fn load_home_path(tx: &mut Tx<'_>, home: HouseholdId) -> Result<Vec<PlaceId>> {
    let at = tx.get(home)?.place;
    Ok(place::ancestor_ids(tx, at)?)
}

/// A household or person that a survey could ask.
#[derive(Clone, Copy)]
pub struct Respondent {
    pub id: Uuid,
    pub area: usize,
    /// On the frozen roll.
    pub number: i64,
    pub is_asked: bool,
}

impl Respondent {
    pub fn find(tx: &mut Tx<'_>, one: &Survey, id: Uuid) -> Result<Option<Self>> {
        let row =
            if one.details.sampling.is_some() { survey::find_on_roll(tx, one.id, id)? } else { Some((0, 0, true)) };
        Ok(row.and_then(|(area, number, is_asked)| Some(Self { id, area: area.try_into().ok()?, number, is_asked })))
    }

    pub fn find_for_resident(tx: &mut Tx<'_>, one: &Survey, who: ResidentId, today: Day) -> Result<Option<Self>> {
        survey::find_respondent_id(tx, (one.place, one.frame), who, today)?
            .map_or(Ok(None), |id| Self::find(tx, one, id))
    }
}

/// Adds one cleaned sheet from a phone to the sums. It is final, because nobody can find it again.
pub fn record_online_answer(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Survey,
    by: Option<Respondent>,
    answers: &[Answer],
) -> Result<()> {
    one.on(uow.today).check_step(SurveyStep::Answer).refuse()?;
    let by = by.filter(|it| it.is_asked).ok_or(SurveyRefusal::NotAsked).refuse()?;
    let earlier = survey::find_participation(uow.tx, one.id, by.id)?;
    let is_reopened = one.is_reopened_by_dispute(earlier) && survey::find_dispute(uow.tx, one.id, by.id)? == Some(true);

    match earlier.filter(|_| !is_reopened) {
        Some(ResponseChannel::Phone) => Err(SurveyRefusal::Answered),
        Some(ResponseChannel::Paper) => Err(SurveyRefusal::HasSheet),
        None if !answers.iter().any(Answer::is_valid) => Err(SurveyRefusal::Nothing),
        None => Ok(()),
    }
    .refuse()?;
    let mut sums = AnswerSums::default();
    sums.add_sheet(&one.questionnaire(), answers);
    if is_reopened {
        survey::mark_answered_by_phone(uow.tx, one.id, by.id)?;
    } else {
        survey::insert_participation(uow.tx, one.id, by.id, ResponseChannel::Phone)?;
    }

    let path = if one.details.villages.is_empty() { Vec::new() } else { load_home_path(uow.tx, by.id.into())? };
    let from = Origin { area: by.area, village: one.find_invited_village(&path) };
    survey::add_to_tally(
        uow.tx,
        (one.id, from),
        &sums,
        &Fieldwork { twice: is_reopened.into(), ..Fieldwork::default() },
        uow.chance,
    )?;
    Ok(())
}

/// Adds typed or photographed sheets. An area cannot return more than were handed out there.
pub fn record_paper_sheets(
    uow: &mut UnitOfWork<'_, '_>,
    id: SurveyId,
    from: impl Into<Origin>,
    sums: &AnswerSums,
) -> Result<()> {
    let from = from.into();
    let one = uow.get(id)?;
    one.on(uow.today).check_step(SurveyStep::TypeSheets).refuse()?;

    let surplus = survey::add_to_tally(
        uow.tx,
        (id, from),
        sums,
        &Fieldwork { paper: sums.sheets, ..Fieldwork::default() },
        uow.chance,
    )?
    .count_surplus_paper(from);
    if one.details.sampling.is_none() {
        one.check_sheets_within_respondent_count(sums.sheets.into(), survey::count_by_channel(uow.tx, id)?).refuse()?;
        survey::update_tally(uow.tx, id, |tally| tally.loose_paper.add_counts(sums))?;
    } else if surplus > 0 {
        return Err(Error::refused(&SurveyRefusal::Surplus { n: surplus.into() }));
    }
    uow.update(&Survey { sheets: one.sheets + i64::from(sums.sheets), ..one }, AuditVerb::Change)?;
    Ok(())
}

/// Whether a remark concerns the work or the persons of those who run the place.
fn is_about_staff(words: &str, names: &[String]) -> bool {
    "干部 村委 居委 两委 村务 领导 政府 当官 账 帐 公开 关系 低保 贪 私分 挪用 克扣 回扣 送礼 亲戚 钱哪 钱去 钱呢 不公 乱收 选举".split(' ').any(|word| words.contains(word))
        || find_named_post(words, names).or_else(|| find_named_township_post(words, &[])).is_some()
}

fn list_township_names(uow: &mut UnitOfWork<'_, '_>, at: PlaceId) -> Result<Vec<String>> {
    let township = place::ancestor_ids(uow.tx, at)?.into_iter().nth_back(1);
    Ok(township
        .map(|id| store::people::standing::list_staff_names_at(uow.tx, id, uow.today))
        .transpose()?
        .unwrap_or_default())
}

/// Counts a secret survey, and deletes every sum that is finer than the published ones.
pub fn count_and_close_survey(uow: &mut UnitOfWork<'_, '_>, id: SurveyId) -> Result<()> {
    let (one, mut tally, stored) =
        (uow.get(id)?, survey::load_tally(uow.tx, id)?, survey::list_stored_sheets(uow.tx, id)?);
    tally.add(0, &one.add_up_rating_lines(stored.iter().map(|(line,)| line.as_str())).refuse()?, &Fieldwork::default());
    let (by_helpers, disputed) = survey::count_helped_and_disputed(uow.tx, id)?;
    let one = one.settle_staff_entries(&mut tally, by_helpers, disputed);
    let mut closed = one.count_and_close(&tally, uow.today).refuse()?;
    let mut remarks = survey::list_remarks(uow.tx, id, [true; 2], u32::MAX)?;
    remarks.extend(tally.remarks.drain(..).map(|remark| RemarkRow::new(remark, uow.chance)));
    for remark in &mut remarks {
        let by_phone = std::mem::take(&mut remark.by_phone);
        remark.village = remark.village.filter(|id| tally.hides_authors_in(*id, by_phone));
    }

    survey::delete_answers(uow.tx, id)?;
    store::pile::delete_all_scan_data(uow.tx, id.uuid())?;
    // Joined with a frozen roll, the list of who took part would give the sheets of each small area.
    if closed.public_outcome().is_none() || closed.details.sampling.is_some() {
        survey::delete_participation(uow.tx, id)?;
    }
    if closed.public_outcome().is_some() {
        let village = find_village(&place::ancestors(uow.tx, one.place)?).map(|own| own.id);
        let (names, questionnaire) =
            (survey::list_staff_names_within(uow.tx, village.unwrap_or(one.place), uow.today)?, one.questionnaire());
        let names = [names, list_township_names(uow, one.place)?].concat();
        let asks_about_staff: Vec<bool> =
            questionnaire.questions.iter().map(|it| is_about_staff(it.label.as_str(), &names)).collect();
        for remark in &mut remarks {
            remark.about_staff = remark.question.and_then(|at| asks_about_staff.get(at)) == Some(&true)
                || is_about_staff(&remark.words, &names);
        }
        survey::insert_remarks(uow.tx, id, remarks)?;
        (closed.details.open_remarks, closed.details.is_above_village) =
            (survey::count_open_remarks(uow.tx, id)?, village.is_none());
    }
    uow.update(&closed, AuditVerb::Close)?;
    if let Some(about) = closed.matter {
        let living = matter::get_following_merge(uow.tx, about)?.id;
        uow.touch_matter_last_activity(living)?;
        uow.complete_stages_awaiting_condition(living, StageCondition::Survey)?;
    }
    Ok(())
}

/// Where the remarks behind a need were written, and what they are about.
#[derive(Clone, Copy)]
pub struct ThemeOrigin<'a> {
    pub survey: SurveyId,
    pub place: PlaceId,
    /// In the reader's words; may be empty.
    pub spot: &'a str,
}

/// Raises an unnamed need in a reader's words, and returns its matter. Words about staff go to the office above them.
pub fn raise_need_from_theme(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    origin: ThemeOrigin<'_>,
    theme: &Theme,
    remarks: &[RemarkRow],
) -> Result<MatterId> {
    let ThemeOrigin { survey, place: at, spot } = origin;
    check_own_words(spot, remarks.iter().map(|remark| &remark.words)).refuse()?;

    let township = list_township_names(uow, at)?;
    let desk = match remarks.iter().any(|one| one.about_staff) {
        true if remarks.iter().any(|one| find_named_township_post(&one.words, &township).is_some()) => {
            GovernmentLevel::County
        }
        true => GovernmentLevel::Township,
        false => GovernmentLevel::Village,
    };
    let category = (desk == GovernmentLevel::Village).then_some(theme.category);
    // A survey's result says only that there was a complaint, so nothing leads from the survey to it.
    let survey = (desk == GovernmentLevel::Village).then_some(survey);
    let input = NewNeedInput {
        desk,
        category,
        spot,
        survey,
        via: SubmissionChannel::Paper,
        ..NewNeedInput::new(at, &theme.summary)
    };
    let (id, due) = (uow.new_id(), ReplyDeadline::from_rules(rules, &place::ancestor_ids(uow.tx, at)?, uow.today));
    let matter = store::intake::need::insert_with_matter(uow, id, &input, due)??.matter;
    if desk == GovernmentLevel::Village && importers::cues::find_danger_words(&theme.summary).is_some() {
        let mut need = uow.get(id)?;
        need.pressing = vec![civic::intake::need::PriorityReason::Urgent];
        uow.update(&need, AuditVerb::Change)?;
    }
    Ok(matter)
}

/// Publishes what became of a group of remarks.
pub fn record_theme(uow: &mut UnitOfWork<'_, '_>, id: SurveyId, theme: Theme, remarks: &[RemarkRow]) -> Result<()> {
    let one = uow.get(id)?;
    remarks.iter().try_for_each(|remark| survey::assign_remark(uow.tx, remark, one.themes.len()))?;
    let mut changed = one.add_theme(theme, &remarks.iter().map(|it| it.words.clone()).collect::<Vec<_>>()).refuse()?;
    changed.details.open_remarks = survey::count_open_remarks(uow.tx, id)?;
    uow.update(&changed, AuditVerb::Answer)?;
    Ok(())
}

/// Deletes the remarks and rolls of surveys whose retention has ended, and returns the number of surveys. A survey
/// that is still open is counted first, so its result is not lost.
pub fn delete_expired_survey_answers(app: &App, county: &County) -> Result<usize> {
    let mut cleared = 0;
    for id in crate::pending_task::list_entity_ids_due_today::<Survey>(app, county)? {
        let gone = app.try_periodic_job_step(county, move |uow| {
            if uow.get(id)?.state == SurveyState::Open {
                count_and_close_survey(uow, id)?;
            }
            let clear = uow.get(id)?.mark_answers_deleted(uow.today).refuse()?;
            uow.update(&clear, AuditVerb::Erase)?;
            survey::delete_answers(uow.tx, id)?;
            survey::delete_participation(uow.tx, id)?;
            Ok(survey::delete_roll(uow.tx, id)?)
        })?;
        cleared += usize::from(gone);
    }
    Ok(cleared)
}
