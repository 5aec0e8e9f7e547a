//! The paragraph of each ticked result, base and brand.

use super::{Paragraph, PhotoPlace, Phrase, Writer};
use crate::Result;
use crate::programme::report::format_amount;
use civic::id::PlaceId;
use civic::lifecycle::result::{MatterResult, NamedOrganisation, Outcome, Verdict};
use civic::lifecycle::status::Caveat;
use civic::money::Fen;
use civic::people::practice_base::PracticeBaseTheme;
use civic::people::standing::StaffRole;
use civic::people::vocabulary::Vocabulary;
use civic::programme::annual_report::Measure;
use civic::programme::narrative::ReportItem;
use store::lifecycle::result::load_by_ids;
use store::people::practice_base::ListedPracticeBase;
use store::programme::report_choices::{BrandChoice, ReportChoices};

/// More would not fit into a Word file.
const PHOTOS_MAX: usize = 12;
/// The wordings of a first sentence, which take turns.
const NAMED_OPENINGS: [&str; 3] = ["annual-result-named-a", "annual-result-named-b", "annual-result-named-c"];
const UNNAMED_OPENINGS: [&str; 2] = ["annual-result-unnamed-a", "annual-result-unnamed-b"];

fn link_first_sentence(first: String, href: String, rest: String) -> Paragraph {
    Paragraph { phrases: vec![Phrase { text: first, href: Some(href) }, rest.into()], ..Paragraph::default() }
}

impl Writer<'_, '_> {
    fn quote_result(&mut self, result: &MatterResult, text: &str) -> String {
        self.quote_of_matter(result.matter.place, Some(result.matter.id), text)
    }

    fn name_parties(&mut self, key: &str, parties: &[NamedOrganisation]) -> String {
        let names = self.name_organisations(parties.iter().map(|party| party.id));
        if names.is_empty() { names } else { self.say(key, &[("who", &names)]) }
    }

    /// The places below the report's own, down to the village. A village's report names the hamlet.
    fn name_place(&mut self, result: &MatterResult) -> Result<String> {
        let own = self.tx.get(self.report.place)?.name;
        let mut names = result.place.list_names();
        if let Some(at) = names.iter().position(|name| *name == own) {
            names.drain(..=at);
        }

        Ok(if names.is_empty() { result.place.own.clone() } else { names.join(&self.w.t("annual-place-gap")) })
    }

    fn name_doers(&mut self, result: &MatterResult) -> Result<String> {
        let names = self.name_organisations(result.doers.iter().map(|doer| doer.id));
        let office = match result.responsible_role {
            _ if !names.is_empty() => return Ok(names),
            StaffRole::Township => self.w.t("annual-doer-township"),
            StaffRole::County => self.w.t("annual-doer-county"),
            role => self.w.enum_label(role),
        };

        // A county's report tells of villages and of communities.
        let ancestors = store::people::place::ancestors(self.tx, result.matter.place)?;
        Ok(Vocabulary::of(&ancestors).reword(&office).into_owned())
    }

    pub(super) fn tell_money(&self, key: &str, money: Fen) -> String {
        if money.as_i64() > 0 { self.say(key, &[("money", &self.w.format_money(&money))]) } else { String::new() }
    }

    /// The givers and their gifts. Residents are a sum, and organisations stand in the order of their names (limit E12).
    fn list_sources(&mut self, result: &MatterResult) -> Vec<String> {
        let mut clauses = vec![self.tell_money("annual-from-residents", result.funding.from_residents)];

        let quarter_days = result.funding.labour.to_quarter_days();
        if quarter_days > 0 {
            clauses.push(self.w.t1(
                "annual-from-labour",
                "days",
                format_amount(Measure::GivenLabour, quarter_days, self.w),
            ));
        }
        for giver in &result.givers {
            let mut things: Vec<_> = giver.in_kind.iter().map(|what| self.quote_result(result, what)).collect();
            things.dedup();
            let name = self.quote_result(result, &giver.name);
            clauses.push(self.tell_gift(&name, giver.money, &things));
        }

        clauses.push(self.tell_money("annual-from-awards", result.funding.awards));
        clauses.retain(|clause| !clause.is_empty());
        clauses
    }

