//! The preview of a roll's import: its balance, the names that need an answer, and who comes, moves and leaves.

use super::VillageContext;
use app::Locale;
use app::table_errors::describe_row_errors;
use askama::Template;
use civic::id::{HouseholdId, MembershipId, PlaceId};
use civic::people::roll_import::balance::{PlaceBalance, RollBalance};
use civic::people::roll_import::plan::{KnownName, NameAnswer, NameAnswers};
use civic::people::roll_import::{
    CurrentResidentRegister, HouseholdRef, RegisteredResident, ResidentRegisterImportPlan,
};
use std::collections::{BTreeMap, BTreeSet};
use store::people::roll_import::ResidentRegisterSnapshot;
use web::{FormState, PageLayout, RequestContext};

/// The rest is only counted.
const PREVIEW_ROWS_MAX: usize = 200;
/// The answer for all rows. That for one row has the row's number after a hyphen.
const NAME_FIELD: &str = "same";
const SAME: &str = "yes";
const NAMESAKE: &str = "no";

struct BalanceRow {
    place: String,
    figures: [usize; 4],
}

struct NameQuestion {
    field: String,
    label: String,
    options: Vec<(String, String)>,
}

/// One kind of change, with a line for each household or person.
struct ChangeList {
    title: String,
    lines: Vec<String>,
    unlisted_count: usize,
}

#[derive(Template)]
#[template(path = "people/roll/preview.html")]
pub(super) struct PreviewPage {
    layout: PageLayout,
    form: FormState,
    code: String,
    name: String,
    is_empty: bool,
    balance: Vec<BalanceRow>,
    total: [usize; 4],
    counts: Vec<(String, usize)>,
    known_name_count: usize,
    awaits_answers: bool,
    questions: Vec<NameQuestion>,
    changes: Vec<ChangeList>,
    notes: Vec<String>,
    /// The hamlets that would lose all their residents, because they do not appear in the imported table.
    left_out: Vec<String>,
}

impl PreviewPage {
    /// The other forms of the page carry them on.
    fn list_name_answers(&self) -> impl Iterator<Item = &(String, String)> {
        self.form.pairs().iter().filter(|(name, value)| name.starts_with(NAME_FIELD) && !value.is_empty())
    }
}

pub(super) fn parse_name_answers(form: &FormState) -> NameAnswers {
    let parse_row = |(name, value): &(String, String)| {
        let row = name.strip_prefix(NAME_FIELD)?.strip_prefix('-')?.parse().ok()?;
        let answer = match value.as_str() {
            SAME => NameAnswer::Repeated,
            NAMESAKE => NameAnswer::Namesake,
            id => NameAnswer::Bearer(MembershipId::parse(id)?),
        };
        Some((row, answer))
    };

    let common = form.value(NAME_FIELD);
    NameAnswers {
        are_all_same: [SAME, NAMESAKE].contains(&common).then_some(common == SAME),
        by_row: form.pairs().iter().filter_map(parse_row).collect(),
    }
}

/// Puts a plan into words.
struct Describer<'a> {
    w: &'a Locale,
    plan: &'a ResidentRegisterImportPlan,
    places: BTreeMap<PlaceId, &'a str>,
    homes: BTreeMap<HouseholdId, String>,
    /// What those with a new label or hamlet will be called.
    changed_homes: BTreeMap<HouseholdId, String>,
    people: BTreeMap<MembershipId, &'a RegisteredResident>,
}

impl<'a> Describer<'a> {
    fn new(plan: &'a ResidentRegisterImportPlan, roll: &CurrentResidentRegister<'a>, w: &'a Locale) -> Self {
        let places: BTreeMap<_, _> =
            roll.hamlets.iter().chain([roll.village]).map(|place| (place.id, place.name.as_str())).collect();
        let name_home = |place, label: &str| format!("{} {label}", places.get(&place).unwrap_or(&""));
        let homes = roll.households.iter().map(|home| (home.id, name_home(home.place, &home.label))).collect();
        let people = roll.people.iter().map(|listed| (listed.membership.id, listed)).collect();

        let mut future_places: BTreeMap<_, _> = roll.households.iter().map(|home| (home.id, home.place)).collect();
        future_places.extend(&plan.relocated);
        let rename = |(id, label): &(HouseholdId, String)| Some((*id, name_home(*future_places.get(id)?, label)));
        let changed_homes = plan.relabelled.iter().filter_map(rename).collect();

        Self { w, plan, places, homes, changed_homes, people }
    }

