//! A counted questionnaire as bars and plain sentences, with the place's own past and what became of the remarks.

use super::load::SurveyData;
use super::question_view::describe_relevance;
use app::evaluate::survey::localise_questionnaire;
use app::small_counts::too_few_responses_label;
use app::{Locale, Result};
use askama::Template;
use civic::evaluate::survey::{SamplingFrame, percent_of_answers};
use civic::id::{MatterId, SurveyId};
use civic::time::Day;
use count::survey::shares::{FAVOURABLE, QuestionResult, Share, add_options};
use paper::chart::{ProgressBarColour, render_day_progress_bar};
use store::Tx;
use store::evaluate::survey;
use surveys::questionnaire::Question;
use surveys::survey::{Survey, SurveyState};
use web::{PageLayout, RequestContext};

/// One question, or one set of options of a filtered question.
pub(super) struct CountedQuestion {
    pub at: usize,
    pub question: Question,
    pub key: String,
    /// Box numbers from 1, with their labels.
    pub boxes: Vec<(usize, String)>,
    pub result: QuestionResult,
}

impl CountedQuestion {
    pub fn count_ticks(&self, option: usize) -> u32 {
        self.result.sums.iter().map(|row| add_options(row, &[option])).sum()
    }

    pub fn title(&self) -> String {
        format!("{} {}", self.question.heading, self.question.label).trim().to_owned()
    }

    fn is_same_question(&self, other: &Self) -> bool {
        let describe = |one: &Self| {
            (one.title(), one.question.kind, one.question.is_conditional(), one.question.list_favourable())
        };
        self.boxes == other.boxes && describe(self) == describe(other)
    }
}

/// In the form's order. Empty before the count, and if too few answered.
pub(super) fn list_counted_questions(one: &Survey, w: &Locale) -> Vec<CountedQuestion> {
    let all = localise_questionnaire(one, w);
    let build = |(key, result): (String, QuestionResult)| {
        let (at, question, offered) = all.find_by_counter_key(&key)?;
        let boxes = (1..).zip(question.list_box_labels(at)).filter(|(n, _)| offered.contains(n)).collect();
        Some(CountedQuestion { at, question: question.clone(), key, boxes, result })
    };
    let mut counted: Vec<_> = one.compute_result().into_iter().flat_map(|it| it.questions).filter_map(build).collect();
    counted.sort_by_key(|it| it.at);
    counted
}

/// How many were content with one question of a counted survey.
#[derive(Clone)]
pub(crate) struct CountedOpinion {
    pub survey: SurveyId,
    pub form_value: String,
    pub question: String,
    pub count: [u32; 2],
}

impl CountedOpinion {
    pub fn describe(&self, w: &Locale) -> String {
        let [content, all] = self.count;
        w.t3("survey-opinion", "question", &self.question, "n", content, "all", all)
    }
}

/// Lists the scales that everybody was asked in a matter's counted surveys.
pub(crate) fn list_counted_opinions(tx: &mut Tx<'_>, matter: MatterId, w: &Locale) -> Result<Vec<CountedOpinion>> {
    let mut all = Vec::new();
    for one in survey::list_by_matter(tx, matter)? {
        all.extend(list_counted_questions(&one, w).into_iter().filter(|it| !it.question.is_conditional()).filter_map(
            |it| {
                Some(CountedOpinion {
                    survey: one.id,
                    form_value: format!("{}:{}", one.id, it.key),
                    question: it.title(),
                    count: it.result.shares.get(FAVOURABLE)?.count,
                })
            },
        ));
    }
    Ok(all)
}

struct BarView {
    label: String,
    text: String,
    svg: String,
}

struct ResultView {
    title: String,
    notes: Vec<String>,
    /// The favourable share, or each option's.
    bars: Vec<BarView>,
    /// A scale's steps, and each area.
    details: Vec<String>,
}

struct ThemeView {
    /// Empty where it would repeat the one above.
    category: String,
    text: String,
    number: Option<String>,
    outcome: String,
}

