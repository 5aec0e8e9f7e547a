//! A panel: people of a place who look into a matter for everybody, drawn by lot among those who said yes. The chances are as
//! even as the wanted mixture allows (`count::sortition`); a thousand numbered lists are published first, and then a number that everybody
//! sees says which one holds. States and what is left out: `docs/states/panel.md`.

use crate::decide::matter::Matter;
use crate::id::{MatterId, PanelId, PlaceId, ResidentId};
use crate::persons::{Erasure, Holding, Mention, Persons, Until};
use crate::public::{Heading, Kind, Listing, Public};
use crate::record::{Noun, Recorded, Sheet, Shown};
use crate::refusal::{Faults, TextFault};
use crate::refusals;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::tokens;
use crate::wait::{Wait, Waits, Whom, WorkKind};
use uuid::Uuid;

/// The longest title, in characters.
pub const TITLE_MAX: usize = 40;
/// The longest words of what it does and of how the number is drawn, in characters.
pub const WORDS_MAX: usize = 200;
/// The fewest and the most seats.
pub const SEATS: (u16, u16) = (3, 50);
/// The longest time to say yes, in days.
pub const DAYS_MAX: i32 = 90;
/// Numbered lists of one lottery: a number of three digits chooses among them.
pub const LISTS: u32 = 1000;
/// How long it is kept who said yes, in days after the draw.
pub const KEPT_DAYS: u16 = 90;

tokens! {
    /// How far a panel is.
    pub enum PanelState = "panel-state" {
        /// People say yes.
        Open = "open",
        /// The numbered lists are published; the number is still to be drawn.
        Booked = "booked",
        /// A list was drawn.
        Drawn = "drawn",
        /// Who said yes was deleted; what the panel is about stays.
        Cleared = "cleared",
    }
}

/// The published lists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Booked {
    pub people: i64,
    /// SHA-256 of the file that holds them.
    pub book: String,
    /// Whether seats of one part of the place went to others, since too few there said yes.
    pub relaxed: bool,
    /// On which day they were published.
    pub on: Day,
}

/// A member who dropped out after the draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// Whose number on the lists.
    pub gone: i64,
    /// Who has the seat instead; nobody where nobody was left who could.
    pub comes: Option<i64>,
    pub on: Day,
}

/// Changes as the database and the record hold them: `12 31 2026-08-21`, the second 0 where nobody came, with commas between.
pub fn changes_text(changes: &[Change]) -> String {
    let one = |change: &Change| format!("{} {} {}", change.gone, change.comes.unwrap_or(0), change.on);
    changes.iter().map(one).collect::<Vec<_>>().join(",")
}

/// Reads them again.
pub fn changes_from(text: &str) -> Option<Vec<Change>> {
    let one = |part: &str| {
        let mut words = part.split(' ');
        let (gone, comes) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
        Some(Change { gone, comes: Some(comes).filter(|number| *number != 0), on: Day::parse(words.next()?)? })
    };
    text.split(',').filter(|part| !part.is_empty()).map(one).collect()
}

/// A panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Panel {
    pub id: PanelId,
    /// The matter that it looks into.
    pub matter: MatterId,
    /// Whose people it is drawn from.
    pub place: PlaceId,
    /// Its name.
    pub title: String,
    /// What it does, how often it meets, when it ends.
    pub task: String,
    /// How many people.
    pub seats: u16,
    /// Last day to say yes.
    pub until: Day,
    /// On which day the number is drawn.
    pub draw_on: Day,
    /// How: three balls before everybody, the lottery of that day.
    pub draw_by: String,
    pub state: PanelState,
    /// The lists, once they are published.
    pub booked: Option<Booked>,
    /// The number that was drawn, 0 to 999, and the day.
    pub drawn: Option<(u32, Day)>,
    /// Who dropped out since, in that order.
    pub changes: Vec<Change>,
    pub created_at: Timestamp,
    pub version: i64,
}

impl Persons for Panel {
    fn persons() -> Vec<Mention> {
        vec![
            Mention::new(
                Holding::Volunteer,
                "panel_volunteer.resident_id",
                Until::AfterDraw(KEPT_DAYS.into()),
                "to draw among the volunteers",
            )
            .erasure(Erasure::WithName),
            Mention::new(
                Holding::Lot,
                "panel_volunteer.resident_id, number",
                Until::AfterDraw(KEPT_DAYS.into()),
                "to seat or replace a person once the lists are public",
            )
            .erasure(Erasure::Stays),
        ]
    }
}

