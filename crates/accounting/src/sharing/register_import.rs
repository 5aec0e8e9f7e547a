//! Reads the collective's own table of shares, and compares it with the register.

use super::holding::{Certificate, HOLDINGS_MAX, Holding, format_hundredths, parse_hundredths, to_certificate_key};
use civic::id::HouseholdId;
use civic::people::table::{RowError, find_total_row_count_mismatch, mask_long_numbers, parse_text_cell, set_cell};
use civic::people::table_review::{TableReview, WORD_PREFIX};
use civic::people::table_values::is_masked_name;
use std::collections::BTreeMap;
use table::{Column, Row, Table};

pub const REGISTER_COLUMNS: &[Column<'static>] = &[
    Column::optional(&[
        "股权证号",
        "股权证编号",
        "股权证书编号",
        "股份证号",
        "证书编号",
        "股权编号",
        "证号",
        "certificate",
    ]),
    Column::needed(&["户主", "户主姓名", "持股人", "股东姓名", "股东", "户代表", "姓名", "成员姓名", "holder"]),
    Column::needed(&["股数", "股份数", "持股数", "总股数", "合计股数", "股份", "份额", "shares"]).once(),
    Column::optional(&["成员人数", "成员数", "人数", "家庭人口", "members"]).once(),
    Column::optional(&["组", "组别", "村民小组", "小组", "塆组", "group"]),
    Column::optional(&["户名", "household"]),
    Column::optional(&["备注", "状态", "说明", "remark"]),
    Column::optional(&["与户主关系", "与户主的关系", "关系", "relation"]),
];
pub(super) const COL_NUMBER: usize = 0;
pub(super) const COL_HOLDER: usize = 1;
pub(super) const COL_SHARES: usize = 2;
const CELL_CHARS_MAX: usize = 40;

pub(super) fn names_collective(holder: &str) -> bool {
    ["集体", "合作社", "村委会", "委员会", "机动", "预留", "公益", "collective"]
        .iter()
        .any(|word| holder.to_lowercase().contains(word))
}

/// `holdings` are all that the book ever had.
pub fn review_holders(table: &mut Table, review: &mut TableReview, holdings: &[Holding]) {
    super::member_rows::read_group_subheadings(table);
    super::member_rows::join_member_rows(table, review);
    super::missing_numbers::clear_words_for_no_number(table);
    super::member_rows::ask_about_repeated_certificates(table, review);
    super::member_rows::qualify_numbers_by_group(table, review);

    let without_shares = table.rows.iter().filter(|row| parse_hundredths(table.text(row, COL_SHARES), "股") == Some(0));
    review.notes.extend(without_shares.map(|row| RowError::new(row.number, 0, "row-note-no-shares", "")));

    ask_about_unclear_holders(table, review);
    super::missing_numbers::ask_about_missing_numbers(table, review, holdings);
}

/// Asks about a holder that does not look like a person, because the collective's own shares are not paid out.
fn ask_about_unclear_holders(table: &mut Table, review: &mut TableReview) {
    let Some(at) = table.header.index(1) else { return };
    let options = [("own", "table-answer-collective"), ("keep", "table-answer-payee")];

    for row in &mut table.rows {
        let holder = row.get(at).to_owned();
        let is_unclear = holder.ends_with(['股', '村', '组', '社', '部', '司']) || holder.contains("基金");
        if !is_unclear || names_collective(&holder) || review.skipped_rows.contains(&row.number) {
            continue;
        }

        let answer = review.ask_plainly(
            (WORD_PREFIX, &holder),
            RowError::new(row.number, 0, "table-ask-holder", &holder),
            &options,
        );
        if answer.is_some_and(|answer| answer == "own") {
            set_cell(row, at, &format!("{holder}（集体）"));
        }
    }
}

#[derive(Clone, Debug)]
pub struct RegisterRow {
    pub certificate: Certificate,
    /// These two only help to find the household on the roll.
    pub group: String,
    pub household_label: String,
}

/// A person's own number has 18 places with a birth date in them (limit E8). A certificate's own number can be as long.
fn is_personal_number(text: &str) -> bool {
    text.len() == 18
        && text.bytes().take(17).all(|b| b.is_ascii_digit())
        && matches!(text.get(6..8), Some("19" | "20"))
        && text.get(10..12).is_some_and(|month| ("01"..="12").contains(&month))
}

fn read_row(table: &Table, row: &Row) -> Result<RegisterRow, RowError> {
    let text = |at| table.cell(row, at).map_or(Ok(String::new()), |cell| parse_text_cell(cell, CELL_CHARS_MAX));
    let fault = |at, key| {
        RowError::new(
            row.number,
            table.header.index(at).map_or(0, |n| n + 1),
            key,
            &mask_long_numbers(table.text(row, at)),
        )
    };

    let mut number = table::narrow(&text(0)?);
    let holder = text(1)?;
    let members = text(3)?;
    // The collective issues no certificate to itself.
    if number.is_empty() && names_collective(&holder) {
        number.clone_from(&holder);
    }

    if number.is_empty() {
        return Err(fault(0, "row-error-certificate-missing"));
    }
    if is_personal_number(&number) || number.to_lowercase().contains("e+") {
        return Err(fault(0, "row-error-certificate"));
    }
    if holder.is_empty() || holder.chars().filter(|c| c.is_numeric()).count() > 6 {
        return Err(fault(1, "row-error-holder"));
    }
    if is_masked_name(&holder) {
        return Err(fault(1, "row-error-name-masked"));
    }
    let shares = parse_hundredths(&text(COL_SHARES)?, "股")
        .filter(|n| *n >= 0)
        .ok_or_else(|| fault(COL_SHARES, "row-error-shares"))?;
    let count = civic::text::parse_count(members.trim_end_matches('人'), 999).map(i64::from);
    if count.is_none() && !members.is_empty() {
        return Err(fault(3, "row-error-members"));
    }
    let is_collective = names_collective(&holder);
    Ok(RegisterRow {
        certificate: Certificate { number, holder, members: count, shares, is_collective },
        group: text(4)?,
        household_label: text(5)?,
    })
}

