//! Saves the outcomes of all groups of remarks that the reader filled in, or none of them.

use super::page::build_page;
use super::{GROUPS_PER_PAGE, GroupFields, SurveyData, can_take_up_again, list_need_places, load_for_reader};
use crate::evaluate::survey::begin::find_matter_within;
use app::evaluate::survey::{ThemeOrigin, raise_need_from_theme, record_theme};
use app::intake::need::find_danger_words;
use app::{Lang, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{PlaceId, SurveyId};
use civic::intake::need::LOCATION_TEXT_CHARS_MAX;
use civic::lifecycle::matter::Category;
use civic::people::place::find_village;
use civic::rules::Rules;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use store::UnitOfWork;
use store::evaluate::survey::RemarkRow;
use surveys::themes::{Theme, check_own_words};
use uuid::Uuid;
use web::{FormState, RequestContext, idempotent_write};

const SUMMARY_CHARS_MAX: usize = 200;

enum Outcome {
    /// One need for each of these places, with its spot.
    Needs(BTreeMap<PlaceId, String>),
    /// The number of an existing matter, as typed.
    Matter(String),
    Reason,
}

/// A group with those that joined it, and what becomes of them.
struct Decision {
    fields: GroupFields,
    remarks: Vec<RemarkRow>,
    outcome: Outcome,
    /// What the need says.
    theme: Theme,
    /// What the survey's result says.
    public: Theme,
}

impl Decision {
    fn save(&self, uow: &mut UnitOfWork<'_, '_>, rules: &Rules, survey: SurveyId, within: PlaceId) -> Result<()> {
        let mut matter = None;
        match &self.outcome {
            Outcome::Needs(spots) => {
                for (place, spot) in spots {
                    let origin = ThemeOrigin { survey, place: *place, spot };
                    matter = matter.or(Some(raise_need_from_theme(uow, rules, origin, &self.theme, &self.remarks)?));
                }
            }
            Outcome::Matter(number) => matter = Some(find_matter_within(uow.tx, number, within)?.id),
            Outcome::Reason => {}
        }

        record_theme(uow, survey, Theme { matter, ..self.public.clone() }, &self.remarks)
    }
}

/// The ticked remarks of one group of the form.
struct TickedGroup {
    fields: GroupFields,
    remarks: Vec<RemarkRow>,
}

/// Reads the form, and puts each fault beside its field.
struct DecisionReader<'a> {
    ctx: &'a RequestContext,
    data: &'a SurveyData,
    remarks: &'a [RemarkRow],
    places: &'a [(String, String)],
    form: &'a mut FormState,
    /// The remarks that an earlier group has ticked.
    taken: BTreeSet<Uuid>,
}

