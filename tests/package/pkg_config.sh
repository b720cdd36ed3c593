#!/usr/bin/env bash
# Builds the C example of docs/library.md with pkg-config's flags, against the tarball that packages.sh made, and runs it.
# usage: pkg_config.sh COMPILER FOLDER_OF_PACKAGES_SH VERSION
set -euo pipefail
compiler=$1 work=$2 version=$3
examples=$(realpath "$(dirname "$0")/../../docs/examples")

fail() { echo "$*" >&2; exit 1; }
command -v pkg-config >/dev/null || { echo "pkg-config is not installed"; exit 77; }
[[ -d $work/packages ]] || { echo "the packages were not made"; exit 77; }

rm -rf "$work/pkg_config"
mkdir -p "$work/pkg_config/prefix"
cd "$work/pkg_config"
tar -xzf ../packages/clio-*.tar.gz -C prefix --strip-components=1
export PKG_CONFIG_LIBDIR=$PWD/prefix/lib/pkgconfig PKG_CONFIG_PATH=
pkg-config --exact-version="$version" clio || fail "pkg-config does not find clio $version"

# shellcheck disable=SC2162  # pkg-config puts a backslash before a space in a path
read -a flags <<<"$(pkg-config --cflags --libs clio) -Wl,-rpath,$(pkg-config --variable=libdir clio)"
"$compiler" -x c "$examples/library/example.c" -o example "${flags[@]}"
cp "$examples/stale_read.jsonl" history.rec
status=0
said=$(./example) || status=$?
[[ $status -eq 1 && $said == *linearizable*violated* ]] || fail "the example ends with $status and says: $said"

loaded=$(ldd example)
[[ $loaded == *"libclio.so.0 => $PWD/prefix/"* && $loaded == *"libsimdjson"*" => $PWD/prefix/"* ]] || fail "the example does not use the tarball: $loaded"
if grep -E "lib(c|m|stdc\+\+|gcc_s)\.so.* => .*/prefix/" <<<"$loaded"; then fail "libclio.so brings these into its user's process"; fi
