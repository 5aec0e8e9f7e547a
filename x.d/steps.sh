# shellcheck shell=bash
# Sourced by `x`: runs steps in a scratch folder, times them and adds up their tests.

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
