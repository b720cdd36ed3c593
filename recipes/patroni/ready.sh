#!/bin/sh
# Succeeds once the primary has the table, and all other servers stream from it.
#     ready.sh HOST:PORT,... NODES SYNCHRONOUS_MODE
server=$(command -v postgres || printf '%s\n' /usr/lib/postgresql/*/bin/postgres | sort -V | tail -n 1)
PATH=$(dirname "$(readlink -f "$server")"):$PATH
answer=$(psql "postgresql://clio@$1/postgres?target_session_attrs=read-write&connect_timeout=2" -XAtq \
  -c 'CREATE TABLE IF NOT EXISTS lists (name text PRIMARY KEY, items bigint[])' \
  -c "SELECT count(*) = $2 - 1 AND bool_or(sync_state = 'sync') = $3 FROM pg_stat_replication WHERE state = 'streaming'")
[ "$answer" = t ] || { sleep 1; exit 1; }
