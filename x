#!/usr/bin/env bash
# The one script of this house. `./x help` says what it can do.
#
# It is made for a bare Debian 12 machine with Rust from rustup, as root or with sudo, and says before each step what it does.
# On other systems it tells what to install and works once that is there.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$root"

help() {
  cat <<'TEXT'
./x demo [ARGS]      build everything, make a demo county and serve it on 127.0.0.1 (--help after it shows its options)
./x test             every test: formatting, lints, unit, stories on both databases, browser
./x test -- ARGS     only cargo tests, with a database ready: ./x test -- -p store a_name_of_a_test
./x check            what needs no running: formatting, lints, licences, types, the rules of the house
./x shots [URL..]    pictures of the ten main pages of a demo, or of these: phone, desk, dark, large type, printed, into e2e/out
./x bench [ARGS]     a release build and the measurements, on the disk of /var/tmp; a part of them: ./x bench --only pages
./x bench count      only how long counting takes, beside the programs of others, which this installs into ~/.cache/wugong/rivals
./x help             this text

What is missing is installed with apt-get: a C compiler and Node.js always; PostgreSQL, nginx, Chromium and Noto CJK fonts for the tests.
CARGO_TARGET_DIR is respected. With CI=true and without it, builds go to ~/.cache/wugong/target and stay warm there.
TEXT
}

# ---- saying what happens -----------------------------------------------------------------------------------------------

say() { printf '\n==> %s\n' "$*"; }
die() { printf '\nx: %s\n' "$*" >&2; exit 1; }

# ---- what must be there ------------------------------------------------------------------------------------------------

have() { command -v "$1" >/dev/null 2>&1; }

with_root() {
  if [ "$(id -u)" = 0 ]; then "$@"
  elif have sudo; then sudo "$@"
  else die "this needs root. Run as root: $*"
  fi
}

apt_updated=
install() {
  if ! have apt-get; then die "please install with your package manager: $* (Debian's names)"; fi
  say "Installing $* (apt-get)"
  if [ "$(id -u)" != 0 ] && ! have sudo; then die "no sudo here. Run as root: apt-get install $*"; fi
  if [ -z "$apt_updated" ]; then
    with_root apt-get update -q -o DPkg::Lock::Timeout=300
    apt_updated=yes
  fi
  with_root env DEBIAN_FRONTEND=noninteractive \
    apt-get install -y -q --no-install-recommends -o DPkg::Lock::Timeout=300 "$@"
}

need_rust() {
  if ! have cargo && [ -r "$HOME/.cargo/env" ]; then
    # rustup adds this line to the shell's profile, which a fresh shell of a script has not read.
    # shellcheck disable=SC1091
    . "$HOME/.cargo/env"
  fi
  have cargo || die "Rust is missing. Install it from https://rustup.rs and run this again"
  have cc || install gcc libc6-dev
}

# The major version, or nothing where there is no Node.js.
node_version() { { node --version 2>/dev/null || true; } | sed -n 's/^v\([0-9]*\).*/\1/p'; }

need_node() {
  local version
  version=$(node_version)
  if [ "${version:-0}" -lt 18 ]; then install nodejs; fi
  have npm || install npm
  version=$(node_version)
  [ "${version:-0}" -ge 18 ] || die "Node.js 18 or newer is needed, this is ${version:-none}"
}

need_postgres() {
  if [ -n "$(find /usr/lib/postgresql -mindepth 3 -maxdepth 3 -name initdb 2>/dev/null)" ] || have initdb; then return; fi
  install postgresql-common
  # Debian would start a server of its own at once. Nobody here asked for one.
  say "Telling Debian not to start a PostgreSQL server of its own (/etc/postgresql-common/createcluster.conf)"
  with_root sed -i -E 's/^#? *create_main_cluster.*/create_main_cluster = false/' /etc/postgresql-common/createcluster.conf
  install postgresql
}

# The server before the program in `deploy/nginx.conf`, and what the tests ask it with.
need_nginx() {
  have openssl || install openssl
  have curl || install curl
  if have nginx || [ -x /usr/sbin/nginx ]; then return; fi
  install nginx-light
  # Debian starts one of its own at once. Nobody here asked for it.
  if have systemctl; then with_root systemctl disable --now --quiet nginx 2>/dev/null || true; fi
}

# Debian's headless shell is Chromium without its own windows, which nobody looks at here: the tests take two thirds of the time.
chromium_program() { command -v chromium-headless-shell || command -v chromium || command -v chromium-browser || true; }

need_browser() {
  if ! have chromium-headless-shell && have apt-cache && [ -n "$(apt-cache search '^chromium-headless-shell$' 2>/dev/null)" ]; then
    install chromium-headless-shell
  fi
  [ -n "$(chromium_program)" ] || install chromium
  if ! fc-list 2>/dev/null | grep -qi 'noto.*cjk'; then install fontconfig fonts-noto-cjk; fi
}

