//! Localised texts for the merge page: conflicts between phones, and refused steps.

use app::decide::kit::load::MeetingOfflineKits;
use app::decide::meeting::membership_required_to_vote;
use app::locale::MessageArg;
use app::{Locale, Result};
use civic::decide::kit::difference::{
    MergeConflictChoice, MergeConflictKind, OfflineMergeConflict, SimpleConflictResolution,
};
use civic::decide::kit::merge::ReplayAction;
use civic::decide::meeting::MeetingKind;
use civic::decide::motion::VoteCountInput;
use civic::id::{KitId, ResidentId};
use civic::people::membership::format_area;
use civic::time::Timestamp;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use store::Tx;
use store::decide::roll;
use uuid::Uuid;
use web::RequestContext;
use web::parts::meeting::sort_register_entries_by_name;

/// Maximum number of households or residents named in one sentence.
const NAMES_PER_SENTENCE_MAX: usize = 12;

/// Display names of organisers, roll entries and residents.
#[derive(Default)]
pub(super) struct DisplayNames {
    /// For each kit, the organiser's name and the number of the phone among that organiser's phones.
    keepers: BTreeMap<KitId, (String, usize)>,
    units: BTreeMap<Uuid, String>,
    residents: BTreeMap<ResidentId, String>,
}

impl DisplayNames {
    pub(super) fn load(tx: &mut Tx<'_>, loaded: &MeetingOfflineKits) -> Result<Self> {
        let (mut names, mut accounts) = (Self::default(), BTreeMap::new());
        for kit in loaded.phones.iter().map(|phone| &phone.kit) {
            let (name, phones) = match accounts.remove(&kit.keeper) {
                Some(known) => known,
                None => (tx.get(kit.keeper)?.name.unwrap_or_default(), 1),
            };
            names.keepers.insert(kit.id, (name.clone(), phones));
            accounts.insert(kit.keeper, (name, phones + 1));
        }
        let Some(meeting) = loaded.ground.meeting.as_ref().filter(|_| loaded.has_pending_offline_events()) else {
            return Ok(names);
        };
        let MeetingKind::Formal { body, mode } = meeting.sort else { return Ok(names) };
        let rolls: BTreeSet<_> = loaded.phones.iter().filter_map(|phone| phone.kit.roll).chain(meeting.roll).collect();
        for id in rolls {
            names.units.extend(
                sort_register_entries_by_name(roll::list_roll_call_rows(tx, id, mode)?)
                    .into_iter()
                    .filter_map(|one| Some((one.unit, one.name?))),
            );
        }
        if let Some(day) = meeting.held_on {
            let people = roll::list_members(tx, meeting.place, membership_required_to_vote(body), day)?;
            names.residents = people.into_iter().filter_map(|one| Some((one.resident, one.name?))).collect();
        }
        Ok(names)
    }
}

/// One answer button of a question.
pub(super) struct ChoiceButton {
    pub value: String,
    pub label: String,
    pub note: String,
    pub on: bool,
}

/// A conflict between the phones' records, formatted as a question for the merge page.
pub(super) struct MergeConflictView {
    pub key: String,
    pub ask: String,
    pub hint: String,
    pub taps: Vec<ChoiceButton>,
}

/// Formats the merge page's texts in the user's language, and tracks which roll entries it has named, for the access
/// log.
pub(super) struct MergeTextFormatter<'a> {
    ctx: &'a RequestContext,
    w: Locale,
    names: &'a DisplayNames,
    named: RefCell<BTreeSet<Uuid>>,
}

fn count_to_message_arg(n: usize) -> MessageArg {
    n.into()
}

impl<'a> MergeTextFormatter<'a> {
    pub(super) fn new(ctx: &'a RequestContext, names: &'a DisplayNames) -> Self {
        Self { ctx, w: ctx.locale(), names, named: RefCell::default() }
    }

    pub(super) fn into_mentioned_voter_ids(self) -> BTreeSet<Uuid> {
        self.named.into_inner()
    }

    pub(super) fn phone_label(&self, kit: KitId) -> String {
        let (name, n) = self.names.keepers.get(&kit).cloned().unwrap_or_default();
        self.w.t2(if n > 1 { "kit-join-phone-more" } else { "kit-join-phone" }, "name", name, "n", n)
    }

