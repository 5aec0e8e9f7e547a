//! The texts of a demo matter: either a hand-written `DemoStory`, or generated from a `Thing` (a village facility or
//! object) and one of its typical problems.
//!
//! Generated texts vary in location, numbers, season and tone, so that no two sound alike.

use super::phrase::{
    COMMON_DISCUSSION_POINTS, DISSENT_REASONS, FEASIBILITY_PHRASES, FIRST_HAND_OPENING_PHRASES,
    HIGH_COST_FUNDING_PHRASES, LOW_COST_FUNDING_PHRASES, NEED_CLOSING_PHRASES, OBJECTIONS_WITH_ANSWERS,
    QUICK_FIX_FEASIBILITY_PHRASES, REPLY_CLOSING_PHRASES, RESOLUTION_EXECUTION_PHRASES, SECOND_HAND_OPENING_PHRASES,
    SITE_VISITOR_PHRASES, since_when_phrases_for_month,
};
use super::programme_works::ProgrammeWorks;
use super::result_name::ResultNames;
use super::story::{DemoStory, StoryDiscussionPoint, StorySolutionOption, VillageTerrain};
use super::thing::{VILLAGE_OBJECTS_WITH_PROBLEMS, VillageObjectProblem, VillageObjectSpec};
use crate::rng::SeededRng;
use anyhow::{Context, Result};
use civic::lifecycle::matter::Category;
use civic::stage::MatterKind;
use std::ops::RangeInclusive;

/// All texts of a matter, from the need to the resolution.
#[derive(Clone, Debug)]
pub struct MatterNarrative {
    /// The slug of the `DemoStory` or `Thing` that the texts came from.
    pub slug: &'static str,
    pub category: Category,
    pub kind: MatterKind,
    /// How many households are affected.
    pub households: RangeInclusive<u16>,
    /// The need as different people phrase it.
    pub says: Vec<String>,
    /// The exact location.
    pub spot: String,
    /// The public title.
    pub title: String,
    /// The committee's answer.
    pub answer: String,
    /// The points raised in the yard meeting.
    pub points: Vec<StoryDiscussionPoint<String>>,
    /// Two options to choose between.
    pub options: [StorySolutionOption<String>; 2],
    /// The text of the resolution.
    pub resolution: String,
    /// The reasons given by residents who voted against.
    pub dissent: Vec<String>,
    /// An objection to the posted resolution, and the answer to it.
    pub objection: Option<(String, String)>,
    pub result_names: ResultNames,
    /// The further texts of works of the programme's year. Other matters draw theirs by lot.
    pub(crate) works: Option<&'static ProgrammeWorks>,
}

/// A village object (`Thing`) paired with one of its typical problems (`Trouble`).
#[derive(Clone, Copy, Debug)]
pub struct VillageObjectWithProblem {
    thing: &'static VillageObjectSpec,
    trouble: &'static VillageObjectProblem,
}

/// All problems (troubles) that can occur on the given terrain.
pub fn list_problems_for_terrain(ground: VillageTerrain) -> Vec<VillageObjectWithProblem> {
    let here = VILLAGE_OBJECTS_WITH_PROBLEMS.iter().filter(|thing| thing.grounds.contains(&ground));
    here.flat_map(|thing| thing.troubles.iter().map(move |trouble| VillageObjectWithProblem { thing, trouble }))
        .collect()
}

fn matter_kind_for_story_slug(slug: &str) -> MatterKind {
    match slug {
        "after-school" | "meal-hall" | "phone-help" | "delivery-relay" | "visit-alone" | "clinic-days"
        | "library-open" | "summer-film" => MatterKind::Service,
        "dance-sound" | "dog-loose" | "lost-cattle" | "burn-straw" | "home-return" | "village-rules-short" => {
            MatterKind::Rule
        }
        "fishing-day" | "irrigation-turn" => MatterKind::Allocation,
        _ => MatterKind::Works,
    }
}

fn to_owned_strings(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}

fn to_owned_discussion_point(point: &StoryDiscussionPoint) -> StoryDiscussionPoint<String> {
    StoryDiscussionPoint {
        said: point.said.to_owned(),
        taker: point.taker.to_owned(),
        days: point.days,
        came: point.came.to_owned(),
    }
}

/// Rounds a cost up to a round figure, as people would say it.
fn round_up_yuan(yuan: u32) -> u32 {
    let to = match yuan {
        0..1_000 => 10,
        1_000..10_000 => 100,
        _ => 1_000,
    };
    yuan.div_ceil(to) * to
}

