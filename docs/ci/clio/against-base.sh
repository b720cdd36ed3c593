#!/bin/sh
# Runs the gate on the base commit of a change, and then on this checkout with --base: against-base.sh [BASE_COMMIT]
# Exits like the second `clio gate`. Without an argument, it only runs the gate on this checkout.
set -eu

gate() {
  # Build your server here, for example with: make || return 2
  clio/with-server.sh clio gate clio/gate.json "$@"
}

if [ $# -gt 0 ]; then
  clio/build-versions.sh "$1" true
  (cd versions/old && gate) >versions/old.log 2>&1 || true  # a base that fails can still be compared
  result=versions/old/clio-gate/latest/result.json
  if [ -f $result ]; then
    gate --base $result
    exit
  fi
  echo "$0: the gate left no result in the base commit, so nothing is compared. Its output ends with:" >&2
  tail versions/old.log >&2
fi
gate
