//! The crates, what each may depend on, and what its source may contain.

use crate::text::{self, Kind, says};
use crate::tree::{self, File};
use crate::{finds, none};

struct Layer {
    name: &'static str,
    /// Crates it may use.
    below: &'static [&'static str],
    /// For pure crates every library is listed: a new one is a decision. Elsewhere docs/decisions/0002 is enough.
    crates: Option<&'static [&'static str]>,
    /// What its source may not say, with the reason.
    never: &'static [(&'static str, &'static str)],
}

/// No clock, chance, disk, network, environment or output.
const PURE: &[(&str, &str)] = &[
    ("std::fs", "a pure crate reads no files"),
    ("std::net", "a pure crate has no network"),
    ("std::env", "settings are arguments"),
    ("std::process", "a pure crate starts nothing"),
    ("std::thread", "a pure crate starts nothing"),
    ("std::io", "a pure crate has no input and output"),
    ("SystemTime", "time is an argument"),
    ("Instant", "time is an argument"),
    ("println!", "a pure crate says nothing"),
    ("eprintln!", "a pure crate says nothing"),
    ("print!", "a pure crate says nothing"),
    ("eprint!", "a pure crate says nothing"),
    ("tokio", "a pure crate does not wait"),
    ("async fn", "a pure crate does not wait"),
];

/// What a file of a pure crate may say all the same, with the reason.
const ALLOWED: &[(&str, &str, &str)] = &[
    ("crates/atlas/src/archive.rs", "std::io", "it unpacks bytes in memory"),
    ("crates/atlas/src/shp.rs", "std::io", "shapefile reads bytes in memory through a cursor"),
    ("crates/count/src/parts.rs", "std::thread", "work in parts comes out the same with any number of threads"),
    ("crates/scan/src/photo.rs", "std::io", "image reads bytes in memory through a cursor"),
    ("crates/table/src/workbook/package.rs", "std::io", "it unpacks bytes in memory"),
    ("crates/table/src/workbook/xlsx.rs", "std::io", "calamine reads bytes in memory through a cursor"),
];

const LAYERS: &[Layer] = &[
    Layer {
        name: "primitives",
        below: &["table"],
        crates: Some(&["data-encoding", "jiff", "serde", "sha2", "unicode-normalization", "uuid"]),
        never: &[("f64", "money is whole fen"), ("f32", "money is whole fen")],
    },
    Layer {
        name: "civic",
        below: &["count", "primitives", "table"],
        crates: Some(&[
            "hmac",
            "jiff",
            "regex",
            "serde",
            "serde_json",
            "sha2",
            "thiserror",
            "toml",
            "unicode-normalization",
            "uuid",
        ]),
        never: &[
            ("f64", "money, votes and shares are integers and exact fractions"),
            ("f32", "money, votes and shares are integers and exact fractions"),
        ],
    },
    Layer {
        name: "importers",
        below: &["civic", "table"],
        crates: Some(&["regex", "serde", "serde_json", "sha2", "toml", "uuid"]),
        never: &[("f64", "money is whole fen"), ("f32", "money is whole fen")],
    },
    Layer {
        name: "accounting",
        below: &["civic", "table"],
        crates: Some(&["serde", "serde_json", "sha2", "uuid"]),
        never: &[("f64", "money is whole fen"), ("f32", "money is whole fen")],
    },
    Layer {
        name: "surveys",
        below: &["civic", "count", "table"],
        crates: Some(&["regex", "serde", "serde_json", "sha2", "uuid"]),
        never: &[("f64", "shares and scores are exact"), ("f32", "shares and scores are exact")],
    },
    Layer {
        name: "transparency",
        below: &["civic", "importers"],
        crates: Some(&["data-encoding", "ring", "serde", "serde_json"]),
        never: &[],
    },
    Layer {
        name: "count",
        below: &["table"],
        crates: Some(&[
            "clap",
            "libm",
            "num-bigint",
            "num-integer",
            "num-rational",
            "num-traits",
            "rustc-hash",
            "serde",
            "serde_json",
            "sha2",
            "unicode-normalization",
        ]),
        never: &[],
    },
    Layer {
        name: "table",
        below: &[],
        crates: Some(&[
            "calamine",
            "chardetng",
            "encoding_rs",
            "memchr",
            "quick-xml",
            "thiserror",
            "unicode-normalization",
            "zip",
        ]),
        never: &[],
    },
    Layer {
        name: "atlas",
        below: &["table"],
        crates: Some(&["az", "coordtransform", "quick-xml", "serde", "serde_json", "shapefile", "thiserror", "zip"]),
        never: &[],
    },
    Layer { name: "scan", below: &[], crates: Some(&["fast_qr", "image", "rqrr", "serde", "thiserror"]), never: &[] },
    layer("paper", &[]),
    layer("pdf", &["paper"]),
    layer("db", &["civic"]),
    // Only `store` reaches `db`, so that no write bypasses the audit log.
    layer("store", &["surveys", "accounting", "civic", "db"]),
    layer(
        "app",
        &[
            "atlas",
            "civic",
            "importers",
            "count",
            "paper",
            "pdf",
            "store",
            "transparency",
            "surveys",
            "accounting",
            "table",
        ],
    ),
    layer(
        "web",
        &["app", "atlas", "civic", "paper", "pdf", "scan", "store", "transparency", "surveys", "accounting", "table"],
    ),
    layer("web-people", BELOW_CAPABILITIES),
    layer("web-intake", BELOW_CAPABILITIES),
    layer("web-decide", BELOW_CAPABILITIES),
    layer("web-works", BELOW_CAPABILITIES),
    layer("web-cash", BELOW_CAPABILITIES),
    layer("api", BELOW_CAPABILITIES),
    layer(
        "web-portal",
        &[
            "app",
            "atlas",
            "civic",
            "importers",
            "paper",
            "pdf",
            "scan",
            "store",
            "transparency",
            "surveys",
            "accounting",
            "web",
            "web-cash",
            "web-decide",
            "web-intake",
            "web-people",
            "web-works",
        ],
    ),
    layer(
        "site",
        &["api", "app", "web", "web-cash", "web-decide", "web-intake", "web-people", "web-portal", "web-works"],
    ),
    layer(
        "demo",
        &["app", "atlas", "civic", "count", "importers", "installation", "paper", "store", "surveys", "accounting"],
    ),
    layer("installation", &["app", "civic", "importers", "pdf", "store", "surveys", "accounting", "table"]),
    layer("bench", &["app", "civic", "importers", "installation", "store", "surveys", "accounting", "table", "web"]),
    layer(
        "wugong",
        &[
            "app",
            "bench",
            "civic",
            "importers",
            "count",
            "demo",
            "installation",
            "paper",
            "pdf",
            "site",
            "store",
            "transparency",
            "surveys",
            "accounting",
            "table",
            "web",
        ],
    ),
    layer("testkit", &[]),
];

