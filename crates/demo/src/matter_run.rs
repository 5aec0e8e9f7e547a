//! Generates the history of one demo matter, from the need to the posted resolution. Each step goes through `civic`, as
//! the handlers do; a refusal aborts the generator.

use super::base_data::pick_resident_with_phone;
use super::corpus::body::AssociationBranch;
use super::corpus::narrative::MatterNarrative;
use super::corpus::phrase::{
    CONFIDENTIAL_COMPLAINT_TEXTS, PRIVATE_DISPUTE_TEXTS, REASONS_FOR_DECLINING, REFERRAL_REPLY_TEXTS,
};
use super::rng::SeededRng;
use super::sheet::StoredMedia;
use super::world::{CountyModel, Hamlet, StaffMember, Township, Village};
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::decide::meeting::{self, InformalMeetingFormat, Meeting};
use civic::decide::option::{self, OptionForm, TopicOption};
use civic::decide::point::{self, DiscussionPoint, DiscussionPointOutcome};
use civic::decide::promise::source::PromiseTerms;
use civic::decide::topic::{self, Topic, TopicForm};
use civic::id::PlaceId;
use civic::intake::answer::{self, AnswerDelivery, AnswerDeliveryState, ReplyChannel};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{
    self, AdoptionDecision, AffectedHouseholds, AnswerForm, NameDisclosure, Need, NewNeedInput, PriorityReason,
    ReplyDeadline, SubmissionChannel, TriageDecision, TriageForm,
};
use civic::lifecycle::matter::{self, Category, Matter};
use civic::people::consent::{self, Consent, ConsentInput, ConsentKind, ConsentMethod};
use civic::people::roll_import::RegisteredResident;
use civic::record::{Actor, AuditVerb};
use civic::stage::{MatterProgress, StageCondition};
use civic::time::{Day, Timestamp};
use store::UnitOfWork;

const ORDINARY_WORKDAYS: u32 = 6;

/// The state of one demo matter while its history is generated.
pub(super) struct MatterSimulation<'w> {
    pub(super) world: &'w CountyModel,
    pub(super) village: &'w Village,
    pub(super) hamlet: &'w Hamlet,
    /// The matter's texts.
    pub(super) story: &'w MatterNarrative,
    /// The number of households affected.
    pub(super) households: u32,
    pub(super) matter: Matter,
    /// The matter's needs. A need that was first raised as a separate matter comes with that matter.
    pub(super) needs: Vec<(Need, Option<Matter>)>,
    pub(super) topic: Option<Topic>,
    pub(super) options: Vec<TopicOption>,
    /// The consents given for the needs.
    consents: Vec<Consent>,
    /// The number of attendees and of eligible voters at the meeting that decided the matter.
    pub(super) came: Option<(i64, i64)>,
    /// The photo of a signed sheet, once one was attached.
    pub(super) paper: Option<StoredMedia>,
    last: Timestamp,
}

/// How a need is submitted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NeedSubmissionChannel {
    /// A randomly chosen channel.
    Anyhow,
    /// Submitted on the website by a signed-in resident.
    Site,
    /// Submitted on the website by a signed-in resident who asks for a reply by text message.
    Message,
    /// Submitted anonymously on the website.
    Unnamed,
    /// Told to the facilitator during a home visit; the answer comes on a printed list.
    Visit,
    /// Told to the facilitator; the answer comes by phone.
    Phone,
    /// Submitted anonymously on paper, through the suggestion box.
    Paper,
    /// Told to the facilitator at a meeting.
    Meeting,
    /// On the site, by the resident whom a demo visitor can play.
    Own,
    /// Told to the facilitator by the elderly resident whom a demo visitor can play.
    Elder,
    /// Submitted in confidence, as a private dispute or a complaint.
    Private(TriageDecision),
}

impl<'w> MatterSimulation<'w> {
    /// Starts a matter with a resident's need.
    pub(super) fn from_need(
        book: &mut WriteQueue,
        world: &'w CountyModel,
        village: &'w Village,
        hamlet: &'w Hamlet,
        story: &'w MatterNarrative,
        on: Day,
        said: NeedSubmissionChannel,
    ) -> Result<Self> {
        let at = world.when.timestamp_capped_at_now(on, random_hour(book, 8, 19), random_minute(book));
        let range = i32::from(*story.households.start())..=i32::from(*story.households.end());
        let most = i32::try_from(hamlet.homes.len()).unwrap_or(i32::MAX).max(2);
        let households = u32::try_from(book.draw.random_int_in_range(range).min(most)).unwrap_or(2);
        let matter = matter::create_matter_for_need(book.new_id(at), hamlet.place.id, world.when.zone.local_day_of(at));
        let mut course = Self {
            world,
            village,
            hamlet,
            story,
            households,
            matter,
            needs: Vec::new(),
            topic: None,
            options: Vec::new(),
            consents: Vec::new(),
            came: None,
            paper: None,
            last: at,
        };
        let matter = course.matter.clone();
        let need = course.submit_need(book, &matter, 0, said, at)?;
        course.needs.push((need, None));
        Ok(course)
    }

