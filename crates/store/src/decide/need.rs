//! Needs.

use super::need_count::{self, Setting};
use crate::kept::{self, Field, Kept, fixed, open};
use crate::people::consent;
use crate::record::entry::erase_salt;
use crate::{Deed, Error, FromRow, Reader, Result, Tx, args, files, sql, wait};
use civic::decide::answer::Answer;
use civic::decide::code::SlipCode;
use civic::decide::need::{self as law, Due, Intake, Need, NeedRefusal, NeedState, Sorting};
use civic::decide::referral::About;
use civic::id::{Chance, MatterId, NeedId, PlaceId, ResidentId};
use civic::people::consent::{Consent, ConsentKind};
use civic::record::{Actor, Noun, Verb};
use civic::time::{Day, Timestamp};
use civic::token::{self, Token};
use uuid::Uuid;

impl FromRow for Need {
    const TABLE: &'static str = "need";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (id, matter, place) = (row.get()?, row.get()?, row.get()?);
        let code: String = row.get()?;
        let code = SlipCode::parse(&code).map_err(|_| row.corrupt())?;
        let (via, raised) = (row.token()?, row.get()?);
        let (what, audio, spot) = (row.get()?, row.get()?, row.get()?);
        let (who, name, resident, show_surname) = (row.token()?, row.get()?, row.get()?, row.get()?);
        let (helper, consent) = (row.get()?, row.get()?);
        let (reply_channel, phone, affected) = (row.token()?, row.get()?, row.token_or_none()?);
        let same_as = row.get()?;
        let state = row.token()?;
        let (due_on, due_rule): (Option<Day>, Option<String>) = (row.get()?, row.get()?);
        let due = due_on.zip(due_rule).map(|(day, rule)| Due { day, rule });
        let (sorting, sorted) = (row.token_or_none()?, row.get()?);
        let pressing: String = row.get()?;
        let pressing = token::split(&pressing).ok_or_else(|| row.corrupt())?;
        Ok(Self {
            id,
            matter,
            place,
            code,
            via,
            raised,
            what,
            audio,
            spot,
            who,
            name,
            resident,
            show_surname,
            helper,
            consent,
            reply_channel,
            phone,
            affected,
            same_as,
            state,
            due,
            sorting,
            sorted,
            pressing,
            owner: row.get()?,
            referred_to: row.get()?,
            public_text: row.get()?,
            answered: row.get()?,
            reply: row.get()?,
            adoption: row.token_or_none()?,
            reason: row.get()?,
            desk: row.token()?,
            passed: row.get()?,
            handed: row.get()?,
            photo: row.get()?,
            point: super::matter::point(row)?,
            category: row.token_or_none()?,
            door: row.token()?,
            version: row.get()?,
        })
    }
}

impl Kept for Need {
    type Id = NeedId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("code", |one| one.code.digits().into()),
        fixed("via", |one| one.via.as_str().into()),
        fixed("raised_on", |one| one.raised.into()),
        open("what", |one| one.what.as_deref().into()),
        open("audio_id", |one| one.audio.into()),
        open("spot", |one| one.spot.as_deref().into()),
        open("who", |one| one.who.as_str().into()),
        open("name", |one| one.name.as_deref().into()),
        open("resident_id", |one| one.resident.into()),
        open("show_surname", |one| one.show_surname.into()),
        open("helper_id", |one| one.helper.into()),
        open("consent_id", |one| one.consent.into()),
        open("reply_channel", |one| one.reply_channel.as_str().into()),
        open("phone", |one| one.phone.as_deref().into()),
        fixed("affected", |one| one.affected.map(Token::as_str).into()),
        open("same_as_id", |one| one.same_as.into()),
        open("state", |one| one.state.as_str().into()),
        open("due_on", |one| one.due.as_ref().map(|d| d.day).into()),
        open("due_rule", |one| one.due.as_ref().map(|d| d.rule.as_str()).into()),
        open("sorting", |one| one.sorting.map(Token::as_str).into()),
        open("sorted_on", |one| one.sorted.into()),
        open("pressing", |one| token::join(&one.pressing).into()),
        open("owner_id", |one| one.owner.into()),
        open("referred_to", |one| one.referred_to.as_deref().into()),
        open("public_text", |one| one.public_text.as_deref().into()),
        open("answered_on", |one| one.answered.into()),
        open("reply", |one| one.reply.as_deref().into()),
        open("adoption", |one| one.adoption.map(Token::as_str).into()),
        open("reason", |one| one.reason.as_deref().into()),
        open("desk", |one| one.desk.as_str().into()),
        open("passed_on", |one| one.passed.into()),
        open("handed_on", |one| one.handed.into()),
        open("photo_id", |one| one.photo.into()),
        open("lon", |one| one.point.map(|point| point.lon).into()),
        open("lat", |one| one.point.map(|point| point.lat).into()),
        open("category", |one| one.category.map(Token::as_str).into()),
        open("door", |one| one.door.as_str().into()),
        fixed("version", |one| one.version.into()),
    ];
    const BESIDE: &[&str] = kept::LEVELS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = kept::misplaced::<Self>();

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        let setting = Setting::of(tx, self)?;
        kept::insert(tx, self, args![setting.township, setting.village])?;
        need_count::add(tx, self, setting)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        let before = tx.get(self.id)?;
        kept::update(tx, self)?;
        need_count::follow_need(tx, &before, self)
    }

    fn entail(&self, deed: &mut Deed<'_, '_>, verb: Verb) -> Result<()> {
        super::open311::inbound::follow_need(deed, self, verb)?;
        // During a merge the holder is not settled yet; `referral::across_merge` follows up afterwards.
        if self.door == law::Door::Danger && verb != Verb::Merge {
            super::danger::follow(deed, self.id.uuid())?;
        }
        // A merged or reopened need takes up an old trail, whose office may be dissolved by now.
        if !matches!(self.state, NeedState::Sorted | NeedState::Merged) {
            return Ok(());
        }
        super::referral::rescue(deed, super::referral::About::Need(self.id))
    }

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        if self.answered.is_none() && self.passed.is_none() {
            return Ok(());
        }
        wait::again_all::<Answer>(
            tx,
            sql!("SELECT id FROM answer WHERE county_id = $1 AND need_id = $2 LIMIT 10000"),
            self.id,
        )
    }
}

