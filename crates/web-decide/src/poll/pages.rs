//! The page of a vote: the options while it runs, and afterwards why each was funded or not.

use super::{load_authorised_poll, tally};
use app::decide::poll::tally::{BudgetVoteResult, FundedOption, UnfundedOption};
use app::decide::poll::{describe_poll_state, format_voter_count};
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::{self as law, Poll, PollState, PollStep};
use civic::evaluate::survey::SamplingFrame;
use civic::money::Fen;
use civic::people::standing::Action;
use civic::steps::Steps;
use store::decide::poll;
use web::parts::restore_notice::describe_extension_on_page;
use web::{FormState, Page, PageLayout, RequestContext};

/// The width of the longest bar, in chart units.
const CHART_BAR_WIDTH_MAX: i64 = 240;

pub(super) struct PollOptionView {
    /// The position on the ballot, from 1.
    pub n: usize,
    pub name: String,
    pub cost: String,
    pub note: String,
    /// CSS classes that encode the option's cost, so that the stylesheet can add up the costs of the ticked options.
    pub coins: Vec<String>,
}

pub(super) fn build_option_views(poll: &Poll, w: &Locale) -> Vec<PollOptionView> {
    let view = |(n, one): (usize, &law::PollOption)| PollOptionView {
        n,
        name: one.name.clone(),
        cost: w.format_money(&one.cost),
        note: one.note.clone().unwrap_or_default(),
        coins: build_cost_css_classes(one.cost),
    };
    (1..).zip(&poll.options).map(view).collect()
}

/// Encodes a cost in whole yuan as CSS classes, splitting each digit into 1s, 2s and 5s: `12000` is `y1e4 y2e3`.
fn build_cost_css_classes(cost: Fen) -> Vec<String> {
    let yuan = (cost.as_i64() / 100).to_string();
    let mut coins = Vec::new();
    for (place, digit) in yuan.chars().rev().enumerate() {
        let mut left = digit.to_digit(10).unwrap_or(0);
        for coin in [5, 2, 2, 1] {
            if left >= coin {
                coins.push(format!("y{coin}e{place}"));
                left -= coin;
            }
        }
    }
    coins
}

/// An option's chart bar, which shows its cost and how much of that cost its supporters' budget shares could cover.
struct OptionBarView {
    name: String,
    cost: String,
    votes: i64,
    held: String,
    lacks: String,
    say: String,
    more: Option<String>,
    of: i64,
    on: i64,
}

struct PollResultView {
    title: String,
    lead: String,
    how: Option<String>,
    bought: Vec<OptionBarView>,
    lost: Vec<OptionBarView>,
    /// A heading and a sentence on why an option with fewer votes beat one with more.
    why: Option<(String, String)>,
    beside: Option<String>,
    lot: Option<String>,
    left: Option<String>,
    digest: String,
}

#[derive(Template)]
#[template(path = "decide/poll/poll.html")]
struct PollPage {
    layout: PageLayout,
    title: String,
    said: String,
    extension: Option<String>,
    lead: String,
    decided: String,
    options: Vec<PollOptionView>,
    result: Option<PollResultView>,
    tied: Vec<String>,
    /// The names of the funded options, shown when the detailed result is not published.
    chosen: Vec<String>,
    published: bool,
    /// Sentences on how many ballots came online and on paper.
    ways: Vec<String>,
    check: bool,
    here: String,
    vote: Option<String>,
    keep: Option<String>,
    sheet: Option<String>,
    thanks: bool,
    over: bool,
    person: bool,
}

fn describe_ballot_channels(poll: &Poll, w: &Locale) -> Vec<String> {
    let Some(outcome) = poll.public_outcome() else { return Vec::new() };
    let mut said = vec![w.t2("poll-ways", "pages", outcome.ballots.unwrap_or(0) - poll.sheets, "sheets", poll.sheets)];
    said.extend(outcome.paper.iter().flat_map(|paper| super::sheets::describe_paper_count(w, paper)));
    if !poll.are_ballots_published() {
        said.push(w.t1("poll-few-pages", "least", law::BALLOTS_TO_SHOW_RESULT_MIN));
        said.extend(outcome.lot.iter().map(|lot| w.t1("poll-lot-was", "lot", lot)));
    }
    said
}

struct OptionBarBuilder<'a> {
    w: &'a Locale,
    poll: &'a Poll,
    votes: Vec<i64>,
    dearest: i64,
}

