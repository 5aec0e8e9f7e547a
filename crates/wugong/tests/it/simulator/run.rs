//! One run: a story's state, in which people open what they are offered and send it.

use super::filler::Filling;
use super::index::{self, Start};
use super::offers::{self, Offer, name_route, read_errors};
use super::plan::{Step, draw};
use super::rules::{self, Rule};
use super::state::{self, Request};
use crate::page::{Form, Page, Visitor};
use crate::town::Town;
use civic::refusal::RefusalKind;
use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

const ATTEMPTS_PER_FILLING: usize = 6;

const DEPENDS_ON_SUM: &str = "it compares a sum with a balance or limit, and the filler tries only a few sums";

/// The refusals that no page need foresee, each with its reason.
const UNFORESEEN: &[(&str, &str)] = &[
    ("refusal-cash-purse-short", DEPENDS_ON_SUM),
    ("refusal-cash-cell-short", DEPENDS_ON_SUM),
    ("refusal-cash-cannot-return", DEPENDS_ON_SUM),
    ("refusal-bridge-borrowed", DEPENDS_ON_SUM),
    ("refusal-procedure-above", DEPENDS_ON_SUM),
    ("refusal-procedure-below-contract", DEPENDS_ON_SUM),
    ("refusal-consent-other-errand", "it tells a helper to ask the resident, which is the way on"),
    ("refusal-other-sign-in", "it names the sign-in that may change the row, which is the way on"),
];

fn is_unforeseen(key: &str) -> bool {
    UNFORESEEN.iter().any(|(own, _)| *own == key)
}

#[derive(Clone)]
pub struct Actor {
    pub name: String,
    pub visitor: Visitor,
}

pub enum Outcome {
    /// With the page that the form leads to.
    Taken(Option<Box<Page>>),
    /// The filler found no input that passes. That says nothing about the product.
    Unfilled(String),
    /// The state or the person is refused, whatever the input.
    DeadEnd { cause: String, errors: String },
}

pub struct Fault {
    /// The index of the step that met it.
    pub step: usize,
    pub detail: String,
}

/// The results of a run.
#[derive(Default)]
pub struct Log {
    pub steps: Vec<Step>,
    /// One sentence for each thing that somebody did.
    pub story: Vec<String>,
    /// The first example of each kind of fault.
    pub faults: BTreeMap<String, Fault>,
    pub changes: Vec<&'static str>,
    /// The routes that were got through after a change.
    pub passed: BTreeSet<&'static str>,
    /// Why the recorded form was not got through.
    pub obstacle: Option<String>,
    pub duties: Vec<(String, super::desk::DutyOutcome)>,
    pub are_desks_worked_off: bool,
    pub requests: usize,
    pub way_back: Option<super::way_back::WayBackOutcome>,
    pub is_edit: bool,
}

pub struct Run {
    pub town: Town,
    pub request: Rc<Request>,
    pub log: Log,
    /// The pages to which forms have led.
    pub landings: Vec<(Actor, Page)>,
    rules: Vec<Box<dyn Rule>>,
}

pub fn is_taken(answer: &Page) -> bool {
    answer.status.as_u16() < 400
}

/// The refusals of state or person that answer a form. Its page may show others all along, in place of buttons.
fn list_obstacles(form: &Form, answer: &Page) -> Vec<String> {
    let mut refusals = answer.refusals.clone();
    for earlier in form.page.refusals.iter().filter(|_| answer.status == 422) {
        if let Some(at) = refusals.iter().position(|refusal| refusal == earlier) {
            refusals.remove(at);
        }
    }

    refusals.retain(|shown| shown.kind != RefusalKind::Invalid && !is_unforeseen(&shown.key));
    // The question of what is decided offers every answer, so that it pushes nobody to a false one.
    refusals.retain(|shown| !(form.asks().contains(&"affair") && shown.key == "refusal-body-other-affair"));
    let mut causes: Vec<_> = refusals.into_iter().map(|shown| shown.key).collect();
    // A 401 leads through the sign-in and back.
    if answer.refusals.is_empty() && matches!(answer.status.as_u16(), 400 | 403..=409) {
        causes.push(answer.status.as_u16().to_string());
    }
    causes
}

impl Run {
    pub fn open(start: &Start) -> Self {
        let (town, request) = state::open(start);
        Self { town, request: Rc::new(request), log: Log::default(), landings: Vec::new(), rules: rules::list_rules() }
    }

