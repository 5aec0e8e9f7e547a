# shellcheck shell=bash
# Sourced by `x`: the tiers of `./x test` (docs/developing/testing.md).

frontend_check() { npm_ci frontend && (cd frontend && npm run check); }
frontend_tests() { npm_ci frontend && (cd frontend && npm test); }
go_check() { ! gofmt -d e2e/formats | grep . && go vet e2e/formats/*.go; }

# browser SCRIPT [ARGUMENT..]: the script starts the program itself.
browser() {
  npm_ci e2e || return
  WUGONG_BIN=$target/debug/wugong WUGONG_PYTHON=$checkers/bin/python CHROMIUM=$(chromium_program) node "e2e/$1" "${@:2}"
}

# Ends the run if the build fails: an old program must not stand in for one that no longer compiles.
prepare_tests() {
  # Tests read the English of the commands, also on a Chinese terminal.
  unset LC_ALL
  export LC_MESSAGES=C

  need_rust
  take_turn
  open_scratch

  if [ -n "${WUGONG_TEST_REFERENCES:-}" ]; then
    WUGONG_TEST_REFERENCES=$(cd "$WUGONG_TEST_REFERENCES" && pwd) || die "WUGONG_TEST_REFERENCES names no folder"
  fi

  run_step "Building the program and its tests" build_tests
  [ "$failed" = 0 ] || print_summary || exit
  check_words_match
}

need_lint_tools() {
  need_node
  need_go_and_age
  need_checkers
  have shellcheck || install shellcheck
}

need_outside_programs() {
  need_postgres
  need_nginx
  have rsync || install rsync
  need_browser
  need_lint_tools
}

run_lints() {
  run_step "Formatting (cargo fmt)" cargo fmt --all --check
  run_step "Types of the pages' script (frontend)" frontend_check
  run_step "Python (ruff, mypy)" python_check
  run_step "Go (gofmt, vet)" go_check
  run_step "Shell (shellcheck)" shellcheck --external-sources --check-sourced --severity=warning x .ci/run x.d/{run-test,postgres,package-test,self-test} \
    deploy/release/{stage,archive,install,recover}
  run_step "Lints (cargo clippy)" cargo clippy --workspace --all-targets --locked -- -D warnings
}

run_quick_tier() {
  # With only Rust on the path, a test that needs another program fails also on a machine that has it.
  WUGONG_TEST_PATH=$(rustc --print sysroot)/bin WUGONG_TEST_POSTGRES='' WUGONG_TEST_CITUS='' \
    run_rust_group quick "Unit tests, repository rules, and the store and stories on SQLite"
}

run_ci_tier() {
  WUGONG_TEST_SKIP_SQLITE=1 run_rust_group postgres "The store and stories on PostgreSQL"
  run_rust_group ci "Tests that need the program, a server, fonts or the demo"
  [ "${#words[@]}" = 0 ] || return 0

  [ -n "${WUGONG_TEST_CITUS:-}" ] || skip_step "Stories on Citus" "WUGONG_TEST_CITUS names no cluster"
  WUGONG_MODE=first WUGONG_LENGTH=short run_tests "Each short browser story once" browser run.mjs
  run_tests "Script of the pages (frontend)" frontend_tests
  run_tests "Doc tests" cargo test --locked --workspace --doc --no-fail-fast
  run_tests "This script" x.d/self-test
  run_lints
}

run_long_tests() {
  run_rust_group long "Long: crawls, further demos and the simulator"
  [ "${#words[@]}" != 0 ] || WUGONG_MODE=first WUGONG_LENGTH=long run_tests "Long: the crawls in a browser" browser run.mjs
}

test_quick() {
  prepare_tests
  run_quick_tier

  local on_postgres wider rare
  on_postgres=$(count_tests postgres)
  wider=$(($(count_tests ci) + $(count_tests long)))
  rare=$(($(count_tests outage) + $(count_tests slow)))

  if [ "${#words[@]}" = 0 ]; then
    add_note "Left out. These commands install what they need, as root or with sudo:"
    add_note "  ./x test --ci    $on_postgres of these tests on PostgreSQL, $wider that need more than Rust, the browser, lints and types"
    add_note "  ./x test --all   also $rare slow tests, further browser modes, awkward days, the Python and Debian packages"
  elif [ $((on_postgres + wider + rare)) != 0 ]; then
    add_note "Left out, on PostgreSQL or in other groups: $((on_postgres + wider + rare)). As root or with sudo: ./x test --all ${words[*]}"
  fi
}

test_ci() {
  need_outside_programs
  prepare_tests
  start_postgres

  run_ci_tier
  if has_time_for_a_group; then
    run_long_tests
  else
    skip_step "The long tests" "minute $last_start_minute has passed. ./x test --all runs them"
  fi

  [ "${#words[@]}" != 0 ] || run_due_rare_groups
}

test_all() {
  local group
  need_outside_programs
  prepare_tests
  start_postgres

  run_quick_tier
  run_ci_tier
  run_long_tests
  if [ "${#words[@]}" = 0 ]; then
    for group in "${rare_groups[@]}"; do run_rare_group "$group"; done
  else
    rare_outage
    rare_slow
  fi
}

test_rare() {
  [[ $# = 1 && " ${rare_groups[*]} " == *" $1 "* ]] || die "./x test --rare takes one of: ${rare_groups[*]}"
  need_outside_programs
  prepare_tests
  start_postgres

  run_rare_group "$1"
}

test_browser() {
  need_rust
  need_node
  need_browser
  need_checkers
  open_scratch

  cargo build --locked --workspace --bins
  run_tests "Browser stories" browser run.mjs "$@"
}

set_words() {
  local word
  for word in "$@"; do
    [[ $word != -* ]] || die "'$word' does not fit here. Give one of --ci, --all, --rare and --browser, before any word"
    [[ $word =~ ^[A-Za-z0-9_:]+$ ]] || die "names of tests in Rust have only letters, digits, _ and ::. For a browser story: ./x test --browser '$word'"
  done
  words=("$@")
}

test_command() {
  case ${1:-} in
    -h | --help) help; return ;;
    --ci) set_words "${@:2}"; test_ci ;;
    --all) set_words "${@:2}"; test_all ;;
    --rare) test_rare "${@:2}" ;;
    --browser) test_browser "${@:2}" ;;
    *) set_words "$@"; test_quick ;;
  esac
  print_summary
  [ $((passed + skipped)) != 0 ] || die "no test of this tier has such a name. Try ./x test --all ${words[*]}"
}
