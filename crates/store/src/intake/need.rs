//! Queries and writes for needs.

use super::need_count::{self, NeedCountGroupKeys};
use crate::encrypted::Binding;
use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter::get_township_and_village;
use crate::lifecycle::matter_parts::matter_sql;
use crate::lifecycle::status::read_status;
use crate::people::consent;
use crate::people::place::read_short_name;
use crate::record::entry::erase_field_salt;
use crate::{Error, FromRow, Result, RowReader, Tx, UnitOfWork, args, files, sql, wait};
use civic::id::{AccountId, Entropy, MatterId, NeedId, PlaceId, ResidentId};
use civic::intake::answer::AnswerDelivery;
use civic::intake::need::{self as law, Need, NeedRefusal, NeedState, NewNeedInput, ReplyDeadline, TriageDecision};
use civic::intake::referral::TicketId;
use civic::lifecycle::code::ReceiptCode;
use civic::lifecycle::status::MatterStatus;
use civic::people::consent::{Consent, ConsentKind};
use civic::people::standing::StaffRole;
use civic::point::GeoPoint;
use civic::record::{Actor, AuditVerb, EntityKind};
use civic::time::{Day, Timestamp};
use civic::token::{self, StrEnum};
use uuid::Uuid;

entity_table! {
    Need in "need", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        code: fixed as slip_code,
        via: mutable as token,
        raised: mutable "raised_on",
        what: mutable as private,
        audio: mutable "audio_id",
        spot: mutable as private,
        who: mutable as token,
        name: mutable,
        resident: mutable "resident_id",
        show_surname: mutable,
        helper: mutable "helper_id",
        consent: mutable "consent_id",
        reply_channel: mutable as token,
        phone: mutable as private,
        affected: fixed as token_or_none,
        same_as: mutable "same_as_id",
        state: mutable as token,
        due: {
            due_on: mutable -> Option<Day> = one.due.as_ref().map(|d| d.day),
            due_rule: mutable = one.due.as_ref().map(|d| d.rule.as_str()),
        } => due_on.zip(due_rule).map(|(day, rule)| ReplyDeadline { day, rule }),
        sorting: mutable as token_or_none,
        sorted: mutable "sorted_on",
        pressing: {
            pressing: mutable -> String = token::join_values(&one.pressing),
        } => token::parse_values(&pressing).ok_or_else(|| row.corrupt_error())?,
        owner: mutable "owner_id",
        referred_to: mutable,
        public_text: mutable,
        answered: mutable "answered_on",
        reply: mutable as private,
        adoption: mutable as token_or_none,
        reason: mutable as private,
        desk: mutable as token,
        passed: mutable "passed_on",
        handed: mutable "handed_on",
        photo: mutable "photo_id",
        point: {
            lon: mutable -> Option<i64> = one.point.map(|point| point.lon),
            lat: mutable = one.point.map(|point| point.lat),
        } => lon.zip(lat).map(|(lon, lat)| GeoPoint { lon, lat }),
        category: mutable as token_or_none,
        door: mutable as token,
        comeback: {
            times: mutable "came_back_times" -> i64 = one.comeback.map_or(0, |said| said.times),
            on: mutable "came_back_on" -> Option<Day> = one.comeback.map(|said| said.on),
            concerns_neighbours: mutable -> bool = one.comeback.is_some_and(|said| said.concerns_neighbours),
            is_relayed: mutable -> bool = one.comeback.is_some_and(|said| said.is_relayed),
        } => on.map(|on| law::Comeback { times, on, concerns_neighbours, is_relayed }),
        survey: fixed "survey_id",
        version: fixed,
    }
}

impl Entity for Need {
    type Id = NeedId;
    const BESIDE: &[&str] = entity::TOWNSHIP_AND_VILLAGE_COLUMNS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = entity::wrong_place_ids_query::<Self>();

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        let setting = NeedCountGroupKeys::load(tx, self)?;
        entity::insert(tx, self, args![setting.township, setting.village])?;
        need_count::add_new_need_to_counts(tx, self, setting)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        let before = tx.get(self.id)?;
        entity::update(tx, self)?;
        need_count::update_counts_on_need_change(tx, &before, self)
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        if self.answered.is_some() || self.passed.is_some() || verb == AuditVerb::Correct {
            wait::refresh_child_pending_tasks::<AnswerDelivery>(
                uow.tx,
                sql!("SELECT id FROM answer WHERE county_id = $1 AND need_id = $2 LIMIT 10000"),
                self.id,
            )?;
        }

