#!/usr/bin/env bash
# Builds the program of an earlier release from git as build-releases/COMMIT/build/bin/clio.
# usage: tests/compatibility/build_release.sh COMMIT
set -euo pipefail
cd "$(dirname "$0")/../.."
directory=build-releases/$1
[[ ! -x $directory/build/bin/clio ]] || exit 0
mkdir -p "$directory"
git archive "$1" | tar -x -C "$directory"
cd "$directory"
cmake --preset release -DCLIO_BUILD_TESTS=OFF >/dev/null
cmake --build build --target clio