# ---- where builds go ---------------------------------------------------------------------------------------------------

target=${CARGO_TARGET_DIR:-$root/target}
if [ "${CI:-}" = true ] && [ -z "${CARGO_TARGET_DIR:-}" ]; then
  # Each clone of a CI machine is thrown away; the compiled dependencies must not be.
  target=${XDG_CACHE_HOME:-$HOME/.cache}/wugong/target
  # Incremental data are of no use to the next clone and fill the disk.
  export CARGO_INCREMENTAL=0
fi
case $target in /*) ;; *) target=$root/$target ;; esac
export CARGO_TARGET_DIR=$target
# How our packages are compiled is noted for the lints. The path stands in what cargo compares, so every build of this script has it.
export RUSTC_WORKSPACE_WRAPPER=$root/x.d/lint

# Clones on one CI machine share the target folder, and one would put its program where the other is about to start its own.
# So they take turns.
take_turn() {
  [ "${CI:-}" = true ] && have flock || return 0
  mkdir -p "$target"
  exec 9>"$target/.turn"
  if ! flock -n 9; then
    say "Waiting for another run that uses $target"
    flock 9
  fi
  # Every change leaves its old artefacts behind. Past 20 GB a fresh build costs less than the disk.
  if [ "$(du -sm "$target" | cut -f 1)" -gt 20000 ]; then
    say "Emptying $target, it holds more than 20 GB"
    find "$target" -mindepth 1 -maxdepth 1 ! -name .turn -exec rm -rf {} +
  fi
  same_dates
}

# A new clone dates every file anew, and cargo would compile all of it again. What reads as it did gets the date back from when it first came.
same_dates() {
  local kept=$target/sources file
  # Some tests know where they were compiled. The libraries that stand in for others do not, and Typst is built on them.
  if [ "$(cat "$kept/.root" 2>/dev/null)" != "$root" ]; then
    mkdir -p "$kept"
    find "$kept" -type f ! -path '*/unused/*' -delete
    echo "$root" >"$kept/.root"
  fi
  { git ls-files -z || true; } | while IFS= read -r -d '' file; do
    if cmp -s "$file" "$kept/$file"; then
      touch -r "$kept/$file" "$file"
    else
      mkdir -p "$kept/$(dirname "$file")"
      cp -p "$file" "$kept/$file"
    fi
  done
}

# ---- parts of the work -------------------------------------------------------------------------------------------------

# npm_ci FOLDER: installs the packages of the lock file unless they are there already.
npm_ci() {
  if [ "$1/node_modules/.package-lock.json" -nt "$1/package-lock.json" ]; then return; fi
  (cd "$1" && npm ci --no-audit --no-fund) || return
  touch "$1/node_modules/.package-lock.json"
}

# The program embeds web/dist, so the folder has to exist before anything compiles, be it empty.
web_build() {
  mkdir -p web/dist
  [ -f web/package.json ] || return 0
  npm_ci web && (cd web && npm run build)
}

web_check() {
  [ -f web/package.json ] || return 0
  npm_ci web && (cd web && npm run check)
}

web_tests() { npm_ci web && (cd web && npm test); }

# ---- a run: steps with their times, tests with their numbers -------------------------------------------------------------

scratch=
beside=()
passed=0
failed=0
times=

# The tests start servers of their own in the same folder; whatever they leave behind is killed here as well.
tear_down() {
  local dir
  [ "${#beside[@]}" = 0 ] || kill "${beside[@]}" 2>/dev/null || true
  [ -n "$scratch" ] || return 0
  for dir in "$scratch"/*/; do
    if [ -d "$dir/data" ]; then x.d/postgres stop "${dir%/}" 2>/dev/null || true; fi
  done
  rm -rf "$scratch"
}

# In memory where there is room for it: the tests make some thousand small databases and wait for the disk at every write to them. They
# kill programs and servers, never the machine, so what they find there is what they would find on a disk.
# `open_scratch disk`: what a write costs is only to be seen where it has to reach a disk.
open_scratch() {
  local room=/tmp
  if [ "${1:-}" = disk ]; then
    room=${BENCH_DISK:-/var/tmp}
    [ "$(stat -f -c %T "$room")" != tmpfs ] || die "$room lies in memory. Name a folder on a disk: BENCH_DISK=/srv ./x bench"
  elif [ "$(df --output=avail -m /dev/shm 2>/dev/null | tail -n 1)" -gt 4000 ] 2>/dev/null; then room=/dev/shm
  fi
  scratch=$(mktemp -d "$room/wugong.XXXXXX")
  mkdir "$scratch/tmp"
  export TMPDIR=$scratch/tmp
  # The user of the PostgreSQL server has to pass through.
  chmod 711 "$scratch"
  trap tear_down EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
}