impl DecisionReader<'_> {
    fn refuse(&mut self, name: &str, key: &str) {
        self.form.add_error(name, self.ctx.locale().t(key));
    }

    fn read_ticks(&mut self, fields: GroupFields) -> TickedGroup {
        let name = fields.name("remark");
        let mut remarks: Vec<_> =
            self.remarks.iter().filter(|remark| self.form.has_value(&name, &remark.id.to_string())).cloned().collect();

        let is_settled = |remark: &RemarkRow| remark.theme.is_some() && !can_take_up_again(self.ctx, self.data, remark);
        if remarks.is_empty()
            || remarks.iter().any(is_settled)
            || !remarks.iter().all(|remark| self.taken.insert(remark.id))
        {
            self.refuse(&name, "survey-remarks-choose");
        }

        for remark in &mut remarks {
            remark.about_staff |= remark.theme.is_some();
        }
        TickedGroup { fields, remarks }
    }

    /// Where a group's remarks without a village go.
    fn read_place(&self, fields: GroupFields) -> Option<PlaceId> {
        let name = fields.name("place");
        let chosen = self.places.iter().find(|(id, _)| self.places.len() == 1 || self.form.has_value(&name, id));
        chosen.and_then(|(id, _)| PlaceId::parse(id))
    }

    /// Adds a field's spot to those of the same need.
    fn append_spot(&mut self, name: &str, all: &mut String, remarks: &[RemarkRow]) {
        let w = self.ctx.locale();
        let typed = self.form.parse_optional_single_line_text(name, LOCATION_TEXT_CHARS_MAX, &w).flatten();
        let Some(spot) = typed.filter(|spot| !all.contains(spot.as_str())) else { return };
        all.extend([if all.is_empty() { "" } else { "、" }, spot.as_str()]);

        if let Err(refusal) = check_own_words(&spot, remarks.iter().map(|remark| &remark.words)) {
            self.form.add_error(name, w.refusal_message(&refusal, &self.ctx.today));
        } else if all.chars().count() > LOCATION_TEXT_CHARS_MAX {
            self.form.add_error(name, w.t1("survey-spots-long", "max", LOCATION_TEXT_CHARS_MAX));
        }
    }

    /// Each village that the remarks come from gets a need.
    fn read_need_places(&mut self, groups: &[TickedGroup], remarks: &[RemarkRow]) -> BTreeMap<PlaceId, String> {
        let is_grave = |remark: &RemarkRow| remark.about_staff || find_danger_words(&remark.words).is_some();
        let mut spots = BTreeMap::<PlaceId, String>::new();
        let mut unplaced = Vec::new();

        for group in groups {
            let chosen = self.read_place(group.fields);
            for village in group.remarks.iter().map(|remark| remark.village).collect::<BTreeSet<_>>() {
                match village.or(chosen) {
                    Some(place) => {
                        self.append_spot(&group.fields.name_spot(village), spots.entry(place).or_default(), remarks)
                    }
                    None => unplaced.push(group),
                }
            }
        }

        // Other remarks without a village may stand in the summary alone.
        for group in unplaced {
            let has_spot = !self.form.value(&group.fields.name_spot(None)).trim().is_empty();
            if spots.is_empty()
                || has_spot
                || group.remarks.iter().any(|remark| remark.village.is_none() && is_grave(remark))
            {
                self.refuse(&group.fields.name("place"), "survey-village-unknown");
            }
        }
        spots
    }

    /// Only the summary reaches the desk, so it must carry a danger.
    fn check_danger_arrives(&mut self, fields: GroupFields, remarks: &[RemarkRow], outcome: &Outcome) {
        let Some(words) = remarks.iter().find_map(|remark| find_danger_words(&remark.words)) else { return };
        let w = self.ctx.locale();

        if !matches!(outcome, Outcome::Needs(_)) {
            self.form.add_error(&fields.name("outcome"), w.t1("survey-remark-danger", "words", words));
        } else if find_danger_words(self.form.value(&fields.name("summary"))).is_none() {
            self.form.add_error(&fields.name("summary"), w.t1("survey-summary-danger", "words", words));
        }
    }

    fn read_decision(&mut self, fields: GroupFields, joining: &[GroupFields]) -> Option<Decision> {
        let w = self.ctx.locale();
        let groups: Vec<_> = [fields].iter().chain(joining).map(|part| self.read_ticks(*part)).collect();
        let remarks: Vec<_> = groups.iter().flat_map(|group| group.remarks.clone()).collect();

        let mut reason = None;
        let outcome = match self.form.value(&fields.name("outcome")) {
            "need" => Outcome::Needs(self.read_need_places(&groups, &remarks)),
            "matter" => Outcome::Matter(self.form.value(&fields.name("matter")).to_owned()),
            _ => {
                reason = self.form.parse_single_line_text(&fields.name("reason"), SUMMARY_CHARS_MAX, &w);
                Outcome::Reason
            }
        };
        self.check_danger_arrives(fields, &remarks, &outcome);

        let summary = self.form.parse_single_line_text(&fields.name("summary"), SUMMARY_CHARS_MAX, &w)?;
        let category = Category::parse(self.form.value(&fields.name("category")))
            .or_else(|| civic::synonyms::guess_category(&summary))
            .unwrap_or(Category::Other);
        let mut theme = Theme { summary, category, remarks: 0, matter: None, reason };
        let mut public = theme.clone();

        // A complaint is private, so the result says only that there was one.
        if matches!(outcome, Outcome::Needs(_)) && remarks.iter().any(|remark| remark.about_staff) {
            let zh = self.ctx.app.locale(Lang::Zh);
            theme.summary = zh.t1("survey-complaint-text", "text", &theme.summary);
            public.summary = zh.t("survey-theme-complaint");
            public.category = Category::Other;
        }
        Some(Decision { fields, remarks, outcome, theme, public })
    }

    /// A group without an outcome waits, unless something was typed for it that saving would lose.
    fn read_all(&mut self) -> Vec<Decision> {
        let chosen: Vec<_> = (0..GROUPS_PER_PAGE)
            .map(GroupFields)
            .map(|fields| (fields, self.form.value(&fields.name("outcome")).to_owned()))
            .collect();
        let is_end = |outcome: &str| matches!(outcome, "need" | "matter" | "reason");
        let mut decisions = Vec::new();

        for (fields, outcome) in &chosen {
            if is_end(outcome) {
                let joining: Vec<_> =
                    chosen.iter().filter(|(_, other)| *other == fields.as_outcome()).map(|(other, _)| *other).collect();
                decisions.extend(self.read_decision(*fields, &joining));
            } else if outcome.is_empty() {
                if ["summary", "matter", "reason"]
                    .iter()
                    .any(|field| !self.form.value(&fields.name(field)).trim().is_empty())
                {
                    self.refuse(&fields.name("outcome"), "field-choose");
                }
            } else if !chosen.iter().any(|(target, end)| target.as_outcome() == *outcome && is_end(end)) {
                self.refuse(&fields.name("outcome"), "survey-group-undecided");
            }
        }

        if decisions.is_empty() && self.form.is_valid() {
            self.refuse("outcome", "survey-groups-none");
        }
        decisions
    }
}

