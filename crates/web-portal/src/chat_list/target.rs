//! The meeting, motion, matter or project for which a chat list is pasted: it determines whose names are matched, and
//! what is saved on confirmation.

use super::ChatListOf;
use app::decide::meeting::membership_required_to_vote;
use app::decide::meeting::writes::{self, AttendanceInput};
use app::{Error, Locale, OrRefuse, Result};
use civic::build::contribution::{self, Contribution, ContributionChannel, ContributionEntryMetadata, Giver};
use civic::build::project::Project;
use civic::decide::attendance::{AttendanceMode, AttendanceState};
use civic::decide::meeting::{Meeting, MeetingKind};
use civic::decide::motion::Motion;
use civic::decide::option::TopicOption;
use civic::decide::sounding::StrawPollSubject;
use civic::ground::Grounded;
use civic::id::{MeetingId, MotionId, PlaceId, ResidentId};
use civic::lifecycle::matter::{Matter, MatterStep};
use civic::people::notification::ActionOnBehalfKind;
use civic::people::place::{Place, find_village};
use civic::people::standing::{StaffRole, Visibility};
use civic::public::Public;
use civic::record::AuditVerb;
use civic::rules::{Rules, RulesInForce, VoteCountingMode};
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use importers::chat_list::{
    self as law, ChatList, ChatListContext, ChatListPreview, ChatListPurpose, ChatListRefusal, EntryClarification,
    EntryStatement, RegisteredAdult, ResidentNameIndex,
};
use std::collections::BTreeSet;
use std::sync::Arc;
use store::decide::{attendance, chat_list, option, roll, sounding};
use store::people::place;
use store::{Tx, UnitOfWork};
use uuid::Uuid;
use web::parts::notification::notify_resident;
use web::{FormState, RequestContext};
use web_works::build::contribution::list_all_entries;

pub(super) enum ChatListSubject {
    Meeting(Meeting),
    Motion(Meeting, Box<Motion>),
    Matter(Matter, Vec<TopicOption>),
    Project(Box<Project>),
}

pub(super) struct ChatListTarget {
    pub thing: ChatListSubject,
    pub ancestors: Vec<Place>,
    pub role: Option<StaffRole>,
    /// The purposes for which a list can currently be used, or the reason why there are none.
    pub uses: std::result::Result<Vec<ChatListPurpose>, ChatListRefusal>,
    rules: Arc<Rules>,
}

/// Returns the form value that stands for a list's purpose.
pub(super) fn purpose_form_value(purpose: ChatListPurpose) -> String {
    match purpose {
        ChatListPurpose::Coming => "coming".to_owned(),
        ChatListPurpose::Attending(presence) => presence.as_str().to_owned(),
        ChatListPurpose::Sounding(option) => option.map_or_else(|| "sounding".to_owned(), |id| id.to_string()),
        ChatListPurpose::Voting => "voting".to_owned(),
        ChatListPurpose::Giving => "giving".to_owned(),
    }
}

/// The household register and the project's recorded contributions, as read in one transaction.
pub(super) struct RegisterAndContributionsSnapshot {
    pub purpose: ChatListPurpose,
    pub people: Vec<RegisteredAdult>,
    pub by_household: bool,
    units: BTreeSet<Uuid>,
    book: Vec<Contribution>,
}

impl RegisterAndContributionsSnapshot {
    /// Interprets a list, applying the clarifications from the form.
    pub fn build_preview<'a>(&'a self, list: &'a ChatList, form: &FormState, w: &Locale) -> ChatListPreview<'a> {
        let task = w.t("gift-labour");
        let ground = ChatListContext {
            purpose: self.purpose,
            names: ResidentNameIndex::new(&self.people, romanise_name),
            by_household: self.by_household,
            units: &self.units,
            book: &self.book,
            bare: form.has_value("bare", "1"),
            task,
        };
        ground.build_preview(list, |key| EntryClarification {
            picked: ResidentId::parse(form.value(&format!("who-{key}"))),
            name: form.value(&format!("name-{key}")),
            said: form.value(&format!("said-{key}")),
            left_out: form.has_value(&format!("out-{key}"), "1"),
        })
    }
}

