//! Queries for one person's rows. Every statement uses an index.

use super::found::{PersonalRowSummary, ROWS_PER_KIND_MAX, query_summaries_with_state};
use crate::build::contribution;
use crate::decide::{caster, objection};
use crate::intake::need;
use crate::manage::{inspection, roster};
use crate::people::{card, consent, membership, name_request, notification};
use crate::share::honour_pause;
use crate::{Result, RowWithExtraColumn, Tx, args, sql};
use civic::build::contribution::{Contribution, ContributionKind};
use civic::build::resource::Trade;
use civic::decide::attendance::AttendanceState;
use civic::decide::objection::ObjectionState;
use civic::id::{AccountId, ResidentId};
use civic::intake::need::Need;
use civic::manage::inspection::Inspection;
use civic::people::account::AccountKind;
use civic::people::card::Card;
use civic::people::membership::Membership;
use civic::people::place::shorten_place_name;
use civic::people::resident::Resident;
use civic::people::standing::StaffRole;
use civic::persons::{MyDataPageVisibility, PersonalDataColumns, PersonalDataKind};
use civic::share::honour::HonourState;
use civic::time::Day;
use uuid::Uuid;

/// All stored rows about one person, at most 1,000 per kind of data. The caller removes what the current sign-in method
/// must not see.
///
/// Kinds with their own fields in the export are loaded as full entities. All others, including any new kind, go in
/// `found`.
#[derive(Default)]
pub struct PersonalDataRows {
    pub resident: Option<Resident>,
    pub asked: Option<name_request::NameChangeRequest>,
    pub memberships: Vec<Membership>,
    pub cards: Vec<Card>,
    pub consents: Vec<consent::ConsentDetails>,
    pub told: Vec<notification::NotificationRow>,
    pub needs: Vec<Need>,
    /// Running votes and conversations that the person took part in, each with the digest that identifies the sign-in
    /// method used.
    pub cast: Vec<(Uuid, Vec<u8>)>,
    /// The person's contributions, each with the title of its project.
    pub contributions: Vec<RowWithExtraColumn<Contribution, String>>,
    pub turns: Vec<roster::ResidentShift>,
    pub notes: Vec<Inspection>,
    pub honour_pause: Option<Day>,
    pub found: Vec<(PersonalDataColumns, PersonalRowSummary)>,
    /// The ids of the rows in `found` that have a voice note.
    pub spoken: Vec<Uuid>,
}

impl PersonalDataRows {
    /// Loads the rows of the given kinds for an account and its resident.
    pub fn load(
        tx: &mut Tx<'_>,
        holdings: &[PersonalDataColumns],
        account: AccountId,
        who: Option<ResidentId>,
    ) -> Result<Self> {
        let mut all = Self::default();
        for one in holdings.iter().filter(|one| one.sight != MyDataPageVisibility::Described) {
            if let (PersonalDataKind::Objection, Some(who)) = (one.holding, who) {
                let own = objection::list_by_resident(tx, who, None, ROWS_PER_KIND_MAX)?;
                all.spoken.extend(own.iter().filter(|one| one.audio.is_some()).map(|one| one.id.uuid()));
            }
            match (one.holding, who) {
                (PersonalDataKind::Name, Some(who)) => all.resident = Some(tx.get(who)?),
                (PersonalDataKind::NameRequest, Some(who)) => all.asked = name_request::find_by_resident(tx, who)?,
                (PersonalDataKind::Membership, Some(who)) => all.memberships = membership::list_by_resident(tx, who)?,
                (PersonalDataKind::Card, Some(who)) => all.cards = card::list_by_resident(tx, who)?,
                (PersonalDataKind::Consent, Some(who)) => all.consents = consent::list_by_resident(tx, who)?,
                (PersonalDataKind::Notification, Some(who)) => {
                    all.told = notification::list_by_resident(tx, who, ROWS_PER_KIND_MAX)?
                }
                (PersonalDataKind::Need, Some(who)) => {
                    all.needs = need::list_by_resident(tx, who, None, ROWS_PER_KIND_MAX)?
                }
                (PersonalDataKind::Caster, Some(who)) => {
                    all.cast = caster::list_by_resident(tx, who, ROWS_PER_KIND_MAX)?
                }
                (PersonalDataKind::Contribution, Some(who)) => {
                    all.contributions = contribution::list_by_resident(tx, who, None, ROWS_PER_KIND_MAX)?
                }
                (PersonalDataKind::Turn, Some(who)) => all.turns = roster::list_shifts_by_resident(tx, who)?,
                (PersonalDataKind::Inspection, Some(who)) => all.notes = inspection::list_by_resident(tx, who)?,
                (PersonalDataKind::HonourPause, Some(who)) => {
                    all.honour_pause = honour_pause::find_pause_last_day(tx, who)?
                }
                // The page handler loads these two kinds itself, to fill in the default quiet hours and to mask other
                // people in a flagged sentence.
                (PersonalDataKind::QuietHours | PersonalDataKind::Clearance, _) => {}
                (_, Some(_))
                | (PersonalDataKind::Standing | PersonalDataKind::HeldText | PersonalDataKind::Wechat, None) => {
                    all.found
                        .extend(list_data_kind_rows(tx, one.holding, account, who)?.into_iter().map(|row| (*one, row)));
                }
                (_, None) => {}
            }
        }
        Ok(all)
    }
}

