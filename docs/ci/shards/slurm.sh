#!/bin/sh
# Runs a gate as a Slurm job array, waits for it, and judges all shards as one: slurm.sh CONFIG SHARDS [OPTION OF clio gate --merge...]
# Run it where all nodes see the folder. Exit status as `clio gate`; a shard that failed is named.
set -eu
config=$1 shards=$2
shift 2
folder=$(mktemp -d "$PWD/shards.XXXXXX")
# shellcheck disable=SC2016  # the job expands these variables
CONFIG=$config SHARDS=$shards OUT=$folder sbatch --wait --array="1-$shards" --output="$folder/%a.log" --wrap '
  clio gate "$CONFIG" --shard "$SLURM_ARRAY_TASK_ID/$SHARDS" --out "$OUT"' >&2 || true
exec clio gate --merge "$folder" "$@"