    pub(super) fn tell_gift(&self, giver: &str, money: Fen, things: &[String]) -> String {
        let key = match (money.as_i64() > 0, things.is_empty()) {
            (true, true) => "annual-gift-money",
            (true, false) => "annual-gift-both",
            (false, _) => "annual-gift-things",
        };
        self.say(
            key,
            &[("who", giver), ("money", &self.w.format_money(&money)), ("things", &self.w.join_names(things))],
        )
    }

    fn tell_verdict(&self, result: &MatterResult, is_even: bool) -> String {
        match result.verdict {
            Verdict::Unjudged => String::new(),
            Verdict::Confirmed if is_even => self.w.t("annual-verdict-confirmed-a"),
            Verdict::Confirmed => self.w.t("annual-verdict-confirmed-b"),
            Verdict::Surveyed { satisfied, answers } => {
                self.w.t2("annual-verdict-surveyed", "n", satisfied, "all", answers)
            }
        }
    }

    fn tell_standing_no(&self, result: &MatterResult) -> String {
        let clause = result.matter.status.caveat.map(|caveat| match caveat {
            Caveat::ResidentsNo => self.w.t("annual-no-resident"),
            Caveat::SupervisionsNo => self.w.t("annual-no-supervision"),
            Caveat::Rectification => self.w.t("annual-no-rectification"),
            Caveat::Objection => self.w.t("annual-no-objection"),
            Caveat::ResolutionVoid => self.w.t("annual-no-resolution"),
            Caveat::RaisedAgain => self.w.t("annual-no-raised-again"),
        });
        self.sentence(clause.as_slice())
    }

    fn tell_account(&mut self, key: &str, result: &MatterResult) -> String {
        // A report of the work can be its name once more.
        let account = result.account.as_deref().filter(|account| *account != result.name() && !account.is_empty());
        let is_news = |account: &&str| result.outcome == Outcome::Failed || self.accounts.insert((*account).to_owned());
        let Some(account) = account.filter(is_news) else { return String::new() };

        let text = self.quote_result(result, account);
        self.sentence(&[self.say(key, &[("text", &text)])])
    }

    fn tell_done(&mut self, result: &MatterResult, nth: usize) -> Result<Paragraph> {
        let place = self.name_place(result)?;
        let doers = self.name_doers(result)?;
        let title = self.quote_result(result, result.title());
        let thing = self.quote_result(result, result.name());
        let month = self.name_month(result.ended_on);

        let openings = if result.name() == result.title() { &UNNAMED_OPENINGS[..] } else { &NAMED_OPENINGS[..] };
        let key = openings.iter().cycle().nth(nth).copied().unwrap_or_default();
        let opening = self
            .say(key, &[("place", &place), ("who", &doers), ("title", &title), ("thing", &thing), ("month", &month)]);
        let advisers = self.name_parties("annual-result-advised", &result.advisers);

        let is_even = nth.is_multiple_of(2);
        let cost = self.tell_money(
            if is_even { "annual-result-cost-a" } else { "annual-result-cost-b" },
            result.cost.unwrap_or_default(),
        );
        let benefit_key = if is_even { "annual-result-households-a" } else { "annual-result-households-b" };
        let is_in_case = |n: &i64| result.case.as_ref().is_some_and(|case| case.result.contains(&format!("{n}户")));
        let households = result
            .households
            .filter(|n| *n > 0 && !is_in_case(n))
            .map(|n| self.w.t1(benefit_key, "n", n))
            .unwrap_or_default();
        let effects = vec![
            households,
            self.name_parties("annual-result-kept", &result.keepers),
            self.tell_verdict(result, is_even),
        ];

        // A cost alone is too little for a sentence.
        let sources = self.list_sources(result);
        let figures = if sources.is_empty() {
            self.sentence(&[vec![cost], effects].concat())
        } else {
            self.sentence(&[vec![cost], sources].concat()) + &self.sentence(&effects)
        };

        // A case says what came of the work better than its size does.
        let account = match &result.case {
            Some(case) => {
                let text = self.quote_result(result, &case.result);
                self.sentence(&[text])
            }
            None => self.tell_account("annual-result-account", result),
        };

        let rest = [account, figures, self.tell_standing_no(result)].concat();
        let photo = PhotoPlace {
            matter: result.matter.id,
            file: result.matter.after.map(|picture| picture.file),
            caption: self.w.join_list(&[&place, &thing]),
        };
        Ok(Paragraph {
            photo: (nth < PHOTOS_MAX).then_some(photo),
            is_handed_on: true,
            ..link_first_sentence(self.sentence(&[opening, advisers]), format!("/m/{}", result.number()), rest)
        })
    }

