//! The register: that a private case exists, who holds it and since when. It shows neither words nor authors.

use super::{hand_over, pass, sits_at};
use crate::decide::need::{ClockView, clock_view};
use crate::frame::{Error, Fields, Page, Result, View, Visit, cut, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::complaint::Desk;
use civic::id::NeedId;
use civic::time::Day;
use store::decide::complaint::{self, ListedComplaint};

/// Cases on one page.
const LINES_MAX: u32 = 50;

struct RowView {
    id: NeedId,
    title: String,
    state: String,
    holder: String,
    handed: Option<String>,
    clock: Option<ClockView>,
    opens: bool,
    takes: bool,
}

#[derive(Template)]
#[template(path = "decide/complaint/register.html")]
struct RegisterPage {
    v: View,
    f: Fields,
    note: Option<String>,
    rows: Vec<RowView>,
    first: Option<String>,
    next: Option<String>,
}

/// The reader's desk, if it may take the case over.
fn taker(visit: &Visit, line: &ListedComplaint) -> Option<Desk> {
    line.need.overseer().filter(|desk| sits_at(visit, *desk, &line.path))
}

fn row(visit: &Visit, line: &ListedComplaint) -> RowView {
    let (w, today, need) = (visit.w(), visit.today, &line.need);
    let holder = w.list(&[&w.token(need.desk), line.owner_name.as_deref().unwrap_or_default()]);
    let way = need.sorting.map(|sorting| w.token(sorting)).unwrap_or_default();
    RowView {
        id: need.id,
        title: w.t2("need-slip-from", "place", &line.village_name, "day", w.day(&need.raised, &today)),
        state: w.list(&[&w.token(need.state), &way]),
        holder: w.t2("complaint-holder", "who", holder, "day", w.day(&need.passed.unwrap_or(need.raised), &today)),
        handed: hand_over::said(need, &w, today),
        clock: clock_view(need, &w, today),
        opens: need.is_complaint() && sits_at(visit, need.desk, &line.path),
        takes: taker(visit, line).is_some(),
    }
}

pub(super) async fn list(visit: Visit, fields: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let after = Day::parse(fields.value("day")).zip(NeedId::parse(fields.value("after")));
    let (reader, today) = (visit.account()?, visit.today);
    let db = visit.app.db();
    let mut lines =
        db.read(visit.county.id, move |tx| complaint::register(tx, reader, today, after, LINES_MAX + 1)).await?;
    let more = cut(&mut lines, LINES_MAX);
    let last = lines.last().filter(|_| more).map(|line| &line.need);
    let done = ["passed", "taken"].into_iter().find(|word| fields.is("done", word));
    Page(RegisterPage {
        f: Fields::empty(&visit.app),
        note: done.map(|word| visit.w().t(&format!("needs-done-{word}"))),
        rows: lines.iter().map(|line| row(&visit, line)).collect(),
        first: after.map(|_| "/complaints".to_owned()),
        next: last.map(|need| format!("/complaints?day={}&after={}", need.raised, need.id)),
        v: View::new(&visit),
    })
    .ok()
}

/// Takes a case away from the desk below.
pub(super) async fn take(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let id = NeedId::parse(&id).ok_or(Error::Hidden)?;
    let (own, rules) = (visit.clone(), visit.app.rules(visit.county.id).await?);
    once(&visit, None, &fields, move |deed| {
        let line = complaint::known(deed.tx, own.account()?, own.today, id)?.ok_or(Error::Hidden)?;
        let to = taker(&own, &line).ok_or(Error::Forbidden)?;
        deed.actor.post = Some(to.post());
        pass::write(deed, &rules, &line.need, to)?;
        Ok("/complaints?done=taken".to_owned())
    })
    .await
}
