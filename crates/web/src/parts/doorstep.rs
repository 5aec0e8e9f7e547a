//! Loads a small household work (doorstep job), and renders the list of such jobs on the page of the informal meeting
//! that approved them.

use crate::{ListItemLinkView, RequestContext};
use app::{Error, Locale, Result};
use askama::Template;
use civic::build::doorstep::{self as law, HouseholdWorksJob};
use civic::cash::cashbook::Cashbook;
use civic::decide::meeting::Meeting;
use civic::id::{DoorstepId, PlaceId};
use civic::lifecycle::matter::Matter;
use civic::people::place::Place;
use civic::people::standing::Action;
use civic::time::Day;
use store::Tx;
use store::build::doorstep;

/// Builds a job's list item. The place name `place` may be empty.
pub fn build_household_works_item(one: &HouseholdWorksJob, place: &str, w: &Locale) -> ListItemLinkView {
    let text = w.join_list(&[&w.enum_label(one.state), place, &one.spot, &w.format_money(&one.estimate)]);
    ListItemLinkView { href: format!("/doorstep/{}", one.id), name: one.title.clone(), text }
}

#[derive(Template)]
#[template(path = "build/doorstep/of_talk.html")]
struct MeetingHouseholdWorksSection {
    w: Locale,
    lines: Vec<ListItemLinkView>,
    /// The URL and label of each form that begins a job.
    forms: Vec<(String, String)>,
}

/// Renders the list of small household works for an informal meeting's page, with a link for staff to create one. Empty
/// until the attendees have approved the meeting's notes.
pub async fn render_meeting_household_works(ctx: &RequestContext, talk: &Meeting, path: &[PlaceId]) -> Result<String> {
    if !talk.agreed {
        return Ok(String::new());
    }
    let (id, w) = (talk.id, ctx.locale());
    let made = ctx.read_transaction(move |tx| Ok(doorstep::list_by_informal_meeting(tx, id)?)).await?;
    let opens =
        ctx.is_allowed(Action::KeepWorks, path) && law::check_meeting_can_approve_job(talk, &made, ctx.today).is_ok();
    let lines = made.iter().map(|one| build_household_works_item(one, "", &w)).collect();

    let mut forms = Vec::new();
    if opens {
        let matters = ctx.read_transaction(move |tx| Ok(store::decide::meeting::list_agenda_matters(tx, id)?)).await?;
        forms.extend(
            matters.into_iter().filter_map(|one| {
                Some((format!("/m/{}/job", one.number?), w.t1("job-begin-for", "title", one.title?)))
            }),
        );
        forms.push((
            format!("/talks/{id}/doorstep"),
            w.t(if forms.is_empty() { "doorstep-new" } else { "job-begin-other" }),
        ));
    }
    Ok(MeetingHouseholdWorksSection { lines, forms, w }.render()?)
}

/// A job with its place, matter and cash book.
pub struct HouseholdWorksData {
    pub job: HouseholdWorksJob,
    pub ancestors: Vec<Place>,
    /// The date of the informal meeting that approved the job, or else the day on which it was opened.
    pub agreed_on: Day,
    /// The surviving matter after merges.
    pub matter: Option<Matter>,
    /// The cash book for the job's bill; `None` in a village without one.
    pub cashbook: Option<Cashbook>,
}

impl HouseholdWorksData {
    /// Ids of the place and its ancestors, for authorisation.
    pub fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
}

/// Loads the job with the id from the URL.
pub fn load_household_works(tx: &mut Tx<'_>, id: &str) -> Result<HouseholdWorksData> {
    let job = tx.get(DoorstepId::parse(id).ok_or(Error::NotFound)?)?;
    Ok(HouseholdWorksData {
        ancestors: store::people::place::ancestors(tx, job.place)?,
        agreed_on: job
            .talk
            .map(|talk| tx.get(talk))
            .transpose()?
            .and_then(|talk| talk.held_on)
            .unwrap_or(job.opened_on),
        matter: job.matter.map(|id| store::lifecycle::matter::get_following_merge(tx, id)).transpose()?,
        cashbook: store::cash::cashbook::find_serving(tx, &job)?,
        job,
    })
}
