//! The chat list page: the field to paste into, and below it the parsed entries.

use super::target::{ChatListSubject, ChatListTarget, RegisterAndContributionsSnapshot, purpose_form_value};
use app::Locale;
use app::record::rules::labels::format_count_in_voting_units;
use askama::Template;
use civic::build::contribution::ContributionContent;
use civic::build::workday::Workdays;
use civic::decide::attendance::AttendanceMode;
use civic::money::Fen;
use civic::rules::VoteCountingMode;
use civic::token::StrEnum;
use importers::chat_list::{
    ChatList, ChatListPreview, ChatListPurpose, ChatListRefusal, ChatVote, EntryStatement, PreviewRow, RegisteredAdult,
    StatementCountStatus,
};
use std::collections::BTreeSet;
use uuid::Uuid;
use web::{FormState, Page, PageLayout, RequestContext};
use web_works::build::contribution::{describe_contributed_item, format_amount};

/// The maximum number of entries that get clarification fields. Each has up to three fields, and a form accepts 400.
const CLARIFIABLE_ENTRIES_MAX: usize = 80;

/// One parsed entry of the list.
struct EntryRowView {
    text: String,
    /// The matched person, the parsed meaning and the outcome, as text.
    read: String,
    counts: bool,
    /// The name of the form field that selects the person for this entry; empty if the entry has no such field.
    who: String,
    name: String,
    said: String,
    out: String,
    choices: Vec<(String, String)>,
}

/// A preview of the changes that a pasted chat list would make.
pub(super) struct ChatListReview {
    summary: String,
    pub(super) seen: Uuid,
    button: String,
    asked: Vec<EntryRowView>,
    /// Entries that contradict each other or the project's recorded contributions.
    odd: Vec<EntryRowView>,
    clear: Vec<EntryRowView>,
    /// Unclear entries beyond `CLARIFIABLE_ENTRIES_MAX`, which are shown without form fields for clarifying them.
    unasked: Vec<String>,
    skipped: Vec<String>,
    /// The options for what an entry means; empty if the user types the meaning instead.
    meanings: Vec<(String, String)>,
    /// Errors for typed answers that were not understood, by field.
    pub faults: Vec<(String, String)>,
    /// The ids of the residents named on the page.
    pub shown: BTreeSet<Uuid>,
    pub sums: [i64; 3],
    pub confirmed: Result<(), ChatListRefusal>,
}

fn format_resident_label(one: &RegisteredAdult, whole: bool, w: &Locale) -> String {
    let name = if whole { w.t1("chat-list-household", "name", &one.name) } else { one.name.clone() };
    w.t2("chat-list-person", "name", name, "home", format!("{} {}", one.home, one.label).trim().to_owned())
}

fn describe_statement_outcome((said, fate): &(EntryStatement, StatementCountStatus), w: &Locale) -> String {
    let said = match said {
        EntryStatement::Comes => String::new(),
        EntryStatement::Stays => w.t("chat-list-stays"),
        EntryStatement::Hand(hand) => w.enum_label(*hand),
        EntryStatement::Gives(gift) => {
            format!("{} {}", describe_contributed_item(&gift.value, w), format_amount(&gift.value, w))
        }
    };
    w.join_list(&[&said, &w.enum_label(*fate)])
}

fn format_entry(row: &PreviewRow<'_>) -> String {
    if row.line.mark.is_empty() { row.line.text.clone() } else { format!("{}. {}", row.line.mark, row.line.text) }
}

impl EntryRowView {
    fn from_entry(row: &PreviewRow<'_>, w: &Locale) -> Self {
        let field = |name: &str, has: bool| if has { format!("{name}-{}", row.line.key) } else { String::new() };
        let mut read: Vec<String> = row.who.iter().map(|who| format_resident_label(who.person, who.whole, w)).collect();
        read.extend(row.parts.iter().map(|one| describe_statement_outcome(one, w)));
        read.extend(row.parts.is_empty().then(|| w.t("chat-list-unclear")));
        let choices = row.choices.iter().map(|one| (one.resident.to_string(), format_resident_label(one, false, w)));
        Self {
            text: format_entry(row),
            read: read.join(&w.t("comma")),
            counts: row.parts.iter().any(|(_, fate)| *fate == StatementCountStatus::Counts),
            who: field("who", !row.choices.is_empty()),
            name: field("name", row.asks_who),
            said: field("said", row.asks_what),
            out: field("out", row.who.is_some()),
            choices: choices.chain([("none".to_owned(), w.t("chat-list-none-of-them"))]).collect(),
        }
    }
}