    fn name_place(&self, id: PlaceId) -> &str {
        self.places.get(&id).unwrap_or(&"")
    }

    fn name_household(&self, household: HouseholdRef) -> String {
        let named = match household {
            HouseholdRef::Known(id) => self.homes.get(&id).cloned(),
            HouseholdRef::New(at) => {
                self.plan.households.get(at).map(|new| format!("{} {}", self.name_place(new.place), new.label))
            }
        };
        named.unwrap_or_default()
    }

    fn name_person(&self, id: MembershipId) -> &str {
        self.people.get(&id).map_or("", |listed| &listed.resident.name)
    }

    fn name_present_home(&self, id: MembershipId) -> String {
        let home = self.people.get(&id).and_then(|listed| listed.membership.household);
        home.map(|home| self.name_household(HouseholdRef::Known(home))).unwrap_or_default()
    }

    fn ask_about_name(&self, known_name: &KnownName) -> NameQuestion {
        let w = self.w;
        let offer =
            |id: &MembershipId| (id.to_string(), w.t1("import-name-bearer", "home", self.name_present_home(*id)));
        let preset = if known_name.is_ambiguous { "field-choose" } else { "import-name-as-all" };

        let mut options = vec![(String::new(), w.t(preset))];
        options.extend(known_name.bearers.iter().map(offer));
        options.extend(
            [(SAME, "import-name-repeated"), (NAMESAKE, "import-name-namesake")]
                .map(|(value, key)| (value.to_owned(), w.t(key))),
        );

        let home = format!("{} {}", self.name_place(known_name.place), known_name.label);
        let label = w.t3("import-name-row", "row", known_name.row, "name", &known_name.name, "home", home);
        let present: Vec<String> = known_name.bearers.iter().map(|id| self.name_present_home(*id)).collect();
        let present = if present.is_empty() {
            w.t("import-name-has-row")
        } else {
            w.t1("import-name-present", "homes", w.join_names(&present))
        };

        NameQuestion {
            field: format!("{NAME_FIELD}-{}", known_name.row),
            label: w.join_list(&[&label, &present]),
            options,
        }
    }

    /// Those that need an answer of their own come first, since a form holds only so many.
    fn list_questions(&self) -> Vec<NameQuestion> {
        let mut known_names: Vec<&KnownName> = self.plan.known_names.iter().collect();
        known_names.sort_by_key(|known_name| !known_name.is_ambiguous);
        known_names.into_iter().take(PREVIEW_ROWS_MAX).map(|known_name| self.ask_about_name(known_name)).collect()
    }

    fn list_changes(&self) -> Vec<ChangeList> {
        let w = self.w;
        let plan = self.plan;
        let ended = plan
            .ended
            .iter()
            .map(|(_, id)| w.t2("import-line", "who", self.name_present_home(*id), "what", self.name_person(*id)));
        let name_future_home = |household: HouseholdRef| match household {
            HouseholdRef::Known(id) if let Some(name) = self.changed_homes.get(&id) => name.clone(),
            _ => self.name_household(household),
        };
        let moves = plan.moves.iter().map(|moved| {
            let from = self.name_present_home(moved.membership);
            let way = w.t2("import-from-to", "from", from, "to", name_future_home(moved.household));
            w.t2("import-line", "who", self.name_person(moved.membership), "what", way)
        });
        let describe_change = |id: &HouseholdId| {
            let household = HouseholdRef::Known(*id);
            w.t2("import-from-to", "from", self.name_household(household), "to", name_future_home(household))
        };
        let renamed = plan.relabelled.iter().map(|(id, _)| id).filter(|id| !plan.relocated.contains_key(id));
        let arrivals = table::group(&plan.people, |new| new.household).into_iter().filter_map(|people| {
            let names: Vec<&str> = people.iter().map(|new| new.name.as_str()).collect();
            Some(w.t2("import-line", "who", name_future_home(people.first()?.household), "what", names.join(" ")))
        });

        let corrected: BTreeSet<_> = plan.corrections.iter().map(|(resident, _)| *resident).collect();
        let corrections = self.people.iter().filter(|(_, listed)| corrected.contains(&listed.resident.id));
        let corrections = corrections
            .map(|(id, listed)| w.t2("import-line", "who", self.name_present_home(*id), "what", &listed.resident.name));

        let lists: [(&str, Vec<String>); 6] = [
            ("import-ended-who", ended.collect()),
            ("import-corrections", corrections.collect()),
            ("import-relocated", plan.relocated.keys().map(describe_change).collect()),
            ("import-moves", moves.collect()),
            ("import-new-who", arrivals.collect()),
            ("import-relabelled", renamed.map(describe_change).collect()),
        ];
        let cut = |(key, mut lines): (&str, Vec<String>)| {
            let unlisted_count = lines.len().saturating_sub(PREVIEW_ROWS_MAX);
            lines.truncate(PREVIEW_ROWS_MAX);
            ChangeList { title: w.t(key), lines, unlisted_count }
        };
        lists.into_iter().filter(|(_, lines)| !lines.is_empty()).map(cut).collect()
    }
}

