//! What residents are asked in the demo county: a priority vote that runs, for whoever plays one, and another with its result; a panel that looks
//! for people, and a conversation.

use super::book::{Allowed, Book};
use super::ground::SHOWN;
use super::world::{Hamlet, Home, Village, World};
use anyhow::{Context, Result, anyhow};
use civic::decide::conversation::{self, Say};
use civic::decide::matter::{self, Category};
use civic::decide::panel::{self, PanelForm};
use civic::decide::poll::{self, Part, Poll, PollForm, PollOption, Typed};
use civic::evaluate::survey::Frame;
use civic::record::Verb;
use civic::time::Day;

/// Where it is asked: the home of the resident whom a visitor can play.
const HAMLET: &str = "柳塆";
/// Who that is.
const PLAYED: &str = "柳建平";

/// Thoughts about the pond, of all sides.
const STATEMENTS: &str =
    "塘里不能倒垃圾\n塘可以包给一户养鱼\n养鱼的钱归塆里用\n塘边要全部围起来\n每年冬天清一次淤\n塘水留着浇菜最要紧";

/// A vote as it is told: question, money, what can be ticked, which meeting decides, first and last day as days from today. Percent of the
/// households that tick each thing stand behind it.
struct Told {
    matter: &'static str,
    title: &'static str,
    budget: &'static str,
    options: &'static str,
    wish: &'static [u64],
    decided_by: &'static str,
    days: (i32, i32),
}

const RUNS: Told = Told {
    matter: "今年剩下的6万元怎么用",
    title: "今年6万元，先办哪几件",
    budget: "60000",
    options: "东头装6盏路灯，12000，太阳能，不用电费\n老井清淤加盖，9000，备用水\n塘边装护栏，15000，60米，防小孩落水\n晒谷场补平，18000，裂了3处，秋收前\n\
              篮球架和场地线，8000，活动室门前\n红白喜事棚，22000，能摆20桌\n公厕改造，24000，加扶手和灯",
    wish: &[66, 50, 42, 30, 17, 23, 10],
    decided_by: "下次组会",
    days: (-4, 8),
};

const COUNTED: Told = Told {
    matter: "卖树的钱先办什么",
    title: "卖树的3万元，先办哪几件",
    budget: "30000",
    options: "塆口修候车亭，14000，下雨有地方站\n学堂路补坑，12000，200米\n老人活动室换门窗，9000，冬天透风\n放电影的幕布，3000，一年放六场",
    wish: &[55, 48, 40, 22],
    decided_by: "组会",
    days: (-24, -12),
};

/// Asks in the village that is shown.
pub(super) fn ask(book: &mut Book, world: &World, village: &Village) -> Result<()> {
    let Some(hamlet) = village.hamlets.iter().find(|one| one.place.name == HAMLET) else { return Ok(()) };
    if village.abbreviation.as_str() != SHOWN {
        return Ok(());
    }
    tell(book, world, (village, hamlet), &COUNTED)?;
    tell(book, world, (village, hamlet), &RUNS)?;
    talk(book, world, (village, hamlet))
}

/// A matter over which people are asked what they think, and some of them to look into it for all.
fn talk(book: &mut Book, world: &World, (village, hamlet): (&Village, &Hamlet)) -> Result<()> {
    let today = world.when.today;
    let on = today.plus(-5);
    let (at, actor) = (world.when.at(on, 10, 20), village.committee.actor());
    let number = book.number(&village.abbreviation, on.year());
    let matter = matter::open(book.id(at), hamlet.place.id, "塆里的水塘怎么管", &[Category::Water], number, on)
        .allowed("a matter of the committee")?;
    book.put(&matter, Verb::Create, actor, at);
    let form = ("塆里的水塘怎么管", STATEMENTS, today.plus(9));
    let (one, statements) = conversation::make(&matter, form, (book.id(at), at, on)).allowed("a conversation")?;
    book.said(&one, &statements, actor, at);
    for home in hamlet.homes.iter().filter(|home| !played(home)) {
        let Some(person) = home.people.first() else { continue };
        let mut said = Vec::new();
        for (position, percent) in (1..).zip([88, 45, 72, 30, 61, 52]) {
            if book.draw.yes(96) {
                said.push((position, if book.draw.yes(percent) { Say::Agree } else { Say::Disagree }));
            }
        }
        let (id, who) = (one.id, person.resident.id);
        book.step(move |tx| store::decide::conversation::put_answer(tx, id, who, &said));
    }
    let form = PanelForm {
        title: "水塘评议小组",
        task: "看看塘埂牢不牢，水干不干净。开两次会，年底结束。",
        seats: 7,
        until: today.plus(6),
        draw_on: today.plus(10),
        draw_by: "塆会上当众摸三个球，每个球0到9",
    };
    let panel = panel::make(&matter, &form, (book.id(at), at, on)).allowed("a panel")?;
    book.put(&panel, Verb::Create, actor, at);
    for home in hamlet.homes.iter().filter(|home| !played(home)) {
        if let Some(person) = home.people.first().filter(|_| book.draw.yes(30)) {
            let (id, who) = (panel.id, person.resident.id);
            book.step(move |tx| store::decide::panel::join(tx, id, who));
        }
    }
    Ok(())
}