/// The crates of the capabilities do not use each other, so they compile side by side.
const BELOW_CAPABILITIES: &[&str] =
    &["app", "civic", "count", "importers", "paper", "pdf", "scan", "store", "surveys", "accounting", "table", "web"];

/// The crates that serve commands. Their errors end as a message for the operator.
const USING_ANYHOW: [&str; 4] = ["bench", "demo", "installation", "wugong"];

const fn layer(name: &'static str, below: &'static [&'static str]) -> Layer {
    Layer { name, below, crates: None, never: &[] }
}

/// Names of files and folders that say nothing about what is in them.
const EMPTY_NAMES: &[&str] =
    &["util", "utils", "helpers", "common", "manager", "managers", "service", "services", "misc", "stuff"];

/// The empty word is the field's own there.
const EMPTY_NAMES_ALLOWED: &[(&str, &str)] = &[
    (".service", "systemd calls its units so"),
    ("service-worker", "the browser's own word"),
    ("service_worker", "the browser's own word"),
];

fn is_workspace_crate(name: &str) -> bool {
    LAYERS.iter().any(|layer| layer.name == name)
}

fn manifest_breaches(layer: &Layer, manifest: &str) -> Vec<String> {
    let path = format!("crates/{}/Cargo.toml", layer.name);
    let manifest: toml::Table = manifest.parse().expect("a manifest is TOML");
    let table = |key: &str| manifest.get(key).and_then(toml::Value::as_table).into_iter().flat_map(toml::Table::keys);
    let mut found = Vec::new();
    for name in table("dependencies").chain(table("build-dependencies")) {
        if is_workspace_crate(name) && !layer.below.contains(&name.as_str()) {
            found.push(format!("{path}: `{}` may not use the crate `{name}`", layer.name));
        }
        if !is_workspace_crate(name) && layer.crates.is_some_and(|crates| !crates.contains(&name.as_str())) {
            found.push(format!("{path}: `{name}` is no crate for the pure crate `{}`", layer.name));
        }
        if name == "anyhow" && !USING_ANYHOW.contains(&layer.name) {
            found.push(format!("{path}: errors are typed here; anyhow is for commands"));
        }
        if name == "axum" && ["app", "demo", "store"].contains(&layer.name) {
            found.push(format!("{path}: use cases do not depend on the web framework"));
        }
    }
    if manifest.get("lints").and_then(|lints| lints.get("workspace")) != Some(&toml::Value::Boolean(true)) {
        found.push(format!("{path}: the lints of the workspace are not inherited"));
    }
    found
}

fn source_breaches(file: &File, text: &str) -> Vec<String> {
    let Some(layer) = LAYERS.iter().find(|layer| file.path.starts_with(&format!("crates/{}/src/", layer.name))) else {
        return Vec::new();
    };
    let pure = if layer.crates.is_some() { PURE } else { &[] };
    let mut found = Vec::new();
    for piece in text::rust(text).iter().filter(|piece| piece.kind == Kind::Code) {
        for (name, why) in pure.iter().chain(layer.never) {
            let allowed = ALLOWED.iter().any(|(path, what, _)| file.path == *path && what == name);
            if says(&piece.text, name) && !allowed {
                found.push(format!("{}:{}: `{name}`: {why}", file.path, piece.line));
            }
        }
    }
    found
}

/// Where the drivers may be named: the crate `db`, and tests that edit rows behind the program's back.
const DRIVERS: &[(&str, &str)] = &[
    ("crates/db/src/", "connections and statements"),
    ("crates/store/tests/", "tests"),
    ("crates/wugong/tests/", "tests"),
];

fn driver_breaches(file: &File, text: &str) -> Vec<String> {
    if DRIVERS.iter().any(|(place, _)| file.path.starts_with(place)) {
        return Vec::new();
    }
    let code = text::rust(text).into_iter().filter(|piece| piece.kind == Kind::Code);
    code.flat_map(|piece| {
        let named = ["rusqlite", "postgres", "tokio_postgres", "libsqlite3_sys"].into_iter();
        let found =
            named.filter(|name| says(&piece.text, &format!("{name}::")) || says(&piece.text, &format!("use {name};")));
        found
            .map(|name| format!("{}:{}: `{name}` outside of what stands behind Db and Tx", file.path, piece.line))
            .collect::<Vec<_>>()
    })
    .collect()
}

fn name_breaches(path: &str) -> Vec<String> {
    let bare = EMPTY_NAMES_ALLOWED.iter().fold(path.to_owned(), |path, (honest, _)| path.replace(honest, ""));
    let parts = bare.split('/').flat_map(|part| part.split(['.', '_', '-']));
    let empty = parts.filter(|word| EMPTY_NAMES.contains(&word.to_ascii_lowercase().as_str()));
    empty.map(|word| format!("{path}: \"{word}\" says nothing; name it after the noun it is about")).collect()
}

#[test]
fn crates_depend_downwards_only() {
    let mut found = Vec::new();
    for layer in LAYERS {
        let manifest = tree::text(&format!("crates/{}/Cargo.toml", layer.name)).expect("every crate has a manifest");
        found.extend(manifest_breaches(layer, manifest));
    }
    none(&found);
}

#[test]
fn there_is_no_crate_that_the_plan_does_not_know() {
    let crates = tree::files().iter().filter_map(|file| file.path.strip_prefix("crates/")?.split('/').next());
    let unknown =
        crates.filter(|name| !is_workspace_crate(name)).map(|name| format!("crates/{name}: no such crate in the plan"));
    none(&unknown.collect::<Vec<_>>());
}

#[test]
fn pure_crates_stay_pure() {
    none(&tree::texts(&["rs"]).flat_map(|(file, text)| source_breaches(file, text)).collect::<Vec<_>>());
}

#[test]
fn drivers_are_named_in_one_place() {
    none(&tree::texts(&["rs"]).flat_map(|(file, text)| driver_breaches(file, text)).collect::<Vec<_>>());
}

#[test]
fn every_file_is_named_after_what_it_holds() {
    none(&tree::files().iter().flat_map(|file| name_breaches(&file.path)).collect::<Vec<_>>());
}

#[test]
fn breaches_of_the_plan_are_found() {
    let find = |name: &str| LAYERS.iter().find(|layer| layer.name == name).expect("a crate");
    let lints = "[lints]\nworkspace = true\n";
    finds(
        &manifest_breaches(find("civic"), &format!("{lints}[dependencies]\nstore.workspace = true\ntokio = \"1\"\n")),
        &[
            "crates/civic/Cargo.toml: `civic` may not use the crate `store`",
            "crates/civic/Cargo.toml: `tokio` is no crate",
        ],
    );
    finds(
        &manifest_breaches(find("paper"), "[dependencies]\nanyhow = \"1\"\nsite = \"1\""),
        &[
            "crates/paper/Cargo.toml: errors are typed",
            "crates/paper/Cargo.toml: `paper` may not use the crate `site`",
            "crates/paper/Cargo.toml: the lints",
        ],
    );
    let look = |path: &str, text: &str| source_breaches(&File { path: path.into(), bytes: 0, text: None }, text);
    finds(
        &look("crates/civic/src/a.rs", "// std::fs\nuse std::fs;\nlet x: f64 = \"f32\";"),
        &["crates/civic/src/a.rs:2: `std::fs`", "crates/civic/src/a.rs:3: `f64`"],
    );
    none(&look(
        "crates/civic/src/a.rs",
        "use crate::store::x; let count = iter.count(); use count::budget; restore::f()",
    ));
    let drivers = |path: &str, text: &str| driver_breaches(&File { path: path.into(), bytes: 0, text: None }, text);
    finds(
        &drivers("crates/store/src/jobs.rs", "fn f(c: &rusqlite::Connection) {}"),
        &["crates/store/src/jobs.rs:1: `rusqlite`"],
    );
    none(&drivers("crates/db/src/sqlite.rs", "use rusqlite::Connection;"));
    finds(&name_breaches("crates/site/src/date_utils.rs"), &["crates/site/src/date_utils.rs: \"utils\""]);
    finds(&name_breaches("crates/site/src/common/mod.rs"), &["crates/site/src/common/mod.rs: \"common\""]);
    none(&name_breaches("frontend/src/service-worker.ts"));
    none(&name_breaches("crates/civic/src/people/helper.rs"));
}