    /// Starts a matter that the committee opens itself.
    pub(super) fn from_committee(
        book: &mut WriteQueue,
        world: &'w CountyModel,
        village: &'w Village,
        hamlet: &'w Hamlet,
        story: &'w MatterNarrative,
        on: Day,
    ) -> Result<Self> {
        let at = world.when.timestamp_capped_at_now(on, 9, 30);
        let households = u32::from(*story.households.start());
        let number = book.next_public_number(&village.abbreviation, on.year());
        let matter =
            matter::create_public_matter(book.new_id(at), hamlet.place.id, &story.title, &[story.category], number, on)
                .allowed("a matter of the committee")?;
        book.queue_insert(&matter, AuditVerb::Create, village.committee.to_audit_actor(), at);
        Ok(Self {
            world,
            village,
            hamlet,
            story,
            households,
            matter,
            needs: Vec::new(),
            topic: None,
            options: Vec::new(),
            consents: Vec::new(),
            came: None,
            paper: None,
            last: at,
        })
    }

    /// The committee as an actor.
    pub(super) fn committee_actor(&self) -> Actor {
        self.village.committee.to_audit_actor()
    }

    pub(super) fn mirror_matter(&mut self, book: &mut WriteQueue, after: Option<Matter>, actor: Actor, at: Timestamp) {
        book.mirror(&mut self.matter, after, actor, at);
    }

    /// Completes the stages for which `condition` was the last unmet condition.
    pub(super) fn advance_stages(
        &mut self,
        book: &mut WriteQueue,
        condition: StageCondition,
        progress: &MatterProgress,
        actor: Actor,
    ) {
        let met = progress.met_conditions(&self.matter, self.world.when.zone.local_day_of(self.last));
        if let Some((after, verb)) = self.matter.finish_stages_awaiting(condition, &met) {
            self.matter = after;
            book.queue_update(&mut self.matter, verb, actor, self.last);
        }
    }

