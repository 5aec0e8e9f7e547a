//! The overview of a county: sums by place and month, reckoned by the worker and read by pages.

use crate::decide::matter::{self, Far, Within};
use crate::people::place;
use crate::{Db, FromRow, Quiet, Reader, Result, Tx, args, sql, wait};
use civic::decide::matter::TALKING;
use civic::few::Figure;
use civic::id::{CountyId, PlaceId};
use civic::overview::{Counted, month};
use civic::people::place::{Level, Place};
use civic::stage::Stage;
use civic::time::Day;
use civic::token::Token;
use std::collections::BTreeMap;

/// Months that are reckoned again at each turn: this one, and a year twice, so that a year stands beside the one before.
pub const MONTHS: u16 = 24;
/// Places read at a time.
const PLACES_MAX: u32 = 500;
/// Rows written in one unit of work.
const ROWS_MAX: usize = 500;
/// Sums of one statement: places by months.
const SUMS_MAX: i64 = 200_000;

/// A sum for each place, month and thing that is counted.
type Sums = BTreeMap<(PlaceId, String, Counted), i64>;

/// The village and the township of something, the month in which it happened, and up to four sums.
struct Happened {
    village: Option<PlaceId>,
    township: Option<PlaceId>,
    month: String,
    sums: [i64; 4],
}

impl FromRow for Happened {
    const TABLE: &'static str = "overview";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            village: row.get()?,
            township: row.get()?,
            month: row.get()?,
            sums: [row.get()?, row.get()?, row.get()?, row.get()?],
        })
    }
}

/// Adds something to a place and to those above it.
fn add(sums: &mut Sums, above: [Option<PlaceId>; 3], month: &str, what: Counted, n: i64) {
    for place in above.into_iter().flatten() {
        *sums.entry((place, month.to_owned(), what)).or_default() += n;
    }
}

/// What happened since `from`, by month.
fn happened(tx: &mut Tx<'_>, root: PlaceId, from: &str, sums: &mut Sums) -> Result<()> {
    use Counted::{Answered, Invited, Labour, Mended, Money, Raised, Reports, Surveys, Things, Waivers};
    let mut take = |rows: Vec<Happened>, what: &[Counted]| {
        for row in rows {
            for (what, n) in what.iter().zip(row.sums) {
                add(sums, [row.village, row.township, Some(root)], &row.month, *what, n);
            }
        }
    };
    let since = args![from, SUMS_MAX];
    // The end after every day, and the state as an expression, make SQLite take the indexes of days.
    take(
        tx.all(
            sql!(
                "SELECT village_id, township_id, SUBSTR(created_on, 1, 7), COUNT(*), CAST(0 AS BIGINT), CAST(0 AS BIGINT), CAST(0 AS BIGINT)
                 FROM matter WHERE county_id = $1 AND created_on >= $2 AND created_on < '9999' AND number IS NOT NULL AND merged_into IS NULL
                 GROUP BY village_id, township_id, SUBSTR(created_on, 1, 7) LIMIT $3"
            ),
            since,
        )?,
        &[Raised],
    );
    take(
        tx.all(
            sql!(
                "SELECT m.village_id, m.township_id, SUBSTR(c.given_on, 1, 7), COALESCE(CAST(SUM(c.amount_fen) AS BIGINT), 0),
                     COALESCE(CAST(SUM(c.quarters) AS BIGINT), 0), COUNT(c.item), CAST(0 AS BIGINT)
                 FROM contribution c JOIN matter m ON m.county_id = c.county_id AND m.id = c.matter_id
                 WHERE c.county_id = $1 AND c.given_on >= $2 AND c.state = 'confirmed'
                 GROUP BY m.village_id, m.township_id, SUBSTR(c.given_on, 1, 7) LIMIT $3"
            ),
            since,
        )?,
        &[Money, Labour, Things],
    );
    take(
        tx.all(
            sql!(
                "SELECT m.village_id, m.township_id, SUBSTR(s.closed_on, 1, 7), COUNT(*), COALESCE(CAST(SUM(s.answered) AS BIGINT), 0),
                     COALESCE(CAST(SUM(s.invited) AS BIGINT), 0), CAST(0 AS BIGINT)
                 FROM survey s JOIN matter m ON m.county_id = s.county_id AND m.id = s.matter_id
                 WHERE s.county_id = $1 AND s.closed_on >= $2 AND s.answered >= $4
                 GROUP BY m.village_id, m.township_id, SUBSTR(s.closed_on, 1, 7) LIMIT $3"
            ),
            args![from, SUMS_MAX, Figure::Answers.least()],
        )?,
        &[Surveys, Answered, Invited],
    );
    take(
        tx.all(
            sql!(
                "SELECT m.village_id, m.township_id, SUBSTR(w.waived_on, 1, 7), COUNT(*), CAST(0 AS BIGINT), CAST(0 AS BIGINT), CAST(0 AS BIGINT)
                 FROM waiver w JOIN matter m ON m.county_id = w.county_id AND m.id = w.matter_id
                 WHERE w.county_id = $1 AND w.waived_on >= $2
                 GROUP BY m.village_id, m.township_id, SUBSTR(w.waived_on, 1, 7) LIMIT $3"
            ),
            since,
        )?,
        &[Waivers],
    );
    take(
        tx.all(
            sql!(
                "SELECT p.village_id, p.township_id, SUBSTR(i.noted_on, 1, 7), COUNT(*), COUNT(CASE WHEN i.state = 'mended' THEN 1 END),
                     CAST(0 AS BIGINT), CAST(0 AS BIGINT)
                 FROM inspection i JOIN place p ON p.county_id = i.county_id AND p.id = i.place_id
                 WHERE i.county_id = $1 AND i.noted_on >= $2 AND i.state || '' IN ('open', 'answered', 'mended')
                 GROUP BY p.village_id, p.township_id, SUBSTR(i.noted_on, 1, 7) LIMIT $3"
            ),
            since,
        )?,
        &[Reports, Mended],
    );
    Ok(())
}

