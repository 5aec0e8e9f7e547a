//! The programme's first year: what the leading group and the associations did, and the tasks that this finished.
//! The year's larger works come from `matters/past.rs`.

use super::association::{Register, deliver_help};
use super::corpus::body::LEADING_GROUP_NAME;
use super::corpus::network::{LEADING_GROUP_MEETINGS, YEAR_TASKS, YEARLY_ACTIVITIES, YearEvidence, YearTaskSpec};
use super::corpus::picture::Drawing;
use super::corpus::programme_works::BaseTexts;
use super::corpus::small_job::{SURVEY_THEMES, TOLD_JOBS, ThemeSequel};
use super::field_survey::{run_county_survey, settle_theme};
use super::judging::{BRANDS_CONFIRMED_DAYS_BEFORE_END, BrandEntry, run_selection};
use super::responsibility::assign_role;
use super::rng::SeededRng;
use super::small_jobs::{JOB_DAYS_MAX, JobRun, JobSetting};
use super::world::{BuiltWorks, CountyModel};
use app::{Error, OrRefuse, Result};
use civic::build::project::Project;
use civic::id::{MatterId, PlaceId};
use civic::lifecycle::matter::Matter;
use civic::lifecycle::picture::Picture;
use civic::people::activity::{
    Activity, ActivityAudience, ActivityDetails, ActivityForm, ActivityKind, ActivityTurnout, create_activity,
};
use civic::people::doer::Doer;
use civic::people::organisation::{Organisation, OrganisationKind, OrganisationState};
use civic::people::place::{Place, PlaceLevel};
use civic::people::practice_base::{PracticeBaseForm, PracticeBaseState, create_practice_base};
use civic::people::responsibility::{ResponsibilityRole, ResponsibilitySubject, ResponsibilitySubjectKind};
use civic::programme::evidence::EvidenceLink;
use civic::programme::work_plan::{Deadline, TaskForm, TaskOwner, create_work_plan_task};
use civic::public::SearchListingKind;
use civic::record::{Actor, AuditVerb};
use civic::time::Day;
use store::files::FileStore;
use store::people::place;
use store::programme::involvement;
use store::{Db, UnitOfWork};
use uuid::Uuid;

/// The field survey and the jobs that follow it take this long.
const SURVEY_DAYS: i32 = 20 + JOB_DAYS_MAX;
/// A job that enters a selection must be finished before the entries close.
const DAYS_AFTER_LAST_TOLD_JOB: i32 = 25;
const ARTICLE_NUMBERS: [&str; 7] = ["一", "二", "三", "四", "五", "六", "七"];

/// A record that shows work on a task, with the day from which it does.
struct Evidence {
    kind: YearEvidence,
    link: EvidenceLink,
    day: Day,
}

struct YearRun<'a> {
    setting: &'a JobSetting,
    register: Register,
    evidence: Vec<Evidence>,
    brands: Vec<BrandEntry>,
}

fn load_project(uow: &mut UnitOfWork<'_, '_>, matter: MatterId) -> Result<Project> {
    store::build::project::list_by_matter(uow.tx, matter)?.pop().ok_or(Error::NotFound)
}

/// The village with that abbreviation, and its first hamlet.
fn load_site(uow: &mut UnitOfWork<'_, '_>, villages: &[Place], abbreviation: &str) -> Result<(Place, Place)> {
    let is_named = |village: &&Place| village.abbreviation.as_ref().is_some_and(|own| own.as_str() == abbreviation);
    let village = villages.iter().find(is_named).ok_or(Error::NotFound)?;
    let hamlet = place::list_children(uow.tx, village.id, uow.today, "", 1)?.pop().ok_or(Error::NotFound)?;
    Ok((village.clone(), hamlet))
}

fn held_today(
    uow: &UnitOfWork<'_, '_>,
    kind: ActivityKind,
    place: PlaceId,
    purpose: &str,
    people: u32,
) -> ActivityForm {
    ActivityForm {
        kind,
        held: uow.today,
        place,
        purpose: purpose.to_owned(),
        open_to: ActivityAudience::Invited,
        matter: None,
        came: Some(ActivityTurnout { organisations: 2, people }),
    }
}

impl<'a> YearRun<'a> {
    fn load(uow: &mut UnitOfWork<'_, '_>, setting: &'a JobSetting) -> Result<Self> {
        Ok(Self { setting, register: Register::load(uow.tx)?, evidence: Vec::new(), brands: Vec::new() })
    }

    fn go_to(&self, uow: &mut UnitOfWork<'_, '_>, day: Day) {
        self.setting.when.set_write_day(uow, day);
    }

    fn note(&mut self, kind: YearEvidence, link: EvidenceLink, day: Day) {
        self.evidence.push(Evidence { kind, link, day });
    }