/// Raises a need with a fresh matter and slip code. `due` comes from [`Due::of`]. The inner `Err` holds every fault; nothing is written then.
pub fn raise(
    deed: &mut Deed<'_, '_>,
    id: NeedId,
    intake: &Intake<'_>,
    due: Option<Due>,
) -> Result<std::result::Result<Need, Vec<NeedRefusal>>> {
    let fresh = civic::decide::matter::raise(deed.id(), intake.place, deed.today);
    let matter = match intake.category {
        Some(category) => fresh.about(category),
        None => fresh,
    };
    let code = fresh_code(deed.tx, deed.chance)?;
    let need = match law::raise(id, &matter, code, intake, due, deed.now, deed.today) {
        Ok(need) if need.is_complaint() => need,
        Ok(need) => Need { category: need.category.or_else(|| civic::synonyms::category_of(intake.what)), ..need },
        Err(faults) => return Ok(Err(faults)),
    };
    // The matter may become public. A post in its first entry would tell that a helper wrote for the author.
    let actor = std::mem::replace(&mut deed.actor, Actor::NOBODY);
    deed.put(&matter, Verb::Create)?;
    deed.actor = actor;
    deed.put(&need, Verb::Create)?;
    Ok(Ok(need))
}

/// A need by its id, for the pages of the village. A complaint is missing there.
pub fn at_village(tx: &mut Tx<'_>, id: NeedId) -> Result<Need> {
    let need = tx.get(id)?;
    if need.is_complaint() { Err(Error::Missing) } else { Ok(need) }
}

/// A need by the code on its slip.
pub fn by_code(tx: &mut Tx<'_>, code: SlipCode) -> Result<Need> {
    tx.one(sql!(Need, "SELECT {} FROM need WHERE county_id = $1 AND code = $2"), args![code.digits()])
}

/// The needs of a matter and of every matter merged into it, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Need>> {
    tx.all(
        sql!(
            Need,
            "SELECT {n} FROM need n JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
             WHERE n.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY n.raised_on, n.id LIMIT 500"
        ),
        args![matter],
    )
}

/// The needs that a resident raised, newest first, after the need `after`.
pub fn of_resident(tx: &mut Tx<'_>, resident: ResidentId, after: Option<NeedId>, rows_max: u32) -> Result<Vec<Need>> {
    tx.all(
        sql!(
            Need,
            "SELECT {} FROM need WHERE county_id = $1 AND resident_id = $2 AND id < $3 ORDER BY id DESC LIMIT $4"
        ),
        args![resident, after.map_or(Uuid::max(), |id| id.uuid()), rows_max],
    )
}

/// A need in a list of those who handle it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedNeed {
    pub need: Need,
    pub place_name: String,
    /// Its matter's title, once it has one.
    pub title: Option<String>,
    /// Its matter's public number, once it has one.
    pub number: Option<String>,
}

impl FromRow for ListedNeed {
    const TABLE: &'static str = "need";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let need = Need::from_row(row)?;
        Ok(Self { need, place_name: row.get()?, title: row.get()?, number: row.get()? })
    }
}

