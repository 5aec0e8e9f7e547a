//! Storage of surveys, with their subjects and themes.

mod answers;
mod judging;
mod respondents;

pub use answers::*;
pub use judging::*;
pub use respondents::*;

use crate::entity::{self, Entity, codec, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::evaluate::survey::{parse_rating_counts, serialise_rating_counts};
use civic::id::{MatterId, PlaceId, SurveyId};
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;
use surveys::survey::Survey;
use surveys::survey::{Subject, SurveyDetails, SurveyHost, SurveyOutcome, SurveyTemplate};
use surveys::themes::Theme;
use uuid::Uuid;

entity_table! {
    Survey in "survey", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        frame: fixed as token,
        invited: mutable,
        agreed_on: mutable,
        agreed_by: fixed,
        from: mutable "from_on",
        until: mutable "until_on",
        template: fixed as token,
        title: mutable,
        host: fixed as token,
        organisation: fixed "organisation_id",
        own: {} => Vec::new(),
        details: {} => SurveyDetails::default(),
        subjects: {} => Vec::new(),
        themes: {} => Vec::new(),
        sheets: mutable,
        delete_on: mutable,
        state: mutable as token,
        created_at: fixed,
        version: fixed,
        outcome: {
            answered: mutable = one.outcome.as_ref().map(|it| it.answered),
            steps: mutable -> Option<String> = one.outcome.as_ref().map(|it| serialise_rating_counts(&it.items)),
            root: mutable = one.outcome.as_ref().map(|it| it.root.clone()),
            closed_on: mutable = one.outcome.as_ref().map(|it| it.closed_on),
        } => match (
            answered,
            match &steps {
                Some(steps) => Some(parse_rating_counts(steps).ok_or_else(|| row.corrupt_error())?),
                None => None,
            },
            root, closed_on,
        ) {
            (Some(answered), Some(items), Some(root), Some(closed_on)) => {
                Some(SurveyOutcome { answered, items, root, closed_on })
            }
            _ => None,
        },
    } then {
        json: mutable "details" -> Option<String> = one.split_texts().0,
        own_items: mutable -> String = one.split_texts().1,
    } => {
        let (details, own) = SurveyDetails::join_texts(json.as_deref(), &own_items).ok_or_else(|| row.corrupt_error())?;
        Survey { details, own, ..one }
    }
}

impl Entity for Survey {
    type Id = SurveyId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _now: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        save_children(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _now: Timestamp) -> Result<()> {
        entity::update(tx, self)?;
        save_children(tx, self)
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        Ok(Self { subjects: list_subjects(tx, &self)?, themes: list_themes(tx, &self)?, ..self })
    }
}

impl FromRow for Subject {
    const TABLE: &'static str = "survey_subject";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            place: row.get()?,
            state: row.get_enum()?,
            name: row.get()?,
            description: row.get()?,
            visit: Option::zip(row.get()?, row.get()?),
            reply: row.get()?,
            evidence: codec::matter_ids::read(row)?,
            account: row.get()?,
            letters: row.get()?,
        })
    }
}

impl FromRow for Theme {
    const TABLE: &'static str = "survey_theme";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            summary: row.get()?,
            category: row.get_enum()?,
            remarks: row.get()?,
            matter: row.get()?,
            reason: row.get()?,
        })
    }
}

fn list_subjects(tx: &mut Tx<'_>, one: &Survey) -> Result<Vec<Subject>> {
    if one.template.has_questionnaire() {
        return Ok(Vec::new());
    }
    tx.fetch_all(
        sql!("SELECT place_id, state, name, description, visited_on, visit_note, reply, evidence, account_id, letters FROM survey_subject
             WHERE county_id = $1 AND survey_id = $2 ORDER BY position LIMIT 1000"),
        args![one.id],
    )
}

fn list_themes(tx: &mut Tx<'_>, one: &Survey) -> Result<Vec<Theme>> {
    if one.public_outcome().is_none() {
        return Ok(Vec::new());
    }
    tx.fetch_all(
        sql!(
            "SELECT summary, category, remarks, matter_id, reason FROM survey_theme
             WHERE county_id = $1 AND survey_id = $2 ORDER BY position LIMIT 1000"
        ),
        args![one.id],
    )
}

/// Writes the rows that differ. Neither list ever gets shorter, and a theme never changes.
fn save_children(tx: &mut Tx<'_>, survey: &Survey) -> Result<()> {
    let mut stored = list_subjects(tx, survey)?.into_iter();
    for (position, one) in (0_i64..).zip(&survey.subjects).filter(|(_, one)| stored.next().as_ref() != Some(one)) {
        let (visited, note) = one.visit.clone().unzip();
        tx.execute(
            sql!("DELETE FROM survey_subject WHERE county_id = $1 AND survey_id = $2 AND position = $3"),
            args![survey.id, position],
        )?;
        tx.execute_one(
            sql!("INSERT INTO survey_subject (county_id, survey_id, position, place_id, state, name, description, visited_on, visit_note,
                 reply, evidence, account_id, letters) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)"),
            args![survey.id, position, one.place, one.state.as_str(), one.name.as_str(), one.description.as_str(),
                visited, note, one.reply.clone(), codec::matter_ids::write(&one.evidence), one.account, one.letters.as_str()],
        )?;
    }
    for (position, one) in (0_i64..).zip(&survey.themes).skip(list_themes(tx, survey)?.len()) {
        tx.execute_one(
            sql!("INSERT INTO survey_theme (county_id, survey_id, position, summary, category, remarks, matter_id, reason)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8)"),
            args![survey.id, position, one.summary.as_str(), one.category.as_str(), one.remarks, one.matter, one.reason.clone()],
        )?;
    }
    Ok(())
}