refusals! {
    /// Why a panel is not made, joined, published or drawn.
    pub enum PanelRefusal {
        /// Too few or too many seats.
        Seats => Invalid("refusal-panel-seats").field("seats").values(least = SEATS.0, most = SEATS.1),
        /// The last day is past or too far away, or the draw is not after it.
        Days => Invalid("refusal-panel-days").field("until"),
        /// The last day to say yes is over.
        Over { until: Day } => Conflict("refusal-panel-over").values(day = until),
        /// The volunteer is under age or does not belong to the place.
        NotAsked => Forbidden("refusal-panel-not-asked"),
        /// They said yes already.
        Joined => Conflict("refusal-panel-joined"),
        /// People may still say yes.
        Running { until: Day } => Conflict("refusal-panel-running").values(day = until),
        /// Fewer said yes than there are seats.
        TooFew { people: i64, seats: u16 } => Conflict("refusal-panel-too-few").field("until").values(people, seats),
        /// The lists are published already, or not yet.
        State { state: PanelState } => Conflict("refusal-panel-state").values(state),
        /// The number is drawn on another day, which was named before.
        NotToday { day: Day } => Conflict("refusal-panel-not-today").field("number").values(day),
        /// No number from 000 to 999.
        Number => Invalid("refusal-panel-number").field("number"),
        /// The person reported as dropping out has no seat.
        NoSeat => Conflict("refusal-panel-no-seat").field("gone"),
        /// The retention period of the volunteers' data has not ended.
        Kept { until: Day } => Conflict("refusal-panel-kept").values(day = until),
    } wraps {
        /// A text is not taken.
        Text(TextFault),
    }
}

/// What the form of a panel says.
#[derive(Clone, Copy, Debug)]
pub struct PanelForm<'a> {
    /// Its name.
    pub title: &'a str,
    /// What it does.
    pub task: &'a str,
    /// How many people.
    pub seats: u16,
    /// Last day to say yes.
    pub until: Day,
    /// On which day the number is drawn.
    pub draw_on: Day,
    pub draw_by: &'a str,
}

/// The lists are looked at for a day at least before a number is drawn, so the draw comes two days after the last one at the earliest.
fn days_fit(until: Day, draw_on: Day, today: Day) -> bool {
    until >= today && today.until(until) <= DAYS_MAX && (2..=DAYS_MAX).contains(&until.until(draw_on))
}

/// Makes a panel. How the number will be drawn is said before anybody knows the lists.
pub fn make(
    matter: &Matter,
    form: &PanelForm<'_>,
    (id, now, today): (PanelId, Timestamp, Day),
) -> Result<Panel, Vec<PanelRefusal>> {
    let mut faults = Faults::<PanelRefusal>::default();
    let title = faults.take(text::line(form.title, TITLE_MAX).map_err(TextFault::at("title")));
    let task = faults.take(text::block(form.task, WORDS_MAX).map_err(TextFault::at("task")));
    let draw_by = faults.take(text::line(form.draw_by, WORDS_MAX).map_err(TextFault::at("draw_by")));
    if !(SEATS.0..=SEATS.1).contains(&form.seats) {
        faults.add(PanelRefusal::Seats);
    }
    if !days_fit(form.until, form.draw_on, today) {
        faults.add(PanelRefusal::Days);
    }
    let panel = (|| {
        Some(Panel {
            id,
            matter: matter.id,
            place: matter.place,
            title: title?,
            task: task?,
            seats: form.seats,
            until: form.until,
            draw_on: form.draw_on,
            draw_by: draw_by?,
            state: PanelState::Open,
            booked: None,
            drawn: None,
            changes: Vec::new(),
            created_at: now,
            version: 1,
        })
    })();
    faults.finish(panel)
}

impl Panel {
    fn is(&self, state: PanelState) -> Result<(), PanelRefusal> {
        if self.state == state { Ok(()) } else { Err(PanelRefusal::State { state: self.state }) }
    }

