#!/bin/sh
# exits / w / f, seed 1: the server of n0 exited with status 1 at 180 ms.
# CLIO names another clio, and CLIO_PROJECT another working folder.
set -e
CDPATH='' cd -- "$(dirname -- "$0")" || exit 2
clio=${CLIO:-/nonexistent/clio}
here=$(pwd -P)
project='/nonexistent/a project'
below=clio-gate/20270105T144159Z-2/runs/exits-w-f-1affc7d9/seed-1
case $here in */"$below") project=${here%"$below"} ;; esac
project=${CLIO_PROJECT:-$project}
export CLIO_INPUTS="$here"/inputs.json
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
"$clio" record --server 'exec /usr/bin/python3 -S tiny_store.py server {port} {folder} exits' --client 'exec /usr/bin/python3 -S tiny_store.py client {ports}' --runtime sim --nodes 1 --clients 1 --ops 12 --keys 2 --think 200000 --seed 1 -o "$again"/whole/history.jsonl --trace "$again"/whole/trace.jsonl --folder "$again"/whole
) >"$again"/said || status=$?
cat "$again"/said
differs=
same history.jsonl "$again"/whole/history.jsonl
same trace.jsonl "$again"/whole/trace.jsonl
same logs "$again"/whole/logs
if [ -n "$differs" ]; then
  [ $status -ne 0 ] || "$clio" check --timeout 10 --memory 2048 -m linearizable "$again"/whole/history.jsonl || status=$?
  differences="${differences}The replay of the whole run $(verdict), and differs from the kept $differs.\n"
fi
# The smallest run that fails like it.
mkdir -p "$again"/smallest
status=0
(cd "$project" || exit 2
"$clio" record --server 'exec /usr/bin/python3 -S tiny_store.py server {port} {folder} exits' --client 'exec /usr/bin/python3 -S tiny_store.py client {ports}' --runtime sim --seed 1 --scenario "$here"/smallest.json -o "$again"/smallest/history.jsonl --trace "$again"/smallest/trace.jsonl --folder "$again"/smallest
) >"$again"/said || status=$?
cat "$again"/said
differs=
same smallest.jsonl "$again"/smallest/history.jsonl
same smallest-trace.jsonl "$again"/smallest/trace.jsonl
same smallest-logs "$again"/smallest/logs
if [ -n "$differs" ]; then
  [ $status -ne 0 ] || "$clio" check --timeout 10 --memory 2048 -m linearizable "$again"/smallest/history.jsonl || status=$?
  differences="${differences}The replay of the smallest run $(verdict), and differs from the kept $differs.\n"
fi
if [ -n "$differences" ]; then
  printf "\n$differences"
  sed -n 's/^ *note: \(.* the kept run\), so this one may differ$/A likely cause: \1./p' "$again"/said | sort -u
  echo 'That is expected if you have changed what is tested. Run the gate again to test it with all seeds.'
  echo 'The exit status is 2, because the kept run was not reproduced.'
  exit 2
fi
echo 'The replay has the same bytes.'
"$clio" check --timeout 10 --memory 2048 -m linearizable smallest.jsonl || true
printf '%s\n' 'the server of n0 exited with status 1 at 180 ms'
exit 1
