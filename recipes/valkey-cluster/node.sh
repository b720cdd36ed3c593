#!/bin/sh
# Starts Valkey in a folder. Valkey takes an empty nodes.conf for a first start, and says nothing else of it.
[ ! -e "$1/nodes.conf" ] || [ -s "$1/nodes.conf" ] || echo "nodes.conf is empty, so this node forgets its cluster"
exec valkey-server "$1/valkey.conf"