/// The form as the check of public texts must read it: with the summaries that are published, and no others.
fn keep_public_texts(form: &FormState, decisions: &[Decision]) -> FormState {
    let others = form.pairs().iter().filter(|(name, _)| !name.starts_with("summary"));
    let mut checked = FormState::from_pairs(others.cloned().collect());

    for decision in decisions {
        checked.push_value(&decision.fields.name("summary"), &decision.public.summary);
    }
    checked
}

pub async fn record_groups(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (data, role, remarks) = load_for_reader(&ctx, &id).await?;
    let places = list_need_places(&ctx, &data).await?;

    let decisions = DecisionReader {
        ctx: &ctx,
        data: &data,
        remarks: &remarks,
        places: &places,
        form: &mut form,
        taken: BTreeSet::new(),
    }
    .read_all();
    if !form.is_valid() {
        return build_page(&ctx, &data, &remarks, form).await?.render_unprocessable();
    }

    let id = data.survey.id;
    let within = find_village(&data.ancestors).map_or(data.survey.place, |village| village.id);
    let rules = ctx.app.rules(ctx.county.id).await?;
    // A rule's refusal names a field, but not its group.
    let last_group = Arc::new(AtomicUsize::new(0));
    let reached = Arc::clone(&last_group);

    let checked = keep_public_texts(&form, &decisions);
    let written = idempotent_write(&ctx, role, &checked, move |uow| {
        for decision in &decisions {
            reached.store(decision.fields.0, Ordering::SeqCst);
            decision.save(uow, &rules, id, within)?;
        }
        Ok(format!("/surveys/{id}/words"))
    })
    .await;

    let mut faults = FormState::default();
    if let Some(done) = faults.catch_refusal_as_field_error(written, "summary", &ctx)? {
        return Ok(done);
    }
    let fields = GroupFields(last_group.load(Ordering::SeqCst));
    for (field, sentence) in faults.errors() {
        form.add_error(&fields.name(field), sentence.clone());
    }
    build_page(&ctx, &data, &remarks, form).await?.render_unprocessable()
}