    /// The township above the village.
    pub(super) fn township(&self) -> Result<&'w Township> {
        let township = self.world.townships.iter().find(|town| self.village.path.contains(&town.place.id));
        township.context("the township of a village")
    }

    /// Advances the matter's clock to the given time, clamped to after the previous event and no later than now.
    pub(super) fn advance_clock_to(&mut self, day: Day, hour: i8, minute: i8) -> (Timestamp, Day) {
        let at = self
            .world
            .when
            .timestamp_capped_at_now(day, hour, minute)
            .max(self.last.plus_seconds(60))
            .min(self.world.when.now);
        self.last = at;
        (at, self.world.when.zone.local_day_of(at))
    }

    /// The time of the latest event.
    pub(super) fn last_event_at(&self) -> Timestamp {
        self.last
    }

    /// Moves the matter's clock forward to `at`, if that is later.
    pub(super) fn advance_clock_if_later(&mut self, at: Timestamp) {
        self.last = self.last.max(at);
    }

    /// Another resident raises the same need. It becomes a separate matter until somebody merges it.
    pub(super) fn raise_duplicate_need(
        &mut self,
        book: &mut WriteQueue,
        on: Day,
        said: NeedSubmissionChannel,
    ) -> Result<()> {
        let (hours, minutes) = (random_hour(book, 8, 20), random_minute(book));
        let at = self.world.when.timestamp_capped_at_now(on, hours, minutes).max(self.last);
        self.last = at;
        let matter = matter::create_matter_for_need(
            book.new_id(at),
            self.hamlet.place.id,
            self.world.when.zone.local_day_of(at),
        );
        let need = self.submit_need(book, &matter, self.needs.len(), said, at)?;
        self.needs.push((need, Some(matter)));
        Ok(())
    }

    /// The committee merges the duplicates into the first matter.
    pub(super) fn merge_duplicates(&mut self, book: &mut WriteQueue, on: Day) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 10, 20);
        let actor = self.committee_actor();
        for (need, own) in &mut self.needs {
            let Some(own) = own.as_mut().filter(|own| own.merged_into.is_none()) else { continue };
            let merge = matter::merge_matters(own, &self.matter, &[]).allowed("a merge")?;
            *own = merge.merged;
            book.queue_update(own, AuditVerb::Merge, actor, at);
            self.matter = merge.survivor;
            book.queue_update(&mut self.matter, AuditVerb::Merge, actor, at);
            *need = need.mark_merged().allowed("the need of a merged matter")?;
            book.queue_update(need, AuditVerb::Merge, actor, at);
        }
        Ok(())
    }

    fn submit_need(
        &mut self,
        book: &mut WriteQueue,
        matter: &Matter,
        saying: usize,
        said: NeedSubmissionChannel,
        at: Timestamp,
    ) -> Result<Need> {
        let today = self.world.when.zone.local_day_of(at);
        let private = matches!(said, NeedSubmissionChannel::Private(_));
        let words = match said {
            NeedSubmissionChannel::Private(TriageDecision::LegalChannel) => {
                *book.draw.pick_random_item(CONFIDENTIAL_COMPLAINT_TEXTS)?
            }
            NeedSubmissionChannel::Private(_) => *book.draw.pick_random_item(PRIVATE_DISPUTE_TEXTS)?,
            _ => self.story.says.get(saying % self.story.says.len().max(1)).unwrap_or(&self.story.title),
        };
        let said = match said {
            NeedSubmissionChannel::Private(TriageDecision::LegalChannel) => NeedSubmissionChannel::Unnamed,
            NeedSubmissionChannel::Private(_) => NeedSubmissionChannel::Phone,
            NeedSubmissionChannel::Anyhow => match book.draw.random_int_in_range(0..=99) {
                0..35 if !self.village.phones.is_empty() => NeedSubmissionChannel::Site,
                0..45 => NeedSubmissionChannel::Unnamed,
                45..70 => NeedSubmissionChannel::Visit,
                70..85 => NeedSubmissionChannel::Phone,
                85..93 => NeedSubmissionChannel::Paper,
                _ => NeedSubmissionChannel::Meeting,
            },
            said => said,
        };
        let phoned = match said {
            NeedSubmissionChannel::Site | NeedSubmissionChannel::Message => {
                pick_resident_with_phone(book, self.village)
            }
            NeedSubmissionChannel::Own => self.village.phones.first().cloned(),
            _ => None,
        };
        // If no resident of the village has a phone account, the channels that need a signed-in user cannot be used.
        let said = if phoned.is_none()
            && matches!(said, NeedSubmissionChannel::Site | NeedSubmissionChannel::Message | NeedSubmissionChannel::Own)
        {
            NeedSubmissionChannel::Phone
        } else {
            said
        };
        let helped = matches!(
            said,
            NeedSubmissionChannel::Visit
                | NeedSubmissionChannel::Phone
                | NeedSubmissionChannel::Paper
                | NeedSubmissionChannel::Meeting
                | NeedSubmissionChannel::Elder
        );
        let listed: Option<RegisteredResident> = match said {
            NeedSubmissionChannel::Site | NeedSubmissionChannel::Message | NeedSubmissionChannel::Own => {
                phoned.as_ref().map(|(_, listed)| listed.clone())
            }
            NeedSubmissionChannel::Elder => self.village.elder.clone(),
            NeedSubmissionChannel::Unnamed | NeedSubmissionChannel::Paper => None,
            _ => {
                let people: Vec<&RegisteredResident> =
                    self.hamlet.homes.iter().filter_map(|home| home.adults(today).next()).collect();
                Some((*book.draw.pick_random_item(&people)?).clone())
            }
        };
        let id = book.new_id(at);
        let helper = &self.village.facilitator;
        let resident = listed.as_ref().map(|listed| listed.resident.id);
        let way = if helped { ConsentMethod::Spoken } else { ConsentMethod::Site };
        let give = |book: &mut WriteQueue, kind, resident, helper| {
            let given = ConsentInput { kind, resident, need: Some(id), helper, way };
            consent::give_consent(book.new_id(at), given, at).allowed("a consent")
        };
        // A resident who has given a lasting consent to be helped by the facilitator is not asked for consent again.
        let standing = self.village.standing.as_ref().filter(|consent| helped && consent.resident == resident);
        let fresh = match (helped, standing) {
            (true, None) => Some(give(book, ConsentKind::HelperActs, resident, Some(helper.account))?),
            _ => None,
        };
        let (who, reply) = match said {
            NeedSubmissionChannel::Site | NeedSubmissionChannel::Own => (NameDisclosure::Named, ReplyChannel::Site),
            NeedSubmissionChannel::Message => (NameDisclosure::Named, ReplyChannel::Sms),
            NeedSubmissionChannel::Visit | NeedSubmissionChannel::Elder => {
                (NameDisclosure::Surname, ReplyChannel::PrintedList)
            }
            NeedSubmissionChannel::Phone => (NameDisclosure::Named, ReplyChannel::Phone),
            NeedSubmissionChannel::Meeting => (NameDisclosure::Named, ReplyChannel::PrintedList),
            NeedSubmissionChannel::Unnamed
            | NeedSubmissionChannel::Paper
            | NeedSubmissionChannel::Anyhow
            | NeedSubmissionChannel::Private(_) => (NameDisclosure::Anonymous, ReplyChannel::Slip),
        };
        let reply = if said == NeedSubmissionChannel::Site && book.draw.is_true_with_percent_chance(30) {
            ReplyChannel::Sms
        } else {
            reply
        };
        let phone = super::base_data::fake_phone_number(i64::from(book.draw.random_int_in_range(1000..=9999)));
        // The elderly resident's voice note is stored beside the facilitator's text. Occasionally a need from the site
        // has only a voice note.
        let spoken = said == NeedSubmissionChannel::Elder
            || (matches!(said, NeedSubmissionChannel::Site) && book.draw.is_true_with_percent_chance(25));
        let audio = match self.world.voices.as_slice() {
            voices if spoken && !private && !voices.is_empty() => {
                Some(book.draw.pick_random_item(voices)?.clone().queue_file_row(book, at))
            }
            _ => None,
        };
        let intake = NewNeedInput {
            desk: GovernmentLevel::Village,
            photo: None,
            point: None,
            category: None,
            door: need::NeedEntryPoint::Need,
            what: if audio.is_some() && said == NeedSubmissionChannel::Site { "" } else { words },
            audio,
            place: self.hamlet.place.id,
            spot: if private { "当面说过" } else { &self.story.spot },
            who,
            name: listed.as_ref().map_or("", |listed| listed.resident.name.as_str()),
            resident,
            show_surname: who != NameDisclosure::Anonymous && book.draw.is_true_with_percent_chance(40),
            help: helped.then_some((helper.account, standing.or(fresh.as_ref()))),
            reply,
            phone: if matches!(reply, ReplyChannel::Sms | ReplyChannel::Phone) { &phone } else { "" },
            affected: match self.households {
                0..=1 => Some(AffectedHouseholds::One),
                2..=12 => Some(AffectedHouseholds::Few),
                _ => Some(AffectedHouseholds::Hamlet),
            },
            same_as: self.matter.is_public().then_some(self.matter.id),
            via: match said {
                NeedSubmissionChannel::Visit | NeedSubmissionChannel::Elder => SubmissionChannel::Visit,
                NeedSubmissionChannel::Phone => SubmissionChannel::Phone,
                NeedSubmissionChannel::Paper => SubmissionChannel::Paper,
                NeedSubmissionChannel::Meeting => SubmissionChannel::Meeting,
                NeedSubmissionChannel::Site
                | NeedSubmissionChannel::Message
                | NeedSubmissionChannel::Own
                | NeedSubmissionChannel::Unnamed
                | NeedSubmissionChannel::Anyhow
                | NeedSubmissionChannel::Private(_) => SubmissionChannel::Site,
            },
            raised: None,
            survey: None,
        };
        let due = self.reply_deadline(today)?;
        let code = book.next_receipt_code();
        let need = need::raise_need(id, matter, code, &intake, due, at, today).allowed("a need")?;
        let actor = match (helped, phoned) {
            (true, _) => helper.to_audit_actor(),
            (false, Some((account, _))) => Actor { account: Some(account), role: None },
            (false, None) => Actor::ANONYMOUS_OR_SYSTEM,
        };
        book.queue_insert(matter, AuditVerb::Create, Actor::ANONYMOUS_OR_SYSTEM, at);
        book.queue_insert(&need, AuditVerb::Create, actor, at);
        let mut consents: Vec<Consent> = fresh.into_iter().collect();
        if need.show_surname {
            consents.push(give(book, ConsentKind::ShowSurname, need.resident, None)?);
        }
        if need.phone.is_some() {
            consents.push(give(book, ConsentKind::KeepPhone, need.resident, None)?);
        }
        for consent in &consents {
            book.queue_consent(consent, actor, at);
        }
        self.consents.extend(consents);
        Ok(need)
    }

    /// The deadline for answering a need raised on `today`.
    fn reply_deadline(&self, today: Day) -> Result<Option<ReplyDeadline>> {
        let rules = self.world.rules_in_force(&self.village.place_path_of(self.hamlet.place.id), today);
        let Some(reply) = rules.need_reply_period() else { return Ok(None) };
        let day = rules.period_end(today, reply.value);
        Ok(Some(ReplyDeadline { day, rule: reply.rule.id }))
    }

    /// The resident withdraws the need before anybody handles it; all personal data is erased.
    pub(super) fn withdraw_needs(&mut self, book: &mut WriteQueue, on: Day) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 12, 0);
        for (need, _) in &mut self.needs {
            *need = need.withdraw().allowed("taking a need back")?;
            book.queue_custom_update(need, Actor::ANONYMOUS_OR_SYSTEM, at, |uow, left| uow.save_erased_entity(left));
        }
        for mut consent in std::mem::take(&mut self.consents) {
            consent = consent.withdraw(at).allowed("a consent that ends")?;
            book.queue_update(&mut consent, AuditVerb::End, Actor::ANONYMOUS_OR_SYSTEM, at);
        }
        self.matter = self.matter.close(0).allowed("a matter that was taken back")?;
        book.queue_update(&mut self.matter, AuditVerb::Close, Actor::ANONYMOUS_OR_SYSTEM, at);
        Ok(())
    }

    /// The committee's public summary of the need: where it is and how many are affected.
    fn public_need_summary(&self) -> String {
        let (hamlet, spot, title) = (&self.hamlet.place.name, &self.story.spot, &self.story.title);
        let what = if title.starts_with(hamlet) {
            title.clone()
        } else if title.contains(spot) {
            format!("{hamlet}{title}")
        } else {
            format!("{hamlet}{spot}：{title}")
        };
        let many = self.households;
        match many % 3 {
            0 => format!("{what}。大约{many}户碰到。"),
            1 => format!("{what}。碰到的有{many}户。"),
            _ => format!("{what}。有{many}户天天碰到。"),
        }
    }

    /// The committee triages the first need.
    pub(super) fn triage_first_need(&mut self, book: &mut WriteQueue, on: Day, sorting: TriageDecision) -> Result<()> {
        let (hours, minutes) = (random_hour(book, 9, 16), random_minute(book));
        let (at, today) = self.advance_clock_to(on, hours, minutes);
        let public_text = self.public_need_summary();
        let pressing: &[PriorityReason] = match book.draw.random_int_in_range(0..=9) {
            0 => &[PriorityReason::Urgent],
            1..=3 => &[PriorityReason::Hard],
            4..=5 => &[PriorityReason::Worry],
            6 => &[PriorityReason::Hope],
            _ => &[],
        };
        let referred_to = match sorting {
            TriageDecision::Government => responsible_office(self.story.category),
            TriageDecision::Mediation => "村人民调解委员会",
            TriageDecision::LegalChannel => "镇综治中心",
            _ => "",
        };
        let own = [self.story.category];
        let categories: &[Category] = if sorting.is_public() { &own } else { &[] };
        let form = TriageForm {
            handed: None,
            sorting,
            title: &self.story.title,
            public_text: &public_text,
            categories,
            pressing,
            owner: self.village.committee.account,
            referred_to,
        };
        let number = sorting.is_public().then(|| book.next_public_number(&self.village.abbreviation, today.year()));
        let (need, _) = self.needs.first_mut().context("a need to sort")?;
        if sorting.is_public() {
            self.matter = self.matter.clone().with_place_and_kind(self.matter.place, self.story.kind);
        }
        let (sorted, matter) = need::triage_need(need, &self.matter, &form, number, today).allowed("sorting")?;
        *need = sorted;
        self.matter = matter;
        let actor = self.village.committee.to_audit_actor();
        book.queue_update(need, AuditVerb::Sort, actor, at);
        book.queue_update(&mut self.matter, AuditVerb::Sort, actor, at);
        Ok(())
    }

    /// The committee answers all open needs.
    pub(super) fn answer_needs(&mut self, book: &mut WriteQueue, on: Day, reply: ReplyKind) -> Result<()> {
        let (hours, minutes) = (random_hour(book, 9, 17), random_minute(book));
        let (at, today) = self.advance_clock_to(on, hours, minutes);
        let (text, adoption, reason) = reply.build_reply_and_decision(book, self.story)?;
        let actor = self.village.committee.to_audit_actor();
        for (need, _) in &mut self.needs {
            if !need.is_open() {
                continue;
            }
            let form = AnswerForm { reply: text, adoption, reason };
            let (answered, matter) = need::answer_need(need, &self.matter, &form, today).allowed("an answer")?;
            *need = answered;
            let promised = need.sorting == Some(TriageDecision::AtOnce);
            let clause = PromiseTerms::from_need_answer(need, &matter, None, Some(today.plus_days(5)), today)
                .ok()
                .filter(|_| promised);
            let about = matter.id;
            book.queue_custom_update(need, actor, at, move |uow, need| {
                uow.update(need, AuditVerb::Answer)?;
                clause.iter().try_for_each(|clause| {
                    store::decide::promise::source::sync_promise_with_answer(uow, clause, about).map(drop)
                })
            });
            if matter != self.matter {
                self.matter = matter;
                book.queue_update(&mut self.matter, AuditVerb::Answer, actor, at);
            }
            let mut answer = answer::create_answer_delivery(book.new_id(at), need).allowed("an answer on its way")?;
            book.queue_insert(&answer, AuditVerb::Create, actor, at);
            deliver_answer(book, self.world, &self.village.facilitator, need, &mut answer, at)?;
        }
        Ok(())
    }

    pub(super) fn close_matter(&mut self, book: &mut WriteQueue, on: Day) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 17, 10);
        let unanswered = self.needs.iter().filter(|(need, _)| need.is_open()).count();
        self.matter = self.matter.close(unanswered).allowed("closing a matter")?;
        let actor = self.committee_actor();
        book.queue_update(&mut self.matter, AuditVerb::Close, actor, at);
        Ok(())
    }

    /// The committee drafts a topic with two options.
    pub(super) fn draft_topic(&mut self, book: &mut WriteQueue, on: Day) -> Result<()> {
        let (at, today) = self.advance_clock_to(on, 15, 40);
        let topic = self.build_topic(book, at, today)?;
        book.queue_insert(&topic, AuditVerb::Create, self.committee_actor(), at);
        self.topic = Some(topic);
        self.add_options(book, at, today)
    }

    fn build_topic(&self, book: &mut WriteQueue, at: Timestamp, today: Day) -> Result<Topic> {
        let background = format!("{}\n看过现场：{}", self.public_need_summary(), self.story.answer);
        let (households, affected) =
            (self.households.to_string(), format!("{}附近{}户", self.story.spot, self.households));
        let title = format!("{}，怎么办", self.story.title);
        let form =
            TopicForm { title: &title, background: &background, affected_households: &households, affected: &affected };
        let need = self.needs.first().map(|(need, own)| (need, own.as_ref().unwrap_or(&self.matter)));
        topic::create_draft_topic(book.new_id(at), &self.matter, need, &form, today).allowed("a topic")
    }

    fn add_options(&mut self, book: &mut WriteQueue, at: Timestamp, today: Day) -> Result<()> {
        let actor = self.committee_actor();
        let topic = self.topic.as_ref().context("a topic with options")?;
        for choice in &self.story.options {
            let cost = choice.yuan.to_string();
            let form = OptionForm {
                title: &choice.title,
                cost: &cost,
                benefits: &choice.benefits,
                pays: &choice.pays,
                upkeep: &choice.upkeep,
                feasibility: &choice.feasible,
            };
            let option =
                option::add_option(book.new_id(at), topic, &self.options, &form, today).allowed("an option")?;
            book.queue_insert(&option, AuditVerb::Create, actor, at);
            self.options.push(option);
        }
        Ok(())
    }

    /// Creates a topic that is open for discussion from the start, with its options.
    pub(super) fn open_topic(&mut self, book: &mut WriteQueue, on: Day) -> Result<()> {
        let (at, today) = self.advance_clock_to(on, 16, 30);
        let actor = self.committee_actor();
        let draft = self.build_topic(book, at, today)?;
        let (topic, matter) = draft.publish(&self.matter, today).allowed("opening a topic")?;
        book.queue_insert(&topic, AuditVerb::Create, actor, at);
        self.matter = matter;
        book.queue_update(&mut self.matter, AuditVerb::Change, actor, at);
        self.topic = Some(topic);
        let (at, today) = self.advance_clock_to(on, 16, 50);
        self.add_options(book, at, today)
    }

    /// Drops the topic with a reason.
    pub(super) fn drop_topic(&mut self, book: &mut WriteQueue, on: Day, reason: &str) -> Result<()> {
        let (at, today) = self.advance_clock_to(on, 11, 0);
        let actor = self.village.committee.to_audit_actor();
        let topic = self.topic.as_mut().context("a topic to drop")?;
        *topic = topic.abandon(reason, today).allowed("dropping a topic")?;
        book.queue_update(topic, AuditVerb::End, actor, at);
        Ok(())
    }

    /// Announces an informal yard meeting (talk) for a future day.
    pub(super) fn announce_informal_meeting(
        &mut self,
        book: &mut WriteQueue,
        on: Day,
        held: Day,
        form: InformalMeetingFormat,
    ) -> Result<Meeting> {
        let (at, today) = self.advance_clock_to(on, 17, 0);
        let actor = self.village.facilitator.to_audit_actor();
        let mut talk =
            meeting::draft_informal_meeting(book.new_id(at), self.hamlet.place.id, vec![self.matter.id], form, at);
        book.queue_insert(&talk, AuditVerb::Create, actor, at);
        let venue = random_venue(book)?;
        talk = meeting::announce_informal_meeting(&talk, held, Some(INFORMAL_MEETING_START_MINUTE), Some(venue), today)
            .allowed("announcing a talk")?;
        book.queue_update(&mut talk, AuditVerb::Convene, actor, at);
        self.update_last_activity_time(book, at);
        Ok(talk)
    }

    /// Records an informal meeting (talk) that was held, with its points, their owners and deadlines.
    pub(super) fn record_informal_meeting(
        &mut self,
        book: &mut WriteQueue,
        held: Day,
        form: InformalMeetingFormat,
        then: DiscussionPointsSettled,
    ) -> Result<()> {
        let (at, today) = self.advance_clock_to(held, 21, 5);
        let actor = self.village.facilitator.to_audit_actor();
        let branch = self.nearest_association_branch().filter(|_| book.draw.is_true_with_percent_chance(35));
        let told =
            self.story.points.iter().map(|one| (one.said.clone(), one.taker.as_str(), one.days, one.came.as_str()));
        let asked = branch
            .map(|branch| (format!("能不能请{}{}", branch.name, branch.offers), branch.name, 10, "采纳，人来看过了"));
        let said: Vec<(String, &str, u8, &str)> = told.chain(asked).collect();
        let draft =
            meeting::draft_informal_meeting(book.new_id(at), self.hamlet.place.id, vec![self.matter.id], form, at);
        let (kept_by, venue) = (self.village.facilitator.name.clone(), random_venue(book)?);
        let kept = meeting::record_held_informal_meeting(&draft, today, kept_by, Some(venue), said.len(), today)
            .allowed("keeping a talk")?;
        book.queue_insert(&kept, AuditVerb::Create, actor, at);
        let mut points = Vec::new();
        for (text, taker, days, came) in said {
            let due = today.plus_days(i32::from(days));
            let point = point::create_discussion_point(&kept, book.new_id(at), None, text, at).allowed("a point")?;
            let point =
                point::assign_point_to_owner(&point, &kept, taker.to_owned(), Some(due)).allowed("taking a point")?;
            book.queue_insert(&point, AuditVerb::Create, actor, at);
            points.push((point, came, due));
        }
        self.mirror_matter(book, self.matter.mark_discussed(), actor, at);
        for (point, came, due) in &mut points {
            self.settle_discussion_point(book, point, came, *due, then)?;
        }
        Ok(())
    }

    fn settle_discussion_point(
        &self,
        book: &mut WriteQueue,
        point: &mut DiscussionPoint,
        came: &str,
        due: Day,
        then: DiscussionPointsSettled,
    ) -> Result<()> {
        let settled = match then {
            DiscussionPointsSettled::Settled => due.min(self.world.when.today),
            DiscussionPointsSettled::Some
                if due < self.world.when.today && book.draw.is_true_with_percent_chance(75) =>
            {
                due
            }
            DiscussionPointsSettled::Some => return Ok(()),
        };
        let at = self.world.when.timestamp_capped_at_now(settled, 18, 0).max(self.last);
        let (outcome, reason) = match came.strip_prefix("没采纳") {
            Some(why) => (DiscussionPointOutcome::NotAdopted, why),
            None => (DiscussionPointOutcome::Adopted, came.strip_prefix("采纳").unwrap_or(came)),
        };
        let reason = reason.trim_start_matches(['，', '：']);
        let reason = (!reason.is_empty()).then(|| reason.to_owned());
        *point = point::record_point_outcome(point, outcome, reason).allowed("settling a point")?;
        book.queue_update(point, AuditVerb::Change, self.village.committee.to_audit_actor(), at);
        Ok(())
    }

    /// An association's branch in the village or its township.
    fn nearest_association_branch(&self) -> Option<&'static AssociationBranch> {
        let code = self.village.place.code.to_string();
        let township = self.village.place.code.parent().map(|code| code.to_string()).unwrap_or_default();
        super::corpus::body::ASSOCIATION_BRANCHES.iter().find(|branch| branch.place == code || branch.place == township)
    }

    /// Updates the matter's last-activity time, for an event that does not change its row.
    pub(super) fn update_last_activity_time(&self, book: &mut WriteQueue, at: Timestamp) {
        let matter = self.matter.id;
        book.queue_unaudited_write(move |tx| store::lifecycle::matter::touch_last_activity(tx, matter, at));
    }

    /// Names what now exists, and lets the store derive the outcome. It changes the stored row only, so it must be the
    /// matter's last step.
    pub(super) fn name_result(&self, book: &mut WriteQueue, name: &str) {
        let id = self.matter.id;
        let name = name.to_owned();
        let actor = self.committee_actor();
        let at = self.last.plus_millis(1).min(self.world.when.now);
        let today = self.world.when.zone.local_day_of(at);

        book.queue_unaudited_write(move |tx| {
            let draw = &mut SeededRng::new(id.uuid().as_u64_pair().1 ^ 0x0483);
            let uow = &mut UnitOfWork::new(tx, actor, at, today, draw);
            let named = Matter { result_name: Some(name.clone()), ..uow.get(id)? };
            uow.update(&named, AuditVerb::Change)?;
            uow.derive_stages()
        });
    }

    /// The days of work that the households give to the matter's project.
    pub(super) fn workdays(&self) -> u32 {
        self.story.works.map_or(ORDINARY_WORKDAYS, |works| works.workdays)
    }

    /// The place for a meeting: the village if `whole_village` is set, otherwise the matter's hamlet.
    pub(super) fn meeting_place(&self, whole_village: bool) -> PlaceId {
        if whole_village { self.village.place.id } else { self.hamlet.place.id }
    }
}

