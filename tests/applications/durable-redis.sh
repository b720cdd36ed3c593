#!/bin/sh
# Starts a Redis that syncs each write, in the given folder.
# A power failure can leave zeros at the end of its log. Redis then refuses to start, so the log is repaired first.
manifest=$1/appendonlydir/appendonly.aof.manifest
[ ! -e "$manifest" ] || echo y | redis-check-aof --fix "$manifest"
exec redis-server --protected-mode no --dir "$1" --appendonly yes --appendfsync always
