#!/bin/sh
# Runs seed 1 again.
# Set CLIO to use a different clio, and CLIO_PROJECT to use a different working directory.
set -e
CDPATH='' cd -- "$(dirname -- "$0")" || exit 254
clio=${CLIO:-/nonexistent/clio}
here=$(pwd -P)
project='/nonexistent/a project'
below=store/echo/20270104T150524.802Z
case $here in */"$below") project=${here%"$below"} ;; esac
project=${CLIO_PROJECT:-$project}
cd "$project" || exit 254
# "repro.sh smallest" replays the smallest run that fails in the same way.
if [ "$1" = smallest ]; then
  exec "$clio" maelstrom test --seed 1 --runtime sim --scenario "$here"/smallest/scenario.json -w echo --bin ./node --node-count 1 --time-limit 1 --rate 3
fi
exec "$clio" maelstrom test --seed 1 --runtime sim -w echo --bin ./node --node-count 1 --time-limit 1 --rate 3