/// Formats a sum as spoken: 3200元, 1.2万元.
fn format_spoken_yuan(yuan: u32) -> String {
    match (yuan / 10_000, yuan % 10_000 / 1_000) {
        (0, _) => format!("{yuan}元"),
        (whole, 0) => format!("{whole}万元"),
        (whole, part) => format!("{whole}.{part}万元"),
    }
}

impl MatterNarrative {
    /// Builds the texts from a hand-written story, at one of its locations picked at random.
    pub fn from_story(story: &'static DemoStory, draw: &mut SeededRng) -> Result<Self> {
        let choice = |way: &StorySolutionOption| StorySolutionOption {
            title: way.title.to_owned(),
            yuan: way.yuan,
            benefits: way.benefits.to_owned(),
            pays: way.pays.to_owned(),
            upkeep: way.upkeep.to_owned(),
            feasible: way.feasible.to_owned(),
        };
        Ok(Self {
            slug: story.slug,
            category: story.category,
            kind: matter_kind_for_story_slug(story.slug),
            households: story.households.clone(),
            says: to_owned_strings(story.says),
            spot: (*draw.pick_random_item(story.wheres)?).to_owned(),
            title: story.title.to_owned(),
            answer: story.answer.to_owned(),
            points: story.points.iter().map(to_owned_discussion_point).collect(),
            options: story.options.each_ref().map(choice),
            resolution: story.resolution.to_owned(),
            dissent: to_owned_strings(story.dissent),
            objection: story.objection.map(|(says, answer)| (says.to_owned(), answer.to_owned())),
            result_names: ResultNames::find_for_story(story.slug).context("the name of a story's result")?,
            works: None,
        })
    }

    pub(crate) fn from_programme_works(works: &'static ProgrammeWorks) -> Self {
        let option = |title: &str, yuan, feasible: &str| StorySolutionOption {
            title: title.to_owned(),
            yuan,
            benefits: format!("{}户", works.households),
            pays: "各户自愿出四成，申请以奖代补四成，村集体出两成".to_owned(),
            upkeep: works.upkeep.to_owned(),
            feasible: feasible.to_owned(),
        };
        let point = |said: &str, came: String| StoryDiscussionPoint {
            said: said.to_owned(),
            taker: "理事会".to_owned(),
            days: 3,
            came,
        };
        let (other_work, other_yuan) = works.other_way;

        Self {
            slug: works.village,
            category: works.category,
            kind: MatterKind::Works,
            households: works.households..=works.households,
            says: vec![works.need.to_owned()],
            spot: works.spot.to_owned(),
            title: works.title.to_owned(),
            answer: "去看过了，确实要办。先请分会的人帮着量好、算好，再开屋场会商量怎么办、钱怎么出。".to_owned(),
            points: vec![
                point("钱怎么出，先说清楚", "采纳，出多出少各家自愿，出工也算".to_owned()),
                point("办好以后谁来管", format!("采纳，{}", works.upkeep)),
            ],
            options: [
                option(works.work, works.yuan, "一个月能做完"),
                option(other_work, other_yuan, "做得快，以后还要花钱"),
            ],
            resolution: format!(
                "{}，预算{}。理事会组织施工，监督小组看着。",
                works.work,
                format_spoken_yuan(works.yuan)
            ),
            dissent: vec!["今年手头紧，想缓一年".to_owned()],
            objection: None,
            result_names: ResultNames::same(works.thing),
            works: Some(works),
        }
    }

