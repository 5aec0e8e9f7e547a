//! Small numbers on pages: the words for a withheld number, and the notice that a place is too small for a result.

use crate::evaluate::About;
use crate::frame::{Error, Fields, Result, Visit, W};
use civic::evaluate::survey::Frame;
use civic::few::{self, Figure};
use civic::id::PlaceId;
use civic::people::standing::{Action, Post, Visibility};
use store::evaluate::survey;

/// Stands where too few people answered.
pub(crate) fn too_few(w: &W) -> String {
    w.t1("few-answers", "least", Figure::Answers.least())
}

/// So many people, or that they are few.
pub(crate) fn people(n: i64, w: &W) -> String {
    few::group(n).map_or_else(|| w.t1("few-people", "least", Figure::Group.least()), |n| w.t1("units-person", "n", n))
}

/// The matter of a number, for a form that asks people. The field `circle` may name a place above the matter's own. The line of the answer
/// then begins there, and the visitor needs the power there.
pub(crate) async fn asking(visit: &Visit, number: &str, f: &Fields) -> Result<(About, Option<Post>)> {
    let (mut about, _) = crate::evaluate::about(visit, number).await?;
    let circle = about.line.iter().position(|place| f.is("circle", &place.code.to_string()));
    about.line.drain(..circle.unwrap_or_default());
    let post = visit.may(&about.path(), Visibility::Public)?;
    Ok((about, post))
}

/// The place whose people are asked.
pub(crate) fn place(about: &About) -> PlaceId {
    about.line.first().map_or(about.matter.place, |place| place.id)
}

/// What the form of a survey, a vote or a conversation says about the people whom it will ask.
#[derive(Default)]
pub(crate) struct Circle {
    /// The code of a wider place that was chosen.
    pub code: Option<String>,
    /// The sentences of the notice; none for a matter's own place that is large enough.
    pub said: Vec<String>,
    /// Address and words of what works instead.
    pub ways: Vec<(String, String)>,
}

impl Circle {
    /// The notice for the form that does `action` at the visit's address.
    pub(crate) async fn of(visit: &Visit, about: &About, action: Action) -> Result<Self> {
        let (w, today, path) = (visit.w(), visit.today, about.path());
        let own = about.line.first().ok_or(Error::Hidden)?;
        let frame = if action == Action::KeepConversation { Frame::Person } else { Frame::Household };
        let (id, places) = (own.id, path.clone());
        // Counts outwards, until a place is large enough.
        let read = visit.read(move |tx| {
            let mut large = None;
            for (at, place) in places.iter().enumerate() {
                if few::enough(Figure::Answers, survey::invited(tx, *place, frame, today)?) {
                    large = Some(at);
                    break;
                }
            }
            let by_person = large != Some(0)
                && frame == Frame::Household
                && few::enough(Figure::Answers, survey::invited(tx, id, Frame::Person, today)?);
            Ok((large, by_person))
        });
        let (large, by_person) = read.await?;
        let mut circle = Self::default();
        if own.id != about.matter.place {
            circle.code = Some(own.code.to_string());
            circle.said.push(w.t1("few-circle", "place", &own.name));
        }
        if large == Some(0) {
            return Ok(circle);
        }
        let key = if frame == Frame::Person { "few-adults" } else { "few-households" };
        circle.said.push(w.t2(key, "place", &own.name, "least", Figure::Answers.least()));
        if by_person {
            circle.said.push(w.t("few-by-person"));
        }
        if let Some((wider, above)) = large.and_then(|at| about.line.get(at).zip(path.get(at..))) {
            if visit.could(action, above) {
                circle
                    .ways
                    .push((format!("{}?circle={}", visit.path, wider.code), w.t1("few-wider", "place", &wider.name)));
            } else {
                circle.said.push(w.t1("few-wider-ask", "place", &wider.name));
            }
        }
        if visit.could(Action::HoldTalk, &path) {
            circle.ways.push((format!("/talks/new?matter={}", about.number()), w.t("few-talk")));
        }
        Ok(circle)
    }
}
