//! Declares the way back from each writing route. A test fails if a route is missing here.

use app::Locale;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WayBack {
    /// It only signs in, previews or hands out a copy.
    Unneeded,
    /// 记错了.
    Correction,
    /// The same form takes the right value.
    Repeat,
    UndoneBy(&'static str),
    Final,
    /// It ends something for others, so a first tap shows the sentence, and only a second one sends.
    FinalForOthers,
}

pub struct Declaration {
    pub way: WayBack,
    /// The key of the sentence that names the way, or says why there is none.
    pub words: &'static str,
    /// Separated by white space.
    pub routes: &'static str,
}

/// The sentences for the forms under the same first segment as `path`.
pub fn describe_ways_near(path: &str, w: &Locale) -> Vec<String> {
    let is_near = |route: &str| route.split('/').nth(1) == path.split('/').nth(1);
    let told = WAYS_BACK.iter().filter(|one| !matches!(one.way, WayBack::Unneeded | WayBack::FinalForOthers));

    told.filter(|one| one.routes.split_whitespace().any(is_near)).map(|one| w.t(one.words)).collect()
}

pub const WAYS_BACK: &[Declaration] = &[
    Declaration {
        way: WayBack::Unneeded,
        words: "",
        routes: "/audit-bundles /cashbooks/{id}/compare/{table} /demo /demo/days /helper/leave /helper/{resident}
                 /look-up /m/{number}/dossier /m/{number}/project/import /map/picker /meetings/{id}/kit /needs/alike
                 /places/import /polls/{id}/sheets /programmes/import /projects/{id}/acceptance/import /projects/{id}/account/import
                 /projects/{id}/budget/import /projects/{id}/change/import /roll/import /sign-in /sign-in/card
                 /sign-in/code /sign-in/factor /sign-in/phone /sign-in/register /sign-in/staff /sign-in/who /sign-out
                 /needs/private /own-phone /standings/account/{account}/own-phone
                 /staff-link/{token} /standings/account/{account}/link /standings/links /talks/kit /terms/{id}/link",
    },
    Declaration {
        way: WayBack::Correction,
        words: "way-back-correction",
        routes: "/bills/{id}/take /cashbooks/{id}/take /cashbooks/{id}/voucher-numbers /gifts/{id}/confirm /history/{kind}/{key}/correct
                 /levies/{id}/keep /m/{number}/resolve /meetings/{id}/point/{point} /meetings/{id}/resolve
                 /month-ends/{id}/check /needs/answers /needs/sort /needs/{id}/answer /needs/{id}/merge
                 /needs/spot /needs/{id}/sort /objections/{id} /projects/{id}/built /projects/{id}/stop
                 /projects/{id}/tender/sign /projects/{id}/works/new /promises/{id}/done /promises/{id}/give-up
                 /r/{id}/post /talks/{id}/point/{point} /work-orders/{id}/done",
    },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-book", routes: "/p/{code}/cashbook" },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-start", routes: "/p/{code}/start" },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-month", routes: "/month-ends/{id}/close" },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-agency", routes: "/month-ends/{id}/ties /month-ends/{id}/totals" },
    Declaration {
        way: WayBack::FinalForOthers,
        words: "way-back-erasure",
        routes: "/mine/erase /roll/person/{resident}/erase",
    },
    Declaration {
        way: WayBack::FinalForOthers,
        words: "way-back-count",
        routes: "/polls/{id}/close /surveys/{id}/close",
    },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-meeting", routes: "/meetings/{id}/close" },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-roster", routes: "/rosters/{id}/close" },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-facility", routes: "/f/{number}/remove" },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-convention", routes: "/conventions/{id}/end" },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-contract", routes: "/projects/{id}/tender/end" },
    Declaration {
        way: WayBack::FinalForOthers,
        words: "way-back-job",
        routes: "/doorstep/{id}/drop /tasks/{id}/drop /work-orders/{id}/cancel",
    },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-programme", routes: "/programmes/{id}/close" },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-place", routes: "/places/{place}/end" },
    Declaration { way: WayBack::FinalForOthers, words: "way-back-organisation", routes: "/organisations/{id}/move /organisations/{id}/hand-over" },
    Declaration {
        way: WayBack::UndoneBy("/movements/{id}/reverse"),
        words: "way-back-reverse",
        routes: "/cashbooks/{id}/enter /cashbooks/{id}/import /month-ends/{id}/tills/{till}/book",
    },
    Declaration {
        way: WayBack::UndoneBy("/bills/{id}/correct"),
        words: "way-back-bill",
        routes: "/bills/{id}/agreed /bills/{id}/answer /bills/{id}/approve /bills/{id}/check /bills/{id}/resolution
                 /bills/{id}/witness /cashbooks/{id}/bills/new",
    },
    Declaration {
        way: WayBack::UndoneBy("/bills/{id}/withdraw"),
        words: "way-back-refund",
        routes: "/projects/{id}/rest",
    },
    Declaration {
        way: WayBack::UndoneBy("/bills/{id}/take-back"),
        words: "way-back-payment",
        routes: "/bills/{id}/pay",
    },
    Declaration {
        way: WayBack::UndoneBy("/gifts/{id}/strike"),
        words: "way-back-gift",
        routes: "/gifts/{id}/receive /projects/{id}/gifts/import /projects/{id}/gifts/new /projects/{id}/pledge",
    },
    Declaration {
        way: WayBack::UndoneBy("/roll/person/{resident}/stay"),
        words: "way-back-departure",
        routes: "/roll/person/{resident}/leave",
    },
    Declaration {
        way: WayBack::UndoneBy("/meetings/{id}/attendance/{attendance}"),
        words: "way-back-attendance",
        routes: "/meetings/{id}/attend /meetings/{id}/signed-page",
    },
    Declaration {
        way: WayBack::UndoneBy("/meetings/{id}/motion/{motion}/withdraw"),
        words: "way-back-motion",
        routes: "/meetings/{id}/motion/{motion}/amend /meetings/{id}/motion/{motion}/recuse /meetings/{id}/motions",
    },
    Declaration {
        way: WayBack::UndoneBy("/meetings/{id}/annex/{annex}/strike"),
        words: "way-back-annex",
        routes: "/meetings/{id}/dissenter /meetings/{id}/observer /meetings/{id}/signed-paper",
    },
    Declaration {
        way: WayBack::UndoneBy("/meetings/{id}/off"),
        words: "way-back-call",
        routes: "/meetings/new /meetings/{id}/reconvene",
    },
    Declaration {
        way: WayBack::UndoneBy("/projects/{id}/tender/strike"),
        words: "way-back-offer",
        routes: "/projects/{id}/tender/choose /projects/{id}/tender/offer",
    },
    Declaration {
        way: WayBack::UndoneBy("/projects/{id}/change"),
        words: "way-back-plan",
        routes: "/m/{number}/project /projects/{id}/publish",
    },
    Declaration { way: WayBack::UndoneBy("/f/{number}/reopen"), words: "way-back-pause", routes: "/f/{number}/close" },
    Declaration {
        way: WayBack::UndoneBy("/standings/{standing}/end"),
        words: "way-back-post",
        routes: "/standings /standings/change /standings/import",
    },
    Declaration {
        way: WayBack::UndoneBy("/s/{code}/withdraw"),
        words: "way-back-need",
        routes: "/ideas/new /need /need/help",
    },
    Declaration {
        way: WayBack::Repeat,
        words: "way-back-again",
        routes: "/announcements/{id}/correct /bases/{id}/change /bases/{id}/move /bills/{id}/correct
                 /bookables/{id}/edit /bookables/{id}/leave /cashbooks/{id}/cash-limit /cashbooks/{id}/reporter
                 /bill-signing /cashbooks/{id}/end /cashbooks/{id}/signing /month-ends/{id}/list
                 /cashbooks/{id}/shares/import /conventions/{id}/edit /distributions/{id}/photos
                 /distributions/{id}/photos/settle /duty-phones /f/{number}/edit /f/{number}/photos /f/{number}/point
                 /factors/app /factors/confirm /factors/passkey /factors/recovery /factors/remove /ideas/{id}/support
                 /layers /layers/remove /layers/tiles /levies/{id}/edit /levies/{id}/households
                 /levies/{id}/labourers /levies/{id}/photos /levies/{id}/photos/settle /m/{number}/benefit
                 /m/{number}/body /m/{number}/case /m/{number}/follow /m/{number}/options/note /m/{number}/pictures
                 /m/{number}/point /m/{number}/stages/{stage}/kind /m/{number}/topic /m/{number}/we-too
                 /matrix/{kind}/{key} /meetings/{id}/agenda /meetings/{id}/call /meetings/{id}/freeze
                 /meetings/{id}/join /meetings/{id}/motion/{motion}/count /meetings/{id}/motion/{motion}/photos
                 /meetings/{id}/motion/{motion}/photos/settle /meetings/{id}/photos /meetings/{id}/photos/settle
                 /milestones/{id}/move /mine/consent /mine/contact /mine/gifts/{id}/name /mine/honours/allow
                 /mine/levies/{id} /mine/name /mine/quiet /mine/relatives /mine/visits /mine/wechat
                 /month-ends/{id}/tills/{till}/balance /month-ends/{id}/tills/{till}/export
                 /month-ends/{id}/tills/{till}/name /month-ends/{id}/tills/{till}/pair /operator/factors /operator/name
                 /operator/services /organisations/{id}/change /overlays/award /overlays/calendar /overlays/clocks
                 /overlays/coverage /overlays/levy /overlays/spending /overlays/thresholds /panels/{id}/join
                 /panels/{id}/leave /panels/{id}/put-off /panels/{id}/volunteer /partners/{id}/codes
                 /partners/{id}/endpoint /partners/{id}/fallback /partners/{id}/key /password /places/import/take
                 /places/phone /places/{place}/name /polls/{id}/ballot /polls/{id}/photos /polls/{id}/photos/settle
                 /postings/{id}/correct /programmes/{id}/join /projects/{id}/change /projects/{id}/edit
                 /promises/{id}/later /r/{id}/certify /r/{id}/payments /remits /roll/household/{household}/label
                 /roll/import/take /roll/person/{resident}/card /roll/person/{resident}/correct
                 /roll/person/{resident}/move /roll/person/{resident}/phone /roll/person/{resident}/since
                 /roll/waiting/name /rosters/{id}/slots/{slot}/leave /rosters/{id}/slots/{slot}/off
                 /rosters/{id}/slots/{slot}/offer /rosters/{id}/slots/{slot}/over /rosters/{id}/slots/{slot}/take
                 /stop /surveys/{id}/photos /surveys/{id}/photos/settle /surveys/{id}/questions /surveys/{id}/retype /surveys/{id}/collectors
                 /talks/call /talks/{id}/call /talks/{id}/point/{point}/correct /terms/{id}/until /work/digest",
    },
    Declaration {
        way: WayBack::Final,
        words: "way-back-own",
        routes: "/announcements/{id}/ask /announcements/{id}/ask-for /conversations/{id}/statement /danger
                 /f/{number}/report /final-accounts/{id}/object /final-accounts/{id}/object-for /follow-ups
                 /ideas/{id}/signatures /levies/{id}/object /levies/{id}/object-for /lost-phone /mine/departure
                 /mine/gifts/{id}/take-back /mine/honours/{id}/agree /mine/honours/{id}/remove /mine/texts/answer
                 /mine/texts/drop /movements/{id}/ask /movements/{id}/ask-for /polls/{id}/object
                 /postings/{id}/object /postings/{id}/object-for /projects/{id}/statement /promises/{id}/remind
                 /promises/{id}/verdict /q/{code}/withdraw /removal /s/{code}/appeal /s/{code}/ask-me
                 /s/{code}/danger /s/{code}/mended /s/{code}/pass /s/{code}/promises/{id} /s/{code}/same
                 /s/{code}/back /needs/{id}/back
                 /s/{code}/unpublish /s/{code}/withdraw /surveys/{id}/object /surveys/{id}/object-for",
    },
    Declaration {
        way: WayBack::UndoneBy("/s/{code}/back"),
        words: "way-back-private",
        routes: "/m/{number}/private /s/{code}/private",
    },
    Declaration {
        way: WayBack::Final,
        words: "way-back-vote",
        routes: "/conversations/{id}/answer /conversations/{id}/look /conversations/{id}/refusals /panels/{id}/advice
                 /panels/{id}/advice/{point} /panels/{id}/draw /panels/{id}/gone /panels/{id}/lists /polls/{id}/check
                 /polls/{id}/lot /polls/{id}/paper /polls/{id}/photos/confirm /polls/{id}/withdraw
                 /polls/{id}/witness /surveys/{id}/answer /surveys/{id}/draw /surveys/{id}/hand-out
                 /surveys/{id}/paper /surveys/{id}/score /surveys/{id}/visit",
    },
    Declaration {
        way: WayBack::Final,
        words: "way-back-published",
        routes: "/announcements/{id}/files /annual-reports/{id} /clearances/{id} /disclosures/{id}/hang-out /m/{number}/case/publish
                 /needs/{id}/publish /removals/{id} /surveys/{id}/post /surveys/{id}/words",
    },
    Declaration {
        way: WayBack::Final,
        words: "way-back-signature",
        routes: "/bills/{id}/bank /held-access
                 /hand-overs /acceptances/{id}/confirm /acceptances/{id}/refuse /cashbooks/{id}/cash-seen /claims/{id}/approve
                 /claims/{id}/confirm /claims/{id}/dispute /claims/{id}/refuse /claims/{id}/review /coverage/judge
                 /defects/{id}/rechecked /departures /distributions/{id}/check /distributions/{id}/photos/confirm
                 /distributions/{id}/review /doorstep/{id}/look /final-accounts/{id}/check
                 /final-accounts/{id}/refuse /ideas/{id}/review /levies/{id}/approve /levies/{id}/checks
                 /levies/{id}/photos/confirm /levies/{id}/review /m/{number}/honour/{id}/agreed
                 /m/{number}/stages/{stage}/waive /meetings/{id}/motion/{motion}/photos/confirm
                 /meetings/{id}/photos/confirm /milestones/{id}/check /bills/{id}/settle /promises/{id}/ruling
                 /month-ends/{id}/review /projects/{id}/approve
                 /projects/{id}/review /rectifications/{id}/recheck /surveys/{id}/confirm /surveys/{id}/dispute
                 /surveys/{id}/photos/confirm /upkeep-awards/{id}/decide",
    },
    Declaration {
        way: WayBack::Final,
        words: "way-back-record",
        routes: "/activities/{id}/held /activities/{id}/strike /announcements/new /announcements/{id}/end
                 /annual-reports/new /authorisations/{id}/withdraw /bases/new /bills/{id}/take-back
                 /bills/{id}/withdraw /bookables/{id}/book /bookables/{id}/keep /cashbooks/{id}/bundles
                 /cashbooks/{id}/distributions /cashbooks/{id}/projects /cashbooks/{id}/tills
                 /cashbooks/{id}/tills/close /claims/{id}/pay /claims/{id}/settle /complaints/{id}/answer
                 /complaints/{id}/arrived /complaints/{id}/hand-over /complaints/{id}/pass /complaints/{id}/take
                 /conventions/{id}/force /defects/{id}/again /defects/{id}/mended /distributions/{id}/answer
                 /distributions/{id}/keep /doorstep/{id}/done /doorstep/{id}/free /f/{number}/award /f/{number}/bookable
                 /f/{number}/convention /f/{number}/inspection-plan /f/{number}/money /f/{number}/reopen
                 /f/{number}/roster /f/{number}/work-order /faults/{id}/answer /faults/{id}/dismiss /faults/{id}/mend
                 /faults/{id}/transcript /gifts/{id}/return /gifts/{id}/strike /gifts/{id}/unname /ideas/{id}/option
                 /inspection-plans/{id}/done /inspection-plans/{id}/end /kit/{kit}/files/{sha256} /kit/{kit}/jottings
                 /levies/{id}/households/{household} /m/{number}/chat-list /m/{number}/conversation
                 /m/{number}/facility /m/{number}/findings/{id} /m/{number}/honour /m/{number}/honour/{id}/remove
                 /m/{number}/job /m/{number}/levies/new /m/{number}/option /m/{number}/option/{id}/withdraw
                 /m/{number}/panel /m/{number}/poll /m/{number}/rectify /m/{number}/stages/{stage}/open
                 /m/{number}/step /m/{number}/survey /meetings/{id}/annex/{annex}/strike
                 /meetings/{id}/attendance/{attendance} /meetings/{id}/chat-list /meetings/{id}/lifebelt
                 /meetings/{id}/lost /meetings/{id}/motion/{motion}/chat-list /meetings/{id}/motion/{motion}/withdraw
                 /meetings/{id}/off /meetings/{id}/open /meetings/{id}/point /messages /milestones/{id}/drop
                 /month-ends/{id}/tills/{till}/drop /movements/{id}/reverse /needs/{id}/arrived /needs/{id}/hand-over
                 /needs/{id}/option /needs/{id}/pass /needs/{id}/pass-on /needs/{id}/transcript /notifications
                 /objections/{id}/transcript /offers/new /offers/own /offers/want /offers/{id} /open311/v2/{file}
                 /operator/again /operator/mended /operator/retirements /operator/retirements/call-off
                 /organisations/accounts /organisations/import /organisations/new /organisations/{id}/activity /organisations/{id}/terms
                 /p/{code}/authorisations /p/{code}/facility /partners/{id}/disconnect /partners/{id}/revoke /places
                 /places/hamlets /postings/{id}/take-down /programmes/new /programmes/{id}/matters
                 /programmes/{id}/task /programmes/{id}/tasks/import /projects/{id}/acceptance/new
                 /projects/{id}/account/new /projects/{id}/appraisal /projects/{id}/award/claim /projects/{id}/begin
                 /projects/{id}/bridge /projects/{id}/bridge/repay /projects/{id}/chat-list /projects/{id}/done
                 /projects/{id}/milestones /projects/{id}/resolution /projects/{id}/roster
                 /projects/{id}/tender/fewer /projects/{id}/tender/strike /promises/{id}/hand-back /questions/{id}
                 /questions/{id}/told /questions/{id}/transcript /rectifications/{id}/done /referrals/{id}/answer
                 /referrals/{id}/danger /referrals/{id}/hand-on /referrals/{id}/progress /responsibilities/{id}/end
                 /responsibilities/{id}/hand-over /roll/household /roll/household/{household}/end
                 /roll/household/{household}/person /roll/members /roll/members/{membership}/end
                 /roll/person/{resident}/stay /roll/waiting/account /rosters/{id}/slots /rosters/{id}/worked
                 /rules/{pack} /rules/{pack}/end /standings/account/{account}/close
                 /standings/account/{account}/reset /standings/{standing}/end /surveys/new /surveys/{id}/entry
                 /surveys/{id}/open /surveys/{id}/reply /talks/new /talks/{id}/doorstep /talks/{id}/end
                 /talks/{id}/off /talks/{id}/point /talks/{id}/point/{point}/pass /talks/{id}/point/{point}/strike
                 /tasks/{id}/show /terms/{id}/end /terms/{id}/factors /terms/{id}/hand-over
                 /upkeep-awards/{id}/receive /visits /visits/new /works/{id}/transcript",
    },
];
