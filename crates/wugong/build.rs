//! Packs the program's relocations where the system supports it. That saves 3.7 MB of the binary.
//!
//! `cargo install --git` ignores a `.cargo/config.toml`, so the flag stands here.

use std::path::Path;
use std::process::Command;

const PACK: &str = "-Wl,-z,pack-relative-relocs";

#[expect(clippy::disallowed_methods, reason = "cargo speaks to a build script through the environment")]
fn from_cargo(name: &str) -> String {
    std::env::var(name).unwrap_or_default()
}

/// Links and runs an empty program. A linker may accept the flag although the loader (glibc before 2.36) refuses the result.
fn packed_program_runs(folder: &Path) -> std::io::Result<bool> {
    let (source, program) = (folder.join("probe.rs"), folder.join("probe"));
    std::fs::write(&source, "fn main() {}")?;
    let mut compiler = Command::new(from_cargo("RUSTC"));
    compiler.arg(&source).arg(format!("-Clink-arg={PACK}")).arg("-o").arg(&program);
    Ok(compiler.output()?.status.success() && Command::new(program).output()?.status.success())
}

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let native = from_cargo("HOST") == from_cargo("TARGET") && from_cargo("CARGO_CFG_TARGET_OS") == "linux";
    if native && packed_program_runs(Path::new(&from_cargo("OUT_DIR"))).unwrap_or(false) {
        println!("cargo::rustc-link-arg-bins={PACK}");
    }
}
