//! The subject of a question as the pages show it: an announcement or a cash book line.

use app::cash::month_end::monthly_statement_url;
use app::cash::names::movement_title;
use app::{Error, Locale, Result};
use civic::cash::Month;
use civic::id::{AnnouncementId, MovementId};
use civic::programme::announcement::Announcement;
use civic::programme::question::{self as law, QuestionSubject};
use civic::rules::RulesInForce;
use civic::time::Day;
use store::Tx;
use store::cash::month_end;
use web::RequestContext;
use web::parts::cashbook::fund_movement_href;
use web::parts::place::EntityWithPlace;

pub(super) struct QuestionSubjectView {
    pub(super) about: QuestionSubject,
    pub(super) title: String,
    pub(super) plain: String,
    /// The base URL of the subject's forms.
    pub(super) own: String,
    /// The URL of the page that shows the subject's questions and answers.
    pub(super) href: String,
    /// The announcement, or `None` if the subject is a cash book line.
    pub(super) announcement: Option<Announcement>,
}

impl QuestionSubjectView {
    /// The answer deadline for a question asked `today`.
    pub(super) fn answer_deadline(&self, rules: &RulesInForce<'_>, today: Day) -> Option<Day> {
        let owed = match &self.announcement {
            Some(one) => law::announcement_answer_deadline(one, rules, today),
            None => law::standard_answer_deadline(rules, today),
        };
        owed.map(|(due, _)| due)
    }
}

/// Loads a subject with its place.
pub(super) fn load_subject(
    tx: &mut Tx<'_>,
    w: &Locale,
    about: QuestionSubject,
) -> Result<EntityWithPlace<QuestionSubjectView>> {
    match about {
        QuestionSubject::Announcement(id) => load_announcement_subject(tx, id),
        QuestionSubject::Line(id, _) => load_fund_movement_subject(tx, w, id),
    }
}

fn load_announcement_subject(tx: &mut Tx<'_>, id: AnnouncementId) -> Result<EntityWithPlace<QuestionSubjectView>> {
    let one = tx.get(id)?;
    let (place, own) = (one.place, format!("/announcements/{id}"));
    let (title, plain, about) = (one.title.clone(), one.plain.clone(), QuestionSubject::Announcement(id));
    EntityWithPlace::load(
        tx,
        QuestionSubjectView { about, title, plain, href: own.clone(), own, announcement: Some(one) },
        place,
    )
}

fn load_fund_movement_subject(
    tx: &mut Tx<'_>,
    w: &Locale,
    id: MovementId,
) -> Result<EntityWithPlace<QuestionSubjectView>> {
    let one = tx.get(id)?;
    let (village, month, own) = (tx.get(one.cashbook)?.village, Month::from_day(one.day), fund_movement_href(id));
    // A single household's payment has no public page, so the question refers to the total on the month-end sheet.
    let (title, plain, href) = if one.is_household_levy_movement() {
        let checked = month_end::find_by_month(tx, one.cashbook, month)?.filter(|end| end.check.is_some());
        let href =
            checked.map_or_else(|| app::cash::names::cashbook_href(one.cashbook), |end| monthly_statement_url(end.id));
        (w.enum_label(one.item), app::cash::names::month_name(w, month), href)
    } else {
        (
            movement_title(w, &one),
            w.join_list(&[&w.format_full_day(&one.day), &w.format_money(&one.amount)]),
            own.clone(),
        )
    };
    EntityWithPlace::load(
        tx,
        QuestionSubjectView { about: QuestionSubject::Line(id, village), title, plain, own, href, announcement: None },
        village,
    )
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AskedAbout {
    Announcement,
    Movement,
}

/// Loads the subject named by the request's URL.
pub(super) async fn load_subject_from_url(
    ctx: &RequestContext,
    about: AskedAbout,
    id: &str,
) -> Result<EntityWithPlace<QuestionSubjectView>> {
    if about == AskedAbout::Movement {
        let (w, id) = (ctx.locale(), MovementId::parse(id).ok_or(Error::NotFound)?);
        return ctx.read_transaction(move |tx| load_fund_movement_subject(tx, &w, id)).await;
    }
    let id = AnnouncementId::parse(id).ok_or(Error::NotFound)?;
    ctx.read_transaction(move |tx| load_announcement_subject(tx, id)).await
}
