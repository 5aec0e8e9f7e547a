//! What follows from a survey: its stored texts, audit facts, pending tasks, search listing and personal data.

use crate::jury::JudgeIdentity;
use crate::survey::{
    ANSWER_RETENTION_DAYS, SubjectState, Survey, SurveyDetails, SurveyState, SurveyStep, SurveyTemplate, to_file,
};
use civic::evaluate::survey::serialise_rating_counts;
use civic::id::MatterId;
use civic::people::standing::StaffRole;
use civic::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use civic::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use civic::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use civic::small_counts;
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use civic::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use uuid::Uuid;

/// Days after the last day to count, before the host is late.
const COUNTING_DAYS: u16 = 10;

impl SurveyDetails {
    fn public_texts_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let of_jury = self.jury.iter_mut().flat_map(|it| {
            it.criteria.iter_mut().map(|(name, _)| name).chain(it.judges.iter_mut().map(|one| &mut one.name))
        });
        self.questionnaire
            .labels_mut()
            .flat_map(|label| &mut label.0)
            .chain(of_jury)
            .chain([&mut self.lot_method])
            .chain(self.collectors.iter_mut().map(|one| &mut one.basis))
            .filter(|text| !text.is_empty())
    }

    /// The reverse of `Survey::split_texts`. It also returns the lines that remain: a satisfaction survey's own questions.
    pub fn join_texts(json: Option<&str>, lines: &str) -> Option<(Self, Vec<String>)> {
        let (mut details, mut lines): (Self, _) =
            (json.map(serde_json::from_str).transpose().ok()?.unwrap_or_default(), lines.lines());
        details.public_texts_mut().zip(&mut lines).for_each(|(text, line)| line.clone_into(text));
        Some((details, lines.map(str::to_owned).collect()))
    }
}

impl Survey {
    /// Returns the details as JSON, and their public texts apart as lines. Search, moderation and removal work on plain columns.
    pub fn split_texts(&self) -> (Option<String>, String) {
        let mut details = self.details.clone();
        let texts = details.public_texts_mut().map(|text| std::mem::replace(text, "…".to_owned()));
        let lines: Vec<String> = texts.chain(self.own.iter().cloned()).collect();
        ((details != SurveyDetails::default()).then(|| to_file(&details)), lines.join("\n"))
    }

    fn make_host_task(&self, kind: PendingTaskKind, from: Day, due: Option<Day>) -> PendingTask {
        let host = self.organisation.map_or(PendingTaskAddressee::Post(self.host), PendingTaskAddressee::Organisation);
        PendingTask::new_staff_task(kind, self.place)
            .with_addressee(host)
            .with_first_shown_day(from)
            .with_pending_since_day(from.plus_days(-1))
            .with_due_day(due)
    }

