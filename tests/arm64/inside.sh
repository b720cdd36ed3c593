#!/bin/bash
# The first process of the machine that run.sh boots. It runs the checks that its arguments name.
# shellcheck disable=SC2317  # checks are called by name
[[ $$ -eq 1 ]] || { echo "$0 is only for the machine that run.sh boots" >&2; exit 2; }
checkout=${0%/tests/*}
export PATH=$checkout/build-arm64/bin:/usr/bin:/bin:/usr/sbin:/sbin CLIO_SPIN_LIMIT=600s HOME=/tmp
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t devtmpfs dev /dev
mkdir -m 1777 /dev/shm
ln -s /proc/self/fd /dev/fd
ln -s fd/0 /dev/stdin && ln -s fd/1 /dev/stdout && ln -s fd/2 /dev/stderr
ip link set lo up
echo '127.0.0.1 localhost' >/etc/hosts
echo 'root:x:0:0::/tmp:/bin/sh' >/etc/passwd
ldconfig
client='exec races-client {port} {ports}'

exits_with() {
  local status=0
  "${@:2}" || status=$?
  [[ $status -eq $1 ]]
}

# twice OPTION...: two runs have the same bytes.
twice() {
  for run in a b; do clio record --runtime sim "$@" -o $run.jsonl --trace $run.trace >$run.said || [[ $? -eq 1 ]]; done
  sed -n 2p a.said
  cmp a.jsonl b.jsonl
  cmp a.trace b.trace
}

check_tracer() { clio_tracer_tests --gtest_brief=1 --gtest_filter='*Conformance*:Branching.Gives*:Spinning.GivesWay*'; }

check_features() {
  twice --nodes 1 --ops 10 --think 1s --client "$client" --server '(sleep 1; features) & exec races-store {folder} {port} none'
  grep 'at 1000000000 Hz' a.trace
}

check_raft() {
  local witnesses=$checkout/tests/raft/witnesses
  cp "$(command -v raftkv)" .
  for bug in two-changes:1 none:0; do
    twice --server-file "$witnesses/servers.json" --choose "bug=${bug%:*}" --scenario "$witnesses/two-changes.json"
    exits_with "${bug#*:}" clio check -m linearizable a.jsonl >checked
  done
}

check_go() {
  twice --ops 60 --think 300ms --faults crash,threads --client "$client" --server 'exec races-raft {id} {folder} {addresses} none'
  clio check -m linearizable a.jsonl >checked
  grep -m 1 'thread at raft.go' a.trace
}

check_python() {
  twice --nodes 1 --ops 40 --think 300ms --faults pause --client "$client" --server "exec python3 -S $checkout/tests/races/store.py {port} none"
  clio check -m linearizable a.jsonl >checked
}

# A gate finds a race, shrinks it from snapshots, and replays it.
check_threads() {
  cat >gate.json <<END
{"clio_gate": 1, "seeds": {"count": 20}, "stop": "first", "limits": {"shrink": 40, "run": 600}, "faults": {"f": "threads"},
 "workloads": {"w": {"object": "list", "keys": 1, "ops": 60, "think": "100ms"}},
 "subjects": [{"name": "s", "nodes": 1, "server": "exec races-store {folder} {port} append-gap", "client": "$client", "keeps": ["linearizable"]}]}
END
  CLIO_SNAPSHOTS=always exits_with 1 clio gate gate.json >said 2>&1
  grep -B 1 'store.cpp:' said
  exits_with 1 clio-gate/latest/runs/*/*/repro.sh >/dev/null
}

check_package() {
  install -D "$(command -v clio)" package/bin/clio
  cmake -D ROOT=package -D "BUILD=$checkout/build-arm64" -P "$checkout/cmake/bundle_libraries.cmake" 2>/dev/null  # dpkg knows no licences here
  GZIP=-1 tar -czf package.tar.gz package 2>/dev/null
  PREFIX=$PWD/prefix sh "$checkout/docs/ci/clio/install.sh" package.tar.gz
  PATH=$PWD/prefix/bin:$PATH check_features
  PYTHONPATH=$checkout/python python3 -c 'import build_backend; print(build_backend._manylinux_tags())' | grep manylinux_2_17_aarch64
}

check_old_kernel() {
  twice --nodes 1 --ops 10 --client "$client" --server 'exec races-store {folder} {port} none'
  [[ $(grep -c 'cannot intercept reads' a.said) -eq 1 ]]
}

verdict="all checks passed"
for check in "$@"; do
  begin=$SECONDS
  # Not `check || ...`: bash ignores `set -e` inside a command whose status is tested.
  (set -e; cd "$(mktemp -d)"; "check_$check")
  status=$?
  echo "== $check: status $status after $((SECONDS - begin)) s"
  [[ $status -eq 0 ]] || verdict="a check FAILED"
done
echo "$verdict on $(uname -r), with pages of $(getconf PAGESIZE) bytes"
exec python3 -S -c 'import ctypes, termios; termios.tcdrain(1); ctypes.CDLL(None).reboot(0x4321fedc)'  # turns the machine off
