//! The agency's list on the page of its month.

use super::lines::{LineView, LineViewBuilder};
use super::warnings::list_warnings;
use crate::month_end::MonthEndData;
use accounting::month_end::MonthEnd;
use app::Result;
use app::cash::month_end::agency::{TieChoice, list_tie_choices};
use civic::cash::agency_list::{AgencyList, KnownEntries, TieClue};
use civic::cash::bill::Bill;
use civic::cash::cashbook::Cashbook;
use civic::people::standing::StaffRole;
use store::cash::month_end;
use store::people::{place, standing};
use web::{FormState, RequestContext};

const POSTS_MAX: u32 = 200;

pub(in crate::month_end) struct AgencyData {
    /// With the presets for the lines that the clerk has not tied. Without an upload it has no lines.
    pub(super) list: AgencyList,
    pub(super) known: KnownEntries,
    pub(super) choices: Vec<TieChoice>,
    /// The names of those who sat on the committee in that month, or have since.
    pub(super) members: Vec<String>,
    /// The month's payments that broke a spending limit.
    pub(super) breaches: Vec<Bill>,
}

impl AgencyData {
    pub(in crate::month_end) async fn load(ctx: &RequestContext, end: &MonthEnd, book: &Cashbook) -> Result<Self> {
        let end = end.clone();
        let book = book.clone();
        let locale = ctx.locale();

        ctx.read_transaction(move |tx| {
            let village = place::get_answering(tx, book.village)?;
            let holders = standing::list_with_holders(tx, village, end.month.first_day(), POSTS_MAX)?.into_iter();
            let members =
                holders.filter(|held| held.standing.role == StaffRole::Committee).filter_map(|held| held.name);

            let (list, known, choices) = match &end.agency {
                Some(list) => (
                    list.clone(),
                    month_end::known::load_known_entries(tx, &end, list)?,
                    list_tie_choices(tx, &book, &locale)?,
                ),
                None => {
                    (AgencyList::without_lines(month_end::load_opening(tx, &end)?), KnownEntries::default(), Vec::new())
                }
            };
            let clues: Vec<TieClue> = choices.iter().map(|choice| choice.clue.clone()).collect();

            Ok(Self {
                list: list.with_presets(&known, &clues),
                members: members.collect(),
                breaches: store::cash::bill::list_breaches_in_month(tx, &book, end.month)?,
                known,
                choices,
            })
        })
        .await
    }
}

pub(in crate::month_end) struct AgencyView {
    pub fingerprint: String,
    pub has_list: bool,
    pub totals: Vec<(String, String)>,
    pub notes: Vec<String>,
    pub left_out: Vec<String>,
    pub warnings: Vec<String>,
    pub lines: Vec<LineView>,
    pub ties: Vec<(String, String)>,
    pub went_label: String,
    pub can_upload: bool,
    pub can_confirm: bool,
    pub can_tie: bool,
    /// Whether the checker must compare the lines with the agency's paper.
    pub needs_comparing: bool,
}

impl AgencyView {
    pub(in crate::month_end) fn new<T>(ctx: &RequestContext, found: &MonthEndData<T>, data: &AgencyData) -> Self {
        let locale = ctx.locale();
        let (end, book, list) = (&found.end, &found.loaded.book, &data.list);
        let builder = LineViewBuilder { data, locale: &locale, today: ctx.today };

        let totals = [
            ("month-opening", list.opening),
            ("cash-side-income", list.sum_came()),
            ("cash-side-spending", list.sum_went()),
            ("month-closing", list.closing()),
        ];
        let confirmed = match list.confirmed_on {
            Some(day) => locale.t1("agency-confirmed-on", "day", locale.format_full_day(&day)),
            None => locale.t("agency-unconfirmed"),
        };
        let tied = match list.tied_on {
            Some(_) => "agency-tied",
            None if list.lines.iter().any(|line| line.is_kept) => "agency-partly-tied",
            None => "agency-untied",
        };
        let went_label = match book.opened_on > end.month.first_day() {
            true => locale.t1("agency-went-since", "day", locale.format_day(&book.opened_on, &ctx.today)),
            false => locale.t("agency-went"),
        };

        let is_office = found.is_read_by_office(ctx);
        let takes_list = end.check_takes_list(book, ctx.today).is_ok();
        let choices = data.choices.iter().map(|choice| (choice.clue.tie.to_token(), choice.label.clone()));

        Self {
            fingerprint: list.fingerprint(),
            has_list: end.agency.is_some(),
            totals: totals.map(|(key, sum)| (locale.t(key), locale.format_money(&sum))).into(),
            notes: list
                .source
                .map(|source| locale.enum_label(source))
                .into_iter()
                .chain([confirmed, locale.t(tied)])
                .collect(),
            left_out: list.left_out.lines().map(str::to_owned).collect(),
            warnings: if end.agency.is_some() { list_warnings(end, &builder) } else { Vec::new() },
            lines: list.lines.iter().enumerate().map(|(position, line)| builder.build_view(position, line)).collect(),
            ties: [(String::new(), locale.t("agency-tie-none"))].into_iter().chain(choices).collect(),
            can_upload: (is_office || found.can_edit(ctx))
                && end.check_may_upload(book, found.name_source(ctx), ctx.today).is_ok(),
            can_confirm: takes_list && is_office && !end.is_list_confirmed(),
            can_tie: takes_list && found.can_edit(ctx) && end.agency.is_some(),
            needs_comparing: end.is_list_from_village(),
            went_label,
        }
    }

    /// A refused form of this list keeps what was typed. One of another list spoke of other lines.
    pub(in crate::month_end) fn preset(&self, form: FormState) -> FormState {
        if form.has_value("list", &self.fingerprint) {
            return form;
        }

        let cleared = self.lines.iter().flat_map(|line| [&line.fields.words, &line.fields.copy]);
        let form = cleared.fold(form, |form, name| form.with_replaced_value(name, ""));
        let presets = self.lines.iter().flat_map(|line| &line.presets);
        presets.fold(form, |form, (name, value)| form.with_replaced_value(name, value.as_str()))
    }
}