        super::open311::inbound::sync_ticket_with_need(uow, self, verb)?;
        // Skip the danger update during a merge: the responsible office is not settled yet, and the referral code
        // updates the danger afterwards.
        if self.door == law::NeedEntryPoint::Danger && verb != AuditVerb::Merge {
            super::danger::sync_danger_with_need_or_fault(uow, self.id.uuid())?;
        }
        // A merged or reopened need continues an old referral history, whose office may have been dissolved.
        if !matches!(self.state, NeedState::Sorted | NeedState::Merged) {
            return Ok(());
        }
        super::referral::return_ticket_if_office_dissolved(uow, super::referral::TicketId::Need(self.id))
    }

    fn private_binding(&self, column: &str) -> Option<Binding> {
        // A text that looks encrypted is encrypted, so that it reads back as typed.
        let has_mark =
            || [&self.reply, &self.reason].into_iter().flatten().any(|text| crate::encrypted::is_encrypted(text));
        match column {
            "code" => Some(Binding::Table),
            // An accusation can stand in any need, and is then never written in clear.
            "phone" | "what" | "spot" => Some(Binding::Row),
            "reply" | "reason" if !self.is_public() || has_mark() => Some(Binding::Row),
            _ => None,
        }
    }
}

/// Inserts a need with a new matter and receipt code. `due` comes from `ReplyDeadline::from_rules`. The inner `Err`
/// holds all validation errors, and means that nothing was written.
pub fn insert_with_matter(
    uow: &mut UnitOfWork<'_, '_>,
    id: NeedId,
    intake: &NewNeedInput<'_>,
    due: Option<ReplyDeadline>,
) -> Result<std::result::Result<Need, Vec<NeedRefusal>>> {
    let fresh = civic::lifecycle::matter::create_matter_for_need(uow.new_id(), intake.place, uow.today);
    let matter = match intake.category {
        Some(category) => fresh.with_category(category),
        None => fresh,
    };
    let code = generate_unused_receipt_code(uow.tx, uow.chance)?;
    let need = match law::raise_need(id, &matter, code, intake, due, uow.now, uow.today) {
        Ok(need) if need.is_complaint() => need,
        Ok(need) => Need { category: need.category.or_else(|| civic::synonyms::guess_category(intake.what)), ..need },
        Err(faults) => return Ok(Err(faults)),
    };
    // Write the matter without an actor: it may become public, and a staff role in its first audit log entry would
    // reveal that a helper wrote for the author.
    let actor = std::mem::replace(&mut uow.actor, Actor::ANONYMOUS_OR_SYSTEM);
    uow.insert(&matter, AuditVerb::Create)?;
    uow.actor = actor;
    uow.insert(&need, AuditVerb::Create)?;
    Ok(Ok(need))
}

/// Loads a need for the village's pages. A complaint gives `Error::Missing`, since the village must not see it.
pub fn get_excluding_complaints(tx: &mut Tx<'_>, id: NeedId) -> Result<Need> {
    let need = tx.get(id)?;
    if need.is_complaint() { Err(Error::Missing) } else { Ok(need) }
}

pub fn get_by_receipt_code(tx: &mut Tx<'_>, code: ReceiptCode) -> Result<Need> {
    let stored = tx.encrypt("need", None, &code.to_digit_string())?;
    tx.fetch_one(sql!(Need, "SELECT {} FROM need WHERE county_id = $1 AND code = $2"), args![stored])
}

/// The needs of a matter and of every matter merged into it, oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Need>> {
    tx.fetch_by_matter(
        matter_sql!(
            Need,
            "SELECT {} FROM need WHERE county_id = $1 AND matter_id = $2 ORDER BY raised_on, id LIMIT 500"
        ),
        matter,
        |has| has.merged,
    )
}

/// Lists a resident's needs, newest first, starting after the id `after`.
pub fn list_by_resident(
    tx: &mut Tx<'_>,
    resident: ResidentId,
    after: Option<NeedId>,
    rows_max: u32,
) -> Result<Vec<Need>> {
    tx.fetch_all(
        sql!(
            Need,
            "SELECT {} FROM need WHERE county_id = $1 AND resident_id = $2 AND id < $3 ORDER BY id DESC LIMIT $4"
        ),
        args![resident, after.map_or(Uuid::max(), |id| id.uuid()), rows_max],
    )
}

