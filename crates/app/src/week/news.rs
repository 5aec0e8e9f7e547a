//! This module loads a place's weekly news and formats it as short lines. It never sees the user, so nothing
//! private can leak in.

use crate::agenda::{DUE_SOON_DAYS, describe_pending_task, drop_redundant_pending_tasks, is_dated_by_event};
use crate::lifecycle::matter::format_status;
use crate::{Error, Locale, Result};
use civic::id::{MatterId, PlaceId};
use civic::lifecycle::matter::Matter;
use civic::people::place::{Place, find_village};
use civic::time::{CountyTimeZone, Day};
use civic::title::{Title, Titled};
use civic::wait::PendingTaskKind;
use store::Tx;
use store::decide::promise::list::{self, PromiseListSection};
use store::lifecycle::matter::{self, ListedMatter, PlaceListScope, ProgressFilter};
use store::manage::inspection;
use store::people::place;
use store::wait::ListedPendingTask;

/// Maximum rows loaded per kind of outcome.
const OUTCOMES_PER_KIND_MAX: u32 = 12;

/// A news item about something that was completed, abandoned or advanced during the week.
pub struct WeeklyOutcomeItem {
    pub day: Day,
    pub title: String,
    pub state: String,
}

impl WeeklyOutcomeItem {
    fn of_matter(matter: &Matter, day: Day, w: &Locale) -> Self {
        Self { day, title: w.format_title(matter), state: format_status(matter.status, w) }
    }
}

/// The public matters whose work ended on these days, each once. Most are among `moved`, and cost no statement.
fn load_ended_works(tx: &mut Tx<'_>, ended: &[(MatterId, Day)], moved: &[ListedMatter]) -> Result<Vec<(Matter, Day)>> {
    let mut known: Vec<Matter> = moved.iter().map(|row| row.matter.clone()).collect();
    let missing: Vec<MatterId> =
        ended.iter().map(|(id, _)| *id).filter(|id| known.iter().all(|matter| matter.id != *id)).collect();
    known.extend(matter::list_by_ids(tx, &missing)?);
    known.retain(|matter| matter.is_public() && matter.merged_into.is_none());

    let take = |(id, day): &(MatterId, Day)| {
        let at = known.iter().position(|matter| matter.id == *id)?;
        Some((known.swap_remove(at), *day))
    };
    Ok(ended.iter().filter_map(take).collect())
}

/// The public news of a place.
pub struct WeeklyNews {
    /// The place and its ancestors.
    pub ancestors: Vec<Place>,
    pub name: String,
    /// URL of the place's home page.
    pub home: String,
    pub waits: Vec<ListedPendingTask>,
    /// Outcomes of today and the seven days before; finished things first.
    pub outcomes: Vec<WeeklyOutcomeItem>,
    /// The most recently active matters.
    pub matters: Vec<Matter>,
    pub today: Day,
}

