//! The answers that a survey's host entered. A committee may be the body that they judge, so the result counts them apart
//! and supervision confirms them.

use crate::refusal::SurveyRefusal;
use crate::survey::{ResponseChannel, Survey};
use crate::tally::Tally;
use civic::people::standing::StaffRole;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaffEntries {
    /// From paper, at the door, as a helper, or through a sign-in that the host gave out. Zero if they are too few to publish.
    pub typed: i64,
    /// The households that say an entry in their name is not theirs.
    pub disputed: i64,
    /// Typed sheets that were left out, because there were more answers than households.
    pub left_out: i64,
    /// Whether supervision found them to agree with the paper.
    pub agrees: Option<bool>,
}

impl Survey {
    /// A resident's own answer is never refused because staff have typed sheets. So the sheets may turn out too many.
    pub fn count_surplus_answers(&self, tally: &Tally) -> i64 {
        let answers: i64 = tally.areas.values().map(|area| i64::from(area.sums.sheets)).sum();
        (answers - self.invited).clamp(0, tally.loose_paper.sheets.into())
    }

    /// Nobody can find a single sheet again, so all typed ones go.
    pub fn strike_paper(mut self, tally: &mut Tally) -> Self {
        let paper = std::mem::take(&mut tally.loose_paper);
        for area in tally.areas.values_mut() {
            area.sums.subtract_counts(&paper);
            area.fieldwork.paper = area.fieldwork.paper.saturating_sub(paper.sheets);
        }

        self.sheets -= i64::from(paper.sheets);
        self
    }

    /// Prepares the count. `by_helpers` and `disputed` come from the list of who took part.
    pub fn settle_staff_entries(mut self, tally: &mut Tally, by_helpers: i64, disputed: i64) -> Self {
        let sheets_before = self.sheets;
        if self.count_surplus_answers(tally) > 0 {
            self = self.strike_paper(tally);
        }

        let at_door: i64 = tally.areas.values().map(|area| i64::from(area.fieldwork.at_door)).sum();
        let typed = self.sheets + at_door + by_helpers;
        let left_out = sheets_before - self.sheets;
        self.details.staff_entries = (typed + disputed + left_out > 0).then(|| StaffEntries {
            typed: civic::small_counts::zero_if_too_few(typed),
            disputed,
            left_out,
            agrees: None,
        });
        self
    }

    /// A collector could otherwise silence a village by marking its households as visited.
    pub fn is_reopened_by_dispute(&self, earlier: Option<ResponseChannel>) -> bool {
        earlier == Some(ResponseChannel::Paper) && self.details.sampling.is_some()
    }

    pub fn needs_check_of_entries(&self) -> bool {
        let is_open = |entries: StaffEntries| {
            let needs_check = self.host == StaffRole::Committee && self.public_outcome().is_some();
            entries.agrees.is_none() && (needs_check || entries.disputed + entries.left_out > 0)
        };
        self.details.staff_entries.is_some_and(is_open)
    }

    pub fn record_check_of_entries(mut self, agrees: bool) -> Result<Self, SurveyRefusal> {
        let is_awaited = self.needs_check_of_entries();
        self.details.staff_entries.as_mut().filter(|_| is_awaited).ok_or(SurveyRefusal::WrongStep)?.agrees =
            Some(agrees);
        Ok(self)
    }
}
