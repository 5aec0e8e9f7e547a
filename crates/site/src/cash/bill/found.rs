//! A bill with everything that its pages show, and its guard.

use super::{href, subject_href, words};
use crate::cash::{Loaded, load, movement_href, purse_name, till_name};
use crate::frame::{App, Error, Lang, Result, Visit, W};
use civic::cash::bill::{Bill, Role};
use civic::cash::till::Till;
use civic::id::BillId;
use civic::people::standing::{Action, Post, Visibility};
use civic::rules::Rules;
use civic::time::Day;
use store::cash::bill::{self, Facing};
use store::cash::purse::{self, Named};
use store::cash::till;
use store::messages::Message;
use store::{Deed, Tx, files};

/// One line of a bill's facts.
pub(super) struct Fact {
    pub(super) name: String,
    pub(super) text: String,
    pub(super) href: Option<String>,
}

/// One of the four signatures, given or not.
pub(super) struct SignView {
    pub(super) role: String,
    /// Empty while it is missing.
    pub(super) name: String,
    pub(super) when: String,
    /// Whether the reader can give it now.
    pub(super) mine: bool,
}

/// One photo or file.
pub(super) struct PaperView {
    /// Its place, from 1.
    pub(super) n: usize,
    pub(super) href: String,
    pub(super) label: String,
    pub(super) photo: bool,
    /// The first digits of its digest.
    pub(super) digest: String,
}

/// The purses and tills of a book.
pub(super) struct Names {
    pub(super) purses: Vec<Named>,
    pub(super) tills: Vec<Till>,
}

impl Names {
    pub(super) fn read(tx: &mut Tx<'_>, loaded: &Loaded) -> Result<Self> {
        Ok(Self { purses: purse::of_book(tx, loaded.book.id)?, tills: till::of_book(tx, loaded.book.id)? })
    }
}

/// A bill with the rows that it names.
pub(super) struct Detail {
    pub(super) bill: Bill,
    pub(super) facing: Facing,
    /// Whether each paper is a photo.
    photos: Vec<bool>,
    project: Option<String>,
    resolution: Option<String>,
}

impl Detail {
    pub(super) fn read(tx: &mut Tx<'_>, rules: &Rules, id: BillId, today: Day) -> Result<Self> {
        let bill = tx.get(id)?;
        let is_photo = |tx: &mut Tx<'_>, file| files::get(tx, file).map(|file| file.media_type.starts_with("image/"));
        Ok(Self {
            facing: bill::facing(tx, rules, &bill, today)?,
            photos: bill.papers.iter().map(|one| is_photo(tx, one.file)).collect::<store::Result<_>>()?,
            project: bill.project.map(|id| tx.get(id)).transpose()?.map(|one| one.plan.title),
            resolution: bill.resolution.map(|id| tx.get(id)).transpose()?.map(|one| one.text),
            bill,
        })
    }

    /// The signatures in their order. `mine` is the role in which the reader can sign.
    pub(super) fn signatures(&self, w: &W, day: impl Fn(&Day) -> String, mine: Option<Role>) -> Vec<SignView> {
        let view = |role: Role| {
            let signature = self.bill.signature(role);
            SignView {
                role: w.token(role),
                name: signature.map(|one| one.name.clone()).unwrap_or_default(),
                when: match signature {
                    Some(one) if one.account.is_none() => w.t("bill-on-paper"),
                    Some(one) => day(&one.on),
                    None if mine == Some(role) => w.t("bill-your-turn"),
                    None => w.t("bill-not-yet"),
                },
                mine: mine == Some(role),
            }
        };
        self.bill.roles().into_iter().map(view).collect()
    }

    pub(super) fn papers(&self, w: &W) -> Vec<PaperView> {
        let papers = (1_usize..).zip(self.bill.papers.iter().zip(&self.photos));
        papers
            .map(|(n, (paper, photo))| PaperView {
                n,
                href: format!("{}/paper/{n}", href(self.bill.id)),
                label: w.t1(if *photo { "bill-photo-n" } else { "bill-file-n" }, "n", n),
                photo: *photo,
                digest: civic::hex::hex(&paper.digest).chars().take(16).collect(),
            })
            .collect()
    }

    /// Its facts. Numbers of papers and a private payee are for `staff`.
    pub(super) fn facts(&self, w: &W, names: &Names, staff: bool) -> Vec<Fact> {
        let (bill, says, paid) = (&self.bill, &self.bill.says, self.bill.paid.as_ref());
        let mut facts = Vec::new();
        let mut add = |key: &str, text: Option<String>, href: Option<String>| {
            facts.extend(text.map(|text| Fact { name: w.t(key), text, href }));
        };
        let private = |text: Option<&String>| text.filter(|_| staff).cloned();
        add("bill-payee", Some(words::payee(w, bill, staff)), None);
        let purse = names.purses.iter().find(|one| one.purse.id == says.purse);
        add("bill-purse", purse.map(|one| purse_name(w, one)), None);
        add("bill-item", Some(w.token(says.item)).filter(|_| bill.project.is_none()), None);
        let project = self.project.as_ref().map(|title| w.list(&[title, says.line.as_deref().unwrap_or_default()]));
        add("bill-for", project, bill.project.map(|id| format!("/projects/{id}")));
        add(
            "bill-for",
            bill.subject.map(|(kind, _)| w.token(kind)),
            bill.subject.map(|(kind, id)| subject_href(kind, id)),
        );
        add("bill-day", Some(w.full_day(&says.dated)), None);
        add("bill-receipt", private(says.receipt.as_ref()), None);
        let part = |whole| w.t2("bill-part-of", "whole", w.money(&whole), "part", w.money(&says.amount));
        add("bill-part", says.whole.map(part), None);
        let resolution = self.resolution.as_ref().map(|text| words::short(text));
        add("bill-resolution", resolution, bill.resolution.map(|id| format!("/r/{id}")));
        if let Some(paid) = paid {
            let till =
                names.tills.iter().find(|one| one.id == paid.till).map(|one| till_name(w, one)).unwrap_or_default();
            let text = w.list(&[&w.full_day(&paid.on), &w.money(&paid.amount), &till]);
            add("bill-paid", Some(text), Some(movement_href(paid.movement)));
            add("bill-approved-sum", Some(w.money(&says.amount)).filter(|_| paid.amount != says.amount), None);
            add("bill-reference", private(paid.reference.as_ref()), None);
        }
        add("bill-voucher", private(bill.voucher.as_ref()), None);
        facts
    }

