#!/usr/bin/env bash
# Installs tools that some tests need and Debian does not have, from conda-forge into build-tools/NAME.
# It needs micromamba on PATH. Without it, it installs nothing, and those tests are skipped.
# usage: scripts/install-test-tools.sh NAME...
#   schemas       check-jsonschema and actionlint, which check the CI templates and the release workflow
#   glibc-2.28    an old C library, on which the tarball must run
#   uv            an installer of wheels
#   prettier      the formatter of the report's scripts
#   applications  the packages of tests/applications. They come from npm
set -euo pipefail
cd "$(dirname "$0")/.."

# tests/applications gets only a link, because some tests read every document below tests.
install_applications() {
  local folder=build-tools/applications
  if ! cmp -s tests/applications/package-lock.json "$folder/installed"; then
    scripts/install-dependencies.sh --node
    mkdir -p "$folder"
    cp tests/applications/package{,-lock}.json "$folder"
    (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund >&2)
    cp "$folder/package-lock.json" "$folder/installed"
  fi
  ln -sfT "../../$folder/node_modules" tests/applications/node_modules
}

for name in "$@"; do
  case $name in
    schemas) packages=(check-jsonschema actionlint) ;;
    glibc-2.28) packages=(sysroot_linux-64=2.28) ;;
    prettier) packages=(prettier=3.8.1) ;;
    uv) packages=(uv) ;;
    applications) install_applications; continue ;;
    *) echo "clio: unknown tool '$name'; the comment at the top of $0 lists the names" >&2; exit 2 ;;
  esac
  folder=$PWD/build-tools/$name
  [[ -f $folder/installed && $(<"$folder/installed") == "${packages[*]}" ]] && continue
  if ! command -v micromamba >/dev/null; then
    echo "clio: micromamba is not on PATH: the tests that need ${packages[*]} will be skipped" >&2
    continue
  fi
  echo "Installing ${packages[*]}" >&2
  rm -rf "$folder"
  micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge "${packages[@]}" >/dev/null
  echo "${packages[*]}" >"$folder/installed"
done