/// Which needs a list shows.
#[derive(Clone, Copy, Debug)]
pub struct Which<'a> {
    /// A hamlet, a village or a township with what is under it.
    pub place: PlaceId,
    pub states: &'a [NeedState],
    /// Which way they go; `None` takes all, those not sorted yet too.
    pub sorting: Option<Sorting>,
    /// Whether those that are never public are among them.
    pub private: bool,
}

impl Which<'_> {
    /// One parameter for each state that a need can have, so that an index finds those that are asked. The rest are NULL.
    fn states(&self) -> [Option<&'static str>; NeedState::ALL.len()] {
        std::array::from_fn(|at| self.states.get(at).copied().map(Token::as_str))
    }
}

/// A day after every other: where needs without a clock stand in a list.
const NO_DAY: &str = "9999";

/// The needs that are waited for, the one with the earliest last day of answer first and those without one at the end, after the
/// need `after`.
pub fn waiting(tx: &mut Tx<'_>, which: &Which<'_>, after: Option<&Need>, rows_max: u32) -> Result<Vec<ListedNeed>> {
    let due =
        after.map_or(String::new(), |need| need.due.as_ref().map_or(NO_DAY.to_owned(), |due| due.day.to_string()));
    let [first, second, third, fourth, fifth] = which.states();
    tx.all(
        sql!(Need, "SELECT {n}, p.name, m.title, m.number FROM need n JOIN place p ON p.county_id = n.county_id AND p.id = n.place_id
                 JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
             WHERE n.county_id = $1 AND (n.place_id = $2 OR n.village_id = $2 OR n.township_id = $2) AND n.desk = 'village'
                 AND n.state IN ($3, $9, $10, $11, $12) AND (CAST($4 AS TEXT) IS NULL OR n.sorting = $4)
                 AND ($5 OR n.sorting IS NULL OR n.sorting NOT IN ('mediation', 'legal_channel'))
                 AND (COALESCE(n.due_on, '9999'), n.id) > ($6, $7)
             ORDER BY COALESCE(n.due_on, '9999'), n.id LIMIT $8"
        ),
        args![
            which.place,
            first,
            which.sorting.map(Token::as_str),
            which.private,
            due,
            after.map_or(Uuid::nil(), |need| need.id.uuid()),
            rows_max, second, third, fourth, fifth
        ],
    )
}

/// The needs that nobody waits for any more, the newest first, after the need `after`.
pub fn ended(tx: &mut Tx<'_>, which: &Which<'_>, after: Option<NeedId>, rows_max: u32) -> Result<Vec<ListedNeed>> {
    let (sorting, after) = (which.sorting.map(Token::as_str), after.map_or(Uuid::max(), |id| id.uuid()));
    // A village and a township each have an index in this order. A hamlet's needs are few enough to sort.
    if let [state @ (NeedState::Answered | NeedState::Withdrawn)] = which.states {
        let (township, village) = super::matter::levels(tx, which.place)?;
        if village == Some(which.place) {
            return tx.all(
                sql!(Need, "SELECT {n}, p.name, m.title, m.number FROM need n JOIN place p ON p.county_id = n.county_id AND p.id = n.place_id
                         JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
                     WHERE n.county_id = $1 AND n.village_id = $2 AND n.state = $3 AND n.state NOT IN ('raised', 'sorted', 'merged')
                         AND n.desk = 'village' AND (CAST($4 AS TEXT) IS NULL OR n.sorting = $4)
                         AND ($5 OR n.sorting IS NULL OR n.sorting NOT IN ('mediation', 'legal_channel')) AND n.id < $6
                     ORDER BY n.id DESC LIMIT $7"
                ),
                args![which.place, state.as_str(), sorting, which.private, after, rows_max],
            );
        }
        if township == Some(which.place) {
            return tx.all(
                sql!(Need, "SELECT {n}, p.name, m.title, m.number FROM need n JOIN place p ON p.county_id = n.county_id AND p.id = n.place_id
                         JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
                     WHERE n.county_id = $1 AND n.township_id = $2 AND n.state = $3 AND n.state NOT IN ('raised', 'sorted', 'merged')
                         AND n.desk = 'village' AND (CAST($4 AS TEXT) IS NULL OR n.sorting = $4)
                         AND ($5 OR n.sorting IS NULL OR n.sorting NOT IN ('mediation', 'legal_channel')) AND n.id < $6
                     ORDER BY n.id DESC LIMIT $7"
                ),
                args![which.place, state.as_str(), sorting, which.private, after, rows_max],
            );
        }
    }
    let [first, second, third, fourth, fifth] = which.states();
    tx.all(
        sql!(Need, "SELECT {n}, p.name, m.title, m.number FROM need n JOIN place p ON p.county_id = n.county_id AND p.id = n.place_id
                 JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
             WHERE n.county_id = $1 AND (n.place_id = $2 OR n.village_id = $2 OR n.township_id = $2) AND n.desk = 'village'
                 AND n.state IN ($3, $8, $9, $10, $11) AND (CAST($4 AS TEXT) IS NULL OR n.sorting = $4)
                 AND ($5 OR n.sorting IS NULL OR n.sorting NOT IN ('mediation', 'legal_channel')) AND n.id < $6
             ORDER BY n.id DESC LIMIT $7"
        ),
        args![which.place, first, sorting, which.private, after, rows_max, second, third, fourth, fifth],
    )
}

