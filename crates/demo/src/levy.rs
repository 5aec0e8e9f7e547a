//! The demo county's levy caps, and two levies in the playable resident's hamlet: one is collecting, and one waits for
//! signatures.

use super::danger::{self, load_main_village, publish_need};
use super::referral::find_staff_actor;
use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::cash::levy::operations;
use app::locale::Translations;
use app::{Error, Lang, Locale, OrRefuse};
use civic::build::project::{
    self, Budget, BudgetLineForm, BudgetResourceKind, ConstructionType, FundingSourceForm, FundingSourceKind,
    ProjectPurpose,
};
use civic::cash::levy::{
    HouseholdLevyOpinion, HouseholdMember, HouseholdSignature, LevyExemptionCode, LevyPlanForm, LevyProposerKind,
    LevyPurpose, ReceiptForm, SignatureSource,
};
use civic::decide::attendance::{self, AttendanceMode, Attendee, QuorumHeadcount, VoterRegisterEntry};
use civic::decide::convocation::{self, MeetingNoticeInput, NoticeChannel};
use civic::decide::meeting;
use civic::decide::motion::{self, BallotMode, CastVoteTotals, MotionInput, VoteCountInput};
use civic::decide::posting::{self, PublicNoticeInput};
use civic::decide::resolution::{self, Resolution, ResolutionInput};
use civic::decide::roll::{self, VoteWeight};
use civic::id::{CountyId, HouseholdId, LevyId, MatterId, PlaceId};
use civic::intake::need::{AdoptionDecision, AnswerForm, NewNeedInput, TriageDecision};
use civic::intake::referral::HandlingParty;
use civic::lifecycle::matter::{Category, Matter};
use civic::people::membership::MembershipKind;
use civic::people::place::Place;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::rules::levy::LevyTerms;
use civic::rules::overlay::{self, EditableRuleSetting, LocalPackDraft, LocalPackVersion};
use civic::rules::{
    ActivationRecord, BilingualText, Convener, DecisionBody, MotionCategory, PackActivation, Rules, SourceReliability,
    VoteCountingMode,
};
use civic::stage::MatterKind;
use civic::time::Day;
use store::cash::levy::due;
use store::cash::{cashbook, till};
use store::files::{self, FileKind, FileRow, FileStore};
use store::people::place;
use store::{Db, UnauditedWriteReason, UnitOfWork};

const POND_LEVY_TITLE: &str = "门口塘清淤、砌坎";
const STREET_LAMPS_LEVY_TITLE: &str = "塆里装六盏路灯";
/// The number of households that have paid the demo levy.
const PAID_HOUSEHOLD_COUNT: usize = 5;

/// Digest and length of a picture in the file folder.
type StoredPicture = ([u8; 32], i64);

/// The inputs shared by all steps.
struct LevyContext<'a> {
    village: Place,
    hamlet: PlaceId,
    rules: Rules,
    words: Locale,
    when: &'a Timeline,
}

