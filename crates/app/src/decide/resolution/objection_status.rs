//! Whether an objection can still overturn a resolution. Those who pay on it are told; the law does not make them wait.

use crate::Locale;
use civic::decide::objection::{ObjectionState, ObjectionTarget};
use civic::decide::resolution::Resolution;
use civic::time::Day;
use store::Tx;
use store::decide::{objection, posting};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ObjectionStatus {
    Overturned,
    NotPosted,
    OpenUntil(Day),
    AwaitsAnswer,
}

impl ObjectionStatus {
    /// `None` once the period has ended and every objection is answered. After the payment, only an overturn is told.
    pub fn load(tx: &mut Tx<'_>, resolution: &Resolution, is_paid: bool, today: Day) -> store::Result<Option<Self>> {
        if store::decide::resolution::is_overturned(tx, resolution.id)? {
            return Ok(Some(Self::Overturned));
        }
        if is_paid {
            return Ok(None);
        }
        let mut postings = posting::list_by_matter(tx, resolution.matter)?;
        postings.retain(|one| one.resolution == resolution.id);
        let Some(until) = postings.iter().map(|one| one.objections_until).max() else {
            return Ok(Some(Self::NotPosted));
        };
        let awaits_answer = objection::list_by_matter(tx, resolution.matter)?.iter().any(|one| {
            one.state == ObjectionState::Waiting
                && postings.iter().any(|it| one.against == ObjectionTarget::Posting(it.id))
        });
        Ok(awaits_answer.then_some(Self::AwaitsAnswer).or((today <= until).then_some(Self::OpenUntil(until))))
    }

    pub fn describe(self, w: &Locale) -> String {
        match self {
            Self::Overturned => w.t("posting-caution-overturned"),
            Self::NotPosted => w.t("posting-caution-unposted"),
            Self::OpenUntil(day) => w.t1("posting-caution-open", "day", w.format_full_day(&day)),
            Self::AwaitsAnswer => w.t("posting-caution-waiting"),
        }
    }
}