    fn format_voter_names(&self, units: &[Uuid]) -> String {
        let shown = units.iter().take(NAMES_PER_SENTENCE_MAX);
        self.named.borrow_mut().extend(shown.clone());
        let erased = self.w.t("meeting-name-erased");
        let names: Vec<&str> = shown.map(|unit| self.names.units.get(unit).unwrap_or(&erased).as_str()).collect();
        let list = self.w.join_names(&names);
        if units.len() > NAMES_PER_SENTENCE_MAX {
            self.w.t2("kit-join-and-more", "list", list, "n", units.len())
        } else {
            list
        }
    }

    fn format_time(&self, at: &Timestamp) -> String {
        self.w.format_timestamp(at, &self.ctx.zone, &self.ctx.today)
    }

    fn format_vote_count(&self, VoteCountInput { tally, .. }: &VoteCountInput) -> String {
        let parts = [
            ("for", tally.in_favour),
            ("against", tally.against),
            ("abstained", tally.abstained),
            ("invalid", tally.invalid),
        ];
        let values = parts.map(|(name, part)| {
            let area = if part.area_cm2 > 0 { format!(" ({} m²)", format_area(part.area_cm2)) } else { String::new() };
            (name, MessageArg::from(format!("{}{area}", part.units)))
        });
        self.w.translate_with_args(
            if tally.invalid.units > 0 { "kit-join-tally-invalid" } else { "kit-join-tally" },
            &values,
        )
    }

