#!/bin/sh
# command, seed 1: linearizable is violated.
# CLIO names another clio, and CLIO_PROJECT another working folder.
set -e
CDPATH='' cd -- "$(dirname -- "$0")" || exit 2
clio=${CLIO:-/nonexistent/clio}
here=$(pwd -P)
project='/nonexistent/a project'
below=clio-gate/20270105T144205Z/runs/command/seed-1
case $here in */"$below") project=${here%"$below"} ;; esac
project=${CLIO_PROJECT:-$project}
again=$(mktemp -d)
chmod go+x "$again"  # servers may run as another user
# To judge the kept run instead: clio check --timeout 10 --memory 2048 -m linearizable history.jsonl
# The run cannot be had again: this makes another one, beside the kept one.
echo "the new run is in $again"
export CLIO_SEED=1 CLIO_RUN="again-${again##*.}"
status=0
(cd "$project" || exit 2
cp recorded.jsonl "$again"/history.jsonl
) || status=$?
[ $status -eq 0 ] || exit $status
"$clio" check --timeout 10 --memory 2048 -m linearizable "$again"/history.jsonl
