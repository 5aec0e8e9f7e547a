//! Reader and writer of Pabulib files (`.pb`), the format in which participatory budgets are exchanged: three parts, META, PROJECTS and
//! VOTES, each a table with semicolons (Faliszewski and others, 2023, arXiv 2305.11035).

use super::election::{Ballots, Election, Project};
use crate::parts::each;
use crate::rows;
pub use crate::said::Fault;
use crate::said::{Said, said};
use rustc_hash::FxBuildHasher;
use std::borrow::Cow;
use std::collections::HashMap;
use std::collections::hash_map::Entry;

/// The longest file that is read, in bytes.
pub const BYTES_MAX: usize = 1 << 30;

/// The largest amount, in the smallest unit of money, also times the most points: sums over all ballots stay far from the end of the numbers.
pub const AMOUNT_MAX: i64 = 1_000_000_000_000_000;

/// What a file says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// The lines of META, in their order.
    pub meta: Vec<(String, String)>,
    /// Further columns of PROJECTS, as name and a cell for each project. What the file says of voters is not kept.
    pub more: Vec<(String, Vec<String>)>,
    pub election: Election,
}

fn fault(line: usize, column: usize, what: Said) -> Fault {
    Fault { line, column, what }
}

/// The cells of a line. A cell may stand in quotes, with a quote in it doubled.
fn cells(line: &str) -> Vec<Cow<'_, str>> {
    if !line.contains('"') {
        return line.split(';').map(|cell| Cow::Borrowed(cell.trim())).collect();
    }
    let (rows, _) = rows::rows(line, ';');
    rows.into_iter().flat_map(|(_, cells)| cells).map(|cell| Cow::Owned(cell.trim().to_owned())).collect()
}

/// A decimal number as its digits and how many of them stand after the point, zeros at the end left out.
pub(super) fn decimal(text: &str) -> Option<(i64, u32)> {
    let (whole, rest) = text.split_once(['.', ',']).unwrap_or((text, ""));
    let rest = rest.trim_end_matches('0');
    let digits = |part: &str| part.bytes().all(|b| b.is_ascii_digit());
    let places = u32::try_from(rest.len()).ok().filter(|places| *places <= 6)?;
    if !digits(whole.strip_prefix('-').unwrap_or(whole)) || !digits(rest) || whole.is_empty() {
        return None;
    }
    format!("{whole}{rest}").parse().ok().map(|n| (n, places))
}

/// A number in units of which `10^places` make one.
pub(super) fn units((n, own): (i64, u32), places: u32) -> Option<i64> {
    n.checked_mul(10_i64.checked_pow(places.checked_sub(own)?)?)
}

/// The tables of a file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Meta,
    Projects,
    Votes,
}

impl Part {
    /// The table that a line begins.
    fn begun(line: &str) -> Option<Self> {
        // Nearly every line begins with the number of a voter.
        if line.starts_with(|first: char| first.is_ascii_digit()) {
            return None;
        }
        let name = line.trim_matches([';', ' ', '\t', '\r']);
        let is = |word: &str| name.eq_ignore_ascii_case(word);
        match name.len() {
            4 if is("META") => Some(Self::Meta),
            8 if is("PROJECTS") => Some(Self::Projects),
            5 if is("VOTES") => Some(Self::Votes),
            _ => None,
        }
    }
}

/// Where the columns of a table stand.
struct Columns(HashMap<String, usize>);

impl Columns {
    fn read(line: &str) -> Self {
        Self(cells(line).iter().enumerate().map(|(at, name)| (name.to_lowercase(), at)).collect())
    }
    fn get(&self, name: &str) -> Option<usize> {
        self.0.get(name).copied()
    }
    fn must(&self, name: &str, line: usize) -> Result<usize, Fault> {
        let missing = || fault(line, 0, said!("表里没有 `{name}` 这一列", "the table has no column `{name}`"));
        self.get(name).ok_or_else(missing)
    }
}

/// So many bytes of ballots are worth a part that another thread may read.
const PART: usize = 1 << 20;

/// How the table of ballots is read.
struct Votes<'a> {
    /// Columns of what is named and of the points.
    vote: usize,
    points: Option<usize>,
    ranked: bool,
    known: &'a HashMap<String, usize, FxBuildHasher>,
}

