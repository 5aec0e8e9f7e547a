# shellcheck shell=bash
# Sourced by `x`: the groups of tests that take too long for every run of CI, and whose turn it is.
#
# $target/passed/GROUP holds the digest of the group's files at its last pass, or `failed`.

rare_groups=(outage slow modes days wheel package)

# CI has 90 minutes, and the longest group must fit into the rest.
last_start_minute=60

has_time_for_a_group() { [ $((SECONDS + ${WUGONG_TEST_SECONDS_SPENT:-0})) -lt $((last_start_minute * 60)) ]; }

# The last and the second day of a year, the Spring Festival, and a leap day.
awkward_times=(2026-12-31T22:00:00+08:00 2027-01-02T00:30:00+08:00 2027-02-06T10:00:00+08:00 2028-02-29T10:00:00+08:00)

rare_outage() { run_rust_group outage "Rare: kills, full disks, failover and the proxy"; }
rare_slow() { run_rust_group slow "Rare: slow tests"; }
rare_modes() { WUGONG_MODE=further run_tests "Rare: further browser modes" browser run.mjs; }

rare_days() {
  local time
  for time in "${awkward_times[@]}"; do
    WUGONG_E2E_NOW=$time run_tests "Rare: every page on ${time%T*}" browser run.mjs 10-pages
  done
}

rare_wheel() {
  need_wheel_tools
  run_tests "Rare: the Python package, in a clean environment" python_package_tests "$target/debug/count"
}

rare_package() {
  local name="Rare: the archive and the Debian package, in a container" cache=${XDG_CACHE_HOME:-$HOME/.cache}/wugong
  if [ "${CI:-}" != true ] && ! can_boot_container; then
    skip_step "$name" "it needs apt, root or sudo, and namespaces"
    return
  fi

  need_packaging
  need_container
  mkdir -p "$cache"
  python3 deploy/release/licenses.py >"$target/debug/library-licenses"
  run_tests "$name" with_root x.d/package-test "$target/debug" "$cache"
}

# A group's own tests, and the code that it alone tests.
list_group_files() {
  list_tests "$1" | cut -d ' ' -f 4
  case $1 in
    outage) printf '%s\n' crates/db/src crates/wugong/src/serve.rs deploy x.d/postgres ;;
    slow) printf '%s\n' crates/{atlas,count,paper,pdf,scan,table} ;;
    modes) printf '%s\n' e2e/*.mjs; grep -l '^export const modes = .*,' e2e/stories/*.mjs ;;
    days) printf '%s\n' e2e/clock.mjs e2e/stories/10-pages.mjs crates/demo/src crates/primitives/src/time.rs ;;
    wheel) printf '%s\n' crates/count x.d/python-package.sh ;;
    package) printf '%s\n' deploy x.d/package-test x.d/archive-test.sh x.d/container.sh ;;
  esac
}

hash_group_files() {
  local path
  list_group_files "$1" | sort -u | while read -r path; do
    find "$path" \( -name target -o -name __pycache__ -o -name '*.so' \) -prune -o -type f -print0
  done | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum
}

run_rare_group() {
  local stamp=$target/passed/$1 failed_before=$failed passed_before=$passed digest
  digest=$(hash_group_files "$1")
  mkdir -p "$target/passed"

  echo failed >"$stamp"
  "rare_$1"

  [ "$failed" = "$failed_before" ] || return 0
  if [ "$passed" = "$passed_before" ]; then rm "$stamp"; else echo "$digest" >"$stamp"; fi
}

# Prints `STATE GROUP`, the most urgent first. Among equals the commit decides, so that new machines take turns too.
rank_rare_groups() {
  local group stamp commit lot
  commit=$(git rev-parse HEAD 2>/dev/null || true)

  for group in "${rare_groups[@]}"; do
    stamp=$target/passed/$group
    lot=$(sha256sum <<<"$commit $group" | cut -c 1-8)
    if [ ! -f "$stamp" ]; then echo "3 $lot new $group"
    elif [ "$(cat "$stamp")" = failed ]; then echo "1 $lot failed $group"
    elif [ "$(cat "$stamp")" != "$(hash_group_files "$group")" ]; then echo "2 $(date -r "$stamp" +%s) changed $group"
    else echo "4 $(date -r "$stamp" +%s) unchanged $group"
    fi
  done | LC_ALL=C sort | cut -d ' ' -f 3-
}

# Runs each group that failed, changed or never ran here, and of the others the one that passed longest ago.
run_due_rare_groups() {
  local ranked entry state group is_turn_taken=''
  mapfile -t ranked < <(rank_rare_groups)

  for entry in "${ranked[@]}"; do
    read -r state group <<<"$entry"
    if [ "$state" = unchanged ] && [ -n "$is_turn_taken" ]; then
      add_note "Waits for its turn: ./x test --rare $group (passed on $(date -r "$target/passed/$group" +%F))"
    elif ! has_time_for_a_group; then
      add_note "Waits, because minute $last_start_minute has passed: ./x test --rare $group ($state)"
    else
      run_rare_group "$group"
      [ "$state" != unchanged ] || is_turn_taken=yes
    fi
  done
}
