#!/usr/bin/env bash
# Installs missing dependencies, builds the tests, and runs them.
# usage: scripts/test.sh [CTEST OPTION...]               the smoke test: tests/smoke and the Python module
#        scripts/test.sh --all [CTEST OPTION...]         all tests
#        scripts/test.sh --quick NAME [CTEST OPTION...]  the tests of one directory, in build-dev, where each edited file is compiled separately
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh
cores=$(nproc)

run_tests() { exec ctest --output-on-failure --no-tests=error --parallel "$cores" "$@"; }

case ${1:-} in
  --quick)
    folder=$(basename -- "${2:-.}")
    path=""
    for known in tests/{,adapters/,analysis/,apps/,checker/,simulator/,testing/}*/; do
      compgen -G "$known*_test.c*" >/dev/null || grep -qs LABELS "${known}CMakeLists.txt" || continue
      choices+=("$(basename "$known")")
      [[ $known != */"$folder"/ ]] || path=$known
    done
    if [[ -z $path ]]; then
      echo "clio: --quick needs one of these directories: ${choices[*]}" >&2
      exit 2
    fi
    targets=(clio clio_c "${path}all")  # for a directory whose tests are scripts
    ! compgen -G "$path*_test.c*" >/dev/null || targets=("clio_${folder}_tests")
    if [[ ! -f build-dev/build.ninja ]]; then
      echo "The first build in build-dev takes about as long as scripts/demo.sh."
      scripts/install-dependencies.sh
    fi
    edited=$(git status --porcelain --no-renames --untracked-files=all -- '*.cpp' 2>/dev/null | cut -c4- | sort | paste -sd';') || edited=""
    if [[ ! -f build-dev/build.ninja ]] || ! grep -qxF "CLIO_EDITED:STRING=$edited" build-dev/CMakeCache.txt; then
      cmake --preset dev -DCLIO_UNITY=ON -DCLIO_EDITED="$edited" >/dev/null
    fi
    cmake --build build-dev --target "${targets[@]}"
    run_tests --test-dir build-dev --label-regex "^$folder\$" "${@:3}"
    ;;
  --all)
    echo "docs/speed.md#building says how long the first run takes."
    scripts/install-dependencies.sh --browser
    cmake --preset release -DCLIO_BUILD_TESTS=ON >/dev/null
    cmake --build build
    run_tests --test-dir build "${@:2}"
    ;;
  *)
    echo "This smoke test skips the unit tests, the full brute-force comparison, browsers, real stores and packages."
    echo "scripts/test.sh --all runs them too. For the real stores, first run scripts/install-dependencies.sh --systems."
    scripts/install-dependencies.sh
    cmake --preset release -DCLIO_BUILD_TESTS=ON >/dev/null
    cmake --build build --target clio_smoke_tests
    run_tests --test-dir build --label-regex '^(smoke|python)$' "$@"
    ;;
esac