impl OptionBarBuilder<'_> {
    fn find_option(&self, id: &str) -> Option<(usize, &law::PollOption)> {
        let place: usize = id.parse().ok()?;
        let at = place.checked_sub(1)?;
        Some((at, self.poll.options.get(at)?))
    }
    fn votes_for(&self, at: usize) -> i64 {
        self.votes.get(at).copied().unwrap_or_default()
    }
    fn bar_width(&self, money: Fen) -> i64 {
        money.as_i64().saturating_mul(CHART_BAR_WIDTH_MAX) / self.dearest.max(1)
    }

    fn build_funded_bar(&self, one: &FundedOption) -> Option<OptionBarView> {
        let (at, option) = self.find_option(&one.project)?;
        let (w, votes) = (self.w, self.votes_for(at));
        let who = format_voter_count(w, self.poll, votes);
        // Supporters pay equal parts of the cost unless some have less budget left. In that case there is no single
        // amount per voter.
        let alike = (one.payers == votes && one.payers > 0).then(|| Fen::new(option.cost.as_i64() / one.payers));
        let say = match (&one.price, alike) {
            (Some(_), Some(each)) => w.t2("poll-bought", "who", who, "each", w.format_money(&each)),
            (Some(_), None) => w.t1("poll-bought-together", "who", who),
            (None, _) => w.t1("poll-bought-rest", "who", who),
        };
        let cost = w.format_money(&option.cost);
        Some(OptionBarView {
            name: option.name.clone(),
            held: cost.clone(),
            lacks: w.format_money(&Fen::default()),
            cost,
            votes,
            say,
            more: None,
            of: self.bar_width(option.cost),
            on: self.bar_width(option.cost),
        })
    }

    fn build_unfunded_bar(&self, one: &UnfundedOption) -> Option<OptionBarView> {
        let (_, option) = self.find_option(&one.project)?;
        let w = self.w;
        // Round down to whole yuan, as people do when counting pooled money.
        let held = one.held.as_ref().map(tally::yuan_number_to_fen).unwrap_or_default().min(option.cost);
        let held = Fen::new(held.as_i64() / 100 * 100);
        let lacks = Fen::new(option.cost.as_i64() - held.as_i64());
        let who = format_voter_count(w, self.poll, one.votes);
        let say = match one.why.as_str() {
            "nobody" => w.t("poll-lost-nobody"),
            "dearer" => w.t1("poll-lost-dearer", "who", who),
            "room" => w.t1("poll-lost-room", "who", who),
            _ => w.t3("poll-lost-short", "who", who, "held", w.format_money(&held), "lacks", w.format_money(&lacks)),
        };
        let more = one.more_votes.filter(|n| *n > 0 && one.votes > 0);
        Some(OptionBarView {
            name: option.name.clone(),
            cost: w.format_money(&option.cost),
            votes: one.votes,
            held: w.format_money(&held),
            lacks: w.format_money(&lacks),
            say,
            more: more.map(|n| w.t1("poll-lost-more", "n", format_voter_count(w, self.poll, n))),
            of: self.bar_width(option.cost),
            on: self.bar_width(held),
        })
    }
}

