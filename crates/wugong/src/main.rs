//! The program. What it does stands in the library of this crate.

/// glibc's allocator does not reuse the aligned blocks of compression well between cached pages, and the server grew to twice its size.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    wugong::cli::main(std::env::args_os())
}