    fn tell_failure(&mut self, result: &MatterResult) -> Result<Paragraph> {
        let place = self.name_place(result)?;
        let title = self.quote_result(result, result.title());
        let month = self.name_month(result.ended_on);

        let key = if result.is_refusal { "annual-result-refused" } else { "annual-result-failed" };
        let opening = self.say(key, &[("place", &place), ("title", &title), ("month", &month)]);
        let cost = self.tell_money("annual-result-lost", result.cost.unwrap_or_default());
        let rest = self.tell_account("annual-result-reason", result) + &self.tell_standing_no(result);
        Ok(link_first_sentence(self.sentence(&[opening, cost]), format!("/m/{}", result.number()), rest))
    }

    /// In the order in which they ended.
    pub(super) fn tell_results(&mut self, choices: &ReportChoices, outcome: Outcome) -> Result<Vec<Paragraph>> {
        let ticked =
            choices.results.iter().rev().filter(|choice| choice.outcome == outcome).map(|choice| choice.matter);
        let ids: Vec<_> = ticked.filter(|matter| self.is_ticked(ReportItem::Result(*matter))).collect();

        let results = load_by_ids(self.tx, &ids)?;
        let tell = |(nth, result): (usize, &MatterResult)| match outcome {
            Outcome::Done => self.tell_done(result, nth),
            Outcome::Failed => self.tell_failure(result),
        };
        results.iter().enumerate().map(tell).collect()
    }

    fn tell_typed(&mut self, key: &str, place: PlaceId, text: &str) -> String {
        if text.is_empty() || !self.accounts.insert(text.to_owned()) {
            return String::new();
        }

        let text = self.quote(place, text);
        self.sentence(&[self.say(key, &[("text", &text)])])
    }

    pub(super) fn tell_base(&mut self, listed: &ListedPracticeBase) -> Paragraph {
        let base = &listed.base;
        let name = self.quote(base.place, &base.name);
        let host = self.name_organisations([base.host]);
        let partners = self.name_organisations(base.partners.iter().copied());

        let mut clauses =
            vec![self.say("annual-base", &[("name", &name), ("place", &listed.place_name), ("who", &host)])];
        if !partners.is_empty() {
            clauses.push(self.say("annual-base-partners", &[("who", &partners)]));
        }
        if base.theme != PracticeBaseTheme::Other {
            clauses.push(self.w.t1("annual-base-theme", "theme", self.w.enum_label(base.theme)));
        }

        // What came of a base says more than what it offers.
        let rest = match &base.results {
            Some(results) => self.tell_typed("annual-base-results", base.place, results),
            None => self.tell_typed("annual-base-services", base.place, &base.services),
        };
        link_first_sentence(self.sentence(&clauses), format!("/bases/{}", base.id), rest)
    }

    pub(super) fn name_brand(&mut self, brand: &BrandChoice) -> String {
        let name = self.quote(brand.place, &brand.name);
        self.say("annual-brand-name", &[("place", &brand.place_name), ("name", &name)])
    }

    pub(super) fn tell_brand(&mut self, brand: &BrandChoice) -> Result<Paragraph> {
        let name = self.name_brand(brand);
        let mut clauses =
            vec![self.say(
                if brand.is_village { "annual-brand-village" } else { "annual-brand-township" },
                &[("name", &name)],
            )];

        // A matter that is evidence can still be unfinished, and one that is done can leave public view, so only their number is told.
        let done =
            load_by_ids(self.tx, &brand.evidence)?.iter().filter(|result| result.outcome == Outcome::Done).count();
        if done > 1 {
            clauses.push(self.w.t1("annual-brand-results", "n", done));
        }

        let rest = self.tell_typed("annual-brand-practice", brand.place, &brand.description)
            + &self.tell_typed("annual-brand-reason", brand.place, brand.reason.as_deref().unwrap_or_default());
        Ok(link_first_sentence(self.sentence(&clauses), format!("/surveys/{}", brand.survey), rest))
    }
}
