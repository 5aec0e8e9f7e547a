# shellcheck shell=bash
# Sourced by `x`: finds the tools that a command needs, and installs the missing ones.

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
  # Debian's own package is too old.
  [ "${version:-0}" -ge 26 ] || die "Node.js 26 or newer is needed, this is ${version:-none}. Install it from https://nodejs.org and run this again"
  have npm || die "npm is missing. It comes with Node.js from https://nodejs.org"
}

need_postgres() {
  # One test cuts the network to the database.
  have ip || [ -x /usr/sbin/ip ] || install iproute2
  if [ -n "$(find /usr/lib/postgresql -mindepth 3 -maxdepth 3 -name initdb 2>/dev/null)" ] || have initdb; then return; fi
  install postgresql-common
  # Debian would start a server of its own at once. Nobody here asked for one.
  say "Telling Debian not to start a PostgreSQL server of its own (/etc/postgresql-common/createcluster.conf)"
  with_root sed -i -E 's/^#? *create_main_cluster.*/create_main_cluster = false/' /etc/postgresql-common/createcluster.conf
  install postgresql
}

need_fonts() {
  [ -f /usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc ] || install fonts-noto-cjk
}

need_packaging() {
  have dpkg-shlibdeps || install dpkg-dev
  have python3 || install python3
  need_fonts
}

can_boot_container() { have apt-get && (with_root unshare --mount --net --pid --fork true) 2>/dev/null; }

need_container() {
  have mmdebstrap || install mmdebstrap
  have systemd-nspawn || install systemd-container
  have pgrep || install procps
}

# The server before the program in `deploy/nginx.conf`, and what the tests ask it with.
# Independent checkers of the signed log and of encrypted backups.
need_go_and_age() {
  have age || install age
  have go || install golang-go
  [ -d /usr/share/gocode/src/golang.org/x/mod ] || install golang-golang-x-mod-dev
  export GO111MODULE=off GOPATH=/usr/share/gocode CGO_ENABLED=0 GOCACHE=${XDG_CACHE_HOME:-$HOME/.cache}/wugong/go
}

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
  # With -q, grep would close the pipe early, which pipefail counts as a failure.
  if ! fc-list 2>/dev/null | grep -i 'noto.*cjk' >/dev/null; then install fontconfig fonts-noto-cjk; fi
}

# npm_ci FOLDER: installs the packages of the lock file unless they are there already.
npm_ci() {
  if [ "$1/node_modules/.package-lock.json" -nt "$1/package-lock.json" ]; then return; fi
  (cd "$1" && npm ci --no-audit --no-fund) || return
  touch "$1/node_modules/.package-lock.json"
}
