#!/usr/bin/env bash
# Whether sources that are new since the first release are formatted, and with --tidy also what clang-tidy says of them. Older files stay as they are.
set -euo pipefail
cd "$(dirname "$0")/.."
release=5df346d
if ! git cat-file -e "$release" 2>/dev/null; then
  echo "this clone does not reach back to $release: nothing is looked at"
  exit
fi
mapfile -t files < <(git diff --diff-filter=A --name-only "$release" -- '*.cpp' '*.hpp' ':!docs')
clang-format --dry-run -Werror "${files[@]}"
echo "${#files[@]} new files are formatted"
[[ "${1:-}" == --tidy ]] || exit 0
cmake --preset tidy -DCMAKE_EXPORT_COMPILE_COMMANDS=ON >/dev/null
printf '%s\n' "${files[@]}" | grep 'cpp$' | xargs scripts/tidy.py build-tidy
echo "clang-tidy finds nothing"
