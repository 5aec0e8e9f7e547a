//! Queries for one person's rows. Every statement uses an index.

use super::found::{PersonalRowSummary, ROWS_PER_KIND_MAX, query_summaries_with_state};
use crate::build::contribution;
use crate::decide::{caster, objection};
use crate::intake::need;
use crate::manage::{inspection, roster};
use crate::people::{card, consent, membership, name_request, notification};
use crate::share::honour_pause;
use crate::{Result, RowWithExtraColumn, Tx, args, sql};
use civic::build::contribution::Contribution;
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
use civic::time::Day;
use civic::title::Title;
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
    pub contributions: Vec<RowWithExtraColumn<Contribution, Title>>,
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
        let mut all = Self::load_separate_lists(tx, holdings, account, who)?;
        if let Some(who) = who {
            all.found.extend(super::summaries::list_by_resident(tx, holdings, who)?);
            all.found.sort_by_key(|(kind, _)| kind.holding);
        }
        Ok(all)
    }

    /// The part of `load` that takes a statement for each kind, for `Tx::cache_empty_results`.
    pub fn load_separate_lists(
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
                (kind, _) if super::summaries::find_query(kind).is_some() => {}
                (_, Some(_))
                | (PersonalDataKind::Standing | PersonalDataKind::HeldText | PersonalDataKind::Wechat, None) => {
                    all.found
                        .extend(list_account_rows(tx, one.holding, account, who)?.into_iter().map(|row| (*one, row)));
                }
                (_, None) => {}
            }
        }
        Ok(all)
    }
}

/// Lists the rows of one kind of data that depends on the account, newest first.
fn list_account_rows(
    tx: &mut Tx<'_>,
    holding: PersonalDataKind,
    account: AccountId,
    who: Option<ResidentId>,
) -> Result<Vec<PersonalRowSummary>> {
    match holding {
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
