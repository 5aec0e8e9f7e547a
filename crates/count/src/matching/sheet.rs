//! Reader of offers and needs in one table that people fill in.
//!
//! Columns, in Chinese or English: `类别` kind (`出力` offer or `需要` need), `名称` name, `什么` what, `几份` units (1 where empty), `时间` when,
//! `地点` where, `权重` weight (of a need, 1 where empty), `不搭` not with. A cell may hold several words.
//!
//! An offer could serve a need when both name a same *what*, when their times have a word in common and the offer goes to the need's place
//! (an empty cell means any), and when neither stands under `不搭` of the other. One unit fits into each common time. The first place that an
//! offer names suits it best: each further one adds 100 to the penalty, up to 1,000.

use super::cells::{Name, Table};
use super::market::{Edge, Market, Need, Offer, lot};
use super::plain::Fault;
use crate::said::said;

/// What each further place of an offer adds to the penalty, and how much it can be.
const FURTHER: i64 = 100;
const FARTHEST: i64 = 1_000;

/// Offers and needs with their names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Board {
    /// What is reckoned with.
    pub market: Market,
    pub offers: Vec<Name>,
    pub needs: Vec<Name>,
}

impl From<Market> for Board {
    fn from(market: Market) -> Self {
        let numbers = |many: usize| (0..many).map(Name::Number).collect();
        Self { offers: numbers(market.offers.len()), needs: numbers(market.needs.len()), market }
    }
}

/// A row that says what somebody has or wants.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Line<'t> {
    name: &'t str,
    units: i64,
    weight: i64,
    what: Vec<&'t str>,
    when: Vec<&'t str>,
    place: Vec<&'t str>,
    never: Vec<&'t str>,
}

impl Line<'_> {
    /// How many units an offer can give a need, and how little it suits.
    fn serves(&self, need: &Self) -> Option<(i64, i64)> {
        let both = |a: &[&str], b: &[&str]| a.iter().filter(|word| b.contains(word)).count();
        let never = self.never.contains(&need.name) || need.never.contains(&self.name);
        if never || both(&self.what, &need.what) == 0 {
            return None;
        }
        let most = self.units.min(need.units);
        let limit = if self.when.is_empty() || need.when.is_empty() {
            most
        } else {
            i64::try_from(both(&self.when, &need.when)).ok().filter(|common| *common > 0)?.min(most)
        };
        let further = if self.place.is_empty() || need.place.is_empty() {
            0
        } else {
            self.place.iter().position(|place| need.place.contains(place))?
        };
        Some((limit, i64::try_from(further).map_or(FARTHEST, |further| (FURTHER * further).min(FARTHEST))))
    }
}

/// Reads the table.
///
/// # Errors
/// The first thing that is wrong, with its line and column.
pub fn read(bytes: &[u8]) -> Result<Board, Fault> {
    let table = Table::read(bytes)?;
    let (kind, name, what) =
        (table.must(["类别", "kind"])?, table.must(["名称", "name"])?, table.must(["什么", "what"])?);
    let (units, weight) = (table.column(&["几份", "units"]), table.column(&["权重", "weight"]));
    let (when, place) = (table.column(&["时间", "when"]), table.column(&["地点", "where"]));
    let never = table.column(&["不搭", "not with"]);
    let (mut offers, mut needs) = (Vec::new(), Vec::new());
    for row in &table.rows {
        let all = match row.cell(Some(kind)) {
            "出力" | "offer" => &mut offers,
            "需要" | "need" => &mut needs,
            other => {
                let wrong = said!("`{other}` 不是 出力 或者 需要", "`{other}` is neither offer nor need");
                return Err(row.wrong(Some(kind), wrong));
            }
        };
        let number = |column, empty| row.number(column, empty).map(|number| i64::try_from(number).unwrap_or(i64::MAX));
        all.push(Line {
            name: row.cell(Some(name)),
            units: number(units, 1)?,
            weight: number(weight, 1)?,
            what: row.words(Some(what)),
            when: row.words(when),
            place: row.words(place),
            never: row.words(never),
        });
        let named = row.cell(Some(name));
        if named.is_empty() || all.iter().filter(|line| line.name == named).count() > 1 {
            return Err(
                row.wrong(Some(name), said!("`{named}` 写了两次或者是空的", "`{named}` stands here twice or is empty"))
            );
        }
    }
    // The order in which they were written down decides nothing.
    offers.sort();
    needs.sort();
    let mut market = Market::default();
    for (offer, line) in offers.iter().enumerate() {
        market.offers.push(Offer { units: line.units, lot: lot(line.name) });
        let served = needs.iter().enumerate().filter_map(|(need, other)| Some((need, line.serves(other)?)));
        market.edges.extend(served.map(|(need, (limit, penalty))| Edge { offer, need, limit, penalty }));
    }
    market.needs.extend(needs.iter().map(|line| Need { units: line.units, weight: line.weight, lot: lot(line.name) }));
    let names = |lines: &[Line<'_>]| lines.iter().map(|line| Name::Text(line.name.to_owned())).collect();
    Ok(Board { offers: names(&offers), needs: names(&needs), market })
}
