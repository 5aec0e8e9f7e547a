//! SMS templates. The gateway receives the kind and the parameters along with the text, because Chinese carriers send
//! only pre-approved templates. Kinds and parameter names are a published format (`docs/operating/messages.md`).

use crate::Locale;
use crate::locale::MessageArg;
use store::messages::TextMessage;

/// An SMS template with `N` parameters.
#[derive(Clone, Copy, Debug)]
pub struct MessageTemplate<const N: usize> {
    name: &'static str,
    key: &'static str,
    parameters: [&'static str; N],
}

/// The SMS that carries a sign-in code.
pub const SIGN_IN_CODE: MessageTemplate<2> =
    MessageTemplate { name: "code", key: "sign-in-message", parameters: ["code", "minutes"] };
/// The SMS that carries the answer to a resident's public request (need).
pub const PUBLIC_NEED_ANSWERED: MessageTemplate<4> =
    MessageTemplate { name: "answer.text", key: "need-message", parameters: ["place", "day", "reply", "to"] };
/// The SMS that says a private request (need) was answered, without the answer's text.
pub const PRIVATE_NEED_ANSWERED: MessageTemplate<3> =
    MessageTemplate { name: "answer.ready", key: "need-message-bare", parameters: ["place", "day", "to"] };
/// The SMS with a link to a complaint's answer. Neither the template's name nor its text mentions a complaint.
pub const COMPLAINT_ANSWER_LINK: MessageTemplate<1> =
    MessageTemplate { name: "answer.link", key: "complaint-message", parameters: ["to"] };
/// The SMS that names the office at which a complaint's answer can be obtained.
pub const COLLECT_COMPLAINT_ANSWER_AT_OFFICE: MessageTemplate<1> =
    MessageTemplate { name: "answer.office", key: "complaint-message-ask", parameters: ["office"] };
/// The SMS that tells a resident that a helper acted on their behalf.
pub const ACTED_ON_YOUR_BEHALF_NOTICE: MessageTemplate<2> =
    MessageTemplate { name: "notification", key: "notification-message", parameters: ["name", "sentence"] };
/// The SMS that tells a resident that the village confirmed their registration.
pub const REGISTRATION_CONFIRMED: MessageTemplate<1> =
    MessageTemplate { name: "registration.yes", key: "waiting-message-yes", parameters: ["village"] };
/// The SMS that tells a resident that the village refused their registration.
pub const REGISTRATION_REFUSED: MessageTemplate<1> =
    MessageTemplate { name: "registration.no", key: "waiting-message-no", parameters: ["village"] };
/// Asks whether a reported problem is fixed. The text does not name the problem, because others may read the phone too.
pub const FOLLOW_UP_QUESTION: MessageTemplate<2> =
    MessageTemplate { name: "follow_up", key: "follow-up-message", parameters: ["day", "to"] };
/// Tells a resident that a question about their offer awaits an answer.
pub const OFFER_QUESTION: MessageTemplate<1> =
    MessageTemplate { name: "offer", key: "offer-message", parameters: ["to"] };
/// The weekly SMS with news of the place where a household lives.
pub const WEEKLY_SUMMARY: MessageTemplate<5> =
    MessageTemplate { name: "week", key: "week-message", parameters: ["place", "open", "became", "to", "stop"] };
/// Tells somebody who follows a matter that it has moved on.
pub const MATTER_PROGRESS: MessageTemplate<4> =
    MessageTemplate { name: "matter", key: "follow-message", parameters: ["title", "state", "to", "stop"] };
/// Announces an informal meeting (talk).
pub const INFORMAL_MEETING_ANNOUNCED: MessageTemplate<5> =
    MessageTemplate { name: "talk.called", key: "talk-message", parameters: ["place", "when", "venue", "to", "stop"] };
/// Announces a formal meeting, or a change of its agenda.
pub const FORMAL_MEETING_ANNOUNCED: MessageTemplate<6> = MessageTemplate {
    name: "talk.formal",
    key: "meeting-message",
    parameters: ["place", "when", "venue", "body", "to", "stop"],
};
/// Says that an informal meeting (talk) is postponed or cancelled.
pub const INFORMAL_MEETING_CALLED_OFF: MessageTemplate<4> =
    MessageTemplate { name: "talk.off", key: "talk-message-off", parameters: ["place", "when", "state", "to"] };
/// The SMS that says somebody took over a roster shift (turn) that its holder had offered to give up.
pub const SHIFT_TAKEN_OVER: MessageTemplate<2> =
    MessageTemplate { name: "reminder.relieved", key: "roster-relieved", parameters: ["day", "task"] };
/// The SMS that alerts the staff on duty to a new danger report.
pub const DANGER_ALERT: MessageTemplate<4> =
    MessageTemplate { name: "danger.new", key: "danger-message", parameters: ["place", "kind", "time", "to"] };
/// The SMS that alerts the staff on duty to a danger report whose deadline has passed.
pub const DANGER_OVERDUE_ALERT: MessageTemplate<4> =
    MessageTemplate { name: "danger.late", key: "danger-message-late", parameters: ["place", "kind", "time", "to"] };
/// The SMS that alerts the staff on duty to several danger reports at once.
pub const MULTIPLE_DANGERS_ALERT: MessageTemplate<2> =
    MessageTemplate { name: "danger.many", key: "danger-message-many", parameters: ["n", "to"] };
/// The weekly message with the number of overdue duties.
pub const OVERDUE_DUTIES_DIGEST: MessageTemplate<1> =
    MessageTemplate { name: "digest", key: "digest-message", parameters: ["n"] };
/// The daily message with the numbers of new needs, other new tasks and overdue duties.
pub const NEW_WORK_DIGEST: MessageTemplate<4> = MessageTemplate {
    name: "digest.daily",
    key: "digest-daily-message",
    parameters: ["needs", "others", "late", "to"],
};
/// Tells a member of staff that a bill is waiting for them.
pub const PENDING_BILL_REMINDER: MessageTemplate<2> =
    MessageTemplate { name: "digest.bill", key: "bill-message", parameters: ["place", "to"] };
/// Tells the county of a fault of the service, without naming it.
pub const OPERATING_FAULT_NOTICE: MessageTemplate<1> =
    MessageTemplate { name: "digest.fault", key: "health-message", parameters: ["to"] };
/// The SMS that reminds a person of their upcoming roster shift.
pub const SHIFT_REMINDER: MessageTemplate<3> =
    MessageTemplate { name: "reminder", key: "roster-reminder", parameters: ["day", "task", "spot"] };

impl<const N: usize> MessageTemplate<N> {
    /// Builds a message to `phone`. `values` are in the order of the parameters.
    pub fn build_message(self, w: &Locale, phone: &str, values: [&str; N]) -> TextMessage {
        let pairs = || self.parameters.into_iter().zip(values);
        let filled: Vec<(&str, MessageArg)> =
            pairs().map(|(name, value)| (name, MessageArg::Text(value.to_owned()))).collect();
        TextMessage {
            to: phone.to_owned(),
            text: w.with_released_terms().translate_with_args(self.key, &filled),
            kind: self.name.to_owned(),
            language: w.lang.tag().to_owned(),
            parameters: pairs().map(|(name, value)| (name.to_owned(), value.to_owned())).collect(),
            ..TextMessage::default()
        }
    }
}
