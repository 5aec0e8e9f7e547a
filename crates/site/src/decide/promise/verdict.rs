//! A raiser says whether a promise is done: signed in, or with the code of a slip. Both ways leave the same trace.

use super::page::entered;
use super::view::{PromiseView, confirms};
use crate::decide::need::{Whose, whose};
use crate::frame::{Error, Fields, OrRefuse, Result, Visit, once};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::code::SlipCode;
use civic::decide::need::Need;
use civic::decide::promise::source::Source;
use civic::decide::promise::{Promise, PromiseRefusal, Verdict};
use civic::id::PromiseId;
use civic::people::standing::{Action, Permit, Visibility, permit};
use civic::record::Actor;
use civic::time::Day;
use civic::token::Token;
use store::decide::{matter, need, promise};
use store::people::place;
use store::{Deed, Tx};

/// The actor under which the reader judges a promise; `None` if the reader did not raise it.
/// A resident judges as nobody. The office that set a task judges in its post.
pub(super) fn judge_of(tx: &mut Tx<'_>, one: &Promise, visit: &Visit) -> Result<Option<Actor>> {
    if let Source::Task(task) = one.source {
        let programme = tx.get(task)?.programme;
        let programme = tx.get(programme)?;
        if programme.closed.is_some() {
            return Ok(None);
        }
        let at = programme.place;
        return Ok(
            match permit(&visit.asker(), Action::KeepProgramme, &place::path(tx, at)?, Visibility::Public, visit.today)
            {
                Permit::Yes(post) => Some(visit.actor(post)),
                _ => None,
            },
        );
    }
    let (Ok(Some(reader)), Some(about)) = (visit.own_resident(), one.matter) else { return Ok(None) };
    let living = matter::living(tx, about)?;
    Ok(need::of_matter(tx, living.id)?.iter().any(|need| need.resident == Some(reader)).then_some(Actor::NOBODY))
}

/// The need of a slip, and the promises of its matter if that is public.
fn of_slip(tx: &mut Tx<'_>, code: SlipCode, today: Day) -> Result<(Need, Vec<Promise>)> {
    let raised = need::by_code(tx, code)?;
    let living = matter::living(tx, raised.matter)?;
    let promises = match raised.by_slip(&living, today).matter {
        Some(public) => promise::of_matter(tx, public.id)?,
        None => Vec::new(),
    };
    Ok((raised, promises))
}

/// The promises that the slip of a need shows, each with its question.
pub(crate) async fn on_slip(visit: &Visit, code: SlipCode) -> Result<Vec<PromiseView>> {
    let today = visit.today;
    let (raised, all) = visit.read(move |tx| of_slip(tx, code, today)).await?;
    let view = |one: &Promise| PromiseView::of(one, visit, &[]).asking(one, visit, Some(&raised));
    Ok(all.iter().map(view).collect())
}

fn write(deed: &mut Deed<'_, '_>, one: &Promise, verdict: Verdict, may_confirm: bool) -> Result<()> {
    if verdict == Verdict::Done && !may_confirm {
        return Err(PromiseRefusal::OwnWork).refuse();
    }
    let after = one.judged(verdict, deed.today).refuse()?;
    deed.change(&after, verdict.verb())?;
    if let Some(about) = one.matter {
        matter::moved_by_resident(deed.tx, about, deed.now)?;
    }
    Ok(())
}

pub(super) async fn signed_in(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let id = entered(&visit, &id).await?.noun.id;
    let verdict = Verdict::parse(f.value("is")).ok_or(Error::Malformed)?;
    once(&visit.nobody(), None, &f, move |deed| {
        let one = deed.get(id)?;
        deed.actor = judge_of(deed.tx, &one, &visit)?.ok_or(Error::Forbidden)?;
        write(deed, &one, verdict, confirms(&one, &visit, None))?;
        Ok(format!("/promises/{id}?saved=1"))
    })
    .await
}

pub(super) async fn by_slip(visit: Visit, Path((code, id)): Path<(String, String)>, f: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (code, id) = SlipCode::parse(&code).ok().zip(PromiseId::parse(&id)).ok_or(Error::Hidden)?;
    let verdict = Verdict::parse(f.value("is")).ok_or(Error::Malformed)?;
    if whose(&visit, code).await? != Some(Whose::Need) {
        return Err(Error::Hidden);
    }
    once(&visit.nobody(), None, &f, move |deed| {
        let (raised, all) = of_slip(deed.tx, code, deed.today)?;
        let one = all.into_iter().find(|one| one.id == id).ok_or(Error::Hidden)?;
        write(deed, &one, verdict, confirms(&one, &visit, Some(&raised)))?;
        Ok(format!("/s/{}#promises", code.digits()))
    })
    .await
}