/// Ballots that were read, and the most points that any of them gives.
#[derive(Default)]
struct Cast {
    ballots: Ballots,
    points: i64,
    named: Vec<(usize, i64)>,
}

/// What ballots said in so many letters, and where each of them was put: most say what another said before.
type Heard<'t> = HashMap<(&'t str, &'t str), Option<usize>, FxBuildHasher>;

impl Votes<'_> {
    /// Reads the table, which begins at a line and ends with the file.
    fn read(&self, at: usize, text: &str) -> Result<Cast, Fault> {
        let parts = parts(text);
        let mut all = Cast { ballots: Ballots::new(self.ranked), ..Cast::default() };
        let read = each(parts.len(), |part| self.part(parts.get(part).copied().unwrap_or_default()));
        for (part, cast) in read.into_iter().enumerate() {
            let before = || parts.iter().take(part).map(|part| part.lines().count()).sum::<usize>();
            let cast = cast.map_err(|fault| Fault { line: at + before() + fault.line, ..fault })?;
            all = Cast { ballots: all.ballots.and(cast.ballots), points: all.points.max(cast.points), ..all };
        }
        Ok(all)
    }

    /// Reads some lines, of which the first is 0.
    fn part(&self, text: &str) -> Result<Cast, Fault> {
        let mut cast = Cast { ballots: Ballots::new(self.ranked), ..Cast::default() };
        let mut heard = Heard::default();
        // Asked once for all of them, it is asked quickly.
        let quotes = text.contains('"');
        for (at, line) in text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
            if Part::begun(line).is_some() {
                return Err(fault(at, 0, said!("VOTES 这张表必须在最后", "the table VOTES has to stand last")));
            }
            if quotes && line.contains('"') {
                let cells = cells(line);
                let cell = |column: usize| cells.get(column).map_or("", |cell| cell);
                self.ballot(at, cell(self.vote), self.points.map_or("", cell), &mut cast)?;
            } else {
                self.line(at, line, &mut cast, &mut heard)?;
            }
        }
        Ok(cast)
    }

    /// Reads one line without quotes, as most are: nothing of it is copied.
    fn line<'t>(&self, at: usize, line: &'t str, cast: &mut Cast, heard: &mut Heard<'t>) -> Result<(), Fault> {
        let (mut named, mut given) = ("", "");
        for (column, cell) in line.split(';').enumerate().take(self.vote.max(self.points.unwrap_or(0)) + 1) {
            if column == self.vote {
                named = cell;
            } else if Some(column) == self.points {
                given = cell;
            }
        }
        match heard.entry((named, given)) {
            Entry::Occupied(same) => cast.ballots.again(*same.get()),
            Entry::Vacant(new) => drop(new.insert(self.ballot(at, named.trim(), given.trim(), cast)?)),
        }
        Ok(())
    }

    /// The points that a project was given.
    fn given(text: &str) -> Result<i64, Said> {
        let whole = || decimal(text).filter(|(_, places)| *places == 0).map(|(n, _)| n);
        match text.parse().ok().or_else(whole) {
            Some(points) => Ok(points),
            None if text.is_empty() => Err(said!("项目比分数多", "there are more projects than points")),
            None => Err(said!("`{text}` 不是整数的分数", "`{text}` is no whole number of points")),
        }
    }

    /// Reads one ballot, and answers where it was put.
    fn ballot(&self, at: usize, vote: &str, points: &str, cast: &mut Cast) -> Result<Option<usize>, Fault> {
        cast.named.clear();
        let wrong = |what| fault(at, self.vote + 1, what);
        let mut given = points.split(',').map(str::trim);
        let pointed = !points.is_empty();
        for id in vote.split(',').map(str::trim).filter(|id| !id.is_empty()) {
            let Some(project) = self.known.get(id).copied() else {
                return Err(wrong(said!("没有 `{id}` 这个项目", "there is no project `{id}`")));
            };
            let points = if pointed { Self::given(given.next().unwrap_or_default()).map_err(wrong)? } else { 1 };
            // A project that was given less than nothing is not named.
            if points >= 0 {
                cast.named.push((project, points));
                cast.points = cast.points.max(points);
            }
        }
        if pointed && given.next().is_some() {
            return Err(wrong(said!("分数比项目多", "there are more points than projects")));
        }
        Ok(cast.ballots.add(cast.named.iter().copied()))
    }
}