impl WeeklyNews {
    pub fn load(tx: &mut Tx<'_>, id: PlaceId, w: &Locale, zone: &CountyTimeZone, today: Day) -> Result<Self> {
        let (ancestors, from) = (place::ancestors(tx, id)?, today.plus_days(-DUE_SOON_DAYS));
        let moved = matter::list_public(
            tx,
            PlaceListScope::from_ancestors(&ancestors),
            ProgressFilter::Anywhere,
            None,
            None,
            OUTCOMES_PER_KIND_MAX,
        )?;
        let (mut outcomes, mut ended) = (Vec::new(), Vec::new());
        for part in [PromiseListSection::Kept, PromiseListSection::Dropped] {
            for row in list::list_page(
                tx,
                PlaceListScope::from_ancestors(&ancestors),
                part,
                today,
                None,
                OUTCOMES_PER_KIND_MAX,
            )? {
                let one = row.promise;
                let Some(day) = one.ended.filter(|day| *day >= from) else { continue };
                match one.matter.filter(|_| !one.source.is_errand()) {
                    Some(matter) => ended.push((matter, day)),
                    None => {
                        let promised = w.t1("week-promised", "what", one.title().trim_end_matches(['。', '.']));
                        let title = w.format_title(&Title::new(promised, one.to_title().ground));
                        outcomes.push(WeeklyOutcomeItem { day, title, state: w.enum_label(one.state) });
                    }
                }
            }
        }

        let works = load_ended_works(tx, &ended, &moved)?;
        let told: Vec<MatterId> = works.iter().map(|(matter, _)| matter.id).collect();
        outcomes.splice(0..0, works.iter().map(|(matter, day)| WeeklyOutcomeItem::of_matter(matter, *day, w)));

        for (title, day) in inspection::list_recently_repaired_facilities(
            tx,
            id,
            find_village(&ancestors).map(|village| village.id),
            from,
        )? {
            outcomes.push(WeeklyOutcomeItem { day, title, state: w.t("inspection-state-mended") });
        }
        for row in moved.iter().filter(|row| zone.local_day_of(row.moved_at) >= from && !told.contains(&row.matter.id))
        {
            outcomes.push(WeeklyOutcomeItem::of_matter(&row.matter, zone.local_day_of(row.moved_at), w));
        }
        let own = ancestors.first().ok_or(Error::NotFound)?;
        let (name, home) = (own.name.clone(), format!("/p/{}", own.code));
        let matters = moved.into_iter().map(|row| row.matter).collect();
        Ok(Self { waits: store::wait::list_by_place(tx, id, today)?, ancestors, name, home, outcomes, matters, today })
    }

    fn format_pending_task_lines(&self, w: &Locale, wanted: impl Fn(&ListedPendingTask) -> bool) -> Vec<String> {
        let line = |one: &ListedPendingTask| {
            let title = crate::pending_task::format_task_subject_title(one, w);
            let sentence = w.t2("duty-about", "title", title, "sentence", describe_pending_task(one, w, self.today));

            // The whole village hears the loudspeaker, and only one hamlet is invited.
            let is_below = one.path.first().is_some_and(|own| self.ancestors.iter().all(|place| place.id != *own));
            if is_below && one.role.is_none() {
                w.t2("week-outcome", "title", &one.place_name, "state", sentence)
            } else {
                sentence
            }
        };
        drop_redundant_pending_tasks(&self.waits, self.today).into_iter().filter(|one| wanted(one)).map(line).collect()
    }

    /// Formats upcoming events and open opportunities to take part, nearest first. Roster shifts and pledges stay open
    /// for months, so they are left out.
    pub fn format_upcoming_events(&self, w: &Locale) -> Vec<String> {
        self.format_pending_task_lines(w, |one| {
            let near = one.due.is_some_and(|due| (0..=DUE_SOON_DAYS).contains(&self.today.days_until(due)));
            one.role.is_none()
                && !matches!(one.kind, PendingTaskKind::RosterTurn | PendingTaskKind::Pledge)
                && (near || !is_dated_by_event(one.kind))
        })
    }

    /// Events and participation deadlines that fall on today or the next `days` days.
    pub fn format_events_within_days(&self, w: &Locale, days: i32) -> Vec<String> {
        self.format_pending_task_lines(w, |one| {
            one.role.is_none()
                && one.kind != PendingTaskKind::RosterTurn
                && one.due.is_some_and(|due| (0..=days).contains(&self.today.days_until(due)))
        })
    }

    /// The overdue public duties.
    pub fn format_overdue_duties(&self, w: &Locale) -> Vec<String> {
        self.format_pending_task_lines(w, |one| one.is_overdue(self.today))
    }

    /// The outcomes up to the day `until`.
    pub fn format_outcomes_until(&self, w: &Locale, until: Day) -> Vec<String> {
        let line = |one: &WeeklyOutcomeItem| w.t2("week-outcome", "title", &one.title, "state", &one.state);
        self.outcomes.iter().filter(|one| one.day <= until).map(line).collect()
    }
}
