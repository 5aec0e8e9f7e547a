//! Who volunteered, and which mixture is wanted: the two tables that the field's tools exchange, `categories.csv` (one line a feature with the
//! fewest and the most seats it may have) and `respondents.csv` (one line a person, one column a category).

use crate::flaw::Flaw;
use crate::input;
use crate::said::{Fault, Said, said};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use table::{Column, Row, plain};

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

fn fault(row: &Row, index: usize, what: Said) -> Fault {
    Fault { line: row.line, column: index + 1, what }
}

/// The quotas by category and feature.
type Quotas = BTreeMap<String, BTreeMap<String, (i64, i64)>>;

fn quotas(bytes: &[u8]) -> Result<Quotas, Fault> {
    const CATEGORY: Column = Column::needed(&["category", "类别", "feature"]);
    const MIN: Column = Column::needed(&["min", "最少", "minimum", "下限"]);
    const MAX: Column = Column::needed(&["max", "最多", "maximum", "上限"]);
    let read = |names| input::table(bytes, &[CATEGORY, Column::needed(names), MIN, MAX]);
    let mut table = read(&["feature", "特征", "name", "value"])?;
    // Some tools write `feature,value,min,max` for what others call `category,feature,min,max`.
    if table.header.index(0) == table.header.index(1) {
        table = read(&["feature value", "value", "name"])?;
    }
    let [category, name, min, max] = std::array::from_fn(|wanted| table.header.index(wanted).unwrap_or(0));
    let (mut all, mut spellings) = (Quotas::new(), BTreeMap::new());
    for row in &table.rows {
        let number = |index: usize| {
            let text = row.get(index);
            let seats = table::whole(text).ok().filter(|seats| (0..=1_000_000).contains(seats));
            seats.ok_or_else(|| {
                fault(
                    row,
                    index,
                    input::no_number(text, said!("`{text}` 不是座位数", "`{text}` is no number of seats")),
                )
            })
        };
        let quota = (number(min)?, number(max)?);
        if quota.0 > quota.1 {
            return Err(fault(row, max, said!("最多比最少还少", "the most is less than the fewest")));
        }
        let (category, feature) =
            (*spellings.entry(plain(row.get(category))).or_insert(row.get(category)), row.get(name));
        if category.is_empty() || feature.is_empty() {
            return Err(Fault {
                line: row.line,
                column: 0,
                what: said!("没有写类别或者特征", "a category or feature has no name"),
            });
        }
        if all.entry(category.to_owned()).or_default().insert(feature.to_owned(), quota).is_some() {
            return Err(fault(
                row,
                name,
                said!("`{category}` 的 `{feature}` 写了两次", "`{feature}` of `{category}` stands here twice"),
            ));
        }
    }
    Ok(all)
}

/// A flaw for each cell that differs from an earlier one only in spaces, width or case.
fn similar(name: &'static str, rows: &[Row], index: usize) -> Vec<Flaw> {
    let mut seen = BTreeMap::new();
    let flaws = rows.iter().filter_map(|row| {
        let text = row.get(index);
        let (line, other) = *seen.entry(plain(text)).or_insert((row.line, text));
        (other != text).then(|| {
            let what = said!(
                "`{text}` 和第 {line} 行的 `{other}` 只差空格、全半角或大小写",
                "`{text}` and `{other}` in line {line} differ only in spaces, width or case"
            );
            Flaw { name, fault: fault(row, index, what) }
        })
    });
    flaws.collect()
}

impl Pool {
    /// Reads the two tables and ignores their flaws. `homes` names the column of the homes, where at most one person of each is wanted.
    ///
    /// # Errors
    /// The first thing that is wrong, with its table, line and column.
    pub fn read(categories: &[u8], respondents: &[u8], homes: Option<&str>) -> Result<Self, Misread> {
        Self::read_checked(categories, respondents, homes).map(|(pool, _)| pool)
    }

