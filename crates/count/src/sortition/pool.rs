//! Who volunteered, and which mixture is wanted: the two tables that the field's tools exchange, `categories.csv` (one line a feature with the
//! fewest and the most seats it may have) and `respondents.csv` (one line a person, one column a category).

use crate::rows::{self, Row};
use crate::said::{Fault, Said, said};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// The most people, features and seats that are read: sums stay far from the end of the numbers.
pub const PEOPLE_MAX: usize = 1_000_000;

/// A feature that a person can have, and how many seats it gets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Feature {
    /// Its category, as a place in [`Pool::categories`].
    pub category: usize,
    pub name: String,
    /// The fewest seats.
    pub min: i64,
    /// The most seats.
    pub max: i64,
}

/// Somebody who volunteered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Person {
    /// How the list calls them.
    pub id: String,
    /// One feature for each category, as places in [`Pool::features`].
    pub features: Vec<usize>,
    /// Where they live; nobody shares a home whose name is empty.
    pub home: String,
}

/// Volunteers and quotas. Everything stands in the order of its names as bytes, so that the order of a file changes nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pool {
    /// The names of the categories.
    pub categories: Vec<String>,
    /// The features of all categories, those of the first before those of the second.
    pub features: Vec<Feature>,
    /// The volunteers, by id.
    pub people: Vec<Person>,
    /// Columns of the list that are no category and were not used.
    pub ignored: Vec<String>,
}

/// Why a table cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Misread {
    /// Whether it is the list of people, and not that of categories.
    pub people: bool,
    /// What is wrong, with the place.
    pub fault: Fault,
}

/// One of the two tables.
struct Table {
    people: bool,
    head: Vec<String>,
    lines: Vec<Row>,
}

impl Table {
    fn read(bytes: &[u8], people: bool) -> Result<Self, Misread> {
        let wrong = |line, what| Misread { people, fault: Fault { line, column: 0, what } };
        let text = rows::text(bytes).map_err(|line| wrong(line, said!("这不是 UTF-8 文字", "this is no UTF-8")))?;
        let trimmed = |(line, cells): Row| (line, cells.iter().map(|cell| cell.trim().to_owned()).collect());
        let mut lines: Vec<Row> = rows::rows(text, ',').0.into_iter().map(trimmed).collect();
        lines.retain(|(_, cells)| cells.iter().any(|cell| !cell.is_empty()));
        if lines.is_empty() {
            return Err(wrong(1, said!("表是空的", "the table is empty")));
        }
        if lines.len() > PEOPLE_MAX {
            return Err(wrong(PEOPLE_MAX, said!("表太长了", "the table is too long")));
        }
        let (_, head) = lines.remove(0);
        Ok(Self { people, head, lines })
    }

    fn fault(&self, line: usize, column: usize, what: Said) -> Misread {
        Misread { people: self.people, fault: Fault { line, column, what } }
    }

    fn find(&self, name: &str) -> Option<usize> {
        self.head.iter().position(|head| head.eq_ignore_ascii_case(name))
    }

    fn must(&self, names: &[&str]) -> Result<usize, Misread> {
        let name = names.first().copied().unwrap_or_default();
        let missing = || self.fault(1, 0, said!("表里没有 `{name}` 这一列", "the table has no column `{name}`"));
        names.iter().find_map(|name| self.find(name)).ok_or_else(missing)
    }
}

fn cell(cells: &[String], column: usize) -> &str {
    cells.get(column).map_or("", String::as_str)
}

/// The quotas by category and feature.
type Quotas = BTreeMap<String, BTreeMap<String, (i64, i64)>>;

