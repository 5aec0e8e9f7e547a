# shellcheck shell=bash
# Sourced by `x`: builds the tests in Rust, and runs them by group.
#
# A test's group is the first word of its `#[ignore = "GROUP: reason"]`, and `quick` without that attribute.
# The programs are started directly: `cargo test -p` would select other features of the libraries, and compile them again.

# With words, only the tests whose names contain one of them run.
words=()

# Whether the words can name only tests in `tests/it`. Then the unit tests of some thirty crates need not be compiled.
names_only_stories() {
  local word
  [ "${#words[@]}" != 0 ] || return 1
  for word in "${words[@]}"; do
    if grep -rqE --include='*.rs' --exclude-dir=it --exclude-dir=target "(fn|mod) \w*${word##*:}" crates; then return 1; fi
  done
}

# Writes $scratch/programs (LABEL PROGRAM) and $scratch/tests (GROUP LABEL NAME FILE). A label is PACKAGE/TARGET.
build_tests() {
  local targets=(--tests) label program
  if names_only_stories; then targets=(--test it); fi
  cargo test --locked --workspace "${targets[@]}" --no-run --message-format json-render-diagnostics >"$scratch/artifacts" || return

  sed -n 's|.*/\([^/"]*\)/Cargo.toml","target":{"kind":\["\([a-z]*\)"[^}]*"name":"\([^"]*\)".*"test":true},"features".*"executable":"\([^"]*\)".*|\1 \2 \3 \4|p' "$scratch/artifacts" |
    sed -E 's|^([^ ]+) test ([^ ]+)|\1/\2|; t; s|^([^ ]+) ([^ ]+) [^ ]+|\1/\2|' | sort >"$scratch/programs"

  : >"$scratch/tests"
  while read -r label program; do
    RUSTC_BOOTSTRAP=1 "$program" -Z unstable-options --list --format json ${words[@]+"${words[@]}"} |
      sed -n 's|"ignore": false, "ignore_message": "|&quick|
        s|.*"name": "\([^"]*\)".*"ignore_message": "\([a-z]*\).*"source_path": "\([^"]*\)".*|\2 '"$label"' \1 \3|p' >>"$scratch/tests" || return
  done <"$scratch/programs"

  if grep -vE '^(quick|ci|long|outage|slow|simulate) ' "$scratch/tests"; then
    echo "These tests are ignored without a group, so nothing would run them (docs/developing/testing.md)."
    return 1
  fi
}

# A mistyped word beside a good one would look like a pass.
check_words_match() {
  local word
  for word in ${words[@]+"${words[@]}"}; do
    grep -qE "^[^ ]+ [^ ]+ [^ ]*$word" "$scratch/tests" || die "no test in Rust has '$word' in its name"
  done
}

# list_tests GROUP: its lines of $scratch/tests. The group `postgres` has those quick tests that take their engine from the run.
list_tests() {
  if [ "$1" = postgres ]; then
    grep -E '^quick (store|wugong)/it ' "$scratch/tests" | grep -v '_on_sqlite ' || true
  else
    grep "^$1 " "$scratch/tests" || true
  fi
}

count_tests() { list_tests "$1" | wc -l; }

run_test_programs() {
  local label program names result=0
  # A test often waits for its database.
  export RUST_TEST_THREADS=${RUST_TEST_THREADS:-$(($(getconf _NPROCESSORS_ONLN) + 1))}

  while read -r label program; do
    read -ra names <<<"$(list_tests "$1" | awk -v label="$label" '$2 == label { printf "%s ", $3 }')"
    [ "${#names[@]}" != 0 ] || continue
    (
      cd "crates/${label%/*}" &&
        CARGO_MANIFEST_DIR=$PWD "$root/x.d/run-test" "$label" "$program" --include-ignored --exact "${names[@]}" </dev/null
    ) || result=1
  done <"$scratch/programs"
  return $result
}

# run_rust_group GROUP TITLE
run_rust_group() {
  # Without words an empty group is a fault, which run_tests reports.
  if [ "${#words[@]}" != 0 ] && [ "$(count_tests "$1")" = 0 ]; then return; fi
  run_tests "$2" run_test_programs "$1"
}