#[derive(Template)]
#[template(path = "evaluate/survey/results.html")]
struct ResultsSection {
    layout: PageLayout,
    caveat: String,
    rows: Vec<ResultView>,
    themes: Vec<ThemeView>,
    owed: Option<String>,
}

fn describe_share(share: &Share, one: &Survey, is_conditional: bool, w: &Locale) -> String {
    let [n, all] = share.count;
    let range = match (share.percent.zip(share.interval), share.bounds) {
        (Some((percent, [low, high])), _) => w.t3(
            if is_conditional { "survey-share-concerned" } else { "survey-share-sample" },
            "percent",
            percent,
            "low",
            low,
            "high",
            high,
        ),
        (_, Some([low, high])) => w.t2(
            if one.frame == SamplingFrame::Person { "survey-share-persons" } else { "survey-share-households" },
            "low",
            low,
            "high",
            high,
        ),
        _ => String::new(),
    };

    // A sample has its weighted estimate, and a second percentage beside it would confuse.
    match percent_of_answers(n, all).filter(|_| share.percent.is_none()) {
        Some(percent) => {
            let values = [("n", n.into()), ("all", all.into()), ("percent", percent.into()), ("range", range.into())];
            w.translate_with_args("survey-share-of-answers", &values)
        }
        None => w.t3("survey-share", "n", n, "all", all, "range", range),
    }
}

/// It speaks of a change only if the two ranges do not overlap.
fn compare_with_past(now: &Share, then: &Share, is_favourable: bool, day: Day, w: &Locale) -> String {
    let key = match now.interval.or(now.bounds).zip(then.interval.or(then.bounds)) {
        Some(([low, _], [_, high])) if low > high => {
            if is_favourable {
                "survey-past-better"
            } else {
                "survey-past-more"
            }
        }
        Some(([_, high], [low, _])) if high < low => {
            if is_favourable {
                "survey-past-worse"
            } else {
                "survey-past-fewer"
            }
        }
        _ => "survey-past-unclear",
    };
    let [n, all] = then.count;
    w.translate_with_args(
        "survey-past",
        &[("day", w.format_full_day(&day).into()), ("n", n.into()), ("all", all.into()), ("change", w.t(key).into())],
    )
}

fn build_result_view(
    one: &Survey,
    own: &CountedQuestion,
    past: &[(Day, CountedQuestion)],
    relevance: String,
    w: &Locale,
) -> ResultView {
    let (question, favourable) = (&own.question, own.question.list_favourable());
    let earlier = past.iter().find(|(_, other)| own.is_same_question(other) && !other.result.shares.is_empty());
    let good: Vec<&str> =
        own.boxes.iter().filter(|(n, _)| favourable.contains(n)).map(|(_, label)| label.as_str()).collect();
    let keys = own
        .boxes
        .iter()
        .map(|(n, label)| (n.to_string(), label.clone()))
        .chain([(FAVOURABLE.to_owned(), good.join(" + "))]);
    let bars = keys.filter_map(|(key, label)| {
        let share = own.result.shares.get(&key)?;
        let then = earlier.and_then(|(day, other)| {
            Some(compare_with_past(share, other.result.shares.get(&key)?, key == FAVOURABLE, *day, w))
        });
        let [part, whole] = share.percent.map_or(share.count, |percent| [percent, 100]);
        let text = format!("{} {}", describe_share(share, one, question.is_conditional(), w), then.unwrap_or_default());
        Some(BarView { label, text, svg: render_day_progress_bar(part, whole, ProgressBarColour::Plain) })
    });
    let list_counts = |count: &dyn Fn(usize) -> u32| {
        own.boxes
            .iter()
            .map(|(n, label)| w.t2("survey-option-count", "option", label, "n", count(*n)))
            .collect::<Vec<_>>()
            .join(" / ")
    };
    let mut details = Vec::from_iter(own.result.shares.get(FAVOURABLE).map(|_| list_counts(&|n| own.count_ticks(n))));
    let areas = one.details.published.iter().filter(|_| own.result.sums.len() > 1).flat_map(|it| &it.areas);
    details.extend(areas.zip(&own.result.sums).map(|(codes, row)| {
        w.t2("survey-labelled", "label", one.name_areas(codes), "text", list_counts(&|n| add_options(row, &[n])))
    }));
    let notes = [
        Some(relevance),
        question.filter.as_ref().map(|_| w.t("survey-filtered")),
        own.result.sums.is_empty().then(|| too_few_responses_label(w)),
    ];
    ResultView {
        title: format!("{}. {}", question.number, own.title()),
        notes: notes.into_iter().flatten().filter(|text| !text.is_empty()).collect(),
        bars: bars.collect(),
        details,
    }
}