    fn note_listed(&mut self, kind: YearEvidence, listing: SearchListingKind, id: Uuid, day: Day) {
        self.note(kind, EvidenceLink::Listed(listing, id), day);
    }

    /// A branch advises on the site, an association's gift is matched, and the committee publishes the pictures.
    fn help_with_works(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        BuiltWorks { matter: id, texts }: BuiltWorks,
    ) -> Result<()> {
        let matter = uow.get(id)?;
        let project = load_project(uow, id)?;
        let (begun_on, ended_on) = project.begun_on.zip(project.ended_on).ok_or(Error::NotFound)?;
        let adviser = self.register.get(texts.adviser)?;

        self.go_to(uow, matter.created.plus_days(4));
        let subject = ResponsibilitySubject {
            kind: ResponsibilitySubjectKind::Matter,
            id: id.uuid(),
            place: matter.place,
            matter: Some(id),
        };
        assign_role(uow, subject, ResponsibilityRole::Advise, Some(adviser))?;

        self.go_to(uow, begun_on);
        let form = ActivityForm {
            matter: Some(id),
            open_to: ActivityAudience::Residents,
            ..held_today(uow, ActivityKind::MatterHandled, matter.place, texts.advice, 12)
        };
        let visit = create_activity(uow.new_id(), adviser, &form, uow.today, uow.now)?;
        uow.insert(&visit, AuditVerb::Create)?;
        let gift = &texts.gift;
        deliver_help(uow, self.register.get(gift.giver)?, id, (gift.trade, gift.units), &self.setting.chinese)?;

        self.go_to(uow, ended_on);
        let mut insert = |drawing: Option<Drawing>, on: Day| -> Result<Option<Picture>> {
            let file = drawing.map(|drawing| self.setting.insert_picture(uow, drawing)).transpose()?.flatten();
            Ok(file.map(|file| Picture { file, on, need: None }))
        };
        let before = insert(texts.before, matter.created)?;
        let after = insert(texts.after, ended_on)?;
        let shown = Matter { before, after, programme: Some(self.register.programme.id), ..uow.get(id)? };
        uow.update(&shown, AuditVerb::Change)?;
        Ok(uow.derive_stages()?)
    }

    fn set_up_leading_group(&mut self, uow: &mut UnitOfWork<'_, '_>) -> Result<()> {
        let programme = &self.register.programme;
        let group = self.register.get(LEADING_GROUP_NAME)?;
        let subject = ResponsibilitySubject {
            kind: ResponsibilitySubjectKind::Programme,
            id: programme.id.uuid(),
            place: programme.place,
            matter: None,
        };

        self.go_to(uow, programme.from);
        for member in self.register.organisations.iter().filter(|own| own.place == programme.place) {
            let role = if member.id == group.id { ResponsibilityRole::Lead } else { ResponsibilityRole::Do };
            assign_role(uow, subject, role, Some(member))?;
        }

        let is_new = |own: &&Organisation| own.branch && own.kind == OrganisationKind::NewStrata && own.is_at_work();
        self.evidence.extend(self.register.organisations.iter().filter(is_new).map(|branch| Evidence {
            kind: YearEvidence::Branches,
            link: EvidenceLink::Listed(SearchListingKind::Organisation, branch.id.uuid()),
            day: branch.since,
        }));
        Ok(())
    }

    fn enter_activities(&self, uow: &mut UnitOfWork<'_, '_>) -> Result<()> {
        let running = self.register.organisations.iter().filter(|own| own.state == OrganisationState::Running);
        for (host, turn) in running.zip((0_u8..7).cycle()) {
            let activities: &[_] = match host.kind {
                OrganisationKind::LeadingGroup => &LEADING_GROUP_MEETINGS,
                kind if kind.is_association() => &YEARLY_ACTIVITIES,
                _ => &[],
            };

            for (percent, kind, purpose) in activities {
                self.go_to(uow, self.setting.when.year.start_at(*percent, 7).plus_days(turn.into()).max(host.since));
                let form = held_today(uow, *kind, host.place, purpose, u32::from(turn) * 3 + 9);
                let details = ActivityDetails {
                    minute: Some(14 * 60),
                    venue: Some("文化站".to_owned()),
                    invited: host.parent.into_iter().collect(),
                    files: Vec::new(),
                };
                let held = create_activity(uow.new_id(), host, &form, uow.today, uow.now)?;
                uow.insert(&Activity { details, ..held }, AuditVerb::Create)?;
            }
        }
        Ok(())
    }

