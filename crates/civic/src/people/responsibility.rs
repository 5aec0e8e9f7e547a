//! Responsibilities: which body (committee or organisation) has which role in a matter, a project or a facility, and
//! for which period.
//!
//! All responsibilities for one matter, project or facility form its responsibility matrix. They name bodies and never
//! persons. See `docs/reference/offices.md`.

use crate::id::{MatterId, OrganisationId, PlaceId, ResponsibilityId};
use crate::people::organisation::{Organisation, OrganisationState};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::time::Day;
use crate::wait::{
    PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, Waits,
};
use crate::{refusals, str_enum};
use uuid::Uuid;

/// Maximum number of current and future responsibilities for one matter, project or facility.
pub const OPEN_RESPONSIBILITIES_MAX: usize = 20;
/// The same for a programme: its leading group and 40 member offices.
const PROGRAMME_RESPONSIBILITIES_MAX: usize = 41;

str_enum! {
    /// The role of a body (committee or organisation) in a responsibility matrix.
    pub enum ResponsibilityRole = "responsibility-role" {
        /// Accountable for the whole. One body leads at a time.
        Lead = "lead",
        /// Builds, runs or maintains the matter, project or facility.
        Do = "do",
        /// Gives advice.
        Advise = "advise",
        /// Inspects the work of the body that has the `Do` role.
        Check = "check",
    }
    /// Whether a responsibility matrix is about a matter, a project or a facility. See [`ResponsibilitySubject`].
    pub enum ResponsibilitySubjectKind = "responsibility-subject" {
        /// A public matter.
        Matter = "matter",
        /// A published project.
        Project = "project",
        /// A facility.
        Facility = "facility",
        /// A programme, whose leading group leads and whose member offices do.
        Programme = "programme",
    }
}

/// The matter, project or facility that a responsibility matrix is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ResponsibilitySubject {
    pub kind: ResponsibilitySubjectKind,
    pub id: Uuid,
    pub place: PlaceId,
    /// The id of the matter itself, or of the matter that the project or facility belongs to.
    pub matter: Option<MatterId>,
}

/// One row of a responsibility matrix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Responsibility {
    pub id: ResponsibilityId,
    pub subject: ResponsibilitySubject,
    pub role: ResponsibilityRole,
    /// The responsible organisation. `None` means the body that represents the subject's place: in a village, the
    /// committee.
    pub organisation: Option<OrganisationId>,
    pub from: Day,
    /// The last day, or `None` if open-ended. Before `from` if the responsibility ended before its first full day.
    pub until: Option<Day>,
    /// The earlier responsibility that this one took over in a hand-over.
    pub follows: Option<ResponsibilityId>,
    /// The organisation was dissolved and no successor has been decided.
    pub vacant: bool,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum ResponsibilityRefusal {
        /// The organisation is dissolved.
        Dissolved => Invalid("refusal-referral-dissolved").field("office"),
        /// The body already has this role in an overlapping period.
        Held => Invalid("refusal-responsibility-held").field("office"),
        /// Another body leads in an overlapping period.
        Led => Invalid("refusal-responsibility-led").field("role"),
        /// The body would check its own work.
        ChecksItself => Invalid("refusal-responsibility-checks-itself").field("office"),
        /// The day is past or too far ahead.
        Day { from: Day, until: Day } => Invalid("refusal-term-day").field("day").values(from, until),
        /// The responsibility matrix already has the maximum number of current and future rows.
        TooMany { max: usize } => Invalid("refusal-responsibility-too-many").field("office").values(max),
        /// The responsibility has ended.
        Over => Conflict("refusal-responsibility-over"),
    }
}

/// Checks that `day` is no earlier than `first`, at most a year after today, and no later than `last`, so that past
/// responsibilities cannot be changed.
fn check_day_in_range(day: Day, first: Day, last: Option<Day>, today: Day) -> Result<Day, ResponsibilityRefusal> {
    let until = last.unwrap_or(today.plus_years(1)).min(today.plus_years(1));
    if (first..=until).contains(&day) { Ok(day) } else { Err(ResponsibilityRefusal::Day { from: first, until }) }
}

fn check_not_dissolved(organisation: Option<&Organisation>) -> Result<Option<OrganisationId>, ResponsibilityRefusal> {
    match organisation {
        Some(one) if one.state == OrganisationState::Dissolved => Err(ResponsibilityRefusal::Dissolved),
        _ => Ok(organisation.map(|one| one.id)),
    }
}