/// Returns the usual pronunciation of a name, in Latin letters.
fn romanise_name(name: &str) -> String {
    store::people::sound::pinyin_search_key(name).split(' ').next().unwrap_or_default().to_owned()
}

fn place_path(ancestors: &[Place]) -> Vec<PlaceId> {
    ancestors.iter().map(|place| place.id).collect()
}

/// The rules at a meeting's place on its day.
fn rules_for_meeting<'r>(rules: &'r Rules, ancestors: &[Place], meeting: &Meeting, today: Day) -> RulesInForce<'r> {
    rules.rules_in_force_at(&place_path(ancestors), meeting.held_on.unwrap_or(today))
}

async fn load_meeting_subject(
    ctx: &RequestContext,
    id: &str,
    motion: Option<&str>,
) -> Result<(ChatListSubject, Vec<Place>, Option<StaffRole>)> {
    let id = MeetingId::parse(id).ok_or(Error::NotFound)?;
    let motion = motion.map(|id| MotionId::parse(id).ok_or(Error::NotFound)).transpose()?;
    let read = ctx.read_transaction(move |tx| {
        let one = tx.get(id)?;
        Ok((place::ancestors(tx, one.place)?, motion.map(|id| tx.get(id)).transpose()?, one))
    });
    let (ancestors, motion, one) = read.await?;
    let role = ctx.authorise(
        &place_path(&ancestors),
        if one.public().is_some() { Visibility::Public } else { Visibility::Draft },
    )?;
    match motion {
        None => Ok((ChatListSubject::Meeting(one), ancestors, role)),
        Some(motion) if motion.meeting == id => Ok((ChatListSubject::Motion(one, Box::new(motion)), ancestors, role)),
        Some(_) => Err(Error::NotFound),
    }
}

impl ChatListTarget {
    /// Loads the meeting, motion, matter or project that the URL names, and authorises the request.
    pub async fn load_authorised(ctx: &RequestContext, of: ChatListOf, ids: &[String]) -> Result<Self> {
        let (thing, ancestors, role) = match (of, ids) {
            (ChatListOf::Meeting, [id, motion]) => load_meeting_subject(ctx, id, Some(motion.as_str())).await?,
            (ChatListOf::Meeting, [id]) => load_meeting_subject(ctx, id, None).await?,
            (ChatListOf::Matter, [number]) => {
                let (about, role) = web::parts::matter::load_authorised_matter(ctx, number).await?;
                let id = about.matter.id;
                let options = ctx.read_transaction(move |tx| Ok(option::list_by_matter(tx, id)?)).await?;
                (ChatListSubject::Matter(about.matter, options), about.ancestors, role)
            }
            (ChatListOf::Project, [id]) => {
                let (loaded, role) = web_works::build::project::load_authorised_project(ctx, id).await?;
                (ChatListSubject::Project(Box::new(loaded.project)), loaded.ancestors, role)
            }
            _ => return Err(Error::NotFound),
        };
        // The empty form shows no personal data, so the access log gets no subjects.
        ctx.set_access_log_subjects([]);
        let rules = ctx.app.rules(ctx.county.id).await?;
        let online = |one: &Meeting| {
            let rule = one.sort.deciding_body().and_then(|body| {
                rules_for_meeting(&rules, &ancestors, one, ctx.today).allows_online_participation(body)
            });
            rule.is_some_and(|rule| rule.value)
        };
        let uses = match &thing {
            ChatListSubject::Meeting(one) => law::list_chat_list_uses_for_meeting(one, online(one)),
            ChatListSubject::Motion(one, motion) => law::list_chat_list_uses_for_motion(one, motion, online(one)),
            ChatListSubject::Matter(one, options) if accepts_informal_poll(one) => {
                let options = options.iter().filter(|option| option.is_active()).map(|option| Some(option.id));
                Ok([None].into_iter().chain(options).map(ChatListPurpose::Sounding).collect())
            }
            ChatListSubject::Project(one) if one.takes_help() => Ok(vec![ChatListPurpose::Giving]),
            ChatListSubject::Matter(..) | ChatListSubject::Project(_) => Err(ChatListRefusal::Over),
        };
        Ok(Self { thing, ancestors, role, uses, rules })
    }

