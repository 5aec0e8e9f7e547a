//! The stored form of a list: one line of text for each of its lines.

use super::{AgencyLine, AgencyList, LineLink, Tie};
use crate::cash::movement::CashCategory;
use crate::id::Id;
use crate::money::Fen;
use crate::time::Day;
use crate::token::StrEnum;
use sha2::{Digest, Sha256};

/// ASCII's unit separator, which no cell of a table keeps.
const SEPARATOR: char = '\u{1f}';

const FIELDS: usize = 13;
/// Later fields are written only if they are filled. The record holds a digest of this text, which must stay as it was.
const FIELDS_MIN: usize = 10;

impl Tie {
    pub fn to_token(self) -> String {
        match self {
            Self::Job(id) => format!("job:{id}"),
            Self::Project(id) => format!("project:{id}"),
            Self::Contractor(id) => format!("contractor:{id}"),
        }
    }

    pub fn parse(token: &str) -> Option<Self> {
        match token.split_once(':')? {
            ("job", id) => Id::parse(id).map(Self::Job),
            ("project", id) => Id::parse(id).map(Self::Project),
            ("contractor", id) => Id::parse(id).map(Self::Contractor),
            _ => None,
        }
    }
}

impl LineLink {
    pub fn to_token(self) -> String {
        match self {
            Self::Separate => "separate".to_owned(),
            Self::Booked(id) => format!("booked:{id}"),
            Self::PaysBill(id) => format!("bill:{id}"),
            Self::BookedLate(id) => format!("late:{id}"),
            Self::ReversesLine(position) => format!("line:{position}"),
            Self::ReversesEarlier(id) => format!("earlier:{id}"),
        }
    }

    pub fn parse(token: &str) -> Option<Self> {
        match token.split_once(':').unwrap_or((token, "")) {
            ("separate", "") => Some(Self::Separate),
            ("booked", id) => Id::parse(id).map(Self::Booked),
            ("bill", id) => Id::parse(id).map(Self::PaysBill),
            ("late", id) => Id::parse(id).map(Self::BookedLate),
            ("line", position) => position.parse().ok().map(Self::ReversesLine),
            ("earlier", id) => Id::parse(id).map(Self::ReversesEarlier),
            _ => None,
        }
    }
}

fn format_line(line: &AgencyLine) -> String {
    let fields: [&str; FIELDS] = [
        &line.day.to_string(),
        &line.amount.as_i64().to_string(),
        if line.is_reversal { "red" } else { "black" },
        line.item.map_or("", StrEnum::as_str),
        if line.is_item_stated { "stated" } else { "chosen" },
        &line.tie.map(Tie::to_token).unwrap_or_default(),
        &line.voucher,
        &line.payee,
        &line.words,
        &line.public_words,
        &line.link.map(LineLink::to_token).unwrap_or_default(),
        &line.subject,
        if line.is_kept { "kept" } else { "" },
    ];

    let used = fields.iter().rposition(|field| !field.is_empty()).map_or(0, |last| last + 1);
    let fields = fields.iter().take(used.max(FIELDS_MIN)).map(|field| field.replace([SEPARATOR, '\n', '\r'], " "));
    fields.collect::<Vec<_>>().join(&SEPARATOR.to_string())
}

fn parse_line(text: &str) -> Option<AgencyLine> {
    let mut fields: Vec<&str> = text.split(SEPARATOR).collect();
    if (FIELDS_MIN..FIELDS).contains(&fields.len()) {
        fields.resize(FIELDS, "");
    }
    let [day, amount, ink, item, source, tie, voucher, payee, words, public_words, link, subject, kept] =
        fields.try_into().ok()?;

    Some(AgencyLine {
        day: Day::parse(day)?,
        amount: Fen::new(amount.parse().ok()?),
        is_reversal: ink == "red",
        item: if item.is_empty() { None } else { Some(CashCategory::parse(item)?) },
        is_item_stated: source == "stated",
        tie: Tie::parse(tie),
        voucher: voucher.to_owned(),
        payee: payee.to_owned(),
        words: words.to_owned(),
        public_words: public_words.to_owned(),
        link: LineLink::parse(link),
        subject: subject.to_owned(),
        is_kept: kept == "kept",
    })
}

impl AgencyList {
    pub fn format_lines(&self) -> String {
        self.lines.iter().map(format_line).collect::<Vec<_>>().join("\n")
    }

    pub fn parse_lines(stored: &str) -> Option<Vec<AgencyLine>> {
        stored.lines().map(parse_line).collect()
    }

    /// A form carries it, so that neither ties nor a confirmation land on a list that was replaced meanwhile.
    pub fn fingerprint(&self) -> String {
        let mut hash = Sha256::new_with_prefix(self.opening.to_string());
        for line in &self.lines {
            hash.update(format!("\n{} {} {}", line.day, line.amount, line.words));
        }
        crate::hex::encode_hex(&hash.finalize())
    }
}
