#!/usr/bin/env bash
# Builds, tests, measures and packages Wugong. `./x help` says what it can do.
#
# It is made for a bare Debian 12 machine with Rust from rustup. It needs root or sudo only to install what is missing.
# On other systems it tells what to install and works once that is there.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$root"

help() {
  cat <<'TEXT'
./x demo [ARGS]      build everything, make a demo county and serve it on 127.0.0.1 (--help after it shows its options)
./x demo --release   the same with an optimised build: slower to build, and as fast as a real installation
./x test             unit tests, repository rules, and on SQLite the store, the stories and the permission matrix
                     it needs only Rust and a C compiler
./x test WORD..      those of them whose names contain a word; --ci and --all take words too
./x test --ci        what CI adds: PostgreSQL, the program, each browser story once, lints and types;
                     until minute 60 also the long crawls, and rare groups in turn
./x test --all       everything
./x test --rare NAME one rare group: outage, slow, modes, days, wheel or package
./x test --browser [WORD..]
                     the browser stories whose file names contain a word, in all their modes
./x simulate [--minutes N] [--routes PART,..] [SEED]
                     short runs from the stories' states, on every core, for ten minutes or for N (docs/developing/simulator.md)
./x simulate --self-serving
                     the same, but only the committee acts, and in its own interest
./x simulate --way-back [--routes PART,..]
                     sends every recorded form and takes it back
./x simulate --edits [--routes PART,..]
                     sends every form that edits after another save, unchanged, and with one change
./x simulate --plan LINE
                     one run, as a failure has printed it
./x simulate --index records the stories anew, after a writing route or a story that the index names has changed
./x check            only formatting, lints and types
./x shots [URL..]    pictures of the ten main pages of a demo, or of these: phone, desk, dark, large type, printed, into e2e/out
./x bench [ARGS]     a release build and the measurements, on the disk of /var/tmp; a part of them: ./x bench --only pages
                     with WUGONG_TEST_CITUS=postgres://.. (an empty database of a Citus cluster), the part province also fills and measures that
./x bench --program PATH [ARGS]
                     the same without a build, for a program such as the one from ./x release
./x bench count      only how long counting takes, beside the programs of others, which this installs into ~/.cache/wugong/rivals
./x bench scan [N]   only how well photos of sheets are read, on 2,000 synthetic photos or on N
./x release          an archive for glibc 2.28 and newer, and a Debian package of the same files, in target/package
./x help             this text

What is missing is installed with apt-get: a C compiler always.
The wider tests add PostgreSQL, nginx, rsync, Go, age, ShellCheck, Chromium and Noto CJK fonts. They need Node.js 26, which you install yourself.
The test of the package also installs mmdebstrap and systemd-container, and keeps a clean system of 200 MB in ~/.cache/wugong.
The wider tests install Python 3 as well, and with pip the checkers of our formats, into ~/.cache/wugong/checkers.
maturin and the libraries that the Python package converts for go into ~/.cache/wugong/wheel-tools.
CARGO_TARGET_DIR is respected. If it is unset and CI=true, builds go to ~/.cache/wugong/target and stay warm there.
TEXT
}

# ---- saying what happens -----------------------------------------------------------------------------------------------

say() { printf '\n==> %s\n' "$*"; }
die() { printf '\nx: %s\n' "$*" >&2; exit 1; }

. x.d/needs.sh
. x.d/python.sh
. x.d/python-package.sh
. x.d/target.sh
. x.d/steps.sh
. x.d/rust-tests.sh
. x.d/rare.sh
. x.d/tiers.sh

# ---- the commands --------------------------------------------------------------------------------------------------------

demo() {
  local profile=dev folder=debug arguments=() one
  for one in "$@"; do
    if [ "$one" = --release ]; then profile=release folder=release; else arguments+=("$one"); fi
  done
  need_rust
  say "Building wugong, profile $profile (the first time takes some minutes)"
  cargo build --locked --profile "$profile" -p wugong
  say "Starting the demo county"
  # Bash before 4.4 treats an empty array as unset.
  exec "$target/$folder/wugong" demo ${arguments[@]+"${arguments[@]}"}
}

check() {
  need_rust
  need_lint_tools
  take_turn
  open_scratch

  run_lints
  if cargo deny --version >/dev/null 2>&1; then run_step "Licences and sources (cargo deny)" cargo deny check; fi
  print_summary
}

