//! What the keeper of a conversation does: looks at the statements that people added, by the rules on the page. It ends by itself.

use super::{Loaded, load, loaded, map};
use crate::frame::{App, Error, Fields, OrRefuse, Page, Result, View, Visit, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::conversation::{Conversation, Fault, StatementState};
use civic::record::Verb;
use civic::token::Token;
use store::Deed;
use store::Tx;
use store::decide::{conversation, matter};
use store::people::county::County;

#[derive(Template)]
#[template(path = "decide/conversation/keep.html")]
struct KeepPage {
    v: View,
    f: Fields,
    title: String,
    here: String,
    waiting: Vec<(i64, String)>,
    finds: Vec<(String, String)>,
}

fn keep_page(visit: &Visit, loaded: &Loaded, f: Fields) -> Page<KeepPage> {
    let w = visit.w();
    let mut finds = vec![("show".to_owned(), w.t("conversation-show"))];
    finds.extend(Fault::ALL.iter().map(|fault| (fault.as_str().to_owned(), w.token(*fault))));
    let waiting = loaded.statements.iter().filter(|one| one.state == StatementState::Waiting);
    Page(KeepPage {
        title: loaded.one.title.clone(),
        here: loaded.here(),
        waiting: waiting.map(|one| (one.position, one.text.clone())).collect(),
        finds,
        f,
        v: View::of(visit, &loaded.about.line),
    })
}

/// The statements that wait.
pub(super) async fn form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let f = Fields::empty(&visit.app);
    keep_page(&visit, &loaded, f).ok()
}

/// Shows a statement, or says which rule it breaks.
pub(super) async fn look(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let own = loaded.one.id;
    let position: i64 = f.value("position").parse().map_err(|_| Error::Malformed)?;
    let found = match f.value("find") {
        "show" => Some(None),
        other => Fault::parse(other).map(Some),
    };
    let Some(found) = found else {
        f.wrong("find", visit.w().t("field-choose"));
        return keep_page(&visit, &loaded, f).again();
    };
    let written = once(&visit, post, &f, move |deed| {
        let statements = conversation::statements(deed.tx, own)?;
        let one = statements.iter().find(|one| one.position == position).ok_or(Error::Hidden)?;
        conversation::look(deed.tx, own, &one.looked_at(found).refuse()?)?;
        let of = deed.get(own)?;
        deed.change(&of, Verb::Sort)?;
        Ok(format!("/conversations/{own}/keep"))
    })
    .await;
    if let Some(done) = f.accepted(written, "find", &visit)? {
        return Ok(done);
    }
    keep_page(&visit, &loaded, f).again()
}

/// Ends conversations whose last day is over: only sums stay, and the map. Says of how many.
pub fn sweep(app: &App, county: &County) -> Result<usize> {
    let mut done = 0;
    for id in crate::wait::to_sweep::<Conversation>(app, county)? {
        let read = move |tx: &mut Tx<'_>| Ok::<_, Error>((load(tx, id)?, conversation::answers(tx, id)?));
        let (loaded, answers) = app.db().read_now(county.id, read)?;
        let reckoned = map::reckon(&loaded.statements, &answers)?;
        let step = move |deed: &mut Deed<'_, '_>| {
            let closed = loaded.one.closed(reckoned.people, reckoned.digest.clone(), deed.today).refuse()?;
            deed.change(&closed, Verb::Close)?;
            conversation::part(deed.tx, id, &reckoned.sums)?;
            if !reckoned.result.is_empty() {
                conversation::put_file(deed.tx, id, &reckoned.result, &reckoned.picture)?;
            }
            let living = matter::living(deed.tx, closed.matter)?.id;
            deed.moved(living)?;
            Ok(())
        };
        done += usize::from(app.step(county, step)?);
    }
    Ok(done)
}