/// One row of the staff's list of needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedNeed {
    pub need: Need,
    pub place_name: String,
    /// The title of the need's matter, once it has one.
    pub title: Option<String>,
    /// The public number of the need's matter, once it has one.
    pub number: Option<String>,
    pub status: MatterStatus,
}

impl FromRow for ListedNeed {
    const TABLE: &'static str = "need";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let need = Need::from_row(row)?;
        Ok(Self {
            need,
            place_name: read_short_name(row)?,
            title: row.get()?,
            number: row.get()?,
            status: read_status(row)?,
        })
    }
}

#[derive(Clone, Copy, Debug)]
pub struct NeedFilter<'a> {
    /// A hamlet, village or township, including the places in it.
    pub place: PlaceId,
    pub states: &'a [NeedState],
    /// Filters by triage decision. `None` selects all needs, including untriaged ones.
    pub sorting: Option<TriageDecision>,
    /// Whether to include confidential cases and private answers.
    pub private: bool,
}

impl NeedFilter<'_> {
    /// One SQL parameter for each possible state, padded with NULL, so that the query can use an index.
    fn state_params(&self) -> [Option<&'static str>; NeedState::ALL.len()] {
        std::array::from_fn(|at| self.states.get(at).copied().map(StrEnum::as_str))
    }
}

/// Sorts after every date, so that needs without a deadline come last.
const NO_DEADLINE_SORT_KEY: &str = "9999";

/// Lists open needs, earliest deadline first and those without one last, starting after the need `after`.
pub fn list_open(
    tx: &mut Tx<'_>,
    which: &NeedFilter<'_>,
    after: Option<&Need>,
    rows_max: u32,
) -> Result<Vec<ListedNeed>> {
    let due = after.map_or(String::new(), |need| {
        need.due.as_ref().map_or(NO_DEADLINE_SORT_KEY.to_owned(), |due| due.day.to_string())
    });
    let [first, second, third, fourth, fifth] = which.state_params();
    tx.fetch_all(
        sql!(Need, "SELECT {n}, p.name, m.title, m.number, s.phase, s.caveat, s.open_stage
             FROM need n JOIN place p ON p.county_id = n.county_id AND p.id = n.place_id
                 JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
                 JOIN matter s ON s.county_id = n.county_id AND s.id = COALESCE(m.merged_into, m.id)
             WHERE n.county_id = $1 AND (n.place_id = $2 OR n.village_id = $2 OR n.township_id = $2) AND n.desk = 'village'
                 AND n.state IN ($3, $9, $10, $11, $12) AND (CAST($4 AS TEXT) IS NULL OR n.sorting = $4)
                 AND ($5 OR n.sorting IS NULL OR n.sorting NOT IN ('mediation', 'legal_channel'))
                 AND (COALESCE(n.due_on, '9999'), n.id) > ($6, $7)
             ORDER BY COALESCE(n.due_on, '9999'), n.id LIMIT $8"
        ),
        args![
            which.place,
            first,
            which.sorting.map(StrEnum::as_str),
            which.private,
            due,
            after.map_or(Uuid::nil(), |need| need.id.uuid()),
            rows_max, second, third, fourth, fifth
        ],
    )
}

