#!/usr/bin/env bash
# Tests that `clio playground` finds the page in a build folder, an installation and a tarball, and says what to do without one.
# A small project uses Clio's rules with a stand-in for the page, so the test needs no emscripten and leaves build/clio.html alone.
# usage: playground.sh SOURCE_FOLDER PROGRAM WORK_FOLDER
set -euo pipefail
source=$1 program=$2

fail() { echo "$*" >&2; exit 1; }
# finds PROGRAM PAGE
finds() {
  local said
  said=$("$1" playground)
  [[ $said == "$2" ]] || fail "$1 playground says $said; expected $2"
  cmp "$said" build/clio.html
}
# misses PROGRAM
misses() {
  local status=0
  "$1" playground >out 2>err || status=$?
  [[ $status -eq 2 && ! -s out ]] || fail "without a page, $1 playground ends with $status and prints: $(cat out)"
  [[ $(wc -l <err) -eq 1 && $(cat err) == *scripts/playground.sh*minutes* ]] || fail "$1 playground does not say what to do: $(cat err)"
}
# distribute FOLDER: installs into FOLDER/installed, and unpacks a tarball in FOLDER/unpacked
distribute() {
  cmake --install other --prefix "$PWD/$1/installed" >/dev/null
  cpack --config other/CPackConfig.cmake -B "$1" >/dev/null
  mkdir "$1/unpacked"
  tar -xf "$1"/*.tar.gz -C "$1/unpacked" --strip-components=1
}

rm -rf "$3"
mkdir -p "$3/a project/other/bin"
cd -P "$3/a project"
ln "$program" other/bin/clio 2>/dev/null || cp "$program" other/bin/clio
cat >CMakeLists.txt <<'END'
cmake_minimum_required(VERSION 4.4)
project(stand_in VERSION 1 LANGUAGES NONE)
set(CMAKE_INSTALL_BINDIR bin)
include(${CLIO}/cmake/playground_page.cmake)
set(CPACK_GENERATOR TGZ)
include(CPack)
END
# The program is large, so it is linked into each folder instead of being packed.
add_program() { mkdir -p "$1/bin" && ln other/bin/clio "$1/bin/clio"; }
cmake -S . -B other -G Ninja -DCLIO="$source" >/dev/null
cmake other >/dev/null  # configuring again meets the dangling link

misses other/bin/clio
distribute without
for folder in without/installed without/unpacked; do
  add_program "$folder"
  misses "$folder/bin/clio"
done

mkdir build
echo '<!doctype html>' >build/clio.html
finds other/bin/clio "$PWD/build/clio.html"
distribute with
for folder in with/installed with/unpacked; do
  add_program "$folder"
  finds "$folder/bin/clio" "$PWD/$folder/share/clio/clio.html"
done

# The folder moves to a name that a terminal could not show, and the program is called through a link.
moved=$'moved \xff'
mv with/unpacked "$moved"
ln -s "$moved/bin/clio" link
finds ./link "$PWD/$moved/share/clio/clio.html"
rm -r "$moved" link
