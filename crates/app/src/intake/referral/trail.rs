//! Shows which body is responsible for a need or a fault, and its routing history. Shared by receipt pages, matter
//! pages, the API and the handlers' pages.

use crate::intake::open311::history::Open311History;
use crate::{Locale, Result};
use askama::Template;
use civic::id::{FileId, OrganisationId};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{Need, NeedEntryPoint, NeedState};
use civic::intake::referral::{HandlingParty, ReferralStep, ReferralStepKind};
use civic::lifecycle::matter::Matter;
use civic::manage::inspection::Inspection;
use civic::manage::inspection::InspectionState;
use civic::people::organisation::Organisation;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::intake::{referral, remit};
use uuid::Uuid;

/// The routing history of one need or fault: its referral steps, with the offices that they name.
#[derive(Clone, Debug, Default)]
pub struct ReferralHistory {
    steps: Vec<ReferralStep>,
    offices: Vec<Organisation>,
    open: bool,
    /// For a need that is not yet triaged, the office that the routing table assigns to it.
    expected: Option<Organisation>,
    /// The name of a responsible organisation that is not registered in the system, as the village committee typed it.
    typed: Option<String>,
    open311: Open311History,
    /// The path that serves the steps' photos. Public pages have none.
    photo_path: Option<String>,
    /// `None` for a need.
    fault_state: Option<InspectionState>,
}

#[derive(Template)]
#[template(path = "intake/referral/trail.html")]
struct ReferralHistorySection {
    heading: String,
    says: Vec<String>,
    /// URL of the office's page, and its name and contact.
    office: Option<(String, String)>,
    steps: Vec<ReferralStepView>,
}

struct ReferralStepView {
    day: String,
    say: String,
    photo: Option<String>,
    reason: Option<String>,
}

impl ReferralHistory {
    fn load(tx: &mut Tx<'_>, subject: Uuid, open: bool) -> Result<Self> {
        let steps = referral::list_steps(tx, subject)?;
        let mut offices: Vec<Organisation> = Vec::new();
        for id in steps.iter().flat_map(|step| [step.from.organisation(), step.organisation]).flatten() {
            if offices.iter().all(|known| known.id != id) {
                offices.push(tx.get(id)?);
            }
        }
        let open311 =
            Open311History::load(tx, subject, steps.last().filter(|_| open).and_then(|last| last.organisation))?;
        Ok(Self { steps, offices, open, open311, ..Self::default() })
    }

    /// Loads the routing history shown to the resident and the handlers. A complaint or a dispute has no steps.
    pub fn load_for_need(tx: &mut Tx<'_>, need: &Need, living: &Matter) -> Result<Self> {
        if need.is_confidential() || need.state == NeedState::Withdrawn {
            let mut trail = Self::default();
            // Add the partner's ticket, because staff can reach a hotline caller only through its number.
            trail.open311.add_originating_ticket(tx, need)?;
            return Ok(trail);
        }
        // An accusation about the road's money is nothing for the road station.
        let accuses = need.what.as_ref().is_some_and(|what| importers::cues::find_named_post(what, &[]).is_some());
        let expected = match need
            .category
            .filter(|_| need.state == NeedState::Raised && need.door != NeedEntryPoint::Idea && !accuses)
        {
            Some(category) => remit::find_responsible_office(tx, category, need.place)?,
            None => None,
        };
        let trail =
            Self { expected, typed: need.referred_to.clone(), ..Self::load(tx, living.id.uuid(), need.is_open())? };
        // If the need was merged into another matter, hide the unpublished referral reasons: they may quote the
        // resident who first reported that matter.
        let mut trail = if need.matter == living.id { trail } else { trail.without_private_reasons() };
        trail.open311.add_originating_ticket(tx, need)?;
        Ok(trail)
    }

    /// Loads the public routing history. `needs` are the needs of the public matter.
    pub fn load_for_matter(tx: &mut Tx<'_>, matter: &Matter, needs: &[Need]) -> Result<Self> {
        if needs.is_empty() {
            return Ok(Self::default());
        }
        let typed = needs.iter().filter(|one| one.is_public()).find_map(|one| one.referred_to.clone());
        Ok(Self { typed, ..Self::load(tx, matter.id.uuid(), needs.iter().any(Need::is_open))? }
            .without_private_reasons())
    }

    /// Loads the routing history shown to the fault's reporter and the handlers.
    pub fn load_for_fault(tx: &mut Tx<'_>, fault: &Inspection) -> Result<Self> {
        Ok(Self { fault_state: Some(fault.state), ..Self::load(tx, fault.id.uuid(), fault.is_open())? })
    }

    /// Drops the referral reasons that were given before the matter became public.
    pub fn without_private_reasons(mut self) -> Self {
        self.steps.iter_mut().filter(|step| !step.public).for_each(|step| (step.reason, step.photo) = (None, None));
        self.open311.redact_private_data();
        self
    }

    #[must_use]
    pub fn with_photo_path(self, path: String) -> Self {
        Self { photo_path: Some(path), ..self }
    }

    /// The photo of the step with the number `nth`.
    pub fn find_photo(&self, nth: &str) -> Option<FileId> {
        self.steps.iter().find(|step| nth.parse() == Ok(step.nth))?.photo
    }

    pub fn steps(&self) -> &[ReferralStep] {
        &self.steps
    }

    /// Finds an office among those named in the referral steps.
    pub fn find_office(&self, id: Option<OrganisationId>) -> Option<&Organisation> {
        self.offices.iter().find(|one| Some(one.id) == id)
    }

