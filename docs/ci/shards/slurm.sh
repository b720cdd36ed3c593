#!/bin/sh
# Runs a gate as a Slurm job array, waits for it, and judges all shards as one: slurm.sh CONFIG SHARDS [OPTION OF clio gate --merge...]
# Run it where all nodes see the folder, and the same clio. Exit status as `clio gate`; a shard that failed is named.
# If the folder has clio/with-server.sh, each shard gets its own server. Shards may share a node, so the job's number chooses the port.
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
