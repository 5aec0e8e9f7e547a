//! The lines that Open311 adds to a referral history: where a need came from, and its status in an office's own system.

use crate::{Locale, Result};
use civic::id::OrganisationId;
use civic::intake::need::{Need, SubmissionChannel};
use civic::intake::open311::inbound::{InboundRequest, RequestNote};
use civic::intake::open311::outbound::{OutboundRequest, OutboundState};
use civic::time::Day;
use store::Tx;
use store::intake::open311::{inbound, outbound};
use uuid::Uuid;

/// A date, a sentence, and an optional quotation.
type HistoryLine = (Day, String, Option<String>);

/// The Open311 exchanges of one need or fault.
#[derive(Clone, Debug, Default)]
pub struct Open311History {
    /// The partner's ticket that the need came from, the sender's name, and the date.
    origin: Option<(InboundRequest, String, Day)>,
    notes: Vec<RequestNote>,
    /// Whether the answer is withheld from the partner, because the need is a complaint or dispute.
    withheld: bool,
    /// The live outbound request to the responsible office.
    sent: Option<OutboundRequest>,
}

impl Open311History {
    /// Loads the Open311 exchanges of the matter or fault `subject`, for which `office` is responsible.
    pub(crate) fn load(tx: &mut Tx<'_>, subject: Uuid, office: Option<OrganisationId>) -> Result<Self> {
        let Some(office) = office else { return Ok(Self::default()) };
        let sent = outbound::list_by_matter_or_fault(tx, subject)?
            .into_iter()
            .find(|one| one.organisation == office && one.needs_sending_or_polling());
        Ok(Self { sent, ..Self::default() })
    }

    /// Adds the inbound ticket from which the need came, if any.
    pub(crate) fn add_originating_ticket(&mut self, tx: &mut Tx<'_>, need: &Need) -> Result<()> {
        if need.via == SubmissionChannel::Partner
            && let Some(request) = inbound::find_by_need(tx, need.id)?
        {
            let sender = tx.get(request.organisation)?.name;
            self.notes = inbound::list_notes(tx, request.id)?;
            self.withheld = need.is_confidential();
            self.origin = Some((request, sender, need.raised));
        }
        Ok(())
    }

    /// Removes everything that is not public. A ticket number could identify the caller.
    pub(crate) fn redact_private_data(&mut self) {
        *self =
            Self { sent: self.sent.take().map(|one| OutboundRequest { reference: None, ..one }), ..Self::default() };
    }

    /// Builds the history lines about the partner's ticket that the need came from.
    pub(crate) fn describe_inbound_ticket(&self, w: &Locale) -> Vec<HistoryLine> {
        let Some((request, sender, day)) = &self.origin else { return Vec::new() };
        let number = request.external_id.as_ref().map(|id| w.t1("open311-number", "id", id));
        let came = if self.withheld { "open311-came-withheld" } else { "open311-came" };
        let mut lines = vec![(*day, w.t1(came, "who", sender), number)];
        lines.extend((!request.located).then(|| (*day, w.t("open311-not-located"), None)));
        let notes = self.notes.iter().filter(|note| note.text.is_some());
        lines.extend(notes.map(|note| (note.day, w.t1("open311-noted", "who", sender), note.text.clone())));
        lines
    }

    /// Builds the history line that gives the request's status in the office's own system.
    pub(crate) fn describe_outbound_status(&self, office: &str, w: &Locale) -> Option<HistoryLine> {
        let one = self.sent.as_ref()?;
        let key = match (one.state, one.attempt.problem) {
            (OutboundState::Waiting, None) => "open311-sending",
            (OutboundState::Waiting, Some(_)) => "open311-not-sent",
            (OutboundState::Untracked, _) | (_, Some(_)) => "open311-no-news",
            (_, None) => "open311-sent",
        };
        let number = one.reference.as_ref().filter(|_| one.state == OutboundState::Sent);
        Some((one.day, w.t1(key, "who", office), number.map(|id| w.t1("open311-number", "id", id))))
    }
}
