//! A record: one thing with its state, key facts, next step and history. A page extends `pattern/record.html`, and
//! adds its sections.

use super::head::{Head, Link, Tag, TagKind};
use super::history::{HistoryLine, build_history};
use super::{Diptych, Figure, Obstacle};
use crate::parts::revision::HistoryLink;
use crate::{PageLayout, RequestContext, pending_task};
use app::list_limits::truncate_to_page;
use app::{Locale, Result};
use askama::Template;
use civic::id::MatterId;
use civic::lifecycle::work::PendingTaskKind;
use civic::money::Fen;
use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::time::Day;
use civic::wait::PendingTaskVisibility;
use store::wait::ListedPendingTask;
use uuid::Uuid;

const HISTORY_LINES_MAX: u32 = 6;
/// Drafts and repeated changes give no line, so more writes are read than lines are shown.
const HISTORY_WRITES_MAX: u32 = 40;
/// A longer value is a text, and is not set large.
const FIGURE_CHARS_MAX: usize = 11;

#[derive(Clone, Debug)]
struct KeyFact {
    label: String,
    value: String,
    /// A unit, or a word about the value.
    note: String,
}

impl KeyFact {
    fn is_long(&self) -> bool {
        self.value.chars().count() > FIGURE_CHARS_MAX
    }
}

#[derive(Clone, Debug)]
pub struct NextStep {
    pub title: String,
    /// The body that must take it.
    pub doer: String,
    pub due: Option<Day>,
    pub is_yours: bool,
    /// `None` if the reader cannot take it, or takes it on this page.
    pub button: Option<Link>,
}

/// The thing whose duties and history a record shows.
#[derive(Clone, Copy, Debug)]
pub struct RecordSubject {
    pub noun: EntityKind,
    pub id: Uuid,
    pub matter: Option<MatterId>,
}

#[derive(Clone)]
pub struct Record {
    w: Locale,
    pub head: Head,
    /// Before and after, between the head and the key facts.
    pub photos: Option<Diptych>,
    key_facts: Vec<KeyFact>,
    pub next_step: Option<NextStep>,
    /// Why buttons are missing that the reader may look for.
    obstacles: Vec<Obstacle>,
    pub history: Vec<HistoryLine>,
    is_history_cut: bool,
    /// The link to the corrections of its texts.
    pub corrections: HistoryLink,
    pub related: Vec<Link>,
}

#[derive(Template)]
#[template(path = "pattern/record_parts.html", block = "top")]
pub struct RecordTop<'a> {
    head: Head,
    photos: Option<&'a Diptych>,
    key_facts: &'a [KeyFact],
}

#[derive(Template)]
#[template(path = "pattern/record_parts.html", block = "next_step")]
pub struct RecordNextStep<'a> {
    layout: &'a PageLayout,
    step: Option<&'a NextStep>,
    obstacles: &'a [Obstacle],
}

#[derive(Template)]
#[template(path = "pattern/record_parts.html", block = "side")]
pub struct RecordSide<'a> {
    layout: &'a PageLayout,
    record: &'a Record,
}

fn can_see_task(task: &ListedPendingTask, ctx: &RequestContext) -> bool {
    match task.audience {
        PendingTaskVisibility::Public => true,
        PendingTaskVisibility::Staff => ctx.is_allowed(Action::ReadWork, &task.path),
        PendingTaskVisibility::Committee => pending_task::can_user_act_on_task(task, ctx),
        PendingTaskVisibility::Addressee => false,
    }
}

impl NextStep {
    /// The reader's own duty comes first. A noun's pending tasks follow from its steps.
    fn choose(tasks: &[ListedPendingTask], ctx: &RequestContext) -> Option<Self> {
        let visible = tasks.iter().filter(|task| can_see_task(task, ctx));
        let task = visible.min_by_key(|task| !pending_task::can_user_act_on_task(task, ctx))?;

        let w = ctx.locale();
        let is_yours = pending_task::can_user_act_on_task(task, ctx);
        let href = pending_task::href_for_user(task, ctx).filter(|href| is_yours && *href != ctx.path);
        Some(Self {
            title: w.enum_label(task.kind),
            doer: app::pending_task::format_responsible_body(task, &w),
            // A meeting is held on its day, and not by then.
            due: task.due.filter(|due| task.kind != PendingTaskKind::MeetingKeep || *due < ctx.today),
            is_yours,
            button: href.map(|href| Link::new(href, pending_task::button_label(task, ctx))),
        })
    }

    fn describe_deadline(&self, layout: &PageLayout) -> Option<String> {
        let due = self.due?;
        let left = match layout.today.days_until(due) {
            over @ ..0 => layout.w.t1("days-over", "n", -over),
            left => layout.w.format_days_left(left),
        };
        Some(layout.w.t2("record-due", "day", layout.format_day(&due), "left", left))
    }
}

impl Record {
    pub fn new(title: impl Into<String>, w: &Locale) -> Self {
        Self {
            w: w.clone(),
            head: Head::new(title),
            photos: None,
            key_facts: Vec::new(),
            next_step: None,
            obstacles: Vec::new(),
            history: Vec::new(),
            is_history_cut: false,
            corrections: None,
            related: Vec::new(),
        }
    }

    pub fn set_state(&mut self, text: impl Into<String>, kind: TagKind) {
        self.head.tag = Some(Tag::new(text, kind));
    }

