# shellcheck shell=bash
# Sourced by `x`: runs steps in a scratch folder, times them and adds up their tests.

scratch=
passed=0
failed=0
skipped=0
notes=
times=

# The tests start servers of their own in the same folder; whatever they leave behind is killed here as well.
tear_down() {
  local dir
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

# run_step NAME COMMAND...: runs and times the command. A failure is counted and the run goes on, so that one run shows all failures.
run_step() {
  local name=$1 began=$SECONDS result=0
  shift
  say "$name"
  "$@" 2>&1 | tee "$scratch/log" || result=$?

  add_time "$began" "$name$([ $result = 0 ] || echo '   FAILED')"
  if [ $result != 0 ]; then
    failed=$((failed + 1))
    keep_failures "$name"
  fi
}

# keep_failures NAME: keeps the first lines of each failure in the step's log for the summary, or else the log's end.
keep_failures() {
  local found
  found=$(awk '
    /^---- .* stdout ----$/ { print; left = 0 }
    /^on (sqlite|postgres|Citus)$/ { print }
    /panicked at |^FAIL |^ *not ok |^error/ && !/^error: message=/ { left = 14 }
    /^stack backtrace:|^failures:$|^ok  |^time [0-9]/ { left = 0 }
    left-- > 0' "$scratch/log")
  printf '\n-- %s\n%s\n' "$1" "${found:-$(tail -n 20 "$scratch/log")}" | sed -n 1,120p | cut -c 1-600 >>"$scratch/failures"
}

add_note() { notes+=$1$'\n'; }

add_time() { times+=$(printf '%6ss  %s' "$((SECONDS - $1))" "$2")$'\n'; }

# skip_step NAME REASON
skip_step() {
  say "$1: skipped, $2"
  skipped=$((skipped + 1))
  add_time "$SECONDS" "$1: skipped, $2"
}

# run_tests NAME COMMAND...: like run_step, and adds up the tests that the command reports. An ignored test counts as failed. So does a
# command that fails without naming a failed test.
run_tests() {
  local name=$1 began=$SECONDS result=0 log=$scratch/log p f s
  shift
  say "$name"
  "$@" 2>&1 | tee "$log" | sed -u '/^time [0-9]/d' || result=$?
  # "test result: ok. 12 passed; 0 failed; 0 ignored; ..." from cargo, "12 passed, 0 failed" from the browser tests, "# pass 12" from node.
  read -r p f s < <(sed -E 's/\x1b\[[0-9;]*m//g' "$log" | awk '
    /^test result: / { for (i = 2; i <= NF; i++) {
      if ($i ~ /^passed/) p += $(i - 1)
      if ($i ~ /^failed/ || $i ~ /^ignored/) f += $(i - 1) } }
    /^[0-9]+ passed, [0-9]+ failed$/ { p += $1; f += $3 }
    /^# pass [0-9]+$/ { p += $3 }
    /^# (fail|cancelled|skipped|todo) [0-9]+$/ { f += $3 }
    /^SKIPPED / { s++ }
    END { print p + 0, f + 0, s + 0 }')
  if [ "$f" = 0 ] && { [ $result != 0 ] || [ "$p" = 0 ]; }; then f=1; fi
  [ "$f" = 0 ] || keep_failures "$name"
  sed -n 's/^time \([0-9]\)/\1/p' "$log" >>"$scratch/test-times"
  passed=$((passed + p))
  failed=$((failed + f))
  skipped=$((skipped + s))
  add_time "$began" "$name: $p passed, $f failed, $s skipped"
}

# The last line is the result, for people and for machines.
print_summary() {
  if [ -s "$scratch/test-times" ]; then
    say "The slowest tests, in seconds beside others (all: $target/test-times)"
    sort -rn "$scratch/test-times" >"$target/test-times"
    head -n 5 "$target/test-times"
  fi

  printf '\n%s' "$times"
  [ -z "$notes" ] || printf '\n%s' "$notes"

  # CI keeps only the end of a long output.
  if [ -s "$scratch/failures" ]; then
    say "The failures again"
    cat "$scratch/failures"
  fi

  printf '\n%s passed, %s failed, %s skipped\n' "$passed" "$failed" "$skipped"
  [ "$failed" = 0 ]
}