/// Lists a person's rows of one kind of data, newest first. A household's row counts for a resident who belonged to the
/// household at the time.
fn list_data_kind_rows(
    tx: &mut Tx<'_>,
    holding: PersonalDataKind,
    account: AccountId,
    who: Option<ResidentId>,
) -> Result<Vec<PersonalRowSummary>> {
    let own = args![who, ROWS_PER_KIND_MAX];
    match holding {
        PersonalDataKind::Objection => query_summaries_with_state::<ObjectionState>(
            tx,
            sql!(
                "SELECT o.id, o.received_on, t.title, o.text, o.state FROM objection o
                 LEFT JOIN matter t ON t.county_id = $1 AND t.id = o.matter_id
                 WHERE o.county_id = $1 AND o.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Support => tx.fetch_all(
            sql!(
                "SELECT s.id, s.said_on, i.title, CAST(NULL AS TEXT) FROM idea_support s JOIN idea i ON i.county_id = $1 AND i.id = s.idea_id
                 WHERE s.county_id = $1 AND s.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Offer => query_summaries_with_state::<Trade>(
            tx,
            sql!(
                "SELECT id, posted_on, CAST(NULL AS TEXT), CAST(NULL AS TEXT), trade FROM resource
                 WHERE county_id = $1 AND resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::WeToo => tx.fetch_all(
            sql!(
                "SELECT w.id, w.said_on, t.title, CAST(NULL AS TEXT) FROM we_too w JOIN matter t ON t.county_id = $1 AND t.id = w.matter_id
                 WHERE w.county_id = $1 AND w.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Booking => query_summaries_with_state::<civic::manage::booking::BookingState>(
            tx,
            sql!(
                "SELECT b.id, b.from_at, k.name, b.purpose, b.state FROM booking b JOIN bookable k ON k.county_id = $1 AND k.id = b.bookable_id
                 WHERE b.county_id = $1 AND b.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::VisitNote => tx.fetch_all(
            sql!(
                "SELECT id, noted_on, CAST(NULL AS TEXT), words FROM visit_note WHERE county_id = $1 AND resident_id = $2
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Roll => tx.fetch_all(
            sql!(
                "SELECT DISTINCT r.id, r.day, e.title, CAST(NULL AS TEXT)
                 FROM membership m JOIN roll_row w ON w.county_id = $1 AND w.unit_id IN (m.resident_id, m.household_id)
                 JOIN roll r ON r.county_id = $1 AND r.id = w.roll_id JOIN meeting e ON e.county_id = $1 AND e.id = r.meeting_id
                 WHERE m.county_id = $1 AND m.resident_id = $2
                     AND (w.unit_id = $2 OR m.from_day <= r.day AND (m.until_day IS NULL OR m.until_day >= r.day))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Attendance => query_summaries_with_state::<AttendanceState>(
            tx,
            sql!(
                "SELECT a.id, r.day, e.title, CAST(NULL AS TEXT), a.state FROM attendance a
                 JOIN roll r ON r.county_id = $1 AND r.id = a.roll_id JOIN meeting e ON e.county_id = $1 AND e.id = a.meeting_id
                 WHERE a.county_id = $1 AND a.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Represented => query_summaries_with_state::<AttendanceState>(
            tx,
            sql!(
                "SELECT DISTINCT a.id, r.day, e.title, CAST(NULL AS TEXT), a.state
                 FROM membership m JOIN roll_row w ON w.county_id = $1 AND w.unit_id IN (m.resident_id, m.household_id)
                 JOIN attendance a ON a.county_id = $1 AND a.roll_id = w.roll_id AND a.unit_id = w.unit_id
                     AND (a.resident_id IS NULL OR a.resident_id <> $2)
                 JOIN roll r ON r.county_id = $1 AND r.id = w.roll_id JOIN meeting e ON e.county_id = $1 AND e.id = r.meeting_id
                 WHERE m.county_id = $1 AND m.resident_id = $2
                     AND (w.unit_id = $2 OR m.from_day <= r.day AND (m.until_day IS NULL OR m.until_day >= r.day))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Recusal => tx.fetch_all(
            sql!(
                "SELECT DISTINCT o.id, o.put_at, e.title, o.text
                 FROM membership m JOIN motion_recusal u ON u.county_id = $1 AND u.unit_id IN (m.resident_id, m.household_id)
                 JOIN motion o ON o.county_id = $1 AND o.id = u.motion_id JOIN meeting e ON e.county_id = $1 AND e.id = o.meeting_id
                 WHERE m.county_id = $1 AND m.resident_id = $2
                     AND (u.unit_id = $2 OR m.from_day <= e.held_on AND (m.until_day IS NULL OR m.until_day >= e.held_on))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Ballot => tx.fetch_all(
            sql!(
                "SELECT p.id, p.from_on, p.title, CAST(NULL AS TEXT) FROM poll p WHERE p.county_id = $1 AND p.state = 'open' AND EXISTS (
                 SELECT 1 FROM poll_ballot b WHERE b.county_id = $1 AND b.poll_id = p.id AND b.voter_id IN (
                     SELECT CASE WHEN p.frame = 'household' THEN m.household_id ELSE m.resident_id END FROM membership m
                     WHERE m.county_id = $1 AND m.resident_id = $2 AND (m.until_day IS NULL OR m.until_day >= p.from_on)))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Answers => tx.fetch_all(
            sql!(
                "SELECT c.id, c.created_at, c.title, CAST(NULL AS TEXT) FROM conversation c WHERE c.county_id = $1 AND c.state = 'open'
                 AND EXISTS (SELECT 1 FROM conversation_answer a WHERE a.county_id = $1 AND a.conversation_id = c.id AND a.resident_id = $2)
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Statement => tx.fetch_all(
            sql!(
                "SELECT c.id, c.created_at, c.title, CAST(NULL AS TEXT) FROM statement s
                 JOIN conversation c ON c.county_id = $1 AND c.id = s.conversation_id
                 WHERE s.county_id = $1 AND s.writer_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Volunteer | PersonalDataKind::Lot => tx.fetch_all(
            sql!(
                "SELECT p.id, p.created_at, p.title, CAST(v.number AS TEXT) FROM panel_volunteer v
                 JOIN panel p ON p.county_id = $1 AND p.id = v.panel_id
                 WHERE v.county_id = $1 AND v.resident_id = $2 AND (v.number IS NOT NULL) = $4 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            args![who, ROWS_PER_KIND_MAX, holding == PersonalDataKind::Lot],
        ),
        PersonalDataKind::Survey => tx.fetch_all(
            sql!(
                "SELECT DISTINCT s.id, s.from_on, COALESCE(s.title, t.title), CAST(NULL AS TEXT)
                 FROM membership m JOIN survey_part p ON p.county_id = $1 AND p.taker_id IN (m.resident_id, m.household_id)
                 JOIN survey s ON s.county_id = $1 AND s.id = p.survey_id LEFT JOIN matter t ON t.county_id = $1 AND t.id = s.matter_id
                 WHERE m.county_id = $1 AND m.resident_id = $2
                     AND (p.taker_id = $2 OR m.from_day <= s.until_on AND (m.until_day IS NULL OR m.until_day >= s.from_on))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::SurveyNumber => tx.fetch_all(
            sql!(
                "SELECT DISTINCT s.id, s.from_on, COALESCE(s.title, t.title), CAST(h.number AS TEXT)
                 FROM membership m JOIN survey_household h ON h.county_id = $1 AND h.household_id = m.household_id
                 JOIN survey s ON s.county_id = $1 AND s.id = h.survey_id LEFT JOIN matter t ON t.county_id = $1 AND t.id = s.matter_id
                 WHERE m.county_id = $1 AND m.resident_id = $2 AND m.from_day <= s.until_on AND (m.until_day IS NULL OR m.until_day >= s.agreed_on)
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::HouseholdContribution => query_summaries_with_state::<ContributionKind>(
            tx,
            sql!(
                "SELECT DISTINCT c.id, c.recorded_at, p.title, COALESCE(c.task, c.item), c.kind
                 FROM membership m JOIN contribution c ON c.county_id = $1 AND c.household_id = m.household_id
                 JOIN project p ON p.county_id = $1 AND p.id = c.project_id
                 WHERE m.county_id = $1 AND m.resident_id = $2 AND m.from_day <= COALESCE(c.given_on, c.pledged_on)
                     AND (m.until_day IS NULL OR m.until_day >= COALESCE(c.given_on, c.pledged_on)) ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Levy => query_summaries_with_state::<civic::cash::levy::LevyState>(
            tx,
            sql!(
                "SELECT d.id, l.created_at, l.title, UPPER(h.exemption), l.state FROM due_head h
                 JOIN due d ON d.county_id = $1 AND d.id = h.due_id JOIN levy l ON l.county_id = $1 AND l.id = d.levy_id
                 WHERE h.county_id = $1 AND h.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::HouseholdLevy => query_summaries_with_state::<civic::cash::levy::HouseholdLevyOpinion>(
            tx,
            sql!(
                "SELECT d.id, d.signed_on, l.title, CAST(NULL AS TEXT), d.opinion FROM due_head h
                 JOIN due d ON d.county_id = $1 AND d.id = h.due_id JOIN levy l ON l.county_id = $1 AND l.id = d.levy_id
                 WHERE h.county_id = $1 AND h.resident_id = $2 AND d.opinion IS NOT NULL ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        // Only today's household: whoever has left it no longer reads its certificate.
        PersonalDataKind::Shares => tx.fetch_all(
            sql!(
                "SELECT DISTINCT h.id, h.from_day, h.number, h.holder FROM membership m CROSS JOIN holding h
                 WHERE m.county_id = $1 AND m.resident_id = $2 AND m.until_day IS NULL
                 AND h.county_id = $1 AND h.household_id = m.household_id ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::Honour => query_summaries_with_state::<HonourState>(
            tx,
            sql!(
                "SELECT h.id, h.asked_on, t.title, h.words, h.state FROM honour h
                 JOIN matter t ON t.county_id = $1 AND t.id = h.matter_id
                 WHERE h.county_id = $1 AND h.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            own,
        ),
        PersonalDataKind::SignIn => query_summaries_with_state::<AccountKind>(
            tx,
            sql!(
                "SELECT a.id, l.from_day, CAST(NULL AS TEXT), CAST(NULL AS TEXT), a.kind FROM account_resident l
                 JOIN account a ON a.county_id = $1 AND a.id = l.account_id
                 WHERE l.county_id = $1 AND l.resident_id = $2 AND a.id <> $4 AND a.state <> 'closed' ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            args![who, ROWS_PER_KIND_MAX, account],
        ),
        PersonalDataKind::Wechat => tx.fetch_all(sql!("SELECT account_id, linked_on, CAST(NULL AS TEXT), CAST(NULL AS TEXT)
                 FROM wechat_link WHERE county_id = $1 AND account_id = $2 LIMIT 1"), args![account]),
        PersonalDataKind::Standing => query_summaries_with_state::<StaffRole>(
            tx,
            sql!(
                "SELECT s.id, s.from_day, p.name, s.document, s.post FROM standing s
                 JOIN place p ON p.county_id = $1 AND p.id = s.place_id
                 WHERE s.county_id = $1 AND s.account_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            args![account, ROWS_PER_KIND_MAX],
        ).map(|rows| rows.into_iter().map(|row| PersonalRowSummary { title: row.title.as_deref().map(shorten_place_name), ..row }).collect()),
        PersonalDataKind::HeldText => tx.fetch_all(
            sql!(
                "SELECT id, asked_on, CAST(NULL AS TEXT), text FROM held_text WHERE county_id = $1 AND author_id = $2
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
            args![account, ROWS_PER_KIND_MAX],
        ),
        other => Err(super::missing_query_error(other)),
    }
}
