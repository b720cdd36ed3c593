#!/usr/bin/env bash
# Installs what is missing, builds everything, and runs all tests at their bounded sizes.
# usage: scripts/test.sh [--quick] [CTEST OPTION...]
# --quick leaves out the tests that need a browser, a real store, a package or a mutant, and the slow ones that tests/CMakeLists.txt lists.
set -euo pipefail
cd "$(dirname "$0")/.."
configure=(-DCLIO_BUILD_TESTS=ON) select=()
if [[ ${1:-} == --quick ]]; then
  shift
  scripts/install-dependencies.sh
  configure+=(-DCLIO_BUILD_MUTANTS=OFF)
  select=(--build-config quick --label-regex '^(quick|c_api|python|mutants)$')  # of `mutants`, the checks of their tables and rules remain
else
  scripts/install-dependencies.sh --browser
fi
cmake --preset release "${configure[@]}" >/dev/null
cmake --build build
exec ctest --test-dir build --output-on-failure --no-tests=error --parallel "$(nproc)" "${select[@]}" "$@"