fn summarise_chat_list_preview(
    plan: &ChatListPreview<'_>,
    known: &RegisterAndContributionsSnapshot,
    w: &Locale,
) -> String {
    let mode = if known.by_household { VoteCountingMode::Household } else { VoteCountingMode::Person };
    let [yes, no, neither] = plan.for_against_abstain_counts().map(|n| format_count_in_voting_units(w, mode, n));
    match known.purpose {
        ChatListPurpose::Coming => w.t1("chat-list-sum-coming", "units", yes),
        ChatListPurpose::Attending(_) => w.t1("chat-list-sum-attending", "units", yes),
        ChatListPurpose::Sounding(_) | ChatListPurpose::Voting => {
            w.t3("sounding-sums", "yes", yes, "no", no, "neither", neither)
        }
        ChatListPurpose::Giving => {
            let (mut money, mut work, mut things) = (Fen::default(), Workdays::default(), 0_i64);
            for (_, said) in plan.counted_statements() {
                let EntryStatement::Gives(gift) = said else { continue };
                match &gift.value {
                    ContributionContent::Cash(amount) => money = money.plus(*amount),
                    ContributionContent::Labour { days, .. } => work = work.plus(*days),
                    ContributionContent::Thing { .. } => things += 1,
                }
            }
            w.t3("chat-list-sum-giving", "money", w.format_money(&money), "days", work.to_string(), "things", things)
        }
    }
}

impl ChatListReview {
    pub(super) fn from_preview(
        plan: &ChatListPreview<'_>,
        list: &ChatList,
        known: &RegisterAndContributionsSnapshot,
        form: &FormState,
        w: &Locale,
    ) -> Self {
        let (meanings, button) = match known.purpose {
            ChatListPurpose::Coming | ChatListPurpose::Attending(_) => (
                vec![("yes".to_owned(), w.t("chat-list-comes")), ("no".to_owned(), w.t("chat-list-stays"))],
                if known.purpose == ChatListPurpose::Coming {
                    "chat-list-take-sums"
                } else {
                    "chat-list-take-attending"
                },
            ),
            ChatListPurpose::Sounding(_) | ChatListPurpose::Voting => (
                ChatVote::ALL.iter().map(|hand| (hand.as_str().to_owned(), w.enum_label(*hand))).collect(),
                if known.purpose == ChatListPurpose::Voting { "chat-list-take-voting" } else { "chat-list-take-sums" },
            ),
            ChatListPurpose::Giving => (Vec::new(), "chat-list-take-giving"),
        };
        let mut review = Self {
            summary: summarise_chat_list_preview(plan, known, w),
            seen: plan.seen,
            button: w.t(button),
            asked: Vec::new(),
            odd: Vec::new(),
            clear: Vec::new(),
            unasked: Vec::new(),
            skipped: list.skipped.clone(),
            meanings,
            faults: Vec::new(),
            shown: BTreeSet::new(),
            sums: plan.for_against_abstain_counts(),
            confirmed: plan.check_can_be_confirmed(form.read_shown().has_content(&plan.seen)),
        };
        for row in &plan.rows {
            let asks = row.asks_who || row.asks_what;
            if asks && review.asked.len() >= CLARIFIABLE_ENTRIES_MAX {
                review.unasked.push(format_entry(row));
                continue;
            }
            let view = EntryRowView::from_entry(row, w);
            let named = row.who.iter().map(|who| who.person).chain(row.choices.iter().copied());
            review.shown.extend(named.map(|one| one.resident.uuid()));
            let typed = |field: &str| !field.is_empty() && !form.value(field).trim().is_empty();
            if typed(&view.name) && row.who.is_none() {
                let key = if row.choices.is_empty() { "chat-list-name-unknown" } else { "chat-list-name-several" };
                review.faults.push((view.name.clone(), w.t(key)));
            }
            if typed(&view.said) && row.parts.is_empty() {
                review.faults.push((view.said.clone(), w.t("chat-list-said-unknown")));
            }
            if asks {
                review.asked.push(view);
            } else if row.parts.iter().any(|(_, fate)| {
                matches!(
                    fate,
                    StatementCountStatus::Differs | StatementCountStatus::OtherInBook | StatementCountStatus::NoVoice
                )
            }) {
                review.odd.push(view);
            } else {
                review.clear.push(view);
            }
        }
        review
    }
}

