//! Asks whether a new name is a person of the roll whom the table writes otherwise. She would else enter twice.

use super::columns::{HAMLET_COLUMN, NAME_COLUMN};
use super::reading::find_hamlet;
use civic::id::PlaceId;
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table::{RowError, unmarked};
use civic::people::table_review::TableReview;
use civic::spelling::fold_spelling;
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use table::{IGNORED_MARK, Table, plain};

const OFFERED_NAMES_MAX: usize = 5;

/// Offices write a rare character with a private code, a question mark or a box, and any dot for the middle dot.
fn blur_name(name: &str) -> String {
    let blur = |c: char| if c.is_ascii_alphanumeric() || ('\u{4e00}'..='\u{9fa5}').contains(&c) { c } else { '?' };
    plain(name).chars().filter(|c| !"·.。-".contains(*c)).map(blur).collect()
}

/// The names of the roll that the table lacks.
struct MissingNames<'r> {
    by_blurred: BTreeMap<String, &'r str>,
    by_folded: BTreeMap<String, &'r str>,
    /// Under their hamlet, and also under the village. Many strangers of one village sound alike, and few of one hamlet.
    by_sound: BTreeMap<(PlaceId, String), BTreeSet<&'r str>>,
    list_sounds: fn(&str) -> Vec<String>,
}

impl<'r> MissingNames<'r> {
    fn new(
        roll: &CurrentResidentRegister<'r>,
        listed: &BTreeSet<String>,
        list_sounds: fn(&str) -> Vec<String>,
    ) -> Self {
        let mut missing =
            Self { by_blurred: BTreeMap::new(), by_folded: BTreeMap::new(), by_sound: BTreeMap::new(), list_sounds };

        for person in roll.people.iter().filter(|person| !listed.contains(&plain(&person.resident.name))) {
            let name = person.resident.name.as_str();
            missing.by_blurred.insert(blur_name(name), name);
            missing.by_folded.insert(fold_spelling(&plain(name)), name);

            for sound in list_sounds(name) {
                for place in [person.membership.place, roll.village.id] {
                    missing.by_sound.entry((place, sound.clone())).or_default().insert(name);
                }
            }
        }
        missing
    }

    fn find_respelled(&self, name: &str) -> Option<&'r str> {
        self.by_blurred.get(&blur_name(name)).or_else(|| self.by_folded.get(&fold_spelling(&plain(name)))).copied()
    }

    fn list_alike(&self, name: &str, place: PlaceId) -> BTreeSet<&'r str> {
        let bare = name.split(['(', '（']).next().unwrap_or(name);
        if let Some(known) = self.find_respelled(name).or_else(|| self.find_respelled(bare)) {
            return BTreeSet::from([known]);
        }

        let sounds = (self.list_sounds)(name).into_iter();
        sounds
            .filter_map(|sound| self.by_sound.get(&(place, sound)))
            .flatten()
            .copied()
            .take(OFFERED_NAMES_MAX)
            .collect()
    }
}

/// Writes the roll's spelling where the person says that it is the same name.
pub(super) fn ask_about_spellings(
    table: &mut Table,
    review: &mut TableReview,
    roll: &CurrentResidentRegister<'_>,
    today: Day,
    list_sounds: fn(&str) -> Vec<String>,
) {
    let known: BTreeSet<String> = roll.people.iter().map(|person| plain(&person.resident.name)).collect();
    let listed = table.rows.iter().map(|row| plain(table.text(row, NAME_COLUMN))).collect();
    let missing = MissingNames::new(roll, &listed, list_sounds);

    let mut places = BTreeMap::new();
    let mut place = roll.village.id;
    let mut known_spellings = BTreeMap::new();
    for row in &table.rows {
        let hamlet = unmarked(table.text(row, HAMLET_COLUMN));
        if !hamlet.is_empty() {
            place =
                *places.entry(hamlet).or_insert_with(|| find_hamlet(hamlet, roll, today).unwrap_or(roll.village.id));
        }

        let name = table.text(row, NAME_COLUMN);
        let is_left_out = name.starts_with(IGNORED_MARK) || review.skipped_rows.contains(&row.number);
        if name.is_empty() || is_left_out || known.contains(&plain(name)) {
            continue;
        }

        let tokens = ["same".to_owned()].into_iter().chain((2..=OFFERED_NAMES_MAX).map(|rank| format!("same-{rank}")));
        let alike: Vec<(String, &str)> = tokens.zip(missing.list_alike(name, place)).collect();
        if alike.is_empty() {
            continue;
        }

        let options = || {
            let same = alike.iter().map(|(token, known)| (token.clone(), "table-answer-same", (*known).to_owned()));
            same.chain([("other".to_owned(), "table-answer-other", String::new())]).collect()
        };
        let about = RowError::new(row.number, 0, "table-ask-spelling", name);
        let answer = review.ask(("ask-row-", &format!("{name} {alike:?}")), about, options);
        let chosen = alike.iter().find(|(token, _)| Some(token) == answer.as_ref());
        known_spellings.extend(chosen.map(|(_, known)| (name.to_owned(), *known)));
    }

    // The name can also be the household's.
    for cell in table.rows.iter_mut().flat_map(|row| &mut row.cells) {
        if let Some(known) = known_spellings.get(cell) {
            (*known).clone_into(cell);
        }
    }
}