impl LevyContext<'_> {
    /// Makes the holder of the staff role `role` the unit of work's actor, and sets its date to `days_ago` days ago.
    fn act_as_staff_role(&self, uow: &mut UnitOfWork<'_, '_>, role: StaffRole, days_ago: i32) -> Result<(), Error> {
        let ancestors = place::ancestors(uow.tx, self.village.id)?;
        let seat = match role {
            StaffRole::County => ancestors.last(),
            StaffRole::Township => ancestors.get(1),
            _ => ancestors.first(),
        };
        uow.actor = find_staff_actor(uow.tx, seat.ok_or(Error::NotFound)?, role)?;
        uow.today = self.when.days_ago(days_ago);
        uow.now = self.when.timestamp_capped_at_now(uow.today, 10, 0).min(self.when.now);
        Ok(())
    }

    /// Creates a matter with a publicly posted levy plan, signed by `tenths` tenths of the households.
    fn create_posted_levy(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        form: &LevyPlanForm<'_>,
        tenths: usize,
    ) -> Result<(MatterId, LevyId), Error> {
        let intake = NewNeedInput { category: Some(Category::Drainage), ..NewNeedInput::new(self.hamlet, form.scale) };
        let need = danger::raise_anonymous_need(uow, &intake, &self.rules)?;
        publish_need(uow, &self.village, &need, TriageDecision::SelfGovernance, form.title)?;
        let reply = AnswerForm {
            reply: "村里写了筹资方案，请各户看了签字。",
            adoption: Some(AdoptionDecision::Adopted),
            reason: "",
        };
        store::intake::referral::answer_need_as_handler(uow, HandlingParty::COMMITTEE, need.id, &reply)?
            .map_err(|faults| Error::from_refusals(&faults))?;
        let matter = uow.get(need.matter)?;
        if matter.kind != MatterKind::Works {
            uow.update(&Matter { kind: MatterKind::Works, ..matter }, AuditVerb::Sort)?;
        }
        let id = operations::create_draft(uow, &self.rules, (need.matter, self.hamlet), form)?;
        let dues = due::list_by_levy(uow.tx, id)?;
        let place = |household: HouseholdId| dues.iter().position(|due| due.household == household).unwrap_or_default();
        let first =
            |head: &HouseholdMember| dues.iter().any(|due| due.heads.len() > 1 && due.heads.first() == Some(head));
        operations::set_labourers_and_exemptions(uow, &self.rules, id, |household, head| HouseholdMember {
            labourer: !form.each_days.is_empty() && first(&head),
            exemption: (place(household) % 9 == 8).then_some(LevyExemptionCode::A),
            ..head
        })?;
        operations::publish_levy_plan(uow, (&self.rules, &self.words), id)?;
        let one = uow.get(id)?;
        for (n, due) in dues.iter().enumerate().filter(|(n, _)| n % 10 < tenths) {
            let opinion = if n % 10 == 7 { HouseholdLevyOpinion::Disagree } else { HouseholdLevyOpinion::Agree };
            let signature = HouseholdSignature { opinion, how: SignatureSource::Typed, on: uow.today, asked_by: None };
            operations::save_signature(uow, &one, due.household, Some(signature))?;
        }
        Ok((need.matter, id))
    }

    /// Runs the hamlet's meeting, from its notice to its resolution.
    fn hold_meeting(&self, uow: &mut UnitOfWork<'_, '_>, matter: MatterId, text: &str) -> Result<Resolution, Error> {
        let (sort, held, path) = (
            (DecisionBody::GroupMeeting, VoteCountingMode::Household),
            self.when.days_ago(24),
            place::ancestor_ids(uow.tx, self.hamlet)?,
        );
        let rules = self.rules.rules_in_force_at(&path, held);
        let draft = meeting::draft_formal_meeting(
            uow.new_id(),
            self.hamlet,
            vec![matter],
            sort,
            POND_LEVY_TITLE.to_owned(),
            false,
            uow.now,
        )
        .refuse()?;
        uow.insert(&draft, AuditVerb::Create)?;
        let call = MeetingNoticeInput {
            convener: Convener::VillagersCommittee,
            petition: None,
            notice_on: uow.today,
            channels: vec![NoticeChannel::Board, NoticeChannel::Door],
            ad_hoc_reason: None,
            also_told: false,
            accounts_on: None,
            held_on: held,
            minute: 600,
            venue: "晒谷场".to_owned(),
            agenda: text.to_owned(),
        };
        let (called, notice) =
            convocation::convene_meeting(&draft, call, &rules, uow.today, uow.new_id(), uow.now).refuse()?;
        let called = uow.update(&called, AuditVerb::Convene)?;
        uow.insert(&notice, AuditVerb::Convene)?;
        let candidates = store::decide::roll::list_candidates(uow.tx, self.hamlet, MembershipKind::Villager)?;
        let (called, frozen) = roll::freeze_voter_register(&called, &candidates, uow.new_id(), uow.now).refuse()?;
        store::decide::roll::insert_frozen_voter_list(uow, &frozen)?;
        let called = uow.update(&called, AuditVerb::Change)?;

        self.act_as_staff_role(uow, StaffRole::Committee, 24)?;
        let open = meeting::open_meeting(&called, "组长".to_owned(), "会计".to_owned(), held, uow.now).refuse()?;
        let (open, mut came) = (uow.update(&open, AuditVerb::Open)?, Vec::new());
        for row in frozen.rows.iter().skip(frozen.rows.len() / 8) {
            let household = Some(row.unit.into());
            let comer = Attendee {
                resident: None,
                household,
                adult_from: held,
                mandate: false,
                presence: AttendanceMode::There,
            };
            let seat = Some(VoterRegisterEntry { row: *row, household });
            let one =
                attendance::record_attendance(&open, &frozen.roll, seat, comer, None, &rules, uow.new_id(), uow.now)
                    .refuse()?;
            uow.insert(&one, AuditVerb::Attend)?;
            came.push(one);
        }
        let room = QuorumHeadcount::from_attendances(
            &frozen.roll,
            &frozen.rows,
            &came,
            rules.quorum(sort.0, sort.1).refuse()?,
        );
        let wording = MotionInput {
            matter,
            topic: None,
            option: None,
            affair: Some(civic::rules::DecisionSubject::Construction),
            item: MotionCategory::General,
            ballot_mode: BallotMode::Hands,
            text: text.to_owned(),
            mover: None,
            seconder: None,
            amends: None,
        };
        let put = motion::create_motion(&open, wording, uow.new_id(), uow.now).refuse()?;
        let (against, nobody) = (VoteWeight::from_voter_count(room.there.units / 10), VoteWeight::default());
        let in_favour = VoteWeight::from_voter_count(room.there.units - against.units);
        let tally = CastVoteTotals { in_favour, against, abstained: nobody, invalid: nobody };
        let counting = VoteCountInput {
            tally,
            teller: "会计".to_owned(),
            scrutineer: "监督小组组长".to_owned(),
            on_paper_ballots: false,
            dissent: None,
        };
        let (counted, count) =
            motion::record_first_vote_count(&open, &put, &room, nobody, counting, &rules, uow.new_id(), uow.now)
                .refuse()?;
        uow.insert(&counted, AuditVerb::Count)?;
        uow.insert(&count, AuditVerb::Count)?;
        let closed = uow.update(&meeting::close_meeting(&open, &room, 0, uow.now).refuse()?, AuditVerb::Close)?;
        let resolved = ResolutionInput {
            text: text.to_owned(),
            who_acts: "村委会".to_owned(),
            deadline: None,
            effective_on: None,
            sum: Some(civic::money::Fen::new(650_000)),
        };
        let made =
            resolution::create_resolution_from_motion(&closed, &counted, &count, &[], resolved, uow.new_id(), uow.now)
                .refuse()?;
        uow.insert(&made, AuditVerb::Resolve)?;

        Ok(made)
    }

    /// Generates the pond levy: adopted, approved and partly paid. The last receipt waits for the supervision
    /// committee.
    fn generate_pond_levy(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        form: &LevyPlanForm<'_>,
        pictures: &[StoredPicture],
    ) -> Result<(), Error> {
        self.act_as_staff_role(uow, StaffRole::Committee, 34)?;
        let (matter, id) = self.create_posted_levy(uow, form, 9)?;
        let cause = self.hold_meeting(uow, matter, "门口塘清淤、砌坎，按公示的方案筹资筹劳。")?;
        operations::adopt_levy_plan(uow, &self.rules, id, cause.id)?;
        let hung = PublicNoticeInput {
            text: cause.bare_text.clone(),
            hangs_at: "塆口公示栏".to_owned(),
            posted_on: uow.today,
        };
        let in_force = self.rules.rules_in_force_at(&place::ancestor_ids(uow.tx, self.hamlet)?, uow.today);
        let sheet =
            posting::post_resolution_notice(&cause, hung, &in_force, uow.today, uow.new_id(), uow.now).refuse()?;
        uow.insert(&sheet, AuditVerb::Post)?;

        self.act_as_staff_role(uow, StaffRole::Township, 20)?;
        operations::review_levy(uow, &self.rules, id)?;
        self.act_as_staff_role(uow, StaffRole::County, 14)?;
        operations::approve_levy(uow, &self.rules, id, "演示县农负办复12号")?;

        self.act_as_staff_role(uow, StaffRole::Committee, 12)?;
        let plan = project::parse_plan(&project::PlanForm {
            title: POND_LEVY_TITLE,
            what: form.scale,
            spot: form.spot,
            lead: "村委会",
            partners: "",
            nature: form.nature,
            purpose: ProjectPurpose::Public,
            scale: form.scale,
            from: Some(self.when.days_ago(-20)),
            until: Some(self.when.days_ago(-60)),
            upkeep: form.upkeep,
            safety: "监督小组组长",
            result: "",
        })?;
        let line = project::parse_budget_line(&BudgetLineForm {
            name: "挖机、石料和水泥",
            quantity: "",
            cover: BudgetResourceKind::Money,
            amount: "6500",
        })?;
        let source = project::parse_funding_source(&FundingSourceForm {
            kind: FundingSourceKind::Collective,
            whose: "",
            amount: "6000",
            document: "",
        })?;
        let budget = Budget { lines: vec![line], sources: vec![source] };
        let works = project::create_draft(&uow.get(matter)?, Some(&cause), &[], plan, budget, (uow.new_id(), uow.now))
            .refuse()?;
        uow.insert(&works, AuditVerb::Create)?;
        uow.update(&works.publish(Some(&cause), &[], uow.today)?, AuditVerb::Post)?;
        operations::start_collection(uow, (&self.rules, &self.words), id, works.id)?;

        self.act_as_staff_role(uow, StaffRole::Committee, 5)?;
        let disclosed =
            posting::mark_matter_disclosed(&uow.get(matter)?, &[cause], &[sheet], &[], uow.today).refuse()?;
        uow.update(&disclosed, AuditVerb::Change)?;

        let (rate, book) =
            (uow.get(id)?.plan.rate, cashbook::find_serving(uow.tx, self.hamlet)?.ok_or(Error::NotFound)?);
        let till = Some(till::main(uow.tx, book.id)?.id);
        let owing = due::list_by_levy(uow.tx, id)?.into_iter().filter(|due| due.total_owed(rate).money.as_i64() > 0);
        for ((due, (digest, bytes_len)), n) in owing.zip(pictures.iter().copied()).zip(1..) {
            self.act_as_staff_role(uow, StaffRole::Committee, 0)?;
            let file = FileRow {
                id: uow.new_id(),
                digest,
                media_type: "image/jpeg".to_owned(),
                bytes_len,
                kind: FileKind::Scan,
                created_at: uow.now,
            };
            files::insert(uow.tx, &file)?;
            let (amount, number) = (due.total_owed(rate).money.to_string(), format!("00417{n:02}"));
            let form =
                ReceiptForm { amount: &amount, till, number: &number, task: "", on: uow.today, photo: Some(file.id) };
            let receipt = operations::record_household_receipt(uow, id, due.household, &form)?;
            if n < PAID_HOUSEHOLD_COUNT {
                self.act_as_staff_role(uow, StaffRole::Supervision, 0)?;
                operations::confirm_receipt(uow, receipt)?;
            }
        }
        Ok(())
    }
}