#[derive(Template)]
#[template(path = "chat_list/list.html")]
pub(super) struct ChatListPage {
    layout: PageLayout,
    form: FormState,
    action: String,
    title: String,
    about: String,
    back: String,
    /// A note that tells the user which data from the pasted list is stored, and for what purpose.
    kept: String,
    /// The reason why no list can be submitted now, if any.
    pub(super) closed: Option<String>,
    uses: Vec<(String, String)>,
    /// The label of the checkbox that gives a default meaning to entries with only a name or a number; empty if there
    /// is no such checkbox.
    bare: String,
    /// A template with which to start a list in the chat group.
    starter: String,
    review: Option<ChatListReview>,
}

impl ChatListPage {
    /// The entries that need no clarification, grouped under their headings.
    fn group_entries_by_heading<'r>(&self, review: &'r ChatListReview) -> Vec<(String, &'r [EntryRowView])> {
        let all = [("chat-list-odd", &review.odd), ("chat-list-clear", &review.clear)];
        let some = all.into_iter().filter(|(_, rows)| !rows.is_empty());
        some.map(|(key, rows)| (self.layout.w.t1(key, "n", rows.len()), rows.as_slice())).collect()
    }
}

fn describe_list_purpose(purpose: ChatListPurpose, thing: &ChatListSubject, w: &Locale) -> String {
    match (purpose, thing) {
        (ChatListPurpose::Sounding(Some(id)), ChatListSubject::Matter(_, options)) => {
            options.iter().find(|one| one.id == id).map(|one| one.title.clone()).unwrap_or_default()
        }
        (ChatListPurpose::Sounding(_), ChatListSubject::Matter(..)) => w.t("sounding-whole"),
        (ChatListPurpose::Attending(AttendanceMode::There), _) => w.t("chat-list-use-there"),
        (ChatListPurpose::Attending(AttendanceMode::Online), _) => w.t("chat-list-use-online"),
        (ChatListPurpose::Voting, _) => w.t("chat-list-use-voting"),
        _ => w.t("chat-list-use-sounding"),
    }
}

pub(super) fn build_chat_list_page(
    ctx: &RequestContext,
    target: &ChatListTarget,
    f: FormState,
    review: Option<ChatListReview>,
) -> Page<ChatListPage> {
    let w = ctx.locale();
    let uses = target.uses.as_deref().unwrap_or_default();
    let (kind, about) = match &target.thing {
        ChatListSubject::Meeting(one) => {
            let name = one
                .title
                .clone()
                .or_else(|| one.sort.informal_format().map(|form| w.enum_label(form)))
                .unwrap_or_default();
            let when = web_decide::meeting::format_meeting_time(&w, one, &ctx.today).unwrap_or_default();
            let attends = matches!(uses.first(), Some(ChatListPurpose::Attending(_)));
            (
                if attends { "attending" } else { "coming" },
                w.join_list(&[&name, &when, one.venue.as_deref().unwrap_or_default()]),
            )
        }
        ChatListSubject::Motion(_, motion) => ("hands", motion.current_wording().to_owned()),
        ChatListSubject::Matter(one, _) => ("hands", one.title.clone().unwrap_or_default()),
        ChatListSubject::Project(one) => ("giving", w.format_title(&**one)),
    };
    Page(ChatListPage {
        action: ctx.path.clone(),
        title: w.t(&format!("chat-list-title-{kind}")),
        back: target.back_href(),
        kept: w.t(&format!("chat-list-kept-{kind}")),
        closed: target.uses.as_ref().err().map(|refusal| w.refusal_message(refusal, &ctx.today)),
        uses: uses
            .iter()
            .map(|one| (purpose_form_value(*one), describe_list_purpose(*one, &target.thing, &w)))
            .collect(),
        bare: w.try_translate(&format!("chat-list-bare-{kind}")).unwrap_or_default(),
        starter: format!(
            "#接龙\n{about}\n{}\n{}\n\n1. ",
            w.t("chat-list-free"),
            w.t(&format!("chat-list-example-{kind}"))
        ),
        about,
        review,
        form: f,
        layout: PageLayout::for_place(ctx, &target.ancestors).with_matter(target.find_matter()),
    })
}
