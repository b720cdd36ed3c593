#!/usr/bin/env bash
# Installs missing dependencies, builds Clio, and checks a short example. Arguments replace the example.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh
scripts/install-dependencies.sh --only-program
cmake --preset release -DCLIO_BUILD_TESTS=OFF >/dev/null
[[ -x build/bin/clio ]] || echo "Building Clio. The first build takes several minutes (docs/speed.md#building)."
cmake --build build
example=docs/examples/stale_read.jsonl
[[ $# -gt 0 ]] || { printf '\n$ cat %s\n%s\n\n$ build/bin/clio check -m linearizable %s\n' "$example" "$(<"$example")" "$example"; }
[[ $# -eq 0 ]] || exec build/bin/clio check "$@"
status=0
build/bin/clio check -m linearizable "$example" || status=$?
[[ $status -eq 1 ]]  # the example has a stale read
