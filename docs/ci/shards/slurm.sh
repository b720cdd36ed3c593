#!/bin/sh
# Runs a gate as a Slurm job array, waits for it, and merges the shards into one verdict: slurm.sh CONFIG SHARDS [OPTION OF clio gate --merge...]
# All nodes must share the current directory and have the same clio. Exits like `clio gate`, and reports any shard that failed.
# If clio/with-server.sh exists, each shard gets its own server. Shards may share a node, so the port is derived from the job id.
set -eu
config=$1 shards=$2
shift 2
folder=$(mktemp -d "$PWD/shards.XXXXXX")
with_server=
if [ -f clio/with-server.sh ]; then with_server=clio/with-server.sh; fi
# shellcheck disable=SC2016  # the job expands these variables
CONFIG=$config SHARDS=$shards OUT=$folder WITH_SERVER=$with_server sbatch --wait --array="1-$shards" --output="$folder/%a.log" --wrap '
  if [ -n "$WITH_SERVER" ]; then export PORT=$((20000 + SLURM_JOB_ID % 10000)); fi
  $WITH_SERVER clio gate "$CONFIG" --shard "$SLURM_ARRAY_TASK_ID/$SHARDS" --out "$OUT"' >&2 || true
exec clio gate --merge "$folder" "$@"
