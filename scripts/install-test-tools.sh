#!/usr/bin/env bash
# Installs tools for tests and linting that Debian lacks in a current release, from conda-forge into build-tools/NAME.
# It needs micromamba on PATH.
# usage: scripts/install-test-tools.sh NAME...
#   schemas       check-jsonschema and actionlint, which check the CI templates and the release workflow
#   glibc-2.28    an old C library, on which the tarball must run
#   uv            an installer of wheels
#   site          MkDocs and its theme, and mypy, which reads their types
#   go            the current release of Go
#   javascript    ESLint and prettier. They come from npm
#   applications  the packages of tests/applications. They come from npm
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh

# tests/applications gets only a link, because some tests read every document below tests.
install_applications() {
  npm_install applications tests/applications
  ln -sfT ../../build-tools/applications/node_modules tests/applications/node_modules
}

install_javascript() {
  local folder=build-tools/javascript
  [[ ! -f $folder/installed || $(<"$folder/installed") != "$*" ]] || return 0
  scripts/install-dependencies.sh --node
  npm install --prefix "$folder" --ignore-scripts --no-audit --no-fund "$@" >&2
  echo "$*" >"$folder/installed"
}

for name in "$@"; do
  case $name in
    schemas) conda_install "$name" check-jsonschema actionlint ;;
    glibc-2.28) conda_install "$name" sysroot_linux-64=2.28 ;;
    site) conda_install "$name" mkdocs=1.6 mkdocs-material=9.7 mypy=2.3 ;;
    go) conda_install "$name" go-nocgo=1.26 ;;
    javascript) install_javascript eslint@10.17.0 @eslint/js@10.0.1 globals@17.16.0 prettier@3.10.3 ;;
    uv) conda_install "$name" uv ;;
    applications) install_applications ;;
    *) echo "clio: unknown tool '$name'; the comment at the top of $0 lists the names" >&2; exit 2 ;;
  esac
done