    fn list_tasks_while_open(&self) -> Vec<PendingTask> {
        let invite = |kind, until| {
            PendingTask::new_participation_opportunity(kind, PendingTaskAddressee::Everybody, self.place, until)
                .with_first_shown_day(self.from)
        };
        let mut tasks = match self.template {
            _ if self.awaits_draw() => vec![
                self.make_host_task(PendingTaskKind::SurveyDraw, self.from, Some(self.from))
                    .with_last_shown_day(self.until),
            ],
            SurveyTemplate::Satisfaction => vec![invite(PendingTaskKind::SurveyAnswer, self.until)],
            SurveyTemplate::Field if !self.details.chosen_villages.is_empty() => {
                let invite_at =
                    |&place| PendingTask { place, ..invite(PendingTaskKind::QuestionnaireAnswer, self.until) };
                self.details.chosen_villages.iter().map(invite_at).collect()
            }
            SurveyTemplate::Field => vec![invite(PendingTaskKind::QuestionnaireAnswer, self.until)],
            SurveyTemplate::Works => vec![invite(PendingTaskKind::PanelScore, self.until)],
            _ => Vec::new(),
        };
        tasks.extend(self.list_invitations());

        for judge in self.details.jury.iter().flat_map(|it| &it.judges) {
            let whom = match judge.identity {
                JudgeIdentity::Account(id) => PendingTaskAddressee::Account(id),
                JudgeIdentity::Organisation(id) => PendingTaskAddressee::Organisation(id),
                JudgeIdentity::PanelMember(_) | JudgeIdentity::Paper => continue,
            };
            let to_judge = |task| {
                PendingTask { place: judge.desk.unwrap_or(self.place), ..task }
                    .with_addressee(whom)
                    .with_visibility(PendingTaskVisibility::Addressee)
            };

            let entries_until = self.details.jury.as_ref().and_then(|jury| jury.entries_until);
            tasks.extend(entries_until.map(|until| to_judge(invite(PendingTaskKind::JurySeat, until))));
            if judge.sheets.len() >= self.subjects.len() {
                continue;
            }

            let task = self.make_host_task(PendingTaskKind::SurveyScore, self.first_judging_day(), Some(self.until));
            tasks.push(to_judge(task).with_last_shown_day(self.until));
        }
        if self.template != SurveyTemplate::ThirdParty {
            let due = (self.template != SurveyTemplate::Satisfaction).then(|| self.until.period_end(COUNTING_DAYS));
            tasks.push(self.make_host_task(PendingTaskKind::SurveyCount, self.until.plus_days(1), due));
        }
        tasks
    }

    fn list_tasks_after_count(&self, counted: Day) -> Vec<PendingTask> {
        let follow_up = |kind| self.make_host_task(kind, counted, self.follow_up_deadline());
        let ([for_host, about_staff], words) = (self.details.open_remarks, follow_up(PendingTaskKind::SurveyWords));
        let mut tasks = words.clone().into_vec_if(for_host > 0);
        // The committee must not learn that somebody wrote about it.
        tasks.extend(
            words
                .with_addressee(PendingTaskAddressee::Post(self.overseer()))
                .with_visibility(PendingTaskVisibility::Addressee)
                .into_vec_if(about_staff > 0),
        );
        tasks.extend(
            follow_up(PendingTaskKind::SurveyCheck)
                .with_addressee(PendingTaskAddressee::Post(self.overseer()))
                .into_vec_if(self.needs_check_of_entries()),
        );
        if self.subjects.iter().any(|one| self.awaits_reply(one)) {
            tasks.push(match &self.details.jury {
                Some(jury) => follow_up(PendingTaskKind::BuilderReply).with_addressee(
                    jury.builder
                        .map_or(PendingTaskAddressee::Post(StaffRole::Committee), PendingTaskAddressee::Organisation),
                ),
                None => follow_up(PendingTaskKind::AppraisalFollowUp)
                    .with_addressee(PendingTaskAddressee::Post(StaffRole::Township)),
            });
        }
        tasks.extend(follow_up(PendingTaskKind::SelectionPost).into_vec_if(!self.list_entries_to_post().is_empty()));
        if let Some(posting) = self.objection_period().filter(|_| self.awaits_confirmation()) {
            tasks.push(self.make_host_task(PendingTaskKind::SelectionConfirm, posting.until.plus_days(1), None));
        }
        tasks
    }
}

impl Waits for Survey {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        let tasks = match (self.state, &self.outcome) {
            _ if self.on(self.until.plus_days(1)).allows(SurveyStep::Count) => self.list_tasks_while_open(),
            (SurveyState::Closed, Some(outcome)) => self.list_tasks_after_count(outcome.closed_on),
            _ => return Vec::new(),
        };
        let clear = PendingTask::new_background_worker_task(self.place, self.delete_on)
            .into_vec_if(self.template.has_questionnaire());
        tasks
            .into_iter()
            .map(|task| task.with_matter(self.matter).with_title(self.title.as_ref()))
            .chain(clear)
            .collect()
    }
}

