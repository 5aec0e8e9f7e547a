//! Generates the small jobs since the programme began, among them the finished matter that a visitor sees first.

use crate::DemoSummary;
use crate::association::{Register, deliver_help, hosted_by};
use crate::bill::{Purchase, create_paid_bill};
use crate::corpus::picture::Drawing;
use crate::corpus::place::TOWNSHIPS;
use crate::corpus::programme_works::CaseTexts;
use crate::corpus::small_job::{
    ESTATE_DRAIN, JobEnding, POND_RAILING, POTHOLES, POTHOLES_CASE, PaidJob, SMALL_JOBS, SmallJob,
};
use crate::corpus::story::VillageTerrain;
use crate::danger::{load_main_village, publish_need, raise_anonymous_need};
use crate::procedure::insert_photo_file;
use crate::referral::find_staff_actor;
use crate::rng::SeededRng;
use crate::timeline::Timeline;
use app::build::job_result::JobResult;
use app::decide::talk::commands::{DiscussionPointInput, add_discussion_point};
use app::locale::Translations;
use app::{Error, Lang, Locale, OrRefuse, Result};
use civic::build::doorstep::{NewHouseholdWorksForm, WorksCompletionForm, create_household_works_job};
use civic::cash::bill::BillSubjectKind;
use civic::cash::movement::CashCategory;
use civic::cash::purse::FundPurpose;
use civic::decide::meeting::{InformalMeetingFormat, Meeting, draft_informal_meeting};
use civic::decide::promise::source::PromiseTerms;
use civic::decide::promise::{Promise, ResidentVerdictOnPromise};
use civic::decide::talk::close_informal_meeting;
use civic::id::{CountyId, DoorstepId, FileId, MatterId};
use civic::intake::need::{AdoptionDecision, AnswerForm, Need, NewNeedInput, TriageDecision};
use civic::intake::referral::HandlingParty;
use civic::lifecycle::matter::{Category, Matter};
use civic::money::Fen;
use civic::people::organisation::Organisation;
use civic::people::place::{Place, PlaceKind};
use civic::people::standing::StaffRole;
use civic::people::vocabulary::Vocabulary;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use civic::share::case;
use civic::time::Day;
use store::cash::bill::BillChargeTarget;
use store::decide::promise::{self, source};
use store::files::FileStore;
use store::people::place;
use store::{Db, UnauditedWriteReason, UnitOfWork, WriteContext};
use uuid::Uuid;

/// From the need to the case.
pub(super) const JOB_DAYS_MAX: i32 = 14;
/// They are spread evenly from the programme's first day until today.
const ORDINARY_JOBS: i32 = 104;
/// These were raised four to ten days ago.
const JOBS_IN_HAND: i32 = 35;
/// It has no divisor in common with the number of villages, so that successive jobs lie in different townships.
const VILLAGE_STEP: usize = 23;
/// Each paid job stays this far below its estimate.
const SAVED_YUAN: i32 = 50;

/// What all jobs share.
pub(super) struct JobSetting {
    pub(super) when: Timeline,
    pub(super) rules: Rules,
    pub(super) folder: FileStore,
    pub(super) chinese: Locale,
}

impl JobSetting {
    pub(super) fn load(db: &Db, county: CountyId, folder: &FileStore, when: &Timeline) -> anyhow::Result<Self> {
        Ok(Self {
            when: when.clone(),
            rules: super::base_data::load_rules(db, county)?,
            folder: folder.clone(),
            chinese: Locale::new(Translations::load(), Lang::Zh),
        })
    }

    pub(super) fn insert_picture(&self, uow: &mut UnitOfWork<'_, '_>, bytes: Drawing) -> Result<Option<FileId>> {
        insert_photo_file(uow, (self.folder.save(bytes)?, bytes.len().try_into().unwrap_or(0)))
    }
}

#[derive(Clone, Copy)]
pub(super) struct JobRun<'a> {
    pub(super) setting: &'a JobSetting,
    pub(super) job: SmallJob,
    pub(super) village: &'a Place,
    pub(super) hamlet: &'a Place,
    pub(super) raised_on: Day,
    pub(super) households: i32,
    pub(super) ending: JobEnding,
    pub(super) case: Option<&'a CaseTexts>,
    /// It hosts the talk and brings help. A job without money it does itself.
    pub(super) branch: Option<&'a Organisation>,
}