    /// Whether people say yes or step back on a day.
    pub fn takes(&self, today: Day) -> Result<(), PanelRefusal> {
        match self.state {
            PanelState::Open if today <= self.until => Ok(()),
            _ => Err(PanelRefusal::Over { until: self.until }),
        }
    }

    /// Somebody says yes. `asked` is whether the person is of age and belongs to the place, `joined` whether they said it before.
    pub fn join(&self, (asked, joined): (bool, bool), today: Day) -> Result<(), PanelRefusal> {
        self.takes(today)?;
        match (asked, joined) {
            (false, _) => Err(PanelRefusal::NotAsked),
            (true, true) => Err(PanelRefusal::Joined),
            (true, false) => Ok(()),
        }
    }

    /// Somebody steps back; nobody asks why.
    pub fn leave(&self, today: Day) -> Result<(), PanelRefusal> {
        self.takes(today)
    }

    /// Waits longer for people, before the lists are published.
    pub fn put_off(&self, until: Day, draw_on: Day, today: Day) -> Result<Self, PanelRefusal> {
        self.is(PanelState::Open)?;
        if until <= self.until || !days_fit(until, draw_on, today) {
            return Err(PanelRefusal::Days);
        }
        Ok(Self { until, draw_on, ..self.clone() })
    }

    /// Whether the lists can be made: after the last day to say yes, when enough did, and before the number is drawn.
    pub fn bookable(&self, people: i64, today: Day) -> Result<(), PanelRefusal> {
        self.is(PanelState::Open)?;
        if today <= self.until {
            return Err(PanelRefusal::Running { until: self.until });
        }
        if people < self.seats.into() {
            return Err(PanelRefusal::TooFew { people, seats: self.seats });
        }
        // Whoever made lists after the number was drawn could make them to suit it.
        if today >= self.draw_on { Err(PanelRefusal::Days) } else { Ok(()) }
    }

    /// With its published lists.
    pub fn booked(&self, booked: Booked) -> Result<Self, PanelRefusal> {
        self.bookable(booked.people, booked.on)?;
        Ok(Self { state: PanelState::Booked, booked: Some(booked), ..self.clone() })
    }

    /// With the number that was drawn, as it was read out: `417` or `007`.
    pub fn drawn(&self, typed: &str, today: Day) -> Result<Self, PanelRefusal> {
        self.is(PanelState::Booked)?;
        if today < self.draw_on {
            return Err(PanelRefusal::NotToday { day: self.draw_on });
        }
        let digits: String = text::plain_digits(typed).chars().filter(|c| !c.is_whitespace()).collect();
        let number = Some(digits).filter(|digits| digits.len() == 3).and_then(|digits| digits.parse::<u32>().ok());
        let number = number.filter(|number| *number < LISTS).ok_or(PanelRefusal::Number)?;
        Ok(Self { state: PanelState::Drawn, drawn: Some((number, today)), ..self.clone() })
    }

    /// The people of the drawn list with everybody who came for somebody since.
    pub fn seated(&self, list: &[i64]) -> Vec<i64> {
        let came = self.changes.iter().filter_map(|change| change.comes);
        let mut all: Vec<i64> = list.iter().copied().chain(came).collect();
        all.retain(|number| !self.changes.iter().any(|change| change.gone == *number));
        all.sort_unstable();
        all
    }

    /// Somebody of the drawn `list` drops out. Who comes instead is nobody's choice: the lists say so (`count draw --gone`).
    pub fn changed(&self, list: &[i64], change: Change) -> Result<Self, PanelRefusal> {
        self.is(PanelState::Drawn)?;
        if !self.seated(list).contains(&change.gone) {
            return Err(PanelRefusal::NoSeat);
        }
        let changes = self.changes.iter().copied().chain([change]).collect();
        Ok(Self { changes, ..self.clone() })
    }

    /// Who said yes is deleted, on the day or later.
    pub fn cleared(&self, today: Day) -> Result<Self, PanelRefusal> {
        self.is(PanelState::Drawn)?;
        let until = self.drawn.map_or(self.draw_on, |(_, on)| on).period_end(KEPT_DAYS);
        if today <= until {
            return Err(PanelRefusal::Kept { until });
        }
        Ok(Self { state: PanelState::Cleared, ..self.clone() })
    }
}