/// How many of the points raised at an informal meeting (talk) get settled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DiscussionPointsSettled {
    /// All points are settled.
    Settled,
    /// Most points whose deadline has passed are settled; the rest are overdue.
    Some,
}

/// The kind of answer that the committee gives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReplyKind {
    /// The request is adopted.
    Yes,
    /// The request is declined, with a reason.
    No,
    /// The need is referred to the responsible office.
    HandedOn,
    /// The two parties will meet for mediation.
    Mediation,
    /// The need goes to a legal channel, outside the village.
    Legal,
}

impl ReplyKind {
    /// The answer's parts: the reply text, whether the request is adopted, and the reason for declining.
    fn build_reply_and_decision<'t>(
        self,
        book: &mut WriteQueue,
        story: &'t MatterNarrative,
    ) -> Result<(&'t str, Option<AdoptionDecision>, &'static str)> {
        Ok(match self {
            Self::Yes => (&story.answer, Some(AdoptionDecision::Adopted), ""),
            Self::No => {
                let why = *book.draw.pick_random_item(REASONS_FOR_DECLINING)?;
                ("你说的我们去看过了，是这样。这回先不做，为什么写在下面。", Some(AdoptionDecision::NotAdopted), why)
            }
            Self::HandedOn => (*book.draw.pick_random_item(REFERRAL_REPLY_TEXTS)?, Some(AdoptionDecision::Adopted), ""),
            Self::Mediation => {
                ("约好礼拜五下午在村部，两家都来，会长和老会计陪着坐下来说。有不方便先打电话。", None, "")
            }
            Self::Legal => ("你说的已经送到该管的地方，由他们查，村里不经手。查完他们直接答复你。", None, ""),
        })
    }
}