fn quotas(table: &Table) -> Result<Quotas, Misread> {
    // Some tools write `feature,value,min,max` for what others call `category,name,min,max` or `category,feature,min,max`.
    let old = table.find("category").is_some();
    let category = table.must(if old { &["category"] } else { &["category", "feature"] })?;
    let name = table.must(if old { &["feature", "name", "value"] } else { &["feature value", "value", "name"] })?;
    let (min, max) = (table.must(&["min"])?, table.must(&["max"])?);
    let mut all = Quotas::new();
    for (line, cells) in &table.lines {
        let number = |column: usize| {
            let text = cell(cells, column);
            let seats = text.parse::<i64>().ok().filter(|seats| (0..=1_000_000).contains(seats));
            let what = || said!("`{text}` 不是座位数", "`{text}` is no number of seats");
            seats.ok_or_else(|| table.fault(*line, column + 1, what()))
        };
        let quota = (number(min)?, number(max)?);
        if quota.0 > quota.1 {
            return Err(table.fault(*line, max + 1, said!("最多比最少还少", "the most is less than the fewest")));
        }
        let (category, feature) = (cell(cells, category), cell(cells, name));
        if category.is_empty() || feature.is_empty() {
            return Err(table.fault(*line, 0, said!("没有写类别或者特征", "a category or feature has no name")));
        }
        if all.entry(category.to_owned()).or_default().insert(feature.to_owned(), quota).is_some() {
            let what = said!("`{category}` 的 `{feature}` 写了两次", "`{feature}` of `{category}` stands here twice");
            return Err(table.fault(*line, name + 1, what));
        }
    }
    Ok(all)
}

impl Pool {
    /// Reads the two tables. `homes` names the column of the homes, where at most one person of each is wanted.
    ///
    /// # Errors
    /// The first thing that is wrong, with its table, line and column.
    pub fn read(categories: &[u8], respondents: &[u8], homes: Option<&str>) -> Result<Self, Misread> {
        let quotas = quotas(&Table::read(categories, false)?)?;
        let table = Table::read(respondents, true)?;
        let id = table.find("id").unwrap_or(0);
        let home = homes.map(|name| table.must(&[name])).transpose()?;
        let mut pool = Self::default();
        let mut columns = Vec::new();
        for (category, (name, features)) in quotas.iter().enumerate() {
            columns.push(table.must(&[name])?);
            let feature = |(name, (min, max)): (&String, &(i64, i64))| {
                let (name, min, max) = (name.clone(), *min, *max);
                Feature { category, name, min, max }
            };
            pool.features.extend(features.iter().map(feature));
            pool.categories.push(name.clone());
        }
        let known: BTreeMap<(usize, &str), usize> =
            pool.features.iter().enumerate().map(|(at, one)| ((one.category, one.name.as_str()), at)).collect();
        let mut people: BTreeMap<&str, Person> = BTreeMap::new();
        for (line, cells) in &table.lines {
            let mut features = Vec::with_capacity(columns.len());
            for (category, column) in columns.iter().enumerate() {
                let (text, name) = (cell(cells, *column), pool.categories.get(category).map_or("", String::as_str));
                let what = || said!("`{name}` 没有 `{text}` 这个特征", "`{name}` has no feature `{text}`");
                let found = known.get(&(category, text)).copied();
                features.push(found.ok_or_else(|| table.fault(*line, column + 1, what()))?);
            }
            let own = cell(cells, id);
            if own.is_empty() {
                return Err(table.fault(*line, id + 1, said!("这个人没有编号", "this person has no id")));
            }
            let home = home.map_or("", |column| cell(cells, column)).to_owned();
            if people.insert(own, Person { id: own.to_owned(), features, home }).is_some() {
                let what = said!("编号 `{own}` 写了两次", "the id `{own}` stands here twice");
                return Err(table.fault(*line, id + 1, what));
            }
        }
        let used = |column: &usize| *column == id || home == Some(*column) || columns.contains(column);
        let heads = table.head.iter().enumerate().filter(|(column, _)| !used(column));
        pool.ignored = heads.map(|(_, name)| name.clone()).collect();
        drop(known);
        pool.people = people.into_values().collect();
        Ok(pool)
    }

    /// SHA-256 of everything that decides, in one fixed order and way of writing.
    pub fn digest(&self) -> [u8; 32] {
        let mut sum = Sha256::new();
        // Every text is preceded by its length, so that no two pools give the same bytes.
        let mut word = |text: &str| {
            sum.update(u64::try_from(text.len()).unwrap_or(u64::MAX).to_be_bytes());
            sum.update(text);
        };
        word("wugong.pool/1");
        for feature in &self.features {
            word(self.categories.get(feature.category).map_or("", String::as_str));
            word(&feature.name);
            word(&feature.min.to_string());
            word(&feature.max.to_string());
        }
        word("");
        for person in &self.people {
            word(&person.id);
            for feature in &person.features {
                word(self.features.get(*feature).map_or("", |one| one.name.as_str()));
            }
            word(&person.home);
        }
        sum.finalize().into()
    }
}