/// Somebody who said yes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Volunteer {
    pub resident: ResidentId,
    /// The number under which they stand on the lists, from 1; none before these are made.
    pub number: Option<i64>,
}

impl Waits for Panel {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<Wait> {
        let duty = |kind| Wait::duty(kind, self.place).of(self.matter).titled(&self.title);
        match self.state {
            PanelState::Open => vec![
                Wait::chance(WorkKind::PanelJoin, Whom::Everybody, self.place, self.until)
                    .of(self.matter)
                    .titled(&self.title),
                duty(WorkKind::PanelList).from(self.until.plus(1)).by(self.draw_on.plus(-1)).since(self.until),
            ],
            PanelState::Booked => vec![duty(WorkKind::PanelDraw).by(self.draw_on)],
            PanelState::Drawn => vec![Wait::sweep(
                self.place,
                self.drawn.map_or(self.draw_on, |(_, on)| on).period_end(KEPT_DAYS).plus(1),
            )],
            PanelState::Cleared => Vec::new(),
        }
    }
}

impl Recorded for Panel {
    const NOUN: Noun = Noun::Panel;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.id("place", self.place);
        sheet.text("title", &self.title);
        sheet.text("task", &self.task);
        sheet.int("seats", self.seats);
        sheet.day("until", self.until);
        sheet.day("draw_on", self.draw_on);
        sheet.text("draw_by", &self.draw_by);
        sheet.token("state", self.state);
        if let Some(booked) = &self.booked {
            sheet.int("people", booked.people);
            sheet.word("book", &booked.book);
            sheet.yes("relaxed", booked.relaxed);
            sheet.day("booked_on", booked.on);
        }
        if let Some((number, on)) = self.drawn {
            sheet.int("number", number);
            sheet.day("drawn_on", on);
        }
        if !self.changes.is_empty() {
            sheet.word("changes", &changes_text(&self.changes));
        }
    }
    fn shown(&self) -> Shown {
        Shown::Texts(&["title", "task", "draw_by"])
    }
}

