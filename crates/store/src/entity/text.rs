//! Builds statements from an entity's columns at compile time, so that each stays a `&'static str`.

#![expect(
    clippy::indexing_slicing,
    clippy::panic,
    reason = "this code runs in the compiler, where a panic fails the build"
)]

use super::deadlines::is_deadline_column;
use super::{ColumnWriteMode, Entity};
use std::marker::PhantomData;

/// A compile-time string of at most `N` bytes. `len` keeps counting beyond `N`, so a pass with `N = 0` measures the
/// text.
pub(crate) struct ConstString<const N: usize = 1536> {
    bytes: [u8; N],
    pub(crate) len: usize,
}

impl<const N: usize> ConstString<N> {
    const fn new() -> Self {
        Self { bytes: [0; N], len: 0 }
    }

    const fn push_bytes(&mut self, more: &[u8]) -> &mut Self {
        if self.len + more.len() <= N {
            self.bytes.split_at_mut(self.len).1.split_at_mut(more.len()).0.copy_from_slice(more);
        }
        self.len += more.len();
        self
    }

    const fn push_str(&mut self, more: &str) -> &mut Self {
        self.push_bytes(more.as_bytes())
    }

    /// Appends `$n`, for `n` below 100.
    const fn push_parameter(&mut self, n: usize) -> &mut Self {
        const DIGITS: &[u8] = b"0123456789";
        if n < 10 {
            self.push_bytes(&[b'$', DIGITS[n]])
        } else {
            self.push_bytes(&[b'$', DIGITS[n / 10], DIGITS[n % 10]])
        }
    }

    /// Appends the columns from which `K` is read, each prefixed with `alias` unless that is empty.
    const fn push_columns<K: Entity>(&mut self, alias: &[u8]) -> &mut Self {
        let mut fields = K::FIELDS;
        while let [field, rest @ ..] = fields {
            if !alias.is_empty() && !matches!(field.used, ColumnWriteMode::Joined) {
                self.push_bytes(alias).push_str(".");
            }
            self.push_str(field.name).push_str(if rest.is_empty() { "" } else { ", " });
            fields = rest;
        }
        self
    }

    pub(crate) const fn as_str(&self) -> &str {
        assert!(self.len <= N, "the statement is longer than its buffer");
        match std::str::from_utf8(self.bytes.split_at(self.len).0) {
            Ok(text) => text,
            Err(_) => panic!("the statement is not UTF-8"),
        }
    }
}

/// Replaces each `{}` and `{alias}` in `pattern` with the columns of `K`.
pub(crate) const fn expand_column_placeholders<K: Entity, const N: usize>(pattern: &str) -> ConstString<N> {
    let (mut text, mut rest, mut at) = (ConstString::new(), pattern.as_bytes(), 0);
    while at < rest.len() {
        match rest[at] {
            b'{' => text.push_bytes(rest.split_at(at).0),
            b'}' => text.push_columns::<K>(rest.split_at(at).0),
            _ => {
                at += 1;
                continue;
            }
        };
        (rest, at) = (rest.split_at(at + 1).1, 0);
    }
    text.push_bytes(rest);
    text
}

/// The generated statements of an entity type.
pub(crate) struct EntitySqlStatements<K>(PhantomData<K>);

impl<K: Entity> EntitySqlStatements<K> {
    /// The INSERT statement. Parameters: the entity's own columns, then those of `Entity::BESIDE`.
    pub(crate) const INSERT: &ConstString = &{
        let (mut text, mut values, mut n) = (ConstString::new(), <ConstString>::new(), 1);
        text.push_str("INSERT INTO ").push_str(K::TABLE).push_str(" (county_id");
        let (mut fields, mut beside) = (K::FIELDS, K::BESIDE);
        while let [field, rest @ ..] = fields {
            if !matches!(field.used, ColumnWriteMode::Joined) {
                n += 1;
                text.push_str(", ").push_str(field.name);
                values.push_str(", ").push_parameter(n);
            }
            fields = rest;
        }
        while let [name, rest @ ..] = beside {
            n += 1;
            text.push_str(", ").push_str(name);
            values.push_str(", ").push_parameter(n);
            beside = rest;
        }
        text.push_str(") VALUES ($1").push_str(values.as_str()).push_str(")");
        text
    };