    /// Returns the number of new matters.
    fn survey_and_act(&mut self, uow: &mut UnitOfWork<'_, '_>, villages: &[Place]) -> Result<usize> {
        let setting = self.setting;
        self.go_to(uow, setting.when.year.start_at(18, SURVEY_DAYS));
        let id = run_county_survey(uow, self.register.get(LEADING_GROUP_NAME)?, &setting.when)?;
        let closed_on = uow.today;
        self.note_listed(YearEvidence::FieldSurvey, SearchListingKind::Survey, id.uuid(), closed_on);

        let mut made = 0;
        for (theme, days) in SURVEY_THEMES.iter().zip(1..) {
            let day = closed_on.plus_days(days);
            self.go_to(uow, day);
            uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
            let ThemeSequel::Job(job, abbreviation) = theme.sequel else {
                settle_theme(uow, id, theme, None, &setting.rules)?;
                continue;
            };

            let (village, hamlet) = load_site(uow, villages, abbreviation)?;
            let matter = settle_theme(uow, id, theme, Some(hamlet.id), &setting.rules)?.ok_or(Error::NotFound)?;
            let need = store::intake::need::list_created_with_matter(uow.tx, matter)?.pop().ok_or(Error::NotFound)?;
            let branch = village.parent.and_then(|township| self.register.pick_branch(township, made, day));
            JobRun { branch, ..JobRun::new(setting, job, &village, &hamlet, day) }.run_for_need(uow, &need)?;
            made += 1;
        }
        Ok(made)
    }

    fn run_told_jobs(&mut self, uow: &mut UnitOfWork<'_, '_>, villages: &[Place]) -> Result<()> {
        for (turn, told) in TOLD_JOBS.iter().enumerate() {
            let day = self.setting.when.year.start_at(told.percent, JOB_DAYS_MAX + DAYS_AFTER_LAST_TOLD_JOB);
            let (village, hamlet) = load_site(uow, villages, told.village)?;
            let branch = village.parent.and_then(|township| self.register.pick_branch(township, turn, day));
            let run = JobRun {
                ending: told.ending,
                case: told.case.as_ref(),
                branch: branch.filter(|_| told.job.payment.is_some()),
                ..JobRun::new(self.setting, told.job, &village, &hamlet, day)
            };

            let matter = run.run(uow)?;
            self.brands.extend(told.brand.as_ref().map(|texts| BrandEntry { matter, texts }));
        }
        uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
        Ok(())
    }

    /// Collects what the works show, and opens the base that grew out of them.
    fn follow_up_works(&mut self, uow: &mut UnitOfWork<'_, '_>, works: BuiltWorks) -> Result<()> {
        let matter = works.matter;
        let ended_on = load_project(uow, matter)?.ended_on.ok_or(Error::NotFound)?;
        self.note(YearEvidence::Works, EvidenceLink::Matter(matter), ended_on);
        self.brands.extend(works.texts.brand.as_ref().map(|texts| BrandEntry { matter, texts }));

        let mut links = vec![EvidenceLink::Matter(matter)];
        for meeting in store::decide::meeting::list_by_matter(uow.tx, matter)? {
            links.push(EvidenceLink::Meeting(meeting.id));
            if let Some(day) = meeting.held_on.filter(|_| meeting.sort.informal_format().is_some()) {
                self.note(YearEvidence::Talks, EvidenceLink::Meeting(meeting.id), day);
            }
        }

        for claim in store::build::claim::list_by_matter(uow.tx, matter)? {
            let payments = store::build::claim::list_payments(uow.tx, claim.id)?;
            let paid_on = payments.iter().map(|payment| payment.paid_on).max().ok_or(Error::NotFound)?;
            self.note_listed(YearEvidence::Awards, SearchListingKind::Claim, claim.id.uuid(), paid_on);
        }

        works.texts.base.as_ref().map_or(Ok(()), |texts| self.open_base(uow, works, texts, links, ended_on))
    }

    fn open_base(
        &mut self,
        uow: &mut UnitOfWork<'_, '_>,
        works: BuiltWorks,
        texts: &BaseTexts,
        links: Vec<EvidenceLink>,
        day: Day,
    ) -> Result<()> {
        let form = PracticeBaseForm {
            name: texts.name.to_owned(),
            theme: texts.theme,
            partners: vec![self.register.get(works.texts.gift.giver)?.id],
            services: texts.services.to_owned(),
            results: texts.results.to_owned(),
            links,
        };

        self.go_to(uow, day);
        let site = uow.get(works.matter)?.place;
        let base = create_practice_base(uow.new_id(), site, self.register.get(works.texts.adviser)?, &form, day)?;
        uow.insert(&base, AuditVerb::Create)?;
        uow.update(&base.transition_to(PracticeBaseState::Running, day, day).refuse()?, AuditVerb::Change)?;

        self.note(YearEvidence::Bases, EvidenceLink::Base(base.id), day);
        Ok(())
    }