fn load_promise(uow: &mut UnitOfWork<'_, '_>, matter: MatterId) -> Result<Promise> {
    promise::list_by_matter(uow.tx, matter)?.pop().ok_or(Error::NotFound)
}

impl<'a> JobRun<'a> {
    pub(super) const fn new(
        setting: &'a JobSetting,
        job: SmallJob,
        village: &'a Place,
        hamlet: &'a Place,
        raised_on: Day,
    ) -> Self {
        Self {
            setting,
            job,
            village,
            hamlet,
            raised_on,
            households: 9,
            ending: JobEnding::Confirmed,
            case: None,
            branch: None,
        }
    }

    fn act(&self, uow: &mut UnitOfWork<'_, '_>, days: i32, role: StaffRole) -> Result<()> {
        uow.derive_stages()?;
        self.setting.when.set_write_day(uow, self.raised_on.plus_days(days));
        uow.actor = find_staff_actor(uow.tx, self.village, role)?;
        Ok(())
    }

    fn committee_name(&self) -> String {
        Vocabulary::of(std::slice::from_ref(self.village)).reword("村委会").into_owned()
    }

    pub(super) fn run(&self, uow: &mut UnitOfWork<'_, '_>) -> Result<MatterId> {
        self.setting.when.set_write_day(uow, self.raised_on);
        let input =
            NewNeedInput { category: Some(self.job.category), ..NewNeedInput::new(self.hamlet.id, self.job.need) };
        let need = raise_anonymous_need(uow, &input, &self.setting.rules)?;

        self.run_for_need(uow, &need)?;
        Ok(need.matter)
    }

    pub(super) fn run_for_need(&self, uow: &mut UnitOfWork<'_, '_>, need: &Need) -> Result<()> {
        let matter = self.answer(uow, need)?;
        if self.ending == JobEnding::InHand {
            self.job.payment.map(|payment| self.arrange_paid_job(uow, matter, payment)).transpose()?;
            return Ok(uow.derive_stages()?);
        }

        let keeper = match self.job.payment {
            Some(payment) => Some(self.do_paid_job(uow, matter, payment)?),
            None => self.end_unpaid_job(uow, matter).map(|()| None)?,
        };

        let quantity = self.job.payment.map_or(1, |payment| payment.quantity);
        let beneficiaries = self.job.beneficiaries.replace("{n}", &self.households.to_string());
        let result = JobResult {
            matter,
            title: self.job.work.to_owned(),
            name: Some(self.job.thing.replace("{n}", &quantity.to_string())),
            keeper,
            beneficiaries: Some(beneficiaries).filter(|text| !text.is_empty()),
        };
        result.save(uow, None)?;

        self.act(uow, 9, StaffRole::Supervision)?;
        for job in store::build::doorstep::list_by_matter(uow.tx, matter)? {
            uow.update(&job.record_inspection(true, "", uow.today).refuse()?, AuditVerb::Confirm)?;
        }
        self.judge(uow, matter)?;
        uow.derive_stages()?;

        self.case.map_or(Ok(()), |texts| self.publish_case(uow, matter, texts))
    }

    fn answer(&self, uow: &mut UnitOfWork<'_, '_>, need: &Need) -> Result<MatterId> {
        self.act(uow, 1, StaffRole::Committee)?;
        let is_paid = self.job.payment.is_some();
        let sorting = if is_paid { TriageDecision::SelfGovernance } else { TriageDecision::AtOnce };
        publish_need(uow, self.village, need, sorting, self.job.need)?;

        let form = AnswerForm { reply: self.job.work, adoption: Some(AdoptionDecision::Adopted), reason: "" };
        let matter =
            store::intake::referral::answer_need_as_handler(uow, HandlingParty::COMMITTEE, need.id, &form)??.matter;
        let point = crate::map::random_point(self.hamlet.code, &mut SeededRng::new(matter.id.uuid().as_u64_pair().1));
        let placed = Matter { point, ..uow.get(matter.id)? };
        let matter = uow.update(&placed, AuditVerb::Change)?;

        let doer = self.branch.filter(|_| !is_paid).map(|branch| branch.name.clone());
        let terms = PromiseTerms::from_need_answer(&uow.get(need.id)?, &matter, doer, None, uow.today).refuse()?;
        source::sync_promise_with_answer(uow, &terms, matter.id)?;
        Ok(matter.id)
    }