    pub const fn find_matter(&self) -> Option<&Matter> {
        if let ChatListSubject::Matter(matter, _) = &self.thing { Some(matter) } else { None }
    }

    /// The URL of the page of the meeting, matter or project that the list is for.
    pub fn back_href(&self) -> String {
        match &self.thing {
            ChatListSubject::Meeting(one) if matches!(one.sort, MeetingKind::Talk(_)) => format!("/talks/{}", one.id),
            ChatListSubject::Meeting(one) => format!("/meetings/{}", one.id),
            ChatListSubject::Motion(one, motion) => format!("/meetings/{}/motions#m-{}", one.id, motion.id),
            ChatListSubject::Matter(one, _) => {
                format!("/m/{}", one.number.as_ref().map(ToString::to_string).unwrap_or_default())
            }
            ChatListSubject::Project(one) => format!("/projects/{}/gifts", one.id),
        }
    }

    /// URL of the tellers' count form, prefilled with these sums.
    pub fn prefilled_vote_count_href(&self, [yes, no, neither]: [i64; 3]) -> String {
        let ChatListSubject::Motion(one, motion) = &self.thing else { return self.back_href() };
        format!(
            "/meetings/{0}/motions?listed={1}&in_favour={yes}&against={no}&abstained={neither}#m-{1}",
            one.id, motion.id
        )
    }

    pub(super) fn load_snapshot(
        &self,
        tx: &mut Tx<'_>,
        purpose: ChatListPurpose,
        today: Day,
    ) -> Result<RegisterAndContributionsSnapshot> {
        let mut known = RegisterAndContributionsSnapshot {
            purpose,
            people: Vec::new(),
            by_household: true,
            units: BTreeSet::new(),
            book: Vec::new(),
        };
        match (&self.thing, purpose) {
            (
                ChatListSubject::Meeting(one) | ChatListSubject::Motion(one, _),
                ChatListPurpose::Attending(_) | ChatListPurpose::Voting,
            ) => {
                let frozen = tx.get(one.roll.ok_or(ChatListRefusal::NoRoll).refuse()?)?;
                let rows: BTreeSet<Uuid> = roll::list_voter_rows(tx, frozen.id)?.iter().map(|row| row.unit).collect();
                known.by_household = frozen.mode == VoteCountingMode::Household;
                known.people = chat_list::list_adults(
                    tx,
                    one.place,
                    one.sort.deciding_body().map(membership_required_to_vote),
                    frozen.day,
                )?;
                known.people.retain(|person| {
                    rows.contains(&person.resident.uuid())
                        || person.household.is_some_and(|id| rows.contains(&id.uuid()))
                });
                let mut seats = attendance::list_by_voter_list(tx, frozen.id)?;
                if let ChatListSubject::Motion(_, motion) = &self.thing {
                    seats
                        .retain(|seat| seat.presence == AttendanceMode::Online && seat.state == AttendanceState::There);
                    seats.retain(|seat| !motion.recused.contains(&seat.unit));
                }
                known.units = seats.iter().map(|seat| seat.unit).collect();
            }
            // An informal meeting (talk) is open to the whole village, including other hamlets.
            (ChatListSubject::Meeting(one), _) if matches!(one.sort, MeetingKind::Talk(_)) => {
                let village = find_village(&self.ancestors).map_or(one.place, |village| village.id);
                known.people = chat_list::list_adults(tx, village, None, today)?;
            }
            (ChatListSubject::Project(one), _) => {
                if let Some(village) = find_village(&self.ancestors) {
                    known.people = chat_list::list_adults(tx, village.id, None, today)?;
                }
                known.book = list_all_entries(tx, one.id)?.into_iter().map(|shown| shown.contribution).collect();
            }
            (
                ChatListSubject::Meeting(Meeting { place, .. })
                | ChatListSubject::Motion(Meeting { place, .. }, _)
                | ChatListSubject::Matter(Matter { place, .. }, _),
                _,
            ) => {
                known.people = chat_list::list_adults(tx, *place, None, today)?;
            }
        }
        Ok(known)
    }

