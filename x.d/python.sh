# shellcheck shell=bash
# Sourced by `x`: installs the Python of the tests, and lints all Python in the tree.

checkers=${XDG_CACHE_HOME:-$HOME/.cache}/wugong/checkers

# Other people's checkers of our formats, with ruff and mypy.
need_checkers() {
  local list=e2e/formats/requirements.txt
  if cmp -s "$list" "$checkers/installed" && [ -x "$checkers/bin/python" ]; then return; fi
  python3 -c 'import ensurepip' 2>/dev/null || install python3-venv
  say "Installing the checkers of formats into $checkers (pip)"
  python3 -m venv --clear "$checkers"
  "$checkers/bin/pip" install -q --disable-pip-version-check --no-compile -r "$list"
  cp "$list" "$checkers/installed"
}

# The libraries of the benches are not installed here, so mypy checks only our side of the calls to them.
python_check() {
  local ruff=(--no-cache --config x.d/python.toml) result=0
  "$checkers/bin/ruff" check "${ruff[@]}" || result=1
  "$checkers/bin/ruff" format --check "${ruff[@]}" || result=1
  "$checkers/bin/ruff" check "${ruff[@]}" --show-files |
    tr '\n' '\0' | xargs -0 "$checkers/bin/mypy" --strict --ignore-missing-imports --cache-dir "$checkers/mypy" || result=1
  return $result
}
