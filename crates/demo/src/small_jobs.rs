//! Generates a past year of small jobs, among them the finished matter that a visitor sees first.

use crate::DemoSummary;
use crate::bill::{Purchase, create_paid_bill};
use crate::corpus::small_job::{ESTATE_DRAIN, POND_RAILING, POTHOLES, SMALL_JOBS, SmallJob};
use crate::danger::{load_main_village, publish_need, raise_anonymous_need};
use crate::procedure::insert_photo_file;
use crate::referral::find_staff_actor;
use crate::rng::SeededRng;
use crate::timeline::Timeline;
use app::build::job_result::JobResult;
use app::decide::talk::commands::{DiscussionPointInput, add_discussion_point};
use app::{Error, OrRefuse, Result};
use civic::build::doorstep::{NewHouseholdWorksForm, WorksCompletionForm, create_household_works_job};
use civic::cash::bill::BillSubjectKind;
use civic::cash::movement::CashCategory;
use civic::cash::purse::FundPurpose;
use civic::decide::meeting::{InformalMeetingFormat, draft_informal_meeting};
use civic::decide::promise::ResidentVerdictOnPromise;
use civic::decide::promise::source::PromiseTerms;
use civic::decide::talk::close_informal_meeting;
use civic::id::{CountyId, FileId, MatterId};
use civic::intake::need::{AdoptionDecision, AnswerForm, NewNeedInput, TriageDecision};
use civic::intake::referral::HandlingParty;
use civic::lifecycle::matter::{Category, Matter};
use civic::money::Fen;
use civic::people::place::Place;
use civic::people::standing::StaffRole;
use civic::people::vocabulary::Vocabulary;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use civic::share::case::{self, CaseStudyForm};
use civic::time::Day;
use store::cash::bill::BillChargeTarget;
use store::decide::promise::{self, source};
use store::files::FileStore;
use store::people::place;
use store::{Db, Tx, UnauditedWriteReason, UnitOfWork, WriteContext};
use uuid::Uuid;

/// With the three months of the other scenarios, the county is one year old.
pub(super) const DAYS_BEFORE_SCENARIOS: i32 = 270;
pub(super) const OLDEST_JOB_DAYS_AGO: i32 = 360;
/// Each paid job stays this far below its estimate.
const SAVED_YUAN: i32 = 50;

struct JobRun<'a> {
    job: &'a SmallJob,
    village: &'a Place,
    hamlet: &'a Place,
    raised_on: Day,
    yuan: i32,
    is_confirmed: bool,
    has_case: bool,
    when: &'a Timeline,
    rules: &'a Rules,
    folder: &'a FileStore,
}

