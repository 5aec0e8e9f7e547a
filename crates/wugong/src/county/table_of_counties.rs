//! Reads and checks a list of counties (`docs/counties.md`). It writes nothing.

use super::{Create, address, read_code, read_phone, read_places};
use crate::installation::{self, Unforeseen};
use crate::settings::Settings;
use anyhow::{Context, Result, anyhow, bail};
use civic::id::{AccountId, CountyId, PlaceId};
use civic::people::place_import::PlaceRow;
use civic::people::table::RowError;
use civic::people::{account, county as law};
use civic::refusal::Refuse;
use civic::time::Zone;
use site::frame::{W, sheet_notes, table_faults};
use std::collections::HashMap;
use std::path::Path;
use store::people::county::County;
use table::{Book, Column, Limits, Row, Table};

const COLUMNS: &[Column] = &[
    Column::needed(&["code", "代码", "区划代码", "行政区划代码"]),
    Column::needed(&["name", "名称", "县名"]),
    Column::needed(&["address", "网址", "域名", "host"]),
    Column::needed(&["places", "区划文件"]),
    Column::needed(&["officer", "管理员"]),
    Column::optional(&["telephone", "电话", "phone"]),
    Column::optional(&["login", "登录名"]),
    Column::optional(&["zone", "时区"]),
    Column::optional(&["sheet", "工作表"]),
];
const CODE: usize = 0;
const NAME: usize = 1;
const ADDRESS: usize = 2;
const PLACES: usize = 3;
const OFFICER: usize = 4;
const TELEPHONE: usize = 5;
const LOGIN: usize = 6;
const ZONE: usize = 7;
const SHEET: usize = 8;

/// A county of the list that is not there yet. Code, host name and number are as they will be stored.
pub(super) struct Missing {
    pub(super) create: Create,
    pub(super) places: Vec<PlaceRow>,
}

/// A list without a fault.
pub(super) struct Checked {
    /// In the order of the list.
    pub(super) missing: Vec<Missing>,
    /// How many of its counties are there already.
    pub(super) there: usize,
}

/// The file of a list, and how to read it.
pub(super) struct Source<'s> {
    pub(super) path: &'s Path,
    pub(super) sheet: Option<&'s str>,
    pub(super) accept_hidden: bool,
}

/// Checks every row against the others and against the counties that are `there`. The error names every fault by row and column.
pub(super) fn check(settings: &Settings, source: &Source<'_>, there: &[County]) -> Result<Checked> {
    let w = super::words();
    let table = read(source, &w)?;
    let mut check = Check { settings, source, there, w: &w, table: &table, seen: HashMap::new(), faults: Vec::new() };
    let missing: Vec<Missing> = table.rows.iter().filter_map(|row| check.row(row)).collect();
    if !check.faults.is_empty() {
        bail!("the list is not taken, and nothing was made:\n{}", check.faults.join("\n"));
    }
    Ok(Checked { there: table.rows.len().saturating_sub(missing.len()), missing })
}

fn read(source: &Source<'_>, w: &W) -> Result<Table> {
    let today = Zone::china().day(installation::now());
    let refused = |error: table::Error| {
        anyhow!("the list is not taken:\n{}", table_faults(w, &[RowError::from(error)], &today).join("\n"))
    };
    let bytes =
        std::fs::read(source.path).with_context(|| format!("the file {} cannot be read", source.path.display()))?;
    let book = Book::read(&bytes, Limits::OFFICE).map_err(refused)?;
    let sheet = book.choose(source.sheet, COLUMNS).map_err(|error| anyhow!("{} (--sheet NAME)", refused(error)))?;
    let hidden = !sheet.hidden_rows.is_empty() || !book.hidden_sheets.is_empty();
    if hidden && !source.accept_hidden {
        bail!(
            "{}\nNothing was made. To go on with this file, add --accept-hidden",
            sheet_notes(w, &book, sheet).join("\n")
        );
    }
    let table = Table::find(sheet, COLUMNS).map_err(refused)?;
    if table.rows.is_empty() {
        bail!("the list has a header and no county");
    }
    Ok(table)
}

struct Check<'c> {
    settings: &'c Settings,
    source: &'c Source<'c>,
    there: &'c [County],
    w: &'c W,
    table: &'c Table,
    /// The first row of each code and each host name.
    seen: HashMap<(usize, String), usize>,
    faults: Vec<String>,
}