release() {
  [ $# = 0 ] || die "./x release takes no argument. Its test is ./x test --rare package"
  local tools=${XDG_CACHE_HOME:-$HOME/.cache}/wugong/release-tools triple programs needed
  triple=$(uname -m)-unknown-linux-gnu
  programs=$target/$triple/release
  need_rust
  cargo deny --version >/dev/null 2>&1 || die "./x release needs cargo-deny. Run: cargo install --locked cargo-deny"
  say "Checking advisories, licences and sources (cargo deny)"
  cargo deny --locked check || die "cargo deny did not pass, so nothing is released"

  need_packaging
  need_venv "zig, which links against an older glibc," "$tools" deploy/release/requirements.txt

  say "Building wugong and count for glibc 2.28 (this takes some minutes)"
  PATH=$tools/bin:$PATH cargo zigbuild --locked --release --target "$triple.2.28" -p wugong -p count
  needed=$(objdump -p "$programs"/{wugong,count} | grep -o 'GLIBC_.*' | cat - <(echo GLIBC_2.28) | sort -V | tail -n 1)
  [ "$needed" = GLIBC_2.28 ] || die "the programs need $needed"

  say "Making the archive and the Debian package"
  python3 deploy/release/licenses.py >"$programs/library-licenses"
  deploy/release/archive "$programs" "$target/package"
  deploy/debian/build "$programs" "$target/package"
}

shots() {
  need_rust
  need_node
  need_browser
  say "Building wugong"
  cargo build --locked -p wugong
  browser shots.mjs "$@"
}

# Programs of others that count the same. Without them our own times are still printed, and hold what they can be held against.
need_rivals() {
  local folder=${XDG_CACHE_HOME:-$HOME/.cache}/wugong/rivals list=crates/count/benches/requirements.txt one
  if ! cmp -s "$list" "$folder/installed"; then
    say "Installing programs of others into $folder"
    if ! python3 -m venv "$folder" || ! "$folder/bin/pip" install -q -r "$list"; then
      say "They cannot be installed here (python3-venv is needed): only our own times follow"
      return
    fi
    cp "$list" "$folder/installed"
  fi
  while read -r one; do
    CMAKE_ARGS="-DCMAKE_INSTALL_RPATH_USE_LINK_PATH=ON -Dortools_DIR=$root/crates/count/benches/ortools" \
      "$folder/bin/pip" install -q "$one" >"$folder/$one.log" 2>&1 ||
      say "$one does not install here and is left out; $folder/$one.log says why"
  done < <(grep -v '^#' crates/count/benches/requirements-optional.txt)
  export WUGONG_BENCH_PYTHON=$folder/bin/python
}

bench_count() {
  local one
  need_rivals
  mkdir -p "$target"
  WUGONG_BENCH_ROWS=$(cd "$target" && pwd)/peers.jsonl
  export WUGONG_BENCH_ROWS
  rm -f "$WUGONG_BENCH_ROWS"
  for one in budget reading opinion panel matching; do run_step "Counting: $one" cargo bench --locked -p count --bench "$one"; done
  if [ -n "${WUGONG_BENCH_PYTHON:-}" ]; then
    run_step "The table of peers (docs/reference/counting.md)" "$WUGONG_BENCH_PYTHON" crates/count/benches/peers.py "$WUGONG_BENCH_ROWS" docs/reference/counting.md
  fi
}

bench_scan() { run_step "Reading photos of sheets" cargo bench --locked -p scan --bench photos -- "$@"; }

bench() {
  need_rust
  if [ "${1:-}" = count ]; then open_scratch; bench_count; print_summary; return; fi
  if [ "${1:-}" = scan ]; then shift; open_scratch; bench_scan "$@"; print_summary; return; fi

  local program=$target/release/wugong
  if [ "${1:-}" = --program ]; then
    [ -x "${2:-}" ] || die "--program takes the path of a built wugong"
    program=$2
    shift 2
  else
    say "Building wugong for release (half an hour on two cores)"
    cargo build --locked --release -p wugong
  fi

  need_postgres
  open_scratch disk
  start_postgres
  local province=(--province-postgres "$(x.d/postgres more "$scratch/postgres")")
  # All of it runs, whatever is missed: the figures are what one comes for.
  run_step "What is promised, measured (docs/reference/measurements.md)" "$program" bench \
    --postgres "$(x.d/postgres more "$scratch/postgres")" "$(x.d/postgres more "$scratch/postgres")" "${province[@]}" "$@"
  if [ $# = 0 ]; then
    export WUGONG_TEST_KILLS=${WUGONG_TEST_KILLS:-100}
    run_tests "$WUGONG_TEST_KILLS kills on each engine" cargo test --locked --workspace --test it -- --include-ignored kill
    # Other plans than those of ./x test. The same seeds draw the same plans again.
    export WUGONG_TEST_SEED=${WUGONG_TEST_SEED:-$RANDOM,$RANDOM}
    run_tests "What a crowd does, and two years of a village, drawn with the seeds $WUGONG_TEST_SEED" \
      cargo test --locked --workspace --test it -- --include-ignored a_crowd two_years
    bench_count
    bench_scan
  fi
  print_summary
}

simulate() {
  local test=fresh_runs_find_no_fault
  export WUGONG_TEST_SEED=$RANDOM
  while [ $# != 0 ]; do
    case $1 in
      --minutes) [[ ${2:-} =~ ^[0-9]+$ ]] || die "--minutes takes a whole number"; export WUGONG_SIMULATOR_MINUTES=$2; shift ;;
      --routes) [ -n "${2:-}" ] || die "--routes takes parts of routes, such as /bills,/levies"; export WUGONG_SIMULATOR_ROUTES=$2; shift ;;
      --plan) [ -n "${2:-}" ] || die "--plan takes a line of a failure, in quotes"; export WUGONG_SIMULATOR_PLAN=$2; test=one_plan_runs_clean; shift ;;
      --self-serving) export WUGONG_SIMULATOR_SELF_SERVING=1 ;;
      --way-back) test=every_recorded_form_is_taken_back_or_final ;;
      --edits) test=every_recorded_edit_keeps_other_work ;;
      --index) test=the_index_is_written ;;
      *) [[ $1 =~ ^[0-9]+$ ]] || die "a seed is a whole number, and $1 is no option of ./x simulate"; WUGONG_TEST_SEED=$1 ;;
    esac
    shift
  done

  need_rust
  need_fonts
  cargo test --locked --workspace --test it -- --ignored --nocapture --exact "simulator::$test" | grep --line-buffered -vE '^$|^running 0 tests|^test result: ok. 0 passed'
}

command=${1:-help}
[ $# = 0 ] || shift
case $command in
  demo) demo "$@" ;;
  check) check ;;
  simulate) simulate "$@" ;;
  test) test_command "$@" ;;
  release | package) release "$@" ;;
  shots) shots "$@" ;;
  bench) bench "$@" ;;
  help | -h | --help) help ;;
  *) help >&2; die "unknown command $command" ;;
esac
