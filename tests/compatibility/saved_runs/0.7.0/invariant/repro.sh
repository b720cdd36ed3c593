#!/bin/sh
# invariant / w / f, seed 1: an invariant broke at 125108, after a step of n0: node 0 has applied another proposal in slot 1 than others.
# Set CLIO to use a different clio, and CLIO_PROJECT to use a different working directory.
set -e
CDPATH='' cd -- "$(dirname -- "$0")" || exit 2
clio=${CLIO:-/nonexistent/clio}
here=$(pwd -P)
project=$here
again=$(mktemp -d)
chmod go+x "$again"  # servers may run as another user
trap 'rm -rf "$again"' EXIT
differences=
same() { [ -n "$differs" ] || diff -r "$1" "$2" >/dev/null 2>&1 || differs=$1; }
verdict() { case $status in 0) echo passes ;; 1) echo fails ;; 3) echo 'is undecided' ;; *) echo 'ended with an error' ;; esac; }
# Replay the original run. The exit status is 2 unless it matches byte for byte.
mkdir -p "$again"/whole
status=0
(cd "$project" || exit 2
"$clio" record --protocol multi-paxos --ops 40 --faults delay_mean=3000,loss=0.02,duplication=0.02,reordering=0.05,partition_every=500000,clog_every=700000,crash_every=500000,pause_every=600000,slow_every=800000,replace_every=1200000,leave_every=900000,skew_max=50000,drift_ppm=5000,sync=500,torn=0.5 --mutant quorum-of-f --seed 1 -o "$again"/whole/history.jsonl --trace "$again"/whole/trace.jsonl
) >"$again"/said || status=$?
case $status in *) status=0 ;; esac
grep -avF "$again"/whole/logs "$again"/said || true  # these logs are not kept
differs=
same history.jsonl "$again"/whole/history.jsonl
same trace.jsonl "$again"/whole/trace.jsonl
if [ -n "$differs" ]; then
  [ $status -ne 0 ] || "$clio" check --timeout 10 --memory 2048 --no-future-reads -m monotonic-writes "$again"/whole/history.jsonl || status=$?
  differences="${differences}The replay of the whole run differs from the kept $differs.\n"
fi
# Replay the smallest run that fails in the same way.
mkdir -p "$again"/smallest
status=0
(cd "$project" || exit 2
"$clio" record --scenario "$here"/smallest.json -o "$again"/smallest/history.jsonl --trace "$again"/smallest/trace.jsonl
) >"$again"/said || status=$?
case $status in *) status=0 ;; esac
grep -avF "$again"/smallest/logs "$again"/said || true  # these logs are not kept
differs=
same smallest.jsonl "$again"/smallest/history.jsonl
same smallest-trace.jsonl "$again"/smallest/trace.jsonl
if [ -n "$differs" ]; then
  [ $status -ne 0 ] || "$clio" check --timeout 10 --memory 2048 --no-future-reads -m monotonic-writes "$again"/smallest/history.jsonl || status=$?
  differences="${differences}The replay of the smallest run differs from the kept $differs.\n"
fi
if [ -n "$differences" ]; then
  printf "\n$differences"
  sed -n 's/^ *note: \(.* the original run\), so this run may differ$/A likely cause: \1./p' "$again"/said | sort -u
  if grep -q 'note: the processor is ' "$again"/said; then
    echo 'The same seed produces a different run on a different processor. Replay it on the original processor model, or run the gate here.'
  else
    echo 'That is expected if you have changed what is tested. Run the gate again to test it with all seeds.'
  fi
  echo 'The exit status is 2, because the kept run was not reproduced.'
  exit 2
fi
echo 'The replay has the same bytes.'
"$clio" check --timeout 10 --memory 2048 --no-future-reads -m monotonic-writes smallest.jsonl || true
printf '%s\n' 'an invariant broke at 125108, after a step of n0: node 0 has applied another proposal in slot 1 than others'
exit 1