    fn end_unpaid_job(&self, uow: &mut UnitOfWork<'_, '_>, matter: MatterId) -> Result<()> {
        self.act(uow, 5, StaffRole::Committee)?;
        let promise = load_promise(uow, matter)?;
        let ended = match self.ending {
            JobEnding::GivenUp(reason) => promise.abandon(reason, uow.today),
            _ => promise.mark_done(&format!("{}，没有花钱。", self.job.work), None, uow.today),
        };
        uow.update(&ended.refuse()?, AuditVerb::End)?;
        Ok(())
    }

    fn judge(&self, uow: &mut UnitOfWork<'_, '_>, matter: MatterId) -> Result<()> {
        let verdict = match self.ending {
            JobEnding::Confirmed => ResidentVerdictOnPromise::Done,
            JobEnding::Disputed => ResidentVerdictOnPromise::NotYet,
            JobEnding::InHand | JobEnding::Done | JobEnding::GivenUp(_) => return Ok(()),
        };
        uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
        let speaker = store::intake::need::list_by_matter(uow.tx, matter)?.first().map(|need| need.id);
        let judged = load_promise(uow, matter)?.record_verdict(verdict, speaker, uow.today).refuse()?;
        let judged = uow.update(&judged, verdict.audit_verb())?;

        if self.ending == JobEnding::Disputed {
            self.act(uow, 12, StaffRole::Committee)?;
            let again = judged.mark_done("又返了一次工，请再去看看。", None, uow.today).refuse()?;
            uow.update(&again, AuditVerb::End)?;
        }
        Ok(())
    }

    fn publish_case(&self, uow: &mut UnitOfWork<'_, '_>, matter: MatterId, texts: &CaseTexts) -> Result<()> {
        self.act(uow, 10, StaffRole::Committee)?;
        let yuan = self.job.payment.ok_or(Error::NotFound)?.yuan;
        let money = format!("议定{yuan}元，实际花费{}元，由集体经费支出。", yuan - SAVED_YUAN);
        let contact = format!("{}{}", self.village.name, self.committee_name());

        let story = case::parse_case_content(&texts.to_form(&money, &contact))?;
        let draft = case::create_draft(&uow.get(matter)?, &[], story, (uow.new_id(), uow.now)).refuse()?;
        uow.insert(&draft, AuditVerb::Create)?;
        uow.update(&draft.publish(uow.today).refuse()?, AuditVerb::Post)?;
        Ok(uow.derive_stages()?)
    }

    fn hold_talk(&self, uow: &mut UnitOfWork<'_, '_>, matter: MatterId, doer: &str, yuan: i32) -> Result<Meeting> {
        let mut draft =
            draft_informal_meeting(uow.new_id(), self.hamlet.id, vec![matter], InformalMeetingFormat::Yard, uow.now);
        if let Some(branch) = self.branch {
            draft = hosted_by(draft, branch);
        }

        let talk = close_informal_meeting(&draft, uow.today, Some(doer.to_owned()), true, 1, uow.today).refuse()?;
        uow.insert(&talk, AuditVerb::Create)?;
        let point =
            DiscussionPointInput { text: format!("{}，{yuan}元", self.job.work), ..DiscussionPointInput::default() };
        add_discussion_point(uow, &talk, point)?;
        Ok(talk)
    }