impl JobRun<'_> {
    fn act(&self, uow: &mut UnitOfWork<'_, '_>, days: i32, role: StaffRole) -> Result<()> {
        uow.derive_stages()?;
        self.when.set_write_day(uow, self.raised_on.plus_days(days));
        uow.actor = find_staff_actor(uow.tx, self.village, role)?;
        Ok(())
    }

    fn run(&self, uow: &mut UnitOfWork<'_, '_>) -> Result<()> {
        let matter = self.raise_and_answer(uow)?;
        let load_promise = |tx: &mut Tx<'_>| promise::list_by_matter(tx, matter)?.pop().ok_or(Error::NotFound);

        let keeper = if self.yuan > 0 {
            Some(self.do_paid_job(uow, matter)?)
        } else {
            self.act(uow, 3, StaffRole::Committee)?;
            let done = load_promise(uow.tx)?.mark_done("办好了，大家可以去看。", None, uow.today).refuse()?;
            uow.update(&done, AuditVerb::End)?;
            None
        };
        let result = JobResult {
            matter,
            title: self.job.work.to_owned(),
            name: None,
            keeper,
            beneficiaries: Some(self.job.beneficiaries.to_owned()),
        };
        result.save(uow, None)?;

        self.act(uow, 9, StaffRole::Supervision)?;
        for job in store::build::doorstep::list_by_matter(uow.tx, matter)? {
            uow.update(&job.record_inspection(true, "", uow.today).refuse()?, AuditVerb::Confirm)?;
        }

        if self.is_confirmed {
            uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
            let confirmed = load_promise(uow.tx)?.record_verdict(ResidentVerdictOnPromise::Done, uow.today).refuse()?;
            uow.update(&confirmed, AuditVerb::Confirm)?;
        }
        uow.derive_stages()?;

        if self.has_case { self.publish_case(uow, matter) } else { Ok(()) }
    }

    fn publish_case(&self, uow: &mut UnitOfWork<'_, '_>, matter: MatterId) -> Result<()> {
        self.act(uow, 10, StaffRole::Committee)?;
        let form = CaseStudyForm {
            title: self.job.work,
            problem: self.job.need,
            process: "开一次屋场会，当场议定怎么做、花多少钱，做完请监督委员会来看。",
            money: &format!("议定{}元，由集体经费支出。", self.yuan),
            result: &format!("十天内办成，花费{}元，{}受益。", self.yuan - SAVED_YUAN, self.job.beneficiaries),
            failed: "开会时几户在外打工的人家没有问到。",
            contact: &format!(
                "{}{}",
                self.village.name,
                Vocabulary::of(std::slice::from_ref(self.village)).reword("村委会")
            ),
        };

        let story = case::parse_case_content(&form)?;
        let draft = case::create_draft(&uow.get(matter)?, &[], story, (uow.new_id(), uow.now)).refuse()?;
        uow.insert(&draft, AuditVerb::Create)?;
        uow.update(&draft.publish(uow.today).refuse()?, AuditVerb::Post)?;
        Ok(uow.derive_stages()?)
    }

    fn raise_and_answer(&self, uow: &mut UnitOfWork<'_, '_>) -> Result<MatterId> {
        self.when.set_write_day(uow, self.raised_on);
        let input =
            NewNeedInput { category: Some(self.job.category), ..NewNeedInput::new(self.hamlet.id, self.job.need) };
        let need = raise_anonymous_need(uow, &input, self.rules)?;

        self.act(uow, 1, StaffRole::Committee)?;
        let sorting = if self.yuan > 0 { TriageDecision::SelfGovernance } else { TriageDecision::AtOnce };
        publish_need(uow, self.village, &need, sorting, self.job.need)?;

        let form = AnswerForm { reply: self.job.work, adoption: Some(AdoptionDecision::Adopted), reason: "" };
        let matter =
            store::intake::referral::answer_need_as_handler(uow, HandlingParty::COMMITTEE, need.id, &form)??.matter;
        let point = crate::map::random_point(self.hamlet.code, &mut SeededRng::new(matter.id.uuid().as_u64_pair().1));
        let placed = Matter { point, ..uow.get(matter.id)? };
        let matter = uow.update(&placed, AuditVerb::Change)?;

        let terms = PromiseTerms::from_need_answer(&uow.get(need.id)?, &matter, None, None, uow.today).refuse()?;
        source::sync_promise_with_answer(uow, &terms, matter.id)?;
        Ok(matter.id)
    }

    fn insert_picture(&self, uow: &mut UnitOfWork<'_, '_>, bytes: &[u8]) -> Result<Option<FileId>> {
        insert_photo_file(uow, (self.folder.save(bytes)?, bytes.len().try_into().unwrap_or(0)))
    }

    /// Returns who did it.
    fn do_paid_job(&self, uow: &mut UnitOfWork<'_, '_>, matter: MatterId) -> Result<String> {
        let [before, after] = self.job.pictures.ok_or(Error::NotFound)?;
        let council =
            store::people::responsibility::find_doer(uow.tx, self.hamlet.id, &format!("{}理事会", self.hamlet.name))?;
        let doer = council.filter(|one| one.since <= self.raised_on).map_or_else(
            || Vocabulary::of(std::slice::from_ref(self.village)).reword("村委会").into_owned(),
            |one| one.name,
        );

        self.act(uow, 3, StaffRole::Committee)?;
        let draft =
            draft_informal_meeting(uow.new_id(), self.hamlet.id, vec![matter], InformalMeetingFormat::Yard, uow.now);
        let talk = close_informal_meeting(&draft, uow.today, Some(doer.clone()), true, 1, uow.today).refuse()?;
        uow.insert(&talk, AuditVerb::Create)?;
        add_discussion_point(
            uow,
            &talk,
            DiscussionPointInput {
                text: format!("{}，{}元", self.job.work, self.yuan),
                ..DiscussionPointInput::default()
            },
        )?;

        let rule =
            self.rules.rules_in_force_at(&place::ancestor_ids(uow.tx, self.hamlet.id)?, uow.today).works_thresholds();
        let form = NewHouseholdWorksForm {
            title: self.job.work,
            spot: &self.hamlet.name,
            doer: &doer,
            estimate: &self.yuan.to_string(),
            due: Some(uow.today.plus_days(10)),
            matter: Some(matter),
            before: self.insert_picture(uow, before)?,
        };
        let job = create_household_works_job((&talk, &[]), &form, rule.as_ref(), (uow.new_id(), uow.today))?;
        let id = store::build::doorstep::insert_job(uow, job, None)?.refuse()?;

        self.act(uow, 8, StaffRole::Committee)?;
        let book = store::cash::cashbook::find_by_place(uow.tx, self.village.id)?.map(|book| book.id);
        let cost = self.yuan - SAVED_YUAN;
        let typed = book.is_none().then(|| cost.to_string());
        let report = WorksCompletionForm {
            on: Some(uow.today),
            cost: typed.as_deref(),
            note: "",
            before: None,
            after: self.insert_picture(uow, after)?,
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
            create_paid_bill(uow, self.folder, &purchase)?;
        }
        Ok(doer)
    }
}

