//! The page of remarks: each group with its own fields, and what was dealt with.

use super::{GROUPS_PER_PAGE, GroupFields, SurveyData, can_take_up_again, list_need_places, load_for_reader};
use app::evaluate::survey::localise_questionnaire;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::lifecycle::matter::Category;
use civic::synonyms::group_by_subject;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use store::evaluate::survey::RemarkRow;
use surveys::questionnaire::Questionnaire;
use web::{FormState, Page, PageLayout, RequestContext};

/// A form takes 400 fields. The remarks that do not fit move up after saving.
const FIELDS_PER_PAGE: usize = 390;
/// Summary, outcome, place, category, matter and reason.
const FIELDS_PER_GROUP: usize = 6;

struct Group<'r> {
    title: String,
    remarks: Vec<&'r RemarkRow>,
    is_about_staff: bool,
    /// Whether these are remarks that the host dealt with, which the overseer can take up again.
    is_settled: bool,
}

/// Open remarks by subject, those about staff first.
fn list_groups<'r>(ctx: &RequestContext, data: &SurveyData, remarks: &'r [RemarkRow]) -> Vec<Group<'r>> {
    let w = ctx.locale();
    let mut groups = Vec::new();

    for is_about_staff in [true, false] {
        let open: Vec<_> =
            remarks.iter().filter(|remark| remark.theme.is_none() && remark.about_staff == is_about_staff).collect();
        for (subject, members) in group_by_subject(open.iter().map(|remark| remark.words.as_str())) {
            let remarks = members.iter().filter_map(|at| open.get(*at).copied()).collect();
            groups.push(Group { title: w.name_subject(subject), remarks, is_about_staff, is_settled: false });
        }
    }

    let again = remarks.iter().filter(|remark| can_take_up_again(ctx, data, remark)).collect();
    groups.push(Group { title: w.t("survey-remarks-settled"), remarks: again, is_about_staff: true, is_settled: true });
    groups
}

fn cut_to_page(groups: &mut Vec<Group<'_>>) {
    let mut fields = 0;
    groups.truncate(GROUPS_PER_PAGE);

    for group in groups.iter_mut() {
        let mut villages = BTreeSet::new();
        fields += FIELDS_PER_GROUP;
        group.remarks.retain(|remark| {
            fields += 1 + usize::from(villages.insert(remark.village));
            fields <= FIELDS_PER_PAGE
        });
    }
    groups.retain(|group| !group.remarks.is_empty());
}

struct GroupView {
    fields: GroupFields,
    title: String,
    remarks: Vec<(String, String)>,
    /// The name and the label of each field for a spot.
    spots: Vec<(String, String)>,
    outcomes: Vec<(String, String)>,
    asks_place: bool,
    is_about_staff: bool,
    is_settled: bool,
}

impl GroupView {
    /// The rarer fields stay folded until they are used or wrong.
    fn shows_more(&self, form: &FormState) -> bool {
        let is_used = |name: &String| !form.value(name).is_empty() || form.error_for(name).is_some();
        ["category", "matter", "reason"].map(|field| self.fields.name(field)).iter().any(is_used)
    }
}

struct GroupDescriber<'a> {
    w: &'a Locale,
    questionnaire: &'a Questionnaire,
    places: &'a [(String, String)],
    groups: &'a [Group<'a>],
}

