//! One line of the agency's list, as the clerk's form and the checkers' list show it.

use super::view::AgencyData;
use app::Locale;
use app::cash::names::movement_title;
use civic::cash::agency_list::{AgencyLine, LineLink, Tie};
use civic::cash::bill::BILL_LINE_CHARS_MAX;
use civic::money::Fen;
use civic::time::Day;
use civic::token::StrEnum;

pub(in crate::month_end) struct LineFields {
    pub link: String,
    pub item: String,
    pub tie: String,
    pub words: String,
    /// The box that takes over the agency's words. They are its value, so that they pass the check of public text.
    pub copy: String,
}

impl LineFields {
    pub(super) fn new(position: usize) -> Self {
        let [link, item, tie, words, copy] =
            ["link", "item", "tie", "words", "copy"].map(|name| format!("{name}-{}", position + 1));
        Self { link, item, tie, words, copy }
    }
}

pub(in crate::month_end) struct LineView {
    /// The agency's own day, words and payee.
    pub title: String,
    pub amount: String,
    /// How the line is, or will be, shown to the public.
    pub outcome: String,
    pub is_reversal: bool,
    /// Red ink of the same month takes all or a part of it back.
    pub is_reversed: bool,
    /// What the line may be the same as, pay or reverse. Empty if nothing is asked.
    pub links: Vec<(String, String)>,
    /// Empty if the agency has stated the category.
    pub items: Vec<(String, String)>,
    pub can_be_tied: bool,
    pub has_words: bool,
    /// The agency's words, as far as a public description has room.
    pub agency_words: String,
    pub fields: LineFields,
    pub(super) presets: Vec<(String, String)>,
}

pub(super) struct LineViewBuilder<'a> {
    pub data: &'a AgencyData,
    pub locale: &'a Locale,
    pub today: Day,
}

impl LineViewBuilder<'_> {
    fn describe_entry(&self, day: Day, texts: [&str; 2], amount: Fen) -> String {
        let [first, second] = texts;
        let [day, money] = [self.locale.format_day(&day, &self.today), self.locale.format_money(&amount)];

        self.locale.join_list(&[&day, first, second, &money])
    }

    /// The entry that a link leads to, unless it is gone.
    pub(super) fn describe_linked(&self, link: LineLink) -> Option<String> {
        let AgencyData { list, known, .. } = self.data;

        match link {
            LineLink::Separate => None,
            LineLink::Booked(id) => known.find_booked(id).map(|movement| {
                self.describe_entry(movement.day, [&movement_title(self.locale, movement), ""], movement.amount)
            }),
            LineLink::PaysBill(id) | LineLink::BookedLate(id) => {
                known.find_unpaid(id).or(known.find_unbooked(id)).map(|bill| {
                    let entry =
                        self.describe_entry(bill.says.dated, [&bill.says.purpose, &bill.says.payee], bill.says.amount);
                    self.locale.join_list(&[&self.locale.t1("bill-number", "n", bill.number), &entry])
                })
            }
            LineLink::ReversesLine(position) => list
                .lines
                .get(position)
                .map(|line| self.describe_entry(line.day, [&line.voucher, &line.words], line.size())),
            LineLink::ReversesEarlier(id) => known
                .find_earlier(id)
                .map(|entry| self.describe_entry(entry.movement.day, [&entry.voucher, &entry.words], entry.sum_left())),
        }
    }

    fn describe_link(&self, line: &AgencyLine, link: LineLink) -> String {
        let sentence = self.locale.t(match link {
            LineLink::Separate if line.is_reversal => "agency-link-unknown",
            LineLink::Separate => "agency-link-separate",
            LineLink::Booked(_) => "agency-link-booked",
            LineLink::PaysBill(_) => "agency-link-bill",
            LineLink::BookedLate(_) => "agency-link-late",
            LineLink::ReversesLine(_) => "agency-link-line",
            LineLink::ReversesEarlier(_) => "agency-link-earlier",
        });

        match self.describe_linked(link) {
            Some(entry) => self.locale.t2("agency-link", "link", sentence, "entry", entry),
            None => sentence,
        }
    }

    fn describe_outcome(&self, position: usize, line: &AgencyLine) -> String {
        let locale = self.locale;
        let net = self.data.list.compute_net_amount(position);
        if net == Fen::default() {
            return locale.t("agency-line-cancelled");
        }

        let rest = locale.format_money(&Fen::new(net.as_i64().abs()));
        let rest = if net == line.amount { String::new() } else { locale.t1("agency-line-net", "money", rest) };
        if let Some(link) = line.link.filter(|_| line.follows_link()) {
            return locale.join_list(&[&self.describe_link(line, link), &rest]);
        }

        let Some(item) = line.find_category() else { return locale.join_list(&[&locale.t("agency-line-open"), &rest]) };
        let tied = self.data.choices.iter().find(|choice| Some(choice.clue.tie) == line.tie);
        let shown = match line.public_words.as_str() {
            _ if line.is_transfer() => locale.t("agency-line-transfer"),
            _ if item.is_public_as_sum() => locale.t("agency-line-summed"),
            "" => locale.t("agency-line-wordless"),
            words => locale.t1("agency-line-reworded", "words", words),
        };
        locale.join_list(&[&locale.enum_label(item), tied.map_or("", |choice| &choice.label), &shown, &rest])
    }

    pub(super) fn build_view(&self, position: usize, line: &AgencyLine) -> LineView {
        let AgencyData { list, known, choices, .. } = self.data;
        let locale = self.locale;

        let categories = list.list_categories(line);
        let unchosen = (!line.is_item_stated).then(|| (String::new(), locale.t("agency-choose")));
        let items = unchosen.into_iter().chain(locale.enum_select_options(&categories));

        let options = list.list_link_options(position, known);
        let unanswered = (line.is_reversal && !options.is_empty()).then(|| (String::new(), locale.t("agency-choose")));
        let links = options.into_iter().map(|link| (link.to_token(), self.describe_link(line, link)));

        let fields = LineFields::new(position);
        let agency_words: String = line.words.chars().take(BILL_LINE_CHARS_MAX).collect::<String>().trim().to_owned();
        let words_field = if line.public_words == agency_words { &fields.copy } else { &fields.words };
        let presets = vec![
            (fields.link.clone(), line.link.map(LineLink::to_token).unwrap_or_default()),
            (fields.item.clone(), line.item.map_or("", StrEnum::as_str).to_owned()),
            (fields.tie.clone(), line.tie.map(Tie::to_token).unwrap_or_default()),
            (words_field.clone(), line.public_words.clone()),
        ];

        let amount_key = match line.amount > Fen::default() {
            _ if line.is_reversal => "cash-amount-reversed",
            true => "cash-amount-in",
            false => "cash-amount-out",
        };
        let day = locale.format_day(&line.day, &self.today);
        let as_uploaded = AgencyLine { item: line.item.filter(|_| line.is_item_stated), ..line.clone() };

        LineView {
            title: locale.join_list(&[&day, &line.voucher, &line.words, &line.payee, &line.subject]),
            amount: locale.t1(amount_key, "money", locale.format_money(&line.size())),
            outcome: self.describe_outcome(position, line),
            is_reversal: line.is_reversal,
            is_reversed: list.compute_net_amount(position) != line.amount,
            links: unanswered.into_iter().chain(links).collect(),
            items: if categories.len() > 1 { items.collect() } else { Vec::new() },
            can_be_tied: as_uploaded.can_be_tied() && !choices.is_empty(),
            has_words: !categories.iter().all(|item| item.is_public_as_sum()),
            agency_words,
            fields,
            presets,
        }
    }
}
