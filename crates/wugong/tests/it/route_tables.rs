//! The tables that the routes declare equal the lists that they replace.

use civic::people::errand::DelegatedTask;
use civic::people::opening::AccessedDataKind;
use civic::people::responsibility::ResponsibilityRole;
use civic::record::EntityKind;
use civic::retirement::RetirableFeature;
use std::collections::BTreeSet;
use web::parts::matrix_permissions::{
    ADVISER_ROLES, DIARY_WRITER_ROLES, LEAD_ROLES, MAINTENANCE_RESPONSIBILITY_ROLES, MONITOR_ROLES,
};
use web::{AccessLog, Mark, StoredText, Texts};

struct FormModerationSpec {
    routes: &'static str,
    pages: &'static str,
    public: &'static str,
    signed: &'static str,
    private: &'static str,
    stored: Option<StoredText>,
}
const EMPTY_MODERATION_SPEC: FormModerationSpec =
    FormModerationSpec { routes: "", pages: "", public: "", signed: "", private: "", stored: None };
const FORMS_PUBLISHING_TEXT: &[FormModerationSpec] = &[
    FormModerationSpec {
        routes: "/announcements/new /announcements/{id}/correct /announcements/{id}/end /disclosures/{id}/hang-out",
        pages: "programme/announcement/new programme/announcement/correct programme/announcement/end
            programme/disclosure/",
        public: "title plain document original reason",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/history/{kind}/{key}/correct", pages: "revision/", public: "text reason", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/p/{code}/cashbook /cashbooks/{id}/enter /cashbooks/{id}/tills /movements/{id}/reverse",
        pages: "cash/cashbook/",
        public: "name words",
        private: "advanced amount reference",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/m/{number}/levies/new /levies/{id}/edit /levies/{id}/keep /levies/{id}/review /levies/{id}/approve",
        pages: "cash/levy/plan cash/levy/keep cash/levy/office",
        public: "title spot scale upkeep reason document",
        signed: "keeper checkers",
        private: "each each_days",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/questions/{id}", pages: "programme/announcement/answer", public: "public_text answer", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/month-ends/{id}/check /month-ends/{id}/review /month-ends/{id}/tills/{till}/name /month-ends/{id}/tills/{till}/book",
        pages: "cash/month_end/month cash/month_end/settle",
        public: "remark finding name words",
        private: "amount",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/programmes/new /programmes/{id}/join /programmes/{id}/close /programmes/{id}/task /tasks/{id}/drop",
        pages: "programme/programme/",
        public: "name brand goals plan text outcome goal document funding reason rows", private: "evidence number due-# funding-#",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/organisations/new /organisations/{id}/change /organisations/{id}/activity /activities/{id}/strike
            /coverage/judge /mine/contact",
        pages: "people/organisation/",
        public: "name contact document purpose venue reason",
        private: "matter",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/bases/new /bases/{id}/change",
        pages: "people/practice_base/",
        public: "name services results",
        private: "links",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/places/import/take /places/hamlets",
        pages: "people/place/import",
        public: "names",
        private: "table table_note",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/places /places/{place}/name",
        pages: "people/place/arrange",
        public: "name",
        private: "code letters",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/layers/tiles", pages: "map/layers", public: "credit review_number",
        private: "address labels centre", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/p/{code}/start",
        pages: "lifecycle/work/start",
        public: "hamlets office name",
        private: "phone amount",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/places/phone", pages: "people/place/phone", public: "office", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/overlays/calendar",
        pages: "record/overlay/calendar",
        public: "source",
        private: "days_off workdays",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/overlays/clocks /overlays/levy /overlays/spending /overlays/award /overlays/thresholds /overlays/coverage",
        pages: "record/overlay/",
        public: "scheme source",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/cashbooks/{id}/bills/new /bills/{id}/correct",
        pages: "cash/bill/",
        public: "purpose",
        signed: "payee witness",
        private: "payees second_amount person amount whole receipt minutes reference voucher reason",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/rules/{pack}/end", pages: "record/pack", public: "reason", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/needs/{id}/sort /needs/{id}/answer /needs/spot",
        pages: "intake/need/need intake/need/outcome intake/need/spot",
        public: "title public_text referred_to reply reason result_name",
        private: "number what name",
        stored: Some(StoredText::Need),
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/needs/sort",
        pages: "intake/need/batch",
        public: "title-",
        stored: Some(StoredText::TriagedRows),
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/referrals/{id}/answer /referrals/{id}/hand-on /referrals/{id}/progress",
        pages: "intake/referral/referral intake/referral/progress",
        public: "title reply reason answer why note result_name",
        stored: Some(StoredText::Need),
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/needs/{id}/option",
        pages: "intake/idea/option",
        public: "option_title benefits pays upkeep feasibility",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/m/{number}/body /p/{code}/authorisations /authorisations/{id}/withdraw",
        pages: "decide/competence/",
        public: "reason document",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/m/{number}/topic /m/{number}/option /m/{number}/step /m/{number}/options/note",
        pages: "decide/topic/",
        public: "title background affected option_title benefits pays upkeep feasibility document text",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/talks/new /talks/call /talks/{id}/call /talks/{id}/off /talks/{id}/end /talks/{id}/point
            /talks/{id}/point/{point} /talks/{id}/point/{point}/correct",
        pages: "decide/talk/",
        public: "venue yard subject form_name own_form point point_# taken_by taken_by_# reason",
        signed: "kept_by",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/meetings/new /meetings/{id}/call /meetings/{id}/off /meetings/{id}/reconvene /meetings/{id}/open
            /meetings/{id}/motions /meetings/{id}/motion/{motion}/count /meetings/{id}/motion/{motion}/amend
            /meetings/{id}/agenda /meetings/{id}/point /meetings/{id}/point/{point}",
        pages: "decide/meeting/",
        public: "title venue agenda ad_hoc_reason reason text dissent point",
        signed: "chair recorder mover seconder teller scrutineer",
        private: "observer dissenter",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/meetings/{id}/join",
        pages: "decide/kit/",
        public: "said-# host-#",
        signed: "signed-#",
        private: "private-# reason",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/meetings/{id}/resolve /m/{number}/resolve /r/{id}/post /postings/{id}/correct",
        pages: "decide/resolution/ decide/posting/",
        public: "text who_acts hangs_at reason",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/promises/{id}/done /promises/{id}/later /promises/{id}/give-up /promises/{id}/hand-back",
        pages: "decide/promise/",
        public: "note why reason beneficiaries result_name",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/objections/{id}", pages: "decide/objection/answer", public: "answer", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec { routes: "/m/{number}/poll", pages: "decide/poll/new", public: "title options decided_by", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec { routes: "/m/{number}/panel", pages: "decide/panel/new", public: "title task draw_by", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec { routes: "/m/{number}/conversation", pages: "decide/conversation/new", public: "title statements", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/conversations/{id}/look /conversations/{id}/refusals",
        stored: Some(StoredText::Statement),
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/m/{number}/stages/{stage}/waive", pages: "stage/gate", public: "reason", signed: "name", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/m/{number}/project /projects/{id}/edit /projects/{id}/change /projects/{id}/stop",
        pages: "build/project/",
        public: "title what spot lead partners scale upkeep result reason approved_by line-#-name line-#-quantity
            source-#-whose source-#-document",
        signed: "safety",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/projects/{id}/appraisal /projects/{id}/review /projects/{id}/approve /projects/{id}/tender/offer
            /projects/{id}/tender/strike /projects/{id}/tender/fewer /projects/{id}/tender/choose /projects/{id}/tender/sign
            /projects/{id}/tender/end /r/{id}/payments",
        pages: "build/procedure/ decide/resolution/ruling",
        public: "reason opinion note struck_because fewer why chosen_by",
        signed: "bidder",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/talks/{id}/doorstep /doorstep/{id}/done /doorstep/{id}/look /doorstep/{id}/drop
            /doorstep/{id}/free /m/{number}/job /projects/{id}/done",
        pages: "build/doorstep/ build/job/ cash/job_check",
        public: "title spot note opinion reason beneficiaries result_name",
        signed: "doer members payee witness",
        private: "amount person receipt",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/projects/{id}/publish",
        signed: "safety",
        stored: Some(StoredText::Draft(EntityKind::Project)),
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/projects/{id}/gifts/new",
        pages: "build/contribution/",
        public: "task item quantity",
        signed: "giver",
        private: "days paper conditions receipt account_name reason",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/projects/{id}/gifts/import",
        pages: "build/import/",
        public: "task-# item-# quantity-#",
        signed: "giver-#",
        private: "table account_name",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/cashbooks/{id}/import", public: "words-#", private: "table", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/gifts/{id}/confirm",
        signed: "giver_name",
        stored: Some(StoredText::Draft(EntityKind::Contribution)),
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/projects/{id}/works/new /works/{id}/transcript",
        pages: "build/works/",
        public: "progress quality safety material seen heard",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/projects/{id}/acceptance/new /acceptances/{id}/refuse",
        pages: "build/acceptance/",
        public: "quality members reason quantity-# defect-#-what defect-#-owner",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/projects/{id}/award/claim /claims/{id}/review /claims/{id}/approve /claims/{id}/refuse
            /claims/{id}/pay /claims/{id}/dispute",
        pages: "build/award/",
        public: "account_name note reason because office voucher",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/projects/{id}/account/new /final-accounts/{id}/check /final-accounts/{id}/refuse /projects/{id}/rest",
        pages: "build/final_account/",
        public: "rest_use givers note opinion quantity-# voucher-#",
        private: "reference",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/m/{number}/facility /p/{code}/facility /f/{number}/edit /f/{number}/close /f/{number}/remove",
        pages: "manage/facility/",
        public: "without name spot owner user manager contact standard cost_source reason",
        private: "at",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/f/{number}/convention /conventions/{id}/edit /conventions/{id}/end",
        pages: "manage/convention/",
        public: "parties area what how_often money trouble agreed_by filing reason",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/conventions/{id}/force", stored: Some(StoredText::Draft(EntityKind::Convention)), ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/f/{number}/roster /projects/{id}/roster /rosters/{id}/slots",
        pages: "manage/roster/",
        public: "title care task",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/projects/{id}/milestones /milestones/{id}/move /milestones/{id}/drop /milestones/{id}/check",
        pages: "build/milestone/",
        public: "what reason why remark",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/f/{number}/inspection-plan /f/{number}/work-order /work-orders/{id}/done /work-orders/{id}/cancel",
        pages: "manage/upkeep/",
        public: "what result reason",
        signed: "doer",
        private: "cost words amount",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/f/{number}/bookable /bookables/{id}/edit",
        pages: "manage/booking/",
        public: "name contact rules",
        signed: "keeper",
        private: "purpose",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/faults/{id}/answer /faults/{id}/mend /faults/{id}/dismiss",
        pages: "manage/inspection/handle",
        public: "answer",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/m/{number}/survey /m/{number}/rectify /rectifications/{id}/done /rectifications/{id}/recheck",
        pages: "evaluate/new evaluate/rectif",
        public: "own lot_method agreed_by issue owner evidence finding",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/m/{number}/benefit /m/{number}/case",
        pages: "share/benefit share/case-form",
        public: "basis source title problem process money result failed contact reason",
        private: "income",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/m/{number}/case/publish", stored: Some(StoredText::Draft(EntityKind::Case)), ..EMPTY_MODERATION_SPEC },
    FormModerationSpec { routes: "/m/{number}/honour", pages: "share/honour-form", public: "words", signed: "name", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec {
        routes: "/organisations/import /programmes/{id}/tasks/import",
        public: "rows",
        private: "table table_note",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/ideas/{id}/option",
        pages: "intake/proposal/",
        public: "title words benefits pays upkeep feasibility",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/ideas/{id}/review",
        stored: Some(StoredText::Draft(EntityKind::Idea)),
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/panels/{id}/advice",
        pages: "decide/panel/advice",
        public: "point_#",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/m/{number}/findings/{id}",
        pages: "decide/findings/",
        public: "what taken_by reason",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/offers/new /offers/want", pages: "build/resource/post", public: "description", ..EMPTY_MODERATION_SPEC },
FormModerationSpec {
        routes: "/annual-reports/new",
        pages: "programme/annual_report/",
        public: "opening problems next_steps reason organisation_text decide_text build_text manage_text evaluate_text share_text",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/annual-reports/{id}",
        stored: Some(StoredText::Draft(EntityKind::AnnualReport)),
        // A quote passed the check where it was first written.
        private: "quote",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/surveys/new /surveys/{id}/draw /surveys/{id}/close /surveys/{id}/words /surveys/{id}/entry /surveys/{id}/score
            /surveys/{id}/post /surveys/{id}/reply /surveys/{id}/collectors",
        pages: "evaluate/survey/",
        public: "title criteria lot_method lot_text summary summary-# reason reason-# name description visit finding reply basis",
        signed: "paper_judges",
        private: "text text-# matter matter-# spot spot-# spot-#-# words sheets",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/surveys/{id}/open",
        stored: Some(StoredText::Draft(EntityKind::Survey)),
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/distributions/{id}/keep /distributions/{id}/check /distributions/{id}/review",
        pages: "cash/sharing/manage",
        public: "charter reason",
        private: "result carried reserve_rate amount numbers reference",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec {
        routes: "/upkeep-awards/{id}/decide /upkeep-awards/{id}/receive",
        pages: "build/award/upkeep",
        public: "reason",
        private: "amount reference",
        ..EMPTY_MODERATION_SPEC
    },
    FormModerationSpec { routes: "/operator/retirements", pages: "retirement/keep", public: "reason alternative", ..EMPTY_MODERATION_SPEC },
    FormModerationSpec { routes: "/operator/name", pages: "operator/operator", signed: "operator contact", ..EMPTY_MODERATION_SPEC },
];
const ROUTES_WITHOUT_PUBLIC_TEXT: &str = "
    /notifications /polls/{id}/check /polls/{id}/object /polls/{id}/withdraw /polls/{id}/witness
    /acceptances/{id}/confirm /activities/{id}/held /announcements/{id}/ask /announcements/{id}/ask-for
    /projects/{id}/bridge /projects/{id}/bridge/repay /claims/{id}/settle
    /bases/{id}/move /claims/{id}/confirm /clearances/{id} /conversations/{id}/answer
    /conversations/{id}/statement /defects/{id}/again /defects/{id}/mended /defects/{id}/rechecked /demo
    /demo/days /f/{number}/photos /f/{number}/reopen /f/{number}/report /final-accounts/{id}/object
    /final-accounts/{id}/object-for /gifts/{id}/receive /gifts/{id}/return /gifts/{id}/strike
    /gifts/{id}/unname /helper/leave /helper/{resident} /look-up /m/{number}/dossier
    /m/{number}/honour/{id}/agreed /m/{number}/honour/{id}/remove /m/{number}/option/{id}/withdraw
    /m/{number}/stages/{stage}/kind /m/{number}/stages/{stage}/open /meetings/{id}/attend /meetings/{id}/attendance/{attendance}
    /meetings/{id}/photos /meetings/{id}/photos/settle /meetings/{id}/photos/confirm
    /meetings/{id}/motion/{motion}/photos /meetings/{id}/motion/{motion}/photos/settle /meetings/{id}/motion/{motion}/photos/confirm
    /polls/{id}/photos /polls/{id}/photos/settle /polls/{id}/photos/confirm
    /surveys/{id}/photos /surveys/{id}/photos/settle /surveys/{id}/photos/confirm
    /levies/{id}/photos /levies/{id}/photos/settle /levies/{id}/photos/confirm /levies/{id}/object /levies/{id}/object-for
    /levies/{id}/labourers /levies/{id}/households /levies/{id}/households/{household} /levies/{id}/checks /mine/levies/{id}
    /meetings/{id}/observer /meetings/{id}/dissenter /meetings/{id}/signed-paper /meetings/{id}/annex/{annex}/strike
    /meetings/{id}/signed-page
    /meetings/{id}/close /meetings/{id}/freeze /meetings/{id}/motion/{motion}/recuse
    /meetings/{id}/motion/{motion}/withdraw /mine/consent /mine/erase /mine/gifts/{id}/name
    /mine/gifts/{id}/take-back /mine/honours/{id}/agree /mine/honours/{id}/remove /mine/name
    /complaints/{id}/answer /complaints/{id}/arrived /complaints/{id}/hand-over /complaints/{id}/pass
    /complaints/{id}/take /needs/{id}/hand-over /needs/{id}/pass /s/{code}/pass
    /cashbooks/{id}/tills/close /cashbooks/{id}/reporter /cashbooks/{id}/projects
    /audit-bundles /cashbooks/{id}/compare/{table} /cashbooks/{id}/voucher-numbers
    /danger /duty-phones /referrals/{id}/danger
    /meetings/{id}/kit /talks/kit /kit/{kit}/jottings /kit/{kit}/files/{sha256} /meetings/{id}/lost /meetings/{id}/lifebelt
    /m/{number}/chat-list /meetings/{id}/chat-list /meetings/{id}/motion/{motion}/chat-list /projects/{id}/chat-list
    /programmes/import /announcements/{id}/files /programmes/{id}/matters
    /ideas/new /ideas/{id}/support /ideas/{id}/signatures /s/{code}/appeal /panels/{id}/advice/{point}
    /offers/own /offers/{id}
    /surveys/{id}/questions /surveys/{id}/visit /surveys/{id}/confirm /surveys/{id}/object /surveys/{id}/object-for
    /month-ends/{id}/tills/{till}/pair /cashbooks/{id}/cash-seen /cashbooks/{id}/cash-limit
    /cashbooks/{id}/distributions /cashbooks/{id}/shares/import /distributions/{id}/answer /f/{number}/award
    /distributions/{id}/photos /distributions/{id}/photos/settle /distributions/{id}/photos/confirm
    /mine/wechat /operator/services
    /mine/relatives /m/{number}/follow /standings/import
    /mine/honours/allow /mine/quiet /messages /stop /follow-ups /s/{code}/mended /s/{code}/ask-me /operator/retirements/call-off
    /mine/texts/answer /mine/texts/drop /need /need/help /needs/alike /needs/answers /needs/{id}/arrived
    /needs/{id}/publish /m/{number}/pictures
    /needs/private /needs/{id}/back /needs/{id}/pass-on /s/{code}/back /s/{code}/private /m/{number}/private
    /needs/{id}/transcript /objections/{id}/transcript /questions/{id}/transcript /faults/{id}/transcript
    /open311/v2/{file} /partners/{id}/key /partners/{id}/revoke /partners/{id}/fallback /partners/{id}/endpoint
    /partners/{id}/codes /partners/{id}/disconnect
    /needs/{id}/merge /operator/again /organisations/{id}/move /panels/{id}/draw /panels/{id}/gone
    /panels/{id}/join /panels/{id}/leave /panels/{id}/lists /panels/{id}/put-off /panels/{id}/volunteer
    /password /places/import /places/{place}/end /polls/{id}/ballot /polls/{id}/close /polls/{id}/lot /polls/{id}/paper
    /polls/{id}/sheets /postings/{id}/object /postings/{id}/object-for /postings/{id}/take-down
    /m/{number}/project/import /projects/{id}/account/import /projects/{id}/budget/import /projects/{id}/change/import /projects/{id}/acceptance/import
    /projects/{id}/statement
    /projects/{id}/begin /projects/{id}/built /projects/{id}/pledge /projects/{id}/resolution /q/{code}/withdraw
    /promises/{id}/remind /promises/{id}/verdict /s/{code}/promises/{id}
    /matrix/{kind}/{key} /responsibilities/{id}/end /responsibilities/{id}/hand-over
    /organisations/accounts /organisations/{id}/terms /terms/{id}/end /terms/{id}/hand-over /terms/{id}/link /terms/{id}/until
    /questions/{id}/told /r/{id}/certify /remits /removal /removals/{id} /roll/household
    /month-ends/{id}/close /month-ends/{id}/tills/{till}/balance /month-ends/{id}/tills/{till}/export /month-ends/{id}/tills/{till}/drop
    /movements/{id}/ask /movements/{id}/ask-for
    /roll/household/{household}/end /roll/household/{household}/label /roll/household/{household}/person
    /roll/import /roll/import/take /roll/members /roll/members/{membership}/end
    /roll/person/{resident}/card /roll/person/{resident}/correct /roll/person/{resident}/erase
    /roll/person/{resident}/leave /roll/person/{resident}/move /roll/person/{resident}/phone
    /layers /layers/remove /map/picker /m/{number}/point /f/{number}/point
    /roll/person/{resident}/since
    /f/{number}/money /rosters/{id}/worked /inspection-plans/{id}/done /inspection-plans/{id}/end
    /bookables/{id}/book /bookables/{id}/leave /bookables/{id}/keep
    /roll/waiting/account /roll/waiting/name /rosters/{id}/close /rosters/{id}/slots/{slot}/leave
    /rosters/{id}/slots/{slot}/off /rosters/{id}/slots/{slot}/offer /rosters/{id}/slots/{slot}/over
    /rosters/{id}/slots/{slot}/take /rules/{pack} /s/{code}/same
    /s/{code}/unpublish /lost-phone /s/{code}/withdraw /sign-in
    /sign-in/card /sign-in/code /sign-in/phone /sign-in/register /sign-in/staff /sign-in/who /sign-out
    /sign-in/factor /factors/app /factors/confirm /factors/passkey /factors/recovery /factors/remove /operator/factors
    /standings/account/{account}/reset /standings/account/{account}/own-phone /own-phone /terms/{id}/factors
    /bills/{id}/witness /bills/{id}/check /bills/{id}/agreed /bills/{id}/resolution /bills/{id}/approve /bills/{id}/pay
    /bills/{id}/take-back /bills/{id}/withdraw /bills/{id}/answer /bills/{id}/take /cashbooks/{id}/bundles
    /staff-link/{token} /standings /standings/account/{account}/close /standings/account/{account}/link
    /standings/change /standings/links /standings/{standing}/end /surveys/{id}/answer
    /talks/{id}/point/{point}/strike /talks/{id}/point/{point}/pass
    /surveys/{id}/paper /surveys/{id}/hand-out /tasks/{id}/show /m/{number}/we-too /visits /visits/new /mine/visits /operator/mended /s/{code}/danger
    /hand-overs /organisations/{id}/hand-over /bills/{id}/bank /held-access
    /roll/person/{resident}/stay /departures /mine/departure /surveys/{id}/dispute /surveys/{id}/retype /work/digest";
const RETIRABLE_CREATION_ROUTES: &[(&str, RetirableFeature)] = &[
    ("/m/{number}/poll", RetirableFeature::Poll),
    ("/m/{number}/conversation", RetirableFeature::Conversation),
    ("/m/{number}/panel", RetirableFeature::Panel),
    ("/f/{number}/roster", RetirableFeature::Roster),
    ("/rosters/{id}/slots", RetirableFeature::Roster),
    ("/projects/{id}/roster", RetirableFeature::Roster),
    ("/f/{number}/bookable", RetirableFeature::Installation),
    ("/m/{number}/honour", RetirableFeature::Honour),
    ("/bases/new", RetirableFeature::PracticeBase),
    ("/programmes/new", RetirableFeature::Programme),
    ("/programmes/{id}/join", RetirableFeature::Programme),
    ("/programmes/{id}/tasks/import", RetirableFeature::Programme),
    ("/programmes/{id}/task", RetirableFeature::Programme),
    ("/meetings/new", RetirableFeature::Installation),
    ("/m/{number}/topic", RetirableFeature::Installation),
    ("/m/{number}/project", RetirableFeature::Installation),
    ("/talks/{id}/doorstep", RetirableFeature::Installation),
    ("/m/{number}/job", RetirableFeature::Installation),
    ("/m/{number}/survey", RetirableFeature::Installation),
    ("/surveys/new", RetirableFeature::Installation),
    ("/p/{code}/facility", RetirableFeature::Installation),
    ("/p/{code}/cashbook", RetirableFeature::Installation),
    ("/p/{code}/start", RetirableFeature::Installation),
    ("/f/{number}/convention", RetirableFeature::Installation),
    ("/announcements/new", RetirableFeature::Installation),
    ("/organisations/import", RetirableFeature::Installation),
    ("/offers/want", RetirableFeature::Installation),
    ("/organisations/new", RetirableFeature::Installation),
    ("/organisations/{id}/activity", RetirableFeature::Installation),
    ("/roll/import", RetirableFeature::Installation),
    ("/roll/import/take", RetirableFeature::Installation),
];
const UNLOGGED_ROUTES: &[&str] = &[
    "/need/help",
    "/roll/import",
    "/meetings/{id}/tally",
    "/meetings/{id}/motion/{motion}/ballot",
    "/meetings/{id}/motion/{motion}/photos",
    "/r/{id}/certify",
    "/postings/{id}/object-for",
    "/final-accounts/{id}/object-for",
    "/levies/{id}/object-for",
    "/talks/new",
];
const ALWAYS_LOGGED_ROUTES: &[(&str, AccessedDataKind)] = &[
    ("/projects/{id}/gifts", AccessedDataKind::Contribution),
    ("/projects/{id}/gifts/import", AccessedDataKind::Contribution),
    ("/levies/{id}/labourers", AccessedDataKind::Roll),
    ("/levies/{id}/households", AccessedDataKind::Roll),
    ("/ideas/{id}/signatures", AccessedDataKind::Roll),
    ("/levies/{id}/signatures", AccessedDataKind::Roll),
    ("/levies/{id}/signed", AccessedDataKind::Roll),
    ("/levies/{id}/photos", AccessedDataKind::Roll),
    ("/levies/{id}/households/{household}", AccessedDataKind::Household),
    ("/levies/{id}/checks", AccessedDataKind::Papers),
    ("/receipts/{id}/photo", AccessedDataKind::Papers),
    ("/reliefs/{id}/photo", AccessedDataKind::Papers),
    ("/complaints/{id}", AccessedDataKind::Complaint),
    ("/complaints/{id}/voice", AccessedDataKind::Complaint),
    ("/complaints/{id}/photo", AccessedDataKind::Complaint),
    ("/needs/{id}/photo", AccessedDataKind::Need),
    ("/needs/{id}/publish", AccessedDataKind::Need),
    ("/complaints/{id}/note", AccessedDataKind::Complaint),
    ("/complaints/{id}/hand-over", AccessedDataKind::Complaint),
    ("/complaints/{id}/answer", AccessedDataKind::Complaint),
    ("/complaints/{id}/arrived", AccessedDataKind::Complaint),
    ("/complaints/{id}/pass", AccessedDataKind::Complaint),
    ("/objections/{id}", AccessedDataKind::Objection),
    ("/objections/{id}/voice", AccessedDataKind::Objection),
    ("/needs/{id}/note", AccessedDataKind::Need),
    ("/needs/sort", AccessedDataKind::Need),
    ("/referrals/{id}", AccessedDataKind::Need),
    ("/referrals/{id}/photo", AccessedDataKind::Need),
    ("/referrals/{id}/voice", AccessedDataKind::Need),
    ("/gifts/{id}", AccessedDataKind::Contribution),
    ("/faults/{id}", AccessedDataKind::Fault),
    ("/faults/{id}/photo", AccessedDataKind::Fault),
    ("/faults/{id}/voice", AccessedDataKind::Fault),
    ("/r/{id}/scan/{n}", AccessedDataKind::Papers),
    ("/bills/{id}/paper/{n}", AccessedDataKind::Papers),
    ("/acceptances/{id}/paper/{n}", AccessedDataKind::Papers),
    ("/dossiers/{id}", AccessedDataKind::Papers),
    ("/audit-bundles/{id}", AccessedDataKind::Papers),
];
const ROLES_BY_ROUTE: &[(&str, &[ResponsibilityRole])] = &[
    ("/m/{number}/prepare", LEAD_ROLES),
    ("/m/{number}/topic", LEAD_ROLES),
    ("/m/{number}/option", LEAD_ROLES),
    ("/m/{number}/case", LEAD_ROLES),
    ("/m/{number}/conversation", LEAD_ROLES),
    ("/programmes/new", LEAD_ROLES),
    ("/programmes/{id}/task", LEAD_ROLES),
    ("/programmes/{id}/tasks/import", LEAD_ROLES),
    ("/programmes/{id}/matters", LEAD_ROLES),
    ("/tasks/{id}", LEAD_ROLES),
    ("/tasks/{id}/show", LEAD_ROLES),
    ("/tasks/{id}/drop", LEAD_ROLES),
    ("/m/{number}/options/note", ADVISER_ROLES),
    ("/projects/{id}/works/new", DIARY_WRITER_ROLES),
    ("/defects/{id}/mended", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/f/{number}/edit", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/f/{number}/photos", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/f/{number}/close", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/f/{number}/reopen", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/f/{number}/convention", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/conventions/{id}/edit", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/f/{number}/roster", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/rosters/{id}/slots", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/rosters/{id}/close", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/rosters/{id}/slots/{slot}/off", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/works/{id}", DIARY_WRITER_ROLES),
    ("/works/{id}/voice", DIARY_WRITER_ROLES),
    ("/works/{id}/transcript", DIARY_WRITER_ROLES),
    ("/milestones/{id}/check", MONITOR_ROLES),
    ("/projects/{id}/roster", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/projects/{id}/milestones", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/milestones/{id}", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/milestones/{id}/move", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/milestones/{id}/drop", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/f/{number}/inspection-plan", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/inspection-plans/{id}", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/inspection-plans/{id}/done", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/inspection-plans/{id}/end", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/f/{number}/work-order", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/work-orders/{id}/done", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/work-orders/{id}/cancel", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/f/{number}/bookable", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/bookables/{id}/edit", MAINTENANCE_RESPONSIBILITY_ROLES),
    ("/bookables/{id}/keep", MAINTENANCE_RESPONSIBILITY_ROLES),
];
const BODY_FIELD_ROUTES: &str = "/m/{number}/resolve /meetings/{id}/resolve /talks/new /talks/{id} /talks/{id}/note /talks/{id}/point
    /talks/{id}/point/{point} /talks/{id}/point/{point}/correct /talks/{id}/doorstep /m/{number}/project /projects/{id}/edit
    /m/{number}/rectify /m/{number}/facility /p/{code}/facility /f/{number}/edit /f/{number}/work-order /f/{number}/inspection-plan
    /m/{number}/findings/{id}
    /needs/spot /needs/{id} /needs/{id}/sort /needs/{id}/answer /m/{number}/job /doorstep/{id} /doorstep/{id}/done /promises/{id}/done /projects/{id}/done";
const DELEGATED_TASK_PAGES: [(&str, DelegatedTask); 3] = [
    ("/bookables/{id}", DelegatedTask::Turn),
    ("/rosters/{id}", DelegatedTask::Turn),
    ("/panels/{id}", DelegatedTask::Panel),
];

fn find<T: Copy>(list: &[(&str, T)], path: &str) -> Option<T> {
    list.iter().find(|(known, _)| *known == path).map(|(_, value)| *value)
}

fn old_access_log(path: &str) -> Option<AccessLog> {
    let kind = match path {
        "/roll" | "/roll/members" | "/departures" => Some(AccessedDataKind::Roll),
        "/roll/household/{household}" => Some(AccessedDataKind::Household),
        "/roll/person/{resident}" | "/helper" | "/helper/{resident}" => Some(AccessedDataKind::Resident),
        "/work" | "/needs" | "/needs/{id}" | "/needs/{id}/voice" => Some(AccessedDataKind::Need),
        "/needs/answers" | "/needs/answers/print" => Some(AccessedDataKind::Answers),
        _ => None,
    };
    find(ALWAYS_LOGGED_ROUTES, path)
        .map(AccessLog::Always)
        .or(UNLOGGED_ROUTES.contains(&path).then_some(AccessLog::Never))
        .or(kind.map(AccessLog::As))
}

fn old_marks(path: &str) -> [(Mark, bool); 14] {
    let among = |list: &str| list.split_whitespace().any(|known| known == path);
    [
        (Mark::SignInStep, path.starts_with("/sign-in") || path.starts_with("/staff-link/") || path == "/demo"),
        (Mark::EnrolsFactor, path.starts_with("/factors")),
        (Mark::OutlivesRetirement, path == "/m/{number}/honour"),
        (Mark::AsksForDoer, among(BODY_FIELD_ROUTES)),
        (Mark::TakesDangers, among("/danger /need /need/help /f/{number}/report /s/{code}/danger")),
        (Mark::CallsMeeting, path.ends_with("/call")),
        (Mark::Discloses, path == "/disclosures/{id}/hang-out"),
        (Mark::InlinesStyle, among("/ /p/{code} /m/{number} /danger")),
        (Mark::OwnThings, among("/mine /mine/data")),
        (Mark::Slip, among("/s/{code} /q/{code} /reports/{code} /removal/{code}")),
        (
            Mark::Showcase,
            among("/demo /m/{number} /m/{number}/stages/{stage} /doorstep/{id} /promises/{id} /f/{number}"),
        ),
        (Mark::FirstPage, among("/cashbooks/{id} /heard /ideas /cases /brands")),
        (Mark::Home, among("/ /p/{code}")),
        (Mark::DisplaySettings, among("/mine /sign-in")),
    ]
}

fn describe(texts: Texts) -> String {
    format!("{:?}", texts.hosts("")).replace("\\n", " ").split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_declared_tables_equal_the_old_lists() {
    let routes = site::routes();
    let table = web::collect_properties(&routes);
    let forms: BTreeSet<_> = routes.iter().filter(|route| route.method == "POST").map(|route| route.path).collect();
    let listed = FORMS_PUBLISHING_TEXT.iter().map(|form| form.routes).chain([ROUTES_WITHOUT_PUBLIC_TEXT]);
    assert_eq!(forms, listed.flat_map(str::split_whitespace).collect::<BTreeSet<_>>());

    for (&path, declared) in &table {
        let form = FORMS_PUBLISHING_TEXT.iter().find(|form| form.routes.split_whitespace().any(|known| known == path));
        let texts = form.map(|form| {
            let texts = Texts::public(form.public).signed(form.signed).private(form.private).in_templates(form.pages);
            form.stored.map_or(texts, |stored| texts.reading(stored))
        });
        assert_eq!(declared.texts.map(describe), texts.map(describe), "{path}");
        for field in form.iter().flat_map(|form| form.public.split_whitespace().chain(form.signed.split_whitespace())) {
            let field = field.replace('#', "7");
            let bare = field.trim_end_matches('7');
            let is_host = (path.starts_with("/talks/") && matches!(bare, "venue" | "yard" | "taken_by" | "taken_by_"))
                || (path.starts_with("/meetings/") && bare == "venue")
                || bare == "host-";
            assert_eq!(declared.texts.unwrap().may_name_host(Some(&field)), is_host, "{path} {field}");
        }
        assert_eq!(declared.retires_with, find(RETIRABLE_CREATION_ROUTES, path), "{path}");
        assert_eq!(declared.access_log, old_access_log(path), "{path}");
        assert_eq!(declared.roles, find(ROLES_BY_ROUTE, path), "{path}");
        assert_eq!(declared.errand, find(&DELEGATED_TASK_PAGES, path), "{path}");
        for (mark, expected) in old_marks(path) {
            assert_eq!(declared.has(mark), expected, "{path} {mark:?}");
        }
    }
    println!("{} routes at {} addresses, {} forms", routes.len(), table.len(), forms.len());
}