pub fn read_register(table: &Table) -> Result<Vec<RegisterRow>, Vec<RowError>> {
    let (mut rows, mut faults, mut seen) = (Vec::new(), Vec::new(), BTreeMap::new());
    for row in table.rows.iter().filter(|row| row.filled().next().is_some()) {
        match read_row(table, row) {
            // It would get nothing, and the preview says so.
            Ok(read) if read.certificate.shares == 0 => {}
            Ok(one) => match seen.insert(to_certificate_key(&one.certificate.number).1.to_owned(), row.number) {
                Some(other) => faults.push(
                    RowError::new(row.number, 0, "row-error-name-repeated", &one.certificate.number)
                        .with_other_row(other),
                ),
                None => rows.push(one),
            },
            Err(fault) => faults.push(fault),
        }
    }
    if faults.is_empty() {
        let wrong = table.check_sum(COL_SHARES, |text| parse_hundredths(text, "股"));
        faults.extend(wrong.map(|it| RowError::new(it.row, 0, "row-error-shares-total", &format_hundredths(it.found))));
        faults.extend(
            find_total_row_count_mismatch(table, "户")
                .filter(|_| rows.iter().all(|one| !one.certificate.is_collective)),
        );
        faults.extend(rows.is_empty().then(|| RowError::new(1, 0, "row-error-empty", "")));
        faults.extend(
            (rows.len() > HOLDINGS_MAX).then(|| RowError::new(1, 0, "row-error-too-many", &HOLDINGS_MAX.to_string())),
        );
    }
    if faults.is_empty() { Ok(rows) } else { Err(faults) }
}

/// A resident's name, hamlet, household and its label.
pub type RollEntry = (String, String, HouseholdId, String);

/// Finds each row's household. A wrong link would show somebody's money to a namesake, so a doubtful row gets none.
pub fn link_households(rows: &[RegisterRow], roll: &[RollEntry]) -> Vec<(Certificate, Option<HouseholdId>)> {
    let mut index: BTreeMap<(bool, String), Vec<&RollEntry>> = BTreeMap::new();
    for one @ (name, _, _, label) in roll {
        index.entry((false, table::plain(name))).or_default().push(one);
        index.entry((true, table::plain(label))).or_default().push(one);
    }
    let hamlets: std::collections::BTreeSet<&String> = roll.iter().map(|(_, hamlet, ..)| hamlet).collect();
    let find = |row: &RegisterRow| {
        let is_labelled = !row.household_label.is_empty();
        let all = index.get(&(
            is_labelled,
            table::plain(if is_labelled { &row.household_label } else { &row.certificate.holder }),
        ))?;
        let mut homes = all
            .iter()
            .filter(|(_, hamlet, ..)| *hamlet == row.group || !hamlets.contains(&row.group))
            .map(|(_, _, id, _)| *id);
        homes.next().filter(|first| homes.all(|other| other == *first))
    };
    let mut claims: BTreeMap<_, usize> = BTreeMap::new();
    rows.iter().for_each(|row| *claims.entry((&row.certificate.holder, find(row))).or_default() += 1);
    let is_sure = |row: &RegisterRow| {
        !row.household_label.is_empty() || claims.get(&(&row.certificate.holder, find(row))) == Some(&1)
    };
    rows.iter().map(|row| (row.certificate.clone(), find(row).filter(|_| is_sure(row)))).collect()
}

/// What a table would change. A changed certificate both ends and begins.
#[derive(Clone, Debug, Default)]
pub struct RegisterChanges {
    pub begun: Vec<(Certificate, Option<HouseholdId>)>,
    pub ended: Vec<Holding>,
    /// With their new household.
    pub relinked: Vec<Holding>,
}

pub fn compare_with_register(rows: Vec<(Certificate, Option<HouseholdId>)>, register: &[Holding]) -> RegisterChanges {
    let mut left: BTreeMap<&str, &Holding> =
        register.iter().map(|one| (to_certificate_key(&one.certificate.number).1, one)).collect();
    let mut changes = RegisterChanges::default();
    for (mut new, household) in rows {
        let old = left.remove(to_certificate_key(&new.number).1);
        // A table without this column says nothing about it.
        new.members = new.members.or(old.and_then(|old| old.certificate.members));
        match old {
            // Excel drops leading zeros, which is no change.
            Some(old) if new == Certificate { number: new.number.clone(), ..old.certificate.clone() } => {
                changes.relinked.extend((old.household != household).then(|| Holding { household, ..old.clone() }));
            }
            old => {
                changes.ended.extend(old.cloned());
                changes.begun.push((new, household));
            }
        }
    }
    changes.ended.extend(left.into_values().cloned());
    changes
}
