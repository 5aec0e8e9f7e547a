//! Demo participation: an open priority vote for the playable resident, a finished one with its result, a recruiting
//! panel, and a conversation.

use super::base_data::SHOWCASE_VILLAGE_ABBREVIATION;
use super::world::{CountyModel, Hamlet, HouseholdWithMembers, Village};
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result, anyhow};
use civic::decide::conversation::{self, StatementStance};
use civic::decide::panel::{self, PanelForm};
use civic::decide::poll::{self, ParsedOptionLine, Poll, PollForm, PollOption, VoterParticipation};
use civic::evaluate::survey::SamplingFrame;
use civic::lifecycle::matter::{self, Category};
use civic::record::AuditVerb;
use civic::time::Day;

/// The hamlet of the resident whom a demo visitor can play.
const PLAYABLE_HAMLET_NAME: &str = "柳塆";
/// The name of the playable resident.
pub(super) const PLAYABLE_RESIDENT_NAME: &str = "柳建平";

/// The demo conversation's statements about the pond, from all points of view, one per line.
const POND_CONVERSATION_STATEMENTS: &str =
    "塘里不能倒垃圾\n塘可以包给一户养鱼\n养鱼的钱归塆里用\n塘边要全部围起来\n每年冬天清一次淤\n塘水留着浇菜最要紧";

/// A demo priority vote. `wish` is the percentage of households that tick each option; `days` are the first and last
/// day, relative to today.
struct PollSpec {
    matter: &'static str,
    title: &'static str,
    budget: &'static str,
    options: &'static str,
    wish: &'static [u64],
    decided_by: &'static str,
    days: (i32, i32),
}

const OPEN_POLL: PollSpec = PollSpec {
    matter: "今年剩下的6万元怎么用",
    title: "今年6万元，先办哪几件",
    budget: "60000",
    options: "东头装6盏路灯，12000，太阳能，不用电费\n老井清淤加盖，9000，备用水\n塘边装护栏，15000，60米，防小孩落水\n晒谷场补平，18000，裂了3处，秋收前\n\
              篮球架和场地线，8000，活动室门前\n红白喜事棚，22000，能摆20桌\n公厕改造，24000，加扶手和灯",
    wish: &[66, 50, 42, 30, 17, 23, 10],
    decided_by: "下次组会",
    days: (-4, 8),
};

const COUNTED_POLL: PollSpec = PollSpec {
    matter: "卖树的钱先办什么",
    title: "卖树的3万元，先办哪几件",
    budget: "30000",
    options: "塆口修候车亭，14000，下雨有地方站\n学堂路补坑，12000，200米\n老人活动室换门窗，9000，冬天透风\n放电影的幕布，3000，一年放六场",
    wish: &[55, 48, 40, 22],
    decided_by: "组会",
    days: (-24, -12),
};

/// Generates the votes, the panel and the conversation, in the showcase village only.
pub(super) fn generate_polls_panel_and_conversation(
    book: &mut WriteQueue,
    world: &CountyModel,
    village: &Village,
) -> Result<()> {
    let Some(hamlet) = village.hamlets.iter().find(|one| one.place.name == PLAYABLE_HAMLET_NAME) else { return Ok(()) };
    if village.abbreviation.as_str() != SHOWCASE_VILLAGE_ABBREVIATION {
        return Ok(());
    }
    generate_poll(book, world, (village, hamlet), &COUNTED_POLL)?;
    generate_poll(book, world, (village, hamlet), &OPEN_POLL)?;
    generate_conversation_and_panel(book, world, (village, hamlet))
}

/// Generates a matter with a conversation and a recruiting panel.
fn generate_conversation_and_panel(
    book: &mut WriteQueue,
    world: &CountyModel,
    (village, hamlet): (&Village, &Hamlet),
) -> Result<()> {
    let today = world.when.today;
    let on = today.plus_days(-5);
    let (at, actor) = (world.when.timestamp_capped_at_now(on, 10, 20), village.committee.to_audit_actor());
    let number = book.next_public_number(&village.abbreviation, on.year());
    let matter = matter::create_public_matter(
        book.new_id(at),
        hamlet.place.id,
        "塆里的水塘怎么管",
        &[Category::Water],
        number,
        on,
    )
    .allowed("a matter of the committee")?;
    book.queue_insert(&matter, AuditVerb::Create, actor, at);
    let form = ("塆里的水塘怎么管", POND_CONVERSATION_STATEMENTS, today.plus_days(9));
    let (one, statements) =
        conversation::create_conversation(&matter, form, (book.new_id(at), at, on)).allowed("a conversation")?;
    book.queue_conversation(&one, &statements, actor, at);
    for home in hamlet.homes.iter().filter(|home| !is_playable_resident_household(home)) {
        let Some(person) = home.people.first() else { continue };
        let mut said = Vec::new();
        for (position, percent) in (1..).zip([88, 45, 72, 30, 61, 52]) {
            if book.draw.is_true_with_percent_chance(96) {
                said.push((
                    position,
                    if book.draw.is_true_with_percent_chance(percent) {
                        StatementStance::Agree
                    } else {
                        StatementStance::Disagree
                    },
                ));
            }
        }
        let (id, who) = (one.id, person.resident.id);
        book.queue_unaudited_write(move |tx| store::decide::conversation::upsert_answers(tx, id, who, &said));
    }
    let form = PanelForm {
        title: "水塘评议小组",
        task: "看看塘埂牢不牢，水干不干净。开两次会，年底结束。",
        seats: 7,
        until: today.plus_days(6),
        draw_on: today.plus_days(10),
        draw_by: "塆会上当众摸三个球，每个球0到9",
    };
    let panel = panel::create_panel(&matter, &form, (book.new_id(at), at, on)).allowed("a panel")?;
    let delegates = world.organisations.iter().filter(|one| one.branch && village.path.contains(&one.place)).take(2);
    let panel = panel.seat_delegates(delegates.map(|one| one.id).collect()).allowed("the delegates")?;
    book.queue_insert(&panel, AuditVerb::Create, actor, at);
    for home in hamlet.homes.iter().filter(|home| !is_playable_resident_household(home)) {
        if let Some(person) = home.people.first().filter(|_| book.draw.is_true_with_percent_chance(30)) {
            let (id, who) = (panel.id, person.resident.id);
            book.queue_unaudited_write(move |tx| store::decide::panel::insert_volunteer(tx, id, who));
        }
    }
    Ok(())
}

