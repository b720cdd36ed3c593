#!/usr/bin/env bash
# Tests Clio for arm64 on Debian 12 for x86-64, in build-arm64. The emulated machine has no network device and no disk.
# It cross-compiles with Clang 22 against conda-forge's libraries of GCC 16 for arm64, so it needs micromamba.
# usage: tests/arm64/run.sh [STEP...]    by default all of: fetch build checker pack boot. `tracer` only compiles that, for CI.
# `checker` compares with build/bin/clio. CLIO_CHECKS chooses among the checks of inside.sh, and CLIO_KERNELS among the kernels.
# shellcheck disable=SC2317  # steps are called by name
set -euo pipefail
cd "$(dirname "$0")/../.."
. scripts/toolchain.sh
work=$PWD/build-arm64
root=$work/root
gcc=$PWD/build-tools/gcc-arm64

# Sets `cross` to Clang's options for arm64.
install_compiler() {
  scripts/install-dependencies.sh --cross
  conda_install gcc-arm64 --platform linux-aarch64 gxx_impl_linux-aarch64=16
  cross=(--target=aarch64-linux-gnu "--gcc-install-dir=$(echo "$gcc"/lib/gcc/*/16*)")
}

step_tracer() {
  install_compiler
  find src/simulator/tracer -name '*.cpp' ! -name unavailable.cpp ! -name x86_64.cpp -printf '#include "%p"\n' | sort |
    clang++-22 "${cross[@]}" --sysroot=/usr/aarch64-linux-gnu -idirafter /usr/include -std=c++23 -Wall -Werror -I. \
      -include src/simulator/tracer/processor/aarch64_calls.hpp -x c++ -c -o /dev/null -
}

# unpack SUITE FOLDER PACKAGE...: with their dependencies, and without running any of their scripts.
unpack() {
  [[ ! -d $2 ]] || return 0
  rm -rf "$2.part"
  mmdebstrap --quiet --variant=extract --architectures=arm64 --include="${*:3}" "$1" "$2.part"
  mv "$2.part" "$2"
}

step_fetch() {
  install_compiler
  scripts/install-dependencies.sh --emulator
  mkdir -p "$work"
  unpack bookworm "$root" libc6-dev libboost-dev libcadical-dev libcli11-dev nlohmann-json3-dev libsimdjson-dev libsqlite3-dev libseccomp-dev \
    libdw-dev zlib1g-dev libzstd-dev libxxhash-dev liblua5.4-dev libgtest-dev python3 bash dash coreutils diffutils grep sed gzip procps mount iproute2 \
    libutfcpp-dev libutf8proc-dev liburiparser-dev libarchive-dev liblzma-dev libbz2-dev netbase libc-bin binutils cmake
  # Absolute links would lead out of the tree.
  find "$root" -type l -lname '/*' -print0 | while read -rd '' link; do ln -sfnr "$root$(readlink "$link")" "$link"; done
  cp "$gcc"/lib/libstdc++.so.6 "$root/usr/lib/aarch64-linux-gnu"
  cp "$gcc"/lib/libgcc_s.so.1 "$root/lib/aarch64-linux-gnu"
  /usr/bin/python3 -m compileall -q "$root"/usr/lib/python3.*
  unpack trixie "$work/linux-6.12" linux-image-arm64 linux-image-arm64-16k
  unpack bookworm "$work/linux-6.1" linux-image-cloud-arm64
}

step_build() {
  install_compiler
  cmake --preset release -B "$work" -DCMAKE_SYSTEM_NAME=Linux -DCMAKE_SYSTEM_PROCESSOR=aarch64 -DCMAKE_SYSROOT="$root" \
    -DCMAKE_C_COMPILER=clang-22 -DCMAKE_CXX_COMPILER=clang++-22 -DCMAKE_{C,CXX}_FLAGS="${cross[*]}" -DCMAKE_CROSSCOMPILING_EMULATOR="qemu-aarch64;-L;$root" \
    -DCMAKE_FIND_ROOT_PATH_MODE_{LIBRARY,INCLUDE,PACKAGE}=ONLY -DCMAKE_FIND_ROOT_PATH_MODE_PROGRAM=NEVER >/dev/null
  GOARCH=arm64 cmake --build "$work" --target clio clio_tracer_tests raftkv races-store races-client clio_races_raft
  clang-22 "${cross[@]}" --sysroot="$root" -O1 -mbranch-protection=standard -o "$work/bin/features" tests/arm64/features.c
}

step_checker() {
  local emulated=(qemu-aarch64 -cpu neoverse-n1 -L "$root" "$work/bin/clio") out=$work/checker
  rm -rf "$out"
  "${emulated[@]}" litmus histories | tail -n 1
  "${emulated[@]}" gate --self-test --seeds 100 --out "$out/arm64" | tail -n 1
  build/bin/clio gate --self-test --seeds 100 --out "$out/x86-64" | tail -n 1
  cmp <(jq -r ".hash | values" "$out/arm64/latest/runs.jsonl") <(jq -r ".hash | values" "$out/x86-64/latest/runs.jsonl")
  "${emulated[@]}" record --runtime sim --server true --client true -o "$out/none" 2>"$out/said" || true
  grep 'is running under an emulator' "$out/said"
}

# The tests know the paths of the checkout, so these are the same in the machine.
step_pack() {
  rm -rf "$root$PWD"
  mkdir -p "$root$PWD" "$root"/{proc,sys,dev,tmp}
  cp -r --parents tests/{arm64,raft,races} cmake python docs/ci/clio build-arm64/bin build-arm64/src/apps/launcher/launcher "$root$PWD"
  (cd "$root" && find . \( -path ./usr/include -o -path ./usr/share/doc -o -path ./usr/share/locale -o -path ./var -o -name '*.a' \) -prune -o -print |
    cpio --quiet -o -H newc) >"$work/initramfs"
}

# boot NAME KERNEL CHECK...
boot() {
  [[ " ${CLIO_KERNELS:-$1} " == *" $1 "* ]] || return 0
  # With the kernel's mitigations, a traced call costs several times as much in the emulator.
  timeout --foreground 3600 qemu-system-aarch64 -M virt -cpu max,pauth-impdef=on -m 3G -nic none -nodefaults -display none -serial stdio -no-reboot \
    -kernel "$2" -initrd "$work/initramfs" \
    -append "console=ttyAMA0 loglevel=1 panic=-1 cryptomgr.notests mitigations=off nokaslr rdinit=$PWD/tests/arm64/inside.sh -- ${CLIO_CHECKS:-${*:3}}" \
    </dev/null | tee "$work/$1.log"
  grep -q '^all checks passed' "$work/$1.log"
}

step_boot() {
  boot 4k "$work"/linux-6.12/boot/vmlinuz-*-arm64 tracer features raft go python threads package
  boot 16k "$work"/linux-6.12/boot/vmlinuz-*-arm64-16k features raft go threads
  boot old "$work"/linux-6.1/boot/vmlinuz-* old_kernel
}

[[ $# -gt 0 ]] || set -- fetch build checker pack boot
for step in "$@"; do
  echo "== $step"
  "step_$step"
done
