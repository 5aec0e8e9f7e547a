//! The lists of "my things": what waits for a resident, and what the resident said, gave, took on and answered.

use super::visible;
use crate::agenda::{self, Agenda, WaitView};
use crate::build::contribution::own_lines;
use crate::decide::complaint::author;
use crate::decide::matter::present;
use crate::frame::{ItemView, Result, Signed, Visit, W, cut};
use civic::decide::need::{Need, NeedState};
use civic::decide::objection::Against;
use civic::id::ObjectionId;
use civic::persons::Holding;
use civic::programme::evidence::Evidence;
use civic::time::Day;
use civic::wait::WorkKind;
use store::Tx;
use store::programme::evidence::{self, Linked};

const NEEDS_MAX: u32 = 20;
const OBJECTIONS_MAX: usize = 10;
const GIVEN_MAX: u32 = 3;
/// Characters of the sender's words in a line.
const WORDS_MAX: usize = 30;

pub(super) struct NeedView {
    pub(super) href: String,
    pub(super) words: String,
    pub(super) state: String,
    /// That an answer is owed, or where its matter stands now.
    pub(super) outcome: String,
}

fn beginning(words: &str) -> String {
    words.chars().take(WORDS_MAX).chain(words.chars().nth(WORDS_MAX).map(|_| '…')).collect()
}

/// The latest objections that "my data" shows to this sign-in. A card that the committee issued later sees none.
fn objections(tx: &mut Tx<'_>, visit: &Visit) -> Result<Vec<ItemView>> {
    let mut kinds = store::persons::holdings();
    kinds.retain(|kind| kind.holding == Holding::Objection);
    let (w, mut lines) = (visit.w(), Vec::new());
    for (_, row) in visible(tx, visit, &kinds)?.found.into_iter().take(OBJECTIONS_MAX) {
        let one = tx.get(ObjectionId::from(row.id))?;
        let page = match one.against {
            Against::Posting(id) => format!("/postings/{id}"),
            Against::FinalAccount(id) => format!("/projects/{}/account", tx.get(id)?.project),
        };
        lines.push(ItemView {
            href: format!("{page}#o-{}", one.id.alias()),
            name: beginning(&one.text),
            text: w.list(&[
                &row.title.unwrap_or_default(),
                &w.day(&one.received_on, &visit.today),
                &w.token(one.state),
            ]),
        });
    }
    Ok(lines)
}

fn need_view(need: &Need, matters: &[Linked], w: &W, today: Day) -> NeedView {
    let state = w.t(match need.state {
        NeedState::Raised => "mine-need-raised",
        NeedState::Sorted => "mine-need-sorted",
        NeedState::Merged => "mine-need-merged",
        NeedState::Answered => "mine-need-answered",
        NeedState::Withdrawn => "mine-need-withdrawn",
    });
    let matter = matters.iter().find(|one| one.to == Evidence::Matter(need.matter)).and_then(|one| one.matter.as_ref());
    let stands = matter.map(|(_, plan, stages)| present::word(*plan, *stages, w)).filter(|word| *word != state);
    NeedView {
        href: format!("/s/{}", need.code.digits()),
        words: need.what.as_deref().map_or_else(|| w.t("mine-need-voice"), beginning),
        outcome: if need.is_open() { w.t("mine-need-waits") } else { stands.unwrap_or_default() },
        state: w.t2("mine-need", "day", w.day(&need.raised, &today), "state", state),
    }
}

#[derive(Default)]
pub(super) struct Things {
    pub(super) agenda: Agenda,
    pub(super) turns: Vec<WaitView>,
    pub(super) needs: Vec<NeedView>,
    pub(super) more_needs: bool,
    pub(super) objections: Vec<ItemView>,
    pub(super) given: Vec<ItemView>,
}

/// Asks each noun now; nothing stores this list. It is empty for a helper.
pub(super) fn load(tx: &mut Tx<'_>, visit: &Visit, signed: &Signed) -> Result<Things> {
    let Some(resident) = signed.resident.as_ref().filter(|one| one.own) else {
        return Ok(Things::default());
    };
    let waits = signed.home().first().map(|home| agenda::load(tx, visit, *home)).transpose()?.unwrap_or_default();
    let turns = waits.iter().filter(|one| one.kind == WorkKind::RosterTurn && one.took_part);
    let (mut needs, _) = author::needs(tx, signed, NEEDS_MAX + 1)?;
    let more_needs = cut(&mut needs, NEEDS_MAX);
    let links: Vec<Evidence> = needs.iter().map(|need| Evidence::Matter(need.matter)).collect();
    let (matters, w) = (evidence::behind(tx, &links)?, visit.w());
    Ok(Things {
        agenda: Agenda::of(&waits, signed.home(), visit),
        turns: turns.map(|one| WaitView::of(one, visit)).collect(),
        needs: needs.iter().map(|need| need_view(need, &matters, &w, visit.today)).collect(),
        more_needs,
        objections: objections(tx, visit)?,
        given: own_lines(tx, visit, resident.id, GIVEN_MAX)?,
    })
}