impl HasPersonalData for Survey {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::for_staff_accounts(
                "survey_subject.account_id",
                "to compare an office holder's appraisal with the last one",
            ),
            PersonalDataColumns::new(
                PersonalDataKind::Survey,
                "survey_part.taker_id",
                RetentionPeriod::AfterEnd(ANSWER_RETENTION_DAYS.into()),
                "to let each answer once; not joined with the answers",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
            PersonalDataColumns::new(
                PersonalDataKind::SurveyNumber,
                "survey_household.household_id",
                RetentionPeriod::AfterEnd(ANSWER_RETENTION_DAYS.into()),
                "to draw a sample, and to limit how often a household is asked",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
        ]
    }
}

impl Auditable for Survey {
    const NOUN: EntityKind = EntityKind::Survey;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.filter(|_| self.state != SurveyState::Draft).into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_enum("frame", self.frame);
        sheet.write_int("invited", self.invited);
        sheet.write_day("agreed_on", self.agreed_on);
        sheet.write_text_digest("agreed_by", &self.agreed_by);
        sheet.write_day("from", self.from);
        sheet.write_day("until", self.until);
        let (details, texts) = self.split_texts();
        sheet.write_text_digest("own", &texts);
        // Surveys from before schema 0456 have none of these facts.
        if let Some(details) = details {
            sheet.write_text_digest("details", &details);
            sheet.write_unsalted_str("plan", &self.details.plan_digest);
        }
        if self.template != SurveyTemplate::Satisfaction
            || self.title.is_some()
            || self.host != StaffRole::Committee
            || self.organisation.is_some()
        {
            sheet.write_enum("template", self.template);
            sheet.write_optional_text_digest("title", self.title.as_deref());
            sheet.write_enum("host", self.host);
            sheet.write_optional_id("organisation", self.organisation);
        }
        if !self.subjects.is_empty() {
            let rows = self.subjects.iter().map(|one| {
                (
                    one.place,
                    one.state.as_str(),
                    &one.name,
                    &one.description,
                    &one.visit,
                    &one.reply,
                    &one.evidence,
                    one.account,
                    &one.letters,
                )
            });
            sheet.write_text_digest("subjects", &to_file(&rows.collect::<Vec<_>>()));
        }
        if !self.themes.is_empty() {
            let rows = self
                .themes
                .iter()
                .map(|one| (&one.summary, one.category.as_str(), one.remarks, one.matter, &one.reason));
            sheet.write_text_digest("themes", &to_file(&rows.collect::<Vec<_>>()));
        }
        sheet.write_int("sheets", small_counts::zero_if_too_few(self.sheets));
        sheet.write_day("delete_on", self.delete_on);
        sheet.write_enum("state", self.state);
        if let Some(outcome) = &self.outcome {
            sheet.write_int("answered", outcome.answered);
            sheet.write_unsalted_str("items", &serialise_rating_counts(&outcome.items));
            sheet.write_unsalted_str("root", &outcome.root);
            sheet.write_day("closed_on", outcome.closed_on);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.state == SurveyState::Draft {
            DossierTextVisibility::Draft
        } else {
            DossierTextVisibility::Texts(&["agreed_by", "own", "title"])
        }
    }
}

impl Public for Survey {
    fn public(&self) -> Option<SearchListing> {
        let heading = SearchResultHeading {
            title: self.title.clone(),
            ..SearchResultHeading::new(SearchListingKind::Survey, self.from)
        };
        // No search finds a judge or an office holder by name.
        let questions = self.details.questionnaire.questions.iter().flat_map(|one| &one.label.0).chain(&self.own);
        let brands = self.subjects.iter().filter(|one| one.state == SubjectState::Brand).map(|one| &one.name);
        let listing = heading.with_place(self.place).into_listing_with_optional_parent(self.matter);
        (self.state != SurveyState::Draft).then(|| listing.with_searchable_texts(questions.chain(brands)))
    }
}