    /// Like [`Self::read`], with the flaws of the list of people.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn read_checked(
        categories: &[u8],
        respondents: &[u8],
        homes: Option<&str>,
    ) -> Result<(Self, Vec<Flaw>), Misread> {
        let mut pool = Self::default();
        for (category, (name, features)) in
            quotas(categories).map_err(|fault| Misread { people: false, fault })?.into_iter().enumerate()
        {
            pool.features.extend(features.into_iter().map(|(name, (min, max))| Feature { category, name, min, max }));
            pool.categories.push(name);
        }
        let flaws = pool.read_people(respondents, homes).map_err(|fault| Misread { people: true, fault })?;
        Ok((pool, flaws))
    }

    fn read_people(&mut self, bytes: &[u8], homes: Option<&str>) -> Result<Vec<Flaw>, Fault> {
        let names: Vec<[&str; 1]> =
            self.categories.iter().map(String::as_str).chain(homes).map(|name| [name]).collect();
        let wanted: Vec<Column<'_>> =
            names.iter().map(|name| Column::needed(name)).chain([Column::optional(&["id"])]).collect();
        let table = input::table(bytes, &wanted)?;
        if table.rows.len() > PEOPLE_MAX {
            return Err(table::Error::TooManyRows { max: PEOPLE_MAX }.into());
        }
        // Without `id`, the first column names the people. If it has another use, the first unused column does.
        let id = table.header.index(names.len()).or_else(|| {
            let is_free =
                !table.header.columns.contains(&Some(0)) && table.rows.iter().any(|row| !row.get(0).is_empty());
            table.unread().next().filter(|_| !is_free).map(|cell| cell.column - 1)
        });
        let (id, home) = (id.unwrap_or(0), homes.and(table.header.index(self.categories.len())));
        let mut known: BTreeMap<(usize, &str), usize> =
            self.features.iter().enumerate().map(|(at, one)| ((one.category, one.name.as_str()), at)).collect();
        let mut people: BTreeMap<&str, Person> = BTreeMap::new();
        for row in &table.rows {
            let mut features = Vec::with_capacity(self.categories.len());
            for (category, (name, index)) in
                self.categories.iter().zip(table.header.columns.iter().flatten()).enumerate()
            {
                let text = row.get(*index);
                let found = known.get(&(category, text)).copied().or_else(|| {
                    let at = self.feature_like(category, text)?;
                    Some(*known.entry((category, text)).or_insert(at))
                });
                features.push(found.ok_or_else(|| {
                    fault(row, *index, said!("`{name}` 没有 `{text}` 这个特征", "`{name}` has no feature `{text}`"))
                })?);
            }
            let own = row.get(id);
            if own.is_empty() {
                return Err(fault(row, id, said!("这个人没有编号", "this person has no id")));
            }
            let home = home.map_or("", |index| row.get(index)).to_owned();
            if people.insert(own, Person { id: own.to_owned(), features, home }).is_some() {
                return Err(fault(row, id, said!("编号 `{own}` 写了两次", "the id `{own}` stands here twice")));
            }
        }
        self.ignored = table.unread().filter(|cell| cell.column != id + 1).map(|cell| cell.text.to_owned()).collect();
        self.people = people.into_values().collect();
        let mut flaws = similar("similar-ids", &table.rows, id);
        flaws.extend(home.into_iter().flat_map(|index| similar("similar-homes", &table.rows, index)));
        for row in &table.rows {
            let rounded = |index: &usize| {
                row.get(*index).contains("E+") && table::digits(row.get(*index)) == Err(table::NumberError::LostDigits)
            };
            let lost =
                |index| Flaw { name: "lost-digits", fault: fault(row, index, input::lost_digits(row.get(index))) };
            flaws.extend(home.into_iter().chain([id]).filter(rounded).map(lost));
        }
        flaws.extend(
            table.check_count("人").map(|mismatch| Flaw { name: "total", fault: input::wrong_total(mismatch) }),
        );
        Ok(Flaw::grouped(flaws))
    }

    /// The only feature of a category that has the same plain form as a text.
    fn feature_like(&self, category: usize, text: &str) -> Option<usize> {
        let mut like = self
            .features
            .iter()
            .enumerate()
            .filter(|(_, one)| one.category == category && plain(&one.name) == plain(text));
        like.next().filter(|_| like.next().is_none()).map(|(at, _)| at)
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
