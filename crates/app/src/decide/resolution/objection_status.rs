//! Whether an objection can still overturn a resolution. Those who pay on it are told, and need not wait.

use crate::Locale;
use civic::decide::objection::{ObjectionState, ObjectionTarget};
use civic::id::ResolutionId;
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
    pub fn load(tx: &mut Tx<'_>, id: ResolutionId, is_paid: bool, today: Day) -> store::Result<Option<Self>> {
        if store::decide::resolution::is_overturned(tx, id)? {
            return Ok(Some(Self::Overturned));
        }
        if is_paid {
            return Ok(None);
        }
        let Some(posted) = posting::find_by_resolution(tx, id)? else { return Ok(Some(Self::NotPosted)) };
        let (objections, until) =
            (objection::list_by_target(tx, ObjectionTarget::Posting(posted.id))?, posted.objections_until);
        let awaits_answer = objections.iter().any(|one| one.state == ObjectionState::Waiting);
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
