//! Builds statements from a noun's columns at compile time, so that each stays a `&'static str`.

#![expect(
    clippy::indexing_slicing,
    clippy::panic,
    reason = "this code runs in the compiler, where a panic fails the build"
)]

use super::{Kept, Use};
use std::marker::PhantomData;

/// A text of at most `N` bytes. `len` counts on beyond `N`, so a pass with `N = 0` measures the text.
pub(crate) struct Text<const N: usize = 1536> {
    bytes: [u8; N],
    pub(crate) len: usize,
}

impl<const N: usize> Text<N> {
    const fn new() -> Self {
        Self { bytes: [0; N], len: 0 }
    }

    const fn bytes(&mut self, more: &[u8]) -> &mut Self {
        if self.len + more.len() <= N {
            self.bytes.split_at_mut(self.len).1.split_at_mut(more.len()).0.copy_from_slice(more);
        }
        self.len += more.len();
        self
    }

    const fn add(&mut self, more: &str) -> &mut Self {
        self.bytes(more.as_bytes())
    }

    /// Adds `$n`, for `n` below 100.
    const fn parameter(&mut self, n: usize) -> &mut Self {
        const DIGITS: &[u8] = b"0123456789";
        if n < 10 { self.bytes(&[b'$', DIGITS[n]]) } else { self.bytes(&[b'$', DIGITS[n / 10], DIGITS[n % 10]]) }
    }

    /// Adds the columns that `K` is read from, each behind `alias` unless that is empty.
    const fn columns<K: Kept>(&mut self, alias: &[u8]) -> &mut Self {
        let mut fields = K::FIELDS;
        while let [field, rest @ ..] = fields {
            if !alias.is_empty() && !matches!(field.used, Use::Joined) {
                self.bytes(alias).add(".");
            }
            self.add(field.name).add(if rest.is_empty() { "" } else { ", " });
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

/// `pattern` with the columns of `K` in place of each `{}` and `{alias}`.
pub(crate) const fn filled<K: Kept, const N: usize>(pattern: &str) -> Text<N> {
    let (mut text, mut rest, mut at) = (Text::new(), pattern.as_bytes(), 0);
    while at < rest.len() {
        match rest[at] {
            b'{' => text.bytes(rest.split_at(at).0),
            b'}' => text.columns::<K>(rest.split_at(at).0),
            _ => {
                at += 1;
                continue;
            }
        };
        (rest, at) = (rest.split_at(at + 1).1, 0);
    }
    text.bytes(rest);
    text
}

/// The statements that every kept noun has.
pub(crate) struct Statements<K>(PhantomData<K>);

impl<K: Kept> Statements<K> {
    /// Takes the noun's own columns, then those beside it.
    pub(crate) const INSERT: &Text = &{
        let (mut text, mut values, mut n) = (Text::new(), <Text>::new(), 1);
        text.add("INSERT INTO ").add(K::TABLE).add(" (county_id");
        let (mut fields, mut beside) = (K::FIELDS, K::BESIDE);
        while let [field, rest @ ..] = fields {
            if !matches!(field.used, Use::Joined) {
                n += 1;
                text.add(", ").add(field.name);
                values.add(", ").parameter(n);
            }
            fields = rest;
        }
        while let [name, rest @ ..] = beside {
            n += 1;
            text.add(", ").add(name);
            values.add(", ").parameter(n);
            beside = rest;
        }
        text.add(") VALUES ($1").add(values.as_str()).add(")");
        text
    };

    /// Takes the id, the open columns, and the version that was read.
    pub(crate) const UPDATE: &Text = &{
        let (mut text, mut fields, mut n) = (Text::new(), K::FIELDS, 3);
        text.add("UPDATE ").add(K::TABLE);
        while let [field, rest @ ..] = fields {
            if matches!(field.used, Use::Open) {
                text.add(if n == 3 { " SET " } else { ", " }).add(field.name).add(" = ").parameter(n);
                n += 1;
            }
            fields = rest;
        }
        match K::VERSION {
            Some(_) => text.add(", version = version + 1 WHERE county_id = $1 AND id = $2 AND version = ").parameter(n),
            None => text.add(" WHERE county_id = $1 AND id = $2"),
        };
        text
    };

    pub(crate) const BY_ID: &Text = &Self::around("SELECT {} FROM ", " WHERE county_id = $1 AND id = $2");

    /// One page of all rows. Takes the last id of the page before, and the size.
    pub(crate) const IDS: &Text =
        &Self::around("SELECT id FROM ", " WHERE county_id = $1 AND id > $2 ORDER BY id LIMIT $3");

    /// Ids of rows without an entry. Takes the noun's word.
    pub(crate) const UNRECORDED: &Text = &Self::around(
        "SELECT t.id FROM ",
        " t WHERE t.county_id = $1 AND NOT EXISTS (SELECT 1 FROM entry e WHERE e.county_id = $1 AND e.noun = $2 AND e.noun_id = t.id)
         AND NOT EXISTS (SELECT 1 FROM attic_entry a WHERE a.county_id = $1 AND a.noun = $2 AND a.noun_id = t.id)
         AND NOT EXISTS (SELECT 1 FROM roll_import_row i WHERE i.county_id = $1 AND i.noun = $2 AND i.noun_id = t.id) ORDER BY t.id LIMIT 1000",
    );

    pub(crate) const MISPLACED: &Text = &Self::around(
        "SELECT t.id, FALSE, t.township_id IS DISTINCT FROM p.township_id, t.village_id IS DISTINCT FROM p.village_id FROM ",
        " t JOIN place p ON p.county_id = t.county_id AND p.id = t.place_id
         WHERE t.county_id = $1 AND (t.township_id IS DISTINCT FROM p.township_id OR t.village_id IS DISTINCT FROM p.village_id)
         ORDER BY t.id LIMIT 1000",
    );

    /// The name of the table between two texts.
    const fn around(before: &str, after: &str) -> Text {
        let mut text = filled::<K, _>(before);
        text.add(K::TABLE).add(after);
        text
    }
}
