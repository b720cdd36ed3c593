#!/bin/sh
# command, seed 1: linearizable is violated.
# Set CLIO to use a different clio, and CLIO_PROJECT to use a different working directory.
set -e
CDPATH='' cd -- "$(dirname -- "$0")" || exit 2
clio=${CLIO:-/nonexistent/clio}
here=$(pwd -P)
project='/nonexistent/a project'
below=clio-gate/20270104T150520Z-3/runs/command/seed-1
case $here in */"$below") project=${here%"$below"} ;; esac
project=${CLIO_PROJECT:-$project}
again=$(mktemp -d)
chmod go+x "$again"  # servers may run as another user
# To check the kept run instead: clio check --timeout 10 --memory 2048 -m linearizable history.jsonl
# The kept run cannot be reproduced exactly, so this script starts a new run.
echo "the new run is in $again"
export CLIO_SEED=1 CLIO_RUN="again-${again##*.}"
status=0
(cd "$project" || exit 2
cp recorded.jsonl "$again"/history.jsonl
) || status=$?
[ $status -eq 0 ] || exit $status
"$clio" check --timeout 10 --memory 2048 -m linearizable "$again"/history.jsonl
