#!/usr/bin/env bash
# Builds the playground: build/clio.html, a single file that checks histories in a browser, offline. Installs missing dependencies.
# CLIO_PLAYGROUND_OPTIMISED=0 takes a third of the time, but produces a large, slow page that is meant for tests.
# It uses the Emscripten on the PATH if that has version 4 or later. Otherwise it installs conda-forge's, which needs micromamba.
# The editor for Lua, CodeMirror, comes from the npm registry.
# usage: scripts/playground.sh [--syntax]    --syntax only checks that Clio's sources compile
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh
[[ $* == "" || $* == --syntax ]] || { echo "usage: $0 [--syntax]" >&2; exit 2; }
missing() { echo "clio: cannot build the playground: $1" >&2; exit 1; }
scripts/install-dependencies.sh
sources=$PWD/build-playground/sources

# No browser has the libraries that Clio links, so their sources are compiled along. apt gets them from where it gets the packages, with lists of its own, so this system's stay as they are.
# Mirrors often lack the sources of security updates; a release has those updates, too, from its next point release on.
fetch_sources() {
  local apt=$PWD/build-playground/apt packages=(libcadical-dev libsimdjson-dev liblua5.4-dev zlib1g-dev libzstd-dev libutf8proc-dev) name folder
  rm -rf "$apt"
  mkdir -p "$apt/lists/partial" "$apt/cache/archives/partial" "$apt/sources"
  apt-cache madison "${packages[@]}" | awk -F' *[|] *' '{ split($3, at, " "); part = at[2]; sub(".*/", "", part); sub("/[^/]*$", "", at[2]); if (at[2] !~ /security/) print "deb-src", at[1], at[2], part }' | sort -u >"$apt/sources.list"
  [[ -s $apt/sources.list ]] || missing "apt does not know where ${packages[*]} come from; run apt-get update first"
  local own=(-qq -o "Dir::Etc::SourceList=$apt/sources.list" -o Dir::Etc::SourceParts=/dev/null -o "Dir::State::Lists=$apt/lists" -o "Dir::Cache=$apt/cache" -o APT::Sandbox::User=)
  apt-get "${own[@]}" update || missing "apt could not download the lists of source packages"
  for name in cadical simdjson lua5.4 zlib libzstd utf8proc; do
    (cd "$apt/sources" && apt-get "${own[@]}" source --only-source "$name") || missing "apt has no source package for $name"
    folder=$(find "$apt/sources" -maxdepth 1 -type d -name "$name-*")
    mv "$folder" "$apt/sources/$name"
  done
  rm -rf "$sources"
  mv "$apt/sources" "$sources"
}
[[ -d $sources/utf8proc ]] || fetch_sources

if ! has_version emcc 4.0; then
  conda_install emscripten emscripten=4 nodejs=26
  conda_install binaryen binaryen=121  # the package above depends on version 117, which cannot link optimised code
  export PATH=$PWD/build-tools/emscripten/bin:$PATH EM_BINARYEN_ROOT=$PWD/build-tools/binaryen
fi

if [[ $* == --syntax ]]; then
  emcmake cmake --preset playground -B build-playground-syntax -DCMAKE_ADD_CUSTOM_COMMAND_DEPENDS_EXPLICIT_ONLY=ON \
    -DCMAKE_BUILD_TYPE=Syntax -DCMAKE_CXX_FLAGS_SYNTAX="-fsyntax-only -Wno-unused-command-line-argument -DNDEBUG" >/dev/null
  ninja -C build-playground-syntax -t inputs clio_module | grep '[.]o$' | grep -v -e /sources/ -e clio_cadical |
    xargs ninja -C build-playground-syntax -k 0
  exit
fi

npm_install editor src/apps/playground/editor
NODE_PATH=build-tools/editor/node_modules build-tools/editor/node_modules/.bin/esbuild src/apps/playground/editor/lua_editor.mjs \
  --bundle --minify --global-name=LuaEditor --log-level=warning --outfile=build-tools/editor/lua_editor.js

options=()
[[ ${CLIO_PLAYGROUND_OPTIMISED:-1} != 0 ]] || options=(-DCMAKE_BUILD_TYPE=Quick -DCMAKE_{C,CXX}_FLAGS_QUICK="-O0 -DNDEBUG" -DCMAKE_EXE_LINKER_FLAGS_QUICK=-O1)
emcmake cmake --preset playground "${options[@]}" >/dev/null
cmake --build --preset playground --target clio_module
mkdir -p build
python3 src/apps/playground/page/assemble.py build-playground/bin/clio_module.js build-tools/editor/lua_editor.js build/clio.html
