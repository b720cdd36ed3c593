#!/usr/bin/env bash
# Builds the files of a release into OUT_FOLDER: the tarball, the .deb, the wheel, the playground (clio.html) and SHA256SUMS.
# Installs missing dependencies. Run it on Debian 12: the .deb and the libraries depend on the library versions of the build system.
# usage: scripts/release.sh OUT_FOLDER [TAG]    TAG must be the version in CMakeLists.txt, as v1.2.3 or 1.2.3
set -euo pipefail
fail() { echo "clio: $*" >&2; exit 2; }
[[ ($# -eq 1 || $# -eq 2) && $1 != -* ]] || fail "usage: $0 OUT_FOLDER [TAG]"
out=$(realpath -m -- "$1") tag=${2:-}
cd "$(dirname "$0")/.."
. scripts/toolchain.sh

version=$(sed -n 's/^project(clio VERSION \([0-9.]*\).*/\1/p' CMakeLists.txt)
[[ -z $tag || ${tag#v} == "$version" ]] || fail "the tag is $tag, but CMakeLists.txt has the version $version; change one of them"
mkdir -p "$out"

scripts/install-dependencies.sh --clients
# The packages contain the playground. CLIO_PAGE names one that is already built.
if [[ -n ${CLIO_PAGE:-} ]]; then install -D -m 644 "$CLIO_PAGE" build/clio.html; else scripts/playground.sh; fi
cmake --preset release -DCLIO_BUILD_TESTS=OFF >/dev/null
cmake --build build --target all clio-redis clio-etcd clio-postgres clio-zookeeper  # by name, so that none is left out

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cpack --config build/CPackConfig.cmake -B "$scratch"
/usr/bin/python3 -m pip wheel --no-cache-dir --no-index --no-build-isolation --no-deps --config-settings build-dir=build --wheel-dir "$scratch" .
cp build/clio.html "$scratch"

cd "$scratch"
files=(clio-"$version"-*.tar.gz clio_"$version"_*.deb clio_check-"$version"-*.whl clio.html)
sha256sum "${files[@]}" >SHA256SUMS
cp "${files[@]}" SHA256SUMS "$out"
cat SHA256SUMS