    /// Sentences about its band, its split and its agreements.
    pub(super) fn review(&self, w: &W, staff: bool) -> Vec<String> {
        let (bill, review) = (&self.bill, &self.facing.review);
        let mut lines = vec![match (self.facing.rule.is_some(), bill.way) {
            (_, civic::cash::bill::Way::Short) if !review.split => w.token(bill.way),
            (true, _) => {
                w.t2("bill-review", "sum", w.money(&review.together), "needs", words::demands(w, &review.band))
            }
            (false, _) => w.t("bill-no-rule"),
        }];
        for body in review.band.bodies.iter().copied() {
            lines.push(match bill.agreement(body) {
                Some(note) => {
                    let said = w.t2("bill-agreed-on", "body", w.token(body), "day", w.full_day(&note.on));
                    w.list(&[&said, note.words.as_deref().filter(|_| staff).unwrap_or_default()])
                }
                None => w.t1("bill-not-agreed", "body", w.token(body)),
            });
        }
        lines
    }

    /// The facts that a signer or an auditor must not overlook. An overrun is for `staff`, because it counts unapproved bills.
    pub(super) fn warnings(&self, w: &W, staff: bool) -> Vec<String> {
        let review = &self.facing.review;
        let split = review
            .split
            .then(|| w.t2("bill-split", "sum", w.money(&review.together), "from", w.money(&review.band.from)));
        let overrun = self.facing.overrun.filter(|_| staff).map(|over| {
            let (billed, most) = (w.money(&over.billed), w.money(&over.most));
            if over.held.fen() > 0 {
                w.t3("bill-over-retention", "billed", billed, "most", most, "held", w.money(&over.held))
            } else {
                w.t2("bill-over-contract", "billed", billed, "most", most)
            }
        });
        split.into_iter().chain(overrun).chain(self.bill.paid_early().then(|| w.t("bill-paid-early"))).collect()
    }
}

/// The bill of an address.
pub(super) struct Found {
    pub(super) detail: Detail,
    pub(super) loaded: Loaded,
    pub(super) names: Names,
    /// The post in which the reader may do what the route declared.
    pub(super) post: Option<Post>,
}

/// Loads the bill of an address and asks the guard. An unapproved bill is for staff only.
pub(super) async fn found(visit: &Visit, id: &str) -> Result<Found> {
    let (id, today) = (BillId::parse(id).ok_or(Error::Hidden)?, visit.today);
    let rules = visit.app.rules(visit.county.id).await?;
    let (detail, names, loaded) = visit
        .read(move |tx| {
            let detail = Detail::read(tx, &rules, id, today)?;
            let loaded = load(tx, detail.bill.cashbook)?;
            Ok((detail, Names::read(tx, &loaded)?, loaded))
        })
        .await?;
    let post = guard(visit, &detail.bill, &loaded)?;
    Ok(Found { detail, loaded, names, post })
}

/// As [`found`], but loads nothing beside the bill.
pub(super) async fn bare(visit: &Visit, id: &str) -> Result<Bill> {
    let id = BillId::parse(id).ok_or(Error::Hidden)?;
    let read = visit.read(move |tx| {
        let bill = tx.get(id)?;
        Ok((load(tx, bill.cashbook)?, bill))
    });
    let (loaded, bill) = read.await?;
    guard(visit, &bill, &loaded)?;
    Ok(bill)
}

fn guard(visit: &Visit, bill: &Bill, loaded: &Loaded) -> Result<Option<Post>> {
    let path = loaded.path();
    if !bill.is_public() {
        visit.asking(Action::ReadBill).may(&path, Visibility::Draft)?;
    }
    visit.may(&path, Visibility::Public)
}

/// Queues a message for the staff who can take the bill's next step and asked to be told. It names no sum and no payee.
pub(super) fn tell(deed: &mut Deed<'_, '_>, app: &App, bill: &Bill) -> Result<()> {
    for phone in bill::claim_phones(deed.tx, bill, deed.actor.account, deed.today)? {
        let (place, to) = (deed.get(bill.place)?.name, app.address_in(deed.tx, "/work")?);
        let text = crate::message::BILL.fill(&app.words(Lang::Zh), &phone, [&place, &to]);
        let until = Some(deed.now.plus_millis(2 * 86_400_000));
        store::messages::send(deed.tx, &Message { until, ..text }, deed.now, deed.chance)?;
    }
    Ok(())
}