/// What waits for committees and offices, as their own lists say it.
fn work(tx: &mut Tx<'_>, root: PlaceId, today: Day, now: &str, sums: &mut Sums) -> Result<()> {
    for owed in wait::sums(tx, today)? {
        let (waits, over) =
            if owed.unsorted { (Counted::Unsorted, Counted::UnsortedLate) } else { (Counted::Waiting, Counted::Late) };
        let above = [owed.village, owed.township, Some(root)];
        add(sums, above, now, waits, owed.all);
        add(sums, above, now, over, owed.late);
    }
    Ok(())
}

/// How things stand today at one place.
fn stands(tx: &mut Tx<'_>, own: &Place, now: &str, sums: &mut Sums) -> Result<()> {
    let within = match own.kind.level() {
        Level::County => Within::County,
        Level::Township => Within::Township(own.id),
        Level::Village | Level::Hamlet => Within::Village(own.id),
    };
    let counts = matter::counts(tx, within)?;
    let mut put = |what, n: i64| {
        sums.insert((own.id, now.to_owned(), what), n);
    };
    put(Counted::Matters, counts.of(Far::Anywhere));
    put(Counted::Deciding, counts.of(Far::Plans(&TALKING)));
    for (what, stage) in [
        (Counted::Building, Stage::Build),
        (Counted::Managing, Stage::Manage),
        (Counted::Evaluating, Stage::Evaluate),
        (Counted::Sharing, Stage::Share),
    ] {
        put(what, counts.at_work(stage));
    }
    Ok(())
}

/// Reckons everything of a county.
fn reckon(tx: &mut Tx<'_>, today: Day) -> Result<Sums> {
    let mut sums = Sums::new();
    let now = month(today, 0);
    let root = place::root(tx)?;
    happened(tx, root.id, &format!("{}-01", month(today, MONTHS - 1)), &mut sums)?;
    work(tx, root.id, today, &now, &mut sums)?;
    let facilities: Vec<Happened> = tx.all(
        sql!(
            "SELECT p.village_id, p.township_id, $2, COUNT(*), COUNT(CASE WHEN f.state = 'faulty' THEN 1 END), CAST(0 AS BIGINT), CAST(0 AS BIGINT)
             FROM facility f JOIN place p ON p.county_id = f.county_id AND p.id = f.place_id
             WHERE f.county_id = $1 AND f.state <> 'removed' GROUP BY p.village_id, p.township_id LIMIT $3"
        ),
        args![now.as_str(), SUMS_MAX],
    )?;
    for row in facilities {
        let [all, broken, ..] = row.sums;
        let above = [row.village, row.township, Some(root.id)];
        add(&mut sums, above, &now, Counted::Facilities, all);
        add(&mut sums, above, &now, Counted::Broken, broken);
    }
    stands(tx, &root, &now, &mut sums)?;
    for township in place::children(tx, root.id, today, "", PLACES_MAX)? {
        stands(tx, &township, &now, &mut sums)?;
    }
    let mut after = String::new();
    loop {
        let villages = place::villages(tx, root.id, today, &after, PLACES_MAX)?;
        let Some(last) = villages.last() else { break };
        after = last.code.to_string();
        for village in &villages {
            stands(tx, village, &now, &mut sums)?;
        }
    }
    // What is nothing needs no row; that a place was counted at all is said by its matters.
    sums.retain(|(_, _, what), n| *n != 0 || *what == Counted::Matters);
    Ok(sums)
}

