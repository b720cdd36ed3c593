#!/usr/bin/env bash
# Starts your server, runs a command once the server listens, and stops the server. Exits with the command's status, or 2 if the server cannot start.
#     clio/with-server.sh clio gate clio/gate.json
# Shards that share a machine need different values of PORT. Give each shard its own data directory too.
set -eu
export PORT=${PORT:-7000}  # clio/gate.json passes it to the client
log=server-$PORT.log

listens() { (: <"/dev/tcp/localhost/$PORT") 2>/dev/null; }
fail() { echo "$0: $1" >&2; exit 2; }
stop() {
  kill "$server" || return 0
  for _ in {1..100}; do kill -0 "$server" || return 0; sleep 0.1; done
  kill -KILL "$server" || true
} 2>/dev/null

if listens; then fail "port $PORT is in use, so the gate would test a different server; set PORT"; fi

# Change this line. The server must stay in the foreground.
./our-server --port "$PORT" >"$log" 2>&1 &
server=$!
trap stop EXIT

until listens; do
  kill -0 "$server" 2>/dev/null || fail "the server exited; $log ends with: $(tail "$log")"
  ((SECONDS < 60)) || fail "the server is not listening on port $PORT after 60 s; $log ends with: $(tail "$log")"
  sleep 0.1
done
"$@"
