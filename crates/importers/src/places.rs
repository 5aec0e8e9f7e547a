//! Imports a county's places from a table, such as the statistics office's list of division codes.

use civic::id::PlaceId;
use civic::people::place::shorten_place_name;
use civic::people::place::{NAME_CHARS_MAX, Place, PlaceAbbreviation, PlaceCode, PlaceKind};
use civic::people::table::{RowError, parse_table, parse_text_cell};
use civic::text;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use table::{Cell, Column, NumberError};

/// One row of a file of places.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlaceImportRow {
    /// The 1-based row number in the table.
    pub row: usize,
    pub code: PlaceCode,
    pub kind: PlaceKind,
    pub name: String,
    /// The letters that start the place's public matter numbers (`ZX` in `ZX-2026-017`).
    pub abbreviation: Option<PlaceAbbreviation>,
    /// The parent place's code; `None` for the county.
    pub parent: Option<PlaceCode>,
}

/// The columns of a place import table: code and name, and optionally abbreviation, parent and kind.
pub const PLACE_IMPORT_COLUMNS: &[Column] = &[
    Column::needed(&[
        "代码",
        "统计用区划代码",
        "行政区划代码",
        "区划代码",
        "行政区划编码",
        "区划编码",
        "地区代码",
        "编码",
        "code",
        "division code",
    ]),
    Column::needed(&["名称", "行政区划名称", "区划名称", "地区名称", "单位名称", "地名", "name"]),
    Column::optional(&["简称", "缩写", "字母", "abbreviation", "letters"]),
    Column::optional(&["上级代码", "上级区划代码", "上级", "parent code", "parent"]),
    Column::optional(&["类型", "类别", "kind", "type"]),
];

/// Parses a division code, also in the short forms of 6 digits (county) and 9 (township). Returns `None` for a province
/// or prefecture.
fn parse_code_cell(cell: Cell<'_>) -> Result<Option<PlaceCode>, RowError> {
    let whole = match table::digits(cell.text) {
        Err(NumberError::LostDigits) => return Err(RowError::at_cell(cell, "row-error-lost-digits")),
        Ok(digits) if matches!(digits.len(), 6 | 9 | 12) => format!("{digits:0<12}"),
        _ => cell.text.trim_start_matches('\'').to_owned(),
    };
    if whole.len() == 12 && whole.ends_with("00000000") && PlaceCode::parse(&whole).is_none() {
        return Ok(None);
    }
    PlaceCode::parse(&whole).map(Some).ok_or_else(|| RowError::at_cell(cell, "row-error-place-code"))
}