    /// Returns the job and who does it.
    fn arrange_paid_job(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        matter: MatterId,
        payment: PaidJob,
    ) -> Result<(DoorstepId, String)> {
        let doer = match self.village.kind {
            PlaceKind::Community => self.committee_name(),
            _ => format!("{}理事会", self.hamlet.name),
        };

        self.act(uow, 3, StaffRole::Committee)?;
        let talk = self.hold_talk(uow, matter, &doer, payment.yuan)?;
        let path = place::ancestor_ids(uow.tx, self.hamlet.id)?;
        let rule = self.setting.rules.rules_in_force_at(&path, uow.today).works_thresholds();
        let form = NewHouseholdWorksForm {
            title: self.job.work,
            spot: &self.hamlet.name,
            doer: &doer,
            estimate: &payment.yuan.to_string(),
            due: Some(uow.today.plus_days(10)),
            matter: Some(matter),
            before: payment.before.map(|drawing| self.setting.insert_picture(uow, drawing)).transpose()?.flatten(),
        };
        let job = create_household_works_job((&talk, &[]), &form, rule.as_ref(), (uow.new_id(), uow.today))?;
        let id = store::build::doorstep::insert_job(uow, job, None)?.refuse()?;
        if let Some((branch, help)) = self.branch.zip(payment.help) {
            deliver_help(uow, branch, matter, help, &self.setting.chinese)?;
        }
        Ok((id, doer))
    }

    /// Returns who did it.
    fn do_paid_job(&self, uow: &mut UnitOfWork<'_, '_>, matter: MatterId, payment: PaidJob) -> Result<String> {
        let (id, doer) = self.arrange_paid_job(uow, matter, payment)?;

        self.act(uow, 8, StaffRole::Committee)?;
        let book = store::cash::cashbook::find_serving(uow.tx, self.village.id)?.map(|book| book.id);
        let cost = payment.yuan - SAVED_YUAN;
        let typed = book.is_none().then(|| cost.to_string());
        let report = WorksCompletionForm {
            on: Some(uow.today),
            cost: typed.as_deref(),
            note: "",
            before: None,
            after: self.setting.insert_picture(uow, payment.after)?,
        };
        let done = uow.get(id)?.report_done(&report, self.raised_on, uow.today)?;
        uow.update(&done, AuditVerb::Close)?;

        if let Some(book) = book {
            let purchase = Purchase {
                book,
                about: BillChargeTarget::Subject(BillSubjectKind::Job, id.uuid()),
                purse: store::cash::purse::get_or_create_fund(uow, book, FundPurpose::Own)?.id,
                item: CashCategory::Works,
                purpose: self.job.work,
                payee: if self.job.category == Category::Road { "石矶水泥店" } else { "官桥铁艺店" },
                line: "",
                amount: Fen::new(i64::from(cost) * 100),
                day: uow.today,
            };
            create_paid_bill(uow, &self.setting.folder, &purchase)?;
        }
        Ok(doer)
    }
}

fn find_terrain(village: &Place) -> Option<VillageTerrain> {
    let letters = village.abbreviation.as_ref()?.as_str();
    TOWNSHIPS
        .iter()
        .flat_map(|township| township.villages)
        .find(|own| own.abbreviation == letters)
        .map(|own| own.ground)
}

/// Scales cost and quantity alike, so that no two jobs of a kind have the same name.
fn scale(job: SmallJob, percent: i32) -> SmallJob {
    let shrink = |payment: PaidJob| PaidJob {
        yuan: payment.yuan * percent / 1000 * 10,
        quantity: payment.quantity * percent / 100,
        ..payment
    };
    SmallJob { payment: job.payment.map(shrink), ..job }
}

