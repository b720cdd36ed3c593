#!/usr/bin/env bash
# Installs any missing Debian (or Ubuntu) packages that Clio needs. Root or sudo is required only if a package is missing.
# GCC 16, CMake 4.4 and, for the tests, Node.js 26 must be there already; scripts/install-toolchain.sh installs them.
# Without apt, it only prints what to install. The main options are:
#   --only-program  only the packages needed to build the program and run its examples, and none for tests or packaging
#   --lint, --tidy  the linters
#   --fuzz          the compiler for the fuzz targets
#   --valgrind      Valgrind, which counts instructions
#   --browser       Debian's Chromium, for the tests of reports; if it is not available, those tests are skipped
#   --systems       the real stores that `clio record --system` starts, their client libraries, and what the small test stores and images need
#   --recipes       the Debian packages that the recipes need in addition to --systems
#   --node          only checks the version of Node.js
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh

packages=(libc6-dev binutils ninja-build ccache libboost-dev libcadical-dev libcli11-dev nlohmann-json3-dev libsimdjson-dev libsqlite3-dev libseccomp-dev libdw-dev zlib1g-dev libzstd-dev libxxhash-dev liblua5.4-dev
  libutfcpp-dev libutf8proc-dev liburiparser-dev libarchive-dev liblzma-dev libbz2-dev python3)
[[ $* == *--only-program* ]] || packages+=(libgtest-dev libbenchmark-dev python3-venv python3-pip pkgconf strace dpkg-dev file universal-ctags jq)
clients=(libhiredis-dev libpq-dev libzookeeper-mt-dev libssl-dev)
browser=()
for wanted in "$@"; do
  case $wanted in
    --only-program) ;;
    --lint) packages+=(clang-format-22 flake8 shellcheck golang-go) ;;
    --tidy) packages+=(clang-22 clang-tidy-22 libc6-dev-arm64-cross) ;;
    --fuzz) packages+=(clang-22 llvm-22 libclang-rt-22-dev) ;;
    --valgrind) packages+=(valgrind) ;;
    --clients) packages+=("${clients[@]}") ;;  # the stores' client libraries, without the servers
    --systems) packages+=("${clients[@]}" redis-server memcached postgresql etcd-server etcd-client zookeeper openssl golang-go gdb tshark musl-tools busybox gosu tini) ;;
    --recipes) packages+=(nats-server mariadb-server galera-4 rsync iproute2 procps rabbitmq-server go-dqlite patroni python3-etcd python3-psycopg2 python3-pymysql python3-pika python3-pymongo python3-pysyncobj golang-go golang-github-hashicorp-raft-dev golang-github-hashicorp-raft-boltdb-dev libraft-dev libuv1-dev) ;;
    --templates) packages+=(curl python3-kubernetes python3-yaml shellcheck) ;;  # for the tests of the CI templates
    --node) ;;
    --disks) packages+=(e2fsprogs xfsprogs mount) ;;  # for the test on images of ext4 and XFS
    --cross) packages+=(clang-22 llvm-22 binutils-aarch64-linux-gnu libc6-dev-arm64-cross) ;;  # these two are for tests/arm64
    --emulator) packages+=(qemu-user qemu-system-arm mmdebstrap cpio golang-go) ;;
    --debootstrap) packages+=(debootstrap git) ;;
    --browser) browser=(chromium chromium-driver) ;;
    *) echo "clio: unknown option $wanted; $0 accepts --only-program, --lint, --tidy, --fuzz, --valgrind, --browser, --templates, --clients, --systems, --recipes, --node, --disks, --cross, --emulator and --debootstrap" >&2; exit 2 ;;
  esac
done

if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
  cat >&2 <<END
clio: this system has no apt, so this script installs nothing. Clio needs a C++23 compiler, CMake 4.4, Ninja and some libraries.
With Homebrew (untested):
  brew install cmake ninja boost cadical cli11 nlohmann-json simdjson sqlite zstd xxhash lua@5.4 utf8cpp utf8proc uriparser libarchive xz googletest
On other systems, install the equivalents of these Debian packages:
  ${packages[*]}
See "What needs Linux" in docs/install.md.
END
  exit 0  # they may be installed already; CMake names what is missing
fi

# require_version PROGRAM LEAST: exits if the program is missing or older.
require_version() {
  ! has_version "$@" || return 0
  echo "clio: Clio needs $1 $2 or later, but this system has ${found:-none}. scripts/install-toolchain.sh installs it." >&2
  exit 1
}
require_version cmake 4.4
[[ -n ${CXX:-} ]] || has_version g++-16 16 || require_version g++ 16
[[ " $* " != *" --node "* ]] || require_version node 26

missing=()
for package in "${packages[@]}" "${browser[@]}"; do
  dpkg-query -W -f='${Status}' "$package" 2>/dev/null | grep -q 'install ok installed' || missing+=("$package")
done
[[ ${#missing[@]} -eq 0 ]] && exit 0

as_root=()
if [[ $(id -u) -ne 0 ]]; then
  command -v sudo >/dev/null || { echo "clio: these packages are missing and need root to install: ${missing[*]}" >&2; exit 1; }
  as_root=(sudo)
fi
"${as_root[@]}" apt-get update -qq
offered=()
for package in "${missing[@]}"; do
  if [[ " ${browser[*]} " == *" $package "* ]] && [[ -z $(apt-cache madison "$package") ]]; then
    echo "clio: the package $package is not available, so the browser tests will be skipped" >&2
  else
    offered+=("$package")
  fi
done
[[ ${#offered[@]} -eq 0 ]] && exit 0
echo "Installing ${offered[*]}" >&2
"${as_root[@]}" env DEBIAN_FRONTEND=noninteractive RUNLEVEL=1 apt-get install -y -qq --no-install-recommends "${offered[@]}" >/dev/null