/// Parses the places of one county, parents first. The county and every parent must be in the table or in `known`.
///
/// # Errors
/// Returns all validation errors, with row and column.
pub fn parse_places(source: &str, known: &[PlaceCode]) -> Result<Vec<PlaceImportRow>, Vec<RowError>> {
    let table = parse_table(source, PLACE_IMPORT_COLUMNS)?;
    let mut errors = Vec::new();
    let mut rows: BTreeMap<PlaceCode, PlaceImportRow> = BTreeMap::new();
    let mut letters: BTreeMap<PlaceAbbreviation, usize> = BTreeMap::new();
    let mut names = BTreeMap::new();
    for row in &table.rows {
        let number = row.number;
        let (Some(code_cell), Some(name_cell)) = (table.cell(row, 0), table.cell(row, 1)) else { continue };
        let [abbreviation, parent_cell, kind] =
            [2, 3, 4].map(|at| table.cell(row, at).filter(|cell| !cell.text.is_empty()));
        let Ok(Some(code)) = parse_code_cell(code_cell).map_err(|fault| errors.push(fault)) else { continue };
        let name = parse_text_cell(name_cell, NAME_CHARS_MAX).map_err(|fault| errors.push(fault)).ok();
        errors.extend((name.as_deref() == Some("")).then(|| RowError::at_cell(name_cell, "row-error-name-missing")));
        let name = name.unwrap_or_default();
        // Two places may have exactly the same name, but two spellings of one name are more likely a duplicate of one
        // place.
        let (first, spelled) = names.entry((code.parent(), text::plain(&name))).or_insert((number, name.clone()));
        errors.extend(
            (*spelled != name).then(|| RowError::at_cell(name_cell, "row-error-place-alike").with_other_row(*first)),
        );
        let abbreviation = abbreviation.and_then(|cell| match PlaceAbbreviation::parse(cell.text) {
            Some(abbreviation) => {
                // Two places with the same abbreviation would give two matters the same public number.
                match letters.insert(abbreviation.clone(), number) {
                    Some(first) => {
                        errors.push(RowError::at_cell(cell, "row-error-abbreviation-twice").with_other_row(first))
                    }
                    None => return Some(abbreviation),
                }
                None
            }
            None => {
                errors.push(RowError::at_cell(cell, "row-error-abbreviation"));
                None
            }
        });
        let kind = match kind {
            None => code.inferred_kind(),
            Some(cell) => match parse_kind(cell.text) {
                Some(kind) if kind.level() == code.level() => kind,
                Some(_) => {
                    errors.push(RowError::at_cell(cell, "row-error-kind-level"));
                    continue;
                }
                None => {
                    errors.push(RowError::at_cell(cell, "row-error-kind"));
                    continue;
                }
            },
        };
        let parent = code.parent();
        if let Some(cell) = parent_cell
            && parse_code_cell(cell) != Ok(parent)
        {
            errors.push(RowError::at_cell(cell, "row-error-parent-code"));
        }
        let row =
            PlaceImportRow { row: number, code, kind, name: text::strip_name_padding(&name), abbreviation, parent };
        // The official list repeats 东莞 and 金门 at each level that they lack.
        if parent.is_none() && rows.get(&code).is_some_and(|first| first.name == row.name) {
            continue;
        }
        let first = rows.entry(code).or_insert(row).row;
        errors.extend(
            (first != number).then(|| RowError::at_cell(code_cell, "row-error-code-twice").with_other_row(first)),
        );
    }
    // If a spreadsheet rounded the division codes, report only that error, since it causes all the "missing parent"
    // errors.
    if errors.iter().any(|error| error.key == "row-error-lost-digits") {
        return Err(errors);
    }
    let column = table.header.index(0).map_or(0, |at| at + 1);
    for row in rows.values() {
        if let Some(parent) = row.parent.filter(|parent| !rows.contains_key(parent) && !known.contains(parent)) {
            errors.push(RowError::new(row.row, column, "row-error-parent-missing", &parent.to_string()));
        }
    }
    let mut counties = rows.values().filter(|row| row.kind == PlaceKind::County).map(|row| row.row);
    match (counties.next(), counties.next()) {
        _ if rows.is_empty() && errors.is_empty() => errors.push(RowError::new(1, 0, "row-error-empty", "")),
        (None, _) if known.is_empty() => errors.push(RowError::new(1, 0, "row-error-no-county", "")),
        (Some(first), Some(second)) => {
            errors.push(RowError::new(second, 0, "row-error-two-counties", "").with_other_row(first))
        }
        _ => {}
    }
    errors.sort_by_key(|error| (error.row, error.column));
    // A place's code sorts after its parent's, so parents come first.
    if errors.is_empty() { Ok(rows.into_values().collect()) } else { Err(errors) }
}

/// Returns the rows that are new to the county, and warnings about known places that the table names differently.
/// `there` are all past and present places. An import never renames or ends a place.
///
/// # Errors
/// As `parse_places`. Also fails for another county, and for a code, name or abbreviation that is taken.
pub fn find_new_place_rows(
    source: &str,
    there: &[Place],
    today: Day,
) -> Result<(Vec<PlaceImportRow>, Vec<RowError>), Vec<RowError>> {
    let open = || there.iter().filter(|place| place.is_valid_on(today) && place.valid_until.is_none());
    let by_code: BTreeMap<_, _> = there.iter().chain(open()).map(|place| (place.code, place)).collect();
    let names: BTreeSet<_> = open().map(|place| (place.code.parent(), text::plain(&place.name))).collect();
    let letters: BTreeSet<_> = there.iter().filter_map(|place| place.abbreviation.as_ref()).collect();
    let (mut new, mut notes, mut errors) = (Vec::new(), Vec::new(), Vec::new());
    for row in parse_places(source, &open().map(|place| place.code).collect::<Vec<_>>())? {
        let about = |key| RowError::new(row.row, 0, key, &row.name);
        match by_code.get(&row.code) {
            Some(place) if place.valid_until.is_some() => errors.push(about("row-error-place-ended")),
            Some(place) => notes.extend(
                (!text::looks_same(&place.name, &shorten_place_name(&row.name))).then(|| about("row-note-place-name")),
            ),
            None if row.parent.is_none() => errors.push(about("row-error-other-county")),
            None if names.contains(&(row.parent, text::plain(&shorten_place_name(&row.name)))) => {
                errors.push(about("row-error-place-taken"))
            }
            None if row.abbreviation.as_ref().is_some_and(|own| letters.contains(own)) => {
                errors.push(about("row-error-letters-taken"))
            }
            None => new.push(row),
        }
    }
    if errors.is_empty() { Ok((new, notes)) } else { Err(errors) }
}