impl Check<'_> {
    fn fault(&mut self, row: &Row, wanted: usize, what: &str) {
        let at = self.table.header.index(wanted).unwrap_or_default();
        let (heading, what) = (self.table.header.row.get(at), what.replace('\n', "\n    "));
        self.faults.push(format!("Row {}, column {} ({heading}): {what}", row.number, at + 1));
    }

    /// The value, or `None` after its error was noted.
    fn take<T>(&mut self, row: &Row, wanted: usize, read: Result<T>) -> Option<T> {
        read.map_err(|error| self.fault(row, wanted, &format!("{error:#}"))).ok()
    }

    /// Notes a value that an earlier row has in the same column.
    fn once(&mut self, row: &Row, wanted: usize, value: &str) {
        let first = *self.seen.entry((wanted, value.to_owned())).or_insert(row.number);
        if first != row.number {
            self.fault(row, wanted, &format!("{value} stands in row {first} already"));
        }
    }

    /// The county of a row, if it is missing. The answer counts only if no fault was noted.
    fn row(&mut self, row: &Row) -> Option<Missing> {
        let (table, now) = (self.table, installation::now());
        let text = |wanted: usize| table::unmarked(table.text(row, wanted));
        let given = |wanted: usize| Some(text(wanted)).filter(|cell| !cell.is_empty());
        let (code, zone, today) =
            (read_code(text(CODE)), given(ZONE).unwrap_or("Asia/Shanghai"), Zone::china().day(now));
        let found = law::found(CountyId::fresh(now, &mut Unforeseen), &code, text(NAME), zone, false, today);
        let mut is_code = true;
        for refusal in found.as_ref().err().into_iter().flatten() {
            let wanted = match refusal.field() {
                Some("code") => CODE,
                Some("zone") => ZONE,
                _ => NAME,
            };
            is_code &= wanted != CODE;
            let what = self.w.refusal(refusal, &today);
            self.fault(row, wanted, &what);
        }
        if is_code {
            self.once(row, CODE, &code);
        }
        let host = address::read(self.settings, text(ADDRESS));
        let host = self.take(row, ADDRESS, host);
        if let Some(host) = &host {
            self.once(row, ADDRESS, host);
        }
        let there = self.there;
        if let Some(other) = there.iter().find(|one| one.division_code != code && address::has(one, host.as_deref())) {
            self.fault(row, ADDRESS, &format!("{} has this address already", other.name));
        }
        if let Some(known) = there.iter().find(|one| one.division_code == code) {
            if found.is_ok_and(|listed| listed.name != known.name) {
                self.fault(
                    row,
                    NAME,
                    &format!("{code} is there already as {}; correct the code or the name", known.name),
                );
            }
            if host.is_some() && !address::has(known, host.as_deref()) {
                let what = "the county is there already without this address; correct the list, or use `wugong county address`";
                self.fault(row, ADDRESS, what);
            }
            return None;
        }
        let phone = self.take(row, TELEPHONE, read_phone(text(TELEPHONE))).flatten();
        let login = given(LOGIN).unwrap_or("officer");
        let (id, place) = (AccountId::fresh(now, &mut Unforeseen), PlaceId::fresh(now, &mut Unforeseen));
        for refusal in account::staff(id, login, text(OFFICER), place, today).err().unwrap_or_default() {
            let what = self.w.refusal(&refusal, &today);
            self.fault(row, if refusal.field() == Some("name") { OFFICER } else { LOGIN }, &what);
        }
        let create = Create {
            name: text(NAME).to_owned(),
            code,
            places: self.source.path.parent().unwrap_or(Path::new("")).join(text(PLACES)),
            sheet: given(SHEET).map(str::to_owned),
            accept_hidden: self.source.accept_hidden,
            officer: text(OFFICER).to_owned(),
            login: login.to_owned(),
            phone,
            host,
            zone: zone.to_owned(),
        };
        if given(PLACES).is_none() {
            self.fault(row, PLACES, "name the file of the county's places");
            return None;
        }
        // With a wrong code, every place of the file would be a fault too.
        let places = is_code.then(|| places(&create, self.w))?;
        let places = self.take(row, PLACES, places)?;
        Some(Missing { create, places })
    }
}

/// The places of a county, which is the first of them.
fn places(create: &Create, w: &W) -> Result<Vec<PlaceRow>> {
    // On the command line, `--sheet` is about the list itself.
    let reworded =
        |error: anyhow::Error| anyhow!(format!("{error:#}").replace("--sheet NAME", "name one in the column `sheet`"));
    let rows = read_places(create, &create.code, w).map_err(reworded)?;
    let root = rows.first().context("the file holds no county")?.code.to_string();
    if root != create.code {
        bail!("the file is about {root}, not about {}", create.code);
    }
    Ok(rows)
}