/// Lists answered or withdrawn needs, newest first, starting after the id `after`.
pub fn list_ended(
    tx: &mut Tx<'_>,
    which: &NeedFilter<'_>,
    after: Option<NeedId>,
    rows_max: u32,
) -> Result<Vec<ListedNeed>> {
    let (sorting, after) = (which.sorting.map(StrEnum::as_str), after.map_or(Uuid::max(), |id| id.uuid()));
    // A village and a township each have an index in this order. A hamlet's needs are few enough to sort.
    if let [state @ (NeedState::Answered | NeedState::Withdrawn)] = which.states {
        let (township, village) = get_township_and_village(tx, which.place)?;
        if village == Some(which.place) {
            return tx.fetch_all(
                sql!(Need, "SELECT {n}, p.name, m.title, m.number, s.phase, s.caveat, s.open_stage
                     FROM need n JOIN place p ON p.county_id = n.county_id AND p.id = n.place_id
                         JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
                         JOIN matter s ON s.county_id = n.county_id AND s.id = COALESCE(m.merged_into, m.id)
                     WHERE n.county_id = $1 AND n.village_id = $2 AND n.state = $3 AND n.state NOT IN ('raised', 'sorted', 'merged')
                         AND n.desk = 'village' AND (CAST($4 AS TEXT) IS NULL OR n.sorting = $4)
                         AND ($5 OR n.sorting IS NULL OR n.sorting NOT IN ('mediation', 'legal_channel', 'household')) AND n.id < $6
                     ORDER BY n.id DESC LIMIT $7"
                ),
                args![which.place, state.as_str(), sorting, which.private, after, rows_max],
            );
        }
        if township == Some(which.place) {
            return tx.fetch_all(
                sql!(Need, "SELECT {n}, p.name, m.title, m.number, s.phase, s.caveat, s.open_stage
                     FROM need n JOIN place p ON p.county_id = n.county_id AND p.id = n.place_id
                         JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
                         JOIN matter s ON s.county_id = n.county_id AND s.id = COALESCE(m.merged_into, m.id)
                     WHERE n.county_id = $1 AND n.township_id = $2 AND n.state = $3 AND n.state NOT IN ('raised', 'sorted', 'merged')
                         AND n.desk = 'village' AND (CAST($4 AS TEXT) IS NULL OR n.sorting = $4)
                         AND ($5 OR n.sorting IS NULL OR n.sorting NOT IN ('mediation', 'legal_channel', 'household')) AND n.id < $6
                     ORDER BY n.id DESC LIMIT $7"
                ),
                args![which.place, state.as_str(), sorting, which.private, after, rows_max],
            );
        }
    }
    let [first, second, third, fourth, fifth] = which.state_params();
    tx.fetch_all(
        sql!(Need, "SELECT {n}, p.name, m.title, m.number, s.phase, s.caveat, s.open_stage
             FROM need n JOIN place p ON p.county_id = n.county_id AND p.id = n.place_id
                 JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
                 JOIN matter s ON s.county_id = n.county_id AND s.id = COALESCE(m.merged_into, m.id)
             WHERE n.county_id = $1 AND (n.place_id = $2 OR n.village_id = $2 OR n.township_id = $2) AND n.desk = 'village'
                 AND n.state IN ($3, $8, $9, $10, $11) AND (CAST($4 AS TEXT) IS NULL OR n.sorting = $4)
                 AND ($5 OR n.sorting IS NULL OR n.sorting NOT IN ('mediation', 'legal_channel', 'household')) AND n.id < $6
             ORDER BY n.id DESC LIMIT $7"
        ),
        args![which.place, first, sorting, which.private, after, rows_max, second, third, fourth, fifth],
    )
}

/// The number of a place's needs in one state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NeedStateCount {
    pub state: NeedState,
    pub all: i64,
    /// How many of these needs are overdue; 0 for answered or withdrawn needs.
    pub overdue: i64,
}

impl FromRow for NeedStateCount {
    const TABLE: &'static str = "need";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { state: row.get_enum()?, all: row.get()?, overdue: row.get()? })
    }
}

/// Counts the needs of a hamlet, village or township by state, in no order. Open needs are counted directly; the others
/// come from precomputed counts.
pub fn count_by_state(tx: &mut Tx<'_>, place: PlaceId, private: bool, today: Day) -> Result<Vec<NeedStateCount>> {
    tx.fetch_all(
        sql!(
            "SELECT n.state || '', COUNT(*), CAST(SUM(CASE WHEN n.due_on < $3 THEN 1 ELSE 0 END) AS BIGINT) FROM need n
             WHERE n.county_id = $1 AND (n.place_id = $2 OR n.village_id = $2 OR n.township_id = $2) AND n.desk = 'village'
                 AND n.state IN ('raised', 'sorted', 'merged') AND ($4 OR n.sorting IS NULL OR n.sorting NOT IN ('mediation', 'legal_channel'))
             GROUP BY n.state || ''
             UNION ALL
             SELECT c.state, CAST(SUM(c.n) AS BIGINT), CAST(0 AS BIGINT) FROM need_count c
             WHERE c.county_id = $1 AND c.within_id = $2 AND c.n > 0 AND ($4 OR NOT c.private) GROUP BY c.state LIMIT 10"
        ),
        args![place, today, private],
    )
}

