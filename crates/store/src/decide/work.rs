//! Work lists: the duties at a place, read from the table `wait`. The reader's own come first.

use crate::wait::text::{self, Scope};
use crate::wait::{FIRST_DAY, LAST_DAY, ListedWait};
use crate::{FromRow, Reader, Result, Tx, Value, args, sql};
use civic::id::{AccountId, PlaceId};
use civic::people::place::{Level, Place};
use civic::people::standing::{Post, posts};
use civic::time::Day;
use civic::token::{Token, join};
use civic::tokens;
use civic::wait::{SOON_DAYS, WorkKind};
use uuid::Uuid;

tokens! {
    /// By what a list is sorted.
    pub enum Sort = "work-sort" {
        /// The most urgent first.
        Due = "due",
        /// By place, the most urgent of each first.
        Place = "place",
        /// By what is to be done, the most urgent of each first.
        Kind = "kind",
    }
    /// Which part of a list.
    pub enum Tab = "work-tab" {
        /// Its last day is over.
        Over = "over",
        /// Its last day is today.
        Today = "today",
        /// Its last day comes within fifteen days or is over, or it is urgent or has no last day.
        Soon = "soon",
        /// Everything.
        All = "all",
    }
}

/// Counting stops at one more than this.
pub const COUNTED_MAX: i64 = 100;

/// Which work is asked for.
#[derive(Clone, Debug)]
pub struct Asked {
    /// At this place and below.
    pub place: Place,
    /// The account that reads. Some lines are for certain officers only.
    pub reader: Option<AccountId>,
    /// The reader's posts that reach the place.
    pub posts: Vec<Post>,
    pub only_mine: bool,
    pub today: Day,
    pub kind: Option<WorkKind>,
    /// Only lines with this in their title or public number; all when empty.
    pub said: String,
    pub tab: Tab,
    pub sort: Sort,
    pub after: Option<Key>,
    pub rows_max: u32,
}

/// The position of a line in its list. The next page begins after it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Key {
    /// Whether the line waits for somebody other than the reader.
    pub others: bool,
    /// The place's code, the kind or the urgency, depending on the order.
    pub group: String,
    /// The last day, `9999-12-31` without one.
    pub due: String,
    pub kind: String,
    pub id: Uuid,
}

/// One line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedWork {
    pub key: Key,
    pub wait: ListedWait,
    /// The village above its hamlet.
    pub village_name: Option<String>,
    /// The organisation that owes it.
    pub organisation: Option<String>,
    /// The raiser's words of an unanswered need. Show them only with `Action::ReadNeeds`, and note the opening.
    pub words: Option<String>,
}

impl FromRow for ListedWork {
    const TABLE: &'static str = "wait";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let wait = ListedWait::from_row(row)?;
        let due = wait.due.map_or_else(|| LAST_DAY.to_owned(), |day| day.to_string());
        let key = Key { others: false, group: row.get()?, due, kind: wait.kind.as_str().to_owned(), id: wait.id };
        Ok(Self { key, wait, village_name: row.get()?, organisation: row.get()?, words: row.get()? })
    }
}

/// The lines of each tab, counted to one more than [`COUNTED_MAX`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub over: i64,
    pub today: i64,
    pub soon: i64,
    pub all: i64,
    /// The reader's own lines in the tab that was asked for.
    pub mine: i64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Whose {
    Mine,
    Others,
    All,
}

impl Asked {
    /// The statements over the narrowest index, and the value of `$3`.
    fn scope(&self, whose: Whose) -> (Scope, Value) {
        match (self.place.kind.level(), self.posts.as_slice()) {
            (Level::Hamlet, _) => (text::VILLAGE, self.place.parent.into()),
            (Level::Village, _) => (text::VILLAGE, self.place.id.into()),
            (_, [post @ (Post::Township | Post::County | Post::Auditor)]) if whose == Whose::Mine => {
                (text::OFFICE, post.as_str().into())
            }
            (Level::Township, _) => (text::TOWNSHIP, self.place.id.into()),
            (Level::County, _) => (text::COUNTY, true.into()),
        }
    }

    /// The statements with `$2..$15`. The walk through the index begins at the day `start` or later.
    fn bind(&self, tab: Tab, whose: Whose, start: &str) -> (Scope, Vec<Value>) {
        let (scope, index) = self.scope(whose);
        let day = |days| self.today.plus(days).to_string();
        let (first, last) = match tab {
            Tab::Over => (FIRST_DAY.to_owned(), day(-1)),
            Tab::Today => (day(0), day(0)),
            Tab::Soon | Tab::All => (FIRST_DAY.to_owned(), LAST_DAY.to_owned()),
        };
        let near = if tab == Tab::Soon { day(SOON_DAYS) } else { LAST_DAY.to_owned() };
        let within = self.place.parent.map(|_| self.place.id);
        // The posts of a village share the duties that several of them may do. An office above only steps in.
        let shares = |post: &Post| self.posts.contains(post) && !matches!(post, Post::Township | Post::County);
        let shared: Vec<WorkKind> =
            WorkKind::ALL.iter().copied().filter(|kind| posts(kind.action()).iter().any(shares)).collect();
        let whose = match whose {
            Whose::Mine => "mine",
            Whose::Others => "others",
            Whose::All => "",
        };
        let values: &[Value] = args![
            self.today,
            index,
            within,
            self.reader,
            self.posts.contains(&Post::Committee),
            first.as_str().max(start),
            last,
            near,
            self.kind.map(Token::as_str).unwrap_or_default(),
            &self.said,
            civic::text::plain_digits(&self.said).to_uppercase(),
            whose,
            join(&self.posts),
            format!(",{},", join(&shared))
        ];
        (scope, values.to_vec())
    }

