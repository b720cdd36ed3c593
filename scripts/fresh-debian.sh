#!/usr/bin/env bash
# Runs the README's commands on HEAD in a fresh Debian that has only micromamba, as a user with sudo.
# It needs micromamba. A compiler or CMake warning is a failure.
# usage: sudo scripts/fresh-debian.sh SUITE FOLDER
# A FOLDER from an earlier run is reused, with its packages and its build.
set -euo pipefail
[[ $# -eq 2 && $(id -u) -eq 0 ]] || { echo "usage: sudo $0 SUITE FOLDER, as in: sudo $0 trixie build-trixie" >&2; exit 2; }
tree=$(realpath -m "$2")
cd "$(dirname "$0")/.."

if [[ ! -e $tree/etc/sudoers.d/user ]]; then
  scripts/install-dependencies.sh --debootstrap
  debootstrap --variant=minbase --include=sudo,git,ca-certificates "$1" "$tree"
  cp /etc/hosts "$tree/etc/hosts"
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$tree/usr/sbin/policy-rc.d"  # packages start no servers
  chroot "$tree" useradd --create-home --shell /bin/bash user
  echo 'user ALL=(ALL) NOPASSWD: ALL' >"$tree/etc/sudoers.d/user"
fi
cp /etc/ssl/certs/ca-certificates.crt "$tree/etc/ssl/certs"  # for the download of the toolchain
install "$(command -v micromamba)" "$tree/usr/local/bin"
git bundle create --quiet "$tree/clio.bundle" HEAD

# The mounts belong to a namespace of their own, so they end with the commands.
unshare --mount bash -es "$tree" <<'INSIDE' 2>&1 | tee "$tree/log"
mount --bind "$1" "$1"
for folder in proc sys dev; do mount --rbind "/$folder" "$1/$folder"; done
chroot "$1" su --login user --command '
  git init --quiet clio && cd clio && git fetch --quiet /clio.bundle && git checkout --quiet --force FETCH_HEAD &&
    scripts/install-toolchain.sh && scripts/demo.sh && scripts/test.sh' </dev/null
INSIDE
! grep -E ':[0-9]+: warning: |^(cc1plus|lto1|/usr/bin/ld): warning|^CMake (Deprecation )?Warning' "$tree/log"