    /// Saves the list's valid entries, and returns the URL to redirect to.
    pub fn save_counted_entries(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        purpose: ChatListPurpose,
        plan: &ChatListPreview<'_>,
        ctx: &RequestContext,
    ) -> Result<String> {
        let about = match (&self.thing, purpose) {
            (ChatListSubject::Meeting(one), ChatListPurpose::Attending(presence)) => {
                let rules = rules_for_meeting(&self.rules, &self.ancestors, one, uow.today);
                for (who, _) in plan.counted_statements() {
                    let came = AttendanceInput {
                        unit: who.unit,
                        who: (!who.whole).then_some(who.person.resident),
                        mandate: false,
                        presence,
                    };
                    writes::record_arrival(uow, &rules, one.id, came, uow.now)?;
                }
                return Ok(format!("/meetings/{}/roll?show=came", one.id));
            }
            (ChatListSubject::Project(one), _) => return save_pledges(uow, one, plan, ctx).map(|()| self.back_href()),
            (ChatListSubject::Meeting(one), _) => {
                StrawPollSubject { meeting: Some(one.id), ..StrawPollSubject::default() }
            }
            (ChatListSubject::Motion(one, motion), _) => {
                StrawPollSubject { meeting: Some(one.id), motion: Some(motion.id), ..StrawPollSubject::default() }
            }
            (ChatListSubject::Matter(one, _), purpose) => {
                let option = if let ChatListPurpose::Sounding(option) = purpose { option } else { None };
                StrawPollSubject { matter: Some(one.id), option, ..StrawPollSubject::default() }
            }
        };
        sounding::upsert_straw_poll_totals(uow, about, plan.for_against_abstain_counts())?;
        Ok(format!(
            "{}#chat",
            about.motion.and(about.meeting).map_or_else(|| self.back_href(), |id| format!("/meetings/{id}"))
        ))
    }
}

/// Whether a matter accepts an informal poll (sounding) from a chat list.
pub(super) fn accepts_informal_poll(matter: &Matter) -> bool {
    matter.is_public() && matter.allows(MatterStep::Consult)
}

/// Saves the list's pledges with their givers' names hidden, because a chat message is not consent to be named in the
/// public list of contributions.
fn save_pledges(
    uow: &mut UnitOfWork<'_, '_>,
    project: &Project,
    plan: &ChatListPreview<'_>,
    ctx: &RequestContext,
) -> Result<()> {
    let (project, mut told) = (uow.get(project.id)?, BTreeSet::new());
    for (who, said) in plan.counted_statements() {
        let EntryStatement::Gives(gift) = said else { continue };
        let channel = ContributionChannel::Paper;
        let with = ContributionEntryMetadata {
            id: uow.new_id(),
            by: uow.actor.account,
            channel,
            today: uow.today,
            now: uow.now,
        };
        let made = contribution::create_pledge(
            &project.in_force().refuse()?,
            (who.contributor(), false),
            &gift.to_form(),
            &with,
        )?;
        uow.insert(&made, AuditVerb::Create)?;
        if let Giver::Resident(giver) = made.giver
            && told.insert(giver)
        {
            notify_resident(uow.tx, ctx, giver, ActionOnBehalfKind::Contribution)?;
        }
    }
    Ok(uow.touch_matter_last_activity(project.matter)?)
}