    /// Generates the texts for one problem of a `Thing`, for the given month and a place with that name and number of
    /// households.
    pub fn from_object_problem(
        VillageObjectWithProblem { thing, trouble }: VillageObjectWithProblem,
        (place, homes): (&str, usize),
        month: i8,
        draw: &mut SeededRng,
    ) -> Result<Self> {
        let spot = *draw.pick_random_item(thing.spots)?;
        let (name, what) = (thing.name, trouble.what);
        let n = draw.random_int_in_range(i32::from(*trouble.n.start())..=i32::from(*trouble.n.end()));
        let number = n.to_string();
        let fill = |text: &str| text.replace("{n}", &number);
        let [first, second] = trouble.harms;
        let (harm, other) = if draw.is_true_with_percent_chance(50) { (first, second) } else { (second, first) };
        let households = draw.random_int_in_range(2..=i32::try_from(homes).unwrap_or(60).clamp(3, 60));
        let (whole, seen) = (fill(trouble.whole), fill(trouble.seen));
        let cost = round_up_yuan(trouble.yuan.saturating_mul(u32::try_from(n).unwrap_or(1)));
        let (part, cheap) = trouble.part;
        let now = part.strip_prefix('先').unwrap_or(part);

        let since = *draw.pick_random_item(since_when_phrases_for_month(month))?;
        let title = match draw.random_int_in_range(0..=9) {
            0..=3 => format!("{spot}的{name}{what}"),
            4..=6 => format!("{name}{what}，{harm}"),
            7 => format!("{place}的{name}{what}"),
            _ => format!("{spot}{name}{what}，{harm}"),
        };
        let title = if title.chars().count() > 30 { format!("{name}{what}，{harm}") } else { title };

        let says = vec![
            format!("{since}，{spot}的{name}{what}，{harm}。{}", draw.pick_random_item(NEED_CLOSING_PHRASES)?),
            format!("{}{other}。{name}{what}，不是一天两天了。", draw.pick_random_item(FIRST_HAND_OPENING_PHRASES)?),
            format!("{}{spot}那边{name}{what}，{harm}，{other}。", draw.pick_random_item(SECOND_HAND_OPENING_PHRASES)?),
        ];
        let days = draw.random_int_in_range(2..=9);
        let answer = match draw.random_int_in_range(0..=3) {
            0 => format!(
                "{}去看过了，{seen}。{days}天里{now}。要不要{whole}，大家坐下来商量。",
                draw.pick_random_item(SITE_VISITOR_PHRASES)?
            ),
            1 => format!(
                "{}看了，{seen}。这几天{now}，{whole}要{}，账算清楚再定。",
                draw.pick_random_item(SITE_VISITOR_PHRASES)?,
                format_spoken_yuan(cost)
            ),
            2 => format!(
                "{seen}，都记下了。{now}，{days}天里做完，做完拍个照贴出来。{}",
                draw.pick_random_item(REPLY_CLOSING_PHRASES)?
            ),
            _ => format!(
                "你说得对，{seen}。{}先{now}，别的{days}天后回话。",
                draw.pick_random_item(SITE_VISITOR_PHRASES)?
            ),
        };

        let users = thing.users;
        let many = draw.random_index_below(3) + 2;
        let mut points: Vec<StoryDiscussionPoint<String>> =
            draw.sample_distinct_items(COMMON_DISCUSSION_POINTS, many).iter().map(to_owned_discussion_point).collect();
        points.push(StoryDiscussionPoint {
            said: format!("{name}以后归谁管"),
            taker: "理事会".to_owned(),
            days: 7,
            came: format!("采纳，{}", thing.upkeep),
        });
        let pays = if cost == 0 {
            "不用钱"
        } else {
            *draw.pick_random_item(if cost < 5_000 { LOW_COST_FUNDING_PHRASES } else { HIGH_COST_FUNDING_PHRASES })?
        };
        let (work, feasible) = (draw.random_int_in_range(2..=30), *draw.pick_random_item(FEASIBILITY_PHRASES)?);
        let options = [
            StorySolutionOption {
                title: whole.clone(),
                yuan: cost,
                benefits: format!("{place}{households}户，{users}"),
                pays: pays.to_owned(),
                upkeep: thing.upkeep.to_owned(),
                feasible: format!("{work}天做完，{feasible}"),
            },
            StorySolutionOption {
                title: now.to_owned(),
                yuan: cheap,
                benefits: "同上".to_owned(),
                pays: if cheap == 0 { "不用钱" } else { "集体出" }.to_owned(),
                upkeep: thing.upkeep.to_owned(),
                feasible: (*draw.pick_random_item(QUICK_FIX_FEASIBILITY_PHRASES)?).to_owned(),
            },
        ];
        let money =
            if cost == 0 { "不花钱".to_owned() } else { format!("要{}，{pays}", format_spoken_yuan(cost)) };
        let resolution =
            format!("{spot}的{name}：{whole}。{money}。{}", draw.pick_random_item(RESOLUTION_EXECUTION_PHRASES)?);
        let dissent = to_owned_strings(&draw.sample_distinct_items(DISSENT_REASONS, 2));
        let objection = if draw.is_true_with_percent_chance(60) {
            Some(*draw.pick_random_item(OBJECTIONS_WITH_ANSWERS)?)
        } else {
            None
        };
        let touched = u16::try_from(households).unwrap_or(2);
        Ok(Self {
            slug: name,
            category: thing.category,
            kind: MatterKind::Works,
            households: touched..=touched,
            says,
            spot: spot.to_owned(),
            title,
            answer,
            points,
            options,
            resolution,
            dissent,
            objection: objection.map(|(says, answer)| (says.to_owned(), answer.to_owned())),
            result_names: ResultNames::same(&format!("整修过的{name}")),
            works: None,
        })
    }
}