/// Gives a body a role, starting on `from`. `matrix` holds the subject's existing responsibilities.
pub fn assign_role(
    id: ResponsibilityId,
    subject: ResponsibilitySubject,
    (role, organisation): (ResponsibilityRole, Option<&Organisation>),
    from: Day,
    matrix: &[Responsibility],
    today: Day,
) -> Result<Responsibility, ResponsibilityRefusal> {
    let (organisation, from) = (check_not_dissolved(organisation)?, check_day_in_range(from, today, None, today)?);
    Responsibility { id, subject, role, organisation, from, until: None, follows: None, vacant: false, version: 1 }
        .check_conflicts(matrix.iter(), today)
}

/// Finds the responsibility of the body that maintains a facility on `day`: the earliest with the `Do` role, or else a
/// leading organisation. A committee that only leads does not count.
pub fn find_facility_maintainer(matrix: &[Responsibility], day: Day) -> Option<&Responsibility> {
    let with = |role: ResponsibilityRole| matrix.iter().filter(move |one| one.role == role && one.is_valid_on(day));
    with(ResponsibilityRole::Do)
        .min_by_key(|one| (one.from, one.id))
        .or(with(ResponsibilityRole::Lead).find(|one| one.organisation.is_some()))
}

/// Whether an organisation has kept a facility by `day`. From then on, a name that was typed before no longer counts.
pub fn was_kept_by_organisation(matrix: &[Responsibility], day: Day) -> bool {
    let has_begun = |line: &Responsibility| line.from <= day && line.is_valid_on(line.from);
    matrix.iter().any(|line| line.role == ResponsibilityRole::Do && line.organisation.is_some() && has_begun(line))
}

impl Responsibility {
    pub fn is_valid_on(&self, day: Day) -> bool {
        self.from <= day && self.until.is_none_or(|until| day <= until)
    }

    /// Whether the responsibility is valid neither today nor later.
    pub fn is_over(&self, today: Day) -> bool {
        !self.is_valid_on(self.from.max(today))
    }

    /// Whether the responsibility can still be handed over or ended.
    pub fn can_be_handed_over_or_ended(&self, today: Day) -> bool {
        self.vacant || !self.is_over(today)
    }