/// Lists the needs created together with a matter, excluding the needs of matters merged into it.
pub fn list_created_with_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Need>> {
    tx.fetch_all(
        sql!(Need, "SELECT {} FROM need WHERE county_id = $1 AND matter_id = $2 ORDER BY raised_on, id LIMIT 500"),
        args![matter],
    )
}

/// Generates a receipt lookup code that no need uses yet.
pub fn generate_unused_receipt_code(tx: &mut Tx<'_>, chance: &mut dyn Entropy) -> Result<ReceiptCode> {
    for _ in 0..20 {
        let code = ReceiptCode::generate(chance);
        let stored = tx.encrypt("need", None, &code.to_digit_string())?;
        let taken =
            tx.fetch_number(sql!("SELECT COUNT(*) FROM need WHERE county_id = $1 AND code = $2"), args![stored])?;
        if taken == 0 {
            return Ok(code);
        }
    }
    Err(Error::Clash)
}

/// Counts the unanswered needs of a matter, including those of matters merged into it.
pub fn count_unanswered(tx: &mut Tx<'_>, matter: MatterId) -> Result<i64> {
    tx.fetch_number(
        sql!(
            "SELECT COUNT(CASE WHEN n.state IN ('raised', 'sorted', 'merged') THEN 1 END)
             FROM need n JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
             WHERE n.county_id = $1 AND (m.id = $2 OR m.merged_into = $2)"
        ),
        args![matter],
    )
}

/// Erases a need's personal data (text, voice, photo, map point, location, name, phone) and the salts of their digests,
/// and ends its consents. An untriaged need is also withdrawn and its matter closed.
pub fn erase_personal_data(uow: &mut UnitOfWork<'_, '_>, need: &Need) -> Result<()> {
    let gone = need.erase_personal_data();
    uow.save_erased_entity(&gone)?;
    super::referral::erase_private_reasons(uow, need.matter.uuid())?;
    if need.door == law::NeedEntryPoint::Idea {
        super::proposal::erase_words(uow, &gone)?;
    }
    super::follow_up::erase_contact(uow, TicketId::Need(need.id))?;
    crate::revision::erase_history(uow, need.id.uuid())?;
    for file in need.audio.into_iter().chain(need.photo) {
        files::delete(uow.tx, file)?;
    }
    crate::lifecycle::picture::erase_picture_and_point_from_need(uow, need)?;
    for given in consent::list_by_need(uow.tx, need.id)? {
        if let Ok(withdrawn) = given.withdraw(uow.now) {
            uow.update(&withdrawn, AuditVerb::End)?;
        }
    }
    if need.state == NeedState::Raised {
        let unanswered = usize::try_from(count_unanswered(uow.tx, need.matter)?).unwrap_or(usize::MAX);
        // The matter stays open if other residents' needs were merged into it.
        if let Ok(closed) = uow.get(need.matter)?.close(unanswered) {
            uow.update(&closed, AuditVerb::Close)?;
        }
    }
    Ok(())
}

/// Applies the withdrawal of a consent for one need: hides the surname, erases the phone number, or takes the photo and point down.
pub fn apply_consent_withdrawal(uow: &mut UnitOfWork<'_, '_>, consent: &Consent) -> Result<()> {
    let Some(id) = consent.need else { return Ok(()) };
    let old = uow.get(id)?;
    if consent.kind == ConsentKind::KeepPhone {
        super::follow_up::erase_contact(uow, TicketId::Need(id))?;
        crate::people::erasure::delete_messages_about_slips(uow.tx, std::slice::from_ref(&old), &[])?;
    }
    if consent.kind == ConsentKind::PublishMedia {
        return crate::lifecycle::picture::erase_picture_and_point_from_need(uow, &old);
    }
    let new = match consent.kind {
        ConsentKind::ShowSurname if old.show_surname => old.without_surname(),
        ConsentKind::KeepPhone if old.phone.is_some() => {
            erase_field_salt(uow.tx, EntityKind::Need, id.uuid(), "phone")?;
            old.without_phone()
        }
        _ => return Ok(()),
    };
    uow.update(&new, AuditVerb::Change)?;
    Ok(())
}