/// Returns the number of new matters.
pub(super) fn generate_small_jobs(
    db: &Db,
    folder: &FileStore,
    summary: &DemoSummary,
    seed: u64,
    when: &Timeline,
) -> anyhow::Result<usize> {
    let rules = super::base_data::load_rules(db, summary.county)?;
    let when = when.clone();
    let folder = folder.clone();
    let lane = summary.tour.number.clone();

    let written = db.write_blocking(summary.county, move |tx| {
        let chance = &mut SeededRng::new(seed ^ 0x0470);
        let uow = &mut UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, when.now, when.today, chance);
        let draw = &mut SeededRng::new(!seed ^ 0x0470);

        let root = place::get_root(uow.tx)?.id;
        let main = load_main_village(uow)?;
        let home = store::lifecycle::matter::get_by_number(uow.tx, &lane).and_then(|matter| uow.get(matter.place))?;
        let showcase = JobRun {
            job: &POND_RAILING,
            village: &main,
            hamlet: &home,
            raised_on: when.days_ago(13),
            yuan: POND_RAILING.yuan,
            is_confirmed: true,
            has_case: false,
            when: &when,
            rules: &rules,
            folder: &folder,
        };

        let mut made = 2;
        // The oldest paid job and a recent one become cases, so that the report of either year has a photo.
        let mut lacks_case = true;
        let villages = place::list_villages(uow.tx, root, when.today, "", 500)?;
        let days = (20..=OLDEST_JOB_DAYS_AGO).rev().step_by(2).map(|ago| when.days_ago(ago));
        for ((raised_on, village), job) in days.zip(villages.iter().cycle()).zip(SMALL_JOBS.iter().cycle()) {
            // A cash book takes no bill from before its first day.
            let may_spend =
                raised_on.year() >= 2026 && store::cash::cashbook::find_by_place(uow.tx, village.id)?.is_none();
            let is_staffed = find_staff_actor(uow.tx, village, StaffRole::Supervision)?.account.is_some();
            if job.yuan > 0 && !(may_spend && is_staffed) {
                continue;
            }

            let hamlets = place::list_children(uow.tx, village.id, when.today, "", 100)?;
            let hamlet = draw.pick_random_item(&hamlets).unwrap_or(village);
            let yuan = job.yuan * draw.random_int_in_range(5..=10) / 10;
            let is_confirmed = draw.is_true_with_percent_chance(70);
            let has_case = yuan > 0 && is_confirmed && std::mem::take(&mut lacks_case);
            JobRun { job, village, hamlet, raised_on, yuan, is_confirmed, has_case, ..showcase }.run(uow)?;
            made += 1;
        }

        if let Some(village) = villages.iter().find(|one| one.kind == civic::people::place::PlaceKind::Community) {
            let estate = place::list_children(uow.tx, village.id, when.today, "", 100)?.pop().ok_or(Error::NotFound)?;
            JobRun {
                job: &ESTATE_DRAIN,
                village,
                hamlet: &estate,
                raised_on: when.days_ago(19),
                yuan: ESTATE_DRAIN.yuan,
                ..showcase
            }
            .run(uow)?;
            made += 1;
        }

        let other = place::list_children(uow.tx, main.id, when.today, "", 100)?.pop().ok_or(Error::NotFound)?;
        JobRun {
            job: &POTHOLES,
            hamlet: &other,
            raised_on: when.days_ago(18),
            yuan: POTHOLES.yuan,
            has_case: true,
            ..showcase
        }
        .run(uow)?;
        showcase.run(uow)?;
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