/// Whether the household is the playable resident's.
fn is_playable_resident_household(home: &HouseholdWithMembers) -> bool {
    home.people.iter().any(|one| one.resident.name == PLAYABLE_RESIDENT_NAME)
}

fn generate_poll(
    book: &mut WriteQueue,
    world: &CountyModel,
    (village, hamlet): (&Village, &Hamlet),
    told: &PollSpec,
) -> Result<()> {
    let today = world.when.today;
    let (from, until) = (today.plus_days(told.days.0), today.plus_days(told.days.1));
    let (at, actor) = (world.when.timestamp_capped_at_now(from, 9, 10), village.committee.to_audit_actor());
    let number = book.next_public_number(&village.abbreviation, from.year());
    let matter =
        matter::create_public_matter(book.new_id(at), hamlet.place.id, told.matter, &[Category::Affairs], number, from)
            .allowed("a matter of the committee")?;
    book.queue_insert(&matter, AuditVerb::Create, actor, at);
    let form = PollForm {
        title: told.title,
        budget: told.budget,
        frame: SamplingFrame::Household,
        decided_by: told.decided_by,
        from,
        until,
    };
    let typed = poll::parse_option_lines(told.options).allowed("what can be ticked")?;
    let options: Vec<PollOption> = typed
        .into_iter()
        .map(|one| match one {
            ParsedOptionLine::New(option) => Ok(option),
            ParsedOptionLine::Of(number, ..) => Err(anyhow!("{number} is no new thing")),
        })
        .collect::<Result<_>>()?;
    let invited = i64::try_from(hamlet.homes.len()).context("the households of a hamlet")?;
    let mut made =
        poll::create_poll(&matter, &form, options, invited, (book.new_id(at), at, from)).allowed("a vote")?;
    book.queue_insert(&made, AuditVerb::Create, actor, at);
    let ballots = cast_ballots(book, hamlet, &made, told, until.min(today))?;
    if until >= today {
        return Ok(());
    }
    let closes = until.plus_days(1);
    let ancestors = [hamlet.place.clone(), village.place.clone()];
    let (closed, file, result) = app::decide::poll::count_ballots(&made, &ancestors, &ballots, closes)
        .map_err(|error| anyhow!("the count of a vote: {error:?}"))?;
    let (id, at) = (made.id, world.when.timestamp_capped_at_now(closes, 10, 0));
    made = closed;
    book.queue_update(&mut made, AuditVerb::Close, actor, at);
    book.queue_unaudited_write(move |tx| {
        store::decide::poll::delete_voter_links(tx, id)?;
        store::decide::poll::upsert_ballots_and_result_files(tx, id, &file, &result)
    });
    Ok(())
}

/// Casts ballots for most households. The playable resident's household has not voted yet.
fn cast_ballots(
    book: &mut WriteQueue,
    hamlet: &Hamlet,
    one: &Poll,
    told: &PollSpec,
    on: Day,
) -> Result<Vec<Vec<usize>>> {
    let mut ballots = Vec::new();
    for home in hamlet.homes.iter().filter(|home| !is_playable_resident_household(home)) {
        let mut picks: Vec<usize> = Vec::new();
        for (place, percent) in (1..).zip(told.wish) {
            if book.draw.is_true_with_percent_chance(*percent) {
                picks.push(place);
            }
        }
        if picks.is_empty() || !book.draw.is_true_with_percent_chance(85) {
            continue;
        }
        let picks = one.validate_online_ballot(picks, (true, VoterParticipation::None), on).allowed("a ballot")?;
        ballots.push(picks.clone());
        let (id, voter) = (one.id, home.household.id.uuid());
        book.queue_unaudited_write(move |tx| store::decide::poll::upsert_ballot(tx, id, voter, Some(&picks)));
    }
    Ok(ballots)
}