/// How many needs of a place stand in a state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    pub state: NeedState,
    pub all: i64,
    /// How many of these should have been answered before today; 0 for a state in which nobody waits.
    pub overdue: i64,
}

impl FromRow for Tally {
    const TABLE: &'static str = "need";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { state: row.token()?, all: row.get()?, overdue: row.get()? })
    }
}

/// How many needs of a hamlet, a village or a township stand in which state, in no order. It counts the open ones, and reads the kept
/// counts of the others.
pub fn tally(tx: &mut Tx<'_>, place: PlaceId, private: bool, today: Day) -> Result<Vec<Tally>> {
    tx.all(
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

/// The needs that were raised with a matter, without those of matters merged into it.
pub fn raised_with(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Need>> {
    tx.all(
        sql!(Need, "SELECT {} FROM need WHERE county_id = $1 AND matter_id = $2 ORDER BY raised_on, id LIMIT 500"),
        args![matter],
    )
}

/// A slip code that no need has yet.
pub fn fresh_code(tx: &mut Tx<'_>, chance: &mut dyn Chance) -> Result<SlipCode> {
    for _ in 0..20 {
        let code = SlipCode::fresh(chance);
        let taken =
            tx.number(sql!("SELECT COUNT(*) FROM need WHERE county_id = $1 AND code = $2"), args![code.digits()])?;
        if taken == 0 {
            return Ok(code);
        }
    }
    Err(Error::Clash)
}

/// How many needs that hang on a matter, also through merged ones, wait for an answer.
pub fn unanswered(tx: &mut Tx<'_>, matter: MatterId) -> Result<i64> {
    tx.number(
        sql!(
            "SELECT COUNT(CASE WHEN n.state IN ('raised', 'sorted', 'merged') THEN 1 END)
             FROM need n JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
             WHERE n.county_id = $1 AND (m.id = $2 OR m.merged_into = $2)"
        ),
        args![matter],
    )
}

/// Erases what a need holds of its raiser: words, voice, photo, point, spot, name, phone, with the salts of their digests; the consents given for it
/// end. One that nobody had looked at is taken back with it, and its matter closed.
pub fn erase(deed: &mut Deed<'_, '_>, need: &Need) -> Result<()> {
    let gone = need.erased();
    deed.erase(&gone)?;
    super::referral::erase(deed, need.matter.uuid())?;
    super::follow_up::erase(deed, About::Need(need.id))?;
    crate::revision::erase(deed, need.id.uuid())?;
    for file in need.audio.into_iter().chain(need.photo) {
        files::remove(deed.tx, file)?;
    }
    super::picture::erase(deed, need)?;
    for given in consent::of_need(deed.tx, need.id)? {
        if let Ok(withdrawn) = given.withdraw(deed.now) {
            deed.change(&withdrawn, Verb::End)?;
        }
    }
    if need.state == NeedState::Raised {
        let unanswered = usize::try_from(unanswered(deed.tx, need.matter)?).unwrap_or(usize::MAX);
        // Where others' needs were merged into this matter, it goes on for them.
        if let Ok(closed) = deed.get(need.matter)?.close(unanswered) {
            deed.change(&closed, Verb::Close)?;
        }
    }
    Ok(())
}

/// Does what follows when a consent that was given for one need was withdrawn: the surname leaves public sight, the phone number goes.
pub fn consent_ended(deed: &mut Deed<'_, '_>, consent: &Consent) -> Result<()> {
    let Some(id) = consent.need else { return Ok(()) };
    let old = deed.get(id)?;
    if consent.kind == ConsentKind::KeepPhone {
        super::follow_up::erase(deed, About::Need(id))?;
    }
    let new = match consent.kind {
        ConsentKind::ShowSurname if old.show_surname => old.without_surname(),
        ConsentKind::KeepPhone if old.phone.is_some() => {
            erase_salt(deed.tx, Noun::Need, id.uuid(), "phone")?;
            old.without_phone()
        }
        _ => return Ok(()),
    };
    deed.change(&new, Verb::Change)?;
    Ok(())
}
