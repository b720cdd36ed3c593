#!/bin/sh
# Runs seed 1 again.
# CLIO names another clio, and CLIO_PROJECT another working folder.
set -e
CDPATH='' cd -- "$(dirname -- "$0")" || exit 254
clio=${CLIO:-/nonexistent/clio}
here=$(pwd -P)
project='/nonexistent/a project'
below=store/echo/20270105T144143.837Z
case $here in */"$below") project=${here%"$below"} ;; esac
project=${CLIO_PROJECT:-$project}
cd "$project" || exit 254
# "repro.sh smallest" replays the smallest run that fails like it.
if [ "$1" = smallest ]; then
  exec "$clio" maelstrom test --seed 1 --runtime sim --scenario "$here"/smallest/scenario.json -w echo --bin ./node --node-count 1 --time-limit 1 --rate 3
fi
exec "$clio" maelstrom test --seed 1 --runtime sim -w echo --bin ./node --node-count 1 --time-limit 1 --rate 3
