#!/usr/bin/env bash
# Usage: published.sh BIN. Pulls three published images with Docker, and tests each under faults. Exits with 77 if there is no engine.
set -euo pipefail
PATH=$(realpath "$1"):$PATH
if ! docker info >/dev/null 2>&1 || ! docker compose version >/dev/null 2>&1; then
  echo "there is no Docker engine with Compose"
  exit 77
fi
file=$(realpath "$(dirname "$0")/published.yaml")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

# test_store PROFILE CLIENT
test_store() {
  export COMPOSE_PROFILES=$1
  docker compose -f "$file" pull --quiet
  clio record --compose "$file" --client "$2" --faults crash,disk --duration 20s -o "$1.jsonl"
  clio check -m linearizable "$1.jsonl"
}
test_store etcd 'clio-etcd client --at {etcd.addresses}'
test_store redis 'clio-redis client --at {redis.addresses}'
test_store postgres 'clio-postgres client --user postgres --at {postgres.addresses}'
