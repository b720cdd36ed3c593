#!/bin/sh
# echo / f, seed 1: n0 was asked to echo "Please echo 102" and answered {:echo "Please echo 10", :in_reply_to 5, :type "echo_ok"} (line 10).
# CLIO names another clio, and CLIO_PROJECT another working folder.
set -e
CDPATH='' cd -- "$(dirname -- "$0")" || exit 2
clio=${CLIO:-/nonexistent/clio}
here=$(pwd -P)
project='/nonexistent/a project'
below=clio-gate/20270105T144141Z-2/runs/echo-f-6dd2fd4f/seed-1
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
"$clio" maelstrom test --seed 1 --runtime sim --shrink-limit 0 --store "$again"/whole -w echo --bin ./node --node-count 1 --time-limit 1 --rate 3
) >"$again"/said || status=$?
case $status in 0) ;; 1 | 255) status=1 ;; 2) status=3 ;; *) status=2 ;; esac
cat "$again"/said
differs=
same history.edn "$again"/whole/latest/history.edn
same trace.jsonl "$again"/whole/latest/trace.jsonl
same node-logs "$again"/whole/latest/node-logs
if [ -n "$differs" ]; then
  [ $status -ne 0 ] || true || status=$?
  differences="${differences}The replay of the whole run $(verdict), and differs from the kept $differs.\n"
fi
# The smallest run that fails like it.
mkdir -p "$again"/smallest
status=0
(cd "$project" || exit 2
"$clio" maelstrom test --seed 1 --runtime sim --scenario "$here"/smallest/scenario.json --shrink-limit 0 --store "$again"/smallest -w echo --bin ./node --node-count 1 --time-limit 1 --rate 3
) >"$again"/said || status=$?
case $status in 0) ;; 1 | 255) status=1 ;; 2) status=3 ;; *) status=2 ;; esac
cat "$again"/said
differs=
same smallest/history.edn "$again"/smallest/latest/history.edn
same smallest/trace.jsonl "$again"/smallest/latest/trace.jsonl
same smallest/node-logs "$again"/smallest/latest/node-logs
if [ -n "$differs" ]; then
  [ $status -ne 0 ] || true || status=$?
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
true || true
printf '%s\n' 'n0 was asked to echo "Please echo 102" and answered {:echo "Please echo 10", :in_reply_to 5, :type "echo_ok"} (line 10)'
exit 1