const fn list_figures(balance: &PlaceBalance) -> [usize; 4] {
    [balance.households.before, balance.households.after, balance.people.before, balance.people.after]
}

fn count_changes(plan: &ResidentRegisterImportPlan, balance: &RollBalance, w: &Locale) -> Vec<(String, usize)> {
    let counts = [
        ("import-households", plan.households.len()),
        ("import-people", plan.people.len()),
        ("import-moves", plan.moves.len()),
        ("import-relocated", plan.relocated.len()),
        ("import-relabelled", plan.relabelled.len().saturating_sub(plan.relocated.len())),
        ("import-corrections", plan.corrections.len()),
        ("import-since-new", plan.people.iter().filter(|new| new.since.is_some()).count()),
        ("import-backdated", plan.backdated.len()),
        ("import-ended", plan.ended.len()),
        ("import-lost-votes", balance.lost_votes),
        ("import-emptied", plan.emptied.len()),
        ("import-unchanged", plan.unchanged),
        ("import-children", plan.children),
    ];
    counts.into_iter().filter(|(_, count)| *count > 0).map(|(key, count)| (w.t(key), count)).collect()
}

pub(super) fn build_preview_page(
    ctx: &RequestContext,
    village: &VillageContext,
    held: &ResidentRegisterSnapshot,
    form: FormState,
    plan: &ResidentRegisterImportPlan,
) -> PreviewPage {
    let w = ctx.locale();
    let roll = held.as_current_register();
    let describer = Describer::new(plan, &roll, &w);
    let balance = RollBalance::draw_up(plan, &roll, ctx.today);

    let describe_place = |place: &civic::people::place::Place| {
        let is_outside_hamlets = place.id == roll.village.id && !roll.hamlets.is_empty();
        let name = if is_outside_hamlets { w.t("import-no-hamlet") } else { place.name.clone() };
        Some(BalanceRow { place: name, figures: list_figures(balance.by_place.get(&place.id)?) })
    };
    let describe_left_out =
        |(id, n): (&PlaceId, &usize)| w.t2("import-left-out-place", "place", describer.name_place(*id), "n", *n);

    PreviewPage {
        layout: village.page_layout(ctx),
        form: form.showing_content(&plan.digest()).with_new_idempotency_key(&ctx.app),
        code: village.own.code.to_string(),
        name: village.own.name.clone(),
        is_empty: plan.is_empty(),
        balance: roll.hamlets.iter().chain([roll.village]).filter_map(describe_place).collect(),
        total: list_figures(&balance.total),
        counts: count_changes(plan, &balance, &w),
        known_name_count: plan.known_names.len(),
        awaits_answers: plan.awaits_answers(),
        questions: describer.list_questions(),
        changes: describer.list_changes(),
        notes: describe_row_errors(&w, &plan.notes, &ctx.today),
        left_out: plan.left_out.iter().map(describe_left_out).collect(),
    }
}
