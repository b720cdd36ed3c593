#!/usr/bin/env bash
# Makes GCC 16, CMake 4.4 and Node.js 26 the defaults of a Debian system that lacks them, such as a CI container.
# It installs them from conda-forge into /opt/clio-toolchain, so it needs root and micromamba.
set -euo pipefail
prefix=/opt/clio-toolchain
create() { micromamba create --yes --prefix "$prefix/$1" --override-channels --channel conda-forge "${@:2}" >/dev/null; }
machine=$(uname -m)
create gcc "gxx_impl_linux-${machine/x86_/}=16"
create tools cmake=4.4 nodejs=26

# The compilers use the system's C library, so that programs can link Debian's libraries.
for name in cc c++ gcc g++; do
  printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$prefix/gcc/bin/$machine-conda-linux-gnu-$name" | install /dev/stdin "/usr/local/bin/$name"
done
ln -sf "$prefix"/tools/bin/{cmake,ctest,cpack,node,npm} /usr/local/bin
mkdir -p "$prefix/runtime"
ln -sf "$prefix"/gcc/lib/lib{stdc++,gcc_s,atomic,asan,ubsan,tsan}.so.[0-9] "$prefix/runtime"
echo "$prefix/runtime" >/etc/ld.so.conf.d/00-clio-toolchain.conf
ldconfig