    fn select_brands(&mut self, uow: &mut UnitOfWork<'_, '_>) -> Result<()> {
        let when = &self.setting.when;
        let confirmed_on = when.year.until.plus_days(-BRANDS_CONFIRMED_DAYS_BEFORE_END);
        for is_for_villages in [false, true] {
            let id = run_selection(uow, &self.brands, is_for_villages, when)?;
            self.note_listed(YearEvidence::Brands, SearchListingKind::Survey, id.uuid(), confirmed_on);
        }
        Ok(())
    }

    /// A task is done on the day of its last evidence.
    fn set_and_finish_task(&self, uow: &mut UnitOfWork<'_, '_>, spec: &YearTaskSpec, article: &str) -> Result<()> {
        let programme = &self.register.programme;
        let [set_on, due] = spec.percents.map(|percent| self.setting.when.year.start_at(percent, 0));
        let find_id = |name: &&str| self.register.get(name).map(|organisation| organisation.id);
        let all_townships = TaskOwner { doer: Doer::Office(programme.place), is_for_each: true };
        let form = TaskForm {
            goal: spec.goal.to_owned(),
            owner: spec.owner.as_ref().map(find_id).transpose()?.map_or(all_townships, TaskOwner::from),
            owner_level: PlaceLevel::County,
            helpers: spec.helpers.iter().map(find_id).collect::<Result<_>>()?,
            due: Deadline::On(due),
            document: format!("工作方案第{article}条"),
            funding: String::new(),
        };

        self.go_to(uow, set_on);
        let mut task = create_work_plan_task(uow.new_id(), programme, &form)?;
        task.stage = Some(spec.evidence.stage());
        uow.insert(&task, AuditVerb::Create)?;

        let shown: Vec<&Evidence> = self.evidence.iter().filter(|evidence| evidence.kind == spec.evidence).collect();
        let links: Vec<EvidenceLink> = shown.iter().map(|evidence| evidence.link).collect();
        let circle = involvement::load_circle(uow.tx, &task)?;
        for link in &links {
            circle.check_counts(&involvement::load_work(uow.tx, *link)?).refuse()?;
        }

        self.go_to(uow, shown.iter().map(|evidence| evidence.day).fold(set_on, Day::max));
        uow.update(&task.record_evidence(&links, true, uow.today).refuse()?, AuditVerb::Change)?;
        Ok(())
    }
}

/// Runs `steps` in one transaction.
fn write_year<T: Send + 'static>(
    db: &Db,
    folder: &FileStore,
    world: &CountyModel,
    seed: u64,
    steps: fn(&mut YearRun<'_>, &mut UnitOfWork<'_, '_>, &[BuiltWorks]) -> Result<T>,
) -> anyhow::Result<T> {
    let setting = JobSetting::load(db, world.county, folder, &world.when)?;
    let works = world.programme_works.clone();

    let written = db.write_blocking(world.county, move |tx| {
        let draw = &mut SeededRng::new(seed);
        let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, setting.when.now, setting.when.today, draw);
        let mut run = YearRun::load(&mut uow, &setting)?;
        let made = steps(&mut run, &mut uow, &works)?;
        Ok::<_, Error>(uow.finish(made)?)
    });
    written.map_err(|error| anyhow::anyhow!("the programme's year: {error:?}"))
}

/// The works are generated before the organisations, so these join them afterwards.
pub(super) fn bring_associations_to_works(
    db: &Db,
    folder: &FileStore,
    world: &CountyModel,
    seed: u64,
) -> anyhow::Result<()> {
    write_year(db, folder, world, seed ^ 0x0484, |run, uow, works| {
        works.iter().try_for_each(|works| run.help_with_works(uow, *works))
    })
}

/// Returns the number of new matters.
pub(super) fn generate_programme_year(
    db: &Db,
    folder: &FileStore,
    world: &CountyModel,
    seed: u64,
) -> anyhow::Result<usize> {
    write_year(db, folder, world, seed ^ 0x0485, |run, uow, works| {
        let villages = place::list_villages(uow.tx, run.register.programme.place, uow.today, "", 500)?;
        run.set_up_leading_group(uow)?;
        run.enter_activities(uow)?;
        let from_survey = run.survey_and_act(uow, &villages)?;
        run.run_told_jobs(uow, &villages)?;

        works.iter().try_for_each(|works| run.follow_up_works(uow, *works))?;
        run.select_brands(uow)?;
        for (spec, article) in YEAR_TASKS.iter().zip(ARTICLE_NUMBERS) {
            run.set_and_finish_task(uow, spec, article)?;
        }
        Ok(from_survey + TOLD_JOBS.len())
    })
}