start_postgres() {
  say "Starting a throw-away PostgreSQL in $scratch"
  x.d/postgres start "$scratch/postgres"
  WUGONG_TEST_POSTGRES=$(x.d/postgres socket "$scratch/postgres")
  export WUGONG_TEST_POSTGRES
  export WUGONG_TEST_PG_CTL=$root/x.d/postgres
  export WUGONG_TEST_DIR=$scratch
}

# step NAME COMMAND...: runs it, notes the time, remembers a failure and goes on: one run shows everything that is wrong.
# `since`: as below.
step() {
  local name=$1 began=${since:-$SECONDS} result=0
  shift
  say "$name"
  "$@" || result=$?
  times+=$(printf '%6ss  %s%s' "$((SECONDS - began))" "$name" "$([ $result = 0 ] || echo '   FAILED')")$'\n'
  if [ $result != 0 ]; then failed=$((failed + 1)); fi
}

# tests NAME COMMAND...: like step, and adds up what the command says of its tests. An ignored test counts as failed: nothing
# is skipped here. So does a command that fails without naming a failed test, for it died on the way.
# `since`: the second at which it began, where it began before.
tests() {
  local name=$1 began=${since:-$SECONDS} result=0 log=$scratch/log p f
  shift
  say "$name"
  "$@" 2>&1 | tee "$log" || result=$?
  # "test result: ok. 12 passed; 0 failed; 0 ignored; ..." from cargo, "12 passed, 0 failed" from the browser tests, "# pass 12" from node.
  read -r p f < <(sed -E 's/\x1b\[[0-9;]*m//g' "$log" | awk '
    /^test result: / { for (i = 2; i <= NF; i++) {
      if ($i ~ /^passed/) p += $(i - 1)
      if ($i ~ /^failed/ || $i ~ /^ignored/) f += $(i - 1) } }
    /^[0-9]+ passed, [0-9]+ failed$/ { p += $1; f += $3 }
    /^# pass [0-9]+$/ { p += $3 }
    /^# (fail|cancelled|skipped|todo) [0-9]+$/ { f += $3 }
    END { print p + 0, f + 0 }')
  if [ "$f" = 0 ] && { [ $result != 0 ] || [ "$p" = 0 ]; }; then f=1; fi
  sed -n '/^failures:$/,/^test result: /p' "$log" >>"$scratch/failures"
  passed=$((passed + p))
  failed=$((failed + f))
  times+=$(printf '%6ss  %s: %s passed, %s failed' "$((SECONDS - began))" "$name" "$p" "$f")$'\n'
}

# told FILE RESULT: what went on beside another step, as if it ran now.
told() { cat "$1"; return "$2"; }

# The last line is the result, for people and for machines.
finish() {
  # CI keeps only the end of a long output.
  if [ -s "$scratch/failures" ]; then say "The failed tests again"; head -n 60 "$scratch/failures" | cut -c 1-600; fi
  printf '\n%s\n%s passed, %s failed\n' "$times" "$passed" "$failed"
  [ "$failed" = 0 ]
}

# The script for the browser starts the program itself. It takes the place of the shell that calls this.
browser() {
  local script=$1
  shift
  npm_ci e2e || exit
  WUGONG_BIN=$target/debug/wugong CHROMIUM=$(chromium_program) exec node "e2e/$script" "$@"
}

# ---- the commands --------------------------------------------------------------------------------------------------------

demo() {
  need_rust
  mkdir -p web/dist
  # In a shell of its own: where Node.js cannot be installed, the demo is still worth seeing.
  if (need_node); then
    say "Building the script of the pages (web)"
    web_build
  else
    say "No Node.js 18 here: the pages work without script, so we go on without"
  fi
  say "Building wugong (the first time takes some minutes)"
  cargo build --locked -p wugong
  say "Starting the demo county"
  exec "$target/debug/wugong" demo "$@"
}

check() {
  need_rust
  need_node
  take_turn
  step "Types of the pages' script (web)" web_check
  mkdir -p web/dist
  step "Formatting (cargo fmt)" cargo fmt --all --check
  step "Lints (cargo clippy)" cargo clippy --workspace --all-targets --locked -- -D warnings
  if cargo deny --version >/dev/null 2>&1; then step "Licences and sources (cargo deny)" cargo deny check; fi
  open_scratch
  tests "Rules of the house (tidy)" cargo test --locked -p wugong --test tidy
  finish
}

# Results of other programs are not in this repository. The tests reach them through this variable alone.
find_references() {
  local folder=${WUGONG_TEST_REFERENCES:-$root/../shared/data}
  [ -d "$folder" ] || return 1
  WUGONG_TEST_REFERENCES=$(cd "$folder" && pwd)
  export WUGONG_TEST_REFERENCES
}

compare_with_references() {
  local name="Comparisons with reference results"
  if find_references; then
    tests "$name" cargo test --locked --workspace --no-fail-fast --test elections --test matching --test opinion --test panels the_references
  else
    step "$name: not run, the data are not here (WUGONG_TEST_REFERENCES names their folder)" true
  fi
}

test_all() {
  need_rust
  need_postgres
  need_nginx
  need_node
  need_browser
  take_turn
  open_scratch
  start_postgres
  step "Types of the pages' script (web)" web_check
  tests "Script of the pages (web)" web_tests
  step "Formatting (cargo fmt)" cargo fmt --all --check
  # The tests of cargo build the program as well. An old one must not stand in for one that no longer compiles.
  rm -f "$target/debug/wugong"
  step "Building the program and its tests" cargo test --locked --workspace --all-targets --no-run
  # The tests in Rust wait for databases, and those in the browser for pages: side by side, and one more of the first than there are
  # processors, they keep these busy. The lints take what is left.
  local threads looked=0 clicked=0 began=$SECONDS
  threads=$(getconf _NPROCESSORS_ONLN)
  export RUST_TEST_THREADS=${RUST_TEST_THREADS:-$((threads + 1))}
  (browser run.mjs) >"$scratch/browser" 2>&1 &
  beside=($!)
  nice -n 10 x.d/lint >"$scratch/lints" 2>&1 &
  beside+=($!)
  tests "Tests in Rust" env -u WUGONG_TEST_REFERENCES cargo test --locked --workspace --no-fail-fast -- --skip the_references
  compare_with_references
  wait "${beside[1]}" || looked=$?
  since=$began step "Lints (clippy), beside those" told "$scratch/lints" "$looked"
  wait "${beside[0]}" || clicked=$?
  since=$began tests "Tests in the browser, beside those" told "$scratch/browser" "$clicked"
  beside=()
  finish
}

test_some() {
  need_rust
  need_postgres
  need_nginx
  mkdir -p web/dist
  open_scratch
  start_postgres
  find_references || true
  cargo test --locked "$@"
}

shots() {
  need_rust
  need_node
  need_browser
  web_build
  say "Building wugong"
  cargo build --locked -p wugong
  browser shots.mjs "$@"
}

# Programs of others that count the same. Without them our own times are still printed, and hold what they can be held against.
need_rivals() {
  local folder=${XDG_CACHE_HOME:-$HOME/.cache}/wugong/rivals list=crates/count/benches/requirements.txt
  if ! cmp -s "$list" "$folder/installed"; then
    say "Installing programs of others into $folder"
    if ! python3 -m venv "$folder" || ! "$folder/bin/pip" install -q -r "$list"; then
      say "They cannot be installed here (python3-venv is needed): only our own times follow"
      return
    fi
    cp "$list" "$folder/installed"
  fi
  export WUGONG_BENCH_PYTHON=$folder/bin/python
}

bench_count() {
  local one
  need_rivals
  for one in budget opinion panel matching; do step "Counting: $one" cargo bench --locked -p count --bench "$one"; done
}

bench() {
  need_rust
  if [ "${1:-}" = count ]; then bench_count; finish; return; fi
  need_postgres
  open_scratch disk
  start_postgres
  if have npm; then web_build; else mkdir -p web/dist; fi
  say "Building wugong for release (this takes some minutes)"
  cargo build --locked --release -p wugong
  # All of it runs, whatever is missed: the figures are what one comes for.
  step "What is promised, measured (docs/measurements.md)" "$target/release/wugong" bench \
    --postgres "$(x.d/postgres more "$scratch/postgres")" "$(x.d/postgres more "$scratch/postgres")" "$@"
  if [ $# = 0 ]; then
    export WUGONG_TEST_KILLS=${WUGONG_TEST_KILLS:-100}
    tests "$WUGONG_TEST_KILLS kills on each engine" cargo test --locked -p wugong --test it kill
    # Other plans than those of ./x test. The same seeds draw the same plans again.
    export WUGONG_TEST_SEED=${WUGONG_TEST_SEED:-$RANDOM,$RANDOM}
    tests "What a crowd does, and two years of a village, drawn with the seeds $WUGONG_TEST_SEED" \
      cargo test --locked -p wugong --test it -- a_crowd two_years
    bench_count
  fi
  finish
}

command=${1:-help}
[ $# = 0 ] || shift
case $command in
  demo) demo "$@" ;;
  check) check ;;
  test)
    if [ "${1:-}" = -- ]; then shift; test_some "$@"
    elif [ $# = 0 ]; then test_all
    else die "./x test takes no arguments; for some tests of cargo: ./x test -- $*"
    fi ;;
  shots) shots "$@" ;;
  bench) bench "$@" ;;
  help | -h | --help) help ;;
  *) help >&2; die "unknown command $command" ;;
esac