impl GroupDescriber<'_> {
    fn name_village(&self, village: Option<PlaceId>) -> Option<&String> {
        let village = village?.to_string();
        self.places.iter().find(|(id, _)| *id == village).map(|(_, name)| name)
    }

    fn describe_remark(&self, remark: &RemarkRow) -> String {
        let questions = &self.questionnaire.questions;
        let has_several = questions.iter().filter(|question| question.takes_words()).count() > 1;

        let words = match remark.question.and_then(|at| questions.get(at)).filter(|_| has_several) {
            Some(question) => {
                let label = civic::text::truncate(question.label.as_str(), 20);
                self.w.t2("survey-remark-on", "words", &remark.words, "question", label)
            }
            None => remark.words.clone(),
        };
        match self.name_village(remark.village) {
            Some(name) => self.w.t2("survey-labelled", "label", name, "text", words),
            None => words,
        }
    }

    fn list_outcomes(&self, position: usize, own: &Group<'_>) -> Vec<(String, String)> {
        let ends = [
            ("", "survey-to-later"),
            ("need", "survey-to-need"),
            ("matter", "survey-to-matter"),
            ("reason", "survey-to-reason"),
        ];
        let joins = self
            .groups
            .iter()
            .enumerate()
            .filter(|(at, other)| *at != position && other.is_about_staff == own.is_about_staff && !other.is_settled)
            .map(|(at, other)| {
                (GroupFields(at).as_outcome(), self.w.t2("survey-to-group", "n", at + 1, "subject", &other.title))
            });

        ends.into_iter().map(|(value, key)| (value.to_owned(), self.w.t(key))).chain(joins).collect()
    }

    fn build_view(&self, position: usize, group: &Group<'_>) -> GroupView {
        let fields = GroupFields(position);
        let villages: BTreeSet<_> = group.remarks.iter().map(|remark| remark.village).collect();
        let label_spot = |village| match self.name_village(village) {
            Some(name) => self.w.t1("survey-spot-in", "place", name),
            None if villages.len() > 1 => self.w.t("survey-spot-elsewhere"),
            None => self.w.t("survey-spot"),
        };

        GroupView {
            fields,
            title: self.w.t2("survey-group", "n", position + 1, "subject", &group.title),
            remarks: group.remarks.iter().map(|remark| (remark.id.to_string(), self.describe_remark(remark))).collect(),
            spots: villages
                .iter()
                .filter(|_| !group.is_about_staff)
                .map(|village| (fields.name_spot(*village), label_spot(*village)))
                .collect(),
            outcomes: self.list_outcomes(position, group),
            asks_place: self.places.len() > 1 && villages.contains(&None),
            is_about_staff: group.is_about_staff,
            is_settled: group.is_settled,
        }
    }
}

#[derive(Template)]
#[template(path = "evaluate/survey/words.html")]
pub(super) struct RemarksPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    groups: Vec<GroupView>,
    open_count: usize,
    shown_count: usize,
    /// Each remark that is dealt with, and its theme.
    settled: Vec<(String, String)>,
    categories: Vec<(String, String)>,
    places: Vec<(String, String)>,
}

pub(super) async fn build_page(
    ctx: &RequestContext,
    data: &SurveyData,
    remarks: &[RemarkRow],
    mut form: FormState,
) -> Result<Page<RemarksPage>> {
    let places = list_need_places(ctx, data).await?;
    let w = ctx.locale();
    let questionnaire = localise_questionnaire(&data.survey, &w);
    let mut groups = list_groups(ctx, data, remarks);
    cut_to_page(&mut groups);

    let describer = GroupDescriber { w: &w, questionnaire: &questionnaire, places: &places, groups: &groups };
    let groups: Vec<_> = groups.iter().enumerate().map(|(at, group)| describer.build_view(at, group)).collect();
    let open_groups = || groups.iter().filter(|group| !group.is_settled);
    if form.is_valid() {
        for group in open_groups() {
            group.remarks.iter().for_each(|(id, _)| form.push_value(&group.fields.name("remark"), id));
        }
    }

    Ok(Page(RemarksPage {
        layout: data.layout(ctx),
        form,
        data: data.clone(),
        open_count: remarks.iter().filter(|remark| remark.theme.is_none()).count(),
        shown_count: open_groups().map(|group| group.remarks.len()).sum(),
        settled: remarks
            .iter()
            .filter_map(|remark| Some((remark.words.clone(), data.survey.themes.get(remark.theme?)?.summary.clone())))
            .collect(),
        categories: [(String::new(), w.t("survey-category-guess"))]
            .into_iter()
            .chain(w.enum_select_options(Category::ALL))
            .collect(),
        groups,
        places,
    }))
}

pub async fn show_remarks(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (data, _, remarks) = load_for_reader(&ctx, &id).await?;
    build_page(&ctx, &data, &remarks, FormState::empty(&ctx.app)).await?.render_ok()
}