impl Public for Panel {
    fn public(&self) -> Option<Listing> {
        let heading = Heading::new(Kind::Panel, self.id.day()).titled(&self.title).at(self.place);
        Some(heading.under(self.matter).says([&self.task]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decide::matter::tests::{day, public};
    use crate::states;
    use crate::token::Token;

    fn form() -> PanelForm<'static> {
        PanelForm {
            title: "评议小组",
            task: "看看水沟修得怎么样，开两次会",
            seats: 9,
            until: day("2026-08-10"),
            draw_on: day("2026-08-20"),
            draw_by: "组会上当众摸三个球",
        }
    }
    fn made(form: &PanelForm<'_>) -> Result<Panel, Vec<PanelRefusal>> {
        let with = (PanelId::from(Uuid::from_u128(1)), Timestamp::from_millis(0), day("2026-08-01"));
        make(&public(1), form, with)
    }
    fn panel() -> Panel {
        made(&form()).unwrap()
    }
    fn book(on: &str) -> Booked {
        Booked { people: 30, book: "ab".into(), relaxed: false, on: day(on) }
    }
    fn at(state: PanelState) -> Panel {
        let booked = (state != PanelState::Open).then(|| book("2026-08-11"));
        let drawn = matches!(state, PanelState::Drawn | PanelState::Cleared).then(|| (417, day("2026-08-20")));
        Panel { state, booked, drawn, ..panel() }
    }

    #[test]
    fn the_number_is_drawn_after_the_lists_could_be_looked_at() {
        for (until, draw_on, fits) in [
            ("2026-08-10", "2026-08-12", true),
            ("2026-08-10", "2026-08-11", false),
            ("2026-07-31", "2026-08-12", false),
            ("2026-11-01", "2026-11-05", false),
        ] {
            let found = made(&PanelForm { until: day(until), draw_on: day(draw_on), ..form() });
            assert_eq!(found.is_ok(), fits, "{until} {draw_on}");
        }
        for seats in [2, 51] {
            assert_eq!(made(&PanelForm { seats, ..form() }).unwrap_err(), [PanelRefusal::Seats]);
        }
    }

    #[test]
    fn people_say_yes_and_step_back_until_the_last_day() {
        let join = |who, on: &str| panel().join(who, day(on));
        assert_eq!(join((true, false), "2026-08-10"), Ok(()));
        assert_eq!(join((true, true), "2026-08-10"), Err(PanelRefusal::Joined));
        assert_eq!(join((false, false), "2026-08-10"), Err(PanelRefusal::NotAsked));
        assert_eq!(join((true, false), "2026-08-11"), Err(PanelRefusal::Over { until: day("2026-08-10") }));
        assert_eq!(panel().leave(day("2026-08-10")), Ok(()));
    }

    #[test]
    fn the_lists_come_after_the_last_yes_and_before_the_number() {
        assert_eq!(panel().booked(book("2026-08-10")), Err(PanelRefusal::Running { until: day("2026-08-10") }));
        assert!(panel().booked(book("2026-08-11")).is_ok());
        assert!(panel().booked(book("2026-08-19")).is_ok());
        assert_eq!(panel().booked(book("2026-08-20")), Err(PanelRefusal::Days), "the number may be known by then");
        let few = Booked { people: 8, ..book("2026-08-11") };
        assert_eq!(panel().booked(few), Err(PanelRefusal::TooFew { people: 8, seats: 9 }));
        let later = panel().put_off(day("2026-08-20"), day("2026-08-30"), day("2026-08-12")).unwrap();
        assert!(later.join((true, false), day("2026-08-15")).is_ok());
        assert!(panel().put_off(day("2026-08-10"), day("2026-08-30"), day("2026-08-09")).is_err());
    }

    #[test]
    fn a_number_of_three_digits_draws_a_list_on_the_day_that_was_named() {
        let drawn = |typed: &str, on: &str| at(PanelState::Booked).drawn(typed, day(on)).map(|panel| panel.drawn);
        assert_eq!(drawn("４１７", "2026-08-20"), Ok(Some((417, day("2026-08-20")))));
        assert_eq!(drawn(" 0 0 7", "2026-08-21"), Ok(Some((7, day("2026-08-21")))));
        assert_eq!(drawn("417", "2026-08-19"), Err(PanelRefusal::NotToday { day: day("2026-08-20") }));
        for typed in ["", "7", "1000", "四一七", "-17"] {
            assert_eq!(drawn(typed, "2026-08-20"), Err(PanelRefusal::Number), "{typed}");
        }
    }

    #[test]
    fn who_drops_out_makes_room_for_one_who_has_no_seat() {
        let change = |gone, comes| Change { gone, comes, on: day("2026-08-21") };
        let list = [3, 12, 40];
        let one = at(PanelState::Drawn).changed(&list, change(12, Some(31))).unwrap();
        assert_eq!(one.seated(&list), [3, 31, 40]);
        assert_eq!(one.changed(&list, change(12, Some(8))), Err(PanelRefusal::NoSeat));
        let two = one.changed(&list, change(31, None)).unwrap();
        assert_eq!(two.seated(&list), [3, 40]);
        assert_eq!(changes_text(&two.changes), "12 31 2026-08-21,31 0 2026-08-21");
        assert_eq!(changes_from(&changes_text(&two.changes)), Some(two.changes));
        assert_eq!((changes_from(""), changes_from("12 31")), (Some(Vec::new()), None));
    }

    #[test]
    fn the_diagram_draws_what_a_panel_can_do() {
        let steps = states::steps(
            PanelState::ALL,
            &[
                &|s| at(s).put_off(day("2026-08-20"), day("2026-08-30"), day("2026-08-12")).map(|one| one.state),
                &|s| at(s).booked(book("2026-08-11")).map(|one| one.state),
                &|s| at(s).drawn("417", day("2026-08-20")).map(|one| one.state),
                &|s| at(s).changed(&[12], Change { gone: 12, comes: None, on: day("2026-08-21") }).map(|one| one.state),
                &|s| at(s).cleared(day("2027-01-01")).map(|one| one.state),
            ],
        );
        let page = include_str!("../../../../docs/states/panel.md");
        states::same(page, 0, PanelState::ALL, &[PanelState::Open], steps);
        assert!(at(PanelState::Drawn).cleared(day("2026-11-18")).is_err());
        assert!(at(PanelState::Drawn).cleared(day("2026-11-19")).is_ok());
    }
}
