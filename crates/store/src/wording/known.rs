//! The names and numbers of a place that a text could hold.

use crate::people::{account, place};
use crate::{Result, Tx, args, sql};
use civic::id::ResidentId;
use civic::people::place::{Level, Place};
use civic::wording::{Known, letters, mobiles};

/// Numbers of one text that are looked up. Any further one counts as a resident's.
const PHONES_MAX: usize = 50;
/// Letters of a county's text that one statement compares with the roll.
const PIECE: usize = 400;

/// What the check has to know for a text of a village, a township or the county.
pub fn at(tx: &mut Tx<'_>, at: &Place, text: &str) -> Result<Known> {
    let roll = if at.kind.level() == Level::County {
        of_county(tx, text)?
    } else {
        tx.all(
            sql!(
                "SELECT DISTINCT r.id, r.name FROM resident r WHERE r.county_id = $1 AND r.name IS NOT NULL AND r.id IN
                     (SELECT m.resident_id FROM membership m WHERE m.county_id = $1 AND m.place_id IN
                         (SELECT p.id FROM place p WHERE p.county_id = $1 AND (p.village_id = $2 OR p.township_id = $2)))
                 LIMIT 200000"
            ),
            args![at.id],
        )?
    };
    let mut phones = Vec::new();
    for (n, phone) in mobiles(text).into_iter().enumerate() {
        if n >= PHONES_MAX {
            phones.push(phone);
        } else if let Some(own) = account::by_phone(tx, &phone)?
            && place::path(tx, own.place)?.contains(&at.id)
        {
            phones.push(phone);
        }
    }
    Ok(Known::within(text, &roll, phones))
}

/// Names of three and four characters only: in a whole county, very many words of two characters are somebody's name.
fn of_county(tx: &mut Tx<'_>, text: &str) -> Result<Vec<(ResidentId, String)>> {
    let letters: Vec<char> = letters(text).chars().collect();
    let mut roll: Vec<(ResidentId, String)> = Vec::new();
    for start in (0..letters.len()).step_by(PIECE) {
        let piece: String = letters.iter().skip(start).take(PIECE + 3).collect();
        roll.append(&mut tx.all(
            sql!(
                "WITH RECURSIVE letter (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM letter WHERE n + 2 < LENGTH(CAST($2 AS TEXT)))
                 SELECT id, name FROM resident WHERE county_id = $1 AND name IN
                     (SELECT SUBSTR(CAST($2 AS TEXT), n, 3) FROM letter UNION SELECT SUBSTR(CAST($2 AS TEXT), n, 4) FROM letter)
                 LIMIT 2000"
            ),
            args![piece],
        )?);
    }
    roll.sort();
    roll.dedup();
    Ok(roll)
}
