//! Whom a survey asks, and who has taken part. Nothing here leads to an answer.

use crate::people::place;
use crate::people::place::shorten_names;
use crate::{Result, Tx, args, sql};
use civic::evaluate::survey::SamplingFrame;
use civic::id::{HouseholdId, PlaceId, ResidentId, SurveyId};
use civic::time::Day;
use std::collections::BTreeMap;
use surveys::sampling::{NumberedHousehold, SurveyRoll};
use surveys::survey::Survey;
use surveys::survey::{ResponseChannel, ResponsesPerChannel};
use uuid::Uuid;

/// A place with its village, township and county.
type PlacePath = (Uuid, Option<Uuid>, Option<Uuid>, Uuid);

/// Lists the places of the surveys without a frozen roll that begin in the period, and reach into `place`.
fn list_surveyed_places(tx: &mut Tx<'_>, place: PlaceId, (from, until): (Day, Day)) -> Result<Vec<PlacePath>> {
    tx.fetch_all(
        sql!(
            "SELECT p.id, p.village_id, p.township_id, p.root_id FROM survey s
             JOIN place p ON p.county_id = s.county_id AND p.id = s.place_id
             JOIN place o ON o.county_id = s.county_id AND o.id = $2
             WHERE s.county_id = $1 AND s.from_on >= $3 AND s.from_on <= $4
                 AND (p.id = o.id OR p.village_id = o.id OR p.township_id = o.id OR p.root_id = o.id
                     OR o.village_id = p.id OR o.township_id = p.id OR o.root_id = p.id)
                 AND s.template = 'satisfaction' AND NOT EXISTS (SELECT 1 FROM survey_household h WHERE h.county_id = $1 AND h.survey_id = s.id)
             LIMIT 100000"
        ),
        args![place, from, until],
    )
}