/// Lists the surveys of a matter and of matters merged into it, oldest first, without drafts, subjects and themes.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Survey>> {
    tx.fetch_by_matter(
        matter_sql!(
            Survey,
            "SELECT {} FROM survey WHERE county_id = $1 AND matter_id = $2 AND state <> 'draft' ORDER BY id LIMIT 50"
        ),
        matter,
        |has| has.surveys,
    )
}

/// Lists the surveys open on `today` at a place, its descendants or its ancestors, with the titles of their matters,
/// ending soonest first.
pub fn list_open_for_place(
    tx: &mut Tx<'_>,
    place: PlaceId,
    today: Day,
    rows_max: u32,
) -> Result<Vec<(SurveyId, String)>> {
    let rows: Vec<(Uuid, String)> = tx.fetch_all(
        sql!(
            "SELECT s.id, m.title FROM survey s
             JOIN matter m ON m.county_id = s.county_id AND m.id = s.matter_id
             JOIN place p ON p.county_id = s.county_id AND p.id = s.place_id
             JOIN place o ON o.county_id = s.county_id AND o.id = $2
             WHERE s.county_id = $1 AND s.state = 'open' AND s.from_on <= $3 AND s.until_on >= $3 AND m.title IS NOT NULL
                 AND s.template = 'satisfaction'
                 AND (p.id = o.id OR p.village_id = o.id OR p.township_id = o.id OR p.root_id = o.id
                     OR o.village_id = p.id OR o.township_id = p.id OR o.root_id = p.id)
             ORDER BY s.until_on, s.id LIMIT $4"
        ),
        args![place, today, rows_max],
    )?;
    Ok(rows.into_iter().map(|(id, title)| (SurveyId::from(id), title)).collect())
}

/// Lists a place's own surveys of one template, the latest first, without subjects and themes.
pub fn list_by_template(tx: &mut Tx<'_>, place: PlaceId, template: SurveyTemplate) -> Result<Vec<Survey>> {
    tx.fetch_all(
        sql!(
            Survey,
            "SELECT {} FROM survey WHERE county_id = $1 AND place_id = $2 AND template = $3 AND state <> 'draft'
             ORDER BY from_on DESC, id DESC LIMIT 20"
        ),
        args![place, template.as_str()],
    )
}

/// Lists the titles of a host's latest drafts.
pub fn list_drafts(tx: &mut Tx<'_>, host: &SurveyHost) -> Result<Vec<(SurveyId, String, Day)>> {
    tx.fetch_all(
        sql!("SELECT s.id, s.title, s.agreed_on FROM survey s CROSS JOIN place p WHERE s.county_id = $1 AND s.state = 'draft' AND s.host = $3
             AND s.organisation_id IS NOT DISTINCT FROM $4 AND p.county_id = $1 AND p.id = s.place_id
             AND $2 IN (p.id, p.village_id, p.township_id, p.root_id) ORDER BY s.id DESC LIMIT 10"),
        args![host.place, host.role.as_str(), host.organisation],
    )
}

/// Lists the public numbers of the matters that a survey's themes led to.
pub fn list_theme_matters(tx: &mut Tx<'_>, survey: SurveyId) -> Result<Vec<(MatterId, String)>> {
    tx.fetch_all(
        sql!("SELECT m.id, l.number FROM survey_theme t CROSS JOIN matter m CROSS JOIN matter l WHERE t.county_id = $1 AND t.survey_id = $2
             AND m.county_id = $1 AND m.id = t.matter_id AND l.county_id = $1 AND l.id = COALESCE(m.merged_into, m.id)
             AND l.number IS NOT NULL LIMIT 1000"),
        args![survey],
    )
}