    /// Returns `self` if it conflicts with no overlapping responsibility.
    fn check_conflicts<'m>(
        self,
        matrix: impl Iterator<Item = &'m Self>,
        today: Day,
    ) -> Result<Self, ResponsibilityRefusal> {
        let others: Vec<&Self> = matrix.filter(|other| other.id != self.id && !other.is_over(today)).collect();
        let max = match self.subject.kind {
            ResponsibilitySubjectKind::Programme => PROGRAMME_RESPONSIBILITIES_MAX,
            _ => OPEN_RESPONSIBILITIES_MAX,
        };
        if others.len() >= max {
            return Err(ResponsibilityRefusal::TooMany { max });
        }
        for other in others {
            let first = self.from.max(other.from);
            if !self.is_valid_on(first) || !other.is_valid_on(first) {
                continue;
            }
            match (self.organisation == other.organisation, self.role, other.role) {
                (true, own, theirs) if own == theirs => return Err(ResponsibilityRefusal::Held),
                (true, ResponsibilityRole::Do, ResponsibilityRole::Check)
                | (true, ResponsibilityRole::Check, ResponsibilityRole::Do) => {
                    return Err(ResponsibilityRefusal::ChecksItself);
                }
                (false, ResponsibilityRole::Lead, ResponsibilityRole::Lead) => return Err(ResponsibilityRefusal::Led),
                _ => {}
            }
        }
        Ok(self)
    }

    fn with_end_before_day(&self, day: Day) -> Self {
        let last = day.plus_days(-1);
        Self { until: Some(self.until.map_or(last, |until| until.min(last))), vacant: false, ..self.clone() }
    }

    /// Hands the responsibility over to another body on `day`. Returns the old responsibility, ending the day before,
    /// and the successor's. If another hand-over is planned for later, it is kept and the successor serves until then.
    pub fn hand_over(
        &self,
        id: ResponsibilityId,
        to: Option<&Organisation>,
        day: Day,
        matrix: &[Self],
        today: Day,
    ) -> Result<(Self, Self), ResponsibilityRefusal> {
        if !self.can_be_handed_over_or_ended(today) {
            return Err(ResponsibilityRefusal::Over);
        }
        let organisation = check_not_dissolved(to)?;
        if organisation == self.organisation {
            return Err(ResponsibilityRefusal::Held);
        }
        let planned =
            matrix.iter().filter(|one| one.follows == Some(self.id) && one.from > today && !one.is_over(today));
        let until = if self.vacant { planned.map(|one| one.from.plus_days(-1)).min() } else { self.until };
        let from = check_day_in_range(day, self.from.max(today), until, today)?;
        // If this responsibility never began, link the successor to its predecessor, the body that really had the
        // role.
        let follows = if self.from > today && from == self.from { self.follows } else { Some(self.id) };
        let next = Self { id, organisation, from, until, follows, vacant: false, version: 1, ..self.clone() };
        Ok((
            self.with_end_before_day(from),
            next.check_conflicts(matrix.iter().filter(|one| one.id != self.id), today)?,
        ))
    }

    /// Ends the responsibility on the day before `day`, without a successor.
    pub fn end_without_successor(&self, day: Day, today: Day) -> Result<Self, ResponsibilityRefusal> {
        if !self.can_be_handed_over_or_ended(today) {
            return Err(ResponsibilityRefusal::Over);
        }
        Ok(self.with_end_before_day(check_day_in_range(day, today, None, today)?))
    }

    /// Cancels the planned hand-over that would start this responsibility. Returns the previous responsibility,
    /// extended, or `None` if that one cannot continue.
    pub fn cancel_hand_over(&self, matrix: &[Self], today: Day) -> Option<Self> {
        let before = matrix.iter().find(|one| Some(one.id) == self.follows && !one.is_over(today))?;
        let goes_on = Self { until: self.until, ..before.clone() };
        let adjoins = before.until == Some(self.from.plus_days(-1));
        goes_on.check_conflicts(matrix.iter().filter(|one| one.id != self.id), today).ok().filter(|_| adjoins)
    }

    /// Ends the responsibility at once, because its organisation was dissolved.
    pub fn end_for_dissolved_organisation(&self, today: Day) -> Self {
        Self { vacant: true, ..self.with_end_before_day(today) }
    }
}

/// How long an adviser's work list asks about a new option.
const ADVICE_DAYS: u16 = 30;

impl Waits for Responsibility {
    /// The organisation's name, and the day of the newest open option that lacks this adviser's note.
    type Known = (PendingTaskParent, Option<Day>);
    fn waits(&self, (organisation, unadvised): &Self::Known) -> Vec<PendingTask> {
        if let Some((adviser, day)) = self.organisation.zip(*unadvised).filter(|_| !self.vacant) {
            let last = day.max(self.from).period_end(ADVICE_DAYS);
            let (whom, last) =
                (PendingTaskAddressee::Organisation(adviser), self.until.map_or(last, |until| until.min(last)));
            return PendingTask::new_participation_opportunity(
                PendingTaskKind::OptionAdvise,
                whom,
                self.subject.place,
                last,
            )
            .with_visibility(PendingTaskVisibility::Addressee)
            .with_matter(self.subject.matter)
            .with_first_shown_day(self.from)
            .into_vec_if(self.from <= last);
        }
        PendingTask::new_staff_task(PendingTaskKind::ResponsibilityFill, self.subject.place)
            .with_addressee(PendingTaskAddressee::Office)
            .with_visibility(PendingTaskVisibility::Staff)
            .with_matter(self.subject.matter)
            .with_title(&organisation.title)
            .with_pending_since_day(self.until.map(|until| until.plus_days(1)))
            .into_vec_if(self.vacant)
    }
}

impl Auditable for Responsibility {
    const NOUN: EntityKind = EntityKind::Responsibility;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.subject.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("subject", self.subject.kind);
        sheet.write_optional_unsalted_str("subject_id", Some(&self.subject.id.to_string()));
        sheet.write_id("place", self.subject.place);
        sheet.write_optional_id("matter", self.subject.matter);
        sheet.write_enum("role", self.role);
        sheet.write_optional_id("organisation", self.organisation);
        sheet.write_day("from", self.from);
        sheet.write_optional_day("until", self.until);
        sheet.write_optional_id("follows", self.follows);
        sheet.write_bool("vacant", self.vacant);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::people::organisation::{OrganisationForm, OrganisationKind, create_organisation};
    use ResponsibilityRefusal as No;

