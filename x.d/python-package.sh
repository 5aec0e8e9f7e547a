# shellcheck shell=bash
# Sourced by `x`: builds the wheel of the Python package, and tests it in a clean virtual environment.

python_package=$root/crates/count/python
wheel_tools=${XDG_CACHE_HOME:-$HOME/.cache}/wugong/wheel-tools

# The list names every package that the tests import. The solvers that the peers also ask for are large, and no test calls them.
need_wheel_tools() { need_venv "maturin and the peers of the Python package" "$wheel_tools" "$python_package/tests/requirements.txt" --no-deps; }

# python_package_tests PROGRAM: PROGRAM is the binary `count`, whose bytes the package must answer too.
# The package has a target folder of its own, so its features never rebuild a library of the workspace.
python_package_tests() (
  local program=$1 own=$target/python
  local python=$own/clean/bin/python
  cd "$python_package" || exit
  rm -rf "$own/wheels"
  CARGO_TARGET_DIR=$own "$wheel_tools/bin/maturin" build --quiet --interpreter "$wheel_tools/bin/python" --auditwheel skip --out "$own/wheels" &&
    cargo fmt --check &&
    CARGO_TARGET_DIR=$own PYO3_PYTHON=$wheel_tools/bin/python cargo clippy --quiet -- -D warnings &&
    python3 -m venv --clear --without-pip "$own/clean" &&
    "$wheel_tools/bin/pip" --python "$python" install -q --disable-pip-version-check --no-index "$own"/wheels/wugong_count-*-abi3-*.whl || exit
  export WUGONG_TEST_COUNT=$program
  "$python" -B tests/run.py alone || exit
  # Only now does the environment see other packages.
  echo "$wheel_tools"/lib/python*/site-packages >"$(echo "$own"/clean/lib/python*/site-packages)/peers.pth"
  "$python" -B tests/run.py with_peers
)
