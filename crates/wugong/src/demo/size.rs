//! How large the demo county is: how many households live in which hamlet, and how many matters there are.

use super::corpus::name::SURNAMES;
use super::corpus::place::{LANDMARKS, LANES, TOWNSHIPS, Village};
use super::corpus::story::Ground;
use super::draw::Draw;
use super::ground::SHOWN;
use anyhow::{Context, Result};

/// What the county grows to. What is told by hand is there in every size; the rest grows around it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// At least so many residents; with none, as few as its stories need.
    pub residents: usize,
    /// At least so many matters.
    pub matters: usize,
    /// So many more matters, closed, from the ten years before; with none, the county is three months old.
    pub history: usize,
}

impl Size {
    /// As few people and matters as show everything.
    pub const SMALL: Self = Self { residents: 0, matters: 0, history: 0 };
    /// Villages in which people live, and the same matters.
    pub const USUAL: Self = Self { residents: 20_000, matters: 0, history: 0 };
    /// As much as a county of China has.
    pub const COUNTY: Self = Self { residents: 370_000, matters: 20_000, history: 0 };
}

/// Of ten households that are made up, so many people are on the roll at the very least.
const PEOPLE_OF_TEN: usize = 28;
/// Households for which a villagers' group is large enough; a village of more has more groups.
const GROUP_MAX: usize = 60;
/// Groups that a village can have: their codes have two digits.
const GROUPS_MAX: usize = 99;
/// Households of 竹溪村 by hamlet, whatever the size; the story of the flooded lane happens in the first.
const MAIN: [usize; 6] = [48, 36, 31, 27, 40, 22];

/// A village as it is to be laid out.
pub(super) struct Plan {
    /// Its town or township, as an index.
    pub(super) township: usize,
    /// What is told of it.
    pub(super) village: &'static Village,
    /// Each hamlet with how many households are to live there.
    pub(super) hamlets: Vec<(String, usize)>,
}

/// Lays out every village.
pub(super) fn plan(size: Size, draw: &mut Draw) -> Result<Vec<Plan>> {
    let villages = || TOWNSHIPS.iter().enumerate().flat_map(|(n, town)| town.villages.iter().map(move |own| (n, own)));
    let others = villages().count().saturating_sub(1).max(1);
    let shown: usize = MAIN.iter().sum();
    let mean = (size.residents * 10 / PEOPLE_OF_TEN).saturating_sub(shown).div_ceil(others);
    let mut plans = Vec::new();
    for (township, village) in villages() {
        let told = village.hamlets.len();
        let homes: Vec<usize> = match (village.abbreviation, size.residents) {
            (SHOWN, _) => MAIN.to_vec(),
            (_, 0) => (0..told).map(|index| few(draw, township == 0, index)).collect(),
            // In the main town every hamlet can meet, whatever happens there.
            (_, _) if township == 0 => parts(draw, mean.max(told * 16), told),
            (_, _) => parts(draw, mean, told),
        };
        let mut names: Vec<String> = village.hamlets.iter().map(|name| (*name).to_owned()).collect();
        while names.len() < homes.len() {
            let name = another(draw, village.ground)?;
            if !names.contains(&name) {
                names.push(name);
            }
        }
        plans.push(Plan { township, village, hamlets: names.into_iter().zip(homes).collect() });
    }
    Ok(plans)
}

/// Households of a hamlet where only those live whom the stories need.
fn few(draw: &mut Draw, main: bool, index: usize) -> usize {
    let (first, other, more) = if main { (28, 14, 9) } else { (9, 2, 1) };
    if index == 0 { first } else { other + usize::try_from(draw.between(0..=more)).unwrap_or(0) }
}

/// Households of a village by hamlet: about `mean` in all, in as many hamlets as they need, no two of a size.
fn parts(draw: &mut Draw, mean: usize, told: usize) -> Vec<usize> {
    let percent = |draw: &mut Draw, spread: i32| usize::try_from(draw.between(100 - spread..=100 + spread));
    let all = mean * percent(draw, 25).unwrap_or(100) / 100;
    let groups = all.div_ceil(GROUP_MAX).clamp(told, GROUPS_MAX);
    (0..groups).map(|_| (all * percent(draw, 30).unwrap_or(100)).div_ceil(groups * 100).max(2)).collect()
}

/// The name of one more hamlet on such ground.
fn another(draw: &mut Draw, ground: Ground) -> Result<String> {
    if ground == Ground::Town {
        let end = draw.pick(&["巷", "街", "里"])?;
        return Ok(format!("{}{end}组", draw.pick(LANES)?));
    }
    if draw.yes(55) {
        let ends: &[&str] = match ground {
            Ground::Hill => &["冲", "屋场", "垅", "岭"],
            Ground::Water => &["墩", "嘴", "湾", "台"],
            _ => &["塆", "湾", "畈", "屋场"],
        };
        let surname = draw.pick(SURNAMES).context("a surname")?;
        return Ok(format!("{surname}家{}", draw.pick(ends)?));
    }
    let end = draw.pick(&["组", "边组", "上组", "下组", "前组"])?;
    Ok(format!("{}{end}", draw.pick(LANDMARKS)?))
}
