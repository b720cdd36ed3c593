#!/bin/sh
# invariant / w / f, seed 1: an invariant broke at 125108, after a step of n0: node 0 has applied another proposal in slot 1 than others.
# CLIO names another clio, and CLIO_PROJECT another working folder.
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
# The run as it was found, byte for byte. The exit status is 2 if it comes out otherwise.
mkdir -p "$again"/whole
status=0
(cd "$project" || exit 2
"$clio" record --protocol multi-paxos --ops 40 --faults delay_mean=3000,loss=0.02,duplication=0.02,reordering=0.05,partition_every=500000,clog_every=700000,crash_every=500000,pause_every=600000,slow_every=800000,replace_every=1200000,leave_every=900000,skew_max=50000,drift_ppm=5000,sync=500,torn=0.5 --mutant quorum-of-f --seed 1 -o "$again"/whole/history.jsonl --trace "$again"/whole/trace.jsonl
) >"$again"/said || status=$?
case $status in *) status=0 ;; esac
cat "$again"/said
differs=
same history.jsonl "$again"/whole/history.jsonl
same trace.jsonl "$again"/whole/trace.jsonl
if [ -n "$differs" ]; then
  [ $status -ne 0 ] || "$clio" check --timeout 10 --memory 2048 -m monotonic-writes "$again"/whole/history.jsonl || status=$?
  differences="${differences}The replay of the whole run differs from the kept $differs.\n"
fi
# The smallest run that fails like it.
mkdir -p "$again"/smallest
status=0
(cd "$project" || exit 2
"$clio" record --scenario "$here"/smallest.json -o "$again"/smallest/history.jsonl --trace "$again"/smallest/trace.jsonl
) >"$again"/said || status=$?
case $status in *) status=0 ;; esac
cat "$again"/said
differs=
same smallest.jsonl "$again"/smallest/history.jsonl
same smallest-trace.jsonl "$again"/smallest/trace.jsonl
if [ -n "$differs" ]; then
  [ $status -ne 0 ] || "$clio" check --timeout 10 --memory 2048 -m monotonic-writes "$again"/smallest/history.jsonl || status=$?
  differences="${differences}The replay of the smallest run differs from the kept $differs.\n"
fi
if [ -n "$differences" ]; then
  printf "\n$differences"
  sed -n 's/^ *note: \(.* the kept run\), so this one may differ$/A likely cause: \1./p' "$again"/said | sort -u
  echo 'That is expected if you have changed what is tested. Run the gate again to test it with all seeds.'
  echo 'The exit status is 2, because the kept run was not reproduced.'
  exit 2
fi
echo 'The replay has the same bytes.'
"$clio" check --timeout 10 --memory 2048 -m monotonic-writes smallest.jsonl || true
printf '%s\n' 'an invariant broke at 125108, after a step of n0: node 0 has applied another proposal in slot 1 than others'
exit 1