/// A text in parts of whole lines.
fn parts(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some(end) = rest.as_bytes().iter().skip(PART).position(|byte| *byte == b'\n') {
        let (part, more) = rest.split_at(PART + end + 1);
        parts.push(part);
        rest = more;
    }
    parts.push(rest);
    parts
}

impl File {
    /// What META says under a name.
    pub fn said(&self, name: &str) -> Option<&str> {
        of(&self.meta, name)
    }

    /// How many votes or points a project needs to be chosen at all, where the file says so.
    pub fn threshold(&self) -> Option<i64> {
        self.said("min_project_score_threshold")?.parse().ok()
    }
}

fn of<'m>(meta: &'m [(String, String)], name: &str) -> Option<&'m str> {
    meta.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value.as_str())
}

/// The text of a file, or where it stops being one.
fn text(bytes: &[u8]) -> Result<&str, Fault> {
    if bytes.len() > BYTES_MAX {
        return Err(fault(1, 0, said!("文件太大了", "the file is too large")));
    }
    rows::text(bytes).map_err(|line| fault(line, 0, said!("这不是 UTF-8 文字", "this is no UTF-8")))
}

/// Reads a file.
///
/// # Errors
/// The first thing that is wrong, with its line and column.
pub fn read(bytes: &[u8]) -> Result<File, Fault> {
    let text = text(bytes)?;
    let mut part = None;
    let mut head: Option<Columns> = None;
    let mut meta: Vec<(String, String)> = Vec::new();
    let mut costs: Vec<(i64, u32)> = Vec::new();
    let mut projects: Vec<Project> = Vec::new();
    let mut known: HashMap<String, usize, FxBuildHasher> = HashMap::default();
    let mut cast = Cast::default();
    let mut budget_line = 1;
    let mut more: Vec<(usize, String, Vec<String>)> = Vec::new();
    let (mut at, mut rest) = (0, text);
    while !rest.is_empty() {
        let (line, below) = rest.split_at(rest.find('\n').map_or(rest.len(), |end| end + 1));
        (at, rest) = (at + 1, below);
        let line = line.trim_end_matches(['\r', '\n']);
        if line.trim().is_empty() {
            continue;
        }
        if let Some(next) = Part::begun(line) {
            (part, head) = (Some(next), None);
            continue;
        }
        let Some(columns) = &head else {
            let columns = Columns::read(line);
            if part == Some(Part::Votes) {
                // META stands above.
                let ranked = of(&meta, "vote_type").is_some_and(|value| value.eq_ignore_ascii_case("ordinal"));
                let (vote, points) = (columns.must("vote", at)?, columns.get("points"));
                cast = Votes { vote, points, ranked, known: &known }.read(at + 1, rest)?;
                break;
            }
            if part == Some(Part::Projects) {
                let ours = ["project_id", "cost", "name"];
                let others = cells(line)
                    .into_iter()
                    .enumerate()
                    .filter(|(_, name)| !ours.contains(&name.to_lowercase().as_str()));
                more.extend(others.map(|(column, name)| (column, name.into_owned(), Vec::new())));
            }
            head = Some(columns);
            continue;
        };
        match part {
            Some(Part::Meta) => {
                let (key, value) = line.split_once(';').unwrap_or((line, ""));
                if key.trim().eq_ignore_ascii_case("budget") {
                    budget_line = at;
                }
                meta.push((key.trim().to_owned(), value.trim().to_owned()));
            }
            Some(Part::Projects) => {
                let (id, cost) = (columns.must("project_id", at)?, columns.must("cost", at)?);
                let cells = cells(line);
                let cell = |column: usize| cells.get(column).map_or("", |cell| cell);
                let (named, amount) = (cell(id), cell(cost));
                let wrong = || fault(at, cost + 1, said!("`{amount}` 不是费用", "`{amount}` is no cost"));
                costs.push(decimal(amount).filter(|(n, _)| *n >= 0).ok_or_else(wrong)?);
                if known.insert(named.to_owned(), projects.len()).is_some() {
                    let what = said!("项目 `{named}` 写了两次", "the project `{named}` stands here twice");
                    return Err(fault(at, id + 1, what));
                }
                let name = columns.get("name").map_or("", cell);
                more.iter_mut().for_each(|(column, _, all)| all.push(cell(*column).to_owned()));
                projects.push(Project { id: named.to_owned(), name: name.to_owned(), cost: 0 });
            }
            _ => return Err(fault(at, 0, said!("文件不是从 META 开始的", "the file does not begin with META"))),
        }
    }
    let missing = || fault(budget_line, 2, said!("META 里没有写预算", "META names no budget"));
    let budget = of(&meta, "budget").and_then(decimal).ok_or_else(missing)?;
    let places = costs.iter().map(|(_, places)| *places).chain([budget.1]).max().unwrap_or(0);
    let large = || fault(budget_line, 2, said!("有一个数太大了", "an amount is too large"));
    for (project, cost) in projects.iter_mut().zip(costs) {
        project.cost = units(cost, places).filter(|cost| *cost <= AMOUNT_MAX).ok_or_else(large)?;
    }
    let scale = 10_i64.checked_pow(places).ok_or_else(large)?;
    let budget = units(budget, places).filter(|budget| (0..=AMOUNT_MAX).contains(budget)).ok_or_else(large)?;
    let dearest = projects.iter().map(|project| project.cost).chain([budget, 1]).max().unwrap_or(1);
    cast.points.checked_mul(dearest).filter(|most| *most <= AMOUNT_MAX).ok_or_else(large)?;
    let more = more.into_iter().map(|(_, name, cells)| (name, cells)).collect();
    Ok(File { election: cast.ballots.election(projects, budget, scale), more, meta })
}

