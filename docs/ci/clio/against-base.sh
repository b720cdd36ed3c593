#!/bin/sh
# Runs the gate on the base commit of a change, and then on this checkout with --base: against-base.sh [BASE_COMMIT]
# Exits like the second `clio gate`. Without an argument, it only runs the gate on this checkout.
# If the base has a gate that leaves no result, this checkout is still tested, but it cannot pass: the status is 2 instead of 0.
set -eu
config=clio/gate.json
broken_base=  # a change that repairs its base puts the base's commit hash here, to skip the comparison with that commit

gate() {
  # Build your server here, for example with: make || return 2
  clio/with-server.sh clio gate $config "$@"
}

if [ $# -gt 0 ]; then
  clio/build-versions.sh "$1" true
  base=$(git -C versions/old rev-parse HEAD)
  if [ ! -f versions/old/$config ]; then
    echo "$0: the base commit has no $config, so nothing is compared" >&2
  elif [ "$base" = "$broken_base" ]; then
    echo "$0: broken_base names the base commit, so nothing is compared" >&2
  else
    (cd versions/old && gate) >versions/old.log 2>&1 || true  # a base that fails can still be compared
    result=versions/old/clio-gate/latest/result.json
    if [ -f $result ]; then
      gate --base $result
      exit
    fi
    status=2
    gate || status=$?
    cat >&2 <<END
$0: the gate left no result in the base commit, so this change cannot be compared with it. The base's output ends with:
$(tail versions/old.log)
If the cause was temporary, run the job again. If this change repairs the base, set broken_base=$base in $0.
END
    exit $status
  fi
fi
gate
