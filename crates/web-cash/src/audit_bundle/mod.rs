//! Audit bundles (archives of a place's cash books for auditors): the archive, its pages, and the public random sample.

mod pages;
mod sample;

use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use civic::record::SealHash;
use web::{MenuEntry, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/audit-bundles", Action::ReadRecord, MenuEntry::Record, pages::list_bundles),
        Route::post("/audit-bundles", Action::ReadRecord, pages::create_bundle).no_public_text(),
        Route::get("/audit-bundles/{id}", Action::ReadRecord, MenuEntry::Record, pages::download_bundle)
            .always_logged(AccessedDataKind::Papers),
        Route::get("/sample", Action::ReadPublic, MenuEntry::Record, sample::show_sample),
    ]
}

/// Splits a hash into groups of eight hex digits.
pub fn split_hash_into_hex_groups(hash: SealHash) -> Vec<String> {
    let hex: Vec<char> = hash.to_hex().chars().collect();
    hex.chunks(8).map(|eight| eight.iter().collect()).collect()
}