/// Writes a file. Equal ballots become as many lines as there were; who cast them is not known here, so they are numbered.
pub fn write(file: &File) -> String {
    let election = &file.election;
    let quoted = |text: &str| match text.contains([';', '"']) {
        true => format!("\"{}\"", text.replace('"', "\"\"")),
        false => text.to_owned(),
    };
    let mut out = String::from("META\nkey;value\n");
    for (key, value) in &file.meta {
        out.push_str(&format!("{key};{value}\n"));
    }
    let names = ("name".to_owned(), election.projects.iter().map(|project| project.name.clone()).collect());
    let mut columns: Vec<&(String, Vec<String>)> = file.more.iter().collect();
    // Pabulib puts the counts before the name.
    let counts = columns.iter().take_while(|(name, _)| matches!(name.as_str(), "votes" | "score")).count();
    columns.insert(counts, &names);
    out.push_str("PROJECTS\nproject_id;cost");
    columns.iter().for_each(|(name, _)| out.push_str(&format!(";{}", quoted(name))));
    for (at, project) in election.projects.iter().enumerate() {
        out.push_str(&format!("\n{};{}", quoted(&project.id), election.money(project.cost)));
        for (_, cells) in &columns {
            out.push_str(&format!(";{}", quoted(cells.get(at).map_or("", String::as_str))));
        }
    }
    out.push('\n');
    let pointed = election.ballots.iter().flat_map(|ballot| &ballot.marks).any(|mark| mark.points != 1);
    out.push_str(if pointed { "VOTES\nvoter_id;vote;points\n" } else { "VOTES\nvoter_id;vote\n" });
    let mut voter = 0;
    let mut line = |vote: &str, points: &str| {
        voter += 1;
        let vote = quoted(vote);
        out.push_str(&if pointed { format!("{voter};{vote};{points}\n") } else { format!("{voter};{vote}\n") });
    };
    for ballot in &election.ballots {
        let mut marks = ballot.marks.to_vec();
        marks.sort_by_key(|mark| mark.place);
        let id = |at: usize| election.projects.get(at).map_or("", |project| project.id.as_str());
        let vote = marks.iter().map(|mark| id(mark.project)).collect::<Vec<_>>().join(",");
        let points = marks.iter().map(|mark| mark.points.to_string()).collect::<Vec<_>>().join(",");
        (0..ballot.many).for_each(|_| line(&vote, &points));
    }
    let named: i64 = election.ballots.iter().map(|ballot| ballot.many).sum();
    (named..election.voters).for_each(|_| line("", ""));
    out
}
