//! What associations did, read from their deeds.

use super::Writer;
use crate::Result;
use civic::build::contribution::{ContributionContent, Giver};
use civic::build::resource::Trade;
use civic::id::{ContributionId, OrganisationId};
use civic::money::sum_amounts;
use civic::people::deed::{Deed, DeedKind, count_records};
use civic::programme::annual_report::first_day_of_year;
use civic::programme::narrative::ReportItem;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};

const ASSOCIATIONS_TOLD_MAX: usize = 10;
const PROMISES_NAMED_MAX: usize = 8;
const GIFTS_TOLD_MAX: usize = 6;

/// In the order of the five stages.
const KINDS_TOLD: [DeedKind; 8] = [
    DeedKind::Activity,
    DeedKind::Survey,
    DeedKind::Talk,
    DeedKind::Advice,
    DeedKind::Match,
    DeedKind::Promise,
    DeedKind::Base,
    DeedKind::Result,
];

impl Writer<'_, '_> {
    pub(super) fn list_deeds(&mut self) -> Result<Vec<Deed>> {
        let until = self.report.until;
        Ok(store::people::deed::list(self.tx, self.report.subject_id(), first_day_of_year(until), until)?)
    }

    /// A branch's deeds count for its association, so that no branch stands beside another (limit AF7).
    fn find_association(&self, deed: &Deed) -> Option<OrganisationId> {
        let own = self.register.iter().find(|body| Some(body.id) == deed.doer.organisation())?;
        self.report.organisation.or(own.parent.filter(|_| own.branch)).or(Some(own.id))
    }

    fn tell_association(&mut self, association: OrganisationId, deeds: &[Deed]) -> String {
        let counts = KINDS_TOLD.iter().map(|kind| (kind, count_records(deeds, *kind))).filter(|(_, n)| *n > 0);
        let mut clauses: Vec<_> =
            counts.map(|(kind, n)| self.w.t1(&format!("annual-deed-{}", kind.as_str()), "n", n)).collect();

        let matches = deeds.iter().filter(|deed| deed.kind == DeedKind::Match);
        let trades: BTreeSet<_> =
            matches.filter_map(|deed| Trade::parse(&deed.detail)).map(|trade| self.w.enum_label(trade)).collect();
        if !trades.is_empty() {
            clauses.push(self.w.t1("annual-deed-trades", "list", self.w.join_names(&Vec::from_iter(trades))));
        }
        let Some(first) = clauses.first_mut() else { return String::new() };

        let doers: BTreeSet<_> = deeds.iter().filter_map(|deed| deed.doer.organisation()).collect();
        let name = self.name_organisations([association]);
        let who = match (doers.contains(&association), doers.len()) {
            (true, 1) => name,
            (true, n) => self.w.t2("annual-with-branches", "name", name, "n", n - 1),
            (false, 1) => self.name_organisations(doers),
            (false, n) => self.w.t2("annual-only-branches", "name", name, "n", n),
        };
        *first = self.say("annual-deed-by", &[("who", &who), ("what", first.as_str())]);
        clauses.join(&self.w.t("comma"))
    }

    /// One clause for each association, in the order of the register.
    pub(super) fn tell_associations(&mut self, deeds: &[Deed]) -> String {
        let mut by_association: BTreeMap<OrganisationId, Vec<Deed>> = BTreeMap::new();
        for deed in deeds.iter().filter(|deed| KINDS_TOLD.contains(&deed.kind)) {
            if let Some(association) = self.find_association(deed) {
                by_association.entry(association).or_default().push(deed.clone());
            }
        }

        let ordered: Vec<_> = self.register.iter().filter_map(|body| by_association.remove_entry(&body.id)).collect();
        let told = ordered.iter().take(ASSOCIATIONS_TOLD_MAX).map(|(id, own)| self.tell_association(*id, own));
        let clauses: Vec<_> = told.collect();
        let text = self.sentence(&[clauses.join(&self.w.t("annual-semicolon"))]);

        match ordered.len().saturating_sub(ASSOCIATIONS_TOLD_MAX) {
            0 => text,
            others => text + &self.sentence(&[self.w.t1("annual-other-associations", "n", others)]),
        }
    }

    /// An organisation's own report names the promises that it kept. Each has a paragraph, because its matter can leave public view.
    pub(super) fn tell_kept_promises(&mut self, deeds: &[Deed]) -> Vec<String> {
        let kept = deeds.iter().filter(|deed| deed.kind == DeedKind::Promise && self.report.organisation.is_some());
        let mut latest: Vec<_> = kept.take(PROMISES_NAMED_MAX).collect();
        latest.reverse();

        let tell = |deed: &Deed| {
            let what = self.quote_of_matter(deed.place, deed.matter.as_ref().map(|matter| matter.id), &deed.title);
            let month = self.name_month(deed.day);
            self.sentence(&[
                self.say("annual-kept-promise", &[("month", &month), ("place", &deed.place_name), ("what", &what)])
            ])
        };
        latest.into_iter().map(tell).collect()
    }

    /// The named gifts that no result's paragraph tells, in the order of the givers' names (limit E12).
    pub(super) fn tell_other_gifts(&mut self, deeds: &[Deed]) -> Result<String> {
        let is_told =
            |deed: &Deed| deed.matter.as_ref().is_some_and(|matter| self.is_ticked(ReportItem::Result(matter.id)));
        let mut gifts: Vec<_> = deeds.iter().filter(|deed| deed.kind == DeedKind::Gift && !is_told(deed)).collect();
        gifts.sort_by_key(|deed| (deed.doer_name.clone(), deed.page));

        let mut clauses = Vec::new();
        for to_project in
            gifts.chunk_by(|gift, next| gift.doer == next.doer && gift.page == next.page).take(GIFTS_TOLD_MAX)
        {
            let Some(deed) = to_project.first() else { continue };
            let mut giver = String::new();
            let mut amounts = Vec::new();
            let mut things = Vec::new();

            for part in to_project {
                let gift = self.tx.get(ContributionId::from(part.id))?;
                if let Giver::Organisation(name) = &gift.giver {
                    giver = self.quote_of_matter(deed.place, Some(gift.matter), name);
                }
                match &gift.contributed {
                    ContributionContent::Cash(money) => amounts.push(*money),
                    ContributionContent::Labour { task: what, .. } | ContributionContent::Thing { item: what, .. } => {
                        things.push(self.quote(deed.place, what));
                    }
                }
            }

            let project = self.quote(deed.place, &self.w.format_title(deed));
            let who =
                self.say("annual-gift-to", &[("who", &giver), ("place", &deed.place_name), ("project", &project)]);
            clauses.push(self.tell_gift(&who, sum_amounts(amounts), &things));
        }
        Ok(self.sentence(&[clauses.join(&self.w.t("annual-semicolon"))]))
    }
}
