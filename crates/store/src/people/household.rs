//! Storage of households.

use crate::entity::{self, Entity, entity_table};
use crate::people::place::read_short_name;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{HouseholdId, PlaceId, ResidentId};
use civic::people::household::{ERASED_HOUSEHOLD_LABEL, Household};
use civic::time::{Day, Timestamp};

/// Maximum length of the search text, in characters.
pub const SEARCH_CHARS_MAX: usize = 40;
/// Number of households per list page.
const HOUSEHOLDS_PER_QUERY: usize = 30;

/// Finds rows whose denormalised `village_id` differs from that of their place.
const SELECT_WRONG_VILLAGE_IDS_SQL: &str = sql!(
    "SELECT t.id, FALSE, FALSE, TRUE FROM household t JOIN place p ON p.county_id = t.county_id AND p.id = t.place_id
     WHERE t.county_id = $1 AND t.village_id IS DISTINCT FROM p.village_id ORDER BY t.id LIMIT 1000"
);

entity_table! {
    Household in "household", |row, one| {
        id: fixed,
        place: mutable "place_id",
        label: mutable,
        from: mutable "from_day",
        until: mutable "until_day",
        version: fixed,
    }
}

impl Entity for Household {
    type Id = HouseholdId;
    const BESIDE: &[&str] = &["village_id"];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = Some(SELECT_WRONG_VILLAGE_IDS_SQL);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        let (village,): (PlaceId,) = tx.fetch_one(
            sql!("SELECT village_id FROM place WHERE county_id = $1 AND id = $2 AND village_id IS NOT NULL"),
            args![self.place],
        )?;
        entity::insert(tx, self, args![village])
    }
}

/// Lists the current households of a place whose normalised label matches. An exact match comes first.
pub fn list_by_label(tx: &mut Tx<'_>, place: PlaceId, label: &str) -> Result<Vec<Household>> {
    let mut found: Vec<Household> = tx.fetch_all(
        sql!(Household, "SELECT {} FROM household WHERE county_id = $1 AND place_id = $2 AND label LIKE $3 AND until_day IS NULL LIMIT 40000"),
        args![place, fuzzy_name_pattern(label)],
    )?;
    let plain = civic::text::plain(label);
    found.retain(|one| civic::text::plain(&one.label) == plain);
    found.sort_by_key(|one| (one.label != label, one.id));
    Ok(found)
}

/// Builds a LIKE pattern from a name's Chinese characters, in order. Used as a prefilter that matches any spelling.
pub(super) fn fuzzy_name_pattern(name: &str) -> String {
    name.chars().filter(|c| civic::text::is_chinese_char(*c)).flat_map(|c| ['%', c]).chain(['%']).collect()
}

/// Lists the current households of a village after the cursor `after`, for an import of the household register.
pub fn list_by_village(
    tx: &mut Tx<'_>,
    village: PlaceId,
    after: Option<HouseholdId>,
    rows_max: u32,
) -> Result<Vec<Household>> {
    tx.fetch_all(
        sql!(Household, "SELECT {} FROM household WHERE county_id = $1 AND village_id = $2 AND until_day IS NULL AND id > $3 ORDER BY id LIMIT $4"
        ),
        args![village, after.map_or_else(uuid::Uuid::nil, HouseholdId::uuid), rows_max],
    )
}

