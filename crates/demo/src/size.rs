//! The size of the demo county: how many households live in each hamlet, and how many matters there are.

use super::base_data::SHOWCASE_VILLAGE_ABBREVIATION;
use super::corpus::name::SURNAMES;
use super::corpus::place::{HAMLET_NAME_LANDMARKS, LANE_NAME_PREFIXES, TOWNSHIPS, Village};
use super::corpus::programme_works::{WORKS_HAMLET_HOUSEHOLDS_MIN, find_works_in_village};
use super::corpus::story::VillageTerrain;
use super::rng::SeededRng;
use anyhow::{Context, Result};

/// The target size of the county. The hand-written content exists at every size; the rest is generated around it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DemoCountySize {
    /// The minimum number of residents; 0 means as few as the scenarios need.
    pub residents: usize,
    /// Minimum number of matters.
    pub matters: usize,
    /// Number of additional closed matters from the ten years before; 0 means that the county is one year old.
    pub history: usize,
}

impl DemoCountySize {
    /// The fewest people and matters that show every feature.
    pub const MINIMAL: Self = Self { residents: 0, matters: 0, history: 0 };
    /// Villages with realistic populations, and the same matters as `SMALL`.
    pub const REALISTIC_VILLAGES: Self = Self { residents: 20_000, matters: 0, history: 0 };
    /// The size of a real Chinese county.
    pub const FULL_SIZE_COUNTY: Self = Self { residents: 370_000, matters: 20_000, history: 0 };
}

/// A lower bound for the number of people in ten generated households.
const PEOPLE_PER_TEN_HOUSEHOLDS: usize = 28;
/// Maximum households per villagers' group; a larger village has more groups.
const HOUSEHOLDS_PER_VILLAGER_GROUP_MAX: usize = 60;
/// Maximum groups per village, because their codes have two digits.
const GROUPS_PER_VILLAGE_MAX: usize = 99;
/// Households per hamlet of the showcase village 竹溪村, whatever the county's size. The "flooded lane" matter is in
/// the first hamlet.
const SHOWCASE_HOUSEHOLDS_PER_HAMLET: [usize; 6] = [48, 36, 31, 27, 40, 22];

pub(super) struct VillagePlan {
    /// Index of the village's town or township.
    pub(super) township: usize,
    /// The village's static definition in `corpus::place`.
    pub(super) village: &'static Village,
    /// Each hamlet's name and planned number of households.
    pub(super) hamlets: Vec<(String, usize)>,
}

/// Plans the hamlets of every village.
pub(super) fn plan_villages(size: DemoCountySize, draw: &mut SeededRng) -> Result<Vec<VillagePlan>> {
    let villages = || TOWNSHIPS.iter().enumerate().flat_map(|(n, town)| town.villages.iter().map(move |own| (n, own)));
    let others = villages().count().saturating_sub(1).max(1);
    let shown: usize = SHOWCASE_HOUSEHOLDS_PER_HAMLET.iter().sum();
    let mean = (size.residents * 10 / PEOPLE_PER_TEN_HOUSEHOLDS).saturating_sub(shown).div_ceil(others);
    let mut plans = Vec::new();
    for (township, village) in villages() {
        let told = village.hamlets.len();
        let mut homes: Vec<usize> = match (village.abbreviation, size.residents) {
            (SHOWCASE_VILLAGE_ABBREVIATION, _) => SHOWCASE_HOUSEHOLDS_PER_HAMLET.to_vec(),
            (_, 0) => (0..told).map(|index| minimal_hamlet_household_count(draw, township == 0, index)).collect(),
            // In the main town every hamlet must be large enough to hold a meeting.
            (_, _) if township == 0 => distribute_households(draw, mean.max(told * 16), told),
            (_, _) => distribute_households(draw, mean, told),
        };
        if let Some(first) = homes.first_mut().filter(|_| find_works_in_village(village.abbreviation).is_some()) {
            *first = WORKS_HAMLET_HOUSEHOLDS_MIN.max(*first);
        }

        let mut names: Vec<String> = village.hamlets.iter().map(|name| (*name).to_owned()).collect();
        while names.len() < homes.len() {
            let name = random_hamlet_name(draw, village.ground)?;
            if !names.contains(&name) {
                names.push(name);
            }
        }
        plans.push(VillagePlan { township, village, hamlets: names.into_iter().zip(homes).collect() });
    }
    Ok(plans)
}

/// The number of households in a hamlet at the smallest size.
fn minimal_hamlet_household_count(draw: &mut SeededRng, main: bool, index: usize) -> usize {
    let (first, other, more) = if main { (28, 14, 9) } else { (9, 2, 1) };
    if index == 0 { first } else { other + usize::try_from(draw.random_int_in_range(0..=more)).unwrap_or(0) }
}

/// Distributes about `mean` households over as many hamlets of varying size as needed, but over at least `told`
/// hamlets.
fn distribute_households(draw: &mut SeededRng, mean: usize, told: usize) -> Vec<usize> {
    let percent =
        |draw: &mut SeededRng, spread: i32| usize::try_from(draw.random_int_in_range(100 - spread..=100 + spread));
    let all = mean * percent(draw, 25).unwrap_or(100) / 100;
    let groups = all.div_ceil(HOUSEHOLDS_PER_VILLAGER_GROUP_MAX).clamp(told, GROUPS_PER_VILLAGE_MAX);
    (0..groups).map(|_| (all * percent(draw, 30).unwrap_or(100)).div_ceil(groups * 100).max(2)).collect()
}

/// A random hamlet name that fits the terrain.
fn random_hamlet_name(draw: &mut SeededRng, ground: VillageTerrain) -> Result<String> {
    if ground == VillageTerrain::Town {
        let end = draw.pick_random_item(&["巷", "街", "里"])?;
        return Ok(format!("{}{end}组", draw.pick_random_item(LANE_NAME_PREFIXES)?));
    }
    if draw.is_true_with_percent_chance(55) {
        let ends: &[&str] = match ground {
            VillageTerrain::Hill => &["冲", "屋场", "垅", "岭"],
            VillageTerrain::Water => &["墩", "嘴", "湾", "台"],
            _ => &["塆", "湾", "畈", "屋场"],
        };
        let surname = draw.pick_random_item(SURNAMES).context("a surname")?;
        return Ok(format!("{surname}家{}", draw.pick_random_item(ends)?));
    }
    let end = draw.pick_random_item(&["组", "边组", "上组", "下组", "前组"])?;
    Ok(format!("{}{end}", draw.pick_random_item(HAMLET_NAME_LANDMARKS)?))
}