    /// The UPDATE statement. Parameters: the id, the mutable columns, and the version that was read.
    pub(crate) const UPDATE: &ConstString = &{
        let (mut text, mut fields, mut n) = (ConstString::new(), K::FIELDS, 3);
        text.push_str("UPDATE ").push_str(K::TABLE);
        while let [field, rest @ ..] = fields {
            if matches!(field.used, ColumnWriteMode::Open) {
                text.push_str(if n == 3 { " SET " } else { ", " })
                    .push_str(field.name)
                    .push_str(" = ")
                    .push_parameter(n);
                n += 1;
            }
            fields = rest;
        }
        match K::VERSION {
            Some(_) => text
                .push_str(", version = version + 1 WHERE county_id = $1 AND id = $2 AND version = ")
                .push_parameter(n),
            None => text.push_str(" WHERE county_id = $1 AND id = $2"),
        };
        text
    };

    /// Sets the deadlines, also those that no rule changes. Parameters: the id, then these columns.
    pub(crate) const UPDATE_DEADLINES: &ConstString = &{
        let (mut text, mut fields, mut n) = (ConstString::new(), K::FIELDS, 3);
        text.push_str("UPDATE ").push_str(K::TABLE);
        while let [field, rest @ ..] = fields {
            if is_deadline_column(field) {
                text.push_str(if n == 3 { " SET " } else { ", " })
                    .push_str(field.name)
                    .push_str(" = ")
                    .push_parameter(n);
                n += 1;
            }
            fields = rest;
        }
        if K::VERSION.is_some() {
            text.push_str(", version = version + 1");
        }
        text.push_str(" WHERE county_id = $1 AND id = $2");
        text
    };

    pub(crate) const SELECT_BY_ID: &ConstString =
        &Self::build_sql_around_table_name("SELECT {} FROM ", " WHERE county_id = $1 AND id = $2");

    /// Selects one page of ids. Parameters: the last id of the previous page, and the page size.
    pub(crate) const SELECT_ID_PAGE: &ConstString =
        &Self::build_sql_around_table_name("SELECT id FROM ", " WHERE county_id = $1 AND id > $2 ORDER BY id LIMIT $3");

    /// Selects the ids of rows without an audit entry. Parameter: the entity type's name.
    pub(crate) const SELECT_UNAUDITED_IDS: &ConstString = &Self::build_sql_around_table_name(
        "SELECT t.id FROM ",
        " t WHERE t.county_id = $1 AND NOT EXISTS (SELECT 1 FROM entry e WHERE e.county_id = $1 AND e.noun = $2 AND e.noun_id = t.id)
         AND NOT EXISTS (SELECT 1 FROM attic_entry a WHERE a.county_id = $1 AND a.noun = $2 AND a.noun_id = t.id)
         AND NOT EXISTS (SELECT 1 FROM roll_import_row i WHERE i.county_id = $1 AND i.noun = $2 AND i.noun_id = t.id) ORDER BY t.id LIMIT 1000",
    );

    pub(crate) const SELECT_ROWS_WITH_WRONG_PLACE_IDS: &ConstString = &Self::build_sql_around_table_name(
        "SELECT t.id, FALSE, t.township_id IS DISTINCT FROM p.township_id, t.village_id IS DISTINCT FROM p.village_id FROM ",
        " t JOIN place p ON p.county_id = t.county_id AND p.id = t.place_id
         WHERE t.county_id = $1 AND (t.township_id IS DISTINCT FROM p.township_id OR t.village_id IS DISTINCT FROM p.village_id)
         ORDER BY t.id LIMIT 1000",
    );

    /// Builds a statement from `before`, the table name and `after`.
    const fn build_sql_around_table_name(before: &str, after: &str) -> ConstString {
        let mut text = expand_column_placeholders::<K, _>(before);
        text.push_str(K::TABLE).push_str(after);
        text
    }
}