    /// Returns the question's translation key (without the `kit-ask-` prefix) and its arguments.
    fn question_key_and_args(&self, about: &MergeConflictKind) -> (&'static str, Vec<(&'static str, MessageArg)>) {
        let phone = |kit: &KitId| ("phone", MessageArg::from(self.phone_label(*kit)));
        let day = |name, day| (name, MessageArg::from(self.w.format_day(day, &self.ctx.today)));
        let units = |units: &[Uuid]| ("units", MessageArg::from(self.format_voter_names(units)));
        let text = |name, text: &String| (name, MessageArg::from(text.clone()));
        match about {
            MergeConflictKind::Unsent { kit, arrived, last, .. } if arrived < last => {
                ("unsent", vec![phone(kit), ("arrived", i64::from(*arrived).into()), ("last", i64::from(*last).into())])
            }
            MergeConflictKind::Unsent { kit, files: 0, .. } => ("unfinished", vec![phone(kit)]),
            MergeConflictKind::Unsent { kit, files, .. } => {
                ("files", vec![phone(kit), ("n", count_to_message_arg(*files))])
            }
            MergeConflictKind::Silent { kit } => ("silent", vec![phone(kit)]),
            MergeConflictKind::AfterLoss { kit, n } => ("lost", vec![phone(kit), ("n", count_to_message_arg(*n))]),
            MergeConflictKind::PostEnded { kit, until } => ("post", vec![phone(kit), day("day", until)]),
            MergeConflictKind::Twice { kit, n } => ("twice", vec![phone(kit), ("n", count_to_message_arg(*n))]),
            MergeConflictKind::Unreadable { kit, n } => {
                ("unreadable", vec![phone(kit), ("n", count_to_message_arg(*n))])
            }
            MergeConflictKind::Clock { kit } => ("clock", vec![phone(kit)]),
            MergeConflictKind::CalledOff => ("off", Vec::new()),
            MergeConflictKind::OtherDay { called, noted } => ("day", vec![day("called", called), day("noted", noted)]),
            MergeConflictKind::Opened => ("opened", Vec::new()),
            MergeConflictKind::Closed => ("closed", Vec::new()),
            MergeConflictKind::Roll { gone, new } if gone.is_empty() => {
                ("roll-new", vec![("n", count_to_message_arg(*new))])
            }
            MergeConflictKind::Roll { gone, new } => ("roll", vec![units(gone), ("n", count_to_message_arg(*new))]),
            MergeConflictKind::Who { units: all } => ("who", vec![units(all)]),
            MergeConflictKind::Left { units: all } => ("left", vec![units(all)]),
            MergeConflictKind::Alike { one, other } => ("alike", vec![text("one", one), text("other", other)]),
            MergeConflictKind::AlikeMotions { one, other } => {
                let quote = |name, (words, in_favour): &(String, Option<i64>)| {
                    let count = in_favour
                        .map_or_else(|| self.w.t("kit-join-uncounted"), |n| self.w.t1("kit-join-in-favour", "n", n));
                    text(name, &self.w.t2("kit-join-motion", "text", words, "count", count))
                };
                ("motions", vec![quote("one", one), quote("other", other)])
            }
            MergeConflictKind::ReadBack => ("agreed", Vec::new()),
            MergeConflictKind::Count { motion, pile: None } => ("count", vec![text("motion", motion)]),
            MergeConflictKind::Count { motion, pile: Some(pile) } => {
                ("pile", vec![text("motion", motion), ("pile", pile.to_string().into())])
            }
            MergeConflictKind::Hands { motion, votes, marked, later, least } => {
                let figures =
                    [("votes", (*votes).into()), ("marked", (*marked).into()), ("later", count_to_message_arg(*later))];
                let more = [text("motion", motion), ("least", count_to_message_arg(least.unwrap_or_default()))];
                (if least.is_some() { "hands" } else { "hands-short" }, figures.into_iter().chain(more).collect())
            }
            MergeConflictKind::NotClosed => ("unclosed", Vec::new()),
            MergeConflictKind::TooFew { came, needed } => {
                ("few", vec![("came", (*came).into()), ("needed", (*needed).into())])
            }
        }
    }

    fn format_choice(&self, choice: &MergeConflictChoice) -> (String, String) {
        let w = &self.w;
        match choice {
            MergeConflictChoice::Ruling(ruling) => (w.enum_label(*ruling), String::new()),
            MergeConflictChoice::Mark { mark, kit, at } => {
                let erased = || w.t("meeting-name-erased");
                let name = mark.who.map(|who| self.names.residents.get(&who).cloned().unwrap_or_else(erased));
                let flag = |on: bool, key| if on { w.t(key) } else { String::new() };
                let (mandate, online) = (flag(mark.mandate, "kit-join-mandate"), flag(mark.online, "kit-join-online"));
                let name = name.unwrap_or_else(|| w.t("room-somebody"));
                (
                    w.join_list(&[&name, &mandate, &online]),
                    w.join_list(&[&self.phone_label(*kit), &self.format_time(at)]),
                )
            }
            MergeConflictChoice::Count { counting, kit } => {
                let from = kit.map_or_else(|| w.t("kit-join-on-pages"), |kit| self.phone_label(kit));
                (
                    self.format_vote_count(counting),
                    w.join_list(&[&w.t1("kit-join-teller", "name", &counting.teller), &from]),
                )
            }
            MergeConflictChoice::Span { from, until, .. } => {
                (w.t2("kit-join-span", "from", self.format_time(from), "until", self.format_time(until)), String::new())
            }
            MergeConflictChoice::Moment { kit, at } => (self.format_time(at), self.phone_label(*kit)),
        }
    }

    pub(super) fn build_conflict_question(&self, one: &OfflineMergeConflict) -> MergeConflictView {
        let (key, values) = self.question_key_and_args(&one.about);
        let tap = |(at, choice): (usize, &MergeConflictChoice)| {
            let (label, note) = self.format_choice(choice);
            // Keeping both of two remarks loses nothing and decides nothing, so it is the only answer that is ever preselected.
            let harmless = matches!(one.about, MergeConflictKind::Alike { .. })
                && *choice == MergeConflictChoice::Ruling(SimpleConflictResolution::Both);
            let on = one.chosen.map_or(harmless, |chosen| chosen == at);
            ChoiceButton { value: choice.form_value(), label, note, on }
        };
        MergeConflictView {
            key: one.key.clone(),
            ask: self.w.translate_with_args(&format!("kit-ask-{key}"), &values),
            hint: self.w.translate_with_args(&format!("kit-ask-{key}-hint"), &values),
            taps: one.choices.iter().enumerate().map(tap).collect(),
        }
    }

    /// Briefly describes what a rejected offline action would have saved.
    pub(super) fn describe_action(&self, act: &ReplayAction) -> String {
        let w = &self.w;
        let unit = |key, unit: &Uuid| w.t1(key, "unit", self.format_voter_names(&[*unit]));
        match act {
            ReplayAction::Came(mark) => unit("kit-act-came", &mark.unit),
            ReplayAction::Left(of) | ReplayAction::Mistaken(of) => unit("kit-act-left", of),
            ReplayAction::Back { unit: of, .. } => unit("kit-act-back", of),
            ReplayAction::Observer(text) => text.clone(),
            ReplayAction::Put(moved) => moved.text.clone(),
            ReplayAction::Point { said, .. } if !said.text.is_empty() => said.text.clone(),
            ReplayAction::Point { .. } | ReplayAction::Sheet(_) => w.t("kit-act-file"),
            ReplayAction::Withdraw(_) => w.enum_label(SimpleConflictResolution::Withdrawn),
            ReplayAction::Count { counting, .. } => self.format_vote_count(counting),
            ReplayAction::Close { .. } => w.t("kit-act-close"),
        }
    }
}
