//! Sets up which body may decide each demo matter: the committee's answer to what is to be decided, and
//! each village's authorisation of its representatives.

use super::matter_run::MatterSimulation;
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::decide::authorisation::{self, Authorisation, AuthorisationScope};
use civic::decide::competence::{DecidingBodyAnswerRound, DecidingBodyAnswers};
use civic::people::place::PlaceKind;
use civic::record::AuditVerb;
use civic::rules::{DecisionBody, DecisionSubject};
use civic::stage::MatterKind;
use civic::time::Timestamp;

impl MatterSimulation<'_> {
    /// What the committee answers when it wants `body` to decide the matter.
    pub(super) fn choose_affair(&self, body: DecisionBody) -> DecisionSubject {
        let is_village = self.village.place.kind == PlaceKind::Village;

        match (body, self.matter.kind) {
            (DecisionBody::CollectiveAssembly, _) => DecisionSubject::CollectiveProperty,
            (DecisionBody::OwnersAssembly, _) => DecisionSubject::CommonParts,
            (_, MatterKind::Works) => DecisionSubject::Construction,
            (_, MatterKind::Rule) if self.matter.place == self.village.place.id => DecisionSubject::Rules,
            (_, MatterKind::Allocation) if is_village => DecisionSubject::CollectiveIncome,
            _ => DecisionSubject::Other,
        }
    }

    /// Records the committee's answer to what is to be decided, before the matter's first meeting.
    pub(super) fn record_which_body_decides(&self, book: &mut WriteQueue, body: DecisionBody) -> Result<()> {
        if !book.answered_matters.insert(self.matter.id) {
            return Ok(());
        }

        let affair = self.choose_affair(body);
        let reason = match affair {
            DecisionSubject::CollectiveProperty => Some("要动用集体经济组织的地和积累。"),
            DecisionSubject::CommonParts => Some("要动的是小区业主共有的地方。"),
            _ => None,
        };

        let at = self.last_event_at();
        book.run_with_isolated_rng_and_state(|book| {
            let round = DecidingBodyAnswerRound {
                id: book.new_id(at),
                matter: self.matter.id,
                round: 1,
                answers: DecidingBodyAnswers { affair, whole_village: body != DecisionBody::GroupMeeting, levy: false },
                reason: reason.map(str::to_owned),
                answered_on: self.world.when.zone.local_day_of(at),
            };
            book.queue_insert(&round, AuditVerb::Create, self.committee_actor(), at);
            Ok(())
        })
    }

    /// Returns the village's authorisation, creating it at `at` if no earlier matter needed it.
    pub(super) fn ensure_authorisation(&self, book: &mut WriteQueue, at: Timestamp) -> Result<Authorisation> {
        let (village, today) = (self.village.place.id, self.world.when.today);
        if !book.authorisations.contains_key(&village) {
            book.run_with_isolated_rng_and_state(|book| {
                let (affair, minutes) = match self.village.place.kind {
                    PlaceKind::Community => (DecisionSubject::Rules, "居民会议记录本"),
                    _ => (DecisionSubject::CollectiveIncome, "村民会议记录本"),
                };
                let affairs = [DecisionSubject::Construction, affair, DecisionSubject::Other];
                let given_on = today.plus_days(-200);
                let document = minutes.to_owned();
                let grant =
                    AuthorisationScope { affairs: affairs.to_vec(), given_on, until: given_on.plus_years(3), document };
                let given = authorisation::grant_authorisation(book.new_id(at), village, grant, &affairs, today)
                    .allowed("an authorisation")?;
                book.queue_insert(&given, AuditVerb::Create, self.committee_actor(), at);
                book.authorisations.insert(village, given);
                Ok(())
            })?;
        }
        book.authorisations.get(&village).cloned().context("the village's authorisation")
    }
}