/// Converts rows to places valid from `today`, in the same order. Each parent must be an earlier row or a current place
/// in `there`.
pub fn build_places(
    rows: &[PlaceImportRow],
    there: &[Place],
    today: Day,
    mut fresh: impl FnMut() -> PlaceId,
) -> Vec<Place> {
    let mut ids: BTreeMap<_, _> =
        there.iter().filter(|one| one.valid_until.is_none()).map(|one| (one.code, one.id)).collect();
    let place = |row: &PlaceImportRow| Place {
        id: *ids.entry(row.code).or_insert_with(&mut fresh),
        kind: row.kind,
        code: row.code,
        name: row.name.clone(),
        abbreviation: row.abbreviation.clone(),
        parent: row.parent.and_then(|code| ids.get(&code).copied()),
        valid_from: today,
        valid_until: None,
        became: None,
        listed_name: None,
        phone: None,
        declines_cashbook: false,
        version: 1,
    };
    rows.iter().map(place).collect()
}

fn parse_kind(typed: &str) -> Option<PlaceKind> {
    match text::plain(typed).as_str() {
        "县" | "市" | "区" | "县市区" => Some(PlaceKind::County),
        "乡" | "镇" | "乡镇" | "街道" => Some(PlaceKind::Township),
        "村" | "行政村" | "建制村" | "村委会" => Some(PlaceKind::Village),
        "社区" | "居委会" => Some(PlaceKind::Community),
        "塆" | "湾" | "自然村" | "屋场" | "小组" | "组" => Some(PlaceKind::Hamlet),
        other => PlaceKind::parse(other),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_of_places_is_read_with_every_place_after_the_one_above_it() {
        let rows = parse_places(
            "code,name,abbreviation\n421221101201-H01,柳塆,\n421221101201,竹溪村,zx\n421221101,x,\n"
                .replace("421221101,x,\n", "421221101000,官桥镇,GQ\n421221000000,示范县,SF\n421221101002,桥头社区,QT\n")
                .as_str(),
            &[],
        )
        .unwrap();
        let names: Vec<&str> = rows.iter().map(|row| row.name.as_str()).collect();
        assert_eq!(names, ["示范县", "官桥镇", "桥头社区", "竹溪村", "柳塆"]);
        assert_eq!(rows[2].kind, PlaceKind::Community);
        assert_eq!(rows[3].abbreviation, PlaceAbbreviation::parse("ZX"));
        assert_eq!(rows[4].parent, Some(rows[3].code));
    }

    #[test]
    fn a_fault_in_a_file_of_places_names_row_and_column() {
        let file = "代码,名称,简称,上级,类型\n\
                    421221000000,示范县,SF,,\n\
                    421221101000,官桥镇,sf,,\n\
                    421221101201,,Q,421221102000,镇\n\
                    421221102201,远村,,,村委\n\
                    421221101201,竹溪村,ZX,,\n\
                    421221101201,竹溪村,ZY,,\n\
                    421221103202,孤村,GC,,村\n\
                    12,x,,,\n";
        let errors: Vec<(usize, usize, &str)> =
            parse_places(file, &[]).unwrap_err().iter().map(|e| (e.row, e.column, e.key)).collect();
        assert_eq!(
            errors,
            [
                (3, 3, "row-error-abbreviation-twice"),
                (4, 2, "row-error-name-missing"),
                (4, 3, "row-error-abbreviation"),
                (4, 5, "row-error-kind-level"),
                (5, 5, "row-error-kind"),
                (7, 1, "row-error-code-twice"),
                (8, 1, "row-error-parent-missing"),
                (9, 1, "row-error-place-code"),
            ]
        );
        assert_eq!(parse_places("code,name\n421221101201,a\n", &[]).unwrap_err().len(), 2);
    }
}