fn build_result_view(w: &Locale, poll: &Poll, (file, result): &(String, String)) -> Result<PollResultView> {
    let answer: BudgetVoteResult = app::decide::poll::tally::parse_budget_result(result)?;
    let dearest = poll.options.iter().map(|one| one.cost.as_i64()).max().unwrap_or(1);
    let telling = OptionBarBuilder { w, poll, votes: tally::count_votes_per_option(file)?, dearest };
    let bought: Vec<OptionBarView> = answer.rounds.iter().filter_map(|one| telling.build_funded_bar(one)).collect();
    let lost: Vec<OptionBarView> = answer.losers.iter().filter_map(|one| telling.build_unfunded_bar(one)).collect();
    let spent = answer.total_cost.as_ref().map(tally::yuan_number_to_fen).unwrap_or_default();
    let ballots = poll.outcome.as_ref().and_then(|outcome| outcome.ballots).unwrap_or(0);
    let each = Fen::new(poll.budget.as_i64() / 100 / ballots.max(1) * 100);
    let raised = answer.endowment.as_deref().and_then(tally::yuan_fraction_to_fen).filter(|held| *held > each);
    // Explain why a more popular option lost to a less popular one, which is what voters usually ask about the result.
    let most = lost.iter().max_by_key(|one| one.votes);
    let least = bought.iter().min_by_key(|one| one.votes);
    let why = most.zip(least).filter(|(lost, got)| lost.votes > got.votes).map(|(lost, got)| {
        let (more, fewer) = (format_voter_count(w, poll, lost.votes), format_voter_count(w, poll, got.votes));
        let ask = w.t2("poll-why-title", "more", more, "fewer", fewer);
        (ask, w.t2("poll-why", "lost", &lost.name, "got", &got.name))
    });
    let left = Fen::new(poll.budget.as_i64() - spent.as_i64());
    let outcome = poll.outcome.as_ref();
    Ok(PollResultView {
        title: w.t2("poll-result-title", "n", bought.len(), "money", w.format_money(&spent)),
        lead: w.t3(
            "poll-result-how",
            "money",
            w.format_money(&poll.budget),
            "who",
            format_voter_count(w, poll, ballots),
            "each",
            w.format_money(&each),
        ),
        how: raised.map(|held| w.t1("poll-result-raised", "money", w.format_money(&held))),
        why,
        beside: answer.beside_most_votes.filter(|beside| beside.any != beside.any_usual).map(|beside| {
            let (own, usual) = (format_voter_count(w, poll, beside.any), format_voter_count(w, poll, beside.any_usual));
            w.t2("poll-beside", "own", own, "usual", usual)
        }),
        lot: outcome.and_then(|one| one.lot.as_ref()).map(|lot| w.t1("poll-lot-was", "lot", lot)),
        left: (left > Fen::default()).then(|| w.t1("poll-left", "money", w.format_money(&left))),
        digest: outcome.and_then(|one| one.file.clone()).unwrap_or_default(),
        bought,
        lost,
    })
}

pub(super) async fn show_poll(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, &id).await?;
    let (w, today, path) = (ctx.locale(), ctx.today, loaded.place_path());
    let one = &loaded.poll;
    let id = one.id;
    let files = match one.public_outcome().filter(|_| one.are_ballots_published()) {
        Some(_) => ctx.read_transaction(move |tx| Ok(poll::find_ballots_and_result_files(tx, id)?)).await?,
        None => None,
    };
    let result = match (&files, one.state) {
        (Some(files), PollState::Closed) => Some(build_result_view(&w, one, files)?),
        _ => None,
    };
    let equal = one.outcome.as_ref().filter(|_| one.state == PollState::Tied);
    let bare = one.public_outcome().filter(|_| one.state == PollState::Closed && !one.are_ballots_published());
    let named = |place: &usize| Some(one.options.get(place.checked_sub(1)?)?.name.clone());
    let open = one.on(today).allows(PollStep::Vote);
    let here = loaded.href();
    let page = PollPage {
        title: one.title.clone(),
        said: describe_poll_state(one, &w, today),
        extension: one.extension.map(|extension| describe_extension_on_page(&ctx, extension, one.until)),
        lead: w.t1("poll-money", "money", w.format_money(&one.budget)),
        decided: w.t1("poll-decided", "who", &one.decided_by),
        options: build_option_views(one, &w),
        result,
        tied: equal.map(|outcome| outcome.chosen.iter().filter_map(named).collect()).unwrap_or_default(),
        chosen: bare.map(|outcome| outcome.chosen.iter().filter_map(named).collect()).unwrap_or_default(),
        published: one.are_ballots_published(),
        ways: describe_ballot_channels(one, &w),
        check: ctx.may_take(&one.on(today), PollStep::CheckSheets, &path),
        vote: (open && ctx.should_show_button(Action::CastBallot, &path)).then(|| format!("{here}/ballot")),
        keep: ctx.is_allowed(Action::KeepPoll, &path).then(|| format!("{here}/keep")),
        sheet: open.then(|| format!("{here}/sheet")),
        here,
        over: one.state != PollState::Open || one.until < today,
        thanks: open && asked.has_value("voted", "1"),
        person: one.frame == SamplingFrame::Person,
        layout: PageLayout::for_place(&ctx, &loaded.about.ancestors).with_matter(&loaded.about.matter),
    };
    Page(page).render_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coins_make_up_the_amount() {
        for yuan in [1, 9, 12_000, 9_999, 60_000, 1_234_567] {
            let sum: i64 = build_cost_css_classes(Fen::new(yuan * 100))
                .iter()
                .map(|coin| {
                    let (n, place) = coin[1..].split_once('e').unwrap();
                    n.parse::<i64>().unwrap() * 10_i64.pow(place.parse().unwrap())
                })
                .sum();
            assert_eq!(sum, yuan);
        }
        assert_eq!(build_cost_css_classes(Fen::new(1_200_000)), ["y2e3", "y1e4"]);
    }
}