/// Lists the households that ended before `before` and still have a label, after the cursor `after`.
pub fn list_due_for_erasure(
    tx: &mut Tx<'_>,
    before: Day,
    after: Option<HouseholdId>,
    rows_max: u32,
) -> Result<Vec<HouseholdId>> {
    let rows: Vec<(HouseholdId,)> = tx.fetch_all(
        sql!(
            "SELECT id FROM household WHERE county_id = $1 AND until_day < $2 AND id > $3 AND label <> $4 ORDER BY id LIMIT $5"
        ),
        args![before, after.map_or_else(uuid::Uuid::nil, HouseholdId::uuid), ERASED_HOUSEHOLD_LABEL, rows_max],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// A household with its hamlet and members, for a village's list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedHousehold {
    pub household: Household,
    /// The name of the household's hamlet.
    pub place_name: String,
    /// The code of the household's hamlet; the list is sorted by it.
    pub place_code: String,
    /// The members on the requested day.
    pub people: Vec<(ResidentId, String)>,
}

impl FromRow for ListedHousehold {
    const TABLE: &'static str = "household";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            household: Household::from_row(row)?,
            place_name: read_short_name(row)?,
            place_code: row.get()?,
            people: Vec::new(),
        })
    }
}

/// Pagination cursor: hamlet code, label and id of the last household.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HouseholdCursor {
    pub code: String,
    pub label: String,
    pub id: HouseholdId,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct HouseholdFilter<'a> {
    /// Restricts the list to one hamlet.
    pub hamlet: Option<PlaceId>,
    /// Part of a label, a name or a name's pronunciation. Empty matches all.
    pub text: &'a str,
}

/// Lists the households of a village with this label on `day`. Without an exact match, falls back to normalised labels.
pub fn list_ids_by_label(tx: &mut Tx<'_>, village: PlaceId, day: Day, label: &str) -> Result<Vec<HouseholdId>> {
    let rows: Vec<(HouseholdId, String)> = tx.fetch_all(
        sql!(
            "SELECT id, label FROM household WHERE county_id = $1 AND village_id = $2 AND label LIKE $3 AND from_day <= $4
                 AND (until_day IS NULL OR until_day >= $4) ORDER BY id LIMIT 40000"
        ),
        args![village, fuzzy_name_pattern(label), day],
    )?;
    let exact = rows.iter().any(|(_, own)| own == label);
    let fits = |own: &str| if exact { own == label } else { civic::text::looks_same(own, label) };
    Ok(rows.into_iter().filter(|(_, own)| fits(own)).map(|(id, _)| id).collect())
}

/// Lists the households of a village on `day`, with their members, ordered by hamlet and label.
pub fn list_page(
    tx: &mut Tx<'_>,
    village: PlaceId,
    day: Day,
    filter: HouseholdFilter<'_>,
    after: Option<&HouseholdCursor>,
    rows_max: u32,
) -> Result<Vec<ListedHousehold>> {
    let pattern = build_contains_like_pattern(filter.text);
    let (code, label, id) = after.map_or((String::new(), String::new(), uuid::Uuid::nil()), |after| {
        (after.code.clone(), after.label.clone(), after.id.uuid())
    });
    let mut lines: Vec<ListedHousehold> = tx.fetch_all(
        sql!(Household, "SELECT {h}, p.name, p.code FROM household h JOIN place p ON p.county_id = h.county_id AND p.id = h.place_id
             WHERE h.county_id = $1 AND h.village_id = $2 AND (h.until_day IS NULL OR h.until_day > $3)
                 AND ($4 OR h.place_id = $5)
                 AND ($6 OR h.label LIKE $7 ESCAPE '!' OR h.label LIKE $13 ESCAPE '!' OR EXISTS
                     (SELECT 1 FROM membership m JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
                      WHERE m.county_id = $1 AND m.household_id = h.id
                          AND (r.name LIKE $7 ESCAPE '!' OR r.name LIKE $13 ESCAPE '!' OR r.name_sound LIKE $12)
                          AND m.from_day <= $3 AND (m.until_day IS NULL OR m.until_day >= $3)))
                 AND (p.code, h.label, h.id) > ($8, $9, $10)
             ORDER BY p.code, h.label, h.id LIMIT $11"
        ),
        args![
            village,
            day,
            filter.hamlet.is_none(),
            filter.hamlet.map_or_else(uuid::Uuid::nil, PlaceId::uuid),
            filter.text.is_empty(),
            pattern,
            code,
            label,
            id,
            rows_max,
            super::sound::pinyin_like_pattern(filter.text),
            build_folded_like_pattern(filter.text)
        ],
    )?;
    let ids: Vec<HouseholdId> = lines.iter().map(|line| line.household.id).collect();
    for (ids, lines) in ids.chunks(HOUSEHOLDS_PER_QUERY).zip(lines.chunks_mut(HOUSEHOLDS_PER_QUERY)) {
        for (household, resident, name) in list_members(tx, ids, day)? {
            if let Some(line) = lines.iter_mut().find(|line| line.household.id == household) {
                line.people.push((resident, name));
            }
        }
    }
    Ok(lines)
}

