//! The routes that end each kind of duty. The match is exhaustive, so a new kind does not compile without its routes.

use civic::token::StrEnum;
use civic::wait::PendingTaskKind;

pub struct Ending {
    /// In the order in which they are tried. A row without any must have a last day.
    pub routes: &'static [&'static str],
    /// The keys of the sentences with which its page says what it awaits. A refusal in the place of a button says that too.
    pub sentences: &'static [&'static str],
    /// It is there to watch these, and stays while one of them is open.
    pub earlier_duties: &'static [PendingTaskKind],
    /// Its first forms can be sent early, but its last only on its day.
    pub has_own_day: bool,
    /// A field, with the choices that end it. The stories may have chosen otherwise.
    pub choice: Option<(&'static str, &'static [&'static str])>,
}

const fn by(routes: &'static [&'static str]) -> Ending {
    Ending { routes, sentences: &[], earlier_duties: &[], has_own_day: false, choice: None }
}

impl Ending {
    const fn on_its_day(self) -> Self {
        Self { has_own_day: true, ..self }
    }

    const fn choosing(self, field: &'static str, values: &'static [&'static str]) -> Self {
        Self { choice: Some((field, values)), ..self }
    }

    const fn or_says(self, sentences: &'static [&'static str]) -> Self {
        Self { sentences, ..self }
    }

    const fn or_follows(self, earlier_duties: &'static [PendingTaskKind]) -> Self {
        Self { earlier_duties, ..self }
    }
}

/// A county can demand many offers before the choice.
const TENDER_ROUTES: [&str; 11] = {
    let mut routes = ["/projects/{id}/tender/offer"; 11];
    routes[0] = "/projects/{id}/tender/choose";
    routes
};