    pub fn take(&mut self, step: &Step) {
        self.log.steps.push(step.clone());
        self.ask_rules(|rule, run| rule.before_step(run));

        let has_happened = catch_unwind(AssertUnwindSafe(|| super::acts::act(self, step))).unwrap_or_else(|panic| {
            self.report(format!("{} panics", step.act), crate::lot::said(&*panic).chars().take(400).collect());
            true
        });
        if !has_happened {
            self.log.steps.pop();
        }
    }

    pub fn ask_rules(&mut self, ask: impl Fn(&mut dyn Rule, &mut Self)) {
        let mut rules = std::mem::take(&mut self.rules);
        rules.iter_mut().for_each(|rule| ask(&mut **rule, self));
        self.rules = rules;
    }

    pub fn report(&mut self, kind: String, detail: String) {
        let step = self.log.steps.len().saturating_sub(1);
        self.log.faults.entry(kind).or_insert(Fault { step, detail });
    }

    pub fn tell(&mut self, sentence: &str) {
        self.log.story.push(format!("{}: {sentence}", self.town.today()));
    }

    /// `$2` is today.
    pub fn query<R: store::FromRow + Send + 'static>(&self, sql: &str) -> Vec<R> {
        let sql = super::intern(sql);
        let today = self.town.today();
        self.town.read(
            move |tx| if sql.contains("$2") { tx.fetch_all(sql, store::args![today]) } else { tx.fetch_all(sql, &[]) },
        )
    }

    /// Opens an address that nobody has offered, so it may be refused.
    pub fn visit(&mut self, actor: &Actor, href: &str) -> Option<Page> {
        self.follow(actor, href, None)
    }

    /// `source` says what has offered the link just now.
    pub fn follow(&mut self, actor: &Actor, href: &str, source: Option<&str>) -> Option<Page> {
        self.log.requests += 1;
        let page = actor.visitor.get(href.split('#').next().unwrap());
        let status = page.status.as_u16();
        if page.status.is_redirection() {
            return self.follow(actor, page.header("location").filter(|to| to.starts_with('/'))?, source);
        }

        let lacks_fonts = status == 503 && self.says(&page, "error-no-font-title");
        let is_refused =
            matches!(status, 400 | 403..=409) && !page.refusals.iter().any(|shown| is_unforeseen(&shown.key));
        if (status >= 500 && !lacks_fonts) || (source.is_some() && is_refused) {
            let kind = format!(
                "{} leads to {}, which answers {status}",
                source.unwrap_or("an address"),
                name_route("GET", href)
            );
            self.report(kind, format!("{} opens {href}: {}", actor.name, read_errors(&page)));
        }
        if status != 200 {
            return None;
        }

        self.ask_rules(|rule, run| rule.on_page(run, actor, &page));
        offers::is_html(&page).then_some(page)
    }

    /// Whether the page shows the sentence of that key, which takes no values.
    pub fn says(&self, page: &Page, key: &str) -> bool {
        page.text().contains(&self.town.app.locale(app::Lang::Zh).t(key))
    }

    /// Sends a form with the values that the stories gave it.
    pub fn send(&mut self, actor: &Actor, offer: &Offer, seed: u64) -> Outcome {
        self.send_choosing(actor, offer, None, seed)
    }

    pub fn send_choosing(
        &mut self,
        actor: &Actor,
        offer: &Offer,
        choice: Option<(&str, &[&str])>,
        seed: u64,
    ) -> Outcome {
        let mut entries = index::list_entries(offer.route);
        entries.sort_by_key(|entry| draw(seed, &entry.start.story));
        let mut fillings: Vec<_> =
            entries.iter().map(|entry| Filling { answers: entry.typed.clone(), files: Vec::new() }).collect();
        fillings.resize_with(index::STATES_PER_ROUTE, Filling::default);

        // The page suggests the sum or day of its own thing, which is better than that of another.
        let is_suggested = |name: &str| {
            offer.form.typed().contains(&name) && offer.form.value(name).is_some_and(|value| !value.is_empty())
        };
        fillings[0].answers.0.retain(|name, _| !is_suggested(name));
        for filling in &mut fillings {
            filling.count_everybody(&offer.form);
            filling.answers.0.extend(
                choice.map(|(field, values)| (field.to_owned(), values.iter().map(ToString::to_string).collect())),
            );
        }
        let outcome = self.submit(actor, offer, fillings, seed);
        self.judge(actor, offer, &outcome);
        outcome
    }

    pub fn judge(&mut self, actor: &Actor, offer: &Offer, outcome: &Outcome) {
        if let Outcome::DeadEnd { cause, errors } = outcome {
            let detail = format!("{} sends {} from {}: {errors}", actor.name, offer.form.action, offer.form.page.path);
            self.report(format!("{} is offered, and refused: {cause}", offer.route), detail);
        }
    }

    /// Returns the page that the form leads to, or the answer that refuses it.
    pub fn post(&mut self, actor: &Actor, offer: &Offer, filled: &Form) -> Result<Option<Box<Page>>, Box<Page>> {
        self.log.requests += 1;
        // Things are ordered by their time.
        self.town.put_clock(self.town.now().plus_seconds(1));
        let answer = filled.send();
        if answer.status.is_server_error() {
            self.report(
                format!("{} answers {}", offer.route, answer.status),
                format!("{}: {}", actor.name, filled.content()),
            );
        }

        if is_taken(&answer) { Ok(self.land(actor, offer, answer).map(Box::new)) } else { Err(Box::new(answer)) }
    }

    /// Tries each filling, and corrects what the answer marks as wrong.
    pub fn submit(&mut self, actor: &Actor, offer: &Offer, fillings: Vec<Filling>, seed: u64) -> Outcome {
        let mut obstacles: Vec<(Vec<String>, String)> = Vec::new();
        let mut errors = String::new();

        for mut filling in fillings {
            let mut blank = offer.form.clone();
            filling.complete(&blank, seed);

            for attempt in 0..ATTEMPTS_PER_FILLING {
                let answer = match self.post(actor, offer, &filling.apply(&blank, self.town.today())) {
                    Ok(page) => return Outcome::Taken(page),
                    Err(answer) => answer,
                };
                errors = read_errors(&answer);

                // The answer can ask a further question.
                let asks_more = |form: &Form| form.action == blank.action && form.asks().len() > blank.asks().len();
                let further = answer.forms().into_iter().find(asks_more);
                let causes = list_obstacles(&offer.form, &answer);
                if !causes.is_empty() && further.is_none() {
                    obstacles.push((causes, errors.clone()));
                }

                // A story has answered that question, so its answer gets a try before any invented one.
                let is_known = |name: &&str| !blank.asks().contains(name) && filling.answers.get(name).is_some();
                let knows_answer = further.as_ref().is_some_and(|form| form.asks().iter().any(is_known));

                blank = further.unwrap_or(blank);
                if blank.asks().is_empty() || !matches!(answer.status.as_u16(), 409 | 422) {
                    break;
                }
                if !knows_answer {
                    filling.correct(&blank, &answer, attempt, seed);
                }
            }
        }

        // Other errors can hide an obstacle, so it need not show in each attempt. But no other obstacle may take its place.
        let is_met_by_all = |cause: &&String| obstacles.iter().all(|(causes, _)| causes.contains(cause));
        match obstacles.first().and_then(|(causes, errors)| Some((causes.iter().find(is_met_by_all)?, errors))) {
            Some((cause, errors)) if obstacles.len() > 2 || offer.form.asks().is_empty() || cause.starts_with('4') => {
                Outcome::DeadEnd { cause: cause.clone(), errors: errors.clone() }
            }
            _ => Outcome::Unfilled(errors),
        }
    }

    fn land(&mut self, actor: &Actor, offer: &Offer, answer: Page) -> Option<Page> {
        let sent = answer.answers.clone().unwrap();
        let typed =
            sent.sent().into_iter().filter(|(name, value)| sent.touched.contains(*name) && value.len() < 30).take(6);
        let values = Vec::from_iter(typed.map(|(name, value)| format!("{name}={value}"))).join(" ");
        self.tell(&format!("{} sends {} {values}", actor.name, offer.route));

        if !self.log.changes.is_empty() {
            self.log.passed.insert(offer.route);
        }
        self.ask_rules(|rule, run| rule.after_form(run, offer));

        let page = match answer.header("location") {
            Some(to) if to.starts_with('/') => self.follow(actor, to, Some(&format!("the form {}", offer.route)))?,
            _ => Some(answer).filter(offers::is_html)?,
        };
        self.landings.push((actor.clone(), page.clone()));
        Some(page)
    }
}