    /// Up to `rows_max` lines after a key. `part` narrows the index of the place.
    fn page(
        &self,
        tx: &mut Tx<'_>,
        whose: Whose,
        part: Option<Scope>,
        after: &Key,
        rows_max: u32,
    ) -> Result<Vec<ListedWork>> {
        let grouped = self.sort != Sort::Due;
        let (scope, mut values) = self.bind(self.tab, whose, if grouped { "" } else { &after.due });
        values.extend_from_slice(args![&after.due, &after.kind, after.id, rows_max]);
        if grouped {
            values.extend_from_slice(args![self.sort.as_str(), &after.group]);
        }
        tx.all(if grouped { scope.by_group } else { part.unwrap_or(scope).by_day }, &values)
    }

    /// The reader's own lines. Only a village has urgent work. Its list reads that first, so that nothing needs sorting.
    fn own(&self, tx: &mut Tx<'_>, after: &Key) -> Result<Vec<ListedWork>> {
        if self.sort != Sort::Due || !matches!(self.place.kind.level(), Level::Village | Level::Hamlet) {
            return self.page(tx, Whose::Mine, None, after, self.rows_max);
        }
        let start = Key::default();
        let (mut lines, after) = match after.group.as_str() {
            "" => (self.page(tx, Whose::Mine, Some(text::URGENT), after, self.rows_max)?, &start),
            _ => (Vec::new(), after),
        };
        let usual = self.page(tx, Whose::Mine, Some(text::USUAL), after, self.room(&lines))?;
        lines.extend(
            usual.into_iter().map(|line| ListedWork { key: Key { group: "usual".to_owned(), ..line.key }, ..line }),
        );
        Ok(lines)
    }

    /// How many more lines fit on the page.
    fn room(&self, lines: &[ListedWork]) -> u32 {
        self.rows_max.saturating_sub(u32::try_from(lines.len()).unwrap_or(u32::MAX))
    }

    /// Counts the first lines of a tab, and how many of these each other tab has.
    fn count(&self, tx: &mut Tx<'_>, tab: Tab, whose: Whose) -> Result<Counts> {
        let (scope, mut values) = self.bind(tab, whose, "");
        values.extend_from_slice(args![COUNTED_MAX + 1, self.today.plus(SOON_DAYS)]);
        let (all, over, today, soon) = tx.one(scope.count, &values)?;
        Ok(Counts { over, today, soon, all, mine: 0 })
    }
}

/// One page: the reader's own lines, then those that wait for others.
pub fn list(tx: &mut Tx<'_>, asked: &Asked) -> Result<Vec<ListedWork>> {
    let start = Key::default();
    let (mut lines, after) = match asked.after.as_ref().unwrap_or(&start) {
        after if after.others => (Vec::new(), after),
        after => (asked.own(tx, after)?, &start),
    };
    if !asked.only_mine && asked.room(&lines) > 0 {
        let others = asked.page(tx, Whose::Others, None, after, asked.room(&lines))?;
        lines.extend(others.into_iter().map(|line| ListedWork { key: Key { others: true, ..line.key }, ..line }));
    }
    Ok(lines)
}

/// The numbers on the tabs of [`list`].
pub fn counts(tx: &mut Tx<'_>, asked: &Asked) -> Result<Counts> {
    let whose = if asked.only_mine { Whose::Mine } else { Whose::All };
    let mut counts = asked.count(tx, Tab::All, whose)?;
    // The count ended early. A tab needs its own only if it may have lines behind that end.
    if counts.over + counts.today > COUNTED_MAX {
        counts.today = asked.count(tx, Tab::Today, whose)?.all;
    } else if counts.all > COUNTED_MAX && counts.soon <= COUNTED_MAX {
        counts.soon = asked.count(tx, Tab::Soon, whose)?.all;
    }
    Ok(Counts { mine: asked.count(tx, asked.tab, Whose::Mine)?.all, ..counts })
}

/// A member of staff in one post.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holder {
    pub account: AccountId,
    pub name: String,
    pub post: Post,
    pub place: PlaceId,
}

impl FromRow for Holder {
    const TABLE: &'static str = "standing";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { account: row.get()?, name: row.get()?, post: row.token()?, place: row.get()? })
    }
}

/// The staff of a place, of the places above it and of those directly below, by name.
pub fn holders(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<Vec<Holder>> {
    tx.all(
        sql!(
            "SELECT a.id, a.name, s.post, s.place_id FROM standing s JOIN account a ON a.county_id = s.county_id AND a.id = s.account_id
             WHERE s.county_id = $1 AND s.from_day <= $3 AND COALESCE(s.until_day, $3) >= $3 AND a.name IS NOT NULL AND s.place_id IN (
                 SELECT u.id FROM place p JOIN place u ON u.county_id = p.county_id AND u.id IN (p.village_id, p.township_id, p.root_id)
                 WHERE p.county_id = $1 AND p.id = $2
                 UNION ALL SELECT p.id FROM place p WHERE p.county_id = $1 AND p.parent_id = $2)
             ORDER BY a.name, a.id LIMIT 1000"
        ),
        args![place, today],
    )
}
