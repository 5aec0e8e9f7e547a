//! The forms that move or cancel a coming change of the roll or of posts.

use app::{OrRefuse, Result};
use askama::Template;
use civic::people::scheduled::{Period, Rescheduling, list_scheduled_days};
use civic::time::Day;
use web::{FormState, PageLayout, RequestContext};

struct ScheduledChangeView {
    /// The prefix of the form's ids.
    at: String,
    summary: String,
    /// The id and the sentence of each entry that can be changed alone.
    entries: Vec<(String, String)>,
    form: FormState,
}

#[derive(Template)]
#[template(path = "people/scheduled.html")]
struct ScheduledChanges<'a> {
    layout: &'a PageLayout,
    action: &'a str,
    hidden: &'a [(&'a str, String)],
    changes: Vec<ScheduledChangeView>,
    refusal: Option<&'a str>,
}

pub(crate) struct NamedPeriod {
    pub name: String,
    pub period: Period,
    /// Set if it can be changed without the others of its day.
    pub id: Option<String>,
}

/// Renders a form for each coming day of the named periods. `sent` is the page's form state, refused or not.
pub(crate) fn render_scheduled_changes(
    layout: &PageLayout,
    (action, hidden): (&str, &[(&str, String)]),
    periods: &[NamedPeriod],
    sent: &FormState,
    today: Day,
) -> askama::Result<String> {
    let w = &layout.w;
    let describe = |day: Day| {
        let describe_change = |named: &NamedPeriod| {
            let (from, until) = named.period;
            let has_ended = until == Some(day.plus_days(-1));
            let key = if has_ended { "scheduled-ends" } else { "scheduled-begins" };
            (has_ended || from == day).then(|| (named.id.clone(), w.t1(key, "name", &named.name)))
        };
        let changes: Vec<_> = periods.iter().filter_map(describe_change).collect();

        let sentences: std::collections::BTreeSet<_> = changes.iter().map(|(_, sentence)| sentence.as_str()).collect();
        let parts = w.join_list(&Vec::from_iter(sentences));
        let entries: Vec<_> = changes.into_iter().filter_map(|(id, sentence)| Some((id?, sentence))).collect();

        let at = day.to_string();
        let blank = FormState::default().with_value("form", sent.value("form")).with_value("new_day", at.as_str());
        let blank = entries.iter().fold(blank, |form, (id, _)| form.with_value("entry", id));
        let form = if sent.has_value("scheduled", &at) { sent.clone() } else { blank };
        ScheduledChangeView {
            summary: w.t2("scheduled-from", "day", w.format_full_day(&day), "what", parts),
            entries,
            at,
            form,
        }
    };

    let days = list_scheduled_days(periods.iter().map(|named| named.period), today);
    let changes: Vec<_> = days.into_iter().map(describe).collect();
    let refusal = sent.error_for("new_day").filter(|_| changes.iter().all(|change| change.form.is_valid()));
    ScheduledChanges { layout, action, hidden, changes, refusal }.render()
}

/// `None` if the form has an error, which it then holds.
pub(crate) fn read_rescheduling(ctx: &RequestContext, form: &mut FormState) -> Result<Option<Rescheduling>> {
    let day = Day::parse(form.value("scheduled")).ok_or(app::Error::Malformed)?;
    let new_day = if form.has_value("step", "cancel") { None } else { form.parse_day("new_day", &ctx.locale()) };

    let change =
        form.catch_refusal_as_field_error(Rescheduling::new(day, new_day, ctx.today).refuse(), "new_day", ctx)?;
    Ok(change.filter(|_| form.is_valid()))
}