/// Lists the members at the end of `day` of up to `HOUSEHOLDS_PER_QUERY` households, in one statement.
fn list_members(tx: &mut Tx<'_>, ids: &[HouseholdId], day: Day) -> Result<Vec<(HouseholdId, ResidentId, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT DISTINCT m.household_id, r.id, r.name
             FROM membership m JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             WHERE m.county_id = $1 AND r.name IS NOT NULL AND m.from_day <= $2 AND (m.until_day IS NULL OR m.until_day > $2)
                 AND m.household_id IN ($3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22,
                     $23, $24, $25, $26, $27, $28, $29, $30, $31, $32)
             ORDER BY m.household_id, r.id LIMIT 2000"
        ),
        &[[day.into()].as_slice(), &crate::pad_id_list::<HOUSEHOLDS_PER_QUERY>(ids)].concat(),
    )
}

/// How many households of one hamlet (or of a village without hamlets) exist on a day.
pub fn count_by_place(tx: &mut Tx<'_>, place: PlaceId, day: Day) -> Result<i64> {
    tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM household WHERE county_id = $1 AND place_id = $2 AND (until_day IS NULL OR until_day > $3)"
        ),
        args![place, day],
    )
}

/// Returns the numbers of households and people of a village at the end of `day`, so a death counts at once.
pub fn count_village_households_and_people(tx: &mut Tx<'_>, village: PlaceId, day: Day) -> Result<(i64, i64)> {
    let households = tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM household WHERE county_id = $1 AND village_id = $2 AND (until_day IS NULL OR until_day > $3)"
        ),
        args![village, day],
    )?;
    let people = tx.fetch_number(
        sql!(
            "SELECT COUNT(DISTINCT m.resident_id) FROM membership m
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND p.village_id = $2 AND m.from_day <= $3 AND (m.until_day IS NULL OR m.until_day > $3)"
        ),
        args![village, day],
    )?;
    Ok((households, people))
}

/// Like `count_village_households_and_people`, for a hamlet or a village.
pub fn count_place_households_and_people(
    tx: &mut Tx<'_>,
    place: &civic::people::place::Place,
    day: Day,
) -> Result<(i64, i64)> {
    if civic::people::place::find_village(std::slice::from_ref(place)).is_some() {
        return count_village_households_and_people(tx, place.id, day);
    }
    let people = tx.fetch_number(
        sql!(
            "SELECT COUNT(DISTINCT resident_id) FROM membership
             WHERE county_id = $1 AND place_id = $2 AND from_day <= $3 AND (until_day IS NULL OR until_day > $3)"
        ),
        args![place.id, day],
    )?;
    Ok((count_by_place(tx, place.id, day)?, people))
}

/// SQL cannot fold a stored text. So a statement tries the words as typed, and also in this usual spelling.
pub(crate) fn build_folded_like_pattern(text: &str) -> String {
    build_contains_like_pattern(&civic::spelling::fold_spelling(text))
}

/// Builds a LIKE pattern that matches `text` anywhere. Wildcards are escaped with `!`.
pub(crate) fn build_contains_like_pattern(text: &str) -> String {
    let mut pattern = String::from("%");
    for c in text.chars() {
        if matches!(c, '%' | '_' | '!') {
            pattern.push('!');
        }
        pattern.push(c);
    }
    pattern.push('%');
    pattern
}