struct Row(PlaceId, String, Counted, i64);
impl FromRow for Row {
    const TABLE: &'static str = "overview";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self(row.get()?, row.get()?, row.token()?, row.get()?))
    }
}

/// Brings the sums of a county up to date and says how many changed. What stood in months that are over stays as it was.
pub fn refresh(db: &Db, county: CountyId, today: Day) -> Result<usize> {
    let changed = db.read_now(county, move |tx| {
        let mut sums = reckon(tx, today)?;
        let (first, now) = (month(today, MONTHS - 1), month(today, 0));
        let there: Vec<Row> = tx.all(
            sql!("SELECT place_id, month, what, n FROM overview WHERE county_id = $1 AND month >= $2 LIMIT 1000000"),
            args![first.as_str()],
        )?;
        for Row(place, month, what, n) in there {
            if what.stands() && month != now {
                continue;
            }
            let key = (place, month, what);
            let _ = match sums.get(&key) {
                Some(known) if *known == n => sums.remove(&key),
                Some(_) => None,
                None => sums.insert(key, 0),
            };
        }
        Ok::<_, crate::Error>(sums.into_iter().collect::<Vec<_>>())
    })?;
    for rows in changed.chunks(ROWS_MAX) {
        let rows = rows.to_vec();
        db.write_now(county, move |tx| {
            for ((place, month, what), n) in &rows {
                put(tx, *place, month, *what, *n)?;
            }
            Ok::<_, crate::Error>(tx.commit_quiet(Quiet::Summary, ()))
        })?;
    }
    Ok(changed.len())
}

fn put(tx: &mut Tx<'_>, place: PlaceId, month: &str, what: Counted, n: i64) -> Result<()> {
    if n == 0 && what != Counted::Matters {
        tx.run(
            sql!("DELETE FROM overview WHERE county_id = $1 AND place_id = $2 AND month = $3 AND what = $4"),
            args![place, month, what.as_str()],
        )?;
        return Ok(());
    }
    tx.run(
        sql!(
            "INSERT INTO overview (county_id, place_id, month, what, n) VALUES ($1, $2, $3, $4, $5)
             ON CONFLICT (county_id, place_id, month, what) DO UPDATE SET n = excluded.n"
        ),
        args![place, month, what.as_str(), n],
    )?;
    Ok(())
}

/// Everything that was counted of one place from the month `from` on.
#[derive(Clone, Debug, Default)]
pub struct Months(BTreeMap<(String, Counted), i64>);

impl Months {
    /// How it stood at the end of a month; `None` when the place was not counted then.
    pub fn at(&self, month: &str, what: Counted) -> Option<i64> {
        self.0.get(&(month.to_owned(), Counted::Matters))?;
        Some(self.0.get(&(month.to_owned(), what)).copied().unwrap_or_default())
    }
    /// What happened from one month until another, both counted in.
    pub fn between(&self, from: &str, until: &str, what: Counted) -> i64 {
        let within = |month: &str| month >= from && month <= until;
        self.0.iter().filter(|((month, of), _)| *of == what && within(month)).map(|(_, n)| n).sum()
    }
}

/// What was counted of a place and of those below: the townships of a county, the villages of a township, or with `deep` both. From the
/// month `from` on.
pub fn below(tx: &mut Tx<'_>, own: PlaceId, deep: bool, from: &str) -> Result<BTreeMap<PlaceId, Months>> {
    // CROSS JOIN makes SQLite begin with the places. Otherwise it reads the sums of every place and year.
    let rows: Vec<Row> = tx.all(
        sql!(
            "SELECT o.place_id, o.month, o.what, o.n FROM place p CROSS JOIN overview o
             WHERE p.county_id = $1 AND (p.id = $2 OR p.parent_id = $2 OR ($3 AND (p.township_id = $2 OR p.root_id = $2)))
                 AND o.county_id = $1 AND o.place_id = p.id AND o.month >= $4 LIMIT 1000000"
        ),
        args![own, deep, from],
    )?;
    let mut all: BTreeMap<PlaceId, Months> = BTreeMap::new();
    for Row(place, month, what, n) in rows {
        all.entry(place).or_default().0.insert((month, what), n);
    }
    Ok(all)
}