fn run_ordinary_jobs(uow: &mut UnitOfWork<'_, '_>, setting: &JobSetting, villages: &[Place], seed: u64) -> Result<()> {
    let when = &setting.when;
    let register = Register::load(uow.tx)?;
    let draw = &mut SeededRng::new(seed);
    let mut villages = villages.iter().cycle().step_by(VILLAGE_STEP);
    let days = when.year.from.days_until(when.today) - JOB_DAYS_MAX;

    for (turn, job) in (0..ORDINARY_JOBS + JOBS_IN_HAND).zip(SMALL_JOBS.iter().cycle()) {
        let fits = |village: &&Place| match find_terrain(village) {
            Some(VillageTerrain::Town) | None => false,
            Some(ground) => job.ground == VillageTerrain::Any || job.ground == ground,
        };
        let village = villages.find(fits).ok_or(Error::NotFound)?;
        let hamlet = place::list_children(uow.tx, village.id, when.today, "", 1)?.pop().ok_or(Error::NotFound)?;
        if turn >= ORDINARY_JOBS {
            let run = JobRun::new(setting, *job, village, &hamlet, when.days_ago(4 + turn % 7));
            JobRun { ending: JobEnding::InHand, ..run }.run(uow)?;
            continue;
        }

        let raised_on = when.year.from.plus_days(days * (turn + 1) / ORDINARY_JOBS);

        let is_helped = job.payment.is_some() || draw.is_true_with_percent_chance(35);
        let lot = draw.random_index_below(2);
        let branch = village.parent.and_then(|township| register.pick_branch(township, lot, raised_on));
        let run = JobRun {
            households: draw.random_int_in_range(5..=9),
            ending: if draw.is_true_with_percent_chance(70) { JobEnding::Confirmed } else { JobEnding::Done },
            branch: branch.filter(|_| is_helped),
            ..JobRun::new(setting, scale(*job, draw.random_int_in_range(50..=100)), village, &hamlet, raised_on)
        };
        run.run(uow)?;
    }
    Ok(())
}

/// Returns the number of new matters.
pub(super) fn generate_small_jobs(
    db: &Db,
    folder: &FileStore,
    summary: &DemoSummary,
    seed: u64,
    when: &Timeline,
) -> anyhow::Result<usize> {
    let setting = JobSetting::load(db, summary.county, folder, when)?;
    let lane = summary.tour.number.clone();

    let written = db.write_blocking(summary.county, move |tx| {
        let when = &setting.when;
        let chance = &mut SeededRng::new(seed ^ 0x0470);
        let uow = &mut UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, when.now, when.today, chance);

        let root = place::get_root(uow.tx)?.id;
        let main = load_main_village(uow)?;
        let mut villages = place::list_villages(uow.tx, root, when.today, "", 500)?;
        // The main village's cash book takes no bill from before its first day.
        villages.retain(|village| village.id != main.id);
        run_ordinary_jobs(uow, &setting, &villages, !seed ^ 0x0470)?;

        let community = villages.iter().find(|village| village.kind == PlaceKind::Community).ok_or(Error::NotFound)?;
        let estate = place::list_children(uow.tx, community.id, when.today, "", 100)?.pop().ok_or(Error::NotFound)?;
        let other = place::list_children(uow.tx, main.id, when.today, "", 100)?.pop().ok_or(Error::NotFound)?;
        let home = store::lifecycle::matter::get_by_number(uow.tx, &lane).and_then(|matter| uow.get(matter.place))?;
        let recent = [
            JobRun::new(&setting, ESTATE_DRAIN, community, &estate, when.days_ago(19)),
            JobRun { case: Some(&POTHOLES_CASE), ..JobRun::new(&setting, POTHOLES, &main, &other, when.days_ago(18)) },
            JobRun::new(&setting, POND_RAILING, &main, &home, when.days_ago(13)),
        ];
        for run in &recent {
            run.run(uow)?;
        }

        let made = usize::try_from(ORDINARY_JOBS + JOBS_IN_HAND).unwrap_or_default() + recent.len();
        Ok::<_, Error>(uow.tx.commit_unaudited(UnauditedWriteReason::Nothing, made))
    });
    written.map_err(|error| anyhow::anyhow!("the small jobs of the demo county: {error:?}"))
}

/// The other scenarios hold their matters in memory, so their stages are derived afterwards, as after an upgrade.
pub(super) fn derive_all_stages(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> anyhow::Result<()> {
    let mut next = Some(Uuid::nil());
    while let Some(after) = next {
        let chance = move || SeededRng::new(seed ^ 0x0471 ^ after.as_u64_pair().1);
        let context = WriteContext::for_system_or_operator(when.now, &when.zone);
        next = db.write_blocking(
            county,
            context.into_transaction_closure(chance, move |uow| source::backfill_missing_promises(uow, after)),
        )?;
    }
    Ok(())
}
