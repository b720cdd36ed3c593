#!/bin/sh
# Installs Clio; run it as root. The package is built or downloaded once, and kept in the current directory (clio.deb or clio.tar.gz) for a cache or later jobs.
#     clio/install.sh https://example.org/clio.git                 builds from source, on Debian or Ubuntu
#     clio/install.sh https://example.org/clio-0.9.0-Linux.tar.gz  unpacks a release's tarball into $PREFIX (/usr/local), on any Linux
# A build needs GCC 16 and CMake 4.4. If micromamba is on the PATH, they are downloaded into the temporary build directory.
# On arm64, the tarball's name ends in -Linux-aarch64.tar.gz.
# You can also pass a local path instead of a tarball's URL. A .deb works the same way, but only on the system that it was built for.
set -eu
from=${1:-}

apt_install() {
  apt-get update -qq
  apt-get install -qq --no-install-recommends "$@" >/dev/null
}

case $from in
  *.tar.gz) package=clio.tar.gz ;;
  *) package=clio.deb ;;
esac

case $from in
  *://*.tar.gz | *://*.deb)
    if [ ! -f $package ]; then
      command -v curl >/dev/null || apt_install ca-certificates curl
      curl --fail --silent --show-error --location --output $package.part "$from"  # a partial download must not be cached
      mv $package.part $package
    fi ;;
  *.tar.gz | *.deb) cmp -s "$from" $package || cp "$from" $package ;;
  *)
    if [ ! -f $package ]; then
      apt_install ca-certificates git
      source=$(mktemp -d)
      git clone -q --depth 1 "${from:?pass the URL of a Clio repository or package}" "$source"
      (
        cd "$source"
        if command -v micromamba >/dev/null; then scripts/install-toolchain.sh; fi
        PATH=$source/build-tools/toolchain/bin:$PATH
        scripts/install-dependencies.sh
        cmake --preset release -DCLIO_BUILD_TESTS=OFF
        cmake --build build
        cd build
        cpack -G DEB
      )
      mv "$source"/build/clio_*.deb $package
    fi ;;
esac

if [ $package = clio.deb ]; then
  apt_install ./clio.deb python3  # Python for client.py
  clio --version
else
  prefix=${PREFIX:-/usr/local}
  mkdir -p "$prefix"
  tar -xzf $package -C "$prefix" --strip-components=1 --no-same-owner --no-overwrite-dir
  command -v python3 >/dev/null || apt_install python3
  "$prefix/bin/clio" --version || {
    echo "clio: $package does not run on this $(uname -m) machine. Use the tarball for this architecture, and a separate cache for each architecture." >&2
    exit 1
  }
fi