/// Creates the county's levy terms (caps), as the county's form would.
fn create_levy_terms(uow: &mut UnitOfWork<'_, '_>, from: Day, year: i16) -> Result<(), Error> {
    let label = |zh: &str, en: &str| BilingualText { zh: zh.to_owned(), en: en.to_owned() };
    let terms = LevyTerms {
        cap_fen: 3000,
        cap_days: 10,
        exempts_poor: true,
        day_fen: 6000,
        day_year: year.unsigned_abs(),
        ..LevyTerms::default()
    };
    let draft = LocalPackDraft {
        title: label("筹资筹劳的上限（编的，不是法规）", "Caps of levies (made up, not law)"),
        jurisdiction: "demo".to_owned(),
        source: label("演示用，编的", "Made up for the demo"),
        evidence: SourceReliability::Design,
        from,
        settings: vec![EditableRuleSetting::Levy(Box::new(terms))],
    };
    let written = LocalPackVersion {
        id: uow.new_id(),
        pack: overlay::LEVY_PACK_NAME.to_owned(),
        version: 1,
        text: draft.to_toml(overlay::LEVY_PACK_NAME, 1),
    };
    uow.insert(&written, AuditVerb::Create)?;
    let activation = PackActivation {
        pack: written.pack.clone(),
        version: 1,
        place: place::get_root(uow.tx)?.id,
        from,
        until: None,
    };
    let activated = ActivationRecord { id: uow.new_id(), activation, reason: None };
    uow.insert(&activated, AuditVerb::Activate)?;
    Ok(())
}

