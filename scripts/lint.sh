#!/usr/bin/env bash
# Lints every source that scripts/older-sources.txt does not list. Installs the linters if they are missing.
# usage: scripts/lint.sh [--tidy]    --tidy adds clang-tidy, which takes minutes on sources that it has not passed before
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh
[[ $* == "" || $* == --tidy ]] || { echo "usage: $0 [--tidy]" >&2; exit 2; }
scripts/install-dependencies.sh --lint
scripts/install-test-tools.sh javascript site
PATH=$PWD/build-tools/javascript/node_modules/.bin:$PATH

cpp=() tidy=() python=() typed=() javascript=() report=() go=() go_modules=() shell=()
files=$(git -c core.quotePath=false ls-files --cached --others --exclude-standard | grep -vxFf scripts/older-sources.txt)
while read -r file; do
  [[ -f $file && ! -L $file ]] || continue
  case $file in
    docs/*.[ch]pp) ;;  # laid out for the pages that show them
    tests/compatibility/saved_runs/*) ;;  # the unchanged output of earlier releases
    *.hpp) cpp+=("$file") ;;
    *.cpp) cpp+=("$file") tidy+=("$file") ;;
    tests/*.py) python+=("$file") ;;
    *.py) python+=("$file") typed+=("$file") ;;
    src/analysis/report/html/assets/*.js) javascript+=("$file") report+=("$file") ;;
    *.js | *.[cm]js) javascript+=("$file") ;;
    *.go) go+=("$file") ;;
    */go.mod) go_modules+=("$file") ;;
    *.sh) shell+=("$file") ;;
    *) if [[ -x $file ]] && head -n 1 "$file" | grep -qE '^#!.*[/ ](ba)?sh\b'; then shell+=("$file"); fi ;;
  esac
done <<<"$files"

failed=0
# check "COMMAND" FILE...: an empty list fails, because it means that the search above is broken.
check() {
  local command
  read -ra command <<<"$1"
  shift
  if [[ $# -gt 0 ]] && "${command[@]}" "$@"; then
    echo "${command[0]}: $# files pass"
  else
    echo "${command[0]}: FAILED on $# files"
    failed=1
  fi
}

# gofmt exits with 0 even if it would change a file.
# shellcheck disable=SC2317  # it is called by name
gofmt_check() {
  local changes
  changes=$(gofmt -d "$@") && [[ -z $changes ]] && return
  echo "$changes"
  return 1
}

# shellcheck disable=SC2317  # it is called by name
go_vet() {
  local module status=0
  for module in "$@"; do (cd "$(dirname "$module")" && CGO_ENABLED=0 GOPROXY=off go vet ./...) || status=1; done
  return "$status"
}

check "clang-format-22 --dry-run -Werror" "${cpp[@]}"
check flake8 "${python[@]}"
PATH=$PWD/build-tools/site/bin:$PATH check "mypy --strict --no-error-summary --cache-dir=/dev/null" "${typed[@]}"
check eslint "${javascript[@]}"
check "prettier --list-different" "${report[@]}"
check gofmt_check "${go[@]}"
check go_vet "${go_modules[@]}"
check "shellcheck --external-sources" "${shell[@]}"
if [[ $* == --tidy ]]; then
  scripts/install-dependencies.sh --tidy --systems  # for the headers of the stores' client libraries
  cmake --preset tidy -DCLIO_BUILD_BENCHMARKS=ON >/dev/null
  check "scripts/tidy.py build-tidy" "${tidy[@]}"
fi
exit "$failed"
