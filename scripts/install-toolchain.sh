#!/usr/bin/env bash
# Installs GCC 16, CMake 4.4 and Node.js 26 from conda-forge into build-tools/toolchain, where the scripts and presets find them.
# It needs micromamba, but not root, and changes nothing outside that directory.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh
prefix=$PWD/build-tools/toolchain
machine=$(uname -m)
conda_install toolchain/gcc "gxx_impl_linux-${machine/x86_/}=16"
conda_install toolchain/tools cmake=4.4 nodejs=26

# This GCC gives each program an rpath to gcc/lib, whose zlib and zstd would hide the system's. The new rpath has only GCC's own libraries.
mkdir -p "$prefix"/{bin,lib}
ln -sf "$prefix"/gcc/lib/lib{stdc++,gcc_s,atomic,asan,ubsan,tsan}.so.[0-9] "$prefix/lib"
sed -i 's|/gcc/lib}|/lib}|' "$prefix"/gcc/lib/gcc/*/*/specs

# The compilers use the system's C library, so that programs can link Debian's libraries.
for name in cc c++ gcc g++; do
  printf '#!/bin/sh\nexec "%s" --sysroot=/ "$@"\n' "$prefix/gcc/bin/$machine-conda-linux-gnu-$name" >"$prefix/bin/$name"
  chmod +x "$prefix/bin/$name"
done
ln -sf g++ "$prefix/bin/g++-16"
ln -sf "$prefix"/tools/bin/{cmake,ctest,cpack,node,npm} "$prefix/bin"
echo "Clio's scripts now use the tools in $prefix/bin. To run them yourself, put that directory first on the PATH."