pub fn find_ending(kind: PendingTaskKind) -> Ending {
    use PendingTaskKind as K;
    const BILL_DUTIES: &[K] = &[K::BillWitness, K::BillCheck, K::BillApprove, K::BillMend, K::BillPay];

    match kind {
        K::NeedSort => by(&["/needs/{id}/sort"]),
        K::NeedAnswer => by(&["/needs/{id}/answer", "/needs/{id}/sort", "/referrals/{id}/answer"]),
        K::AnswerHand => by(&["/needs/{id}/hand-over", "/needs/{id}/arrived"]),
        K::ComplaintAnswer => by(&[
            "/complaints/{id}/take",
            "/complaints/{id}/answer",
            "/complaints/{id}/hand-over",
            "/complaints/{id}/arrived",
        ])
        .or_says(&["refusal-need-handler-named"]),
        K::StepIn => by(&["/referrals/{id}/answer", "/referrals/{id}/danger"]),
        K::PointSettle => by(&["/meetings/{id}/point/{point}", "/talks/{id}/point/{point}", "/promises/{id}/done"]),
        K::MeetingKeep => by(&[
            "/talks/{id}/end",
            "/talks/{id}/point",
            "/talks/{id}/end",
            "/meetings/{id}/freeze",
            "/meetings/{id}/open",
            "/meetings/{id}/signed-page",
            "/meetings/{id}/motions",
            "/meetings/{id}/motion/{motion}/count",
            "/meetings/{id}/close",
        ])
        .on_its_day(),
        K::KitEnter => {
            by(&["/meetings/{id}/join", "/talks/{id}/point/{point}/correct", "/meetings/{id}/point/{point}"])
                .or_follows(&[K::TextClear])
        }
        K::Resolve => by(&["/m/{number}/resolve", "/meetings/{id}/resolve"]),
        K::Certify => by(&["/r/{id}/certify"]),
        K::Post => by(&["/r/{id}/post"]),
        K::PostingCorrect => by(&["/postings/{id}/correct"]),
        K::FaultMend => by(&["/faults/{id}/mend", "/referrals/{id}/answer", "/referrals/{id}/progress"]),
        K::InspectionDue => by(&["/inspection-plans/{id}/done"]),
        K::WorkOrderDo => by(&["/work-orders/{id}/done"]),
        K::MilestoneReach => by(&["/projects/{id}/works/new", "/milestones/{id}/drop"]),
        K::MilestoneCheck => by(&["/milestones/{id}/check"]),
        K::WorksTranscribe => by(&["/works/{id}/transcript"]),
        K::ConventionEnd => by(&["/conventions/{id}/end"]),
        K::ClaimDecide | K::ClaimApprove => by(&["/claims/{id}/approve", "/claims/{id}/refuse"]),
        K::ClaimReview => by(&["/claims/{id}/review"]),
        K::ClaimSettle => by(&["/claims/{id}/settle"]),
        K::AwardReturn => by(&["/claims/{id}/pay"]),
        K::PaymentConfirm => by(&["/claims/{id}/confirm"]),
        K::AccountCheck => by(&["/final-accounts/{id}/check"]).or_follows(BILL_DUTIES),
        K::BillWitness => by(&["/bills/{id}/witness"]),
        K::BillCheck => by(&["/bills/{id}/check"]),
        K::BillApprove => by(&["/bills/{id}/agreed", "/bills/{id}/resolution", "/bills/{id}/approve"]),
        K::BillMend => by(&["/bills/{id}/answer", "/bills/{id}/correct", "/bills/{id}/withdraw"]),
        K::BillPay => {
            by(&["/bills/{id}/bank", "/bills/{id}/pay"]).or_follows(&[K::DistributionPay, K::DistributionDispute])
        }
        K::BillHand => by(&["/cashbooks/{id}/bundles"]),
        K::BillTake => by(&["/bills/{id}/take"]),
        K::BillDoubt => by(&["/bills/{id}/settle"]),
        K::PollCheck => by(&["/polls/{id}/check"]),
        K::PollCount => by(&["/polls/{id}/close"]),
        K::NotificationDeliver => by(&["/notifications"]),
        K::AccountAnew | K::AccountWrite => by(&["/projects/{id}/account/new"]),
        K::ObjectionAnswer | K::ObjectionLate | K::SelectionObjection => by(&["/objections/{id}"]),
        K::QuestionAnswer => by(&["/questions/{id}"]),
        K::TextClear => by(&["/clearances/{id}"]),
        K::TextSend => by(&["/mine/texts/drop"]),
        K::RemovalDecide => by(&["/removals/{id}"]),
        K::DiscloseGeneral | K::DiscloseFinance => by(&["/disclosures/{id}/hang-out"]),
        K::MonthClose => {
            by(&["/month-ends/{id}/ties", "/month-ends/{id}/tills/{till}/balance", "/month-ends/{id}/close"])
        }
        K::MonthList => by(&["/month-ends/{id}/totals"]),
        K::MonthCheck => by(&["/month-ends/{id}/check"]),
        K::PromiseDispute => by(&["/promises/{id}/ruling"]),
        K::PromiseDoubt => by(&["/promises/{id}/check"]),
        K::PromiseKeep => by(&["/promises/{id}/done", "/promises/{id}/give-up"]),
        K::FollowUpCarry => by(&["/follow-ups"]),
        K::GiftConfirm => by(&["/gifts/{id}/confirm"]),
        K::LevyPost | K::LevyAdopt | K::LevyStart | K::LevyRelief | K::LevyClose => by(&["/levies/{id}/keep"]),
        K::LevyReview => by(&["/levies/{id}/review"]),
        K::LevyApprove => by(&["/levies/{id}/approve"]),
        K::LevyCheck => by(&["/levies/{id}/checks"]),
        K::ProjectPublish => by(&["/projects/{id}/publish"]),
        K::ProjectReview => by(&["/projects/{id}/review"]),
        K::ProjectApprove => by(&["/projects/{id}/approve"]),
        K::TenderChoose => by(&TENDER_ROUTES),
        K::TenderSign => by(&["/projects/{id}/tender/sign", "/projects/{id}/appraisal"]),
        K::DoorstepDo => by(&["/doorstep/{id}/done"]),
        K::DoorstepLook => by(&["/doorstep/{id}/look"]),
        K::ProjectBegin => by(&["/projects/{id}/begin"]).or_says(&["project-gate-text"]),
        K::ProjectDecideAgain => {
            by(&["/projects/{id}/resolution", "/projects/{id}/stop"]).or_says(&["project-meet-again"])
        }
        K::ProjectFinish => by(&["/projects/{id}/built", "/projects/{id}/done"]),
        K::ProjectAccept => by(&["/projects/{id}/acceptance/new", "/projects/{id}/done"]),
        K::AcceptanceConfirm => by(&["/acceptances/{id}/confirm"]),
        K::DefectMend => by(&["/defects/{id}/mended"]),
        K::DefectRecheck => by(&["/defects/{id}/rechecked"]),
        K::Rectify => by(&["/rectifications/{id}/done"]),
        K::RectifyRecheck => by(&["/rectifications/{id}/recheck"]),
        K::SurveyCount => by(&["/surveys/{id}/close"]),
        K::PollLot => by(&["/polls/{id}/lot"]),
        K::PanelList => by(&["/panels/{id}/lists", "/panels/{id}/put-off"]),
        K::PanelDraw => by(&["/panels/{id}/draw", "/panels/{id}/put-off"]),
        K::StatementLook => by(&["/conversations/{id}/look"; 5]),
        K::MeetingCall => by(&["/meetings/{id}/call", "/talks/{id}/call"]),
        K::ConventionAdopt => by(&["/conventions/{id}/force"]),
        K::CasePublish => by(&["/m/{number}/case/publish"]),
        K::RegistrationConfirm => by(&["/roll/waiting/account", "/roll/waiting/name"]),
        K::QuestionTell => by(&["/questions/{id}/told"]),
        K::ActivityReport => by(&["/activities/{id}/held"]),
        K::TermRenew => by(&["/terms/{id}/until"]),
        K::ResponsibilityFill => by(&["/responsibilities/{id}/hand-over", "/responsibilities/{id}/end"]),
        K::TaskDo => by(&["/tasks/{id}/show", "/tasks/{id}/drop"]).or_says(&["task-standing"]),
        K::ProgrammeClose => by(&["/programmes/{id}/close"]),
        K::ReportPublish => by(&["/annual-reports/{id}"]),
        K::MatterTalk => by(&["/talks/call"]),
        K::MatterArrange => by(&["/m/{number}/job"]),
        K::MatterDecide => by(&["/meetings/new", "/m/{number}/body"]),
        K::MatterBuild => by(&["/m/{number}/job", "/m/{number}/project"])
            .or_says(&["gate-missing-note"])
            .or_follows(&[K::PromiseKeep]),
        K::MatterManage => by(&["/m/{number}/facility"]).or_says(&["gate-missing-note"]),
        K::MatterEvaluate => by(&["/m/{number}/survey"]).or_says(&["gate-missing-note"]),
        K::MatterShare => by(&["/m/{number}/case"]).or_says(&["gate-missing-note"]),
        K::ProposalReview => by(&["/ideas/{id}/review"]),
        K::ProposalTakeUp => by(&["/ideas/{id}/option"]),
        K::PetitionConvene => by(&["/ideas/{id}/option", "/meetings/new", "/m/{number}/body"])
            .or_follows(&[K::MeetingCall, K::MeetingKeep]),
        K::PetitionCheck => by(&["/ideas/{id}/signatures"]),
        K::StatementConfirm => by(&["/conversations/{id}/refusals"; 5]),
        K::FindingAnswer => by(&["/m/{number}/findings/{id}", "/panels/{id}/advice/{point}"]),
        K::OfferAnswer => by(&["/offers/own"]),
        K::OfferAgreed => by(&["/offers/{id}"]),
        K::SurveyDraw => by(&["/surveys/{id}/draw"]),
        K::OptionAdvise => by(&["/m/{number}/options/note"]),
        K::SurveyScore => by(&["/surveys/{id}/score"]),
        K::SurveyWords => by(&["/surveys/{id}/words"]),
        K::AttachmentRead => by(&["/announcements/{id}/files"]),
        K::ReporterName => by(&["/cashbooks/{id}/reporter"]),
        K::PostFill => by(&["/standings"]).choosing("post", &["committee", "township"]),
        K::PostConflict => by(&["/standings/{standing}/end"]).or_says(&["standing-conflict"]),
        K::HandOverSign => by(&["/hand-overs"]),
        K::CorrectionAgree => by(&["/history/{kind}/{key}/correct", "/steps/{id}"]),
        K::ContractPay | K::RetentionPay => {
            by(&["/cashbooks/{id}/bills/new"]).or_follows(BILL_DUTIES).or_says(&["cash-on-paper"])
        }
        K::DoorstepBill => by(&["/cashbooks/{id}/bills/new"]),
        K::ContractEnd => by(&["/projects/{id}/tender/end"]),
        K::PaymentsRule => by(&["/r/{id}/payments"]).or_says(&["ruling-hold"]),
        K::RestReturn => by(&[
            "/projects/{id}/rest",
            "/levies/{id}/keep",
            "/projects/{id}/bridge/repay",
            "/cashbooks/{id}/projects",
            "/cashbooks/{id}/enter",
        ]),
        K::SurveyCheck => by(&["/surveys/{id}/retype"]),
        K::DepartureConfirm => by(&["/departures", "/held-access"]),
        K::OperatingMend => by(&["/operator/mended"]),
        K::BuilderReply | K::AppraisalFollowUp => by(&["/surveys/{id}/reply"]),
        K::SelectionPost => by(&["/surveys/{id}/post"]),
        K::SelectionConfirm => by(&["/surveys/{id}/confirm"]),
        K::MonthDoubt | K::MonthGap => by(&["/month-ends/{id}/review"]),
        K::CashConfirm | K::TransferConfirm => by(&["/cashbooks/{id}/cash-seen"]),
        K::DistributionResult | K::DistributionHeir | K::DistributionFile | K::DistributionDispute => {
            by(&["/distributions/{id}/review"])
        }
        K::DistributionPlan => by(&["/distributions/{id}/keep"]),
        K::DistributionPay => by(&["/distributions/{id}/keep"])
            .or_follows(&[K::BillWitness, K::BillCheck, K::BillApprove, K::BillMend])
            .or_says(&["sharing-next-ask-township"]),
        K::DistributionCheck => by(&["/distributions/{id}/check"]),
        K::UpkeepAwardDecide => by(&["/upkeep-awards/{id}/decide"]),
        K::UpkeepAwardReceive => by(&["/upkeep-awards/{id}/receive"]),
        K::CashLate => by(&[]).or_follows(&[K::MonthClose, K::MonthCheck]),
        K::ProposalLate => by(&[]).or_follows(&[K::ProposalTakeUp, K::PetitionConvene]),
        K::ActivityAttend
        | K::SurveyCollect
        | K::SelectionEnter
        | K::PanelSeat
        | K::JurySeat
        | K::TaskJoin
        | K::PostNamesake
        | K::PanelSit => by(&[]),
        K::LevySign
        | K::LevyHalted
        | K::PollVote
        | K::ConversationJoin
        | K::PanelJoin
        | K::SurveyAnswer
        | K::MeetingCome
        | K::ActivityCome
        | K::PostingObject
        | K::AccountObject
        | K::Pledge
        | K::RosterTurn
        | K::PromiseJudge
        | K::FollowUpAnswer
        | K::HonourAgree
        | K::TextAgree
        | K::AnnouncementRead
        | K::QuestionnaireAnswer
        | K::PanelScore
        | K::DistributionRead
        | K::Sweep => by(&[]),
    }
}

#[test]
fn duties_name_only_routes_that_exist_on_sqlite() {
    let routes = super::index::list_writing_routes();
    for kind in PendingTaskKind::ALL {
        find_ending(*kind).routes.iter().for_each(|route| assert!(routes.contains(route), "{kind:?} names {route}"));
    }
}