fn list_theme_views(one: &Survey, numbers: &[(MatterId, String)], w: &Locale) -> Vec<ThemeView> {
    let (mut themes, mut above) = (Vec::from_iter(&one.themes), None);
    themes.sort_by_key(|it| it.category);
    let build = |theme: &surveys::themes::Theme| ThemeView {
        category: if above.replace(theme.category) == Some(theme.category) {
            String::new()
        } else {
            w.enum_label(theme.category)
        },
        text: if theme.remarks > 0 {
            w.t2("survey-theme-count", "text", &theme.summary, "n", theme.remarks)
        } else {
            theme.summary.clone()
        },
        number: numbers.iter().find(|(id, _)| Some(*id) == theme.matter).map(|(_, number)| number.clone()),
        outcome: theme
            .reason
            .as_ref()
            .map_or_else(|| w.t("survey-theme-raised"), |reason| w.t1("survey-theme-declined", "reason", reason)),
    };
    themes.into_iter().map(build).collect()
}

pub(super) async fn render_results(ctx: &RequestContext, data: &SurveyData) -> Result<String> {
    let (w, one) = (ctx.locale(), &data.survey);
    let (counted, id, place, template) = (list_counted_questions(one, &w), one.id, one.place, one.template);
    if one.public_outcome().is_none() {
        return Ok(String::new());
    }
    let (others, numbers) = ctx
        .read_transaction(move |tx| {
            Ok((survey::list_by_template(tx, place, template)?, survey::list_theme_matters(tx, id)?))
        })
        .await?;
    let is_trusted = |it: &Survey| it.details.staff_entries.is_none_or(|entries| entries.agrees != Some(false));
    let earlier = others.iter().filter(|it| {
        is_trusted(one) && is_trusted(it) && it.until < one.from && (it.matter, it.frame) == (one.matter, one.frame)
    });
    let past: Vec<_> =
        earlier.take(8).flat_map(|it| list_counted_questions(it, &w).into_iter().map(|own| (it.until, own))).collect();
    let has_estimates = counted.iter().flat_map(|it| it.result.shares.values()).any(|share| share.percent.is_some());
    let all = localise_questionnaire(one, &w);
    let [for_host, _] = one.details.open_remarks;
    Ok(ResultsSection {
        layout: data.layout(ctx),
        caveat: w.t(if has_estimates {
            "survey-caveat-sample"
        } else if one.is_sample() {
            "survey-caveat-few"
        } else {
            "survey-caveat-all"
        }),
        rows: counted
            .iter()
            .map(|own| build_result_view(one, own, &past, describe_relevance(&own.question, &all, &w), &w))
            .collect(),
        themes: list_theme_views(one, &numbers, &w),
        owed: one.follow_up_deadline().filter(|_| for_host > 0).map(|day| match one.state {
            SurveyState::Cleared => w.t("survey-remarks-lost"),
            _ if day < ctx.today => w.t1("survey-remarks-late", "day", w.format_day(&day, &ctx.today)),
            _ => w.t1("survey-remarks-owed", "day", w.format_day(&day, &ctx.today)),
        }),
    }
    .render()?)
}