    /// The office that owes the answer; `None` if the committee owes it or the ticket is closed.
    pub fn responsible_office(&self) -> Option<&Organisation> {
        self.find_office(self.steps.last().filter(|_| self.open)?.organisation)
    }

    /// A hint for the triage. It rests on a guessed category, so no slip names it and no form presets it.
    pub fn guessed_office(&self) -> Option<&Organisation> {
        self.expected.as_ref().filter(|_| self.offices.is_empty())
    }

    /// The level that an open ticket was escalated to, if any.
    pub fn escalation_level(&self) -> Option<GovernmentLevel> {
        self.steps.last().map(|last| last.rung).filter(|rung| self.open && *rung != GovernmentLevel::Village)
    }

    /// The name of the responsible party, formatted for the beginning of a sentence.
    fn handling_body_name(&self, party: HandlingParty, w: &Locale) -> String {
        match party {
            HandlingParty::Desk(desk) => w.t(&format!("referral-party-{}", desk.as_str())),
            HandlingParty::Organisation(id) => {
                self.find_office(Some(id)).map(|one| one.name.clone()).unwrap_or_default()
            }
        }
    }

    /// The name of the body that answered on `day`.
    pub fn answerer_name(&self, day: Day, w: &Locale) -> String {
        let step = self.steps.iter().rfind(|step| step.step == ReferralStepKind::Answered && step.day == day);
        self.handling_body_name(step.map_or(HandlingParty::COMMITTEE, |step| step.from), w)
    }

    /// The sentence that says who must answer by `day`.
    pub fn format_deadline_sentence(&self, day: String, w: &Locale) -> String {
        match self.responsible_office() {
            Some(office) => w.t2("referral-due", "who", &office.name, "day", day),
            None => w.t1("place-answer-due", "day", day),
        }
    }

    /// A sentence with the latest progress, or else the responsible office.
    pub fn format_responsible_sentence(&self, w: &Locale) -> Option<String> {
        let is_progress = |last: &&ReferralStep| {
            matches!(last.step, ReferralStepKind::Received | ReferralStepKind::OnTheWay)
                || (last.step == ReferralStepKind::Repaired && !self.open)
        };
        if let Some(last) = self.steps.last().filter(is_progress) {
            return Some(self.build_step_view(last, w, last.day).say);
        }
        self.responsible_office().map(|office| w.t1("referral-lies", "who", &office.name))
    }

    /// A fault is answered when its repair is arranged, each time that this changes, and when it is mended.
    fn find_step_key(&self, step: &ReferralStep) -> String {
        let mut answers =
            self.steps.iter().filter(|other| other.step == ReferralStepKind::Answered).map(|other| other.nth);
        let is_first = answers.clone().next() == Some(step.nth);
        let is_last = answers.next_back() == Some(step.nth);

        match (step.step, self.fault_state) {
            (ReferralStepKind::Answered, Some(InspectionState::Mended)) if is_last => "referral-say-mended".to_owned(),
            (ReferralStepKind::Answered, Some(_)) if !is_first => "referral-say-answered-again".to_owned(),
            (kind, _) => format!("referral-say-{}", kind.as_str()),
        }
    }

    fn build_step_view(&self, step: &ReferralStep, w: &Locale, today: Day) -> ReferralStepView {
        let to = match (step.step, self.find_office(step.organisation)) {
            (ReferralStepKind::Climbed, _) => w.enum_label(step.rung),
            (_, Some(office)) => office.name.clone(),
            (_, None) => w.t("work-who-committee"),
        };
        ReferralStepView {
            day: w.format_day(&step.day, &today),
            say: w.t2(&self.find_step_key(step), "from", self.handling_body_name(step.from, w), "to", to),
            reason: step.reason.clone().map(|text| {
                if step.step == ReferralStepKind::Handed { w.t1("matter-reason", "text", text) } else { text }
            }),
            photo: step.photo.and(self.photo_path.as_ref()).map(|path| format!("{path}?step={}", step.nth)),
        }
    }

    /// Renders the routing history as a page section. Empty while only the committee is involved.
    pub fn render_html(&self, w: &Locale, today: Day) -> Result<String> {
        let untouched = self.open && self.offices.is_empty();
        let says = [
            self.typed.as_ref().filter(|_| untouched).map(|name| w.t1("referral-typed", "who", name)),
            self.escalation_level().map(|rung| w.t1("referral-above", "who", w.enum_label(rung))),
        ];
        let link = |office: &Organisation| {
            let parts: Vec<&str> =
                [Some(office.name.as_str()), office.contact.as_deref()].into_iter().flatten().collect();
            (format!("/organisations/{}", office.id), w.join_list(&parts))
        };
        let line = |(day, say, reason)| ReferralStepView { day: w.format_day(&day, &today), say, reason, photo: None };
        let sent = self
            .responsible_office()
            .and_then(|office| self.open311.describe_outbound_status(&office.name, w))
            .map(line);
        let steps = self.steps.iter().map(|step| self.build_step_view(step, w, today));
        let part = ReferralHistorySection {
            heading: w.t(if self.open { "referral-where" } else { "referral-where-done" }),
            says: says.into_iter().flatten().collect(),
            office: self.responsible_office().map(link),
            steps: self.open311.describe_inbound_ticket(w).into_iter().map(line).chain(steps).chain(sent).collect(),
        };
        if part.says.is_empty() && part.steps.is_empty() {
            return Ok(String::new());
        }
        part.render().map_err(|error| crate::Error::Internal(error.to_string()))
    }
}