    fn day(n: i32) -> Day {
        Day::parse("2026-04-01").unwrap().plus_days(n)
    }
    fn id<T: From<Uuid>>(n: u128) -> T {
        Uuid::from_u128(n).into()
    }
    fn firm(n: u128) -> Organisation {
        let kind = OrganisationKind::Firm;
        let form = OrganisationForm { kind, name: "工程队", place: id(1), parent: None, branch: false, contact: "" };
        create_organisation(id(n), &form, day(0)).unwrap()
    }
    fn line(
        role: ResponsibilityRole,
        body: Option<u128>,
        from: i32,
        matrix: &[Responsibility],
    ) -> Result<Responsibility, No> {
        let subject =
            ResponsibilitySubject { kind: ResponsibilitySubjectKind::Facility, id: id(2), place: id(1), matter: None };
        let own = id(100 + u128::try_from(matrix.len()).unwrap());
        assign_role(own, subject, (role, body.map(firm).as_ref()), day(from), matrix, day(0))
    }

    #[test]
    fn a_doer_checks_only_from_the_day_of_its_hand_over() {
        let first = [line(ResponsibilityRole::Do, Some(5), 0, &[]).unwrap()];
        assert_eq!(line(ResponsibilityRole::Check, Some(5), 300, &first), Err(No::ChecksItself));
        assert_eq!(line(ResponsibilityRole::Do, Some(5), 0, &first), Err(No::Held));
        let matrix: [_; 2] = first[0].hand_over(id(50), Some(&firm(6)), day(10), &first, day(0)).unwrap().into();
        assert_eq!(line(ResponsibilityRole::Check, Some(5), 9, &matrix), Err(No::ChecksItself));
        assert!(line(ResponsibilityRole::Check, Some(5), 10, &matrix).is_ok());
        assert_eq!(line(ResponsibilityRole::Check, Some(6), 0, &matrix), Err(No::ChecksItself));
        assert_eq!(
            [9, 10].map(|n| find_facility_maintainer(&matrix, day(n)).unwrap().organisation),
            [Some(id(5)), Some(id(6))]
        );
    }

    #[test]
    fn one_body_leads_and_days_lie_within_a_year() {
        let led = [line(ResponsibilityRole::Lead, None, 0, &[]).unwrap()];
        assert_eq!(line(ResponsibilityRole::Lead, Some(5), 20, &led), Err(No::Led));
        assert_eq!(find_facility_maintainer(&led, day(0)), None);
        assert_eq!(
            [-1, 0, 365, 366].map(|n| line(ResponsibilityRole::Do, None, n, &led).is_ok()),
            [false, true, true, false]
        );
    }

    #[test]
    fn a_matrix_is_bounded() {
        let mut matrix = Vec::new();
        for n in 0..20 {
            matrix.push(line(ResponsibilityRole::Advise, Some(n), 0, &matrix).unwrap());
        }
        assert_eq!(
            line(ResponsibilityRole::Advise, None, 0, &matrix),
            Err(No::TooMany { max: OPEN_RESPONSIBILITIES_MAX })
        );
        assert!(matrix[0].hand_over(id(50), None, day(0), &matrix, day(0)).is_ok());
    }

    #[test]
    fn a_planned_hand_over_can_be_called_off_and_outlasts_a_dissolution() {
        let first = [line(ResponsibilityRole::Lead, Some(5), 0, &[]).unwrap()];
        let (old, new) = first[0].hand_over(id(50), Some(&firm(6)), day(10), &first, day(0)).unwrap();
        assert_eq!(new.cancel_hand_over(&[old.clone(), new.clone()], day(3)), Some(first[0].clone()));
        let matrix = [old.end_for_dissolved_organisation(day(3)), new];
        assert_eq!(find_facility_maintainer(&matrix, day(3)), None);
        let (filled, between) = matrix[0].hand_over(id(51), None, day(4), &matrix, day(4)).unwrap();
        assert_eq!((filled.vacant, between.from, between.until), (false, day(4), Some(day(9))));
        assert_eq!(filled.end_without_successor(day(4), day(4)), Err(No::Over));
    }
}
