//! Turns of duty: who may have which, and what a whole roster costs.

/// What one place costs that nobody fills.
pub const UNCOVERED: i64 = 10_000;
/// What a turn costs that has nobody with a key.
pub const KEYLESS: i64 = 1_000;
/// What the square of everybody's number of turns costs: two people with 2 turns each are better than one with 3 and one with 1.
pub const LOAD: i64 = 10;
/// Days in a block for which people say how many turns they take at most.
pub const WEEK: usize = 7;

/// One shift of one day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Slot {
    /// Which day, from 0.
    pub day: usize,
    /// Which shift of it, from 0.
    pub shift: usize,
}

/// Somebody who takes turns.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Person {
    /// Whether this person has a key.
    pub key: bool,
    /// The most turns in each block of seven days.
    pub weekly: usize,
    /// Turns already done in earlier rosters: who has done more is asked later.
    pub done: usize,
    /// For each shift of each day, in order: how unwelcome it is, or nothing where this person is away or exempt.
    pub free: Vec<Option<i64>>,
}

/// The turns to be given, and who is there for them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Roster {
    pub days: usize,
    /// How many shifts a day has.
    pub shifts: usize,
    /// How many people each shift of each day wants, in order.
    pub wanted: Vec<usize>,
    pub people: Vec<Person>,
    /// The most days in a row.
    pub running: usize,
    /// Whether nobody has the first shift on the day after a last one.
    pub rest: bool,
}

/// A turn that somebody has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Duty {
    pub slot: Slot,
    /// Who, as a place in the list of people.
    pub person: usize,
}

/// Why somebody cannot take a turn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Hindrance {
    /// Away or exempt.
    Away,
    /// Has a turn on that day.
    SameDay,
    /// Has as many turns in that week as can be.
    Week,
    /// Would have too many days in a row.
    Running,
    /// Would have a first shift right after a last one.
    Rest,
}

/// The turns of one person: a shift for each day, or none.
pub(super) type Days = Vec<Option<usize>>;

impl Roster {
    /// Where a shift stands in lists.
    pub fn place(&self, slot: Slot) -> usize {
        slot.day * self.shifts + slot.shift
    }

    /// All shifts, in order.
    pub fn slots(&self) -> impl Iterator<Item = Slot> + use<> {
        let shifts = self.shifts;
        (0..self.days).flat_map(move |day| (0..shifts).map(move |shift| Slot { day, shift }))
    }

    /// How many people a shift wants.
    pub fn wanted(&self, slot: Slot) -> usize {
        self.wanted.get(self.place(slot)).copied().unwrap_or(0)
    }

    /// How unwelcome a shift is to a person, or nothing where it cannot be.
    pub fn free(&self, person: usize, slot: Slot) -> Option<i64> {
        self.people.get(person)?.free.get(self.place(slot)).copied().flatten()
    }

    /// What keeps a person from a turn beside those that this person has.
    pub(super) fn hindrance(&self, person: usize, days: &Days, slot: Slot) -> Option<Hindrance> {
        let shift = |day: Option<usize>| day.and_then(|day| days.get(day).copied().flatten());
        let Slot { day, shift: wanted } = slot;
        let last = self.shifts.saturating_sub(1);
        let week = day - day % WEEK;
        let weekly = days.iter().skip(week).take(WEEK).flatten().count();
        let before = (0..day).rev().take_while(|day| shift(Some(*day)).is_some()).count();
        let after = (day + 1..self.days).take_while(|day| shift(Some(*day)).is_some()).count();
        if self.free(person, slot).is_none() {
            Some(Hindrance::Away)
        } else if shift(Some(day)).is_some() {
            Some(Hindrance::SameDay)
        } else if weekly >= self.people.get(person).map_or(0, |person| person.weekly) {
            Some(Hindrance::Week)
        } else if before + 1 + after > self.running {
            Some(Hindrance::Running)
        } else if self.rest
            && (wanted == 0 && shift(day.checked_sub(1)) == Some(last)
                || wanted == last && shift(Some(day + 1)) == Some(0))
        {
            Some(Hindrance::Rest)
        } else {
            None
        }
    }

    /// The turns of each person, or the first turn that breaks a rule and which. More people than wanted on one shift break none here.
    pub(super) fn by_person(&self, duties: &[Duty]) -> Result<Vec<Days>, (Duty, Hindrance)> {
        let mut people: Vec<Days> = self.people.iter().map(|_| vec![None; self.days]).collect();
        for duty in duties {
            let Some(days) = people.get_mut(duty.person) else { return Err((*duty, Hindrance::Away)) };
            if let Some(why) = self.hindrance(duty.person, days, duty.slot) {
                return Err((*duty, why));
            }
            if let Some(day) = days.get_mut(duty.slot.day) {
                *day = Some(duty.slot.shift);
            }
        }
        Ok(people)
    }

    /// The first turn that breaks a rule for its person, and which.
    pub fn broken(&self, duties: &[Duty]) -> Option<(Duty, Hindrance)> {
        self.by_person(duties).err()
    }

    /// How many people each shift has, and how many of them have a key.
    pub(super) fn filled(&self, duties: &[Duty]) -> Vec<(usize, usize)> {
        let mut filled = vec![(0, 0); self.wanted.len()];
        for duty in duties {
            let key = self.people.get(duty.person).is_some_and(|person| person.key);
            if let Some((people, keys)) = filled.get_mut(self.place(duty.slot)) {
                *people += 1;
                *keys += usize::from(key);
            }
        }
        filled
    }

    /// What a roster costs: 10,000 for each place that nobody fills, 1,000 for each shift without a key, 10 for the square of everybody's
    /// number of turns, and what is unwelcome. Nothing where it breaks a rule.
    pub fn cost(&self, duties: &[Duty]) -> Option<i64> {
        let people = self.by_person(duties).ok()?;
        let filled = self.filled(duties);
        let mut cost = 0;
        for ((people, keys), wanted) in filled.iter().zip(&self.wanted) {
            cost += UNCOVERED * i64::try_from(wanted.checked_sub(*people)?).ok()?;
            cost += if *keys == 0 { KEYLESS } else { 0 };
        }
        for (person, days) in self.people.iter().zip(&people) {
            let load = i64::try_from(person.done + days.iter().flatten().count()).ok()?;
            cost += LOAD * load * load;
        }
        Some(cost + duties.iter().filter_map(|duty| self.free(duty.person, duty.slot)).sum::<i64>())
    }
}
