//! The page of a conversation.

use super::{Loaded, loaded, map};
use crate::frame::{Error, Fields, Page, Result, View, Visit, W, download};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::conversation::{Conversation, Statement, StatementState, Sums};
use civic::people::place::whole_name;
use civic::people::standing::Action;
use civic::time::Day;
use store::decide::conversation;

/// Statements that the page names of each kind.
const NAMED_MAX: usize = 6;

/// A statement with what people said to it.
struct SaidView {
    text: String,
    said: String,
    /// Agreed, disagreed, and everybody who said something, for the figure.
    parts: (u32, u32, u32),
}

/// Statements that belong together, under a heading.
struct PartView {
    title: String,
    statements: Vec<SaidView>,
}

#[derive(Template)]
#[template(path = "decide/conversation/conversation.html")]
struct ShowPage {
    v: View,
    number: String,
    place: String,
    title: String,
    said: String,
    parts: Vec<PartView>,
    all: Vec<SaidView>,
    /// Statements that too few people answered.
    few: Vec<String>,
    too_few: String,
    groups: Option<String>,
    picture: Option<String>,
    file: Option<String>,
    asked: Vec<String>,
    declined: Vec<(String, usize)>,
    answer: Option<String>,
    keep: Option<String>,
    thanks: bool,
    added: bool,
}

/// Where a conversation stands, in a sentence.
pub(super) fn said(one: &Conversation, w: &W, today: Day) -> String {
    match (&one.outcome, one.shown()) {
        (None, _) if one.until < today => w.t1("door-count", "day", w.day(&one.until, &today)),
        (None, _) => w.t1("conversation-say-open", "day", w.day(&one.until, &today)),
        (Some(_), Some(outcome)) => w.t1("conversation-say-closed", "n", outcome.people),
        (Some(_), None) => w.t1("conversation-say-few", "least", civic::few::Figure::Answers.least()),
    }
}

fn said_view(w: &W, one: &Statement, sums: Sums) -> SaidView {
    let [agree, disagree, pass] = sums;
    let drawn = crate::frame::drawn;
    SaidView {
        text: one.text.clone(),
        said: w.t3("conversation-sums", "agree", agree, "disagree", disagree, "pass", pass),
        parts: (drawn(agree), drawn(disagree), drawn(agree + disagree + pass)),
    }
}

/// What the map says in plain words: common ground first.
fn parts(w: &W, statements: &[Statement], answer: &map::Answer) -> Vec<PartView> {
    let view = |position: i64| {
        let one = statements.iter().find(|one| one.position == position)?;
        Some(said_view(w, one, one.sums?))
    };
    let named = |all: &[map::Named]| all.iter().take(NAMED_MAX).filter_map(|one| view(one.statement)).collect();
    let mut parts = vec![
        PartView { title: w.t("conversation-common"), statements: named(&answer.common_ground) },
        PartView { title: w.t("conversation-common-no"), statements: named(&answer.common_rejection) },
        PartView { title: w.t("conversation-divisive"), statements: named(&answer.divisive) },
    ];
    if answer.groups.len() > 1 {
        for group in &answer.groups {
            let own = answer.representative.iter().filter(|one| one.group == group.id).take(NAMED_MAX);
            let own = own.filter_map(|one| {
                let mut said = view(one.statement)?;
                let key = if one.direction == "agree" { "conversation-more-yes" } else { "conversation-more-no" };
                said.said = w.t(key);
                Some(said)
            });
            let title = w.t2("conversation-group", "id", group.id.to_string(), "n", group.size);
            parts.push(PartView { title, statements: own.collect() });
        }
    }
    parts.retain(|part| !part.statements.is_empty());
    parts
}

async fn file(visit: &Visit, loaded: &Loaded) -> Result<Option<(String, String)>> {
    if loaded.one.shown().is_none() {
        return Ok(None);
    }
    let id = loaded.one.id;
    visit.read(move |tx| Ok(conversation::file(tx, id)?)).await
}

/// The page.
pub(super) async fn show(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (w, today, path, one) = (visit.w(), visit.today, loaded.path(), &loaded.one);
    let files = file(&visit, &loaded).await?;
    let answer = files.as_ref().map(|(result, _)| map::told(result)).transpose()?;
    let shown = || loaded.statements.iter().filter(|one| one.state == StatementState::Shown);
    let declined = |fault: &civic::decide::conversation::Fault| {
        let n = loaded.statements.iter().filter(|one| one.fault == Some(*fault)).count();
        (n > 0).then(|| (w.token(*fault), n))
    };
    let (open, here) = (one.takes(today).is_ok(), loaded.here());
    let page = ShowPage {
        number: loaded.about.number(),
        place: whole_name(&loaded.about.line),
        title: one.title.clone(),
        said: said(one, &w, today),
        parts: answer.as_ref().map(|answer| parts(&w, &loaded.statements, answer)).unwrap_or_default(),
        all: shown().filter_map(|one| Some(said_view(&w, one, one.sums?))).collect(),
        few: shown()
            .filter(|said| one.shown().is_some() && said.sums.is_none())
            .map(|said| said.text.clone())
            .collect(),
        too_few: crate::few::too_few(&w),
        groups: answer.as_ref().map(|answer| match answer.groups.len() {
            0 | 1 => w.t("conversation-one-group"),
            n => w.t1("conversation-groups", "n", n),
        }),
        picture: files.as_ref().filter(|(_, svg)| !svg.is_empty()).map(|_| format!("{here}/map.svg")),
        file: files.as_ref().map(|_| format!("{here}/result.json")),
        asked: if one.outcome.is_none() { shown().map(|one| one.text.clone()).collect() } else { Vec::new() },
        declined: civic::token::Token::ALL.iter().filter_map(declined).collect(),
        answer: (open && visit.offers(Action::JoinConversation, &path)).then(|| format!("{here}/answer")),
        keep: visit.could(Action::KeepConversation, &path).then(|| format!("{here}/keep")),
        thanks: open && asked.is("said", "1"),
        added: asked.is("added", "1"),
        v: View::of(&visit, &loaded.about.line),
    };
    Page(page).ok()
}

/// What the count said, without anybody in it.
pub(super) async fn result(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (result, _) = file(&visit, &loaded).await?.ok_or(Error::Hidden)?;
    Ok(download("result.json", "application/json", result.into_bytes()))
}

/// The map: how many people stand where, no field about fewer than ten.
pub(super) async fn picture(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (_, picture) = file(&visit, &loaded).await?.filter(|(_, svg)| !svg.is_empty()).ok_or(Error::Hidden)?;
    Ok(download("map.svg", "image/svg+xml", picture.into_bytes()))
}