/// Writes the caps and the levies, and returns the number of new matters.
pub(super) fn generate_levies(
    db: &Db,
    folder: &FileStore,
    county: CountyId,
    seed: u64,
    when: &Timeline,
) -> Result<usize> {
    let when = when.clone();
    let pen = &mut SeededRng::new(seed ^ 0x0376);
    let picture = |_| {
        let bytes = super::sheet::generate_receipt_image(pen)?;
        Ok((folder.save(&bytes)?, i64::try_from(bytes.len())?))
    };
    let pictures = (0..PAID_HOUSEHOLD_COUNT).map(picture).collect::<Result<Vec<StoredPicture>>>()?;
    let written = db.write_blocking(county, move |tx| {
        let (draw, day) = (&mut SeededRng::new(seed ^ 0x0375), when.days_ago(40));
        let uow =
            &mut UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, when.timestamp_capped_at_now(day, 10, 0), day, draw);
        let (village, root) = (load_main_village(uow)?, place::get_root(uow.tx)?);
        uow.actor = find_staff_actor(uow.tx, &root, StaffRole::County)?;
        create_levy_terms(uow, day, when.today.year())?;
        let rules = super::base_data::rules(uow.tx)?;
        let hamlet = place::list_children(uow.tx, village.id, when.today, "", 1)?.first().ok_or(Error::NotFound)?.id;
        let stage =
            LevyContext { village, hamlet, rules, words: Locale::new(Translations::load(), Lang::Zh), when: &when };
        let year = |day: Day| Day::new(day.year(), 1, 1).zip(Day::new(day.year(), 12, 31)).ok_or(Error::NotFound);
        let (first, until) = year(when.today)?;
        let pond = LevyPlanForm {
            title: POND_LEVY_TITLE,
            aim: LevyPurpose::Water,
            nature: ConstructionType::Repair,
            spot: "塆口的门口塘",
            scale: "门口塘清淤400方，砌石坎60米",
            upkeep: "理事会请挖机，各户出工砌坎；以后每年冬天清一次",
            each: "15",
            each_days: "2",
            others: ["", "", "6000", "", ""],
            from: when.days_ago(12).max(first),
            until,
            keeper: "村报账员",
            checkers: "村务监督委员会三人",
            proposer: LevyProposerKind::Committee,
            proposers: 0,
            lawful: true,
        };
        stage.generate_pond_levy(uow, &pond, &pictures)?;
        stage.act_as_staff_role(uow, StaffRole::Committee, 2)?;
        let from = when.days_ago(-30);
        let (spot, scale, upkeep) = ("塆里的主路", "主路上装六盏太阳能路灯", "厂家安装，坏了报村里修");
        let lamps = LevyPlanForm {
            title: STREET_LAMPS_LEVY_TITLE,
            aim: LevyPurpose::Environment,
            nature: ConstructionType::New,
            spot,
            scale,
            upkeep,
            each: "10",
            each_days: "",
            from,
            until: year(from)?.1,
            ..pond
        };
        stage.create_posted_levy(uow, &lamps, 4)?;
        Ok::<_, Error>(uow.tx.commit_unaudited(UnauditedWriteReason::Nothing, 2))
    });
    written.map_err(|error| anyhow!("the levies of the demo county: {error:?}"))
}
