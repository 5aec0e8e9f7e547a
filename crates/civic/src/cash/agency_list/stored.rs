//! The stored form of a list: one line of text for each of its lines.

use super::{AgencyLine, AgencyList, Tie};
use crate::cash::movement::CashCategory;
use crate::id::Id;
use crate::money::Fen;
use crate::time::Day;
use crate::token::StrEnum;
use sha2::{Digest, Sha256};

/// ASCII's unit separator, which no cell of a table keeps.
const SEPARATOR: char = '\u{1f}';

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

fn format_line(line: &AgencyLine) -> String {
    let fields: [&str; 10] = [
        &line.day.to_string(),
        &line.amount.as_i64().to_string(),
        if line.is_reversal { "red" } else { "black" },
        line.item.as_str(),
        if line.is_item_stated { "stated" } else { "chosen" },
        &line.tie.map(Tie::to_token).unwrap_or_default(),
        &line.voucher,
        &line.payee,
        &line.words,
        &line.public_words,
    ];
    fields.map(|field| field.replace([SEPARATOR, '\n', '\r'], " ")).join(&SEPARATOR.to_string())
}

fn parse_line(text: &str) -> Option<AgencyLine> {
    let fields: Vec<&str> = text.split(SEPARATOR).collect();
    let [day, amount, ink, item, source, tie, voucher, payee, words, public_words] = fields.try_into().ok()?;

    Some(AgencyLine {
        day: Day::parse(day)?,
        amount: Fen::new(amount.parse().ok()?),
        is_reversal: ink == "red",
        item: CashCategory::parse(item)?,
        is_item_stated: source == "stated",
        tie: Tie::parse(tie),
        voucher: voucher.to_owned(),
        payee: payee.to_owned(),
        words: words.to_owned(),
        public_words: public_words.to_owned(),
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