/// Finds the resident's consent to publishing a need's photo and map point, unless it was withdrawn.
pub fn find_media_consent(tx: &mut Tx<'_>, need: NeedId) -> Result<Option<Consent>> {
    let all = consent::list_by_need(tx, need)?;
    Ok(all.into_iter().find(|one| one.kind == ConsentKind::PublishMedia && one.withdrawn.is_none()))
}

/// Makes a resident's open complaints unnamed, so that erasing the resident leaves them with their office. The slip's
/// code can still withdraw each.
pub fn detach_open_complaints(uow: &mut UnitOfWork<'_, '_>, resident: ResidentId) -> Result<()> {
    for one in
        list_by_resident(uow.tx, resident, None, 10_000)?.into_iter().filter(|one| one.is_complaint() && one.is_open())
    {
        for given in consent::list_by_need(uow.tx, one.id)? {
            uow.save_erased_entity(&given.without_resident())?;
        }
        let unnamed = Need {
            who: law::NameDisclosure::Anonymous,
            name: None,
            resident: None,
            phone: None,
            consent: None,
            reply_channel: civic::intake::answer::ReplyChannel::Slip,
            ..one
        };
        uow.save_erased_entity(&unnamed)?;
    }
    Ok(())
}

/// The needs that wait for a village committee's triage, earliest deadline first.
pub fn list_untriaged(tx: &mut Tx<'_>, village: PlaceId, rows_max: u32) -> Result<Vec<Need>> {
    tx.fetch_all(
        sql!(
            Need,
            "SELECT {n} FROM wait w CROSS JOIN need n WHERE w.county_id = $1 AND w.village_id = $2 AND w.post IS NOT NULL
                 AND w.kind = 'need_sort' AND n.county_id = $1 AND n.id = w.noun_id ORDER BY w.due_on, w.kind, w.noun_id LIMIT $3"
        ),
        args![village, rows_max],
    )
}

/// Lists open needs that came before any rule set a deadline, with their places.
pub fn list_without_deadline(tx: &mut Tx<'_>) -> Result<Vec<(NeedId, PlaceId)>> {
    tx.fetch_all(sql!("SELECT id, place_id FROM need WHERE county_id = $1 AND state IN ('raised', 'sorted', 'merged') AND due_on IS NULL LIMIT 20000"), &[])
}

/// Lists what a helper sent, newest first. A complaint is closed to its helper.
pub fn list_sent_by_helper(tx: &mut Tx<'_>, helper: AccountId, rows_max: u32) -> Result<Vec<Need>> {
    tx.fetch_all(
        sql!(
            Need,
            "SELECT {} FROM need WHERE county_id = $1 AND helper_id = $2 AND desk = 'village' ORDER BY id DESC LIMIT $3"
        ),
        args![helper, rows_max],
    )
}

/// Whether nobody with a post in the need's village can have seen its slip's code. A relative who entered it counts as its raiser.
pub fn is_slip_first_hand(tx: &mut Tx<'_>, need: &Need, today: Day) -> Result<bool> {
    // Erasure clears `helper`, but staff never enter a need as written on the site.
    if need.via != law::SubmissionChannel::Site {
        return Ok(false);
    }

    // Staff can raise a nameless need and merge it into another, so its slip speaks for no older need or matter.
    if need.resident.is_none() {
        let living = crate::lifecycle::matter::get_following_merge(tx, need.matter)?;
        let has_older_need = list_by_matter(tx, living.id)?.first().is_some_and(|oldest| oldest.id != need.id);
        if has_older_need || living.id < need.matter {
            return Ok(false);
        }
    }

    let Some(helper) = need.helper else { return Ok(true) };

    for day in [need.raised, today] {
        if !list_posts_in_village(tx, helper, need.place, day)?.is_empty() {
            return Ok(false);
        }
    }
    Ok(true)
}

/// The posts that an account holds in the village of `place`, or in one of its hamlets.
pub fn list_posts_in_village(tx: &mut Tx<'_>, account: AccountId, place: PlaceId, day: Day) -> Result<Vec<StaffRole>> {
    let (_, village) = get_township_and_village(tx, place)?;
    let mut roles = Vec::new();

    for post in crate::people::standing::list_valid_by_account(tx, account, day)? {
        if get_township_and_village(tx, post.place)?.1 == village {
            roles.push(post.role);
        }
    }
    Ok(roles)
}
