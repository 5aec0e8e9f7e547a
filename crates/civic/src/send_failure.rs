//! Judges a messaging service by counting its failures, because no list of its error codes is ever complete.

use crate::str_enum;
use crate::time::Timestamp;

/// So many different recipients must fail in a row.
const RECIPIENTS_FOR_FAULT: usize = 3;
/// The messages of one batch leave within this time, and the time of a delivery is kept no closer.
const BATCH_MS: i64 = 15 * 60_000;

str_enum! {
    /// What one failed message says about the service.
    pub enum FailureEvidence = "failure-evidence" {
        /// A visitor may have typed the number, and may have made it up.
        Typed = "typed",
        /// The number is one of the staff's, or an account's.
        OnFile = "on_file",
        /// An alert or a notice of a fault, which must never fail.
        Alarm = "alarm",
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecipientFailure {
    /// See `tag_recipient`.
    pub recipient: i64,
    pub evidence: FailureEvidence,
}

impl RecipientFailure {
    /// One silent phone is switched off, however urgent its message was.
    #[must_use]
    pub fn weigh_as_silence(self) -> Self {
        let is_alarm = self.evidence == FailureEvidence::Alarm;
        Self { evidence: if is_alarm { FailureEvidence::OnFile } else { self.evidence }, ..self }
    }
}

pub fn round_sending_time(sent: Timestamp) -> Timestamp {
    sent.floor_to_multiple(BATCH_MS)
}

/// Whether a message that left with the failed one, or later, has arrived. The cause then lies with the phone.
/// Reports on unreachable phones come last, so the order of endings would blame the service.
pub fn is_cleared_by_delivery(failed_sent: Timestamp, delivered_sent: Option<Timestamp>) -> bool {
    delivered_sent.is_some_and(|delivered| delivered >= round_sending_time(failed_sent.plus_millis(-BATCH_MS)))
}

/// Tells most recipients apart, and identifies none: one number in 251 has the same tag.
pub fn tag_recipient(phone: &str) -> i64 {
    phone.chars().filter_map(|c| c.to_digit(10)).fold(0, |tag, digit| (tag * 10 + i64::from(digit)) % 251)
}

/// The failures of an account, or of one template, since its last delivery.
#[derive(Clone, Debug, Default)]
pub struct ConsecutiveFailures(pub Vec<RecipientFailure>);

impl ConsecutiveFailures {
    /// Whether the county must look at the service.
    pub fn is_fault(&self) -> bool {
        Self::shows_fault(self.0.iter())
    }

    /// Whether the fault stands without any typed number. Only then may a page warn, or a visitor could scare others off.
    pub fn is_confirmed_fault(&self) -> bool {
        Self::shows_fault(self.0.iter().filter(|failure| failure.evidence != FailureEvidence::Typed))
    }

    /// Adds a failure unless it can change no verdict, which keeps the list short. Returns whether it did.
    pub fn add(&mut self, failure: RecipientFailure) -> bool {
        let alike = self.0.iter().filter(|earlier| earlier.evidence == failure.evidence).count();
        let is_news = alike < RECIPIENTS_FOR_FAULT && !self.0.contains(&failure);

        self.0.extend(is_news.then_some(failure));
        is_news
    }

    fn shows_fault<'a>(mut failures: impl Iterator<Item = &'a RecipientFailure>) -> bool {
        let mut recipients = std::collections::BTreeSet::new();

        failures.any(|failure| {
            recipients.insert(failure.recipient);
            failure.evidence == FailureEvidence::Alarm || recipients.len() >= RECIPIENTS_FOR_FAULT
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::token::StrEnum;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    #[test]
    fn a_delivery_clears_its_batch_and_what_left_before() {
        let minute = |n: i64| Timestamp::from_millis(n * 60_000);
        let delivered = Some(round_sending_time(minute(614)));

        assert!([0, 614, 629].into_iter().all(|sent| is_cleared_by_delivery(minute(sent), delivered)));
        assert!(!is_cleared_by_delivery(minute(630), delivered));
        assert!(!is_cleared_by_delivery(minute(0), None));
    }

    proptest! {
        #[test]
        fn the_short_list_judges_as_all_failures_would(
            drawn in prop::collection::vec((0..5_i64, prop::sample::select(FailureEvidence::ALL)), 0..14),
        ) {
            let mut failures = ConsecutiveFailures::default();
            for &(recipient, evidence) in &drawn {
                failures.add(RecipientFailure { recipient, evidence });
            }

            let has_alarm = drawn.iter().any(|(_, evidence)| *evidence == FailureEvidence::Alarm);
            let all: BTreeSet<_> = drawn.iter().map(|(recipient, _)| recipient).collect();
            let on_file: BTreeSet<_> = drawn.iter().filter(|(_, evidence)| *evidence == FailureEvidence::OnFile).collect();

            prop_assert_eq!(failures.is_fault(), has_alarm || all.len() >= 3);
            prop_assert_eq!(failures.is_confirmed_fault(), has_alarm || on_file.len() >= 3);
            prop_assert!(failures.0.len() <= 9);
        }
    }
}
