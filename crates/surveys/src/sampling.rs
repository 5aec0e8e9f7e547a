//! Freezes the roll of a survey, and draws its sample in public.

use crate::refusal::SurveyRefusal;
use crate::survey::{SamplingFrame, Survey, SurveyState, SurveyStep, parse_short_line};
use civic::hex::encode_hex;
use civic::id::{Entropy, HouseholdId};
use civic::time::Day;
use count::survey::sample::{self, PlaceSize, SampleArea, SampleInput};
use count::survey::shares::ANSWERS_MIN;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sampling {
    /// The places one level below, and their names by code.
    pub places: Vec<PlaceSize>,
    pub names: BTreeMap<String, String>,
    pub areas: Vec<SampleArea>,
    /// Households that are left out because they have had their surveys of this quarter (limit AF15).
    pub spared: usize,
    salt: String,
    roll_digest: String,
}

/// The households that may be asked, by the code of their place.
#[derive(Clone, Debug, Default)]
pub struct SurveyRoll {
    pub households: BTreeMap<String, Vec<HouseholdId>>,
    pub names: BTreeMap<String, String>,
    pub spared: usize,
}

/// A household with the position of its area, and its random number there.
pub type NumberedHousehold = (HouseholdId, i64, i64);

impl SurveyRoll {
    pub fn count_households(&self) -> u32 {
        u32::try_from(self.households.values().map(Vec::len).sum::<usize>()).unwrap_or(u32::MAX)
    }
}

fn digest_roll(salt: &str, numbered: &[NumberedHousehold]) -> String {
    let add =
        |digest: Sha256, (id, area, number): &NumberedHousehold| digest.chain_update(format!("\n{area} {number} {id}"));
    encode_hex(&numbered.iter().fold(Sha256::new_with_prefix(salt), add).finalize())
}

impl Sampling {
    pub(crate) fn describe_plan(&self) -> serde_json::Value {
        let sizes: Vec<_> = self.areas.iter().map(|one| (&one.places, one.size)).collect();
        serde_json::json!({ "places": self.places, "areas": sizes, "spared": self.spared, "roll": self.roll_digest })
    }
}

impl Survey {
    /// Plans the areas and numbers the households. `sample` gives the size and the method of the lot; without it everybody is asked.
    pub fn freeze_roll(
        mut self,
        roll: SurveyRoll,
        sample: Option<(u32, &str)>,
        today: Day,
        chance: &mut dyn Entropy,
    ) -> Result<(Self, Vec<NumberedHousehold>), SurveyRefusal> {
        self.check_is_draft()?;
        let all = Some(roll.count_households()).filter(|n| *n > 0).ok_or(SurveyRefusal::NobodyThere)?;
        let size = sample.map_or(all, |(size, _)| size);
        let measure = |(code, homes): (&String, &Vec<HouseholdId>)| PlaceSize {
            code: code.clone(),
            households: u32::try_from(homes.len()).unwrap_or(all),
        };
        let places: Vec<PlaceSize> = roll.households.iter().map(measure).collect();
        let areas = sample::plan_areas(&places, size).ok().filter(|_| size >= ANSWERS_MIN.min(all));
        let areas = areas.ok_or(SurveyRefusal::Size { least: ANSWERS_MIN.min(all).into(), households: all.into() })?;
        if let Some((_, method)) = sample.filter(|_| size < all) {
            self.details.lot_method = parse_short_line(method, "lot_method")?;
            if self.from <= today {
                return Err(SurveyRefusal::LotTooSoon);
            }
        }
        let mut numbered = Vec::new();
        for (at, area) in (0..).zip(&areas) {
            let mut homes: Vec<&HouseholdId> =
                area.places.iter().filter_map(|code| roll.households.get(code)).flatten().collect();
            homes.sort_by_cached_key(|_| chance.salt());
            numbered.extend(homes.into_iter().zip(1..).map(|(id, number)| (*id, at, number)));
        }
        let salt = encode_hex(&chance.salt());
        self.details.sampling = Some(Sampling {
            places,
            names: roll.names,
            areas,
            spared: roll.spared,
            roll_digest: digest_roll(&salt, &numbered),
            salt,
        });
        Ok((Self { invited: size.into(), frame: SamplingFrame::Household, ..self }, numbered))
    }

    /// A survey without a frozen roll has one area.
    pub fn list_areas(&self) -> Vec<SampleArea> {
        let size = u32::try_from(self.invited).unwrap_or_default();
        let whole =
            || vec![SampleArea { area: String::new(), places: Vec::new(), households: size, size, drawn: Vec::new() }];
        self.details.sampling.as_ref().map_or_else(whole, |it| it.areas.clone())
    }

    /// The names of the places in the areas with these codes.
    pub fn name_areas(&self, codes: &[String]) -> String {
        let Some(sampling) = &self.details.sampling else { return String::new() };
        let places = sampling.areas.iter().filter(|one| codes.contains(&one.area)).flat_map(|one| &one.places);
        places.filter_map(|code| sampling.names.get(code).map(String::as_str)).collect::<Vec<_>>().join("、")
    }

    pub fn is_sample(&self) -> bool {
        self.details.sampling.iter().flat_map(|it| &it.areas).any(|one| one.size < one.households)
    }

    pub fn awaits_draw(&self) -> bool {
        self.state == SurveyState::Open && self.is_sample() && self.details.lot_text.is_empty()
    }

    /// What `count sample` reads. `None` before the draw.
    pub fn find_sample_input(&self) -> Option<SampleInput> {
        let (details, size) = (&self.details, u32::try_from(self.invited).ok()?);
        let places = details.sampling.as_ref().filter(|_| !details.lot_text.is_empty())?.places.clone();
        Some(SampleInput { places, size, book: details.plan_digest.clone(), text: details.lot_text.clone() })
    }

    /// Draws once, from the first day on. `numbered` is the frozen roll by area and number.
    pub fn draw_sample(
        mut self,
        text: &str,
        numbered: &[NumberedHousehold],
        today: Day,
    ) -> Result<Self, SurveyRefusal> {
        match self.on(today).check_step(SurveyStep::Answer) {
            Err(SurveyRefusal::NotDrawn) => self.details.lot_text = parse_short_line(text, "lot_text")?,
            other => return other.and(Err(SurveyRefusal::Drawn)),
        }
        let areas = self
            .find_sample_input()
            .and_then(|input| sample::draw_sample(&input).ok())
            .ok_or(SurveyRefusal::WrongStep)?;
        self.details
            .sampling
            .as_mut()
            .filter(|it| it.roll_digest == digest_roll(&it.salt, numbered))
            .ok_or(SurveyRefusal::RollChanged)?
            .areas = areas;
        Ok(self)
    }
}