/// Counts how often each household of a place is asked from a frozen roll in the period.
fn count_times_asked(tx: &mut Tx<'_>, place: PlaceId, (from, until): (Day, Day)) -> Result<BTreeMap<HouseholdId, i64>> {
    let rows: Vec<(HouseholdId, i64)> = tx.fetch_all(
        sql!("SELECT x.household_id, COUNT(*) FROM place p CROSS JOIN household h CROSS JOIN survey_household x CROSS JOIN survey s
             WHERE p.county_id = $1 AND $2 IN (p.id, p.village_id, p.township_id, p.root_id) AND h.county_id = $1 AND h.place_id = p.id
             AND x.county_id = $1 AND x.household_id = h.id AND x.asked AND s.county_id = $1 AND s.id = x.survey_id
             AND s.from_on BETWEEN $3 AND $4 GROUP BY x.household_id LIMIT 1000000"),
        args![place, from, until],
    )?;
    Ok(rows.into_iter().collect())
}

fn count_reaching(surveyed: &[PlacePath], path: [Option<Uuid>; 3]) -> i64 {
    surveyed.iter().map(|(place, .., root)| i64::from(place == root || path.contains(&Some(*place)))).sum()
}

/// Returns at most how many surveys that begin in the period ask one household of a place. Those of two hamlets do not add up.
pub fn count_max_surveys_per_household(tx: &mut Tx<'_>, place: PlaceId, period: (Day, Day)) -> Result<i64> {
    let surveyed = list_surveyed_places(tx, place, period)?;
    let by_place = surveyed
        .iter()
        .map(|(own, village, township, _)| count_reaching(&surveyed, [Some(*own), *village, *township]))
        .max();
    Ok(by_place.unwrap_or(0) + count_times_asked(tx, place, period)?.into_values().max().unwrap_or(0))
}

/// Loads a place's households by the places one level below, without those that `limit` surveys of the period already ask.
/// With `chosen` villages, it loads only theirs, by village.
pub fn load_roll(
    tx: &mut Tx<'_>,
    within: PlaceId,
    chosen: &[PlaceId],
    period: (Day, Day),
    limit: u16,
    today: Day,
) -> Result<SurveyRoll> {
    let own = tx.get(within)?;
    let parts = if chosen.is_empty() {
        place::list_children_including_ended(tx, within)?
    } else {
        chosen.iter().map(|id| tx.get(*id)).collect::<Result<_>>()?
    };

    let (surveyed, asked) = (list_surveyed_places(tx, within, period)?, count_times_asked(tx, within, period)?);
    let rows: Vec<(HouseholdId, Uuid, Option<Uuid>, Option<Uuid>)> = tx.fetch_all(
        sql!("SELECT h.id, p.id, p.village_id, p.township_id FROM place p CROSS JOIN household h
             WHERE p.county_id = $1 AND $2 IN (p.id, p.village_id, p.township_id, p.root_id) AND h.county_id = $1 AND h.place_id = p.id
             AND EXISTS (SELECT 1 FROM membership m WHERE m.county_id = $1 AND m.household_id = h.id AND m.from_day <= $3
             AND COALESCE(m.until_day, $3) >= $3) ORDER BY h.id LIMIT 1000000"),
        args![within, today],
    )?;
    let mut roll = SurveyRoll::default();
    for (id, home, village, township) in rows {
        let path = [Some(home), village, township];
        let part = parts.iter().find(|part| path.contains(&Some(part.id.uuid())));
        let Some(part) = part.or(chosen.is_empty().then_some(&own)) else { continue };

        if count_reaching(&surveyed, path) + asked.get(&id).unwrap_or(&0) >= limit.into() {
            roll.spared += 1;
            continue;
        }
        roll.names.entry(part.code.to_string()).or_insert_with(|| part.name.clone());
        roll.households.entry(part.code.to_string()).or_default().push(id);
    }
    Ok(roll)
}

pub fn insert_roll(tx: &mut Tx<'_>, survey: SurveyId, numbered: &[NumberedHousehold]) -> Result<()> {
    numbered.iter().try_for_each(|(id, area, number)| tx.execute_one(
        sql!("INSERT INTO survey_household (county_id, survey_id, household_id, area, number, asked) VALUES ($1, $2, $3, $4, $5, TRUE)"),
        args![survey, *id, *area, *number],
    ))
}

pub fn list_roll(tx: &mut Tx<'_>, survey: SurveyId) -> Result<Vec<NumberedHousehold>> {
    tx.fetch_all(
        sql!("SELECT household_id, area, number FROM survey_household WHERE county_id = $1 AND survey_id = $2 ORDER BY area, number LIMIT 1000000"),
        args![survey],
    )
}

/// Leaves only the drawn households as asked.
pub fn mark_drawn(tx: &mut Tx<'_>, one: &Survey) -> Result<()> {
    tx.execute(
        sql!("UPDATE survey_household SET asked = FALSE WHERE county_id = $1 AND survey_id = $2"),
        args![one.id],
    )?;
    for (at, area) in (0_i64..).zip(one.list_areas()) {
        for number in area.drawn {
            tx.execute_one(
                sql!("UPDATE survey_household SET asked = TRUE WHERE county_id = $1 AND survey_id = $2 AND area = $3 AND number = $4"),
                args![one.id, at, number],
            )?;
        }
    }
    Ok(())
}

/// Finds a household's area and number, and whether it is asked.
pub fn find_on_roll(tx: &mut Tx<'_>, survey: SurveyId, household: Uuid) -> Result<Option<(i64, i64, bool)>> {
    tx.fetch_optional(
        sql!("SELECT area, number, asked FROM survey_household WHERE county_id = $1 AND household_id = $3 AND survey_id = $2 LIMIT 1"),
        args![survey, household],
    )
}

/// Lists the asked households of an area that are still open, after the number `after`: id, number, place and label.
pub fn list_open_households(
    tx: &mut Tx<'_>,
    survey: SurveyId,
    within: PlaceId,
    (area, after): (u32, u32),
    rows_max: u32,
) -> Result<Vec<(HouseholdId, i64, String, String)>> {
    tx.fetch_all(
        sql!("SELECT h.id, x.number, p.name, h.label FROM survey_household x CROSS JOIN household h CROSS JOIN place p
             WHERE x.county_id = $1 AND x.survey_id = $2 AND x.area = $3 AND x.number > $4 AND x.asked
             AND h.county_id = $1 AND h.id = x.household_id AND p.county_id = $1 AND p.id = h.place_id
             AND NOT EXISTS (SELECT 1 FROM survey_part t WHERE t.county_id = $1 AND t.survey_id = $2 AND t.taker_id = h.id)
             AND $6 IN (p.id, p.village_id, p.township_id, p.root_id) ORDER BY x.number LIMIT $5"),
        args![survey, area, after, rows_max, within],
    ).map(|rows: Vec<(HouseholdId, i64, String, String)>| shorten_names(rows, |row| &mut row.2))
}

/// Names the hamlets in which no asked household is done.
pub fn list_unheard_places(tx: &mut Tx<'_>, survey: SurveyId) -> Result<Vec<(String,)>> {
    tx.fetch_all(
        sql!("SELECT p.name FROM survey_household x CROSS JOIN household h CROSS JOIN place p
             LEFT JOIN survey_part t ON t.county_id = $1 AND t.survey_id = x.survey_id AND t.taker_id = x.household_id
             WHERE x.county_id = $1 AND x.survey_id = $2 AND x.asked AND h.county_id = $1 AND h.id = x.household_id
             AND p.county_id = $1 AND p.id = h.place_id GROUP BY p.code, p.name HAVING COUNT(t.taker_id) = 0 ORDER BY p.code LIMIT 300"),
        args![survey],
    ).map(|rows: Vec<(String,)>| shorten_names(rows, |row| &mut row.0))
}

/// Counts the households or the adults of a place on `today`.
pub fn count_eligible_respondents(tx: &mut Tx<'_>, place: PlaceId, frame: SamplingFrame, today: Day) -> Result<i64> {
    match frame {
        SamplingFrame::Household => tx.fetch_number(
            sql!(
                "SELECT COUNT(DISTINCT m.household_id) FROM place p CROSS JOIN membership m
                 WHERE p.county_id = $1 AND m.county_id = $1 AND m.place_id = p.id
                     AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)
                     AND m.household_id IS NOT NULL AND m.from_day <= $3 AND (m.until_day IS NULL OR m.until_day >= $3)"
            ),
            args![place, today],
        ),
        SamplingFrame::Person => tx.fetch_number(
            sql!(
                "SELECT COUNT(DISTINCT m.resident_id) FROM place p CROSS JOIN membership m
                 JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
                 WHERE p.county_id = $1 AND m.county_id = $1 AND m.place_id = p.id
                     AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)
                     AND r.adult_from <= $3 AND m.from_day <= $3 AND (m.until_day IS NULL OR m.until_day >= $3)"
            ),
            args![place, today],
        ),
    }
}

/// Finds the id under which a resident answers a survey: the household's or their own, depending on `frame`. `None` if
/// the resident is not eligible.
pub fn find_respondent_id(
    tx: &mut Tx<'_>,
    (place, frame): (PlaceId, SamplingFrame),
    resident: ResidentId,
    today: Day,
) -> Result<Option<Uuid>> {
    let rows: Vec<(Option<Uuid>, Option<Day>)> = tx.fetch_all(
        sql!(
            "SELECT m.household_id, r.adult_from FROM membership m
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             WHERE m.county_id = $1 AND m.resident_id = $2
                 AND (p.id = $3 OR p.village_id = $3 OR p.township_id = $3 OR p.root_id = $3)
                 AND m.from_day <= $4 AND (m.until_day IS NULL OR m.until_day >= $4)
             ORDER BY m.id LIMIT 20"
        ),
        args![resident, place, today],
    )?;
    Ok(match frame {
        SamplingFrame::Household => rows.into_iter().find_map(|(household, _)| household),
        SamplingFrame::Person => {
            rows.into_iter().find(|(_, adult)| adult.is_some_and(|adult| adult <= today)).map(|_| resident.uuid())
        }
    })
}

/// Finds the channel through which a household or person took part, if it did.
pub fn find_participation(tx: &mut Tx<'_>, survey: SurveyId, taker: Uuid) -> Result<Option<ResponseChannel>> {
    let row: Option<(bool,)> = tx.fetch_optional(
        sql!("SELECT on_paper FROM survey_part WHERE county_id = $1 AND survey_id = $2 AND taker_id = $3"),
        args![survey, taker],
    )?;
    Ok(row.map(|(on_paper,)| if on_paper { ResponseChannel::Paper } else { ResponseChannel::Phone }))
}

/// Records that a household or person took part. A second attempt violates the table's key.
pub fn insert_participation(tx: &mut Tx<'_>, survey: SurveyId, taker: Uuid, part: ResponseChannel) -> Result<()> {
    tx.execute_one(
        sql!("INSERT INTO survey_part (county_id, survey_id, taker_id, on_paper) VALUES ($1, $2, $3, $4)"),
        args![survey, taker, part == ResponseChannel::Paper],
    )
}

pub fn count_by_channel(tx: &mut Tx<'_>, survey: SurveyId) -> Result<ResponsesPerChannel> {
    let (phone, paper) = tx.fetch_one(
        sql!(
            "SELECT COUNT(CASE WHEN NOT on_paper THEN 1 END), COUNT(CASE WHEN on_paper THEN 1 END) FROM survey_part
             WHERE county_id = $1 AND survey_id = $2"
        ),
        args![survey],
    )?;
    Ok(ResponsesPerChannel { phone, paper })
}

pub fn delete_participation(tx: &mut Tx<'_>, survey: SurveyId) -> Result<()> {
    tx.execute(sql!("DELETE FROM survey_part WHERE county_id = $1 AND survey_id = $2"), args![survey]).map(drop)
}

pub fn delete_roll(tx: &mut Tx<'_>, survey: SurveyId) -> Result<()> {
    tx.execute(sql!("DELETE FROM survey_household WHERE county_id = $1 AND survey_id = $2"), args![survey]).map(drop)
}

pub fn mark_answered_by_helper(tx: &mut Tx<'_>, survey: SurveyId, taker: Uuid) -> Result<()> {
    tx.execute_one(
        sql!("UPDATE survey_part SET by_helper = TRUE WHERE county_id = $1 AND survey_id = $2 AND taker_id = $3"),
        args![survey, taker],
    )
}

/// Whether an entry by staff is disputed; `None` if staff entered nothing for this respondent.
pub fn find_dispute(tx: &mut Tx<'_>, survey: SurveyId, taker: Uuid) -> Result<Option<bool>> {
    let row: Option<(bool,)> = tx.fetch_optional(
        sql!("SELECT disputed FROM survey_part WHERE county_id = $1 AND survey_id = $2 AND taker_id = $3 AND (on_paper OR by_helper) LIMIT 1"),
        args![survey, taker],
    )?;
    Ok(row.map(|(is_disputed,)| is_disputed))
}

pub fn mark_answered_by_phone(tx: &mut Tx<'_>, survey: SurveyId, taker: Uuid) -> Result<()> {
    tx.execute_one(
        sql!("UPDATE survey_part SET on_paper = FALSE WHERE county_id = $1 AND survey_id = $2 AND taker_id = $3"),
        args![survey, taker],
    )
}

pub fn mark_disputed(tx: &mut Tx<'_>, survey: SurveyId, taker: Uuid) -> Result<()> {
    tx.execute_one(
        sql!("UPDATE survey_part SET disputed = TRUE WHERE county_id = $1 AND survey_id = $2 AND taker_id = $3"),
        args![survey, taker],
    )
}

/// Counts the answers that helpers entered, and the disputes.
pub fn count_helped_and_disputed(tx: &mut Tx<'_>, survey: SurveyId) -> Result<(i64, i64)> {
    tx.fetch_one(
        sql!(
            "SELECT COUNT(CASE WHEN by_helper THEN 1 END), COUNT(CASE WHEN disputed THEN 1 END) FROM survey_part
              WHERE county_id = $1 AND survey_id = $2"
        ),
        args![survey],
    )
}

/// A part of an area with asked households.
#[derive(Clone, Copy, Debug)]
pub struct AskedPlace {
    pub area: usize,
    pub village: Option<PlaceId>,
    pub township: Option<PlaceId>,
}

pub fn list_asked_places(tx: &mut Tx<'_>, survey: SurveyId, within: PlaceId) -> Result<Vec<AskedPlace>> {
    let rows: Vec<(i64, Option<PlaceId>, Option<PlaceId>)> = tx.fetch_whole(
        sql!("SELECT DISTINCT x.area, p.village_id, p.township_id FROM place p CROSS JOIN household h CROSS JOIN survey_household x
             WHERE p.county_id = $1 AND $3 IN (p.id, p.village_id, p.township_id, p.root_id) AND h.county_id = $1 AND h.place_id = p.id
                 AND x.county_id = $1 AND x.household_id = h.id AND x.survey_id = $2 AND x.asked ORDER BY 1, 2 LIMIT 100000"),
        args![survey, within],
    )?;
    Ok(rows
        .into_iter()
        .filter_map(|(area, village, township)| Some(AskedPlace { area: area.try_into().ok()?, village, township }))
        .collect())
}
