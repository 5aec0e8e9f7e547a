//! Paper ballots that came back: typed by the keeper, counted and typed again by the checker, and compared.

use super::{Loaded, loaded};
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, W, once};
use crate::people::place::brand;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::{Poll, PollRefusal, SHEETS_MAX, written};
use civic::decide::poll_paper::{PaperCount, Papers, Teller};
use civic::id::PollId;
use civic::people::standing::Post;
use civic::record::Verb;
use store::Deed;
use store::Tx;
use store::decide::poll_paper;

/// More sheets than a county has people.
const COUNT_MAX: u32 = 9_999_999;

/// The account of the paper in sentences; none where there was no paper.
pub(super) fn account(w: &W, count: &PaperCount) -> Vec<String> {
    if *count == PaperCount::default() {
        return Vec::new();
    }
    let some = |n: i64| (n > 0).then_some(n);
    let numbers = [
        ("poll-paper-handed", Some(count.handed)),
        ("poll-paper-out", count.out),
        ("poll-paper-out-differs", count.out.and_then(|out| some((out - count.handed).abs()))),
        ("poll-paper-back", count.back),
        ("poll-paper-differing", some(count.differing)),
        ("poll-paper-retyped", some(count.retyped)),
        ("poll-paper-denied", some(count.denied)),
    ];
    let said = numbers.into_iter().filter_map(|(key, n)| Some(w.t1(key, "n", n?)));
    said.chain(count.back.is_none().then(|| w.t("poll-paper-unwitnessed"))).collect()
}

/// The paper as the two see it.
pub(super) struct SheetsView {
    pub account: Vec<String>,
    /// The ticks, and how often the keeper and the checker typed them.
    pub differing: Vec<(String, i64, i64)>,
    pub names: Vec<String>,
}

impl SheetsView {
    pub(super) fn new(w: &W, one: &Poll, papers: &Papers) -> Self {
        let (keeper, checker) = (papers.typed(Teller::Keeper), papers.typed(Teller::Checker));
        // Neither sees the other's lines before typing, so both have to read the paper.
        let both = keeper > 0 && papers.count.back == Some(checker);
        let mut account =
            account(w, &PaperCount { differing: if both { papers.count.differing } else { 0 }, ..papers.count });
        account.push(w.t2("poll-paper-typed", "keeper", keeper, "checker", checker));
        account.extend((both && papers.settled().is_ok()).then(|| w.t("poll-paper-alike")));
        let differing =
            papers.sheets.iter().filter(|(_, (keeper, checker))| both && keeper != checker).take(SHEETS_MAX);
        let ticks = |picks: &[usize]| if picks.is_empty() { "0".to_owned() } else { written(picks).replace(',', " ") };
        Self {
            account,
            differing: differing.map(|(picks, (keeper, checker))| (ticks(picks), *keeper, *checker)).collect(),
            names: one.options.iter().map(|option| option.name.clone()).collect(),
        }
    }
}

/// The vote, for one of the two who is about to change its paper.
pub(super) fn enlisted(tx: &mut Tx<'_>, visit: &Visit, id: PollId, teller: Teller) -> Result<Poll> {
    let one = tx.get(id)?;
    one.takes_paper(visit.today).refuse()?;
    if poll_paper::enlist(tx, id, visit.account()?, teller)? != teller {
        return Err(Error::refused(&PollRefusal::SamePerson));
    }
    Ok(one)
}

/// Ends a write of one of the two. The entry holds no number: the vote may end with too few ballots to show one.
/// The vote's version rises, so that a count that began earlier clashes.
fn noted(deed: &mut Deed<'_, '_>, one: &Poll, teller: Teller) -> Result<String> {
    let (verb, page) = if teller == Teller::Keeper { (Verb::Change, "keep") } else { (Verb::Confirm, "check") };
    deed.change(one, verb)?;
    Ok(format!("/polls/{}/{page}?done=1", one.id))
}

/// Takes the sheets that one of the two typed.
pub(super) async fn type_in(
    visit: &Visit,
    post: Option<Post>,
    id: PollId,
    teller: Teller,
    f: &Fields,
) -> Result<Response> {
    let (own, lines, anew) = (visit.clone(), f.value("sheets").to_owned(), f.is("anew", "1"));
    once(visit, post, f, move |deed| {
        let one = enlisted(deed.tx, &own, id, teller)?;
        let cleared = anew && poll_paper::clear_sheets(deed.tx, id, teller)? > 0;
        let papers = poll_paper::get(deed.tx, id)?;
        if cleared {
            poll_paper::put_count(deed.tx, id, &PaperCount { retyped: papers.count.retyped + 1, ..papers.count })?;
        }
        if !cleared || !lines.trim().is_empty() {
            let sheets = one.typed_in(&lines, deed.today, deed.chance).refuse()?;
            papers.takes(teller, sheets.len()).refuse()?;
            poll_paper::put_sheets(deed.tx, id, teller, &sheets)?;
        }
        noted(deed, &one, teller)
    })
    .await
}

#[derive(Template)]
#[template(path = "decide/poll/check.html")]
struct CheckPage {
    v: View,
    f: Fields,
    title: String,
    here: String,
    /// Why there is nothing to check now.
    shut: Option<String>,
    paper: SheetsView,
}

async fn check_page(visit: &Visit, loaded: &Loaded, mut f: Fields) -> Result<Page<CheckPage>> {
    let (w, id, brand) = (visit.w(), loaded.poll.id, brand(&loaded.about.line));
    let papers = visit.read(move |tx| Ok(poll_paper::get(tx, id)?)).await?;
    for (name, known) in [("went_out", papers.count.out), ("came_back", papers.count.back)] {
        if let Some(n) = known.filter(|_| f.all(name).next().is_none()) {
            f = f.with(name, n.to_string());
        }
    }
    Ok(Page(CheckPage {
        v: View::new(visit).under(&brand),
        f,
        title: loaded.poll.title.clone(),
        here: loaded.here(),
        shut: loaded.poll.takes_paper(visit.today).err().map(|refusal| w.refusal(&refusal, &visit.today)),
        paper: SheetsView::new(&w, &loaded.poll, &papers),
    }))
}

/// The checker's page.
pub(super) async fn form(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    check_page(&visit, &loaded, Fields::empty(&visit.app).with("done", asked.value("done"))).await?.ok()
}

/// Notes how many sheets the checker saw go out and come back.
pub(super) async fn witness(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let (w, own, id) = (visit.w(), visit.clone(), loaded.poll.id);
    let (out, back) = (f.count("went_out", COUNT_MAX, &w), f.count_or_none("came_back", COUNT_MAX, &w));
    if !f.is("present", "1") {
        f.wrong("present", w.t("poll-present-missing"));
    }
    if let (Some(out), Some(back), true) = (out, back, f.ok()) {
        let written = once(&visit, post, &f, move |deed| {
            let one = enlisted(deed.tx, &own, id, Teller::Checker)?;
            let count = poll_paper::get(deed.tx, id)?.witnessed(out.into(), back.map(i64::from)).refuse()?;
            poll_paper::put_count(deed.tx, id, &count)?;
            noted(deed, &one, Teller::Checker)
        })
        .await;
        let Err(error) = written else { return written };
        f.take(error, "went_out", &w, &visit.today)?;
    }
    check_page(&visit, &loaded, f).await?.again()
}

/// Takes the checker's typing.
pub(super) async fn check(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let written = type_in(&visit, post, loaded.poll.id, Teller::Checker, &f).await;
    let Err(error) = written else { return written };
    f.take(error, "sheets", &visit.w(), &visit.today)?;
    check_page(&visit, &loaded, f).await?.again()
}