    /// A fact without a value is left out.
    pub fn add_fact(&mut self, label_key: &str, value: impl Into<Option<String>>) {
        self.add_figure(label_key, value.into().unwrap_or_default(), String::new());
    }

    pub fn add_money(&mut self, label_key: &str, money: impl Into<Option<Fen>>) {
        let value = money.into().map(|money| money.to_string()).unwrap_or_default();
        self.add_figure(label_key, value, self.w.t("project-yuan"));
    }

    pub fn add_figure(&mut self, label_key: &str, value: String, note: String) {
        if !value.is_empty() {
            self.key_facts.push(KeyFact { label: self.w.t(label_key), value, note });
        }
    }

    pub fn add_figures(&mut self, figures: impl IntoIterator<Item = Figure>) {
        let to_fact = |figure: Figure| KeyFact { label: figure.label, value: figure.value, note: figure.unit };
        self.key_facts.extend(figures.into_iter().map(to_fact));
    }

    /// Takes the facts with these labels out of a list of labels and values, and shows them as key facts.
    pub fn promote_facts(&mut self, facts: &mut Vec<(String, String)>, label_keys: &[&str]) {
        for key in label_keys {
            let wanted = self.w.t(key);
            let place = facts.iter().position(|(label, _)| *label == wanted);
            self.add_fact(key, place.map(|place| facts.remove(place).1));
        }
    }

    /// Offers a step if `is_allowed`. The first becomes the button, and later ones stand in the fold.
    pub fn offer_step(&mut self, is_allowed: bool, href: String, label_key: &str) {
        let link = is_allowed.then(|| Link::new(href, self.w.t(label_key)));
        if self.head.action.is_none() { self.head.action = link } else { self.head.add_more(link, &self.w) }
    }

    /// Says why a button is missing, where the reason is "not yet" or "not you".
    pub fn withhold_step(&mut self, reason: String, way_on: Option<(String, &str)>) {
        let way_on = way_on.map(|(href, label_key)| Link::new(href, self.w.t(label_key)));
        self.obstacles.push(Obstacle { reasons: vec![reason], way_on });
    }

    /// Offers a further page in the fold if `is_allowed`.
    pub fn offer_page(&mut self, is_allowed: bool, href: String, label_key: &str) {
        self.head.add_more(is_allowed.then(|| Link::new(href, self.w.t(label_key))), &self.w);
    }

    pub fn add_related(&mut self, href: String, label_key: &str) {
        self.related.push(Link::new(href, self.w.t(label_key)));
    }

    /// Names a next step that is no duty of this thing. It is the reader's if the head offers it.
    pub fn set_next_step_to_button(&mut self, title_key: &str, doer: String) {
        let title = self.w.t(title_key);
        let button = self.head.action.clone().filter(|action| action.text == title);
        self.next_step = Some(NextStep { title, doer, due: None, is_yours: button.is_some(), button });
    }

    pub async fn load_next_step(&mut self, ctx: &RequestContext, subject: RecordSubject) -> Result<()> {
        let today = ctx.today;
        let read = move |tx: &mut store::Tx<'_>| Ok(store::wait::list_by_thing(tx, subject.id, subject.matter, today)?);
        self.next_step = NextStep::choose(&ctx.read_transaction(read).await?, ctx);

        // The page's own words for a step are more exact than the desk's.
        let button = self.next_step.as_mut().and_then(|step| step.button.as_mut());
        if let Some((button, action)) =
            button.zip(self.head.action.as_ref()).filter(|(button, action)| button.href == action.href)
        {
            button.clone_from(action);
        }
        Ok(())
    }

    pub async fn load_next_step_and_history(&mut self, ctx: &RequestContext, subject: RecordSubject) -> Result<()> {
        self.load_next_step(ctx, subject).await?;

        let RecordSubject { noun, id, .. } = subject;
        let read = move |tx: &mut store::Tx<'_>| {
            Ok(store::record::entry::list_latest_writes(tx, noun, id, HISTORY_WRITES_MAX + 1)?)
        };
        let mut writes = ctx.read_transaction(read).await?;
        let has_older = truncate_to_page(&mut writes, HISTORY_WRITES_MAX);

        self.history = build_history(ctx, noun, &writes);
        self.is_history_cut = truncate_to_page(&mut self.history, HISTORY_LINES_MAX) || has_older;
        Ok(())
    }

    /// The head and the key facts. The next step's button is the page's only solid one.
    pub fn top(&self, layout: &PageLayout) -> RecordTop<'_> {
        let mut head = self.head.clone();
        head.add_menu_links(layout);
        if let Some(button) = self.next_step.as_ref().and_then(|step| step.button.as_ref()) {
            head.button = head.action.take().filter(|action| action.href != button.href).or(head.button);
        }
        RecordTop { head, photos: self.photos.as_ref(), key_facts: &self.key_facts }
    }

    pub fn next<'a>(&'a self, layout: &'a PageLayout) -> RecordNextStep<'a> {
        RecordNextStep { layout, step: self.next_step.as_ref(), obstacles: &self.obstacles }
    }

    pub const fn side<'a>(&'a self, layout: &'a PageLayout) -> RecordSide<'a> {
        RecordSide { layout, record: self }
    }
}