/// The start time of informal meetings (talks), in minutes after midnight.
pub(super) const INFORMAL_MEETING_START_MINUTE: u16 = 19 * 60 + 30;

fn random_venue(book: &mut WriteQueue) -> Result<String> {
    let venues = ["村部门口", "晒谷场", "理事会屋里", "大树底下", "会长家院子", "小卖部门口"];
    Ok((*book.draw.pick_random_item(&venues)?).to_owned())
}

fn random_hour(book: &mut WriteQueue, from: i32, until: i32) -> i8 {
    i8::try_from(book.draw.random_int_in_range(from..=until)).unwrap_or(9)
}
fn random_minute(book: &mut WriteQueue) -> i8 {
    i8::try_from(book.draw.random_int_in_range(0..=59)).unwrap_or(0)
}

/// The office responsible for a category that the village cannot handle itself.
fn responsible_office(category: Category) -> &'static str {
    match category {
        Category::Road | Category::Safety => "镇公路站",
        Category::Water | Category::Drainage | Category::Farming => "镇水利站",
        Category::Light => "供电所",
        Category::Care => "镇卫生院",
        _ => "镇便民服务中心",
    }
}

/// Delivers an answer by text message, phone or printed list within two days. Answers read by lookup code or on the
/// site arrive at once, and the most recent answers stay undelivered.
fn deliver_answer(
    book: &mut WriteQueue,
    world: &CountyModel,
    facilitator: &StaffMember,
    need: &mut Need,
    answer: &mut AnswerDelivery,
    answered: Timestamp,
) -> Result<()> {
    let day = world.when.zone.local_day_of(answered);
    let arrives = day.plus_days(book.draw.random_int_in_range(0..=2));
    if answer.state != AnswerDeliveryState::Waiting || arrives >= world.when.today {
        return Ok(());
    }
    let at = world.when.timestamp_capped_at_now(arrives, 18, 40).max(answered.plus_seconds(60));
    let actor = facilitator.to_audit_actor();
    *answer = match answer.channel {
        // Some text messages fail; those answers must be delivered in person.
        ReplyChannel::Sms if book.should_next_message_fail() => {
            answer.mark_sms_failed(arrives).allowed("a message that failed")?
        }
        ReplyChannel::Sms => answer.mark_sms_sent(arrives).allowed("a message")?,
        ReplyChannel::Phone => answer.mark_told_in_person(facilitator.account, arrives, arrives).allowed("a call")?,
        _ => answer.mark_delivered_on_paper(facilitator.account, arrives, arrives).allowed("a printed answer")?,
    };
    book.queue_update(answer, AuditVerb::Deliver, actor, at);
    if need.phone.is_some() && answer.is_delivered() {
        // Erase the phone number, which was given only for receiving the answer.
        *need = need.without_phone();
        book.queue_custom_update(need, actor, at, |uow, left| uow.save_with_erased_fields(left, &["phone"]));
    }
    Ok(())
}
