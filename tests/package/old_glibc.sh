#!/usr/bin/env bash
# Runs the tarball that packages.sh made in a root with the loader and the libraries of a real glibc 2.28.
# usage: old_glibc.sh COMPILER FOLDER_OF_PACKAGES_SH [SYSTEM...]
set -euo pipefail
compiler=$1 work=$2 systems=("${@:3}")
# shellcheck source=tests/package/roots.sh
source "$(dirname "$0")/roots.sh"
sysroot=$tests/../../build-tools/glibc-2.28/x86_64-conda-linux-gnu/sysroot

[[ $(uname -m) == x86_64 ]] || skip "the old glibc is for x86-64"
[[ -d $sysroot ]] || skip "glibc 2.28 is not installed; with micromamba on PATH, run scripts/install-test-tools.sh glibc-2.28"
[[ -d $work/packages ]] || skip "the packages were not made"

root=$work/old_glibc
rm -rf "$root"
mkdir -p "$root/opt"
cp -a "$sysroot/lib" "$sysroot/lib64" "$sysroot/usr/bin/getconf" "$root"
tar -xzf "$work"/packages/clio-*.tar.gz -C "$root/opt" --strip-components=1
[[ $("${enter[@]}" "$root" /getconf GNU_LIBC_VERSION) == "glibc 2.28" ]] || fail "the root's own programs do not run on glibc 2.28"

# Without the launcher the program is an ordinary build. It fails here, even if it gets every library but glibc.
mkdir "$root/gcc"
cp "$root"/opt/lib/clio/runtime/lib{stdc++,gcc_s}.so.* "$root/gcc"
said=$(LD_LIBRARY_PATH=/opt/lib/clio:/gcc "${enter[@]}" "$root" /opt/libexec/clio/clio --version 2>&1) && fail "an ordinary build runs here too"
[[ $said == *"GLIBC_2.3"*"not found"* ]] || fail "an ordinary build fails for another reason than the version of glibc: $said"

judges "$root" /opt/bin/clio /opt

# Like sssd's or systemd's, this module of the host needs the libraries that were apart from libc before 2.34. It knows no names.
"$compiler" -shared -nostdlib -x c /dev/null -x none -o "$root/lib64/libnss_host.so.2" -Wl,--no-as-needed \
  "$root"/lib64/lib{pthread.so.0,dl.so.2,rt.so.1,resolv.so.2,util.so.1}
name_host "$root" host
for system in "${systems[@]}"; do
  (LD_DEBUG=files connects "$root" "/opt/bin/clio-$system") 2>"$root/loaded" || { cat "$root/loaded"; exit 1; }
  from_host=$(sed -n '/initialize program: .*clio-/,$ s/.*calling init: //p' "$root/loaded" | grep -v '^/opt/' || true)
  [[ $from_host == /lib/libnss_host.so.2 ]] || fail "clio-$system should load only the host's module from the host, but loads: $from_host"
done