/// Whether it is the home of whoever is played.
fn played(home: &Home) -> bool {
    home.people.iter().any(|one| one.resident.name == PLAYED)
}

fn tell(book: &mut Book, world: &World, (village, hamlet): (&Village, &Hamlet), told: &Told) -> Result<()> {
    let today = world.when.today;
    let (from, until) = (today.plus(told.days.0), today.plus(told.days.1));
    let (at, actor) = (world.when.at(from, 9, 10), village.committee.actor());
    let number = book.number(&village.abbreviation, from.year());
    let matter = matter::open(book.id(at), hamlet.place.id, told.matter, &[Category::Affairs], number, from)
        .allowed("a matter of the committee")?;
    book.put(&matter, Verb::Create, actor, at);
    let form = PollForm {
        title: told.title,
        budget: told.budget,
        frame: Frame::Household,
        decided_by: told.decided_by,
        from,
        until,
    };
    let typed = poll::typed(told.options).allowed("what can be ticked")?;
    let options: Vec<PollOption> = typed
        .into_iter()
        .map(|one| match one {
            Typed::New(option) => Ok(option),
            Typed::Of(number, ..) => Err(anyhow!("{number} is no new thing")),
        })
        .collect::<Result<_>>()?;
    let invited = i64::try_from(hamlet.homes.len()).context("the households of a hamlet")?;
    let mut made = poll::make(&matter, &form, options, invited, (book.id(at), at, from)).allowed("a vote")?;
    book.put(&made, Verb::Create, actor, at);
    let ballots = vote(book, hamlet, &made, told, until.min(today))?;
    if until >= today {
        return Ok(());
    }
    let closes = until.plus(1);
    let line = [hamlet.place.clone(), village.place.clone()];
    let (closed, file, result) = site::decide::poll::reckoned(&made, &line, &ballots, closes)
        .map_err(|error| anyhow!("the count of a vote: {error:?}"))?;
    let (id, at) = (made.id, world.when.at(closes, 10, 0));
    made = closed;
    book.change(&mut made, Verb::Close, actor, at);
    book.step(move |tx| {
        store::decide::poll::part(tx, id)?;
        store::decide::poll::put_file(tx, id, &file, &result)
    });
    Ok(())
}

/// Lets most households tick what they wish for. The home of whoever is played has not voted yet.
fn vote(book: &mut Book, hamlet: &Hamlet, one: &Poll, told: &Told, on: Day) -> Result<Vec<Vec<usize>>> {
    let mut ballots = Vec::new();
    for home in hamlet.homes.iter().filter(|home| !played(home)) {
        let mut picks: Vec<usize> = Vec::new();
        for (place, percent) in (1..).zip(told.wish) {
            if book.draw.yes(*percent) {
                picks.push(place);
            }
        }
        if picks.is_empty() || !book.draw.yes(85) {
            continue;
        }
        let picks = one.cast(picks, (true, Part::None), on).allowed("a ballot")?;
        ballots.push(picks.clone());
        let (id, voter) = (one.id, home.household.id.uuid());
        book.step(move |tx| store::decide::poll::put_ballot(tx, id, voter, Some(&picks)));
    }
    Ok(ballots)
}
